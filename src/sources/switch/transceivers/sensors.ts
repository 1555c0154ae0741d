import { uniqueEntityNames } from '../components/entities.ts';
import { readSensorLimits, readSensors } from '../components/sensors.ts';
import type { SwitchDevice } from '../device.ts';
import type { TransceiverFacts } from '../facts.ts';
import { findPort } from '../labels.ts';
import { dbmToWatts, divideBy, toTransceiverFacts, type UnitConverter } from './reading.ts';

const convertersByUnit: Readonly<Record<string, UnitConverter>> = {
  dbm: dbmToWatts(1),
  watts: divideBy(1),
  celsius: divideBy(1),
};

/** Reads the (CISCO-)ENTITY-SENSOR-MIB sensors that are named after a port: `Gi1/0/52 Receive Power Sensor`. */
export async function readPortSensors(device: SwitchDevice, signal: AbortSignal): Promise<readonly TransceiverFacts[]> {
  const sensors = await readSensors(device, signal);
  const names = uniqueEntityNames(await device.entities(signal), [...sensors.keys()]);
  const ports = new Set((await device.interfaces(signal)).all.map(({ ifName }) => ifName));
  const portSensors = [...sensors].flatMap(([index, sensor]) => {
    const name = names.get(index) ?? '';
    const [kind, port, toBaseUnit] = [kindOf(name, sensor.unit), findPort(name, ports), convertersByUnit[sensor.unit]];
    return kind && port && toBaseUnit ? [{ index, key: { ...port, kind }, sensor, toBaseUnit }] : [];
  });
  if (portSensors.length === 0) return [];
  const limits = await readSensorLimits(device, signal);
  return portSensors.flatMap(({ index, key, sensor: { scale, value }, toBaseUnit }) => {
    const convert = (reading: number | undefined) => (reading === undefined ? undefined : toBaseUnit(reading));
    const convertLimits = (raw: readonly number[] = []) => raw.flatMap((limit) => convert(scale(limit)) ?? []);
    const { highest, lowest } = limits.get(index) ?? {};
    // Uses the warning limits, which are closer to normal values than the alarm limits.
    const [minimum, maximum] = [Math.max(...convertLimits(lowest)), Math.min(...convertLimits(highest))];
    return toTransceiverFacts(key, convert(value), minimum, maximum);
  });
}

function kindOf(name: string, unit: string): TransceiverFacts['kind'] | undefined {
  if (unit === 'celsius') return 'temperature';
  return /\b(rx|receive)\b/i.test(name) ? 'received' : /\b(tx|transmit)\b/i.test(name) ? 'transmitted' : undefined;
}
