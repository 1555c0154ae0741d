import { HOUR_MS, WEEK_MS } from '../engine/units.ts';
import type { Period } from './calendar.ts';
import { ReadInTurns } from './in-turns.ts';
import type { Journals } from './journals.ts';
import { Table } from './table.ts';
import type { UptimeRecorder } from './uptime-recorder.ts';
import { RowAdder, sumNames, UsageSums } from './usage-sums.ts';
import type { ValueRecorder } from './value-recorder.ts';

/** The sums of a whole week. The columns are `instance PROJECT/NAME` and `project NAME`. */
interface Cells {
  readonly sums: readonly (readonly (number | null)[] | undefined)[];
  readonly readMs: number;
  readonly isEstimated: boolean;
}

const MAX_CACHED_PERIODS = 8;

interface Sources {
  readonly journals: Journals;
  readonly values: ValueRecorder;
  readonly uptime: UptimeRecorder;
  /** Runs a write, and handles its error. */
  readonly write: (append: () => void) => void;
}

/** Adds up what the instances have used. It stores the sums of each past week, which has 168 times as many values. */
export class UsageReader {
  readonly #sources: Sources;
  readonly #weeks: Table<Cells>;
  readonly #reads = new Map<string, ReadInTurns<UsageSums>>();
  #version = '';

  constructor(sources: Sources) {
    this.#sources = sources;
    this.#weeks = new Table(sources.journals.lasting, 'usage', sources.journals.renames);
  }

  /**
   * Undefined while a long period is being read. `pendingRead` resolves when it is worth asking again.
   * @param valuesPerTurn infinite for a result at once
   */
  read(period: Period, nowMs: number, valuesPerTurn?: number): UsageSums | undefined {
    const { uptime, values } = this.#sources;
    const hourMs = Math.floor(nowMs / HOUR_MS) * HOUR_MS;
    const version = `${hourMs} ${values.version}`;
    if (version !== this.#version) this.#reads.clear();
    this.#version = version;
    const key = [period.fromMs, period.toMs, valuesPerTurn].join();
    if (!this.#reads.has(key) && this.#reads.size >= MAX_CACHED_PERIODS) this.#reads.clear();
    const start = () => new ReadInTurns(this.#readStored(period, hourMs), valuesPerTurn);
    const stored = this.#reads.getOrInsertComputed(key, start).result;
    if (!stored || period.toMs <= hourMs) return stored;
    const thisHour = { fromMs: Math.max(hourMs, period.fromMs), toMs: period.toMs };
    const open = new RowAdder(period, uptime.rows(thisHour), thisHour);
    open.add(values.openBlock(nowMs));
    return open.finish().merge(stored);
  }

  get pendingRead(): Promise<unknown> | undefined {
    const pending = [...this.#reads.values()].filter(({ isFinished }) => !isFinished);
    return pending.length > 0 ? Promise.all(pending.map(({ finished }) => finished)) : undefined;
  }

  /** @param hourMs the uptime since then is left out, because it gets new rows within the hour */
  *#readStored(period: Period, hourMs: number): Generator<number, UsageSums> {
    const all = new UsageSums();
    for (const weekMs of this.#sources.journals.lasting.weeks(period)) {
      const part = { fromMs: Math.max(period.fromMs, weekMs), toMs: Math.min(period.toMs, weekMs + WEEK_MS) };
      const isWholeWeek = part.toMs - part.fromMs === WEEK_MS && part.toMs < hourMs;
      const known = isWholeWeek ? this.#readWeek(part) : undefined;
      const sums = known ?? (yield* this.#addRows(part, hourMs));
      if (isWholeWeek && !known) this.#storeWeek(part, sums);
      all.merge(sums);
      yield sums.instances.size * sumNames.length;
    }
    return all;
  }

  *#addRows(period: Period, hourMs: number): Generator<number, UsageSums> {
    const { uptime, values } = this.#sources;
    const earlier = { ...period, toMs: Math.min(period.toMs, hourMs) };
    const adder = new RowAdder(period, uptime.rows(earlier), earlier);
    for (const block of values.scan(period)) {
      adder.add(block);
      yield block.rows.length * block.series.length;
    }
    return adder.finish();
  }

  #readWeek(week: Period): UsageSums | undefined {
    const [{ names = [], rows: [row] = [] } = {}] = this.#weeks.read(week);
    if (!row) return undefined;
    const sums = Object.assign(new UsageSums(), { readMs: row.readMs, isEstimated: row.isEstimated });
    for (const [column, name] of names.entries()) {
      const values = (row.sums[column] ?? []).map((value) => value ?? Number.NaN);
      const id = name.slice(name.indexOf(' ') + 1);
      if (name.startsWith('project ')) sums.addPeak(id, values[0] ?? 0);
      else sums.add(id, values);
    }
    return sums;
  }

  #storeWeek(week: Period, { instances, isEstimated, peaks, readMs }: UsageSums): void {
    const { journals, values, write } = this.#sources;
    if (!values.isRecording || journals.all.some(({ folders }) => folders.hasFailedReads)) return;
    const round = (value: number) => Number(value.toPrecision(6));
    const columns = new Map<string, readonly number[]>();
    for (const [id, sums] of instances) columns.set(`instance ${id}`, sums.map(round));
    for (const [project, bytes] of peaks) columns.set(`project ${project}`, [round(bytes)]);
    // A table of its own always begins with a header, whichever week was stored last.
    const table = new Table<Cells>(journals.lasting, 'usage', journals.renames);
    write(() => table.append(week, columns, (sums) => ({ sums, readMs, isEstimated }), 'final'));
  }
}
