const DAY_SECONDS = 86_400;
const RIPPLE_SECONDS = 420;
/** The sum of both amplitudes must be below 1: otherwise rates could be negative, and counters could fall. */
const DAY_AMPLITUDE = 0.55;
const RIPPLE_AMPLITUDE = 0.3;
const FULL_CIRCLE = 2 * Math.PI;

/** A rate that follows two sine waves: one with a period of a day, and a ripple of a few minutes. */
export interface Wave {
  /** Average, in units per second. */
  readonly mean: number;
  /** Phase of the ripple, from 0 to 1. */
  readonly phase: number;
}

/** The daily part of every wave, around 1. */
export const dailyFactor = (atMs: number): number =>
  1 + DAY_AMPLITUDE * Math.sin(FULL_CIRCLE * (atMs / 1000 / DAY_SECONDS - 0.375));

/** The rate at a moment, in units per second. */
export function rateAt({ mean, phase }: Wave, atMs: number): number {
  const seconds = atMs / 1000;
  return mean * (dailyFactor(atMs) + RIPPLE_AMPLITUDE * Math.sin(FULL_CIRCLE * (seconds / RIPPLE_SECONDS + phase)));
}

/** Integral of the rate: the value at `toMs` of a counter that started at `fromMs`. */
export function totalOver({ mean, phase }: Wave, fromMs: number, toMs: number): number {
  if (toMs <= fromMs) return 0;
  const antiderivative = (ms: number) => {
    const seconds = ms / 1000;
    const dailyTerm =
      DAY_AMPLITUDE * (DAY_SECONDS / FULL_CIRCLE) * Math.cos(FULL_CIRCLE * (seconds / DAY_SECONDS - 0.375));
    const rippleTerm =
      RIPPLE_AMPLITUDE * (RIPPLE_SECONDS / FULL_CIRCLE) * Math.cos(FULL_CIRCLE * (seconds / RIPPLE_SECONDS + phase));
    return seconds - dailyTerm - rippleTerm;
  };
  return mean * (antiderivative(toMs) - antiderivative(fromMs));
}

/** The seconds of a period, weighted by the load of a service: about one per second, and different for each name. */
export function busySeconds(name: string, fromMs: number, toMs: number): number {
  const wave = { mean: 0.2 + 0.4 * fractionOf(`${name}/requests`), phase: fractionOf(name) };
  return (0.7 * Math.max(0, toMs - fromMs)) / 1000 + totalOver(wave, fromMs, toMs);
}

/** The same since midnight, when the simulated services restart. */
export const busySecondsToday = (name: string, nowMs: number): number =>
  busySeconds(name, nowMs - (nowMs % (1000 * DAY_SECONDS)), nowMs);

/** Hashes a name (FNV-1a) to a number from 0 to 1, for values that look random but never change. */
export function fractionOf(name: string): number {
  let hash = 0x811c9dc5;
  for (let i = 0; i < name.length; i++) hash = Math.imul(hash ^ name.charCodeAt(i), 0x01000193);
  // Mixes the bits again, because the last bytes have little effect on the high bits of FNV-1a.
  hash = Math.imul(hash ^ (hash >>> 15), 0x2c1b3c6d);
  return ((hash ^ (hash >>> 12)) >>> 0) / 2 ** 32;
}
