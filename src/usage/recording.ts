import type { Totals } from './increase.ts';
import type { Measure } from './measures.ts';
import type { Sum } from './samples.ts';

/** Takes the values of one read of one target. A value that it does not get is unknown from then on. */
export interface Recording {
  /** Ignores an undefined value. */
  gauge(measure: Measure, id: string, value: number | undefined): void;
  /**
   * Returns the rate per second, or NaN while it is unknown.
   * @param per a second counter, for a mean such as the time per operation
   */
  counter(measure: Measure, id: string, sum: Readonly<Sum>, per?: number): number;
  /** Adds up a counter of an instance. @param startedAtMs when the counter began at 0 */
  increase(measure: Measure, id: string, totals: Totals, startedAtMs: number): void;
}

export function recordGauges(recording: Recording, measure: Measure, sums: ReadonlyMap<string, Sum>): void {
  for (const [id, { total }] of sums) recording.gauge(measure, id, total);
}

export function recordCounters(recording: Recording, measure: Measure, sums: ReadonlyMap<string, Sum>): void {
  for (const [id, sum] of sums) recording.counter(measure, id, sum);
}

/** Keys for `sumSamples`. */
export const byFirst = (labels: readonly string[]): string => labels[0] as string;
export const byPair = (labels: readonly string[]): string => `${labels[0]}/${labels[1]}`;
