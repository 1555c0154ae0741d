import { MINUTE_MS } from '../checks/units.ts';
import { lastDays, type Period } from './calendar.ts';
import type { Journal } from './journal.ts';
import {
  type Condition,
  keyOfSubject,
  listTimes,
  MONITORING,
  noTimes,
  type Subject,
  type Times,
  type UptimeByDay,
  UptimeFile,
} from './uptime.ts';

export const UPTIME_DAYS = 90;

/** The days of all time zones start at a multiple of this. */
const ROW_MS = 15 * MINUTE_MS;
/** A row also ends with an outage, so that a crash cannot leave 100 % beside it. This limits those of a fault that flaps. */
const MAX_EARLY_ROWS = 2;

/** The condition of a subject since the previous result. */
export interface Observation extends Subject {
  readonly condition: Condition | 'unknown';
  /** Earlier time that had no condition, because the fault was not confirmed yet. */
  readonly earlierMs?: number;
}

/** Adds up the times of each subject, and appends them every quarter of an hour. */
export class UptimeRecorder {
  readonly #file: UptimeFile;
  readonly #write: (append: () => void) => void;
  #row: { fromMs: number; toMs: number; readonly times: Map<string, Times> } | undefined;
  #downCount = 0;
  #earlyRows = 0;
  /** An open table of instances needs this after each result, and it comes from 8,640 rows. Kept until the next row. */
  #recent: UptimeByDay | undefined;

  /** @param write runs a write, and handles its error */
  constructor(journal: Journal, write: (append: () => void) => void) {
    this.#file = new UptimeFile(journal);
    this.#write = write;
  }

  add(period: Period, observations: readonly Observation[]): void {
    if (this.#row?.toMs !== period.fromMs) this.flush();
    for (let fromMs = period.fromMs, toMs = 0; fromMs < period.toMs; fromMs = toMs) {
      toMs = Math.min(period.toMs, (Math.floor(fromMs / ROW_MS) + 1) * ROW_MS);
      this.#addToRow({ fromMs, toMs }, observations, fromMs === period.fromMs);
      if (toMs % ROW_MS !== 0) continue;
      this.flush();
      this.#earlyRows = 0;
    }
    const downCount = observations.filter(({ condition }) => condition === 'down').length;
    if (downCount < this.#downCount && this.#earlyRows++ < MAX_EARLY_ROWS) this.flush();
    this.#downCount = downCount;
  }

  #addToRow({ fromMs, toMs }: Period, observations: readonly Observation[], isFirstPart: boolean): void {
    this.#row ??= { fromMs, toMs, times: new Map() };
    this.#row.toMs = toMs;
    const day = this.#recent?.dayAt(fromMs) ?? -1;
    for (const observation of observations) {
      const [key, { condition, earlierMs = 0 }] = [keyOfSubject(observation), observation];
      const times = this.#row.times.get(key) ?? noTimes();
      this.#row.times.set(key, times);
      if (condition === 'unknown') continue;
      const ms = toMs - fromMs + (isFirstPart ? earlierMs : 0);
      times[condition] += ms;
      this.#recent?.add(key, day, listTimes({ ...noTimes(), [condition]: ms }));
    }
  }

  flush(): void {
    const row = this.#row;
    [this.#row, this.#recent] = [undefined, undefined];
    if (row) this.#write(() => this.#file.append(row, row.times));
  }

  /** Includes the time that is not written yet. */
  read(period: Period): UptimeByDay {
    const uptime = this.#file.read(period);
    const day = this.#row ? uptime.dayAt(this.#row.fromMs) : -1;
    for (const [key, times] of this.#row?.times ?? []) uptime.add(key, day, listTimes(times));
    if (day >= 0 && this.#row?.times.get(keyOfSubject(MONITORING))?.up) uptime.addMonitored(this.#row);
    return uptime;
  }

  /** The days that the pages show. */
  recent(nowMs: number): UptimeByDay {
    if (this.#recent?.dayAt(nowMs) !== UPTIME_DAYS - 1) this.#recent = this.read(lastDays(UPTIME_DAYS, nowMs));
    return this.#recent;
  }
}
