import { raceAbort } from '../../engine/abort.ts';
import { sleep } from '../../engine/clock.ts';
import { SourceError } from '../../engine/errors.ts';

/** Collection counter of each manager that serves metrics; undefined if its page has no counter. */
export type Counters = ReadonlyMap<string, number | undefined>;

/** OSDs report their placement groups to the manager every 5 s (mgr_stats_period). */
const SETTLE_MS = 6000;
/** This many collections take longer than `SETTLE_MS` even with a `scrape_interval` of one second. */
const SETTLE_COLLECTIONS = 8;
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
 * Waits until a manager serves metrics that it has collected after the OSDs have reported again. An earlier page can
 * show the new size of a pool together with the old states of its placement groups.
 * @throws SourceError `timeout` if there is no such page within `limitMs`
 */
export async function awaitNextCollection({ limitMs, now, readCounters, signal }: WaitOptions): Promise<void> {
  const startMs = now();
  const progress = new Map<string, Progress>();
  for (let pollMs = MIN_POLL_MS; now() - startMs < limitMs; pollMs = Math.min(1.5 * pollMs, MAX_POLL_MS)) {
    const elapsedMs = now() - startMs;
    const states = [...(await readCounters())].map(([manager, count]) => {
      if (count === undefined) return elapsedMs >= DEFAULT_INTERVAL_MS + SETTLE_MS;
      const next = advance(progress.get(manager), count, elapsedMs);
      progress.set(manager, next);
      return count >= next.required;
    });
    // A manager that is cut off keeps serving its last page. The next cycle selects the one that collects.
    if (states.includes(true)) return;
    await raceAbort(sleep(pollMs), signal);
  }
  throw new SourceError('timeout', `the managers have not collected new metrics within ${limitMs / 1000} s`);
}

interface Progress {
  readonly count: number;
  /** The first count whose page is new enough. */
  readonly required: number;
}

function advance(last: Progress | undefined, count: number, elapsedMs: number): Progress {
  // A lower count means that the manager has restarted.
  const required = last && count >= last.count ? last.required : count + SETTLE_COLLECTIONS;
  return { count, required: elapsedMs >= SETTLE_MS ? Math.min(required, count + 1) : required };
}
