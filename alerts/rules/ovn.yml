# Generated from src/checks and src/rules by `npm run rules`.
#
# OVN: its databases, ovn-northd, gateways, chassis and ports.
groups:
  - name: ovn
    rules:
      # Each `rackwatch_scrapes:*` rule records the maximum of all rackwatch replicas. While scrapes fail, it keeps its last
      # values for five minutes (`:lost`). After that, it repeats them for one evaluation every few minutes (`:down`), so that
      # `keep_firing_for` keeps firing alerts active and `for` prevents new ones. See "Failed scrapes" in ../README.md.
      - record: ovn:rackwatch_scrapes:lost
        expr: group by (cluster) (last_over_time({__name__=~"rackwatch_(build_info|target_up)"}[5m])) unless on (cluster) {__name__=~"rackwatch_(build_info|target_up)"}
      - record: ovn:rackwatch_scrapes:down
        expr: max by (cluster) (up{exporter="rackwatch"} or up{job="rackwatch"} or up and on (cluster, job, instance) last_over_time(rackwatch_build_info[1d])) == 0 unless on (cluster) (last_over_time(rackwatch_build_info[6m]) or last_over_time(ovn:rackwatch_scrapes:down[4m]))
      - record: rackwatch_scrapes:ovn_gateway_unbound
        expr: max without (instance, replica, job) (ovn_gateway_unbound) or rackwatch_scrapes:ovn_gateway_unbound and on (cluster) ovn:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:ovn_gateway_unbound[5m]) and on (cluster) ovn:rackwatch_scrapes:down
      # Faults that `rackwatch accept` has accepted. The last line of an alert excludes them.
      - record: rackwatch_scrapes:ovn_accepted
        expr: max without (instance, replica, job) (rackwatch_alert_accepted_info) or rackwatch_scrapes:ovn_accepted and on (cluster) ovn:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:ovn_accepted[5m]) and on (cluster) ovn:rackwatch_scrapes:down
      # The time zone of rackwatch, also while it is down. See "Times in messages" in ../README.md.
      - record: ovn:rackwatch_utc_offset_seconds:last
        expr: topk by (cluster) (1, max by (cluster, utc_offset) (rackwatch_utc_offset_seconds)) or on (cluster) ovn:rackwatch_utc_offset_seconds:last and on (cluster) up
      # The local time of the next scrape. Prometheus keeps the annotations from the last scrape with a fault, and the
      # next one finds the repair.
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
      # A single server that is connected to a majority proves that there is a quorum, even if rackwatch reaches no
      # other server.
      - record: rackwatch_scrapes:ovn_db_no_quorum
        expr: rackwatch_scrapes:ovn_db_servers_connected == 0 and rackwatch_scrapes:ovn_db_servers > 0
      # Scrapes are more than a minute apart. Alerts with `for: 1m` then wait a minute longer, so that they need a second reading.
      # The offset excludes targets that are too new to have five samples.
      - record: ovn:rackwatch_scrapes:slow
        expr: min by (cluster) (count_over_time(up[5m30s]) and up offset 5m and on (cluster, job, instance) {__name__=~"rackwatch_(build_info|target_up)"}) < 5
      # Effects of the loss of all servers, which AllSourcesSilent or ClusterSilent reports in one notification.
      - record: rackwatch_scrapes:ovn_outage_effect
        expr: max without (instance, replica, job) (rackwatch_finding_cause_info{cause_check="ClusterSilent"}) or rackwatch_scrapes:ovn_outage_effect and on (cluster) ovn:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:ovn_outage_effect[5m]) and on (cluster) ovn:rackwatch_scrapes:down
      - record: rackwatch_scrapes:ovn_db_leader
        expr: max without (instance, replica, job) (ovn_db_leader) or rackwatch_scrapes:ovn_db_leader and on (cluster) ovn:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:ovn_db_leader[5m]) and on (cluster) ovn:rackwatch_scrapes:down
      # Aggregated over servers, because one leader is sufficient. A server that is connected to a majority has a
      # leader, even if the leader is not among the servers that rackwatch reads.
      - record: rackwatch_scrapes:ovn_db_no_leader
        expr: >-
          max without (server) (rackwatch_scrapes:ovn_db_leader) == 0
          and rackwatch_scrapes:ovn_db_servers_connected == 0
          and rackwatch_scrapes:ovn_db_servers > 0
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
      # The alerts whose findings an outage reports. They get the label `explained`, unless they have fired without it.
      - record: ovn:rackwatch_alert_explained_info:speaker
        expr: >-
          (rackwatch_alert_explained_info{rule_file="ovn"}
          or ovn:rackwatch_alert_explained_info:speaker unless on (cluster, job, instance) rackwatch_replica_rank > 0) and on (cluster, job, instance) instance:rackwatch_replica_rank:speaker

      # The label `network` is the name in OVN. Texts look up the name in LXD or Incus.
      - alert: OvnGatewayUnbound
        expr: >-
          ((rackwatch_scrapes:ovn_gateway_unbound == 1)
          unless on (cluster, network) rackwatch_scrapes:ovn_accepted{alert="OvnGatewayUnbound"})
          * on (cluster, network) group_left (explained) topk by (cluster, network) (1, ovn:rackwatch_alert_explained_info:speaker{alert="OvnGatewayUnbound"})
          unless on (cluster, network) ALERTS{alertname="OvnGatewayUnbound", alertstate="firing", explained=""}
          or ignoring (explained) ((rackwatch_scrapes:ovn_gateway_unbound == 1)
          unless on (cluster, network) rackwatch_scrapes:ovn_accepted{alert="OvnGatewayUnbound"})
        for: 2m # a failover takes seconds with BFD, or up to a minute without
        keep_firing_for: 5m
        labels: { severity: critical, component: ovn }
        annotations:
          summary: Network {{ range printf "topk(1, ovn_network_info{cluster=%q, network=%q, project!=''})" $labels.cluster $labels.network | query }}{{ if ne .Labels.project "default" }}{{ .Labels.project }}/{{ end }}{{ .Labels.lxd_network }}{{ else }}{{ $labels.network }}{{ end }} has no gateway
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='OvnGatewayUnbound', cluster=%q, network=%q})" $labels.cluster $labels.network | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            The gateway of {{ range printf "topk(1, ovn_network_info{cluster=%q, network=%q, project!=''})" $labels.cluster $labels.network | query }}{{ if ne .Labels.project "default" }}{{ .Labels.project }}/{{ end }}{{ .Labels.lxd_network }}{{ else }}{{ $labels.network }}{{ end }} has had no chassis for two minutes. Its instances have no external connection in either
            direction. Run ovn-sbctl show, then systemctl status ovn-controller on the members that can have the gateway.
          runbook_url: /runbooks/OvnGatewayUnbound.md
          dashboard_url: /d/rackwatch-network
          dashboard_panel: "61773" # Networks
          # The causes of faults and the state of the alert's cluster, as on the overview. Notifications start with this text.
          verdict: &verdict >-
            {{ $cluster := $labels.cluster }}{{ range printf "topk(1, rackwatch_verdict{cluster=%q, part='cluster'} == 1)" $cluster | query -}}
            {{ if eq .Labels.state "ok" }}rackwatch finds no outage{{ else if eq .Labels.state "unknown" }}The overall state is unknown{{ else }}The overall state is {{ .Labels.state }}
            {{- range printf "max(rackwatch_verdict_instances_down{cluster=%q}) > 0" $cluster | query }}, with {{ .Value }} instance{{ if ne .Value 1.0 }}s{{ end }} down{{ end }}
            {{- range printf "topk(1, count by (cause_thing) (rackwatch_finding_cause_info{cluster=%q, cause_thing=~'(server|instance|osd|link|supply)[.].+'} and on (cluster, check, thing) rackwatch_finding{state=%q}))" $cluster .Labels.state | query }}
            {{- range printf "topk(1, rackwatch_finding{cluster=%q, thing=%q})" $cluster .Labels.cause_thing | query }}, mainly because of {{ if match "Maintenance|Evacuated" .Labels.check }}the maintenance of {{ end }}{{ reReplaceAll "^default/" "" .Labels.name }}{{ end }}{{ end }}{{ end }}.
            {{- end }}
          last_seen: '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
          last_seen_local: '{{ range printf "time() + ovn:rackwatch_utc_offset_seconds:last{cluster=%q}" $labels.cluster | query }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}'
          fault_period: >-
            {{ with printf "rackwatch_scrapes:ovn_period{alert='OvnGatewayUnbound', cluster=%q, network=%q}" $labels.cluster $labels.network | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}

      - alert: OvnGatewayNotPreferred
        expr: >-
          (rackwatch_scrapes:ovn_gateway_on_preferred_chassis == 0) * on (cluster, network) group_left (absent) rackwatch_scrapes:ovn_absent_gateway
          or ignoring (absent) rackwatch_scrapes:ovn_gateway_on_preferred_chassis == 0
        for: 1h # after a reboot, gateways return within seconds
        keep_firing_for: 5m
        labels: { severity: info, component: ovn, maintenance: expected }
        annotations:
          summary: The gateway of {{ range printf "topk(1, ovn_network_info{cluster=%q, network=%q, project!=''})" $labels.cluster $labels.network | query }}{{ if ne .Labels.project "default" }}{{ .Labels.project }}/{{ end }}{{ .Labels.lxd_network }}{{ else }}{{ $labels.network }}{{ end }} is not on its preferred chassis
          description: >-
            The gateway of {{ range printf "topk(1, ovn_network_info{cluster=%q, network=%q, project!=''})" $labels.cluster $labels.network | query }}{{ if ne .Labels.project "default" }}{{ .Labels.project }}/{{ end }}{{ .Labels.lxd_network }}{{ else }}{{ $labels.network }}{{ end }} has been on a chassis with a lower priority for an hour. The gateway works, but its
            preferred chassis does not. Compare ovn-sbctl show with ovn-nbctl list ha_chassis.
          runbook_url: /runbooks/OvnGatewayNotPreferred.md
          dashboard_url: /d/rackwatch-network
          dashboard_panel: "61773" # Networks
          verdict: *verdict
          last_seen: '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
          last_seen_local: '{{ range printf "time() + ovn:rackwatch_utc_offset_seconds:last{cluster=%q}" $labels.cluster | query }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}'

      # A reboot moves a gateway twice: to another chassis and back.
      - alert: OvnGatewayMoving
        expr: rackwatch_scrapes:ovn_gateway_moves_increase30m > 6
        for: 1m # the range of the query already delays the alert
        keep_firing_for: 5m
        labels: { severity: warning, component: ovn }
        annotations:
          summary: The gateway of {{ range printf "topk(1, ovn_network_info{cluster=%q, network=%q, project!=''})" $labels.cluster $labels.network | query }}{{ if ne .Labels.project "default" }}{{ .Labels.project }}/{{ end }}{{ .Labels.lxd_network }}{{ else }}{{ $labels.network }}{{ end }} moves repeatedly
          description: >-
            The gateway of {{ range printf "topk(1, ovn_network_info{cluster=%q, network=%q, project!=''})" $labels.cluster $labels.network | query }}{{ if ne .Labels.project "default" }}{{ .Labels.project }}/{{ end }}{{ .Labels.lxd_network }}{{ else }}{{ $labels.network }}{{ end }} has moved to another chassis more than six times within half an hour. Each time,
            external connections are interrupted. Possible causes are two hosts with the same system-id, or flapping tunnels.
          runbook_url: /runbooks/OvnGatewayMoving.md
          dashboard_url: /d/rackwatch-network
          dashboard_panel: "24555" # Gateway moves
          verdict: *verdict
          last_seen: '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
          last_seen_local: '{{ range printf "time() + ovn:rackwatch_utc_offset_seconds:last{cluster=%q}" $labels.cluster | query }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}'

      - alert: OvnNextHopDown
        expr: >-
          (rackwatch_scrapes:ovn_finding{check="OvnNextHopDown"} == 1)
          * on (cluster, thing) group_left (explained) topk by (cluster, thing) (1, ovn:rackwatch_alert_explained_info:speaker{alert="OvnNextHopDown"})
          unless on (cluster, thing) ALERTS{alertname="OvnNextHopDown", alertstate="firing", explained=""}
          or ignoring (explained) (rackwatch_scrapes:ovn_finding{check="OvnNextHopDown"} == 1)
        for: 5m # a router that restarts
        keep_firing_for: 5m
        labels: { severity: warning, component: ovn, absent: "{{ $labels.member }}", scope: member }
        annotations:
          summary: 'A logical router cannot reach its next hop: {{ reReplaceAll "(^| )default/" "$1" $labels.name }}'
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='OvnNextHopDown', cluster=%q, thing=%q})" $labels.cluster $labels.thing | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            BFD between the router port and the next hop is down, and OVN does not use the routes over it. Without another
            next hop, the network has no external access. Check the next hop and its BFD session.
          runbook_url: /runbooks/OvnNextHopDown.md
          dashboard_url: /d/rackwatch-network
          dashboard_panel: "59633" # Faults
          verdict: *verdict
          last_seen: '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
          last_seen_local: '{{ range printf "time() + ovn:rackwatch_utc_offset_seconds:last{cluster=%q}" $labels.cluster | query }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}'
          fault_period: >-
            {{ with printf "rackwatch_scrapes:ovn_period{alert='OvnNextHopDown', cluster=%q, thing=%q}" $labels.cluster $labels.thing | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}

      - alert: OvnUplinkDown
        expr: >-
          (rackwatch_scrapes:ovn_finding{check="OvnUplinkDown"} == 1)
          * on (cluster, thing) group_left (explained) topk by (cluster, thing) (1, ovn:rackwatch_alert_explained_info:speaker{alert="OvnUplinkDown"})
          unless on (cluster, thing) ALERTS{alertname="OvnUplinkDown", alertstate="firing", explained=""}
          or ignoring (explained) (rackwatch_scrapes:ovn_finding{check="OvnUplinkDown"} == 1)
        for: 2m # a switch that restarts a port
        keep_firing_for: 5m
        labels: { severity: critical, component: ovn, absent: "{{ $labels.member }}", scope: member }
        annotations:
          summary: '{{ reReplaceAll "(^| )default/" "$1" $labels.name }} has no external access through {{ $labels.member }}'
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='OvnUplinkDown', cluster=%q, thing=%q})" $labels.cluster $labels.thing | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            Its gateway is on {{ $labels.member }}, and no port of the uplink bridge there has a link. OVN does not detect
            this, and does not move the gateway. Connect the cable, or evacuate {{ $labels.member }}.
          runbook_url: /runbooks/OvnUplinkDown.md
          dashboard_url: /d/rackwatch-network
          dashboard_panel: "59633" # Faults
          verdict: *verdict
          last_seen: '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
          last_seen_local: '{{ range printf "time() + ovn:rackwatch_utc_offset_seconds:last{cluster=%q}" $labels.cluster | query }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}'
          fault_period: >-
            {{ with printf "rackwatch_scrapes:ovn_period{alert='OvnUplinkDown', cluster=%q, thing=%q}" $labels.cluster $labels.thing | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}

      - alert: OvnPortMisplaced
        expr: >-
          ((rackwatch_scrapes:ovn_port_location_mismatch == 1)
          unless on (cluster, project, name, device) rackwatch_scrapes:ovn_accepted{alert="OvnPortMisplaced"})
          * on (cluster, project, name, device) group_left (explained) topk by (cluster, project, name, device) (1, ovn:rackwatch_alert_explained_info:speaker{alert="OvnPortMisplaced"})
          unless on (cluster, project, name, device) ALERTS{alertname="OvnPortMisplaced", alertstate="firing", explained=""}
          or ignoring (explained) ((rackwatch_scrapes:ovn_port_location_mismatch == 1)
          unless on (cluster, project, name, device) rackwatch_scrapes:ovn_accepted{alert="OvnPortMisplaced"})
        for: 5m # a live migration temporarily binds the port on both members
        keep_firing_for: 5m
        labels: { severity: warning, component: ovn }
        annotations:
          summary: The port of {{ $labels.name }}{{ with $labels.project }}{{ if ne . "default" }} ({{ . }}){{ end }}{{ end }} is bound on the wrong member
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='OvnPortMisplaced', cluster=%q, project=%q, name=%q, device=%q})" $labels.cluster $labels.project $labels.name $labels.device | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            OVN has bound {{ $labels.device }} of {{ $labels.name }} on {{ $labels.member }}, but the instance runs on another
            member, so it gets no traffic. Search for a leftover interface on {{ $labels.member }} with ovs-vsctl find
            interface external_ids:iface-id!="".
          runbook_url: /runbooks/OvnPortMisplaced.md
          dashboard_url: /d/rackwatch-instance
          dashboard_panel: "95417" # Ports
          verdict: *verdict
          last_seen: '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
          last_seen_local: '{{ range printf "time() + ovn:rackwatch_utc_offset_seconds:last{cluster=%q}" $labels.cluster | query }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}'
          fault_period: >-
            {{ with printf "rackwatch_scrapes:ovn_period{alert='OvnPortMisplaced', cluster=%q, project=%q, name=%q, device=%q}" $labels.cluster $labels.project $labels.name $labels.device | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}

      - alert: OvnPortDown
        expr: >-
          ((rackwatch_scrapes:ovn_port_up == 0 and on (cluster, project, name) rackwatch_scrapes:ovn_running_instance == 1)
          unless on (cluster, project, name, device) rackwatch_scrapes:ovn_accepted{alert="OvnPortDown"})
          * on (cluster, project, name, device) group_left (explained) topk by (cluster, project, name, device) (1, ovn:rackwatch_alert_explained_info:speaker{alert="OvnPortDown"})
          unless on (cluster, project, name, device) ALERTS{alertname="OvnPortDown", alertstate="firing", explained=""}
          or ignoring (explained) ((rackwatch_scrapes:ovn_port_up == 0 and on (cluster, project, name) rackwatch_scrapes:ovn_running_instance == 1)
          unless on (cluster, project, name, device) rackwatch_scrapes:ovn_accepted{alert="OvnPortDown"})
        for: 5m # a port is up within seconds after an instance has started or moved
        keep_firing_for: 5m
        labels: { severity: warning, component: ovn, absent: "{{ $labels.member }}", scope: member }
        annotations:
          summary: '{{ $labels.name }}{{ with $labels.project }}{{ if ne . "default" }} ({{ . }}){{ end }}{{ end }} has no network on {{ $labels.device }}'
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='OvnPortDown', cluster=%q, project=%q, name=%q, device=%q})" $labels.cluster $labels.project $labels.name $labels.device | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            {{ $labels.name }} runs, but its port {{ $labels.device }} on network {{ $labels.network }} has been down for
            five minutes. Run systemctl status ovn-controller and ovs-vsctl show on {{ $labels.member }}.
          runbook_url: /runbooks/OvnPortDown.md
          dashboard_url: /d/rackwatch-instance
          dashboard_panel: "95417" # Ports
          verdict: *verdict
          last_seen: '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
          last_seen_local: '{{ range printf "time() + ovn:rackwatch_utc_offset_seconds:last{cluster=%q}" $labels.cluster | query }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}'
          fault_period: >-
            {{ with printf "rackwatch_scrapes:ovn_period{alert='OvnPortDown', cluster=%q, project=%q, name=%q, device=%q}" $labels.cluster $labels.project $labels.name $labels.device | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}

      - alert: OvnPortMissing
        expr: >-
          (rackwatch_scrapes:ovn_finding{check="OvnPortMissing"} == 1)
          * on (cluster, thing) group_left (explained) topk by (cluster, thing) (1, ovn:rackwatch_alert_explained_info:speaker{alert="OvnPortMissing"})
          unless on (cluster, thing) ALERTS{alertname="OvnPortMissing", alertstate="firing", explained=""}
          or ignoring (explained) (rackwatch_scrapes:ovn_finding{check="OvnPortMissing"} == 1)
        for: 5m # a port exists within seconds after an instance has started
        keep_firing_for: 5m
        labels: { severity: warning, component: ovn, absent: "{{ $labels.member }}", scope: member }
        annotations:
          summary: OVN has no port for {{ reReplaceAll "(^| )default/" "$1" $labels.name }}
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='OvnPortMissing', cluster=%q, thing=%q})" $labels.cluster $labels.thing | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            The instance runs, but the southbound database has no port for this interface, so it gets no traffic. If ovn-nbctl
            show lists the port, check ovn-northd. Otherwise restart the instance, which creates the port again.
          runbook_url: /runbooks/OvnPortMissing.md
          dashboard_url: /d/rackwatch-network
          dashboard_panel: "59633" # Faults
          verdict: *verdict
          last_seen: '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
          last_seen_local: '{{ range printf "time() + ovn:rackwatch_utc_offset_seconds:last{cluster=%q}" $labels.cluster | query }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}'
          fault_period: >-
            {{ with printf "rackwatch_scrapes:ovn_period{alert='OvnPortMissing', cluster=%q, thing=%q}" $labels.cluster $labels.thing | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}

      - alert: OvnDatabaseServerDown
        expr: >-
          (((rackwatch_scrapes:ovn_db_up == 0) * on (cluster, server) group_left (absent) rackwatch_scrapes:ovn_absent_server
          or ignoring (absent) rackwatch_scrapes:ovn_db_up == 0)
          unless on (cluster, db, server) rackwatch_scrapes:ovn_accepted{alert="OvnDatabaseServerDown"})
          * on (cluster, db, server) group_left (explained) topk by (cluster, db, server) (1, ovn:rackwatch_alert_explained_info:speaker{alert="OvnDatabaseServerDown"})
          unless on (cluster, db, server) ALERTS{alertname="OvnDatabaseServerDown", alertstate="firing", explained=""}
          or ignoring (explained) (((rackwatch_scrapes:ovn_db_up == 0) * on (cluster, server) group_left (absent) rackwatch_scrapes:ovn_absent_server
          or ignoring (absent) rackwatch_scrapes:ovn_db_up == 0)
          unless on (cluster, db, server) rackwatch_scrapes:ovn_accepted{alert="OvnDatabaseServerDown"})
        for: 5m # a server reads its log for some seconds after a restart
        keep_firing_for: 5m
        labels: { severity: warning, component: ovn, maintenance: expected }
        annotations:
          summary: OVN's {{ $labels.db }} server {{ $labels.server }} does not answer
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='OvnDatabaseServerDown', cluster=%q, db=%q, server=%q})" $labels.cluster $labels.db $labels.server | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            The server {{ $labels.server }} of OVN's {{ $labels.db }} database has not responded for five minutes. The others
            continue, but with three servers the next failure stops the database. Run systemctl status ovn-central there.
          runbook_url: /runbooks/OvnDatabaseServerDown.md
          dashboard_url: /d/rackwatch-network
          dashboard_panel: "72470" # Database servers
          verdict: *verdict
          last_seen: '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
          last_seen_local: '{{ range printf "time() + ovn:rackwatch_utc_offset_seconds:last{cluster=%q}" $labels.cluster | query }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}'
          fault_period: >-
            {{ with printf "rackwatch_scrapes:ovn_period{alert='OvnDatabaseServerDown', cluster=%q, db=%q, server=%q}" $labels.cluster $labels.db $labels.server | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}

      - alert: OvnDatabaseServerCutOff
        expr: >-
          ((((rackwatch_scrapes:ovn_db_connected == 0) * on (cluster, server) group_left (absent) rackwatch_scrapes:ovn_absent_server or ignoring (absent) rackwatch_scrapes:ovn_db_connected == 0)
          and on (cluster, db, server) rackwatch_scrapes:ovn_db_up == 1)
          unless on (cluster, db, server) rackwatch_scrapes:ovn_accepted{alert="OvnDatabaseServerCutOff"})
          * on (cluster, db, server) group_left (explained) topk by (cluster, db, server) (1, ovn:rackwatch_alert_explained_info:speaker{alert="OvnDatabaseServerCutOff"})
          unless on (cluster, db, server) ALERTS{alertname="OvnDatabaseServerCutOff", alertstate="firing", explained=""}
          or ignoring (explained) ((((rackwatch_scrapes:ovn_db_connected == 0) * on (cluster, server) group_left (absent) rackwatch_scrapes:ovn_absent_server or ignoring (absent) rackwatch_scrapes:ovn_db_connected == 0)
          and on (cluster, db, server) rackwatch_scrapes:ovn_db_up == 1)
          unless on (cluster, db, server) rackwatch_scrapes:ovn_accepted{alert="OvnDatabaseServerCutOff"})
        for: 5m # a server that joins again first needs to catch up
        keep_firing_for: 5m
        labels: { severity: warning, component: ovn, maintenance: expected }
        annotations:
          summary: OVN's {{ $labels.db }} server {{ $labels.server }} is disconnected from the others
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='OvnDatabaseServerCutOff', cluster=%q, db=%q, server=%q})" $labels.cluster $labels.db $labels.server | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            {{ $labels.server }} returns old data, because it has not been connected to a majority of OVN's {{ $labels.db }}
            servers for five minutes. ovs-appctl cluster/status there names the missing server.
          runbook_url: /runbooks/OvnDatabaseServerCutOff.md
          dashboard_url: /d/rackwatch-network
          dashboard_panel: "72470" # Database servers
          verdict: *verdict
          last_seen: '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
          last_seen_local: '{{ range printf "time() + ovn:rackwatch_utc_offset_seconds:last{cluster=%q}" $labels.cluster | query }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}'
          fault_period: >-
            {{ with printf "rackwatch_scrapes:ovn_period{alert='OvnDatabaseServerCutOff', cluster=%q, db=%q, server=%q}" $labels.cluster $labels.db $labels.server | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}

      - alert: OvnDatabaseMemberDead
        expr: >-
          (rackwatch_scrapes:ovn_finding{check="OvnDatabaseMemberDead"} == 1)
          * on (cluster, thing) group_left (explained) topk by (cluster, thing) (1, ovn:rackwatch_alert_explained_info:speaker{alert="OvnDatabaseMemberDead"})
          unless on (cluster, thing) ALERTS{alertname="OvnDatabaseMemberDead", alertstate="firing", explained=""}
          or ignoring (explained) (rackwatch_scrapes:ovn_finding{check="OvnDatabaseMemberDead"} == 1)
        for: 5m # a server that restarts
        keep_firing_for: 5m
        labels: { severity: warning, component: ovn, absent: "{{ $labels.member }}", scope: member }
        annotations:
          summary: 'A dead server counts in the majority of an OVN database: {{ reReplaceAll "(^| )default/" "$1" $labels.name }}'
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='OvnDatabaseMemberDead', cluster=%q, thing=%q})" $labels.cluster $labels.thing | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            The RAFT cluster lists this server, but has no contact with it. The database tolerates fewer failures than the
            number of its running servers suggests, so a reboot can end the quorum. Start the server, or remove it with
            ovs-appctl cluster/kick.
          runbook_url: /runbooks/OvnDatabaseMemberDead.md
          dashboard_url: /d/rackwatch-network
          dashboard_panel: "59633" # Faults
          verdict: *verdict
          last_seen: '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
          last_seen_local: '{{ range printf "time() + ovn:rackwatch_utc_offset_seconds:last{cluster=%q}" $labels.cluster | query }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}'
          fault_period: >-
            {{ with printf "rackwatch_scrapes:ovn_period{alert='OvnDatabaseMemberDead', cluster=%q, thing=%q}" $labels.cluster $labels.thing | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}

      - alert: OvnDatabaseNoQuorum
        expr: >-
          ((rackwatch_scrapes:ovn_db_no_quorum unless on (cluster) ovn:rackwatch_scrapes:slow or rackwatch_scrapes:ovn_db_no_quorum and rackwatch_scrapes:ovn_db_no_quorum offset 1m)
          unless on (cluster) rackwatch_scrapes:ovn_outage_effect{check="OvnSilent"}
          unless on (cluster, db) rackwatch_scrapes:ovn_accepted{alert="OvnDatabaseNoQuorum"})
          * on (cluster, db) group_left (explained) topk by (cluster, db) (1, ovn:rackwatch_alert_explained_info:speaker{alert="OvnDatabaseNoQuorum"})
          unless on (cluster, db) ALERTS{alertname="OvnDatabaseNoQuorum", alertstate="firing", explained=""}
          or ignoring (explained) ((rackwatch_scrapes:ovn_db_no_quorum unless on (cluster) ovn:rackwatch_scrapes:slow or rackwatch_scrapes:ovn_db_no_quorum and rackwatch_scrapes:ovn_db_no_quorum offset 1m)
          unless on (cluster) rackwatch_scrapes:ovn_outage_effect{check="OvnSilent"}
          unless on (cluster, db) rackwatch_scrapes:ovn_accepted{alert="OvnDatabaseNoQuorum"})
        for: 1m # an election takes one to two election timers, which are seconds
        keep_firing_for: 12m # mutes warnings until servers and daemons have reconnected
        labels: { severity: critical, component: ovn }
        annotations:
          summary: OVN's {{ $labels.db }} database has no quorum
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='OvnDatabaseNoQuorum', cluster=%q, db=%q})" $labels.cluster $labels.db | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            No server of OVN's {{ $labels.db }} database is connected to a majority. Existing traffic continues, but no change
            has an effect, including new instances and failovers. Run ovs-appctl cluster/status on each member.
          runbook_url: /runbooks/OvnDatabaseNoQuorum.md
          dashboard_url: /d/rackwatch-network
          dashboard_panel: "72470" # Database servers
          verdict: *verdict
          last_seen: '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
          last_seen_local: '{{ range printf "time() + ovn:rackwatch_utc_offset_seconds:last{cluster=%q}" $labels.cluster | query }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}'
          fault_period: >-
            {{ with printf "rackwatch_scrapes:ovn_period{alert='OvnDatabaseNoQuorum', cluster=%q, db=%q}" $labels.cluster $labels.db | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}

      - alert: OvnDatabaseNoLeader
        expr: >-
          ((rackwatch_scrapes:ovn_db_no_leader unless on (cluster) ovn:rackwatch_scrapes:slow or rackwatch_scrapes:ovn_db_no_leader and rackwatch_scrapes:ovn_db_no_leader offset 1m)
          unless on (cluster, db) rackwatch_scrapes:ovn_accepted{alert="OvnDatabaseNoLeader"})
          * on (cluster, db) group_left (explained) topk by (cluster, db) (1, ovn:rackwatch_alert_explained_info:speaker{alert="OvnDatabaseNoLeader"})
          unless on (cluster, db) ALERTS{alertname="OvnDatabaseNoLeader", alertstate="firing", explained=""}
          or ignoring (explained) ((rackwatch_scrapes:ovn_db_no_leader unless on (cluster) ovn:rackwatch_scrapes:slow or rackwatch_scrapes:ovn_db_no_leader and rackwatch_scrapes:ovn_db_no_leader offset 1m)
          unless on (cluster, db) rackwatch_scrapes:ovn_accepted{alert="OvnDatabaseNoLeader"})
        for: 1m # an election takes one to two election timers, which are seconds
        keep_firing_for: 6m # includes the minute for a second reading after an outage of rackwatch
        labels: { severity: critical, component: ovn }
        annotations:
          summary: OVN's {{ $labels.db }} database has no leader
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='OvnDatabaseNoLeader', cluster=%q, db=%q})" $labels.cluster $labels.db | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            OVN's {{ $labels.db }} database has had no leader for a minute, so nothing can be written. ovs-appctl
            cluster/status on each member shows which servers are missing.
          runbook_url: /runbooks/OvnDatabaseNoLeader.md
          dashboard_url: /d/rackwatch-network
          dashboard_panel: "35025" # Leader
          verdict: *verdict
          last_seen: '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
          last_seen_local: '{{ range printf "time() + ovn:rackwatch_utc_offset_seconds:last{cluster=%q}" $labels.cluster | query }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}'

      # Aggregated over servers, to count the different cluster ids of a database.
      - alert: OvnDatabaseSplit
        expr: >-
          ((count by (cluster, db) (count by (cluster, db, cid) (rackwatch_scrapes:ovn_db_info{cid!=""})) > 1)
          unless on (cluster, db) rackwatch_scrapes:ovn_accepted{alert="OvnDatabaseSplit"})
          * on (cluster, db) group_left (explained) topk by (cluster, db) (1, ovn:rackwatch_alert_explained_info:speaker{alert="OvnDatabaseSplit"})
          unless on (cluster, db) ALERTS{alertname="OvnDatabaseSplit", alertstate="firing", explained=""}
          or ignoring (explained) ((count by (cluster, db) (count by (cluster, db, cid) (rackwatch_scrapes:ovn_db_info{cid!=""})) > 1)
          unless on (cluster, db) rackwatch_scrapes:ovn_accepted{alert="OvnDatabaseSplit"})
        for: 5m # a server that is being recreated temporarily has its own cluster
        keep_firing_for: 5m
        labels: { severity: critical, component: ovn }
        annotations:
          summary: The servers of OVN's {{ $labels.db }} database belong to {{ $value }} clusters
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='OvnDatabaseSplit', cluster=%q, db=%q})" $labels.cluster $labels.db | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            The servers of the {{ $labels.db }} database have {{ $value }} different cluster ids, because one was created as a
            new cluster instead of joining. Chassis get different configurations. Compare ovs-appctl cluster/status on all
            members before you change anything.
          runbook_url: /runbooks/OvnDatabaseSplit.md
          dashboard_url: /d/rackwatch-network
          dashboard_panel: "72470" # Database servers
          verdict: *verdict
          last_seen: '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
          last_seen_local: '{{ range printf "time() + ovn:rackwatch_utc_offset_seconds:last{cluster=%q}" $labels.cluster | query }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}'
          fault_period: >-
            {{ with printf "rackwatch_scrapes:ovn_period{alert='OvnDatabaseSplit', cluster=%q, db=%q}" $labels.cluster $labels.db | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}

      # In a busy network, northd is always one or two changes behind. It is only stuck if it is behind and makes no
      # progress. Incus never increments nb_cfg, so rackwatch also compares the contents of the two databases.
      - alert: OvnNorthdStuck
        expr: >-
          ((rackwatch_scrapes:ovn_nb_cfg - rackwatch_scrapes:ovn_sb_cfg > 0 unless rackwatch_scrapes:ovn_sb_cfg_changes5m > 0
          or rackwatch_scrapes:ovn_northd_overdue_changes > 0)
          unless on (cluster) rackwatch_scrapes:ovn_accepted{alert="OvnNorthdStuck"})
          * on (cluster) group_left (explained) topk by (cluster) (1, ovn:rackwatch_alert_explained_info:speaker{alert="OvnNorthdStuck"})
          unless on (cluster) ALERTS{alertname="OvnNorthdStuck", alertstate="firing", explained=""}
          or ignoring (explained) ((rackwatch_scrapes:ovn_nb_cfg - rackwatch_scrapes:ovn_sb_cfg > 0 unless rackwatch_scrapes:ovn_sb_cfg_changes5m > 0
          or rackwatch_scrapes:ovn_northd_overdue_changes > 0)
          unless on (cluster) rackwatch_scrapes:ovn_accepted{alert="OvnNorthdStuck"})
        for: 5m # northd takes seconds, even for a large change
        keep_firing_for: 5m
        labels: { severity: critical, component: ovn }
        annotations:
          summary: ovn-northd does not process changes
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='OvnNorthdStuck', cluster=%q})" $labels.cluster | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            ovn-northd has been {{ $value }} changes behind the northbound database for five minutes. New instances have no
            network, and moved ones lose theirs. Run systemctl status ovn-northd on each member; one of them must be active.
          runbook_url: /runbooks/OvnNorthdStuck.md
          dashboard_url: /d/rackwatch-network
          dashboard_panel: "84718" # Pending changes
          verdict: *verdict
          last_seen: '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
          last_seen_local: '{{ range printf "time() + ovn:rackwatch_utc_offset_seconds:last{cluster=%q}" $labels.cluster | query }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}'
          fault_period: >-
            {{ with printf "rackwatch_scrapes:ovn_period{alert='OvnNorthdStuck', cluster=%q}" $labels.cluster | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}

      - alert: OvnNorthdCutOff
        expr: >-
          (rackwatch_scrapes:ovn_finding{check="OvnNorthdCutOff"} == 1)
          * on (cluster, thing) group_left (explained) topk by (cluster, thing) (1, ovn:rackwatch_alert_explained_info:speaker{alert="OvnNorthdCutOff"})
          unless on (cluster, thing) ALERTS{alertname="OvnNorthdCutOff", alertstate="firing", explained=""}
          or ignoring (explained) (rackwatch_scrapes:ovn_finding{check="OvnNorthdCutOff"} == 1)
        for: 5m # an upgrade or a restart of the databases
        keep_firing_for: 5m
        labels: { severity: warning, component: ovn, absent: "{{ $labels.member }}", scope: member }
        annotations:
          summary: ovn-northd on the host of rackwatch cannot process changes
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='OvnNorthdCutOff', cluster=%q, thing=%q})" $labels.cluster $labels.thing | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            It has no connection to at least one database, is paused, hangs, or is not running. It cannot take over if the
            active ovn-northd fails, and if it is the active one, no change of a network has an effect. ovn-appctl -t
            ovn-northd status shows whether it is paused.
          runbook_url: /runbooks/OvnNorthdCutOff.md
          dashboard_url: /d/rackwatch-network
          dashboard_panel: "59633" # Faults
          verdict: *verdict
          last_seen: '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
          last_seen_local: '{{ range printf "time() + ovn:rackwatch_utc_offset_seconds:last{cluster=%q}" $labels.cluster | query }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}'
          fault_period: >-
            {{ with printf "rackwatch_scrapes:ovn_period{alert='OvnNorthdCutOff', cluster=%q, thing=%q}" $labels.cluster $labels.thing | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}

      # After each crash, a new northd process takes over and responds, so no other alert detects the crashes.
      - alert: OvnNorthdCrashing
        expr: >-
          ((rackwatch_scrapes:ovn_northd_start_timestamp_seconds_changes15m >= 4)
          unless on (cluster) rackwatch_scrapes:ovn_accepted{alert="OvnNorthdCrashing"})
          * on (cluster) group_left (explained) topk by (cluster) (1, ovn:rackwatch_alert_explained_info:speaker{alert="OvnNorthdCrashing"})
          unless on (cluster) ALERTS{alertname="OvnNorthdCrashing", alertstate="firing", explained=""}
          or ignoring (explained) ((rackwatch_scrapes:ovn_northd_start_timestamp_seconds_changes15m >= 4)
          unless on (cluster) rackwatch_scrapes:ovn_accepted{alert="OvnNorthdCrashing"})
        for: 1m # the range of the query already delays the alert
        keep_firing_for: 15m # a process that has been up for a while may still be unstable
        labels: { severity: warning, component: ovn }
        annotations:
          summary: ovn-northd restarts repeatedly
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='OvnNorthdCrashing', cluster=%q})" $labels.cluster | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            The ovn-northd on the host of rackwatch has started {{ $value }} times within 15 minutes. Network changes are
            applied late, so instances may wait for their network. journalctl -u ovn-northd there shows the reason. Possible
            causes are too little memory, or an invalid entry in a database, which stops all ovn-northd processes.
          runbook_url: /runbooks/OvnNorthdCrashing.md
          dashboard_url: /d/rackwatch-network
          dashboard_panel: "99916" # Restarts, recomputations and flaps
          verdict: *verdict
          last_seen: '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
          last_seen_local: '{{ range printf "time() + ovn:rackwatch_utc_offset_seconds:last{cluster=%q}" $labels.cluster | query }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}'
          fault_period: >-
            {{ with printf "rackwatch_scrapes:ovn_period{alert='OvnNorthdCrashing', cluster=%q}" $labels.cluster | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}

      # Muted while the member at either end is offline or in maintenance.
      - alert: OvnTunnelDown
        expr: >-
          ((rackwatch_scrapes:ovn_tunnel_up == 0)
          unless on (cluster, member, peer) rackwatch_scrapes:ovn_accepted{alert="OvnTunnelDown"})
          * on (cluster, member, peer) group_left (explained) topk by (cluster, member, peer) (1, ovn:rackwatch_alert_explained_info:speaker{alert="OvnTunnelDown"})
          unless on (cluster, member, peer) ALERTS{alertname="OvnTunnelDown", alertstate="firing", explained=""}
          or ignoring (explained) ((rackwatch_scrapes:ovn_tunnel_up == 0)
          unless on (cluster, member, peer) rackwatch_scrapes:ovn_accepted{alert="OvnTunnelDown"})
        for: 2m # BFD takes seconds, and the failure of a member is detected by then
        keep_firing_for: 5m
        labels: { severity: warning, component: ovn, absent: "{{ $labels.peer }}", maintenance: expected }
        annotations:
          summary: The tunnel from {{ $labels.member }} to {{ $labels.peer }} is down
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='OvnTunnelDown', cluster=%q, member=%q, peer=%q})" $labels.cluster $labels.member $labels.peer | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            Open vSwitch on {{ $labels.member }} has not reached {{ $labels.peer }} through the tunnel for two minutes. Instances
            on these members cannot reach each other, and gateways may move. Test ping between the tunnel addresses, with
            small and with full-sized packets.
          runbook_url: /runbooks/OvnTunnelDown.md
          dashboard_url: /d/rackwatch-network
          dashboard_panel: "10482" # Tunnels
          verdict: *verdict
          last_seen: '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
          last_seen_local: '{{ range printf "time() + ovn:rackwatch_utc_offset_seconds:last{cluster=%q}" $labels.cluster | query }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}'
          fault_period: >-
            {{ with printf "rackwatch_scrapes:ovn_period{alert='OvnTunnelDown', cluster=%q, member=%q, peer=%q}" $labels.cluster $labels.member $labels.peer | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}

      # BFD counts both the loss and the return, so a reboot counts as two.
      - alert: OvnTunnelFlapping
        expr: >-
          ((rackwatch_scrapes:ovn_tunnel_flaps_increase30m > 6)
          unless on (cluster, member, peer) rackwatch_scrapes:ovn_accepted{alert="OvnTunnelFlapping"})
          * on (cluster, member, peer) group_left (explained) topk by (cluster, member, peer) (1, ovn:rackwatch_alert_explained_info:speaker{alert="OvnTunnelFlapping"})
          unless on (cluster, member, peer) ALERTS{alertname="OvnTunnelFlapping", alertstate="firing", explained=""}
          or ignoring (explained) ((rackwatch_scrapes:ovn_tunnel_flaps_increase30m > 6)
          unless on (cluster, member, peer) rackwatch_scrapes:ovn_accepted{alert="OvnTunnelFlapping"})
        for: 1m # the range of the query already delays the alert
        keep_firing_for: 5m
        labels: { severity: warning, component: ovn }
        annotations:
          summary: The tunnel from {{ $labels.member }} to {{ $labels.peer }} flaps
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='OvnTunnelFlapping', cluster=%q, member=%q, peer=%q})" $labels.cluster $labels.member $labels.peer | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            BFD on the tunnel from {{ $labels.member }} to {{ $labels.peer }} has changed its state more than six times within
            half an hour. Each time, gateways move and connections are interrupted. Check for packet loss between the two
            members.
          runbook_url: /runbooks/OvnTunnelFlapping.md
          dashboard_url: /d/rackwatch-network
          dashboard_panel: "99916" # Restarts, recomputations and flaps
          verdict: *verdict
          last_seen: '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
          last_seen_local: '{{ range printf "time() + ovn:rackwatch_utc_offset_seconds:last{cluster=%q}" $labels.cluster | query }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}'
          fault_period: >-
            {{ with printf "rackwatch_scrapes:ovn_period{alert='OvnTunnelFlapping', cluster=%q, member=%q, peer=%q}" $labels.cluster $labels.member $labels.peer | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}

      # A stopped ovn-controller is only detected at the next change of a network. A chassis is not stuck if it
      # remains equally far behind while the configuration changes. Aggregated over all labels of ovn_sb_cfg,
      # because two rackwatch replicas may label it differently. If only the southbound database is read, a chassis
      # that still confirms changes is not stuck. Incus never increments nb_cfg, so there the changes are the ports
      # of starting instances.
      - alert: OvnChassisBehind
        expr: >-
          ((rackwatch_scrapes:ovn_chassis_nb_cfg_lag > 0
          unless rackwatch_scrapes:ovn_chassis_nb_cfg_lag_delta5m < on (cluster) group_left () 0.5 * max by (cluster) (delta(ovn_sb_cfg[5m]))
          unless (rackwatch_scrapes:ovn_chassis_nb_cfg_timestamp_seconds_changes5m > 0 unless on (cluster) rackwatch_scrapes:ovn_sb_cfg)
          or rackwatch_scrapes:ovn_controller_overdue_ports > 0)
          unless on (cluster, member) rackwatch_scrapes:ovn_accepted{alert="OvnChassisBehind"})
          * on (cluster, member) group_left (explained) topk by (cluster, member) (1, ovn:rackwatch_alert_explained_info:speaker{alert="OvnChassisBehind"})
          unless on (cluster, member) ALERTS{alertname="OvnChassisBehind", alertstate="firing", explained=""}
          or ignoring (explained) ((rackwatch_scrapes:ovn_chassis_nb_cfg_lag > 0
          unless rackwatch_scrapes:ovn_chassis_nb_cfg_lag_delta5m < on (cluster) group_left () 0.5 * max by (cluster) (delta(ovn_sb_cfg[5m]))
          unless (rackwatch_scrapes:ovn_chassis_nb_cfg_timestamp_seconds_changes5m > 0 unless on (cluster) rackwatch_scrapes:ovn_sb_cfg)
          or rackwatch_scrapes:ovn_controller_overdue_ports > 0)
          unless on (cluster, member) rackwatch_scrapes:ovn_accepted{alert="OvnChassisBehind"})
        for: 5m # a large change takes seconds
        keep_firing_for: 5m
        labels: { severity: warning, component: ovn, absent: "{{ $labels.member }}", scope: member }
        annotations:
          summary: ovn-controller on {{ $labels.member }} is {{ $value }} changes behind
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='OvnChassisBehind', cluster=%q, member=%q})" $labels.cluster $labels.member | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            The ovn-controller on {{ $labels.member }} has not confirmed the newest configuration for five minutes. Running
            instances there are not affected, but new or moved ones have no network. Run systemctl status ovn-controller on
            {{ $labels.member }}.
          runbook_url: /runbooks/OvnChassisBehind.md
          dashboard_url: /d/rackwatch-network
          dashboard_panel: "84718" # Pending changes
          verdict: *verdict
          last_seen: '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
          last_seen_local: '{{ range printf "time() + ovn:rackwatch_utc_offset_seconds:last{cluster=%q}" $labels.cluster | query }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}'
          fault_period: >-
            {{ with printf "rackwatch_scrapes:ovn_period{alert='OvnChassisBehind', cluster=%q, member=%q}" $labels.cluster $labels.member | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}

      - alert: OvnChassisStale
        expr: rackwatch_scrapes:ovn_finding{check="OvnChassisStale"} == 1
        for: 60m # the replacement of a host
        keep_firing_for: 5m
        labels: { severity: info, component: ovn, absent: "{{ $labels.member }}", scope: member }
        annotations:
          summary: The chassis {{ reReplaceAll "(^| )default/" "$1" $labels.name }} is a leftover
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='OvnChassisStale', cluster=%q, thing=%q})" $labels.cluster $labels.thing | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            Its host has registered another chassis. Other members keep a tunnel to the old one, and OVN may choose it for a
            gateway. ovn-sbctl chassis-del removes it.
          runbook_url: /runbooks/OvnChassisStale.md
          dashboard_url: /d/rackwatch-network
          dashboard_panel: "59633" # Faults
          verdict: *verdict
          last_seen: '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
          last_seen_local: '{{ range printf "time() + ovn:rackwatch_utc_offset_seconds:last{cluster=%q}" $labels.cluster | query }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}'
          fault_period: >-
            {{ with printf "rackwatch_scrapes:ovn_period{alert='OvnChassisStale', cluster=%q, thing=%q}" $labels.cluster $labels.thing | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}

      - alert: OvnSystemIdShared
        expr: >-
          (rackwatch_scrapes:ovn_finding{check="OvnSystemIdShared"} == 1)
          * on (cluster, thing) group_left (explained) topk by (cluster, thing) (1, ovn:rackwatch_alert_explained_info:speaker{alert="OvnSystemIdShared"})
          unless on (cluster, thing) ALERTS{alertname="OvnSystemIdShared", alertstate="firing", explained=""}
          or ignoring (explained) (rackwatch_scrapes:ovn_finding{check="OvnSystemIdShared"} == 1)
        for: 2m # a host that is replaced by its clone
        keep_firing_for: 5m
        labels: { severity: warning, component: ovn, absent: "{{ $labels.member }}", scope: member }
        annotations:
          summary: '{{ reReplaceAll "(^| )default/" "$1" $labels.name }} have the same system-id in Open vSwitch'
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='OvnSystemIdShared', cluster=%q, thing=%q})" $labels.cluster $labels.thing | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            They overwrite the same chassis in the southbound database many times a second. Instances and gateways on them
            lose their network, and ovn-controller uses a whole CPU. Give one of them a new system-id.
          runbook_url: /runbooks/OvnSystemIdShared.md
          dashboard_url: /d/rackwatch-network
          dashboard_panel: "59633" # Faults
          verdict: *verdict
          last_seen: '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
          last_seen_local: '{{ range printf "time() + ovn:rackwatch_utc_offset_seconds:last{cluster=%q}" $labels.cluster | query }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}'
          fault_period: >-
            {{ with printf "rackwatch_scrapes:ovn_period{alert='OvnSystemIdShared', cluster=%q, thing=%q}" $labels.cluster $labels.thing | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}

      - alert: OvnControllerCutOff
        expr: >-
          (rackwatch_scrapes:ovn_finding{check="OvnControllerCutOff"} == 1)
          * on (cluster, thing) group_left (explained) topk by (cluster, thing) (1, ovn:rackwatch_alert_explained_info:speaker{alert="OvnControllerCutOff"})
          unless on (cluster, thing) ALERTS{alertname="OvnControllerCutOff", alertstate="firing", explained=""}
          or ignoring (explained) (rackwatch_scrapes:ovn_finding{check="OvnControllerCutOff"} == 1)
        for: 5m # an upgrade or a restart of the database
        keep_firing_for: 5m
        labels: { severity: warning, component: ovn, absent: "{{ $labels.member }}", scope: member }
        annotations:
          summary: ovn-controller on {{ $labels.member }} does not receive changes
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='OvnControllerCutOff', cluster=%q, thing=%q})" $labels.cluster $labels.thing | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            It has no connection to the southbound database, hangs, is not running, or waits for the version of ovn-northd.
            Traffic on {{ $labels.member }} continues while its chassis exists. Instances that start or move there have no
            network, and gateways do not move to it. journalctl -u ovn-controller on {{ $labels.member }} has the reason.
          runbook_url: /runbooks/OvnControllerCutOff.md
          dashboard_url: /d/rackwatch-network
          dashboard_panel: "59633" # Faults
          verdict: *verdict
          last_seen: '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
          last_seen_local: '{{ range printf "time() + ovn:rackwatch_utc_offset_seconds:last{cluster=%q}" $labels.cluster | query }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}'
          fault_period: >-
            {{ with printf "rackwatch_scrapes:ovn_period{alert='OvnControllerCutOff', cluster=%q, thing=%q}" $labels.cluster $labels.thing | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}

      # Normally, ovn-controller computes flows incrementally. A full computation takes seconds of CPU time in a
      # large network.
      - alert: OvnControllerRecomputing
        expr: max without (kind) (rackwatch_scrapes:ovn_controller_flow_computations_rate5m{kind="full"}) > 1
        for: 10m # many starting instances cause some full computations
        keep_firing_for: 5m
        labels: { severity: warning, component: ovn }
        annotations:
          summary: ovn-controller on {{ $labels.member }} repeatedly computes all flows
          description: >-
            ovn-controller on {{ $labels.member }} has computed all flows more than once a second for ten minutes. Changes of
            networks are late there. Two hosts may have the same system-id: compare ovs-vsctl get Open_vSwitch .
            external_ids:system-id on all members.
          runbook_url: /runbooks/OvnControllerRecomputing.md
          dashboard_url: /d/rackwatch-network
          dashboard_panel: "99916" # Restarts, recomputations and flaps
          verdict: *verdict
          last_seen: '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
          last_seen_local: '{{ range printf "time() + ovn:rackwatch_utc_offset_seconds:last{cluster=%q}" $labels.cluster | query }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}'

      - alert: OvnVswitchDown
        expr: >-
          (rackwatch_scrapes:ovn_finding{check="OvnVswitchDown"} == 1)
          * on (cluster, thing) group_left (explained) topk by (cluster, thing) (1, ovn:rackwatch_alert_explained_info:speaker{alert="OvnVswitchDown"})
          unless on (cluster, thing) ALERTS{alertname="OvnVswitchDown", alertstate="firing", explained=""}
          or ignoring (explained) (rackwatch_scrapes:ovn_finding{check="OvnVswitchDown"} == 1)
        for: 2m # an upgrade restarts ovs-vswitchd within seconds
        keep_firing_for: 5m
        labels: { severity: warning, component: ovn, absent: "{{ $labels.member }}", scope: member }
        annotations:
          summary: Open vSwitch on {{ $labels.member }} does not work
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='OvnVswitchDown', cluster=%q, thing=%q})" $labels.cluster $labels.thing | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            ovs-vswitchd on {{ $labels.member }} has crashed, hangs or was stopped. Instances there cannot open connections
            on OVN networks, although OVN still lists their ports as up. Run systemctl status ovs-vswitchd there.
          runbook_url: /runbooks/OvnVswitchDown.md
          dashboard_url: /d/rackwatch-network
          dashboard_panel: "59633" # Faults
          verdict: *verdict
          last_seen: '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
          last_seen_local: '{{ range printf "time() + ovn:rackwatch_utc_offset_seconds:last{cluster=%q}" $labels.cluster | query }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}'
          fault_period: >-
            {{ with printf "rackwatch_scrapes:ovn_period{alert='OvnVswitchDown', cluster=%q, thing=%q}" $labels.cluster $labels.thing | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}

      - alert: OvnVswitchPortFailed
        expr: >-
          (rackwatch_scrapes:ovn_finding{check="OvnVswitchPortFailed"} == 1)
          * on (cluster, thing) group_left (explained) topk by (cluster, thing) (1, ovn:rackwatch_alert_explained_info:speaker{alert="OvnVswitchPortFailed"})
          unless on (cluster, thing) ALERTS{alertname="OvnVswitchPortFailed", alertstate="firing", explained=""}
          or ignoring (explained) (rackwatch_scrapes:ovn_finding{check="OvnVswitchPortFailed"} == 1)
        for: 5m # a card that is being replaced, or a driver that is reloaded
        keep_firing_for: 5m
        labels: { severity: warning, component: ovn, absent: "{{ $labels.member }}", scope: member }
        annotations:
          summary: Open vSwitch cannot open the port {{ reReplaceAll "(^| )default/" "$1" $labels.name }}
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='OvnVswitchPortFailed', cluster=%q, thing=%q})" $labels.cluster $labels.thing | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            OVN does not detect this: a gateway on {{ $labels.member }} stays there, and its networks have no external access
            if this is the uplink. ovs-vsctl show on {{ $labels.member }} has the error.
          runbook_url: /runbooks/OvnVswitchPortFailed.md
          dashboard_url: /d/rackwatch-network
          dashboard_panel: "59633" # Faults
          verdict: *verdict
          last_seen: '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
          last_seen_local: '{{ range printf "time() + ovn:rackwatch_utc_offset_seconds:last{cluster=%q}" $labels.cluster | query }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}'
          fault_period: >-
            {{ with printf "rackwatch_scrapes:ovn_period{alert='OvnVswitchPortFailed', cluster=%q, thing=%q}" $labels.cluster $labels.thing | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}

      # node_exporter reports the kernel's connection tracking table, if prometheus.yml scrapes it. Open vSwitch
      # reports the table of a userspace datapath.
      - alert: ConnectionsNearlyFull
        expr: >-
          ((rackwatch_scrapes:ovn_vswitch_connections_ratio > 0.9 or host:node_nf_conntrack_entries:ratio > 0.9)
          unless on (cluster, member) rackwatch_scrapes:ovn_accepted{alert="ConnectionsNearlyFull"})
          * on (cluster, member) group_left (explained) topk by (cluster, member) (1, ovn:rackwatch_alert_explained_info:speaker{alert="ConnectionsNearlyFull"})
          unless on (cluster, member) ALERTS{alertname="ConnectionsNearlyFull", alertstate="firing", explained=""}
          or ignoring (explained) ((rackwatch_scrapes:ovn_vswitch_connections_ratio > 0.9 or host:node_nf_conntrack_entries:ratio > 0.9)
          unless on (cluster, member) rackwatch_scrapes:ovn_accepted{alert="ConnectionsNearlyFull"})
        for: 5m # closed connections remain in the table for up to two minutes
        keep_firing_for: 5m
        labels: { severity: warning, component: network }
        annotations:
          summary: "{{ or $labels.member $labels.instance }} uses {{ $value | humanizePercentage }} of its connection tracking table"
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='ConnectionsNearlyFull', cluster=%q, member=%q})" $labels.cluster $labels.member | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            The connection tracking table of {{ or $labels.member $labels.instance }} is {{ $value | humanizePercentage }}
            full. When it is full, new connections of all instances there are dropped, first those with NAT and access rules.
            conntrack -S on the member counts the drops. Search for an instance that opens connections and closes none.
          runbook_url: /runbooks/ConnectionsNearlyFull.md
          dashboard_url: /d/rackwatch-network
          dashboard_panel: "21820" # Tracked connections
          verdict: *verdict
          last_seen: '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
          last_seen_local: '{{ range printf "time() + ovn:rackwatch_utc_offset_seconds:last{cluster=%q}" $labels.cluster | query }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}'
          fault_period: >-
            {{ with printf "rackwatch_scrapes:ovn_period{alert='ConnectionsNearlyFull', cluster=%q, member=%q}" $labels.cluster $labels.member | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}

      # Packets of new flows wait for ovs-vswitchd. If the queue is full, they are dropped.
      - alert: OvnPacketsLost
        expr: max without (result) (rackwatch_scrapes:ovn_vswitch_datapath_lookups_rate5m{result="lost"}) > 1
        for: 10m # a port scan takes less time
        keep_firing_for: 5m
        labels: { severity: warning, component: ovn }
        annotations:
          summary: Open vSwitch on {{ $labels.member }} drops packets of new connections
          description: >-
            ovs-vswitchd on {{ $labels.member }} is too slow for the number of new connections, and the datapath has dropped
            packets for ten minutes. An instance opens very many connections, or the host has no free CPU time. ovs-appctl
            dpctl/show on {{ $labels.member }} counts them as lost.
          runbook_url: /runbooks/OvnPacketsLost.md
          dashboard_url: /d/rackwatch-network
          dashboard_panel: "84137" # Flow misses
          verdict: *verdict
          last_seen: '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
          last_seen_local: '{{ range printf "time() + ovn:rackwatch_utc_offset_seconds:last{cluster=%q}" $labels.cluster | query }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}'

      # Counts dropped packets whose connection would have the same addresses and ports after NAT as another one.
      # Two simultaneous packets of a new connection sometimes cause such a drop. More than one drop a second for
      # minutes means that NAT has no free port.
      - alert: NatPortsExhausted
        expr: max without (replica, job) (rate(node_nf_conntrack_stat_insert_failed[5m])) > 1
        for: 5m # a burst of connections takes less time
        keep_firing_for: 5m
        labels: { severity: warning, component: network }
        annotations:
          summary: NAT on {{ or $labels.member $labels.instance }} has no free port for some connections
          description: >-
            The kernel on {{ or $labels.member $labels.instance }} drops {{ $value | humanize }} packets a second of new
            connections, because after NAT they would be the same as existing ones. A network whose source NAT has one address
            has about 64,000 ports for each destination address and port. conntrack -L on the member shows the destination
            with the most connections.
          runbook_url: /runbooks/NatPortsExhausted.md
          dashboard_url: /d/rackwatch-network
          dashboard_panel: "10162" # Exhausted NAT ports
          verdict: *verdict
          last_seen: '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
          last_seen_local: '{{ range printf "time() + ovn:rackwatch_utc_offset_seconds:last{cluster=%q}" $labels.cluster | query }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}'

      # Without access to OVN, this uses the states that LXD or Incus report.
      - alert: OvnLoadBalancerDown
        expr: >-
          ((rackwatch_scrapes:ovn_load_balancer_backends_online == 0
          or rackwatch_scrapes:load_balancer_backends_online == 0
          unless on (cluster) rackwatch_scrapes:ovn_load_balancer_backends_online)
          unless on (cluster, vip, protocol) rackwatch_scrapes:ovn_accepted{alert="OvnLoadBalancerDown"})
          * on (cluster, vip, protocol) group_left (explained) topk by (cluster, vip, protocol) (1, ovn:rackwatch_alert_explained_info:speaker{alert="OvnLoadBalancerDown"})
          unless on (cluster, vip, protocol) ALERTS{alertname="OvnLoadBalancerDown", alertstate="firing", explained=""}
          or ignoring (explained) ((rackwatch_scrapes:ovn_load_balancer_backends_online == 0
          or rackwatch_scrapes:load_balancer_backends_online == 0
          unless on (cluster) rackwatch_scrapes:ovn_load_balancer_backends_online)
          unless on (cluster, vip, protocol) rackwatch_scrapes:ovn_accepted{alert="OvnLoadBalancerDown"})
        for: 3m # backends that are moved one after the other may all be down for a minute or two
        keep_firing_for: 5m
        labels: { severity: critical, component: ovn }
        annotations:
          summary: No backend of {{ $labels.vip }} responds
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='OvnLoadBalancerDown', cluster=%q, vip=%q, protocol=%q})" $labels.cluster $labels.vip $labels.protocol | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            The health checks of all backends of the load balancer at {{ $labels.vip }}/{{ $labels.protocol }} on
            {{ range printf "topk(1, ovn_network_info{cluster=%q, network=%q, project!=''})" $labels.cluster $labels.network | query }}{{ if ne .Labels.project "default" }}{{ .Labels.project }}/{{ end }}{{ .Labels.lxd_network }}{{ else }}{{ $labels.network }}{{ end }} have failed for three minutes, and clients cannot connect. Check the service in one of its instances,
            then the health check itself.
          runbook_url: /runbooks/OvnLoadBalancerDown.md
          dashboard_url: /d/rackwatch-network
          dashboard_panel: "49528" # Backends up
          verdict: *verdict
          last_seen: '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
          last_seen_local: '{{ range printf "time() + ovn:rackwatch_utc_offset_seconds:last{cluster=%q}" $labels.cluster | query }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}'
          fault_period: >-
            {{ with printf "rackwatch_scrapes:ovn_period{alert='OvnLoadBalancerDown', cluster=%q, vip=%q, protocol=%q}" $labels.cluster $labels.vip $labels.protocol | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}

      # Without access to OVN, this uses the states that LXD or Incus report.
      - alert: OvnBackendDown
        expr: >-
          (((rackwatch_scrapes:ovn_service_monitor_state{state=~"offline|error"} == 1) * on (cluster, network, backend) group_left (absent) rackwatch_scrapes:ovn_absent_backend
          or ignoring (absent) rackwatch_scrapes:ovn_service_monitor_state{state=~"offline|error"} == 1
          or rackwatch_scrapes:load_balancer_backend_state{state=~"offline|error"} == 1
          unless on (cluster) rackwatch_scrapes:ovn_service_monitor_state)
          unless on (cluster, network, backend, protocol) rackwatch_scrapes:ovn_accepted{alert="OvnBackendDown"})
          * on (cluster, network, backend, protocol) group_left (explained) topk by (cluster, network, backend, protocol) (1, ovn:rackwatch_alert_explained_info:speaker{alert="OvnBackendDown"})
          unless on (cluster, network, backend, protocol) ALERTS{alertname="OvnBackendDown", alertstate="firing", explained=""}
          or ignoring (explained) (((rackwatch_scrapes:ovn_service_monitor_state{state=~"offline|error"} == 1) * on (cluster, network, backend) group_left (absent) rackwatch_scrapes:ovn_absent_backend
          or ignoring (absent) rackwatch_scrapes:ovn_service_monitor_state{state=~"offline|error"} == 1
          or rackwatch_scrapes:load_balancer_backend_state{state=~"offline|error"} == 1
          unless on (cluster) rackwatch_scrapes:ovn_service_monitor_state)
          unless on (cluster, network, backend, protocol) rackwatch_scrapes:ovn_accepted{alert="OvnBackendDown"})
        for: 5m # ignores the restart of a backend
        keep_firing_for: 5m
        labels: { severity: warning, component: ovn, maintenance: expected }
        annotations:
          summary: Backend {{ $labels.backend }} on {{ range printf "topk(1, ovn_network_info{cluster=%q, network=%q, project!=''})" $labels.cluster $labels.network | query }}{{ if ne .Labels.project "default" }}{{ .Labels.project }}/{{ end }}{{ .Labels.lxd_network }}{{ else }}{{ $labels.network }}{{ end }} is {{ $labels.state }}
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='OvnBackendDown', cluster=%q, network=%q, backend=%q, protocol=%q})" $labels.cluster $labels.network $labels.backend $labels.protocol | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            The health check of the load balancer has reported {{ $labels.backend }}/{{ $labels.protocol }} on {{ range printf "topk(1, ovn_network_info{cluster=%q, network=%q, project!=''})" $labels.cluster $labels.network | query }}{{ if ne .Labels.project "default" }}{{ .Labels.project }}/{{ end }}{{ .Labels.lxd_network }}{{ else }}{{ $labels.network }}{{ end }}
            as {{ $labels.state }} for five minutes. The other backends take over its requests. Check the service in this
            instance.
          runbook_url: /runbooks/OvnBackendDown.md
          dashboard_url: /d/rackwatch-network
          dashboard_panel: "32947" # Backends down
          verdict: *verdict
          last_seen: '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
          last_seen_local: '{{ range printf "time() + ovn:rackwatch_utc_offset_seconds:last{cluster=%q}" $labels.cluster | query }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}'
          fault_period: >-
            {{ with printf "rackwatch_scrapes:ovn_period{alert='OvnBackendDown', cluster=%q, network=%q, backend=%q, protocol=%q}" $labels.cluster $labels.network $labels.backend $labels.protocol | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}
