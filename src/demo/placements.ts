import type { WallClock } from '../engine/clock.ts';
import { type DemoInstance, instances } from './rack.ts';

/** Location and state of an instance since a point in time. */
export interface Placement {
  readonly location: string;
  readonly running: boolean;
  readonly since: number;
  /** The member from which the instance was evacuated. */
  readonly origin?: string;
  /** It has stopped without a request. */
  readonly hasCrashed?: boolean;
}

/** Past, current and planned placements of each instance, oldest first. The clock selects the current one. */
export class Placements {
  readonly #clock: WallClock;
  readonly #placements = new Map<DemoInstance, readonly Placement[]>();

  constructor(clock: WallClock, firstPlacement: (instance: DemoInstance) => Placement) {
    this.#clock = clock;
    for (const instance of instances) this.#placements.set(instance, [firstPlacement(instance)]);
  }

  current(instance: DemoInstance): Placement {
    const now = this.#clock.now();
    const placements = this.#allPlacements(instance);
    return placements.findLast(({ since }) => since <= now) ?? (placements[0] as Placement);
  }

  /** The last start, or the first placement of an instance that has never run. */
  startedAt(instance: DemoInstance): number {
    return (this.#pastAndCurrentPlacements(instance).findLast(({ running }) => running) ?? this.current(instance))
      .since;
  }

  /** Periods up to now in which the instance ran on a member. */
  runsOn(member: string, instance: DemoInstance): readonly { readonly from: number; readonly to: number }[] {
    const placements = this.#pastAndCurrentPlacements(instance);
    return placements.flatMap(({ location, running, since }, index) =>
      running && location === member ? [{ from: since, to: placements[index + 1]?.since ?? this.#clock.now() }] : [],
    );
  }

  /** Adds a placement, which replaces any future placements of the instance. */
  append(instance: DemoInstance, placement: Placement): void {
    this.#placements.set(instance, [...this.#pastAndCurrentPlacements(instance), placement]);
  }

  /** Removes planned moves to and from a member. */
  cancelPlannedMoves(member: string): void {
    for (const instance of instances) {
      const planned = this.#allPlacements(instance).at(-1) as Placement;
      const affectedMembers = [planned.location, planned.origin, this.current(instance).location];
      if (affectedMembers.includes(member)) this.#placements.set(instance, this.#pastAndCurrentPlacements(instance));
    }
  }

  #pastAndCurrentPlacements(instance: DemoInstance): readonly Placement[] {
    const now = this.#clock.now();
    return this.#allPlacements(instance).filter(({ since }) => since <= now);
  }

  #allPlacements(instance: DemoInstance): readonly Placement[] {
    return this.#placements.get(instance) ?? [];
  }
}
