# Generated from src/checks and src/rules by `npm run rules`.
#
# The switch that connects the servers. rackwatch reads it once a minute. Metrics that start with if, dot3 or
# cisco are named after their MIB objects.
groups:
  - name: switch
    rules:
      # Each `rackwatch_scrapes:*` rule records the maximum of all rackwatch replicas. While scrapes fail, it keeps its last
      # values for five minutes (`:lost`). After that, it repeats them for one evaluation every few minutes (`:down`), so that
      # `keep_firing_for` keeps firing alerts active and `for` prevents new ones. See "Failed scrapes" in ../README.md.
      - record: switch:rackwatch_scrapes:lost
        expr: group by (cluster) (last_over_time({__name__=~"rackwatch_(build_info|target_up)"}[5m])) unless on (cluster) {__name__=~"rackwatch_(build_info|target_up)"}
      - record: switch:rackwatch_scrapes:down
        expr: max by (cluster) (up{exporter="rackwatch"} or up{job="rackwatch"} or up and on (cluster, job, instance) last_over_time(rackwatch_build_info[1d])) == 0 unless on (cluster) (last_over_time(rackwatch_build_info[6m]) or last_over_time(switch:rackwatch_scrapes:down[4m]))
      - record: rackwatch_scrapes:switch_up
        expr: max without (instance, replica, job) (switch_up) or rackwatch_scrapes:switch_up and on (cluster) switch:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:switch_up[5m]) and on (cluster) switch:rackwatch_scrapes:down
      # Faults that `rackwatch accept` has accepted. The last line of an alert excludes them.
      - record: rackwatch_scrapes:switch_accepted
        expr: max without (instance, replica, job) (rackwatch_alert_accepted_info) or rackwatch_scrapes:switch_accepted and on (cluster) switch:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:switch_accepted[5m]) and on (cluster) switch:rackwatch_scrapes:down
      # The time zone of rackwatch, also while it is down. See "Times in messages" in ../README.md.
      - record: switch:rackwatch_utc_offset_seconds:last
        expr: topk by (cluster) (1, max by (cluster, utc_offset) (rackwatch_utc_offset_seconds)) or on (cluster) switch:rackwatch_utc_offset_seconds:last and on (cluster) up
      # The local time of the next scrape. Prometheus keeps the annotations from the last scrape with a fault, and the
      # next one finds the repair.
      - record: rackwatch_scrapes:switch_period
        expr: max without (instance, replica, job) ((rackwatch_alert_last_seen_timestamp_seconds{rule_file="switch"} + clamp_max(idelta(rackwatch_alert_last_seen_timestamp_seconds{rule_file="switch"}[5m]), 120) or rackwatch_alert_last_seen_timestamp_seconds{rule_file="switch"}) + on (cluster) group_left (utc_offset) switch:rackwatch_utc_offset_seconds:last) or rackwatch_scrapes:switch_period and on (cluster) switch:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:switch_period[5m]) and on (cluster) switch:rackwatch_scrapes:down
      - record: rackwatch_scrapes:ciscoEnvMonSupplyState
        expr: max without (instance, replica, job) (ciscoEnvMonSupplyState) or rackwatch_scrapes:ciscoEnvMonSupplyState and on (cluster) switch:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:ciscoEnvMonSupplyState[5m]) and on (cluster) switch:rackwatch_scrapes:down
      - record: rackwatch_scrapes:switch_part_healthy
        expr: max without (instance, replica, job) (switch_part_healthy) or rackwatch_scrapes:switch_part_healthy and on (cluster) switch:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:switch_part_healthy[5m]) and on (cluster) switch:rackwatch_scrapes:down
      - record: rackwatch_scrapes:ciscoEnvMonFanState
        expr: max without (instance, replica, job) (ciscoEnvMonFanState) or rackwatch_scrapes:ciscoEnvMonFanState and on (cluster) switch:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:ciscoEnvMonFanState[5m]) and on (cluster) switch:rackwatch_scrapes:down
      - record: rackwatch_scrapes:ciscoEnvMonTemperatureState
        expr: max without (instance, replica, job) (ciscoEnvMonTemperatureState) or rackwatch_scrapes:ciscoEnvMonTemperatureState and on (cluster) switch:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:ciscoEnvMonTemperatureState[5m]) and on (cluster) switch:rackwatch_scrapes:down
      - record: rackwatch_scrapes:cswRingRedundant
        expr: max without (instance, replica, job) (cswRingRedundant) or rackwatch_scrapes:cswRingRedundant and on (cluster) switch:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:cswRingRedundant[5m]) and on (cluster) switch:rackwatch_scrapes:down
      - record: rackwatch_scrapes:ifOperStatus
        expr: max without (instance, replica, job) (ifOperStatus) or rackwatch_scrapes:ifOperStatus and on (cluster) switch:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:ifOperStatus[5m]) and on (cluster) switch:rackwatch_scrapes:down
      - record: rackwatch_scrapes:ifAdminStatus
        expr: max without (instance, replica, job) (ifAdminStatus) or rackwatch_scrapes:ifAdminStatus and on (cluster) switch:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:ifAdminStatus[5m]) and on (cluster) switch:rackwatch_scrapes:down
      - record: rackwatch_scrapes:switch_port_info
        expr: max without (instance, replica, job) (topk by (cluster, switch, ifName) (1, switch_port_info)) or rackwatch_scrapes:switch_port_info and on (cluster) switch:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:switch_port_info[5m]) and on (cluster) switch:rackwatch_scrapes:down
      - record: rackwatch_scrapes:dot3StatsDuplexStatus
        expr: max without (instance, replica, job) (dot3StatsDuplexStatus) or rackwatch_scrapes:dot3StatsDuplexStatus and on (cluster) switch:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:dot3StatsDuplexStatus[5m]) and on (cluster) switch:rackwatch_scrapes:down
      - record: rackwatch_scrapes:cErrDisableIfStatusCause
        expr: max without (instance, replica, job) (cErrDisableIfStatusCause) or rackwatch_scrapes:cErrDisableIfStatusCause and on (cluster) switch:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:cErrDisableIfStatusCause[5m]) and on (cluster) switch:rackwatch_scrapes:down
      - record: rackwatch_scrapes:switch_lag_member_in_sync
        expr: max without (instance, replica, job) (switch_lag_member_in_sync) or rackwatch_scrapes:switch_lag_member_in_sync and on (cluster) switch:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:switch_lag_member_in_sync[5m]) and on (cluster) switch:rackwatch_scrapes:down
      - record: rackwatch_scrapes:switch_absent
        expr: max without (instance, replica, job) (topk by (cluster, switch, ifName) (1, rackwatch_absence_info{ifName!=""} or on (cluster, switch, ifName) last_over_time(rackwatch_absence_info{ifName!=""}[1h]))) or rackwatch_scrapes:switch_absent and on (cluster) switch:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:switch_absent[5m]) and on (cluster) switch:rackwatch_scrapes:down
      - record: rackwatch_scrapes:dot3StatsFCSErrors_rate15m
        expr: max without (instance, replica, job) (rate(dot3StatsFCSErrors[15m]) and dot3StatsFCSErrors) or rackwatch_scrapes:dot3StatsFCSErrors_rate15m and on (cluster) switch:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:dot3StatsFCSErrors_rate15m[5m]) and on (cluster) switch:rackwatch_scrapes:down
      - record: rackwatch_scrapes:ifOutDiscards_rate15m
        expr: max without (instance, replica, job) (rate(ifOutDiscards[15m]) and ifOutDiscards) or rackwatch_scrapes:ifOutDiscards_rate15m and on (cluster) switch:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:ifOutDiscards_rate15m[5m]) and on (cluster) switch:rackwatch_scrapes:down
      - record: rackwatch_scrapes:cable_fault
        expr: max without (instance, replica, job) (rackwatch_cable_fault) or rackwatch_scrapes:cable_fault and on (cluster) switch:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:cable_fault[5m]) and on (cluster) switch:rackwatch_scrapes:down
      - record: rackwatch_scrapes:switch_neighbor_info
        expr: max without (instance, replica, job) (switch_neighbor_info) or rackwatch_scrapes:switch_neighbor_info and on (cluster) switch:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:switch_neighbor_info[5m]) and on (cluster) switch:rackwatch_scrapes:down
      - record: rackwatch_scrapes:switch_finding
        expr: max without (instance, replica, job) (max without (part, state) (rackwatch_finding{state!~"unknown|accepted"})) or rackwatch_scrapes:switch_finding and on (cluster) switch:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:switch_finding[5m]) and on (cluster) switch:rackwatch_scrapes:down
      # The alerts whose findings an outage reports. They get the label `explained`, unless they have fired without it.
      - record: switch:rackwatch_alert_explained_info:speaker
        expr: >-
          (rackwatch_alert_explained_info{rule_file="switch"}
          or switch:rackwatch_alert_explained_info:speaker unless on (cluster, job, instance) rackwatch_replica_rank > 0) and on (cluster, job, instance) instance:rackwatch_replica_rank:speaker

      - alert: SwitchDown
        expr: >-
          ((rackwatch_scrapes:switch_up == 0)
          unless on (cluster, switch) rackwatch_scrapes:switch_accepted{alert="SwitchDown"})
          * on (cluster, switch) group_left (explained) topk by (cluster, switch) (1, switch:rackwatch_alert_explained_info:speaker{alert="SwitchDown"})
          unless on (cluster, switch) ALERTS{alertname="SwitchDown", alertstate="firing", explained=""}
          or ignoring (explained) ((rackwatch_scrapes:switch_up == 0)
          unless on (cluster, switch) rackwatch_scrapes:switch_accepted{alert="SwitchDown"})
        for: 2m # a busy switch gives SNMP the lowest priority
        keep_firing_for: 5m
        labels: { severity: critical, component: switch }
        annotations:
          summary: Switch {{ $labels.switch }} does not respond
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='SwitchDown', cluster=%q, switch=%q})" $labels.cluster $labels.switch | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            {{ $labels.switch }} has not responded for two minutes. If nothing behind it responds, the switch has failed.
            Otherwise the cause is its management port, its SNMP agent or the login. Check its lights, then run rackwatch
            doctor.
          runbook_url: /runbooks/SwitchDown.md
          dashboard_url: /d/rackwatch-switch
          dashboard_panel: "35084" # Switches unreachable
          # The causes of faults and the state of the alert's cluster, as on the overview. Notifications start with this text.
          verdict: &verdict >-
            {{ $cluster := $labels.cluster }}{{ range printf "topk(1, rackwatch_verdict{cluster=%q, part='cluster'} == 1)" $cluster | query -}}
            {{ if eq .Labels.state "ok" }}rackwatch finds no outage{{ else if eq .Labels.state "unknown" }}The overall state is unknown{{ else }}The overall state is {{ .Labels.state }}
            {{- range printf "max(rackwatch_verdict_instances_down{cluster=%q}) > 0" $cluster | query }}, with {{ .Value }} instance{{ if ne .Value 1.0 }}s{{ end }} down{{ end }}
            {{- range printf "topk(1, count by (cause_thing) (rackwatch_finding_cause_info{cluster=%q, cause_thing=~'(server|instance|osd|link|supply)[.].+'} and on (cluster, check, thing) rackwatch_finding{state=%q}))" $cluster .Labels.state | query }}
            {{- range printf "topk(1, rackwatch_finding{cluster=%q, thing=%q})" $cluster .Labels.cause_thing | query }}, mainly because of {{ if match "Maintenance|Evacuated" .Labels.check }}the maintenance of {{ end }}{{ reReplaceAll "^default/" "" .Labels.name }}{{ end }}{{ end }}{{ end }}.
            {{- end }}
          last_seen: '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
          last_seen_local: '{{ range printf "time() + switch:rackwatch_utc_offset_seconds:last{cluster=%q}" $labels.cluster | query }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}'
          fault_period: >-
            {{ with printf "rackwatch_scrapes:switch_period{alert='SwitchDown', cluster=%q, switch=%q}" $labels.cluster $labels.switch | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}

      # The alerts for supplies, fans and temperature ignore the state 5 (notPresent), which is an empty bay.
      # Switches without CISCO-ENVMON-MIB only have switch_part_healthy.
      - alert: SwitchSupplyFailed
        expr: >-
          ((rackwatch_scrapes:ciscoEnvMonSupplyState > 1 != 5
          or rackwatch_scrapes:switch_part_healthy{kind="supply"} == 0
          unless on (cluster, switch) rackwatch_scrapes:ciscoEnvMonSupplyState > 1 != 5)
          unless on (cluster, switch, part, ciscoEnvMonSupplyStatusDescr) rackwatch_scrapes:switch_accepted{alert="SwitchSupplyFailed"})
          * on (cluster, switch, part, ciscoEnvMonSupplyStatusDescr) group_left (explained) topk by (cluster, switch, part, ciscoEnvMonSupplyStatusDescr) (1, switch:rackwatch_alert_explained_info:speaker{alert="SwitchSupplyFailed"})
          unless on (cluster, switch, part, ciscoEnvMonSupplyStatusDescr) ALERTS{alertname="SwitchSupplyFailed", alertstate="firing", explained=""}
          or ignoring (explained) ((rackwatch_scrapes:ciscoEnvMonSupplyState > 1 != 5
          or rackwatch_scrapes:switch_part_healthy{kind="supply"} == 0
          unless on (cluster, switch) rackwatch_scrapes:ciscoEnvMonSupplyState > 1 != 5)
          unless on (cluster, switch, part, ciscoEnvMonSupplyStatusDescr) rackwatch_scrapes:switch_accepted{alert="SwitchSupplyFailed"})
        for: 2m # two readings of the switch
        keep_firing_for: 5m
        labels: { severity: warning, component: switch }
        annotations:
          summary: Power supply {{ or $labels.ciscoEnvMonSupplyStatusDescr $labels.part }} of {{ $labels.switch }} has failed
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='SwitchSupplyFailed', cluster=%q, switch=%q, part=%q, ciscoEnvMonSupplyStatusDescr=%q})" $labels.cluster $labels.switch $labels.part $labels.ciscoEnvMonSupplyStatusDescr | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            {{ $labels.switch }} only has its other power supply, if there is one. Check the input power first, then replace
            the power supply; the switch can keep running. show env power shows both.
          runbook_url: /runbooks/SwitchSupplyFailed.md
          dashboard_url: /d/rackwatch-switch
          dashboard_panel: "81498" # Parts
          verdict: *verdict
          last_seen: '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
          last_seen_local: '{{ range printf "time() + switch:rackwatch_utc_offset_seconds:last{cluster=%q}" $labels.cluster | query }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}'
          fault_period: >-
            {{ with printf "rackwatch_scrapes:switch_period{alert='SwitchSupplyFailed', cluster=%q, switch=%q, part=%q, ciscoEnvMonSupplyStatusDescr=%q}" $labels.cluster $labels.switch $labels.part $labels.ciscoEnvMonSupplyStatusDescr | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}

      - alert: SwitchFanFailed
        expr: >-
          ((rackwatch_scrapes:ciscoEnvMonFanState > 1 != 5
          or rackwatch_scrapes:switch_part_healthy{kind="fan"} == 0
          unless on (cluster, switch) rackwatch_scrapes:ciscoEnvMonFanState > 1 != 5)
          unless on (cluster, switch, part, ciscoEnvMonFanStatusDescr) rackwatch_scrapes:switch_accepted{alert="SwitchFanFailed"})
          * on (cluster, switch, part, ciscoEnvMonFanStatusDescr) group_left (explained) topk by (cluster, switch, part, ciscoEnvMonFanStatusDescr) (1, switch:rackwatch_alert_explained_info:speaker{alert="SwitchFanFailed"})
          unless on (cluster, switch, part, ciscoEnvMonFanStatusDescr) ALERTS{alertname="SwitchFanFailed", alertstate="firing", explained=""}
          or ignoring (explained) ((rackwatch_scrapes:ciscoEnvMonFanState > 1 != 5
          or rackwatch_scrapes:switch_part_healthy{kind="fan"} == 0
          unless on (cluster, switch) rackwatch_scrapes:ciscoEnvMonFanState > 1 != 5)
          unless on (cluster, switch, part, ciscoEnvMonFanStatusDescr) rackwatch_scrapes:switch_accepted{alert="SwitchFanFailed"})
        for: 2m # two readings of the switch
        keep_firing_for: 5m
        labels: { severity: warning, component: switch }
        annotations:
          summary: Fan {{ or $labels.ciscoEnvMonFanStatusDescr $labels.part }} of {{ $labels.switch }} has failed
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='SwitchFanFailed', cluster=%q, switch=%q, part=%q, ciscoEnvMonFanStatusDescr=%q})" $labels.cluster $labels.switch $labels.part $labels.ciscoEnvMonFanStatusDescr | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            The other fans still cool {{ $labels.switch }}. Watch its temperature, and replace the fan module; the switch can
            keep running. show env fan shows all fans.
          runbook_url: /runbooks/SwitchFanFailed.md
          dashboard_url: /d/rackwatch-switch
          dashboard_panel: "81498" # Parts
          verdict: *verdict
          last_seen: '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
          last_seen_local: '{{ range printf "time() + switch:rackwatch_utc_offset_seconds:last{cluster=%q}" $labels.cluster | query }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}'
          fault_period: >-
            {{ with printf "rackwatch_scrapes:switch_period{alert='SwitchFanFailed', cluster=%q, switch=%q, part=%q, ciscoEnvMonFanStatusDescr=%q}" $labels.cluster $labels.switch $labels.part $labels.ciscoEnvMonFanStatusDescr | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}

      - alert: SwitchTooWarm
        expr: >-
          ((rackwatch_scrapes:ciscoEnvMonTemperatureState > 1 != 5
          or rackwatch_scrapes:switch_part_healthy{kind="temperature"} == 0
          unless on (cluster, switch) rackwatch_scrapes:ciscoEnvMonTemperatureState > 1 != 5)
          unless on (cluster, switch, part, ciscoEnvMonTemperatureStatusDescr) rackwatch_scrapes:switch_accepted{alert="SwitchTooWarm"})
          * on (cluster, switch, part, ciscoEnvMonTemperatureStatusDescr) group_left (explained) topk by (cluster, switch, part, ciscoEnvMonTemperatureStatusDescr) (1, switch:rackwatch_alert_explained_info:speaker{alert="SwitchTooWarm"})
          unless on (cluster, switch, part, ciscoEnvMonTemperatureStatusDescr) ALERTS{alertname="SwitchTooWarm", alertstate="firing", explained=""}
          or ignoring (explained) ((rackwatch_scrapes:ciscoEnvMonTemperatureState > 1 != 5
          or rackwatch_scrapes:switch_part_healthy{kind="temperature"} == 0
          unless on (cluster, switch) rackwatch_scrapes:ciscoEnvMonTemperatureState > 1 != 5)
          unless on (cluster, switch, part, ciscoEnvMonTemperatureStatusDescr) rackwatch_scrapes:switch_accepted{alert="SwitchTooWarm"})
        for: 5m # a person may block the air inlet briefly
        keep_firing_for: 5m
        labels: { severity: warning, component: switch }
        annotations:
          summary: "{{ $labels.switch }} is too warm"
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='SwitchTooWarm', cluster=%q, switch=%q, part=%q, ciscoEnvMonTemperatureStatusDescr=%q})" $labels.cluster $labels.switch $labels.part $labels.ciscoEnvMonTemperatureStatusDescr | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            {{ or $labels.ciscoEnvMonTemperatureStatusDescr $labels.part }} has exceeded its limit. If the temperature
            increases further, the switch switches itself off and disconnects all ports. Check the inlet temperatures of the
            servers: if they are high as well, the room is too warm.
          runbook_url: /runbooks/SwitchTooWarm.md
          dashboard_url: /d/rackwatch-switch
          dashboard_panel: "81498" # Parts
          verdict: *verdict
          last_seen: '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
          last_seen_local: '{{ range printf "time() + switch:rackwatch_utc_offset_seconds:last{cluster=%q}" $labels.cluster | query }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}'
          fault_period: >-
            {{ with printf "rackwatch_scrapes:switch_period{alert='SwitchTooWarm', cluster=%q, switch=%q, part=%q, ciscoEnvMonTemperatureStatusDescr=%q}" $labels.cluster $labels.switch $labels.part $labels.ciscoEnvMonTemperatureStatusDescr | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}

      # Only stacks of two or more switches have this series.
      - alert: SwitchStackRingOpen
        expr: >-
          ((rackwatch_scrapes:cswRingRedundant == 2)
          unless on (cluster, switch) rackwatch_scrapes:switch_accepted{alert="SwitchStackRingOpen"})
          * on (cluster, switch) group_left (explained) topk by (cluster, switch) (1, switch:rackwatch_alert_explained_info:speaker{alert="SwitchStackRingOpen"})
          unless on (cluster, switch) ALERTS{alertname="SwitchStackRingOpen", alertstate="firing", explained=""}
          or ignoring (explained) ((rackwatch_scrapes:cswRingRedundant == 2)
          unless on (cluster, switch) rackwatch_scrapes:switch_accepted{alert="SwitchStackRingOpen"})
        for: 5m # ignores the restart of a switch in the stack
        keep_firing_for: 5m
        labels: { severity: warning, component: switch }
        annotations:
          summary: The ring of the stack {{ $labels.switch }} is open
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='SwitchStackRingOpen', cluster=%q, switch=%q})" $labels.cluster $labels.switch | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            The switches of the stack are connected in one direction only. The next failure of a cable or switch splits the
            stack, and both parts use the same address. show switch stack-ports shows the cable.
          runbook_url: /runbooks/SwitchStackRingOpen.md
          dashboard_url: /d/rackwatch-switch
          dashboard_panel: "81498" # Parts
          verdict: *verdict
          last_seen: '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
          last_seen_local: '{{ range printf "time() + switch:rackwatch_utc_offset_seconds:last{cluster=%q}" $labels.cluster | query }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}'
          fault_period: >-
            {{ with printf "rackwatch_scrapes:switch_period{alert='SwitchStackRingOpen', cluster=%q, switch=%q}" $labels.cluster $labels.switch | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}

      # A port that never had a link during the last week counts as unused, and is ignored.
      - alert: SwitchPortDown
        expr: >-
          (((rackwatch_scrapes:ifOperStatus != 1 and on (cluster, switch, ifName) rackwatch_scrapes:ifAdminStatus == 1 and on (cluster, switch, ifName) min_over_time(ifOperStatus[7d]) == 1)
          * on (cluster, switch, ifName) group_left (role) rackwatch_scrapes:switch_port_info)
          unless on (cluster, switch, ifName) rackwatch_scrapes:switch_accepted{alert="SwitchPortDown"})
          * on (cluster, switch, ifName) group_left (explained) topk by (cluster, switch, ifName) (1, switch:rackwatch_alert_explained_info:speaker{alert="SwitchPortDown"})
          unless on (cluster, switch, ifName) ALERTS{alertname="SwitchPortDown", alertstate="firing", explained=""}
          or ignoring (explained) (((rackwatch_scrapes:ifOperStatus != 1 and on (cluster, switch, ifName) rackwatch_scrapes:ifAdminStatus == 1 and on (cluster, switch, ifName) min_over_time(ifOperStatus[7d]) == 1)
          * on (cluster, switch, ifName) group_left (role) rackwatch_scrapes:switch_port_info)
          unless on (cluster, switch, ifName) rackwatch_scrapes:switch_accepted{alert="SwitchPortDown"})
        for: 2m # ignores a port reset by the device at the other end
        keep_firing_for: 5m
        labels: { severity: warning, component: switch }
        annotations:
          summary: Port {{ $labels.ifName }} of {{ $labels.switch }} ({{ $labels.ifAlias }}) has no link
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='SwitchPortDown', cluster=%q, switch=%q, ifName=%q})" $labels.cluster $labels.switch $labels.ifName | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            The role of this port is {{ $labels.role }}. Check first whether the device at the other end is switched on, then
            the cable. Run show interfaces {{ $labels.ifName }} status on the switch.
          runbook_url: /runbooks/SwitchPortDown.md
          dashboard_url: /d/rackwatch-switch
          dashboard_panel: "25936" # Ports of the switch
          verdict: *verdict
          last_seen: '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
          last_seen_local: '{{ range printf "time() + switch:rackwatch_utc_offset_seconds:last{cluster=%q}" $labels.cluster | query }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}'
          fault_period: >-
            {{ with printf "rackwatch_scrapes:switch_period{alert='SwitchPortDown', cluster=%q, switch=%q, ifName=%q}" $labels.cluster $labels.switch $labels.ifName | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}

      - alert: SwitchHalfDuplex
        expr: >-
          ((rackwatch_scrapes:dot3StatsDuplexStatus == 2 and on (cluster, switch, ifName) rackwatch_scrapes:ifOperStatus == 1)
          unless on (cluster, switch, ifName) rackwatch_scrapes:switch_accepted{alert="SwitchHalfDuplex"})
          * on (cluster, switch, ifName) group_left (explained) topk by (cluster, switch, ifName) (1, switch:rackwatch_alert_explained_info:speaker{alert="SwitchHalfDuplex"})
          unless on (cluster, switch, ifName) ALERTS{alertname="SwitchHalfDuplex", alertstate="firing", explained=""}
          or ignoring (explained) ((rackwatch_scrapes:dot3StatsDuplexStatus == 2 and on (cluster, switch, ifName) rackwatch_scrapes:ifOperStatus == 1)
          unless on (cluster, switch, ifName) rackwatch_scrapes:switch_accepted{alert="SwitchHalfDuplex"})
        for: 15m # a BMC may change the duplex mode while its server starts
        keep_firing_for: 5m
        labels: { severity: warning, component: switch }
        annotations:
          summary: "{{ $labels.ifName }} of {{ $labels.switch }} uses half duplex"
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='SwitchHalfDuplex', cluster=%q, switch=%q, ifName=%q})" $labels.cluster $labels.switch $labels.ifName | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            Only one end of the link to {{ or $labels.ifAlias "this port" }} uses autonegotiation, so frames collide under
            load. Enable it at both ends.
          runbook_url: /runbooks/SwitchHalfDuplex.md
          dashboard_url: /d/rackwatch-switch
          dashboard_panel: "25936" # Ports of the switch
          verdict: *verdict
          last_seen: '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
          last_seen_local: '{{ range printf "time() + switch:rackwatch_utc_offset_seconds:last{cluster=%q}" $labels.cluster | query }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}'
          fault_period: >-
            {{ with printf "rackwatch_scrapes:switch_period{alert='SwitchHalfDuplex', cluster=%q, switch=%q, ifName=%q}" $labels.cluster $labels.switch $labels.ifName | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}

      # The series exists while the port is disabled.
      - alert: SwitchPortErrDisabled
        expr: >-
          ((rackwatch_scrapes:cErrDisableIfStatusCause > 0)
          unless on (cluster, switch, ifName) rackwatch_scrapes:switch_accepted{alert="SwitchPortErrDisabled"})
          * on (cluster, switch, ifName) group_left (explained) topk by (cluster, switch, ifName) (1, switch:rackwatch_alert_explained_info:speaker{alert="SwitchPortErrDisabled"})
          unless on (cluster, switch, ifName) ALERTS{alertname="SwitchPortErrDisabled", alertstate="firing", explained=""}
          or ignoring (explained) ((rackwatch_scrapes:cErrDisableIfStatusCause > 0)
          unless on (cluster, switch, ifName) rackwatch_scrapes:switch_accepted{alert="SwitchPortErrDisabled"})
        for: 2m # two readings of the switch
        keep_firing_for: 5m
        labels: { severity: warning, component: switch }
        annotations:
          summary: "{{ $labels.switch }} has disabled {{ $labels.ifName }}"
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='SwitchPortErrDisabled', cluster=%q, switch=%q, ifName=%q})" $labels.cluster $labels.switch $labels.ifName | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            The switch has detected a problem at {{ or $labels.ifAlias "this port" }}, such as a loop or a flapping link, and
            has disabled the port until someone enables it. show interfaces status err-disabled shows the reason.
          runbook_url: /runbooks/SwitchPortErrDisabled.md
          dashboard_url: /d/rackwatch-switch
          dashboard_panel: "82737" # Error-disabled ports
          verdict: *verdict
          last_seen: '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
          last_seen_local: '{{ range printf "time() + switch:rackwatch_utc_offset_seconds:last{cluster=%q}" $labels.cluster | query }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}'
          fault_period: >-
            {{ with printf "rackwatch_scrapes:switch_period{alert='SwitchPortErrDisabled', cluster=%q, switch=%q, ifName=%q}" $labels.cluster $labels.switch $labels.ifName | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}

      # Ignores ports without a link: either the server is off, or LinkDown fires. While a server starts, its port
      # has a link but is not in the bundle.
      - alert: SwitchLagLegMissing
        expr: >-
          ((((rackwatch_scrapes:switch_lag_member_in_sync == 0) * on (cluster, switch, ifName) group_left (absent) rackwatch_scrapes:switch_absent or ignoring (absent) rackwatch_scrapes:switch_lag_member_in_sync == 0)
          and on (cluster, switch, ifName) rackwatch_scrapes:ifOperStatus == 1)
          unless on (cluster, switch, ifName) rackwatch_scrapes:switch_accepted{alert="SwitchLagLegMissing"})
          * on (cluster, switch, ifName) group_left (explained) topk by (cluster, switch, ifName) (1, switch:rackwatch_alert_explained_info:speaker{alert="SwitchLagLegMissing"})
          unless on (cluster, switch, ifName) ALERTS{alertname="SwitchLagLegMissing", alertstate="firing", explained=""}
          or ignoring (explained) ((((rackwatch_scrapes:switch_lag_member_in_sync == 0) * on (cluster, switch, ifName) group_left (absent) rackwatch_scrapes:switch_absent or ignoring (absent) rackwatch_scrapes:switch_lag_member_in_sync == 0)
          and on (cluster, switch, ifName) rackwatch_scrapes:ifOperStatus == 1)
          unless on (cluster, switch, ifName) rackwatch_scrapes:switch_accepted{alert="SwitchLagLegMissing"})
        for: 15m # longer than the start of a server
        keep_firing_for: 5m
        labels: { severity: warning, component: switch, maintenance: expected }
        annotations:
          summary: Port {{ $labels.ifName }} of {{ $labels.switch }} is not active in its bundle
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='SwitchLagLegMissing', cluster=%q, switch=%q, ifName=%q})" $labels.cluster $labels.switch $labels.ifName | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            The port has a link, but the two ends do not agree that it belongs to {{ or $labels.lag "a bundle" }}. The bundle
            has less bandwidth and no redundancy, which the server may not detect. Compare show lacp neighbor with
            /proc/net/bonding on the server.
          runbook_url: /runbooks/SwitchLagLegMissing.md
          dashboard_url: /d/rackwatch-switch
          dashboard_panel: "84829" # Unbundled ports
          verdict: *verdict
          last_seen: '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
          last_seen_local: '{{ range printf "time() + switch:rackwatch_utc_offset_seconds:last{cluster=%q}" $labels.cluster | query }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}'
          fault_period: >-
            {{ with printf "rackwatch_scrapes:switch_period{alert='SwitchLagLegMissing', cluster=%q, switch=%q, ifName=%q}" $labels.cluster $labels.switch $labels.ifName | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}

      - alert: SwitchFcsErrors
        expr: rackwatch_scrapes:dot3StatsFCSErrors_rate15m > 1 / 60
        for: 15m # plugging in a cable damages some frames
        keep_firing_for: 5m
        labels: { severity: warning, component: switch }
        annotations:
          summary: Port {{ $labels.ifName }} of {{ $labels.switch }} receives damaged frames
          description: >-
            More than one frame a minute from {{ or $labels.ifAlias "the other end" }} has a wrong checksum and must be sent
            again. The cause is the cable, a connector or a transceiver. Replace the cable first.
          runbook_url: /runbooks/SwitchFcsErrors.md
          dashboard_url: /d/rackwatch-switch
          dashboard_panel: "25334" # Lost frames
          verdict: *verdict
          last_seen: '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
          last_seen_local: '{{ range printf "time() + switch:rackwatch_utc_offset_seconds:last{cluster=%q}" $labels.cluster | query }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}'

      - alert: SwitchDiscards
        expr: rackwatch_scrapes:ifOutDiscards_rate15m > 10
        for: 15m # short peaks fill the small buffers of any switch
        keep_firing_for: 5m
        labels: { severity: warning, component: switch }
        annotations:
          summary: "{{ $labels.switch }} drops frames for {{ $labels.ifName }}"
          description: >-
            More than ten frames a second for {{ or $labels.ifAlias "this port" }} are dropped. The port is busy, or many
            ports send to it at the same time. Check its traffic and the senders.
          runbook_url: /runbooks/SwitchDiscards.md
          dashboard_url: /d/rackwatch-switch
          dashboard_panel: "25334" # Lost frames
          verdict: *verdict
          last_seen: '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
          last_seen_local: '{{ range printf "time() + switch:rackwatch_utc_offset_seconds:last{cluster=%q}" $labels.cluster | query }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}'

      # The switch is read once a minute and the member at each scrape, so they can disagree briefly after a change.
      - alert: SwitchCableWrong
        expr: >-
          ((rackwatch_scrapes:cable_fault == 1)
          unless on (cluster, switch, ifName) rackwatch_scrapes:switch_accepted{alert="SwitchCableWrong"})
          * on (cluster, switch, ifName) group_left (explained) topk by (cluster, switch, ifName) (1, switch:rackwatch_alert_explained_info:speaker{alert="SwitchCableWrong"})
          unless on (cluster, switch, ifName) ALERTS{alertname="SwitchCableWrong", alertstate="firing", explained=""}
          or ignoring (explained) ((rackwatch_scrapes:cable_fault == 1)
          unless on (cluster, switch, ifName) rackwatch_scrapes:switch_accepted{alert="SwitchCableWrong"})
        for: 5m # someone may be moving cables
        keep_firing_for: 5m
        labels: { severity: warning, component: switch }
        annotations:
          summary: "{{ $labels.ifName }} of {{ $labels.switch }} and {{ $labels.member }} disagree about their cable"
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='SwitchCableWrong', cluster=%q, switch=%q, ifName=%q})" $labels.cluster $labels.switch $labels.ifName | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            {{ if eq $labels.fault "wrong_port" }}The port leads to {{ $labels.device }} of {{ $labels.member }}, and its
            description names another destination. Correct the cable or the description.
            {{- else if eq $labels.fault "wrong_bundle" }}The legs of one bond of {{ $labels.member }} are in several bundles of
            the switch, or in a bundle with other ports. Only one bundle carries traffic. Compare show etherchannel summary
            with the cables.
            {{- else }}Only one end has a link, and frames that it sends are lost. Check
            {{ $labels.device }} of {{ $labels.member }}, then replace the cable.{{ end }}
          runbook_url: /runbooks/SwitchCableWrong.md
          dashboard_url: /d/rackwatch-switch
          dashboard_panel: "47011" # Cables to members
          verdict: *verdict
          last_seen: '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
          last_seen_local: '{{ range printf "time() + switch:rackwatch_utc_offset_seconds:last{cluster=%q}" $labels.cluster | query }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}'
          fault_period: >-
            {{ with printf "rackwatch_scrapes:switch_period{alert='SwitchCableWrong', cluster=%q, switch=%q, ifName=%q}" $labels.cluster $labels.switch $labels.ifName | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}

      # Fires if a neighbour that the port had during the last hour is gone, and the port now has a different one.
      - alert: SwitchNeighborChanged
        expr: >-
          max without (instance, replica, job) (last_over_time(switch_neighbor_info[1h]))
          unless on (cluster, switch, ifName, protocol, neighbor, neighbor_port) rackwatch_scrapes:switch_neighbor_info
          and on (cluster, switch, ifName, protocol) rackwatch_scrapes:switch_neighbor_info
        for: 5m # a starting server may first have another name
        keep_firing_for: 5m
        labels: { severity: info, component: switch }
        annotations:
          summary: "{{ $labels.ifName }} of {{ $labels.switch }} no longer leads to {{ $labels.neighbor }}"
          description: >-
            Another device is connected instead of {{ $labels.neighbor_port }} of {{ $labels.neighbor }}. Check whether the
            cable was moved intentionally. show lldp neighbors names the new device.
          runbook_url: /runbooks/SwitchNeighborChanged.md
          dashboard_url: /d/rackwatch-switch
          dashboard_panel: "50899" # Neighbours
          verdict: *verdict
          last_seen: '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
          last_seen_local: '{{ range printf "time() + switch:rackwatch_utc_offset_seconds:last{cluster=%q}" $labels.cluster | query }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}'

      - alert: SwitchLightOutOfRange
        expr: >-
          (rackwatch_scrapes:switch_finding{check="SwitchLightOutOfRange"} == 1)
          * on (cluster, thing) group_left (explained) topk by (cluster, thing) (1, switch:rackwatch_alert_explained_info:speaker{alert="SwitchLightOutOfRange"})
          unless on (cluster, thing) ALERTS{alertname="SwitchLightOutOfRange", alertstate="firing", explained=""}
          or ignoring (explained) (rackwatch_scrapes:switch_finding{check="SwitchLightOutOfRange"} == 1)
        for: 15m # a person cleans or moves the fibre
        keep_firing_for: 5m
        labels: { severity: warning, component: switch, absent: "{{ $labels.member }}", scope: member }
        annotations:
          summary: The received light of {{ reReplaceAll "(^| )default/" "$1" $labels.name }} is outside of the limits of its transceiver
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='SwitchLightOutOfRange', cluster=%q, thing=%q})" $labels.cluster $labels.thing | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            The link still works. With less light, frames are damaged, and finally the link fails. Clean both connectors, then
            replace the patch cable, then the transceiver at the other end.
          runbook_url: /runbooks/SwitchLightOutOfRange.md
          dashboard_url: /d/rackwatch-switch
          dashboard_panel: "59633" # Faults
          verdict: *verdict
          last_seen: '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
          last_seen_local: '{{ range printf "time() + switch:rackwatch_utc_offset_seconds:last{cluster=%q}" $labels.cluster | query }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}'
          fault_period: >-
            {{ with printf "rackwatch_scrapes:switch_period{alert='SwitchLightOutOfRange', cluster=%q, thing=%q}" $labels.cluster $labels.thing | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}

      - alert: SwitchTransceiverFailing
        expr: >-
          (rackwatch_scrapes:switch_finding{check="SwitchTransceiverFailing"} == 1)
          * on (cluster, thing) group_left (explained) topk by (cluster, thing) (1, switch:rackwatch_alert_explained_info:speaker{alert="SwitchTransceiverFailing"})
          unless on (cluster, thing) ALERTS{alertname="SwitchTransceiverFailing", alertstate="firing", explained=""}
          or ignoring (explained) (rackwatch_scrapes:switch_finding{check="SwitchTransceiverFailing"} == 1)
        for: 15m # a laser warms up after the start
        keep_firing_for: 5m
        labels: { severity: warning, component: switch, absent: "{{ $labels.member }}", scope: member }
        annotations:
          summary: The transceiver in {{ reReplaceAll "(^| )default/" "$1" $labels.name }} works outside of its limits
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='SwitchTransceiverFailing', cluster=%q, thing=%q})" $labels.cluster $labels.thing | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            Its temperature or the light that it transmits is outside of the limits of the module. The link will fail. Prepare
            a spare transceiver, and check the temperature of the switch.
          runbook_url: /runbooks/SwitchTransceiverFailing.md
          dashboard_url: /d/rackwatch-switch
          dashboard_panel: "59633" # Faults
          verdict: *verdict
          last_seen: '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
          last_seen_local: '{{ range printf "time() + switch:rackwatch_utc_offset_seconds:last{cluster=%q}" $labels.cluster | query }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}'
          fault_period: >-
            {{ with printf "rackwatch_scrapes:switch_period{alert='SwitchTransceiverFailing', cluster=%q, thing=%q}" $labels.cluster $labels.thing | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}
