import { stringify } from 'yaml';
import { countsEvents, keepSecondsOf, MAX_SCRAPE_SECONDS } from '../../alerts/durations.ts';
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

const SCRAPE_SECONDS = 15;
const MINUTES = 20;

const ofEachScrape = ['rackwatch_build_info{job="rackwatch"}', 'rackwatch_replica_rank{job="rackwatch"}'];

/** Notifications that have failed stay lost, also if Alertmanager is no longer scraped. */
const rightToFire = new Set(['Watchdog', 'AlertmanagerNotificationsFailing']);

/** Alerts on failed scrapes, which `thenLost` causes. */
const scrapeAlerts = new Set(['RackwatchDown', 'RackwatchReplicaDown']);

/**
 * Creates tests for promtool in which two scrapes return the fault and later ones do not. With `thenLost`, scrapes fail
 * from the fourth on, which must not restore the alert.
 */
export function endedSeries(file: string, thenLost: boolean): string {
  return testsOf(file, (alert, test) => {
    const faults = faultsOf(test, (previous, current) => `${previous} ${current} stale`);
    if (faults.length === 0 || rightToFire.has(alert.alert) || (thenLost && scrapeAlerts.has(alert.alert)))
      return undefined;
    const scrapes = testSecondsOf(alert) / SCRAPE_SECONDS;
    const input_series = [
      ...faults,
      ...ofEachScrape.map((series) => ({ series, values: thenLost ? `1x2 stale _x${scrapes}` : `1x${scrapes}` })),
      { series: 'up{job="rackwatch"}', values: thenLost ? `1x2 0x${scrapes}` : `1x${scrapes}` },
    ];
    return { interval: `${SCRAPE_SECONDS}s`, input_series };
  });
}

/** Creates tests for promtool in which a single scrape at the longest interval returns the fault. */
export function singleReading(file: string): string {
  return testsOf(file, (alert, test) => {
    const faults = faultsOf(test, (_, current) => `_x4 ${current} stale`);
    if (faults.length === 0 || alert.for === undefined || countsEvents(alert.expr)) return undefined;
    const always = [...ofEachScrape, 'up{job="rackwatch"}'];
    const input_series = [...faults, ...always.map((series) => ({ series, values: `1x${MINUTES}` }))];
    return { interval: `${MAX_SCRAPE_SECONDS}s`, input_series };
  });
}

function testsOf(file: string, inputOf: (alert: Alert, test: RuleTest) => object | undefined): string {
  const tests = ruleTests.flatMap((test) => {
    const alert = alerts.find((candidate) => candidate.alert === test.name && candidate.file === file);
    const input = alert && inputOf(alert, test);
    if (!input) return [];
    const expectation = { expr: falseAlertOf(alert), eval_time: `${testSecondsOf(alert)}s`, exp_samples: [] };
    return { name: test.name, ...input, promql_expr_test: [expectation] };
  });
  return stringify({ rule_files: [`${alertsFolder}rules/${file}`], evaluation_interval: `${SCRAPE_SECONDS}s`, tests });
}

/** Duration of a test. An alert without `for` fires, and needs time to end. */
const testSecondsOf = (alert: Alert): number => MINUTES * 60 + (alert.for === undefined ? keepSecondsOf(alert) : 0);

/** An alert must never fire. If it has no `for`, or one that is longer than the test, it must have ended. */
function falseAlertOf({ alert, for: wait }: Alert): string {
  if (wait === undefined || secondsOf(wait) >= MINUTES * 60) return `ALERTS{alertname="${alert}"}`;
  return `max_over_time(ALERTS{alertname="${alert}", alertstate="firing"}[${MINUTES}m])`;
}

/** Series of a test with their last two values at the time of its alert. */
function faultsOf(test: RuleTest, format: (previous: number, current: number) => string) {
  const fires = firstFiringOf(test);
  if (fires === undefined) return [];
  const at = fires.seconds / secondsOf(test.interval);
  return fires.inputs
    .filter(({ series }) => !/^(up|rackwatch_build_info)\b/.test(series))
    .flatMap(({ series, values }) => {
      const [previous, current] = [valueAt(values, at - 1), valueAt(values, at)];
      return current === undefined ? [] : [{ series, values: format(previous ?? current, current) }];
    });
}
