import { updateFiles } from '../../tools/docs/generated-files.ts';
import { dashboards } from './index.ts';
import { renderUsedMetrics } from './used-metrics.ts';

const COMMAND = 'npm run dashboards';

const files = Object.entries(dashboards).map(
  ([name, dashboard]) => [`dashboards/${name}.json`, `${JSON.stringify(dashboard, null, 2)}\n`] as const,
);
updateFiles([...files, ['src/telemetry/used-metrics.ts', renderUsedMetrics(dashboards, COMMAND)]], COMMAND);
