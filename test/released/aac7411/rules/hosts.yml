groups:
  - name: hosts
    rules:
      - record: host:node_filesystem_used:ratio
        expr: max without (replica, job) (1 - node_filesystem_avail_bytes{mountpoint=~"/|/var(/log|/lib|/lib/ceph)?", fstype!="tmpfs"} / (node_filesystem_size_bytes > 0)) or host:node_filesystem_used:ratio and on (cluster, instance) max_over_time(up[5m]) > up
      - record: host:node_timex_sync_status:newest
        expr: max without (replica, job) (node_timex_sync_status) or host:node_timex_sync_status:newest and on (cluster, instance) max_over_time(up[5m]) > up
      - record: host:node_timex_maxerror_seconds:newest
        expr: max without (replica, job) (node_timex_maxerror_seconds) or host:node_timex_maxerror_seconds:newest and on (cluster, instance) max_over_time(up[5m]) > up
      - record: host:node_md_disks:missing
        expr: max without (replica, job) (node_md_disks_required - ignoring (state) node_md_disks{state="active"}) or host:node_md_disks:missing and on (cluster, instance) max_over_time(up[5m]) > up
      - alert: HostDiskNearlyFull
        expr: host:node_filesystem_used:ratio > 0.9
        for: 5m
        keep_firing_for: 5m
        labels:
          severity: warning
          component: lxd
      - alert: HostClockFree
        expr: host:node_timex_sync_status:newest == 0 unless host:node_timex_maxerror_seconds:newest < 16
        for: 15m
        keep_firing_for: 5m
        labels:
          severity: warning
          component: lxd
      - alert: HostArrayDegraded
        expr: host:node_md_disks:missing > 0
        for: 5m
        keep_firing_for: 5m
        labels:
          severity: warning
          component: hardware
