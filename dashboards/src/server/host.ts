import { steps, texts } from '../kit/colors.ts';
import { graph, stat } from '../kit/panels.ts';
import { table } from '../kit/table.ts';
import { host } from './selectors.ts';

const realFileSystems = `${host}, fstype!~"tmpfs|overlay|squashfs|erofs"`;

export const fileSystems = graph({
  title: 'File systems',
  description:
    "Usage of the host's file systems, from node_exporter. Daemons fail if their file system is full. A dataset of ZFS does not show how full its pool is.",
  queries: {
    '{{mountpoint}}': `1 - max by (mountpoint) (node_filesystem_avail_bytes{${realFileSystems}}) / max by (mountpoint) (node_filesystem_size_bytes{${realFileSystems}})`,
  },
  unit: 'percentunit',
  max: 1,
  thresholds: steps([0, 'good'], [0.8, 'warning'], [0.9, 'bad']),
  table: true,
  needs: 'node_exporter with the label member',
});

/** Devices such as LVM volumes, arrays and RBD images would count the same bytes again. node_exporter omits partitions. */
const diskRate = (direction: 'read' | 'written'): string =>
  `sum(max by (device) (rate(node_disk_${direction}_bytes_total{${host}, device=~"(sd|vd|xvd|nvme).+"}[$__rate_interval])))`;

export const disks = graph({
  title: 'Disks of the host',
  description: 'Bytes per second of the physical disks, from node_exporter or IncusOS.',
  queries: { read: diskRate('read'), written: diskRate('written') },
  unit: 'Bps',
  needs: 'node_exporter with the label member',
});

export const softwareRaid = table({
  title: 'Software RAID',
  needs: 'an array and node_exporter',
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
});

export const zfsPools = table({
  title: 'ZFS pools',
  needs: 'ZFS and node_exporter',
  description: 'State of each ZFS pool of the host. A pool that is not online has lost a disk, or serves no data.',
  queries: [`max by (zpool, state) (node_zfs_zpool_state{${host}} == 1)`],
  columns: [
    { field: 'zpool', title: 'Pool' },
    { field: 'state', title: 'State' },
  ],
});

export const clockError = graph({
  title: 'Clock error',
  description: 'Maximum error of the clock as estimated by the kernel. It increases without a time server.',
  queries: { error: `max(node_timex_maxerror_seconds{${host}})` },
  unit: 's',
  needs: 'node_exporter with the label member',
});

export const ntpSync = stat({
  title: 'NTP sync',
  needs: 'node_exporter',
  description:
    'Whether the kernel has marked the clock as synchronised. chrony only sets this flag with `rtcsync`. Without that option, use the panel “Clock error”.',
  queries: { flag: `max(node_timex_sync_status{${host}})` },
  mappings: texts({ value: 1, text: '✓ synced', color: 'good' }, { value: 0, text: 'not flagged', color: 'unknown' }),
});
