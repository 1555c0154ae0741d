/** Little-endian fields: `[value, width]` for a number, raw bytes, and a text or `{ blob }` with its length. */
export type Field =
  readonly [value: number | bigint, width: 1 | 2 | 4 | 8] | Buffer | string | { readonly blob: Buffer };

export function pack(...fields: readonly Field[]): Buffer {
  return Buffer.concat(fields.map(packField));
}

function packField(field: Field): Buffer {
  if (Buffer.isBuffer(field)) return field;
  if (typeof field === 'string') return packField({ blob: Buffer.from(field) });
  if ('blob' in field) return Buffer.concat([packField([field.blob.length, 4]), field.blob]);
  const [value, width] = field;
  const bytes = Buffer.alloc(8);
  bytes.writeBigInt64LE(BigInt.asIntN(64, BigInt(value)));
  return bytes.subarray(0, width);
}

/** A structure with its version, the oldest compatible version, and its length. */
export const versioned = (version: number, compat: number, body: Buffer): Buffer =>
  pack([version, 1], [compat, 1], { blob: body });

const crcTable = Array.from({ length: 256 }, (_, byte) => {
  let crc = byte;
  for (let bit = 0; bit < 8; bit++) crc = crc % 2 === 0 ? crc / 2 : (((crc - 1) / 2) ^ 0x82f63b78) >>> 0;
  return crc;
});

/** CRC-32C with the initial value `start` and without a final inversion. */
export function checksum(bytes: Buffer, start: number): number {
  let crc = start;
  for (const byte of bytes) crc = ((crc >>> 8) ^ (crcTable[(crc ^ byte) & 0xff] as number)) >>> 0;
  return crc;
}
