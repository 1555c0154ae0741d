import type { MonotonicMs, ShiftTime } from '../../engine/clock.ts';
import type { KnownThing } from '../../model/inventories/things.ts';

type ThingKey = Pick<KnownThing, 'source' | 'target' | 'kind' | 'name'>;

/** How long rackwatch has observed a thing to be missing. A new `missingSinceMs` starts a new period. */
export interface MissingPeriod extends ThingKey {
  readonly missingSinceMs: number;
  readonly observedMs: number;
}

/**
 * Measures how long each thing has been missing while rackwatch was running. The wall clock is unsuitable, because it
 * may have been wrong until NTP corrected it, and nothing was observed while the host was off.
 */
export class MissingTimer {
  #periods: ReadonlyMap<string, MissingPeriod>;
  #lastUpdateMs: number | undefined;

  constructor(periods: readonly MissingPeriod[] = []) {
    this.#periods = new Map(periods.map((period) => [keyOf(period), period]));
  }

  /** Adds the time since the last call to all things that are still missing. */
  update(things: Iterable<KnownThing>, monotonicMs: MonotonicMs): void {
    const elapsedMs = Math.max(0, monotonicMs - (this.#lastUpdateMs ?? monotonicMs));
    this.#lastUpdateMs = monotonicMs;
    const periods = new Map<string, MissingPeriod>();
    for (const { kind, missingSinceMs, name, source, target } of things) {
      if (missingSinceMs === undefined) continue;
      const id = { source, target, kind, name };
      const previous = this.#periods.get(keyOf(id));
      const observedMs = previous?.missingSinceMs === missingSinceMs ? previous.observedMs + elapsedMs : 0;
      periods.set(keyOf(id), { ...id, missingSinceMs, observedMs });
    }
    this.#periods = periods;
  }

  followClock(shiftTime: ShiftTime): void {
    const shifted = this.list().map((period) => ({ ...period, missingSinceMs: shiftTime(period.missingSinceMs) }));
    this.#periods = new Map(shifted.map((period) => [keyOf(period), period]));
  }

  observedMsOf(thing: KnownThing): number {
    return this.#periods.get(keyOf(thing))?.observedMs ?? 0;
  }

  list(): readonly MissingPeriod[] {
    return [...this.#periods.values()];
  }
}

const keyOf = ({ kind, name, source, target }: ThingKey): string => JSON.stringify([source, target, kind, name]);
