import { type Measure, summedMeasures } from '../usage/measures.ts';
import type { Period } from './calendar.ts';
import { type Grid, type Mean, Means } from './means.ts';
import type { Block, DecodedRow, SeriesId } from './values.ts';

/** The present server of each instance. Earlier ones are not stored. */
export type Placement = ReadonlyMap<string, { readonly member: string }>;

/** Stands for the server of the instances that no longer exist. */
export const NO_SERVER = '/';

/** The sums of one stored period, with a slot for each server and measure. */
interface Totals extends Period {
  readonly values: Float64Array;
  readonly gaps: Mean['gap'][];
  /** A period is stored twice after a step back of the clock, and must count once. */
  readonly files: Set<number>;
}

function commonGap(a: Mean['gap'], b: Mean['gap']): Mean['gap'] {
  return a && b && a[0] < b[1] && b[0] < a[1] ? [Math.max(a[0], b[0]), Math.min(a[1], b[1])] : undefined;
}

/** @param slots by column; -1 for one that is not summed */
function addRow({ gaps, values }: Totals, row: DecodedRow, slots: Int32Array): void {
  for (let column = 0; column < slots.length; column++) {
    const slot = slots[column] as number;
    const value = row.values[column] as number;
    if (slot < 0 || !Number.isFinite(value)) continue;
    const earlier = values[slot] as number;
    const isFirst = Number.isNaN(earlier);
    values[slot] = isFirst ? value : earlier + value;
    if (isFirst) gaps[slot] = row.gaps?.[column];
    else if (gaps[slot]) gaps[slot] = commonGap(gaps[slot], row.gaps?.[column]);
  }
}

/** Adds up the stored values of instances by server. */
export class ServerSums {
  readonly #servers: readonly string[];
  readonly #means: readonly Means[];
  readonly #open = new Map<number, Totals>();

  constructor(grid: Grid, placement: Placement) {
    this.#servers = [NO_SERVER, ...new Set([...placement.values()].map(({ member }) => member))];
    this.#means = Array.from({ length: this.#servers.length * summedMeasures.length }, () => new Means(grid));
  }

  of(measure: Measure, server: string): Means | undefined {
    return this.#means[this.#slotOf(measure, server)];
  }

  add({ file, rows, series }: Block, placement: Placement): void {
    const slotOf = ([measure, id]: SeriesId) => this.#slotOf(measure, placement.get(id)?.member ?? NO_SERVER);
    const slots = new Int32Array(series.map(slotOf));
    const { length } = this.#means;
    for (const row of rows) {
      const { fromMs, toMs } = row;
      const totals = this.#open.get(fromMs) ?? {
        fromMs,
        toMs,
        values: new Float64Array(length).fill(Number.NaN),
        gaps: new Array(length),
        files: new Set(),
      };
      this.#open.set(fromMs, totals);
      if (!totals.files.has(file)) addRow(totals, row, slots);
      totals.files.add(file);
    }
  }

  /** Call it when all files of a week are added. */
  endWeek(): void {
    for (const totals of this.#open.values())
      for (const [slot, value] of totals.values.entries())
        if (!Number.isNaN(value)) this.#means[slot]?.add(totals, { value, gap: totals.gaps[slot] });
    this.#open.clear();
  }

  #slotOf(measure: Measure, server: string): number {
    const offset = summedMeasures.indexOf(measure);
    const index = offset < 0 ? -1 : this.#servers.indexOf(server);
    return index < 0 ? -1 : index * summedMeasures.length + offset;
  }
}
