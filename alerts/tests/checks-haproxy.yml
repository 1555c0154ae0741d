# Generated from src/checks by `npm run rules`.
rule_files:
  - ../rules/haproxy.yml
evaluation_interval: 1m
tests:
  - name: HaproxyFrontendStopped
    interval: 1m
    input_series:
      - series: rackwatch_finding{check="HaproxyFrontendStopped",part="services",member="abydos",thing="t.1",name="THING",state="degraded"}
        values: _x10 1x11 _x15 1x15
      - series: rackwatch_member_maintenance{member="abydos"}
        values: 0x36 1x15
    alert_rule_test:
      - eval_time: 9m
        alertname: HaproxyFrontendStopped
        exp_alerts: []
      - eval_time: 21m
        alertname: HaproxyFrontendStopped
        exp_alerts:
          - exp_labels:
              check: HaproxyFrontendStopped
              member: abydos
              thing: t.1
              name: THING
              severity: warning
              component: services
              absent: abydos
              scope: member
            exp_annotations:
              summary: "A frontend is stopped: THING"
              description: HAProxy rejects all clients of this frontend, although its servers may work. It was disabled at the socket of HAProxy. If it is paused, the command enable frontend NAME enables it again. If it is stopped, reload HAProxy.
              verdict: ""
              runbook_url: /runbooks/HaproxyFrontendStopped.md
              dashboard_url: /d/rackwatch-haproxy
              dashboard_panel: "59633"
      - eval_time: 34m
        alertname: HaproxyFrontendStopped
        exp_alerts: []
    promql_expr_test:
      - expr: ALERTS{alertname="HaproxyFrontendStopped", alertstate="firing"}
        eval_time: 49m
        exp_samples:
          - labels: ALERTS{alertname="HaproxyFrontendStopped", alertstate="firing", check="HaproxyFrontendStopped", member="abydos", thing="t.1", name="THING", severity="warning", component="services", absent="abydos", scope="member"}
            value: 1
  - name: HaproxyOldWorkers
    interval: 1m
    input_series:
      - series: rackwatch_finding{check="HaproxyOldWorkers",part="services",member="abydos",thing="t.1",name="THING",state="degraded"}
        values: _x10 1x61 _x15 1x65
      - series: rackwatch_member_maintenance{member="abydos"}
        values: 0x86 1x65
    alert_rule_test:
      - eval_time: 9m
        alertname: HaproxyOldWorkers
        exp_alerts: []
      - eval_time: 71m
        alertname: HaproxyOldWorkers
        exp_alerts:
          - exp_labels:
              check: HaproxyOldWorkers
              member: abydos
              thing: t.1
              name: THING
              severity: info
              component: services
              absent: abydos
              scope: member
            exp_annotations:
              summary: "HAProxy has many old workers: THING"
              description: Each reload leaves a worker that serves its old connections with the old configuration, and keeps its memory. Set hard-stop-after in the section global, or reload less often.
              verdict: ""
              runbook_url: /runbooks/HaproxyOldWorkers.md
              dashboard_url: /d/rackwatch-haproxy
              dashboard_panel: "59633"
      - eval_time: 84m
        alertname: HaproxyOldWorkers
        exp_alerts: []
    promql_expr_test:
      - expr: ALERTS{alertname="HaproxyOldWorkers", alertstate="firing"}
        eval_time: 149m
        exp_samples:
          - labels: ALERTS{alertname="HaproxyOldWorkers", alertstate="firing", check="HaproxyOldWorkers", member="abydos", thing="t.1", name="THING", severity="info", component="services", absent="abydos", scope="member"}
            value: 1
  - name: HaproxyAgentSilent
    interval: 1m
    input_series:
      - series: rackwatch_finding{check="HaproxyAgentSilent",part="services",member="abydos",thing="t.1",name="THING",state="degraded"}
        values: _x10 1x11 _x15 1x15
      - series: rackwatch_member_maintenance{member="abydos"}
        values: 0x36 1x15
    alert_rule_test:
      - eval_time: 9m
        alertname: HaproxyAgentSilent
        exp_alerts: []
      - eval_time: 21m
        alertname: HaproxyAgentSilent
        exp_alerts:
          - exp_labels:
              check: HaproxyAgentSilent
              member: abydos
              thing: t.1
              name: THING
              severity: warning
              component: services
              absent: abydos
              scope: member
            exp_annotations:
              summary: "HAProxy cannot reach agents of its servers: THING"
              description: HAProxy keeps the last weight and state that the agent has returned. A drained server stays drained, and an overloaded one gets as many requests as before. Check the agent on the server.
              verdict: ""
              runbook_url: /runbooks/HaproxyAgentSilent.md
              dashboard_url: /d/rackwatch-haproxy
              dashboard_panel: "59633"
      - eval_time: 34m
        alertname: HaproxyAgentSilent
        exp_alerts: []
    promql_expr_test:
      - expr: ALERTS{alertname="HaproxyAgentSilent", alertstate="firing"}
        eval_time: 49m
        exp_samples:
          - labels: ALERTS{alertname="HaproxyAgentSilent", alertstate="firing", check="HaproxyAgentSilent", member="abydos", thing="t.1", name="THING", severity="warning", component="services", absent="abydos", scope="member"}
            value: 1
