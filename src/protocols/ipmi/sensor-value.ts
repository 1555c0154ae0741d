import { codeOf, SourceError } from '../../engine/errors.ts';
import { convertRaw, decodeFactors, isNonLinear } from './conversion.ts';
import { netFns } from './message.ts';
import { type Ask, MAX_READ_ATTEMPTS } from './sdr-repository.ts';
import { type Sensor, type ThresholdName, thresholdNames } from './sdr-sensor.ts';
import { CompletionError, completionCodes } from './status.ts';

export interface SensorValue {
  /** False if the sensor has no reading, because nothing is plugged in or it is disabled. */
  readonly isAvailable: boolean;
  /** In the sensor's unit; only for analogue sensors. */
  readonly value?: number;
  /** Bit mask of the crossed thresholds (in the order of `thresholdNames`), or of the active `eventStates`. */
  readonly states?: number;
}

export type Thresholds = Readonly<Partial<Record<ThresholdName, number>>>;

export interface ReadOptions {
  /** Use readings even if the BMC reports that scanning is disabled (Dell R410, R610; HP rx3600). */
  readonly ignoreScanningDisabled?: boolean | undefined;
}

const GET_FACTORS = 0x23;
const GET_THRESHOLDS = 0x27;
const GET_READING = 0x2d;
const THRESHOLD_READING_TYPE = 0x01;
const THRESHOLD_MASK = 0x3f;
/** Completion codes for a sensor that exists but has no reading. */
const noReadingCodes: ReadonlySet<number> = new Set([
  completionCodes.notPresent,
  completionCodes.illegalForSensor,
  completionCodes.notInThisState,
]);

export const isThresholdSensor = ({ eventReadingType }: Sensor): boolean => eventReadingType === THRESHOLD_READING_TYPE;

/**
 * Decodes the response to Get Sensor Reading (IPMI 2.0 §35.14), which has two to four bytes. `raw` and `states` are
 * invalid if the sensor is unavailable. Some BMCs omit the states.
 */
export function decodeSensorReading(data: Buffer) {
  if (data.length < 2) throw new SourceError('protocol', 'Get Sensor Reading: the response is too short');
  const [raw, flags, lowStates, highStates = 0] = data as unknown as [number, number, number?, number?];
  return {
    isAvailable: (flags & 0x20) === 0,
    isScanning: (flags & 0x40) !== 0,
    raw,
    states: lowStates === undefined ? undefined : lowStates | ((highStates & 0x7f) << 8),
  };
}

/** Decodes the response to Get Sensor Thresholds (§35.9): a mask of readable thresholds, and a raw byte for each. */
export function decodeThresholds(data: Buffer): Thresholds {
  if (data.length < 7) throw new SourceError('protocol', 'Get Sensor Thresholds: the response is too short');
  const thresholds = thresholdNames.map((name, index) => [name, data.readUInt8(1 + index)]);
  return Object.fromEntries(thresholds.filter((_, index) => (data.readUInt8(0) >> index) & 1));
}

/** Reads a sensor (IPMI 2.0 §35.14) and converts its value. */
export async function readSensor(ask: Ask, sensor: Sensor, options: ReadOptions = {}): Promise<SensorValue> {
  const data = await catchNoReading(ask(sensorRequest(sensor, GET_READING)));
  if (!data) return { isAvailable: false };
  const { isAvailable, isScanning, raw, states: rawStates } = decodeSensorReading(data);
  if (!isAvailable || (!isScanning && !options.ignoreScanningDisabled)) return { isAvailable: false };
  const value = await convert(ask, sensor, raw);
  const states = rawStates !== undefined && isThresholdSensor(sensor) ? rawStates & THRESHOLD_MASK : rawStates;
  // Avoids object spread, so that all results share a hidden class in V8.
  if (value === undefined) return states === undefined ? { isAvailable: true } : { isAvailable: true, states };
  return states === undefined ? { isAvailable: true, value } : { isAvailable: true, value, states };
}

/** Reads the thresholds of a sensor (§35.9) and converts them. Falls back to the values in its sensor data record. */
export async function readThresholds(ask: Ask, sensor: Sensor): Promise<Thresholds> {
  if (!isThresholdSensor(sensor) || !sensor.analog || (sensor.readableMask & THRESHOLD_MASK) === 0) return {};
  const thresholds: Partial<Record<string, number>> = {};
  for (const [name, raw] of Object.entries(await readRawThresholds(ask, sensor))) {
    const value = await convert(ask, sensor, raw);
    if (value !== undefined) thresholds[name] = value;
  }
  return thresholds;
}

async function readRawThresholds(ask: Ask, sensor: Sensor): Promise<Thresholds> {
  try {
    return decodeThresholds(await ask({ ...sensorRequest(sensor, GET_THRESHOLDS), attempts: MAX_READ_ATTEMPTS }));
  } catch (error) {
    // A sensor without readable thresholds can still have a reading.
    if (!(error instanceof CompletionError) && codeOf(error) !== 'timeout') throw error;
    const storedThresholds = Object.entries(sensor.rawThresholds ?? {});
    return Object.fromEntries(storedThresholds.filter((_, index) => (sensor.readableMask >> index) & 1));
  }
}

/** Also true for a discrete sensor with a unit and a nonzero factor M. The HP DL380 G7 has such sensors. */
export const hasAnalogValue = (sensor: Sensor): boolean => {
  const { analog } = sensor;
  return analog !== undefined && (isThresholdSensor(sensor) || (analog.baseUnit !== 0 && analog.factors.m !== 0));
};

async function convert(ask: Ask, sensor: Sensor, raw: number): Promise<number | undefined> {
  const { analog } = sensor;
  if (!analog || !hasAnalogValue(sensor)) return undefined;
  const { format, linearization } = analog;
  if (!isNonLinear(linearization)) return convertRaw(raw, format, analog.factors, linearization);
  const data = await ask(sensorRequest(sensor, GET_FACTORS, raw));
  if (data.length < 7) throw new SourceError('protocol', 'Get Sensor Reading Factors: the response is too short');
  return convertRaw(raw, format, decodeFactors(data.subarray(1, 7)), linearization);
}

const sensorRequest = ({ lun, number }: Sensor, command: number, ...parameters: number[]) => ({
  netFn: netFns.sensor,
  command,
  lun,
  data: [number, ...parameters],
});

/** Returns undefined if the BMC reports that the sensor has no reading. */
async function catchNoReading(response: Promise<Buffer>): Promise<Buffer | undefined> {
  try {
    return await response;
  } catch (error) {
    if (error instanceof CompletionError && noReadingCodes.has(error.completionCode)) return undefined;
    throw error;
  }
}
