import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { listNotVerified } from '../../../../src/model/watching/not-verified.ts';
import { listWithoutMemoryCgroup, readInstanceMemory } from '../../../../src/sources/lxd/collectors/native-facts.ts';
import { viewOf } from '../../../insights/targets.ts';

const recorded = (release: string) =>
  readFileSync(new URL(`../../../fixtures/${release}/metrics.prom`, import.meta.url));

test('the memory that the kernel holds for a container is not that of its processes', () => {
  expect(readInstanceMemory(recorded('incus-6.0.4'), 'incus_').find(({ name }) => name === 'n-d1')).toMatchObject({
    bytes: 163_840,
    kernelBytes: 389_120,
  });
});

test.each([
  ['incus-6.0.4', false],
  ['incus-7.0.2', true],
])('the recorded %s finds no memory cgroup, and that is listed: %s', (release, isListed) => {
  const withoutMemoryCgroup = listWithoutMemoryCgroup(recorded(release), 'incus_');
  const items = listNotVerified(viewOf({ lxd: [{ target: 'a', facts: { withoutMemoryCgroup } }] }));
  expect(items.some(({ input }) => input === 'memory-cgroup')).toBe(isListed);
});
