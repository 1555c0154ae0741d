import type { KnownThing } from './memory.ts';

type ThingKey = Pick<KnownThing, 'source' | 'target' | 'kind' | 'name'>;

/** Observed duration of one absence. Another absence of the same thing has another `missingSinceMs`. */
export interface Absence extends ThingKey {
  readonly missingSinceMs: number;
  readonly observedMs: number;
}

/**
 * Measures how long each thing has been missing while rackwatch was running. The wall clock is unsuitable, because it
 * may have been wrong until NTP corrected it, and nothing was observed while the host was off.
 */
export class AbsenceTimer {
  #absences: ReadonlyMap<string, Absence>;
  #countedAtMs: number | undefined;

  constructor(absences: readonly Absence[] = []) {
    this.#absences = new Map(absences.map((absence) => [keyOf(absence), absence]));
  }

  /** Adds the time since the last call to all things that are still missing. */
  count(things: Iterable<KnownThing>, monotonicMs: number): void {
    const passedMs = Math.max(0, monotonicMs - (this.#countedAtMs ?? monotonicMs));
    this.#countedAtMs = monotonicMs;
    const absences = new Map<string, Absence>();
    for (const { kind, missingSinceMs, name, source, target } of things) {
      if (missingSinceMs === undefined) continue;
      const id = { source, target, kind, name };
      const known = this.#absences.get(keyOf(id));
      const observedMs = known?.missingSinceMs === missingSinceMs ? known.observedMs + passedMs : 0;
      absences.set(keyOf(id), { ...id, missingSinceMs, observedMs });
    }
    this.#absences = absences;
  }

  of(thing: KnownThing): number {
    return this.#absences.get(keyOf(thing))?.observedMs ?? 0;
  }

  list(): readonly Absence[] {
    return [...this.#absences.values()];
  }
}

const keyOf = ({ kind, name, source, target }: ThingKey): string => JSON.stringify([source, target, kind, name]);
