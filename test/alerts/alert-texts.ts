import { readFileSync, writeFileSync } from 'node:fs';
import { basename } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { parse, stringify } from 'yaml';
import { runPromtool } from '../support/labs/prometheus.ts';
import { temporaryFile } from '../support/temporary.ts';
import { isolateTests } from './isolated-tests.ts';
import { casesOf, type LabelSet, type RuleTest, readLabels, secondsOf, type TestFile } from './shipped.ts';

/** An alert that fires in a case of a test, with its annotations as Prometheus renders them. */
export interface RenderedAlert {
  readonly test: RuleTest;
  readonly evalTime: string;
  readonly labels: LabelSet;
  readonly annotations: LabelSet;
  /** Labels that the texts print although they are empty. */
  readonly emptyLabels: readonly string[];
  /** Value of the alert, in each format that the texts use. */
  readonly values: string;
}

/** Renders the annotations of all alerts that fire in the cases of a file. */
export async function renderAlerts(file: TestFile): Promise<readonly RenderedAlert[]> {
  // promtool only prints alerts that a test does not expect, so these tests expect none, and fail.
  const tests = file.tests.flatMap((test, index) => {
    const firing = casesToRender(test);
    const alert_rule_test = firing.map(({ evalTime }) => ({
      eval_time: evalTime,
      alertname: test.name,
      exp_alerts: [],
    }));
    return firing.length === 0 ? [] : [{ ...test, name: `#${index}`, promql_expr_test: [], alert_rule_test }];
  });
  const path = temporaryFile('texts.yml');
  writeFileSync(path, stringify({ ...file, rule_files: file.rule_files.map(withProbes), tests }));
  const log = temporaryFile('promtool.log');
  const failure = await runPromtool(['test', 'rules', ...isolateTests(path)], 'alertmanager', log).catch(String);
  const rendered = readReport(readFileSync(log, 'utf8'), file.tests);
  const expected = file.tests.flatMap(casesToRender).flatMap(({ firing }) => firing);
  if (rendered.length !== expected.length)
    throw new Error(`promtool printed ${rendered.length} alerts instead of ${expected.length}: ${failure}`);
  return rendered;
}

/** Cases in which an alert fires for the first time. promtool needs less time without the later ones. */
function casesToRender(test: RuleTest) {
  const cases = casesOf(test);
  const hasFiredBefore = (labels: LabelSet, index: number) =>
    cases.slice(0, index).some(({ firing }) => firing.some((earlier) => isDeepStrictEqual(earlier, labels)));
  return cases.filter(({ firing }, index) => firing.some((labels) => !hasFiredBefore(labels, index)));
}

/** Copies a rule file, and adds the annotations `probe_labels` and `probe_values` to its alerts. */
function withProbes(path: string): string {
  const { groups } = parse(readFileSync(path, 'utf8')) as { groups: { rules: { annotations?: LabelSet }[] }[] };
  for (const rule of groups.flatMap(({ rules }) => rules)) {
    if (!rule.annotations) continue;
    const texts = Object.values(rule.annotations).join(' ');
    rule.annotations = {
      ...rule.annotations,
      probe_labels: markEmptyLabels(texts),
      probe_values: [...new Set(texts.match(/\{\{ \$value\b[^}]*\}\}/g))].join(', '),
    };
  }
  const copy = temporaryFile(basename(path));
  writeFileSync(copy, stringify({ groups }));
  return copy;
}

/** Labels without text between them are alternatives, of which one must be set. */
export const markEmptyLabels = (template: string): string =>
  template.replaceAll(/(?:\{\{ \$labels\.\w+ \}\})+/g, (actions) => {
    const labels = actions.match(/\$labels\.\w+/g) ?? [];
    return `{{ or ${labels.join(' ')} "<empty ${labels[0]?.replace('$labels.', '')}>" }}`;
  });

/** Parses the failures that promtool prints. Each has a line with its test and time, and two lines per alert. */
const readReport = (output: string, tests: readonly RuleTest[]): RenderedAlert[] =>
  output.split(/^ +name: #/m).flatMap((failure) => {
    const [, index, time = ''] = /^(\d+),\s+alertname: \w+, time: (\w+),/.exec(failure) ?? [];
    const test = tests[Number(index)];
    const { evalTime } = (test && casesOf(test).find(({ seconds }) => seconds === secondsOf(time))) ?? {};
    if (!test || evalTime === undefined) return [];
    return [...failure.matchAll(/Labels:(.*)\n +Annotations:(.*)/g)].map(([, labelText = '', annotationText = '']) => {
      const { alertname: _, ...labels } = readLabels(labelText);
      const { probe_labels = '', probe_values: values = '', ...annotations } = readLabels(annotationText);
      const emptyLabels = [...probe_labels.matchAll(/<empty (\w+)>/g)].map(([, label = '']) => label);
      return { test, evalTime, labels, annotations, emptyLabels, values };
    });
  });

/**
 * Adds the texts of the first alerts that fire to the expectations of each test. A variant of the test, such as one with
 * other clusters, must then have the same texts.
 */
export async function withTexts(file: TestFile): Promise<TestFile> {
  const rendered = await renderAlerts(file);
  const tests = file.tests.map((test) => {
    const { evalTime: eval_time } = casesOf(test).find(({ firing }) => firing.length > 0) ?? {};
    if (eval_time === undefined) return test;
    const exp_alerts = rendered
      .filter((alert) => alert.test === test && alert.evalTime === eval_time)
      .map(({ annotations, labels }) => ({ exp_labels: labels, exp_annotations: annotations }));
    return { ...test, alert_rule_test: [{ eval_time, alertname: test.name, exp_alerts }] };
  });
  return { ...file, tests };
}
