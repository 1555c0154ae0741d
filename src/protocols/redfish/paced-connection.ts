import { SourceError } from '../../engine/errors.ts';
import type { RedfishConnection } from './connection.ts';
import type { Resource } from './resource.ts';

type Connection = Pick<RedfishConnection, 'get'>;

/** The resource was not requested, so its state is unknown. */
export class NotReadYetError extends SourceError {
  constructor(path: string) {
    super('timeout', `GET ${path}: not read yet, because the BMC is slow`);
  }
}

interface CachedResponse {
  readonly resource: Resource | undefined;
  /** Sequence number of the walk that received the response. */
  readonly walk: number;
}

/**
 * Spreads the requests to a slow BMC over several walks (passes over its resource tree). Each walk continues where the
 * previous one ran out of time, and uses cached responses for the rest. On a fast BMC, every walk requests everything.
 */
export class PacedConnection implements Connection {
  readonly #connection: Connection;
  readonly #now: () => number;
  readonly #cache = new Map<string, CachedResponse>();
  #currentWalk = 0;
  /** The latest walk that started again from the first resource. Responses from earlier walks are stale. */
  #lastRestartWalk = 0;
  #deadline = Number.POSITIVE_INFINITY;
  #ranOutOfTime = false;

  constructor(connection: Connection, now: () => number) {
    this.#connection = connection;
    this.#now = now;
  }

  /** @param deadline value of `now()` after which only `required` resources are requested */
  startWalk(deadline: number): void {
    this.#deadline = deadline;
    this.#ranOutOfTime = false;
  }

  /** Called after a complete walk, or when the time has run out. */
  endWalk(): void {
    this.#currentWalk++;
    if (this.#ranOutOfTime) return;
    const oldestWalk = Math.min(...[...this.#cache.values()].map(({ walk }) => walk));
    // If a single walk was sufficient, drops all responses, so that the next walk requests everything. Otherwise only
    // drops the responses for resources that no longer exist.
    for (const [path, { walk }] of this.#cache)
      if (oldestWalk === this.#currentWalk - 1 || walk < this.#lastRestartWalk) this.#cache.delete(path);
    this.#lastRestartWalk = this.#currentWalk;
  }

  async get(path: string, signal: AbortSignal, options: { readonly required?: boolean } = {}) {
    const cached = this.#cache.get(path);
    if (!options.required) {
      if (cached && cached.walk >= this.#lastRestartWalk) return cached.resource;
      if (this.#now() >= this.#deadline) {
        this.#ranOutOfTime = true;
        if (cached) return cached.resource;
        throw new NotReadYetError(path);
      }
    }
    this.#cache.delete(path);
    const resource = await this.#connection.get(path, signal, options);
    this.#cache.set(path, { resource, walk: this.#currentWalk });
    return resource;
  }
}
