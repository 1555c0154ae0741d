groups:
  - name: switch
    rules:
      - record: switch:rackwatch_alert:held
        expr: label_replace(rackwatch_alert{rule_file="switch"} unless (rackwatch_alert{alert="SwitchDown"} and on (cluster, instance) instance:rackwatch_answers:cut_off), "alertname", "$1", "alert", "(.*)") or (switch:rackwatch_alert:held and on (cluster, job, instance) last_over_time(rackwatch_replica_rank[5m]) or switch:rackwatch_alert:held and on (cluster, alertname, ciscoEnvMonFanStatusDescr, ciscoEnvMonSupplyStatusDescr, ciscoEnvMonTemperatureStatusDescr, ifName, part, switch, thing) ALERTS{alertstate="firing"}) and on (cluster, job, instance) up unless on (cluster, job, instance) rackwatch_replica_rank > 0 unless on (cluster, sources) rackwatch_replica_rank > 0
      - record: switch:rackwatch_alert:ended
        expr: max without (instance, replica, job) (label_replace(rackwatch_alert_ended_info{rule_file="switch"}, "alertname", "$1", "alert", "(.*)")) and on (cluster, alertname, ciscoEnvMonFanStatusDescr, ciscoEnvMonSupplyStatusDescr, ciscoEnvMonTemperatureStatusDescr, ifName, part, switch, thing) ALERTS{alertstate="firing"} unless on (cluster, alertname, ciscoEnvMonFanStatusDescr, ciscoEnvMonSupplyStatusDescr, ciscoEnvMonTemperatureStatusDescr, ifName, part, switch, thing) switch:rackwatch_alert:held
      - record: switch:rackwatch_alert:closing
        expr: (switch:rackwatch_alert:ended unless switch:rackwatch_alert:closing) or 0 * switch:rackwatch_alert:ended
      - record: switch:rackwatch_alert:merged
        expr: label_replace(max without (instance, replica, job, alert, rule_file, sources, explained_by, away) (switch:rackwatch_alert:held) and on (cluster, alertname, ciscoEnvMonFanStatusDescr, ciscoEnvMonSupplyStatusDescr, ciscoEnvMonTemperatureStatusDescr, ifName, part, switch, thing) ( switch:rackwatch_alert:held{explained_by="maintenance"} or switch:rackwatch_alert:held{explained_by="cause"} unless on (cluster, instance) instance:rackwatch_answers:cut_off or switch:rackwatch_alert:held{explained_by!=""} and on (cluster, job, instance) (instance:rackwatch_replica_rank:speaker or rackwatch_outage_info and on (cluster, outage) ALERTS{alertname="Outage"}) or switch:rackwatch_alert:held and on (cluster, away) member:rackwatch_alert:away ) unless on (cluster, alertname, ciscoEnvMonFanStatusDescr, ciscoEnvMonSupplyStatusDescr, ciscoEnvMonTemperatureStatusDescr, ifName, part, switch, thing) ALERTS{alertstate="firing", explained=""}, "explained", "true", "", "") or ignoring (explained) max without (instance, replica, job, alert, rule_file, sources, explained_by, away) (switch:rackwatch_alert:held) or last_over_time(switch:rackwatch_alert:merged[2m30s]) and on (cluster, alertname, ciscoEnvMonFanStatusDescr, ciscoEnvMonSupplyStatusDescr, ciscoEnvMonTemperatureStatusDescr, ifName, part, switch, thing) switch:rackwatch_alert:closing == 1 and on (cluster, alertname, ciscoEnvMonFanStatusDescr, ciscoEnvMonSupplyStatusDescr, ciscoEnvMonTemperatureStatusDescr, ifName, part, switch, thing, explained) ALERTS{alertstate="firing"}
      - record: switch:rackwatch_utc_offset_seconds:last
        expr: topk by (cluster) (1, max by (cluster, utc_offset) (rackwatch_utc_offset_seconds)) or on (cluster) switch:rackwatch_utc_offset_seconds:last and on (cluster) up
      - record: rackwatch_scrapes:switch_period
        expr: max without (instance, replica, job) ((rackwatch_alert_last_seen_timestamp_seconds{rule_file="switch"} + clamp_max(idelta(rackwatch_alert_last_seen_timestamp_seconds{rule_file="switch"}[5m]), 120) or rackwatch_alert_last_seen_timestamp_seconds{rule_file="switch"}) + on (cluster) group_left (utc_offset) switch:rackwatch_utc_offset_seconds:last) or on (cluster, alert) rackwatch_scrapes:switch_period and on (cluster, alert) (switch:rackwatch_alert:held or switch:rackwatch_alert:ended)
      - record: switch:rackwatch_scrapes:lost
        expr: group by (cluster) (last_over_time({__name__=~"rackwatch_build_info|rackwatch_target_up"}[5m])) unless on (cluster) {__name__=~"rackwatch_build_info|rackwatch_target_up"}
      - record: switch:rackwatch_scrapes:down
        expr: max by (cluster) (up{exporter="rackwatch"} or up{job="rackwatch"} or up and on (cluster, job, instance) instance:rackwatch_scrapes:success_ratio2m) == 0 unless on (cluster) (last_over_time(rackwatch_build_info[6m]) or last_over_time(switch:rackwatch_scrapes:down[2m30s]))
      - record: rackwatch_scrapes:dot3StatsFCSErrors_rate15m
        expr: max without (instance, replica, job) (rate(dot3StatsFCSErrors[15m]) and dot3StatsFCSErrors) or rackwatch_scrapes:dot3StatsFCSErrors_rate15m and on (cluster) switch:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:dot3StatsFCSErrors_rate15m[5m]) and on (cluster) switch:rackwatch_scrapes:down
      - record: rackwatch_scrapes:switch_accepted
        expr: max without (instance, replica, job) (rackwatch_alert_accepted_info) or rackwatch_scrapes:switch_accepted and on (cluster) switch:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:switch_accepted[5m]) and on (cluster) switch:rackwatch_scrapes:down
      - record: rackwatch_scrapes:ifOutDiscards_rate15m
        expr: max without (instance, replica, job) (rate(ifOutDiscards[15m]) and ifOutDiscards) or rackwatch_scrapes:ifOutDiscards_rate15m and on (cluster) switch:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:ifOutDiscards_rate15m[5m]) and on (cluster) switch:rackwatch_scrapes:down
      - record: rackwatch_scrapes:switch_neighbor_info
        expr: max without (instance, replica, job) (switch_neighbor_info) or rackwatch_scrapes:switch_neighbor_info and on (cluster) switch:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:switch_neighbor_info[5m]) and on (cluster) switch:rackwatch_scrapes:down
      - record: switch:rackwatch_alert_explained_info:speaker
        expr: (rackwatch_alert_explained_info{rule_file="switch"} or switch:rackwatch_alert_explained_info:speaker unless on (cluster, job, instance) rackwatch_replica_rank > 0) and on (cluster, job, instance) instance:rackwatch_replica_rank:speaker
      - alert: SwitchDown
        expr: switch:rackwatch_alert:merged{alertname="SwitchDown"}
        for: 2m
        keep_firing_for: 3m
        labels:
          severity: critical
          component: switch
      - alert: SwitchSupplyFailed
        expr: switch:rackwatch_alert:merged{alertname="SwitchSupplyFailed"}
        for: 2m
        keep_firing_for: 3m
        labels:
          severity: warning
          component: switch
      - alert: SwitchFanFailed
        expr: switch:rackwatch_alert:merged{alertname="SwitchFanFailed"}
        for: 2m
        keep_firing_for: 3m
        labels:
          severity: warning
          component: switch
      - alert: SwitchTooWarm
        expr: switch:rackwatch_alert:merged{alertname="SwitchTooWarm"}
        for: 5m
        keep_firing_for: 3m
        labels:
          severity: warning
          component: switch
      - alert: SwitchStackRingOpen
        expr: switch:rackwatch_alert:merged{alertname="SwitchStackRingOpen"}
        for: 5m
        keep_firing_for: 3m
        labels:
          severity: warning
          component: switch
      - alert: SwitchPortDown
        expr: switch:rackwatch_alert:merged{alertname="SwitchPortDown"}
        for: 2m
        keep_firing_for: 3m
        labels:
          severity: warning
          component: switch
      - alert: SwitchHalfDuplex
        expr: switch:rackwatch_alert:merged{alertname="SwitchHalfDuplex"}
        for: 15m
        keep_firing_for: 3m
        labels:
          severity: warning
          component: switch
      - alert: SwitchPortErrDisabled
        expr: switch:rackwatch_alert:merged{alertname="SwitchPortErrDisabled"}
        for: 2m
        keep_firing_for: 3m
        labels:
          severity: warning
          component: switch
      - alert: SwitchLagLegMissing
        expr: switch:rackwatch_alert:merged{alertname="SwitchLagLegMissing"}
        for: 15m
        keep_firing_for: 3m
        labels:
          severity: warning
          component: switch
          maintenance: expected
      - alert: SwitchFcsErrors
        expr: ((rackwatch_scrapes:dot3StatsFCSErrors_rate15m > 1 / 60) unless on (cluster, switch, ifName) rackwatch_scrapes:switch_accepted{alert="SwitchFcsErrors"}) * on (cluster, switch, ifName) group_left (explained) topk by (cluster, switch, ifName) (1, switch:rackwatch_alert_explained_info:speaker{alert="SwitchFcsErrors"}) unless on (cluster, switch, ifName) ALERTS{alertname="SwitchFcsErrors", alertstate="firing", explained=""} or ignoring (explained) ((rackwatch_scrapes:dot3StatsFCSErrors_rate15m > 1 / 60) unless on (cluster, switch, ifName) rackwatch_scrapes:switch_accepted{alert="SwitchFcsErrors"})
        for: 15m
        keep_firing_for: 5m
        labels:
          severity: warning
          component: switch
      - alert: SwitchDiscards
        expr: rackwatch_scrapes:ifOutDiscards_rate15m > 10
        for: 15m
        keep_firing_for: 5m
        labels:
          severity: warning
          component: switch
      - alert: SwitchCableWrong
        expr: switch:rackwatch_alert:merged{alertname="SwitchCableWrong"}
        for: 5m
        keep_firing_for: 3m
        labels:
          severity: warning
          component: switch
      - alert: SwitchNeighborChanged
        expr: max without (instance, replica, job) (last_over_time(switch_neighbor_info[1h])) unless on (cluster, switch, ifName, protocol, neighbor, neighbor_port) rackwatch_scrapes:switch_neighbor_info and on (cluster, switch, ifName, protocol) rackwatch_scrapes:switch_neighbor_info
        for: 5m
        keep_firing_for: 5m
        labels:
          severity: info
          component: switch
      - alert: SwitchLightOutOfRange
        expr: switch:rackwatch_alert:merged{alertname="SwitchLightOutOfRange"}
        for: 15m
        keep_firing_for: 3m
        labels:
          severity: warning
          component: switch
          absent: "{{ $labels.member }}"
          scope: member
      - alert: SwitchTransceiverFailing
        expr: switch:rackwatch_alert:merged{alertname="SwitchTransceiverFailing"}
        for: 15m
        keep_firing_for: 3m
        labels:
          severity: warning
          component: switch
          absent: "{{ $labels.member }}"
          scope: member
  - name: switch-traffic
    rules:
      - record: role:switch_receive_bytes:rate8m
        expr: sum by (cluster, role) (max by (cluster, switch, ifName) (rate(ifHCInOctets[8m15s])) * on (cluster, switch, ifName) group_left (role) max by (cluster, switch, ifName, role) (switch_port_info))
      - record: role:switch_transmit_bytes:rate8m
        expr: sum by (cluster, role) (max by (cluster, switch, ifName) (rate(ifHCOutOctets[8m15s])) * on (cluster, switch, ifName) group_left (role) max by (cluster, switch, ifName, role) (switch_port_info))
