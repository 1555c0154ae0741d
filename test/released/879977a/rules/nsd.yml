groups:
  - name: nsd
    rules:
      - record: nsd:rackwatch_alert:held
        expr: label_replace(rackwatch_alert{rule_file="nsd"} unless (rackwatch_alert{alert="NsdDown"} and on (cluster, instance) instance:rackwatch_answers:cut_off), "alertname", "$1", "alert", "(.*)") or (nsd:rackwatch_alert:held and on (cluster, job, instance) last_over_time(rackwatch_replica_rank[5m]) or nsd:rackwatch_alert:held and on (cluster, alertname, name, project, thing, zone) ALERTS{alertstate="firing"}) and on (cluster, job, instance) up unless on (cluster, job, instance) rackwatch_replica_rank > 0 unless on (cluster, sources) rackwatch_replica_rank > 0
      - record: nsd:rackwatch_alert:ended
        expr: max without (instance, replica, job) (label_replace(rackwatch_alert_ended_info{rule_file="nsd"}, "alertname", "$1", "alert", "(.*)")) and on (cluster, alertname, name, project, thing, zone) ALERTS{alertstate="firing"} unless on (cluster, alertname, name, project, thing, zone) nsd:rackwatch_alert:held
      - record: nsd:rackwatch_alert:closing
        expr: (nsd:rackwatch_alert:ended unless nsd:rackwatch_alert:closing) or 0 * nsd:rackwatch_alert:ended
      - record: nsd:rackwatch_alert:merged
        expr: label_replace(max without (instance, replica, job, alert, rule_file, sources, explained_by, away) (nsd:rackwatch_alert:held) and on (cluster, alertname, name, project, thing, zone) ( nsd:rackwatch_alert:held{explained_by="maintenance"} or nsd:rackwatch_alert:held{explained_by="cause"} unless on (cluster, instance) instance:rackwatch_answers:cut_off or nsd:rackwatch_alert:held{explained_by!=""} and on (cluster, job, instance) (instance:rackwatch_replica_rank:speaker or rackwatch_outage_info and on (cluster, outage) ALERTS{alertname="Outage"}) or nsd:rackwatch_alert:held and on (cluster, away) member:rackwatch_alert:away ) unless on (cluster, alertname, name, project, thing, zone) ALERTS{alertstate="firing", explained=""}, "explained", "true", "", "") or ignoring (explained) max without (instance, replica, job, alert, rule_file, sources, explained_by, away) (nsd:rackwatch_alert:held) or last_over_time(nsd:rackwatch_alert:merged[2m30s]) and on (cluster, alertname, name, project, thing, zone) nsd:rackwatch_alert:closing == 1 and on (cluster, alertname, name, project, thing, zone, explained) ALERTS{alertstate="firing"}
      - record: nsd:rackwatch_utc_offset_seconds:last
        expr: topk by (cluster) (1, max by (cluster, utc_offset) (rackwatch_utc_offset_seconds)) or on (cluster) nsd:rackwatch_utc_offset_seconds:last and on (cluster) up
      - record: rackwatch_scrapes:nsd_period
        expr: max without (instance, replica, job) ((rackwatch_alert_last_seen_timestamp_seconds{rule_file="nsd"} + clamp_max(idelta(rackwatch_alert_last_seen_timestamp_seconds{rule_file="nsd"}[5m]), 120) or rackwatch_alert_last_seen_timestamp_seconds{rule_file="nsd"}) + on (cluster) group_left (utc_offset) nsd:rackwatch_utc_offset_seconds:last) or on (cluster, alert) rackwatch_scrapes:nsd_period and on (cluster, alert) (nsd:rackwatch_alert:held or nsd:rackwatch_alert:ended)
      - record: nsd:rackwatch_scrapes:lost
        expr: group by (cluster) (last_over_time({__name__=~"rackwatch_build_info|rackwatch_target_up"}[5m])) unless on (cluster) {__name__=~"rackwatch_build_info|rackwatch_target_up"}
      - record: nsd:rackwatch_scrapes:down
        expr: max by (cluster) (up{exporter="rackwatch"} or up{job="rackwatch"} or up and on (cluster, job, instance) instance:rackwatch_scrapes:success_ratio2m) == 0 unless on (cluster) (last_over_time(rackwatch_build_info[6m]) or last_over_time(nsd:rackwatch_scrapes:down[2m30s]))
      - record: rackwatch_scrapes:nsd_zone_state
        expr: max without (instance, replica, job) (nsd_zone_state) or rackwatch_scrapes:nsd_zone_state and on (cluster) nsd:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:nsd_zone_state[5m]) and on (cluster) nsd:rackwatch_scrapes:down
      - record: rackwatch_scrapes:nsd_accepted
        expr: max without (instance, replica, job) (rackwatch_alert_accepted_info) or rackwatch_scrapes:nsd_accepted and on (cluster) nsd:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:nsd_accepted[5m]) and on (cluster) nsd:rackwatch_scrapes:down
      - record: nsd:rackwatch_alert_explained_info:speaker
        expr: (rackwatch_alert_explained_info{rule_file="nsd"} or nsd:rackwatch_alert_explained_info:speaker unless on (cluster, job, instance) rackwatch_replica_rank > 0) and on (cluster, job, instance) instance:rackwatch_replica_rank:speaker
      - alert: NsdDown
        expr: nsd:rackwatch_alert:merged{alertname="NsdDown"}
        for: 2m
        keep_firing_for: 3m
        labels:
          severity: warning
          component: services
          absent: "{{ $labels.member }}"
          scope: member
      - alert: NsdCatalogInvalid
        expr: nsd:rackwatch_alert:merged{alertname="NsdCatalogInvalid"}
        for: 10m
        keep_firing_for: 3m
        labels:
          severity: warning
          component: services
          absent: "{{ $labels.member }}"
          scope: member
      - alert: NsdZoneExpired
        expr: nsd:rackwatch_alert:merged{alertname="NsdZoneExpired"}
        for: 2m
        keep_firing_for: 3m
        labels:
          severity: warning
          component: services
      - alert: NsdZoneNotRefreshed
        expr: ((rackwatch_scrapes:nsd_zone_state{state="refreshing"} == 1) unless on (cluster, project, name, zone) rackwatch_scrapes:nsd_accepted{alert="NsdZoneNotRefreshed"}) * on (cluster, project, name, zone) group_left (explained) topk by (cluster, project, name, zone) (1, nsd:rackwatch_alert_explained_info:speaker{alert="NsdZoneNotRefreshed"}) unless on (cluster, project, name, zone) ALERTS{alertname="NsdZoneNotRefreshed", alertstate="firing", explained=""} or ignoring (explained) ((rackwatch_scrapes:nsd_zone_state{state="refreshing"} == 1) unless on (cluster, project, name, zone) rackwatch_scrapes:nsd_accepted{alert="NsdZoneNotRefreshed"})
        for: 1h
        keep_firing_for: 5m
        labels:
          severity: warning
          component: services
