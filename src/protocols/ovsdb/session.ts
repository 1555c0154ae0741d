import type { Duplex } from 'node:stream';
import { codeOf, SourceError } from '../../engine/errors.ts';
import { JsonFramer } from './framing.ts';
import { decodeMessage, encodeRequest, encodeResponse, type Message, rpcErrorToSourceError } from './messages.ts';
import { describeClose, describeStreamError } from './transport.ts';

export interface SessionOptions {
  /** If a request gets no response within this time, the server is considered hung and the session ends. */
  readonly answerTimeoutMs: number;
  /** Time without received data after which an echo is sent. */
  readonly idleMs: number;
  readonly maxMessageBytes: number;
  /** Called once for each part of a long notification. `more` is true for all parts but the last. */
  readonly onNotification: (method: string, params: readonly unknown[], more: boolean) => void;
}

interface RequestOptions<T> {
  /** Uses `SLOW_REQUEST_TIMEOUT_MS` as the timeout. */
  readonly slow?: boolean;
  /**
   * Runs before the next message is handled, which a promise callback cannot guarantee. Called once for each part of a
   * long response; `more` is true for all parts but the last. The request resolves to the result of the last call.
   */
  readonly onResult: (result: unknown, more: boolean) => T;
}

interface PendingRequest {
  readonly method: string;
  readonly handleResult: (result: unknown, more: boolean) => void;
  readonly reject: (error: SourceError) => void;
  readonly timer: NodeJS.Timeout;
  readonly slow: boolean;
}

/** Timeout for responses that can contain a whole database. */
const SLOW_REQUEST_TIMEOUT_MS = 60_000;

/** Shared, because each command to a daemon has a session, and capturing a stack is slow. */
const closedByClient = new SourceError('closed', 'the session was closed');

/** A JSON-RPC session over one stream. Cannot be reopened. */
export class Session {
  readonly #closing = Promise.withResolvers<SourceError>();
  /** Resolves with the reason when the session ends; never rejects. */
  readonly closed = this.#closing.promise;
  /** Number of responses that matched no pending request. */
  strayResponses = 0;
  readonly #stream: Duplex;
  readonly #options: SessionOptions;
  readonly #framer: JsonFramer;
  readonly #pending = new Map<unknown, PendingRequest>();
  readonly #idleTimer: NodeJS.Timeout;
  #endReason: SourceError | undefined;
  #lastId = 0;

  constructor(stream: Duplex, options: SessionOptions) {
    this.#stream = stream;
    this.#options = options;
    this.#framer = new JsonFramer(options.maxMessageBytes);
    this.#idleTimer = setTimeout(() => void this.request('echo', []).catch(() => {}), options.idleMs).unref();
    stream.on('data', (chunk: Buffer) => this.#receive(chunk));
    stream.on('error', (error) => this.#end(toSourceError(describeStreamError(error))));
    const onClose = () => this.#endReason ?? this.#end(describeClose(stream));
    stream.on('end', onClose);
    stream.on('close', onClose);
  }

  /**
   * @throws SourceError the server's error; `timeout` if there is no response, which also ends the session; or the
   * error that ended the session
   */
  request<T = unknown>(
    method: string,
    params: readonly unknown[],
    { onResult, slow = false }: RequestOptions<T> = { onResult: (result) => result as T },
  ): Promise<T> {
    if (this.#endReason) return Promise.reject(this.#endReason);
    const id = ++this.#lastId;
    const timeoutMs = slow ? SLOW_REQUEST_TIMEOUT_MS : this.#options.answerTimeoutMs;
    return new Promise((resolve, reject) => {
      const timer = setTimeout(() => this.#onTimeout(id, timeoutMs), timeoutMs).unref();
      const handleResult = (result: unknown, more: boolean) => {
        const value = onResult(result, more);
        if (!more) resolve(value);
      };
      this.#pending.set(id, { method, handleResult, reject, timer, slow });
      this.#stream.write(encodeRequest(id, method, params));
    });
  }

  close(): void {
    this.#end(closedByClient);
  }

  /** The server answers in order, so a request that times out while a slow one is pending does not end the session. */
  #onTimeout(id: number, timeoutMs: number): void {
    const { method, reject, slow } = this.#pending.get(id) as PendingRequest;
    const error = new SourceError('timeout', `no response to ${method} within ${timeoutMs / 1000} s`);
    const isBehindSlow = !slow && [...this.#pending.values()].some((request) => request.slow);
    if (!isBehindSlow) this.#end(error);
    this.#pending.delete(id);
    reject(error);
  }

  #receive(chunk: Buffer): void {
    this.#idleTimer.refresh();
    try {
      for (const value of this.#framer.push(chunk)) {
        if (this.#endReason) return;
        this.#handle(decodeMessage(value));
      }
    } catch (error) {
      this.#end(toSourceError(error));
    }
  }

  #handle(message: Message): void {
    if (message.kind === 'notification') this.#options.onNotification(message.method, message.params, message.more);
    else if (message.kind === 'request') this.#handleRequest(message);
    else this.#handleResponse(message);
    if (message.kind === 'request' || !message.more) return;
    // Yields to the event loop before the next part of a long message.
    this.#stream.pause();
    setImmediate(() => this.#stream.resume());
  }

  #handleResponse({ error, id, more, result }: Extract<Message, { kind: 'response' }>): void {
    const request = this.#pending.get(id);
    if (!request) {
      this.strayResponses++;
      return;
    }
    if (more) request.timer.refresh();
    else {
      this.#pending.delete(id);
      clearTimeout(request.timer);
    }
    try {
      if (error !== undefined) throw rpcErrorToSourceError(request.method, error);
      request.handleResult(result, more);
    } catch (failure) {
      request.reject(toSourceError(failure));
      // Ignores the remaining parts of the response.
      if (more) this.#pending.set(id, { ...request, handleResult: () => undefined });
    }
  }

  /** The server closes the connection if its echo is not answered (RFC 7047 section 4.1.11). */
  #handleRequest({ id, method, params }: Extract<Message, { kind: 'request' }>): void {
    this.#stream.write(method === 'echo' ? encodeResponse(id, params) : encodeResponse(id, null, 'unknown method'));
  }

  #end(reason: SourceError): void {
    if (this.#endReason) return;
    this.#endReason = reason;
    clearTimeout(this.#idleTimer);
    for (const { timer, reject } of this.#pending.values()) {
      clearTimeout(timer);
      reject(reason);
    }
    this.#pending.clear();
    this.#stream.destroy();
    this.#closing.resolve(reason);
  }
}

const toSourceError = (error: unknown): SourceError =>
  error instanceof SourceError ? error : new SourceError(codeOf(error), 'the connection failed', { cause: error });
