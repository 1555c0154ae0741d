import { delay } from './clock.ts';

/**
 * Lets concurrent callers share reads. Each caller gets a read that starts after its call.
 * Reads do not overlap, and start at least `intervalMs` apart.
 */
export function shareReads<T>(read: () => Promise<T>, intervalMs: number): () => Promise<T> {
  let pause: Promise<unknown> = Promise.resolve();
  let next: Promise<T> | undefined;
  const start = () => {
    next = undefined;
    const result = read();
    pause = Promise.allSettled([result, delay(intervalMs)]);
    return result;
  };
  return () => (next ??= pause.then(start));
}
