import type { Clock } from '../../src/engine/clock.ts';

/** A clock that only changes on request. */
export interface ManualClock extends Clock {
  advance(ms: number): void;
  /** Changes only the wall time, as NTP does. */
  step(ms: number): void;
}

export function createClock(now = Date.UTC(2026, 8, 14, 12)): ManualClock {
  let at = now;
  let stepsMs = 0;
  return {
    now: () => at + stepsMs,
    step: (ms) => {
      stepsMs += ms;
    },
    monotonic: () => at,
    advance: (ms) => {
      at += ms;
    },
  };
}
