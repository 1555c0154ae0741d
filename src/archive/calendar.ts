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
