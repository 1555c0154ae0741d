import { expect, test } from 'vitest';
import { createLimits } from '../../src/checks/framework/limits.ts';
import { faults } from '../../src/checks/index.ts';
import { limitsConfig } from '../../src/config/limits.ts';
import { preparePreflight } from '../../src/preflight/preflight.ts';
import { allFindingsOf, findingsOf, type Verdict } from '../../src/verdict/incidents/verdict.ts';
import type { LatestResult } from '../../src/verdict/records.ts';
import { parseRules, readShipped } from '../alerts/shipped.ts';
import { cluster } from '../checks/probes/cluster.ts';
import { createFolder } from '../cli/configure/folder.ts';
import { runCommand } from '../cli/run-command.ts';
import { disk, host } from '../sources/node/hosts.ts';
import { renderRecords, textOf } from '../ui/render.ts';
import { start, watch } from './assessing.ts';
import { guest } from './guests.ts';
import { lxd } from './small-cluster.ts';

const limitsWithout = (names: readonly string[]) =>
  createLimits(Object.fromEntries(names.map((name) => [name, false])));

function watchWithout(...names: readonly string[]) {
  const evaluator = start(undefined, undefined, [], limitsWithout(names));
  return { evaluator, read: watch(evaluator) };
}

const checksOf = (verdict: Verdict) => findingsOf(verdict).map(({ check }) => check);
const node = (availableBytes: number) => [
  { target: 'c', facts: host({ hostFilesystems: [disk({ availableBytes })] }) },
];
const names = faults.map(({ name }) => name);
const switchable = names.filter((name) => limitsConfig.safeParse({ [name]: false }).success);

test('the alerts of Prometheus, Outage and the alerts that explain an absence cannot be switched off', () => {
  const ofPrometheus = faults.filter(({ rule }) => rule).map(({ name }) => name);
  expect(new Set(names.filter((name) => !switchable.includes(name)))).toEqual(
    new Set([
      ...ofPrometheus,
      'Outage',
      'MemberOffline',
      'MemberHealedAway',
      'EvacuatedMemberUnreachable',
      'MemberInMaintenance',
    ]),
  );
});

test.each([false, 'off', 'No'])('an alert that is %s leaves the rules as they are', async (value) => {
  const { file, read } = createFolder({ limits: { CephOsdSlow: value, CephScrubDisabled: value } });
  await runCommand('configure', '--config', file);
  expect(parseRules(read('alerts/rules/faults.yml'))).toEqual(parseRules(readShipped('rules/faults.yml')));
});

test.each([
  ['Watchdog', false, 'remove this key: Prometheus judges this alert'],
  ['MemberOffline', 'off', 'cannot be switched off, because it explains'],
  ['RackwatchDown.for', '5m', 'remove this key: Prometheus judges this alert'],
  ['InstanceDown', 5, 'this alert has no threshold'],
  ['instancedown', false, 'unknown key: did you mean InstanceDown?'],
  ['CephOsdNearlyFull', 80, 'must be at most 1'],
  ['CephOsdSlow.factor', false, 'expected a number'],
])('check refuses %s: %s', async (key, value, message) => {
  const { code, stderr } = await runCommand('check', '--config', createFolder({ limits: { [key]: value } }).file);
  expect([code, stderr]).toEqual([1, expect.stringContaining(`limits.${key}: ${message}`)]);
});

test('the fault is no finding, is listed as not monitored, and has no alert', () => {
  const { evaluator, read } = watchWithout('InstanceDown');
  const verdict = read(lxd({ instances: [{ ...guest('web'), autostart: true }] }), 3);
  expect([verdict.state, checksOf(verdict)]).toEqual(['ok', []]);
  expect(textOf(renderRecords('/monitoring', evaluator.records))).toContain(
    'InstanceDown Reason: the configuration switches it off',
  );
  expect(evaluator.reportAlerts([])).toMatchObject({ active: [], firing: [] });
});

test('preflight has the same answer, also after the source has stopped', () => {
  const answersWithout = (...off: readonly string[]) => {
    const { evaluator, read } = watchWithout(...off);
    return [node(50e9), node(0), [{ target: 'c', facts: {}, up: false }]].map((targets) => {
      const verdict = read({ ...lxd(), node: targets }, 5);
      return preparePreflight((evaluator.records.latest as LatestResult).input, { findings: allFindingsOf(verdict) })(
        'a',
      );
    });
  };
  const answers = answersWithout(...switchable);
  expect(answers).toEqual(answersWithout());
  expect(answers.map(({ reasons }) => reasons.some(({ check }) => check === 'HostDiskNearlyFull'))).toEqual([
    false,
    true,
    true,
  ]);
});

test('its effects remain, without it as their cause', () => {
  const verdict = watchWithout('HostDiskNearlyFull').read({ ...lxd({}, { c: 'offline' }), node: node(0) }, 3);
  expect(verdict.incidents.map(({ cause }) => cause.check)).toEqual(['MemberOffline']);
  expect(findingsOf(verdict).map(({ cause }) => cause?.check)).not.toContain('HostDiskNearlyFull');
});

test('a service that it stops gets the alert of its probe', () => {
  const { read } = watchWithout('InstanceDown');
  read(cluster());
  const results = [{ failure: { step: 'connect', reason: 'times out', isTimeout: true } } as const];
  expect(checksOf(read(cluster({ instances: [{ ...guest('web'), autostart: true }], results }), 3))).toEqual([
    'ProbeFailing',
  ]);
});

test('without BmcPoweredOff, a server that is off is still offline', () => {
  const observed = { ...lxd({}, { c: 'offline' }), bmc: [{ target: 'c', facts: { member: 'c', powerOn: false } }] };
  expect(checksOf(watchWithout().read(observed, 3))).toEqual(['BmcPoweredOff']);
  expect(checksOf(watchWithout('BmcPoweredOff').read(observed, 3))).toEqual(['MemberOffline']);
});
