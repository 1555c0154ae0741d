import { expect, test } from 'vitest';
import { watch } from '../../verdict/assessing.ts';
import { guest, network } from '../../verdict/guests.ts';
import { lxd, provider } from '../../verdict/small-cluster.ts';

// Three members announce the routes of their instances to three routers. Each member has its own OVN network.

const ANYCAST = '203.0.113.53/32';
const members = ['a', 'b', 'c'];
const addressOf = (member: string) => `2001:db8::${member}`;
const nexthopOf = (member: string) => `198.51.100.${10 + members.indexOf(member)}`;

const networks = members.map((name) => {
  const config = { network: 'UPLINK', 'volatile.network.ipv4.address': nexthopOf(name) };
  return network({ network: { name, type: 'ovn', config } });
});

const nameServers = members.map((member) => ({ name: `ns-${member}`, member, prefix: ANYCAST }));
const www = { name: 'www', member: 'b', prefix: '203.0.113.80/32' };

function judge(origins: readonly (typeof www)[], isLost: (member: string, router: string) => boolean) {
  const instances = origins.map(({ member, name, prefix }, index) =>
    guest(name, `10.94.0.${index + 2}`, { network: member, 'ipv4.routes.external': prefix }, { location: member }),
  );
  const frr = ['r1', 'r2', 'r3'].map((target) => {
    const peers = members.map((member) => {
      const established = !isLost(member, target);
      return provider({
        name: addressOf(member),
        hostname: member,
        role: 'host',
        established,
        families: { ipv4: established },
      });
    });
    const pathsTo = (wanted: string) =>
      origins
        .filter(({ member, prefix }) => prefix === wanted && !isLost(member, target))
        .map(({ member }) => ({ peer: addressOf(member), nexthops: [nexthopOf(member)], valid: true }));
    const paths = new Map(origins.map(({ prefix }) => [prefix, pathsTo(prefix)]));
    return { target, facts: { peers, routes: { paths, complete: ['ipv4', 'ipv6'] } } };
  });
  return watch()({ ...lxd({ instances, networks }), frr }, 5);
}

test.each([
  ['no routes', [], 'degraded', []],
  ['an anycast route', nameServers, 'degraded', ['RouteMissing']],
  ['a route of its own too', [...nameServers, www], 'broken', ['PrefixUnreachable', 'RouteMissing']],
])('a stopped BGP daemon on a member with %s is one incident', (_what, origins, state, checks) => {
  const { headline, incidents } = judge(origins, (member) => member === 'b');
  expect(incidents.map((incident) => [incident.state, incident.what])).toEqual([
    [state, 'b has no BGP session with r1, r2 and r3'],
  ]);
  expect(new Set(incidents[0]?.effects.map(({ check }) => check))).toEqual(new Set(checks));
  expect(headline).not.toContain(addressOf('b'));
});

test('one lost session names the member, and explains the anycast route that its router lacks', () => {
  const { incidents } = judge(nameServers, (member, router) => member === 'b' && router === 'r2');
  expect(incidents.map(({ what }) => what)).toEqual(['r2 has no session with b (2001:db8::b)']);
});

test('the loss of all sessions of all members is one incident', () => {
  const { incidents } = judge(nameServers, () => true);
  expect(incidents.map(({ what }) => what)).toEqual(['a, b and c have no BGP session with r1, r2 and r3']);
});
