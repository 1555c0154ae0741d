# Generated from src/checks by `npm run rules`.
rule_files:
  - ../rules/nsd.yml
evaluation_interval: 1m
tests:
  - name: NsdCatalogInvalid
    interval: 1m
    input_series:
      - series: rackwatch_finding{check="NsdCatalogInvalid",part="services",member="abydos",thing="t.1",name="THING",state="degraded"}
        values: _x10 1x11 _x15 1x15
      - series: rackwatch_member_maintenance{member="abydos"}
        values: 0x36 1x15
    alert_rule_test:
      - eval_time: 9m
        alertname: NsdCatalogInvalid
        exp_alerts: []
      - eval_time: 21m
        alertname: NsdCatalogInvalid
        exp_alerts:
          - exp_labels:
              check: NsdCatalogInvalid
              member: abydos
              thing: t.1
              name: THING
              severity: warning
              component: services
              absent: abydos
              scope: member
            exp_annotations:
              summary: "NSD rejects a catalog zone: THING"
              description: The server neither adds new zones nor removes old ones until the catalog is valid. It still answers the zones that it has. nsd-control zonestatus shows the reason.
              verdict: ""
              runbook_url: /runbooks/NsdCatalogInvalid.md
              dashboard_url: /d/rackwatch-dns
              dashboard_panel: "59633"
      - eval_time: 34m
        alertname: NsdCatalogInvalid
        exp_alerts: []
    promql_expr_test:
      - expr: ALERTS{alertname="NsdCatalogInvalid", alertstate="firing"}
        eval_time: 49m
        exp_samples:
          - labels: ALERTS{alertname="NsdCatalogInvalid", alertstate="firing", check="NsdCatalogInvalid", member="abydos", thing="t.1", name="THING", severity="warning", component="services", absent="abydos", scope="member"}
            value: 1
