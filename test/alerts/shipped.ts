import { readdirSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { parse } from 'yaml';

/** Folder of the shipped files, with a slash at the end. */
export const alertsFolder = fileURLToPath(new URL('../../alerts/', import.meta.url));

export const readShipped = (path: string): string => readFileSync(`${alertsFolder}${path}`, 'utf8');

export const listShipped = (folder: string, extension: string): string[] =>
  readdirSync(`${alertsFolder}${folder}`).filter((name) => name.endsWith(extension));

export interface Alert {
  readonly alert: string;
  readonly expr: string;
  readonly for?: string;
  readonly keep_firing_for?: string;
  readonly labels: Readonly<Record<string, string>>;
  readonly annotations: Readonly<Record<string, string>>;
  readonly file: string;
}

interface RuleFile {
  readonly groups: readonly { readonly rules: readonly (Omit<Alert, 'file'> & { readonly record?: string })[] }[];
}

/** End of the expression of a recording rule, which keeps the last values while scrapes fail (alerts/README.md). */
const KEEP_LAST_VALUES = / or (\S+) and on \(cluster(?:, member)?\) \w+:rackwatch_scrapes:lost or .*$/s;

/** Alerts and recording rules of all files. */
export const rules = listShipped('rules', '.yml').flatMap((file) => {
  const { groups } = parse(readShipped(`rules/${file}`)) as RuleFile;
  return groups.flatMap((group) => group.rules).map((rule) => ({ ...rule, file }));
});

/** Expression of each recording while scrapes succeed. */
const recordings = new Map(
  rules.flatMap(({ expr, record }) => (record ? [[record, expr.replace(KEEP_LAST_VALUES, '')] as const] : [])),
);

/** Replaces recordings with their expressions. If one uses its own last value, its name there becomes `itself`. */
export const resolveRecordings = (expr: string): string =>
  expr.replaceAll(/[a-z]\w*(?::\w+)+/g, (name) => {
    const definition = recordings.get(name);
    return definition === undefined ? name : `(${resolveRecordings(definition.replaceAll(name, 'itself'))})`;
  });

export const alerts: readonly Alert[] = rules.filter(({ alert }) => alert);

export interface RuleTest {
  readonly name: string;
  readonly interval: string;
  readonly input_series: readonly { readonly series: string; readonly values: string }[];
  readonly alert_rule_test: readonly {
    readonly eval_time: string;
    readonly alertname: string;
    readonly exp_alerts: readonly { readonly exp_labels: Readonly<Record<string, string>> }[];
  }[];
  readonly promql_expr_test: readonly {
    readonly expr: string;
    readonly eval_time: string;
    readonly exp_samples: readonly { readonly labels: string }[];
  }[];
}

export const ruleTests: readonly RuleTest[] = listShipped('tests', '.yml').flatMap(
  (file) => (parse(readShipped(`tests/${file}`)) as { tests: RuleTest[] }).tests,
);

/** First expectation of a test in which its alert fires, and the input of that cluster without the label `cluster`. */
export function firstFiringOf({ alert_rule_test = [], input_series }: RuleTest) {
  const fires = alert_rule_test.find(({ exp_alerts }) => exp_alerts.length > 0);
  const cluster = fires?.exp_alerts[0]?.exp_labels['cluster'];
  const inputs = input_series
    .filter(({ series }) => /\bcluster="([^"]*)"/.exec(series)?.[1] === cluster)
    .map(({ series, values }) => ({ series: series.replace(/,cluster="[^"]*"|\bcluster="[^"]*",?/, ''), values }));
  return fires && { seconds: secondsOf(fires.eval_time), inputs };
}

/** Uncomments settings: `#key` and `#    key`. Comments in words have a single space after `#`, and remain. */
export const uncomment = (text: string): string => text.replaceAll(/^( *)#(?! [^ ])/gm, '$1');

const units: Readonly<Record<string, number>> = { s: 1, m: 60, h: 3600, d: 86_400 };

/** Converts `1h30m` to seconds. */
export function secondsOf(duration: string): number {
  const parts = [...duration.matchAll(/(\d+)([smhd])/g)];
  return parts.reduce((sum, [, count, unit]) => sum + Number(count) * (units[unit ?? ''] ?? Number.NaN), 0);
}

/** Value at a time in promtool's notation, of which the tests use `AxN`, `A+BxN`, `_xN` and `stale`. */
export function valueAt(values: string, index: number): number | undefined {
  let position = 0;
  for (const part of values.split(' ')) {
    const [, start = '', step = '0', times] = /^(-?[\d.]+|_|stale)(?:([+-][\d.]+))?(?:x(\d+))?$/.exec(part) ?? [];
    const length = start === '_' ? Number(times ?? 1) : Number(times ?? 0) + 1;
    if (index < position + length) {
      return start === '_' || start === 'stale' ? undefined : Number(start) + Number(step) * (index - position);
    }
    position += length;
  }
  return undefined;
}

export interface InhibitRule {
  readonly source_matchers: readonly string[];
  readonly target_matchers: readonly string[];
  readonly equal: readonly string[];
}

interface AlertmanagerFile {
  readonly inhibit_rules: readonly InhibitRule[];
}

export const { inhibit_rules: inhibitRules } = parse(
  // This parser reads unquoted matchers such as `[severity="info"]` as strings, like that of Alertmanager.
  readShipped('alertmanager.yml'),
) as AlertmanagerFile;

export type LabelSet = Readonly<Record<string, string>>;

/** Labels of alerts that fire while a member is in maintenance. Rule tests have this case in `promql_expr_test`. */
export const alertsInMaintenance: readonly LabelSet[] = ruleTests.flatMap(({ promql_expr_test }) =>
  promql_expr_test.flatMap(({ exp_samples }) => exp_samples.map(({ labels }) => readLabels(labels))),
);

function readLabels(series: string): LabelSet {
  const pairs = [...series.matchAll(/(\w+)="((?:[^"\\]|\\.)*)"/g)];
  return Object.fromEntries(pairs.map(([, name, value]) => [name, value]));
}

/** Whether a firing source inhibits a target, as in Alertmanager: a missing label equals an empty one. */
export function isMuted(target: LabelSet, source: LabelSet, inhibitions = inhibitRules): boolean {
  return inhibitions.some(
    (rule) =>
      rule.source_matchers.every((matcher) => matches(matcher, source)) &&
      rule.target_matchers.every((matcher) => matches(matcher, target)) &&
      rule.equal.every((label) => (source[label] ?? '') === (target[label] ?? '')),
  );
}

export function readMatcher(matcher: string): { label: string; operator: string; value: string } {
  const [, label = '', operator = '', value = ''] = /^(\w+)(=~|!~|!=|=)"(.*)"$/.exec(matcher) ?? [];
  if (label === '') throw new Error(`unsupported matcher: ${matcher}`);
  return { label, operator, value };
}

export function matches(matcher: string, labels: LabelSet): boolean {
  const { label, operator, value } = readMatcher(matcher);
  const actual = labels[label] ?? '';
  const isEqual = operator.endsWith('~') ? new RegExp(`^(?:${value})$`).test(actual) : actual === value;
  return isEqual !== operator.startsWith('!');
}
