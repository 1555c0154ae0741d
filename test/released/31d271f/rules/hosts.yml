groups:
  - name: hosts
    rules:
      - record: host:node_zfs_zpool_state:not_online
        expr: max without (replica, job, state) (node_zfs_zpool_state{state!="online"}) or host:node_zfs_zpool_state:not_online and on (cluster, instance) max_over_time(up[5m]) > up
      - record: hosts:rackwatch_scrapes:lost
        expr: group by (cluster) (last_over_time({__name__=~"rackwatch_(build_info|target_up)"}[5m])) unless on (cluster) {__name__=~"rackwatch_(build_info|target_up)"}
      - record: hosts:rackwatch_scrapes:down
        expr: max by (cluster) (up{exporter="rackwatch"} or up{job="rackwatch"} or up and on (cluster, job, instance) last_over_time(rackwatch_build_info[1d])) == 0 unless on (cluster) (last_over_time(rackwatch_build_info[6m]) or last_over_time(hosts:rackwatch_scrapes:down[4m]))
      - record: rackwatch_scrapes:hosts_finding
        expr: max without (instance, replica, job) (max without (part, state) (rackwatch_finding{state!~"unknown|accepted"})) or rackwatch_scrapes:hosts_finding and on (cluster) hosts:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:hosts_finding[5m]) and on (cluster) hosts:rackwatch_scrapes:down
      - record: rackwatch_scrapes:hosts_accepted
        expr: max without (instance, replica, job) (rackwatch_alert_accepted_info) or rackwatch_scrapes:hosts_accepted and on (cluster) hosts:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:hosts_accepted[5m]) and on (cluster) hosts:rackwatch_scrapes:down
      - record: hosts:rackwatch_utc_offset_seconds:last
        expr: topk by (cluster) (1, max by (cluster, utc_offset) (rackwatch_utc_offset_seconds)) or on (cluster) hosts:rackwatch_utc_offset_seconds:last and on (cluster) up
      - record: rackwatch_scrapes:hosts_period
        expr: max without (instance, replica, job) ((rackwatch_alert_last_seen_timestamp_seconds{rule_file="hosts"} + clamp_max(idelta(rackwatch_alert_last_seen_timestamp_seconds{rule_file="hosts"}[5m]), 120) or rackwatch_alert_last_seen_timestamp_seconds{rule_file="hosts"}) + on (cluster) group_left (utc_offset) hosts:rackwatch_utc_offset_seconds:last) or rackwatch_scrapes:hosts_period and on (cluster) hosts:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:hosts_period[5m]) and on (cluster) hosts:rackwatch_scrapes:down
      - record: host:node_timex_sync_status:newest
        expr: max without (replica, job) (node_timex_sync_status) or host:node_timex_sync_status:newest and on (cluster, instance) max_over_time(up[5m]) > up
      - record: host:node_timex_maxerror_seconds:newest
        expr: max without (replica, job) (node_timex_maxerror_seconds) or host:node_timex_maxerror_seconds:newest and on (cluster, instance) max_over_time(up[5m]) > up
      - record: host:node_md_disks:missing
        expr: max without (replica, job) (node_md_disks_required - ignoring (state) node_md_disks{state="active"}) or host:node_md_disks:missing and on (cluster, instance) max_over_time(up[5m]) > up
      - record: host:node_filesystem_used:ratio
        expr: max without (replica, job) (1 - node_filesystem_avail_bytes{mountpoint=~"/|/var(/log|/lib|/lib/ceph|/snap|/snap/lxd|/snap/lxd/common)?|/var/(lib/lxd|lib/incus|snap/lxd/common/lxd)(/database)?", fstype!="tmpfs"} / (node_filesystem_size_bytes > 0)) or host:node_filesystem_used:ratio and on (cluster, instance) max_over_time(up[5m]) > up
      - alert: HostZfsPoolUnhealthy
        expr: (host:node_zfs_zpool_state:not_online == 1 or on (cluster, member, zpool) label_replace(rackwatch_scrapes:hosts_finding{check="HostZfsPoolUnhealthy"} == 1, "zpool", "$1", "name", "(.*) of .*")) unless on (cluster, member, zpool) rackwatch_scrapes:hosts_accepted{alert="HostZfsPoolUnhealthy"}
        for: 5m
        keep_firing_for: 5m
        labels:
          severity: warning
          component: hardware
      - alert: HostClockFree
        expr: host:node_timex_sync_status:newest == 0 unless host:node_timex_maxerror_seconds:newest < 16
        for: 15m
        keep_firing_for: 5m
        labels:
          severity: warning
          component: lxd
      - alert: HostArrayDegraded
        expr: (host:node_md_disks:missing > 0 or on (cluster, member, device) label_replace(rackwatch_scrapes:hosts_finding{check="HostArrayDegraded"} == 1, "device", "$1", "name", "(.*) of .*")) unless on (cluster, member, device) rackwatch_scrapes:hosts_accepted{alert="HostArrayDegraded"}
        for: 5m
        keep_firing_for: 5m
        labels:
          severity: warning
          component: hardware
      - alert: HostDiskNearlyFull
        expr: (host:node_filesystem_used:ratio > 0.9 or on (cluster, member, mountpoint) label_replace(rackwatch_scrapes:hosts_finding{check="HostDiskNearlyFull"} == 1, "mountpoint", "$1", "name", "(.*) of .*")) unless on (cluster, member, mountpoint) rackwatch_scrapes:hosts_accepted{alert="HostDiskNearlyFull"}
        for: 5m
        keep_firing_for: 5m
        labels:
          severity: warning
          component: lxd
      - alert: HostDiskReadOnly
        expr: rackwatch_scrapes:hosts_finding{check="HostDiskReadOnly"} == 1
        for: 5m
        keep_firing_for: 5m
        labels:
          severity: critical
          component: hardware
