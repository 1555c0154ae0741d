# Generated from src/checks by `npm run rules`.
rule_files:
  - ../rules/ceph.yml
evaluation_interval: 1m
tests:
  - name: CephManagersConflict
    interval: 1m
    input_series:
      - series: 'rackwatch_finding{check="CephManagersConflict",part="storage",member="abydos",thing="t.1",name="THING",state="degraded"}'
        values: '_x10 1x11 _x15 1x15'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x36 1x15'
    promql_expr_test:
      - expr: &CephManagersConflict sum without (alertname, alertstate) (ALERTS{alertname="CephManagersConflict", alertstate="firing"})
        eval_time: 9m # silent
        exp_samples: []
      - expr: *CephManagersConflict
        eval_time: 21m # fires
        exp_samples: [{ value: 1, labels: '{check="CephManagersConflict", member="abydos", thing="t.1", name="THING", severity="warning", component="ceph", absent="abydos", scope="member"}' }]
      - expr: *CephManagersConflict
        eval_time: 34m # recovers
        exp_samples: []
      - expr: *CephManagersConflict
        eval_time: 49m # in maintenance
        exp_samples: [{ value: 1, labels: '{check="CephManagersConflict", member="abydos", thing="t.1", name="THING", severity="warning", component="ceph", absent="abydos", scope="member"}' }]

  - name: CephWritesStalled
    interval: 1m
    input_series:
      - series: 'rackwatch_finding{check="CephWritesStalled",part="storage",member="abydos",thing="t.1",name="THING",state="degraded"}'
        values: '_x10 1x4 _x15 1x8'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x29 1x8'
    promql_expr_test:
      - expr: &CephWritesStalled sum without (alertname, alertstate) (ALERTS{alertname="CephWritesStalled", alertstate="firing"})
        eval_time: 9m # silent
        exp_samples: []
      - expr: *CephWritesStalled
        eval_time: 14m # fires
        exp_samples: [{ value: 1, labels: '{check="CephWritesStalled", member="abydos", thing="t.1", name="THING", severity="critical", component="ceph"}' }]
      - expr: *CephWritesStalled
        eval_time: 27m # recovers
        exp_samples: []
      - expr: *CephWritesStalled
        eval_time: 35m # in maintenance
        exp_samples: [{ value: 1, labels: '{check="CephWritesStalled", member="abydos", thing="t.1", name="THING", severity="critical", component="ceph"}' }]

  - name: CephClientEvicted
    interval: 1m
    input_series:
      - series: 'rackwatch_finding{check="CephClientEvicted",part="storage",member="abydos",thing="t.1",name="THING",state="degraded"}'
        values: '_x10 1x3 _x15 1x7'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x28 1x7'
    promql_expr_test:
      - expr: &CephClientEvicted sum without (alertname, alertstate) (ALERTS{alertname="CephClientEvicted", alertstate="firing"})
        eval_time: 9m # silent
        exp_samples: []
      - expr: *CephClientEvicted
        eval_time: 13m # fires
        exp_samples: [{ value: 1, labels: '{check="CephClientEvicted", member="abydos", thing="t.1", name="THING", severity="warning", component="ceph", absent="abydos", scope="member"}' }]
      - expr: *CephClientEvicted
        eval_time: 26m # recovers
        exp_samples: []
      - expr: *CephClientEvicted
        eval_time: 33m # in maintenance
        exp_samples: [{ value: 1, labels: '{check="CephClientEvicted", member="abydos", thing="t.1", name="THING", severity="warning", component="ceph", absent="abydos", scope="member"}' }]
