# Generated from src/checks, src/rules and the runbooks by `npm run rules`.
# The comment above each alert says when it fires. "Key" is the key under `limits:` in rackwatch.yaml. The thresholds that
# rackwatch applies are not part of the rules: if you change one later, its comment keeps the old value.
groups:
  # OVN: its databases, ovn-northd, gateways, chassis and ports.
  - name: ovn
    rules:
      # What each process of rackwatch finds. While it is absent, starts or is too old, and no replica takes over, the series
      # of firing alerts stay. The others only outlast one failed scrape, because their `for` would run on without evidence.
      - record: ovn:rackwatch_alert:held
        expr: >-
          label_replace(rackwatch_alert{rule_file="ovn"} unless (rackwatch_alert{alert=~"OvnDatabaseServerDown|OvnDatabaseNoQuorum|OvnDatabaseNoLeader"} and on (cluster, instance) instance:rackwatch_answers:cut_off), "alertname", "$1", "alert", "(.*)")
          or (ovn:rackwatch_alert:held and on (cluster, job, instance) idelta(up[5m]) == -1 or ovn:rackwatch_alert:held and on (cluster, alertname, backend, db, device, member, name, network, peer, project, protocol, server, thing, vip) ALERTS{alertstate="firing"})
          and on (cluster, job, instance) up unless on (cluster, job, instance) rackwatch_replica_rank > 0 unless on (cluster, sources) rackwatch_replica_rank > 0
      # The firing alerts that no replica reports any more, with the reason.
      - record: ovn:rackwatch_alert:ended
        expr: >-
          max without (instance, replica, job) (label_replace(rackwatch_alert_ended_info{rule_file="ovn"}, "alertname", "$1", "alert", "(.*)"))
          and on (cluster, alertname, backend, db, device, member, name, network, peer, project, protocol, server, thing, vip) ALERTS{alertstate="firing"} unless on (cluster, alertname, backend, db, device, member, name, network, peer, project, protocol, server, thing, vip) ovn:rackwatch_alert:held
      # 1 in the first evaluation with that reason. Prometheus only updates annotations while an expression is true, so
      # the alert gets its last series once more. If Prometheus stops instead, the closing message is neutral.
      - record: ovn:rackwatch_alert:closing
        expr: (ovn:rackwatch_alert:ended unless ovn:rackwatch_alert:closing) or 0 * ovn:rackwatch_alert:ended
      # The same for all replicas, with the label `explained` if another message covers the fault. A new label would
      # end an alert, so one that has fired stays as it is.
      - record: ovn:rackwatch_alert:merged
        expr: >-
          label_replace(max without (instance, replica, job, alert, rule_file, sources, explained_by, away) (ovn:rackwatch_alert:held) and on (cluster, alertname, backend, db, device, member, name, network, peer, project, protocol, server, thing, vip) (
          ovn:rackwatch_alert:held{explained_by="maintenance"}
          or ovn:rackwatch_alert:held{explained_by="cause"} unless on (cluster, instance) instance:rackwatch_answers:cut_off
          or ovn:rackwatch_alert:held{explained_by!=""} and on (cluster, job, instance) (instance:rackwatch_replica_rank:speaker or rackwatch_outage_info and on (cluster, outage) ALERTS{alertname="Outage"})
          or ovn:rackwatch_alert:held and on (cluster, away) member:rackwatch_alert:away
          ) unless on (cluster, alertname, backend, db, device, member, name, network, peer, project, protocol, server, thing, vip) ALERTS{alertstate="firing", explained=""}, "explained", "true", "", "")
          or ignoring (explained) max without (instance, replica, job, alert, rule_file, sources, explained_by, away) (ovn:rackwatch_alert:held)
          or last_over_time(ovn:rackwatch_alert:merged[2m30s]) and on (cluster, alertname, backend, db, device, member, name, network, peer, project, protocol, server, thing, vip) ovn:rackwatch_alert:closing == 1 and on (cluster, alertname, backend, db, device, member, name, network, peer, project, protocol, server, thing, vip, explained) ALERTS{alertstate="firing"}
      # The time zone of rackwatch, also while it is down. See "Times in messages" in alerts/README.md.
      - record: ovn:rackwatch_utc_offset_seconds:last
        expr: topk by (cluster) (1, max by (cluster, utc_offset) (rackwatch_utc_offset_seconds)) or on (cluster) ovn:rackwatch_utc_offset_seconds:last and on (cluster) up
      # The local time of the next scrape, for an alert that ends before rackwatch has dated the end of its fault. While
      # rackwatch is absent, the times stay as long as their alerts.
      - record: rackwatch_scrapes:ovn_period
        expr: >-
          max without (instance, replica, job) ((rackwatch_alert_last_seen_timestamp_seconds{rule_file="ovn"} + clamp_max(idelta(rackwatch_alert_last_seen_timestamp_seconds{rule_file="ovn"}[5m]), 120) or rackwatch_alert_last_seen_timestamp_seconds{rule_file="ovn"}) + on (cluster) group_left (utc_offset) ovn:rackwatch_utc_offset_seconds:last)
          or on (cluster, alert) rackwatch_scrapes:ovn_period and on (cluster, alert) (ovn:rackwatch_alert:held or ovn:rackwatch_alert:ended)
      # Each `rackwatch_scrapes:*` rule records the maximum of all rackwatch replicas. While scrapes fail, it keeps its last
      # values for five minutes (`:lost`). After that, it repeats them for one evaluation every few minutes (`:down`), so that
      # `keep_firing_for` keeps firing alerts active and `for` prevents new ones. See "Failed scrapes" in alerts/README.md.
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
      # Faults that `rackwatch accept` has accepted. The last line of an alert excludes them.
      - record: rackwatch_scrapes:ovn_accepted
        expr: max without (instance, replica, job) (rackwatch_alert_accepted_info) or rackwatch_scrapes:ovn_accepted and on (cluster) ovn:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:ovn_accepted[5m]) and on (cluster) ovn:rackwatch_scrapes:down
      - record: rackwatch_scrapes:ovn_vswitch_datapath_lookups_rate5m
        expr: max without (instance, replica, job) (rate(ovn_vswitch_datapath_lookups_total[5m]) and ovn_vswitch_datapath_lookups_total) or rackwatch_scrapes:ovn_vswitch_datapath_lookups_rate5m and on (cluster) ovn:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:ovn_vswitch_datapath_lookups_rate5m[5m]) and on (cluster) ovn:rackwatch_scrapes:down
      # The alerts with PromQL that need no message. They get the label `explained`, unless they have fired without it.
      - record: ovn:rackwatch_alert_explained_info:speaker
        expr: >-
          (rackwatch_alert_explained_info{rule_file="ovn"}
          or ovn:rackwatch_alert_explained_info:speaker unless on (cluster, job, instance) rackwatch_replica_rank > 0) and on (cluster, job, instance) instance:rackwatch_replica_rank:speaker

      # Fires when: The gateway of an OVN network is not bound to any chassis.
      # Delay: 2m. Key: OvnGatewayUnbound.for
      - alert: OvnGatewayUnbound
        expr: ovn:rackwatch_alert:merged{alertname="OvnGatewayUnbound"}
        for: 2m # a failover takes seconds with BFD, or up to a minute without
        keep_firing_for: 3m
        labels: { severity: critical, component: ovn }
        annotations:
          summary: Network {{ range printf "topk(1, ovn_network_info{cluster=%q, network=%q, project!=''})" $labels.cluster $labels.network | query }}{{ if ne .Labels.project "default" }}{{ .Labels.project }}/{{ end }}{{ .Labels.lxd_network }}{{ else }}{{ $labels.network }}{{ end }} has no gateway
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='OvnGatewayUnbound', cluster=%q, network=%q})" $labels.cluster $labels.network | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            The gateway of {{ range printf "topk(1, ovn_network_info{cluster=%q, network=%q, project!=''})" $labels.cluster $labels.network | query }}{{ if ne .Labels.project "default" }}{{ .Labels.project }}/{{ end }}{{ .Labels.lxd_network }}{{ else }}{{ $labels.network }}{{ end }} has had no chassis for two minutes. Its instances have no external connection in either
            direction. Run ovn-sbctl show, then check that ovn-controller runs on the members that can have the gateway.
          runbook_url: /runbooks/OvnGatewayUnbound.md
          dashboard_url: /d/rackwatch-network
          dashboard_panel: "61773" # Networks
          # The state of the alert's cluster and its causes, as on the overview. Notifications start with this text.
          verdict: &ovn-verdict >-
            {{ $cluster := $labels.cluster }}{{ range printf "topk(1, rackwatch_verdict{cluster=%q, part='cluster'} == 1)" $cluster | query -}}
            {{ if eq .Labels.state "ok" }}rackwatch finds no outage{{ else if eq .Labels.state "unknown" }}The overall state is unknown{{ else }}The overall state is {{ .Labels.state }}
            {{- range printf "max(rackwatch_verdict_instances_down{cluster=%q}) > 0" $cluster | query }}, with {{ .Value }} instance{{ if ne .Value 1.0 }}s{{ end }} down{{ end }}
            {{- range printf "topk(1, count by (cause_thing) (rackwatch_finding_cause_info{cluster=%q, cause_thing=~'(server|instance|osd|link|supply)[.].+'} and on (cluster, check, thing) rackwatch_finding{state=%q}))" $cluster .Labels.state | query }}
            {{- range printf "topk(1, rackwatch_finding{cluster=%q, thing=%q})" $cluster .Labels.cause_thing | query }}, mainly because of {{ if match "Maintenance|Evacuated" .Labels.check }}the maintenance of {{ end }}{{ reReplaceAll "^default/" "" .Labels.name }}{{ end }}{{ end }}{{ end }}.
            {{- end }}
          # The last minute in which the condition was true, in UTC.
          last_seen: &ovn-last_seen '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
          # The same in the time zone of rackwatch.
          last_seen_local: &ovn-last_seen_local '{{ range printf "time() + ovn:rackwatch_utc_offset_seconds:last{cluster=%q}" $labels.cluster | query }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}'
          fault_period: >-
            {{ with printf "rackwatch_scrapes:ovn_period{alert=%q, cluster=%q, network=%q}" $labels.alertname $labels.cluster $labels.network | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}
          end_reason: '{{ with printf "ovn:rackwatch_alert:ended{alert=%q, cluster=%q, network=%q}" $labels.alertname $labels.cluster $labels.network | query }}{{ sortByLabel "end_reason" . | first | label "end_reason" }}{{ end }}'

      # Fires when: The gateway of an OVN network is not on its preferred chassis, which is the one with the highest
      #   priority.
      # Delay: 1h. Key: OvnGatewayNotPreferred.for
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
          verdict: *ovn-verdict
          last_seen: *ovn-last_seen
          last_seen_local: *ovn-last_seen_local

      # Fires when: The gateway of an OVN network has moved between chassis more than 6 times within half an hour.
      # Delay: 1m. Key: OvnGatewayMoving.for
      # Threshold: 6. Key: OvnGatewayMoving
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
          verdict: *ovn-verdict
          last_seen: *ovn-last_seen
          last_seen_local: *ovn-last_seen_local

      # Fires when: An OVN logical router cannot reach one of its next hops: the BFD session with it is down.
      # Delay: 5m. Key: OvnNextHopDown.for
      - alert: OvnNextHopDown
        expr: ovn:rackwatch_alert:merged{alertname="OvnNextHopDown"}
        for: 5m # a router that restarts
        keep_firing_for: 3m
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
          verdict: *ovn-verdict
          last_seen: *ovn-last_seen
          last_seen_local: *ovn-last_seen_local
          # When the fault began and ended.
          fault_period: &ovn-fault_period >-
            {{ with printf "rackwatch_scrapes:ovn_period{alert=%q, cluster=%q, thing=%q}" $labels.alertname $labels.cluster $labels.thing | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}
          # Why the alert has ended, for its closing message.
          end_reason: &ovn-end_reason '{{ with printf "ovn:rackwatch_alert:ended{alert=%q, cluster=%q, thing=%q}" $labels.alertname $labels.cluster $labels.thing | query }}{{ sortByLabel "end_reason" . | first | label "end_reason" }}{{ end }}'

      # Fires when: An OVN network has no external access, because no port of the uplink bridge has a link on the member
      #   that hosts its gateway.
      # Delay: 2m. Key: OvnUplinkDown.for
      - alert: OvnUplinkDown
        expr: ovn:rackwatch_alert:merged{alertname="OvnUplinkDown"}
        for: 2m # a switch that restarts a port
        keep_firing_for: 3m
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
          verdict: *ovn-verdict
          last_seen: *ovn-last_seen
          last_seen_local: *ovn-last_seen_local
          fault_period: *ovn-fault_period
          end_reason: *ovn-end_reason

      # Fires when: OVN sends the traffic of an instance to a member on which the instance does not run.
      # Delay: 5m. Key: OvnPortMisplaced.for
      - alert: OvnPortMisplaced
        expr: ovn:rackwatch_alert:merged{alertname="OvnPortMisplaced"}
        for: 5m # a live migration temporarily binds the port on both members
        keep_firing_for: 3m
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
          verdict: *ovn-verdict
          last_seen: *ovn-last_seen
          last_seen_local: *ovn-last_seen_local
          fault_period: &ovn-fault_period-2 >-
            {{ with printf "rackwatch_scrapes:ovn_period{alert=%q, cluster=%q, project=%q, name=%q, device=%q}" $labels.alertname $labels.cluster $labels.project $labels.name $labels.device | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}
          end_reason: &ovn-end_reason-2 '{{ with printf "ovn:rackwatch_alert:ended{alert=%q, cluster=%q, project=%q, name=%q, device=%q}" $labels.alertname $labels.cluster $labels.project $labels.name $labels.device | query }}{{ sortByLabel "end_reason" . | first | label "end_reason" }}{{ end }}'

      # Fires when: A port of a running instance is down in OVN.
      # Delay: 5m. Key: OvnPortDown.for
      - alert: OvnPortDown
        expr: ovn:rackwatch_alert:merged{alertname="OvnPortDown"}
        for: 5m # a port is up within seconds after an instance has started or moved
        keep_firing_for: 3m
        labels: { severity: warning, component: ovn, absent: "{{ $labels.member }}", scope: member }
        annotations:
          summary: '{{ $labels.name }}{{ with $labels.project }}{{ if ne . "default" }} ({{ . }}){{ end }}{{ end }} has no network on {{ $labels.device }}'
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='OvnPortDown', cluster=%q, project=%q, name=%q, device=%q})" $labels.cluster $labels.project $labels.name $labels.device | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            {{ $labels.name }} runs, but its port {{ $labels.device }} on network {{ $labels.network }} has been down for
            five minutes. On {{ $labels.member }}, check that ovn-controller runs, and run ovs-vsctl show.
          runbook_url: /runbooks/OvnPortDown.md
          dashboard_url: /d/rackwatch-instance
          dashboard_panel: "95417" # Ports
          verdict: *ovn-verdict
          last_seen: *ovn-last_seen
          last_seen_local: *ovn-last_seen_local
          fault_period: *ovn-fault_period-2
          end_reason: *ovn-end_reason-2

      # Fires when: An instance runs, but OVN has no port for one of its interfaces.
      # Delay: 5m. Key: OvnPortMissing.for
      - alert: OvnPortMissing
        expr: ovn:rackwatch_alert:merged{alertname="OvnPortMissing"}
        for: 5m # a port exists within seconds after an instance has started
        keep_firing_for: 3m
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
          verdict: *ovn-verdict
          last_seen: *ovn-last_seen
          last_seen_local: *ovn-last_seen_local
          fault_period: *ovn-fault_period
          end_reason: *ovn-end_reason

      # Fires when: An OVN database server does not answer, although its member is online.
      # Delay: 5m. Key: OvnDatabaseServerDown.for
      - alert: OvnDatabaseServerDown
        expr: ovn:rackwatch_alert:merged{alertname="OvnDatabaseServerDown"}
        for: 5m # a server reads its log for some seconds after a restart
        keep_firing_for: 3m
        labels: { severity: warning, component: ovn, maintenance: expected }
        annotations:
          summary: OVN's {{ $labels.db }} server {{ $labels.server }} does not answer
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='OvnDatabaseServerDown', cluster=%q, db=%q, server=%q})" $labels.cluster $labels.db $labels.server | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            The server {{ $labels.server }} of OVN's {{ $labels.db }} database has not responded for five minutes. The others
            continue, but with three servers the next failure stops the database. Check that the ovsdb-server of this database
            runs there.
          runbook_url: /runbooks/OvnDatabaseServerDown.md
          dashboard_url: /d/rackwatch-network
          dashboard_panel: "72470" # Database servers
          verdict: *ovn-verdict
          last_seen: *ovn-last_seen
          last_seen_local: *ovn-last_seen_local
          fault_period: &ovn-fault_period-3 >-
            {{ with printf "rackwatch_scrapes:ovn_period{alert=%q, cluster=%q, db=%q, server=%q}" $labels.alertname $labels.cluster $labels.db $labels.server | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}
          end_reason: &ovn-end_reason-3 '{{ with printf "ovn:rackwatch_alert:ended{alert=%q, cluster=%q, db=%q, server=%q}" $labels.alertname $labels.cluster $labels.db $labels.server | query }}{{ sortByLabel "end_reason" . | first | label "end_reason" }}{{ end }}'

      # Fires when: A server of an OVN database is online, but not connected to the majority of its cluster.
      # Delay: 5m. Key: OvnDatabaseServerCutOff.for
      - alert: OvnDatabaseServerCutOff
        expr: ovn:rackwatch_alert:merged{alertname="OvnDatabaseServerCutOff"}
        for: 5m # a server that joins again first needs to catch up
        keep_firing_for: 3m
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
          verdict: *ovn-verdict
          last_seen: *ovn-last_seen
          last_seen_local: *ovn-last_seen_local
          fault_period: *ovn-fault_period-3
          end_reason: *ovn-end_reason-3

      # Fires when: The RAFT cluster of an OVN database lists a server with which it has no contact, and which still
      #   counts towards the majority.
      # Delay: 5m. Key: OvnDatabaseMemberDead.for
      - alert: OvnDatabaseMemberDead
        expr: ovn:rackwatch_alert:merged{alertname="OvnDatabaseMemberDead"}
        for: 5m # a server that restarts
        keep_firing_for: 3m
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
          verdict: *ovn-verdict
          last_seen: *ovn-last_seen
          last_seen_local: *ovn-last_seen_local
          fault_period: *ovn-fault_period
          end_reason: *ovn-end_reason

      # Fires when: An OVN database has no quorum, because at most half of its servers are connected to each other.
      # Delay: 1m. Key: OvnDatabaseNoQuorum.for
      - alert: OvnDatabaseNoQuorum
        expr: ovn:rackwatch_alert:merged{alertname="OvnDatabaseNoQuorum"}
        for: 1m # an election takes one to two election timers, which are seconds
        keep_firing_for: 3m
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
          verdict: *ovn-verdict
          last_seen: *ovn-last_seen
          last_seen_local: *ovn-last_seen_local
          fault_period: &ovn-fault_period-4 >-
            {{ with printf "rackwatch_scrapes:ovn_period{alert=%q, cluster=%q, db=%q}" $labels.alertname $labels.cluster $labels.db | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}
          end_reason: &ovn-end_reason-4 '{{ with printf "ovn:rackwatch_alert:ended{alert=%q, cluster=%q, db=%q}" $labels.alertname $labels.cluster $labels.db | query }}{{ sortByLabel "end_reason" . | first | label "end_reason" }}{{ end }}'

      # Fires when: An OVN database has no leader, and none of its servers is connected to a majority.
      # Delay: 1m. Key: OvnDatabaseNoLeader.for
      - alert: OvnDatabaseNoLeader
        expr: ovn:rackwatch_alert:merged{alertname="OvnDatabaseNoLeader"}
        for: 1m # an election takes one to two election timers, which are seconds
        keep_firing_for: 3m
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
          verdict: *ovn-verdict
          last_seen: *ovn-last_seen
          last_seen_local: *ovn-last_seen_local
          fault_period: *ovn-fault_period-4
          end_reason: *ovn-end_reason-4

      # Fires when: The servers of an OVN database have different cluster ids, or two of them say that they are the
      #   leader.
      # Delay: 5m. Key: OvnDatabaseSplit.for
      - alert: OvnDatabaseSplit
        expr: ovn:rackwatch_alert:merged{alertname="OvnDatabaseSplit"}
        for: 5m # a server that is being recreated temporarily has its own cluster
        keep_firing_for: 3m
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
          verdict: *ovn-verdict
          last_seen: *ovn-last_seen
          last_seen_local: *ovn-last_seen_local
          fault_period: *ovn-fault_period-4
          end_reason: *ovn-end_reason-4

      # Fires when: Changes to OVN's northbound database do not reach the southbound database.
      # Delay: 6m (1m in rackwatch, then 5m in the rule). Key: OvnNorthdStuck.for
      - alert: OvnNorthdStuck
        expr: ovn:rackwatch_alert:merged{alertname="OvnNorthdStuck"}
        for: 5m # northd takes seconds, even for a large change
        keep_firing_for: 3m
        labels: { severity: critical, component: ovn }
        annotations:
          summary: ovn-northd does not process changes
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='OvnNorthdStuck', cluster=%q})" $labels.cluster | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            ovn-northd has been behind the northbound database for five minutes. New instances have no
            network, and moved ones lose theirs. Check that ovn-northd runs on each member; one of them must be active.
          runbook_url: /runbooks/OvnNorthdStuck.md
          dashboard_url: /d/rackwatch-network
          dashboard_panel: "84718" # Pending changes
          verdict: *ovn-verdict
          last_seen: *ovn-last_seen
          last_seen_local: *ovn-last_seen_local
          fault_period: &ovn-fault_period-5 >-
            {{ with printf "rackwatch_scrapes:ovn_period{alert=%q, cluster=%q}" $labels.alertname $labels.cluster | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}
          end_reason: &ovn-end_reason-5 '{{ with printf "ovn:rackwatch_alert:ended{alert=%q, cluster=%q}" $labels.alertname $labels.cluster | query }}{{ sortByLabel "end_reason" . | first | label "end_reason" }}{{ end }}'

      # Fires when: ovn-northd on the host of rackwatch cannot process changes.
      # Delay: 5m. Key: OvnNorthdCutOff.for
      - alert: OvnNorthdCutOff
        expr: ovn:rackwatch_alert:merged{alertname="OvnNorthdCutOff"}
        for: 5m # an upgrade or a restart of the databases
        keep_firing_for: 3m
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
          verdict: *ovn-verdict
          last_seen: *ovn-last_seen
          last_seen_local: *ovn-last_seen_local
          fault_period: *ovn-fault_period
          end_reason: *ovn-end_reason

      # Fires when: ovn-northd has restarted at least 4 times within 15 minutes.
      # Delay: 1m. Key: OvnNorthdCrashing.for
      # Threshold: 4, applied by rackwatch. Key: OvnNorthdCrashing
      - alert: OvnNorthdCrashing
        expr: ovn:rackwatch_alert:merged{alertname="OvnNorthdCrashing"}
        for: 1m # the count already delays the alert
        keep_firing_for: 3m
        labels: { severity: warning, component: ovn }
        annotations:
          summary: ovn-northd restarts repeatedly
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='OvnNorthdCrashing', cluster=%q})" $labels.cluster | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            The ovn-northd on the host of rackwatch has started {{ $value }} times within 15 minutes. Network changes are
            applied late, so instances may wait for their network. Its log shows the reason. Possible
            causes are too little memory, or an invalid entry in a database, which stops all ovn-northd processes.
          runbook_url: /runbooks/OvnNorthdCrashing.md
          dashboard_url: /d/rackwatch-network
          dashboard_panel: "99916" # Restarts, recomputations and flaps
          verdict: *ovn-verdict
          last_seen: *ovn-last_seen
          last_seen_local: *ovn-last_seen_local
          fault_period: *ovn-fault_period-5
          end_reason: *ovn-end_reason-5

      # Fires when: BFD reports the tunnel between two members as down, although both members are online.
      # Delay: 2m. Key: OvnTunnelDown.for
      - alert: OvnTunnelDown
        expr: ovn:rackwatch_alert:merged{alertname="OvnTunnelDown"}
        for: 2m # BFD takes seconds, and the failure of a member is detected by then
        keep_firing_for: 3m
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
          verdict: *ovn-verdict
          last_seen: *ovn-last_seen
          last_seen_local: *ovn-last_seen_local
          fault_period: &ovn-fault_period-6 >-
            {{ with printf "rackwatch_scrapes:ovn_period{alert=%q, cluster=%q, member=%q, peer=%q}" $labels.alertname $labels.cluster $labels.member $labels.peer | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}
          end_reason: &ovn-end_reason-6 '{{ with printf "ovn:rackwatch_alert:ended{alert=%q, cluster=%q, member=%q, peer=%q}" $labels.alertname $labels.cluster $labels.member $labels.peer | query }}{{ sortByLabel "end_reason" . | first | label "end_reason" }}{{ end }}'

      # Fires when: The tunnel between two members has changed its state more than 6 times within half an hour.
      # Delay: 1m. Key: OvnTunnelFlapping.for
      # Threshold: 6, applied by rackwatch. Key: OvnTunnelFlapping
      - alert: OvnTunnelFlapping
        expr: ovn:rackwatch_alert:merged{alertname="OvnTunnelFlapping"}
        for: 1m # the count already delays the alert
        keep_firing_for: 3m
        labels: { severity: warning, component: ovn }
        annotations:
          summary: The tunnel from {{ $labels.member }} to {{ $labels.peer }} flaps
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='OvnTunnelFlapping', cluster=%q, member=%q, peer=%q})" $labels.cluster $labels.member $labels.peer | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            BFD on the tunnel from {{ $labels.member }} to {{ $labels.peer }} has changed its state {{ $value }} times within
            half an hour. Each time, gateways move and connections are interrupted. Check for packet loss between the two
            members.
          runbook_url: /runbooks/OvnTunnelFlapping.md
          dashboard_url: /d/rackwatch-network
          dashboard_panel: "99916" # Restarts, recomputations and flaps
          verdict: *ovn-verdict
          last_seen: *ovn-last_seen
          last_seen_local: *ovn-last_seen_local
          fault_period: *ovn-fault_period-6
          end_reason: *ovn-end_reason-6

      # Fires when: ovn-controller on a member has not applied the latest configuration.
      # Delay: 5m15s (15s in rackwatch, then 5m in the rule). Key: OvnChassisBehind.for
      - alert: OvnChassisBehind
        expr: ovn:rackwatch_alert:merged{alertname="OvnChassisBehind"}
        for: 5m # a large change takes seconds
        keep_firing_for: 3m
        labels: { severity: warning, component: ovn, absent: "{{ $labels.member }}", scope: member }
        annotations:
          summary: ovn-controller on {{ $labels.member }} {{ if $labels.chassis }}is {{ $value }} changes behind{{ else }}does not bind new ports{{ end }}
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='OvnChassisBehind', cluster=%q, member=%q})" $labels.cluster $labels.member | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            The ovn-controller on {{ $labels.member }} has not confirmed the newest configuration for five minutes. Running
            instances there are not affected, but new or moved ones have no network. Check that ovn-controller runs there, and
            read its log.
          runbook_url: /runbooks/OvnChassisBehind.md
          dashboard_url: /d/rackwatch-network
          dashboard_panel: "84718" # Pending changes
          verdict: *ovn-verdict
          last_seen: *ovn-last_seen
          last_seen_local: *ovn-last_seen_local
          fault_period: >-
            {{ with printf "rackwatch_scrapes:ovn_period{alert=%q, cluster=%q, member=%q}" $labels.alertname $labels.cluster $labels.member | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}
          end_reason: '{{ with printf "ovn:rackwatch_alert:ended{alert=%q, cluster=%q, member=%q}" $labels.alertname $labels.cluster $labels.member | query }}{{ sortByLabel "end_reason" . | first | label "end_reason" }}{{ end }}'

      # Fires when: OVN still lists an old chassis of a host that has since registered a new one.
      # Delay: 60m. Key: OvnChassisStale.for
      - alert: OvnChassisStale
        expr: ovn:rackwatch_alert:merged{alertname="OvnChassisStale"}
        for: 60m # the replacement of a host
        keep_firing_for: 3m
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
          verdict: *ovn-verdict
          last_seen: *ovn-last_seen
          last_seen_local: *ovn-last_seen_local
          fault_period: *ovn-fault_period
          end_reason: *ovn-end_reason

      # Fires when: Several members have the same system-id in Open vSwitch.
      # Delay: 2m. Key: OvnSystemIdShared.for
      - alert: OvnSystemIdShared
        expr: ovn:rackwatch_alert:merged{alertname="OvnSystemIdShared"}
        for: 2m # a host that is replaced by its clone
        keep_firing_for: 3m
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
          verdict: *ovn-verdict
          last_seen: *ovn-last_seen
          last_seen_local: *ovn-last_seen_local
          fault_period: *ovn-fault_period
          end_reason: *ovn-end_reason

      # Fires when: ovn-controller on a member receives no changes, because it has no connection to the southbound
      #   database, hangs, is not running, or waits for the version of ovn-northd.
      # Delay: 5m. Key: OvnControllerCutOff.for
      - alert: OvnControllerCutOff
        expr: ovn:rackwatch_alert:merged{alertname="OvnControllerCutOff"}
        for: 5m # an upgrade or a restart of the database
        keep_firing_for: 3m
        labels: { severity: warning, component: ovn, absent: "{{ $labels.member }}", scope: member }
        annotations:
          summary: ovn-controller on {{ $labels.member }} does not receive changes
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='OvnControllerCutOff', cluster=%q, thing=%q})" $labels.cluster $labels.thing | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            It has no connection to the southbound database, hangs, is not running, or waits for the version of ovn-northd.
            Traffic on {{ $labels.member }} continues while its chassis exists. Instances that start or move there have no
            network, and gateways do not move to it. The log of ovn-controller on {{ $labels.member }} has the reason.
          runbook_url: /runbooks/OvnControllerCutOff.md
          dashboard_url: /d/rackwatch-network
          dashboard_panel: "59633" # Faults
          verdict: *ovn-verdict
          last_seen: *ovn-last_seen
          last_seen_local: *ovn-last_seen_local
          fault_period: *ovn-fault_period
          end_reason: *ovn-end_reason

      # Fires when: ovn-controller on a member keeps recomputing all flows, at a rate above 1 per second.
      # Delay: 10m. Key: OvnControllerRecomputing.for
      # Threshold: 1. Key: OvnControllerRecomputing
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
          verdict: *ovn-verdict
          last_seen: *ovn-last_seen
          last_seen_local: *ovn-last_seen_local

      # Fires when: ovs-vswitchd on a member has crashed, hangs or was stopped.
      # Delay: 2m. Key: OvnVswitchDown.for
      - alert: OvnVswitchDown
        expr: ovn:rackwatch_alert:merged{alertname="OvnVswitchDown"}
        for: 2m # an upgrade restarts ovs-vswitchd within seconds
        keep_firing_for: 3m
        labels: { severity: warning, component: ovn, absent: "{{ $labels.member }}", scope: member }
        annotations:
          summary: Open vSwitch on {{ $labels.member }} does not work
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='OvnVswitchDown', cluster=%q, thing=%q})" $labels.cluster $labels.thing | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            ovs-vswitchd on {{ $labels.member }} has crashed, hangs or was stopped. Instances there cannot open connections
            on OVN networks, although OVN still lists their ports as up. Read the log of ovs-vswitchd there, and restart it.
          runbook_url: /runbooks/OvnVswitchDown.md
          dashboard_url: /d/rackwatch-network
          dashboard_panel: "59633" # Faults
          verdict: *ovn-verdict
          last_seen: *ovn-last_seen
          last_seen_local: *ovn-last_seen_local
          fault_period: *ovn-fault_period
          end_reason: *ovn-end_reason

      # Fires when: Open vSwitch on a member cannot open one of its ports.
      # Delay: 5m. Key: OvnVswitchPortFailed.for
      - alert: OvnVswitchPortFailed
        expr: ovn:rackwatch_alert:merged{alertname="OvnVswitchPortFailed"}
        for: 5m # a card that is being replaced, or a driver that is reloaded
        keep_firing_for: 3m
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
          verdict: *ovn-verdict
          last_seen: *ovn-last_seen
          last_seen_local: *ovn-last_seen_local
          fault_period: *ovn-fault_period
          end_reason: *ovn-end_reason

      # Fires when: A member uses more than 90 % of its connection tracking table.
      # Delay: 5m. Key: ConnectionsNearlyFull.for
      # Threshold: 0.9, applied by rackwatch. Key: ConnectionsNearlyFull
      # node_exporter reports the kernel's connection tracking table, if prometheus.yml scrapes it. Open vSwitch
      # reports the table of a userspace datapath.
      - alert: ConnectionsNearlyFull
        expr: >-
          ((host:node_nf_conntrack_entries:ratio > 0.9)
          unless on (cluster, member) rackwatch_scrapes:ovn_accepted{alert="ConnectionsNearlyFull"})
          * on (cluster, member) group_left (explained) topk by (cluster, member) (1, ovn:rackwatch_alert_explained_info:speaker{alert="ConnectionsNearlyFull"})
          unless on (cluster, member) ALERTS{alertname="ConnectionsNearlyFull", alertstate="firing", explained=""}
          or ignoring (explained) ((host:node_nf_conntrack_entries:ratio > 0.9)
          unless on (cluster, member) rackwatch_scrapes:ovn_accepted{alert="ConnectionsNearlyFull"})
          or on (cluster, member) ovn:rackwatch_alert:merged{alertname="ConnectionsNearlyFull"}
        for: 5m # closed connections remain in the table for up to two minutes
        keep_firing_for: 3m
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
          verdict: *ovn-verdict
          last_seen: *ovn-last_seen
          last_seen_local: *ovn-last_seen_local
          fault_period: >-
            {{ with printf "rackwatch_scrapes:ovn_period{alert='ConnectionsNearlyFull', cluster=%q, member=%q}" $labels.cluster $labels.member | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}
          end_reason: "{{ with printf \"ovn:rackwatch_alert:ended{alert='ConnectionsNearlyFull', cluster=%q, member=%q}\" $labels.cluster $labels.member | query }}{{ sortByLabel \"end_reason\" . | first | label \"end_reason\" }}{{ end }}"

      # Fires when: Open vSwitch on a member drops packets of new connections, at a rate above 1 per second.
      # Delay: 10m. Key: OvnPacketsLost.for
      # Threshold: 1. Key: OvnPacketsLost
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
          verdict: *ovn-verdict
          last_seen: *ovn-last_seen
          last_seen_local: *ovn-last_seen_local

      # Fires when: The kernel of a member drops packets of new connections at a rate above 1 per second, because no
      #   source port is free for NAT.
      # Delay: 5m. Key: NatPortsExhausted.for
      # Threshold: 1. Key: NatPortsExhausted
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
          verdict: *ovn-verdict
          last_seen: *ovn-last_seen
          last_seen_local: *ovn-last_seen_local

      # Fires when: All backends of an OVN load balancer address fail their health checks.
      # Delay: 3m. Key: OvnLoadBalancerDown.for
      - alert: OvnLoadBalancerDown
        expr: ovn:rackwatch_alert:merged{alertname="OvnLoadBalancerDown"}
        for: 3m # backends that are moved one after the other may all be down for a minute or two
        keep_firing_for: 3m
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
          verdict: *ovn-verdict
          last_seen: *ovn-last_seen
          last_seen_local: *ovn-last_seen_local
          fault_period: >-
            {{ with printf "rackwatch_scrapes:ovn_period{alert=%q, cluster=%q, vip=%q, protocol=%q}" $labels.alertname $labels.cluster $labels.vip $labels.protocol | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}
          end_reason: '{{ with printf "ovn:rackwatch_alert:ended{alert=%q, cluster=%q, vip=%q, protocol=%q}" $labels.alertname $labels.cluster $labels.vip $labels.protocol | query }}{{ sortByLabel "end_reason" . | first | label "end_reason" }}{{ end }}'

      # Fires when: A backend of an OVN load balancer fails its health check.
      # Delay: 5m. Key: OvnBackendDown.for
      - alert: OvnBackendDown
        expr: ovn:rackwatch_alert:merged{alertname="OvnBackendDown"}
        for: 5m # ignores the restart of a backend
        keep_firing_for: 3m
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
          verdict: *ovn-verdict
          last_seen: *ovn-last_seen
          last_seen_local: *ovn-last_seen_local
          fault_period: >-
            {{ with printf "rackwatch_scrapes:ovn_period{alert=%q, cluster=%q, network=%q, backend=%q, protocol=%q}" $labels.alertname $labels.cluster $labels.network $labels.backend $labels.protocol | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}
          end_reason: '{{ with printf "ovn:rackwatch_alert:ended{alert=%q, cluster=%q, network=%q, backend=%q, protocol=%q}" $labels.alertname $labels.cluster $labels.network $labels.backend $labels.protocol | query }}{{ sortByLabel "end_reason" . | first | label "end_reason" }}{{ end }}'
