import type { FactsView } from '../../engine/insight.ts';
import type { Loss } from '../../model/redundancy/survival/loss.ts';
import { timing } from '../../model/timing.ts';
import type { ProcessHealth } from '../../model/watching/process-health.ts';
import type { DatedFinding } from './finding.ts';
import { type Reading, withReading } from './readings.ts';

/* Tracks how values change between reads. A check declares a `counter`, and finds its result in `counts`. */

/**
 * @param keys identify the thing. The array may be reused
 * @param ageSeconds for `readings`: the time since the value was read. One that was not read again is no new reading
 */
type Visit = (keys: readonly string[], value: number | string | undefined, ageSeconds?: number) => void;

export interface CounterInput {
  readonly facts: FactsView;
  readonly losses?: readonly Loss[] | undefined;
  readonly process?: ProcessHealth | undefined;
  /** Visits the current samples of a metric, with the values of these labels as their keys. */
  samples(metric: string, labels: readonly string[], visit: Visit): void;
}

export interface Counter {
  /**
   * The first three are as in PromQL. With `increase`, a lower value means that the system has counted from 0 again.
   * `value` only keeps the last value. `readings` keeps some values of the window, for rates and trends.
   */
  readonly counts: 'changes' | 'increase' | 'resets' | 'value' | 'readings';
  readonly windowMinutes: number;
  /** The window ends with the last step instead of now, so the steps that led to the current value stay. */
  readonly endsAtLastStep?: true;
  /** How many `readings` the window has. */
  readonly readingCount?: number;
  /** All its counts are stored, because the window is too long to begin again after a restart. */
  readonly isStored?: true;
  /** rackwatch counts these events itself, so the value lacks those during its absence. */
  readonly isOfRackwatch?: true;
  read(input: CounterInput, visit: Visit): void;
  /** After an absence of rackwatch: whether the facts show that the thing has had no step within the window. */
  hasBeenQuiet?(keys: readonly string[], facts: FactsView, sinceMs: number): boolean;
  /** Whether findings of the last verdict explain the steps of a thing. Its count then begins anew. */
  isExplained?(keys: readonly string[], findings: readonly DatedFinding[]): boolean;
}

/** Times are in milliseconds since the epoch. */
export interface Count {
  readonly keys: readonly string[];
  readonly value: number | string;
  /** Since when it has this value, as far as rackwatch knows. */
  readonly sinceMs: number;
  /** The reads within the window that found a change or an increase, the oldest first. */
  readonly steps: readonly { readonly atMs: number; readonly size: number }[];
  /** The oldest first. The last one is the current value. */
  readonly readings?: readonly Reading[] | undefined;
  readonly unreadSinceMs?: number;
  /** It is from an earlier process, and has not been read since. */
  readonly isStored?: true;
}

export type Counts = ReadonlyMap<Counter, ReadonlyMap<string, Count>>;

export const countsOf = (counts: Counts, counter: Counter): readonly Count[] => [
  ...(counts.get(counter)?.values() ?? []),
];

export const idOfCount = (keys: readonly string[]): string => keys.join('\n');

export const totalOf = ({ steps }: Count): number => steps.reduce((total, { size }) => total + size, 0);

interface Present extends CounterInput {
  readonly nowMs: number;
  readonly findings: readonly DatedFinding[];
}

/** Adds the current values. The first value of a thing counts nothing, because its events may be old. */
export const advanceCounts = (previous: Counts, counters: readonly Counter[], present: Present): Counts =>
  new Map(counters.map((counter) => [counter, advance(previous.get(counter) ?? new Map(), counter, present)]));

function advance(previous: ReadonlyMap<string, Count>, counter: Counter, present: Present): ReadonlyMap<string, Count> {
  const { findings, nowMs } = present;
  const fromMs = nowMs - 60_000 * counter.windowMinutes;
  const next = new Map<string, Count>();
  counter.read(present, (keys, value, ageSeconds = 0) => {
    if (value === undefined) return;
    const id = idOfCount(keys);
    const known = previous.get(id);
    const last = known?.isStored && counter.hasBeenQuiet?.(keys, present.facts, fromMs) ? undefined : known;
    const count = last ? withValue(last, value, counter, nowMs) : { keys: [...keys], value, sinceMs: nowMs, steps: [] };
    if (counter.counts !== 'readings') return void next.set(id, count);
    const readings = last?.readings ?? [];
    const latest = readings.at(-1);
    const isSameRead = latest?.value === value && nowMs - 1000 * ageSeconds < latest.atMs + timing.finding.nextRead;
    const current = { atMs: nowMs, value: Number(value) };
    next.set(id, { ...count, readings: isSameRead ? readings : withReading(readings, current, counter) });
  });
  // What happens during a failed read shows in the next value.
  for (const [id, last] of previous)
    if (!next.has(id) && (last.unreadSinceMs ?? nowMs) > fromMs) next.set(id, { unreadSinceMs: nowMs, ...last });
  for (const [id, count] of next) {
    if (count.steps.length === 0) continue;
    const startMs = counter.endsAtLastStep ? fromMs - (nowMs - count.sinceMs) : fromMs;
    const steps = counter.isExplained?.(count.keys, findings) ? [] : count.steps.filter(({ atMs }) => atMs > startMs);
    next.set(id, { ...count, steps });
  }
  return next;
}

function withValue(last: Count, value: Count['value'], { counts }: Counter, nowMs: number): Count {
  const { keys, sinceMs, steps, unreadSinceMs } = last;
  if (value === last.value)
    return unreadSinceMs === undefined && !last.isStored ? last : { keys, value, sinceMs, steps };
  const increase = Number(value) - (value > last.value ? Number(last.value) : 0);
  const size = { changes: 1, increase, resets: Number(value < last.value), value: 0, readings: 0 }[counts];
  return { keys, value, sinceMs: nowMs, steps: size > 0 ? [...steps, { atMs: nowMs, size }] : steps };
}

export const shiftCount = ({ keys, readings, sinceMs, steps, value }: Count, stepMs: number): Count => ({
  keys,
  value,
  sinceMs: sinceMs + stepMs,
  steps: steps.map(({ atMs, size }) => ({ atMs: atMs + stepMs, size })),
  ...(readings && { readings: readings.map((reading) => ({ ...reading, atMs: reading.atMs + stepMs })) }),
});

/** Keeps the ages after a step of the wall clock. */
export function shiftCounts(counts: Counts, stepMs: number): Counts {
  const shifted = new Map<Counter, ReadonlyMap<string, Count>>();
  for (const [counter, countsById] of counts)
    shifted.set(counter, new Map([...countsById].map(([id, count]) => [id, shiftCount(count, stepMs)])));
  return shifted;
}
