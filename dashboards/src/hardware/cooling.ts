import { graph, stat } from '../kit/panels.ts';
import { highestSeries } from '../kit/query.ts';
import { fanRatiosOf, fanSpeedsOf, needsFans, peakTemperaturesOf, temperaturesOf } from '../kit/sensors.ts';
import { ofMembers } from '../kit/shared.ts';

export const hottestSensor = stat({
  title: 'Hottest sensor',
  details: 'Temperatures and their limits',
  description: 'Highest temperature of all sensors.',
  queries: { temperature: `max(${temperaturesOf(ofMembers)})` },
  unit: 'celsius',
  decimals: 0,
});

export const temperatures = graph({
  title: 'Temperatures',
  description: 'The ten sensors with the highest peak temperature in the selected time range.',
  queries: {
    '{{member}} {{sensor}}': highestSeries(
      10,
      `max by (member, sensor) (${temperaturesOf(ofMembers)})`,
      'member, sensor',
      peakTemperaturesOf(ofMembers),
    ),
  },
  unit: 'celsius',
  fromZero: false,
  table: true,
});

export const inletTemperature = graph({
  title: 'Inlet temperature',
  needs: 'a BMC with an inlet sensor',
  description: 'Temperature of the inlet air, for servers whose BMC measures it.',
  queries: { '{{member}}': `max by (member) (bmc_inlet_temperature_celsius{${ofMembers}})` },
  unit: 'celsius',
  fromZero: false,
});

export const fans = graph({
  title: 'Fans',
  needs: needsFans,
  description:
    'Speed of each fan. A fan at 0 has failed, was removed, or is stopped while the server is cool. Without a BMC, the line of a stopped fan ends.',
  queries: {
    '{{member}} {{sensor}}': `max by (member, sensor) (${fanSpeedsOf(ofMembers)})`,
    '{{member}} {{sensor}} (%)': `max by (member, sensor) (${fanRatiosOf(ofMembers)})`,
  },
  styles: { '{{member}} {{sensor}} (%)': { unit: 'percentunit' } },
  unit: 'rotrpm',
  table: true,
});
