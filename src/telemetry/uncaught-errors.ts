import type { Logger } from 'pino';
import { describeError } from '../engine/errors.ts';

/** Logs and counts uncaught errors instead of ending the process: a bug in one source must not stop all monitoring. */
export class UncaughtErrorHandler {
  /** Errors since the start of the process. */
  count = 0;

  /** @returns a function that removes the handler */
  install(log: Logger): () => void {
    const createHandler = (kind: string) => (error: unknown) => {
      this.count++;
      const stack = error instanceof Error ? String(error.stack).slice(0, 4000) : undefined;
      log.error({ kind, reason: describeError(error), stack }, 'unexpected error in rackwatch; please report it');
    };
    const handlers = { uncaughtException: createHandler('exception'), unhandledRejection: createHandler('rejection') };
    for (const [event, handler] of Object.entries(handlers)) process.on(event, handler);
    return () => {
      for (const [event, handler] of Object.entries(handlers)) process.off(event, handler);
    };
  }
}
