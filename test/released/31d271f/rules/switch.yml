groups:
  - name: switch
    rules:
      - record: switch:rackwatch_scrapes:lost
        expr: group by (cluster) (last_over_time({__name__=~"rackwatch_(build_info|target_up)"}[5m])) unless on (cluster) {__name__=~"rackwatch_(build_info|target_up)"}
      - record: switch:rackwatch_scrapes:down
        expr: max by (cluster) (up{exporter="rackwatch"} or up{job="rackwatch"} or up and on (cluster, job, instance) last_over_time(rackwatch_build_info[1d])) == 0 unless on (cluster) (last_over_time(rackwatch_build_info[6m]) or last_over_time(switch:rackwatch_scrapes:down[4m]))
      - record: rackwatch_scrapes:switch_up
        expr: max without (instance, replica, job) (switch_up) or rackwatch_scrapes:switch_up and on (cluster) switch:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:switch_up[5m]) and on (cluster) switch:rackwatch_scrapes:down
      - record: rackwatch_scrapes:switch_accepted
        expr: max without (instance, replica, job) (rackwatch_alert_accepted_info) or rackwatch_scrapes:switch_accepted and on (cluster) switch:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:switch_accepted[5m]) and on (cluster) switch:rackwatch_scrapes:down
      - record: switch:rackwatch_utc_offset_seconds:last
        expr: topk by (cluster) (1, max by (cluster, utc_offset) (rackwatch_utc_offset_seconds)) or on (cluster) switch:rackwatch_utc_offset_seconds:last and on (cluster) up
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
      - alert: SwitchDown
        expr: (rackwatch_scrapes:switch_up == 0) unless on (cluster, switch) rackwatch_scrapes:switch_accepted{alert="SwitchDown"}
        for: 2m
        keep_firing_for: 5m
        labels:
          severity: critical
          component: switch
      - alert: SwitchSupplyFailed
        expr: (rackwatch_scrapes:ciscoEnvMonSupplyState > 1 != 5 or rackwatch_scrapes:switch_part_healthy{kind="supply"} == 0 unless on (cluster, switch) rackwatch_scrapes:ciscoEnvMonSupplyState > 1 != 5) unless on (cluster, switch, part, ciscoEnvMonSupplyStatusDescr) rackwatch_scrapes:switch_accepted{alert="SwitchSupplyFailed"}
        for: 2m
        keep_firing_for: 5m
        labels:
          severity: warning
          component: switch
      - alert: SwitchFanFailed
        expr: (rackwatch_scrapes:ciscoEnvMonFanState > 1 != 5 or rackwatch_scrapes:switch_part_healthy{kind="fan"} == 0 unless on (cluster, switch) rackwatch_scrapes:ciscoEnvMonFanState > 1 != 5) unless on (cluster, switch, part, ciscoEnvMonFanStatusDescr) rackwatch_scrapes:switch_accepted{alert="SwitchFanFailed"}
        for: 2m
        keep_firing_for: 5m
        labels:
          severity: warning
          component: switch
      - alert: SwitchTooWarm
        expr: (rackwatch_scrapes:ciscoEnvMonTemperatureState > 1 != 5 or rackwatch_scrapes:switch_part_healthy{kind="temperature"} == 0 unless on (cluster, switch) rackwatch_scrapes:ciscoEnvMonTemperatureState > 1 != 5) unless on (cluster, switch, part, ciscoEnvMonTemperatureStatusDescr) rackwatch_scrapes:switch_accepted{alert="SwitchTooWarm"}
        for: 5m
        keep_firing_for: 5m
        labels:
          severity: warning
          component: switch
      - alert: SwitchStackRingOpen
        expr: (rackwatch_scrapes:cswRingRedundant == 2) unless on (cluster, switch) rackwatch_scrapes:switch_accepted{alert="SwitchStackRingOpen"}
        for: 5m
        keep_firing_for: 5m
        labels:
          severity: warning
          component: switch
      - alert: SwitchPortDown
        expr: ((rackwatch_scrapes:ifOperStatus != 1 and on (cluster, switch, ifName) rackwatch_scrapes:ifAdminStatus == 1 and on (cluster, switch, ifName) min_over_time(ifOperStatus[7d]) == 1) * on (cluster, switch, ifName) group_left (role) rackwatch_scrapes:switch_port_info) unless on (cluster, switch, ifName) rackwatch_scrapes:switch_accepted{alert="SwitchPortDown"}
        for: 2m
        keep_firing_for: 5m
        labels:
          severity: warning
          component: switch
      - alert: SwitchHalfDuplex
        expr: (rackwatch_scrapes:dot3StatsDuplexStatus == 2 and on (cluster, switch, ifName) rackwatch_scrapes:ifOperStatus == 1) unless on (cluster, switch, ifName) rackwatch_scrapes:switch_accepted{alert="SwitchHalfDuplex"}
        for: 15m
        keep_firing_for: 5m
        labels:
          severity: warning
          component: switch
      - alert: SwitchPortErrDisabled
        expr: (rackwatch_scrapes:cErrDisableIfStatusCause > 0) unless on (cluster, switch, ifName) rackwatch_scrapes:switch_accepted{alert="SwitchPortErrDisabled"}
        for: 2m
        keep_firing_for: 5m
        labels:
          severity: warning
          component: switch
      - alert: SwitchLagLegMissing
        expr: (((rackwatch_scrapes:switch_lag_member_in_sync == 0) * on (cluster, switch, ifName) group_left (absent) rackwatch_scrapes:switch_absent or ignoring (absent) rackwatch_scrapes:switch_lag_member_in_sync == 0) and on (cluster, switch, ifName) rackwatch_scrapes:ifOperStatus == 1) unless on (cluster, switch, ifName) rackwatch_scrapes:switch_accepted{alert="SwitchLagLegMissing"}
        for: 15m
        keep_firing_for: 5m
        labels:
          severity: warning
          component: switch
          maintenance: expected
      - alert: SwitchFcsErrors
        expr: rackwatch_scrapes:dot3StatsFCSErrors_rate15m > 1 / 60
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
        expr: (rackwatch_scrapes:cable_fault == 1) unless on (cluster, switch, ifName) rackwatch_scrapes:switch_accepted{alert="SwitchCableWrong"}
        for: 5m
        keep_firing_for: 5m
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
        expr: rackwatch_scrapes:switch_finding{check="SwitchLightOutOfRange"} == 1
        for: 15m
        keep_firing_for: 5m
        labels:
          severity: warning
          component: switch
          absent: "{{ $labels.member }}"
          scope: member
      - alert: SwitchTransceiverFailing
        expr: rackwatch_scrapes:switch_finding{check="SwitchTransceiverFailing"} == 1
        for: 15m
        keep_firing_for: 5m
        labels:
          severity: warning
          component: switch
          absent: "{{ $labels.member }}"
          scope: member
