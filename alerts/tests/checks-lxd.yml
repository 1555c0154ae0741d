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

  - name: InstanceAddressLost
    interval: 1m
    input_series:
      - series: 'rackwatch_finding{check="InstanceAddressLost",part="instances",member="abydos",thing="t.1",name="THING",state="degraded"}'
        values: '_x10 1x8 _x15 1x12'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x33 1x12'
    promql_expr_test:
      - expr: &InstanceAddressLost sum without (alertname, alertstate) (ALERTS{alertname="InstanceAddressLost", alertstate="firing"})
        eval_time: 9m # silent
        exp_samples: []
      - expr: *InstanceAddressLost
        eval_time: 18m # fires
        exp_samples: [{ value: 1, labels: '{check="InstanceAddressLost", member="abydos", thing="t.1", name="THING", severity="warning", component="instances", absent="abydos", scope="member"}' }]
      - expr: *InstanceAddressLost
        eval_time: 31m # recovers
        exp_samples: []
      - expr: *InstanceAddressLost
        eval_time: 43m # in maintenance
        exp_samples: [{ value: 1, labels: '{check="InstanceAddressLost", member="abydos", thing="t.1", name="THING", severity="warning", component="instances", absent="abydos", scope="member"}' }]

  - name: InstanceMemoryExhausted
    interval: 1m
    input_series:
      - series: 'rackwatch_finding{check="InstanceMemoryExhausted",part="instances",member="abydos",thing="t.1",name="THING",state="degraded"}'
        values: '_x10 1x6 _x15 1x10'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x31 1x10'
    promql_expr_test:
      - expr: &InstanceMemoryExhausted sum without (alertname, alertstate) (ALERTS{alertname="InstanceMemoryExhausted", alertstate="firing"})
        eval_time: 9m # silent
        exp_samples: []
      - expr: *InstanceMemoryExhausted
        eval_time: 16m # fires
        exp_samples: [{ value: 1, labels: '{check="InstanceMemoryExhausted", member="abydos", thing="t.1", name="THING", severity="warning", component="instances"}' }]
      - expr: *InstanceMemoryExhausted
        eval_time: 29m # recovers
        exp_samples: []
      - expr: *InstanceMemoryExhausted
        eval_time: 39m # in maintenance
        exp_samples: [{ value: 1, labels: '{check="InstanceMemoryExhausted", member="abydos", thing="t.1", name="THING", severity="warning", component="instances"}' }]

  - name: ForwardTargetMissing
    interval: 1m
    input_series:
      - series: 'rackwatch_finding{check="ForwardTargetMissing",part="network",member="abydos",thing="t.1",name="THING",state="degraded"}'
        values: '_x10 1x8 _x15 1x12'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x33 1x12'
    promql_expr_test:
      - expr: &ForwardTargetMissing sum without (alertname, alertstate) (ALERTS{alertname="ForwardTargetMissing", alertstate="firing"})
        eval_time: 9m # silent
        exp_samples: []
      - expr: *ForwardTargetMissing
        eval_time: 18m # fires
        exp_samples: [{ value: 1, labels: '{check="ForwardTargetMissing", member="abydos", thing="t.1", name="THING", severity="warning", component="network"}' }]
      - expr: *ForwardTargetMissing
        eval_time: 31m # recovers
        exp_samples: []
      - expr: *ForwardTargetMissing
        eval_time: 43m # in maintenance
        exp_samples: [{ value: 1, labels: '{check="ForwardTargetMissing", member="abydos", thing="t.1", name="THING", severity="warning", component="network"}' }]
