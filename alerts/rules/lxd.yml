# Generated from src/checks and src/rules by `npm run rules`.
#
# LXD and Incus: the cluster, its instances and storage, and the links of its hosts. The inhibition rules in
# alertmanager.yml use two labels. `absent` names the member whose absence explains the alert. `maintenance:
# expected` without `absent` means that the absence of any member explains the alert. Together with `absent`, it
# means that the absence of the alert's own `member` explains it too. rackwatch_absence_info names the member at
# the other end of a link, and the member that runs a server. If it has no current value, alerts use the value
# of the last hour, because a rebooting member reports none. The inhibition rules of release 0.1.0 use `scope:
# member`, so the alerts still have this label.
groups:
  - name: lxd
    rules:
      # Each `rackwatch_scrapes:*` rule records the maximum of all rackwatch replicas. While scrapes fail, it keeps its last
      # values for five minutes (`:lost`). After that, it repeats them for one evaluation every few minutes (`:down`), so that
      # `keep_firing_for` keeps firing alerts active and `for` prevents new ones. See "Failed scrapes" in ../README.md.
      - record: lxd:rackwatch_scrapes:lost
        expr: group by (cluster) (last_over_time({__name__=~"rackwatch_(build_info|target_up)"}[5m])) unless on (cluster) {__name__=~"rackwatch_(build_info|target_up)"}
      - record: lxd:rackwatch_scrapes:down
        expr: max by (cluster) (up{exporter="rackwatch"} or up{job="rackwatch"} or up and on (cluster, job, instance) last_over_time(rackwatch_build_info[1d])) == 0 unless on (cluster) (last_over_time(rackwatch_build_info[6m]) or last_over_time(lxd:rackwatch_scrapes:down[4m]))
      - record: rackwatch_scrapes:member_status
        expr: max without (instance, replica, job) ({__name__=~"(lxd|incus)_cluster_member_status"}) or rackwatch_scrapes:member_status and on (cluster) lxd:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:member_status[5m]) and on (cluster) lxd:rackwatch_scrapes:down
      - record: rackwatch_scrapes:member_offline
        expr: max without (status) (rackwatch_scrapes:member_status{status="offline"}) == 1
      # Scrapes are more than a minute apart. Alerts with `for: 1m` then wait a minute longer, so that they need a second reading.
      # The offset excludes targets that are too new to have five samples.
      - record: lxd:rackwatch_scrapes:slow
        expr: min by (cluster) (count_over_time(up[5m30s]) and up offset 5m and on (cluster, job, instance) {__name__=~"rackwatch_(build_info|target_up)"}) < 5
      # Faults that `rackwatch accept` has accepted. The last line of an alert excludes them.
      - record: rackwatch_scrapes:lxd_accepted
        expr: max without (instance, replica, job) (rackwatch_alert_accepted_info) or rackwatch_scrapes:lxd_accepted and on (cluster) lxd:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:lxd_accepted[5m]) and on (cluster) lxd:rackwatch_scrapes:down
      # The time zone of rackwatch, also while it is down. See "Times in messages" in ../README.md.
      - record: lxd:rackwatch_utc_offset_seconds:last
        expr: topk by (cluster) (1, max by (cluster, utc_offset) (rackwatch_utc_offset_seconds)) or on (cluster) lxd:rackwatch_utc_offset_seconds:last and on (cluster) up
      # The local time of the next scrape. Prometheus keeps the annotations from the last scrape with a fault, and the
      # next one finds the repair.
      - record: rackwatch_scrapes:lxd_period
        expr: max without (instance, replica, job) ((rackwatch_alert_last_seen_timestamp_seconds{rule_file="lxd"} + clamp_max(idelta(rackwatch_alert_last_seen_timestamp_seconds{rule_file="lxd"}[5m]), 120) or rackwatch_alert_last_seen_timestamp_seconds{rule_file="lxd"}) + on (cluster) group_left (utc_offset) lxd:rackwatch_utc_offset_seconds:last) or rackwatch_scrapes:lxd_period and on (cluster) lxd:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:lxd_period[5m]) and on (cluster) lxd:rackwatch_scrapes:down
      - record: rackwatch_scrapes:member_healed_while_powered
        expr: max without (instance, replica, job) (rackwatch_member_healed_while_powered) or rackwatch_scrapes:member_healed_while_powered and on (cluster) lxd:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:member_healed_while_powered[5m]) and on (cluster) lxd:rackwatch_scrapes:down
      - record: rackwatch_scrapes:member_healed
        expr: max without (instance, replica, job) (rackwatch_member_healed) or rackwatch_scrapes:member_healed and on (cluster) lxd:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:member_healed[5m]) and on (cluster) lxd:rackwatch_scrapes:down
      - record: rackwatch_scrapes:member_maintenance
        expr: max without (instance, replica, job) (rackwatch_member_maintenance) or rackwatch_scrapes:member_maintenance and on (cluster) lxd:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:member_maintenance[5m]) and on (cluster) lxd:rackwatch_scrapes:down
      - record: rackwatch_scrapes:member_reachable
        expr: max without (instance, replica, job) (rackwatch_member_reachable) or rackwatch_scrapes:member_reachable and on (cluster) lxd:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:member_reachable[5m]) and on (cluster) lxd:rackwatch_scrapes:down
      - record: rackwatch_scrapes:member_failed
        expr: rackwatch_scrapes:member_offline or rackwatch_scrapes:member_healed == 1
      - record: rackwatch_scrapes:spare_needed
        expr: >-
          max without (instance, replica, job) (rackwatch_redundancy_expected{component!~"psu|fan|bond_leg|mesh_link"} - rackwatch_redundancy_current > 1
          and rackwatch_redundancy_faults_tolerated < 1) or rackwatch_scrapes:spare_needed and on (cluster) lxd:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:spare_needed[5m]) and on (cluster) lxd:rackwatch_scrapes:down
      - record: rackwatch_scrapes:storage_pool_up
        expr: max without (instance, replica, job) ({__name__=~"(lxd|incus)_storage_pool_up"}) or rackwatch_scrapes:storage_pool_up and on (cluster) lxd:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:storage_pool_up[5m]) and on (cluster) lxd:rackwatch_scrapes:down
      - record: rackwatch_scrapes:local_pool_used_ratio
        expr: max without (instance, replica, job) ({__name__=~"(lxd|incus)_storage_pool_used_bytes", driver!~"ceph.*"} / {__name__=~"(lxd|incus)_storage_pool_size_bytes", driver!~"ceph.*"}) or rackwatch_scrapes:local_pool_used_ratio and on (cluster) lxd:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:local_pool_used_ratio[5m]) and on (cluster) lxd:rackwatch_scrapes:down
      - record: rackwatch_scrapes:local_pool_inodes_used_ratio
        expr: max without (instance, replica, job) ({__name__=~"(lxd|incus)_storage_pool_inodes_used", driver!~"ceph.*"} / ({__name__=~"(lxd|incus)_storage_pool_inodes", driver!~"ceph.*"} > 0)) or rackwatch_scrapes:local_pool_inodes_used_ratio and on (cluster) lxd:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:local_pool_inodes_used_ratio[5m]) and on (cluster) lxd:rackwatch_scrapes:down
      - record: rackwatch_scrapes:instance_failed
        expr: max without (instance, replica, job) (rackwatch_instance_failed) or rackwatch_scrapes:instance_failed and on (cluster) lxd:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:instance_failed[5m]) and on (cluster) lxd:rackwatch_scrapes:down
      - record: rackwatch_scrapes:instance_down
        expr: max without (instance, replica, job) (rackwatch_instance_down) or rackwatch_scrapes:instance_down and on (cluster) lxd:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:instance_down[5m]) and on (cluster) lxd:rackwatch_scrapes:down
      - record: rackwatch_scrapes:instance_displaced
        expr: max without (instance, replica, job) (rackwatch_instance_displaced) or rackwatch_scrapes:instance_displaced and on (cluster) lxd:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:instance_displaced[5m]) and on (cluster) lxd:rackwatch_scrapes:down
      - record: rackwatch_scrapes:lxd_finding
        expr: max without (instance, replica, job) (max without (part, state) (rackwatch_finding{state!~"unknown|accepted"})) or rackwatch_scrapes:lxd_finding and on (cluster) lxd:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:lxd_finding[5m]) and on (cluster) lxd:rackwatch_scrapes:down
      - record: rackwatch_scrapes:instance_ended_by_itself
        expr: max without (instance, replica, job) (rackwatch_instance_ended_by_itself) or rackwatch_scrapes:instance_ended_by_itself and on (cluster) lxd:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:instance_ended_by_itself[5m]) and on (cluster) lxd:rackwatch_scrapes:down
      - record: rackwatch_scrapes:instance_agent_up
        expr: max without (instance, replica, job) ({__name__=~"(lxd|incus)_instance_agent_up"}) or rackwatch_scrapes:instance_agent_up and on (cluster) lxd:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:instance_agent_up[5m]) and on (cluster) lxd:rackwatch_scrapes:down
      - record: rackwatch_scrapes:instance_agent_seen
        expr: max without (instance, replica, job) (max_over_time(lxd_instance_agent_up[1d]) == 1 or max_over_time(incus_instance_agent_up[1d]) == 1) or rackwatch_scrapes:instance_agent_seen and on (cluster) lxd:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:instance_agent_seen[5m]) and on (cluster) lxd:rackwatch_scrapes:down
      - record: rackwatch_scrapes:instance_out_of_memory
        expr: max without (instance, replica, job) ((increase(lxd_memory_OOM_kills_total{type!="virtual-machine"}[15m]) or increase((lxd_memory_OOM_kills_total{type="virtual-machine"} unless lxd_procs_total{type="virtual-machine"} == 0)[15m:30s]) or increase(incus_memory_OOM_kills_total{type!="virtual-machine"}[15m]) or increase((incus_memory_OOM_kills_total{type="virtual-machine"} unless incus_procs_total{type="virtual-machine"} == 0)[15m:30s])) and {__name__=~"(lxd|incus)_memory_OOM_kills_total"}) or rackwatch_scrapes:instance_out_of_memory and on (cluster) lxd:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:instance_out_of_memory[5m]) and on (cluster) lxd:rackwatch_scrapes:down
      - record: rackwatch_scrapes:member_memory_used_ratio
        expr: max without (instance, replica, job) ({__name__=~"(lxd|incus)_cluster_member_memory_used_bytes"} / {__name__=~"(lxd|incus)_cluster_member_memory_total_bytes"}) or rackwatch_scrapes:member_memory_used_ratio and on (cluster) lxd:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:member_memory_used_ratio[5m]) and on (cluster) lxd:rackwatch_scrapes:down
      - record: rackwatch_scrapes:member_clock_offset_seconds
        expr: max without (instance, replica, job) ({__name__=~"(lxd|incus)_cluster_member_clock_offset_seconds"}) or rackwatch_scrapes:member_clock_offset_seconds and on (cluster) lxd:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:member_clock_offset_seconds[5m]) and on (cluster) lxd:rackwatch_scrapes:down
      - record: rackwatch_scrapes:member_software_info
        expr: max without (instance, replica, job) ({__name__=~"(lxd|incus)_cluster_member_software_info"}) or rackwatch_scrapes:member_software_info and on (cluster) lxd:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:member_software_info[5m]) and on (cluster) lxd:rackwatch_scrapes:down
      - record: rackwatch_scrapes:member_architecture
        expr: max without (instance, replica, job) (max without (failure_domain) ({__name__=~"(lxd|incus)_cluster_member_info"})) or rackwatch_scrapes:member_architecture and on (cluster) lxd:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:member_architecture[5m]) and on (cluster) lxd:rackwatch_scrapes:down
      - record: rackwatch_scrapes:certificate_expiry_timestamp_seconds
        expr: max without (instance, replica, job) ({__name__=~"(lxd|incus|ovn|ceph|bmc|rackwatch)_certificate_expiry_timestamp_seconds"}) or rackwatch_scrapes:certificate_expiry_timestamp_seconds and on (cluster) lxd:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:certificate_expiry_timestamp_seconds[5m]) and on (cluster) lxd:rackwatch_scrapes:down
      - record: rackwatch_scrapes:ovn_certificate_renewal_due_timestamp_seconds
        expr: max without (instance, replica, job) (ovn_certificate_renewal_due_timestamp_seconds) or rackwatch_scrapes:ovn_certificate_renewal_due_timestamp_seconds and on (cluster) lxd:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:ovn_certificate_renewal_due_timestamp_seconds[5m]) and on (cluster) lxd:rackwatch_scrapes:down
      - record: rackwatch_scrapes:member_certificate_expiry_timestamp_seconds
        expr: max without (instance, replica, job) ({__name__=~"(lxd|incus|ovn|rackwatch)_certificate_expiry_timestamp_seconds"}) or rackwatch_scrapes:member_certificate_expiry_timestamp_seconds and on (cluster) lxd:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:member_certificate_expiry_timestamp_seconds[5m]) and on (cluster) lxd:rackwatch_scrapes:down
      - record: rackwatch_scrapes:operations_oldest_start_timestamp_seconds
        expr: max without (instance, replica, job) ({__name__=~"(lxd|incus)_operations_oldest_start_timestamp_seconds"}) or rackwatch_scrapes:operations_oldest_start_timestamp_seconds and on (cluster) lxd:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:operations_oldest_start_timestamp_seconds[5m]) and on (cluster) lxd:rackwatch_scrapes:down
      - record: rackwatch_scrapes:warnings
        expr: max without (instance, replica, job) ({__name__=~"(lxd|incus)_warnings"}) or rackwatch_scrapes:warnings and on (cluster) lxd:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:warnings[5m]) and on (cluster) lxd:rackwatch_scrapes:down
      - record: rackwatch_scrapes:project_images_auto_updated_timestamp_seconds
        expr: max without (instance, replica, job) ({__name__=~"(lxd|incus)_project_images_auto_updated_timestamp_seconds"}) or rackwatch_scrapes:project_images_auto_updated_timestamp_seconds and on (cluster) lxd:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:project_images_auto_updated_timestamp_seconds[5m]) and on (cluster) lxd:rackwatch_scrapes:down
      - record: rackwatch_scrapes:project_used_ratio
        expr: max without (instance, replica, job) ({__name__=~"(lxd|incus)_project_usage"} / ({__name__=~"(lxd|incus)_project_limit"} > 0)) or rackwatch_scrapes:project_used_ratio and on (cluster) lxd:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:project_used_ratio[5m]) and on (cluster) lxd:rackwatch_scrapes:down
      - record: rackwatch_scrapes:snapshot_deadline_timestamp_seconds
        expr: max without (instance, replica, job) ({__name__=~"(lxd|incus)_(instance|volume)_snapshot_deadline_timestamp_seconds"}) or rackwatch_scrapes:snapshot_deadline_timestamp_seconds and on (cluster) lxd:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:snapshot_deadline_timestamp_seconds[5m]) and on (cluster) lxd:rackwatch_scrapes:down
      - record: rackwatch_scrapes:filesystem_used_ratio
        expr: >-
          max without (instance, replica, job) (1 - max without (member) ({__name__=~"(lxd|incus)_filesystem_avail_bytes", fstype!~"squashfs|0x73717368|iso9660|0x9660|udf|0x15013346|erofs|0x-1f0a1e1e|cramfs|0x28cd3d45|romfs|0x7275|overlay|0x794c7630|ramfs|0x-7a7ba70a|hugetlbfs|0x-6a7ba70a|efivarfs|0x-21a17e1c|tmpfs|devtmpfs|CDFS|UDF|cd9660|devfs|fdescfs|procfs|linprocfs|linsysfs|mqueuefs|autofs|nullfs|tarfs", device!~"snapfuse|squashfuse.*|erofsfuse|fuseiso|.*[.](AppImage|snap|squashfs|iso)"})
          / (max without (member) ({__name__=~"(lxd|incus)_filesystem_size_bytes"}) > 0)
          unless max without (member) ({__name__=~"(lxd|incus)_filesystem_size_bytes", device!=""})
          == ignoring (device, mountpoint) group_left max without (member, device, mountpoint) ({__name__=~"(lxd|incus)_filesystem_size_bytes", device=""})) or rackwatch_scrapes:filesystem_used_ratio and on (cluster) lxd:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:filesystem_used_ratio[5m]) and on (cluster) lxd:rackwatch_scrapes:down
      - record: rackwatch_scrapes:instance_disk_used_ratio
        expr: max without (instance, replica, job) ({__name__=~"(lxd|incus)_instance_disk_usage_bytes"} / ({__name__=~"(lxd|incus)_instance_disk_size_bytes"} > 0)) or rackwatch_scrapes:instance_disk_used_ratio and on (cluster) lxd:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:instance_disk_used_ratio[5m]) and on (cluster) lxd:rackwatch_scrapes:down
      - record: rackwatch_scrapes:instance_info
        expr: max without (instance, replica, job) ({__name__=~"(lxd|incus)_instance_info"}) or rackwatch_scrapes:instance_info and on (cluster) lxd:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:instance_info[5m]) and on (cluster) lxd:rackwatch_scrapes:down
      - record: rackwatch_scrapes:network_up
        expr: max without (instance, replica, job) ({__name__=~"(lxd|incus)_network_(up|member_up)"}) or rackwatch_scrapes:network_up and on (cluster) lxd:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:network_up[5m]) and on (cluster) lxd:rackwatch_scrapes:down
      - record: rackwatch_scrapes:network_addresses_free_ratio
        expr: >-
          max without (instance, replica, job) (ovn_network_addresses_free / (ovn_network_addresses > 8)
          or rackwatch_bridge_addresses_free / (rackwatch_bridge_addresses > 8)) or rackwatch_scrapes:network_addresses_free_ratio and on (cluster) lxd:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:network_addresses_free_ratio[5m]) and on (cluster) lxd:rackwatch_scrapes:down
      - record: rackwatch_scrapes:network_peer_state
        expr: max without (instance, replica, job) ({__name__=~"(lxd|incus)_network_peer_state"}) or rackwatch_scrapes:network_peer_state and on (cluster) lxd:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:network_peer_state[5m]) and on (cluster) lxd:rackwatch_scrapes:down
      - record: rackwatch_scrapes:link_up
        expr: max without (instance, replica, job) ({__name__=~"(lxd|incus|rackwatch)_link_up"}) or rackwatch_scrapes:link_up and on (cluster) lxd:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:link_up[5m]) and on (cluster) lxd:rackwatch_scrapes:down
      - record: rackwatch_scrapes:lxd_absent
        expr: max without (instance, replica, job) (topk by (cluster, member, device) (1, rackwatch_absence_info{device!=""} or on (cluster, member, device) last_over_time(rackwatch_absence_info{device!=""}[1h]))) or rackwatch_scrapes:lxd_absent and on (cluster) lxd:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:lxd_absent[5m]) and on (cluster) lxd:rackwatch_scrapes:down
      - record: rackwatch_scrapes:link_bond_legs_lost
        expr: max without (instance, replica, job) ({__name__=~"(lxd|incus)_link_bond_legs"}) - min without (instance, replica, job) ({__name__=~"(lxd|incus|rackwatch)_link_bond_legs_up"}) or rackwatch_scrapes:link_bond_legs_lost and on (cluster) lxd:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:link_bond_legs_lost[5m]) and on (cluster) lxd:rackwatch_scrapes:down
      # The direction with more traffic, because links are full duplex.
      - record: member_device:link_utilization:ratio5m
        expr: >-
          max without (instance, replica, job) (
          rate(lxd_link_receive_bytes_total[5m]) > rate(lxd_link_transmit_bytes_total[5m]) or rate(lxd_link_transmit_bytes_total[5m])
          or rate(incus_link_receive_bytes_total[5m]) > rate(incus_link_transmit_bytes_total[5m])
          or rate(incus_link_transmit_bytes_total[5m])
          )
          / max without (instance, replica, job) (last_over_time({__name__=~"(lxd|incus)_link_speed_bytes_per_second"}[5m]) > 0)
      - record: rackwatch_scrapes:link_utilization
        expr: max without (instance, replica, job) (member_device:link_utilization:ratio5m and on (cluster, member, device) {__name__=~"(lxd|incus)_link_speed_bytes_per_second"}) or rackwatch_scrapes:link_utilization and on (cluster) lxd:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:link_utilization[5m]) and on (cluster) lxd:rackwatch_scrapes:down
      # The alerts whose findings an outage reports. They get the label `explained`, unless they have fired without it.
      - record: lxd:rackwatch_alert_explained_info:speaker
        expr: >-
          (rackwatch_alert_explained_info{rule_file="lxd"}
          or lxd:rackwatch_alert_explained_info:speaker unless on (cluster, job, instance) rackwatch_replica_rank > 0) and on (cluster, job, instance) instance:rackwatch_replica_rank:speaker

      # Once it fires, one reading keeps it firing. After the return of the member, MemberInMaintenance mutes the
      # effects, which end later.
      - alert: MemberOffline
        expr: >-
          ((rackwatch_scrapes:member_offline unless on (cluster) lxd:rackwatch_scrapes:slow or rackwatch_scrapes:member_offline and rackwatch_scrapes:member_offline offset 1m
          or rackwatch_scrapes:member_offline and on (cluster, member) ALERTS{alertname="MemberOffline", alertstate="firing"})
          unless on (cluster, member) rackwatch_scrapes:lxd_accepted{alert="MemberOffline"})
          * on (cluster, member) group_left (explained) topk by (cluster, member) (1, lxd:rackwatch_alert_explained_info:speaker{alert="MemberOffline"})
          unless on (cluster, member) ALERTS{alertname="MemberOffline", alertstate="firing", explained=""}
          or ignoring (explained) ((rackwatch_scrapes:member_offline unless on (cluster) lxd:rackwatch_scrapes:slow or rackwatch_scrapes:member_offline and rackwatch_scrapes:member_offline offset 1m
          or rackwatch_scrapes:member_offline and on (cluster, member) ALERTS{alertname="MemberOffline", alertstate="firing"})
          unless on (cluster, member) rackwatch_scrapes:lxd_accepted{alert="MemberOffline"})
        for: 1m # LXD itself waits for 20 s (cluster.offline_threshold)
        keep_firing_for: 5m
        labels: { severity: critical, component: lxd, absent: "{{ $labels.member }}" }
        annotations:
          summary: Member {{ $labels.member }} is offline
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='MemberOffline', cluster=%q, member=%q})" $labels.cluster $labels.member | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            {{ $labels.member }} has not responded to the other members for over a minute, and was not evacuated. Its
            instances are down or disconnected, and the cluster has less redundancy. {{ with printf
            "rackwatch_finding{cluster=%q, check='BmcPoweredOff', member=%q}" $labels.cluster $labels.member | query -}}
            Read its events before you switch it on{{ else }}Check ipmitool chassis status first, then the console of the
            server{{ end }}.
          runbook_url: /runbooks/MemberOffline.md
          dashboard_url: /d/rackwatch-cluster
          dashboard_panel: "86611" # Members
          # The causes of faults and the state of the alert's cluster, as on the overview. Notifications start with this text.
          verdict: &verdict >-
            {{ $cluster := $labels.cluster }}{{ range printf "topk(1, rackwatch_verdict{cluster=%q, part='cluster'} == 1)" $cluster | query -}}
            {{ if eq .Labels.state "ok" }}rackwatch finds no outage{{ else if eq .Labels.state "unknown" }}The overall state is unknown{{ else }}The overall state is {{ .Labels.state }}
            {{- range printf "max(rackwatch_verdict_instances_down{cluster=%q}) > 0" $cluster | query }}, with {{ .Value }} instance{{ if ne .Value 1.0 }}s{{ end }} down{{ end }}
            {{- range printf "topk(1, count by (cause_thing) (rackwatch_finding_cause_info{cluster=%q, cause_thing=~'(server|instance|osd|link|supply)[.].+'} and on (cluster, check, thing) rackwatch_finding{state=%q}))" $cluster .Labels.state | query }}
            {{- range printf "topk(1, rackwatch_finding{cluster=%q, thing=%q})" $cluster .Labels.cause_thing | query }}, mainly because of {{ if match "Maintenance|Evacuated" .Labels.check }}the maintenance of {{ end }}{{ reReplaceAll "^default/" "" .Labels.name }}{{ end }}{{ end }}{{ end }}.
            {{- end }}
          last_seen: '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
          last_seen_local: '{{ range printf "time() + lxd:rackwatch_utc_offset_seconds:last{cluster=%q}" $labels.cluster | query }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}'
          fault_period: >-
            {{ with printf "rackwatch_scrapes:lxd_period{alert='MemberOffline', cluster=%q, member=%q}" $labels.cluster $labels.member | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}

      # Immediate, because two writers on one RBD image destroy it.
      - alert: HealedMemberStillPowered
        expr: >-
          ((rackwatch_scrapes:member_healed_while_powered == 1)
          unless on (cluster, member) rackwatch_scrapes:lxd_accepted{alert="HealedMemberStillPowered"})
          * on (cluster, member) group_left (explained) topk by (cluster, member) (1, lxd:rackwatch_alert_explained_info:speaker{alert="HealedMemberStillPowered"})
          unless on (cluster, member) ALERTS{alertname="HealedMemberStillPowered", alertstate="firing", explained=""}
          or ignoring (explained) ((rackwatch_scrapes:member_healed_while_powered == 1)
          unless on (cluster, member) rackwatch_scrapes:lxd_accepted{alert="HealedMemberStillPowered"})
        keep_firing_for: 7m # longer than MemberHealedAway, which it mutes
        labels: { severity: critical, component: lxd }
        annotations:
          summary: "{{ $labels.member }} was replaced by healing, and is still powered on"
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='HealedMemberStillPowered', cluster=%q, member=%q})" $labels.cluster $labels.member | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            The cluster has started the instances of {{ $labels.member }} on other members, but according to its BMC the
            server has power. Both may write to the same volumes. Switch it off now with ipmitool chassis power off, then
            check the data.
          runbook_url: /runbooks/HealedMemberStillPowered.md
          dashboard_url: /d/rackwatch-cluster
          dashboard_panel: "86611" # Members
          verdict: *verdict
          last_seen: '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
          last_seen_local: '{{ range printf "time() + lxd:rackwatch_utc_offset_seconds:last{cluster=%q}" $labels.cluster | query }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}'
          fault_period: >-
            {{ with printf "rackwatch_scrapes:lxd_period{alert='HealedMemberStillPowered', cluster=%q, member=%q}" $labels.cluster $labels.member | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}

      # MemberOffline ends after healing, because LXD then reports the member as evacuated. The cluster still lacks
      # a member. Immediate, because LXD has already waited for cluster.healing_threshold.
      - alert: MemberHealedAway
        expr: >-
          ((rackwatch_scrapes:member_healed == 1)
          unless on (cluster, member) rackwatch_scrapes:lxd_accepted{alert="MemberHealedAway"})
          * on (cluster, member) group_left (explained) topk by (cluster, member) (1, lxd:rackwatch_alert_explained_info:speaker{alert="MemberHealedAway"})
          unless on (cluster, member) ALERTS{alertname="MemberHealedAway", alertstate="firing", explained=""}
          or ignoring (explained) ((rackwatch_scrapes:member_healed == 1)
          unless on (cluster, member) rackwatch_scrapes:lxd_accepted{alert="MemberHealedAway"})
        keep_firing_for: 5m
        labels: { severity: critical, component: lxd, absent: "{{ $labels.member }}" }
        annotations:
          summary: "{{ $labels.member }} has failed, and its instances were started on other members"
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='MemberHealedAway', cluster=%q, member=%q})" $labels.cluster $labels.member | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            The cluster has started the instances of {{ $labels.member }} on other members. Until this member is repaired and
            restored, the cluster has less redundancy. Check through its BMC that it is off. After the repair, run lxc (or
            incus) cluster restore {{ $labels.member }}.
          runbook_url: /runbooks/MemberHealedAway.md
          dashboard_url: /d/rackwatch-cluster
          dashboard_panel: "86611" # Members
          verdict: *verdict
          last_seen: '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
          last_seen_local: '{{ range printf "time() + lxd:rackwatch_utc_offset_seconds:last{cluster=%q}" $labels.cluster | query }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}'
          fault_period: >-
            {{ with printf "rackwatch_scrapes:lxd_period{alert='MemberHealedAway', cluster=%q, member=%q}" $labels.cluster $labels.member | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}

      - alert: MemberBlocked
        expr: >-
          ((max without (status) (rackwatch_scrapes:member_status{status="blocked"}) == 1)
          unless on (cluster, member) rackwatch_scrapes:lxd_accepted{alert="MemberBlocked"})
          * on (cluster, member) group_left (explained) topk by (cluster, member) (1, lxd:rackwatch_alert_explained_info:speaker{alert="MemberBlocked"})
          unless on (cluster, member) ALERTS{alertname="MemberBlocked", alertstate="firing", explained=""}
          or ignoring (explained) ((max without (status) (rackwatch_scrapes:member_status{status="blocked"}) == 1)
          unless on (cluster, member) rackwatch_scrapes:lxd_accepted{alert="MemberBlocked"})
        for: 30m # during an upgrade, members wait for each other for minutes
        keep_firing_for: 5m
        labels: { severity: warning, component: lxd }
        annotations:
          summary: "{{ $labels.member }} is blocked"
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='MemberBlocked', cluster=%q, member=%q})" $labels.cluster $labels.member | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            {{ $labels.member }} has had a different version than other members for half an hour. Upgraded members wait for the
            older ones, and their API does not work until then. Incus and LXD 5.0 only mark the older members as blocked.
            Later LXD marks both sides, and lxc cluster list says which one is older. Upgrade the older members.
          runbook_url: /runbooks/MemberBlocked.md
          dashboard_url: /d/rackwatch-cluster
          dashboard_panel: "86611" # Members
          verdict: *verdict
          last_seen: '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
          last_seen_local: '{{ range printf "time() + lxd:rackwatch_utc_offset_seconds:last{cluster=%q}" $labels.cluster | query }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}'
          fault_period: >-
            {{ with printf "rackwatch_scrapes:lxd_period{alert='MemberBlocked', cluster=%q, member=%q}" $labels.cluster $labels.member | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}

      # LXD still reports an evacuated member that has failed as "evacuated", so this uses rackwatch's own
      # connection.
      - alert: EvacuatedMemberUnreachable
        expr: >-
          ((rackwatch_scrapes:member_maintenance == 1 and on (cluster, member) rackwatch_scrapes:member_reachable == 0)
          unless on (cluster, member) rackwatch_scrapes:lxd_accepted{alert="EvacuatedMemberUnreachable"})
          * on (cluster, member) group_left (explained) topk by (cluster, member) (1, lxd:rackwatch_alert_explained_info:speaker{alert="EvacuatedMemberUnreachable"})
          unless on (cluster, member) ALERTS{alertname="EvacuatedMemberUnreachable", alertstate="firing", explained=""}
          or ignoring (explained) ((rackwatch_scrapes:member_maintenance == 1 and on (cluster, member) rackwatch_scrapes:member_reachable == 0)
          unless on (cluster, member) rackwatch_scrapes:lxd_accepted{alert="EvacuatedMemberUnreachable"})
        for: 30m # a reboot with memory test and firmware updates takes up to 20 minutes
        keep_firing_for: 7m # longer than MaintenanceOverrun, which it mutes
        labels: { severity: critical, component: lxd }
        annotations:
          summary: "{{ $labels.member }} has not returned from maintenance"
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='EvacuatedMemberUnreachable', cluster=%q, member=%q})" $labels.cluster $labels.member | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            {{ $labels.member }} was evacuated and has not responded for half an hour. The cluster still shows it as evacuated.
            Check its console through the BMC, and do not continue with the next member.
          runbook_url: /runbooks/EvacuatedMemberUnreachable.md
          dashboard_url: /d/rackwatch-cluster
          dashboard_panel: "86611" # Members
          verdict: *verdict
          last_seen: '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
          last_seen_local: '{{ range printf "time() + lxd:rackwatch_utc_offset_seconds:last{cluster=%q}" $labels.cluster | query }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}'
          fault_period: >-
            {{ with printf "rackwatch_scrapes:lxd_period{alert='EvacuatedMemberUnreachable', cluster=%q, member=%q}" $labels.cluster $labels.member | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}

      # Sends no notification, but mutes the expected alerts of a reboot. The state in LXD is not sufficient: it is
      # "online" as soon as a restore starts, and remains "evacuated" if the member does not return. Immediate, so
      # that it starts before them.
      # It also fires for a failed member that has returned or whose fault is accepted, so that the effects remain
      # muted. A new name would be unknown to the inhibition rules of existing installations.
      - alert: MemberInMaintenance
        expr: >-
          rackwatch_scrapes:member_maintenance == 1
          or (rackwatch_scrapes:member_failed offset 1m unless rackwatch_scrapes:member_failed)
          and on (cluster, member) ALERTS{alertname=~"MemberOffline|MemberHealedAway", alertstate="firing"}
          or rackwatch_scrapes:member_failed
          and on (cluster, member) rackwatch_scrapes:lxd_accepted{alert=~"MemberOffline|MemberHealedAway"}
        keep_firing_for: 12m # muted faults may last five minutes after the restore, and their alerts five minutes longer
        labels: { severity: none, component: lxd, absent: "{{ $labels.member }}" }
        annotations:
          summary: "{{ $labels.member }} is in maintenance or recovering"
          description: >-
            An evacuation of {{ $labels.member }} has started, and its restore has not ended, or it has just returned after a
            failure. Expected alerts are muted, all others are not.
          runbook_url: /runbooks/MemberInMaintenance.md
          dashboard_url: /d/rackwatch-cluster
          dashboard_panel: "86611" # Members
          verdict: *verdict
          last_seen: '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
          last_seen_local: '{{ range printf "time() + lxd:rackwatch_utc_offset_seconds:last{cluster=%q}" $labels.cluster | query }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}'

      - alert: MaintenanceOverrun
        expr: >-
          ((rackwatch_scrapes:member_maintenance == 1)
          unless on (cluster, member) rackwatch_scrapes:lxd_accepted{alert="MaintenanceOverrun"})
          * on (cluster, member) group_left (explained) topk by (cluster, member) (1, lxd:rackwatch_alert_explained_info:speaker{alert="MaintenanceOverrun"})
          unless on (cluster, member) ALERTS{alertname="MaintenanceOverrun", alertstate="firing", explained=""}
          or ignoring (explained) ((rackwatch_scrapes:member_maintenance == 1)
          unless on (cluster, member) rackwatch_scrapes:lxd_accepted{alert="MaintenanceOverrun"})
        for: 2h # four times the duration of evacuation, reboot and restore with 20 instances
        keep_firing_for: 5m
        labels: { severity: warning, component: lxd }
        annotations:
          summary: "{{ $labels.member }} has been in maintenance for over two hours"
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='MaintenanceOverrun', cluster=%q, member=%q})" $labels.cluster $labels.member | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            The evacuation of {{ $labels.member }} started more than two hours ago, and its restore has not ended. Until then,
            the next failure may cause an outage, and alerts are muted. If the work is finished, run lxc (or incus) cluster
            restore {{ $labels.member }}.
          runbook_url: /runbooks/MaintenanceOverrun.md
          dashboard_url: /d/rackwatch-cluster
          dashboard_panel: "86611" # Members
          verdict: *verdict
          last_seen: '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
          last_seen_local: '{{ range printf "time() + lxd:rackwatch_utc_offset_seconds:last{cluster=%q}" $labels.cluster | query }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}'

      # Two of forty members in maintenance are not a problem. The alert fires if at least half of all members are
      # in maintenance, or if a quorum, pool or gateway lacks two members and has no redundancy left. Aggregated
      # over members, to count them.
      - alert: SeveralMembersInMaintenance
        expr: >-
          ((count by (cluster) (rackwatch_scrapes:member_maintenance == 1) > 1
          and on (cluster) (count by (cluster) (rackwatch_scrapes:member_maintenance == 1) >= 0.5 * count by (cluster) (rackwatch_scrapes:member_maintenance) or rackwatch_scrapes:spare_needed))
          unless on (cluster) rackwatch_scrapes:lxd_accepted{alert="SeveralMembersInMaintenance"})
          * on (cluster) group_left (explained) topk by (cluster) (1, lxd:rackwatch_alert_explained_info:speaker{alert="SeveralMembersInMaintenance"})
          unless on (cluster) ALERTS{alertname="SeveralMembersInMaintenance", alertstate="firing", explained=""}
          or ignoring (explained) ((count by (cluster) (rackwatch_scrapes:member_maintenance == 1) > 1
          and on (cluster) (count by (cluster) (rackwatch_scrapes:member_maintenance == 1) >= 0.5 * count by (cluster) (rackwatch_scrapes:member_maintenance) or rackwatch_scrapes:spare_needed))
          unless on (cluster) rackwatch_scrapes:lxd_accepted{alert="SeveralMembersInMaintenance"})
        for: 2m # a restore may end after the next evacuation has started
        keep_firing_for: 5m
        labels: { severity: critical, component: lxd }
        annotations:
          summary: "{{ $value }} members are in maintenance at the same time, and redundancy is exhausted"
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='SeveralMembersInMaintenance', cluster=%q})" $labels.cluster | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            With {{ $value }} evacuated members, a quorum, a pool or a gateway is lost, or would be after the next failure.
            Stop, and restore one of the members before you reboot the next one. The dashboard about redundancy shows the
            affected components.
          runbook_url: /runbooks/SeveralMembersInMaintenance.md
          dashboard_url: /d/rackwatch-cluster
          dashboard_panel: "86611" # Members
          verdict: *verdict
          last_seen: '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
          last_seen_local: '{{ range printf "time() + lxd:rackwatch_utc_offset_seconds:last{cluster=%q}" $labels.cluster | query }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}'
          fault_period: >-
            {{ with printf "rackwatch_scrapes:lxd_period{alert='SeveralMembersInMaintenance', cluster=%q}" $labels.cluster | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}

      - alert: StoragePoolUnavailable
        expr: >-
          ((rackwatch_scrapes:storage_pool_up == 0)
          unless on (cluster, member, pool) rackwatch_scrapes:lxd_accepted{alert="StoragePoolUnavailable"})
          * on (cluster, member, pool) group_left (explained) topk by (cluster, member, pool) (1, lxd:rackwatch_alert_explained_info:speaker{alert="StoragePoolUnavailable"})
          unless on (cluster, member, pool) ALERTS{alertname="StoragePoolUnavailable", alertstate="firing", explained=""}
          or ignoring (explained) ((rackwatch_scrapes:storage_pool_up == 0)
          unless on (cluster, member, pool) rackwatch_scrapes:lxd_accepted{alert="StoragePoolUnavailable"})
        for: 5m # Ceph does not respond during an election, and a host imports its pools one after the other when it starts
        keep_firing_for: 5m
        labels: { severity: critical, component: lxd }
        annotations:
          summary: Storage pool {{ $labels.pool }}{{ with $labels.member }} on {{ . }}{{ end }} cannot be used
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='StoragePoolUnavailable', cluster=%q, member=%q, pool=%q})" $labels.cluster $labels.member $labels.pool | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            The server has not been able to read pool {{ $labels.pool }} ({{ $labels.driver }}) for five minutes. Instances on it
            hang at their next read, or do not start. lxc (or incus) storage info {{ $labels.pool }} shows the reason.
          runbook_url: /runbooks/StoragePoolUnavailable.md
          dashboard_url: /d/rackwatch-storage
          dashboard_panel: "11430" # Storage pools
          verdict: *verdict
          last_seen: '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
          last_seen_local: '{{ range printf "time() + lxd:rackwatch_utc_offset_seconds:last{cluster=%q}" $labels.cluster | query }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}'
          fault_period: >-
            {{ with printf "rackwatch_scrapes:lxd_period{alert='StoragePoolUnavailable', cluster=%q, member=%q, pool=%q}" $labels.cluster $labels.member $labels.pool | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}

      # 0.85 leaves time to react. Pools on Ceph have their own alerts, which use Ceph's values and account for
      # replication.
      - alert: StoragePoolNearlyFull
        expr: >-
          ((rackwatch_scrapes:local_pool_used_ratio > 0.85 or rackwatch_scrapes:local_pool_inodes_used_ratio > 0.85)
          unless on (cluster, member, pool) rackwatch_scrapes:lxd_accepted{alert="StoragePoolNearlyFull"})
          * on (cluster, member, pool) group_left (explained) topk by (cluster, member, pool) (1, lxd:rackwatch_alert_explained_info:speaker{alert="StoragePoolNearlyFull"})
          unless on (cluster, member, pool) ALERTS{alertname="StoragePoolNearlyFull", alertstate="firing", explained=""}
          or ignoring (explained) ((rackwatch_scrapes:local_pool_used_ratio > 0.85 or rackwatch_scrapes:local_pool_inodes_used_ratio > 0.85)
          unless on (cluster, member, pool) rackwatch_scrapes:lxd_accepted{alert="StoragePoolNearlyFull"})
        for: 30m # a backup temporarily needs space
        keep_firing_for: 5m
        labels: { severity: warning, component: lxd }
        annotations:
          summary: Storage pool {{ $labels.pool }} on {{ $labels.member }} is {{ $value | humanizePercentage }} full
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='StoragePoolNearlyFull', cluster=%q, member=%q, pool=%q})" $labels.cluster $labels.member $labels.pool | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            Pool {{ $labels.pool }} ({{ $labels.driver }}) on {{ $labels.member }} uses {{ $value | humanizePercentage }} of
            its space or inodes. When it is full, its instances hang at their next write. Run lxc (or incus) storage info
            {{ $labels.pool }} on that server.
          runbook_url: /runbooks/StoragePoolNearlyFull.md
          dashboard_url: /d/rackwatch-storage
          dashboard_panel: "99688" # Storage pools over time
          verdict: *verdict
          last_seen: '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
          last_seen_local: '{{ range printf "time() + lxd:rackwatch_utc_offset_seconds:last{cluster=%q}" $labels.cluster | query }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}'
          fault_period: >-
            {{ with printf "rackwatch_scrapes:lxd_period{alert='StoragePoolNearlyFull', cluster=%q, member=%q, pool=%q}" $labels.cluster $labels.member $labels.pool | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}

      # 0.97, because file systems such as btrfs and ZFS reject writes before they are completely full.
      # 0.945 for the driver dir, because ext4 reserves the rest for root.
      - alert: StoragePoolFull
        expr: >-
          ((rackwatch_scrapes:local_pool_used_ratio > 0.97 or rackwatch_scrapes:local_pool_used_ratio{driver="dir"} > 0.945 or rackwatch_scrapes:local_pool_inodes_used_ratio > 0.97)
          unless on (cluster, member, pool) rackwatch_scrapes:lxd_accepted{alert="StoragePoolFull"})
          * on (cluster, member, pool) group_left (explained) topk by (cluster, member, pool) (1, lxd:rackwatch_alert_explained_info:speaker{alert="StoragePoolFull"})
          unless on (cluster, member, pool) ALERTS{alertname="StoragePoolFull", alertstate="firing", explained=""}
          or ignoring (explained) ((rackwatch_scrapes:local_pool_used_ratio > 0.97 or rackwatch_scrapes:local_pool_used_ratio{driver="dir"} > 0.945 or rackwatch_scrapes:local_pool_inodes_used_ratio > 0.97)
          unless on (cluster, member, pool) rackwatch_scrapes:lxd_accepted{alert="StoragePoolFull"})
        for: 2m # short, because the remaining space can run out within minutes
        keep_firing_for: 7m # longer than StoragePoolNearlyFull, which it mutes
        labels: { severity: critical, component: lxd }
        annotations:
          summary: Storage pool {{ $labels.pool }} on {{ $labels.member }} is full ({{ $value | humanizePercentage }})
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='StoragePoolFull', cluster=%q, member=%q, pool=%q})" $labels.cluster $labels.member $labels.pool | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            Pool {{ $labels.pool }} ({{ $labels.driver }}) on {{ $labels.member }} uses {{ $value | humanizePercentage }} of
            its space or inodes. Its instances hang, or will at their next write. Delete snapshots or enlarge the pool now,
            and check lxc (or incus) storage info {{ $labels.pool }} on that server.
          runbook_url: /runbooks/StoragePoolFull.md
          dashboard_url: /d/rackwatch-storage
          dashboard_panel: "99688" # Storage pools over time
          verdict: *verdict
          last_seen: '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
          last_seen_local: '{{ range printf "time() + lxd:rackwatch_utc_offset_seconds:last{cluster=%q}" $labels.cluster | query }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}'
          fault_period: >-
            {{ with printf "rackwatch_scrapes:lxd_period{alert='StoragePoolFull', cluster=%q, member=%q, pool=%q}" $labels.cluster $labels.member $labels.pool | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}

      # Only a crash or a failed start fires after `for`. Other stops wait four minutes longer, because a backup or a
      # move stops a container for a minute or two.
      - alert: InstanceDown
        expr: >-
          ((rackwatch_scrapes:instance_failed unless on (cluster) lxd:rackwatch_scrapes:slow or rackwatch_scrapes:instance_failed and rackwatch_scrapes:instance_failed offset 1m
          or rackwatch_scrapes:instance_down == 1 and on (cluster, project, name, member) ALERTS{alertname="InstanceDown", alertstate="firing", explained=""}
          or rackwatch_scrapes:instance_down == 1 and rackwatch_scrapes:instance_down offset 4m == 1 and min_over_time(rackwatch_scrapes:instance_down[4m]) == 1)
          unless on (cluster, project, name) rackwatch_scrapes:lxd_accepted{alert="InstanceDown"})
          * on (cluster, project, name) group_left (explained) topk by (cluster, project, name) (1, lxd:rackwatch_alert_explained_info:speaker{alert="InstanceDown"})
          unless on (cluster, project, name) ALERTS{alertname="InstanceDown", alertstate="firing", explained=""}
          or ignoring (explained) ((rackwatch_scrapes:instance_failed unless on (cluster) lxd:rackwatch_scrapes:slow or rackwatch_scrapes:instance_failed and rackwatch_scrapes:instance_failed offset 1m
          or rackwatch_scrapes:instance_down == 1 and on (cluster, project, name, member) ALERTS{alertname="InstanceDown", alertstate="firing", explained=""}
          or rackwatch_scrapes:instance_down == 1 and rackwatch_scrapes:instance_down offset 4m == 1 and min_over_time(rackwatch_scrapes:instance_down[4m]) == 1)
          unless on (cluster, project, name) rackwatch_scrapes:lxd_accepted{alert="InstanceDown"})
        for: 1m # an instance that restarts itself stops first
        keep_firing_for: 5m
        labels: { severity: warning, component: instances, absent: "{{ $labels.member }}", scope: member }
        annotations:
          summary: '{{ $labels.name }}{{ with $labels.project }}{{ if ne . "default" }} ({{ . }}){{ end }}{{ end }} is down'
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='InstanceDown', cluster=%q, project=%q, name=%q})" $labels.cluster $labels.project $labels.name | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            {{ $labels.name }}{{ with $labels.project }}{{ if ne . "default" }} in project {{ . }}{{ end }}{{ end }} on {{ $labels.member }} should run, but does not.
            Run lxc (or incus) info --show-log {{ $labels.name }}{{ with $labels.project }}{{ if ne . "default" }} --project {{ . }}{{ end }}{{ end }}.
          runbook_url: /runbooks/InstanceDown.md
          dashboard_url: /d/rackwatch-instance
          dashboard_panel: "57250" # Expected state
          verdict: *verdict
          last_seen: '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
          last_seen_local: '{{ range printf "time() + lxd:rackwatch_utc_offset_seconds:last{cluster=%q}" $labels.cluster | query }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}'
          fault_period: >-
            {{ with printf "rackwatch_scrapes:lxd_period{alert='InstanceDown', cluster=%q, project=%q, name=%q}" $labels.cluster $labels.project $labels.name | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}

      - alert: InstanceDisplaced
        expr: >-
          (rackwatch_scrapes:instance_displaced == 1)
          unless on (cluster, project, name) rackwatch_scrapes:lxd_accepted{alert="InstanceDisplaced"}
        for: 2h # time to move the instance back manually
        keep_firing_for: 5m
        labels: { severity: info, component: instances, absent: "{{ $labels.origin }}", maintenance: expected }
        annotations:
          summary: '{{ $labels.name }}{{ with $labels.project }}{{ if ne . "default" }} ({{ . }}){{ end }}{{ end }} has not returned to its member'
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='InstanceDisplaced', cluster=%q, project=%q, name=%q})" $labels.cluster $labels.project $labels.name | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            {{ $labels.name }} is still on {{ $labels.member }}, although {{ $labels.origin }}, from which it was evacuated,
            returned two hours ago. To move it back, run lxc (or incus) move {{ $labels.name }} --target {{ $labels.origin }}{{ with $labels.project }}{{ if ne . "default" }} --project {{ . }}{{ end }}{{ end }}.
          runbook_url: /runbooks/InstanceDisplaced.md
          dashboard_url: /d/rackwatch-instances
          dashboard_panel: "16763" # Displaced instances
          verdict: *verdict
          last_seen: '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
          last_seen_local: '{{ range printf "time() + lxd:rackwatch_utc_offset_seconds:last{cluster=%q}" $labels.cluster | query }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}'
          fault_period: >-
            {{ with printf "rackwatch_scrapes:lxd_period{alert='InstanceDisplaced', cluster=%q, project=%q, name=%q}" $labels.cluster $labels.project $labels.name | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}

      - alert: InstanceWithoutDestination
        expr: rackwatch_scrapes:lxd_finding{check="InstanceWithoutDestination"} == 1
        for: 60m # time to change several members, groups or projects
        keep_firing_for: 5m
        labels: { severity: info, component: instances, absent: "{{ $labels.member }}", scope: member }
        annotations:
          summary: '{{ reReplaceAll "(^| )default/" "$1" $labels.name }} can only run on {{ $labels.member }}'
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='InstanceWithoutDestination', cluster=%q, thing=%q})" $labels.cluster $labels.thing | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            If {{ $labels.member }} fails or is evacuated, {{ reReplaceAll "(^| )default/" "$1" $labels.name }} stays down, even if other members have enough
            memory. Compare its architecture, cluster group and project with lxc (or incus) cluster list.
          runbook_url: /runbooks/InstanceWithoutDestination.md
          dashboard_url: /d/rackwatch-instances
          dashboard_panel: "59633" # Faults
          verdict: *verdict
          last_seen: '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
          last_seen_local: '{{ range printf "time() + lxd:rackwatch_utc_offset_seconds:last{cluster=%q}" $labels.cluster | query }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}'
          fault_period: >-
            {{ with printf "rackwatch_scrapes:lxd_period{alert='InstanceWithoutDestination', cluster=%q, thing=%q}" $labels.cluster $labels.thing | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}

      # If an instance is expected to run, InstanceDown fires instead.
      - alert: InstanceEndedByItself
        expr: >-
          ((rackwatch_scrapes:instance_ended_by_itself unless on (cluster) lxd:rackwatch_scrapes:slow or rackwatch_scrapes:instance_ended_by_itself and rackwatch_scrapes:instance_ended_by_itself offset 1m
          or rackwatch_scrapes:instance_ended_by_itself and on (cluster, project, name, member) ALERTS{alertname="InstanceEndedByItself", alertstate="firing", explained=""})
          unless on (cluster, project, name) rackwatch_scrapes:lxd_accepted{alert="InstanceEndedByItself"})
          * on (cluster, project, name) group_left (explained) topk by (cluster, project, name) (1, lxd:rackwatch_alert_explained_info:speaker{alert="InstanceEndedByItself"})
          unless on (cluster, project, name) ALERTS{alertname="InstanceEndedByItself", alertstate="firing", explained=""}
          or ignoring (explained) ((rackwatch_scrapes:instance_ended_by_itself unless on (cluster) lxd:rackwatch_scrapes:slow or rackwatch_scrapes:instance_ended_by_itself and rackwatch_scrapes:instance_ended_by_itself offset 1m
          or rackwatch_scrapes:instance_ended_by_itself and on (cluster, project, name, member) ALERTS{alertname="InstanceEndedByItself", alertstate="firing", explained=""})
          unless on (cluster, project, name) rackwatch_scrapes:lxd_accepted{alert="InstanceEndedByItself"})
        for: 1m # an instance that restarts itself stops first
        keep_firing_for: 5m
        labels: { severity: warning, component: instances, absent: "{{ $labels.member }}", scope: member }
        annotations:
          summary: '{{ $labels.name }}{{ with $labels.project }}{{ if ne . "default" }} ({{ . }}){{ end }}{{ end }} has stopped by itself'
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='InstanceEndedByItself', cluster=%q, project=%q, name=%q})" $labels.cluster $labels.project $labels.name | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            {{ $labels.name }}{{ with $labels.project }}{{ if ne . "default" }} in project {{ . }}{{ end }}{{ end }} on {{ $labels.member }} has stopped without a request: it was
            shut down from inside, or its first process ended. The server does not start it again. Run lxc (or incus) start
            {{ $labels.name }}{{ with $labels.project }}{{ if ne . "default" }} --project {{ . }}{{ end }}{{ end }}.
          runbook_url: /runbooks/InstanceEndedByItself.md
          dashboard_url: /d/rackwatch-instance
          dashboard_panel: "54048" # OOM kills and crashes
          verdict: *verdict
          last_seen: '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
          last_seen_local: '{{ range printf "time() + lxd:rackwatch_utc_offset_seconds:last{cluster=%q}" $labels.cluster | query }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}'
          fault_period: >-
            {{ with printf "rackwatch_scrapes:lxd_period{alert='InstanceEndedByItself', cluster=%q, project=%q, name=%q}" $labels.cluster $labels.project $labels.name | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}

      # Ignores virtual machines that never had an agent, such as those with another operating system. The recording
      # rule `instance_agent_seen` queries the metrics of LXD and Incus separately, because max_over_time() removes
      # the metric name: on the day of a migration from LXD to Incus, one selector for both would return duplicate
      # series.
      - alert: InstanceAgentGone
        expr: rackwatch_scrapes:instance_agent_up == 0 and rackwatch_scrapes:instance_agent_seen
        for: 30m # the agent of a virtual machine starts last, also during upgrades
        keep_firing_for: 5m
        labels: { severity: info, component: instances }
        annotations:
          summary: The agent in {{ $labels.name }}{{ with $labels.project }}{{ if ne . "default" }} ({{ . }}){{ end }}{{ end }} does not respond any more
          description: >-
            The agent of the virtual machine {{ $labels.name }}{{ with $labels.project }}{{ if ne . "default" }} in project {{ . }}{{ end }}{{ end }} responded within the last
            day, but not for half an hour. The virtual machine runs, but its memory, file systems and addresses are unknown, and
            alerts about them cannot fire. Start the agent in it with systemctl start lxd-agent (or incus-agent).
          runbook_url: /runbooks/InstanceAgentGone.md
          dashboard_url: /d/rackwatch-instance
          dashboard_panel: "38982" # VM agent
          verdict: *verdict
          last_seen: '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
          last_seen_local: '{{ range printf "time() + lxd:rackwatch_utc_offset_seconds:last{cluster=%q}" $labels.cluster | query }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}'

      - alert: InstanceAddressLost
        expr: >-
          (rackwatch_scrapes:lxd_finding{check="InstanceAddressLost"} == 1)
          * on (cluster, thing) group_left (explained) topk by (cluster, thing) (1, lxd:rackwatch_alert_explained_info:speaker{alert="InstanceAddressLost"})
          unless on (cluster, thing) ALERTS{alertname="InstanceAddressLost", alertstate="firing", explained=""}
          or ignoring (explained) (rackwatch_scrapes:lxd_finding{check="InstanceAddressLost"} == 1)
        for: 7m # the addresses of an instance are read every five minutes
        keep_firing_for: 5m
        labels: { severity: warning, component: instances, absent: "{{ $labels.member }}", scope: member }
        annotations:
          summary: 'A running instance has no address: {{ reReplaceAll "(^| )default/" "$1" $labels.name }}'
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='InstanceAddressLost', cluster=%q, thing=%q})" $labels.cluster $labels.thing | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            The instance has lost its address, or has not got one from DHCP. If other instances of the network are affected,
            its DHCP server does not run or has no free address. Otherwise check the network service in the instance.
          runbook_url: /runbooks/InstanceAddressLost.md
          dashboard_url: /d/rackwatch-instances
          dashboard_panel: "59633" # Faults
          verdict: *verdict
          last_seen: '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
          last_seen_local: '{{ range printf "time() + lxd:rackwatch_utc_offset_seconds:last{cluster=%q}" $labels.cluster | query }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}'
          fault_period: >-
            {{ with printf "rackwatch_scrapes:lxd_period{alert='InstanceAddressLost', cluster=%q, thing=%q}" $labels.cluster $labels.thing | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}

      - alert: InstanceAddressDuplicate
        expr: >-
          (rackwatch_scrapes:lxd_finding{check="InstanceAddressDuplicate"} == 1)
          * on (cluster, thing) group_left (explained) topk by (cluster, thing) (1, lxd:rackwatch_alert_explained_info:speaker{alert="InstanceAddressDuplicate"})
          unless on (cluster, thing) ALERTS{alertname="InstanceAddressDuplicate", alertstate="firing", explained=""}
          or ignoring (explained) (rackwatch_scrapes:lxd_finding{check="InstanceAddressDuplicate"} == 1)
        for: 7m # the addresses of an instance are read every five minutes
        keep_firing_for: 5m
        labels: { severity: warning, component: instances, absent: "{{ $labels.member }}", scope: member }
        annotations:
          summary: The address of {{ reReplaceAll "(^| )default/" "$1" $labels.name }} is in use twice
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='InstanceAddressDuplicate', cluster=%q, thing=%q})" $labels.cluster $labels.thing | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            Another instance of its network, or the gateway, has the same address, so connections reach either of them. Usually
            a copy has kept the static address or the machine id of its original. Stop the copy, and change that in it.
          runbook_url: /runbooks/InstanceAddressDuplicate.md
          dashboard_url: /d/rackwatch-instances
          dashboard_panel: "59633" # Faults
          verdict: *verdict
          last_seen: '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
          last_seen_local: '{{ range printf "time() + lxd:rackwatch_utc_offset_seconds:last{cluster=%q}" $labels.cluster | query }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}'
          fault_period: >-
            {{ with printf "rackwatch_scrapes:lxd_period{alert='InstanceAddressDuplicate', cluster=%q, thing=%q}" $labels.cluster $labels.thing | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}

      - alert: InstanceOutsideBridge
        expr: >-
          (rackwatch_scrapes:lxd_finding{check="InstanceOutsideBridge"} == 1)
          * on (cluster, thing) group_left (explained) topk by (cluster, thing) (1, lxd:rackwatch_alert_explained_info:speaker{alert="InstanceOutsideBridge"})
          unless on (cluster, thing) ALERTS{alertname="InstanceOutsideBridge", alertstate="firing", explained=""}
          or ignoring (explained) (rackwatch_scrapes:lxd_finding{check="InstanceOutsideBridge"} == 1)
        for: 3m # the ports of a bridge are read once a minute
        keep_firing_for: 5m
        labels: { severity: warning, component: instances, absent: "{{ $labels.member }}", scope: member }
        annotations:
          summary: 'A running instance is cut off from its bridge: {{ reReplaceAll "(^| )default/" "$1" $labels.name }}'
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='InstanceOutsideBridge', cluster=%q, thing=%q})" $labels.cluster $labels.thing | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            Its interface on {{ $labels.member }} is not a port of the bridge, so it keeps its address but reaches nothing.
            A restart of the network of the host can do that. Restart the instance, or add the interface with ip link.
          runbook_url: /runbooks/InstanceOutsideBridge.md
          dashboard_url: /d/rackwatch-instances
          dashboard_panel: "59633" # Faults
          verdict: *verdict
          last_seen: '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
          last_seen_local: '{{ range printf "time() + lxd:rackwatch_utc_offset_seconds:last{cluster=%q}" $labels.cluster | query }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}'
          fault_period: >-
            {{ with printf "rackwatch_scrapes:lxd_period{alert='InstanceOutsideBridge', cluster=%q, thing=%q}" $labels.cluster $labels.thing | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}

      - alert: InstanceMemoryExhausted
        expr: >-
          (rackwatch_scrapes:lxd_finding{check="InstanceMemoryExhausted"} == 1)
          * on (cluster, thing) group_left (explained) topk by (cluster, thing) (1, lxd:rackwatch_alert_explained_info:speaker{alert="InstanceMemoryExhausted"})
          unless on (cluster, thing) ALERTS{alertname="InstanceMemoryExhausted", alertstate="firing", explained=""}
          or ignoring (explained) (rackwatch_scrapes:lxd_finding{check="InstanceMemoryExhausted"} == 1)
        for: 5m # a short peak ends by itself, or the kernel kills a process
        keep_firing_for: 5m
        labels: { severity: warning, component: instances }
        annotations:
          summary: '{{ reReplaceAll "(^| )default/" "$1" $labels.name }} is at its memory limit'
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='InstanceMemoryExhausted', cluster=%q, thing=%q})" $labels.cluster $labels.thing | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            No memory is left for the page cache, so the kernel keeps dropping and rereading the programs of the instance.
            It can stall like this for hours without an OOM kill. Raise limits.memory, or restart the service that has grown.
          runbook_url: /runbooks/InstanceMemoryExhausted.md
          dashboard_url: /d/rackwatch-instances
          dashboard_panel: "59633" # Faults
          verdict: *verdict
          last_seen: '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
          last_seen_local: '{{ range printf "time() + lxd:rackwatch_utc_offset_seconds:last{cluster=%q}" $labels.cluster | query }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}'
          fault_period: >-
            {{ with printf "rackwatch_scrapes:lxd_period{alert='InstanceMemoryExhausted', cluster=%q, thing=%q}" $labels.cluster $labels.thing | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}

      # Aggregated over members, because a moved instance has series on two members.
      - alert: InstanceOutOfMemory
        expr: >-
          ((sum without (member) (rackwatch_scrapes:instance_out_of_memory) > 0)
          unless on (cluster, project, name) rackwatch_scrapes:lxd_accepted{alert="InstanceOutOfMemory"})
          * on (cluster, project, name) group_left (explained) topk by (cluster, project, name) (1, lxd:rackwatch_alert_explained_info:speaker{alert="InstanceOutOfMemory"})
          unless on (cluster, project, name) ALERTS{alertname="InstanceOutOfMemory", alertstate="firing", explained=""}
          or ignoring (explained) ((sum without (member) (rackwatch_scrapes:instance_out_of_memory) > 0)
          unless on (cluster, project, name) rackwatch_scrapes:lxd_accepted{alert="InstanceOutOfMemory"})
        keep_firing_for: 30m # a job that fails every few minutes is one fault
        labels: { severity: warning, component: instances }
        annotations:
          summary: '{{ $labels.name }}{{ with $labels.project }}{{ if ne . "default" }} ({{ . }}){{ end }}{{ end }} ran out of memory'
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='InstanceOutOfMemory', cluster=%q, project=%q, name=%q})" $labels.cluster $labels.project $labels.name | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            The kernel has killed processes in {{ $labels.name }}{{ with $labels.project }}{{ if ne . "default" }} in project {{ . }}{{ end }}{{ end }} within the last 15 minutes,
            because the instance reached its memory limit. Check which services are missing there, then lxc (or incus) config
            get {{ $labels.name }} limits.memory{{ with $labels.project }}{{ if ne . "default" }} --project {{ . }}{{ end }}{{ end }}.
          runbook_url: /runbooks/InstanceOutOfMemory.md
          dashboard_url: /d/rackwatch-instance
          dashboard_panel: "54048" # OOM kills and crashes
          verdict: *verdict
          last_seen: '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
          last_seen_local: '{{ range printf "time() + lxd:rackwatch_utc_offset_seconds:last{cluster=%q}" $labels.cluster | query }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}'
          fault_period: >-
            {{ with printf "rackwatch_scrapes:lxd_period{alert='InstanceOutOfMemory', cluster=%q, project=%q, name=%q}" $labels.cluster $labels.project $labels.name | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}

      - alert: InstanceRestartLoop
        expr: >-
          (rackwatch_scrapes:lxd_finding{check="InstanceRestartLoop"} == 1)
          * on (cluster, thing) group_left (explained) topk by (cluster, thing) (1, lxd:rackwatch_alert_explained_info:speaker{alert="InstanceRestartLoop"})
          unless on (cluster, thing) ALERTS{alertname="InstanceRestartLoop", alertstate="firing", explained=""}
          or ignoring (explained) (rackwatch_scrapes:lxd_finding{check="InstanceRestartLoop"} == 1)
        for: 2m # the count already delays the alert
        keep_firing_for: 5m
        labels: { severity: warning, component: instances, absent: "{{ $labels.member }}", scope: member }
        annotations:
          summary: '{{ reReplaceAll "(^| )default/" "$1" $labels.name }} restarts again and again'
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='InstanceRestartLoop', cluster=%q, thing=%q})" $labels.cluster $labels.thing | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            The instance crashes or reboots soon after each start, and the server starts it again. It is listed as running,
            but its services are interrupted. lxc (or incus) console --show-log shows its last messages.
          runbook_url: /runbooks/InstanceRestartLoop.md
          dashboard_url: /d/rackwatch-instances
          dashboard_panel: "59633" # Faults
          verdict: *verdict
          last_seen: '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
          last_seen_local: '{{ range printf "time() + lxd:rackwatch_utc_offset_seconds:last{cluster=%q}" $labels.cluster | query }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}'
          fault_period: >-
            {{ with printf "rackwatch_scrapes:lxd_period{alert='InstanceRestartLoop', cluster=%q, thing=%q}" $labels.cluster $labels.thing | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}

      - alert: InstanceProcessesExhausted
        expr: >-
          (rackwatch_scrapes:lxd_finding{check="InstanceProcessesExhausted"} == 1)
          * on (cluster, thing) group_left (explained) topk by (cluster, thing) (1, lxd:rackwatch_alert_explained_info:speaker{alert="InstanceProcessesExhausted"})
          unless on (cluster, thing) ALERTS{alertname="InstanceProcessesExhausted", alertstate="firing", explained=""}
          or ignoring (explained) (rackwatch_scrapes:lxd_finding{check="InstanceProcessesExhausted"} == 1)
        for: 7m # the state of an instance is read every five minutes
        keep_firing_for: 5m
        labels: { severity: warning, component: instances, absent: "{{ $labels.member }}", scope: member }
        annotations:
          summary: '{{ reReplaceAll "(^| )default/" "$1" $labels.name }} is at its limit of processes'
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='InstanceProcessesExhausted', cluster=%q, thing=%q})" $labels.cluster $labels.thing | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            At the limit, its programs cannot start processes or threads, and logins fail too. Raise limits.processes, which
            needs no restart, and then look for the program that has too many.
          runbook_url: /runbooks/InstanceProcessesExhausted.md
          dashboard_url: /d/rackwatch-instances
          dashboard_panel: "59633" # Faults
          verdict: *verdict
          last_seen: '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
          last_seen_local: '{{ range printf "time() + lxd:rackwatch_utc_offset_seconds:last{cluster=%q}" $labels.cluster | query }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}'
          fault_period: >-
            {{ with printf "rackwatch_scrapes:lxd_period{alert='InstanceProcessesExhausted', cluster=%q, thing=%q}" $labels.cluster $labels.thing | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}

      # The ratio excludes caches. At 0.95, the kernel has already freed them and is about to kill processes.
      - alert: MemberMemoryFull
        expr: >-
          ((rackwatch_scrapes:member_memory_used_ratio > 0.95)
          unless on (cluster, member) rackwatch_scrapes:lxd_accepted{alert="MemberMemoryFull"})
          * on (cluster, member) group_left (explained) topk by (cluster, member) (1, lxd:rackwatch_alert_explained_info:speaker{alert="MemberMemoryFull"})
          unless on (cluster, member) ALERTS{alertname="MemberMemoryFull", alertstate="firing", explained=""}
          or ignoring (explained) ((rackwatch_scrapes:member_memory_used_ratio > 0.95)
          unless on (cluster, member) rackwatch_scrapes:lxd_accepted{alert="MemberMemoryFull"})
        for: 10m # an evacuation causes a peak
        keep_firing_for: 5m
        labels: { severity: warning, component: lxd }
        annotations:
          summary: "{{ $labels.member }} has {{ $value | humanizePercentage }} of its memory in use"
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='MemberMemoryFull', cluster=%q, member=%q})" $labels.cluster $labels.member | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            At {{ $value | humanizePercentage }}, the kernel of {{ $labels.member }} will soon kill processes.
            Free memory there: lxc (or incus) list --all-projects -c nm shows how much each instance uses.
          runbook_url: /runbooks/MemberMemoryFull.md
          dashboard_url: /d/rackwatch-cluster
          dashboard_panel: "22308" # Memory by member
          verdict: *verdict
          last_seen: '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
          last_seen_local: '{{ range printf "time() + lxd:rackwatch_utc_offset_seconds:last{cluster=%q}" $labels.cluster | query }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}'
          fault_period: >-
            {{ with printf "rackwatch_scrapes:lxd_period{alert='MemberMemoryFull', cluster=%q, member=%q}" $labels.cluster $labels.member | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}

      # Compared with the median of all members, because the clock of rackwatch's host may be wrong too. The limit
      # is 3 s, because other members treat a member with a difference of 5 s as offline. Aggregated over members,
      # for their median.
      - alert: MemberClockOff
        expr: >-
          ((abs(rackwatch_scrapes:member_clock_offset_seconds - on (cluster) group_left quantile by (cluster) (0.5, rackwatch_scrapes:member_clock_offset_seconds)) > 3)
          unless on (cluster, member) rackwatch_scrapes:lxd_accepted{alert="MemberClockOff"})
          * on (cluster, member) group_left (explained) topk by (cluster, member) (1, lxd:rackwatch_alert_explained_info:speaker{alert="MemberClockOff"})
          unless on (cluster, member) ALERTS{alertname="MemberClockOff", alertstate="firing", explained=""}
          or ignoring (explained) ((abs(rackwatch_scrapes:member_clock_offset_seconds - on (cluster) group_left quantile by (cluster) (0.5, rackwatch_scrapes:member_clock_offset_seconds)) > 3)
          unless on (cluster, member) rackwatch_scrapes:lxd_accepted{alert="MemberClockOff"})
        for: 5m # a host contacts its time servers after a boot
        keep_firing_for: 5m
        labels: { severity: warning, component: lxd, absent: "{{ $labels.member }}", scope: member }
        annotations:
          summary: The clock of {{ $labels.member }} is wrong by {{ $value | humanizeDuration }}
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='MemberClockOff', cluster=%q, member=%q})" $labels.cluster $labels.member | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            The clock of {{ $labels.member }} differs from the median of all members by {{ $value | humanizeDuration }}. At an
            offset of 5 s, the others treat it as offline, and its Ceph monitor leaves the quorum much earlier. chronyc
            tracking on the member shows whether it has a time server.
          runbook_url: /runbooks/MemberClockOff.md
          dashboard_url: /d/rackwatch-maintenance
          dashboard_panel: "89763" # Versions and clocks
          verdict: *verdict
          last_seen: '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
          last_seen_local: '{{ range printf "time() + lxd:rackwatch_utc_offset_seconds:last{cluster=%q}" $labels.cluster | query }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}'
          fault_period: >-
            {{ with printf "rackwatch_scrapes:lxd_period{alert='MemberClockOff', cluster=%q, member=%q}" $labels.cluster $labels.member | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}

      # Only compares members with the same architecture, because others have other kernels. Uses one architecture
      # per member, because two rackwatch replicas may report different labels. Aggregated over members, to count
      # the different versions.
      - alert: MemberVersionsDiffer
        expr: >-
          max by (cluster) (count by (cluster, architecture) (count by (cluster, architecture, version, kernel, os) (
          rackwatch_scrapes:member_software_info
          * on (cluster, member) group_left (architecture) topk by (cluster, member) (1, rackwatch_scrapes:member_architecture)
          or ignoring (architecture) rackwatch_scrapes:member_software_info
          ))) > 1
        for: 2d # an upgrade with its reboots takes less time
        keep_firing_for: 5m
        labels: { severity: info, component: lxd }
        annotations:
          summary: The members have {{ $value }} different sets of versions
          description: >-
            Members have had different versions of the server, the kernel or the operating system for two days. One of them
            was not upgraded, or not rebooted afterwards. The table of versions on the dashboard about maintenance shows
            which.
          runbook_url: /runbooks/MemberVersionsDiffer.md
          dashboard_url: /d/rackwatch-maintenance
          dashboard_panel: "89763" # Versions and clocks
          verdict: *verdict
          last_seen: '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
          last_seen_local: '{{ range printf "time() + lxd:rackwatch_utc_offset_seconds:last{cluster=%q}" $labels.cluster | query }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}'

      # An expired certificate can stop the whole cluster. LXD and Incus renew ACME certificates 18 to 30 days
      # before they expire. If they have less than 14 days left, the renewal has failed.
      # MicroOVN renews those of its servers.
      - alert: CertificateExpiring
        expr: >-
          ((rackwatch_scrapes:certificate_expiry_timestamp_seconds{kind!="pinned"} - time() < 30 * 86400
          unless rackwatch_scrapes:certificate_expiry_timestamp_seconds{kind="cluster", name="acme"} > time() + 14 * 86400
          unless rackwatch_scrapes:ovn_certificate_renewal_due_timestamp_seconds > time())
          unless on (cluster, kind, name, fingerprint) rackwatch_scrapes:lxd_accepted{alert="CertificateExpiring"})
          * on (cluster, kind, name, fingerprint) group_left (explained) topk by (cluster, kind, name, fingerprint) (1, lxd:rackwatch_alert_explained_info:speaker{alert="CertificateExpiring"})
          unless on (cluster, kind, name, fingerprint) ALERTS{alertname="CertificateExpiring", alertstate="firing", explained=""}
          or ignoring (explained) ((rackwatch_scrapes:certificate_expiry_timestamp_seconds{kind!="pinned"} - time() < 30 * 86400
          unless rackwatch_scrapes:certificate_expiry_timestamp_seconds{kind="cluster", name="acme"} > time() + 14 * 86400
          unless rackwatch_scrapes:ovn_certificate_renewal_due_timestamp_seconds > time())
          unless on (cluster, kind, name, fingerprint) rackwatch_scrapes:lxd_accepted{alert="CertificateExpiring"})
        for: 1h # not urgent after years of validity
        keep_firing_for: 5m
        labels: { severity: warning, component: lxd }
        annotations:
          summary: Certificate {{ if eq $labels.kind "cluster" }}API{{ else }}{{ $labels.kind }}{{ end }} {{ with $labels.name }}{{ . }} {{ end }}({{ $labels.fingerprint }}) expires in {{ $value | humanizeDuration }}
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='CertificateExpiring', cluster=%q, kind=%q, name=%q, fingerprint=%q})" $labels.cluster $labels.kind $labels.name $labels.fingerprint | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            When the certificate of the API expires, nothing can connect to LXD or Incus over the network. Other kinds
            affect only the user of the certificate. Renew it before it expires; the runbook has the commands.
          runbook_url: /runbooks/CertificateExpiring.md
          dashboard_url: /d/rackwatch-maintenance
          dashboard_panel: "50871" # Certificates
          verdict: *verdict
          last_seen: '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
          last_seen_local: '{{ range printf "time() + lxd:rackwatch_utc_offset_seconds:last{cluster=%q}" $labels.cluster | query }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}'
          fault_period: >-
            {{ with printf "rackwatch_scrapes:lxd_period{alert='CertificateExpiring', cluster=%q, kind=%q, name=%q, fingerprint=%q}" $labels.cluster $labels.kind $labels.name $labels.fingerprint | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}

      - alert: CertificateExpiresSoon
        expr: >-
          ((rackwatch_scrapes:member_certificate_expiry_timestamp_seconds{kind=~"cluster|own|server|ovn"} - time() < 7 * 86400)
          unless on (cluster, kind, name, fingerprint) rackwatch_scrapes:lxd_accepted{alert="CertificateExpiresSoon"})
          * on (cluster, kind, name, fingerprint) group_left (explained) topk by (cluster, kind, name, fingerprint) (1, lxd:rackwatch_alert_explained_info:speaker{alert="CertificateExpiresSoon"})
          unless on (cluster, kind, name, fingerprint) ALERTS{alertname="CertificateExpiresSoon", alertstate="firing", explained=""}
          or ignoring (explained) ((rackwatch_scrapes:member_certificate_expiry_timestamp_seconds{kind=~"cluster|own|server|ovn"} - time() < 7 * 86400)
          unless on (cluster, kind, name, fingerprint) rackwatch_scrapes:lxd_accepted{alert="CertificateExpiresSoon"})
        for: 10m # time to correct a wrong clock on the host of Prometheus
        keep_firing_for: 5m
        labels: { severity: critical, component: lxd }
        annotations:
          summary: Certificate {{ if eq $labels.kind "cluster" }}API{{ else }}{{ $labels.kind }}{{ end }} ({{ $labels.fingerprint }}) expires in {{ $value | humanizeDuration }}
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='CertificateExpiresSoon', cluster=%q, kind=%q, name=%q, fingerprint=%q})" $labels.cluster $labels.kind $labels.name $labels.fingerprint | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            The certificate expires within seven days, or has expired. When that of the API or of a server expires,
            connections to LXD or Incus fail at once. With the kind own, rackwatch loses its access. Renew it today; the runbook has
            the commands.
          runbook_url: /runbooks/CertificateExpiresSoon.md
          dashboard_url: /d/rackwatch-maintenance
          dashboard_panel: "50871" # Certificates
          verdict: *verdict
          last_seen: '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
          last_seen_local: '{{ range printf "time() + lxd:rackwatch_utc_offset_seconds:last{cluster=%q}" $labels.cluster | query }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}'
          fault_period: >-
            {{ with printf "rackwatch_scrapes:lxd_period{alert='CertificateExpiresSoon', cluster=%q, kind=%q, name=%q, fingerprint=%q}" $labels.cluster $labels.kind $labels.name $labels.fingerprint | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}

      # Even copying a large volume takes less than 6 h. Commands and consoles are ignored: they last as long as
      # they are used.
      - alert: OperationHangs
        expr: >-
          ((time() - rackwatch_scrapes:operations_oldest_start_timestamp_seconds{description!~"Executing command|Showing console"} > 6 * 3600)
          unless on (cluster, member, description) rackwatch_scrapes:lxd_accepted{alert="OperationHangs"})
          * on (cluster, member, description) group_left (explained) topk by (cluster, member, description) (1, lxd:rackwatch_alert_explained_info:speaker{alert="OperationHangs"})
          unless on (cluster, member, description) ALERTS{alertname="OperationHangs", alertstate="firing", explained=""}
          or ignoring (explained) ((time() - rackwatch_scrapes:operations_oldest_start_timestamp_seconds{description!~"Executing command|Showing console"} > 6 * 3600)
          unless on (cluster, member, description) rackwatch_scrapes:lxd_accepted{alert="OperationHangs"})
        keep_firing_for: 5m
        labels: { severity: warning, component: lxd }
        annotations:
          summary: "An operation on {{ $labels.member }} has not ended: {{ $labels.description }}"
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='OperationHangs', cluster=%q, member=%q, description=%q})" $labels.cluster $labels.member $labels.description | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            The operation "{{ $labels.description }}" on {{ $labels.member }} has been running for
            {{ $value | humanizeDuration }}. It blocks other operations on the same instance or volume, such as a stop or a
            snapshot. lxc (or incus) operation list shows it.
          runbook_url: /runbooks/OperationHangs.md
          dashboard_url: /d/rackwatch-cluster
          dashboard_panel: "13108" # Operations in progress
          verdict: *verdict
          last_seen: '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
          last_seen_local: '{{ range printf "time() + lxd:rackwatch_utc_offset_seconds:last{cluster=%q}" $labels.cluster | query }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}'
          fault_period: >-
            {{ with printf "rackwatch_scrapes:lxd_period{alert='OperationHangs', cluster=%q, member=%q, description=%q}" $labels.cluster $labels.member $labels.description | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}

      # Selected by name, because LXD's severities are not useful: a failed autostart, a wrong clock and a
      # certificate that cannot be updated all are "low". Warnings about missing features of the kernel or the host
      # are ignored, and an offline member has its own alert. Aggregated over projects, to count all warnings of a
      # member.
      - alert: ServerWarningActive
        expr: >-
          ((sum without (project, severity_level) (rackwatch_scrapes:warnings{warning!~".*CGroup.*|.*AppArmor.*|SELinux.*|.*netfilter.*|Missing virtiofsd|IPv6 networks.*|Instance type not operational|Offline cluster member"}) > 0)
          unless on (cluster, member, warning) rackwatch_scrapes:lxd_accepted{alert="ServerWarningActive"})
          * on (cluster, member, warning) group_left (explained) topk by (cluster, member, warning) (1, lxd:rackwatch_alert_explained_info:speaker{alert="ServerWarningActive"})
          unless on (cluster, member, warning) ALERTS{alertname="ServerWarningActive", alertstate="firing", explained=""}
          or ignoring (explained) ((sum without (project, severity_level) (rackwatch_scrapes:warnings{warning!~".*CGroup.*|.*AppArmor.*|SELinux.*|.*netfilter.*|Missing virtiofsd|IPv6 networks.*|Instance type not operational|Offline cluster member"}) > 0)
          unless on (cluster, member, warning) rackwatch_scrapes:lxd_accepted{alert="ServerWarningActive"})
        for: 15m # LXD resolves many of its warnings itself
        keep_firing_for: 5m
        labels: { severity: warning, component: lxd, maintenance: expected }
        annotations:
          summary: "The server warns on {{ $labels.member }}: {{ $labels.warning }}"
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='ServerWarningActive', cluster=%q, member=%q, warning=%q})" $labels.cluster $labels.member $labels.warning | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            The server has had the warning "{{ $labels.warning }}" about {{ $value }} entities for 15 minutes. lxc (or incus)
            warning list shows them. Acknowledge them there when you know the cause.
          runbook_url: /runbooks/ServerWarningActive.md
          dashboard_url: /d/rackwatch-maintenance
          dashboard_panel: "40740" # Server warnings
          verdict: *verdict
          last_seen: '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
          last_seen_local: '{{ range printf "time() + lxd:rackwatch_utc_offset_seconds:last{cluster=%q}" $labels.cluster | query }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}'
          fault_period: >-
            {{ with printf "rackwatch_scrapes:lxd_period{alert='ServerWarningActive', cluster=%q, member=%q, warning=%q}" $labels.cluster $labels.member $labels.warning | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}

      # Image servers have a new version every day, or at least every two or three weeks, so 45 days without one
      # indicate a fault.
      - alert: ImagesNotUpdated
        expr: >-
          (time() - rackwatch_scrapes:project_images_auto_updated_timestamp_seconds > 45 * 86400)
          unless on (cluster, project) rackwatch_scrapes:lxd_accepted{alert="ImagesNotUpdated"}
        keep_firing_for: 5m
        labels: { severity: info, component: lxd }
        annotations:
          summary: Images{{ with $labels.project }}{{ if ne . "default" }} in project {{ . }}{{ end }}{{ end }} have not been updated for {{ $value | humanizeDuration }}
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='ImagesNotUpdated', cluster=%q, project=%q})" $labels.cluster $labels.project | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            The server searches for new images every few hours, but has stored none for {{ $value | humanizeDuration }}. New
            instances start with old packages and their vulnerabilities. Check in the log whether the server reaches the image
            server: journalctl -u snap.lxd.daemon (or incus).
          runbook_url: /runbooks/ImagesNotUpdated.md
          dashboard_url: /d/rackwatch-instances
          dashboard_panel: "92477" # Newest image by project
          verdict: *verdict
          last_seen: '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
          last_seen_local: '{{ range printf "time() + lxd:rackwatch_utc_offset_seconds:last{cluster=%q}" $labels.cluster | query }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}'
          fault_period: >-
            {{ with printf "rackwatch_scrapes:lxd_period{alert='ImagesNotUpdated', cluster=%q, project=%q}" $labels.cluster $labels.project | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}

      # Above 0.9, LXD may reject the next instance or volume.
      - alert: ProjectQuotaNear
        expr: >-
          (rackwatch_scrapes:project_used_ratio > 0.9)
          unless on (cluster, project, resource) rackwatch_scrapes:lxd_accepted{alert="ProjectQuotaNear"}
        for: 30m # builds and migrations temporarily need space
        keep_firing_for: 5m
        labels: { severity: info, component: instances }
        annotations:
          summary: Project {{ $labels.project }} uses {{ $value | humanizePercentage }} of its {{ $labels.resource }}
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='ProjectQuotaNear', cluster=%q, project=%q, resource=%q})" $labels.cluster $labels.project $labels.resource | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            Project {{ $labels.project }} uses {{ $value | humanizePercentage }} of its limit for {{ $labels.resource }}. The
            server rejects anything above the limit. lxc (or incus) project info {{ $labels.project }} shows all limits.
          runbook_url: /runbooks/ProjectQuotaNear.md
          dashboard_url: /d/rackwatch-instances
          dashboard_panel: "66827" # Limits of the projects
          verdict: *verdict
          last_seen: '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
          last_seen_local: '{{ range printf "time() + lxd:rackwatch_utc_offset_seconds:last{cluster=%q}" $labels.cluster | query }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}'
          fault_period: >-
            {{ with printf "rackwatch_scrapes:lxd_period{alert='ProjectQuotaNear', cluster=%q, project=%q, resource=%q}" $labels.cluster $labels.project $labels.resource | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}

      # The deadline is two intervals of the schedule after the last snapshot, so a single failed snapshot is not
      # reported.
      - alert: SnapshotOverdue
        expr: >-
          ((time() - rackwatch_scrapes:snapshot_deadline_timestamp_seconds > 0)
          unless on (cluster, project, name, pool, volume) rackwatch_scrapes:lxd_accepted{alert="SnapshotOverdue"})
          * on (cluster, project, name, pool, volume) group_left (explained) topk by (cluster, project, name, pool, volume) (1, lxd:rackwatch_alert_explained_info:speaker{alert="SnapshotOverdue"})
          unless on (cluster, project, name, pool, volume) ALERTS{alertname="SnapshotOverdue", alertstate="firing", explained=""}
          or ignoring (explained) ((time() - rackwatch_scrapes:snapshot_deadline_timestamp_seconds > 0)
          unless on (cluster, project, name, pool, volume) rackwatch_scrapes:lxd_accepted{alert="SnapshotOverdue"})
        for: 1h # the server creates its snapshots one after the other
        keep_firing_for: 5m
        labels: { severity: warning, component: instances }
        annotations:
          summary: Snapshots of {{ $labels.name }}{{ $labels.volume }}{{ with $labels.project }}{{ if ne . "default" }} ({{ . }}){{ end }}{{ end }} are overdue
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='SnapshotOverdue', cluster=%q, project=%q, name=%q, pool=%q, volume=%q})" $labels.cluster $labels.project $labels.name $labels.pool $labels.volume | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            According to the schedule, {{ with $labels.name }}instance {{ . }}{{ end }}{{ with $labels.volume }}volume
            {{ . }}{{ end }}{{ with $labels.project }}{{ if ne . "default" }} in project {{ . }}{{ end }}{{ end }} has missed two snapshots. Changes since the last snapshot are
            not protected. The log of the server shows the reason.
          runbook_url: /runbooks/SnapshotOverdue.md
          dashboard_url: /d/rackwatch-instances
          dashboard_panel: "95012" # Snapshots by schedule
          verdict: *verdict
          last_seen: '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
          last_seen_local: '{{ range printf "time() + lxd:rackwatch_utc_offset_seconds:last{cluster=%q}" $labels.cluster | query }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}'
          fault_period: >-
            {{ with printf "rackwatch_scrapes:lxd_period{alert='SnapshotOverdue', cluster=%q, project=%q, name=%q, pool=%q, volume=%q}" $labels.cluster $labels.project $labels.name $labels.pool $labels.volume | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}

      # 0.9 leaves time to react. Uses the file systems that the kernel of the instance reports. If the root disk
      # has no file system of its own, the rule uses the disk devices and their quotas. This applies to containers
      # on dir and btrfs: Incus reports no file system for them, and LXD reports the whole pool with an empty label
      # `device`. StoragePoolNearlyFull covers the pool. The disk usage of a virtual machine is ignored, because
      # deleted data still counts, and snapshots may count as well. Aggregated over members, because a moved
      # instance has series on two members.
      - alert: InstanceDiskNearlyFull
        expr: >-
          ((rackwatch_scrapes:filesystem_used_ratio{device!=""} > 0.9
          or rackwatch_scrapes:instance_disk_used_ratio > 0.9
          unless on (cluster, project, name) (rackwatch_scrapes:filesystem_used_ratio{mountpoint="/", device!=""} or rackwatch_scrapes:instance_info{kind="virtual-machine"}))
          unless on (cluster, project, name) rackwatch_scrapes:lxd_accepted{alert="InstanceDiskNearlyFull"})
          * on (cluster, project, name) group_left (explained) topk by (cluster, project, name) (1, lxd:rackwatch_alert_explained_info:speaker{alert="InstanceDiskNearlyFull"})
          unless on (cluster, project, name) ALERTS{alertname="InstanceDiskNearlyFull", alertstate="firing", explained=""}
          or ignoring (explained) ((rackwatch_scrapes:filesystem_used_ratio{device!=""} > 0.9
          or rackwatch_scrapes:instance_disk_used_ratio > 0.9
          unless on (cluster, project, name) (rackwatch_scrapes:filesystem_used_ratio{mountpoint="/", device!=""} or rackwatch_scrapes:instance_info{kind="virtual-machine"}))
          unless on (cluster, project, name) rackwatch_scrapes:lxd_accepted{alert="InstanceDiskNearlyFull"})
        for: 30m # a build or a database dump temporarily needs space
        keep_firing_for: 5m
        labels: { severity: warning, component: instances }
        annotations:
          summary: '{{ $labels.name }}{{ with $labels.project }}{{ if ne . "default" }} ({{ . }}){{ end }}{{ end }} uses {{ $value | humanizePercentage }} of a disk'
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='InstanceDiskNearlyFull', cluster=%q, project=%q, name=%q})" $labels.cluster $labels.project $labels.name | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            {{ with $labels.mountpoint }}{{ . }}{{ else }}Disk {{ $labels.device }}{{ end }} of {{ $labels.name }}{{ with $labels.project }}{{ if ne . "default" }} in project {{ . }}{{ end }}{{ end }}
            is {{ $value | humanizePercentage }} full. When it is full, programs in the instance fail at
            their next write. Run df there, then lxc (or incus) config device show {{ $labels.name }}{{ with $labels.project }}{{ if ne . "default" }} --project {{ . }}{{ end }}{{ end }}.
          runbook_url: /runbooks/InstanceDiskNearlyFull.md
          dashboard_url: /d/rackwatch-instance
          dashboard_panel: "66429" # File systems
          verdict: *verdict
          last_seen: '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
          last_seen_local: '{{ range printf "time() + lxd:rackwatch_utc_offset_seconds:last{cluster=%q}" $labels.cluster | query }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}'
          fault_period: >-
            {{ with printf "rackwatch_scrapes:lxd_period{alert='InstanceDiskNearlyFull', cluster=%q, project=%q, name=%q}" $labels.cluster $labels.project $labels.name | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}

      - alert: NetworkUnavailable
        expr: >-
          ((rackwatch_scrapes:network_up == 0)
          unless on (cluster, project, network, member) rackwatch_scrapes:lxd_accepted{alert="NetworkUnavailable"})
          * on (cluster, project, network, member) group_left (explained) topk by (cluster, project, network, member) (1, lxd:rackwatch_alert_explained_info:speaker{alert="NetworkUnavailable"})
          unless on (cluster, project, network, member) ALERTS{alertname="NetworkUnavailable", alertstate="firing", explained=""}
          or ignoring (explained) ((rackwatch_scrapes:network_up == 0)
          unless on (cluster, project, network, member) rackwatch_scrapes:lxd_accepted{alert="NetworkUnavailable"})
        for: 10m # the server tries again every minute, and OVN may need to elect a leader first
        keep_firing_for: 5m
        labels: { severity: warning, component: network, maintenance: expected }
        annotations:
          summary: Network {{ $labels.network }}{{ with $labels.project }}{{ if ne . "default" }} ({{ . }}){{ end }}{{ end }} is not started{{ with $labels.member }} on {{ . }}{{ end }}
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='NetworkUnavailable', cluster=%q, project=%q, network=%q, member=%q})" $labels.cluster $labels.project $labels.network $labels.member | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            The server has not been able to start network {{ $labels.network }}{{ with $labels.project }}{{ if ne . "default" }} in project {{ . }}{{ end }}{{ end }} for ten minutes,
            or its creation is incomplete. Its instances start without a network, or not at all. Run lxc (or incus) network
            show {{ $labels.network }}{{ with $labels.project }}{{ if ne . "default" }} --project {{ . }}{{ end }}{{ end }}, and read the log of the server.
          runbook_url: /runbooks/NetworkUnavailable.md
          dashboard_url: /d/rackwatch-network
          dashboard_panel: "19541" # Path to the internet
          verdict: *verdict
          last_seen: '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
          last_seen_local: '{{ range printf "time() + lxd:rackwatch_utc_offset_seconds:last{cluster=%q}" $labels.cluster | query }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}'
          fault_period: >-
            {{ with printf "rackwatch_scrapes:lxd_period{alert='NetworkUnavailable', cluster=%q, project=%q, network=%q, member=%q}" $labels.cluster $labels.project $labels.network $labels.member | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}

      # Networks with at most eight addresses are ignored, because they are usually created for a fixed number of
      # instances.
      - alert: NetworkAddressesFew
        expr: >-
          ((rackwatch_scrapes:network_addresses_free_ratio < 0.05)
          unless on (cluster, project, network, member) rackwatch_scrapes:lxd_accepted{alert="NetworkAddressesFew"})
          * on (cluster, project, network, member) group_left (explained) topk by (cluster, project, network, member) (1, lxd:rackwatch_alert_explained_info:speaker{alert="NetworkAddressesFew"})
          unless on (cluster, project, network, member) ALERTS{alertname="NetworkAddressesFew", alertstate="firing", explained=""}
          or ignoring (explained) ((rackwatch_scrapes:network_addresses_free_ratio < 0.05)
          unless on (cluster, project, network, member) rackwatch_scrapes:lxd_accepted{alert="NetworkAddressesFew"})
        for: 15m # CI jobs temporarily create many instances
        keep_firing_for: 5m
        labels: { severity: warning, component: network }
        annotations:
          summary: "{{ range printf \"topk(1, ovn_network_info{cluster=%q, network=%q, project!=''})\" $labels.cluster $labels.network | query }}{{ if ne .Labels.project \"default\" }}{{ .Labels.project }}/{{ end }}{{ .Labels.lxd_network }}{{ else }}{{ $labels.network }}{{ end }}{{ with $labels.member }} on {{ . }}{{ end }} has {{ $value | humanizePercentage }} of its addresses left"
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='NetworkAddressesFew', cluster=%q, project=%q, network=%q, member=%q})" $labels.cluster $labels.project $labels.network $labels.member | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            {{ $value | humanizePercentage }} of the IPv4 addresses of network {{ range printf "topk(1, ovn_network_info{cluster=%q, network=%q, project!=''})" $labels.cluster $labels.network | query }}{{ if ne .Labels.project "default" }}{{ .Labels.project }}/{{ end }}{{ .Labels.lxd_network }}{{ else }}{{ $labels.network }}{{ end }} are free. When none is left, new
            instances start without an address and without an error. Check for reserved ranges and for leases of deleted
            instances, then extend the range or the subnet.
          runbook_url: /runbooks/NetworkAddressesFew.md
          dashboard_url: /d/rackwatch-network
          dashboard_panel: "61773" # Networks
          verdict: *verdict
          last_seen: '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
          last_seen_local: '{{ range printf "time() + lxd:rackwatch_utc_offset_seconds:last{cluster=%q}" $labels.cluster | query }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}'
          fault_period: >-
            {{ with printf "rackwatch_scrapes:lxd_period{alert='NetworkAddressesFew', cluster=%q, project=%q, network=%q, member=%q}" $labels.cluster $labels.project $labels.network $labels.member | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}

      - alert: NetworkPeerDown
        expr: >-
          ((rackwatch_scrapes:network_peer_state{state=~"pending|errored"} == 1)
          unless on (cluster, project, network, peer) rackwatch_scrapes:lxd_accepted{alert="NetworkPeerDown"})
          * on (cluster, project, network, peer) group_left (explained) topk by (cluster, project, network, peer) (1, lxd:rackwatch_alert_explained_info:speaker{alert="NetworkPeerDown"})
          unless on (cluster, project, network, peer) ALERTS{alertname="NetworkPeerDown", alertstate="firing", explained=""}
          or ignoring (explained) ((rackwatch_scrapes:network_peer_state{state=~"pending|errored"} == 1)
          unless on (cluster, project, network, peer) rackwatch_scrapes:lxd_accepted{alert="NetworkPeerDown"})
        for: 1h # both peers are created manually, possibly by different people
        keep_firing_for: 5m
        labels: { severity: warning, component: network }
        annotations:
          summary: Peer {{ $labels.peer }} of network {{ $labels.network }}{{ with $labels.project }}{{ if ne . "default" }} ({{ . }}){{ end }}{{ end }} is not connected
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='NetworkPeerDown', cluster=%q, project=%q, network=%q, peer=%q})" $labels.cluster $labels.project $labels.network $labels.peer | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            The peer {{ $labels.peer }} of network {{ $labels.network }}{{ with $labels.project }}{{ if ne . "default" }} in project {{ . }}{{ end }}{{ end }} has been
            {{ $labels.state }} for an hour. The other network lacks the corresponding peer, so instances of the two networks
            cannot reach each other. Run lxc (or incus) network peer list {{ $labels.network }}{{ with $labels.project }}{{ if ne . "default" }} --project {{ . }}{{ end }}{{ end }}.
          runbook_url: /runbooks/NetworkPeerDown.md
          dashboard_url: /d/rackwatch-network
          dashboard_panel: "19541" # Path to the internet
          verdict: *verdict
          last_seen: '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
          last_seen_local: '{{ range printf "time() + lxd:rackwatch_utc_offset_seconds:last{cluster=%q}" $labels.cluster | query }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}'
          fault_period: >-
            {{ with printf "rackwatch_scrapes:lxd_period{alert='NetworkPeerDown', cluster=%q, project=%q, network=%q, peer=%q}" $labels.cluster $labels.project $labels.network $labels.peer | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}

      # Excludes mesh links, which are down while the member at the other end reboots. MeshLinkDown covers them.
      - alert: LinkDown
        expr: >-
          ((rackwatch_scrapes:link_up{role!="mesh"} == 0)
          unless on (cluster, member, device) rackwatch_scrapes:lxd_accepted{alert="LinkDown"})
          * on (cluster, member, device) group_left (explained) topk by (cluster, member, device) (1, lxd:rackwatch_alert_explained_info:speaker{alert="LinkDown"})
          unless on (cluster, member, device) ALERTS{alertname="LinkDown", alertstate="firing", explained=""}
          or ignoring (explained) ((rackwatch_scrapes:link_up{role!="mesh"} == 0)
          unless on (cluster, member, device) rackwatch_scrapes:lxd_accepted{alert="LinkDown"})
        for: 2m # spanning tree and LACP take up to a minute
        keep_firing_for: 7m # longer than BondLegLost, which it mutes
        labels: { severity: warning, component: network, absent: "{{ $labels.member }}", scope: member }
        annotations:
          summary: "{{ $labels.device }} ({{ $labels.role }}) on {{ $labels.member }} is down"
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='LinkDown', cluster=%q, member=%q, device=%q})" $labels.cluster $labels.member $labels.device | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            The {{ $labels.role }} link {{ $labels.device }} of {{ $labels.member }} has had no carrier for two minutes. Run ip
            -br link there, then check the port of the switch and the cable.
          runbook_url: /runbooks/LinkDown.md
          dashboard_url: /d/rackwatch-network
          dashboard_panel: "40867" # Links by member
          verdict: *verdict
          last_seen: '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
          last_seen_local: '{{ range printf "time() + lxd:rackwatch_utc_offset_seconds:last{cluster=%q}" $labels.cluster | query }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}'
          fault_period: >-
            {{ with printf "rackwatch_scrapes:lxd_period{alert='LinkDown', cluster=%q, member=%q, device=%q}" $labels.cluster $labels.member $labels.device | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}

      - alert: MeshLinkDown
        expr: >-
          (((rackwatch_scrapes:link_up{role="mesh"} == 0) * on (cluster, member, device) group_left (absent) rackwatch_scrapes:lxd_absent
          or ignoring (absent) rackwatch_scrapes:link_up{role="mesh"} == 0)
          unless on (cluster, member, device) rackwatch_scrapes:lxd_accepted{alert="MeshLinkDown"})
          * on (cluster, member, device) group_left (explained) topk by (cluster, member, device) (1, lxd:rackwatch_alert_explained_info:speaker{alert="MeshLinkDown"})
          unless on (cluster, member, device) ALERTS{alertname="MeshLinkDown", alertstate="firing", explained=""}
          or ignoring (explained) (((rackwatch_scrapes:link_up{role="mesh"} == 0) * on (cluster, member, device) group_left (absent) rackwatch_scrapes:lxd_absent
          or ignoring (absent) rackwatch_scrapes:link_up{role="mesh"} == 0)
          unless on (cluster, member, device) rackwatch_scrapes:lxd_accepted{alert="MeshLinkDown"})
        for: 2m # LACP takes up to a minute
        keep_firing_for: 7m # longer than MeshBondLegLost, which it mutes
        labels: { severity: warning, component: network, maintenance: expected }
        annotations:
          summary: Mesh link {{ $labels.device }} on {{ $labels.member }} is down
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='MeshLinkDown', cluster=%q, member=%q, device=%q})" $labels.cluster $labels.member $labels.device | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            The mesh bond {{ $labels.device }} of {{ $labels.member }} has had no carrier for two minutes. Traffic of Ceph and
            OVN uses a longer path, or is interrupted. Run ip -br link on both members, then check the cables.
          runbook_url: /runbooks/MeshLinkDown.md
          dashboard_url: /d/rackwatch-network
          dashboard_panel: "40867" # Links by member
          verdict: *verdict
          last_seen: '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
          last_seen_local: '{{ range printf "time() + lxd:rackwatch_utc_offset_seconds:last{cluster=%q}" $labels.cluster | query }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}'
          fault_period: >-
            {{ with printf "rackwatch_scrapes:lxd_period{alert='MeshLinkDown', cluster=%q, member=%q, device=%q}" $labels.cluster $labels.member $labels.device | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}

      - alert: BondLegLost
        expr: >-
          ((rackwatch_scrapes:link_bond_legs_lost{role!="mesh"} > 0)
          unless on (cluster, member, device) rackwatch_scrapes:lxd_accepted{alert="BondLegLost"})
          * on (cluster, member, device) group_left (explained) topk by (cluster, member, device) (1, lxd:rackwatch_alert_explained_info:speaker{alert="BondLegLost"})
          unless on (cluster, member, device) ALERTS{alertname="BondLegLost", alertstate="firing", explained=""}
          or ignoring (explained) ((rackwatch_scrapes:link_bond_legs_lost{role!="mesh"} > 0)
          unless on (cluster, member, device) rackwatch_scrapes:lxd_accepted{alert="BondLegLost"})
        for: 2m # LACP takes up to a minute
        keep_firing_for: 5m
        labels: { severity: warning, component: network, absent: "{{ $labels.member }}", scope: member }
        annotations:
          summary: "{{ $labels.device }} on {{ $labels.member }} has lost {{ $value }} of its legs"
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='BondLegLost', cluster=%q, member=%q, device=%q})" $labels.cluster $labels.member $labels.device | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            The bond {{ $labels.device }} ({{ $labels.role }}) of {{ $labels.member }} lacks {{ $value }} of its legs, and may
            have no redundancy left. cat /proc/net/bonding/{{ $labels.device }} shows the port. Then check its cable.
          runbook_url: /runbooks/BondLegLost.md
          dashboard_url: /d/rackwatch-network
          dashboard_panel: "40867" # Links by member
          verdict: *verdict
          last_seen: '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
          last_seen_local: '{{ range printf "time() + lxd:rackwatch_utc_offset_seconds:last{cluster=%q}" $labels.cluster | query }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}'
          fault_period: >-
            {{ with printf "rackwatch_scrapes:lxd_period{alert='BondLegLost', cluster=%q, member=%q, device=%q}" $labels.cluster $labels.member $labels.device | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}

      - alert: MeshBondLegLost
        expr: >-
          (((rackwatch_scrapes:link_bond_legs_lost{role="mesh"} > 0) * on (cluster, member, device) group_left (absent) rackwatch_scrapes:lxd_absent
          or ignoring (absent) rackwatch_scrapes:link_bond_legs_lost{role="mesh"} > 0)
          unless on (cluster, member, device) rackwatch_scrapes:lxd_accepted{alert="MeshBondLegLost"})
          * on (cluster, member, device) group_left (explained) topk by (cluster, member, device) (1, lxd:rackwatch_alert_explained_info:speaker{alert="MeshBondLegLost"})
          unless on (cluster, member, device) ALERTS{alertname="MeshBondLegLost", alertstate="firing", explained=""}
          or ignoring (explained) (((rackwatch_scrapes:link_bond_legs_lost{role="mesh"} > 0) * on (cluster, member, device) group_left (absent) rackwatch_scrapes:lxd_absent
          or ignoring (absent) rackwatch_scrapes:link_bond_legs_lost{role="mesh"} > 0)
          unless on (cluster, member, device) rackwatch_scrapes:lxd_accepted{alert="MeshBondLegLost"})
        for: 2m # LACP takes up to a minute
        keep_firing_for: 5m
        labels: { severity: warning, component: network, maintenance: expected }
        annotations:
          summary: Mesh bond {{ $labels.device }} on {{ $labels.member }} has lost {{ $value }} of its legs
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='MeshBondLegLost', cluster=%q, member=%q, device=%q})" $labels.cluster $labels.member $labels.device | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            The mesh bond {{ $labels.device }} of {{ $labels.member }} lacks {{ $value }} of its legs, which reduces Ceph's
            bandwidth. cat /proc/net/bonding/{{ $labels.device }} shows the port. Then check its cable.
          runbook_url: /runbooks/MeshBondLegLost.md
          dashboard_url: /d/rackwatch-network
          dashboard_panel: "40867" # Links by member
          verdict: *verdict
          last_seen: '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
          last_seen_local: '{{ range printf "time() + lxd:rackwatch_utc_offset_seconds:last{cluster=%q}" $labels.cluster | query }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}'
          fault_period: >-
            {{ with printf "rackwatch_scrapes:lxd_period{alert='MeshBondLegLost', cluster=%q, member=%q, device=%q}" $labels.cluster $labels.member $labels.device | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}

      # Above 0.8, queues and latency grow, and the average hides peaks that are already too high.
      - alert: LinkBusy
        expr: rackwatch_scrapes:link_utilization > 0.8
        for: 15m # a backup or recovery of Ceph may fill a link for some minutes
        keep_firing_for: 5m
        labels: { severity: warning, component: network, maintenance: expected }
        annotations:
          summary: "{{ $labels.device }} ({{ $labels.role }}) on {{ $labels.member }} uses {{ $value | humanizePercentage }} of its speed"
          description: >-
            The {{ $labels.role }} link {{ $labels.device }} of {{ $labels.member }} has used
            {{ $value | humanizePercentage }} of its speed for 15 minutes. The dashboard shows which project sends the traffic.
          runbook_url: /runbooks/LinkBusy.md
          dashboard_url: /d/rackwatch-network
          dashboard_panel: "12045" # Busiest links
          verdict: *verdict
          last_seen: '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
          last_seen_local: '{{ range printf "time() + lxd:rackwatch_utc_offset_seconds:last{cluster=%q}" $labels.cluster | query }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}'

      - alert: ForwardTargetMissing
        expr: >-
          (rackwatch_scrapes:lxd_finding{check="ForwardTargetMissing"} == 1)
          * on (cluster, thing) group_left (explained) topk by (cluster, thing) (1, lxd:rackwatch_alert_explained_info:speaker{alert="ForwardTargetMissing"})
          unless on (cluster, thing) ALERTS{alertname="ForwardTargetMissing", alertstate="firing", explained=""}
          or ignoring (explained) (rackwatch_scrapes:lxd_finding{check="ForwardTargetMissing"} == 1)
        for: 7m # the addresses of an instance are read every five minutes
        keep_firing_for: 5m
        labels: { severity: warning, component: network }
        annotations:
          summary: The {{ reReplaceAll "(^| )default/" "$1" $labels.name }} has a target that no instance has
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='ForwardTargetMissing', cluster=%q, thing=%q})" $labels.cluster $labels.thing | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            Connections to this target fail. Its instance has got another address, has left the bridge, or was
            deleted. Compare lxc (or incus) list with the forward or load balancer, correct the target, and give the instance a
            fixed address.
          runbook_url: /runbooks/ForwardTargetMissing.md
          dashboard_url: /d/rackwatch-network
          dashboard_panel: "59633" # Faults
          verdict: *verdict
          last_seen: '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
          last_seen_local: '{{ range printf "time() + lxd:rackwatch_utc_offset_seconds:last{cluster=%q}" $labels.cluster | query }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}'
          fault_period: >-
            {{ with printf "rackwatch_scrapes:lxd_period{alert='ForwardTargetMissing', cluster=%q, thing=%q}" $labels.cluster $labels.thing | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}
