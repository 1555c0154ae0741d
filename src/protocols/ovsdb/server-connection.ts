import type { Duplex } from 'node:stream';
import { delay } from '../../engine/clock.ts';
import { codeOf, SourceError } from '../../engine/errors.ts';
import { readCertificate, type ServerCertificate } from '../tls/server-certificate.ts';
import { withTimeout } from '../with-timeout.ts';
import { isObject } from './messages.ts';
import { Replica } from './replica.ts';
import {
  type DatabaseRow,
  decodeServerAnswer,
  encodeServerQuery,
  type ServerAnswer,
  serverTables,
} from './server-state.ts';
import { Session } from './session.ts';
import { decodeMonitorReply, decodeSchema, encodeMonitorRequests, NO_TRANSACTION, planTables } from './tables.ts';

interface ConnectionOptions {
  /** Configured address without `tcp:`, `ssl:` or `unix:`. */
  readonly server: string;
  /** `OVN_Northbound` or `OVN_Southbound`. */
  readonly database: string;
  readonly connect: (signal: AbortSignal) => Promise<Duplex>;
  readonly answerTimeoutMs: number;
  readonly maxMessageBytes: number;
  /** Called when the session or the state of the server has changed. */
  readonly onChange: () => void;
  /** Receives notifications except those of `_Server`. */
  readonly onNotification: (session: Session, method: string, params: readonly unknown[], more: boolean) => void;
}

const SERVER_MONITOR = 'server';
const IDLE_MS = 5_000;
const MIN_RETRY_MS = 250;
const MAX_RETRY_MS = 8_000;

/** Connection to one database server. Keeps a session open, reconnects, and monitors its state in `_Server`. */
export class ServerConnection {
  readonly server: string;
  /** Certificate of the latest connection; undefined without TLS. */
  certificate: ServerCertificate | undefined;
  /** Last connection error; undefined while connected and until the first attempt has ended. */
  failure: SourceError | undefined;
  readonly #options: ConnectionOptions;
  readonly #stop = new AbortController();
  #session: Session | undefined;
  /** Undefined until the state of the server was received. */
  #states: Replica<typeof serverTables> | undefined;
  #probe: Promise<ServerAnswer> | undefined;
  /** Number of responses without a pending request in earlier sessions. */
  #strayResponses = 0;
  /** `json` is the column `schema` of `_Server` at the time `version` was read. It changes with a schema conversion. */
  #schema: { readonly version: string | undefined; readonly json: string | undefined } | undefined;

  constructor(options: ConnectionOptions) {
    this.server = options.server;
    this.#options = options;
  }

  /**
   * Connects, and reconnects until `close`. Never connects if `close` follows at once, as in `rackwatch check`.
   */
  start(): void {
    queueMicrotask(() => void this.#run());
  }

  /** The open session, after the state of the server was received. */
  get session(): Session | undefined {
    return this.#states && this.#session;
  }

  /** Latest state of the server's copy of the database. */
  get state(): DatabaseRow | undefined {
    return this.#states && this.#findRow(this.#states);
  }

  /** Schema version of the server's copy of the database. */
  get schemaVersion(): string | undefined {
    return this.#schema?.version;
  }

  get strayResponses(): number {
    return this.#strayResponses + (this.#session?.strayResponses ?? 0);
  }

  /**
   * Queries the state of the server. Servers answer in order, so afterwards the replica contains everything that was
   * committed before the query.
   * @throws SourceError if there is no response
   */
  probe(): Promise<ServerAnswer> {
    this.#probe ??= this.#queryState().finally(() => {
      this.#probe = undefined;
    });
    return this.#probe;
  }

  /** Queries the server. Returns an error if its data may be outdated. */
  async checkConnected(): Promise<SourceError | undefined> {
    try {
      const { state } = await this.probe();
      if (state.connected) return undefined;
      return new SourceError('unavailable', `${this.server} is not connected to its cluster`);
    } catch (error) {
      return error as SourceError;
    }
  }

  close(): void {
    this.#stop.abort();
    this.#session?.close();
  }

  async #queryState(): Promise<ServerAnswer> {
    const { database } = this.#options;
    const { session } = this;
    if (!session) throw this.failure ?? new SourceError('timeout', 'connection pending');
    // For servers without a subscription to the tables, only `_Server` shows a schema conversion.
    const json = this.state?.schema;
    if (!this.#schema || this.#schema.json !== json) await this.#readSchema(session, json);
    return decodeServerAnswer(await session.request('transact', encodeServerQuery(database)), database);
  }

  #findRow(states: Replica<typeof serverTables>): DatabaseRow | undefined {
    return [...states.table('Database').rows.values()].find(({ name }) => name === this.#options.database);
  }

  /**
   * Reads the schema (15 KiB) of each server, because schemas differ during a conversion, and a server can keep the old
   * one. A server that is joining a cluster has none.
   */
  async #readSchema(session: Session, json: string | undefined): Promise<void> {
    const schema = await session.request('get_schema', [this.#options.database]).catch((error: unknown) => {
      if (codeOf(error) !== 'unavailable') throw error;
    });
    const version = isObject(schema) && typeof schema['version'] === 'string' ? schema['version'] : undefined;
    this.#schema = { version, json };
  }

  async #run(): Promise<void> {
    let retryMs = MIN_RETRY_MS;
    while (!this.#stop.signal.aborted) {
      try {
        const session = await this.#connect();
        retryMs = MIN_RETRY_MS;
        this.failure = await session.closed;
      } catch (error) {
        this.failure =
          error instanceof SourceError ? error : new SourceError(codeOf(error), 'no connection', { cause: error });
      }
      this.#strayResponses = this.strayResponses;
      this.#session?.close();
      this.#session = undefined;
      this.#states = undefined;
      this.#options.onChange();
      await delay(retryMs, this.#stop.signal);
      retryMs = Math.min(retryMs * 2, MAX_RETRY_MS);
    }
  }

  async #connect(): Promise<Session> {
    const { answerTimeoutMs, connect, maxMessageBytes, onChange, onNotification } = this.#options;
    const states = new Replica(serverTables);
    const stream = await connect(withTimeout(this.#stop.signal, answerTimeoutMs));
    this.certificate = readCertificate(stream);
    const session = new Session(stream, {
      answerTimeoutMs,
      idleMs: IDLE_MS,
      maxMessageBytes,
      onNotification: (method, params, more) => {
        // The schema has changed.
        if (method === 'monitor_canceled') this.#schema = undefined;
        if (params[0] !== SERVER_MONITOR) return onNotification(session, method, params, more);
        if (method === 'update3') states.apply(params[2]);
        onChange();
      },
    });
    this.#session = session;
    await this.#monitorState(session, states);
    // No await before `onChange`: a concurrent read would find the server connected but not yet selected, and fail.
    this.#states = states;
    this.failure = undefined;
    onChange();
    return session;
  }

  /**
   * Monitors `_Server`, and asks to be notified of schema changes. By default, the server disconnects its clients at
   * such a change (ovsdb-server(7) section 4.1.15).
   */
  async #monitorState(session: Session, states: Replica<typeof serverTables>): Promise<void> {
    await session.request('set_db_change_aware', [true]);
    const plan = planTables(serverTables, decodeSchema(await session.request('get_schema', ['_Server'])));
    const params = ['_Server', SERVER_MONITOR, encodeMonitorRequests(plan), NO_TRANSACTION];
    await session.request('monitor_cond_since', params, {
      onResult: (result) => states.replace(plan, decodeMonitorReply(result).updates),
    });
    const row = this.#findRow(states);
    if (!row) throw new SourceError('not_found', `the server has no database ${this.#options.database}`);
    await this.#readSchema(session, row.schema);
  }
}
