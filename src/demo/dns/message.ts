/** The question section of a DNS query, as far as the simulated servers need it. */
export interface Question {
  readonly name: string;
  /** The raw question, to be repeated in the response. */
  readonly bytes: Buffer;
}

interface Reply {
  readonly code: number;
  readonly authoritative: boolean;
  /** Type and data of the only record. */
  readonly record?: readonly [type: number, data: Buffer];
  /** dnsmasq sends none. */
  readonly nsid?: string;
}

const HEADER_BYTES = 12;
export const TYPE_A = 1;
export const TYPE_SOA = 6;
const TYPE_OPT = 41;
const NSID_OPTION = 3;

/** https://www.rfc-editor.org/rfc/rfc1035#section-4.1.2 */
export function decodeQuestion(datagram: Buffer): Question {
  const labels: string[] = [];
  let offset = HEADER_BYTES;
  for (let length = datagram.readUInt8(offset); length > 0; length = datagram.readUInt8(offset)) {
    labels.push(datagram.toString('latin1', offset + 1, offset + 1 + length));
    offset += length + 1;
  }
  return { name: labels.join('.').toLowerCase(), bytes: datagram.subarray(HEADER_BYTES, offset + 5) };
}

export function encodeReply(
  datagram: Buffer,
  question: Question,
  { authoritative, code, nsid, record }: Reply,
): Buffer {
  const flags = 0x8000 | (authoritative ? 0x400 : 0) | (datagram.readUInt16BE(2) & 0x100) | code;
  const header = packWords(datagram.readUInt16BE(0), flags, 1, record ? 1 : 0, 0, 1);
  // 0xc00c is a pointer to the name in the question.
  const answer = record ? [packWords(0xc00c, record[0], 1, 0, 300, record[1].length), record[1]] : [];
  const options = Buffer.concat(nsid ? [packWords(NSID_OPTION, nsid.length), Buffer.from(nsid, 'latin1')] : []);
  const optRecord = [Buffer.from([0]), packWords(TYPE_OPT, 1232, 0, 0, options.length), options];
  return Buffer.concat([header, question.bytes, ...answer, ...optRecord]);
}

/** https://www.rfc-editor.org/rfc/rfc1035#section-3.3.13 */
export function soaData(serial: number): Buffer {
  const fields = Buffer.alloc(20);
  for (const [index, value] of [serial, 3600, 600, 604_800, 300].entries()) fields.writeUInt32BE(value, index * 4);
  const server = Buffer.from('\x03ns1\x07example\x03net\0', 'latin1');
  return Buffer.concat([server, server, fields]);
}

/** Encodes 16-bit numbers in network byte order. */
const packWords = (...values: readonly number[]): Buffer =>
  Buffer.from(values.flatMap((value) => [value >> 8, value & 0xff]));
