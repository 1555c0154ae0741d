import type { WebSocket } from 'ws';
import { delay } from '../../../engine/clock.ts';
import { codeOf, describeError, type ErrorCode, SourceError } from '../../../engine/errors.ts';
import { decodeEvent, type LxdEvent } from './event.ts';

export interface FeedOptions {
  /** Opens an event stream from any available member. */
  readonly connect: (signal: AbortSignal) => Promise<WebSocket>;
  readonly onEvent: (event: LxdEvent) => void;
  /** Called after every successful connection, to catch up on the events that were missed before it. */
  readonly onConnected: (signal: AbortSignal, isReconnect: boolean) => Promise<void>;
}

const MIN_RETRY_MS = 250;
const MAX_RETRY_MS = 15_000;
/** Retry delay after errors that only an administrator can fix. */
const REFUSED_RETRY_MS = 300_000;

const refusalCodes: ReadonlySet<ErrorCode> = new Set(['auth', 'forbidden', 'unsupported', 'not_found']);

/** Receives LXD's events over one connection at a time, and reconnects until it is closed. */
export class EventFeed {
  readonly #options: FeedOptions;
  readonly #closeController = new AbortController();
  isConnected = false;
  /** Last connection error; undefined while connected and until the first attempt has ended. */
  failure: SourceError | undefined;
  #reconnectLoop: Promise<void> | undefined;
  #firstAttempt: Promise<void> | undefined;
  /** Number of event streams that the server has accepted. */
  #connectionCount = 0;

  constructor(options: FeedOptions) {
    this.#options = options;
  }

  /**
   * Whether LXD denies this client access to events, which delays the next attempt. False if LXD granted access before,
   * because a server that is starting rejects all clients until it has read its database.
   */
  get isRefused(): boolean {
    return this.#connectionCount === 0 && this.failure !== undefined && refusalCodes.has(this.failure.code);
  }

  /** Stays the same for as long as the stream has no gap. Undefined while it is not connected. */
  get connectionId(): number | undefined {
    return this.isConnected ? this.#connectionCount : undefined;
  }

  /** Connects if necessary; resolves when the first attempt has succeeded or failed. */
  start(): Promise<void> {
    this.#firstAttempt ??= new Promise((resolve) => {
      this.#reconnectLoop = this.#run(resolve);
    });
    return this.#firstAttempt;
  }

  async close(): Promise<void> {
    this.#closeController.abort();
    await this.#reconnectLoop;
  }

  async #run(onFirstAttempt: () => void): Promise<void> {
    const { connect, onConnected, onEvent } = this.#options;
    const { signal } = this.#closeController;
    let retryMs = MIN_RETRY_MS;
    while (!signal.aborted) {
      const startedAt = performance.now();
      try {
        const streamEnd = receiveEvents(await connect(signal), onEvent, signal);
        // Errors are ignored, because the next scrape reads the same data again.
        if (!signal.aborted) void onConnected(signal, this.#connectionCount > 0).catch(() => undefined);
        this.isConnected = true;
        this.#connectionCount++;
        this.failure = undefined;
        onFirstAttempt();
        this.failure = await streamEnd;
        // Only a connection that lasted for a while resets the backoff.
        if (performance.now() - startedAt > MAX_RETRY_MS) retryMs = MIN_RETRY_MS;
      } catch (error) {
        this.failure = asSourceError(error);
      }
      this.isConnected = false;
      onFirstAttempt();
      await delay(this.isRefused ? REFUSED_RETRY_MS : retryMs, signal);
      retryMs = Math.min(retryMs * 2, MAX_RETRY_MS);
    }
  }
}

const asSourceError = (error: unknown): SourceError =>
  error instanceof SourceError ? error : new SourceError(codeOf(error), describeError(error), { cause: error });

const PING_INTERVAL_MS = 10_000;
/** Allows for two unanswered pings. TCP would detect a lost peer much later. */
const MAX_SILENCE_MS = 25_000;

/** Resolves with the reason when the stream ends. It also ends if a message is invalid or `onEvent` throws. */
function receiveEvents(socket: WebSocket, onEvent: FeedOptions['onEvent'], signal: AbortSignal): Promise<SourceError> {
  return new Promise((resolve) => {
    let lastActivityAt = performance.now();
    let reason: SourceError | undefined;
    const terminate = (error: SourceError) => {
      reason ??= error;
      socket.terminate();
    };
    const noteActivity = () => {
      lastActivityAt = performance.now();
    };
    const onAbort = () => terminate(new SourceError('closed', 'rackwatch closed the event stream'));
    const timer = setInterval(() => {
      if (performance.now() - lastActivityAt <= MAX_SILENCE_MS) socket.ping();
      else terminate(new SourceError('timeout', `no data on the event stream for ${MAX_SILENCE_MS / 1000} s`));
    }, PING_INTERVAL_MS).unref();
    socket.once('close', () => {
      clearInterval(timer);
      signal.removeEventListener('abort', onAbort);
      resolve(reason ?? new SourceError('connect', 'LXD closed the event stream'));
    });
    socket.on('error', (error) => terminate(explainSocketError(error)));
    socket.on('ping', noteActivity);
    socket.on('pong', noteActivity);
    socket.on('message', (data, isBinary) => {
      noteActivity();
      if (reason || isBinary) return;
      try {
        const event = decodeEvent(String(data));
        if (event) onEvent(event);
      } catch (error) {
        const failure = new SourceError('internal', 'event handler failed', { cause: error });
        terminate(error instanceof SourceError ? error : failure);
      }
    });
    if (signal.aborted) onAbort();
    else signal.addEventListener('abort', onAbort);
    socket.resume();
  });
}

/** `ws` uses its own error codes for invalid data. */
function explainSocketError(error: Error): SourceError {
  const code = 'code' in error ? String(error.code) : '';
  if (code === 'WS_ERR_UNSUPPORTED_MESSAGE_LENGTH')
    return new SourceError('too_large', 'a message on the event stream is too long', { cause: error });
  if (code.startsWith('WS_ERR_'))
    return new SourceError('protocol', `the event stream has an invalid frame: ${error.message}`, { cause: error });
  return new SourceError('connect', 'the event stream failed', { cause: error });
}
