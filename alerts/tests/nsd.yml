# One test an alert: silent, firing, firing or not in maintenance (the labels that mute it in Alertmanager), and over.
rule_files:
  - ../rules/nsd.yml
evaluation_interval: 1m
tests:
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
