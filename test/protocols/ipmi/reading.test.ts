import { describe, expect, test } from 'vitest';
import type { RunCommand } from '../../../src/demo/bmc/commands.ts';
import { decodeDeviceId, getDeviceId } from '../../../src/protocols/ipmi/device-id.ts';
import { readFru } from '../../../src/protocols/ipmi/fru.ts';
import { InventoryCache } from '../../../src/protocols/ipmi/inventory.ts';
import type { Ask } from '../../../src/protocols/ipmi/sdr-repository.ts';
import type { Sensor } from '../../../src/protocols/ipmi/sdr-sensor.ts';
import { readSensor, readThresholds } from '../../../src/protocols/ipmi/sensor-value.ts';
import { useBoard } from '../../support/fakes/bmc/simulated.ts';

const start = useBoard();

const readInventory = async (ask: Ask, cache = new InventoryCache()) =>
  cache.refresh(ask, decodeDeviceId(await ask(getDeviceId)));

describe('the inventory', () => {
  test('is read in parts, once, until the repository changes', async () => {
    let isNewer = false;
    let reads = 0;
    const { ask } = start((run) => (netFn, command, data, privilege) => {
      if (netFn === 10 && command === 0x23) reads++;
      const answer = run(netFn, command, data, privilege);
      if (isNewer && netFn === 10 && command === 0x20) answer[6] = 0x77;
      return answer;
    });
    const cache = new InventoryCache();
    const first = await readInventory(ask, cache);
    expect(first.sensors).toHaveLength(43);
    const once = reads;
    expect(await readInventory(ask, cache)).toBe(first);
    expect(reads).toBe(once);
    isNewer = true;
    expect((await readInventory(ask, cache)).sensors).toEqual(first.sensors);
    expect(reads).toBeGreaterThan(once);
  });

  test('is read from the sensor device after the board has lost its repository', async () => {
    const netFns = new Set<number>();
    const { ask } = start((run) => (netFn, command, data, privilege) => {
      netFns.add(netFn);
      return run(netFn, command, data, privilege);
    });
    const cache = new InventoryCache();
    const device = decodeDeviceId(await ask(getDeviceId));
    await cache.refresh(ask, device);
    netFns.clear();
    // The simulated board has no records there.
    await cache.refresh(ask, { ...device, hasSdrRepository: false, hasSensorDevice: true }).catch(() => undefined);
    expect([...netFns]).toEqual([4]);
  });

  test('continues if another client cancels the reservation', async () => {
    let cancellations = 3;
    const { ask } = start((run) => (netFn, command, data, privilege) => {
      if (netFn === 10 && command === 0x23 && data[4] !== 0 && cancellations-- > 0) run(10, 0x22, Buffer.alloc(0), 2);
      return run(netFn, command, data, privilege);
    });
    expect((await readInventory(ask)).sensors).toHaveLength(43);
  });

  test('stops if the reservation is lost permanently', async () => {
    const { ask } = start(
      (run) => (netFn, command, data, privilege) =>
        netFn === 10 && command === 0x23 && data[4] !== 0 ? [0xc5] : run(netFn, command, data, privilege),
    );
    await expect(readInventory(ask)).rejects.toThrow(/keep cancelling the reservation/);
  });

  test('ends if records form a loop', async () => {
    const { ask } = start((run) => (netFn, command, data, privilege) => {
      const answer = run(netFn, command, data, privilege);
      if (netFn === 10 && command === 0x23 && data.readUInt16LE(2) === 10) answer.splice(1, 2, 3, 0);
      return answer;
    });
    expect((await readInventory(ask)).sensors).toHaveLength(8);
  });

  test('counts unread records by reason', async () => {
    const owners: Readonly<Record<number, number>> = { 5: 0x41, 6: 0x2c };
    const { ask } = start((run) => (netFn, command, data, privilege) => {
      const answer = run(netFn, command, data, privilege);
      const id = netFn === 10 && command === 0x23 && data[4] === 5 ? data.readUInt16LE(2) : 0;
      if (owners[id] !== undefined) answer[3] = owners[id];
      return answer;
    });
    expect((await readInventory(ask)).skipped).toEqual({
      event_only: 0,
      system_software: 1,
      oem: 0,
      other_controller: 1,
      undecodable: 0,
    });
    expect((await readInventory(ask, new InventoryCache(true))).sensors).toHaveLength(42);
  });

  test('of a BMC without a repository is read from its sensor device', async () => {
    const commands: Readonly<Record<number, (run: RunCommand, data: Buffer) => number[]>> = {
      1537: (run, data) => run(6, 0x01, data, 2).map((byte, index) => (index === 6 ? 0xbd : byte)),
      2592: () => [0xc1],
      2594: () => [0xc1],
      2595: () => [0xc1],
      1056: () => [0, 43, 1],
      1058: () => [0xc1],
      1057: (run, data) => run(10, 0x23, data, 2),
    };
    const { ask } = start((run) => (netFn, command, data, privilege) => {
      const other = commands[(netFn << 8) | command];
      return other ? other(run, data) : run(netFn, command, data, privilege);
    });
    expect((await readInventory(ask)).sensors).toHaveLength(43);
  });
});

const linear: Sensor = {
  name: 'T',
  number: 1,
  lun: 0,
  ownerId: 0x20,
  channel: 0,
  entityId: 3,
  entityInstance: 1,
  sensorType: 1,
  eventReadingType: 1,
  readableMask: 0x3f,
  analog: {
    format: 0,
    factors: { m: 1, b: 0, bExponent: 0, resultExponent: 0 },
    linearization: 0,
    baseUnit: 1,
    modifierUnit: 0,
    modifierUse: 0,
    rate: 0,
    isPercent: false,
  },
  rawThresholds: { lnc: 5, lc: 4, lnr: 3, unc: 80, uc: 85, unr: 90 },
};

describe('a sensor', () => {
  const run = async (bytes: readonly number[], sensor: Partial<Sensor> = {}, ignoreScanningDisabled = false) => {
    const { ask } = start(
      (next) => (netFn, command, data, privilege) =>
        netFn === 4 && command === 0x2d ? [...bytes] : next(netFn, command, data, privilege),
    );
    return readSensor(ask, { ...linear, ...sensor }, { ignoreScanningDisabled });
  };

  test.each([
    ['a reading', [0, 0x2f, 0xc0, 0xc0], { isAvailable: true, value: 47, states: 0 }],
    ['crossed thresholds', [0, 0x5b, 0xc0, 0xd8], { isAvailable: true, value: 91, states: 0x18 }],
    ['unavailable', [0, 0x00, 0xe0, 0xc0], { isAvailable: false }],
    ['not scanned', [0, 0x2f, 0x80, 0xc0], { isAvailable: false }],
    ['not present', [0xcb], { isAvailable: false }],
    ['illegal for the sensor', [0xcd], { isAvailable: false }],
    ['not in this state', [0xd5], { isAvailable: false }],
    ['without states', [0, 0x2f, 0x40], { isAvailable: true, value: 47 }],
  ])('%s', async (_, bytes, value) => {
    expect(await run(bytes)).toEqual(value);
  });

  test('that is not scanned is valid with ignoreScanningDisabled', async () => {
    expect(await run([0, 0x2f, 0x80, 0xc0], {}, true)).toMatchObject({ value: 47 });
  });

  test('that is discrete has a value if it has a unit', async () => {
    expect(await run([0, 0x2f, 0xc0, 0x01], { eventReadingType: 0x6f })).toMatchObject({ value: 47, states: 1 });
    const { analog: _, ...discrete } = linear;
    const { ask } = start();
    expect(await readSensor(ask, { ...discrete, number: 0xc8, eventReadingType: 0x6f })).toEqual({
      isAvailable: true,
      states: 1,
    });
  });

  test('that is not linear has factors for each reading', async () => {
    const { ask } = start((next) => (netFn, command, data, privilege) => {
      if (netFn === 4 && command === 0x23) return [0, 0xff, data[1] === 47 ? 3 : 1, 0, 0, 0, 0, 0];
      return next(netFn, command, data, privilege);
    });
    const analog = { ...(linear.analog as NonNullable<Sensor['analog']>), linearization: 0x70 };
    expect(await readSensor(ask, { ...linear, analog })).toMatchObject({ value: 141 });
  });

  test('has the thresholds of the BMC, or those of its record', async () => {
    const { ask } = start(
      (next) => (netFn, command, data, privilege) =>
        netFn === 4 && command === 0x27 && data[0] === 2 ? [0xcd] : next(netFn, command, data, privilege),
    );
    const signed = { ...linear, analog: { ...(linear.analog as NonNullable<Sensor['analog']>), format: 2 as const } };
    expect(await readThresholds(ask, { ...signed, number: 0x0b })).toEqual({
      lnc: -5,
      lc: -7,
      lnr: -9,
      unc: 80,
      uc: 85,
      unr: 90,
    });
    expect(await readThresholds(ask, { ...linear, number: 2, readableMask: 0x18 })).toEqual({ unc: 80, uc: 85 });
    expect(await readThresholds(ask, { ...linear, readableMask: 0 })).toEqual({});
  });
});

describe('the FRU', () => {
  test('is read in parts', async () => {
    const { ask } = start();
    expect(await readFru(ask)).toEqual({
      board: { manufacturer: 'Supermicro', product: 'X10DRU-i+', serial: 'OM-test', part: 'X10DRU-i+' },
      product: {
        manufacturer: 'Supermicro',
        product: 'SYS-6028U-TR4+',
        part: 'SYS-6028U',
        version: '0123',
        serial: 'S-test',
      },
    });
  });

  test('that is missing has no result', async () => {
    const { ask } = start(
      (run) => (netFn, command, data, privilege) =>
        netFn === 10 && command === 0x10 ? [0xcb] : run(netFn, command, data, privilege),
    );
    expect(await readFru(ask)).toBeUndefined();
  });
});
