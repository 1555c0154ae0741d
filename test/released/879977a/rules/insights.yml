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
      - record: insights:rackwatch_alert:ended
        expr: max without (instance, replica, job) (label_replace(rackwatch_alert_ended_info{rule_file="insights"}, "alertname", "$1", "alert", "(.*)")) and on (cluster, alertname, member, name, nexthop, part, prefix, thing) ALERTS{alertstate="firing"} unless on (cluster, alertname, member, name, nexthop, part, prefix, thing) insights:rackwatch_alert:held
      - record: insights:rackwatch_alert:closing
        expr: (insights:rackwatch_alert:ended unless insights:rackwatch_alert:closing) or 0 * insights:rackwatch_alert:ended
      - record: insights:rackwatch_alert:merged
        expr: label_replace(max without (instance, replica, job, alert, rule_file, sources, explained_by, away) (insights:rackwatch_alert:held) and on (cluster, alertname, member, name, nexthop, part, prefix, thing) ( insights:rackwatch_alert:held{explained_by="maintenance"} or insights:rackwatch_alert:held{explained_by="cause"} unless on (cluster, instance) instance:rackwatch_answers:cut_off or insights:rackwatch_alert:held{explained_by!=""} and on (cluster, job, instance) (instance:rackwatch_replica_rank:speaker or rackwatch_outage_info and on (cluster, outage) ALERTS{alertname="Outage"}) or insights:rackwatch_alert:held and on (cluster, away) member:rackwatch_alert:away ) unless on (cluster, alertname, member, name, nexthop, part, prefix, thing) ALERTS{alertstate="firing", explained=""}, "explained", "true", "", "") or ignoring (explained) max without (instance, replica, job, alert, rule_file, sources, explained_by, away) (insights:rackwatch_alert:held) or last_over_time(insights:rackwatch_alert:merged[2m30s]) and on (cluster, alertname, member, name, nexthop, part, prefix, thing) insights:rackwatch_alert:closing == 1 and on (cluster, alertname, member, name, nexthop, part, prefix, thing, explained) ALERTS{alertstate="firing"}
      - record: rackwatch_scrapes:insights_period
        expr: max without (instance, replica, job) ((rackwatch_alert_last_seen_timestamp_seconds{rule_file="insights"} + clamp_max(idelta(rackwatch_alert_last_seen_timestamp_seconds{rule_file="insights"}[5m]), 120) or rackwatch_alert_last_seen_timestamp_seconds{rule_file="insights"}) + on (cluster) group_left (utc_offset) insights:rackwatch_utc_offset_seconds:last) or on (cluster, alert) rackwatch_scrapes:insights_period and on (cluster, alert) (insights:rackwatch_alert:held or insights:rackwatch_alert:ended)
      - record: rackwatch_scrapes:survives_member_loss
        expr: max without (instance, replica, job) (rackwatch_survives_member_loss unless rackwatch_member_loss_by_design_info) or rackwatch_scrapes:survives_member_loss and on (cluster) insights:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:survives_member_loss[5m]) and on (cluster) insights:rackwatch_scrapes:down
      - record: rackwatch_scrapes:insights_accepted
        expr: max without (instance, replica, job) (rackwatch_alert_accepted_info) or rackwatch_scrapes:insights_accepted and on (cluster) insights:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:insights_accepted[5m]) and on (cluster) insights:rackwatch_scrapes:down
      - record: rackwatch_scrapes:survives_osd_loss
        expr: max without (instance, replica, job) (rackwatch_survives_osd_loss) or rackwatch_scrapes:survives_osd_loss and on (cluster) insights:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:survives_osd_loss[5m]) and on (cluster) insights:rackwatch_scrapes:down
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
      - alert: DriveFailing
        expr: insights:rackwatch_alert:merged{alertname="DriveFailing"}
        for: 5m
        keep_firing_for: 3m
        labels:
          severity: warning
          component: hardware
      - alert: DriveWornOut
        expr: insights:rackwatch_alert:merged{alertname="DriveWornOut"}
        for: 15m
        keep_firing_for: 3m
        labels:
          severity: warning
          component: hardware
      - alert: DriveTooHot
        expr: insights:rackwatch_alert:merged{alertname="DriveTooHot"}
        for: 15m
        keep_firing_for: 3m
        labels:
          severity: warning
          component: hardware
      - alert: RouteMissing
        expr: insights:rackwatch_alert:merged{alertname="RouteMissing"}
        for: 5m
        keep_firing_for: 3m
        labels:
          severity: warning
          component: routes
      - alert: PrefixUnreachable
        expr: insights:rackwatch_alert:merged{alertname="PrefixUnreachable"}
        for: 3m
        keep_firing_for: 3m
        labels:
          severity: critical
          component: routes
      - alert: RouteUnexpected
        expr: insights:rackwatch_alert:merged{alertname="RouteUnexpected"}
        for: 15m
        keep_firing_for: 3m
        labels:
          severity: warning
          component: routes
      - alert: ServedCertificateExpiring
        expr: insights:rackwatch_alert:merged{alertname="ServedCertificateExpiring"}
        for: 5m
        keep_firing_for: 3m
        labels:
          severity: warning
          component: services
      - alert: ServedCertificateInvalid
        expr: insights:rackwatch_alert:merged{alertname="ServedCertificateInvalid"}
        for: 2m
        keep_firing_for: 3m
        labels:
          severity: critical
          component: services
      - alert: LeaderUnstable
        expr: insights:rackwatch_alert:merged{alertname="LeaderUnstable"}
        for: 5m
        keep_firing_for: 3m
        labels:
          severity: warning
          component: redundancy
      - alert: MemberLossNotSurvivable
        expr: ((rackwatch_scrapes:survives_member_loss{resource!="storage_recovery"} == 0 and on (cluster, member, resource, name) (member:rackwatch_survives_member_loss:avg1d > 0.5 or member:rackwatch_survives_member_loss:alerted1d)) unless on (cluster, resource, name) rackwatch_scrapes:insights_accepted{alert="MemberLossNotSurvivable"}) * on (cluster, resource, name) group_left (explained) topk by (cluster, resource, name) (1, insights:rackwatch_alert_explained_info:speaker{alert="MemberLossNotSurvivable"}) unless on (cluster, resource, name) ALERTS{alertname="MemberLossNotSurvivable", alertstate="firing", explained=""} or ignoring (explained) ((rackwatch_scrapes:survives_member_loss{resource!="storage_recovery"} == 0 and on (cluster, member, resource, name) (member:rackwatch_survives_member_loss:avg1d > 0.5 or member:rackwatch_survives_member_loss:alerted1d)) unless on (cluster, resource, name) rackwatch_scrapes:insights_accepted{alert="MemberLossNotSurvivable"})
        for: 30m
        keep_firing_for: 5m
        labels:
          severity: warning
          component: survival
          maintenance: expected
      - alert: OsdLossNotSurvivable
        expr: ((count without (osd) (rackwatch_scrapes:survives_osd_loss == 0) > 0) unless on (cluster, device_class) rackwatch_scrapes:insights_accepted{alert="OsdLossNotSurvivable"}) * on (cluster, device_class) group_left (explained) topk by (cluster, device_class) (1, insights:rackwatch_alert_explained_info:speaker{alert="OsdLossNotSurvivable"}) unless on (cluster, device_class) ALERTS{alertname="OsdLossNotSurvivable", alertstate="firing", explained=""} or ignoring (explained) ((count without (osd) (rackwatch_scrapes:survives_osd_loss == 0) > 0) unless on (cluster, device_class) rackwatch_scrapes:insights_accepted{alert="OsdLossNotSurvivable"})
        for: 1h
        keep_firing_for: 5m
        labels:
          severity: warning
          component: survival
          maintenance: expected
      - alert: RedundancyBelowMinimum
        expr: insights:rackwatch_alert:merged{alertname="RedundancyBelowMinimum"}
        for: 3m
        keep_firing_for: 3m
        labels:
          severity: critical
          component: redundancy
      - alert: RedundancyExhausted
        expr: insights:rackwatch_alert:merged{alertname="RedundancyExhausted"}
        for: 10m
        keep_firing_for: 3m
        labels:
          severity: warning
          component: redundancy
          maintenance: expected
      - alert: ProbeFailing
        expr: insights:rackwatch_alert:merged{alertname="ProbeFailing"}
        for: 3m
        keep_firing_for: 3m
        labels:
          severity: critical
          component: services
      - alert: ProbePathCut
        expr: insights:rackwatch_alert:merged{alertname="ProbePathCut"}
        for: 3m
        keep_firing_for: 3m
        labels:
          severity: none
          component: services
      - alert: ProbeLosingRequests
        expr: insights:rackwatch_alert:merged{alertname="ProbeLosingRequests"}
        for: 10m
        keep_firing_for: 3m
        labels:
          severity: warning
          component: services
          maintenance: expected
      - alert: ProbesCutOff
        expr: insights:rackwatch_alert:merged{alertname="ProbesCutOff"}
        for: 5m
        keep_firing_for: 3m
        labels:
          severity: warning
          component: rackwatch
