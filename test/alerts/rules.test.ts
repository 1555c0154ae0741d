import { statSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import { hasAlert } from '../../src/checks/framework/definition.ts';
import { faults, faultsByName } from '../../src/checks/index.ts';
import { buildCatalogue } from '../support/catalogue.ts';
import { labelsOf } from '../support/promql.ts';
import { commentOf, readShippedRules } from './rule-files.ts';
import { alerts, alertsFolder, listShipped, readShipped, rules } from './shipped.ts';

const catalogue = buildCatalogue();
const inFile = (name: string) => rules.filter(({ file }) => file === name);
const byDefault = [...inFile('faults.yml'), ...inFile('rackwatch.yml')];

test('each fault with an alert has exactly one rule', () => {
  const names = faults.filter((fault) => hasAlert(fault) || fault.name === 'Outage').map(({ name }) => name);
  expect(alerts.map(({ alert }) => alert).toSorted()).toEqual(names.toSorted());
});

test('the rules stay small enough to be read', () => {
  expect(statSync(`${alertsFolder}rules/faults.yml`).size).toBeLessThan(70_000);
  expect(byDefault.filter(({ record }) => record).length).toBeLessThanOrEqual(10);
  expect(Math.max(...readShippedRules().map((group) => group.rules.length)), 'the limit of Mimir').toBeLessThanOrEqual(
    20,
  );
});

test('the alerts of faults.yml have no condition and no delay', () => {
  const passed = inFile('faults.yml').filter(({ alert }) => alert);
  const selectsItself = ({ alert, expr }: (typeof passed)[number]) =>
    expr.replace('replica_', '') === `rackwatch:alerts{alertname="${alert}"}`;
  expect(passed.filter((rule) => !selectsItself(rule) || rule.for || rule.keep_firing_for)).toEqual([]);
});

test('no rule reads ALERTS, or a recording that does not precede it', () => {
  for (const [index, { expr }] of byDefault.entries()) {
    const earlier = byDefault.slice(0, index).map(({ record }) => record);
    expect(earlier).toEqual(expect.arrayContaining(expr.match(/\bALERTS\b|\b[a-z]\w*(:\w+)+/g) ?? []));
  }
});

test('the rules use existing series and labels', () => {
  // That alert is about the labels of a scrape target.
  const checked = rules.filter(({ alert, file }) => alert !== 'RackwatchLabelConflict' && !file.startsWith('compat-'));
  expect(checked.flatMap(({ expr }) => labelsOf(expr, catalogue).problems)).toEqual([]);
});

describe.each(['rackwatch.yml', 'bmc-probe.yml'])('%s', (file) => {
  const withCondition = inFile(file).filter(({ alert }) => alert);

  test('has a test for each of its alerts, and for no other', () => {
    const { tests } = parse(readShipped(`tests/${file}`)) as { tests: { name: string }[] };
    expect(new Set(tests.map(({ name }) => name))).toEqual(new Set(withCondition.map(({ alert }) => alert)));
  });

  test.each(withCondition)(
    '$alert has the severity of its fault, texts and links',
    ({ alert, annotations, labels }) => {
      expect(labels['severity']).toBe(faultsByName.get(alert)?.alert.severity);
      expect(annotations).toMatchObject({
        summary: expect.stringMatching(/.{10}/),
        description: expect.stringMatching(/.{30}/),
        runbook_url: `/runbooks/${alert}.md`,
        dashboard_url: expect.stringMatching(/^\/d\/rackwatch-/),
      });
    },
  );
});

test('every fault has a runbook, and every runbook belongs to a fault', () => {
  const runbooks = listShipped('runbooks', '.md').map((file) => file.replace('.md', ''));
  expect(runbooks.toSorted()).toEqual(['README', ...faults.map(({ name }) => name)].toSorted());
});

test('the comment of each alert has the first sentence of its runbook', () => {
  const texts = new Map(['faults.yml', 'rackwatch.yml'].map((file) => [file, readShipped(`rules/${file}`)]));
  for (const { alert, file } of alerts) {
    const [condition] = commentOf(texts.get(file) ?? '', alert).split(/(?<=\.) /);
    const runbook = readShipped(`runbooks/${alert}.md`).replaceAll(/\[([^\]]*)\]\([^)]*\)/g, '$1');
    expect(condition?.length).toBeGreaterThan(15);
    expect(runbook.replaceAll(/\s+/g, ' ')).toContain(`# ${alert} ${condition}`);
  }
});

test('prometheus.yml loads all rule files except those with older names', () => {
  const { rule_files } = parse(readShipped('prometheus.yml')) as { rule_files: string[] };
  const expected = listShipped('rules', '.yml').filter((file) => !file.startsWith('compat-'));
  expect(rule_files.toSorted()).toEqual(expected.map((file) => `rules/${file}`).toSorted());
});
