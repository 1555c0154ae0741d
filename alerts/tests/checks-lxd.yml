# Generated from src/checks by `npm run rules`.
rule_files:
  - ../rules/lxd.yml
evaluation_interval: 1m
tests:
  - name: InstanceWithoutDestination
    interval: 1m
    input_series:
      - series: rackwatch_finding{check="InstanceWithoutDestination",part="instances",member="abydos",thing="t.1",name="THING",state="degraded"}
        values: _x10 1x61 _x15 1x65
      - series: rackwatch_member_maintenance{member="abydos"}
        values: 0x86 1x65
    alert_rule_test:
      - eval_time: 9m
        alertname: InstanceWithoutDestination
        exp_alerts: []
      - eval_time: 71m
        alertname: InstanceWithoutDestination
        exp_alerts:
          - exp_labels:
              check: InstanceWithoutDestination
              member: abydos
              thing: t.1
              name: THING
              severity: info
              component: instances
              absent: abydos
              scope: member
            exp_annotations:
              summary: THING can only run on abydos
              description: If abydos fails or is evacuated, THING stays down, even if other members have enough memory. Compare its architecture, cluster group and project with lxc (or incus) cluster list.
              verdict: ""
              runbook_url: /runbooks/InstanceWithoutDestination.md
              dashboard_url: /d/rackwatch-instances
              dashboard_panel: "59633"
      - eval_time: 84m
        alertname: InstanceWithoutDestination
        exp_alerts: []
    promql_expr_test:
      - expr: ALERTS{alertname="InstanceWithoutDestination", alertstate="firing"}
        eval_time: 149m
        exp_samples:
          - labels: ALERTS{alertname="InstanceWithoutDestination", alertstate="firing", check="InstanceWithoutDestination", member="abydos", thing="t.1", name="THING", severity="info", component="instances", absent="abydos", scope="member"}
            value: 1
