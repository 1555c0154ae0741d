groups:
  - name: rackwatch-history
    interval: 4m
    rules:
      - record: instance:rackwatch_build_info:seen1d
        expr: group by (cluster, job, instance) (last_over_time(rackwatch_build_info[1d]))
  - name: rackwatch
    rules:
      - record: instance:rackwatch_answers:missed
        expr: group by (cluster, instance, sources) (rackwatch_replica_rank) * on (cluster, instance) group_left () count by (cluster, instance) ({__name__=~"rackwatch_target_up|rackwatch_collector_success|rackwatch_ceph_mon_reachable|ovn_db_up|dns_up|unbound_up|nsd_up|haproxy_up"} == 0 and ignoring (instance, replica, job) {__name__=~"rackwatch_target_up|rackwatch_collector_success|rackwatch_ceph_mon_reachable|ovn_db_up|dns_up|unbound_up|nsd_up|haproxy_up"} == 1) or 0 * group by (cluster, instance, sources) (rackwatch_replica_rank > 0)
      - record: instance:rackwatch_answers:cut_off
        expr: instance:rackwatch_answers:missed > on (cluster, sources) group_left () min by (cluster, sources) (instance:rackwatch_answers:missed)
      - record: rackwatch:rackwatch_alert:held
        expr: label_replace(rackwatch_alert{rule_file="rackwatch"} unless (rackwatch_alert{alert=~"AllSourcesSilent|TargetSilent|ClusterSilent|MemberSilent|CephSilent|OvnSilent|OvnVswitchSilent|FrrAllRoutersSilent|FrrRouterSilent|BmcSilent|RackwatchCollectorFailing"} and on (cluster, instance) instance:rackwatch_answers:cut_off), "alertname", "$1", "alert", "(.*)") or (rackwatch:rackwatch_alert:held and on (cluster, job, instance) last_over_time(rackwatch_replica_rank[5m]) or rackwatch:rackwatch_alert:held and on (cluster, alertname, collector, kind, member, name, source, target, thing) ALERTS{alertstate="firing"}) and on (cluster, job, instance) up unless on (cluster, job, instance) rackwatch_replica_rank > 0 unless on (cluster, sources) rackwatch_replica_rank > 0
      - record: instance:rackwatch_replica_rank:best
        expr: (rackwatch_replica_rank > 0) == on (cluster, sources) group_left max by (cluster, sources) (rackwatch_replica_rank)
      - record: instance:rackwatch_replica_rank:speaker
        expr: instance:rackwatch_replica_rank:best and instance:rackwatch_replica_rank:speaker or on (cluster, sources) topk by (cluster, sources) (1, instance:rackwatch_replica_rank:best) or on (cluster, sources) (instance:rackwatch_replica_rank:speaker unless on (cluster, job, instance) rackwatch_replica_rank > 0) and on (cluster, job) (rackwatch_replica_rank == 0 or last_over_time(up[5m]) unless on (cluster, job, instance) rackwatch_build_info)
      - record: rackwatch:rackwatch_alert:ended
        expr: max without (instance, replica, job) (label_replace(rackwatch_alert_ended_info{rule_file="rackwatch"}, "alertname", "$1", "alert", "(.*)")) and on (cluster, alertname, collector, kind, member, name, source, target, thing) ALERTS{alertstate="firing"} unless on (cluster, alertname, collector, kind, member, name, source, target, thing) rackwatch:rackwatch_alert:held
      - record: rackwatch:rackwatch_alert:closing
        expr: (rackwatch:rackwatch_alert:ended unless rackwatch:rackwatch_alert:closing) or 0 * rackwatch:rackwatch_alert:ended
      - record: rackwatch:rackwatch_alert:merged
        expr: label_replace(max without (instance, replica, job, alert, rule_file, sources, explained_by, away) (rackwatch:rackwatch_alert:held) and on (cluster, alertname, collector, kind, member, name, source, target, thing) ( rackwatch:rackwatch_alert:held{explained_by="maintenance"} or rackwatch:rackwatch_alert:held{explained_by="cause"} unless on (cluster, instance) instance:rackwatch_answers:cut_off or rackwatch:rackwatch_alert:held{explained_by!=""} and on (cluster, job, instance) (instance:rackwatch_replica_rank:speaker or rackwatch_outage_info and on (cluster, outage) ALERTS{alertname="Outage"}) or rackwatch:rackwatch_alert:held and on (cluster, away) member:rackwatch_alert:away ) unless on (cluster, alertname, collector, kind, member, name, source, target, thing) ALERTS{alertstate="firing", explained=""}, "explained", "true", "", "") or ignoring (explained) max without (instance, replica, job, alert, rule_file, sources, explained_by, away) (rackwatch:rackwatch_alert:held) or last_over_time(rackwatch:rackwatch_alert:merged[2m30s]) and on (cluster, alertname, collector, kind, member, name, source, target, thing) rackwatch:rackwatch_alert:closing == 1 and on (cluster, alertname, collector, kind, member, name, source, target, thing, explained) ALERTS{alertstate="firing"}
      - record: rackwatch:rackwatch_utc_offset_seconds:last
        expr: topk by (cluster) (1, max by (cluster, utc_offset) (rackwatch_utc_offset_seconds)) or on (cluster) rackwatch:rackwatch_utc_offset_seconds:last and on (cluster) up
      - record: rackwatch_scrapes:rackwatch_period
        expr: max without (instance, replica, job) ((rackwatch_alert_last_seen_timestamp_seconds{rule_file="rackwatch"} + clamp_max(idelta(rackwatch_alert_last_seen_timestamp_seconds{rule_file="rackwatch"}[5m]), 120) or rackwatch_alert_last_seen_timestamp_seconds{rule_file="rackwatch"}) + on (cluster) group_left (utc_offset) rackwatch:rackwatch_utc_offset_seconds:last) or on (cluster, alert) rackwatch_scrapes:rackwatch_period and on (cluster, alert) (rackwatch:rackwatch_alert:held or rackwatch:rackwatch_alert:ended)
      - record: rackwatch:rackwatch_scrapes:lost
        expr: group by (cluster) (last_over_time({__name__=~"rackwatch_build_info|rackwatch_target_up"}[5m])) unless on (cluster) {__name__=~"rackwatch_build_info|rackwatch_target_up"}
      - record: rackwatch:rackwatch_scrapes:down
        expr: max by (cluster) (up{exporter="rackwatch"} or up{job="rackwatch"} or up and on (cluster, job, instance) instance:rackwatch_scrapes:success_ratio2m) == 0 unless on (cluster) (last_over_time(rackwatch_build_info[6m]) or last_over_time(rackwatch:rackwatch_scrapes:down[2m30s]))
      - record: rackwatch_scrapes:foreign_bmc_up
        expr: max without (instance, replica, job) (bmc_up unless on (cluster, job, instance) rackwatch_replica_rank) or rackwatch_scrapes:foreign_bmc_up and on (cluster) rackwatch:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:foreign_bmc_up[5m]) and on (cluster) rackwatch:rackwatch_scrapes:down
      - record: rackwatch_scrapes:collector_repeated_series
        expr: max without (instance, replica, job) (rackwatch_collector_repeated_series) or rackwatch_scrapes:collector_repeated_series and on (cluster) rackwatch:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:collector_repeated_series[5m]) and on (cluster) rackwatch:rackwatch_scrapes:down
      - record: rackwatch_scrapes:samples_refused
        expr: max without (instance, replica, job) ({__name__=~"rackwatch_(refused|trimmed)_samples"}) or rackwatch_scrapes:samples_refused and on (cluster) rackwatch:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:samples_refused[5m]) and on (cluster) rackwatch:rackwatch_scrapes:down
      - record: rackwatch_scrapes:series_left_out
        expr: max without (instance, replica, job) (rackwatch_series_left_out) or rackwatch_scrapes:series_left_out and on (cluster) rackwatch:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:series_left_out[5m]) and on (cluster) rackwatch:rackwatch_scrapes:down
      - record: rackwatch_scrapes:insight_success
        expr: max without (instance, replica, job) (rackwatch_insight_success) or rackwatch_scrapes:insight_success and on (cluster) rackwatch:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:insight_success[5m]) and on (cluster) rackwatch:rackwatch_scrapes:down
      - record: instance:rackwatch_outage_info:speaker
        expr: (label_replace((rackwatch_outage_alias_info and on (cluster, alias) label_replace(ALERTS{alertname="Outage"}, "alias", "$1", "outage", "(.+)")) * on (cluster, job, instance, outage) group_left (member, urgency, check, title, action, hint, affected, since, until, end_reason) rackwatch_outage_info or on (cluster, job, instance, outage) rackwatch_outage_info, "outage", "$1", "alias", "(.+)") or instance:rackwatch_outage_info:speaker unless on (cluster, job, instance) rackwatch_replica_rank > 0) and on (cluster, job, instance) instance:rackwatch_replica_rank:speaker
      - record: outage:rackwatch_outage_info:announced
        expr: outage:rackwatch_outage_info:announced and on (cluster, outage) instance:rackwatch_outage_info:speaker or on (cluster, outage, severity) label_replace( max without (instance, replica, job, alias, urgency, check, title, action, hint, affected, since, until, end_reason) (label_replace(instance:rackwatch_outage_info:speaker{until=""}, "severity", "$1", "urgency", "(.+)")), "instance", "$1", "outage", "(.+)") unless on (cluster, outage) outage:rackwatch_outage_info:announced{severity="critical"}
      - record: instance:rackwatch_scrapes:success_ratio2m
        expr: avg_over_time(up{exporter="rackwatch"}[3m]) or avg_over_time(up{job="rackwatch"}[3m]) or avg_over_time(up[3m]) and on (cluster, job, instance) (last_over_time(rackwatch_build_info[10m]) or instance:rackwatch_build_info:seen1d)
      - record: instance:rackwatch_scrapes:success_ratio15m
        expr: avg_over_time(up{exporter="rackwatch"}[15m]) or avg_over_time(up{job="rackwatch"}[15m]) or avg_over_time(up[15m]) and on (cluster, job, instance) instance:rackwatch_scrapes:success_ratio2m
      - record: rackwatch_scrapes:without_alerts
        expr: group by (cluster) (rackwatch_build_info unless on (cluster) rackwatch_replica_rank or rackwatch_target_up and on (cluster, job, instance) rackwatch_build_info unless on (cluster, source) (rackwatch_target_up and on (cluster, job, instance) rackwatch_replica_rank)) or rackwatch_scrapes:without_alerts and on (cluster) rackwatch:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:without_alerts[5m]) and on (cluster) rackwatch:rackwatch_scrapes:down
      - record: instance:rackwatch_config_last_reload_successful:newest
        expr: rackwatch_config_last_reload_successful or instance:rackwatch_config_last_reload_successful:newest and on (cluster, instance) max_over_time(up[5m]) > up
      - record: rackwatch:rackwatch_alert:per_replica
        expr: max without (alert, rule_file, sources, explained_by, away) (rackwatch:rackwatch_alert:held{alertname="RackwatchStateNotSaved"} or last_over_time(rackwatch:rackwatch_alert:held{alertname="RackwatchStateNotSaved"}[2m30s]) and on (cluster, alertname, collector, kind, member, name, source, target, thing) rackwatch:rackwatch_alert:closing == 1)
      - record: instance:alertmanager_notifications_failed:increase15m
        expr: increase(alertmanager_notifications_failed_total[15m]) and last_over_time(alertmanager_notifications_failed_total[4m])
      - record: receiver:alertmanager_notification_requests_accepted:increase15m
        expr: sum by (cluster, integration, receiver_name) (increase(alertmanager_notification_requests_total[15m]) - increase(alertmanager_notification_requests_failed_total[15m]))
      - record: receiver:alertmanager_notifications:stuck
        expr: sum by (cluster, integration, receiver_name) (increase(alertmanager_notification_requests_failed_total[6m])) > 0 and sum by (cluster, integration, receiver_name) (increase(alertmanager_notification_requests_failed_total[6m] offset 6m)) > 0 and sum by (cluster, integration, receiver_name) (increase(alertmanager_notification_requests_failed_total[6m] offset 12m)) > 0 unless receiver:alertmanager_notification_requests_accepted:increase15m > 0.5 or sum by (cluster, integration, receiver_name) (increase(alertmanager_notifications_failed_total{integration="webhook", receiver_name=""}[6m])) > 0 and sum by (cluster, integration, receiver_name) (increase(alertmanager_notifications_failed_total{integration="webhook", receiver_name=""}[6m] offset 6m)) > 0 and sum by (cluster, integration, receiver_name) (increase(alertmanager_notifications_failed_total{integration="webhook", receiver_name=""}[6m] offset 12m)) > 0
      - record: receiver:alertmanager_notifications:dead
        expr: (sum by (cluster, integration, receiver_name) (instance:alertmanager_notifications_failed:increase15m) > 1.5 and sum by (cluster, integration, receiver_name) (instance:alertmanager_notifications_failed:increase15m) / sum by (cluster, integration, receiver_name) (increase(alertmanager_notifications_total[15m])) > 0.5 or receiver:alertmanager_notifications:stuck) unless (receiver:alertmanager_notification_requests_accepted:increase15m > 0.5 unless receiver:alertmanager_notification_requests_accepted:increase15m{integration="webhook", receiver_name=""})
      - record: instance:alerting_config_last_reload_successful:newest
        expr: last_over_time(prometheus_config_last_reload_successful[4m]) or last_over_time(alertmanager_config_last_reload_successful[4m])
      - record: instance:alertmanager_cluster_members:newest
        expr: last_over_time(alertmanager_cluster_members[4m])
      - record: rackwatch_scrapes:label_conflict
        expr: group without (instance, replica, job, version, revision, node_version, demo) ( rackwatch_build_info unless group without (absent, adapter, address, afi, alert, away, backend, battery, bfd_name, cErrDisableIfStatusVlanIndex, chassis, check, ciscoEnvMonFanStatusDescr, ciscoEnvMonSupplyStatusDescr, ciscoEnvMonTemperatureStatusDescr, collector, controller, daemon, datapath, db, description, device, device_class, domain, drive, driver, explained, explained_by, fault, filesystem, fingerprint, flag, fstype, id, ifAlias, ifName, interface, kind, lag, local, local_as, maintenance, manager, member, module, mon, mountpoint, multihop, name, network, nexthop, nic, number, origin, osd, outage, part, peer, peer_as, pool, prefix, processor, project, proto, protocol, proxy, psu, redundancy, resource, role, router, rule_file, safi, sensor, server, source, sources, state, subinterface, switch, system, target, thing, urgency, vip, volume, vrf, vrid, warning, zpool) (rackwatch_build_info) or rackwatch_build_info and on (cluster, job, instance) {__name__=~"dns_answer_correct|nsd_zone_state", exported_zone!=""}) or on (cluster) max by (cluster) (count by (cluster, sources) (group without (instance, replica, job) (rackwatch_replica_rank))) > 1 or rackwatch_scrapes:label_conflict and on (cluster) rackwatch:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:label_conflict[5m]) and on (cluster) rackwatch:rackwatch_scrapes:down
      - alert: AllSourcesSilent
        expr: rackwatch:rackwatch_alert:merged{alertname="AllSourcesSilent"}
        for: 2m
        keep_firing_for: 3m
        labels:
          severity: critical
          component: rackwatch
      - alert: ClusterCertificateChanged
        expr: rackwatch:rackwatch_alert:merged{alertname="ClusterCertificateChanged"}
        for: 2m
        keep_firing_for: 3m
        labels:
          severity: critical
          component: rackwatch
      - alert: ConfigurationOutdated
        expr: rackwatch:rackwatch_alert:merged{alertname="ConfigurationOutdated"}
        for: 2m
        keep_firing_for: 3m
        labels:
          severity: warning
          component: rackwatch
      - alert: TargetSilent
        expr: rackwatch:rackwatch_alert:merged{alertname="TargetSilent"}
        for: 5m
        keep_firing_for: 3m
        labels:
          severity: warning
          component: rackwatch
      - alert: ClusterSilent
        expr: rackwatch:rackwatch_alert:merged{alertname="ClusterSilent"}
        for: 3m
        keep_firing_for: 3m
        labels:
          severity: critical
          component: lxd
      - alert: MemberSilent
        expr: rackwatch:rackwatch_alert:merged{alertname="MemberSilent"}
        for: 5m
        keep_firing_for: 3m
        labels:
          severity: warning
          component: lxd
          absent: "{{ $labels.member }}"
          scope: member
      - alert: CephSilent
        expr: rackwatch:rackwatch_alert:merged{alertname="CephSilent"}
        for: 3m
        keep_firing_for: 3m
        labels:
          severity: critical
          component: ceph
      - alert: OvnSilent
        expr: rackwatch:rackwatch_alert:merged{alertname="OvnSilent"}
        for: 3m
        keep_firing_for: 3m
        labels:
          severity: critical
          component: ovn
      - alert: OvnVswitchSilent
        expr: rackwatch:rackwatch_alert:merged{alertname="OvnVswitchSilent"}
        for: 5m
        keep_firing_for: 3m
        labels:
          severity: warning
          component: ovn
          absent: "{{ $labels.member }}"
          scope: member
      - alert: FrrAllRoutersSilent
        expr: rackwatch:rackwatch_alert:merged{alertname="FrrAllRoutersSilent"}
        for: 2m
        keep_firing_for: 3m
        labels:
          severity: critical
          component: frr
      - alert: FrrRouterSilent
        expr: rackwatch:rackwatch_alert:merged{alertname="FrrRouterSilent"}
        for: 5m
        keep_firing_for: 3m
        labels:
          severity: warning
          component: frr
          maintenance: expected
      - alert: BmcSilent
        expr: max without (protocol) (rackwatch_scrapes:foreign_bmc_up) == 0 or on (cluster, member) rackwatch:rackwatch_alert:merged{alertname="BmcSilent"}
        for: 15m
        keep_firing_for: 3m
        labels:
          severity: warning
          component: hardware
      - alert: RackwatchCollectorFailing
        expr: rackwatch:rackwatch_alert:merged{alertname="RackwatchCollectorFailing"}
        for: 10m
        keep_firing_for: 3m
        labels:
          severity: warning
          component: rackwatch
          maintenance: expected
      - alert: RackwatchSeriesRepeated
        expr: rackwatch_scrapes:collector_repeated_series > 0
        for: 15m
        keep_firing_for: 5m
        labels:
          severity: info
          component: rackwatch
      - alert: RackwatchSamplesRefused
        expr: rackwatch_scrapes:samples_refused > 0
        for: 10m
        keep_firing_for: 5m
        labels:
          severity: warning
          component: rackwatch
      - alert: RackwatchSeriesLeftOut
        expr: rackwatch_scrapes:series_left_out > 0
        for: 15m
        keep_firing_for: 5m
        labels:
          severity: warning
          component: rackwatch
      - alert: RackwatchInsightFailing
        expr: rackwatch_scrapes:insight_success == 0
        for: 10m
        keep_firing_for: 5m
        labels:
          severity: warning
          component: rackwatch
      - alert: ExpectedMissing
        expr: rackwatch:rackwatch_alert:merged{alertname="ExpectedMissing"}
        for: 15m
        keep_firing_for: 3m
        labels:
          severity: warning
          component: rackwatch
          absent: "{{ $labels.member }}"
          scope: member
      - alert: Outage
        expr: outage:rackwatch_outage_info:announced
        keep_firing_for: 1m
        labels:
          severity: "{{ $labels.severity }}"
          component: rackwatch
          service: "{{ or $labels.service $externalLabels.service $labels.instance }}"
          instance: "{{ with $externalLabels.instance }}{{ . }}{{ else }}{{ with $labels.instance }}{{ with or $labels.cluster $externalLabels.cluster }}{{ . }}/{{ end }}{{ . }}{{ end }}{{ end }}"
      - alert: RackwatchDown
        expr: max by (cluster) (instance:rackwatch_scrapes:success_ratio2m) < 0.25
        for: 1m
        keep_firing_for: 5m
        labels:
          severity: critical
          component: rackwatch
      - alert: RackwatchScrapesFailing
        expr: (instance:rackwatch_scrapes:success_ratio15m < 0.9) >= 0.25 unless on (cluster) max_over_time(ALERTS{alertname="RackwatchDown", alertstate="firing"}[3m])
        for: 10m
        keep_firing_for: 15m
        labels:
          severity: warning
          component: rackwatch
      - alert: RackwatchReplicaDown
        expr: instance:rackwatch_scrapes:success_ratio2m < 0.25
        for: 10m
        keep_firing_for: 5m
        labels:
          severity: info
          component: rackwatch
          maintenance: expected
      - alert: RackwatchTooOld
        expr: rackwatch_scrapes:without_alerts
        for: 5m
        keep_firing_for: 5m
        labels:
          severity: critical
          component: rackwatch
      - alert: RackwatchConfigReloadFailed
        expr: instance:rackwatch_config_last_reload_successful:newest == 0
        for: 5m
        keep_firing_for: 5m
        labels:
          severity: warning
          component: rackwatch
      - alert: RackwatchFaultCaught
        expr: sum without (replica) (increase(rackwatch_faults_total[1h])) > 0
        labels:
          severity: info
          component: rackwatch
      - alert: RackwatchLogLost
        expr: sum without (replica) (increase(rackwatch_log_lines_dropped_total[15m])) > 0
        labels:
          severity: warning
          component: rackwatch
      - alert: RackwatchOverloaded
        expr: rackwatch:rackwatch_alert:merged{alertname="RackwatchOverloaded"}
        for: 5m
        keep_firing_for: 3m
        labels:
          severity: warning
          component: rackwatch
      - alert: RackwatchReportNotSent
        expr: rackwatch:rackwatch_alert:merged{alertname="RackwatchReportNotSent"}
        for: 60m
        keep_firing_for: 3m
        labels:
          severity: info
          component: rackwatch
      - alert: RackwatchStateNotSaved
        expr: rackwatch:rackwatch_alert:per_replica{alertname="RackwatchStateNotSaved"}
        for: 10m
        keep_firing_for: 3m
        labels:
          severity: warning
          component: rackwatch
      - alert: Watchdog
        expr: vector(1) unless on () (receiver:alertmanager_notifications:dead{integration="email"} and on () receiver:alertmanager_notifications:dead{integration!="email"})
        labels:
          severity: none
          component: rackwatch
      - alert: PrometheusRulesFailing
        expr: sum by (cluster, rule_group) (increase(prometheus_rule_evaluation_failures_total[5m])) > 0
        for: 5m
        labels:
          severity: warning
          component: rackwatch
      - alert: AlertmanagerNotificationsFailing
        expr: sum by (cluster, integration, receiver_name) (instance:alertmanager_notifications_failed:increase15m) > 1.5 and sum by (cluster, integration, receiver_name) (instance:alertmanager_notifications_failed:increase15m) / sum by (cluster, integration, receiver_name) (increase(alertmanager_notifications_total[15m])) > 0.5 or receiver:alertmanager_notifications:stuck
        for: 1m
        keep_firing_for: 15m
        labels:
          severity: critical
          component: rackwatch
      - alert: PrometheusAlertsDropped
        expr: sum without (alertmanager) (increase(prometheus_notifications_dropped_total[5m])) > 0
        for: 5m
        keep_firing_for: 10m
        labels:
          severity: warning
          component: rackwatch
      - alert: AlertingReloadFailed
        expr: instance:alerting_config_last_reload_successful:newest == 0
        for: 5m
        keep_firing_for: 5m
        labels:
          severity: warning
          component: rackwatch
      - alert: AlertingInterrupted
        expr: rackwatch:rackwatch_alert:merged{alertname="AlertingInterrupted"}
        for: 10m
        keep_firing_for: 3m
        labels:
          severity: warning
          component: rackwatch
      - alert: ConfigurationNotApplied
        expr: rackwatch:rackwatch_alert:merged{alertname="ConfigurationNotApplied"}
        for: 1h
        keep_firing_for: 3m
        labels:
          severity: warning
          component: rackwatch
      - alert: AlertmanagerMeshBroken
        expr: min by (cluster) (instance:alertmanager_cluster_members:newest) < count by (cluster) (instance:alertmanager_cluster_members:newest)
        for: 15m
        keep_firing_for: 5m
        labels:
          severity: info
          component: rackwatch
      - alert: RackwatchLabelConflict
        expr: rackwatch_scrapes:label_conflict
        for: 10m
        keep_firing_for: 5m
        labels:
          severity: warning
          component: rackwatch
