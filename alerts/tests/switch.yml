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
    alert_rule_test:
      # silent
      - eval_time: 30m
        alertname: SwitchDown
        exp_alerts: []
      # fires
      - eval_time: 36m
        alertname: SwitchDown
        exp_alerts:
          - exp_labels:
              component: 'switch'
              severity: 'critical'
              switch: 'sw01'
            exp_annotations:
              summary: Switch sw01 does not respond
              description: sw01 has not responded for two minutes. If members do not respond either, the switch has failed. Otherwise the cause is its management port, its SNMP agent or the login. Check its lights, then run rackwatch doctor.
              runbook_url: '/runbooks/SwitchDown.md'
              dashboard_url: '/d/rackwatch-switch'
              dashboard_panel: '35084'
              verdict: ''
      # recovers
      - eval_time: 70m
        alertname: SwitchDown
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="SwitchDown", alertstate="firing"}'
        eval_time: 143m
        exp_samples:
          - labels: 'ALERTS{alertname="SwitchDown", alertstate="firing", component="switch", severity="critical", switch="sw01"}'
            value: 1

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
    alert_rule_test:
      # silent
      - eval_time: 30m
        alertname: SwitchPortDown
        exp_alerts: []
      # fires
      - eval_time: 36m
        alertname: SwitchPortDown
        exp_alerts:
          - exp_labels:
              component: 'switch'
              ifAlias: 'abydos eno1'
              ifName: 'Gi1/0/1'
              role: 'wan'
              severity: 'warning'
              switch: 'sw01'
            exp_annotations:
              summary: 'Port Gi1/0/1 of sw01 (abydos eno1) has no link'
              description: The role of this port is wan. Check first whether the device at the other end is switched on, then the cable. Run show interfaces Gi1/0/1 status on the switch.
              runbook_url: '/runbooks/SwitchPortDown.md'
              dashboard_url: '/d/rackwatch-switch'
              dashboard_panel: '25936'
              verdict: ''
      # recovers
      - eval_time: 70m
        alertname: SwitchPortDown
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="SwitchPortDown", alertstate="firing"}'
        eval_time: 143m
        exp_samples:
          - labels: 'ALERTS{alertname="SwitchPortDown", alertstate="firing", component="switch", ifAlias="abydos eno1", ifName="Gi1/0/1", role="wan", severity="warning", switch="sw01"}'
            value: 1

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
    alert_rule_test:
      # silent
      - eval_time: 43m
        alertname: SwitchLagLegMissing
        exp_alerts: []
      # fires
      - eval_time: 49m
        alertname: SwitchLagLegMissing
        exp_alerts:
          - exp_labels:
              absent: 'abydos'
              component: 'switch'
              ifName: 'Gi1/0/1'
              lag: 'Po1'
              maintenance: 'expected'
              severity: 'warning'
              switch: 'sw01'
            exp_annotations:
              summary: Port Gi1/0/1 of sw01 is not active in its bundle
              description: The port has a link, but the two ends do not agree that it belongs to Po1. The bundle has less bandwidth and no redundancy, which the server may not detect. Compare show lacp neighbor with /proc/net/bonding on the server.
              runbook_url: '/runbooks/SwitchLagLegMissing.md'
              dashboard_url: '/d/rackwatch-switch'
              dashboard_panel: '84829'
              verdict: ''
      # recovers
      - eval_time: 83m
        alertname: SwitchLagLegMissing
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="SwitchLagLegMissing", alertstate="firing"}'
        eval_time: 169m
        exp_samples:
          - labels: 'ALERTS{absent="abydos", alertname="SwitchLagLegMissing", alertstate="firing", component="switch", ifName="Gi1/0/1", lag="Po1", maintenance="expected", severity="warning", switch="sw01"}'
            value: 1

  - name: SwitchFcsErrors
    interval: 1m
    input_series:
      - series: 'dot3StatsFCSErrors{switch="sw01",ifName="Gi1/0/1",ifAlias="abydos eno1"}'
        values: '0x29 60+60x39 2400x79 2460+60x39 4800x9'
      - series: 'dot3StatsFCSErrors{switch="sw01",ifName="Gi1/0/2",ifAlias="abydos eno2"}'
        values: '4711x199'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x144 1x54'
    alert_rule_test:
      # silent
      - eval_time: 43m
        alertname: SwitchFcsErrors
        exp_alerts: []
      # fires
      - eval_time: 49m
        alertname: SwitchFcsErrors
        exp_alerts:
          - exp_labels:
              component: 'switch'
              ifAlias: 'abydos eno1'
              ifName: 'Gi1/0/1'
              severity: 'warning'
              switch: 'sw01'
            exp_annotations:
              summary: Port Gi1/0/1 of sw01 receives damaged frames
              description: More than one frame a minute from abydos eno1 has a wrong checksum and must be sent again. The cause is the cable, a connector or a transceiver. Replace the cable first.
              runbook_url: '/runbooks/SwitchFcsErrors.md'
              dashboard_url: '/d/rackwatch-switch'
              dashboard_panel: '25334'
              verdict: ''
      # recovers
      - eval_time: 98m
        alertname: SwitchFcsErrors
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="SwitchFcsErrors", alertstate="firing"}'
        eval_time: 169m
        exp_samples:
          - labels: 'ALERTS{alertname="SwitchFcsErrors", alertstate="firing", component="switch", ifAlias="abydos eno1", ifName="Gi1/0/1", severity="warning", switch="sw01"}'
            value: 1

  - name: SwitchDiscards
    interval: 1m
    input_series:
      - series: 'ifOutDiscards{switch="sw01",ifName="Gi1/0/1",ifAlias="abydos eno1"}'
        values: '0x29 6000+6000x39 240000x79 246000+6000x39 480000x9'
      - series: 'ifOutDiscards{switch="sw01",ifName="Gi1/0/2",ifAlias="abydos eno2"}'
        values: '4711x199'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x144 1x54'
    alert_rule_test:
      # silent
      - eval_time: 43m
        alertname: SwitchDiscards
        exp_alerts: []
      # fires
      - eval_time: 49m
        alertname: SwitchDiscards
        exp_alerts:
          - exp_labels:
              component: 'switch'
              ifAlias: 'abydos eno1'
              ifName: 'Gi1/0/1'
              severity: 'warning'
              switch: 'sw01'
            exp_annotations:
              summary: sw01 drops frames for Gi1/0/1
              description: More than ten frames a second for abydos eno1 are dropped. The port is busy, or many ports send to it at the same time. Check its traffic and the senders.
              runbook_url: '/runbooks/SwitchDiscards.md'
              dashboard_url: '/d/rackwatch-switch'
              dashboard_panel: '25334'
              verdict: ''
      # recovers
      - eval_time: 98m
        alertname: SwitchDiscards
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="SwitchDiscards", alertstate="firing"}'
        eval_time: 169m
        exp_samples:
          - labels: 'ALERTS{alertname="SwitchDiscards", alertstate="firing", component="switch", ifAlias="abydos eno1", ifName="Gi1/0/1", severity="warning", switch="sw01"}'
            value: 1

  - name: SwitchPortErrDisabled
    interval: 1m
    input_series:
      - series: 'cErrDisableIfStatusCause{switch="sw01",ifName="Gi1/0/1",ifAlias="abydos eno1",cErrDisableIfStatusVlanIndex="0"}'
        values: '_x29 2x25 _x79 2x25 _x9'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x130 1x40'
    alert_rule_test:
      # silent
      - eval_time: 29m
        alertname: SwitchPortErrDisabled
        exp_alerts: []
      # fires
      - eval_time: 35m
        alertname: SwitchPortErrDisabled
        exp_alerts:
          - exp_labels:
              cErrDisableIfStatusVlanIndex: '0'
              component: 'switch'
              ifAlias: 'abydos eno1'
              ifName: 'Gi1/0/1'
              severity: 'warning'
              switch: 'sw01'
            exp_annotations:
              summary: sw01 has disabled Gi1/0/1
              description: The switch has detected a problem at abydos eno1, such as a loop or a flapping link, and has disabled the port until someone enables it. show interfaces status err-disabled shows the reason.
              runbook_url: '/runbooks/SwitchPortErrDisabled.md'
              dashboard_url: '/d/rackwatch-switch'
              dashboard_panel: '82737'
              verdict: ''
      # recovers
      - eval_time: 69m
        alertname: SwitchPortErrDisabled
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="SwitchPortErrDisabled", alertstate="firing"}'
        eval_time: 141m
        exp_samples:
          - labels: 'ALERTS{alertname="SwitchPortErrDisabled", alertstate="firing", cErrDisableIfStatusVlanIndex="0", component="switch", ifAlias="abydos eno1", ifName="Gi1/0/1", severity="warning", switch="sw01"}'
            value: 1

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
    alert_rule_test:
      # silent
      - eval_time: 43m
        alertname: SwitchHalfDuplex
        exp_alerts: []
      # fires
      - eval_time: 49m
        alertname: SwitchHalfDuplex
        exp_alerts:
          - exp_labels:
              component: 'switch'
              ifAlias: 'abydos eno1'
              ifName: 'Gi1/0/1'
              severity: 'warning'
              switch: 'sw01'
            exp_annotations:
              summary: Gi1/0/1 of sw01 uses half duplex
              description: Only one end of the link to abydos eno1 uses autonegotiation, so frames collide under load. Enable it at both ends.
              runbook_url: '/runbooks/SwitchHalfDuplex.md'
              dashboard_url: '/d/rackwatch-switch'
              dashboard_panel: '25936'
              verdict: ''
      # recovers
      - eval_time: 83m
        alertname: SwitchHalfDuplex
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="SwitchHalfDuplex", alertstate="firing"}'
        eval_time: 169m
        exp_samples:
          - labels: 'ALERTS{alertname="SwitchHalfDuplex", alertstate="firing", component="switch", ifAlias="abydos eno1", ifName="Gi1/0/1", severity="warning", switch="sw01"}'
            value: 1

  - name: SwitchSupplyFailed
    interval: 1m
    input_series:
      - series: 'ciscoEnvMonSupplyState{switch="sw01",ciscoEnvMonSupplyStatusDescr="Sw1, PS1"}'
        values: '1x29 6x25 1x79 6x25 1x9'
      - series: 'ciscoEnvMonSupplyState{switch="sw01",ciscoEnvMonSupplyStatusDescr="Sw1, PS2"}'
        values: '5x171'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x130 1x40'
    alert_rule_test:
      # silent
      - eval_time: 29m
        alertname: SwitchSupplyFailed
        exp_alerts: []
      # fires
      - eval_time: 35m
        alertname: SwitchSupplyFailed
        exp_alerts:
          - exp_labels:
              ciscoEnvMonSupplyStatusDescr: 'Sw1, PS1'
              component: 'switch'
              severity: 'warning'
              switch: 'sw01'
            exp_annotations:
              summary: 'Power supply Sw1, PS1 of sw01 has failed'
              description: sw01 only has its other power supply, if there is one. Check the input power first, then replace the power supply; the switch can keep running. show env power shows both.
              runbook_url: '/runbooks/SwitchSupplyFailed.md'
              dashboard_url: '/d/rackwatch-switch'
              dashboard_panel: '81498'
              verdict: ''
      # recovers
      - eval_time: 69m
        alertname: SwitchSupplyFailed
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="SwitchSupplyFailed", alertstate="firing"}'
        eval_time: 141m
        exp_samples:
          - labels: 'ALERTS{alertname="SwitchSupplyFailed", alertstate="firing", ciscoEnvMonSupplyStatusDescr="Sw1, PS1", component="switch", severity="warning", switch="sw01"}'
            value: 1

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
      - expr: 'ALERTS{alertname="SwitchSupplyFailed", alertstate="firing"}'
        eval_time: 35m
        exp_samples:
          - labels: 'ALERTS{alertname="SwitchSupplyFailed", alertstate="firing", ciscoEnvMonSupplyStatusDescr="Sw1, PS1", component="switch", severity="warning", switch="sw01"}'
            value: 1
          - labels: 'ALERTS{alertname="SwitchSupplyFailed", alertstate="firing", component="switch", kind="supply", part="PowerSupply-2", severity="warning", switch="sw02"}'
            value: 1

  - name: SwitchFanFailed
    interval: 1m
    input_series:
      - series: 'ciscoEnvMonFanState{switch="sw01",ciscoEnvMonFanStatusDescr="Switch#1, Fan#1"}'
        values: '1x29 6x25 1x79 6x25 1x9'
      - series: 'ciscoEnvMonFanState{switch="sw01",ciscoEnvMonFanStatusDescr="Switch#1, Fan#2"}'
        values: '1x171'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x130 1x40'
    alert_rule_test:
      # silent
      - eval_time: 29m
        alertname: SwitchFanFailed
        exp_alerts: []
      # fires
      - eval_time: 35m
        alertname: SwitchFanFailed
        exp_alerts:
          - exp_labels:
              ciscoEnvMonFanStatusDescr: 'Switch#1, Fan#1'
              component: 'switch'
              severity: 'warning'
              switch: 'sw01'
            exp_annotations:
              summary: 'Fan Switch#1, Fan#1 of sw01 has failed'
              description: The other fans still cool sw01. Watch its temperature, and replace the fan module; the switch can keep running. show env fan shows all fans.
              runbook_url: '/runbooks/SwitchFanFailed.md'
              dashboard_url: '/d/rackwatch-switch'
              dashboard_panel: '81498'
              verdict: ''
      # recovers
      - eval_time: 69m
        alertname: SwitchFanFailed
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="SwitchFanFailed", alertstate="firing"}'
        eval_time: 141m
        exp_samples:
          - labels: 'ALERTS{alertname="SwitchFanFailed", alertstate="firing", ciscoEnvMonFanStatusDescr="Switch#1, Fan#1", component="switch", severity="warning", switch="sw01"}'
            value: 1

  - name: SwitchTooWarm
    interval: 1m
    input_series:
      - series: 'ciscoEnvMonTemperatureState{switch="sw01",ciscoEnvMonTemperatureStatusDescr="SW#1, Sensor#1"}'
        values: '1x29 2x29 1x79 2x29 1x9'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x134 1x44'
    alert_rule_test:
      # silent
      - eval_time: 33m
        alertname: SwitchTooWarm
        exp_alerts: []
      # fires
      - eval_time: 39m
        alertname: SwitchTooWarm
        exp_alerts:
          - exp_labels:
              ciscoEnvMonTemperatureStatusDescr: 'SW#1, Sensor#1'
              component: 'switch'
              severity: 'warning'
              switch: 'sw01'
            exp_annotations:
              summary: 'sw01 is too warm'
              description: "SW#1, Sensor#1 has exceeded its limit. If the temperature increases further, the switch switches itself off and disconnects the cluster. Check the inlet temperatures of the servers: if they are high as well, the room is too warm."
              runbook_url: '/runbooks/SwitchTooWarm.md'
              dashboard_url: '/d/rackwatch-switch'
              dashboard_panel: '81498'
              verdict: ''
      # recovers
      - eval_time: 73m
        alertname: SwitchTooWarm
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="SwitchTooWarm", alertstate="firing"}'
        eval_time: 149m
        exp_samples:
          - labels: 'ALERTS{alertname="SwitchTooWarm", alertstate="firing", ciscoEnvMonTemperatureStatusDescr="SW#1, Sensor#1", component="switch", severity="warning", switch="sw01"}'
            value: 1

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
    alert_rule_test:
      # silent
      - eval_time: 33m
        alertname: SwitchNeighborChanged
        exp_alerts: []
      # fires
      - eval_time: 39m
        alertname: SwitchNeighborChanged
        exp_alerts:
          - exp_labels:
              component: 'switch'
              ifName: 'Gi1/0/1'
              neighbor: 'abydos'
              neighbor_port: 'eno1'
              protocol: 'lldp'
              severity: 'info'
              switch: 'sw01'
            exp_annotations:
              summary: Gi1/0/1 of sw01 no longer leads to abydos
              description: Another device is connected instead of eno1 of abydos. Check whether the cable was moved intentionally. show lldp neighbors names the new device.
              runbook_url: '/runbooks/SwitchNeighborChanged.md'
              dashboard_url: '/d/rackwatch-switch'
              dashboard_panel: '50899'
              verdict: ''
      # recovers
      - eval_time: 135m
        alertname: SwitchNeighborChanged
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="SwitchNeighborChanged", alertstate="firing"}'
        eval_time: 149m
        exp_samples:
          - labels: 'ALERTS{alertname="SwitchNeighborChanged", alertstate="firing", component="switch", ifName="Gi1/0/1", neighbor="abydos", neighbor_port="eno1", protocol="lldp", severity="info", switch="sw01"}'
            value: 1

  - name: SwitchCableWrong
    interval: 1m
    input_series:
      - series: 'rackwatch_cable_fault{switch="sw01",ifName="Gi1/0/4",member="orilla",device="eno2",fault="wrong_port"}'
        values: '0x29 1x29 0x79 1x29 0x9'
      - series: 'rackwatch_cable_fault{switch="sw01",ifName="Gi1/0/1",member="abydos",device="eno1",fault="one_end_down"}'
        values: '0x179'
      - series: 'rackwatch_member_maintenance{member="orilla"}'
        values: '0x134 1x44'
    alert_rule_test:
      # silent
      - eval_time: 33m
        alertname: SwitchCableWrong
        exp_alerts: []
      # fires
      - eval_time: 39m
        alertname: SwitchCableWrong
        exp_alerts:
          - exp_labels:
              component: 'switch'
              device: 'eno2'
              fault: 'wrong_port'
              ifName: 'Gi1/0/4'
              member: 'orilla'
              severity: 'warning'
              switch: 'sw01'
            exp_annotations:
              summary: Gi1/0/4 of sw01 and orilla disagree about their cable
              description: 'The port leads to eno2 of orilla, and its description names another destination. Correct the cable or the description.'
              runbook_url: '/runbooks/SwitchCableWrong.md'
              dashboard_url: '/d/rackwatch-switch'
              dashboard_panel: '47011'
              verdict: ''
      # recovers
      - eval_time: 73m
        alertname: SwitchCableWrong
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="SwitchCableWrong", alertstate="firing"}'
        eval_time: 149m
        exp_samples:
          - labels: 'ALERTS{alertname="SwitchCableWrong", alertstate="firing", component="switch", device="eno2", fault="wrong_port", ifName="Gi1/0/4", member="orilla", severity="warning", switch="sw01"}'
            value: 1

  - name: SwitchStackRingOpen
    interval: 1m
    input_series:
      - series: 'cswRingRedundant{switch="sw01"}'
        values: '1x29 2x29 1x79 2x29 1x9'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x134 1x44'
    alert_rule_test:
      # silent
      - eval_time: 33m
        alertname: SwitchStackRingOpen
        exp_alerts: []
      # fires
      - eval_time: 39m
        alertname: SwitchStackRingOpen
        exp_alerts:
          - exp_labels:
              component: 'switch'
              severity: 'warning'
              switch: 'sw01'
            exp_annotations:
              summary: 'The ring of the stack sw01 is open'
              description: The switches of the stack are connected in one direction only. The next failure of a cable or switch splits the stack, and both parts use the same address. show switch stack-ports shows the cable.
              runbook_url: '/runbooks/SwitchStackRingOpen.md'
              dashboard_url: '/d/rackwatch-switch'
              dashboard_panel: '81498'
              verdict: ''
      # recovers
      - eval_time: 73m
        alertname: SwitchStackRingOpen
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="SwitchStackRingOpen", alertstate="firing"}'
        eval_time: 149m
        exp_samples:
          - labels: 'ALERTS{alertname="SwitchStackRingOpen", alertstate="firing", component="switch", severity="warning", switch="sw01"}'
            value: 1
