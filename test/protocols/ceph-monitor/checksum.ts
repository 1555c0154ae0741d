/** CRC-32C, calculated bit by bit from the polynomial. */
export function checksumOf(bytes: Buffer): Buffer {
  let sum = 0;
  for (const byte of bytes) {
    sum = (sum ^ byte) >>> 0;
    for (let bit = 0; bit < 8; bit++) sum = (sum & 1 ? (sum >>> 1) ^ 0x82f63b78 : sum >>> 1) >>> 0;
  }
  const checksum = Buffer.alloc(4);
  checksum.writeUInt32LE(sum);
  return checksum;
}
