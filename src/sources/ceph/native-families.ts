/**
 * Ceph metric families that are always exposed with the setting `families: core`. The list has the families that Ceph's
 * dashboards and alert rules use (ceph-mixin of 16.2.15), and related ones.
 */
export const coreFamilies: readonly string[] = [
  'ceph_health_status',
  'ceph_health_detail',
  'ceph_healthcheck_slow_ops',
  'ceph_daemon_health_metrics',
  'ceph_mon_metadata',
  'ceph_mon_quorum_status',
  'ceph_mgr_metadata',
  'ceph_mgr_status',
  'ceph_mgr_module_status',
  'ceph_mgr_module_can_run',
  'ceph_fs_metadata',
  'ceph_mds_metadata',
  'ceph_mds_inodes',
  'ceph_mds_server_handle_client_request',
  'ceph_mds_reply_latency_sum',
  'ceph_mds_reply_latency_count',
  'ceph_mds_sessions_sessions_open',
  'ceph_objecter_op_r',
  'ceph_objecter_op_w',
  'ceph_cluster_total_bytes',
  'ceph_cluster_total_used_bytes',
  'ceph_cluster_total_used_raw_bytes',
  'ceph_cluster_osd_blocklist_count',
  'ceph_num_objects_degraded',
  'ceph_num_objects_misplaced',
  'ceph_num_objects_unfound',
  'ceph_osd_metadata',
  'ceph_osd_up',
  'ceph_osd_in',
  'ceph_osd_weight',
  'ceph_osd_nearfull_ratio',
  'ceph_osd_full_ratio',
  'ceph_osd_numpg',
  'ceph_osd_stat_bytes',
  'ceph_osd_stat_bytes_used',
  'ceph_osd_apply_latency_ms',
  'ceph_osd_commit_latency_ms',
  'ceph_osd_op_r',
  'ceph_osd_op_r_out_bytes',
  'ceph_osd_op_r_latency_sum',
  'ceph_osd_op_r_latency_count',
  'ceph_osd_op_w',
  'ceph_osd_op_w_in_bytes',
  'ceph_osd_op_w_latency_sum',
  'ceph_osd_op_w_latency_count',
  'ceph_osd_op_rw',
  'ceph_osd_op_wip',
  'ceph_osd_recovery_ops',
  'ceph_osd_recovery_bytes',
  'ceph_bluestore_commit_lat_sum',
  'ceph_bluestore_commit_lat_count',
  'ceph_bluestore_txc_commit_lat_sum',
  'ceph_bluestore_txc_commit_lat_count',
  'ceph_bluestore_onode_hits',
  'ceph_bluestore_onode_misses',
  'ceph_bluefs_db_total_bytes',
  'ceph_bluefs_db_used_bytes',
  'ceph_bluefs_wal_total_bytes',
  'ceph_disk_occupation',
  'ceph_disk_occupation_human',
  'ceph_daemon_socket_up',
  'ceph_prometheus_collect_duration_seconds_count',
];

/** Prefixes of further families that `families: core` always exposes. */
export const corePrefixes: readonly string[] = ['ceph_osd_flag_'];

/**
 * Name prefixes of the performance counters (about 400 families). ceph-exporter and the managers of Ceph 16 expose
 * them. Managers of later releases only do so if they are configured to.
 */
export const counterPrefixes: readonly string[] = [
  ...['ceph_AsyncMessenger', 'ceph_bluefs_', 'ceph_bluestore_', 'ceph_cct_', 'ceph_dir_fetch_', 'ceph_finisher_'],
  ...[
    'ceph_mds_',
    'ceph_mon_',
    'ceph_objecter_',
    'ceph_osd_',
    'ceph_paxos_',
    'ceph_prioritycache',
    'ceph_purge_queue_',
  ],
  ...['ceph_rocksdb_', 'ceph_throttle_', 'ceph_trackedop_'],
];

const coreFamilySet = new Set(coreFamilies);

/**
 * Whether `families: core` exposes a family. Excludes only known performance counters, so that new families of later
 * releases are exposed. `max_series` limits their number.
 */
export const isCoreFamily = (family: string): boolean =>
  coreFamilySet.has(family) ||
  corePrefixes.some((prefix) => family.startsWith(prefix)) ||
  !counterPrefixes.some((prefix) => family.startsWith(prefix));

/** Families that a manager keeps exposing with old values after it has lost contact with the monitors. */
export const healthFamilies: ReadonlySet<string> = new Set([
  'ceph_health_status',
  'ceph_health_detail',
  'ceph_healthcheck_slow_ops',
  'ceph_daemon_health_metrics',
  'ceph_mon_quorum_status',
]);
