import { createDecipheriv, createHmac, timingSafeEqual } from 'node:crypto';

/* The encryption of Ceph's key type 2 (`aes256k`): aes256-cts-hmac-sha384-192 of RFC 8009. */

const BLOCK = 16;
const MAC_BYTES = 24;
const ZERO_IV = Buffer.alloc(BLOCK);
const ENCRYPTION = 0xaa;
const INTEGRITY = 0x55;

/** KDF-HMAC-SHA2 (RFC 8009 section 3): one iteration is enough, because no key is longer than the hash. */
function derive(key: Buffer, usage: number, purpose: number, bits: number): Buffer {
  const input = Buffer.alloc(14);
  input.writeUInt32BE(1, 0);
  input.writeUInt32BE(usage, 4);
  input[8] = purpose;
  input.writeUInt32BE(bits, 10);
  return createHmac('sha384', key)
    .update(input)
    .digest()
    .subarray(0, bits / 8);
}

export const deriveEncryptionKey = (key: Buffer, usage: number): Buffer => derive(key, usage, ENCRYPTION, 256);
export const deriveIntegrityKey = (key: Buffer, usage: number): Buffer => derive(key, usage, INTEGRITY, 192);

/** @returns undefined if the bytes were encrypted with another key or for another usage */
export function decryptAes256Cts(key: Buffer, usage: number, bytes: Buffer): Buffer | undefined {
  if (bytes.length < BLOCK + MAC_BYTES) return undefined;
  const encrypted = bytes.subarray(0, bytes.length - MAC_BYTES);
  if (!timingSafeEqual(mac(key, usage, encrypted), bytes.subarray(encrypted.length))) return undefined;
  return decryptCts(deriveEncryptionKey(key, usage), encrypted).subarray(BLOCK);
}

const mac = (key: Buffer, usage: number, encrypted: Buffer): Buffer =>
  createHmac('sha384', deriveIntegrityKey(key, usage))
    .update(ZERO_IV)
    .update(encrypted)
    .digest()
    .subarray(0, MAC_BYTES);

/** CBC with ciphertext stealing, the last two blocks always swapped (CBC-CS3 of NIST SP 800-38A, addendum). */
function decryptCts(key: Buffer, bytes: Buffer): Buffer {
  const decrypt = (blocks: Buffer): Buffer =>
    createDecipheriv('aes-256-cbc', key, ZERO_IV).setAutoPadding(false).update(blocks);
  if (bytes.length === BLOCK) return decrypt(bytes);
  const tailBytes = bytes.length % BLOCK || BLOCK;
  const swapStart = bytes.length - tailBytes - BLOCK;
  const lastBlock = bytes.subarray(swapStart, swapStart + BLOCK);
  // The last block was padded with zeros, so decrypting it reveals the bytes that were cut from the second-last one.
  const stolen = decrypt(lastBlock).subarray(tailBytes);
  const secondLastBlock = Buffer.concat([bytes.subarray(swapStart + BLOCK), stolen]);
  return decrypt(Buffer.concat([bytes.subarray(0, swapStart), secondLastBlock, lastBlock])).subarray(0, bytes.length);
}
