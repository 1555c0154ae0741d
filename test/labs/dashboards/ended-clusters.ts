import { stringify } from 'yaml';
import { built, contentPanels, readQueryResult, substitute } from '../../dashboards/built.ts';

const MINUTES = 150;

/** Series of a cluster until a minute. Afterwards, scrapes fail or Prometheus no longer scrapes it. */
const seriesOfCluster = (name: string, endMinute: number, isStillScraped: boolean) => {
  const labels = `cluster="${name}",job="rackwatch"`;
  return [
    { series: `up{${labels}}`, values: `1x${endMinute} ${isStillScraped ? `0x${MINUTES - endMinute}` : 'stale'}` },
    { series: `rackwatch_build_info{${labels}}`, values: `1x${endMinute} stale` },
    ...['ok', 'unknown'].map((state) => ({
      series: `rackwatch_verdict{${labels},part="cluster",state="${state}"}`,
      values: `${state === 'ok' ? 1 : 0}x${endMinute} stale`,
    })),
  ];
};

/** Test for promtool: a removed cluster is listed for an hour, and an unreachable one as long as it is scraped. */
export function endedClusters(): string {
  const [, fleet] = built.find(([, { uid }]) => uid === 'rackwatch-fleet') ?? [];
  if (!fleet) throw new Error('no dashboard Fleet');
  const { definition = '' } = fleet.templating.list.find(({ name }) => name === 'cluster') ?? {};
  const exprOf = (title: string) => {
    const [target] = contentPanels(fleet).find((panel) => panel.title === title)?.targets ?? [];
    return substitute(target?.expr ?? '', { cluster: '.*', job: '.*' });
  };
  const sample = (value: number, name?: string) => ({ labels: name ? `{cluster="${name}"}` : '{}', value });
  const expectAtEnd = (expr: string, exp_samples: readonly object[]) => ({
    expr,
    eval_time: `${MINUTES}m`,
    exp_samples,
  });
  const test = {
    interval: '1m',
    input_series: [
      ...seriesOfCluster('healthy', MINUTES, false),
      ...seriesOfCluster('just-removed', MINUTES - 30, false),
      ...seriesOfCluster('removed', 30, false),
      ...seriesOfCluster('unreachable', 30, true),
    ],
    promql_expr_test: [
      expectAtEnd(
        readQueryResult(definition) ?? '',
        ['healthy', 'just-removed', 'unreachable'].map((name) => sample(1, name)),
      ),
      expectAtEnd(exprOf('Clusters'), [sample(3)]),
      expectAtEnd(exprOf('Unknown'), [sample(2)]),
    ],
  };
  return stringify({ evaluation_interval: '1m', tests: [test] }, { lineWidth: 0 });
}
