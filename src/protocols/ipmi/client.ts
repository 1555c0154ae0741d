import { setMaxListeners } from 'node:events';
import { raceAbort } from '../../engine/abort.ts';
import { type Clock, systemClock } from '../../engine/clock.ts';
import { SourceError } from '../../engine/errors.ts';
import { LoginGuard } from '../login-guard.ts';
import { type CipherSuite, type CipherSuiteId, cipherSuites, suitesByStrength } from './cipher-suite.ts';
import { getDeviceId } from './device-id.ts';
import { readCipherSuites, supportsIpmi2 } from './discovery.ts';
import { type Credentials, type EstablishedSession, establishSession, privilegeLevels } from './handshake.ts';
import { type IpmiRequest, netFns } from './message.ts';
import { Session } from './session.ts';
import { CompletionError } from './status.ts';
import type { OpenTransport } from './transport.ts';
import { defaultRetry, newStatistics, type RetryPolicy, Wire, type WireStatistics } from './wire.ts';

export interface IpmiClientOptions {
  readonly transport: OpenTransport;
  readonly credentials: Credentials;
  /** Id of a cipher suite, or `auto` for the strongest suite that the BMC supports. */
  readonly cipherSuite?: CipherSuiteId | 'auto' | undefined;
  /**
   * What to do with an idle session: `keep` sends a request every 20 s to keep it open, `close` closes it after two
   * seconds. Default: `close`.
   */
  readonly idle?: 'keep' | 'close' | undefined;
  /** Maximum number of requests in flight, 1 to 8. Default: 4. */
  readonly window?: number | undefined;
  readonly retry?: RetryPolicy | undefined;
  readonly clock?: Clock | undefined;
}

const KEEP_ALIVE_INTERVAL_MS = 20_000;
/** With `idle: 'keep'`, an unused session is still closed after this time. */
const MAX_KEEP_ALIVE_MS = 600_000;
const MAX_IDLE_MS = 2_000;
/** BMCs close a session after 60 s ± 3 s without a request (IPMI 2.0 §6.12.15). */
const SESSION_TIMEOUT_MS = 57_000;
const SET_SESSION_PRIVILEGE = 0x3b;
const discoveryRetry: RetryPolicy = { attempts: 2, firstMs: 400, growth: 2 };

/**
 * IPMI 2.0 client for one BMC. It has at most one session, which the first request opens. A request is retried once in
 * a new session if the old session was lost.
 */
export class IpmiClient {
  readonly statistics: WireStatistics = newStatistics();
  readonly #options: IpmiClientOptions;
  readonly #retry: RetryPolicy;
  readonly #clock: Clock;
  readonly #loginGuard: LoginGuard;
  readonly #shutdown = new AbortController();
  #session: Session | undefined;
  #pendingSession: Promise<Session> | undefined;
  #pendingClose: Promise<void> | undefined;
  #suites: readonly CipherSuite[] | undefined;
  #idleTimer: NodeJS.Timeout | undefined;
  #activeRequests = 0;
  #lastRequestAt = 0;
  #lastTrafficAt = 0;

  constructor(options: IpmiClientOptions) {
    this.#options = options;
    this.#retry = options.retry ?? defaultRetry;
    this.#clock = options.clock ?? systemClock;
    this.#loginGuard = new LoginGuard(this.#clock);
  }

  /**
   * Returns the data of the response. Rejects with `CompletionError` if the BMC returns an error code, otherwise with a
   * `SourceError`: `auth`, `forbidden`, `connect`, `timeout`, `unavailable`, `unsupported`, `closed`.
   */
  async request(request: IpmiRequest, signal: AbortSignal): Promise<Buffer> {
    // Many listeners on one signal are intended; Node would warn of a leak.
    setMaxListeners(0, signal);
    this.#activeRequests++;
    clearTimeout(this.#idleTimer);
    try {
      const wasOpen = this.isOpen;
      const session = await this.#getSession(signal);
      try {
        return await session.request(request, signal);
      } catch (error) {
        if (!wasOpen || !session.endError || signal.aborted || this.#shutdown.signal.aborted) throw error;
        return await (await this.#getSession(signal)).request(request, signal);
      }
    } finally {
      this.#lastTrafficAt = this.#lastRequestAt = this.#clock.monotonic();
      if (--this.#activeRequests === 0) this.#startIdleTimer();
    }
  }

  /** Ends the pause after rejected logins, so that the next request tries again. */
  retryLogin(): void {
    this.#loginGuard.endPause();
  }

  /** Whether the client has a session that has not ended. */
  get isOpen(): boolean {
    return this.#session !== undefined && !this.#session.endError;
  }

  /** Number of opened sessions. If it changes, the BMC may have restarted, so volatile settings must be read again. */
  get sessionCount(): number {
    return this.statistics.sessions;
  }

  /** Closes the session and the socket, and stops the timers. Pending requests are rejected with `closed`. */
  async close(): Promise<void> {
    this.#shutdown.abort();
    clearTimeout(this.#idleTimer);
    await this.#pendingSession?.catch(() => {});
    await this.#pendingClose;
    await this.#session?.close();
  }

  #getSession(signal: AbortSignal): Promise<Session> {
    if (this.#shutdown.signal.aborted) return Promise.reject(new SourceError('closed', 'the client was closed'));
    const session = this.#session;
    if (session && !session.endError) {
      if (this.#clock.monotonic() - this.#lastTrafficAt < SESSION_TIMEOUT_MS) return Promise.resolve(session);
      session.end(new SourceError('closed', 'the BMC has closed the session'));
    }
    this.#pendingSession ??= this.#openSession().finally(() => {
      this.#pendingSession = undefined;
    });
    return raceAbort(
      this.#pendingSession,
      signal,
      () => new SourceError('timeout', 'timed out while opening a session', { cause: signal.reason }),
    );
  }

  /** Uses its own timeouts instead of the caller's signal, because other requests may wait for the same session. */
  async #openSession(): Promise<Session> {
    await this.#pendingClose;
    this.#loginGuard.throwIfPaused();
    const signal = this.#shutdown.signal;
    const wire = await Wire.open(this.#options.transport, this.statistics, this.#clock);
    try {
      this.#suites ??= await this.#chooseSuites(wire, signal);
      for (const suite of this.#suites) {
        const established = await this.#establish(wire, suite, signal);
        if (!established) continue;
        this.#suites = [suite];
        this.#loginGuard.recordSuccess();
        return await this.#startSession(wire, established, signal);
      }
      this.#suites = undefined;
      throw new SourceError('unsupported', 'the BMC offers neither cipher suite 3 nor 17, or not the one configured');
    } catch (error) {
      wire.close();
      if (error instanceof SourceError && error.code === 'auth') this.#loginGuard.recordRejection(error);
      throw error;
    }
  }

  /** A session always starts at the privilege level USER. A higher level must be requested (IPMI 2.0 §22.18). */
  async #startSession(wire: Wire, established: EstablishedSession, signal: AbortSignal): Promise<Session> {
    const { credentials, window = 4 } = this.#options;
    const session = new Session(wire, established, { retry: this.#retry, window });
    const privilege = privilegeLevels[credentials.privilege];
    try {
      if (privilege > privilegeLevels.user)
        await session.request({ netFn: netFns.app, command: SET_SESSION_PRIVILEGE, data: [privilege] }, signal);
    } catch (error) {
      await session.close();
      if (!(error instanceof CompletionError)) throw error;
      const advice = 'increase the limit of the user on the LAN channel, or configure a lower privilege';
      throw new SourceError('forbidden', `the BMC denies the privilege level ${credentials.privilege}: ${advice}`, {
        cause: error,
      });
    }
    this.#session = session;
    this.statistics.sessions++;
    this.#lastTrafficAt = this.#clock.monotonic();
    return session;
  }

  async #establish(wire: Wire, suite: CipherSuite, signal: AbortSignal): Promise<EstablishedSession | undefined> {
    const { cipherSuite = 'auto', credentials } = this.#options;
    const options = { wire, retry: this.#retry, signal, acceptsOtherSuite: cipherSuite === 'auto' };
    try {
      return await establishSession(options, credentials, suite);
    } catch (error) {
      const isTimeout = error instanceof SourceError && error.code === 'timeout' && !signal.aborted;
      if (isTimeout && (await supportsIpmi2(wire, discoveryRetry, signal)) === false)
        throw new SourceError('unsupported', 'the BMC only supports IPMI 1.5; 2.0 is required', { cause: error });
      throw error;
    }
  }

  async #chooseSuites(wire: Wire, signal: AbortSignal): Promise<readonly CipherSuite[]> {
    const { cipherSuite = 'auto' } = this.#options;
    if (cipherSuite !== 'auto') return [cipherSuites[cipherSuite]];
    const offered = await readCipherSuites(wire, discoveryRetry, signal);
    return offered.length > 0 ? offered : suitesByStrength;
  }

  #startIdleTimer(): void {
    if (this.#shutdown.signal.aborted || !this.isOpen) return;
    const keepAlive = this.#options.idle === 'keep';
    clearTimeout(this.#idleTimer);
    this.#idleTimer = setTimeout(() => void this.#onIdle(keepAlive), keepAlive ? KEEP_ALIVE_INTERVAL_MS : MAX_IDLE_MS);
    this.#idleTimer.unref();
  }

  async #onIdle(keepAlive: boolean): Promise<void> {
    const session = this.#session;
    if (!session || session.endError || this.#activeRequests > 0) return;
    if (!keepAlive || this.#clock.monotonic() - this.#lastRequestAt > MAX_KEEP_ALIVE_MS) {
      this.#session = undefined;
      this.#pendingClose = session.close();
      return;
    }
    try {
      await session.request(getDeviceId, this.#shutdown.signal);
      this.#lastTrafficAt = this.#clock.monotonic();
    } catch {
      // The next request detects the lost session and opens a new one.
    }
    if (this.#activeRequests === 0) this.#startIdleTimer();
  }
}
