import { stringify } from 'yaml';
import { alerts, firstFiringOf, type RuleTest, readTestFile, secondsOf, valueAt } from '../../alerts/shipped.ts';

/** Scrape interval, and time from the fault to the first scrape. */
const scrapes = [
  { everySeconds: 15, offsetSeconds: 0 },
  { everySeconds: 60, offsetSeconds: 15 },
  { everySeconds: 60, offsetSeconds: 45 },
  { everySeconds: 120, offsetSeconds: 0 },
  { everySeconds: 120, offsetSeconds: 105 },
] as const;

/** Interval of the input series. All scrapes are at multiples of it. */
const STEP_SECONDS = 15;
/**
 * Factor by which faults last longer than in the shipped tests. These assume a scrape every minute, and their faults end
 * soon after `for`, which is too early for a scrape every two minutes.
 */
const DURATION_FACTOR = 3;

/** Adds the series from which the rules detect the scrape interval. */
const withOwnSeries = (inputs: RuleTest['input_series']) =>
  inputs.some(({ series }) => /^up\b/.test(series))
    ? inputs
    : [...inputs, ...['up', 'rackwatch_build_info'].map((series) => ({ series, values: '1x1000' }))];

const critical = new Set(alerts.filter(({ labels }) => labels['severity'] === 'critical').map(({ alert }) => alert));

/** Tests of the critical alerts in a file of `alerts/tests` at each interval; undefined if there are none. */
export function atAllIntervals(file: string): string | undefined {
  const { rule_files, tests } = readTestFile(file);
  const resampled = tests.filter(({ name }) => critical.has(name)).flatMap(resample);
  if (resampled.length === 0) return undefined;
  return stringify({
    rule_files,
    evaluation_interval: '1m',
    tests: resampled,
  });
}

/** The same fault at another scrape interval. The alert must fire until the fault ends. */
function resample(test: RuleTest): readonly object[] {
  const { input_series, interval, name } = test;
  const fires = firstFiringOf(test);
  if (fires === undefined) return [];
  // Duration of one value of the shipped test.
  const valueSeconds = secondsOf(interval) * DURATION_FACTOR;
  const endSeconds = fires.seconds * DURATION_FACTOR;
  return scrapes.map(({ everySeconds, offsetSeconds }) => ({
    name: `${name}, scraped every ${everySeconds} s, ${offsetSeconds} s after the minute`,
    interval: `${STEP_SECONDS}s`,
    input_series: withOwnSeries(input_series).map(({ series, values }) => ({
      series,
      values: Array.from({ length: endSeconds / STEP_SECONDS + 1 }, (_, step) => {
        const seconds = step * STEP_SECONDS;
        if (seconds % everySeconds !== offsetSeconds) return '_';
        return valueAt(values, Math.floor(seconds / valueSeconds)) ?? 'stale';
      }).join(' '),
    })),
    promql_expr_test: [
      {
        expr: `group(ALERTS{alertname="${name}", alertstate="firing"})`,
        eval_time: `${endSeconds}s`,
        exp_samples: [{ labels: '{}', value: 1 }],
      },
    ],
  }));
}
