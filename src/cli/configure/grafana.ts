import { parse } from 'yaml';
import type { Config } from '../../config/schema.ts';
import { type GridItem, openOverviewRows } from './overview-rows.ts';
import { listShipped, readShipped, toYamlFile } from './shipped.ts';
import type { Site } from './site.ts';
import type { GeneratedFile } from './written-files.ts';

interface Dashboard {
  readonly links: readonly object[];
  readonly panels: readonly GridItem[];
  readonly templating: { readonly list: readonly { readonly name: string }[] };
}

/** The dashboards for the sources, pages and runbooks of this rackwatch, and the provisioning of a Grafana of their own. */
export function renderGrafana({ sources }: Config, { url }: Site): readonly GeneratedFile[] {
  const dashboards = listShipped('dashboards', '.json').map((name) => {
    const dashboard = JSON.parse(readShipped(`dashboards/${name}`)) as Dashboard;
    const list = dashboard.templating.list.map((variable) =>
      variable.name === 'runbooks' ? { ...variable, query: url } : variable,
    );
    const links = [
      ...dashboard.links,
      { title: 'Pages of rackwatch', type: 'link', url: `${url}/`, targetBlank: true },
    ];
    const panels = name === 'overview.json' ? openOverviewRows(dashboard.panels, sources) : dashboard.panels;
    const text = JSON.stringify(
      { ...dashboard, links, panels, templating: { ...dashboard.templating, list } },
      null,
      2,
    );
    return { path: `dashboards/${name}`, text: `${text}\n` };
  });
  const provisioning = ['dashboards/rackwatch.yml', 'datasources/prometheus.yml'].map((name) => {
    const path = `dashboards/provisioning/${name}`;
    return { path, text: toYamlFile(parse(readShipped(path))) };
  });
  return [...dashboards, ...provisioning];
}

/** A provider of the dashboards in a folder, for a Grafana that also serves others. */
export function grafanaAdditions(path: string): object {
  const shipped = parse(readShipped('dashboards/provisioning/dashboards/rackwatch.yml')) as { providers: object[] };
  return { ...shipped, providers: shipped.providers.map((provider) => ({ ...provider, options: { path } })) };
}
