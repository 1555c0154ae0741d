# One test an alert: silent, firing, firing or not in maintenance (the labels that mute it in Alertmanager), and over.
rule_files:
  - ../rules/dns.yml
evaluation_interval: 1m
tests:
  - name: DnsServiceDown
    interval: 1m
    input_series:
      - series: 'dns_up{project="infra",name="dns1",member="abydos",role="resolver"}'
        values: '1x9 0x4 1x9 0x5'
      - series: 'dns_up{project="infra",name="dns2",member="langara",role="resolver"}'
        values: '0x30'
      - series: 'dns_up{project="infra",name="dns1",member="abydos",role="authoritative"}'
        values: '1x30'
      - series: 'dns_up{name="203.0.113.53",role="anycast"}'
        values: '1x30'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x24 1x5'
    promql_expr_test:
      - expr: &DnsServiceDown sum without (alertname, alertstate) (ALERTS{alertname="DnsServiceDown", alertstate="firing"})
        eval_time: 9m # silent
        exp_samples: []
      - expr: *DnsServiceDown
        eval_time: 12m # fires
        exp_samples: [{ value: 1, labels: '{component="services", role="resolver", severity="critical"}' }]
      - expr: *DnsServiceDown
        eval_time: 24m # recovers
        exp_samples: []
      - expr: *DnsServiceDown
        eval_time: 27m # in maintenance
        exp_samples: [{ value: 1, labels: '{component="services", role="resolver", severity="critical"}' }]

  - name: DnsOriginDown
    interval: 1m
    input_series:
      - series: 'dns_up{project="infra",name="dns1",member="abydos",role="authoritative"}'
        values: '1x9 0x6 1x10 0x7'
      - series: 'dns_up{project="infra",name="dns1",member="abydos",role="resolver"}'
        values: '1x35'
      - series: 'dns_up{name="203.0.113.53",role="anycast"}'
        values: '0x35'
      # no instance
      - series: 'dns_up{name="ns.example.net",role="authoritative"}'
        values: '1x9 0x6 1x18'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x27 1x7'
    promql_expr_test:
      # If a label of the rule is empty in an alert, ALERTS has its template instead. Alertmanager gets no such label.
      - expr: &DnsOriginDown sum without (alertname, alertstate) (label_replace(ALERTS{alertname="DnsOriginDown", alertstate="firing"}, "absent", "", "absent", "[{].*"))
        eval_time: 9m # silent
        exp_samples: []
      - expr: *DnsOriginDown
        eval_time: 14m # fires
        exp_samples:
          - { value: 1, labels: '{absent="abydos", component="services", member="abydos", name="dns1", project="infra", role="authoritative", scope="member", severity="warning"}' }
          - { value: 1, labels: '{component="services", name="ns.example.net", role="authoritative", scope="member", severity="warning"}' }
      - expr: *DnsOriginDown
        eval_time: 27m # recovers
        exp_samples: []
      - expr: *DnsOriginDown
        eval_time: 32m # in maintenance
        exp_samples: [{ value: 1, labels: '{absent="abydos", component="services", member="abydos", name="dns1", project="infra", role="authoritative", scope="member", severity="warning"}' }]

  - name: DnsAnswerWrong
    interval: 1m
    input_series:
      - series: 'dns_answer_correct{project="infra",name="dns1",member="abydos",role="authoritative",zone="example.net"}'
        values: '1x9 0x9 1x10 0x10'
      - series: 'dns_answer_correct{project="infra",name="dns2",member="langara",role="authoritative",zone="example.net"}'
        values: '0x41'
      - series: 'dns_up{project="infra",name="dns1",member="abydos",role="authoritative"}'
        values: '1x41'
      - series: 'dns_up{project="infra",name="dns2",member="langara",role="authoritative"}'
        values: '0x41'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x30 1x10'
    promql_expr_test:
      - expr: &DnsAnswerWrong sum without (alertname, alertstate) (ALERTS{alertname="DnsAnswerWrong", alertstate="firing"})
        eval_time: 9m # silent
        exp_samples: []
      - expr: *DnsAnswerWrong
        eval_time: 17m # fires
        exp_samples: [{ value: 1, labels: '{component="services", zone="example.net", member="abydos", name="dns1", project="infra", role="authoritative", severity="warning"}' }]
      - expr: *DnsAnswerWrong
        eval_time: 30m # recovers
        exp_samples: []
      - expr: *DnsAnswerWrong
        eval_time: 38m # in maintenance
        exp_samples: [{ value: 1, labels: '{component="services", zone="example.net", member="abydos", name="dns1", project="infra", role="authoritative", severity="warning"}' }]

  - name: DnsSerialLag
    interval: 1m
    input_series:
      - series: 'dns_zone_serial_lag{project="infra",name="dns1",member="abydos",role="authoritative",zone="example.net"}'
        values: '0x9 1x19 0x10 1x20'
      - series: 'dns_zone_serial_lag{project="infra",name="dns2",member="langara",role="authoritative",zone="example.net"}'
        values: '0x61'
      # Fetches a zone that always changes every two minutes.
      - series: 'dns_zone_serial_lag{project="infra",name="dns2",member="langara",role="authoritative",zone="lxd.example.net"}'
        values: '0 100 20 100 20 100 20 100 20 100 20 100 20 100 20 100 20 100 20 100 20 100 20 100 20 100 20 100 0x33'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x40 1x20'
    promql_expr_test:
      - expr: &DnsSerialLag sum without (alertname, alertstate) (ALERTS{alertname="DnsSerialLag", alertstate="firing"})
        eval_time: 9m # silent
        exp_samples: []
      - expr: *DnsSerialLag
        eval_time: 27m # fires
        exp_samples: [{ value: 1, labels: '{component="services", zone="example.net", member="abydos", name="dns1", project="infra", role="authoritative", severity="warning"}' }]
      - expr: *DnsSerialLag
        eval_time: 40m # recovers
        exp_samples: []
      - expr: *DnsSerialLag
        eval_time: 58m # in maintenance
        exp_samples: [{ value: 1, labels: '{component="services", zone="example.net", member="abydos", name="dns1", project="infra", role="authoritative", severity="warning"}' }]

  - name: DnsOriginMismatch
    interval: 1m
    input_series:
      - series: 'dns_anycast_server_known{name="203.0.113.53"}'
        values: '1x9 0x28 1x19 0x29'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x58 1x29'
    promql_expr_test:
      - expr: &DnsOriginMismatch sum without (alertname, alertstate) (ALERTS{alertname="DnsOriginMismatch", alertstate="firing"})
        eval_time: 9m # silent
        exp_samples: []
      - expr: *DnsOriginMismatch
        eval_time: 36m # fires
        exp_samples: [{ value: 1, labels: '{component="services", name="203.0.113.53", severity="warning"}' }]
      - expr: *DnsOriginMismatch
        eval_time: 58m # recovers
        exp_samples: []
      - expr: *DnsOriginMismatch
        eval_time: 85m # in maintenance
        exp_samples: [{ value: 1, labels: '{component="services", name="203.0.113.53", severity="warning"}' }]
