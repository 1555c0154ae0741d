import { expect, onTestFinished, test } from 'vitest';
import { createBoard } from '../../../src/demo/bmc/board.ts';
import { buildSensorRecords } from '../../../src/demo/bmc/board-records.ts';
import { buildResources } from '../../../src/demo/bmc/redfish-resources.ts';
import { readComponents } from '../../../src/sources/switch/components/components.ts';
import { SwitchDevice } from '../../../src/sources/switch/device.ts';
import { startAgent } from '../../protocols/snmp/agent.ts';
import { fanPairTrees, newerTrees, unconnectedFans } from '../../sources/bmc/hardware/redfish-newer-trees.ts';
import { type Tree, trees } from '../../sources/bmc/hardware/redfish-trees.ts';
import { machineOfBoard, machineOfResources, machineOfTree } from '../../sources/bmc/machines.ts';
import { vendorBoards } from '../../sources/bmc/vendor-boards.ts';
import { table } from '../../sources/switch/table.ts';
import { generousTimeout } from '../../support/eventually.ts';
import { SensorBoard } from '../../support/fakes/bmc/sensor-board.ts';
import { listViolations, type Machine } from '../../support/part-invariant.ts';

async function expectOwnIncidents<Part>(machine: Machine<Part>): Promise<void> {
  expect(machine.parts.length).toBeGreaterThan(4);
  expect(await listViolations(machine)).toEqual([]);
}

const boards = { demo: new SensorBoard(buildSensorRecords(createBoard('alpha'))), ...vendorBoards };

test.each(Object.entries(boards))('each part of the IPMI board %s has its own incident', (_name, board) =>
  expectOwnIncidents(machineOfBoard(board)),
);

const allTrees = { demo: buildResources(createBoard('alpha')) as Tree, ...trees, ...newerTrees };

test.each(Object.entries(allTrees))('each part of the Redfish tree %s has its own incident', (_name, tree) =>
  expectOwnIncidents(machineOfTree(tree, /RAID\.SL\.5-1\/Controllers|ThermalSubsystem\/Fans\/fan0/)),
);

test.each(Object.entries(fanPairTrees))(
  'a fan and a sensor with a common %s are one part',
  (_name, { pairs, tree }) => {
    // Both resources report the fault of most fans. The first two fans report theirs in only one.
    const parts = pairs.map(({ fan, sensor }, index) => [[fan], [sensor]][index] ?? [fan, sensor]);
    return expectOwnIncidents(machineOfResources(tree, parts));
  },
);

test('a fan that matches no sensor has its own incident, and is not counted twice', () => {
  const { pairs, tree } = unconnectedFans;
  return expectOwnIncidents(
    machineOfResources(
      tree,
      pairs.map(({ fan }) => [fan]),
    ),
  );
});

const ENVMON = '1.3.6.1.4.1.9.9.13.1';
const indexes = [1, 2, 3, 4, 5];
const isSupply = (index: number) => index <= 2;

/** Two supplies and three fans. The descriptions of IOS include the state. */
const switches: Readonly<Record<string, (index: number, hasFailed: boolean) => ReturnType<typeof table>>> = {
  'a Catalyst': (index, hasFailed) =>
    table(`${ENVMON}.${isSupply(index) ? 5 : 4}.1`, {
      [index]: {
        2: isSupply(index) ? `Sw1, PS${index} ${hasFailed ? 'Faulty' : 'Normal'}` : `Switch#1, Fan#${index}`,
        3: hasFailed ? 3 : 1,
      },
    }),
  'a switch that gives all parts of a kind one name': (index, hasFailed) => [
    ...table('1.3.6.1.2.1.47.1.1.1.1', { [index]: isSupply(index) ? { 5: 6, 7: 'Power Supply' } : { 5: 7, 7: 'Fan' } }),
    ...table('1.3.6.1.2.1.131.1.1.1', { [index]: { 3: hasFailed ? 2 : 3, 5: Buffer.of(0) } }),
  ],
};

test.each(Object.entries(switches))('each supply and fan of %s has its own incident', (_name, rowOf) =>
  expectOwnIncidents({
    parts: indexes,
    describe: String,
    async read(failed) {
      const agent = await startAgent(indexes.flatMap((index) => rowOf(index, failed.includes(index))));
      onTestFinished(() => agent.close());
      const components = await readComponents(new SwitchDevice('sw01', agent.client), generousTimeout());
      return { switch: [{ target: 'sw01', facts: { components } }] };
    },
  }),
);
