import { describe, expect, test } from 'vitest';
import { HOUR_MS } from '../../../src/engine/units.ts';
import { decodeHost } from '../../../src/protocols/node-exporter/decode.ts';
import { findingsOf, type Verdict } from '../../../src/verdict/incidents/verdict.ts';
import type { ObservedCluster } from '../../insights/targets.ts';
import { amd, type Chip, chip, intel, nvme, pageOf, sata } from '../../sources/node/chips.ts';
import { healthyMachines } from '../../sources/node/healthy-machines.ts';
import { host } from '../../sources/node/hosts.ts';
import { start, watch } from '../../verdict/assessing.ts';
import { lxd } from '../../verdict/small-cluster.ts';

const serverWith = (chips: readonly Chip[], success = 1): ObservedCluster => ({
  node: [{ target: 'c', facts: host(decodeHost(pageOf(chips, success))) }],
});
const cpuAt = (celsius: number) => serverWith([intel(100, celsius, [celsius - 5])]);
const overheatingOf = (verdict: Verdict) => findingsOf(verdict).filter(({ check }) => check === 'HostOverheating');
const statesOf = (verdict: Verdict) => overheatingOf(verdict).map(({ state }) => state);

test.each(healthyMachines)('$name has no finding, not even an unconfirmed one', ({ chips }) => {
  expect(findingsOf(watch()(serverWith(chips)))).toEqual([]);
});

test.each<[string, Chip]>([
  ['a board input above its limit', chip('nct6798', [['CPUTIN', 115, 100]])],
  ['a GPU above its limit', chip('amdgpu', [['edge', 105, 100]])],
  ['a drive with a limit of 0 °C', sata(0, 45, 0)],
  ['the further sensors of an NVMe drive', nvme(0, 50, 84.85, 95, 101)],
  ['a CPU without a limit', amd([['Tctl', 95]])],
  ['an impossible reading of a drive', nvme(0, 65_261.85, 84.85)],
])('%s raises no fault', (_, one) => {
  expect(findingsOf(watch()(serverWith([one])))).toEqual([]);
});

test.each([
  [intel(100, 100, [98]), "c's CPU is overheating: it has reached 100 °C, and its limit is 100 °C"],
  [intel(100, 97, [90, 100]), "c's CPU is overheating: it has reached 100 °C, and its limit is 100 °C"],
  [nvme(1, 84.85, 84.85), "c's drive nvme1 is overheating: it has reached 85 °C, and its limit is 85 °C"],
  [sata(2, 63, 60), "c's drive SATA 2:0:0:0 is overheating: it has reached 63 °C, and its limit is 60 °C"],
])('a device that stays at its limit degrades the state (%#)', (one, text) => {
  const verdict = watch()(serverWith([one]), 6);
  expect(findingsOf(verdict)).toMatchObject([{ check: 'HostOverheating', member: 'c', text }]);
  expect(verdict.state).toBe('degraded');
});

const repeat = (celsius: number, minutes: number): number[] => new Array(minutes).fill(celsius);

test.each<[string, readonly number[], boolean]>([
  ['a peak of four minutes', [...repeat(100, 5), 60], false],
  ['repeated peaks', [100, 100, 100, 80, 100, 100, 100, 80, 100, 100], false],
  ['a long time just below the limit', repeat(99, 11), false],
  ['a peak, and then a long time just below the limit', [100, ...repeat(99, 11), 100], false],
  ['throttling around the limit', [100, 98, 99, 100, 97, 99, 100], true],
])('whether %s is a fault', (_, minutes, isFault) => {
  const read = watch();
  const states = minutes.map((celsius) => read(cpuAt(celsius)).state);
  expect(states.includes('degraded')).toBe(isFault);
});

describe('a confirmed fault', () => {
  const after = (hot: ObservedCluster, later: ObservedCluster, minutes: number) => {
    const read = watch();
    read(hot, 6);
    return statesOf(read(later, minutes));
  };
  const hotDrive = serverWith([nvme(0, 86, 84.85)]);
  const unreadDrive = serverWith([{ ...nvme(0, 0, 0), temperatures: [] }]);

  test.each<[string, ObservedCluster, ObservedCluster, number, readonly string[]]>([
    ['lasts just below the limit', cpuAt(100), cpuAt(97), 11, ['degraded']],
    ['ends when the CPU has cooled', cpuAt(100), cpuAt(96), 1, []],
    ['outlasts a failed read of its sensor', hotDrive, unreadDrive, 1, ['degraded']],
    ['becomes unknown if the sensor stays unread', hotDrive, unreadDrive, 10, ['unknown']],
    ['outlasts the loss of the CPU driver', cpuAt(100), serverWith([]), 1, ['degraded']],
    ['outlasts a collector that has read only some chips', hotDrive, serverWith([sata(0, 30, 60)], 0), 1, ['degraded']],
    ['ends when the drive is removed', hotDrive, serverWith([]), 1, []],
  ])('%s', (_, hot, later, minutes, expected) => {
    expect(after(hot, later, minutes)).toEqual(expected);
  });

  test('ends after a day without the sensor', () => {
    const readHourly = watch(start(), HOUR_MS);
    readHourly(hotDrive, 2);
    expect(statesOf(readHourly(unreadDrive, 23))).toEqual(['unknown']);
    expect(statesOf(readHourly(unreadDrive, 4))).toEqual([]);
  });
});

test('a server with a BMC has no second fault', () => {
  const bmc = [{ target: 'c', facts: { member: 'c', reachable: true } }];
  expect(statesOf(watch()({ ...cpuAt(100), bmc }, 7))).toEqual([]);
});

test.each([
  ['nvme0n1', nvme(0, 86, 84.85), []],
  ['nvme10n1', nvme(1, 86, 84.85), ['degraded']],
  ['sda', sata(0, 61, 60), []],
  ['sda', nvme(0, 86, 84.85), ['degraded']],
  ['sda', intel(100, 100, []), ['degraded']],
])('if SMART reports %s as too hot, only other devices get a second fault (%#)', (device, one, expected) => {
  const drives = [{ id: 'S1', member: 'c', device, smart: { hasPassed: true, isTooHot: true } }];
  const verdict = watch()({ ...serverWith([one]), ceph: [{ facts: { drives } }] }, 7);
  expect(findingsOf(verdict).map(({ check }) => check)).toContain('DriveTooHot');
  expect(statesOf(verdict)).toEqual(expected);
});

test('a fault that SMART confirms later goes on, so that its alert does not close', () => {
  const server = serverWith([nvme(0, 86, 84.85)]);
  const drives = [{ id: 'S1', member: 'c', device: 'nvme0n1', smart: { hasPassed: true, isTooHot: true } }];
  const read = watch();
  read(server, 6);
  const verdict = read({ ...server, ceph: [{ facts: { drives } }] }, 5);
  expect([statesOf(verdict), verdict.incidents.filter(({ cause }) => cause.check === 'DriveTooHot')]).toEqual([
    ['degraded'],
    [],
  ]);
});

describe('"What is not monitored"', () => {
  const subjectsOf = (observed: ObservedCluster) =>
    watch()(observed)
      .notVerified.filter(({ alerts }) => alerts.includes('HostOverheating'))
      .map(({ subject }) => subject);

  test.each<[string, readonly Chip[], readonly string[]]>([
    ['nothing for devices with limits', [intel(100, 50, []), nvme(0, 40, 80)], []],
    ['a CPU without a sensor', [nvme(0, 40, 80)], ['the CPU temperature of c']],
    ['devices without a limit', [amd([['Tctl', 50]]), sata(0, 30, 0)], ["overheating of c's CPU, c's SATA 0:0:0:0"]],
  ])('lists %s', (_, chips, subjects) => {
    expect(subjectsOf(serverWith(chips))).toEqual(subjects);
  });

  test('only calls temperatures unknown if node_exporter has none either', () => {
    const bmc = ['a', 'b'].map((target) => ({ target, facts: { member: target } }));
    const subjectOf = (server: ObservedCluster) =>
      watch()({ ...lxd(), bmc, ...server }).notVerified.find(({ source }) => source === 'bmc')?.subject;
    expect(subjectOf(serverWith([]))).toBe('the hardware of c: power supplies, fans and temperatures');
    expect(subjectOf(cpuAt(50))).toBe('the hardware of c: power supplies, fan failures and mainboard sensors');
  });
});
