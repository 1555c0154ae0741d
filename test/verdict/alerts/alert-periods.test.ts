import { expect, test } from 'vitest';
import type { CheckInput } from '../../../src/checks/framework/check.ts';
import type { DatedFinding } from '../../../src/checks/framework/finding.ts';
import { factsView } from '../../../src/engine/insight.ts';
import { nextPeriods, noHints } from '../../../src/verdict/alerts/rule-hints.ts';

const MINUTE_MS = 60_000;

const finding = (check: string, minute: number, more: Partial<DatedFinding> = {}) =>
  ({
    check,
    subject: { kind: 'osd', keys: [] },
    state: 'degraded',
    sinceMs: minute * MINUTE_MS,
    ...more,
  }) as DatedFinding;

/** The periods after these updates: `CephOsdDown 1-5`, or `CephOsdDown 1-` while the fault lasts. */
function periodsAfter(findingsByMinute: Readonly<Record<number, readonly DatedFinding[]>>): readonly string[] {
  let { periods } = noHints;
  let lastMinute = 0;
  for (const [minute, findings] of Object.entries(findingsByMinute)) {
    const input: Partial<CheckInput> = {
      nowMs: Number(minute) * MINUTE_MS,
      facts: factsView([]),
      rows: [],
      targets: [],
    };
    const elapsedMs = (Number(minute) - lastMinute) * MINUTE_MS;
    lastMinute = Number(minute);
    periods = nextPeriods(periods, { findings, elapsedMs, input: input as CheckInput });
  }
  return [...periods.values()].map(
    ({ alert, fromMs, hasEnded, toMs }) => `${alert} ${fromMs / MINUTE_MS}-${hasEnded ? toMs / MINUTE_MS : ''}`,
  );
}

const osd = finding('CephOsdDown', 1);

test('an unconfirmed finding has a period, but not for the alert on its rate', () => {
  expect(periodsAfter({ 2: [{ ...osd, state: 'info', isUnconfirmed: true }] })).toEqual(['CephOsdDown 1-']);
});

test('a period ends with the first update without its finding, and remains for 15 minutes', () => {
  expect(periodsAfter({ 2: [osd], 5: [], 19: [] })).toEqual(['CephOsdDown 1-5']);
  expect(periodsAfter({ 2: [osd], 5: [], 20: [] })).toEqual([]);
});

test('a fault that returns has a new period', () => {
  expect(periodsAfter({ 2: [osd], 5: [], 7: [finding('CephOsdDown', 7)] })).toEqual(['CephOsdDown 7-']);
});

test('no period ends while a target has not been read', () => {
  expect(periodsAfter({ 2: [osd], 5: [finding('CephSilent', 5, { awaitsFirstRead: true })] })).toEqual([
    'CephOsdDown 1-',
  ]);
});

test('an alert about all routers begins with the last of them', () => {
  const routers = [1, 9].map((minute) => finding('FrrRouterSilent', minute));
  expect(periodsAfter({ 10: routers })).toContain('FrrAllRoutersSilent 9-');
});

test('an alert begins with its own finding, and not with an older one that it also reports', () => {
  const findings = [finding('BmcPsuFailed', 1), finding('BmcPsuInputLost', 9)];
  expect(periodsAfter({ 10: findings })).toContain('BmcPsuInputLost 9-');
});
