import { SourceError } from '../../engine/errors.ts';
import {
  ADDRESS_TYPE_MSGR2,
  decodeAddress,
  decodeAddresses,
  type EntityAddress,
  encodeAddress,
  encodeAddresses,
} from './entity-address.ts';
import { blob, Reader, u8, u16, u32, u64 } from './wire.ts';

/** doc/dev/msgr2.rst, "Banner": greeting, length of the payload, supported and required features. */
const GREETING = Buffer.from('ceph v2\n', 'latin1');
const PAYLOAD_BYTES = 16;
/** Feature bit of the msgr2.1 frame format. The client does not offer compression (bit 1). */
const REVISION_1 = 1n;

export const BANNER_BYTES = GREETING.length + 2 + PAYLOAD_BYTES;

export const banner: Buffer = Buffer.concat([GREETING, u16(PAYLOAD_BYTES), u64(REVISION_1), u64(0n)]);

/**
 * @param bytes `BANNER_BYTES` bytes, or fewer if the peer stopped sending
 * @throws SourceError `unsupported` if the monitor only supports messenger v1 or revision 0, `protocol` if it is not a
 * monitor
 */
export function checkBanner(bytes: Buffer): void {
  const greeting = bytes.subarray(0, GREETING.length);
  if (greeting.equals(Buffer.from('ceph v02', 'latin1')))
    throw new SourceError('unsupported', 'only supports messenger v1: use the v2 address (default port 3300)');
  if (!greeting.equals(GREETING.subarray(0, greeting.length)) || bytes.length < GREETING.length)
    throw new SourceError('protocol', 'does not send the banner of a monitor');
  const reader = new Reader(bytes.subarray(GREETING.length), 'banner');
  const length = reader.u16();
  if (length !== PAYLOAD_BYTES) throw reader.protocolError(`unexpected payload length ${length}`);
  const [supported, required] = [reader.u64(), reader.u64()];
  if ((supported & REVISION_1) === 0n)
    throw new SourceError('unsupported', 'only supports messenger 2.0, which is insecure');
  if ((required & ~REVISION_1) !== 0n)
    throw new SourceError('unsupported', `requires unknown messenger features: 0x${required.toString(16)}`);
}

/* Payloads of the frames that open a connection (doc/dev/msgr2.rst). Each is a single segment. */

export const ENTITY_MON = 1;
const ENTITY_CLIENT = 8;
export const METHOD_CEPHX = 2;

/** Protection of frames after the login. */
export const modes = { crc: 1, secure: 2 } as const;
export type Mode = keyof typeof modes;

export const modeOf = (code: number): Mode | undefined =>
  (Object.keys(modes) as Mode[]).find((mode) => modes[mode] === code);

export const encodeHello = (peer: EntityAddress): Buffer => Buffer.concat([u8(ENTITY_CLIENT), encodeAddress(peer)]);

/** Returns the type of the peer, and the client's address as seen by the peer. */
export function decodeHello(payload: Buffer): { readonly entity: number; readonly clientAddress: EntityAddress } {
  const reader = new Reader(payload, 'hello');
  return { entity: reader.u8(), clientAddress: decodeAddress(reader) };
}

/** @param preferred modes in order of preference; the monitor uses the first that it allows */
export const encodeAuthRequestFrame = (preferred: readonly Mode[], payload: Buffer): Buffer =>
  Buffer.concat([
    u32(METHOD_CEPHX),
    u32(preferred.length),
    ...preferred.map((mode) => u32(modes[mode])),
    blob(payload),
  ]);

export const decodeAuthReplyMore = (payload: Buffer): Buffer => new Reader(payload, 'challenge').blob();

export function decodeAuthDoneFrame(payload: Buffer) {
  const reader = new Reader(payload, 'auth done');
  return { globalId: reader.u64(), mode: modeOf(reader.u32()), payload: reader.blob() };
}

export function decodeAuthBadMethod(payload: Buffer) {
  const reader = new Reader(payload, 'auth bad method');
  reader.u32();
  const result = reader.i32();
  const readList = () => Array.from({ length: reader.listLength(4) }, () => reader.u32());
  readList(); // authentication methods
  return { result, allowedModes: readList().map(modeOf) };
}

const FLAG_LOSSY = 1n;
/** MSG_ADDR2: the address format of this client. */
const REQUIRED_FEATURES = 1n << 59n;
/** Monitors require the features that their maps use. The client can claim them all, because it decodes no maps. */
export const PACIFIC_FEATURES = 0x3f01cfbdfffdffffn;

export const encodeClientIdent = (
  client: EntityAddress,
  target: EntityAddress,
  globalId: bigint,
  features: bigint,
): Buffer =>
  Buffer.concat([
    encodeAddresses([client]),
    encodeAddress(target),
    u64(globalId),
    u64(1n),
    u64(features),
    u64(REQUIRED_FEATURES),
    u64(FLAG_LOSSY),
    u64(0n),
  ]);

/** Returns the addresses of the peer. */
export function decodeServerIdent(payload: Buffer): readonly EntityAddress[] {
  const reader = new Reader(payload, 'server ident');
  const addresses = decodeAddresses(reader);
  reader.take(48); // gid, sequence, features supported and required, flags, cookie
  return addresses;
}

export const decodeMissingFeatures = (payload: Buffer): bigint => new Reader(payload, 'missing features').u64();

export const messengerAddress = (host: string, port: number, nonce = 0): EntityAddress => ({
  type: ADDRESS_TYPE_MSGR2,
  nonce,
  socket: { host, port },
});
