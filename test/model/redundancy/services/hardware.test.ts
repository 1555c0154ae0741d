import { expect, test } from 'vitest';
import { describeRedundancy } from '../../../../src/model/redundancy/next-failure/next-failure-text.ts';
import { watch } from '../../../verdict/assessing.ts';
import { ledgerOf } from './ledger.ts';

const working = { isPresent: true, hasFailed: false, isInputLost: false };
const bmc = (facts: object) => ({
  bmc: [{ target: 'abydos', facts: { member: 'abydos', reachable: true, ...facts } }],
});
const supplies = (...list: object[]) =>
  bmc({ powerSupplies: list.map((supply, i) => ({ name: `PS${i + 1}`, ...supply })) });
const fans = (...healths: string[]) => healths.map((health, i) => ({ name: `FAN${i + 1}`, health }));

test.each([
  ['both well', [working, working], [2, 2, 1, 1]],
  ['one bay empty', [working, { isPresent: false }], [1, 1, 1, 0]],
  ['one failed', [working, { ...working, hasFailed: true }], [1, 2, 1, 0]],
  ['one without input', [working, { ...working, isInputLost: true }], [1, 2, 1, 0]],
  ['one with a wrong input', [working, { ...working, isInputOutOfRange: true }], [1, 2, 1, 0]],
  ['one of a wrong type', [working, { ...working, hasConfigurationError: true }], [1, 2, 1, 0]],
  ['one with a predicted failure', [working, { ...working, isFailurePredicted: true }], [2, 2, 1, 1]],
  [
    'both without input',
    [
      { ...working, isInputLost: true },
      { ...working, isInputLost: true },
    ],
    [0, 2, 1, -1],
  ],
])('power supplies: %s', (_name, list, line) => {
  expect(ledgerOf(supplies(...list))).toEqual({ 'psu abydos': line });
});

test.each<[what: string, facts: object, rows: object]>([
  ['while the server runs', { powerOn: true }, { 'psu abydos': [1, 2, 1, 0] }],
  ['while the server is off', { powerOn: false }, {}],
])('a disabled power supply does not work, %s', (_what, facts, rows) => {
  const powerSupplies = [working, { isPresent: true, isOff: true }].map((supply, i) => ({
    name: `PS${i + 1}`,
    ...supply,
  }));
  expect(ledgerOf(bmc({ powerSupplies, ...facts }))).toEqual(rows);
});

const alive = { ...working, neededCount: 2 };
const [dead, emptyBay] = [
  { ...alive, hasFailed: true },
  { isPresent: false, neededCount: 2 },
];

test.each([
  ['four work', [alive, alive, alive, alive], [4, 4, 2, 2]],
  ['two of four have failed', [alive, alive, dead, dead], [2, 4, 2, 0]],
  ['two bays were always empty', [alive, alive, emptyBay, emptyBay], [2, 2, 1, 1]],
])('a BMC needs two power supplies, and %s', (_name, list, line) => {
  expect(ledgerOf(supplies(...list))).toEqual({ 'psu abydos': line });
});

test('a server that runs with fewer supplies than its BMC needs has no outage', () => {
  const powerSupplies = [alive, dead, dead, dead].map((supply, i) => ({ name: `PS${i}`, id: `${i}`, ...supply }));
  for (const power of [{ powerOn: true }, {}])
    expect(watch()(bmc({ powerSupplies, ...power }), 5).state).toBe('degraded');
});

test('a server runs although all of its power supplies are reported as disabled', () => {
  expect(ledgerOf(supplies({ isPresent: true, isOff: true }))).toEqual({});
});

test('it is unknown how many power supplies work if one does not report its health', () => {
  expect(ledgerOf(supplies(working, { isPresent: true }))).toEqual({});
});

test.each([
  ['all well', fans('ok', 'ok', 'ok'), {}, [3, 3, 2, 1]],
  ['an empty fan header', fans('ok', 'ok', 'absent'), {}, [2, 2, 1, 1]],
  ['a fan with a warning still works', fans('ok', 'noncritical', 'ok'), {}, [3, 3, 2, 1]],
  ['one stands', fans('ok', 'nonrecoverable', 'ok'), {}, [2, 3, 2, 0]],
  ['two stand', fans('ok', 'nonrecoverable', 'critical'), {}, [1, 3, 1, 0]],
  ['a single one', fans('ok'), {}, [1, 1, 1, 0]],
])('fans: %s', (_name, list, more, line) => {
  expect(ledgerOf(bmc({ fans: list, powerOn: true, ...more }))).toEqual({ 'fan abydos': line });
});

test.each([
  ['only a guess needs them', [], 'degraded'],
  ['the BMC needs them', [{ sensor: 'Fan Redundancy', kind: 'fan', state: 'insufficient_resources' }], 'broken'],
])('the state if two fans of five stand, and %s', (_name, redundancies, state) => {
  const list = fans('ok', 'ok', 'ok', 'critical', 'critical');
  expect(watch()(bmc({ fans: list, powerOn: true, redundancies }), 5).state).toBe(state);
});

test('a guess predicts no outage either', () => {
  const row = { member: 'a', name: null, current: 2, expected: 3, minimum: 2, faults_tolerated: 0 };
  expect(describeRedundancy({ ...row, component: 'fan' })).toBe('fan a: 2 of 3 working: no spare is known');
});

test('a switch that answers has enough fans', () => {
  const components = ['ok', 'failed', 'failed'].map((health, i) => ({ kind: 'fan', name: `${i + 1}`, health }));
  expect(ledgerOf({ switch: [{ target: 'sw', facts: { components } }] })).toMatchObject({ 'fan sw': [1, 3, 1, 0] });
});

test('a fan without a state works if it has a speed, and is unknown otherwise', () => {
  const list = (hasSpeed: boolean) => [
    { name: 'FAN1', health: 'ok', hasSpeed: true },
    { name: 'FAN2', hasSpeed },
  ];
  expect(ledgerOf(bmc({ fans: list(true), powerOn: true }))).toEqual({ 'fan abydos': [2, 2, 1, 1] });
  expect(ledgerOf(bmc({ fans: list(false), powerOn: true }))).toEqual({});
});

test.each([
  ['fully_redundant', [4, 4, 3, 1]],
  ['redundancy_degraded', [4, 4, 3, 1]],
  ['degraded_from_fully_redundant', [4, 4, 3, 1]],
  ['redundancy_lost', [4, 4, 4, 0]],
  ['nonredundant_from_redundant', [4, 4, 4, 0]],
  ['nonredundant_from_insufficient', [4, 4, 4, 0]],
  ['insufficient_resources', [4, 4, 5, -1]],
])('the redundancy sensor of the fans takes precedence: %s', (state, line) => {
  const redundancies = [
    { sensor: 'Fan Redundancy', kind: 'fan', state },
    { sensor: 'PS Redundancy', kind: 'power_supply', state: 'insufficient_resources' },
  ];
  expect(ledgerOf(bmc({ fans: fans('ok', 'ok', 'ok', 'ok'), redundancies }))).toEqual({ 'fan abydos': line });
});

test('the worst asserted state counts', () => {
  const redundancies = ['redundancy_lost', 'insufficient_resources'].map((state) => {
    return { sensor: 'PS Redundancy', kind: 'power_supply', state };
  });
  const { bmc: both } = supplies(working, working);
  expect(ledgerOf({ bmc: [{ facts: { ...both?.[0]?.facts, redundancies } }] })).toEqual({
    'psu abydos': [2, 2, 3, -1],
  });
});

test.each([
  ['a server that is off has no fan values', bmc({ fans: fans('ok', 'ok'), powerOn: false })],
  ['a silent BMC has no values', bmc({ reachable: false })],
  ['a BMC without listed power supplies has no value', supplies()],
])('%s', (_name, observed) => {
  expect(ledgerOf(observed)).toEqual({});
});

test.each([
  ['one is sufficient for the server', 700, [2, 2, 1, 1]],
  ['the server needs both', 1100, [2, 2, 2, 0]],
  ['the server needs more than there are', 2100, [2, 2, 3, -1]],
  ['the power consumption of the server is unknown', undefined, [2, 2, 1, 1]],
])('power supplies of 1000 W and 1200 W: %s', (_what, peakWatts, line) => {
  const powerSupplies = [
    { name: 'PS1', id: '1', ...working, capacityWatts: 1000 },
    { name: 'PS2', id: '2', ...working, capacityWatts: 1200 },
  ];
  expect(ledgerOf(bmc({ powerSupplies, ...(peakWatts === undefined ? {} : { peakWatts }) }))).toEqual({
    'psu abydos': line,
  });
});

test('power supplies without data are not counted', () => {
  expect(ledgerOf(supplies({}, {}))).toEqual({});
});
