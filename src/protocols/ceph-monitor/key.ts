import { createCipheriv, createDecipheriv, createHmac } from 'node:crypto';
import { SourceError } from '../../engine/errors.ts';
import { readSections } from '../ceph-conf.ts';
import { decryptAes256Cts } from './aes256-cts.ts';
import { blob, Reader, u8, u64 } from './wire.ts';

/** Supported key types by Ceph's type number. */
const keyTypes: Readonly<Record<number, { readonly name: KeyType; readonly bytes: number }>> = {
  1: { name: 'aes', bytes: 16 },
  2: { name: 'aes256k', bytes: 32 },
};

export type KeyType = 'aes' | 'aes256k';

/** A cephx key of a user or a ticket. */
export interface CephKey {
  readonly type: KeyType;
  readonly secret: Buffer;
}

/** Key usage numbers. `aes256k` derives a separate key for each usage, and `aes` ignores them. */
export const usages = { connectionSecret: 3, sessionKey: 4, ticketBlob: 5 } as const;

export type Usage = (typeof usages)[keyof typeof usages];

/** @throws SourceError `unsupported` for an unknown key type, `protocol` for an invalid key */
export function decodeKey(reader: Reader): CephKey {
  const type = reader.u16();
  reader.take(8); // creation time
  const secret = reader.take(reader.u16());
  const keyType = keyTypes[type];
  if (!keyType)
    throw new SourceError('unsupported', `unknown key type ${type}: only aes (1) and aes256k (2) are supported`);
  if (secret.length !== keyType.bytes)
    throw reader.protocolError(`invalid length ${secret.length} for type ${keyType.name}`);
  return { type: keyType.name, secret };
}

/** Parses the value of `key` in a keyring. Error messages never contain the key. */
export function parseKey(base64: string): CephKey {
  const text = base64.trim();
  if (!/^[A-Za-z0-9+/]+={0,2}$/.test(text)) throw new SourceError('auth', 'the key is not base64');
  const reader = new Reader(Buffer.from(text, 'base64'), 'key');
  const key = decodeKey(reader);
  reader.requireEnd();
  return key;
}

/**
 * Reads a key from a keyring in the format of `ceph auth get`, or from a file with the key alone (`ceph auth get-key`).
 * @param entity such as `client.rackwatch`
 * @throws SourceError `not_found` if the keyring has no key for the entity, `unsupported` for an unknown key type,
 * `auth` or `protocol` for an invalid key. The message never contains parts of the key.
 */
export function readKeyring(keyring: string, entity: string): CephKey {
  if (/^\s*[A-Za-z0-9+/]+=*\s*$/.test(keyring)) return parseKey(keyring);
  const sections = readSections(keyring);
  const key = sections.get(entity)?.get('key');
  if (key !== undefined) return parseKey(key);
  const entities = [...sections].flatMap(([name, keys]) => (keys.has('key') ? [name] : []));
  const availableSuffix = entities.length > 0 ? `, only for ${entities.join(', ')}` : '';
  throw new SourceError('not_found', `the keyring has no key for ${entity}${availableSuffix}`);
}

const AES_IV = Buffer.from('cephsageyudagreg', 'latin1');
/** Precedes the plain text of all encrypted data, so that decryption with a wrong key is detected. */
const MAGIC = 0xff009cad8826aa55n;
const ENVELOPE_VERSION = 1;

/**
 * Decrypts data from the monitor.
 * @param name describes the data in error messages
 * @throws SourceError `protocol` if the data was encrypted with another key or for another usage
 */
export function unseal(key: CephKey, usage: Usage, bytes: Buffer, name: string): Reader {
  const plain = key.type === 'aes256k' ? decryptAes256Cts(key.secret, usage, bytes) : decryptAes(key.secret, bytes);
  const reader = new Reader(plain ?? Buffer.alloc(0), name);
  if (!plain || reader.u8() < ENVELOPE_VERSION || reader.u64() !== MAGIC)
    throw new SourceError('protocol', `${name} was encrypted with another key`);
  return reader;
}

function decryptAes(secret: Buffer, bytes: Buffer): Buffer | undefined {
  try {
    const decipher = createDecipheriv('aes-128-cbc', secret, AES_IV);
    return Buffer.concat([decipher.update(bytes), decipher.final()]);
  } catch {
    return undefined;
  }
}

/** Proves to the monitor that the client has the key. */
export function proveKey(key: CephKey, serverChallenge: bigint, clientChallenge: bigint): bigint {
  const challenges = Buffer.concat([u64(serverChallenge), u64(clientChallenge)]);
  if (key.type === 'aes256k') return xorWords(createHmac('sha256', key.secret).update(challenges).digest());
  const plain = Buffer.concat([u8(ENVELOPE_VERSION), u64(MAGIC), challenges]);
  const cipher = createCipheriv('aes-128-cbc', key.secret, AES_IV);
  return xorWords(blob(Buffer.concat([cipher.update(plain), cipher.final()])));
}

/** Words have 64 bits. An incomplete last word is ignored. */
function xorWords(bytes: Buffer): bigint {
  let result = 0n;
  for (let offset = 0; offset + 8 <= bytes.length; offset += 8) result ^= bytes.readBigUInt64LE(offset);
  return result;
}
