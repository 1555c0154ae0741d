import { expect, test } from 'vitest';
import { findingKey } from '../../../src/checks/framework/finding.ts';
import { thingOf } from '../../../src/model/things.ts';
import type { LogFault } from '../../../src/sources/bmc/hardware/recent-log.ts';
import { States } from '../../../src/verdict/incidents/states/states.ts';
import { computeVerdict } from '../../../src/verdict/incidents/verdict.ts';
import { watch } from '../../verdict/assessing.ts';
import { findingsOf, inputOf, targetsOf, verdictOf } from '../judging.ts';

const found = (facts: object) =>
  findingsOf({
    bmc: [{ target: 'abydos', facts: { reachable: true, powerOn: true, member: 'abydos', ...facts } }],
  }).map(({ check, text }) => `${check}: ${text}`);

test('a discrete sensor reports a fault', () => {
  const sensor = { sensor: 'VRM', number: '7', states: ['presence_detected', 'failure_detected'] };
  expect(found({ sensorStates: [{ ...sensor, reportsPresence: true }] })).toEqual([]);
  expect(found({ sensorStates: [{ ...sensor, reportsPresence: false }] })).toEqual([
    'BmcSensorFault: VRM of abydos reports failure detected',
  ]);
});

test('the state of a disabled power supply is known', () => {
  const supply = { name: 'PS2', id: '1', isPresent: true };
  expect(found({ powerSupplies: [{ ...supply, isOff: true }] })).toEqual([]);
});

test.each([
  ['without a reading', {}, [], 'ok'],
  ['that has lost its reading', {}, ['installed_power_supply'], 'unknown'],
  ['without a health', { isPresent: true }, ['installed_power_supply'], 'ok'],
  ['that has lost its health', { isPresent: true }, ['installed_power_supply', 'reporting_power_supply'], 'unknown'],
])('a supply %s is not verified, and gets no tick', (_name, reading, seen: string[], state) => {
  const powerSupplies = [{ name: 'PS2', id: '1', ...reading }];
  const observed = { bmc: [{ target: 'a', facts: { member: 'a', powerOn: true, powerSupplies } }] };
  const verdict = verdictOf(observed, { hasSeen: ({ kind, name }) => seen.includes(kind) && name === 'PS2 (1)' });
  expect(verdict).toMatchObject({ state, notVerified: [{ subject: 'power supplies of a (PS2)' }] });
  expect(new States(inputOf(observed), []).of(thingOf('supply', 'a', '1'))).toBe('unknown');
});

test('a power state is only unknown if the BMC has had one', () => {
  const bmc = (facts: object) => ({ bmc: [{ target: 'a', facts: { member: 'a', chassisFaults: [], ...facts } }] });
  const read = watch();
  expect(read(bmc({}), 3)).toMatchObject({ state: 'ok', notVerified: [{ subject: 'the power state of a' }] });
  read(bmc({ powerOn: true }));
  expect(read(bmc({}), 3).sentence).toContain('whether a has power is unknown');
});

const logged = (fault: LogFault | undefined, logsSensorFaults = true) => ({
  log: [{ id: '1', atMs: 0, level: 'error', text: 'an entry', fault } as const],
  logsSensorFaults,
});

test('memory errors in the event log', () => {
  expect(found(logged('memory', false))).toEqual([
    'BmcMemoryErrors: the BMC of abydos logged memory errors (an entry)',
  ]);
});

test('a critical entry in the event log', () => {
  expect(found(logged(undefined))).toEqual([]);
  expect(found(logged('critical'))).toEqual(['BmcLogCritical: the BMC of abydos logged a critical event (an entry)']);
});

test('a worn drive is reported like by the alert', () => {
  const drive = { kind: 'drive', name: 'SSD 0', id: '0', health: 'ok', lifeLeftRatio: 0.04 };
  expect(found({ components: [drive, { ...drive, id: '1', lifeLeftRatio: 0.5 }] })).toEqual([
    'BmcDriveUnhealthy: drive SSD 0 of abydos has 4 % of its rated writes left',
  ]);
  expect(found({ components: [{ ...drive, health: 'critical' }] })).toEqual([
    'BmcDriveUnhealthy: drive SSD 0 of abydos has failed',
  ]);
});

test('an open chassis is reported once', () => {
  expect(found({ isIntruded: true })).toEqual(['BmcChassisFault: the chassis of abydos is or was open']);
  const states = ['general_chassis_intrusion'];
  const sensorStates = [{ sensor: 'Chassis Intru', number: '170', states, reportsPresence: false }];
  expect(found({ isIntruded: true, hasIntrusionSensor: true, sensorStates })).toEqual([
    'BmcSensorFault: Chassis Intru of abydos reports general chassis intrusion',
  ]);
});

/** Findings that no other one explains. */
const causesOf = (facts: object) =>
  verdictOf({ bmc: [{ target: 'a', facts: { reachable: true, powerOn: true, member: 'a', ...facts } }] })
    .parts.flatMap(({ findings }) => findings)
    .filter(({ cause }) => !cause)
    .map(({ check, thing }) => `${check} ${thing}`);
const supplies = [
  { id: '1', name: 'PS1', isPresent: true, hasFailed: false },
  { id: '2', name: 'PS2', isPresent: true, hasFailed: true },
];
const unhealthy = (kind: string, id: string) => ({ kind, id, name: kind, health: 'critical' });
const redundancyLost = { sensor: 'PS Redundancy', number: '77', states: ['redundancy_lost'], reportsPresence: false };

test.each([
  ['the server', { components: [unhealthy('system', '1'), unhealthy('chassis', '1')] }, 'BmcSystemUnhealthy'],
  ['the group of supplies', { components: [unhealthy('redundancy', '1.power.0')] }, 'BmcPartUnhealthy'],
  [
    'a sensor of their redundancy',
    {
      sensorStates: [redundancyLost],
      redundancies: [{ sensor: 'PS Redundancy', kind: 'power_supply', state: 'redundancy_lost' }],
    },
    'BmcSensorFault',
  ],
  ['the chassis', { chassisFaults: ['power'] }, 'BmcChassisFault'],
  ['the event log', logged('critical'), 'BmcLogCritical'],
])('a failed power supply explains that %s reports a fault', (_, facts, check) => {
  expect(causesOf({ ...facts, powerSupplies: supplies })).toEqual(['BmcPsuFailed supply.a.2']);
  expect(new Set(causesOf(facts).map((key) => key.split(' ')[0]))).toEqual(new Set([check]));
});

test.each([
  ['memory errors', logged('memory', false), 'BmcMemoryErrors sensors.a'],
  ['a machine check', logged('critical', false), 'BmcLogCritical sensors.a'],
  [
    'lost redundancy of the memory',
    {
      sensorStates: [{ ...redundancyLost, sensor: 'Mem Redundancy' }],
      redundancies: [{ sensor: 'Mem Redundancy', kind: 'memory', state: 'redundancy_lost' }],
    },
    'BmcSensorFault sensors.a.77',
  ],
])('a failed power supply does not explain %s', (_, facts, finding) => {
  expect(causesOf({ ...facts, powerSupplies: supplies }).toSorted()).toEqual(
    ['BmcPsuFailed supply.a.2', finding].toSorted(),
  );
});

test('a failed memory module explains memory errors', () => {
  expect(causesOf({ ...logged('memory', false), components: [unhealthy('memory', '1')] })).toEqual([
    'BmcPartUnhealthy part.a.memory.1',
  ]);
});

test('a power supply that failed earlier does not explain a new entry in the event log', () => {
  const facts = { reachable: true, powerOn: true, member: 'a', powerSupplies: supplies };
  const previous = verdictOf({ bmc: [{ target: 'a', facts }] });
  const verdict = verdictOf(
    { bmc: [{ target: 'a', facts: { ...facts, ...logged('critical') } }] },
    { previous, nowMs: 7_200_000 },
  );
  const [hardware] = verdict.parts;
  expect(hardware?.findings.map(({ cause, check }) => [check, cause])).toEqual([
    ['BmcLogCritical', undefined],
    ['BmcPsuFailed', undefined],
  ]);
});

test('an accepted power supply does not hide a new entry in the event log', () => {
  const facts = { reachable: true, powerOn: true, member: 'a', powerSupplies: supplies, ...logged('critical') };
  const input = inputOf({ bmc: [{ target: 'a', facts }] });
  const supply = { check: 'BmcPsuFailed', thing: 'supply.a.2', untilMs: Number.MAX_SAFE_INTEGER };
  const acceptances = new Map([[findingKey(supply), supply]]);
  const { incidents } = computeVerdict(input, computeVerdict(input, undefined, acceptances), acceptances);
  expect(incidents.map(({ cause }) => cause.check)).toEqual(['BmcLogCritical']);
});

test('a hot processor explains the overall health, and that of the system explains that of the chassis', () => {
  const components = ['system', 'chassis'].map((kind) => ({ kind, id: '1', name: 'Self', health: 'critical' }));
  const causesOf = (more: object) =>
    verdictOf({
      bmc: [{ target: 'a', facts: { reachable: true, powerOn: true, member: 'a', components, ...more } }],
    }).incidents.map(({ cause }) => cause.text);
  expect(causesOf({})).toEqual(['system Self of a reports critical health']);
  const hot = { name: 'CPU1', number: '1', quantity: 'temperature', value: 99, thresholds: {}, health: 'critical' };
  expect(causesOf({ faultySensors: [hot] })).toEqual([expect.stringContaining('CPU1')]);
});

test.each([
  [
    'a missing right makes the hardware unknown',
    ['sensors'],
    'Unknown: the state of the hardware is unknown: BMC a does not allow reading sensors.',
  ],
  ['a missing licence is only not verified', [], 'All is well.'],
])('%s', (_name, denied, sentence) => {
  const observed = { bmc: [{ target: 'a', facts: { member: 'a', powerOn: true } }] };
  const targets = targetsOf(observed).map((target) => ({
    ...target,
    partial: ['sensors'],
    refused: ['sensors'],
    denied,
  }));
  const verdict = verdictOf(observed, { targets });
  expect([verdict.sentence, ...verdict.notVerified.map(({ subject }) => subject)]).toEqual([
    sentence,
    'the data of sensors',
  ]);
});
