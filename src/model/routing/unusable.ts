import type { FactsView, TargetFacts } from '../../engine/insight.ts';
import { type FrrFacts, frrFacts, isProvider } from '../../sources/frr/facts.ts';
import { oncePerView } from '../once-per-view.ts';
import { type Thing, thingOf } from '../things.ts';

/** A path that a peer sends, and that the router does not use. */
export interface UnusableRoute {
  readonly router: string;
  readonly prefix: string;
  readonly peer: string;
  readonly isFromProvider: boolean;
  readonly nexthop: string;
  /** If false, the path is unused because its next hop is unreachable. */
  readonly isDampened: boolean;
  /** The same for all routes with this next hop and reason, on all routers. */
  readonly thing: Thing;
}

/** Omits the paths that are kept during a graceful restart, because their peer is gone. */
function listOfRouter({ facts: { peers = [], routes }, target: router }: TargetFacts<FrrFacts>): UnusableRoute[] {
  const found: UnusableRoute[] = [];
  for (const [prefix, paths] of routes?.paths ?? [])
    for (const { isDampened = false, nexthops, peer, stale, valid } of paths) {
      const [nexthop] = valid || stale || peer === '' ? [] : nexthops;
      if (nexthop === undefined) continue;
      const isFromProvider = peers.some((other) => other.name === peer && isProvider(other));
      found.push({
        router,
        prefix,
        peer,
        isFromProvider,
        nexthop,
        isDampened,
        thing: thingOfReason(nexthop, isDampened),
      });
    }
  return found;
}

const thingOfReason = (nexthop: string, isDampened: boolean): Thing =>
  thingOf('route', 'nexthop', isDampened ? 'dampened' : 'unreachable', nexthop);

/** By prefix. */
export const unusableRoutes = oncePerView((facts): ReadonlyMap<string, readonly UnusableRoute[]> => {
  const routers = facts.of(frrFacts).filter(({ up }) => up);
  return Map.groupBy(routers.flatMap(listOfRouter), ({ prefix }) => prefix);
});

/**
 * The ids of the things whose faults can explain why a router has no route to the prefix. Covers all routers by
 * default.
 */
export const idsOfUnusableRoutes = (facts: FactsView, prefix: string, router?: string): readonly string[] =>
  (unusableRoutes(facts).get(prefix) ?? [])
    .filter((route) => route.router === (router ?? route.router))
    .map(({ thing }) => thing.id);
