/** Castagnoli's polynomial, reflected. */
const POLYNOMIAL = 0x82f63b78;

/** Lookup table with the CRC of each byte value. */
const table = Int32Array.from({ length: 256 }, (_, byte) => {
  let sum = byte;
  for (let bit = 0; bit < 8; bit++) sum = sum & 1 ? (sum >>> 1) ^ POLYNOMIAL : sum >>> 1;
  return sum;
});

/**
 * CRC-32C as Ceph uses it: starts with `seed`, without final inversion (doc/dev/msgr2.rst, "Frame format").
 * @returns an unsigned 32-bit integer
 */
export function crc32c(bytes: Buffer, seed: number): number {
  let sum = seed;
  // `for of` takes seven times as long.
  for (let i = 0; i < bytes.length; i++) sum = (sum >>> 8) ^ (table[(sum ^ (bytes[i] as number)) & 0xff] as number);
  return sum >>> 0;
}
