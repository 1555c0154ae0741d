import { type ErrorCode, SourceError } from '../../engine/errors.ts';

/** Order in which errors are preferred if all attempts fail. Errors that an administrator must fix come first. */
const errorPriority: readonly ErrorCode[] = [
  'auth',
  'forbidden',
  'unsupported',
  'not_found',
  'unavailable',
  'protocol',
];

/**
 * Looks for a working monitor ("hunting" in Ceph).
 * Returns the result of the first attempt that succeeds. Starts the next attempt when the previous one has failed or
 * has taken `hedgeMs`. The first success aborts the other attempts; if one still succeeds, its session is closed.
 * @throws SourceError if all attempts fail: the error that comes first in `errorPriority`
 */
export function hunt<T extends { readonly session: { close(): void } }>(
  attempts: readonly ((signal: AbortSignal) => Promise<T>)[],
  hedgeMs: number,
  signal: AbortSignal,
): Promise<T> {
  const successController = new AbortController();
  const attemptSignal = AbortSignal.any([signal, successController.signal]);
  const failures: unknown[] = [];
  let timer: NodeJS.Timeout | undefined;
  let nextIndex = 0;
  return new Promise<T>((resolve, reject) => {
    const startNext = () => {
      clearTimeout(timer);
      const attempt = attempts[nextIndex++];
      if (!attempt) return;
      timer = setTimeout(startNext, hedgeMs);
      attempt(attemptSignal).then(
        (result) => {
          if (successController.signal.aborted) return result.session.close();
          clearTimeout(timer);
          resolve(result);
          successController.abort();
        },
        (error) => {
          if (successController.signal.aborted) return;
          failures.push(error);
          if (failures.length === attempts.length) reject(highestPriorityError(failures));
          else startNext();
        },
      );
    };
    if (attempts.length === 0) reject(new SourceError('not_found', 'no monitor with a v2 address is configured'));
    startNext();
  });
}

function highestPriorityError(failures: readonly unknown[]): unknown {
  const rank = (error: unknown) => {
    const index = error instanceof SourceError ? errorPriority.indexOf(error.code) : -1;
    return index < 0 ? errorPriority.length : index;
  };
  return failures.toSorted((a, b) => rank(a) - rank(b))[0];
}
