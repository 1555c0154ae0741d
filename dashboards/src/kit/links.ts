import { type DashboardLink, DashboardLinkType, type Panel } from '@grafana/grafana-foundation-sdk/dashboard';

/** Dashboards with a button in the header, in this order. */
const inHeader = {
  overview: 'Overview',
  instances: 'Instances',
  instance: 'Instance',
  server: 'Servers',
  hardware: 'Hardware',
  storage: 'Ceph',
  network: 'OVN and links',
  routing: 'BGP',
} as const;

/** The UID of a dashboard is `rackwatch-<name>`. */
export const titles = {
  ...inHeader,
  cluster: 'Cluster',
  dns: 'DNS',
  fleet: 'Fleet',
  haproxy: 'HAProxy',
  maintenance: 'Maintenance',
  probes: 'Probes',
  self: 'Exporter',
  switch: 'Switch',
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

/** Grafana fills a dropdown with the dashboards that have a tag. */
const DROPDOWN_TAG = 'rackwatch-more';

export const tagsOf = (name: DashboardName): string[] => ['rackwatch', ...(name in inHeader ? [] : [DROPDOWN_TAG])];

const plainLink = { icon: '', tooltip: '', tags: [], asDropdown: false, targetBlank: false, includeVars: false };

/**
 * The buttons and the dropdown of the header. A dropdown passes all variables or none, and the value "All" would leave a
 * dashboard empty that shows exactly one server, instance or cluster. Those for a server and an instance are therefore
 * buttons, and Fleet does not pass `cluster`.
 */
export function menuOf(current: DashboardName): DashboardLink[] {
  const isFleet = current === 'fleet';
  const kept = keep(['datasource', ...(isFleet ? [] : ['cluster']), 'job']);
  const buttons = (Object.keys(inHeader) as DashboardName[]).map((name) => ({
    title: titles[name],
    type: DashboardLinkType.Link,
    url: urlOf(name, kept),
  }));
  const dropdown = {
    title: 'More',
    type: DashboardLinkType.Dashboards,
    tags: [DROPDOWN_TAG],
    asDropdown: true,
    includeVars: !isFleet,
  };
  return [...buttons, dropdown].map((link) => ({ ...plainLink, ...link, keepTime: true }));
}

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
