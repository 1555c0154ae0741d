# Generated from src/checks by `npm run rules`.
rule_files:
  - ../rules/dns.yml
evaluation_interval: 1m
tests:
  - name: DnsTcpFailing
    interval: 1m
    input_series:
      - series: 'rackwatch_finding{check="DnsTcpFailing",part="services",member="abydos",thing="t.1",name="THING",state="degraded"}'
        values: '_x10 1x11 _x15 1x15'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x36 1x15'
    promql_expr_test:
      - expr: &DnsTcpFailing sum without (alertname, alertstate) (ALERTS{alertname="DnsTcpFailing", alertstate="firing"})
        eval_time: 9m # silent
        exp_samples: []
      - expr: *DnsTcpFailing
        eval_time: 21m # fires
        exp_samples: [{ value: 1, labels: '{check="DnsTcpFailing", member="abydos", thing="t.1", name="THING", severity="warning", component="services", absent="abydos", scope="member"}' }]
      - expr: *DnsTcpFailing
        eval_time: 34m # recovers
        exp_samples: []
      - expr: *DnsTcpFailing
        eval_time: 49m # in maintenance
        exp_samples: [{ value: 1, labels: '{check="DnsTcpFailing", member="abydos", thing="t.1", name="THING", severity="warning", component="services", absent="abydos", scope="member"}' }]

  - name: DnsRecursionFailing
    interval: 1m
    input_series:
      - series: 'rackwatch_finding{check="DnsRecursionFailing",part="services",member="abydos",thing="t.1",name="THING",state="degraded"}'
        values: '_x10 1x6 _x15 1x10'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x31 1x10'
    promql_expr_test:
      - expr: &DnsRecursionFailing sum without (alertname, alertstate) (ALERTS{alertname="DnsRecursionFailing", alertstate="firing"})
        eval_time: 9m # silent
        exp_samples: []
      - expr: *DnsRecursionFailing
        eval_time: 16m # fires
        exp_samples: [{ value: 1, labels: '{check="DnsRecursionFailing", member="abydos", thing="t.1", name="THING", severity="warning", component="services", absent="abydos", scope="member"}' }]
      - expr: *DnsRecursionFailing
        eval_time: 29m # recovers
        exp_samples: []
      - expr: *DnsRecursionFailing
        eval_time: 39m # in maintenance
        exp_samples: [{ value: 1, labels: '{check="DnsRecursionFailing", member="abydos", thing="t.1", name="THING", severity="warning", component="services", absent="abydos", scope="member"}' }]

  - name: DnsSerialWentBack
    interval: 1m
    input_series:
      - series: 'rackwatch_finding{check="DnsSerialWentBack",part="services",member="abydos",thing="t.1",name="THING",state="degraded"}'
        values: '_x10 1x16 _x15 1x20'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x41 1x20'
    promql_expr_test:
      - expr: &DnsSerialWentBack sum without (alertname, alertstate) (ALERTS{alertname="DnsSerialWentBack", alertstate="firing"})
        eval_time: 9m # silent
        exp_samples: []
      - expr: *DnsSerialWentBack
        eval_time: 26m # fires
        exp_samples: [{ value: 1, labels: '{check="DnsSerialWentBack", member="abydos", thing="t.1", name="THING", severity="warning", component="services", absent="abydos", scope="member"}' }]
      - expr: *DnsSerialWentBack
        eval_time: 39m # recovers
        exp_samples: []
      - expr: *DnsSerialWentBack
        eval_time: 59m # in maintenance
        exp_samples: [{ value: 1, labels: '{check="DnsSerialWentBack", member="abydos", thing="t.1", name="THING", severity="warning", component="services", absent="abydos", scope="member"}' }]

  - name: DnsSignatureExpiring
    interval: 1m
    input_series:
      - series: 'rackwatch_finding{check="DnsSignatureExpiring",part="services",member="abydos",thing="t.1",name="THING",state="degraded"}'
        values: '_x10 1x31 _x15 1x35'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x56 1x35'
    promql_expr_test:
      - expr: &DnsSignatureExpiring sum without (alertname, alertstate) (ALERTS{alertname="DnsSignatureExpiring", alertstate="firing"})
        eval_time: 9m # silent
        exp_samples: []
      - expr: *DnsSignatureExpiring
        eval_time: 41m # fires
        exp_samples: [{ value: 1, labels: '{check="DnsSignatureExpiring", member="abydos", thing="t.1", name="THING", severity="warning", component="services", absent="abydos", scope="member"}' }]
      - expr: *DnsSignatureExpiring
        eval_time: 54m # recovers
        exp_samples: []
      - expr: *DnsSignatureExpiring
        eval_time: 89m # in maintenance
        exp_samples: [{ value: 1, labels: '{check="DnsSignatureExpiring", member="abydos", thing="t.1", name="THING", severity="warning", component="services", absent="abydos", scope="member"}' }]

  - name: DnsDelegationBroken
    interval: 1m
    input_series:
      - series: 'rackwatch_finding{check="DnsDelegationBroken",part="services",member="abydos",thing="t.1",name="THING",state="degraded"}'
        values: '_x10 1x11 _x15 1x15'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x36 1x15'
    promql_expr_test:
      - expr: &DnsDelegationBroken sum without (alertname, alertstate) (ALERTS{alertname="DnsDelegationBroken", alertstate="firing"})
        eval_time: 9m # silent
        exp_samples: []
      - expr: *DnsDelegationBroken
        eval_time: 21m # fires
        exp_samples: [{ value: 1, labels: '{check="DnsDelegationBroken", member="abydos", thing="t.1", name="THING", severity="warning", component="services", absent="abydos", scope="member"}' }]
      - expr: *DnsDelegationBroken
        eval_time: 34m # recovers
        exp_samples: []
      - expr: *DnsDelegationBroken
        eval_time: 49m # in maintenance
        exp_samples: [{ value: 1, labels: '{check="DnsDelegationBroken", member="abydos", thing="t.1", name="THING", severity="warning", component="services", absent="abydos", scope="member"}' }]
