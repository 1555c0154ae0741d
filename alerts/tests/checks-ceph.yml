# Generated from src/checks by `npm run rules`.
rule_files:
  - ../rules/ceph.yml
evaluation_interval: 1m
tests:
  - name: CephManagersConflict
    interval: 1m
    input_series:
      - series: rackwatch_finding{check="CephManagersConflict",part="storage",member="abydos",thing="t.1",name="THING",state="degraded"}
        values: _x10 1x11 _x15 1x15
      - series: rackwatch_member_maintenance{member="abydos"}
        values: 0x36 1x15
    alert_rule_test:
      - eval_time: 9m
        alertname: CephManagersConflict
        exp_alerts: []
      - eval_time: 21m
        alertname: CephManagersConflict
        exp_alerts:
          - exp_labels:
              check: CephManagersConflict
              member: abydos
              thing: t.1
              name: THING
              severity: warning
              component: ceph
              absent: abydos
              scope: member
            exp_annotations:
              summary: "THING: managers and monitors report different states"
              description: Several managers claim to be active, the monitors report another active manager than the one that responds, or rackwatch cannot reach the monitors. Compare ceph mgr stat with the status page.
              verdict: ""
              runbook_url: /runbooks/CephManagersConflict.md
              dashboard_url: /d/rackwatch-storage
              dashboard_panel: "59633"
      - eval_time: 34m
        alertname: CephManagersConflict
        exp_alerts: []
    promql_expr_test:
      - expr: ALERTS{alertname="CephManagersConflict", alertstate="firing"}
        eval_time: 49m
        exp_samples:
          - labels: ALERTS{alertname="CephManagersConflict", alertstate="firing", check="CephManagersConflict", member="abydos", thing="t.1", name="THING", severity="warning", component="ceph", absent="abydos", scope="member"}
            value: 1
