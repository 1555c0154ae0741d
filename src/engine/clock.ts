/** Milliseconds since the epoch. It can step, so it is for display, stored times and the times of other systems. */
export type WallMs = number & { readonly clock?: 'wall' };

/** Milliseconds since an arbitrary moment, for ages, intervals and deadlines. A `WallMs` is not assignable to it. */
export type MonotonicMs = number & { readonly clock?: 'monotonic' };

/** Injected, so that tests control the time. */
export interface Clock {
  now(): WallMs;
  monotonic(): MonotonicMs;
}

export type WallClock = Pick<Clock, 'now'>;

export const systemClock: Clock = { now: () => Date.now(), monotonic: () => performance.now() };

/** The two times are not read at the same instant, so a smaller change of their difference is no step. */
const MIN_STEP_MS = 1000;

const offsets = new WeakMap<Clock, number>();

/** Wall time minus monotonic time. The result only changes when the wall clock steps, and by as much. */
export function wallOffset(clock: Clock): number {
  const [known, offset] = [offsets.get(clock), Math.round(clock.now() - clock.monotonic())];
  if (known !== undefined && Math.abs(offset - known) < MIN_STEP_MS) return known;
  offsets.set(clock, offset);
  return offset;
}

/** The time that the wall clock would have shown, had it always been set as it is now. Convert late, and do not keep it. */
export const toWall = (clock: Clock, atMs: MonotonicMs): WallMs => Math.round(atMs) + wallOffset(clock);

/** Maximum delay of setTimeout. Node replaces a larger delay with 1 ms. */
const MAX_TIMER_MS = 2 ** 31 - 1;

/** Keeps the process alive. Unlike `node:timers/promises`, it follows the simulated time of tests. */
export const sleep = (ms: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, ms));

/** Resolves after `ms`, or as soon as `signal` aborts. Never rejects and never keeps the process alive. */
export function delay(ms: number, signal?: AbortSignal): Promise<void> {
  return new Promise((resolve) => {
    if (signal?.aborted) return resolve();
    const done = () => {
      clearTimeout(timer);
      signal?.removeEventListener('abort', done);
      resolve();
    };
    const timer = setTimeout(done, Math.min(Math.max(0, ms), MAX_TIMER_MS));
    timer.unref();
    signal?.addEventListener('abort', done, { once: true });
  });
}

/** The result of `work`, or undefined if it takes longer than `ms`. Does not stop the work or keep the process alive. */
export function waitAtMost<T>(work: Promise<T>, ms: number): Promise<T | undefined> {
  return new Promise((resolve, reject) => {
    const timer = setTimeout(resolve, Math.min(ms, MAX_TIMER_MS), undefined).unref();
    work.then(resolve, reject).finally(() => clearTimeout(timer));
  });
}

/** Converts a time from before a step of the wall clock to the new clock. */
export type ShiftTime = (atMs: number) => number;
