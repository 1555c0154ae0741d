import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { crcParser, encodeCrcFrame, type Frame } from '../../../src/protocols/ceph-monitor/frame.ts';
import { FrameDecoder } from '../../../src/protocols/ceph-monitor/frame-decoder.ts';
import {
  createSealer,
  createSecureParser,
  splitConnectionSecret,
} from '../../../src/protocols/ceph-monitor/frame-secure.ts';
import { plainFrames, sealedFrames } from '../../support/fakes/ceph-messenger/frames.ts';
import { checksumOf } from './checksum.ts';

const secret = Buffer.from(Array.from({ length: 64 }, (_, i) => i * 3));
const { key, receiveNonce, sendNonce } = splitConnectionSecret(secret);
const MAX_BYTES = 100_000;

/** The encoder of the other side is a fake, which shares no code with the decoder. */
const kinds = [
  {
    kind: 'crc',
    peer: () => plainFrames,
    decoder: () => new FrameDecoder(crcParser, MAX_BYTES),
    encoder: () => encodeCrcFrame,
  },
  {
    kind: 'secure',
    peer: () => sealedFrames(secret),
    decoder: () => new FrameDecoder(createSecureParser(key, receiveNonce), MAX_BYTES),
    encoder: () => createSealer(key, sendNonce),
  },
];

/** Lengths around all boundaries of the formats. */
const segmentLengths: readonly (readonly number[])[] = [
  ...[[0], [1], [16], [47], [48], [49], [64], [1000]],
  ...[
    [41, 20, 0, 0],
    [41, 0, 0, 70_000],
    [0, 1],
    [48, 16, 15, 17],
    [5, 0, 7],
    [50, 1, 0, 1],
  ],
];

const segmentsOf = (lengths: readonly number[]): Buffer[] =>
  lengths.map((length, i) => Buffer.from(Array.from({ length }, (_, offset) => (offset * 31 + i) & 0xff)));

/** Without empty segments at the end, which are not sent. */
const trimmed = (segments: readonly Buffer[]): Buffer[] =>
  segments.slice(0, Math.max(1, segments.findLastIndex(({ length }) => length > 0) + 1));

function decodeAll(decoder: FrameDecoder, pieces: Iterable<Buffer>): Frame[] {
  const frames: Frame[] = [];
  for (const piece of pieces) {
    decoder.push(piece);
    for (let frame = decoder.next(); frame; frame = decoder.next())
      frames.push({ tag: frame.tag, segments: frame.segments });
  }
  return frames;
}

describe.each(kinds)('frames of mode $kind', ({ peer, decoder, encoder }) => {
  const encodeAll = () => {
    const codec = peer();
    return Buffer.concat(segmentLengths.map((lengths, i) => codec.encode(i + 1, segmentsOf(lengths))));
  };
  const expected = segmentLengths.map((lengths, i) => ({ tag: i + 1, segments: trimmed(segmentsOf(lengths)) }));

  test('decodes all frames in one chunk', () => {
    expect(decodeAll(decoder(), [encodeAll()])).toEqual(expected);
  });

  test('decodes frames byte by byte', () => {
    const bytes = encodeAll().subarray(0, 6000);
    const frames = decodeAll(
      decoder(),
      [...bytes].map((byte) => Buffer.of(byte)),
    );
    expect(frames.length).toBeGreaterThan(8);
    expect(frames).toEqual(expected.slice(0, frames.length));
  });

  test('decodes frames that are split at any position', () => {
    const codec = peer();
    const bytes = Buffer.concat([[41, 60, 0, 33], [49]].map((lengths) => codec.encode(17, segmentsOf(lengths))));
    for (let offset = 0; offset <= bytes.length; offset++) {
      const frames = decodeAll(decoder(), [bytes.subarray(0, offset), bytes.subarray(offset)]);
      expect(frames.map(({ segments }) => segments.map(({ length }) => length))).toEqual([[41, 60, 0, 33], [49]]);
    }
  });

  test('a truncated frame is not returned', () => {
    const bytes = peer().encode(17, segmentsOf([41, 60, 0, 33]));
    for (let length = 0; length < bytes.length; length++)
      expect(decodeAll(decoder(), [bytes.subarray(0, length)])).toEqual([]);
  });

  test('a changed byte never results in a different frame', () => {
    const original = segmentsOf([41, 60, 0, 33]);
    const bytes = peer().encode(17, original);
    for (let offset = 0; offset < bytes.length; offset++) {
      const changed = Buffer.from(bytes);
      changed[offset] = (changed[offset] as number) ^ (1 << (offset % 8));
      try {
        for (const frame of decodeAll(decoder(), [changed])) expect(frame).toEqual({ tag: 17, segments: original });
      } catch (error) {
        expect(error).toMatchObject({ code: expect.stringMatching(/^(protocol|too_large)$/) });
      }
    }
  });

  test('random bytes cause a SourceError or no frame', async () => {
    await fc.assert(
      fc.property(fc.uint8Array({ minLength: 0, maxLength: 600 }), (bytes) => {
        try {
          decodeAll(decoder(), [Buffer.from(bytes)]);
        } catch (error) {
          expect(error).toMatchObject({ name: 'SourceError' });
        }
      }),
    );
  });

  test('rejects an oversized frame by its header, before its body arrives', () => {
    const bytes = peer().encode(17, segmentsOf([41, 0, 0, MAX_BYTES]));
    expect(() => decodeAll(decoder(), [bytes.subarray(0, 96)])).toThrow(expect.objectContaining({ code: 'too_large' }));
  });

  test('the other side can decode the frames', () => {
    const [encode, codec] = [encoder(), peer()];
    for (const [i, lengths] of segmentLengths.entries()) {
      const bytes = encode({ tag: i + 1, segments: segmentsOf(lengths) });
      const frame = codec.decode(bytes);
      expect(frame).toEqual({ tag: i + 1, segments: trimmed(segmentsOf(lengths)), size: bytes.length });
    }
  });
});

describe('rejects a header with', () => {
  /** A header with a correct checksum. */
  const headWith = (change: (head: Buffer) => void): Buffer => {
    const frame = encodeCrcFrame({ tag: 1, segments: [Buffer.from('x')] });
    change(frame);
    // The checksum is recalculated, so that only the change is invalid.
    return Buffer.concat([frame.subarray(0, 28), checksumOf(frame.subarray(0, 28)), frame.subarray(32)]);
  };

  test.each([
    ['no segment', 1, 0, 'invalid number of segments: 0'],
    ['five segments', 1, 5, 'invalid number of segments: 5'],
    ['compression', 26, 1, 'flags 1 were not negotiated'],
    ['a length beyond the last segment', 8, 1, 'an unused segment has a length'],
  ])('%s', (_, offset, value, message) => {
    const bytes = headWith((head) => {
      head[offset] = value;
    });
    expect(() => decodeAll(new FrameDecoder(crcParser, MAX_BYTES), [bytes])).toThrow(message);
  });

  test('the status of an aborted frame', () => {
    const bytes = plainFrames.encode(17, segmentsOf([3, 4]));
    bytes[bytes.length - 13] = 0x01;
    expect(() => decodeAll(new FrameDecoder(crcParser, MAX_BYTES), [bytes])).toThrow('aborted by the sender');
  });
});
