import type { ClientRequest, IncomingMessage } from 'node:http';
import type { Socket } from 'node:net';
import { type ClientOptions, WebSocket } from 'ws';
import { codeOf, describeError, SourceError } from '../../engine/errors.ts';
import { normalizeHost } from '../address.ts';
import { createConnector, socketPathOf, type TlsOptions } from '../tls/connector.ts';

export interface WebSocketOptions extends TlsOptions {
  /** `https://HOST:PORT`, `http://HOST:PORT` or `unix:///PATH`. */
  readonly endpoint: string;
  readonly path: string;
  readonly authorization?: (() => string) | undefined;
  readonly maxMessageBytes: number;
}

/** HTTP response of a server that rejects the WebSocket. */
export interface Refusal {
  readonly status: number;
  readonly body: Buffer;
}

/** Timeout for closing the connection after the closing handshake. */
const CLOSE_TIMEOUT_MS = 1000;

/** Limit for the body of a `Refusal`. */
const MAX_REFUSAL_BYTES = 64 * 1024;

/**
 * Opens a paused WebSocket: attach listeners, then call `resume()`. Resolves to the HTTP response if the server rejects
 * the upgrade.
 * @throws SourceError connect, tls, timeout, closed, protocol, too_large
 */
export function openWebSocket(options: WebSocketOptions, signal: AbortSignal): Promise<WebSocket | Refusal> {
  return new Promise((resolve, reject) => {
    if (signal.aborted) return reject(toSourceError(signal.reason, options));
    const socket = createSocket(options);
    const settle = (finish: () => void) => {
      signal.removeEventListener('abort', onAbort);
      finish();
    };
    const onAbort = () => {
      settle(() => reject(toSourceError(signal.reason, options)));
      socket.terminate();
    };
    signal.addEventListener('abort', onAbort, { once: true });
    // Never removed, so that late errors of an abandoned socket do not crash the process.
    socket.on('error', (error) => settle(() => reject(toSourceError(error, options))));
    socket.once('open', () => {
      socket.pause();
      settle(() => resolve(socket));
    });
    socket.once('unexpected-response', (request, response) =>
      readRefusal(request, response, options.path).then(
        (refusal) => settle(() => resolve(refusal)),
        (error) => settle(() => reject(toSourceError(error, options))),
      ),
    );
  });
}

function createSocket({ authorization, endpoint, maxMessageBytes, path, ...tls }: WebSocketOptions): WebSocket {
  const connect = createConnector(endpoint, tls);
  const url = new URL(socketPathOf(endpoint) === undefined ? endpoint : 'http://localhost');
  const { host, port, protocol } = url;
  // With its brackets, an IPv6 address would be resolved as a name.
  const hostname = normalizeHost(url.hostname);
  // `closeTimeout` is missing in the types of ws.
  const settings: ClientOptions & { closeTimeout: number } = {
    closeTimeout: CLOSE_TIMEOUT_MS,
    maxPayload: maxMessageBytes,
    perMessageDeflate: false,
    headers: { 'user-agent': 'rackwatch', ...(authorization ? { authorization: authorization() } : {}) },
    // The connector handles TLS, so Node's agent is not used.
    createConnection: ((_options: unknown, callback: (error: Error | null, socket?: Socket) => void) => {
      connect(
        { hostname, host, protocol, port: port || (protocol === 'https:' ? '443' : '80') },
        (...[error, socket]) => (error ? callback(error) : callback(null, socket as Socket)),
      );
    }) as never,
  };
  return new WebSocket(`ws://${host}${path}`, settings);
}

async function readRefusal(request: ClientRequest, response: IncomingMessage, path: string): Promise<Refusal> {
  const chunks: Buffer[] = [];
  let bytes = 0;
  try {
    for await (const chunk of response as AsyncIterable<Buffer>) {
      bytes += chunk.length;
      if (bytes > MAX_REFUSAL_BYTES)
        throw new SourceError('too_large', `${path}: the response exceeds ${MAX_REFUSAL_BYTES} bytes`);
      chunks.push(chunk);
    }
    return { status: response.statusCode ?? 0, body: Buffer.concat(chunks, bytes) };
  } finally {
    request.destroy();
  }
}

function toSourceError(error: unknown, { endpoint, path }: WebSocketOptions): SourceError {
  if (error instanceof SourceError) return error;
  const code = codeOf(error);
  if (code === 'timeout') return new SourceError(code, `${endpoint}: opening ${path} timed out`, { cause: error });
  if (code !== 'internal') return new SourceError(code, `cannot open ${path} at ${endpoint}`, { cause: error });
  return new SourceError('protocol', `${path}: WebSocket handshake failed: ${describeError(error)}`, { cause: error });
}
