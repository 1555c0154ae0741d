import { members } from '../rack.ts';
import type { RackState } from '../state.ts';

/** Interval at which LXD writes to the northbound database at speed 1. Every write increments `nb_cfg`. */
const CHANGE_MS = 97_000;
const FIRST_CFG = 4711;
/** Time that northd needs for a change. */
const NORTHD_MS = 64;

export interface Progress {
  /** Sequence number of the configuration, `nb_cfg`. */
  readonly cfg: number;
  /** Time at which this number was reached, in milliseconds since the epoch. */
  readonly at: number;
}

/** Computes from the clock, faults and outages which `nb_cfg` the databases and each chassis have reached. */
export class ProgressClock {
  readonly #state: RackState;
  readonly #startedAt: number;
  readonly #changeMs: number;
  /** Time at which a controller or northd was first seen stuck. */
  readonly #stuckSince = new Map<string, number>();

  constructor(state: RackState) {
    this.#state = state;
    this.#changeMs = CHANGE_MS / state.speed;
    this.#startedAt = state.clock.now() - 40 * this.#changeMs;
  }

  get northbound(): Progress {
    return this.#progressAt(this.#state.clock.now());
  }

  /** Last configuration that northd wrote to the southbound database. */
  get southbound(): Progress {
    const { at, cfg } = this.#progressAt(this.#northdStuckSince() ?? this.#state.clock.now());
    return { cfg, at: at + NORTHD_MS };
  }

  /** Last configuration that the ovn-controller of the member confirmed. */
  confirmedBy(member: string): Progress {
    const now = this.#state.clock.now();
    const stoppedAt = Math.min(this.#controllerStuckSince(member) ?? now, this.#northdStuckSince() ?? now);
    const { at, cfg } = this.#progressAt(stoppedAt);
    return { cfg, at: at + NORTHD_MS + 20 + 9 * members.findIndex(({ name }) => name === member) };
  }

  #controllerStuckSince(member: string): number | undefined {
    if (!this.#state.isReachable(member)) return this.#state.outagesOf(member).at(-1)?.from;
    return this.#firstSeen(member, this.#state.faults.stuckControllers.has(member));
  }

  /** Also limits the progress of each chassis, which cannot confirm a configuration that northd has not written. */
  #northdStuckSince(): number | undefined {
    return this.#firstSeen('northd', this.#state.faults.stuckNorthds.size > 0);
  }

  #firstSeen(name: string, isStuck: boolean): number | undefined {
    if (!isStuck) this.#stuckSince.delete(name);
    else if (!this.#stuckSince.has(name)) this.#stuckSince.set(name, this.#state.clock.now());
    return this.#stuckSince.get(name);
  }

  #progressAt(ms: number): Progress {
    const changes = Math.floor((ms - this.#startedAt) / this.#changeMs);
    return { cfg: FIRST_CFG + changes, at: Math.round(this.#startedAt + changes * this.#changeMs) };
  }
}
