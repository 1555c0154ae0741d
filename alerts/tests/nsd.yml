# One test an alert: silent, firing, firing or not in maintenance (the labels that mute it in Alertmanager), and over.
rule_files:
  - ../rules/nsd.yml
evaluation_interval: 1m
tests:
  - name: NsdDown
    interval: 1m
    input_series:
      - series: 'nsd_up{project="infra",name="dns1",member="abydos"}'
        values: '1x9 0x8 1x10 0x9'
      - series: 'nsd_up{project="infra",name="dns2",member="langara"}'
        values: '1x38'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x28 1x10'
    promql_expr_test:
      - expr: &NsdDown sum without (alertname, alertstate) (ALERTS{alertname="NsdDown", alertstate="firing"})
        eval_time: 9m # silent
        exp_samples: []
      - expr: *NsdDown
        eval_time: 15m # fires
        exp_samples: [{ value: 1, labels: '{absent="abydos", component="services", member="abydos", name="dns1", project="infra", scope="member", severity="warning"}' }]
      - expr: *NsdDown
        eval_time: 30m # recovers
        exp_samples: []
      - expr: *NsdDown
        eval_time: 36m # in maintenance
        exp_samples: [{ value: 1, labels: '{absent="abydos", component="services", member="abydos", name="dns1", project="infra", scope="member", severity="warning"}' }]

  - name: NsdZoneExpired
    interval: 1m
    input_series:
      - series: 'nsd_zone_state{project="infra",name="dns1",member="abydos",zone="example.net",state="expired"}'
        values: '_x9 1x8 _x22 1x10'
      - series: 'nsd_zone_state{project="infra",name="dns1",member="abydos",zone="example.net",state="ok"}'
        values: '1x9 _x8 1x22 _x10'
      - series: 'nsd_zone_state{project="infra",name="dns2",member="langara",zone="example.net",state="refreshing"}'
        values: '1x52'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x40 1x12'
    promql_expr_test:
      - expr: &NsdZoneExpired sum without (alertname, alertstate) (ALERTS{alertname="NsdZoneExpired", alertstate="firing"})
        eval_time: 9m # silent
        exp_samples: []
      - expr: *NsdZoneExpired
        eval_time: 15m # fires
        exp_samples: [{ value: 1, labels: '{component="services", zone="example.net", member="abydos", name="dns1", project="infra", severity="warning", state="expired"}' }]
      - expr: *NsdZoneExpired
        eval_time: 37m # recovers
        exp_samples: []
      - expr: *NsdZoneExpired
        eval_time: 50m # in maintenance
        exp_samples: [{ value: 1, labels: '{component="services", zone="example.net", member="abydos", name="dns1", project="infra", severity="warning", state="expired"}' }]

  - name: NsdZoneNotRefreshed
    interval: 1m
    input_series:
      - series: 'nsd_zone_state{project="infra",name="dns1",member="abydos",zone="example.net",state="refreshing"}'
        values: '_x9 1x79 _x29 1x80'
      - series: 'nsd_zone_state{project="infra",name="dns1",member="abydos",zone="example.net",state="ok"}'
        values: '1x9 _x79 1x29 _x80'
      - series: 'nsd_zone_state{project="infra",name="dns2",member="langara",zone="example.net",state="refreshing"}'
        values: '_x20 1x30 _x149'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x121 1x80'
    promql_expr_test:
      - expr: &NsdZoneNotRefreshed sum without (alertname, alertstate) (ALERTS{alertname="NsdZoneNotRefreshed", alertstate="firing"})
        eval_time: 60m # silent
        exp_samples: []
      - expr: *NsdZoneNotRefreshed
        eval_time: 80m # fires
        exp_samples: [{ value: 1, labels: '{component="services", zone="example.net", member="abydos", name="dns1", project="infra", severity="warning", state="refreshing"}' }]
      - expr: *NsdZoneNotRefreshed
        eval_time: 110m # recovers
        exp_samples: []
      - expr: *NsdZoneNotRefreshed
        eval_time: 190m # in maintenance
        exp_samples: [{ value: 1, labels: '{component="services", zone="example.net", member="abydos", name="dns1", project="infra", severity="warning", state="refreshing"}' }]
