/**
 * Metrics that show no fault by themselves: sizes, traffic, settings and the work of rackwatch. The reference marks them,
 * and all `_info` metrics. Metrics of Incus are listed with the names of LXD.
 */
const informativeMetrics = `
  lxd_cluster_member_role lxd_cluster_member_load_average lxd_cluster_member_uptime_seconds
  lxd_instance_processes lxd_instance_snapshots
  lxd_instance_newest_backup_timestamp_seconds lxd_instance_created_timestamp_seconds lxd_instance_last_used_timestamp_seconds
  lxd_volume_size_bytes lxd_volume_newest_backup_timestamp_seconds lxd_volume_snapshots lxd_bucket_limit_bytes
  lxd_project_images lxd_project_images_size_bytes lxd_network_forwards lxd_network_load_balancers lxd_operations_running
  lxd_events_connected rackwatch_lifecycle_events_total lxd_link_receive_packets_total lxd_link_transmit_packets_total
  lxd_link_mtu_bytes rackwatch_layer_unread rackwatch_member_fan_speed_rpm
  rackwatch_instance_cpu_seconds_total rackwatch_instance_cpu_limit_cores rackwatch_member_cpus rackwatch_member_cpu_seconds_total
  rackwatch_instance_network_receive_bytes_total rackwatch_instance_network_transmit_bytes_total
  rackwatch_instance_disk_read_bytes_total rackwatch_instance_disk_written_bytes_total
  rackwatch_member_memory_used_upper_bound_bytes
  rackwatch_member_cpu_allocated_cores rackwatch_member_memory_allocated_bytes rackwatch_member_unlimited_instances
  rackwatch_pool_used_bytes rackwatch_pool_size_bytes rackwatch_pool_allocated_bytes rackwatch_pool_unlimited_volumes
  rackwatch_largest_member_loss_cpus rackwatch_largest_member_loss_free_memory_bytes

  rackwatch_ceph_mons rackwatch_ceph_mon_leader rackwatch_ceph_quorum_age_seconds
  rackwatch_ceph_filesystem_ranks_wanted rackwatch_ceph_daemons rackwatch_ceph_pool_copies rackwatch_ceph_pool_min_copies
  rackwatch_ceph_objects_misplaced rackwatch_ceph_cluster_size_bytes rackwatch_ceph_cluster_used_bytes
  rackwatch_ceph_cluster_available_bytes rackwatch_ceph_device_class_size_bytes rackwatch_ceph_device_class_used_bytes
  rackwatch_ceph_device_class_available_bytes rackwatch_ceph_osd_size_bytes rackwatch_ceph_osd_deviation_ratio
  rackwatch_ceph_osd_pgs rackwatch_ceph_osd_bluestore_commit_latency_seconds rackwatch_ceph_pool_used_bytes
  rackwatch_ceph_pool_available_bytes rackwatch_ceph_pool_bytes_total rackwatch_ceph_pool_recovery_bytes_per_second
  rackwatch_ceph_pool_recovery_objects_per_second rackwatch_ceph_rbd_operations_total rackwatch_ceph_rbd_bytes_total
  rackwatch_ceph_rbd_latency_seconds rackwatch_ceph_osd_operation_duration_seconds
  rackwatch_drive_size_bytes rackwatch_drive_smart_timestamp_seconds

  ovn_db_index ovn_db_loading ovn_db_feeding ovn_db_feed_moves_total ovn_db_full_reads_total ovn_db_stray_answers_total
  ovn_raft_term ovn_raft_election_timer_seconds ovn_raft_log_entries ovn_raft_uncommitted_entries ovn_raft_unapplied_entries
  ovn_raft_disconnections_total ovn_raft_peer_lag_entries ovn_hv_cfg ovn_nb_cfg_timestamp_seconds ovn_sb_cfg_timestamp_seconds
  ovn_hv_cfg_timestamp_seconds ovn_hv_delay_seconds ovn_chassis_delay_seconds ovn_gateway_priority
  ovn_network_routers ovn_network_switches ovn_network_load_balancers ovn_network_load_balancer_vips ovn_network_static_routes
  ovn_network_policies ovn_network_dhcp_options ovn_network_qos_rules ovn_network_dns_records ovn_network_address_sets
  ovn_network_port_groups ovn_network_acls ovn_network_nat_rules ovn_network_mac_bindings ovn_network_fdb_entries
  ovn_vswitch_interface_packets_total ovn_vswitch_interface_errors_total ovn_vswitch_interface_drops_total
  ovn_vswitch_datapath_flows ovn_vswitch_datapath_flows_limit

  frr_configuration_reading frr_bgp_rib_count_total frr_bgp_rib_memory_bytes frr_bgp_peers_count_total
  frr_bgp_peers_memory_bytes frr_bgp_peer_groups_count_total frr_bgp_peer_groups_memory_bytes frr_bgp_peer_uptime_seconds
  frr_bgp_peer_message_sent_total frr_bgp_peer_prefixes_received_count_total frr_bgp_peer_prefixes_advertised_count_total
  frr_bgp_peer_established_total frr_bgp_peer_established_timestamp_seconds frr_bgp_peer_queue_depth frr_bgp_peer_messages_total
  frr_bgp_peer_prefixes_accepted_count_total frr_bgp_peer_prefix_limit frr_bgp_peer_prefix_limit_warning_ratio
  frr_bgp_peer_prefixes_rejected_total frr_bgp_peer_hold_time_seconds frr_bgp_peer_round_trip_seconds
  frr_bgp_peer_details_age_seconds frr_bgp_peers_without_details frr_route_total frr_route_total_fib frr_route_rib_count
  frr_route_fib_count frr_route_fib_offloaded_count frr_route_fib_trapped_count frr_vrrp_priority frr_vrrp_effective_priority
  frr_vrrp_advertisements_received_total frr_vrrp_gratuitous_arp_sent_total
  frr_vrrp_neighbor_advertisements_sent_total frr_bfd_peer_count frr_bfd_peer_uptime frr_bfd_peer_session_up_total
  frr_bfd_peer_control_packets_total frr_pim_neighbor_count_total frr_pim_neighbor_uptime_seconds frr_rpki_cache_preference

  bmc_requests_total bmc_retries_total bmc_sessions_total bmc_dropped_datagrams_total bmc_power_watts
  bmc_inlet_temperature_celsius bmc_sensor_threshold bmc_sensors_skipped bmc_psu_input_power_watts bmc_psu_output_power_watts
  bmc_psu_capacity_watts bmc_power_consumption_watts bmc_power_minimum_watts bmc_power_maximum_watts bmc_power_limit_watts
  bmc_energy_joules_total bmc_sel_entries bmc_sel_held_entries

  switch_uptime_seconds switch_requests_total switch_retries_total ifHighSpeed ifHCInOctets ifHCOutOctets ifOutErrors
  ifInDiscards switch_column_rows_missing ciscoEnvMonTemperatureThreshold cpmCPUTotal1minRev cpmCPUTotal5minRev
  ciscoMemoryPoolUsed ciscoMemoryPoolFree

  dns_instances dns_response_seconds

  unbound_instances unbound_response_time_seconds unbound_queries_total unbound_cache_hits_total unbound_cache_misses_total
  unbound_prefetches_total unbound_expired_total unbound_recursive_replies_total unbound_request_list_current_all
  unbound_request_list_current_user unbound_recursion_time_seconds_avg unbound_recursion_time_seconds_median
  unbound_time_now_seconds unbound_time_up_seconds_total unbound_answers_secure_total unbound_query_types_total
  unbound_query_classes_total unbound_query_opcodes_total unbound_query_flags_total unbound_query_edns_DO_total
  unbound_query_edns_present_total unbound_query_ipv6_total unbound_query_tcp_total unbound_query_tls_total
  unbound_query_https_total unbound_query_tcpout_total unbound_query_udpout_total unbound_unwanted_queries_total
  unbound_unwanted_replies_total unbound_memory_caches_bytes unbound_memory_modules_bytes unbound_msg_cache_count
  unbound_rrset_cache_count

  nsd_instances nsd_queries_total nsd_queries_by_type_total nsd_queries_by_class_total nsd_queries_by_opcode_total
  nsd_queries_by_rcode_total nsd_queries_with_edns_total nsd_queries_with_edns_failed_total nsd_queries_dropped_total
  nsd_queries_rx_failed_total nsd_answers_tx_failed_total nsd_answers_without_aa_total nsd_answers_truncated_total
  nsd_size_db_in_mem_bytes nsd_size_xfrd_in_mem_bytes nsd_zonestats_queries_total

  haproxy_instances haproxy_process_start_time_seconds haproxy_frontend_sessions_total haproxy_frontend_bytes_in_total
  haproxy_frontend_bytes_out_total haproxy_frontend_http_requests_total haproxy_frontend_request_errors_total
  haproxy_backend_current_sessions haproxy_backend_sessions_total haproxy_backend_bytes_in_total haproxy_backend_bytes_out_total
  haproxy_backend_backup_servers haproxy_backend_queue_time_average_seconds haproxy_backend_response_time_average_seconds

  nginx_connections_active nginx_connections_accepted nginx_connections_handled nginx_http_requests_total
  nginx_connections_reading nginx_connections_writing nginx_connections_waiting

  rackwatch_probe_duration_seconds rackwatch_probe_phase_duration_seconds rackwatch_probe_requests_total

  rackwatch_member_maintenance_phase rackwatch_member_maintenance_start_timestamp_seconds rackwatch_route_expected
  rackwatch_impossible_samples rackwatch_untold rackwatch_collector_duration_seconds rackwatch_snapshot_series rackwatch_insight_duration_seconds
  rackwatch_verdict rackwatch_finding_since_timestamp_seconds rackwatch_preflight_ready rackwatch_expected_things
  rackwatch_verdict_instances_down rackwatch_utc_offset_seconds
  rackwatch_planned_work_end_timestamp_seconds rackwatch_incident_since_timestamp_seconds rackwatch_finding_incident_rank
`;

/** Metrics that no definition has in its `metrics`. Each key is the alert that reports the same fault from other metrics. */
const metricsByAlert = {
  CephDataStale: 'rackwatch_ceph_data_stale_state rackwatch_ceph_data_age_seconds rackwatch_ceph_monitors_asked',
  CephManagersConflict: 'rackwatch_ceph_witness_conflict_state rackwatch_ceph_manager_differences',
  RedundancyExhausted: `
    rackwatch_redundancy_expected rackwatch_redundancy_minimum rackwatch_ceph_manager_state rackwatch_ceph_mgr_active rackwatch_ceph_mgrs_standby rackwatch_ceph_mds_standbys
    rackwatch_survives_switch_loss rackwatch_route_origins ovn_northd_status`,
  ExpectedMissing: `
    rackwatch_expected_missing rackwatch_ceph_exporter_up rackwatch_expected_missing_timestamp_seconds frr_ospf_neighbors frr_ospf_neighbor_adjacencies`,
  ProbeFailing: 'rackwatch_probe_success rackwatch_probe_failed_step rackwatch_probe_http_status_code',
  ProbeLosingRequests: 'rackwatch_probe_failed_requests_total',
  CephMonitorDown: 'rackwatch_ceph_mon_address_reachable rackwatch_ceph_mons_in_quorum',
  CephHealthWarning: `
    rackwatch_ceph_mon_clock_offset_seconds rackwatch_ceph_health_check_count rackwatch_ceph_crashes_new
    rackwatch_ceph_recent_crash rackwatch_ceph_objects_degraded rackwatch_ceph_health_check_muted`,
  CephFilesystemDown: 'rackwatch_ceph_mds_state rackwatch_ceph_mds_rank',
  CephOsdDown: 'rackwatch_ceph_osd_in',
  CephOsdNearlyFull: `
    rackwatch_ceph_osd_used_bytes rackwatch_ceph_cluster_used_ratio rackwatch_ceph_device_class_used_ratio`,
  CephOsdSlow: 'rackwatch_ceph_osd_apply_latency_seconds rackwatch_ceph_osd_operation_latency_seconds',
  OvnDatabaseServerCutOff: 'ovn_raft_status ovn_raft_role',
  OvnDatabaseMemberDead: 'ovn_raft_peer_last_message_age_seconds',
  OvnNorthdStuck: 'ovn_sb_cfg ovn_northd_overdue_changes ovn_northd_delay_seconds',
  OvnPortDown: 'ovn_port_up ovn_network_ports',
  OvnPortMisplaced: 'ovn_port_location_mismatch ovn_network_ports_misplaced',
  OvnVswitchPortFailed: 'ovn_vswitch_interface_failed ovn_vswitch_interfaces_failed',
  OvnControllerCutOff: 'ovn_controller_connected',
  LinkDown: 'rackwatch_link_up ovn_vswitch_interface_up bmc_nic_link_up rackwatch_cable_end_up',
  OvnNorthdCutOff: 'ovn_northd_connected',
  OvnChassisStale: 'ovn_chassis_stale',
  OvnNextHopDown: 'ovn_bfd_state',
  OvnGatewayUnbound: 'ovn_gateway_active rackwatch_network_egress',
  RouterNotForwarding: 'frr_forwarding_enabled',
  FrrRouterSilent: 'frr_status_up',
  BgpSessionDown: 'frr_bgp_peer_negotiated frr_bgp_peer_session_state',
  BgpPolicyMissing: 'frr_bgp_peer_policy_missing',
  PrefixUnreachable: 'frr_bgp_prefix_paths',
  VrrpMasterCount: 'frr_vrrp_masters frr_vrrp_carrier',
  BmcSensorCritical: `
    bmc_temperature_celsius bmc_fan_speed_rpm bmc_fan_speed_ratio bmc_voltage_volts bmc_current_amperes bmc_sensor_value`,
  BmcPsuInputLost: 'bmc_psu_input_volts',
  BmcDriveUnhealthy: 'bmc_drive_health bmc_drive_life_left_ratio',
  BmcPartUnhealthy: `
    bmc_memory_health bmc_processor_health bmc_storage_controller_health bmc_volume_health bmc_battery_health
    bmc_manager_health bmc_pcie_device_health bmc_network_adapter_health bmc_nic_health bmc_redundancy_health`,
  BmcSystemUnhealthy: 'bmc_system_health bmc_chassis_health',
  BmcSensorFault: 'bmc_discrete_state',
  BmcSilent: 'bmc_up',
  HaproxyNoServers: 'haproxy_backend_status',
  HaproxySessionsNearLimit: `
    haproxy_process_current_connections haproxy_process_max_connections haproxy_frontend_current_sessions
    haproxy_frontend_limit_sessions`,
  DriveFailing: 'rackwatch_drive_healthy rackwatch_drive_errors',
  DriveTooHot: 'rackwatch_drive_temperature_celsius',
  DriveWornOut: 'rackwatch_drive_wear_ratio',
  DnsTcpFailing: 'dns_tcp_up',
  DnsRecursionFailing: 'dns_recursion_up',
  DnsSignatureExpiring: 'dns_zone_signature_expiry_timestamp_seconds',
  DnsServiceDown: 'dns_unanswered dns_response_code',
  DnsSerialLag: 'dns_zone_serial_lag nsd_zone_serial',
  SwitchFcsErrors: 'ifInErrors',
  SwitchSupplyFailed: 'cefcFRUPowerOperStatus',
  SwitchTooWarm: 'ciscoEnvMonTemperatureStatusValue switch_sensor_value switch_sensor_faulty',
  SwitchLightOutOfRange: 'switch_optical_power_watts switch_optical_power_limit_watts',
  SwitchTransceiverFailing: 'switch_transceiver_temperature_celsius switch_transceiver_temperature_limit_celsius',
  NsdCatalogInvalid: 'nsd_catalog_valid',
  DnsDelegationBroken: 'dns_zone_ds_matches',
  SwitchStackRingOpen: 'cswSwitchState',
  UnboundServfail: 'unbound_answers_bogus unbound_rrset_bogus_total',
  ServedCertificateExpiring:
    'haproxy_certificate_expiry_timestamp_seconds rackwatch_probe_chain_expiry_timestamp_seconds',
  HaproxyOldWorkers: 'haproxy_old_workers',
  HaproxyFrontendStopped: 'haproxy_frontend_status',
  HaproxyServerDown: 'rackwatch_backend_servers_down haproxy_backend_agg_server_status haproxy_backend_active_servers',
  HaproxyErrors: 'haproxy_backend_connection_errors_total haproxy_backend_response_errors_total',
  MemberLossNotSurvivable: 'rackwatch_member_loss_margin_bytes rackwatch_member_loss_margin_ratio',
  OsdLossNotSurvivable: 'rackwatch_osd_loss_margin_bytes',
  InstanceDown: 'rackwatch_instance_down rackwatch_instance_failed rackwatch_instance_expected_running',
  InstanceWithoutDestination: 'rackwatch_instance_without_destination_info',
  RackwatchCollectorFailing: 'rackwatch_collector_success rackwatch_collector_errors_total',
  TargetSilent: 'rackwatch_target_up rackwatch_snapshot_age_seconds',
  RackwatchConfigReloadFailed: 'rackwatch_config_last_reload_success_timestamp_seconds',
  InstanceDiskNearlyFull: `lxd_instance_disk_size_bytes lxd_volume_used_bytes
    rackwatch_instance_root_disk_used_bytes rackwatch_instance_root_disk_size_bytes`,
  InstanceMemoryExhausted: 'rackwatch_instance_memory_used_bytes rackwatch_instance_memory_limit_bytes',
  SnapshotOverdue: 'lxd_instance_newest_snapshot_timestamp_seconds lxd_volume_newest_snapshot_timestamp_seconds',
  HostOverheating: 'rackwatch_member_temperature_celsius rackwatch_member_temperature_critical_celsius',
  MemberMemoryFull: 'rackwatch_member_memory_used_bytes rackwatch_member_memory_total_bytes',
  StoragePoolNearlyFull: 'lxd_storage_pool_size_bytes lxd_storage_pool_inodes lxd_storage_pool_inodes_used',
  ProjectQuotaNear: 'lxd_project_limit',
  BondLegLost: 'lxd_link_bond_legs_up rackwatch_link_bond_legs_up',
  CephQuorumLost: 'rackwatch_ceph_mons_reachable rackwatch_ceph_mons_majority',
  CephPgsInactive: 'rackwatch_ceph_pgs_state',
  CephOsdFull: 'rackwatch_ceph_full_ratio',
  CephWritesRefused: 'rackwatch_ceph_pool_quota_bytes rackwatch_ceph_pool_quota_objects rackwatch_ceph_pool_objects',
  CephPaused: 'rackwatch_ceph_pool_operations_total',
  OvnDatabaseNoQuorum: 'ovn_db_servers_connected',
  CertificateExpiring: 'ovn_certificate_renewal_due_timestamp_seconds rackwatch_certificate_expiry_timestamp_seconds',
  OvnChassisBehind: 'ovn_controller_overdue_ports ovn_chassis_nb_cfg_timestamp_seconds',
  NetworkAddressesFew: 'ovn_network_addresses_free rackwatch_bridge_addresses rackwatch_bridge_addresses_free',
  ConnectionsNearlyFull: 'ovn_vswitch_connections_limit',
  FrrDaemonDown: 'frr_vrrp_advertisements_sent_total',
  BfdSessionDown: 'frr_bfd_peer_admin_down',
  SwitchPortDown: 'ifAdminStatus',
  EvacuatedMemberUnreachable: 'rackwatch_member_reachable',
  MemberHealedAway: 'rackwatch_member_healed',
  HealedMemberStillPowered: 'rackwatch_member_healed_while_powered',
  InstanceDisplaced: 'rackwatch_instance_displaced',
  InstanceEndedByItself: 'rackwatch_instance_ended_by_itself',
  SwitchCableWrong: 'rackwatch_cable_fault',
  SeveralMembersInMaintenance: 'rackwatch_redundancy_current',
  DnsOriginMismatch: 'dns_anycast_server_known',
  Outage:
    'rackwatch_finding rackwatch_alert rackwatch_alert_firing_timestamp_seconds rackwatch_alert_text_local_seconds',
  RackwatchDown: 'rackwatch_alerts_timestamp_seconds rackwatch_alerts_rank',
  RackwatchStateNotSaved: 'rackwatch_expectations_saved',
};

const splitNames = (names: string): readonly string[] => names.trim().split(/\s+/);

export const alertByMetric: ReadonlyMap<string, string> = new Map(
  Object.entries(metricsByAlert).flatMap(([alert, names]) =>
    splitNames(names).map((metric) => [metric, alert] as const),
  ),
);

const informative = new Set(splitNames(informativeMetrics));

/** Whether the metrics reference marks the metric with "(information)". */
export const isInformative = (metric: string): boolean =>
  informative.has(listedName(metric)) || (metric.endsWith('_info') && !alertByMetric.has(metric));

/** All names in `metricsByAlert` and `informativeMetrics`. */
export const listedMetrics: readonly string[] = [...alertByMetric.keys(), ...informative];

/** Converts the name of an Incus metric to the LXD name that the lists use. */
export const listedName = (metric: string): string => metric.replace(/^incus_/, 'lxd_');
