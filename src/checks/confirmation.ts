import type { DatedFinding, Fault, Finding } from './finding.ts';

/** The fault is `info` until it has lasted. For a condition that is normal for a while, such as a session without routes just after it was established. */
export const ifItLasts = (afterMs: number): Pick<Fault, 'confirmation'> => ({
  confirmation: { afterMs, state: 'info' },
});

/** Distinguishes another read from the same one, whose time is only known within some milliseconds. */
const NEXT_READ_MS = 200;

/**
 * The fault is `unknown` until a later read finds it again. For a fault that rests on a timeout.
 * @param ageSeconds age of the target's data
 * @param cachedMs how long the source reuses the result
 */
export const ifItRepeats = (ageSeconds = 0, cachedMs = 0): Pick<Fault, 'confirmation'> => ({
  confirmation: { afterMs: cachedMs + NEXT_READ_MS, state: 'unknown', ageSeconds },
});

/** Lowers the state of a fault that is not confirmed yet. @param previous the same finding in the last verdict */
export function confirm<F extends Finding>(fault: F, previous: DatedFinding | undefined, nowMs: number): F {
  const { confirmation } = fault;
  if (!confirmation || (previous && !previous.isUnconfirmed)) return fault;
  const { afterMs, ageSeconds = 0, state } = confirmation;
  if (nowMs - 1000 * ageSeconds - (previous?.sinceMs ?? nowMs) >= afterMs) return fault;
  const { affectsAll: _, brief: __, ...rest } = fault;
  return { ...rest, state, isUnconfirmed: true, text: `${fault.text} (not confirmed yet)` } as F;
}
