# Generated from src/checks by `npm run rules`.
rule_files:
  - ../rules/rackwatch.yml
evaluation_interval: 1m
tests:
  - name: RackwatchOverloaded
    interval: 1m
    input_series:
      - series: 'rackwatch_finding{check="RackwatchOverloaded",part="watching",member="abydos",thing="t.1",name="THING",state="degraded"}'
        values: '_x10 1x6 _x15 1x10'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x31 1x10'
    promql_expr_test:
      - expr: &RackwatchOverloaded sum without (alertname, alertstate) (ALERTS{alertname="RackwatchOverloaded", alertstate="firing"})
        eval_time: 9m # silent
        exp_samples: []
      - expr: *RackwatchOverloaded
        eval_time: 16m # fires
        exp_samples: [{ value: 1, labels: '{check="RackwatchOverloaded", member="abydos", thing="t.1", name="THING", severity="warning", component="rackwatch"}' }]
      - expr: *RackwatchOverloaded
        eval_time: 29m # recovers
        exp_samples: []
      - expr: *RackwatchOverloaded
        eval_time: 39m # in maintenance
        exp_samples: [{ value: 1, labels: '{check="RackwatchOverloaded", member="abydos", thing="t.1", name="THING", severity="warning", component="rackwatch"}' }]

  - name: RackwatchReportNotSent
    interval: 1m
    input_series:
      - series: 'rackwatch_finding{check="RackwatchReportNotSent",part="watching",member="abydos",thing="t.1",name="THING",state="degraded"}'
        values: '_x10 1x61 _x15 1x65'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x86 1x65'
    promql_expr_test:
      - expr: &RackwatchReportNotSent sum without (alertname, alertstate) (ALERTS{alertname="RackwatchReportNotSent", alertstate="firing"})
        eval_time: 9m # silent
        exp_samples: []
      - expr: *RackwatchReportNotSent
        eval_time: 71m # fires
        exp_samples: [{ value: 1, labels: '{check="RackwatchReportNotSent", member="abydos", thing="t.1", name="THING", severity="info", component="rackwatch"}' }]
      - expr: *RackwatchReportNotSent
        eval_time: 84m # recovers
        exp_samples: []
      - expr: *RackwatchReportNotSent
        eval_time: 149m # in maintenance
        exp_samples: [{ value: 1, labels: '{check="RackwatchReportNotSent", member="abydos", thing="t.1", name="THING", severity="info", component="rackwatch"}' }]

  - name: AlertingInterrupted
    interval: 1m
    input_series:
      - series: 'rackwatch_finding{check="AlertingInterrupted",part="watching",member="abydos",thing="t.1",name="THING",state="degraded"}'
        values: '_x10 1x11 _x15 1x15'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x36 1x15'
    promql_expr_test:
      - expr: &AlertingInterrupted sum without (alertname, alertstate) (ALERTS{alertname="AlertingInterrupted", alertstate="firing"})
        eval_time: 9m # silent
        exp_samples: []
      - expr: *AlertingInterrupted
        eval_time: 21m # fires
        exp_samples: [{ value: 1, labels: '{check="AlertingInterrupted", member="abydos", thing="t.1", name="THING", severity="warning", component="rackwatch"}' }]
      - expr: *AlertingInterrupted
        eval_time: 34m # recovers
        exp_samples: []
      - expr: *AlertingInterrupted
        eval_time: 49m # in maintenance
        exp_samples: [{ value: 1, labels: '{check="AlertingInterrupted", member="abydos", thing="t.1", name="THING", severity="warning", component="rackwatch"}' }]
