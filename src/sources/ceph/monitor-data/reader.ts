import type { Clock } from '../../../engine/clock.ts';
import { codeOf, SourceError } from '../../../engine/errors.ts';
import { formatAddress, v2AddressesOf } from '../../../protocols/ceph/monitor/address.ts';
import type { Monitor } from '../../../protocols/ceph/monitor/probe.ts';
import { MonitorClient } from '../../../protocols/ceph-monitor/client.ts';
import { type ReadCommandName, readCommands } from '../../../protocols/ceph-monitor/commands.ts';
import { readKeyring } from '../../../protocols/ceph-monitor/key.ts';
import { readText } from '../../../protocols/text-file.ts';
import { withTimeout } from '../../../protocols/with-timeout.ts';
import type { CephSettings } from '../config.ts';

type Answers = { readonly [K in ReadCommandName]?: ReturnType<(typeof readCommands)[K]['decode']> };

/** Responses of a monitor in one cycle. */
export interface MonitorData {
  readonly answers: Answers;
  /** Errors of the commands that failed. */
  readonly failures: ReadonlyMap<ReadCommandName, unknown>;
  /** Optional commands that the key does not allow. */
  readonly refused: readonly ReadCommandName[];
}

const MAX_ANSWER_BYTES = 64 * 1024 * 1024;
/** Monitors close connections that are idle for five minutes. */
const KEEPALIVE_MS = 10_000;
const IDLE_TIMEOUT_MS = 30_000;
/** If a login takes longer than this, the next monitor is tried in parallel. */
const HEDGE_MS = 500;
/** Cache time for the responses of commands that are marked `stable`. */
const STABLE_CACHE_MS = 60_000;
/** The monitors write each refusal to their audit log. */
const REFUSAL_CACHE_MS = 600_000;
/** Command timeouts as fractions of the cycle's timeout, so that a hanging manager does not delay the cycle. */
const MONITOR_TIMEOUT_SHARE = 0.6;
const MANAGER_TIMEOUT_SHARE = 0.4;

/** Returns undefined if `monitor_keyring` is not set. */
export function openMonitorClient(
  { monitor_keyring: keyring, monitor_user: user, monitor_modes: modes, timeout }: CephSettings,
  monitors: readonly Monitor[],
  { monotonic: now }: Clock,
): MonitorClient | undefined {
  if (keyring === undefined) return undefined;
  const addresses = monitors.flatMap((monitor) => v2AddressesOf(monitor.addresses));
  return new MonitorClient({
    endpoints: [...new Map(addresses.map((address) => [formatAddress(address), address])).values()],
    credentials: () => ({ entity: user, key: readKeyring(readKeyringFile(keyring), user) }),
    modes,
    loginTimeoutMs: timeout,
    hedgeMs: HEDGE_MS,
    maxFrameBytes: MAX_ANSWER_BYTES,
    keepaliveMs: KEEPALIVE_MS,
    silenceMs: IDLE_TIMEOUT_MS,
    now,
  });
}

function readKeyringFile(path: string): string {
  try {
    return readText(path);
  } catch (error) {
    throw new SourceError('not_found', `${path}: the keyring cannot be read`, { cause: error });
  }
}

/** Reads all data from the monitors once per cycle. */
export class MonitorReader {
  readonly #client: MonitorClient;
  readonly #timeoutMs: number;
  readonly #now: () => number;
  readonly #stableAnswers = new Map<ReadCommandName, { readonly atMs: number; readonly answer: unknown }>();
  readonly #refusedAtMs = new Map<ReadCommandName, number>();

  /** @param timeoutMs timeout of a cycle */
  constructor(client: MonitorClient, timeoutMs: number, now: () => number) {
    this.#client = client;
    this.#timeoutMs = timeoutMs;
    this.#now = now;
  }

  /** Never rejects: errors are part of the result. */
  async read(signal: AbortSignal): Promise<MonitorData> {
    const signalFor = (share: number) => withTimeout(signal, Math.floor(this.#timeoutMs * share));
    const [monitorSignal, managerSignal] = [signalFor(MONITOR_TIMEOUT_SHARE), signalFor(MANAGER_TIMEOUT_SHARE)];
    const answers: Record<string, unknown> = {};
    const failures = new Map<ReadCommandName, unknown>();
    await Promise.all(
      (Object.keys(readCommands) as ReadCommandName[]).map(async (name) => {
        if (this.#now() - (this.#refusedAtMs.get(name) ?? Number.NEGATIVE_INFINITY) < REFUSAL_CACHE_MS) return;
        try {
          answers[name] = await this.#run(name, 'manager' in readCommands[name] ? managerSignal : monitorSignal);
          this.#refusedAtMs.delete(name);
        } catch (error) {
          if ('optional' in readCommands[name] && codeOf(error) === 'forbidden')
            this.#refusedAtMs.set(name, this.#now());
          else failures.set(name, error);
        }
      }),
    );
    const { quorum } = answers as Answers;
    // The connected monitor sees no majority, but the others may have a quorum without it.
    if (quorum && quorum.members.length <= quorum.mons.length / 2) this.#client.switchMonitor('not in a quorum');
    return { answers, failures, refused: [...this.#refusedAtMs.keys()] };
  }

  close(): Promise<void> {
    return this.#client.close();
  }

  async #run(name: ReadCommandName, signal: AbortSignal): Promise<unknown> {
    const cached = this.#stableAnswers.get(name);
    if (cached && this.#now() - cached.atMs < STABLE_CACHE_MS) return cached.answer;
    const answer = decode(name, await this.#client.run(name, signal));
    if ('stable' in readCommands[name]) this.#stableAnswers.set(name, { atMs: this.#now(), answer });
    return answer;
  }
}

function decode(name: ReadCommandName, answer: unknown): unknown {
  try {
    return readCommands[name].decode(answer);
  } catch (error) {
    if (error instanceof SourceError) throw error;
    throw new SourceError('protocol', `${readCommands[name].prefix}: unexpected response format`, { cause: error });
  }
}
