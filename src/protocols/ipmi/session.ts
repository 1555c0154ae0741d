import { SourceError } from '../../engine/errors.ts';
import { getDeviceId } from './device-id.ts';
import type { EstablishedSession } from './handshake.ts';
import { closeSessionRequest, decodeResponse, encodeRequest, type IpmiRequest } from './message.ts';
import { decryptPacket, encryptPacket, isAuthentic } from './packet-cipher.ts';
import { decodeRmcpPlus, payloadTypes } from './rmcp.ts';
import { SequenceWindow } from './sequence-window.ts';
import { CompletionError, completionCodes, formatCommand } from './status.ts';
import { type DropReason, type RetryPolicy, responseTimeoutMs, type Wire } from './wire.ts';

/** A queued or sent request. */
interface Call {
  readonly request: IpmiRequest;
  readonly signal: AbortSignal;
  readonly resolve: (data: Buffer) => void;
  readonly reject: (error: unknown) => void;
  readonly retry: RetryPolicy;
  /** True for the probe and for Close Session. They go to the front of the queue, and their timeout ends the session. */
  readonly isControl: boolean;
  attempts: number;
  sequence: number;
  /** Number of responses that the session had received when this request was first sent. */
  responsesBefore: number;
  timer: NodeJS.Timeout | undefined;
}

/** The abort listener that is shared by all calls with the same signal. */
interface AbortListener {
  readonly signal: AbortSignal;
  readonly onAbort: () => void;
  callCount: number;
}

const SEQUENCE_COUNT = 64;
const initialCallState = { attempts: 0, sequence: -1, responsesBefore: 0, timer: undefined };
/** If the response to Open Session takes longer, the session sends only one request at a time. */
const SLOW_ROUND_TRIP_MS = 250;
const closeRetry: RetryPolicy = { attempts: 2, firstMs: 400, growth: 1 };

/**
 * An authenticated session with a queue and at most `window` active requests. A retransmission has the same request
 * sequence number and a new session sequence number (IPMI 2.0 §6.12.8). BMCs ignore packets of unknown sessions, so a
 * timeout can mean that the session is lost. If no other response has arrived, the session sends Get Device ID as a
 * probe, and ends if the probe times out too.
 */
export class Session {
  readonly #wire: Wire;
  readonly #established: EstablishedSession;
  readonly #retry: RetryPolicy;
  readonly #maxActiveCalls: number;
  readonly #replayWindow = new SequenceWindow();
  readonly #queue: Call[] = [];
  /** Active calls by request sequence. Not a Map, because V8 retains the old tables of a Map that changes often. */
  readonly #activeCalls = new Array<Call | undefined>(SEQUENCE_COUNT).fill(undefined);
  #activeCount = 0;
  readonly #abortListeners: AbortListener[] = [];
  /** Sequence numbers of retried or aborted requests. Reused as late as possible, as a response may still arrive. */
  readonly #avoidedSequences = new Set<number>();
  #sessionSequence = 0;
  #responseCount = 0;
  #nextSequence = 0;
  #endError: SourceError | undefined;
  #probe: Promise<unknown> | undefined;

  constructor(wire: Wire, established: EstablishedSession, options: { retry: RetryPolicy; window: number }) {
    this.#wire = wire;
    this.#established = established;
    const { roundTripMs } = established;
    this.#retry = { ...options.retry, firstMs: Math.max(options.retry.firstMs, 2 * roundTripMs) };
    this.#maxActiveCalls = roundTripMs > SLOW_ROUND_TRIP_MS ? 1 : options.window;
    wire.listen(
      (datagram) => {
        const dropReason = this.#receive(datagram);
        if (dropReason) wire.drop(dropReason);
      },
      (error) => this.end(error),
    );
  }

  /** The error that ended the session. Undefined while it is open. */
  get endError(): SourceError | undefined {
    return this.#endError;
  }

  /** Returns the data of the response. Rejects with `CompletionError` if the BMC returns an error code. */
  request(request: IpmiRequest, signal: AbortSignal): Promise<Buffer> {
    return this.#enqueue(request, signal, this.#retry, false);
  }

  #enqueue(request: IpmiRequest, signal: AbortSignal, retry: RetryPolicy, isControl: boolean): Promise<Buffer> {
    return new Promise((resolve, reject) => {
      if (this.#endError) return reject(this.#endError);
      if (signal.aborted) return reject(abortError(signal));
      this.#addAbortListener(signal);
      const call: Call = { request, signal, resolve, reject, retry, isControl, ...initialCallState };
      if (isControl) this.#queue.unshift(call);
      else this.#queue.push(call);
      this.#sendQueued();
    });
  }

  /** Sends Close Session, so that the BMC frees the session's slot at once. Then closes the socket. */
  async close(): Promise<void> {
    if (this.#endError) return;
    const request = closeSessionRequest(this.#established.bmcSessionId);
    const closing = this.#enqueue(request, new AbortController().signal, closeRetry, true).catch(() => {});
    for (const call of this.#allCalls()) if (call.request !== request) this.#reject(call, closedError());
    await closing;
    this.end(closedError());
  }

  /** Rejects all calls and closes the socket without a request to the BMC. */
  end(error: SourceError): void {
    if (this.#endError) return;
    this.#endError = error;
    this.#wire.close();
    for (const call of this.#allCalls()) this.#reject(call, error);
  }

  #sendQueued(): void {
    while (!this.#endError && this.#activeCount < this.#maxActiveCalls) {
      const call = this.#queue.shift();
      if (!call) return;
      call.sequence = this.#takeSequence();
      call.responsesBefore = this.#responseCount;
      this.#activeCalls[call.sequence] = call;
      this.#activeCount++;
      this.#sendCall(call);
    }
  }

  #sendCall(call: Call): void {
    if (call.attempts > 0) this.#wire.statistics.retries++;
    this.#send(call.request, call.sequence);
    call.timer = setTimeout(() => this.#onTimeout(call), responseTimeoutMs(call.retry, call.attempts++));
  }

  #send(request: IpmiRequest, sequence: number): void {
    const { bmcSessionId, keys } = this.#established;
    this.#sessionSequence = (this.#sessionSequence % 0xffff_ffff) + 1;
    this.#wire.send(encryptPacket(keys, bmcSessionId, this.#sessionSequence, encodeRequest(request, sequence)));
  }

  #onTimeout(call: Call): void {
    if (mayRetry(call)) {
      this.#sendCall(call);
      return;
    }
    const error = new SourceError(
      'timeout',
      `${formatCommand(call.request)}: no response to ${call.attempts} attempts`,
    );
    if (call.isControl) {
      // The BMC may still receive requests although its responses are lost. Close Session then frees its slot.
      this.#send(closeSessionRequest(this.#established.bmcSessionId), 0);
      this.end(error);
    } else if (this.#responseCount === call.responsesBefore) void this.#rejectAfterProbe(call, error);
    else this.#reject(call, error);
  }

  /** Rejects the call after a probe has shown whether only its response or the whole session was lost. */
  async #rejectAfterProbe(call: Call, error: SourceError): Promise<void> {
    this.#release(call);
    const retry = { ...this.#retry, attempts: 2 };
    this.#probe ??= this.#enqueue(getDeviceId, new AbortController().signal, retry, true)
      .catch(() => undefined)
      .finally(() => {
        this.#probe = undefined;
      });
    await this.#probe;
    call.reject(this.#endError ?? error);
    this.#sendQueued();
  }

  /** Passes the datagram to its call, or returns why it was dropped. */
  #receive(datagram: Buffer): DropReason | undefined {
    const packet = decodeRmcpPlus(datagram);
    if (!packet) return 'malformed';
    const { consoleSessionId, keys } = this.#established;
    // Session id 0 means a duplicate response from the handshake.
    if (packet.sessionId === 0) return 'late';
    if (packet.sessionId !== consoleSessionId) return 'foreign';
    if (!isAuthentic(keys, packet)) return 'forged';
    if (!this.#replayWindow.accept(packet.sessionSequence)) return 'duplicate';
    const message = packet.payloadType === payloadTypes.ipmi ? decryptPacket(keys, packet) : undefined;
    const response = message && decodeResponse(message);
    if (!response) return 'malformed';
    this.#responseCount++;
    const call = this.#activeCalls[response.sequence];
    if (response.netFn - 1 !== call?.request.netFn || response.command !== call.request.command) return 'late';
    this.#settle(call, response.completionCode, response.data);
    return undefined;
  }

  #settle(call: Call, completionCode: number, data: Buffer): void {
    // If the BMC is busy, the running timer retransmits the request.
    const isBusy = completionCode === completionCodes.busy || completionCode === completionCodes.timeout;
    if (isBusy && mayRetry(call)) return;
    if (completionCode !== completionCodes.ok) {
      this.#reject(call, new CompletionError(formatCommand(call.request), completionCode));
      return;
    }
    this.#release(call);
    call.resolve(data);
    this.#sendQueued();
  }

  #reject(call: Call, error: SourceError): void {
    this.#release(call);
    call.reject(error);
    this.#sendQueued();
  }

  #allCalls(): Call[] {
    return [...this.#queue, ...this.#activeCalls.filter((call) => call !== undefined)];
  }

  #release(call: Call): void {
    clearTimeout(call.timer);
    this.#releaseAbortListener(call.signal);
    if (this.#activeCalls[call.sequence] === call) {
      this.#activeCalls[call.sequence] = undefined;
      this.#activeCount--;
      if (call.attempts > 1 || call.signal.aborted) this.#avoidedSequences.add(call.sequence);
    } else {
      const index = this.#queue.indexOf(call);
      if (index >= 0) this.#queue.splice(index, 1);
    }
  }

  /**
   * Uses one listener for all calls with the same signal. Node keeps listeners in a linked list, and a removed listener
   * still points to its successor. With a listener per call, this would retain all later calls until a full GC.
   */
  #addAbortListener(signal: AbortSignal): void {
    const existing = this.#abortListeners.find((listener) => listener.signal === signal);
    if (existing) {
      existing.callCount++;
      return;
    }
    const onAbort = () => {
      for (const call of this.#allCalls()) if (call.signal === signal) this.#reject(call, abortError(signal));
    };
    this.#abortListeners.push({ signal, onAbort, callCount: 1 });
    signal.addEventListener('abort', onAbort, { once: true });
  }

  #releaseAbortListener(signal: AbortSignal): void {
    const index = this.#abortListeners.findIndex((listener) => listener.signal === signal);
    const listener = this.#abortListeners[index];
    if (!listener || --listener.callCount > 0) return;
    this.#abortListeners.splice(index, 1);
    signal.removeEventListener('abort', listener.onAbort);
  }

  /** Returns the next request sequence number that is neither in use nor in `#avoidedSequences`. */
  #takeSequence(): number {
    const avoided = this.#avoidedSequences;
    if (avoided.size >= SEQUENCE_COUNT / 2) avoided.delete(avoided.values().next().value as number);
    while (this.#activeCalls[this.#nextSequence] || avoided.has(this.#nextSequence))
      this.#nextSequence = (this.#nextSequence + 1) % SEQUENCE_COUNT;
    const sequence = this.#nextSequence;
    this.#nextSequence = (sequence + 1) % SEQUENCE_COUNT;
    return sequence;
  }
}

const mayRetry = ({ attempts, request, retry }: Call): boolean =>
  attempts < Math.min(retry.attempts, request.attempts ?? retry.attempts);

const abortError = (signal: AbortSignal): SourceError =>
  new SourceError('timeout', 'request timed out', { cause: signal.reason });

const closedError = (): SourceError => new SourceError('closed', 'the session was closed');
