import { sum } from './lists.ts';

/** Values of several counters, by a name such as that of their device. */
export type Readings = ReadonlyMap<string, number>;

/**
 * The sum of counters that appear, disappear and restart. Their plain sum would jump, which `rate()` shows as a spike.
 * This one starts at 0, and only rises by what a counter has gained between two consecutive readings.
 */
export class SteadyCounter {
  total = 0;
  /** The plain sum of the last readings. */
  plain = 0;
  #last: Readings | undefined;

  /**
   * Returns by how much the total has risen.
   * @param combine replaces the sum. A counter that is new or has restarted has the increase 0.
   */
  update(readings: Readings, combine = (increases: Readings) => sum(increases.values())): number {
    const increases = new Map<string, number>();
    for (const [name, value] of readings) increases.set(name, Math.max(0, value - (this.#last?.get(name) ?? value)));
    this.#last = readings;
    this.plain = combine(readings);
    const increase = combine(increases);
    this.total += increase;
    return increase;
  }

  /** Call this if the next readings come from other counters with the same names. */
  forgetReadings(): void {
    this.#last = undefined;
  }
}
