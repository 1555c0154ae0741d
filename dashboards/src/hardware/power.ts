import { texts } from '../kit/colors.ts';
import { graph, stat, timeline } from '../kit/panels.ts';
import { needsPower, serverPowerOf } from '../kit/sensors.ts';
import { memberColumn, ofMembers } from '../kit/shared.ts';
import { table } from '../kit/table.ts';
import { energyPerDay } from '../overview/hardware.ts';
import { perSensor } from './tables.ts';

export const total = stat({
  title: 'Power',
  description: 'Power consumption of all servers whose BMC measures it.',
  queries: { power: `sum(${serverPowerOf(ofMembers)})` },
  unit: 'watt',
});

export const powerByServer = graph({
  title: 'Power by server',
  description: 'Power consumption of each server, as reported by its BMC.',
  queries: { '{{member}}': serverPowerOf(ofMembers) },
  unit: 'watt',
  needs: needsPower,
});

export const powerState = timeline({
  title: 'Power state',
  description: 'Whether the server is switched on, according to its BMC.',
  queries: { '{{member}}': `max by (member) (bmc_chassis_power_on{${ofMembers}})` },
  mappings: texts({ value: 1, text: 'on', color: 'good' }, { value: 0, text: 'off', color: 'bad' }),
});

export const voltagesAndLimits = table({
  title: 'Voltages and their limits',
  description: 'Voltages with their critical limits.',
  queries: [
    `max by (${perSensor}) (bmc_voltage_volts{${ofMembers}})`,
    `max by (${perSensor}) (bmc_sensor_threshold{${ofMembers}, threshold="lower_critical"}) and on(${perSensor}) bmc_voltage_volts{${ofMembers}}`,
    `min by (${perSensor}) (bmc_sensor_threshold{${ofMembers}, threshold="upper_critical"}) and on(${perSensor}) bmc_voltage_volts{${ofMembers}}`,
  ],
  columns: [
    memberColumn,
    { field: 'sensor', title: 'Rail', width: 130 },
    { field: 'Value #B', title: 'Critical below', unit: 'volt', decimals: 2 },
    { field: 'Value #A', title: 'Now', unit: 'volt', decimals: 2 },
    { field: 'Value #C', title: 'Critical above', unit: 'volt', decimals: 2 },
  ],
});

export const energy = stat({
  title: 'Energy a day',
  description: 'Energy that the servers use in a day, at their mean power in the time range.',
  queries: { energy: energyPerDay(ofMembers) },
  unit: 'kwatth',
  decimals: 1,
});

export const cost = stat({
  title: 'Cost a month',
  description: 'Cost of the energy for 30 days, at the price per kWh that is set at the top of the dashboard.',
  queries: { cost: `${energyPerDay(ofMembers)} * 30 * $price` },
  unit: 'none',
  decimals: 0,
});
