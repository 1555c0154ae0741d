import { vi } from 'vitest';

/**
 * Lets timeouts elapse 5 times as fast until the returned function is called. They advance only when the event loop turns, so
 * that no timeout fires on a busy machine before servers in the same process could respond.
 */
export function startFastTimers(): () => void {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  const ticks = setInterval(() => vi.advanceTimersByTime(10), 2);
  return () => {
    clearInterval(ticks);
    vi.useRealTimers();
  };
}

/** Runs something with fast timers. */
export async function withFastTimers<T>(run: () => Promise<T>): Promise<T> {
  const stop = startFastTimers();
  try {
    return await run();
  } finally {
    stop();
  }
}
