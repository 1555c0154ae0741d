import { createServer, type Server, type Socket } from 'node:net';
import { goSilent } from '../server.ts';
import type { RackState } from '../state.ts';
import { uuidOf } from '../uuid.ts';
import type { DemoDatabase, MonitorRequests } from './database.ts';
import { DemoRaft } from './raft.ts';
import { describeSchema, server as serverTables } from './schema.ts';
import { encodeValue, type Row } from './values.ts';

const NO_TRANSACTION = '00000000-0000-0000-0000-000000000000';

/** Simulates an ovsdb-server, which serves one database and `_Server` over JSON-RPC 1.0 (RFC 7047 section 4). */
export class DemoOvsdbServer {
  readonly listener: Server;
  readonly isSilent: () => boolean;
  readonly #member: string;
  readonly #raft: DemoRaft;
  readonly #database: DemoDatabase;
  /** The monitors of each connected client, by monitor name. */
  readonly #clients = new Map<Socket, Map<string, Monitor>>();
  #lastStatusJson = '';

  constructor(member: string, state: RackState, database: DemoDatabase) {
    this.#member = member;
    this.isSilent = () => !state.isReachable(member);
    this.#raft = new DemoRaft(state, database);
    this.#database = database;
    this.listener = createServer((socket) => this.#accept(socket));
  }

  /** Sends changes to the clients, and drops all connections if the member or its database server is down. */
  refresh(): void {
    if (!this.#isUp()) for (const socket of this.#clients.keys()) this.#drop(socket);
    const statusJson = JSON.stringify(this.#statusRow());
    const hasStatusChanged = statusJson !== this.#lastStatusJson;
    this.#lastStatusJson = statusJson;
    for (const [socket, monitors] of this.#clients) {
      for (const [name, monitor] of monitors) this.#sendUpdate(socket, name, monitor, hasStatusChanged);
    }
  }

  #drop(socket: Socket): void {
    this.#clients.delete(socket);
    if (this.isSilent()) goSilent(socket, this.isSilent);
    else socket.destroy();
  }

  #sendUpdate(socket: Socket, name: string, monitor: Monitor, hasStatusChanged: boolean): void {
    const send = (transaction: string, updates: object) =>
      write(socket, { id: null, method: 'update3', params: [name, transaction, updates] });
    if (monitor.database === '_Server') {
      if (hasStatusChanged) send(NO_TRANSACTION, this.#statusUpdate('modify'));
      return;
    }
    // A server without contact to the majority receives no changes.
    if (!this.#raft.hasQuorum(this.#member) || monitor.transaction === this.#database.transactionId) return;
    const [, transaction, updates] = this.#database.changesSince(monitor.transaction, monitor.requests);
    monitor.transaction = transaction;
    if (Object.keys(updates).length > 0) send(transaction, updates);
  }

  /** Encodes the status row as `<table-updates2>`. Omits `index`, which clients do not monitor. */
  #statusUpdate(kind: 'initial' | 'modify'): object {
    const { index: _, ...row } = encodeStatusRow(this.#statusRow());
    return { Database: { [uuidOf('Database', this.#database.name, this.#member)]: { [kind]: row } } };
  }

  #accept(socket: Socket): void {
    if (!this.#isUp()) return void socket.destroy();
    this.#clients.set(socket, new Map());
    socket.once('close', () => this.#clients.delete(socket));
    socket.on('error', () => {});
    const splitMessages = createSplitter();
    socket.on('data', (chunk) => {
      if (!this.#isUp()) return this.#drop(socket);
      for (const message of splitMessages(chunk.toString('utf8'))) {
        const { id, method, params } = JSON.parse(message) as { id: unknown; method?: string; params: unknown[] };
        if (method !== undefined) write(socket, { id, ...this.#answer(socket, method, params) });
      }
    });
  }

  #answer(socket: Socket, method: string, params: readonly unknown[]): { result?: unknown; error: unknown } {
    const { name, tables, version } = this.#database;
    const ok = (result: unknown) => ({ result, error: null });
    if (method === 'echo') return ok(params);
    if (method === 'set_db_change_aware') return ok({});
    if (method === 'list_dbs') return ok([name, '_Server']);
    if (method === 'get_schema')
      return ok(
        params[0] === '_Server'
          ? describeSchema('_Server', '1.2.0', serverTables)
          : describeSchema(name, version, tables),
      );
    if (method === 'transact') return ok([{ rows: [encodeStatusRow(this.#statusRow())] }]);
    if (method === 'monitor_cond_since') return ok(this.#startMonitor(socket, params as MonitorParams));
    return { error: 'unknown method' };
  }

  #startMonitor(socket: Socket, [database, name, requests, lastId]: MonitorParams): unknown {
    if (database === '_Server') {
      this.#clients.get(socket)?.set(name, { database, requests, transaction: NO_TRANSACTION });
      return [false, NO_TRANSACTION, this.#statusUpdate('initial')];
    }
    const answer = this.#database.changesSince(lastId, requests);
    this.#clients.get(socket)?.set(name, { database, requests, transaction: answer[1] });
    return answer;
  }

  #isUp(): boolean {
    return this.#raft.isUp(this.#member);
  }

  /** The row of the `_Server` database that reports the status of the served database. */
  #statusRow(): Row {
    const { index, name } = this.#database;
    return {
      name,
      model: this.#database.isStandalone ? 'standalone' : 'clustered',
      connected: this.#raft.hasQuorum(this.#member),
      leader: this.#raft.isLeader(this.#member),
      cid: uuidOf('cluster', name, ...(this.#raft.isAlone(this.#member) ? [this.#member] : [])),
      sid: this.#raft.serverId(this.#member),
      index,
    };
  }
}

interface Monitor {
  readonly database: string;
  readonly requests: MonitorRequests;
  /** ID of the last transaction that the client buffered. */
  transaction: string;
}
type MonitorParams = readonly [database: string, name: string, requests: MonitorRequests, lastId: string];

const write = (socket: Socket, message: object): void => void socket.write(JSON.stringify(message));

const encodeStatusRow = (row: Row): Record<string, unknown> =>
  Object.fromEntries(
    Object.entries(serverTables['Database'] ?? {}).map(([column, type]) => [column, encodeValue(row[column], type)]),
  );

/** Splits a stream of concatenated JSON objects. */
function createSplitter(): (text: string) => string[] {
  let buffered = '';
  return (text) => {
    buffered += text;
    const objects: string[] = [];
    let start = 0;
    let depth = 0;
    for (const { 0: token, index } of buffered.matchAll(/"(?:[^"\\]|\\.)*(?:"|$)|[{}]/g)) {
      if (token === '{') depth++;
      else if (token === '}' && --depth === 0) {
        objects.push(buffered.slice(start, index + 1));
        start = index + 1;
      }
    }
    buffered = buffered.slice(start);
    return objects;
  };
}
