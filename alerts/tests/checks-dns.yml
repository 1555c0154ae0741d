# Generated from src/checks by `npm run rules`.
rule_files:
  - ../rules/dns.yml
evaluation_interval: 1m
tests:
  - name: DnsTcpFailing
    interval: 1m
    input_series:
      - series: rackwatch_finding{check="DnsTcpFailing",part="services",member="abydos",thing="t.1",name="THING",state="degraded"}
        values: _x10 1x11 _x15 1x15
      - series: rackwatch_member_maintenance{member="abydos"}
        values: 0x36 1x15
    alert_rule_test:
      - eval_time: 9m
        alertname: DnsTcpFailing
        exp_alerts: []
      - eval_time: 21m
        alertname: DnsTcpFailing
        exp_alerts:
          - exp_labels:
              check: DnsTcpFailing
              member: abydos
              thing: t.1
              name: THING
              severity: warning
              component: services
              absent: abydos
              scope: member
            exp_annotations:
              summary: THING does not answer DNS by TCP
              description: Small responses arrive by UDP, but large ones and zone transfers fail. A firewall blocks TCP port 53, or the server does not listen there.
              verdict: ""
              runbook_url: /runbooks/DnsTcpFailing.md
              dashboard_url: /d/rackwatch-dns
              dashboard_panel: "59633"
      - eval_time: 34m
        alertname: DnsTcpFailing
        exp_alerts: []
    promql_expr_test:
      - expr: ALERTS{alertname="DnsTcpFailing", alertstate="firing"}
        eval_time: 49m
        exp_samples:
          - labels: ALERTS{alertname="DnsTcpFailing", alertstate="firing", check="DnsTcpFailing", member="abydos", thing="t.1", name="THING", severity="warning", component="services", absent="abydos", scope="member"}
            value: 1
  - name: DnsRecursionFailing
    interval: 1m
    input_series:
      - series: rackwatch_finding{check="DnsRecursionFailing",part="services",member="abydos",thing="t.1",name="THING",state="degraded"}
        values: _x10 1x6 _x15 1x10
      - series: rackwatch_member_maintenance{member="abydos"}
        values: 0x31 1x10
    alert_rule_test:
      - eval_time: 9m
        alertname: DnsRecursionFailing
        exp_alerts: []
      - eval_time: 16m
        alertname: DnsRecursionFailing
        exp_alerts:
          - exp_labels:
              check: DnsRecursionFailing
              member: abydos
              thing: t.1
              name: THING
              severity: warning
              component: services
              absent: abydos
              scope: member
            exp_annotations:
              summary: THING resolves only names from its cache
              description: The resolver only answers names from its cache, perhaps with expired data, because it cannot reach other servers. Check its external connection.
              verdict: ""
              runbook_url: /runbooks/DnsRecursionFailing.md
              dashboard_url: /d/rackwatch-dns
              dashboard_panel: "59633"
      - eval_time: 29m
        alertname: DnsRecursionFailing
        exp_alerts: []
    promql_expr_test:
      - expr: ALERTS{alertname="DnsRecursionFailing", alertstate="firing"}
        eval_time: 39m
        exp_samples:
          - labels: ALERTS{alertname="DnsRecursionFailing", alertstate="firing", check="DnsRecursionFailing", member="abydos", thing="t.1", name="THING", severity="warning", component="services", absent="abydos", scope="member"}
            value: 1
  - name: DnsSerialWentBack
    interval: 1m
    input_series:
      - series: rackwatch_finding{check="DnsSerialWentBack",part="services",member="abydos",thing="t.1",name="THING",state="degraded"}
        values: _x10 1x16 _x15 1x20
      - series: rackwatch_member_maintenance{member="abydos"}
        values: 0x41 1x20
    alert_rule_test:
      - eval_time: 9m
        alertname: DnsSerialWentBack
        exp_alerts: []
      - eval_time: 26m
        alertname: DnsSerialWentBack
        exp_alerts:
          - exp_labels:
              check: DnsSerialWentBack
              member: abydos
              thing: t.1
              name: THING
              severity: warning
              component: services
              absent: abydos
              scope: member
            exp_annotations:
              summary: "A zone has a lower serial than before: THING"
              description: Other servers keep the version with the higher serial, and never fetch this one. Clients get old data from them. Set a serial that is higher than that of every server.
              verdict: ""
              runbook_url: /runbooks/DnsSerialWentBack.md
              dashboard_url: /d/rackwatch-dns
              dashboard_panel: "59633"
      - eval_time: 39m
        alertname: DnsSerialWentBack
        exp_alerts: []
    promql_expr_test:
      - expr: ALERTS{alertname="DnsSerialWentBack", alertstate="firing"}
        eval_time: 59m
        exp_samples:
          - labels: ALERTS{alertname="DnsSerialWentBack", alertstate="firing", check="DnsSerialWentBack", member="abydos", thing="t.1", name="THING", severity="warning", component="services", absent="abydos", scope="member"}
            value: 1
  - name: DnsSignatureExpiring
    interval: 1m
    input_series:
      - series: rackwatch_finding{check="DnsSignatureExpiring",part="services",member="abydos",thing="t.1",name="THING",state="degraded"}
        values: _x10 1x31 _x15 1x35
      - series: rackwatch_member_maintenance{member="abydos"}
        values: 0x56 1x35
    alert_rule_test:
      - eval_time: 9m
        alertname: DnsSignatureExpiring
        exp_alerts: []
      - eval_time: 41m
        alertname: DnsSignatureExpiring
        exp_alerts:
          - exp_labels:
              check: DnsSignatureExpiring
              member: abydos
              thing: t.1
              name: THING
              severity: warning
              component: services
              absent: abydos
              scope: member
            exp_annotations:
              summary: The DNSSEC signatures of THING expire soon, or have expired
              description: After the expiry, validating resolvers answer all names of the zone with SERVFAIL. The signer has stopped, or a server does not fetch the new version. Sign the zone again.
              verdict: ""
              runbook_url: /runbooks/DnsSignatureExpiring.md
              dashboard_url: /d/rackwatch-dns
              dashboard_panel: "59633"
      - eval_time: 54m
        alertname: DnsSignatureExpiring
        exp_alerts: []
    promql_expr_test:
      - expr: ALERTS{alertname="DnsSignatureExpiring", alertstate="firing"}
        eval_time: 89m
        exp_samples:
          - labels: ALERTS{alertname="DnsSignatureExpiring", alertstate="firing", check="DnsSignatureExpiring", member="abydos", thing="t.1", name="THING", severity="warning", component="services", absent="abydos", scope="member"}
            value: 1
  - name: DnsDelegationBroken
    interval: 1m
    input_series:
      - series: rackwatch_finding{check="DnsDelegationBroken",part="services",member="abydos",thing="t.1",name="THING",state="degraded"}
        values: _x10 1x11 _x15 1x15
      - series: rackwatch_member_maintenance{member="abydos"}
        values: 0x36 1x15
    alert_rule_test:
      - eval_time: 9m
        alertname: DnsDelegationBroken
        exp_alerts: []
      - eval_time: 21m
        alertname: DnsDelegationBroken
        exp_alerts:
          - exp_labels:
              check: DnsDelegationBroken
              member: abydos
              thing: t.1
              name: THING
              severity: warning
              component: services
              absent: abydos
              scope: member
            exp_annotations:
              summary: The DS records of THING match none of its keys
              description: Validating resolvers answer all names of the zone with SERVFAIL. The zone has new keys, and its parent still has the DS records of the old ones. Replace them at the registrar, or restore the old key.
              verdict: ""
              runbook_url: /runbooks/DnsDelegationBroken.md
              dashboard_url: /d/rackwatch-dns
              dashboard_panel: "59633"
      - eval_time: 34m
        alertname: DnsDelegationBroken
        exp_alerts: []
    promql_expr_test:
      - expr: ALERTS{alertname="DnsDelegationBroken", alertstate="firing"}
        eval_time: 49m
        exp_samples:
          - labels: ALERTS{alertname="DnsDelegationBroken", alertstate="firing", check="DnsDelegationBroken", member="abydos", thing="t.1", name="THING", severity="warning", component="services", absent="abydos", scope="member"}
            value: 1
