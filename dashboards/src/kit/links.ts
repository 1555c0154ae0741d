import { type DashboardLink, DashboardLinkType, type Panel } from '@grafana/grafana-foundation-sdk/dashboard';

/** Titles in the order of the menu. The UID of a dashboard is `rackwatch-<name>`. */
export const titles = {
  overview: 'Overview',
  cluster: 'Cluster',
  server: 'Server',
  hardware: 'Hardware',
  instances: 'Instances',
  instance: 'Instance',
  storage: 'Storage',
  ceph: 'Ceph I/O',
  network: 'Network',
  switch: 'Switch',
  routing: 'Routing',
  dns: 'DNS',
  haproxy: 'HAProxy',
  probes: 'Probes',
  maintenance: 'Maintenance',
  fleet: 'Fleet',
  self: 'Exporter',
} as const;
export type DashboardName = keyof typeof titles;

export interface Link {
  readonly title: string;
  readonly url: string;
}

const keep = (variables: readonly string[]): string[] => variables.map((name) => `\${${name}:queryparam}`);
const urlOf = (dashboard: DashboardName, parameters: readonly string[]) =>
  `/d/rackwatch-${dashboard}?${parameters.join('&')}`;

/** Links to a dashboard with these values of its variables, and keeps the data source, cluster, job and time range. */
export function linkTo(dashboard: DashboardName, values: Readonly<Record<string, string>> = {}): Link {
  const given = Object.entries(values).map(([name, value]) => `var-${name}=${value}`);
  const kept = ['datasource', 'cluster', 'job'].filter((name) => !(name in values));
  return { title: titles[dashboard], url: urlOf(dashboard, [...given, ...keep(kept), '${__url_time_range}']) };
}

/** Opens one panel of the current dashboard, also if its row is collapsed, and keeps the variables. */
export const linkToPanel = (
  dashboard: DashboardName,
  { id, title }: { readonly id: number; readonly title: string },
  variables: readonly string[],
): Link => ({ title, url: urlOf(dashboard, [`viewPanel=${id}`, ...keep(variables), '${__url_time_range}']) });

/**
 * A button for each other dashboard, except Instance, which needs a name. Grafana's own list of dashboards passes all variables or none, and the value "All"
 * of `member` would leave the dashboard of one server empty. For the same reason, Fleet does not pass `cluster`.
 */
export const menuOf = (current: DashboardName): DashboardLink[] =>
  (Object.keys(titles) as DashboardName[])
    .filter((name) => name !== current && name !== 'instance')
    .map((name) => ({
      title: titles[name],
      type: DashboardLinkType.Link,
      url: urlOf(name, keep(['datasource', ...([current, name].includes('fleet') ? [] : ['cluster']), 'job'])),
      icon: '',
      tooltip: '',
      tags: [],
      asDropdown: false,
      targetBlank: false,
      includeVars: false,
      keepTime: true,
    }));

/** A series links to the dashboard of the first entry whose labels are all in its legend. */
const dashboardsByLabels: readonly (readonly [labels: readonly string[], dashboard: DashboardName])[] = [
  [['cluster'], 'overview'],
  [['project', 'name'], 'instance'],
  [['router'], 'routing'],
  [['switch'], 'switch'],
  [['member'], 'server'],
  [['device_class'], 'storage'],
  [['proxy'], 'haproxy'],
];

/** The link from a series to the dashboard of the thing that it describes. Absent if the legends name no such thing. */
export function linkOfSeries({ targets = [] }: Panel): Link | undefined {
  const legends = targets.map((target) => (target as { readonly legendFormat?: string }).legendFormat ?? '');
  const hasLabel = (label: string) => legends.every((legend) => legend.includes(`{{${label}}}`));
  const [labels, dashboard] = dashboardsByLabels.find(([names]) => names.every(hasLabel)) ?? [];
  if (!labels || !dashboard) return undefined;
  return linkTo(dashboard, Object.fromEntries(labels.map((label) => [label, `\${__field.labels.${label}}`])));
}
