import { steps, upOrDown, yesIsGood } from '../kit/colors.ts';
import { bars, graph } from '../kit/panels.ts';
import { job, memberColumn } from '../kit/shared.ts';
import { table } from '../kit/table.ts';
import { ofClass, ofPool, usedSteps } from './selectors.ts';

export const osds = table({
  title: 'OSDs',
  description:
    'State and usage of each OSD. An OSD that is “in” receives data. Usage and placement groups require metrics from managers, ceph-exporter or monitors; `rackwatch doctor` lists missing metrics.',
  queries: [
    `max by (osd, member, device_class) (rackwatch_ceph_osd_up{${ofClass}})`,
    `max by (osd, member, device_class) (rackwatch_ceph_osd_in{${ofClass}})`,
    `max by (osd, member, device_class) (rackwatch_ceph_osd_used_ratio{${ofClass}})`,
    `max by (osd, member, device_class) (rackwatch_ceph_osd_pgs{${ofClass}})`,
    `max by (osd, member, device_class) (rackwatch_ceph_osd_commit_latency_seconds{${ofClass}})`,
  ],
  columns: [
    { field: 'osd', title: 'OSD', width: 50 },
    memberColumn,
    { field: 'device_class', title: 'Class', width: 60 },
    { field: 'Value #A', title: 'Up', mappings: upOrDown },
    { field: 'Value #B', title: 'In', mappings: yesIsGood },
    { field: 'Value #C', title: 'Used', unit: 'percentunit', decimals: 0, thresholds: usedSteps },
    { field: 'Value #D', title: 'PGs' },
    { field: 'Value #E', title: 'Commit', unit: 's', decimals: 1 },
  ],
  sortBy: { title: 'Up' },
});

export const fileSystems = table({
  title: 'File systems',
  needs: 'CephFS',
  description: 'Number of active MDS ranks. A file system with 0 ranks is down.',
  queries: [`max by (filesystem) (rackwatch_ceph_filesystem_ranks{${job}})`],
  columns: [
    { field: 'filesystem', title: 'File system' },
    { field: 'Value', title: 'Ranks', thresholds: steps([0, 'bad'], [1, 'good']) },
  ],
});

export const versions = table({
  title: 'Versions',
  description: 'Number of daemons by version. Several versions mean that an upgrade is in progress or incomplete.',
  queries: [`sum by (version) (max by (kind, version) (rackwatch_ceph_daemons{${job}}))`],
  columns: [
    { field: 'version', title: 'Version', width: 740 },
    { field: 'Value', title: 'Daemons' },
  ],
  sortBy: { title: 'Daemons', descending: true },
});

const ofImage = `${ofPool}, name!=""`;
const perImage = (part: 'sum' | 'count') =>
  `max by (pool, image, project, name, operation) (rate(rackwatch_ceph_rbd_latency_seconds_${part}{${ofImage}}[5m]))`;

export const commitLatencyByOsd = graph({
  title: 'Commit latency by OSD',
  table: true,
  description: 'Time to commit a write to disk, as reported by the OSD. It often increases before a disk fails.',
  queries: {
    'osd.{{osd}} {{device_class}} {{member}}': `max by (osd, member, device_class) (rackwatch_ceph_osd_commit_latency_seconds{${ofClass}})`,
  },
  unit: 's',
});

export const topLatency = bars({
  title: 'Top instances by latency',
  description: 'Mean duration of RBD operations, for the ten slowest instances.',
  queries: { '{{project}}/{{name}} {{operation}}': `topk(10, ${perImage('sum')} / (${perImage('count')} > 0))` },
  unit: 's',
  needs: 'pools in rbd_stats_pools of Ceph',
});

export const topIops = bars({
  title: 'Top instances by IOPS',
  description: 'RBD operations per second, for the ten busiest instances.',
  queries: {
    '{{project}}/{{name}}': `topk(10, sum by (project, name) (max by (pool, image, project, name, operation) (rate(rackwatch_ceph_rbd_operations_total{${ofImage}}[5m]))))`,
  },
  unit: 'iops',
  needs: 'pools in rbd_stats_pools of Ceph',
});

export const iopsByPool = graph({
  title: 'IOPS by pool',
  description: 'Operations per second of clients by pool.',
  table: true,
  queries: {
    '{{pool}} {{operation}}': `max by (pool, operation) (rate(rackwatch_ceph_pool_operations_total{${ofPool}}[$__rate_interval]))`,
  },
  unit: 'iops',
});
