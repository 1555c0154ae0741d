import { graph, stat } from '../kit/panels.ts';
import {
  fanRatiosOf,
  fanSpeedsOf,
  needsFans,
  needsPower,
  needsTemperatures,
  serverPowerOf,
  temperaturesOf,
} from '../kit/sensors.ts';
import { job } from '../kit/shared.ts';

export const temperature = graph({
  title: 'Temperature',
  description: 'Hottest sensor of each server. Without a BMC, that is the hottest CPU or drive.',
  next: 'hardware',
  queries: { '{{member}}': `max by (member) (${temperaturesOf(job)})` },
  unit: 'celsius',
  fromZero: false,
  needs: needsTemperatures,
});

export const fans = graph({
  title: 'Fans',
  description:
    'Mean speed of the fans of each server. With a BMC, a fan that stops lowers it. Without one, only turning fans count.',
  next: 'hardware',
  queries: {
    '{{member}}': `avg by (member) (${fanSpeedsOf(job)})`,
    '{{member}} (%)': `avg by (member) (${fanRatiosOf(job)})`,
  },
  styles: { '{{member}} (%)': { unit: 'percentunit' } },
  unit: 'rotrpm',
  needs: needsFans,
});

export const power = graph({
  title: 'Power',
  description: 'Power consumption of each server.',
  next: 'hardware',
  queries: { '{{member}}': serverPowerOf(job) },
  unit: 'watt',
  needs: needsPower,
});

/** Kilowatt-hours in a day at the mean power of the time range. */
export const energyPerDay = (matchers: string): string =>
  `sum(avg_over_time((${serverPowerOf(matchers)})[\${__range}:1m])) * 24 / 1000`;

export const total = stat({
  title: 'All servers',
  description: 'Current power of all servers whose BMC measures it, and energy per day at the mean of the time range.',
  next: 'hardware',
  queries: { now: `sum(${serverPowerOf(job)})`, 'per day': energyPerDay(job) },
  unit: 'watt',
  styles: { 'per day': { unit: 'kwatth' } },
  showNames: true,
  textSizes: { name: 14, value: 28 },
});
