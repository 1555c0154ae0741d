import { createCipheriv, createDecipheriv } from 'node:crypto';
import { checksum, pack } from './bytes.ts';

/** The monitor side of the frames of messenger v2: with checksums, and encrypted after the login if agreed. */
export interface FrameCodec {
  encode(tag: number, segments: readonly Buffer[]): Buffer;
  /** The first frame in `bytes` and its length; undefined if it is incomplete. */
  decode(bytes: Buffer): { readonly tag: number; readonly segments: Buffer[]; readonly size: number } | undefined;
}

/** Status in the epilogue: no segment was aborted. */
const NOT_ABORTED = 0x0e;

function preamble(tag: number, segments: readonly Buffer[]): Buffer {
  const slots = [0, 1, 2, 3].map((i) =>
    pack([segments[i]?.length ?? 0, 4], [segments[i] ? (i === 3 ? 4096 : 8) : 0, 2]),
  );
  const head = pack([tag, 1], [segments.length, 1], ...slots, [0, 2]);
  return pack(head, [checksum(head, 0), 4]);
}

const lengthsOf = (head: Buffer): number[] =>
  Array.from({ length: head.readUInt8(1) }, (_, i) => head.readUInt32LE(2 + i * 6));

const dropEmptySegmentsAtEnd = (segments: readonly Buffer[]): readonly Buffer[] =>
  segments.slice(0, Math.max(1, segments.findLastIndex(({ length }) => length > 0) + 1));

export const plainFrames: FrameCodec = {
  encode(tag, segments) {
    const [first, ...rest] = dropEmptySegmentsAtEnd(segments) as [Buffer, ...Buffer[]];
    const sums = [0, 1, 2].map((i) => (rest[i] ? checksum(rest[i], 0xffffffff) : 0));
    const epilogue = pack([NOT_ABORTED, 1], ...sums.map((sum) => [sum, 4] as const));
    return pack(
      preamble(tag, [first, ...rest]),
      first,
      first.length > 0 ? pack([checksum(first, 0xffffffff), 4]) : Buffer.alloc(0),
      ...rest,
      rest.length > 0 ? epilogue : Buffer.alloc(0),
    );
  },
  decode(bytes) {
    if (bytes.length < 32) return undefined;
    const [first = 0, ...rest] = lengthsOf(bytes);
    const restStart = 32 + first + (first > 0 ? 4 : 0);
    const restBytes = rest.reduce((total, length) => total + length, 0);
    const size = restStart + (rest.length > 0 ? restBytes + 13 : 0);
    if (bytes.length < size) return undefined;
    const segments: Buffer[] = [bytes.subarray(32, 32 + first)];
    let offset = restStart;
    for (const length of rest) {
      segments.push(bytes.subarray(offset, offset + length));
      offset += length;
    }
    return { tag: bytes.readUInt8(0), segments, size };
  },
};

/** @param secret 40 bytes: the key, the client's first nonce for receiving and that for sending */
export function sealedFrames(secret: Buffer): FrameCodec {
  const key = secret.subarray(0, 16);
  const [outgoing, incoming] = [counter(secret.subarray(16, 28)), counter(secret.subarray(28, 40))];
  const seal = (plain: Buffer): Buffer => {
    const cipher = createCipheriv('aes-128-gcm', key, outgoing());
    return Buffer.concat([cipher.update(plain), cipher.final(), cipher.getAuthTag()]);
  };
  const open = (sealed: Buffer): Buffer => {
    const decipher = createDecipheriv('aes-128-gcm', key, incoming(), { authTagLength: 16 });
    decipher.setAuthTag(sealed.subarray(-16));
    return Buffer.concat([decipher.update(sealed.subarray(0, -16)), decipher.final()]);
  };
  let head: Buffer | undefined;
  return {
    encode(tag, segments) {
      const [first, ...rest] = dropEmptySegmentsAtEnd(segments) as [Buffer, ...Buffer[]];
      const paddedFirst = pad(Buffer.concat([first, Buffer.alloc(Math.max(0, 48 - first.length))]));
      const parts = [seal(pack(preamble(tag, [first, ...rest]), paddedFirst.subarray(0, 48)))];
      if (first.length > 48) parts.push(seal(paddedFirst.subarray(48)));
      if (rest.length > 0) parts.push(seal(pack(...rest.map(pad), [NOT_ABORTED, 1], Buffer.alloc(15))));
      return Buffer.concat(parts);
    },
    decode(bytes) {
      if (bytes.length < 96) return undefined;
      head ??= open(bytes.subarray(0, 96));
      const [first = 0, ...rest] = lengthsOf(head);
      const firstTailBytes = first > 48 ? paddedLength(first) - 48 + 16 : 0;
      const restBytes = rest.length > 0 ? rest.reduce((total, length) => total + paddedLength(length), 0) + 32 : 0;
      const restStart = 96 + firstTailBytes;
      const size = restStart + restBytes;
      if (bytes.length < size) return undefined;
      const firstTail = firstTailBytes > 0 ? open(bytes.subarray(96, restStart)) : Buffer.alloc(0);
      const segments: Buffer[] = [Buffer.concat([head.subarray(32), firstTail]).subarray(0, first)];
      const plain = restBytes > 0 ? open(bytes.subarray(restStart, size)) : Buffer.alloc(0);
      let offset = 0;
      for (const length of rest) {
        segments.push(plain.subarray(offset, offset + length));
        offset += paddedLength(length);
      }
      const tag = head.readUInt8(0);
      head = undefined;
      return { tag, segments, size };
    },
  };
}

/** The cipher needs whole blocks. */
const paddedLength = (length: number): number => Math.ceil(length / 16) * 16;
const pad = (bytes: Buffer): Buffer => Buffer.concat([bytes], paddedLength(bytes.length));

function counter(first: Buffer): () => Buffer {
  let count = first.readBigUInt64LE(4);
  return () => pack(first.subarray(0, 4), [count++, 8]);
}
