import { HOUR_MS, MINUTE_MS } from '../engine/units.ts';
import { graphedMeasures, type Measure } from '../usage/measures.ts';
import { isInMemory, type RangeName, ranges, type Trace } from '../usage/ring.ts';
import type { Usage } from '../usage/usage.ts';
import type { Period } from './calendar.ts';
import type { Journal } from './journal.ts';
import { type Grid, gridUntil, type Mean, Means, meanOf } from './means.ts';
import { fileOfSeries, type SeriesId, ValueFiles } from './values.ts';

const MAX_CACHED_THINGS = 64;

const floorTo = (atMs: number, stepMs: number): number => Math.floor(atMs / stepMs) * stepMs;

/** Appends the means of `Usage` every hour, and joins both for graphs. */
export class ValueRecorder {
  readonly #files: ValueFiles;
  readonly #usage: Usage;
  readonly #write: (append: () => void) => void;
  /** The minutes that are not written yet. They are within one hour. */
  #open: Period | undefined;
  /** An open page repeats its graphs after each result, and a year has 8,760 rows. Kept until the next row. */
  readonly #cache = new Map<string, readonly (Means | undefined)[]>();

  /** @param write runs a write, and handles its error */
  constructor(journal: Journal, usage: Usage, write: (append: () => void) => void) {
    this.#files = new ValueFiles(journal);
    this.#usage = usage;
    this.#write = write;
  }

  /** Call it before `Usage` takes a result, while that still has all minutes of the previous hour. */
  advance(nowMs: number, isContinuous: boolean): void {
    const [minuteMs, hourMs] = [floorTo(nowMs, MINUTE_MS), floorTo(nowMs, HOUR_MS)];
    if (!isContinuous) this.flush();
    const fromMs = this.#open?.fromMs ?? minuteMs;
    if (fromMs < hourMs) {
      this.#open = { fromMs, toMs: hourMs };
      this.flush();
    }
    this.#open = { fromMs: Math.max(fromMs, hourMs), toMs: minuteMs + MINUTE_MS };
  }

  flush(): void {
    const period = this.#open;
    if (!period) return;
    const means = graphedMeasures.flatMap((measure) =>
      [...this.#usage.ids(measure)].map((id) => [[measure, id], this.#openMean([measure, id])] as const),
    );
    this.#open = undefined;
    this.#cache.clear();
    if (means.length > 0) this.#write(() => this.#files.append(period, means));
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
    const firstStep = Math.floor(((this.#usage.startedAtMs ?? nowMs) - grid.fromMs) / grid.stepMs);
    const earlier = firstStep > 0 ? this.#stored([measure, id], grid)?.toTrace() : undefined;
    if (!earlier) return recent;
    const values = earlier.values.fill(Number.NaN, firstStep);
    for (const [step, value] of recent?.values.entries() ?? []) if (!Number.isNaN(value)) values[step] = value;
    return {
      values,
      breaks: [...earlier.breaks.filter((step) => step < firstStep), firstStep, ...(recent?.breaks ?? [])],
    };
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

  #openMean([measure, id]: SeriesId): Mean | undefined {
    if (!this.#open) return undefined;
    const { fromMs, toMs } = this.#open;
    const minutes = this.#usage.trace(measure, id, 'hour', toMs - 1)?.values;
    return minutes && meanOf(minutes.subarray((fromMs - toMs) / MINUTE_MS));
  }

  #addOpen(series: SeriesId, means: Means): Means {
    const mean = this.#openMean(series);
    if (this.#open && mean) means.add(this.#open, mean);
    return means;
  }
}
