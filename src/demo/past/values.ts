import type { Period } from '../../archive/calendar.ts';
import { DAY_MS, MINUTE_MS } from '../../engine/units.ts';
import type { Measure } from '../../usage/measures.ts';
import { dailyFactor, fractionOf } from '../wave.ts';
import type { Peak } from './peak.ts';

/** How far a value follows the load of the cluster, by the end of the name of its measure. */
const sensitivities: readonly (readonly [RegExp, number])[] = [
  [/(Used|Stored|Size|Sessions|Routes)$/, 0],
  [/Memory$/, 0.07],
  [/(Temperature|Fans)$/, 0.12],
  [/Power$/, 0.2],
  [/Latency$/, 0.5],
];

/** Smooth noise around 0 for each minute. Series use different parts of it, and its length fits no whole days. */
const NOISE_MINUTES = 5767;
function createNoise(): Float32Array {
  const layer = (minute: number, period: number) => {
    const [step, share] = [Math.floor(minute / period), (minute % period) / period];
    return (1 - share) * fractionOf(`${period}/${step}`) + share * fractionOf(`${period}/${step + 1}`) - 0.5;
  };
  return Float32Array.from(
    { length: NOISE_MINUTES },
    (_, i) => 0.2 * layer(i, 1) + 0.35 * layer(i, 4) + 0.35 * layer(i, 23),
  );
}

/** The days in which a pool or a volume would have grown to its present use. */
const growthDays: Readonly<Record<string, number>> = {
  'infra/mail': 75,
  'local/orilla': 40,
  'home/photos': 130,
  'default/nextcloud': 150,
  'homelab/': 110,
  'abydos/': 300,
};

/** Returns the mean of a value in a period of the past. */
export type PastValue = (period: Period) => number;

/** Returns a function that invents a past which leads to the current value of a series. */
export function simulateValues(
  nowMs: number,
  peakOf: Peak,
): (measure: Measure, id: string, current: number) => PastValue {
  const noise = createNoise();
  return (measure, id, current) => {
    const sensitivity = sensitivities.find(([pattern]) => pattern.test(measure))?.[1] ?? 1;
    const offset = Math.floor(fractionOf(`${measure}/${id}`) * NOISE_MINUTES);
    const noiseAt = (step: number) => noise[(offset + Math.floor(step)) % NOISE_MINUTES] ?? 0;
    const growthMs = /(Used|Stored)$/.test(measure)
      ? (growthDays[id] ?? 1500 + offset) * DAY_MS
      : Number.POSITIVE_INFINITY;
    const shape: PastValue = ({ fromMs, toMs }) => {
      const [atMs, lengthMs] = [(fromMs + toMs) / 2, toMs - fromMs];
      // Longer means are smoother.
      const ripple = noiseAt(atMs / MINUTE_MS) * Math.max(0.2, MINUTE_MS / lengthMs);
      const load =
        (lengthMs < DAY_MS ? dailyFactor(atMs) : 1) *
        (1 + (lengthMs > MINUTE_MS ? 0.6 * noiseAt(atMs / DAY_MS) : 0)) *
        (1 + ripple);
      return Math.exp((atMs - nowMs) / growthMs) * (1 + sensitivity * (load - 1));
    };
    const scale = current / shape({ fromMs: nowMs - MINUTE_MS, toMs: nowMs });
    const peak = peakOf(measure, id);
    return (period) => scale * shape(period) + (peak?.(period) ?? 0);
  };
}
