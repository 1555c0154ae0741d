import { expect, test } from 'vitest';
import { frrThings } from '../../../src/model/inventories/frr-things.ts';
import { ovnThings } from '../../../src/model/inventories/index.ts';
import type { Inventory, Lister } from '../../../src/model/inventories/things.ts';
import { viewOf } from '../../insights/targets.ts';

const listed = (lister: Lister, source: string, facts: object, ...shortLists: string[]): readonly Inventory[] =>
  lister(viewOf({ [source]: [{ facts: { ...facts }, shortLists }] }))[0]?.inventories ?? [];
const names = (inventories: readonly Inventory[]) =>
  Object.fromEntries(inventories.map(({ kind, things }) => [kind, things.map(({ name }) => name)]));

const peer = (name: string, more: object = {}) => ({
  ...{
    vrf: 'default',
    name,
    dynamic: false,
    role: 'other',
    families: { ipv4: true },
    otherFamilies: {},
    established: true,
  },
  ...more,
});
const bfd = (address: string, device = '') => ({
  vrf: 'default',
  peer: address,
  interface: device,
  name: '',
  up: true,
});
const router = {
  daemons: [
    { name: 'zebra', up: true },
    { name: 'bgpd', up: false },
  ],
  bgpInstances: [{ vrf: 'default', families: ['ipv4/unicast', 'l2vpn/evpn'] }],
  peers: [
    peer('192.0.2.1', { role: 'transit', otherFamilies: { 'l2vpn/evpn': true } }),
    peer('192.0.2.1', { role: 'transit', vrf: 'RED' }),
    peer('192.0.2.9', { dynamic: true }),
    peer('2001:db8::1', { families: { ipv4: true, ipv6: true } }),
    peer('2001:db8::2', { families: { ipv6: false }, unusedFamilies: ['ipv4/unicast'], established: false }),
  ],
  exchangedFamilies: new Set(['default 192.0.2.1 ipv4/unicast', 'default 192.0.2.77 ipv4/unicast']),
  vrrp: [{ vrid: 1, interface: 'v10', addresses: ['10.0.0.1'] }],
  bfdSessions: [bfd('192.0.2.1'), bfd('192.0.2.9'), bfd('fe80::aa', 'eth1')],
  ospfAdjacentInterfaces: ['default eth1'],
};

test('a router: a stopped daemon exists, one that is no longer monitored does not', () => {
  expect(names(listed(frrThings, 'frr', router))).toEqual({
    ...{ received_routes: [], advertised_routes: [], advertised_prefix: [], default_route: [], installed_routes: [] },
    daemon: ['zebra', 'bgpd'],
    bgp_instance: ['default'],
    bgp_family: ['default ipv4/unicast', 'default l2vpn/evpn'],
    bgp_peer: ['default 192.0.2.1', 'RED 192.0.2.1', 'default 2001:db8::1', 'default 2001:db8::2'],
    // A family that was never exchanged can be a default, until it is deactivated.
    bgp_peer_family: ['default 192.0.2.1 ipv4/unicast'],
    bgp_exchanged_family: ['default 192.0.2.1 ipv4/unicast'],
    bgp_role: ['default transit', 'RED transit'],
    vrrp_address: ['1 10.0.0.1'],
    ospf_adjacency: ['default eth1'],
    // The address of a link-local peer changes with its network card.
    bfd_session: ['default 192.0.2.1', 'default eth1'],
  });
});

test('incompletely read lists are not expected, and nothing in them is missing', () => {
  const inventories = listed(frrThings, 'frr', router, 'peers', 'vrrp');
  expect(Object.keys(names(inventories))).toEqual(['daemon', 'ospf_adjacency']);
  expect(listed(frrThings, 'frr', {})).toEqual([]);
});

test('a virtual router on two interfaces of a router is identified by interface as well', () => {
  const on = (device: string) => ({ vrid: 1, interface: device, addresses: ['10.0.0.1'] });
  expect(names(listed(frrThings, 'frr', { ...router, vrrp: [on('a'), on('b')] }))).toMatchObject({
    vrrp_address: ['1 10.0.0.1%a', '1 10.0.0.1%b'],
  });
});

test('a session with a link-local peer without an interface is not unique, so none is missing', () => {
  const inventories = listed(frrThings, 'frr', { ...router, bfdSessions: [bfd('192.0.2.1'), bfd('fe80::aa')] });
  expect(names(inventories)).not.toHaveProperty('bfd_session');
});

test('the BFD session of a peer that was shut down is not missing', () => {
  const peers = [peer('192.0.2.1', { adminDown: true }), peer('192.0.2.2')];
  const inventories = listed(frrThings, 'frr', { ...router, peers, bfdSessions: [] });
  expect(inventories.find(({ kind }) => kind === 'bfd_session')?.unread).toEqual(['default 192.0.2.1']);
});

test('OVN: chassis and gateways, the chassis with their members', () => {
  const facts = { chassis: [{ chassis: 'c1', member: 'm1' }], gateways: [{ logicalPort: 'cr-x' }] };
  expect(listed(ovnThings, 'ovn', facts)).toEqual([
    { kind: 'chassis', things: [{ name: 'c1', member: 'm1' }] },
    { kind: 'gateway', things: [{ name: 'cr-x' }] },
  ]);
});
