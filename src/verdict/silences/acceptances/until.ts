import * as z from 'zod';
import { DAY_MS, MINUTE_MS, parseDuration } from '../../../engine/units.ts';
import { parseClock } from '../../../usage/format.ts';
import type { Acceptance } from './acceptance.ts';

/* The values of `--until` and of the buttons. They have the local time zone, unless they name an offset. */

export type End = Pick<Acceptance, 'untilMs' | 'endsWithFault'>;

/** A fault that never ends must not be forgotten. */
export const MAX_DAYS_UNTIL_END = 30;

/** Dates have years of four digits. */
const LAST_DATE_MS = Date.UTC(9999, 11, 31);

const END_OF_DAY = '23:59:59';

const toLocal = (atMs: number): string => new Date(atMs - MINUTE_MS * new Date(atMs).getTimezoneOffset()).toISOString();

/** `2027-01-31` */
export const formatDay = (atMs: number): string => toLocal(atMs).slice(0, 10);

export const isEndOfDay = (atMs: number): boolean => toLocal(atMs).includes(END_OF_DAY);

/** `2027-01-31`, `2027-01-31 07:00`, or `it ends, at most until 2027-01-31`. */
export function formatEnd({ endsWithFault, untilMs }: End): string {
  if (endsWithFault) return `it ends, at most until ${formatDay(untilMs)}`;
  return isEndOfDay(untilMs) ? formatDay(untilMs) : toLocal(untilMs).slice(0, 16).replace('T', ' ');
}

/** @param name of the option, for errors @throws for an invalid or past end */
export function parseEnd(until: string, name: string, nowMs = Date.now()): End {
  const text = until.trim();
  if (/^end$/i.test(text)) return { untilMs: nowMs + MAX_DAYS_UNTIL_END * DAY_MS, endsWithFault: true };
  const untilMs = parseRelative(text, nowMs) ?? parseClock(text, nowMs) ?? parseDate(text);
  if (untilMs === undefined)
    throw new Error(`${name} ${until}: not a date such as 2027-01-31, a time such as 07:00, or a duration such as 8h`);
  if (untilMs <= nowMs) throw new Error(`${name} ${until}: this date is in the past`);
  return { untilMs };
}

function parseRelative(text: string, nowMs: number): number | undefined {
  const ms = parseDuration(text);
  return ms !== undefined && nowMs + ms <= LAST_DATE_MS ? nowMs + Math.ceil(ms) : undefined;
}

function parseDate(text: string): number | undefined {
  const [, day, time = END_OF_DAY] = /^(\S{10})(?:[T ](\d\d:\d\d(?::[\d.]+)?(?:Z|[+-]\d\d:?\d\d)?))?$/.exec(text) ?? [];
  return (z.iso.date().safeParse(day).success && Date.parse(`${day}T${time}`)) || undefined;
}
