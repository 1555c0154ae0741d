import { addDays, type Period } from '../archive/calendar.ts';

/** A week of ISO 8601, from Monday to Sunday in the time zone of the process. */
export interface Week extends Period {
  /** `2026-W52`. Ids sort by time. */
  readonly id: string;
  readonly number: number;
}

export function weekAt(atMs: number): Week {
  // Temporal's own time zone is UTC if `TZ` is a path or an offset such as `JST-9`, so `Date` provides the day.
  const local = new Date(atMs);
  const day = new Temporal.PlainDate(local.getFullYear(), local.getMonth() + 1, local.getDate());
  const { dayOfWeek, weekOfYear: number = 0, yearOfWeek: year } = day;
  const fromMs = addDays(atMs, 1 - dayOfWeek);
  return { id: `${year}-W${String(number).padStart(2, '0')}`, number, fromMs, toMs: addDays(fromMs, 7) };
}

export const weekBefore = ({ fromMs }: Period): Week => weekAt(fromMs - 1);

/** Undefined if there is no such week. */
export function parseWeek(id: string): Week | undefined {
  const [, year, number] = /^(2\d{3})-W(\d\d)$/i.exec(id) ?? [];
  // The first week is that of 4 January.
  const week = year ? weekAt(new Date(Number(year), 0, 4 + 7 * (Number(number) - 1)).getTime()) : undefined;
  return week?.id === id.toUpperCase() ? week : undefined;
}

/** `last`, or the id of a week that has begun. */
export function findWeek(name: string, nowMs: number): Week | undefined {
  const week = name === 'last' ? weekBefore(weekAt(nowMs)) : parseWeek(name);
  return week && week.fromMs <= nowMs ? week : undefined;
}

export const WEEK_HINT = 'name a week that has begun, such as 2026-W52, or last';
