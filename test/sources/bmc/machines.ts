import { startRedfish } from '../../support/fakes/bmc/redfish.ts';
import {
  asCluster,
  asserting,
  collectParts,
  type SensorBoard,
  tooHigh,
  types,
  zero,
} from '../../support/fakes/bmc/sensor-board.ts';
import type { Machine } from '../../support/part-invariant.ts';
import { partsOf, withCritical } from './hardware/redfish-parts.ts';
import type { Tree } from './hardware/redfish-trees.ts';

/** A fault with the part still present: a thermal trip, a failure, an uncorrectable error and a drive fault. */
const faultsByType = { [types.processor]: 0x82, [types.supply]: 0x03, [types.memory]: 0x42, [types.drive]: 0x03 };

/** The parts of a board are its sensors with limits or with a known fault state. */
export function machineOfBoard(board: SensorBoard): Machine<SensorBoard['sensors'][number]> {
  const faultOf = ({ analog, eventReadingType, readableMask, sensorType }: SensorBoard['sensors'][number]) => {
    if (eventReadingType === 1 && analog) return sensorType === types.fan ? zero : tooHigh;
    const states = eventReadingType === 0x6f && (readableMask & 0x02) !== 0 ? faultsByType[sensorType] : undefined;
    return states === undefined ? undefined : asserting(states);
  };
  return {
    parts: board.sensors.filter(faultOf),
    describe: ({ name, number }) => `${name} #${number}`,
    read: async (failed) =>
      asCluster(await board.read(Object.fromEntries(failed.map((sensor) => [sensor.number, faultOf(sensor) ?? zero])))),
  };
}

/** Reads a tree as after a restart of rackwatch. */
export async function readTree(tree: Tree) {
  const fake = await startRedfish({}, undefined, tree);
  try {
    return await collectParts(fake.bmc);
  } finally {
    await fake.close();
  }
}

/** The parts of a tree are all objects with a status, except for those that rackwatch reads in another place. */
export const machineOfTree = (tree: Tree, duplicates = /^$/): Machine<ReturnType<typeof partsOf>[number]> => ({
  parts: partsOf(tree).filter(({ path }) => !duplicates.test(path)),
  describe: ({ keys, path }) => [path, ...keys].join(' '),
  read: async (failed) =>
    asCluster(await readTree(failed.reduce((changed, { keys, path }) => withCritical(changed, path, keys), tree))),
});

/** Each part is a list of the resources that report its fault. */
export const machineOfResources = (tree: Tree, parts: readonly (readonly string[])[]): Machine<readonly string[]> => ({
  parts,
  describe: (paths) => paths.join(' and '),
  read: async (failed) =>
    asCluster(await readTree(failed.flat().reduce((changed, path) => withCritical(changed, path, []), tree))),
});
