import { expect, test } from 'vitest';
import { mostSuitableFirst } from '../../../src/cli/init/suggest-instances.ts';
import type { Instance } from '../../../src/protocols/lxd/api.ts';

const startedIn = (year: number, name: string, type: string, config = {}) =>
  ({ name, type, last_used_at: `${year}-01-01T00:00:00Z`, expanded_config: config }) as Instance;

test('an OCI container is suggested last, even if it has run for longest', () => {
  const instances = [
    startedIn(2020, 'oci', 'container', { 'volatile.container.oci': 'true' }),
    startedIn(2021, 'machine', 'virtual-machine'),
    startedIn(2023, 'recent', 'container'),
    startedIn(2022, 'lasting', 'container'),
  ];
  expect(instances.toSorted(mostSuitableFirst).map(({ name }) => name)).toEqual([
    'lasting',
    'recent',
    'machine',
    'oci',
  ]);
});
