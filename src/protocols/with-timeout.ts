import { setMaxListeners } from 'node:events';

/** Returns a signal that aborts when `signal` does, or after `ms`. Unlike `AbortSignal.timeout`, it follows simulated time. */
export const withTimeout = (signal: AbortSignal, ms: number): AbortSignal => startTimeout(signal, ms).signal;

/** Like `withTimeout`, but stops the timer once the work has succeeded. It must leave nothing running. */
export async function runWithTimeout<T>(
  signal: AbortSignal,
  ms: number,
  work: (signal: AbortSignal) => Promise<T>,
): Promise<T> {
  const timeout = startTimeout(signal, ms);
  const result = await work(timeout.signal);
  timeout.clear?.();
  return result;
}

/**
 * Runs `work` with a signal that aborts when one of `signals` does. Use it instead of `AbortSignal.any` if one of them
 * lives long, because Node keeps each combined signal that still has a listener.
 */
export async function runWithSignals<T>(
  signals: readonly AbortSignal[],
  work: (signal: AbortSignal) => Promise<T>,
): Promise<T> {
  const controller = new AbortController();
  // Many listeners are intended; Node would warn of a leak.
  setMaxListeners(0, ...signals);
  const follow = () => {
    const aborted = signals.find((signal) => signal.aborted);
    if (aborted) controller.abort(aborted.reason);
  };
  follow();
  for (const signal of signals) signal.addEventListener('abort', follow);
  try {
    return await work(controller.signal);
  } finally {
    for (const signal of signals) signal.removeEventListener('abort', follow);
  }
}

function startTimeout(signal: AbortSignal, ms: number): { readonly signal: AbortSignal; clear?(): void } {
  if (signal.aborted) return { signal };
  const controller = new AbortController();
  // Many listeners on both signals are intended; Node would warn of a leak.
  setMaxListeners(0, signal, controller.signal);
  const onAbort = () => abort(signal.reason);
  const timer = setTimeout(() => abort(new DOMException(`timed out after ${ms} ms`, 'TimeoutError')), ms).unref();
  const clear = () => {
    clearTimeout(timer);
    signal.removeEventListener('abort', onAbort);
  };
  const abort = (reason: unknown) => {
    clear();
    controller.abort(reason);
  };
  signal.addEventListener('abort', onAbort, { once: true });
  return { signal: controller.signal, clear };
}
