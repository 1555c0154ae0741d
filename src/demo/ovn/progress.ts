import { members } from '../rack.ts';
import type { RackState } from '../state.ts';

/** Interval of LXD's northbound writes, before it is divided by `state.speed`. Every write increments `nb_cfg`. */
const CHANGE_INTERVAL_MS = 97_000;
const FIRST_CFG = 4711;
/** Time that ovn-northd needs to process a change. */
const NORTHD_LATENCY_MS = 64;

export interface Progress {
  /** Sequence number of the configuration, `nb_cfg`. */
  readonly cfg: number;
  /** Time at which this number was reached, in milliseconds since the epoch. */
  readonly at: number;
}

/**
 * Computes the `nb_cfg` that each database and chassis has reached, based on the clock, faults and outages. Incus never
 * increments it.
 */
export class ProgressClock {
  readonly #state: RackState;
  readonly #startedAt: number;
  readonly #changeIntervalMs: number;
  /** Time at which a controller or northd was first seen stuck. */
  readonly #stuckSince = new Map<string, number>();

  constructor(state: RackState) {
    this.#state = state;
    this.#changeIntervalMs = CHANGE_INTERVAL_MS / state.speed;
    this.#startedAt = state.clock.now() - 40 * this.#changeIntervalMs;
  }

  get northbound(): Progress {
    return this.#progressAt(this.#state.clock.now());
  }

  /** `nb_cfg_timestamp`, which northd writes, not LXD. */
  get startedProcessingAt(): number {
    return this.#progressAt(this.#northdStuckSince() ?? this.#state.clock.now()).at;
  }

  /** Last configuration that northd wrote to the southbound database. */
  get southbound(): Progress {
    const { at, cfg } = this.#progressAt(this.#northdStuckSince() ?? this.#state.clock.now());
    return { cfg, at: at && at + NORTHD_LATENCY_MS };
  }

  /** Last configuration that the ovn-controller of the member confirmed. */
  confirmedBy(member: string): Progress {
    const now = this.#state.clock.now();
    const stoppedAt = Math.min(this.#controllerStuckSince(member) ?? now, this.#northdStuckSince() ?? now);
    const { at, cfg } = this.#progressAt(stoppedAt);
    return { cfg, at: at && at + NORTHD_LATENCY_MS + 20 + 9 * members.findIndex(({ name }) => name === member) };
  }

  #controllerStuckSince(member: string): number | undefined {
    if (!this.#state.isReachable(member)) return this.#state.outagesOf(member).at(-1)?.from;
    return this.#trackStuckSince(member, this.#state.faults.stuckControllers.has(member));
  }

  /** A stuck northd also stalls every chassis, which cannot confirm a configuration that northd has not written. */
  #northdStuckSince(): number | undefined {
    return this.#trackStuckSince('northd', this.#state.faults.stuckNorthds.size > 0);
  }

  #trackStuckSince(name: string, isStuck: boolean): number | undefined {
    if (!isStuck) this.#stuckSince.delete(name);
    else if (!this.#stuckSince.has(name)) this.#stuckSince.set(name, this.#state.clock.now());
    return this.#stuckSince.get(name);
  }

  #progressAt(timeMs: number): Progress {
    if (this.#state.server === 'incus') return { cfg: 0, at: 0 };
    const changes = Math.floor((timeMs - this.#startedAt) / this.#changeIntervalMs);
    return { cfg: FIRST_CFG + changes, at: Math.round(this.#startedAt + changes * this.#changeIntervalMs) };
  }
}
