# Generated from src/checks by `npm run rules`.
rule_files:
  - ../rules/ovn.yml
evaluation_interval: 1m
tests:
  - name: OvnNextHopDown
    interval: 1m
    input_series:
      - series: 'rackwatch_finding{check="OvnNextHopDown",part="network",member="abydos",thing="t.1",name="THING",state="degraded"}'
        values: '_x10 1x6 _x15 1x10'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x31 1x10'
    promql_expr_test:
      - expr: &OvnNextHopDown sum without (alertname, alertstate) (ALERTS{alertname="OvnNextHopDown", alertstate="firing"})
        eval_time: 9m # silent
        exp_samples: []
      - expr: *OvnNextHopDown
        eval_time: 16m # fires
        exp_samples: [{ value: 1, labels: '{check="OvnNextHopDown", member="abydos", thing="t.1", name="THING", severity="warning", component="ovn", absent="abydos", scope="member"}' }]
      - expr: *OvnNextHopDown
        eval_time: 29m # recovers
        exp_samples: []
      - expr: *OvnNextHopDown
        eval_time: 39m # in maintenance
        exp_samples: [{ value: 1, labels: '{check="OvnNextHopDown", member="abydos", thing="t.1", name="THING", severity="warning", component="ovn", absent="abydos", scope="member"}' }]

  - name: OvnUplinkDown
    interval: 1m
    input_series:
      - series: 'rackwatch_finding{check="OvnUplinkDown",part="network",member="abydos",thing="t.1",name="THING",state="degraded"}'
        values: '_x10 1x3 _x15 1x7'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x28 1x7'
    promql_expr_test:
      - expr: &OvnUplinkDown sum without (alertname, alertstate) (ALERTS{alertname="OvnUplinkDown", alertstate="firing"})
        eval_time: 9m # silent
        exp_samples: []
      - expr: *OvnUplinkDown
        eval_time: 13m # fires
        exp_samples: [{ value: 1, labels: '{check="OvnUplinkDown", member="abydos", thing="t.1", name="THING", severity="critical", component="ovn", absent="abydos", scope="member"}' }]
      - expr: *OvnUplinkDown
        eval_time: 26m # recovers
        exp_samples: []
      - expr: *OvnUplinkDown
        eval_time: 33m # in maintenance
        exp_samples: [{ value: 1, labels: '{check="OvnUplinkDown", member="abydos", thing="t.1", name="THING", severity="critical", component="ovn", absent="abydos", scope="member"}' }]

  - name: OvnPortMissing
    interval: 1m
    input_series:
      - series: 'rackwatch_finding{check="OvnPortMissing",part="network",member="abydos",thing="t.1",name="THING",state="degraded"}'
        values: '_x10 1x6 _x15 1x10'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x31 1x10'
    promql_expr_test:
      - expr: &OvnPortMissing sum without (alertname, alertstate) (ALERTS{alertname="OvnPortMissing", alertstate="firing"})
        eval_time: 9m # silent
        exp_samples: []
      - expr: *OvnPortMissing
        eval_time: 16m # fires
        exp_samples: [{ value: 1, labels: '{check="OvnPortMissing", member="abydos", thing="t.1", name="THING", severity="warning", component="ovn", absent="abydos", scope="member"}' }]
      - expr: *OvnPortMissing
        eval_time: 29m # recovers
        exp_samples: []
      - expr: *OvnPortMissing
        eval_time: 39m # in maintenance
        exp_samples: [{ value: 1, labels: '{check="OvnPortMissing", member="abydos", thing="t.1", name="THING", severity="warning", component="ovn", absent="abydos", scope="member"}' }]

  - name: OvnDatabaseMemberDead
    interval: 1m
    input_series:
      - series: 'rackwatch_finding{check="OvnDatabaseMemberDead",part="network",member="abydos",thing="t.1",name="THING",state="degraded"}'
        values: '_x10 1x6 _x15 1x10'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x31 1x10'
    promql_expr_test:
      - expr: &OvnDatabaseMemberDead sum without (alertname, alertstate) (ALERTS{alertname="OvnDatabaseMemberDead", alertstate="firing"})
        eval_time: 9m # silent
        exp_samples: []
      - expr: *OvnDatabaseMemberDead
        eval_time: 16m # fires
        exp_samples: [{ value: 1, labels: '{check="OvnDatabaseMemberDead", member="abydos", thing="t.1", name="THING", severity="warning", component="ovn", absent="abydos", scope="member"}' }]
      - expr: *OvnDatabaseMemberDead
        eval_time: 29m # recovers
        exp_samples: []
      - expr: *OvnDatabaseMemberDead
        eval_time: 39m # in maintenance
        exp_samples: [{ value: 1, labels: '{check="OvnDatabaseMemberDead", member="abydos", thing="t.1", name="THING", severity="warning", component="ovn", absent="abydos", scope="member"}' }]

  - name: OvnNorthdCutOff
    interval: 1m
    input_series:
      - series: 'rackwatch_finding{check="OvnNorthdCutOff",part="network",member="abydos",thing="t.1",name="THING",state="degraded"}'
        values: '_x10 1x6 _x15 1x10'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x31 1x10'
    promql_expr_test:
      - expr: &OvnNorthdCutOff sum without (alertname, alertstate) (ALERTS{alertname="OvnNorthdCutOff", alertstate="firing"})
        eval_time: 9m # silent
        exp_samples: []
      - expr: *OvnNorthdCutOff
        eval_time: 16m # fires
        exp_samples: [{ value: 1, labels: '{check="OvnNorthdCutOff", member="abydos", thing="t.1", name="THING", severity="warning", component="ovn", absent="abydos", scope="member"}' }]
      - expr: *OvnNorthdCutOff
        eval_time: 29m # recovers
        exp_samples: []
      - expr: *OvnNorthdCutOff
        eval_time: 39m # in maintenance
        exp_samples: [{ value: 1, labels: '{check="OvnNorthdCutOff", member="abydos", thing="t.1", name="THING", severity="warning", component="ovn", absent="abydos", scope="member"}' }]

  - name: OvnChassisStale
    interval: 1m
    input_series:
      - series: 'rackwatch_finding{check="OvnChassisStale",part="network",member="abydos",thing="t.1",name="THING",state="degraded"}'
        values: '_x10 1x61 _x15 1x65'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x86 1x65'
    promql_expr_test:
      - expr: &OvnChassisStale sum without (alertname, alertstate) (ALERTS{alertname="OvnChassisStale", alertstate="firing"})
        eval_time: 9m # silent
        exp_samples: []
      - expr: *OvnChassisStale
        eval_time: 71m # fires
        exp_samples: [{ value: 1, labels: '{check="OvnChassisStale", member="abydos", thing="t.1", name="THING", severity="info", component="ovn", absent="abydos", scope="member"}' }]
      - expr: *OvnChassisStale
        eval_time: 84m # recovers
        exp_samples: []
      - expr: *OvnChassisStale
        eval_time: 149m # in maintenance
        exp_samples: [{ value: 1, labels: '{check="OvnChassisStale", member="abydos", thing="t.1", name="THING", severity="info", component="ovn", absent="abydos", scope="member"}' }]

  - name: OvnSystemIdShared
    interval: 1m
    input_series:
      - series: 'rackwatch_finding{check="OvnSystemIdShared",part="network",member="abydos",thing="t.1",name="THING",state="degraded"}'
        values: '_x10 1x3 _x15 1x7'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x28 1x7'
    promql_expr_test:
      - expr: &OvnSystemIdShared sum without (alertname, alertstate) (ALERTS{alertname="OvnSystemIdShared", alertstate="firing"})
        eval_time: 9m # silent
        exp_samples: []
      - expr: *OvnSystemIdShared
        eval_time: 13m # fires
        exp_samples: [{ value: 1, labels: '{check="OvnSystemIdShared", member="abydos", thing="t.1", name="THING", severity="warning", component="ovn", absent="abydos", scope="member"}' }]
      - expr: *OvnSystemIdShared
        eval_time: 26m # recovers
        exp_samples: []
      - expr: *OvnSystemIdShared
        eval_time: 33m # in maintenance
        exp_samples: [{ value: 1, labels: '{check="OvnSystemIdShared", member="abydos", thing="t.1", name="THING", severity="warning", component="ovn", absent="abydos", scope="member"}' }]

  - name: OvnControllerCutOff
    interval: 1m
    input_series:
      - series: 'rackwatch_finding{check="OvnControllerCutOff",part="network",member="abydos",thing="t.1",name="THING",state="degraded"}'
        values: '_x10 1x6 _x15 1x10'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x31 1x10'
    promql_expr_test:
      - expr: &OvnControllerCutOff sum without (alertname, alertstate) (ALERTS{alertname="OvnControllerCutOff", alertstate="firing"})
        eval_time: 9m # silent
        exp_samples: []
      - expr: *OvnControllerCutOff
        eval_time: 16m # fires
        exp_samples: [{ value: 1, labels: '{check="OvnControllerCutOff", member="abydos", thing="t.1", name="THING", severity="warning", component="ovn", absent="abydos", scope="member"}' }]
      - expr: *OvnControllerCutOff
        eval_time: 29m # recovers
        exp_samples: []
      - expr: *OvnControllerCutOff
        eval_time: 39m # in maintenance
        exp_samples: [{ value: 1, labels: '{check="OvnControllerCutOff", member="abydos", thing="t.1", name="THING", severity="warning", component="ovn", absent="abydos", scope="member"}' }]

  - name: OvnVswitchDown
    interval: 1m
    input_series:
      - series: 'rackwatch_finding{check="OvnVswitchDown",part="network",member="abydos",thing="t.1",name="THING",state="degraded"}'
        values: '_x10 1x3 _x15 1x7'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x28 1x7'
    promql_expr_test:
      - expr: &OvnVswitchDown sum without (alertname, alertstate) (ALERTS{alertname="OvnVswitchDown", alertstate="firing"})
        eval_time: 9m # silent
        exp_samples: []
      - expr: *OvnVswitchDown
        eval_time: 13m # fires
        exp_samples: [{ value: 1, labels: '{check="OvnVswitchDown", member="abydos", thing="t.1", name="THING", severity="warning", component="ovn", absent="abydos", scope="member"}' }]
      - expr: *OvnVswitchDown
        eval_time: 26m # recovers
        exp_samples: []
      - expr: *OvnVswitchDown
        eval_time: 33m # in maintenance
        exp_samples: [{ value: 1, labels: '{check="OvnVswitchDown", member="abydos", thing="t.1", name="THING", severity="warning", component="ovn", absent="abydos", scope="member"}' }]

  - name: OvnVswitchPortFailed
    interval: 1m
    input_series:
      - series: 'rackwatch_finding{check="OvnVswitchPortFailed",part="network",member="abydos",thing="t.1",name="THING",state="degraded"}'
        values: '_x10 1x6 _x15 1x10'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x31 1x10'
    promql_expr_test:
      - expr: &OvnVswitchPortFailed sum without (alertname, alertstate) (ALERTS{alertname="OvnVswitchPortFailed", alertstate="firing"})
        eval_time: 9m # silent
        exp_samples: []
      - expr: *OvnVswitchPortFailed
        eval_time: 16m # fires
        exp_samples: [{ value: 1, labels: '{check="OvnVswitchPortFailed", member="abydos", thing="t.1", name="THING", severity="warning", component="ovn", absent="abydos", scope="member"}' }]
      - expr: *OvnVswitchPortFailed
        eval_time: 29m # recovers
        exp_samples: []
      - expr: *OvnVswitchPortFailed
        eval_time: 39m # in maintenance
        exp_samples: [{ value: 1, labels: '{check="OvnVswitchPortFailed", member="abydos", thing="t.1", name="THING", severity="warning", component="ovn", absent="abydos", scope="member"}' }]
