import { MINUTE_MS } from '../../engine/units.ts';

/* A few values of one series, spread over a window, and what follows from them. */

export interface Reading {
  readonly atMs: number;
  readonly value: number;
}

const DEFAULT_COUNT = 8;

/** Sources are read at least once a minute, so a shorter span may have only one value. */
const MIN_SPAN_MS = MINUTE_MS;

/** Adds the current value. It replaces the last one, unless that is far enough from the one before. */
export function withReading(
  readings: readonly Reading[],
  current: Reading,
  { readingCount = DEFAULT_COUNT, windowMinutes }: { readonly readingCount?: number; readonly windowMinutes: number },
): readonly Reading[] {
  const windowMs = windowMinutes * MINUTE_MS;
  const lastGapMs = (readings.at(-1)?.atMs ?? 0) - (readings.at(-2)?.atMs ?? Number.NEGATIVE_INFINITY);
  const earlier = lastGapMs < windowMs / readingCount ? readings.slice(0, -1) : readings;
  const recent = earlier.filter(({ atMs }) => current.atMs - atMs <= windowMs);
  // With reads that are further apart than the window, the last two still give a rate.
  return [...(recent.length > 0 ? recent : readings.slice(-1)), current];
}

export const spanMsOf = (readings: readonly Reading[] = []): number =>
  (readings.at(-1)?.atMs ?? 0) - (readings[0]?.atMs ?? 0);

export const hasRate = (readings?: readonly Reading[]): boolean => spanMsOf(readings) >= MIN_SPAN_MS;

/** The increase of a counter per second, or 0 without enough readings. After a reset, it has counted from 0. */
export function rateOf(readings: readonly Reading[] = []): number {
  if (!hasRate(readings)) return 0;
  let increase = 0;
  for (const [index, { value }] of readings.entries()) {
    const before = readings[index - 1]?.value ?? value;
    increase += value < before ? value : value - before;
  }
  return (1000 * increase) / spanMsOf(readings);
}

/** 0 without values. */
export function medianOf(values: readonly number[]): number {
  const sorted = values.toSorted((a, b) => a - b);
  const middle = (sorted.length - 1) / 2;
  return ((sorted[Math.floor(middle)] ?? 0) + (sorted[Math.ceil(middle)] ?? 0)) / 2;
}

/** The value of the line of least squares at that time. */
export function predict(readings: readonly Reading[], atMs: number): number {
  const mean = (of: (reading: Reading) => number) => readings.reduce((sum, one) => sum + of(one), 0) / readings.length;
  const meanAtMs = mean((reading) => reading.atMs);
  const meanValue = mean(({ value }) => value);
  const variance = mean((reading) => (reading.atMs - meanAtMs) ** 2);
  const slope = mean((reading) => (reading.atMs - meanAtMs) * (reading.value - meanValue)) / variance;
  return meanValue + (slope || 0) * (atMs - meanAtMs);
}
