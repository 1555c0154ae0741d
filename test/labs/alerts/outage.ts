import { stringify } from 'yaml';
import {
  type Alert,
  alerts,
  alertsFolder,
  firstFiringOf,
  type RuleTest,
  ruleTests,
  secondsOf,
  valueAt,
} from '../../alerts/shipped.ts';

/** Longer than the time in which Prometheus resends a resolved alert, and than any `keep_firing_for`. */
const OUTAGE_MINUTES = 40;

/** The other alerts of rackwatch.yml are about a single process of rackwatch, Prometheus or Alertmanager. */
const isAboutCluster = ({ expr, file }: Alert): boolean =>
  file !== 'rackwatch.yml' || /(?<!:)rackwatch_scrapes:(?!\w+_accepted\b)/.test(expr);

/**
 * Tests for promtool: rackwatch stops answering when the alert fires. The alert keeps firing while scrapes fail, and
 * ends if the cluster has another name from then on, or is no longer scraped.
 */
export function outages(file: string, isRenamed: boolean): string {
  const names = alerts.filter((alert) => alert.file === file && isAboutCluster(alert)).map(({ alert }) => alert);
  const tests = ruleTests.flatMap((test) => {
    const fires = names.includes(test.name) && firstFiringOf(test);
    if (!fires) return [];
    const minutes = Math.floor(fires.seconds / 60);
    const inputs = [...fires.inputs, ...bmcsOf(fires.inputs)];
    const outage = OUTAGE_MINUTES + 1;
    const afterRenaming = `_x${minutes + 1} 1x${outage}`;
    return {
      name: test.name,
      interval: '1m',
      input_series: [
        ...seriesOf(inputs, secondsOf(test.interval), minutes, isRenamed ? 0 : outage),
        ...scrapesOf('old', `1x${minutes} stale`, `1x${minutes} ${isRenamed ? 'stale' : `0x${outage}`}`),
        ...(isRenamed ? scrapesOf('new', afterRenaming, afterRenaming) : []),
        ...(isRenamed
          ? [{ series: 'rackwatch_replica_rank{job="rackwatch",cluster="new"}', values: afterRenaming }]
          : []),
      ],
      promql_expr_test: [
        {
          expr: `count(ALERTS{alertname="${test.name}", alertstate="firing"}) > bool 0 or vector(0)`,
          eval_time: `${minutes + OUTAGE_MINUTES}m`,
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

type Inputs = RuleTest['input_series'];

const scrapesOf = (cluster: string, values: string, up: string): Inputs => [
  { series: `rackwatch_build_info{job="rackwatch",cluster="${cluster}"}`, values },
  { series: `up{job="rackwatch",cluster="${cluster}"}`, values: up },
];

/** The rules of BMCs detect lost scrapes by `bmc_up`, which most tests omit. */
function bmcsOf(inputs: Inputs): Inputs {
  if (inputs.some(({ series }) => series.startsWith('bmc_up'))) return [];
  const members = new Set(inputs.flatMap(({ series }) => /\bmember="([^"]*)"/.exec(series)?.[1] ?? []));
  return [...members].map((member) => ({ series: `bmc_up{member="${member}"}`, values: '1x100000' }));
}

/**
 * The series of a test until its alert fires, with a sample per minute, as those of the cluster `old`. Prometheus
 * scrapes node_exporter directly, so its series continue at their last rate for `hostMinutes`.
 */
const seriesOf = (inputs: Inputs, intervalSeconds: number, minutes: number, hostMinutes: number): Inputs =>
  inputs
    .filter(({ series }) => !/^up\b/.test(series))
    .map(({ series, values }) => {
      const sampleAt = (minute: number) => valueAt(values, Math.floor((minute * 60) / intervalSeconds));
      const before = Array.from({ length: minutes + 1 }, (_, minute) => sampleAt(minute));
      const [previous = 0, last = 0] = before.slice(-2);
      const length = series.startsWith('node_') ? hostMinutes : 0;
      const after = Array.from({ length }, (_, step) => last + (last - previous) * (step + 1));
      return {
        series: series
          .replace('rackwatch_alert{', '$&job="rackwatch",')
          .replace(/\{|$/, (found) => `{cluster="old"${found ? ',' : '}'}`),
        values: [...before, ...after, 'stale'].map((value) => value ?? '_').join(' '),
      };
    });
