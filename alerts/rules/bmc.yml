# Generated from src/checks, src/rules and the runbooks by `npm run rules`.
# The comment above each alert says when it fires. "Key" is the key under `limits:` in rackwatch.yaml. The thresholds that
# rackwatch applies are not part of the rules: if you change one later, its comment keeps the old value.
groups:
  # Hardware of the servers, as reported by their BMCs. The PromQL is for the BMCs of `/probe`, which have no findings.
  # They are scraped separately, so the rules detect lost scrapes for each member.
  - name: bmc-history
    interval: 4m
    rules:
      - record: member:bmc_psu_present:seen6h
        expr: group by (cluster, member, psu, id) (max_over_time(bmc_psu_present[6h]) == 1 or last_over_time(ALERTS{alertname="BmcPsuRemoved"}[6h]))
  - name: bmc
    rules:
      # What each process of rackwatch finds. While it is absent, starts or is too old, and no replica takes over, the series
      # of firing alerts stay. The others only outlast one failed scrape, because their `for` would run on without evidence.
      - record: bmc:rackwatch_alert:held
        expr: >-
          label_replace(rackwatch_alert{rule_file="bmc"}, "alertname", "$1", "alert", "(.*)")
          or (bmc:rackwatch_alert:held and on (cluster, job, instance) idelta(up[5m]) == -1 or bmc:rackwatch_alert:held and on (cluster, alertname, adapter, battery, controller, device, fault, id, manager, member, module, nic, number, processor, psu, redundancy, sensor, volume) ALERTS{alertstate="firing"})
          and on (cluster, job, instance) up unless on (cluster, job, instance) rackwatch_replica_rank > 0 unless on (cluster, sources) rackwatch_replica_rank > 0
      # The firing alerts that no replica reports any more, with the reason.
      - record: bmc:rackwatch_alert:ended
        expr: >-
          max without (instance, replica, job) (label_replace(rackwatch_alert_ended_info{rule_file="bmc"}, "alertname", "$1", "alert", "(.*)"))
          and on (cluster, alertname, adapter, battery, controller, device, fault, id, manager, member, module, nic, number, processor, psu, redundancy, sensor, volume) ALERTS{alertstate="firing"} unless on (cluster, alertname, adapter, battery, controller, device, fault, id, manager, member, module, nic, number, processor, psu, redundancy, sensor, volume) bmc:rackwatch_alert:held
      # 1 in the first evaluation with that reason. Prometheus only updates annotations while an expression is true, so
      # the alert gets its last series once more. If Prometheus stops instead, the closing message is neutral.
      - record: bmc:rackwatch_alert:closing
        expr: (bmc:rackwatch_alert:ended unless bmc:rackwatch_alert:closing) or 0 * bmc:rackwatch_alert:ended
      # The same for all replicas, with the label `explained` if another message covers the fault. A new label would
      # end an alert, so one that has fired stays as it is.
      - record: bmc:rackwatch_alert:merged
        expr: >-
          label_replace(max without (instance, replica, job, alert, rule_file, sources, explained_by, away) (bmc:rackwatch_alert:held) and on (cluster, alertname, adapter, battery, controller, device, fault, id, manager, member, module, nic, number, processor, psu, redundancy, sensor, volume) (
          bmc:rackwatch_alert:held{explained_by="maintenance"}
          or bmc:rackwatch_alert:held{explained_by="cause"} unless on (cluster, instance) instance:rackwatch_answers:cut_off
          or bmc:rackwatch_alert:held{explained_by!=""} and on (cluster, job, instance) (instance:rackwatch_replica_rank:speaker or rackwatch_outage_info and on (cluster, outage) ALERTS{alertname="Outage"})
          or bmc:rackwatch_alert:held and on (cluster, away) member:rackwatch_alert:away
          ) unless on (cluster, alertname, adapter, battery, controller, device, fault, id, manager, member, module, nic, number, processor, psu, redundancy, sensor, volume) ALERTS{alertstate="firing", explained=""}, "explained", "true", "", "")
          or ignoring (explained) max without (instance, replica, job, alert, rule_file, sources, explained_by, away) (bmc:rackwatch_alert:held)
          or last_over_time(bmc:rackwatch_alert:merged[2m30s]) and on (cluster, alertname, adapter, battery, controller, device, fault, id, manager, member, module, nic, number, processor, psu, redundancy, sensor, volume) bmc:rackwatch_alert:closing == 1 and on (cluster, alertname, adapter, battery, controller, device, fault, id, manager, member, module, nic, number, processor, psu, redundancy, sensor, volume, explained) ALERTS{alertstate="firing"}
      # Each `rackwatch_scrapes:*` rule records the maximum of all rackwatch replicas. While scrapes fail, it keeps its last
      # values for five minutes (`:lost`). After that, it repeats them for one evaluation every few minutes (`:down`), so that
      # `keep_firing_for` keeps firing alerts active and `for` prevents new ones. See "Failed scrapes" in alerts/README.md.
      - record: bmc:rackwatch_scrapes:lost
        expr: group by (cluster, member) (last_over_time(bmc_up[5m])) unless on (cluster, member) bmc_up
      - record: bmc:rackwatch_scrapes:down
        expr: max by (cluster) (up{exporter="rackwatch"} or up{job="rackwatch"} or up and on (cluster, job, instance) instance:rackwatch_scrapes:success_ratio3m) == 0 unless on (cluster) (last_over_time(rackwatch_build_info[6m]) or last_over_time(bmc:rackwatch_scrapes:down[2m30s]))
      - record: rackwatch_scrapes:foreign_bmc_chassis_power_on
        expr: max without (instance, replica, job) (bmc_chassis_power_on unless on (cluster, job, instance) rackwatch_replica_rank) or rackwatch_scrapes:foreign_bmc_chassis_power_on and on (cluster, member) bmc:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:foreign_bmc_chassis_power_on[5m]) and on (cluster) bmc:rackwatch_scrapes:down
      # The time zone of rackwatch, also while it is down. See "Times in messages" in alerts/README.md.
      - record: bmc:rackwatch_utc_offset_seconds:last
        expr: topk by (cluster) (1, max by (cluster, utc_offset) (rackwatch_utc_offset_seconds)) or on (cluster) bmc:rackwatch_utc_offset_seconds:last and on (cluster) up
      # The local time of the next scrape, for an alert that ends before rackwatch has dated the end of its fault. While
      # rackwatch is absent, the times stay as long as their alerts.
      - record: rackwatch_scrapes:bmc_period
        expr: >-
          max without (instance, replica, job) ((rackwatch_alert_last_seen_timestamp_seconds{rule_file="bmc"} + clamp_max(idelta(rackwatch_alert_last_seen_timestamp_seconds{rule_file="bmc"}[5m]), 120) or rackwatch_alert_last_seen_timestamp_seconds{rule_file="bmc"}) + on (cluster) group_left (utc_offset) bmc:rackwatch_utc_offset_seconds:last)
          or on (cluster, alert) rackwatch_scrapes:bmc_period and on (cluster, alert) (bmc:rackwatch_alert:held or bmc:rackwatch_alert:ended)
      - record: rackwatch_scrapes:foreign_bmc_psu_failed
        expr: max without (instance, replica, job) ({__name__=~"bmc_psu_(failed|configuration_error)"} unless on (cluster, job, instance) rackwatch_replica_rank) or rackwatch_scrapes:foreign_bmc_psu_failed and on (cluster, member) bmc:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:foreign_bmc_psu_failed[5m]) and on (cluster) bmc:rackwatch_scrapes:down
      - record: rackwatch_scrapes:foreign_bmc_psu_input_lost
        expr: max without (instance, replica, job) ({__name__=~"bmc_psu_(input_lost|input_out_of_range)"} unless on (cluster, job, instance) rackwatch_replica_rank) or rackwatch_scrapes:foreign_bmc_psu_input_lost and on (cluster, member) bmc:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:foreign_bmc_psu_input_lost[5m]) and on (cluster) bmc:rackwatch_scrapes:down
      - record: rackwatch_scrapes:foreign_bmc_psu_failure_predicted
        expr: max without (instance, replica, job) (bmc_psu_failure_predicted unless on (cluster, job, instance) rackwatch_replica_rank) or rackwatch_scrapes:foreign_bmc_psu_failure_predicted and on (cluster, member) bmc:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:foreign_bmc_psu_failure_predicted[5m]) and on (cluster) bmc:rackwatch_scrapes:down
      - record: rackwatch_scrapes:foreign_bmc_psu_present
        expr: max without (instance, replica, job) (bmc_psu_present unless on (cluster, job, instance) rackwatch_replica_rank) or rackwatch_scrapes:foreign_bmc_psu_present and on (cluster, member) bmc:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:foreign_bmc_psu_present[5m]) and on (cluster) bmc:rackwatch_scrapes:down
      - record: rackwatch_scrapes:foreign_bmc_drive_health
        expr: max without (instance, replica, job) (bmc_drive_health unless on (cluster, job, instance) rackwatch_replica_rank) or rackwatch_scrapes:foreign_bmc_drive_health and on (cluster, member) bmc:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:foreign_bmc_drive_health[5m]) and on (cluster) bmc:rackwatch_scrapes:down
      - record: rackwatch_scrapes:foreign_bmc_drive_life_left_ratio
        expr: max without (instance, replica, job) (bmc_drive_life_left_ratio unless on (cluster, job, instance) rackwatch_replica_rank) or rackwatch_scrapes:foreign_bmc_drive_life_left_ratio and on (cluster, member) bmc:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:foreign_bmc_drive_life_left_ratio[5m]) and on (cluster) bmc:rackwatch_scrapes:down
      - record: rackwatch_scrapes:foreign_bmc_part_unhealthy
        expr: max without (instance, replica, job) ({__name__=~"bmc_(memory|processor|storage_controller|volume|battery|manager|pcie_device|network_adapter|nic|redundancy)_health", state=~"warning|critical"} unless on (cluster, job, instance) rackwatch_replica_rank) or rackwatch_scrapes:foreign_bmc_part_unhealthy and on (cluster, member) bmc:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:foreign_bmc_part_unhealthy[5m]) and on (cluster) bmc:rackwatch_scrapes:down
      - record: rackwatch_scrapes:foreign_bmc_system_unhealthy
        expr: max without (instance, replica, job) ({__name__=~"bmc_(system|chassis)_health", state=~"warning|critical"} unless on (cluster, job, instance) rackwatch_replica_rank) or rackwatch_scrapes:foreign_bmc_system_unhealthy and on (cluster, member) bmc:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:foreign_bmc_system_unhealthy[5m]) and on (cluster) bmc:rackwatch_scrapes:down
      - record: rackwatch_scrapes:foreign_bmc_chassis_fault
        expr: max without (instance, replica, job) (bmc_chassis_fault unless on (cluster, job, instance) rackwatch_replica_rank) or rackwatch_scrapes:foreign_bmc_chassis_fault and on (cluster, member) bmc:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:foreign_bmc_chassis_fault[5m]) and on (cluster) bmc:rackwatch_scrapes:down
      - record: rackwatch_scrapes:foreign_bmc_intrusion
        expr: max without (instance, replica, job) (bmc_intrusion unless on (cluster, job, instance) rackwatch_replica_rank) or rackwatch_scrapes:foreign_bmc_intrusion and on (cluster, member) bmc:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:foreign_bmc_intrusion[5m]) and on (cluster) bmc:rackwatch_scrapes:down
      - record: rackwatch_scrapes:foreign_bmc_state
        expr: max without (instance, replica, job) (bmc_discrete_state unless on (cluster, job, instance) rackwatch_replica_rank) or rackwatch_scrapes:foreign_bmc_state and on (cluster, member) bmc:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:foreign_bmc_state[5m]) and on (cluster) bmc:rackwatch_scrapes:down
      - record: rackwatch_scrapes:bmc_info
        expr: max without (instance, replica, job) (bmc_info) or rackwatch_scrapes:bmc_info and on (cluster, member) bmc:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:bmc_info[5m]) and on (cluster) bmc:rackwatch_scrapes:down
      - record: rackwatch_scrapes:bmc_bios_info
        expr: max without (instance, replica, job) (label_replace(bmc_firmware_info{component=~"(?i)(.* )?bios( .*)?|uefi|system rom"}, "part", "$1", "component", "(.*)")) or rackwatch_scrapes:bmc_bios_info and on (cluster, member) bmc:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:bmc_bios_info[5m]) and on (cluster) bmc:rackwatch_scrapes:down
      - record: rackwatch_scrapes:bmc_bios_of_product
        expr: >-
          max by (cluster, member, part, version) (rackwatch_scrapes:bmc_bios_info)
          * on (cluster, member) group_left (manufacturer, product) topk by (cluster, member) (1, rackwatch_scrapes:bmc_info{product!=""})
      - record: rackwatch_scrapes:foreign_bmc_sensor_state
        expr: max without (instance, replica, job) (bmc_sensor_state unless on (cluster, job, instance) rackwatch_replica_rank) or rackwatch_scrapes:foreign_bmc_sensor_state and on (cluster, member) bmc:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:foreign_bmc_sensor_state[5m]) and on (cluster) bmc:rackwatch_scrapes:down
      - record: rackwatch_scrapes:foreign_bmc_sensor_unpowered_info
        expr: max without (instance, replica, job) (bmc_sensor_unpowered_info unless on (cluster, job, instance) rackwatch_replica_rank) or rackwatch_scrapes:foreign_bmc_sensor_unpowered_info and on (cluster, member) bmc:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:foreign_bmc_sensor_unpowered_info[5m]) and on (cluster) bmc:rackwatch_scrapes:down
      - record: rackwatch_scrapes:foreign_bmc_log_recent_faults
        expr: max without (instance, replica, job) (bmc_log_recent_faults unless on (cluster, job, instance) rackwatch_replica_rank) or rackwatch_scrapes:foreign_bmc_log_recent_faults and on (cluster, member) bmc:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:foreign_bmc_log_recent_faults[5m]) and on (cluster) bmc:rackwatch_scrapes:down
      - record: rackwatch_scrapes:foreign_bmc_log_entries
        expr: max without (instance, replica, job) (bmc_log_entries unless on (cluster, job, instance) rackwatch_replica_rank) or rackwatch_scrapes:foreign_bmc_log_entries and on (cluster, member) bmc:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:foreign_bmc_log_entries[5m]) and on (cluster) bmc:rackwatch_scrapes:down
      - record: rackwatch_scrapes:foreign_bmc_sel_events
        expr: max without (instance, replica, job) (bmc_sel_events_total unless on (cluster, job, instance) rackwatch_replica_rank) or rackwatch_scrapes:foreign_bmc_sel_events and on (cluster, member) bmc:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:foreign_bmc_sel_events[5m]) and on (cluster) bmc:rackwatch_scrapes:down
      - record: rackwatch_scrapes:bmc_sel_free_bytes
        expr: max without (instance, replica, job) (bmc_sel_free_bytes) or rackwatch_scrapes:bmc_sel_free_bytes and on (cluster, member) bmc:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:bmc_sel_free_bytes[5m]) and on (cluster) bmc:rackwatch_scrapes:down
      - record: rackwatch_scrapes:bmc_sel_overwrites
        expr: max without (instance, replica, job) (bmc_sel_overwrites) or rackwatch_scrapes:bmc_sel_overwrites and on (cluster, member) bmc:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:bmc_sel_overwrites[5m]) and on (cluster) bmc:rackwatch_scrapes:down

      # Fires when: The BMC reports that its server is off, and the member is not in maintenance.
      # Delay: 5m. Key: BmcPoweredOff.for
      - alert: BmcPoweredOff
        expr: >-
          rackwatch_scrapes:foreign_bmc_chassis_power_on == 0
          or on (cluster, member) bmc:rackwatch_alert:merged{alertname="BmcPoweredOff"}
        for: 5m # a power cycle takes a minute
        keep_firing_for: 3m
        labels: { severity: warning, component: hardware, absent: "{{ $labels.member }}", scope: member }
        annotations:
          summary: "{{ $labels.member }} is switched off"
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='BmcPoweredOff', cluster=%q, member=%q})" $labels.cluster $labels.member | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            According to its BMC, {{ $labels.member }} has been switched off for five minutes, and it is not in maintenance. Read
            ipmitool sel elist before you switch it on with ipmitool chassis power on.
          runbook_url: /runbooks/BmcPoweredOff.md
          dashboard_url: /d/rackwatch-hardware
          dashboard_panel: "49860" # Power state
          # The state of the alert's cluster and its causes, as on the overview. Notifications start with this text.
          verdict: &bmc-verdict >-
            {{ $cluster := $labels.cluster }}{{ range printf "topk(1, rackwatch_verdict{cluster=%q, part='cluster'} == 1)" $cluster | query -}}
            {{ if eq .Labels.state "ok" }}rackwatch finds no outage{{ else if eq .Labels.state "unknown" }}The overall state is unknown{{ else }}The overall state is {{ .Labels.state }}
            {{- range printf "max(rackwatch_verdict_instances_down{cluster=%q}) > 0" $cluster | query }}, with {{ .Value }} instance{{ if ne .Value 1.0 }}s{{ end }} down{{ end }}
            {{- range printf "topk(1, count by (cause_thing) (rackwatch_finding_cause_info{cluster=%q, cause_thing=~'(server|instance|osd|link|supply)[.].+'} and on (cluster, check, thing) rackwatch_finding{state=%q}))" $cluster .Labels.state | query }}
            {{- range printf "topk(1, rackwatch_finding{cluster=%q, thing=%q})" $cluster .Labels.cause_thing | query }}, mainly because of {{ if match "Maintenance|Evacuated" .Labels.check }}the maintenance of {{ end }}{{ reReplaceAll "^default/" "" .Labels.name }}{{ end }}{{ end }}{{ end }}.
            {{- end }}
          # The last minute in which the condition was true, in UTC.
          last_seen: &bmc-last_seen '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
          # The same in the time zone of rackwatch.
          last_seen_local: &bmc-last_seen_local '{{ range printf "time() + bmc:rackwatch_utc_offset_seconds:last{cluster=%q}" $labels.cluster | query }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}'
          fault_period: >-
            {{ with printf "rackwatch_scrapes:bmc_period{alert='BmcPoweredOff', cluster=%q, member=%q}" $labels.cluster $labels.member | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}
          end_reason: "{{ with printf \"bmc:rackwatch_alert:ended{alert='BmcPoweredOff', cluster=%q, member=%q}\" $labels.cluster $labels.member | query }}{{ sortByLabel \"end_reason\" . | first | label \"end_reason\" }}{{ end }}"

      # Fires when: A power supply reports a failure, or does not match the other one.
      # Delay: 2m. Key: BmcPsuFailed.for
      - alert: BmcPsuFailed
        expr: >-
          rackwatch_scrapes:foreign_bmc_psu_failed == 1
          or on (cluster, member, psu, id) bmc:rackwatch_alert:merged{alertname="BmcPsuFailed"}
        for: 2m # two readings of the BMC
        keep_firing_for: 3m
        labels: { severity: warning, component: hardware }
        annotations:
          summary: Power supply {{ $labels.psu }} of {{ $labels.member }} has failed
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='BmcPsuFailed', cluster=%q, member=%q, psu=%q, id=%q})" $labels.cluster $labels.member $labels.psu $labels.id | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            {{ $labels.member }} only has its other power supply. ipmitool sdr type 'Power Supply' shows the states. Replace
            {{ $labels.psu }}; the server can keep running.
          runbook_url: /runbooks/BmcPsuFailed.md
          dashboard_url: /d/rackwatch-hardware
          dashboard_panel: "82999" # Power supplies
          verdict: *bmc-verdict
          last_seen: *bmc-last_seen
          last_seen_local: *bmc-last_seen_local
          fault_period: >-
            {{ with printf "rackwatch_scrapes:bmc_period{alert='BmcPsuFailed', cluster=%q, member=%q, psu=%q, id=%q}" $labels.cluster $labels.member $labels.psu $labels.id | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}
          end_reason: "{{ with printf \"bmc:rackwatch_alert:ended{alert='BmcPsuFailed', cluster=%q, member=%q, psu=%q, id=%q}\" $labels.cluster $labels.member $labels.psu $labels.id | query }}{{ sortByLabel \"end_reason\" . | first | label \"end_reason\" }}{{ end }}"

      # Fires when: A power supply has no input power, or its input voltage is out of range.
      # Delay: 2m. Key: BmcPsuInputLost.for
      - alert: BmcPsuInputLost
        expr: >-
          rackwatch_scrapes:foreign_bmc_psu_input_lost == 1
          or on (cluster, member, psu, id) bmc:rackwatch_alert:merged{alertname="BmcPsuInputLost"}
        for: 2m # ignores the switchover of a transfer switch, and short voltage drops
        keep_firing_for: 3m
        labels: { severity: warning, component: hardware }
        annotations:
          summary: Power supply {{ $labels.psu }} of {{ $labels.member }} has no input power
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='BmcPsuInputLost', cluster=%q, member=%q, psu=%q, id=%q})" $labels.cluster $labels.member $labels.psu $labels.id | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            The input voltage of {{ $labels.psu }} of {{ $labels.member }} is missing or out of range. If other devices report
            the same, the cause is a PDU, a fuse or the UPS. Check the PDU first, then the cable.
          runbook_url: /runbooks/BmcPsuInputLost.md
          dashboard_url: /d/rackwatch-hardware
          dashboard_panel: "82999" # Power supplies
          verdict: *bmc-verdict
          last_seen: *bmc-last_seen
          last_seen_local: *bmc-last_seen_local
          fault_period: >-
            {{ with printf "rackwatch_scrapes:bmc_period{alert='BmcPsuInputLost', cluster=%q, member=%q, psu=%q, id=%q}" $labels.cluster $labels.member $labels.psu $labels.id | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}
          end_reason: "{{ with printf \"bmc:rackwatch_alert:ended{alert='BmcPsuInputLost', cluster=%q, member=%q, psu=%q, id=%q}\" $labels.cluster $labels.member $labels.psu $labels.id | query }}{{ sortByLabel \"end_reason\" . | first | label \"end_reason\" }}{{ end }}"

      # Fires when: A power supply reports a warning or predicts its failure.
      # Delay: 15m. Key: BmcPsuFailurePredicted.for
      - alert: BmcPsuFailurePredicted
        expr: >-
          rackwatch_scrapes:foreign_bmc_psu_failure_predicted == 1
          or on (cluster, member, psu, id) bmc:rackwatch_alert:merged{alertname="BmcPsuFailurePredicted"}
        for: 15m # the cause may be a single reading of a fan or a temperature
        keep_firing_for: 3m
        labels: { severity: warning, component: hardware }
        annotations:
          summary: Power supply {{ $labels.psu }} of {{ $labels.member }} predicts its failure
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='BmcPsuFailurePredicted', cluster=%q, member=%q, psu=%q, id=%q})" $labels.cluster $labels.member $labels.psu $labels.id | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            {{ $labels.psu }} of {{ $labels.member }} predicts its failure, or works with a warning. Order a spare one now.
          runbook_url: /runbooks/BmcPsuFailurePredicted.md
          dashboard_url: /d/rackwatch-hardware
          dashboard_panel: "82999" # Power supplies
          verdict: *bmc-verdict
          last_seen: *bmc-last_seen
          last_seen_local: *bmc-last_seen_local
          fault_period: >-
            {{ with printf "rackwatch_scrapes:bmc_period{alert='BmcPsuFailurePredicted', cluster=%q, member=%q, psu=%q, id=%q}" $labels.cluster $labels.member $labels.psu $labels.id | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}
          end_reason: "{{ with printf \"bmc:rackwatch_alert:ended{alert='BmcPsuFailurePredicted', cluster=%q, member=%q, psu=%q, id=%q}\" $labels.cluster $labels.member $labels.psu $labels.id | query }}{{ sortByLabel \"end_reason\" . | first | label \"end_reason\" }}{{ end }}"

      # Fires when: A power supply is missing that was present within the six hours before the alert started.
      # Delay: 15m. Key: BmcPsuRemoved.for
      # A bay that was always empty is not a fault. The alert keeps itself firing until the power supply is back,
      # because a query over the whole absence would read weeks of samples at each evaluation.
      - alert: BmcPsuRemoved
        expr: >-
          rackwatch_scrapes:foreign_bmc_psu_present == 0
          and on (cluster, member, psu, id) member:bmc_psu_present:seen6h
          or on (cluster, member, psu, id) bmc:rackwatch_alert:merged{alertname="BmcPsuRemoved"}
        for: 15m # time to exchange a power supply
        keep_firing_for: 3m
        labels: { severity: warning, component: hardware }
        annotations:
          summary: Power supply {{ $labels.psu }} of {{ $labels.member }} is missing
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='BmcPsuRemoved', cluster=%q, member=%q, psu=%q, id=%q})" $labels.cluster $labels.member $labels.psu $labels.id | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            {{ $labels.psu }} of {{ $labels.member }} was there, and is now missing: it was removed, or is so defective that
            the BMC does not detect it. {{ $labels.member }} only has its other power supply. Insert one, or silence the alert
            if the bay is to stay empty.
          runbook_url: /runbooks/BmcPsuRemoved.md
          dashboard_url: /d/rackwatch-hardware
          dashboard_panel: "82999" # Power supplies
          verdict: *bmc-verdict
          last_seen: *bmc-last_seen
          last_seen_local: *bmc-last_seen_local
          fault_period: >-
            {{ with printf "rackwatch_scrapes:bmc_period{alert='BmcPsuRemoved', cluster=%q, member=%q, psu=%q, id=%q}" $labels.cluster $labels.member $labels.psu $labels.id | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}
          end_reason: "{{ with printf \"bmc:rackwatch_alert:ended{alert='BmcPsuRemoved', cluster=%q, member=%q, psu=%q, id=%q}\" $labels.cluster $labels.member $labels.psu $labels.id | query }}{{ sortByLabel \"end_reason\" . | first | label \"end_reason\" }}{{ end }}"

      # Fires when: A BMC reports a warning or a failure for a drive, or the drive has less than 10 % of its rated write
      #   endurance left.
      # Delay: 5m. Key: BmcDriveUnhealthy.for
      # Threshold: 0.1, applied by rackwatch. Key: BmcDriveUnhealthy
      # Aggregated over the two states that are not healthy.
      - alert: BmcDriveUnhealthy
        expr: >-
          max without (state) (rackwatch_scrapes:foreign_bmc_drive_health{state=~"warning|critical"}) == 1
          or rackwatch_scrapes:foreign_bmc_drive_life_left_ratio < 0.1
          or on (cluster, member, id) bmc:rackwatch_alert:merged{alertname="BmcDriveUnhealthy"}
        for: 5m # two readings of a slow BMC
        keep_firing_for: 3m
        labels: { severity: warning, component: hardware }
        annotations:
          summary: Drive {{ range printf "topk(1, group by (member, drive, serial, bay, daemons) (rackwatch_drive_info{cluster=%q, member=%q, id=%q}))" $labels.cluster $labels.member $labels.id | query }}{{ or .Labels.serial $labels.drive }}{{ with .Labels.bay }} in {{ if not (match "(?i)bay|slot" .) }}bay {{ end }}{{ . }}{{ end }}{{ with .Labels.member }} of {{ . }}{{ end }}{{ with .Labels.daemons }} ({{ . }}){{ end }}{{ else }}{{ $labels.drive }} of {{ $labels.member }}{{ end }} is not healthy
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='BmcDriveUnhealthy', cluster=%q, member=%q, id=%q})" $labels.cluster $labels.member $labels.id | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            The BMC of {{ $labels.member }} reports drive {{ $labels.drive }} as worn or failing. The page Disks shows
            what uses it. Move its data away, and replace it before it fails.
          runbook_url: /runbooks/BmcDriveUnhealthy.md
          dashboard_url: /d/rackwatch-hardware
          dashboard_panel: "63641" # Drives
          verdict: *bmc-verdict
          last_seen: *bmc-last_seen
          last_seen_local: *bmc-last_seen_local
          fault_period: >-
            {{ with printf "rackwatch_scrapes:bmc_period{alert='BmcDriveUnhealthy', cluster=%q, member=%q, id=%q}" $labels.cluster $labels.member $labels.id | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}
          end_reason: "{{ with printf \"bmc:rackwatch_alert:ended{alert='BmcDriveUnhealthy', cluster=%q, member=%q, id=%q}\" $labels.cluster $labels.member $labels.id | query }}{{ sortByLabel \"end_reason\" . | first | label \"end_reason\" }}{{ end }}"

      # Fires when: The BMC reports a fault of a memory module, a processor, a storage controller, a volume, a battery, a
      #   PCIe device, a network adapter or port, a redundancy group or the BMC itself.
      # Delay: 5m. Key: BmcPartUnhealthy.for
      # Aggregated over the two states that are not healthy.
      - alert: BmcPartUnhealthy
        expr: >-
          max without (state) (rackwatch_scrapes:foreign_bmc_part_unhealthy) == 1
          or on (cluster, member, id, module, processor, controller, volume, battery, manager, device, adapter, nic, redundancy) bmc:rackwatch_alert:merged{alertname="BmcPartUnhealthy"}
        for: 5m # two readings of a slow BMC
        keep_firing_for: 3m
        labels: { severity: warning, component: hardware }
        annotations:
          summary: "{{ or $labels.module $labels.processor $labels.controller $labels.volume $labels.battery $labels.manager $labels.device $labels.adapter $labels.nic $labels.redundancy }} of {{ $labels.member }} is not healthy"
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='BmcPartUnhealthy', cluster=%q, member=%q, id=%q, module=%q, processor=%q, controller=%q, volume=%q, battery=%q, manager=%q, device=%q, adapter=%q, nic=%q, redundancy=%q})" $labels.cluster $labels.member $labels.id $labels.module $labels.processor $labels.controller $labels.volume $labels.battery $labels.manager $labels.device $labels.adapter $labels.nic $labels.redundancy | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            The BMC of {{ $labels.member }} reports this part as worn or failed. If several parts have the same name, the
            label id identifies it. The BMC's web page and ipmitool sel elist show the reason and the time. Plan a
            maintenance to replace it.
          runbook_url: /runbooks/BmcPartUnhealthy.md
          dashboard_url: /d/rackwatch-hardware
          dashboard_panel: "69712" # Unhealthy parts
          verdict: *bmc-verdict
          last_seen: *bmc-last_seen
          last_seen_local: *bmc-last_seen_local
          fault_period: >-
            {{ with printf "rackwatch_scrapes:bmc_period{alert='BmcPartUnhealthy', cluster=%q, member=%q, id=%q, module=%q, processor=%q, controller=%q, volume=%q, battery=%q, manager=%q, device=%q, adapter=%q, nic=%q, redundancy=%q}" $labels.cluster $labels.member $labels.id $labels.module $labels.processor $labels.controller $labels.volume $labels.battery $labels.manager $labels.device $labels.adapter $labels.nic $labels.redundancy | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}
          end_reason: "{{ with printf \"bmc:rackwatch_alert:ended{alert='BmcPartUnhealthy', cluster=%q, member=%q, id=%q, module=%q, processor=%q, controller=%q, volume=%q, battery=%q, manager=%q, device=%q, adapter=%q, nic=%q, redundancy=%q}\" $labels.cluster $labels.member $labels.id $labels.module $labels.processor $labels.controller $labels.volume $labels.battery $labels.manager $labels.device $labels.adapter $labels.nic $labels.redundancy | query }}{{ sortByLabel \"end_reason\" . | first | label \"end_reason\" }}{{ end }}"

      # Fires when: A BMC reports that its server or chassis is unhealthy as a whole.
      # Delay: 15m. Key: BmcSystemUnhealthy.for
      # The overall health that the BMC reports, which includes parts that rackwatch cannot read. Aggregated over
      # the two states.
      - alert: BmcSystemUnhealthy
        expr: >-
          max without (state) (rackwatch_scrapes:foreign_bmc_system_unhealthy) == 1
          or on (cluster, member) bmc:rackwatch_alert:merged{alertname="BmcSystemUnhealthy"}
        for: 15m # the alert about the part fires first
        keep_firing_for: 3m
        labels: { severity: warning, component: hardware }
        annotations:
          summary: "{{ or $labels.system $labels.chassis }} of {{ $labels.member }} is not healthy"
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='BmcSystemUnhealthy', cluster=%q, member=%q})" $labels.cluster $labels.member | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            The BMC of {{ $labels.member }} reports that the server as a whole is not healthy. Another alert of this server
            names the part. If there is none, see the BMC's web page and its log.
          runbook_url: /runbooks/BmcSystemUnhealthy.md
          dashboard_url: /d/rackwatch-hardware
          dashboard_panel: "69712" # Unhealthy parts
          verdict: *bmc-verdict
          last_seen: *bmc-last_seen
          last_seen_local: *bmc-last_seen_local
          fault_period: >-
            {{ with printf "rackwatch_scrapes:bmc_period{alert='BmcSystemUnhealthy', cluster=%q, member=%q}" $labels.cluster $labels.member | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}
          end_reason: "{{ with printf \"bmc:rackwatch_alert:ended{alert='BmcSystemUnhealthy', cluster=%q, member=%q}\" $labels.cluster $labels.member | query }}{{ sortByLabel \"end_reason\" . | first | label \"end_reason\" }}{{ end }}"

      # Fires when: The chassis of a server reports a fault: `power_overload`, `power_interlock`, `power`,
      #   `power_control`, `drive`, `cooling`, or `intrusion` (the chassis was opened).
      # Delay: 5m. Key: BmcChassisFault.for
      # If a sensor reports that the chassis is open, BmcSensorFault fires instead.
      - alert: BmcChassisFault
        expr: >-
          rackwatch_scrapes:foreign_bmc_chassis_fault == 1
          or label_replace(rackwatch_scrapes:foreign_bmc_intrusion == 1, "fault", "intrusion", "", "")
          unless on (cluster, member) rackwatch_scrapes:foreign_bmc_state{state="general_chassis_intrusion"}
          or on (cluster, member, fault) bmc:rackwatch_alert:merged{alertname="BmcChassisFault"}
        for: 5m # some boards report a fault while they start
        keep_firing_for: 3m
        labels: { severity: warning, component: hardware }
        annotations:
          summary: "{{ $labels.member }} reports a fault of {{ $labels.fault }}"
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='BmcChassisFault', cluster=%q, member=%q, fault=%q})" $labels.cluster $labels.member $labels.fault | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            The chassis of {{ $labels.member }} reports a fault of {{ $labels.fault }}. ipmitool chassis status shows it, and
            ipmitool sel elist its time and details.
          runbook_url: /runbooks/BmcChassisFault.md
          dashboard_url: /d/rackwatch-hardware
          dashboard_panel: "54513" # Faults by chassis
          verdict: *bmc-verdict
          last_seen: *bmc-last_seen
          last_seen_local: *bmc-last_seen_local
          fault_period: >-
            {{ with printf "rackwatch_scrapes:bmc_period{alert='BmcChassisFault', cluster=%q, member=%q, fault=%q}" $labels.cluster $labels.member $labels.fault | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}
          end_reason: "{{ with printf \"bmc:rackwatch_alert:ended{alert='BmcChassisFault', cluster=%q, member=%q, fault=%q}\" $labels.cluster $labels.member $labels.fault | query }}{{ sortByLabel \"end_reason\" . | first | label \"end_reason\" }}{{ end }}"

      # Fires when: Among servers of the same model, the number of different BMC firmware or BIOS versions exceeds 1.
      # Delay: 1d. Key: BmcFirmwareDiffers.for
      # Threshold: 1. Key: BmcFirmwareDiffers
      # Aggregated over the servers of one product, which should have equal versions of the BMC, and of the BIOS if
      # it is reported. Versions are compared per protocol, because IPMI and Redfish format the same version
      # differently: "2.78" and "iLO 5 v2.78".
      - alert: BmcFirmwareDiffers
        expr: >-
          max by (cluster, manufacturer, product) (count by (cluster, manufacturer, product, protocol) (count by (cluster, manufacturer, product, protocol, firmware) (rackwatch_scrapes:bmc_info{product!="", firmware!=""}))) > 1
          or count by (cluster, manufacturer, product, part) (count by (cluster, manufacturer, product, part, version) (rackwatch_scrapes:bmc_bios_of_product)) > 1
        for: 1d # an update of all servers takes some time
        keep_firing_for: 5m
        labels: { severity: info, component: hardware }
        annotations:
          summary: '{{ or $labels.part "BMC" }} of {{ $labels.product }}: {{ $value }} firmware versions'
          description: >-
            Servers of {{ $labels.manufacturer }} {{ $labels.product }} have had {{ $value }} different firmware versions for
            a day. bmc_info shows the versions of the BMCs, and bmc_firmware_info those of other parts. Update the older
            ones.
          runbook_url: /runbooks/BmcFirmwareDiffers.md
          dashboard_url: /d/rackwatch-hardware
          dashboard_panel: "86530" # Firmware
          verdict: *bmc-verdict
          last_seen: *bmc-last_seen
          last_seen_local: *bmc-last_seen_local

      # Fires when: A sensor of a running server has crossed a critical threshold.
      # Delay: 2m. Key: BmcSensorCritical.for
      # Covers threshold sensors, including those without a current reading, because a failed fan may have none.
      # States of power supplies, drives and memory have their own alerts: a BMC reports a failed power supply as
      # "critical", although the server has another one. The fans and voltages of a server that is switched off can
      # be "critical" as well, so such servers are excluded, and so are the sensors of a dead power supply.
      # Aggregated over the two critical states.
      - alert: BmcSensorCritical
        expr: >-
          max without (state) (rackwatch_scrapes:foreign_bmc_sensor_state{state=~"critical|nonrecoverable"}) == 1
          unless on (cluster, member, sensor, number) rackwatch_scrapes:foreign_bmc_state
          unless on (cluster, member, sensor, number) rackwatch_scrapes:foreign_bmc_sensor_unpowered_info
          unless on (cluster, member) rackwatch_scrapes:foreign_bmc_chassis_power_on == 0
          or on (cluster, member, sensor, number) bmc:rackwatch_alert:merged{alertname="BmcSensorCritical"}
        for: 2m # two readings; a single one may be noise on the bus
        keep_firing_for: 3m
        labels: { severity: critical, component: hardware }
        annotations:
          summary: "{{ $labels.sensor }} of {{ $labels.member }} is critical"
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='BmcSensorCritical', cluster=%q, member=%q, sensor=%q, number=%q})" $labels.cluster $labels.member $labels.sensor $labels.number | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            The BMC of {{ $labels.member }} reports {{ $labels.sensor }} as critical. A server that overheats switches itself
            off. ipmitool sensor get '{{ $labels.sensor }}' shows the reading and its thresholds.
          runbook_url: /runbooks/BmcSensorCritical.md
          dashboard_url: /d/rackwatch-hardware
          dashboard_panel: "97201" # Sensors beyond their limits
          verdict: *bmc-verdict
          last_seen: *bmc-last_seen
          last_seen_local: *bmc-last_seen_local
          fault_period: >-
            {{ with printf "rackwatch_scrapes:bmc_period{alert='BmcSensorCritical', cluster=%q, member=%q, sensor=%q, number=%q}" $labels.cluster $labels.member $labels.sensor $labels.number | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}
          end_reason: "{{ with printf \"bmc:rackwatch_alert:ended{alert='BmcSensorCritical', cluster=%q, member=%q, sensor=%q, number=%q}\" $labels.cluster $labels.member $labels.sensor $labels.number | query }}{{ sortByLabel \"end_reason\" . | first | label \"end_reason\" }}{{ end }}"

      # Fires when: A sensor of a server is beyond its warning threshold.
      # Delay: 15m. Key: BmcSensorWarning.for
      - alert: BmcSensorWarning
        expr: >-
          max without (state) (rackwatch_scrapes:foreign_bmc_sensor_state{state="noncritical"}) == 1
          unless on (cluster, member, sensor, number) rackwatch_scrapes:foreign_bmc_state
          unless on (cluster, member, sensor, number) rackwatch_scrapes:foreign_bmc_sensor_unpowered_info
          unless on (cluster, member) rackwatch_scrapes:foreign_bmc_chassis_power_on == 0
          or on (cluster, member, sensor, number) bmc:rackwatch_alert:merged{alertname="BmcSensorWarning"}
        for: 15m # fans pass this range when they change their speed
        keep_firing_for: 3m
        labels: { severity: warning, component: hardware }
        annotations:
          summary: "{{ $labels.sensor }} of {{ $labels.member }} is out of its range"
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='BmcSensorWarning', cluster=%q, member=%q, sensor=%q, number=%q})" $labels.cluster $labels.member $labels.sensor $labels.number | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            {{ $labels.sensor }} of {{ $labels.member }} has exceeded its first threshold for 15 minutes. ipmitool sensor get
            '{{ $labels.sensor }}' shows the reading and its thresholds. Compare it with its earlier readings.
          runbook_url: /runbooks/BmcSensorWarning.md
          dashboard_url: /d/rackwatch-hardware
          dashboard_panel: "97201" # Sensors beyond their limits
          verdict: *bmc-verdict
          last_seen: *bmc-last_seen
          last_seen_local: *bmc-last_seen_local
          fault_period: >-
            {{ with printf "rackwatch_scrapes:bmc_period{alert='BmcSensorWarning', cluster=%q, member=%q, sensor=%q, number=%q}" $labels.cluster $labels.member $labels.sensor $labels.number | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}
          end_reason: "{{ with printf \"bmc:rackwatch_alert:ended{alert='BmcSensorWarning', cluster=%q, member=%q, sensor=%q, number=%q}\" $labels.cluster $labels.member $labels.sensor $labels.number | query }}{{ sortByLabel \"end_reason\" . | first | label \"end_reason\" }}{{ end }}"

      # Fires when: A discrete sensor reports a fault, such as an uncorrectable memory error, an internal processor
      #   error, lost redundancy or an open chassis.
      # Delay: 2m. Key: BmcSensorFault.for
      # States of discrete sensors, except those of power supplies and drives, which have their own alerts. Power
      # units and cables share states such as failure_detected with power supplies, processors and drives. For these
      # states, the rule excludes sensors that report presence. A reset is only a fault on a watchdog.
      - alert: BmcSensorFault
        expr: >-
          rackwatch_scrapes:foreign_bmc_state{state=~"ierr|thermal_trip|frb1_bist_failure|frb2_hang_in_post|frb3_startup_failure|smbios_uncorrectable_error|uncorrectable_machine_check|uncorrectable_ecc|parity|scrub_failed|correctable_ecc_limit_reached|critical_overtemperature|redundancy_lost|insufficient_resources|pci_perr|pci_serr|bus_uncorrectable_error|bus_fatal_error|fatal_nmi|front_panel_nmi|software_nmi|io_channel_check_nmi|bus_timeout|eisa_fail_safe_timeout|undetermined_hardware_failure|fault_status|critical_stop_during_os_load|run_time_critical_stop|ac_lost|soft_power_control_failure|general_chassis_intrusion|drive_bay_intrusion|io_card_area_intrusion|processor_area_intrusion|fan_area_intrusion|critical_from_less_severe|critical_from_nonrecoverable|nonrecoverable_from_less_severe|nonrecoverable|battery_failed|battery_low|limit_exceeded|sensor_failure|fru_failure|controller_offline|controller_unavailable|post_error|post_hang|predictive_failure_asserted|performance_lags|degraded|install_error|noncritical_from_.+|redundancy_degraded|nonredundant_from_.+|degraded_from_.+|unauthorized_dock|bus_correctable_error|bus_degraded|timer_expired|power_down|agent_not_responding|sensor_access_degraded|controller_access_degraded"} == 1
          or rackwatch_scrapes:foreign_bmc_state{state=~"failure_detected|configuration_error|predictive_failure|input_(lost|out_of_range).*"} == 1
          unless on (cluster, member, sensor, number) rackwatch_scrapes:foreign_bmc_state{state=~"presence_detected|drive_presence"}
          or rackwatch_scrapes:foreign_bmc_state{state=~"hard_reset|power_cycle"} == 1
          and on (cluster, member, sensor, number) rackwatch_scrapes:foreign_bmc_sensor_state{state="noncritical"} == 1
          or on (cluster, member, sensor, number) bmc:rackwatch_alert:merged{alertname="BmcSensorFault"}
        for: 2m # two readings of the BMC
        keep_firing_for: 3m
        labels: { severity: warning, component: hardware }
        annotations:
          summary: "{{ $labels.sensor }} of {{ $labels.member }} reports {{ $labels.state }}"
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='BmcSensorFault', cluster=%q, member=%q, sensor=%q, number=%q})" $labels.cluster $labels.member $labels.sensor $labels.number | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            {{ $labels.sensor }} of {{ $labels.member }} has been in the state {{ $labels.state }} for two minutes. ipmitool sel
            elist shows the time of the change, and other events at that time.
          runbook_url: /runbooks/BmcSensorFault.md
          dashboard_url: /d/rackwatch-server
          dashboard_panel: "53656" # States of discrete sensors
          verdict: *bmc-verdict
          last_seen: *bmc-last_seen
          last_seen_local: *bmc-last_seen_local
          fault_period: >-
            {{ with printf "rackwatch_scrapes:bmc_period{alert='BmcSensorFault', cluster=%q, member=%q, sensor=%q, number=%q}" $labels.cluster $labels.member $labels.sensor $labels.number | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}
          end_reason: "{{ with printf \"bmc:rackwatch_alert:ended{alert='BmcSensorFault', cluster=%q, member=%q, sensor=%q, number=%q}\" $labels.cluster $labels.member $labels.sensor $labels.number | query }}{{ sortByLabel \"end_reason\" . | first | label \"end_reason\" }}{{ end }}"

      # Fires when: A critical entry was added to an event log of a BMC within the last hour.
      # Delay: 1m. Key: BmcLogCritical.for
      # A loss of power may be a part of a maintenance.
      # The last term is for entries of unknown age. It avoids increase(), which in
      # VictoriaMetrics counts the first sample of a series, and thus old events. After a reset of the counter, all its
      # events are new. Aggregated over the logs of one BMC, because many write the same event to two logs.
      - alert: BmcLogCritical
        expr: >-
          sum by (cluster, member) (rackwatch_scrapes:foreign_bmc_log_recent_faults{kind!~"memory|power_loss"}
          or rackwatch_scrapes:foreign_bmc_log_recent_faults{kind="power_loss"} unless on (cluster, member) max_over_time(rackwatch_member_maintenance[1h]) == 1) > 0
          or max by (cluster, member) (rackwatch_scrapes:foreign_bmc_log_entries{severity="critical"} - max without (instance, replica, job) (min_over_time(bmc_log_entries{severity="critical"}[1h]))
          or last_over_time(bmc_sel_events_total{kind=~"processor|critical_interrupt"}[1h]) - min_over_time(bmc_sel_events_total{kind=~"processor|critical_interrupt"}[1h]) * (resets(bmc_sel_events_total{kind=~"processor|critical_interrupt"}[1h]) == bool 0)
          and on (cluster, member) rackwatch_scrapes:foreign_bmc_sel_events) > 0 unless on (cluster, member) rackwatch_scrapes:foreign_bmc_log_recent_faults
          or on (cluster, member) bmc:rackwatch_alert:merged{alertname="BmcLogCritical"}
        for: 1m # the range of the query already delays the alert
        keep_firing_for: 3m
        labels: { severity: warning, component: hardware }
        annotations:
          summary: The BMC of {{ $labels.member }} logged a critical event
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='BmcLogCritical', cluster=%q, member=%q})" $labels.cluster $labels.member | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            An event log of {{ $labels.member }} has {{ $value | printf "%.0f" }} new critical entries within an hour. The
            BMC's web page, or ipmitool sel elist, shows their text.
          runbook_url: /runbooks/BmcLogCritical.md
          dashboard_url: /d/rackwatch-hardware
          dashboard_panel: "64913" # Event log entries
          verdict: *bmc-verdict
          last_seen: *bmc-last_seen
          last_seen_local: *bmc-last_seen_local
          fault_period: >-
            {{ with printf "rackwatch_scrapes:bmc_period{alert='BmcLogCritical', cluster=%q, member=%q}" $labels.cluster $labels.member | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}
          end_reason: "{{ with printf \"bmc:rackwatch_alert:ended{alert='BmcLogCritical', cluster=%q, member=%q}\" $labels.cluster $labels.member | query }}{{ sortByLabel \"end_reason\" . | first | label \"end_reason\" }}{{ end }}"

      # Fires when: The BMC of a server has logged memory errors within the last hour.
      # Delay: 2m. Key: BmcMemoryErrors.for
      # The second term is for entries of unknown age.
      # Avoids increase(), like BmcLogCritical. All events of the counter are new if it was reset, or if it appeared
      # with the first error and therefore has fewer samples than the counters of other kinds. Aggregated over the
      # kinds, to compare with the oldest series.
      - alert: BmcMemoryErrors
        expr: >-
          max without (kind) (rackwatch_scrapes:foreign_bmc_log_recent_faults{kind="memory"}) > 0
          or max without (instance, replica, job, kind) (last_over_time(bmc_sel_events_total{kind="memory"}[1h])
          and ignoring (kind) (resets(bmc_sel_events_total{kind="memory"}[1h]) > 0 or count_over_time(bmc_sel_events_total{kind="memory"}[1h]) < ignoring (kind) max without (kind) (count_over_time(bmc_sel_events_total[1h])))
          or last_over_time(bmc_sel_events_total{kind="memory"}[1h]) - min_over_time(bmc_sel_events_total{kind="memory"}[1h])) > 0
          and on (cluster, member) rackwatch_scrapes:foreign_bmc_sel_events unless on (cluster, member) rackwatch_scrapes:foreign_bmc_log_recent_faults
          or on (cluster, member) bmc:rackwatch_alert:merged{alertname="BmcMemoryErrors"}
        for: 2m # the range of the query already delays the alert
        keep_firing_for: 3m
        labels: { severity: warning, component: hardware }
        annotations:
          summary: "{{ $labels.member }} logged memory errors"
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='BmcMemoryErrors', cluster=%q, member=%q})" $labels.cluster $labels.member | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            The event log of {{ $labels.member }} has {{ $value | printf "%.0f" }} new memory events within an hour. Corrected
            errors are often followed by uncorrected ones. ipmitool sel elist names the module. Replace it in the next
            maintenance.
          runbook_url: /runbooks/BmcMemoryErrors.md
          dashboard_url: /d/rackwatch-hardware
          dashboard_panel: "45680" # New entries by kind
          verdict: *bmc-verdict
          last_seen: *bmc-last_seen
          last_seen_local: *bmc-last_seen_local
          fault_period: >-
            {{ with printf "rackwatch_scrapes:bmc_period{alert='BmcMemoryErrors', cluster=%q, member=%q}" $labels.cluster $labels.member | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}
          end_reason: "{{ with printf \"bmc:rackwatch_alert:ended{alert='BmcMemoryErrors', cluster=%q, member=%q}\" $labels.cluster $labels.member | query }}{{ sortByLabel \"end_reason\" . | first | label \"end_reason\" }}{{ end }}"

      # Fires when: The event log of a BMC has less than 1024 bytes free.
      # Delay: 1h. Key: BmcEventLogNearlyFull.for
      # Threshold: 1024. Key: BmcEventLogNearlyFull
      # 1 KiB is sufficient for 64 events of 16 bytes. Most boards record no new events when the log is full.
      # A ring replaces its oldest entries instead.
      - alert: BmcEventLogNearlyFull
        expr: rackwatch_scrapes:bmc_sel_free_bytes < 1024 unless on (cluster, member) rackwatch_scrapes:bmc_sel_overwrites == 1
        for: 1h # it is not urgent
        keep_firing_for: 5m
        labels: { severity: info, component: hardware }
        annotations:
          summary: The event log of {{ $labels.member }} is nearly full
          description: >-
            The event log of {{ $labels.member }} has {{ $value | humanize1024 }}B left. Save it with ipmitool sel save FILE,
            then clear it with ipmitool sel clear.
          runbook_url: /runbooks/BmcEventLogNearlyFull.md
          dashboard_url: /d/rackwatch-hardware
          dashboard_panel: "26147" # Free space in the event log
          verdict: *bmc-verdict
          last_seen: *bmc-last_seen
          last_seen_local: *bmc-last_seen_local
