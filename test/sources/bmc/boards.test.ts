import { describe, expect, test } from 'vitest';
import { eventStates } from '../../../src/protocols/ipmi/event-states.ts';
import { findingsOf } from '../../../src/verdict/incidents/verdict.ts';
import type { ObservedCluster } from '../../insights/targets.ts';
import {
  asCluster,
  asserting,
  encodeRecords,
  noReading,
  type Readings,
  SensorBoard,
} from '../../support/fakes/bmc/sensor-board.ts';
import { start, viewsOf, watch } from '../../verdict/assessing.ts';

const SENSOR_SPECIFIC = 0x6f;
const [FAN, SUPPLY] = [4, 8];

type Discrete = readonly [
  name: string,
  sensorType: number,
  eventReadingType: number,
  readable: number,
  asserted: number,
];

/** The facts of alpha board whose sensors all have the entity 0.0. Its fans come first, and have the numbers from 1. */
async function board(
  discrete: readonly Discrete[],
  fans: readonly string[] = [],
  fanReadings: Readings = {},
): Promise<ObservedCluster> {
  const records = encodeRecords([
    ...fans.map((name) => ({ name, type: FAN, readingType: 1, entity: '0.0' })),
    ...discrete.map(([name, type, readingType, readableMask]) => ({
      name,
      type,
      readingType,
      readableMask,
      entity: '0.0',
    })),
  ]);
  const states = discrete.map((sensor, index) => [fans.length + index + 1, asserting(sensor[4])]);
  return asCluster(await new SensorBoard(records).read({ ...fanReadings, ...Object.fromEntries(states) }));
}

const countOf = (component: string, observed: ObservedCluster) =>
  start()
    .update(viewsOf(observed), 0)
    .input.rows.flatMap((row) => (row.component === component ? `${row.current} of ${row.expected}` : []));

/** Tables 42-2 (generic types, here on a sensor of the type "module") and 42-3 of IPMI 2.0. */
const statesWithSeverity = [
  ...Array.from({ length: 12 }, (_, index) => [index + 1, 0x15] as const),
  ...Array.from({ length: 44 }, (_, index) => [SENSOR_SPECIFIC, index + 1] as const),
].flatMap(([readingType, sensorType]) =>
  eventStates(readingType, sensorType).flatMap(({ name, severity }, offset) =>
    severity ? { name, readingType, sensorType, offset } : [],
  ),
);

test('each state with a severity has a finding that names its sensor', async () => {
  expect(statesWithSeverity.length).toBeGreaterThan(90);
  const silent: string[] = [];
  for (const { name, offset, readingType, sensorType } of statesWithSeverity)
    for (const readable of [0x7fff, 1 << offset]) {
      const findings = findingsOf(watch()(await board([['Probe', sensorType, readingType, readable, 1 << offset]])));
      if (!findings.some(({ text }) => text.includes('Probe'))) silent.push(`${sensorType} ${name} ${readable}`);
    }
  expect(silent).toEqual([]);
});

test.each([
  ['a full event log', 16, 0x10],
  ['a start by reset', 29, 0x02],
])('%s is no fault', async (_name, sensorType, states) => {
  expect(watch()(await board([['Probe', sensorType, SENSOR_SPECIFIC, 0x7fff, states]])).state).toBe('ok');
});

describe('a power supply with five sensors, as on boards of ASUS', () => {
  const asus = (asserted: Readonly<Record<string, number>> = {}) =>
    board(
      ['PSU1', 'PSU2'].flatMap((supply) =>
        Object.entries({ 'Over Temp': 7, 'AC Lost': 9, 'Slow FAN1': 7, 'PWR Detect': 3, 'Over Curr': 7 }).map(
          ([name, readable]): Discrete => [
            `${supply} ${name}`,
            SUPPLY,
            SENSOR_SPECIFIC,
            readable,
            asserted[`${supply} ${name}`] ?? 1,
          ],
        ),
      ),
    );

  test.each([
    [{}, 'All is well.', '2 of 2'],
    [{ 'PSU1 AC Lost': 0x08 }, 'Degraded: power supply PSU1 of alpha has no input power.', '1 of 2'],
    [{ 'PSU2 Over Temp': 0x02, 'PSU2 Over Curr': 0x03 }, 'Degraded: power supply PSU2 of alpha has failed.', '1 of 2'],
  ])('is one supply: %j', async (asserted, sentence, count) => {
    const observed = await asus(asserted);
    expect([watch()(observed).sentence, ...countOf('psu', observed)]).toEqual([sentence, count]);
  });

  test('is recognised in the things that an earlier release has learned', async () => {
    const pass = watch();
    const powerSupplies = ['PSU1 Over Temp', 'PSU1 AC Lost'].map((name) => ({
      name,
      id: '0.0',
      isPresent: true,
      hasFailed: false,
    }));
    pass(asCluster({ member: 'alpha', powerOn: true, powerSupplies }));
    expect(pass(await asus()).sentence).toBe('All is well.');
  });
});

describe('fans', () => {
  test('with two rotors and a duty cycle count once, and fail with their state', async () => {
    const readings = [1, 2, 3].flatMap((fan) => [`Fan${fan}A RPM`, `Fan${fan}B RPM`, `Fan${fan} DutyCycle`]);
    expect(countOf('fan', await board([], readings))).toEqual(['3 of 3']);
    expect(countOf('fan', await board([['Fan2 Status', FAN, 7, 0x0f, 0x04]], readings))).toEqual(['2 of 3']);
  });

  test('that are degraded are named as the cause of the lost redundancy, as on a ProLiant', async () => {
    const observed = await board([
      ['Fan 5', FAN, 0x0a, 0x151, 0x40],
      ['Fans', FAN, 0x0b, 0x0f, 0x04],
    ]);
    expect(watch()(observed).sentence).toBe('Degraded: Fan 5 of alpha reports degraded.');
  });

  test('are missed beside an unreadable sensor, but not if it is their own', async () => {
    const pass = watch();
    pass(await board([], ['FAN1', 'FAN2', 'FAN3']));
    const { sentence } = pass(await board([], ['FAN1', 'FAN2', 'FAN3'], { 2: noReading, 3: 'unreadable' }));
    expect(sentence).toBe('Degraded: the fan FAN2 (2) of alpha is gone.');
  });
});
