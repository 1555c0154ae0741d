/** The use within a shorter gap, such as a restart of rackwatch, is counted. It belongs to about the right hour. */
const MAX_GAP_MS = 600_000;

const MAX_CLOCK_OFFSET_MS = 5000;

/** The server caches its metrics, so a reading can still be that of the previous run. */
const MAX_CACHE_MS = 15_000;

export interface Totals {
  /** Since the start of the instance. */
  readonly total: number;
  /** The total of a `SteadyCounter`, which no new device makes jump. It means nothing to another process. */
  readonly steady?: number | undefined;
}

interface Reading extends Totals {
  readonly atMs: number;
}

const riseOf = (last: Totals, { steady = -1, total }: Totals): number =>
  last.steady !== undefined && steady >= last.steady ? steady - last.steady : total - last.total;

/** How much a counter of an instance has grown. Unlike its rate, this is exact across restarts. */
export class Increase {
  /** Since the archive has last taken it. */
  amount = 0;
  last: Reading | undefined;
  /** A first reading. It counts as a whole if the instance has just started, which its list can show later. */
  #unclaimed: (Reading & { readonly afterMs: number }) | undefined;

  /** @param startedAtMs of the instance */
  add(reading: Reading, startedAtMs: number): void {
    const { last } = this;
    if (last && reading.total >= last.total && reading.atMs - last.atMs <= MAX_GAP_MS)
      this.amount += riseOf(last, reading);
    else this.#unclaimed = { ...reading, afterMs: last?.atMs ?? Number.NEGATIVE_INFINITY };
    this.last = reading;
    if (!this.#unclaimed || startedAtMs < this.#unclaimed.afterMs - MAX_CACHE_MS) return;
    const ageMs = this.#unclaimed.atMs - startedAtMs;
    if (ageMs < -MAX_CLOCK_OFFSET_MS || ageMs > MAX_GAP_MS) return;
    this.amount += this.#unclaimed.total;
    this.#unclaimed = undefined;
  }
}
