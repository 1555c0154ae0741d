import { sum } from '../engine/lists.ts';
import { HOUR_MS, MINUTE_MS } from '../engine/units.ts';
import type { Trace } from '../usage/ring.ts';
import type { Period } from './calendar.ts';

/** Steps of equal length. */
export interface Grid {
  readonly fromMs: number;
  readonly stepMs: number;
  readonly steps: number;
}

/** The grid whose last step contains `nowMs`. */
export const gridUntil = ({ stepMs, steps }: Omit<Grid, 'fromMs'>, nowMs: number): Grid => ({
  fromMs: (Math.floor(nowMs / stepMs) - steps + 1) * stepMs,
  stepMs,
  steps,
});

export const periodOf = ({ fromMs, stepMs, steps }: Grid): Period => ({ fromMs, toMs: fromMs + steps * stepMs });

/** The mean of a value within a period. */
export interface Mean {
  readonly value: number;
  /** From the first minute without a value to the end of the last, counted from the start of the period. */
  readonly gap?: readonly [from: number, to: number] | undefined;
  /** For the usage of an instance: the value times seconds, if a gap or a short period hides it. */
  readonly amount?: number | undefined;
}

/** Undefined if all minutes are unknown. */
export function meanOf(minutes: Float32Array): Mean | undefined {
  const known = minutes.filter(Number.isFinite);
  if (known.length === 0) return undefined;
  const value = sum(known) / known.length;
  const first = minutes.findIndex(Number.isNaN);
  return first < 0 ? { value } : { value, gap: [first, minutes.findLastIndex(Number.isNaN) + 1] };
}

/** A line is interrupted at a step of which less is known. */
const MIN_KNOWN_SHARE = 0.9;

/** Collects the means of one value in the steps of a grid. */
export class Means {
  readonly #grid: Grid;
  readonly #sums: Float64Array;
  readonly #knownMs: Float64Array;

  /** @param earlier is copied */
  constructor(grid: Grid, earlier?: Means) {
    this.#grid = grid;
    this.#sums = earlier ? earlier.#sums.slice() : new Float64Array(grid.steps);
    this.#knownMs = earlier ? earlier.#knownMs.slice() : new Float64Array(grid.steps);
  }

  add({ fromMs, toMs }: Period, { gap, value }: Mean): void {
    if (!gap) return void this.#add(fromMs, toMs, value);
    this.#add(fromMs, fromMs + gap[0] * MINUTE_MS, value);
    this.#add(fromMs + gap[1] * MINUTE_MS, toMs, value);
    // The value may only have been known at some time between the ends of the gap.
    if (toMs - fromMs <= this.#grid.stepMs) this.#add(fromMs, fromMs + 1, value);
  }

  /** The sum of each value times the hours for which it applied. */
  get integral(): number {
    return sum(this.#sums) / HOUR_MS;
  }

  get knownMs(): number {
    return sum(this.#knownMs);
  }

  /** Over the time in which the value was known. */
  get mean(): number | undefined {
    const { knownMs } = this;
    return knownMs > 0 ? sum(this.#sums) / knownMs : undefined;
  }

  toTrace(): Trace {
    const { stepMs, steps } = this.#grid;
    const [values, breaks] = [new Float32Array(steps), [] as number[]];
    for (let step = 0; step < steps; step++) {
      const knownMs = this.#knownMs[step] as number;
      values[step] = (this.#sums[step] as number) / knownMs;
      // The last step has not ended yet.
      if (knownMs > 0 && knownMs < MIN_KNOWN_SHARE * stepMs && step < steps - 1) breaks.push(step);
    }
    return { values, breaks };
  }

  #add(fromMs: number, toMs: number, value: number): void {
    const { fromMs: startMs, stepMs, steps } = this.#grid;
    for (let step = Math.max(0, Math.floor((fromMs - startMs) / stepMs)); step < steps; step++) {
      const atMs = startMs + step * stepMs;
      const ms = Math.min(toMs, atMs + stepMs) - Math.max(fromMs, atMs);
      if (ms <= 0) return;
      this.#sums[step] = (this.#sums[step] as number) + ms * value;
      this.#knownMs[step] = (this.#knownMs[step] as number) + ms;
    }
  }
}
