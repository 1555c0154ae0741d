# Generated from src/checks, src/rules and the runbooks by `npm run rules`.
groups:
# Alerts about the monitoring itself, which rackwatch cannot judge.

- name: rackwatch
  rules:
  # A scrape target counts as rackwatch if its job is called rackwatch, if it has the label `exporter: rackwatch`,
  # or if it has responded as one within the last day.
  - record: instance:rackwatch_scrapes:success_ratio3m
    expr: >-
      avg_over_time(up[3m]) and on (cluster, job, instance)
      (up{job="rackwatch"} or up{exporter="rackwatch"} or last_over_time(rackwatch_build_info[1d]))

  - record: receiver:alertmanager_notification_requests_accepted:increase15m
    expr: >-
      sum by (cluster, integration, receiver_name) (increase(alertmanager_notification_requests_total[15m]))
      - sum by (cluster, integration, receiver_name) (increase(alertmanager_notification_requests_failed_total[15m]))

  # Alertmanager repeats a failed notification, so only repeated failures in more than half of all attempts count. The
  # other two terms find failures that last for 18 minutes: the digest only counts as failed after a day, and without
  # names of receivers, the notifications to the dead man's switch outnumber those to a failing webhook.
  - record: receiver:alertmanager_notifications:failing
    expr: >-
      sum by (cluster, integration, receiver_name) (increase(alertmanager_notifications_failed_total[15m])) > 1.5
      and sum by (cluster, integration, receiver_name) (increase(alertmanager_notifications_failed_total[15m])) / sum by (cluster, integration, receiver_name) (increase(alertmanager_notifications_total[15m])) > 0.5
      and sum by (cluster, integration, receiver_name) (last_over_time(alertmanager_notifications_failed_total[4m]))
      or sum by (cluster, integration, receiver_name) (increase(alertmanager_notification_requests_failed_total[6m])) > 0
      and sum by (cluster, integration, receiver_name) (increase(alertmanager_notification_requests_failed_total[6m] offset 6m)) > 0
      and sum by (cluster, integration, receiver_name) (increase(alertmanager_notification_requests_failed_total[6m] offset 12m)) > 0 unless receiver:alertmanager_notification_requests_accepted:increase15m > 0.5
      or sum by (cluster, integration, receiver_name) (increase(alertmanager_notifications_failed_total{integration="webhook", receiver_name=""}[6m])) > 0
      and sum by (cluster, integration, receiver_name) (increase(alertmanager_notifications_failed_total{integration="webhook", receiver_name=""}[6m] offset 6m)) > 0
      and sum by (cluster, integration, receiver_name) (increase(alertmanager_notifications_failed_total{integration="webhook", receiver_name=""}[6m] offset 12m)) > 0

  # Failing receivers without a recent success. The successes of unnamed webhooks can be those of the dead man's switch.
  - record: receiver:alertmanager_notifications:dead
    expr: >-
      receiver:alertmanager_notifications:failing unless (receiver:alertmanager_notification_requests_accepted:increase15m > 0.5
      unless receiver:alertmanager_notification_requests_accepted:increase15m{integration="webhook", receiver_name=""})

  # For every rackwatch process, fewer than 25 % of the scrapes in the last three minutes have succeeded.
  # One replica that responds is enough. A restart fails only two to four scrapes. The second line is for a rackwatch
  # that responds, but never finishes its start or no longer updates its alerts.
  - alert: RackwatchDown
    expr: >-
      max by (cluster) (instance:rackwatch_scrapes:success_ratio3m) < 0.25
      or group by (cluster) (rackwatch_rules_info and rackwatch_rules_info offset 5m)
      unless on (cluster) changes(rackwatch_alerts_timestamp_seconds[15m]) > 0
    for: 1m # with the three minutes of the average, this is over twice the duration of a restart
    keep_firing_for: 5m # a process that keeps crashing answers now and then
    labels: {severity: critical, component: rackwatch, ruleset: rackwatch}
    annotations:
      summary: rackwatch is down
      description: Its scrapes fail, or it no longer updates its alerts, so they can neither fire nor end. Check that rackwatch runs, and look at the Targets page of Prometheus.
      runbook_url: /runbooks/RackwatchDown.md
      dashboard_url: /d/rackwatch-self
      dashboard_panel: "10963"
      last_seen: &rackwatch-last_seen '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
      last_seen_local: &rackwatch-last_seen_local '{{ range printf "time() + topk(1, rackwatch_utc_offset_seconds{cluster=%q} or on () last_over_time(rackwatch_utc_offset_seconds{cluster=%[1]q}[1d]))" $labels.cluster | query }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}'

  # Fewer than 90 % of the scrapes of a rackwatch process have succeeded within the last 15 minutes, and they have failed
  # repeatedly.
  # One or two outages also lower the average, but RackwatchDown or RackwatchReplicaDown reports those.
  - alert: RackwatchScrapesFailing
    expr: avg_over_time(up[15m]) < 0.9 and changes(up[30m]) > 4 and instance:rackwatch_scrapes:success_ratio3m
    for: 10m # longer than an upgrade with its restarts
    keep_firing_for: 15m # the average of 15 minutes varies around the threshold
    labels: {severity: warning, component: rackwatch, ruleset: rackwatch}
    annotations:
      summary: Only {{ $value | humanizePercentage }} of the scrapes of rackwatch at {{ $labels.instance }} succeed
      description: Alerts are late. The Targets page of Prometheus shows the reason, and scrape_duration_seconds shows whether scrapes are slow.
      runbook_url: /runbooks/RackwatchScrapesFailing.md
      dashboard_url: /d/rackwatch-self
      dashboard_panel: "10963"
      last_seen: *rackwatch-last_seen
      last_seen_local: *rackwatch-last_seen_local

  # For one of several rackwatch processes, fewer than 25 % of the scrapes in the last three minutes have succeeded.
  - alert: RackwatchReplicaDown
    expr: instance:rackwatch_scrapes:success_ratio3m < 0.25 and on (cluster) instance:rackwatch_scrapes:success_ratio3m >= 0.25
    for: 10m # the host of the replica may be rebooting
    keep_firing_for: 5m # a process that keeps crashing answers now and then
    labels: {severity: info, component: rackwatch, ruleset: rackwatch}
    annotations:
      summary: rackwatch at {{ $labels.instance }} is not scraped
      description: Alerts still work, because another replica responds. Check that rackwatch runs there.
      runbook_url: /runbooks/RackwatchReplicaDown.md
      dashboard_url: /d/rackwatch-self
      dashboard_panel: "10963"
      last_seen: *rackwatch-last_seen
      last_seen_local: *rackwatch-last_seen_local

  # Prometheus does not have the rule file `faults.yml` of the rackwatch release that it scrapes.
  # faults.yml records its digest, and rackwatch exports the one that it needs. One such replica is enough.
  - alert: RackwatchRulesOutdated
    expr: >-
      group by (cluster) (last_over_time(rackwatch_build_info[5m]))
      unless on (cluster) (last_over_time(rackwatch_rules_info[5m]) and on (digest) rackwatch:rules:info)
    for: 5m # an upgrade replaces the program and the rules one after the other
    labels: {severity: critical, component: rackwatch, ruleset: rackwatch}
    annotations:
      summary: rackwatch and its alert rules are from different releases
      description: Faults may raise no alert now. Run rackwatch configure, or load the rule files of the running release, including faults.yml.
      runbook_url: /runbooks/RackwatchRulesOutdated.md
      dashboard_url: /d/rackwatch-self
      dashboard_panel: "10963"
      last_seen: *rackwatch-last_seen
      last_seen_local: *rackwatch-last_seen_local

  # This alert always fires, to prove that alerts are delivered.
  # It ends while both mail and the pager fail. `rackwatch configure` names your receivers instead.
  - alert: Watchdog
    expr: vector(1) unless on () (receiver:alertmanager_notifications:dead{integration="email"} and on () receiver:alertmanager_notifications:dead{integration!="email"})
    labels: {severity: none, component: rackwatch, ruleset: rackwatch}
    annotations:
      summary: Alerting works
      description: This alert always fires. If the dead man's switch does not receive it any more, Prometheus, Alertmanager or the connection to that service has failed, or no receiver of critical alerts works.
      runbook_url: /runbooks/Watchdog.md
      dashboard_url: /d/rackwatch-self

  # Prometheus failed to evaluate rules.
  - alert: PrometheusRulesFailing
    expr: sum by (cluster, rule_group) (increase(prometheus_rule_evaluation_failures_total[5m])) > 0
    for: 5m # a restart may cause a single failure
    labels: {severity: warning, component: rackwatch, ruleset: rackwatch}
    annotations:
      summary: Prometheus cannot evaluate its rules
      description: Rules of {{ $labels.rule_group }} fail, so their alerts cannot fire. The log of Prometheus and its Rules page show the error.
      runbook_url: /runbooks/PrometheusRulesFailing.md
      dashboard_url: /d/rackwatch-self
      dashboard_panel: "85944"
      last_seen: *rackwatch-last_seen
      last_seen_local: *rackwatch-last_seen_local

  # Within 15 minutes, more than 50 % of Alertmanager's notifications to a receiver have failed and the number of failures
  # exceeds 1.5, or the receiver has kept failing since.
  # There is one alert per receiver if Alertmanager runs with --enable-feature=receiver-name-in-metrics, and otherwise
  # one per integration.
  - alert: AlertmanagerNotificationsFailing
    expr: receiver:alertmanager_notifications:failing
    for: 1m # the range of the query already delays the alert
    keep_firing_for: 15m # there may be no notifications to send for a while
    labels: {severity: critical, component: rackwatch, ruleset: rackwatch}
    annotations:
      summary: Notifications by {{ or $labels.receiver_name $labels.integration }} fail
      description: You may have missed alerts. Read the log of Alertmanager, then test the receiver with rackwatch rehearse InstanceDown.
      runbook_url: /runbooks/AlertmanagerNotificationsFailing.md
      dashboard_url: /d/rackwatch-self
      dashboard_panel: "91344"
      last_seen: *rackwatch-last_seen
      last_seen_local: *rackwatch-last_seen_local

  # Prometheus could not send alerts to any Alertmanager and dropped them.
  - alert: PrometheusAlertsDropped
    expr: sum without (alertmanager) (increase(prometheus_notifications_dropped_total[5m])) > 0
    for: 5m # a restart of Alertmanager loses nothing, because firing alerts are sent again every minute
    keep_firing_for: 10m # there may be no notifications to send for a while
    labels: {severity: warning, component: rackwatch, ruleset: rackwatch}
    annotations:
      summary: Prometheus at {{ $labels.instance }} cannot send its alerts to any Alertmanager
      description: You received this message because an Alertmanager accepts alerts again, or from another Prometheus. Check that Alertmanager runs, and check the section alerting in prometheus.yml.
      runbook_url: /runbooks/PrometheusAlertsDropped.md
      dashboard_url: /d/rackwatch-self
      dashboard_panel: "85944"
      last_seen: *rackwatch-last_seen
      last_seen_local: *rackwatch-last_seen_local

  # Prometheus or Alertmanager rejected its configuration at the last reload.
  - alert: AlertingReloadFailed
    expr: >-
      last_over_time(prometheus_config_last_reload_successful[4m]) == 0
      or last_over_time(alertmanager_config_last_reload_successful[4m]) == 0
    for: 5m # time to correct a mistake and reload again
    keep_firing_for: 5m # a correction may be wrong again
    labels: {severity: warning, component: rackwatch, ruleset: rackwatch}
    annotations:
      summary: "{{ $labels.job }} at {{ $labels.instance }} has rejected its configuration"
      description: It still uses the old one, and would not start after a restart. promtool check config and amtool check-config show the line of the mistake.
      runbook_url: /runbooks/AlertingReloadFailed.md
      dashboard_url: /d/rackwatch-self
      dashboard_panel: "11738"
      last_seen: *rackwatch-last_seen
      last_seen_local: *rackwatch-last_seen_local

  # The Alertmanagers of a cluster are not connected to each other.
  - alert: AlertmanagerMeshBroken
    expr: >-
      min by (cluster) (last_over_time(alertmanager_cluster_members[4m]))
      < count by (cluster) (last_over_time(alertmanager_cluster_members[4m]))
    for: 15m # longer than a restart and the subsequent DNS lookup of the peers
    keep_firing_for: 5m # a weak link connects them now and then
    labels: {severity: info, component: rackwatch, ruleset: rackwatch}
    annotations:
      summary: Alertmanagers are not connected to each other
      description: All notifications are sent twice, and silences only apply to one Alertmanager. Compare --cluster.peer of both, and test port 9094 with TCP and UDP.
      runbook_url: /runbooks/AlertmanagerMeshBroken.md
      dashboard_url: /d/rackwatch-self
      dashboard_panel: "11738"
      last_seen: *rackwatch-last_seen
      last_seen_local: *rackwatch-last_seen_local

  # The rackwatch target in Prometheus has a label that its alerts use themselves, such as `role`, `name` or `project`, or its
  # replicas differ in a label other than `instance`, `replica` and `job`, such as `pod`.
  # `zone` only conflicts if rackwatch reads DNS. The last line counts the replicas whose labels differ.
  - alert: RackwatchLabelConflict
    expr: >-
      group without (instance, replica, job, version, revision, node_version, demo) (
      rackwatch_build_info unless group without (absent, adapter, address, afi, alert_id, alertname, backend, battery, bfd_name, cErrDisableIfStatusVlanIndex, chassis, check, ciscoEnvMonFanStatusDescr, ciscoEnvMonSupplyStatusDescr, ciscoEnvMonTemperatureStatusDescr, collector, controller, daemon, datapath, db, description, device, device_class, digest, domain, drive, driver, fault, filesystem, fingerprint, flag, fstype, id, ifAlias, ifName, insight, interface, join, kind, lag, local, local_as, maintenance, manager, manufacturer, member, module, mon, mountpoint, multihop, name, neighbor, neighbor_port, network, nexthop, nic, number, origin, osd, outage, part, peer, peer_as, pool, prefix, processor, product, project, proto, protocol, proxy, psu, redundancy, resource, role, router, safi, sensor, server, severity, source, sources, state, subinterface, switch, system, target, thing, vip, volume, vrf, vrid, warning, zpool) (rackwatch_build_info)
      or rackwatch_build_info and on (cluster, job, instance) {__name__=~"dns_answer_correct|nsd_zone_state", exported_zone!=""})
      or on (cluster) max by (cluster) (count by (cluster, sources) (group without (instance, replica, job) (rackwatch_alerts_rank))) > 1
    for: 10m # the series of a changed target remain for five minutes
    keep_firing_for: 5m # a failed scrape hides the labels
    labels: {severity: warning, component: rackwatch, ruleset: rackwatch}
    annotations:
      summary: "{{ if gt $value 1.0 }}The replicas of rackwatch have different labels in Prometheus{{ else }}The target of rackwatch has a label that its alerts need{{ end }}"
      description: "{{ if gt $value 1.0 }}Each replica raises alerts of its own. Only instance, replica and job may differ.{{ else }}Alerts name the wrong object or are missing. This alert has the labels of the target.{{ end }} Remove the label from this job with labeldrop in relabel_configs."
      runbook_url: /runbooks/RackwatchLabelConflict.md
      dashboard_url: /d/rackwatch-self
      dashboard_panel: "10963"
      last_seen: *rackwatch-last_seen
      last_seen_local: *rackwatch-last_seen_local
