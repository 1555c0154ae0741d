import type { UsageFacts } from '../instance-facts.ts';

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

  /** Forgets the instances that are not in `usages`. */
  update(usages: readonly UsageFacts[], atMs: number): void {
    const measurements = new Map<string, Measurement>();
    for (const { name, project, readBytes } of usages) {
      const id = `${project}/${name}`;
      if (readBytes !== undefined) measurements.set(id, measure(this.#last.get(id), readBytes, atMs));
    }
    this.#last = measurements;
  }

  /** In bytes per second, for the last complete window. */
  of(name: string): number | undefined {
    return this.#last.get(name)?.rate;
  }
}

function measure(last: Measurement | undefined, bytes: number, atMs: number): Measurement {
  if (!last) return { atMs, bytes };
  if (atMs - last.atMs < WINDOW_MS) return last;
  return { atMs, bytes, rate: (1000 * (bytes - last.bytes)) / (atMs - last.atMs) };
}
