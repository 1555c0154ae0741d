import { isIP } from 'node:net';
import type { FrrConfig } from './config.ts';
import {
  type ConfigurableRole,
  configurableRoles,
  type FrrFacts,
  type FrrPeer,
  hasFullTable,
  matchesEntry,
} from './facts.ts';
import { findDefaultRoutePeers, isPrivate } from './propose-roles.ts';

type Roles = FrrConfig['roles'];
type Entry = number | string;

export interface OutdatedRole {
  readonly role: ConfigurableRole;
  /** Entries that match no peer. Empty if each entry is still needed, or if a router that may need it was not read. */
  readonly outdated: readonly Entry[];
  /** Entries for the working peers that the role lacks. Never empty. */
  readonly replacements: readonly Entry[];
}

/** An established session that no entry of `roles` matches. */
interface Candidate {
  readonly peer: FrrPeer;
  readonly router: Partial<FrrFacts>;
  /** The role that its routes and its AS suggest. */
  readonly apparentRole: ConfigurableRole | undefined;
}

/**
 * Finds the roles whose work is now done by peers that `roles` does not list, such as a provider with a new AS number.
 * A role whose sessions are down or gone is not outdated. An empty role is left to `proposeRoles`.
 * @param routers all routers, with `{}` for one that was not read
 */
export function findOutdatedRoles(roles: Roles, routers: readonly Partial<FrrFacts>[]): readonly OutdatedRole[] {
  const peers = routers.flatMap((router) => router.peers ?? []);
  const candidates = listCandidates(roles, routers);
  const isAllRead = routers.every((router) => router.peers !== undefined);
  return configurableRoles.flatMap((role) => {
    const entries = roles[role];
    const unmatched = entries.filter((entry) => !peers.some((peer) => mayMatch(peer, entry)));
    const listed = peers.filter((peer) => entries.some((entry) => matchesEntry(peer, entry)));
    const successors = candidates.filter((candidate) => isSuccessor(candidate, role, listed, unmatched.length > 0));
    const example = unmatched[0] ?? entries[0];
    if (example === undefined || successors.length === 0) return [];
    const others = peers.filter((peer) => peer.role !== role && peer.role !== 'other');
    const replacements = new Set(successors.map(({ peer }) => entryFor(peer, example, others)));
    return { role, outdated: isAllRead ? unmatched : [], replacements: [...replacements] };
  });
}

const isGroupName = (entry: Entry): boolean => typeof entry === 'string' && !isIP(entry);

const mayMatch = (peer: FrrPeer, entry: Entry): boolean =>
  matchesEntry(peer, entry) || (peer.isGroupUnknown === true && isGroupName(entry));

function listCandidates(roles: Roles, routers: readonly Partial<FrrFacts>[]): readonly Candidate[] {
  const entries = configurableRoles.flatMap((role) => roles[role]);
  const ownNumbers = new Set(routers.flatMap(({ peers = [] }) => peers.map(({ localAs }) => localAs)));
  const isUnlisted = (peer: FrrPeer) =>
    (peer.role === 'other' || peer.isRoleAssumed) && !entries.some((entry) => mayMatch(peer, entry));
  return routers.flatMap((router) =>
    (router.peers ?? [])
      .filter((peer) => peer.established && isUnlisted(peer))
      .map((peer) => ({
        peer,
        router,
        // Our own routers pass on the default route too.
        apparentRole: ownNumbers.has(peer.remoteAs) ? 'internal' : guessFromRoutes(peer, router),
      })),
  );
}

/** A peer that sends no routes may be a customer, and does not replace anything. */
function guessFromRoutes(peer: FrrPeer, router: Partial<FrrFacts>): ConfigurableRole | undefined {
  // Without its routes, a provider with a private AS would look like a host.
  if (peer.vrf !== 'default' || !router.routes) return undefined;
  if (findDefaultRoutePeers(router.routes).has(peer.name)) return 'transit';
  const received = peer.withRoutes?.received ?? [];
  if (isPrivate(peer.remoteAs)) return received.length > 0 ? 'host' : undefined;
  return received.some((family) => hasFullTable(router, family)) ? 'transit' : undefined;
}

/**
 * Owners leave peers unlisted on purpose, so it takes a second sign that the role has a gap. An entry can still match
 * after a change: one of two providers may keep the old AS, or one router may not have been changed yet.
 */
function isSuccessor(
  { apparentRole, peer, router }: Candidate,
  role: ConfigurableRole,
  listed: readonly FrrPeer[],
  hasUnmatchedEntry: boolean,
): boolean {
  const sendsRoutes = (peer.withRoutes?.received.length ?? 0) > 0;
  // The role that a peer had before is the second sign.
  if (peer.isRoleAssumed) return peer.role === role && (apparentRole === role || (hasUnmatchedEntry && sendsRoutes));
  if (apparentRole !== role) return false;
  if (hasUnmatchedEntry) return true;
  if (peer.peerGroup && listed.some(({ peerGroup }) => peerGroup === peer.peerGroup)) return true;
  if (role !== 'transit') return false;
  const isProviderListed = listed.some(({ remoteAs }) => remoteAs === peer.remoteAs);
  return isProviderListed || !listed.some((other) => router.peers?.includes(other));
}

/** Keeps the style of `example`, unless that entry would also match a peer with another role. */
function entryFor(peer: FrrPeer, example: Entry, others: readonly FrrPeer[]): Entry {
  const byGroup = isGroupName(example) ? peer.peerGroup : undefined;
  const entry = typeof example === 'number' ? peer.remoteAs : byGroup || peer.name;
  return others.some((other) => matchesEntry(other, entry)) ? peer.name : entry;
}
