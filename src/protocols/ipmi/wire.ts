import type { Clock } from '../../engine/clock.ts';
import { SourceError } from '../../engine/errors.ts';
import type { DatagramTransport, OpenTransport } from './transport.ts';

/** Totals since the client was created. */
export const newStatistics = () => ({
  sent: 0,
  received: 0,
  retries: 0,
  sessions: 0,
  /** Dropped datagrams by reason. `foreign`: wrong session id. `late`: matches no pending request. */
  dropped: { malformed: 0, foreign: 0, forged: 0, duplicate: 0, late: 0 },
});

export type WireStatistics = ReturnType<typeof newStatistics>;
export type DropReason = keyof WireStatistics['dropped'];

/** Number of attempts, timeout of the first attempt, and factor by which each further timeout grows. */
export interface RetryPolicy {
  readonly attempts: number;
  readonly firstMs: number;
  readonly growth: number;
}

export const defaultRetry: RetryPolicy = { attempts: 5, firstMs: 500, growth: 1.5 };

export const responseTimeoutMs = ({ firstMs, growth }: RetryPolicy, attempt: number): number =>
  firstMs * growth ** attempt;

/** Returns the result for a matching datagram, otherwise the reason to drop it. */
export type Matcher<T> = (datagram: Buffer) => { readonly result: T } | DropReason;

export interface ExchangeResult<T> {
  readonly result: T;
  /** Time from the first attempt to the response. The handshake uses it as the round-trip time. */
  readonly tookMs: number;
}

/** UDP connection to a BMC, with traffic counters. It passes datagrams first to the handshake, then to the session. */
export class Wire {
  readonly statistics: WireStatistics;
  #transport: DatagramTransport | undefined;
  #onDatagram: (datagram: Buffer) => void = () => this.drop('late');
  #onError: (error: SourceError) => void = () => {};
  readonly #clock: Clock;

  private constructor(statistics: WireStatistics, clock: Clock) {
    this.statistics = statistics;
    this.#clock = clock;
  }

  static async open(openTransport: OpenTransport, statistics: WireStatistics, clock: Clock): Promise<Wire> {
    const wire = new Wire(statistics, clock);
    wire.#transport = await openTransport({
      datagram: (datagram) => {
        statistics.received++;
        wire.#onDatagram(datagram);
      },
      failure: (error) => wire.#onError(new SourceError('connect', 'the address rejects datagrams', { cause: error })),
    });
    return wire;
  }

  listen(onDatagram: (datagram: Buffer) => void, onError: (error: SourceError) => void): void {
    this.#onDatagram = onDatagram;
    this.#onError = onError;
  }

  send(datagram: Buffer): void {
    this.statistics.sent++;
    this.#transport?.send(datagram);
  }

  drop(reason: DropReason): void {
    this.statistics.dropped[reason]++;
  }

  /**
   * Retransmits the datagram until `matcher` accepts a response. Only one exchange may run at a time.
   * @param name name of the request in error messages
   */
  exchange<T>(
    name: string,
    datagram: Buffer,
    matcher: Matcher<T>,
    retry: RetryPolicy,
    signal: AbortSignal,
  ): Promise<ExchangeResult<T>> {
    return new Promise<ExchangeResult<T>>((resolve, reject) => {
      const startedAt = this.#clock.monotonic();
      let timer: NodeJS.Timeout | undefined;
      const stop = () => {
        clearTimeout(timer);
        signal.removeEventListener('abort', onAbort);
        this.listen(
          () => this.drop('late'),
          () => {},
        );
      };
      const fail = (error: SourceError) => {
        stop();
        reject(error);
      };
      const onAbort = () => fail(new SourceError('closed', `${name} was aborted`));
      const send = (attempt: number) => {
        const countText = attempt === 1 ? '1 attempt' : `${attempt} attempts`;
        if (attempt === retry.attempts) return fail(new SourceError('timeout', `${name}: no response to ${countText}`));
        if (attempt > 0) this.statistics.retries++;
        this.send(datagram);
        timer = setTimeout(send, responseTimeoutMs(retry, attempt), attempt + 1);
      };
      if (signal.aborted) return onAbort();
      signal.addEventListener('abort', onAbort, { once: true });
      this.listen((response) => {
        const match = matcher(response);
        if (typeof match === 'string') return this.drop(match);
        stop();
        resolve({ result: match.result, tookMs: this.#clock.monotonic() - startedAt });
      }, fail);
      send(0);
    });
  }

  close(): void {
    this.#transport?.close();
    this.#transport = undefined;
  }
}
