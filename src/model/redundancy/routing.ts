import { isIP } from 'node:net';
import type { FactsView } from '../../engine/insight.ts';
import { groupBy, listAt } from '../../engine/list-at.ts';
import { type FrrPeer, frrFacts } from '../../sources/frr/facts.ts';
import type { InstanceFacts } from '../../sources/lxd/facts.ts';
import { isRunning, viewCluster } from '../cluster-view.ts';
import { servesDns } from '../dns.ts';
import { instanceName, knownInstances } from '../index-of-instances.ts';
import { isMemberDown } from '../index-of-members.ts';
import { isStoppedOnPurpose } from '../instances.ts';
import { oncePerView } from '../once-per-view.ts';
import { routesOfInstances } from '../routes/plan.ts';
import { parsePrefix } from '../routes/prefix.ts';
import { isLinkLocal, virtualAddresses } from '../vrrp.ts';
import type { Component, RedundancyRow } from './row.ts';

export const routingRows = (facts: FactsView, nowMs: number): readonly RedundancyRow[] => [
  ...countVirtualRouters(facts),
  ...countTransitPeers(facts),
  ...countAnycastOrigins(facts, nowMs),
];

/** Row name -> name of the redundant unit (a router or a peer) -> whether the unit works. */
type UnitsByRow = Map<string, Map<string, boolean>>;

/**
 * Counts the routers of each VRRP address. One is sufficient. A router counts as working if it is a backup, or a master
 * with carrier. An unreachable router is still expected if its last facts contain the address.
 */
function countVirtualRouters(facts: FactsView): readonly RedundancyRow[] {
  const addresses: UnitsByRow = new Map();
  if (!facts.of(frrFacts).some((target) => target.up && target.facts.vrrp)) return [];
  for (const { address, holders, vrid } of virtualAddresses(facts)) {
    const routers = unitsOf(addresses, `${vrid}/${address}`);
    for (const { master, router, state, up } of holders) routers.set(router, up && (master || state === 'Backup'));
  }
  return rowsOf('vrrp_backup', addresses);
}

/**
 * Counts the transit peers per address family and VRF. One is sufficient. Peers are identified by address, so sessions
 * from two routers to the same provider router count once. A peer that is named by an interface or link-local address
 * counts once per router. All configured peers are expected, unless they are shut down. A peer counts as working if a
 * reachable router exchanges routes of the address family with it.
 */
function countTransitPeers(facts: FactsView): readonly RedundancyRow[] {
  const families: UnitsByRow = new Map();
  const targets = facts.of(frrFacts).filter((target) => target.facts.peers);
  if (!targets.some(({ up }) => up)) return [];
  const sessions = targets.flatMap(({ facts: { peers = [] }, target, up }) =>
    peers
      .filter(({ adminDown, role }) => role === 'transit' && !adminDown)
      .map((peer) => ({ peer, unit: uniquePeerName(target, peer.name), exchanged: up ? exchangedFamilies(peer) : [] })),
  );
  for (const { exchanged, peer, unit } of sessions)
    for (const afi of Object.keys(peer.families)) {
      const units = unitsOf(families, peer.vrf === 'default' ? afi : `${afi} ${peer.vrf}`);
      units.set(unit, units.get(unit) || exchanged.includes(afi));
    }
  return rowsOf('bgp_transit', families);
}

/** Address families whose unicast routes the peer exchanges. Without a routing policy, there are none (RFC 8212). */
export const exchangedFamilies = ({ families, withoutPolicy = [] }: FrrPeer): readonly string[] =>
  Object.entries(families).flatMap(([afi, isNegotiated]) =>
    isNegotiated && !withoutPolicy.includes(`${afi}/unicast`) ? [afi] : [],
  );

const uniquePeerName = (router: string, peer: string): string =>
  isIP(peer) && !isLinkLocal(peer) ? peer : `${router} ${peer}`;

/**
 * Counts the instances that share an external route, except those that were stopped on purpose. One is sufficient. An
 * instance counts as working if it runs on a reachable member and its route is announced. A monitored DNS server must
 * also respond correctly.
 */
function countAnycastOrigins(facts: FactsView, nowMs: number): readonly RedundancyRow[] {
  return [...instancesByExternalRoute(facts)].flatMap(([name, instances]) => {
    if (instances.length < 2) return [];
    const failed = instances.filter((instance) => !servesRoute(facts, instance, name, nowMs));
    const expected = instances.length;
    const current = expected - failed.length;
    return [{ component: 'anycast_origin', name, current, expected, minimum: 1, failedInstances: failed } as const];
  });
}

export const servesRoute = (facts: FactsView, instance: InstanceFacts, route: string, nowMs: number): boolean =>
  isRunning(instance) &&
  !isMemberDown(facts, instance.member) &&
  servesDns(facts, instance, nowMs) !== false &&
  !isWithdrawn(facts, instance, route);

/**
 * Whether routers have the route, but not through this instance. If no router has it, the insight `routes` decides
 * whether it is missing.
 */
function isWithdrawn(facts: FactsView, instance: InstanceFacts, route: string): boolean {
  const prefix = parsePrefix(route)?.text;
  const nexthops = (routesByInstance(facts).get(instanceName(instance)) ?? [])
    .filter((candidate) => candidate.prefix === prefix)
    .map(({ nexthop }) => nexthop);
  const paths = facts
    .of(frrFacts)
    .flatMap(({ facts: { routes }, up }) => (up && routes?.paths.get(prefix ?? '')) || []);
  // Paths of a peer that has disconnected are kept for a while (RFC 4724).
  const announced = paths.filter(({ stale, valid }) => valid && !stale).flatMap((path) => path.nexthops);
  const isAnnounced = nexthops.some((nexthop) => nexthop === '' || announced.includes(nexthop));
  return nexthops.length > 0 && announced.length > 0 && !isAnnounced;
}

const routesByInstance = oncePerView((facts) => groupBy(routesOfInstances(facts), instanceName));

function instancesByExternalRoute(facts: FactsView): ReadonlyMap<string, readonly InstanceFacts[]> {
  const byRoute = new Map<string, InstanceFacts[]>();
  for (const instance of knownInstances(facts) ?? []) {
    if (isStoppedOnPurpose(instance, viewCluster(facts))) continue;
    for (const { externalRoutes } of instance.nics)
      for (const route of externalRoutes) {
        const instances = listAt(byRoute, route);
        if (instances.at(-1) !== instance) instances.push(instance);
      }
  }
  return byRoute;
}

function unitsOf(groups: UnitsByRow, name: string): Map<string, boolean> {
  const units = groups.get(name) ?? new Map<string, boolean>();
  groups.set(name, units);
  return units;
}

const rowsOf = (component: Component, groups: UnitsByRow): RedundancyRow[] =>
  [...groups].map(([name, units]) => {
    const current = [...units.values()].filter(Boolean).length;
    return { component, name, current, expected: units.size, minimum: 1 };
  });
