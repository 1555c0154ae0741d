import { type Period, unite } from '../../archive/calendar.ts';
import type { Renames } from '../../archive/renames.ts';
import type { VerdictState } from '../../checks/framework/finding.ts';
import { timing } from '../../model/timing.ts';
import type { Affected } from './affected.ts';
import type { Interval } from './intervals.ts';

/** An incident or a maintenance, as it was at its worst. */
export interface LogEntry {
  /** The check and the thing of its cause. */
  readonly check: string;
  readonly thing: string;
  readonly cause: string;
  readonly worstEffect?: string | undefined;
  readonly state: VerdictState;
  readonly isMaintenance: boolean;
  /** Number of its findings. */
  readonly size: number;
  readonly fromMs: number;
  /** Absent while it lasts. */
  readonly toMs?: number | undefined;
  /** When clients had lost something. Earlier releases did not record it; see `outagesOf`. */
  readonly outages?: readonly Period[] | undefined;
  readonly affected?: readonly Affected[] | undefined;
  /** It has only concerned instances in their first day. Such entries have their own limits. */
  readonly isYoung?: true | undefined;
  /** While it lasts: the keys of its causes, by which a restarted process recognises it. */
  readonly causeKeys?: readonly string[] | undefined;
  /** While it lasts: its server was known to be offline or powered off. */
  readonly wasServerDown?: true | undefined;
}

export const outagesOf = ({ fromMs, outages, state, toMs }: Omit<LogEntry, 'size'>, nowMs: number): readonly Period[] =>
  outages ?? (state === 'broken' ? [{ fromMs, toMs: toMs ?? nowMs }] : []);

/** With the present names of the instances that it has affected. */
export function followRenames(entry: LogEntry, renames: Renames): LogEntry {
  if (!entry.affected?.some(({ fromMs }) => fromMs < renames.latestMs)) return entry;
  const follow = (loss: Affected): Affected =>
    loss.kind === 'instance' ? { ...loss, names: loss.names.map((name) => renames.follow(name, loss.fromMs)) } : loss;
  return { ...entry, affected: entry.affected.map(follow) };
}

/** After a step of the clock, an outage can be older than the start of its entry. */
export const hasLastedIn = (entry: LogEntry, period: Period): boolean =>
  [entry, ...(entry.outages ?? [])].some(
    ({ fromMs, toMs = period.toMs }) => fromMs < period.toMs && toMs >= period.fromMs,
  );

/** A step forward is a gap: the outages so far stay beside the ended ones and the uptime of their time. */
export function shiftEntry(entry: LogEntry, stepMs: number): LogEntry {
  if (stepMs > 0) return { ...entry, fromMs: entry.fromMs + stepMs };
  const shift = (atMs: number) => Math.max(0, atMs + stepMs);
  return {
    ...entry,
    fromMs: shift(entry.fromMs),
    outages: entry.outages?.map(({ fromMs, toMs }) => ({ fromMs: shift(fromMs), toMs: shift(toMs) })),
    affected: entry.affected?.map((loss) => ({ ...loss, fromMs: shift(loss.fromMs), toMs: shift(loss.toMs) })),
  };
}

/** For each further outage of an incident, the two closest ones become one. */
const MAX_OUTAGES = 100;

/**
 * An outage lasts until the first result without it. Time without results is no part of it.
 * @param sinceMs the start of the outage that the present result shows, if it shows one
 */
export function extendOutages(
  { entry, wasOutage }: { readonly entry: LogEntry; readonly wasOutage?: boolean },
  { fromMs, resumedAtMs = 0, toMs }: Interval,
  sinceMs?: number,
): LogEntry['outages'] {
  const periods = [...(entry.outages ?? [])];
  if (wasOutage && toMs > fromMs) periods.push({ fromMs, toMs });
  if (sinceMs !== undefined) {
    // The first effects of an outage are seen before it is confirmed.
    const isFromStart =
      entry.state === 'broken' || (!entry.isMaintenance && toMs - entry.fromMs <= timing.finding.sameEvent);
    const startMs = periods.length === 0 && isFromStart ? Math.max(entry.fromMs, resumedAtMs) : toMs;
    periods.push({ fromMs: Math.min(startMs, sinceMs), toMs });
  }
  if (periods.length === 0) return undefined;
  const outages = unite(periods);
  return outages.length > MAX_OUTAGES ? [...joinClosest(outages.slice(0, -1)), ...outages.slice(-1)] : outages;
}

/** The later outage moves to the end of the earlier one, so the time between them does not count. */
function joinClosest(outages: readonly Period[]): readonly Period[] {
  const gaps = outages.slice(1).map(({ fromMs }, index) => fromMs - (outages[index] as Period).toMs);
  const gapMs = Math.min(...gaps);
  const index = gaps.indexOf(gapMs);
  const [earlier, later] = outages.slice(index) as [Period, Period];
  return outages.toSpliced(index, 2, { fromMs: earlier.fromMs, toMs: later.toMs - gapMs });
}
