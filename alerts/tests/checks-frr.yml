# Generated from src/checks by `npm run rules`.
rule_files:
  - ../rules/frr.yml
evaluation_interval: 1m
tests:
  - name: BgpPolicyMissing
    interval: 1m
    input_series:
      - series: 'rackwatch_finding{check="BgpPolicyMissing",part="routing",member="abydos",thing="t.1",name="THING",state="degraded"}'
        values: '_x10 1x11 _x15 1x15'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x36 1x15'
    promql_expr_test:
      - expr: &BgpPolicyMissing sum without (alertname, alertstate) (ALERTS{alertname="BgpPolicyMissing", alertstate="firing"})
        eval_time: 9m # silent
        exp_samples: []
      - expr: *BgpPolicyMissing
        eval_time: 21m # fires
        exp_samples: [{ value: 1, labels: '{check="BgpPolicyMissing", member="abydos", thing="t.1", name="THING", severity="warning", component="frr", absent="abydos", scope="member"}' }]
      - expr: *BgpPolicyMissing
        eval_time: 34m # recovers
        exp_samples: []
      - expr: *BgpPolicyMissing
        eval_time: 49m # in maintenance
        exp_samples: [{ value: 1, labels: '{check="BgpPolicyMissing", member="abydos", thing="t.1", name="THING", severity="warning", component="frr", absent="abydos", scope="member"}' }]
