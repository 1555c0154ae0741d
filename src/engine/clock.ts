/** Injected, so that tests control the time. */
export interface Clock {
  /** Wall time in milliseconds since the epoch. Only for timestamps, because it can jump. */
  now(): number;
  /** Milliseconds since an arbitrary moment. For ages, intervals and deadlines. */
  monotonic(): number;
}

export type WallClock = Pick<Clock, 'now'>;

export const systemClock: Clock = { now: () => Date.now(), monotonic: () => performance.now() };

/** Maximum delay of setTimeout. Node replaces a larger delay with 1 ms. */
const MAX_TIMER_MS = 2 ** 31 - 1;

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
