import { type RangeInMemory, Ring, type Trace } from './ring.ts';

/** Readings that are further apart than this, and than twice their usual interval, have a gap between them. */
const MAX_INTERVAL_MS = 200_000;

/** LXD and Ceph cache their counters for up to 15 s, so a rate needs a longer window. */
const MIN_WINDOW_MS = 10_000;
const WINDOW_MS = 45_000;

/** @param previousMs the interval before this one, or 0 if there was none */
export function isGap(intervalMs: number, previousMs: number): boolean {
  const limitMs = previousMs === 0 ? 5 * MAX_INTERVAL_MS : 2 * Math.min(previousMs, 5 * MAX_INTERVAL_MS);
  return intervalMs < 0 || intervalMs > Math.max(MAX_INTERVAL_MS, limitMs);
}

export interface CounterReading {
  readonly atMs: number;
  readonly total: number;
  /** Number of counters that `total` adds up. If it changes, the difference of two totals is meaningless. */
  readonly parts: number;
  /** A second counter by whose increase that of `total` is divided, instead of by the time. */
  readonly per?: number | undefined;
}

/** One value of one thing. */
export class Series {
  /** NaN while the value is unknown. */
  current = Number.NaN;
  /** The recording that has last provided the value. */
  round = 0;
  /** Time of the last reading. */
  atMs = 0;
  readonly createdAtMs: number;
  #intervalMs = 0;
  #ring: Ring | undefined;
  /** A rate is the increase since `#older`. `#newer` takes its place when it is old enough. */
  #older: CounterReading | undefined;
  #newer: CounterReading | undefined;
  #lastTotal = 0;

  constructor(hasGraph: boolean, createdAtMs = 0) {
    this.createdAtMs = createdAtMs;
    this.#ring = hasGraph ? new Ring() : undefined;
  }

  set(atMs: number, value: number): void {
    this.#advance(atMs);
    this.#write(value);
  }

  /** Sets the value to the rate of a counter. It is unknown until the next reading if the counter was reset. */
  count(reading: CounterReading): void {
    const { atMs, parts, per, total } = reading;
    this.#advance(atMs);
    if (total < this.#lastTotal || parts !== this.#newer?.parts) this.interrupt();
    this.#lastTotal = total;
    if (!this.#newer || atMs - this.#newer.atMs >= WINDOW_MS) [this.#older, this.#newer] = [this.#newer, reading];
    const start = this.#older ?? this.#newer;
    if (atMs - start.atMs < MIN_WINDOW_MS) return;
    const divisor = per === undefined ? (atMs - start.atMs) / 1000 : per - (start.per ?? 0);
    this.#write(divisor > 0 ? (total - start.total) / divisor : Number.NaN);
  }

  /** The value is unknown from now on. */
  interrupt(): void {
    this.current = Number.NaN;
    this.#older = undefined;
    this.#newer = undefined;
  }

  trace(range: RangeInMemory, nowMs: number, buffer?: Float32Array): Trace | undefined {
    return this.#ring?.read(range, nowMs, this.current, buffer);
  }

  /** Replaces the past by the values of earlier minutes, oldest first. The last one is that of the last reading. */
  restore(minutes: ArrayLike<number>): void {
    if (!this.#ring) return;
    this.#ring = new Ring();
    for (let i = 0; i < minutes.length; i++) {
      const value = minutes[i] as number;
      const atMs = this.atMs - (minutes.length - 1 - i) * 60_000;
      if (!Number.isNaN(value)) this.#ring.write(atMs, value, !Number.isNaN(minutes[i - 1]));
    }
  }

  #advance(atMs: number): void {
    const intervalMs = atMs - this.atMs;
    if (isGap(intervalMs, this.#intervalMs)) this.interrupt();
    this.#intervalMs = this.atMs === 0 ? 0 : intervalMs;
    this.atMs = atMs;
  }

  #write(value: number): void {
    if (!Number.isNaN(value)) this.#ring?.write(this.atMs, value, !Number.isNaN(this.current));
    this.current = value;
  }
}
