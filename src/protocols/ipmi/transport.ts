import { connectUdp } from '../udp.ts';

interface DatagramHandlers {
  datagram(bytes: Buffer): void;
  /** Called if the network reports that the port is closed. The transport stays usable. */
  failure(error: Error): void;
}

/** Exchanges datagrams with one BMC. */
export interface DatagramTransport {
  send(datagram: Buffer): void;
  /** No handler is called afterwards. */
  close(): void;
}

export type OpenTransport = (handlers: DatagramHandlers) => Promise<DatagramTransport>;

/** UDP port of RMCP (IPMI 2.0 §13.1.2). */
export const RMCP_PORT = 623;

/** @param host IP address or host name. A name is resolved again for each new socket. */
export const udpTransport =
  (host: string, port: number = RMCP_PORT): OpenTransport =>
  async (handlers) => {
    const socket = await connectUdp(host, port);
    let closed = false;
    socket.on('error', (error) => closed || handlers.failure(error));
    socket.on('message', (datagram) => closed || handlers.datagram(datagram));
    return {
      send: (datagram) => {
        if (!closed) socket.send(datagram, (error) => error && !closed && handlers.failure(error));
      },
      close: () => {
        if (!closed) socket.close();
        closed = true;
      },
    };
  };
