import { codeOf, describeError } from '../../engine/errors.ts';
import type { LxdApi, Query } from '../../protocols/lxd/server.ts';
import { withTimeout } from '../../protocols/with-timeout.ts';

const REPORT_INTERVAL_MS = 5000;

/** For each request. A deadline for all of them would cut off the same ones in each run on a slow cluster. */
const REQUEST_TIMEOUT_MS = 60_000;

export type Subject =
  | 'members'
  | 'permissions'
  | 'storage pools'
  | 'networks'
  | 'links'
  | 'uplinks'
  | 'instances'
  | 'Ceph instances'
  | 'routers'
  | 'published ports'
  | 'websites'
  | 'server UUIDs'
  | 'node_exporter'
  | 'Ceph'
  | 'OVN'
  | 'BMCs'
  | 'BGP peers'
  | 'the configured sources';

/** A GET request. Undefined if it fails. */
export type Read = <T>(path: string, query?: Query) => Promise<T | undefined>;

/** Shows what the discovery is waiting for, and remembers what it has missed. */
export class Progress {
  /** The first failure of each subject that another run may be able to read. */
  readonly missed = new Map<Subject, string>();
  readonly #pending = new Set<Subject>();
  readonly #startedAt = performance.now();
  #timer: NodeJS.Timeout | undefined;

  async watch<T>(subject: Subject, work: Promise<T>): Promise<T> {
    this.#pending.add(subject);
    this.#timer ??= setTimeout(() => this.#report(), REPORT_INTERVAL_MS).unref();
    return work.finally(() => this.#pending.delete(subject));
  }

  /** Runs one request with its own timeout. Undefined if it fails. */
  async attempt<T>(subject: Subject, send: (signal: AbortSignal) => Promise<T>): Promise<T | undefined> {
    try {
      return await send(deadline(REQUEST_TIMEOUT_MS));
    } catch (error) {
      if (!isAnswer(error) && !this.missed.has(subject)) this.missed.set(subject, describeError(error));
      return undefined;
    }
  }

  /** Runs the requests of one subject. After a timeout, it skips the remaining ones for the same member. */
  step<T>(subject: Subject, api: LxdApi, work: (read: Read) => Promise<T>): Promise<T> {
    const hanging = new Set<unknown>();
    const read = async <R>(path: string, query: Query = {}) => {
      if (hanging.has(query['target'])) return undefined;
      return this.attempt(subject, (signal) =>
        api.get<R>(path, signal, query).finally(() => signal.aborted && hanging.add(query['target'])),
      );
    };
    return this.watch(subject, work(read));
  }

  #report(): void {
    this.#timer = undefined;
    if (this.#pending.size === 0) return;
    const seconds = Math.round((performance.now() - this.#startedAt) / 1000);
    process.stdout.write(`  after ${seconds} s, still reading: ${[...this.#pending].join(', ')}\n`);
    this.#timer = setTimeout(() => this.#report(), REPORT_INTERVAL_MS).unref();
  }
}

/** Unlike `AbortSignal.timeout`, it takes many listeners without a warning. */
export const deadline = (ms: number): AbortSignal => withTimeout(new AbortController().signal, ms);

/** Whether the error means that the thing does not exist or is hidden, whichever status the server has used. */
const isAnswer = (error: unknown): boolean =>
  ['forbidden', 'not_found', 'unsupported'].includes(codeOf(error)) ||
  /answered 500: .*(not found|no such file)/i.test(describeError(error));
