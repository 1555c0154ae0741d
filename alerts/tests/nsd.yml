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
    alert_rule_test:
      # silent
      - eval_time: 9m
        alertname: NsdDown
        exp_alerts: []
      # fires
      - eval_time: 15m
        alertname: NsdDown
        exp_alerts:
          - exp_labels:
              absent: 'abydos'
              component: 'services'
              member: 'abydos'
              name: 'dns1'
              project: 'infra'
              scope: 'member'
              severity: 'warning'
            exp_annotations:
              summary: 'NSD in dns1 does not answer its control channel'
              description: dns1 on abydos runs, but NSD in it has stopped, or its process for zone transfers hangs. In the latter case it still answers with its current zones, but gets no updates. Run nsd-control status in the instance to see which.
              runbook_url: '/runbooks/NsdDown.md'
              dashboard_url: '/d/rackwatch-dns'
              dashboard_panel: '60459'
              verdict: ''
      # recovers
      - eval_time: 30m
        alertname: NsdDown
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="NsdDown", alertstate="firing"}'
        eval_time: 36m
        exp_samples:
          - labels: 'ALERTS{alertname="NsdDown", alertstate="firing", absent="abydos", component="services", member="abydos", name="dns1", project="infra", scope="member", severity="warning"}'
            value: 1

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
    alert_rule_test:
      # silent
      - eval_time: 9m
        alertname: NsdZoneExpired
        exp_alerts: []
      # fires
      - eval_time: 15m
        alertname: NsdZoneExpired
        exp_alerts:
          - exp_labels:
              component: 'services'
              zone: 'example.net'
              member: 'abydos'
              name: 'dns1'
              project: 'infra'
              severity: 'warning'
              state: 'expired'
            exp_annotations:
              summary: 'Zone example.net has expired in dns1'
              description: NSD in dns1 answers example.net with SERVFAIL, because it has not reached the primary server before the zone expired. Resolvers use the other servers until the zone expires there as well. Check the connection to the primary server.
              runbook_url: '/runbooks/NsdZoneExpired.md'
              dashboard_url: '/d/rackwatch-dns'
              dashboard_panel: '62140'
              verdict: ''
      # recovers
      - eval_time: 37m
        alertname: NsdZoneExpired
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="NsdZoneExpired", alertstate="firing"}'
        eval_time: 50m
        exp_samples:
          - labels: 'ALERTS{alertname="NsdZoneExpired", alertstate="firing", component="services", zone="example.net", member="abydos", name="dns1", project="infra", severity="warning", state="expired"}'
            value: 1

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
    alert_rule_test:
      # silent
      - eval_time: 60m
        alertname: NsdZoneNotRefreshed
        exp_alerts: []
      # fires
      - eval_time: 80m
        alertname: NsdZoneNotRefreshed
        exp_alerts:
          - exp_labels:
              component: 'services'
              zone: 'example.net'
              member: 'abydos'
              name: 'dns1'
              project: 'infra'
              severity: 'warning'
              state: 'refreshing'
            exp_annotations:
              summary: 'NSD in dns1 cannot refresh example.net'
              description: The primary server of example.net has not responded to NSD in dns1 for an hour. NSD still answers with its current data, but only until the zone expires. Run nsd-control zonestatus in the instance, then check the connection to the primary server, and the TSIG key of the transfer.
              runbook_url: '/runbooks/NsdZoneNotRefreshed.md'
              dashboard_url: '/d/rackwatch-dns'
              dashboard_panel: '62140'
              verdict: ''
      # recovers
      - eval_time: 110m
        alertname: NsdZoneNotRefreshed
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="NsdZoneNotRefreshed", alertstate="firing"}'
        eval_time: 190m
        exp_samples:
          - labels: 'ALERTS{alertname="NsdZoneNotRefreshed", alertstate="firing", component="services", zone="example.net", member="abydos", name="dns1", project="infra", severity="warning", state="refreshing"}'
            value: 1
