import { normalizePrefix } from '../../../protocols/address.ts';
import {
  type Afi,
  afiOf,
  afis,
  showBgpPrefix,
  showBgpTable,
  TABLE_BYTES_PER_PATH,
} from '../../../protocols/vty/commands.ts';
import { defaultRoutes } from '../facts.ts';
import { type BgpPath, parsePrefixPaths, parseTable } from './bgp-routes.ts';
import type { BgpInstance } from './bgp-summary.ts';
import { type BgpView, unicast } from './bgp-view.ts';
import type { Router } from './router.ts';

/** Tables with up to this many paths are read completely. The reply has 120 KiB and costs bgpd 2 ms of CPU time. */
const SMALL_TABLE_PATHS = 190;

/** Maximum number of prefixes that are read separately per cycle. */
const PREFIXES_PER_CYCLE = 100;

interface CachedTable {
  /** Values of the BGP summary that change with the table. */
  readonly fingerprint: string;
  readonly readAt: number;
  readonly routes: ReadonlyMap<string, readonly BgpPath[]>;
}

/**
 * Reads BGP paths without causing large responses. Small tables are read completely after a change, and at least every
 * five minutes. From larger tables, only the default route and the requested prefixes are read, `PREFIXES_PER_CYCLE` in
 * each cycle. A full Internet table is never read.
 */
export class RouteReader {
  readonly #router: Router;
  readonly #configuredPrefixes: readonly string[];
  readonly #now: () => number;
  readonly #tables = new Map<Afi, CachedTable>();
  /** Paths to prefixes that were read separately. */
  readonly #pathsByPrefix = new Map<string, readonly BgpPath[]>();
  #requestedPrefixes: readonly string[];
  /** Index of the prefix with which the next cycle starts. */
  #nextIndex = 0;

  /** @param configuredPrefixes are read in addition to those passed to `request` */
  constructor(router: Router, configuredPrefixes: readonly string[], now: () => number) {
    this.#router = router;
    this.#now = now;
    this.#configuredPrefixes = configuredPrefixes.map(normalizePrefix);
    this.#requestedPrefixes = uniqueValidPrefixes(this.#configuredPrefixes);
  }

  /** Sets the prefixes to read in addition to the configured ones. Ignores invalid prefixes. */
  readonly request = (prefixes: readonly string[]): void => {
    this.#requestedPrefixes = uniqueValidPrefixes([...this.#configuredPrefixes, ...prefixes]);
  };

  async read({ families }: BgpView, signal: AbortSignal) {
    /** Address families whose table was read completely: a prefix that is not in `routes` is not in the table. */
    const complete = new Set<Afi>();
    const routes = new Map<string, readonly BgpPath[]>();
    const defaults: string[] = [];
    for (const afi of afis) {
      const instances = families.find(({ family }) => family.key === unicast(afi).key)?.instances;
      const instance = instances?.find(({ vrf }) => vrf === 'default');
      const pathCount = instance && estimatePathCount(instance);
      if (!instance) continue;
      if (pathCount === undefined || pathCount > SMALL_TABLE_PATHS) {
        defaults.push(defaultRoutes[afi]);
        continue;
      }
      const table = await this.#readTable(afi, instance, pathCount * TABLE_BYTES_PER_PATH, signal);
      for (const [prefix, paths] of table) routes.set(prefix, paths);
      complete.add(afi);
    }
    const remainingPrefixes = this.#requestedPrefixes.filter((prefix) => !complete.has(afiOf(prefix)));
    await this.#readPrefixes([...new Set([...remainingPrefixes, ...defaults])], signal);
    for (const [prefix, paths] of this.#pathsByPrefix) routes.set(prefix, paths);
    return { complete, routes };
  }

  async #readTable(afi: Afi, instance: BgpInstance, expectedBytes: number, signal: AbortSignal) {
    const cached = this.#tables.get(afi);
    const fingerprint = createFingerprint(instance);
    const readAt = this.#now();
    const isCurrent = cached?.fingerprint === fingerprint && readAt - cached.readAt < this.#router.maxAges.unchangedMs;
    if (isCurrent) return cached.routes;
    const routes = parseTable(await this.#router.readJson(showBgpTable(afi), signal, expectedBytes));
    this.#tables.set(afi, { fingerprint, readAt, routes });
    return routes;
  }

  async #readPrefixes(prefixes: readonly string[], signal: AbortSignal): Promise<void> {
    const requested = new Set(prefixes);
    for (const prefix of this.#pathsByPrefix.keys()) if (!requested.has(prefix)) this.#pathsByPrefix.delete(prefix);
    const start = prefixes.length > PREFIXES_PER_CYCLE ? this.#nextIndex % prefixes.length : 0;
    const batch = [...prefixes.slice(start), ...prefixes.slice(0, start)].slice(0, PREFIXES_PER_CYCLE);
    this.#nextIndex = start + batch.length;
    await Promise.all(
      batch.map(async (prefix) => {
        this.#pathsByPrefix.set(prefix, parsePrefixPaths(await this.#router.readJson(showBgpPrefix(prefix), signal)));
      }),
    );
  }
}

const uniqueValidPrefixes = (prefixes: readonly string[]): string[] => [...new Set(prefixes)].filter(isPrefix);

function isPrefix(text: string): boolean {
  try {
    return afiOf(text) !== undefined;
  } catch {
    return false;
  }
}

/** `tableVersion` only increases with a new best path, so the peers' values are included to detect other changes. */
const createFingerprint = ({ peers, ribCount, tableVersion }: BgpInstance): string =>
  JSON.stringify([
    ...[tableVersion, ribCount],
    ...peers.map((peer) => [peer.name, peer.state, peer.established, peer.prefixesReceived]),
  ]);

/** Sum of the prefixes received from all peers and `ribCount`, which accounts for the router's own paths. */
const estimatePathCount = ({ peers, ribCount }: BgpInstance): number | undefined =>
  ribCount === undefined
    ? undefined
    : peers.reduce((sum, { prefixesReceived = 0 }) => sum + prefixesReceived, ribCount);
