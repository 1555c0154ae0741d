import { expect, test } from 'vitest';
import { buildCatalogue } from '../support/catalogue.ts';

const catalogue = buildCatalogue();

/**
 * Labels by which dashboards of others select, join and name series, by family: of LXD's official dashboard (19131) and
 * Incus' (19727) the variables and the panels for network, processor, memory and processes; of ceph-mixin the overviews
 * of OSDs, pools, RBD, monitors and the cluster. Their queries and other panels are not covered.
 */
const instanceFamilies = (server: 'lxd' | 'incus'): Readonly<Record<string, readonly string[]>> => ({
  'job project name': [
    `${server}_procs_total`,
    ...['MemTotal', 'MemFree', 'Cached', 'Swap'].map((name) => `${server}_memory_${name}_bytes`),
  ],
  'job project name mode': [`${server}_cpu_seconds_total`],
  'job project name device': [
    ...['receive', 'transmit'].flatMap((direction) =>
      ['bytes', 'packets', 'errs', 'drop'].map((name) => `${server}_network_${direction}_${name}_total`),
    ),
    ...['read_bytes', 'written_bytes', 'reads_completed', 'writes_completed'].map(
      (name) => `${server}_disk_${name}_total`,
    ),
    `${server}_filesystem_avail_bytes`,
    `${server}_filesystem_size_bytes`,
  ],
});

const cephFamilies: Readonly<Record<string, readonly string[]>> = {
  ceph_daemon: [
    ...['r', 'w'].flatMap((operation) => [
      `ceph_osd_op_${operation}`,
      `ceph_osd_op_${operation}_latency_sum`,
      `ceph_osd_op_${operation}_latency_count`,
    ]),
    'ceph_osd_op_r_out_bytes',
    'ceph_osd_op_w_in_bytes',
    'ceph_osd_apply_latency_ms',
    'ceph_osd_commit_latency_ms',
    'ceph_osd_numpg',
    'ceph_osd_up',
    'ceph_osd_in',
    'ceph_osd_weight',
    'ceph_osd_stat_bytes',
    'ceph_osd_stat_bytes_used',
    'ceph_mon_quorum_status',
  ],
  'ceph_daemon hostname device_class objectstore': ['ceph_osd_metadata'],
  'ceph_daemon hostname': ['ceph_mon_metadata', 'ceph_mgr_metadata', 'ceph_mds_metadata'],
  'pool_id name': ['ceph_pool_metadata'],
  pool_id: ['stored', 'stored_raw', 'max_avail', 'percent_used', 'objects', 'rd', 'wr', 'rd_bytes', 'wr_bytes'].map(
    (name) => `ceph_pool_${name}`,
  ),
  'pool image': ['read', 'write'].flatMap((operation) =>
    ['ops', 'bytes', 'latency_sum', 'latency_count'].map((name) => `ceph_rbd_${operation}_${name}`),
  ),
  // No recorded page of a manager has this family, because no check was raised.
  '': ['ceph_health_detail', 'ceph_health_status', 'ceph_cluster_total_bytes', 'ceph_cluster_total_used_bytes'],
};

test.each(
  [instanceFamilies('lxd'), instanceFamilies('incus'), cephFamilies].flatMap((familiesByLabels) =>
    Object.entries(familiesByLabels).flatMap(([labels, families]) => families.map((name) => [name, labels] as const)),
  ),
)('%s is exposed with the labels that select it: %s', (name, labels) => {
  const exposedLabels = catalogue.get(name);
  expect(exposedLabels).toBeDefined();
  expect(labels.split(' ').filter((label) => label !== '' && !exposedLabels?.has(label))).toEqual([]);
});
