import { updateFiles } from '../../tools/docs/generated-files.ts';
import { dashboards } from './index.ts';
import { type DashboardName, titles } from './kit/links.ts';
import { renderUsedMetrics } from './used-metrics.ts';

const COMMAND = 'npm run dashboards';

const fileOf = (name: string) => `dashboards/${titles[name as DashboardName].toLowerCase().replaceAll(' ', '-')}.json`;

const files = Object.entries(dashboards).map(
  ([name, dashboard]) => [fileOf(name), `${JSON.stringify(dashboard, null, 2)}\n`] as const,
);
updateFiles([...files, ['src/telemetry/used-metrics.ts', renderUsedMetrics(dashboards, COMMAND)]], COMMAND);
