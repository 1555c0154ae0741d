import { HOUR_MS, WEEK_MS } from '../engine/units.ts';
import { isOfInstance, type Measure } from '../usage/measures.ts';
import { ReadInTurns } from './in-turns.ts';
import { type Grid, Means, periodOf } from './means.ts';
import { type Placement, ServerSums } from './server-sums.ts';
import type { Block, DecodedRow, SeriesId, ValueFiles } from './values.ts';
import { startOfWeek } from './week-folders.ts';

/** Enough for a sparkline. */
const COARSE_STEPS = 24;

/** By column. Undefined for one that is not wanted. */
type Targets = readonly (Means | undefined)[];

function addRow(targets: Targets, row: DecodedRow): void {
  for (let column = 0; column < targets.length; column++) {
    const value = row.values[column] as number;
    if (Number.isFinite(value)) targets[column]?.add(row, { value, gap: row.gaps?.[column] });
  }
}

/** Like `addRow` for the rows within one step, but much faster. A year of 1,000 instances has 75 million values. */
function addStep(targets: Targets, rows: readonly DecodedRow[], fromMs: number, stepMs: number): void {
  const sums = new Float64Array(targets.length);
  const knownMs = new Float64Array(targets.length);
  for (const row of rows) {
    const { gaps, values } = row;
    const ms = row.toMs - row.fromMs;
    for (let column = 0; column < values.length; column++) {
      const value = values[column] as number;
      if (!Number.isFinite(value)) continue;
      if (gaps?.[column]) targets[column]?.add(row, { value, gap: gaps[column] });
      else {
        sums[column] = (sums[column] as number) + ms * value;
        knownMs[column] = (knownMs[column] as number) + ms;
      }
    }
  }
  for (let column = 0; column < targets.length; column++) {
    const ms = knownMs[column] as number;
    if (ms > 0)
      targets[column]?.add({ fromMs, toMs: fromMs + Math.min(ms, stepMs) }, { value: (sums[column] as number) / ms });
  }
}

/** The means of many series in one grid. */
export class MeansBySeries {
  readonly grid: Grid;
  readonly #means = new Map<Measure, Map<string, Means>>();

  constructor(grid: Grid) {
    this.grid = grid;
  }

  /** By id. */
  of(measure: Measure): ReadonlyMap<string, Means> | undefined {
    return this.#means.get(measure);
  }

  add({ rows, series }: Block, isWanted: (series: SeriesId) => boolean): void {
    const { fromMs, stepMs } = this.grid;
    const targets = series.map((one) => (isWanted(one) ? this.#open(one) : undefined));
    const stepAt = (atMs: number) => Math.floor((atMs - fromMs) / stepMs);
    const stepOf = (row: DecodedRow) => (stepAt(row.fromMs) === stepAt(row.toMs - 1) ? stepAt(row.fromMs) : undefined);
    for (const [step, own] of Map.groupBy(rows, stepOf))
      if (step !== undefined) addStep(targets, own, fromMs + step * stepMs, stepMs);
      else for (const row of own) addRow(targets, row);
  }

  #open([measure, id]: SeriesId): Means {
    const known = this.#means.get(measure)?.get(id);
    if (known) return known;
    const means = new Means(this.grid);
    this.#means.set(measure, (this.#means.get(measure) ?? new Map<string, Means>()).set(id, means));
    return means;
  }
}

export interface Summary {
  readonly grid: Grid;
  /** In a few steps, for tables. */
  readonly series: MeansBySeries;
  readonly sums: ServerSums;
}

/** Reads all stored values of a range once. Yields the number of values after each block. */
function* readSummary(files: ValueFiles, grid: Grid, placement: Placement): Generator<number, Summary> {
  const { fromMs, toMs } = periodOf(grid);
  const series = new MeansBySeries({ fromMs, steps: COARSE_STEPS, stepMs: (toMs - fromMs) / COARSE_STEPS });
  const sums = new ServerSums(grid, placement);
  // No table shows deleted instances, and a year can have any number of them.
  const isShown = ([measure, id]: SeriesId) => placement.has(id) || !isOfInstance(measure);
  for (let weekMs = startOfWeek(fromMs); weekMs < toMs; weekMs += WEEK_MS) {
    for (const block of files.scan({ fromMs: Math.max(fromMs, weekMs), toMs: weekMs + WEEK_MS })) {
      sums.add(block, placement);
      // With the range of an hour, tables show current values.
      if (toMs - fromMs > HOUR_MS) series.add(block, isShown);
      yield block.rows.length * block.series.length;
    }
    sums.endWeek();
  }
  return { grid, series, sums };
}

/** Reads all stored values of a range, between other work if it is large. */
export class SummaryReader extends ReadInTurns<Summary> {
  readonly grid: Grid;

  constructor(files: ValueFiles, grid: Grid, placement: Placement, valuesPerTurn?: number) {
    super(readSummary(files, grid, placement), valuesPerTurn);
    this.grid = grid;
  }
}

/** Includes the instances that no longer exist. */
export function readInstanceMeans(files: ValueFiles, grid: Grid): MeansBySeries {
  const means = new MeansBySeries(grid);
  for (const block of files.scan(periodOf(grid))) means.add(block, ([measure]) => isOfInstance(measure));
  return means;
}
