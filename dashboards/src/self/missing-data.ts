import { steps } from '../kit/colors.ts';
import { bars, graph } from '../kit/panels.ts';
import { orNoRow } from '../kit/query.ts';
import { scrapeSuccess } from '../kit/recordings.ts';
import { job } from '../kit/shared.ts';
import { table } from '../kit/table.ts';
import { selected } from './selectors.ts';
export const duplicateSeries = table({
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
    { field: 'target', title: 'Target', width: 220 },
    { field: 'collector', title: 'Collector' },
    { field: 'Value', title: 'Hidden', unit: 'short' },
  ],
});

export const successfulScrapes = graph({
  title: 'Successful scrapes',
  description: 'Share of successful scrapes of each rackwatch.',
  queries: {
    '{{instance}}, 3 minutes': scrapeSuccess('3m'),
    '{{instance}}, 15 minutes': scrapeSuccess('15m'),
  },
  unit: 'percentunit',
  max: 1,
});

export const droppedSeriesAndSamples = graph({
  title: 'Dropped series and samples',
  description: 'Series beyond `max_series`, and samples of native metrics that were dropped or changed.',
  queries: {
    '{{source}}/{{target}} left out': `max by (source, target) (rackwatch_series_left_out{${selected}})`,
    '{{member}} refused': `max by (member) (rackwatch_refused_samples{${selected}})`,
    '{{member}} impossible': `max by (member) (rackwatch_impossible_samples{${selected}})`,
    '{{member}} trimmed': `max by (member) (rackwatch_trimmed_samples{${selected}})`,
  },
  count: true,
  table: true,
});

export const errorsOfProcess = graph({
  title: 'Errors of the process',
  description:
    'Rejected configurations, failures to save the state, and failed insights. Unexpected errors and dropped log lines are counted per hour.',
  queries: {
    '{{instance}} refused its configuration': `1 - rackwatch_config_last_reload_successful{${job}}`,
    '{{instance}} cannot save its state': `1 - rackwatch_expectations_saved{${job}}`,
    'insight {{insight}} fails': `sum by (insight) (rackwatch_insight_success{${job}} == bool 0) > 0`,
    '{{instance}} errors': `increase(rackwatch_uncaught_errors_total{${job}}[1h])`,
    '{{instance}} log lines lost': `increase(rackwatch_log_lines_dropped_total{${job}}[1h])`,
  },
  count: true,
  table: true,
});

export const expectedButMissing = table({
  title: 'Expected but missing',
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
    { field: 'target', title: 'Target', width: 220 },
    { field: 'kind', title: 'Kind' },
    { field: 'name', title: 'Name' },
  ],
});

export const namesMatchedBetweenSources = bars({
  title: 'Names matched between sources',
  description: 'Share of objects that rackwatch can match between two sources.',
  queries: { '{{join}}': `min by (join) (rackwatch_join_coverage_ratio{${job}})` },
  unit: 'percentunit',
  decimals: 0,
  max: 1,
  thresholds: steps([0, 'warning'], [1, 'good']),
});
