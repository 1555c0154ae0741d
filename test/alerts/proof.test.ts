import { describe, expect, test } from 'vitest';
import { scenarios } from '../../src/demo/scenarios/index.ts';
import { delayOf } from '../../tools/proof/delays.ts';
import { monitoringFaults, proofs, realFaults } from '../../tools/proof/faults.ts';
import { formatSeconds, renderTable } from '../../tools/proof/table.ts';
import { firstFaults, secondFaults } from './real-faults.ts';
import { type Alert, alerts } from './shipped.ts';

const find = (name: string): Alert => alerts.find(({ alert }) => alert === name) as Alert;

test('every alert has exactly one fault, and every fault belongs to an alert', () => {
  expect(proofs.map(({ alert }) => alert).toSorted()).toEqual(alerts.map(({ alert }) => alert).toSorted());
});

test('all scenarios and monitoring faults exist, and each monitoring fault triggers an alert', () => {
  const scenarioNames = scenarios.map(({ name }) => name);
  const used = new Set(proofs.map(({ fault }) => fault));
  expect([...used].filter((name) => !scenarioNames.includes(name) && !(name in monitoringFaults))).toEqual([]);
  expect(Object.keys(monitoringFaults).filter((name) => !used.has(name))).toEqual([]);
});

test('the list of real faults matches the lab tests', () => {
  expect([...realFaults.keys()]).toEqual([...firstFaults, ...secondFaults].map(({ alert }) => alert));
});

test.each([
  // 30 s until the BMC is read, 15 + 15 s until Prometheus has it, 2 min, 30 s.
  ['BmcPsuFailed', { receiver: 'mail', seconds: 210 }],
  ['BgpTransitLost', { receiver: 'pager', seconds: 100 }],
  ['HealedMemberStillPowered', { receiver: 'pager', seconds: 40 }],
  ['CephScrubDisabled', { receiver: 'digest', seconds: 88_230 }],
  ['Watchdog', { receiver: 'deadmansswitch', seconds: 30 }],
  ['MemberInMaintenance', { receiver: 'nobody', seconds: 60 }],
])('%s notifies %j', (name, expected) => {
  expect(delayOf(find(name))).toEqual(expected);
});

test.each([
  [0, '0 s'],
  [100, '1 min 40 s'],
  [88_230, '1 d 30 min 30 s'],
])('%d s is formatted as %s', (seconds, expected) => {
  expect(formatSeconds(seconds)).toBe(expected);
});

describe('the table', () => {
  const lines = renderTable().split('\n');

  test('has a row per alert', () => {
    expect(lines.filter((line) => line.startsWith('| ')).length).toBe(alerts.length + 1);
  });

  test('contains fault, test and times', () => {
    expect(lines).toContain(
      '| BmcPsuFailed | warning | A power supply of abydos fails. | demo, `psu-fails`; real daemons | 3 min 30 s (mail) | 3 min 5 s; real: 2 min 31 s |',
    );
  });
});
