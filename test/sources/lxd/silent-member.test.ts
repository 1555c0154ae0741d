import { expect, test } from 'vitest';
import { measureJoins } from '../../../src/model/members/joins/misses.ts';
import { routeFaults } from '../../../src/model/routing/routes.ts';
import { type InstanceFacts, lxdFacts, type NetworkFacts } from '../../../src/sources/lxd/facts.ts';
import { verdictOf } from '../../checks/judging.ts';
import { type ObservedCluster, viewOf } from '../../insights/targets.ts';
import { family, network, uplink } from '../../model/routing/audited.ts';
import { readHost, watchHost } from './recorded-host.ts';

const ANYCAST = '203.0.113.53/32';
const WWW1 = '203.0.113.80/32';
const [CORE, DNS, WEB] = ['172.31.254.10', '172.31.254.12', '172.31.254.11'];

/** The instances after the recorded lists of these states have been read in turn. */
async function instancesAfter(...states: readonly string[]): Promise<readonly InstanceFacts[]> {
  const host = await watchHost({ release: 'incus-6.0.4', links: [] });
  for (const state of states) {
    const list = readHost('incus-6.0.4', `instances-${state}`);
    host.change({ '/1.0/instances?recursion=2&all-projects=true': list });
    await host.read(301);
  }
  return host.app
    .facts()
    .of(lxdFacts)
    .flatMap(({ facts }) => facts.instances ?? []);
}

/** The cluster of the recording with langara offline, and a router that has these IPv4 routes. */
function clusterOf(
  instances: readonly InstanceFacts[],
  routes: Readonly<Record<string, readonly string[]>>,
  bridges: readonly NetworkFacts[] = [],
): ObservedCluster {
  const ovn = (project: string, name: string, nexthop: string) => network(name, { project, ipv4: family({ nexthop }) });
  const networks = [uplink, ovn('default', 'core', CORE), ovn('dns', 'default', DNS), ovn('web', 'default', WEB)];
  const members = ['abydos', 'langara', 'orilla'].map((name) => {
    return { name, url: '', roles: [], status: name === 'langara' ? 'offline' : 'online' };
  });
  const paths = Object.entries(routes).map(([prefix, hops]) => [
    prefix,
    hops.map((hop) => ({ valid: true, nexthops: [hop] })),
  ]);
  const table = { complete: ['ipv4', 'ipv6'], paths: new Map(paths as []), request: () => undefined };
  const port = {
    network: 'incus-net3',
    device: 'eth0',
    state: 'up',
    chassis: 'c',
    instanceUuid: 'df527ac3-1693-4e4e-b46a-756ba97931d1',
  };
  return {
    lxd: [{ target: 'cluster', facts: { members, networks: [...networks, ...bridges], instances, maintenance: [] } }],
    frr: [{ target: 'frr01', facts: { routes: table } }],
    ovn: [{ facts: { ports: [port] } }],
  };
}

const routeFaultsOf = (observed: ObservedCluster) =>
  routeFaults(viewOf(observed), { ignore: ['::/0'], expect: [], origins: ['instance', 'forward'] });
const missedPorts = (observed: ObservedCluster) =>
  measureJoins(viewOf(observed)).find(({ join }) => join === 'instance_port')?.missed;
const allRoutes = { [ANYCAST]: [CORE, DNS], [WWW1]: [WEB] };

test('instances keep their devices for as long as their member does not answer', async () => {
  const instances = await instancesAfter('healthy', 'member-dead', 'member-dead');
  expect(instances.find(({ name }) => name === 'www1')).toMatchObject({
    state: 'error',
    nics: [{ network: 'default', externalRoutes: [WWW1, '2001:db8:1080::/64'] }],
    pools: ['ssd', 'shared'],
  });
  const slow = clusterOf(instances, allRoutes);
  expect([routeFaultsOf(slow), missedPorts(slow)]).toEqual([
    { missingRoutes: [], unreachablePrefixes: [], strayRoutes: [] },
    0,
  ]);
});

test('a lost address is named with its instance, and explained by the member', async () => {
  const observed = clusterOf(await instancesAfter('healthy', 'member-dead'), { [ANYCAST]: [CORE] });
  const { parts } = verdictOf(observed, routeFaultsOf(observed));
  const cause = { check: 'MemberOffline', thing: 'server.langara' };
  expect(parts.find(({ part }) => part === 'routing')?.findings).toMatchObject([
    { check: 'PrefixUnreachable', name: WWW1, details: ['It belongs to web/www1.'], cause },
    { check: 'RouteMissing', name: `${WWW1} of frr01`, cause },
  ]);
});

test.each([
  ['langara', { check: 'MemberOffline', thing: 'server.langara' }],
  ['orilla', undefined],
])('the lost route of a forward on the bridge of %s has the cause %j', (member, cause) => {
  const forwards = [{ address: '203.0.113.10', member }];
  const observed = clusterOf([], {}, [network('incusbr0', { kind: 'bridge', hasBgpPeers: true, forwards })]);
  const findings = verdictOf(observed, routeFaultsOf(observed)).parts.flatMap((part) => part.findings);
  const lost = findings.filter(({ check }) => check === 'PrefixUnreachable');
  expect(lost.map((finding) => [finding.name, finding.cause])).toEqual([['203.0.113.10/32', cause]]);
});

test('without known devices, no route is unexpected, and no port lacks its instance', async () => {
  const observed = clusterOf(await instancesAfter('member-dead'), allRoutes);
  expect([routeFaultsOf(observed).strayRoutes, missedPorts(observed)]).toEqual([[], undefined]);
});

test('the route of an instance that was stopped before is not expected', async () => {
  const instances = (await instancesAfter('healthy', 'member-dead')).map((instance) =>
    instance.configUnknown ? { ...instance, lastKnownState: 'stopped' } : instance,
  );
  expect(routeFaultsOf(clusterOf(instances, { [ANYCAST]: [CORE] })).missingRoutes).toEqual([]);
});
