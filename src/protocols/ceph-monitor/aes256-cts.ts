import { createDecipheriv, createHmac, timingSafeEqual } from 'node:crypto';
import type { TransformOptions } from 'node:stream';

/* The encryption of Ceph's key type 2 (`aes256k`): aes256-cts-hmac-sha384-192 of RFC 8009. */

const BLOCK_BYTES = 16;
const MAC_BYTES = 24;
const ZERO_IV = Buffer.alloc(BLOCK_BYTES);
/** Last byte of the KDF label for each derived key (RFC 8009 section 5). */
const ENCRYPTION_LABEL = 0xaa;
const INTEGRITY_LABEL = 0x55;

/** KDF-HMAC-SHA2 (RFC 8009 section 3): one iteration is enough, because no key is longer than the hash. */
function deriveKey(key: Buffer, usage: number, label: number, bits: number): Buffer {
  const input = Buffer.alloc(14);
  input.writeUInt32BE(1, 0);
  input.writeUInt32BE(usage, 4);
  input[8] = label;
  input.writeUInt32BE(bits, 10);
  return createHmac('sha384', key)
    .update(input)
    .digest()
    .subarray(0, bits / 8);
}

export const deriveEncryptionKey = (key: Buffer, usage: number): Buffer => deriveKey(key, usage, ENCRYPTION_LABEL, 256);
export const deriveIntegrityKey = (key: Buffer, usage: number): Buffer => deriveKey(key, usage, INTEGRITY_LABEL, 192);

/** @returns undefined if the bytes were encrypted with another key or for another usage */
export function decryptAes256Cts(key: Buffer, usage: number, bytes: Buffer): Buffer | undefined {
  if (bytes.length < BLOCK_BYTES + MAC_BYTES) return undefined;
  const encrypted = bytes.subarray(0, bytes.length - MAC_BYTES);
  if (!timingSafeEqual(computeMac(key, usage, encrypted), bytes.subarray(encrypted.length))) return undefined;
  return decryptCts(deriveEncryptionKey(key, usage), encrypted).subarray(BLOCK_BYTES);
}

const computeMac = (key: Buffer, usage: number, encrypted: Buffer): Buffer =>
  createHmac('sha384', deriveIntegrityKey(key, usage))
    .update(ZERO_IV)
    .update(encrypted)
    .digest()
    .subarray(0, MAC_BYTES);

/** CBC with ciphertext stealing. The last two blocks are always swapped (CBC-CS3 of NIST SP 800-38A, addendum). */
function decryptCts(key: Buffer, bytes: Buffer): Buffer {
  // `@types/node` lacks this option.
  const options = { ctsMode: 'CS3' } as TransformOptions;
  const decipher = createDecipheriv('aes-256-cbc-cts', key, ZERO_IV, options);
  return Buffer.concat([decipher.update(bytes), decipher.final()]);
}
