import { spawnSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { Page, seriesOf } from '../../support/labs/page.ts';
import { temporaryFolder } from '../../support/temporary.ts';
import type { LabelSet } from '../shipped.ts';
import { INTERVAL_SECONDS } from './recording.ts';
import { inputsOf, type Rule } from './rule-inputs.ts';
import type { Series } from './series.ts';

/** A pending alert counts as firing if its condition has held for this many evaluations, because `for` can be days. */
const STEADY_EVALUATIONS = 3;

const steadyWindow = `${STEADY_EVALUATIONS * INTERVAL_SECONDS - 1}s`;
const FIRING = `group without (alertstate) (ALERTS{alertstate="firing"} or count_over_time(ALERTS[${steadyWindow}]) == ${STEADY_EVALUATIONS})`;

/** For the same reason, an alert already covers another one (`coveredBy`) while it is pending. */
const OF_COVERING_ALERT = /, alertstate="firing"(?=\}, "explained")/;

const toInput = ({ labels, name, values }: Series) => ({
  series: seriesOf({ labels, name, value: 0 }),
  values: values.map((value) => value ?? 'stale').join(' '),
});

/** promtool cannot print a result, so this test expects none and the result is in the message of its failure. */
function writeTest(expr: string, rules: readonly object[], series: readonly Series[], intervalSeconds: number): string {
  const folder = temporaryFolder();
  writeFileSync(`${folder}/rules.yml`, JSON.stringify({ groups: [{ name: 'shipped', rules }] }));
  const interval = `${intervalSeconds}s`;
  const end = `${((series[0]?.values.length ?? 1) - 1) * intervalSeconds}s`;
  const test = {
    interval,
    input_series: series.map(toInput),
    promql_expr_test: [{ expr, eval_time: end, exp_samples: [] }],
  };
  const file = `${folder}/test.yml`;
  writeFileSync(file, JSON.stringify({ rule_files: ['rules.yml'], evaluation_interval: interval, tests: [test] }));
  return file;
}

/** Returns the labels of the alerts that fire at the end of the series. */
export function evaluate(rules: readonly Rule[], series: readonly Series[]): readonly LabelSet[] {
  if (rules.length === 0) return [];
  // With `keep_firing_for`, alerts would fire for states that have ended.
  const conditions = rules.map(({ annotations: _, file: __, keep_firing_for: ___, ...rule }) => ({
    ...rule,
    expr: rule.expr.replace(OF_COVERING_ALERT, ''),
  }));
  return query(FIRING, conditions, inputsOf(rules, series), INTERVAL_SECONDS);
}

/** Returns the labels of the result at the end of the series. Its values must be 1. */
export function query(
  expr: string,
  rules: readonly object[],
  series: readonly Series[],
  intervalSeconds: number,
): readonly LabelSet[] {
  const env = { ...process.env, GOGC: '800', GOMAXPROCS: '1' };
  const args = ['test', 'rules', writeTest(expr, rules, series, intervalSeconds)];
  const { error, status, stderr, stdout } = spawnSync('promtool', args, { encoding: 'utf8', env, maxBuffer: 2 ** 26 });
  if (status === 0) return [];
  const [, result] = /^ +got: (\{.*)$/m.exec(`${stdout}${stderr}`) ?? [];
  if (result === undefined) throw new Error(`promtool failed: ${stdout}${stderr}`, { cause: error });
  const lines = result.split(/ 1E\+00(?:, |$)/).filter(Boolean);
  const { samples } = new Page(lines.map((labels) => `alert${labels.replaceAll(/", (?=\w+=")/g, '",')} 1\n`).join(''));
  return samples.map(({ labels }) => labels);
}
