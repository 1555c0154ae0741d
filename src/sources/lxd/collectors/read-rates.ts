/** Longer than a burst of reads, and than the time for which the server caches its metrics. */
const WINDOW_MS = 120_000;

interface Measurement {
  readonly atMs: number;
  readonly bytes: number;
  readonly rate?: number;
}

/** Derives the read rates of the instances of a member from their counters. */
export class ReadRates {
  #last: ReadonlyMap<string, Measurement> = new Map();

  /** Forgets the instances that are not in `counters`. */
  update(counters: ReadonlyMap<string, number>, atMs: number): void {
    this.#last = new Map([...counters].map(([name, bytes]) => [name, measure(this.#last.get(name), bytes, atMs)]));
  }

  /** In bytes per second, for the last complete window. */
  of(name: string): number | undefined {
    return this.#last.get(name)?.rate;
  }
}

function measure(last: Measurement | undefined, bytes: number, atMs: number): Measurement {
  // The counter starts again when the instance restarts.
  if (!last || bytes < last.bytes) return { atMs, bytes };
  if (atMs - last.atMs < WINDOW_MS) return last;
  return { atMs, bytes, rate: (1000 * (bytes - last.bytes)) / (atMs - last.atMs) };
}
