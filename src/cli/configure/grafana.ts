import { join } from 'node:path';
import { parse } from 'yaml';
import { isDashboardUsed } from '../../checks/framework/dashboard-sources.ts';
import { tryReadText } from '../../config/configured-file.ts';
import type { Config } from '../../config/schema.ts';
import type { Passwords } from '../create-logins.ts';
import { type ChecksumLocation, isUnedited, readChecksums } from './checksums.ts';
import { DATA_SOURCE_FILE } from './login-obstacles.ts';
import { type GridItem, openOverviewRows } from './overview-rows.ts';
import { listShipped, readShipped, toYamlFile } from './shipped.ts';
import type { Site } from './site.ts';
import type { GeneratedFile } from './written-files.ts';

interface Dashboard {
  readonly uid: string;
  readonly links: readonly object[];
  readonly panels: readonly GridItem[];
  readonly templating: { readonly list: readonly { readonly name: string }[] };
}

/** The dashboards for the sources, pages and runbooks of this rackwatch, and their provider for a Grafana of their own. */
export function renderGrafana(
  { sources }: Config,
  { url }: Site,
  location: ChecksumLocation,
): readonly GeneratedFile[] {
  const isWanted = (uid: string) => isDashboardUsed(uid, sources);
  const editedPaths = findEditedDashboards(location);
  const dashboards: GeneratedFile[] = [];
  for (const name of listShipped('dashboards', '.json')) {
    const dashboard = JSON.parse(readShipped(`dashboards/${name}`)) as Dashboard;
    if (!isWanted(dashboard.uid)) continue;
    const panels = name === 'overview.json' ? openOverviewRows(dashboard.panels, sources) : dashboard.panels;
    const text = JSON.stringify(withAddress({ ...dashboard, panels }, url), keepLinksTo(isWanted), 2);
    dashboards.push({ path: editedPaths.get(dashboard.uid) ?? `dashboards/${name}`, text: `${text}\n` });
  }
  const path = 'dashboards/provisioning/dashboards/rackwatch.yml';
  return [...dashboards, { path, text: toYamlFile(parse(readShipped(path))) }];
}

/**
 * The data source, and the passwords. They have a folder that only Grafana mounts, because one is that of people.
 * @param hasMount whether Grafana finds that folder
 */
export function renderGrafanaAccess({ metrics, person }: Passwords, hasMount: boolean): readonly GeneratedFile[] {
  const shipped = hasMount ? 'dashboards/provisioning/datasources-login/prometheus.yml' : DATA_SOURCE_FILE;
  return [
    { path: DATA_SOURCE_FILE, text: toYamlFile(parse(readShipped(shipped))) },
    { path: 'grafana/admin.password', text: person, isSecret: true },
    { path: 'grafana/metrics.password', text: metrics, isSecret: true },
  ];
}

function withAddress(dashboard: Dashboard, url: string): Dashboard {
  const list = dashboard.templating.list.map((variable) =>
    variable.name === 'runbooks' ? { ...variable, query: url } : variable,
  );
  const links = [...dashboard.links, { title: 'Pages of rackwatch', type: 'link', url: `${url}/`, targetBlank: true }];
  return { ...dashboard, links, templating: { ...dashboard.templating, list } };
}

/** A replacer for `JSON.stringify`, because the header, panels, series and columns each have a list of links. */
function keepLinksTo(isWanted: (uid: string) => boolean) {
  const isKept = (item: { readonly url?: string } | null) => {
    const uid = /^\/d\/([\w-]+)/.exec(item?.url ?? '')?.[1];
    return uid === undefined || isWanted(uid);
  };
  return (_key: string, value: unknown) => (Array.isArray(value) ? value.filter(isKept) : value);
}

/**
 * The paths of the written dashboards that the user has edited, by UID. Such a file keeps its name even if the shipped
 * one has another, because Grafana stops provisioning if two files have the same UID.
 */
function findEditedDashboards(location: ChecksumLocation): ReadonlyMap<string, string> {
  const paths = new Map<string, string>();
  for (const path of Object.keys(readChecksums(location))) {
    if (!isDashboard(path) || isUnedited(location, path)) continue;
    const uid = /"uid": *"(rackwatch-\w+)"/.exec(tryReadText(join(location.folder, path)).text ?? '')?.[1];
    if (uid !== undefined) paths.set(uid, path);
  }
  return paths;
}

export const listShippedUids = (): readonly string[] =>
  listShipped('dashboards', '.json').map((name) => (JSON.parse(readShipped(`dashboards/${name}`)) as Dashboard).uid);

export const isDashboard = (path: string): boolean => /^dashboards\/[\w-]+\.json$/.test(path);

/** A provider of the dashboards in a folder, for a Grafana that also serves others. */
export function grafanaAdditions(path: string): object {
  const shipped = parse(readShipped('dashboards/provisioning/dashboards/rackwatch.yml')) as { providers: object[] };
  return { ...shipped, providers: shipped.providers.map((provider) => ({ ...provider, options: { path } })) };
}
