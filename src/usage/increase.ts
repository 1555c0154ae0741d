/** The use within a shorter gap, such as a restart of rackwatch, is counted. It belongs to about the right hour. */
const MAX_GAP_MS = 600_000;

const MAX_CLOCK_OFFSET_MS = 5000;

interface Reading {
  readonly atMs: number;
  readonly total: number;
}

/** How much a counter of an instance has grown. Unlike its rate, this is exact across restarts. */
export class Increase {
  /** Since the archive has last taken it. */
  amount = 0;
  last: Reading | undefined;
  /** A first reading. It counts as a whole if the instance has just started, which its list can show later. */
  #unclaimed: Reading | undefined;

  /** @param startedAtMs of the instance */
  add(reading: Reading, startedAtMs: number): void {
    const { last } = this;
    if (last && reading.total >= last.total && reading.atMs - last.atMs <= MAX_GAP_MS)
      this.amount += reading.total - last.total;
    else this.#unclaimed = reading;
    this.last = reading;
    if (!this.#unclaimed) return;
    const ageMs = this.#unclaimed.atMs - startedAtMs;
    if (ageMs < -MAX_CLOCK_OFFSET_MS || ageMs > MAX_GAP_MS) return;
    this.amount += this.#unclaimed.total;
    this.#unclaimed = undefined;
  }
}
