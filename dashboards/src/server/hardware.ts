import { table } from '../kit/table.ts';
import { selected } from './selectors.ts';

const withUnit = (metric: string, unit: string): string =>
  `label_replace(${metric}{${selected}}, "unit", "${unit}", "", "")`;

export const discreteSensors = table({
  title: 'States of discrete sensors',
  needs: 'a BMC with such sensors',
  description: 'Active states of sensors that have no numeric reading. The state `presence_detected` is omitted.',
  queries: [`max by (member, sensor, state) (bmc_discrete_state{${selected}, state!="presence_detected"}) == 1`],
  columns: [
    { field: 'sensor', title: 'Sensor' },
    { field: 'state', title: 'State' },
  ],
});

export const otherSensors = table({
  title: 'Other sensors',
  needs: 'a BMC with such sensors',
  description: 'Readings of individual sensors, in the unit that the BMC reports.',
  queries: [
    `max by (member, sensor, unit) (${withUnit('bmc_current_amperes', 'amperes')} or ${withUnit('bmc_power_watts', 'watts')} or bmc_sensor_value{${selected}})`,
  ],
  columns: [
    { field: 'sensor', title: 'Sensor' },
    { field: 'unit', title: 'Unit' },
    { field: 'Value', title: 'Now', decimals: 1 },
  ],
});
