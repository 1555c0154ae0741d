import { createHash } from 'node:crypto';
import type { IncomingMessage } from 'node:http';
import type { Duplex } from 'node:stream';

/** The fixed GUID of the opening handshake: https://www.rfc-editor.org/rfc/rfc6455 */
const ACCEPT_SUFFIX = '258EAFA5-E914-47DA-95CA-C5AB0DC85B11';
const TEXT = 0x81;
const CLOSE = 0x88;
const PING = 0x89;
const PONG = 0x8a;
/** Header size of a client frame with at most 125 bytes of payload: type, length and mask. */
const HEADER_BYTES = 6;

/**
 * Accepts a WebSocket on which the server sends text, and the client sends only control frames.
 * @returns a function that sends text
 */
export function acceptWebSocket(request: IncomingMessage, socket: Duplex): (text: string) => void {
  const key = `${request.headers['sec-websocket-key'] ?? ''}${ACCEPT_SUFFIX}`;
  const accept = createHash('sha1').update(key).digest('base64');
  const headers = ['Upgrade: websocket', 'Connection: Upgrade', `Sec-WebSocket-Accept: ${accept}`];
  socket.write(`${['HTTP/1.1 101 Switching Protocols', ...headers].join('\r\n')}\r\n\r\n`);
  let unparsedBytes: Buffer = Buffer.alloc(0);
  socket.on('data', (chunk: Buffer) => {
    unparsedBytes = handleControlFrames(Buffer.concat([unparsedBytes, chunk]), socket);
  });
  return (text) => socket.write(encodeFrame(TEXT, Buffer.from(text)));
}

/** Responds to complete frames and returns the remaining bytes. */
function handleControlFrames(bytes: Buffer, socket: Duplex): Buffer {
  let offset = 0;
  while (bytes.length - offset >= HEADER_BYTES) {
    const length = (bytes[offset + 1] ?? 0) & 0x7f;
    // Control frames have at most 125 bytes, and no data frames are expected.
    if (length > 125) {
      socket.destroy();
      return Buffer.alloc(0);
    }
    const end = offset + HEADER_BYTES + length;
    if (bytes.length < end) break;
    const mask = bytes.subarray(offset + 2, offset + HEADER_BYTES);
    const payload = bytes.subarray(offset + HEADER_BYTES, end).map((byte, index) => byte ^ (mask[index % 4] as number));
    if (bytes[offset] === PING) socket.write(encodeFrame(PONG, Buffer.from(payload)));
    if (bytes[offset] === CLOSE) socket.end(encodeFrame(CLOSE, Buffer.from(payload)));
    offset = end;
  }
  return bytes.subarray(offset);
}

function encodeFrame(type: number, payload: Buffer): Buffer {
  const { length } = payload;
  const header = length < 126 ? [type, length] : [type, 126, length >> 8, length & 0xff];
  return Buffer.concat([Buffer.from(header), payload]);
}
