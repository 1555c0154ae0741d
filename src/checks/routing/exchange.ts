import { familyTitle } from '../../engine/units.ts';
import {
  DEFAULT_ROUTE,
  hasDefaultRoute,
  INSTALLED_ROUTES,
  needsInstalledRoutes,
  receivesRoutes,
  sessionRoutes,
  sessionRoutesName,
} from '../../model/inventories/connectivity-things.ts';
import { families } from '../../model/routing/announcements.ts';
import { droppedFamilies } from '../../model/routing/forwarding.ts';
import { allAddressesOf, familyOf } from '../../model/routing/prefix.ts';
import { idsOfUnusableRoutes } from '../../model/routing/unusable.ts';
import { partOf, thingId, thingOf } from '../../model/things.ts';
import { sessionThing } from '../../model/things-of-facts.ts';
import { defaultRoutes, directions, frrFacts, hasStaticDefault } from '../../sources/frr/facts.ts';
import { allOf, type CheckInput, forEachTarget } from '../framework/check.ts';
import { defineFault, type FaultDefinition } from '../framework/definition.ts';
import { ifItLasts } from '../framework/delay-rules.ts';
import type { Fault } from '../framework/finding.ts';
import { titleOf } from './sessions.ts';
import { bgpRoutesUnusable, findUnusableDefaultRoutes, receivesUnusable } from './unusable-routes.ts';
import { findPartlyWithdrawn, findWithdrawnPrefixes, listWithdrawals, outageThing } from './withdrawn-prefixes.ts';

/** A new session gets its routes within seconds, and the kernel's table is read once a minute. */
const whenConverged = ifItLasts(120);

/** Each working session with a provider, once per address family and direction. */
function listExchanges(input: CheckInput) {
  const { facts, missing } = input;
  const withdrawn = new Set(
    listWithdrawals(input).flatMap(({ formerReceivers, prefix, router }) =>
      formerReceivers.map((peer) => `${router} ${sessionRoutesName(peer, familyOf(prefix))}`),
    ),
  );
  // A session that has carried prefixes of LXD may be empty if none of its prefixes is needed.
  const unintended = missing.filter(({ name, of, target }) => of?.name !== 'lxd' || withdrawn.has(`${target} ${name}`));
  const lost = new Set(unintended.map(({ kind, name, target }) => `${target} ${kind} ${name}`));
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

const findEmptySessions = (input: CheckInput): readonly Fault[] =>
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
    });

const bgpRoutesGone = defineFault({
  name: 'BgpRoutesGone',
  action: 'Check the route-maps and prefix lists of the session',
  inputs: ['advertised-prefixes'],
  delays: [whenConverged],
  check: {
    part: 'routing',
    find: allOf(findEmptySessions, findPartlyWithdrawn),
  },
  alert: {
    group: 'frr',
    component: 'frr',
    severity: 'warning',
    for: ['10m', 'an operator may be draining the router'],
    dashboard: ['rackwatch-routing', 'Faults'],
  },
});

function findEmptyDirections(input: CheckInput): readonly Fault[] {
  const groups = Map.groupBy(
    listExchanges(input),
    ({ direction, family, peer }) => outageThing(peer.vrf, direction, family).id,
  );
  return [...groups.values()].flatMap((exchanges): Fault[] => {
    const lost = exchanges.find(({ isLost }) => isLost);
    if (!lost || exchanges.some(({ hasRoutes }) => hasRoutes)) return [];
    const hasWayOut = input.facts.of(frrFacts).some(({ facts, up }) => up && hasStaticDefault(facts, lost.family));
    if (hasWayOut && lost.direction === 'received' && lost.peer.vrf === 'default') return [];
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
        cuts: 'providers',
        cutsOnly: [allAddressesOf(lost.family)],
      },
    ];
  });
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
    const mayReceive = (router: (typeof routers)[number]) =>
      hasDefaultRoute(router.facts, family) !== false || receivesUnusable(facts, defaultRoutes[family], router.target);
    if (!receivers.some(hasLost) || receivers.some(mayReceive)) return [];
    const route = `${familyTitle(family)} default route`;
    return [
      {
        state: 'broken',
        thing: thingOf('prefix', defaultRoutes[family], 'received'),
        name: `${route} is received`,
        text: `no provider sends the ${route}, so the cluster does not reach the internet`,
        affectsAll: true,
        cuts: 'providers',
        cutsOnly: [allAddressesOf(family)],
      },
    ];
  });
}

const bgpTransitWithoutRoutes = defineFault({
  name: 'BgpTransitWithoutRoutes',
  action: 'Check the route-maps, then call the provider',
  inputs: ['transit-role', 'advertised-prefixes'],
  delays: [whenConverged],
  check: { part: 'routing', find: allOf(findEmptyDirections, findWithdrawnPrefixes, findLostDefaultRoutes) },
  alert: {
    group: 'frr',
    component: 'frr',
    severity: 'critical',
    for: ['3m', 'a new session gets its routes within a minute'],
    dashboard: ['rackwatch-routing', 'Faults'],
  },
});

const findEmptyKernels = forEachTarget(frrFacts, (own, { facts, missing, target: router }) =>
  missing
    .filter(({ kind, target }) => kind === INSTALLED_ROUTES && target === router)
    .map(({ name }) => name.split(' '))
    .filter(([vrf = '', family = '']) => needsInstalledRoutes(own, vrf, family))
    .map(([vrf = '', family = '']) => {
      const routes = `${familyTitle(family)} routes${vrf === 'default' ? '' : ` in VRF ${vrf}`}`;
      const received = [...(own.routes?.paths.keys() ?? [])].filter(
        (prefix) => vrf === 'default' && familyOf(prefix) === family,
      );
      const isUsable = (prefix: string) =>
        own.routes?.paths.get(prefix)?.some(({ peer, valid }) => valid && peer !== '');
      return {
        state: 'broken',
        thing: thingOf('route', router, 'kernel', vrf, family),
        name: `${routes} of ${router}`,
        text: `${router} receives ${routes}, but has installed none of them in its kernel`,
        cuts: 'routers',
        cutsOnly: [allAddressesOf(family)],
        dependsOn: [thingId('daemon', router, 'zebra')],
        possibleCauses: received.some(isUsable)
          ? []
          : received.flatMap((prefix) => idsOfUnusableRoutes(facts, prefix, router)),
      };
    }),
);

const bgpRoutesNotInstalled = defineFault({
  name: 'BgpRoutesNotInstalled',
  action: 'Check the next hops, zebra and its route-maps',
  collectors: ['routes'],
  delays: [whenConverged],
  check: {
    part: 'routing',
    find: allOf(findEmptyKernels, findUnusableDefaultRoutes),
  },
  alert: {
    group: 'frr',
    component: 'frr',
    severity: 'critical',
    for: ['3m', "the kernel's table is read once a minute"],
    dashboard: ['rackwatch-routing', 'Faults'],
  },
});

const routerNotForwarding = defineFault({
  name: 'RouterNotForwarding',
  action: 'Enable forwarding of NAME',
  inputs: ['ip-forwarding'],
  collectors: ['forwarding'],
  check: {
    part: 'routing',
    find: forEachTarget(frrFacts, (facts, { hasSeen, target: router }) =>
      droppedFamilies(facts, router, hasSeen).map(({ afi, text }) => ({
        state: 'broken',
        thing: thingOf('router', router, 'forwarding', afi),
        name: `${familyTitle(afi)} on ${router}`,
        text: `${router} routes ${familyTitle(afi)}, but does not forward it`,
        cuts: 'routers',
        cutsOnly: [allAddressesOf(afi)],
        details: [text],
      })),
    ),
  },
  alert: {
    group: 'frr',
    component: 'frr',
    severity: 'critical',
    for: ['2m', 'a router that starts may enable forwarding after its sessions'],
    dashboard: ['rackwatch-routing', 'Faults'],
  },
});

export const exchangeFaults: readonly FaultDefinition[] = [
  bgpTransitWithoutRoutes,
  bgpRoutesGone,
  bgpRoutesUnusable,
  bgpRoutesNotInstalled,
  routerNotForwarding,
];
