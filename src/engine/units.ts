export const MINUTE_MS = 60_000;

export const HOUR_MS = 3_600_000;

export const DAY_MS = 24 * HOUR_MS;

export const WEEK_MS = 7 * DAY_MS;

export const percent = (ratio: number): string => `${Math.floor(100 * ratio)} %`;

/** `IPv4` for `ipv4`. */
export const familyTitle = (family: string): string => family.replaceAll('ipv', 'IPv');
