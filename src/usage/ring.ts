/** The periods that graphs show. */
export const ranges = {
  hour: { steps: 60, stepMs: 60_000 },
  day: { steps: 144, stepMs: 600_000 },
  week: { steps: 168, stepMs: 3_600_000 },
  month: { steps: 180, stepMs: 4 * 3_600_000 },
  year: { steps: 365, stepMs: 24 * 3_600_000 },
} as const;
export type RangeName = keyof typeof ranges;

/** The longer ones come from the archive. */
export type RangeInMemory = 'hour' | 'day';

export const isInMemory = (range: RangeName): range is RangeInMemory => range === 'hour' || range === 'day';

const { day, hour } = ranges;
const MINUTES_PER_STEP = day.stepMs / hour.stepMs;

/** The values of a period, oldest first. */
export interface Trace {
  /** NaN if a value is unknown. */
  readonly values: Float32Array;
  /** Indexes of values that follow a gap which is shorter than a step. */
  readonly breaks: readonly number[];
}

/** A step is unknown if no trace has a value. The sum has the breaks that all traces with a value share. */
export function sumTraces(traces: Iterable<Trace>, steps: number): Trace {
  const sums = new Float32Array(steps).fill(Number.NaN);
  const allBreaks = new Set<number>();
  const isJoined = new Uint8Array(steps);
  for (const { breaks, values } of traces) {
    for (const step of breaks) allBreaks.add(step);
    for (let step = 0; step < steps; step++) {
      const value = values[step] as number;
      if (Number.isNaN(value)) continue;
      sums[step] = (sums[step] || 0) + value;
      if (!isJoined[step] && !breaks.includes(step)) isJoined[step] = 1;
    }
  }
  return { values: sums, breaks: [...allBreaks].filter((step) => !isJoined[step]) };
}

/** The last hour of one value by minute, and its last day as means of ten minutes. Its size never changes. */
export class Ring {
  /** The minutes, followed by the steps of the day. */
  readonly #values = new Float32Array(hour.steps + day.steps).fill(Number.NaN);
  /** The newest minute that was written, counted from the epoch. */
  #minute = -1;
  /** Steps of the day in which values resumed after a gap. */
  #breaks: number[] | undefined;

  /** @param isContinuous whether the value also applies to the minutes since the previous one */
  write(atMs: number, value: number, isContinuous: boolean): void {
    const minute = Math.floor(atMs / hour.stepMs);
    // The clock was set back, or nothing of the past is recent enough.
    if (minute < this.#minute - 1 || minute - this.#minute > day.steps * MINUTES_PER_STEP) this.#clear(minute);
    else if (!isContinuous) this.#addBreak(stepOf(minute));
    // One minute stays empty, so that even the shortest interruption is visible.
    if (!isContinuous && minute - this.#minute <= 1) this.#setMinute(minute - 1, Number.NaN);
    for (let skipped = this.#minute + 1; skipped < minute; skipped++)
      this.#setMinute(skipped, isContinuous ? value : Number.NaN);
    this.#setMinute(Math.max(minute, this.#minute), value);
  }

  /** @param current the value that still applies after the last write; NaN if there is none */
  read(range: RangeInMemory, nowMs: number, current: number, buffer?: Float32Array): Trace {
    const { stepMs, steps } = ranges[range];
    const [offset, newest] = range === 'hour' ? [0, this.#minute] : [hour.steps, stepOf(this.#minute)];
    const first = Math.floor(nowMs / stepMs) - steps + 1;
    const values = buffer ?? new Float32Array(steps);
    for (let i = 0; i < steps; i++) {
      const step = first + i;
      if (step > newest) values[i] = current;
      else values[i] = step > newest - steps ? (this.#values[offset + (step % steps)] as number) : Number.NaN;
    }
    // The step in which a value became unknown would hide that until it ends.
    if (Number.isNaN(current)) values[steps - 1] = current;
    return { values, breaks: range === 'day' ? (this.#breaks ?? []).map((step) => step - first) : [] };
  }

  #clear(minute: number): void {
    this.#values.fill(Number.NaN);
    this.#breaks = undefined;
    this.#minute = minute;
  }

  #addBreak(step: number): void {
    this.#breaks = [...(this.#breaks ?? []).filter((other) => other > step - day.steps && other !== step), step];
  }

  #setMinute(minute: number, value: number): void {
    this.#values[minute % hour.steps] = value;
    if (minute < this.#minute) return;
    this.#minute = minute;
    let [sum, count] = [0, 0];
    for (let earlier = stepOf(minute) * MINUTES_PER_STEP; earlier <= minute; earlier++) {
      const known = this.#values[earlier % hour.steps] as number;
      if (Number.isNaN(known)) continue;
      sum += known;
      count++;
    }
    this.#values[hour.steps + (stepOf(minute) % day.steps)] = sum / count;
  }
}

const stepOf = (minute: number): number => Math.floor(minute / MINUTES_PER_STEP);
