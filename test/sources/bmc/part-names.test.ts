import { describe, expect, test } from 'vitest';
import type { BmcFacts } from '../../../src/sources/bmc/facts.ts';
import { findingsOf } from '../../../src/verdict/incidents/verdict.ts';
import { startRedfish } from '../../support/fakes/bmc/redfish.ts';
import {
  asCluster,
  asserting,
  collectParts,
  encodeRecords,
  type Readings,
  SensorBoard,
  types,
  zero,
} from '../../support/fakes/bmc/sensor-board.ts';
import { watch } from '../../verdict/assessing.ts';
import { type Tree, trees } from './hardware/redfish-trees.ts';
import { readTree } from './machines.ts';
import { dell, dellSled, intel, unhelpful, vendorBoards } from './vendor-boards.ts';

const partsOf = ({ components = [], powerSupplies = [] }: Partial<BmcFacts>) =>
  [...powerSupplies, ...components].map(({ id, name }) => `${name} = ${id}`);

describe('by IPMI', () => {
  test.each([
    ['bay 3 of a Dell', dell, 18, 0x03, 'drive Drive 3 of alpha has failed', 'part.alpha.drive.7.1-18'],
    ['bay 10 of a Dell', dell, 25, 0x03, 'drive Drive 10 of alpha has failed', 'part.alpha.drive.7.1-25'],
    ['bay 18 of a Dell', dell, 33, 0x03, 'drive Drive 18 of alpha has failed', 'part.alpha.drive.7.1-33'],
    ['a module of a Dell', dell, 38, 0x42, 'memory B2 of alpha has failed', 'part.alpha.memory.32.1-38'],
    ['a supply of a Dell', dell, 11, 0x03, 'power supply PSU 2 of alpha has failed', 'supply.alpha.10.2'],
    ['a processor of a Dell', dell, 10, 0x81, 'processor CPU 2 of alpha has failed', 'part.alpha.processor.3.2'],
    ['a bay of its own', dellSled, 7, 0x03, 'drive HDD 14 Status of alpha has failed', 'part.alpha.drive.144.109'],
    [
      'a processor with two sensors',
      intel,
      6,
      0x82,
      'processor P1 Status of alpha has failed',
      'part.alpha.processor.3.1',
    ],
    ['an unknown bay', unhelpful, 9, 0x03, 'drive Drive (sensor 9) of alpha has failed', 'part.alpha.drive.4.2'],
    ['an unknown slot', unhelpful, 10, 0x42, 'memory DIMM (sensor 10) of alpha has failed', 'part.alpha.memory.32.0#2'],
    [
      'a socket from 0',
      unhelpful,
      11,
      0x82,
      'processor CPU (sensor 11) of alpha has failed',
      'part.alpha.processor.3.1',
    ],
    ['a supply without an entity', unhelpful, 8, 0x03, 'power supply PS2 of alpha has failed', 'supply.alpha.0.0-8'],
  ])('%s', async (_part, board, number, states, text, thing) => {
    const { incidents } = watch()(asCluster(await board.read({ [number]: asserting(states) })));
    expect(incidents.map(({ cause }) => [cause.text, cause.thing])).toEqual([[text, thing]]);
  });

  test.each(Object.entries(vendorBoards))('an unreadable sensor of %s changes no other part', async (_name, board) => {
    const fans = board.sensors.filter(({ sensorType }) => sensorType === types.fan);
    const stopped = Object.fromEntries(fans.map(({ number }) => [number, zero]));
    const idsOf = (facts: Partial<BmcFacts>) => [
      ...partsOf(facts),
      ...findingsOf(watch()(asCluster(facts))).flatMap(({ subject, text, thing }) =>
        subject.kind === 'fan' ? thing + text : [],
      ),
    ];
    const complete = idsOf(await board.read(stopped));
    for (const { number } of board.sensors) {
      const incomplete = idsOf(await board.read({ ...stopped, [number]: 'unreadable' }));
      expect(complete).toEqual(expect.arrayContaining(incomplete));
      expect(incomplete.length).toBeGreaterThanOrEqual(complete.length - 1);
    }
  });

  test('the other drives of a degraded array are not blamed, unless no drive reports a fault', async () => {
    const [member, failed] = [asserting(0x21), asserting(0x23)];
    const sentenceOf = async (readings: Readings) => watch()(asCluster(await dell.read(readings))).sentence;
    expect(await sentenceOf({ 17: member, 18: failed, 19: member })).toBe(
      'Degraded: drive Drive 3 of alpha has failed.',
    );
    expect(await sentenceOf({ 17: member })).toContain('Drive 2');
  });

  test('a part is not missing while its sensor is unreadable, but its namesake can be', async () => {
    const pass = watch();
    pass(asCluster(await dell.read()));
    const { sentence } = pass(asCluster(await dell.read({ 6: 'unreadable', 18: 'unreadable', 33: asserting(0) })));
    expect(sentence).toBe('Degraded: the drive Drive 18 (7.1) of alpha is gone.');
  });

  test('a sensor that only sometimes looks like a supply does not change the id of a real one', async () => {
    const board = new SensorBoard(
      encodeRecords([
        { name: 'PSU 1 Status', type: types.supply, entity: '144.96' },
        { name: 'PSU Mismatch', type: types.supply, entity: '144.96', readableMask: 0x40 },
      ]),
    );
    expect(partsOf(await board.read({ 2: asserting(0) }))).toEqual(['PSU 1 = 144.96']);
    expect(partsOf(await board.read({ 2: asserting(1) }))).toEqual(['PSU 1 = 144.96', 'PSU Mismatch = 144.96-2']);
  });

  test('discrete sensors of different controllers that have the same number have their own findings', async () => {
    const records = ['Left', 'Right'].flatMap((name) => encodeRecords([{ name, type: 0x13, entity: '7.1' }]));
    const verdict = watch()(asCluster(await new SensorBoard(records).read({ 1: asserting(0x02) })));
    expect(findingsOf(verdict).map(({ thing }) => thing)).toEqual(['sensors.alpha.1.Left', 'sensors.alpha.1.Right']);
  });
});

describe('by Redfish', () => {
  const V = '/redfish/v1';
  const ilo = trees['ilo'] as Tree;
  const withSupplies = (...PowerSupplies: readonly object[]): Tree => ({
    ...ilo,
    [`${V}/Chassis/1/Power`]: { PowerSupplies },
  });
  const Status = { State: 'Enabled', Health: 'OK' };
  const bay = (BayNumber: number) => ({ MemberId: String(BayNumber - 1), Oem: { Hpe: { BayNumber } } });
  const installed = (number: number) => ({ ...bay(number), Name: 'HpeServerPowerSupply', Status });
  const suppliesOf = async (tree: Tree) => partsOf({ powerSupplies: (await readTree(tree)).powerSupplies ?? [] });

  test('supplies of one name get their bay, their label, or else their id', async () => {
    const labelled = (ServiceLabel: string) => ({ Name: 'PSU', Location: { PartLocation: { ServiceLabel } } });
    expect(await suppliesOf(withSupplies(installed(1), installed(2)))).toEqual([
      'HpeServerPowerSupply 1 = 1.0',
      'HpeServerPowerSupply 2 = 1.1',
    ]);
    expect(await suppliesOf(withSupplies(labelled('Left'), labelled('Right')))).toEqual([
      'PSU (Left) = 1.0',
      'PSU (Right) = 1.1',
    ]);
    expect(await suppliesOf(withSupplies(labelled('Rear'), labelled('Rear'), { Name: 'PSU3' }))).toEqual([
      'PSU (id 1.0) = 1.0',
      'PSU (id 1.1) = 1.1',
      'PSU3 = 1.2',
    ]);
  });

  test('a pulled supply keeps its name, even if the empty bay has none', async () => {
    const pass = watch();
    pass(asCluster(await readTree(withSupplies(installed(1), installed(2)))));
    const pulled = withSupplies(installed(1), { ...bay(2), Status: { State: 'Absent' } });
    expect(pass(asCluster(await readTree(pulled))).sentence).toBe(
      'Degraded: power supply HpeServerPowerSupply 2 of alpha was removed.',
    );
  });

  test('processors get their socket, and drives their bay, which a message names once', async () => {
    const tree = { ...ilo };
    const change = (path: string, fields: object) => Object.assign(tree, { [path]: { ...tree[path], ...fields } });
    change(`${V}/Systems/1/Processors/2`, { Socket: 'Proc 2' });
    change(`${V}/Systems/1/Storage/DE00/Drives/1`, { Location: '1I:1:2', Status: { Health: 'Critical' } });
    const facts = await readTree(tree);
    expect(partsOf(facts)).toContain('Processor (Proc 2) = 1.2');
    expect(watch()(asCluster(facts)).sentence).toBe(
      'Degraded: drive 480GB 6G SATA SSD (bay 1I:1:2) of alpha has failed.',
    );
  });

  test('a faulty storage subsystem is told from a healthy one of the same name', async () => {
    const path = `${V}/Systems/1/Storage`;
    const subsystem = (id: string, Health: string) => ({
      ...{ '@odata.id': `${path}/${id}`, Name: 'NVMe Storage System', Status: { Health } },
      StorageControllers: [{ Name: `Controller ${id}`, Status }],
    });
    const facts = await readTree({ ...ilo, [path]: { Members: [subsystem('A', 'OK'), subsystem('B', 'Critical')] } });
    expect(partsOf(facts).filter((part) => part.startsWith('NVMe'))).toEqual(['NVMe Storage System (id 1.B) = 1.B']);
  });

  test('a part keeps its name while its namesake is unreadable', async () => {
    const fake = await startRedfish({}, undefined, ilo);
    const complete = partsOf(await collectParts(fake.bmc));
    fake.faults.set(`${V}/Systems/1/Processors/1`, (response) => response.writeHead(500).end('{}'));
    fake.clock.time += 600_000;
    const incomplete = partsOf(await collectParts(fake.bmc));
    await fake.close();
    expect(incomplete).toEqual(complete.filter((part) => part !== 'Processor (id 1.1) = 1.1'));
    expect(incomplete).toContain('Processor (id 1.2) = 1.2');
  });
});
