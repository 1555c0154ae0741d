# One test an alert: silent, firing, firing or not in maintenance (the labels that mute it in Alertmanager), and over.
rule_files:
  - ../rules/insights.yml
evaluation_interval: 1m
tests:
  - name: MemberLossNotSurvivable
    interval: 1m
    input_series:
      - series: 'rackwatch_survives_member_loss{member="langara",resource="memory"}'
        values: '1x9 0x35 1x12 0x35 1x4'
      - series: 'rackwatch_survives_member_loss{member="langara",resource="storage_recovery",name="hdd"}'
        values: '0x99'
      # two members never hold a quorum without one of them
      - series: 'rackwatch_survives_member_loss{member="langara",resource="ceph_quorum"}'
        values: '0x99'
      - series: 'rackwatch_survives_member_loss{member="abydos",resource="memory"}'
        values: '1x99'
      # too little memory, but for the time in which its instances were away
      - series: 'rackwatch_survives_member_loss{member="orilla",resource="memory"}'
        values: '0x40 1x15 0x44'
      # the only database has moved there
      - series: 'rackwatch_survives_member_loss{member="langara",resource="ovn_nb_quorum"}'
        values: '1x9 0x90'
      - series: 'rackwatch_member_loss_by_design_info{member="langara",resource="ovn_nb_quorum"}'
        values: '_x10 1x90'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x58 1x40'
    promql_expr_test:
      - expr: &MemberLossNotSurvivable sum without (alertname, alertstate) (ALERTS{alertname="MemberLossNotSurvivable", alertstate="firing"})
        eval_time: 39m # silent
        exp_samples: []
      - expr: *MemberLossNotSurvivable
        eval_time: 41m # fires
        exp_samples: [{ value: 1, labels: '{component="survival", maintenance="expected", member="langara", resource="memory", severity="warning"}' }]
      - expr: *MemberLossNotSurvivable
        eval_time: 53m # recovers
        exp_samples: []
      - expr: *MemberLossNotSurvivable
        eval_time: 90m # in maintenance
        exp_samples: [{ value: 1, labels: '{component="survival", maintenance="expected", member="langara", resource="memory", severity="warning"}' }]

  - name: OsdLossNotSurvivable
    interval: 1m
    input_series:
      - series: 'rackwatch_survives_osd_loss{osd="3",member="langara",device_class="hdd"}'
        values: '1x9 0x65 1x12 0x65 1x4'
      - series: 'rackwatch_survives_osd_loss{osd="4",member="langara",device_class="hdd"}'
        values: '1x159'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x88 1x70'
    promql_expr_test:
      - expr: &OsdLossNotSurvivable sum without (alertname, alertstate) (ALERTS{alertname="OsdLossNotSurvivable", alertstate="firing"})
        eval_time: 1h9m # silent
        exp_samples: []
      - expr: *OsdLossNotSurvivable
        eval_time: 1h11m # fires
        exp_samples: [{ value: 1, labels: '{component="survival", device_class="hdd", maintenance="expected", member="langara", severity="warning"}' }]
      - expr: *OsdLossNotSurvivable
        eval_time: 83m # recovers
        exp_samples: []
      - expr: *OsdLossNotSurvivable
        eval_time: 150m # in maintenance
        exp_samples: [{ value: 1, labels: '{component="survival", device_class="hdd", maintenance="expected", member="langara", severity="warning"}' }]

  - name: JoinIncomplete
    interval: 1m
    input_series:
      - series: 'rackwatch_join_coverage_ratio{join="instance_port"}'
        values: '1x9 0.98x65 1x12 0.98x65 1x4'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x88 1x70'
    promql_expr_test:
      - expr: &JoinIncomplete sum without (alertname, alertstate) (ALERTS{alertname="JoinIncomplete", alertstate="firing"})
        eval_time: 1h9m # silent
        exp_samples: []
      - expr: *JoinIncomplete
        eval_time: 1h11m # fires
        exp_samples: [{ value: 1, labels: '{component="rackwatch", join="instance_port", maintenance="expected", severity="info"}' }]
      - expr: *JoinIncomplete
        eval_time: 83m # recovers
        exp_samples: []
      - expr: *JoinIncomplete
        eval_time: 150m # in maintenance
        exp_samples: [{ value: 1, labels: '{component="rackwatch", join="instance_port", maintenance="expected", severity="info"}' }]
