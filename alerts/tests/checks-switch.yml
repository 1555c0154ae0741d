# Generated from src/checks by `npm run rules`.
rule_files:
  - ../rules/switch.yml
evaluation_interval: 1m
tests:
  - name: SwitchLightOutOfRange
    interval: 1m
    input_series:
      - series: 'rackwatch_finding{check="SwitchLightOutOfRange",part="network",member="abydos",thing="t.1",name="THING",state="degraded"}'
        values: '_x10 1x16 _x15 1x20'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x41 1x20'
    promql_expr_test:
      - expr: &SwitchLightOutOfRange sum without (alertname, alertstate) (ALERTS{alertname="SwitchLightOutOfRange", alertstate="firing"})
        eval_time: 9m # silent
        exp_samples: []
      - expr: *SwitchLightOutOfRange
        eval_time: 26m # fires
        exp_samples: [{ value: 1, labels: '{check="SwitchLightOutOfRange", member="abydos", thing="t.1", name="THING", severity="warning", component="switch", absent="abydos", scope="member"}' }]
      - expr: *SwitchLightOutOfRange
        eval_time: 39m # recovers
        exp_samples: []
      - expr: *SwitchLightOutOfRange
        eval_time: 59m # in maintenance
        exp_samples: [{ value: 1, labels: '{check="SwitchLightOutOfRange", member="abydos", thing="t.1", name="THING", severity="warning", component="switch", absent="abydos", scope="member"}' }]

  - name: SwitchTransceiverFailing
    interval: 1m
    input_series:
      - series: 'rackwatch_finding{check="SwitchTransceiverFailing",part="network",member="abydos",thing="t.1",name="THING",state="degraded"}'
        values: '_x10 1x16 _x15 1x20'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x41 1x20'
    promql_expr_test:
      - expr: &SwitchTransceiverFailing sum without (alertname, alertstate) (ALERTS{alertname="SwitchTransceiverFailing", alertstate="firing"})
        eval_time: 9m # silent
        exp_samples: []
      - expr: *SwitchTransceiverFailing
        eval_time: 26m # fires
        exp_samples: [{ value: 1, labels: '{check="SwitchTransceiverFailing", member="abydos", thing="t.1", name="THING", severity="warning", component="switch", absent="abydos", scope="member"}' }]
      - expr: *SwitchTransceiverFailing
        eval_time: 39m # recovers
        exp_samples: []
      - expr: *SwitchTransceiverFailing
        eval_time: 59m # in maintenance
        exp_samples: [{ value: 1, labels: '{check="SwitchTransceiverFailing", member="abydos", thing="t.1", name="THING", severity="warning", component="switch", absent="abydos", scope="member"}' }]
