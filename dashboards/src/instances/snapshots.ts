import { steps } from '../kit/colors.ts';
import { bars } from '../kit/panels.ts';
import { instanceColumn, projectColumn } from '../kit/shared.ts';
import { table } from '../kit/table.ts';
import { ofProject } from './selectors.ts';

const snapshotTimes = (kind: 'newest_snapshot' | 'snapshot_deadline') =>
  `max by (project, name, volume) ({__name__=~"(lxd|incus)_(instance|volume)_${kind}_timestamp_seconds", ${ofProject}})`;

export const snapshotsBySchedule = table({
  title: 'Snapshots by schedule',
  needs: 'a snapshot schedule',
  description:
    'Instances and custom volumes with a snapshot schedule. A snapshot is overdue after two intervals of the schedule without one. Recent changes then cannot be reverted.',
  queries: [
    `${snapshotTimes('snapshot_deadline')} - time()`,
    `time() - ${snapshotTimes('newest_snapshot')} and on(project, name, volume) ${snapshotTimes('snapshot_deadline')}`,
  ],
  columns: [
    projectColumn,
    instanceColumn,
    { field: 'volume', title: 'Volume' },
    { field: 'Value #B', title: 'Age of newest', unit: 's', decimals: 0 },
    {
      field: 'Value #A',
      title: 'Overdue in',
      unit: 's',
      decimals: 0,
      thresholds: steps([-1e9, 'bad'], [0, 'good']),
    },
  ],
  sortBy: { title: 'Overdue in' },
});

export const newestImageByProject = bars({
  title: 'Newest image by project',
  needs: 'images with automatic updates',
  description: 'Time since LXD or Incus last downloaded a new image. New instances have packages of at least this age.',
  queries: {
    '{{project}}': `time() - max by (project) ({__name__=~"(lxd|incus)_project_images_auto_updated_timestamp_seconds", ${ofProject}})`,
  },
  unit: 's',
  decimals: 0,
});
