import { codeOf, OutOfServiceError, SourceError } from '../../../engine/errors.ts';
import { Memo } from '../../../protocols/memo.ts';
import { WARNING_STATUS } from '../../../protocols/vty/codec.ts';
import { type Command, type Daemon, daemons, showVersion, showWatchfrr } from '../../../protocols/vty/commands.ts';
import { firstLine, parseJson } from '../../../protocols/vty/json.ts';
import { maxSafeReplyBytes, OLDEST_SUPPORTED } from '../../../protocols/vty/safety.ts';
import type { Reply, Transport } from '../../../protocols/vty/transport.ts';
import { type Build, isAtLeast } from '../../../protocols/vty/version.ts';

/** How long the replies of expensive commands are cached. */
interface MaxAges {
  /** Slightly less than a minute, so that every fourth scrape at an interval of 15 s refreshes them. */
  readonly defaultMs: number;
  /** Applies while a cheaper command shows that the data have not changed. */
  readonly unchangedMs: number;
}
const MAX_AGES: MaxAges = { defaultMs: 55_000, unchangedMs: 295_000 };
const NO_CACHE: MaxAges = { defaultMs: 0, unchangedMs: 0 };

/** Runs commands on a router over any transport, each at most once per cycle and only if safe in its FRR version. */
export class Router {
  readonly #transport: Transport;
  readonly #replies = new Memo();
  /** Cached data of the current connection to each daemon. A different `Build` object means a new connection. */
  readonly #caches = new Map<Daemon, { readonly build: Build; readonly memo: Memo }>();

  constructor(transport: Transport) {
    this.#transport = transport;
  }

  get maxAges(): MaxAges {
    return this.#transport.runsCommandsTogether ? NO_CACHE : MAX_AGES;
  }

  /** The daemon that shows whether the router is reachable, and its version: zebra, unless its socket is not listed. */
  get mainDaemon(): Daemon {
    return daemons.find((daemon) => daemon !== 'watchfrr' && this.#transport.isConfigured(daemon)) ?? 'watchfrr';
  }

  /**
   * Checks that a daemon works, and returns its version. Skips `show version` if the daemon has answered in this
   * cycle, or if it is already connected and watchfrr reports it as up. watchfrr tests each daemon every five seconds.
   * @throws SourceError
   */
  async checkDaemon(daemon: Daemon, signal: AbortSignal): Promise<Build> {
    const watchdog = await this.readWatchdog(signal);
    const isUp =
      this.#answeredIn(signal).has(daemon) || watchdog?.daemons.some(({ name, up }) => name === daemon && up);
    return isUp ? this.readBuild(daemon, signal) : (await this.#run(showVersion(daemon), signal)).build;
  }

  /** Whether any daemon answers. */
  isReachable(signal: AbortSignal): Promise<boolean> {
    const configured = daemons.filter((daemon) => this.#transport.isConfigured(daemon));
    return Promise.any(configured.map((daemon) => this.checkDaemon(daemon, signal))).then(
      () => true,
      () => false,
    );
  }

  /** Reads slowly changing data once a minute. Data of stopped and restarted daemons are not reused. */
  async readCached<T>(daemon: Daemon, key: string, signal: AbortSignal, read: () => Promise<T>): Promise<T> {
    const { defaultMs } = this.maxAges;
    if (defaultMs === 0) return read();
    const build = await this.checkDaemon(daemon, signal);
    const cache = this.#caches.get(daemon);
    const memo = cache?.build === build ? cache.memo : new Memo();
    this.#caches.set(daemon, { build, memo });
    return memo.read(key, defaultMs, read);
  }

  /** Drops the data that `readCached` has stored under this key. */
  invalidate(daemon: Daemon, key: string): void {
    this.#caches.get(daemon)?.memo.forget(key);
  }

  readBuild(daemon: Daemon, signal: AbortSignal): Promise<Build> {
    return this.#transport.readBuild(daemon, signal).catch((error: unknown) => this.#rethrow(daemon, error, signal));
  }

  /** State of the daemons according to watchfrr; undefined if watchfrr is unreachable. */
  async readWatchdog(signal: AbortSignal): Promise<ReturnType<typeof parseWatchdog> | undefined> {
    if (!this.#transport.isConfigured('watchfrr')) return undefined;
    try {
      return parseWatchdog(await this.readText(showWatchfrr, signal));
    } catch (error) {
      if (['timeout', 'closed'].includes(codeOf(error))) throw error;
      return undefined;
    }
  }

  /** Whether the daemon is configured to run. It may still be down; requests to it then fail. */
  async isEnabled(daemon: Daemon, signal: AbortSignal): Promise<boolean> {
    if (!this.#transport.isConfigured(daemon)) return false;
    const watchdog = await this.readWatchdog(signal);
    return watchdog ? watchdog.daemons.some(({ name }) => name === daemon) : true;
  }

  async supports({ daemon, since }: Command, signal: AbortSignal): Promise<boolean> {
    return since === undefined || isAtLeast((await this.readBuild(daemon, signal)).version, since);
  }

  /**
   * @param expectedBytes estimated size of the reply, for replies that grow with the number of peers or routes
   * @throws SourceError unsupported if this version of FRR cannot send such a large reply safely
   */
  async readJson(command: Command, signal: AbortSignal, expectedBytes = 0): Promise<unknown> {
    const safeBytes = await this.maxReplyBytes(command.daemon, signal);
    if (expectedBytes > safeBytes)
      throw new SourceError(
        'unsupported',
        `${command.text} is skipped: about ${expectedBytes} bytes, and this version of FRR crashes if a client disconnects during a large response`,
      );
    const maxBytes = Math.min(command.maxBytes, safeBytes);
    return parseJson(await this.readText({ ...command, maxBytes }, signal), command.text);
  }

  /**
   * Like `readJson`, for daemons that few routers run; undefined if the daemon does not run. Without watchfrr, a failed
   * connection is the only sign of that.
   */
  async readJsonIfRunning(command: Command, signal: AbortSignal): Promise<unknown> {
    if (!(await this.isEnabled(command.daemon, signal))) return undefined;
    try {
      return await this.readJson(command, signal);
    } catch (error) {
      const isUnreachable = ['connect', 'not_found'].includes(codeOf(error));
      if (!isUnreachable || (await this.readWatchdog(signal))) throw error;
      // If the main daemon does not answer either, the whole router is unreachable.
      await this.checkDaemon(this.mainDaemon, signal);
      return undefined;
    }
  }

  /** Maximum reply size that is safe for this version of the daemon. */
  async maxReplyBytes(daemon: Daemon, signal: AbortSignal): Promise<number> {
    return maxSafeReplyBytes((await this.readBuild(daemon, signal)).version);
  }

  async readText(command: Command, signal: AbortSignal): Promise<string> {
    return (await this.#run(command, signal)).text;
  }

  close(): Promise<void> {
    return this.#transport.close();
  }

  /** A daemon that watchfrr reports as down has lost its sessions and routes. */
  async #rethrow(daemon: Daemon, error: unknown, signal: AbortSignal): Promise<never> {
    const mayBeDown = daemon !== 'watchfrr' && !['timeout', 'closed', 'auth', 'tls'].includes(codeOf(error));
    const watchdog = mayBeDown ? await this.readWatchdog(signal).catch(() => undefined) : undefined;
    throw watchdog?.daemons.some(({ name, up }) => name === daemon && !up) ? new OutOfServiceError(error) : error;
  }

  #answeredIn(cycle: AbortSignal): Set<Daemon> {
    return this.#replies.perCycle(cycle, 'answered', () => new Set());
  }

  /** Runs a command, unless it has already run in this cycle. */
  #run(command: Command, signal: AbortSignal): Promise<Reply> {
    const answered = this.#answeredIn(signal);
    return this.#replies.perCycle(signal, `${command.daemon} ${command.text}`, async () => {
      const { name, version } = await this.readBuild(command.daemon, signal);
      if (!isAtLeast(version, OLDEST_SUPPORTED))
        throw new SourceError('unsupported', `FRR ${name} is too old: rackwatch requires 7.5 or later`);
      const reply = await this.#transport
        .run(command, signal)
        .catch((error: unknown) => this.#rethrow(command.daemon, error, signal));
      if (reply.status > WARNING_STATUS)
        throw new SourceError('unsupported', `FRR ${name} does not support ${command.text}: ${firstLine(reply.text)}`);
      answered.add(command.daemon);
      return reply;
    });
  }
}

/**
 * Parses `show watchfrr`, which has no JSON output. The text lists settings (`NAME: VALUE`), then a line for each
 * daemon with its name and state: `Up`, `Down`, `Unresponsive` or `Connect`. `Up/Ignoring Timeout` counts as up.
 * @throws SourceError protocol
 */
export function parseWatchdog(text: string) {
  const lines = text.matchAll(/^ {2}([a-z][a-z0-9-]*) +([A-Z][A-Za-z]*)/gm);
  const daemons = Array.from(lines, ([, name = '', state]) => ({ name, up: state === 'Up' }));
  // An empty list would mean that no daemon is configured.
  if (daemons.length === 0) throw new SourceError('protocol', `watchfrr reports no daemon: ${firstLine(text)}`);
  const readingFlag = /^ ?Reading Configuration: (\S+)/m.exec(text)?.[1];
  return {
    daemons,
    /** Whether a daemon is currently reading its configuration (FRR 10 and later). */
    readingConfiguration: readingFlag === undefined ? undefined : readingFlag !== 'no',
  };
}
