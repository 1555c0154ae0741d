import { createCipheriv, createHmac, randomBytes } from 'node:crypto';
import { pack } from './bytes.ts';

/** A key of type 1 (AES-128) for cephx. */
export interface ClientKey {
  /** Without the prefix `client.`. */
  readonly id: string;
  readonly secret: Buffer;
}

const encrypt = (secret: Buffer, payload: Buffer): Buffer => {
  const cipher = createCipheriv('aes-128-cbc', secret, 'cephsageyudagreg');
  return Buffer.concat([cipher.update(pack([1, 1], [0xff009cad8826aa55n, 8], payload)), cipher.final()]);
};

const packKey = (secret: Buffer): Buffer => pack([1, 2], [0, 4], [0, 4], [secret.length, 2], secret);

/** The key in the format of a keyring. */
export const formatKey = ({ secret }: ClientKey): string => packKey(secret).toString('base64');

/** The expected response of the client to the two challenges. */
export function expectedProof({ secret }: ClientKey, serverChallenge: bigint, clientChallenge: bigint): bigint {
  const sealed = pack({ blob: encrypt(secret, pack([serverChallenge, 8], [clientChallenge, 8])) });
  return [0, 8, 16, 24].reduce((folded, at) => folded ^ sealed.readBigUInt64LE(at), 0n);
}

export interface Ticket {
  readonly sessionKey: Buffer;
  readonly connectionSecret: Buffer;
  /** Payload of AUTH_DONE. */
  readonly payload: Buffer;
  readonly blob: Buffer;
}

/** @param previous session key of the old ticket, which encrypts the blob of the new one */
export function grantTicket(
  { secret }: ClientKey,
  isSecure: boolean,
  validSeconds: number,
  previous: Buffer | undefined,
): Ticket {
  const [sessionKey, connectionSecret, blob] = [randomBytes(16), randomBytes(64), randomBytes(24)];
  const plainBlob = pack([1, 1], [7, 8], { blob });
  const ticket = pack(
    [0x20, 4],
    [1, 1],
    { blob: encrypt(secret, pack([1, 1], packKey(sessionKey), [validSeconds, 4], [0, 4])) },
    [previous ? 1 : 0, 1],
    { blob: previous ? encrypt(previous, pack({ blob: plainBlob })) : plainBlob },
  );
  const sealedSecret = isSecure
    ? pack({ blob: encrypt(sessionKey, pack({ blob: connectionSecret })) })
    : Buffer.alloc(0);
  const payload = pack([0x100, 2], [0, 4], [1, 1], [1, 4], ticket, { blob: sealedSecret }, '');
  return { sessionKey, connectionSecret, payload, blob };
}

export const signature = (sessionKey: Buffer, transcript: readonly Buffer[]): Buffer =>
  createHmac('sha256', sessionKey).update(Buffer.concat(transcript)).digest();
