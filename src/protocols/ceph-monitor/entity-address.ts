import { isIPv4, isIPv6 } from 'node:net';
import ipaddr from 'ipaddr.js';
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
  // ipaddr.js would read `::192.0.2.1` as `::ffff:192.0.2.1`.
  if (isIPv6(host)) bytes.set(ipaddr.parse(host.replace(/%.*/, '').replace(/^::(?=\d+\.)/, '::0:')).toByteArray(), 8);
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
  return { host: new ipaddr.IPv6([...reader.take(16)]).toNormalizedString(), port };
}

export const isSameSocket = (a: EntityAddress, b: EntityAddress): boolean =>
  a.socket !== undefined && b.socket !== undefined && encodeSocket(a.socket).equals(encodeSocket(b.socket));
