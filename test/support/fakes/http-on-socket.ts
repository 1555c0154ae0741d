import { createServer, type IncomingMessage, type RequestListener } from 'node:http';
import type { Duplex } from 'node:stream';
import { temporaryFile } from '../temporary.ts';

export interface FakeHttp {
  /** Endpoint for the configuration: `unix:///PATH`. */
  readonly endpoint: string;
  /** Requested paths with queries, in order. */
  readonly requests: readonly string[];
  close(): Promise<void>;
}

/** An HTTP server on a unix socket, for faults that real daemons do not have on request. */
export async function httpOnSocket(
  listener: RequestListener,
  onUpgrade?: (request: IncomingMessage, socket: Duplex) => void,
): Promise<FakeHttp> {
  const path = temporaryFile('socket');
  const requests: string[] = [];
  const server = createServer((request, response) => {
    requests.push(request.url ?? '');
    listener(request, response);
  });
  const upgraded = new Set<Duplex>();
  if (onUpgrade) {
    server.on('upgrade', (request, socket) => {
      requests.push(request.url ?? '');
      upgraded.add(socket);
      // Ignores clients that have disconnected.
      socket.on('error', () => socket.destroy());
      onUpgrade(request, socket);
    });
  }
  await new Promise<void>((resolve) => server.listen(path, resolve));
  return {
    endpoint: `unix://${path}`,
    requests,
    close: () =>
      new Promise((resolve) => {
        server.close(() => resolve());
        server.closeAllConnections();
        for (const socket of upgraded) socket.destroy();
      }),
  };
}
