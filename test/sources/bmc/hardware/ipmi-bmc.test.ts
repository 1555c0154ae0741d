import { afterEach, describe, expect, test } from 'vitest';
import { type Board, createBoard, findSensor } from '../../../../src/demo/bmc/board.ts';
import { createCommands, type RunCommand } from '../../../../src/demo/bmc/commands.ts';
import { RmcpServer } from '../../../../src/demo/bmc/rmcp-server.ts';
import { codeOf } from '../../../../src/engine/errors.ts';
import { IpmiBmc, type IpmiBmcOptions } from '../../../../src/sources/bmc/hardware/ipmi-bmc.ts';
import { clockOf } from '../../../support/clock.ts';
import { createLoopback, type Loopback } from '../../../support/fakes/bmc/loopback.ts';
import { deadline, PASSWORD } from '../../../support/fakes/bmc/simulated.ts';
import { withFastTimers } from '../../../support/fast-timers.ts';

let opened: IpmiBmc | undefined;
afterEach(() => opened?.close());

interface Started {
  readonly board: Board;
  readonly bmc: IpmiBmc;
  readonly server: RmcpServer;
  readonly loopback: Loopback;
  readonly clock: { time: number };
}

function start(options: Partial<IpmiBmcOptions> = {}, wrap: (run: RunCommand) => RunCommand = (run) => run): Started {
  const board = createBoard('test');
  const server = new RmcpServer({
    users: [{ name: 'monitor', password: PASSWORD, privilege: 4 }],
    run: wrap(createCommands(board)),
    guid: Buffer.alloc(16, 7),
    algorithms: [1, 3],
  });
  const loopback = createLoopback(server);
  const clock = { time: 1e12 };
  const bmc = new IpmiBmc({
    transport: loopback.open,
    credentials: { user: 'monitor', password: () => PASSWORD, privilege: 'user' },
    retry: { attempts: 3, firstMs: 40, growth: 1.5 },
    window: 4,
    idle: 'keep',
    clock: clockOf(() => clock.time),
    ...options,
  });
  opened = bmc;
  return { board, bmc, server, loopback, clock };
}

describe('sensors', () => {
  test('have a kind, value, health, thresholds and states', async () => {
    const { bmc, board } = start();
    findSensor(board, 'CPU2 Temp').value = 91;
    findSensor(board, 'FAN5').value = 200;
    findSensor(board, 'System Temp').value = -6;
    const { sensors, skipped } = await bmc.sensors(deadline());
    const find = (name: string) => sensors.find((sensor) => sensor.name === name);
    expect(sensors).toHaveLength(43);
    expect(skipped).toEqual({
      event_only: 0,
      system_software: 0,
      other_controller: 0,
      oem: 0,
      undecodable: 0,
      failed: 0,
    });
    expect(find('CPU2 Temp')).toEqual({
      name: 'CPU2 Temp',
      number: '2',
      kind: 'temperature',
      quantity: 'temperature',
      unit: 'celsius',
      value: 91,
      health: 'critical',
      thresholds: {
        lower_noncritical: 0,
        lower_critical: 0,
        lower_nonrecoverable: 0,
        upper_noncritical: 85,
        upper_critical: 90,
        upper_nonrecoverable: 92,
      },
      states: [],
    });
    expect(find('FAN5')).toMatchObject({ quantity: 'fan_rpm', value: 200, health: 'nonrecoverable' });
    expect(find('System Temp')).toMatchObject({ value: -6, health: 'noncritical' });
    expect(find('FAN6')).toMatchObject({ health: 'absent' });
    expect(find('FAN6')).not.toHaveProperty('value');
    expect(find('12V')).toMatchObject({ quantity: 'voltage', value: 12.0 });
  });

  test('need one request each after the first read', async () => {
    const { bmc } = start();
    await bmc.sensors(deadline());
    // On a busy machine, some requests are repeated.
    const countRequests = () => bmc.traffic().requests - bmc.traffic().retries;
    const before = countRequests();
    await Promise.all([bmc.sensors(deadline()), bmc.powerSupplies(deadline()), bmc.components(deadline())]);
    expect(countRequests() - before).toBe(43);
  });

  test('that return an error are omitted and counted', async () => {
    const { bmc } = start(
      {},
      (run) => (netFn, command, data, privilege) =>
        netFn === 4 && command === 0x2d && data[0] === 0x41 ? [0xff] : run(netFn, command, data, privilege),
    );
    const { sensors, skipped } = await bmc.sensors(deadline());
    expect(sensors).toHaveLength(42);
    expect(skipped).toMatchObject({ failed: 1 });
  });

  test.each([
    ['its inventory', 10, 0x10],
    ['the version of its sensor records', 10, 0x20],
    ['thresholds', 4, 0x27],
  ])('are read from a BMC that does not respond to %s', async (_, silentNetFn, silentCommand) => {
    let isSilent = false;
    const { bmc, server } = start({}, (run) => (netFn, command, data, privilege) => {
      isSilent = netFn === silentNetFn && command === silentCommand;
      return run(netFn, command, data, privilege);
    });
    const answer = server.answer.bind(server);
    server.answer = (datagram) => {
      isSilent = false;
      const reply = answer(datagram);
      return isSilent ? undefined : reply;
    };
    expect((await withFastTimers(() => bmc.sensors(deadline()))).sensors).toHaveLength(43);
  });

  test('that the login cannot read are an error', async () => {
    const { bmc } = start(
      {},
      (run) => (netFn, command, data, privilege) => (netFn === 4 ? [0xd4] : run(netFn, command, data, privilege)),
    );
    await expect(bmc.sensors(deadline())).rejects.toMatchObject({ code: 'forbidden' });
  });

  test('have their thresholds read again after an hour', async () => {
    const { bmc, board, clock } = start();
    await bmc.sensors(deadline());
    const sensor = findSensor(board, 'CPU1 Temp');
    Object.assign(sensor.scale ?? {}, { limits: [0, 0, 0, 70, 75, 80] });
    const unc = async () =>
      (await bmc.sensors(deadline())).sensors.find(({ name }) => name === 'CPU1 Temp')?.thresholds.upper_noncritical;
    expect(await unc()).toBe(85);
    clock.time += 3_600_000;
    expect(await unc()).toBe(70);
  });

  test('time out if the BMC does not respond', async () => {
    const { bmc, loopback } = start();
    loopback.network = () => [];
    expect(await withFastTimers(() => bmc.sensors(deadline()).catch(codeOf))).toBe('timeout');
  });

  test('are missing, like the identity, until the BMC responds again', async () => {
    const { bmc, loopback } = start();
    const identity = await bmc.identity(deadline());
    loopback.network = () => [];
    expect(await withFastTimers(() => bmc.sensors(deadline()).catch(codeOf))).toBe('timeout');
    expect(await withFastTimers(() => bmc.identity(deadline()).catch(codeOf))).toBe('timeout');
    loopback.network = (datagram) => [datagram];
    expect(await bmc.identity(deadline())).toEqual(identity);
  });
});

describe('power supplies', () => {
  test('are read from their discrete sensors', async () => {
    const { bmc, board } = start();
    findSensor(board, 'PS1 Status').value = 0;
    findSensor(board, 'PS2 Status').value = 0x0b;
    expect(await bmc.powerSupplies(deadline())).toMatchObject([
      { name: 'PS1', id: '10.1', isPresent: false },
      {
        name: 'PS2',
        id: '10.2',
        isPresent: true,
        hasFailed: false,
        isFailurePredicted: false,
        isInputLost: true,
        isInputOutOfRange: false,
        hasConfigurationError: false,
      },
    ]);
  });

  test('have failed if their sensor reports a failure, but no lost input', async () => {
    const { bmc, board } = start();
    findSensor(board, 'PS2 Status').value = 0x03;
    expect((await bmc.powerSupplies(deadline())).map(({ hasFailed }) => hasFailed)).toEqual([false, true]);
  });

  test('are not reported as absent if the BMC detects none, because the server has power', async () => {
    const { bmc, board } = start();
    for (const name of ['PS1 Status', 'PS2 Status']) findSensor(board, name).value = 0;
    const supplies = await bmc.powerSupplies(deadline());
    expect(supplies.map(({ isPresent, name }) => [name, isPresent])).toEqual([
      ['PS1', undefined],
      ['PS2', undefined],
    ]);
  });

  test('report their input power over PMBus, if it is enabled', async () => {
    const credentials = { user: 'monitor', password: () => PASSWORD, privilege: 'administrator' } as const;
    const { bmc } = start({ supermicroPmbus: true, credentials });
    expect((await bmc.powerSupplies(deadline())).map(({ inputWatts }) => inputWatts)).toEqual([106, 106]);
  });

  test('are an error if PMBus is enabled for a login with only the USER level', async () => {
    const { bmc } = start({ supermicroPmbus: true });
    await expect(bmc.powerSupplies(deadline())).rejects.toMatchObject({ code: 'forbidden' });
  });
});

test('identity is read from FRU and device id, once per session', async () => {
  const { bmc } = start();
  const identity = { manufacturer: 'Supermicro', product: 'SYS-6028U-TR4+', board: 'X10DRU-i+', firmware: '3.88' };
  expect(await bmc.identity(deadline())).toEqual(identity);
  const { requests } = bmc.traffic();
  expect(await bmc.identity(deadline())).toEqual(identity);
  expect(bmc.traffic().requests).toBe(requests);
});

test('an unreadable identity is read again in the next session', async () => {
  let isSilent = true;
  const { bmc, loopback } = start(
    {},
    (run) => (netFn, command, data, privilege) =>
      isSilent && netFn === 10 && command === 0x11 ? [0xff] : run(netFn, command, data, privilege),
  );
  expect((await bmc.identity(deadline())).product).toBeUndefined();
  isSilent = false;
  loopback.network = () => [];
  await withFastTimers(() => bmc.chassis(deadline()).catch(() => undefined));
  loopback.network = (datagram) => [datagram];
  expect((await bmc.identity(deadline())).product).toBe('SYS-6028U-TR4+');
});

test('chassis', async () => {
  const { bmc, board } = start();
  board.intruded = true;
  expect(await bmc.chassis(deadline())).toMatchObject({
    isPowerOn: true,
    isIntruded: true,
    faults: { cooling: false },
  });
});

describe('power', () => {
  test('is read over DCMI', async () => {
    expect(await start().bmc.power(deadline())).toMatchObject({ watts: 212 });
  });

  test('is unknown without DCMI, and not read again', async () => {
    let requests = 0;
    const { bmc } = start({}, (run) => (netFn, command, data, privilege) => {
      if (netFn !== 0x2c) return run(netFn, command, data, privilege);
      requests++;
      return [0xc1];
    });
    expect(await bmc.power(deadline())).toEqual({});
    expect(await bmc.power(deadline())).toEqual({});
    expect(requests).toBe(1);
  });

  test('is an error if the login cannot read it', async () => {
    const { bmc } = start(
      {},
      (run) => (netFn, command, data, privilege) => (netFn === 0x2c ? [0xd4] : run(netFn, command, data, privilege)),
    );
    await expect(bmc.power(deadline())).rejects.toMatchObject({ code: 'forbidden' });
  });
});

test('the event log', async () => {
  const { bmc } = start();
  const log = await bmc.eventLog(deadline());
  expect(log).toMatchObject({ entries: 3, freeBytes: 8144 });
  expect([...(log?.counts ?? [])]).toEqual([
    ['power_supply', 1],
    ['memory', 1],
  ]);
});

test('drives and memory are read from their sensors', async () => {
  const { bmc, board } = start();
  board.sensors.push(
    { number: 0x60, name: 'HDD1', type: 0x0d, entity: 4, instance: 1, value: 0x03 },
    { number: 0x61, name: 'HDD2', type: 0x0d, entity: 4, instance: 2, value: 0 },
    { number: 0x62, name: 'DIMM ECC', type: 0x0c, entity: 32, instance: 1, value: 0x21 },
  );
  opened = undefined;
  await bmc.close();
  const server = new RmcpServer({
    users: [{ name: 'monitor', password: PASSWORD, privilege: 2 }],
    run: createCommands(board),
    guid: Buffer.alloc(16),
    algorithms: [3],
  });
  const again = new IpmiBmc({
    transport: createLoopback(server).open,
    credentials: { user: 'monitor', password: () => PASSWORD, privilege: 'user' },
    window: 2,
    clock: clockOf(() => 0),
  });
  opened = again;
  expect(await again.components(deadline())).toMatchObject([
    { kind: 'drive', name: 'HDD1', id: '4.1', health: 'critical' },
    { kind: 'drive', name: 'HDD2', id: '4.2', health: 'absent' },
    { kind: 'memory', name: 'DIMM ECC', id: '32.1', health: 'warning' },
  ]);
});

describe('the clock', () => {
  const clockReply = (seconds: number) => [0, ...new Uint8Array(new Uint32Array([seconds]).buffer)];
  /** A BMC whose event log has this time while the local clock is at 1e12 ms. */
  const startAt = (seconds: number) =>
    start(
      {},
      (run) => (netFn, command, data, privilege) =>
        netFn === 0x0a && command === 0x48 ? clockReply(seconds) : run(netFn, command, data, privilege),
    );

  test.each([
    ['an hour ahead', 1_000_003_600, 3600.5],
    ['a minute behind', 999_999_940, -59.5],
    ['never set', 1234, undefined],
  ])('%s', async (_name, seconds, offset) => {
    expect(await startAt(seconds).bmc.clockOffsetSeconds(deadline())).toBe(offset);
  });

  test.each([
    [600, ['memory']],
    [7200, []],
    [-7200, []],
  ])('gives the age of entries from before the first read: %i seconds', async (ageSeconds, faults) => {
    const lastEntry = createCommands(createBoard('test'))(0x0a, 0x43, Buffer.of(0, 0, 0xff, 0xff, 0, 0xff), 4);
    const { bmc } = startAt(Buffer.from(lastEntry ?? []).readUInt32LE(6) + ageSeconds);
    await bmc.sensors(deadline());
    expect((await bmc.eventLog(deadline()))?.recent.flatMap(({ fault }) => fault ?? [])).toEqual(faults);
  });

  test('is an error if the BMC does not report it', async () => {
    const { bmc } = start(
      {},
      (run) => (netFn, command, data, privilege) =>
        netFn === 0x0a && command === 0x48 ? [0xc1] : run(netFn, command, data, privilege),
    );
    await expect(bmc.clockOffsetSeconds(deadline())).rejects.toMatchObject({ code: 'unsupported' });
  });
});
