import { updateFiles } from '../../tools/docs/generated-files.ts';
import { dashboards } from './index.ts';

const files = Object.entries(dashboards).map(
  ([name, dashboard]) => [`dashboards/${name}.json`, `${JSON.stringify(dashboard, null, 2)}\n`] as const,
);
updateFiles(files, 'npm run dashboards');
