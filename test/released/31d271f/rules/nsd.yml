groups:
  - name: nsd
    rules:
      - record: nsd:rackwatch_scrapes:lost
        expr: group by (cluster) (last_over_time({__name__=~"rackwatch_(build_info|target_up)"}[5m])) unless on (cluster) {__name__=~"rackwatch_(build_info|target_up)"}
      - record: nsd:rackwatch_scrapes:down
        expr: max by (cluster) (up{exporter="rackwatch"} or up{job="rackwatch"} or up and on (cluster, job, instance) last_over_time(rackwatch_build_info[1d])) == 0 unless on (cluster) (last_over_time(rackwatch_build_info[6m]) or last_over_time(nsd:rackwatch_scrapes:down[4m]))
      - record: rackwatch_scrapes:nsd_up
        expr: max without (instance, replica, job) (nsd_up) or rackwatch_scrapes:nsd_up and on (cluster) nsd:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:nsd_up[5m]) and on (cluster) nsd:rackwatch_scrapes:down
      - record: rackwatch_scrapes:nsd_accepted
        expr: max without (instance, replica, job) (rackwatch_alert_accepted_info) or rackwatch_scrapes:nsd_accepted and on (cluster) nsd:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:nsd_accepted[5m]) and on (cluster) nsd:rackwatch_scrapes:down
      - record: nsd:rackwatch_utc_offset_seconds:last
        expr: topk by (cluster) (1, max by (cluster, utc_offset) (rackwatch_utc_offset_seconds)) or on (cluster) nsd:rackwatch_utc_offset_seconds:last and on (cluster) up
      - record: rackwatch_scrapes:nsd_period
        expr: max without (instance, replica, job) ((rackwatch_alert_last_seen_timestamp_seconds{rule_file="nsd"} + clamp_max(idelta(rackwatch_alert_last_seen_timestamp_seconds{rule_file="nsd"}[5m]), 120) or rackwatch_alert_last_seen_timestamp_seconds{rule_file="nsd"}) + on (cluster) group_left (utc_offset) nsd:rackwatch_utc_offset_seconds:last) or rackwatch_scrapes:nsd_period and on (cluster) nsd:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:nsd_period[5m]) and on (cluster) nsd:rackwatch_scrapes:down
      - record: rackwatch_scrapes:nsd_finding
        expr: max without (instance, replica, job) (max without (part, state) (rackwatch_finding{state!~"unknown|accepted"})) or rackwatch_scrapes:nsd_finding and on (cluster) nsd:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:nsd_finding[5m]) and on (cluster) nsd:rackwatch_scrapes:down
      - record: rackwatch_scrapes:nsd_zone_state
        expr: max without (instance, replica, job) (nsd_zone_state) or rackwatch_scrapes:nsd_zone_state and on (cluster) nsd:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:nsd_zone_state[5m]) and on (cluster) nsd:rackwatch_scrapes:down
      - alert: NsdDown
        expr: (rackwatch_scrapes:nsd_up == 0) unless on (cluster, project, name) rackwatch_scrapes:nsd_accepted{alert="NsdDown"}
        for: 2m
        keep_firing_for: 5m
        labels:
          severity: warning
          component: services
          absent: "{{ $labels.member }}"
          scope: member
      - alert: NsdCatalogInvalid
        expr: rackwatch_scrapes:nsd_finding{check="NsdCatalogInvalid"} == 1
        for: 10m
        keep_firing_for: 5m
        labels:
          severity: warning
          component: services
          absent: "{{ $labels.member }}"
          scope: member
      - alert: NsdZoneExpired
        expr: (rackwatch_scrapes:nsd_zone_state{state="expired"} == 1) unless on (cluster, project, name, zone) rackwatch_scrapes:nsd_accepted{alert="NsdZoneExpired"}
        for: 2m
        keep_firing_for: 7m
        labels:
          severity: warning
          component: services
      - alert: NsdZoneNotRefreshed
        expr: (rackwatch_scrapes:nsd_zone_state{state="refreshing"} == 1) unless on (cluster, project, name, zone) rackwatch_scrapes:nsd_accepted{alert="NsdZoneNotRefreshed"}
        for: 1h
        keep_firing_for: 5m
        labels:
          severity: warning
          component: services
