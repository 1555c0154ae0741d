import { emitKnown, gauge } from '../../../engine/metric.ts';
import type { SwitchCollector, SwitchDevice } from '../device.ts';
import type { TransceiverFacts } from '../facts.ts';
import { readHuaweiModules } from '../transceivers/huawei.ts';
import { readPortSensors } from '../transceivers/sensors.ts';
import { readCbsTransceivers, tableReaders } from '../transceivers/tables.ts';

const powerLabels = ['switch', 'ifName', 'lane', 'direction'] as const;
const moduleLabels = ['switch', 'ifName'] as const;

const opticalPower = gauge('switch_optical_power_watts', {
  help: 'Optical power that a transceiver receives or transmits, in watts (1 mW is 0 dBm).',
  labels: powerLabels,
});
const opticalPowerLimit = gauge('switch_optical_power_limit_watts', {
  help: 'Minimum or maximum optical power that the transceiver specifies.',
  labels: [...powerLabels, 'limit'],
});
const temperature = gauge('switch_transceiver_temperature_celsius', {
  help: 'Temperature of a transceiver.',
  labels: moduleLabels,
});
const temperatureLimit = gauge('switch_transceiver_temperature_limit_celsius', {
  help: 'Minimum or maximum temperature that the transceiver specifies.',
  labels: [...moduleLabels, 'limit'],
});

const readers = [readPortSensors, readHuaweiModules, ...tableReaders, readCbsTransceivers];

/** Uses the first reader that finds transceivers. The choice of reader is cached for up to an hour. */
async function readTransceivers(device: SwitchDevice, signal: AbortSignal): Promise<readonly TransceiverFacts[]> {
  const reader = await device.readCached('transceiver reader', async () => {
    for (const candidate of readers) if ((await candidate(device, signal)).length > 0) return candidate;
    return undefined;
  });
  const readings = (await reader?.(device, signal)) ?? [];
  const keyOf = ({ ifName, kind, lane }: TransceiverFacts) => JSON.stringify([ifName, kind, lane]);
  return [...new Map(readings.map((reading) => [keyOf(reading), reading])).values()];
}

export const transceivers: SwitchCollector = {
  name: 'transceivers',
  help: 'Optical power and temperature of transceivers, with the limits that each module specifies.',
  metrics: [opticalPower, opticalPowerLimit, temperature, temperatureLimit],
  async collect({ client, emit, signal }) {
    const readings = await readTransceivers(client, signal);
    for (const { ifName, kind, lane, maximum, minimum, value } of readings) {
      const limits = Object.entries({ minimum, maximum });
      const portLabels = { switch: client.name, ifName };
      if (kind === 'temperature') {
        emit(temperature, portLabels, value);
        for (const [limit, celsius] of limits) emitKnown(emit, temperatureLimit, { ...portLabels, limit }, celsius);
      } else {
        const laneLabels = { ...portLabels, lane, direction: kind };
        emit(opticalPower, laneLabels, value);
        for (const [limit, watts] of limits) emitKnown(emit, opticalPowerLimit, { ...laneLabels, limit }, watts);
      }
    }
    return { transceivers: readings };
  },
};
