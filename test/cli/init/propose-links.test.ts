import { expect, test } from 'vitest';
import { type Host, proposeLinks } from '../../../src/cli/init/propose-links.ts';
import type { NetworkState } from '../../../src/protocols/lxd/network-api.ts';

const device = (address?: string, more: Partial<NetworkState> = {}): NetworkState => {
  const [ip = '', netmask = ''] = address?.split('/') ?? [];
  const addresses = address === undefined ? null : [{ address: ip, netmask, scope: 'global' }];
  return { state: 'up', mtu: 1500, counters: {} as never, addresses, ...more };
};
const host = (address: string, devices: Record<string, NetworkState>): Host => ({
  address,
  devices: new Map(Object.entries(devices)),
});
const propose = (hosts: readonly Host[], more: object = {}) =>
  Object.fromEntries(
    proposeLinks({ hosts, uplinks: [], storage: [], bmcs: [], ...more }).map(({ device: name, role }) => [name, role]),
  );

test('derives roles from the addresses of the API, OSDs and BMCs, from VLANs and uplinks', () => {
  const hosts = [1, 2, 3].map((n) =>
    host(`10.0.0.${n}`, {
      br0: device(`10.0.0.${n}/24`),
      bond0: device(),
      'bond0.7': device(undefined, { vlan: { lower_device: 'bond0' } }),
      'bond0.8': device(`10.8.0.${n}/24`, { vlan: { lower_device: 'bond0' } }),
      'bond0.9': device(`198.51.100.${n}/24`, { vlan: { lower_device: 'bond0' } }),
      ens1: device(`fd00:1::${n}/64`, { mtu: 9000 }),
    }),
  );
  expect(propose(hosts, { uplinks: ['bond0.7'], storage: ['fd00:1::2', 'fd00:1::3'], bmcs: ['10.8.0.11'] })).toEqual({
    ...{ 'bond0.7': 'uplink', br0: 'hosts', bond0: 'switch', 'bond0.8': 'bmc', ens1: 'storage' },
  });
});

const ring = (mtu: number) =>
  [1, 2, 3].map((n) =>
    host('', {
      left: device(`10.1.${n}.1/24`, { mtu }),
      right: device(`10.1.${(n % 3) + 1}.2/24`, { mtu }),
    }),
  );

test.each([
  ['a ring with large packets', ring(9000), { left: 'mesh', right: 'mesh' }],
  ['subnets that could also belong to two providers', ring(1500), {}],
  [
    'a subnet for two hosts with two members',
    [host('', { a: device('10.2.0.0/31') }), host('', { a: device('10.2.0.1/31') })],
    { a: 'mesh' },
  ],
  [
    'a subnet for two hosts with a member and a provider',
    [host('', { a: device('10.2.0.0/31') }), host('', { a: device('10.2.1.0/31') })],
    {},
  ],
  [
    'a name with another meaning on each member',
    [host('10.0.0.1', { a: device('10.0.0.1/24') }), host('10.0.0.2', { a: device('10.8.0.2/24') })],
    {},
    ['10.8.0.9'],
  ],
])('a mesh link leads to exactly one other member: %s', (_name, hosts, expected, bmcs: string[] = []) => {
  expect(propose(hosts, { bmcs })).toEqual(expected);
});
