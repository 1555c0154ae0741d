import { isIP } from 'node:net';
import type { FrrFacts, FrrRoutes } from '../../sources/frr/facts.ts';
import { ANY_NEXTHOP, type Destination, type Plan } from './plan.ts';
import { parsePrefix } from './prefix.ts';

/** State of a prefix in one router's table. */
interface DestinationAudit extends CheckedPrefix {
  /** One entry for each expected next hop. */
  readonly routes: readonly RouteAudit[];
  readonly nexthopCount: number;
}

/** A prefix in a router's table that `findUnexpectedRoutes` checks for unexpected routes. */
interface CheckedPrefix {
  readonly prefix: string;
  readonly paths: Paths;
  /** The next hops that the plan allows, as in `Destination`. */
  readonly allowed: readonly string[];
}

export interface RouteAudit {
  /** Labels of the samples. */
  readonly labels: { readonly router: string; readonly prefix: string; readonly nexthop: string };
  /** Whether the table has a path with this next hop. */
  readonly received: boolean;
  /** True if the table has no path with this next hop, or if the router cannot use it. */
  readonly missing: boolean;
}

export interface UnexpectedRoute {
  readonly prefix: string;
  readonly nexthop: string;
}

export interface Audit {
  /** One entry for each destination of the plan; undefined if the prefix was not requested from the router yet. */
  readonly destinations: readonly (DestinationAudit | undefined)[];
  readonly unexpected: readonly UnexpectedRoute[];
}

type Paths = NonNullable<ReturnType<FrrRoutes['paths']['get']>>;

/** Compares a router's BGP table with the expected routes in `plan`. */
export function auditTable(plan: Plan, router: string, table: FrrRoutes, peers: FrrFacts['peers']): Audit {
  const destinations = plan.destinations.map((destination) => auditDestination(router, destination, table));
  const prefixesToCheck: CheckedPrefix[] = destinations.filter((destination) => destination !== undefined);
  for (const [prefix, prefixPaths] of table.paths) {
    if (!plan.isKnown(prefix)) prefixesToCheck.push({ prefix, paths: prefixPaths, allowed: [] });
  }
  return { destinations, unexpected: findUnexpectedRoutes(plan, prefixesToCheck, peers) };
}

/** Returns undefined if the prefix was not requested from the router yet. */
function auditDestination(
  router: string,
  { allowed, nexthops, prefix: { family, text } }: Destination,
  table: FrrRoutes,
): DestinationAudit | undefined {
  // With a complete table, prefixes without an entry have no path.
  const paths = table.paths.get(text) ?? (table.complete.includes(family) ? [] : undefined);
  if (!paths) return undefined;
  const routes = nexthops.map((nexthop) => auditRoute({ router, prefix: text, nexthop }, paths));
  return { prefix: text, routes, nexthopCount: countNexthops(paths), paths, allowed };
}

/** Paths kept during a graceful restart of the peer count as received, because the route still works. */
function auditRoute(labels: RouteAudit['labels'], paths: Paths): RouteAudit {
  const { nexthop } = labels;
  const matching = nexthop === '' ? paths : paths.filter(({ nexthops }) => nexthops.includes(nexthop));
  return { labels, received: matching.length > 0, missing: !matching.some(({ valid }) => valid) };
}

/**
 * Finds routes that point to the cluster, or come from it, although LXD must not announce them. Only prefixes for which
 * `plan.isReserved` is true are checked. If a table is not read completely, only the requested prefixes are checked.
 * Ignores paths that are kept during a graceful restart.
 */
function findUnexpectedRoutes(
  plan: Plan,
  prefixesToCheck: readonly CheckedPrefix[],
  peers: FrrFacts['peers'],
): UnexpectedRoute[] {
  const hosts = new Set(peers.flatMap(({ name, role }) => (role === 'host' ? [name] : [])));
  const belongsToCluster = (nexthop: string) => plan.nexthops.has(nexthop) || hosts.has(nexthop);
  // Without an expected next hop, a host may use any of its addresses. rackwatch only knows the host's address in the
  // family of its session.
  const isUnknownNexthop = (nexthop: string, peer: string, isOpen: boolean) =>
    hosts.has(peer) &&
    (!isOpen || isIP(nexthop) === isIP(peer)) &&
    !nexthop.startsWith('fe80:') &&
    !peers.some(({ name }) => name === nexthop);
  const isWrong = (nexthop: string, peer: string, allowed: readonly string[]) => {
    if (allowed.includes(nexthop) || allowed.includes(ANY_NEXTHOP)) return false;
    const isOpen = allowed.includes('');
    return belongsToCluster(nexthop) ? !isOpen : isUnknownNexthop(nexthop, peer, isOpen);
  };
  return prefixesToCheck.flatMap(({ allowed, paths, prefix }) => {
    const wrong: string[] = [];
    for (const { nexthops, peer, stale } of paths)
      for (const nexthop of nexthops)
        if (!stale && !wrong.includes(nexthop) && isWrong(nexthop, peer, allowed)) wrong.push(nexthop);
    // Parsed here because only a few prefixes reach this point.
    const parsed = wrong.length > 0 ? parsePrefix(prefix) : undefined;
    if (!parsed || !plan.isReserved(parsed)) return [];
    return wrong.map((nexthop) => ({ prefix: parsed.text, nexthop }));
  });
}

/**
 * Counts the distinct next hops of a prefix. An iBGP peer that sets itself as the next hop only relays the route, so
 * such peers are only counted if there is no other next hop.
 */
function countNexthops(paths: Paths): number {
  const directNexthops: string[] = [];
  const relayNexthops: string[] = [];
  for (const { internal, nexthops, peer, valid } of paths) {
    if (!valid) continue;
    for (const nexthop of nexthops) {
      // A link-local next hop is the peer itself, which has no other address on an unnumbered session.
      const isRelay = internal && (nexthop === peer || nexthop.startsWith('fe80:'));
      const found = isRelay ? relayNexthops : directNexthops;
      if (!found.includes(nexthop)) found.push(nexthop);
    }
  }
  return directNexthops.length || relayNexthops.length;
}
