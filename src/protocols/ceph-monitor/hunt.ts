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
 * Returns the result of the first attempt that succeeds. Starts the next attempt when the previous one has failed or
 * has taken `hedgeMs`. The first success aborts the other attempts; if one still succeeds, its session is closed.
 * @throws SourceError the most useful error
 */
export function hunt<T extends { readonly session: { close(): void } }>(
  attempts: readonly ((signal: AbortSignal) => Promise<T>)[],
  hedgeMs: number,
  signal: AbortSignal,
): Promise<T> {
  const winner = new AbortController();
  const attemptSignal = AbortSignal.any([signal, winner.signal]);
  const failures: unknown[] = [];
  let timer: NodeJS.Timeout | undefined;
  let started = 0;
  return new Promise<T>((resolve, reject) => {
    const next = () => {
      clearTimeout(timer);
      const attempt = attempts[started++];
      if (!attempt) return;
      timer = setTimeout(next, hedgeMs);
      attempt(attemptSignal).then(
        (result) => {
          if (winner.signal.aborted) return result.session.close();
          clearTimeout(timer);
          resolve(result);
          winner.abort();
        },
        (error) => {
          if (winner.signal.aborted) return;
          failures.push(error);
          if (failures.length === attempts.length) reject(mostUseful(failures));
          else next();
        },
      );
    };
    if (attempts.length === 0) reject(new SourceError('not_found', 'no monitor with a v2 address is configured'));
    next();
  });
}

function mostUseful(failures: readonly unknown[]): unknown {
  const rank = (error: unknown) => {
    const index = error instanceof SourceError ? errorPriority.indexOf(error.code) : -1;
    return index < 0 ? errorPriority.length : index;
  };
  return failures.toSorted((a, b) => rank(a) - rank(b))[0];
}
