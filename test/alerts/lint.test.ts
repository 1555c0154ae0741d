import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { buildCatalogue } from '../support/catalogue.ts';
import { type LintedRule, lint } from './lint.ts';
import { alerts, conditionOf, lacksPromql, listShipped, readShipped } from './shipped.ts';

const catalogue = buildCatalogue();

interface RuleFile {
  readonly groups: readonly { readonly rules: readonly Readonly<Record<string, string>>[] }[];
}

/** All rules with their lines and comments, except those that only keep older names. */
const rules: readonly LintedRule[] = listShipped('rules', '.yml')
  .filter((file) => !/^(compat-|recording)/.test(file))
  .flatMap((file) => {
    const source = readShipped(`rules/${file}`);
    const { groups } = parse(source) as RuleFile;
    return groups
      .flatMap((group) => group.rules)
      .map(({ alert, record, ...rule }) => {
        const name = alert ?? record ?? '';
        const start = source.indexOf(`      - ${alert ? 'alert' : 'record'}: ${name}\n`);
        const comment = /(?: {6}# .*\n)*$/.exec(source.slice(0, start))?.[0] ?? '';
        const [body = ''] = source.slice(start + 1).split(/\n\n| {6}- (?:alert|record): /, 1);
        return {
          ...rule,
          name,
          isAlert: alert !== undefined,
          expr: conditionOf(rule['expr'] ?? ''),
          text: comment + body,
        };
      });
  });

test.each(rules.filter((rule) => !lacksPromql(rule)))('$name', (rule) => {
  expect(lint(rule, catalogue)).toEqual([]);
});

const alertOf = (expr: string, changes: Partial<LintedRule> = {}): LintedRule => ({
  name: 'Some',
  isAlert: true,
  expr,
  for: '2m',
  keep_firing_for: '5m',
  text: `expr: ${expr}`,
  ...changes,
});

const UP = 'rackwatch_scrapes:target_up';

test.each([
  [`max(${UP}) == 0`, 'clusters together'],
  ['max without (instance, replica, job) (rate(unbound_queries_total[1m])) > 0', 'finds too few samples'],
  ['max without (instance, replica, job) (changes(rackwatch_target_up[3m])) > 0', 'finds too few samples'],
  [`max by (source) (${UP}) == 0`, 'clusters together'],
  [`max without (cluster, source) (${UP}) == 0`, 'clusters together'],
  [`max by (cluster, source) (${UP}) == 0`, 'without a reason'],
  [`max without (target) (${UP}) == 0`, 'without a reason'],
  ['max without (instance, replica, job) (rackwatch_target_up) == 0', 'whether rackwatch_target_up has ended'],
  [
    'max without (instance, replica, job) (last_over_time(rackwatch_target_up[3m])) == 0',
    'whether rackwatch_target_up has ended',
  ],
  ['changes(rackwatch_target_up[1h]) > 0', 'two replicas send two alerts'],
  ['absent(rackwatch_build_info)', 'only works with one cluster'],
  [`${UP} == 0 and on (source) ${UP}`, 'joins different clusters'],
  [`${UP}{source=~"a"} == 0`, 'needs no regular expression'],
  [`${UP}{source=~"^a|b$"} == 0`, 'has redundant anchors'],
  [`${UP}{source=~"a||b"} == 0`, 'without the label'],
])('%s: %s', (expr, problem) => {
  expect(lint(alertOf(expr), catalogue).join('\n')).toContain(problem);
});

test('a correct alert has no findings', () => {
  const expr = `max without (source) (${UP}{source="lxd"}) == 0`;
  expect(lint(alertOf(expr), catalogue)).toEqual([]);
  expect(lint(alertOf(expr, { keep_firing_for: undefined }), catalogue)).toEqual(['has no keep_firing_for']);
  expect(lint(alertOf(expr, { keep_firing_for: '1m' }), catalogue)).toHaveLength(1);
});

test.each([
  [`${UP} == 0`, '1m', 'needs for: 120s'],
  [`${UP} == 0`, undefined, 'needs for: 120s'],
  ['max without (instance, replica, job) (rate(unbound_queries_total[10m])) > 0', '5m', 'needs for: 600s'],
])('%s with for: %s fires after a single reading', (expr, wait, problem) => {
  expect(lint(alertOf(expr, { for: wait }), catalogue).join()).toContain(problem);
});

test('a recording without the last values during failed scrapes is reported', () => {
  const expr = 'max without (instance, replica, job) (rackwatch_target_up)';
  expect(lint(alertOf(expr, { isAlert: false, name: UP }), catalogue).join()).toContain('must end with');
});

test('a comment explains an exception', () => {
  const expr = `max by (cluster, source) (${UP}) == 0`;
  expect(lint(alertOf(expr, { text: `# Aggregated over targets: one is enough.\n${expr}` }), catalogue)).toEqual([]);
});

/** The snaps, cephadm and compose give all other units different names. These run in instances, from packages. */
const sameEverywhere = /^(frr|haproxy|lxd-agent)$/;

test('alert texts name daemons, and leave their systemd units to the runbooks', () => {
  const unit =
    /(?:systemctl\s+[a-z-]+|journalctl\s+-u)\s+([\w@-]+)|(\S+\.(?:service|target)\b|\bceph-\w+@|\bsnap\.\w+)/g;
  const named = alerts.flatMap(({ alert, annotations }) =>
    [
      ...Object.values(annotations)
        .join('\n')
        .replaceAll(/{{.*?}}/gs, '')
        .matchAll(unit),
    ]
      .filter(([, name = '']) => !sameEverywhere.test(name))
      .map(([text]) => `${alert}: ${text}`),
  );
  expect(named).toEqual([]);
});
