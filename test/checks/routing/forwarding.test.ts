import { expect, test } from 'vitest';
import { watch } from '../../verdict/assessing.ts';
import { provider, router } from '../../verdict/small-cluster.ts';

const WELL = 'All is well.';
const BROKEN = 'Broken: r1 routes IPv4, but does not forward it.';
const peerOf = (remoteAs: number, role: string) =>
  provider({ name: `192.0.2.${remoteAs % 100}`, localAs: 64512, remoteAs, role, families: { ipv4: true, ipv6: true } });
const [transit, host, internal] = [peerOf(64500, 'transit'), peerOf(65001, 'host'), peerOf(64512, 'internal')];
const ospf = { ospfAdjacentInterfaces: ['default eth1'] };

function observe(isOn: boolean | undefined, facts: object = { peers: [transit, host] }) {
  const forwarding = [
    { afi: 'ipv4', isOn, text: 'reply' },
    { afi: 'ipv6', isOn: false, text: '' },
  ];
  return { frr: [router('r1', {}, { forwarding, ...facts })] };
}

test.each([
  ['a provider and a host', { peers: [transit, host] }],
  ['a provider and another router', { peers: [transit, internal] }],
  ['a provider and an OSPF link', { peers: [transit], ...ospf }],
])('a router with %s has to forward the families in which it has routes', (_, facts) => {
  expect([true, false].map((isOn) => watch()(observe(isOn, facts)).sentence)).toEqual([WELL, BROKEN]);
});

test.each([
  ['a route reflector', { peers: [internal], ...ospf }],
  ['an anycast server whose neighbour has the role host', { peers: [host] }],
  ['an anycast server whose neighbour has the role transit', { peers: [transit] }],
])('%s only has to forward once it has done so', (_, facts) => {
  const pass = watch();
  expect([false, true, false].map((isOn) => pass(observe(isOn, facts)).sentence)).toEqual([WELL, WELL, BROKEN]);
});

test('forwarding that cannot be read is not verified', () => {
  expect(watch()(observe(undefined))).toMatchObject({
    state: 'ok',
    notVerified: [{ subject: 'IP forwarding on r1', reason: 'reply' }],
  });
});

test.each([
  [[], ['the tunnels between a, b, c']],
  [['a'], ['the tunnels between b, c']],
  [['a', 'b'], []],
])('tunnels are verified from either end: %j', (read, subjects) => {
  const chassis = ['a', 'b', 'c'].map((member) => ({ chassis: member, member, encapAddresses: [] }));
  const vswitches = read.map((member) => ({ target: member, facts: { tunnels: [{ member, peer: 'c', up: true }] } }));
  expect(watch()({ ovn: [{ facts: { chassis } }, ...vswitches] }).notVerified.map(({ subject }) => subject)).toEqual(
    subjects,
  );
});
