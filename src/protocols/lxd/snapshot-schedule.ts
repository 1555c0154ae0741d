import { lookUp } from '../../engine/look-up.ts';
import type { Memory } from '../../engine/memory.ts';
import { DAY_MS } from '../../engine/units.ts';
import { parseTimestamp } from './limits.ts';

type Config = Readonly<Record<string, string>>;

const MINUTES_PER_DAY = 1440;

/** Omits `@startup` and `@never`, which have no interval. */
const aliases: Readonly<Record<string, string>> = {
  '@hourly': '0 * * * *',
  '@daily': '0 0 * * *',
  '@midnight': '0 0 * * *',
  '@weekly': '0 0 * * 0',
  '@monthly': '0 0 1 * *',
  '@annually': '0 0 1 1 *',
  '@yearly': '0 0 1 1 *',
};

const months = ['jan', 'feb', 'mar', 'apr', 'may', 'jun', 'jul', 'aug', 'sep', 'oct', 'nov', 'dec'];
const weekdays = ['sun', 'mon', 'tue', 'wed', 'thu', 'fri', 'sat'];

/** Units of `snapshots.expiry` in seconds. */
const expiryUnits: Readonly<Record<string, number>> = {
  S: 1,
  M: 60,
  H: 3600,
  d: 86_400,
  w: 7 * 86_400,
  m: 30 * 86_400,
  y: 365 * 86_400,
};

/** Cached intervals by schedule. Most instances share a few schedules, and a calculation checks thousands of dates. */
const intervals = new Map<string, number | undefined>();
const MAX_CACHED_INTERVALS = 1000;

/**
 * Returns the deadline for the next scheduled snapshot: the latest of `times` plus twice the schedule's longest
 * interval. Returns undefined if there is no schedule, or if each snapshot expires before the next one is due.
 * @param times when the newest snapshot was taken, the instance or volume was created or started, and the schedule set
 */
export function snapshotDeadline(config: Config, times: readonly (number | undefined)[]): number | undefined {
  const interval = longestInterval(config['snapshots.schedule']);
  if (interval === undefined || parseExpiry(config['snapshots.expiry']) < interval) return undefined;
  return Math.max(...times.map((time) => time ?? 0)) + 2 * interval;
}

/** Converts `snapshots.expiry`, such as "1w 2d", to seconds. Infinite if it is not set. */
function parseExpiry(expiry = ''): number {
  const terms = [...expiry.matchAll(/(\d+)([SMHdwmy])/g)];
  if (terms.length === 0) return Number.POSITIVE_INFINITY;
  return terms.reduce((sum, [, count, unit = '']) => sum + Number(count) * (expiryUnits[unit] ?? 0), 0);
}

/** Time of the newest snapshot or backup in seconds since the epoch. */
export function newestCreatedAt(snapshots: readonly { readonly created_at?: string }[]): number | undefined {
  const times = snapshots.flatMap((snapshot) => parseTimestamp(snapshot.created_at) ?? []);
  return times.length > 0 ? Math.max(...times) : undefined;
}

/** Times are in seconds since the epoch. `changedAt` is 0 if rackwatch has seen no change. */
interface KnownSchedule {
  readonly schedule: string;
  readonly changedAt: number;
  readonly firstSeenAt: number;
}

const SCHEDULE = 'snapshot_schedule';

function parseKnown(value = ''): KnownSchedule | undefined {
  const [, changedAt, firstSeenAt, schedule] = /^(\d+) (\d+) (.*)$/s.exec(value) ?? [];
  return schedule ? { schedule, changedAt: Number(changedAt), firstSeenAt: Number(firstSeenAt) } : undefined;
}

/** Remembers when schedules changed, because the server does not report it. */
export class ScheduleHistory {
  #schedules: ReadonlyMap<string, KnownSchedule> | undefined;

  /** `configs` has the configuration of each instance or volume. `now` is in seconds since the epoch. */
  update(configs: ReadonlyMap<string, Config>, now: number, memory: Memory): void {
    const stored = memory.get(SCHEDULE);
    const firstSeenAt = Math.floor(now);
    const schedules = new Map<string, KnownSchedule>();
    for (const [key, { 'snapshots.schedule': schedule }] of configs) {
      if (!schedule) continue;
      const known = this.#schedules?.get(key) ?? parseKnown(stored.get(key));
      const changedAt = known || this.#schedules ? firstSeenAt : 0;
      schedules.set(key, known?.schedule === schedule ? known : { schedule, changedAt, firstSeenAt });
    }
    this.#schedules = schedules;
    memory.set(
      SCHEDULE,
      Array.from(schedules, ([key, one]) => [key, `${one.changedAt} ${one.firstSeenAt} ${one.schedule}`]),
    );
  }

  /**
   * Returns when the schedule last changed. If rackwatch saw no change, returns 0 if snapshots exist, and otherwise the
   * time at which it first saw the schedule, which may have been set just before that.
   */
  validSince(key: string, hasSnapshots: boolean): number {
    const { changedAt = 0, firstSeenAt = 0 } = this.#schedules?.get(key) ?? {};
    return hasSnapshots ? changedAt : firstSeenAt;
  }
}

/**
 * Returns the longest time between two snapshots of `snapshots.schedule` in seconds. The schedule is a list of aliases
 * and cron expressions. Returns undefined if the schedule is invalid or not periodic.
 * https://documentation.ubuntu.com/lxd/latest/reference/instance_options/#instance-options-snapshots-schedule
 */
export function longestInterval(schedule = ''): number | undefined {
  if (!intervals.has(schedule)) {
    if (intervals.size >= MAX_CACHED_INTERVALS) intervals.clear();
    intervals.set(schedule, parseSchedule(schedule.trim().toLowerCase()));
  }
  return intervals.get(schedule);
}

/** Returns the interval of the most frequent entry. A comma only separates entries if a space or `@` follows it. */
function parseSchedule(schedule: string): number | undefined {
  const entries = schedule.split(/,\s+|,(?=@)/);
  const seconds = entries.flatMap((entry) => parseCron(lookUp(aliases, entry) ?? entry) ?? []);
  return seconds.length > 0 ? Math.min(...seconds) : undefined;
}

/** Returns the longest interval of a cron expression in seconds. */
function parseCron(expression: string): number | undefined {
  const fields = expression.split(/\s+/);
  if (fields.length !== 5) return undefined;
  const [minuteField = '', hourField = '', dayField = '', monthField = '', weekdayField = ''] = fields;
  const minutes = parseField(minuteField, 0, 59);
  const hours = parseField(hourField, 0, 23);
  const minutesOfDay = hours.flatMap((hour) => minutes.map((minute) => hour * 60 + minute));
  if (minutesOfDay.length === 0) return undefined;
  const days = findDays(dayField, monthField, weekdayField);
  if (days.length === 0) return undefined;
  const dailySpan = (minutesOfDay.at(-1) as number) - (minutesOfDay[0] as number);
  return Math.max(longestGap(days) * MINUTES_PER_DAY - dailySpan, longestGap(minutesOfDay)) * 60;
}

/**
 * Returns the matching days of a four-year period, as days since the epoch. As in cron, only one of day and weekday has
 * to match if both are restricted.
 */
function findDays(dayField: string, monthField: string, weekdayField: string): number[] {
  const allowedDays = new Set(parseField(dayField, 1, 31));
  const allowedMonths = new Set(parseField(monthField, 1, 12, months));
  const allowedWeekdays = new Set(parseField(weekdayField, 0, 7, weekdays).map((weekday) => weekday % 7));
  const isUnrestricted = (field: string) => field.startsWith('*') || field === '?';
  const firstDay = Date.UTC(2024, 0, 1) / DAY_MS;
  return Array.from({ length: 4 * 366 }, (_, index) => firstDay + index).filter((day) => {
    const date = new Date(day * DAY_MS);
    if (!allowedMonths.has(date.getUTCMonth() + 1)) return false;
    const [matchesDay, matchesWeekday] = [allowedDays.has(date.getUTCDate()), allowedWeekdays.has(date.getUTCDay())];
    return isUnrestricted(dayField) || isUnrestricted(weekdayField)
      ? matchesDay && matchesWeekday
      : matchesDay || matchesWeekday;
  });
}

const longestGap = (values: readonly number[]): number =>
  Math.max(0, ...values.slice(1).map((value, index) => value - (values[index] as number)));

/**
 * Sorted values of a field; empty if it is invalid.
 * @param names names of the values, starting with the lowest
 */
function parseField(field: string, lowest: number, highest: number, names: readonly string[] = []): number[] {
  const terms = field.split(',').map((term) => parseTerm(term, lowest, highest, names));
  if (terms.some((values) => values.length === 0)) return [];
  return [...new Set(terms.flat())].sort((a, b) => a - b);
}

/** Parses `*`, `5`, `1-5`, `mon-fri`, with an optional step: `10/20` continues to the end of the range. */
function parseTerm(term: string, lowest: number, highest: number, names: readonly string[]): number[] {
  const [, from = '', to, step = '1'] = /^(\*|\?|\w+)(?:-(\w+))?(?:\/(\d+))?$/.exec(term) ?? [];
  if (from === '' || Number(step) === 0) return [];
  const parseValue = (text: string) => (names.includes(text) ? names.indexOf(text) + lowest : Number(text));
  const isWildcard = from === '*' || from === '?';
  const first = isWildcard ? lowest : parseValue(from);
  const last = isWildcard || (to === undefined && term.includes('/')) ? highest : parseValue(to ?? from);
  const values = [];
  if (first >= lowest && last <= highest)
    for (let value = first; value <= last; value += Number(step)) values.push(value);
  return values;
}
