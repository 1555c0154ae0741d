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
    alert_rule_test:
      # silent
      - eval_time: 9m
        alertname: BgpTransitLost
        exp_alerts: []
      # fires
      - eval_time: 12m
        alertname: BgpTransitLost
        exp_alerts:
          - exp_labels:
              afi: 'ipv4'
              component: 'frr'
              severity: 'critical'
              vrf: 'default'
            exp_annotations:
              summary: No session with any provider (ipv4)
              description: No router has an established session with any provider for ipv4. The cluster has no internet access for this address family. Run vtysh -c 'show bgp summary' on each router, check the WAN links, then call the provider.
              runbook_url: '/runbooks/BgpTransitLost.md'
              dashboard_url: '/d/rackwatch-routing'
              dashboard_panel: '71525'
              verdict: ''
      # recovers
      - eval_time: 30m
        alertname: BgpTransitLost
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="BgpTransitLost", alertstate="firing"}'
        eval_time: 38m
        exp_samples:
          - labels: 'ALERTS{afi="ipv4", alertname="BgpTransitLost", alertstate="firing", component="frr", severity="critical", vrf="default"}'
            value: 1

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
    alert_rule_test:
      # silent
      - eval_time: 11m
        alertname: BgpTransitGone
        exp_alerts: []
      # fires
      - eval_time: 20m
        alertname: BgpTransitGone
        exp_alerts:
          - exp_labels:
              afi: 'ipv4'
              component: 'frr'
              severity: 'critical'
              vrf: 'default'
            exp_annotations:
              summary: No router has a configured session with a provider any more (ipv4)
              description: There were sessions with providers for ipv4 within the last day, and now no router lists any, up or down. bgpd does not run, or has lost its configuration. Run vtysh -c 'show bgp summary' and systemctl status frr on each router, then check /etc/frr/daemons and frr.conf.
              runbook_url: '/runbooks/BgpTransitGone.md'
              dashboard_url: '/d/rackwatch-routing'
              dashboard_panel: '71525'
              verdict: ''
      # recovers
      - eval_time: 36m
        alertname: BgpTransitGone
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="BgpTransitGone", alertstate="firing"}'
        eval_time: 50m
        exp_samples:
          - labels: 'ALERTS{afi="ipv4", alertname="BgpTransitGone", alertstate="firing", component="frr", severity="critical", vrf="default"}'
            value: 1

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
    alert_rule_test:
      # silent
      - eval_time: 9m
        alertname: VrrpMasterCount
        exp_alerts: []
      # fires
      - eval_time: 12m
        alertname: VrrpMasterCount
        exp_alerts:
          - exp_labels:
              address: '198.51.100.1'
              afi: 'ipv4'
              component: 'frr'
              severity: 'critical'
              vrid: '10'
            exp_annotations:
              summary: 'Virtual router 10 at 198.51.100.1 has 2 masters'
              description: Virtual router 10 with the address 198.51.100.1 has 2 masters instead of one. Without a master, OVN networks have no external access; with two, half of the packets are lost. Run vtysh -c 'show vrrp' on each router, then check the uplink VLAN.
              runbook_url: '/runbooks/VrrpMasterCount.md'
              dashboard_url: '/d/rackwatch-routing'
              dashboard_panel: '76644'
              verdict: ''
      # recovers
      - eval_time: 24m
        alertname: VrrpMasterCount
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="VrrpMasterCount", alertstate="firing"}'
        eval_time: 32m
        exp_samples:
          - labels: 'ALERTS{address="198.51.100.1", afi="ipv4", alertname="VrrpMasterCount", alertstate="firing", component="frr", severity="critical", vrid="10"}'
            value: 1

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
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x35 1x13'
    alert_rule_test:
      # silent
      - eval_time: 12m
        alertname: BgpTransitPeerDown
        exp_alerts: []
      # fires
      - eval_time: 14m
        alertname: BgpTransitPeerDown
        exp_alerts:
          - exp_labels:
              afi: 'ipv4'
              component: 'frr'
              peer: '192.0.2.1'
              peer_as: '64500'
              severity: 'warning'
              vrf: 'default'
            exp_annotations:
              summary: No router has a session with the provider's router 192.0.2.1 (ipv4)
              description: None of our routers has a session with 192.0.2.1 (AS 64500) for ipv4. The remaining provider is a single point of failure. vtysh -c 'show bgp neighbors 192.0.2.1' shows why the last session ended. Call the provider.
              runbook_url: '/runbooks/BgpTransitPeerDown.md'
              dashboard_url: '/d/rackwatch-routing'
              dashboard_panel: '71525'
              verdict: ''
      # recovers
      - eval_time: 30m
        alertname: BgpTransitPeerDown
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="BgpTransitPeerDown", alertstate="firing"}'
        eval_time: 40m
        exp_samples:
          - labels: 'ALERTS{afi="ipv4", alertname="BgpTransitPeerDown", alertstate="firing", component="frr", peer="192.0.2.1", peer_as="64500", severity="warning", vrf="default"}'
            value: 1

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
    alert_rule_test:
      # silent
      - eval_time: 12m
        alertname: BgpTransitSessionDown
        exp_alerts: []
      # fires
      - eval_time: 14m
        alertname: BgpTransitSessionDown
        exp_alerts:
          - exp_labels:
              afi: 'ipv4'
              component: 'frr'
              local_as: '64512'
              peer: '192.0.2.1'
              peer_as: '64500'
              router: 'frr1'
              severity: 'warning'
              vrf: 'default'
            exp_annotations:
              summary: 'frr1 has no session with provider 192.0.2.1 (ipv4)'
              description: frr1 has had no ipv4 session with 192.0.2.1 (AS 64500) for three minutes. Other routers still have a session with it. Run vtysh -c 'show bgp neighbors 192.0.2.1' there, then ping the peer from there.
              runbook_url: '/runbooks/BgpTransitSessionDown.md'
              dashboard_url: '/d/rackwatch-routing'
              dashboard_panel: '71525'
              verdict: ''
      # recovers
      - eval_time: 28m
        alertname: BgpTransitSessionDown
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="BgpTransitSessionDown", alertstate="firing"}'
        eval_time: 38m
        exp_samples:
          - labels: 'ALERTS{afi="ipv4", alertname="BgpTransitSessionDown", alertstate="firing", component="frr", local_as="64512", peer="192.0.2.1", peer_as="64500", router="frr1", severity="warning", vrf="default"}'
            value: 1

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
    alert_rule_test:
      # silent
      - eval_time: 19m
        alertname: BgpSessionDown
        exp_alerts: []
      # fires
      - eval_time: 21m
        alertname: BgpSessionDown
        exp_alerts:
          - exp_labels:
              absent: 'abydos'
              afi: 'ipv4'
              component: 'frr'
              local_as: '64512'
              maintenance: 'expected'
              member: 'langara'
              peer: '172.17.0.11'
              peer_as: '64500'
              router: 'frr1'
              safi: 'unicast'
              severity: 'warning'
              vrf: 'default'
            exp_annotations:
              summary: 'frr1 has no session with 172.17.0.11 (ipv4)'
              description: frr1 has had no ipv4 session with 172.17.0.11 (AS 64500) for ten minutes. The routes of this peer are only reachable through others, or not at all. Run vtysh -c 'show bgp neighbors 172.17.0.11' there.
              runbook_url: '/runbooks/BgpSessionDown.md'
              dashboard_url: '/d/rackwatch-routing'
              dashboard_panel: '71525'
              verdict: ''
      # recovers
      - eval_time: 33m
        alertname: BgpSessionDown
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="BgpSessionDown", alertstate="firing"}'
        eval_time: 50m
        exp_samples:
          - labels: 'ALERTS{absent="abydos", afi="ipv4", alertname="BgpSessionDown", alertstate="firing", component="frr", local_as="64512", maintenance="expected", member="langara", peer="172.17.0.11", peer_as="64500", router="frr1", safi="unicast", severity="warning", vrf="default"}'
            value: 1

  - name: BgpSessionFlapping
    interval: 1m
    input_series:
      - series: 'frr_bgp_peer_dropped_total{router="frr1",vrf="default",local_as="64512",peer="192.0.2.1",peer_as="64500"}'
        values: '0+0x9 0+1x14 15+0x37 15+1x14 30+0x4'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x62 1x19'
    alert_rule_test:
      # silent
      - eval_time: 9m
        alertname: BgpSessionFlapping
        exp_alerts: []
      # fires
      - eval_time: 20m
        alertname: BgpSessionFlapping
        exp_alerts:
          - exp_labels:
              component: 'frr'
              local_as: '64512'
              peer: '192.0.2.1'
              peer_as: '64500'
              router: 'frr1'
              severity: 'warning'
              vrf: 'default'
            exp_annotations:
              summary: 'The session of frr1 with 192.0.2.1 flaps'
              description: frr1 has lost its session with 192.0.2.1 (AS 64500) 10 times within half an hour. Each time, its routes are withdrawn and announced again. vtysh -c 'show bgp neighbors 192.0.2.1' shows the last notification.
              runbook_url: '/runbooks/BgpSessionFlapping.md'
              dashboard_url: '/d/rackwatch-routing'
              dashboard_panel: '77393'
              verdict: ''
      # recovers
      - eval_time: 61m
        alertname: BgpSessionFlapping
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="BgpSessionFlapping", alertstate="firing"}'
        eval_time: 1h13m
        exp_samples:
          - labels: 'ALERTS{alertname="BgpSessionFlapping", alertstate="firing", component="frr", local_as="64512", peer="192.0.2.1", peer_as="64500", router="frr1", severity="warning", vrf="default"}'
            value: 1

  - name: BgpPrefixLimitHit
    interval: 1m
    input_series:
      - series: 'frr_bgp_peer_prefix_limit_hit{router="frr1",vrf="default",local_as="64512",peer="192.0.2.1",peer_as="64500"}'
        values: '0x9 1x6 0x12 1x6 0x4'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x29 1x11'
    alert_rule_test:
      # silent
      - eval_time: 9m
        alertname: BgpPrefixLimitHit
        exp_alerts: []
      # fires
      - eval_time: 12m
        alertname: BgpPrefixLimitHit
        exp_alerts:
          - exp_labels:
              component: 'frr'
              local_as: '64512'
              peer: '192.0.2.1'
              peer_as: '64500'
              router: 'frr1'
              severity: 'warning'
              vrf: 'default'
            exp_annotations:
              summary: frr1 closed the session with 192.0.2.1 because of too many prefixes
              description: frr1 closed the session with 192.0.2.1 (AS 64500), which sent more prefixes than allowed. The peer leaks routes, or the limit is too low. Only run clear bgp 192.0.2.1 when you know the cause.
              runbook_url: '/runbooks/BgpPrefixLimitHit.md'
              dashboard_url: '/d/rackwatch-routing'
              dashboard_panel: '71525'
              verdict: ''
      # recovers
      - eval_time: 24m
        alertname: BgpPrefixLimitHit
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="BgpPrefixLimitHit", alertstate="firing"}'
        eval_time: 32m
        exp_samples:
          - labels: 'ALERTS{alertname="BgpPrefixLimitHit", alertstate="firing", component="frr", local_as="64512", peer="192.0.2.1", peer_as="64500", router="frr1", severity="warning", vrf="default"}'
            value: 1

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
    alert_rule_test:
      # silent
      - eval_time: 14m
        alertname: BfdSessionDown
        exp_alerts: []
      # fires
      - eval_time: 16m
        alertname: BfdSessionDown
        exp_alerts:
          - exp_labels:
              absent: 'abydos'
              component: 'frr'
              interface: 'tr'
              local: '192.0.2.11'
              maintenance: 'expected'
              member: 'abydos'
              multihop: 'false'
              peer: '192.0.2.1'
              router: 'frr1'
              severity: 'warning'
              vrf: 'default'
            exp_annotations:
              summary: 'BFD between frr1 and 192.0.2.1 is down'
              description: The BFD session of frr1 with 192.0.2.1 has been down for five minutes, so a failed link is only detected after the hold time of BGP. Run vtysh -c 'show bfd peer 192.0.2.1' there.
              runbook_url: '/runbooks/BfdSessionDown.md'
              dashboard_url: '/d/rackwatch-routing'
              dashboard_panel: '62390'
              verdict: ''
      # recovers
      - eval_time: 28m
        alertname: BfdSessionDown
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="BfdSessionDown", alertstate="firing"}'
        eval_time: 40m
        exp_samples:
          - labels: 'ALERTS{absent="abydos", alertname="BfdSessionDown", alertstate="firing", component="frr", interface="tr", local="192.0.2.11", maintenance="expected", member="abydos", multihop="false", peer="192.0.2.1", router="frr1", severity="warning", vrf="default"}'
            value: 1

  - name: FrrDaemonDown
    interval: 1m
    input_series:
      - series: 'frr_daemon_up{router="frr1",daemon="bgpd"}'
        values: '1x9 0x7 1x12 0x7 1x4'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x30 1x12'
    alert_rule_test:
      # silent
      - eval_time: 11m
        alertname: FrrDaemonDown
        exp_alerts: []
      # fires
      - eval_time: 13m
        alertname: FrrDaemonDown
        exp_alerts:
          - exp_labels:
              component: 'frr'
              daemon: 'bgpd'
              router: 'frr1'
              severity: 'warning'
            exp_annotations:
              summary: 'bgpd on frr1 is down'
              description: 'watchfrr on frr1 has found bgpd down or hanging for two minutes. Read journalctl -u frr there, then run systemctl restart frr, which ends all its sessions.'
              runbook_url: '/runbooks/FrrDaemonDown.md'
              dashboard_url: '/d/rackwatch-routing'
              dashboard_panel: '29945'
              verdict: ''
      # recovers
      - eval_time: 25m
        alertname: FrrDaemonDown
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="FrrDaemonDown", alertstate="firing"}'
        eval_time: 34m
        exp_samples:
          - labels: 'ALERTS{alertname="FrrDaemonDown", alertstate="firing", component="frr", daemon="bgpd", router="frr1", severity="warning"}'
            value: 1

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
    alert_rule_test:
      - eval_time: 14m
        alertname: FrrDaemonDown
        exp_alerts: []
      - eval_time: 22m
        alertname: FrrDaemonDown
        exp_alerts:
          - exp_labels:
              component: 'frr'
              daemon: 'bfdd'
              router: 'frr1'
              severity: 'warning'
            exp_annotations:
              summary: 'bfdd on frr1 crashes repeatedly'
              description: 'watchfrr on frr1 has found bfdd down or hanging at least 3 times within half an hour. Read journalctl -u frr there, then run systemctl restart frr, which ends all its sessions.'
              runbook_url: '/runbooks/FrrDaemonDown.md'
              dashboard_url: '/d/rackwatch-routing'
              dashboard_panel: '29945'
              verdict: ''
          - exp_labels:
              component: 'frr'
              daemon: 'vrrpd'
              router: 'frr2'
              severity: 'warning'
            exp_annotations:
              summary: 'vrrpd on frr2 crashes repeatedly'
              description: 'watchfrr on frr2 has found vrrpd down or hanging at least 3 times within half an hour. Read journalctl -u frr there, then run systemctl restart frr, which ends all its sessions.'
              runbook_url: '/runbooks/FrrDaemonDown.md'
              dashboard_url: '/d/rackwatch-routing'
              dashboard_panel: '29945'
              verdict: ''
      - eval_time: 60m
        alertname: FrrDaemonDown
        exp_alerts: []
    promql_expr_test: []

  - name: BgpdCrashing
    interval: 1m
    input_series:
      - series: 'frr_bgp_start_time_seconds{router="frr1"}'
        values: '0+0x9 0+1x14 15+0x37 15+1x14 30+0x4'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x62 1x19'
    alert_rule_test:
      # silent
      - eval_time: 9m
        alertname: BgpdCrashing
        exp_alerts: []
      # fires
      - eval_time: 20m
        alertname: BgpdCrashing
        exp_alerts:
          - exp_labels:
              component: 'frr'
              router: 'frr1'
              severity: 'warning'
            exp_annotations:
              summary: bgpd on frr1 restarts repeatedly
              description: bgpd on frr1 has started at least three times within half an hour. Each time, all its sessions end. journalctl -u frr there shows the reason. If an update of a peer causes the crash, it happens again with each session of this peer.
              runbook_url: '/runbooks/BgpdCrashing.md'
              dashboard_url: '/d/rackwatch-routing'
              dashboard_panel: '56961'
              verdict: ''
      # recovers
      - eval_time: 61m
        alertname: BgpdCrashing
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="BgpdCrashing", alertstate="firing"}'
        eval_time: 1h13m
        exp_samples:
          - labels: 'ALERTS{alertname="BgpdCrashing", alertstate="firing", component="frr", router="frr1", severity="warning"}'
            value: 1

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
      - expr: 'ALERTS{alertname="BgpdCrashing", alertstate="firing"}'
        eval_time: 25m
        exp_samples:
          - labels: 'ALERTS{alertname="BgpdCrashing", alertstate="firing", component="frr", router="frr2", severity="warning"}'
            value: 1

  - name: VrrpFlapping
    interval: 1m
    input_series:
      - series: 'frr_vrrp_state_transitions_total{router="frr1",proto="v4",vrid="10",interface="uplink",subinterface="vrrp4-10"}'
        values: '0+0x9 0+1x14 15+0x37 15+1x14 30+0x4'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x62 1x19'
    alert_rule_test:
      # silent
      - eval_time: 9m
        alertname: VrrpFlapping
        exp_alerts: []
      # fires
      - eval_time: 20m
        alertname: VrrpFlapping
        exp_alerts:
          - exp_labels:
              component: 'frr'
              interface: 'uplink'
              proto: 'v4'
              router: 'frr1'
              severity: 'warning'
              subinterface: 'vrrp4-10'
              vrid: '10'
            exp_annotations:
              summary: Virtual router 10 moves repeatedly between routers
              description: "Virtual router 10 on uplink of frr1 has changed its state more than six times within half an hour. Each time, connections through its address are interrupted. Advertisements are lost: check the switch and the load of the routers."
              runbook_url: '/runbooks/VrrpFlapping.md'
              dashboard_url: '/d/rackwatch-routing'
              dashboard_panel: '56961'
              verdict: ''
      # recovers
      - eval_time: 57m
        alertname: VrrpFlapping
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="VrrpFlapping", alertstate="firing"}'
        eval_time: 1h13m
        exp_samples:
          - labels: 'ALERTS{alertname="VrrpFlapping", alertstate="firing", component="frr", interface="uplink", proto="v4", router="frr1", severity="warning", subinterface="vrrp4-10", vrid="10"}'
            value: 1

  - name: BfdSessionFlapping
    interval: 1m
    input_series:
      - series: 'frr_bfd_peer_session_down_total{router="frr1",local="192.0.2.2",peer="192.0.2.1",vrf="default",interface="uplink",multihop="false"}'
        values: '0+0x9 0+1x14 15+0x37 15+1x14 30+0x4'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x62 1x19'
    alert_rule_test:
      # silent
      - eval_time: 9m
        alertname: BfdSessionFlapping
        exp_alerts: []
      # fires
      - eval_time: 20m
        alertname: BfdSessionFlapping
        exp_alerts:
          - exp_labels:
              component: 'frr'
              interface: 'uplink'
              local: '192.0.2.2'
              multihop: 'false'
              peer: '192.0.2.1'
              router: 'frr1'
              severity: 'warning'
              vrf: 'default'
            exp_annotations:
              summary: 'BFD between frr1 and 192.0.2.1 flaps'
              description: The BFD session of frr1 with 192.0.2.1 has gone down at least three times within half an hour, and with it BGP. Packets are lost, or the timers are too short for the link. Run vtysh -c 'show bfd peer 192.0.2.1 counters' there.
              runbook_url: '/runbooks/BfdSessionFlapping.md'
              dashboard_url: '/d/rackwatch-routing'
              dashboard_panel: '56961'
              verdict: ''
      # recovers
      - eval_time: 61m
        alertname: BfdSessionFlapping
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="BfdSessionFlapping", alertstate="firing"}'
        eval_time: 1h13m
        exp_samples:
          - labels: 'ALERTS{alertname="BfdSessionFlapping", alertstate="firing", component="frr", interface="uplink", local="192.0.2.2", multihop="false", peer="192.0.2.1", router="frr1", severity="warning", vrf="default"}'
            value: 1

  - name: RpkiCachesGone
    interval: 1m
    input_series:
      - series: 'frr_rpki_cache_state{router="frr1",vrf="default",mode="tcp",host="192.0.2.50",port="3323"}'
        values: '1x9 0x30 1x30 0x30 1x4'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x72 1x34'
    alert_rule_test:
      # silent
      - eval_time: 9m
        alertname: RpkiCachesGone
        exp_alerts: []
      # fires
      - eval_time: 28m
        alertname: RpkiCachesGone
        exp_alerts:
          - exp_labels:
              component: 'frr'
              router: 'frr1'
              severity: 'info'
              vrf: 'default'
            exp_annotations:
              summary: 'frr1 has no connection to any RPKI cache'
              description: bgpd on frr1 is connected to none of its RPKI caches. When their data has expired, it cannot detect hijacked prefixes. Run vtysh -c 'show rpki cache-connection' there, then check the validator.
              runbook_url: '/runbooks/RpkiCachesGone.md'
              dashboard_url: '/d/rackwatch-routing'
              dashboard_panel: '29945'
              verdict: ''
      # recovers
      - eval_time: 60m
        alertname: RpkiCachesGone
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="RpkiCachesGone", alertstate="firing"}'
        eval_time: 95m
        exp_samples:
          - labels: 'ALERTS{alertname="RpkiCachesGone", alertstate="firing", component="frr", router="frr1", severity="info", vrf="default"}'
            value: 1
