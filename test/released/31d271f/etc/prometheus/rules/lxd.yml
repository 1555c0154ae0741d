# Written by `rackwatch configure` from rackwatch.yaml. If you edit this file, it is no longer updated.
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
        annotations:
          summary: Member {{ $labels.member }} is offline
          description: "{{ range printf \"topk(1, rackwatch_alert_diagnosis_info{alert='MemberOffline', cluster=%q, member=%q})\" $labels.cluster $labels.member | query -}} {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}} {{ $labels.member }} has not responded to the other members for over a minute, and was not evacuated. Its instances are down or disconnected, and the cluster has less redundancy. {{ with printf \"rackwatch_finding{cluster=%q, check='BmcPoweredOff', member=%q}\" $labels.cluster $labels.member | query -}} Read its events before you switch it on{{ else }}Check ipmitool chassis status first, then the console of the server{{ end }}."
          runbook_url: http://rackwatch.example.org:9947/runbooks/MemberOffline.md
          dashboard_url: http://rackwatch.example.org:9947/
          dashboard_panel: "86611"
          verdict: "{{ $cluster := $labels.cluster }}{{ range printf \"topk(1, rackwatch_verdict{cluster=%q, part='cluster'} == 1)\" $cluster | query -}} {{ if eq .Labels.state \"ok\" }}rackwatch finds no outage{{ else if eq .Labels.state \"unknown\" }}The overall state is unknown{{ else }}The overall state is {{ .Labels.state }} {{- range printf \"max(rackwatch_verdict_instances_down{cluster=%q}) > 0\" $cluster | query }}, with {{ .Value }} instance{{ if ne .Value 1.0 }}s{{ end }} down{{ end }} {{- range printf \"topk(1, count by (cause_thing) (rackwatch_finding_cause_info{cluster=%q, cause_thing=~'(server|instance|osd|link|supply)[.].+'} and on (cluster, check, thing) rackwatch_finding{state=%q}))\" $cluster .Labels.state | query }} {{- range printf \"topk(1, rackwatch_finding{cluster=%q, thing=%q})\" $cluster .Labels.cause_thing | query }}, mainly because of {{ if match \"Maintenance|Evacuated\" .Labels.check }}the maintenance of {{ end }}{{ reReplaceAll \"^default/\" \"\" .Labels.name }}{{ end }}{{ end }}{{ end }}. {{- end }}"
          last_seen: '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
          last_seen_local: '{{ range printf "time() + lxd:rackwatch_utc_offset_seconds:last{cluster=%q}" $labels.cluster | query }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}'
          fault_period: "{{ with printf \"rackwatch_scrapes:lxd_period{alert='MemberOffline', cluster=%q, member=%q}\" $labels.cluster $labels.member | query -}} {{ with sortByLabel \"since\" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}"
      - alert: HealedMemberStillPowered
        expr: (rackwatch_scrapes:member_healed_while_powered == 1) unless on (cluster, member) rackwatch_scrapes:lxd_accepted{alert="HealedMemberStillPowered"}
        keep_firing_for: 7m
        labels:
          severity: critical
          component: lxd
        annotations:
          summary: "{{ $labels.member }} was replaced by healing, and is still powered on"
          description: "{{ range printf \"topk(1, rackwatch_alert_diagnosis_info{alert='HealedMemberStillPowered', cluster=%q, member=%q})\" $labels.cluster $labels.member | query -}} {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}} The cluster has started the instances of {{ $labels.member }} on other members, but according to its BMC the server has power. Both may write to the same volumes. Switch it off now with ipmitool chassis power off, then check the data."
          runbook_url: http://rackwatch.example.org:9947/runbooks/HealedMemberStillPowered.md
          dashboard_url: http://rackwatch.example.org:9947/
          dashboard_panel: "86611"
          verdict: "{{ $cluster := $labels.cluster }}{{ range printf \"topk(1, rackwatch_verdict{cluster=%q, part='cluster'} == 1)\" $cluster | query -}} {{ if eq .Labels.state \"ok\" }}rackwatch finds no outage{{ else if eq .Labels.state \"unknown\" }}The overall state is unknown{{ else }}The overall state is {{ .Labels.state }} {{- range printf \"max(rackwatch_verdict_instances_down{cluster=%q}) > 0\" $cluster | query }}, with {{ .Value }} instance{{ if ne .Value 1.0 }}s{{ end }} down{{ end }} {{- range printf \"topk(1, count by (cause_thing) (rackwatch_finding_cause_info{cluster=%q, cause_thing=~'(server|instance|osd|link|supply)[.].+'} and on (cluster, check, thing) rackwatch_finding{state=%q}))\" $cluster .Labels.state | query }} {{- range printf \"topk(1, rackwatch_finding{cluster=%q, thing=%q})\" $cluster .Labels.cause_thing | query }}, mainly because of {{ if match \"Maintenance|Evacuated\" .Labels.check }}the maintenance of {{ end }}{{ reReplaceAll \"^default/\" \"\" .Labels.name }}{{ end }}{{ end }}{{ end }}. {{- end }}"
          last_seen: '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
          last_seen_local: '{{ range printf "time() + lxd:rackwatch_utc_offset_seconds:last{cluster=%q}" $labels.cluster | query }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}'
          fault_period: "{{ with printf \"rackwatch_scrapes:lxd_period{alert='HealedMemberStillPowered', cluster=%q, member=%q}\" $labels.cluster $labels.member | query -}} {{ with sortByLabel \"since\" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}"
      - alert: MemberHealedAway
        expr: (rackwatch_scrapes:member_healed == 1) unless on (cluster, member) rackwatch_scrapes:lxd_accepted{alert="MemberHealedAway"}
        keep_firing_for: 5m
        labels:
          severity: critical
          component: lxd
          absent: "{{ $labels.member }}"
        annotations:
          summary: "{{ $labels.member }} has failed, and its instances were started on other members"
          description: "{{ range printf \"topk(1, rackwatch_alert_diagnosis_info{alert='MemberHealedAway', cluster=%q, member=%q})\" $labels.cluster $labels.member | query -}} {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}} The cluster has started the instances of {{ $labels.member }} on other members. Until this member is repaired and restored, the cluster has less redundancy. Check through its BMC that it is off. After the repair, run lxc (or incus) cluster restore {{ $labels.member }}."
          runbook_url: http://rackwatch.example.org:9947/runbooks/MemberHealedAway.md
          dashboard_url: http://rackwatch.example.org:9947/
          dashboard_panel: "86611"
          verdict: "{{ $cluster := $labels.cluster }}{{ range printf \"topk(1, rackwatch_verdict{cluster=%q, part='cluster'} == 1)\" $cluster | query -}} {{ if eq .Labels.state \"ok\" }}rackwatch finds no outage{{ else if eq .Labels.state \"unknown\" }}The overall state is unknown{{ else }}The overall state is {{ .Labels.state }} {{- range printf \"max(rackwatch_verdict_instances_down{cluster=%q}) > 0\" $cluster | query }}, with {{ .Value }} instance{{ if ne .Value 1.0 }}s{{ end }} down{{ end }} {{- range printf \"topk(1, count by (cause_thing) (rackwatch_finding_cause_info{cluster=%q, cause_thing=~'(server|instance|osd|link|supply)[.].+'} and on (cluster, check, thing) rackwatch_finding{state=%q}))\" $cluster .Labels.state | query }} {{- range printf \"topk(1, rackwatch_finding{cluster=%q, thing=%q})\" $cluster .Labels.cause_thing | query }}, mainly because of {{ if match \"Maintenance|Evacuated\" .Labels.check }}the maintenance of {{ end }}{{ reReplaceAll \"^default/\" \"\" .Labels.name }}{{ end }}{{ end }}{{ end }}. {{- end }}"
          last_seen: '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
          last_seen_local: '{{ range printf "time() + lxd:rackwatch_utc_offset_seconds:last{cluster=%q}" $labels.cluster | query }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}'
          fault_period: "{{ with printf \"rackwatch_scrapes:lxd_period{alert='MemberHealedAway', cluster=%q, member=%q}\" $labels.cluster $labels.member | query -}} {{ with sortByLabel \"since\" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}"
      - alert: MemberBlocked
        expr: (max without (status) (rackwatch_scrapes:member_status{status="blocked"}) == 1) unless on (cluster, member) rackwatch_scrapes:lxd_accepted{alert="MemberBlocked"}
        for: 30m
        keep_firing_for: 5m
        labels:
          severity: warning
          component: lxd
        annotations:
          summary: "{{ $labels.member }} is blocked"
          description: "{{ range printf \"topk(1, rackwatch_alert_diagnosis_info{alert='MemberBlocked', cluster=%q, member=%q})\" $labels.cluster $labels.member | query -}} {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}} {{ $labels.member }} has had a different version than other members for half an hour. Upgraded members wait for the older ones, and their API does not work until then. Incus and LXD 5.0 only mark the older members as blocked. Later LXD marks both sides, and lxc cluster list says which one is older. Upgrade the older members."
          runbook_url: http://rackwatch.example.org:9947/runbooks/MemberBlocked.md
          dashboard_url: http://rackwatch.example.org:9947/
          dashboard_panel: "86611"
          verdict: "{{ $cluster := $labels.cluster }}{{ range printf \"topk(1, rackwatch_verdict{cluster=%q, part='cluster'} == 1)\" $cluster | query -}} {{ if eq .Labels.state \"ok\" }}rackwatch finds no outage{{ else if eq .Labels.state \"unknown\" }}The overall state is unknown{{ else }}The overall state is {{ .Labels.state }} {{- range printf \"max(rackwatch_verdict_instances_down{cluster=%q}) > 0\" $cluster | query }}, with {{ .Value }} instance{{ if ne .Value 1.0 }}s{{ end }} down{{ end }} {{- range printf \"topk(1, count by (cause_thing) (rackwatch_finding_cause_info{cluster=%q, cause_thing=~'(server|instance|osd|link|supply)[.].+'} and on (cluster, check, thing) rackwatch_finding{state=%q}))\" $cluster .Labels.state | query }} {{- range printf \"topk(1, rackwatch_finding{cluster=%q, thing=%q})\" $cluster .Labels.cause_thing | query }}, mainly because of {{ if match \"Maintenance|Evacuated\" .Labels.check }}the maintenance of {{ end }}{{ reReplaceAll \"^default/\" \"\" .Labels.name }}{{ end }}{{ end }}{{ end }}. {{- end }}"
          last_seen: '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
          last_seen_local: '{{ range printf "time() + lxd:rackwatch_utc_offset_seconds:last{cluster=%q}" $labels.cluster | query }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}'
          fault_period: "{{ with printf \"rackwatch_scrapes:lxd_period{alert='MemberBlocked', cluster=%q, member=%q}\" $labels.cluster $labels.member | query -}} {{ with sortByLabel \"since\" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}"
      - alert: EvacuatedMemberUnreachable
        expr: (rackwatch_scrapes:member_maintenance == 1 and on (cluster, member) rackwatch_scrapes:member_reachable == 0) unless on (cluster, member) rackwatch_scrapes:lxd_accepted{alert="EvacuatedMemberUnreachable"}
        for: 30m
        keep_firing_for: 7m
        labels:
          severity: critical
          component: lxd
        annotations:
          summary: "{{ $labels.member }} has not returned from maintenance"
          description: "{{ range printf \"topk(1, rackwatch_alert_diagnosis_info{alert='EvacuatedMemberUnreachable', cluster=%q, member=%q})\" $labels.cluster $labels.member | query -}} {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}} {{ $labels.member }} was evacuated and has not responded for half an hour. The cluster still shows it as evacuated. Check its console through the BMC, and do not continue with the next member."
          runbook_url: http://rackwatch.example.org:9947/runbooks/EvacuatedMemberUnreachable.md
          dashboard_url: http://rackwatch.example.org:9947/
          dashboard_panel: "86611"
          verdict: "{{ $cluster := $labels.cluster }}{{ range printf \"topk(1, rackwatch_verdict{cluster=%q, part='cluster'} == 1)\" $cluster | query -}} {{ if eq .Labels.state \"ok\" }}rackwatch finds no outage{{ else if eq .Labels.state \"unknown\" }}The overall state is unknown{{ else }}The overall state is {{ .Labels.state }} {{- range printf \"max(rackwatch_verdict_instances_down{cluster=%q}) > 0\" $cluster | query }}, with {{ .Value }} instance{{ if ne .Value 1.0 }}s{{ end }} down{{ end }} {{- range printf \"topk(1, count by (cause_thing) (rackwatch_finding_cause_info{cluster=%q, cause_thing=~'(server|instance|osd|link|supply)[.].+'} and on (cluster, check, thing) rackwatch_finding{state=%q}))\" $cluster .Labels.state | query }} {{- range printf \"topk(1, rackwatch_finding{cluster=%q, thing=%q})\" $cluster .Labels.cause_thing | query }}, mainly because of {{ if match \"Maintenance|Evacuated\" .Labels.check }}the maintenance of {{ end }}{{ reReplaceAll \"^default/\" \"\" .Labels.name }}{{ end }}{{ end }}{{ end }}. {{- end }}"
          last_seen: '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
          last_seen_local: '{{ range printf "time() + lxd:rackwatch_utc_offset_seconds:last{cluster=%q}" $labels.cluster | query }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}'
          fault_period: "{{ with printf \"rackwatch_scrapes:lxd_period{alert='EvacuatedMemberUnreachable', cluster=%q, member=%q}\" $labels.cluster $labels.member | query -}} {{ with sortByLabel \"since\" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}"
      - alert: MemberInMaintenance
        expr: rackwatch_scrapes:member_maintenance == 1 or (rackwatch_scrapes:member_failed offset 1m unless rackwatch_scrapes:member_failed) and on (cluster, member) ALERTS{alertname=~"MemberOffline|MemberHealedAway", alertstate="firing"} or rackwatch_scrapes:member_failed and on (cluster, member) rackwatch_scrapes:lxd_accepted{alert=~"MemberOffline|MemberHealedAway"}
        keep_firing_for: 12m
        labels:
          severity: none
          component: lxd
          absent: "{{ $labels.member }}"
        annotations:
          summary: "{{ $labels.member }} is in maintenance or recovering"
          description: An evacuation of {{ $labels.member }} has started, and its restore has not ended, or it has just returned after a failure. Expected alerts are muted, all others are not.
          runbook_url: http://rackwatch.example.org:9947/runbooks/MemberInMaintenance.md
          dashboard_url: http://rackwatch.example.org:9947/
          dashboard_panel: "86611"
          verdict: "{{ $cluster := $labels.cluster }}{{ range printf \"topk(1, rackwatch_verdict{cluster=%q, part='cluster'} == 1)\" $cluster | query -}} {{ if eq .Labels.state \"ok\" }}rackwatch finds no outage{{ else if eq .Labels.state \"unknown\" }}The overall state is unknown{{ else }}The overall state is {{ .Labels.state }} {{- range printf \"max(rackwatch_verdict_instances_down{cluster=%q}) > 0\" $cluster | query }}, with {{ .Value }} instance{{ if ne .Value 1.0 }}s{{ end }} down{{ end }} {{- range printf \"topk(1, count by (cause_thing) (rackwatch_finding_cause_info{cluster=%q, cause_thing=~'(server|instance|osd|link|supply)[.].+'} and on (cluster, check, thing) rackwatch_finding{state=%q}))\" $cluster .Labels.state | query }} {{- range printf \"topk(1, rackwatch_finding{cluster=%q, thing=%q})\" $cluster .Labels.cause_thing | query }}, mainly because of {{ if match \"Maintenance|Evacuated\" .Labels.check }}the maintenance of {{ end }}{{ reReplaceAll \"^default/\" \"\" .Labels.name }}{{ end }}{{ end }}{{ end }}. {{- end }}"
          last_seen: '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
          last_seen_local: '{{ range printf "time() + lxd:rackwatch_utc_offset_seconds:last{cluster=%q}" $labels.cluster | query }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}'
      - alert: MaintenanceOverrun
        expr: (rackwatch_scrapes:member_maintenance == 1) unless on (cluster, member) rackwatch_scrapes:lxd_accepted{alert="MaintenanceOverrun"}
        for: 2h
        keep_firing_for: 5m
        labels:
          severity: warning
          component: lxd
        annotations:
          summary: "{{ $labels.member }} has been in maintenance for over two hours"
          description: "{{ range printf \"topk(1, rackwatch_alert_diagnosis_info{alert='MaintenanceOverrun', cluster=%q, member=%q})\" $labels.cluster $labels.member | query -}} {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}} The evacuation of {{ $labels.member }} started more than two hours ago, and its restore has not ended. Until then, the next failure may cause an outage, and alerts are muted. If the work is finished, run lxc (or incus) cluster restore {{ $labels.member }}."
          runbook_url: http://rackwatch.example.org:9947/runbooks/MaintenanceOverrun.md
          dashboard_url: http://rackwatch.example.org:9947/
          dashboard_panel: "86611"
          verdict: "{{ $cluster := $labels.cluster }}{{ range printf \"topk(1, rackwatch_verdict{cluster=%q, part='cluster'} == 1)\" $cluster | query -}} {{ if eq .Labels.state \"ok\" }}rackwatch finds no outage{{ else if eq .Labels.state \"unknown\" }}The overall state is unknown{{ else }}The overall state is {{ .Labels.state }} {{- range printf \"max(rackwatch_verdict_instances_down{cluster=%q}) > 0\" $cluster | query }}, with {{ .Value }} instance{{ if ne .Value 1.0 }}s{{ end }} down{{ end }} {{- range printf \"topk(1, count by (cause_thing) (rackwatch_finding_cause_info{cluster=%q, cause_thing=~'(server|instance|osd|link|supply)[.].+'} and on (cluster, check, thing) rackwatch_finding{state=%q}))\" $cluster .Labels.state | query }} {{- range printf \"topk(1, rackwatch_finding{cluster=%q, thing=%q})\" $cluster .Labels.cause_thing | query }}, mainly because of {{ if match \"Maintenance|Evacuated\" .Labels.check }}the maintenance of {{ end }}{{ reReplaceAll \"^default/\" \"\" .Labels.name }}{{ end }}{{ end }}{{ end }}. {{- end }}"
          last_seen: '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
          last_seen_local: '{{ range printf "time() + lxd:rackwatch_utc_offset_seconds:last{cluster=%q}" $labels.cluster | query }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}'
      - alert: SeveralMembersInMaintenance
        expr: (count by (cluster) (rackwatch_scrapes:member_maintenance == 1) > 1 and on (cluster) (count by (cluster) (rackwatch_scrapes:member_maintenance == 1) >= 0.5 * count by (cluster) (rackwatch_scrapes:member_maintenance) or rackwatch_scrapes:spare_needed)) unless on (cluster) rackwatch_scrapes:lxd_accepted{alert="SeveralMembersInMaintenance"}
        for: 2m
        keep_firing_for: 5m
        labels:
          severity: critical
          component: lxd
        annotations:
          summary: "{{ $value }} members are in maintenance at the same time, and redundancy is exhausted"
          description: "{{ range printf \"topk(1, rackwatch_alert_diagnosis_info{alert='SeveralMembersInMaintenance', cluster=%q})\" $labels.cluster | query -}} {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}} With {{ $value }} evacuated members, a quorum, a pool or a gateway is lost, or would be after the next failure. Stop, and restore one of the members before you reboot the next one. The dashboard about redundancy shows the affected components."
          runbook_url: http://rackwatch.example.org:9947/runbooks/SeveralMembersInMaintenance.md
          dashboard_url: http://rackwatch.example.org:9947/
          dashboard_panel: "86611"
          verdict: "{{ $cluster := $labels.cluster }}{{ range printf \"topk(1, rackwatch_verdict{cluster=%q, part='cluster'} == 1)\" $cluster | query -}} {{ if eq .Labels.state \"ok\" }}rackwatch finds no outage{{ else if eq .Labels.state \"unknown\" }}The overall state is unknown{{ else }}The overall state is {{ .Labels.state }} {{- range printf \"max(rackwatch_verdict_instances_down{cluster=%q}) > 0\" $cluster | query }}, with {{ .Value }} instance{{ if ne .Value 1.0 }}s{{ end }} down{{ end }} {{- range printf \"topk(1, count by (cause_thing) (rackwatch_finding_cause_info{cluster=%q, cause_thing=~'(server|instance|osd|link|supply)[.].+'} and on (cluster, check, thing) rackwatch_finding{state=%q}))\" $cluster .Labels.state | query }} {{- range printf \"topk(1, rackwatch_finding{cluster=%q, thing=%q})\" $cluster .Labels.cause_thing | query }}, mainly because of {{ if match \"Maintenance|Evacuated\" .Labels.check }}the maintenance of {{ end }}{{ reReplaceAll \"^default/\" \"\" .Labels.name }}{{ end }}{{ end }}{{ end }}. {{- end }}"
          last_seen: '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
          last_seen_local: '{{ range printf "time() + lxd:rackwatch_utc_offset_seconds:last{cluster=%q}" $labels.cluster | query }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}'
          fault_period: "{{ with printf \"rackwatch_scrapes:lxd_period{alert='SeveralMembersInMaintenance', cluster=%q}\" $labels.cluster | query -}} {{ with sortByLabel \"since\" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}"
      - alert: StoragePoolUnavailable
        expr: (rackwatch_scrapes:storage_pool_up == 0) unless on (cluster, member, pool) rackwatch_scrapes:lxd_accepted{alert="StoragePoolUnavailable"}
        for: 5m
        keep_firing_for: 5m
        labels:
          severity: critical
          component: lxd
        annotations:
          summary: Storage pool {{ $labels.pool }}{{ with $labels.member }} on {{ . }}{{ end }} cannot be used
          description: "{{ range printf \"topk(1, rackwatch_alert_diagnosis_info{alert='StoragePoolUnavailable', cluster=%q, member=%q, pool=%q})\" $labels.cluster $labels.member $labels.pool | query -}} {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}} The server has not been able to read pool {{ $labels.pool }} ({{ $labels.driver }}) for five minutes. Instances on it hang at their next read, or do not start. lxc (or incus) storage info {{ $labels.pool }} shows the reason."
          runbook_url: http://rackwatch.example.org:9947/runbooks/StoragePoolUnavailable.md
          dashboard_url: http://rackwatch.example.org:9947/
          dashboard_panel: "11430"
          verdict: "{{ $cluster := $labels.cluster }}{{ range printf \"topk(1, rackwatch_verdict{cluster=%q, part='cluster'} == 1)\" $cluster | query -}} {{ if eq .Labels.state \"ok\" }}rackwatch finds no outage{{ else if eq .Labels.state \"unknown\" }}The overall state is unknown{{ else }}The overall state is {{ .Labels.state }} {{- range printf \"max(rackwatch_verdict_instances_down{cluster=%q}) > 0\" $cluster | query }}, with {{ .Value }} instance{{ if ne .Value 1.0 }}s{{ end }} down{{ end }} {{- range printf \"topk(1, count by (cause_thing) (rackwatch_finding_cause_info{cluster=%q, cause_thing=~'(server|instance|osd|link|supply)[.].+'} and on (cluster, check, thing) rackwatch_finding{state=%q}))\" $cluster .Labels.state | query }} {{- range printf \"topk(1, rackwatch_finding{cluster=%q, thing=%q})\" $cluster .Labels.cause_thing | query }}, mainly because of {{ if match \"Maintenance|Evacuated\" .Labels.check }}the maintenance of {{ end }}{{ reReplaceAll \"^default/\" \"\" .Labels.name }}{{ end }}{{ end }}{{ end }}. {{- end }}"
          last_seen: '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
          last_seen_local: '{{ range printf "time() + lxd:rackwatch_utc_offset_seconds:last{cluster=%q}" $labels.cluster | query }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}'
          fault_period: "{{ with printf \"rackwatch_scrapes:lxd_period{alert='StoragePoolUnavailable', cluster=%q, member=%q, pool=%q}\" $labels.cluster $labels.member $labels.pool | query -}} {{ with sortByLabel \"since\" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}"
      - alert: StoragePoolNearlyFull
        expr: (rackwatch_scrapes:local_pool_used_ratio > 0.85 or rackwatch_scrapes:local_pool_inodes_used_ratio > 0.85) unless on (cluster, member, pool) rackwatch_scrapes:lxd_accepted{alert="StoragePoolNearlyFull"}
        for: 30m
        keep_firing_for: 5m
        labels:
          severity: warning
          component: lxd
        annotations:
          summary: Storage pool {{ $labels.pool }} on {{ $labels.member }} is {{ $value | humanizePercentage }} full
          description: "{{ range printf \"topk(1, rackwatch_alert_diagnosis_info{alert='StoragePoolNearlyFull', cluster=%q, member=%q, pool=%q})\" $labels.cluster $labels.member $labels.pool | query -}} {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}} Pool {{ $labels.pool }} ({{ $labels.driver }}) on {{ $labels.member }} uses {{ $value | humanizePercentage }} of its space or inodes. When it is full, its instances hang at their next write. Run lxc (or incus) storage info {{ $labels.pool }} on that server."
          runbook_url: http://rackwatch.example.org:9947/runbooks/StoragePoolNearlyFull.md
          dashboard_url: http://rackwatch.example.org:9947/
          dashboard_panel: "99688"
          verdict: "{{ $cluster := $labels.cluster }}{{ range printf \"topk(1, rackwatch_verdict{cluster=%q, part='cluster'} == 1)\" $cluster | query -}} {{ if eq .Labels.state \"ok\" }}rackwatch finds no outage{{ else if eq .Labels.state \"unknown\" }}The overall state is unknown{{ else }}The overall state is {{ .Labels.state }} {{- range printf \"max(rackwatch_verdict_instances_down{cluster=%q}) > 0\" $cluster | query }}, with {{ .Value }} instance{{ if ne .Value 1.0 }}s{{ end }} down{{ end }} {{- range printf \"topk(1, count by (cause_thing) (rackwatch_finding_cause_info{cluster=%q, cause_thing=~'(server|instance|osd|link|supply)[.].+'} and on (cluster, check, thing) rackwatch_finding{state=%q}))\" $cluster .Labels.state | query }} {{- range printf \"topk(1, rackwatch_finding{cluster=%q, thing=%q})\" $cluster .Labels.cause_thing | query }}, mainly because of {{ if match \"Maintenance|Evacuated\" .Labels.check }}the maintenance of {{ end }}{{ reReplaceAll \"^default/\" \"\" .Labels.name }}{{ end }}{{ end }}{{ end }}. {{- end }}"
          last_seen: '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
          last_seen_local: '{{ range printf "time() + lxd:rackwatch_utc_offset_seconds:last{cluster=%q}" $labels.cluster | query }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}'
          fault_period: "{{ with printf \"rackwatch_scrapes:lxd_period{alert='StoragePoolNearlyFull', cluster=%q, member=%q, pool=%q}\" $labels.cluster $labels.member $labels.pool | query -}} {{ with sortByLabel \"since\" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}"
      - alert: StoragePoolFull
        expr: (rackwatch_scrapes:local_pool_used_ratio > 0.97 or rackwatch_scrapes:local_pool_used_ratio{driver="dir"} > 0.945 or rackwatch_scrapes:local_pool_inodes_used_ratio > 0.97) unless on (cluster, member, pool) rackwatch_scrapes:lxd_accepted{alert="StoragePoolFull"}
        for: 2m
        keep_firing_for: 7m
        labels:
          severity: critical
          component: lxd
        annotations:
          summary: Storage pool {{ $labels.pool }} on {{ $labels.member }} is full ({{ $value | humanizePercentage }})
          description: "{{ range printf \"topk(1, rackwatch_alert_diagnosis_info{alert='StoragePoolFull', cluster=%q, member=%q, pool=%q})\" $labels.cluster $labels.member $labels.pool | query -}} {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}} Pool {{ $labels.pool }} ({{ $labels.driver }}) on {{ $labels.member }} uses {{ $value | humanizePercentage }} of its space or inodes. Its instances hang, or will at their next write. Delete snapshots or enlarge the pool now, and check lxc (or incus) storage info {{ $labels.pool }} on that server."
          runbook_url: http://rackwatch.example.org:9947/runbooks/StoragePoolFull.md
          dashboard_url: http://rackwatch.example.org:9947/
          dashboard_panel: "99688"
          verdict: "{{ $cluster := $labels.cluster }}{{ range printf \"topk(1, rackwatch_verdict{cluster=%q, part='cluster'} == 1)\" $cluster | query -}} {{ if eq .Labels.state \"ok\" }}rackwatch finds no outage{{ else if eq .Labels.state \"unknown\" }}The overall state is unknown{{ else }}The overall state is {{ .Labels.state }} {{- range printf \"max(rackwatch_verdict_instances_down{cluster=%q}) > 0\" $cluster | query }}, with {{ .Value }} instance{{ if ne .Value 1.0 }}s{{ end }} down{{ end }} {{- range printf \"topk(1, count by (cause_thing) (rackwatch_finding_cause_info{cluster=%q, cause_thing=~'(server|instance|osd|link|supply)[.].+'} and on (cluster, check, thing) rackwatch_finding{state=%q}))\" $cluster .Labels.state | query }} {{- range printf \"topk(1, rackwatch_finding{cluster=%q, thing=%q})\" $cluster .Labels.cause_thing | query }}, mainly because of {{ if match \"Maintenance|Evacuated\" .Labels.check }}the maintenance of {{ end }}{{ reReplaceAll \"^default/\" \"\" .Labels.name }}{{ end }}{{ end }}{{ end }}. {{- end }}"
          last_seen: '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
          last_seen_local: '{{ range printf "time() + lxd:rackwatch_utc_offset_seconds:last{cluster=%q}" $labels.cluster | query }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}'
          fault_period: "{{ with printf \"rackwatch_scrapes:lxd_period{alert='StoragePoolFull', cluster=%q, member=%q, pool=%q}\" $labels.cluster $labels.member $labels.pool | query -}} {{ with sortByLabel \"since\" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}"
      - alert: InstanceDown
        expr: (rackwatch_scrapes:instance_failed unless on (cluster) lxd:rackwatch_scrapes:slow or rackwatch_scrapes:instance_failed and rackwatch_scrapes:instance_failed offset 1m or rackwatch_scrapes:instance_down == 1 and on (cluster, project, name, member) ALERTS{alertname="InstanceDown", alertstate="firing"} or rackwatch_scrapes:instance_down == 1 and rackwatch_scrapes:instance_down offset 4m == 1 and min_over_time(rackwatch_scrapes:instance_down[4m]) == 1) unless on (cluster, project, name) rackwatch_scrapes:lxd_accepted{alert="InstanceDown"}
        for: 1m
        keep_firing_for: 5m
        labels:
          severity: warning
          component: instances
          absent: "{{ $labels.member }}"
          scope: member
        annotations:
          summary: '{{ $labels.name }}{{ with $labels.project }}{{ if ne . "default" }} ({{ . }}){{ end }}{{ end }} is down'
          description: "{{ range printf \"topk(1, rackwatch_alert_diagnosis_info{alert='InstanceDown', cluster=%q, project=%q, name=%q})\" $labels.cluster $labels.project $labels.name | query -}} {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}} {{ $labels.name }}{{ with $labels.project }}{{ if ne . \"default\" }} in project {{ . }}{{ end }}{{ end }} on {{ $labels.member }} should run, but does not. Run lxc (or incus) info --show-log {{ $labels.name }}{{ with $labels.project }}{{ if ne . \"default\" }} --project {{ . }}{{ end }}{{ end }}."
          runbook_url: http://rackwatch.example.org:9947/runbooks/InstanceDown.md
          dashboard_url: http://rackwatch.example.org:9947/
          dashboard_panel: "57250"
          verdict: "{{ $cluster := $labels.cluster }}{{ range printf \"topk(1, rackwatch_verdict{cluster=%q, part='cluster'} == 1)\" $cluster | query -}} {{ if eq .Labels.state \"ok\" }}rackwatch finds no outage{{ else if eq .Labels.state \"unknown\" }}The overall state is unknown{{ else }}The overall state is {{ .Labels.state }} {{- range printf \"max(rackwatch_verdict_instances_down{cluster=%q}) > 0\" $cluster | query }}, with {{ .Value }} instance{{ if ne .Value 1.0 }}s{{ end }} down{{ end }} {{- range printf \"topk(1, count by (cause_thing) (rackwatch_finding_cause_info{cluster=%q, cause_thing=~'(server|instance|osd|link|supply)[.].+'} and on (cluster, check, thing) rackwatch_finding{state=%q}))\" $cluster .Labels.state | query }} {{- range printf \"topk(1, rackwatch_finding{cluster=%q, thing=%q})\" $cluster .Labels.cause_thing | query }}, mainly because of {{ if match \"Maintenance|Evacuated\" .Labels.check }}the maintenance of {{ end }}{{ reReplaceAll \"^default/\" \"\" .Labels.name }}{{ end }}{{ end }}{{ end }}. {{- end }}"
          last_seen: '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
          last_seen_local: '{{ range printf "time() + lxd:rackwatch_utc_offset_seconds:last{cluster=%q}" $labels.cluster | query }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}'
          fault_period: "{{ with printf \"rackwatch_scrapes:lxd_period{alert='InstanceDown', cluster=%q, project=%q, name=%q}\" $labels.cluster $labels.project $labels.name | query -}} {{ with sortByLabel \"since\" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}"
      - alert: InstanceDisplaced
        expr: (rackwatch_scrapes:instance_displaced == 1) unless on (cluster, project, name) rackwatch_scrapes:lxd_accepted{alert="InstanceDisplaced"}
        for: 2h
        keep_firing_for: 5m
        labels:
          severity: info
          component: instances
          absent: "{{ $labels.origin }}"
          maintenance: expected
        annotations:
          summary: '{{ $labels.name }}{{ with $labels.project }}{{ if ne . "default" }} ({{ . }}){{ end }}{{ end }} has not returned to its member'
          description: "{{ range printf \"topk(1, rackwatch_alert_diagnosis_info{alert='InstanceDisplaced', cluster=%q, project=%q, name=%q})\" $labels.cluster $labels.project $labels.name | query -}} {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}} {{ $labels.name }} is still on {{ $labels.member }}, although {{ $labels.origin }}, from which it was evacuated, returned two hours ago. To move it back, run lxc (or incus) move {{ $labels.name }} --target {{ $labels.origin }}{{ with $labels.project }}{{ if ne . \"default\" }} --project {{ . }}{{ end }}{{ end }}."
          runbook_url: http://rackwatch.example.org:9947/runbooks/InstanceDisplaced.md
          dashboard_url: http://rackwatch.example.org:9947/
          dashboard_panel: "16763"
          verdict: "{{ $cluster := $labels.cluster }}{{ range printf \"topk(1, rackwatch_verdict{cluster=%q, part='cluster'} == 1)\" $cluster | query -}} {{ if eq .Labels.state \"ok\" }}rackwatch finds no outage{{ else if eq .Labels.state \"unknown\" }}The overall state is unknown{{ else }}The overall state is {{ .Labels.state }} {{- range printf \"max(rackwatch_verdict_instances_down{cluster=%q}) > 0\" $cluster | query }}, with {{ .Value }} instance{{ if ne .Value 1.0 }}s{{ end }} down{{ end }} {{- range printf \"topk(1, count by (cause_thing) (rackwatch_finding_cause_info{cluster=%q, cause_thing=~'(server|instance|osd|link|supply)[.].+'} and on (cluster, check, thing) rackwatch_finding{state=%q}))\" $cluster .Labels.state | query }} {{- range printf \"topk(1, rackwatch_finding{cluster=%q, thing=%q})\" $cluster .Labels.cause_thing | query }}, mainly because of {{ if match \"Maintenance|Evacuated\" .Labels.check }}the maintenance of {{ end }}{{ reReplaceAll \"^default/\" \"\" .Labels.name }}{{ end }}{{ end }}{{ end }}. {{- end }}"
          last_seen: '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
          last_seen_local: '{{ range printf "time() + lxd:rackwatch_utc_offset_seconds:last{cluster=%q}" $labels.cluster | query }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}'
          fault_period: "{{ with printf \"rackwatch_scrapes:lxd_period{alert='InstanceDisplaced', cluster=%q, project=%q, name=%q}\" $labels.cluster $labels.project $labels.name | query -}} {{ with sortByLabel \"since\" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}"
      - alert: InstanceWithoutDestination
        expr: rackwatch_scrapes:lxd_finding{check="InstanceWithoutDestination"} == 1
        for: 60m
        keep_firing_for: 5m
        labels:
          severity: info
          component: instances
          absent: "{{ $labels.member }}"
          scope: member
        annotations:
          summary: '{{ reReplaceAll "(^| )default/" "$1" $labels.name }} can only run on {{ $labels.member }}'
          description: "{{ range printf \"topk(1, rackwatch_alert_diagnosis_info{alert='InstanceWithoutDestination', cluster=%q, thing=%q})\" $labels.cluster $labels.thing | query -}} {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}} If {{ $labels.member }} fails or is evacuated, {{ reReplaceAll \"(^| )default/\" \"$1\" $labels.name }} stays down, even if other members have enough memory. Compare its architecture, cluster group and project with lxc (or incus) cluster list."
          runbook_url: http://rackwatch.example.org:9947/runbooks/InstanceWithoutDestination.md
          dashboard_url: http://rackwatch.example.org:9947/
          dashboard_panel: "59633"
          verdict: "{{ $cluster := $labels.cluster }}{{ range printf \"topk(1, rackwatch_verdict{cluster=%q, part='cluster'} == 1)\" $cluster | query -}} {{ if eq .Labels.state \"ok\" }}rackwatch finds no outage{{ else if eq .Labels.state \"unknown\" }}The overall state is unknown{{ else }}The overall state is {{ .Labels.state }} {{- range printf \"max(rackwatch_verdict_instances_down{cluster=%q}) > 0\" $cluster | query }}, with {{ .Value }} instance{{ if ne .Value 1.0 }}s{{ end }} down{{ end }} {{- range printf \"topk(1, count by (cause_thing) (rackwatch_finding_cause_info{cluster=%q, cause_thing=~'(server|instance|osd|link|supply)[.].+'} and on (cluster, check, thing) rackwatch_finding{state=%q}))\" $cluster .Labels.state | query }} {{- range printf \"topk(1, rackwatch_finding{cluster=%q, thing=%q})\" $cluster .Labels.cause_thing | query }}, mainly because of {{ if match \"Maintenance|Evacuated\" .Labels.check }}the maintenance of {{ end }}{{ reReplaceAll \"^default/\" \"\" .Labels.name }}{{ end }}{{ end }}{{ end }}. {{- end }}"
          last_seen: '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
          last_seen_local: '{{ range printf "time() + lxd:rackwatch_utc_offset_seconds:last{cluster=%q}" $labels.cluster | query }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}'
          fault_period: "{{ with printf \"rackwatch_scrapes:lxd_period{alert='InstanceWithoutDestination', cluster=%q, thing=%q}\" $labels.cluster $labels.thing | query -}} {{ with sortByLabel \"since\" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}"
      - alert: InstanceEndedByItself
        expr: (rackwatch_scrapes:instance_ended_by_itself unless on (cluster) lxd:rackwatch_scrapes:slow or rackwatch_scrapes:instance_ended_by_itself and rackwatch_scrapes:instance_ended_by_itself offset 1m or rackwatch_scrapes:instance_ended_by_itself and on (cluster, project, name, member) ALERTS{alertname="InstanceEndedByItself", alertstate="firing"}) unless on (cluster, project, name) rackwatch_scrapes:lxd_accepted{alert="InstanceEndedByItself"}
        for: 1m
        keep_firing_for: 5m
        labels:
          severity: warning
          component: instances
          absent: "{{ $labels.member }}"
          scope: member
        annotations:
          summary: '{{ $labels.name }}{{ with $labels.project }}{{ if ne . "default" }} ({{ . }}){{ end }}{{ end }} has stopped by itself'
          description: "{{ range printf \"topk(1, rackwatch_alert_diagnosis_info{alert='InstanceEndedByItself', cluster=%q, project=%q, name=%q})\" $labels.cluster $labels.project $labels.name | query -}} {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}} {{ $labels.name }}{{ with $labels.project }}{{ if ne . \"default\" }} in project {{ . }}{{ end }}{{ end }} on {{ $labels.member }} has stopped without a request: it was shut down from inside, or its first process ended. The server does not start it again. Run lxc (or incus) start {{ $labels.name }}{{ with $labels.project }}{{ if ne . \"default\" }} --project {{ . }}{{ end }}{{ end }}."
          runbook_url: http://rackwatch.example.org:9947/runbooks/InstanceEndedByItself.md
          dashboard_url: http://rackwatch.example.org:9947/
          dashboard_panel: "54048"
          verdict: "{{ $cluster := $labels.cluster }}{{ range printf \"topk(1, rackwatch_verdict{cluster=%q, part='cluster'} == 1)\" $cluster | query -}} {{ if eq .Labels.state \"ok\" }}rackwatch finds no outage{{ else if eq .Labels.state \"unknown\" }}The overall state is unknown{{ else }}The overall state is {{ .Labels.state }} {{- range printf \"max(rackwatch_verdict_instances_down{cluster=%q}) > 0\" $cluster | query }}, with {{ .Value }} instance{{ if ne .Value 1.0 }}s{{ end }} down{{ end }} {{- range printf \"topk(1, count by (cause_thing) (rackwatch_finding_cause_info{cluster=%q, cause_thing=~'(server|instance|osd|link|supply)[.].+'} and on (cluster, check, thing) rackwatch_finding{state=%q}))\" $cluster .Labels.state | query }} {{- range printf \"topk(1, rackwatch_finding{cluster=%q, thing=%q})\" $cluster .Labels.cause_thing | query }}, mainly because of {{ if match \"Maintenance|Evacuated\" .Labels.check }}the maintenance of {{ end }}{{ reReplaceAll \"^default/\" \"\" .Labels.name }}{{ end }}{{ end }}{{ end }}. {{- end }}"
          last_seen: '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
          last_seen_local: '{{ range printf "time() + lxd:rackwatch_utc_offset_seconds:last{cluster=%q}" $labels.cluster | query }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}'
          fault_period: "{{ with printf \"rackwatch_scrapes:lxd_period{alert='InstanceEndedByItself', cluster=%q, project=%q, name=%q}\" $labels.cluster $labels.project $labels.name | query -}} {{ with sortByLabel \"since\" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}"
      - alert: InstanceAgentGone
        expr: rackwatch_scrapes:instance_agent_up == 0 and rackwatch_scrapes:instance_agent_seen
        for: 30m
        keep_firing_for: 5m
        labels:
          severity: info
          component: instances
        annotations:
          summary: The agent in {{ $labels.name }}{{ with $labels.project }}{{ if ne . "default" }} ({{ . }}){{ end }}{{ end }} does not respond any more
          description: The agent of the virtual machine {{ $labels.name }}{{ with $labels.project }}{{ if ne . "default" }} in project {{ . }}{{ end }}{{ end }} responded within the last day, but not for half an hour. The virtual machine runs, but its memory, file systems and addresses are unknown, and alerts about them cannot fire. Start the agent in it with systemctl start lxd-agent (or incus-agent).
          runbook_url: http://rackwatch.example.org:9947/runbooks/InstanceAgentGone.md
          dashboard_url: http://rackwatch.example.org:9947/
          dashboard_panel: "38982"
          verdict: "{{ $cluster := $labels.cluster }}{{ range printf \"topk(1, rackwatch_verdict{cluster=%q, part='cluster'} == 1)\" $cluster | query -}} {{ if eq .Labels.state \"ok\" }}rackwatch finds no outage{{ else if eq .Labels.state \"unknown\" }}The overall state is unknown{{ else }}The overall state is {{ .Labels.state }} {{- range printf \"max(rackwatch_verdict_instances_down{cluster=%q}) > 0\" $cluster | query }}, with {{ .Value }} instance{{ if ne .Value 1.0 }}s{{ end }} down{{ end }} {{- range printf \"topk(1, count by (cause_thing) (rackwatch_finding_cause_info{cluster=%q, cause_thing=~'(server|instance|osd|link|supply)[.].+'} and on (cluster, check, thing) rackwatch_finding{state=%q}))\" $cluster .Labels.state | query }} {{- range printf \"topk(1, rackwatch_finding{cluster=%q, thing=%q})\" $cluster .Labels.cause_thing | query }}, mainly because of {{ if match \"Maintenance|Evacuated\" .Labels.check }}the maintenance of {{ end }}{{ reReplaceAll \"^default/\" \"\" .Labels.name }}{{ end }}{{ end }}{{ end }}. {{- end }}"
          last_seen: '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
          last_seen_local: '{{ range printf "time() + lxd:rackwatch_utc_offset_seconds:last{cluster=%q}" $labels.cluster | query }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}'
      - alert: InstanceAddressLost
        expr: rackwatch_scrapes:lxd_finding{check="InstanceAddressLost"} == 1
        for: 7m
        keep_firing_for: 5m
        labels:
          severity: warning
          component: instances
          absent: "{{ $labels.member }}"
          scope: member
        annotations:
          summary: 'A running instance has no address: {{ reReplaceAll "(^| )default/" "$1" $labels.name }}'
          description: "{{ range printf \"topk(1, rackwatch_alert_diagnosis_info{alert='InstanceAddressLost', cluster=%q, thing=%q})\" $labels.cluster $labels.thing | query -}} {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}} The instance has lost its address, or has not got one from DHCP. If other instances of the network are affected, its DHCP server does not run or has no free address. Otherwise check the network service in the instance."
          runbook_url: http://rackwatch.example.org:9947/runbooks/InstanceAddressLost.md
          dashboard_url: http://rackwatch.example.org:9947/
          dashboard_panel: "59633"
          verdict: "{{ $cluster := $labels.cluster }}{{ range printf \"topk(1, rackwatch_verdict{cluster=%q, part='cluster'} == 1)\" $cluster | query -}} {{ if eq .Labels.state \"ok\" }}rackwatch finds no outage{{ else if eq .Labels.state \"unknown\" }}The overall state is unknown{{ else }}The overall state is {{ .Labels.state }} {{- range printf \"max(rackwatch_verdict_instances_down{cluster=%q}) > 0\" $cluster | query }}, with {{ .Value }} instance{{ if ne .Value 1.0 }}s{{ end }} down{{ end }} {{- range printf \"topk(1, count by (cause_thing) (rackwatch_finding_cause_info{cluster=%q, cause_thing=~'(server|instance|osd|link|supply)[.].+'} and on (cluster, check, thing) rackwatch_finding{state=%q}))\" $cluster .Labels.state | query }} {{- range printf \"topk(1, rackwatch_finding{cluster=%q, thing=%q})\" $cluster .Labels.cause_thing | query }}, mainly because of {{ if match \"Maintenance|Evacuated\" .Labels.check }}the maintenance of {{ end }}{{ reReplaceAll \"^default/\" \"\" .Labels.name }}{{ end }}{{ end }}{{ end }}. {{- end }}"
          last_seen: '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
          last_seen_local: '{{ range printf "time() + lxd:rackwatch_utc_offset_seconds:last{cluster=%q}" $labels.cluster | query }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}'
          fault_period: "{{ with printf \"rackwatch_scrapes:lxd_period{alert='InstanceAddressLost', cluster=%q, thing=%q}\" $labels.cluster $labels.thing | query -}} {{ with sortByLabel \"since\" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}"
      - alert: InstanceAddressDuplicate
        expr: rackwatch_scrapes:lxd_finding{check="InstanceAddressDuplicate"} == 1
        for: 7m
        keep_firing_for: 5m
        labels:
          severity: warning
          component: instances
          absent: "{{ $labels.member }}"
          scope: member
        annotations:
          summary: The address of {{ reReplaceAll "(^| )default/" "$1" $labels.name }} is in use twice
          description: "{{ range printf \"topk(1, rackwatch_alert_diagnosis_info{alert='InstanceAddressDuplicate', cluster=%q, thing=%q})\" $labels.cluster $labels.thing | query -}} {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}} Another instance of its network, or the gateway, has the same address, so connections reach either of them. Usually a copy has kept the static address or the machine id of its original. Stop the copy, and change that in it."
          runbook_url: http://rackwatch.example.org:9947/runbooks/InstanceAddressDuplicate.md
          dashboard_url: http://rackwatch.example.org:9947/
          dashboard_panel: "59633"
          verdict: "{{ $cluster := $labels.cluster }}{{ range printf \"topk(1, rackwatch_verdict{cluster=%q, part='cluster'} == 1)\" $cluster | query -}} {{ if eq .Labels.state \"ok\" }}rackwatch finds no outage{{ else if eq .Labels.state \"unknown\" }}The overall state is unknown{{ else }}The overall state is {{ .Labels.state }} {{- range printf \"max(rackwatch_verdict_instances_down{cluster=%q}) > 0\" $cluster | query }}, with {{ .Value }} instance{{ if ne .Value 1.0 }}s{{ end }} down{{ end }} {{- range printf \"topk(1, count by (cause_thing) (rackwatch_finding_cause_info{cluster=%q, cause_thing=~'(server|instance|osd|link|supply)[.].+'} and on (cluster, check, thing) rackwatch_finding{state=%q}))\" $cluster .Labels.state | query }} {{- range printf \"topk(1, rackwatch_finding{cluster=%q, thing=%q})\" $cluster .Labels.cause_thing | query }}, mainly because of {{ if match \"Maintenance|Evacuated\" .Labels.check }}the maintenance of {{ end }}{{ reReplaceAll \"^default/\" \"\" .Labels.name }}{{ end }}{{ end }}{{ end }}. {{- end }}"
          last_seen: '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
          last_seen_local: '{{ range printf "time() + lxd:rackwatch_utc_offset_seconds:last{cluster=%q}" $labels.cluster | query }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}'
          fault_period: "{{ with printf \"rackwatch_scrapes:lxd_period{alert='InstanceAddressDuplicate', cluster=%q, thing=%q}\" $labels.cluster $labels.thing | query -}} {{ with sortByLabel \"since\" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}"
      - alert: InstanceOutsideBridge
        expr: rackwatch_scrapes:lxd_finding{check="InstanceOutsideBridge"} == 1
        for: 3m
        keep_firing_for: 5m
        labels:
          severity: warning
          component: instances
          absent: "{{ $labels.member }}"
          scope: member
        annotations:
          summary: 'A running instance is cut off from its bridge: {{ reReplaceAll "(^| )default/" "$1" $labels.name }}'
          description: "{{ range printf \"topk(1, rackwatch_alert_diagnosis_info{alert='InstanceOutsideBridge', cluster=%q, thing=%q})\" $labels.cluster $labels.thing | query -}} {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}} Its interface on {{ $labels.member }} is not a port of the bridge, so it keeps its address but reaches nothing. A restart of the network of the host can do that. Restart the instance, or add the interface with ip link."
          runbook_url: http://rackwatch.example.org:9947/runbooks/InstanceOutsideBridge.md
          dashboard_url: http://rackwatch.example.org:9947/
          dashboard_panel: "59633"
          verdict: "{{ $cluster := $labels.cluster }}{{ range printf \"topk(1, rackwatch_verdict{cluster=%q, part='cluster'} == 1)\" $cluster | query -}} {{ if eq .Labels.state \"ok\" }}rackwatch finds no outage{{ else if eq .Labels.state \"unknown\" }}The overall state is unknown{{ else }}The overall state is {{ .Labels.state }} {{- range printf \"max(rackwatch_verdict_instances_down{cluster=%q}) > 0\" $cluster | query }}, with {{ .Value }} instance{{ if ne .Value 1.0 }}s{{ end }} down{{ end }} {{- range printf \"topk(1, count by (cause_thing) (rackwatch_finding_cause_info{cluster=%q, cause_thing=~'(server|instance|osd|link|supply)[.].+'} and on (cluster, check, thing) rackwatch_finding{state=%q}))\" $cluster .Labels.state | query }} {{- range printf \"topk(1, rackwatch_finding{cluster=%q, thing=%q})\" $cluster .Labels.cause_thing | query }}, mainly because of {{ if match \"Maintenance|Evacuated\" .Labels.check }}the maintenance of {{ end }}{{ reReplaceAll \"^default/\" \"\" .Labels.name }}{{ end }}{{ end }}{{ end }}. {{- end }}"
          last_seen: '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
          last_seen_local: '{{ range printf "time() + lxd:rackwatch_utc_offset_seconds:last{cluster=%q}" $labels.cluster | query }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}'
          fault_period: "{{ with printf \"rackwatch_scrapes:lxd_period{alert='InstanceOutsideBridge', cluster=%q, thing=%q}\" $labels.cluster $labels.thing | query -}} {{ with sortByLabel \"since\" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}"
      - alert: InstanceMemoryExhausted
        expr: rackwatch_scrapes:lxd_finding{check="InstanceMemoryExhausted"} == 1
        for: 5m
        keep_firing_for: 5m
        labels:
          severity: warning
          component: instances
        annotations:
          summary: '{{ reReplaceAll "(^| )default/" "$1" $labels.name }} is at its memory limit'
          description: "{{ range printf \"topk(1, rackwatch_alert_diagnosis_info{alert='InstanceMemoryExhausted', cluster=%q, thing=%q})\" $labels.cluster $labels.thing | query -}} {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}} No memory is left for the page cache, so the kernel keeps dropping and rereading the programs of the instance. It can stall like this for hours without an OOM kill. Raise limits.memory, or restart the service that has grown."
          runbook_url: http://rackwatch.example.org:9947/runbooks/InstanceMemoryExhausted.md
          dashboard_url: http://rackwatch.example.org:9947/
          dashboard_panel: "59633"
          verdict: "{{ $cluster := $labels.cluster }}{{ range printf \"topk(1, rackwatch_verdict{cluster=%q, part='cluster'} == 1)\" $cluster | query -}} {{ if eq .Labels.state \"ok\" }}rackwatch finds no outage{{ else if eq .Labels.state \"unknown\" }}The overall state is unknown{{ else }}The overall state is {{ .Labels.state }} {{- range printf \"max(rackwatch_verdict_instances_down{cluster=%q}) > 0\" $cluster | query }}, with {{ .Value }} instance{{ if ne .Value 1.0 }}s{{ end }} down{{ end }} {{- range printf \"topk(1, count by (cause_thing) (rackwatch_finding_cause_info{cluster=%q, cause_thing=~'(server|instance|osd|link|supply)[.].+'} and on (cluster, check, thing) rackwatch_finding{state=%q}))\" $cluster .Labels.state | query }} {{- range printf \"topk(1, rackwatch_finding{cluster=%q, thing=%q})\" $cluster .Labels.cause_thing | query }}, mainly because of {{ if match \"Maintenance|Evacuated\" .Labels.check }}the maintenance of {{ end }}{{ reReplaceAll \"^default/\" \"\" .Labels.name }}{{ end }}{{ end }}{{ end }}. {{- end }}"
          last_seen: '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
          last_seen_local: '{{ range printf "time() + lxd:rackwatch_utc_offset_seconds:last{cluster=%q}" $labels.cluster | query }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}'
          fault_period: "{{ with printf \"rackwatch_scrapes:lxd_period{alert='InstanceMemoryExhausted', cluster=%q, thing=%q}\" $labels.cluster $labels.thing | query -}} {{ with sortByLabel \"since\" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}"
      - alert: InstanceOutOfMemory
        expr: (sum without (member) (rackwatch_scrapes:instance_out_of_memory) > 0) unless on (cluster, project, name) rackwatch_scrapes:lxd_accepted{alert="InstanceOutOfMemory"}
        keep_firing_for: 30m
        labels:
          severity: warning
          component: instances
        annotations:
          summary: '{{ $labels.name }}{{ with $labels.project }}{{ if ne . "default" }} ({{ . }}){{ end }}{{ end }} ran out of memory'
          description: "{{ range printf \"topk(1, rackwatch_alert_diagnosis_info{alert='InstanceOutOfMemory', cluster=%q, project=%q, name=%q})\" $labels.cluster $labels.project $labels.name | query -}} {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}} The kernel has killed processes in {{ $labels.name }}{{ with $labels.project }}{{ if ne . \"default\" }} in project {{ . }}{{ end }}{{ end }} within the last 15 minutes, because the instance reached its memory limit. Check which services are missing there, then lxc (or incus) config get {{ $labels.name }} limits.memory{{ with $labels.project }}{{ if ne . \"default\" }} --project {{ . }}{{ end }}{{ end }}."
          runbook_url: http://rackwatch.example.org:9947/runbooks/InstanceOutOfMemory.md
          dashboard_url: http://rackwatch.example.org:9947/
          dashboard_panel: "54048"
          verdict: "{{ $cluster := $labels.cluster }}{{ range printf \"topk(1, rackwatch_verdict{cluster=%q, part='cluster'} == 1)\" $cluster | query -}} {{ if eq .Labels.state \"ok\" }}rackwatch finds no outage{{ else if eq .Labels.state \"unknown\" }}The overall state is unknown{{ else }}The overall state is {{ .Labels.state }} {{- range printf \"max(rackwatch_verdict_instances_down{cluster=%q}) > 0\" $cluster | query }}, with {{ .Value }} instance{{ if ne .Value 1.0 }}s{{ end }} down{{ end }} {{- range printf \"topk(1, count by (cause_thing) (rackwatch_finding_cause_info{cluster=%q, cause_thing=~'(server|instance|osd|link|supply)[.].+'} and on (cluster, check, thing) rackwatch_finding{state=%q}))\" $cluster .Labels.state | query }} {{- range printf \"topk(1, rackwatch_finding{cluster=%q, thing=%q})\" $cluster .Labels.cause_thing | query }}, mainly because of {{ if match \"Maintenance|Evacuated\" .Labels.check }}the maintenance of {{ end }}{{ reReplaceAll \"^default/\" \"\" .Labels.name }}{{ end }}{{ end }}{{ end }}. {{- end }}"
          last_seen: '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
          last_seen_local: '{{ range printf "time() + lxd:rackwatch_utc_offset_seconds:last{cluster=%q}" $labels.cluster | query }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}'
          fault_period: "{{ with printf \"rackwatch_scrapes:lxd_period{alert='InstanceOutOfMemory', cluster=%q, project=%q, name=%q}\" $labels.cluster $labels.project $labels.name | query -}} {{ with sortByLabel \"since\" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}"
      - alert: InstanceRestartLoop
        expr: rackwatch_scrapes:lxd_finding{check="InstanceRestartLoop"} == 1
        for: 2m
        keep_firing_for: 5m
        labels:
          severity: warning
          component: instances
          absent: "{{ $labels.member }}"
          scope: member
        annotations:
          summary: '{{ reReplaceAll "(^| )default/" "$1" $labels.name }} restarts again and again'
          description: "{{ range printf \"topk(1, rackwatch_alert_diagnosis_info{alert='InstanceRestartLoop', cluster=%q, thing=%q})\" $labels.cluster $labels.thing | query -}} {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}} The instance crashes or reboots soon after each start, and the server starts it again. It is listed as running, but its services are interrupted. lxc (or incus) console --show-log shows its last messages."
          runbook_url: http://rackwatch.example.org:9947/runbooks/InstanceRestartLoop.md
          dashboard_url: http://rackwatch.example.org:9947/
          dashboard_panel: "59633"
          verdict: "{{ $cluster := $labels.cluster }}{{ range printf \"topk(1, rackwatch_verdict{cluster=%q, part='cluster'} == 1)\" $cluster | query -}} {{ if eq .Labels.state \"ok\" }}rackwatch finds no outage{{ else if eq .Labels.state \"unknown\" }}The overall state is unknown{{ else }}The overall state is {{ .Labels.state }} {{- range printf \"max(rackwatch_verdict_instances_down{cluster=%q}) > 0\" $cluster | query }}, with {{ .Value }} instance{{ if ne .Value 1.0 }}s{{ end }} down{{ end }} {{- range printf \"topk(1, count by (cause_thing) (rackwatch_finding_cause_info{cluster=%q, cause_thing=~'(server|instance|osd|link|supply)[.].+'} and on (cluster, check, thing) rackwatch_finding{state=%q}))\" $cluster .Labels.state | query }} {{- range printf \"topk(1, rackwatch_finding{cluster=%q, thing=%q})\" $cluster .Labels.cause_thing | query }}, mainly because of {{ if match \"Maintenance|Evacuated\" .Labels.check }}the maintenance of {{ end }}{{ reReplaceAll \"^default/\" \"\" .Labels.name }}{{ end }}{{ end }}{{ end }}. {{- end }}"
          last_seen: '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
          last_seen_local: '{{ range printf "time() + lxd:rackwatch_utc_offset_seconds:last{cluster=%q}" $labels.cluster | query }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}'
          fault_period: "{{ with printf \"rackwatch_scrapes:lxd_period{alert='InstanceRestartLoop', cluster=%q, thing=%q}\" $labels.cluster $labels.thing | query -}} {{ with sortByLabel \"since\" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}"
      - alert: InstanceProcessesExhausted
        expr: rackwatch_scrapes:lxd_finding{check="InstanceProcessesExhausted"} == 1
        for: 7m
        keep_firing_for: 5m
        labels:
          severity: warning
          component: instances
          absent: "{{ $labels.member }}"
          scope: member
        annotations:
          summary: '{{ reReplaceAll "(^| )default/" "$1" $labels.name }} is at its limit of processes'
          description: "{{ range printf \"topk(1, rackwatch_alert_diagnosis_info{alert='InstanceProcessesExhausted', cluster=%q, thing=%q})\" $labels.cluster $labels.thing | query -}} {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}} At the limit, its programs cannot start processes or threads, and logins fail too. Raise limits.processes, which needs no restart, and then look for the program that has too many."
          runbook_url: http://rackwatch.example.org:9947/runbooks/InstanceProcessesExhausted.md
          dashboard_url: http://rackwatch.example.org:9947/
          dashboard_panel: "59633"
          verdict: "{{ $cluster := $labels.cluster }}{{ range printf \"topk(1, rackwatch_verdict{cluster=%q, part='cluster'} == 1)\" $cluster | query -}} {{ if eq .Labels.state \"ok\" }}rackwatch finds no outage{{ else if eq .Labels.state \"unknown\" }}The overall state is unknown{{ else }}The overall state is {{ .Labels.state }} {{- range printf \"max(rackwatch_verdict_instances_down{cluster=%q}) > 0\" $cluster | query }}, with {{ .Value }} instance{{ if ne .Value 1.0 }}s{{ end }} down{{ end }} {{- range printf \"topk(1, count by (cause_thing) (rackwatch_finding_cause_info{cluster=%q, cause_thing=~'(server|instance|osd|link|supply)[.].+'} and on (cluster, check, thing) rackwatch_finding{state=%q}))\" $cluster .Labels.state | query }} {{- range printf \"topk(1, rackwatch_finding{cluster=%q, thing=%q})\" $cluster .Labels.cause_thing | query }}, mainly because of {{ if match \"Maintenance|Evacuated\" .Labels.check }}the maintenance of {{ end }}{{ reReplaceAll \"^default/\" \"\" .Labels.name }}{{ end }}{{ end }}{{ end }}. {{- end }}"
          last_seen: '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
          last_seen_local: '{{ range printf "time() + lxd:rackwatch_utc_offset_seconds:last{cluster=%q}" $labels.cluster | query }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}'
          fault_period: "{{ with printf \"rackwatch_scrapes:lxd_period{alert='InstanceProcessesExhausted', cluster=%q, thing=%q}\" $labels.cluster $labels.thing | query -}} {{ with sortByLabel \"since\" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}"
      - alert: MemberMemoryFull
        expr: (rackwatch_scrapes:member_memory_used_ratio > 0.95) unless on (cluster, member) rackwatch_scrapes:lxd_accepted{alert="MemberMemoryFull"}
        for: 10m
        keep_firing_for: 5m
        labels:
          severity: warning
          component: lxd
        annotations:
          summary: "{{ $labels.member }} has {{ $value | humanizePercentage }} of its memory in use"
          description: "{{ range printf \"topk(1, rackwatch_alert_diagnosis_info{alert='MemberMemoryFull', cluster=%q, member=%q})\" $labels.cluster $labels.member | query -}} {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}} At {{ $value | humanizePercentage }}, the kernel of {{ $labels.member }} will soon kill processes. Free memory there: lxc (or incus) list --all-projects -c nm shows how much each instance uses."
          runbook_url: http://rackwatch.example.org:9947/runbooks/MemberMemoryFull.md
          dashboard_url: http://rackwatch.example.org:9947/
          dashboard_panel: "22308"
          verdict: "{{ $cluster := $labels.cluster }}{{ range printf \"topk(1, rackwatch_verdict{cluster=%q, part='cluster'} == 1)\" $cluster | query -}} {{ if eq .Labels.state \"ok\" }}rackwatch finds no outage{{ else if eq .Labels.state \"unknown\" }}The overall state is unknown{{ else }}The overall state is {{ .Labels.state }} {{- range printf \"max(rackwatch_verdict_instances_down{cluster=%q}) > 0\" $cluster | query }}, with {{ .Value }} instance{{ if ne .Value 1.0 }}s{{ end }} down{{ end }} {{- range printf \"topk(1, count by (cause_thing) (rackwatch_finding_cause_info{cluster=%q, cause_thing=~'(server|instance|osd|link|supply)[.].+'} and on (cluster, check, thing) rackwatch_finding{state=%q}))\" $cluster .Labels.state | query }} {{- range printf \"topk(1, rackwatch_finding{cluster=%q, thing=%q})\" $cluster .Labels.cause_thing | query }}, mainly because of {{ if match \"Maintenance|Evacuated\" .Labels.check }}the maintenance of {{ end }}{{ reReplaceAll \"^default/\" \"\" .Labels.name }}{{ end }}{{ end }}{{ end }}. {{- end }}"
          last_seen: '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
          last_seen_local: '{{ range printf "time() + lxd:rackwatch_utc_offset_seconds:last{cluster=%q}" $labels.cluster | query }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}'
          fault_period: "{{ with printf \"rackwatch_scrapes:lxd_period{alert='MemberMemoryFull', cluster=%q, member=%q}\" $labels.cluster $labels.member | query -}} {{ with sortByLabel \"since\" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}"
      - alert: MemberClockOff
        expr: (abs(rackwatch_scrapes:member_clock_offset_seconds - on (cluster) group_left quantile by (cluster) (0.5, rackwatch_scrapes:member_clock_offset_seconds)) > 3) unless on (cluster, member) rackwatch_scrapes:lxd_accepted{alert="MemberClockOff"}
        for: 5m
        keep_firing_for: 5m
        labels:
          severity: warning
          component: lxd
          absent: "{{ $labels.member }}"
          scope: member
        annotations:
          summary: The clock of {{ $labels.member }} is wrong by {{ $value | humanizeDuration }}
          description: "{{ range printf \"topk(1, rackwatch_alert_diagnosis_info{alert='MemberClockOff', cluster=%q, member=%q})\" $labels.cluster $labels.member | query -}} {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}} The clock of {{ $labels.member }} differs from the median of all members by {{ $value | humanizeDuration }}. At an offset of 5 s, the others treat it as offline, and its Ceph monitor leaves the quorum much earlier. chronyc tracking on the member shows whether it has a time server."
          runbook_url: http://rackwatch.example.org:9947/runbooks/MemberClockOff.md
          dashboard_url: http://rackwatch.example.org:9947/
          dashboard_panel: "89763"
          verdict: "{{ $cluster := $labels.cluster }}{{ range printf \"topk(1, rackwatch_verdict{cluster=%q, part='cluster'} == 1)\" $cluster | query -}} {{ if eq .Labels.state \"ok\" }}rackwatch finds no outage{{ else if eq .Labels.state \"unknown\" }}The overall state is unknown{{ else }}The overall state is {{ .Labels.state }} {{- range printf \"max(rackwatch_verdict_instances_down{cluster=%q}) > 0\" $cluster | query }}, with {{ .Value }} instance{{ if ne .Value 1.0 }}s{{ end }} down{{ end }} {{- range printf \"topk(1, count by (cause_thing) (rackwatch_finding_cause_info{cluster=%q, cause_thing=~'(server|instance|osd|link|supply)[.].+'} and on (cluster, check, thing) rackwatch_finding{state=%q}))\" $cluster .Labels.state | query }} {{- range printf \"topk(1, rackwatch_finding{cluster=%q, thing=%q})\" $cluster .Labels.cause_thing | query }}, mainly because of {{ if match \"Maintenance|Evacuated\" .Labels.check }}the maintenance of {{ end }}{{ reReplaceAll \"^default/\" \"\" .Labels.name }}{{ end }}{{ end }}{{ end }}. {{- end }}"
          last_seen: '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
          last_seen_local: '{{ range printf "time() + lxd:rackwatch_utc_offset_seconds:last{cluster=%q}" $labels.cluster | query }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}'
          fault_period: "{{ with printf \"rackwatch_scrapes:lxd_period{alert='MemberClockOff', cluster=%q, member=%q}\" $labels.cluster $labels.member | query -}} {{ with sortByLabel \"since\" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}"
      - alert: MemberVersionsDiffer
        expr: max by (cluster) (count by (cluster, architecture) (count by (cluster, architecture, version, kernel, os) ( rackwatch_scrapes:member_software_info * on (cluster, member) group_left (architecture) topk by (cluster, member) (1, rackwatch_scrapes:member_architecture) or ignoring (architecture) rackwatch_scrapes:member_software_info ))) > 1
        for: 2d
        keep_firing_for: 5m
        labels:
          severity: info
          component: lxd
        annotations:
          summary: The members have {{ $value }} different sets of versions
          description: Members have had different versions of the server, the kernel or the operating system for two days. One of them was not upgraded, or not rebooted afterwards. The table of versions on the dashboard about maintenance shows which.
          runbook_url: http://rackwatch.example.org:9947/runbooks/MemberVersionsDiffer.md
          dashboard_url: http://rackwatch.example.org:9947/
          dashboard_panel: "89763"
          verdict: "{{ $cluster := $labels.cluster }}{{ range printf \"topk(1, rackwatch_verdict{cluster=%q, part='cluster'} == 1)\" $cluster | query -}} {{ if eq .Labels.state \"ok\" }}rackwatch finds no outage{{ else if eq .Labels.state \"unknown\" }}The overall state is unknown{{ else }}The overall state is {{ .Labels.state }} {{- range printf \"max(rackwatch_verdict_instances_down{cluster=%q}) > 0\" $cluster | query }}, with {{ .Value }} instance{{ if ne .Value 1.0 }}s{{ end }} down{{ end }} {{- range printf \"topk(1, count by (cause_thing) (rackwatch_finding_cause_info{cluster=%q, cause_thing=~'(server|instance|osd|link|supply)[.].+'} and on (cluster, check, thing) rackwatch_finding{state=%q}))\" $cluster .Labels.state | query }} {{- range printf \"topk(1, rackwatch_finding{cluster=%q, thing=%q})\" $cluster .Labels.cause_thing | query }}, mainly because of {{ if match \"Maintenance|Evacuated\" .Labels.check }}the maintenance of {{ end }}{{ reReplaceAll \"^default/\" \"\" .Labels.name }}{{ end }}{{ end }}{{ end }}. {{- end }}"
          last_seen: '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
          last_seen_local: '{{ range printf "time() + lxd:rackwatch_utc_offset_seconds:last{cluster=%q}" $labels.cluster | query }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}'
      - alert: CertificateExpiring
        expr: (rackwatch_scrapes:certificate_expiry_timestamp_seconds{kind!="pinned"} - time() < 30 * 86400 unless rackwatch_scrapes:certificate_expiry_timestamp_seconds{kind="cluster", name="acme"} > time() + 14 * 86400 unless rackwatch_scrapes:ovn_certificate_renewal_due_timestamp_seconds > time()) unless on (cluster, kind, name, fingerprint) rackwatch_scrapes:lxd_accepted{alert="CertificateExpiring"}
        for: 1h
        keep_firing_for: 5m
        labels:
          severity: warning
          component: lxd
        annotations:
          summary: Certificate {{ if eq $labels.kind "cluster" }}API{{ else }}{{ $labels.kind }}{{ end }} {{ with $labels.name }}{{ . }} {{ end }}({{ $labels.fingerprint }}) expires in {{ $value | humanizeDuration }}
          description: "{{ range printf \"topk(1, rackwatch_alert_diagnosis_info{alert='CertificateExpiring', cluster=%q, kind=%q, name=%q, fingerprint=%q})\" $labels.cluster $labels.kind $labels.name $labels.fingerprint | query -}} {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}} When the certificate of the API expires, nothing can connect to LXD or Incus over the network. Other kinds affect only the user of the certificate. Renew it before it expires; the runbook has the commands."
          runbook_url: http://rackwatch.example.org:9947/runbooks/CertificateExpiring.md
          dashboard_url: http://rackwatch.example.org:9947/
          dashboard_panel: "50871"
          verdict: "{{ $cluster := $labels.cluster }}{{ range printf \"topk(1, rackwatch_verdict{cluster=%q, part='cluster'} == 1)\" $cluster | query -}} {{ if eq .Labels.state \"ok\" }}rackwatch finds no outage{{ else if eq .Labels.state \"unknown\" }}The overall state is unknown{{ else }}The overall state is {{ .Labels.state }} {{- range printf \"max(rackwatch_verdict_instances_down{cluster=%q}) > 0\" $cluster | query }}, with {{ .Value }} instance{{ if ne .Value 1.0 }}s{{ end }} down{{ end }} {{- range printf \"topk(1, count by (cause_thing) (rackwatch_finding_cause_info{cluster=%q, cause_thing=~'(server|instance|osd|link|supply)[.].+'} and on (cluster, check, thing) rackwatch_finding{state=%q}))\" $cluster .Labels.state | query }} {{- range printf \"topk(1, rackwatch_finding{cluster=%q, thing=%q})\" $cluster .Labels.cause_thing | query }}, mainly because of {{ if match \"Maintenance|Evacuated\" .Labels.check }}the maintenance of {{ end }}{{ reReplaceAll \"^default/\" \"\" .Labels.name }}{{ end }}{{ end }}{{ end }}. {{- end }}"
          last_seen: '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
          last_seen_local: '{{ range printf "time() + lxd:rackwatch_utc_offset_seconds:last{cluster=%q}" $labels.cluster | query }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}'
          fault_period: "{{ with printf \"rackwatch_scrapes:lxd_period{alert='CertificateExpiring', cluster=%q, kind=%q, name=%q, fingerprint=%q}\" $labels.cluster $labels.kind $labels.name $labels.fingerprint | query -}} {{ with sortByLabel \"since\" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}"
      - alert: CertificateExpiresSoon
        expr: (rackwatch_scrapes:member_certificate_expiry_timestamp_seconds{kind=~"cluster|own|server|ovn"} - time() < 7 * 86400) unless on (cluster, kind, name, fingerprint) rackwatch_scrapes:lxd_accepted{alert="CertificateExpiresSoon"}
        for: 10m
        keep_firing_for: 5m
        labels:
          severity: critical
          component: lxd
        annotations:
          summary: Certificate {{ if eq $labels.kind "cluster" }}API{{ else }}{{ $labels.kind }}{{ end }} ({{ $labels.fingerprint }}) expires in {{ $value | humanizeDuration }}
          description: "{{ range printf \"topk(1, rackwatch_alert_diagnosis_info{alert='CertificateExpiresSoon', cluster=%q, kind=%q, name=%q, fingerprint=%q})\" $labels.cluster $labels.kind $labels.name $labels.fingerprint | query -}} {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}} The certificate expires within seven days, or has expired. When that of the API or of a server expires, connections to LXD or Incus fail at once. With the kind own, rackwatch loses its access. Renew it today; the runbook has the commands."
          runbook_url: http://rackwatch.example.org:9947/runbooks/CertificateExpiresSoon.md
          dashboard_url: http://rackwatch.example.org:9947/
          dashboard_panel: "50871"
          verdict: "{{ $cluster := $labels.cluster }}{{ range printf \"topk(1, rackwatch_verdict{cluster=%q, part='cluster'} == 1)\" $cluster | query -}} {{ if eq .Labels.state \"ok\" }}rackwatch finds no outage{{ else if eq .Labels.state \"unknown\" }}The overall state is unknown{{ else }}The overall state is {{ .Labels.state }} {{- range printf \"max(rackwatch_verdict_instances_down{cluster=%q}) > 0\" $cluster | query }}, with {{ .Value }} instance{{ if ne .Value 1.0 }}s{{ end }} down{{ end }} {{- range printf \"topk(1, count by (cause_thing) (rackwatch_finding_cause_info{cluster=%q, cause_thing=~'(server|instance|osd|link|supply)[.].+'} and on (cluster, check, thing) rackwatch_finding{state=%q}))\" $cluster .Labels.state | query }} {{- range printf \"topk(1, rackwatch_finding{cluster=%q, thing=%q})\" $cluster .Labels.cause_thing | query }}, mainly because of {{ if match \"Maintenance|Evacuated\" .Labels.check }}the maintenance of {{ end }}{{ reReplaceAll \"^default/\" \"\" .Labels.name }}{{ end }}{{ end }}{{ end }}. {{- end }}"
          last_seen: '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
          last_seen_local: '{{ range printf "time() + lxd:rackwatch_utc_offset_seconds:last{cluster=%q}" $labels.cluster | query }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}'
          fault_period: "{{ with printf \"rackwatch_scrapes:lxd_period{alert='CertificateExpiresSoon', cluster=%q, kind=%q, name=%q, fingerprint=%q}\" $labels.cluster $labels.kind $labels.name $labels.fingerprint | query -}} {{ with sortByLabel \"since\" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}"
      - alert: OperationHangs
        expr: (time() - rackwatch_scrapes:operations_oldest_start_timestamp_seconds{description!~"Executing command|Showing console"} > 6 * 3600) unless on (cluster, member, description) rackwatch_scrapes:lxd_accepted{alert="OperationHangs"}
        keep_firing_for: 5m
        labels:
          severity: warning
          component: lxd
        annotations:
          summary: "An operation on {{ $labels.member }} has not ended: {{ $labels.description }}"
          description: "{{ range printf \"topk(1, rackwatch_alert_diagnosis_info{alert='OperationHangs', cluster=%q, member=%q, description=%q})\" $labels.cluster $labels.member $labels.description | query -}} {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}} The operation \"{{ $labels.description }}\" on {{ $labels.member }} has been running for {{ $value | humanizeDuration }}. It blocks other operations on the same instance or volume, such as a stop or a snapshot. lxc (or incus) operation list shows it."
          runbook_url: http://rackwatch.example.org:9947/runbooks/OperationHangs.md
          dashboard_url: http://rackwatch.example.org:9947/
          dashboard_panel: "13108"
          verdict: "{{ $cluster := $labels.cluster }}{{ range printf \"topk(1, rackwatch_verdict{cluster=%q, part='cluster'} == 1)\" $cluster | query -}} {{ if eq .Labels.state \"ok\" }}rackwatch finds no outage{{ else if eq .Labels.state \"unknown\" }}The overall state is unknown{{ else }}The overall state is {{ .Labels.state }} {{- range printf \"max(rackwatch_verdict_instances_down{cluster=%q}) > 0\" $cluster | query }}, with {{ .Value }} instance{{ if ne .Value 1.0 }}s{{ end }} down{{ end }} {{- range printf \"topk(1, count by (cause_thing) (rackwatch_finding_cause_info{cluster=%q, cause_thing=~'(server|instance|osd|link|supply)[.].+'} and on (cluster, check, thing) rackwatch_finding{state=%q}))\" $cluster .Labels.state | query }} {{- range printf \"topk(1, rackwatch_finding{cluster=%q, thing=%q})\" $cluster .Labels.cause_thing | query }}, mainly because of {{ if match \"Maintenance|Evacuated\" .Labels.check }}the maintenance of {{ end }}{{ reReplaceAll \"^default/\" \"\" .Labels.name }}{{ end }}{{ end }}{{ end }}. {{- end }}"
          last_seen: '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
          last_seen_local: '{{ range printf "time() + lxd:rackwatch_utc_offset_seconds:last{cluster=%q}" $labels.cluster | query }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}'
          fault_period: "{{ with printf \"rackwatch_scrapes:lxd_period{alert='OperationHangs', cluster=%q, member=%q, description=%q}\" $labels.cluster $labels.member $labels.description | query -}} {{ with sortByLabel \"since\" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}"
      - alert: ServerWarningActive
        expr: (sum without (project, severity_level) (rackwatch_scrapes:warnings{warning!~".*CGroup.*|.*AppArmor.*|SELinux.*|.*netfilter.*|Missing virtiofsd|IPv6 networks.*|Instance type not operational|Offline cluster member"}) > 0) unless on (cluster, member, warning) rackwatch_scrapes:lxd_accepted{alert="ServerWarningActive"}
        for: 15m
        keep_firing_for: 5m
        labels:
          severity: warning
          component: lxd
          maintenance: expected
        annotations:
          summary: "The server warns on {{ $labels.member }}: {{ $labels.warning }}"
          description: "{{ range printf \"topk(1, rackwatch_alert_diagnosis_info{alert='ServerWarningActive', cluster=%q, member=%q, warning=%q})\" $labels.cluster $labels.member $labels.warning | query -}} {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}} The server has had the warning \"{{ $labels.warning }}\" about {{ $value }} entities for 15 minutes. lxc (or incus) warning list shows them. Acknowledge them there when you know the cause."
          runbook_url: http://rackwatch.example.org:9947/runbooks/ServerWarningActive.md
          dashboard_url: http://rackwatch.example.org:9947/
          dashboard_panel: "40740"
          verdict: "{{ $cluster := $labels.cluster }}{{ range printf \"topk(1, rackwatch_verdict{cluster=%q, part='cluster'} == 1)\" $cluster | query -}} {{ if eq .Labels.state \"ok\" }}rackwatch finds no outage{{ else if eq .Labels.state \"unknown\" }}The overall state is unknown{{ else }}The overall state is {{ .Labels.state }} {{- range printf \"max(rackwatch_verdict_instances_down{cluster=%q}) > 0\" $cluster | query }}, with {{ .Value }} instance{{ if ne .Value 1.0 }}s{{ end }} down{{ end }} {{- range printf \"topk(1, count by (cause_thing) (rackwatch_finding_cause_info{cluster=%q, cause_thing=~'(server|instance|osd|link|supply)[.].+'} and on (cluster, check, thing) rackwatch_finding{state=%q}))\" $cluster .Labels.state | query }} {{- range printf \"topk(1, rackwatch_finding{cluster=%q, thing=%q})\" $cluster .Labels.cause_thing | query }}, mainly because of {{ if match \"Maintenance|Evacuated\" .Labels.check }}the maintenance of {{ end }}{{ reReplaceAll \"^default/\" \"\" .Labels.name }}{{ end }}{{ end }}{{ end }}. {{- end }}"
          last_seen: '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
          last_seen_local: '{{ range printf "time() + lxd:rackwatch_utc_offset_seconds:last{cluster=%q}" $labels.cluster | query }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}'
          fault_period: "{{ with printf \"rackwatch_scrapes:lxd_period{alert='ServerWarningActive', cluster=%q, member=%q, warning=%q}\" $labels.cluster $labels.member $labels.warning | query -}} {{ with sortByLabel \"since\" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}"
      - alert: ImagesNotUpdated
        expr: (time() - rackwatch_scrapes:project_images_auto_updated_timestamp_seconds > 45 * 86400) unless on (cluster, project) rackwatch_scrapes:lxd_accepted{alert="ImagesNotUpdated"}
        keep_firing_for: 5m
        labels:
          severity: info
          component: lxd
        annotations:
          summary: Images{{ with $labels.project }}{{ if ne . "default" }} in project {{ . }}{{ end }}{{ end }} have not been updated for {{ $value | humanizeDuration }}
          description: "{{ range printf \"topk(1, rackwatch_alert_diagnosis_info{alert='ImagesNotUpdated', cluster=%q, project=%q})\" $labels.cluster $labels.project | query -}} {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}} The server searches for new images every few hours, but has stored none for {{ $value | humanizeDuration }}. New instances start with old packages and their vulnerabilities. Check in the log whether the server reaches the image server: journalctl -u snap.lxd.daemon (or incus)."
          runbook_url: http://rackwatch.example.org:9947/runbooks/ImagesNotUpdated.md
          dashboard_url: http://rackwatch.example.org:9947/
          dashboard_panel: "92477"
          verdict: "{{ $cluster := $labels.cluster }}{{ range printf \"topk(1, rackwatch_verdict{cluster=%q, part='cluster'} == 1)\" $cluster | query -}} {{ if eq .Labels.state \"ok\" }}rackwatch finds no outage{{ else if eq .Labels.state \"unknown\" }}The overall state is unknown{{ else }}The overall state is {{ .Labels.state }} {{- range printf \"max(rackwatch_verdict_instances_down{cluster=%q}) > 0\" $cluster | query }}, with {{ .Value }} instance{{ if ne .Value 1.0 }}s{{ end }} down{{ end }} {{- range printf \"topk(1, count by (cause_thing) (rackwatch_finding_cause_info{cluster=%q, cause_thing=~'(server|instance|osd|link|supply)[.].+'} and on (cluster, check, thing) rackwatch_finding{state=%q}))\" $cluster .Labels.state | query }} {{- range printf \"topk(1, rackwatch_finding{cluster=%q, thing=%q})\" $cluster .Labels.cause_thing | query }}, mainly because of {{ if match \"Maintenance|Evacuated\" .Labels.check }}the maintenance of {{ end }}{{ reReplaceAll \"^default/\" \"\" .Labels.name }}{{ end }}{{ end }}{{ end }}. {{- end }}"
          last_seen: '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
          last_seen_local: '{{ range printf "time() + lxd:rackwatch_utc_offset_seconds:last{cluster=%q}" $labels.cluster | query }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}'
          fault_period: "{{ with printf \"rackwatch_scrapes:lxd_period{alert='ImagesNotUpdated', cluster=%q, project=%q}\" $labels.cluster $labels.project | query -}} {{ with sortByLabel \"since\" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}"
      - alert: ProjectQuotaNear
        expr: (rackwatch_scrapes:project_used_ratio > 0.9) unless on (cluster, project, resource) rackwatch_scrapes:lxd_accepted{alert="ProjectQuotaNear"}
        for: 30m
        keep_firing_for: 5m
        labels:
          severity: info
          component: instances
        annotations:
          summary: Project {{ $labels.project }} uses {{ $value | humanizePercentage }} of its {{ $labels.resource }}
          description: "{{ range printf \"topk(1, rackwatch_alert_diagnosis_info{alert='ProjectQuotaNear', cluster=%q, project=%q, resource=%q})\" $labels.cluster $labels.project $labels.resource | query -}} {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}} Project {{ $labels.project }} uses {{ $value | humanizePercentage }} of its limit for {{ $labels.resource }}. The server rejects anything above the limit. lxc (or incus) project info {{ $labels.project }} shows all limits."
          runbook_url: http://rackwatch.example.org:9947/runbooks/ProjectQuotaNear.md
          dashboard_url: http://rackwatch.example.org:9947/
          dashboard_panel: "66827"
          verdict: "{{ $cluster := $labels.cluster }}{{ range printf \"topk(1, rackwatch_verdict{cluster=%q, part='cluster'} == 1)\" $cluster | query -}} {{ if eq .Labels.state \"ok\" }}rackwatch finds no outage{{ else if eq .Labels.state \"unknown\" }}The overall state is unknown{{ else }}The overall state is {{ .Labels.state }} {{- range printf \"max(rackwatch_verdict_instances_down{cluster=%q}) > 0\" $cluster | query }}, with {{ .Value }} instance{{ if ne .Value 1.0 }}s{{ end }} down{{ end }} {{- range printf \"topk(1, count by (cause_thing) (rackwatch_finding_cause_info{cluster=%q, cause_thing=~'(server|instance|osd|link|supply)[.].+'} and on (cluster, check, thing) rackwatch_finding{state=%q}))\" $cluster .Labels.state | query }} {{- range printf \"topk(1, rackwatch_finding{cluster=%q, thing=%q})\" $cluster .Labels.cause_thing | query }}, mainly because of {{ if match \"Maintenance|Evacuated\" .Labels.check }}the maintenance of {{ end }}{{ reReplaceAll \"^default/\" \"\" .Labels.name }}{{ end }}{{ end }}{{ end }}. {{- end }}"
          last_seen: '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
          last_seen_local: '{{ range printf "time() + lxd:rackwatch_utc_offset_seconds:last{cluster=%q}" $labels.cluster | query }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}'
          fault_period: "{{ with printf \"rackwatch_scrapes:lxd_period{alert='ProjectQuotaNear', cluster=%q, project=%q, resource=%q}\" $labels.cluster $labels.project $labels.resource | query -}} {{ with sortByLabel \"since\" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}"
      - alert: SnapshotOverdue
        expr: (time() - rackwatch_scrapes:snapshot_deadline_timestamp_seconds > 0) unless on (cluster, project, name, pool, volume) rackwatch_scrapes:lxd_accepted{alert="SnapshotOverdue"}
        for: 1h
        keep_firing_for: 5m
        labels:
          severity: warning
          component: instances
        annotations:
          summary: Snapshots of {{ $labels.name }}{{ $labels.volume }}{{ with $labels.project }}{{ if ne . "default" }} ({{ . }}){{ end }}{{ end }} are overdue
          description: "{{ range printf \"topk(1, rackwatch_alert_diagnosis_info{alert='SnapshotOverdue', cluster=%q, project=%q, name=%q, pool=%q, volume=%q})\" $labels.cluster $labels.project $labels.name $labels.pool $labels.volume | query -}} {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}} According to the schedule, {{ with $labels.name }}instance {{ . }}{{ end }}{{ with $labels.volume }}volume {{ . }}{{ end }}{{ with $labels.project }}{{ if ne . \"default\" }} in project {{ . }}{{ end }}{{ end }} has missed two snapshots. Changes since the last snapshot are not protected. The log of the server shows the reason."
          runbook_url: http://rackwatch.example.org:9947/runbooks/SnapshotOverdue.md
          dashboard_url: http://rackwatch.example.org:9947/
          dashboard_panel: "95012"
          verdict: "{{ $cluster := $labels.cluster }}{{ range printf \"topk(1, rackwatch_verdict{cluster=%q, part='cluster'} == 1)\" $cluster | query -}} {{ if eq .Labels.state \"ok\" }}rackwatch finds no outage{{ else if eq .Labels.state \"unknown\" }}The overall state is unknown{{ else }}The overall state is {{ .Labels.state }} {{- range printf \"max(rackwatch_verdict_instances_down{cluster=%q}) > 0\" $cluster | query }}, with {{ .Value }} instance{{ if ne .Value 1.0 }}s{{ end }} down{{ end }} {{- range printf \"topk(1, count by (cause_thing) (rackwatch_finding_cause_info{cluster=%q, cause_thing=~'(server|instance|osd|link|supply)[.].+'} and on (cluster, check, thing) rackwatch_finding{state=%q}))\" $cluster .Labels.state | query }} {{- range printf \"topk(1, rackwatch_finding{cluster=%q, thing=%q})\" $cluster .Labels.cause_thing | query }}, mainly because of {{ if match \"Maintenance|Evacuated\" .Labels.check }}the maintenance of {{ end }}{{ reReplaceAll \"^default/\" \"\" .Labels.name }}{{ end }}{{ end }}{{ end }}. {{- end }}"
          last_seen: '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
          last_seen_local: '{{ range printf "time() + lxd:rackwatch_utc_offset_seconds:last{cluster=%q}" $labels.cluster | query }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}'
          fault_period: "{{ with printf \"rackwatch_scrapes:lxd_period{alert='SnapshotOverdue', cluster=%q, project=%q, name=%q, pool=%q, volume=%q}\" $labels.cluster $labels.project $labels.name $labels.pool $labels.volume | query -}} {{ with sortByLabel \"since\" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}"
      - alert: InstanceDiskNearlyFull
        expr: (rackwatch_scrapes:filesystem_used_ratio{device!=""} > 0.9 or rackwatch_scrapes:instance_disk_used_ratio > 0.9 unless on (cluster, project, name) (rackwatch_scrapes:filesystem_used_ratio{mountpoint="/", device!=""} or rackwatch_scrapes:instance_info{kind="virtual-machine"})) unless on (cluster, project, name) rackwatch_scrapes:lxd_accepted{alert="InstanceDiskNearlyFull"}
        for: 30m
        keep_firing_for: 5m
        labels:
          severity: warning
          component: instances
        annotations:
          summary: '{{ $labels.name }}{{ with $labels.project }}{{ if ne . "default" }} ({{ . }}){{ end }}{{ end }} uses {{ $value | humanizePercentage }} of a disk'
          description: "{{ range printf \"topk(1, rackwatch_alert_diagnosis_info{alert='InstanceDiskNearlyFull', cluster=%q, project=%q, name=%q})\" $labels.cluster $labels.project $labels.name | query -}} {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}} {{ with $labels.mountpoint }}{{ . }}{{ else }}Disk {{ $labels.device }}{{ end }} of {{ $labels.name }}{{ with $labels.project }}{{ if ne . \"default\" }} in project {{ . }}{{ end }}{{ end }} is {{ $value | humanizePercentage }} full. When it is full, programs in the instance fail at their next write. Run df there, then lxc (or incus) config device show {{ $labels.name }}{{ with $labels.project }}{{ if ne . \"default\" }} --project {{ . }}{{ end }}{{ end }}."
          runbook_url: http://rackwatch.example.org:9947/runbooks/InstanceDiskNearlyFull.md
          dashboard_url: http://rackwatch.example.org:9947/
          dashboard_panel: "66429"
          verdict: "{{ $cluster := $labels.cluster }}{{ range printf \"topk(1, rackwatch_verdict{cluster=%q, part='cluster'} == 1)\" $cluster | query -}} {{ if eq .Labels.state \"ok\" }}rackwatch finds no outage{{ else if eq .Labels.state \"unknown\" }}The overall state is unknown{{ else }}The overall state is {{ .Labels.state }} {{- range printf \"max(rackwatch_verdict_instances_down{cluster=%q}) > 0\" $cluster | query }}, with {{ .Value }} instance{{ if ne .Value 1.0 }}s{{ end }} down{{ end }} {{- range printf \"topk(1, count by (cause_thing) (rackwatch_finding_cause_info{cluster=%q, cause_thing=~'(server|instance|osd|link|supply)[.].+'} and on (cluster, check, thing) rackwatch_finding{state=%q}))\" $cluster .Labels.state | query }} {{- range printf \"topk(1, rackwatch_finding{cluster=%q, thing=%q})\" $cluster .Labels.cause_thing | query }}, mainly because of {{ if match \"Maintenance|Evacuated\" .Labels.check }}the maintenance of {{ end }}{{ reReplaceAll \"^default/\" \"\" .Labels.name }}{{ end }}{{ end }}{{ end }}. {{- end }}"
          last_seen: '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
          last_seen_local: '{{ range printf "time() + lxd:rackwatch_utc_offset_seconds:last{cluster=%q}" $labels.cluster | query }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}'
          fault_period: "{{ with printf \"rackwatch_scrapes:lxd_period{alert='InstanceDiskNearlyFull', cluster=%q, project=%q, name=%q}\" $labels.cluster $labels.project $labels.name | query -}} {{ with sortByLabel \"since\" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}"
      - alert: NetworkUnavailable
        expr: (rackwatch_scrapes:network_up == 0) unless on (cluster, project, network, member) rackwatch_scrapes:lxd_accepted{alert="NetworkUnavailable"}
        for: 10m
        keep_firing_for: 5m
        labels:
          severity: warning
          component: network
          maintenance: expected
        annotations:
          summary: Network {{ $labels.network }}{{ with $labels.project }}{{ if ne . "default" }} ({{ . }}){{ end }}{{ end }} is not started{{ with $labels.member }} on {{ . }}{{ end }}
          description: "{{ range printf \"topk(1, rackwatch_alert_diagnosis_info{alert='NetworkUnavailable', cluster=%q, project=%q, network=%q, member=%q})\" $labels.cluster $labels.project $labels.network $labels.member | query -}} {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}} The server has not been able to start network {{ $labels.network }}{{ with $labels.project }}{{ if ne . \"default\" }} in project {{ . }}{{ end }}{{ end }} for ten minutes, or its creation is incomplete. Its instances start without a network, or not at all. Run lxc (or incus) network show {{ $labels.network }}{{ with $labels.project }}{{ if ne . \"default\" }} --project {{ . }}{{ end }}{{ end }}, and read the log of the server."
          runbook_url: http://rackwatch.example.org:9947/runbooks/NetworkUnavailable.md
          dashboard_url: http://rackwatch.example.org:9947/
          dashboard_panel: "19541"
          verdict: "{{ $cluster := $labels.cluster }}{{ range printf \"topk(1, rackwatch_verdict{cluster=%q, part='cluster'} == 1)\" $cluster | query -}} {{ if eq .Labels.state \"ok\" }}rackwatch finds no outage{{ else if eq .Labels.state \"unknown\" }}The overall state is unknown{{ else }}The overall state is {{ .Labels.state }} {{- range printf \"max(rackwatch_verdict_instances_down{cluster=%q}) > 0\" $cluster | query }}, with {{ .Value }} instance{{ if ne .Value 1.0 }}s{{ end }} down{{ end }} {{- range printf \"topk(1, count by (cause_thing) (rackwatch_finding_cause_info{cluster=%q, cause_thing=~'(server|instance|osd|link|supply)[.].+'} and on (cluster, check, thing) rackwatch_finding{state=%q}))\" $cluster .Labels.state | query }} {{- range printf \"topk(1, rackwatch_finding{cluster=%q, thing=%q})\" $cluster .Labels.cause_thing | query }}, mainly because of {{ if match \"Maintenance|Evacuated\" .Labels.check }}the maintenance of {{ end }}{{ reReplaceAll \"^default/\" \"\" .Labels.name }}{{ end }}{{ end }}{{ end }}. {{- end }}"
          last_seen: '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
          last_seen_local: '{{ range printf "time() + lxd:rackwatch_utc_offset_seconds:last{cluster=%q}" $labels.cluster | query }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}'
          fault_period: "{{ with printf \"rackwatch_scrapes:lxd_period{alert='NetworkUnavailable', cluster=%q, project=%q, network=%q, member=%q}\" $labels.cluster $labels.project $labels.network $labels.member | query -}} {{ with sortByLabel \"since\" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}"
      - alert: NetworkAddressesFew
        expr: (rackwatch_scrapes:network_addresses_free_ratio < 0.05) unless on (cluster, project, network, member) rackwatch_scrapes:lxd_accepted{alert="NetworkAddressesFew"}
        for: 15m
        keep_firing_for: 5m
        labels:
          severity: warning
          component: network
        annotations:
          summary: "{{ range printf \"topk(1, ovn_network_info{cluster=%q, network=%q, project!=''})\" $labels.cluster $labels.network | query }}{{ if ne .Labels.project \"default\" }}{{ .Labels.project }}/{{ end }}{{ .Labels.lxd_network }}{{ else }}{{ $labels.network }}{{ end }}{{ with $labels.member }} on {{ . }}{{ end }} has {{ $value | humanizePercentage }} of its addresses left"
          description: "{{ range printf \"topk(1, rackwatch_alert_diagnosis_info{alert='NetworkAddressesFew', cluster=%q, project=%q, network=%q, member=%q})\" $labels.cluster $labels.project $labels.network $labels.member | query -}} {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}} {{ $value | humanizePercentage }} of the IPv4 addresses of network {{ range printf \"topk(1, ovn_network_info{cluster=%q, network=%q, project!=''})\" $labels.cluster $labels.network | query }}{{ if ne .Labels.project \"default\" }}{{ .Labels.project }}/{{ end }}{{ .Labels.lxd_network }}{{ else }}{{ $labels.network }}{{ end }} are free. When none is left, new instances start without an address and without an error. Check for reserved ranges and for leases of deleted instances, then extend the range or the subnet."
          runbook_url: http://rackwatch.example.org:9947/runbooks/NetworkAddressesFew.md
          dashboard_url: http://rackwatch.example.org:9947/
          dashboard_panel: "61773"
          verdict: "{{ $cluster := $labels.cluster }}{{ range printf \"topk(1, rackwatch_verdict{cluster=%q, part='cluster'} == 1)\" $cluster | query -}} {{ if eq .Labels.state \"ok\" }}rackwatch finds no outage{{ else if eq .Labels.state \"unknown\" }}The overall state is unknown{{ else }}The overall state is {{ .Labels.state }} {{- range printf \"max(rackwatch_verdict_instances_down{cluster=%q}) > 0\" $cluster | query }}, with {{ .Value }} instance{{ if ne .Value 1.0 }}s{{ end }} down{{ end }} {{- range printf \"topk(1, count by (cause_thing) (rackwatch_finding_cause_info{cluster=%q, cause_thing=~'(server|instance|osd|link|supply)[.].+'} and on (cluster, check, thing) rackwatch_finding{state=%q}))\" $cluster .Labels.state | query }} {{- range printf \"topk(1, rackwatch_finding{cluster=%q, thing=%q})\" $cluster .Labels.cause_thing | query }}, mainly because of {{ if match \"Maintenance|Evacuated\" .Labels.check }}the maintenance of {{ end }}{{ reReplaceAll \"^default/\" \"\" .Labels.name }}{{ end }}{{ end }}{{ end }}. {{- end }}"
          last_seen: '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
          last_seen_local: '{{ range printf "time() + lxd:rackwatch_utc_offset_seconds:last{cluster=%q}" $labels.cluster | query }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}'
          fault_period: "{{ with printf \"rackwatch_scrapes:lxd_period{alert='NetworkAddressesFew', cluster=%q, project=%q, network=%q, member=%q}\" $labels.cluster $labels.project $labels.network $labels.member | query -}} {{ with sortByLabel \"since\" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}"
      - alert: NetworkPeerDown
        expr: (rackwatch_scrapes:network_peer_state{state=~"pending|errored"} == 1) unless on (cluster, project, network, peer) rackwatch_scrapes:lxd_accepted{alert="NetworkPeerDown"}
        for: 1h
        keep_firing_for: 5m
        labels:
          severity: warning
          component: network
        annotations:
          summary: Peer {{ $labels.peer }} of network {{ $labels.network }}{{ with $labels.project }}{{ if ne . "default" }} ({{ . }}){{ end }}{{ end }} is not connected
          description: "{{ range printf \"topk(1, rackwatch_alert_diagnosis_info{alert='NetworkPeerDown', cluster=%q, project=%q, network=%q, peer=%q})\" $labels.cluster $labels.project $labels.network $labels.peer | query -}} {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}} The peer {{ $labels.peer }} of network {{ $labels.network }}{{ with $labels.project }}{{ if ne . \"default\" }} in project {{ . }}{{ end }}{{ end }} has been {{ $labels.state }} for an hour. The other network lacks the corresponding peer, so instances of the two networks cannot reach each other. Run lxc (or incus) network peer list {{ $labels.network }}{{ with $labels.project }}{{ if ne . \"default\" }} --project {{ . }}{{ end }}{{ end }}."
          runbook_url: http://rackwatch.example.org:9947/runbooks/NetworkPeerDown.md
          dashboard_url: http://rackwatch.example.org:9947/
          dashboard_panel: "19541"
          verdict: "{{ $cluster := $labels.cluster }}{{ range printf \"topk(1, rackwatch_verdict{cluster=%q, part='cluster'} == 1)\" $cluster | query -}} {{ if eq .Labels.state \"ok\" }}rackwatch finds no outage{{ else if eq .Labels.state \"unknown\" }}The overall state is unknown{{ else }}The overall state is {{ .Labels.state }} {{- range printf \"max(rackwatch_verdict_instances_down{cluster=%q}) > 0\" $cluster | query }}, with {{ .Value }} instance{{ if ne .Value 1.0 }}s{{ end }} down{{ end }} {{- range printf \"topk(1, count by (cause_thing) (rackwatch_finding_cause_info{cluster=%q, cause_thing=~'(server|instance|osd|link|supply)[.].+'} and on (cluster, check, thing) rackwatch_finding{state=%q}))\" $cluster .Labels.state | query }} {{- range printf \"topk(1, rackwatch_finding{cluster=%q, thing=%q})\" $cluster .Labels.cause_thing | query }}, mainly because of {{ if match \"Maintenance|Evacuated\" .Labels.check }}the maintenance of {{ end }}{{ reReplaceAll \"^default/\" \"\" .Labels.name }}{{ end }}{{ end }}{{ end }}. {{- end }}"
          last_seen: '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
          last_seen_local: '{{ range printf "time() + lxd:rackwatch_utc_offset_seconds:last{cluster=%q}" $labels.cluster | query }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}'
          fault_period: "{{ with printf \"rackwatch_scrapes:lxd_period{alert='NetworkPeerDown', cluster=%q, project=%q, network=%q, peer=%q}\" $labels.cluster $labels.project $labels.network $labels.peer | query -}} {{ with sortByLabel \"since\" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}"
      - alert: LinkDown
        expr: (rackwatch_scrapes:link_up{role!="mesh"} == 0) unless on (cluster, member, device) rackwatch_scrapes:lxd_accepted{alert="LinkDown"}
        for: 2m
        keep_firing_for: 7m
        labels:
          severity: warning
          component: network
          absent: "{{ $labels.member }}"
          scope: member
        annotations:
          summary: "{{ $labels.device }} ({{ $labels.role }}) on {{ $labels.member }} is down"
          description: "{{ range printf \"topk(1, rackwatch_alert_diagnosis_info{alert='LinkDown', cluster=%q, member=%q, device=%q})\" $labels.cluster $labels.member $labels.device | query -}} {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}} The {{ $labels.role }} link {{ $labels.device }} of {{ $labels.member }} has had no carrier for two minutes. Run ip -br link there, then check the port of the switch and the cable."
          runbook_url: http://rackwatch.example.org:9947/runbooks/LinkDown.md
          dashboard_url: http://rackwatch.example.org:9947/
          dashboard_panel: "40867"
          verdict: "{{ $cluster := $labels.cluster }}{{ range printf \"topk(1, rackwatch_verdict{cluster=%q, part='cluster'} == 1)\" $cluster | query -}} {{ if eq .Labels.state \"ok\" }}rackwatch finds no outage{{ else if eq .Labels.state \"unknown\" }}The overall state is unknown{{ else }}The overall state is {{ .Labels.state }} {{- range printf \"max(rackwatch_verdict_instances_down{cluster=%q}) > 0\" $cluster | query }}, with {{ .Value }} instance{{ if ne .Value 1.0 }}s{{ end }} down{{ end }} {{- range printf \"topk(1, count by (cause_thing) (rackwatch_finding_cause_info{cluster=%q, cause_thing=~'(server|instance|osd|link|supply)[.].+'} and on (cluster, check, thing) rackwatch_finding{state=%q}))\" $cluster .Labels.state | query }} {{- range printf \"topk(1, rackwatch_finding{cluster=%q, thing=%q})\" $cluster .Labels.cause_thing | query }}, mainly because of {{ if match \"Maintenance|Evacuated\" .Labels.check }}the maintenance of {{ end }}{{ reReplaceAll \"^default/\" \"\" .Labels.name }}{{ end }}{{ end }}{{ end }}. {{- end }}"
          last_seen: '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
          last_seen_local: '{{ range printf "time() + lxd:rackwatch_utc_offset_seconds:last{cluster=%q}" $labels.cluster | query }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}'
          fault_period: "{{ with printf \"rackwatch_scrapes:lxd_period{alert='LinkDown', cluster=%q, member=%q, device=%q}\" $labels.cluster $labels.member $labels.device | query -}} {{ with sortByLabel \"since\" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}"
      - alert: MeshLinkDown
        expr: ((rackwatch_scrapes:link_up{role="mesh"} == 0) * on (cluster, member, device) group_left (absent) rackwatch_scrapes:lxd_absent or ignoring (absent) rackwatch_scrapes:link_up{role="mesh"} == 0) unless on (cluster, member, device) rackwatch_scrapes:lxd_accepted{alert="MeshLinkDown"}
        for: 2m
        keep_firing_for: 7m
        labels:
          severity: warning
          component: network
          maintenance: expected
        annotations:
          summary: Mesh link {{ $labels.device }} on {{ $labels.member }} is down
          description: "{{ range printf \"topk(1, rackwatch_alert_diagnosis_info{alert='MeshLinkDown', cluster=%q, member=%q, device=%q})\" $labels.cluster $labels.member $labels.device | query -}} {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}} The mesh bond {{ $labels.device }} of {{ $labels.member }} has had no carrier for two minutes. Traffic of Ceph and OVN uses a longer path, or is interrupted. Run ip -br link on both members, then check the cables."
          runbook_url: http://rackwatch.example.org:9947/runbooks/MeshLinkDown.md
          dashboard_url: http://rackwatch.example.org:9947/
          dashboard_panel: "40867"
          verdict: "{{ $cluster := $labels.cluster }}{{ range printf \"topk(1, rackwatch_verdict{cluster=%q, part='cluster'} == 1)\" $cluster | query -}} {{ if eq .Labels.state \"ok\" }}rackwatch finds no outage{{ else if eq .Labels.state \"unknown\" }}The overall state is unknown{{ else }}The overall state is {{ .Labels.state }} {{- range printf \"max(rackwatch_verdict_instances_down{cluster=%q}) > 0\" $cluster | query }}, with {{ .Value }} instance{{ if ne .Value 1.0 }}s{{ end }} down{{ end }} {{- range printf \"topk(1, count by (cause_thing) (rackwatch_finding_cause_info{cluster=%q, cause_thing=~'(server|instance|osd|link|supply)[.].+'} and on (cluster, check, thing) rackwatch_finding{state=%q}))\" $cluster .Labels.state | query }} {{- range printf \"topk(1, rackwatch_finding{cluster=%q, thing=%q})\" $cluster .Labels.cause_thing | query }}, mainly because of {{ if match \"Maintenance|Evacuated\" .Labels.check }}the maintenance of {{ end }}{{ reReplaceAll \"^default/\" \"\" .Labels.name }}{{ end }}{{ end }}{{ end }}. {{- end }}"
          last_seen: '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
          last_seen_local: '{{ range printf "time() + lxd:rackwatch_utc_offset_seconds:last{cluster=%q}" $labels.cluster | query }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}'
          fault_period: "{{ with printf \"rackwatch_scrapes:lxd_period{alert='MeshLinkDown', cluster=%q, member=%q, device=%q}\" $labels.cluster $labels.member $labels.device | query -}} {{ with sortByLabel \"since\" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}"
      - alert: BondLegLost
        expr: (rackwatch_scrapes:link_bond_legs_lost{role!="mesh"} > 0) unless on (cluster, member, device) rackwatch_scrapes:lxd_accepted{alert="BondLegLost"}
        for: 2m
        keep_firing_for: 5m
        labels:
          severity: warning
          component: network
          absent: "{{ $labels.member }}"
          scope: member
        annotations:
          summary: "{{ $labels.device }} on {{ $labels.member }} has lost {{ $value }} of its legs"
          description: "{{ range printf \"topk(1, rackwatch_alert_diagnosis_info{alert='BondLegLost', cluster=%q, member=%q, device=%q})\" $labels.cluster $labels.member $labels.device | query -}} {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}} The bond {{ $labels.device }} ({{ $labels.role }}) of {{ $labels.member }} lacks {{ $value }} of its legs, and may have no redundancy left. cat /proc/net/bonding/{{ $labels.device }} shows the port. Then check its cable."
          runbook_url: http://rackwatch.example.org:9947/runbooks/BondLegLost.md
          dashboard_url: http://rackwatch.example.org:9947/
          dashboard_panel: "40867"
          verdict: "{{ $cluster := $labels.cluster }}{{ range printf \"topk(1, rackwatch_verdict{cluster=%q, part='cluster'} == 1)\" $cluster | query -}} {{ if eq .Labels.state \"ok\" }}rackwatch finds no outage{{ else if eq .Labels.state \"unknown\" }}The overall state is unknown{{ else }}The overall state is {{ .Labels.state }} {{- range printf \"max(rackwatch_verdict_instances_down{cluster=%q}) > 0\" $cluster | query }}, with {{ .Value }} instance{{ if ne .Value 1.0 }}s{{ end }} down{{ end }} {{- range printf \"topk(1, count by (cause_thing) (rackwatch_finding_cause_info{cluster=%q, cause_thing=~'(server|instance|osd|link|supply)[.].+'} and on (cluster, check, thing) rackwatch_finding{state=%q}))\" $cluster .Labels.state | query }} {{- range printf \"topk(1, rackwatch_finding{cluster=%q, thing=%q})\" $cluster .Labels.cause_thing | query }}, mainly because of {{ if match \"Maintenance|Evacuated\" .Labels.check }}the maintenance of {{ end }}{{ reReplaceAll \"^default/\" \"\" .Labels.name }}{{ end }}{{ end }}{{ end }}. {{- end }}"
          last_seen: '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
          last_seen_local: '{{ range printf "time() + lxd:rackwatch_utc_offset_seconds:last{cluster=%q}" $labels.cluster | query }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}'
          fault_period: "{{ with printf \"rackwatch_scrapes:lxd_period{alert='BondLegLost', cluster=%q, member=%q, device=%q}\" $labels.cluster $labels.member $labels.device | query -}} {{ with sortByLabel \"since\" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}"
      - alert: MeshBondLegLost
        expr: ((rackwatch_scrapes:link_bond_legs_lost{role="mesh"} > 0) * on (cluster, member, device) group_left (absent) rackwatch_scrapes:lxd_absent or ignoring (absent) rackwatch_scrapes:link_bond_legs_lost{role="mesh"} > 0) unless on (cluster, member, device) rackwatch_scrapes:lxd_accepted{alert="MeshBondLegLost"}
        for: 2m
        keep_firing_for: 5m
        labels:
          severity: warning
          component: network
          maintenance: expected
        annotations:
          summary: Mesh bond {{ $labels.device }} on {{ $labels.member }} has lost {{ $value }} of its legs
          description: "{{ range printf \"topk(1, rackwatch_alert_diagnosis_info{alert='MeshBondLegLost', cluster=%q, member=%q, device=%q})\" $labels.cluster $labels.member $labels.device | query -}} {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}} The mesh bond {{ $labels.device }} of {{ $labels.member }} lacks {{ $value }} of its legs, which reduces Ceph's bandwidth. cat /proc/net/bonding/{{ $labels.device }} shows the port. Then check its cable."
          runbook_url: http://rackwatch.example.org:9947/runbooks/MeshBondLegLost.md
          dashboard_url: http://rackwatch.example.org:9947/
          dashboard_panel: "40867"
          verdict: "{{ $cluster := $labels.cluster }}{{ range printf \"topk(1, rackwatch_verdict{cluster=%q, part='cluster'} == 1)\" $cluster | query -}} {{ if eq .Labels.state \"ok\" }}rackwatch finds no outage{{ else if eq .Labels.state \"unknown\" }}The overall state is unknown{{ else }}The overall state is {{ .Labels.state }} {{- range printf \"max(rackwatch_verdict_instances_down{cluster=%q}) > 0\" $cluster | query }}, with {{ .Value }} instance{{ if ne .Value 1.0 }}s{{ end }} down{{ end }} {{- range printf \"topk(1, count by (cause_thing) (rackwatch_finding_cause_info{cluster=%q, cause_thing=~'(server|instance|osd|link|supply)[.].+'} and on (cluster, check, thing) rackwatch_finding{state=%q}))\" $cluster .Labels.state | query }} {{- range printf \"topk(1, rackwatch_finding{cluster=%q, thing=%q})\" $cluster .Labels.cause_thing | query }}, mainly because of {{ if match \"Maintenance|Evacuated\" .Labels.check }}the maintenance of {{ end }}{{ reReplaceAll \"^default/\" \"\" .Labels.name }}{{ end }}{{ end }}{{ end }}. {{- end }}"
          last_seen: '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
          last_seen_local: '{{ range printf "time() + lxd:rackwatch_utc_offset_seconds:last{cluster=%q}" $labels.cluster | query }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}'
          fault_period: "{{ with printf \"rackwatch_scrapes:lxd_period{alert='MeshBondLegLost', cluster=%q, member=%q, device=%q}\" $labels.cluster $labels.member $labels.device | query -}} {{ with sortByLabel \"since\" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}"
      - alert: LinkBusy
        expr: rackwatch_scrapes:link_utilization > 0.8
        for: 15m
        keep_firing_for: 5m
        labels:
          severity: warning
          component: network
          maintenance: expected
        annotations:
          summary: "{{ $labels.device }} ({{ $labels.role }}) on {{ $labels.member }} uses {{ $value | humanizePercentage }} of its speed"
          description: The {{ $labels.role }} link {{ $labels.device }} of {{ $labels.member }} has used {{ $value | humanizePercentage }} of its speed for 15 minutes. The dashboard shows which project sends the traffic.
          runbook_url: http://rackwatch.example.org:9947/runbooks/LinkBusy.md
          dashboard_url: http://rackwatch.example.org:9947/
          dashboard_panel: "12045"
          verdict: "{{ $cluster := $labels.cluster }}{{ range printf \"topk(1, rackwatch_verdict{cluster=%q, part='cluster'} == 1)\" $cluster | query -}} {{ if eq .Labels.state \"ok\" }}rackwatch finds no outage{{ else if eq .Labels.state \"unknown\" }}The overall state is unknown{{ else }}The overall state is {{ .Labels.state }} {{- range printf \"max(rackwatch_verdict_instances_down{cluster=%q}) > 0\" $cluster | query }}, with {{ .Value }} instance{{ if ne .Value 1.0 }}s{{ end }} down{{ end }} {{- range printf \"topk(1, count by (cause_thing) (rackwatch_finding_cause_info{cluster=%q, cause_thing=~'(server|instance|osd|link|supply)[.].+'} and on (cluster, check, thing) rackwatch_finding{state=%q}))\" $cluster .Labels.state | query }} {{- range printf \"topk(1, rackwatch_finding{cluster=%q, thing=%q})\" $cluster .Labels.cause_thing | query }}, mainly because of {{ if match \"Maintenance|Evacuated\" .Labels.check }}the maintenance of {{ end }}{{ reReplaceAll \"^default/\" \"\" .Labels.name }}{{ end }}{{ end }}{{ end }}. {{- end }}"
          last_seen: '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
          last_seen_local: '{{ range printf "time() + lxd:rackwatch_utc_offset_seconds:last{cluster=%q}" $labels.cluster | query }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}'
      - alert: ForwardTargetMissing
        expr: rackwatch_scrapes:lxd_finding{check="ForwardTargetMissing"} == 1
        for: 7m
        keep_firing_for: 5m
        labels:
          severity: warning
          component: network
        annotations:
          summary: The {{ reReplaceAll "(^| )default/" "$1" $labels.name }} has a target that no instance has
          description: "{{ range printf \"topk(1, rackwatch_alert_diagnosis_info{alert='ForwardTargetMissing', cluster=%q, thing=%q})\" $labels.cluster $labels.thing | query -}} {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}} Connections to this target fail. Its instance has got another address, has left the bridge, or was deleted. Compare lxc (or incus) list with the forward or load balancer, correct the target, and give the instance a fixed address."
          runbook_url: http://rackwatch.example.org:9947/runbooks/ForwardTargetMissing.md
          dashboard_url: http://rackwatch.example.org:9947/
          dashboard_panel: "59633"
          verdict: "{{ $cluster := $labels.cluster }}{{ range printf \"topk(1, rackwatch_verdict{cluster=%q, part='cluster'} == 1)\" $cluster | query -}} {{ if eq .Labels.state \"ok\" }}rackwatch finds no outage{{ else if eq .Labels.state \"unknown\" }}The overall state is unknown{{ else }}The overall state is {{ .Labels.state }} {{- range printf \"max(rackwatch_verdict_instances_down{cluster=%q}) > 0\" $cluster | query }}, with {{ .Value }} instance{{ if ne .Value 1.0 }}s{{ end }} down{{ end }} {{- range printf \"topk(1, count by (cause_thing) (rackwatch_finding_cause_info{cluster=%q, cause_thing=~'(server|instance|osd|link|supply)[.].+'} and on (cluster, check, thing) rackwatch_finding{state=%q}))\" $cluster .Labels.state | query }} {{- range printf \"topk(1, rackwatch_finding{cluster=%q, thing=%q})\" $cluster .Labels.cause_thing | query }}, mainly because of {{ if match \"Maintenance|Evacuated\" .Labels.check }}the maintenance of {{ end }}{{ reReplaceAll \"^default/\" \"\" .Labels.name }}{{ end }}{{ end }}{{ end }}. {{- end }}"
          last_seen: '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
          last_seen_local: '{{ range printf "time() + lxd:rackwatch_utc_offset_seconds:last{cluster=%q}" $labels.cluster | query }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}'
          fault_period: "{{ with printf \"rackwatch_scrapes:lxd_period{alert='ForwardTargetMissing', cluster=%q, thing=%q}\" $labels.cluster $labels.thing | query -}} {{ with sortByLabel \"since\" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}"
