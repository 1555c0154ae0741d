import { codeOf, type ErrorCode } from '../../engine/errors.ts';
import { withTimeout } from '../with-timeout.ts';

/** These errors affect the whole server rather than one item, so they fail the collector. */
const serverErrors: ReadonlySet<ErrorCode> = new Set(['connect', 'tls', 'auth', 'closed']);

interface ReadOptions<I, T> {
  readonly items: readonly I[];
  readonly signal: AbortSignal;
  /** Timeout per item in milliseconds, so that a hanging item does not delay the others. */
  readonly timeoutMs: number;
  /** Whether the server has answered in this cycle. If so, `readEach` does not throw when all items time out. */
  readonly hasAnswered?: boolean;
  read(item: I, signal: AbortSignal): Promise<T>;
  onFailure(item: I, error: unknown): void;
}

/**
 * Reads all items concurrently. Reports and omits items that cannot be read.
 * @throws one of `serverErrors`, or a timeout if all items time out and `hasAnswered` is false
 */
export async function readEach<I, T>(options: ReadOptions<I, T>): Promise<T[]> {
  const { hasAnswered = false, items, onFailure, read, signal, timeoutMs } = options;
  const deadline = withTimeout(signal, timeoutMs);
  const outcomes = await Promise.allSettled(items.map((item) => read(item, deadline)));
  const failures = outcomes.flatMap((outcome, index) =>
    outcome.status === 'rejected' ? [{ item: items[index] as I, error: outcome.reason as unknown }] : [],
  );
  const serverFailure = failures.find(({ error }) => serverErrors.has(codeOf(error)));
  if (serverFailure) throw serverFailure.error;
  const [firstFailure] = failures;
  const allTimedOut = failures.length === items.length && failures.every(({ error }) => codeOf(error) === 'timeout');
  if (firstFailure && allTimedOut && !hasAnswered) throw firstFailure.error;
  for (const { error, item } of failures) onFailure(item, error);
  return outcomes.flatMap((outcome) => (outcome.status === 'fulfilled' ? [outcome.value] : []));
}
