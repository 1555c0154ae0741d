import { stringify } from 'yaml';
import { alerts, alertsFolder, type RuleTest, ruleTests, secondsOf, valueAt } from './shipped.ts';

const SCRAPE_SECONDS = 15;
const MINUTES = 20;

/** Alerts without `for`, which fire after a single sample. */
const immediate = new Set(alerts.flatMap((alert) => (alert.for === undefined ? [alert.alert] : [])));

/** Alerts that cannot fire before the test ends. They must no longer be pending by then. */
const slow = new Set(alerts.flatMap((alert) => (secondsOf(alert.for ?? '') >= MINUTES * 60 ? [alert.alert] : [])));

/** Alerts on failed scrapes, which `thenLost` causes. */
const scrapeAlerts = new Set(['RackwatchDown', 'RackwatchReplicaDown']);

/**
 * Creates tests for promtool in which two scrapes return the fault and later ones do not. With `thenLost`, scrapes fail
 * from the fourth on, which must not restore the alert.
 */
export function endedSeries(file: string, thenLost: boolean): string {
  const alertsOfFile = new Set(alerts.flatMap((alert) => (alert.file === file ? [alert.alert] : [])));
  const scrapes = (MINUTES * 60) / SCRAPE_SECONDS;
  const scrapeValues = thenLost ? `1x2 stale _x${scrapes}` : `1x${scrapes}`;
  const tests = ruleTests
    .filter(({ name }) => alertsOfFile.has(name) && !immediate.has(name) && !(thenLost && scrapeAlerts.has(name)))
    .flatMap((test) => {
      const faults = faultsOf(test);
      if (faults.length === 0) return [];
      return {
        name: test.name,
        interval: `${SCRAPE_SECONDS}s`,
        input_series: [
          ...faults,
          { series: 'rackwatch_build_info{job="rackwatch"}', values: scrapeValues },
          { series: 'up{job="rackwatch"}', values: thenLost ? `1x2 0x${scrapes}` : `1x${scrapes}` },
        ],
        promql_expr_test: [
          {
            expr: slow.has(test.name)
              ? `ALERTS{alertname="${test.name}"}`
              : `max_over_time(ALERTS{alertname="${test.name}", alertstate="firing"}[${MINUTES}m])`,
            eval_time: `${MINUTES}m`,
            exp_samples: [],
          },
        ],
      };
    });
  return stringify({ rule_files: [`${alertsFolder}rules/${file}`], evaluation_interval: `${SCRAPE_SECONDS}s`, tests });
}

/** Series of a test at the time of its alert, for two scrapes. */
function faultsOf({ alert_rule_test, input_series, interval }: RuleTest) {
  const fires = alert_rule_test?.find(({ exp_alerts }) => exp_alerts.length > 0);
  if (fires === undefined) return [];
  const at = secondsOf(fires.eval_time) / secondsOf(interval);
  return input_series
    .filter(({ series }) => !/^(up|rackwatch_build_info)\b/.test(series))
    .flatMap(({ series, values }) => {
      const [previous, current] = [valueAt(values, at - 1), valueAt(values, at)];
      return current === undefined ? [] : [{ series, values: `${previous ?? current} ${current} stale` }];
    });
}
