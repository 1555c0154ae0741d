import { isIPv6 } from 'node:net';
import { merge } from '../../../engine/merge.ts';
import { type Afi, afis } from '../../../protocols/vty/commands.ts';
import type { FrrConfig } from '../config.ts';
import type { FrrPeer, PeerRole } from '../facts.ts';
import type { BgpNeighbor } from '../router/bgp-neighbor.ts';
import type { BgpPeer } from '../router/bgp-summary.ts';
import { type BgpFamily, type BgpView, eachPeer, familyName, type PeerEntry, unicast } from '../router/bgp-view.ts';
import type { Neighbors } from '../router/neighbor-reader.ts';

/** A peer in one address family, with its details and state. */
export type PeerFamily = ReturnType<typeof listPeerFamilies>[number];

/** @param everNegotiated see `findExpectedFamilies` */
export function listPeerFamilies(
  view: BgpView,
  neighbors: Neighbors | undefined,
  roles: FrrConfig['roles'],
  everNegotiated: Set<string>,
) {
  const entries = Array.from(eachPeer(view), (entry) => {
    const { family, instance, peer } = entry;
    const { isCurrent, neighbor } = neighbors?.find(instance.vrf, peer) ?? {};
    const role = roleOf(peer, neighbor?.peerGroup, instance.localAs, roles);
    return merge(entry, {
      neighbor,
      role,
      /** Whether the family was negotiated in the current session; undefined without details of the session. */
      isNegotiated: isCurrent ? neighbor?.families.get(family.key)?.negotiated : undefined,
      lacksRoutesAndPolicy: lacksRoutesAndPolicy(peer, family, neighbor, role),
    });
  });
  const isExpected = findExpectedFamilies(entries, everNegotiated);
  return entries.map((entry) =>
    merge(entry, {
      isExpected: isExpected(entry),
      /** If the details are unknown, an established session counts as up. */
      isUp: entry.peer.state === 'Established' && entry.isNegotiated !== false,
    }),
  );
}

/** Returns the configured role. The default is `internal` for a peer in the same AS, and `other` for all others. */
export function roleOf(
  { name, remoteAs }: BgpPeer,
  peerGroup: string | undefined,
  localAs: number,
  roles: FrrConfig['roles'],
): PeerRole {
  const identifiers: readonly (string | number | undefined)[] = [name, remoteAs, peerGroup];
  const configuredRole = (['transit', 'host', 'internal'] as const).find((role) =>
    roles[role].some((identifier) => identifiers.includes(identifier)),
  );
  return configuredRole ?? (remoteAs === localAs ? 'internal' : 'other');
}

/**
 * Whether no routes are exchanged because of a missing policy. FRR reports a missing policy for each direction, and
 * some peers intentionally send or receive nothing. So this is only true for a peer that neither sends nor receives
 * routes, or for a transit provider that sends none.
 */
export function lacksRoutesAndPolicy(
  { lacksPolicy, prefixesReceived, prefixesSent, state }: BgpPeer,
  { key }: BgpFamily,
  neighbor: BgpNeighbor | undefined,
  role: PeerRole,
): boolean {
  const lacksRoutes = state === 'Established' && prefixesReceived === 0 && (role === 'transit' || prefixesSent === 0);
  return lacksRoutes && (lacksPolicy ?? neighbor?.families.get(key)?.lacksPolicy ?? false);
}

type Negotiation = Pick<PeerEntry, 'family' | 'id' | 'peer'> & { readonly isNegotiated: boolean | undefined };

/**
 * Determines the address families that peers are expected to use. A peer group often has more families than each of its
 * peers uses, and FRR activates IPv4 for every peer unless `no bgp default ipv4-unicast` is set. A peer must use:
 * - its only family, if it has just one,
 * - otherwise, its families that were ever negotiated,
 * - if there are none, all its families, except IPv4 for a peer with an IPv6 address.
 * @param everNegotiated families that were ever negotiated, in the format of the state file:
 * `default 192.0.2.1 ipv4/unicast`; this function adds the negotiated families of `entries`
 */
export function findExpectedFamilies(
  entries: readonly Negotiation[],
  everNegotiated: Set<string>,
): (entry: Negotiation) => boolean {
  const nameOf = ({ family, id }: Negotiation) => `${id} ${familyName(family)}`;
  const familiesByPeer = new Map<string, string[]>();
  for (const entry of entries) {
    familiesByPeer.getOrInsert(entry.id, []).push(nameOf(entry));
    if (entry.isNegotiated) everNegotiated.add(nameOf(entry));
  }
  return (entry) => {
    const names = familiesByPeer.get(entry.id) ?? [];
    if (names.length < 2 || everNegotiated.has(nameOf(entry))) return true;
    if (names.some((name) => everNegotiated.has(name))) return false;
    return !isIPv6(entry.peer.name) || entry.family.key !== unicast('ipv4').key;
  };
}

/** Combines the families of each session into one fact. */
export function toPeerFacts(entries: readonly PeerFamily[]): readonly FrrPeer[] {
  const peers = new Map<string, ReturnType<typeof createPeerFacts>>();
  for (const entry of entries) {
    const facts = peers.get(entry.id) ?? createPeerFacts(entry);
    peers.set(entry.id, facts);
    const afi = afis.find((name) => unicast(name).key === entry.family.key);
    const name = familyName(entry.family);
    if (!entry.isExpected) facts.unusedFamilies.push(name);
    else if (afi) facts.families[afi] = entry.isUp;
    else facts.otherFamilies[name] = entry.isUp;
    if (entry.lacksRoutesAndPolicy) facts.withoutPolicy.push(name);
    if (afi && entry.peer.prefixesReceived) facts.withRoutes?.received.push(afi);
    if (afi && entry.peer.prefixesSent) facts.withRoutes?.advertised.push(afi);
  }
  return [...peers.values()];
}

const createPeerFacts = ({ instance, neighbor, peer, role }: PeerFamily) => ({
  vrf: instance.vrf,
  name: peer.name,
  remoteAs: peer.remoteAs,
  localAs: instance.localAs,
  role,
  peerGroup: neighbor?.peerGroup,
  isGroupUnknown: neighbor === undefined,
  description: peer.description ?? neighbor?.description,
  hostname: peer.hostname,
  established: peer.state === 'Established',
  adminDown: peer.adminDown,
  limitHit: peer.limitHit,
  dynamic: peer.dynamic,
  families: {} as Record<string, boolean>,
  otherFamilies: {} as Record<string, boolean>,
  unusedFamilies: [] as string[],
  withoutPolicy: [] as string[],
  withRoutes: peer.prefixesReceived === undefined ? undefined : { received: [] as Afi[], advertised: [] as Afi[] },
});
