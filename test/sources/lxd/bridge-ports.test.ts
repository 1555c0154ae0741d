import { expect, test } from 'vitest';
import { collectOnce } from './collect.ts';
import { cluster, instance } from './fake-cluster.ts';

const onBridge = (name: string, more = {}, nictype = 'bridged') =>
  instance(name, {
    expanded_config: { 'volatile.eth0.host_name': `veth-${name}` },
    expanded_devices: { eth0: { type: 'nic', nictype, parent: 'br9' } },
    ...more,
  });
const listed = [
  onBridge('a'),
  onBridge('b'),
  onBridge('c', { status: 'Stopped', expanded_config: {} }),
  onBridge('d', { location: 'm2' }),
  onBridge('e', {}, 'macvlan'),
];

test.each([
  ['a bridge with all ports', { bridge: { upper_devices: ['eth0', 'veth-a', 'veth-b'] } }, [[]]],
  ['a bridge that lacks one', { bridge: { upper_devices: ['veth-a'] } }, [['veth-b']]],
  ['an empty bridge', { bridge: { upper_devices: null } }, [['veth-a', 'veth-b']]],
  ['a bridge of Open vSwitch', { bridge: null }, []],
  ['a bridge that the identity may not read', 403, []],
  ['a failed read', 500, []],
])('the missing ports of %s', async (_, state, expected) => {
  const { facts, views } = await collectOnce({
    ...cluster,
    '/1.0/instances?recursion=1&all-projects=true': listed,
    '/1.0/instances?recursion=2&all-projects=true': listed,
    '/1.0/networks/br9/state?target=m1': state,
  });
  expect(facts['m1']?.bridges?.map(({ missingPorts }) => missingPorts)).toEqual(expected);
  const reads = views.find(({ target }) => target === 'm1')?.snapshot?.reads ?? [];
  expect(reads.some(({ shortLists }) => shortLists.includes('bridges'))).toBe(state === 500);
});
