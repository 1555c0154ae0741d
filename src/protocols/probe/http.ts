import { type IncomingMessage, request } from 'node:http';
import type { Socket } from 'node:net';
import { Duplex } from 'node:stream';
import { errorCode, errorWith, MAX_HEAD_KIB } from './result.ts';

export interface HttpQuestion {
  /** Its query can be secret. Its login is not used. */
  readonly url: URL;
  readonly method: 'GET' | 'HEAD';
  /** By their names in lower case. */
  readonly headers: Readonly<Record<string, string>>;
  /** The rest of the body is not read. */
  readonly maxBodyBytes: number;
  readonly text?: string | undefined;
  /** Gets the body as it was sent, unless the question has a `text`. */
  readonly onBody?: (chunk: Buffer) => void;
}

const MAX_HEAD_BYTES = MAX_HEAD_KIB * 1024;

/** Sends one request on an open connection, which the caller closes. Resolves with the head of the final response. */
export function askHttp(socket: Socket, question: HttpQuestion): Promise<IncomingMessage> {
  const { headers, maxBodyBytes, method, url } = question;
  return new Promise((resolve, reject) => {
    if (!socket.readable) return reject(errorWith('ECONNRESET'));
    let response: IncomingMessage | undefined;
    // Clients ignore what follows a complete response.
    const fail = (error: Error) => (response ? response.complete || response.destroy(error) : reject(error));
    const connection = readOnDemand(socket);
    const sent = request({
      createConnection: () => connection,
      method,
      path: url.pathname + url.search,
      headers: { host: url.host, 'user-agent': 'rackwatch', accept: '*/*', ...headers },
      // The strict parser prevents request smuggling, which needs a second request on the connection.
      insecureHTTPParser: true,
      maxHeaderSize: MAX_HEAD_BYTES,
    });
    sent.on('error', (error) => fail(isHttp2(error) ? errorWith('HPE_HTTP2') : error));
    sent.on('upgrade', () => fail(errorWith('HPE_UPGRADE')));
    sent.on('response', (head) => {
      response = head;
      if (Number(head.statusCode) < 200) reject(errorWith('HPE_INVALID_STATUS'));
      else resolve(head);
    });
    // Node does not limit interim responses and the framing of chunks. This listener runs after its parser.
    let bytes = 0;
    const count = (chunk: Buffer) => {
      bytes += chunk.length;
      if (bytes <= (response ? maxWireBytes(maxBodyBytes) : MAX_HEAD_BYTES)) return;
      fail(errorWith(response ? 'BODY_OVERHEAD' : 'HPE_HEADER_OVERFLOW'));
      connection.destroy();
    };
    sent.on('socket', () => connection.on('data', count));
    sent.end();
  });
}

/**
 * Node drops a connection on which the server has already sent something. A probe has to judge those bytes, such
 * as the banner of a mail server, so this stream only shows them once it is read.
 */
function readOnDemand(socket: Socket): Duplex {
  const connection = new Duplex({
    read: () => void socket.resume(),
    // A failed write also shows as an error of the socket, after any answer that has arrived.
    write: (chunk, _, done) => void socket.write(chunk, () => done()),
    destroy(error, done) {
      socket.destroy();
      done(error);
    },
  });
  socket.pause();
  socket.on('data', (chunk) => connection.push(chunk) || socket.pause());
  socket.on('end', () => connection.push(null));
  socket.on('error', (error) => connection.destroy(error));
  socket.on('close', () => socket.readableEnded || connection.destroy());
  // The request stops listening for errors once it has failed.
  return connection.on('error', () => undefined);
}

/** Leaves room for the head, for small chunks, and for the data that streams read ahead. */
const maxWireBytes = (maxBodyBytes: number): number => 2 * maxBodyBytes + 2 ** 19;

/** Whether the answer starts with a frame SETTINGS or GOAWAY of stream 0 (RFC 9113 sections 3.4 and 4.1). */
const isHttp2 = (error: Error & { readonly rawPacket?: Buffer }): boolean =>
  errorCode(error).startsWith('HPE_') && /^0000..0[47]0{10}/.test(error.rawPacket?.toString('hex', 0, 9) ?? '');
