# Written by `rackwatch configure` from rackwatch.yaml. If you edit this file, it is no longer updated.
groups:
  - name: insights-history
    interval: 4m
    rules:
      - record: member:rackwatch_survives_member_loss:avg1d
        expr: avg_over_time(rackwatch_scrapes:survives_member_loss[1d:1h])
      - record: member:rackwatch_survives_member_loss:alerted1d
        expr: group by (cluster, member, resource, name) (last_over_time(ALERTS{alertname="MemberLossNotSurvivable"}[1d]))
  - name: insights
    rules:
      - record: insights:rackwatch_scrapes:lost
        expr: group by (cluster) (last_over_time({__name__=~"rackwatch_build_info|rackwatch_target_up"}[5m])) unless on (cluster) {__name__=~"rackwatch_build_info|rackwatch_target_up"}
      - record: insights:rackwatch_scrapes:down
        expr: max by (cluster) (up{exporter="rackwatch"} or up{job="rackwatch"} or up and on (cluster, job, instance) instance:rackwatch_scrapes:success_ratio2m) == 0 unless on (cluster) (last_over_time(rackwatch_build_info[6m]) or last_over_time(insights:rackwatch_scrapes:down[2m30s]))
      - record: rackwatch_scrapes:join_coverage_ratio
        expr: max without (instance, replica, job) (rackwatch_join_coverage_ratio) or rackwatch_scrapes:join_coverage_ratio and on (cluster) insights:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:join_coverage_ratio[5m]) and on (cluster) insights:rackwatch_scrapes:down
      - record: insights:rackwatch_utc_offset_seconds:last
        expr: topk by (cluster) (1, max by (cluster, utc_offset) (rackwatch_utc_offset_seconds)) or on (cluster) insights:rackwatch_utc_offset_seconds:last and on (cluster) up
      - record: insights:rackwatch_alert:held
        expr: label_replace(rackwatch_alert{rule_file="insights"} unless (rackwatch_alert{alert=~"RedundancyBelowMinimum|RedundancyExhausted"} and on (cluster, instance) instance:rackwatch_answers:cut_off), "alertname", "$1", "alert", "(.*)") or (insights:rackwatch_alert:held and on (cluster, job, instance) last_over_time(rackwatch_replica_rank[5m]) or insights:rackwatch_alert:held and on (cluster, alertname, member, name, nexthop, part, prefix, thing) ALERTS{alertstate="firing"}) and on (cluster, job, instance) up unless on (cluster, job, instance) rackwatch_replica_rank > 0 unless on (cluster, sources) rackwatch_replica_rank > 0
      - record: insights:rackwatch_alert:merged
        expr: label_replace(max without (instance, replica, job, alert, rule_file, sources, explained_by, away) (insights:rackwatch_alert:held) and on (cluster, alertname, member, name, nexthop, part, prefix, thing) ( insights:rackwatch_alert:held{explained_by="maintenance"} or insights:rackwatch_alert:held{explained_by="cause"} unless on (cluster, instance) instance:rackwatch_answers:cut_off or insights:rackwatch_alert:held{explained_by!=""} and on (cluster, job, instance) (instance:rackwatch_replica_rank:speaker or rackwatch_outage_info and on (cluster, outage) ALERTS{alertname="Outage"}) or insights:rackwatch_alert:held and on (cluster, away) member:rackwatch_alert:away ) unless on (cluster, alertname, member, name, nexthop, part, prefix, thing) ALERTS{alertstate="firing", explained=""}, "explained", "true", "", "") or ignoring (explained) max without (instance, replica, job, alert, rule_file, sources, explained_by, away) (insights:rackwatch_alert:held)
      - record: rackwatch_scrapes:insights_period
        expr: max without (instance, replica, job) ((rackwatch_alert_last_seen_timestamp_seconds{rule_file="insights"} + clamp_max(idelta(rackwatch_alert_last_seen_timestamp_seconds{rule_file="insights"}[5m]), 120) or rackwatch_alert_last_seen_timestamp_seconds{rule_file="insights"}) + on (cluster) group_left (utc_offset) insights:rackwatch_utc_offset_seconds:last) or on (cluster, alert) rackwatch_scrapes:insights_period and on (cluster, alert) insights:rackwatch_alert:held
      - record: rackwatch_scrapes:survives_member_loss
        expr: max without (instance, replica, job) (rackwatch_survives_member_loss unless rackwatch_member_loss_by_design_info) or rackwatch_scrapes:survives_member_loss and on (cluster) insights:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:survives_member_loss[5m]) and on (cluster) insights:rackwatch_scrapes:down
      - record: rackwatch_scrapes:insights_accepted
        expr: max without (instance, replica, job) (rackwatch_alert_accepted_info) or rackwatch_scrapes:insights_accepted and on (cluster) insights:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:insights_accepted[5m]) and on (cluster) insights:rackwatch_scrapes:down
      - record: insights:rackwatch_alert_explained_info:speaker
        expr: (rackwatch_alert_explained_info{rule_file="insights"} or insights:rackwatch_alert_explained_info:speaker unless on (cluster, job, instance) rackwatch_replica_rank > 0) and on (cluster, job, instance) instance:rackwatch_replica_rank:speaker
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
          description: Only {{ $value | humanizePercentage }} of {{ $labels.join }} can be matched, because the monitored systems use different names. Add the names under members in the configuration of rackwatch.
          runbook_url: http://rackwatch.example.org:9947/runbooks/JoinIncomplete.md
          dashboard_url: http://rackwatch.example.org:9947/
          dashboard_panel: "61108"
          verdict: "{{ $cluster := $labels.cluster }}{{ range printf \"topk(1, rackwatch_verdict{cluster=%q, part='cluster'} == 1)\" $cluster | query -}} {{ if eq .Labels.state \"ok\" }}rackwatch finds no outage{{ else if eq .Labels.state \"unknown\" }}The overall state is unknown{{ else }}The overall state is {{ .Labels.state }} {{- range printf \"max(rackwatch_verdict_instances_down{cluster=%q}) > 0\" $cluster | query }}, with {{ .Value }} instance{{ if ne .Value 1.0 }}s{{ end }} down{{ end }} {{- range printf \"topk(1, count by (cause_thing) (rackwatch_finding_cause_info{cluster=%q, cause_thing=~'(server|instance|osd|link|supply)[.].+'} and on (cluster, check, thing) rackwatch_finding{state=%q}))\" $cluster .Labels.state | query }} {{- range printf \"topk(1, rackwatch_finding{cluster=%q, thing=%q})\" $cluster .Labels.cause_thing | query }}, mainly because of {{ if match \"Maintenance|Evacuated\" .Labels.check }}the maintenance of {{ end }}{{ reReplaceAll \"^default/\" \"\" .Labels.name }}{{ end }}{{ end }}{{ end }}. {{- end }}"
          last_seen: '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
          last_seen_local: '{{ range printf "time() + insights:rackwatch_utc_offset_seconds:last{cluster=%q}" $labels.cluster | query }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}'
      - alert: ServedCertificateExpiring
        expr: insights:rackwatch_alert:merged{alertname="ServedCertificateExpiring"}
        for: 5m
        keep_firing_for: 3m
        labels:
          severity: warning
          component: services
        annotations:
          summary: 'A certificate expires soon: {{ reReplaceAll "(^| )default/" "$1" $labels.name }}'
          description: "{{ range printf \"topk(1, rackwatch_alert_diagnosis_info{alert='ServedCertificateExpiring', cluster=%q, thing=%q})\" $labels.cluster $labels.thing | query -}} {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}} Clients will refuse the service when this certificate expires. An automatic renewal should have replaced it by now. Renew it, or reload the service if its file is already new."
          card_url: http://rackwatch.example.org:9947/faults/ServedCertificateExpiring?thing={{ $labels.thing | urlquery }}
          runbook_url: http://rackwatch.example.org:9947/runbooks/ServedCertificateExpiring.md
          dashboard_url: http://rackwatch.example.org:9947/
          dashboard_panel: "59633"
          verdict: "{{ $cluster := $labels.cluster }}{{ range printf \"topk(1, rackwatch_verdict{cluster=%q, part='cluster'} == 1)\" $cluster | query -}} {{ if eq .Labels.state \"ok\" }}rackwatch finds no outage{{ else if eq .Labels.state \"unknown\" }}The overall state is unknown{{ else }}The overall state is {{ .Labels.state }} {{- range printf \"max(rackwatch_verdict_instances_down{cluster=%q}) > 0\" $cluster | query }}, with {{ .Value }} instance{{ if ne .Value 1.0 }}s{{ end }} down{{ end }} {{- range printf \"topk(1, count by (cause_thing) (rackwatch_finding_cause_info{cluster=%q, cause_thing=~'(server|instance|osd|link|supply)[.].+'} and on (cluster, check, thing) rackwatch_finding{state=%q}))\" $cluster .Labels.state | query }} {{- range printf \"topk(1, rackwatch_finding{cluster=%q, thing=%q})\" $cluster .Labels.cause_thing | query }}, mainly because of {{ if match \"Maintenance|Evacuated\" .Labels.check }}the maintenance of {{ end }}{{ reReplaceAll \"^default/\" \"\" .Labels.name }}{{ end }}{{ end }}{{ end }}. {{- end }}"
          last_seen: '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
          last_seen_local: '{{ range printf "time() + insights:rackwatch_utc_offset_seconds:last{cluster=%q}" $labels.cluster | query }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}'
          fault_period: "{{ with printf \"rackwatch_scrapes:insights_period{alert='ServedCertificateExpiring', cluster=%q, thing=%q}\" $labels.cluster $labels.thing | query -}} {{ with sortByLabel \"since\" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}"
      - alert: ServedCertificateInvalid
        expr: insights:rackwatch_alert:merged{alertname="ServedCertificateInvalid"}
        for: 2m
        keep_firing_for: 3m
        labels:
          severity: critical
          component: services
        annotations:
          summary: 'A certificate has expired or is not yet valid: {{ reReplaceAll "(^| )default/" "$1" $labels.name }}'
          description: "{{ range printf \"topk(1, rackwatch_alert_diagnosis_info{alert='ServedCertificateInvalid', cluster=%q, thing=%q})\" $labels.cluster $labels.thing | query -}} {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}} Clients that get this certificate refuse the service. Renew it and reload the service, or remove it if its name is no longer in use."
          card_url: http://rackwatch.example.org:9947/faults/ServedCertificateInvalid?thing={{ $labels.thing | urlquery }}
          runbook_url: http://rackwatch.example.org:9947/runbooks/ServedCertificateInvalid.md
          dashboard_url: http://rackwatch.example.org:9947/
          dashboard_panel: "59633"
          verdict: "{{ $cluster := $labels.cluster }}{{ range printf \"topk(1, rackwatch_verdict{cluster=%q, part='cluster'} == 1)\" $cluster | query -}} {{ if eq .Labels.state \"ok\" }}rackwatch finds no outage{{ else if eq .Labels.state \"unknown\" }}The overall state is unknown{{ else }}The overall state is {{ .Labels.state }} {{- range printf \"max(rackwatch_verdict_instances_down{cluster=%q}) > 0\" $cluster | query }}, with {{ .Value }} instance{{ if ne .Value 1.0 }}s{{ end }} down{{ end }} {{- range printf \"topk(1, count by (cause_thing) (rackwatch_finding_cause_info{cluster=%q, cause_thing=~'(server|instance|osd|link|supply)[.].+'} and on (cluster, check, thing) rackwatch_finding{state=%q}))\" $cluster .Labels.state | query }} {{- range printf \"topk(1, rackwatch_finding{cluster=%q, thing=%q})\" $cluster .Labels.cause_thing | query }}, mainly because of {{ if match \"Maintenance|Evacuated\" .Labels.check }}the maintenance of {{ end }}{{ reReplaceAll \"^default/\" \"\" .Labels.name }}{{ end }}{{ end }}{{ end }}. {{- end }}"
          last_seen: '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
          last_seen_local: '{{ range printf "time() + insights:rackwatch_utc_offset_seconds:last{cluster=%q}" $labels.cluster | query }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}'
          fault_period: "{{ with printf \"rackwatch_scrapes:insights_period{alert='ServedCertificateInvalid', cluster=%q, thing=%q}\" $labels.cluster $labels.thing | query -}} {{ with sortByLabel \"since\" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}"
      - alert: LeaderUnstable
        expr: insights:rackwatch_alert:merged{alertname="LeaderUnstable"}
        for: 5m
        keep_firing_for: 3m
        labels:
          severity: warning
          component: redundancy
        annotations:
          summary: There are constant elections in {{ reReplaceAll "(^| )default/" "$1" $labels.name }}
          description: "{{ range printf \"topk(1, rackwatch_alert_diagnosis_info{alert='LeaderUnstable', cluster=%q, thing=%q})\" $labels.cluster $labels.thing | query -}} {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}} Changes wait or fail during each election, and clients have to reconnect. The usual causes are a slow disk, a busy server, or packet loss between the servers. The log of the last leader shows why it was replaced."
          card_url: http://rackwatch.example.org:9947/faults/LeaderUnstable?thing={{ $labels.thing | urlquery }}
          runbook_url: http://rackwatch.example.org:9947/runbooks/LeaderUnstable.md
          dashboard_url: http://rackwatch.example.org:9947/
          dashboard_panel: "59633"
          verdict: "{{ $cluster := $labels.cluster }}{{ range printf \"topk(1, rackwatch_verdict{cluster=%q, part='cluster'} == 1)\" $cluster | query -}} {{ if eq .Labels.state \"ok\" }}rackwatch finds no outage{{ else if eq .Labels.state \"unknown\" }}The overall state is unknown{{ else }}The overall state is {{ .Labels.state }} {{- range printf \"max(rackwatch_verdict_instances_down{cluster=%q}) > 0\" $cluster | query }}, with {{ .Value }} instance{{ if ne .Value 1.0 }}s{{ end }} down{{ end }} {{- range printf \"topk(1, count by (cause_thing) (rackwatch_finding_cause_info{cluster=%q, cause_thing=~'(server|instance|osd|link|supply)[.].+'} and on (cluster, check, thing) rackwatch_finding{state=%q}))\" $cluster .Labels.state | query }} {{- range printf \"topk(1, rackwatch_finding{cluster=%q, thing=%q})\" $cluster .Labels.cause_thing | query }}, mainly because of {{ if match \"Maintenance|Evacuated\" .Labels.check }}the maintenance of {{ end }}{{ reReplaceAll \"^default/\" \"\" .Labels.name }}{{ end }}{{ end }}{{ end }}. {{- end }}"
          last_seen: '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
          last_seen_local: '{{ range printf "time() + insights:rackwatch_utc_offset_seconds:last{cluster=%q}" $labels.cluster | query }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}'
          fault_period: "{{ with printf \"rackwatch_scrapes:insights_period{alert='LeaderUnstable', cluster=%q, thing=%q}\" $labels.cluster $labels.thing | query -}} {{ with sortByLabel \"since\" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}"
      - alert: MemberLossNotSurvivable
        expr: ((rackwatch_scrapes:survives_member_loss{resource!="storage_recovery"} == 0 and on (cluster, member, resource, name) (member:rackwatch_survives_member_loss:avg1d > 0.5 or member:rackwatch_survives_member_loss:alerted1d)) unless on (cluster, resource, name) rackwatch_scrapes:insights_accepted{alert="MemberLossNotSurvivable"}) * on (cluster, resource, name) group_left (explained) topk by (cluster, resource, name) (1, insights:rackwatch_alert_explained_info:speaker{alert="MemberLossNotSurvivable"}) unless on (cluster, resource, name) ALERTS{alertname="MemberLossNotSurvivable", alertstate="firing", explained=""} or ignoring (explained) ((rackwatch_scrapes:survives_member_loss{resource!="storage_recovery"} == 0 and on (cluster, member, resource, name) (member:rackwatch_survives_member_loss:avg1d > 0.5 or member:rackwatch_survives_member_loss:alerted1d)) unless on (cluster, resource, name) rackwatch_scrapes:insights_accepted{alert="MemberLossNotSurvivable"})
        for: 30m
        keep_firing_for: 5m
        labels:
          severity: warning
          component: survival
          maintenance: expected
        annotations:
          summary: "The cluster would not survive the loss of {{ $labels.member }}: {{ $labels.resource }}{{ with $labels.name }} {{ . }}{{ end }}"
          description: "{{ range printf \"topk(1, rackwatch_alert_diagnosis_info{alert='MemberLossNotSurvivable', cluster=%q, resource=%q, name=%q})\" $labels.cluster $labels.resource $labels.name | query -}} {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}} If {{ $labels.member }} failed now, the other members could not replace it: {{ $labels.resource }}{{ with $labels.name }} {{ . }}{{ end }} would not be sufficient. rackwatch_member_loss_margin_bytes and _ratio show how much is missing. Free or add capacity, or accept the risk."
          runbook_url: http://rackwatch.example.org:9947/runbooks/MemberLossNotSurvivable.md
          dashboard_url: http://rackwatch.example.org:9947/
          dashboard_panel: "33827"
          verdict: "{{ $cluster := $labels.cluster }}{{ range printf \"topk(1, rackwatch_verdict{cluster=%q, part='cluster'} == 1)\" $cluster | query -}} {{ if eq .Labels.state \"ok\" }}rackwatch finds no outage{{ else if eq .Labels.state \"unknown\" }}The overall state is unknown{{ else }}The overall state is {{ .Labels.state }} {{- range printf \"max(rackwatch_verdict_instances_down{cluster=%q}) > 0\" $cluster | query }}, with {{ .Value }} instance{{ if ne .Value 1.0 }}s{{ end }} down{{ end }} {{- range printf \"topk(1, count by (cause_thing) (rackwatch_finding_cause_info{cluster=%q, cause_thing=~'(server|instance|osd|link|supply)[.].+'} and on (cluster, check, thing) rackwatch_finding{state=%q}))\" $cluster .Labels.state | query }} {{- range printf \"topk(1, rackwatch_finding{cluster=%q, thing=%q})\" $cluster .Labels.cause_thing | query }}, mainly because of {{ if match \"Maintenance|Evacuated\" .Labels.check }}the maintenance of {{ end }}{{ reReplaceAll \"^default/\" \"\" .Labels.name }}{{ end }}{{ end }}{{ end }}. {{- end }}"
          last_seen: '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
          last_seen_local: '{{ range printf "time() + insights:rackwatch_utc_offset_seconds:last{cluster=%q}" $labels.cluster | query }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}'
      - alert: RedundancyBelowMinimum
        expr: insights:rackwatch_alert:merged{alertname="RedundancyBelowMinimum"}
        for: 3m
        keep_firing_for: 3m
        labels:
          severity: critical
          component: redundancy
        annotations:
          summary: There are fewer {{ $labels.part }}{{ with $labels.name }} {{ . }}{{ end }} than needed
          description: "{{ range printf \"topk(1, rackwatch_alert_diagnosis_info{alert='RedundancyBelowMinimum', cluster=%q, part=%q, member=%q, name=%q})\" $labels.cluster $labels.part $labels.member $labels.name | query -}} {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}} The component {{ $labels.part }}{{ with $labels.name }} {{ . }}{{ end }} has fewer working units than needed. Something does not work for users, or cannot be changed. The dashboard about redundancy shows the missing ones."
          card_url: http://rackwatch.example.org:9947/faults/RedundancyBelowMinimum?part={{ $labels.part | urlquery }}&member={{ $labels.member | urlquery }}&name={{ $labels.name | urlquery }}
          runbook_url: http://rackwatch.example.org:9947/runbooks/RedundancyBelowMinimum.md
          dashboard_url: http://rackwatch.example.org:9947/
          dashboard_panel: "30050"
          verdict: "{{ $cluster := $labels.cluster }}{{ range printf \"topk(1, rackwatch_verdict{cluster=%q, part='cluster'} == 1)\" $cluster | query -}} {{ if eq .Labels.state \"ok\" }}rackwatch finds no outage{{ else if eq .Labels.state \"unknown\" }}The overall state is unknown{{ else }}The overall state is {{ .Labels.state }} {{- range printf \"max(rackwatch_verdict_instances_down{cluster=%q}) > 0\" $cluster | query }}, with {{ .Value }} instance{{ if ne .Value 1.0 }}s{{ end }} down{{ end }} {{- range printf \"topk(1, count by (cause_thing) (rackwatch_finding_cause_info{cluster=%q, cause_thing=~'(server|instance|osd|link|supply)[.].+'} and on (cluster, check, thing) rackwatch_finding{state=%q}))\" $cluster .Labels.state | query }} {{- range printf \"topk(1, rackwatch_finding{cluster=%q, thing=%q})\" $cluster .Labels.cause_thing | query }}, mainly because of {{ if match \"Maintenance|Evacuated\" .Labels.check }}the maintenance of {{ end }}{{ reReplaceAll \"^default/\" \"\" .Labels.name }}{{ end }}{{ end }}{{ end }}. {{- end }}"
          last_seen: '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
          last_seen_local: '{{ range printf "time() + insights:rackwatch_utc_offset_seconds:last{cluster=%q}" $labels.cluster | query }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}'
          fault_period: "{{ with printf \"rackwatch_scrapes:insights_period{alert='RedundancyBelowMinimum', cluster=%q, part=%q, member=%q, name=%q}\" $labels.cluster $labels.part $labels.member $labels.name | query -}} {{ with sortByLabel \"since\" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}"
      - alert: RedundancyExhausted
        expr: insights:rackwatch_alert:merged{alertname="RedundancyExhausted"}
        for: 10m
        keep_firing_for: 3m
        labels:
          severity: warning
          component: redundancy
          maintenance: expected
        annotations:
          summary: The next failure of {{ $labels.part }}{{ with $labels.name }} {{ range printf "topk(1, ovn_network_info{cluster=%q, network=%q, project!=''})" $labels.cluster . | query }}{{ .Labels.project }}/{{ .Labels.lxd_network }}{{ else }}{{ . }}{{ end }}{{ end }} is an outage
          description: "{{ range printf \"topk(1, rackwatch_alert_diagnosis_info{alert='RedundancyExhausted', cluster=%q, part=%q, member=%q, name=%q})\" $labels.cluster $labels.part $labels.member $labels.name | query -}} {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}} The component {{ $labels.part }}{{ with $labels.name }} {{ range printf \"topk(1, ovn_network_info{cluster=%q, network=%q, project!=''})\" $labels.cluster . | query }}{{ .Labels.project }}/{{ .Labels.lxd_network }}{{ else }}{{ . }}{{ end }}{{ end }} has only the minimum number of working units left. Users notice nothing yet. The dashboard about redundancy shows the missing ones. Repair them before any maintenance."
          card_url: http://rackwatch.example.org:9947/faults/RedundancyExhausted?part={{ $labels.part | urlquery }}&member={{ $labels.member | urlquery }}&name={{ $labels.name | urlquery }}
          runbook_url: http://rackwatch.example.org:9947/runbooks/RedundancyExhausted.md
          dashboard_url: http://rackwatch.example.org:9947/
          dashboard_panel: "30050"
          verdict: "{{ $cluster := $labels.cluster }}{{ range printf \"topk(1, rackwatch_verdict{cluster=%q, part='cluster'} == 1)\" $cluster | query -}} {{ if eq .Labels.state \"ok\" }}rackwatch finds no outage{{ else if eq .Labels.state \"unknown\" }}The overall state is unknown{{ else }}The overall state is {{ .Labels.state }} {{- range printf \"max(rackwatch_verdict_instances_down{cluster=%q}) > 0\" $cluster | query }}, with {{ .Value }} instance{{ if ne .Value 1.0 }}s{{ end }} down{{ end }} {{- range printf \"topk(1, count by (cause_thing) (rackwatch_finding_cause_info{cluster=%q, cause_thing=~'(server|instance|osd|link|supply)[.].+'} and on (cluster, check, thing) rackwatch_finding{state=%q}))\" $cluster .Labels.state | query }} {{- range printf \"topk(1, rackwatch_finding{cluster=%q, thing=%q})\" $cluster .Labels.cause_thing | query }}, mainly because of {{ if match \"Maintenance|Evacuated\" .Labels.check }}the maintenance of {{ end }}{{ reReplaceAll \"^default/\" \"\" .Labels.name }}{{ end }}{{ end }}{{ end }}. {{- end }}"
          last_seen: '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
          last_seen_local: '{{ range printf "time() + insights:rackwatch_utc_offset_seconds:last{cluster=%q}" $labels.cluster | query }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}'
          fault_period: "{{ with printf \"rackwatch_scrapes:insights_period{alert='RedundancyExhausted', cluster=%q, part=%q, member=%q, name=%q}\" $labels.cluster $labels.part $labels.member $labels.name | query -}} {{ with sortByLabel \"since\" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}"
      - alert: ProbeFailing
        expr: insights:rackwatch_alert:merged{alertname="ProbeFailing"}
        for: 3m
        keep_firing_for: 3m
        labels:
          severity: critical
          component: services
        annotations:
          summary: Clients cannot use {{ range printf "topk(1, last_over_time(rackwatch_alert_diagnosis_info{cluster=%q, thing=%q, title!=''}[5m]))" $labels.cluster $labels.thing | query }}{{ .Labels.title }}{{ else }}{{ reReplaceAll "(^| )default/" "$1" $labels.name }}{{ end }}
          description: "{{ range printf \"topk(1, rackwatch_alert_diagnosis_info{alert='ProbeFailing', cluster=%q, thing=%q})\" $labels.cluster $labels.thing | query -}} {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}} Its probe has failed for three minutes. Check the service itself and its instance, then the firewall of its server and the MTU. The page Probes shows the path and the step that fails."
          card_url: http://rackwatch.example.org:9947/faults/ProbeFailing?thing={{ $labels.thing | urlquery }}
          runbook_url: http://rackwatch.example.org:9947/runbooks/ProbeFailing.md
          dashboard_url: http://rackwatch.example.org:9947/
          dashboard_panel: "59633"
          verdict: "{{ $cluster := $labels.cluster }}{{ range printf \"topk(1, rackwatch_verdict{cluster=%q, part='cluster'} == 1)\" $cluster | query -}} {{ if eq .Labels.state \"ok\" }}rackwatch finds no outage{{ else if eq .Labels.state \"unknown\" }}The overall state is unknown{{ else }}The overall state is {{ .Labels.state }} {{- range printf \"max(rackwatch_verdict_instances_down{cluster=%q}) > 0\" $cluster | query }}, with {{ .Value }} instance{{ if ne .Value 1.0 }}s{{ end }} down{{ end }} {{- range printf \"topk(1, count by (cause_thing) (rackwatch_finding_cause_info{cluster=%q, cause_thing=~'(server|instance|osd|link|supply)[.].+'} and on (cluster, check, thing) rackwatch_finding{state=%q}))\" $cluster .Labels.state | query }} {{- range printf \"topk(1, rackwatch_finding{cluster=%q, thing=%q})\" $cluster .Labels.cause_thing | query }}, mainly because of {{ if match \"Maintenance|Evacuated\" .Labels.check }}the maintenance of {{ end }}{{ reReplaceAll \"^default/\" \"\" .Labels.name }}{{ end }}{{ end }}{{ end }}. {{- end }}"
          last_seen: '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
          last_seen_local: '{{ range printf "time() + insights:rackwatch_utc_offset_seconds:last{cluster=%q}" $labels.cluster | query }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}'
          fault_period: "{{ with printf \"rackwatch_scrapes:insights_period{alert='ProbeFailing', cluster=%q, thing=%q}\" $labels.cluster $labels.thing | query -}} {{ with sortByLabel \"since\" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}"
      - alert: ProbePathCut
        expr: insights:rackwatch_alert:merged{alertname="ProbePathCut"}
        for: 3m
        keep_firing_for: 3m
        labels:
          severity: none
          component: services
        annotations:
          summary: Another fault affects {{ range printf "topk(1, last_over_time(rackwatch_alert_diagnosis_info{cluster=%q, thing=%q, title!=''}[5m]))" $labels.cluster $labels.thing | query }}{{ .Labels.title }}{{ else }}{{ reReplaceAll "(^| )default/" "$1" $labels.name }}{{ end }}
          description: "{{ range printf \"topk(1, rackwatch_alert_diagnosis_info{alert='ProbePathCut', cluster=%q, thing=%q})\" $labels.cluster $labels.thing | query -}} {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}} The probe of {{ reReplaceAll \"(^| )default/\" \"$1\" $labels.name }} fails because of a fault on its path, which has an alert of its own. Repair that fault. The page Probes shows the path."
          card_url: http://rackwatch.example.org:9947/faults/ProbePathCut?thing={{ $labels.thing | urlquery }}
          runbook_url: http://rackwatch.example.org:9947/runbooks/ProbePathCut.md
          dashboard_url: http://rackwatch.example.org:9947/
          dashboard_panel: "59633"
          verdict: "{{ $cluster := $labels.cluster }}{{ range printf \"topk(1, rackwatch_verdict{cluster=%q, part='cluster'} == 1)\" $cluster | query -}} {{ if eq .Labels.state \"ok\" }}rackwatch finds no outage{{ else if eq .Labels.state \"unknown\" }}The overall state is unknown{{ else }}The overall state is {{ .Labels.state }} {{- range printf \"max(rackwatch_verdict_instances_down{cluster=%q}) > 0\" $cluster | query }}, with {{ .Value }} instance{{ if ne .Value 1.0 }}s{{ end }} down{{ end }} {{- range printf \"topk(1, count by (cause_thing) (rackwatch_finding_cause_info{cluster=%q, cause_thing=~'(server|instance|osd|link|supply)[.].+'} and on (cluster, check, thing) rackwatch_finding{state=%q}))\" $cluster .Labels.state | query }} {{- range printf \"topk(1, rackwatch_finding{cluster=%q, thing=%q})\" $cluster .Labels.cause_thing | query }}, mainly because of {{ if match \"Maintenance|Evacuated\" .Labels.check }}the maintenance of {{ end }}{{ reReplaceAll \"^default/\" \"\" .Labels.name }}{{ end }}{{ end }}{{ end }}. {{- end }}"
          last_seen: '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
          last_seen_local: '{{ range printf "time() + insights:rackwatch_utc_offset_seconds:last{cluster=%q}" $labels.cluster | query }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}'
          fault_period: "{{ with printf \"rackwatch_scrapes:insights_period{alert='ProbePathCut', cluster=%q, thing=%q}\" $labels.cluster $labels.thing | query -}} {{ with sortByLabel \"since\" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}"
      - alert: ProbeLosingRequests
        expr: insights:rackwatch_alert:merged{alertname="ProbeLosingRequests"}
        for: 10m
        keep_firing_for: 3m
        labels:
          severity: warning
          component: services
          maintenance: expected
        annotations:
          summary: "{{ range printf \"topk(1, last_over_time(rackwatch_alert_diagnosis_info{cluster=%q, thing=%q, title!=''}[5m]))\" $labels.cluster $labels.thing | query }}{{ .Labels.title }}{{ else }}{{ reReplaceAll \"(^| )default/\" \"$1\" $labels.name }}{{ end }} keeps losing requests"
          description: "{{ range printf \"topk(1, rackwatch_alert_diagnosis_info{alert='ProbeLosingRequests', cluster=%q, thing=%q})\" $labels.cluster $labels.thing | query -}} {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}} A part of the requests to {{ reReplaceAll \"(^| )default/\" \"$1\" $labels.name }} has failed for ten minutes. Clients have to wait or to try again. Look for a backend that is down without a health check, a link with errors, or an overloaded service."
          card_url: http://rackwatch.example.org:9947/faults/ProbeLosingRequests?thing={{ $labels.thing | urlquery }}
          runbook_url: http://rackwatch.example.org:9947/runbooks/ProbeLosingRequests.md
          dashboard_url: http://rackwatch.example.org:9947/
          dashboard_panel: "59633"
          verdict: "{{ $cluster := $labels.cluster }}{{ range printf \"topk(1, rackwatch_verdict{cluster=%q, part='cluster'} == 1)\" $cluster | query -}} {{ if eq .Labels.state \"ok\" }}rackwatch finds no outage{{ else if eq .Labels.state \"unknown\" }}The overall state is unknown{{ else }}The overall state is {{ .Labels.state }} {{- range printf \"max(rackwatch_verdict_instances_down{cluster=%q}) > 0\" $cluster | query }}, with {{ .Value }} instance{{ if ne .Value 1.0 }}s{{ end }} down{{ end }} {{- range printf \"topk(1, count by (cause_thing) (rackwatch_finding_cause_info{cluster=%q, cause_thing=~'(server|instance|osd|link|supply)[.].+'} and on (cluster, check, thing) rackwatch_finding{state=%q}))\" $cluster .Labels.state | query }} {{- range printf \"topk(1, rackwatch_finding{cluster=%q, thing=%q})\" $cluster .Labels.cause_thing | query }}, mainly because of {{ if match \"Maintenance|Evacuated\" .Labels.check }}the maintenance of {{ end }}{{ reReplaceAll \"^default/\" \"\" .Labels.name }}{{ end }}{{ end }}{{ end }}. {{- end }}"
          last_seen: '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
          last_seen_local: '{{ range printf "time() + insights:rackwatch_utc_offset_seconds:last{cluster=%q}" $labels.cluster | query }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}'
          fault_period: "{{ with printf \"rackwatch_scrapes:insights_period{alert='ProbeLosingRequests', cluster=%q, thing=%q}\" $labels.cluster $labels.thing | query -}} {{ with sortByLabel \"since\" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}"
      - alert: ProbesCutOff
        expr: insights:rackwatch_alert:merged{alertname="ProbesCutOff"}
        for: 5m
        keep_firing_for: 3m
        labels:
          severity: warning
          component: rackwatch
        annotations:
          summary: The host of rackwatch cannot send its probes
          description: "{{ range printf \"topk(1, rackwatch_alert_diagnosis_info{alert='ProbesCutOff', cluster=%q, thing=%q})\" $labels.cluster $labels.thing | query -}} {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}} The probes fail before they leave the host of rackwatch, so the state of their services is unknown. Check its link, its routes and its resolver."
          card_url: http://rackwatch.example.org:9947/faults/ProbesCutOff?thing={{ $labels.thing | urlquery }}
          runbook_url: http://rackwatch.example.org:9947/runbooks/ProbesCutOff.md
          dashboard_url: http://rackwatch.example.org:9947/
          dashboard_panel: "59633"
          verdict: "{{ $cluster := $labels.cluster }}{{ range printf \"topk(1, rackwatch_verdict{cluster=%q, part='cluster'} == 1)\" $cluster | query -}} {{ if eq .Labels.state \"ok\" }}rackwatch finds no outage{{ else if eq .Labels.state \"unknown\" }}The overall state is unknown{{ else }}The overall state is {{ .Labels.state }} {{- range printf \"max(rackwatch_verdict_instances_down{cluster=%q}) > 0\" $cluster | query }}, with {{ .Value }} instance{{ if ne .Value 1.0 }}s{{ end }} down{{ end }} {{- range printf \"topk(1, count by (cause_thing) (rackwatch_finding_cause_info{cluster=%q, cause_thing=~'(server|instance|osd|link|supply)[.].+'} and on (cluster, check, thing) rackwatch_finding{state=%q}))\" $cluster .Labels.state | query }} {{- range printf \"topk(1, rackwatch_finding{cluster=%q, thing=%q})\" $cluster .Labels.cause_thing | query }}, mainly because of {{ if match \"Maintenance|Evacuated\" .Labels.check }}the maintenance of {{ end }}{{ reReplaceAll \"^default/\" \"\" .Labels.name }}{{ end }}{{ end }}{{ end }}. {{- end }}"
          last_seen: '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
          last_seen_local: '{{ range printf "time() + insights:rackwatch_utc_offset_seconds:last{cluster=%q}" $labels.cluster | query }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}'
          fault_period: "{{ with printf \"rackwatch_scrapes:insights_period{alert='ProbesCutOff', cluster=%q, thing=%q}\" $labels.cluster $labels.thing | query -}} {{ with sortByLabel \"since\" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}"
