export const HOUR_MS = 3_600_000;

export const DAY_MS = 24 * HOUR_MS;

export const percent = (ratio: number): string => `${Math.floor(100 * ratio)} %`;
