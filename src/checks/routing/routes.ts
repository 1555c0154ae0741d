import type { FactsView } from '../../engine/insight.ts';
import { instanceName } from '../../model/instances/index-of-instances.ts';
import { memberThatMoves } from '../../model/members/maintenance.ts';
import { announcersByPrefix, instancesByPrefix } from '../../model/routing/plan.ts';
import { listAnnouncingSessions, listLostSessions } from '../../model/routing/sessions.ts';
import { idsOfUnusableRoutes, unusableRoutes } from '../../model/routing/unusable.ts';
import { thingId, thingOf } from '../../model/things.ts';
import { servedBy } from '../framework/affected-instances.ts';
import type { CheckInput } from '../framework/check.ts';
import { defineFault, type FaultDefinition } from '../framework/definition.ts';
import { afterAChange } from '../framework/delay-rules.ts';
import { enumerate } from '../framework/finding.ts';

const routeMissing = defineFault({
  name: 'RouteMissing',
  action: 'Check the BGP session that announces the route',
  delays: [afterAChange],
  metrics: ['rackwatch_route_missing'],
  check: {
    part: 'routing',
    find: ({ facts, missingRoutes, strayRoutes }) =>
      missingRoutes.map(({ nexthop, prefix, router }) => ({
        state: 'degraded',
        thing: thingOf('route', router, prefix),
        name: `${prefix} of ${router}`,
        labels: { prefix, nexthop },
        text: `${router} ${idsOfUnusableRoutes(facts, prefix, router).length > 0 ? 'cannot use' : 'lacks'} the route ${prefix}`,
        plural: 'routes are missing',
        dependsOn: [
          thingId('daemon', router, 'bgpd'),
          thingId('prefix', prefix),
          ...listMovingMembers(facts, prefix).map((name) => thingId('server', name)),
        ],
        possibleCauses: listCausesOfLoss({ facts, strayRoutes }, prefix, router, nexthop),
      })),
  },
  alert: {
    group: 'insights',
    component: 'routes',
    severity: 'warning',
    for: ['5m', 'a router learns its routes within a minute after its start'],
    thingLabels: ['prefix'],
    otherLabels: ['nexthop'],
    dashboard: ['rackwatch-routing', 'Missing routes'],
  },
});

const prefixUnreachable = defineFault({
  name: 'PrefixUnreachable',
  action: 'Check the origin of the route to NAME',
  delays: [afterAChange],
  metrics: ['rackwatch_route_received'],
  check: {
    part: 'routing',
    find: ({ facts, missingRoutes, strayRoutes, unreachablePrefixes = [] }) =>
      unreachablePrefixes.map((prefix) => ({
        state: 'broken',
        thing: thingOf('prefix', prefix),
        name: prefix,
        labels: { prefix },
        isOutOfService: true,
        text: `no router has a ${unusableRoutes(facts).has(prefix) ? 'usable ' : ''}route to ${prefix}`,
        plural: 'prefixes have no route on any router',
        ...describeOrigins(facts, prefix, missingRoutes),
        possibleCauses: listCausesOfLoss({ facts, strayRoutes }, prefix),
      })),
  },
  alert: {
    group: 'insights',
    component: 'routes',
    severity: 'critical',
    for: ['3m', 'after a failure, graceful restart keeps routes for two minutes'],
    thingLabels: ['prefix'],
    dashboard: ['rackwatch-routing', 'Routers by prefix'],
  },
});

/** One for each moving instance with the prefix. It loses its routes while it is still listed as running. */
const listMovingMembers = (facts: FactsView, prefix: string): readonly string[] =>
  (instancesByPrefix(facts).get(prefix) ?? []).flatMap((instance) => memberThatMoves(facts, instance) ?? []);

/** The lost sessions that would announce a prefix, and its unusable or wrong routes. @param router by default all */
function listCausesOfLoss(
  { facts, strayRoutes = [] }: { readonly facts: FactsView; readonly strayRoutes: CheckInput['strayRoutes'] },
  prefix: string,
  router?: string,
  via?: string,
): readonly string[] {
  const sessions = listAnnouncingSessions(facts, prefix, via).filter((one) => one.router === (router ?? one.router));
  return [
    ...idsOfUnusableRoutes(facts, prefix, router),
    ...listLostSessions(sessions).map(({ thing }) => thing.id),
    ...strayRoutes.filter((route) => route.prefix === prefix).map(({ nexthop }) => thingId('prefix', prefix, nexthop)),
  ];
}

/** Names the instances that have the prefix. Its possible causes are bgpd of the routers, and the members that announce it. */
function describeOrigins(facts: FactsView, prefix: string, missingRoutes: CheckInput['missingRoutes']) {
  const instances = instancesByPrefix(facts).get(prefix) ?? [];
  const routers = missingRoutes.filter((route) => route.prefix === prefix).map(({ router }) => router);
  const members = instances.flatMap(({ configUnknown, member }) => (configUnknown ? [member] : []));
  const announcers = announcersByPrefix(facts).get(prefix) ?? [];
  const moving = listMovingMembers(facts, prefix);
  const isPlanned = moving.length > 0 && moving.length === instances.length;
  return {
    ...(isPlanned && { state: 'degraded' as const }),
    dependsOn: [
      ...routers.map((name) => thingId('daemon', name, 'bgpd')),
      ...[...members, ...announcers, ...moving].map((name) => thingId('server', name)),
    ],
    ...(instances.length > 0 && {
      details: [`It belongs to ${enumerate(instances.map(instanceName))}.`],
      affects: servedBy(instances),
    }),
  };
}

const routeUnexpected = defineFault({
  name: 'RouteUnexpected',
  action: 'Correct the next hop, remove the route, or declare it as expected',
  delays: [afterAChange],
  inputs: ['network-routes'],
  metrics: ['rackwatch_route_unexpected'],
  check: {
    part: 'routing',
    find: ({ facts, strayRoutes = [] }) =>
      strayRoutes.map(({ nexthop, prefix }) => ({
        state: 'degraded',
        thing: thingOf('prefix', prefix, nexthop),
        name: `${prefix} via ${nexthop}`,
        labels: { prefix, nexthop },
        text: `${prefix} is announced via ${nexthop}, but no network or instance there uses it`,
        plural: 'routes are unexpected',
        possibleCauses: (unusableRoutes(facts).get(prefix) ?? [])
          .filter((route) => route.nexthop === nexthop)
          .map(({ thing }) => thing.id),
      })),
  },
  alert: {
    group: 'insights',
    component: 'routes',
    severity: 'warning',
    for: ['15m', 'both members may announce a moved instance until graceful restart ends'],
    thingLabels: ['prefix', 'nexthop'],
    dashboard: ['rackwatch-routing', 'Unexpected routes'],
  },
});

export const routeFaults: readonly FaultDefinition[] = [routeMissing, prefixUnreachable, routeUnexpected];
