import { stringify } from 'yaml';
import { queryOf } from '../../dashboards/built.ts';

const MINUTES = 30;
/** The load changes at this second, between two scrapes. */
const CHANGE_AT = 907;

/** Grafana's values for the default range and data source, in a panel that is a quarter of the screen wide. */
const defaults = { __rate_interval: '60s', __range: '1h', project: 'p', name: 'web' };
const STEP = '15s';

const graphs = [
  { dashboard: 'instance', title: 'CPU', family: 'cpu_seconds_total', height: 1 },
  { dashboard: 'instance', title: 'Received', family: 'network_receive_bytes_total', height: 8 },
  { dashboard: 'instance', title: 'Disk written', family: 'disk_written_bytes_total', height: 1 },
  { dashboard: 'instances', title: 'CPU by project', family: 'cpu_seconds_total', height: 1 },
  { dashboard: 'overview', title: 'Top instances by CPU', family: 'cpu_seconds_total', height: 1 },
  { dashboard: 'overview', title: 'Top instances by traffic', family: 'network_receive_bytes_total', height: 8 },
  { dashboard: 'overview', title: 'Top instances by disk', family: 'disk_written_bytes_total', height: 1 },
] as const;

const families = [
  ...new Set(graphs.map(({ family }) => family)),
  'network_transmit_bytes_total',
  'disk_read_bytes_total',
];

/** The value of a counter at a second, or undefined while it does not exist. */
type Counter = (second: number) => number | undefined;

function seriesOf(interval: number, counters: Readonly<Record<string, Counter>>) {
  const seconds = Array.from({ length: (60 * MINUTES) / interval + 1 }, (_, index) => index * interval);
  return Object.entries(counters).flatMap(([member, valueAt]) =>
    families.map((family) => {
      const factor = graphs.some((graph) => graph.family === family) ? 1 : 0;
      const texts = seconds.map((second) => {
        const value = valueAt(second);
        if (value !== undefined) return factor * value;
        return valueAt(second - interval) === undefined ? '_' : 'stale';
      });
      return {
        series: `rackwatch_instance_${family}{project="p",name="web",member="${member}"}`,
        values: texts.join(' '),
      };
    }),
  );
}

/** @param conditionOf gets the line of a graph, scaled so that the real height is 1 */
const check = (
  interval: number,
  counters: Readonly<Record<string, Counter>>,
  conditionOf: (line: string) => string,
) => ({
  interval: `${interval}s`,
  input_series: seriesOf(interval, counters),
  promql_expr_test: graphs.map(({ dashboard, height, title }) => {
    const line = `(sum(${queryOf(dashboard, title, defaults)}) / ${height} or vector(0))`;
    return {
      expr: `${conditionOf(line)} # ${dashboard}: ${title}, scraped every ${interval} s`,
      eval_time: `${MINUTES}m`,
      exp_samples: [{ labels: '{}', value: 1 }],
    };
  }),
});

const isBetween = (low: number, high: number, window: string) => (line: string) =>
  `(min_over_time(${line}[${window}:${STEP}]) >= bool ${low}) * (max_over_time(${line}[${window}:${STEP}]) <= bool ${high})`;

const burst: Counter = (second) => Math.min(60, Math.max(0, second - CHANGE_AT));
const untilChange: Counter = (second) => (second < CHANGE_AT ? second : undefined);
const sinceChange: Counter = (second) => (second < CHANGE_AT ? undefined : second - CHANGE_AT);

/** Test for promtool: graphs of instances at different scrape intervals, with Grafana's default settings. */
export function changingLoad(): string {
  const tests = [
    check(15, { a: burst }, (line) => `max_over_time(${line}[20m:${STEP}]) >= bool 0.85`),
    ...[15, 30, 60, 120].map((interval) => check(interval, { a: (second) => second }, isBetween(0.95, 1.05, '20m'))),
    check(15, { a: untilChange, b: sinceChange }, isBetween(0.6, 1.2, '20m')),
    // Two minutes after the move.
    check(15, { a: untilChange, b: sinceChange }, isBetween(0.95, 1.05, '13m')),
    check(60, { a: untilChange, b: sinceChange }, isBetween(0.6, 1.2, '20m')),
    // One minute after the stop of the only instance.
    check(15, { a: untilChange }, isBetween(0, 0, '14m')),
  ];
  return stringify({ tests }, { lineWidth: 0 });
}
