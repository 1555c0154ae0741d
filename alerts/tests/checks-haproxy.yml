# Generated from src/checks by `npm run rules`.
rule_files:
  - ../rules/haproxy.yml
evaluation_interval: 1m
tests:
  - name: HaproxyFrontendStopped
    interval: 1m
    input_series:
      - series: 'rackwatch_finding{check="HaproxyFrontendStopped",part="services",member="abydos",thing="t.1",name="THING",state="degraded"}'
        values: '_x10 1x11 _x15 1x15'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x36 1x15'
    promql_expr_test:
      - expr: &HaproxyFrontendStopped sum without (alertname, alertstate) (ALERTS{alertname="HaproxyFrontendStopped", alertstate="firing"})
        eval_time: 9m # silent
        exp_samples: []
      - expr: *HaproxyFrontendStopped
        eval_time: 21m # fires
        exp_samples: [{ value: 1, labels: '{check="HaproxyFrontendStopped", member="abydos", thing="t.1", name="THING", severity="warning", component="services", absent="abydos", scope="member"}' }]
      - expr: *HaproxyFrontendStopped
        eval_time: 34m # recovers
        exp_samples: []
      - expr: *HaproxyFrontendStopped
        eval_time: 49m # in maintenance
        exp_samples: [{ value: 1, labels: '{check="HaproxyFrontendStopped", member="abydos", thing="t.1", name="THING", severity="warning", component="services", absent="abydos", scope="member"}' }]

  - name: HaproxyOldWorkers
    interval: 1m
    input_series:
      - series: 'rackwatch_finding{check="HaproxyOldWorkers",part="services",member="abydos",thing="t.1",name="THING",state="degraded"}'
        values: '_x10 1x61 _x15 1x65'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x86 1x65'
    promql_expr_test:
      - expr: &HaproxyOldWorkers sum without (alertname, alertstate) (ALERTS{alertname="HaproxyOldWorkers", alertstate="firing"})
        eval_time: 9m # silent
        exp_samples: []
      - expr: *HaproxyOldWorkers
        eval_time: 71m # fires
        exp_samples: [{ value: 1, labels: '{check="HaproxyOldWorkers", member="abydos", thing="t.1", name="THING", severity="info", component="services", absent="abydos", scope="member"}' }]
      - expr: *HaproxyOldWorkers
        eval_time: 84m # recovers
        exp_samples: []
      - expr: *HaproxyOldWorkers
        eval_time: 149m # in maintenance
        exp_samples: [{ value: 1, labels: '{check="HaproxyOldWorkers", member="abydos", thing="t.1", name="THING", severity="info", component="services", absent="abydos", scope="member"}' }]

  - name: HaproxyAgentSilent
    interval: 1m
    input_series:
      - series: 'rackwatch_finding{check="HaproxyAgentSilent",part="services",member="abydos",thing="t.1",name="THING",state="degraded"}'
        values: '_x10 1x11 _x15 1x15'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x36 1x15'
    promql_expr_test:
      - expr: &HaproxyAgentSilent sum without (alertname, alertstate) (ALERTS{alertname="HaproxyAgentSilent", alertstate="firing"})
        eval_time: 9m # silent
        exp_samples: []
      - expr: *HaproxyAgentSilent
        eval_time: 21m # fires
        exp_samples: [{ value: 1, labels: '{check="HaproxyAgentSilent", member="abydos", thing="t.1", name="THING", severity="warning", component="services", absent="abydos", scope="member"}' }]
      - expr: *HaproxyAgentSilent
        eval_time: 34m # recovers
        exp_samples: []
      - expr: *HaproxyAgentSilent
        eval_time: 49m # in maintenance
        exp_samples: [{ value: 1, labels: '{check="HaproxyAgentSilent", member="abydos", thing="t.1", name="THING", severity="warning", component="services", absent="abydos", scope="member"}' }]
