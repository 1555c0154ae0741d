import type { Period } from '../../archive/calendar.ts';
import { keyOfSubject, type UptimeByDay } from '../../archive/uptime.ts';
import type { Observation } from '../../archive/uptime-recorder.ts';
import { isGap } from '../../usage/series.ts';
import type { Availability } from '../incidents/states/availability.ts';

export type Observed = Observation & Pick<Availability, 'faults'>;

/** The time since the previous result, which has held until now. The period is empty if that is too long ago. */
export interface Interval extends Period {
  /** The end of the last time without results. */
  readonly resumedAtMs?: number;
  /** What clients have at its end. */
  readonly observations: readonly Observed[];
}

/** @param newNames of instances, by their old ones */
export function withNewNames(all: readonly Observed[], newNames?: ReadonlyMap<string, string>): readonly Observed[] {
  if (!newNames?.size) return all;
  const taken = new Set(newNames.values());
  return all
    .filter(({ kind, name }) => kind !== 'instance' || newNames.has(name) || !taken.has(name))
    .map((item) => (item.kind === 'instance' ? { ...item, name: newNames.get(item.name) ?? item.name } : item));
}

/** Turns the availability at each result into intervals. */
export class Intervals {
  /** Those of the last result. */
  observations: readonly Observed[] = [];
  #lastMs: number | undefined;
  #resumedAtMs = 0;
  /** Several, because late results come between the scrapes, and would hide their interval. */
  #lengthsMs: readonly number[] = [];
  /** By subject: how long its fault had waited for its confirmation at the last result. */
  #waitingMs = new Map<string, number>();
  /** The instances that were stopped before the restart, until they are read. A dead server does not affect them. */
  readonly #stopped = new Set<string>();

  isContinuous(nowMs: number): boolean {
    // A single pause is not the usual interval.
    const [longestMs = 0, usualMs = longestMs] = this.#lengthsMs.toSorted((a, b) => b - a);
    return this.#lastMs !== undefined && !isGap(nowMs - this.#lastMs, usualMs);
  }

  restore(uptime: UptimeByDay): void {
    for (const subject of uptime.subjects) {
      const { down, stopped, up } = uptime.of(subject);
      if (subject.kind === 'instance' && stopped > 0 && up + down === 0) this.#stopped.add(keyOfSubject(subject));
    }
  }

  /** The time until the next result has no data. */
  interrupt(): void {
    this.#lastMs = undefined;
  }

  next(all: readonly Availability[], nowMs: number): Interval {
    const lastMs = this.#lastMs ?? nowMs;
    const [fromMs, toMs] = [Math.round(this.isContinuous(nowMs) ? lastMs : nowMs), Math.round(nowMs)];
    if (!this.isContinuous(nowMs)) this.#resumedAtMs = toMs;
    if (nowMs > lastMs && !isGap(nowMs - lastMs, 0)) this.#lengthsMs = [...this.#lengthsMs.slice(-15), nowMs - lastMs];
    this.#lastMs = nowMs;
    const waitingMs = this.#waitingMs;
    this.#waitingMs = new Map();
    this.observations = all.map((subjectState): Observed => {
      const { condition } = subjectState;
      const key = keyOfSubject(subjectState);
      if (condition === 'up' || condition === 'stopped') {
        this.#stopped.delete(key);
        return { ...subjectState, condition };
      }
      const hasOwnFault = subjectState.faults?.some(({ cause, subject }) => subject.kind === 'instance' && !cause);
      if (!hasOwnFault && this.#stopped.has(key)) return { ...subjectState, condition: 'stopped', faults: [] };
      const waitedMs = waitingMs.get(key);
      const earlierMs = waitedMs === undefined ? 0 : waitedMs + toMs - fromMs;
      if (condition !== 'unconfirmed') return { ...subjectState, condition, earlierMs };
      this.#waitingMs.set(key, earlierMs);
      return { ...subjectState, condition: 'unknown', faults: [] };
    });
    return { fromMs, toMs, resumedAtMs: this.#resumedAtMs, observations: this.observations };
  }
}
