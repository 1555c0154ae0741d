import { createCipheriv, createDecipheriv } from 'node:crypto';
import { SourceError } from '../../engine/errors.ts';
import {
  cutSegments,
  decodePreamble,
  encodePreamble,
  FRAME_COMPLETE,
  type Frame,
  type FrameParser,
  PREAMBLE_BYTES,
  type Preamble,
  requireComplete,
  segmentsToSend,
} from './frame.ts';

const AES_BLOCK_BYTES = 16;
const AUTH_TAG_BYTES = 16;
/** Bytes of the first segment that are encrypted together with the preamble. */
const INLINE_BYTES = 48;
const EPILOGUE_BYTES = 16;
const KEY_BYTES = 16;
const NONCE_BYTES = 12;

const paddedLength = (length: number): number => Math.ceil(length / AES_BLOCK_BYTES) * AES_BLOCK_BYTES;

/** Nonce of AES-128-GCM: four fixed bytes and a message counter of eight bytes. */
class Nonce {
  readonly #bytes: Buffer;

  constructor(initial: Buffer) {
    this.#bytes = Buffer.from(initial);
  }

  next(): Buffer {
    const nonce = Buffer.from(this.#bytes);
    this.#bytes.writeBigUInt64LE(BigInt.asUintN(64, this.#bytes.readBigUInt64LE(4) + 1n), 4);
    return nonce;
  }
}

/** Session keys of the client. */
export interface SecureKeys {
  readonly key: Buffer;
  readonly receiveNonce: Buffer;
  readonly sendNonce: Buffer;
}

/** The connection secret of AUTH_DONE has one key for both directions, and a first nonce for each. */
export function splitConnectionSecret(secret: Buffer): SecureKeys {
  if (secret.length < KEY_BYTES + 2 * NONCE_BYTES)
    throw new SourceError('protocol', `the connection secret is too short: ${secret.length} bytes`);
  return {
    key: secret.subarray(0, KEY_BYTES),
    receiveNonce: secret.subarray(KEY_BYTES, KEY_BYTES + NONCE_BYTES),
    sendNonce: secret.subarray(KEY_BYTES + NONCE_BYTES, KEY_BYTES + 2 * NONCE_BYTES),
  };
}

/** Returns a function that encrypts the frames of one direction. Pass it the frames in sending order. */
export function createSealer(key: Buffer, firstNonce: Buffer): (frame: Frame) => Buffer {
  const nonce = new Nonce(firstNonce);
  const seal = (plain: Buffer): Buffer => {
    const cipher = createCipheriv('aes-128-gcm', key, nonce.next());
    return Buffer.concat([cipher.update(plain), cipher.final(), cipher.getAuthTag()]);
  };
  return (frame) => {
    const segments = segmentsToSend(frame);
    const [first, ...others] = segments as [Buffer, ...Buffer[]];
    const head = Buffer.alloc(PREAMBLE_BYTES + INLINE_BYTES);
    encodePreamble(frame.tag, segments).copy(head);
    first.copy(head, PREAMBLE_BYTES);
    const chunks = [seal(head)];
    if (first.length > INLINE_BYTES) chunks.push(seal(pad([first.subarray(INLINE_BYTES)])));
    if (others.length > 0) {
      const epilogue = Buffer.alloc(EPILOGUE_BYTES);
      epilogue[0] = FRAME_COMPLETE;
      chunks.push(seal(pad([...others, epilogue])));
    }
    return Buffer.concat(chunks);
  };
}

const pad = (segments: readonly Buffer[]): Buffer =>
  Buffer.concat(segments.flatMap((segment) => [segment, Buffer.alloc(paddedLength(segment.length) - segment.length)]));

/** Returns a parser that decrypts the frames of one direction. Pass it the frames in the order of arrival. */
export function createSecureParser(key: Buffer, firstNonce: Buffer): FrameParser {
  const nonce = new Nonce(firstNonce);
  const unseal = (sealed: Buffer): Buffer => {
    const end = sealed.length - AUTH_TAG_BYTES;
    const decipher = createDecipheriv('aes-128-gcm', key, nonce.next(), { authTagLength: AUTH_TAG_BYTES });
    decipher.setAuthTag(sealed.subarray(end));
    try {
      return Buffer.concat([decipher.update(sealed.subarray(0, end)), decipher.final()]);
    } catch (error) {
      throw new SourceError('protocol', 'frame: the authentication tag is wrong', { cause: error });
    }
  };
  return {
    headBytes: PREAMBLE_BYTES + INLINE_BYTES + AUTH_TAG_BYTES,
    decodeHead(bytes, maxBytes) {
      const head = unseal(bytes);
      const preamble = decodePreamble(head.subarray(0, PREAMBLE_BYTES), maxBytes);
      const [first = 0, ...others] = preamble.lengths;
      const firstTailBytes = first > INLINE_BYTES ? paddedLength(first) - INLINE_BYTES + AUTH_TAG_BYTES : 0;
      const othersBytes = others.reduce((sum, length) => sum + paddedLength(length), 0);
      return {
        bodyBytes: firstTailBytes + (others.length > 0 ? othersBytes + EPILOGUE_BYTES + AUTH_TAG_BYTES : 0),
        decodeBody: (body) => decodeBody(preamble, head.subarray(PREAMBLE_BYTES), body, firstTailBytes, unseal),
      };
    },
  };
}

function decodeBody(
  { tag, lengths }: Preamble,
  inline: Buffer,
  body: Buffer,
  firstTailBytes: number,
  unseal: (sealed: Buffer) => Buffer,
): Frame {
  const [firstLength = 0, ...otherLengths] = lengths;
  const padded = firstTailBytes > 0 ? Buffer.concat([inline, unseal(body.subarray(0, firstTailBytes))]) : inline;
  const first = padded.subarray(0, firstLength);
  if (otherLengths.length === 0) return { tag, segments: [first] };
  const plain = unseal(body.subarray(firstTailBytes));
  requireComplete(plain[plain.length - EPILOGUE_BYTES] as number);
  return { tag, segments: [first, ...cutSegments(plain, otherLengths, AES_BLOCK_BYTES)] };
}
