import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import type { Server, Socket } from 'node:net';

export interface RunningServer {
  /** 0 for a unix socket. */
  readonly port: number;
  /** Closes all connections, and resolves when the port is free. */
  close(): Promise<void>;
}

/** Listens on loopback if `address` is a port (0 selects a free one), or on a unix socket if it is a path. */
export async function listen(server: Server, address: number | string = 0): Promise<RunningServer> {
  // Also tracks connections that are still in the TLS handshake, which an HTTP server does not track.
  const connections = new Set<Socket>();
  server.on('connection', (connection: Socket) => {
    // Otherwise a second message waits for the acknowledgement of the first, which slows the tests down.
    connections.add(connection.setNoDelay());
    connection.once('close', () => connections.delete(connection));
  });
  server.listen(typeof address === 'string' ? { path: address } : { host: '127.0.0.1', port: address });
  await once(server, 'listening');
  const boundAddress = server.address();
  return {
    port: typeof boundAddress === 'object' && boundAddress ? boundAddress.port : 0,
    close: async () => {
      const closed = once(server, 'close');
      server.close();
      for (const connection of connections) connection.destroy();
      await closed;
    },
  };
}

/** Starts a UDP server on loopback. It ignores datagrams for which `answer` returns undefined. */
export async function listenUdp(answer: (datagram: Buffer) => Buffer | undefined): Promise<RunningServer> {
  const socket = createSocket('udp4');
  socket.on('message', (datagram, { address, port }) => {
    const response = answer(datagram);
    if (response) socket.send(response, port, address);
  });
  socket.bind(0, '127.0.0.1');
  await once(socket, 'listening');
  return {
    port: socket.address().port,
    close: async () => {
      socket.close();
      await once(socket, 'close');
    },
  };
}
