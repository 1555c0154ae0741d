/** Castagnoli's polynomial, reflected. */
const POLYNOMIAL = 0x82f63b78;

/** Lookup table with the CRC of each byte value. */
const table = Int32Array.from({ length: 256 }, (_, byte) => {
  let crc = byte;
  for (let bit = 0; bit < 8; bit++) crc = crc & 1 ? (crc >>> 1) ^ POLYNOMIAL : crc >>> 1;
  return crc;
});

/**
 * CRC-32C as Ceph uses it: starts with `seed`, without final inversion (doc/dev/msgr2.rst, "Frame format").
 * @returns an unsigned 32-bit integer
 */
export function crc32c(bytes: Buffer, seed: number): number {
  let crc = seed;
  // A `for...of` loop is seven times slower.
  for (let i = 0; i < bytes.length; i++) crc = (crc >>> 8) ^ (table[(crc ^ (bytes[i] as number)) & 0xff] as number);
  return crc >>> 0;
}
