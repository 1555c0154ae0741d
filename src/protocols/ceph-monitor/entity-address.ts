import { isIPv4, isIPv6 } from 'node:net';
import { blob, Reader, u8, u32 } from './wire.ts';

/** An address in the messenger protocol (src/msg/msg_types.h, entity_addr_t). */
export interface EntityAddress {
  /** 0 none, 1 messenger v1, 2 messenger v2, 3 any. */
  readonly type: number;
  readonly nonce: number;
  /** Undefined for a blank address. */
  readonly socket: { readonly host: string; readonly port: number } | undefined;
}

export const ADDRESS_TYPE_MSGR2 = 2;
const AF_INET = 2;
const AF_INET6 = 10;

export function encodeAddress({ type, nonce, socket }: EntityAddress): Buffer {
  const body = Buffer.concat([u32(type), u32(nonce), blob(socket ? encodeSocket(socket) : Buffer.alloc(0))]);
  return Buffer.concat([u8(1), u8(1), u8(1), blob(body)]);
}

function encodeSocket({ host, port }: { host: string; port: number }): Buffer {
  if (isIPv4(host)) {
    const bytes = Buffer.alloc(16);
    bytes.writeUInt16LE(AF_INET);
    bytes.writeUInt16BE(port, 2);
    bytes.set(host.split('.').map(Number), 4);
    return bytes;
  }
  const bytes = Buffer.alloc(28);
  bytes.writeUInt16LE(AF_INET6);
  bytes.writeUInt16BE(port, 2);
  bytes.set(parseIpv6(host), 8);
  return bytes;
}

export const encodeAddresses = (addresses: readonly EntityAddress[]): Buffer =>
  Buffer.concat([u8(2), u32(addresses.length), ...addresses.map(encodeAddress)]);

export function decodeAddress(reader: Reader): EntityAddress {
  const marker = reader.u8();
  if (marker !== 1) throw reader.protocolError(`unexpected address marker ${marker}`);
  const body = reader.structure(1);
  return { type: body.u32(), nonce: body.u32(), socket: decodeSocket(body.blob()) };
}

export function decodeAddresses(reader: Reader): EntityAddress[] {
  const marker = reader.u8();
  if (marker !== 2) throw reader.protocolError(`unexpected address list marker ${marker}`);
  return Array.from({ length: reader.listLength(7) }, () => decodeAddress(reader));
}

function decodeSocket(bytes: Buffer): EntityAddress['socket'] {
  if (bytes.length === 0) return undefined;
  const reader = new Reader(bytes, 'address');
  const family = reader.u16();
  const port = reader.take(2).readUInt16BE();
  if (family === AF_INET) return { host: [...reader.take(4)].join('.'), port };
  if (family !== AF_INET6) return undefined;
  reader.take(4); // sin6_flowinfo
  return { host: formatIpv6(reader.take(16)), port };
}

/** Returns zeros if `host` is not an IPv6 address. */
function parseIpv6(host: string): Buffer {
  const bytes = Buffer.alloc(16);
  if (!isIPv6(host)) return bytes;
  // `URL` converts an embedded IPv4 address (`::ffff:192.0.2.1`) to hexadecimal.
  const address = new URL(`http://[${host.replace(/%.*$/, '')}]`).hostname.slice(1, -1);
  const [head = '', tail = ''] = address.split('::');
  const parseWords = (text: string) => (text === '' ? [] : text.split(':').map((word) => Number.parseInt(word, 16)));
  for (const [i, word] of parseWords(head).entries()) bytes.writeUInt16BE(word, 2 * i);
  for (const [i, word] of parseWords(tail).reverse().entries()) bytes.writeUInt16BE(word, 14 - 2 * i);
  return bytes;
}

/** Does not compress zeros to `::`, because the result is never displayed. */
const formatIpv6 = (bytes: Buffer): string =>
  Array.from({ length: 8 }, (_, i) => bytes.readUInt16BE(2 * i).toString(16)).join(':');

export const isSameSocket = (a: EntityAddress, b: EntityAddress): boolean =>
  a.socket !== undefined && b.socket !== undefined && encodeSocket(a.socket).equals(encodeSocket(b.socket));
