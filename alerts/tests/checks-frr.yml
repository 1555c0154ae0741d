# Generated from src/checks by `npm run rules`.
rule_files:
  - ../rules/frr.yml
evaluation_interval: 1m
tests:
  - name: BgpPolicyMissing
    interval: 1m
    input_series:
      - series: rackwatch_finding{check="BgpPolicyMissing",part="routing",member="abydos",thing="t.1",name="THING",state="degraded"}
        values: _x10 1x11 _x15 1x15
      - series: rackwatch_member_maintenance{member="abydos"}
        values: 0x36 1x15
    alert_rule_test:
      - eval_time: 9m
        alertname: BgpPolicyMissing
        exp_alerts: []
      - eval_time: 21m
        alertname: BgpPolicyMissing
        exp_alerts:
          - exp_labels:
              check: BgpPolicyMissing
              member: abydos
              thing: t.1
              name: THING
              severity: warning
              component: frr
              absent: abydos
              scope: member
            exp_annotations:
              summary: "THING: the session has no routing policy, so it exchanges no routes"
              description: FRR exchanges no routes with an eBGP peer without a policy (RFC 8212), although the session is established. vtysh -c 'show bgp summary' marks it with (Policy). Add a route-map for both directions.
              verdict: ""
              runbook_url: /runbooks/BgpPolicyMissing.md
              dashboard_url: /d/rackwatch-routing
              dashboard_panel: "59633"
      - eval_time: 34m
        alertname: BgpPolicyMissing
        exp_alerts: []
    promql_expr_test:
      - expr: ALERTS{alertname="BgpPolicyMissing", alertstate="firing"}
        eval_time: 49m
        exp_samples:
          - labels: ALERTS{alertname="BgpPolicyMissing", alertstate="firing", check="BgpPolicyMissing", member="abydos", thing="t.1", name="THING", severity="warning", component="frr", absent="abydos", scope="member"}
            value: 1
