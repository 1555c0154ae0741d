# One test an alert: silent, firing, firing or not in maintenance (the labels that mute it in Alertmanager), and over.
rule_files:
  - ../rules/frr.yml
evaluation_interval: 1m
tests:
  - name: BgpTransitLost
    interval: 1m
    input_series:
      - series: 'frr_bgp_peer_state{router="frr1",vrf="default",afi="ipv4",safi="unicast",local_as="64512",peer="192.0.2.1",peer_as="64500"}'
        values: '1x9 0x6 1x18 0x6 1x4'
      - series: 'frr_bgp_peer_info{router="frr1",vrf="default",local_as="64512",peer="192.0.2.1",peer_as="64500",role="transit"}'
        values: '1x47'
      - series: 'frr_bgp_peer_state{router="frr2",vrf="default",afi="ipv4",safi="unicast",local_as="64512",peer="192.0.2.2",peer_as="64500"}'
        values: '0x47'
      - series: 'frr_bgp_peer_info{router="frr2",vrf="default",local_as="64512",peer="192.0.2.2",peer_as="64500",role="transit"}'
        values: '1x47'
      - series: 'frr_bgp_peer_state{router="frr1",vrf="default",afi="ipv4",safi="unicast",local_as="64512",peer="172.17.0.11",peer_as="64500"}'
        values: '1x47'
      - series: 'frr_bgp_peer_info{router="frr1",vrf="default",local_as="64512",peer="172.17.0.11",peer_as="64500",role="host"}'
        values: '1x47'
      - series: 'frr_bgp_peer_state{router="frr3",vrf="default",afi="ipv4",safi="unicast",local_as="64512",peer="192.0.2.1",peer_as="64500"}'
        values: '1x47'
      - series: 'frr_bgp_peer_info{router="frr3",vrf="default",local_as="64512",peer="192.0.2.1",peer_as="64500",role="transit"}'
        values: '1x47'
      - series: 'rackwatch_target_up{source="frr",target="frr3"}'
        values: '0x47'
      - series: 'rackwatch_target_up{source="frr",target="frr1"}'
        values: '1x47'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x35 1x11'
    promql_expr_test:
      - expr: &BgpTransitLost sum without (alertname, alertstate) (ALERTS{alertname="BgpTransitLost", alertstate="firing"})
        eval_time: 9m # silent
        exp_samples: []
      - expr: *BgpTransitLost
        eval_time: 12m # fires
        exp_samples: [{ value: 1, labels: '{afi="ipv4", component="frr", severity="critical", vrf="default"}' }]
      - expr: *BgpTransitLost
        eval_time: 30m # recovers
        exp_samples: []
      - expr: *BgpTransitLost
        eval_time: 38m # in maintenance
        exp_samples: [{ value: 1, labels: '{afi="ipv4", component="frr", severity="critical", vrf="default"}' }]

  - name: BgpTransitGone
    interval: 1m
    input_series:
      - series: 'frr_bgp_peer_state{router="frr1",vrf="default",afi="ipv4",safi="unicast",local_as="64512",peer="192.0.2.1",peer_as="64500"}'
        values: '1x9 _x15 1x12 _x20'
      - series: 'frr_bgp_peer_info{router="frr1",vrf="default",local_as="64512",peer="192.0.2.1",peer_as="64500",role="transit"}'
        values: '1x9 _x15 1x12 _x20'
      - series: 'rackwatch_target_up{source="frr",target="frr1"}'
        values: '1x60'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x38 1x20'
    promql_expr_test:
      - expr: &BgpTransitGone sum without (alertname, alertstate) (ALERTS{alertname="BgpTransitGone", alertstate="firing"})
        eval_time: 11m # silent
        exp_samples: []
      - expr: *BgpTransitGone
        eval_time: 20m # fires
        exp_samples: [{ value: 1, labels: '{afi="ipv4", component="frr", severity="critical", vrf="default"}' }]
      - expr: *BgpTransitGone
        eval_time: 36m # recovers
        exp_samples: []
      - expr: *BgpTransitGone
        eval_time: 50m # in maintenance
        exp_samples: [{ value: 1, labels: '{afi="ipv4", component="frr", severity="critical", vrf="default"}' }]

  - name: VrrpMasterCount
    interval: 1m
    input_series:
      - series: 'frr_vrrp_masters{vrid="10",afi="ipv4",address="198.51.100.1"}'
        values: '1x9 2x6 1x12 2x6 1x4'
      # The same number on another link is another virtual router.
      - series: 'frr_vrrp_masters{vrid="10",afi="ipv4",address="192.0.2.100"}'
        values: '1x40'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x29 1x11'
    promql_expr_test:
      - expr: &VrrpMasterCount sum without (alertname, alertstate) (ALERTS{alertname="VrrpMasterCount", alertstate="firing"})
        eval_time: 9m # silent
        exp_samples: []
      - expr: *VrrpMasterCount
        eval_time: 12m # fires
        exp_samples: [{ value: 1, labels: '{address="198.51.100.1", afi="ipv4", component="frr", severity="critical", vrid="10"}' }]
      - expr: *VrrpMasterCount
        eval_time: 24m # recovers
        exp_samples: []
      - expr: *VrrpMasterCount
        eval_time: 32m # in maintenance
        exp_samples: [{ value: 1, labels: '{address="198.51.100.1", afi="ipv4", component="frr", severity="critical", vrid="10"}' }]

  - name: BgpTransitPeerDown
    interval: 1m
    input_series:
      - series: 'frr_bgp_peer_state{router="frr1",vrf="default",afi="ipv4",safi="unicast",local_as="64512",peer="192.0.2.1",peer_as="64500"}'
        values: '1x9 0x8 1x16 0x8 1x4'
      - series: 'frr_bgp_peer_info{router="frr1",vrf="default",local_as="64512",peer="192.0.2.1",peer_as="64500",role="transit"}'
        values: '1x49'
      - series: 'frr_bgp_peer_state{router="frr2",vrf="default",afi="ipv4",safi="unicast",local_as="64512",peer="192.0.2.1",peer_as="64500"}'
        values: '0x49'
      - series: 'frr_bgp_peer_info{router="frr2",vrf="default",local_as="64512",peer="192.0.2.1",peer_as="64500",role="transit"}'
        values: '1x49'
      - series: 'frr_bgp_peer_state{router="frr1",vrf="default",afi="ipv4",safi="unicast",local_as="64512",peer="192.0.2.2",peer_as="64500"}'
        values: '1x49'
      - series: 'frr_bgp_peer_info{router="frr1",vrf="default",local_as="64512",peer="192.0.2.2",peer_as="64500",role="transit"}'
        values: '1x49'
      - series: 'frr_bgp_peer_state{router="frr3",vrf="default",afi="ipv4",safi="unicast",local_as="64512",peer="192.0.2.1",peer_as="64500"}'
        values: '1x49'
      - series: 'frr_bgp_peer_info{router="frr3",vrf="default",local_as="64512",peer="192.0.2.1",peer_as="64500",role="transit"}'
        values: '1x49'
      - series: 'rackwatch_target_up{source="frr",target="frr3"}'
        values: '0x49'
      # Shut down by an administrator.
      - series: 'frr_bgp_peer_state{router="frr1",vrf="default",afi="ipv4",safi="unicast",local_as="64512",peer="192.0.2.3",peer_as="64500"}'
        values: '2x49'
      - series: 'frr_bgp_peer_info{router="frr1",vrf="default",local_as="64512",peer="192.0.2.3",peer_as="64500",role="transit"}'
        values: '1x49'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x35 1x13'
    promql_expr_test:
      - expr: &BgpTransitPeerDown sum without (alertname, alertstate) (ALERTS{alertname="BgpTransitPeerDown", alertstate="firing"})
        eval_time: 12m # silent
        exp_samples: []
      - expr: *BgpTransitPeerDown
        eval_time: 14m # fires
        exp_samples: [{ value: 1, labels: '{afi="ipv4", component="frr", peer="192.0.2.1", peer_as="64500", severity="warning", vrf="default"}' }]
      - expr: *BgpTransitPeerDown
        eval_time: 30m # recovers
        exp_samples: []
      - expr: *BgpTransitPeerDown
        eval_time: 40m # in maintenance
        exp_samples: [{ value: 1, labels: '{afi="ipv4", component="frr", peer="192.0.2.1", peer_as="64500", severity="warning", vrf="default"}' }]

  - name: BgpTransitSessionDown
    interval: 1m
    input_series:
      - series: 'frr_bgp_peer_state{router="frr1",vrf="default",afi="ipv4",safi="unicast",local_as="64512",peer="192.0.2.1",peer_as="64500"}'
        values: '1x9 0x8 1x14 0x8 1x4'
      - series: 'frr_bgp_peer_info{router="frr1",vrf="default",local_as="64512",peer="192.0.2.1",peer_as="64500",role="transit"}'
        values: '1x47'
      - series: 'frr_bgp_peer_state{router="frr2",vrf="default",afi="ipv4",safi="unicast",local_as="64512",peer="192.0.2.1",peer_as="64500"}'
        values: '1x47'
      - series: 'frr_bgp_peer_info{router="frr2",vrf="default",local_as="64512",peer="192.0.2.1",peer_as="64500",role="transit"}'
        values: '1x47'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x33 1x13'
    promql_expr_test:
      - expr: &BgpTransitSessionDown sum without (alertname, alertstate) (ALERTS{alertname="BgpTransitSessionDown", alertstate="firing"})
        eval_time: 12m # silent
        exp_samples: []
      - expr: *BgpTransitSessionDown
        eval_time: 14m # fires
        exp_samples: [{ value: 1, labels: '{afi="ipv4", component="frr", local_as="64512", peer="192.0.2.1", peer_as="64500", router="frr1", severity="warning", vrf="default"}' }]
      - expr: *BgpTransitSessionDown
        eval_time: 28m # recovers
        exp_samples: []
      - expr: *BgpTransitSessionDown
        eval_time: 38m # in maintenance
        exp_samples: [{ value: 1, labels: '{afi="ipv4", component="frr", local_as="64512", peer="192.0.2.1", peer_as="64500", router="frr1", severity="warning", vrf="default"}' }]

  - name: BgpSessionDown
    interval: 1m
    input_series:
      - series: 'frr_bgp_peer_state{router="frr1",vrf="default",afi="ipv4",safi="unicast",local_as="64512",peer="172.17.0.11",peer_as="64500"}'
        values: '1x9 0x15 1x12 0x15 1x4'
      - series: 'frr_bgp_peer_info{router="frr1",vrf="default",local_as="64512",peer="172.17.0.11",peer_as="64500",role="host"}'
        values: '1x59'
      - series: 'frr_bgp_peer_state{router="frr1",vrf="default",afi="ipv4",safi="unicast",local_as="64512",peer="192.0.2.1",peer_as="64500"}'
        values: '0x59'
      - series: 'frr_bgp_peer_info{router="frr1",vrf="default",local_as="64512",peer="192.0.2.1",peer_as="64500",role="transit"}'
        values: '1x59'
      - series: 'frr_bgp_peer_state{router="frr1",vrf="default",afi="ipv4",safi="unicast",local_as="64512",peer="172.17.0.12",peer_as="64500"}'
        values: '2x59'
      - series: 'rackwatch_absence_info{absent="abydos",member="langara",router="frr1",vrf="default",peer="172.17.0.11"}'
        values: '1x60'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x38 1x20'
    promql_expr_test:
      - expr: &BgpSessionDown sum without (alertname, alertstate) (ALERTS{alertname="BgpSessionDown", alertstate="firing"})
        eval_time: 19m # silent
        exp_samples: []
      - expr: *BgpSessionDown
        eval_time: 21m # fires
        exp_samples: [{ value: 1, labels: '{absent="abydos", afi="ipv4", component="frr", local_as="64512", maintenance="expected", member="langara", peer="172.17.0.11", peer_as="64500", router="frr1", safi="unicast", severity="warning", vrf="default"}' }]
      - expr: *BgpSessionDown
        eval_time: 33m # recovers
        exp_samples: []
      - expr: *BgpSessionDown
        eval_time: 50m # in maintenance
        exp_samples: [{ value: 1, labels: '{absent="abydos", afi="ipv4", component="frr", local_as="64512", maintenance="expected", member="langara", peer="172.17.0.11", peer_as="64500", router="frr1", safi="unicast", severity="warning", vrf="default"}' }]

  - name: BgpSessionFlapping
    interval: 1m
    input_series:
      - series: 'frr_bgp_peer_dropped_total{router="frr1",vrf="default",local_as="64512",peer="192.0.2.1",peer_as="64500"}'
        values: '0+0x9 0+1x14 15+0x37 15+1x14 30+0x4'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x62 1x19'
    promql_expr_test:
      - expr: &BgpSessionFlapping sum without (alertname, alertstate) (ALERTS{alertname="BgpSessionFlapping", alertstate="firing"})
        eval_time: 9m # silent
        exp_samples: []
      - expr: *BgpSessionFlapping
        eval_time: 20m # fires
        exp_samples: [{ value: 1, labels: '{component="frr", local_as="64512", peer="192.0.2.1", peer_as="64500", router="frr1", severity="warning", vrf="default"}' }]
      - expr: *BgpSessionFlapping
        eval_time: 61m # recovers
        exp_samples: []
      - expr: *BgpSessionFlapping
        eval_time: 1h13m # in maintenance
        exp_samples: [{ value: 1, labels: '{component="frr", local_as="64512", peer="192.0.2.1", peer_as="64500", router="frr1", severity="warning", vrf="default"}' }]

  - name: BgpPrefixLimitHit
    interval: 1m
    input_series:
      - series: 'frr_bgp_peer_prefix_limit_hit{router="frr1",vrf="default",local_as="64512",peer="192.0.2.1",peer_as="64500"}'
        values: '0x9 1x6 0x12 1x6 0x4'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x29 1x11'
    promql_expr_test:
      - expr: &BgpPrefixLimitHit sum without (alertname, alertstate) (ALERTS{alertname="BgpPrefixLimitHit", alertstate="firing"})
        eval_time: 9m # silent
        exp_samples: []
      - expr: *BgpPrefixLimitHit
        eval_time: 12m # fires
        exp_samples: [{ value: 1, labels: '{component="frr", local_as="64512", peer="192.0.2.1", peer_as="64500", router="frr1", severity="warning", vrf="default"}' }]
      - expr: *BgpPrefixLimitHit
        eval_time: 24m # recovers
        exp_samples: []
      - expr: *BgpPrefixLimitHit
        eval_time: 32m # in maintenance
        exp_samples: [{ value: 1, labels: '{component="frr", local_as="64512", peer="192.0.2.1", peer_as="64500", router="frr1", severity="warning", vrf="default"}' }]

  - name: BfdSessionDown
    interval: 1m
    input_series:
      - series: 'frr_bfd_peer_state{router="frr1",local="192.0.2.11",peer="192.0.2.1",vrf="default",interface="tr",multihop="false"}'
        values: '1x9 0x10 1x12 0x10 1x4'
      - series: 'frr_bfd_peer_state{router="frr1",peer="192.0.2.2",vrf="default",multihop="false"}'
        values: '0x49'
      - series: 'frr_bfd_peer_admin_down{router="frr1",peer="192.0.2.2",vrf="default",multihop="false"}'
        values: '1x49'
      - series: 'rackwatch_absence_info{absent="abydos",member="abydos",router="frr1",vrf="default",peer="192.0.2.1"}'
        values: '1x50'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x33 1x15'
    promql_expr_test:
      - expr: &BfdSessionDown sum without (alertname, alertstate) (ALERTS{alertname="BfdSessionDown", alertstate="firing"})
        eval_time: 14m # silent
        exp_samples: []
      - expr: *BfdSessionDown
        eval_time: 16m # fires
        exp_samples: [{ value: 1, labels: '{absent="abydos", component="frr", interface="tr", local="192.0.2.11", maintenance="expected", member="abydos", multihop="false", peer="192.0.2.1", router="frr1", severity="warning", vrf="default"}' }]
      - expr: *BfdSessionDown
        eval_time: 28m # recovers
        exp_samples: []
      - expr: *BfdSessionDown
        eval_time: 40m # in maintenance
        exp_samples: [{ value: 1, labels: '{absent="abydos", component="frr", interface="tr", local="192.0.2.11", maintenance="expected", member="abydos", multihop="false", peer="192.0.2.1", router="frr1", severity="warning", vrf="default"}' }]

  - name: FrrDaemonDown
    interval: 1m
    input_series:
      - series: 'frr_daemon_up{router="frr1",daemon="bgpd"}'
        values: '1x9 0x7 1x12 0x7 1x4'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x30 1x12'
    promql_expr_test:
      - expr: &FrrDaemonDown sum without (alertname, alertstate) (ALERTS{alertname="FrrDaemonDown", alertstate="firing"})
        eval_time: 11m # silent
        exp_samples: []
      - expr: *FrrDaemonDown
        eval_time: 13m # fires
        exp_samples: [{ value: 1, labels: '{component="frr", daemon="bgpd", router="frr1", severity="warning"}' }]
      - expr: *FrrDaemonDown
        eval_time: 25m # recovers
        exp_samples: []
      - expr: *FrrDaemonDown
        eval_time: 34m # in maintenance
        exp_samples: [{ value: 1, labels: '{component="frr", daemon="bgpd", router="frr1", severity="warning"}' }]

  # bfdd crashes every four minutes, and is down for one. vrrpd restarts between two scrapes, so only its counter shows it. pimd is
  # restarted twice for an upgrade.
  - name: FrrDaemonDown
    interval: 1m
    input_series:
      - series: 'frr_daemon_up{router="frr1",daemon="bfdd"}'
        values: '1x9 0 1x2 0 1x2 0 1x50'
      - series: 'frr_daemon_up{router="frr2",daemon="vrrpd"}'
        values: '1x65'
      - series: 'frr_vrrp_advertisements_sent_total{router="frr2",proto="v4",vrid="7",interface="lan"}'
        values: '900+60x9 20+60x3 20+60x3 20+60x50'
      - series: 'frr_daemon_up{router="frr3",daemon="pimd"}'
        values: '1x9 0 1x4 0 1x50'
    promql_expr_test:
      - expr: *FrrDaemonDown
        eval_time: 14m
        exp_samples: []
      - expr: *FrrDaemonDown
        eval_time: 22m
        exp_samples:
          - { value: 1, labels: '{component="frr", daemon="bfdd", router="frr1", severity="warning"}' }
          - { value: 1, labels: '{component="frr", daemon="vrrpd", router="frr2", severity="warning"}' }
      - expr: *FrrDaemonDown
        eval_time: 60m
        exp_samples: []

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

  - name: VrrpFlapping
    interval: 1m
    input_series:
      - series: 'frr_vrrp_state_transitions_total{router="frr1",proto="v4",vrid="10",interface="uplink",subinterface="vrrp4-10"}'
        values: '0+0x9 0+1x14 15+0x37 15+1x14 30+0x4'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x62 1x19'
    promql_expr_test:
      - expr: &VrrpFlapping sum without (alertname, alertstate) (ALERTS{alertname="VrrpFlapping", alertstate="firing"})
        eval_time: 9m # silent
        exp_samples: []
      - expr: *VrrpFlapping
        eval_time: 20m # fires
        exp_samples: [{ value: 1, labels: '{component="frr", interface="uplink", proto="v4", router="frr1", severity="warning", subinterface="vrrp4-10", vrid="10"}' }]
      - expr: *VrrpFlapping
        eval_time: 57m # recovers
        exp_samples: []
      - expr: *VrrpFlapping
        eval_time: 1h13m # in maintenance
        exp_samples: [{ value: 1, labels: '{component="frr", interface="uplink", proto="v4", router="frr1", severity="warning", subinterface="vrrp4-10", vrid="10"}' }]

  - name: BfdSessionFlapping
    interval: 1m
    input_series:
      - series: 'frr_bfd_peer_session_down_total{router="frr1",local="192.0.2.2",peer="192.0.2.1",vrf="default",interface="uplink",multihop="false"}'
        values: '0+0x9 0+1x14 15+0x37 15+1x14 30+0x4'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x62 1x19'
    promql_expr_test:
      - expr: &BfdSessionFlapping sum without (alertname, alertstate) (ALERTS{alertname="BfdSessionFlapping", alertstate="firing"})
        eval_time: 9m # silent
        exp_samples: []
      - expr: *BfdSessionFlapping
        eval_time: 20m # fires
        exp_samples: [{ value: 1, labels: '{component="frr", interface="uplink", local="192.0.2.2", multihop="false", peer="192.0.2.1", router="frr1", severity="warning", vrf="default"}' }]
      - expr: *BfdSessionFlapping
        eval_time: 61m # recovers
        exp_samples: []
      - expr: *BfdSessionFlapping
        eval_time: 1h13m # in maintenance
        exp_samples: [{ value: 1, labels: '{component="frr", interface="uplink", local="192.0.2.2", multihop="false", peer="192.0.2.1", router="frr1", severity="warning", vrf="default"}' }]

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
