import snmp, { type Session, type SocketModule, type Varbind } from 'net-snmp';
import { raceAbort } from '../../engine/abort.ts';
import { bracketIPv6 } from '../../engine/brackets.ts';
import { SourceError } from '../../engine/errors.ts';
import { isOutsideTimeWindow, isTimeout, isTooBig, toSourceError, UnreadableCredentialsError } from './errors.ts';
import { connectSocket } from './socket.ts';
import { compareOids, readValue, type SnmpValue } from './value.ts';

export interface SnmpUser {
  readonly name: string;
  readonly authentication: 'sha' | 'sha224' | 'sha256' | 'sha384' | 'sha512' | 'md5';
  readonly authenticationKey: () => string;
  /** Without privacy, requests are authenticated but not encrypted. */
  readonly privacy?: 'aes' | 'aes256b' | 'aes256r' | undefined;
  readonly privacyKey?: (() => string) | undefined;
  readonly context?: string | undefined;
}

export interface SnmpOptions {
  readonly host: string;
  readonly port: number;
  readonly login: SnmpUser | { readonly community: () => string };
  /** Timeout of one request. */
  readonly timeoutMs: number;
}

/** Rows by index, in OID order. A row omits the columns for which the agent has no value. */
export type Rows<C extends string> = ReadonlyMap<string, Readonly<Partial<Record<C, SnmpValue>>>>;

/** Initial number of rows per GetBulk request (max-repetitions). */
const INITIAL_MAX_REPETITIONS = 10;
const MAX_ATTEMPTS = 3;
/** More rows than any supported table has. */
const MAX_ROWS = 20_000;
/** Number of values that fit into a datagram. */
const VALUES_PER_REQUEST = 16;

type Send<T> = (session: Session, done: (error: Error | null, response?: T) => void) => void;

/**
 * Client for one SNMP agent. Sends one request at a time, because switches have slow processors. Keeps the session, so
 * that SNMPv3 engine discovery is not repeated for each read.
 */
export class SnmpClient {
  readonly traffic = { requests: 0, retries: 0 };
  readonly #options: SnmpOptions;
  readonly #address: string;
  #maxRepetitions = INITIAL_MAX_REPETITIONS;
  #session: Session | undefined;
  /** Whether the agent has answered in this session. If it has, a timeout only fails the current request. */
  #hasAnswered = false;
  /** Timeout error of the latest session in which the agent never responded. */
  #unreachableError: SourceError | undefined;
  #lastRequest: Promise<unknown> = Promise.resolve();
  #isClosed = false;

  constructor(options: SnmpOptions) {
    this.#options = options;
    this.#address = `${bracketIPv6(options.host)}:${options.port}`;
  }

  /** Returns the values in the order of `oids`; undefined if the agent has none or denies access. */
  async get(oids: readonly string[], signal: AbortSignal): Promise<readonly (SnmpValue | undefined)[]> {
    const values: (SnmpValue | undefined)[] = [];
    for (let start = 0; start < oids.length; start += VALUES_PER_REQUEST) {
      const batch = oids.slice(start, start + VALUES_PER_REQUEST);
      const varbinds = await this.#request<readonly Varbind[]>(signal, (session, done) => session.get(batch, done));
      values.push(...batch.map((_, index) => varbinds[index] && readValue(varbinds[index])));
    }
    return values;
  }

  /** Walks columns that share an index, requesting them together. Returns no rows if the table does not exist. */
  async walk<C extends string>(columns: Readonly<Partial<Record<C, string>>>, signal: AbortSignal): Promise<Rows<C>> {
    const rows = new Map<string, Partial<Record<C, SnmpValue>>>();
    let pendingColumns = (Object.entries(columns) as [C, string][]).map(([name, oid]) => {
      return { name, prefix: `${oid}.`, lastOid: oid, indexes: new Set<string>() };
    });
    while (pendingColumns.length > 0) {
      const oids = pendingColumns.map(({ lastOid }) => lastOid);
      const response = await this.#request<readonly (readonly Varbind[])[]>(signal, (session, done) =>
        session.getBulk(oids, 0, this.#maxRepetitions, done),
      );
      if (response.every((varbinds) => varbinds.length === 0))
        throw new SourceError('protocol', `${this.#address} returns empty tables`);
      pendingColumns = pendingColumns.filter((column, index) => addValues(rows, column, response[index] ?? []));
      if (rows.size > MAX_ROWS) throw new SourceError('too_large', `${this.#address} has more than ${MAX_ROWS} rows`);
    }
    return new Map([...rows].sort(([a], [b]) => compareOids(a, b)));
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    this.#endSession(new SourceError('closed', 'the client was closed'));
    await this.#lastRequest;
  }

  /** Queues the request behind earlier ones, and sends it up to `MAX_ATTEMPTS` times. */
  #request<T>(signal: AbortSignal, send: Send<T>): Promise<T> {
    const errorWhenQueued = this.#unreachableError;
    const result = this.#lastRequest.then(() => {
      // If an earlier request in the queue has found the agent unreachable, the others fail at once.
      if (this.#unreachableError !== errorWhenQueued) throw this.#unreachableError;
      return this.#sendWithRetries(signal, send);
    });
    this.#lastRequest = result.catch(() => undefined);
    return result;
  }

  async #sendWithRetries<T>(signal: AbortSignal, send: Send<T>): Promise<T> {
    for (let attempt = 1; ; attempt++) {
      if (this.#isClosed) throw new SourceError('closed', 'the client was closed');
      signal.throwIfAborted();
      try {
        const response = await this.#sendOnce(signal, send);
        this.#hasAnswered = true;
        return response;
      } catch (error) {
        const isRetryable = this.#recover(error as Error);
        if (isRetryable && attempt < MAX_ATTEMPTS && !signal.aborted) {
          this.traffic.retries++;
          continue;
        }
        const sourceError = toSourceError(error as Error, this.#address, 'community' in this.#options.login);
        if (isTimeout(error as Error)) this.#handleTimeout(sourceError);
        throw sourceError;
      }
    }
  }

  /** Ends the session, because the agent may be replaced or may recover before the next request. */
  #handleTimeout(error: SourceError): void {
    if (!this.#hasAnswered) this.#unreachableError = error;
    this.#endSession(error);
  }

  async #sendOnce<T>(signal: AbortSignal, send: Send<T>): Promise<T> {
    this.#session ??= await this.#openSession();
    const session = this.#session;
    const response = new Promise<T>((resolve, reject) =>
      send(session, (error, received) => (error ? reject(error) : resolve(received as T))),
    );
    try {
      return await raceAbort(response, signal);
    } catch (error) {
      // Cancels the request and closes the socket, so that a late response is ignored.
      if (signal.aborted) this.#endSession(new SourceError('closed', 'timed out'));
      throw error;
    }
  }

  /** Returns whether to retry after this error. A timeout or tooBig error halves the rows per request. */
  #recover(error: Error): boolean {
    if (isTimeout(error) || isTooBig(error)) {
      const wasAtMinimum = this.#maxRepetitions === 1;
      if (this.#hasAnswered) this.#maxRepetitions = Math.max(1, Math.floor(this.#maxRepetitions / 2));
      return isTimeout(error) || !wasAtMinimum;
    }
    if (error.name !== 'RequestFailedError') this.#endSession(error);
    return isOutsideTimeWindow(error);
  }

  async #openSession(): Promise<Session> {
    const { host, port, timeoutMs } = this.#options;
    // Reads the credentials first, so that an error does not leave a socket open.
    const login = this.#readLogin();
    const dgramModule: SocketModule = await connectSocket(host, port, {
      onSend: () => this.traffic.requests++,
      onError: (error) =>
        this.#endSession(new SourceError('connect', `nothing listens at ${this.#address}`, { cause: error })),
    });
    // Disables net-snmp's retries, because this client retries with smaller requests.
    const options = { timeout: timeoutMs, retries: 0, idBitsSize: 32, dgramModule };
    const session =
      'community' in login
        ? snmp.createSession(host, login.community, { ...options, version: snmp.Version2c })
        : snmp.createV3Session(host, login.user, {
            ...options,
            version: snmp.Version3,
            ...(login.context === undefined ? {} : { context: login.context }),
          });
    // Ignores datagrams that are not SNMP.
    session.on('error', () => undefined);
    return session;
  }

  /** Reads the secrets, which can be stored in files. @throws UnreadableCredentialsError */
  #readLogin() {
    const { login } = this.#options;
    try {
      if ('community' in login) return { community: login.community() };
      return { user: toUser(login), context: login.context };
    } catch (error) {
      throw new UnreadableCredentialsError(this.#address, error);
    }
  }

  /** Ends the session and rejects all pending requests. The next request opens a new session. */
  #endSession(error: Error): void {
    const session = this.#session;
    this.#session = undefined;
    this.#hasAnswered = false;
    this.#maxRepetitions = INITIAL_MAX_REPETITIONS;
    session?.cancelRequests(error);
    session?.close();
  }
}

function toUser({ authentication, authenticationKey, name, privacy, privacyKey }: SnmpUser) {
  const authenticated = { name, authProtocol: protocolOf('Auth', authentication), authKey: authenticationKey() };
  if (!privacy || !privacyKey) return { ...authenticated, level: snmp.SecurityLevel.authNoPriv };
  return {
    ...authenticated,
    level: snmp.SecurityLevel.authPriv,
    privProtocol: protocolOf('Priv', privacy),
    privKey: privacyKey(),
  };
}

const protocolOf = (kind: 'Auth' | 'Priv', name: string): string => snmp[`${kind}Protocols`][name] as string;

interface Column<C extends string> {
  readonly name: C;
  readonly prefix: string;
  lastOid: string;
  /** Indexes of the rows that were read. */
  readonly indexes: Set<string>;
}

/**
 * Adds the values of a column to `rows`; returns false at the end of the column. Some agents return rows out of order,
 * in violation of RFC 3416 §4.2.2, so only a repeated row indicates a loop.
 */
function addValues<C extends string>(
  rows: Map<string, Partial<Record<C, SnmpValue>>>,
  column: Column<C>,
  varbinds: readonly Varbind[],
): boolean {
  for (const varbind of varbinds) {
    const value = readValue(varbind);
    const { oid } = varbind;
    const index = oid.slice(column.prefix.length);
    if (value === undefined || !oid.startsWith(column.prefix) || column.indexes.has(index)) return false;
    column.lastOid = oid;
    column.indexes.add(index);
    const row: Partial<Record<C, SnmpValue>> = rows.get(index) ?? {};
    row[column.name] = value;
    rows.set(index, row);
  }
  return true;
}
