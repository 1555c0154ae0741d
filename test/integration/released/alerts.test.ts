import { describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import type { RuleGroup } from '../../../src/rules/rule.ts';
import { readShippedRules } from '../../alerts/rule-files.ts';
import { type LabelSet, readRules, rules } from '../../alerts/shipped.ts';
import { runCommand } from '../../cli/run-command.ts';
import { linesOf, pathOf, releases, releasesWith } from '../../released/releases.ts';

const alertsOf = (release: string) =>
  readShippedRules(pathOf(release, 'rules'))
    .flatMap(({ rules }) => rules)
    .flatMap(({ alert, ...rule }) => (alert ? [{ ...rule, alert }] : []));

test.each(releasesWith('shipped-rules'))('the alerts of %s keep their files, delays and rule labels', (release) => {
  const describeAll = (all: typeof rules) =>
    all
      .filter(({ alert }) => alert)
      .map(({ alert, file, for: delay, labels }) => JSON.stringify({ alert, file, delay, labels }));
  // In 0.8.0, `Outage` gained two labels. test/cli/configure/with-stock-files.ts shows that an open outage doesn't get them.
  const withoutAdded = ({ instance: _, service: __, ...labels }: LabelSet) => labels;
  const lacksAdded = release === '0985e58';
  const current = describeAll(
    rules.map((rule) =>
      lacksAdded && rule.alert === 'Outage' ? { ...rule, labels: withoutAdded(rule.labels) } : rule,
    ),
  );
  expect(describeAll(readRules(pathOf(release, 'shipped-rules'))).filter((one) => !current.includes(one))).toEqual([]);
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
    const recorded = rules.flatMap(({ record }) => record ?? []);
    const read = rules.flatMap(({ expr }) => expr.match(/\b[a-z]\w*(:\w+)+/g) ?? []);
    expect(read.filter((name) => !recorded.includes(name))).toEqual([]);
    expect(new Set(recorded).size).toBe(recorded.length);
  });

  test('changes each duration', async () => {
    const names = released.filter((rule) => rule.for !== undefined).map(({ alert }) => alert);
    expect(names.length).toBeGreaterThan(5);
    const rules = await printRules(names.map((name) => `${name}.for=987m`));
    const changed = rules.filter((rule) => rule.for === '987m').map(({ alert }) => alert);
    expect(new Set(changed)).toEqual(new Set(names));
  });
});
