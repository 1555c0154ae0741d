import { connect } from 'node:net';
import { delay } from '../../../engine/clock.ts';
import { withTimeout } from '../../with-timeout.ts';
import type { MonitorAddress } from './address.ts';
import { decodeBanner } from './banner.ts';

export interface Monitor {
  /** Configured name or address. */
  readonly label: string;
  readonly addresses: readonly MonitorAddress[];
}

export interface ProbedMonitor {
  readonly monitor: Monitor;
  /** One entry for each of `monitor.addresses`, in the same order. */
  readonly reachable: readonly boolean[];
  /** Whether the probe of any address has ended without an answer or a refusal. */
  readonly hasTimedOut?: boolean;
  /** All IP addresses at which the monitor has answered, for comparison with the addresses that the cluster reports. */
  readonly resolvedAddresses: readonly string[];
}

/**
 * Monitors answer in milliseconds, or seconds on a bad network. If a monitor is suspended, the kernel accepts
 * the connection, but no banner arrives.
 */
const TIMEOUT_MS = 4000;

/** If a monitor has not answered after this time, the others are probed as well. */
const HEDGE_MS = 300;

/**
 * Probes monitors, opening as few connections as possible. While all monitors are reachable, each cycle probes one
 * working address, taking the monitors in turn. So the loss of two out of three monitors is detected within two cycles.
 * Addresses that failed in the last cycle are always probed. If the probe of the working address fails, all addresses
 * are probed, in every cycle until all monitors are reachable again.
 */
export class MonitorProbe {
  readonly #monitors: readonly Monitor[];
  /** All addresses, interleaved: the first address of each monitor, then the second of each. */
  readonly #addresses: readonly MonitorAddress[];
  readonly #reachable = new Map<MonitorAddress, boolean>();
  readonly #resolvedAddresses = new Map<MonitorAddress, string>();
  /** Working addresses in the order in which they will be probed; empty while a monitor is unreachable. */
  #queue: readonly MonitorAddress[] = [];

  constructor(monitors: readonly Monitor[]) {
    this.#monitors = monitors;
    this.#addresses = monitors
      .flatMap(({ addresses }) => addresses.map((address, index) => ({ address, index })))
      .sort((a, b) => a.index - b.index)
      .map(({ address }) => address);
  }

  /** Returns the latest result of each address. Never rejects. */
  async run(signal: AbortSignal): Promise<readonly ProbedMonitor[]> {
    const deadline = withTimeout(signal, TIMEOUT_MS);
    const timedOut = new Set<MonitorAddress>();
    const probe = async (address: MonitorAddress) => {
      const isReachable = await probeBanner(address, deadline, (ip) => this.#resolvedAddresses.set(address, ip));
      this.#reachable.set(address, isReachable);
      if (!isReachable && deadline.aborted) timedOut.add(address);
      return isReachable;
    };
    const [next, ...others] = this.#queue;
    const probes = this.#addresses.filter((address) => !this.#queue.includes(address)).map(probe);
    if (next) {
      const firstProbe = probe(next);
      probes.push(firstProbe);
      const isReachable = await Promise.race([firstProbe, delay(HEDGE_MS).then(() => false)]);
      if (!isReachable) probes.push(...others.map(probe));
    }
    await Promise.all(probes);
    this.#queue = this.#queueAfter(next);
    return this.#monitors.map((monitor) => ({
      monitor,
      reachable: monitor.addresses.map(this.#isReachable),
      hasTimedOut: monitor.addresses.some((address) => timedOut.has(address)),
      resolvedAddresses: monitor.addresses.flatMap((address) => this.#resolvedAddresses.get(address) ?? []),
    }));
  }

  #queueAfter(last: MonitorAddress | undefined): readonly MonitorAddress[] {
    if (!this.#monitors.every(({ addresses }) => addresses.some(this.#isReachable))) return [];
    const start = last ? this.#addresses.indexOf(last) + 1 : 0;
    return [...this.#addresses.slice(start), ...this.#addresses.slice(0, start)].filter(this.#isReachable);
  }

  readonly #isReachable = (address: MonitorAddress): boolean => this.#reachable.get(address) ?? false;
}

async function probeBanner(
  { host, port, messenger }: MonitorAddress,
  signal: AbortSignal,
  onResolved: (ipAddress: string) => void,
): Promise<boolean> {
  let bytes: Buffer = Buffer.alloc(0);
  try {
    // Node opens a connection even if the signal has already aborted.
    signal.throwIfAborted();
    const socket = connect({ host, port, signal });
    for await (const chunk of socket) {
      bytes = Buffer.concat([bytes, chunk]);
      const received = decodeBanner(bytes);
      if (received === undefined) continue;
      const isExpected = messenger ? received === messenger : received !== 'unknown';
      if (isExpected && socket.remoteAddress !== undefined) onResolved(socket.remoteAddress);
      return isExpected;
    }
  } catch {
    // The connection failed or timed out.
  }
  return false;
}
