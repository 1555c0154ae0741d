import { isIP } from 'node:net';
import type { FactsView } from '../../engine/insight.ts';
import { listAt } from '../../engine/list-at.ts';
import { type FrrPeer, frrFacts } from '../../sources/frr/facts.ts';
import type { InstanceFacts } from '../../sources/lxd/facts.ts';
import { isRunning } from '../cluster-view.ts';
import { servesDns } from '../dns.ts';
import { instancesOf } from '../index-of-instances.ts';
import { isDead } from '../index-of-members.ts';
import { routesOfInstances } from '../routes/plan.ts';
import { parsePrefix } from '../routes/prefix.ts';
import { isLinkLocal, virtualAddresses } from '../vrrp.ts';
import type { Component, RedundancyRow } from './row.ts';

export const routingRows = (facts: FactsView, nowMs: number): readonly RedundancyRow[] => [
  ...countVirtualRouters(facts),
  ...countTransit(facts),
  ...countOrigins(facts, nowMs),
];

/** Whether each unit works, by the name of the row and then by the name of the unit. */
type Units = Map<string, Map<string, boolean>>;

/**
 * Units are the routers with a virtual address. A router works as master with carrier, or as backup. Unreachable
 * routers count as expected if their last facts have the address. One is sufficient.
 */
function countVirtualRouters(facts: FactsView): readonly RedundancyRow[] {
  const addresses: Units = new Map();
  if (!facts.of(frrFacts).some((target) => target.up && target.facts.vrrp)) return [];
  for (const { address, holders, vrid } of virtualAddresses(facts)) {
    const routers = unitsOf(addresses, `${vrid}/${address}`);
    for (const { master, router, state, up } of holders) routers.set(router, up && (master || state === 'Backup'));
  }
  return rowsOf('vrrp_backup', addresses);
}

/**
 * Units are the transit peers by address, because two routers with a session to the same provider router have one peer.
 * A peer that is named by an interface or link-local address counts once per router. Each VRF has its own rows. All
 * configured peers are expected, unless they are shut down. A peer works if a reachable router has a session with this
 * address family. One working peer is sufficient.
 */
function countTransit(facts: FactsView): readonly RedundancyRow[] {
  const families: Units = new Map();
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
 * Units are the instances that share an external route. An instance works if it runs on a reachable member, its route
 * is announced, and, for a monitored DNS server, its responses are correct. One is sufficient.
 */
function countOrigins(facts: FactsView, nowMs: number): readonly RedundancyRow[] {
  const works = (instance: InstanceFacts, route: string) =>
    isRunning(instance) &&
    !isDead(facts, instance.member) &&
    servesDns(facts, instance, nowMs) !== false &&
    !isWithdrawn(facts, instance, route);
  return [...instancesByRoute(facts)].flatMap(([name, instances]) => {
    if (instances.length < 2) return [];
    const lost = instances.filter((instance) => !works(instance, name));
    const expected = instances.length;
    return [
      { component: 'anycast_origin', name, current: expected - lost.length, expected, minimum: 1, lost } as const,
    ];
  });
}

/**
 * Whether routers have the route, but not through this instance. If no router has it, the insight `routes` decides
 * whether it is missing.
 */
function isWithdrawn(facts: FactsView, { name, project }: InstanceFacts, route: string): boolean {
  const prefix = parsePrefix(route)?.text;
  const nexthops = routesOfInstances(facts)
    .filter((candidate) => candidate.name === name && candidate.project === project && candidate.prefix === prefix)
    .map(({ nexthop }) => nexthop);
  const paths = facts
    .of(frrFacts)
    .flatMap(({ facts: { routes }, up }) => (up && routes?.paths.get(prefix ?? '')) || []);
  // Paths of a peer that has disconnected are kept for a while (RFC 4724).
  const announced = paths.filter(({ stale, valid }) => valid && !stale).flatMap((path) => path.nexthops);
  const isAnnounced = nexthops.some((nexthop) => nexthop === '' || announced.includes(nexthop));
  return nexthops.length > 0 && announced.length > 0 && !isAnnounced;
}

/** Instances by external route. */
function instancesByRoute(facts: FactsView): ReadonlyMap<string, readonly InstanceFacts[]> {
  const byRoute = new Map<string, InstanceFacts[]>();
  for (const instance of instancesOf(facts) ?? []) {
    const routes = new Set(instance.nics.flatMap(({ externalRoutes }) => externalRoutes));
    for (const route of routes) listAt(byRoute, route).push(instance);
  }
  return byRoute;
}

function unitsOf(groups: Units, name: string): Map<string, boolean> {
  const units = groups.get(name) ?? new Map<string, boolean>();
  groups.set(name, units);
  return units;
}

const rowsOf = (component: Component, groups: Units): RedundancyRow[] =>
  [...groups].map(([name, units]) => {
    const current = [...units.values()].filter(Boolean).length;
    return { component, name, current, expected: units.size, minimum: 1 };
  });
