// Days are those of the time zone of the process, so one can have 23 or 25 hours.

/** In milliseconds since the epoch. The end is not included. */
export interface Period {
  readonly fromMs: number;
  readonly toMs: number;
}

/** The start of the day that comes `count` days after that of `atMs`. */
export function addDays(atMs: number, count: number): number {
  const date = new Date(atMs);
  return new Date(date.getFullYear(), date.getMonth(), date.getDate() + count).getTime();
}

export const startOfDay = (atMs: number): number => addDays(atMs, 0);

export const overlapMs = (a: Period, b: Period): number =>
  Math.max(0, Math.min(a.toMs, b.toMs) - Math.max(a.fromMs, b.fromMs));

/** The same time without overlaps, oldest first. */
export function unite(periods: readonly Period[]): readonly Period[] {
  const united: Period[] = [];
  for (const { fromMs, toMs } of periods.toSorted((a, b) => a.fromMs - b.fromMs)) {
    const last = united.at(-1);
    if (!last || last.toMs < fromMs) united.push({ fromMs, toMs });
    else united[united.length - 1] = { fromMs: last.fromMs, toMs: Math.max(last.toMs, toMs) };
  }
  return united;
}

/** Time that several periods share counts once. */
export const coveredMs = (periods: readonly Period[], within: Period): number =>
  unite(periods).reduce((sum, period) => sum + overlapMs(period, within), 0);

/** Whole days, of which the last is that of `nowMs`. */
export const lastDays = (count: number, nowMs: number): Period => ({
  fromMs: addDays(nowMs, 1 - count),
  toMs: addDays(nowMs, 1),
});

export function daysOf({ fromMs, toMs }: Period): readonly Period[] {
  const days: Period[] = [];
  for (let atMs = startOfDay(fromMs); atMs < toMs; atMs = addDays(atMs, 1))
    days.push({ fromMs: atMs, toMs: addDays(atMs, 1) });
  return days;
}

/** For `formatTime`: the minutes by which the time zone of the process is behind UTC. */
export const localOffset = (atMs: number): number => new Date(atMs).getTimezoneOffset();
