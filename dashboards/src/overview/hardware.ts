import { graph, stat } from '../kit/panels.ts';
import { job } from '../kit/shared.ts';
import { perMember } from './servers.ts';

const needs = 'the source bmc';

export const temperature = graph({
  title: 'Temperature',
  description: 'Hottest sensor of each server.',
  next: 'hardware',
  queries: { '{{member}}': perMember(`max by (member) (bmc_temperature_celsius{${job}})`) },
  unit: 'celsius',
  fromZero: false,
  needs,
});

export const fans = graph({
  title: 'Fans',
  description: 'Mean speed of the fans of each server. A fan that stops lowers it.',
  next: 'hardware',
  queries: { '{{member}}': perMember(`avg by (member) (max by (member, sensor) (bmc_fan_speed_rpm{${job}}))`) },
  unit: 'rotrpm',
  needs: 'a BMC that reports RPM',
});

export const power = graph({
  title: 'Power',
  description: 'Power consumption of each server.',
  next: 'hardware',
  queries: { '{{member}}': perMember(`max by (member) (bmc_power_consumption_watts{${job}})`) },
  unit: 'watt',
  needs,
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
