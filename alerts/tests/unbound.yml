# One test an alert: silent, firing, firing or not in maintenance (the labels that mute it in Alertmanager), and over.
rule_files:
  - ../rules/unbound.yml
evaluation_interval: 1m
tests:
  - name: UnboundDown
    interval: 1m
    input_series:
      - series: 'unbound_up{project="infra",name="dns1",member="abydos"}'
        values: '1x9 0x6 1x10 0x7'
      - series: 'unbound_up{project="infra",name="dns2",member="langara"}'
        values: '1x35'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x27 1x7'
    alert_rule_test:
      # silent
      - eval_time: 9m
        alertname: UnboundDown
        exp_alerts: []
      # fires
      - eval_time: 14m
        alertname: UnboundDown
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
              summary: 'unbound in dns1 does not answer its control channel'
              description: dns1 on abydos runs, but unbound in it has stopped or hangs. If its control channel hangs, it does not answer DNS queries either. unbound-control status in the instance shows whether it has stopped or hangs.
              runbook_url: '/runbooks/UnboundDown.md'
              dashboard_url: '/d/rackwatch-dns'
              dashboard_panel: '60459'
              verdict: ''
      # recovers
      - eval_time: 27m
        alertname: UnboundDown
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="UnboundDown", alertstate="firing"}'
        eval_time: 32m
        exp_samples:
          - labels: 'ALERTS{alertname="UnboundDown", alertstate="firing", absent="abydos", component="services", member="abydos", name="dns1", project="infra", scope="member", severity="warning"}'
            value: 1

  - name: UnboundQueriesDropped
    interval: 1m
    input_series:
      - series: 'unbound_request_list_exceeded_total{project="infra",name="dns1",member="abydos",thread="0"}'
        values: '0x9 60+60x19 1200x50'
      # The second time, the list is full of slow requests, which new ones replace.
      - series: 'unbound_request_list_overwritten_total{project="infra",name="dns1",member="abydos",thread="0"}'
        values: '0x59 60+60x20'
      - series: 'unbound_request_list_exceeded_total{project="infra",name="dns1",member="abydos",thread="1"}'
        values: '0x82'
      - series: 'unbound_request_list_exceeded_total{project="infra",name="dns2",member="langara",thread="0"}'
        values: '700x82'
      - series: 'unbound_up{project="infra",name="dns1",member="abydos"}'
        values: '1x82'
      - series: 'unbound_up{project="infra",name="dns2",member="langara"}'
        values: '1x82'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x58 1x22'
    alert_rule_test:
      # silent
      - eval_time: 9m
        alertname: UnboundQueriesDropped
        exp_alerts: []
      # fires
      - eval_time: 20m
        alertname: UnboundQueriesDropped
        exp_alerts:
          - exp_labels:
              component: 'services'
              member: 'abydos'
              name: 'dns1'
              project: 'infra'
              severity: 'warning'
            exp_annotations:
              summary: 'unbound in dns1 drops queries'
              description: Its request list is full, or queries exceed a limit, so some clients of dns1 get no response. Usually, the servers that it queries are slow or unreachable. Otherwise, its limits are too low for its load.
              runbook_url: '/runbooks/UnboundQueriesDropped.md'
              dashboard_url: '/d/rackwatch-dns'
              dashboard_panel: '12507'
              verdict: ''
      # recovers
      - eval_time: 50m
        alertname: UnboundQueriesDropped
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="UnboundQueriesDropped", alertstate="firing"}'
        eval_time: 75m
        exp_samples:
          - labels: 'ALERTS{alertname="UnboundQueriesDropped", alertstate="firing", component="services", member="abydos", name="dns1", project="infra", severity="warning"}'
            value: 1

  - name: UnboundServfail
    interval: 1m
    input_series:
      - series: 'unbound_answer_rcodes_total{project="infra",name="dns1",member="abydos",rcode="NOERROR"}'
        values: '0+600x125'
      - series: 'unbound_answer_rcodes_total{project="infra",name="dns1",member="abydos",rcode="SERVFAIL"}'
        values: '0x9 300+300x29 9000x39 9300+300x44'
      - series: 'unbound_answer_rcodes_total{project="infra",name="dns2",member="langara",rcode="SERVFAIL"}'
        values: '0+6x125'
      - series: 'unbound_answer_rcodes_total{project="infra",name="dns2",member="langara",rcode="NOERROR"}'
        values: '0+1x125'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x79 1x45'
    alert_rule_test:
      # silent
      - eval_time: 9m
        alertname: UnboundServfail
        exp_alerts: []
      # fires
      - eval_time: 38m
        alertname: UnboundServfail
        exp_alerts:
          - exp_labels:
              component: 'services'
              member: 'abydos'
              name: 'dns1'
              project: 'infra'
              severity: 'warning'
            exp_annotations:
              summary: 33.33% of the responses of unbound in dns1 are failures
              description: dns1 answers with SERVFAIL, because other servers do not respond, or signatures are invalid. unbound_answers_bogus counts the latter. If it does not increase, check the external connection of the instance.
              runbook_url: '/runbooks/UnboundServfail.md'
              dashboard_url: '/d/rackwatch-dns'
              dashboard_panel: '62408'
              verdict: ''
      # recovers
      - eval_time: 75m
        alertname: UnboundServfail
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="UnboundServfail", alertstate="firing"}'
        eval_time: 118m
        exp_samples:
          - labels: 'ALERTS{alertname="UnboundServfail", alertstate="firing", component="services", member="abydos", name="dns1", project="infra", severity="warning"}'
            value: 1
