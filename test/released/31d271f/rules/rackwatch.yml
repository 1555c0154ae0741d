groups:
  - name: rackwatch
    rules:
      - record: rackwatch:rackwatch_scrapes:lost
        expr: group by (cluster) (last_over_time({__name__=~"rackwatch_(build_info|target_up)"}[5m])) unless on (cluster) {__name__=~"rackwatch_(build_info|target_up)"}
      - record: rackwatch:rackwatch_scrapes:down
        expr: max by (cluster) (up{exporter="rackwatch"} or up{job="rackwatch"} or up and on (cluster, job, instance) last_over_time(rackwatch_build_info[1d])) == 0 unless on (cluster) (last_over_time(rackwatch_build_info[6m]) or last_over_time(rackwatch:rackwatch_scrapes:down[4m]))
      - record: rackwatch_scrapes:target_up
        expr: max without (instance, replica, job) (rackwatch_target_up) or rackwatch_scrapes:target_up and on (cluster) rackwatch:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:target_up[5m]) and on (cluster) rackwatch:rackwatch_scrapes:down
      - record: rackwatch_scrapes:monitors_reachable
        expr: max without (instance, replica, job) (rackwatch_ceph_mons_reachable) or rackwatch_scrapes:monitors_reachable and on (cluster) rackwatch:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:monitors_reachable[5m]) and on (cluster) rackwatch:rackwatch_scrapes:down
      - record: rackwatch_scrapes:rackwatch_accepted
        expr: max without (instance, replica, job) (rackwatch_alert_accepted_info) or rackwatch_scrapes:rackwatch_accepted and on (cluster) rackwatch:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:rackwatch_accepted[5m]) and on (cluster) rackwatch:rackwatch_scrapes:down
      - record: rackwatch:rackwatch_utc_offset_seconds:last
        expr: topk by (cluster) (1, max by (cluster, utc_offset) (rackwatch_utc_offset_seconds)) or on (cluster) rackwatch:rackwatch_utc_offset_seconds:last and on (cluster) up
      - record: rackwatch_scrapes:rackwatch_period
        expr: max without (instance, replica, job) ((rackwatch_alert_last_seen_timestamp_seconds{rule_file="rackwatch"} + clamp_max(idelta(rackwatch_alert_last_seen_timestamp_seconds{rule_file="rackwatch"}[5m]), 120) or rackwatch_alert_last_seen_timestamp_seconds{rule_file="rackwatch"}) + on (cluster) group_left (utc_offset) rackwatch:rackwatch_utc_offset_seconds:last) or rackwatch_scrapes:rackwatch_period and on (cluster) rackwatch:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:rackwatch_period[5m]) and on (cluster) rackwatch:rackwatch_scrapes:down
      - record: rackwatch_scrapes:target_absent
        expr: max without (instance, replica, job) (topk by (cluster, target) (1, rackwatch_absence_info{target!=""} or on (cluster, target) last_over_time(rackwatch_absence_info{target!=""}[1h]))) or rackwatch_scrapes:target_absent and on (cluster) rackwatch:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:target_absent[5m]) and on (cluster) rackwatch:rackwatch_scrapes:down
      - record: rackwatch_scrapes:bmc_up
        expr: max without (instance, replica, job) (bmc_up) or rackwatch_scrapes:bmc_up and on (cluster) rackwatch:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:bmc_up[5m]) and on (cluster) rackwatch:rackwatch_scrapes:down
      - record: rackwatch_scrapes:collector_success
        expr: max without (instance, replica, job) (rackwatch_collector_success) or rackwatch_scrapes:collector_success and on (cluster) rackwatch:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:collector_success[5m]) and on (cluster) rackwatch:rackwatch_scrapes:down
      - record: rackwatch_scrapes:collector_repeated_series
        expr: max without (instance, replica, job) (rackwatch_collector_repeated_series) or rackwatch_scrapes:collector_repeated_series and on (cluster) rackwatch:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:collector_repeated_series[5m]) and on (cluster) rackwatch:rackwatch_scrapes:down
      - record: rackwatch_scrapes:samples_refused
        expr: max without (instance, replica, job) ({__name__=~"rackwatch_(refused|impossible|trimmed)_samples"}) or rackwatch_scrapes:samples_refused and on (cluster) rackwatch:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:samples_refused[5m]) and on (cluster) rackwatch:rackwatch_scrapes:down
      - record: rackwatch_scrapes:series_left_out
        expr: max without (instance, replica, job) (rackwatch_series_left_out) or rackwatch_scrapes:series_left_out and on (cluster) rackwatch:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:series_left_out[5m]) and on (cluster) rackwatch:rackwatch_scrapes:down
      - record: rackwatch_scrapes:insight_success
        expr: max without (instance, replica, job) (rackwatch_insight_success) or rackwatch_scrapes:insight_success and on (cluster) rackwatch:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:insight_success[5m]) and on (cluster) rackwatch:rackwatch_scrapes:down
      - record: rackwatch_scrapes:expected_missing
        expr: max without (instance, replica, job) (rackwatch_expected_missing) or rackwatch_scrapes:expected_missing and on (cluster) rackwatch:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:expected_missing[5m]) and on (cluster) rackwatch:rackwatch_scrapes:down
      - record: instance:rackwatch_scrapes:success_ratio2m
        expr: avg_over_time(up{exporter="rackwatch"}[3m]) or avg_over_time(up{job="rackwatch"}[3m]) or avg_over_time(up[3m]) and on (cluster, job) last_over_time(rackwatch_build_info[1d]) unless on (cluster, job, instance) (max_over_time(up[1d]) == 1 unless on (cluster, job, instance) last_over_time(rackwatch_build_info[1d]))
      - record: instance:rackwatch_scrapes:success_ratio15m
        expr: avg_over_time(up{exporter="rackwatch"}[15m]) or avg_over_time(up{job="rackwatch"}[15m]) or avg_over_time(up[15m]) and on (cluster, job) last_over_time(rackwatch_build_info[1d]) unless on (cluster, job, instance) (max_over_time(up[1d]) == 1 unless on (cluster, job, instance) last_over_time(rackwatch_build_info[1d]))
      - record: instance:rackwatch_config_last_reload_successful:newest
        expr: rackwatch_config_last_reload_successful or instance:rackwatch_config_last_reload_successful:newest and on (cluster, instance) max_over_time(up[5m]) > up
      - record: rackwatch_scrapes:rackwatch_finding
        expr: max without (instance, replica, job) (max without (part, state) (rackwatch_finding{state!~"unknown|accepted"})) or rackwatch_scrapes:rackwatch_finding and on (cluster) rackwatch:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:rackwatch_finding[5m]) and on (cluster) rackwatch:rackwatch_scrapes:down
      - record: instance:rackwatch_expectations_saved:newest
        expr: rackwatch_expectations_saved or instance:rackwatch_expectations_saved:newest and on (cluster, instance) max_over_time(up[5m]) > up
      - record: instance:alertmanager_notifications_failed:increase15m
        expr: increase(alertmanager_notifications_failed_total[15m]) and alertmanager_notifications_failed_total or instance:alertmanager_notifications_failed:increase15m and on (cluster, instance) max_over_time(up[5m]) > up
      - record: receiver:alertmanager_notification_requests_accepted:increase15m
        expr: sum by (cluster, integration, receiver_name) (increase(alertmanager_notification_requests_total[15m]) - increase(alertmanager_notification_requests_failed_total[15m]))
      - record: receiver:alertmanager_notifications:stuck
        expr: sum by (cluster, integration, receiver_name) (increase(alertmanager_notification_requests_failed_total[6m])) > 0 and sum by (cluster, integration, receiver_name) (increase(alertmanager_notification_requests_failed_total[6m] offset 6m)) > 0 and sum by (cluster, integration, receiver_name) (increase(alertmanager_notification_requests_failed_total[6m] offset 12m)) > 0 unless receiver:alertmanager_notification_requests_accepted:increase15m > 0.5 or sum by (cluster, integration, receiver_name) (increase(alertmanager_notifications_failed_total{integration="webhook", receiver_name=""}[6m])) > 0 and sum by (cluster, integration, receiver_name) (increase(alertmanager_notifications_failed_total{integration="webhook", receiver_name=""}[6m] offset 6m)) > 0 and sum by (cluster, integration, receiver_name) (increase(alertmanager_notifications_failed_total{integration="webhook", receiver_name=""}[6m] offset 12m)) > 0
      - record: receiver:alertmanager_notifications:dead
        expr: (sum by (cluster, integration, receiver_name) (instance:alertmanager_notifications_failed:increase15m) > 1.5 and sum by (cluster, integration, receiver_name) (instance:alertmanager_notifications_failed:increase15m) / sum by (cluster, integration, receiver_name) (increase(alertmanager_notifications_total[15m])) > 0.5 or receiver:alertmanager_notifications:stuck) unless (receiver:alertmanager_notification_requests_accepted:increase15m > 0.5 unless receiver:alertmanager_notification_requests_accepted:increase15m{integration="webhook", receiver_name=""})
      - record: instance:alerting_config_last_reload_successful:newest
        expr: prometheus_config_last_reload_successful or alertmanager_config_last_reload_successful or instance:alerting_config_last_reload_successful:newest and on (cluster, instance) max_over_time(up[5m]) > up
      - record: instance:alertmanager_cluster_members:newest
        expr: alertmanager_cluster_members or instance:alertmanager_cluster_members:newest and on (cluster, instance) max_over_time(up[5m]) > up
      - alert: AllSourcesSilent
        expr: (max by (cluster) (rackwatch_scrapes:target_up{source=~"lxd|incus|ovn|frr"} or rackwatch_scrapes:target_up{source="ceph"} unless on (cluster) rackwatch_scrapes:monitors_reachable == 0) == 0 and count by (cluster) (count by (cluster, source) (rackwatch_scrapes:target_up{source=~"lxd|incus|ceph|ovn|frr"})) > 1) unless on (cluster) rackwatch_scrapes:rackwatch_accepted{alert="AllSourcesSilent"}
        for: 2m
        keep_firing_for: 14m
        labels:
          severity: critical
          component: rackwatch
      - alert: TargetSilent
        expr: (rackwatch_scrapes:target_up{source!~"lxd|incus|ceph|ovn|frr|bmc|node"} == 0 or label_replace(rackwatch_scrapes:target_up{source="node"}, "absent", "$1", "target", "(.*)") == 0 or rackwatch_scrapes:target_up{source=~"lxd|incus", target="instances"} == 0) unless on (cluster, source, target) rackwatch_scrapes:rackwatch_accepted{alert="TargetSilent"}
        for: 5m
        keep_firing_for: 5m
        labels:
          severity: warning
          component: rackwatch
      - alert: ClusterSilent
        expr: (max without (target) (rackwatch_scrapes:target_up{source=~"lxd|incus", target="cluster"}) == 0) unless on (cluster) rackwatch_scrapes:rackwatch_accepted{alert="ClusterSilent"}
        for: 3m
        keep_firing_for: 7m
        labels:
          severity: critical
          component: lxd
      - alert: MemberSilent
        expr: (max without (source, target) (label_replace(rackwatch_scrapes:target_up{source=~"lxd|incus", target!~"cluster|instances"}, "member", "$1", "target", "(.*)")) == 0) unless on (cluster, member) rackwatch_scrapes:rackwatch_accepted{alert="MemberSilent"}
        for: 5m
        keep_firing_for: 5m
        labels:
          severity: warning
          component: lxd
          absent: "{{ $labels.member }}"
          scope: member
      - alert: CephSilent
        expr: (max without (target) (rackwatch_scrapes:target_up{source="ceph"}) == 0 unless on (cluster) rackwatch_scrapes:monitors_reachable > 0) unless on (cluster) rackwatch_scrapes:rackwatch_accepted{alert="CephSilent"}
        for: 3m
        keep_firing_for: 12m
        labels:
          severity: critical
          component: ceph
      - alert: OvnSilent
        expr: (max without (target) (rackwatch_scrapes:target_up{source="ovn", target="ovn"}) == 0) unless on (cluster) rackwatch_scrapes:rackwatch_accepted{alert="OvnSilent"}
        for: 3m
        keep_firing_for: 12m
        labels:
          severity: critical
          component: ovn
      - alert: OvnVswitchSilent
        expr: (max without (source, target) (label_replace(rackwatch_scrapes:target_up{source="ovn", target!="ovn"}, "member", "$1", "target", "(.*)")) == 0) unless on (cluster, member) rackwatch_scrapes:rackwatch_accepted{alert="OvnVswitchSilent"}
        for: 5m
        keep_firing_for: 5m
        labels:
          severity: warning
          component: ovn
          absent: "{{ $labels.member }}"
          scope: member
      - alert: FrrAllRoutersSilent
        expr: (max without (target) (rackwatch_scrapes:target_up{source="frr"}) == 0) unless on (cluster) rackwatch_scrapes:rackwatch_accepted{alert="FrrAllRoutersSilent"}
        for: 2m
        keep_firing_for: 10m
        labels:
          severity: critical
          component: frr
      - alert: FrrRouterSilent
        expr: ((max without (source) (rackwatch_scrapes:target_up{source="frr"}) == 0) * on (cluster, target) group_left (absent) rackwatch_scrapes:target_absent or ignoring (absent) max without (source) (rackwatch_scrapes:target_up{source="frr"}) == 0) unless on (cluster, target) rackwatch_scrapes:rackwatch_accepted{alert="FrrRouterSilent"}
        for: 5m
        keep_firing_for: 5m
        labels:
          severity: warning
          component: frr
          maintenance: expected
      - alert: BmcSilent
        expr: (max without (protocol) (rackwatch_scrapes:bmc_up) == 0) unless on (cluster, member) rackwatch_scrapes:rackwatch_accepted{alert="BmcSilent"}
        for: 15m
        keep_firing_for: 5m
        labels:
          severity: warning
          component: hardware
      - alert: RackwatchCollectorFailing
        expr: (rackwatch_scrapes:collector_success == 0 and on (cluster, source, target) rackwatch_scrapes:target_up == 1) unless on (cluster, source, target, collector) rackwatch_scrapes:rackwatch_accepted{alert="RackwatchCollectorFailing"}
        for: 10m
        keep_firing_for: 5m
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
        expr: (label_replace(rackwatch_scrapes:expected_missing, "maintenance", "expected", "kind", "target") == 1) unless on (cluster, source, target, kind, name) rackwatch_scrapes:rackwatch_accepted{alert="ExpectedMissing"}
        for: 15m
        keep_firing_for: 5m
        labels:
          severity: warning
          component: rackwatch
          absent: "{{ $labels.member }}"
          scope: member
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
      - alert: RackwatchReportNotSent
        expr: rackwatch_scrapes:rackwatch_finding{check="RackwatchReportNotSent"} == 1
        for: 60m
        keep_firing_for: 5m
        labels:
          severity: info
          component: rackwatch
      - alert: RackwatchStateNotSaved
        expr: (instance:rackwatch_expectations_saved:newest == 0) unless on (cluster) rackwatch_scrapes:rackwatch_accepted{alert="RackwatchStateNotSaved"}
        for: 10m
        keep_firing_for: 5m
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
        expr: rackwatch_scrapes:rackwatch_finding{check="AlertingInterrupted"} == 1
        for: 10m
        keep_firing_for: 5m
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
