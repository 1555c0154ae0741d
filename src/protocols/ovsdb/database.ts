import { EventEmitter, once } from 'node:events';
import type { Duplex } from 'node:stream';
import { SourceError } from '../../engine/errors.ts';
import { withTimeout } from '../with-timeout.ts';
import { Feed, type Position } from './feed.ts';
import { Replica, type RowObserver } from './replica.ts';
import { ServerConnection } from './server-connection.ts';
import type { TableSpecs } from './tables.ts';

export interface DatabaseOptions<S extends TableSpecs> {
  /** `OVN_Northbound` or `OVN_Southbound`. */
  readonly database: string;
  readonly specs: S;
  readonly servers: readonly { readonly server: string; readonly connect: (signal: AbortSignal) => Promise<Duplex> }[];
  readonly answerTimeoutMs: number;
  readonly maxMessageBytes: number;
  readonly observe?: RowObserver;
  /** Maximum time that a cycle waits for the first read. Default: 5 s or `answerTimeoutMs`, whichever is longer. */
  readonly maxLoadingWaitMs?: number;
  /** Returns the servers that are only used as the upstream server if no other is available. */
  readonly avoidedServers?: () => readonly (string | undefined)[];
}

/** State of one server, or the reason why it did not answer. */
export type ServerView = Awaited<ReturnType<Database<TableSpecs>['queryServers']>>[number];

/** How long a server is skipped after a failed subscription. */
const SKIP_MS = 5_000;

/** The upstream server: the one from which the tables are read. */
interface Upstream<S extends TableSpecs> {
  readonly connection: ServerConnection;
  readonly feed: Feed<S>;
  /** Monotonic time. */
  readonly startedAt: number;
}

/**
 * Client of a clustered OVSDB database. Monitors the state of every server, and reads the tables from one that is
 * connected to its cluster. Switches to another server if that server loses the connection, because it then
 * returns outdated data (ovsdb(7), "Understanding Cluster Consistency").
 */
export class Database<S extends TableSpecs> {
  readonly connections: readonly ServerConnection[];
  /** Current content, which may be outdated; `read` waits for updates. */
  readonly replica: Replica<S>;
  /** Number of times that the client has switched to another server. */
  serverSwitches = 0;
  /** Number of full reads of the tables, including the first. */
  fullReads = 0;
  readonly #options: DatabaseOptions<S>;
  /** Servers that are skipped after a failed subscription. */
  readonly #skipped = new Map<ServerConnection, NodeJS.Timeout>();
  readonly #changes = new EventEmitter().setMaxListeners(0);
  readonly #readsBySignal = new WeakMap<AbortSignal, Promise<Replica<S>>>();
  #upstream: Upstream<S> | undefined;
  /** The server of the last successful subscription. */
  #lastConnection: ServerConnection | undefined;
  #position: Position | undefined;
  #subscriptionError: SourceError | undefined;
  #lastMonitorId = 0;
  #closed = false;

  constructor(options: DatabaseOptions<S>) {
    this.#options = options;
    this.replica = new Replica(options.specs, options.observe);
    this.connections = options.servers.map(({ server, connect }) => this.#createConnection(server, connect));
    for (const connection of this.connections) connection.start();
  }

  get upstreamServer(): string | undefined {
    return this.#upstream?.connection.server;
  }

  /** Monotonic time at which the first read of the tables began. Undefined once that read has finished. */
  get loadingSince(): number | undefined {
    return this.#lastConnection ? undefined : this.#upstream?.startedAt;
  }

  get strayResponses(): number {
    return this.connections.reduce((sum, { strayResponses }) => sum + strayResponses, 0);
  }

  /**
   * Returns the replica after it has received everything that was committed on the server before this call. The replica
   * can change at any `await`. Calls with the same signal resolve at the same time.
   * @throws SourceError `unavailable` if no server is connected to its cluster; the connection error if none answers;
   * `timeout`
   */
  read(signal: AbortSignal): Promise<Replica<S>> {
    const reading = this.#readsBySignal.get(signal) ?? this.#read(signal);
    this.#readsBySignal.set(signal, reading);
    return reading;
  }

  async #read(signal: AbortSignal): Promise<Replica<S>> {
    for (;;) {
      const upstream = this.#upstream;
      if (upstream?.feed.live) {
        const error = await upstream.connection.checkConnected();
        // The upstream can change during the request, for example if the server hangs.
        if (this.#upstream === upstream && upstream.feed.live) {
          if (error) throw error;
          return this.replica;
        }
      } else {
        await this.#nextChange(withTimeout(signal, this.#remainingWaitMs()));
      }
      if (signal.aborted) throw this.#createTimeoutError();
    }
  }

  /** Reports `unavailable` instead of `timeout` during the first read, which can take longer than a cycle. */
  #createTimeoutError(): SourceError {
    const since = this.loadingSince;
    if (since === undefined) return new SourceError('timeout', this.#describeFailure().message);
    const seconds = Math.round((performance.now() - since) / 1000);
    return new SourceError('unavailable', `${this.#options.database} is still loading after ${seconds} s`);
  }

  /** Waits until every server has been tried once and the tables are loaded, but at most for `answerTimeoutMs`. */
  async waitUntilReady(signal: AbortSignal): Promise<void> {
    const isSettling = () => this.connections.some(isConnecting) || this.#upstream?.feed.live === false;
    if (!isSettling()) return;
    const deadline = withTimeout(signal, this.#options.answerTimeoutMs);
    while (!deadline.aborted && isSettling()) await this.#nextChange(deadline);
  }

  async queryServers(signal: AbortSignal) {
    await this.waitUntilReady(signal);
    return Promise.all(this.connections.map((connection) => this.#queryServer(connection)));
  }

  close(): void {
    this.#closed = true;
    for (const timer of this.#skipped.values()) clearTimeout(timer);
    for (const connection of this.connections) connection.close();
    this.#changes.emit('change');
  }

  async #queryServer(connection: ServerConnection) {
    const [answer, failure] = await connection.probe().then(
      (state) => [state, undefined] as const,
      (error: SourceError) => [undefined, error] as const,
    );
    return {
      server: connection.server,
      answer,
      failure,
      /** Schema version of the server's copy. */
      schemaVersion: answer && connection.schemaVersion,
      /** Whether the tables are read from this server. */
      feeding: this.#upstream?.connection === connection && this.#upstream.feed.live,
      certificate: connection.certificate,
    };
  }

  #createConnection(server: string, connect: (signal: AbortSignal) => Promise<Duplex>): ServerConnection {
    const { answerTimeoutMs, database, maxMessageBytes } = this.#options;
    return new ServerConnection({
      server,
      database,
      connect,
      answerTimeoutMs,
      maxMessageBytes,
      onChange: () => this.#selectUpstream(),
      onNotification: (session, method, params, more) => {
        if (this.#upstream?.feed.session === session) this.#upstream.feed.handle(method, params, more);
      },
    });
  }

  /** Keeps the current server while it is usable, otherwise chooses the first usable one. */
  #selectUpstream(): void {
    if (this.#closed) return;
    const upstream = this.#upstream;
    if (upstream && !(isUsable(upstream.connection) && upstream.connection.session === upstream.feed.session))
      this.#dropUpstream(upstream);
    const connection = this.#upstream ? undefined : this.#chooseConnection();
    if (connection) void this.#subscribe(connection);
    this.#changes.emit('change');
  }

  #chooseConnection(): ServerConnection | undefined {
    const usable = this.connections.filter((connection) => isUsable(connection) && !this.#skipped.has(connection));
    const avoided = this.#options.avoidedServers?.() ?? [];
    const preferred = usable.find(({ server }) => !avoided.includes(server));
    const mayFindPreferred = avoided.length > 0 && this.connections.some(isConnecting);
    return preferred ?? (mayFindPreferred ? undefined : usable[0]);
  }

  #dropUpstream({ feed }: Upstream<S>): void {
    this.#position = feed.position;
    feed.stop();
    this.#upstream = undefined;
  }

  async #subscribe(connection: ServerConnection): Promise<void> {
    const { database, specs } = this.#options;
    const session = connection.session as NonNullable<ServerConnection['session']>;
    const feed = new Feed(session, this.#position, {
      database,
      specs,
      replica: this.replica,
      monitor: `rackwatch-${++this.#lastMonitorId}`,
      onCanceled: () => {
        this.#dropUpstream(upstream);
        this.#selectUpstream();
      },
    });
    const upstream: Upstream<S> = { connection, feed, startedAt: performance.now() };
    this.#upstream = upstream;
    try {
      if (!(await feed.start())) this.fullReads++;
      if (this.#lastConnection && this.#lastConnection !== connection) this.serverSwitches++;
      this.#lastConnection = connection;
      this.#subscriptionError = undefined;
    } catch (error) {
      this.#subscriptionError = error as SourceError;
      if (connection.session === session) this.#skip(connection);
      if (this.#upstream === upstream) this.#dropUpstream(upstream);
    }
    this.#selectUpstream();
  }

  #skip(connection: ServerConnection): void {
    clearTimeout(this.#skipped.get(connection));
    const timer = setTimeout(() => {
      this.#skipped.delete(connection);
      this.#selectUpstream();
    }, SKIP_MS).unref();
    this.#skipped.set(connection, timer);
  }

  /** @throws SourceError if no server can become usable or the time limit is exceeded */
  #remainingWaitMs(): number {
    const canBecomeUsable = !this.#closed && (this.#upstream || this.connections.some(isConnecting));
    if (!canBecomeUsable) throw this.#describeFailure();
    const { answerTimeoutMs, maxLoadingWaitMs = Math.max(5_000, answerTimeoutMs) } = this.#options;
    const loadingMs = this.loadingSince === undefined ? 0 : performance.now() - this.loadingSince;
    if (loadingMs >= maxLoadingWaitMs) throw this.#createTimeoutError();
    return maxLoadingWaitMs - loadingMs;
  }

  #describeFailure(): SourceError {
    const { database } = this.#options;
    if (this.#closed) return new SourceError('closed', `${database} was closed`);
    if (!this.connections.every(({ failure }) => failure))
      return (
        this.#subscriptionError ?? new SourceError('unavailable', `${database}: no server is connected to its cluster`)
      );
    const reasons = this.connections.map(({ server, failure }) => `${server}: ${failure?.message}`).join('; ');
    const { cause, code = 'connect' } = this.connections[0]?.failure ?? {};
    return new SourceError(code, `${database}: ${reasons}`, { cause });
  }

  /** Resolves at the next change of a server or of the replica, or when the signal aborts. */
  async #nextChange(signal: AbortSignal): Promise<void> {
    await once(this.#changes, 'change', { signal }).catch(() => undefined);
  }
}

/** Whether the first attempt to connect to the server is still running. */
const isConnecting = ({ failure, session }: ServerConnection): boolean => !session && !failure;
const isUsable = ({ session, state }: ServerConnection): boolean => session !== undefined && state?.connected === true;
