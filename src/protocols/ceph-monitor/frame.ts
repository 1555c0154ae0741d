import { SourceError } from '../../engine/errors.ts';
import { crc32c } from './crc32c.ts';
import { u32 } from './wire.ts';

/** A frame after the banner (doc/dev/msgr2.rst, "Frame format", revision 1). */
export interface Frame {
  readonly tag: number;
  /** One to four segments. */
  readonly segments: readonly Buffer[];
}

/**
 * Parses frames of one mode, `crc` or `secure`. The head is the fixed-size start of a frame and gives the body's size.
 * It consists of the preamble and, in secure mode, the inline buffer and the authentication tag.
 */
export interface FrameParser {
  readonly headBytes: number;
  decodeHead(bytes: Buffer, maxBytes: number): FrameHead;
}

export interface FrameHead {
  readonly bodyBytes: number;
  decodeBody(bytes: Buffer): Frame;
}

/** A frame with its original bytes. */
export interface ReceivedFrame extends Frame {
  readonly rawBytes: readonly Buffer[];
}

export const tags = {
  hello: 1,
  authRequest: 2,
  authBadMethod: 3,
  authReplyMore: 4,
  authRequestMore: 5,
  authDone: 6,
  authSignature: 7,
  clientIdent: 8,
  serverIdent: 9,
  identMissingFeatures: 10,
  wait: 16,
  message: 17,
  keepalive: 18,
  keepaliveAck: 19,
  ack: 20,
} as const;

export const PREAMBLE_BYTES = 32;
const MAX_SEGMENTS = 4;
/** Status in the low four bits of the epilogue's first byte. A frame that the sender aborted has 0x01 instead. */
export const FRAME_COMPLETE = 0x0e;

const MESSAGE_DATA_SEGMENT = 3;
const DATA_ALIGNMENT = 4096;
const DEFAULT_ALIGNMENT = 8;

export interface Preamble {
  readonly tag: number;
  readonly lengths: readonly number[];
}

/** Removes empty segments at the end, but keeps at least one segment. */
export const segmentsToSend = ({ segments }: Frame): readonly Buffer[] =>
  segments.slice(0, Math.max(1, segments.findLastIndex(({ length }) => length > 0) + 1));

export function encodePreamble(tag: number, segments: readonly Buffer[]): Buffer {
  const bytes = Buffer.alloc(PREAMBLE_BYTES);
  bytes[0] = tag;
  bytes[1] = segments.length;
  for (const [i, { length }] of segments.entries()) {
    bytes.writeUInt32LE(length, 2 + 6 * i);
    bytes.writeUInt16LE(i === MESSAGE_DATA_SEGMENT ? DATA_ALIGNMENT : DEFAULT_ALIGNMENT, 6 + 6 * i);
  }
  bytes.writeUInt32LE(crc32c(bytes.subarray(0, 28), 0), 28);
  return bytes;
}

/**
 * @param maxBytes limit for the total size of the segments, checked before memory is allocated
 * @throws SourceError `protocol` or `too_large`
 */
export function decodePreamble(bytes: Buffer, maxBytes: number): Preamble {
  const frameError = (reason: string) => new SourceError('protocol', `frame: ${reason}`);
  if (bytes.readUInt32LE(28) !== crc32c(bytes.subarray(0, 28), 0))
    throw frameError('the checksum of the preamble is wrong');
  const [tag, count, flags] = [bytes[0] as number, bytes[1] as number, bytes[26] as number];
  if (count < 1 || count > MAX_SEGMENTS) throw frameError(`invalid number of segments: ${count}`);
  // Bit 0 is compression, which the client does not offer.
  if (flags !== 0) throw frameError(`flags ${flags} were not negotiated`);
  const allLengths = Array.from({ length: MAX_SEGMENTS }, (_, i) => bytes.readUInt32LE(2 + 6 * i));
  if (allLengths.slice(count).some((length) => length > 0)) throw frameError('an unused segment has a length');
  const lengths = allLengths.slice(0, count);
  const total = lengths.reduce((sum, length) => sum + length, 0);
  if (total > maxBytes) throw new SourceError('too_large', `a frame has ${total} bytes, more than ${maxBytes}`);
  return { tag, lengths };
}

/** Splits bytes into segments, each padded to a multiple of `alignment`. */
export function cutSegments(bytes: Buffer, lengths: readonly number[], alignment: number): Buffer[] {
  let start = 0;
  return lengths.map((length) => {
    const segment = bytes.subarray(start, start + length);
    start += Math.ceil(length / alignment) * alignment;
    return segment;
  });
}

/**
 * @param status first byte of the epilogue
 * @throws SourceError `protocol` if the sender aborted the frame
 */
export function requireComplete(status: number): void {
  if ((status & 0x0f) !== FRAME_COMPLETE) throw new SourceError('protocol', 'frame: aborted by the sender, or corrupt');
}

const CRC_SEED = 0xffffffff;
const CRC_BYTES = 4;
const CRC_EPILOGUE_BYTES = 13;

/** Encodes a frame with checksums. This is the format until AUTH_DONE, and afterwards in mode `crc`. */
export function encodeCrcFrame(frame: Frame): Buffer {
  const segments = segmentsToSend(frame);
  const [first, ...others] = segments as [Buffer, ...Buffer[]];
  const chunks = [encodePreamble(frame.tag, segments), first];
  if (first.length > 0) chunks.push(u32(crc32c(first, CRC_SEED)));
  if (others.length > 0) {
    const epilogue = Buffer.alloc(CRC_EPILOGUE_BYTES);
    epilogue[0] = FRAME_COMPLETE;
    for (const [i, segment] of others.entries()) epilogue.writeUInt32LE(crc32c(segment, CRC_SEED), 1 + CRC_BYTES * i);
    chunks.push(...others, epilogue);
  }
  return Buffer.concat(chunks);
}

export const crcParser: FrameParser = {
  headBytes: PREAMBLE_BYTES,
  decodeHead(bytes, maxBytes) {
    const preamble = decodePreamble(bytes, maxBytes);
    const [first = 0, ...others] = preamble.lengths;
    const othersBytes = others.reduce((total, length) => total + length, 0);
    const bodyBytes = (first && first + CRC_BYTES) + (others.length > 0 ? othersBytes + CRC_EPILOGUE_BYTES : 0);
    return { bodyBytes, decodeBody: (body) => decodeBody(preamble, body) };
  },
};

function decodeBody({ tag, lengths }: Preamble, body: Buffer): Frame {
  const [firstLength = 0, ...otherLengths] = lengths;
  const first = body.subarray(0, firstLength);
  if (firstLength > 0) requireCrc(first, body.readUInt32LE(firstLength));
  if (otherLengths.length === 0) return { tag, segments: [first] };
  const others = cutSegments(body.subarray(firstLength && firstLength + CRC_BYTES), otherLengths, 1);
  const epilogue = body.subarray(body.length - CRC_EPILOGUE_BYTES);
  requireComplete(epilogue[0] as number);
  for (const [i, segment] of others.entries()) requireCrc(segment, epilogue.readUInt32LE(1 + CRC_BYTES * i));
  return { tag, segments: [first, ...others] };
}

function requireCrc(segment: Buffer, crc: number): void {
  if (crc32c(segment, CRC_SEED) !== crc) throw new SourceError('protocol', 'frame: the checksum of a segment is wrong');
}
