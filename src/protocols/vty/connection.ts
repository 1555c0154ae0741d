import type { Duplex } from 'node:stream';
import { codeOf, describeError, SourceError } from '../../engine/errors.ts';
import { withTimeout } from '../with-timeout.ts';
import { encodeCommand, ReplyDecoder, type VtyReply } from './codec.ts';

interface VtyOptions {
  /** Name of the daemon, for error messages. */
  readonly name: string;
  dial(signal: AbortSignal): Promise<Duplex>;
  /** Runs commands on every new connection before other requests. An error closes the connection. */
  initialize?(run: (text: string) => Promise<VtyReply>): Promise<void>;
}

interface Request {
  readonly text: string;
  readonly maxBytes: number;
  /** Signal of the cycle; undefined for `initialize`. */
  readonly signal?: AbortSignal;
  readonly resolve: (reply: VtyReply) => void;
  readonly reject: (error: unknown) => void;
}

/** A sent request. Its reply is read to the end even after a timeout. */
interface SentRequest {
  readonly request: Request;
  readonly decoder: ReplyDecoder;
  readonly sentAt: number;
  timedOut: boolean;
}

const DIAL_TIMEOUT_MS = 5_000;
const MAX_INIT_REPLY_BYTES = 64 * 1024;
/** Time that `close` waits for the current reply. */
const CLOSE_WAIT_MS = 1_500;

/**
 * A connection to one daemon, shared by all collectors. Sends one command at a time.
 * FRR 10.2.0 to 10.3.1 crash if a client disconnects during a large reply. So after a timeout, the reply is still read
 * and discarded, and no other command is sent until it has ended.
 */
export class VtyConnection {
  readonly #options: VtyOptions;
  readonly #queue: Request[] = [];
  readonly #closing = new AbortController();
  #stream: Duplex | undefined;
  #sentRequest: SentRequest | undefined;
  #isOpening = false;
  /** Last signal to which an abort listener was added. All commands of a cycle share one signal and listener. */
  #lastSignal: AbortSignal | undefined;
  #onReplyEnd: (() => void) | undefined;

  constructor(options: VtyOptions) {
    this.#options = options;
  }

  /** @throws SourceError connect, timeout, protocol, too_large or closed */
  run(text: string, maxBytes: number, signal: AbortSignal): Promise<VtyReply> {
    if (this.#closing.signal.aborted) return Promise.reject(this.#error('closed', 'is closed'));
    if (this.#sentRequest?.timedOut) return Promise.reject(this.#createTimeoutError(this.#sentRequest));
    if (signal.aborted) return Promise.reject(this.#error('timeout', `timed out before ${text} was sent`));
    this.#addAbortListener(signal);
    return new Promise((resolve, reject) => {
      this.#queue.push({ text, maxBytes, signal, resolve, reject });
      this.#sendNext();
    });
  }

  /** Waits briefly for the current reply, then closes the connection. */
  async close(): Promise<void> {
    if (this.#closing.signal.aborted) return;
    this.#closing.abort();
    for (const request of this.#queue.splice(0)) request.reject(this.#error('closed', 'is closed'));
    if (this.#sentRequest) await this.#waitForReply(CLOSE_WAIT_MS);
    this.#closeStream(this.#stream, this.#error('closed', 'is closed'));
  }

  #waitForReply(ms: number): Promise<void> {
    return new Promise((resolve) => {
      const timer = setTimeout(resolve, ms);
      this.#onReplyEnd = () => {
        clearTimeout(timer);
        resolve();
      };
    });
  }

  #addAbortListener(signal: AbortSignal): void {
    if (this.#lastSignal === signal) return;
    this.#lastSignal = signal;
    signal.addEventListener('abort', () => this.#onTimeout(signal), { once: true });
  }

  /**
   * Rejects the requests of a cycle that timed out. Rejects the whole queue if the daemon has not yet answered a
   * command of that cycle or of `initialize`. In the latter case `initialize` keeps waiting, because a daemon that is
   * stopping or hung accepts connections but does not answer.
   */
  #onTimeout(signal: AbortSignal): void {
    const sentRequest = this.#sentRequest;
    const isInitializing = sentRequest?.request.signal === undefined;
    if (sentRequest && !sentRequest.timedOut && (isInitializing || sentRequest.request.signal === signal)) {
      sentRequest.timedOut = true;
      const error = this.#createTimeoutError(sentRequest);
      if (!isInitializing) sentRequest.request.reject(error);
      for (const request of this.#queue.splice(0)) request.reject(error);
      return;
    }
    for (const request of this.#queue.filter((queued) => queued.signal === signal)) {
      this.#queue.splice(this.#queue.indexOf(request), 1);
      request.reject(this.#error('timeout', `timed out before ${request.text} was sent`));
    }
  }

  #sendNext(): void {
    if (this.#sentRequest || this.#isOpening || this.#queue.length === 0) return;
    if (!this.#stream) void this.#open();
    else this.#send(this.#stream, this.#queue.shift() as Request);
  }

  async #open(): Promise<void> {
    this.#isOpening = true;
    try {
      const stream = await this.#options.dial(withTimeout(this.#closing.signal, DIAL_TIMEOUT_MS));
      this.#useStream(stream);
      await this.#options.initialize?.((text) => this.#runInitCommand(stream, text));
    } catch (error) {
      const failure = this.#toSourceError(error);
      for (const request of this.#queue.splice(0)) request.reject(failure);
      this.#closeStream(this.#stream, failure);
    } finally {
      this.#isOpening = false;
      this.#sendNext();
    }
  }

  #runInitCommand(stream: Duplex, text: string): Promise<VtyReply> {
    return new Promise((resolve, reject) => {
      if (this.#stream !== stream) return reject(this.#error('connect', 'closed the connection'));
      this.#send(stream, { text, maxBytes: MAX_INIT_REPLY_BYTES, resolve, reject });
    });
  }

  #useStream(stream: Duplex): void {
    this.#stream = stream;
    stream.on('data', (chunk: Buffer) => this.#receive(stream, chunk));
    stream.on('error', (error) => this.#closeStream(stream, this.#toSourceError(error)));
    stream.on('close', () => this.#closeStream(stream, this.#error('connect', 'closed the connection')));
    if (this.#closing.signal.aborted) this.#closeStream(stream, this.#error('closed', 'is closed'));
  }

  #send(stream: Duplex, request: Request): void {
    const decoder = new ReplyDecoder(request.maxBytes);
    this.#sentRequest = { request, decoder, sentAt: performance.now(), timedOut: false };
    stream.write(encodeCommand(request.text));
  }

  #receive(stream: Duplex, chunk: Buffer): void {
    if (this.#stream !== stream) return;
    try {
      const reply = this.#decode(chunk);
      if (reply) this.#finish(reply);
    } catch (error) {
      this.#closeStream(stream, this.#toSourceError(error));
    }
  }

  #decode(chunk: Buffer): VtyReply | undefined {
    const sentRequest = this.#sentRequest;
    if (!sentRequest) throw this.#error('protocol', 'sent unexpected data');
    try {
      return sentRequest.decoder.push(chunk);
    } catch (error) {
      throw this.#error('protocol', `sent an invalid reply to ${sentRequest.request.text}`, error);
    }
  }

  #finish(reply: VtyReply): void {
    const { request } = this.#sentRequest as SentRequest;
    this.#sentRequest = undefined;
    if (reply.bytes <= request.maxBytes) request.resolve(reply);
    else {
      const size = `${reply.bytes} bytes, more than ${request.maxBytes}`;
      request.reject(this.#error('too_large', `sent a reply to ${request.text} of ${size}`));
    }
    this.#onReplyEnd?.();
    this.#sendNext();
  }

  #closeStream(stream: Duplex | undefined, reason: SourceError): void {
    if (!stream || this.#stream !== stream) return;
    this.#stream = undefined;
    stream.destroy();
    this.#sentRequest?.request.reject(reason);
    this.#sentRequest = undefined;
    this.#onReplyEnd?.();
    this.#sendNext();
  }

  #createTimeoutError({ request, sentAt }: SentRequest): SourceError {
    const seconds = ((performance.now() - sentAt) / 1000).toFixed(1);
    return this.#error(
      'timeout',
      `has not answered ${request.text} for ${seconds} s; no further commands are sent until it has`,
    );
  }

  #error(code: SourceError['code'], message: string, cause?: unknown): SourceError {
    return new SourceError(code, `${this.#options.name} ${message}`, cause === undefined ? undefined : { cause });
  }

  #toSourceError(error: unknown): SourceError {
    if (error instanceof SourceError) return error;
    return this.#error(codeOf(error), `cannot be reached: ${describeError(error)}`, error);
  }
}
