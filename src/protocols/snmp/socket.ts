import type { SocketModule } from 'net-snmp';
import { connectUdp } from '../udp.ts';

type Listener = (...parameters: never[]) => void;

interface Handlers {
  onSend(): void;
  onError(error: Error): void;
}

/**
 * Replaces net-snmp's UDP socket with a connected one. Ignores exceptions that net-snmp throws while it parses a
 * datagram, because they would end the process.
 */
export async function connectSocket(host: string, port: number, handlers: Handlers): Promise<SocketModule> {
  const socket = await connectUdp(host, port);
  socket.on('error', handlers.onError);
  const wrapper = {
    ref: () => socket.ref(),
    unref: () => socket.unref(),
    close: () => socket.close(),
    on: (event: string, listener: Listener) => {
      if (event === 'message') socket.on(event, ignoreErrors(listener as (bytes: Buffer) => void));
      else if (event === 'close') socket.on(event, listener);
    },
    // Ignores offset, length, port and host, because the socket is connected and sends the whole buffer.
    send: (bytes: Buffer, _offset: number, _length: number, _port: number, _host: string, done: Listener) => {
      handlers.onSend();
      socket.send(bytes, done as (error: Error | null) => void);
    },
  };
  return { createSocket: () => wrapper };
}

const ignoreErrors = (listener: (bytes: Buffer) => void) => (bytes: Buffer) => {
  try {
    listener(bytes);
  } catch {
    // The request waits for a valid response or its timeout.
  }
};
