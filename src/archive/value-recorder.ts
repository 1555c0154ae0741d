import { HOUR_MS, MINUTE_MS } from '../engine/units.ts';
import { graphedMeasures, isNamedAfterInstance, isOfInstance, type Measure } from '../usage/measures.ts';
import { isInMemory, type RangeName, ranges, sumTraces, type Trace } from '../usage/ring.ts';
import type { Usage } from '../usage/usage.ts';
import { overlapMs, type Period } from './calendar.ts';
import type { Journals } from './journals.ts';
import { type Grid, gridUntil, type Mean, Means, meanOf } from './means.ts';
import { NO_SERVER, type Placement } from './server-sums.ts';
import { type MeansBySeries, readInstanceMeans, type Summary, SummaryReader } from './summary.ts';
import { type Block, fileOfSeries, type SeriesId, ValueFiles } from './values.ts';

const MAX_CACHED_THINGS = 64;
const MAX_CACHED_PERIODS = 3;

interface Scope {
  readonly range: RangeName;
  readonly nowMs: number;
  readonly placement: Placement;
}

const floorTo = (atMs: number, stepMs: number): number => Math.floor(atMs / stepMs) * stepMs;

/** @param minutes end with the period */
const meanWithin = ({ fromMs, toMs }: Period, minutes: Trace | undefined): Mean | undefined =>
  minutes && meanOf(minutes.values.subarray((fromMs - toMs) / MINUTE_MS));

/** Changes `earlier`, which only counts before `firstStep`. */
function joinTraces(earlier: Trace, recent: Trace | undefined, firstStep: number): Trace {
  const values = earlier.values.fill(Number.NaN, firstStep);
  for (const [step, value] of recent?.values.entries() ?? []) if (!Number.isNaN(value)) values[step] = value;
  return {
    values,
    breaks: [...earlier.breaks.filter((step) => step < firstStep), firstStep, ...(recent?.breaks ?? [])],
  };
}

/** Appends the means of `Usage` every hour, and joins both for graphs. */
export class ValueRecorder {
  /** Changes with the stored values. */
  version = 0;
  readonly #files: ValueFiles;
  readonly #usage: Usage;
  readonly #write: (append: () => void) => void;
  /** The minutes that are not written yet. They are within one hour. */
  #open: Period | undefined;
  #countedUntilMs = 0;
  /** An open page repeats its graphs after each result, and a year has 8,760 rows. Kept until the next row. */
  readonly #cache = new Map<string, readonly (Means | undefined)[]>();
  readonly #summaries = new Map<string, SummaryReader>();
  readonly #periods = new Map<string, MeansBySeries>();

  /** @param write runs a write, and handles its error */
  constructor(
    journals: Journals,
    usage: Usage,
    isYoung: (instance: string) => boolean,
    write: (append: () => void) => void,
  ) {
    this.#files = new ValueFiles(journals, ([measure, id]) =>
      isNamedAfterInstance(measure, id) ? isYoung(id) : usage.isYoung(measure, id),
    );
    this.#usage = usage;
    this.#write = write;
  }

  /** Call it before `Usage` takes a result, while that still has all minutes of the previous hour. */
  advance(nowMs: number, isContinuous: boolean): void {
    const [minuteMs, hourMs] = [floorTo(nowMs, MINUTE_MS), floorTo(nowMs, HOUR_MS)];
    if (!isContinuous) this.flush();
    if (!this.#open) this.#countedUntilMs = nowMs;
    const fromMs = this.#open?.fromMs ?? minuteMs;
    if (fromMs < hourMs) {
      this.#countMemoryUntil(hourMs);
      this.#open = { fromMs, toMs: hourMs };
      this.flush();
    }
    this.#countMemoryUntil(nowMs);
    this.#open = { fromMs: Math.max(fromMs, hourMs), toMs: minuteMs + MINUTE_MS };
  }

  /** A value applies until the next result, as in the uptime by which its sum is divided. */
  #countMemoryUntil(atMs: number): void {
    const seconds = Math.max(0, atMs - this.#countedUntilMs) / 1000;
    this.#countedUntilMs = atMs;
    for (const id of this.#usage.ids('instanceMemory'))
      this.#usage.increaseOf('instanceMemory', id).amount += seconds * (this.#usage.now('instanceMemory', id) ?? 0);
  }

  flush(): void {
    const period = this.#open;
    if (!period) return;
    const means = this.#openMeans();
    this.#open = undefined;
    this.#usage.resetIncreases();
    this.invalidate();
    if (means.length > 0) this.#write(() => this.#files.append(period, means));
  }

  /** Hands the minutes that are not written yet to the next checkpoint. */
  draft(): void {
    // Exact amounts would make each checkpoint half as large again. Without a gap, the mean is close enough after a crash.
    const means = this.#openMeans().map(
      ([series, mean]) => [series, mean && !mean.gap ? { value: mean.value } : mean] as const,
    );
    if (this.#open) this.#files.append(this.#open, means, 'draft');
  }

  /** False in a process that only reads the archive. */
  get isRecording(): boolean {
    return this.#open !== undefined;
  }

  scan(period: Period): Iterable<Block> {
    return this.#files.scan(period);
  }

  /** The usage of the instances in the minutes that are not written yet. @param nowMs ends the current minute early */
  openBlock(nowMs: number): Pick<Block, 'series' | 'rows'> {
    const open = this.#open;
    if (!open) return { series: [], rows: [] };
    const means = this.#openMeans(graphedMeasures.filter(isOfInstance), nowMs);
    const values = Float32Array.from(means, ([, mean]) => mean?.value ?? Number.NaN);
    const amounts = means.map(([, mean]) => mean?.amount ?? ((mean?.value ?? 0) * (open.toMs - open.fromMs)) / 1000);
    const row = { fromMs: open.fromMs, toMs: Math.max(open.fromMs + 1, nowMs), values, amounts, gaps: undefined };
    return { series: means.map(([series]) => series), rows: [row] };
  }

  invalidate(): void {
    this.version++;
    for (const cache of [this.#cache, this.#summaries, this.#periods]) cache.clear();
  }

  /** Includes the minutes that are not written yet. */
  read(wanted: readonly SeriesId[], grid: Grid): readonly Means[] {
    const stored = this.#files.read(wanted, grid);
    return wanted.map((series, index) => this.#addOpen(series, stored[index] ?? new Means(grid)));
  }

  /** Undefined if the value has been reported neither within the range nor within the last day. */
  trace(measure: Measure, id: string, range: RangeName, nowMs: number): Trace | undefined {
    const grid = gridUntil(ranges[range], nowMs);
    if (!isInMemory(range)) {
      const stored = this.#stored([measure, id], grid);
      return stored || this.#usage.has(measure, id)
        ? this.#addOpen([measure, id], new Means(grid, stored)).toTrace()
        : undefined;
    }
    const recent = this.#usage.trace(measure, id, range, nowMs);
    const firstStep = this.#firstStepInMemory(grid, nowMs);
    const earlier = firstStep > 0 ? this.#stored([measure, id], grid)?.toTrace() : undefined;
    return earlier ? joinTraces(earlier, recent, firstStep) : recent;
  }

  /** A range in a few steps. Unlike `trace`, it reads the files once for all rows of all tables. */
  summarize([measure, id]: SeriesId, scope: Scope): Means | undefined {
    const series = this.#summary(scope)?.series;
    return series && this.#addOpen([measure, id], new Means(series.grid, series.of(measure)?.get(id)));
  }

  /** Defined while `summarize` and `sum` have no values yet, because the range is still being read. */
  pendingRead(range: RangeName): Promise<void> | undefined {
    return [...this.#summaries].find(([key, reader]) => key.startsWith(range) && !reader.isFinished)?.[1].finished;
  }

  /** The sum of the instances of a server. @param ids those of them that `Usage` has */
  sum(measure: Measure, server: string, ids: readonly string[], scope: Scope): Trace {
    const { nowMs, range } = scope;
    const summary = this.#summary(scope);
    if (!summary) return sumTraces([], ranges[range].steps);
    const means = new Means(summary.grid, summary.sums.of(measure, server));
    if (isInMemory(range)) {
      // `Usage` drops deleted instances.
      const firstStep = server === NO_SERVER ? summary.grid.steps : this.#firstStepInMemory(summary.grid, nowMs);
      return joinTraces(means.toTrace(), this.#usage.sum(measure, ids, range, nowMs), firstStep);
    }
    const open = this.#open;
    const mean = open && meanWithin(open, this.#usage.sum(measure, ids, 'hour', open.toMs - 1));
    if (mean) means.add(open, mean);
    return means.toTrace();
  }

  /** The means of all instances in some whole hours, including those that no longer exist. */
  ofInstances(measure: Measure, period: Period): ReadonlyMap<string, Means> {
    const grid = { fromMs: period.fromMs, stepMs: period.toMs - period.fromMs, steps: 1 };
    const key = [grid.fromMs, grid.stepMs].join();
    if (!this.#periods.has(key)) {
      if (this.#periods.size >= MAX_CACHED_PERIODS) this.#periods.clear();
      this.#periods.set(key, readInstanceMeans(this.#files, grid));
    }
    const all = new Map(this.#periods.get(key)?.of(measure));
    if (this.#open && overlapMs(this.#open, period) > 0)
      for (const id of this.#usage.ids(measure))
        all.set(id, this.#addOpen([measure, id], new Means(grid, all.get(id))));
    return all;
  }

  #summary({ nowMs, placement, range }: Scope): Summary | undefined {
    const grid = gridUntil(ranges[range], nowMs);
    // A page can be opened before the list of instances is read.
    const key = `${range} ${placement.size > 0}`;
    if (this.#summaries.get(key)?.grid.fromMs !== grid.fromMs)
      this.#summaries.set(key, new SummaryReader(this.#files, grid, placement));
    return this.#summaries.get(key)?.result;
  }

  #firstStepInMemory({ fromMs, stepMs }: Grid, nowMs: number): number {
    return Math.max(0, Math.floor(((this.#usage.startedAtMs ?? nowMs) - fromMs) / stepMs));
  }

  /** Also reads the other values of the thing in the same file, because its page shows them next. */
  #stored([measure, id]: SeriesId, grid: Grid): Means | undefined {
    const file = fileOfSeries([measure, id]);
    const measures = graphedMeasures.filter((other) => fileOfSeries([other, id]) === file);
    const key = [file, grid.fromMs, grid.stepMs, id].join();
    if (!this.#cache.has(key)) {
      if (this.#cache.size >= MAX_CACHED_THINGS) this.#cache.clear();
      this.#cache.set(
        key,
        this.#files.read(
          measures.map((other) => [other, id]),
          grid,
        ),
      );
    }
    return this.#cache.get(key)?.[measures.indexOf(measure)];
  }

  #openMeans(measures = graphedMeasures, nowMs = Number.POSITIVE_INFINITY) {
    return measures.flatMap((measure) =>
      [...this.#usage.ids(measure)].map((id) => [[measure, id], this.#toStore([measure, id], nowMs)] as const),
    );
  }

  /** The mean of an instance's usage also tells the exact amount. */
  #toStore([measure, id]: SeriesId, nowMs: number): Mean | undefined {
    const open = this.#open;
    const mean = this.#openMean([measure, id]);
    const isMemory = measure === 'instanceMemory';
    const amount = this.#usage.increases.get(measure)?.get(id)?.amount ?? (isMemory ? 0 : undefined);
    if (!open || amount === undefined) return mean;
    const lengthMs = open.toMs - open.fromMs;
    const value = (1000 * amount) / lengthMs;
    if (mean && !mean.gap && lengthMs === HOUR_MS && nowMs >= open.toMs) return isMemory ? mean : { value };
    if (mean) return { ...mean, amount };
    // An instance can run for too short a time to get a rate.
    return amount > 0 ? { value, gap: [0, lengthMs / MINUTE_MS], amount } : undefined;
  }

  #openMean([measure, id]: SeriesId): Mean | undefined {
    return this.#open && meanWithin(this.#open, this.#usage.trace(measure, id, 'hour', this.#open.toMs - 1));
  }

  #addOpen(series: SeriesId, means: Means): Means {
    const mean = this.#openMean(series);
    if (this.#open && mean) means.add(this.#open, mean);
    return means;
  }
}
