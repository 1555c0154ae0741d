groups:
  - name: ceph-history
    interval: 4m
    rules:
      - record: pool:rackwatch_ceph_pool_used_ratio:predicted
        expr: predict_linear(max without (instance, replica, job) (rackwatch_ceph_pool_used_ratio)[3d:10m], 14 * 86400)
      - record: pool:rackwatch_ceph_pool_used_ratio:min26h
        expr: min without (instance, replica, job) (min_over_time(rackwatch_ceph_pool_used_ratio[26h]))
  - name: ceph
    rules:
      - record: ceph:rackwatch_alert:held
        expr: label_replace(rackwatch_alert{rule_file="ceph"} unless (rackwatch_alert{alert=~"CephQuorumLost|CephDataStale|CephMonitorDown"} and on (cluster, instance) instance:rackwatch_answers:cut_off), "alertname", "$1", "alert", "(.*)") or (ceph:rackwatch_alert:held and on (cluster, job, instance) last_over_time(rackwatch_replica_rank[5m]) or ceph:rackwatch_alert:held and on (cluster, alertname, check, daemon, filesystem, flag, mon, osd, pool, thing) ALERTS{alertstate="firing"}) and on (cluster, job, instance) up unless on (cluster, job, instance) rackwatch_replica_rank > 0 unless on (cluster, sources) rackwatch_replica_rank > 0
      - record: ceph:rackwatch_alert:ended
        expr: max without (instance, replica, job) (label_replace(rackwatch_alert_ended_info{rule_file="ceph"}, "alertname", "$1", "alert", "(.*)")) and on (cluster, alertname, check, daemon, filesystem, flag, mon, osd, pool, thing) ALERTS{alertstate="firing"} unless on (cluster, alertname, check, daemon, filesystem, flag, mon, osd, pool, thing) ceph:rackwatch_alert:held
      - record: ceph:rackwatch_alert:closing
        expr: (ceph:rackwatch_alert:ended unless ceph:rackwatch_alert:closing) or 0 * ceph:rackwatch_alert:ended
      - record: ceph:rackwatch_alert:merged
        expr: label_replace(max without (instance, replica, job, alert, rule_file, sources, explained_by, away) (ceph:rackwatch_alert:held) and on (cluster, alertname, check, daemon, filesystem, flag, mon, osd, pool, thing) ( ceph:rackwatch_alert:held{explained_by="maintenance"} or ceph:rackwatch_alert:held{explained_by="cause"} unless on (cluster, instance) instance:rackwatch_answers:cut_off or ceph:rackwatch_alert:held{explained_by!=""} and on (cluster, job, instance) (instance:rackwatch_replica_rank:speaker or rackwatch_outage_info and on (cluster, outage) ALERTS{alertname="Outage"}) or ceph:rackwatch_alert:held and on (cluster, away) member:rackwatch_alert:away ) unless on (cluster, alertname, check, daemon, filesystem, flag, mon, osd, pool, thing) ALERTS{alertstate="firing", explained=""}, "explained", "true", "", "") or ignoring (explained) max without (instance, replica, job, alert, rule_file, sources, explained_by, away) (ceph:rackwatch_alert:held) or last_over_time(ceph:rackwatch_alert:merged[2m30s]) and on (cluster, alertname, check, daemon, filesystem, flag, mon, osd, pool, thing) ceph:rackwatch_alert:closing == 1 and on (cluster, alertname, check, daemon, filesystem, flag, mon, osd, pool, thing, explained) ALERTS{alertstate="firing"}
      - record: ceph:rackwatch_utc_offset_seconds:last
        expr: topk by (cluster) (1, max by (cluster, utc_offset) (rackwatch_utc_offset_seconds)) or on (cluster) ceph:rackwatch_utc_offset_seconds:last and on (cluster) up
      - record: rackwatch_scrapes:ceph_period
        expr: max without (instance, replica, job) ((rackwatch_alert_last_seen_timestamp_seconds{rule_file="ceph"} + clamp_max(idelta(rackwatch_alert_last_seen_timestamp_seconds{rule_file="ceph"}[5m]), 120) or rackwatch_alert_last_seen_timestamp_seconds{rule_file="ceph"}) + on (cluster) group_left (utc_offset) ceph:rackwatch_utc_offset_seconds:last) or on (cluster, alert) rackwatch_scrapes:ceph_period and on (cluster, alert) (ceph:rackwatch_alert:held or ceph:rackwatch_alert:ended)
      - record: ceph:rackwatch_scrapes:lost
        expr: group by (cluster) (last_over_time({__name__=~"rackwatch_build_info|rackwatch_target_up"}[5m])) unless on (cluster) {__name__=~"rackwatch_build_info|rackwatch_target_up"}
      - record: ceph:rackwatch_scrapes:down
        expr: max by (cluster) (up{exporter="rackwatch"} or up{job="rackwatch"} or up and on (cluster, job, instance) instance:rackwatch_scrapes:success_ratio2m) == 0 unless on (cluster) (last_over_time(rackwatch_build_info[6m]) or last_over_time(ceph:rackwatch_scrapes:down[2m30s]))
      - record: rackwatch_scrapes:ceph_flag_set
        expr: max without (instance, replica, job) (rackwatch_ceph_flag_set) or rackwatch_scrapes:ceph_flag_set and on (cluster) ceph:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:ceph_flag_set[5m]) and on (cluster) ceph:rackwatch_scrapes:down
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
      - record: rackwatch_scrapes:ceph_pool_used_ratio
        expr: max without (instance, replica, job) (rackwatch_ceph_pool_used_ratio) or rackwatch_scrapes:ceph_pool_used_ratio and on (cluster) ceph:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:ceph_pool_used_ratio[5m]) and on (cluster) ceph:rackwatch_scrapes:down
      - alert: CephQuorumLost
        expr: ceph:rackwatch_alert:merged{alertname="CephQuorumLost"}
        for: 1m
        keep_firing_for: 3m
        labels:
          severity: critical
          component: ceph
      - alert: CephDataStale
        expr: ceph:rackwatch_alert:merged{alertname="CephDataStale"}
        for: 5m
        keep_firing_for: 3m
        labels:
          severity: warning
          component: ceph
      - alert: CephMonitorDown
        expr: ceph:rackwatch_alert:merged{alertname="CephMonitorDown"}
        for: 5m
        keep_firing_for: 3m
        labels:
          severity: warning
          component: ceph
          absent: "{{ $labels.member }}"
          scope: member
      - alert: CephFilesystemDown
        expr: ceph:rackwatch_alert:merged{alertname="CephFilesystemDown"}
        for: 3m
        keep_firing_for: 3m
        labels:
          severity: critical
          component: ceph
      - alert: CephManagersConflict
        expr: ceph:rackwatch_alert:merged{alertname="CephManagersConflict"}
        for: 10m
        keep_firing_for: 3m
        labels:
          severity: warning
          component: ceph
          absent: "{{ $labels.member }}"
          scope: member
      - alert: CephHealthError
        expr: ceph:rackwatch_alert:merged{alertname="CephHealthError"}
        for: 5m
        keep_firing_for: 3m
        labels:
          severity: critical
          component: ceph
      - alert: CephHealthWarning
        expr: ceph:rackwatch_alert:merged{alertname="CephHealthWarning"}
        for: 15m
        keep_firing_for: 3m
        labels:
          severity: warning
          component: ceph
      - alert: CephWritesRefused
        expr: ceph:rackwatch_alert:merged{alertname="CephWritesRefused"}
        for: 1m
        keep_firing_for: 3m
        labels:
          severity: critical
          component: ceph
      - alert: CephPaused
        expr: ceph:rackwatch_alert:merged{alertname="CephPaused"}
        for: 2m
        keep_firing_for: 3m
        labels:
          severity: critical
          component: ceph
      - alert: CephFlagLeftSet
        expr: ceph:rackwatch_alert:merged{alertname="CephFlagLeftSet"}
        for: 1h
        keep_firing_for: 3m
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
        expr: ceph:rackwatch_alert:merged{alertname="CephOsdDown"}
        for: 5m
        keep_firing_for: 3m
        labels:
          severity: warning
          component: ceph
          absent: "{{ $labels.member }}"
          scope: member
      - alert: CephOsdFlapping
        expr: ceph:rackwatch_alert:merged{alertname="CephOsdFlapping"}
        for: 1m
        keep_firing_for: 3m
        labels:
          severity: warning
          component: ceph
      - alert: CephOsdFull
        expr: ceph:rackwatch_alert:merged{alertname="CephOsdFull"}
        for: 5m
        keep_firing_for: 3m
        labels:
          severity: critical
          component: ceph
      - alert: CephOsdNearlyFull
        expr: ceph:rackwatch_alert:merged{alertname="CephOsdNearlyFull"}
        for: 15m
        keep_firing_for: 3m
        labels:
          severity: warning
          component: ceph
      - alert: CephSlowOps
        expr: ceph:rackwatch_alert:merged{alertname="CephSlowOps"}
        for: 5m
        keep_firing_for: 3m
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
        expr: ceph:rackwatch_alert:merged{alertname="CephWritesStalled"}
        for: 3m
        keep_firing_for: 3m
        labels:
          severity: critical
          component: ceph
      - alert: CephClientEvicted
        expr: ceph:rackwatch_alert:merged{alertname="CephClientEvicted"}
        for: 2m
        keep_firing_for: 3m
        labels:
          severity: warning
          component: ceph
          absent: "{{ $labels.member }}"
          scope: member
      - alert: CephObjectsUnfound
        expr: ceph:rackwatch_alert:merged{alertname="CephObjectsUnfound"}
        for: 5m
        keep_firing_for: 3m
        labels:
          severity: critical
          component: ceph
      - alert: CephPgsInactive
        expr: ceph:rackwatch_alert:merged{alertname="CephPgsInactive"}
        for: 5m
        keep_firing_for: 3m
        labels:
          severity: critical
          component: ceph
      - alert: CephPgsInconsistent
        expr: ceph:rackwatch_alert:merged{alertname="CephPgsInconsistent"}
        for: 15m
        keep_firing_for: 3m
        labels:
          severity: warning
          component: ceph
      - alert: CephPoolNearQuota
        expr: ceph:rackwatch_alert:merged{alertname="CephPoolNearQuota"}
        for: 5m
        keep_firing_for: 3m
        labels:
          severity: warning
          component: ceph
      - alert: CephPoolFillingUp
        expr: rackwatch_scrapes:ceph_pool_used_ratio > 0.5 and pool:rackwatch_ceph_pool_used_ratio:predicted > 0.85 and rackwatch_scrapes:ceph_pool_used_ratio + 14 * (rackwatch_scrapes:ceph_pool_used_ratio - pool:rackwatch_ceph_pool_used_ratio:min26h) > 0.85
        for: 2d
        keep_firing_for: 5m
        labels:
          severity: info
          component: ceph
      - alert: CephMonitorFlapping
        expr: ceph:rackwatch_alert:merged{alertname="CephMonitorFlapping"}
        for: 1m
        keep_firing_for: 3m
        labels:
          severity: warning
          component: ceph
  - name: storage
    rules:
      - record: device_class:rackwatch_ceph_osd_operation_latency_seconds:mean5m
        expr: sum by (cluster, device_class, operation) (max without (instance, replica, job) (rate(rackwatch_ceph_osd_operation_latency_seconds_sum[5m]))) / (sum by (cluster, device_class, operation) (max without (instance, replica, job) (rate(rackwatch_ceph_osd_operation_latency_seconds_count[5m]))) > 0)
      - record: device_class:rackwatch_ceph_osd_bluestore_commit_latency_seconds:mean5m
        expr: sum by (cluster, device_class) (max without (instance, replica, job) (rate(rackwatch_ceph_osd_bluestore_commit_latency_seconds_sum[5m]))) / (sum by (cluster, device_class) (max without (instance, replica, job) (rate(rackwatch_ceph_osd_bluestore_commit_latency_seconds_count[5m]))) > 0)
