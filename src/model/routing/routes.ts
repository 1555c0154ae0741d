import type { FactsView } from '../../engine/insight.ts';
import { type FrrRoutes, frrFacts } from '../../sources/frr/facts.ts';
import { changeFacts, changeTargets } from '../changed-facts.ts';
import { families } from './announcements.ts';
import { type Audit, auditTable, type RouteAudit } from './audit.ts';
import { type Plan, type PlanOptions, planRoutes } from './plan.ts';

/** Differences between expected routes and the tables of reachable routers. */
export function routeFaults(facts: FactsView, config: PlanOptions) {
  const audits = auditRouters(planRoutes(facts, config), facts);
  const strayRoutes = audits.flatMap((audit) => audit.unexpected);
  return {
    ...findMissing(audits.flatMap(routesOf)),
    strayRoutes: [...new Map(strayRoutes.map((route) => [`${route.prefix} ${route.nexthop}`, route])).values()],
  };
}

function findMissing(expectedRoutes: readonly RouteAudit[]) {
  const unreachablePrefixes = new Set(expectedRoutes.map(({ labels }) => labels.prefix));
  for (const route of expectedRoutes) if (!route.missing) unreachablePrefixes.delete(route.labels.prefix);
  return {
    missingRoutes: expectedRoutes.filter((route) => route.missing).map(({ labels }) => labels),
    unreachablePrefixes: [...unreachablePrefixes],
  };
}

interface RouterAudit extends Audit {
  readonly router: string;
}

export const auditRouters = (plan: Plan, facts: FactsView): readonly RouterAudit[] =>
  withoutForeignRoutes(
    plan,
    requestTables(plan, facts).map(({ peers, router, table }) => ({
      router,
      ...auditTable(plan, router, table, peers),
    })),
  );

/**
 * Expects no routes of a scope on a router that belongs to other scopes: it only has their routes, while another router
 * has routes of this one. A scope that no router gets is missing on all of them.
 */
export function withoutForeignRoutes<T extends Audit>({ scopes }: Plan, audits: readonly T[]): readonly T[] {
  if (scopes.size === 0) return audits;
  const scopeOf = ({ labels }: RouteAudit) => scopes.get(`${labels.prefix} ${labels.nexthop}`);
  const receivedScopes = (audit: Audit): ReadonlySet<string | undefined> =>
    new Set(routesOf(audit).flatMap((route) => (route.received && scopeOf(route)) || []));
  const onAnyRouter = new Set(audits.flatMap((audit) => [...receivedScopes(audit)]));
  return audits.map((audit) => {
    const received = receivedScopes(audit);
    if (received.size === 0) return audit;
    const foreign = onAnyRouter.difference(received);
    const destinations = audit.destinations.map(
      (destination) =>
        destination && { ...destination, routes: destination.routes.filter((route) => !foreign.has(scopeOf(route))) },
    );
    return { ...audit, destinations };
  });
}

/** Omits unreachable routers, because their routes are unknown. */
const requestTables = (plan: Plan, facts: FactsView) =>
  facts.of(frrFacts).flatMap(({ facts: { peers = [], routes: table }, target: router, up }) => {
    if (!up || !table) return [];
    requestPrefixes(plan, table);
    return [{ router, table, peers }];
  });

export const routesOf = ({ destinations }: Audit): readonly RouteAudit[] =>
  destinations.flatMap((destination) => destination?.routes ?? []);

function requestPrefixes({ prefixes, prefixesByFamily }: Plan, { complete, request }: FrrRoutes): void {
  const [incompleteFamily, ...others] = families.filter((candidate) => !complete.includes(candidate));
  if (incompleteFamily) request(others.length > 0 ? prefixes : prefixesByFamily[incompleteFamily]);
}

/** For simulated facts. Auditing the returned view does not change which prefixes the routers are asked for. */
export const withoutRequests = (facts: FactsView): FactsView =>
  changeTargets(facts, frrFacts, (router) =>
    changeFacts(router, ({ routes }) => (routes ? { routes: { ...routes, request: () => undefined } } : {})),
  );
