import pino from 'pino';
import { expect, test } from 'vitest';
import type { CollectInput } from '../../../../src/engine/source.ts';
import { sensors } from '../../../../src/sources/bmc/collectors/sensors.ts';
import type { SensorReport } from '../../../../src/sources/bmc/hardware/hardware.ts';

const fan = { kind: 'fan', health: 'ok', thresholds: {}, states: [] } as const;

const collect = (reports: readonly SensorReport[]) =>
  sensors.collect({
    client: { member: 'abydos', bmc: { sensors: async () => ({ sensors: reports, skipped: {} }) } },
    signal: new AbortController().signal,
    emit: () => undefined,
    log: pino({ level: 'silent' }),
  } as unknown as CollectInput<Parameters<typeof sensors.collect>[0]['client'], never>);

test("the redundancy sensor of the fans on Dell's boards is not a fan", async () => {
  const facts = await collect([
    { ...fan, name: 'Fan1A', number: '48', quantity: 'fan_rpm', value: 7200 },
    { ...fan, name: 'Fan Redundancy', number: '117', states: [{ name: 'fully_redundant', isAsserted: true }] },
  ]);
  expect(facts?.fans).toEqual([{ name: 'Fan1A', number: '48', health: 'ok', hasSpeed: true }]);
  expect(facts?.redundancies).toEqual([{ sensor: 'Fan Redundancy', kind: 'fan', state: 'fully_redundant' }]);
});

test.each([
  ['ok', 0, true],
  ['ok', undefined, false],
  [undefined, 4000, true],
  [undefined, 0, false],
] as const)('a fan with the health %s and the speed %s works: %s', async (health, value, hasSpeed) => {
  const { health: _, ...rest } = fan;
  const report = { ...rest, ...(health ? { health } : {}), ...(value === undefined ? {} : { value }) };
  const facts = await collect([{ ...report, name: 'Fan1', number: '1', quantity: 'fan_rpm' }]);
  expect(facts?.fans?.map((fanFacts) => fanFacts.hasSpeed)).toEqual([hasSpeed]);
});

test('the worst state is that of a reading, because power supplies and drives have their own checks', async () => {
  const supply = {
    name: 'PS2 Status',
    number: '201',
    kind: 'power_supply',
    health: 'critical',
    thresholds: {},
  } as const;
  const states = [{ name: 'input_lost', isAsserted: true }];
  const working = { ...fan, name: 'Fan1', number: '1', quantity: 'fan_rpm', value: 7200 } as const;
  expect((await collect([working, { ...supply, states }]))?.worstSensorState).toBe('ok');
  expect((await collect([{ ...working, health: 'critical' }]))?.worstSensorState).toBe('critical');
});

test('lists each sensor beyond a limit, with or without a reading, but no discrete sensor', async () => {
  const thresholds = { upper_critical: 90 };
  const temperature = { name: 'Temp', kind: 'temperature', quantity: 'temperature', thresholds, states: [] } as const;
  const states = [{ name: 'input_lost', isAsserted: true }];
  const facts = await collect([
    { ...temperature, number: '1', health: 'ok', value: 40 },
    { ...temperature, number: '2', health: 'critical', value: 95 },
    { ...fan, name: 'FAN1', number: '3', quantity: 'fan_rpm', health: 'nonrecoverable' },
    { ...fan, name: 'FAN2', number: '4', quantity: 'fan_rpm', health: 'absent' },
    { name: 'PS2 Status', number: '5', kind: 'power_supply', health: 'critical', thresholds: {}, states },
  ]);
  expect(facts?.faultySensors).toMatchObject([
    { name: 'Temp', number: '2', health: 'critical', value: 95, thresholds },
    { name: 'FAN1', number: '3', health: 'nonrecoverable' },
  ]);
});
