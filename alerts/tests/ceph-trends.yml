# Those of Ceph's alerts that look at days, evaluated more seldom: every minute of four days takes promtool long.
rule_files:
  - ../rules/ceph.yml
evaluation_interval: 5m
# promtool evaluates all groups at this interval, in random order. Prometheus 3 doesn't see a sample that is five minutes old.
group_eval_order: [ceph-history, ceph]
tests:
  - name: CephScrubDisabled
    interval: 5m
    input_series:
      - series: 'rackwatch_ceph_flag_set{flag="nodeep_scrub"}'
        values: '0x9 1x293 0x8 1x293 0x4'
      - series: 'rackwatch_ceph_flag_set{flag="noout"}'
        values: '1x611'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x312 1x298'
    promql_expr_test:
      - expr: &CephScrubDisabled sum without (alertname, alertstate) (ALERTS{alertname="CephScrubDisabled", alertstate="firing"})
        eval_time: 1d45m # silent
        exp_samples: []
      - expr: *CephScrubDisabled
        eval_time: 1d55m # fires
        exp_samples: [{ value: 1, labels: '{component="ceph", flag="nodeep_scrub", severity="info"}' }]
      - expr: *CephScrubDisabled
        eval_time: 1535m # recovers
        exp_samples: []
      - expr: *CephScrubDisabled
        eval_time: 3010m # in maintenance
        exp_samples: [{ value: 1, labels: '{component="ceph", flag="nodeep_scrub", severity="info"}' }]

  - name: CephPoolFillingUp
    interval: 5m
    input_series:
      - series: 'rackwatch_ceph_pool_used_ratio{pool="hdd"}'
        values: '0.6x10 0.6004+0.0004x659 0.6x9'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x654 1x25'
    promql_expr_test:
      - expr: &CephPoolFillingUp sum without (alertname, alertstate) (ALERTS{alertname="CephPoolFillingUp", alertstate="firing"})
        eval_time: 45m # silent
        exp_samples: []
      - expr: *CephPoolFillingUp
        eval_time: 54h10m # fires
        exp_samples: [{ value: 1, labels: '{component="ceph", pool="hdd", severity="info"}' }]
      - expr: *CephPoolFillingUp
        eval_time: 3390m # recovers
        exp_samples: []
      - expr: *CephPoolFillingUp
        eval_time: 3320m # in maintenance
        exp_samples: [{ value: 1, labels: '{component="ceph", pool="hdd", severity="info"}' }]
