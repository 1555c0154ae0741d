import type { MonotonicMs } from '../../engine/clock.ts';
import { MAX_CHANGE_DELAY_MS } from './facts.ts';

/**
 * Measures how long work has been waiting for a daemon that makes no progress. Work that remains although the daemon
 * has done other work since was rejected, and does not count.
 */
export class StallTimer {
  /** When each item was first seen waiting; undefined for rejected items. */
  #sinceMs = new Map<string, number | undefined>();

  /** Returns the items that count, and since when the oldest one has been waiting. */
  update(waiting: readonly string[], hasProgressed: boolean, nowMs: MonotonicMs) {
    const previous = this.#sinceMs;
    const sinceOf = (item: string) => (!previous.has(item) ? nowMs : hasProgressed ? undefined : previous.get(item));
    this.#sinceMs = new Map(waiting.map((item) => [item, sinceOf(item)]));
    const times = [...this.#sinceMs.values()].filter((time) => time !== undefined);
    return {
      sinceMs: times.length === 0 ? undefined : times.reduce((a, b) => Math.min(a, b)),
      overdue: times.filter((time) => nowMs - time > MAX_CHANGE_DELAY_MS).length,
    };
  }
}
