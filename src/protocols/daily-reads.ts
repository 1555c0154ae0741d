import type { MonotonicMs } from '../engine/clock.ts';
import { codeOf } from '../engine/errors.ts';
import { DAY_MS } from '../engine/units.ts';
import type { Unread } from './drive.ts';
import { withTimeout } from './with-timeout.ts';

export interface DailyResult<T> {
  /** The last value that was read. It remains after an error. */
  readonly value?: T | undefined;
  readonly error?: unknown;
}

interface Entry<T> {
  result?: DailyResult<T>;
  dueAtMs: number;
  retryMs: number;
}

const TIMEOUT_MS = 30_000;
/** The pause after a read without a value. It doubles each time. */
const MIN_RETRY_MS = 60_000;
const MAX_RETRY_MS = DAY_MS / 4;
/** After so many refusals or timeouts in a row, the remaining items get the same error without a request. */
const MAX_BLOCKED = 2;

type Read<T> = (key: string, signal: AbortSignal) => Promise<T | undefined>;

/** Reads expensive items once a day, one at a time. No cycle waits for it. */
export class DailyReads<T> {
  readonly #entries = new Map<string, Entry<T>>();
  readonly #closed = new AbortController();
  #round: Promise<void> | undefined;

  /** Undefined until the first read has ended. */
  resultOf(key: string): DailyResult<T> | undefined {
    return this.#entries.get(key)?.result;
  }

  /** Starts the reads that are due, and forgets all other keys. */
  refresh(keys: ReadonlySet<string>, nowMs: MonotonicMs, read: Read<T>): void {
    if (this.#round) return;
    for (const key of this.#entries.keys()) if (!keys.has(key)) this.#entries.delete(key);
    for (const key of keys)
      if (!this.#entries.has(key)) this.#entries.set(key, { dueAtMs: nowMs, retryMs: MIN_RETRY_MS });
    this.#round = this.#readDue(nowMs, read).finally(() => {
      this.#round = undefined;
    });
  }

  /** Waits for the running reads. False if there is nothing to read. */
  async finish(): Promise<boolean> {
    await this.#round;
    return this.#entries.size > 0;
  }

  close(): void {
    this.#closed.abort();
  }

  async #readDue(nowMs: number, read: Read<T>): Promise<void> {
    let blocked: DailyResult<T>[] = [];
    for (const [key, entry] of [...this.#entries].filter(([, { dueAtMs }]) => dueAtMs <= nowMs)) {
      if (this.#closed.signal.aborted) return;
      const { error, value } = blocked[MAX_BLOCKED - 1] ?? (await this.#attempt(key, entry, read));
      blocked = ['timeout', 'forbidden'].includes(codeOf(error)) ? [...blocked.slice(1 - MAX_BLOCKED), { error }] : [];
      entry.result = { value: value ?? entry.result?.value, error };
      entry.dueAtMs = nowMs + (value === undefined ? entry.retryMs : DAY_MS);
      entry.retryMs = value === undefined ? Math.min(2 * entry.retryMs, MAX_RETRY_MS) : MIN_RETRY_MS;
    }
  }

  async #attempt(key: string, entry: Entry<T>, read: Read<T>): Promise<DailyResult<T>> {
    // Moves it to the end, so that items that always hang do not starve the others.
    this.#entries.delete(key);
    this.#entries.set(key, entry);
    try {
      return { value: await read(key, withTimeout(this.#closed.signal, TIMEOUT_MS)) };
    } catch (error) {
      return { error };
    }
  }
}

export const notReadYet: Unread = {
  reason: 'the SMART data has not been read yet',
  remedy: 'wait, because it is read in the background',
  isPending: true,
};
