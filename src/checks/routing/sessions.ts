import type { FactsView } from '../../engine/insight.ts';
import { membersByName } from '../../model/members/index-of-members.ts';
import { oncePerView } from '../../model/once-per-view.ts';
import { createPeerMemberLookup, findRouterOf, instancesOfRouters } from '../../model/redundancy/survival/absences.ts';
import { createMemberLookup } from '../../model/redundancy/survival/server-members.ts';
import { listHostSessions } from '../../model/routing/sessions.ts';
import { thingId } from '../../model/things.ts';
import { instanceThing, sessionThing } from '../../model/things-of-facts.ts';
import { type FrrPeer, frrFacts } from '../../sources/frr/facts.ts';
import { type Find, forEachTarget } from '../framework/check.ts';
import { dependingOn, enumerate, type Fault, type Labels, labelSetsOf, ofMember } from '../framework/finding.ts';

/** Reports BGP sessions that are down or lack an expected address family, unless an administrator shut them down. */
export const findFailedSessions = (isChecked: (peer: FrrPeer) => boolean): Find =>
  forEachTarget(frrFacts, ({ peers = [] }, { check, facts, previousFindings = [], servers = {}, target: router }) => {
    const failed = peers.filter(
      (peer) => !peer.adminDown && isChecked(peer) && (!peer.established || inactiveFamilies(peer).length > 0),
    );
    if (failed.length === 0) return [];
    const memberOf = createPeerMemberLookup(facts, createMemberLookup(facts, servers));
    const previous = new Map(previousFindings.filter((one) => one.check === check).map((one) => [one.thing, one]));
    return failed.map((peer) => {
      const known = labelSetsOf(previous.get(sessionThing(router, peer).id) ?? {});
      if (peer.role === 'transit') return describeSession(peer, router, known);
      const { dependsOn, possibleCauses } = findPeerCauses(facts, router, peer);
      const session = describeSession(peer, router, known, memberOf(peer));
      return {
        ...dependingOn(session, dependsOn),
        ...describeHostSessions(facts).get(session.thing.id),
        possibleCauses,
      };
    });
  });

/**
 * The texts for lost sessions with hosts, by the id of the session. They name the member instead of its address. Hosts
 * that have lost all their sessions share one `brief`, which makes them one incident.
 */
const describeHostSessions = oncePerView((facts): ReadonlyMap<string, Partial<Fault>> => {
  const sessions = listHostSessions(facts)
    .filter(({ peer }) => !peer.adminDown)
    .map((session) => ({ ...session, host: session.member ?? titleOf(session.peer) }));
  const connected = new Set(sessions.filter(({ peer }) => peer.established).map(({ host }) => host));
  // An absent member has an incident of its own.
  const isolated = sessions.filter(
    ({ host }) => !connected.has(host) && (membersByName(facts).get(host)?.status ?? 'online') === 'online',
  );
  const hosts = [...new Set(isolated.map(({ host }) => host))];
  const routers = [...new Set(isolated.map(({ router }) => router))];
  const shared = {
    brief: `${enumerate(hosts)} ${hosts.length === 1 ? 'has' : 'have'} no BGP session with ${enumerate(routers)}`,
    action: `Check the BGP daemon and the network of ${enumerate(hosts)}`,
  };
  const lost = sessions.filter(({ peer }) => !peer.established);
  return new Map(
    lost.map(({ host, member, peer, router }) => [
      sessionThing(router, peer).id,
      {
        ...(member &&
          !peer.description && {
            title: `${router} with ${member}`,
            text: `${router} has no session with ${member} (${peer.name})`,
          }),
        ...(isolated.length > 1 && hosts.includes(host) && shared),
      },
    ]),
  );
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
    .map((remote) => sessionThing(otherRouter, remote).id);
  return {
    dependsOn: [
      thingId('daemon', otherRouter, 'bgpd'),
      thingId('target', frrFacts.source, otherRouter),
      ...(instance ? [instanceThing(instance).id] : []),
      ...sessions,
    ],
    // Both routers report the same fault. The finding of the router whose name sorts first counts as the cause.
    possibleCauses: otherRouter < router ? sessions : [],
  };
}

const inactiveFamilies = ({ families, otherFamilies }: FrrPeer): readonly string[] => [
  ...Object.entries(families).flatMap(([afi, isUp]) => (isUp ? [] : [`${afi}/unicast`])),
  ...Object.entries(otherFamilies).flatMap(([family, isUp]) => (isUp ? [] : [family])),
];

export const titleOf = ({ description, name }: FrrPeer): string => description ?? name;

export const identifySession = (peer: FrrPeer, router: string) => ({
  thing: sessionThing(router, peer),
  name: `${router} with ${titleOf(peer)}`,
  labels: { router, vrf: peer.vrf, peer: peer.name },
});

/** The alert has a series for each address family. A peer that lists none still gets one. */
function labelsOfFamilies(peer: FrrPeer, labels: Labels, known: readonly Labels[]): readonly Labels[] {
  const names = new Set(inactiveFamilies(peer));
  // Each family has a request of its own, which can fail. None returns without the session.
  for (const { afi, safi } of known) if (afi && safi && !peer.established) names.add(`${afi}/${safi}`);
  const families = Array.from(names, (family) => family.split('/'));
  return families.length > 0 ? families.map(([afi, safi]) => ({ ...labels, afi, safi })) : [labels];
}

function describeSession(peer: FrrPeer, router: string, known: readonly Labels[], member?: string): Fault {
  const problem = peer.established ? `no longer exchanges ${enumerate(inactiveFamilies(peer))}` : 'has no session';
  const session = identifySession(peer, router);
  return {
    ...session,
    state: 'degraded',
    labels: labelsOfFamilies(peer, session.labels, known),
    plural: 'BGP sessions are down',
    text: `${router} ${problem} with ${titleOf(peer)}`,
    // Includes the session itself, so that BgpPrefixLimitHit or BgpPolicyMissing can be the cause.
    dependsOn: [thingId('daemon', router, 'bgpd'), ...(ofMember(member).dependsOn ?? []), session.thing.id],
  };
}
