import type { Duplex } from 'node:stream';
import { delay } from '../../engine/clock.ts';
import { codeOf, SourceError } from '../../engine/errors.ts';
import { DAY_MS } from '../../engine/units.ts';
import { isObject } from '../json.ts';
import { readCertificate, type ServerCertificate } from '../tls/server-certificate.ts';
import { withTimeout } from '../with-timeout.ts';
import { Replica } from './replica.ts';
import {
  type DatabaseRow,
  decodeServerQueryResult,
  encodeServerQuery,
  type ServerQueryResult,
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
  /** Receives all notifications except those of the `_Server` monitor. */
  readonly onNotification: (session: Session, method: string, params: readonly unknown[], more: boolean) => void;
}

const SERVER_MONITOR_ID = 'server';
const IDLE_MS = 5_000;
const MIN_RETRY_MS = 250;
const MAX_RETRY_MS = 8_000;
const CERTIFICATE_MAX_AGE_MS = 30 * 60_000;
const CERTIFICATE_WATCH_MS = 90 * DAY_MS;

/** Connection to one database server. Keeps a session open, reconnects, and monitors the `_Server` database. */
export class ServerConnection {
  readonly server: string;
  /** Certificate of the latest connection; undefined without TLS. */
  certificate: ServerCertificate | undefined;
  /** Last connection error; undefined while connected and until the first attempt has ended. */
  failure: SourceError | undefined;
  readonly #options: ConnectionOptions;
  readonly #stop = new AbortController();
  #session: Session | undefined;
  #certificateReadAtMs = 0;
  /** Replica of `_Server`. Undefined until its rows have been received. */
  #serverReplica: Replica<typeof serverTables> | undefined;
  #pendingProbe: Promise<ServerQueryResult> | undefined;
  /** Number of responses in earlier sessions that matched no pending request. */
  #earlierStrayResponses = 0;
  /** `json` is the column `schema` of `_Server` at the time `version` was read. It changes with a schema conversion. */
  #schema: { readonly version: string | undefined; readonly json: string | undefined } | undefined;

  constructor(options: ConnectionOptions) {
    this.server = options.server;
    this.#options = options;
  }

  /**
   * Connects, and reconnects until `close`. Does not connect if `close` is called in the same tick, as
   * `rackwatch check` does.
   */
  start(): void {
    queueMicrotask(() => void this.#run());
  }

  /** The open session. Undefined until the state of the server has been received. */
  get session(): Session | undefined {
    return this.#serverReplica && this.#session;
  }

  /** Latest state of the server's copy of the database. */
  get state(): DatabaseRow | undefined {
    return this.#serverReplica && this.#findRow(this.#serverReplica);
  }

  /** Schema version of the server's copy of the database. */
  get schemaVersion(): string | undefined {
    return this.#schema?.version;
  }

  get strayResponses(): number {
    return this.#earlierStrayResponses + (this.#session?.strayResponses ?? 0);
  }

  /**
   * Queries the state of the server. Servers answer in order, so all updates that were committed before the query
   * have arrived when this resolves.
   * @throws SourceError if there is no response
   */
  probe(): Promise<ServerQueryResult> {
    this.#pendingProbe ??= this.#queryState().finally(() => {
      this.#pendingProbe = undefined;
    });
    return this.#pendingProbe;
  }

  /** Returns an error if the server does not respond or is disconnected from its cluster, so its data may be stale. */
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

  async #queryState(): Promise<ServerQueryResult> {
    const { database } = this.#options;
    const { session } = this;
    if (!session) throw this.failure ?? new SourceError('timeout', 'connection pending');
    // If this session does not monitor the database, a schema conversion is only visible in `_Server`.
    const json = this.state?.schema;
    if (!this.#schema || this.#schema.json !== json) await this.#readSchema(session, json);
    this.#refreshCertificate();
    return decodeServerQueryResult(await session.request('transact', encodeServerQuery(database)), database);
  }

  /** A server loads a renewed certificate without closing its sessions, so only a new connection shows it. */
  #refreshCertificate(): void {
    const nowMs = performance.now();
    const expiresSoon = this.certificate && this.certificate.expiresAt * 1000 - Date.now() < CERTIFICATE_WATCH_MS;
    if (!expiresSoon || nowMs - this.#certificateReadAtMs < CERTIFICATE_MAX_AGE_MS) return;
    this.#certificateReadAtMs = nowMs;
    const read = (stream: Duplex) => {
      this.certificate = readCertificate(stream) ?? this.certificate;
      stream.on('error', () => undefined).end(() => stream.destroy());
    };
    this.#options.connect(withTimeout(this.#stop.signal, this.#options.answerTimeoutMs)).then(read, () => undefined);
  }

  #findRow(serverReplica: Replica<typeof serverTables>): DatabaseRow | undefined {
    return [...serverReplica.table('Database').rows.values()].find(({ name }) => name === this.#options.database);
  }

  /**
   * Reads the schema (15 KiB) of each server, because schemas differ during a conversion, and a server can keep the old
   * one. A server that is joining a cluster has no schema yet.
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
      this.#earlierStrayResponses = this.strayResponses;
      this.#session?.close();
      this.#session = undefined;
      this.#serverReplica = undefined;
      this.#options.onChange();
      await delay(retryMs, this.#stop.signal);
      retryMs = Math.min(retryMs * 2, MAX_RETRY_MS);
    }
  }

  async #connect(): Promise<Session> {
    const { answerTimeoutMs, connect, maxMessageBytes, onChange, onNotification } = this.#options;
    const serverReplica = new Replica(serverTables);
    const stream = await connect(withTimeout(this.#stop.signal, answerTimeoutMs));
    this.certificate = readCertificate(stream);
    this.#certificateReadAtMs = performance.now();
    const session = new Session(stream, {
      answerTimeoutMs,
      idleMs: IDLE_MS,
      maxMessageBytes,
      onNotification: (method, params, more) => {
        // The schema has changed.
        if (method === 'monitor_canceled') this.#schema = undefined;
        if (params[0] !== SERVER_MONITOR_ID) return onNotification(session, method, params, more);
        if (method === 'update3') serverReplica.apply(params[2]);
        onChange();
      },
    });
    this.#session = session;
    await this.#monitorState(session, serverReplica);
    // Do not await between here and `onChange`, which selects the server to replicate from. A concurrent read would
    // find this server connected but not yet selected, and fail.
    this.#serverReplica = serverReplica;
    this.failure = undefined;
    onChange();
    return session;
  }

  /**
   * Monitors `_Server`, and asks to be notified of schema changes. By default, the server disconnects its clients
   * when a schema changes (ovsdb-server(7) section 4.1.18).
   */
  async #monitorState(session: Session, serverReplica: Replica<typeof serverTables>): Promise<void> {
    await session.request('set_db_change_aware', [true]);
    const plan = planTables(serverTables, decodeSchema(await session.request('get_schema', ['_Server'])));
    const params = ['_Server', SERVER_MONITOR_ID, encodeMonitorRequests(plan), NO_TRANSACTION];
    await session.request('monitor_cond_since', params, {
      onResult: (result) => serverReplica.replace(plan, decodeMonitorReply(result).updates),
    });
    const row = this.#findRow(serverReplica);
    if (!row) throw new SourceError('not_found', `the server has no database ${this.#options.database}`);
    await this.#readSchema(session, row.schema);
  }
}
