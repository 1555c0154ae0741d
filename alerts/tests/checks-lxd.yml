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

  - name: InstanceAddressDuplicate
    interval: 1m
    input_series:
      - series: 'rackwatch_finding{check="InstanceAddressDuplicate",part="instances",member="abydos",thing="t.1",name="THING",state="degraded"}'
        values: '_x10 1x8 _x15 1x12'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x33 1x12'
    promql_expr_test:
      - expr: &InstanceAddressDuplicate sum without (alertname, alertstate) (ALERTS{alertname="InstanceAddressDuplicate", alertstate="firing"})
        eval_time: 9m # silent
        exp_samples: []
      - expr: *InstanceAddressDuplicate
        eval_time: 18m # fires
        exp_samples: [{ value: 1, labels: '{check="InstanceAddressDuplicate", member="abydos", thing="t.1", name="THING", severity="warning", component="instances", absent="abydos", scope="member"}' }]
      - expr: *InstanceAddressDuplicate
        eval_time: 31m # recovers
        exp_samples: []
      - expr: *InstanceAddressDuplicate
        eval_time: 43m # in maintenance
        exp_samples: [{ value: 1, labels: '{check="InstanceAddressDuplicate", member="abydos", thing="t.1", name="THING", severity="warning", component="instances", absent="abydos", scope="member"}' }]

  - name: InstanceOutsideBridge
    interval: 1m
    input_series:
      - series: 'rackwatch_finding{check="InstanceOutsideBridge",part="instances",member="abydos",thing="t.1",name="THING",state="degraded"}'
        values: '_x10 1x4 _x15 1x8'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x29 1x8'
    promql_expr_test:
      - expr: &InstanceOutsideBridge sum without (alertname, alertstate) (ALERTS{alertname="InstanceOutsideBridge", alertstate="firing"})
        eval_time: 9m # silent
        exp_samples: []
      - expr: *InstanceOutsideBridge
        eval_time: 14m # fires
        exp_samples: [{ value: 1, labels: '{check="InstanceOutsideBridge", member="abydos", thing="t.1", name="THING", severity="warning", component="instances", absent="abydos", scope="member"}' }]
      - expr: *InstanceOutsideBridge
        eval_time: 27m # recovers
        exp_samples: []
      - expr: *InstanceOutsideBridge
        eval_time: 35m # in maintenance
        exp_samples: [{ value: 1, labels: '{check="InstanceOutsideBridge", member="abydos", thing="t.1", name="THING", severity="warning", component="instances", absent="abydos", scope="member"}' }]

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

  - name: InstanceRestartLoop
    interval: 1m
    input_series:
      - series: 'rackwatch_finding{check="InstanceRestartLoop",part="instances",member="abydos",thing="t.1",name="THING",state="degraded"}'
        values: '_x10 1x3 _x15 1x7'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x28 1x7'
    promql_expr_test:
      - expr: &InstanceRestartLoop sum without (alertname, alertstate) (ALERTS{alertname="InstanceRestartLoop", alertstate="firing"})
        eval_time: 9m # silent
        exp_samples: []
      - expr: *InstanceRestartLoop
        eval_time: 13m # fires
        exp_samples: [{ value: 1, labels: '{check="InstanceRestartLoop", member="abydos", thing="t.1", name="THING", severity="warning", component="instances", absent="abydos", scope="member"}' }]
      - expr: *InstanceRestartLoop
        eval_time: 26m # recovers
        exp_samples: []
      - expr: *InstanceRestartLoop
        eval_time: 33m # in maintenance
        exp_samples: [{ value: 1, labels: '{check="InstanceRestartLoop", member="abydos", thing="t.1", name="THING", severity="warning", component="instances", absent="abydos", scope="member"}' }]

  - name: InstanceProcessesExhausted
    interval: 1m
    input_series:
      - series: 'rackwatch_finding{check="InstanceProcessesExhausted",part="instances",member="abydos",thing="t.1",name="THING",state="degraded"}'
        values: '_x10 1x8 _x15 1x12'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x33 1x12'
    promql_expr_test:
      - expr: &InstanceProcessesExhausted sum without (alertname, alertstate) (ALERTS{alertname="InstanceProcessesExhausted", alertstate="firing"})
        eval_time: 9m # silent
        exp_samples: []
      - expr: *InstanceProcessesExhausted
        eval_time: 18m # fires
        exp_samples: [{ value: 1, labels: '{check="InstanceProcessesExhausted", member="abydos", thing="t.1", name="THING", severity="warning", component="instances", absent="abydos", scope="member"}' }]
      - expr: *InstanceProcessesExhausted
        eval_time: 31m # recovers
        exp_samples: []
      - expr: *InstanceProcessesExhausted
        eval_time: 43m # in maintenance
        exp_samples: [{ value: 1, labels: '{check="InstanceProcessesExhausted", member="abydos", thing="t.1", name="THING", severity="warning", component="instances", absent="abydos", scope="member"}' }]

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
