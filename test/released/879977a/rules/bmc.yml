groups:
  - name: bmc-history
    interval: 4m
    rules:
      - record: member:bmc_psu_present:seen6h
        expr: group by (cluster, member, psu, id) (max_over_time(bmc_psu_present[6h]) == 1 or last_over_time(ALERTS{alertname="BmcPsuRemoved"}[6h]))
  - name: bmc
    rules:
      - record: bmc:rackwatch_alert:held
        expr: label_replace(rackwatch_alert{rule_file="bmc"}, "alertname", "$1", "alert", "(.*)") or (bmc:rackwatch_alert:held and on (cluster, job, instance) last_over_time(rackwatch_replica_rank[5m]) or bmc:rackwatch_alert:held and on (cluster, alertname, adapter, battery, controller, device, fault, id, manager, member, module, nic, number, processor, psu, redundancy, sensor, volume) ALERTS{alertstate="firing"}) and on (cluster, job, instance) up unless on (cluster, job, instance) rackwatch_replica_rank > 0 unless on (cluster, sources) rackwatch_replica_rank > 0
      - record: bmc:rackwatch_alert:ended
        expr: max without (instance, replica, job) (label_replace(rackwatch_alert_ended_info{rule_file="bmc"}, "alertname", "$1", "alert", "(.*)")) and on (cluster, alertname, adapter, battery, controller, device, fault, id, manager, member, module, nic, number, processor, psu, redundancy, sensor, volume) ALERTS{alertstate="firing"} unless on (cluster, alertname, adapter, battery, controller, device, fault, id, manager, member, module, nic, number, processor, psu, redundancy, sensor, volume) bmc:rackwatch_alert:held
      - record: bmc:rackwatch_alert:closing
        expr: (bmc:rackwatch_alert:ended unless bmc:rackwatch_alert:closing) or 0 * bmc:rackwatch_alert:ended
      - record: bmc:rackwatch_alert:merged
        expr: label_replace(max without (instance, replica, job, alert, rule_file, sources, explained_by, away) (bmc:rackwatch_alert:held) and on (cluster, alertname, adapter, battery, controller, device, fault, id, manager, member, module, nic, number, processor, psu, redundancy, sensor, volume) ( bmc:rackwatch_alert:held{explained_by="maintenance"} or bmc:rackwatch_alert:held{explained_by="cause"} unless on (cluster, instance) instance:rackwatch_answers:cut_off or bmc:rackwatch_alert:held{explained_by!=""} and on (cluster, job, instance) (instance:rackwatch_replica_rank:speaker or rackwatch_outage_info and on (cluster, outage) ALERTS{alertname="Outage"}) or bmc:rackwatch_alert:held and on (cluster, away) member:rackwatch_alert:away ) unless on (cluster, alertname, adapter, battery, controller, device, fault, id, manager, member, module, nic, number, processor, psu, redundancy, sensor, volume) ALERTS{alertstate="firing", explained=""}, "explained", "true", "", "") or ignoring (explained) max without (instance, replica, job, alert, rule_file, sources, explained_by, away) (bmc:rackwatch_alert:held) or last_over_time(bmc:rackwatch_alert:merged[2m30s]) and on (cluster, alertname, adapter, battery, controller, device, fault, id, manager, member, module, nic, number, processor, psu, redundancy, sensor, volume) bmc:rackwatch_alert:closing == 1 and on (cluster, alertname, adapter, battery, controller, device, fault, id, manager, member, module, nic, number, processor, psu, redundancy, sensor, volume, explained) ALERTS{alertstate="firing"}
      - record: bmc:rackwatch_scrapes:lost
        expr: group by (cluster, member) (last_over_time(bmc_up[5m])) unless on (cluster, member) bmc_up
      - record: bmc:rackwatch_scrapes:down
        expr: max by (cluster) (up{exporter="rackwatch"} or up{job="rackwatch"} or up and on (cluster, job, instance) instance:rackwatch_scrapes:success_ratio2m) == 0 unless on (cluster) (last_over_time(rackwatch_build_info[6m]) or last_over_time(bmc:rackwatch_scrapes:down[2m30s]))
      - record: rackwatch_scrapes:foreign_bmc_chassis_power_on
        expr: max without (instance, replica, job) (bmc_chassis_power_on unless on (cluster, job, instance) rackwatch_replica_rank) or rackwatch_scrapes:foreign_bmc_chassis_power_on and on (cluster, member) bmc:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:foreign_bmc_chassis_power_on[5m]) and on (cluster) bmc:rackwatch_scrapes:down
      - record: bmc:rackwatch_utc_offset_seconds:last
        expr: topk by (cluster) (1, max by (cluster, utc_offset) (rackwatch_utc_offset_seconds)) or on (cluster) bmc:rackwatch_utc_offset_seconds:last and on (cluster) up
      - record: rackwatch_scrapes:bmc_period
        expr: max without (instance, replica, job) ((rackwatch_alert_last_seen_timestamp_seconds{rule_file="bmc"} + clamp_max(idelta(rackwatch_alert_last_seen_timestamp_seconds{rule_file="bmc"}[5m]), 120) or rackwatch_alert_last_seen_timestamp_seconds{rule_file="bmc"}) + on (cluster) group_left (utc_offset) bmc:rackwatch_utc_offset_seconds:last) or on (cluster, alert) rackwatch_scrapes:bmc_period and on (cluster, alert) (bmc:rackwatch_alert:held or bmc:rackwatch_alert:ended)
      - record: rackwatch_scrapes:foreign_bmc_psu_failed
        expr: max without (instance, replica, job) ({__name__=~"bmc_psu_(failed|configuration_error)"} unless on (cluster, job, instance) rackwatch_replica_rank) or rackwatch_scrapes:foreign_bmc_psu_failed and on (cluster, member) bmc:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:foreign_bmc_psu_failed[5m]) and on (cluster) bmc:rackwatch_scrapes:down
      - record: rackwatch_scrapes:foreign_bmc_psu_input_lost
        expr: max without (instance, replica, job) ({__name__=~"bmc_psu_(input_lost|input_out_of_range)"} unless on (cluster, job, instance) rackwatch_replica_rank) or rackwatch_scrapes:foreign_bmc_psu_input_lost and on (cluster, member) bmc:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:foreign_bmc_psu_input_lost[5m]) and on (cluster) bmc:rackwatch_scrapes:down
      - record: rackwatch_scrapes:foreign_bmc_psu_failure_predicted
        expr: max without (instance, replica, job) (bmc_psu_failure_predicted unless on (cluster, job, instance) rackwatch_replica_rank) or rackwatch_scrapes:foreign_bmc_psu_failure_predicted and on (cluster, member) bmc:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:foreign_bmc_psu_failure_predicted[5m]) and on (cluster) bmc:rackwatch_scrapes:down
      - record: rackwatch_scrapes:foreign_bmc_psu_present
        expr: max without (instance, replica, job) (bmc_psu_present unless on (cluster, job, instance) rackwatch_replica_rank) or rackwatch_scrapes:foreign_bmc_psu_present and on (cluster, member) bmc:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:foreign_bmc_psu_present[5m]) and on (cluster) bmc:rackwatch_scrapes:down
      - record: rackwatch_scrapes:foreign_bmc_drive_health
        expr: max without (instance, replica, job) (bmc_drive_health unless on (cluster, job, instance) rackwatch_replica_rank) or rackwatch_scrapes:foreign_bmc_drive_health and on (cluster, member) bmc:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:foreign_bmc_drive_health[5m]) and on (cluster) bmc:rackwatch_scrapes:down
      - record: rackwatch_scrapes:foreign_bmc_drive_life_left_ratio
        expr: max without (instance, replica, job) (bmc_drive_life_left_ratio unless on (cluster, job, instance) rackwatch_replica_rank) or rackwatch_scrapes:foreign_bmc_drive_life_left_ratio and on (cluster, member) bmc:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:foreign_bmc_drive_life_left_ratio[5m]) and on (cluster) bmc:rackwatch_scrapes:down
      - record: rackwatch_scrapes:foreign_bmc_part_unhealthy
        expr: max without (instance, replica, job) ({__name__=~"bmc_(memory|processor|storage_controller|volume|battery|manager|pcie_device|network_adapter|nic|redundancy)_health", state=~"warning|critical"} unless on (cluster, job, instance) rackwatch_replica_rank) or rackwatch_scrapes:foreign_bmc_part_unhealthy and on (cluster, member) bmc:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:foreign_bmc_part_unhealthy[5m]) and on (cluster) bmc:rackwatch_scrapes:down
      - record: rackwatch_scrapes:foreign_bmc_system_unhealthy
        expr: max without (instance, replica, job) ({__name__=~"bmc_(system|chassis)_health", state=~"warning|critical"} unless on (cluster, job, instance) rackwatch_replica_rank) or rackwatch_scrapes:foreign_bmc_system_unhealthy and on (cluster, member) bmc:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:foreign_bmc_system_unhealthy[5m]) and on (cluster) bmc:rackwatch_scrapes:down
      - record: rackwatch_scrapes:foreign_bmc_chassis_fault
        expr: max without (instance, replica, job) (bmc_chassis_fault unless on (cluster, job, instance) rackwatch_replica_rank) or rackwatch_scrapes:foreign_bmc_chassis_fault and on (cluster, member) bmc:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:foreign_bmc_chassis_fault[5m]) and on (cluster) bmc:rackwatch_scrapes:down
      - record: rackwatch_scrapes:foreign_bmc_intrusion
        expr: max without (instance, replica, job) (bmc_intrusion unless on (cluster, job, instance) rackwatch_replica_rank) or rackwatch_scrapes:foreign_bmc_intrusion and on (cluster, member) bmc:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:foreign_bmc_intrusion[5m]) and on (cluster) bmc:rackwatch_scrapes:down
      - record: rackwatch_scrapes:foreign_bmc_state
        expr: max without (instance, replica, job) (bmc_discrete_state unless on (cluster, job, instance) rackwatch_replica_rank) or rackwatch_scrapes:foreign_bmc_state and on (cluster, member) bmc:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:foreign_bmc_state[5m]) and on (cluster) bmc:rackwatch_scrapes:down
      - record: rackwatch_scrapes:bmc_info
        expr: max without (instance, replica, job) (bmc_info) or rackwatch_scrapes:bmc_info and on (cluster, member) bmc:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:bmc_info[5m]) and on (cluster) bmc:rackwatch_scrapes:down
      - record: rackwatch_scrapes:bmc_bios_info
        expr: max without (instance, replica, job) (label_replace(bmc_firmware_info{component=~"(?i)(.* )?bios( .*)?|uefi|system rom"}, "part", "$1", "component", "(.*)")) or rackwatch_scrapes:bmc_bios_info and on (cluster, member) bmc:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:bmc_bios_info[5m]) and on (cluster) bmc:rackwatch_scrapes:down
      - record: rackwatch_scrapes:bmc_bios_of_product
        expr: max by (cluster, member, part, version) (rackwatch_scrapes:bmc_bios_info) * on (cluster, member) group_left (manufacturer, product) topk by (cluster, member) (1, rackwatch_scrapes:bmc_info{product!=""})
      - record: rackwatch_scrapes:foreign_bmc_sensor_state
        expr: max without (instance, replica, job) (bmc_sensor_state unless on (cluster, job, instance) rackwatch_replica_rank) or rackwatch_scrapes:foreign_bmc_sensor_state and on (cluster, member) bmc:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:foreign_bmc_sensor_state[5m]) and on (cluster) bmc:rackwatch_scrapes:down
      - record: rackwatch_scrapes:foreign_bmc_log_recent_faults
        expr: max without (instance, replica, job) (bmc_log_recent_faults unless on (cluster, job, instance) rackwatch_replica_rank) or rackwatch_scrapes:foreign_bmc_log_recent_faults and on (cluster, member) bmc:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:foreign_bmc_log_recent_faults[5m]) and on (cluster) bmc:rackwatch_scrapes:down
      - record: rackwatch_scrapes:foreign_bmc_log_entries
        expr: max without (instance, replica, job) (bmc_log_entries unless on (cluster, job, instance) rackwatch_replica_rank) or rackwatch_scrapes:foreign_bmc_log_entries and on (cluster, member) bmc:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:foreign_bmc_log_entries[5m]) and on (cluster) bmc:rackwatch_scrapes:down
      - record: rackwatch_scrapes:foreign_bmc_sel_events
        expr: max without (instance, replica, job) (bmc_sel_events_total unless on (cluster, job, instance) rackwatch_replica_rank) or rackwatch_scrapes:foreign_bmc_sel_events and on (cluster, member) bmc:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:foreign_bmc_sel_events[5m]) and on (cluster) bmc:rackwatch_scrapes:down
      - record: rackwatch_scrapes:bmc_sel_free_bytes
        expr: max without (instance, replica, job) (bmc_sel_free_bytes) or rackwatch_scrapes:bmc_sel_free_bytes and on (cluster, member) bmc:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:bmc_sel_free_bytes[5m]) and on (cluster) bmc:rackwatch_scrapes:down
      - record: rackwatch_scrapes:bmc_sel_overwrites
        expr: max without (instance, replica, job) (bmc_sel_overwrites) or rackwatch_scrapes:bmc_sel_overwrites and on (cluster, member) bmc:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:bmc_sel_overwrites[5m]) and on (cluster) bmc:rackwatch_scrapes:down
      - alert: BmcPoweredOff
        expr: rackwatch_scrapes:foreign_bmc_chassis_power_on == 0 or on (cluster, member) bmc:rackwatch_alert:merged{alertname="BmcPoweredOff"}
        for: 5m
        keep_firing_for: 3m
        labels:
          severity: warning
          component: hardware
          absent: "{{ $labels.member }}"
          scope: member
      - alert: BmcPsuFailed
        expr: rackwatch_scrapes:foreign_bmc_psu_failed == 1 or on (cluster, member, psu, id) bmc:rackwatch_alert:merged{alertname="BmcPsuFailed"}
        for: 2m
        keep_firing_for: 3m
        labels:
          severity: warning
          component: hardware
      - alert: BmcPsuInputLost
        expr: rackwatch_scrapes:foreign_bmc_psu_input_lost == 1 or on (cluster, member, psu, id) bmc:rackwatch_alert:merged{alertname="BmcPsuInputLost"}
        for: 2m
        keep_firing_for: 3m
        labels:
          severity: warning
          component: hardware
      - alert: BmcPsuFailurePredicted
        expr: rackwatch_scrapes:foreign_bmc_psu_failure_predicted == 1 or on (cluster, member, psu, id) bmc:rackwatch_alert:merged{alertname="BmcPsuFailurePredicted"}
        for: 15m
        keep_firing_for: 3m
        labels:
          severity: warning
          component: hardware
      - alert: BmcPsuRemoved
        expr: rackwatch_scrapes:foreign_bmc_psu_present == 0 and on (cluster, member, psu, id) member:bmc_psu_present:seen6h or on (cluster, member, psu, id) bmc:rackwatch_alert:merged{alertname="BmcPsuRemoved"}
        for: 15m
        keep_firing_for: 3m
        labels:
          severity: warning
          component: hardware
      - alert: BmcDriveUnhealthy
        expr: max without (state) (rackwatch_scrapes:foreign_bmc_drive_health{state=~"warning|critical"}) == 1 or rackwatch_scrapes:foreign_bmc_drive_life_left_ratio < 0.1 or on (cluster, member, id) bmc:rackwatch_alert:merged{alertname="BmcDriveUnhealthy"}
        for: 5m
        keep_firing_for: 3m
        labels:
          severity: warning
          component: hardware
      - alert: BmcPartUnhealthy
        expr: max without (state) (rackwatch_scrapes:foreign_bmc_part_unhealthy) == 1 or on (cluster, member, id, module, processor, controller, volume, battery, manager, device, adapter, nic, redundancy) bmc:rackwatch_alert:merged{alertname="BmcPartUnhealthy"}
        for: 5m
        keep_firing_for: 3m
        labels:
          severity: warning
          component: hardware
      - alert: BmcSystemUnhealthy
        expr: max without (state) (rackwatch_scrapes:foreign_bmc_system_unhealthy) == 1 or on (cluster, member) bmc:rackwatch_alert:merged{alertname="BmcSystemUnhealthy"}
        for: 15m
        keep_firing_for: 3m
        labels:
          severity: warning
          component: hardware
      - alert: BmcChassisFault
        expr: rackwatch_scrapes:foreign_bmc_chassis_fault == 1 or label_replace(rackwatch_scrapes:foreign_bmc_intrusion == 1, "fault", "intrusion", "", "") unless on (cluster, member) rackwatch_scrapes:foreign_bmc_state{state="general_chassis_intrusion"} or on (cluster, member, fault) bmc:rackwatch_alert:merged{alertname="BmcChassisFault"}
        for: 5m
        keep_firing_for: 3m
        labels:
          severity: warning
          component: hardware
      - alert: BmcFirmwareDiffers
        expr: max by (cluster, manufacturer, product) (count by (cluster, manufacturer, product, protocol) (count by (cluster, manufacturer, product, protocol, firmware) (rackwatch_scrapes:bmc_info{product!="", firmware!=""}))) > 1 or count by (cluster, manufacturer, product, part) (count by (cluster, manufacturer, product, part, version) (rackwatch_scrapes:bmc_bios_of_product)) > 1
        for: 1d
        keep_firing_for: 5m
        labels:
          severity: info
          component: hardware
      - alert: BmcSensorCritical
        expr: max without (state) (rackwatch_scrapes:foreign_bmc_sensor_state{state=~"critical|nonrecoverable"}) == 1 unless on (cluster, member, sensor, number) rackwatch_scrapes:foreign_bmc_state unless on (cluster, member) rackwatch_scrapes:foreign_bmc_chassis_power_on == 0 or on (cluster, member, sensor, number) bmc:rackwatch_alert:merged{alertname="BmcSensorCritical"}
        for: 2m
        keep_firing_for: 3m
        labels:
          severity: critical
          component: hardware
      - alert: BmcSensorWarning
        expr: max without (state) (rackwatch_scrapes:foreign_bmc_sensor_state{state="noncritical"}) == 1 unless on (cluster, member, sensor, number) rackwatch_scrapes:foreign_bmc_state unless on (cluster, member) rackwatch_scrapes:foreign_bmc_chassis_power_on == 0 or on (cluster, member, sensor, number) bmc:rackwatch_alert:merged{alertname="BmcSensorWarning"}
        for: 15m
        keep_firing_for: 3m
        labels:
          severity: warning
          component: hardware
      - alert: BmcSensorFault
        expr: rackwatch_scrapes:foreign_bmc_state{state=~"ierr|thermal_trip|frb1_bist_failure|frb2_hang_in_post|frb3_startup_failure|smbios_uncorrectable_error|uncorrectable_machine_check|uncorrectable_ecc|parity|scrub_failed|correctable_ecc_limit_reached|critical_overtemperature|redundancy_lost|insufficient_resources|pci_perr|pci_serr|bus_uncorrectable_error|bus_fatal_error|fatal_nmi|front_panel_nmi|software_nmi|io_channel_check_nmi|bus_timeout|eisa_fail_safe_timeout|undetermined_hardware_failure|fault_status|critical_stop_during_os_load|run_time_critical_stop|ac_lost|soft_power_control_failure|general_chassis_intrusion|drive_bay_intrusion|io_card_area_intrusion|processor_area_intrusion|fan_area_intrusion|critical_from_less_severe|critical_from_nonrecoverable|nonrecoverable_from_less_severe|nonrecoverable|battery_failed|battery_low|limit_exceeded|sensor_failure|fru_failure|controller_offline|controller_unavailable|post_error|post_hang|predictive_failure_asserted|performance_lags|degraded|install_error|noncritical_from_.+|redundancy_degraded|nonredundant_from_.+|degraded_from_.+|unauthorized_dock|bus_correctable_error|bus_degraded|timer_expired|power_down|agent_not_responding|sensor_access_degraded|controller_access_degraded"} == 1 or rackwatch_scrapes:foreign_bmc_state{state=~"failure_detected|configuration_error|predictive_failure|input_(lost|out_of_range).*"} == 1 unless on (cluster, member, sensor, number) rackwatch_scrapes:foreign_bmc_state{state=~"presence_detected|drive_presence"} or rackwatch_scrapes:foreign_bmc_state{state=~"hard_reset|power_cycle"} == 1 and on (cluster, member, sensor, number) rackwatch_scrapes:foreign_bmc_sensor_state{state="noncritical"} == 1 or on (cluster, member, sensor, number) bmc:rackwatch_alert:merged{alertname="BmcSensorFault"}
        for: 2m
        keep_firing_for: 3m
        labels:
          severity: warning
          component: hardware
      - alert: BmcLogCritical
        expr: sum by (cluster, member) (rackwatch_scrapes:foreign_bmc_log_recent_faults{kind!~"memory|power_loss"} or rackwatch_scrapes:foreign_bmc_log_recent_faults{kind="power_loss"} unless on (cluster, member) max_over_time(rackwatch_member_maintenance[1h]) == 1) > 0 or max by (cluster, member) (rackwatch_scrapes:foreign_bmc_log_entries{severity="critical"} - max without (instance, replica, job) (min_over_time(bmc_log_entries{severity="critical"}[1h])) or last_over_time(bmc_sel_events_total{kind=~"processor|critical_interrupt"}[1h]) - min_over_time(bmc_sel_events_total{kind=~"processor|critical_interrupt"}[1h]) * (resets(bmc_sel_events_total{kind=~"processor|critical_interrupt"}[1h]) == bool 0) and on (cluster, member) rackwatch_scrapes:foreign_bmc_sel_events) > 0 unless on (cluster, member) rackwatch_scrapes:foreign_bmc_log_recent_faults or on (cluster, member) bmc:rackwatch_alert:merged{alertname="BmcLogCritical"}
        for: 1m
        keep_firing_for: 3m
        labels:
          severity: warning
          component: hardware
      - alert: BmcMemoryErrors
        expr: max without (kind) (rackwatch_scrapes:foreign_bmc_log_recent_faults{kind="memory"}) > 0 or max without (instance, replica, job, kind) (last_over_time(bmc_sel_events_total{kind="memory"}[1h]) and ignoring (kind) (resets(bmc_sel_events_total{kind="memory"}[1h]) > 0 or count_over_time(bmc_sel_events_total{kind="memory"}[1h]) < ignoring (kind) max without (kind) (count_over_time(bmc_sel_events_total[1h]))) or last_over_time(bmc_sel_events_total{kind="memory"}[1h]) - min_over_time(bmc_sel_events_total{kind="memory"}[1h])) > 0 and on (cluster, member) rackwatch_scrapes:foreign_bmc_sel_events unless on (cluster, member) rackwatch_scrapes:foreign_bmc_log_recent_faults or on (cluster, member) bmc:rackwatch_alert:merged{alertname="BmcMemoryErrors"}
        for: 2m
        keep_firing_for: 3m
        labels:
          severity: warning
          component: hardware
      - alert: BmcEventLogNearlyFull
        expr: rackwatch_scrapes:bmc_sel_free_bytes < 1024 unless on (cluster, member) rackwatch_scrapes:bmc_sel_overwrites == 1
        for: 1h
        keep_firing_for: 5m
        labels:
          severity: info
          component: hardware
