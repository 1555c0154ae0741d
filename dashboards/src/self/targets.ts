import { badAbove0, steps, upOrDown, warningAbove0 } from '../kit/colors.ts';
import { graph, stat } from '../kit/panels.ts';
import { highestSeries, orNone } from '../kit/query.ts';
import { table } from '../kit/table.ts';
import { selected } from './selectors.ts';
export const unreachableTargets = stat({
  title: 'Unreachable targets',
  details: 'Targets',
  description: 'Targets that did not respond to the last read.',
  queries: { targets: `sum(min by (source, target) (rackwatch_target_up{${selected}}) == bool 0)` },
  thresholds: badAbove0,
});

export const failingCollectors = stat({
  title: 'Failing collectors',
  details: 'Errors by code',
  description: 'Collectors without data.',
  queries: {
    collectors: `sum(min by (source, target, collector) (rackwatch_collector_success{${selected}}) == bool 0)`,
  },
  thresholds: warningAbove0,
});

export const oldestData = stat({
  title: 'Oldest data',
  details: 'Targets',
  description: 'Age of the oldest exposed values. They are dropped after `stale_after`.',
  queries: { age: `max(rackwatch_snapshot_age_seconds{${selected}})` },
  unit: 's',
  decimals: 0,
  thresholds: steps([0, 'good'], [90, 'warning'], [170, 'bad']),
});

export const exposedSeries = stat({
  title: 'Exposed series',
  description: 'Number of series of all targets.',
  queries: { series: `sum(max by (source, target) (rackwatch_snapshot_series{${selected}}))` },
});

export const targets = table({
  title: 'Targets',
  description: 'Age of the data and number of series of each target. Unreachable targets come first.',
  queries: [
    `min by (source, target) (rackwatch_target_up{${selected}})`,
    `max by (source, target) (rackwatch_snapshot_age_seconds{${selected}})`,
    `max by (source, target) (rackwatch_snapshot_series{${selected}})`,
  ],
  columns: [
    { field: 'source', title: 'Source' },
    { field: 'target', title: 'Target', width: 220 },
    { field: 'Value #A', title: 'Reachable', mappings: upOrDown },
    { field: 'Value #B', title: 'Age', unit: 's', decimals: 0 },
    { field: 'Value #C', title: 'Series', unit: 'short' },
  ],
  sortBy: { title: 'Reachable' },
});

export const errorsByCode = graph({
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
});

export const slowestCollectors = graph({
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
  table: true,
});
