import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { type BuiltDashboard, contentPanels } from '../../dashboards/built.ts';
import { resolveVariables, runTarget } from '../../labs/dashboards/grafana.ts';
import { isAnnounced } from '../../released/upgrade-steps.ts';
import { buildCatalogue } from '../../support/catalogue.ts';
import type { BootedDebian } from './booted-debian.ts';

/** The dashboards of the installed package, as a Grafana would keep them. */
export function importDashboards({ hostPath }: BootedDebian): readonly BuiltDashboard[] {
  const folder = hostPath('/usr/share/rackwatch/dashboards');
  const files = readdirSync(folder).filter((file) => file.endsWith('.json'));
  return files.map((file) => JSON.parse(readFileSync(join(folder, file), 'utf8')));
}

const catalogue = buildCatalogue();

/** Whether a query reads a metric that is gone, as the changelog's upgrade steps say. */
function readsRemoved(expr: string): boolean {
  const names = expr.replaceAll('(lxd|incus)', 'lxd').match(/\w+_\w+/g) ?? [];
  return names.some((name) => isAnnounced(name) && !catalogue.has(name));
}

/** The queries of graphs that have a current value, except those that an upgrade may end. */
export async function listFilledGraphs(dashboards: readonly BuiltDashboard[], login = ''): Promise<readonly string[]> {
  const headers = { authorization: `Basic ${btoa(login)}` };
  const view = { url: 'http://127.0.0.1:9090', headers, end: Math.floor(Date.now() / 1000), range: 60 };
  const filled: string[] = [];
  for (const dashboard of dashboards) {
    // The variables of a source that isn't configured have no values.
    const values = await resolveVariables(view, dashboard, 'All').catch(() => undefined);
    if (!values) continue;
    for (const panel of contentPanels(dashboard).filter(({ type }) => type === 'timeseries'))
      for (const target of (panel.targets ?? []).filter(({ expr }) => !readsRemoved(expr))) {
        const { series } = await runTarget(view, panel, { ...target, range: false }, values);
        if (series.length > 0) filled.push(`${dashboard.uid}: ${panel.title} ${target.refId}`);
      }
  }
  return filled;
}
