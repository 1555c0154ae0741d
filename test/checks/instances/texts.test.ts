import { expect, test } from 'vitest';
import { createLimits } from '../../../src/checks/framework/limits.ts';
import { watch } from '../../verdict/assessing.ts';
import { guest } from '../../verdict/guests.ts';
import { instance, lxd } from '../../verdict/small-cluster.ts';
import { verdictOf } from '../judging.ts';

const withMember = (facts: object) => ({ lxd: [...(lxd(facts)['lxd'] ?? []), { target: 'a', facts: {} }] });
const pool = (more: object) => ({ poolUse: [{ name: 'local', driver: 'dir', member: 'a', ...more }] });
const limited = (processes: number) => ({
  instances: [guest('web', '10.0.0.2', {}, { expanded_config: { 'limits.processes': '20' }, state: { processes } })],
});

test.each([
  ['Broken: p/web is frozen.', { instances: [instance('web', 'a', { state: 'frozen' })] }],
  ['Broken: p/web is in the state Error.', { instances: [instance('web', 'a', { state: 'error' })] }],
  ['Degraded: p/web is at its limit of processes (18 of 20).', limited(18)],
  ['All is well.', limited(12)],
  [
    'Broken: the storage pool local of a is out of inodes (100 % used, and 4 % of its space).',
    pool({ usedRatio: 1, spaceRatio: 0.04 }),
  ],
  [
    'Broken: the storage pool local of a is full (95 %; the rest is usually reserved for root).',
    pool({ usedRatio: 0.95 }),
  ],
  ['Degraded: the storage pool local of a is 93 % full.', pool({ usedRatio: 0.93 })],
  ['Degraded: the storage pool local of a is 96 % full.', pool({ usedRatio: 0.96, driver: 'zfs' })],
])('%s', (sentence, facts) => {
  expect(watch()(withMember(facts), 8).sentence).toBe(sentence);
});

test.each([
  ['p/web', 'The operation "Creating instance" has not ended', 'Wait for the operation to end', undefined],
  ['p/other', 'A copy or a snapshot may have frozen it until that ends', undefined, 'lxc start web --project p'],
])('the advice for a frozen instance during a copy of %s', (copied, hint, action, command) => {
  const copyOperations = [{ instance: copied, description: 'Creating instance' }];
  const observed = withMember({ instances: [instance('web', 'a', { state: 'frozen' })], copyOperations });
  const { cause } = watch()(observed, 8).incidents[0] ?? expect.unreachable();
  expect([cause.hint, cause.action, cause.command]).toEqual([hint, action, command]);
});

test('a threshold of the operator also applies to the driver dir', () => {
  const limits = createLimits({ StoragePoolFull: 0.98 });
  expect(verdictOf(lxd(pool({ usedRatio: 0.96 })), { limits }).state).toBe('degraded');
});

test('a member that answers but is listed as offline gets the hint about its disk', () => {
  const members = ['offline', 'online', 'online'].map((status, index) => ({
    name: 'abc'[index],
    status,
    url: '',
    roles: [],
  }));
  expect(watch()(withMember({ members }), 5).incidents[0]?.hint).toContain('the disk of its database is full');
});
