groups:
  - name: ovn
    rules:
      - record: ovn:rackwatch_alert:held
        expr: label_replace(rackwatch_alert{rule_file="ovn"} unless (rackwatch_alert{alert=~"OvnDatabaseServerDown|OvnDatabaseNoQuorum|OvnDatabaseNoLeader"} and on (cluster, instance) instance:rackwatch_answers:cut_off), "alertname", "$1", "alert", "(.*)") or (ovn:rackwatch_alert:held and on (cluster, job, instance) last_over_time(rackwatch_replica_rank[5m]) or ovn:rackwatch_alert:held and on (cluster, alertname, backend, db, device, member, name, network, peer, project, protocol, server, thing, vip) ALERTS{alertstate="firing"}) and on (cluster, job, instance) up unless on (cluster, job, instance) rackwatch_replica_rank > 0 unless on (cluster, sources) rackwatch_replica_rank > 0
      - record: ovn:rackwatch_alert:ended
        expr: max without (instance, replica, job) (label_replace(rackwatch_alert_ended_info{rule_file="ovn"}, "alertname", "$1", "alert", "(.*)")) and on (cluster, alertname, backend, db, device, member, name, network, peer, project, protocol, server, thing, vip) ALERTS{alertstate="firing"} unless on (cluster, alertname, backend, db, device, member, name, network, peer, project, protocol, server, thing, vip) ovn:rackwatch_alert:held
      - record: ovn:rackwatch_alert:closing
        expr: (ovn:rackwatch_alert:ended unless ovn:rackwatch_alert:closing) or 0 * ovn:rackwatch_alert:ended
      - record: ovn:rackwatch_alert:merged
        expr: label_replace(max without (instance, replica, job, alert, rule_file, sources, explained_by, away) (ovn:rackwatch_alert:held) and on (cluster, alertname, backend, db, device, member, name, network, peer, project, protocol, server, thing, vip) ( ovn:rackwatch_alert:held{explained_by="maintenance"} or ovn:rackwatch_alert:held{explained_by="cause"} unless on (cluster, instance) instance:rackwatch_answers:cut_off or ovn:rackwatch_alert:held{explained_by!=""} and on (cluster, job, instance) (instance:rackwatch_replica_rank:speaker or rackwatch_outage_info and on (cluster, outage) ALERTS{alertname="Outage"}) or ovn:rackwatch_alert:held and on (cluster, away) member:rackwatch_alert:away ) unless on (cluster, alertname, backend, db, device, member, name, network, peer, project, protocol, server, thing, vip) ALERTS{alertstate="firing", explained=""}, "explained", "true", "", "") or ignoring (explained) max without (instance, replica, job, alert, rule_file, sources, explained_by, away) (ovn:rackwatch_alert:held) or last_over_time(ovn:rackwatch_alert:merged[2m30s]) and on (cluster, alertname, backend, db, device, member, name, network, peer, project, protocol, server, thing, vip) ovn:rackwatch_alert:closing == 1 and on (cluster, alertname, backend, db, device, member, name, network, peer, project, protocol, server, thing, vip, explained) ALERTS{alertstate="firing"}
      - record: ovn:rackwatch_utc_offset_seconds:last
        expr: topk by (cluster) (1, max by (cluster, utc_offset) (rackwatch_utc_offset_seconds)) or on (cluster) ovn:rackwatch_utc_offset_seconds:last and on (cluster) up
      - record: rackwatch_scrapes:ovn_period
        expr: max without (instance, replica, job) ((rackwatch_alert_last_seen_timestamp_seconds{rule_file="ovn"} + clamp_max(idelta(rackwatch_alert_last_seen_timestamp_seconds{rule_file="ovn"}[5m]), 120) or rackwatch_alert_last_seen_timestamp_seconds{rule_file="ovn"}) + on (cluster) group_left (utc_offset) ovn:rackwatch_utc_offset_seconds:last) or on (cluster, alert) rackwatch_scrapes:ovn_period and on (cluster, alert) (ovn:rackwatch_alert:held or ovn:rackwatch_alert:ended)
      - record: ovn:rackwatch_scrapes:lost
        expr: group by (cluster) (last_over_time({__name__=~"rackwatch_build_info|rackwatch_target_up"}[5m])) unless on (cluster) {__name__=~"rackwatch_build_info|rackwatch_target_up"}
      - record: ovn:rackwatch_scrapes:down
        expr: max by (cluster) (up{exporter="rackwatch"} or up{job="rackwatch"} or up and on (cluster, job, instance) instance:rackwatch_scrapes:success_ratio2m) == 0 unless on (cluster) (last_over_time(rackwatch_build_info[6m]) or last_over_time(ovn:rackwatch_scrapes:down[2m30s]))
      - record: rackwatch_scrapes:ovn_gateway_on_preferred_chassis
        expr: max without (instance, replica, job) (ovn_gateway_on_preferred_chassis) or rackwatch_scrapes:ovn_gateway_on_preferred_chassis and on (cluster) ovn:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:ovn_gateway_on_preferred_chassis[5m]) and on (cluster) ovn:rackwatch_scrapes:down
      - record: rackwatch_scrapes:ovn_absent_gateway
        expr: max without (instance, replica, job) (topk by (cluster, network) (1, rackwatch_absence_info{network!="", backend=""} or on (cluster, network) last_over_time(rackwatch_absence_info{network!="", backend=""}[1h]))) or rackwatch_scrapes:ovn_absent_gateway and on (cluster) ovn:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:ovn_absent_gateway[5m]) and on (cluster) ovn:rackwatch_scrapes:down
      - record: rackwatch_scrapes:ovn_gateway_moves_increase30m
        expr: max without (instance, replica, job) (increase(ovn_gateway_moves_total[30m]) and ovn_gateway_moves_total) or rackwatch_scrapes:ovn_gateway_moves_increase30m and on (cluster) ovn:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:ovn_gateway_moves_increase30m[5m]) and on (cluster) ovn:rackwatch_scrapes:down
      - record: rackwatch_scrapes:ovn_controller_flow_computations_rate5m
        expr: max without (instance, replica, job) (rate(ovn_controller_flow_computations_total[5m]) and ovn_controller_flow_computations_total) or rackwatch_scrapes:ovn_controller_flow_computations_rate5m and on (cluster) ovn:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:ovn_controller_flow_computations_rate5m[5m]) and on (cluster) ovn:rackwatch_scrapes:down
      - record: host:node_nf_conntrack_entries:ratio
        expr: max without (replica, job) (node_nf_conntrack_entries / (node_nf_conntrack_entries_limit > 0)) or host:node_nf_conntrack_entries:ratio and on (cluster, instance) max_over_time(up[5m]) > up
      - record: rackwatch_scrapes:ovn_accepted
        expr: max without (instance, replica, job) (rackwatch_alert_accepted_info) or rackwatch_scrapes:ovn_accepted and on (cluster) ovn:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:ovn_accepted[5m]) and on (cluster) ovn:rackwatch_scrapes:down
      - record: rackwatch_scrapes:ovn_vswitch_datapath_lookups_rate5m
        expr: max without (instance, replica, job) (rate(ovn_vswitch_datapath_lookups_total[5m]) and ovn_vswitch_datapath_lookups_total) or rackwatch_scrapes:ovn_vswitch_datapath_lookups_rate5m and on (cluster) ovn:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:ovn_vswitch_datapath_lookups_rate5m[5m]) and on (cluster) ovn:rackwatch_scrapes:down
      - record: ovn:rackwatch_alert_explained_info:speaker
        expr: (rackwatch_alert_explained_info{rule_file="ovn"} or ovn:rackwatch_alert_explained_info:speaker unless on (cluster, job, instance) rackwatch_replica_rank > 0) and on (cluster, job, instance) instance:rackwatch_replica_rank:speaker
      - alert: OvnGatewayUnbound
        expr: ovn:rackwatch_alert:merged{alertname="OvnGatewayUnbound"}
        for: 2m
        keep_firing_for: 3m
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
        expr: ovn:rackwatch_alert:merged{alertname="OvnNextHopDown"}
        for: 5m
        keep_firing_for: 3m
        labels:
          severity: warning
          component: ovn
          absent: "{{ $labels.member }}"
          scope: member
      - alert: OvnUplinkDown
        expr: ovn:rackwatch_alert:merged{alertname="OvnUplinkDown"}
        for: 2m
        keep_firing_for: 3m
        labels:
          severity: critical
          component: ovn
          absent: "{{ $labels.member }}"
          scope: member
      - alert: OvnPortMisplaced
        expr: ovn:rackwatch_alert:merged{alertname="OvnPortMisplaced"}
        for: 5m
        keep_firing_for: 3m
        labels:
          severity: warning
          component: ovn
      - alert: OvnPortDown
        expr: ovn:rackwatch_alert:merged{alertname="OvnPortDown"}
        for: 5m
        keep_firing_for: 3m
        labels:
          severity: warning
          component: ovn
          absent: "{{ $labels.member }}"
          scope: member
      - alert: OvnPortMissing
        expr: ovn:rackwatch_alert:merged{alertname="OvnPortMissing"}
        for: 5m
        keep_firing_for: 3m
        labels:
          severity: warning
          component: ovn
          absent: "{{ $labels.member }}"
          scope: member
      - alert: OvnDatabaseServerDown
        expr: ovn:rackwatch_alert:merged{alertname="OvnDatabaseServerDown"}
        for: 5m
        keep_firing_for: 3m
        labels:
          severity: warning
          component: ovn
          maintenance: expected
      - alert: OvnDatabaseServerCutOff
        expr: ovn:rackwatch_alert:merged{alertname="OvnDatabaseServerCutOff"}
        for: 5m
        keep_firing_for: 3m
        labels:
          severity: warning
          component: ovn
          maintenance: expected
      - alert: OvnDatabaseMemberDead
        expr: ovn:rackwatch_alert:merged{alertname="OvnDatabaseMemberDead"}
        for: 5m
        keep_firing_for: 3m
        labels:
          severity: warning
          component: ovn
          absent: "{{ $labels.member }}"
          scope: member
      - alert: OvnDatabaseNoQuorum
        expr: ovn:rackwatch_alert:merged{alertname="OvnDatabaseNoQuorum"}
        for: 1m
        keep_firing_for: 3m
        labels:
          severity: critical
          component: ovn
      - alert: OvnDatabaseNoLeader
        expr: ovn:rackwatch_alert:merged{alertname="OvnDatabaseNoLeader"}
        for: 1m
        keep_firing_for: 3m
        labels:
          severity: critical
          component: ovn
      - alert: OvnDatabaseSplit
        expr: ovn:rackwatch_alert:merged{alertname="OvnDatabaseSplit"}
        for: 5m
        keep_firing_for: 3m
        labels:
          severity: critical
          component: ovn
      - alert: OvnNorthdStuck
        expr: ovn:rackwatch_alert:merged{alertname="OvnNorthdStuck"}
        for: 5m
        keep_firing_for: 3m
        labels:
          severity: critical
          component: ovn
      - alert: OvnNorthdCutOff
        expr: ovn:rackwatch_alert:merged{alertname="OvnNorthdCutOff"}
        for: 5m
        keep_firing_for: 3m
        labels:
          severity: warning
          component: ovn
          absent: "{{ $labels.member }}"
          scope: member
      - alert: OvnNorthdCrashing
        expr: ovn:rackwatch_alert:merged{alertname="OvnNorthdCrashing"}
        for: 1m
        keep_firing_for: 3m
        labels:
          severity: warning
          component: ovn
      - alert: OvnTunnelDown
        expr: ovn:rackwatch_alert:merged{alertname="OvnTunnelDown"}
        for: 2m
        keep_firing_for: 3m
        labels:
          severity: warning
          component: ovn
          absent: "{{ $labels.peer }}"
          maintenance: expected
      - alert: OvnTunnelFlapping
        expr: ovn:rackwatch_alert:merged{alertname="OvnTunnelFlapping"}
        for: 1m
        keep_firing_for: 3m
        labels:
          severity: warning
          component: ovn
      - alert: OvnChassisBehind
        expr: ovn:rackwatch_alert:merged{alertname="OvnChassisBehind"}
        for: 5m
        keep_firing_for: 3m
        labels:
          severity: warning
          component: ovn
          absent: "{{ $labels.member }}"
          scope: member
      - alert: OvnChassisStale
        expr: ovn:rackwatch_alert:merged{alertname="OvnChassisStale"}
        for: 60m
        keep_firing_for: 3m
        labels:
          severity: info
          component: ovn
          absent: "{{ $labels.member }}"
          scope: member
      - alert: OvnSystemIdShared
        expr: ovn:rackwatch_alert:merged{alertname="OvnSystemIdShared"}
        for: 2m
        keep_firing_for: 3m
        labels:
          severity: warning
          component: ovn
          absent: "{{ $labels.member }}"
          scope: member
      - alert: OvnControllerCutOff
        expr: ovn:rackwatch_alert:merged{alertname="OvnControllerCutOff"}
        for: 5m
        keep_firing_for: 3m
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
        expr: ovn:rackwatch_alert:merged{alertname="OvnVswitchDown"}
        for: 2m
        keep_firing_for: 3m
        labels:
          severity: warning
          component: ovn
          absent: "{{ $labels.member }}"
          scope: member
      - alert: OvnVswitchPortFailed
        expr: ovn:rackwatch_alert:merged{alertname="OvnVswitchPortFailed"}
        for: 5m
        keep_firing_for: 3m
        labels:
          severity: warning
          component: ovn
          absent: "{{ $labels.member }}"
          scope: member
      - alert: ConnectionsNearlyFull
        expr: ((host:node_nf_conntrack_entries:ratio > 0.9) unless on (cluster, member) rackwatch_scrapes:ovn_accepted{alert="ConnectionsNearlyFull"}) * on (cluster, member) group_left (explained) topk by (cluster, member) (1, ovn:rackwatch_alert_explained_info:speaker{alert="ConnectionsNearlyFull"}) unless on (cluster, member) ALERTS{alertname="ConnectionsNearlyFull", alertstate="firing", explained=""} or ignoring (explained) ((host:node_nf_conntrack_entries:ratio > 0.9) unless on (cluster, member) rackwatch_scrapes:ovn_accepted{alert="ConnectionsNearlyFull"}) or on (cluster, member) ovn:rackwatch_alert:merged{alertname="ConnectionsNearlyFull"}
        for: 5m
        keep_firing_for: 3m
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
        expr: ovn:rackwatch_alert:merged{alertname="OvnLoadBalancerDown"}
        for: 3m
        keep_firing_for: 3m
        labels:
          severity: critical
          component: ovn
      - alert: OvnBackendDown
        expr: ovn:rackwatch_alert:merged{alertname="OvnBackendDown"}
        for: 5m
        keep_firing_for: 3m
        labels:
          severity: warning
          component: ovn
          maintenance: expected
