import { setMaxListeners } from 'node:events';

/**
 * Returns a signal that aborts when `signal` does, or after `ms`. `AbortSignal.any` with `AbortSignal.timeout` is not
 * used, because Node 20 garbage-collects an unreferenced timeout signal, which then never fires.
 */
export function withTimeout(signal: AbortSignal, ms: number): AbortSignal {
  if (signal.aborted) return signal;
  const controller = new AbortController();
  // Many listeners on both signals are intended; Node would warn of a leak.
  setMaxListeners(0, signal, controller.signal);
  const onAbort = () => abort(signal.reason);
  const timer = setTimeout(() => abort(new DOMException(`timed out after ${ms} ms`, 'TimeoutError')), ms).unref();
  const abort = (reason: unknown) => {
    clearTimeout(timer);
    signal.removeEventListener('abort', onAbort);
    controller.abort(reason);
  };
  signal.addEventListener('abort', onAbort, { once: true });
  return controller.signal;
}
