# Generated from src/checks by `npm run rules`.
rule_files:
  - ../rules/ovn.yml
evaluation_interval: 1m
tests:
  - name: OvnNextHopDown
    interval: 1m
    input_series:
      - series: rackwatch_finding{check="OvnNextHopDown",part="network",member="abydos",thing="t.1",name="THING",state="degraded"}
        values: _x10 1x6 _x15 1x10
      - series: rackwatch_member_maintenance{member="abydos"}
        values: 0x31 1x10
    alert_rule_test:
      - eval_time: 9m
        alertname: OvnNextHopDown
        exp_alerts: []
      - eval_time: 16m
        alertname: OvnNextHopDown
        exp_alerts:
          - exp_labels:
              check: OvnNextHopDown
              member: abydos
              thing: t.1
              name: THING
              severity: warning
              component: ovn
              absent: abydos
              scope: member
            exp_annotations:
              summary: "A logical router cannot reach its next hop: THING"
              description: BFD between the router port and the next hop is down, and OVN does not use the routes over it. Without another next hop, the network has no external access. Check the next hop and its BFD session.
              verdict: ""
              runbook_url: /runbooks/OvnNextHopDown.md
              dashboard_url: /d/rackwatch-network
              dashboard_panel: "59633"
      - eval_time: 29m
        alertname: OvnNextHopDown
        exp_alerts: []
    promql_expr_test:
      - expr: ALERTS{alertname="OvnNextHopDown", alertstate="firing"}
        eval_time: 39m
        exp_samples:
          - labels: ALERTS{alertname="OvnNextHopDown", alertstate="firing", check="OvnNextHopDown", member="abydos", thing="t.1", name="THING", severity="warning", component="ovn", absent="abydos", scope="member"}
            value: 1
  - name: OvnUplinkDown
    interval: 1m
    input_series:
      - series: rackwatch_finding{check="OvnUplinkDown",part="network",member="abydos",thing="t.1",name="THING",state="degraded"}
        values: _x10 1x3 _x15 1x7
      - series: rackwatch_member_maintenance{member="abydos"}
        values: 0x28 1x7
    alert_rule_test:
      - eval_time: 9m
        alertname: OvnUplinkDown
        exp_alerts: []
      - eval_time: 13m
        alertname: OvnUplinkDown
        exp_alerts:
          - exp_labels:
              check: OvnUplinkDown
              member: abydos
              thing: t.1
              name: THING
              severity: critical
              component: ovn
              absent: abydos
              scope: member
            exp_annotations:
              summary: THING has no external access through abydos
              description: Its gateway is on abydos, and no port of the uplink bridge there has a link. OVN does not detect this, and does not move the gateway. Connect the cable, or evacuate abydos.
              verdict: ""
              runbook_url: /runbooks/OvnUplinkDown.md
              dashboard_url: /d/rackwatch-network
              dashboard_panel: "59633"
      - eval_time: 26m
        alertname: OvnUplinkDown
        exp_alerts: []
    promql_expr_test:
      - expr: ALERTS{alertname="OvnUplinkDown", alertstate="firing"}
        eval_time: 33m
        exp_samples:
          - labels: ALERTS{alertname="OvnUplinkDown", alertstate="firing", check="OvnUplinkDown", member="abydos", thing="t.1", name="THING", severity="critical", component="ovn", absent="abydos", scope="member"}
            value: 1
  - name: OvnDatabaseMemberDead
    interval: 1m
    input_series:
      - series: rackwatch_finding{check="OvnDatabaseMemberDead",part="network",member="abydos",thing="t.1",name="THING",state="degraded"}
        values: _x10 1x6 _x15 1x10
      - series: rackwatch_member_maintenance{member="abydos"}
        values: 0x31 1x10
    alert_rule_test:
      - eval_time: 9m
        alertname: OvnDatabaseMemberDead
        exp_alerts: []
      - eval_time: 16m
        alertname: OvnDatabaseMemberDead
        exp_alerts:
          - exp_labels:
              check: OvnDatabaseMemberDead
              member: abydos
              thing: t.1
              name: THING
              severity: warning
              component: ovn
              absent: abydos
              scope: member
            exp_annotations:
              summary: "A dead server counts in the majority of an OVN database: THING"
              description: The RAFT cluster lists this server, but has no contact with it. The database tolerates fewer failures than the number of its running servers suggests, so a reboot can end the quorum. Start the server, or remove it with ovs-appctl cluster/kick.
              verdict: ""
              runbook_url: /runbooks/OvnDatabaseMemberDead.md
              dashboard_url: /d/rackwatch-network
              dashboard_panel: "59633"
      - eval_time: 29m
        alertname: OvnDatabaseMemberDead
        exp_alerts: []
    promql_expr_test:
      - expr: ALERTS{alertname="OvnDatabaseMemberDead", alertstate="firing"}
        eval_time: 39m
        exp_samples:
          - labels: ALERTS{alertname="OvnDatabaseMemberDead", alertstate="firing", check="OvnDatabaseMemberDead", member="abydos", thing="t.1", name="THING", severity="warning", component="ovn", absent="abydos", scope="member"}
            value: 1
  - name: OvnNorthdCutOff
    interval: 1m
    input_series:
      - series: rackwatch_finding{check="OvnNorthdCutOff",part="network",member="abydos",thing="t.1",name="THING",state="degraded"}
        values: _x10 1x6 _x15 1x10
      - series: rackwatch_member_maintenance{member="abydos"}
        values: 0x31 1x10
    alert_rule_test:
      - eval_time: 9m
        alertname: OvnNorthdCutOff
        exp_alerts: []
      - eval_time: 16m
        alertname: OvnNorthdCutOff
        exp_alerts:
          - exp_labels:
              check: OvnNorthdCutOff
              member: abydos
              thing: t.1
              name: THING
              severity: warning
              component: ovn
              absent: abydos
              scope: member
            exp_annotations:
              summary: ovn-northd on the host of rackwatch cannot process changes
              description: It has no connection to at least one database, is paused, hangs, or is not running. It cannot take over if the active ovn-northd fails, and if it is the active one, no change of a network has an effect. ovn-appctl -t ovn-northd status shows whether it is paused.
              verdict: ""
              runbook_url: /runbooks/OvnNorthdCutOff.md
              dashboard_url: /d/rackwatch-network
              dashboard_panel: "59633"
      - eval_time: 29m
        alertname: OvnNorthdCutOff
        exp_alerts: []
    promql_expr_test:
      - expr: ALERTS{alertname="OvnNorthdCutOff", alertstate="firing"}
        eval_time: 39m
        exp_samples:
          - labels: ALERTS{alertname="OvnNorthdCutOff", alertstate="firing", check="OvnNorthdCutOff", member="abydos", thing="t.1", name="THING", severity="warning", component="ovn", absent="abydos", scope="member"}
            value: 1
  - name: OvnChassisStale
    interval: 1m
    input_series:
      - series: rackwatch_finding{check="OvnChassisStale",part="network",member="abydos",thing="t.1",name="THING",state="degraded"}
        values: _x10 1x61 _x15 1x65
      - series: rackwatch_member_maintenance{member="abydos"}
        values: 0x86 1x65
    alert_rule_test:
      - eval_time: 9m
        alertname: OvnChassisStale
        exp_alerts: []
      - eval_time: 71m
        alertname: OvnChassisStale
        exp_alerts:
          - exp_labels:
              check: OvnChassisStale
              member: abydos
              thing: t.1
              name: THING
              severity: info
              component: ovn
              absent: abydos
              scope: member
            exp_annotations:
              summary: The chassis THING is a leftover
              description: Its host has registered another chassis. Other members keep a tunnel to the old one, and OVN may choose it for a gateway. ovn-sbctl chassis-del removes it.
              verdict: ""
              runbook_url: /runbooks/OvnChassisStale.md
              dashboard_url: /d/rackwatch-network
              dashboard_panel: "59633"
      - eval_time: 84m
        alertname: OvnChassisStale
        exp_alerts: []
    promql_expr_test:
      - expr: ALERTS{alertname="OvnChassisStale", alertstate="firing"}
        eval_time: 149m
        exp_samples:
          - labels: ALERTS{alertname="OvnChassisStale", alertstate="firing", check="OvnChassisStale", member="abydos", thing="t.1", name="THING", severity="info", component="ovn", absent="abydos", scope="member"}
            value: 1
  - name: OvnSystemIdShared
    interval: 1m
    input_series:
      - series: rackwatch_finding{check="OvnSystemIdShared",part="network",member="abydos",thing="t.1",name="THING",state="degraded"}
        values: _x10 1x3 _x15 1x7
      - series: rackwatch_member_maintenance{member="abydos"}
        values: 0x28 1x7
    alert_rule_test:
      - eval_time: 9m
        alertname: OvnSystemIdShared
        exp_alerts: []
      - eval_time: 13m
        alertname: OvnSystemIdShared
        exp_alerts:
          - exp_labels:
              check: OvnSystemIdShared
              member: abydos
              thing: t.1
              name: THING
              severity: warning
              component: ovn
              absent: abydos
              scope: member
            exp_annotations:
              summary: THING have the same system-id in Open vSwitch
              description: They overwrite the same chassis in the southbound database many times a second. Instances and gateways on them lose their network, and ovn-controller uses a whole CPU. Give one of them a new system-id.
              verdict: ""
              runbook_url: /runbooks/OvnSystemIdShared.md
              dashboard_url: /d/rackwatch-network
              dashboard_panel: "59633"
      - eval_time: 26m
        alertname: OvnSystemIdShared
        exp_alerts: []
    promql_expr_test:
      - expr: ALERTS{alertname="OvnSystemIdShared", alertstate="firing"}
        eval_time: 33m
        exp_samples:
          - labels: ALERTS{alertname="OvnSystemIdShared", alertstate="firing", check="OvnSystemIdShared", member="abydos", thing="t.1", name="THING", severity="warning", component="ovn", absent="abydos", scope="member"}
            value: 1
  - name: OvnControllerCutOff
    interval: 1m
    input_series:
      - series: rackwatch_finding{check="OvnControllerCutOff",part="network",member="abydos",thing="t.1",name="THING",state="degraded"}
        values: _x10 1x6 _x15 1x10
      - series: rackwatch_member_maintenance{member="abydos"}
        values: 0x31 1x10
    alert_rule_test:
      - eval_time: 9m
        alertname: OvnControllerCutOff
        exp_alerts: []
      - eval_time: 16m
        alertname: OvnControllerCutOff
        exp_alerts:
          - exp_labels:
              check: OvnControllerCutOff
              member: abydos
              thing: t.1
              name: THING
              severity: warning
              component: ovn
              absent: abydos
              scope: member
            exp_annotations:
              summary: ovn-controller on abydos does not receive changes
              description: It has no connection to the southbound database, hangs, is not running, or waits for the version of ovn-northd. Traffic on abydos is not affected yet. Instances that start or move there have no network, and gateways do not move to it. journalctl -u ovn-controller on abydos has the reason.
              verdict: ""
              runbook_url: /runbooks/OvnControllerCutOff.md
              dashboard_url: /d/rackwatch-network
              dashboard_panel: "59633"
      - eval_time: 29m
        alertname: OvnControllerCutOff
        exp_alerts: []
    promql_expr_test:
      - expr: ALERTS{alertname="OvnControllerCutOff", alertstate="firing"}
        eval_time: 39m
        exp_samples:
          - labels: ALERTS{alertname="OvnControllerCutOff", alertstate="firing", check="OvnControllerCutOff", member="abydos", thing="t.1", name="THING", severity="warning", component="ovn", absent="abydos", scope="member"}
            value: 1
  - name: OvnVswitchPortFailed
    interval: 1m
    input_series:
      - series: rackwatch_finding{check="OvnVswitchPortFailed",part="network",member="abydos",thing="t.1",name="THING",state="degraded"}
        values: _x10 1x6 _x15 1x10
      - series: rackwatch_member_maintenance{member="abydos"}
        values: 0x31 1x10
    alert_rule_test:
      - eval_time: 9m
        alertname: OvnVswitchPortFailed
        exp_alerts: []
      - eval_time: 16m
        alertname: OvnVswitchPortFailed
        exp_alerts:
          - exp_labels:
              check: OvnVswitchPortFailed
              member: abydos
              thing: t.1
              name: THING
              severity: warning
              component: ovn
              absent: abydos
              scope: member
            exp_annotations:
              summary: Open vSwitch cannot open the port THING
              description: "OVN does not detect this: a gateway on abydos stays there, and its networks have no external access if this is the uplink. ovs-vsctl show on abydos has the error."
              verdict: ""
              runbook_url: /runbooks/OvnVswitchPortFailed.md
              dashboard_url: /d/rackwatch-network
              dashboard_panel: "59633"
      - eval_time: 29m
        alertname: OvnVswitchPortFailed
        exp_alerts: []
    promql_expr_test:
      - expr: ALERTS{alertname="OvnVswitchPortFailed", alertstate="firing"}
        eval_time: 39m
        exp_samples:
          - labels: ALERTS{alertname="OvnVswitchPortFailed", alertstate="firing", check="OvnVswitchPortFailed", member="abydos", thing="t.1", name="THING", severity="warning", component="ovn", absent="abydos", scope="member"}
            value: 1
