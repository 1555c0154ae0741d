import { MINUTE_MS } from '../engine/units.ts';
import { renameKeys } from '../usage/usage.ts';
import { lastDays, overlapMs, type Period, unite } from './calendar.ts';
import type { Journals } from './journals.ts';
import {
  type Condition,
  keyOfSubject,
  listTimes,
  MONITORING,
  noTimes,
  type Subject,
  type Times,
  toOpenRow,
  UptimeByDay,
  UptimeFile,
  type UptimeRow,
} from './uptime.ts';

export const UPTIME_DAYS = 90;

/** The days of all time zones start at a multiple of this. */
const ROW_MS = 15 * MINUTE_MS;
/** A row also ends with the start of an outage, so that a crash cannot leave only its downtime. This limits those of a fault that flaps. */
const MAX_EARLY_ROWS = 2;

/** The condition of a subject from one result to the next. */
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
  #startedAtMs = Number.POSITIVE_INFINITY;
  /** An open page needs this after each result, and it comes from 8,640 rows. Kept until the next row. */
  #recent: { readonly stored: UptimeByDay; readonly keys: ReadonlySet<string> } | undefined;

  /** @param write runs a write, and handles its error */
  constructor(journals: Journals, isYoung: (instance: string) => boolean, write: (append: () => void) => void) {
    this.#file = new UptimeFile(journals, isYoung);
    this.#write = write;
  }

  add(period: Period, observations: readonly Observation[]): void {
    this.#startedAtMs = Math.min(this.#startedAtMs, period.fromMs);
    if (this.#row?.toMs !== period.fromMs) this.flush();
    for (let fromMs = period.fromMs, toMs = 0; fromMs < period.toMs; fromMs = toMs) {
      toMs = Math.min(period.toMs, (Math.floor(fromMs / ROW_MS) + 1) * ROW_MS);
      this.#addToRow({ fromMs, toMs }, observations, fromMs === period.fromMs);
      if (toMs % ROW_MS !== 0) continue;
      this.flush();
      this.#earlyRows = 0;
    }
    const downCount = observations.filter(({ condition }) => condition === 'down').length;
    if (downCount > this.#downCount && this.#earlyRows++ < MAX_EARLY_ROWS) this.flush();
    this.#downCount = downCount;
  }

  #addToRow({ fromMs, toMs }: Period, observations: readonly Observation[], isFirstPart: boolean): void {
    this.#row ??= { fromMs, toMs, times: new Map() };
    this.#row.toMs = toMs;
    for (const observation of observations) {
      const [key, { condition, earlierMs = 0 }] = [keyOfSubject(observation), observation];
      const times = this.#row.times.get(key) ?? noTimes();
      this.#row.times.set(key, times);
      if (condition !== 'unknown') times[condition] += toMs - fromMs + (isFirstPart ? earlierMs : 0);
    }
  }

  flush(): void {
    const row = this.#row;
    [this.#row, this.#recent] = [undefined, undefined];
    if (row) this.#write(() => this.#file.append(row, row.times));
  }

  /** Hands the time that is not written yet to the next checkpoint. */
  draft(): void {
    if (this.#row) this.#file.append(this.#row, this.#row.times, 'draft');
  }

  /** @param newNames of instances, by their old ones */
  rename(newNames: ReadonlyMap<string, string>): void {
    const keyOf = (name: string) => keyOfSubject({ kind: 'instance', name });
    if (this.#row) renameKeys(this.#row.times, new Map([...newNames].map(([from, to]) => [keyOf(from), keyOf(to)])));
    this.invalidate();
  }

  invalidate(): void {
    this.#recent = undefined;
  }

  /** Includes the time that is not written yet. */
  read(period: Period): UptimeByDay {
    return this.#addOpenRow(this.#file.read(period));
  }

  /** Includes the time that is not written yet. */
  rows(period: Period): readonly UptimeRow[] {
    const row = this.#row;
    const open = row && overlapMs(row, period) > 0 ? toOpenRow(row, row.times) : [];
    return [...this.#file.rows(period), ...open];
  }

  /** The days that the pages show. The archive can have many more names, such as those of short-lived instances. */
  recent(nowMs: number, subjects: readonly Subject[]): UptimeByDay {
    const period = lastDays(UPTIME_DAYS, nowMs);
    const wanted = [MONITORING, ...subjects].map(keyOfSubject);
    if (this.#recent?.stored.dayAt(nowMs) !== UPTIME_DAYS - 1 || wanted.some((key) => !this.#recent?.keys.has(key))) {
      // A second read includes all present subjects, so that going through their pages needs no further one.
      const others = this.#recent ? [...this.#recent.keys, ...(this.#row?.times.keys() ?? [])] : [];
      const keys = new Set([...wanted, ...others]);
      this.#recent = { stored: this.#file.read(period, keys), keys };
    }
    return this.#addOpenRow(new UptimeByDay(period).copyFrom(this.#recent.stored, wanted), new Set(wanted));
  }

  #addOpenRow(uptime: UptimeByDay, keys?: ReadonlySet<string>): UptimeByDay {
    uptime.firstMs = Math.min(uptime.firstMs, this.#startedAtMs);
    if (!this.#row) return uptime;
    const day = uptime.dayAt(this.#row.fromMs);
    const readMs = this.#row.times.get(keyOfSubject(MONITORING))?.up;
    for (const [key, times] of this.#row.times)
      if (keys?.has(key) ?? true) uptime.add(key, day, listTimes(times), readMs);
    if (day >= 0 && readMs) uptime.monitored = unite([...uptime.monitored, this.#row]);
    return uptime;
  }
}
