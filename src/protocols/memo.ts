interface Entry {
  readonly requestedAt: number;
  /** Infinite for pending and successful requests. */
  readonly errorTtlMs: number;
  readonly response: Promise<unknown>;
}

/** Returns how long to cache an error, in milliseconds. */
export type ErrorTtl = (error: unknown) => number;

/** Caches responses. Concurrent readers share one request. */
export class Memo {
  readonly #entries = new Map<string, Entry>();
  readonly #cycleValues = new Map<string, unknown>();
  #cycleSignal: AbortSignal | undefined;

  /** Returns a response that is at most `maxAgeMs` old. By default, errors are not cached. */
  read<T>(key: string, maxAgeMs: number, request: () => Promise<T>, errorTtl: ErrorTtl = () => 0): Promise<T> {
    const cached = this.#entries.get(key);
    if (cached && performance.now() - cached.requestedAt <= Math.min(maxAgeMs, cached.errorTtlMs))
      return cached.response as Promise<T>;
    const response = request();
    const entry = { requestedAt: performance.now(), errorTtlMs: Number.POSITIVE_INFINITY, response };
    this.#entries.set(key, entry);
    response.catch((error: unknown) => {
      if (this.#entries.get(key) !== entry) return;
      const errorTtlMs = errorTtl(error);
      if (errorTtlMs === 0) this.#entries.delete(key);
      else this.#entries.set(key, { ...entry, errorTtlMs });
    });
    return response;
  }

  forget(key: string): void {
    this.#entries.delete(key);
  }

  forgetAll(): void {
    this.#entries.clear();
  }

  forgetMatching(keys: RegExp): void {
    for (const key of this.#entries.keys()) if (keys.test(key)) this.#entries.delete(key);
  }

  /**
   * Caches a value or an error for the current cycle. A target runs one cycle at a time, identified by its signal, so
   * a new signal drops the old values. A WeakMap keyed by signal would keep them until the signal times out.
   */
  perCycle<T>(cycle: AbortSignal, key: string, create: () => T): T {
    if (this.#cycleSignal !== cycle) {
      this.#cycleSignal = cycle;
      this.#cycleValues.clear();
    }
    if (!this.#cycleValues.has(key)) this.#cycleValues.set(key, create());
    return this.#cycleValues.get(key) as T;
  }
}
