# Generated from src/checks by `npm run rules`.
rule_files:
  - ../rules/hosts.yml
evaluation_interval: 1m
tests:
  - name: HostDiskReadOnly
    interval: 1m
    input_series:
      - series: 'rackwatch_finding{check="HostDiskReadOnly",part="members",member="abydos",thing="t.1",name="THING",state="degraded"}'
        values: '_x10 1x6 _x15 1x10'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x31 1x10'
    promql_expr_test:
      - expr: &HostDiskReadOnly sum without (alertname, alertstate) (ALERTS{alertname="HostDiskReadOnly", alertstate="firing"})
        eval_time: 9m # silent
        exp_samples: []
      - expr: *HostDiskReadOnly
        eval_time: 16m # fires
        exp_samples: [{ value: 1, labels: '{check="HostDiskReadOnly", member="abydos", thing="t.1", name="THING", severity="critical", component="hardware"}' }]
      - expr: *HostDiskReadOnly
        eval_time: 29m # recovers
        exp_samples: []
      - expr: *HostDiskReadOnly
        eval_time: 39m # in maintenance
        exp_samples: [{ value: 1, labels: '{check="HostDiskReadOnly", member="abydos", thing="t.1", name="THING", severity="critical", component="hardware"}' }]
