# One test an alert: silent, firing, firing or not in maintenance (the labels that mute it in Alertmanager), and over.
rule_files:
  - ../rules/unbound.yml
evaluation_interval: 1m
tests:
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
    promql_expr_test:
      - expr: &UnboundQueriesDropped sum without (alertname, alertstate) (ALERTS{alertname="UnboundQueriesDropped", alertstate="firing"})
        eval_time: 9m # silent
        exp_samples: []
      - expr: *UnboundQueriesDropped
        eval_time: 20m # fires
        exp_samples: [{ value: 1, labels: '{component="services", member="abydos", name="dns1", project="infra", severity="warning"}' }]
      - expr: *UnboundQueriesDropped
        eval_time: 50m # recovers
        exp_samples: []
      - expr: *UnboundQueriesDropped
        eval_time: 75m # in maintenance
        exp_samples: [{ value: 1, labels: '{component="services", member="abydos", name="dns1", project="infra", severity="warning"}' }]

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
    promql_expr_test:
      - expr: &UnboundServfail sum without (alertname, alertstate) (ALERTS{alertname="UnboundServfail", alertstate="firing"})
        eval_time: 9m # silent
        exp_samples: []
      - expr: *UnboundServfail
        eval_time: 38m # fires
        exp_samples: [{ value: 1, labels: '{component="services", member="abydos", name="dns1", project="infra", severity="warning"}' }]
      - expr: *UnboundServfail
        eval_time: 75m # recovers
        exp_samples: []
      - expr: *UnboundServfail
        eval_time: 118m # in maintenance
        exp_samples: [{ value: 1, labels: '{component="services", member="abydos", name="dns1", project="infra", severity="warning"}' }]
