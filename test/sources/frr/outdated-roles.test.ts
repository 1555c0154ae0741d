import { expect, test } from 'vitest';
import type { FrrConfig } from '../../../src/sources/frr/config.ts';
import type { FrrFacts } from '../../../src/sources/frr/facts.ts';
import { findOutdatedRoles } from '../../../src/sources/frr/outdated-roles.ts';

const peer = (name: string, remoteAs: number, changes: object = {}) => ({
  vrf: 'default',
  name,
  remoteAs,
  localAs: 64512,
  role: 'other',
  established: true,
  withRoutes: { received: ['ipv4'], advertised: [] },
  ...changes,
});
/** The peers in 192.0.2.0/24 send a default route. */
function router(...peers: readonly ReturnType<typeof peer>[]): Partial<FrrFacts> {
  const paths = peers
    .filter(({ established, name }) => established && name.startsWith('192.0.2.'))
    .map(({ name }) => ({ peer: name, valid: true }));
  return { peers, routes: { paths: new Map([['0.0.0.0/0', paths]]) } } as never;
}
const find = (roles: Partial<FrrConfig['roles']>, ...routers: Partial<FrrFacts>[]) =>
  findOutdatedRoles({ transit: [], host: [], internal: [], ...roles }, routers).map(
    ({ outdated, replacements, role }) => `${role}: ${outdated.join()} > ${replacements.join()}`,
  );

const provider = peer('192.0.2.1', 64500, { role: 'transit', peerGroup: 'CORE' });
const newProvider = peer('192.0.2.2', 64501, { peerGroup: 'UPSTREAM' });
const host = peer('10.0.0.1', 64513, { role: 'host' });
const customer = peer('10.9.0.1', 65009, { withRoutes: { received: [], advertised: ['ipv4'] } });

test.each([
  [64500, 64501],
  ['CORE', 'UPSTREAM'],
  ['192.0.2.1', '192.0.2.2'],
])('replaces the provider %s with an entry of the same style', (entry, replacement) => {
  expect(find({ transit: [entry], host: [64513] }, router(newProvider, host, customer))).toEqual([
    `transit: ${entry} > ${replacement}`,
  ]);
});

test('keeps the entries that are still needed if only one provider or one router has changed', () => {
  expect(find({ transit: [64500, 64499] }, router(provider, newProvider))).toEqual(['transit: 64499 > 64501']);
  const inSameGroup = peer('192.0.2.2', 64501, { peerGroup: 'CORE' });
  expect(find({ transit: [64500] }, router(provider, inSameGroup))).toEqual(['transit:  > 64501']);
  expect(find({ transit: [64500] }, router(provider), router(newProvider))).toEqual(['transit:  > 64501']);
  expect(find({ transit: [64500] }, {}, router(newProvider))).toEqual(['transit:  > 64501']);
});

test('finds the new AS of the hosts, and of a router', () => {
  const hosts = router(provider, peer('10.0.0.1', 64514), customer);
  expect(find({ transit: [64500], host: [64513] }, hosts)).toEqual(['host: 64513 > 64514']);
  const routers = [router(provider, peer('192.0.2.9', 65002)), router(peer('10.0.0.8', 64512, { localAs: 65002 }))];
  expect(find({ transit: [64500], internal: [65001] }, ...routers)).toEqual(['internal: 65001 > 65002,64512']);
});

test('a provider may send a full table instead of a default route', () => {
  const peering = router(peer('198.51.100.1', 64501));
  expect(find({ transit: [64500] }, peering)).toEqual([]);
  const installedRoutes = [{ vrf: 'default', afi: 'ipv4', count: 900_000 }] as const;
  expect(find({ transit: [64500] }, { ...peering, installedRoutes })).toEqual(['transit: 64500 > 64501']);
});

test('names the peer if its AS also belongs to peers with another role', () => {
  const roles = { transit: [64500], host: ['10.0.0.1'] };
  expect(find(roles, router(peer('192.0.2.2', 64513), host))).toEqual(['transit: 64500 > 192.0.2.2']);
});

test.each([
  ['the new session is down', router({ ...newProvider, established: false }, host)],
  ['bgpd has no configuration', router()],
  [
    'only hosts, customers and routers are left',
    router(host, customer, peer('192.0.2.9', 64512, { role: 'internal' })),
  ],
  ['a further peer is unlisted', router(provider, newProvider, host, peer('10.9.0.2', 65010))],
  ['the routes were not read', { peers: [peer('192.0.2.2', 65001)] } as never],
])('nothing is outdated if %s', (_, facts) => {
  expect(find({ transit: [64500], host: [64513] }, facts)).toEqual([]);
});

test('a peer whose group is unknown may be listed', () => {
  expect(find({ transit: ['CORE'] }, router(peer('192.0.2.1', 64500, { isGroupUnknown: true })))).toEqual([]);
});
