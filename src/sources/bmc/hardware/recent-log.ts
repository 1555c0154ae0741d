import type { Clock, MonotonicMs } from '../../../engine/clock.ts';
import { DAY_MS } from '../../../engine/units.ts';

/** Why a server has stopped. */
const stopCauses = ['power_loss', 'overheating', 'watchdog', 'panic'] as const;
/** The faults that only the log shows, because the sensors are healthy again when they are next read. */
export const logFaults = [...stopCauses, 'memory', 'critical'] as const;
export type LogFault = (typeof logFaults)[number];

/** An entry of the event log of a BMC. */
export interface JudgedEntry {
  readonly id: string;
  readonly level: 'error' | 'warning' | 'info';
  readonly text: string;
  readonly fault?: LogFault | undefined;
}

/** `fault` is only set for an hour. `atMs` is by the clock of rackwatch. */
export type DatedEntry = JudgedEntry & { readonly atMs: number };

const FAULT_MS = 3_600_000;
const MAX_AGE_MS = DAY_MS;
/** For each fault and level, so that a storm of corrected errors displaces no panic. */
const MAX_ENTRIES = 64;

/** The entries of the last day. */
export class RecentLog {
  readonly #clock: Clock;
  #entries: readonly { readonly entry: JudgedEntry; readonly at: MonotonicMs }[] = [];
  #undatedAt = Number.NEGATIVE_INFINITY;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Whether a fault of unknown age may be from the last hour. */
  get isUncertain(): boolean {
    return this.#clock.monotonic() - this.#undatedAt < FAULT_MS;
  }

  add(entry: JudgedEntry, ageMs = 0): void {
    if (entry.fault && Number.isNaN(ageMs)) this.#undatedAt = this.#clock.monotonic();
    // The clocks of BMCs have whole seconds.
    if (!(ageMs > -2000 && ageMs < MAX_AGE_MS)) return;
    const similar = this.#entries.filter(
      ({ entry: { fault, level } }) => fault === entry.fault && level === entry.level,
    );
    const displaced = similar.length < MAX_ENTRIES ? undefined : similar[0];
    const added = { entry, at: this.#clock.monotonic() - Math.max(0, ageMs) };
    this.#entries = [...this.#entries.filter((one) => one !== displaced), added].sort((a, b) => a.at - b.at);
  }

  /** Oldest first. */
  list(): readonly DatedEntry[] {
    const [now, wallMs] = [this.#clock.monotonic(), this.#clock.now()];
    this.#entries = this.#entries.filter(({ at }) => now - at < MAX_AGE_MS);
    return this.#entries.map(({ at, entry }) => ({
      ...entry,
      atMs: Math.round(wallMs - (now - at)),
      fault: now - at <= FAULT_MS ? entry.fault : undefined,
    }));
  }
}
