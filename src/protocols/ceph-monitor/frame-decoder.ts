import type { FrameHead, FrameParser, ReceivedFrame } from './frame.ts';

/**
 * Splits a byte stream into frames. The mode (`crc` or `secure`) can change between two frames of the same chunk.
 * After an error, the decoder cannot be used any more.
 */
export class FrameDecoder {
  /** Received chunks. They are only concatenated when enough bytes for the next read have arrived. */
  #chunks: Buffer[] = [];
  #availableBytes = 0;
  #parser: FrameParser;
  #maxBytes: number;
  #pendingHead: { readonly bytes: Buffer; readonly head: FrameHead } | undefined;

  /** @param maxBytes limit for the total size of the segments of a frame */
  constructor(parser: FrameParser, maxBytes: number) {
    this.#parser = parser;
    this.#maxBytes = maxBytes;
  }

  push(chunk: Buffer): void {
    this.#chunks.push(chunk);
    this.#availableBytes += chunk.length;
  }

  /** Sets the mode and the maximum size of the following frames. */
  setMode(parser: FrameParser, maxBytes: number): void {
    this.#parser = parser;
    this.#maxBytes = maxBytes;
  }

  /** Returns `count` bytes that are not part of a frame (the banner), or undefined until they have arrived. */
  takeBytes(count: number): Buffer | undefined {
    if (this.#availableBytes < count) return undefined;
    const [first = Buffer.alloc(0), ...others] = this.#chunks;
    const bytes = others.length > 0 ? Buffer.concat(this.#chunks) : first;
    this.#availableBytes -= count;
    this.#chunks = this.#availableBytes > 0 ? [bytes.subarray(count)] : [];
    return bytes.subarray(0, count);
  }

  /**
   * @returns undefined until the next frame is complete
   * @throws SourceError `protocol` for an invalid frame, `too_large` if it exceeds the limit
   */
  next(): ReceivedFrame | undefined {
    if (!this.#pendingHead) {
      const bytes = this.takeBytes(this.#parser.headBytes);
      if (!bytes) return undefined;
      this.#pendingHead = { bytes, head: this.#parser.decodeHead(bytes, this.#maxBytes) };
    }
    const { bytes, head } = this.#pendingHead;
    const body = this.takeBytes(head.bodyBytes);
    if (!body) return undefined;
    this.#pendingHead = undefined;
    return { ...head.decodeBody(body), rawBytes: [bytes, body] };
  }
}
