import { counter, emitKnown, gauge } from '../../../engine/metric.ts';
import type { BmcCollector } from '../target.ts';

const labels = ['member'] as const;

/** The keys are properties of `ServerPower`. */
const metrics = {
  watts: gauge('bmc_power_consumption_watts', { help: 'Power consumption of the server.', labels }),
  minimumWatts: gauge('bmc_power_minimum_watts', {
    help: 'Minimum power consumption of the server in the sampling period of the BMC.',
    labels,
  }),
  maximumWatts: gauge('bmc_power_maximum_watts', {
    help: 'Maximum power consumption of the server in the sampling period of the BMC.',
    labels,
  }),
  limitWatts: gauge('bmc_power_limit_watts', { help: 'Power limit of the server.', labels }),
  energyJoules: counter('bmc_energy_joules_total', {
    help: 'Energy consumption of the server as counted by the BMC (Redfish only).',
    labels,
  }),
} as const;

export const power: BmcCollector = {
  name: 'power',
  help: 'Power consumption of the server, with its minimum, maximum and limit.',
  metrics: Object.values(metrics),
  async collect({ client: { bmc, member }, emit, reportItemError, signal }) {
    const serverPower = await bmc.power(signal, reportItemError);
    for (const [property, metric] of Object.entries(metrics))
      emitKnown(emit, metric, { member }, serverPower[property as keyof typeof metrics]);
    const peakWatts = serverPower.maximumWatts ?? serverPower.watts;
    return peakWatts === undefined ? undefined : { peakWatts };
  },
};
