/** Number of remembered intervals. Several Prometheus servers cause irregular ones, of which the longest counts. */
const MAX_INTERVALS = 4;

/** A scrape counts as missed after this many of its intervals, even if the data is about to expire. */
const MIN_INTERVALS_TO_WAIT = 1.25;

/** Learns the interval at which a target is scraped. Times are in milliseconds of the monotonic clock. */
export class ScrapeHistory {
  readonly #staleAfterMs: number;
  readonly #intervals: number[] = [];
  #lastAt: number | undefined;

  constructor(staleAfterMs: number) {
    this.#staleAfterMs = staleAfterMs;
  }

  add(now: number): void {
    const intervalMs = now - (this.#lastAt ?? Number.NEGATIVE_INFINITY);
    this.#lastAt = now;
    // Scrapes at longer intervals cannot keep the data current, and an outage of Prometheus is no interval.
    if (intervalMs >= this.#staleAfterMs) return;
    if (this.#intervals.push(intervalMs) > MAX_INTERVALS) this.#intervals.shift();
  }

  /**
   * Whether another scrape is to be expected. That ends after two intervals without one, or earlier if the next read
   * would otherwise come too late for `stale_after`.
   * @param pollMs interval at which the caller asks
   */
  expectsScrape(now: number, pollMs: number): boolean {
    if (this.#lastAt === undefined) return false;
    const intervalMs = Math.max(0, ...this.#intervals);
    const waitMs = Math.min(2 * Math.max(intervalMs, pollMs), this.#staleAfterMs - 2 * pollMs);
    return now - this.#lastAt < Math.max(waitMs, MIN_INTERVALS_TO_WAIT * intervalMs);
  }
}
