export const MINUTE_MS = 60_000;

export const HOUR_MS = 3_600_000;

export const DAY_MS = 24 * HOUR_MS;

export const WEEK_MS = 7 * DAY_MS;

/** Rounds as the tables do, so that a finding names the same value. */
export const percent = (ratio: number): string => `${Math.round(100 * ratio)} %`;

export const gibibytes = (bytes: number): string => `${(bytes / 2 ** 30).toFixed(1)} GiB`;

/** `IPv4` for `ipv4`. */
export const familyTitle = (family: string): string => family.replaceAll('ipv', 'IPv');

const unitMs = { ms: 1, s: 1000, m: MINUTE_MS, h: HOUR_MS, d: DAY_MS, w: 7 * DAY_MS, y: 365 * DAY_MS };

/** Converts a duration of Prometheus, such as `1h30m`. */
export const durationMsOf = (duration: string): number =>
  [...duration.matchAll(/(\d+)([a-z]+)/g)].reduce(
    (sum, [, count, unit]) => sum + Number(count) * unitMs[unit as keyof typeof unitMs],
    0,
  );

/** The reverse of `durationMsOf`, rounded up to seconds: `2m30s`. */
export function prometheusDuration(ms: number): string {
  const minutes = Math.floor(ms / MINUTE_MS);
  const parts = { h: Math.floor(minutes / 60), m: minutes % 60, s: Math.ceil((ms % MINUTE_MS) / 1000) };
  return Object.entries(parts)
    .filter(([, count]) => count > 0)
    .map(([unit, count]) => `${count}${unit}`)
    .join('');
}
