import { randomBytes, randomInt } from 'node:crypto';
import { SourceError } from '../../engine/errors.ts';
import { parseJson } from '../json.ts';
import { withTimeout } from '../with-timeout.ts';
import type { Identity } from './cephx.ts';
import type { Command, CommandArguments } from './commands.ts';
import { encodeCommand, type ReadCommandName, readCommands } from './commands.ts';
import { FrameStream } from './frame-stream.ts';
import type { Mode } from './handshake.ts';
import { hunt } from './hunt.ts';
import { type Credentials, login } from './login.ts';
import { Session } from './session.ts';
import { dialTcp, formatEndpoint, type MonitorEndpoint } from './transport.ts';

export interface MonitorClientOptions {
  readonly endpoints: readonly MonitorEndpoint[];
  /** Called at every login, so that keys can be rotated. */
  readonly credentials: () => Credentials;
  readonly modes: readonly Mode[];
  /** Covers connecting and logging in. */
  readonly loginTimeoutMs: number;
  /** If a login takes longer than this, the next monitor is tried in parallel. */
  readonly hedgeMs: number;
  readonly maxFrameBytes: number;
  readonly keepaliveMs: number;
  readonly silenceMs: number;
  /** Monotonic clock in milliseconds. */
  readonly now: () => number;
}

/** Fraction of a ticket's lifetime after which the client logs in again, while the old ticket is still valid. */
const RENEW_AFTER_FRACTION = 0.75;
const EACCES = -13;

interface OpenSession {
  readonly session: Session;
  readonly endpoint: MonitorEndpoint;
  readonly mode: Mode;
  readonly renewAtMs: number;
}

/** Sends commands to the monitors of a cluster, over a session to one of them. Fails over if the session is lost. */
export class MonitorClient {
  readonly #options: MonitorClientOptions;
  #openSession: OpenSession | undefined;
  #pendingSession: Promise<OpenSession> | undefined;
  #identity: Identity | undefined;
  /** Index of the monitor to try first. */
  #firstIndex: number;
  #closed = false;

  constructor(options: MonitorClientOptions) {
    this.#options = options;
    this.#firstIndex = randomInt(Math.max(1, options.endpoints.length));
  }

  /** Monitor and encryption mode of the current session. */
  get current(): { readonly endpoint: string; readonly mode: Mode } | undefined {
    return this.#openSession?.session.isOpen
      ? { endpoint: formatEndpoint(this.#openSession.endpoint), mode: this.#openSession.mode }
      : undefined;
  }

  /**
   * Returns the parsed response. Fails at once if the same command timed out earlier and is still pending.
   * @throws SourceError `forbidden` if the key does not allow the command, `timeout`, `unavailable`, `protocol`, or the
   * error of `connect`
   */
  async run(name: ReadCommandName, signal: AbortSignal, args?: CommandArguments): Promise<unknown> {
    return parseOutput(await this.send(readCommands[name], signal, args));
  }

  /** Like `run`, but does not parse the response. */
  async send(request: Command, signal: AbortSignal, args?: CommandArguments): Promise<Buffer> {
    const { prefix } = request;
    const { session } = await this.connect(signal);
    const command = encodeCommand(request, args);
    if (session.isStuck(command)) throw new SourceError('timeout', 'no manager has answered the previous request yet');
    const { code, status, output } = await session.run(command, signal);
    if (code === EACCES) throw new SourceError('forbidden', `the key does not allow "${prefix}"`);
    if (code !== 0) throw new SourceError('unavailable', `error ${code} ${status.slice(0, 200)}`.trim());
    return output;
  }

  /** Ends the session, so that the next command uses another monitor. */
  switchMonitor(reason: string): void {
    if (!this.#openSession) return;
    this.#firstIndex = this.#options.endpoints.indexOf(this.#openSession.endpoint) + 1;
    this.#openSession.session.close(new SourceError('unavailable', reason));
    this.#openSession = undefined;
  }

  async close(): Promise<void> {
    this.#closed = true;
    const pending = await this.#pendingSession?.catch(() => undefined);
    this.#openSession?.session.close();
    pending?.session.close();
    this.#openSession = undefined;
  }

  /**
   * Opens a session if necessary. Concurrent calls share one attempt.
   * @throws SourceError if all monitors fail. Errors such as `auth` take priority over `connect`.
   */
  async connect(signal: AbortSignal): Promise<OpenSession> {
    const existing = this.#openSession?.session.isOpen ? this.#openSession : undefined;
    if (existing && this.#options.now() < existing.renewAtMs) return existing;
    if (this.#closed) throw new SourceError('closed', 'the client was closed');
    this.#pendingSession ??= this.#openNewSession(signal, existing).finally(() => {
      this.#pendingSession = undefined;
    });
    return this.#pendingSession;
  }

  /** @param expiring session with an expiring ticket, kept if no other can be opened */
  async #openNewSession(signal: AbortSignal, expiring: OpenSession | undefined): Promise<OpenSession> {
    const { endpoints, hedgeMs } = this.#options;
    const start = this.#openSession && !expiring ? endpoints.indexOf(this.#openSession.endpoint) + 1 : this.#firstIndex;
    const attempts = [...endpoints.slice(start), ...endpoints.slice(0, start)].map(
      (endpoint) => (attemptSignal: AbortSignal) => this.#login(endpoint, attemptSignal),
    );
    try {
      const winner = await hunt(attempts, hedgeMs, signal);
      expiring?.session.close();
      this.#openSession = winner;
      this.#firstIndex = endpoints.indexOf(winner.endpoint);
      this.#identity = winner.session.identity;
      if (this.#closed) winner.session.close();
      return winner;
    } catch (error) {
      if (expiring?.session.isOpen) return expiring;
      throw error;
    }
  }

  async #login(endpoint: MonitorEndpoint, signal: AbortSignal): Promise<OpenSession> {
    try {
      return await this.#loginAs(this.#identity, endpoint, signal);
    } catch (error) {
      // The ticket may have expired. Without a ticket, the monitor assigns a new global id.
      if (!this.#identity || (error as SourceError).code !== 'auth') throw error;
      this.#identity = undefined;
      return this.#loginAs(undefined, endpoint, signal);
    }
  }

  async #loginAs(previous: Identity | undefined, endpoint: MonitorEndpoint, signal: AbortSignal): Promise<OpenSession> {
    const { loginTimeoutMs, modes, maxFrameBytes, now } = this.#options;
    const credentials = this.#options.credentials();
    const deadline = withTimeout(signal, loginTimeoutMs);
    const target = await dialTcp(endpoint, deadline);
    const frames = new FrameStream(target.stream);
    const onAbort = () => frames.end(new SourceError('timeout', 'login timed out'));
    deadline.addEventListener('abort', onAbort, { once: true });
    try {
      const options = { credentials, previous, modes, target, maxFrameBytes, random: randomBytes };
      const { identity, mode } = await login(frames, options);
      const session = new Session(frames, identity, this.#options);
      return { session, endpoint, mode, renewAtMs: now() + identity.validSeconds * 1000 * RENEW_AFTER_FRACTION };
    } catch (error) {
      frames.end(error as SourceError);
      throw prefixWithEndpoint(error, endpoint);
    } finally {
      deadline.removeEventListener('abort', onAbort);
    }
  }
}

function prefixWithEndpoint(error: unknown, endpoint: MonitorEndpoint): unknown {
  if (!(error instanceof SourceError)) return error;
  return new SourceError(error.code, `${formatEndpoint(endpoint)}: ${error.message}`, { cause: error.cause });
}

function parseOutput(output: Buffer): unknown {
  const text = output.toString('utf8');
  try {
    return parseJson(text);
  } catch (error) {
    if (error instanceof SourceError) throw error;
    try {
      // Ceph writes the result of a division by zero as nan or inf, which is invalid in JSON.
      return JSON.parse(text.replaceAll(/":\s*-?(?:nan|inf)\b/g, '":null'));
    } catch {
      throw new SourceError('protocol', 'the response is not JSON', { cause: error });
    }
  }
}
