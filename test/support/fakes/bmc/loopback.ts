import type { RmcpServer } from '../../../../src/demo/bmc/rmcp-server.ts';
import type { DatagramTransport, OpenTransport } from '../../../../src/protocols/ipmi/transport.ts';

/** Replaces each datagram; an empty list drops it. */
type Network = (datagram: Buffer, direction: 'to-bmc' | 'to-client') => readonly Buffer[];

export interface Loopback {
  readonly open: OpenTransport;
  network: Network;
  /** Number of open transports. */
  openCount: number;
  /** Sends data to the client as the BMC. */
  inject(bytes: Buffer): void;
  /** Reports a closed port. */
  refuse(): void;
}

/** Connects a client to a simulated BMC without sockets. Responses arrive in a later turn of the event loop. */
export function createLoopback(server: Pick<RmcpServer, 'answer'>): Loopback {
  let current: Parameters<OpenTransport>[0] | undefined;
  const loopback: Loopback = {
    network: (datagram) => [datagram],
    openCount: 0,
    inject: (bytes) => current?.datagram(bytes),
    refuse: () => current?.failure(new Error('ECONNREFUSED')),
    open: async (handlers) => {
      current = handlers;
      loopback.openCount++;
      let isClosed = false;
      const deliver = (bytes: Buffer) => setImmediate(() => isClosed || handlers.datagram(bytes));
      const transport: DatagramTransport = {
        send: (datagram) => {
          for (const request of loopback.network(datagram, 'to-bmc')) {
            const answer = server.answer(request);
            if (answer) for (const bytes of loopback.network(answer, 'to-client')) deliver(bytes);
          }
        },
        close: () => {
          if (!isClosed) loopback.openCount--;
          isClosed = true;
        },
      };
      return transport;
    },
  };
  return loopback;
}
