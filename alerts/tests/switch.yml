# One test an alert: silent, firing, over, and firing or not in maintenance (the labels that mute it in Alertmanager).
rule_files:
  - ../rules/switch.yml
evaluation_interval: 1m
tests:
  - name: SwitchDown
    interval: 1m
    input_series:
      - series: 'switch_up{switch="sw01"}'
        values: '1x29 0x26 1x79 0x26 1x9'
      - series: 'switch_up{switch="sw02"}'
        values: '1x173'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x131 1x41'
    promql_expr_test:
      - expr: &SwitchDown sum without (alertname, alertstate) (ALERTS{alertname="SwitchDown", alertstate="firing"})
        eval_time: 30m # silent
        exp_samples: []
      - expr: *SwitchDown
        eval_time: 36m # fires
        exp_samples: [{ value: 1, labels: '{component="switch", severity="critical", switch="sw01"}' }]
      - expr: *SwitchDown
        eval_time: 70m # recovers
        exp_samples: []
      - expr: *SwitchDown
        eval_time: 143m # in maintenance
        exp_samples: [{ value: 1, labels: '{component="switch", severity="critical", switch="sw01"}' }]

  - name: SwitchPortDown
    interval: 1m
    input_series:
      - series: 'ifOperStatus{switch="sw01",ifName="Gi1/0/1",ifAlias="abydos eno1"}'
        values: '1x29 2x26 1x79 2x26 1x9'
      - series: 'ifAdminStatus{switch="sw01",ifName="Gi1/0/1",ifAlias="abydos eno1"}'
        values: '1x173'
      - series: 'switch_port_info{switch="sw01",ifName="Gi1/0/1",role="wan"}'
        values: '1x173'
      - series: 'ifOperStatus{switch="sw01",ifName="Gi1/0/2",ifAlias="abydos eno2"}'
        values: '2x173'
      - series: 'ifAdminStatus{switch="sw01",ifName="Gi1/0/2",ifAlias="abydos eno2"}'
        values: '1x173'
      - series: 'switch_port_info{switch="sw01",ifName="Gi1/0/2",role="wan"}'
        values: '1x173'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x131 1x41'
    promql_expr_test:
      - expr: &SwitchPortDown sum without (alertname, alertstate) (ALERTS{alertname="SwitchPortDown", alertstate="firing"})
        eval_time: 30m # silent
        exp_samples: []
      - expr: *SwitchPortDown
        eval_time: 36m # fires
        exp_samples: [{ value: 1, labels: '{component="switch", ifAlias="abydos eno1", ifName="Gi1/0/1", role="wan", severity="warning", switch="sw01"}' }]
      - expr: *SwitchPortDown
        eval_time: 70m # recovers
        exp_samples: []
      - expr: *SwitchPortDown
        eval_time: 143m # in maintenance
        exp_samples: [{ value: 1, labels: '{component="switch", ifAlias="abydos eno1", ifName="Gi1/0/1", role="wan", severity="warning", switch="sw01"}' }]

  - name: SwitchLagLegMissing
    interval: 1m
    input_series:
      - series: 'switch_lag_member_in_sync{switch="sw01",ifName="Gi1/0/1",lag="Po1"}'
        values: '1x29 0x39 1x79 0x39 1x9'
      - series: 'ifOperStatus{switch="sw01",ifName="Gi1/0/1",ifAlias="abydos eno1"}'
        values: '1x199'
      - series: 'switch_lag_member_in_sync{switch="sw01",ifName="Gi1/0/2",lag="Po1"}'
        values: '0x199'
      - series: 'ifOperStatus{switch="sw01",ifName="Gi1/0/2",ifAlias="abydos eno2"}'
        values: '2x199'
      - series: 'rackwatch_absence_info{absent="abydos",switch="sw01",ifName="Gi1/0/1"}'
        values: '1x200'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x144 1x54'
    promql_expr_test:
      - expr: &SwitchLagLegMissing sum without (alertname, alertstate) (ALERTS{alertname="SwitchLagLegMissing", alertstate="firing"})
        eval_time: 43m # silent
        exp_samples: []
      - expr: *SwitchLagLegMissing
        eval_time: 49m # fires
        exp_samples: [{ value: 1, labels: '{absent="abydos", component="switch", ifName="Gi1/0/1", lag="Po1", maintenance="expected", severity="warning", switch="sw01"}' }]
      - expr: *SwitchLagLegMissing
        eval_time: 83m # recovers
        exp_samples: []
      - expr: *SwitchLagLegMissing
        eval_time: 169m # in maintenance
        exp_samples: [{ value: 1, labels: '{absent="abydos", component="switch", ifName="Gi1/0/1", lag="Po1", maintenance="expected", severity="warning", switch="sw01"}' }]

  - name: SwitchFcsErrors
    interval: 1m
    input_series:
      - series: 'dot3StatsFCSErrors{switch="sw01",ifName="Gi1/0/1",ifAlias="abydos eno1"}'
        values: '0x29 60+60x39 2400x79 2460+60x39 4800x9'
      - series: 'dot3StatsFCSErrors{switch="sw01",ifName="Gi1/0/2",ifAlias="abydos eno2"}'
        values: '4711x199'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x144 1x54'
    promql_expr_test:
      - expr: &SwitchFcsErrors sum without (alertname, alertstate) (ALERTS{alertname="SwitchFcsErrors", alertstate="firing"})
        eval_time: 43m # silent
        exp_samples: []
      - expr: *SwitchFcsErrors
        eval_time: 49m # fires
        exp_samples: [{ value: 1, labels: '{component="switch", ifAlias="abydos eno1", ifName="Gi1/0/1", severity="warning", switch="sw01"}' }]
      - expr: *SwitchFcsErrors
        eval_time: 98m # recovers
        exp_samples: []
      - expr: *SwitchFcsErrors
        eval_time: 169m # in maintenance
        exp_samples: [{ value: 1, labels: '{component="switch", ifAlias="abydos eno1", ifName="Gi1/0/1", severity="warning", switch="sw01"}' }]

  - name: SwitchDiscards
    interval: 1m
    input_series:
      - series: 'ifOutDiscards{switch="sw01",ifName="Gi1/0/1",ifAlias="abydos eno1"}'
        values: '0x29 6000+6000x39 240000x79 246000+6000x39 480000x9'
      - series: 'ifOutDiscards{switch="sw01",ifName="Gi1/0/2",ifAlias="abydos eno2"}'
        values: '4711x199'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x144 1x54'
    promql_expr_test:
      - expr: &SwitchDiscards sum without (alertname, alertstate) (ALERTS{alertname="SwitchDiscards", alertstate="firing"})
        eval_time: 43m # silent
        exp_samples: []
      - expr: *SwitchDiscards
        eval_time: 49m # fires
        exp_samples: [{ value: 1, labels: '{component="switch", ifAlias="abydos eno1", ifName="Gi1/0/1", severity="warning", switch="sw01"}' }]
      - expr: *SwitchDiscards
        eval_time: 98m # recovers
        exp_samples: []
      - expr: *SwitchDiscards
        eval_time: 169m # in maintenance
        exp_samples: [{ value: 1, labels: '{component="switch", ifAlias="abydos eno1", ifName="Gi1/0/1", severity="warning", switch="sw01"}' }]

  - name: SwitchPortErrDisabled
    interval: 1m
    input_series:
      - series: 'cErrDisableIfStatusCause{switch="sw01",ifName="Gi1/0/1",ifAlias="abydos eno1",cErrDisableIfStatusVlanIndex="0"}'
        values: '_x29 2x25 _x79 2x25 _x9'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x130 1x40'
    promql_expr_test:
      - expr: &SwitchPortErrDisabled sum without (alertname, alertstate) (ALERTS{alertname="SwitchPortErrDisabled", alertstate="firing"})
        eval_time: 29m # silent
        exp_samples: []
      - expr: *SwitchPortErrDisabled
        eval_time: 35m # fires
        exp_samples: [{ value: 1, labels: '{cErrDisableIfStatusVlanIndex="0", component="switch", ifAlias="abydos eno1", ifName="Gi1/0/1", severity="warning", switch="sw01"}' }]
      - expr: *SwitchPortErrDisabled
        eval_time: 69m # recovers
        exp_samples: []
      - expr: *SwitchPortErrDisabled
        eval_time: 141m # in maintenance
        exp_samples: [{ value: 1, labels: '{cErrDisableIfStatusVlanIndex="0", component="switch", ifAlias="abydos eno1", ifName="Gi1/0/1", severity="warning", switch="sw01"}' }]

  - name: SwitchHalfDuplex
    interval: 1m
    input_series:
      - series: 'dot3StatsDuplexStatus{switch="sw01",ifName="Gi1/0/1",ifAlias="abydos eno1"}'
        values: '3x29 2x39 3x79 2x39 3x9'
      - series: 'ifOperStatus{switch="sw01",ifName="Gi1/0/1",ifAlias="abydos eno1"}'
        values: '1x199'
      - series: 'dot3StatsDuplexStatus{switch="sw01",ifName="Gi1/0/2",ifAlias="abydos eno2"}'
        values: '2x199'
      - series: 'ifOperStatus{switch="sw01",ifName="Gi1/0/2",ifAlias="abydos eno2"}'
        values: '2x199'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x144 1x54'
    promql_expr_test:
      - expr: &SwitchHalfDuplex sum without (alertname, alertstate) (ALERTS{alertname="SwitchHalfDuplex", alertstate="firing"})
        eval_time: 43m # silent
        exp_samples: []
      - expr: *SwitchHalfDuplex
        eval_time: 49m # fires
        exp_samples: [{ value: 1, labels: '{component="switch", ifAlias="abydos eno1", ifName="Gi1/0/1", severity="warning", switch="sw01"}' }]
      - expr: *SwitchHalfDuplex
        eval_time: 83m # recovers
        exp_samples: []
      - expr: *SwitchHalfDuplex
        eval_time: 169m # in maintenance
        exp_samples: [{ value: 1, labels: '{component="switch", ifAlias="abydos eno1", ifName="Gi1/0/1", severity="warning", switch="sw01"}' }]

  - name: SwitchSupplyFailed
    interval: 1m
    input_series:
      - series: 'ciscoEnvMonSupplyState{switch="sw01",ciscoEnvMonSupplyStatusDescr="Sw1, PS1"}'
        values: '1x29 6x25 1x79 6x25 1x9'
      - series: 'ciscoEnvMonSupplyState{switch="sw01",ciscoEnvMonSupplyStatusDescr="Sw1, PS2"}'
        values: '5x171'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x130 1x40'
    promql_expr_test:
      - expr: &SwitchSupplyFailed sum without (alertname, alertstate) (ALERTS{alertname="SwitchSupplyFailed", alertstate="firing"})
        eval_time: 29m # silent
        exp_samples: []
      - expr: *SwitchSupplyFailed
        eval_time: 35m # fires
        exp_samples: [{ value: 1, labels: '{ciscoEnvMonSupplyStatusDescr="Sw1, PS1", component="switch", severity="warning", switch="sw01"}' }]
      - expr: *SwitchSupplyFailed
        eval_time: 69m # recovers
        exp_samples: []
      - expr: *SwitchSupplyFailed
        eval_time: 141m # in maintenance
        exp_samples: [{ value: 1, labels: '{ciscoEnvMonSupplyStatusDescr="Sw1, PS1", component="switch", severity="warning", switch="sw01"}' }]

  # a switch without CISCO-ENVMON-MIB
  - name: SwitchSupplyFailed
    interval: 1m
    input_series:
      - series: 'switch_part_healthy{switch="sw02",kind="supply",part="PowerSupply-2"}'
        values: '1x29 0x10'
      - series: 'ciscoEnvMonSupplyState{switch="sw01",ciscoEnvMonSupplyStatusDescr="Sw1, PS1"}'
        values: '1x29 6x10'
      - series: 'switch_part_healthy{switch="sw01",kind="supply",part="Sw1, PS1"}'
        values: '1x29 0x10'
    promql_expr_test:
      # each failed supply once
      - expr: *SwitchSupplyFailed
        eval_time: 35m
        exp_samples:
          - { value: 1, labels: '{ciscoEnvMonSupplyStatusDescr="Sw1, PS1", component="switch", severity="warning", switch="sw01"}' }
          - { value: 1, labels: '{component="switch", kind="supply", part="PowerSupply-2", severity="warning", switch="sw02"}' }

  - name: SwitchFanFailed
    interval: 1m
    input_series:
      - series: 'ciscoEnvMonFanState{switch="sw01",ciscoEnvMonFanStatusDescr="Switch#1, Fan#1"}'
        values: '1x29 6x25 1x79 6x25 1x9'
      - series: 'ciscoEnvMonFanState{switch="sw01",ciscoEnvMonFanStatusDescr="Switch#1, Fan#2"}'
        values: '1x171'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x130 1x40'
    promql_expr_test:
      - expr: &SwitchFanFailed sum without (alertname, alertstate) (ALERTS{alertname="SwitchFanFailed", alertstate="firing"})
        eval_time: 29m # silent
        exp_samples: []
      - expr: *SwitchFanFailed
        eval_time: 35m # fires
        exp_samples: [{ value: 1, labels: '{ciscoEnvMonFanStatusDescr="Switch#1, Fan#1", component="switch", severity="warning", switch="sw01"}' }]
      - expr: *SwitchFanFailed
        eval_time: 69m # recovers
        exp_samples: []
      - expr: *SwitchFanFailed
        eval_time: 141m # in maintenance
        exp_samples: [{ value: 1, labels: '{ciscoEnvMonFanStatusDescr="Switch#1, Fan#1", component="switch", severity="warning", switch="sw01"}' }]

  - name: SwitchTooWarm
    interval: 1m
    input_series:
      - series: 'ciscoEnvMonTemperatureState{switch="sw01",ciscoEnvMonTemperatureStatusDescr="SW#1, Sensor#1"}'
        values: '1x29 2x29 1x79 2x29 1x9'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x134 1x44'
    promql_expr_test:
      - expr: &SwitchTooWarm sum without (alertname, alertstate) (ALERTS{alertname="SwitchTooWarm", alertstate="firing"})
        eval_time: 33m # silent
        exp_samples: []
      - expr: *SwitchTooWarm
        eval_time: 39m # fires
        exp_samples: [{ value: 1, labels: '{ciscoEnvMonTemperatureStatusDescr="SW#1, Sensor#1", component="switch", severity="warning", switch="sw01"}' }]
      - expr: *SwitchTooWarm
        eval_time: 73m # recovers
        exp_samples: []
      - expr: *SwitchTooWarm
        eval_time: 149m # in maintenance
        exp_samples: [{ value: 1, labels: '{ciscoEnvMonTemperatureStatusDescr="SW#1, Sensor#1", component="switch", severity="warning", switch="sw01"}' }]

  - name: SwitchNeighborChanged
    interval: 1m
    input_series:
      - series: 'switch_neighbor_info{switch="sw01",ifName="Gi1/0/1",protocol="lldp",neighbor="abydos",neighbor_port="eno1"}'
        values: '1x29 stale _x28 1x79 stale _x28 1x9'
      - series: 'switch_neighbor_info{switch="sw01",ifName="Gi1/0/1",protocol="lldp",neighbor="orilla",neighbor_port="eno1"}'
        values: '_x29 1x29 stale _x78 1x29 stale _x8'
      - series: 'switch_neighbor_info{switch="sw01",ifName="Gi1/0/2",protocol="lldp",neighbor="abydos",neighbor_port="eno2"}'
        values: '1x29 stale _x28 1x79 stale _x28 1x9'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x134 1x44'
    promql_expr_test:
      - expr: &SwitchNeighborChanged sum without (alertname, alertstate) (ALERTS{alertname="SwitchNeighborChanged", alertstate="firing"})
        eval_time: 33m # silent
        exp_samples: []
      - expr: *SwitchNeighborChanged
        eval_time: 39m # fires
        exp_samples: [{ value: 1, labels: '{component="switch", ifName="Gi1/0/1", neighbor="abydos", neighbor_port="eno1", protocol="lldp", severity="info", switch="sw01"}' }]
      - expr: *SwitchNeighborChanged
        eval_time: 135m # recovers
        exp_samples: []
      - expr: *SwitchNeighborChanged
        eval_time: 149m # in maintenance
        exp_samples: [{ value: 1, labels: '{component="switch", ifName="Gi1/0/1", neighbor="abydos", neighbor_port="eno1", protocol="lldp", severity="info", switch="sw01"}' }]

  - name: SwitchCableWrong
    interval: 1m
    input_series:
      - series: 'rackwatch_cable_fault{switch="sw01",ifName="Gi1/0/4",member="orilla",device="eno2",fault="wrong_port"}'
        values: '0x29 1x29 0x79 1x29 0x9'
      - series: 'rackwatch_cable_fault{switch="sw01",ifName="Gi1/0/1",member="abydos",device="eno1",fault="one_end_down"}'
        values: '0x179'
      - series: 'rackwatch_member_maintenance{member="orilla"}'
        values: '0x134 1x44'
    promql_expr_test:
      - expr: &SwitchCableWrong sum without (alertname, alertstate) (ALERTS{alertname="SwitchCableWrong", alertstate="firing"})
        eval_time: 33m # silent
        exp_samples: []
      - expr: *SwitchCableWrong
        eval_time: 39m # fires
        exp_samples: [{ value: 1, labels: '{component="switch", device="eno2", fault="wrong_port", ifName="Gi1/0/4", member="orilla", severity="warning", switch="sw01"}' }]
      - expr: *SwitchCableWrong
        eval_time: 73m # recovers
        exp_samples: []
      - expr: *SwitchCableWrong
        eval_time: 149m # in maintenance
        exp_samples: [{ value: 1, labels: '{component="switch", device="eno2", fault="wrong_port", ifName="Gi1/0/4", member="orilla", severity="warning", switch="sw01"}' }]

  - name: SwitchStackRingOpen
    interval: 1m
    input_series:
      - series: 'cswRingRedundant{switch="sw01"}'
        values: '1x29 2x29 1x79 2x29 1x9'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x134 1x44'
    promql_expr_test:
      - expr: &SwitchStackRingOpen sum without (alertname, alertstate) (ALERTS{alertname="SwitchStackRingOpen", alertstate="firing"})
        eval_time: 33m # silent
        exp_samples: []
      - expr: *SwitchStackRingOpen
        eval_time: 39m # fires
        exp_samples: [{ value: 1, labels: '{component="switch", severity="warning", switch="sw01"}' }]
      - expr: *SwitchStackRingOpen
        eval_time: 73m # recovers
        exp_samples: []
      - expr: *SwitchStackRingOpen
        eval_time: 149m # in maintenance
        exp_samples: [{ value: 1, labels: '{component="switch", severity="warning", switch="sw01"}' }]
