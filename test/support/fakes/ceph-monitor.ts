import { type AddressInfo, createServer, type Socket } from 'node:net';

/** Data for a client: the banner, whole or byte by byte, other data, or nothing. */
export type Greeting = { readonly bytes: string; readonly slowly?: boolean } | 'silence' | 'hang up';

export interface FakeMonitor {
  readonly port: number;
  /** Number of connections. */
  readonly accepted: number;
  greet(greeting: Greeting): void;
  close(): Promise<void>;
}

/** Banner of release 16.2.15 on the v2 port. 16 bytes of features follow the greeting. */
export const bannerV2 = 'ceph v2\n\x10\0\x01\0\0\0\0\0\0\0\0\0\0\0\0\0\0\0';
export const bannerV1 = 'ceph v027\0\0';

export async function startFakeMonitor(initial: Greeting): Promise<FakeMonitor> {
  let greeting = initial;
  const sockets = new Set<Socket>();
  let accepted = 0;
  const server = createServer((socket) => {
    accepted++;
    sockets.add(socket);
    socket.on('error', () => {}).on('close', () => sockets.delete(socket));
    if (greeting === 'hang up') socket.destroy();
    else if (greeting !== 'silence') void send(socket, greeting.bytes, greeting.slowly ?? false);
  });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  return {
    port: (server.address() as AddressInfo).port,
    get accepted() {
      return accepted;
    },
    greet: (next) => {
      greeting = next;
    },
    close: () =>
      new Promise((resolve) => {
        server.close(() => resolve());
        for (const socket of sockets) socket.destroy();
      }),
  };
}

async function send(socket: Socket, text: string, slowly: boolean): Promise<void> {
  const bytes = Buffer.from(text, 'latin1');
  socket.setNoDelay(true);
  for (let offset = 0; offset < bytes.length && !socket.destroyed; offset += slowly ? 1 : bytes.length) {
    socket.write(slowly ? bytes.subarray(offset, offset + 1) : bytes);
    await new Promise((resolve) => setImmediate(resolve));
  }
}
