import { normalizePrefix } from '../../../protocols/address.ts';
import {
  type Afi,
  afiOf,
  afis,
  showBgpPrefix,
  showBgpTable,
  TABLE_BYTES_PER_PATH,
} from '../../../protocols/vty/commands.ts';
import { type BgpPath, parsePrefixPaths, parseTable } from './bgp-routes.ts';
import type { BgpInstance } from './bgp-summary.ts';
import { type BgpView, unicast } from './bgp-view.ts';
import type { Router } from './router.ts';

/** Tables up to this number of paths are read completely, which needs 120 KiB and 2 ms CPU time of bgpd. */
const SMALL_TABLE_PATHS = 190;

/** Maximum number of prefixes that are read separately per cycle. */
const PREFIXES_PER_CYCLE = 100;

interface Table {
  /** Values of the summary that change with the table. */
  readonly fingerprint: string;
  readonly readAt: number;
  readonly routes: ReadonlyMap<string, readonly BgpPath[]>;
}

/**
 * Reads BGP paths with requests whose responses stay small. Small tables are read completely after a change, and every
 * five minutes. From larger tables, only the requested prefixes are read, `PREFIXES_PER_CYCLE` in each cycle. A full
 * Internet table is never read.
 */
export class RouteReader {
  readonly #router: Router;
  readonly #configured: readonly string[];
  readonly #now: () => number;
  readonly #tables = new Map<Afi, Table>();
  /** Paths to prefixes that were read separately. */
  readonly #paths = new Map<string, readonly BgpPath[]>();
  #requested: readonly string[];
  /** Index of the prefix with which the next cycle starts. */
  #next = 0;

  /** @param configured prefixes that are always read */
  constructor(router: Router, configured: readonly string[], now: () => number) {
    this.#router = router;
    this.#now = now;
    this.#configured = configured.map(normalizePrefix);
    this.#requested = selectValid(this.#configured);
  }

  /** Sets the prefixes to read in addition to the configured ones. Ignores invalid prefixes. */
  readonly request = (prefixes: readonly string[]): void => {
    this.#requested = selectValid([...this.#configured, ...prefixes]);
  };

  async read({ families }: BgpView, signal: AbortSignal) {
    /** Address families whose table was read completely: a prefix that is not in `routes` is not in the table. */
    const complete = new Set<Afi>();
    const routes = new Map<string, readonly BgpPath[]>();
    for (const afi of afis) {
      const instances = families.find(({ family }) => family.key === unicast(afi).key)?.instances;
      const instance = instances?.find(({ vrf }) => vrf === 'default');
      const pathCount = instance && estimatePathCount(instance);
      if (!instance || pathCount === undefined || pathCount > SMALL_TABLE_PATHS) continue;
      const table = await this.#readTable(afi, instance, pathCount * TABLE_BYTES_PER_PATH, signal);
      for (const [prefix, paths] of table) routes.set(prefix, paths);
      complete.add(afi);
    }
    const incomplete = this.#requested.filter((prefix) => !complete.has(afiOf(prefix)));
    await this.#readPrefixes(incomplete, signal);
    for (const [prefix, paths] of this.#paths) routes.set(prefix, paths);
    return { complete, routes };
  }

  async #readTable(afi: Afi, instance: BgpInstance, bytes: number, signal: AbortSignal): Promise<Table['routes']> {
    const cached = this.#tables.get(afi);
    const fingerprint = createFingerprint(instance);
    const readAt = this.#now();
    const isCurrent = cached?.fingerprint === fingerprint && readAt - cached.readAt < this.#router.maxAges.unchangedMs;
    if (isCurrent) return cached.routes;
    const routes = parseTable(await this.#router.readJson(showBgpTable(afi), signal, bytes));
    this.#tables.set(afi, { fingerprint, readAt, routes });
    return routes;
  }

  async #readPrefixes(prefixes: readonly string[], signal: AbortSignal): Promise<void> {
    const requested = new Set(prefixes);
    for (const prefix of this.#paths.keys()) if (!requested.has(prefix)) this.#paths.delete(prefix);
    const start = prefixes.length > PREFIXES_PER_CYCLE ? this.#next % prefixes.length : 0;
    const selected = [...prefixes.slice(start), ...prefixes.slice(0, start)].slice(0, PREFIXES_PER_CYCLE);
    this.#next = start + selected.length;
    await Promise.all(
      selected.map(async (prefix) => {
        this.#paths.set(prefix, parsePrefixPaths(await this.#router.readJson(showBgpPrefix(prefix), signal)));
      }),
    );
  }
}

const selectValid = (prefixes: readonly string[]): string[] => [...new Set(prefixes)].filter(isPrefix);

function isPrefix(text: string): boolean {
  try {
    return afiOf(text) !== undefined;
  } catch {
    return false;
  }
}

/** Changes with the table: `tableVersion` increases with a new best path; the peers' values show other changes. */
const createFingerprint = ({ peers, ribCount, tableVersion }: BgpInstance): string =>
  JSON.stringify([
    ...[tableVersion, ribCount],
    ...peers.map((peer) => [peer.name, peer.state, peer.established, peer.prefixesReceived]),
  ]);

/** Adds the prefixes received from all peers to the table entries, which include the router's own paths. */
const estimatePathCount = ({ peers, ribCount }: BgpInstance): number | undefined =>
  ribCount === undefined
    ? undefined
    : peers.reduce((sum, { prefixesReceived = 0 }) => sum + prefixesReceived, ribCount);
