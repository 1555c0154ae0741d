# One test an alert: silent, firing, firing or not in maintenance (the labels that mute it in Alertmanager), and over.
rule_files:
  - ../rules/lxd.yml
evaluation_interval: 1m
tests:
  - name: MaintenanceOverrun
    interval: 1m
    input_series:
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x9 1x125 0x12 1x125 0x4'
    promql_expr_test:
      - expr: &MaintenanceOverrun sum without (alertname, alertstate) (ALERTS{alertname="MaintenanceOverrun", alertstate="firing"})
        eval_time: 2h9m # silent
        exp_samples: []
      - expr: *MaintenanceOverrun
        eval_time: 2h11m # fires
        exp_samples: [{ value: 1, labels: '{component="lxd", member="abydos", severity="warning"}' }]
      - expr: *MaintenanceOverrun
        eval_time: 143m # recovers
        exp_samples: []
      - expr: *MaintenanceOverrun
        eval_time: 270m # in maintenance
        exp_samples: [{ value: 1, labels: '{component="lxd", member="abydos", severity="warning"}' }]

  - name: LinkBusy
    interval: 1m
    input_series:
      - series: 'lxd_link_receive_bytes_total{member="abydos",device="bond-sw01.50",role="wan"}'
        values: '0+600000000x10 12600000000+6600000000x25 178200000000+600000000x6 181800000000x4 182400000000+600000000x5 192000000000+6600000000x25 357600000000+600000000x3'
      - series: 'lxd_link_transmit_bytes_total{member="abydos",device="bond-sw01.50",role="wan"}'
        values: '0+300000000x43 12900000000x4 13200000000+300000000x35'
      - series: 'lxd_link_speed_bytes_per_second{member="abydos",device="bond-sw01.50",role="wan"}'
        values: '125000000x84'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x53 1x30'
    promql_expr_test:
      - expr: &LinkBusy sum without (alertname, alertstate) (ALERTS{alertname="LinkBusy", alertstate="firing"})
        eval_time: 9m # silent
        exp_samples: []
      - expr: *LinkBusy
        eval_time: 31m # fires
        exp_samples: [{ value: 1, labels: '{component="network", device="bond-sw01.50", maintenance="expected", member="abydos", role="wan", severity="warning"}' }]
      - expr: *LinkBusy
        eval_time: 48m # recovers
        exp_samples: []
      - expr: *LinkBusy
        eval_time: 75m # in maintenance
        exp_samples: [{ value: 1, labels: '{component="network", device="bond-sw01.50", maintenance="expected", member="abydos", role="wan", severity="warning"}' }]

  - name: InstanceAgentGone
    interval: 1m
    input_series:
      - series: 'lxd_instance_agent_up{project="lab",name="vm1"}'
        values: '1x9 0x50 1x59 0x60'
      - series: 'lxd_instance_agent_up{project="lab",name="vm-without"}'
        values: '0x180'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x120 1x60'
    promql_expr_test:
      - expr: &InstanceAgentGone sum without (alertname, alertstate) (ALERTS{alertname="InstanceAgentGone", alertstate="firing"})
        eval_time: 9m # silent
        exp_samples: []
      - expr: *InstanceAgentGone
        eval_time: 45m # fires
        exp_samples: [{ value: 1, labels: '{component="instances", name="vm1", project="lab", severity="info"}' }]
      - expr: *InstanceAgentGone
        eval_time: 110m # recovers
        exp_samples: []
      - expr: *InstanceAgentGone
        eval_time: 165m # in maintenance
        exp_samples: [{ value: 1, labels: '{component="instances", name="vm1", project="lab", severity="info"}' }]

  # It takes over from a failure when the member returns.
  - name: MemberInMaintenance
    interval: 1m
    input_series:
      - series: 'rackwatch_alert{alert="MemberOffline",rule_file="lxd",member="abydos"}'
        values: '_x30 1x5 stale _x54'
      - series: 'rackwatch_alert{alert="MemberInMaintenance",rule_file="lxd",member="abydos"}'
        values: '_x10 1x5 stale _x43 1x30'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x59 1x31'
    promql_expr_test:
      - expr: &MemberInMaintenance sum without (alertname, alertstate) (ALERTS{alertname="MemberInMaintenance", alertstate="firing"})
        eval_time: 9m # silent
        exp_samples: []
      - expr: *MemberInMaintenance
        eval_time: 14m # fires
        exp_samples: [{ value: 1, labels: '{absent="abydos", component="lxd", member="abydos", severity="none"}' }]
      - expr: *MemberInMaintenance
        eval_time: 40m # takes over when a failed member returns
        exp_samples: [{ value: 1, labels: '{absent="abydos", component="lxd", member="abydos", severity="none"}' }]
      - expr: *MemberInMaintenance
        eval_time: 58m # recovers
        exp_samples: []
      - expr: *MemberInMaintenance
        eval_time: 85m # in maintenance
        exp_samples: [{ value: 1, labels: '{absent="abydos", component="lxd", member="abydos", severity="none"}' }]
