/** Waits for `work`, but rejects with `reason()` or `signal.reason` if the signal aborts. Does not stop the work. */
export function raceAbort<T>(work: Promise<T>, signal: AbortSignal, reason?: () => unknown): Promise<T> {
  return new Promise((resolve, reject) => {
    // Rejects one microtask later, because work that handles the same abort may reject with a more specific error.
    const onAbort = () => queueMicrotask(() => reject(reason ? reason() : signal.reason));
    if (signal.aborted) {
      // Prevents an unhandled rejection.
      work.catch(() => undefined);
      return onAbort();
    }
    signal.addEventListener('abort', onAbort, { once: true });
    work.then(resolve, reject).finally(() => signal.removeEventListener('abort', onAbort));
  });
}
