import type { Panel } from '@grafana/grafana-foundation-sdk/dashboard';

/** Link titles by dashboard name. The UID of a dashboard is `rackwatch-<name>`. */
const titles = {
  cluster: 'Cluster overview',
  server: 'Server',
  instances: 'All instances',
  instance: 'This instance',
  storage: 'Storage',
  ceph: 'Performance of Ceph',
  network: 'Network',
  switch: 'Switch',
  routing: 'Routing',
  dns: 'DNS',
  haproxy: 'Load balancers',
  hardware: 'Hardware',
  maintenance: 'Maintenance and redundancy over time',
  self: 'rackwatch itself',
} as const;
export type DashboardName = keyof typeof titles;

const BASE_PARAMETERS = '${datasource:queryparam}&${job:queryparam}&${__url_time_range}';
/** URL parameters that keep the data source, cluster, job and time range. */
export const LINK_PARAMETERS = BASE_PARAMETERS.replace('&', '&${cluster:queryparam}&');

/** A series links to the dashboard of the first entry whose labels are all in its legend. */
const linkRules: readonly (readonly [labels: readonly string[], dashboard: DashboardName, variables: string])[] = [
  [['project', 'name'], 'instance', 'var-project=${__field.labels.project}&var-name=${__field.labels.name}'],
  [['router'], 'routing', 'var-router=${__field.labels.router}'],
  [['switch'], 'switch', 'var-switch=${__field.labels.switch}'],
  [['member'], 'server', 'var-member=${__field.labels.member}'],
  [['device_class'], 'storage', 'var-device_class=${__field.labels.device_class}'],
  [['proxy'], 'haproxy', 'var-proxy=${__field.labels.proxy}'],
];

interface Link {
  readonly title: string;
  readonly url: string;
}

function linkOf(legends: readonly string[], next: DashboardName): Link {
  const hasLabel = (label: string) => legends.every((legend) => legend.includes(`{{${label}}}`));
  if (hasLabel('cluster'))
    return {
      title: titles.cluster,
      url: `/d/rackwatch-cluster?var-cluster=\${__field.labels.cluster}&${BASE_PARAMETERS}`,
    };
  const [, dashboard, variables] = linkRules.find(([labels]) => labels.every(hasLabel)) ?? [];
  if (dashboard === undefined) return { title: titles[next], url: `/d/rackwatch-${next}?${LINK_PARAMETERS}` };
  return { title: titles[dashboard], url: `/d/rackwatch-${dashboard}?${variables}&${LINK_PARAMETERS}` };
}

/**
 * Adds a link to the values of a panel, unless its columns already have links. The link leads to the dashboard of the
 * object that the series describes, or to `next` if there is no such dashboard.
 */
export function withLinks(panel: Panel, next: DashboardName): Panel {
  const { defaults, overrides = [] } = panel.fieldConfig ?? {};
  if (overrides.some(({ properties }) => properties.some(({ id }) => id === 'links'))) return panel;
  const legends = (panel.targets ?? []).map(
    (target) => (target as { readonly legendFormat?: string }).legendFormat ?? '',
  );
  return { ...panel, fieldConfig: { defaults: { ...defaults, links: [linkOf(legends, next)] }, overrides } } as Panel;
}
