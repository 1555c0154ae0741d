# Expressions of release 0.6. `rackwatch rules --set` prints one for an alert whose threshold it changes, in place of the
# result of its check. `<KEY>` stands for a threshold. This file is frozen: it has no source, and gets no new entries.
AllSourcesSilent: max by (cluster) (rackwatch_scrapes:target_up{source=~"lxd|incus|ovn|frr"} or rackwatch_scrapes:target_up{source="ceph"} unless on (cluster) rackwatch_scrapes:monitors_reachable == 0) == 0 and count by (cluster) (count by (cluster, source) (rackwatch_scrapes:target_up{source=~"lxd|incus|ceph|ovn|frr"})) > <AllSourcesSilent>
SeveralMembersInMaintenance: count by (cluster) (rackwatch_scrapes:member_maintenance == 1) > 1 and on (cluster) (count by (cluster) (rackwatch_scrapes:member_maintenance == 1) >= <SeveralMembersInMaintenance> * count by (cluster) (rackwatch_scrapes:member_maintenance) or rackwatch_scrapes:spare_needed)
StoragePoolNearlyFull: rackwatch_scrapes:local_pool_used_ratio > <StoragePoolNearlyFull> or rackwatch_scrapes:local_pool_inodes_used_ratio > <StoragePoolNearlyFull>
StoragePoolFull: rackwatch_scrapes:local_pool_used_ratio > <StoragePoolFull> or rackwatch_scrapes:local_pool_used_ratio{driver="dir"} > <StoragePoolFull> or rackwatch_scrapes:local_pool_inodes_used_ratio > <StoragePoolFull>
MemberMemoryFull: rackwatch_scrapes:member_memory_used_ratio > <MemberMemoryFull>
MemberClockOff: abs(rackwatch_scrapes:member_clock_offset_seconds - on (cluster) group_left quantile by (cluster) (0.5, rackwatch_scrapes:member_clock_offset_seconds)) > <MemberClockOff>
CertificateExpiring: rackwatch_scrapes:certificate_expiry_timestamp_seconds{kind!="pinned"} - time() < <CertificateExpiring> * 86400 unless rackwatch_scrapes:certificate_expiry_timestamp_seconds{kind="cluster", name="acme"} > time() + <CertificateExpiring.acme> * 86400 unless rackwatch_scrapes:ovn_certificate_renewal_due_timestamp_seconds > time()
CertificateExpiresSoon: rackwatch_scrapes:member_certificate_expiry_timestamp_seconds{kind=~"cluster|own|server|ovn"} - time() < <CertificateExpiresSoon> * 86400
OperationHangs: time() - rackwatch_scrapes:operations_oldest_start_timestamp_seconds{description!~"Executing command|Showing console"} > <OperationHangs> * 3600
ImagesNotUpdated: time() - rackwatch_scrapes:project_images_auto_updated_timestamp_seconds > <ImagesNotUpdated> * 86400
ProjectQuotaNear: rackwatch_scrapes:project_used_ratio > <ProjectQuotaNear>
InstanceDiskNearlyFull: rackwatch_scrapes:filesystem_used_ratio{device!=""} > <InstanceDiskNearlyFull> or rackwatch_scrapes:instance_disk_used_ratio > <InstanceDiskNearlyFull> unless on (cluster, project, name) (rackwatch_scrapes:filesystem_used_ratio{mountpoint="/", device!=""} or rackwatch_scrapes:instance_info{kind="virtual-machine"})
BmcDriveUnhealthy: max without (state) (rackwatch_scrapes:bmc_drive_health{state=~"warning|critical"}) == 1 or rackwatch_scrapes:bmc_drive_life_left_ratio < <BmcDriveUnhealthy>
CephOsdFlapping: rackwatch_scrapes:ceph_osd_up_changes30m >= <CephOsdFlapping>
CephOsdFull: rackwatch_scrapes:ceph_osd_used_ratio > <CephOsdFull> or rackwatch_scrapes:ceph_osd_used_ratio > on (cluster) group_left () (max by (cluster) (rackwatch_scrapes:ceph_full_ratio{threshold="full"}) - 0.05)
CephOsdNearlyFull: rackwatch_scrapes:ceph_osd_used_ratio > <CephOsdNearlyFull> or rackwatch_scrapes:ceph_osd_used_ratio > on (cluster) group_left () max by (cluster) (rackwatch_scrapes:ceph_full_ratio{threshold="nearfull"})
CephPoolNearQuota: rackwatch_scrapes:ceph_pool_quota_bytes_used >= <CephPoolNearQuota> or rackwatch_scrapes:ceph_pool_quota_objects_used >= <CephPoolNearQuota>
NetworkAddressesFew: rackwatch_scrapes:network_addresses_free_ratio < <NetworkAddressesFew>
OvnDatabaseSplit: count by (cluster, db) (count by (cluster, db, cid) (rackwatch_scrapes:ovn_db_info{cid!=""})) > <OvnDatabaseSplit>
OvnNorthdCrashing: rackwatch_scrapes:ovn_northd_start_timestamp_seconds_changes15m >= <OvnNorthdCrashing>
OvnTunnelFlapping: rackwatch_scrapes:ovn_tunnel_flaps_increase30m > <OvnTunnelFlapping>
ConnectionsNearlyFull: rackwatch_scrapes:ovn_vswitch_connections_ratio > <ConnectionsNearlyFull> or host:node_nf_conntrack_entries:ratio > <ConnectionsNearlyFull>
SwitchSupplyFailed: rackwatch_scrapes:ciscoEnvMonSupplyState > <SwitchSupplyFailed> != 5 or rackwatch_scrapes:switch_part_healthy{kind="supply"} == 0 unless on (cluster, switch) rackwatch_scrapes:ciscoEnvMonSupplyState > <SwitchSupplyFailed> != 5
SwitchFanFailed: rackwatch_scrapes:ciscoEnvMonFanState > <SwitchFanFailed> != 5 or rackwatch_scrapes:switch_part_healthy{kind="fan"} == 0 unless on (cluster, switch) rackwatch_scrapes:ciscoEnvMonFanState > <SwitchFanFailed> != 5
SwitchTooWarm: rackwatch_scrapes:ciscoEnvMonTemperatureState > <SwitchTooWarm> != 5 or rackwatch_scrapes:switch_part_healthy{kind="temperature"} == 0 unless on (cluster, switch) rackwatch_scrapes:ciscoEnvMonTemperatureState > <SwitchTooWarm> != 5
FrrDaemonDown: rackwatch_scrapes:frr_daemon_up == 0 or rackwatch_scrapes:frr_daemon_restarts30m >= <FrrDaemonDown>
BgpSessionFlapping: rackwatch_scrapes:frr_bgp_peer_dropped_increase30m >= <BgpSessionFlapping>
BfdSessionFlapping: rackwatch_scrapes:frr_bfd_peer_session_down_increase30m >= <BfdSessionFlapping>
VrrpFlapping: rackwatch_scrapes:frr_vrrp_state_transitions_increase30m > <VrrpFlapping>
HaproxySessionsNearLimit: rackwatch_scrapes:haproxy_frontend_current_sessions / (rackwatch_scrapes:haproxy_frontend_limit_sessions > 0) > <HaproxySessionsNearLimit> or rackwatch_scrapes:haproxy_process_current_connections / (rackwatch_scrapes:haproxy_process_max_connections > 0) > <HaproxySessionsNearLimit>
