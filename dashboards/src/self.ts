import { badAbove0, steps, upOrDown, warningAbove0 } from './kit/colors.ts';
import { defineDashboard } from './kit/dashboard.ts';
import { bars, graph, stat } from './kit/panels.ts';
import { highestSeries, ofCluster, orNone, orNoRow } from './kit/query.ts';
import { job, variable } from './kit/shared.ts';
import { table } from './kit/table.ts';
import { delivery } from './self-delivery.ts';

const selected = `${job}, source=~"$source"`;

export const self = defineDashboard({
  uid: 'rackwatch-self',
  title: 'rackwatch',
  next: 'cluster',
  description: 'Health of rackwatch itself: reachable targets, age of the data, resource usage.',
  variables: [
    { name: 'job', label: 'Job', values: 'label_values(rackwatch_build_info, job)', multi: true },
    variable('source', 'Source', 'rackwatch_target_up'),
  ],
  rows: [
    {
      title: 'Health',
      panels: [
        stat({
          title: 'Unreachable targets',
          description: 'Targets that did not respond to the last read.',
          queries: { targets: `sum(min by (source, target) (rackwatch_target_up{${selected}}) == bool 0)` },
          width: 6,
          thresholds: badAbove0,
        }),
        stat({
          title: 'Failing collectors',
          description: 'Collectors without data. The panel “Errors by code” shows the kinds of error.',
          queries: {
            collectors: `sum(min by (source, target, collector) (rackwatch_collector_success{${selected}}) == bool 0)`,
          },
          width: 6,
          thresholds: warningAbove0,
        }),
        stat({
          title: 'Oldest data',
          description: 'Age of the oldest exposed values. They are dropped after `stale_after`.',
          queries: { age: `max(rackwatch_snapshot_age_seconds{${selected}})` },
          unit: 's',
          width: 6,
          thresholds: steps([0, 'good'], [90, 'warning'], [170, 'bad']),
        }),
        stat({
          title: 'Exposed series',
          description: 'Number of series of all targets.',
          queries: { series: `sum(max by (source, target) (rackwatch_snapshot_series{${selected}}))` },
          width: 6,
        }),
      ],
    },
    {
      title: 'Targets',
      panels: [
        table({
          title: 'Targets',
          description: 'Age of the data and number of series of each target. Unreachable targets come first.',
          queries: [
            `min by (source, target) (rackwatch_target_up{${selected}})`,
            `max by (source, target) (rackwatch_snapshot_age_seconds{${selected}})`,
            `max by (source, target) (rackwatch_snapshot_series{${selected}})`,
          ],
          columns: [
            { field: 'source', title: 'Source' },
            { field: 'target', title: 'Target' },
            { field: 'Value #A', title: 'Reachable', mappings: upOrDown },
            { field: 'Value #B', title: 'Age', unit: 's', decimals: 0 },
            { field: 'Value #C', title: 'Series', unit: 'short' },
          ],
          sortBy: { title: 'Reachable' },
          width: 12,
          height: 9,
        }),
        graph({
          title: 'Errors by code',
          description: 'Failed collector runs per second, by error code.',
          queries: orNone(
            `sum by (source, code, instance) (rate(rackwatch_collector_errors_total{${selected}}[$__rate_interval])) > 0`,
            `rackwatch_collector_success{${selected}}`,
            'source',
            'code',
            'instance',
          ),
          unit: 'ops',
          width: 12,
          height: 9,
        }),
        table({
          title: 'Duplicate series',
          description: 'Collectors that returned several series with the same labels. Only one of them is exposed.',
          queries: [
            orNoRow(
              `max by (source, target, collector) (rackwatch_collector_repeated_series{${selected}}) > 0`,
              `rackwatch_collector_success{${selected}}`,
              'source',
            ),
          ],
          columns: [
            { field: 'source', title: 'Source' },
            { field: 'target', title: 'Target' },
            { field: 'collector', title: 'Collector' },
            { field: 'Value', title: 'Hidden', unit: 'short' },
          ],
          width: 12,
        }),
      ],
    },
    {
      title: 'Missing data',
      panels: [
        graph({
          title: 'Successful scrapes',
          description: 'Share of successful scrapes of each rackwatch.',
          queries: {
            '{{instance}}, 3 minutes': `instance:rackwatch_scrapes:success_ratio2m{${ofCluster}}`,
            '{{instance}}, 15 minutes': `instance:rackwatch_scrapes:success_ratio15m{${ofCluster}}`,
          },
          unit: 'percentunit',
          max: 1,
          width: 8,
        }),
        graph({
          title: 'Dropped series and samples',
          description: 'Series beyond `max_series`, and samples of native metrics that were dropped or changed.',
          queries: {
            '{{source}}/{{target}} left out': `max by (source, target) (rackwatch_series_left_out{${selected}})`,
            '{{member}} refused': `max by (member) (rackwatch_refused_samples{${selected}})`,
            '{{member}} impossible': `max by (member) (rackwatch_impossible_samples{${selected}})`,
            '{{member}} trimmed': `max by (member) (rackwatch_trimmed_samples{${selected}})`,
          },
          count: true,
          width: 8,
        }),
        graph({
          title: 'Errors of the process',
          description:
            'Rejected configurations, failures to save the state, and failed insights. Unexpected errors and dropped log lines are counted per hour.',
          queries: {
            '{{instance}} refused its configuration': `1 - rackwatch_config_last_reload_successful{${job}}`,
            '{{instance}} cannot save its state': `1 - rackwatch_expectations_saved{${job}}`,
            'insight {{insight}} fails': `sum by (insight) (rackwatch_insight_success{${job}} == bool 0) > 0`,
            '{{instance}} errors': `increase(rackwatch_faults_total{${job}}[1h])`,
            '{{instance}} log lines lost': `increase(rackwatch_log_lines_dropped_total{${job}}[1h])`,
          },
          count: true,
          width: 8,
        }),
        table({
          title: 'Missing things',
          description: 'Things that were present before or are configured, but are missing.',
          queries: [
            orNoRow(
              `max by (source, target, kind, name) (rackwatch_expected_missing{${selected}}) == 1`,
              `rackwatch_target_up{${selected}}`,
              'name',
            ),
          ],
          columns: [
            { field: 'source', title: 'Source' },
            { field: 'target', title: 'Target' },
            { field: 'kind', title: 'Kind' },
            { field: 'name', title: 'Name' },
          ],
          width: 16,
        }),
        bars({
          title: 'Names matched between sources',
          description: 'Share of objects that rackwatch can match between two sources.',
          queries: { '{{join}}': `min by (join) (rackwatch_join_coverage_ratio{${job}})` },
          unit: 'percentunit',
          decimals: 0,
          max: 1,
          thresholds: steps([0, 'warning'], [1, 'good']),
          width: 8,
        }),
      ],
    },
    delivery,
    {
      title: 'Durations',
      panels: [
        graph({
          title: 'Slowest collectors',
          description: 'The ten collectors with the highest peak duration in the selected time range.',
          queries: {
            '{{source}} {{target}} {{collector}}': highestSeries(
              10,
              `max by (source, target, collector) (rackwatch_collector_duration_seconds{${selected}})`,
              'source, target, collector',
              `max_over_time(rackwatch_collector_duration_seconds{${selected}}[$__range] @ end())`,
            ),
          },
          unit: 's',
          width: 12,
          table: true,
        }),
        graph({
          title: 'Insights',
          description: 'Duration of each insight, which is computed for every scrape.',
          queries: {
            '{{insight}}': `max by (insight) (rackwatch_insight_duration_seconds{${job}})`,
          },
          unit: 's',
          width: 12,
          table: true,
        }),
      ],
    },
    {
      title: 'Resources',
      panels: [
        graph({
          title: 'CPU',
          description: 'CPU usage of the process; 100 % is one core.',
          queries: {
            '{{instance}}': `rate(process_cpu_seconds_total{${job}}[$__rate_interval]) and on(instance, job) rackwatch_build_info{${job}}`,
          },
          unit: 'percentunit',
          width: 8,
        }),
        graph({
          title: 'Memory',
          description: 'Resident memory of the process.',
          queries: {
            '{{instance}}': `process_resident_memory_bytes{${job}} and on(instance, job) rackwatch_build_info{${job}}`,
          },
          unit: 'bytes',
          width: 8,
        }),
        graph({
          title: 'Response time',
          description: 'Mean response time of /metrics, including the time to read the targets.',
          queries: {
            '{{instance}}': `sum by (instance) (rate(rackwatch_http_request_duration_seconds_sum{${job}, route="/metrics"}[$__rate_interval])) / sum by (instance) (rate(rackwatch_http_request_duration_seconds_count{${job}, route="/metrics"}[$__rate_interval]))`,
          },
          unit: 's',
          width: 8,
        }),
      ],
    },
  ],
});
