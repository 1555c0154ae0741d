import type { Clock } from '../../src/engine/clock.ts';

/** A clock whose wall and monotonic time are the result of a function. */
export const clockOf = (read: () => number): Clock => ({ now: read, monotonic: read });
