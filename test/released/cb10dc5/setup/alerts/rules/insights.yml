# Written by `rackwatch configure` from rackwatch.yaml. If you edit this file, it is no longer updated.
groups:
  - name: insights
    rules:
      - record: insights:rackwatch_scrapes:lost
        expr: group by (cluster) (last_over_time({__name__=~"rackwatch_(build_info|target_up)"}[5m])) unless on (cluster) {__name__=~"rackwatch_(build_info|target_up)"}
      - record: insights:rackwatch_scrapes:down
        expr: max by (cluster) (up{exporter="rackwatch"} or up{job="rackwatch"} or up and on (cluster, job, instance) last_over_time(rackwatch_build_info[1d])) == 0 unless on (cluster) (last_over_time(rackwatch_build_info[6m]) or last_over_time(insights:rackwatch_scrapes:down[4m]))
      - record: rackwatch_scrapes:join_coverage_ratio
        expr: max without (instance, replica, job) (rackwatch_join_coverage_ratio) or rackwatch_scrapes:join_coverage_ratio and on (cluster) insights:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:join_coverage_ratio[5m]) and on (cluster) insights:rackwatch_scrapes:down
      - record: rackwatch_scrapes:route_missing
        expr: max without (instance, replica, job) (rackwatch_route_missing) or rackwatch_scrapes:route_missing and on (cluster) insights:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:route_missing[5m]) and on (cluster) insights:rackwatch_scrapes:down
      - record: rackwatch_scrapes:insights_accepted
        expr: max without (instance, replica, job) (rackwatch_alert_accepted_info) or rackwatch_scrapes:insights_accepted and on (cluster) insights:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:insights_accepted[5m]) and on (cluster) insights:rackwatch_scrapes:down
      - record: rackwatch_scrapes:route_received
        expr: max without (instance, replica, job) (rackwatch_route_received) or rackwatch_scrapes:route_received and on (cluster) insights:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:route_received[5m]) and on (cluster) insights:rackwatch_scrapes:down
      - record: rackwatch_scrapes:route_unexpected
        expr: max without (instance, replica, job) (rackwatch_route_unexpected) or rackwatch_scrapes:route_unexpected and on (cluster) insights:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:route_unexpected[5m]) and on (cluster) insights:rackwatch_scrapes:down
      - record: rackwatch_scrapes:insights_finding
        expr: max without (instance, replica, job) (max without (part, state) (rackwatch_finding{state!~"unknown|accepted"})) or rackwatch_scrapes:insights_finding and on (cluster) insights:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:insights_finding[5m]) and on (cluster) insights:rackwatch_scrapes:down
      - record: rackwatch_scrapes:survives_member_loss
        expr: max without (instance, replica, job) (rackwatch_survives_member_loss unless rackwatch_member_loss_by_design_info) or rackwatch_scrapes:survives_member_loss and on (cluster) insights:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:survives_member_loss[5m]) and on (cluster) insights:rackwatch_scrapes:down
      - record: rackwatch_scrapes:survives_osd_loss
        expr: max without (instance, replica, job) (rackwatch_survives_osd_loss) or rackwatch_scrapes:survives_osd_loss and on (cluster) insights:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:survives_osd_loss[5m]) and on (cluster) insights:rackwatch_scrapes:down
      - record: rackwatch_scrapes:redundancy_faults_tolerated
        expr: max without (instance, replica, job) (max without (component) (label_replace(rackwatch_redundancy_faults_tolerated, "part", "$1", "component", "(.*)"))) or rackwatch_scrapes:redundancy_faults_tolerated and on (cluster) insights:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:redundancy_faults_tolerated[5m]) and on (cluster) insights:rackwatch_scrapes:down
      - record: rackwatch_scrapes:redundancy_designed
        expr: max without (instance, replica, job) (max without (component) (label_replace(rackwatch_redundancy_expected - rackwatch_redundancy_minimum, "part", "$1", "component", "(.*)"))) or rackwatch_scrapes:redundancy_designed and on (cluster) insights:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:redundancy_designed[5m]) and on (cluster) insights:rackwatch_scrapes:down
      - alert: JoinIncomplete
        expr: rackwatch_scrapes:join_coverage_ratio < 1
        for: 1h
        keep_firing_for: 5m
        labels:
          severity: info
          component: rackwatch
          maintenance: expected
        annotations:
          summary: rackwatch cannot match all names for {{ $labels.join }} ({{ $value | humanizePercentage }})
          description: Only {{ $value | humanizePercentage }} of {{ $labels.join }} can be matched, because LXD or Incus, Ceph, OVN and the BMCs use different names. Add the names under members in the configuration of rackwatch.
          runbook_url: http://rackwatch.example.org:9947/runbooks/JoinIncomplete.md
          dashboard_url: http://rackwatch.example.org:9947/
          dashboard_panel: "61108"
          verdict: "{{ $cluster := $labels.cluster }}{{ range printf \"topk(1, rackwatch_verdict{cluster=%q, part='cluster'} == 1)\" $cluster | query -}} {{ if eq .Labels.state \"ok\" }}rackwatch finds no outage in the cluster{{ else if eq .Labels.state \"unknown\" }}The state of the cluster is unknown{{ else }}The cluster is {{ .Labels.state }} {{- range printf \"count(max by (thing) (rackwatch_finding{cluster=%q, check='InstanceDown', state='broken'}))\" $cluster | query }}, with {{ .Value }} instance{{ if ne .Value 1.0 }}s{{ end }} down{{ end }} {{- range printf \"topk(1, count by (cause_thing) (rackwatch_finding_cause_info{cluster=%q, cause_thing=~'(server|instance|osd|link|supply)[.].+'} and on (cluster, check, thing) rackwatch_finding{state=%q}))\" $cluster .Labels.state | query }} {{- range printf \"topk(1, rackwatch_finding{cluster=%q, thing=%q})\" $cluster .Labels.cause_thing | query }}, mainly because of {{ if match \"Maintenance|Evacuated\" .Labels.check }}the maintenance of {{ end }}{{ .Labels.name }}{{ end }}{{ end }}{{ end }}. {{- end }}"
          last_seen: '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
      - alert: RouteMissing
        expr: (max without (router) (rackwatch_scrapes:route_missing) == 1) unless on (cluster, prefix) rackwatch_scrapes:insights_accepted{alert="RouteMissing"}
        for: 5m
        keep_firing_for: 5m
        labels:
          severity: warning
          component: routes
        annotations:
          summary: The route to {{ $labels.prefix }} via {{ $labels.nexthop }} is missing
          description: "{{ $labels.prefix }} via {{ $labels.nexthop }} should be announced, but a router lacks it. Other next hops may carry the traffic. rackwatch_route_missing names the router. Compare lxc (or incus) network get NETWORK bgp.ipv4.nexthop with vtysh -c 'show bgp {{ if match `:` $labels.prefix }}ipv6{{ else }}ipv4{{ end }} unicast {{ $labels.prefix }}'."
          runbook_url: http://rackwatch.example.org:9947/runbooks/RouteMissing.md
          dashboard_url: http://rackwatch.example.org:9947/
          dashboard_panel: "24079"
          verdict: "{{ $cluster := $labels.cluster }}{{ range printf \"topk(1, rackwatch_verdict{cluster=%q, part='cluster'} == 1)\" $cluster | query -}} {{ if eq .Labels.state \"ok\" }}rackwatch finds no outage in the cluster{{ else if eq .Labels.state \"unknown\" }}The state of the cluster is unknown{{ else }}The cluster is {{ .Labels.state }} {{- range printf \"count(max by (thing) (rackwatch_finding{cluster=%q, check='InstanceDown', state='broken'}))\" $cluster | query }}, with {{ .Value }} instance{{ if ne .Value 1.0 }}s{{ end }} down{{ end }} {{- range printf \"topk(1, count by (cause_thing) (rackwatch_finding_cause_info{cluster=%q, cause_thing=~'(server|instance|osd|link|supply)[.].+'} and on (cluster, check, thing) rackwatch_finding{state=%q}))\" $cluster .Labels.state | query }} {{- range printf \"topk(1, rackwatch_finding{cluster=%q, thing=%q})\" $cluster .Labels.cause_thing | query }}, mainly because of {{ if match \"Maintenance|Evacuated\" .Labels.check }}the maintenance of {{ end }}{{ .Labels.name }}{{ end }}{{ end }}{{ end }}. {{- end }}"
          last_seen: '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
      - alert: PrefixUnreachable
        expr: (max without (router, nexthop) (rackwatch_scrapes:route_received) == 0) unless on (cluster, prefix) rackwatch_scrapes:insights_accepted{alert="PrefixUnreachable"}
        for: 3m
        keep_firing_for: 7m
        labels:
          severity: critical
          component: routes
        annotations:
          summary: No router has a route to {{ $labels.prefix }}
          description: "{{ $labels.prefix }} should be announced, but no responding router has a route to it. Its service is not reachable from the internet. Run vtysh -c 'show bgp {{ if match `:` $labels.prefix }}ipv6{{ else }}ipv4{{ end }} unicast {{ $labels.prefix }}' on a router, then check the instance or network of this prefix."
          runbook_url: http://rackwatch.example.org:9947/runbooks/PrefixUnreachable.md
          dashboard_url: http://rackwatch.example.org:9947/
          dashboard_panel: "44667"
          verdict: "{{ $cluster := $labels.cluster }}{{ range printf \"topk(1, rackwatch_verdict{cluster=%q, part='cluster'} == 1)\" $cluster | query -}} {{ if eq .Labels.state \"ok\" }}rackwatch finds no outage in the cluster{{ else if eq .Labels.state \"unknown\" }}The state of the cluster is unknown{{ else }}The cluster is {{ .Labels.state }} {{- range printf \"count(max by (thing) (rackwatch_finding{cluster=%q, check='InstanceDown', state='broken'}))\" $cluster | query }}, with {{ .Value }} instance{{ if ne .Value 1.0 }}s{{ end }} down{{ end }} {{- range printf \"topk(1, count by (cause_thing) (rackwatch_finding_cause_info{cluster=%q, cause_thing=~'(server|instance|osd|link|supply)[.].+'} and on (cluster, check, thing) rackwatch_finding{state=%q}))\" $cluster .Labels.state | query }} {{- range printf \"topk(1, rackwatch_finding{cluster=%q, thing=%q})\" $cluster .Labels.cause_thing | query }}, mainly because of {{ if match \"Maintenance|Evacuated\" .Labels.check }}the maintenance of {{ end }}{{ .Labels.name }}{{ end }}{{ end }}{{ end }}. {{- end }}"
          last_seen: '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
      - alert: RouteUnexpected
        expr: (max without (router) (rackwatch_scrapes:route_unexpected) == 1) unless on (cluster, prefix, nexthop) rackwatch_scrapes:insights_accepted{alert="RouteUnexpected"}
        for: 15m
        keep_firing_for: 5m
        labels:
          severity: warning
          component: routes
        annotations:
          summary: "{{ $labels.prefix }} is unexpectedly announced via {{ $labels.nexthop }}"
          description: A router has a route to {{ $labels.prefix }} via {{ $labels.nexthop }} that is not in the configuration of the cluster. It may lead traffic to a wrong destination. vtysh -c 'show bgp {{ if match `:` $labels.prefix }}ipv6{{ else }}ipv4{{ end }} unicast {{ $labels.prefix }}' shows which peer announces it.
          runbook_url: http://rackwatch.example.org:9947/runbooks/RouteUnexpected.md
          dashboard_url: http://rackwatch.example.org:9947/
          dashboard_panel: "63086"
          verdict: "{{ $cluster := $labels.cluster }}{{ range printf \"topk(1, rackwatch_verdict{cluster=%q, part='cluster'} == 1)\" $cluster | query -}} {{ if eq .Labels.state \"ok\" }}rackwatch finds no outage in the cluster{{ else if eq .Labels.state \"unknown\" }}The state of the cluster is unknown{{ else }}The cluster is {{ .Labels.state }} {{- range printf \"count(max by (thing) (rackwatch_finding{cluster=%q, check='InstanceDown', state='broken'}))\" $cluster | query }}, with {{ .Value }} instance{{ if ne .Value 1.0 }}s{{ end }} down{{ end }} {{- range printf \"topk(1, count by (cause_thing) (rackwatch_finding_cause_info{cluster=%q, cause_thing=~'(server|instance|osd|link|supply)[.].+'} and on (cluster, check, thing) rackwatch_finding{state=%q}))\" $cluster .Labels.state | query }} {{- range printf \"topk(1, rackwatch_finding{cluster=%q, thing=%q})\" $cluster .Labels.cause_thing | query }}, mainly because of {{ if match \"Maintenance|Evacuated\" .Labels.check }}the maintenance of {{ end }}{{ .Labels.name }}{{ end }}{{ end }}{{ end }}. {{- end }}"
          last_seen: '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
      - alert: LeaderUnstable
        expr: rackwatch_scrapes:insights_finding{check="LeaderUnstable"} == 1
        for: 5m
        keep_firing_for: 5m
        labels:
          severity: warning
          component: redundancy
        annotations:
          summary: There are constant elections in {{ $labels.name }}
          description: Changes wait or fail during each election, and clients have to reconnect. The usual causes are a slow disk, a busy server, or packet loss between the servers. The log of the last leader shows why it was replaced.
          runbook_url: http://rackwatch.example.org:9947/runbooks/LeaderUnstable.md
          dashboard_url: http://rackwatch.example.org:9947/
          dashboard_panel: "59633"
          verdict: "{{ $cluster := $labels.cluster }}{{ range printf \"topk(1, rackwatch_verdict{cluster=%q, part='cluster'} == 1)\" $cluster | query -}} {{ if eq .Labels.state \"ok\" }}rackwatch finds no outage in the cluster{{ else if eq .Labels.state \"unknown\" }}The state of the cluster is unknown{{ else }}The cluster is {{ .Labels.state }} {{- range printf \"count(max by (thing) (rackwatch_finding{cluster=%q, check='InstanceDown', state='broken'}))\" $cluster | query }}, with {{ .Value }} instance{{ if ne .Value 1.0 }}s{{ end }} down{{ end }} {{- range printf \"topk(1, count by (cause_thing) (rackwatch_finding_cause_info{cluster=%q, cause_thing=~'(server|instance|osd|link|supply)[.].+'} and on (cluster, check, thing) rackwatch_finding{state=%q}))\" $cluster .Labels.state | query }} {{- range printf \"topk(1, rackwatch_finding{cluster=%q, thing=%q})\" $cluster .Labels.cause_thing | query }}, mainly because of {{ if match \"Maintenance|Evacuated\" .Labels.check }}the maintenance of {{ end }}{{ .Labels.name }}{{ end }}{{ end }}{{ end }}. {{- end }}"
          last_seen: '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
      - alert: MemberLossNotSurvivable
        expr: rackwatch_scrapes:survives_member_loss{resource!="storage_recovery"} == 0 and on (cluster, member, resource, name) (avg_over_time(rackwatch_scrapes:survives_member_loss[1d:1h]) > 0.5 or last_over_time(ALERTS{alertname="MemberLossNotSurvivable"}[1d]))
        for: 30m
        keep_firing_for: 5m
        labels:
          severity: warning
          component: survival
          maintenance: expected
        annotations:
          summary: "The cluster would not survive the loss of {{ $labels.member }}: {{ $labels.resource }}{{ with $labels.name }} {{ . }}{{ end }}"
          description: "If {{ $labels.member }} failed now, the other members could not replace it: {{ $labels.resource }}{{ with $labels.name }} {{ . }}{{ end }} would not be sufficient. rackwatch_member_loss_margin_bytes and _ratio show how much is missing. Free or add capacity, or accept the risk."
          runbook_url: http://rackwatch.example.org:9947/runbooks/MemberLossNotSurvivable.md
          dashboard_url: http://rackwatch.example.org:9947/
          dashboard_panel: "33827"
          verdict: "{{ $cluster := $labels.cluster }}{{ range printf \"topk(1, rackwatch_verdict{cluster=%q, part='cluster'} == 1)\" $cluster | query -}} {{ if eq .Labels.state \"ok\" }}rackwatch finds no outage in the cluster{{ else if eq .Labels.state \"unknown\" }}The state of the cluster is unknown{{ else }}The cluster is {{ .Labels.state }} {{- range printf \"count(max by (thing) (rackwatch_finding{cluster=%q, check='InstanceDown', state='broken'}))\" $cluster | query }}, with {{ .Value }} instance{{ if ne .Value 1.0 }}s{{ end }} down{{ end }} {{- range printf \"topk(1, count by (cause_thing) (rackwatch_finding_cause_info{cluster=%q, cause_thing=~'(server|instance|osd|link|supply)[.].+'} and on (cluster, check, thing) rackwatch_finding{state=%q}))\" $cluster .Labels.state | query }} {{- range printf \"topk(1, rackwatch_finding{cluster=%q, thing=%q})\" $cluster .Labels.cause_thing | query }}, mainly because of {{ if match \"Maintenance|Evacuated\" .Labels.check }}the maintenance of {{ end }}{{ .Labels.name }}{{ end }}{{ end }}{{ end }}. {{- end }}"
          last_seen: '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
      - alert: OsdLossNotSurvivable
        expr: count without (osd) (rackwatch_scrapes:survives_osd_loss == 0) > 0
        for: 1h
        keep_firing_for: 5m
        labels:
          severity: warning
          component: survival
          maintenance: expected
        annotations:
          summary: "{{ $labels.member }} cannot replace one of its {{ $value }} {{ $labels.device_class }} OSDs"
          description: If one of {{ $value }} {{ $labels.device_class }} OSDs of {{ $labels.member }} failed now, the other OSDs of this class on the host could not take its data without becoming full. Free space in this class, or add an OSD to the host.
          runbook_url: http://rackwatch.example.org:9947/runbooks/OsdLossNotSurvivable.md
          dashboard_url: http://rackwatch.example.org:9947/
          dashboard_panel: "54717"
          verdict: "{{ $cluster := $labels.cluster }}{{ range printf \"topk(1, rackwatch_verdict{cluster=%q, part='cluster'} == 1)\" $cluster | query -}} {{ if eq .Labels.state \"ok\" }}rackwatch finds no outage in the cluster{{ else if eq .Labels.state \"unknown\" }}The state of the cluster is unknown{{ else }}The cluster is {{ .Labels.state }} {{- range printf \"count(max by (thing) (rackwatch_finding{cluster=%q, check='InstanceDown', state='broken'}))\" $cluster | query }}, with {{ .Value }} instance{{ if ne .Value 1.0 }}s{{ end }} down{{ end }} {{- range printf \"topk(1, count by (cause_thing) (rackwatch_finding_cause_info{cluster=%q, cause_thing=~'(server|instance|osd|link|supply)[.].+'} and on (cluster, check, thing) rackwatch_finding{state=%q}))\" $cluster .Labels.state | query }} {{- range printf \"topk(1, rackwatch_finding{cluster=%q, thing=%q})\" $cluster .Labels.cause_thing | query }}, mainly because of {{ if match \"Maintenance|Evacuated\" .Labels.check }}the maintenance of {{ end }}{{ .Labels.name }}{{ end }}{{ end }}{{ end }}. {{- end }}"
          last_seen: '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
      - alert: RedundancyBelowMinimum
        expr: (rackwatch_scrapes:redundancy_faults_tolerated{part=~"ceph_mgr|ceph_mds|ceph_osd_host|ovn_northd|lxd_voter|anycast_origin"} < 0) unless on (cluster, part, member, name) rackwatch_scrapes:insights_accepted{alert="RedundancyBelowMinimum"}
        for: 3m
        keep_firing_for: 5m
        labels:
          severity: critical
          component: redundancy
        annotations:
          summary: There are fewer {{ $labels.part }}{{ with $labels.name }} {{ . }}{{ end }} than the cluster needs
          description: The component {{ $labels.part }}{{ with $labels.name }} {{ . }}{{ end }} has fewer working units than the cluster needs. Something does not work for users, or cannot be changed. The dashboard about redundancy shows the missing ones.
          runbook_url: http://rackwatch.example.org:9947/runbooks/RedundancyBelowMinimum.md
          dashboard_url: http://rackwatch.example.org:9947/
          dashboard_panel: "30050"
          verdict: "{{ $cluster := $labels.cluster }}{{ range printf \"topk(1, rackwatch_verdict{cluster=%q, part='cluster'} == 1)\" $cluster | query -}} {{ if eq .Labels.state \"ok\" }}rackwatch finds no outage in the cluster{{ else if eq .Labels.state \"unknown\" }}The state of the cluster is unknown{{ else }}The cluster is {{ .Labels.state }} {{- range printf \"count(max by (thing) (rackwatch_finding{cluster=%q, check='InstanceDown', state='broken'}))\" $cluster | query }}, with {{ .Value }} instance{{ if ne .Value 1.0 }}s{{ end }} down{{ end }} {{- range printf \"topk(1, count by (cause_thing) (rackwatch_finding_cause_info{cluster=%q, cause_thing=~'(server|instance|osd|link|supply)[.].+'} and on (cluster, check, thing) rackwatch_finding{state=%q}))\" $cluster .Labels.state | query }} {{- range printf \"topk(1, rackwatch_finding{cluster=%q, thing=%q})\" $cluster .Labels.cause_thing | query }}, mainly because of {{ if match \"Maintenance|Evacuated\" .Labels.check }}the maintenance of {{ end }}{{ .Labels.name }}{{ end }}{{ end }}{{ end }}. {{- end }}"
          last_seen: '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
      - alert: RedundancyExhausted
        expr: (rackwatch_scrapes:redundancy_faults_tolerated{part!~"psu|fan|bond_leg|mesh_link"} == 0 and rackwatch_scrapes:redundancy_designed > 0) unless on (cluster, part, member, name) rackwatch_scrapes:insights_accepted{alert="RedundancyExhausted"}
        for: 10m
        keep_firing_for: 5m
        labels:
          severity: warning
          component: redundancy
          maintenance: expected
        annotations:
          summary: The next failure of {{ $labels.part }}{{ with $labels.name }} {{ range printf "topk(1, ovn_network_info{cluster=%q, network=%q, project!=''})" $labels.cluster . | query }}{{ .Labels.project }}/{{ .Labels.lxd_network }}{{ else }}{{ . }}{{ end }}{{ end }} is an outage
          description: The component {{ $labels.part }}{{ with $labels.name }} {{ range printf "topk(1, ovn_network_info{cluster=%q, network=%q, project!=''})" $labels.cluster . | query }}{{ .Labels.project }}/{{ .Labels.lxd_network }}{{ else }}{{ . }}{{ end }}{{ end }} has only the minimum number of working units left. Users notice nothing yet. The dashboard about redundancy shows the missing ones. Repair them before any maintenance.
          runbook_url: http://rackwatch.example.org:9947/runbooks/RedundancyExhausted.md
          dashboard_url: http://rackwatch.example.org:9947/
          dashboard_panel: "30050"
          verdict: "{{ $cluster := $labels.cluster }}{{ range printf \"topk(1, rackwatch_verdict{cluster=%q, part='cluster'} == 1)\" $cluster | query -}} {{ if eq .Labels.state \"ok\" }}rackwatch finds no outage in the cluster{{ else if eq .Labels.state \"unknown\" }}The state of the cluster is unknown{{ else }}The cluster is {{ .Labels.state }} {{- range printf \"count(max by (thing) (rackwatch_finding{cluster=%q, check='InstanceDown', state='broken'}))\" $cluster | query }}, with {{ .Value }} instance{{ if ne .Value 1.0 }}s{{ end }} down{{ end }} {{- range printf \"topk(1, count by (cause_thing) (rackwatch_finding_cause_info{cluster=%q, cause_thing=~'(server|instance|osd|link|supply)[.].+'} and on (cluster, check, thing) rackwatch_finding{state=%q}))\" $cluster .Labels.state | query }} {{- range printf \"topk(1, rackwatch_finding{cluster=%q, thing=%q})\" $cluster .Labels.cause_thing | query }}, mainly because of {{ if match \"Maintenance|Evacuated\" .Labels.check }}the maintenance of {{ end }}{{ .Labels.name }}{{ end }}{{ end }}{{ end }}. {{- end }}"
          last_seen: '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
