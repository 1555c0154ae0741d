import { drives, supplies, temperatures, unhealthyParts } from '../hardware/tables.ts';
import type { Row } from '../kit/dashboard.ts';
import { graph } from '../kit/panels.ts';
import { table } from '../kit/table.ts';
import { selected } from './selectors.ts';

export const power: Row = {
  title: 'Power and temperature',
  panels: [
    supplies(selected, { width: 8 }),
    graph({
      title: 'Power',
      description:
        'Power consumption of the server, and input of each power supply, or its output if the input is unknown.',
      queries: {
        server: `max(bmc_power_consumption_watts{${selected}})`,
        '{{psu}}': `max by (psu, id) (bmc_psu_input_power_watts{${selected}} or bmc_psu_output_power_watts{${selected}})`,
      },
      unit: 'watt',
      width: 8,
    }),
    temperatures(selected, { width: 8, height: 8 }),
  ],
};

const withUnit = (metric: string, unit: string): string =>
  `label_replace(${metric}{${selected}}, "unit", "${unit}", "", "")`;

export const parts: Row = {
  title: 'Parts',
  panels: [
    unhealthyParts(selected, { width: 12 }),
    drives(selected, { width: 12 }),
    table({
      title: 'States of discrete sensors',
      description: 'Active states of sensors that have no numeric reading. The state `presence_detected` is omitted.',
      queries: [`max by (member, sensor, state) (bmc_discrete_state{${selected}, state!="presence_detected"}) == 1`],
      columns: [
        { field: 'sensor', title: 'Sensor' },
        { field: 'state', title: 'State' },
      ],
      width: 12,
    }),
    table({
      title: 'Currents, power and other readings',
      description: 'Readings of individual sensors, in the unit that the BMC reports.',
      queries: [
        `max by (member, sensor, unit) (${withUnit('bmc_current_amperes', 'amperes')} or ${withUnit('bmc_power_watts', 'watts')} or bmc_sensor_value{${selected}})`,
      ],
      columns: [
        { field: 'sensor', title: 'Sensor' },
        { field: 'unit', title: 'Unit' },
        { field: 'Value', title: 'Now', decimals: 1 },
      ],
      width: 12,
    }),
  ],
};
