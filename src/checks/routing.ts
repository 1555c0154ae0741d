import type { FactsView } from '../engine/insight.ts';
import { instanceName } from '../model/index-of-instances.ts';
import { instancesByPrefix } from '../model/routes/plan.ts';
import { createPeerMemberLookup, findRouterOf, instancesOfRouters } from '../model/survival/absences.ts';
import { createMemberLookup } from '../model/survival/server-members.ts';
import { countMasters, isLinkLocal } from '../model/vrrp.ts';
import { type FrrBfdSession, type FrrPeer, frrFacts } from '../sources/frr/facts.ts';
import { policyMissing } from './alerts.ts';
import { type Check, type CheckInput, checkTargetsOf, defineCheck, type TargetCheckOptions } from './check.ts';
import { dependingOn, enumerate, type Fault, ofMember } from './finding.ts';
import { instanceId } from './instances.ts';
import { thingId } from './things.ts';

const checkRouters = checkTargetsOf(frrFacts, 'routing');

/** Reports BGP sessions that are down or lack an expected address family, unless an administrator shut them down. */
const checkSessions = (options: TargetCheckOptions, isChecked: (peer: FrrPeer) => boolean): Check =>
  checkRouters(options, ({ peers = [] }, { facts, servers = {}, target: router }) => {
    const failed = peers.filter(
      (peer) => !peer.adminDown && isChecked(peer) && (!peer.established || inactiveFamilies(peer).length > 0),
    );
    if (failed.length === 0) return [];
    const memberOf = createPeerMemberLookup(facts, createMemberLookup(facts, servers));
    return failed.map((peer) => {
      if (peer.role === 'transit') return describeSession(peer, router);
      const { dependsOn, possibleCauses } = findPeerCauses(facts, router, peer);
      return { ...dependingOn(describeSession(peer, router, memberOf(peer)), dependsOn), possibleCauses };
    });
  });

/** Possible causes of a failed session on the peer's router: its bgpd, its instance and its end of the session. */
function findPeerCauses(
  facts: FactsView,
  router: string,
  peer: FrrPeer,
): Required<Pick<Fault, 'dependsOn' | 'possibleCauses'>> {
  const routerOf = findRouterOf(facts);
  const otherRouter = routerOf(peer);
  if (otherRouter === undefined || otherRouter === router) return { dependsOn: [], possibleCauses: [] };
  const instance = instancesOfRouters(facts).get(otherRouter);
  const sessions = facts
    .of(frrFacts)
    .filter(({ target, up }) => up && target === otherRouter)
    .flatMap(({ facts: { peers = [] } }) => peers.filter((remote) => routerOf(remote) === router))
    .map((remote) => sessionId(otherRouter, remote));
  return {
    dependsOn: [thingId('daemon', otherRouter, 'bgpd'), ...(instance ? [instanceId(instance)] : []), ...sessions],
    // Both routers report the same fault. The finding of the router whose name sorts first counts as the cause.
    possibleCauses: otherRouter < router ? sessions : [],
  };
}

const inactiveFamilies = ({ families, otherFamilies }: FrrPeer): readonly string[] => [
  ...Object.entries(families).flatMap(([afi, isUp]) => (isUp ? [] : [`${afi}/unicast`])),
  ...Object.entries(otherFamilies).flatMap(([family, isUp]) => (isUp ? [] : [family])),
];

export const routingChecks: readonly Check[] = [
  checkRouters(
    { name: 'FrrDaemonDown', needs: ['daemons'], subject: 'the state of the routing daemons' },
    ({ daemons = [] }, { target: router }) =>
      daemons
        .filter(({ up }) => !up)
        .map(({ name }) => ({
          state: 'degraded',
          thing: thingId('daemon', router, name),
          name: `${name} of ${router}`,
          text: `${name} of ${router} is down`,
          isOutOfService: true,
        })),
  ),
  // Only this BGP check has `needs`, so that a failed collector is reported once.
  checkSessions(
    { name: 'BgpTransitSessionDown', needs: ['bgp'], subject: 'the state of the BGP sessions' },
    ({ role }) => role === 'transit',
  ),
  checkSessions({ name: 'BgpSessionDown' }, ({ role }) => role !== 'transit'),
  checkRouters({ name: 'BgpPolicyMissing', alert: policyMissing }, ({ peers = [] }, { target: router }) =>
    peers
      .filter(({ withoutPolicy = [] }) => withoutPolicy.length > 0)
      .map((peer) => ({
        state: 'degraded',
        ...identifySession(peer, router),
        isOutOfService: true,
        text: `the session of ${router} with ${titleOf(peer)} has no routing policy, and exchanges no route`,
      })),
  ),
  checkRouters({ name: 'BgpPrefixLimitHit' }, ({ peers = [] }, { target: router }) =>
    peers
      .filter(({ limitHit }) => limitHit)
      .map((peer) => ({
        state: 'degraded',
        ...identifySession(peer, router),
        isOutOfService: true,
        text: `${router} ended the session with ${titleOf(peer)}, which sent more prefixes than allowed`,
      })),
  ),
  checkRouters({ name: 'BfdSessionDown' }, ({ bfdSessions = [] }, { facts, servers = {}, target: router }) => {
    const memberOf = createMemberLookup(facts, servers);
    return bfdSessions
      .filter(({ shutdown, up }) => !up && !shutdown)
      .map((session) => describeBfdSession(session, router, memberOf(session.peer)));
  }),
  defineCheck(
    {
      name: 'VrrpMasterCount',
      part: 'routing',
      needs: { source: frrFacts, collectors: ['vrrp'], subject: 'the state of the virtual addresses' },
    },
    ({ facts }) =>
      countMasters(facts)
        .filter(({ count }) => count !== 1)
        .map(({ address, count, vrid }) => ({
          state: 'broken',
          thing: thingId('vrrp', String(vrid), address),
          name: `${vrid} (${address})`,
          text: `virtual router ${vrid} (${address}) has ${count === 0 ? 'no master' : `${count} masters`}`,
        })),
  ),
  defineCheck({ name: 'RouteMissing', part: 'routing' }, ({ missingRoutes }) =>
    missingRoutes.map(({ prefix, router }) => ({
      state: 'degraded',
      thing: thingId('route', router, prefix),
      name: `${prefix} of ${router}`,
      text: `${router} lacks the route ${prefix}`,
      plural: 'routes are missing',
      dependsOn: [thingId('daemon', router, 'bgpd'), thingId('prefix', prefix)],
    })),
  ),
  defineCheck({ name: 'PrefixUnreachable', part: 'routing' }, ({ facts, missingRoutes, unreachablePrefixes = [] }) =>
    unreachablePrefixes.map((prefix) => ({
      state: 'broken',
      thing: thingId('prefix', prefix),
      name: prefix,
      isOutOfService: true,
      text: `no router has a route to ${prefix}`,
      plural: 'prefixes have no route on any router',
      ...describeOrigins(facts, prefix, missingRoutes),
    })),
  ),
  defineCheck({ name: 'RouteUnexpected', part: 'routing' }, ({ strayRoutes = [] }) =>
    strayRoutes.map(({ nexthop, prefix }) => ({
      state: 'degraded',
      thing: thingId('prefix', prefix, nexthop),
      name: `${prefix} via ${nexthop}`,
      text: `${prefix} is announced via ${nexthop}, but no network or instance there uses it`,
      plural: 'routes are unexpected',
    })),
  ),
];

/** Names the instances that have the prefix. Its possible causes are bgpd of the routers, and their silent members. */
function describeOrigins(facts: FactsView, prefix: string, missingRoutes: CheckInput['missingRoutes']) {
  const instances = instancesByPrefix(facts).get(prefix) ?? [];
  const routers = missingRoutes.filter((route) => route.prefix === prefix).map(({ router }) => router);
  const members = instances.flatMap(({ configUnknown, member }) => (configUnknown ? [member] : []));
  return {
    dependsOn: [
      ...routers.map((name) => thingId('daemon', name, 'bgpd')),
      ...members.map((name) => thingId('server', name)),
    ],
    ...(instances.length > 0 && { details: [`It belongs to ${enumerate(instances.map(instanceName))}.`] }),
  };
}

export const sessionId = (router: string, { name, vrf }: Pick<FrrPeer, 'name' | 'vrf'>): string =>
  thingId('session', router, vrf, name);

const titleOf = ({ description, name }: FrrPeer): string => description ?? name;

const identifySession = (peer: FrrPeer, router: string) => ({
  thing: sessionId(router, peer),
  name: `${router} with ${titleOf(peer)}`,
});

function describeSession(peer: FrrPeer, router: string, member?: string): Fault {
  const problem = peer.established ? `no longer exchanges ${enumerate(inactiveFamilies(peer))}` : 'has no session';
  const session = identifySession(peer, router);
  return {
    ...session,
    state: 'degraded',
    plural: 'sessions are down',
    text: `${router} ${problem} with ${titleOf(peer)}`,
    // Includes the session itself, so that BgpPrefixLimitHit or BgpPolicyMissing can be the cause.
    dependsOn: [thingId('daemon', router, 'bgpd'), ...(ofMember(member).dependsOn ?? []), session.thing],
  };
}

function describeBfdSession(
  { interface: device, peer, vrf }: FrrBfdSession,
  router: string,
  member: string | undefined,
): Fault {
  const peerName = isLinkLocal(peer) && device !== '' ? device : peer;
  return {
    state: 'degraded',
    thing: thingId('bfd', router, vrf, peerName),
    name: `${router} with ${peerName}`,
    text: `the BFD session of ${router} with ${peerName} is down`,
    plural: 'BFD sessions are down',
    // The BGP session with the same peer fails at the same time, so its fault explains this one.
    possibleCauses: [thingId('session', router, vrf, peerName)],
    dependsOn: [thingId('daemon', router, 'bfdd'), ...(ofMember(member).dependsOn ?? [])],
  };
}
