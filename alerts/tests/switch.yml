# One test an alert: silent, firing, over, and firing or not in maintenance (the labels that mute it in Alertmanager).
rule_files:
  - ../rules/switch.yml
evaluation_interval: 1m
tests:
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
