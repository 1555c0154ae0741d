/** The ASN.1 tags that SNMP uses (RFC 2578 §7.1, RFC 3416 §3). */
export const tags = {
  integer: 0x02,
  octets: 0x04,
  null: 0x05,
  oid: 0x06,
  counter32: 0x41,
  gauge32: 0x42,
  timeTicks: 0x43,
  counter64: 0x46,
  noSuchObject: 0x80,
  endOfMibView: 0x82,
  sequence: 0x30,
  get: 0xa0,
  getNext: 0xa1,
  response: 0xa2,
  getBulk: 0xa5,
} as const;

export function encode(tag: number, ...chunks: readonly Uint8Array[]): Buffer {
  const content = Buffer.concat(chunks);
  const { length } = content;
  const header = length < 0x80 ? [tag, length] : [tag, 0x82, length >> 8, length & 0xff];
  return Buffer.concat([Buffer.from(header), content]);
}

/** Encodes a signed integer with the minimum number of bytes. */
export function encodeNumber(tag: number, value: number | bigint): Buffer {
  const bytes: number[] = [];
  let remaining = BigInt(value);
  do {
    bytes.unshift(Number(remaining & 0xffn));
    remaining >>= 8n;
  } while (remaining !== ((bytes[0] as number) & 0x80 ? -1n : 0n));
  return encode(tag, Buffer.from(bytes));
}

export const encodeText = (text: string): Buffer => encode(tags.octets, Buffer.from(text));

export function encodeOid(arcs: readonly number[]): Buffer {
  const [first = 0, second = 0, ...rest] = arcs;
  const bytes = [first * 40 + second, ...rest].flatMap((arc) => {
    const septets = [arc % 128];
    for (let remaining = Math.floor(arc / 128); remaining > 0; remaining = Math.floor(remaining / 128))
      septets.unshift((remaining % 128) + 128);
    return septets;
  });
  return encode(tags.oid, Buffer.from(bytes));
}

export function decodeOid(content: Uint8Array): readonly number[] {
  const arcs: number[] = [];
  let arc = 0;
  for (const byte of content) {
    arc = arc * 128 + (byte & 0x7f);
    if (byte & 0x80) continue;
    arcs.push(arc);
    arc = 0;
  }
  // The first number contains two arcs.
  const [combined = 0, ...rest] = arcs;
  const first = Math.min(2, Math.floor(combined / 40));
  return [first, combined - first * 40, ...rest];
}

export interface Element {
  readonly tag: number;
  readonly content: Buffer;
}

/** Decodes consecutive elements. Throws if the bytes are truncated. */
export function decodeAll(bytes: Buffer): readonly Element[] {
  const elements: Element[] = [];
  for (let offset = 0; offset < bytes.length;) {
    const tag = bytes.readUInt8(offset);
    const firstLengthByte = bytes.readUInt8(offset + 1);
    const extraLengthBytes = firstLengthByte > 0x80 ? firstLengthByte - 0x80 : 0;
    const length = extraLengthBytes > 0 ? bytes.readUIntBE(offset + 2, extraLengthBytes) : firstLengthByte;
    const start = offset + 2 + extraLengthBytes;
    offset = start + length;
    if (offset > bytes.length) throw new RangeError('the element is truncated');
    elements.push({ tag, content: bytes.subarray(start, offset) });
  }
  return elements;
}

export const decodeNumber = ({ content }: Element): number =>
  content.length === 0 ? 0 : content.readIntBE(0, content.length);
