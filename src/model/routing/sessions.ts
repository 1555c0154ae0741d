import type { FactsView } from '../../engine/insight.ts';
import { type FrrPeer, frrFacts } from '../../sources/frr/facts.ts';
import { oncePerView } from '../once-per-view.ts';
import { exchangedFamilies } from '../redundancy/services/routing.ts';
import { createPeerMemberLookup, findRouterOf } from '../redundancy/survival/absences.ts';
import { createMemberLookup } from '../redundancy/survival/server-members.ts';
import type { Thing } from '../things.ts';
import { sessionThing } from '../things-of-facts.ts';
import { announcersByPrefix, instancesByPrefix, nexthopsOfInstance } from './plan.ts';
import { familyOf } from './prefix.ts';

/** A session in which a router should receive a prefix. */
export interface AnnouncingSession {
  readonly thing: Thing;
  readonly router: string;
  readonly works: boolean;
}

interface RouterPeer {
  readonly router: string;
  readonly peer: FrrPeer;
}

/** The sessions of the responding routers with the members, and with other peers that have the role `host`. */
export const listHostSessions = oncePerView((facts) =>
  facts.of(frrFacts).flatMap(({ facts: { peers = [] }, target: router, up }) => {
    if (!up) return [];
    const memberOf = createPeerMemberLookup(facts, createMemberLookup(facts, {}));
    return peers
      .filter((peer) => peer.role !== 'transit' && findRouterOf(facts)(peer) === undefined)
      .map((peer) => ({ router, peer, member: memberOf(peer) }))
      .filter(({ member, peer }) => member !== undefined || peer.role === 'host');
  }),
);

/**
 * A member announces the routes of its instances and the forwards of its bridges. All members announce the rest.
 * @param nexthop selects among the instances that share an anycast prefix
 */
export function listAnnouncingSessions(
  facts: FactsView,
  prefix: string,
  nexthop?: string,
): readonly AnnouncingSession[] {
  const ofInstances = (instancesByPrefix(facts).get(prefix) ?? [])
    .filter((instance) => !nexthop || nexthopsOfInstance(facts, instance, prefix).includes(nexthop))
    .map(({ member }) => member);
  const announcers = [...ofInstances, ...(announcersByPrefix(facts).get(prefix) ?? [])];
  const sessions = listHostSessions(facts).filter(
    ({ member }) => member === undefined || announcers.length === 0 || announcers.includes(member),
  );
  return ofFamily(sessions, familyOf(prefix));
}

/** The sessions in which the responding routers should receive the routes to the internet. */
export function listProviderSessions(facts: FactsView, family: string): readonly AnnouncingSession[] {
  const sessions: RouterPeer[] = [];
  for (const { facts: routerFacts, target: router, up } of facts.of(frrFacts))
    for (const peer of routerFacts.peers ?? []) if (up && peer.role === 'transit') sessions.push({ router, peer });
  return ofFamily(sessions, family);
}

function ofFamily(sessions: readonly RouterPeer[], family: string): readonly AnnouncingSession[] {
  return sessions
    .filter(({ peer }) => family in peer.families || Object.keys(peer.families).length === 0)
    .map(({ peer, router }) => ({
      thing: sessionThing(router, peer),
      router,
      works: exchangedFamilies(peer).includes(family),
    }));
}

/**
 * Returns the sessions of the routers that have no working session. One working session is enough to deliver the route.
 */
export function listLostSessions(sessions: readonly AnnouncingSession[]): readonly AnnouncingSession[] {
  const served = new Set(sessions.filter(({ works }) => works).map(({ router }) => router));
  return sessions.filter(({ router }) => !served.has(router));
}
