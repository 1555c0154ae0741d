import { afterEach, expect, vi } from 'vitest';
import { type Board, createBoard } from '../../../../src/demo/bmc/board.ts';
import { createCommands, type RunCommand } from '../../../../src/demo/bmc/commands.ts';
import { RmcpServer, type RmcpServerOptions } from '../../../../src/demo/bmc/rmcp-server.ts';
import { IpmiClient, type IpmiClientOptions } from '../../../../src/protocols/ipmi/client.ts';
import type { Ask } from '../../../../src/protocols/ipmi/sdr-repository.ts';
import { generousTimeout } from '../../eventually.ts';
import { startFastTimers } from '../../fast-timers.ts';
import { createLoopback, type Loopback } from './loopback.ts';

export const PASSWORD = 'not-for-any-log';

export interface Simulated {
  readonly board: Board;
  readonly server: RmcpServer;
  readonly loopback: Loopback;
  readonly client: IpmiClient;
}

/** Short, because tests wait for the last attempt. */
const quickRetry = { attempts: 4, firstMs: 40, growth: 1.5 };

/** A simulated X10 board with a client, without sockets. */
export function simulate(
  server: Partial<RmcpServerOptions> = {},
  client: Partial<IpmiClientOptions> = {},
  wrap: (run: RunCommand) => RunCommand = (run) => run,
): Simulated {
  const board = createBoard('test');
  const rmcp = new RmcpServer({
    users: [{ name: 'monitor', password: PASSWORD, privilege: 2 }],
    run: wrap(createCommands(board)),
    guid: Buffer.from('guid-of-the-fake'),
    algorithms: [1, 3],
    ...server,
  });
  const loopback = createLoopback(rmcp);
  const ipmi = new IpmiClient({
    transport: loopback.open,
    credentials: { user: 'monitor', password: () => PASSWORD, privilege: 'user' },
    retry: quickRetry,
    ...client,
  });
  return { board, server: rmcp, loopback, client: ipmi };
}

export const deadline = generousTimeout;

/** Like `simulate`, but closes the client after each test, checks for open transports and restores timers. */
export function useSimulated(): typeof simulate {
  let simulated: Simulated | undefined;
  afterEach(async () => {
    await simulated?.client.close();
    expect(simulated?.loopback.openCount ?? 0).toBe(0);
    simulated = undefined;
    vi.useRealTimers();
  });
  return (...args) => {
    simulated = simulate(...args);
    return simulated;
  };
}

/** For tests that send requests to a board directly. `wrap` can change responses. */
export function useBoard() {
  const start = useSimulated();
  let stopTimers: (() => void) | undefined;
  afterEach(() => {
    stopTimers?.();
    stopTimers = undefined;
  });
  return (wrap?: (run: RunCommand) => RunCommand) => {
    // No request is repeated because the machine is busy.
    stopTimers ??= startFastTimers();
    const { board, client } = start({}, {}, wrap);
    const ask: Ask = (request) => client.request(request, deadline());
    return { ask, board, client };
  };
}
