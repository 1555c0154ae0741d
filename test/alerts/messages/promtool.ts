import { spawnSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { Page, type Sample, seriesOf } from '../../support/labs/page.ts';
import { temporaryFolder } from '../../support/temporary.ts';
import { type LabelSet, readLabels } from '../shipped.ts';

/** The shipped interval of scrapes and evaluations. */
export const STEP_SECONDS = 15;

/** A series as Prometheus would have stored it. */
export interface Series extends Pick<Sample, 'name' | 'labels'> {
  /** One value per step: undefined while the series does not exist, and `_` between two scrapes. */
  readonly values: readonly (number | undefined | '_')[];
}

const toInput = ({ labels, name, values }: Series) => ({
  series: seriesOf({ labels, name, value: 0 }),
  values: values.map((value) => value ?? 'stale').join(' '),
});

export const countSteps = (series: readonly Series[]): number =>
  Math.max(0, ...series.map(({ values }) => values.length));

/** promtool cannot print a result, so each test expects none, and the result is in the message of its failure. */
function runTest(rules: readonly object[], series: readonly Series[], expectations: (end: string) => object) {
  const folder = temporaryFolder();
  const interval = `${STEP_SECONDS}s`;
  const end = `${(countSteps(series) - 1) * STEP_SECONDS}s`;
  const test = { interval, input_series: series.map(toInput), ...expectations(end) };
  const file = `${folder}/test.yml`;
  writeFileSync(`${folder}/rules.yml`, JSON.stringify({ groups: [{ name: 'shipped', rules }] }));
  writeFileSync(file, JSON.stringify({ rule_files: ['rules.yml'], evaluation_interval: interval, tests: [test] }));
  const env = { ...process.env, GOGC: '800', GOMAXPROCS: '1' };
  const options = { encoding: 'utf8', env, maxBuffer: 2 ** 26 } as const;
  const { error, status, stderr, stdout } = spawnSync('promtool', ['test', 'rules', file], options);
  if (status === 0) return '';
  if (!/^ +got:/m.test(stdout + stderr)) throw new Error(`promtool failed: ${stdout}${stderr}`, { cause: error });
  return stdout + stderr;
}

/** Returns the labels of the result at the end of the series. Its values must be 1. */
export function query(expr: string, rules: readonly object[], series: readonly Series[]): readonly LabelSet[] {
  const output = runTest(rules, series, (eval_time) => ({ promql_expr_test: [{ expr, eval_time, exp_samples: [] }] }));
  const [, result = ''] = /^ +got: (\{.*)$/m.exec(output) ?? [];
  const lines = result.split(/ 1E\+00(?:, |$)/).filter(Boolean);
  const { samples } = new Page(lines.map((labels) => `alert${labels.replaceAll(/", (?=\w+=")/g, '",')} 1\n`).join(''));
  return samples.map(({ labels }) => labels);
}

/** Returns the annotations of the alerts with this name that fire at the end of the series. */
export function annotate(alertname: string, rules: readonly object[], series: readonly Series[]): readonly LabelSet[] {
  const output = runTest(rules, series, (eval_time) => ({
    alert_rule_test: [{ alertname, eval_time, exp_alerts: [] }],
  }));
  return Array.from(output.matchAll(/Annotations:(.*)/g), ([, annotations = '']) => readLabels(annotations));
}
