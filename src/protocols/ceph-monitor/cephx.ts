import { type CephKey, decodeKey, proveKey, unseal, usages } from './key.ts';
import { blob, Reader, u8, u16, u32, u64 } from './wire.ts';

/* Payloads of cephx (doc/dev/cephx_protocol.rst, and src/auth/cephx of the tested Ceph releases). */

const AUTH_MODE_MON = 10;
const ENTITY_CLIENT = 8;
const GET_AUTH_SESSION_KEY = 0x0100;
/**
 * Version of CephXAuthenticate. Clients that send an older version may omit their old ticket when they reconnect, so
 * they could use the global id of another client.
 */
const AUTHENTICATE_VERSION = 3;
const SERVICE_AUTH = 0x20;
const SERVICE_MON = 0x01;
const MIN_TICKET_BYTES = 14;

/** Result of a login. The next login presents it to keep the same global id. */
export interface Identity {
  readonly globalId: bigint;
  readonly secretId: bigint;
  readonly ticket: Buffer;
  /** The monitor encrypts the renewed ticket with this key at the next login. */
  readonly sessionKey: CephKey;
  readonly validSeconds: number;
}

/** @param id user name without the prefix `client.` */
export const encodeAuthRequest = (id: string, globalId: bigint): Buffer =>
  Buffer.concat([u8(AUTH_MODE_MON), u32(ENTITY_CLIENT), blob(id), u64(globalId)]);

export function decodeChallenge(payload: Buffer): bigint {
  const reader = new Reader(payload, 'challenge');
  reader.u8();
  return reader.u64();
}

export function encodeAuthenticate(
  key: CephKey,
  serverChallenge: bigint,
  clientChallenge: bigint,
  previous: Identity | undefined,
): Buffer {
  return Buffer.concat([
    u16(GET_AUTH_SESSION_KEY),
    u8(AUTHENTICATE_VERSION),
    u64(clientChallenge),
    u64(proveKey(key, serverChallenge, clientChallenge)),
    u8(1),
    u64(previous?.secretId ?? 0n),
    blob(previous?.ticket ?? Buffer.alloc(0)),
    u32(SERVICE_AUTH | SERVICE_MON),
  ]);
}

/** @throws SourceError `protocol` if the response is invalid, or was not encrypted with the client's key */
export function decodeAuthDone(payload: Buffer, globalId: bigint, key: CephKey, previous: Identity | undefined) {
  const reader = new Reader(payload, 'ticket');
  const type = reader.u16();
  if (type !== GET_AUTH_SESSION_KEY) throw reader.protocolError(`unexpected response type ${type}`);
  const status = reader.i32();
  if (status !== 0) throw reader.protocolError(`status ${status}`);
  const ticket = decodeTickets(reader, key, previous).get(SERVICE_AUTH);
  if (!ticket) throw reader.protocolError('no ticket for the authentication service');
  const sealedSecret = reader.remaining > 0 ? reader.blob() : Buffer.alloc(0);
  return {
    identity: { globalId, ...ticket },
    /** Only set in mode `secure`. */
    connectionSecret: sealedSecret.length > 0 ? decryptSecret(ticket.sessionKey, sealedSecret) : undefined,
  };
}

function decryptSecret(sessionKey: CephKey, sealed: Buffer): Buffer {
  const bytes = new Reader(sealed, 'connection secret').blob();
  return unseal(sessionKey, usages.connectionSecret, bytes, 'the connection secret').blob();
}

type Ticket = Omit<Identity, 'globalId'>;

function decodeTickets(reader: Reader, key: CephKey, previous: Identity | undefined): ReadonlyMap<number, Ticket> {
  reader.u8();
  const tickets = new Map<number, Ticket>();
  for (let remaining = reader.listLength(MIN_TICKET_BYTES); remaining > 0; remaining--) {
    const service = reader.u32();
    reader.u8();
    const decrypted = unseal(key, usages.sessionKey, reader.blob(), 'a ticket');
    decrypted.u8();
    const [sessionKey, validSeconds] = [decodeKey(decrypted), decrypted.u32()];
    const isEncrypted = reader.u8() !== 0;
    const bytes = reader.blob();
    const ticketBlob = isEncrypted ? decryptTicketBlob(bytes, previous) : bytes;
    tickets.set(service, { sessionKey, validSeconds, ...decodeTicketBlob(ticketBlob) });
  }
  return tickets;
}

/** The blob of a renewed ticket is encrypted with the session key of the previous ticket. */
function decryptTicketBlob(bytes: Buffer, previous: Identity | undefined): Buffer {
  if (!previous)
    throw new Reader(bytes, 'ticket').protocolError('encrypted, although the client has no previous session key');
  return unseal(previous.sessionKey, usages.ticketBlob, bytes, "a ticket's blob").blob();
}

function decodeTicketBlob(bytes: Buffer): { secretId: bigint; ticket: Buffer } {
  const reader = new Reader(bytes, 'ticket blob');
  reader.u8();
  return { secretId: reader.u64(), ticket: Buffer.from(reader.blob()) };
}
