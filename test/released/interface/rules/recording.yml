# Recording rules of release 0.6 that no alert or dashboard of rackwatch reads. A new installation does not load this file.
# Keep it while your own rules or dashboards use these names. It is frozen: it has no source, and gets no new rules.
groups:
  - name: bmc-frozen
    rules:
      - record: frozen_bmc:rackwatch_scrapes:lost
        expr: group by (cluster, member) (last_over_time(bmc_up[5m])) unless on (cluster, member) bmc_up
      - record: frozen_bmc:rackwatch_scrapes:down
        expr: max by (cluster) (up{exporter="rackwatch"} or up{job="rackwatch"} or up and on (cluster, job, instance) instance:rackwatch_scrapes:success_ratio2m) == 0 unless on (cluster) (last_over_time(rackwatch_build_info[6m]) or last_over_time(frozen_bmc:rackwatch_scrapes:down[2m30s]))
      - record: rackwatch_scrapes:bmc_chassis_power_on
        expr: max without (instance, replica, job) (bmc_chassis_power_on) or rackwatch_scrapes:bmc_chassis_power_on and on (cluster, member) frozen_bmc:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:bmc_chassis_power_on[5m]) and on (cluster) frozen_bmc:rackwatch_scrapes:down
      - record: rackwatch_scrapes:bmc_accepted
        expr: max without (instance, replica, job) (rackwatch_alert_accepted_info) or rackwatch_scrapes:bmc_accepted and on (cluster, member) frozen_bmc:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:bmc_accepted[5m]) and on (cluster) frozen_bmc:rackwatch_scrapes:down
      - record: rackwatch_scrapes:bmc_psu_failed
        expr: max without (instance, replica, job) ({__name__=~"bmc_psu_(failed|configuration_error)"}) or rackwatch_scrapes:bmc_psu_failed and on (cluster, member) frozen_bmc:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:bmc_psu_failed[5m]) and on (cluster) frozen_bmc:rackwatch_scrapes:down
      - record: rackwatch_scrapes:bmc_psu_input_lost
        expr: max without (instance, replica, job) ({__name__=~"bmc_psu_(input_lost|input_out_of_range)"}) or rackwatch_scrapes:bmc_psu_input_lost and on (cluster, member) frozen_bmc:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:bmc_psu_input_lost[5m]) and on (cluster) frozen_bmc:rackwatch_scrapes:down
      - record: rackwatch_scrapes:bmc_psu_failure_predicted
        expr: max without (instance, replica, job) (bmc_psu_failure_predicted) or rackwatch_scrapes:bmc_psu_failure_predicted and on (cluster, member) frozen_bmc:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:bmc_psu_failure_predicted[5m]) and on (cluster) frozen_bmc:rackwatch_scrapes:down
      - record: rackwatch_scrapes:bmc_psu_present
        expr: max without (instance, replica, job) (bmc_psu_present) or rackwatch_scrapes:bmc_psu_present and on (cluster, member) frozen_bmc:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:bmc_psu_present[5m]) and on (cluster) frozen_bmc:rackwatch_scrapes:down
      - record: rackwatch_scrapes:bmc_drive_health
        expr: max without (instance, replica, job) (bmc_drive_health) or rackwatch_scrapes:bmc_drive_health and on (cluster, member) frozen_bmc:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:bmc_drive_health[5m]) and on (cluster) frozen_bmc:rackwatch_scrapes:down
      - record: rackwatch_scrapes:bmc_drive_life_left_ratio
        expr: max without (instance, replica, job) (bmc_drive_life_left_ratio) or rackwatch_scrapes:bmc_drive_life_left_ratio and on (cluster, member) frozen_bmc:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:bmc_drive_life_left_ratio[5m]) and on (cluster) frozen_bmc:rackwatch_scrapes:down
      - record: rackwatch_scrapes:bmc_part_unhealthy
        expr: max without (instance, replica, job) ({__name__=~"bmc_(memory|processor|storage_controller|volume|battery|manager|pcie_device|network_adapter|nic|redundancy)_health", state=~"warning|critical"}) or rackwatch_scrapes:bmc_part_unhealthy and on (cluster, member) frozen_bmc:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:bmc_part_unhealthy[5m]) and on (cluster) frozen_bmc:rackwatch_scrapes:down
      - record: rackwatch_scrapes:bmc_system_unhealthy
        expr: max without (instance, replica, job) ({__name__=~"bmc_(system|chassis)_health", state=~"warning|critical"}) or rackwatch_scrapes:bmc_system_unhealthy and on (cluster, member) frozen_bmc:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:bmc_system_unhealthy[5m]) and on (cluster) frozen_bmc:rackwatch_scrapes:down
      - record: rackwatch_scrapes:bmc_chassis_fault
        expr: max without (instance, replica, job) (bmc_chassis_fault) or rackwatch_scrapes:bmc_chassis_fault and on (cluster, member) frozen_bmc:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:bmc_chassis_fault[5m]) and on (cluster) frozen_bmc:rackwatch_scrapes:down
      - record: rackwatch_scrapes:bmc_intrusion
        expr: max without (instance, replica, job) (bmc_intrusion) or rackwatch_scrapes:bmc_intrusion and on (cluster, member) frozen_bmc:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:bmc_intrusion[5m]) and on (cluster) frozen_bmc:rackwatch_scrapes:down
      - record: rackwatch_scrapes:bmc_state
        expr: max without (instance, replica, job) (bmc_discrete_state) or rackwatch_scrapes:bmc_state and on (cluster, member) frozen_bmc:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:bmc_state[5m]) and on (cluster) frozen_bmc:rackwatch_scrapes:down
      - record: rackwatch_scrapes:bmc_sensor_state
        expr: max without (instance, replica, job) (bmc_sensor_state) or rackwatch_scrapes:bmc_sensor_state and on (cluster, member) frozen_bmc:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:bmc_sensor_state[5m]) and on (cluster) frozen_bmc:rackwatch_scrapes:down
      - record: rackwatch_scrapes:bmc_log_recent_faults
        expr: max without (instance, replica, job) (bmc_log_recent_faults) or rackwatch_scrapes:bmc_log_recent_faults and on (cluster, member) frozen_bmc:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:bmc_log_recent_faults[5m]) and on (cluster) frozen_bmc:rackwatch_scrapes:down
      - record: rackwatch_scrapes:bmc_finding
        expr: max without (instance, replica, job) (max without (part, state) (rackwatch_finding{state!~"unknown|accepted"})) or rackwatch_scrapes:bmc_finding and on (cluster, member) frozen_bmc:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:bmc_finding[5m]) and on (cluster) frozen_bmc:rackwatch_scrapes:down
      - record: rackwatch_scrapes:bmc_log_entries
        expr: max without (instance, replica, job) (bmc_log_entries) or rackwatch_scrapes:bmc_log_entries and on (cluster, member) frozen_bmc:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:bmc_log_entries[5m]) and on (cluster) frozen_bmc:rackwatch_scrapes:down
      - record: rackwatch_scrapes:bmc_sel_events
        expr: max without (instance, replica, job) (bmc_sel_events_total) or rackwatch_scrapes:bmc_sel_events and on (cluster, member) frozen_bmc:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:bmc_sel_events[5m]) and on (cluster) frozen_bmc:rackwatch_scrapes:down
  - name: ceph-frozen
    rules:
      - record: frozen_ceph:rackwatch_scrapes:lost
        expr: group by (cluster) (last_over_time({__name__=~"rackwatch_(build_info|target_up)"}[5m])) unless on (cluster) {__name__=~"rackwatch_(build_info|target_up)"}
      - record: frozen_ceph:rackwatch_scrapes:down
        expr: max by (cluster) (up{exporter="rackwatch"} or up{job="rackwatch"} or up and on (cluster, job, instance) instance:rackwatch_scrapes:success_ratio2m) == 0 unless on (cluster) (last_over_time(rackwatch_build_info[6m]) or last_over_time(frozen_ceph:rackwatch_scrapes:down[2m30s]))
      - record: rackwatch_scrapes:ceph_quorum_state
        expr: max without (instance, replica, job) (rackwatch_ceph_quorum_state) or rackwatch_scrapes:ceph_quorum_state and on (cluster) frozen_ceph:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:ceph_quorum_state[5m]) and on (cluster) frozen_ceph:rackwatch_scrapes:down
      - record: rackwatch_scrapes:ceph_data_fresh
        expr: max without (instance, replica, job) (rackwatch_ceph_data_fresh) or rackwatch_scrapes:ceph_data_fresh and on (cluster) frozen_ceph:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:ceph_data_fresh[5m]) and on (cluster) frozen_ceph:rackwatch_scrapes:down
      - record: rackwatch_scrapes:ceph_monitors_reachable
        expr: max without (instance, replica, job) (rackwatch_ceph_mons_reachable) or rackwatch_scrapes:ceph_monitors_reachable and on (cluster) frozen_ceph:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:ceph_monitors_reachable[5m]) and on (cluster) frozen_ceph:rackwatch_scrapes:down
      - record: rackwatch_scrapes:ceph_mons_majority
        expr: max without (instance, replica, job) (rackwatch_ceph_mons_majority) or rackwatch_scrapes:ceph_mons_majority and on (cluster) frozen_ceph:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:ceph_mons_majority[5m]) and on (cluster) frozen_ceph:rackwatch_scrapes:down
      - record: rackwatch_scrapes:ceph_quorum_lost
        expr: max without (state) (rackwatch_scrapes:ceph_quorum_state{state="no"}) == 1 unless on (cluster) rackwatch_scrapes:ceph_data_fresh == 1 or (rackwatch_scrapes:ceph_monitors_reachable < rackwatch_scrapes:ceph_mons_majority) > 0 unless on (cluster) (rackwatch_scrapes:ceph_quorum_state or rackwatch_scrapes:ceph_data_fresh == 1)
      - record: ceph:rackwatch_scrapes:slow
        expr: min by (cluster) (count_over_time(up[5m30s]) and up offset 5m and on (cluster, job, instance) {__name__=~"rackwatch_(build_info|target_up)"}) < 5
      - record: rackwatch_scrapes:ceph_outage_effect
        expr: max without (instance, replica, job) (rackwatch_finding_cause_info{cause_check="ClusterSilent"}) or rackwatch_scrapes:ceph_outage_effect and on (cluster) frozen_ceph:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:ceph_outage_effect[5m]) and on (cluster) frozen_ceph:rackwatch_scrapes:down
      - record: rackwatch_scrapes:ceph_accepted
        expr: max without (instance, replica, job) (rackwatch_alert_accepted_info) or rackwatch_scrapes:ceph_accepted and on (cluster) frozen_ceph:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:ceph_accepted[5m]) and on (cluster) frozen_ceph:rackwatch_scrapes:down
      - record: rackwatch_scrapes:ceph_mon_in_quorum
        expr: max without (instance, replica, job) (rackwatch_ceph_mon_in_quorum) or rackwatch_scrapes:ceph_mon_in_quorum and on (cluster) frozen_ceph:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:ceph_mon_in_quorum[5m]) and on (cluster) frozen_ceph:rackwatch_scrapes:down
      - record: rackwatch_scrapes:ceph_mon_reachable
        expr: max without (instance, replica, job) (rackwatch_ceph_mon_reachable) or rackwatch_scrapes:ceph_mon_reachable and on (cluster) frozen_ceph:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:ceph_mon_reachable[5m]) and on (cluster) frozen_ceph:rackwatch_scrapes:down
      - record: rackwatch_scrapes:ceph_filesystem_ranks
        expr: max without (instance, replica, job) (rackwatch_ceph_filesystem_ranks) or rackwatch_scrapes:ceph_filesystem_ranks and on (cluster) frozen_ceph:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:ceph_filesystem_ranks[5m]) and on (cluster) frozen_ceph:rackwatch_scrapes:down
      - record: rackwatch_scrapes:ceph_finding
        expr: max without (instance, replica, job) (max without (part, state) (rackwatch_finding{state!~"unknown|accepted"})) or rackwatch_scrapes:ceph_finding and on (cluster) frozen_ceph:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:ceph_finding[5m]) and on (cluster) frozen_ceph:rackwatch_scrapes:down
      - record: rackwatch_scrapes:ceph_health_check_active
        expr: max without (instance, replica, job) (rackwatch_ceph_health_check_active) or rackwatch_scrapes:ceph_health_check_active and on (cluster) frozen_ceph:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:ceph_health_check_active[5m]) and on (cluster) frozen_ceph:rackwatch_scrapes:down
      - record: rackwatch_scrapes:ceph_health_state
        expr: max without (instance, replica, job) (rackwatch_ceph_health_state) or rackwatch_scrapes:ceph_health_state and on (cluster) frozen_ceph:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:ceph_health_state[5m]) and on (cluster) frozen_ceph:rackwatch_scrapes:down
      - record: rackwatch_scrapes:ceph_health_warning
        expr: max without (level) (rackwatch_scrapes:ceph_health_check_active{level="warn", check!~"POOL_FULL|OSD_FULL|MDS_READ_ONLY"}) or max without (level) (rackwatch_scrapes:ceph_health_check_active{level="error", check=~"AUTH_EMERGENCY_CIPHERS.*|AUTH_INSECURE_.*(KEY|TICKETS).*"}) or label_replace(max without (state) (rackwatch_scrapes:ceph_health_state{state="warn"}) unless on (cluster) rackwatch_scrapes:ceph_health_check_active, "check", "HEALTH_WARN", "", "")
      - record: rackwatch_scrapes:ceph_health_warning_before
        expr: max without (alertname, alertstate, component, explained, ruleset, instance, job, maintenance, replica, severity) (ALERTS{alertname="CephHealthWarning", alertstate="firing"}) and on (cluster) (up{exporter="rackwatch"} or up{job="rackwatch"} or up and on (cluster, job, instance) instance:rackwatch_scrapes:success_ratio2m) == 0 unless on (cluster) {__name__=~"rackwatch_(build_info|target_up)"}
      - record: rackwatch_scrapes:ceph_pool_quota_bytes_used
        expr: max without (instance, replica, job) (rackwatch_ceph_pool_stored_bytes / rackwatch_ceph_pool_quota_bytes) or rackwatch_scrapes:ceph_pool_quota_bytes_used and on (cluster) frozen_ceph:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:ceph_pool_quota_bytes_used[5m]) and on (cluster) frozen_ceph:rackwatch_scrapes:down
      - record: rackwatch_scrapes:ceph_pool_quota_objects_used
        expr: max without (instance, replica, job) (rackwatch_ceph_pool_objects / rackwatch_ceph_pool_quota_objects) or rackwatch_scrapes:ceph_pool_quota_objects_used and on (cluster) frozen_ceph:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:ceph_pool_quota_objects_used[5m]) and on (cluster) frozen_ceph:rackwatch_scrapes:down
      - record: rackwatch_scrapes:ceph_writes_refused
        expr: max without (level) (rackwatch_scrapes:ceph_health_check_active{check=~"OSD_FULL|MDS_READ_ONLY"}) == 1 or max without (level) (rackwatch_scrapes:ceph_health_check_active{check="POOL_FULL"}) == 1 unless on (cluster) (rackwatch_scrapes:ceph_health_check_active{check="OSD_FULL"} unless on (cluster) (rackwatch_scrapes:ceph_pool_quota_bytes_used >= 1 or rackwatch_scrapes:ceph_pool_quota_objects_used >= 1))
      - record: rackwatch_scrapes:ceph_operations
        expr: sum by (cluster) (increase(rackwatch_ceph_pool_operations_total[5m]))
      - record: rackwatch_scrapes:ceph_osd_up
        expr: max without (instance, replica, job) (rackwatch_ceph_osd_up) or rackwatch_scrapes:ceph_osd_up and on (cluster) frozen_ceph:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:ceph_osd_up[5m]) and on (cluster) frozen_ceph:rackwatch_scrapes:down
      - record: rackwatch_scrapes:ceph_osd_up_changes30m
        expr: max without (instance, replica, job) (changes(rackwatch_ceph_osd_up[30m]) and rackwatch_ceph_osd_up) or rackwatch_scrapes:ceph_osd_up_changes30m and on (cluster) frozen_ceph:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:ceph_osd_up_changes30m[5m]) and on (cluster) frozen_ceph:rackwatch_scrapes:down
      - record: rackwatch_scrapes:ceph_osd_used_ratio
        expr: max without (instance, replica, job) (rackwatch_ceph_osd_used_ratio) or rackwatch_scrapes:ceph_osd_used_ratio and on (cluster) frozen_ceph:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:ceph_osd_used_ratio[5m]) and on (cluster) frozen_ceph:rackwatch_scrapes:down
      - record: rackwatch_scrapes:ceph_full_ratio
        expr: max without (instance, replica, job) (rackwatch_ceph_full_ratio) or rackwatch_scrapes:ceph_full_ratio and on (cluster) frozen_ceph:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:ceph_full_ratio[5m]) and on (cluster) frozen_ceph:rackwatch_scrapes:down
      - record: rackwatch_scrapes:ceph_daemon_slow_ops
        expr: max without (instance, replica, job) (rackwatch_ceph_daemon_slow_ops) or rackwatch_scrapes:ceph_daemon_slow_ops and on (cluster) frozen_ceph:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:ceph_daemon_slow_ops[5m]) and on (cluster) frozen_ceph:rackwatch_scrapes:down
      - record: rackwatch_scrapes:ceph_objects_unfound
        expr: max without (instance, replica, job) (rackwatch_ceph_objects_unfound) or rackwatch_scrapes:ceph_objects_unfound and on (cluster) frozen_ceph:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:ceph_objects_unfound[5m]) and on (cluster) frozen_ceph:rackwatch_scrapes:down
      - record: rackwatch_scrapes:ceph_pool_pgs
        expr: max without (instance, replica, job) (rackwatch_ceph_pool_pgs) or rackwatch_scrapes:ceph_pool_pgs and on (cluster) frozen_ceph:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:ceph_pool_pgs[5m]) and on (cluster) frozen_ceph:rackwatch_scrapes:down
      - record: rackwatch_scrapes:ceph_pool_pgs_state
        expr: max without (instance, replica, job) (rackwatch_ceph_pool_pgs_state) or rackwatch_scrapes:ceph_pool_pgs_state and on (cluster) frozen_ceph:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:ceph_pool_pgs_state[5m]) and on (cluster) frozen_ceph:rackwatch_scrapes:down
      - record: rackwatch_scrapes:ceph_pgs_inactive
        expr: max without (instance, replica, job) (rackwatch_ceph_pgs - ignoring (state) rackwatch_ceph_pgs_state{state="active"} or rackwatch_ceph_pgs unless ignoring (state) rackwatch_ceph_pgs_state{state="active"}) or rackwatch_scrapes:ceph_pgs_inactive and on (cluster) frozen_ceph:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:ceph_pgs_inactive[5m]) and on (cluster) frozen_ceph:rackwatch_scrapes:down
      - record: rackwatch_scrapes:ceph_pgs_inactive_before
        expr: max by (cluster, pool) (ALERTS{alertname="CephPgsInactive"}) and on (cluster) rackwatch_scrapes:ceph_monitors_reachable unless on (cluster) (rackwatch_scrapes:ceph_pool_pgs_state{state="active"} or rackwatch_scrapes:ceph_data_fresh == 1 unless on (cluster) rackwatch_scrapes:ceph_pgs_inactive > 0)
  - name: dns-frozen
    rules:
      - record: dns:rackwatch_scrapes:lost
        expr: group by (cluster) (last_over_time({__name__=~"rackwatch_(build_info|target_up)"}[5m])) unless on (cluster) {__name__=~"rackwatch_(build_info|target_up)"}
      - record: dns:rackwatch_scrapes:down
        expr: max by (cluster) (up{exporter="rackwatch"} or up{job="rackwatch"} or up and on (cluster, job, instance) instance:rackwatch_scrapes:success_ratio2m) == 0 unless on (cluster) (last_over_time(rackwatch_build_info[6m]) or last_over_time(dns:rackwatch_scrapes:down[2m30s]))
      - record: rackwatch_scrapes:dns_up
        expr: max without (instance, replica, job) (dns_up) or rackwatch_scrapes:dns_up and on (cluster) dns:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:dns_up[5m]) and on (cluster) dns:rackwatch_scrapes:down
      - record: rackwatch_scrapes:dns_finding
        expr: max without (instance, replica, job) (max without (part, state) (rackwatch_finding{state!~"unknown|accepted"})) or rackwatch_scrapes:dns_finding and on (cluster) dns:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:dns_finding[5m]) and on (cluster) dns:rackwatch_scrapes:down
      - record: rackwatch_scrapes:dns_service_down
        expr: max by (cluster, role, name) (rackwatch_scrapes:dns_up{role="anycast"}) == 0 or max by (cluster, role) (rackwatch_scrapes:dns_up{role!="anycast"}) == 0 or max by (cluster, role) (label_replace(rackwatch_scrapes:dns_finding{check="DnsServiceDown", thing=~"dns[.](authoritative|resolver)[.].+"}, "role", "$1", "thing", "dns[.]([a-z]+)[.].+")) - 1
      - record: dns:rackwatch_scrapes:slow
        expr: min by (cluster) (count_over_time(up[5m30s]) and up offset 5m and on (cluster, job, instance) {__name__=~"rackwatch_(build_info|target_up)"}) < 5
      - record: rackwatch_scrapes:dns_outage_effect
        expr: max without (instance, replica, job) (rackwatch_finding_cause_info{cause_check="ClusterSilent"}) or rackwatch_scrapes:dns_outage_effect and on (cluster) dns:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:dns_outage_effect[5m]) and on (cluster) dns:rackwatch_scrapes:down
      - record: rackwatch_scrapes:dns_accepted
        expr: max without (instance, replica, job) (rackwatch_alert_accepted_info) or rackwatch_scrapes:dns_accepted and on (cluster) dns:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:dns_accepted[5m]) and on (cluster) dns:rackwatch_scrapes:down
      - record: rackwatch_scrapes:dns_anycast_server_known_min10m
        expr: max without (instance, replica, job) (min_over_time(dns_anycast_server_known[10m])) or rackwatch_scrapes:dns_anycast_server_known_min10m and on (cluster) dns:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:dns_anycast_server_known_min10m[5m]) and on (cluster) dns:rackwatch_scrapes:down
      - record: rackwatch_scrapes:dns_answer_correct
        expr: max without (instance, replica, job) (dns_answer_correct) or rackwatch_scrapes:dns_answer_correct and on (cluster) dns:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:dns_answer_correct[5m]) and on (cluster) dns:rackwatch_scrapes:down
      - record: rackwatch_scrapes:dns_zone_serial_lag
        expr: max without (instance, replica, job) (dns_zone_serial_lag) or rackwatch_scrapes:dns_zone_serial_lag and on (cluster) dns:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:dns_zone_serial_lag[5m]) and on (cluster) dns:rackwatch_scrapes:down
  - name: frr-frozen
    rules:
      - record: frozen_frr:rackwatch_scrapes:lost
        expr: group by (cluster) (last_over_time({__name__=~"rackwatch_(build_info|target_up)"}[5m])) unless on (cluster) {__name__=~"rackwatch_(build_info|target_up)"}
      - record: frozen_frr:rackwatch_scrapes:down
        expr: max by (cluster) (up{exporter="rackwatch"} or up{job="rackwatch"} or up and on (cluster, job, instance) instance:rackwatch_scrapes:success_ratio2m) == 0 unless on (cluster) (last_over_time(rackwatch_build_info[6m]) or last_over_time(frozen_frr:rackwatch_scrapes:down[2m30s]))
      - record: rackwatch_scrapes:frr_daemon_up
        expr: max without (instance, replica, job) (frr_daemon_up) or rackwatch_scrapes:frr_daemon_up and on (cluster) frozen_frr:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:frr_daemon_up[5m]) and on (cluster) frozen_frr:rackwatch_scrapes:down
      - record: rackwatch_scrapes:frr_daemon_restarts30m
        expr: max without (instance, replica, job, proto, vrid, interface, subinterface) (resets(frr_daemon_up{daemon!="bgpd"}[30m]) and frr_daemon_up or label_replace(resets(frr_vrrp_advertisements_sent_total[30m]) and frr_vrrp_advertisements_sent_total, "daemon", "vrrpd", "", "")) or rackwatch_scrapes:frr_daemon_restarts30m and on (cluster) frozen_frr:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:frr_daemon_restarts30m[5m]) and on (cluster) frozen_frr:rackwatch_scrapes:down
      - record: rackwatch_scrapes:frr_accepted
        expr: max without (instance, replica, job) (rackwatch_alert_accepted_info) or rackwatch_scrapes:frr_accepted and on (cluster) frozen_frr:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:frr_accepted[5m]) and on (cluster) frozen_frr:rackwatch_scrapes:down
      - record: rackwatch_scrapes:frr_bgp_peer_state
        expr: max without (instance, replica, job) (frr_bgp_peer_state) or rackwatch_scrapes:frr_bgp_peer_state and on (cluster) frozen_frr:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:frr_bgp_peer_state[5m]) and on (cluster) frozen_frr:rackwatch_scrapes:down
      - record: rackwatch_scrapes:frr_bgp_peer_info
        expr: max without (instance, replica, job) (frr_bgp_peer_info) or rackwatch_scrapes:frr_bgp_peer_info and on (cluster) frozen_frr:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:frr_bgp_peer_info[5m]) and on (cluster) frozen_frr:rackwatch_scrapes:down
      - record: rackwatch_scrapes:frr_router_up
        expr: max without (instance, replica, job) (label_replace(max without (source) (rackwatch_target_up{source="frr"}), "router", "$1", "target", "(.*)")) or rackwatch_scrapes:frr_router_up and on (cluster) frozen_frr:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:frr_router_up[5m]) and on (cluster) frozen_frr:rackwatch_scrapes:down
      - record: rackwatch_scrapes:frr_transit_up
        expr: (rackwatch_scrapes:frr_bgp_peer_state{safi="unicast"} == bool 1) and on (cluster, router, vrf, local_as, peer, peer_as) rackwatch_scrapes:frr_bgp_peer_info{role="transit"} unless on (cluster, router) rackwatch_scrapes:frr_router_up == 0
      - record: rackwatch_scrapes:frr_transit_lost
        expr: max by (cluster, vrf, afi) (rackwatch_scrapes:frr_transit_up) == 0
      - record: frr:rackwatch_scrapes:slow
        expr: min by (cluster) (count_over_time(up[5m30s]) and up offset 5m and on (cluster, job, instance) {__name__=~"rackwatch_(build_info|target_up)"}) < 5
      - record: rackwatch_scrapes:frr_absent
        expr: max without (instance, replica, job) (topk by (cluster, router, vrf, peer) (1, rackwatch_absence_info{peer!=""} or on (cluster, router, vrf, peer) last_over_time(rackwatch_absence_info{peer!=""}[1h]))) or rackwatch_scrapes:frr_absent and on (cluster) frozen_frr:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:frr_absent[5m]) and on (cluster) frozen_frr:rackwatch_scrapes:down
      - record: rackwatch_scrapes:frr_bgp_peer_dropped_increase30m
        expr: max without (instance, replica, job) (increase(frr_bgp_peer_dropped_total[30m]) and frr_bgp_peer_dropped_total) or rackwatch_scrapes:frr_bgp_peer_dropped_increase30m and on (cluster) frozen_frr:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:frr_bgp_peer_dropped_increase30m[5m]) and on (cluster) frozen_frr:rackwatch_scrapes:down
      - record: rackwatch_scrapes:frr_finding
        expr: max without (instance, replica, job) (max without (part, state) (rackwatch_finding{state!~"unknown|accepted"})) or rackwatch_scrapes:frr_finding and on (cluster) frozen_frr:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:frr_finding[5m]) and on (cluster) frozen_frr:rackwatch_scrapes:down
      - record: rackwatch_scrapes:frr_bgp_peer_prefix_limit_hit
        expr: max without (instance, replica, job) (frr_bgp_peer_prefix_limit_hit) or rackwatch_scrapes:frr_bgp_peer_prefix_limit_hit and on (cluster) frozen_frr:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:frr_bgp_peer_prefix_limit_hit[5m]) and on (cluster) frozen_frr:rackwatch_scrapes:down
      - record: rackwatch_scrapes:frr_bfd_peer_state
        expr: max without (instance, replica, job) (frr_bfd_peer_state) or rackwatch_scrapes:frr_bfd_peer_state and on (cluster) frozen_frr:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:frr_bfd_peer_state[5m]) and on (cluster) frozen_frr:rackwatch_scrapes:down
      - record: rackwatch_scrapes:frr_bfd_peer_admin_down
        expr: max without (instance, replica, job) (frr_bfd_peer_admin_down) or rackwatch_scrapes:frr_bfd_peer_admin_down and on (cluster) frozen_frr:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:frr_bfd_peer_admin_down[5m]) and on (cluster) frozen_frr:rackwatch_scrapes:down
      - record: rackwatch_scrapes:frr_bfd_peer_session_down_increase30m
        expr: max without (instance, replica, job) (increase(frr_bfd_peer_session_down_total[30m]) and frr_bfd_peer_session_down_total) or rackwatch_scrapes:frr_bfd_peer_session_down_increase30m and on (cluster) frozen_frr:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:frr_bfd_peer_session_down_increase30m[5m]) and on (cluster) frozen_frr:rackwatch_scrapes:down
      - record: rackwatch_scrapes:frr_vrrp_masters
        expr: max without (instance, replica, job) (frr_vrrp_masters) or rackwatch_scrapes:frr_vrrp_masters and on (cluster) frozen_frr:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:frr_vrrp_masters[5m]) and on (cluster) frozen_frr:rackwatch_scrapes:down
      - record: rackwatch_scrapes:frr_vrrp_masters_wrong
        expr: rackwatch_scrapes:frr_vrrp_masters != 1
      - record: rackwatch_scrapes:frr_vrrp_state_transitions_increase30m
        expr: max without (instance, replica, job) (increase(frr_vrrp_state_transitions_total[30m]) and frr_vrrp_state_transitions_total) or rackwatch_scrapes:frr_vrrp_state_transitions_increase30m and on (cluster) frozen_frr:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:frr_vrrp_state_transitions_increase30m[5m]) and on (cluster) frozen_frr:rackwatch_scrapes:down
  - name: haproxy-frozen
    rules:
      - record: frozen_haproxy:rackwatch_scrapes:lost
        expr: group by (cluster) (last_over_time({__name__=~"rackwatch_(build_info|target_up)"}[5m])) unless on (cluster) {__name__=~"rackwatch_(build_info|target_up)"}
      - record: frozen_haproxy:rackwatch_scrapes:down
        expr: max by (cluster) (up{exporter="rackwatch"} or up{job="rackwatch"} or up and on (cluster, job, instance) instance:rackwatch_scrapes:success_ratio2m) == 0 unless on (cluster) (last_over_time(rackwatch_build_info[6m]) or last_over_time(frozen_haproxy:rackwatch_scrapes:down[2m30s]))
      - record: rackwatch_scrapes:haproxy_up
        expr: max without (instance, replica, job) (haproxy_up) or rackwatch_scrapes:haproxy_up and on (cluster) frozen_haproxy:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:haproxy_up[5m]) and on (cluster) frozen_haproxy:rackwatch_scrapes:down
      - record: rackwatch_scrapes:haproxy_finding
        expr: max without (instance, replica, job) (max without (part, state) (rackwatch_finding{state!~"unknown|accepted"})) or rackwatch_scrapes:haproxy_finding and on (cluster) frozen_haproxy:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:haproxy_finding[5m]) and on (cluster) frozen_haproxy:rackwatch_scrapes:down
      - record: rackwatch_scrapes:haproxy_frontend_current_sessions
        expr: max without (instance, replica, job) (haproxy_frontend_current_sessions) or rackwatch_scrapes:haproxy_frontend_current_sessions and on (cluster) frozen_haproxy:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:haproxy_frontend_current_sessions[5m]) and on (cluster) frozen_haproxy:rackwatch_scrapes:down
      - record: rackwatch_scrapes:haproxy_frontend_limit_sessions
        expr: max without (instance, replica, job) (haproxy_frontend_limit_sessions) or rackwatch_scrapes:haproxy_frontend_limit_sessions and on (cluster) frozen_haproxy:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:haproxy_frontend_limit_sessions[5m]) and on (cluster) frozen_haproxy:rackwatch_scrapes:down
      - record: rackwatch_scrapes:haproxy_process_current_connections
        expr: max without (instance, replica, job) (haproxy_process_current_connections) or rackwatch_scrapes:haproxy_process_current_connections and on (cluster) frozen_haproxy:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:haproxy_process_current_connections[5m]) and on (cluster) frozen_haproxy:rackwatch_scrapes:down
      - record: rackwatch_scrapes:haproxy_process_max_connections
        expr: max without (instance, replica, job) (haproxy_process_max_connections) or rackwatch_scrapes:haproxy_process_max_connections and on (cluster) frozen_haproxy:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:haproxy_process_max_connections[5m]) and on (cluster) frozen_haproxy:rackwatch_scrapes:down
      - record: rackwatch_scrapes:haproxy_failed_reloads
        expr: max without (instance, replica, job) (haproxy_failed_reloads) or rackwatch_scrapes:haproxy_failed_reloads and on (cluster) frozen_haproxy:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:haproxy_failed_reloads[5m]) and on (cluster) frozen_haproxy:rackwatch_scrapes:down
      - record: rackwatch_scrapes:haproxy_backend_status
        expr: max without (instance, replica, job) (haproxy_backend_status) or rackwatch_scrapes:haproxy_backend_status and on (cluster) frozen_haproxy:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:haproxy_backend_status[5m]) and on (cluster) frozen_haproxy:rackwatch_scrapes:down
      - record: rackwatch_scrapes:haproxy_backend_lost
        expr: max without (instance, replica, job) (max without (part, state) (rackwatch_finding{check="HaproxyNoServers", state="broken"})) or rackwatch_scrapes:haproxy_backend_lost and on (cluster) frozen_haproxy:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:haproxy_backend_lost[5m]) and on (cluster) frozen_haproxy:rackwatch_scrapes:down
      - record: rackwatch_scrapes:backend_servers_down
        expr: max without (instance, replica, job) (rackwatch_backend_servers_down) or rackwatch_scrapes:backend_servers_down and on (cluster) frozen_haproxy:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:backend_servers_down[5m]) and on (cluster) frozen_haproxy:rackwatch_scrapes:down
      - record: rackwatch_scrapes:haproxy_backend_agg_server_status
        expr: max without (instance, replica, job) (haproxy_backend_agg_server_status) or rackwatch_scrapes:haproxy_backend_agg_server_status and on (cluster) frozen_haproxy:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:haproxy_backend_agg_server_status[5m]) and on (cluster) frozen_haproxy:rackwatch_scrapes:down
  - name: hosts-frozen
    rules:
      - record: frozen_hosts:rackwatch_scrapes:lost
        expr: group by (cluster) (last_over_time({__name__=~"rackwatch_(build_info|target_up)"}[5m])) unless on (cluster) {__name__=~"rackwatch_(build_info|target_up)"}
      - record: frozen_hosts:rackwatch_scrapes:down
        expr: max by (cluster) (up{exporter="rackwatch"} or up{job="rackwatch"} or up and on (cluster, job, instance) instance:rackwatch_scrapes:success_ratio2m) == 0 unless on (cluster) (last_over_time(rackwatch_build_info[6m]) or last_over_time(frozen_hosts:rackwatch_scrapes:down[2m30s]))
      - record: rackwatch_scrapes:hosts_finding
        expr: max without (instance, replica, job) (max without (part, state) (rackwatch_finding{state!~"unknown|accepted"})) or rackwatch_scrapes:hosts_finding and on (cluster) frozen_hosts:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:hosts_finding[5m]) and on (cluster) frozen_hosts:rackwatch_scrapes:down
  - name: insights-frozen
    rules:
      - record: frozen_insights:rackwatch_scrapes:lost
        expr: group by (cluster) (last_over_time({__name__=~"rackwatch_(build_info|target_up)"}[5m])) unless on (cluster) {__name__=~"rackwatch_(build_info|target_up)"}
      - record: frozen_insights:rackwatch_scrapes:down
        expr: max by (cluster) (up{exporter="rackwatch"} or up{job="rackwatch"} or up and on (cluster, job, instance) instance:rackwatch_scrapes:success_ratio2m) == 0 unless on (cluster) (last_over_time(rackwatch_build_info[6m]) or last_over_time(frozen_insights:rackwatch_scrapes:down[2m30s]))
      - record: rackwatch_scrapes:insights_finding
        expr: max without (instance, replica, job) (max without (part, state) (rackwatch_finding{state!~"unknown|accepted"})) or rackwatch_scrapes:insights_finding and on (cluster) frozen_insights:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:insights_finding[5m]) and on (cluster) frozen_insights:rackwatch_scrapes:down
      - record: rackwatch_scrapes:route_missing
        expr: max without (instance, replica, job) (rackwatch_route_missing) or rackwatch_scrapes:route_missing and on (cluster) frozen_insights:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:route_missing[5m]) and on (cluster) frozen_insights:rackwatch_scrapes:down
      - record: rackwatch_scrapes:route_received
        expr: max without (instance, replica, job) (rackwatch_route_received) or rackwatch_scrapes:route_received and on (cluster) frozen_insights:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:route_received[5m]) and on (cluster) frozen_insights:rackwatch_scrapes:down
      - record: rackwatch_scrapes:route_unexpected
        expr: max without (instance, replica, job) (rackwatch_route_unexpected) or rackwatch_scrapes:route_unexpected and on (cluster) frozen_insights:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:route_unexpected[5m]) and on (cluster) frozen_insights:rackwatch_scrapes:down
      - record: rackwatch_scrapes:redundancy_faults_tolerated
        expr: max without (instance, replica, job) (max without (component) (label_replace(rackwatch_redundancy_faults_tolerated, "part", "$1", "component", "(.*)"))) or rackwatch_scrapes:redundancy_faults_tolerated and on (cluster) frozen_insights:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:redundancy_faults_tolerated[5m]) and on (cluster) frozen_insights:rackwatch_scrapes:down
      - record: rackwatch_scrapes:redundancy_designed
        expr: max without (instance, replica, job) (max without (component) (label_replace(rackwatch_redundancy_expected - rackwatch_redundancy_minimum, "part", "$1", "component", "(.*)"))) or rackwatch_scrapes:redundancy_designed and on (cluster) frozen_insights:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:redundancy_designed[5m]) and on (cluster) frozen_insights:rackwatch_scrapes:down
  - name: lxd-frozen
    rules:
      - record: frozen_lxd:rackwatch_scrapes:lost
        expr: group by (cluster) (last_over_time({__name__=~"rackwatch_(build_info|target_up)"}[5m])) unless on (cluster) {__name__=~"rackwatch_(build_info|target_up)"}
      - record: frozen_lxd:rackwatch_scrapes:down
        expr: max by (cluster) (up{exporter="rackwatch"} or up{job="rackwatch"} or up and on (cluster, job, instance) instance:rackwatch_scrapes:success_ratio2m) == 0 unless on (cluster) (last_over_time(rackwatch_build_info[6m]) or last_over_time(frozen_lxd:rackwatch_scrapes:down[2m30s]))
      - record: rackwatch_scrapes:member_status
        expr: max without (instance, replica, job) ({__name__=~"(lxd|incus)_cluster_member_status"}) or rackwatch_scrapes:member_status and on (cluster) frozen_lxd:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:member_status[5m]) and on (cluster) frozen_lxd:rackwatch_scrapes:down
      - record: rackwatch_scrapes:member_offline
        expr: max without (status) (rackwatch_scrapes:member_status{status="offline"}) == 1
      - record: lxd:rackwatch_scrapes:slow
        expr: min by (cluster) (count_over_time(up[5m30s]) and up offset 5m and on (cluster, job, instance) {__name__=~"rackwatch_(build_info|target_up)"}) < 5
      - record: rackwatch_scrapes:member_healed_while_powered
        expr: max without (instance, replica, job) (rackwatch_member_healed_while_powered) or rackwatch_scrapes:member_healed_while_powered and on (cluster) frozen_lxd:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:member_healed_while_powered[5m]) and on (cluster) frozen_lxd:rackwatch_scrapes:down
      - record: rackwatch_scrapes:member_healed
        expr: max without (instance, replica, job) (rackwatch_member_healed) or rackwatch_scrapes:member_healed and on (cluster) frozen_lxd:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:member_healed[5m]) and on (cluster) frozen_lxd:rackwatch_scrapes:down
      - record: rackwatch_scrapes:member_reachable
        expr: max without (instance, replica, job) (rackwatch_member_reachable) or rackwatch_scrapes:member_reachable and on (cluster) frozen_lxd:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:member_reachable[5m]) and on (cluster) frozen_lxd:rackwatch_scrapes:down
      - record: rackwatch_scrapes:member_failed
        expr: rackwatch_scrapes:member_offline or rackwatch_scrapes:member_healed == 1
      - record: rackwatch_scrapes:spare_needed
        expr: max without (instance, replica, job) (rackwatch_redundancy_expected{component!~"psu|fan|bond_leg|mesh_link"} - rackwatch_redundancy_current > 1 and rackwatch_redundancy_faults_tolerated < 1) or rackwatch_scrapes:spare_needed and on (cluster) frozen_lxd:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:spare_needed[5m]) and on (cluster) frozen_lxd:rackwatch_scrapes:down
      - record: rackwatch_scrapes:storage_pool_up
        expr: max without (instance, replica, job) ({__name__=~"(lxd|incus)_storage_pool_up"}) or rackwatch_scrapes:storage_pool_up and on (cluster) frozen_lxd:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:storage_pool_up[5m]) and on (cluster) frozen_lxd:rackwatch_scrapes:down
      - record: rackwatch_scrapes:local_pool_used_ratio
        expr: max without (instance, replica, job) ({__name__=~"(lxd|incus)_storage_pool_used_bytes", driver!~"ceph.*"} / {__name__=~"(lxd|incus)_storage_pool_size_bytes", driver!~"ceph.*"}) or rackwatch_scrapes:local_pool_used_ratio and on (cluster) frozen_lxd:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:local_pool_used_ratio[5m]) and on (cluster) frozen_lxd:rackwatch_scrapes:down
      - record: rackwatch_scrapes:local_pool_inodes_used_ratio
        expr: max without (instance, replica, job) ({__name__=~"(lxd|incus)_storage_pool_inodes_used", driver!~"ceph.*"} / ({__name__=~"(lxd|incus)_storage_pool_inodes", driver!~"ceph.*"} > 0)) or rackwatch_scrapes:local_pool_inodes_used_ratio and on (cluster) frozen_lxd:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:local_pool_inodes_used_ratio[5m]) and on (cluster) frozen_lxd:rackwatch_scrapes:down
      - record: rackwatch_scrapes:instance_failed
        expr: max without (instance, replica, job) (rackwatch_instance_failed) or rackwatch_scrapes:instance_failed and on (cluster) frozen_lxd:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:instance_failed[5m]) and on (cluster) frozen_lxd:rackwatch_scrapes:down
      - record: rackwatch_scrapes:instance_down
        expr: max without (instance, replica, job) (rackwatch_instance_down) or rackwatch_scrapes:instance_down and on (cluster) frozen_lxd:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:instance_down[5m]) and on (cluster) frozen_lxd:rackwatch_scrapes:down
      - record: rackwatch_scrapes:instance_displaced
        expr: max without (instance, replica, job) (rackwatch_instance_displaced) or rackwatch_scrapes:instance_displaced and on (cluster) frozen_lxd:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:instance_displaced[5m]) and on (cluster) frozen_lxd:rackwatch_scrapes:down
      - record: rackwatch_scrapes:lxd_finding
        expr: max without (instance, replica, job) (max without (part, state) (rackwatch_finding{state!~"unknown|accepted"})) or rackwatch_scrapes:lxd_finding and on (cluster) frozen_lxd:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:lxd_finding[5m]) and on (cluster) frozen_lxd:rackwatch_scrapes:down
      - record: rackwatch_scrapes:instance_ended_by_itself
        expr: max without (instance, replica, job) (rackwatch_instance_ended_by_itself) or rackwatch_scrapes:instance_ended_by_itself and on (cluster) frozen_lxd:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:instance_ended_by_itself[5m]) and on (cluster) frozen_lxd:rackwatch_scrapes:down
      - record: rackwatch_scrapes:instance_out_of_memory
        expr: max without (instance, replica, job) ((increase(lxd_memory_OOM_kills_total{type!="virtual-machine"}[15m]) or increase((lxd_memory_OOM_kills_total{type="virtual-machine"} unless lxd_procs_total{type="virtual-machine"} == 0)[15m:30s]) or increase(incus_memory_OOM_kills_total{type!="virtual-machine"}[15m]) or increase((incus_memory_OOM_kills_total{type="virtual-machine"} unless incus_procs_total{type="virtual-machine"} == 0)[15m:30s])) and {__name__=~"(lxd|incus)_memory_OOM_kills_total", member!=""}) or rackwatch_scrapes:instance_out_of_memory and on (cluster) frozen_lxd:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:instance_out_of_memory[5m]) and on (cluster) frozen_lxd:rackwatch_scrapes:down
      - record: rackwatch_scrapes:member_memory_used_ratio
        expr: max without (instance, replica, job) ({__name__=~"(lxd|incus)_cluster_member_memory_used_bytes"} / {__name__=~"(lxd|incus)_cluster_member_memory_total_bytes"}) or rackwatch_scrapes:member_memory_used_ratio and on (cluster) frozen_lxd:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:member_memory_used_ratio[5m]) and on (cluster) frozen_lxd:rackwatch_scrapes:down
      - record: rackwatch_scrapes:member_clock_offset_seconds
        expr: max without (instance, replica, job) ({__name__=~"(lxd|incus)_cluster_member_clock_offset_seconds"}) or rackwatch_scrapes:member_clock_offset_seconds and on (cluster) frozen_lxd:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:member_clock_offset_seconds[5m]) and on (cluster) frozen_lxd:rackwatch_scrapes:down
      - record: rackwatch_scrapes:certificate_expiry_timestamp_seconds
        expr: max without (instance, replica, job) ({__name__=~"(lxd|incus|ovn|ceph|bmc|rackwatch)_certificate_expiry_timestamp_seconds"}) or rackwatch_scrapes:certificate_expiry_timestamp_seconds and on (cluster) frozen_lxd:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:certificate_expiry_timestamp_seconds[5m]) and on (cluster) frozen_lxd:rackwatch_scrapes:down
      - record: rackwatch_scrapes:ovn_certificate_renewal_due_timestamp_seconds
        expr: max without (instance, replica, job) (ovn_certificate_renewal_due_timestamp_seconds) or rackwatch_scrapes:ovn_certificate_renewal_due_timestamp_seconds and on (cluster) frozen_lxd:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:ovn_certificate_renewal_due_timestamp_seconds[5m]) and on (cluster) frozen_lxd:rackwatch_scrapes:down
      - record: rackwatch_scrapes:member_certificate_expiry_timestamp_seconds
        expr: max without (instance, replica, job) ({__name__=~"(lxd|incus|ovn|rackwatch)_certificate_expiry_timestamp_seconds"}) or rackwatch_scrapes:member_certificate_expiry_timestamp_seconds and on (cluster) frozen_lxd:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:member_certificate_expiry_timestamp_seconds[5m]) and on (cluster) frozen_lxd:rackwatch_scrapes:down
      - record: rackwatch_scrapes:operations_oldest_start_timestamp_seconds
        expr: max without (instance, replica, job) ({__name__=~"(lxd|incus)_operations_oldest_start_timestamp_seconds"}) or rackwatch_scrapes:operations_oldest_start_timestamp_seconds and on (cluster) frozen_lxd:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:operations_oldest_start_timestamp_seconds[5m]) and on (cluster) frozen_lxd:rackwatch_scrapes:down
      - record: rackwatch_scrapes:warnings
        expr: max without (instance, replica, job) ({__name__=~"(lxd|incus)_warnings"}) or rackwatch_scrapes:warnings and on (cluster) frozen_lxd:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:warnings[5m]) and on (cluster) frozen_lxd:rackwatch_scrapes:down
      - record: rackwatch_scrapes:project_images_auto_updated_timestamp_seconds
        expr: max without (instance, replica, job) ({__name__=~"(lxd|incus)_project_images_auto_updated_timestamp_seconds"}) or rackwatch_scrapes:project_images_auto_updated_timestamp_seconds and on (cluster) frozen_lxd:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:project_images_auto_updated_timestamp_seconds[5m]) and on (cluster) frozen_lxd:rackwatch_scrapes:down
      - record: rackwatch_scrapes:project_used_ratio
        expr: max without (instance, replica, job) ({__name__=~"(lxd|incus)_project_usage"} / ({__name__=~"(lxd|incus)_project_limit"} > 0)) or rackwatch_scrapes:project_used_ratio and on (cluster) frozen_lxd:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:project_used_ratio[5m]) and on (cluster) frozen_lxd:rackwatch_scrapes:down
      - record: rackwatch_scrapes:snapshot_deadline_timestamp_seconds
        expr: max without (instance, replica, job) ({__name__=~"(lxd|incus)_(instance|volume)_snapshot_deadline_timestamp_seconds"}) or rackwatch_scrapes:snapshot_deadline_timestamp_seconds and on (cluster) frozen_lxd:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:snapshot_deadline_timestamp_seconds[5m]) and on (cluster) frozen_lxd:rackwatch_scrapes:down
      - record: rackwatch_scrapes:filesystem_used_ratio
        expr: max without (instance, replica, job) (1 - max without (member) ({__name__=~"(lxd|incus)_filesystem_avail_bytes", fstype!~"squashfs|0x73717368|iso9660|0x9660|udf|0x15013346|erofs|0x-1f0a1e1e|cramfs|0x28cd3d45|romfs|0x7275|overlay|0x794c7630|ramfs|0x-7a7ba70a|hugetlbfs|0x-6a7ba70a|efivarfs|0x-21a17e1c|tmpfs|devtmpfs|CDFS|UDF|cd9660|devfs|fdescfs|procfs|linprocfs|linsysfs|mqueuefs|autofs|nullfs|tarfs", device!~"snapfuse|squashfuse.*|erofsfuse|fuseiso|.*[.](AppImage|snap|squashfs|iso)"}) / (max without (member) ({__name__=~"(lxd|incus)_filesystem_size_bytes"}) > 0) unless max without (member) ({__name__=~"(lxd|incus)_filesystem_size_bytes", device!=""}) == ignoring (device, mountpoint) group_left max without (member, device, mountpoint) ({__name__=~"(lxd|incus)_filesystem_size_bytes", device=""})) or rackwatch_scrapes:filesystem_used_ratio and on (cluster) frozen_lxd:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:filesystem_used_ratio[5m]) and on (cluster) frozen_lxd:rackwatch_scrapes:down
      - record: rackwatch_scrapes:instance_disk_used_ratio
        expr: max without (instance, replica, job) ({__name__=~"(lxd|incus)_instance_disk_usage_bytes"} / ({__name__=~"(lxd|incus)_instance_disk_size_bytes"} > 0)) or rackwatch_scrapes:instance_disk_used_ratio and on (cluster) frozen_lxd:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:instance_disk_used_ratio[5m]) and on (cluster) frozen_lxd:rackwatch_scrapes:down
      - record: rackwatch_scrapes:instance_info
        expr: max without (instance, replica, job) ({__name__=~"(lxd|incus)_instance_info"}) or rackwatch_scrapes:instance_info and on (cluster) frozen_lxd:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:instance_info[5m]) and on (cluster) frozen_lxd:rackwatch_scrapes:down
      - record: rackwatch_scrapes:network_up
        expr: max without (instance, replica, job) ({__name__=~"(lxd|incus)_network_(up|member_up)"}) or rackwatch_scrapes:network_up and on (cluster) frozen_lxd:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:network_up[5m]) and on (cluster) frozen_lxd:rackwatch_scrapes:down
      - record: rackwatch_scrapes:network_addresses_free_ratio
        expr: max without (instance, replica, job) (ovn_network_addresses_free / (ovn_network_addresses > 8) or rackwatch_bridge_addresses_free / (rackwatch_bridge_addresses > 8)) or rackwatch_scrapes:network_addresses_free_ratio and on (cluster) frozen_lxd:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:network_addresses_free_ratio[5m]) and on (cluster) frozen_lxd:rackwatch_scrapes:down
      - record: rackwatch_scrapes:network_peer_state
        expr: max without (instance, replica, job) ({__name__=~"(lxd|incus)_network_peer_state"}) or rackwatch_scrapes:network_peer_state and on (cluster) frozen_lxd:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:network_peer_state[5m]) and on (cluster) frozen_lxd:rackwatch_scrapes:down
      - record: rackwatch_scrapes:link_up
        expr: max without (instance, replica, job) ({__name__=~"(lxd|incus|rackwatch)_link_up"}) or rackwatch_scrapes:link_up and on (cluster) frozen_lxd:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:link_up[5m]) and on (cluster) frozen_lxd:rackwatch_scrapes:down
      - record: rackwatch_scrapes:lxd_absent
        expr: max without (instance, replica, job) (topk by (cluster, member, device) (1, rackwatch_absence_info{device!=""} or on (cluster, member, device) last_over_time(rackwatch_absence_info{device!=""}[1h]))) or rackwatch_scrapes:lxd_absent and on (cluster) frozen_lxd:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:lxd_absent[5m]) and on (cluster) frozen_lxd:rackwatch_scrapes:down
      - record: rackwatch_scrapes:link_bond_legs_lost
        expr: max without (instance, replica, job) ({__name__=~"(lxd|incus)_link_bond_legs"}) - min without (instance, replica, job) ({__name__=~"(lxd|incus|rackwatch)_link_bond_legs_up"}) or rackwatch_scrapes:link_bond_legs_lost and on (cluster) frozen_lxd:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:link_bond_legs_lost[5m]) and on (cluster) frozen_lxd:rackwatch_scrapes:down
      - record: role:lxd_link_receive_bytes:rate5m
        expr: role:link_receive_bytes:rate5m
      - record: role:lxd_link_transmit_bytes:rate5m
        expr: role:link_transmit_bytes:rate5m
      - record: project:lxd_network_receive_bytes:rate5m
        expr: project:network_receive_bytes:rate5m
      - record: project:lxd_network_transmit_bytes:rate5m
        expr: project:network_transmit_bytes:rate5m
      - record: member_device:lxd_link_utilization:ratio5m
        expr: member_device:link_utilization:ratio5m
  - name: nsd-frozen
    rules:
      - record: frozen_nsd:rackwatch_scrapes:lost
        expr: group by (cluster) (last_over_time({__name__=~"rackwatch_(build_info|target_up)"}[5m])) unless on (cluster) {__name__=~"rackwatch_(build_info|target_up)"}
      - record: frozen_nsd:rackwatch_scrapes:down
        expr: max by (cluster) (up{exporter="rackwatch"} or up{job="rackwatch"} or up and on (cluster, job, instance) instance:rackwatch_scrapes:success_ratio2m) == 0 unless on (cluster) (last_over_time(rackwatch_build_info[6m]) or last_over_time(frozen_nsd:rackwatch_scrapes:down[2m30s]))
      - record: rackwatch_scrapes:nsd_up
        expr: max without (instance, replica, job) (nsd_up) or rackwatch_scrapes:nsd_up and on (cluster) frozen_nsd:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:nsd_up[5m]) and on (cluster) frozen_nsd:rackwatch_scrapes:down
      - record: rackwatch_scrapes:nsd_finding
        expr: max without (instance, replica, job) (max without (part, state) (rackwatch_finding{state!~"unknown|accepted"})) or rackwatch_scrapes:nsd_finding and on (cluster) frozen_nsd:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:nsd_finding[5m]) and on (cluster) frozen_nsd:rackwatch_scrapes:down
  - name: ovn-frozen
    rules:
      - record: frozen_ovn:rackwatch_scrapes:lost
        expr: group by (cluster) (last_over_time({__name__=~"rackwatch_(build_info|target_up)"}[5m])) unless on (cluster) {__name__=~"rackwatch_(build_info|target_up)"}
      - record: frozen_ovn:rackwatch_scrapes:down
        expr: max by (cluster) (up{exporter="rackwatch"} or up{job="rackwatch"} or up and on (cluster, job, instance) instance:rackwatch_scrapes:success_ratio2m) == 0 unless on (cluster) (last_over_time(rackwatch_build_info[6m]) or last_over_time(frozen_ovn:rackwatch_scrapes:down[2m30s]))
      - record: rackwatch_scrapes:ovn_gateway_unbound
        expr: max without (instance, replica, job) (ovn_gateway_unbound) or rackwatch_scrapes:ovn_gateway_unbound and on (cluster) frozen_ovn:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:ovn_gateway_unbound[5m]) and on (cluster) frozen_ovn:rackwatch_scrapes:down
      - record: rackwatch_scrapes:ovn_finding
        expr: max without (instance, replica, job) (max without (part, state) (rackwatch_finding{state!~"unknown|accepted"})) or rackwatch_scrapes:ovn_finding and on (cluster) frozen_ovn:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:ovn_finding[5m]) and on (cluster) frozen_ovn:rackwatch_scrapes:down
      - record: rackwatch_scrapes:ovn_port_location_mismatch
        expr: max without (instance, replica, job) (ovn_port_location_mismatch) or rackwatch_scrapes:ovn_port_location_mismatch and on (cluster) frozen_ovn:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:ovn_port_location_mismatch[5m]) and on (cluster) frozen_ovn:rackwatch_scrapes:down
      - record: rackwatch_scrapes:ovn_port_up
        expr: max without (instance, replica, job) (ovn_port_up) or rackwatch_scrapes:ovn_port_up and on (cluster) frozen_ovn:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:ovn_port_up[5m]) and on (cluster) frozen_ovn:rackwatch_scrapes:down
      - record: rackwatch_scrapes:ovn_running_instance
        expr: max without (instance, replica, job) ({__name__=~"(lxd|incus)_instance_state", state="running"}) or rackwatch_scrapes:ovn_running_instance and on (cluster) frozen_ovn:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:ovn_running_instance[5m]) and on (cluster) frozen_ovn:rackwatch_scrapes:down
      - record: rackwatch_scrapes:ovn_db_up
        expr: max without (instance, replica, job) (ovn_db_up) or rackwatch_scrapes:ovn_db_up and on (cluster) frozen_ovn:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:ovn_db_up[5m]) and on (cluster) frozen_ovn:rackwatch_scrapes:down
      - record: rackwatch_scrapes:ovn_absent_server
        expr: max without (instance, replica, job) (topk by (cluster, server) (1, rackwatch_absence_info{server!=""} or on (cluster, server) last_over_time(rackwatch_absence_info{server!=""}[1h]))) or rackwatch_scrapes:ovn_absent_server and on (cluster) frozen_ovn:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:ovn_absent_server[5m]) and on (cluster) frozen_ovn:rackwatch_scrapes:down
      - record: rackwatch_scrapes:ovn_db_connected
        expr: max without (instance, replica, job) (ovn_db_connected) or rackwatch_scrapes:ovn_db_connected and on (cluster) frozen_ovn:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:ovn_db_connected[5m]) and on (cluster) frozen_ovn:rackwatch_scrapes:down
      - record: rackwatch_scrapes:ovn_db_servers_connected
        expr: max without (instance, replica, job) (ovn_db_servers_connected) or rackwatch_scrapes:ovn_db_servers_connected and on (cluster) frozen_ovn:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:ovn_db_servers_connected[5m]) and on (cluster) frozen_ovn:rackwatch_scrapes:down
      - record: rackwatch_scrapes:ovn_db_servers
        expr: max without (instance, replica, job) (ovn_db_servers) or rackwatch_scrapes:ovn_db_servers and on (cluster) frozen_ovn:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:ovn_db_servers[5m]) and on (cluster) frozen_ovn:rackwatch_scrapes:down
      - record: rackwatch_scrapes:ovn_db_no_quorum
        expr: rackwatch_scrapes:ovn_db_servers_connected == 0 and rackwatch_scrapes:ovn_db_servers > 0
      - record: ovn:rackwatch_scrapes:slow
        expr: min by (cluster) (count_over_time(up[5m30s]) and up offset 5m and on (cluster, job, instance) {__name__=~"rackwatch_(build_info|target_up)"}) < 5
      - record: rackwatch_scrapes:ovn_outage_effect
        expr: max without (instance, replica, job) (rackwatch_finding_cause_info{cause_check="ClusterSilent"}) or rackwatch_scrapes:ovn_outage_effect and on (cluster) frozen_ovn:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:ovn_outage_effect[5m]) and on (cluster) frozen_ovn:rackwatch_scrapes:down
      - record: rackwatch_scrapes:ovn_db_leader
        expr: max without (instance, replica, job) (ovn_db_leader) or rackwatch_scrapes:ovn_db_leader and on (cluster) frozen_ovn:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:ovn_db_leader[5m]) and on (cluster) frozen_ovn:rackwatch_scrapes:down
      - record: rackwatch_scrapes:ovn_db_no_leader
        expr: max without (server) (rackwatch_scrapes:ovn_db_leader) == 0 and rackwatch_scrapes:ovn_db_servers_connected == 0 and rackwatch_scrapes:ovn_db_servers > 0
      - record: rackwatch_scrapes:ovn_db_info
        expr: max without (instance, replica, job) (ovn_db_info) or rackwatch_scrapes:ovn_db_info and on (cluster) frozen_ovn:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:ovn_db_info[5m]) and on (cluster) frozen_ovn:rackwatch_scrapes:down
      - record: rackwatch_scrapes:ovn_nb_cfg
        expr: max without (instance, replica, job) (ovn_nb_cfg) or rackwatch_scrapes:ovn_nb_cfg and on (cluster) frozen_ovn:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:ovn_nb_cfg[5m]) and on (cluster) frozen_ovn:rackwatch_scrapes:down
      - record: rackwatch_scrapes:ovn_sb_cfg
        expr: max without (instance, replica, job) (ovn_sb_cfg) or rackwatch_scrapes:ovn_sb_cfg and on (cluster) frozen_ovn:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:ovn_sb_cfg[5m]) and on (cluster) frozen_ovn:rackwatch_scrapes:down
      - record: rackwatch_scrapes:ovn_sb_cfg_changes5m
        expr: max without (instance, replica, job) (changes(ovn_sb_cfg[5m]) and ovn_sb_cfg) or rackwatch_scrapes:ovn_sb_cfg_changes5m and on (cluster) frozen_ovn:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:ovn_sb_cfg_changes5m[5m]) and on (cluster) frozen_ovn:rackwatch_scrapes:down
      - record: rackwatch_scrapes:ovn_northd_overdue_changes
        expr: max without (instance, replica, job) (ovn_northd_overdue_changes) or rackwatch_scrapes:ovn_northd_overdue_changes and on (cluster) frozen_ovn:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:ovn_northd_overdue_changes[5m]) and on (cluster) frozen_ovn:rackwatch_scrapes:down
      - record: rackwatch_scrapes:ovn_northd_start_timestamp_seconds_changes15m
        expr: max without (instance, replica, job) (changes(ovn_northd_start_timestamp_seconds[15m]) and ovn_northd_start_timestamp_seconds) or rackwatch_scrapes:ovn_northd_start_timestamp_seconds_changes15m and on (cluster) frozen_ovn:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:ovn_northd_start_timestamp_seconds_changes15m[5m]) and on (cluster) frozen_ovn:rackwatch_scrapes:down
      - record: rackwatch_scrapes:ovn_tunnel_up
        expr: max without (instance, replica, job) (ovn_tunnel_up) or rackwatch_scrapes:ovn_tunnel_up and on (cluster) frozen_ovn:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:ovn_tunnel_up[5m]) and on (cluster) frozen_ovn:rackwatch_scrapes:down
      - record: rackwatch_scrapes:ovn_tunnel_flaps_increase30m
        expr: max without (instance, replica, job) (increase(ovn_tunnel_flaps_total[30m]) and ovn_tunnel_flaps_total) or rackwatch_scrapes:ovn_tunnel_flaps_increase30m and on (cluster) frozen_ovn:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:ovn_tunnel_flaps_increase30m[5m]) and on (cluster) frozen_ovn:rackwatch_scrapes:down
      - record: rackwatch_scrapes:ovn_chassis_nb_cfg_lag
        expr: max without (instance, replica, job) (ovn_chassis_nb_cfg_lag) or rackwatch_scrapes:ovn_chassis_nb_cfg_lag and on (cluster) frozen_ovn:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:ovn_chassis_nb_cfg_lag[5m]) and on (cluster) frozen_ovn:rackwatch_scrapes:down
      - record: rackwatch_scrapes:ovn_chassis_nb_cfg_lag_delta5m
        expr: max without (instance, replica, job) (delta(ovn_chassis_nb_cfg_lag[5m]) and ovn_chassis_nb_cfg_lag) or rackwatch_scrapes:ovn_chassis_nb_cfg_lag_delta5m and on (cluster) frozen_ovn:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:ovn_chassis_nb_cfg_lag_delta5m[5m]) and on (cluster) frozen_ovn:rackwatch_scrapes:down
      - record: rackwatch_scrapes:ovn_chassis_nb_cfg_timestamp_seconds_changes5m
        expr: max without (instance, replica, job) (changes(ovn_chassis_nb_cfg_timestamp_seconds[5m]) and ovn_chassis_nb_cfg_timestamp_seconds) or rackwatch_scrapes:ovn_chassis_nb_cfg_timestamp_seconds_changes5m and on (cluster) frozen_ovn:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:ovn_chassis_nb_cfg_timestamp_seconds_changes5m[5m]) and on (cluster) frozen_ovn:rackwatch_scrapes:down
      - record: rackwatch_scrapes:ovn_controller_overdue_ports
        expr: max without (instance, replica, job) (ovn_controller_overdue_ports) or rackwatch_scrapes:ovn_controller_overdue_ports and on (cluster) frozen_ovn:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:ovn_controller_overdue_ports[5m]) and on (cluster) frozen_ovn:rackwatch_scrapes:down
      - record: rackwatch_scrapes:ovn_vswitch_connections_ratio
        expr: max without (instance, replica, job) (ovn_vswitch_connections / (ovn_vswitch_connections_limit > 0)) or rackwatch_scrapes:ovn_vswitch_connections_ratio and on (cluster) frozen_ovn:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:ovn_vswitch_connections_ratio[5m]) and on (cluster) frozen_ovn:rackwatch_scrapes:down
      - record: rackwatch_scrapes:ovn_load_balancer_backends_online
        expr: max without (instance, replica, job) (ovn_load_balancer_backends_online) or rackwatch_scrapes:ovn_load_balancer_backends_online and on (cluster) frozen_ovn:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:ovn_load_balancer_backends_online[5m]) and on (cluster) frozen_ovn:rackwatch_scrapes:down
      - record: rackwatch_scrapes:load_balancer_backends_online
        expr: max without (instance, replica, job) ({__name__=~"(lxd|incus)_load_balancer_backends_online"}) or rackwatch_scrapes:load_balancer_backends_online and on (cluster) frozen_ovn:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:load_balancer_backends_online[5m]) and on (cluster) frozen_ovn:rackwatch_scrapes:down
      - record: rackwatch_scrapes:ovn_service_monitor_state
        expr: max without (instance, replica, job) (ovn_service_monitor_state) or rackwatch_scrapes:ovn_service_monitor_state and on (cluster) frozen_ovn:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:ovn_service_monitor_state[5m]) and on (cluster) frozen_ovn:rackwatch_scrapes:down
      - record: rackwatch_scrapes:ovn_absent_backend
        expr: max without (instance, replica, job) (topk by (cluster, network, backend) (1, rackwatch_absence_info{backend!=""} or on (cluster, network, backend) last_over_time(rackwatch_absence_info{backend!=""}[1h]))) or rackwatch_scrapes:ovn_absent_backend and on (cluster) frozen_ovn:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:ovn_absent_backend[5m]) and on (cluster) frozen_ovn:rackwatch_scrapes:down
      - record: rackwatch_scrapes:load_balancer_backend_state
        expr: max without (instance, replica, job) ({__name__=~"(lxd|incus)_load_balancer_backend_state"}) or rackwatch_scrapes:load_balancer_backend_state and on (cluster) frozen_ovn:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:load_balancer_backend_state[5m]) and on (cluster) frozen_ovn:rackwatch_scrapes:down
  - name: rackwatch-frozen
    rules:
      - record: frozen_rackwatch:rackwatch_scrapes:lost
        expr: group by (cluster) (last_over_time({__name__=~"rackwatch_(build_info|target_up)"}[5m])) unless on (cluster) {__name__=~"rackwatch_(build_info|target_up)"}
      - record: frozen_rackwatch:rackwatch_scrapes:down
        expr: max by (cluster) (up{exporter="rackwatch"} or up{job="rackwatch"} or up and on (cluster, job, instance) instance:rackwatch_scrapes:success_ratio2m) == 0 unless on (cluster) (last_over_time(rackwatch_build_info[6m]) or last_over_time(frozen_rackwatch:rackwatch_scrapes:down[2m30s]))
      - record: rackwatch_scrapes:target_up
        expr: max without (instance, replica, job) (rackwatch_target_up) or rackwatch_scrapes:target_up and on (cluster) frozen_rackwatch:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:target_up[5m]) and on (cluster) frozen_rackwatch:rackwatch_scrapes:down
      - record: rackwatch_scrapes:monitors_reachable
        expr: max without (instance, replica, job) (rackwatch_ceph_mons_reachable) or rackwatch_scrapes:monitors_reachable and on (cluster) frozen_rackwatch:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:monitors_reachable[5m]) and on (cluster) frozen_rackwatch:rackwatch_scrapes:down
      - record: rackwatch_scrapes:rackwatch_accepted
        expr: max without (instance, replica, job) (rackwatch_alert_accepted_info) or rackwatch_scrapes:rackwatch_accepted and on (cluster) frozen_rackwatch:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:rackwatch_accepted[5m]) and on (cluster) frozen_rackwatch:rackwatch_scrapes:down
      - record: rackwatch_scrapes:target_absent
        expr: max without (instance, replica, job) (topk by (cluster, target) (1, rackwatch_absence_info{target!=""} or on (cluster, target) last_over_time(rackwatch_absence_info{target!=""}[1h]))) or rackwatch_scrapes:target_absent and on (cluster) frozen_rackwatch:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:target_absent[5m]) and on (cluster) frozen_rackwatch:rackwatch_scrapes:down
      - record: rackwatch_scrapes:bmc_up
        expr: max without (instance, replica, job) (bmc_up) or rackwatch_scrapes:bmc_up and on (cluster) frozen_rackwatch:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:bmc_up[5m]) and on (cluster) frozen_rackwatch:rackwatch_scrapes:down
      - record: rackwatch_scrapes:collector_success
        expr: max without (instance, replica, job) (rackwatch_collector_success) or rackwatch_scrapes:collector_success and on (cluster) frozen_rackwatch:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:collector_success[5m]) and on (cluster) frozen_rackwatch:rackwatch_scrapes:down
      - record: rackwatch_scrapes:expected_missing
        expr: max without (instance, replica, job) (rackwatch_expected_missing) or rackwatch_scrapes:expected_missing and on (cluster) frozen_rackwatch:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:expected_missing[5m]) and on (cluster) frozen_rackwatch:rackwatch_scrapes:down
      - record: rackwatch_scrapes:rackwatch_finding
        expr: max without (instance, replica, job) (max without (part, state) (rackwatch_finding{state!~"unknown|accepted"})) or rackwatch_scrapes:rackwatch_finding and on (cluster) frozen_rackwatch:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:rackwatch_finding[5m]) and on (cluster) frozen_rackwatch:rackwatch_scrapes:down
      - record: instance:rackwatch_expectations_saved:newest
        expr: rackwatch_expectations_saved or instance:rackwatch_expectations_saved:newest and on (cluster, instance) max_over_time(up[5m]) > up
  - name: switch-frozen
    rules:
      - record: frozen_switch:rackwatch_scrapes:lost
        expr: group by (cluster) (last_over_time({__name__=~"rackwatch_(build_info|target_up)"}[5m])) unless on (cluster) {__name__=~"rackwatch_(build_info|target_up)"}
      - record: frozen_switch:rackwatch_scrapes:down
        expr: max by (cluster) (up{exporter="rackwatch"} or up{job="rackwatch"} or up and on (cluster, job, instance) instance:rackwatch_scrapes:success_ratio2m) == 0 unless on (cluster) (last_over_time(rackwatch_build_info[6m]) or last_over_time(frozen_switch:rackwatch_scrapes:down[2m30s]))
      - record: rackwatch_scrapes:switch_up
        expr: max without (instance, replica, job) (switch_up) or rackwatch_scrapes:switch_up and on (cluster) frozen_switch:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:switch_up[5m]) and on (cluster) frozen_switch:rackwatch_scrapes:down
      - record: rackwatch_scrapes:ciscoEnvMonSupplyState
        expr: max without (instance, replica, job) (ciscoEnvMonSupplyState) or rackwatch_scrapes:ciscoEnvMonSupplyState and on (cluster) frozen_switch:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:ciscoEnvMonSupplyState[5m]) and on (cluster) frozen_switch:rackwatch_scrapes:down
      - record: rackwatch_scrapes:switch_part_healthy
        expr: max without (instance, replica, job) (switch_part_healthy) or rackwatch_scrapes:switch_part_healthy and on (cluster) frozen_switch:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:switch_part_healthy[5m]) and on (cluster) frozen_switch:rackwatch_scrapes:down
      - record: rackwatch_scrapes:ciscoEnvMonFanState
        expr: max without (instance, replica, job) (ciscoEnvMonFanState) or rackwatch_scrapes:ciscoEnvMonFanState and on (cluster) frozen_switch:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:ciscoEnvMonFanState[5m]) and on (cluster) frozen_switch:rackwatch_scrapes:down
      - record: rackwatch_scrapes:ciscoEnvMonTemperatureState
        expr: max without (instance, replica, job) (ciscoEnvMonTemperatureState) or rackwatch_scrapes:ciscoEnvMonTemperatureState and on (cluster) frozen_switch:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:ciscoEnvMonTemperatureState[5m]) and on (cluster) frozen_switch:rackwatch_scrapes:down
      - record: rackwatch_scrapes:cswRingRedundant
        expr: max without (instance, replica, job) (cswRingRedundant) or rackwatch_scrapes:cswRingRedundant and on (cluster) frozen_switch:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:cswRingRedundant[5m]) and on (cluster) frozen_switch:rackwatch_scrapes:down
      - record: rackwatch_scrapes:ifOperStatus
        expr: max without (instance, replica, job) (ifOperStatus) or rackwatch_scrapes:ifOperStatus and on (cluster) frozen_switch:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:ifOperStatus[5m]) and on (cluster) frozen_switch:rackwatch_scrapes:down
      - record: rackwatch_scrapes:ifAdminStatus
        expr: max without (instance, replica, job) (ifAdminStatus) or rackwatch_scrapes:ifAdminStatus and on (cluster) frozen_switch:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:ifAdminStatus[5m]) and on (cluster) frozen_switch:rackwatch_scrapes:down
      - record: rackwatch_scrapes:switch_port_info
        expr: max without (instance, replica, job) (topk by (cluster, switch, ifName) (1, switch_port_info)) or rackwatch_scrapes:switch_port_info and on (cluster) frozen_switch:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:switch_port_info[5m]) and on (cluster) frozen_switch:rackwatch_scrapes:down
      - record: rackwatch_scrapes:dot3StatsDuplexStatus
        expr: max without (instance, replica, job) (dot3StatsDuplexStatus) or rackwatch_scrapes:dot3StatsDuplexStatus and on (cluster) frozen_switch:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:dot3StatsDuplexStatus[5m]) and on (cluster) frozen_switch:rackwatch_scrapes:down
      - record: rackwatch_scrapes:cErrDisableIfStatusCause
        expr: max without (instance, replica, job) (cErrDisableIfStatusCause) or rackwatch_scrapes:cErrDisableIfStatusCause and on (cluster) frozen_switch:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:cErrDisableIfStatusCause[5m]) and on (cluster) frozen_switch:rackwatch_scrapes:down
      - record: rackwatch_scrapes:switch_lag_member_in_sync
        expr: max without (instance, replica, job) (switch_lag_member_in_sync) or rackwatch_scrapes:switch_lag_member_in_sync and on (cluster) frozen_switch:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:switch_lag_member_in_sync[5m]) and on (cluster) frozen_switch:rackwatch_scrapes:down
      - record: rackwatch_scrapes:switch_absent
        expr: max without (instance, replica, job) (topk by (cluster, switch, ifName) (1, rackwatch_absence_info{ifName!=""} or on (cluster, switch, ifName) last_over_time(rackwatch_absence_info{ifName!=""}[1h]))) or rackwatch_scrapes:switch_absent and on (cluster) frozen_switch:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:switch_absent[5m]) and on (cluster) frozen_switch:rackwatch_scrapes:down
      - record: rackwatch_scrapes:cable_fault
        expr: max without (instance, replica, job) (rackwatch_cable_fault) or rackwatch_scrapes:cable_fault and on (cluster) frozen_switch:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:cable_fault[5m]) and on (cluster) frozen_switch:rackwatch_scrapes:down
      - record: rackwatch_scrapes:switch_finding
        expr: max without (instance, replica, job) (max without (part, state) (rackwatch_finding{state!~"unknown|accepted"})) or rackwatch_scrapes:switch_finding and on (cluster) frozen_switch:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:switch_finding[5m]) and on (cluster) frozen_switch:rackwatch_scrapes:down
