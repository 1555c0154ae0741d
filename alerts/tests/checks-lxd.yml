# Generated from src/checks by `npm run rules`.
rule_files:
  - ../rules/lxd.yml
evaluation_interval: 1m
tests:
  - name: InstanceWithoutDestination
    interval: 1m
    input_series:
      - series: 'rackwatch_finding{check="InstanceWithoutDestination",part="instances",member="abydos",thing="t.1",name="THING",state="degraded"}'
        values: '_x10 1x61 _x15 1x65'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x86 1x65'
    promql_expr_test:
      - expr: &InstanceWithoutDestination sum without (alertname, alertstate) (ALERTS{alertname="InstanceWithoutDestination", alertstate="firing"})
        eval_time: 9m # silent
        exp_samples: []
      - expr: *InstanceWithoutDestination
        eval_time: 71m # fires
        exp_samples: [{ value: 1, labels: '{check="InstanceWithoutDestination", member="abydos", thing="t.1", name="THING", severity="info", component="instances", absent="abydos", scope="member"}' }]
      - expr: *InstanceWithoutDestination
        eval_time: 84m # recovers
        exp_samples: []
      - expr: *InstanceWithoutDestination
        eval_time: 149m # in maintenance
        exp_samples: [{ value: 1, labels: '{check="InstanceWithoutDestination", member="abydos", thing="t.1", name="THING", severity="info", component="instances", absent="abydos", scope="member"}' }]
