import { familyTitle } from '../../engine/units.ts';
import { ADVERTISED_PREFIX, splitPrefixName } from '../../model/inventories/advertised-things.ts';
import { DEFAULT_ROUTE, hasDefaultRoute } from '../../model/inventories/connectivity-things.ts';
import { allAddressesOf, familyOf } from '../../model/routing/prefix.ts';
import { idsOfUnusableRoutes, type UnusableRoute, unusableRoutes } from '../../model/routing/unusable.ts';
import { thingId, thingOf } from '../../model/things.ts';
import { defaultRoutes, frrFacts } from '../../sources/frr/facts.ts';
import { type CheckInput, forEachTarget } from '../framework/check.ts';
import { defineFault } from '../framework/definition.ts';
import { afterAChange } from '../framework/delay-rules.ts';
import { enumerate, type Fault } from '../framework/finding.ts';

const isDefault = (prefix: string): boolean => prefix === defaultRoutes[familyOf(prefix)];

/** The routes of providers, default routes, and the prefixes that should arrive or were advertised. */
function listNeeded({ facts, missing, missingRoutes }: CheckInput): readonly UnusableRoute[] {
  const routes = [...unusableRoutes(facts).values()].flat();
  if (routes.length === 0) return [];
  const needed = new Set([
    ...missingRoutes.map(({ prefix, router }) => `${router} ${prefix}`),
    ...missing
      .filter(({ kind }) => kind === ADVERTISED_PREFIX)
      .map(({ name, target }) => `${target} ${splitPrefixName(name).prefix}`),
  ]);
  return routes.filter(
    ({ isFromProvider, prefix, router }) => isFromProvider || isDefault(prefix) || needed.has(`${router} ${prefix}`),
  );
}

function describePrefixes(prefixes: readonly string[]): string {
  const defaults = prefixes.filter(isDefault).map((prefix) => `the ${familyTitle(familyOf(prefix))} default route`);
  return enumerate([...defaults, ...prefixes.filter((prefix) => !isDefault(prefix))], defaults.length || 2);
}

/** @param routes have the same thing, at least one */
function describeRoutes(routes: readonly UnusableRoute[]): Fault {
  const [{ isDampened, nexthop, thing }] = routes as [UnusableRoute];
  const distinct = (key: 'router' | 'prefix' | 'peer') => [...new Set(routes.map((route) => route[key]))].sort();
  const [routers, prefixes] = [distinct('router'), distinct('prefix')];
  const reason = isDampened
    ? `dampening suppresses the routes via ${nexthop}`
    : `the next hop ${nexthop} is unreachable`;
  return {
    state: 'degraded',
    thing,
    name: `routes via ${nexthop}`,
    title: nexthop,
    plural: 'next hops of received routes are unusable',
    text: `${enumerate(routers)} cannot use ${describePrefixes(prefixes)}, because ${reason}`,
    details: [`They are received from ${enumerate(distinct('peer'))}.`],
    items: prefixes,
    dependsOn: routers.map((router) => thingId('daemon', router, 'zebra')),
  };
}

export const bgpRoutesUnusable = defineFault({
  name: 'BgpRoutesUnusable',
  action: 'Check on the router why it does not use the routes via NAME',
  stableText: 'the routes via NAME are received, but unusable',
  collectors: ['prefixes'],
  delays: [afterAChange],
  check: {
    part: 'routing',
    find: (input) => [...Map.groupBy(listNeeded(input), ({ thing }) => thing.id).values()].map(describeRoutes),
  },
  alert: {
    group: 'frr',
    component: 'frr',
    severity: 'warning',
    for: ['3m', 'a router that starts resolves its next hops within a minute'],
    dashboard: ['rackwatch-routing', 'Faults'],
  },
});

/** A router that had the default route still receives it from a provider, and has no usable one, not even from another router. */
export const findUnusableDefaultRoutes = forEachTarget(frrFacts, (own, { facts, missing, target: router }) =>
  missing
    .filter(({ kind, target }) => kind === DEFAULT_ROUTE && target === router)
    .flatMap(({ name: prefix }): Fault | [] => {
      const family = familyOf(prefix);
      const hasOther = hasDefaultRoute(own, family) || own.routes?.paths.get(prefix)?.some(({ valid }) => valid);
      if (hasOther || !receivesUnusable(facts, prefix, router)) return [];
      return {
        state: 'broken',
        thing: thingOf('route', router, 'kernel', 'default', family, prefix),
        name: `${familyTitle(family)} default routes of ${router}`,
        text: `${router} has no usable ${familyTitle(family)} default route`,
        title: router,
        plural: `routers have no usable ${familyTitle(family)} default route`,
        cuts: 'routers',
        cutsOnly: [allAddressesOf(family)],
        possibleCauses: idsOfUnusableRoutes(facts, prefix, router),
      };
    }),
);

/** Whether a provider sends the prefix to the router, which cannot use that path. */
export const receivesUnusable = (facts: CheckInput['facts'], prefix: string, router: string): boolean =>
  (unusableRoutes(facts).get(prefix) ?? []).some((route) => route.isFromProvider && route.router === router);
