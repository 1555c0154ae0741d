import { lowMedian, median } from '../engine/lists.ts';

/** The longest history that a forecast uses. */
export const FORECAST_DAYS = 28;
/** Two weeks are needed to tell growth from a weekly pattern. */
const MIN_DAYS = 14;
const MAX_DAYS_LEFT = 365;
const WEEK_HOURS = 7 * 24;
/** A copy or cleanup of up to two days is part of the weeks that end on so many successive days. */
const EVENT_DAYS = 9;
/** The growth of a week must be so many times the noise. */
const MIN_GROWTH_TO_NOISE = 4;
/** The hours whose median is the present level, so that a nightly job can be late. */
const LEVEL_HOURS = 5;

export interface Forecast {
  readonly bytesPerDay: number;
  /** Until the daily or weekly peak reaches the size. Not rounded. */
  readonly daysLeft: number;
  readonly basisDays: number;
}

/** The growth in bytes per day, with one value for each day. The newest is first, and gaps are NaN. */
interface Growth {
  /** Since the day before. A nightly pattern cancels out, and a copy only changes a few values. */
  readonly daily: readonly number[];
  /** Since the week before. A weekly pattern cancels out too, but a copy changes seven values or more. */
  readonly weekly: readonly number[];
  /** The usual difference between the growth of a day and that of a week earlier. */
  readonly noise: number;
  /** The hourly values from which it was measured. */
  readonly used: Float32Array;
  readonly basisDays: number;
}

/** Undefined without lasting growth, or if the space lasts for more than a year. */
export function forecast(
  growth: Growth,
  present: { readonly usedBytes: number; readonly sizeBytes: number },
): Forecast | undefined {
  if (present.sizeBytes <= 0) return undefined;
  const bytesPerDay = typicalRate(growth);
  if (!isLasting(growth, bytesPerDay) || hasStopped(growth, bytesPerDay)) return undefined;
  const peak = Math.max(present.usedBytes, presentPeak(growth.used, bytesPerDay));
  const daysLeft = Math.max(0, present.sizeBytes - peak) / bytesPerDay;
  return daysLeft <= MAX_DAYS_LEFT ? { bytesPerDay, daysLeft, basisDays: growth.basisDays } : undefined;
}

/**
 * Undefined without enough history.
 * @param used the hourly means of `FORECAST_DAYS` days up to the present hour, with NaN for gaps
 */
export function measureGrowth(used: Float32Array): Growth | undefined {
  const days = (used.length - used.findIndex(Number.isFinite)) / 24;
  const ratesOver = (lagDays: number) =>
    Array.from({ length: FORECAST_DAYS - lagDays }, (_, age) => {
      const end = used.length - 24 * age;
      return median(changes(used, 24 * lagDays, end - 24, end)) / lagDays;
    });
  const [daily, weekly] = [ratesOver(1), ratesOver(7)];
  const isEnough = days >= MIN_DAYS && known(weekly).length >= MIN_DAYS - 7 && known(daily.slice(0, 7)).length > 0;
  const noise = median(daily.slice(7).map((before, age) => Math.abs((daily[age] as number) - before)));
  return isEnough ? { used, daily, weekly, noise, basisDays: Math.round(days) } : undefined;
}

/** The rate of the typical week, unless copies have raised it far above that of the typical day. */
function typicalRate({ daily, weekly }: Growth): number {
  const [ofDay, ofWeek] = [median(daily), median(weekly)];
  const confirms = (rate: number) => rate > 0.6 * ofWeek;
  // Two copies cannot be part of all weeks. Such growth counts even if it comes on one day of the week.
  return confirms(ofDay) || weekly.every(confirms) ? ofWeek : Math.min(ofDay, ofWeek);
}

function isLasting({ daily, noise, weekly }: Growth, rate: number): boolean {
  if (!(7 * rate > MIN_GROWTH_TO_NOISE * noise)) return false;
  const isSlow = (other: number) => other < rate / 2;
  if (!weekly.some(isSlow) && known(weekly).length > EVENT_DAYS) return true;
  const hasOneCleanupAtMost = weekly.findLastIndex(isSlow) - weekly.findIndex(isSlow) < EVENT_DAYS;
  // A copy on top of a weekly pattern can raise both typical rates, but does not recur on its weekday.
  const recurring = daily.slice(0, 7).reduce((sum, _, age) => sum + lowMedian(onWeekday(daily, age)), 0) / 7;
  return rate > 1.5 * noise && hasOneCleanupAtMost && !isSlow(recurring + noise);
}

/** Whether most days of the last week, or of the last two, have grown much less than earlier days. */
function hasStopped({ daily, noise, weekly }: Growth, rate: number): boolean {
  if (median(daily.slice(0, 14)) + noise < median(daily) / 4) return true;
  const shortfalls = daily.slice(0, 7).map((last, age) => median(onWeekday(daily, age + 7)) - last);
  const isLastWeekSlow = (known(weekly)[0] as number) < 0.75 * rate;
  return median(shortfalls) > rate / 2 + (isLastWeekSlow ? 0 : noise);
}

/** The usage if the recurring peak were now. Each of the last weeks gives an estimate, moved to the present level. */
function presentPeak(used: Float32Array, bytesPerDay: number): number {
  const peakOfWeekFrom = (start: number) =>
    used.subarray(start, start + WEEK_HOURS).reduce((peak, bytes, hour) => {
      const level = bytes - (bytesPerDay * (hour + 1)) / 24;
      return level > peak || Number.isNaN(peak) ? level : peak;
    }, Number.NaN);
  const estimates = [1, 2, 3].map((weeks) => {
    const lag = weeks * WEEK_HOURS;
    const grown = median(changes(used, lag, used.length - WEEK_HOURS, used.length).slice(-LEVEL_HOURS));
    return peakOfWeekFrom(used.length - lag) + grown;
  });
  // The estimate of a week with a copy counts that copy twice.
  const ofLastWeek = peakOfWeekFrom(used.length - WEEK_HOURS) + 7 * bytesPerDay;
  return Math.min(ofLastWeek, lowMedian(estimates) || ofLastWeek);
}

/** The known differences between the hours from `start` to `end` and those `lag` hours earlier. */
function changes(used: Float32Array, lag: number, start: number, end: number): number[] {
  const found: number[] = [];
  for (let hour = Math.max(lag, start); hour < end; hour++) {
    const change = (used[hour] as number) - (used[hour - lag] as number);
    if (Number.isFinite(change)) found.push(change);
  }
  return found;
}

/** The values of a day, and of the same weekday in earlier weeks. */
const onWeekday = (daily: readonly number[], age: number) => daily.slice(age).filter((_, day) => day % 7 === 0);

const known = (values: readonly number[]) => values.filter((value) => !Number.isNaN(value));
