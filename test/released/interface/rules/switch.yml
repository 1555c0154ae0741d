# Generated from src/checks, src/rules and the runbooks by `npm run rules`.
# The comment above each alert says when it fires. "Key" is the key under `limits:` in rackwatch.yaml. The thresholds that
# rackwatch applies are not part of the rules: if you change one later, its comment keeps the old value.
groups:
  # The switch that connects the servers. rackwatch reads it once a minute. Metrics that start with if, dot3 or
  # cisco are named after their MIB objects.
  - name: switch
    rules:
      # What each process of rackwatch finds. While it is absent, starts or is too old, and no replica takes over, the series
      # of firing alerts stay. The others only outlast one failed scrape, because their `for` would run on without evidence.
      - record: switch:rackwatch_alert:held
        expr: >-
          label_replace(rackwatch_alert{rule_file="switch"} unless (rackwatch_alert{alert="SwitchDown"} and on (cluster, instance) instance:rackwatch_answers:cut_off), "alertname", "$1", "alert", "(.*)")
          or (switch:rackwatch_alert:held and on (cluster, job, instance) idelta(up[5m]) == -1 or switch:rackwatch_alert:held and on (cluster, alertname, ciscoEnvMonFanStatusDescr, ciscoEnvMonSupplyStatusDescr, ciscoEnvMonTemperatureStatusDescr, ifName, part, switch, thing) ALERTS{alertstate="firing"})
          and on (cluster, job, instance) up unless on (cluster, job, instance) rackwatch_replica_rank > 0 unless on (cluster, sources) rackwatch_replica_rank > 0
      # The firing alerts that no replica reports any more, with the reason.
      - record: switch:rackwatch_alert:ended
        expr: >-
          max without (instance, replica, job) (label_replace(rackwatch_alert_ended_info{rule_file="switch"}, "alertname", "$1", "alert", "(.*)"))
          and on (cluster, alertname, ciscoEnvMonFanStatusDescr, ciscoEnvMonSupplyStatusDescr, ciscoEnvMonTemperatureStatusDescr, ifName, part, switch, thing) ALERTS{alertstate="firing"} unless on (cluster, alertname, ciscoEnvMonFanStatusDescr, ciscoEnvMonSupplyStatusDescr, ciscoEnvMonTemperatureStatusDescr, ifName, part, switch, thing) switch:rackwatch_alert:held
      # 1 in the first evaluation with that reason. Prometheus only updates annotations while an expression is true, so
      # the alert gets its last series once more. If Prometheus stops instead, the closing message is neutral.
      - record: switch:rackwatch_alert:closing
        expr: (switch:rackwatch_alert:ended unless switch:rackwatch_alert:closing) or 0 * switch:rackwatch_alert:ended
      # The same for all replicas, with the label `explained` if another message covers the fault. A new label would
      # end an alert, so one that has fired stays as it is.
      - record: switch:rackwatch_alert:merged
        expr: >-
          label_replace(max without (instance, replica, job, alert, rule_file, sources, explained_by, away) (switch:rackwatch_alert:held) and on (cluster, alertname, ciscoEnvMonFanStatusDescr, ciscoEnvMonSupplyStatusDescr, ciscoEnvMonTemperatureStatusDescr, ifName, part, switch, thing) (
          switch:rackwatch_alert:held{explained_by="maintenance"}
          or switch:rackwatch_alert:held{explained_by="cause"} unless on (cluster, instance) instance:rackwatch_answers:cut_off
          or switch:rackwatch_alert:held{explained_by!=""} and on (cluster, job, instance) (instance:rackwatch_replica_rank:speaker or rackwatch_outage_info and on (cluster, outage) ALERTS{alertname="Outage"})
          or switch:rackwatch_alert:held and on (cluster, away) member:rackwatch_alert:away
          ) unless on (cluster, alertname, ciscoEnvMonFanStatusDescr, ciscoEnvMonSupplyStatusDescr, ciscoEnvMonTemperatureStatusDescr, ifName, part, switch, thing) ALERTS{alertstate="firing", explained=""}, "explained", "true", "", "")
          or ignoring (explained) max without (instance, replica, job, alert, rule_file, sources, explained_by, away) (switch:rackwatch_alert:held)
          or last_over_time(switch:rackwatch_alert:merged[2m30s]) and on (cluster, alertname, ciscoEnvMonFanStatusDescr, ciscoEnvMonSupplyStatusDescr, ciscoEnvMonTemperatureStatusDescr, ifName, part, switch, thing) switch:rackwatch_alert:closing == 1 and on (cluster, alertname, ciscoEnvMonFanStatusDescr, ciscoEnvMonSupplyStatusDescr, ciscoEnvMonTemperatureStatusDescr, ifName, part, switch, thing, explained) ALERTS{alertstate="firing"}
      # The time zone of rackwatch, also while it is down. See "Times in messages" in alerts/README.md.
      - record: switch:rackwatch_utc_offset_seconds:last
        expr: topk by (cluster) (1, max by (cluster, utc_offset) (rackwatch_utc_offset_seconds)) or on (cluster) switch:rackwatch_utc_offset_seconds:last and on (cluster) up
      # The local time of the next scrape, for an alert that ends before rackwatch has dated the end of its fault. While
      # rackwatch is absent, the times stay as long as their alerts.
      - record: rackwatch_scrapes:switch_period
        expr: >-
          max without (instance, replica, job) ((rackwatch_alert_last_seen_timestamp_seconds{rule_file="switch"} + clamp_max(idelta(rackwatch_alert_last_seen_timestamp_seconds{rule_file="switch"}[5m]), 120) or rackwatch_alert_last_seen_timestamp_seconds{rule_file="switch"}) + on (cluster) group_left (utc_offset) switch:rackwatch_utc_offset_seconds:last)
          or on (cluster, alert) rackwatch_scrapes:switch_period and on (cluster, alert) (switch:rackwatch_alert:held or switch:rackwatch_alert:ended)
      # Each `rackwatch_scrapes:*` rule records the maximum of all rackwatch replicas. While scrapes fail, it keeps its last
      # values for five minutes (`:lost`). After that, it repeats them for one evaluation every few minutes (`:down`), so that
      # `keep_firing_for` keeps firing alerts active and `for` prevents new ones. See "Failed scrapes" in alerts/README.md.
      - record: switch:rackwatch_scrapes:lost
        expr: group by (cluster) (last_over_time({__name__=~"rackwatch_build_info|rackwatch_target_up"}[5m])) unless on (cluster) {__name__=~"rackwatch_build_info|rackwatch_target_up"}
      - record: switch:rackwatch_scrapes:down
        expr: max by (cluster) (up{exporter="rackwatch"} or up{job="rackwatch"} or up and on (cluster, job, instance) instance:rackwatch_scrapes:success_ratio2m) == 0 unless on (cluster) (last_over_time(rackwatch_build_info[6m]) or last_over_time(switch:rackwatch_scrapes:down[2m30s]))
      - record: rackwatch_scrapes:dot3StatsFCSErrors_rate15m
        expr: max without (instance, replica, job) (rate(dot3StatsFCSErrors[15m]) and dot3StatsFCSErrors) or rackwatch_scrapes:dot3StatsFCSErrors_rate15m and on (cluster) switch:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:dot3StatsFCSErrors_rate15m[5m]) and on (cluster) switch:rackwatch_scrapes:down
      # Faults that `rackwatch accept` has accepted. The last line of an alert excludes them.
      - record: rackwatch_scrapes:switch_accepted
        expr: max without (instance, replica, job) (rackwatch_alert_accepted_info) or rackwatch_scrapes:switch_accepted and on (cluster) switch:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:switch_accepted[5m]) and on (cluster) switch:rackwatch_scrapes:down
      - record: rackwatch_scrapes:ifOutDiscards_rate15m
        expr: max without (instance, replica, job) (rate(ifOutDiscards[15m]) and ifOutDiscards) or rackwatch_scrapes:ifOutDiscards_rate15m and on (cluster) switch:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:ifOutDiscards_rate15m[5m]) and on (cluster) switch:rackwatch_scrapes:down
      - record: rackwatch_scrapes:switch_neighbor_info
        expr: max without (instance, replica, job) (switch_neighbor_info) or rackwatch_scrapes:switch_neighbor_info and on (cluster) switch:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:switch_neighbor_info[5m]) and on (cluster) switch:rackwatch_scrapes:down
      # The alerts with PromQL that need no message. They get the label `explained`, unless they have fired without it.
      - record: switch:rackwatch_alert_explained_info:speaker
        expr: >-
          (rackwatch_alert_explained_info{rule_file="switch"}
          or switch:rackwatch_alert_explained_info:speaker unless on (cluster, job, instance) rackwatch_replica_rank > 0) and on (cluster, job, instance) instance:rackwatch_replica_rank:speaker

      # Fires when: A switch does not answer rackwatch.
      # Delay: 2m. Key: SwitchDown.for
      - alert: SwitchDown
        expr: switch:rackwatch_alert:merged{alertname="SwitchDown"}
        for: 2m # a busy switch gives SNMP the lowest priority
        keep_firing_for: 3m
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
          # The state of the alert's cluster and its causes, as on the overview. Notifications start with this text.
          verdict: &switch-verdict >-
            {{ $cluster := $labels.cluster }}{{ range printf "topk(1, rackwatch_verdict{cluster=%q, part='cluster'} == 1)" $cluster | query -}}
            {{ if eq .Labels.state "ok" }}rackwatch finds no outage{{ else if eq .Labels.state "unknown" }}The overall state is unknown{{ else }}The overall state is {{ .Labels.state }}
            {{- range printf "max(rackwatch_verdict_instances_down{cluster=%q}) > 0" $cluster | query }}, with {{ .Value }} instance{{ if ne .Value 1.0 }}s{{ end }} down{{ end }}
            {{- range printf "topk(1, count by (cause_thing) (rackwatch_finding_cause_info{cluster=%q, cause_thing=~'(server|instance|osd|link|supply)[.].+'} and on (cluster, check, thing) rackwatch_finding{state=%q}))" $cluster .Labels.state | query }}
            {{- range printf "topk(1, rackwatch_finding{cluster=%q, thing=%q})" $cluster .Labels.cause_thing | query }}, mainly because of {{ if match "Maintenance|Evacuated" .Labels.check }}the maintenance of {{ end }}{{ reReplaceAll "^default/" "" .Labels.name }}{{ end }}{{ end }}{{ end }}.
            {{- end }}
          # The last minute in which the condition was true, in UTC.
          last_seen: &switch-last_seen '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
          # The same in the time zone of rackwatch.
          last_seen_local: &switch-last_seen_local '{{ range printf "time() + switch:rackwatch_utc_offset_seconds:last{cluster=%q}" $labels.cluster | query }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}'
          # When the fault began and ended.
          fault_period: &switch-fault_period >-
            {{ with printf "rackwatch_scrapes:switch_period{alert=%q, cluster=%q, switch=%q}" $labels.alertname $labels.cluster $labels.switch | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}
          # Why the alert has ended, for its closing message.
          end_reason: &switch-end_reason '{{ with printf "switch:rackwatch_alert:ended{alert=%q, cluster=%q, switch=%q}" $labels.alertname $labels.cluster $labels.switch | query }}{{ sortByLabel "end_reason" . | first | label "end_reason" }}{{ end }}'

      # Fires when: A power supply of a switch has failed or has no input power.
      # Delay: 2m. Key: SwitchSupplyFailed.for
      - alert: SwitchSupplyFailed
        expr: switch:rackwatch_alert:merged{alertname="SwitchSupplyFailed"}
        for: 2m # two readings of the switch
        keep_firing_for: 3m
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
          verdict: *switch-verdict
          last_seen: *switch-last_seen
          last_seen_local: *switch-last_seen_local
          fault_period: >-
            {{ with printf "rackwatch_scrapes:switch_period{alert=%q, cluster=%q, switch=%q, part=%q, ciscoEnvMonSupplyStatusDescr=%q}" $labels.alertname $labels.cluster $labels.switch $labels.part $labels.ciscoEnvMonSupplyStatusDescr | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}
          end_reason: '{{ with printf "switch:rackwatch_alert:ended{alert=%q, cluster=%q, switch=%q, part=%q, ciscoEnvMonSupplyStatusDescr=%q}" $labels.alertname $labels.cluster $labels.switch $labels.part $labels.ciscoEnvMonSupplyStatusDescr | query }}{{ sortByLabel "end_reason" . | first | label "end_reason" }}{{ end }}'

      # Fires when: A fan of a switch has failed.
      # Delay: 2m. Key: SwitchFanFailed.for
      - alert: SwitchFanFailed
        expr: switch:rackwatch_alert:merged{alertname="SwitchFanFailed"}
        for: 2m # two readings of the switch
        keep_firing_for: 3m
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
          verdict: *switch-verdict
          last_seen: *switch-last_seen
          last_seen_local: *switch-last_seen_local
          fault_period: >-
            {{ with printf "rackwatch_scrapes:switch_period{alert=%q, cluster=%q, switch=%q, part=%q, ciscoEnvMonFanStatusDescr=%q}" $labels.alertname $labels.cluster $labels.switch $labels.part $labels.ciscoEnvMonFanStatusDescr | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}
          end_reason: '{{ with printf "switch:rackwatch_alert:ended{alert=%q, cluster=%q, switch=%q, part=%q, ciscoEnvMonFanStatusDescr=%q}" $labels.alertname $labels.cluster $labels.switch $labels.part $labels.ciscoEnvMonFanStatusDescr | query }}{{ sortByLabel "end_reason" . | first | label "end_reason" }}{{ end }}'

      # Fires when: The temperature of a switch exceeds the switch's own limit.
      # Delay: 5m. Key: SwitchTooWarm.for
      - alert: SwitchTooWarm
        expr: switch:rackwatch_alert:merged{alertname="SwitchTooWarm"}
        for: 5m # a person may block the air inlet briefly
        keep_firing_for: 3m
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
          verdict: *switch-verdict
          last_seen: *switch-last_seen
          last_seen_local: *switch-last_seen_local
          fault_period: >-
            {{ with printf "rackwatch_scrapes:switch_period{alert=%q, cluster=%q, switch=%q, part=%q, ciscoEnvMonTemperatureStatusDescr=%q}" $labels.alertname $labels.cluster $labels.switch $labels.part $labels.ciscoEnvMonTemperatureStatusDescr | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}
          end_reason: '{{ with printf "switch:rackwatch_alert:ended{alert=%q, cluster=%q, switch=%q, part=%q, ciscoEnvMonTemperatureStatusDescr=%q}" $labels.alertname $labels.cluster $labels.switch $labels.part $labels.ciscoEnvMonTemperatureStatusDescr | query }}{{ sortByLabel "end_reason" . | first | label "end_reason" }}{{ end }}'

      # Fires when: The stack cables of the switches no longer form a ring.
      # Delay: 5m. Key: SwitchStackRingOpen.for
      - alert: SwitchStackRingOpen
        expr: switch:rackwatch_alert:merged{alertname="SwitchStackRingOpen"}
        for: 5m # ignores the restart of a switch in the stack
        keep_firing_for: 3m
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
          verdict: *switch-verdict
          last_seen: *switch-last_seen
          last_seen_local: *switch-last_seen_local
          fault_period: *switch-fault_period
          end_reason: *switch-end_reason

      # Fires when: A switch port with a role (provider, uplink, BMC) is enabled but has no link.
      # Delay: 2m. Key: SwitchPortDown.for
      - alert: SwitchPortDown
        expr: switch:rackwatch_alert:merged{alertname="SwitchPortDown"}
        for: 2m # ignores a port reset by the device at the other end
        keep_firing_for: 3m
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
          verdict: *switch-verdict
          last_seen: *switch-last_seen
          last_seen_local: *switch-last_seen_local
          fault_period: &switch-fault_period-2 >-
            {{ with printf "rackwatch_scrapes:switch_period{alert=%q, cluster=%q, switch=%q, ifName=%q}" $labels.alertname $labels.cluster $labels.switch $labels.ifName | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}
          end_reason: &switch-end_reason-2 '{{ with printf "switch:rackwatch_alert:ended{alert=%q, cluster=%q, switch=%q, ifName=%q}" $labels.alertname $labels.cluster $labels.switch $labels.ifName | query }}{{ sortByLabel "end_reason" . | first | label "end_reason" }}{{ end }}'

      # Fires when: A switch port runs at half duplex.
      # Delay: 15m. Key: SwitchHalfDuplex.for
      - alert: SwitchHalfDuplex
        expr: switch:rackwatch_alert:merged{alertname="SwitchHalfDuplex"}
        for: 15m # a BMC may change the duplex mode while its server starts
        keep_firing_for: 3m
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
          verdict: *switch-verdict
          last_seen: *switch-last_seen
          last_seen_local: *switch-last_seen_local
          fault_period: *switch-fault_period-2
          end_reason: *switch-end_reason-2

      # Fires when: A switch has disabled a port because of an error.
      # Delay: 2m. Key: SwitchPortErrDisabled.for
      - alert: SwitchPortErrDisabled
        expr: switch:rackwatch_alert:merged{alertname="SwitchPortErrDisabled"}
        for: 2m # two readings of the switch
        keep_firing_for: 3m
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
          verdict: *switch-verdict
          last_seen: *switch-last_seen
          last_seen_local: *switch-last_seen_local
          fault_period: *switch-fault_period-2
          end_reason: *switch-end_reason-2

      # Fires when: A switch port has a link but is not part of its bond, because the switch and the server have not
      #   completed the LACP negotiation for this port.
      # Delay: 15m. Key: SwitchLagLegMissing.for
      - alert: SwitchLagLegMissing
        expr: switch:rackwatch_alert:merged{alertname="SwitchLagLegMissing"}
        for: 15m # longer than the start of a server
        keep_firing_for: 3m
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
          verdict: *switch-verdict
          last_seen: *switch-last_seen
          last_seen_local: *switch-last_seen_local
          fault_period: *switch-fault_period-2
          end_reason: *switch-end_reason-2

      # Fires when: A switch port receives frames with a wrong checksum (FCS), at a rate above 1 per minute.
      # Delay: 15m. Key: SwitchFcsErrors.for
      # Threshold: 1. Key: SwitchFcsErrors
      - alert: SwitchFcsErrors
        expr: >-
          ((rackwatch_scrapes:dot3StatsFCSErrors_rate15m > 1 / 60)
          unless on (cluster, switch, ifName) rackwatch_scrapes:switch_accepted{alert="SwitchFcsErrors"})
          * on (cluster, switch, ifName) group_left (explained) topk by (cluster, switch, ifName) (1, switch:rackwatch_alert_explained_info:speaker{alert="SwitchFcsErrors"})
          unless on (cluster, switch, ifName) ALERTS{alertname="SwitchFcsErrors", alertstate="firing", explained=""}
          or ignoring (explained) ((rackwatch_scrapes:dot3StatsFCSErrors_rate15m > 1 / 60)
          unless on (cluster, switch, ifName) rackwatch_scrapes:switch_accepted{alert="SwitchFcsErrors"})
        for: 15m # plugging in a cable damages some frames
        keep_firing_for: 5m
        labels: { severity: warning, component: switch }
        annotations:
          summary: Port {{ $labels.ifName }} of {{ $labels.switch }} receives damaged frames
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='SwitchFcsErrors', cluster=%q, switch=%q, ifName=%q})" $labels.cluster $labels.switch $labels.ifName | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            More than one frame a minute from {{ or $labels.ifAlias "the other end" }} has a wrong checksum and must be sent
            again. The cause is the cable, a connector or a transceiver. Replace the cable first.
          runbook_url: /runbooks/SwitchFcsErrors.md
          dashboard_url: /d/rackwatch-switch
          dashboard_panel: "25334" # Lost frames
          verdict: *switch-verdict
          last_seen: *switch-last_seen
          last_seen_local: *switch-last_seen_local

      # Fires when: A switch drops more than 10 frames per second at a port, because more traffic is destined for the
      #   port than it can send.
      # Delay: 15m. Key: SwitchDiscards.for
      # Threshold: 10. Key: SwitchDiscards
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
          verdict: *switch-verdict
          last_seen: *switch-last_seen
          last_seen_local: *switch-last_seen_local

      # Fires when: A switch and a server report conflicting information about the cable between them.
      # Delay: 5m. Key: SwitchCableWrong.for
      - alert: SwitchCableWrong
        expr: switch:rackwatch_alert:merged{alertname="SwitchCableWrong"}
        for: 5m # someone may be moving cables
        keep_firing_for: 3m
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
          verdict: *switch-verdict
          last_seen: *switch-last_seen
          last_seen_local: *switch-last_seen_local
          fault_period: *switch-fault_period-2
          end_reason: *switch-end_reason-2

      # Fires when: The device that is connected to a switch port has changed within the last hour.
      # Delay: 5m. Key: SwitchNeighborChanged.for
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
          verdict: *switch-verdict
          last_seen: *switch-last_seen
          last_seen_local: *switch-last_seen_local

      # Fires when: The light that a switch port receives is outside the limits of its transceiver.
      # Delay: 15m. Key: SwitchLightOutOfRange.for
      - alert: SwitchLightOutOfRange
        expr: switch:rackwatch_alert:merged{alertname="SwitchLightOutOfRange"}
        for: 15m # a person cleans or moves the fibre
        keep_firing_for: 3m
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
          verdict: *switch-verdict
          last_seen: *switch-last_seen
          last_seen_local: *switch-last_seen_local
          fault_period: &switch-fault_period-3 >-
            {{ with printf "rackwatch_scrapes:switch_period{alert=%q, cluster=%q, thing=%q}" $labels.alertname $labels.cluster $labels.thing | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}
          end_reason: &switch-end_reason-3 '{{ with printf "switch:rackwatch_alert:ended{alert=%q, cluster=%q, thing=%q}" $labels.alertname $labels.cluster $labels.thing | query }}{{ sortByLabel "end_reason" . | first | label "end_reason" }}{{ end }}'

      # Fires when: The temperature or the transmitted light of a transceiver in a switch is outside the transceiver's
      #   limits.
      # Delay: 15m. Key: SwitchTransceiverFailing.for
      - alert: SwitchTransceiverFailing
        expr: switch:rackwatch_alert:merged{alertname="SwitchTransceiverFailing"}
        for: 15m # a laser warms up after the start
        keep_firing_for: 3m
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
          verdict: *switch-verdict
          last_seen: *switch-last_seen
          last_seen_local: *switch-last_seen_local
          fault_period: *switch-fault_period-3
          end_reason: *switch-end_reason-3
  - name: switch-traffic
    rules:
      # rackwatch reads a switch every one to two minutes, and the window must contain three reads. At a
      # scrape interval of 15 s, its samples span exactly eight reads.
      - record: role:switch_receive_bytes:rate8m
        expr: sum by (cluster, role) (max by (cluster, switch, ifName) (rate(ifHCInOctets[8m15s])) * on (cluster, switch, ifName) group_left (role) max by (cluster, switch, ifName, role) (switch_port_info))
      - record: role:switch_transmit_bytes:rate8m
        expr: sum by (cluster, role) (max by (cluster, switch, ifName) (rate(ifHCOutOctets[8m15s])) * on (cluster, switch, ifName) group_left (role) max by (cluster, switch, ifName, role) (switch_port_info))
