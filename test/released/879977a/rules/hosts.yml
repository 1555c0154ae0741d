groups:
  - name: hosts
    rules:
      - record: hosts:rackwatch_alert:held
        expr: label_replace(rackwatch_alert{rule_file="hosts"}, "alertname", "$1", "alert", "(.*)") or (hosts:rackwatch_alert:held and on (cluster, job, instance) last_over_time(rackwatch_replica_rank[5m]) or hosts:rackwatch_alert:held and on (cluster, alertname, device, member, mountpoint, thing, zpool) ALERTS{alertstate="firing"}) and on (cluster, job, instance) up unless on (cluster, job, instance) rackwatch_replica_rank > 0 unless on (cluster, sources) rackwatch_replica_rank > 0
      - record: hosts:rackwatch_alert:ended
        expr: max without (instance, replica, job) (label_replace(rackwatch_alert_ended_info{rule_file="hosts"}, "alertname", "$1", "alert", "(.*)")) and on (cluster, alertname, device, member, mountpoint, thing, zpool) ALERTS{alertstate="firing"} unless on (cluster, alertname, device, member, mountpoint, thing, zpool) hosts:rackwatch_alert:held
      - record: hosts:rackwatch_alert:closing
        expr: (hosts:rackwatch_alert:ended unless hosts:rackwatch_alert:closing) or 0 * hosts:rackwatch_alert:ended
      - record: hosts:rackwatch_alert:merged
        expr: label_replace(max without (instance, replica, job, alert, rule_file, sources, explained_by, away) (hosts:rackwatch_alert:held) and on (cluster, alertname, device, member, mountpoint, thing, zpool) ( hosts:rackwatch_alert:held{explained_by="maintenance"} or hosts:rackwatch_alert:held{explained_by="cause"} unless on (cluster, instance) instance:rackwatch_answers:cut_off or hosts:rackwatch_alert:held{explained_by!=""} and on (cluster, job, instance) (instance:rackwatch_replica_rank:speaker or rackwatch_outage_info and on (cluster, outage) ALERTS{alertname="Outage"}) or hosts:rackwatch_alert:held and on (cluster, away) member:rackwatch_alert:away ) unless on (cluster, alertname, device, member, mountpoint, thing, zpool) ALERTS{alertstate="firing", explained=""}, "explained", "true", "", "") or ignoring (explained) max without (instance, replica, job, alert, rule_file, sources, explained_by, away) (hosts:rackwatch_alert:held) or last_over_time(hosts:rackwatch_alert:merged[2m30s]) and on (cluster, alertname, device, member, mountpoint, thing, zpool) hosts:rackwatch_alert:closing == 1 and on (cluster, alertname, device, member, mountpoint, thing, zpool, explained) ALERTS{alertstate="firing"}
      - record: host:node_zfs_zpool_state:not_online
        expr: max without (replica, job, state) (node_zfs_zpool_state{state!="online"}) or host:node_zfs_zpool_state:not_online and on (cluster, instance) max_over_time(up[5m]) > up
      - record: hosts:rackwatch_scrapes:lost
        expr: group by (cluster) (last_over_time({__name__=~"rackwatch_build_info|rackwatch_target_up"}[5m])) unless on (cluster) {__name__=~"rackwatch_build_info|rackwatch_target_up"}
      - record: hosts:rackwatch_scrapes:down
        expr: max by (cluster) (up{exporter="rackwatch"} or up{job="rackwatch"} or up and on (cluster, job, instance) instance:rackwatch_scrapes:success_ratio2m) == 0 unless on (cluster) (last_over_time(rackwatch_build_info[6m]) or last_over_time(hosts:rackwatch_scrapes:down[2m30s]))
      - record: rackwatch_scrapes:hosts_accepted
        expr: max without (instance, replica, job) (rackwatch_alert_accepted_info) or rackwatch_scrapes:hosts_accepted and on (cluster) hosts:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:hosts_accepted[5m]) and on (cluster) hosts:rackwatch_scrapes:down
      - record: hosts:rackwatch_utc_offset_seconds:last
        expr: topk by (cluster) (1, max by (cluster, utc_offset) (rackwatch_utc_offset_seconds)) or on (cluster) hosts:rackwatch_utc_offset_seconds:last and on (cluster) up
      - record: rackwatch_scrapes:hosts_period
        expr: max without (instance, replica, job) ((rackwatch_alert_last_seen_timestamp_seconds{rule_file="hosts"} + clamp_max(idelta(rackwatch_alert_last_seen_timestamp_seconds{rule_file="hosts"}[5m]), 120) or rackwatch_alert_last_seen_timestamp_seconds{rule_file="hosts"}) + on (cluster) group_left (utc_offset) hosts:rackwatch_utc_offset_seconds:last) or on (cluster, alert) rackwatch_scrapes:hosts_period and on (cluster, alert) (hosts:rackwatch_alert:held or hosts:rackwatch_alert:ended)
      - record: host:node_timex_sync_status:newest
        expr: max without (replica, job) (node_timex_sync_status) or host:node_timex_sync_status:newest and on (cluster, instance) max_over_time(up[5m]) > up
      - record: host:node_timex_maxerror_seconds:newest
        expr: max without (replica, job) (node_timex_maxerror_seconds) or host:node_timex_maxerror_seconds:newest and on (cluster, instance) max_over_time(up[5m]) > up
      - record: host:node_md_disks:missing
        expr: max without (replica, job) (node_md_disks_required - ignoring (state) node_md_disks{state="active"}) or host:node_md_disks:missing and on (cluster, instance) max_over_time(up[5m]) > up
      - record: host:node_filesystem_used:ratio
        expr: max without (replica, job) (1 - node_filesystem_avail_bytes{mountpoint=~"/|/var(/log|/lib|/lib/ceph|/snap|/snap/lxd|/snap/lxd/common)?|/var/(lib/lxd|lib/incus|snap/lxd/common/lxd)(/database)?", fstype!="tmpfs"} / (node_filesystem_size_bytes > 0) unless node_filesystem_readonly == 1) or host:node_filesystem_used:ratio and on (cluster, instance) max_over_time(up[5m]) > up
      - record: hosts:rackwatch_alert_explained_info:speaker
        expr: (rackwatch_alert_explained_info{rule_file="hosts"} or hosts:rackwatch_alert_explained_info:speaker unless on (cluster, job, instance) rackwatch_replica_rank > 0) and on (cluster, job, instance) instance:rackwatch_replica_rank:speaker
      - alert: HostZfsPoolUnhealthy
        expr: ((host:node_zfs_zpool_state:not_online == 1) unless on (cluster, member, zpool) rackwatch_scrapes:hosts_accepted{alert="HostZfsPoolUnhealthy"}) * on (cluster, member, zpool) group_left (explained) topk by (cluster, member, zpool) (1, hosts:rackwatch_alert_explained_info:speaker{alert="HostZfsPoolUnhealthy"}) unless on (cluster, member, zpool) ALERTS{alertname="HostZfsPoolUnhealthy", alertstate="firing", explained=""} or ignoring (explained) ((host:node_zfs_zpool_state:not_online == 1) unless on (cluster, member, zpool) rackwatch_scrapes:hosts_accepted{alert="HostZfsPoolUnhealthy"}) or on (cluster, member, zpool) hosts:rackwatch_alert:merged{alertname="HostZfsPoolUnhealthy"}
        for: 5m
        keep_firing_for: 3m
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
        expr: ((host:node_md_disks:missing > 0) unless on (cluster, member, device) rackwatch_scrapes:hosts_accepted{alert="HostArrayDegraded"}) * on (cluster, member, device) group_left (explained) topk by (cluster, member, device) (1, hosts:rackwatch_alert_explained_info:speaker{alert="HostArrayDegraded"}) unless on (cluster, member, device) ALERTS{alertname="HostArrayDegraded", alertstate="firing", explained=""} or ignoring (explained) ((host:node_md_disks:missing > 0) unless on (cluster, member, device) rackwatch_scrapes:hosts_accepted{alert="HostArrayDegraded"}) or on (cluster, member, device) hosts:rackwatch_alert:merged{alertname="HostArrayDegraded"}
        for: 5m
        keep_firing_for: 3m
        labels:
          severity: warning
          component: hardware
      - alert: HostCpuSaturated
        expr: hosts:rackwatch_alert:merged{alertname="HostCpuSaturated"}
        for: 5m
        keep_firing_for: 3m
        labels:
          severity: none
          component: lxd
      - alert: HostDiskNearlyFull
        expr: (((host:node_filesystem_used:ratio{mountpoint="/"} or ignoring (mountpoint) host:node_filesystem_used:ratio{mountpoint="/var"} or ignoring (mountpoint) host:node_filesystem_used:ratio) > 0.9) unless on (cluster, member, mountpoint) rackwatch_scrapes:hosts_accepted{alert="HostDiskNearlyFull"}) * on (cluster, member, mountpoint) group_left (explained) topk by (cluster, member, mountpoint) (1, hosts:rackwatch_alert_explained_info:speaker{alert="HostDiskNearlyFull"}) unless on (cluster, member, mountpoint) ALERTS{alertname="HostDiskNearlyFull", alertstate="firing", explained=""} or ignoring (explained) (((host:node_filesystem_used:ratio{mountpoint="/"} or ignoring (mountpoint) host:node_filesystem_used:ratio{mountpoint="/var"} or ignoring (mountpoint) host:node_filesystem_used:ratio) > 0.9) unless on (cluster, member, mountpoint) rackwatch_scrapes:hosts_accepted{alert="HostDiskNearlyFull"}) or on (cluster, member, mountpoint) hosts:rackwatch_alert:merged{alertname="HostDiskNearlyFull"}
        for: 5m
        keep_firing_for: 3m
        labels:
          severity: warning
          component: lxd
      - alert: HostDiskReadOnly
        expr: hosts:rackwatch_alert:merged{alertname="HostDiskReadOnly"}
        for: 5m
        keep_firing_for: 3m
        labels:
          severity: critical
          component: hardware
      - alert: HostOverheating
        expr: hosts:rackwatch_alert:merged{alertname="HostOverheating"}
        for: 2m
        keep_firing_for: 3m
        labels:
          severity: warning
          component: hardware
