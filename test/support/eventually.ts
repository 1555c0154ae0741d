import { vi } from 'vitest';
import { until as waitUntil } from './labs/lab.ts';

/** Long enough for a busy machine. */
const timeout = 300_000;

/** For operations that must succeed. It only ends those that hang. */
export const generousTimeout = (): AbortSignal => AbortSignal.timeout(timeout);

/**
 * Repeats a check until it passes, and returns its result.
 * @param interval in milliseconds; use a long one for expensive checks that wait for a timer
 */
export const eventually = <T>(check: () => T | Promise<T>, interval = 20): Promise<T> =>
  vi.waitFor(check, { timeout, interval });

/** Repeats a condition until it returns something truthy, and returns that. */
export const until: typeof waitUntil = (condition, waiting) =>
  waitUntil(condition, { timeoutMs: timeout, everyMs: 20, ...waiting });
