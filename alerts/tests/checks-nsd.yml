# Generated from src/checks by `npm run rules`.
rule_files:
  - ../rules/nsd.yml
evaluation_interval: 1m
tests:
  - name: NsdCatalogInvalid
    interval: 1m
    input_series:
      - series: 'rackwatch_finding{check="NsdCatalogInvalid",part="services",member="abydos",thing="t.1",name="THING",state="degraded"}'
        values: '_x10 1x11 _x15 1x15'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x36 1x15'
    promql_expr_test:
      - expr: &NsdCatalogInvalid sum without (alertname, alertstate) (ALERTS{alertname="NsdCatalogInvalid", alertstate="firing"})
        eval_time: 9m # silent
        exp_samples: []
      - expr: *NsdCatalogInvalid
        eval_time: 21m # fires
        exp_samples: [{ value: 1, labels: '{check="NsdCatalogInvalid", member="abydos", thing="t.1", name="THING", severity="warning", component="services", absent="abydos", scope="member"}' }]
      - expr: *NsdCatalogInvalid
        eval_time: 34m # recovers
        exp_samples: []
      - expr: *NsdCatalogInvalid
        eval_time: 49m # in maintenance
        exp_samples: [{ value: 1, labels: '{check="NsdCatalogInvalid", member="abydos", thing="t.1", name="THING", severity="warning", component="services", absent="abydos", scope="member"}' }]
