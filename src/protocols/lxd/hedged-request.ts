import { waitAtMost } from '../../engine/clock.ts';
import { codeOf, type ErrorCode } from '../../engine/errors.ts';

/** Errors that every server would return. After other errors, the next server is tried. */
const permanentErrors: ReadonlySet<ErrorCode> = new Set(['auth', 'forbidden', 'not_found', 'unsupported', 'too_large']);

/** Time without a response after which the next server is tried concurrently. */
const HEDGE_DELAY_MS = 1500;

type Outcome<S, T> = { readonly server: S } & ({ readonly response: T } | { readonly error: unknown });

/**
 * Tries the servers in turn, starting the next one when the previous one fails or has not answered in time. Returns
 * the first successful response, or throws the error of the first server. The delay doubles with each server, so that a
 * slow request does not go to all members of a large cluster at once.
 * @param answeredAt when a server last answered any request. The delay restarts then, as this request may be in a queue.
 */
export async function requestHedged<S, T>(
  servers: readonly S[],
  send: (server: S) => Promise<T>,
  hedgeDelayMs = HEDGE_DELAY_MS,
  answeredAt?: (server: S) => number | undefined,
): Promise<{ readonly server: S; readonly response: T }> {
  const pending = new Map<S, Promise<Outcome<S, T>>>();
  const untried = [...servers];
  let firstError: unknown;
  let delayMs = hedgeDelayMs;
  while (untried.length > 0 || pending.size > 0) {
    const next = untried.shift();
    if (next !== undefined) pending.set(next, settle(next, send));
    const settled = Promise.race(pending.values());
    const outcome = await (untried.length > 0
      ? waitForSilence(settled, delayMs, () => answeredAt?.(next as S))
      : settled);
    if (!outcome) {
      delayMs *= 2;
      continue;
    }
    if ('response' in outcome) return outcome;
    if (permanentErrors.has(codeOf(outcome.error))) throw outcome.error;
    pending.delete(outcome.server);
    if (outcome.server === servers[0]) firstError = outcome.error;
  }
  throw firstError;
}

async function waitForSilence<T>(work: Promise<T>, ms: number, answeredAt: () => number | undefined) {
  let remainingMs = ms;
  while (remainingMs > 0) {
    const result = await waitAtMost(work, remainingMs);
    if (result) return result;
    remainingMs = (answeredAt() ?? Number.NEGATIVE_INFINITY) + ms - performance.now();
  }
  return undefined;
}

/** Records the duration of slow requests, such as a list of thousands of instances, to increase their hedge delay. */
export class ResponseTimes {
  readonly #slowDurationsMs = new Map<string, number>();

  /** Time to wait for a response before the next server is tried. */
  hedgeDelayMs(url: string): number {
    return Math.max(HEDGE_DELAY_MS, 2 * (this.#slowDurationsMs.get(url) ?? 0));
  }

  async measure<T>(url: string, request: Promise<T>): Promise<T> {
    const startedAt = performance.now();
    const response = await request;
    const durationMs = performance.now() - startedAt;
    // Only slow requests are stored, so the map stays small.
    if (2 * durationMs > HEDGE_DELAY_MS) this.#slowDurationsMs.set(url, durationMs);
    else this.#slowDurationsMs.delete(url);
    return response;
  }
}

const settle = <S, T>(server: S, send: (server: S) => Promise<T>): Promise<Outcome<S, T>> =>
  send(server).then(
    (response) => ({ server, response }),
    (error: unknown) => ({ server, error }),
  );
