// The browser loads this module as well, so it imports only types.
import type { Unit } from './measures.ts';

interface Scale {
  /** Converts the stored value to the first symbol. */
  readonly factor: number;
  readonly base: number;
  readonly symbols: readonly string[];
}

const scales: Readonly<Record<Unit, Scale>> = {
  ratio: { factor: 100, base: 1, symbols: ['%'] },
  cores: { factor: 1, base: 1, symbols: [''] },
  bytes: { factor: 1, base: 1024, symbols: ['B', 'KiB', 'MiB', 'GiB', 'TiB', 'PiB'] },
  throughput: { factor: 1, base: 1000, symbols: ['B/s', 'kB/s', 'MB/s', 'GB/s'] },
  traffic: { factor: 8, base: 1000, symbols: ['b/s', 'kb/s', 'Mb/s', 'Gb/s', 'Tb/s'] },
  seconds: { factor: 1000, base: 1000, symbols: ['ms', 's'] },
  perSecond: { factor: 1, base: 1, symbols: ['/s'] },
  watts: { factor: 1, base: 1000, symbols: ['W', 'kW'] },
  celsius: { factor: 1, base: 1, symbols: ['°C'] },
  rpm: { factor: 1, base: 1, symbols: ['rpm'] },
  number: { factor: 1, base: 1, symbols: [''] },
};

/** The symbol that suits a value, and how much of the stored unit one of it is. */
function chooseSymbol(unit: Unit, value: number): readonly [symbol: string, size: number] {
  const { base, factor, symbols } = scales[unit];
  let power = 0;
  while (power < symbols.length - 1 && Math.abs(value * factor) >= 999.5 * base ** power) power++;
  return [symbols[power] as string, base ** power / factor];
}

/** `12,345`. `Intl` would take longer than the rest of a table. */
export const formatCount = (value: number): string => String(Math.round(value)).replace(/\B(?=(\d{3})+$)/g, ',');

/** The number and its symbol: `['4.1', 'TiB']`. */
export function splitValue(unit: Unit, value: number): readonly [number: string, symbol: string] {
  const [symbol, size] = chooseSymbol(unit, value);
  const scaled = value / size;
  if (unit === 'cores') return [scaled.toFixed(scaled < 10 ? 2 : 1), symbol];
  const hasFraction = Math.abs(scaled) < (unit === 'bytes' ? 99.95 : 9.95) && (size !== 1 || !Number.isInteger(scaled));
  return [hasFraction && scaled !== 0 ? scaled.toFixed(1) : formatCount(scaled), symbol];
}

export function formatValue(unit: Unit, value: number): string {
  const [number, symbol] = splitValue(unit, value);
  return symbol === '' || symbol === '/s' ? number + symbol : `${number} ${symbol}`;
}

export const isShownAsZero = (unit: Unit, value: number): boolean => Number(splitValue(unit, value)[0]) === 0;

/** A round upper end of an axis, whose half is round as well. */
export function roundUp(unit: Unit, value: number): number {
  const [, size] = chooseSymbol(unit, value);
  // Below this, the half would be printed as 0.
  const least = unit === 'cores' ? 0.02 : 0.2;
  const scaled = Math.max(least, value / size || 1);
  const magnitude = 10 ** Math.floor(Math.log10(scaled));
  const top = magnitude * ([1, 2, 3, 4, 6, 8].find((step) => step * magnitude >= scaled) ?? 10);
  return (top === 1000 && unit === 'bytes' ? 1024 : top) * size;
}

/** `40 s`, `14 min`, `3 h 5 min`, `6 days`. */
export function formatDuration(ms: number): string {
  const seconds = Math.round(Math.max(0, ms) / 1000);
  const minutes = Math.floor(seconds / 60);
  if (minutes < 1) return `${seconds} s`;
  if (minutes < 60) return `${minutes} min`;
  const hours = Math.floor(minutes / 60);
  if (hours >= 48) return `${Math.floor(hours / 24)} days`;
  return hours < 10 && minutes % 60 > 0 ? `${hours} h ${minutes % 60} min` : `${hours} h`;
}

/** With its two largest units: `1 min 20 s`, `13 h 5 min` or `2 days 23 h`. */
export function formatExactDuration(ms: number): string {
  const seconds = Math.round(Math.max(0, ms) / 1000);
  const [minutes, hours] = [Math.floor(seconds / 60), Math.floor(seconds / 3600)];
  const pair = (first: string, rest: number, unit: string) => (rest > 0 ? `${first} ${rest} ${unit}` : first);
  if (hours >= 48) return pair(`${Math.floor(hours / 24)} days`, hours % 24, 'h');
  if (hours > 0) return pair(`${hours} h`, minutes % 60, 'min');
  return minutes > 0 ? pair(`${minutes} min`, seconds % 60, 's') : `${seconds} s`;
}

/** `clock`: `03:12`. `moment`: `03:12`, `yesterday 18:40` or `3 Jan 18:40`. `date`: `3 Jan`. `weekday`: `Sun 3`. */
export type TimeStyle = 'clock' | 'moment' | 'date' | 'weekday' | 'month';

const DAY_MS = 86_400_000;

/** @param offsetAt the minutes by which the time zone is behind UTC at a time */
export function formatTime(style: TimeStyle, atMs: number, nowMs: number, offsetAt = (_ms: number) => 0): string {
  const toLocal = (ms: number) => ms - 60_000 * offsetAt(ms);
  const [weekday, day, month = '', year, clock] = new Date(toLocal(atMs)).toUTCString().split(/,? /);
  if (style === 'month') return month;
  if (style === 'date') return `${Number(day)} ${month}`;
  if (style === 'weekday') return `${weekday} ${Number(day)}`;
  const daysAgo = Math.floor(toLocal(nowMs) / DAY_MS) - Math.floor(toLocal(atMs) / DAY_MS);
  const time = clock?.slice(0, 5) ?? '';
  if (style === 'clock' || daysAgo === 0) return time;
  if (daysAgo === 1) return `yesterday ${time}`;
  return `${Number(day)} ${month} ${daysAgo > 300 ? year : time}`;
}

/** `2026-12-21T03:12Z`, for an address. */
export const formatMinute = (atMs: number): string => `${new Date(atMs).toISOString().slice(0, 16)}Z`;

/** The next time that the clock shows `07:00`, in the local zone. A day does not always have 24 hours. */
export function parseClock(text: string, nowMs: number): number | undefined {
  const [, hours, minutes] = /^([01]?\d|2[0-3]):([0-5]\d)$/.exec(text) ?? [];
  if (hours === undefined) return undefined;
  const at = (days: number) => new Date(nowMs).setHours(24 * days + Number(hours), Number(minutes), 0, 0);
  return at(0) > nowMs ? at(0) : at(1);
}
