import { graph, stat } from '../kit/panels.ts';
import { fanSpeedsOf, needsFans, needsTemperatures, temperaturesOf } from '../kit/sensors.ts';
import { job } from '../kit/shared.ts';
import { perMember } from './servers.ts';

export const temperature = graph({
  title: 'Temperature',
  description: 'Hottest sensor of each server. Without a BMC, that is the hottest CPU or drive.',
  next: 'hardware',
  queries: { '{{member}}': perMember(`max by (member) (${temperaturesOf(job)})`) },
  unit: 'celsius',
  fromZero: false,
  needs: needsTemperatures,
});

export const fans = graph({
  title: 'Fans',
  description:
    'Mean speed of the fans of each server. With a BMC, a fan that stops lowers it. Without one, only turning fans count.',
  next: 'hardware',
  queries: { '{{member}}': perMember(`avg by (member) (max by (member, sensor) (${fanSpeedsOf(job)}))`) },
  unit: 'rotrpm',
  needs: needsFans,
});

export const power = graph({
  title: 'Power',
  description: 'Power consumption of each server.',
  next: 'hardware',
  queries: { '{{member}}': perMember(`max by (member) (bmc_power_consumption_watts{${job}})`) },
  unit: 'watt',
  needs: 'the source bmc',
});

/** Kilowatt-hours in a day at the mean power of the time range. */
export const energyPerDay = (matchers: string): string =>
  `sum(max by (member) (avg_over_time(bmc_power_consumption_watts{${matchers}}[$__range]))) * 24 / 1000`;

export const total = stat({
  title: 'All servers',
  description: 'Current power of all servers whose BMC measures it, and energy per day at the mean of the time range.',
  next: 'hardware',
  queries: { now: `sum(max by (member) (bmc_power_consumption_watts{${job}}))`, 'per day': energyPerDay(job) },
  unit: 'watt',
  styles: { 'per day': { unit: 'kwatth' } },
  showNames: true,
  textSizes: { name: 14, value: 28 },
});
