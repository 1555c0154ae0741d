import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { type AddressInfo, createServer, type Socket } from 'node:net';
import { type ClientKey, formatKey } from './ceph-messenger/cephx.ts';
import { type MonitorOptions, serveMonitor } from './ceph-messenger/connection.ts';

/** A monitor with configurable faults. */
export interface FakeCephMonitor {
  readonly port: number;
  readonly sockets: ReadonlySet<Socket>;
  /** Number of connections. */
  readonly connections: () => number;
  /** Changes apply to the next connection, those of `deliver` and `reply` immediately. */
  readonly options: { -readonly [K in keyof MonitorOptions]: MonitorOptions[K] } & { deaf: boolean };
  close(): Promise<void>;
}

export const fakeKey: ClientKey = { id: 'rackwatch', secret: randomBytes(16) };
export const fakeKeyring = `[client.rackwatch]\n\tkey = ${formatKey(fakeKey)}\n`;

export async function startFakeCephMonitor(tickets: MonitorOptions['tickets'] = new Map()): Promise<FakeCephMonitor> {
  const options: FakeCephMonitor['options'] = {
    fsid: Buffer.alloc(16, 5),
    keyOf: (id) => (id === fakeKey.id ? fakeKey : undefined),
    modes: [1, 2],
    validSeconds: 3600,
    reply: ({ prefix }) => ({ code: 0, status: '', output: JSON.stringify({ asked: prefix }) }),
    tickets,
    deaf: false,
  };
  const sockets = new Set<Socket>();
  let connections = 0;
  const server = createServer((socket) => {
    connections++;
    sockets.add(socket);
    socket.on('close', () => sockets.delete(socket)).on('error', () => {});
    if (options.deaf) socket.resume();
    else {
      serveMonitor(socket, {
        ...options,
        reply: (command) => options.reply(command),
        deliver: (step, bytes, send) => (options.deliver ? options.deliver(step, bytes, send) : send(bytes)),
      });
    }
  });
  server.listen(0, '127.0.0.1');
  await once(server, 'listening');
  return {
    port: (server.address() as AddressInfo).port,
    sockets,
    connections: () => connections,
    options,
    close: async () => {
      const closed = new Promise((resolve) => server.close(resolve));
      for (const socket of sockets) socket.destroy();
      await closed;
    },
  };
}
