groups:
  - name: ovn
    rules:
      - record: ovn:rackwatch_scrapes:lost
        expr: group by (cluster) (last_over_time({__name__=~"rackwatch_(build_info|target_up)"}[5m])) unless on (cluster) {__name__=~"rackwatch_(build_info|target_up)"}
      - record: ovn:rackwatch_scrapes:down
        expr: max by (cluster) (up{exporter="rackwatch"} or up{job="rackwatch"} or up and on (cluster, job, instance) last_over_time(rackwatch_build_info[1d])) == 0 unless on (cluster) (last_over_time(rackwatch_build_info[6m]) or last_over_time(ovn:rackwatch_scrapes:down[4m]))
      - record: rackwatch_scrapes:ovn_gateway_unbound
        expr: max without (instance, replica, job) (ovn_gateway_unbound) or rackwatch_scrapes:ovn_gateway_unbound and on (cluster) ovn:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:ovn_gateway_unbound[5m]) and on (cluster) ovn:rackwatch_scrapes:down
      - record: rackwatch_scrapes:ovn_accepted
        expr: max without (instance, replica, job) (rackwatch_alert_accepted_info) or rackwatch_scrapes:ovn_accepted and on (cluster) ovn:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:ovn_accepted[5m]) and on (cluster) ovn:rackwatch_scrapes:down
      - record: ovn:rackwatch_utc_offset_seconds:last
        expr: topk by (cluster) (1, max by (cluster, utc_offset) (rackwatch_utc_offset_seconds)) or on (cluster) ovn:rackwatch_utc_offset_seconds:last and on (cluster) up
      - record: rackwatch_scrapes:ovn_period
        expr: max without (instance, replica, job) ((rackwatch_alert_last_seen_timestamp_seconds{rule_file="ovn"} + clamp_max(idelta(rackwatch_alert_last_seen_timestamp_seconds{rule_file="ovn"}[5m]), 120) or rackwatch_alert_last_seen_timestamp_seconds{rule_file="ovn"}) + on (cluster) group_left (utc_offset) ovn:rackwatch_utc_offset_seconds:last) or rackwatch_scrapes:ovn_period and on (cluster) ovn:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:ovn_period[5m]) and on (cluster) ovn:rackwatch_scrapes:down
      - record: rackwatch_scrapes:ovn_gateway_on_preferred_chassis
        expr: max without (instance, replica, job) (ovn_gateway_on_preferred_chassis) or rackwatch_scrapes:ovn_gateway_on_preferred_chassis and on (cluster) ovn:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:ovn_gateway_on_preferred_chassis[5m]) and on (cluster) ovn:rackwatch_scrapes:down
      - record: rackwatch_scrapes:ovn_absent_gateway
        expr: max without (instance, replica, job) (topk by (cluster, network) (1, rackwatch_absence_info{network!="", backend=""} or on (cluster, network) last_over_time(rackwatch_absence_info{network!="", backend=""}[1h]))) or rackwatch_scrapes:ovn_absent_gateway and on (cluster) ovn:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:ovn_absent_gateway[5m]) and on (cluster) ovn:rackwatch_scrapes:down
      - record: rackwatch_scrapes:ovn_gateway_moves_increase30m
        expr: max without (instance, replica, job) (increase(ovn_gateway_moves_total[30m]) and ovn_gateway_moves_total) or rackwatch_scrapes:ovn_gateway_moves_increase30m and on (cluster) ovn:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:ovn_gateway_moves_increase30m[5m]) and on (cluster) ovn:rackwatch_scrapes:down
      - record: rackwatch_scrapes:ovn_finding
        expr: max without (instance, replica, job) (max without (part, state) (rackwatch_finding{state!~"unknown|accepted"})) or rackwatch_scrapes:ovn_finding and on (cluster) ovn:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:ovn_finding[5m]) and on (cluster) ovn:rackwatch_scrapes:down
      - record: rackwatch_scrapes:ovn_port_location_mismatch
        expr: max without (instance, replica, job) (ovn_port_location_mismatch) or rackwatch_scrapes:ovn_port_location_mismatch and on (cluster) ovn:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:ovn_port_location_mismatch[5m]) and on (cluster) ovn:rackwatch_scrapes:down
      - record: rackwatch_scrapes:ovn_port_up
        expr: max without (instance, replica, job) (ovn_port_up) or rackwatch_scrapes:ovn_port_up and on (cluster) ovn:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:ovn_port_up[5m]) and on (cluster) ovn:rackwatch_scrapes:down
      - record: rackwatch_scrapes:ovn_running_instance
        expr: max without (instance, replica, job) ({__name__=~"(lxd|incus)_instance_state", state="running"}) or rackwatch_scrapes:ovn_running_instance and on (cluster) ovn:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:ovn_running_instance[5m]) and on (cluster) ovn:rackwatch_scrapes:down
      - record: rackwatch_scrapes:ovn_db_up
        expr: max without (instance, replica, job) (ovn_db_up) or rackwatch_scrapes:ovn_db_up and on (cluster) ovn:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:ovn_db_up[5m]) and on (cluster) ovn:rackwatch_scrapes:down
      - record: rackwatch_scrapes:ovn_absent_server
        expr: max without (instance, replica, job) (topk by (cluster, server) (1, rackwatch_absence_info{server!=""} or on (cluster, server) last_over_time(rackwatch_absence_info{server!=""}[1h]))) or rackwatch_scrapes:ovn_absent_server and on (cluster) ovn:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:ovn_absent_server[5m]) and on (cluster) ovn:rackwatch_scrapes:down
      - record: rackwatch_scrapes:ovn_db_connected
        expr: max without (instance, replica, job) (ovn_db_connected) or rackwatch_scrapes:ovn_db_connected and on (cluster) ovn:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:ovn_db_connected[5m]) and on (cluster) ovn:rackwatch_scrapes:down
      - record: rackwatch_scrapes:ovn_db_servers_connected
        expr: max without (instance, replica, job) (ovn_db_servers_connected) or rackwatch_scrapes:ovn_db_servers_connected and on (cluster) ovn:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:ovn_db_servers_connected[5m]) and on (cluster) ovn:rackwatch_scrapes:down
      - record: rackwatch_scrapes:ovn_db_servers
        expr: max without (instance, replica, job) (ovn_db_servers) or rackwatch_scrapes:ovn_db_servers and on (cluster) ovn:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:ovn_db_servers[5m]) and on (cluster) ovn:rackwatch_scrapes:down
      - record: rackwatch_scrapes:ovn_db_no_quorum
        expr: rackwatch_scrapes:ovn_db_servers_connected == 0 and rackwatch_scrapes:ovn_db_servers > 0
      - record: ovn:rackwatch_scrapes:slow
        expr: min by (cluster) (count_over_time(up[5m30s]) and up offset 5m and on (cluster, job, instance) {__name__=~"rackwatch_(build_info|target_up)"}) < 5
      - record: rackwatch_scrapes:ovn_outage_effect
        expr: max without (instance, replica, job) (rackwatch_finding_cause_info{cause_check="ClusterSilent"}) or rackwatch_scrapes:ovn_outage_effect and on (cluster) ovn:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:ovn_outage_effect[5m]) and on (cluster) ovn:rackwatch_scrapes:down
      - record: rackwatch_scrapes:ovn_db_leader
        expr: max without (instance, replica, job) (ovn_db_leader) or rackwatch_scrapes:ovn_db_leader and on (cluster) ovn:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:ovn_db_leader[5m]) and on (cluster) ovn:rackwatch_scrapes:down
      - record: rackwatch_scrapes:ovn_db_no_leader
        expr: max without (server) (rackwatch_scrapes:ovn_db_leader) == 0 and rackwatch_scrapes:ovn_db_servers_connected == 0 and rackwatch_scrapes:ovn_db_servers > 0
      - record: rackwatch_scrapes:ovn_db_info
        expr: max without (instance, replica, job) (ovn_db_info) or rackwatch_scrapes:ovn_db_info and on (cluster) ovn:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:ovn_db_info[5m]) and on (cluster) ovn:rackwatch_scrapes:down
      - record: rackwatch_scrapes:ovn_nb_cfg
        expr: max without (instance, replica, job) (ovn_nb_cfg) or rackwatch_scrapes:ovn_nb_cfg and on (cluster) ovn:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:ovn_nb_cfg[5m]) and on (cluster) ovn:rackwatch_scrapes:down
      - record: rackwatch_scrapes:ovn_sb_cfg
        expr: max without (instance, replica, job) (ovn_sb_cfg) or rackwatch_scrapes:ovn_sb_cfg and on (cluster) ovn:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:ovn_sb_cfg[5m]) and on (cluster) ovn:rackwatch_scrapes:down
      - record: rackwatch_scrapes:ovn_sb_cfg_changes5m
        expr: max without (instance, replica, job) (changes(ovn_sb_cfg[5m]) and ovn_sb_cfg) or rackwatch_scrapes:ovn_sb_cfg_changes5m and on (cluster) ovn:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:ovn_sb_cfg_changes5m[5m]) and on (cluster) ovn:rackwatch_scrapes:down
      - record: rackwatch_scrapes:ovn_northd_overdue_changes
        expr: max without (instance, replica, job) (ovn_northd_overdue_changes) or rackwatch_scrapes:ovn_northd_overdue_changes and on (cluster) ovn:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:ovn_northd_overdue_changes[5m]) and on (cluster) ovn:rackwatch_scrapes:down
      - record: rackwatch_scrapes:ovn_northd_start_timestamp_seconds_changes15m
        expr: max without (instance, replica, job) (changes(ovn_northd_start_timestamp_seconds[15m]) and ovn_northd_start_timestamp_seconds) or rackwatch_scrapes:ovn_northd_start_timestamp_seconds_changes15m and on (cluster) ovn:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:ovn_northd_start_timestamp_seconds_changes15m[5m]) and on (cluster) ovn:rackwatch_scrapes:down
      - record: rackwatch_scrapes:ovn_tunnel_up
        expr: max without (instance, replica, job) (ovn_tunnel_up) or rackwatch_scrapes:ovn_tunnel_up and on (cluster) ovn:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:ovn_tunnel_up[5m]) and on (cluster) ovn:rackwatch_scrapes:down
      - record: rackwatch_scrapes:ovn_tunnel_flaps_increase30m
        expr: max without (instance, replica, job) (increase(ovn_tunnel_flaps_total[30m]) and ovn_tunnel_flaps_total) or rackwatch_scrapes:ovn_tunnel_flaps_increase30m and on (cluster) ovn:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:ovn_tunnel_flaps_increase30m[5m]) and on (cluster) ovn:rackwatch_scrapes:down
      - record: rackwatch_scrapes:ovn_chassis_nb_cfg_lag
        expr: max without (instance, replica, job) (ovn_chassis_nb_cfg_lag) or rackwatch_scrapes:ovn_chassis_nb_cfg_lag and on (cluster) ovn:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:ovn_chassis_nb_cfg_lag[5m]) and on (cluster) ovn:rackwatch_scrapes:down
      - record: rackwatch_scrapes:ovn_chassis_nb_cfg_lag_delta5m
        expr: max without (instance, replica, job) (delta(ovn_chassis_nb_cfg_lag[5m]) and ovn_chassis_nb_cfg_lag) or rackwatch_scrapes:ovn_chassis_nb_cfg_lag_delta5m and on (cluster) ovn:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:ovn_chassis_nb_cfg_lag_delta5m[5m]) and on (cluster) ovn:rackwatch_scrapes:down
      - record: rackwatch_scrapes:ovn_chassis_nb_cfg_timestamp_seconds_changes5m
        expr: max without (instance, replica, job) (changes(ovn_chassis_nb_cfg_timestamp_seconds[5m]) and ovn_chassis_nb_cfg_timestamp_seconds) or rackwatch_scrapes:ovn_chassis_nb_cfg_timestamp_seconds_changes5m and on (cluster) ovn:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:ovn_chassis_nb_cfg_timestamp_seconds_changes5m[5m]) and on (cluster) ovn:rackwatch_scrapes:down
      - record: rackwatch_scrapes:ovn_controller_overdue_ports
        expr: max without (instance, replica, job) (ovn_controller_overdue_ports) or rackwatch_scrapes:ovn_controller_overdue_ports and on (cluster) ovn:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:ovn_controller_overdue_ports[5m]) and on (cluster) ovn:rackwatch_scrapes:down
      - record: rackwatch_scrapes:ovn_controller_flow_computations_rate5m
        expr: max without (instance, replica, job) (rate(ovn_controller_flow_computations_total[5m]) and ovn_controller_flow_computations_total) or rackwatch_scrapes:ovn_controller_flow_computations_rate5m and on (cluster) ovn:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:ovn_controller_flow_computations_rate5m[5m]) and on (cluster) ovn:rackwatch_scrapes:down
      - record: rackwatch_scrapes:ovn_vswitch_connections_ratio
        expr: max without (instance, replica, job) (ovn_vswitch_connections / (ovn_vswitch_connections_limit > 0)) or rackwatch_scrapes:ovn_vswitch_connections_ratio and on (cluster) ovn:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:ovn_vswitch_connections_ratio[5m]) and on (cluster) ovn:rackwatch_scrapes:down
      - record: host:node_nf_conntrack_entries:ratio
        expr: max without (replica, job) (node_nf_conntrack_entries / (node_nf_conntrack_entries_limit > 0)) or host:node_nf_conntrack_entries:ratio and on (cluster, instance) max_over_time(up[5m]) > up
      - record: rackwatch_scrapes:ovn_vswitch_datapath_lookups_rate5m
        expr: max without (instance, replica, job) (rate(ovn_vswitch_datapath_lookups_total[5m]) and ovn_vswitch_datapath_lookups_total) or rackwatch_scrapes:ovn_vswitch_datapath_lookups_rate5m and on (cluster) ovn:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:ovn_vswitch_datapath_lookups_rate5m[5m]) and on (cluster) ovn:rackwatch_scrapes:down
      - record: rackwatch_scrapes:ovn_load_balancer_backends_online
        expr: max without (instance, replica, job) (ovn_load_balancer_backends_online) or rackwatch_scrapes:ovn_load_balancer_backends_online and on (cluster) ovn:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:ovn_load_balancer_backends_online[5m]) and on (cluster) ovn:rackwatch_scrapes:down
      - record: rackwatch_scrapes:load_balancer_backends_online
        expr: max without (instance, replica, job) ({__name__=~"(lxd|incus)_load_balancer_backends_online"}) or rackwatch_scrapes:load_balancer_backends_online and on (cluster) ovn:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:load_balancer_backends_online[5m]) and on (cluster) ovn:rackwatch_scrapes:down
      - record: rackwatch_scrapes:ovn_service_monitor_state
        expr: max without (instance, replica, job) (ovn_service_monitor_state) or rackwatch_scrapes:ovn_service_monitor_state and on (cluster) ovn:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:ovn_service_monitor_state[5m]) and on (cluster) ovn:rackwatch_scrapes:down
      - record: rackwatch_scrapes:ovn_absent_backend
        expr: max without (instance, replica, job) (topk by (cluster, network, backend) (1, rackwatch_absence_info{backend!=""} or on (cluster, network, backend) last_over_time(rackwatch_absence_info{backend!=""}[1h]))) or rackwatch_scrapes:ovn_absent_backend and on (cluster) ovn:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:ovn_absent_backend[5m]) and on (cluster) ovn:rackwatch_scrapes:down
      - record: rackwatch_scrapes:load_balancer_backend_state
        expr: max without (instance, replica, job) ({__name__=~"(lxd|incus)_load_balancer_backend_state"}) or rackwatch_scrapes:load_balancer_backend_state and on (cluster) ovn:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:load_balancer_backend_state[5m]) and on (cluster) ovn:rackwatch_scrapes:down
      - alert: OvnGatewayUnbound
        expr: (rackwatch_scrapes:ovn_gateway_unbound == 1) unless on (cluster, network) rackwatch_scrapes:ovn_accepted{alert="OvnGatewayUnbound"}
        for: 2m
        keep_firing_for: 5m
        labels:
          severity: critical
          component: ovn
      - alert: OvnGatewayNotPreferred
        expr: (rackwatch_scrapes:ovn_gateway_on_preferred_chassis == 0) * on (cluster, network) group_left (absent) rackwatch_scrapes:ovn_absent_gateway or ignoring (absent) rackwatch_scrapes:ovn_gateway_on_preferred_chassis == 0
        for: 1h
        keep_firing_for: 5m
        labels:
          severity: info
          component: ovn
          maintenance: expected
      - alert: OvnGatewayMoving
        expr: rackwatch_scrapes:ovn_gateway_moves_increase30m > 6
        for: 1m
        keep_firing_for: 5m
        labels:
          severity: warning
          component: ovn
      - alert: OvnNextHopDown
        expr: rackwatch_scrapes:ovn_finding{check="OvnNextHopDown"} == 1
        for: 5m
        keep_firing_for: 5m
        labels:
          severity: warning
          component: ovn
          absent: "{{ $labels.member }}"
          scope: member
      - alert: OvnUplinkDown
        expr: rackwatch_scrapes:ovn_finding{check="OvnUplinkDown"} == 1
        for: 2m
        keep_firing_for: 5m
        labels:
          severity: critical
          component: ovn
          absent: "{{ $labels.member }}"
          scope: member
      - alert: OvnPortMisplaced
        expr: (rackwatch_scrapes:ovn_port_location_mismatch == 1) unless on (cluster, project, name, device) rackwatch_scrapes:ovn_accepted{alert="OvnPortMisplaced"}
        for: 5m
        keep_firing_for: 5m
        labels:
          severity: warning
          component: ovn
      - alert: OvnPortDown
        expr: (rackwatch_scrapes:ovn_port_up == 0 and on (cluster, project, name) rackwatch_scrapes:ovn_running_instance == 1) unless on (cluster, project, name, device) rackwatch_scrapes:ovn_accepted{alert="OvnPortDown"}
        for: 5m
        keep_firing_for: 5m
        labels:
          severity: warning
          component: ovn
          absent: "{{ $labels.member }}"
          scope: member
      - alert: OvnPortMissing
        expr: rackwatch_scrapes:ovn_finding{check="OvnPortMissing"} == 1
        for: 5m
        keep_firing_for: 5m
        labels:
          severity: warning
          component: ovn
          absent: "{{ $labels.member }}"
          scope: member
      - alert: OvnDatabaseServerDown
        expr: ((rackwatch_scrapes:ovn_db_up == 0) * on (cluster, server) group_left (absent) rackwatch_scrapes:ovn_absent_server or ignoring (absent) rackwatch_scrapes:ovn_db_up == 0) unless on (cluster, db, server) rackwatch_scrapes:ovn_accepted{alert="OvnDatabaseServerDown"}
        for: 5m
        keep_firing_for: 5m
        labels:
          severity: warning
          component: ovn
          maintenance: expected
      - alert: OvnDatabaseServerCutOff
        expr: (((rackwatch_scrapes:ovn_db_connected == 0) * on (cluster, server) group_left (absent) rackwatch_scrapes:ovn_absent_server or ignoring (absent) rackwatch_scrapes:ovn_db_connected == 0) and on (cluster, db, server) rackwatch_scrapes:ovn_db_up == 1) unless on (cluster, db, server) rackwatch_scrapes:ovn_accepted{alert="OvnDatabaseServerCutOff"}
        for: 5m
        keep_firing_for: 5m
        labels:
          severity: warning
          component: ovn
          maintenance: expected
      - alert: OvnDatabaseMemberDead
        expr: rackwatch_scrapes:ovn_finding{check="OvnDatabaseMemberDead"} == 1
        for: 5m
        keep_firing_for: 5m
        labels:
          severity: warning
          component: ovn
          absent: "{{ $labels.member }}"
          scope: member
      - alert: OvnDatabaseNoQuorum
        expr: (rackwatch_scrapes:ovn_db_no_quorum unless on (cluster) ovn:rackwatch_scrapes:slow or rackwatch_scrapes:ovn_db_no_quorum and rackwatch_scrapes:ovn_db_no_quorum offset 1m) unless on (cluster) rackwatch_scrapes:ovn_outage_effect{check="OvnSilent"} unless on (cluster, db) rackwatch_scrapes:ovn_accepted{alert="OvnDatabaseNoQuorum"}
        for: 1m
        keep_firing_for: 12m
        labels:
          severity: critical
          component: ovn
      - alert: OvnDatabaseNoLeader
        expr: (rackwatch_scrapes:ovn_db_no_leader unless on (cluster) ovn:rackwatch_scrapes:slow or rackwatch_scrapes:ovn_db_no_leader and rackwatch_scrapes:ovn_db_no_leader offset 1m) unless on (cluster, db) rackwatch_scrapes:ovn_accepted{alert="OvnDatabaseNoLeader"}
        for: 1m
        keep_firing_for: 6m
        labels:
          severity: critical
          component: ovn
      - alert: OvnDatabaseSplit
        expr: (count by (cluster, db) (count by (cluster, db, cid) (rackwatch_scrapes:ovn_db_info{cid!=""})) > 1) unless on (cluster, db) rackwatch_scrapes:ovn_accepted{alert="OvnDatabaseSplit"}
        for: 5m
        keep_firing_for: 5m
        labels:
          severity: critical
          component: ovn
      - alert: OvnNorthdStuck
        expr: (rackwatch_scrapes:ovn_nb_cfg - rackwatch_scrapes:ovn_sb_cfg > 0 unless rackwatch_scrapes:ovn_sb_cfg_changes5m > 0 or rackwatch_scrapes:ovn_northd_overdue_changes > 0) unless on (cluster) rackwatch_scrapes:ovn_accepted{alert="OvnNorthdStuck"}
        for: 5m
        keep_firing_for: 5m
        labels:
          severity: critical
          component: ovn
      - alert: OvnNorthdCutOff
        expr: rackwatch_scrapes:ovn_finding{check="OvnNorthdCutOff"} == 1
        for: 5m
        keep_firing_for: 5m
        labels:
          severity: warning
          component: ovn
          absent: "{{ $labels.member }}"
          scope: member
      - alert: OvnNorthdCrashing
        expr: (rackwatch_scrapes:ovn_northd_start_timestamp_seconds_changes15m >= 4) unless on (cluster) rackwatch_scrapes:ovn_accepted{alert="OvnNorthdCrashing"}
        for: 1m
        keep_firing_for: 15m
        labels:
          severity: warning
          component: ovn
      - alert: OvnTunnelDown
        expr: (rackwatch_scrapes:ovn_tunnel_up == 0) unless on (cluster, member, peer) rackwatch_scrapes:ovn_accepted{alert="OvnTunnelDown"}
        for: 2m
        keep_firing_for: 5m
        labels:
          severity: warning
          component: ovn
          absent: "{{ $labels.peer }}"
          maintenance: expected
      - alert: OvnTunnelFlapping
        expr: (rackwatch_scrapes:ovn_tunnel_flaps_increase30m > 6) unless on (cluster, member, peer) rackwatch_scrapes:ovn_accepted{alert="OvnTunnelFlapping"}
        for: 1m
        keep_firing_for: 5m
        labels:
          severity: warning
          component: ovn
      - alert: OvnChassisBehind
        expr: (rackwatch_scrapes:ovn_chassis_nb_cfg_lag > 0 unless rackwatch_scrapes:ovn_chassis_nb_cfg_lag_delta5m < on (cluster) group_left () 0.5 * max by (cluster) (delta(ovn_sb_cfg[5m])) unless (rackwatch_scrapes:ovn_chassis_nb_cfg_timestamp_seconds_changes5m > 0 unless on (cluster) rackwatch_scrapes:ovn_sb_cfg) or rackwatch_scrapes:ovn_controller_overdue_ports > 0) unless on (cluster, member) rackwatch_scrapes:ovn_accepted{alert="OvnChassisBehind"}
        for: 5m
        keep_firing_for: 5m
        labels:
          severity: warning
          component: ovn
          absent: "{{ $labels.member }}"
          scope: member
      - alert: OvnChassisStale
        expr: rackwatch_scrapes:ovn_finding{check="OvnChassisStale"} == 1
        for: 60m
        keep_firing_for: 5m
        labels:
          severity: info
          component: ovn
          absent: "{{ $labels.member }}"
          scope: member
      - alert: OvnSystemIdShared
        expr: rackwatch_scrapes:ovn_finding{check="OvnSystemIdShared"} == 1
        for: 2m
        keep_firing_for: 5m
        labels:
          severity: warning
          component: ovn
          absent: "{{ $labels.member }}"
          scope: member
      - alert: OvnControllerCutOff
        expr: rackwatch_scrapes:ovn_finding{check="OvnControllerCutOff"} == 1
        for: 5m
        keep_firing_for: 5m
        labels:
          severity: warning
          component: ovn
          absent: "{{ $labels.member }}"
          scope: member
      - alert: OvnControllerRecomputing
        expr: max without (kind) (rackwatch_scrapes:ovn_controller_flow_computations_rate5m{kind="full"}) > 1
        for: 10m
        keep_firing_for: 5m
        labels:
          severity: warning
          component: ovn
      - alert: OvnVswitchDown
        expr: rackwatch_scrapes:ovn_finding{check="OvnVswitchDown"} == 1
        for: 2m
        keep_firing_for: 5m
        labels:
          severity: warning
          component: ovn
          absent: "{{ $labels.member }}"
          scope: member
      - alert: OvnVswitchPortFailed
        expr: rackwatch_scrapes:ovn_finding{check="OvnVswitchPortFailed"} == 1
        for: 5m
        keep_firing_for: 5m
        labels:
          severity: warning
          component: ovn
          absent: "{{ $labels.member }}"
          scope: member
      - alert: ConnectionsNearlyFull
        expr: (rackwatch_scrapes:ovn_vswitch_connections_ratio > 0.9 or host:node_nf_conntrack_entries:ratio > 0.9) unless on (cluster, member) rackwatch_scrapes:ovn_accepted{alert="ConnectionsNearlyFull"}
        for: 5m
        keep_firing_for: 5m
        labels:
          severity: warning
          component: network
      - alert: OvnPacketsLost
        expr: max without (result) (rackwatch_scrapes:ovn_vswitch_datapath_lookups_rate5m{result="lost"}) > 1
        for: 10m
        keep_firing_for: 5m
        labels:
          severity: warning
          component: ovn
      - alert: NatPortsExhausted
        expr: max without (replica, job) (rate(node_nf_conntrack_stat_insert_failed[5m])) > 1
        for: 5m
        keep_firing_for: 5m
        labels:
          severity: warning
          component: network
      - alert: OvnLoadBalancerDown
        expr: (rackwatch_scrapes:ovn_load_balancer_backends_online == 0 or rackwatch_scrapes:load_balancer_backends_online == 0 unless on (cluster) rackwatch_scrapes:ovn_load_balancer_backends_online) unless on (cluster, vip, protocol) rackwatch_scrapes:ovn_accepted{alert="OvnLoadBalancerDown"}
        for: 3m
        keep_firing_for: 5m
        labels:
          severity: critical
          component: ovn
      - alert: OvnBackendDown
        expr: ((rackwatch_scrapes:ovn_service_monitor_state{state=~"offline|error"} == 1) * on (cluster, network, backend) group_left (absent) rackwatch_scrapes:ovn_absent_backend or ignoring (absent) rackwatch_scrapes:ovn_service_monitor_state{state=~"offline|error"} == 1 or rackwatch_scrapes:load_balancer_backend_state{state=~"offline|error"} == 1 unless on (cluster) rackwatch_scrapes:ovn_service_monitor_state) unless on (cluster, network, backend, protocol) rackwatch_scrapes:ovn_accepted{alert="OvnBackendDown"}
        for: 5m
        keep_firing_for: 5m
        labels:
          severity: warning
          component: ovn
          maintenance: expected
