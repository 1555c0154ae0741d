import { setTimeout as sleep } from 'node:timers/promises';
import { SourceError } from '../../engine/errors.ts';

/** Collection counter of each manager that serves metrics; undefined if its page has no counter. */
export type Counters = ReadonlyMap<string, number | undefined>;

/** OSDs report their placement groups every 5 s (mgr_stats_period), and a collection takes less time than that. */
const SETTLE_MS = 5000;
/** Default `scrape_interval` of the prometheus module, for managers without a collection counter. */
const DEFAULT_INTERVAL_MS = 15_000;
const MIN_POLL_MS = 250;
const MAX_POLL_MS = 1000;

interface WaitOptions {
  readonly readCounters: () => Promise<Counters>;
  readonly now: () => number;
  readonly limitMs: number;
  readonly signal: AbortSignal;
}

/**
 * Waits until the managers serve metrics whose collection began after this call. The first new page may have been begun
 * earlier, so it only counts if the old one was still served after `SETTLE_MS`.
 * @throws SourceError `timeout` if there is no such page within `limitMs`
 */
export async function awaitNextCollection({ limitMs, now, readCounters, signal }: WaitOptions): Promise<void> {
  const startMs = now();
  const required = new Map<string, { readonly first: number; readonly next: number }>();
  for (let pollMs = MIN_POLL_MS; now() - startMs < limitMs; pollMs = Math.min(1.5 * pollMs, MAX_POLL_MS)) {
    const elapsedMs = now() - startMs;
    const states = [...(await readCounters())].map(([manager, count]) => {
      if (count === undefined) return elapsedMs >= DEFAULT_INTERVAL_MS + SETTLE_MS;
      const known = required.get(manager);
      // A lower count means that the manager has restarted.
      const first = Math.min(known?.first ?? count, count);
      if (known && first === known.first && count > first) return count >= known.next;
      required.set(manager, { first, next: first + (elapsedMs >= SETTLE_MS ? 1 : 2) });
      return false;
    });
    // A manager that is cut off keeps serving its last page. The next cycle selects the one that collects.
    if (states.includes(true)) return;
    await sleep(pollMs, undefined, { signal });
  }
  throw new SourceError('timeout', `the managers have not collected new metrics within ${limitMs / 1000} s`);
}
