# One test for each alert: silent, firing, and over.
rule_files:
  - ../rules/bmc-probe.yml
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
    promql_expr_test:
      - expr: &BmcPsuFailed sum without (alertname, alertstate) (ALERTS{alertname="BmcPsuFailed", alertstate="firing"})
        eval_time: 11m # silent
        exp_samples: []
      - expr: *BmcPsuFailed
        eval_time: 13m # fires
        exp_samples: [{ value: 1, labels: '{component="hardware", id="10.1", member="abydos", psu="PS1", ruleset="rackwatch", scrape="probe", severity="warning"}' }]
      - expr: *BmcPsuFailed
        eval_time: 25m # recovers
        exp_samples: []
      - expr: *BmcPsuFailed
        eval_time: 34m # fires again
        exp_samples: [{ value: 1, labels: '{component="hardware", id="10.1", member="abydos", psu="PS1", ruleset="rackwatch", scrape="probe", severity="warning"}' }]

  - name: BmcPsuInputLost
    interval: 1m
    input_series:
      - series: 'bmc_psu_input_lost{member="abydos",psu="PS1",id="10.1"}'
        values: '0x9 1x7 0x12 1x7 0x4'
      - series: 'bmc_psu_input_out_of_range{member="abydos",psu="PS1",id="10.1"}'
        values: '0x43'
    promql_expr_test:
      - expr: &BmcPsuInputLost sum without (alertname, alertstate) (ALERTS{alertname="BmcPsuInputLost", alertstate="firing"})
        eval_time: 11m # silent
        exp_samples: []
      - expr: *BmcPsuInputLost
        eval_time: 13m # fires
        exp_samples: [{ value: 1, labels: '{component="hardware", id="10.1", member="abydos", psu="PS1", ruleset="rackwatch", scrape="probe", severity="warning"}' }]
      - expr: *BmcPsuInputLost
        eval_time: 25m # recovers
        exp_samples: []
      - expr: *BmcPsuInputLost
        eval_time: 34m # fires again
        exp_samples: [{ value: 1, labels: '{component="hardware", id="10.1", member="abydos", psu="PS1", ruleset="rackwatch", scrape="probe", severity="warning"}' }]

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
    promql_expr_test:
      - expr: &BmcSensorCritical sum without (alertname, alertstate) (ALERTS{alertname="BmcSensorCritical", alertstate="firing"})
        eval_time: 11m # silent
        exp_samples: []
      - expr: *BmcSensorCritical
        eval_time: 13m # fires
        exp_samples: [{ value: 1, labels: '{component="hardware", member="abydos", number="1", sensor="CPU1 Temp", ruleset="rackwatch", scrape="probe", severity="critical"}' }]
      - expr: *BmcSensorCritical
        eval_time: 25m # recovers
        exp_samples: []
      - expr: *BmcSensorCritical
        eval_time: 34m # fires again
        exp_samples: [{ value: 1, labels: '{component="hardware", member="abydos", number="1", sensor="CPU1 Temp", ruleset="rackwatch", scrape="probe", severity="critical"}' }]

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
    promql_expr_test:
      - expr: &BmcSensorWarning sum without (alertname, alertstate) (ALERTS{alertname="BmcSensorWarning", alertstate="firing"})
        eval_time: 24m # silent
        exp_samples: []
      - expr: *BmcSensorWarning
        eval_time: 26m # fires
        exp_samples: [{ value: 1, labels: '{component="hardware", member="abydos", number="65", sensor="FAN1", ruleset="rackwatch", scrape="probe", severity="warning"}' }]
      - expr: *BmcSensorWarning
        eval_time: 38m # recovers
        exp_samples: []
      - expr: *BmcSensorWarning
        eval_time: 60m # fires again
        exp_samples: [{ value: 1, labels: '{component="hardware", member="abydos", number="65", sensor="FAN1", ruleset="rackwatch", scrape="probe", severity="warning"}' }]

  - name: BmcChassisFault
    interval: 1m
    input_series:
      - series: 'bmc_chassis_fault{member="abydos",fault="cooling"}'
        values: '0x9 1x10 0x12 1x10 0x4'
    promql_expr_test:
      - expr: &BmcChassisFault sum without (alertname, alertstate) (ALERTS{alertname="BmcChassisFault", alertstate="firing"})
        eval_time: 14m # silent
        exp_samples: []
      - expr: *BmcChassisFault
        eval_time: 16m # fires
        exp_samples: [{ value: 1, labels: '{component="hardware", fault="cooling", member="abydos", ruleset="rackwatch", scrape="probe", severity="warning"}' }]
      - expr: *BmcChassisFault
        eval_time: 28m # recovers
        exp_samples: []
      - expr: *BmcChassisFault
        eval_time: 40m # fires again
        exp_samples: [{ value: 1, labels: '{component="hardware", fault="cooling", member="abydos", ruleset="rackwatch", scrape="probe", severity="warning"}' }]

  - name: BmcPoweredOff
    interval: 1m
    input_series:
      - series: 'bmc_chassis_power_on{member="abydos"}'
        values: '1x9 0x10 1x12 0x10 1x4'
    promql_expr_test:
      - expr: &BmcPoweredOff sum without (alertname, alertstate) (ALERTS{alertname="BmcPoweredOff", alertstate="firing"})
        eval_time: 14m # silent
        exp_samples: []
      - expr: *BmcPoweredOff
        eval_time: 16m # fires
        exp_samples: [{ value: 1, labels: '{component="hardware", member="abydos", ruleset="rackwatch", scrape="probe", severity="warning"}' }]
      - expr: *BmcPoweredOff
        eval_time: 28m # recovers
        exp_samples: []
      - expr: *BmcPoweredOff
        eval_time: 40m # fires again
        exp_samples: [{ value: 1, labels: '{component="hardware", member="abydos", ruleset="rackwatch", scrape="probe", severity="warning"}' }]

  - name: BmcDriveUnhealthy
    interval: 1m
    input_series:
      - series: 'bmc_drive_health{member="abydos",drive="Disk 3",id="1.3",state="critical"}'
        values: '0x9 1x10 0x12 1x10 0x4'
      - series: 'bmc_drive_health{member="abydos",drive="Disk 4",id="1.4",state="absent"}'
        values: '1x49'
    promql_expr_test:
      - expr: &BmcDriveUnhealthy sum without (alertname, alertstate) (ALERTS{alertname="BmcDriveUnhealthy", alertstate="firing"})
        eval_time: 14m # silent
        exp_samples: []
      - expr: *BmcDriveUnhealthy
        eval_time: 16m # fires
        exp_samples: [{ value: 1, labels: '{component="hardware", drive="Disk 3", id="1.3", member="abydos", ruleset="rackwatch", scrape="probe", severity="warning"}' }]
      - expr: *BmcDriveUnhealthy
        eval_time: 28m # recovers
        exp_samples: []
      - expr: *BmcDriveUnhealthy
        eval_time: 40m # fires again
        exp_samples: [{ value: 1, labels: '{component="hardware", drive="Disk 3", id="1.3", member="abydos", ruleset="rackwatch", scrape="probe", severity="warning"}' }]

  - name: BmcPartUnhealthy
    interval: 1m
    input_series:
      - series: 'bmc_memory_health{member="abydos",module="DIMM A1",id="1.1",state="critical"}'
        values: '0x9 1x10 0x12 1x10 0x4'
      - series: 'bmc_memory_health{member="abydos",module="DIMM A1",id="1.2",state="critical"}'
        values: '0x60'
      - series: 'bmc_processor_health{member="abydos",processor="CPU 1",id="1.1",state="absent"}'
        values: '1x60'
    promql_expr_test:
      - expr: &BmcPartUnhealthy sum without (alertname, alertstate) (ALERTS{alertname="BmcPartUnhealthy", alertstate="firing"})
        eval_time: 14m # silent
        exp_samples: []
      - expr: *BmcPartUnhealthy
        eval_time: 16m # fires
        exp_samples: [{ value: 1, labels: '{component="hardware", id="1.1", member="abydos", module="DIMM A1", ruleset="rackwatch", scrape="probe", severity="warning"}' }]
      - expr: *BmcPartUnhealthy
        eval_time: 30m # recovers
        exp_samples: []
      - expr: *BmcPartUnhealthy
        eval_time: 40m # fires again
        exp_samples: [{ value: 1, labels: '{component="hardware", id="1.1", member="abydos", module="DIMM A1", ruleset="rackwatch", scrape="probe", severity="warning"}' }]

  - name: BmcSystemUnhealthy
    interval: 1m
    input_series:
      - series: 'bmc_system_health{member="abydos",system="System",id="1",state="critical"}'
        values: '0x9 1x20 0x12 1x20 0x4'
      - series: 'bmc_chassis_health{member="abydos",chassis="Chassis",id="1",state="ok"}'
        values: '1x80'
    promql_expr_test:
      - expr: &BmcSystemUnhealthy sum without (alertname, alertstate) (ALERTS{alertname="BmcSystemUnhealthy", alertstate="firing"})
        eval_time: 24m # silent
        exp_samples: []
      - expr: *BmcSystemUnhealthy
        eval_time: 26m # fires
        exp_samples: [{ value: 1, labels: '{component="hardware", id="1", member="abydos", ruleset="rackwatch", scrape="probe", severity="warning", system="System"}' }]
      - expr: *BmcSystemUnhealthy
        eval_time: 40m # recovers
        exp_samples: []
      - expr: *BmcSystemUnhealthy
        eval_time: 60m # fires again
        exp_samples: [{ value: 1, labels: '{component="hardware", id="1", member="abydos", ruleset="rackwatch", scrape="probe", severity="warning", system="System"}' }]

  - name: BmcSilent
    interval: 1m
    input_series:
      - series: 'bmc_up{job="bmc",instance="192.0.2.7",member="abydos",protocol="ipmi"}'
        values: '1x4 0x19 1x14'
      # rackwatch judges the BMCs of its own configuration.
      - series: 'bmc_up{job="rackwatch",instance="a:9947",member="orilla",protocol="ipmi"}'
        values: '0x39'
      - series: 'rackwatch_build_info{job="rackwatch",instance="a:9947"}'
        values: '1x39'
    promql_expr_test:
      - expr: &BmcSilent sum without (alertname, alertstate) (ALERTS{alertname="BmcSilent", alertstate="firing"})
        eval_time: 6m # silent
        exp_samples: []
      - expr: *BmcSilent
        eval_time: 21m # fires
        exp_samples: [{ value: 1, labels: '{component="hardware", member="abydos", ruleset="rackwatch", scrape="probe", severity="warning"}' }]
      - expr: *BmcSilent
        eval_time: 35m # recovers
        exp_samples: []
