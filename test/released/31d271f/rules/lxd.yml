groups:
  - name: lxd
    rules:
      - record: lxd:rackwatch_scrapes:lost
        expr: group by (cluster) (last_over_time({__name__=~"rackwatch_(build_info|target_up)"}[5m])) unless on (cluster) {__name__=~"rackwatch_(build_info|target_up)"}
      - record: lxd:rackwatch_scrapes:down
        expr: max by (cluster) (up{exporter="rackwatch"} or up{job="rackwatch"} or up and on (cluster, job, instance) last_over_time(rackwatch_build_info[1d])) == 0 unless on (cluster) (last_over_time(rackwatch_build_info[6m]) or last_over_time(lxd:rackwatch_scrapes:down[4m]))
      - record: rackwatch_scrapes:member_status
        expr: max without (instance, replica, job) ({__name__=~"(lxd|incus)_cluster_member_status"}) or rackwatch_scrapes:member_status and on (cluster) lxd:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:member_status[5m]) and on (cluster) lxd:rackwatch_scrapes:down
      - record: rackwatch_scrapes:member_offline
        expr: max without (status) (rackwatch_scrapes:member_status{status="offline"}) == 1
      - record: lxd:rackwatch_scrapes:slow
        expr: min by (cluster) (count_over_time(up[5m30s]) and up offset 5m and on (cluster, job, instance) {__name__=~"rackwatch_(build_info|target_up)"}) < 5
      - record: rackwatch_scrapes:lxd_accepted
        expr: max without (instance, replica, job) (rackwatch_alert_accepted_info) or rackwatch_scrapes:lxd_accepted and on (cluster) lxd:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:lxd_accepted[5m]) and on (cluster) lxd:rackwatch_scrapes:down
      - record: lxd:rackwatch_utc_offset_seconds:last
        expr: topk by (cluster) (1, max by (cluster, utc_offset) (rackwatch_utc_offset_seconds)) or on (cluster) lxd:rackwatch_utc_offset_seconds:last and on (cluster) up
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
        expr: max without (instance, replica, job) (rackwatch_redundancy_expected{component!~"psu|fan|bond_leg|mesh_link"} - rackwatch_redundancy_current > 1 and rackwatch_redundancy_faults_tolerated < 1) or rackwatch_scrapes:spare_needed and on (cluster) lxd:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:spare_needed[5m]) and on (cluster) lxd:rackwatch_scrapes:down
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
        expr: max without (instance, replica, job) (1 - max without (member) ({__name__=~"(lxd|incus)_filesystem_avail_bytes", fstype!~"squashfs|0x73717368|iso9660|0x9660|udf|0x15013346|erofs|0x-1f0a1e1e|cramfs|0x28cd3d45|romfs|0x7275|overlay|0x794c7630|ramfs|0x-7a7ba70a|hugetlbfs|0x-6a7ba70a|efivarfs|0x-21a17e1c|tmpfs|devtmpfs|CDFS|UDF|cd9660|devfs|fdescfs|procfs|linprocfs|linsysfs|mqueuefs|autofs|nullfs|tarfs", device!~"snapfuse|squashfuse.*|erofsfuse|fuseiso|.*[.](AppImage|snap|squashfs|iso)"}) / (max without (member) ({__name__=~"(lxd|incus)_filesystem_size_bytes"}) > 0) unless max without (member) ({__name__=~"(lxd|incus)_filesystem_size_bytes", device!=""}) == ignoring (device, mountpoint) group_left max without (member, device, mountpoint) ({__name__=~"(lxd|incus)_filesystem_size_bytes", device=""})) or rackwatch_scrapes:filesystem_used_ratio and on (cluster) lxd:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:filesystem_used_ratio[5m]) and on (cluster) lxd:rackwatch_scrapes:down
      - record: rackwatch_scrapes:instance_disk_used_ratio
        expr: max without (instance, replica, job) ({__name__=~"(lxd|incus)_instance_disk_usage_bytes"} / ({__name__=~"(lxd|incus)_instance_disk_size_bytes"} > 0)) or rackwatch_scrapes:instance_disk_used_ratio and on (cluster) lxd:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:instance_disk_used_ratio[5m]) and on (cluster) lxd:rackwatch_scrapes:down
      - record: rackwatch_scrapes:instance_info
        expr: max without (instance, replica, job) ({__name__=~"(lxd|incus)_instance_info"}) or rackwatch_scrapes:instance_info and on (cluster) lxd:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:instance_info[5m]) and on (cluster) lxd:rackwatch_scrapes:down
      - record: rackwatch_scrapes:network_up
        expr: max without (instance, replica, job) ({__name__=~"(lxd|incus)_network_(up|member_up)"}) or rackwatch_scrapes:network_up and on (cluster) lxd:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:network_up[5m]) and on (cluster) lxd:rackwatch_scrapes:down
      - record: rackwatch_scrapes:network_addresses_free_ratio
        expr: max without (instance, replica, job) (ovn_network_addresses_free / (ovn_network_addresses > 8) or rackwatch_bridge_addresses_free / (rackwatch_bridge_addresses > 8)) or rackwatch_scrapes:network_addresses_free_ratio and on (cluster) lxd:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:network_addresses_free_ratio[5m]) and on (cluster) lxd:rackwatch_scrapes:down
      - record: rackwatch_scrapes:network_peer_state
        expr: max without (instance, replica, job) ({__name__=~"(lxd|incus)_network_peer_state"}) or rackwatch_scrapes:network_peer_state and on (cluster) lxd:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:network_peer_state[5m]) and on (cluster) lxd:rackwatch_scrapes:down
      - record: rackwatch_scrapes:link_up
        expr: max without (instance, replica, job) ({__name__=~"(lxd|incus|rackwatch)_link_up"}) or rackwatch_scrapes:link_up and on (cluster) lxd:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:link_up[5m]) and on (cluster) lxd:rackwatch_scrapes:down
      - record: rackwatch_scrapes:lxd_absent
        expr: max without (instance, replica, job) (topk by (cluster, member, device) (1, rackwatch_absence_info{device!=""} or on (cluster, member, device) last_over_time(rackwatch_absence_info{device!=""}[1h]))) or rackwatch_scrapes:lxd_absent and on (cluster) lxd:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:lxd_absent[5m]) and on (cluster) lxd:rackwatch_scrapes:down
      - record: rackwatch_scrapes:link_bond_legs_lost
        expr: max without (instance, replica, job) ({__name__=~"(lxd|incus)_link_bond_legs"}) - min without (instance, replica, job) ({__name__=~"(lxd|incus|rackwatch)_link_bond_legs_up"}) or rackwatch_scrapes:link_bond_legs_lost and on (cluster) lxd:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:link_bond_legs_lost[5m]) and on (cluster) lxd:rackwatch_scrapes:down
      - record: member_device:link_utilization:ratio5m
        expr: max without (instance, replica, job) ( rate(lxd_link_receive_bytes_total[5m]) > rate(lxd_link_transmit_bytes_total[5m]) or rate(lxd_link_transmit_bytes_total[5m]) or rate(incus_link_receive_bytes_total[5m]) > rate(incus_link_transmit_bytes_total[5m]) or rate(incus_link_transmit_bytes_total[5m]) ) / max without (instance, replica, job) (last_over_time({__name__=~"(lxd|incus)_link_speed_bytes_per_second"}[5m]) > 0)
      - record: rackwatch_scrapes:link_utilization
        expr: max without (instance, replica, job) (member_device:link_utilization:ratio5m and on (cluster, member, device) {__name__=~"(lxd|incus)_link_speed_bytes_per_second"}) or rackwatch_scrapes:link_utilization and on (cluster) lxd:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:link_utilization[5m]) and on (cluster) lxd:rackwatch_scrapes:down
      - alert: MemberOffline
        expr: (rackwatch_scrapes:member_offline unless on (cluster) lxd:rackwatch_scrapes:slow or rackwatch_scrapes:member_offline and rackwatch_scrapes:member_offline offset 1m or rackwatch_scrapes:member_offline and on (cluster, member) ALERTS{alertname="MemberOffline", alertstate="firing"}) unless on (cluster, member) rackwatch_scrapes:lxd_accepted{alert="MemberOffline"}
        for: 1m
        keep_firing_for: 5m
        labels:
          severity: critical
          component: lxd
          absent: "{{ $labels.member }}"
      - alert: HealedMemberStillPowered
        expr: (rackwatch_scrapes:member_healed_while_powered == 1) unless on (cluster, member) rackwatch_scrapes:lxd_accepted{alert="HealedMemberStillPowered"}
        keep_firing_for: 7m
        labels:
          severity: critical
          component: lxd
      - alert: MemberHealedAway
        expr: (rackwatch_scrapes:member_healed == 1) unless on (cluster, member) rackwatch_scrapes:lxd_accepted{alert="MemberHealedAway"}
        keep_firing_for: 5m
        labels:
          severity: critical
          component: lxd
          absent: "{{ $labels.member }}"
      - alert: MemberBlocked
        expr: (max without (status) (rackwatch_scrapes:member_status{status="blocked"}) == 1) unless on (cluster, member) rackwatch_scrapes:lxd_accepted{alert="MemberBlocked"}
        for: 30m
        keep_firing_for: 5m
        labels:
          severity: warning
          component: lxd
      - alert: EvacuatedMemberUnreachable
        expr: (rackwatch_scrapes:member_maintenance == 1 and on (cluster, member) rackwatch_scrapes:member_reachable == 0) unless on (cluster, member) rackwatch_scrapes:lxd_accepted{alert="EvacuatedMemberUnreachable"}
        for: 30m
        keep_firing_for: 7m
        labels:
          severity: critical
          component: lxd
      - alert: MemberInMaintenance
        expr: rackwatch_scrapes:member_maintenance == 1 or (rackwatch_scrapes:member_failed offset 1m unless rackwatch_scrapes:member_failed) and on (cluster, member) ALERTS{alertname=~"MemberOffline|MemberHealedAway", alertstate="firing"} or rackwatch_scrapes:member_failed and on (cluster, member) rackwatch_scrapes:lxd_accepted{alert=~"MemberOffline|MemberHealedAway"}
        keep_firing_for: 12m
        labels:
          severity: none
          component: lxd
          absent: "{{ $labels.member }}"
      - alert: MaintenanceOverrun
        expr: (rackwatch_scrapes:member_maintenance == 1) unless on (cluster, member) rackwatch_scrapes:lxd_accepted{alert="MaintenanceOverrun"}
        for: 2h
        keep_firing_for: 5m
        labels:
          severity: warning
          component: lxd
      - alert: SeveralMembersInMaintenance
        expr: (count by (cluster) (rackwatch_scrapes:member_maintenance == 1) > 1 and on (cluster) (count by (cluster) (rackwatch_scrapes:member_maintenance == 1) >= 0.5 * count by (cluster) (rackwatch_scrapes:member_maintenance) or rackwatch_scrapes:spare_needed)) unless on (cluster) rackwatch_scrapes:lxd_accepted{alert="SeveralMembersInMaintenance"}
        for: 2m
        keep_firing_for: 5m
        labels:
          severity: critical
          component: lxd
      - alert: StoragePoolUnavailable
        expr: (rackwatch_scrapes:storage_pool_up == 0) unless on (cluster, member, pool) rackwatch_scrapes:lxd_accepted{alert="StoragePoolUnavailable"}
        for: 5m
        keep_firing_for: 5m
        labels:
          severity: critical
          component: lxd
      - alert: StoragePoolNearlyFull
        expr: (rackwatch_scrapes:local_pool_used_ratio > 0.85 or rackwatch_scrapes:local_pool_inodes_used_ratio > 0.85) unless on (cluster, member, pool) rackwatch_scrapes:lxd_accepted{alert="StoragePoolNearlyFull"}
        for: 30m
        keep_firing_for: 5m
        labels:
          severity: warning
          component: lxd
      - alert: StoragePoolFull
        expr: (rackwatch_scrapes:local_pool_used_ratio > 0.97 or rackwatch_scrapes:local_pool_used_ratio{driver="dir"} > 0.945 or rackwatch_scrapes:local_pool_inodes_used_ratio > 0.97) unless on (cluster, member, pool) rackwatch_scrapes:lxd_accepted{alert="StoragePoolFull"}
        for: 2m
        keep_firing_for: 7m
        labels:
          severity: critical
          component: lxd
      - alert: InstanceDown
        expr: (rackwatch_scrapes:instance_failed unless on (cluster) lxd:rackwatch_scrapes:slow or rackwatch_scrapes:instance_failed and rackwatch_scrapes:instance_failed offset 1m or rackwatch_scrapes:instance_down == 1 and on (cluster, project, name, member) ALERTS{alertname="InstanceDown", alertstate="firing"} or rackwatch_scrapes:instance_down == 1 and rackwatch_scrapes:instance_down offset 4m == 1 and min_over_time(rackwatch_scrapes:instance_down[4m]) == 1) unless on (cluster, project, name) rackwatch_scrapes:lxd_accepted{alert="InstanceDown"}
        for: 1m
        keep_firing_for: 5m
        labels:
          severity: warning
          component: instances
          absent: "{{ $labels.member }}"
          scope: member
      - alert: InstanceDisplaced
        expr: (rackwatch_scrapes:instance_displaced == 1) unless on (cluster, project, name) rackwatch_scrapes:lxd_accepted{alert="InstanceDisplaced"}
        for: 2h
        keep_firing_for: 5m
        labels:
          severity: info
          component: instances
          absent: "{{ $labels.origin }}"
          maintenance: expected
      - alert: InstanceWithoutDestination
        expr: rackwatch_scrapes:lxd_finding{check="InstanceWithoutDestination"} == 1
        for: 60m
        keep_firing_for: 5m
        labels:
          severity: info
          component: instances
          absent: "{{ $labels.member }}"
          scope: member
      - alert: InstanceEndedByItself
        expr: (rackwatch_scrapes:instance_ended_by_itself unless on (cluster) lxd:rackwatch_scrapes:slow or rackwatch_scrapes:instance_ended_by_itself and rackwatch_scrapes:instance_ended_by_itself offset 1m or rackwatch_scrapes:instance_ended_by_itself and on (cluster, project, name, member) ALERTS{alertname="InstanceEndedByItself", alertstate="firing"}) unless on (cluster, project, name) rackwatch_scrapes:lxd_accepted{alert="InstanceEndedByItself"}
        for: 1m
        keep_firing_for: 5m
        labels:
          severity: warning
          component: instances
          absent: "{{ $labels.member }}"
          scope: member
      - alert: InstanceAgentGone
        expr: rackwatch_scrapes:instance_agent_up == 0 and rackwatch_scrapes:instance_agent_seen
        for: 30m
        keep_firing_for: 5m
        labels:
          severity: info
          component: instances
      - alert: InstanceAddressLost
        expr: rackwatch_scrapes:lxd_finding{check="InstanceAddressLost"} == 1
        for: 7m
        keep_firing_for: 5m
        labels:
          severity: warning
          component: instances
          absent: "{{ $labels.member }}"
          scope: member
      - alert: InstanceAddressDuplicate
        expr: rackwatch_scrapes:lxd_finding{check="InstanceAddressDuplicate"} == 1
        for: 7m
        keep_firing_for: 5m
        labels:
          severity: warning
          component: instances
          absent: "{{ $labels.member }}"
          scope: member
      - alert: InstanceOutsideBridge
        expr: rackwatch_scrapes:lxd_finding{check="InstanceOutsideBridge"} == 1
        for: 3m
        keep_firing_for: 5m
        labels:
          severity: warning
          component: instances
          absent: "{{ $labels.member }}"
          scope: member
      - alert: InstanceMemoryExhausted
        expr: rackwatch_scrapes:lxd_finding{check="InstanceMemoryExhausted"} == 1
        for: 5m
        keep_firing_for: 5m
        labels:
          severity: warning
          component: instances
      - alert: InstanceOutOfMemory
        expr: (sum without (member) (rackwatch_scrapes:instance_out_of_memory) > 0) unless on (cluster, project, name) rackwatch_scrapes:lxd_accepted{alert="InstanceOutOfMemory"}
        keep_firing_for: 30m
        labels:
          severity: warning
          component: instances
      - alert: InstanceRestartLoop
        expr: rackwatch_scrapes:lxd_finding{check="InstanceRestartLoop"} == 1
        for: 2m
        keep_firing_for: 5m
        labels:
          severity: warning
          component: instances
          absent: "{{ $labels.member }}"
          scope: member
      - alert: InstanceProcessesExhausted
        expr: rackwatch_scrapes:lxd_finding{check="InstanceProcessesExhausted"} == 1
        for: 7m
        keep_firing_for: 5m
        labels:
          severity: warning
          component: instances
          absent: "{{ $labels.member }}"
          scope: member
      - alert: MemberMemoryFull
        expr: (rackwatch_scrapes:member_memory_used_ratio > 0.95) unless on (cluster, member) rackwatch_scrapes:lxd_accepted{alert="MemberMemoryFull"}
        for: 10m
        keep_firing_for: 5m
        labels:
          severity: warning
          component: lxd
      - alert: MemberClockOff
        expr: (abs(rackwatch_scrapes:member_clock_offset_seconds - on (cluster) group_left quantile by (cluster) (0.5, rackwatch_scrapes:member_clock_offset_seconds)) > 3) unless on (cluster, member) rackwatch_scrapes:lxd_accepted{alert="MemberClockOff"}
        for: 5m
        keep_firing_for: 5m
        labels:
          severity: warning
          component: lxd
          absent: "{{ $labels.member }}"
          scope: member
      - alert: MemberVersionsDiffer
        expr: max by (cluster) (count by (cluster, architecture) (count by (cluster, architecture, version, kernel, os) ( rackwatch_scrapes:member_software_info * on (cluster, member) group_left (architecture) topk by (cluster, member) (1, rackwatch_scrapes:member_architecture) or ignoring (architecture) rackwatch_scrapes:member_software_info ))) > 1
        for: 2d
        keep_firing_for: 5m
        labels:
          severity: info
          component: lxd
      - alert: CertificateExpiring
        expr: (rackwatch_scrapes:certificate_expiry_timestamp_seconds{kind!="pinned"} - time() < 30 * 86400 unless rackwatch_scrapes:certificate_expiry_timestamp_seconds{kind="cluster", name="acme"} > time() + 14 * 86400 unless rackwatch_scrapes:ovn_certificate_renewal_due_timestamp_seconds > time()) unless on (cluster, kind, name, fingerprint) rackwatch_scrapes:lxd_accepted{alert="CertificateExpiring"}
        for: 1h
        keep_firing_for: 5m
        labels:
          severity: warning
          component: lxd
      - alert: CertificateExpiresSoon
        expr: (rackwatch_scrapes:member_certificate_expiry_timestamp_seconds{kind=~"cluster|own|server|ovn"} - time() < 7 * 86400) unless on (cluster, kind, name, fingerprint) rackwatch_scrapes:lxd_accepted{alert="CertificateExpiresSoon"}
        for: 10m
        keep_firing_for: 5m
        labels:
          severity: critical
          component: lxd
      - alert: OperationHangs
        expr: (time() - rackwatch_scrapes:operations_oldest_start_timestamp_seconds{description!~"Executing command|Showing console"} > 6 * 3600) unless on (cluster, member, description) rackwatch_scrapes:lxd_accepted{alert="OperationHangs"}
        keep_firing_for: 5m
        labels:
          severity: warning
          component: lxd
      - alert: ServerWarningActive
        expr: (sum without (project, severity_level) (rackwatch_scrapes:warnings{warning!~".*CGroup.*|.*AppArmor.*|SELinux.*|.*netfilter.*|Missing virtiofsd|IPv6 networks.*|Instance type not operational|Offline cluster member"}) > 0) unless on (cluster, member, warning) rackwatch_scrapes:lxd_accepted{alert="ServerWarningActive"}
        for: 15m
        keep_firing_for: 5m
        labels:
          severity: warning
          component: lxd
          maintenance: expected
      - alert: ImagesNotUpdated
        expr: (time() - rackwatch_scrapes:project_images_auto_updated_timestamp_seconds > 45 * 86400) unless on (cluster, project) rackwatch_scrapes:lxd_accepted{alert="ImagesNotUpdated"}
        keep_firing_for: 5m
        labels:
          severity: info
          component: lxd
      - alert: ProjectQuotaNear
        expr: (rackwatch_scrapes:project_used_ratio > 0.9) unless on (cluster, project, resource) rackwatch_scrapes:lxd_accepted{alert="ProjectQuotaNear"}
        for: 30m
        keep_firing_for: 5m
        labels:
          severity: info
          component: instances
      - alert: SnapshotOverdue
        expr: (time() - rackwatch_scrapes:snapshot_deadline_timestamp_seconds > 0) unless on (cluster, project, name, pool, volume) rackwatch_scrapes:lxd_accepted{alert="SnapshotOverdue"}
        for: 1h
        keep_firing_for: 5m
        labels:
          severity: warning
          component: instances
      - alert: InstanceDiskNearlyFull
        expr: (rackwatch_scrapes:filesystem_used_ratio{device!=""} > 0.9 or rackwatch_scrapes:instance_disk_used_ratio > 0.9 unless on (cluster, project, name) (rackwatch_scrapes:filesystem_used_ratio{mountpoint="/", device!=""} or rackwatch_scrapes:instance_info{kind="virtual-machine"})) unless on (cluster, project, name) rackwatch_scrapes:lxd_accepted{alert="InstanceDiskNearlyFull"}
        for: 30m
        keep_firing_for: 5m
        labels:
          severity: warning
          component: instances
      - alert: NetworkUnavailable
        expr: (rackwatch_scrapes:network_up == 0) unless on (cluster, project, network, member) rackwatch_scrapes:lxd_accepted{alert="NetworkUnavailable"}
        for: 10m
        keep_firing_for: 5m
        labels:
          severity: warning
          component: network
          maintenance: expected
      - alert: NetworkAddressesFew
        expr: (rackwatch_scrapes:network_addresses_free_ratio < 0.05) unless on (cluster, project, network, member) rackwatch_scrapes:lxd_accepted{alert="NetworkAddressesFew"}
        for: 15m
        keep_firing_for: 5m
        labels:
          severity: warning
          component: network
      - alert: NetworkPeerDown
        expr: (rackwatch_scrapes:network_peer_state{state=~"pending|errored"} == 1) unless on (cluster, project, network, peer) rackwatch_scrapes:lxd_accepted{alert="NetworkPeerDown"}
        for: 1h
        keep_firing_for: 5m
        labels:
          severity: warning
          component: network
      - alert: LinkDown
        expr: (rackwatch_scrapes:link_up{role!="mesh"} == 0) unless on (cluster, member, device) rackwatch_scrapes:lxd_accepted{alert="LinkDown"}
        for: 2m
        keep_firing_for: 7m
        labels:
          severity: warning
          component: network
          absent: "{{ $labels.member }}"
          scope: member
      - alert: MeshLinkDown
        expr: ((rackwatch_scrapes:link_up{role="mesh"} == 0) * on (cluster, member, device) group_left (absent) rackwatch_scrapes:lxd_absent or ignoring (absent) rackwatch_scrapes:link_up{role="mesh"} == 0) unless on (cluster, member, device) rackwatch_scrapes:lxd_accepted{alert="MeshLinkDown"}
        for: 2m
        keep_firing_for: 7m
        labels:
          severity: warning
          component: network
          maintenance: expected
      - alert: BondLegLost
        expr: (rackwatch_scrapes:link_bond_legs_lost{role!="mesh"} > 0) unless on (cluster, member, device) rackwatch_scrapes:lxd_accepted{alert="BondLegLost"}
        for: 2m
        keep_firing_for: 5m
        labels:
          severity: warning
          component: network
          absent: "{{ $labels.member }}"
          scope: member
      - alert: MeshBondLegLost
        expr: ((rackwatch_scrapes:link_bond_legs_lost{role="mesh"} > 0) * on (cluster, member, device) group_left (absent) rackwatch_scrapes:lxd_absent or ignoring (absent) rackwatch_scrapes:link_bond_legs_lost{role="mesh"} > 0) unless on (cluster, member, device) rackwatch_scrapes:lxd_accepted{alert="MeshBondLegLost"}
        for: 2m
        keep_firing_for: 5m
        labels:
          severity: warning
          component: network
          maintenance: expected
      - alert: LinkBusy
        expr: rackwatch_scrapes:link_utilization > 0.8
        for: 15m
        keep_firing_for: 5m
        labels:
          severity: warning
          component: network
          maintenance: expected
      - alert: ForwardTargetMissing
        expr: rackwatch_scrapes:lxd_finding{check="ForwardTargetMissing"} == 1
        for: 7m
        keep_firing_for: 5m
        labels:
          severity: warning
          component: network
