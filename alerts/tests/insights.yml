# One test an alert: silent, firing, firing or not in maintenance (the labels that mute it in Alertmanager), and over.
rule_files:
  - ../rules/insights.yml
evaluation_interval: 1m
tests:
  - name: PrefixUnreachable
    interval: 1m
    input_series:
      - series: 'rackwatch_route_received{router="frr1",prefix="203.0.113.53/32",nexthop="172.17.0.40"}'
        values: '1x9 0x8 1x14 0x8 1x4'
      - series: 'rackwatch_route_received{router="frr2",prefix="203.0.113.53/32",nexthop="172.17.0.41"}'
        values: '0x47'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x33 1x13'
    promql_expr_test:
      - expr: &PrefixUnreachable sum without (alertname, alertstate) (ALERTS{alertname="PrefixUnreachable", alertstate="firing"})
        eval_time: 12m # silent
        exp_samples: []
      - expr: *PrefixUnreachable
        eval_time: 14m # fires
        exp_samples: [{ value: 1, labels: '{component="routes", prefix="203.0.113.53/32", severity="critical"}' }]
      - expr: *PrefixUnreachable
        eval_time: 28m # recovers
        exp_samples: []
      - expr: *PrefixUnreachable
        eval_time: 38m # in maintenance
        exp_samples: [{ value: 1, labels: '{component="routes", prefix="203.0.113.53/32", severity="critical"}' }]

  - name: RouteMissing
    interval: 1m
    input_series:
      - series: 'rackwatch_route_missing{router="frr1",prefix="203.0.113.53/32",nexthop="172.17.0.40"}'
        values: '0x9 1x10 0x12 1x10 0x4'
      - series: 'rackwatch_route_missing{router="frr2",prefix="203.0.113.53/32",nexthop="172.17.0.40"}'
        values: '0x49'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x33 1x15'
    promql_expr_test:
      - expr: &RouteMissing sum without (alertname, alertstate) (ALERTS{alertname="RouteMissing", alertstate="firing"})
        eval_time: 14m # silent
        exp_samples: []
      - expr: *RouteMissing
        eval_time: 16m # fires
        exp_samples: [{ value: 1, labels: '{component="routes", nexthop="172.17.0.40", prefix="203.0.113.53/32", severity="warning"}' }]
      - expr: *RouteMissing
        eval_time: 28m # recovers
        exp_samples: []
      - expr: *RouteMissing
        eval_time: 40m # in maintenance
        exp_samples: [{ value: 1, labels: '{component="routes", nexthop="172.17.0.40", prefix="203.0.113.53/32", severity="warning"}' }]

  - name: RouteUnexpected
    interval: 1m
    input_series:
      - series: 'rackwatch_route_unexpected{router="frr1",prefix="2001:db8:9::/48",nexthop="fd00::40"}'
        values: 'stale _x9 1x20 stale _x17 1x20 stale _x4'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x48 1x25'
    promql_expr_test:
      - expr: &RouteUnexpected sum without (alertname, alertstate) (ALERTS{alertname="RouteUnexpected", alertstate="firing"})
        eval_time: 24m # silent
        exp_samples: []
      - expr: *RouteUnexpected
        eval_time: 26m # fires
        exp_samples: [{ value: 1, labels: '{component="routes", nexthop="fd00::40", prefix="2001:db8:9::/48", severity="warning"}' }]
      - expr: *RouteUnexpected
        eval_time: 43m # recovers
        exp_samples: []
      - expr: *RouteUnexpected
        eval_time: 1h5m # in maintenance
        exp_samples: [{ value: 1, labels: '{component="routes", nexthop="fd00::40", prefix="2001:db8:9::/48", severity="warning"}' }]

  - name: RedundancyExhausted
    interval: 1m
    input_series:
      - series: 'rackwatch_redundancy_faults_tolerated{component="ceph_mon"}'
        values: '1x9 0x15 1x12 0x15 1x4'
      - series: 'rackwatch_redundancy_expected{component="ceph_mon"}'
        values: '3x59'
      - series: 'rackwatch_redundancy_minimum{component="ceph_mon"}'
        values: '2x59'
      - series: 'rackwatch_redundancy_faults_tolerated{component="ceph_mds",name="single"}'
        values: '0x59'
      - series: 'rackwatch_redundancy_expected{component="ceph_mds",name="single"}'
        values: '1x59'
      - series: 'rackwatch_redundancy_minimum{component="ceph_mds",name="single"}'
        values: '1x59'
      - series: 'rackwatch_redundancy_faults_tolerated{component="psu",member="abydos"}'
        values: '0x59'
      - series: 'rackwatch_redundancy_expected{component="psu",member="abydos"}'
        values: '2x59'
      - series: 'rackwatch_redundancy_minimum{component="psu",member="abydos"}'
        values: '1x59'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x38 1x20'
    promql_expr_test:
      - expr: &RedundancyExhausted sum without (alertname, alertstate) (ALERTS{alertname="RedundancyExhausted", alertstate="firing"})
        eval_time: 19m # silent
        exp_samples: []
      - expr: *RedundancyExhausted
        eval_time: 21m # fires
        exp_samples: [{ value: 1, labels: '{component="redundancy", maintenance="expected", part="ceph_mon", severity="warning"}' }]
      - expr: *RedundancyExhausted
        eval_time: 33m # recovers
        exp_samples: []
      - expr: *RedundancyExhausted
        eval_time: 50m # in maintenance
        exp_samples: [{ value: 1, labels: '{component="redundancy", maintenance="expected", part="ceph_mon", severity="warning"}' }]

  - name: RedundancyBelowMinimum
    interval: 1m
    input_series:
      - series: 'rackwatch_redundancy_faults_tolerated{component="ceph_osd_host",name="hdd"}'
        values: '1x9 -1x8 1x12 -1x8 1x4'
      - series: 'rackwatch_redundancy_faults_tolerated{component="psu",member="abydos"}'
        values: '-1x45'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x31 1x13'
    promql_expr_test:
      - expr: &RedundancyBelowMinimum sum without (alertname, alertstate) (ALERTS{alertname="RedundancyBelowMinimum", alertstate="firing"})
        eval_time: 12m # silent
        exp_samples: []
      - expr: *RedundancyBelowMinimum
        eval_time: 14m # fires
        exp_samples: [{ value: 1, labels: '{component="redundancy", name="hdd", part="ceph_osd_host", severity="critical"}' }]
      - expr: *RedundancyBelowMinimum
        eval_time: 26m # recovers
        exp_samples: []
      - expr: *RedundancyBelowMinimum
        eval_time: 36m # in maintenance
        exp_samples: [{ value: 1, labels: '{component="redundancy", name="hdd", part="ceph_osd_host", severity="critical"}' }]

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
