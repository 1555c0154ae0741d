groups:
  - name: dns
    rules:
      - record: dns:rackwatch_scrapes:lost
        expr: group by (cluster) (last_over_time({__name__=~"rackwatch_(build_info|target_up)"}[5m])) unless on (cluster) {__name__=~"rackwatch_(build_info|target_up)"}
      - record: dns:rackwatch_scrapes:down
        expr: max by (cluster) (up{exporter="rackwatch"} or up{job="rackwatch"} or up and on (cluster, job, instance) last_over_time(rackwatch_build_info[1d])) == 0 unless on (cluster) (last_over_time(rackwatch_build_info[6m]) or last_over_time(dns:rackwatch_scrapes:down[4m]))
      - record: rackwatch_scrapes:dns_up
        expr: max without (instance, replica, job) (dns_up) or rackwatch_scrapes:dns_up and on (cluster) dns:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:dns_up[5m]) and on (cluster) dns:rackwatch_scrapes:down
      - record: rackwatch_scrapes:dns_finding
        expr: max without (instance, replica, job) (max without (part, state) (rackwatch_finding{state!~"unknown|accepted"})) or rackwatch_scrapes:dns_finding and on (cluster) dns:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:dns_finding[5m]) and on (cluster) dns:rackwatch_scrapes:down
      - record: rackwatch_scrapes:dns_service_down
        expr: max by (cluster, role, name) (rackwatch_scrapes:dns_up{role="anycast"}) == 0 or max by (cluster, role) (rackwatch_scrapes:dns_up{role!="anycast"}) == 0 or max by (cluster, role) (label_replace(rackwatch_scrapes:dns_finding{check="DnsServiceDown", thing=~"dns[.](authoritative|resolver)[.].+"}, "role", "$1", "thing", "dns[.]([a-z]+)[.].+")) - 1
      - record: dns:rackwatch_scrapes:slow
        expr: min by (cluster) (count_over_time(up[5m30s]) and up offset 5m and on (cluster, job, instance) {__name__=~"rackwatch_(build_info|target_up)"}) < 5
      - record: rackwatch_scrapes:dns_outage_effect
        expr: max without (instance, replica, job) (rackwatch_finding_cause_info{cause_check="ClusterSilent"}) or rackwatch_scrapes:dns_outage_effect and on (cluster) dns:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:dns_outage_effect[5m]) and on (cluster) dns:rackwatch_scrapes:down
      - record: rackwatch_scrapes:dns_accepted
        expr: max without (instance, replica, job) (rackwatch_alert_accepted_info) or rackwatch_scrapes:dns_accepted and on (cluster) dns:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:dns_accepted[5m]) and on (cluster) dns:rackwatch_scrapes:down
      - record: dns:rackwatch_utc_offset_seconds:last
        expr: topk by (cluster) (1, max by (cluster, utc_offset) (rackwatch_utc_offset_seconds)) or on (cluster) dns:rackwatch_utc_offset_seconds:last and on (cluster) up
      - record: rackwatch_scrapes:dns_period
        expr: max without (instance, replica, job) ((rackwatch_alert_last_seen_timestamp_seconds{rule_file="dns"} + clamp_max(idelta(rackwatch_alert_last_seen_timestamp_seconds{rule_file="dns"}[5m]), 120) or rackwatch_alert_last_seen_timestamp_seconds{rule_file="dns"}) + on (cluster) group_left (utc_offset) dns:rackwatch_utc_offset_seconds:last) or rackwatch_scrapes:dns_period and on (cluster) dns:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:dns_period[5m]) and on (cluster) dns:rackwatch_scrapes:down
      - record: rackwatch_scrapes:dns_anycast_server_known_min10m
        expr: max without (instance, replica, job) (min_over_time(dns_anycast_server_known[10m])) or rackwatch_scrapes:dns_anycast_server_known_min10m and on (cluster) dns:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:dns_anycast_server_known_min10m[5m]) and on (cluster) dns:rackwatch_scrapes:down
      - record: rackwatch_scrapes:dns_answer_correct
        expr: max without (instance, replica, job) (dns_answer_correct) or rackwatch_scrapes:dns_answer_correct and on (cluster) dns:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:dns_answer_correct[5m]) and on (cluster) dns:rackwatch_scrapes:down
      - record: rackwatch_scrapes:dns_zone_serial_lag
        expr: max without (instance, replica, job) (dns_zone_serial_lag) or rackwatch_scrapes:dns_zone_serial_lag and on (cluster) dns:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:dns_zone_serial_lag[5m]) and on (cluster) dns:rackwatch_scrapes:down
      - alert: DnsServiceDown
        expr: (rackwatch_scrapes:dns_service_down unless on (cluster) dns:rackwatch_scrapes:slow or rackwatch_scrapes:dns_service_down and rackwatch_scrapes:dns_service_down offset 1m) unless on (cluster) rackwatch_scrapes:dns_outage_effect{check="DnsServiceDown"} unless on (cluster, role, name) rackwatch_scrapes:dns_accepted{alert="DnsServiceDown"}
        for: 1m
        keep_firing_for: 7m
        labels:
          severity: critical
          component: services
      - alert: DnsOriginDown
        expr: (rackwatch_scrapes:dns_up{role!="anycast"} == 0) unless on (cluster, role, project, name) rackwatch_scrapes:dns_accepted{alert="DnsOriginDown"}
        for: 2m
        keep_firing_for: 7m
        labels:
          severity: warning
          component: services
          absent: "{{ $labels.member }}"
          scope: member
      - alert: DnsOriginMismatch
        expr: (rackwatch_scrapes:dns_anycast_server_known_min10m == 0) unless on (cluster, name) rackwatch_scrapes:dns_accepted{alert="DnsOriginMismatch"}
        for: 15m
        keep_firing_for: 5m
        labels:
          severity: warning
          component: services
      - alert: DnsTcpFailing
        expr: rackwatch_scrapes:dns_finding{check="DnsTcpFailing"} == 1
        for: 10m
        keep_firing_for: 5m
        labels:
          severity: warning
          component: services
          absent: "{{ $labels.member }}"
          scope: member
      - alert: DnsRecursionFailing
        expr: rackwatch_scrapes:dns_finding{check="DnsRecursionFailing"} == 1
        for: 5m
        keep_firing_for: 5m
        labels:
          severity: warning
          component: services
          absent: "{{ $labels.member }}"
          scope: member
      - alert: DnsAnswerWrong
        expr: (rackwatch_scrapes:dns_answer_correct{role!="anycast"} == 0 and on (cluster, project, name, role) rackwatch_scrapes:dns_up == 1) unless on (cluster, role, project, name) rackwatch_scrapes:dns_accepted{alert="DnsAnswerWrong"}
        for: 5m
        keep_firing_for: 5m
        labels:
          severity: warning
          component: services
      - alert: DnsSerialLag
        expr: (rackwatch_scrapes:dns_zone_serial_lag > 0 unless resets(rackwatch_scrapes:dns_zone_serial_lag[10m]) > 0) unless on (cluster, project, name, zone) rackwatch_scrapes:dns_accepted{alert="DnsSerialLag"}
        for: 15m
        keep_firing_for: 5m
        labels:
          severity: warning
          component: services
      - alert: DnsSerialWentBack
        expr: rackwatch_scrapes:dns_finding{check="DnsSerialWentBack"} == 1
        for: 15m
        keep_firing_for: 5m
        labels:
          severity: warning
          component: services
          absent: "{{ $labels.member }}"
          scope: member
      - alert: DnsSignatureExpiring
        expr: rackwatch_scrapes:dns_finding{check="DnsSignatureExpiring"} == 1
        for: 30m
        keep_firing_for: 5m
        labels:
          severity: warning
          component: services
          absent: "{{ $labels.member }}"
          scope: member
      - alert: DnsDelegationBroken
        expr: rackwatch_scrapes:dns_finding{check="DnsDelegationBroken"} == 1
        for: 10m
        keep_firing_for: 5m
        labels:
          severity: warning
          component: services
          absent: "{{ $labels.member }}"
          scope: member
