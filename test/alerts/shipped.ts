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

/** Alerts and recording rules of all files in a folder. */
export const readRules = (folder: string) =>
  readdirSync(folder).flatMap((file) => {
    const { groups } = parse(readFileSync(`${folder}/${file}`, 'utf8')) as RuleFile;
    return groups.flatMap((group) => group.rules).map((rule) => ({ ...rule, file }));
  });

export const rules = readRules(`${alertsFolder}rules`);

/** Expression of each recording while scrapes succeed. */
const recordings = new Map(
  rules.flatMap(({ expr, record }) => (record ? [[record, expr.replace(KEEP_LAST_VALUES, '')] as const] : [])),
);

/** Replaces recordings with their expressions. If one uses its own last value, its name there becomes `itself`. */
export const resolveRecordings = (expr: string): string =>
  expr.replaceAll(/[a-z]\w*(?::\w+)+/g, (name) => {
    const definition = recordings.get(name);
    return definition === undefined || name.includes(':rackwatch_alert:')
      ? name
      : `(${resolveRecordings(definition.replaceAll(name, 'itself'))})`;
  });

const OF_FINDINGS = /(?:^| or on \([^)]*\) )\w+:rackwatch_alert:\w+\{alertname="\w+"\}$/;

/** Whether the alert only selects what rackwatch exposes. */
export const lacksPromql = ({ expr }: { readonly expr: string }): boolean => expr.replace(OF_FINDINGS, '') === '';

/** An expression without the parts that add the findings and the label `explained` to its own PromQL. */
export function conditionOf(expr: string): string {
  const own = expr.replace(OF_FINDINGS, '') || expr;
  return /or ignoring \(explained\) \((.*)\)$/s.exec(own)?.[1] ?? own;
}

/** With only their conditions in `expr`. */
export const alerts: readonly Alert[] = rules
  .filter(({ alert }) => alert)
  .map((rule) => ({ ...rule, expr: conditionOf(rule.expr) }));

export interface RuleTest {
  readonly name: string;
  readonly interval: string;
  readonly input_series: readonly { readonly series: string; readonly values: string }[];
  readonly promql_expr_test: readonly {
    readonly expr: string;
    readonly eval_time: string;
    readonly exp_samples: readonly { readonly labels: string }[];
  }[];
  /** Only set by `withTexts`. The shipped tests do without, because it requires a copy of all annotations. */
  readonly alert_rule_test?: readonly {
    readonly eval_time: string;
    readonly alertname: string;
    readonly exp_alerts: readonly { readonly exp_labels: LabelSet; readonly exp_annotations: LabelSet }[];
  }[];
}

export interface TestFile {
  readonly rule_files: readonly string[];
  readonly tests: readonly RuleTest[];
}

/** A file of `alerts/tests`, with absolute paths of its rule files. */
export function readTestFile(file: string): TestFile {
  const content = parse(readShipped(`tests/${file}`)) as TestFile;
  return { ...content, rule_files: content.rule_files.map((path) => path.replace('../', alertsFolder)) };
}

export const ruleTests: readonly RuleTest[] = listShipped('tests', '.yml').flatMap((file) => readTestFile(file).tests);

/** An expectation that lists all firing alerts of the name of its test, with all their labels. */
interface RuleCase {
  readonly evalTime: string;
  readonly seconds: number;
  readonly firing: readonly LabelSet[];
  readonly isInMaintenance: boolean;
}

/** The cases of a test, in the order of the file. Expectations for other expressions are left out. */
export function casesOf({ input_series, interval, name, promql_expr_test }: RuleTest): readonly RuleCase[] {
  const selector = `ALERTS{alertname="${name}", alertstate="firing"}`;
  // If the label `absent` of a rule is empty in an alert, ALERTS has its template instead.
  const withoutTemplate = `label_replace(${selector}, "absent", "", "absent", "[{].*")`;
  const allFiring = [selector, withoutTemplate].map((series) => `sum without (alertname, alertstate) (${series})`);
  const maintenance = input_series.filter(({ series }) => series.startsWith('rackwatch_member_maintenance{'));
  return promql_expr_test
    .filter(({ expr }) => allFiring.includes(expr))
    .map(({ eval_time, exp_samples }) => {
      const seconds = secondsOf(eval_time);
      return {
        evalTime: eval_time,
        seconds,
        firing: exp_samples.map(({ labels }) => readLabels(labels)),
        isInMaintenance: maintenance.some(({ values }) => valueAt(values, seconds / secondsOf(interval)) === 1),
      };
    });
}

/** First case of a test in which its alert fires, and the input of that cluster without the label `cluster`. */
export function firstFiringOf(test: RuleTest) {
  const fires = casesOf(test).find(({ firing }) => firing.length > 0);
  const cluster = fires?.firing[0]?.['cluster'];
  const inputs = test.input_series
    .filter(({ series }) => /\bcluster="([^"]*)"/.exec(series)?.[1] === cluster)
    .map(({ series, values }) => ({ series: series.replace(/,cluster="[^"]*"|\bcluster="[^"]*",?/, ''), values }));
  return fires && { seconds: fires.seconds, inputs };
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

/** Labels of the alerts that fire in the rule tests while a member is in maintenance. */
export const alertsInMaintenance: readonly LabelSet[] = ruleTests.flatMap((test) =>
  casesOf(test)
    .filter(({ isInMaintenance }) => isInMaintenance)
    .flatMap(({ firing }) => firing.map((labels) => ({ alertname: test.name, ...labels }))),
);

/** Parses `{name="value", …}`. */
export function readLabels(series: string): LabelSet {
  const pairs = [...series.matchAll(/(\w+)=("(?:[^"\\]|\\.)*")/g)];
  return Object.fromEntries(pairs.map(([, name, quoted = '']) => [name, JSON.parse(quoted)]));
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

/** A description without the query at its start, which is the same for all alerts. */
export const withoutDiagnosis = (text: string): string =>
  text.replace(/^\{\{ range printf "topk\(1, rackwatch_alert_diagnosis_info.*?\{\{ end -\}\}\s*/s, '');
