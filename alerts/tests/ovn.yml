# One test an alert: silent, firing, firing or not in maintenance (the labels that mute it in Alertmanager), and over.
rule_files:
  - ../rules/ovn.yml
evaluation_interval: 1m
tests:
  - name: OvnGatewayNotPreferred
    interval: 1m
    input_series:
      - series: 'ovn_gateway_on_preferred_chassis{network="lxd-net4"}'
        values: '1x9 0x65 1x12 0x65 1x4'
      - series: 'rackwatch_absence_info{absent="abydos",network="lxd-net4"}'
        values: '1x160'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x88 1x70'
    promql_expr_test:
      - expr: &OvnGatewayNotPreferred sum without (alertname, alertstate) (ALERTS{alertname="OvnGatewayNotPreferred", alertstate="firing"})
        eval_time: 1h9m # silent
        exp_samples: []
      - expr: *OvnGatewayNotPreferred
        eval_time: 1h11m # fires
        exp_samples: [{ value: 1, labels: '{absent="abydos", component="ovn", maintenance="expected", network="lxd-net4", severity="info"}' }]
      - expr: *OvnGatewayNotPreferred
        eval_time: 83m # recovers
        exp_samples: []
      - expr: *OvnGatewayNotPreferred
        eval_time: 150m # in maintenance
        exp_samples: [{ value: 1, labels: '{absent="abydos", component="ovn", maintenance="expected", network="lxd-net4", severity="info"}' }]

  - name: ConnectionsNearlyFull
    interval: 1m
    input_series:
      - series: 'node_nf_conntrack_entries{member="abydos"}'
        values: '1000x9 950000x20 1000x29 950000x30'
      - series: 'node_nf_conntrack_entries_limit{member="abydos"}'
        values: '1000000x90'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x59 1x31'
    promql_expr_test:
      - expr: &ConnectionsNearlyFull sum without (alertname, alertstate) (ALERTS{alertname="ConnectionsNearlyFull", alertstate="firing"})
        eval_time: 9m # silent
        exp_samples: []
      - expr: *ConnectionsNearlyFull
        eval_time: 17m # fires
        exp_samples: [{ value: 1, labels: '{component="network", member="abydos", severity="warning"}' }]
      - expr: *ConnectionsNearlyFull
        eval_time: 58m # recovers
        exp_samples: []
      - expr: *ConnectionsNearlyFull
        eval_time: 85m # in maintenance
        exp_samples: [{ value: 1, labels: '{component="network", member="abydos", severity="warning"}' }]

  - name: NatPortsExhausted
    interval: 1m
    input_series:
      - series: 'node_nf_conntrack_stat_insert_failed{member="abydos"}'
        values: '0x9 0+600x20 12000x29 12000+600x30'
      # A lost race now and then.
      - series: 'node_nf_conntrack_stat_insert_failed{member="langara"}'
        values: '0+6x90'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x59 1x31'
    promql_expr_test:
      - expr: &NatPortsExhausted sum without (alertname, alertstate) (ALERTS{alertname="NatPortsExhausted", alertstate="firing"})
        eval_time: 9m # silent
        exp_samples: []
      - expr: *NatPortsExhausted
        eval_time: 20m # fires
        exp_samples: [{ value: 1, labels: '{component="network", member="abydos", severity="warning"}' }]
      - expr: *NatPortsExhausted
        eval_time: 58m # recovers
        exp_samples: []
      - expr: *NatPortsExhausted
        eval_time: 85m # in maintenance
        exp_samples: [{ value: 1, labels: '{component="network", member="abydos", severity="warning"}' }]

  - name: OvnGatewayMoving
    interval: 1m
    input_series:
      - series: 'ovn_gateway_moves_total{network="lxd-net4"}'
        values: '0+0x9 0+1x14 15+0x37 15+1x14 30+0x4'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x62 1x19'
    promql_expr_test:
      - expr: &OvnGatewayMoving sum without (alertname, alertstate) (ALERTS{alertname="OvnGatewayMoving", alertstate="firing"})
        eval_time: 9m # silent
        exp_samples: []
      - expr: *OvnGatewayMoving
        eval_time: 20m # fires
        exp_samples: [{ value: 1, labels: '{component="ovn", network="lxd-net4", severity="warning"}' }]
      - expr: *OvnGatewayMoving
        eval_time: 57m # recovers
        exp_samples: []
      - expr: *OvnGatewayMoving
        eval_time: 1h13m # in maintenance
        exp_samples: [{ value: 1, labels: '{component="ovn", network="lxd-net4", severity="warning"}' }]

  - name: OvnControllerRecomputing
    interval: 1m
    input_series:
      - series: 'ovn_controller_flow_computations_total{member="langara",kind="full"}'
        values: '0+0x9 0+600x30 18000+0x30 18000+600x30 36000+0x4'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x72 1x34'
    promql_expr_test:
      - expr: &OvnControllerRecomputing sum without (alertname, alertstate) (ALERTS{alertname="OvnControllerRecomputing", alertstate="firing"})
        eval_time: 9m # silent
        exp_samples: []
      - expr: *OvnControllerRecomputing
        eval_time: 28m # fires
        exp_samples: [{ value: 1, labels: '{component="ovn", member="langara", severity="warning"}' }]
      - expr: *OvnControllerRecomputing
        eval_time: 60m # recovers
        exp_samples: []
      - expr: *OvnControllerRecomputing
        eval_time: 95m # in maintenance
        exp_samples: [{ value: 1, labels: '{component="ovn", member="langara", severity="warning"}' }]

  - name: OvnPacketsLost
    interval: 1m
    input_series:
      - series: 'ovn_vswitch_datapath_lookups_total{member="langara",datapath="system@ovs-system",result="lost"}'
        values: '0+0x9 0+600x30 18000+0x30 18000+600x30 36000+0x4'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x72 1x34'
    promql_expr_test:
      - expr: &OvnPacketsLost sum without (alertname, alertstate) (ALERTS{alertname="OvnPacketsLost", alertstate="firing"})
        eval_time: 9m # silent
        exp_samples: []
      - expr: *OvnPacketsLost
        eval_time: 28m # fires
        exp_samples: [{ value: 1, labels: '{component="ovn", datapath="system@ovs-system", member="langara", severity="warning"}' }]
      - expr: *OvnPacketsLost
        eval_time: 60m # recovers
        exp_samples: []
      - expr: *OvnPacketsLost
        eval_time: 95m # in maintenance
        exp_samples: [{ value: 1, labels: '{component="ovn", datapath="system@ovs-system", member="langara", severity="warning"}' }]
