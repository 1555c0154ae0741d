import { expect, test } from 'vitest';
import { findingsOf, type Verdict } from '../../../src/verdict/incidents/verdict.ts';
import { host } from '../../sources/node/hosts.ts';
import { watch } from '../../verdict/assessing.ts';
import { lxd } from '../../verdict/small-cluster.ts';

type Phase = readonly [minutes: number, busyRatio: number, exporter?: 'silent'];

const CPUS = 4;

/** Reads once a minute. The host has been busy since its boot, which must not count. */
function verdictAfter(phases: readonly Phase[], others: object = lxd()): Verdict {
  const read = watch();
  const hostCpu = { cpus: CPUS, busySeconds: 999_950, totalSeconds: 1e6 };
  const observe = (up: boolean) => read({ ...others, node: [{ target: 'c', up, facts: host({ hostCpu }) }] });
  let verdict = observe(true);
  for (const [minutes, busyRatio, exporter] of phases)
    for (let minute = 0; minute < minutes; minute++) {
      hostCpu.busySeconds += 60 * CPUS * busyRatio;
      hostCpu.totalSeconds += 60 * CPUS;
      verdict = observe(exporter !== 'silent');
    }
  return verdict;
}

const full = (minutes: number): Phase => [minutes, 1];
const idle = (minutes: number): Phase => [minutes, 0.05];

test.each<[string, readonly Phase[], boolean]>([
  ['a peak at the start', [full(20)], false],
  ['repeated peaks', [full(20), idle(10), full(20)], false],
  ['a high usage', [[90, 0.85]], false],
  ['a saturation with a pause', [full(15), idle(1), full(15)], true],
  ['a usage that falls just below the threshold', [full(30), [60, 0.85]], true],
  ['the end of the work', [full(30), idle(10)], false],
  [
    'failed reads at a high usage',
    [
      [25, 0.7, 'silent'],
      [25, 0.7],
    ],
    false,
  ],
  ['failed reads during a saturation', [full(30), [40, 1, 'silent']], true],
  ['good reads after those', [full(30), [40, 1, 'silent'], full(2)], true],
])('whether a host has a note after %s', (_, phases, hasNote) => {
  expect(findingsOf(verdictAfter(phases)).some(({ check }) => check === 'HostCpuSaturated')).toBe(hasNote);
});

test.each([
  ['in a cluster', lxd()],
  ['alone', {}],
])('a saturated host %s changes no state', (_, others) => {
  const verdict = verdictAfter([full(30)], others);
  expect(verdict.state).toBe('ok');
  expect(findingsOf(verdict)).toMatchObject([
    { state: 'info', text: 'c has used nearly all its CPU time in the last 30 minutes' },
  ]);
});

test.each([
  ['node_exporter', { lxd: [{ target: 'c', facts: {} }] }, /install node_exporter/],
  ['its collector', { node: [{ target: 'c', facts: { packagesNeedReboot: false } }] }, /collector `cpu`/],
])('without %s, the saturation is listed as not monitored', (_, observed, remedy) => {
  const items = watch()(observed).notVerified.filter(({ subject }) => subject.includes('saturated CPUs'));
  expect(items).toMatchObject([{ remedy: expect.stringMatching(remedy) }]);
});
