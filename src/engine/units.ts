export const MINUTE_MS = 60_000;

export const HOUR_MS = 3_600_000;

export const DAY_MS = 24 * HOUR_MS;

export const WEEK_MS = 7 * DAY_MS;

/** Rounds as the tables do, so that a finding names the same value. */
export const percent = (ratio: number): string => `${Math.round(100 * ratio)} %`;

const numberWords = ['zero', 'one', 'two', 'three', 'four', 'five', 'six', 'seven', 'eight', 'nine', 'ten'];

export const numberInWords = (value: number): string => numberWords[value] ?? String(value);

export const gibibytes = (bytes: number): string => `${(bytes / 2 ** 30).toFixed(1)} GiB`;

/** `IPv4` for `ipv4`. */
export const familyTitle = (family: string): string => family.replaceAll('ipv', 'IPv');

const unitMs = {
  ns: 1e-6,
  us: 1e-3,
  µs: 1e-3,
  ms: 1,
  s: 1000,
  m: MINUTE_MS,
  h: HOUR_MS,
  d: DAY_MS,
  w: WEEK_MS,
  y: 365 * DAY_MS,
};

/**
 * A duration of Prometheus, such as `1h30m` or `0`. It may also have fractions, the small units of Go, and any order.
 * `M` is no unit, because it could mean months.
 */
export const durationPattern = /^(0|(\d+(\.\d+)?([nuµm]s|[smhdwySHDW]))+)$/;

/** Milliseconds, which can have a fraction. Undefined if the text is not a duration. */
export function parseDuration(text: string): number | undefined {
  if (!durationPattern.test(text)) return undefined;
  let ms = 0;
  for (const [, count, unit] of text.toLowerCase().matchAll(/([\d.]+)([a-zµ]+)/g))
    ms += Number(count) * unitMs[unit as keyof typeof unitMs];
  // Otherwise, 1.1h would be 3960000.0000000005.
  return Number(ms.toFixed(6));
}

/** For a duration that has been validated. An empty text is 0. */
export const durationMsOf = (duration: string): number => parseDuration(duration) ?? 0;

/** The reverse of `durationMsOf`, rounded up to seconds: `2m30s`. */
export function prometheusDuration(ms: number): string {
  const minutes = Math.floor(ms / MINUTE_MS);
  const parts = { h: Math.floor(minutes / 60), m: minutes % 60, s: Math.ceil((ms % MINUTE_MS) / 1000) };
  return Object.entries(parts)
    .filter(([, count]) => count > 0)
    .map(([unit, count]) => `${count}${unit}`)
    .join('');
}
