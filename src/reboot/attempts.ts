import type { z } from 'zod';
import type { Exit, Host } from './host.ts';

/** Limit of a command that should return at once. */
export const SHORT_MS = 60_000;
const RETRY_MS = 5000;

/** An expected reason to stop. Signals and bugs are other errors, which nothing retries. */
export class Failure extends Error {}

/** A condition that is expected to end by itself. */
export class NotYet extends Failure {}

/** For `catch`: returns a failure as a value. */
export function asFailure(error: unknown): Failure {
  if (error instanceof Failure) return error;
  throw error;
}

/** For `catch`: puts the context before the words of the other program. */
export const failWith =
  (context: string, remedy?: string) =>
  (error: unknown): never => {
    throw new Failure(`${context}: ${asFailure(error).message}${remedy ? `. ${remedy}` : ''}`);
  };

/** For `catch`: any failure is worth another attempt. */
export function failForNow(error: unknown): never {
  throw new NotYet(asFailure(error).message);
}

export const describeExit = ({ status, stderr, stdout }: Exit): string =>
  (stderr.trim() || stdout.trim()).replace(/^Error: /m, '') || `exit status ${status}`;

export function parseJson<T>(schema: z.ZodType<T>, text: string, source: string): T {
  try {
    return schema.parse(JSON.parse(text.trim() || '{}'));
  } catch {
    throw new Failure(`unexpected content in ${source}`);
  }
}

/** Repeats an attempt while it throws `NotYet`. After the limit, it throws the last of them. */
export async function retry<T>(host: Host, limitMs: number, attempt: (leftMs: number) => Promise<T>): Promise<T> {
  const endMs = host.monotonic() + limitMs;
  const leftMs = () => Math.max(0, endMs - host.monotonic());
  for (;;) {
    try {
      return await attempt(leftMs());
    } catch (error) {
      if (!(error instanceof NotYet) || leftMs() === 0) throw error;
    }
    await host.sleep(Math.min(RETRY_MS, leftMs()));
  }
}
