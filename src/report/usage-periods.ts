import type { Period } from '../archive/calendar.ts';
import { HOUR_MS } from '../engine/units.ts';
import { type RangeName, ranges } from '../usage/ring.ts';

export interface UsagePeriod extends Period {
  /** A range such as `week`, or a month such as `2026-12`. */
  readonly id: string;
}

export const PERIOD_HINT = 'name hour, day, week, month, year, or a calendar month that has begun, such as 2026-12';

/** The archive has hourly values, so the period begins at a full hour and is up to an hour longer. */
export function periodOfRange(id: RangeName, nowMs: number): UsagePeriod {
  const hourMs = Math.floor(nowMs / HOUR_MS) * HOUR_MS;
  return { id, fromMs: hourMs - ranges[id].steps * ranges[id].stepMs, toMs: hourMs + HOUR_MS };
}

/** In the time zone of the process. @param offset in months */
export function monthAt(atMs: number, offset = 0): UsagePeriod {
  const date = new Date(atMs);
  const startOf = (months: number) => new Date(date.getFullYear(), date.getMonth() + offset + months);
  const id = `${startOf(0).getFullYear()}-${String(startOf(0).getMonth() + 1).padStart(2, '0')}`;
  return { id, fromMs: startOf(0).getTime(), toMs: startOf(1).getTime() };
}

/** Undefined for any other text, and for a month that has not begun. */
export function findPeriod(id: string, nowMs: number): UsagePeriod | undefined {
  if (Object.hasOwn(ranges, id)) return periodOfRange(id as RangeName, nowMs);
  const month = /^2\d{3}-(0[1-9]|1[0-2])$/.test(id) ? monthAt(Date.parse(`${id}-15T12:00`)) : undefined;
  return month && month.fromMs <= nowMs ? month : undefined;
}
