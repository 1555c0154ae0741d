import { codeOf, SourceError } from '../../../engine/errors.ts';
import { numberIn } from '../../../protocols/json.ts';
import { Memo } from '../../../protocols/memo.ts';
import {
  type Afi,
  afis,
  SUMMARY_BYTES_PER_PEER,
  showBgpEvpnSummary,
  showBgpInstances,
  showBgpRouter,
  showBgpSummaries,
  showBgpSummary,
} from '../../../protocols/vty/commands.ts';
import { readObject } from '../../../protocols/vty/json.ts';
import { countPeers, parseBgpSummary } from './bgp-summary.ts';
import { type BgpFamily, type BgpView, unicast } from './bgp-view.ts';
import { NeighborReader, type Neighbors } from './neighbor-reader.ts';
import type { Router } from './router.ts';

/** Interval at which a router with only IPv4 and IPv6 unicast is checked for other address families. */
const RECHECK_MS = 300_000;
const START_JITTER_SECONDS = 2;

/** The size estimate for the summary of all families assumes this number of families. */
const FAMILY_COUNT = 3;

type Summaries = Pick<BgpView, 'families' | 'unread'>;

/**
 * Reads BGP data in small responses: a summary per address family, and the details of some peers in each cycle.
 */
export class BgpReader {
  readonly #router: Router;
  readonly #now: () => number;
  readonly #memo = new Memo();
  readonly #neighbors: NeighborReader;
  /** Number of peers in the largest address family in the previous cycle. */
  #peerCount = 0;
  /** Time of the last check that found only IPv4 and IPv6 unicast. */
  #foundOnlyUnicastAt = Number.NEGATIVE_INFINITY;
  #startedAt: number | undefined;

  constructor(router: Router, options: { neighborsPerCycle: number; now: () => number }) {
    this.#router = router;
    this.#now = options.now;
    this.#neighbors = new NeighborReader(router, options);
  }

  /** Summaries of all families, read once per cycle. */
  readView(signal: AbortSignal): Promise<BgpView> {
    return this.#memo.perCycle(signal, 'view', () => this.#readSummaries(signal));
  }

  /** Reads the details of some peers once per cycle, and returns all known details. */
  readNeighbors(signal: AbortSignal): Promise<Neighbors> {
    return this.#memo.perCycle(signal, 'neighbors', async () =>
      this.#neighbors.read(await this.readView(signal), signal),
    );
  }

  async #readSummaries(signal: AbortSignal): Promise<BgpView> {
    const bytes = await this.#estimateBytes(signal);
    const reads = [...afis.map((afi) => this.#readUnicast(afi, signal, bytes)), this.#readOtherFamilies(signal, bytes)];
    const [start, summaries] = await Promise.all([this.#readStartTime(signal), Promise.all(reads)]);
    const { families, unread } = mergeSummaries(summaries);
    if (families.length === 0 && unread[0]) throw unread[0].error;
    const peerCounts = families.map(({ instances }) => instances.reduce((sum, { peers }) => sum + peers.length, 0));
    this.#peerCount = Math.max(0, ...peerCounts);
    return { families, ...start, unread };
  }

  async #readUnicast(afi: Afi, signal: AbortSignal, bytes: number): Promise<Summaries> {
    try {
      return parseFamily(unicast(afi), await this.#router.readJson(showBgpSummary(afi), signal, bytes));
    } catch (error) {
      return unreadSummary(`${afi} unicast`, error);
    }
  }

  /** Estimates the maximum size of one family's summary. Returns 0 for versions in which large replies are safe. */
  async #estimateBytes(signal: AbortSignal): Promise<number> {
    if ((await this.#router.maxReplyBytes('bgpd', signal)) === Number.POSITIVE_INFINITY) return 0;
    const readCount = async () => countPeers(await this.#router.readJson(showBgpInstances, signal));
    const configuredCount = await this.#router.readCached('bgpd', 'configured peers', signal, readCount);
    // The configured count omits dynamic peers, and the count of the previous cycle omits newly configured peers.
    return Math.max(configuredCount, this.#peerCount) * SUMMARY_BYTES_PER_PEER;
  }

  /**
   * Reads the families other than IPv4 and IPv6 unicast. The reply also contains these two, so a router without other
   * families is only queried every `RECHECK_MS`. Reads only EVPN if the reply may be too large for this FRR version.
   */
  async #readOtherFamilies(signal: AbortSignal, bytes: number): Promise<Summaries> {
    if (this.#now() - this.#foundOnlyUnicastAt < RECHECK_MS) return { families: [], unread: [] };
    try {
      const maxBytes = await this.#router.maxReplyBytes('bgpd', signal);
      const summaries =
        bytes * FAMILY_COUNT > maxBytes
          ? parseFamily(EVPN, await this.#router.readJson(showBgpEvpnSummary, signal, bytes))
          : parseOtherFamilies(await this.#router.readJson(showBgpSummaries, signal, bytes * FAMILY_COUNT));
      if (summaries.families.every(({ instances }) => instances.length === 0) && summaries.unread.length === 0)
        this.#foundOnlyUnicastAt = this.#now();
      return summaries;
    } catch (error) {
      if (codeOf(error) !== 'unsupported') return unreadSummary('other address families', error);
      this.#foundOnlyUnicastAt = this.#now();
      return { families: [], unread: [] };
    }
  }

  async #readStartTime(signal: AbortSignal): Promise<Pick<BgpView, 'startedAt' | 'startTimeError'>> {
    if (!(await this.#router.supports(showBgpRouter, signal))) return {};
    try {
      const startedAt = numberIn(await this.#router.readJson(showBgpRouter, signal), 'bgpStartedAt');
      // bgpd calculates the start time from two clocks in whole seconds, so it varies by one second.
      const isSame = startedAt !== undefined && Math.abs(startedAt - (this.#startedAt ?? 0)) <= START_JITTER_SECONDS;
      if (!isSame) this.#startedAt = startedAt;
      return { startedAt: this.#startedAt };
    } catch (error) {
      if (!['protocol', 'unsupported'].includes(codeOf(error))) throw error;
      return { startTimeError: error };
    }
  }
}

const EVPN: BgpFamily = { afi: 'l2vpn', safi: 'evpn', key: 'l2VpnEvpn' };

/** Returns an invalid response as an unread item. Throws all other errors, because they affect all summaries. */
function unreadSummary(item: string, error: unknown): Summaries {
  if (codeOf(error) !== 'protocol') throw error;
  return { families: [], unread: [{ item, error: error as SourceError }] };
}

const mergeSummaries = (summaries: readonly Summaries[]): Summaries => ({
  families: summaries.flatMap(({ families }) => families),
  unread: summaries.flatMap(({ unread }) => unread),
});

function parseFamily(family: BgpFamily, json: unknown): Summaries {
  const { instances, unread } = parseBgpSummary(json);
  return {
    families: [{ family, instances }],
    unread: unread.map(({ error, item }) => ({ error, item: `${family.afi} ${family.safi}, ${item}` })),
  };
}

/** Selects the families other than IPv4 and IPv6 unicast from `{ VRF: { ipv4Unicast: { … }, l2VpnEvpn: { … } } }`. */
function parseOtherFamilies(json: unknown): Summaries {
  const byKey = new Map<string, Record<string, unknown>>();
  for (const [vrf, value] of Object.entries(readObject(json, 'the summary'))) {
    for (const [key, instance] of Object.entries(readObject(value, `the instance of VRF ${vrf}`))) {
      if (afis.some((afi) => unicast(afi).key === key)) continue;
      byKey.set(key, { ...byKey.get(key), [vrf]: instance });
    }
  }
  return mergeSummaries(
    Array.from(byKey, ([key, instances]) => {
      const [, afi, safi] = /^(l2Vpn|[a-z][a-z0-9]*)([A-Z][A-Za-z0-9]*)$/.exec(key) ?? [];
      if (afi && safi) return parseFamily({ afi: afi.toLowerCase(), safi: safi.toLowerCase(), key }, instances);
      const error = new SourceError('protocol', 'not the name of an address family');
      return unreadSummary(key.slice(0, 40), error);
    }),
  );
}
