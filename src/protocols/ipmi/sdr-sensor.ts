import { type AnalogFormat, decodeFactors } from './conversion.ts';
import { decodeRecordName } from './id-string.ts';

/** In the order of Get Sensor Thresholds: l lower, u upper, nc non-critical, c critical, nr non-recoverable. */
export const thresholdNames = ['lnc', 'lc', 'lnr', 'unc', 'uc', 'unr'] as const;
export type ThresholdName = (typeof thresholdNames)[number];

export type AnalogParameters = Readonly<NonNullable<ReturnType<typeof decodeAnalog>>>;

export interface Sensor {
  readonly name: string;
  /** Set if `name` differs from the one that the specification derives from a shared record. */
  readonly specifiedName?: string;
  readonly number: number;
  readonly lun: number;
  /** Owner of the sensor: 20h is the BMC, and odd ids are system software. */
  readonly ownerId: number;
  readonly channel: number;
  readonly entityId: number;
  readonly entityInstance: number;
  readonly sensorType: number;
  /** 01h threshold, 02h to 0Ch generic, 6Fh sensor-specific, 70h to 7Fh OEM. */
  readonly eventReadingType: number;
  /** Bit mask of the readable states or, for a threshold sensor, thresholds (in the order of `thresholdNames`). */
  readonly readableMask: number;
  readonly analog?: AnalogParameters;
  /** Raw thresholds stored in the record. The current thresholds of the sensor can differ. */
  readonly rawThresholds?: Readonly<Record<ThresholdName, number>>;
}

/** Decodes the fields that all sensor records have. The event/reading type is the byte after the sensor type. */
const decodeCommon = (record: Buffer, nameOffset: number, typeOffset: number, readableMask: number): Sensor => ({
  ownerId: record.readUInt8(5),
  lun: record.readUInt8(6) & 0x03,
  channel: record.readUInt8(6) >> 4,
  number: record.readUInt8(7),
  entityId: record.readUInt8(8),
  entityInstance: record.readUInt8(9),
  name: decodeRecordName(record, nameOffset),
  sensorType: record.readUInt8(typeOffset),
  eventReadingType: record.readUInt8(typeOffset + 1),
  readableMask,
});

export function decodeFullSensor(record: Buffer): Sensor {
  const sensor = decodeCommon(record, 47, 12, record.readUInt16LE(18));
  const analog = decodeAnalog(record);
  if (!analog) return sensor;
  // The record stores the thresholds in the reverse order of `thresholdNames`.
  const thresholds = thresholdNames.map((name, index) => [name, record.readUInt8(41 - index)]);
  return { ...sensor, analog, rawThresholds: Object.fromEntries(thresholds) };
}

function decodeAnalog(record: Buffer) {
  const units = record.readUInt8(20);
  const format = units >> 6;
  if (format === 3) return undefined;
  return {
    format: format as AnalogFormat,
    factors: decodeFactors(record.subarray(24, 30)),
    linearization: record.readUInt8(23) & 0x7f,
    baseUnit: record.readUInt8(21),
    modifierUnit: record.readUInt8(22),
    /** How the two units combine: 0 base unit only, 1 base / modifier, 2 base · modifier. */
    modifierUse: (units >> 1) & 0x03,
    /** 0 no rate, 1 to 6 per microsecond, millisecond, second, minute, hour, day. */
    rate: (units >> 3) & 0x07,
    isPercent: (units & 0x01) !== 0,
  };
}

export const decodeCompactSensors = (record: Buffer): Sensor[] =>
  expandRecord(decodeCommon(record, 31, 12, record.readUInt16LE(18)), record.readUInt8(23), record.readUInt8(24));

export const decodeEventOnlySensors = (record: Buffer): Sensor[] =>
  expandRecord(decodeCommon(record, 16, 10, 0), record.readUInt8(12), record.readUInt8(13));

/**
 * One record can describe several sensors (§43.2). They get consecutive numbers and a name suffix each. Dell names such a
 * record after its first bay instead, so the fourth sensor of "Drive 15" is "Drive 18", and not "Drive 153".
 */
function expandRecord(sensor: Sensor, sharing: number, modifier: number): Sensor[] {
  const count = sharing & 0x0f;
  if (count <= 1) return [sensor];
  const usesLetters = ((sharing >> 4) & 0x03) === 1;
  const firstSuffix = modifier & 0x7f;
  const firstBay = usesLetters || firstSuffix > 0 ? undefined : /(?<= )\d+$/.exec(sensor.name);
  return Array.from({ length: count }, (_, index) => {
    const specifiedName = `${sensor.name}${usesLetters ? letterSuffix(firstSuffix + index) : firstSuffix + index}`;
    const expanded = {
      ...sensor,
      number: (sensor.number + index) & 0xff,
      entityInstance: sensor.entityInstance + ((modifier & 0x80) !== 0 ? index : 0),
      name: specifiedName,
    };
    if (!firstBay) return expanded;
    return {
      ...expanded,
      name: `${sensor.name.slice(0, firstBay.index)}${Number(firstBay[0]) + index}`,
      specifiedName,
    };
  });
}

/** 0 is A, 25 is Z, 26 is AA. */
const letterSuffix = (index: number): string =>
  (index >= 26 ? letterSuffix(Math.floor(index / 26) - 1) : '') + String.fromCharCode(0x41 + (index % 26));
