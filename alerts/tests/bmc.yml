# One test an alert: silent, firing, firing or not in maintenance (the labels that mute it in Alertmanager), and over.
rule_files:
  - ../rules/bmc.yml
evaluation_interval: 1m
tests:
  - name: BmcPsuFailed
    interval: 1m
    input_series:
      - series: 'bmc_psu_failed{member="abydos",psu="PS1",id="10.1"}'
        values: '0x9 1x7 0x12 1x7 0x4'
      - series: 'bmc_psu_configuration_error{member="abydos",psu="PS1",id="10.1"}'
        values: '0x43'
      - series: 'bmc_psu_failed{member="abydos",psu="PS2",id="10.2"}'
        values: '0x43'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x30 1x12'
    promql_expr_test:
      - expr: &BmcPsuFailed sum without (alertname, alertstate) (ALERTS{alertname="BmcPsuFailed", alertstate="firing"})
        eval_time: 11m # silent
        exp_samples: []
      - expr: *BmcPsuFailed
        eval_time: 13m # fires
        exp_samples: [{ value: 1, labels: '{component="hardware", id="10.1", member="abydos", psu="PS1", severity="warning"}' }]
      - expr: *BmcPsuFailed
        eval_time: 25m # recovers
        exp_samples: []
      - expr: *BmcPsuFailed
        eval_time: 34m # in maintenance
        exp_samples: [{ value: 1, labels: '{component="hardware", id="10.1", member="abydos", psu="PS1", severity="warning"}' }]

  - name: BmcPsuInputLost
    interval: 1m
    input_series:
      - series: 'bmc_psu_input_lost{member="abydos",psu="PS1",id="10.1"}'
        values: '0x9 1x7 0x12 1x7 0x4'
      - series: 'bmc_psu_input_out_of_range{member="abydos",psu="PS1",id="10.1"}'
        values: '0x43'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x30 1x12'
    promql_expr_test:
      - expr: &BmcPsuInputLost sum without (alertname, alertstate) (ALERTS{alertname="BmcPsuInputLost", alertstate="firing"})
        eval_time: 11m # silent
        exp_samples: []
      - expr: *BmcPsuInputLost
        eval_time: 13m # fires
        exp_samples: [{ value: 1, labels: '{component="hardware", id="10.1", member="abydos", psu="PS1", severity="warning"}' }]
      - expr: *BmcPsuInputLost
        eval_time: 25m # recovers
        exp_samples: []
      - expr: *BmcPsuInputLost
        eval_time: 34m # in maintenance
        exp_samples: [{ value: 1, labels: '{component="hardware", id="10.1", member="abydos", psu="PS1", severity="warning"}' }]

  - name: BmcPsuRemoved
    interval: 1m
    input_series:
      # away for longer than the rule looks back; the second bay was always empty
      - series: 'bmc_psu_present{member="abydos",psu="PS2",id="0x8"}'
        values: '1x9 0x500 1x20 0x59'
      - series: 'bmc_psu_present{member="abydos",psu="PS3",id="0x9"}'
        values: '0x600'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x530 1x60'
    promql_expr_test:
      - expr: &BmcPsuRemoved sum without (alertname, alertstate) (ALERTS{alertname="BmcPsuRemoved", alertstate="firing"})
        eval_time: 9m # silent
        exp_samples: []
      - expr: *BmcPsuRemoved
        eval_time: 500m # fires
        exp_samples: [{ value: 1, labels: '{component="hardware", id="0x8", member="abydos", psu="PS2", severity="warning"}' }]
      - expr: *BmcPsuRemoved
        eval_time: 530m # recovers
        exp_samples: []
      - expr: *BmcPsuRemoved
        eval_time: 580m # in maintenance
        exp_samples: [{ value: 1, labels: '{component="hardware", id="0x8", member="abydos", psu="PS2", severity="warning"}' }]

  - name: BmcPsuFailurePredicted
    interval: 1m
    input_series:
      - series: 'bmc_psu_failure_predicted{member="abydos",psu="PS1",id="10.1"}'
        values: '0x9 1x20 0x12 1x20 0x4'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x43 1x25'
    promql_expr_test:
      - expr: &BmcPsuFailurePredicted sum without (alertname, alertstate) (ALERTS{alertname="BmcPsuFailurePredicted", alertstate="firing"})
        eval_time: 24m # silent
        exp_samples: []
      - expr: *BmcPsuFailurePredicted
        eval_time: 26m # fires
        exp_samples: [{ value: 1, labels: '{component="hardware", id="10.1", member="abydos", psu="PS1", severity="warning"}' }]
      - expr: *BmcPsuFailurePredicted
        eval_time: 38m # recovers
        exp_samples: []
      - expr: *BmcPsuFailurePredicted
        eval_time: 60m # in maintenance
        exp_samples: [{ value: 1, labels: '{component="hardware", id="10.1", member="abydos", psu="PS1", severity="warning"}' }]

  - name: BmcSensorCritical
    interval: 1m
    input_series:
      - series: 'bmc_sensor_state{member="abydos",sensor="CPU1 Temp",number="1",state="critical"}'
        values: '0x9 1x7 0x12 1x7 0x4'
      - series: 'bmc_sensor_state{member="abydos",sensor="PS2 Status",number="201",state="critical"}'
        values: '1x43'
      - series: 'bmc_discrete_state{member="abydos",sensor="PS2 Status",number="201",state="failure_detected"}'
        values: '1x43'
      - series: 'bmc_chassis_power_on{member="abydos"}'
        values: '1x43'
      - series: 'bmc_sensor_state{member="abydos",sensor="PS2 FAN",number="70",state="critical"}'
        values: '1x43'
      - series: 'bmc_sensor_unpowered_info{member="abydos",sensor="PS2 FAN",number="70"}'
        values: '1x43'
      - series: 'bmc_sensor_state{member="orilla",sensor="FAN1",number="65",state="critical"}'
        values: '1x43'
      - series: 'bmc_chassis_power_on{member="orilla"}'
        values: '0x43'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x30 1x12'
    promql_expr_test:
      - expr: &BmcSensorCritical sum without (alertname, alertstate) (ALERTS{alertname="BmcSensorCritical", alertstate="firing"})
        eval_time: 11m # silent
        exp_samples: []
      - expr: *BmcSensorCritical
        eval_time: 13m # fires
        exp_samples: [{ value: 1, labels: '{component="hardware", member="abydos", number="1", sensor="CPU1 Temp", severity="critical"}' }]
      - expr: *BmcSensorCritical
        eval_time: 25m # recovers
        exp_samples: []
      - expr: *BmcSensorCritical
        eval_time: 34m # in maintenance
        exp_samples: [{ value: 1, labels: '{component="hardware", member="abydos", number="1", sensor="CPU1 Temp", severity="critical"}' }]

  - name: BmcSensorWarning
    interval: 1m
    input_series:
      - series: 'bmc_sensor_state{member="abydos",sensor="FAN1",number="65",state="noncritical"}'
        values: '0x9 1x20 0x12 1x20 0x4'
      - series: 'bmc_chassis_power_on{member="abydos"}'
        values: '1x69'
      - series: 'bmc_sensor_state{member="orilla",sensor="FAN1",number="65",state="noncritical"}'
        values: '1x69'
      - series: 'bmc_chassis_power_on{member="orilla"}'
        values: '0x69'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x43 1x25'
    promql_expr_test:
      - expr: &BmcSensorWarning sum without (alertname, alertstate) (ALERTS{alertname="BmcSensorWarning", alertstate="firing"})
        eval_time: 24m # silent
        exp_samples: []
      - expr: *BmcSensorWarning
        eval_time: 26m # fires
        exp_samples: [{ value: 1, labels: '{component="hardware", member="abydos", number="65", sensor="FAN1", severity="warning"}' }]
      - expr: *BmcSensorWarning
        eval_time: 38m # recovers
        exp_samples: []
      - expr: *BmcSensorWarning
        eval_time: 60m # in maintenance
        exp_samples: [{ value: 1, labels: '{component="hardware", member="abydos", number="65", sensor="FAN1", severity="warning"}' }]

  - name: BmcChassisFault
    interval: 1m
    input_series:
      - series: 'bmc_chassis_fault{member="abydos",fault="cooling"}'
        values: '0x9 1x10 0x12 1x10 0x4'
      - series: 'bmc_intrusion{member="orilla"}'
        values: '0x9 1x10 0x30'
      # a sensor tells it
      - series: 'bmc_intrusion{member="langara"}'
        values: '1x49'
      - series: 'bmc_discrete_state{member="langara",sensor="Chassis Intru",number="170",state="general_chassis_intrusion"}'
        values: '1x49'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x33 1x15'
    promql_expr_test:
      - expr: &BmcChassisFault sum without (alertname, alertstate) (ALERTS{alertname="BmcChassisFault", alertstate="firing"})
        eval_time: 14m # silent
        exp_samples: []
      - expr: *BmcChassisFault
        eval_time: 16m # fires
        exp_samples:
          - { value: 1, labels: '{component="hardware", fault="cooling", member="abydos", severity="warning"}' }
          - { value: 1, labels: '{component="hardware", fault="intrusion", member="orilla", severity="warning"}' }
      - expr: *BmcChassisFault
        eval_time: 28m # recovers
        exp_samples: []
      - expr: *BmcChassisFault
        eval_time: 40m # in maintenance
        exp_samples: [{ value: 1, labels: '{component="hardware", fault="cooling", member="abydos", severity="warning"}' }]

  - name: BmcPoweredOff
    interval: 1m
    input_series:
      - series: 'bmc_chassis_power_on{member="abydos"}'
        values: '1x9 0x10 1x12 0x10 1x4'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x33 1x15'
    promql_expr_test:
      - expr: &BmcPoweredOff sum without (alertname, alertstate) (ALERTS{alertname="BmcPoweredOff", alertstate="firing"})
        eval_time: 14m # silent
        exp_samples: []
      - expr: *BmcPoweredOff
        eval_time: 16m # fires
        exp_samples: [{ value: 1, labels: '{absent="abydos", component="hardware", member="abydos", scope="member", severity="warning"}' }]
      - expr: *BmcPoweredOff
        eval_time: 28m # recovers
        exp_samples: []
      - expr: *BmcPoweredOff
        eval_time: 40m # in maintenance
        exp_samples: [{ value: 1, labels: '{absent="abydos", component="hardware", member="abydos", scope="member", severity="warning"}' }]

  - name: BmcDriveUnhealthy
    interval: 1m
    input_series:
      - series: 'rackwatch_drive_info{member="abydos",drive="K1",id="1.3",serial="K1",bay="Bay 3",daemons="mon.a,osd.3"}'
        values: '1x49'
      - series: 'bmc_drive_health{member="abydos",drive="Disk 3",id="1.3",state="critical"}'
        values: '0x9 1x10 0x12 1x10 0x4'
      - series: 'bmc_drive_health{member="abydos",drive="Disk 4",id="1.4",state="absent"}'
        values: '1x49'
      # Worn out, and healthy as far as its BMC is concerned.
      - series: 'bmc_drive_life_left_ratio{member="abydos",drive="Disk 5",id="1.5"}'
        values: '0.5x9 0.03x10 0.5x29'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x33 1x15'
    promql_expr_test:
      - expr: &BmcDriveUnhealthy sum without (alertname, alertstate) (ALERTS{alertname="BmcDriveUnhealthy", alertstate="firing"})
        eval_time: 14m # silent
        exp_samples: []
      - expr: *BmcDriveUnhealthy
        eval_time: 16m # fires
        exp_samples:
          - { value: 1, labels: '{component="hardware", drive="Disk 3", id="1.3", member="abydos", severity="warning"}' }
          - { value: 1, labels: '{component="hardware", drive="Disk 5", id="1.5", member="abydos", severity="warning"}' }
      - expr: *BmcDriveUnhealthy
        eval_time: 28m # recovers
        exp_samples: []
      - expr: *BmcDriveUnhealthy
        eval_time: 40m # in maintenance
        exp_samples: [{ value: 1, labels: '{component="hardware", drive="Disk 3", id="1.3", member="abydos", severity="warning"}' }]

  - name: BmcMemoryErrors
    interval: 1m
    input_series:
      - series: 'bmc_sel_events_total{member="abydos",kind="memory"}'
        values: '0x9 2x6 7x67 14x11'
      - series: 'bmc_sel_events_total{member="abydos",kind="power_supply"}'
        values: '0+1x96'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x84 1x11'
    promql_expr_test:
      - expr: &BmcMemoryErrors sum without (alertname, alertstate) (ALERTS{alertname="BmcMemoryErrors", alertstate="firing"})
        eval_time: 9m # silent
        exp_samples: []
      - expr: *BmcMemoryErrors
        eval_time: 12m # fires
        exp_samples: [{ value: 1, labels: '{component="hardware", member="abydos", severity="warning"}' }]
      - expr: *BmcMemoryErrors
        eval_time: 1h23m # recovers
        exp_samples: []
      - expr: *BmcMemoryErrors
        eval_time: 1h27m # in maintenance
        exp_samples: [{ value: 1, labels: '{component="hardware", member="abydos", severity="warning"}' }]

  - name: BmcEventLogNearlyFull
    interval: 1m
    input_series:
      - series: 'bmc_sel_free_bytes{member="abydos"}'
        values: '8144x9 512x65 8144x12 512x65 8144x4'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x88 1x70'
    promql_expr_test:
      - expr: &BmcEventLogNearlyFull sum without (alertname, alertstate) (ALERTS{alertname="BmcEventLogNearlyFull", alertstate="firing"})
        eval_time: 1h9m # silent
        exp_samples: []
      - expr: *BmcEventLogNearlyFull
        eval_time: 1h11m # fires
        exp_samples: [{ value: 1, labels: '{component="hardware", member="abydos", severity="info"}' }]
      - expr: *BmcEventLogNearlyFull
        eval_time: 83m # recovers
        exp_samples: []
      - expr: *BmcEventLogNearlyFull
        eval_time: 150m # in maintenance
        exp_samples: [{ value: 1, labels: '{component="hardware", member="abydos", severity="info"}' }]

  - name: BmcPartUnhealthy
    interval: 1m
    input_series:
      - series: 'bmc_memory_health{member="abydos",module="DIMM A1",id="1.1",state="critical"}'
        values: '0x9 1x10 0x12 1x10 0x4'
      - series: 'bmc_memory_health{member="abydos",module="DIMM A1",id="1.2",state="critical"}'
        values: '0x60'
      - series: 'bmc_processor_health{member="abydos",processor="CPU 1",id="1.1",state="absent"}'
        values: '1x60'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x33 1x15'
    promql_expr_test:
      - expr: &BmcPartUnhealthy sum without (alertname, alertstate) (ALERTS{alertname="BmcPartUnhealthy", alertstate="firing"})
        eval_time: 14m # silent
        exp_samples: []
      - expr: *BmcPartUnhealthy
        eval_time: 16m # fires
        exp_samples: [{ value: 1, labels: '{component="hardware", id="1.1", member="abydos", module="DIMM A1", severity="warning"}' }]
      - expr: *BmcPartUnhealthy
        eval_time: 30m # recovers
        exp_samples: []
      - expr: *BmcPartUnhealthy
        eval_time: 40m # in maintenance
        exp_samples: [{ value: 1, labels: '{component="hardware", id="1.1", member="abydos", module="DIMM A1", severity="warning"}' }]

  - name: BmcSystemUnhealthy
    interval: 1m
    input_series:
      - series: 'bmc_system_health{member="abydos",system="System",id="1",state="critical"}'
        values: '0x9 1x20 0x12 1x20 0x4'
      - series: 'bmc_chassis_health{member="abydos",chassis="Chassis",id="1",state="ok"}'
        values: '1x80'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x43 1x25'
    promql_expr_test:
      - expr: &BmcSystemUnhealthy sum without (alertname, alertstate) (ALERTS{alertname="BmcSystemUnhealthy", alertstate="firing"})
        eval_time: 24m # silent
        exp_samples: []
      - expr: *BmcSystemUnhealthy
        eval_time: 26m # fires
        exp_samples: [{ value: 1, labels: '{component="hardware", id="1", member="abydos", severity="warning", system="System"}' }]
      - expr: *BmcSystemUnhealthy
        eval_time: 40m # recovers
        exp_samples: []
      - expr: *BmcSystemUnhealthy
        eval_time: 60m # in maintenance
        exp_samples: [{ value: 1, labels: '{component="hardware", id="1", member="abydos", severity="warning", system="System"}' }]

  - name: BmcSensorFault
    interval: 1m
    input_series:
      - series: 'bmc_discrete_state{member="abydos",sensor="CPU1 Status",number="16",state="ierr"}'
        values: '0x9 1x7 0x12 1x7 0x4'
      - series: 'bmc_discrete_state{member="abydos",sensor="CPU1 Status",number="16",state="presence_detected"}'
        values: '1x60'
      - series: 'bmc_discrete_state{member="abydos",sensor="PS2 Status",number="201",state="failure_detected"}'
        values: '1x60'
      - series: 'bmc_discrete_state{member="abydos",sensor="PS2 Status",number="201",state="presence_detected"}'
        values: '1x60'
      - series: 'bmc_discrete_state{member="abydos",sensor="Pwr Unit Status",number="1",state="failure_detected"}'
        values: '0x9 1x7 0x44'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x30 1x12'
    promql_expr_test:
      - expr: &BmcSensorFault sum without (alertname, alertstate) (ALERTS{alertname="BmcSensorFault", alertstate="firing"})
        eval_time: 11m # silent
        exp_samples: []
      - expr: *BmcSensorFault
        eval_time: 13m # fires
        exp_samples:
          - { value: 1, labels: '{component="hardware", member="abydos", number="16", sensor="CPU1 Status", severity="warning", state="ierr"}' }
          - { value: 1, labels: '{component="hardware", member="abydos", number="1", sensor="Pwr Unit Status", severity="warning", state="failure_detected"}' }
      - expr: *BmcSensorFault
        eval_time: 27m # recovers
        exp_samples: []
      - expr: *BmcSensorFault
        eval_time: 34m # in maintenance
        exp_samples: [{ value: 1, labels: '{component="hardware", member="abydos", number="16", sensor="CPU1 Status", severity="warning", state="ierr"}' }]

  - name: BmcLogCritical
    interval: 1m
    input_series:
      - series: 'bmc_log_entries{member="abydos",log="Sel",severity="critical"}'
        values: '2x9 3x200 4x60'
      - series: 'bmc_log_entries{member="abydos",log="Sel",severity="warning"}'
        values: '1x9 5x260'
      - series: 'bmc_log_entries{member="orilla",log="Sel",severity="critical"}'
        values: '7x270'
      # over IPMI
      - series: 'bmc_sel_events_total{member="langara",kind="critical_interrupt"}'
        values: '0x9 1x260'
      - series: 'bmc_sel_events_total{member="langara",kind="fan"}'
        values: '0+1x270'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x205 1x65'
    promql_expr_test:
      - expr: &BmcLogCritical sum without (alertname, alertstate) (ALERTS{alertname="BmcLogCritical", alertstate="firing"})
        eval_time: 9m # silent
        exp_samples: []
      - expr: *BmcLogCritical
        eval_time: 12m # fires
        exp_samples:
          - { value: 1, labels: '{component="hardware", member="abydos", severity="warning"}' }
          - { value: 1, labels: '{component="hardware", member="langara", severity="warning"}' }
      - expr: *BmcLogCritical
        eval_time: 80m # recovers
        exp_samples: []
      - expr: *BmcLogCritical
        eval_time: 215m # in maintenance
        exp_samples: [{ value: 1, labels: '{component="hardware", member="abydos", severity="warning"}' }]

  # The exporter has judged the entries: those of langara are harmless.
  - name: BmcLogCritical
    interval: 1m
    input_series:
      - series: 'bmc_log_recent_faults{member="abydos",kind="power_loss"}'
        values: '0x9 1x10'
      - series: 'bmc_log_recent_faults{member="langara",kind="power_loss"}'
        values: '0x20'
      - series: 'bmc_sel_events_total{member="langara",kind="processor"}'
        values: '0x9 2x10'
    promql_expr_test:
      - expr: *BmcLogCritical
        eval_time: 12m # fires
        exp_samples: [{ value: 1, labels: '{component="hardware", member="abydos", severity="warning"}' }]

  # The exporter has judged the entries: those of langara are harmless.
  - name: BmcMemoryErrors
    interval: 1m
    input_series:
      - series: 'bmc_log_recent_faults{member="abydos",kind="memory"}'
        values: '0x9 1x10'
      - series: 'bmc_log_recent_faults{member="langara",kind="memory"}'
        values: '0x20'
      - series: 'bmc_sel_events_total{member="langara",kind="memory"}'
        values: '0x9 2x10'
    promql_expr_test:
      - expr: *BmcMemoryErrors
        eval_time: 13m # fires
        exp_samples: [{ value: 1, labels: '{component="hardware", member="abydos", severity="warning"}' }]
