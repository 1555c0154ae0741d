import { steps, texts, yesIsBad } from '../kit/colors.ts';
import type { PanelDefinition } from '../kit/definition.ts';
import { orNoRow } from '../kit/query.ts';
import { needsTemperatures, temperaturesOf } from '../kit/sensors.ts';
import { memberColumn } from '../kit/shared.ts';
import { type Column, table } from '../kit/table.ts';

// Tables that several dashboards use. The parameter `bmcs` contains the label matchers that select the BMCs.

export const perSensor = 'member, sensor, number';

/** For each kind of part: the label that names the part, and the family that reports its health. */
const partKinds = [
  ['drive', 'bmc_drive_health'],
  ['module', 'bmc_memory_health'],
  ['processor', 'bmc_processor_health'],
  ['controller', 'bmc_storage_controller_health'],
  ['volume', 'bmc_volume_health'],
  ['battery', 'bmc_battery_health'],
  ['manager', 'bmc_manager_health'],
  ['device', 'bmc_pcie_device_health'],
  ['adapter', 'bmc_network_adapter_health'],
  ['nic', 'bmc_nic_health'],
  ['redundancy', 'bmc_redundancy_health'],
  ['chassis', 'bmc_chassis_health'],
  ['system', 'bmc_system_health'],
] as const;

const perKind = (expressionOf: (metric: string, label: string) => string): string =>
  partKinds
    .map(([label, metric]) => `label_replace(${expressionOf(metric, label)}, "kind", "${label}", "", "")`)
    .join(' or ');

const healthTexts = texts(
  { value: 0, text: '–', color: 'unknown' },
  { value: 1, text: '△ worn', color: 'warning' },
  { value: 2, text: '✗ failed', color: 'bad' },
);

export const unhealthyParts = (bmcs: string): PanelDefinition =>
  table({
    title: 'Unhealthy parts',
    needs: 'a BMC with Redfish',
    description:
      'Memory, processors, controllers, volumes, batteries, drives, chassis and systems that the BMC reports as worn or failed.',
    queries: [
      orNoRow(
        perKind(
          (metric, label) =>
            `label_join(max by (member, ${label}, id) (${metric}{${bmcs}, state="warning"} == 1 or ${metric}{${bmcs}, state="critical"} + 1 == 2), "part", "", "${label}")`,
        ),
        `bmc_system_health{${bmcs}}`,
        'part',
      ),
    ],
    columns: [
      memberColumn,
      { field: 'kind', title: 'Kind' },
      { field: 'part', title: 'Part', width: 180 },
      { field: 'id', title: 'Id' },
      { field: 'Value', title: 'Health', mappings: healthTexts },
    ],
  });

export const partsByKind = (bmcs: string): PanelDefinition =>
  table({
    title: 'Parts by kind',
    needs: 'a BMC with Redfish',
    description: 'Number of healthy parts and of installed parts, by kind.',
    queries: [
      perKind((metric) => `sum by (member) (max by (member, id) (${metric}{${bmcs}, state="ok"}))`),
      perKind((metric) => `sum by (member) (max by (member, id) (${metric}{${bmcs}, state=~"ok|warning|critical"}))`),
    ],
    columns: [
      memberColumn,
      { field: 'kind', title: 'Kind' },
      { field: 'Value #A', title: 'Healthy' },
      { field: 'Value #B', title: 'Present' },
    ],
  });

const DRIVE = 'member, drive, id';

export const drives = (bmcs: string): PanelDefinition =>
  table({
    title: 'Drives',
    needs: 'a BMC that reports drives',
    description: 'Drives that the BMC reports, with slot, health and remaining write endurance.',
    queries: [
      `max by (${DRIVE}, slot, model, serial) (bmc_drive_info{${bmcs}})`,
      `max by (${DRIVE}) (bmc_drive_health{${bmcs}, state="warning"} or 2 * bmc_drive_health{${bmcs}, state="critical"})`,
      `max by (${DRIVE}) (bmc_drive_life_left_ratio{${bmcs}})`,
    ],
    columns: [
      memberColumn,
      { field: 'drive', title: 'Drive', width: 200 },
      { field: 'slot', title: 'Slot' },
      { field: 'model', title: 'Model', width: 260 },
      { field: 'serial', title: 'Serial', width: 180 },
      {
        field: 'Value #B',
        title: 'Health',
        mappings: texts(
          { value: 0, text: '✓ ok', color: 'good' },
          { value: 1, text: '△ worn', color: 'warning' },
          { value: 2, text: '✗ failed', color: 'bad' },
        ),
      },
      {
        field: 'Value #C',
        title: 'Life left',
        unit: 'percentunit',
        decimals: 0,
        thresholds: steps([0, 'bad'], [0.1, 'warning'], [0.2, 'good']),
      },
    ],
  });

const presentColumn: Column = {
  field: 'Value #A',
  title: 'Present',
  mappings: texts({ value: 1, text: '✓ yes', color: 'good' }, { value: 0, text: '✗ removed', color: 'bad' }),
};

export const supplies = (bmcs: string): PanelDefinition =>
  table({
    title: 'Power supplies',
    needs: 'the source bmc',
    description: 'State of each power supply. Missing supplies are shown as removed.',
    queries: [
      `max by (member, psu, id) (bmc_psu_present{${bmcs}})`,
      `max by (member, psu, id) (bmc_psu_failed{${bmcs}})`,
      `max by (member, psu, id) (bmc_psu_input_lost{${bmcs}})`,
      `max by (member, psu, id) (bmc_psu_input_power_watts{${bmcs}} or bmc_psu_output_power_watts{${bmcs}})`,
      `max by (member, psu, id) (bmc_psu_capacity_watts{${bmcs}})`,
      `max by (member, psu, id) (bmc_psu_input_volts{${bmcs}})`,
      `max by (member, psu, id) (bmc_psu_output_power_watts{${bmcs}}) / (max by (member, psu, id) (bmc_psu_input_power_watts{${bmcs}}) > 0)`,
      `max by (member, psu, id) (bmc_psu_failure_predicted{${bmcs}})`,
    ],
    columns: [
      memberColumn,
      { field: 'psu', title: 'Supply' },
      presentColumn,
      { field: 'Value #B', title: 'Failed', mappings: yesIsBad },
      { field: 'Value #C', title: 'Input lost', mappings: yesIsBad },
      { field: 'Value #H', title: 'Failure predicted', mappings: yesIsBad },
      { field: 'Value #D', title: 'Power', unit: 'watt', decimals: 0 },
      { field: 'Value #E', title: 'Capacity', unit: 'watt', decimals: 0 },
      { field: 'Value #F', title: 'Input', unit: 'volt', decimals: 0 },
      { field: 'Value #G', title: 'Efficiency', unit: 'percentunit', decimals: 0 },
    ],
  });

export const powerLimits = (bmcs: string): PanelDefinition =>
  table({
    title: 'Power and its limits',
    description:
      'Power consumption of each server, its minimum and maximum since the BMC started to measure, and its power limit.',
    queries: [
      `max by (member) (bmc_power_consumption_watts{${bmcs}})`,
      `min by (member) (bmc_power_minimum_watts{${bmcs}})`,
      `max by (member) (bmc_power_maximum_watts{${bmcs}})`,
      `max by (member) (bmc_power_limit_watts{${bmcs}})`,
      `max by (member) (rate(bmc_energy_joules_total{${bmcs}}[1d]))`,
    ],
    columns: [
      memberColumn,
      { field: 'Value #A', title: 'Now', unit: 'watt', decimals: 0 },
      { field: 'Value #B', title: 'Minimum', unit: 'watt', decimals: 0 },
      { field: 'Value #C', title: 'Maximum', unit: 'watt', decimals: 0 },
      { field: 'Value #D', title: 'Limit', unit: 'watt', decimals: 0 },
      { field: 'Value #E', title: 'Daily mean', unit: 'watt', decimals: 0 },
    ],
  });

export const networkPorts = (bmcs: string): PanelDefinition =>
  table({
    title: 'Network ports',
    needs: 'a BMC that reports its ports',
    description: 'Ports that the BMC reports, and whether they have a link.',
    queries: [`max by (member, nic, id) (bmc_nic_link_up{${bmcs}})`],
    columns: [
      memberColumn,
      { field: 'nic', title: 'Port' },
      { field: 'id', title: 'Id' },
      {
        field: 'Value',
        title: 'Link',
        mappings: texts({ value: 1, text: '✓ up', color: 'good' }, { value: 0, text: 'none', color: 'unknown' }),
      },
    ],
  });

export const partFirmware = (bmcs: string): PanelDefinition =>
  table({
    title: 'Firmware of parts',
    needs: 'a BMC that reports firmware',
    description:
      'Number of servers by part and firmware version. Servers of the same model should have the same versions.',
    queries: [`count by (component, version) (max by (member, component, id, version) (bmc_firmware_info{${bmcs}}))`],
    columns: [
      { field: 'component', title: 'Part', width: 180 },
      { field: 'version', title: 'Version' },
      { field: 'Value', title: 'Servers' },
    ],
  });

const upperCritical = (bmcs: string) =>
  `min by (${perSensor}) (bmc_sensor_threshold{${bmcs}, threshold="upper_critical"} or rackwatch_member_temperature_critical_celsius{${bmcs}})`;

export const temperatures = (bmcs: string): PanelDefinition =>
  table({
    title: 'Temperatures and their limits',
    needs: needsTemperatures,
    description: 'Temperatures with their critical limits. The sensors closest to their limit come first.',
    queries: [
      `max by (${perSensor}) (${temperaturesOf(bmcs)})`,
      `${upperCritical(bmcs)} and on(${perSensor}) (${temperaturesOf(bmcs)})`,
      `${upperCritical(bmcs)} - on(${perSensor}) max by (${perSensor}) (${temperaturesOf(bmcs)})`,
    ],
    columns: [
      memberColumn,
      { field: 'sensor', title: 'Sensor', width: 150 },
      { field: 'Value #A', title: 'Now', unit: 'celsius', decimals: 0 },
      { field: 'Value #B', title: 'Critical at', unit: 'celsius', decimals: 0 },
      {
        field: 'Value #C',
        title: 'Margin',
        unit: 'celsius',
        decimals: 0,
        thresholds: steps([-1000, 'bad'], [5, 'warning'], [15, 'good']),
      },
    ],
    sortBy: { title: 'Margin' },
  });
