import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { type MetricNames, metricNamesIn } from '../../checks/framework/metric-names.ts';

export interface ShippedPanel {
  readonly dashboard: string;
  readonly title: string;
  readonly metrics: MetricNames;
}

/** A panel in Grafana's JSON. Dashboards and collapsed rows also have this type, because they contain panels. */
interface Panel {
  readonly title?: string;
  readonly targets?: readonly { readonly expr?: string }[];
  readonly panels?: readonly Panel[];
}

const shippedFolder = fileURLToPath(new URL('../../../dashboards/', import.meta.url));

/** Empty if the program was installed without its dashboards. */
export function readShippedPanels(folder = shippedFolder): readonly ShippedPanel[] {
  if (!existsSync(folder)) return [];
  return readdirSync(folder)
    .filter((file) => file.endsWith('.json'))
    .flatMap((file) => {
      const { panels, title } = JSON.parse(readFileSync(join(folder, file), 'utf8')) as Panel & { title: string };
      const allPanels = (panels ?? []).flatMap((panel) => [panel, ...(panel.panels ?? [])]);
      const metricsOf = ({ targets = [] }: Panel) => metricNamesIn(targets.map(({ expr }) => expr).join('\n'));
      // Titles have a prefix: `rackwatch / Ceph`.
      const dashboard = title.replace(/^.* \/ /, '');
      return allPanels.map((panel) => ({ dashboard, title: panel.title ?? '', metrics: metricsOf(panel) }));
    });
}
