import type { Logger } from 'pino';
import { readBytes } from '../../archive/disk.ts';
import { describeError } from '../../engine/errors.ts';
import { FileLimitError, MIB } from '../../engine/limited-file.ts';

/** A state file with the most things that rackwatch learns has 10 MiB, 450,000 values and 4 levels. */
const MAX_BYTES = 32 * MIB;
const MAX_VALUES = 1_000_000;
const MAX_LINES = 100_000;
const MAX_DEPTH = 32;

/** Reads a file of JSON or JSON lines in the state folder. @throws FileLimitError, or an error of `Disk` */
export const readStored = (file: string): string => readWithSize(file).text;

export function readWithSize(file: string): { readonly text: string; readonly size: number } {
  const bytes = readBytes(file, MAX_BYTES);
  if (!bytes) throw new FileLimitError(file, `is larger than the limit of ${MAX_BYTES / MIB} MiB`);
  const text = bytes.toString('utf8').replace(/^\ufeff/, '');
  const fault = findExcess(text);
  if (fault !== undefined) throw new FileLimitError(file, fault);
  return { text, size: bytes.length };
}

const depthChanges: Readonly<Record<string, number>> = { '[': 1, '{': 1, ']': -1, '}': -1 };

function findExcess(text: string): string | undefined {
  let [values, depth, lines] = [0, 0, 0];
  // A string can lack its end, in a line that a full disk has cut off.
  for (const [token] of text.matchAll(/"[^"\\\n]*(?:\\.[^"\\\n]*){0,1000}"?|[[\]{},\n]/g)) {
    if (token === '\n') [depth, lines] = [0, lines + 1];
    depth = Math.max(0, depth + (depthChanges[token] ?? 0));
    if (depth > MAX_DEPTH) return `is nested deeper than the limit of ${MAX_DEPTH} levels`;
    if (lines > MAX_LINES) return `has more than the limit of ${MAX_LINES} lines`;
    if (token[0] !== '"' && ++values > MAX_VALUES) return `has more than the limit of ${MAX_VALUES} values`;
  }
  return undefined;
}

/** Runs repeated accesses to a file. Logs an error once, and keeps it until the access succeeds. */
export class FileFailures {
  readonly #log: Logger;
  readonly #failed = new Map<string, { readonly reason: string; readonly retry: () => void }>();

  constructor(log: Logger) {
    this.#log = log;
  }

  /** The current errors, such as `cannot write the history: ENOSPC …`. */
  get messages(): readonly string[] {
    return [...this.#failed].map(([action, { reason }]) => `cannot ${action}: ${reason}`);
  }

  /** Repeats the last attempt of each action that has failed. */
  retry(): void {
    for (const [action, { retry }] of this.#failed) this.attempt(action, retry);
  }

  /**
   * @param action such as `write the history`
   * @param retry for an action that must not run twice
   */
  attempt(action: string, run: () => void, retry = run): void {
    try {
      run();
      this.#failed.delete(action);
    } catch (error) {
      if (!this.#failed.has(action)) this.#log.warn({ reason: describeError(error) }, `cannot ${action}`);
      this.#failed.set(action, { reason: describeError(error), retry });
    }
  }
}
