import {
  AnnotationQueryBuilder,
  ConstantVariableBuilder,
  type Dashboard,
  DashboardBuilder,
  DashboardCursorSync,
  DatasourceVariableBuilder,
  QueryVariableBuilder,
  TextBoxVariableBuilder,
  VariableRefresh,
  VariableSort,
} from '@grafana/grafana-foundation-sdk/dashboard';
import { panelsOf } from './grid.ts';
import type { Row } from './layout.ts';
import { type DashboardName, menuOf, tagsOf, titles } from './links.ts';
import { datasource, firingAlerts, ofCluster, withClusterName } from './query.ts';
import { job, type Variable } from './shared.ts';

interface DashboardOptions {
  /** Must not change, because links and alerts use it in the UID: `rackwatch-cluster`. */
  readonly name: DashboardName;
  readonly description: string;
  readonly variables: readonly Variable[];
  /** Variables into which the user types a value. */
  readonly inputs?: readonly { readonly name: string; readonly label: string; readonly value: string }[];
  readonly rows: readonly Row[];
  readonly from?: string;
  /** Allows several clusters and "All"; otherwise exactly one. */
  readonly allClusters?: boolean;
}

/** Default base URL of the runbooks in dashboards. Alertmanager has its own setting in `links.tmpl`. */
const RUNBOOKS = 'https://git.example.net/rackwatch/alerts';

/** In a longer range, a point of a graph covers more than a minute, and a burst loses its height. */
const DEFAULT_START = 'now-1h';

/** Without this value, Grafana selects the first data source in the alphabet. */
const DEFAULT_DATASOURCE = { text: 'default', value: 'default' };

export function defineDashboard(options: DashboardOptions): Dashboard {
  const { allClusters = false, description, from = DEFAULT_START, inputs = [], name, rows, variables } = options;
  const variableNames = ['datasource', 'cluster', 'job', ...[...variables, ...inputs].map((variable) => variable.name)];
  const panels = panelsOf({ name, rows, variables: variableNames });
  const hasRunbooks = JSON.stringify(panels).includes('${runbooks}');
  const builder = new DashboardBuilder(`rackwatch / ${titles[name]}`)
    .uid(`rackwatch-${name}`)
    .description(description)
    .tags(tagsOf(name))
    .editable()
    .tooltip(DashboardCursorSync.Crosshair)
    .time({ from, to: 'now' })
    .refresh('30s')
    .timezone('browser')
    .variables([
      new DatasourceVariableBuilder('datasource').label('Data source').type('prometheus').current(DEFAULT_DATASOURCE),
      allClusters ? allowAll(clusterVariable()) : clusterVariable(),
      jobVariable(allClusters),
      ...variables.map(createVariable),
      ...inputs.map(({ label, name: inputName, value }) =>
        new TextBoxVariableBuilder(inputName).label(label).defaultValue(value).current({ text: value, value }),
      ),
      ...(hasRunbooks ? [new ConstantVariableBuilder('runbooks').label('Runbooks').value(RUNBOOKS)] : []),
    ])
    .annotations(annotations());
  // The builder of links adds `placement`, which hides them in a menu of Grafana.
  return { ...builder.build(), links: menuOf(name), panels };
}

/**
 * Returns the last value of a series for a day if Prometheus still scrapes its cluster, and otherwise for an hour, so
 * that a renamed or removed cluster soon stops appearing as unreachable.
 */
export const ofKnownClusters = (series: string, up = 'up'): string =>
  `last_over_time(${series}[1h]) or last_over_time(${series}[1d]) and on(cluster, job) ${up}`;

/** Selects one cluster. Every value also selects the series without the label `cluster`. */
const clusterVariable = () =>
  createVariable({
    name: 'cluster',
    label: 'Cluster',
    values: `query_result(${withClusterName(`count by (cluster) (${ofKnownClusters('rackwatch_build_info')})`)})`,
    regex: '/cluster="([^"]+)"/',
    multi: false,
  });

/**
 * "All" stands for the jobs that scrape rackwatch, because the jobs for LXD and for other exporters have series with the
 * same names. The list of all clusters reads none of those, and must keep a cluster that was dark for the whole range.
 */
function jobVariable(allClusters: boolean): QueryVariableBuilder {
  const values = `label_values({__name__=~"rackwatch_(build_info|target_up)", ${ofCluster}}, job)`;
  const variable = createVariable({ name: 'job', label: 'Job', values, multi: false });
  return allClusters ? allowAll(variable) : allowSeveral(variable);
}

function createVariable({ label, multi, name, regex, values }: Variable): QueryVariableBuilder {
  const variable = new QueryVariableBuilder(name)
    .label(label)
    .datasource(datasource)
    .query({ query: values, refId: 'PrometheusVariableQueryEditor-VariableQuery' })
    .definition(values);
  if (regex !== undefined) variable.regex(regex);
  variable.refresh(VariableRefresh.OnTimeRangeChanged).sort(VariableSort.AlphabeticalAsc);
  return multi ? allowAll(variable) : variable;
}

/** The default is "All", which selects the listed values. */
const allowSeveral = (variable: QueryVariableBuilder): QueryVariableBuilder =>
  variable.multi(true).includeAll(true).current({ text: 'All', value: '$__all', selected: true });

/** Like `allowSeveral`, but "All" includes unlisted values, and series without the label. */
const allowAll = (variable: QueryVariableBuilder): QueryVariableBuilder => allowSeveral(variable).allValue('.*');

const annotation = (name: string, color: string, expr: string, text: string) =>
  new AnnotationQueryBuilder()
    .name(name)
    .datasource(datasource)
    .enable(true)
    .iconColor(color)
    .expr(expr)
    .step('60s')
    .titleFormat(name)
    .textFormat(text);

/** Outages come from rackwatch itself, so they have their titles, and need no rule files. */
function alertAnnotation(name: string, color: string, severity: string): AnnotationQueryBuilder {
  const outages = `max by (title) (rackwatch_outage_info{${job}, urgency="${severity}", until=""})`;
  const alerts = `max by (alertname, member) (${firingAlerts(`alertname!="Outage", severity="${severity}"`)})`;
  return annotation(
    name,
    color,
    `${outages} or label_join(${alerts}, "title", " ", "alertname", "member")`,
    '{{title}}',
  );
}

/** Grafana shades a graph once for each alert. Warnings are off at first, because they can last for days. */
const annotations = (): AnnotationQueryBuilder[] => [
  annotation('Maintenance', 'blue', `max by (member) (rackwatch_member_maintenance{${ofCluster}}) == 1`, '{{member}}'),
  alertAnnotation('Critical', 'red', 'critical'),
  alertAnnotation('Warnings', 'orange', 'warning').enable(false),
];
