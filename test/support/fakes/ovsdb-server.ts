import { once } from 'node:events';
import net from 'node:net';

type Json = unknown;
type Tables = Readonly<Record<string, Readonly<Record<string, Json>>>>;

/** Common data of the servers of a database, in the wire format. */
export interface FakeCluster {
  readonly name: string;
  schema: Json;
  /** All rows: `{ table: { uuid: { column: value } } }`. */
  contents: Tables;
  /** Latest transactions, oldest first. After any other one, clients get all rows. */
  readonly history: { readonly id: string; readonly updates: Json }[];
}

/** ovsdb/jsonrpc-server.c, `ovsdb_jsonrpc_lookup_db`. */
const joiningError = {
  error: 'database not available',
  details:
    'get_schema request specifies database OVN_Northbound which is not yet available because it has not completed joining its cluster',
};

/** A scripted OVSDB server with configurable faults. Shares no code with the program. */
export class FakeOvsdbServer {
  readonly cluster: FakeCluster;
  /** All received messages, in order. */
  readonly received: { readonly id: Json; readonly method: string; readonly params: readonly Json[] }[] = [];
  /** The row in `_Server.Database`. */
  row: Record<string, Json>;
  /** Accepts connections but never answers, like a stopped process. */
  mute = false;
  /** Has no schema yet because it is joining its cluster. */
  isJoining = false;
  /** Size of the chunks to send. */
  pieceBytes = Number.POSITIVE_INFINITY;
  /** An update that is sent in the same chunk as the next response to a subscription. */
  updateWithAnswer: { readonly id: string; readonly updates: Json } | undefined;
  /** Delays responses to subscriptions until `release`, like a large database. */
  isSlow = false;
  readonly #delayed: (() => void)[] = [];
  readonly #server: net.Server;
  readonly #peers = new Map<net.Socket, Map<string, string>>();

  constructor(cluster: FakeCluster, row: Record<string, Json> = {}) {
    this.cluster = cluster;
    this.row = { name: cluster.name, model: 'clustered', connected: true, ...row };
    this.#server = net.createServer((socket) => this.#serve(socket));
  }

  async listen(port = 0): Promise<number> {
    this.#server.listen(port, '127.0.0.1');
    await once(this.#server, 'listening');
    return this.port;
  }

  get port(): number {
    return (this.#server.address() as net.AddressInfo).port;
  }

  get connections(): number {
    return this.#peers.size;
  }

  release(): void {
    this.isSlow = false;
    for (const send of this.#delayed.splice(0)) send();
  }

  /** Sends a transaction to all monitors of the database. */
  commit(id: string, updates: Json): void {
    for (const [socket, monitors] of this.#peers) {
      for (const [monitor, database] of monitors) {
        if (database === this.cluster.name)
          this.#write(socket, { id: null, method: 'update3', params: [monitor, id, updates] });
      }
    }
  }

  /** Changes the row in `_Server` and notifies its monitors. */
  setRow(change: Record<string, Json>): void {
    this.row = { ...this.row, ...change };
    this.toMonitorsOf('_Server', (monitor) => ({
      id: null,
      method: 'update3',
      params: [monitor, '00000000-0000-0000-0000-000000000000', { Database: { row: { modify: change } } }],
    }));
  }

  toMonitorsOf(database: string, message: (monitor: string) => Json): void {
    for (const [socket, monitors] of this.#peers) {
      for (const [monitor, monitored] of monitors) if (monitored === database) this.#write(socket, message(monitor));
    }
  }

  sendRaw(text: string): void {
    for (const socket of this.#peers.keys()) socket.write(text);
  }

  /** Closes all connections; the port stays open. */
  dropAll(): void {
    for (const socket of this.#peers.keys()) socket.destroy();
  }

  async close(): Promise<void> {
    if (!this.#server.listening) return;
    this.dropAll();
    this.#server.close();
    await once(this.#server, 'close');
  }

  #serve(socket: net.Socket): void {
    this.#peers.set(socket, new Map());
    socket.on('close', () => this.#peers.delete(socket));
    socket.on('error', () => {});
    let incomplete = '';
    socket.on('data', (chunk) => {
      incomplete += chunk.toString('utf8');
      // The program writes whole requests, so it is enough to separate them.
      for (const text of incomplete.split(/(?<=\})(?=\{"id")/)) {
        try {
          const message = JSON.parse(text);
          incomplete = '';
          if (message.method === undefined) continue;
          this.received.push(message);
          if (!this.mute) this.#answer(socket, message);
        } catch {
          incomplete = text;
        }
      }
    });
  }

  #answer(socket: net.Socket, { id, method, params }: { id: Json; method: string; params: readonly Json[] }): void {
    const reply = (result: Json) => this.#write(socket, { id, result, error: null });
    if (method === 'echo') reply(params);
    else if (method === 'set_db_change_aware') reply({});
    else if (method === 'get_schema' && params[0] !== '_Server' && this.isJoining)
      this.#write(socket, { id, result: null, error: joiningError });
    else if (method === 'get_schema') reply(params[0] === '_Server' ? serverSchema : this.cluster.schema);
    else if (method === 'transact')
      reply([{ rows: [{ leader: false, cid: ['set', []], sid: ['set', []], index: 7, ...this.row }] }]);
    else if (method === 'monitor_cond_since') this.#monitor(socket, id, params as [string, string, Json, string]);
    else this.#write(socket, { id, error: 'unknown method' });
  }

  #monitor(socket: net.Socket, id: Json, [database, monitor, , since]: readonly [string, string, Json, string]): void {
    this.#peers.get(socket)?.set(monitor, database);
    const result =
      database === '_Server' ? [false, since, { Database: { row: { initial: this.row } } }] : this.#since(since);
    const answer = { id, result, error: null };
    const pendingUpdate = database === '_Server' ? undefined : this.updateWithAnswer;
    this.updateWithAnswer = pendingUpdate ? undefined : this.updateWithAnswer;
    const update = pendingUpdate && {
      id: null,
      method: 'update3',
      params: [monitor, pendingUpdate.id, pendingUpdate.updates],
    };
    const send = () => this.#write(socket, ...(update ? [answer, update] : [answer]));
    if (this.isSlow && database !== '_Server') this.#delayed.push(send);
    else send();
  }

  #since(since: string): Json {
    const { contents, history } = this.cluster;
    const lastId = history.at(-1)?.id ?? '00000000-0000-0000-0000-000000000001';
    const index = history.findIndex(({ id }) => id === since);
    if (index >= 0 && history.length - index <= 2) return [true, lastId, history[index + 1]?.updates ?? {}];
    const tables = Object.entries(contents).map(([table, rows]) => [
      table,
      Object.fromEntries(Object.entries(rows).map(([uuid, initial]) => [uuid, { initial }])),
    ]);
    return [false, lastId, Object.fromEntries(tables)];
  }

  #write(socket: net.Socket, ...messages: readonly Json[]): void {
    const bytes = Buffer.from(messages.map((message) => JSON.stringify(message)).join(''));
    for (let offset = 0; offset < bytes.length; offset += this.pieceBytes) {
      socket.write(bytes.subarray(offset, Math.min(offset + this.pieceBytes, bytes.length)));
      if (this.pieceBytes === Number.POSITIVE_INFINITY) break;
    }
  }
}

const optional = (key: string) => ({ type: { key, min: 0 } });
const serverSchema = {
  name: '_Server',
  version: '1.2.0',
  tables: {
    Database: {
      columns: {
        name: { type: 'string' },
        model: { type: { key: { type: 'string', enum: ['set', ['clustered', 'relay', 'standalone']] } } },
        connected: { type: 'boolean' },
        leader: { type: 'boolean' },
        schema: optional('string'),
        cid: optional('uuid'),
        sid: optional('uuid'),
        index: optional('integer'),
      },
    },
  },
};
