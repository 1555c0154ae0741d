groups:
  - name: lxd-history
    interval: 4m
    rules:
      - record: name:instance_agent_up:seen1d
        expr: max_over_time(lxd_instance_agent_up[1d]) == 1 or max_over_time(incus_instance_agent_up[1d]) == 1
  - name: lxd
    rules:
      - record: lxd:rackwatch_alert:held
        expr: label_replace(rackwatch_alert{rule_file="lxd"} unless (rackwatch_alert{alert="EvacuatedMemberUnreachable"} and on (cluster, instance) instance:rackwatch_answers:cut_off), "alertname", "$1", "alert", "(.*)") or (lxd:rackwatch_alert:held and on (cluster, job, instance) last_over_time(rackwatch_replica_rank[5m]) or lxd:rackwatch_alert:held and on (cluster, alertname, description, device, fingerprint, kind, member, name, network, peer, pool, project, resource, thing, volume, warning) ALERTS{alertstate="firing"}) and on (cluster, job, instance) up unless on (cluster, job, instance) rackwatch_replica_rank > 0 unless on (cluster, sources) rackwatch_replica_rank > 0
      - record: member:rackwatch_alert:away
        expr: group by (cluster, away) (label_replace(ALERTS{alertname=~"MemberInMaintenance|MemberOffline|MemberHealedAway", alertstate="firing"}, "away", "$1", "member", "(.*)") or label_replace(ALERTS{alertname=~"MemberInMaintenance|MemberOffline|MemberHealedAway", alertstate="firing"}, "away", "*", "", ""))
      - record: lxd:rackwatch_alert:ended
        expr: max without (instance, replica, job) (label_replace(rackwatch_alert_ended_info{rule_file="lxd"}, "alertname", "$1", "alert", "(.*)")) and on (cluster, alertname, description, device, fingerprint, kind, member, name, network, peer, pool, project, resource, thing, volume, warning) ALERTS{alertstate="firing"} unless on (cluster, alertname, description, device, fingerprint, kind, member, name, network, peer, pool, project, resource, thing, volume, warning) lxd:rackwatch_alert:held
      - record: lxd:rackwatch_alert:closing
        expr: (lxd:rackwatch_alert:ended unless lxd:rackwatch_alert:closing) or 0 * lxd:rackwatch_alert:ended
      - record: lxd:rackwatch_alert:merged
        expr: label_replace(max without (instance, replica, job, alert, rule_file, sources, explained_by, away) (lxd:rackwatch_alert:held) and on (cluster, alertname, description, device, fingerprint, kind, member, name, network, peer, pool, project, resource, thing, volume, warning) ( lxd:rackwatch_alert:held{explained_by="maintenance"} or lxd:rackwatch_alert:held{explained_by="cause"} unless on (cluster, instance) instance:rackwatch_answers:cut_off or lxd:rackwatch_alert:held{explained_by!=""} and on (cluster, job, instance) (instance:rackwatch_replica_rank:speaker or rackwatch_outage_info and on (cluster, outage) ALERTS{alertname="Outage"}) or lxd:rackwatch_alert:held and on (cluster, away) member:rackwatch_alert:away ) unless on (cluster, alertname, description, device, fingerprint, kind, member, name, network, peer, pool, project, resource, thing, volume, warning) ALERTS{alertstate="firing", explained=""}, "explained", "true", "", "") or ignoring (explained) max without (instance, replica, job, alert, rule_file, sources, explained_by, away) (lxd:rackwatch_alert:held) or last_over_time(lxd:rackwatch_alert:merged[2m30s]) and on (cluster, alertname, description, device, fingerprint, kind, member, name, network, peer, pool, project, resource, thing, volume, warning) lxd:rackwatch_alert:closing == 1 and on (cluster, alertname, description, device, fingerprint, kind, member, name, network, peer, pool, project, resource, thing, volume, warning, explained) ALERTS{alertstate="firing"}
      - record: lxd:rackwatch_utc_offset_seconds:last
        expr: topk by (cluster) (1, max by (cluster, utc_offset) (rackwatch_utc_offset_seconds)) or on (cluster) lxd:rackwatch_utc_offset_seconds:last and on (cluster) up
      - record: rackwatch_scrapes:lxd_period
        expr: max without (instance, replica, job) ((rackwatch_alert_last_seen_timestamp_seconds{rule_file="lxd"} + clamp_max(idelta(rackwatch_alert_last_seen_timestamp_seconds{rule_file="lxd"}[5m]), 120) or rackwatch_alert_last_seen_timestamp_seconds{rule_file="lxd"}) + on (cluster) group_left (utc_offset) lxd:rackwatch_utc_offset_seconds:last) or on (cluster, alert) rackwatch_scrapes:lxd_period and on (cluster, alert) (lxd:rackwatch_alert:held or lxd:rackwatch_alert:ended)
      - record: lxd:rackwatch_scrapes:lost
        expr: group by (cluster) (last_over_time({__name__=~"rackwatch_build_info|rackwatch_target_up"}[5m])) unless on (cluster) {__name__=~"rackwatch_build_info|rackwatch_target_up"}
      - record: lxd:rackwatch_scrapes:down
        expr: max by (cluster) (up{exporter="rackwatch"} or up{job="rackwatch"} or up and on (cluster, job, instance) instance:rackwatch_scrapes:success_ratio2m) == 0 unless on (cluster) (last_over_time(rackwatch_build_info[6m]) or last_over_time(lxd:rackwatch_scrapes:down[2m30s]))
      - record: rackwatch_scrapes:member_maintenance
        expr: max without (instance, replica, job) (rackwatch_member_maintenance) or rackwatch_scrapes:member_maintenance and on (cluster) lxd:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:member_maintenance[5m]) and on (cluster) lxd:rackwatch_scrapes:down
      - record: rackwatch_scrapes:lxd_accepted
        expr: max without (instance, replica, job) (rackwatch_alert_accepted_info) or rackwatch_scrapes:lxd_accepted and on (cluster) lxd:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:lxd_accepted[5m]) and on (cluster) lxd:rackwatch_scrapes:down
      - record: rackwatch_scrapes:instance_agent_up
        expr: max without (instance, replica, job) ({__name__=~"(lxd|incus)_instance_agent_up"}) or rackwatch_scrapes:instance_agent_up and on (cluster) lxd:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:instance_agent_up[5m]) and on (cluster) lxd:rackwatch_scrapes:down
      - record: rackwatch_scrapes:instance_agent_seen
        expr: max without (instance, replica, job) (name:instance_agent_up:seen1d) or rackwatch_scrapes:instance_agent_seen and on (cluster) lxd:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:instance_agent_seen[5m]) and on (cluster) lxd:rackwatch_scrapes:down
      - record: rackwatch_scrapes:member_software_info
        expr: max without (instance, replica, job) ({__name__=~"(lxd|incus)_cluster_member_software_info"}) or rackwatch_scrapes:member_software_info and on (cluster) lxd:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:member_software_info[5m]) and on (cluster) lxd:rackwatch_scrapes:down
      - record: rackwatch_scrapes:member_architecture
        expr: max without (instance, replica, job) (max without (failure_domain) ({__name__=~"(lxd|incus)_cluster_member_info"})) or rackwatch_scrapes:member_architecture and on (cluster) lxd:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:member_architecture[5m]) and on (cluster) lxd:rackwatch_scrapes:down
      - record: member_device:link_utilization:ratio5m
        expr: max without (instance, replica, job) ( rate(lxd_link_receive_bytes_total[5m]) > rate(lxd_link_transmit_bytes_total[5m]) or rate(lxd_link_transmit_bytes_total[5m]) or rate(incus_link_receive_bytes_total[5m]) > rate(incus_link_transmit_bytes_total[5m]) or rate(incus_link_transmit_bytes_total[5m]) ) / max without (instance, replica, job) (last_over_time({__name__=~"(lxd|incus)_link_speed_bytes_per_second"}[5m]) > 0)
      - record: rackwatch_scrapes:link_utilization
        expr: max without (instance, replica, job) (member_device:link_utilization:ratio5m and on (cluster, member, device) {__name__=~"(lxd|incus)_link_speed_bytes_per_second"}) or rackwatch_scrapes:link_utilization and on (cluster) lxd:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:link_utilization[5m]) and on (cluster) lxd:rackwatch_scrapes:down
      - record: lxd:rackwatch_alert_explained_info:speaker
        expr: (rackwatch_alert_explained_info{rule_file="lxd"} or lxd:rackwatch_alert_explained_info:speaker unless on (cluster, job, instance) rackwatch_replica_rank > 0) and on (cluster, job, instance) instance:rackwatch_replica_rank:speaker
      - alert: MemberOffline
        expr: lxd:rackwatch_alert:merged{alertname="MemberOffline"}
        for: 1m
        keep_firing_for: 3m
        labels:
          severity: critical
          component: lxd
          absent: "{{ $labels.member }}"
      - alert: HealedMemberStillPowered
        expr: lxd:rackwatch_alert:merged{alertname="HealedMemberStillPowered"}
        keep_firing_for: 3m
        labels:
          severity: critical
          component: lxd
      - alert: MemberHealedAway
        expr: lxd:rackwatch_alert:merged{alertname="MemberHealedAway"}
        keep_firing_for: 3m
        labels:
          severity: critical
          component: lxd
          absent: "{{ $labels.member }}"
      - alert: MemberBlocked
        expr: lxd:rackwatch_alert:merged{alertname="MemberBlocked"}
        for: 30m
        keep_firing_for: 3m
        labels:
          severity: warning
          component: lxd
      - alert: EvacuatedMemberUnreachable
        expr: lxd:rackwatch_alert:merged{alertname="EvacuatedMemberUnreachable"}
        for: 30m
        keep_firing_for: 3m
        labels:
          severity: critical
          component: lxd
      - alert: MemberInMaintenance
        expr: max without (alertname, explained) (lxd:rackwatch_alert:merged{alertname=~"MemberOffline|MemberHealedAway"} offset 1m) unless on (cluster, member) lxd:rackwatch_alert:merged{alertname=~"MemberOffline|MemberHealedAway"} and on (cluster, member) ALERTS{alertname=~"MemberOffline|MemberHealedAway", alertstate="firing"} or on (cluster, member) lxd:rackwatch_alert:merged{alertname="MemberInMaintenance"}
        keep_firing_for: 12m
        labels:
          severity: none
          component: lxd
          absent: "{{ $labels.member }}"
      - alert: MaintenanceOverrun
        expr: ((rackwatch_scrapes:member_maintenance == 1) unless on (cluster, member) rackwatch_scrapes:lxd_accepted{alert="MaintenanceOverrun"}) * on (cluster, member) group_left (explained) topk by (cluster, member) (1, lxd:rackwatch_alert_explained_info:speaker{alert="MaintenanceOverrun"} or label_replace(ALERTS{alertname="EvacuatedMemberUnreachable", alertstate="firing"}, "explained", "true", "", "")) unless on (cluster, member) ALERTS{alertname="MaintenanceOverrun", alertstate="firing", explained=""} or ignoring (explained) ((rackwatch_scrapes:member_maintenance == 1) unless on (cluster, member) rackwatch_scrapes:lxd_accepted{alert="MaintenanceOverrun"})
        for: 2h
        keep_firing_for: 3m
        labels:
          severity: warning
          component: lxd
      - alert: SeveralMembersInMaintenance
        expr: lxd:rackwatch_alert:merged{alertname="SeveralMembersInMaintenance"}
        for: 2m
        keep_firing_for: 3m
        labels:
          severity: critical
          component: lxd
      - alert: StoragePoolUnavailable
        expr: lxd:rackwatch_alert:merged{alertname="StoragePoolUnavailable"}
        for: 5m
        keep_firing_for: 3m
        labels:
          severity: critical
          component: lxd
      - alert: StoragePoolUnmanageable
        expr: lxd:rackwatch_alert:merged{alertname="StoragePoolUnmanageable"}
        for: 10m
        keep_firing_for: 3m
        labels:
          severity: warning
          component: lxd
          absent: "{{ $labels.member }}"
          scope: member
      - alert: StoragePoolNearlyFull
        expr: lxd:rackwatch_alert:merged{alertname="StoragePoolNearlyFull"}
        for: 30m
        keep_firing_for: 3m
        labels:
          severity: warning
          component: lxd
      - alert: StoragePoolFull
        expr: lxd:rackwatch_alert:merged{alertname="StoragePoolFull"}
        for: 2m
        keep_firing_for: 3m
        labels:
          severity: critical
          component: lxd
      - alert: InstanceDown
        expr: lxd:rackwatch_alert:merged{alertname="InstanceDown"}
        for: 1m
        keep_firing_for: 3m
        labels:
          severity: warning
          component: instances
          absent: "{{ $labels.member }}"
          scope: member
      - alert: InstanceDisplaced
        expr: lxd:rackwatch_alert:merged{alertname="InstanceDisplaced"}
        for: 2h
        keep_firing_for: 3m
        labels:
          severity: info
          component: instances
          absent: "{{ $labels.origin }}"
          maintenance: expected
      - alert: InstanceWithoutDestination
        expr: lxd:rackwatch_alert:merged{alertname="InstanceWithoutDestination"}
        for: 60m
        keep_firing_for: 3m
        labels:
          severity: info
          component: instances
          absent: "{{ $labels.member }}"
          scope: member
      - alert: InstanceEndedByItself
        expr: lxd:rackwatch_alert:merged{alertname="InstanceEndedByItself"}
        for: 1m
        keep_firing_for: 3m
        labels:
          severity: warning
          component: instances
          absent: "{{ $labels.member }}"
          scope: member
      - alert: InstanceStopUnexplained
        expr: lxd:rackwatch_alert:merged{alertname="InstanceStopUnexplained"}
        for: 1m
        keep_firing_for: 3m
        labels:
          severity: warning
          component: instances
          absent: "{{ $labels.member }}"
          scope: member
      - alert: InstanceStartsAtBoot
        expr: lxd:rackwatch_alert:merged{alertname="InstanceStartsAtBoot"}
        for: 30m
        keep_firing_for: 3m
        labels:
          severity: none
          component: instances
      - alert: InstanceAgentGone
        expr: rackwatch_scrapes:instance_agent_up == 0 and rackwatch_scrapes:instance_agent_seen
        for: 30m
        keep_firing_for: 5m
        labels:
          severity: info
          component: instances
      - alert: InstanceAddressLost
        expr: lxd:rackwatch_alert:merged{alertname="InstanceAddressLost"}
        for: 7m
        keep_firing_for: 3m
        labels:
          severity: warning
          component: instances
          absent: "{{ $labels.member }}"
          scope: member
      - alert: InstanceAddressDuplicate
        expr: lxd:rackwatch_alert:merged{alertname="InstanceAddressDuplicate"}
        for: 7m
        keep_firing_for: 3m
        labels:
          severity: warning
          component: instances
          absent: "{{ $labels.member }}"
          scope: member
      - alert: InstanceOutsideBridge
        expr: lxd:rackwatch_alert:merged{alertname="InstanceOutsideBridge"}
        for: 3m
        keep_firing_for: 3m
        labels:
          severity: warning
          component: instances
          absent: "{{ $labels.member }}"
          scope: member
      - alert: InstanceMemoryExhausted
        expr: lxd:rackwatch_alert:merged{alertname="InstanceMemoryExhausted"}
        for: 5m
        keep_firing_for: 3m
        labels:
          severity: warning
          component: instances
      - alert: InstanceOutOfMemory
        expr: lxd:rackwatch_alert:merged{alertname="InstanceOutOfMemory"}
        keep_firing_for: 3m
        labels:
          severity: warning
          component: instances
      - alert: InstanceRestartLoop
        expr: lxd:rackwatch_alert:merged{alertname="InstanceRestartLoop"}
        for: 2m
        keep_firing_for: 3m
        labels:
          severity: warning
          component: instances
          absent: "{{ $labels.member }}"
          scope: member
      - alert: InstanceProcessesExhausted
        expr: lxd:rackwatch_alert:merged{alertname="InstanceProcessesExhausted"}
        for: 7m
        keep_firing_for: 3m
        labels:
          severity: warning
          component: instances
          absent: "{{ $labels.member }}"
          scope: member
      - alert: MemberMemoryFull
        expr: lxd:rackwatch_alert:merged{alertname="MemberMemoryFull"}
        for: 10m
        keep_firing_for: 3m
        labels:
          severity: warning
          component: lxd
      - alert: MemberClockOff
        expr: lxd:rackwatch_alert:merged{alertname="MemberClockOff"}
        for: 5m
        keep_firing_for: 3m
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
        expr: lxd:rackwatch_alert:merged{alertname="CertificateExpiring"}
        for: 1h
        keep_firing_for: 3m
        labels:
          severity: warning
          component: lxd
      - alert: CertificateExpiresSoon
        expr: lxd:rackwatch_alert:merged{alertname="CertificateExpiresSoon"}
        for: 10m
        keep_firing_for: 3m
        labels:
          severity: critical
          component: lxd
      - alert: OperationHangs
        expr: lxd:rackwatch_alert:merged{alertname="OperationHangs"}
        keep_firing_for: 3m
        labels:
          severity: warning
          component: lxd
      - alert: ServerWarningActive
        expr: lxd:rackwatch_alert:merged{alertname="ServerWarningActive"}
        for: 15m
        keep_firing_for: 3m
        labels:
          severity: warning
          component: lxd
          maintenance: expected
      - alert: ImagesNotUpdated
        expr: lxd:rackwatch_alert:merged{alertname="ImagesNotUpdated"}
        keep_firing_for: 3m
        labels:
          severity: info
          component: lxd
      - alert: ProjectQuotaNear
        expr: lxd:rackwatch_alert:merged{alertname="ProjectQuotaNear"}
        for: 30m
        keep_firing_for: 3m
        labels:
          severity: info
          component: instances
      - alert: SnapshotOverdue
        expr: lxd:rackwatch_alert:merged{alertname="SnapshotOverdue"}
        for: 1h
        keep_firing_for: 3m
        labels:
          severity: warning
          component: instances
      - alert: InstanceDiskNearlyFull
        expr: lxd:rackwatch_alert:merged{alertname="InstanceDiskNearlyFull"}
        for: 30m
        keep_firing_for: 3m
        labels:
          severity: warning
          component: instances
      - alert: NetworkUnavailable
        expr: lxd:rackwatch_alert:merged{alertname="NetworkUnavailable"}
        for: 10m
        keep_firing_for: 3m
        labels:
          severity: warning
          component: network
          maintenance: expected
      - alert: NetworkAddressesFew
        expr: lxd:rackwatch_alert:merged{alertname="NetworkAddressesFew"}
        for: 15m
        keep_firing_for: 3m
        labels:
          severity: warning
          component: network
      - alert: NetworkPeerDown
        expr: lxd:rackwatch_alert:merged{alertname="NetworkPeerDown"}
        for: 1h
        keep_firing_for: 3m
        labels:
          severity: warning
          component: network
      - alert: LinkDown
        expr: lxd:rackwatch_alert:merged{alertname="LinkDown"}
        for: 2m
        keep_firing_for: 3m
        labels:
          severity: warning
          component: network
          absent: "{{ $labels.member }}"
          scope: member
      - alert: MeshLinkDown
        expr: lxd:rackwatch_alert:merged{alertname="MeshLinkDown"}
        for: 2m
        keep_firing_for: 3m
        labels:
          severity: warning
          component: network
          maintenance: expected
      - alert: BondLegLost
        expr: lxd:rackwatch_alert:merged{alertname="BondLegLost"}
        for: 2m
        keep_firing_for: 3m
        labels:
          severity: warning
          component: network
          absent: "{{ $labels.member }}"
          scope: member
      - alert: MeshBondLegLost
        expr: lxd:rackwatch_alert:merged{alertname="MeshBondLegLost"}
        for: 2m
        keep_firing_for: 3m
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
        expr: lxd:rackwatch_alert:merged{alertname="ForwardTargetMissing"}
        for: 7m
        keep_firing_for: 3m
        labels:
          severity: warning
          component: network
  - name: traffic
    rules:
      - record: role:link_receive_bytes:rate5m
        expr: sum by (cluster, role) (max without (instance, replica, job) (rate(lxd_link_receive_bytes_total[5m]) or rate(incus_link_receive_bytes_total[5m])))
      - record: role:link_transmit_bytes:rate5m
        expr: sum by (cluster, role) (max without (instance, replica, job) (rate(lxd_link_transmit_bytes_total[5m]) or rate(incus_link_transmit_bytes_total[5m])))
      - record: project:network_receive_bytes:rate5m
        expr: sum by (cluster, project) (max without (instance, replica, job) (rate(lxd_network_receive_bytes_total{device!="lo"}[5m]) or rate(incus_network_receive_bytes_total{device!="lo"}[5m])))
      - record: project:network_transmit_bytes:rate5m
        expr: sum by (cluster, project) (max without (instance, replica, job) (rate(lxd_network_transmit_bytes_total{device!="lo"}[5m]) or rate(incus_network_transmit_bytes_total{device!="lo"}[5m])))
  - name: cpu
    rules:
      - record: member:node_cpu_used:ratio5m
        expr: sum by (cluster, member) (max without (instance, replica, job) (rate(node_cpu_seconds_total{member!="", mode!~"idle|iowait"}[5m]))) / sum by (cluster, member) (max without (instance, replica, job) (rate(node_cpu_seconds_total{member!=""}[5m]))) and on (cluster, member) node_cpu_seconds_total{cpu="0", mode="idle"}
      - record: member_project_name:cpu_seconds:rate5m
        expr: sum by (cluster, member, project, name) (max without (instance, replica, job) (rate(lxd_cpu_seconds_total{mode!~"idle|iowait|steal"}[5m]) unless ignoring (cpu, mode) min_over_time(lxd_procs_total{type="virtual-machine"}[5m]) == 0 or rate(incus_cpu_seconds_total{mode!~"idle|iowait|steal"}[5m]) unless ignoring (cpu, mode) min_over_time(incus_procs_total{type="virtual-machine"}[5m]) == 0))
      - record: member:instances_cpu_used:ratio5m
        expr: (sum by (cluster, member) (member_project_name:cpu_seconds:rate5m) or 0 * max by (cluster, member) (rackwatch_member_reachable) unless on (cluster, member) {__name__=~"(lxd|incus)_procs_total", type="virtual-machine"} == 0) / max by (cluster, member) ({__name__=~"(lxd|incus)_cluster_member_cpus"}) and on (cluster, member) rackwatch_member_reachable == 1
  - name: memory
    rules:
      - record: member:memory_used:bytes
        expr: max by (cluster, member) (rackwatch_member_memory_used_bytes) or max by (cluster, member) ({__name__=~"(lxd|incus)_cluster_member_memory_used_bytes"}) or max by (cluster, member) (node_memory_MemTotal_bytes{member!=""} - node_memory_MemAvailable_bytes - (clamp_min(node_zfs_arc_size - node_zfs_arc_c_min, 0) or 0 * node_memory_MemTotal_bytes))
      - record: member:instances_memory_used:bytes
        expr: (sum by (cluster, member) (max without (instance, replica, job) ({__name__=~"(lxd|incus)_memory_Active_anon_bytes", type="container"} + {__name__=~"(lxd|incus)_memory_Inactive_anon_bytes", type="container"} + {__name__=~"(lxd|incus)_memory_Unevictable_bytes", type="container"} > 0 or {__name__=~"(lxd|incus)_memory_MemTotal_bytes"} - {__name__=~"(lxd|incus)_memory_MemAvailable_bytes"} >= 0 unless {__name__=~"(lxd|incus)_procs_total", type="virtual-machine"} == 0)) or 0 * max by (cluster, member) (rackwatch_member_reachable) unless on (cluster, member) {__name__=~"(lxd|incus)_procs_total", type="virtual-machine"} == 0) and on (cluster, member) rackwatch_member_reachable == 1
