import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import type { IncomingMessage } from 'node:http';
import type { Server, Socket } from 'node:net';
import type { Duplex } from 'node:stream';

export interface RunningServer {
  /** 0 for a unix socket. */
  readonly port: number;
  /** Closes all connections, and resolves when the port is free. */
  close(): Promise<void>;
}

/**
 * Listens on loopback if `address` is a port (0 selects a free one), or on a unix socket if it is a path.
 * @param isSilent whether the host is dead or hung. New connections and HTTP requests then get no answer, not even a
 * reset, so clients have to time out. Other protocols must call `goSilent` for their open connections.
 */
export async function listen(
  server: Server,
  address: number | string = 0,
  isSilent?: () => boolean,
): Promise<RunningServer> {
  if (isSilent) ignoreClientsWhile(isSilent, server);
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

function ignoreClientsWhile(isSilent: () => boolean, server: Server): void {
  const intercept = (event: string, socketOf: (first: never) => Socket) => {
    for (const listener of server.listeners(event) as ((...args: unknown[]) => void)[])
      server.off(event, listener).on(event, (...args: unknown[]) => {
        if (isSilent()) goSilent(socketOf(args[0] as never), isSilent);
        else listener.apply(server, args);
      });
  };
  intercept('connection', (socket: Socket) => socket);
  for (const event of ['request', 'upgrade']) intercept(event, ({ socket }: IncomingMessage) => socket);
}

const RETRANSMIT_MS = 1000;

/** Ignores all further input. When the host is back, it resets the connection, as it would at the next retransmission. */
export function goSilent(socket: Duplex, isSilent: () => boolean): void {
  const destroy = () => socket.destroy();
  const timer = setInterval(() => isSilent() || destroy(), RETRANSMIT_MS).unref();
  socket.once('close', () => clearInterval(timer));
  // Keeps reading, so that the socket is freed when the client gives up.
  socket.removeAllListeners('data').on('error', destroy).on('end', destroy).resume();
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
