import { stringify } from 'yaml';
import { dashboardOf, readQueryResult, substitute } from '../../dashboards/built.ts';

/** Test for promtool: panels only rely on the recordings if the rules were loaded during the whole time range. */
export function recordedVariable(): string {
  const { definition = '' } = dashboardOf('overview').templating.list.find(({ name }) => name === 'recorded') ?? {};
  const cases = [
    { cluster: 'always', recording: '_ 1x59', range: '6h', expected: 'yes' },
    { cluster: 'never', recording: '_x60', range: '6h', expected: '.*' },
    { cluster: 'late', recording: '_x30 1x30', range: '6h', expected: '.*' },
    { cluster: 'late-but-before-the-range', recording: '_x30 1x30', range: '15m', expected: 'yes' },
    { cluster: 'after-a-failed-scrape', recording: '1x29 stale 1x29', range: '6h', expected: 'yes' },
    { cluster: 'removed', recording: '1x30 stale', range: '6h', expected: '.*' },
  ];
  const input_series = cases.flatMap(({ cluster, recording }) => [
    { series: `rackwatch_member_reachable{cluster="${cluster}", member="a"}`, values: '1x60' },
    { series: `member:instances_memory_used:bytes{cluster="${cluster}", member="a"}`, values: recording },
  ]);
  const promql_expr_test = cases.map(({ cluster, expected, range }) => ({
    expr: substitute(readQueryResult(definition) ?? '', { cluster, job: '.*', __range: range }),
    eval_time: '60m',
    exp_samples: [{ labels: `{recorded="${expected}"}`, value: 1 }],
  }));
  return stringify({ tests: [{ interval: '1m', input_series, promql_expr_test }] }, { lineWidth: 0 });
}
