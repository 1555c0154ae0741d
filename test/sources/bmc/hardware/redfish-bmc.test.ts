import { afterEach, describe, expect, test } from 'vitest';
import { findSensor } from '../../../../src/demo/bmc/board.ts';
import type { RedfishBmcOptions } from '../../../../src/sources/bmc/hardware/redfish-bmc.ts';
import { type RedfishFake, startRedfish } from '../../../support/fakes/bmc/redfish.ts';
import { deadline } from '../../../support/fakes/bmc/simulated.ts';

let running: RedfishFake | undefined;
afterEach(() => running?.close());
const start = async (options?: Partial<RedfishBmcOptions>): Promise<RedfishFake> => {
  running = await startRedfish(options);
  return running;
};

describe('a Supermicro X10 board', () => {
  test('has the same values as over IPMI, and none instead of 0 °C for a missing module', async () => {
    const { bmc, board } = await start();
    findSensor(board, 'CPU2 Temp').value = 91;
    const { sensors } = await bmc.sensors(deadline());
    expect(sensors).toHaveLength(40);
    expect(sensors.find(({ name }) => name === 'CPU2 Temp')).toEqual({
      name: 'CPU2 Temp',
      number: '2',
      kind: 'temperature',
      quantity: 'temperature',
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
    expect(sensors.find(({ name }) => name === 'P1-DIMMD1 Temp')).toEqual({
      name: 'P1-DIMMD1 Temp',
      number: '188',
      kind: 'temperature',
      quantity: 'temperature',
      health: 'absent',
      thresholds: {},
      states: [],
    });
    expect(sensors.find(({ name }) => name === 'FAN1')).toMatchObject({
      number: '65',
      quantity: 'fan_rpm',
      value: 5300,
    });
  });

  test('reports power, power supplies, chassis, identity, log and components', async () => {
    const { bmc, board } = await start();
    board.intruded = true;
    expect(await bmc.power(deadline())).toMatchObject({ watts: 212 });
    expect(await bmc.powerSupplies(deadline())).toEqual([
      {
        name: 'PS1',
        id: '1.0',
        isPresent: true,
        hasFailed: false,
        isFailurePredicted: false,
        capacityWatts: 1000,
        outputWatts: 106,
        inputVolts: 230,
      },
      {
        name: 'PS2',
        id: '1.1',
        isPresent: true,
        hasFailed: false,
        isFailurePredicted: false,
        capacityWatts: 1000,
        outputWatts: 106,
        inputVolts: 230,
      },
    ]);
    expect(await bmc.chassis(deadline())).toEqual({ isPowerOn: true, isIntruded: true, faults: {} });
    expect(await bmc.identity(deadline())).toMatchObject({ manufacturer: 'Supermicro', firmware: '3.88' });
    expect(await bmc.eventLog(deadline())).toEqual({
      entries: 3,
      recent: [],
      severities: [
        { log: 'Log1', severity: 'ok', entries: 3 },
        { log: 'Log1', severity: 'warning', entries: 0 },
        { log: 'Log1', severity: 'critical', entries: 0 },
      ],
    });
    const components = await bmc.components(deadline());
    expect(components).toContainEqual({ kind: 'system', name: 'System', id: '1', health: 'ok' });
    expect(components).toContainEqual({ kind: 'memory', name: 'P1-DIMMD1', id: '1.4', health: 'absent' });
    expect(components.filter(({ kind }) => kind === 'memory')).toHaveLength(8);
  });

  test('handles one request at a time; concurrent calls share one read', async () => {
    const { bmc, log, mostAtOnce } = await start();
    await Promise.all([
      bmc.sensors(deadline()),
      bmc.power(deadline()),
      bmc.identity(deadline()),
      bmc.chassis(deadline()),
    ]);
    expect(mostAtOnce()).toBe(1);
    expect(log.filter((line) => line === 'GET /redfish/v1/Chassis/1/Thermal')).toHaveLength(1);
  });

  test('reads memory modules and event log every five minutes', async () => {
    const { bmc, clock, log } = await start();
    const count = async () => {
      await bmc.components(deadline());
      await bmc.eventLog(deadline());
      return log.filter((line) => line.includes('/Memory/') || line.includes('/Entries')).length;
    };
    expect(await count()).toBe(9);
    expect(await count()).toBe(9);
    clock.time += 300_000;
    expect(await count()).toBe(18);
  });

  test.each([
    ['return', 60_000, true],
    ['stay absent', 300_000, false],
  ])('memory modules are unread while their server boots, until they %s', async (_, afterMs, areBack) => {
    const { bmc, board, clock } = await start();
    const read = async (passedMs: number) => {
      clock.time += passedMs;
      const unread: unknown[] = [];
      const all = await bmc.components(deadline(), undefined, (names) => unread.push(names));
      return { installed: all.filter(({ health, kind }) => kind === 'memory' && health !== 'absent').length, unread };
    };
    const before = await read(0);
    const sensors = structuredClone(board.sensors);
    board.powerOn = false;
    for (const sensor of board.sensors) sensor.value = undefined;
    expect(await read(300_000)).toEqual({ installed: 0, unread: [] });
    board.powerOn = true;
    expect(await read(30_000)).toEqual({ installed: 0, unread: ['others'] });
    if (areBack) Object.assign(board, { sensors });
    expect(await read(afterMs)).toEqual(areBack ? before : { installed: 0, unread: [] });
  });
});

describe('a newer model', () => {
  const chassis = {
    '/redfish/v1/Chassis/1': {
      Id: 'Self',
      Sensors: { '@odata.id': '/redfish/v1/Chassis/1/Sensors' },
      ThermalSubsystem: { '@odata.id': '/redfish/v1/Chassis/1/ThermalSubsystem' },
      PowerSubsystem: { '@odata.id': '/redfish/v1/Chassis/1/PowerSubsystem' },
      EnvironmentMetrics: { '@odata.id': '/redfish/v1/Chassis/1/EnvironmentMetrics' },
    },
    '/redfish/v1/Chassis/1/Sensors': {
      Members: ['t', 'h', 'v'].map((id) => ({ '@odata.id': `/redfish/v1/Chassis/1/Sensors/${id}` })),
    },
    '/redfish/v1/Chassis/1/Sensors/t': {
      Id: 'Inlet',
      Name: 'Inlet Temp',
      ReadingType: 'Temperature',
      Reading: 22.5,
      Thresholds: { UpperCaution: { Reading: 38 }, UpperCritical: { Reading: 42 }, LowerCritical: { Reading: -5 } },
      Status: { State: 'Enabled', Health: 'Warning' },
    },
    '/redfish/v1/Chassis/1/Sensors/h': { Id: 'H', Name: 'Humidity', ReadingType: 'Percent', Reading: 40 },
    '/redfish/v1/Chassis/1/Sensors/v': {
      Id: 'V',
      Name: 'Rail',
      ReadingType: 'Voltage',
      Reading: 12.1,
      Status: { State: 'Disabled' },
    },
    '/redfish/v1/Chassis/1/ThermalSubsystem': { Fans: { '@odata.id': '/redfish/v1/Chassis/1/Fans' } },
    '/redfish/v1/Chassis/1/Fans': {
      Members: [{ '@odata.id': '/redfish/v1/Chassis/1/Fans/1' }, { '@odata.id': '/redfish/v1/Chassis/1/Fans/2' }],
    },
    '/redfish/v1/Chassis/1/Fans/1': { Id: '1', Name: 'Fan A', SpeedPercent: { Reading: 30, SpeedRPM: 4200 } },
    '/redfish/v1/Chassis/1/Fans/2': { Id: '2', Name: 'Fan B', SpeedPercent: { Reading: 30 } },
    '/redfish/v1/Chassis/1/PowerSubsystem': { PowerSupplies: { '@odata.id': '/redfish/v1/Chassis/1/Supplies' } },
    '/redfish/v1/Chassis/1/Supplies': { Members: [{ '@odata.id': '/redfish/v1/Chassis/1/Supplies/1' }] },
    '/redfish/v1/Chassis/1/Supplies/1': {
      Name: 'Bay 1',
      LineInputStatus: 'LossOfInput',
      Status: { State: 'Enabled', Health: 'Critical' },
      Metrics: { '@odata.id': '/redfish/v1/Chassis/1/Supplies/1/Metrics' },
    },
    '/redfish/v1/Chassis/1/Supplies/1/Metrics': { InputPowerWatts: { Reading: 3 }, OutputPowerWatts: { Reading: 0 } },
    '/redfish/v1/Chassis/1/EnvironmentMetrics': { PowerWatts: { Reading: 301.5 } },
  };

  test('reports sensors, power and power supplies of the newer schema', async () => {
    const { bmc, resources } = await start();
    Object.assign(resources, chassis);
    expect((await bmc.sensors(deadline())).sensors).toEqual([
      {
        name: 'Inlet Temp',
        number: 'Inlet',
        kind: 'temperature',
        quantity: 'temperature',
        isInlet: true,
        value: 22.5,
        health: 'noncritical',
        thresholds: { upper_noncritical: 38, upper_critical: 42, lower_critical: -5 },
        states: [],
      },
      {
        name: 'Humidity',
        number: 'H',
        kind: 'share',
        quantity: 'other',
        unit: 'ratio',
        value: 0.4,
        thresholds: {},
        states: [],
      },
      { name: 'Rail', number: 'V', kind: 'voltage', quantity: 'voltage', thresholds: {}, states: [] },
      { name: 'Fan A', number: '1', kind: 'fan', quantity: 'fan_rpm', value: 4200, thresholds: {}, states: [] },
      { name: 'Fan B', number: '2', kind: 'fan', quantity: 'fan_ratio', value: 0.3, thresholds: {}, states: [] },
    ]);
    expect(await bmc.power(deadline())).toEqual({ watts: 301.5 });
    expect(await bmc.powerSupplies(deadline())).toEqual([
      {
        name: 'Bay 1',
        entity: '/redfish/v1/chassis/1/supplies/1',
        id: '1.1',
        isPresent: true,
        hasFailed: false,
        isFailurePredicted: false,
        isInputLost: true,
        isInputOutOfRange: false,
        inputWatts: 3,
        outputWatts: 0,
      },
    ]);
  });

  test('needs one request per collection if it supports expansion', async () => {
    const { bmc, log, resources } = await start();
    Object.assign(resources, chassis);
    resources['/redfish/v1'] = {
      Chassis: { '@odata.id': '/redfish/v1/Chassis' },
      ProtocolFeaturesSupported: { ExpandQuery: { Levels: true } },
    };
    resources['/redfish/v1/Chassis'] = { Members: [{ '@odata.id': '/x', ...chassis['/redfish/v1/Chassis/1'] }] };
    resources['/redfish/v1/Chassis/1/Sensors'] = {
      Members: [{ '@odata.id': '/y', ...chassis['/redfish/v1/Chassis/1/Sensors/t'] }],
    };
    expect((await bmc.sensors(deadline())).sensors.map(({ name }) => name)).toContain('Inlet Temp');
    expect(log).toContain('GET /redfish/v1/Chassis/1/Sensors?$expand=.($levels=1)');
    expect(log.join()).not.toContain('/Sensors/t');
  });

  test('drives: health, prediction and remaining life', async () => {
    const { bmc, resources } = await start();
    resources['/redfish/v1/Systems/1'] = { Id: '1', Storage: { '@odata.id': '/redfish/v1/Systems/1/Storage' } };
    resources['/redfish/v1/Systems/1/Storage'] = { Members: [{ '@odata.id': '/s/1' }] };
    const offline = { State: 'UnavailableOffline', Health: 'OK' };
    resources['/s/1'] = { Drives: [{ '@odata.id': '/d/1' }, { '@odata.id': '/d/2' }, { '@odata.id': '/d/3' }] };
    resources['/d/1'] = { Name: 'Disk 1', PredictedMediaLifeLeftPercent: 87, Status: { Health: 'OK' } };
    resources['/d/2'] = { Name: 'Disk 2', FailurePredicted: true, Status: { Health: 'OK' } };
    resources['/d/3'] = { Name: 'Disk 3', PredictedMediaLifeLeftPercent: 50, Status: offline };
    expect(await bmc.components(deadline())).toEqual([
      { kind: 'drive', name: 'Disk 1', id: 'd.1', health: 'ok', lifeLeftRatio: 0.87 },
      { kind: 'drive', name: 'Disk 2', id: 'd.2', health: 'warning' },
      { kind: 'drive', name: 'Disk 3', id: 'd.3', lifeLeftRatio: 0.5 },
    ]);
  });
});

describe('the clock', () => {
  test.each([
    ['an hour ahead, in another time zone', '2026-01-01T03:00:00+02:00', 3600.5],
    ['a minute behind', '2025-12-31T23:59:00Z', -59.5],
    ['no time', 'soon', undefined],
    ['not offered', undefined, undefined],
  ])('%s', async (_name, DateTime, offset) => {
    const { bmc, clock, resources } = await start();
    clock.time = Date.UTC(2026, 0, 1);
    const id = '/redfish/v1/Managers/1';
    resources[id] = { '@odata.id': id, Id: '1', ...(DateTime === undefined ? {} : { DateTime }) };
    expect(await bmc.clockOffsetSeconds(deadline())).toBe(offset);
  });
});
