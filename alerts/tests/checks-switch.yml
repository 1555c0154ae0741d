# Generated from src/checks by `npm run rules`.
rule_files:
  - ../rules/switch.yml
evaluation_interval: 1m
tests:
  - name: SwitchLightOutOfRange
    interval: 1m
    input_series:
      - series: rackwatch_finding{check="SwitchLightOutOfRange",part="network",member="abydos",thing="t.1",name="THING",state="degraded"}
        values: _x10 1x16 _x15 1x20
      - series: rackwatch_member_maintenance{member="abydos"}
        values: 0x41 1x20
    alert_rule_test:
      - eval_time: 9m
        alertname: SwitchLightOutOfRange
        exp_alerts: []
      - eval_time: 26m
        alertname: SwitchLightOutOfRange
        exp_alerts:
          - exp_labels:
              check: SwitchLightOutOfRange
              member: abydos
              thing: t.1
              name: THING
              severity: warning
              component: switch
              absent: abydos
              scope: member
            exp_annotations:
              summary: The received light of THING is outside of the limits of its transceiver
              description: The link still works. With less light, frames are damaged, and finally the link fails. Clean both connectors, then replace the patch cable, then the transceiver at the other end.
              verdict: ""
              runbook_url: /runbooks/SwitchLightOutOfRange.md
              dashboard_url: /d/rackwatch-switch
              dashboard_panel: "59633"
      - eval_time: 39m
        alertname: SwitchLightOutOfRange
        exp_alerts: []
    promql_expr_test:
      - expr: ALERTS{alertname="SwitchLightOutOfRange", alertstate="firing"}
        eval_time: 59m
        exp_samples:
          - labels: ALERTS{alertname="SwitchLightOutOfRange", alertstate="firing", check="SwitchLightOutOfRange", member="abydos", thing="t.1", name="THING", severity="warning", component="switch", absent="abydos", scope="member"}
            value: 1
  - name: SwitchTransceiverFailing
    interval: 1m
    input_series:
      - series: rackwatch_finding{check="SwitchTransceiverFailing",part="network",member="abydos",thing="t.1",name="THING",state="degraded"}
        values: _x10 1x16 _x15 1x20
      - series: rackwatch_member_maintenance{member="abydos"}
        values: 0x41 1x20
    alert_rule_test:
      - eval_time: 9m
        alertname: SwitchTransceiverFailing
        exp_alerts: []
      - eval_time: 26m
        alertname: SwitchTransceiverFailing
        exp_alerts:
          - exp_labels:
              check: SwitchTransceiverFailing
              member: abydos
              thing: t.1
              name: THING
              severity: warning
              component: switch
              absent: abydos
              scope: member
            exp_annotations:
              summary: The transceiver in THING works outside of its limits
              description: Its temperature or the light that it transmits is outside of the limits of the module. The link will fail. Prepare a spare transceiver, and check the temperature of the switch.
              verdict: ""
              runbook_url: /runbooks/SwitchTransceiverFailing.md
              dashboard_url: /d/rackwatch-switch
              dashboard_panel: "59633"
      - eval_time: 39m
        alertname: SwitchTransceiverFailing
        exp_alerts: []
    promql_expr_test:
      - expr: ALERTS{alertname="SwitchTransceiverFailing", alertstate="firing"}
        eval_time: 59m
        exp_samples:
          - labels: ALERTS{alertname="SwitchTransceiverFailing", alertstate="firing", check="SwitchTransceiverFailing", member="abydos", thing="t.1", name="THING", severity="warning", component="switch", absent="abydos", scope="member"}
            value: 1
