import { afterEach, expect, test } from 'vitest';
import { createBoard } from '../../../../src/demo/bmc/board.ts';
import { createCommands } from '../../../../src/demo/bmc/commands.ts';
import { RmcpServer } from '../../../../src/demo/bmc/rmcp-server.ts';
import type { CollectInput } from '../../../../src/engine/source.ts';
import { components } from '../../../../src/sources/bmc/collectors/components.ts';
import { powerSupplies } from '../../../../src/sources/bmc/collectors/power-supplies.ts';
import { IpmiBmc } from '../../../../src/sources/bmc/hardware/ipmi-bmc.ts';
import type { BmcTarget } from '../../../../src/sources/bmc/target.ts';
import { clockOf } from '../../../support/clock.ts';
import { createLoopback } from '../../../support/fakes/bmc/loopback.ts';
import { deadline, PASSWORD } from '../../../support/fakes/bmc/simulated.ts';

const [FAN1, HDD1, PS1] = [0x41, 0x60, 0xc8];

let bmc: IpmiBmc | undefined;
afterEach(() => bmc?.close());

interface Input extends CollectInput<BmcTarget, never> {
  readonly lost: readonly string[];
  /** Number of the sensor that answers with FFh, "unspecified error". */
  unread: number;
}

/** Input of a collector for a board with a drive. */
function inputOf(unread: number): Input {
  const board = createBoard('test');
  board.sensors.push({ number: HDD1, name: 'HDD1', type: 0x0d, entity: 4, instance: 1, value: 0x01 });
  const answer = createCommands(board);
  const server = new RmcpServer({
    users: [{ name: 'monitor', password: PASSWORD, privilege: 4 }],
    run: (netFn, command, data, privilege) =>
      netFn === 4 && command === 0x2d && data[0] === input.unread ? [0xff] : answer(netFn, command, data, privilege),
    guid: Buffer.alloc(16),
    algorithms: [3],
  });
  bmc = new IpmiBmc({
    transport: createLoopback(server).open,
    credentials: { user: 'monitor', password: () => PASSWORD, privilege: 'administrator' },
    window: 4,
    clock: clockOf(() => 0),
    supermicroPmbus: true,
  });
  const lost: string[] = [];
  const reportItemError = (item: string) => void lost.push(item);
  const client = { bmc, member: 'abydos' };
  const input = {
    client,
    signal: deadline(),
    emit: () => undefined,
    reportItemError,
    reportUnread: (_: string, shortLists?: readonly string[]) => expect(shortLists).toEqual([]),
    lost,
    unread,
  } as unknown as Input;
  return input;
}

test.each([
  ['a fan', FAN1, { unreadSupplies: [], unreadComponents: [] }],
  ['a drive', HDD1, { unreadSupplies: [], unreadComponents: ['HDD1'] }],
  ['a power supply', PS1, { unreadSupplies: ['PS1'], unreadComponents: [] }],
])(
  '%s with an unreadable sensor is named, the lists stay complete, and no collector fails',
  async (_, unread, expected) => {
    const input = inputOf(unread);
    const facts = { ...(await powerSupplies.collect(input)), ...(await components.collect(input)) };
    expect(facts).toMatchObject({ ...expected });
    expect(input.lost).toEqual([]);
  },
);

test('the power of one supply is not assigned to another while its sensor is unreadable', async () => {
  const { powerSupplies: supplies = [] } = (await powerSupplies.collect(inputOf(PS1))) ?? {};
  expect(supplies.map(({ inputWatts, name }) => [name, inputWatts])).toEqual([['PS2', undefined]]);
});
