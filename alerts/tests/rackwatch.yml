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
    promql_expr_test:
      - expr: &Watchdog sum without (alertname, alertstate) (ALERTS{alertname="Watchdog", alertstate="firing"})
        eval_time: 9m # always
        exp_samples: [{ value: 1, labels: '{component="rackwatch", severity="none"}' }]
      - expr: *Watchdog
        eval_time: 11m # always
        exp_samples: [{ value: 1, labels: '{component="rackwatch", severity="none"}' }]
      - expr: *Watchdog
        eval_time: 18m # always
        exp_samples: [{ value: 1, labels: '{component="rackwatch", severity="none"}' }]
      - expr: *Watchdog
        eval_time: 25m # in maintenance
        exp_samples: [{ value: 1, labels: '{component="rackwatch", severity="none"}' }]

  - name: RackwatchDown
    interval: 1m
    input_series:
      - series: 'up{job="rackwatch",instance="a:9947"}'
        values: '1x9 0x7 1x12 0x10 1x4'
      - series: 'rackwatch_build_info{job="rackwatch",instance="a:9947",version="1",node_version="v20",demo=""}'
        values: '1x9 stale _x7 1x12 stale _x10 1x4'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x30 1x16'
    promql_expr_test:
      - expr: &RackwatchDown sum without (alertname, alertstate) (ALERTS{alertname="RackwatchDown", alertstate="firing"})
        eval_time: 11m # silent
        exp_samples: []
      - expr: *RackwatchDown
        eval_time: 14m # fires
        exp_samples: [{ value: 1, labels: '{component="rackwatch", severity="critical"}' }]
      - expr: *RackwatchDown
        eval_time: 28m # recovers
        exp_samples: []
      - expr: *RackwatchDown
        eval_time: 38m # in maintenance
        exp_samples: [{ value: 1, labels: '{component="rackwatch", severity="critical"}' }]

  # Three of four scrapes succeed. No sample is just a quarter of an hour old at 40m: Prometheus 3 leaves that one out, 2 does not.
  - name: RackwatchScrapesFailing
    interval: 15s
    input_series:
      - series: 'up{job="rackwatch",instance="a:9947"}'
        values: '1x60 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 _ 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1x180 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x400 1x220'
    promql_expr_test:
      - expr: &RackwatchScrapesFailing sum without (alertname, alertstate) (ALERTS{alertname="RackwatchScrapesFailing", alertstate="firing"})
        eval_time: 20m # silent
        exp_samples: []
      - expr: *RackwatchScrapesFailing
        eval_time: 40m # fires
        exp_samples: [{ value: 1, labels: '{component="rackwatch", instance="a:9947", job="rackwatch", severity="warning"}' }]
      - expr: *RackwatchScrapesFailing
        eval_time: 1h27m # recovers
        exp_samples: []
      - expr: *RackwatchScrapesFailing
        eval_time: 2h # in maintenance
        exp_samples: [{ value: 1, labels: '{component="rackwatch", instance="a:9947", job="rackwatch", severity="warning"}' }]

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
    promql_expr_test:
      - expr: &RackwatchReplicaDown sum without (alertname, alertstate) (ALERTS{alertname="RackwatchReplicaDown", alertstate="firing"})
        eval_time: 19m # silent
        exp_samples: []
      - expr: *RackwatchReplicaDown
        eval_time: 24m # fires
        exp_samples: [{ value: 1, labels: '{component="rackwatch", instance="b:9947", job="lxd", maintenance="expected", severity="info"}' }]
      - expr: *RackwatchReplicaDown
        eval_time: 39m # recovers
        exp_samples: []
      - expr: *RackwatchReplicaDown
        eval_time: 60m # in maintenance
        exp_samples: [{ value: 1, labels: '{component="rackwatch", instance="b:9947", job="lxd", maintenance="expected", severity="info"}' }]

  - name: RackwatchConfigReloadFailed
    interval: 1m
    input_series:
      - series: 'rackwatch_config_last_reload_successful{instance="a:9947"}'
        values: '1x9 0x10 1x12 0x10 1x4'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x33 1x15'
    promql_expr_test:
      - expr: &RackwatchConfigReloadFailed sum without (alertname, alertstate) (ALERTS{alertname="RackwatchConfigReloadFailed", alertstate="firing"})
        eval_time: 14m # silent
        exp_samples: []
      - expr: *RackwatchConfigReloadFailed
        eval_time: 16m # fires
        exp_samples: [{ value: 1, labels: '{component="rackwatch", instance="a:9947", severity="warning"}' }]
      - expr: *RackwatchConfigReloadFailed
        eval_time: 28m # recovers
        exp_samples: []
      - expr: *RackwatchConfigReloadFailed
        eval_time: 40m # in maintenance
        exp_samples: [{ value: 1, labels: '{component="rackwatch", instance="a:9947", severity="warning"}' }]

  - name: RackwatchSeriesRepeated
    interval: 1m
    input_series:
      - series: 'rackwatch_collector_repeated_series{instance="a:9947",source="bmc",target="abydos",collector="sensors"}'
        values: '0x9 2x25 0x12 2x25 0x4'
      - series: 'rackwatch_collector_repeated_series{instance="a:9947",source="bmc",target="orilla",collector="sensors"}'
        values: '0x79'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x48 1x30'
    promql_expr_test:
      - expr: &RackwatchSeriesRepeated sum without (alertname, alertstate) (ALERTS{alertname="RackwatchSeriesRepeated", alertstate="firing"})
        eval_time: 24m # silent
        exp_samples: []
      - expr: *RackwatchSeriesRepeated
        eval_time: 26m # fires
        exp_samples: [{ value: 1, labels: '{collector="sensors", component="rackwatch", severity="info", source="bmc", target="abydos"}' }]
      - expr: *RackwatchSeriesRepeated
        eval_time: 46m # recovers
        exp_samples: []
      - expr: *RackwatchSeriesRepeated
        eval_time: 65m # in maintenance
        exp_samples: [{ value: 1, labels: '{collector="sensors", component="rackwatch", severity="info", source="bmc", target="abydos"}' }]

  - name: RackwatchSamplesRefused
    interval: 1m
    input_series:
      - series: 'rackwatch_refused_samples{instance="a:9947",source="lxd",member="abydos"}'
        values: '0x9 3x20 0x29 3x40'
      - series: 'rackwatch_impossible_samples{instance="a:9947",source="lxd",member="abydos"}'
        values: '5x100'
      - series: 'rackwatch_refused_samples{instance="a:9947",source="lxd",member="orilla"}'
        values: '0x100'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x59 1x41'
    promql_expr_test:
      - expr: &RackwatchSamplesRefused sum without (alertname, alertstate) (ALERTS{alertname="RackwatchSamplesRefused", alertstate="firing"})
        eval_time: 19m # silent
        exp_samples: []
      - expr: *RackwatchSamplesRefused
        eval_time: 22m # fires
        exp_samples: [{ value: 1, labels: '{component="rackwatch", member="abydos", severity="warning", source="lxd"}' }]
      - expr: *RackwatchSamplesRefused
        eval_time: 45m # recovers
        exp_samples: []
      - expr: *RackwatchSamplesRefused
        eval_time: 85m # in maintenance
        exp_samples: [{ value: 1, labels: '{component="rackwatch", member="abydos", severity="warning", source="lxd"}' }]

  - name: RackwatchSeriesLeftOut
    interval: 1m
    input_series:
      - series: 'rackwatch_series_left_out{instance="a:9947",source="lxd",target="abydos"}'
        values: '0x9 120x30 0x19 120x40'
      - series: 'rackwatch_series_left_out{instance="a:9947",source="lxd",target="orilla"}'
        values: '0x100'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x59 1x41'
    promql_expr_test:
      - expr: &RackwatchSeriesLeftOut sum without (alertname, alertstate) (ALERTS{alertname="RackwatchSeriesLeftOut", alertstate="firing"})
        eval_time: 22m # silent
        exp_samples: []
      - expr: *RackwatchSeriesLeftOut
        eval_time: 27m # fires
        exp_samples: [{ value: 1, labels: '{component="rackwatch", severity="warning", source="lxd", target="abydos"}' }]
      - expr: *RackwatchSeriesLeftOut
        eval_time: 55m # recovers
        exp_samples: []
      - expr: *RackwatchSeriesLeftOut
        eval_time: 85m # in maintenance
        exp_samples: [{ value: 1, labels: '{component="rackwatch", severity="warning", source="lxd", target="abydos"}' }]

  - name: RackwatchFaultCaught
    interval: 1m
    input_series:
      - series: 'rackwatch_uncaught_errors_total{instance="a:9947"}'
        values: '0x9 1x70 2x40'
      - series: 'rackwatch_uncaught_errors_total{instance="b:9947"}'
        values: '0x120'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x59 1x61'
    promql_expr_test:
      - expr: &RackwatchFaultCaught sum without (alertname, alertstate) (ALERTS{alertname="RackwatchFaultCaught", alertstate="firing"})
        eval_time: 9m # silent
        exp_samples: []
      - expr: *RackwatchFaultCaught
        eval_time: 12m # fires
        exp_samples: [{ value: 1, labels: '{component="rackwatch", instance="a:9947", severity="info"}' }]
      - expr: *RackwatchFaultCaught
        eval_time: 78m # recovers
        exp_samples: []
      - expr: *RackwatchFaultCaught
        eval_time: 85m # in maintenance
        exp_samples: [{ value: 1, labels: '{component="rackwatch", instance="a:9947", severity="info"}' }]

  - name: RackwatchLogLost
    interval: 1m
    input_series:
      - series: 'rackwatch_log_lines_dropped_total{instance="a:9947"}'
        values: '0x9 2+2x9 20x50 22+2x40'
      - series: 'rackwatch_log_lines_dropped_total{instance="b:9947"}'
        values: '0x120'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x59 1x61'
    promql_expr_test:
      - expr: &RackwatchLogLost sum without (alertname, alertstate) (ALERTS{alertname="RackwatchLogLost", alertstate="firing"})
        eval_time: 9m # silent
        exp_samples: []
      - expr: *RackwatchLogLost
        eval_time: 14m # fires
        exp_samples: [{ value: 1, labels: '{component="rackwatch", instance="a:9947", severity="warning"}' }]
      - expr: *RackwatchLogLost
        eval_time: 58m # recovers
        exp_samples: []
      - expr: *RackwatchLogLost
        eval_time: 85m # in maintenance
        exp_samples: [{ value: 1, labels: '{component="rackwatch", instance="a:9947", severity="warning"}' }]

  - name: RackwatchInsightFailing
    interval: 1m
    input_series:
      - series: 'rackwatch_insight_success{instance="a:9947",insight="routes"}'
        values: '1x9 0x15 1x12 0x15 1x4'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x38 1x20'
    promql_expr_test:
      - expr: &RackwatchInsightFailing sum without (alertname, alertstate) (ALERTS{alertname="RackwatchInsightFailing", alertstate="firing"})
        eval_time: 19m # silent
        exp_samples: []
      - expr: *RackwatchInsightFailing
        eval_time: 21m # fires
        exp_samples: [{ value: 1, labels: '{component="rackwatch", insight="routes", severity="warning"}' }]
      - expr: *RackwatchInsightFailing
        eval_time: 33m # recovers
        exp_samples: []
      - expr: *RackwatchInsightFailing
        eval_time: 50m # in maintenance
        exp_samples: [{ value: 1, labels: '{component="rackwatch", insight="routes", severity="warning"}' }]

  - name: BmcSilent
    interval: 1m
    input_series:
      - series: 'bmc_up{member="abydos",protocol="ipmi"}'
        values: '1x9 0x20 1x12 0x20 1x4'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x43 1x25'
    promql_expr_test:
      - expr: &BmcSilent sum without (alertname, alertstate) (ALERTS{alertname="BmcSilent", alertstate="firing"})
        eval_time: 24m # silent
        exp_samples: []
      - expr: *BmcSilent
        eval_time: 26m # fires
        exp_samples: [{ value: 1, labels: '{component="hardware", member="abydos", severity="warning"}' }]
      - expr: *BmcSilent
        eval_time: 38m # recovers
        exp_samples: []
      - expr: *BmcSilent
        eval_time: 60m # in maintenance
        exp_samples: [{ value: 1, labels: '{component="hardware", member="abydos", severity="warning"}' }]

  - name: PrometheusRulesFailing
    interval: 1m
    input_series:
      - series: 'prometheus_rule_evaluation_failures_total{rule_group="ceph"}'
        values: '0+0x9 0+1x10 11+0x13 11+1x10 22+0x4'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x34 1x15'
    promql_expr_test:
      - expr: &PrometheusRulesFailing sum without (alertname, alertstate) (ALERTS{alertname="PrometheusRulesFailing", alertstate="firing"})
        eval_time: 14m # silent
        exp_samples: []
      - expr: *PrometheusRulesFailing
        eval_time: 16m # fires
        exp_samples: [{ value: 1, labels: '{component="rackwatch", rule_group="ceph", severity="warning"}' }]
      - expr: *PrometheusRulesFailing
        eval_time: 29m # recovers
        exp_samples: []
      - expr: *PrometheusRulesFailing
        eval_time: 41m # in maintenance
        exp_samples: [{ value: 1, labels: '{component="rackwatch", rule_group="ceph", severity="warning"}' }]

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
    promql_expr_test:
      - expr: &AlertmanagerNotificationsFailing sum without (alertname, alertstate) (ALERTS{alertname="AlertmanagerNotificationsFailing", alertstate="firing"})
        eval_time: 9m # silent
        exp_samples: []
      - expr: *AlertmanagerNotificationsFailing
        eval_time: 14m # fires
        exp_samples: [{ value: 1, labels: '{component="rackwatch", integration="email", severity="critical"}' }]
      - expr: *AlertmanagerNotificationsFailing
        eval_time: 58m # recovers
        exp_samples: []
      - expr: *AlertmanagerNotificationsFailing
        eval_time: 85m # in maintenance
        exp_samples: [{ value: 1, labels: '{component="rackwatch", integration="email", severity="critical"}' }]

  - name: Outage
    interval: 1m
    input_series:
      - series: 'rackwatch_replica_rank{sources="lxd"}'
        values: '4x90'
      - series: 'rackwatch_outage_info{outage="server.orilla",member="orilla",urgency="critical",check="MemberOffline",title="orilla is offline",action="Check the power and the console of orilla",affected="web/www",since="2026-12-18 23:38 +0100"}'
        values: '_x10 1x20 stale _x29 1x30'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x59 1x31'
    promql_expr_test:
      - expr: &Outage sum without (alertname, alertstate) (ALERTS{alertname="Outage", alertstate="firing"})
        eval_time: 9m # silent
        exp_samples: []
      - expr: *Outage
        eval_time: 10m # fires
        exp_samples: [{ value: 1, labels: '{component="rackwatch", instance="server.orilla", member="orilla", outage="server.orilla", service="server.orilla", severity="critical"}' }]
      - expr: *Outage
        eval_time: 33m # recovers
        exp_samples: []
      - expr: *Outage
        eval_time: 85m # in maintenance
        exp_samples: [{ value: 1, labels: '{component="rackwatch", instance="server.orilla", member="orilla", outage="server.orilla", service="server.orilla", severity="critical"}' }]

  - name: PrometheusAlertsDropped
    interval: 1m
    input_series:
      - series: 'prometheus_notifications_dropped_total{job="prometheus",instance="127.0.0.1:9090"}'
        values: '0x9 5+5x9 50x50 55+5x30'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x69 1x31'
    promql_expr_test:
      - expr: &PrometheusAlertsDropped sum without (alertname, alertstate) (ALERTS{alertname="PrometheusAlertsDropped", alertstate="firing"})
        eval_time: 14m # silent
        exp_samples: []
      - expr: *PrometheusAlertsDropped
        eval_time: 17m # fires
        exp_samples: [{ value: 1, labels: '{component="rackwatch", instance="127.0.0.1:9090", job="prometheus", severity="warning"}' }]
      - expr: *PrometheusAlertsDropped
        eval_time: 58m # recovers
        exp_samples: []
      - expr: *PrometheusAlertsDropped
        eval_time: 85m # in maintenance
        exp_samples: [{ value: 1, labels: '{component="rackwatch", instance="127.0.0.1:9090", job="prometheus", severity="warning"}' }]

  - name: AlertingReloadFailed
    interval: 1m
    input_series:
      - series: 'prometheus_config_last_reload_successful{job="prometheus",instance="127.0.0.1:9090"}'
        values: '1x9 0x20 1x29 0x30'
      - series: 'alertmanager_config_last_reload_successful{job="alertmanager",instance="127.0.0.1:9093"}'
        values: '1x90'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x59 1x31'
    promql_expr_test:
      - expr: &AlertingReloadFailed sum without (alertname, alertstate) (ALERTS{alertname="AlertingReloadFailed", alertstate="firing"})
        eval_time: 9m # silent
        exp_samples: []
      - expr: *AlertingReloadFailed
        eval_time: 16m # fires
        exp_samples: [{ value: 1, labels: '{component="rackwatch", instance="127.0.0.1:9090", job="prometheus", severity="warning"}' }]
      - expr: *AlertingReloadFailed
        eval_time: 58m # recovers
        exp_samples: []
      - expr: *AlertingReloadFailed
        eval_time: 85m # in maintenance
        exp_samples: [{ value: 1, labels: '{component="rackwatch", instance="127.0.0.1:9090", job="prometheus", severity="warning"}' }]

  - name: AlertmanagerMeshBroken
    interval: 1m
    input_series:
      - series: 'alertmanager_cluster_members{job="alertmanager",instance="a:9093"}'
        values: '2x9 1x20 2x29 1x30'
      - series: 'alertmanager_cluster_members{job="alertmanager",instance="b:9093"}'
        values: '2x9 1x20 2x29 1x30'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x59 1x31'
    promql_expr_test:
      - expr: &AlertmanagerMeshBroken sum without (alertname, alertstate) (ALERTS{alertname="AlertmanagerMeshBroken", alertstate="firing"})
        eval_time: 9m # silent
        exp_samples: []
      - expr: *AlertmanagerMeshBroken
        eval_time: 27m # fires
        exp_samples: [{ value: 1, labels: '{component="rackwatch", severity="info"}' }]
      - expr: *AlertmanagerMeshBroken
        eval_time: 58m # recovers
        exp_samples: []
      - expr: *AlertmanagerMeshBroken
        eval_time: 85m # in maintenance
        exp_samples: [{ value: 1, labels: '{component="rackwatch", severity="info"}' }]

  - name: RackwatchTooOld
    interval: 1m
    input_series:
      - series: 'rackwatch_build_info{instance="a"}'
        values: '1x90'
      - series: 'rackwatch_replica_rank{instance="a"}'
        values: '2x9 stale _x20 2x28 stale _x30'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x59 1x31'
    promql_expr_test:
      - expr: &RackwatchTooOld sum without (alertname, alertstate) (ALERTS{alertname="RackwatchTooOld", alertstate="firing"})
        eval_time: 9m # silent
        exp_samples: []
      - expr: *RackwatchTooOld
        eval_time: 18m # fires
        exp_samples: [{ value: 1, labels: '{component="rackwatch", severity="critical"}' }]
      - expr: *RackwatchTooOld
        eval_time: 58m # recovers
        exp_samples: []
      - expr: *RackwatchTooOld
        eval_time: 85m # in maintenance
        exp_samples: [{ value: 1, labels: '{component="rackwatch", severity="critical"}' }]

  - name: RackwatchLabelConflict
    interval: 1m
    input_series:
      - series: 'rackwatch_build_info{role="monitoring"}'
        values: '_x10 1x20 stale _x28 1x30'
      - series: 'rackwatch_build_info{env="prod",zone="a"}'
        values: '1x90'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x59 1x31'
    promql_expr_test:
      - expr: &RackwatchLabelConflict sum without (alertname, alertstate) (ALERTS{alertname="RackwatchLabelConflict", alertstate="firing"})
        eval_time: 9m # silent
        exp_samples: []
      - expr: *RackwatchLabelConflict
        eval_time: 24m # fires
        exp_samples: [{ value: 1, labels: '{component="rackwatch", role="monitoring", severity="warning"}' }]
      - expr: *RackwatchLabelConflict
        eval_time: 58m # recovers
        exp_samples: []
      - expr: *RackwatchLabelConflict
        eval_time: 85m # in maintenance
        exp_samples: [{ value: 1, labels: '{component="rackwatch", role="monitoring", severity="warning"}' }]
