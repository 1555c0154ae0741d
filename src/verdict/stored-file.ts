import type { Logger } from 'pino';
import { describeError } from '../engine/errors.ts';
import { FileLimitError, MIB, readLimited, readRest } from '../engine/limited-file.ts';

/** A state file with the most things that rackwatch learns has 10 MiB, 450,000 values and 4 levels. */
const MAX_BYTES = 32 * MIB;
const MAX_VALUES = 1_000_000;
const MAX_LINES = 100_000;
const MAX_DEPTH = 32;

/**
 * Reads a file of JSON or JSON lines in the state folder.
 * @param descriptor the open file, which is then read from its current position
 * @throws FileLimitError, or an error of the system
 */
export function readStored(file: string, descriptor?: number): string {
  const bytes = descriptor === undefined ? readLimited(file, MAX_BYTES) : readRest(descriptor, file, MAX_BYTES);
  const text = bytes.toString('utf8').replace(/^\ufeff/, '');
  const fault = findExcess(text);
  if (fault !== undefined) throw new FileLimitError(file, fault);
  return text;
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
  readonly #reasons = new Map<string, string>();

  constructor(log: Logger) {
    this.#log = log;
  }

  /** The current errors, such as `cannot write the history: ENOSPC …`. */
  get messages(): readonly string[] {
    return [...this.#reasons].map(([action, reason]) => `cannot ${action}: ${reason}`);
  }

  /** @param action such as `write the history` @returns whether it has succeeded */
  attempt(action: string, run: () => void): boolean {
    try {
      run();
      this.#reasons.delete(action);
      return true;
    } catch (error) {
      if (!this.#reasons.has(action)) this.#log.warn({ reason: describeError(error) }, `cannot ${action}`);
      this.#reasons.set(action, describeError(error));
      return false;
    }
  }
}
