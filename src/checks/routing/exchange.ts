import { groupBy } from '../../engine/list-at.ts';
import {
  ADVERTISED_PREFIX,
  DEFAULT_ROUTE,
  familyOf,
  hasDefaultRoute,
  INSTALLED_ROUTES,
  needsInstalledRoutes,
  receivesRoutes,
  sessionRoutes,
  sessionRoutesName,
} from '../../model/inventories/connectivity-things.ts';
import { families } from '../../model/routes/announcements.ts';
import type { Thing } from '../../model/things.ts';
import { partOf, thingId, thingOf } from '../../model/things.ts';
import { sessionThing } from '../../model/things-of-facts.ts';
import { type Direction, defaultRoutes, directions, frrFacts } from '../../sources/frr/facts.ts';
import { allOf, type CheckInput, forEachTarget } from '../check.ts';
import { defineFault, type FaultDefinition } from '../definition.ts';
import { enumerate, type Fault } from '../finding.ts';
import { fromFindings } from '../recordings.ts';
import { ifItLasts } from '../settling.ts';
import { template } from '../template.ts';
import { familyTitle } from '../units.ts';
import { titleOf } from './sessions.ts';

/** A new session gets its routes within seconds, and the kernel's table is read once a minute. */
const whenConverged = ifItLasts(120);

/** Each working session with a provider, once per address family and direction. */
function listExchanges({ facts, missing }: CheckInput) {
  const lost = new Set(missing.map(({ kind, name, target }) => `${target} ${kind} ${name}`));
  const sessions = facts
    .of(frrFacts)
    .flatMap(({ facts: { peers = [] }, target: router, up }) =>
      up ? peers.filter(({ role }) => role === 'transit').map((peer) => ({ router, peer })) : [],
    );
  return sessions.flatMap(({ peer, router }) =>
    families
      .filter((family) => peer.families[family])
      .flatMap((family) =>
        directions.map((direction) => ({
          router,
          peer,
          family,
          direction,
          thing: partOf(sessionThing(router, peer), direction, family),
          hasRoutes: peer.withRoutes?.[direction].includes(family) !== false,
          isLost: lost.has(`${router} ${sessionRoutes[direction]} ${sessionRoutesName(peer, family)}`),
        })),
      ),
  );
}

const outageThing = (vrf: string, direction: Direction, family: string): Thing =>
  thingOf('route', 'providers', vrf, direction, family);

const bgpRoutesGone = defineFault({
  name: 'BgpRoutesGone',
  settles: [whenConverged],
  check: {
    part: 'routing',
    find: (input) =>
      listExchanges(input)
        .filter(({ isLost }) => isLost)
        .map(({ direction, family, peer, router, thing }) => {
          const routes = `${familyTitle(family)} routes`;
          const change = direction === 'received' ? `receives ${routes} from` : `advertises ${routes} to`;
          return {
            state: 'degraded',
            thing,
            name: `${routes} ${direction} by ${router} with ${titleOf(peer)}`,
            text: `${router} no longer ${change} ${titleOf(peer)}`,
            plural: `sessions with providers have no ${direction} routes`,
            possibleCauses: [sessionThing(router, peer).id, outageThing(peer.vrf, direction, family).id],
          };
        }),
  },
  alert: {
    file: 'frr',
    component: 'frr',
    severity: 'warning',
    expr: fromFindings,
    for: ['10m', 'an operator may be draining the router'],
    summary: 'There are no more {{ $labels.name }}',
    description: template`
      The session with the provider is up, but no longer carries routes in this direction. vtysh -c 'show bgp summary'
      shows the numbers of prefixes. Check the route-maps and prefix lists of the session.
    `,
    dashboard: ['rackwatch-routing', 'Faults'],
  },
});

function findEmptyDirections(input: CheckInput): readonly Fault[] {
  const groups = groupBy(
    listExchanges(input),
    ({ direction, family, peer }) => outageThing(peer.vrf, direction, family).id,
  );
  return [...groups.values()].flatMap((exchanges): Fault[] => {
    const lost = exchanges.find(({ isLost }) => isLost);
    if (!lost || exchanges.some(({ hasRoutes }) => hasRoutes)) return [];
    const routes = `${familyTitle(lost.family)} routes${lost.peer.vrf === 'default' ? '' : ` in VRF ${lost.peer.vrf}`}`;
    const text =
      lost.direction === 'received'
        ? `no provider sends ${routes}, so the cluster does not reach the internet`
        : `no router advertises ${routes} to a provider, so the internet does not reach the cluster`;
    return [
      {
        state: 'broken',
        thing: outageThing(lost.peer.vrf, lost.direction, lost.family),
        name: `${routes} are ${lost.direction}`,
        text,
        affectsAll: true,
      },
    ];
  });
}

/** Reports a prefix of the key `prefixes` that a router has advertised to a provider, and none advertises now. */
function findWithdrawnPrefixes({ facts, missing }: CheckInput): readonly Fault[] {
  const routers = facts.of(frrFacts).filter(({ up }) => up);
  const isAdvertised = (prefix: string) =>
    routers.some(({ facts: { advertisedTo, peers = [] } }) =>
      peers.some(({ name, role }) => role === 'transit' && advertisedTo?.get(prefix)?.includes(name)),
    );
  const lost = missing.filter(
    ({ kind, target }) => kind === ADVERTISED_PREFIX && routers.some((router) => router.target === target),
  );
  return [...groupBy(lost, ({ name }) => name)]
    .filter(([prefix]) => !isAdvertised(prefix))
    .map(([prefix, things]) => ({
      state: 'broken',
      thing: thingOf('prefix', prefix, 'advertised'),
      name: `routes to ${prefix} are advertised`,
      text: `${prefix} is no longer advertised to any provider`,
      plural: 'prefixes are no longer advertised to any provider',
      details: [`${enumerate(things.map(({ target }) => target))} advertised it before.`],
      possibleCauses: [outageThing('default', 'advertised', familyOf(prefix)).id],
    }));
}

/** Reports a default route that a provider has sent, and none sends now, although other routes still arrive. */
function findLostDefaultRoutes({ facts, missing }: CheckInput): readonly Fault[] {
  const routers = facts.of(frrFacts).filter(({ up }) => up);
  return families.flatMap((family): Fault[] => {
    const receivers = routers.filter((router) => receivesRoutes(router.facts, family));
    const hasLost = ({ target: router }: { readonly target: string }) =>
      missing.some(
        ({ kind, name, target }) => kind === DEFAULT_ROUTE && name === defaultRoutes[family] && target === router,
      );
    if (!receivers.some(hasLost) || receivers.some((router) => hasDefaultRoute(router.facts, family) !== false))
      return [];
    const route = `${familyTitle(family)} default route`;
    return [
      {
        state: 'broken',
        thing: thingOf('prefix', defaultRoutes[family], 'received'),
        name: `${route} is received`,
        text: `no provider sends the ${route}, so the cluster does not reach the internet`,
        affectsAll: true,
      },
    ];
  });
}

const bgpTransitWithoutRoutes = defineFault({
  name: 'BgpTransitWithoutRoutes',
  settles: [whenConverged],
  check: { part: 'routing', find: allOf(findEmptyDirections, findWithdrawnPrefixes, findLostDefaultRoutes) },
  alert: {
    file: 'frr',
    component: 'frr',
    severity: 'critical',
    expr: fromFindings,
    for: ['3m', 'a new session gets its routes within a minute'],
    summary: 'Sessions with providers are up, but no {{ $labels.name }}',
    description: template`
      These routes were exchanged before. Without them, traffic between the cluster and the internet stops. vtysh -c
      'show bgp summary' shows the numbers of prefixes. Check the route-maps and prefix lists, then call the provider.
    `,
    dashboard: ['rackwatch-routing', 'Faults'],
  },
});

const bgpRoutesNotInstalled = defineFault({
  name: 'BgpRoutesNotInstalled',
  settles: [whenConverged],
  check: {
    part: 'routing',
    find: forEachTarget(frrFacts, (facts, { missing, target: router }) =>
      missing
        .filter(({ kind, target }) => kind === INSTALLED_ROUTES && target === router)
        .map(({ name }) => name.split(' '))
        .filter(([vrf = '', family = '']) => needsInstalledRoutes(facts, vrf, family))
        .map(([vrf = '', family = '']) => {
          const routes = `${familyTitle(family)} routes${vrf === 'default' ? '' : ` in VRF ${vrf}`}`;
          return {
            state: 'broken',
            thing: thingOf('route', router, 'kernel', vrf, family),
            name: `${routes} of ${router}`,
            text: `${router} receives ${routes}, but has installed none of them in its kernel`,
            dependsOn: [thingId('daemon', router, 'zebra')],
          };
        }),
    ),
  },
  alert: {
    file: 'frr',
    component: 'frr',
    severity: 'critical',
    expr: fromFindings,
    for: ['3m', "the kernel's table is read once a minute"],
    summary: 'The {{ $labels.name }} are not installed',
    description: template`
      The router receives routes by BGP, but its kernel has none of them. It still attracts traffic, and drops it.
      Compare vtysh -c 'show bgp summary' with vtysh -c 'show ip route summary', and read the log of zebra.
    `,
    dashboard: ['rackwatch-routing', 'Faults'],
  },
});

export const exchangeFaults: readonly FaultDefinition[] = [
  bgpTransitWithoutRoutes,
  bgpRoutesGone,
  bgpRoutesNotInstalled,
];
