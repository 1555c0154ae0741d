import { steps, texts } from '../kit/colors.ts';
import type { Row } from '../kit/dashboard.ts';
import { graph, stat } from '../kit/panels.ts';
import { ofCluster } from '../kit/query.ts';
import { table } from '../kit/table.ts';

const host = `${ofCluster}, member="$member"`;
const fileSystems = `${host}, fstype!~"tmpfs|overlay|squashfs"`;

export const disksAndClock: Row = {
  title: 'Disks and clock',
  panels: [
    graph({
      title: 'File systems',
      description: "Usage of the host's file systems, from node_exporter. Daemons fail if their file system is full.",
      queries: {
        '{{mountpoint}}': `1 - max by (mountpoint) (node_filesystem_avail_bytes{${fileSystems}}) / max by (mountpoint) (node_filesystem_size_bytes{${fileSystems}})`,
      },
      unit: 'percentunit',
      max: 1,
      thresholds: steps([0, 'good'], [0.8, 'warning'], [0.9, 'bad']),
      table: true,
      width: 10,
      needs: 'node_exporter on this member',
    }),
    table({
      title: 'Software RAID',
      description: 'Required and available disks of each array. An array with fewer disks than required is degraded.',
      queries: [
        `max by (device) (node_md_disks_required{${host}})`,
        `max by (device) (node_md_disks{${host}, state="active"})`,
      ],
      columns: [
        { field: 'device', title: 'Array' },
        { field: 'Value #A', title: 'Required' },
        { field: 'Value #B', title: 'Available' },
      ],
      width: 6,
    }),
    graph({
      title: 'Clock',
      description: 'Maximum error of the clock as estimated by the kernel. It increases without a time server.',
      queries: { error: `max(node_timex_maxerror_seconds{${host}})` },
      unit: 's',
      width: 5,
      needs: 'node_exporter on this member',
    }),
    stat({
      title: 'Clock flag of the kernel',
      description:
        'Set while the clock is synchronised. chrony only sets the flag with `rtcsync`. Without that option, use the panel “Clock”.',
      queries: { flag: `max(node_timex_sync_status{${host}})` },
      width: 3,
      height: 8,
      mappings: texts({ value: 1, text: '✓ set', color: 'good' }, { value: 0, text: 'not set', color: 'unknown' }),
    }),
  ],
};
