import { HOUR_MS, MINUTE_MS } from '../engine/units.ts';
import { overlapMs, type Period } from './calendar.ts';
import type { UptimeRow } from './uptime.ts';
import type { Block, DecodedRow } from './values.ts';

/** The order of an instance's sums, in memory and in the archive. The measures are multiplied by seconds. */
export const sumNames = [
  'instanceCpu',
  'instanceMemory',
  'instanceRead',
  'instanceWrite',
  'instanceReceive',
  'instanceSend',
  'peakMemory',
  'unreadMs',
] as const;

const MEMORY = sumNames.indexOf('instanceMemory');
const PEAK = sumNames.indexOf('peakMemory');
const UNREAD = sumNames.indexOf('unreadMs');

/** NaN for what was never reported. */
export type Sums = readonly number[];

/** The mean of a shorter row, as after a restart, is no hourly mean. */
const MIN_PEAK_MS = 30 * MINUTE_MS;

const projectOf = (instance: string): string => instance.slice(0, instance.indexOf('/'));
const shareOf = (row: Period, period: Period): number => overlapMs(row, period) / (row.toMs - row.fromMs || 1);
const hourOf = (atMs: number): number => Math.floor(atMs / HOUR_MS);

/** What all instances have used within a period, including those that no longer exist. */
export class UsageSums {
  /** By `PROJECT/NAME`. */
  readonly instances = new Map<string, number[]>();
  /** The highest hourly mean of each project's memory. */
  readonly peaks = new Map<string, number>();
  /** The time in which the cluster was read. */
  readMs = 0;
  /** Whether a part is estimated from hourly means with gaps. */
  isEstimated = false;

  of(instance: string): number[] {
    return this.instances.getOrInsertComputed(instance, () => sumNames.map(() => Number.NaN));
  }

  add(instance: string, other: Sums): void {
    const sums = this.of(instance);
    for (const [index, value] of other.entries()) if (!Number.isNaN(value)) addTo(sums, index, value);
  }

  addPeak(project: string, bytes: number): void {
    this.peaks.set(project, Math.max(bytes, this.peaks.get(project) ?? 0));
  }

  merge(other: UsageSums): this {
    for (const [instance, sums] of other.instances) this.add(instance, sums);
    for (const [project, bytes] of other.peaks) this.addPeak(project, bytes);
    this.readMs += other.readMs;
    this.isEstimated ||= other.isEstimated;
    return this;
  }
}

function addTo(sums: number[], index: number, value: number): void {
  const earlier = sums[index] || 0;
  sums[index] = index === PEAK ? Math.max(earlier, value) : earlier + value;
}

/** Adds up the rows of at most a week. A row that only overlaps the period counts in proportion. */
export class RowAdder {
  readonly #sums = new UsageSums();
  readonly #period: Period;
  readonly #uptimeByHour: ReadonlyMap<number, readonly UptimeRow[]>;
  /** By project, and by the start of the row. */
  readonly #memory = new Map<string, Map<number, number>>();

  /** @param uptime only counts within `uptimePeriod` */
  constructor(period: Period, uptime: readonly UptimeRow[], uptimePeriod = period) {
    this.#period = period;
    this.#uptimeByHour = Map.groupBy(uptime, ({ fromMs }) => hourOf(fromMs));
    for (const row of uptime) {
      const share = shareOf(row, uptimePeriod);
      this.#sums.readMs += share * row.readMs;
      for (const [instance, ms] of row.unread) addTo(this.#sums.of(instance), UNREAD, share * ms);
    }
  }

  add({ rows, series }: Pick<Block, 'rows' | 'series'>): void {
    const shares = rows.map((row) => shareOf(row, this.#period));
    for (const [column, [measure, instance]] of series.entries()) {
      const index = (sumNames as readonly string[]).indexOf(measure);
      if (index < 0) continue;
      for (let at = 0; at < rows.length; at++) {
        const row = rows[at] as DecodedRow;
        if (!Number.isFinite(row.values[column])) continue;
        const amount = this.#amountOf(row, column, instance);
        addTo(this.#sums.of(instance), index, amount * (shares[at] as number));
        if (index === MEMORY) this.#addPeak(row, instance, amount);
      }
    }
  }

  finish(): UsageSums {
    for (const [project, byRow] of this.#memory) this.#sums.addPeak(project, Math.max(...byRow.values()));
    return this.#sums;
  }

  #amountOf(row: DecodedRow, column: number, instance: string): number {
    const exact = row.amounts?.[column];
    if (exact !== undefined) return exact;
    const gap = row.gaps?.[column];
    let ms = row.toMs - row.fromMs;
    if (gap) {
      // Such a row, as 0.9 wrote it, only has the outer ends of its gaps. The uptime tells how long the instance ran.
      let upMs = 0;
      for (const uptime of this.#uptimeByHour.get(hourOf(row.fromMs)) ?? [])
        upMs += (uptime.upMsOf(instance) * overlapMs(uptime, row)) / (uptime.toMs - uptime.fromMs || 1);
      ms = Math.max(upMs, ms - (gap[1] - gap[0]) * MINUTE_MS);
      this.#sums.isEstimated = true;
    }
    return ((row.values[column] as number) * ms) / 1000;
  }

  #addPeak({ fromMs, toMs }: Period, instance: string, amount: number): void {
    if (toMs - fromMs < MIN_PEAK_MS) return;
    const bytes = (1000 * amount) / (toMs - fromMs);
    addTo(this.#sums.of(instance), PEAK, bytes);
    const byRow = this.#memory.getOrInsertComputed(projectOf(instance), () => new Map());
    byRow.set(fromMs, (byRow.get(fromMs) ?? 0) + bytes);
  }
}
