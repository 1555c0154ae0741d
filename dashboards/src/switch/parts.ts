import { steps, texts } from '../kit/colors.ts';
import { graph } from '../kit/panels.ts';
import { limitStyle } from '../kit/styles.ts';
import { table } from '../kit/table.ts';
import { selected } from './selectors.ts';

/** CISCO-ENVMON-MIB. */
const partStateTexts = texts(
  { value: 1, text: '✓ ok', color: 'good' },
  { value: 2, text: '△ warning', color: 'warning' },
  { value: 3, text: '✗ critical', color: 'bad' },
  { value: 4, text: '✗ shut down', color: 'bad' },
  { value: 5, text: 'not present', color: 'unknown' },
  { value: 6, text: '✗ failed', color: 'bad' },
);

/**
 * States of all parts. The label `part` contains the name that the switch uses. Without CISCO-ENVMON-MIB, the state is
 * only ok (1) or failed (6).
 */
const partStates = [
  ...['Supply', 'Fan', 'Temperature'].map(
    (part) => `label_join(ciscoEnvMon${part}State{${selected}}, "part", "", "ciscoEnvMon${part}StatusDescr")`,
  ),
  `label_replace(cswRingRedundant{${selected}}, "part", "ring of the stack", "", "")`,
  `(6 - 5 * switch_part_healthy{${selected}} unless on (switch) ciscoEnvMonSupplyState{${selected}})`,
].join(' or ');
const temperatureSensor = 'switch, ciscoEnvMonTemperatureStatusDescr';
const memoryPool = 'switch, ciscoMemoryPoolName';

export const parts = table({
  title: 'Parts',
  description: 'State of power supplies, fans and temperature sensors, as reported by the switch.',
  queries: [`max by (switch, part) (${partStates})`],
  columns: [
    { field: 'switch', title: 'Switch' },
    { field: 'part', title: 'Part', width: 280 },
    { field: 'Value', title: 'State', mappings: partStateTexts },
  ],
  sortBy: { title: 'State', descending: true },
});

export const temperature = graph({
  title: 'Temperature',
  styles: { '{{switch}} limit': limitStyle },
  description: 'Temperature by sensor, and its limit.',
  queries: {
    '{{switch}} {{ciscoEnvMonTemperatureStatusDescr}}': `max by (${temperatureSensor}) (ciscoEnvMonTemperatureStatusValue{${selected}})`,
    '{{switch}} limit': `min by (switch) (ciscoEnvMonTemperatureThreshold{${selected}})`,
  },
  unit: 'celsius',
  fromZero: false,
});

export const cpu = graph({
  title: 'CPU',
  description: 'CPU usage of the last minute. A busy switch answers SNMP requests late.',
  queries: {
    '{{switch}} CPU {{cpmCPUTotalIndex}}': `max by (switch, cpmCPUTotalIndex) (cpmCPUTotal1minRev{${selected}})`,
  },
  unit: 'percent',
  max: 100,
  thresholds: steps([0, 'good'], [70, 'warning'], [90, 'bad']),
});

export const memoryUsage = graph({
  title: 'Memory usage',
  description: 'Usage by memory pool. An increase over weeks indicates a firmware leak, which ends with a restart.',
  queries: {
    '{{switch}} {{ciscoMemoryPoolName}}': `max by (${memoryPool}) (ciscoMemoryPoolUsed{${selected}}) / (max by (${memoryPool}) (ciscoMemoryPoolUsed{${selected}}) + max by (${memoryPool}) (ciscoMemoryPoolFree{${selected}}))`,
  },
  unit: 'percentunit',
  max: 1,
});
