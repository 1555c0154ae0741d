import { stringify } from 'yaml';
import { alerts, alertsFolder, type RuleTest, ruleTests, secondsOf, valueAt } from './shipped.ts';

/** Longer than the time in which Prometheus resends a resolved alert, and than any `keep_firing_for`. */
const OUTAGE_MINUTES = 40;

const MAX_INTERVAL_SECONDS = 120;

/**
 * Tests for promtool: rackwatch stops answering when the alert fires. The alert keeps firing while scrapes fail, and
 * ends if the cluster has another name from then on, or is no longer scraped.
 */
export function outages(file: string, isRenamed: boolean): string {
  const alertsOfFile = new Set(alerts.flatMap((alert) => (alert.file === file ? [alert.alert] : [])));
  const tests = ruleTests.flatMap((test) => {
    const fires = alertsOfFile.has(test.name) && test.alert_rule_test?.find(({ exp_alerts }) => exp_alerts.length > 0);
    const hasClusters = test.input_series.some(({ series }) => /\bcluster="/.test(series));
    if (!fires || hasClusters || secondsOf(test.interval) > MAX_INTERVAL_SECONDS) return [];
    const steps = secondsOf(fires.eval_time) / secondsOf(test.interval);
    const members = new Set(test.input_series.flatMap(({ series }) => /\bmember="([^"]*)"/.exec(series)?.[1] ?? []));
    const outageSteps = Math.ceil((OUTAGE_MINUTES * 60) / secondsOf(test.interval)) + 1;
    const scrapesOf = (cluster: string, values: string, up: string) => [
      { series: `rackwatch_build_info{job="rackwatch",cluster="${cluster}"}`, values },
      { series: `up{job="rackwatch",cluster="${cluster}"}`, values: up },
    ];
    return {
      name: test.name,
      interval: test.interval,
      input_series: [
        ...seriesOf(test, steps, isRenamed ? 0 : outageSteps),
        ...[...members].map((member) => ({
          series: `bmc_up{cluster="old",member="${member}"}`,
          values: `1x${steps} stale`,
        })),
        ...scrapesOf('old', `1x${steps} stale`, `1x${steps} ${isRenamed ? 'stale' : `0x${outageSteps}`}`),
        ...(isRenamed ? scrapesOf('new', `_x${steps + 1} 1x${outageSteps}`, `_x${steps + 1} 1x${outageSteps}`) : []),
      ],
      promql_expr_test: [
        {
          expr: `count(ALERTS{alertname="${test.name}", alertstate="firing"}) > bool 0 or vector(0)`,
          eval_time: `${Math.round(secondsOf(fires.eval_time) / 60) + OUTAGE_MINUTES}m`,
          exp_samples: [{ labels: '{}', value: isRenamed ? 0 : 1 }],
        },
      ],
    };
  });
  return stringify(
    { rule_files: [`${alertsFolder}rules/${file}`], evaluation_interval: '1m', tests },
    { lineWidth: 0 },
  );
}

/**
 * The series of a test until its alert fires, as those of the cluster `old`. Prometheus scrapes node_exporter directly,
 * so its series continue at their last rate for `hostSteps`.
 */
const seriesOf = ({ input_series }: RuleTest, steps: number, hostSteps: number) =>
  input_series
    .filter(({ series }) => !/^(up|rackwatch_build_info)\b/.test(series))
    .map(({ series, values }) => {
      const before = Array.from({ length: steps + 1 }, (_, step) => valueAt(values, step));
      const [previous = 0, last = 0] = before.slice(-2);
      const length = series.startsWith('node_') ? hostSteps : 0;
      const after = Array.from({ length }, (_, step) => last + (last - previous) * (step + 1));
      return {
        series: series.replace(/\{|$/, (found) => `{cluster="old"${found ? ',' : '}'}`),
        values: [...before, ...after, 'stale'].map((value) => value ?? '_').join(' '),
      };
    });
