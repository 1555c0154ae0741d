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
    alert_rule_test:
      # silent
      - eval_time: 11m
        alertname: BmcPsuFailed
        exp_alerts: []
      # fires
      - eval_time: 13m
        alertname: BmcPsuFailed
        exp_alerts:
          - exp_labels:
              component: 'hardware'
              id: '10.1'
              member: 'abydos'
              psu: 'PS1'
              severity: 'warning'
            exp_annotations:
              summary: 'Power supply PS1 of abydos has failed'
              description: abydos only has its other power supply. ipmitool sdr type 'Power Supply' shows the states. Replace PS1; the server can keep running.
              runbook_url: '/runbooks/BmcPsuFailed.md'
              dashboard_url: '/d/rackwatch-hardware'
              dashboard_panel: '82999'
              verdict: ''
      # recovers
      - eval_time: 25m
        alertname: BmcPsuFailed
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="BmcPsuFailed", alertstate="firing"}'
        eval_time: 34m
        exp_samples:
          - labels: 'ALERTS{alertname="BmcPsuFailed", alertstate="firing", component="hardware", id="10.1", member="abydos", psu="PS1", severity="warning"}'
            value: 1

  - name: BmcPsuInputLost
    interval: 1m
    input_series:
      - series: 'bmc_psu_input_lost{member="abydos",psu="PS1",id="10.1"}'
        values: '0x9 1x7 0x12 1x7 0x4'
      - series: 'bmc_psu_input_out_of_range{member="abydos",psu="PS1",id="10.1"}'
        values: '0x43'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x30 1x12'
    alert_rule_test:
      # silent
      - eval_time: 11m
        alertname: BmcPsuInputLost
        exp_alerts: []
      # fires
      - eval_time: 13m
        alertname: BmcPsuInputLost
        exp_alerts:
          - exp_labels:
              component: 'hardware'
              id: '10.1'
              member: 'abydos'
              psu: 'PS1'
              severity: 'warning'
            exp_annotations:
              summary: Power supply PS1 of abydos has no input power
              description: The input voltage of PS1 of abydos is missing or out of range. If other servers report the same, the cause is a PDU, a fuse or the UPS. Check the PDU first, then the cable.
              runbook_url: '/runbooks/BmcPsuInputLost.md'
              dashboard_url: '/d/rackwatch-hardware'
              dashboard_panel: '82999'
              verdict: ''
      # recovers
      - eval_time: 25m
        alertname: BmcPsuInputLost
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="BmcPsuInputLost", alertstate="firing"}'
        eval_time: 34m
        exp_samples:
          - labels: 'ALERTS{alertname="BmcPsuInputLost", alertstate="firing", component="hardware", id="10.1", member="abydos", psu="PS1", severity="warning"}'
            value: 1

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
    alert_rule_test:
      # silent
      - eval_time: 9m
        alertname: BmcPsuRemoved
        exp_alerts: []
      # fires
      - eval_time: 500m
        alertname: BmcPsuRemoved
        exp_alerts:
          - exp_labels:
              component: 'hardware'
              id: '0x8'
              member: 'abydos'
              psu: 'PS2'
              severity: 'warning'
            exp_annotations:
              summary: 'Power supply PS2 of abydos is missing'
              description: "PS2 of abydos was there, and is now missing: it was removed, or is so defective that the BMC does not detect it. abydos only has its other power supply. Insert one, or silence the alert if the bay is to stay empty."
              runbook_url: '/runbooks/BmcPsuRemoved.md'
              dashboard_url: '/d/rackwatch-hardware'
              dashboard_panel: '82999'
              verdict: ''
      # recovers
      - eval_time: 530m
        alertname: BmcPsuRemoved
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="BmcPsuRemoved", alertstate="firing"}'
        eval_time: 580m
        exp_samples:
          - labels: 'ALERTS{alertname="BmcPsuRemoved", alertstate="firing", component="hardware", id="0x8", member="abydos", psu="PS2", severity="warning"}'
            value: 1

  - name: BmcPsuFailurePredicted
    interval: 1m
    input_series:
      - series: 'bmc_psu_failure_predicted{member="abydos",psu="PS1",id="10.1"}'
        values: '0x9 1x20 0x12 1x20 0x4'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x43 1x25'
    alert_rule_test:
      # silent
      - eval_time: 24m
        alertname: BmcPsuFailurePredicted
        exp_alerts: []
      # fires
      - eval_time: 26m
        alertname: BmcPsuFailurePredicted
        exp_alerts:
          - exp_labels:
              component: 'hardware'
              id: '10.1'
              member: 'abydos'
              psu: 'PS1'
              severity: 'warning'
            exp_annotations:
              summary: Power supply PS1 of abydos predicts its failure
              description: PS1 of abydos predicts its failure, or works with a warning. Order a spare one now.
              runbook_url: '/runbooks/BmcPsuFailurePredicted.md'
              dashboard_url: '/d/rackwatch-hardware'
              dashboard_panel: '82999'
              verdict: ''
      # recovers
      - eval_time: 38m
        alertname: BmcPsuFailurePredicted
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="BmcPsuFailurePredicted", alertstate="firing"}'
        eval_time: 60m
        exp_samples:
          - labels: 'ALERTS{alertname="BmcPsuFailurePredicted", alertstate="firing", component="hardware", id="10.1", member="abydos", psu="PS1", severity="warning"}'
            value: 1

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
      - series: 'bmc_sensor_state{member="orilla",sensor="FAN1",number="65",state="critical"}'
        values: '1x43'
      - series: 'bmc_chassis_power_on{member="orilla"}'
        values: '0x43'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x30 1x12'
    alert_rule_test:
      # silent
      - eval_time: 11m
        alertname: BmcSensorCritical
        exp_alerts: []
      # fires
      - eval_time: 13m
        alertname: BmcSensorCritical
        exp_alerts:
          - exp_labels:
              component: 'hardware'
              member: 'abydos'
              number: '1'
              sensor: 'CPU1 Temp'
              severity: 'critical'
            exp_annotations:
              summary: 'CPU1 Temp of abydos is critical'
              description: The BMC of abydos reports CPU1 Temp as critical. A server that overheats switches itself off. ipmitool sensor get 'CPU1 Temp' shows the reading and its thresholds.
              runbook_url: '/runbooks/BmcSensorCritical.md'
              dashboard_url: '/d/rackwatch-hardware'
              dashboard_panel: '97201'
              verdict: ''
      # recovers
      - eval_time: 25m
        alertname: BmcSensorCritical
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="BmcSensorCritical", alertstate="firing"}'
        eval_time: 34m
        exp_samples:
          - labels: 'ALERTS{alertname="BmcSensorCritical", alertstate="firing", component="hardware", member="abydos", number="1", sensor="CPU1 Temp", severity="critical"}'
            value: 1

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
    alert_rule_test:
      # silent
      - eval_time: 24m
        alertname: BmcSensorWarning
        exp_alerts: []
      # fires
      - eval_time: 26m
        alertname: BmcSensorWarning
        exp_alerts:
          - exp_labels:
              component: 'hardware'
              member: 'abydos'
              number: '65'
              sensor: 'FAN1'
              severity: 'warning'
            exp_annotations:
              summary: 'FAN1 of abydos is out of its range'
              description: FAN1 of abydos has exceeded its first threshold for 15 minutes. ipmitool sensor get 'FAN1' shows the reading and its thresholds. Compare it with the other servers.
              runbook_url: '/runbooks/BmcSensorWarning.md'
              dashboard_url: '/d/rackwatch-hardware'
              dashboard_panel: '97201'
              verdict: ''
      # recovers
      - eval_time: 38m
        alertname: BmcSensorWarning
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="BmcSensorWarning", alertstate="firing"}'
        eval_time: 60m
        exp_samples:
          - labels: 'ALERTS{alertname="BmcSensorWarning", alertstate="firing", component="hardware", member="abydos", number="65", sensor="FAN1", severity="warning"}'
            value: 1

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
    alert_rule_test:
      # silent
      - eval_time: 14m
        alertname: BmcChassisFault
        exp_alerts: []
      # fires
      - eval_time: 16m
        alertname: BmcChassisFault
        exp_alerts:
          - exp_labels:
              component: 'hardware'
              fault: 'cooling'
              member: 'abydos'
              severity: 'warning'
            exp_annotations:
              summary: 'abydos reports a fault of cooling'
              description: The chassis of abydos reports a fault of cooling. ipmitool chassis status shows it, and ipmitool sel elist its time and details.
              runbook_url: '/runbooks/BmcChassisFault.md'
              dashboard_url: '/d/rackwatch-hardware'
              dashboard_panel: '54513'
              verdict: ''
          - exp_labels:
              component: 'hardware'
              fault: 'intrusion'
              member: 'orilla'
              severity: 'warning'
            exp_annotations:
              summary: 'orilla reports a fault of intrusion'
              description: The chassis of orilla reports a fault of intrusion. ipmitool chassis status shows it, and ipmitool sel elist its time and details.
              runbook_url: '/runbooks/BmcChassisFault.md'
              dashboard_url: '/d/rackwatch-hardware'
              dashboard_panel: '54513'
              verdict: ''
      # recovers
      - eval_time: 28m
        alertname: BmcChassisFault
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="BmcChassisFault", alertstate="firing"}'
        eval_time: 40m
        exp_samples:
          - labels: 'ALERTS{alertname="BmcChassisFault", alertstate="firing", component="hardware", fault="cooling", member="abydos", severity="warning"}'
            value: 1

  - name: BmcPoweredOff
    interval: 1m
    input_series:
      - series: 'bmc_chassis_power_on{member="abydos"}'
        values: '1x9 0x10 1x12 0x10 1x4'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x33 1x15'
    alert_rule_test:
      # silent
      - eval_time: 14m
        alertname: BmcPoweredOff
        exp_alerts: []
      # fires
      - eval_time: 16m
        alertname: BmcPoweredOff
        exp_alerts:
          - exp_labels:
              absent: 'abydos'
              component: 'hardware'
              member: 'abydos'
              scope: 'member'
              severity: 'warning'
            exp_annotations:
              summary: 'abydos is switched off'
              description: According to its BMC, abydos has been switched off for five minutes, and it is not in maintenance. Read ipmitool sel elist before you switch it on with ipmitool chassis power on.
              runbook_url: '/runbooks/BmcPoweredOff.md'
              dashboard_url: '/d/rackwatch-hardware'
              dashboard_panel: '49860'
              verdict: ''
      # recovers
      - eval_time: 28m
        alertname: BmcPoweredOff
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="BmcPoweredOff", alertstate="firing"}'
        eval_time: 40m
        exp_samples:
          - labels: 'ALERTS{alertname="BmcPoweredOff", alertstate="firing", absent="abydos", component="hardware", member="abydos", scope="member", severity="warning"}'
            value: 1

  - name: BmcDriveUnhealthy
    interval: 1m
    input_series:
      - series: 'bmc_drive_health{member="abydos",drive="Disk 3",id="1.3",state="critical"}'
        values: '0x9 1x10 0x12 1x10 0x4'
      - series: 'bmc_drive_health{member="abydos",drive="Disk 4",id="1.4",state="absent"}'
        values: '1x49'
      # Worn out, and healthy as far as its BMC is concerned.
      - series: 'bmc_drive_life_left_ratio{member="abydos",drive="Disk 5",id="1.5"}'
        values: '0.5x9 0.03x10 0.5x29'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x33 1x15'
    alert_rule_test:
      # silent
      - eval_time: 14m
        alertname: BmcDriveUnhealthy
        exp_alerts: []
      # fires
      - eval_time: 16m
        alertname: BmcDriveUnhealthy
        exp_alerts:
          - exp_labels:
              component: 'hardware'
              drive: 'Disk 3'
              id: '1.3'
              member: 'abydos'
              severity: 'warning'
            exp_annotations:
              summary: 'Drive Disk 3 of abydos is not healthy'
              description: The BMC of abydos reports drive Disk 3 as worn or failing. Find its OSD with ceph device ls-by-host abydos, and remove it from the cluster before it fails.
              runbook_url: '/runbooks/BmcDriveUnhealthy.md'
              dashboard_url: '/d/rackwatch-hardware'
              dashboard_panel: '63641'
              verdict: ''
          - exp_labels:
              component: 'hardware'
              drive: 'Disk 5'
              id: '1.5'
              member: 'abydos'
              severity: 'warning'
            exp_annotations:
              summary: 'Drive Disk 5 of abydos is not healthy'
              description: The BMC of abydos reports drive Disk 5 as worn or failing. Find its OSD with ceph device ls-by-host abydos, and remove it from the cluster before it fails.
              runbook_url: '/runbooks/BmcDriveUnhealthy.md'
              dashboard_url: '/d/rackwatch-hardware'
              dashboard_panel: '63641'
              verdict: ''
      # recovers
      - eval_time: 28m
        alertname: BmcDriveUnhealthy
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="BmcDriveUnhealthy", alertstate="firing"}'
        eval_time: 40m
        exp_samples:
          - labels: 'ALERTS{alertname="BmcDriveUnhealthy", alertstate="firing", component="hardware", drive="Disk 3", id="1.3", member="abydos", severity="warning"}'
            value: 1

  - name: BmcMemoryErrors
    interval: 1m
    input_series:
      - series: 'bmc_sel_events_total{member="abydos",kind="memory"}'
        values: '0x9 2x6 7x67 14x11'
      - series: 'bmc_sel_events_total{member="abydos",kind="power_supply"}'
        values: '0+1x96'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x84 1x11'
    alert_rule_test:
      # silent
      - eval_time: 9m
        alertname: BmcMemoryErrors
        exp_alerts: []
      # fires
      - eval_time: 12m
        alertname: BmcMemoryErrors
        exp_alerts:
          - exp_labels:
              component: 'hardware'
              member: 'abydos'
              severity: 'warning'
            exp_annotations:
              summary: 'abydos logged memory errors'
              description: The event log of abydos has 2 new memory events within an hour. Corrected errors are often followed by uncorrected ones. ipmitool sel elist names the module. Evacuate the member and replace the module.
              runbook_url: '/runbooks/BmcMemoryErrors.md'
              dashboard_url: '/d/rackwatch-hardware'
              dashboard_panel: '45680'
              verdict: ''
      # recovers
      - eval_time: 1h23m
        alertname: BmcMemoryErrors
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="BmcMemoryErrors", alertstate="firing"}'
        eval_time: 1h27m
        exp_samples:
          - labels: 'ALERTS{alertname="BmcMemoryErrors", alertstate="firing", component="hardware", member="abydos", severity="warning"}'
            value: 1

  - name: BmcEventLogNearlyFull
    interval: 1m
    input_series:
      - series: 'bmc_sel_free_bytes{member="abydos"}'
        values: '8144x9 512x65 8144x12 512x65 8144x4'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x88 1x70'
    alert_rule_test:
      # silent
      - eval_time: 1h9m
        alertname: BmcEventLogNearlyFull
        exp_alerts: []
      # fires
      - eval_time: 1h11m
        alertname: BmcEventLogNearlyFull
        exp_alerts:
          - exp_labels:
              component: 'hardware'
              member: 'abydos'
              severity: 'info'
            exp_annotations:
              summary: 'The event log of abydos is nearly full'
              description: The event log of abydos has 512B left. Save it with ipmitool sel save FILE, then clear it with ipmitool sel clear.
              runbook_url: '/runbooks/BmcEventLogNearlyFull.md'
              dashboard_url: '/d/rackwatch-hardware'
              dashboard_panel: '26147'
              verdict: ''
      # recovers
      - eval_time: 83m
        alertname: BmcEventLogNearlyFull
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="BmcEventLogNearlyFull", alertstate="firing"}'
        eval_time: 150m
        exp_samples:
          - labels: 'ALERTS{alertname="BmcEventLogNearlyFull", alertstate="firing", component="hardware", member="abydos", severity="info"}'
            value: 1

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
    alert_rule_test:
      # silent
      - eval_time: 14m
        alertname: BmcPartUnhealthy
        exp_alerts: []
      # fires
      - eval_time: 16m
        alertname: BmcPartUnhealthy
        exp_alerts:
          - exp_labels:
              component: 'hardware'
              id: '1.1'
              member: 'abydos'
              module: 'DIMM A1'
              severity: 'warning'
            exp_annotations:
              summary: 'DIMM A1 of abydos is not healthy'
              description: The BMC of abydos reports this part as worn or failed. If several parts have the same name, the label id identifies it. The BMC's web page and ipmitool sel elist show the reason and the time. Evacuate the member before you open it.
              runbook_url: '/runbooks/BmcPartUnhealthy.md'
              dashboard_url: '/d/rackwatch-hardware'
              dashboard_panel: '69712'
              verdict: ''
      # recovers
      - eval_time: 30m
        alertname: BmcPartUnhealthy
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="BmcPartUnhealthy", alertstate="firing"}'
        eval_time: 40m
        exp_samples:
          - labels: 'ALERTS{alertname="BmcPartUnhealthy", alertstate="firing", component="hardware", id="1.1", member="abydos", module="DIMM A1", severity="warning"}'
            value: 1

  - name: BmcSystemUnhealthy
    interval: 1m
    input_series:
      - series: 'bmc_system_health{member="abydos",system="System",id="1",state="critical"}'
        values: '0x9 1x20 0x12 1x20 0x4'
      - series: 'bmc_chassis_health{member="abydos",chassis="Chassis",id="1",state="ok"}'
        values: '1x80'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x43 1x25'
    alert_rule_test:
      # silent
      - eval_time: 24m
        alertname: BmcSystemUnhealthy
        exp_alerts: []
      # fires
      - eval_time: 26m
        alertname: BmcSystemUnhealthy
        exp_alerts:
          - exp_labels:
              component: 'hardware'
              id: '1'
              member: 'abydos'
              severity: 'warning'
              system: 'System'
            exp_annotations:
              summary: 'System of abydos is not healthy'
              description: The BMC of abydos reports that the server as a whole is not healthy. Another alert of this server names the part. If there is none, see the BMC's web page and its log.
              runbook_url: '/runbooks/BmcSystemUnhealthy.md'
              dashboard_url: '/d/rackwatch-hardware'
              dashboard_panel: '69712'
              verdict: ''
      # recovers
      - eval_time: 40m
        alertname: BmcSystemUnhealthy
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="BmcSystemUnhealthy", alertstate="firing"}'
        eval_time: 60m
        exp_samples:
          - labels: 'ALERTS{alertname="BmcSystemUnhealthy", alertstate="firing", component="hardware", id="1", member="abydos", severity="warning", system="System"}'
            value: 1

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
    alert_rule_test:
      # silent
      - eval_time: 11m
        alertname: BmcSensorFault
        exp_alerts: []
      # fires
      - eval_time: 13m
        alertname: BmcSensorFault
        exp_alerts:
          - exp_labels:
              component: 'hardware'
              member: 'abydos'
              number: '16'
              sensor: 'CPU1 Status'
              severity: 'warning'
              state: 'ierr'
            exp_annotations:
              summary: CPU1 Status of abydos reports ierr
              description: CPU1 Status of abydos has been in the state ierr for two minutes. ipmitool sel elist shows the time of the change, and other events at that time.
              runbook_url: '/runbooks/BmcSensorFault.md'
              dashboard_url: '/d/rackwatch-server'
              dashboard_panel: '53656'
              verdict: ''
          - exp_labels:
              component: 'hardware'
              member: 'abydos'
              number: '1'
              sensor: 'Pwr Unit Status'
              severity: 'warning'
              state: 'failure_detected'
            exp_annotations:
              summary: Pwr Unit Status of abydos reports failure_detected
              description: Pwr Unit Status of abydos has been in the state failure_detected for two minutes. ipmitool sel elist shows the time of the change, and other events at that time.
              runbook_url: '/runbooks/BmcSensorFault.md'
              dashboard_url: '/d/rackwatch-server'
              dashboard_panel: '53656'
              verdict: ''
      # recovers
      - eval_time: 27m
        alertname: BmcSensorFault
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="BmcSensorFault", alertstate="firing"}'
        eval_time: 34m
        exp_samples:
          - labels: 'ALERTS{alertname="BmcSensorFault", alertstate="firing", component="hardware", member="abydos", number="16", sensor="CPU1 Status", severity="warning", state="ierr"}'
            value: 1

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
    alert_rule_test:
      # silent
      - eval_time: 9m
        alertname: BmcLogCritical
        exp_alerts: []
      # fires
      - eval_time: 12m
        alertname: BmcLogCritical
        exp_alerts:
          - exp_labels:
              component: 'hardware'
              member: 'abydos'
              severity: 'warning'
            exp_annotations:
              summary: 'The BMC of abydos logged a critical event'
              description: An event log of abydos has 1 new critical entries within an hour. The BMC's web page, or ipmitool sel elist, shows their text.
              runbook_url: '/runbooks/BmcLogCritical.md'
              dashboard_url: '/d/rackwatch-hardware'
              dashboard_panel: '64913'
              verdict: ''
          - exp_labels:
              component: 'hardware'
              member: 'langara'
              severity: 'warning'
            exp_annotations:
              summary: 'The BMC of langara logged a critical event'
              description: An event log of langara has 1 new critical entries within an hour. The BMC's web page, or ipmitool sel elist, shows their text.
              runbook_url: '/runbooks/BmcLogCritical.md'
              dashboard_url: '/d/rackwatch-hardware'
              dashboard_panel: '64913'
              verdict: ''
      # recovers
      - eval_time: 80m
        alertname: BmcLogCritical
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="BmcLogCritical", alertstate="firing"}'
        eval_time: 215m
        exp_samples:
          - labels: 'ALERTS{alertname="BmcLogCritical", alertstate="firing", component="hardware", member="abydos", severity="warning"}'
            value: 1
