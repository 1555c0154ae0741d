import { test } from 'vitest';
import { createBoard } from '../../../src/demo/bmc/board.ts';
import { createFaultUpdater } from '../../../src/demo/bmc/board-faults.ts';
import { createCommands } from '../../../src/demo/bmc/commands.ts';
import { RackState } from '../../../src/demo/state.ts';
import { createClock } from '../manual-clock.ts';
import { causeFault, expectSameChanges, type Fields, readFixture } from './recorded-fault.ts';
import { hotProcessor } from './tables/bmc.ts';

/** Get Sensor Reading, IPMI 2.0 §35.14. The two highest bits of the thresholds are reserved. */
const fieldsOf = ([reading, flags, thresholds = 0]: readonly number[]): Fields => ({
  reading,
  flags,
  thresholds: thresholds & 0x3f,
});

const recorded = (path: string) => fieldsOf([...Buffer.from(readFixture(path).replaceAll(/\s/g, ''), 'hex')]);

test('overheating changes the reading of a sensor as in ipmi_sim', () => {
  const state = new RackState(createClock());
  const board = createBoard('orilla');
  const [updateFaults, run] = [createFaultUpdater(board, state.faults), createCommands(board)];
  const read = () => {
    updateFaults();
    const [_completionCode, ...data] = run(0x04, 0x2d, Buffer.from([1]), 2);
    return fieldsOf(data);
  };
  const good = read();
  causeFault(state, hotProcessor.scenario);
  expectSameChanges([recorded(hotProcessor.good), recorded(hotProcessor.bad)], [good, read()]);
});
