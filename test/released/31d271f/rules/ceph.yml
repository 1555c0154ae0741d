groups:
  - name: ceph
    rules:
      - record: ceph:rackwatch_scrapes:lost
        expr: group by (cluster) (last_over_time({__name__=~"rackwatch_(build_info|target_up)"}[5m])) unless on (cluster) {__name__=~"rackwatch_(build_info|target_up)"}
      - record: ceph:rackwatch_scrapes:down
        expr: max by (cluster) (up{exporter="rackwatch"} or up{job="rackwatch"} or up and on (cluster, job, instance) last_over_time(rackwatch_build_info[1d])) == 0 unless on (cluster) (last_over_time(rackwatch_build_info[6m]) or last_over_time(ceph:rackwatch_scrapes:down[4m]))
      - record: rackwatch_scrapes:ceph_quorum_state
        expr: max without (instance, replica, job) (rackwatch_ceph_quorum_state) or rackwatch_scrapes:ceph_quorum_state and on (cluster) ceph:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:ceph_quorum_state[5m]) and on (cluster) ceph:rackwatch_scrapes:down
      - record: rackwatch_scrapes:ceph_data_fresh
        expr: max without (instance, replica, job) (rackwatch_ceph_data_fresh) or rackwatch_scrapes:ceph_data_fresh and on (cluster) ceph:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:ceph_data_fresh[5m]) and on (cluster) ceph:rackwatch_scrapes:down
      - record: rackwatch_scrapes:ceph_monitors_reachable
        expr: max without (instance, replica, job) (rackwatch_ceph_mons_reachable) or rackwatch_scrapes:ceph_monitors_reachable and on (cluster) ceph:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:ceph_monitors_reachable[5m]) and on (cluster) ceph:rackwatch_scrapes:down
      - record: rackwatch_scrapes:ceph_mons_majority
        expr: max without (instance, replica, job) (rackwatch_ceph_mons_majority) or rackwatch_scrapes:ceph_mons_majority and on (cluster) ceph:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:ceph_mons_majority[5m]) and on (cluster) ceph:rackwatch_scrapes:down
      - record: rackwatch_scrapes:ceph_quorum_lost
        expr: max without (state) (rackwatch_scrapes:ceph_quorum_state{state="no"}) == 1 unless on (cluster) rackwatch_scrapes:ceph_data_fresh == 1 or (rackwatch_scrapes:ceph_monitors_reachable < rackwatch_scrapes:ceph_mons_majority) > 0 unless on (cluster) (rackwatch_scrapes:ceph_quorum_state or rackwatch_scrapes:ceph_data_fresh == 1)
      - record: ceph:rackwatch_scrapes:slow
        expr: min by (cluster) (count_over_time(up[5m30s]) and up offset 5m and on (cluster, job, instance) {__name__=~"rackwatch_(build_info|target_up)"}) < 5
      - record: rackwatch_scrapes:ceph_outage_effect
        expr: max without (instance, replica, job) (rackwatch_finding_cause_info{cause_check="ClusterSilent"}) or rackwatch_scrapes:ceph_outage_effect and on (cluster) ceph:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:ceph_outage_effect[5m]) and on (cluster) ceph:rackwatch_scrapes:down
      - record: rackwatch_scrapes:ceph_accepted
        expr: max without (instance, replica, job) (rackwatch_alert_accepted_info) or rackwatch_scrapes:ceph_accepted and on (cluster) ceph:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:ceph_accepted[5m]) and on (cluster) ceph:rackwatch_scrapes:down
      - record: ceph:rackwatch_utc_offset_seconds:last
        expr: topk by (cluster) (1, max by (cluster, utc_offset) (rackwatch_utc_offset_seconds)) or on (cluster) ceph:rackwatch_utc_offset_seconds:last and on (cluster) up
      - record: rackwatch_scrapes:ceph_period
        expr: max without (instance, replica, job) ((rackwatch_alert_last_seen_timestamp_seconds{rule_file="ceph"} + clamp_max(idelta(rackwatch_alert_last_seen_timestamp_seconds{rule_file="ceph"}[5m]), 120) or rackwatch_alert_last_seen_timestamp_seconds{rule_file="ceph"}) + on (cluster) group_left (utc_offset) ceph:rackwatch_utc_offset_seconds:last) or rackwatch_scrapes:ceph_period and on (cluster) ceph:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:ceph_period[5m]) and on (cluster) ceph:rackwatch_scrapes:down
      - record: rackwatch_scrapes:ceph_mon_in_quorum
        expr: max without (instance, replica, job) (rackwatch_ceph_mon_in_quorum) or rackwatch_scrapes:ceph_mon_in_quorum and on (cluster) ceph:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:ceph_mon_in_quorum[5m]) and on (cluster) ceph:rackwatch_scrapes:down
      - record: rackwatch_scrapes:ceph_mon_reachable
        expr: max without (instance, replica, job) (rackwatch_ceph_mon_reachable) or rackwatch_scrapes:ceph_mon_reachable and on (cluster) ceph:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:ceph_mon_reachable[5m]) and on (cluster) ceph:rackwatch_scrapes:down
      - record: rackwatch_scrapes:ceph_filesystem_ranks
        expr: max without (instance, replica, job) (rackwatch_ceph_filesystem_ranks) or rackwatch_scrapes:ceph_filesystem_ranks and on (cluster) ceph:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:ceph_filesystem_ranks[5m]) and on (cluster) ceph:rackwatch_scrapes:down
      - record: rackwatch_scrapes:ceph_finding
        expr: max without (instance, replica, job) (max without (part, state) (rackwatch_finding{state!~"unknown|accepted"})) or rackwatch_scrapes:ceph_finding and on (cluster) ceph:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:ceph_finding[5m]) and on (cluster) ceph:rackwatch_scrapes:down
      - record: rackwatch_scrapes:ceph_health_check_active
        expr: max without (instance, replica, job) (rackwatch_ceph_health_check_active) or rackwatch_scrapes:ceph_health_check_active and on (cluster) ceph:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:ceph_health_check_active[5m]) and on (cluster) ceph:rackwatch_scrapes:down
      - record: rackwatch_scrapes:ceph_health_state
        expr: max without (instance, replica, job) (rackwatch_ceph_health_state) or rackwatch_scrapes:ceph_health_state and on (cluster) ceph:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:ceph_health_state[5m]) and on (cluster) ceph:rackwatch_scrapes:down
      - record: rackwatch_scrapes:ceph_health_warning
        expr: max without (level) (rackwatch_scrapes:ceph_health_check_active{level="warn", check!~"POOL_FULL|OSD_FULL|MDS_READ_ONLY"}) or max without (level) (rackwatch_scrapes:ceph_health_check_active{level="error", check=~"AUTH_EMERGENCY_CIPHERS.*|AUTH_INSECURE_.*(KEY|TICKETS).*"}) or label_replace(max without (state) (rackwatch_scrapes:ceph_health_state{state="warn"}) unless on (cluster) rackwatch_scrapes:ceph_health_check_active, "check", "HEALTH_WARN", "", "")
      - record: rackwatch_scrapes:ceph_health_warning_before
        expr: max without (alertname, alertstate, component, instance, job, maintenance, replica, severity) (ALERTS{alertname="CephHealthWarning", alertstate="firing"}) and on (cluster) (up{exporter="rackwatch"} or up{job="rackwatch"} or up and on (cluster, job, instance) last_over_time(rackwatch_build_info[1d])) == 0 unless on (cluster) {__name__=~"rackwatch_(build_info|target_up)"}
      - record: rackwatch_scrapes:ceph_pool_quota_bytes_used
        expr: max without (instance, replica, job) (rackwatch_ceph_pool_stored_bytes / rackwatch_ceph_pool_quota_bytes) or rackwatch_scrapes:ceph_pool_quota_bytes_used and on (cluster) ceph:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:ceph_pool_quota_bytes_used[5m]) and on (cluster) ceph:rackwatch_scrapes:down
      - record: rackwatch_scrapes:ceph_pool_quota_objects_used
        expr: max without (instance, replica, job) (rackwatch_ceph_pool_objects / rackwatch_ceph_pool_quota_objects) or rackwatch_scrapes:ceph_pool_quota_objects_used and on (cluster) ceph:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:ceph_pool_quota_objects_used[5m]) and on (cluster) ceph:rackwatch_scrapes:down
      - record: rackwatch_scrapes:ceph_writes_refused
        expr: max without (level) (rackwatch_scrapes:ceph_health_check_active{check=~"OSD_FULL|MDS_READ_ONLY"}) == 1 or max without (level) (rackwatch_scrapes:ceph_health_check_active{check="POOL_FULL"}) == 1 unless on (cluster) (rackwatch_scrapes:ceph_health_check_active{check="OSD_FULL"} unless on (cluster) (rackwatch_scrapes:ceph_pool_quota_bytes_used >= 1 or rackwatch_scrapes:ceph_pool_quota_objects_used >= 1))
      - record: rackwatch_scrapes:ceph_flag_set
        expr: max without (instance, replica, job) (rackwatch_ceph_flag_set) or rackwatch_scrapes:ceph_flag_set and on (cluster) ceph:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:ceph_flag_set[5m]) and on (cluster) ceph:rackwatch_scrapes:down
      - record: rackwatch_scrapes:ceph_operations
        expr: sum by (cluster) (increase(rackwatch_ceph_pool_operations_total[5m]))
      - record: rackwatch_scrapes:ceph_osd_up
        expr: max without (instance, replica, job) (rackwatch_ceph_osd_up) or rackwatch_scrapes:ceph_osd_up and on (cluster) ceph:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:ceph_osd_up[5m]) and on (cluster) ceph:rackwatch_scrapes:down
      - record: rackwatch_scrapes:ceph_osd_up_changes30m
        expr: max without (instance, replica, job) (changes(rackwatch_ceph_osd_up[30m]) and rackwatch_ceph_osd_up) or rackwatch_scrapes:ceph_osd_up_changes30m and on (cluster) ceph:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:ceph_osd_up_changes30m[5m]) and on (cluster) ceph:rackwatch_scrapes:down
      - record: rackwatch_scrapes:ceph_osd_used_ratio
        expr: max without (instance, replica, job) (rackwatch_ceph_osd_used_ratio) or rackwatch_scrapes:ceph_osd_used_ratio and on (cluster) ceph:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:ceph_osd_used_ratio[5m]) and on (cluster) ceph:rackwatch_scrapes:down
      - record: rackwatch_scrapes:ceph_full_ratio
        expr: max without (instance, replica, job) (rackwatch_ceph_full_ratio) or rackwatch_scrapes:ceph_full_ratio and on (cluster) ceph:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:ceph_full_ratio[5m]) and on (cluster) ceph:rackwatch_scrapes:down
      - record: rackwatch_scrapes:ceph_daemon_slow_ops
        expr: max without (instance, replica, job) (rackwatch_ceph_daemon_slow_ops) or rackwatch_scrapes:ceph_daemon_slow_ops and on (cluster) ceph:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:ceph_daemon_slow_ops[5m]) and on (cluster) ceph:rackwatch_scrapes:down
      - record: osd:rackwatch_ceph_latency_seconds:typical
        expr: |-
          label_replace(max without (instance, replica, job) (quantile_over_time(0.5, rackwatch_ceph_osd_commit_latency_seconds[4m])) > 0, "operation", "write", "", "") or max without (instance, replica, job) (
            rate(rackwatch_ceph_osd_operation_latency_seconds_sum{operation="read"}[4m30s])
            / (rate(rackwatch_ceph_osd_operation_latency_seconds_count{operation="read"}[4m30s]) > 0.1)
          )
      - record: rackwatch_scrapes:ceph_osd_latency
        expr: max without (instance, replica, job) (osd:rackwatch_ceph_latency_seconds:typical and on (cluster, osd) (rackwatch_ceph_osd_commit_latency_seconds or rackwatch_ceph_osd_operation_latency_seconds_count)) or rackwatch_scrapes:ceph_osd_latency and on (cluster) ceph:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:ceph_osd_latency[5m]) and on (cluster) ceph:rackwatch_scrapes:down
      - record: device_class:rackwatch_ceph_latency_seconds:typical
        expr: quantile by (cluster, device_class, operation) (0.5, rackwatch_scrapes:ceph_osd_latency) and count by (cluster, device_class, operation) (rackwatch_scrapes:ceph_osd_latency) > 2 or min by (cluster, device_class, operation) (rackwatch_scrapes:ceph_osd_latency)
      - record: rackwatch_scrapes:ceph_objects_unfound
        expr: max without (instance, replica, job) (rackwatch_ceph_objects_unfound) or rackwatch_scrapes:ceph_objects_unfound and on (cluster) ceph:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:ceph_objects_unfound[5m]) and on (cluster) ceph:rackwatch_scrapes:down
      - record: rackwatch_scrapes:ceph_pool_pgs
        expr: max without (instance, replica, job) (rackwatch_ceph_pool_pgs) or rackwatch_scrapes:ceph_pool_pgs and on (cluster) ceph:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:ceph_pool_pgs[5m]) and on (cluster) ceph:rackwatch_scrapes:down
      - record: rackwatch_scrapes:ceph_pool_pgs_state
        expr: max without (instance, replica, job) (rackwatch_ceph_pool_pgs_state) or rackwatch_scrapes:ceph_pool_pgs_state and on (cluster) ceph:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:ceph_pool_pgs_state[5m]) and on (cluster) ceph:rackwatch_scrapes:down
      - record: rackwatch_scrapes:ceph_pgs_inactive
        expr: max without (instance, replica, job) (rackwatch_ceph_pgs - ignoring (state) rackwatch_ceph_pgs_state{state="active"} or rackwatch_ceph_pgs unless ignoring (state) rackwatch_ceph_pgs_state{state="active"}) or rackwatch_scrapes:ceph_pgs_inactive and on (cluster) ceph:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:ceph_pgs_inactive[5m]) and on (cluster) ceph:rackwatch_scrapes:down
      - record: rackwatch_scrapes:ceph_pgs_inactive_before
        expr: max by (cluster, pool) (ALERTS{alertname="CephPgsInactive"}) and on (cluster) rackwatch_scrapes:ceph_monitors_reachable unless on (cluster) (rackwatch_scrapes:ceph_pool_pgs_state{state="active"} or rackwatch_scrapes:ceph_data_fresh == 1 unless on (cluster) rackwatch_scrapes:ceph_pgs_inactive > 0)
      - record: rackwatch_scrapes:ceph_pool_used_ratio
        expr: max without (instance, replica, job) (rackwatch_ceph_pool_used_ratio) or rackwatch_scrapes:ceph_pool_used_ratio and on (cluster) ceph:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:ceph_pool_used_ratio[5m]) and on (cluster) ceph:rackwatch_scrapes:down
      - alert: CephQuorumLost
        expr: (rackwatch_scrapes:ceph_quorum_lost unless on (cluster) ceph:rackwatch_scrapes:slow or rackwatch_scrapes:ceph_quorum_lost and rackwatch_scrapes:ceph_quorum_lost offset 1m) unless on (cluster) rackwatch_scrapes:ceph_outage_effect{check="CephQuorumLost"} unless on (cluster) rackwatch_scrapes:ceph_accepted{alert="CephQuorumLost"}
        for: 1m
        keep_firing_for: 12m
        labels:
          severity: critical
          component: ceph
      - alert: CephDataStale
        expr: (rackwatch_scrapes:ceph_data_fresh == 0) unless on (cluster) rackwatch_scrapes:ceph_accepted{alert="CephDataStale"}
        for: 5m
        keep_firing_for: 5m
        labels:
          severity: warning
          component: ceph
      - alert: CephMonitorDown
        expr: (rackwatch_scrapes:ceph_mon_in_quorum == 0 or rackwatch_scrapes:ceph_mon_reachable == 0 unless on (cluster) rackwatch_scrapes:ceph_mon_in_quorum) unless on (cluster, mon) rackwatch_scrapes:ceph_accepted{alert="CephMonitorDown"}
        for: 5m
        keep_firing_for: 5m
        labels:
          severity: warning
          component: ceph
          absent: "{{ $labels.member }}"
          scope: member
      - alert: CephFilesystemDown
        expr: (rackwatch_scrapes:ceph_filesystem_ranks == 0) unless on (cluster, filesystem) rackwatch_scrapes:ceph_accepted{alert="CephFilesystemDown"}
        for: 3m
        keep_firing_for: 7m
        labels:
          severity: critical
          component: ceph
      - alert: CephManagersConflict
        expr: rackwatch_scrapes:ceph_finding{check="CephManagersConflict"} == 1
        for: 10m
        keep_firing_for: 5m
        labels:
          severity: warning
          component: ceph
          absent: "{{ $labels.member }}"
          scope: member
      - alert: CephHealthError
        expr: (max without (level) (rackwatch_scrapes:ceph_health_check_active{level="error", check!~"AUTH_EMERGENCY_CIPHERS.*|AUTH_INSECURE_.*(KEY|TICKETS).*"}) == 1 or label_replace(max without (state) (rackwatch_scrapes:ceph_health_state{state="error"}) unless on (cluster) rackwatch_scrapes:ceph_health_check_active{level="error"}, "check", "HEALTH_ERR", "", "") == 1) unless on (cluster, check) rackwatch_scrapes:ceph_accepted{alert="CephHealthError"}
        for: 5m
        keep_firing_for: 5m
        labels:
          severity: critical
          component: ceph
      - alert: CephHealthWarning
        expr: (label_replace(rackwatch_scrapes:ceph_health_warning or rackwatch_scrapes:ceph_health_warning_before, "maintenance", "expected", "check", "MON_(DOWN|NETSPLIT)|MGR_DOWN|OSD_([A-Z_]+_)?DOWN|OSD_SLOW_PING_TIME_.*|PG_(AVAILABILITY|DEGRADED)|OBJECT_MISPLACED|TOO_FEW_OSDS|FS_(DEGRADED|WITH_FAILED_MDS)|MDS_(INSUFFICIENT_STANDBY|UP_LESS_THAN_MAX)|HOST_IN_MAINTENANCE|CEPHADM_.*|NVMEOF_GATEWAY_DOWN|(DEGRADED|RECOVERING)_STRETCH_MODE|OSD(MAP)?_FLAGS|UPGRADE_.*|HEALTH_WARN") == 1) unless on (cluster, check) rackwatch_scrapes:ceph_accepted{alert="CephHealthWarning"}
        for: 15m
        keep_firing_for: 1m
        labels:
          severity: warning
          component: ceph
      - alert: CephWritesRefused
        expr: (rackwatch_scrapes:ceph_writes_refused unless on (cluster) ceph:rackwatch_scrapes:slow or rackwatch_scrapes:ceph_writes_refused and rackwatch_scrapes:ceph_writes_refused offset 1m) unless on (cluster, check) rackwatch_scrapes:ceph_accepted{alert="CephWritesRefused"}
        for: 1m
        keep_firing_for: 7m
        labels:
          severity: critical
          component: ceph
      - alert: CephPaused
        expr: (max by (cluster) (rackwatch_scrapes:ceph_flag_set{flag=~"pause|pauserd|pausewr|full"}) == 1 or max by (cluster) (rackwatch_scrapes:ceph_health_check_active{check="OSDMAP_FLAGS"}) == 1 unless on (cluster) (rackwatch_scrapes:ceph_flag_set == 1 or rackwatch_scrapes:ceph_flag_set{flag="pauserd"}) and on (cluster) rackwatch_scrapes:ceph_operations == 0 and on (cluster) quantile_over_time(0.5, sum by (cluster) (rate(rackwatch_ceph_pool_operations_total[5m]))[1d:5m]) > 0) unless on (cluster) rackwatch_scrapes:ceph_accepted{alert="CephPaused"}
        for: 2m
        keep_firing_for: 5m
        labels:
          severity: critical
          component: ceph
      - alert: CephFlagLeftSet
        expr: (rackwatch_scrapes:ceph_flag_set{flag!~"noscrub|nodeep_scrub|nosnaptrim|notieragent|noautoscale|pause|pauserd|pausewr|full"} == 1) unless on (cluster, flag) rackwatch_scrapes:ceph_accepted{alert="CephFlagLeftSet"}
        for: 1h
        keep_firing_for: 5m
        labels:
          severity: warning
          component: ceph
          maintenance: expected
      - alert: CephScrubDisabled
        expr: rackwatch_scrapes:ceph_flag_set{flag=~"noscrub|nodeep_scrub"} == 1
        for: 1d
        keep_firing_for: 5m
        labels:
          severity: info
          component: ceph
      - alert: CephOsdDown
        expr: (rackwatch_scrapes:ceph_osd_up == 0) unless on (cluster, osd) rackwatch_scrapes:ceph_accepted{alert="CephOsdDown"}
        for: 5m
        keep_firing_for: 5m
        labels:
          severity: warning
          component: ceph
          absent: "{{ $labels.member }}"
          scope: member
      - alert: CephOsdFlapping
        expr: (rackwatch_scrapes:ceph_osd_up_changes30m >= 4) unless on (cluster, osd) rackwatch_scrapes:ceph_accepted{alert="CephOsdFlapping"}
        for: 1m
        keep_firing_for: 15m
        labels:
          severity: warning
          component: ceph
      - alert: CephOsdFull
        expr: (rackwatch_scrapes:ceph_osd_used_ratio > 0.9 or rackwatch_scrapes:ceph_osd_used_ratio > on (cluster) group_left () (max by (cluster) (rackwatch_scrapes:ceph_full_ratio{threshold="full"}) - 0.05)) unless on (cluster, osd) rackwatch_scrapes:ceph_accepted{alert="CephOsdFull"}
        for: 5m
        keep_firing_for: 7m
        labels:
          severity: critical
          component: ceph
      - alert: CephOsdNearlyFull
        expr: (rackwatch_scrapes:ceph_osd_used_ratio > 0.8 or rackwatch_scrapes:ceph_osd_used_ratio > on (cluster) group_left () max by (cluster) (rackwatch_scrapes:ceph_full_ratio{threshold="nearfull"})) unless on (cluster, osd) rackwatch_scrapes:ceph_accepted{alert="CephOsdNearlyFull"}
        for: 15m
        keep_firing_for: 5m
        labels:
          severity: warning
          component: ceph
      - alert: CephSlowOps
        expr: (rackwatch_scrapes:ceph_daemon_slow_ops > 0) unless on (cluster, daemon) rackwatch_scrapes:ceph_accepted{alert="CephSlowOps"}
        for: 5m
        keep_firing_for: 5m
        labels:
          severity: warning
          component: ceph
      - alert: CephOsdSlow
        expr: max without (operation) (rackwatch_scrapes:ceph_osd_latency > 0.01 and on (cluster, osd, operation) rackwatch_scrapes:ceph_osd_latency > on (cluster, device_class, operation) group_left () 5 * device_class:rackwatch_ceph_latency_seconds:typical)
        for: 5m
        keep_firing_for: 5m
        labels:
          severity: warning
          component: ceph
      - alert: CephWritesStalled
        expr: rackwatch_scrapes:ceph_finding{check="CephWritesStalled"} == 1
        for: 3m
        keep_firing_for: 5m
        labels:
          severity: critical
          component: ceph
      - alert: CephClientEvicted
        expr: rackwatch_scrapes:ceph_finding{check="CephClientEvicted"} == 1
        for: 2m
        keep_firing_for: 5m
        labels:
          severity: warning
          component: ceph
          absent: "{{ $labels.member }}"
          scope: member
      - alert: CephObjectsUnfound
        expr: (rackwatch_scrapes:ceph_objects_unfound > 0) unless on (cluster) rackwatch_scrapes:ceph_accepted{alert="CephObjectsUnfound"}
        for: 5m
        keep_firing_for: 7m
        labels:
          severity: critical
          component: ceph
      - alert: CephPgsInactive
        expr: (max without (check, member, thing, name) (label_replace(rackwatch_scrapes:ceph_finding{check="CephPgsInactive"}, "pool", "$1", "thing", "cephpool[.](.+)")) or rackwatch_scrapes:ceph_pool_pgs - max without (state) (rackwatch_scrapes:ceph_pool_pgs_state{state="active"}) > 0 or max without (state) (rackwatch_scrapes:ceph_pool_pgs_state{state="stale"}) > 0 or on (cluster, pool) rackwatch_scrapes:ceph_pgs_inactive_before or on (cluster) rackwatch_scrapes:ceph_pgs_inactive > 0) unless on (cluster, pool) rackwatch_scrapes:ceph_accepted{alert="CephPgsInactive"}
        for: 5m
        keep_firing_for: 7m
        labels:
          severity: critical
          component: ceph
      - alert: CephPgsInconsistent
        expr: (max without (state) (rackwatch_scrapes:ceph_pool_pgs_state{state="inconsistent"}) > 0) unless on (cluster, pool) rackwatch_scrapes:ceph_accepted{alert="CephPgsInconsistent"}
        for: 15m
        keep_firing_for: 5m
        labels:
          severity: warning
          component: ceph
      - alert: CephPoolNearQuota
        expr: (rackwatch_scrapes:ceph_pool_quota_bytes_used >= 0.9 or rackwatch_scrapes:ceph_pool_quota_objects_used >= 0.9) unless on (cluster, pool) rackwatch_scrapes:ceph_accepted{alert="CephPoolNearQuota"}
        for: 5m
        keep_firing_for: 5m
        labels:
          severity: warning
          component: ceph
      - alert: CephPoolFillingUp
        expr: rackwatch_scrapes:ceph_pool_used_ratio > 0.5 and predict_linear(max without (instance, replica, job) (rackwatch_ceph_pool_used_ratio)[3d:10m], 14 * 86400) > 0.85 and rackwatch_scrapes:ceph_pool_used_ratio + 14 * (rackwatch_scrapes:ceph_pool_used_ratio - min without (instance, replica, job) (min_over_time(rackwatch_ceph_pool_used_ratio[26h]))) > 0.85
        for: 2d
        keep_firing_for: 5m
        labels:
          severity: info
          component: ceph
