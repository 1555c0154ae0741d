# One test an alert: silent, firing, firing or not in maintenance (the labels that mute it in Alertmanager), and over.
rule_files:
  - ../rules/frr.yml
evaluation_interval: 1m
tests:
  - name: BgpdCrashing
    interval: 1m
    input_series:
      - series: 'frr_bgp_start_time_seconds{router="frr1"}'
        values: '0+0x9 0+1x14 15+0x37 15+1x14 30+0x4'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x62 1x19'
    promql_expr_test:
      - expr: &BgpdCrashing sum without (alertname, alertstate) (ALERTS{alertname="BgpdCrashing", alertstate="firing"})
        eval_time: 9m # silent
        exp_samples: []
      - expr: *BgpdCrashing
        eval_time: 20m # fires
        exp_samples: [{ value: 1, labels: '{component="frr", router="frr1", severity="warning"}' }]
      - expr: *BgpdCrashing
        eval_time: 61m # recovers
        exp_samples: []
      - expr: *BgpdCrashing
        eval_time: 1h13m # in maintenance
        exp_samples: [{ value: 1, labels: '{component="frr", router="frr1", severity="warning"}' }]

  # FRR before release 10 does not report when bgpd started. Peers of a listen range are new at each session, so only
  # their own counters begin again.
  - name: BgpdCrashing
    interval: 1m
    input_series:
      - series: 'frr_bgp_peer_message_received_total{router="frr1", peer="192.0.2.1"}'
        values: '50+1x60'
      - series: 'frr_bgp_peer_message_received_total{router="frr1", peer="192.0.2.2"}'
        values: '50+1x60'
      - series: 'frr_bgp_peer_message_received_total{router="frr1", peer="172.17.0.11"}'
        values: '5+1x4 5+1x4 5+1x4 5+1x4 5+1x4 5+1x30'
      - series: 'frr_bgp_peer_message_received_total{router="frr2", peer="192.0.2.1"}'
        values: '5+1x4 5+1x4 5+1x4 5+1x4 5+1x4 5+1x30'
      - series: 'frr_bgp_peer_message_received_total{router="frr2", peer="192.0.2.2"}'
        values: '5+1x4 5+1x4 5+1x4 5+1x4 5+1x4 5+1x30'
      - series: 'frr_bgp_peer_message_received_total{router="frr2", peer="172.17.0.11"}'
        values: '0x54'
    promql_expr_test:
      - expr: *BgpdCrashing
        eval_time: 25m
        exp_samples: [{ value: 1, labels: '{component="frr", router="frr2", severity="warning"}' }]

  - name: RpkiCachesGone
    interval: 1m
    input_series:
      - series: 'frr_rpki_cache_state{router="frr1",vrf="default",mode="tcp",host="192.0.2.50",port="3323"}'
        values: '1x9 0x30 1x30 0x30 1x4'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x72 1x34'
    promql_expr_test:
      - expr: &RpkiCachesGone sum without (alertname, alertstate) (ALERTS{alertname="RpkiCachesGone", alertstate="firing"})
        eval_time: 9m # silent
        exp_samples: []
      - expr: *RpkiCachesGone
        eval_time: 28m # fires
        exp_samples: [{ value: 1, labels: '{component="frr", router="frr1", severity="info", vrf="default"}' }]
      - expr: *RpkiCachesGone
        eval_time: 60m # recovers
        exp_samples: []
      - expr: *RpkiCachesGone
        eval_time: 95m # in maintenance
        exp_samples: [{ value: 1, labels: '{component="frr", router="frr1", severity="info", vrf="default"}' }]
