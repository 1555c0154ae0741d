import type { Duplex } from 'node:stream';
import { codeOf, SourceError } from '../../engine/errors.ts';
import { crcParser, encodeCrcFrame, type Frame } from './frame.ts';
import { FrameDecoder } from './frame-decoder.ts';
import { createSealer, createSecureParser, type SecureKeys } from './frame-secure.ts';

/** Maximum size of a frame until the peer is authenticated. */
const HANDSHAKE_MAX_BYTES = 64 * 1024;

/** All bytes sent and received up to and including the AUTH_DONE frame. */
export interface Handshake {
  readonly sent: Buffer[];
  readonly received: Buffer[];
}

/** Sends and receives frames. The login reads them one by one; afterwards they are passed to a listener. */
export class FrameStream {
  readonly #closing = Promise.withResolvers<SourceError>();
  /** Resolves with the reason when the stream ends; never rejects. */
  readonly closed = this.#closing.promise;
  readonly #stream: Duplex;
  readonly #decoder = new FrameDecoder(crcParser, HANDSHAKE_MAX_BYTES);
  #handshake: Handshake | undefined = { sent: [], received: [] };
  #encode: (frame: Frame) => Buffer = encodeCrcFrame;
  #closeReason: SourceError | undefined;
  #onData: () => void = () => {};

  constructor(stream: Duplex) {
    this.#stream = stream;
    stream.on('data', (chunk: Buffer) => {
      this.#decoder.push(chunk);
      this.#handleData();
    });
    const onClose = () => this.end(new SourceError('connect', 'the monitor closed the connection'));
    stream.on('error', (error) => this.end(new SourceError(codeOf(error), 'the connection failed', { cause: error })));
    stream.on('end', onClose).on('close', onClose);
  }

  /** Sends bytes without a frame. */
  write(bytes: Buffer): void {
    this.#handshake?.sent.push(bytes);
    if (!this.#closeReason) this.#stream.write(bytes);
  }

  send(tag: number, ...segments: readonly Buffer[]): void {
    this.write(this.#encode({ tag, segments }));
  }

  /** Reads the banner, which precedes the frames. */
  async readRawBytes(count: number): Promise<Buffer> {
    const bytes = await this.#wait(() => this.#decoder.takeBytes(count));
    this.#handshake?.received.push(bytes);
    return bytes;
  }

  /** Returns the next frame. Rejects if the stream ends first. */
  async next(): Promise<Frame> {
    const frame = await this.#wait(() => this.#decoder.next());
    this.#handshake?.received.push(...frame.rawBytes);
    return frame;
  }

  /**
   * Sets the mode and the maximum size of all following frames. Returns the handshake bytes, which both sides sign.
   * @param keys undefined for mode crc
   */
  endHandshake(keys: SecureKeys | undefined, maxBytes: number): Handshake {
    if (keys) this.#encode = createSealer(keys.key, keys.sendNonce);
    this.#decoder.setMode(keys ? createSecureParser(keys.key, keys.receiveNonce) : crcParser, maxBytes);
    const handshake = this.#handshake ?? { sent: [], received: [] };
    this.#handshake = undefined;
    return handshake;
  }

  /** Passes all following frames to `onFrame`. If it throws, the stream ends. */
  listen(onFrame: (frame: Frame) => void): void {
    this.#onData = () => {
      for (let frame = this.#decoder.next(); frame && !this.#closeReason; frame = this.#decoder.next()) onFrame(frame);
    };
    this.#handleData();
  }

  end(reason: SourceError): void {
    if (this.#closeReason) return;
    this.#closeReason = reason;
    this.#onData = () => {};
    this.#stream.destroy();
    this.#closing.resolve(reason);
  }

  #wait<T>(decode: () => T | undefined): Promise<T> {
    return new Promise((resolve, reject) => {
      if (this.#closeReason) return reject(this.#closeReason);
      void this.closed.then(reject);
      this.#onData = () => {
        const result = decode();
        if (result === undefined) return;
        this.#onData = () => {};
        resolve(result);
      };
      this.#handleData();
    });
  }

  #handleData(): void {
    try {
      this.#onData();
    } catch (error) {
      this.end(error instanceof SourceError ? error : new SourceError('internal', 'decoding failed', { cause: error }));
    }
  }
}
