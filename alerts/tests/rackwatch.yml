# One test an alert: silent, firing, firing or not in maintenance (the labels that mute it in Alertmanager), and over.
rule_files:
  - ../rules/rackwatch.yml
evaluation_interval: 1m
tests:
  - name: Watchdog
    interval: 1m
    input_series:
      - series: 'up{job="rackwatch",instance="a:9947"}'
        values: '1x9 0x5 1x7 0x5 1x4'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x23 1x10'
    alert_rule_test:
      # always
      - eval_time: 9m
        alertname: Watchdog
        exp_alerts:
          - exp_labels:
              component: 'rackwatch'
              severity: 'none'
            exp_annotations:
              summary: 'Alerting works'
              description: This alert always fires. If the dead man's switch does not receive it any more, Prometheus, Alertmanager or the connection to that service has failed.
              runbook_url: '/runbooks/Watchdog.md'
              dashboard_url: '/d/rackwatch-self'
      # always
      - eval_time: 11m
        alertname: Watchdog
        exp_alerts:
          - exp_labels:
              component: 'rackwatch'
              severity: 'none'
            exp_annotations:
              summary: 'Alerting works'
              description: This alert always fires. If the dead man's switch does not receive it any more, Prometheus, Alertmanager or the connection to that service has failed.
              runbook_url: '/runbooks/Watchdog.md'
              dashboard_url: '/d/rackwatch-self'
      # always
      - eval_time: 18m
        alertname: Watchdog
        exp_alerts:
          - exp_labels:
              component: 'rackwatch'
              severity: 'none'
            exp_annotations:
              summary: 'Alerting works'
              description: This alert always fires. If the dead man's switch does not receive it any more, Prometheus, Alertmanager or the connection to that service has failed.
              runbook_url: '/runbooks/Watchdog.md'
              dashboard_url: '/d/rackwatch-self'
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="Watchdog", alertstate="firing"}'
        eval_time: 25m
        exp_samples:
          - labels: 'ALERTS{alertname="Watchdog", alertstate="firing", component="rackwatch", severity="none"}'
            value: 1

  - name: RackwatchDown
    interval: 1m
    input_series:
      - series: 'up{job="rackwatch",instance="a:9947"}'
        values: '1x9 0x7 1x12 0x10 1x4'
      - series: 'rackwatch_build_info{job="rackwatch",instance="a:9947",version="1",node_version="v20",demo=""}'
        values: '1x9 stale _x7 1x12 stale _x10 1x4'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x30 1x16'
    alert_rule_test:
      # silent
      - eval_time: 11m
        alertname: RackwatchDown
        exp_alerts: []
      # fires
      - eval_time: 14m
        alertname: RackwatchDown
        exp_alerts:
          - exp_labels:
              component: 'rackwatch'
              severity: 'critical'
            exp_annotations:
              summary: No scrape of rackwatch succeeds
              description: For every rackwatch process, less than a quarter of the scrapes in the last three minutes have succeeded (at most 0%). Other alerts of this cluster may neither fire nor end. Start with systemctl status rackwatch, and the page of targets in Prometheus.
              runbook_url: '/runbooks/RackwatchDown.md'
              dashboard_url: '/d/rackwatch-self'
              dashboard_panel: '10963'
              verdict: ''
      # recovers
      - eval_time: 28m
        alertname: RackwatchDown
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="RackwatchDown", alertstate="firing"}'
        eval_time: 38m
        exp_samples:
          - labels: 'ALERTS{alertname="RackwatchDown", alertstate="firing", component="rackwatch", severity="critical"}'
            value: 1

  # Three of four scrapes succeed. No sample is just a quarter of an hour old at 40m: Prometheus 3 leaves that one out, 2 does not.
  - name: RackwatchScrapesFailing
    interval: 15s
    input_series:
      - series: 'up{job="rackwatch",instance="a:9947"}'
        values: '1x60 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 _ 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1x180 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x400 1x220'
    alert_rule_test:
      # silent
      - eval_time: 20m
        alertname: RackwatchScrapesFailing
        exp_alerts: []
      # fires
      - eval_time: 40m
        alertname: RackwatchScrapesFailing
        exp_alerts:
          - exp_labels:
              component: 'rackwatch'
              instance: 'a:9947'
              job: 'rackwatch'
              severity: 'warning'
            exp_annotations:
              summary: Only 75% of the scrapes of rackwatch at a:9947 succeed
              description: 75% of the scrapes of rackwatch at a:9947 in the last 15 minutes have succeeded. Alerts are late, and those with a long `for` may not fire. The page of targets in Prometheus shows the reason, and scrape_duration_seconds shows whether scrapes are slow.
              runbook_url: '/runbooks/RackwatchScrapesFailing.md'
              dashboard_url: '/d/rackwatch-self'
              dashboard_panel: '10963'
              verdict: ''
      # recovers
      - eval_time: 1h27m
        alertname: RackwatchScrapesFailing
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="RackwatchScrapesFailing", alertstate="firing"}'
        eval_time: 2h
        exp_samples:
          - labels: 'ALERTS{alertname="RackwatchScrapesFailing", alertstate="firing", component="rackwatch", instance="a:9947", job="rackwatch", severity="warning"}'
            value: 1

  - name: RackwatchReplicaDown
    interval: 1m
    input_series:
      - series: 'up{job="lxd",instance="a:9947"}'
        values: '1x80'
      - series: 'up{job="lxd",instance="b:9947"}'
        values: '1x9 0x17 1x15 0x25 1x4'
      - series: 'rackwatch_build_info{job="lxd",instance="a:9947",version="1",node_version="v20",demo=""}'
        values: '1x80'
      - series: 'rackwatch_build_info{job="lxd",instance="b:9947",version="1",node_version="v20",demo=""}'
        values: '1x9 stale _x17 1x15 stale _x25 1x4'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x42 1x28'
    alert_rule_test:
      # silent
      - eval_time: 19m
        alertname: RackwatchReplicaDown
        exp_alerts: []
      # fires
      - eval_time: 24m
        alertname: RackwatchReplicaDown
        exp_alerts:
          - exp_labels:
              component: 'rackwatch'
              instance: 'b:9947'
              job: 'lxd'
              maintenance: 'expected'
              severity: 'info'
            exp_annotations:
              summary: 'rackwatch at b:9947 is not scraped'
              description: One of the rackwatch processes has not responded for ten minutes. Alerts still work as long as another one responds. Start with systemctl status rackwatch there.
              runbook_url: '/runbooks/RackwatchReplicaDown.md'
              dashboard_url: '/d/rackwatch-self'
              dashboard_panel: '10963'
              verdict: ''
      # recovers
      - eval_time: 39m
        alertname: RackwatchReplicaDown
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="RackwatchReplicaDown", alertstate="firing"}'
        eval_time: 60m
        exp_samples:
          - labels: 'ALERTS{alertname="RackwatchReplicaDown", alertstate="firing", component="rackwatch", instance="b:9947", job="lxd", maintenance="expected", severity="info"}'
            value: 1

  - name: RackwatchConfigReloadFailed
    interval: 1m
    input_series:
      - series: 'rackwatch_config_last_reload_successful{instance="a:9947"}'
        values: '1x9 0x10 1x12 0x10 1x4'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x33 1x15'
    alert_rule_test:
      # silent
      - eval_time: 14m
        alertname: RackwatchConfigReloadFailed
        exp_alerts: []
      # fires
      - eval_time: 16m
        alertname: RackwatchConfigReloadFailed
        exp_alerts:
          - exp_labels:
              component: 'rackwatch'
              instance: 'a:9947'
              severity: 'warning'
            exp_annotations:
              summary: rackwatch has rejected its configuration
              description: rackwatch at a:9947 has rejected its file at the last reload and still uses the old configuration. It would not start after a restart. rackwatch check --config FILE shows line and column of the mistake.
              runbook_url: '/runbooks/RackwatchConfigReloadFailed.md'
              dashboard_url: '/d/rackwatch-self'
              dashboard_panel: '62497'
              verdict: ''
      # recovers
      - eval_time: 28m
        alertname: RackwatchConfigReloadFailed
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="RackwatchConfigReloadFailed", alertstate="firing"}'
        eval_time: 40m
        exp_samples:
          - labels: 'ALERTS{alertname="RackwatchConfigReloadFailed", alertstate="firing", component="rackwatch", instance="a:9947", severity="warning"}'
            value: 1

  - name: RackwatchCollectorFailing
    interval: 1m
    input_series:
      - series: 'rackwatch_collector_success{instance="a:9947",source="ceph",target="cluster",collector="pools"}'
        values: '1x9 0x15 1x12 0x15 1x4'
      - series: 'rackwatch_target_up{instance="a:9947",source="ceph",target="cluster"}'
        values: '1x59'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x38 1x20'
    alert_rule_test:
      # silent
      - eval_time: 19m
        alertname: RackwatchCollectorFailing
        exp_alerts: []
      # fires
      - eval_time: 21m
        alertname: RackwatchCollectorFailing
        exp_alerts:
          - exp_labels:
              collector: 'pools'
              component: 'rackwatch'
              maintenance: 'expected'
              severity: 'warning'
              source: 'ceph'
              target: 'cluster'
            exp_annotations:
              summary: 'Collector ceph/pools fails on cluster'
              description: The target responds, but this collector has failed for ten minutes. Its metrics are missing, and alerts that use them cannot fire. The status page of rackwatch and rackwatch_collector_errors_total show the reason.
              runbook_url: '/runbooks/RackwatchCollectorFailing.md'
              dashboard_url: '/d/rackwatch-self'
              dashboard_panel: '96015'
              verdict: ''
      # recovers
      - eval_time: 33m
        alertname: RackwatchCollectorFailing
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="RackwatchCollectorFailing", alertstate="firing"}'
        eval_time: 50m
        exp_samples:
          - labels: 'ALERTS{alertname="RackwatchCollectorFailing", alertstate="firing", collector="pools", component="rackwatch", maintenance="expected", severity="warning", source="ceph", target="cluster"}'
            value: 1

  - name: RackwatchSeriesRepeated
    interval: 1m
    input_series:
      - series: 'rackwatch_collector_repeated_series{instance="a:9947",source="bmc",target="abydos",collector="sensors"}'
        values: '0x9 2x25 0x12 2x25 0x4'
      - series: 'rackwatch_collector_repeated_series{instance="a:9947",source="bmc",target="orilla",collector="sensors"}'
        values: '0x79'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x48 1x30'
    alert_rule_test:
      # silent
      - eval_time: 24m
        alertname: RackwatchSeriesRepeated
        exp_alerts: []
      # fires
      - eval_time: 26m
        alertname: RackwatchSeriesRepeated
        exp_alerts:
          - exp_labels:
              collector: 'sensors'
              component: 'rackwatch'
              severity: 'info'
              source: 'bmc'
              target: 'abydos'
            exp_annotations:
              summary: Collector bmc/sensors has duplicate series for abydos
              description: 2 series of this collector have the same labels as others and are not exposed, so faults in them are not detected. This is a bug of rackwatch, or abydos has two things with the same name.
              runbook_url: '/runbooks/RackwatchSeriesRepeated.md'
              dashboard_url: '/d/rackwatch-self'
              dashboard_panel: '72549'
              verdict: ''
      # recovers
      - eval_time: 46m
        alertname: RackwatchSeriesRepeated
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="RackwatchSeriesRepeated", alertstate="firing"}'
        eval_time: 65m
        exp_samples:
          - labels: 'ALERTS{alertname="RackwatchSeriesRepeated", alertstate="firing", collector="sensors", component="rackwatch", severity="info", source="bmc", target="abydos"}'
            value: 1

  - name: RackwatchSamplesRefused
    interval: 1m
    input_series:
      - series: 'rackwatch_refused_samples{instance="a:9947",source="lxd",member="abydos"}'
        values: '0x9 3x20 0x29 3x40'
      - series: 'rackwatch_impossible_samples{instance="a:9947",source="lxd",member="abydos"}'
        values: '0x100'
      - series: 'rackwatch_refused_samples{instance="a:9947",source="lxd",member="orilla"}'
        values: '0x100'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x59 1x41'
    alert_rule_test:
      # silent
      - eval_time: 19m
        alertname: RackwatchSamplesRefused
        exp_alerts: []
      # fires
      - eval_time: 22m
        alertname: RackwatchSamplesRefused
        exp_alerts:
          - exp_labels:
              component: 'rackwatch'
              member: 'abydos'
              severity: 'warning'
              source: 'lxd'
            exp_annotations:
              summary: abydos returns metrics that rackwatch drops or changes
              description: 3 lines of the metrics of abydos were dropped or lost a label. Either the server is newer than rackwatch and has new labels, or the name of a disk or network card inside an instance contains a forged series. rackwatch doctor shows which.
              runbook_url: '/runbooks/RackwatchSamplesRefused.md'
              dashboard_url: '/d/rackwatch-self'
              dashboard_panel: '15686'
              verdict: ''
      # recovers
      - eval_time: 45m
        alertname: RackwatchSamplesRefused
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="RackwatchSamplesRefused", alertstate="firing"}'
        eval_time: 85m
        exp_samples:
          - labels: 'ALERTS{alertname="RackwatchSamplesRefused", alertstate="firing", component="rackwatch", member="abydos", severity="warning", source="lxd"}'
            value: 1

  - name: RackwatchSeriesLeftOut
    interval: 1m
    input_series:
      - series: 'rackwatch_series_left_out{instance="a:9947",source="lxd",target="abydos"}'
        values: '0x9 120x30 0x19 120x40'
      - series: 'rackwatch_series_left_out{instance="a:9947",source="lxd",target="orilla"}'
        values: '0x100'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x59 1x41'
    alert_rule_test:
      # silent
      - eval_time: 22m
        alertname: RackwatchSeriesLeftOut
        exp_alerts: []
      # fires
      - eval_time: 27m
        alertname: RackwatchSeriesLeftOut
        exp_alerts:
          - exp_labels:
              component: 'rackwatch'
              severity: 'warning'
              source: 'lxd'
              target: 'abydos'
            exp_annotations:
              summary: 'lxd/abydos has more series than max_series allows'
              description: 120 series are not exposed, and alerts that use them cannot fire. Drop families that you do not need (drop_families), or increase max_series.
              runbook_url: '/runbooks/RackwatchSeriesLeftOut.md'
              dashboard_url: '/d/rackwatch-self'
              dashboard_panel: '15686'
              verdict: ''
      # recovers
      - eval_time: 55m
        alertname: RackwatchSeriesLeftOut
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="RackwatchSeriesLeftOut", alertstate="firing"}'
        eval_time: 85m
        exp_samples:
          - labels: 'ALERTS{alertname="RackwatchSeriesLeftOut", alertstate="firing", component="rackwatch", severity="warning", source="lxd", target="abydos"}'
            value: 1

  - name: RackwatchFaultCaught
    interval: 1m
    input_series:
      - series: 'rackwatch_faults_total{instance="a:9947"}'
        values: '0x9 1x70 2x40'
      - series: 'rackwatch_faults_total{instance="b:9947"}'
        values: '0x120'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x59 1x61'
    alert_rule_test:
      # silent
      - eval_time: 9m
        alertname: RackwatchFaultCaught
        exp_alerts: []
      # fires
      - eval_time: 12m
        alertname: RackwatchFaultCaught
        exp_alerts:
          - exp_labels:
              component: 'rackwatch'
              instance: 'a:9947'
              severity: 'info'
            exp_annotations:
              summary: rackwatch has a bug, and continues
              description: An unexpected error occurred in rackwatch at a:9947. The process continues, but data of a target may be missing. Its log contains the stack trace.
              runbook_url: '/runbooks/RackwatchFaultCaught.md'
              dashboard_url: '/d/rackwatch-self'
              dashboard_panel: '62497'
              verdict: ''
      # recovers
      - eval_time: 78m
        alertname: RackwatchFaultCaught
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="RackwatchFaultCaught", alertstate="firing"}'
        eval_time: 85m
        exp_samples:
          - labels: 'ALERTS{alertname="RackwatchFaultCaught", alertstate="firing", component="rackwatch", instance="a:9947", severity="info"}'
            value: 1

  - name: RackwatchLogLost
    interval: 1m
    input_series:
      - series: 'rackwatch_log_lines_dropped_total{instance="a:9947"}'
        values: '0x9 2+2x9 20x50 22+2x40'
      - series: 'rackwatch_log_lines_dropped_total{instance="b:9947"}'
        values: '0x120'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x59 1x61'
    alert_rule_test:
      # silent
      - eval_time: 9m
        alertname: RackwatchLogLost
        exp_alerts: []
      # fires
      - eval_time: 14m
        alertname: RackwatchLogLost
        exp_alerts:
          - exp_labels:
              component: 'rackwatch'
              instance: 'a:9947'
              severity: 'warning'
            exp_annotations:
              summary: 'The log of rackwatch cannot be written'
              description: rackwatch at a:9947 continues without its log. The disk of the host is full, or the process that reads its standard error has stopped.
              runbook_url: '/runbooks/RackwatchLogLost.md'
              dashboard_url: '/d/rackwatch-self'
              dashboard_panel: '62497'
              verdict: ''
      # recovers
      - eval_time: 58m
        alertname: RackwatchLogLost
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="RackwatchLogLost", alertstate="firing"}'
        eval_time: 85m
        exp_samples:
          - labels: 'ALERTS{alertname="RackwatchLogLost", alertstate="firing", component="rackwatch", instance="a:9947", severity="warning"}'
            value: 1

  - name: RackwatchStateNotSaved
    interval: 1m
    input_series:
      - series: 'rackwatch_expectations_saved{instance="a:9947"}'
        values: '1x9 0x15 1x15 0x20'
      - series: 'rackwatch_expectations_saved{instance="b:9947"}'
        values: '1x60'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x39 1x21'
    alert_rule_test:
      # silent
      - eval_time: 19m
        alertname: RackwatchStateNotSaved
        exp_alerts: []
      # fires
      - eval_time: 21m
        alertname: RackwatchStateNotSaved
        exp_alerts:
          - exp_labels:
              component: 'rackwatch'
              instance: 'a:9947'
              severity: 'warning'
            exp_annotations:
              summary: 'rackwatch cannot write its state file'
              description: "rackwatch at a:9947 cannot write its state file (expectations.state_file). After its next restart, it does not report things that are missing by then, and reports accepted faults again. Its log shows the reason."
              runbook_url: '/runbooks/RackwatchStateNotSaved.md'
              dashboard_url: '/d/rackwatch-self'
              dashboard_panel: '62497'
              verdict: ''
      # recovers
      - eval_time: 33m
        alertname: RackwatchStateNotSaved
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="RackwatchStateNotSaved", alertstate="firing"}'
        eval_time: 55m
        exp_samples:
          - labels: 'ALERTS{alertname="RackwatchStateNotSaved", alertstate="firing", component="rackwatch", instance="a:9947", severity="warning"}'
            value: 1

  - name: RackwatchInsightFailing
    interval: 1m
    input_series:
      - series: 'rackwatch_insight_success{instance="a:9947",insight="routes"}'
        values: '1x9 0x15 1x12 0x15 1x4'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x38 1x20'
    alert_rule_test:
      # silent
      - eval_time: 19m
        alertname: RackwatchInsightFailing
        exp_alerts: []
      # fires
      - eval_time: 21m
        alertname: RackwatchInsightFailing
        exp_alerts:
          - exp_labels:
              component: 'rackwatch'
              insight: 'routes'
              severity: 'warning'
            exp_annotations:
              summary: 'Insight routes fails'
              description: rackwatch has not been able to compute routes for ten minutes. Its metrics are missing, and alerts that use them cannot fire. This is a bug of rackwatch; its log contains the stack trace.
              runbook_url: '/runbooks/RackwatchInsightFailing.md'
              dashboard_url: '/d/rackwatch-self'
              dashboard_panel: '62497'
              verdict: ''
      # recovers
      - eval_time: 33m
        alertname: RackwatchInsightFailing
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="RackwatchInsightFailing", alertstate="firing"}'
        eval_time: 50m
        exp_samples:
          - labels: 'ALERTS{alertname="RackwatchInsightFailing", alertstate="firing", component="rackwatch", insight="routes", severity="warning"}'
            value: 1

  - name: ClusterSilent
    interval: 1m
    input_series:
      - series: 'rackwatch_target_up{source="lxd",target="cluster"}'
        values: '1x9 0x8 1x14 0x8 1x4'
      - series: 'rackwatch_target_up{source="lxd",target="abydos"}'
        values: '0x47'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x33 1x13'
    alert_rule_test:
      # silent
      - eval_time: 12m
        alertname: ClusterSilent
        exp_alerts: []
      # fires
      - eval_time: 14m
        alertname: ClusterSilent
        exp_alerts:
          - exp_labels:
              component: 'lxd'
              severity: 'critical'
              source: 'lxd'
            exp_annotations:
              summary: The API of LXD or Incus responds on no member
              description: No member has responded for three minutes. Instances may still run, but cannot be managed. It is unknown whether members are in maintenance, so no alert is muted. Run lxc (or incus) cluster list on each member.
              runbook_url: '/runbooks/ClusterSilent.md'
              dashboard_url: '/d/rackwatch-self'
              dashboard_panel: '79007'
              verdict: ''
      # recovers
      - eval_time: 28m
        alertname: ClusterSilent
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="ClusterSilent", alertstate="firing"}'
        eval_time: 38m
        exp_samples:
          - labels: 'ALERTS{alertname="ClusterSilent", alertstate="firing", component="lxd", severity="critical", source="lxd"}'
            value: 1

  - name: MemberSilent
    interval: 1m
    input_series:
      - series: 'rackwatch_target_up{source="lxd",target="abydos"}'
        values: '1x9 0x10 1x12 0x10 1x4'
      - series: 'rackwatch_target_up{source="lxd",target="langara"}'
        values: '1x49'
      - series: 'rackwatch_target_up{source="lxd",target="instances"}'
        values: '0x49'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x33 1x15'
    alert_rule_test:
      # silent
      - eval_time: 14m
        alertname: MemberSilent
        exp_alerts: []
      # fires
      - eval_time: 16m
        alertname: MemberSilent
        exp_alerts:
          - exp_labels:
              absent: 'abydos'
              component: 'lxd'
              member: 'abydos'
              scope: 'member'
              severity: 'warning'
            exp_annotations:
              summary: LXD or Incus on abydos does not respond
              description: LXD or Incus on abydos has not responded to rackwatch for five minutes. Metrics of its links, local storage and instances are missing. Run systemctl status snap.lxd.daemon, or incus, there.
              runbook_url: '/runbooks/MemberSilent.md'
              dashboard_url: '/d/rackwatch-self'
              dashboard_panel: '79007'
              verdict: ''
      # recovers
      - eval_time: 28m
        alertname: MemberSilent
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="MemberSilent", alertstate="firing"}'
        eval_time: 40m
        exp_samples:
          - labels: 'ALERTS{alertname="MemberSilent", alertstate="firing", absent="abydos", component="lxd", member="abydos", scope="member", severity="warning"}'
            value: 1

  - name: CephSilent
    interval: 1m
    input_series:
      - series: 'rackwatch_target_up{source="ceph",target="cluster"}'
        values: '1x9 0x8 1x14 0x8 1x4'
      # managers that hang, while the monitors answer
      - series: 'rackwatch_target_up{source="ceph",target="cluster",cluster="hung"}'
        values: '0x46'
      - series: 'rackwatch_ceph_mons_reachable{cluster="hung"}'
        values: '3x46'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x33 1x13'
    alert_rule_test:
      # silent
      - eval_time: 12m
        alertname: CephSilent
        exp_alerts: []
      # fires
      - eval_time: 14m
        alertname: CephSilent
        exp_alerts:
          - exp_labels:
              component: 'ceph'
              severity: 'critical'
              source: 'ceph'
            exp_annotations:
              summary: Ceph does not respond
              description: No manager and no monitor has responded for three minutes. The storage is down, or rackwatch has no connection to it. Run ceph -s on a member. With rackwatch's inhibition rules, this mutes 11 kinds of alert about its effects.
              runbook_url: '/runbooks/CephSilent.md'
              dashboard_url: '/d/rackwatch-self'
              dashboard_panel: '79007'
              verdict: ''
      # recovers
      - eval_time: 32m
        alertname: CephSilent
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="CephSilent", alertstate="firing"}'
        eval_time: 38m
        exp_samples:
          - labels: 'ALERTS{alertname="CephSilent", alertstate="firing", component="ceph", severity="critical", source="ceph"}'
            value: 1

  - name: OvnSilent
    interval: 1m
    input_series:
      - series: 'rackwatch_target_up{source="ovn",target="ovn"}'
        values: '1x9 0x8 1x14 0x8 1x4'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x33 1x13'
    alert_rule_test:
      # silent
      - eval_time: 12m
        alertname: OvnSilent
        exp_alerts: []
      # fires
      - eval_time: 14m
        alertname: OvnSilent
        exp_alerts:
          - exp_labels:
              component: 'ovn'
              severity: 'critical'
              source: 'ovn'
            exp_annotations:
              summary: No OVN database responds
              description: No server of the OVN databases has responded for three minutes. Existing traffic continues, but no change of a network has an effect. Run ovn-nbctl show on a member. With rackwatch's inhibition rules, this mutes 15 kinds of alert about its effects.
              runbook_url: '/runbooks/OvnSilent.md'
              dashboard_url: '/d/rackwatch-self'
              dashboard_panel: '79007'
              verdict: ''
      # recovers
      - eval_time: 32m
        alertname: OvnSilent
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="OvnSilent", alertstate="firing"}'
        eval_time: 38m
        exp_samples:
          - labels: 'ALERTS{alertname="OvnSilent", alertstate="firing", component="ovn", severity="critical", source="ovn"}'
            value: 1

  - name: FrrAllRoutersSilent
    interval: 1m
    input_series:
      - series: 'rackwatch_target_up{source="frr",target="frr1"}'
        values: '1x9 0x7 1x12 0x7 1x4'
      - series: 'rackwatch_target_up{source="frr",target="frr2"}'
        values: '0x43'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x30 1x12'
    alert_rule_test:
      # silent
      - eval_time: 11m
        alertname: FrrAllRoutersSilent
        exp_alerts: []
      # fires
      - eval_time: 13m
        alertname: FrrAllRoutersSilent
        exp_alerts:
          - exp_labels:
              component: 'frr'
              severity: 'critical'
              source: 'frr'
            exp_annotations:
              summary: No router responds
              description: None of the FRR routers has responded for two minutes. If they are down, the cluster has no internet access. Run lxc (or incus) list frr, and check whether a service is reachable from outside.
              runbook_url: '/runbooks/FrrAllRoutersSilent.md'
              dashboard_url: '/d/rackwatch-self'
              dashboard_panel: '79007'
              verdict: ''
      # recovers
      - eval_time: 29m
        alertname: FrrAllRoutersSilent
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="FrrAllRoutersSilent", alertstate="firing"}'
        eval_time: 34m
        exp_samples:
          - labels: 'ALERTS{alertname="FrrAllRoutersSilent", alertstate="firing", component="frr", severity="critical", source="frr"}'
            value: 1

  - name: FrrRouterSilent
    interval: 1m
    input_series:
      - series: 'rackwatch_target_up{source="frr",target="frr1"}'
        values: '1x9 0x10 1x12 0x10 1x4'
      - series: 'rackwatch_target_up{source="frr",target="frr2"}'
        values: '1x49'
      - series: 'rackwatch_absence_info{absent="abydos",target="frr1"}'
        values: '1x50'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x33 1x15'
    alert_rule_test:
      # silent
      - eval_time: 14m
        alertname: FrrRouterSilent
        exp_alerts: []
      # fires
      - eval_time: 16m
        alertname: FrrRouterSilent
        exp_alerts:
          - exp_labels:
              absent: 'abydos'
              component: 'frr'
              maintenance: 'expected'
              severity: 'warning'
              target: 'frr1'
            exp_annotations:
              summary: Router frr1 does not respond
              description: frr1 has not responded to rackwatch for five minutes. The other routers carry its traffic. Run lxc (or incus) list frr1, and systemctl status frr in it.
              runbook_url: '/runbooks/FrrRouterSilent.md'
              dashboard_url: '/d/rackwatch-self'
              dashboard_panel: '79007'
              verdict: ''
      # recovers
      - eval_time: 28m
        alertname: FrrRouterSilent
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="FrrRouterSilent", alertstate="firing"}'
        eval_time: 40m
        exp_samples:
          - labels: 'ALERTS{absent="abydos", alertname="FrrRouterSilent", alertstate="firing", component="frr", maintenance="expected", severity="warning", target="frr1"}'
            value: 1

  - name: BmcSilent
    interval: 1m
    input_series:
      - series: 'bmc_up{member="abydos",protocol="ipmi"}'
        values: '1x9 0x20 1x12 0x20 1x4'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x43 1x25'
    alert_rule_test:
      # silent
      - eval_time: 24m
        alertname: BmcSilent
        exp_alerts: []
      # fires
      - eval_time: 26m
        alertname: BmcSilent
        exp_alerts:
          - exp_labels:
              component: 'hardware'
              member: 'abydos'
              severity: 'warning'
            exp_annotations:
              summary: The BMC of abydos does not respond
              description: The state of power supplies, fans and temperatures of abydos is unknown, and the server cannot be switched off remotely. Run ipmitool -I lanplus -H ADDRESS -U monitor mc info, or ipmitool mc reset cold on the server itself.
              runbook_url: '/runbooks/BmcSilent.md'
              dashboard_url: '/d/rackwatch-hardware'
              dashboard_panel: '89174'
              verdict: ''
      # recovers
      - eval_time: 38m
        alertname: BmcSilent
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="BmcSilent", alertstate="firing"}'
        eval_time: 60m
        exp_samples:
          - labels: 'ALERTS{alertname="BmcSilent", alertstate="firing", component="hardware", member="abydos", severity="warning"}'
            value: 1

  - name: PrometheusRulesFailing
    interval: 1m
    input_series:
      - series: 'prometheus_rule_evaluation_failures_total{rule_group="ceph"}'
        values: '0+0x9 0+1x10 11+0x13 11+1x10 22+0x4'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x34 1x15'
    alert_rule_test:
      # silent
      - eval_time: 14m
        alertname: PrometheusRulesFailing
        exp_alerts: []
      # fires
      - eval_time: 16m
        alertname: PrometheusRulesFailing
        exp_alerts:
          - exp_labels:
              component: 'rackwatch'
              rule_group: 'ceph'
              severity: 'warning'
            exp_annotations:
              summary: 'Prometheus cannot evaluate its rules'
              description: Rules of ceph fail, so their alerts cannot fire. The log of Prometheus and its page of rules show the error.
              runbook_url: '/runbooks/PrometheusRulesFailing.md'
              dashboard_url: '/d/rackwatch-self'
              dashboard_panel: '85944'
              verdict: ''
      # recovers
      - eval_time: 29m
        alertname: PrometheusRulesFailing
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="PrometheusRulesFailing", alertstate="firing"}'
        eval_time: 41m
        exp_samples:
          - labels: 'ALERTS{alertname="PrometheusRulesFailing", alertstate="firing", component="rackwatch", rule_group="ceph", severity="warning"}'
            value: 1

  - name: AlertmanagerNotificationsFailing
    interval: 1m
    input_series:
      # one that fails and goes out when it is sent again
      - series: 'alertmanager_notifications_failed_total{integration="pagerduty",reason="other"}'
        values: '0x14 1x100'
      - series: 'alertmanager_notifications_total{integration="pagerduty"}'
        values: '0x14 1+1x100'
      - series: 'alertmanager_notifications_failed_total{integration="email",reason="other"}'
        values: '0x9 1+1x9 10x50 11+1x30'
      - series: 'alertmanager_notifications_total{integration="email"}'
        values: '0x9 1+1x9 10x50 11+1x30'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x69 1x31'
    alert_rule_test:
      # silent
      - eval_time: 9m
        alertname: AlertmanagerNotificationsFailing
        exp_alerts: []
      # fires
      - eval_time: 14m
        alertname: AlertmanagerNotificationsFailing
        exp_alerts:
          - exp_labels:
              component: 'rackwatch'
              integration: 'email'
              severity: 'critical'
            exp_annotations:
              summary: Notifications by email fail
              description: More than half of Alertmanager's notifications through email in the last 15 minutes have failed. Read the log of Alertmanager, then test the receiver yourself.
              runbook_url: '/runbooks/AlertmanagerNotificationsFailing.md'
              dashboard_url: '/d/rackwatch-self'
              dashboard_panel: '91344'
              verdict: ''
      # recovers
      - eval_time: 58m
        alertname: AlertmanagerNotificationsFailing
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="AlertmanagerNotificationsFailing", alertstate="firing"}'
        eval_time: 85m
        exp_samples:
          - labels: 'ALERTS{alertname="AlertmanagerNotificationsFailing", alertstate="firing", component="rackwatch", integration="email", severity="critical"}'
            value: 1

  - name: ExpectedMissing
    interval: 1m
    input_series:
      - series: 'rackwatch_expected_missing{source="ovn",target="ovn",kind="chassis",name="c1",member="abydos"}'
        values: '_x9 1x20 _x20 1x30'
      # found among the instances, and stopped
      - series: 'rackwatch_expected_missing{source="unbound",kind="target",name="dns1"}'
        values: '_x9 1x20 _x50'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x55 1x25'
    alert_rule_test:
      # silent
      - eval_time: 20m
        alertname: ExpectedMissing
        exp_alerts: []
      # fires
      - eval_time: 26m
        alertname: ExpectedMissing
        exp_alerts:
          - exp_labels:
              absent: 'abydos'
              component: 'rackwatch'
              kind: 'chassis'
              member: 'abydos'
              name: 'c1'
              scope: 'member'
              severity: 'warning'
              source: 'ovn'
              target: 'ovn'
            exp_annotations:
              summary: "ovn ovn: the chassis c1 is missing"
              description: The chassis c1 existed before, or is expected by the configuration, but ovn (ovn) has not reported it for 15 minutes. If this is intended, run rackwatch accept --config FILE --name 'c1'. Otherwise check ovn.
              runbook_url: '/runbooks/ExpectedMissing.md'
              dashboard_url: '/d/rackwatch-self'
              dashboard_panel: '85681'
              verdict: ''
          - exp_labels:
              component: 'rackwatch'
              kind: 'target'
              maintenance: 'expected'
              name: 'dns1'
              scope: 'member'
              severity: 'warning'
              source: 'unbound'
            exp_annotations:
              summary: "unbound: the target dns1 is missing"
              description: The target dns1 existed before, or is expected by the configuration, but unbound has not reported it for 15 minutes. If this is intended, run rackwatch accept --config FILE --name 'dns1'. Otherwise check dns1.
              runbook_url: '/runbooks/ExpectedMissing.md'
              dashboard_url: '/d/rackwatch-self'
              dashboard_panel: '85681'
              verdict: ''
      # recovers
      - eval_time: 45m
        alertname: ExpectedMissing
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="ExpectedMissing", alertstate="firing"}'
        eval_time: 70m
        exp_samples:
          - labels: 'ALERTS{alertname="ExpectedMissing", alertstate="firing", absent="abydos", component="rackwatch", kind="chassis", member="abydos", name="c1", scope="member", severity="warning", source="ovn", target="ovn"}'
            value: 1

  - name: TargetSilent
    interval: 1m
    input_series:
      - series: 'rackwatch_target_up{source="lxd",target="instances"}'
        values: '1x9 0x20 1x29 0x30'
      - series: 'rackwatch_target_up{source="lxd",target="cluster"}'
        values: '1x90'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x59 1x31'
    alert_rule_test:
      # silent
      - eval_time: 9m
        alertname: TargetSilent
        exp_alerts: []
      # fires
      - eval_time: 16m
        alertname: TargetSilent
        exp_alerts:
          - exp_labels:
              component: 'rackwatch'
              severity: 'warning'
              source: 'lxd'
              target: 'instances'
            exp_annotations:
              summary: instances (lxd) does not respond
              description: instances of the source lxd has not responded to rackwatch for five minutes. Its metrics are missing, and alerts that use them cannot fire. The status page of rackwatch shows the reason, and rackwatch doctor tries again.
              runbook_url: '/runbooks/TargetSilent.md'
              dashboard_url: '/d/rackwatch-self'
              dashboard_panel: '79007'
              verdict: ''
      # recovers
      - eval_time: 58m
        alertname: TargetSilent
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="TargetSilent", alertstate="firing"}'
        eval_time: 85m
        exp_samples:
          - labels: 'ALERTS{alertname="TargetSilent", alertstate="firing", component="rackwatch", severity="warning", source="lxd", target="instances"}'
            value: 1

  - name: AllSourcesSilent
    interval: 1m
    input_series:
      - series: 'rackwatch_target_up{source="switch",target="sw01"}'
        values: '1x100'
      - series: 'rackwatch_target_up{source="lxd",target="cluster"}'
        values: '1x9 0x20 1x29 0x30'
      - series: 'rackwatch_target_up{source="ceph",target="ceph"}'
        values: '1x9 0x20 1x29 0x30'
      - series: 'rackwatch_target_up{source="bmc",target="abydos"}'
        values: '1x90'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x59 1x31'
    alert_rule_test:
      # silent
      - eval_time: 9m
        alertname: AllSourcesSilent
        exp_alerts: []
      # fires
      - eval_time: 13m
        alertname: AllSourcesSilent
        exp_alerts:
          - exp_labels:
              component: 'rackwatch'
              severity: 'critical'
            exp_annotations:
              summary: Nothing in the cluster responds
              description: No source has responded to rackwatch for two minutes. The cluster is down, or rackwatch has no connection to it. Try to reach a member from another host, then the switch, then the BMCs. With rackwatch's inhibition rules, this mutes 7 kinds of alert about its effects.
              runbook_url: '/runbooks/AllSourcesSilent.md'
              dashboard_url: '/d/rackwatch-self'
              dashboard_panel: '79007'
              verdict: ''
      # recovers
      - eval_time: 58m
        alertname: AllSourcesSilent
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="AllSourcesSilent", alertstate="firing"}'
        eval_time: 85m
        exp_samples:
          - labels: 'ALERTS{alertname="AllSourcesSilent", alertstate="firing", component="rackwatch", severity="critical"}'
            value: 1

  - name: PrometheusAlertsDropped
    interval: 1m
    input_series:
      - series: 'prometheus_notifications_dropped_total{job="prometheus",instance="127.0.0.1:9090"}'
        values: '0x9 5+5x9 50x50 55+5x30'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x69 1x31'
    alert_rule_test:
      # silent
      - eval_time: 14m
        alertname: PrometheusAlertsDropped
        exp_alerts: []
      # fires
      - eval_time: 17m
        alertname: PrometheusAlertsDropped
        exp_alerts:
          - exp_labels:
              component: 'rackwatch'
              instance: '127.0.0.1:9090'
              job: 'prometheus'
              severity: 'warning'
            exp_annotations:
              summary: Prometheus at 127.0.0.1:9090 cannot send its alerts to any Alertmanager
              description: Prometheus at 127.0.0.1:9090 has dropped its alerts for five minutes, because no Alertmanager accepted them. You received this message because an Alertmanager accepts alerts again, or from another Prometheus. Check systemctl status prometheus-alertmanager, and the section alerting in prometheus.yml.
              runbook_url: '/runbooks/PrometheusAlertsDropped.md'
              dashboard_url: '/d/rackwatch-self'
              dashboard_panel: '85944'
              verdict: ''
      # recovers
      - eval_time: 58m
        alertname: PrometheusAlertsDropped
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="PrometheusAlertsDropped", alertstate="firing"}'
        eval_time: 85m
        exp_samples:
          - labels: 'ALERTS{alertname="PrometheusAlertsDropped", alertstate="firing", component="rackwatch", instance="127.0.0.1:9090", job="prometheus", severity="warning"}'
            value: 1

  - name: AlertingReloadFailed
    interval: 1m
    input_series:
      - series: 'prometheus_config_last_reload_successful{job="prometheus",instance="127.0.0.1:9090"}'
        values: '1x9 0x20 1x29 0x30'
      - series: 'alertmanager_config_last_reload_successful{job="alertmanager",instance="127.0.0.1:9093"}'
        values: '1x90'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x59 1x31'
    alert_rule_test:
      # silent
      - eval_time: 9m
        alertname: AlertingReloadFailed
        exp_alerts: []
      # fires
      - eval_time: 16m
        alertname: AlertingReloadFailed
        exp_alerts:
          - exp_labels:
              component: 'rackwatch'
              instance: '127.0.0.1:9090'
              job: 'prometheus'
              severity: 'warning'
            exp_annotations:
              summary: prometheus at 127.0.0.1:9090 has rejected its configuration
              description: prometheus at 127.0.0.1:9090 has rejected its file at the last reload and still uses the old configuration. It would not start after a restart, and then no alerts would be sent. promtool check config and amtool check-config show the line of the mistake.
              runbook_url: '/runbooks/AlertingReloadFailed.md'
              dashboard_url: '/d/rackwatch-self'
              dashboard_panel: '11738'
              verdict: ''
      # recovers
      - eval_time: 58m
        alertname: AlertingReloadFailed
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="AlertingReloadFailed", alertstate="firing"}'
        eval_time: 85m
        exp_samples:
          - labels: 'ALERTS{alertname="AlertingReloadFailed", alertstate="firing", component="rackwatch", instance="127.0.0.1:9090", job="prometheus", severity="warning"}'
            value: 1

  - name: AlertmanagerMeshBroken
    interval: 1m
    input_series:
      - series: 'alertmanager_cluster_members{job="alertmanager",instance="a:9093"}'
        values: '2x9 1x20 2x29 1x30'
      - series: 'alertmanager_cluster_members{job="alertmanager",instance="b:9093"}'
        values: '2x9 1x20 2x29 1x30'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x59 1x31'
    alert_rule_test:
      # silent
      - eval_time: 9m
        alertname: AlertmanagerMeshBroken
        exp_alerts: []
      # fires
      - eval_time: 27m
        alertname: AlertmanagerMeshBroken
        exp_alerts:
          - exp_labels:
              component: 'rackwatch'
              severity: 'info'
            exp_annotations:
              summary: Alertmanagers are not connected to each other
              description: An Alertmanager only knows 1 members of its mesh, including itself, but more are scraped. All notifications are sent twice, and silences only apply to one Alertmanager. Compare --cluster.peer of both, and test port 9094 with TCP and UDP.
              runbook_url: '/runbooks/AlertmanagerMeshBroken.md'
              dashboard_url: '/d/rackwatch-self'
              dashboard_panel: '11738'
              verdict: ''
      # recovers
      - eval_time: 58m
        alertname: AlertmanagerMeshBroken
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="AlertmanagerMeshBroken", alertstate="firing"}'
        eval_time: 85m
        exp_samples:
          - labels: 'ALERTS{alertname="AlertmanagerMeshBroken", alertstate="firing", component="rackwatch", severity="info"}'
            value: 1
