import {
  AnnotationQueryBuilder,
  ConstantVariableBuilder,
  type Dashboard,
  DashboardBuilder,
  DashboardCursorSync,
  DashboardLinkBuilder,
  DashboardLinkType,
  DatasourceVariableBuilder,
  QueryVariableBuilder,
  RowBuilder,
  VariableRefresh,
  VariableSort,
} from '@grafana/grafana-foundation-sdk/dashboard';
import { type DashboardName, withLinks } from './links.ts';
import { panelId } from './panel-id.ts';
import type { SizedPanel } from './panels.ts';
import { datasource, firingAlerts, ofCluster } from './query.ts';

export interface Variable {
  readonly name: string;
  readonly label: string;
  /** `label_values(metric, label)`, with preceding variables as selectors. */
  readonly values: string;
  /** Extracts the value from each query result. */
  readonly regex?: string;
  /** Allows several values and "All"; otherwise exactly one. */
  readonly multi: boolean;
}

export interface Row {
  readonly title: string;
  readonly panels: readonly SizedPanel[];
}

interface DashboardOptions {
  /** Must not change, because links and alerts use it: `rackwatch-cluster`. */
  readonly uid: string;
  readonly title: string;
  readonly description: string;
  readonly variables: readonly Variable[];
  readonly rows: readonly Row[];
  /** Dashboard that a click on a value opens, unless the labels of the value or its panel select another one. */
  readonly next: DashboardName;
  readonly from?: string;
  /** Allows several clusters and "All"; otherwise exactly one. */
  readonly allClusters?: boolean;
  /** Whether panels link to runbooks: `${runbooks}/runbooks/Name.md`. */
  readonly runbooks?: boolean;
}

/** Default base URL of the runbooks in dashboards. Alertmanager has its own setting in `links.tmpl`. */
const RUNBOOKS = 'https://git.example.net/rackwatch/alerts';

const COLUMNS = 24;

/** Arranges the panels from left to right, numbers them, and adds the common properties. */
export function defineDashboard(options: DashboardOptions): Dashboard {
  const { allClusters = false, description, from = 'now-6h', runbooks = false, title, uid, variables } = options;
  const builder = new DashboardBuilder(`rackwatch / ${title}`)
    .uid(uid)
    .description(description)
    .tags(['rackwatch'])
    .editable()
    .tooltip(DashboardCursorSync.Crosshair)
    .time({ from, to: 'now' })
    .refresh('30s')
    .timezone('browser')
    .variables([
      new DatasourceVariableBuilder('datasource').label('Data source').type('prometheus'),
      allClusters ? allowAll(clusterVariable()) : clusterVariable(),
      ...variables.map(createVariable),
      ...(runbooks ? [new ConstantVariableBuilder('runbooks').label('Runbooks').value(RUNBOOKS)] : []),
    ])
    .annotations(annotations())
    .links([
      new DashboardLinkBuilder('rackwatch')
        .type(DashboardLinkType.Dashboards)
        .tags(['rackwatch'])
        .asDropdown(true)
        .includeVars(true)
        .keepTime(true),
    ]);
  addRows(builder, options);
  return builder.build();
}

function addRows(builder: DashboardBuilder, { next: defaultNext, rows, uid }: DashboardOptions): void {
  let y = 0;
  for (const [index, { panels, title }] of rows.entries()) {
    builder.withRow(new RowBuilder(title).id(index + 1).gridPos({ x: 0, y, w: COLUMNS, h: 1 }));
    y++;
    let x = 0;
    let lineHeight = 0;
    for (const { height, next: panelNext = defaultNext, panel, width } of panels) {
      // A shared panel must not link to the dashboard that it is on.
      const next = uid === `rackwatch-${panelNext}` ? defaultNext : panelNext;
      if (x + width > COLUMNS) {
        y += lineHeight;
        x = 0;
        lineHeight = 0;
      }
      const linked = withLinks(panel.build(), next);
      const positioned = { ...linked, id: panelId(linked.title ?? ''), gridPos: { x, y, w: width, h: height } };
      builder.withPanel({ build: () => positioned });
      x += width;
      lineHeight = Math.max(lineHeight, height);
    }
    y += lineHeight;
  }
}

/**
 * Returns the last value of a series for a day if Prometheus still scrapes its cluster, and otherwise for an hour, so
 * that a renamed or removed cluster soon stops appearing as unreachable.
 */
export const ofKnownClusters = (series: string, up = 'up'): string =>
  `last_over_time(${series}[1h]) or last_over_time(${series}[1d]) and on(cluster, job) ${up}`;

/** Selects one cluster. If series have no label `cluster`, the value is empty and selects all of them. */
const clusterVariable = () =>
  createVariable({
    name: 'cluster',
    label: 'Cluster',
    values: `query_result(count by (cluster) (${ofKnownClusters('rackwatch_build_info')}))`,
    regex: '/cluster="([^"]+)"/',
    multi: false,
  });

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

/** Allows several values. The default is "All", which includes series without the label. */
const allowAll = (variable: QueryVariableBuilder): QueryVariableBuilder =>
  variable.multi(true).includeAll(true).allValue('.*').current({ text: 'All', value: '$__all', selected: true });

/** Marks maintenance and new alerts in graphs. */
function annotations(): AnnotationQueryBuilder[] {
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
  return [
    annotation(
      'Maintenance',
      'blue',
      `max by (member) (rackwatch_member_maintenance{${ofCluster}}) == 1`,
      '{{member}}',
    ),
    annotation(
      'Alerts',
      'red',
      `max by (alertname, member) (${firingAlerts('severity=~"critical|warning"')})`,
      '{{alertname}} {{member}}',
    ),
  ];
}
