import { expect, test } from 'vitest';
import { transceivers } from '../../../src/sources/switch/collectors/transceivers.ts';
import { SwitchDevice } from '../../../src/sources/switch/device.ts';
import type { SwitchFacts } from '../../../src/sources/switch/facts.ts';
import { startAgent } from '../../protocols/snmp/agent.ts';
import { generousTimeout } from '../../support/eventually.ts';
import { manualTable, table } from './table.ts';

type Tables = readonly ReturnType<typeof table>[];

const entity = '1.3.6.1.2.1.47.1.1.1.1';
const cisco = '1.3.6.1.4.1.9.9.91.1';
const enterprises = '1.3.6.1.4.1';
const [watts, celsius, dbm] = [6, 8, 14];
const [milli, units] = [8, 9];

const port = (index: number, name: string) => table('1.3.6.1.2.1.31.1.1.1', { [index]: { 1: name } });

async function read(...tables: Tables) {
  const agent = await startAgent(tables.flat());
  const samples: string[] = [];
  const facts = (await transceivers.collect({
    client: new SwitchDevice('sw01', agent.client),
    signal: generousTimeout(),
    emit: ({ name }: { name: string }, labels: object, value: number) =>
      samples.push([name, ...Object.values(labels).slice(1), value].join(' ')),
  } as unknown as Parameters<typeof transceivers.collect>[0])) as Partial<SwitchFacts>;
  await agent.close();
  return { samples, readings: facts.transceivers?.map(describe) };
}

/** A reading and its limits in dBm or °C, as in data sheets: `Gi1 received -5.2 (-17 0)`. */
function describe({ ifName, kind, lane, maximum, minimum, value }: SwitchFacts['transceivers'][number]): string {
  const show = (reading: number | undefined) =>
    reading === undefined
      ? ''
      : String(kind === 'temperature' ? reading : Math.round(100 * Math.log10(reading * 1000)) / 10);
  const limits = minimum === undefined && maximum === undefined ? [] : [`(${show(minimum)} ${show(maximum)})`];
  return [`${ifName}${lane && `/${lane}`}`, kind, show(value), ...limits].join(' ');
}

/** In the format of each vendor's responses. */
const devices: readonly (readonly [device: string, tables: Tables, readings: readonly string[]])[] = [
  [
    'Cisco Catalyst: tenths of dBm, the warning is the nearer limit',
    [
      port(10152, 'Gi1/0/52'),
      table(entity, {
        1067: { 7: 'Gi1/0/52 Receive Power Sensor' },
        1063: { 7: 'Gi1/0/52 Module Temperature Sensor' },
      }),
      table(`${cisco}.1.1.1`, {
        1067: { 1: dbm, 2: units, 3: 1, 4: -52, 5: 1 },
        1063: { 1: celsius, 2: units, 3: 1, 4: 346, 5: 1 },
      }),
      table(`${cisco}.2.1.1`, {
        '1067.1': { 2: 20, 3: 4, 4: 30 },
        '1067.2': { 2: 10, 3: 4, 4: 0 },
        '1067.3': { 2: 10, 3: 2, 4: -170 },
        '1067.4': { 2: 20, 3: 2, 4: -200 },
        // Without a relation, it could be a minimum or a maximum.
        '1067.5': { 4: -100 },
        '1063.1': { 2: 20, 3: 4, 4: 750 },
      }),
    ],
    ['Gi1/0/52 temperature 34.6 ( 75)', 'Gi1/0/52 received -5.2 (-17 0)'],
  ],
  [
    'Cisco Nexus: a module that does not measure returns 0 dBm',
    [
      port(436207616, 'Ethernet1/1'),
      table(entity, {
        300000003: { 7: 'Ethernet1/1 Lane 1 Transceiver Temperature Sensor' },
        300000013: { 7: 'Ethernet1/1 Lane 1 Transceiver Receive Power Sensor' },
        300000014: { 7: 'Ethernet1/1 Lane 1 Transceiver Transmit Power Sensor' },
      }),
      table(`${cisco}.1.1.1`, {
        300000013: { 1: dbm, 2: milli, 3: 0, 4: 0, 5: 1 },
        300000014: { 1: dbm, 2: milli, 3: 0, 4: -5883, 5: 1 },
        300000003: { 1: celsius, 2: milli, 3: 0, 4: 31_500, 5: 1 },
      }),
      table(`${cisco}.2.1.1`, {
        '300000014.1': { 2: 10, 3: 4, 4: 1000 },
        '300000003.1': { 2: 10, 3: 4, 4: 70_000 },
      }),
    ],
    ['Ethernet1/1 temperature 31.5 ( 70)', 'Ethernet1/1/1 transmitted -5.9 ( 1)'],
  ],
  [
    'Cisco CBS and SG: thousandths of dBm, and zeros without a module',
    [
      ...[1, 2].map((index) => table('1.3.6.1.2.1.2.2.1', { [index]: { 2: `te${index}`, 3: 6 } })),
      // Values by type of test and interface.
      table(`${enterprises}.9.6.1.101.90.1.2.1.3`, {
        ...{ 5: { 1: 47, 2: 0 }, 6: { 1: 3_274_400, 2: 0 }, 7: { 1: 11_904, 2: 0 } },
        ...{ 8: { 1: -5986, 2: 0 }, 9: { 1: -6387, 2: 0 } },
      }),
    ],
    ['te1 received -6.4', 'te1 transmitted -6', 'te1 temperature 47'],
  ],
  [
    'Arista EOS: ENTITY-SENSOR-MIB in watts, with its own limits',
    [
      port(1, 'Ethernet1'),
      table(entity, {
        100301201: { 2: 'DOM Temperature Sensor for Ethernet1', 7: '' },
        100301212: { 2: 'DOM TX Power Sensor for Ethernet1', 7: '' },
      }),
      table('1.3.6.1.2.1.99.1.1.1', {
        100301201: { 1: celsius, 2: units, 3: 1, 4: 334, 5: 1 },
        100301212: { 1: watts, 2: milli, 3: 4, 4: 6322, 5: 1 },
      }),
      table(`${enterprises}.30065.3.12.1.1.1`, {
        100301201: { 1: -50, 3: 700 },
        100301212: { 1: 1514, 3: 1_000_000_000 },
      }),
    ],
    ['Ethernet1 temperature 33.4 (-5 70)', 'Ethernet1 transmitted -2 (-8.2 )'],
  ],
  [
    'SONiC: a laser has its number after the port, and some have no reading',
    [
      port(1, 'Ethernet0'),
      table(entity, {
        1000000131: { 7: 'DOM RX Power Sensor for Ethernet0/1' },
        1000000132: { 7: 'DOM RX Power Sensor for Ethernet0/2' },
      }),
      table('1.3.6.1.2.1.99.1.1.1', {
        1000000131: { 1: watts, 2: milli, 3: 4, 4: 5310, 5: 1 },
        1000000132: { 1: watts, 2: milli, 3: 4, 4: 0, 5: 2 },
      }),
    ],
    ['Ethernet0/1 received -2.7'],
  ],
  [
    'Juniper: an empty port has zeros',
    [
      ...[port(513, 'xe-0/0/0'), port(520, 'xe-0/0/1')],
      table(`${enterprises}.2636.3.60.1.1.1.1`, {
        513: { 5: -230, 7: -188, 8: 42, 11: 0, 12: -1209, 19: 0, 20: -832, 23: 85, 24: -5 },
        520: { 5: 0, 7: 0, 8: 0, 11: 0, 12: 0, 19: 0, 20: 0, 23: 0, 24: 0 },
      }),
    ],
    ['xe-0/0/0 received -2.3 (-12.1 0)', 'xe-0/0/0 transmitted -1.9 (-8.3 0)', 'xe-0/0/0 temperature 42 (-5 85)'],
  ],
  [
    'Aruba CX: milliwatts as text, and lasers in their own table',
    [
      port(36, '1/1/36'),
      table(`${enterprises}.47196.4.1.1.3.27.1.2.1.1`, {
        36: { 2: '43.4258', 7: '70.0000', 9: '10.0000', 30: '2.5119', 31: '0.1622' },
      }),
      table(`${enterprises}.47196.4.1.1.3.27.1.2.2.1`, { '36.1': { 12: '1.1695' }, '36.2': { 12: '' } }),
    ],
    ['1/1/36 temperature 43.43 (10 70)', '1/1/36/1 received 0.7 (-7.9 4)'],
  ],
  [
    'ProCurve: readings in dBm, limits in microwatts',
    [
      port(55, 'A1'),
      table(`${enterprises}.11.2.14.11.5.1.82.1.1.1.1`, { 55: { 11: 27453, 15: -3763, 36: 10000, 37: 288 } }),
    ],
    ['A1 received -3.8 (-15.4 0)', 'A1 temperature 27.45'],
  ],
  [
    'Comware: a module without a reading returns the largest number',
    [
      ...[port(13, 'Ten1'), port(49, 'Ten2')],
      table(`${enterprises}.25506.2.70.1.1.1`, {
        13: { 12: -1005, 13: -300, 14: -2000, 15: 31 },
        49: { 12: 2_147_483_647, 13: 2_147_483_647, 14: 2_147_483_647, 15: 2_147_483_647 },
      }),
    ],
    ['Ten1 received -10 (-20 -3)', 'Ten1 temperature 31'],
  ],
  [
    'Huawei: microwatts, by the names of entities',
    [
      ...[port(8, 'GE2'), port(9, 'GE3')],
      table(entity, { 67436686: { 7: 'GE2' }, 67436750: { 7: 'GE3' } }),
      table(`${enterprises}.2011.5.25.31.1.1.3.1`, {
        67436686: { 5: 37, 8: 52, 9: 459, 10: 21, 13: -3000, 14: 100 },
        67436750: { 5: -255, 8: -1, 9: -1, 10: 0, 13: -1, 14: -1 },
      }),
    ],
    ['GE2 received -12.8 (-30 1)', 'GE2 transmitted -3.4', 'GE2 temperature 37'],
  ],
  [
    'Huawei: hundredths of dBm',
    [
      table(entity, { 7: { 7: 'GE1' } }),
      table(`${enterprises}.2011.5.25.31.1.1.3.1`, { 7: { 8: -650, 9: 120, 13: -2697, 14: 99 } }),
    ],
    ['GE1 received -6.5 (-27 1)', 'GE1 transmitted 1.2'],
  ],
  [
    'Huawei: text in hundredths of dBm, and microwatts',
    [
      table(entity, { 7: { 7: 'XGE1' } }),
      table(`${enterprises}.2011.5.25.31.1.1.3.1`, {
        7: { 8: 331, 9: 578, 13: -1639, 14: 250, 15: -1125, 16: 100, 32: '-480.00', 33: '-238.00' },
      }),
    ],
    ['XGE1 received -4.8 (-16.4 2.5)', 'XGE1 transmitted -2.4 (-11.2 1)'],
  ],
  [
    'Huawei: text in dBm, with one value for each laser',
    [
      table(entity, { 7: { 7: '40GE1' } }),
      table(`${enterprises}.2011.5.25.31.1.1.3.1`, {
        7: { 8: -121, 9: -132, 32: '-1.21,-1.51', 33: '-132.65,-59.63' },
      }),
    ],
    ['40GE1/1 received -1.2', '40GE1/2 received -1.5', '40GE1/1 transmitted -1.3', '40GE1/2 transmitted -0.6'],
  ],
  [
    "Huawei: text in dBm that differs from the module's value, with a dark lane",
    [
      table(entity, { 7: { 7: '100GE1' } }),
      table(`${enterprises}.2011.5.25.31.1.1.3.1`, { 7: { 8: -1710, 9: 1020, 32: '-30.00,-16.90', 33: '10.20' } }),
    ],
    ['100GE1/1 received -30', '100GE1/2 received -16.9', '100GE1 transmitted 0.1'],
  ],
  [
    'Dell OS9: one column for each laser',
    [
      port(2097156, 'Te 1/1'),
      table(`${enterprises}.6027.3.11.1.3.1.1`, { 2097156: { 12: '-2.740884', 13: '', 16: '35.484375' } }),
    ],
    ['Te 1/1 received -2.7', 'Te 1/1 temperature 35.48'],
  ],
  [
    'MikroTik: thousandths of dBm, and no limits',
    [
      ...[port(9, 'sfp-sfpplus9'), port(10, 'sfp-sfpplus10')],
      table(`${enterprises}.14988.1.1.19.1.1`, { 9: { 6: 40, 9: -4879, 10: -5673 }, 10: { 6: 0, 9: 0, 10: 0 } }),
    ],
    ['sfp-sfpplus9 received -5.7', 'sfp-sfpplus9 transmitted -4.9', 'sfp-sfpplus9 temperature 40'],
  ],
  ['a switch without transceivers', [port(1, 'Gi1')], []],
];

test.each(devices)('%s', async (_device, tables, readings) => {
  expect((await read(...tables)).readings).toEqual(readings);
});

test('the manual lists the switches with readable limits', () => {
  const limits = new Map<string, Set<string>>();
  for (const [device, , readings] of devices.filter(([, , all]) => all.length > 0)) {
    const [vendor = ''] = device.split(':');
    const vendorLimits = limits.get(vendor) ?? new Set<string>();
    limits.set(vendor, vendorLimits);
    for (const reading of readings)
      if (reading.includes('(')) vendorLimits.add(reading.includes(' temperature ') ? 'temperature' : 'light');
  }
  expect(manualTable('Optical transceivers').map(([vendor, , read]) => [vendor, read])).toEqual(
    [...limits].map(([vendor, vendorLimits]) => [vendor, [...vendorLimits].toSorted().join(', ') || 'none']),
  );
});

test('ignores a maximum temperature below 0 °C', async () => {
  const { readings } = await read(
    port(513, 'xe-0/0/0'),
    table(`${enterprises}.2636.3.60.1.1.1.1`, { 513: { 8: 42, 23: -20, 24: -5 } }),
  );
  expect(readings).toEqual(['xe-0/0/0 temperature 42 (-5 )']);
});

test('metrics are in watts and °C, with their limits', async () => {
  const { samples } = await read(
    port(513, 'xe-0/0/0'),
    table(`${enterprises}.2636.3.60.1.1.1.1`, { 513: { 5: -2000, 8: 42, 11: 0, 12: -1000, 23: 85 } }),
  );
  expect(samples).toEqual([
    'switch_optical_power_watts xe-0/0/0  received 0.00001',
    'switch_optical_power_limit_watts xe-0/0/0  received minimum 0.0001',
    'switch_optical_power_limit_watts xe-0/0/0  received maximum 0.001',
    'switch_transceiver_temperature_celsius xe-0/0/0 42',
    'switch_transceiver_temperature_limit_celsius xe-0/0/0 maximum 85',
  ]);
});
