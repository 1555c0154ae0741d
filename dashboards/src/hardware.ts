import {
  drives,
  networkPorts,
  partFirmware,
  partsByKind,
  perSensor,
  powerLimits,
  supplies,
  temperatures,
  unhealthyParts,
} from './hardware/tables.ts';
import { badAbove0, texts } from './kit/colors.ts';
import { defineDashboard } from './kit/dashboard.ts';
import { faultyThings } from './kit/faulty-things.ts';
import { graph, stat, timeline } from './kit/panels.ts';
import { highestSeries, orNone, orZero } from './kit/query.ts';
import { jobsOf, memberColumn, membersOf, ofMembers } from './kit/shared.ts';
import { table } from './kit/table.ts';

/** Without an answer from one of the selected BMCs, the absence of faults is unknown. */
const isSelectedAnswering = `bmc_up{${ofMembers}} == 1`;

export const hardware = defineDashboard({
  uid: 'rackwatch-hardware',
  title: 'Hardware',
  next: 'server',
  description: 'Power supplies, temperatures, fans, voltages and event logs of all servers, from their BMCs.',
  variables: [jobsOf('bmc_up'), membersOf('bmc_up')],
  rows: [
    {
      title: 'Health',
      panels: [
        stat({
          title: 'BMCs unreachable',
          description: 'BMCs that do not answer. The hardware state of their servers is unknown.',
          queries: { BMCs: `sum(max by (member) (bmc_up{${ofMembers}}) == bool 0)` },
          width: 4,
          thresholds: badAbove0,
        }),
        stat({
          title: 'Failed power supplies',
          description: 'Power supplies that have failed or have no input power.',
          queries: {
            supplies: orZero(
              `sum(max by (member, psu, id) (bmc_psu_failed{${ofMembers}} == 1 or bmc_psu_input_lost{${ofMembers}}))`,
              isSelectedAnswering,
            ),
          },
          width: 4,
          thresholds: badAbove0,
        }),
        stat({
          title: 'Critical sensors',
          description: 'Sensors that the BMC reports as critical or worse.',
          queries: {
            sensors: orZero(
              `sum(max by (${perSensor}) (bmc_sensor_state{${ofMembers}, state=~"critical|nonrecoverable"}))`,
              isSelectedAnswering,
            ),
          },
          width: 4,
          thresholds: badAbove0,
        }),
        stat({
          title: 'Hottest sensor',
          description:
            'Highest temperature of all sensors. The table “Temperatures and their limits” shows the limits.',
          queries: { temperature: `max(bmc_temperature_celsius{${ofMembers}})` },
          unit: 'celsius',
          decimals: 0,
          width: 4,
        }),
        stat({
          title: 'Power',
          description: 'Power consumption of all servers whose BMC measures it.',
          queries: { power: `sum(max by (member) (bmc_power_consumption_watts{${ofMembers}}))` },
          unit: 'watt',
          width: 4,
        }),
        stat({
          title: 'Chassis faults',
          description: 'Faults of power, cooling, drives or the chassis, and open lids.',
          queries: {
            faults: `(${orZero(`sum(max by (member, fault) (bmc_chassis_fault{${ofMembers}}))`, isSelectedAnswering)}) + (${orZero(`sum(max by (member) (bmc_intrusion{${ofMembers}}))`, isSelectedAnswering)})`,
          },
          width: 4,
          thresholds: badAbove0,
        }),
        faultyThings({
          title: 'Sensors beyond their limits',
          description: 'Sensors that the BMC reports as warning, critical or nonrecoverable.',
          faulty: `bmc_sensor_state{${ofMembers}, state=~"warning|critical|nonrecoverable"} == 1`,
          known: isSelectedAnswering,
          columns: [{ field: 'sensor', title: 'Sensor' }, memberColumn, { field: 'state', title: 'State' }],
          width: 12,
        }),
        faultyThings({
          title: 'Faults by chassis',
          description: 'Faults that the BMC reports for the chassis, including an open lid.',
          faulty: `bmc_chassis_fault{${ofMembers}} == 1 or label_replace(bmc_intrusion{${ofMembers}}, "fault", "intrusion", "", "") == 1`,
          known: isSelectedAnswering,
          columns: [{ field: 'fault', title: 'Fault' }, memberColumn],
          width: 12,
        }),
      ],
    },
    {
      title: 'Power',
      panels: [
        supplies(ofMembers, { width: 14 }),
        powerLimits(ofMembers, { width: 10 }),
        graph({
          title: 'Power by server',
          description: 'Power consumption of each server, as reported by its BMC.',
          queries: { '{{member}}': `max by (member) (bmc_power_consumption_watts{${ofMembers}})` },
          unit: 'watt',
          width: 14,
        }),
        timeline({
          title: 'Power state',
          description: 'Whether the server is switched on, according to its BMC.',
          queries: { '{{member}}': `max by (member) (bmc_chassis_power_on{${ofMembers}})` },
          mappings: texts({ value: 1, text: 'on', color: 'good' }, { value: 0, text: 'off', color: 'bad' }),
          width: 10,
        }),
      ],
    },
    {
      title: 'Parts',
      panels: [
        unhealthyParts(ofMembers, { width: 14 }),
        partsByKind(ofMembers, { width: 10 }),
        drives(ofMembers, { width: 24 }),
        networkPorts(ofMembers, { width: 12 }),
        partFirmware(ofMembers, { width: 12 }),
      ],
    },
    {
      title: 'Temperatures and fans',
      panels: [
        temperatures(ofMembers, { width: 12, height: 10 }),
        graph({
          title: 'Temperatures',
          description: 'The ten sensors with the highest peak temperature in the selected time range.',
          queries: {
            '{{member}} {{sensor}}': highestSeries(
              10,
              `max by (member, sensor) (bmc_temperature_celsius{${ofMembers}})`,
              'member, sensor',
              `max_over_time(bmc_temperature_celsius{${ofMembers}}[$__range] @ end())`,
            ),
          },
          unit: 'celsius',
          fromZero: false,
          width: 12,
          height: 10,
          table: true,
        }),
        graph({
          title: 'Inlet temperature',
          description: 'Temperature of the inlet air, for servers whose BMC measures it.',
          queries: { '{{member}}': `max by (member) (bmc_inlet_temperature_celsius{${ofMembers}})` },
          unit: 'celsius',
          fromZero: false,
          width: 12,
        }),
        graph({
          title: 'Fan speed in percent',
          description: 'Speed of each fan, for BMCs that do not report revolutions per minute.',
          queries: { '{{member}} {{sensor}}': `max by (member, sensor) (bmc_fan_speed_ratio{${ofMembers}})` },
          unit: 'percentunit',
          width: 12,
        }),
        graph({
          title: 'Fans',
          description: 'Speed of each fan. A fan at 0 has failed, was removed, or is stopped while the server is cool.',
          queries: { '{{member}} {{sensor}}': `max by (member, sensor) (bmc_fan_speed_rpm{${ofMembers}})` },
          unit: 'rotrpm',
          table: true,
          width: 12,
        }),
        table({
          title: 'Voltages and their limits',
          description: 'Voltages with their critical limits.',
          queries: [
            `max by (${perSensor}) (bmc_voltage_volts{${ofMembers}})`,
            `max by (${perSensor}) (bmc_sensor_threshold{${ofMembers}, threshold="lower_critical"}) and on(${perSensor}) bmc_voltage_volts{${ofMembers}}`,
            `min by (${perSensor}) (bmc_sensor_threshold{${ofMembers}, threshold="upper_critical"}) and on(${perSensor}) bmc_voltage_volts{${ofMembers}}`,
          ],
          columns: [
            memberColumn,
            { field: 'sensor', title: 'Rail' },
            { field: 'Value #B', title: 'Critical below', unit: 'volt', decimals: 2 },
            { field: 'Value #A', title: 'Now', unit: 'volt', decimals: 2 },
            { field: 'Value #C', title: 'Critical above', unit: 'volt', decimals: 2 },
          ],
          width: 12,
        }),
      ],
    },
    {
      title: 'Event log',
      panels: [
        table({
          title: 'Firmware',
          description: 'Model of each server, and firmware version of its BMC.',
          queries: [`max by (member, manufacturer, product, firmware) (bmc_info{${ofMembers}})`],
          columns: [
            memberColumn,
            { field: 'manufacturer', title: 'Vendor' },
            { field: 'product', title: 'Product' },
            { field: 'firmware', title: 'Firmware' },
          ],
          width: 12,
        }),
        table({
          title: 'Event log entries',
          description:
            'Number of entries by severity and, with IPMI, by sensor type. A long log appears only after rackwatch has read all of it in the background, which takes hours on slow BMCs.',
          queries: [
            `max by (member, log, severity) (bmc_log_entries{${ofMembers}}) or max by (member, kind, severity) (bmc_sel_held_entries{${ofMembers}})`,
          ],
          columns: [
            memberColumn,
            { field: 'log', title: 'Log' },
            { field: 'kind', title: 'Kind' },
            { field: 'severity', title: 'Severity' },
            { field: 'Value', title: 'Entries', unit: 'short' },
          ],
          width: 12,
        }),
        graph({
          title: 'New entries by kind',
          description: 'New entries per hour. `ipmitool sel list` shows their text.',
          queries: orNone(
            `max by (member, kind) (increase(bmc_sel_events_total{${ofMembers}}[1h])) > 0`,
            isSelectedAnswering,
            'member',
            'kind',
          ),
          count: true,
          width: 12,
        }),
        graph({
          title: 'Free space in the event log',
          description: 'Free bytes. A full log drops new entries.',
          queries: { '{{member}}': `min by (member) (bmc_sel_free_bytes{${ofMembers}})` },
          unit: 'bytes',
          width: 12,
        }),
      ],
    },
  ],
});
