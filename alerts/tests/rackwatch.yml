# One test for each alert: silent, firing, and over.
rule_files:
  - ../rules/rackwatch.yml
evaluation_interval: 1m
tests:
  - name: Watchdog
    interval: 1m
    input_series:
      - series: 'up{job="rackwatch",instance="a:9947"}'
        values: '1x9 0x5 1x7 0x5 1x4'
    promql_expr_test:
      - expr: &Watchdog sum without (alertname, alertstate) (ALERTS{alertname="Watchdog", alertstate="firing"})
        eval_time: 9m # always
        exp_samples: [{ value: 1, labels: '{component="rackwatch", ruleset="rackwatch", severity="none"}' }]
      - expr: *Watchdog
        eval_time: 11m # always
        exp_samples: [{ value: 1, labels: '{component="rackwatch", ruleset="rackwatch", severity="none"}' }]
      - expr: *Watchdog
        eval_time: 18m # always
        exp_samples: [{ value: 1, labels: '{component="rackwatch", ruleset="rackwatch", severity="none"}' }]
      - expr: *Watchdog
        eval_time: 25m # fires again
        exp_samples: [{ value: 1, labels: '{component="rackwatch", ruleset="rackwatch", severity="none"}' }]

  - name: RackwatchDown
    interval: 1m
    input_series:
      - series: 'up{job="rackwatch",instance="a:9947"}'
        values: '1x9 0x7 1x12 0x10 1x4'
      - series: 'rackwatch_build_info{job="rackwatch",instance="a:9947",version="1",node_version="v20",demo=""}'
        values: '1x9 stale _x7 1x12 stale _x10 1x4'
    promql_expr_test:
      - expr: &RackwatchDown sum without (alertname, alertstate) (ALERTS{alertname="RackwatchDown", alertstate="firing"})
        eval_time: 11m # silent
        exp_samples: []
      - expr: *RackwatchDown
        eval_time: 14m # fires
        exp_samples: [{ value: 1, labels: '{component="rackwatch", ruleset="rackwatch", severity="critical"}' }]
      - expr: *RackwatchDown
        eval_time: 28m # recovers
        exp_samples: []
      - expr: *RackwatchDown
        eval_time: 38m # fires again
        exp_samples: [{ value: 1, labels: '{component="rackwatch", ruleset="rackwatch", severity="critical"}' }]

  - name: RackwatchScrapesFailing
    interval: 15s
    input_series:
      - series: 'up{job="rackwatch",instance="a:9947"}'
        values: '1x60 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 _ 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1x180 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1 1 1 0 1'
    promql_expr_test:
      - expr: &RackwatchScrapesFailing sum without (alertname, alertstate) (ALERTS{alertname="RackwatchScrapesFailing", alertstate="firing"})
        eval_time: 20m # silent
        exp_samples: []
      - expr: *RackwatchScrapesFailing
        eval_time: 40m # fires
        exp_samples: [{ value: 1, labels: '{component="rackwatch", instance="a:9947", job="rackwatch", ruleset="rackwatch", severity="warning"}' }]
      - expr: *RackwatchScrapesFailing
        eval_time: 1h27m # recovers
        exp_samples: []
      - expr: *RackwatchScrapesFailing
        eval_time: 2h # fires again
        exp_samples: [{ value: 1, labels: '{component="rackwatch", instance="a:9947", job="rackwatch", ruleset="rackwatch", severity="warning"}' }]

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
    promql_expr_test:
      - expr: &RackwatchReplicaDown sum without (alertname, alertstate) (ALERTS{alertname="RackwatchReplicaDown", alertstate="firing"})
        eval_time: 19m # silent
        exp_samples: []
      - expr: *RackwatchReplicaDown
        eval_time: 24m # fires
        exp_samples: [{ value: 1, labels: '{component="rackwatch", instance="b:9947", job="lxd", ruleset="rackwatch", severity="info"}' }]
      - expr: *RackwatchReplicaDown
        eval_time: 39m # recovers
        exp_samples: []
      - expr: *RackwatchReplicaDown
        eval_time: 60m # fires again
        exp_samples: [{ value: 1, labels: '{component="rackwatch", instance="b:9947", job="lxd", ruleset="rackwatch", severity="info"}' }]

  - name: PrometheusRulesFailing
    interval: 1m
    input_series:
      - series: 'prometheus_rule_evaluation_failures_total{rule_group="ceph"}'
        values: '0+0x9 0+1x10 11+0x13 11+1x10 22+0x4'
    promql_expr_test:
      - expr: &PrometheusRulesFailing sum without (alertname, alertstate) (ALERTS{alertname="PrometheusRulesFailing", alertstate="firing"})
        eval_time: 14m # silent
        exp_samples: []
      - expr: *PrometheusRulesFailing
        eval_time: 16m # fires
        exp_samples: [{ value: 1, labels: '{component="rackwatch", rule_group="ceph", ruleset="rackwatch", severity="warning"}' }]
      - expr: *PrometheusRulesFailing
        eval_time: 29m # recovers
        exp_samples: []
      - expr: *PrometheusRulesFailing
        eval_time: 41m # fires again
        exp_samples: [{ value: 1, labels: '{component="rackwatch", rule_group="ceph", ruleset="rackwatch", severity="warning"}' }]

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
    promql_expr_test:
      - expr: &AlertmanagerNotificationsFailing sum without (alertname, alertstate) (ALERTS{alertname="AlertmanagerNotificationsFailing", alertstate="firing"})
        eval_time: 9m # silent
        exp_samples: []
      - expr: *AlertmanagerNotificationsFailing
        eval_time: 14m # fires
        exp_samples: [{ value: 1, labels: '{component="rackwatch", integration="email", ruleset="rackwatch", severity="critical"}' }]
      - expr: *AlertmanagerNotificationsFailing
        eval_time: 58m # recovers
        exp_samples: []
      - expr: *AlertmanagerNotificationsFailing
        eval_time: 85m # fires again
        exp_samples: [{ value: 1, labels: '{component="rackwatch", integration="email", ruleset="rackwatch", severity="critical"}' }]

  - name: PrometheusAlertsDropped
    interval: 1m
    input_series:
      - series: 'prometheus_notifications_dropped_total{job="prometheus",instance="127.0.0.1:9090"}'
        values: '0x9 5+5x9 50x50 55+5x30'
    promql_expr_test:
      - expr: &PrometheusAlertsDropped sum without (alertname, alertstate) (ALERTS{alertname="PrometheusAlertsDropped", alertstate="firing"})
        eval_time: 14m # silent
        exp_samples: []
      - expr: *PrometheusAlertsDropped
        eval_time: 17m # fires
        exp_samples: [{ value: 1, labels: '{component="rackwatch", instance="127.0.0.1:9090", job="prometheus", ruleset="rackwatch", severity="warning"}' }]
      - expr: *PrometheusAlertsDropped
        eval_time: 58m # recovers
        exp_samples: []
      - expr: *PrometheusAlertsDropped
        eval_time: 85m # fires again
        exp_samples: [{ value: 1, labels: '{component="rackwatch", instance="127.0.0.1:9090", job="prometheus", ruleset="rackwatch", severity="warning"}' }]

  - name: AlertingReloadFailed
    interval: 1m
    input_series:
      - series: 'prometheus_config_last_reload_successful{job="prometheus",instance="127.0.0.1:9090"}'
        values: '1x9 0x20 1x29 0x30'
      - series: 'alertmanager_config_last_reload_successful{job="alertmanager",instance="127.0.0.1:9093"}'
        values: '1x90'
    promql_expr_test:
      - expr: &AlertingReloadFailed sum without (alertname, alertstate) (ALERTS{alertname="AlertingReloadFailed", alertstate="firing"})
        eval_time: 9m # silent
        exp_samples: []
      - expr: *AlertingReloadFailed
        eval_time: 16m # fires
        exp_samples: [{ value: 1, labels: '{component="rackwatch", instance="127.0.0.1:9090", job="prometheus", ruleset="rackwatch", severity="warning"}' }]
      - expr: *AlertingReloadFailed
        eval_time: 58m # recovers
        exp_samples: []
      - expr: *AlertingReloadFailed
        eval_time: 85m # fires again
        exp_samples: [{ value: 1, labels: '{component="rackwatch", instance="127.0.0.1:9090", job="prometheus", ruleset="rackwatch", severity="warning"}' }]

  - name: AlertmanagerMeshBroken
    interval: 1m
    input_series:
      - series: 'alertmanager_cluster_members{job="alertmanager",instance="a:9093"}'
        values: '2x9 1x20 2x29 1x30'
      - series: 'alertmanager_cluster_members{job="alertmanager",instance="b:9093"}'
        values: '2x9 1x20 2x29 1x30'
    promql_expr_test:
      - expr: &AlertmanagerMeshBroken sum without (alertname, alertstate) (ALERTS{alertname="AlertmanagerMeshBroken", alertstate="firing"})
        eval_time: 9m # silent
        exp_samples: []
      - expr: *AlertmanagerMeshBroken
        eval_time: 27m # fires
        exp_samples: [{ value: 1, labels: '{component="rackwatch", ruleset="rackwatch", severity="info"}' }]
      - expr: *AlertmanagerMeshBroken
        eval_time: 58m # recovers
        exp_samples: []
      - expr: *AlertmanagerMeshBroken
        eval_time: 85m # fires again
        exp_samples: [{ value: 1, labels: '{component="rackwatch", ruleset="rackwatch", severity="info"}' }]

  - name: RackwatchRulesOutdated
    interval: 1m
    input_series:
      - series: 'rackwatch_build_info{instance="a"}'
        values: '1x90'
      - series: 'rackwatch_rules_info{instance="a",digest="1"}'
        values: '1x90'
      - series: 'rackwatch:rules:info{digest="1"}'
        values: '1x9 stale _x20 1x28 stale _x30'
    promql_expr_test:
      - expr: &RackwatchRulesOutdated sum without (alertname, alertstate) (ALERTS{alertname="RackwatchRulesOutdated", alertstate="firing"})
        eval_time: 9m # silent
        exp_samples: []
      - expr: *RackwatchRulesOutdated
        eval_time: 18m # fires
        exp_samples: [{ value: 1, labels: '{component="rackwatch", ruleset="rackwatch", severity="critical"}' }]
      - expr: *RackwatchRulesOutdated
        eval_time: 58m # recovers
        exp_samples: []
      - expr: *RackwatchRulesOutdated
        eval_time: 85m # fires again
        exp_samples: [{ value: 1, labels: '{component="rackwatch", ruleset="rackwatch", severity="critical"}' }]

  - name: RackwatchLabelConflict
    interval: 1m
    input_series:
      - series: 'rackwatch_build_info{role="monitoring"}'
        values: '_x10 1x20 stale _x28 1x30'
      - series: 'rackwatch_build_info{env="prod",zone="a"}'
        values: '1x90'
    promql_expr_test:
      - expr: &RackwatchLabelConflict sum without (alertname, alertstate) (ALERTS{alertname="RackwatchLabelConflict", alertstate="firing"})
        eval_time: 9m # silent
        exp_samples: []
      - expr: *RackwatchLabelConflict
        eval_time: 24m # fires
        exp_samples: [{ value: 1, labels: '{component="rackwatch", role="monitoring", ruleset="rackwatch", severity="warning"}' }]
      - expr: *RackwatchLabelConflict
        eval_time: 58m # recovers
        exp_samples: []
      - expr: *RackwatchLabelConflict
        eval_time: 85m # fires again
        exp_samples: [{ value: 1, labels: '{component="rackwatch", role="monitoring", ruleset="rackwatch", severity="warning"}' }]
