import { stringify } from 'yaml';
import { isQuickRate } from '../../../dashboards/src/kit/rate-window.ts';
import { sources } from '../../../src/sources/index.ts';
import { secondsOf } from '../../alerts/shipped.ts';
import { built, contentPanels } from '../../dashboards/built.ts';

/** In seconds. At 45 and 55 s, a `min_age` of a minute means the longest time between two reads. */
const SCRAPE_INTERVALS = [15, 20, 25, 30, 40, 45, 55, 60, 90, 120];

/** Seconds between updates of the counters in the monitored system. They are not in step with the scrapes. */
const cachePeriods: Readonly<Record<string, number>> = { ceph: 15.3, incus: 8.1, lxd: 8.1, ovn: 5.1 };

const DURATION = 5400;

/** Native and derived metrics are not declared by a source. IncusOS relays those of node_exporter. */
const sourceOf = (family: string) =>
  sources.find(({ collectors }) =>
    collectors.some(({ metrics }) => metrics.some(({ name }) => family.startsWith(name))),
  ) ??
  sources.find(({ name }) =>
    family.replace(/^(node|rackwatch_instance|rackwatch_member)_/, 'incus_').startsWith(`${name}_`),
  );

interface Query {
  readonly expr: string;
  readonly place: string;
  /** Value of `$__rate_interval`. */
  readonly rateInterval: number;
}

/** Grafana's default. The windows must not depend on it. */
const ASSUMED_SCRAPE_INTERVAL = 15;

/** Queries with Grafana's shortest `$__rate_interval`, which it uses for short time ranges. */
const queries: readonly Query[] = built.flatMap(([name, dashboard]) =>
  contentPanels(dashboard).flatMap(({ interval, targets = [], title }) =>
    targets.map((target) => {
      const minStep = target.interval ? secondsOf(target.interval) : ASSUMED_SCRAPE_INTERVAL;
      const rateInterval = Math.max((interval ? secondsOf(interval) : minStep) + minStep, 4 * minStep);
      return { expr: target.expr, place: `${name}: ${title}`, rateInterval };
    }),
  ),
);

/** One place for each combination of source and windows. A second window is the fallback of the first. */
function listWindows() {
  const rates = queries.flatMap(({ expr, place, rateInterval }) => {
    const found = [...expr.matchAll(/\brate\((\w+)(?:\{[^}]*\})?\[([^\]]+)\]/g)].map(
      ([, family = '', window = '']) => ({
        source: sourceOf(family),
        seconds: window === '$__rate_interval' ? rateInterval : secondsOf(window),
      }),
    );
    const fallback = isQuickRate(expr) ? found.slice(-1).map(({ seconds }) => seconds) : [];
    return found.flatMap(({ seconds, source }) =>
      source && seconds < DURATION / 2 ? [{ place, source, windows: [seconds, ...fallback] }] : [],
    );
  });
  return [...new Map(rates.map((rate) => [`${rate.source.name} ${rate.windows}`, rate])).values()];
}

/** Scraped values of a counter that increases by 1000 a second. */
function scrapedValues(scrapeInterval: number, minAge: number, cachePeriod = 0.001): string {
  const readPeriod = Math.ceil(minAge / scrapeInterval) * scrapeInterval;
  const lastBefore = (time: number, period: number) => Math.floor(time / period) * period;
  const valueAt = (time: number) => Math.round(1e6 + 1000 * lastBefore(lastBefore(time, readPeriod), cachePeriod));
  return Array.from({ length: DURATION / scrapeInterval + 1 }, (_, index) => valueAt(index * scrapeInterval)).join(' ');
}

/** Test for promtool: with the window of each rate, a steady load has no gaps and stays above 70 % of its peak. */
export function steadyLoad(): string {
  const rates = listWindows();
  const tests = SCRAPE_INTERVALS.map((scrapeInterval) => {
    const input_series = [...new Set(rates.map(({ source }) => source))].map(({ defaults, name }) => ({
      series: `${name}_total`,
      values: scrapedValues(scrapeInterval, secondsOf(defaults?.min_age ?? '5s'), cachePeriods[name]),
    }));
    const promql_expr_test = rates.map(({ place, source, windows }) => {
      // The steps of a graph are not aligned with the scrapes.
      const line = `(${windows.map((seconds) => `rate(${source.name}_total[${seconds}s])`).join(' or ')} or vector(0))[40m:7s]`;
      return {
        expr: `min_over_time(${line}) / max_over_time(${line}) >= bool 0.7 # ${place}, scraped every ${scrapeInterval} s`,
        eval_time: `${DURATION - 120}s`,
        exp_samples: [{ labels: '{}', value: 1 }],
      };
    });
    return { interval: `${scrapeInterval}s`, input_series, promql_expr_test };
  });
  return stringify({ tests }, { lineWidth: 0 });
}
