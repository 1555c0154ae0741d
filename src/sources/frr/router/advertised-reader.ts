import { SourceError } from '../../../engine/errors.ts';
import { textIn } from '../../../protocols/json.ts';
import type { Afi } from '../../../protocols/vty/commands.ts';
import { ADVERTISED_BYTES_PER_ROUTE, showAdvertisedRoutes } from '../../../protocols/vty/commands.ts';
import { asnIn, excerpt, readObject } from '../../../protocols/vty/json.ts';
import type { PeerEntry } from './bgp-view.ts';
import type { Router } from './router.ts';

/** The routes to a peer that gets more are not read. This also limits how many prefixes rackwatch learns. */
const MAX_ADVERTISED = 500;

/** bgpd walks its whole table for each read, so a larger table is read less often, also with vtysh. */
const SMALL_RIB_COUNT = 10_000;
const LARGE_TABLE_AGE_MS = 295_000;

/** The AS path of each prefix. */
type AsPaths = ReadonlyMap<string, readonly number[]>;

/** Reads the routes that the router advertises to a peer: when their number changes, and at intervals. */
export class AdvertisedReader {
  readonly #router: Router;
  readonly #now: () => number;
  readonly #cache = new Map<string, { fingerprint: string; readAt: number; paths: AsPaths }>();

  constructor(router: Router, now: () => number) {
    this.#router = router;
    this.#now = now;
  }

  /** @throws SourceError */
  async read({ instance, peer }: PeerEntry, afi: Afi, signal: AbortSignal): Promise<AsPaths> {
    const count = peer.prefixesSent;
    if (count === 0) return new Map();
    if (count === undefined) throw new SourceError('unsupported', 'FRR does not report their number');
    if (count > MAX_ADVERTISED)
      throw new SourceError('unsupported', `a provider gets more than ${MAX_ADVERTISED} prefixes`);
    const command = showAdvertisedRoutes(instance.vrf, afi, peer.name);
    const isSmall = (instance.ribCount ?? 0) <= SMALL_RIB_COUNT;
    const fingerprint = [count, peer.established, isSmall && instance.tableVersion].join();
    const maxAgeMs = isSmall ? this.#router.maxAges.defaultMs : LARGE_TABLE_AGE_MS;
    const [cached, readAt] = [this.#cache.get(command.text), this.#now()];
    if (cached?.fingerprint === fingerprint && readAt - cached.readAt < maxAgeMs) return cached.paths;
    const paths = parseAdvertised(await this.#router.readJson(command, signal, count * ADVERTISED_BYTES_PER_ROUTE));
    this.#cache.set(command.text, { fingerprint, readAt, paths });
    return paths;
  }
}

/** A reply with only a `warning` does not mean that nothing is advertised. @throws SourceError protocol */
function parseAdvertised(json: unknown): AsPaths {
  const routes = readObject(json, 'the reply')['advertisedRoutes'];
  if (routes === undefined) throw new SourceError('protocol', `FRR lists no advertised routes: ${excerpt(json)}`);
  return new Map(
    Object.entries(readObject(routes, 'advertisedRoutes')).map(([prefix, route]) => {
      // The AS numbers in parentheses belong to the router's own confederation.
      const numbers =
        textIn(route, 'path')
          ?.replace(/^\([^)]*\)/, '')
          .match(/[\d.]+/g) ?? [];
      return [prefix, numbers.flatMap((as) => asnIn({ as }, 'as') ?? [])];
    }),
  );
}
