import { codeOf } from '../../../engine/errors.ts';
import { showBgpNeighbor } from '../../../protocols/vty/commands.ts';
import { type BgpNeighbor, parseBgpNeighbor } from './bgp-neighbor.ts';
import type { BgpPeer } from './bgp-summary.ts';
import { type BgpView, eachPeer, peerId } from './bgp-view.ts';
import type { Router } from './router.ts';

/** Cached details (`show bgp neighbors`) of all peers at the end of a cycle. */
export type Neighbors = Awaited<ReturnType<NeighborReader['read']>>;
export type PeerDetails = NonNullable<ReturnType<Neighbors['find']>>;

interface Session {
  readonly vrf: string;
  /** The peer in the BGP summary. */
  readonly peer: BgpPeer;
  /** Number of received prefixes in all address families. */
  readonly prefixCount: number;
}

interface CachedNeighbor extends Session {
  /** Details of the peer from `show bgp neighbors`. */
  readonly neighbor: BgpNeighbor;
  readonly readAt: number;
}

/** Also compares the uptime, because after a restart of bgpd, the counters can reach the same values again. */
const isSameSession = (earlier: BgpPeer, later: BgpPeer): boolean =>
  (earlier.state === 'Established') === (later.state === 'Established') &&
  earlier.established === later.established &&
  earlier.dropped === later.dropped &&
  (earlier.uptimeSeconds ?? 0) <= (later.uptimeSeconds ?? 0);

/**
 * Reads the details of up to `neighborsPerCycle` peers in each cycle: first those whose session has changed, then those
 * with the oldest details. Details are refreshed after one minute, or after five if the number of prefixes is
 * unchanged. They stay cached until they are refreshed or the peer disappears, so that series have no gaps.
 */
export class NeighborReader {
  readonly #router: Router;
  readonly #neighborsPerCycle: number;
  readonly #now: () => number;
  readonly #cache = new Map<string, CachedNeighbor>();
  /** Time of the last failed read, keyed by peer ID. */
  readonly #failedAt = new Map<string, number>();

  constructor(router: Router, { neighborsPerCycle, now }: { neighborsPerCycle: number; now: () => number }) {
    this.#router = router;
    this.#neighborsPerCycle = neighborsPerCycle;
    this.#now = now;
  }

  /** Reads the peers that are due. An error only affects its peer, and is returned in `failures`. */
  async read(view: BgpView, signal: AbortSignal) {
    const sessions = new Map<string, Session>();
    for (const { id, instance, peer } of eachPeer(view)) {
      const prefixCount = (sessions.get(id)?.prefixCount ?? 0) + (peer.prefixesReceived ?? 0);
      sessions.set(id, { vrf: instance.vrf, peer, prefixCount });
    }
    for (const id of this.#cache.keys()) if (!sessions.has(id)) this.#cache.delete(id);
    for (const id of this.#failedAt.keys()) if (!sessions.has(id)) this.#failedAt.delete(id);
    /** Errors of this cycle, keyed by peer ID. */
    const failures = new Map<string, unknown>();
    const dueSessions = this.#selectDueSessions(sessions);
    await Promise.all(dueSessions.map(([id, session]) => this.#readNeighbor(id, session, signal, failures)));
    const oldestReadAt = Math.min(...[...this.#cache.values()].map(({ readAt }) => readAt));
    return {
      /**
       * Returns the latest details of a peer. If `isCurrent` is false, they are from an earlier session, and their
       * negotiated values are no longer valid.
       */
      find: (vrf: string, peer: BgpPeer) => {
        const cached = this.#cache.get(peerId(vrf, peer.name));
        return cached && { neighbor: cached.neighbor, isCurrent: isSameSession(cached.peer, peer) };
      },
      /** Whether reading the details of a peer has failed. Callers should then not wait for them. */
      isUnreadable: (vrf: string, peer: BgpPeer) => this.#failedAt.has(peerId(vrf, peer.name)),
      oldestAgeSeconds: this.#cache.size === 0 ? undefined : (this.#now() - oldestReadAt) / 1000,
      /** Number of peers without details. */
      missing: sessions.size - this.#cache.size,
      failures,
    };
  }

  #selectDueSessions(sessions: ReadonlyMap<string, Session>): [string, Session][] {
    const now = this.#now();
    const { defaultMs, unchangedMs } = this.#router.maxAges;
    const dueSessions = [...sessions].flatMap((entry) => {
      const [id, { peer, prefixCount }] = entry;
      // A failed peer is always due, but sorted by its last attempt, so that it does not delay the others.
      const failedAt = this.#failedAt.get(id);
      if (failedAt !== undefined) return [{ entry, readAt: failedAt }];
      const cached = this.#cache.get(id);
      if (!cached || !isSameSession(cached.peer, peer)) return [{ entry, readAt: Number.NEGATIVE_INFINITY }];
      const maxAgeMs = cached.prefixCount === prefixCount ? unchangedMs : defaultMs;
      return now - cached.readAt >= maxAgeMs ? [{ entry, readAt: cached.readAt }] : [];
    });
    // Compares instead of subtracting, because the difference of two infinite values is NaN.
    if (dueSessions.length > this.#neighborsPerCycle)
      dueSessions.sort((a, b) => Number(a.readAt > b.readAt) - Number(a.readAt < b.readAt));
    return dueSessions.slice(0, this.#neighborsPerCycle).map(({ entry }) => entry);
  }

  async #readNeighbor(
    id: string,
    session: Session,
    signal: AbortSignal,
    failures: Map<string, unknown>,
  ): Promise<void> {
    const { peer, vrf } = session;
    try {
      const json = await this.#router.readJson(showBgpNeighbor(vrf, peer.name), signal);
      const neighbor = parseBgpNeighbor(json, peer.name);
      this.#failedAt.delete(id);
      // A peer that was just removed has no details, and the next summary omits it.
      if (neighbor) this.#cache.set(id, { ...session, neighbor, readAt: this.#now() });
    } catch (error) {
      failures.set(id, error);
      // Other errors, such as timeouts, are not specific to this peer, so they do not mark it as unreadable.
      if (['unsupported', 'protocol'].includes(codeOf(error))) this.#failedAt.set(id, this.#now());
    }
  }
}
