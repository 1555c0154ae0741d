import type { TransceiverFacts } from '../facts.ts';

/** Converts a raw SNMP value to watts or °C. */
export type UnitConverter = (raw: number) => number;

export const dbmToWatts =
  (divisor: number): UnitConverter =>
  (raw) =>
    round(10 ** (raw / divisor / 10) / 1000);

export const divideBy =
  (divisor: number): UnitConverter =>
  (raw) =>
    round(raw / divisor);

const round = (value: number): number => Number(value.toPrecision(4));

/** Agents report these values (0 dBm or 0 °C) for transceivers without diagnostic sensors. */
const placeholders = { received: 0.001, transmitted: 0.001, temperature: 0 } as const;
const plausibleRanges = { received: [0, 1], transmitted: [0, 1], temperature: [-100, 200] } as const;

export type ReadingKey = Pick<TransceiverFacts, 'ifName' | 'kind' | 'lane'>;

/** Returns an empty list for an invalid value. Equal limits mean that none are set, so they are omitted. */
export function toTransceiverFacts(
  key: ReadingKey,
  value: number | undefined,
  minimum?: number,
  maximum?: number,
): readonly TransceiverFacts[] {
  const [lowest, highest] = plausibleRanges[key.kind];
  const isPlausible = (number: number | undefined): number is number =>
    number !== undefined && number >= lowest && number <= highest;
  if (!isPlausible(value) || value === placeholders[key.kind]) return [];
  const limits = {
    ...(isPlausible(minimum) ? { minimum } : {}),
    // Nexus 5000 reports maximum temperatures far below 0 °C.
    ...(isPlausible(maximum) && maximum > 0 ? { maximum } : {}),
  };
  // A module with several lanes has one temperature.
  const lane = key.kind === 'temperature' ? '' : key.lane;
  return [{ ...key, lane, value, ...(minimum === maximum ? {} : limits) }];
}
