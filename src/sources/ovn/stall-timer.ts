import type { MonotonicMs } from '../../engine/clock.ts';
import { MAX_CHANGE_DELAY_MS } from './facts.ts';

/** Items by name, as they are stored: `waiting`, `overdue` or `rejected`. */
export type StoredWork = ReadonlyMap<string, string>;

/**
 * Measures how long work has been waiting for a daemon that makes no progress. Work that remains although the daemon
 * has done other work since was rejected, and does not count.
 */
export class StallTimer {
  /** When each item was first seen waiting; undefined for rejected items. */
  #sinceMs = new Map<string, number | undefined>();
  #stored: StoredWork;

  constructor(stored: StoredWork = new Map()) {
    this.#stored = stored;
  }

  toStored(nowMs: MonotonicMs): readonly (readonly [string, string])[] {
    return Array.from(this.#sinceMs, ([item, sinceMs]) => {
      if (sinceMs === undefined) return [item, 'rejected'];
      return [item, nowMs - sinceMs > MAX_CHANGE_DELAY_MS ? 'overdue' : 'waiting'];
    });
  }

  /** Returns the items that count, and since when the oldest one has been waiting. */
  update(waiting: readonly string[], hasProgressed: boolean, nowMs: MonotonicMs) {
    const previous = this.#sinceMs;
    for (const [item, state] of this.#stored)
      if (state !== 'waiting') previous.set(item, state === 'overdue' ? nowMs - MAX_CHANGE_DELAY_MS - 1000 : undefined);
    this.#stored = new Map();
    const sinceOf = (item: string) => (!previous.has(item) ? nowMs : hasProgressed ? undefined : previous.get(item));
    this.#sinceMs = new Map(waiting.map((item) => [item, sinceOf(item)]));
    const times = [...this.#sinceMs.values()].filter((time) => time !== undefined);
    return {
      sinceMs: times.length === 0 ? undefined : times.reduce((a, b) => Math.min(a, b)),
      overdue: times.filter((time) => nowMs - time > MAX_CHANGE_DELAY_MS).length,
    };
  }
}
