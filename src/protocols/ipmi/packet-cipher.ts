import { createCipheriv, createDecipheriv, randomBytes, timingSafeEqual } from 'node:crypto';
import { authCode, authCodeLength, type CipherSuite } from './cipher-suite.ts';
import { encodeRmcp, encodeSessionHeader, payloadTypes, type RmcpPlusPacket } from './rmcp.ts';

/** Keys and algorithms of a session. The key `k1` authenticates packets, and the key `aes` encrypts them. */
export interface PacketKeys {
  readonly suite: CipherSuite;
  readonly k1: Buffer;
  readonly aes: Buffer;
}

const ENCRYPTED_AND_AUTHENTICATED = 0xc0;
const NEXT_HEADER = 0x07;
const AES_BLOCK_BYTES = 16;

/**
 * Encrypts and authenticates a message to the BMC.
 * @param sessionId id that the BMC assigned
 * @param iv 16 random bytes
 */
export function encryptPacket(
  keys: PacketKeys,
  sessionId: number,
  sequence: number,
  message: Uint8Array,
  iv: Buffer = randomBytes(AES_BLOCK_BYTES),
): Buffer {
  const payload = encrypt(keys.aes, iv, message);
  const type = payloadTypes.ipmi | ENCRYPTED_AND_AUTHENTICATED;
  const header = encodeSessionHeader(type, sessionId, sequence, payload.length);
  // The padding extends the authenticated part to a multiple of four bytes (IPMI 2.0 §13.28.4).
  const padLength = -(header.length + payload.length + 2) & 3;
  const pad = Buffer.alloc(padLength + 2, 0xff);
  pad[padLength] = padLength;
  pad[padLength + 1] = NEXT_HEADER;
  const signedBytes = Buffer.concat([header, payload, pad]);
  return encodeRmcp(signedBytes, authCode(keys.suite, keys.k1, signedBytes));
}

/** Verifies the authentication code of a packet. */
export function isAuthentic(
  { suite, k1 }: PacketKeys,
  { authenticated, headerAndPayload, trailer }: RmcpPlusPacket,
): boolean {
  const codeOffset = trailer.length - authCodeLength(suite);
  if (!authenticated || codeOffset < 2) return false;
  const signedBytes = Buffer.concat([headerAndPayload, trailer.subarray(0, codeOffset)]);
  return timingSafeEqual(authCode(suite, k1, signedBytes), trailer.subarray(codeOffset));
}

/** Decrypts a verified packet (AES-CBC-128, §13.29). Returns undefined if it is unencrypted or wrongly padded. */
export function decryptPacket({ aes }: PacketKeys, { encrypted, payload }: RmcpPlusPacket): Buffer | undefined {
  if (!encrypted) return undefined;
  if (payload.length < 2 * AES_BLOCK_BYTES || payload.length % AES_BLOCK_BYTES !== 0) return undefined;
  const decipher = createDecipheriv('aes-128-cbc', aes, payload.subarray(0, AES_BLOCK_BYTES)).setAutoPadding(false);
  const plaintext = decipher.update(payload.subarray(AES_BLOCK_BYTES));
  const padLength = plaintext.readUInt8(plaintext.length - 1);
  if (padLength >= AES_BLOCK_BYTES) return undefined;
  return plaintext.subarray(0, plaintext.length - 1 - padLength);
}

/** The padding is 01 02 03 …, followed by its length (not PKCS #7). The IV precedes the data (§13.29). */
function encrypt(key: Buffer, iv: Buffer, message: Uint8Array): Buffer {
  const padLength = -(message.length + 1) & (AES_BLOCK_BYTES - 1);
  const plaintext = Buffer.alloc(message.length + padLength + 1);
  plaintext.set(message);
  for (let i = 0; i < padLength; i++) plaintext[message.length + i] = i + 1;
  plaintext[plaintext.length - 1] = padLength;
  const cipher = createCipheriv('aes-128-cbc', key, iv).setAutoPadding(false);
  return Buffer.concat([iv, cipher.update(plaintext)]);
}
