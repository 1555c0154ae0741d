import { describe, expect, test } from 'vitest';
import { EndReasons } from '../../../src/verdict/end-reasons.ts';
import { findingsOf, type Verdict } from '../../../src/verdict/incidents/verdict.ts';
import {
  asCluster,
  asserting,
  encodeRecords,
  noReading,
  type Readings,
  SensorBoard,
  tooHigh,
  types,
  zero,
} from '../../support/fakes/bmc/sensor-board.ts';
import { start, viewsOf, watch } from '../../verdict/assessing.ts';
import { type Tree, trees } from './hardware/redfish-trees.ts';
import { readTree } from './machines.ts';
import { asus, dell, intel } from './vendor-boards.ts';

const [FAILED, PREDICTED, INPUT_LOST] = [asserting(0x03), asserting(0x05), asserting(0x09)];

/** @param readings by the name of the sensor, with its entity after `@` if the name is shared */
async function read(board: SensorBoard, readings: Readonly<Record<string, Readings[number]>>) {
  const numberOf = (key: string) => board.numberOf(...(key.split('@') as [string, string]));
  return asCluster(
    await board.read(Object.fromEntries(Object.entries(readings).map(([key, value]) => [numberOf(key), value]))),
  );
}

async function judge(board: SensorBoard, readings: Parameters<typeof read>[1]): Promise<Verdict> {
  const pass = watch();
  pass(await read(board, {}));
  return pass(await read(board, readings));
}

/** The checks of each incident, its causes first. Lost redundancy has no alert of its own. */
const summarize = ({ incidents, state }: Verdict) => [
  state,
  ...incidents
    .map(({ causes, effects }) =>
      [...causes, ...effects].flatMap(({ check }) => (check.startsWith('Bmc') ? check : [])).join(' '),
    )
    .sort(),
];

const lostFeed = { 'PSU1 AC Lost': INPUT_LOST, 'PSU1 FAN1': zero, 'PSU1 FAN2': zero, PMBPower: zero };

describe('a dead supply explains', () => {
  test.each([
    ['its fans, and the power of the server', asus, lostFeed, 'BmcPsuInputLost'],
    [
      'the volts and amperes of its entity',
      dell,
      { 'Status@10.2': INPUT_LOST, 'Voltage 2': zero, 'Current 2': zero },
      'BmcPsuInputLost',
    ],
    [
      'a sensor with its name and a wrong entity',
      intel,
      { 'PS1 Status': FAILED, 'PS1 Temperature': zero },
      'BmcPsuFailed',
    ],
    [
      'the fans that were pulled with it',
      asus,
      { 'PSU2 AC Lost': asserting(0), 'PSU2 PWR Detect': asserting(0), 'PSU2 FAN1': noReading, 'PSU2 FAN2': zero },
      'BmcPsuRemoved',
    ],
  ])('%s', async (_sensors, board, readings, check) => {
    expect(summarize(await judge(board, readings))).toEqual(['degraded', check]);
  });

  test('by Redfish, the sensors that link to it or name it', async () => {
    const power = '/redfish/v1/Chassis/1/Power';
    const [ok, Status] = [{ Health: 'OK' }, { Health: 'Critical' }];
    const supply = (index: number) => ({
      '@odata.id': `${power}#PowerSupplies/${index}`,
      Name: 'PSU',
      Oem: { Hpe: { BayNumber: index + 1 } },
    });
    const volts = (index: number) => ({
      ...{ Name: `Line ${index}`, ReadingVolts: 0, Status },
      RelatedItem: [{ '@odata.id': `${power}#/PowerSupplies/${index}` }],
    });
    const treeWith = (...Voltages: readonly object[]): Tree => ({
      ...trees['ilo'],
      [power]: {
        PowerSupplies: [
          { ...supply(0), Status: ok },
          { ...supply(1), Status },
        ],
        Voltages,
      },
      '/redfish/v1/Chassis/1/Thermal': {
        Fans: [
          { Name: 'Fan 1', Reading: 900, Status: ok },
          { Name: 'P/S 2 Fan', Reading: 0, Status },
        ],
      },
    });
    expect(summarize(watch()(asCluster(await readTree(treeWith(volts(1))))))).toEqual(['degraded', 'BmcPsuFailed']);
    expect(summarize(watch()(asCluster(await readTree(treeWith(volts(0))))))).toEqual([
      'degraded',
      'BmcPsuFailed',
      'BmcSensorCritical',
    ]);
  });

  test('the cooling fault of the chassis, if it has stopped a fan', async () => {
    const [{ facts } = { facts: {} }] = (await read(asus, lostFeed)).bmc;
    const verdict = watch()(asCluster({ ...facts, chassisFaults: ['cooling'] }));
    expect(summarize(verdict)).toEqual(['degraded', 'BmcPsuInputLost BmcChassisFault']);
  });
});

describe('other faults are still reported', () => {
  test.each([
    ['a fan of a working supply', { 'PSU1 FAN1': zero }, ['degraded', 'BmcSensorCritical']],
    [
      'a fan of the other supply',
      { ...lostFeed, 'PSU2 FAN1': zero },
      ['degraded', 'BmcPsuInputLost', 'BmcSensorCritical'],
    ],
    [
      'a fan of a supply whose state is unreadable',
      { 'PSU1 AC Lost': 'unreadable', 'PSU1 PWR Detect': 'unreadable', 'PSU1 FAN1': zero } as const,
      ['degraded', 'BmcSensorCritical'],
    ],
    ['a fan of the server', { ...lostFeed, FAN1: zero }, ['degraded', 'BmcPsuInputLost', 'BmcSensorCritical']],
    ['two fans of the server', { FAN1: zero, FAN2: zero }, ['degraded', 'BmcSensorCritical', 'BmcSensorCritical']],
    ['the last supply', { ...lostFeed, 'PSU2 AC Lost': INPUT_LOST }, ['broken', 'BmcPsuInputLost BmcPsuInputLost']],
    ['too much power', { ...lostFeed, PMBPower: tooHigh }, ['degraded', 'BmcPsuInputLost', 'BmcSensorCritical']],
    ['too little power, as a warning', { PMBPower: zero }, ['degraded', 'BmcSensorWarning']],
    [
      'a fan of a supply that only predicts its failure',
      { 'PSU1 PWR Detect': PREDICTED, 'PSU1 FAN1': zero },
      ['degraded', 'BmcPsuFailurePredicted BmcSensorCritical'],
    ],
  ])('%s', async (_fault, readings, expected) => {
    expect(summarize(await judge(asus, readings))).toEqual(expected);
  });
});

describe('a dead supply does not hide', () => {
  const sensor = (name: string, type: number, entity: string) => ({ name, type, entity, readingType: 1 });
  const board = new SensorBoard(
    encodeRecords([
      ...[1, 2, 3].map((n) => ({ name: `PSU#${n} Status`, type: types.supply, entity: `10.${n}` })),
      ...['PSU#1 Fan', 'PS1~2Fan', 'PS3~4Fan', 'PSU5 Fan'].map((name) => sensor(name, types.fan, '29.1')),
      sensor('PSU#1 Temp', types.temperature, '7.1'),
      sensor('Inlet Temp', types.temperature, '10.1'),
      sensor('12V', types.voltage, '10.0'),
    ]),
  );
  const sagging = { isAvailable: true, value: 5, states: 0b11 };
  const [explained, separate] = [['BmcPsuInputLost BmcSensorWarning'], ['BmcPsuInputLost', 'BmcSensorCritical']];

  test.each([
    ['its own heat', { 'PSU#1 Fan': zero, 'PSU#1 Temp': tooHigh }, explained],
    ['a fan that may be its own', { 'PS1~2Fan': zero }, explained],
    ['a fan of other supplies', { 'PS3~4Fan': zero }, separate],
    ['a rail that sags', { '12V': sagging }, ['BmcPsuInputLost BmcSensorCritical']],
    ['a hot room', { 'Inlet Temp': tooHigh }, separate],
    ['the fan of an unlisted supply', { 'PSU5 Fan': zero }, ['BmcPsuInputLost', 'BmcSensorWarning']],
  ])('%s', async (_fault, readings, incidents) => {
    const verdict = await judge(board, { 'PSU#1 Status': INPUT_LOST, ...readings });
    expect(summarize(verdict)).toEqual(['degraded', ...incidents]);
  });
});

test('a supply that has left the list explains its fan', async () => {
  const pass = watch();
  const treeWith = (names: readonly string[], Reading: number, Health: string): Tree => ({
    ...trees['ilo'],
    '/redfish/v1/Chassis/1/Power': { PowerSupplies: names.map((Name) => ({ Name, Status: { Health: 'OK' } })) },
    '/redfish/v1/Chassis/1/Thermal': { Fans: [{ Name: 'PSU_B Fan', Reading, Status: { Health } }] },
  });
  pass(asCluster(await readTree(treeWith(['PSU_A', 'PSU_B'], 900, 'OK'))));
  const { incidents } = pass(asCluster(await readTree(treeWith(['PSU_A'], 0, 'Critical'))));
  expect(incidents.map(({ cause, effects }) => [cause.check, ...effects.map(({ check }) => check)])).toEqual([
    ['ExpectedMissing', 'BmcSensorWarning'],
  ]);
});

test('a stopped fan does not count as repaired when its supply dies', async () => {
  const evaluator = start();
  const before = findingsOf(evaluator.update(viewsOf(await read(asus, { 'PSU1 FAN1': zero })), 0).verdict);
  const recoveryAfter = async (readings: Parameters<typeof read>[1], nowMs: number) => {
    const { input, verdict } = evaluator.update(viewsOf(await read(asus, readings)), nowMs);
    return new EndReasons(input, verdict).findRecovery(before, 'all')?.reason;
  };
  expect(await recoveryAfter(lostFeed, 60_000)).toBeUndefined();
  expect(await recoveryAfter({}, 120_000)).toBe('repaired');
});
