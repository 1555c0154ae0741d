import { writeFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import { createLimits, type LimitSettings, limitsByKey } from '../../../src/checks/framework/limits.ts';
import { durationInWords } from '../../../src/checks/framework/template.ts';
import { faults } from '../../../src/checks/index.ts';
import { renderRules } from '../../../src/rules/render.ts';
import type { Rule, RuleGroup } from '../../../src/rules/rule.ts';
import { runCommand } from '../../cli/run-command.ts';
import { temporaryFile } from '../../support/temporary.ts';

const shipped = renderRules();
const renderWith = (settings: LimitSettings) => renderRules({ limits: createLimits(settings) });
const find = (rules: readonly Rule[], name: string) => rules.find(({ alert }) => alert === name);
const textsOf = (rule?: Rule) => `${rule?.annotations?.['summary']} ${rule?.annotations?.['description']}`;

const inPromql = [...limitsByKey.keys()].filter(
  (key) =>
    key !== 'CephPoolFillingUp.days' && faults.some(({ alert, name }) => alert.expr && name === key.split('.')[0]),
);

test.each(inPromql)('%s changes its own alert and no other rule', (key) => {
  const changed = renderWith({ [key]: 0.4321 }).filter(({ expr }, index) => expr !== shipped[index]?.expr);
  const [name] = key.split('.');
  // The heartbeat stops by the same limits.
  const shared = name === 'AlertmanagerNotificationsFailing' ? ['receiver:alertmanager_notifications:dead'] : [];
  expect(changed.map(({ alert, record }) => alert ?? record)).toEqual([...shared, name]);
  expect(changed.at(-1)?.expr).toContain('0.4321');
});

test.each<[LimitSettings, string, string]>([
  [{ HaproxyErrors: 0.07 }, 'HaproxyErrors', 'More than 7 % of the responses'],
  [{ 'CephPoolFillingUp.days': 3 }, 'CephPoolFillingUp', 'will be full within three days'],
  [{ 'CephOsdDown.for': '1h30m' }, 'CephOsdDown', 'down for an hour and 30 minutes.'],
  [{ 'MemberOffline.for': '45s' }, 'MemberOffline', 'for over 45 seconds,'],
])('%j is in the text of the alert', (settings, name, text) => {
  expect(textsOf(find(renderWith(settings), name))).toContain(text);
});

test('no rule and no text has a threshold that a reload of rackwatch changes', () => {
  const ofChecks = [...limitsByKey.keys()].filter((key) =>
    faults.some(({ alert, name }) => !alert.expr && name === key.split('.')[0]),
  );
  expect(renderWith(Object.fromEntries(ofChecks.map((key) => [key, 0.4321])))).toEqual(shipped);
});

test('no text keeps the default delay of its alert', () => {
  const rules = renderWith(Object.fromEntries(faults.map(({ name }) => [`${name}.for`, '987m'])));
  expect(rules.filter((rule) => rule.alert && rule.for !== '987m')).toEqual([]);
  const stale = faults.filter(
    ({ alert, name }) => alert.for && textsOf(find(rules, name)).includes(`for ${durationInWords(alert.for[0])}`),
  );
  expect(stale.map(({ name }) => name)).toEqual([]);
});

describe('rackwatch rules --config', () => {
  function print(limits: string) {
    const file = temporaryFile('rackwatch.yaml');
    writeFileSync(file, `sources: { ceph: { managers: ["http://127.0.0.1:9283"] } }\nlimits: { ${limits} }\n`);
    return runCommand('rules', '--config', file);
  }

  test('applies thresholds and delays', async () => {
    const { stdout } = await print('CephOsdSlow: 0.7, CephOsdFull: 0.8, CephOsdDown.for: 20m');
    const rules = (parse(stdout) as { groups: RuleGroup[] }).groups.flatMap((group) => group.rules);
    expect(find(rules, 'CephOsdSlow')?.expr).toContain('> 0.7 ');
    expect(find(rules, 'CephOsdFull')?.expr).toBe(find(shipped, 'CephOsdFull')?.expr);
    expect(find(rules, 'CephOsdDown')?.for).toBe('20m');
  });

  test.each([
    ['CephOsdNearlyFul: 0.7', 'did you mean CephOsdNearlyFull?'],
    ['CephOsdNearlyFull: 80', 'limits.CephOsdNearlyFull: '],
    ['CephOsdDown.for: 10', 'not a duration: use a number and a unit'],
    ['CephOsdDown.for: 1M', 'not a duration: use a number and a unit'],
    ['CephOsdDown: 10m', 'CephOsdDown.for sets its delay'],
    ['HostDiskNearlyFull: 0', 'must be more than 0, or false to switch it off'],
    ['OvnDatabaseSplit: 2', 'has no threshold'],
  ])('refuses %s', async (limits, reason) => {
    expect(await print(limits)).toMatchObject({ code: 1, stdout: '', stderr: expect.stringContaining(reason) });
  });
});
