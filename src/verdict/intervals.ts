import type { Period } from '../archive/calendar.ts';
import { keyOfSubject } from '../archive/uptime.ts';
import type { Observation } from '../archive/uptime-recorder.ts';
import { isGap } from '../usage/series.ts';
import type { Availability } from './states/availability.ts';

/** What clients had since the previous result. The period is empty if that is too long ago. */
export interface Interval extends Period {
  readonly observations: readonly (Observation & Pick<Availability, 'faults'>)[];
}

/** Turns the availability at each result into intervals. */
export class Intervals {
  #lastMs: number | undefined;
  /** Several, because late results come between the scrapes, and would hide their interval. */
  #lengthsMs: readonly number[] = [];
  /** By subject: how long its fault has waited for its confirmation. */
  #waitingMs = new Map<string, number>();
  /** The instances that were stopped at their last read. A server that fails does not affect them. */
  #stopped = new Set<string>();

  isContinuous(nowMs: number): boolean {
    return this.#lastMs !== undefined && !isGap(nowMs - this.#lastMs, Math.max(0, ...this.#lengthsMs));
  }

  /** The time until the next result has no data. */
  interrupt(): void {
    this.#lastMs = undefined;
  }

  next(all: readonly Availability[], nowMs: number): Interval {
    const lastMs = this.#lastMs ?? nowMs;
    const [fromMs, toMs] = [Math.round(this.isContinuous(nowMs) ? lastMs : nowMs), Math.round(nowMs)];
    this.#lengthsMs = [...this.#lengthsMs.slice(-7), nowMs - lastMs];
    this.#lastMs = nowMs;
    const [waitingMs, stopped] = [this.#waitingMs, this.#stopped];
    [this.#waitingMs, this.#stopped] = [new Map(), new Set()];
    const observations = all.map((one): Interval['observations'][number] => {
      const { condition } = one;
      if (condition === 'up') return { ...one, condition };
      const key = keyOfSubject(one);
      if (condition === 'stopped' || (one.isUnread && stopped.has(key))) {
        this.#stopped.add(key);
        return { ...one, condition: 'stopped', faults: [] };
      }
      const earlierMs = waitingMs.get(key) ?? 0;
      if (condition !== 'unconfirmed') return { ...one, condition, earlierMs };
      this.#waitingMs.set(key, earlierMs + toMs - fromMs);
      return { ...one, condition: 'unknown', faults: [] };
    });
    return { fromMs, toMs, observations };
  }
}
