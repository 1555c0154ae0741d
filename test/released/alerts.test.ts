import { describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import { metricNamesIn } from '../../src/checks/metric-names.ts';
import { renamedAlerts } from '../../src/cli/upgrade-check/old-names.ts';
import { insights } from '../../src/insights/index.ts';
import type { RuleGroup } from '../../src/rules/rule.ts';
import { selfMetrics } from '../../src/telemetry/self-metrics.ts';
import { expectationMetrics } from '../../src/verdict/expectations/expectations.ts';
import { readShippedRules } from '../alerts/rule-files.ts';
import { alerts, firstFiringOf, type RuleTest, resolveRecordings, ruleTests } from '../alerts/shipped.ts';
import { runCommand } from '../cli/run-command.ts';
import { linesOf, pathOf, releases } from './releases.ts';

const alertsOf = (release: string) =>
  readShippedRules(pathOf(release, 'rules'))
    .flatMap(({ rules }) => rules)
    .flatMap(({ alert, ...rule }) => (alert ? [{ ...rule, alert }] : []));

/** Metrics about the whole cluster, which `/probe` and scrapes of single sources or targets lack. */
const clusterMetrics = [
  ...insights.flatMap(({ metrics }) => metrics),
  ...expectationMetrics,
  ...selfMetrics.filter(({ name }) => /^rackwatch_(finding|verdict|preflight|insight)/.test(name)),
].map(({ name }) => name);

/** Alerts that a release has computed without findings. The others never worked without the full `/metrics`. */
const releasedNames = new Set(
  releases
    .flatMap(alertsOf)
    .filter(({ expr }) => !/_finding\b/.test(expr))
    .map(({ alert }) => renamedAlerts[alert] ?? alert),
);

const alertsOnFindings = alerts
  .filter(({ alert }) => releasedNames.has(alert))
  .map(({ alert, expr }) => ({ alert, metrics: metricNamesIn(resolveRecordings(expr)) }))
  .filter(({ metrics }) => metrics.has('rackwatch_finding'));

test('released alerts that read findings through recording rules are detected', () => {
  const names = alertsOnFindings.map(({ alert }) => alert);
  expect(names).toEqual(expect.arrayContaining(['CephPgsInactive', 'HaproxyNoServers']));
});

// ../labs/alerts/rules.test.ts runs the cases with promtool.
test.each(alertsOnFindings)('$alert has a case that fires without the full /metrics', ({ alert, metrics }) => {
  // Series that the expression does not read only affect annotations and other alerts.
  const unavailable = clusterMetrics.filter((name) => metrics.has(name));
  const needsFullScrape = ({ input_series: inputs }: RuleTest) =>
    inputs.some(({ series }) => unavailable.includes(series.replace(/\{.*/s, '')));
  const cases = ruleTests.filter((ruleTest) => ruleTest.name === alert && firstFiringOf(ruleTest));
  expect(cases.map(needsFullScrape)).toContain(false);
});

/** As in the released `rackwatch rules`: the expression compares with exactly one number other than 0. */
function hasLimit(expr: string): boolean {
  const numbers = expr.replaceAll(/"[^"]*"/g, '""').match(/(?<=[<>]=?\s*)-?\d+(\.\d+)?(?![\w.])/g) ?? [];
  return new Set(numbers.filter((number) => number !== '0')).size === 1;
}

async function printRules(settings: readonly string[]) {
  const { code, stderr, stdout } = await runCommand('rules', ...settings.flatMap((setting) => ['--set', setting]));
  expect([code, stderr]).toEqual([0, '']);
  return (parse(stdout) as { groups: RuleGroup[] }).groups.flatMap(({ rules }) => rules);
}

const withRulesCommand = releases.filter((release) => linesOf(release, 'commands.txt').includes('0 rules'));

describe.each(withRulesCommand)('rules --set with the alerts of %s', (release) => {
  const released = alertsOf(release);

  test('changes each limit', async () => {
    const names = released.filter(({ expr }) => hasLimit(expr)).map(({ alert }) => alert);
    expect(names.length).toBeGreaterThan(5);
    const rules = await printRules(names.map((name) => `${name}=98765`));
    const changed = rules.filter(({ expr }) => expr.includes('98765')).map(({ alert }) => alert);
    expect(new Set(changed)).toEqual(new Set(names));
  });

  test('changes each duration', async () => {
    const names = released.filter((rule) => rule.for !== undefined).map(({ alert }) => alert);
    expect(names.length).toBeGreaterThan(5);
    const rules = await printRules(names.map((name) => `${name}.for=987m`));
    const changed = rules.filter((rule) => rule.for === '987m').map(({ alert }) => alert);
    expect(new Set(changed)).toEqual(new Set(names));
  });
});
