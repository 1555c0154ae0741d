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

  - name: BgpTransitWithoutRoutes
    interval: 1m
    input_series:
      - series: 'rackwatch_finding{check="BgpTransitWithoutRoutes",part="routing",member="abydos",thing="t.1",name="THING",state="degraded"}'
        values: '_x10 1x4 _x15 1x8'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x29 1x8'
    promql_expr_test:
      - expr: &BgpTransitWithoutRoutes sum without (alertname, alertstate) (ALERTS{alertname="BgpTransitWithoutRoutes", alertstate="firing"})
        eval_time: 9m # silent
        exp_samples: []
      - expr: *BgpTransitWithoutRoutes
        eval_time: 14m # fires
        exp_samples: [{ value: 1, labels: '{check="BgpTransitWithoutRoutes", member="abydos", thing="t.1", name="THING", severity="critical", component="frr"}' }]
      - expr: *BgpTransitWithoutRoutes
        eval_time: 27m # recovers
        exp_samples: []
      - expr: *BgpTransitWithoutRoutes
        eval_time: 35m # in maintenance
        exp_samples: [{ value: 1, labels: '{check="BgpTransitWithoutRoutes", member="abydos", thing="t.1", name="THING", severity="critical", component="frr"}' }]

  - name: BgpRoutesGone
    interval: 1m
    input_series:
      - series: 'rackwatch_finding{check="BgpRoutesGone",part="routing",member="abydos",thing="t.1",name="THING",state="degraded"}'
        values: '_x10 1x11 _x15 1x15'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x36 1x15'
    promql_expr_test:
      - expr: &BgpRoutesGone sum without (alertname, alertstate) (ALERTS{alertname="BgpRoutesGone", alertstate="firing"})
        eval_time: 9m # silent
        exp_samples: []
      - expr: *BgpRoutesGone
        eval_time: 21m # fires
        exp_samples: [{ value: 1, labels: '{check="BgpRoutesGone", member="abydos", thing="t.1", name="THING", severity="warning", component="frr"}' }]
      - expr: *BgpRoutesGone
        eval_time: 34m # recovers
        exp_samples: []
      - expr: *BgpRoutesGone
        eval_time: 49m # in maintenance
        exp_samples: [{ value: 1, labels: '{check="BgpRoutesGone", member="abydos", thing="t.1", name="THING", severity="warning", component="frr"}' }]

  - name: BgpRoutesNotInstalled
    interval: 1m
    input_series:
      - series: 'rackwatch_finding{check="BgpRoutesNotInstalled",part="routing",member="abydos",thing="t.1",name="THING",state="degraded"}'
        values: '_x10 1x4 _x15 1x8'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x29 1x8'
    promql_expr_test:
      - expr: &BgpRoutesNotInstalled sum without (alertname, alertstate) (ALERTS{alertname="BgpRoutesNotInstalled", alertstate="firing"})
        eval_time: 9m # silent
        exp_samples: []
      - expr: *BgpRoutesNotInstalled
        eval_time: 14m # fires
        exp_samples: [{ value: 1, labels: '{check="BgpRoutesNotInstalled", member="abydos", thing="t.1", name="THING", severity="critical", component="frr"}' }]
      - expr: *BgpRoutesNotInstalled
        eval_time: 27m # recovers
        exp_samples: []
      - expr: *BgpRoutesNotInstalled
        eval_time: 35m # in maintenance
        exp_samples: [{ value: 1, labels: '{check="BgpRoutesNotInstalled", member="abydos", thing="t.1", name="THING", severity="critical", component="frr"}' }]

  - name: RouterNotForwarding
    interval: 1m
    input_series:
      - series: 'rackwatch_finding{check="RouterNotForwarding",part="routing",member="abydos",thing="t.1",name="THING",state="degraded"}'
        values: '_x10 1x3 _x15 1x7'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x28 1x7'
    promql_expr_test:
      - expr: &RouterNotForwarding sum without (alertname, alertstate) (ALERTS{alertname="RouterNotForwarding", alertstate="firing"})
        eval_time: 9m # silent
        exp_samples: []
      - expr: *RouterNotForwarding
        eval_time: 13m # fires
        exp_samples: [{ value: 1, labels: '{check="RouterNotForwarding", member="abydos", thing="t.1", name="THING", severity="critical", component="frr"}' }]
      - expr: *RouterNotForwarding
        eval_time: 26m # recovers
        exp_samples: []
      - expr: *RouterNotForwarding
        eval_time: 33m # in maintenance
        exp_samples: [{ value: 1, labels: '{check="RouterNotForwarding", member="abydos", thing="t.1", name="THING", severity="critical", component="frr"}' }]
