groups:
  - name: dns
    rules:
      - record: dns:rackwatch_alert:held
        expr: label_replace(rackwatch_alert{rule_file="dns"} unless (rackwatch_alert{alert=~"DnsServiceDown|DnsOriginDown"} and on (cluster, instance) instance:rackwatch_answers:cut_off), "alertname", "$1", "alert", "(.*)") or (dns:rackwatch_alert:held and on (cluster, job, instance) last_over_time(rackwatch_replica_rank[5m]) or dns:rackwatch_alert:held and on (cluster, alertname, name, project, role, thing, zone) ALERTS{alertstate="firing"}) and on (cluster, job, instance) up unless on (cluster, job, instance) rackwatch_replica_rank > 0 unless on (cluster, sources) rackwatch_replica_rank > 0
      - record: dns:rackwatch_alert:ended
        expr: max without (instance, replica, job) (label_replace(rackwatch_alert_ended_info{rule_file="dns"}, "alertname", "$1", "alert", "(.*)")) and on (cluster, alertname, name, project, role, thing, zone) ALERTS{alertstate="firing"} unless on (cluster, alertname, name, project, role, thing, zone) dns:rackwatch_alert:held
      - record: dns:rackwatch_alert:closing
        expr: (dns:rackwatch_alert:ended unless dns:rackwatch_alert:closing) or 0 * dns:rackwatch_alert:ended
      - record: dns:rackwatch_alert:merged
        expr: label_replace(max without (instance, replica, job, alert, rule_file, sources, explained_by, away) (dns:rackwatch_alert:held) and on (cluster, alertname, name, project, role, thing, zone) ( dns:rackwatch_alert:held{explained_by="maintenance"} or dns:rackwatch_alert:held{explained_by="cause"} unless on (cluster, instance) instance:rackwatch_answers:cut_off or dns:rackwatch_alert:held{explained_by!=""} and on (cluster, job, instance) (instance:rackwatch_replica_rank:speaker or rackwatch_outage_info and on (cluster, outage) ALERTS{alertname="Outage"}) or dns:rackwatch_alert:held and on (cluster, away) member:rackwatch_alert:away ) unless on (cluster, alertname, name, project, role, thing, zone) ALERTS{alertstate="firing", explained=""}, "explained", "true", "", "") or ignoring (explained) max without (instance, replica, job, alert, rule_file, sources, explained_by, away) (dns:rackwatch_alert:held) or last_over_time(dns:rackwatch_alert:merged[2m30s]) and on (cluster, alertname, name, project, role, thing, zone) dns:rackwatch_alert:closing == 1 and on (cluster, alertname, name, project, role, thing, zone, explained) ALERTS{alertstate="firing"}
      - record: dns:rackwatch_utc_offset_seconds:last
        expr: topk by (cluster) (1, max by (cluster, utc_offset) (rackwatch_utc_offset_seconds)) or on (cluster) dns:rackwatch_utc_offset_seconds:last and on (cluster) up
      - record: rackwatch_scrapes:dns_period
        expr: max without (instance, replica, job) ((rackwatch_alert_last_seen_timestamp_seconds{rule_file="dns"} + clamp_max(idelta(rackwatch_alert_last_seen_timestamp_seconds{rule_file="dns"}[5m]), 120) or rackwatch_alert_last_seen_timestamp_seconds{rule_file="dns"}) + on (cluster) group_left (utc_offset) dns:rackwatch_utc_offset_seconds:last) or on (cluster, alert) rackwatch_scrapes:dns_period and on (cluster, alert) (dns:rackwatch_alert:held or dns:rackwatch_alert:ended)
      - alert: DnsServiceDown
        expr: dns:rackwatch_alert:merged{alertname="DnsServiceDown"}
        for: 1m
        keep_firing_for: 3m
        labels:
          severity: critical
          component: services
      - alert: DnsOriginDown
        expr: dns:rackwatch_alert:merged{alertname="DnsOriginDown"}
        for: 2m
        keep_firing_for: 3m
        labels:
          severity: warning
          component: services
          absent: "{{ $labels.member }}"
          scope: member
      - alert: DnsOriginMismatch
        expr: dns:rackwatch_alert:merged{alertname="DnsOriginMismatch"}
        for: 15m
        keep_firing_for: 3m
        labels:
          severity: warning
          component: services
      - alert: DnsTcpFailing
        expr: dns:rackwatch_alert:merged{alertname="DnsTcpFailing"}
        for: 10m
        keep_firing_for: 3m
        labels:
          severity: warning
          component: services
          absent: "{{ $labels.member }}"
          scope: member
      - alert: DnsRecursionFailing
        expr: dns:rackwatch_alert:merged{alertname="DnsRecursionFailing"}
        for: 5m
        keep_firing_for: 3m
        labels:
          severity: warning
          component: services
          absent: "{{ $labels.member }}"
          scope: member
      - alert: DnsAnswerWrong
        expr: dns:rackwatch_alert:merged{alertname="DnsAnswerWrong"}
        for: 5m
        keep_firing_for: 3m
        labels:
          severity: warning
          component: services
      - alert: DnsSerialLag
        expr: dns:rackwatch_alert:merged{alertname="DnsSerialLag"}
        for: 15m
        keep_firing_for: 3m
        labels:
          severity: warning
          component: services
      - alert: DnsSerialWentBack
        expr: dns:rackwatch_alert:merged{alertname="DnsSerialWentBack"}
        for: 15m
        keep_firing_for: 3m
        labels:
          severity: warning
          component: services
          absent: "{{ $labels.member }}"
          scope: member
      - alert: DnsSignatureExpiring
        expr: dns:rackwatch_alert:merged{alertname="DnsSignatureExpiring"}
        for: 30m
        keep_firing_for: 3m
        labels:
          severity: warning
          component: services
          absent: "{{ $labels.member }}"
          scope: member
      - alert: DnsDelegationBroken
        expr: dns:rackwatch_alert:merged{alertname="DnsDelegationBroken"}
        for: 10m
        keep_firing_for: 3m
        labels:
          severity: warning
          component: services
          absent: "{{ $labels.member }}"
          scope: member
