import { expect, test } from 'vitest';
import { appendAcceptances } from '../../../src/verdict/expectations/state-file.ts';
import { findingsOf } from '../../../src/verdict/incidents/verdict.ts';
import { temporaryFile } from '../../support/temporary.ts';
import { start, watch } from '../../verdict/assessing.ts';
import { guest, network } from '../../verdict/guests.ts';
import { lxd } from '../../verdict/small-cluster.ts';

const [A, B, SHARED] = ['10.94.0.2', '10.94.0.3', '10.94.0.99'];
const bridge = network({});
const ovn = { ...bridge, kind: 'ovn' };

interface Options {
  readonly device?: object;
  readonly location?: string;
  readonly processes?: number;
  /** The address of another interface. */
  readonly inner?: string;
}

function running(
  name: string,
  addresses: readonly string[],
  { device, inner, location = 'a', processes = 1 }: Options = {},
) {
  const link = (hwaddr: string, own: readonly string[]) => ({
    hwaddr,
    addresses: own.map((address) => ({ address, scope: 'global' })),
  });
  const state = { processes, network: { eth0: link(name, addresses), br0: link('other', inner ? [inner] : []) } };
  return guest(name, A, device, { location, state, expanded_config: { 'volatile.eth0.host_name': `veth-${name}` } });
}

const cluster = (instances: readonly object[], listed: object = bridge, more = {}) =>
  lxd({ instances, networks: [listed], ...more });
const lacking = (...missingPorts: string[]) => ({ bridges: [{ member: 'a', name: 'n', missingPorts }] });
const forwardOn = (...members: string[]) => ({
  forwards: members.map((location) => ({ listen_address: '203.0.113.1', location, config: { target_address: A } })),
});
const web = running('web', [A]);
const onB = running('copy', [A], { location: 'b' });
const routed = { device: { 'ipv4.routes.external': `${SHARED}/32` } };

test.each([
  ['p/new has no IPv4 address on eth0', cluster([running('new', [])])],
  ['p/new has no IPv4 address on eth0', cluster([running('new', [], { inner: '172.17.0.1' })], ovn)],
  ['instances get no address from the network default/n on a', cluster([web, running('x', []), running('y', [])])],
  [
    'instances get no address from the network default/n',
    cluster([running('x', []), running('y', [], { location: 'b' })], ovn),
  ],
  [`p/copy has the same address as p/web (${A})`, cluster([web, { ...running('copy', [A, B]), lastUsedAt: 1 }])],
  [`p/web has the same address as p/copy (${A})`, cluster([web, onB], ovn)],
  ['p/web has the same address as its gateway (10.94.0.1)', cluster([running('web', ['10.94.0.1'])])],
  ['eth0 of p/web is cut off from its bridge n', cluster([web], bridge, lacking('veth-web'))],
  ['eth0 of p/new is cut off from its bridge n', cluster([running('new', [])], bridge, lacking('veth-new'))],
  [
    'the bridge default/n on a has lost ports',
    cluster([web, running('db', [B])], bridge, lacking('veth-web', 'veth-db')),
  ],
  [
    'the bridge default/n on a has lost ports',
    cluster([running('x', []), running('y', [])], bridge, lacking('veth-x', 'veth-y')),
  ],
  [
    `the forward 203.0.113.1 of default/n on a leads to ${A}, which no instance has there`,
    cluster([onB], network(forwardOn('a'))),
  ],
])('one outage: %s', (what, observed) => {
  const pass = watch();
  expect(pass(observed, 2).state).toBe('ok');
  expect(pass(observed, 5).incidents).toMatchObject([{ what, state: 'broken' }]);
  expect(pass(cluster([web])).state).toBe('ok');
});

test.each([
  ['the same address on the bridges of two members', cluster([web, onB])],
  ['the same address in two VLANs', cluster([web, running('db', [A], { device: { vlan: '7' } })])],
  ['an address of VRRP', cluster([running('x', [A, SHARED]), running('y', [SHARED, B])])],
  ['a routed anycast address', cluster([running('x', [SHARED], routed), running('y', [SHARED], routed)], ovn)],
  [
    'the bridges of Docker',
    cluster([running('x', [A], { inner: '172.17.0.1' }), running('y', [B], { inner: '172.17.0.1' })]),
  ],
  ['an address on a bridge inside', cluster([running('web', [], { inner: A })])],
  [
    'machines without an agent',
    cluster([web, running('x', [A], { processes: -1 }), running('y', [], { processes: -1 })]),
  ],
  ['ipv4.address=none', cluster([running('x', [], { device: { 'ipv4.address': 'none' } })])],
  ['a network without DHCP', cluster([running('x', [])], network({}, { 'ipv4.dhcp': 'false' }))],
  [
    'a bridge of the host',
    cluster([running('x', [], { device: { network: undefined, nictype: 'bridged', parent: 'br9' } })]),
  ],
  [
    'a second interface',
    cluster([{ ...web, nics: [{ ...web.nics[0], device: 'a', interfaceName: 'eth1', addresses: [] }, ...web.nics] }]),
  ],
  ['the port from before a restart', cluster([web], bridge, lacking('veth-old'))],
  ['a forward on each member', cluster([onB], network(forwardOn('a', 'b')))],
  ['a forward on joined bridges', cluster([onB], network(forwardOn('a'), { 'tunnel.t.protocol': 'vxlan' }))],
])('no finding for %s', (_, observed) => {
  expect(findingsOf(watch()(observed, 8))).toEqual([]);
});

test('only the instances without an address are down, and one that is starting does not blame the network', () => {
  const pass = watch();
  pass(cluster([web, running('x', [])]), 8);
  const both = cluster([web, running('x', []), running('y', [])]);
  expect(pass(both, 2).sentence).toBe('Broken: p/x has no IPv4 address on eth0.');
  const down = pass(both, 6).availability.filter(({ condition }) => condition === 'down');
  expect(down.map(({ name }) => name)).toEqual(['p/x', 'p/y']);
});

test('an address that moves to a bridge inside the instance is not lost', () => {
  const pass = watch();
  pass(cluster([web]));
  expect(findingsOf(pass(cluster([running('web', [], { inner: A })]), 8))).toEqual([]);
});

test('an address whose loss is accepted is not missed again, also after a restart', async () => {
  const file = temporaryFile('state');
  const first = start(file);
  const pass = watch(first);
  const without = cluster([running('web', [])]);
  pass(cluster([web]));
  expect(pass(without, 8).state).toBe('broken');
  appendAcceptances(file, [{ name: 'p/web eth0 ipv4' }]);
  expect(findingsOf(pass(without))).toEqual([]);
  await first.close();
  expect(findingsOf(watch(start(file))(without, 8))).toEqual([]);
});

test('the incident of a network begins with its instances, and does not hide a port that is cut off', () => {
  const observed = cluster([web, running('x', []), running('y', [])], bridge, lacking('veth-web'));
  const { incidents } = watch()(observed, 8);
  expect(incidents.map(({ cause }) => [cause.check, cause.subject.kind, cause.sinceMs]).sort()).toEqual([
    ['InstanceAddressLost', 'network', 60_000],
    ['InstanceOutsideBridge', 'nic', 60_000],
  ]);
});

test('instances that start one after the other do not blame the network', () => {
  const pass = watch();
  for (let minute = 0; minute < 15; minute++)
    expect(pass(cluster([running(`x${minute}`, []), running(`y${minute}`, [])])).state).toBe('ok');
});
