import { durationMsOf } from '../../engine/units.ts';
import { faults, faultsByName } from '../index.ts';
import type { FaultDefinition } from './definition.ts';
import type { Limit, Limits } from './limit.ts';

/** The thresholds of a fault with their keys in `limits:`: `ALERT` or `ALERT.KEY`. */
export const keyedLimitsOf = ({
  limit,
  name,
  otherLimits = {},
}: FaultDefinition): readonly (readonly [string, Limit])[] => [
  ...(limit ? [[name, limit] as const] : []),
  ...Object.entries(otherLimits).map(([key, other]) => [`${name}.${key}`, other] as const),
];

export const limitsByKey: ReadonlyMap<string, Limit> = new Map(faults.flatMap(keyedLimitsOf));

/** The key that sets the delay of an alert. */
export const delayKey = (alert: string): string => `${alert}.for`;

/** Thresholds as numbers and delays as durations, by key. False switches a fault off. */
export type LimitSettings = Readonly<Record<string, number | string | false | undefined>>;

export function createLimits(settings: LimitSettings): Limits {
  const values = new Map(
    [...limitsByKey].filter(([key]) => settings[key] !== false).map(([key, limit]) => [limit, settings[key]]),
  );
  return {
    of: (limit) => Number(values.get(limit) ?? limit.defaultValue),
    delayMsOf: (alert) =>
      durationMsOf(settings[delayKey(alert)]?.toString() ?? faultsByName.get(alert)?.alert.for?.[0] ?? '0s'),
    hasOwnDelay: (alert) => settings[delayKey(alert)] !== undefined,
    isOff: (fault) => settings[fault] === false,
  };
}

export const defaultLimits = createLimits({});
