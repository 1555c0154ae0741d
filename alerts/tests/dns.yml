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
    alert_rule_test:
      # silent
      - eval_time: 9m
        alertname: DnsServiceDown
        exp_alerts: []
      # fires
      - eval_time: 12m
        alertname: DnsServiceDown
        exp_alerts:
          - exp_labels:
              component: 'services'
              role: 'resolver'
              severity: 'critical'
            exp_annotations:
              summary: 'No DNS server answers (resolver)'
              description: No server with the role resolver responds to any query. Everything that needs names fails. Run dig @ADDRESS with the unicast address of each server, then check whether the anycast route is announced.
              runbook_url: '/runbooks/DnsServiceDown.md'
              dashboard_url: '/d/rackwatch-dns'
              dashboard_panel: '60459'
              verdict: ''
      # recovers
      - eval_time: 24m
        alertname: DnsServiceDown
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="DnsServiceDown", alertstate="firing"}'
        eval_time: 27m
        exp_samples:
          - labels: 'ALERTS{alertname="DnsServiceDown", alertstate="firing", component="services", role="resolver", severity="critical"}'
            value: 1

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
    alert_rule_test:
      # silent
      - eval_time: 9m
        alertname: DnsOriginDown
        exp_alerts: []
      # fires
      - eval_time: 14m
        alertname: DnsOriginDown
        exp_alerts:
          - exp_labels:
              absent: 'abydos'
              component: 'services'
              member: 'abydos'
              name: 'dns1'
              project: 'infra'
              role: 'authoritative'
              scope: 'member'
              severity: 'warning'
            exp_annotations:
              summary: 'DNS server dns1 does not answer (authoritative)'
              description: dns1 on abydos runs, but does not respond at its own address. Clients whose anycast route leads to it have no DNS. Read the log of the server in the instance, and withdraw its route until it responds.
              runbook_url: '/runbooks/DnsOriginDown.md'
              dashboard_url: '/d/rackwatch-dns'
              dashboard_panel: '60459'
              verdict: ''
          - exp_labels:
              component: 'services'
              name: 'ns.example.net'
              role: 'authoritative'
              scope: 'member'
              severity: 'warning'
            exp_annotations:
              summary: 'DNS server ns.example.net does not answer (authoritative)'
              description: ns.example.net does not respond at its own address. Clients whose anycast route leads to it have no DNS. Read the log of the server in the instance, and withdraw its route until it responds.
              runbook_url: '/runbooks/DnsOriginDown.md'
              dashboard_url: '/d/rackwatch-dns'
              dashboard_panel: '60459'
              verdict: ''
      # recovers
      - eval_time: 27m
        alertname: DnsOriginDown
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="DnsOriginDown", alertstate="firing"}'
        eval_time: 32m
        exp_samples:
          - labels: 'ALERTS{absent="abydos", alertname="DnsOriginDown", alertstate="firing", component="services", member="abydos", name="dns1", project="infra", role="authoritative", scope="member", severity="warning"}'
            value: 1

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
    alert_rule_test:
      # silent
      - eval_time: 9m
        alertname: DnsAnswerWrong
        exp_alerts: []
      # fires
      - eval_time: 17m
        alertname: DnsAnswerWrong
        exp_alerts:
          - exp_labels:
              component: 'services'
              zone: 'example.net'
              member: 'abydos'
              name: 'dns1'
              project: 'infra'
              role: 'authoritative'
              severity: 'warning'
            exp_annotations:
              summary: dns1 answers example.net incorrectly
              description: dns1 responds, but the response for example.net is wrong. rackwatch expects an authoritative SOA record for a zone, a record for a name, and SERVFAIL for a name with an invalid signature. An expired zone returns SERVFAIL. dig @ADDRESS example.net shows the response.
              runbook_url: '/runbooks/DnsAnswerWrong.md'
              dashboard_url: '/d/rackwatch-dns'
              dashboard_panel: '57435'
              verdict: ''
      # recovers
      - eval_time: 30m
        alertname: DnsAnswerWrong
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="DnsAnswerWrong", alertstate="firing"}'
        eval_time: 38m
        exp_samples:
          - labels: 'ALERTS{alertname="DnsAnswerWrong", alertstate="firing", component="services", zone="example.net", member="abydos", name="dns1", project="infra", role="authoritative", severity="warning"}'
            value: 1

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
    alert_rule_test:
      # silent
      - eval_time: 9m
        alertname: DnsSerialLag
        exp_alerts: []
      # fires
      - eval_time: 27m
        alertname: DnsSerialLag
        exp_alerts:
          - exp_labels:
              component: 'services'
              zone: 'example.net'
              member: 'abydos'
              name: 'dns1'
              project: 'infra'
              role: 'authoritative'
              severity: 'warning'
            exp_annotations:
              summary: 'dns1 has an old version of example.net'
              description: dns1 has returned an old version of example.net for 15 minutes, so clients get different data depending on the server. Search for the transfer in the log of the server.
              runbook_url: '/runbooks/DnsSerialLag.md'
              dashboard_url: '/d/rackwatch-dns'
              dashboard_panel: '57435'
              verdict: ''
      # recovers
      - eval_time: 40m
        alertname: DnsSerialLag
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="DnsSerialLag", alertstate="firing"}'
        eval_time: 58m
        exp_samples:
          - labels: 'ALERTS{alertname="DnsSerialLag", alertstate="firing", component="services", zone="example.net", member="abydos", name="dns1", project="infra", role="authoritative", severity="warning"}'
            value: 1

  - name: DnsOriginMismatch
    interval: 1m
    input_series:
      - series: 'dns_anycast_server_known{name="203.0.113.53"}'
        values: '1x9 0x28 1x19 0x29'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x58 1x29'
    alert_rule_test:
      # silent
      - eval_time: 9m
        alertname: DnsOriginMismatch
        exp_alerts: []
      # fires
      - eval_time: 36m
        alertname: DnsOriginMismatch
        exp_alerts:
          - exp_labels:
              component: 'services'
              name: '203.0.113.53'
              severity: 'warning'
            exp_annotations:
              summary: 'An unknown server answers at the anycast address 203.0.113.53'
              description: The server that responds at 203.0.113.53 is none of the known servers. A forgotten or foreign server announces the route. dig +nsid @203.0.113.53 shows its name, and the route tables show its location.
              runbook_url: '/runbooks/DnsOriginMismatch.md'
              dashboard_url: '/d/rackwatch-dns'
              dashboard_panel: '93072'
              verdict: ''
      # recovers
      - eval_time: 58m
        alertname: DnsOriginMismatch
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="DnsOriginMismatch", alertstate="firing"}'
        eval_time: 85m
        exp_samples:
          - labels: 'ALERTS{alertname="DnsOriginMismatch", alertstate="firing", component="services", name="203.0.113.53", severity="warning"}'
            value: 1
