# One test an alert: silent, firing, firing or not in maintenance (the labels that mute it in Alertmanager), and over.
rule_files:
  - ../rules/ovn.yml
evaluation_interval: 1m
tests:
  - name: OvnGatewayUnbound
    interval: 1m
    input_series:
      - series: 'ovn_gateway_unbound{network="lxd-net4"}'
        values: '0x9 1x7 0x12 1x7 0x4'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x30 1x12'
    alert_rule_test:
      # silent
      - eval_time: 11m
        alertname: OvnGatewayUnbound
        exp_alerts: []
      # fires
      - eval_time: 13m
        alertname: OvnGatewayUnbound
        exp_alerts:
          - exp_labels:
              component: 'ovn'
              network: 'lxd-net4'
              severity: 'critical'
            exp_annotations:
              summary: 'Network lxd-net4 has no gateway'
              description: The gateway of lxd-net4 has had no chassis for two minutes. Its instances have no external connection in either direction. Run ovn-sbctl show, then systemctl status ovn-controller on the members that can have the gateway.
              runbook_url: '/runbooks/OvnGatewayUnbound.md'
              dashboard_url: '/d/rackwatch-network'
              dashboard_panel: '61773'
              verdict: ''
      # recovers
      - eval_time: 25m
        alertname: OvnGatewayUnbound
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="OvnGatewayUnbound", alertstate="firing"}'
        eval_time: 34m
        exp_samples:
          - labels: 'ALERTS{alertname="OvnGatewayUnbound", alertstate="firing", component="ovn", network="lxd-net4", severity="critical"}'
            value: 1

  - name: OvnDatabaseNoQuorum
    interval: 1m
    input_series:
      - series: 'ovn_db_servers_connected{db="northbound"}'
        values: '2x9 0x6 2x14 0x6 2x4'
      - series: 'ovn_db_servers{db="northbound"}'
        values: '3x43'
      # of another cluster one server is reached, which is in contact with the others
      - series: 'ovn_db_servers_connected{cluster="far",db="northbound"}'
        values: '1x43'
      - series: 'ovn_db_servers{cluster="far",db="northbound"}'
        values: '3x43'
      # relays alone have no quorum to lose
      - series: 'ovn_db_servers_connected{db="southbound"}'
        values: '0x43'
      - series: 'ovn_db_servers{db="southbound"}'
        values: '0x43'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x31 1x11'
    alert_rule_test:
      # silent
      - eval_time: 9m
        alertname: OvnDatabaseNoQuorum
        exp_alerts: []
      # fires
      - eval_time: 12m
        alertname: OvnDatabaseNoQuorum
        exp_alerts:
          - exp_labels:
              component: 'ovn'
              db: 'northbound'
              severity: 'critical'
            exp_annotations:
              summary: 'OVN''s northbound database has no quorum'
              description: No server of OVN's northbound database is connected to a majority. Existing traffic continues, but no change has an effect, including new instances and failovers. Run ovs-appctl cluster/status on each member. With rackwatch's inhibition rules, this mutes 15 kinds of alert about its effects.
              runbook_url: '/runbooks/OvnDatabaseNoQuorum.md'
              dashboard_url: '/d/rackwatch-network'
              dashboard_panel: '72470'
              verdict: ''
      # recovers
      - eval_time: 30m
        alertname: OvnDatabaseNoQuorum
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="OvnDatabaseNoQuorum", alertstate="firing"}'
        eval_time: 34m
        exp_samples:
          - labels: 'ALERTS{alertname="OvnDatabaseNoQuorum", alertstate="firing", component="ovn", db="northbound", severity="critical"}'
            value: 1

  - name: OvnDatabaseNoLeader
    interval: 1m
    input_series:
      - series: 'ovn_db_leader{db="southbound",server="10.0.0.11:6642"}'
        values: '1x9 0x6 1x12 0x6 1x4'
      - series: 'ovn_db_leader{db="southbound",server="10.0.0.12:6642"}'
        values: '0x41'
      - series: 'ovn_db_servers{db="southbound"}'
        values: '2x41'
      - series: 'ovn_db_servers_connected{db="southbound"}'
        values: '2x9 0x6 2x12 0x6 2x4'
      # of another database only a follower is watched, and of a third only a relay
      - series: 'ovn_db_leader{db="northbound",server="10.0.0.12:6641"}'
        values: '0x41'
      - series: 'ovn_db_servers{db="northbound"}'
        values: '1x41'
      - series: 'ovn_db_servers_connected{db="northbound"}'
        values: '1x41'
      - series: 'ovn_db_leader{cluster="far",db="southbound",server="10.9.0.1:6642"}'
        values: '0x41'
      - series: 'ovn_db_servers{cluster="far",db="southbound"}'
        values: '0x41'
      - series: 'ovn_db_servers_connected{cluster="far",db="southbound"}'
        values: '0x41'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x29 1x11'
    alert_rule_test:
      # silent
      - eval_time: 9m
        alertname: OvnDatabaseNoLeader
        exp_alerts: []
      # fires
      - eval_time: 12m
        alertname: OvnDatabaseNoLeader
        exp_alerts:
          - exp_labels:
              component: 'ovn'
              db: 'southbound'
              severity: 'critical'
            exp_annotations:
              summary: 'OVN''s southbound database has no leader'
              description: OVN's southbound database has had no leader for a minute, so nothing can be written. ovs-appctl cluster/status on each member shows which servers are missing.
              runbook_url: '/runbooks/OvnDatabaseNoLeader.md'
              dashboard_url: '/d/rackwatch-network'
              dashboard_panel: '35025'
              verdict: ''
      # recovers
      - eval_time: 24m
        alertname: OvnDatabaseNoLeader
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="OvnDatabaseNoLeader", alertstate="firing"}'
        eval_time: 32m
        exp_samples:
          - labels: 'ALERTS{alertname="OvnDatabaseNoLeader", alertstate="firing", component="ovn", db="southbound", severity="critical"}'
            value: 1

  - name: OvnNorthdStuck
    interval: 1m
    input_series:
      - series: 'ovn_nb_cfg'
        values: '100x9 103x10 100x12 103x10 100x4'
      - series: 'ovn_sb_cfg'
        values: '100x49'
      # so many changes that each scrape sees one on its way
      - series: 'ovn_nb_cfg{cluster="busy"}'
        values: '500+35x49'
      - series: 'ovn_sb_cfg{cluster="busy"}'
        values: '498+35x49'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x33 1x15'
    alert_rule_test:
      # silent
      - eval_time: 14m
        alertname: OvnNorthdStuck
        exp_alerts: []
      # fires
      - eval_time: 16m
        alertname: OvnNorthdStuck
        exp_alerts:
          - exp_labels:
              component: 'ovn'
              severity: 'critical'
            exp_annotations:
              summary: ovn-northd does not process changes
              description: ovn-northd has been 3 changes behind the northbound database for five minutes. New instances have no network, and moved ones lose theirs. Run systemctl status ovn-northd on each member; one of them must be active.
              runbook_url: '/runbooks/OvnNorthdStuck.md'
              dashboard_url: '/d/rackwatch-network'
              dashboard_panel: '84718'
              verdict: ''
      # recovers
      - eval_time: 28m
        alertname: OvnNorthdStuck
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="OvnNorthdStuck", alertstate="firing"}'
        eval_time: 40m
        exp_samples:
          - labels: 'ALERTS{alertname="OvnNorthdStuck", alertstate="firing", component="ovn", severity="critical"}'
            value: 1

  # with the name of the network in LXD or Incus
  - name: OvnGatewayUnbound
    interval: 1m
    input_series:
      - series: 'ovn_gateway_unbound{network="incus-net3"}'
        values: '1x5'
      - series: 'ovn_network_info{network="incus-net3",lxd_network="default",project="web"}'
        values: '1x5'
    alert_rule_test:
      - eval_time: 4m
        alertname: OvnGatewayUnbound
        exp_alerts:
          - exp_labels:
              component: 'ovn'
              network: 'incus-net3'
              severity: 'critical'
            exp_annotations:
              summary: Network web/default has no gateway
              description: The gateway of web/default has had no chassis for two minutes. Its instances have no external connection in either direction. Run ovn-sbctl show, then systemctl status ovn-controller on the members that can have the gateway.
              runbook_url: '/runbooks/OvnGatewayUnbound.md'
              dashboard_url: '/d/rackwatch-network'
              dashboard_panel: '61773'
              verdict: ''
    promql_expr_test: []

  - name: OvnPortDown
    interval: 1m
    input_series:
      - series: 'ovn_port_up{project="infra",name="dns1",device="eth0",network="infra",member="abydos"}'
        values: '1x9 0x10 1x12 0x10 1x4'
      - series: 'lxd_instance_state{project="infra",name="dns1",state="running"}'
        values: '1x49'
      - series: 'ovn_port_up{project="lab",name="off",device="eth0",network="lab",member="abydos"}'
        values: '0x49'
      - series: 'lxd_instance_state{project="lab",name="off",state="running"}'
        values: '0x49'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x33 1x15'
    alert_rule_test:
      # silent
      - eval_time: 14m
        alertname: OvnPortDown
        exp_alerts: []
      # fires
      - eval_time: 16m
        alertname: OvnPortDown
        exp_alerts:
          - exp_labels:
              absent: 'abydos'
              component: 'ovn'
              device: 'eth0'
              member: 'abydos'
              name: 'dns1'
              network: 'infra'
              project: 'infra'
              scope: 'member'
              severity: 'warning'
            exp_annotations:
              summary: 'dns1 (infra) has no network on eth0'
              description: dns1 runs, but its port eth0 on network infra has been down for five minutes. Run systemctl status ovn-controller and ovs-vsctl show on abydos.
              runbook_url: '/runbooks/OvnPortDown.md'
              dashboard_url: '/d/rackwatch-instance'
              dashboard_panel: '95417'
              verdict: ''
      # recovers
      - eval_time: 28m
        alertname: OvnPortDown
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="OvnPortDown", alertstate="firing"}'
        eval_time: 40m
        exp_samples:
          - labels: 'ALERTS{alertname="OvnPortDown", alertstate="firing", absent="abydos", component="ovn", device="eth0", member="abydos", name="dns1", network="infra", project="infra", scope="member", severity="warning"}'
            value: 1

  - name: OvnPortMisplaced
    interval: 1m
    input_series:
      - series: 'ovn_port_location_mismatch{project="infra",name="dns1",device="eth0",network="infra",member="abydos"}'
        values: '0x9 1x10 0x12 1x10 0x4'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x33 1x15'
    alert_rule_test:
      # silent
      - eval_time: 14m
        alertname: OvnPortMisplaced
        exp_alerts: []
      # fires
      - eval_time: 16m
        alertname: OvnPortMisplaced
        exp_alerts:
          - exp_labels:
              component: 'ovn'
              device: 'eth0'
              member: 'abydos'
              name: 'dns1'
              network: 'infra'
              project: 'infra'
              severity: 'warning'
            exp_annotations:
              summary: 'The port of dns1 (infra) is bound on the wrong member'
              description: OVN has bound eth0 of dns1 on abydos, but the instance runs on another member, so it gets no traffic. Search for a leftover interface on abydos with ovs-vsctl find interface external_ids:iface-id!="".
              runbook_url: '/runbooks/OvnPortMisplaced.md'
              dashboard_url: '/d/rackwatch-instance'
              dashboard_panel: '95417'
              verdict: ''
      # recovers
      - eval_time: 28m
        alertname: OvnPortMisplaced
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="OvnPortMisplaced", alertstate="firing"}'
        eval_time: 40m
        exp_samples:
          - labels: 'ALERTS{alertname="OvnPortMisplaced", alertstate="firing", component="ovn", device="eth0", member="abydos", name="dns1", network="infra", project="infra", severity="warning"}'
            value: 1

  - name: OvnDatabaseServerDown
    interval: 1m
    input_series:
      - series: 'ovn_db_up{db="northbound",server="10.0.0.11:6641"}'
        values: '1x9 0x10 1x12 0x10 1x4'
      - series: 'rackwatch_absence_info{absent="abydos",server="10.0.0.11:6641"}'
        values: '1x50'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x33 1x15'
    alert_rule_test:
      # silent
      - eval_time: 14m
        alertname: OvnDatabaseServerDown
        exp_alerts: []
      # fires
      - eval_time: 16m
        alertname: OvnDatabaseServerDown
        exp_alerts:
          - exp_labels:
              absent: 'abydos'
              component: 'ovn'
              db: 'northbound'
              maintenance: 'expected'
              server: '10.0.0.11:6641'
              severity: 'warning'
            exp_annotations:
              summary: 'OVN''s northbound server 10.0.0.11:6641 does not answer'
              description: The server 10.0.0.11:6641 of OVN's northbound database has not responded for five minutes. The others continue, but with three servers the next failure stops the database. Run systemctl status ovn-central there.
              runbook_url: '/runbooks/OvnDatabaseServerDown.md'
              dashboard_url: '/d/rackwatch-network'
              dashboard_panel: '72470'
              verdict: ''
      # recovers
      - eval_time: 28m
        alertname: OvnDatabaseServerDown
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="OvnDatabaseServerDown", alertstate="firing"}'
        eval_time: 40m
        exp_samples:
          - labels: 'ALERTS{absent="abydos", alertname="OvnDatabaseServerDown", alertstate="firing", component="ovn", db="northbound", maintenance="expected", server="10.0.0.11:6641", severity="warning"}'
            value: 1

  - name: OvnDatabaseServerCutOff
    interval: 1m
    input_series:
      - series: 'ovn_db_connected{db="northbound",server="10.0.0.11:6641"}'
        values: '1x9 0x10 1x12 0x10 1x4'
      - series: 'ovn_db_up{db="northbound",server="10.0.0.11:6641"}'
        values: '1x49'
      - series: 'rackwatch_absence_info{absent="abydos",server="10.0.0.11:6641"}'
        values: '1x50'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x33 1x15'
    alert_rule_test:
      # silent
      - eval_time: 14m
        alertname: OvnDatabaseServerCutOff
        exp_alerts: []
      # fires
      - eval_time: 16m
        alertname: OvnDatabaseServerCutOff
        exp_alerts:
          - exp_labels:
              absent: 'abydos'
              component: 'ovn'
              db: 'northbound'
              maintenance: 'expected'
              server: '10.0.0.11:6641'
              severity: 'warning'
            exp_annotations:
              summary: OVN's northbound server 10.0.0.11:6641 is disconnected from the others
              description: 10.0.0.11:6641 returns old data, because it has not been connected to a majority of OVN's northbound servers for five minutes. ovs-appctl cluster/status there names the missing server.
              runbook_url: '/runbooks/OvnDatabaseServerCutOff.md'
              dashboard_url: '/d/rackwatch-network'
              dashboard_panel: '72470'
              verdict: ''
      # recovers
      - eval_time: 28m
        alertname: OvnDatabaseServerCutOff
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="OvnDatabaseServerCutOff", alertstate="firing"}'
        eval_time: 40m
        exp_samples:
          - labels: 'ALERTS{absent="abydos", alertname="OvnDatabaseServerCutOff", alertstate="firing", component="ovn", db="northbound", maintenance="expected", server="10.0.0.11:6641", severity="warning"}'
            value: 1

  - name: OvnDatabaseSplit
    interval: 1m
    input_series:
      - series: 'ovn_db_info{db="northbound",server="10.0.0.12:6641",cid="bbbb",model="clustered",schema_version="7.0.0"}'
        values: 'stale _x9 1x10 stale _x12 1x10 stale _x4'
      - series: 'ovn_db_info{db="northbound",server="10.0.0.11:6641",cid="aaaa",model="clustered",schema_version="7.0.0"}'
        values: '1x49'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x33 1x15'
    alert_rule_test:
      # silent
      - eval_time: 14m
        alertname: OvnDatabaseSplit
        exp_alerts: []
      # fires
      - eval_time: 16m
        alertname: OvnDatabaseSplit
        exp_alerts:
          - exp_labels:
              component: 'ovn'
              db: 'northbound'
              severity: 'critical'
            exp_annotations:
              summary: 'The servers of OVN''s northbound database belong to 2 clusters'
              description: The servers of the northbound database have 2 different cluster ids, because one was created as a new cluster instead of joining. Chassis get different configurations. Compare ovs-appctl cluster/status on all members before you change anything.
              runbook_url: '/runbooks/OvnDatabaseSplit.md'
              dashboard_url: '/d/rackwatch-network'
              dashboard_panel: '72470'
              verdict: ''
      # recovers
      - eval_time: 29m
        alertname: OvnDatabaseSplit
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="OvnDatabaseSplit", alertstate="firing"}'
        eval_time: 40m
        exp_samples:
          - labels: 'ALERTS{alertname="OvnDatabaseSplit", alertstate="firing", component="ovn", db="northbound", severity="critical"}'
            value: 1

  - name: OvnChassisBehind
    interval: 1m
    input_series:
      - series: 'ovn_chassis_nb_cfg_lag{chassis="c1",member="abydos"}'
        values: '0x9 4x10 0x12 4x10 0x4'
      # so many changes that each scrape sees one or two on their way
      - series: 'ovn_chassis_nb_cfg_lag{cluster="busy",chassis="c1",member="langara"}'
        values: '2 1 1 3 1 2 2 1 3 1 1 2 1 3 2 1 1 2 3 1 2 1 1 2 1 3 1 1 2 1 2 1 3 1 1 2 1 2 1 1 2 1 3 1 2 1 1 2'
      # … and one that stops there
      - series: 'ovn_chassis_nb_cfg_lag{cluster="busy",chassis="c3",member="orilla"}'
        values: '1x9 36+35x8 1x29'
      - series: 'ovn_sb_cfg{cluster="busy"}'
        values: '498+35x49'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x33 1x15'
    alert_rule_test:
      # silent
      - eval_time: 14m
        alertname: OvnChassisBehind
        exp_alerts: []
      # fires
      - eval_time: 18m
        alertname: OvnChassisBehind
        exp_alerts:
          - exp_labels:
              absent: 'abydos'
              chassis: 'c1'
              component: 'ovn'
              member: 'abydos'
              scope: 'member'
              severity: 'warning'
            exp_annotations:
              summary: 'ovn-controller on abydos is 4 changes behind'
              description: The ovn-controller on abydos has not confirmed the newest configuration for five minutes. Running instances there are not affected, but new or moved ones have no network. Run systemctl status ovn-controller on abydos.
              runbook_url: '/runbooks/OvnChassisBehind.md'
              dashboard_url: '/d/rackwatch-network'
              dashboard_panel: '84718'
              verdict: ''
          - exp_labels:
              absent: 'orilla'
              chassis: 'c3'
              cluster: 'busy'
              component: 'ovn'
              member: 'orilla'
              scope: 'member'
              severity: 'warning'
            exp_annotations:
              summary: 'ovn-controller on orilla is 316 changes behind'
              description: The ovn-controller on orilla has not confirmed the newest configuration for five minutes. Running instances there are not affected, but new or moved ones have no network. Run systemctl status ovn-controller on orilla.
              runbook_url: '/runbooks/OvnChassisBehind.md'
              dashboard_url: '/d/rackwatch-network'
              dashboard_panel: '84718'
              verdict: ''
      # recovers
      - eval_time: 28m
        alertname: OvnChassisBehind
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="OvnChassisBehind", alertstate="firing"}'
        eval_time: 40m
        exp_samples:
          - labels: 'ALERTS{alertname="OvnChassisBehind", alertstate="firing", absent="abydos", chassis="c1", component="ovn", member="abydos", scope="member", severity="warning"}'
            value: 1

  - name: OvnTunnelDown
    interval: 1m
    input_series:
      - series: 'ovn_tunnel_up{member="langara",peer="abydos",interface="ovn-8f1c2a-0"}'
        values: '1x9 0 0 0 _ 0 0 0 _ 0 0 0 1x9 0x20'
      # a blink, and another tunnel of the same member
      - series: 'ovn_tunnel_up{member="langara",peer="orilla",interface="ovn-77aa01-0"}'
        values: '1x9 0 1x32'
      # the same pair in a second cluster
      - series: 'ovn_tunnel_up{cluster="second",member="langara",peer="abydos",interface="ovn-8f1c2a-0"}'
        values: '1x42'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x29 1x12'
    alert_rule_test:
      # silent
      - eval_time: 11m
        alertname: OvnTunnelDown
        exp_alerts: []
      # fires
      - eval_time: 13m
        alertname: OvnTunnelDown
        exp_alerts:
          - exp_labels:
              absent: 'abydos'
              component: 'ovn'
              interface: 'ovn-8f1c2a-0'
              maintenance: 'expected'
              member: 'langara'
              peer: 'abydos'
              severity: 'warning'
            exp_annotations:
              summary: 'The tunnel from langara to abydos is down'
              description: Open vSwitch on langara has not reached abydos through the tunnel for two minutes. Instances on these members cannot reach each other, and gateways may move. Test ping between the tunnel addresses, with small and with full-sized packets.
              runbook_url: '/runbooks/OvnTunnelDown.md'
              dashboard_url: '/d/rackwatch-network'
              dashboard_panel: '10482'
              verdict: ''
      # recovers
      - eval_time: 28m
        alertname: OvnTunnelDown
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="OvnTunnelDown", alertstate="firing"}'
        eval_time: 36m
        exp_samples:
          - labels: 'ALERTS{absent="abydos", alertname="OvnTunnelDown", alertstate="firing", component="ovn", interface="ovn-8f1c2a-0", maintenance="expected", member="langara", peer="abydos", severity="warning"}'
            value: 1

  - name: OvnGatewayNotPreferred
    interval: 1m
    input_series:
      - series: 'ovn_gateway_on_preferred_chassis{network="lxd-net4"}'
        values: '1x9 0x65 1x12 0x65 1x4'
      - series: 'rackwatch_absence_info{absent="abydos",network="lxd-net4"}'
        values: '1x160'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x88 1x70'
    alert_rule_test:
      # silent
      - eval_time: 1h9m
        alertname: OvnGatewayNotPreferred
        exp_alerts: []
      # fires
      - eval_time: 1h11m
        alertname: OvnGatewayNotPreferred
        exp_alerts:
          - exp_labels:
              absent: 'abydos'
              component: 'ovn'
              maintenance: 'expected'
              network: 'lxd-net4'
              severity: 'info'
            exp_annotations:
              summary: The gateway of lxd-net4 is not on its preferred chassis
              description: The gateway of lxd-net4 has been on a chassis with a lower priority for an hour. The gateway works, but its preferred chassis does not. Compare ovn-sbctl show with ovn-nbctl list ha_chassis.
              runbook_url: '/runbooks/OvnGatewayNotPreferred.md'
              dashboard_url: '/d/rackwatch-network'
              dashboard_panel: '61773'
              verdict: ''
      # recovers
      - eval_time: 83m
        alertname: OvnGatewayNotPreferred
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="OvnGatewayNotPreferred", alertstate="firing"}'
        eval_time: 150m
        exp_samples:
          - labels: 'ALERTS{absent="abydos", alertname="OvnGatewayNotPreferred", alertstate="firing", component="ovn", maintenance="expected", network="lxd-net4", severity="info"}'
            value: 1

  - name: OvnBackendDown
    interval: 1m
    input_series:
      - series: 'ovn_service_monitor_state{network="lxd-net7",backend="10.103.0.13:443",protocol="tcp",state="offline"}'
        values: '0x9 1x10 0x12 1x10 0x4'
      - series: 'rackwatch_absence_info{absent="abydos",network="lxd-net7",backend="10.103.0.13:443"}'
        values: '1x50'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x33 1x15'
    alert_rule_test:
      # silent
      - eval_time: 14m
        alertname: OvnBackendDown
        exp_alerts: []
      # fires
      - eval_time: 16m
        alertname: OvnBackendDown
        exp_alerts:
          - exp_labels:
              absent: 'abydos'
              backend: '10.103.0.13:443'
              component: 'ovn'
              maintenance: 'expected'
              network: 'lxd-net7'
              protocol: 'tcp'
              severity: 'warning'
              state: 'offline'
            exp_annotations:
              summary: 'Backend 10.103.0.13:443 on lxd-net7 is offline'
              description: The health check of the load balancer has reported 10.103.0.13:443/tcp on lxd-net7 as offline for five minutes. The other backends take over its requests. Check the service in this instance.
              runbook_url: '/runbooks/OvnBackendDown.md'
              dashboard_url: '/d/rackwatch-network'
              dashboard_panel: '32947'
              verdict: ''
      # recovers
      - eval_time: 28m
        alertname: OvnBackendDown
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="OvnBackendDown", alertstate="firing"}'
        eval_time: 40m
        exp_samples:
          - labels: 'ALERTS{absent="abydos", alertname="OvnBackendDown", alertstate="firing", backend="10.103.0.13:443", component="ovn", maintenance="expected", network="lxd-net7", protocol="tcp", severity="warning", state="offline"}'
            value: 1

  - name: OvnLoadBalancerDown
    interval: 1m
    input_series:
      - series: 'ovn_load_balancer_backends_online{network="lxd-net7",vip="203.0.113.81:443",protocol="tcp"}'
        values: '2x9 0x20 1x29 0x30'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x59 1x31'
    alert_rule_test:
      # silent
      - eval_time: 9m
        alertname: OvnLoadBalancerDown
        exp_alerts: []
      # fires
      - eval_time: 15m
        alertname: OvnLoadBalancerDown
        exp_alerts:
          - exp_labels:
              component: 'ovn'
              network: 'lxd-net7'
              protocol: 'tcp'
              severity: 'critical'
              vip: '203.0.113.81:443'
            exp_annotations:
              summary: No backend of 203.0.113.81:443 responds
              description: The health checks of all backends of the load balancer at 203.0.113.81:443/tcp on lxd-net7 have failed for three minutes, and clients cannot connect. Check the service in one of its instances, then the health check itself.
              runbook_url: '/runbooks/OvnLoadBalancerDown.md'
              dashboard_url: '/d/rackwatch-network'
              dashboard_panel: '49528'
              verdict: ''
      # recovers
      - eval_time: 58m
        alertname: OvnLoadBalancerDown
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="OvnLoadBalancerDown", alertstate="firing"}'
        eval_time: 85m
        exp_samples:
          - labels: 'ALERTS{alertname="OvnLoadBalancerDown", alertstate="firing", component="ovn", network="lxd-net7", protocol="tcp", severity="critical", vip="203.0.113.81:443"}'
            value: 1

  # The server tells it of an Incus whose OVN is not read, and is not heard where it is.
  - name: OvnBackendDown
    interval: 1m
    input_series:
      - series: 'incus_load_balancer_backend_state{cluster="one",project="web",network="cdn",vip="203.0.113.81:443",protocol="tcp",backend="10.103.0.13:443",state="offline"}'
        values: '1x30'
      - series: 'incus_load_balancer_backend_state{cluster="two",project="web",network="cdn",vip="203.0.113.81:443",protocol="tcp",backend="10.103.0.13:443",state="offline"}'
        values: '1x30'
      - series: 'ovn_service_monitor_state{cluster="two",network="incus-net7",backend="10.103.0.13:443",protocol="tcp",state="offline"}'
        values: '0x30'
    alert_rule_test:
      - eval_time: 15m
        alertname: OvnBackendDown
        exp_alerts:
          - exp_labels:
              backend: '10.103.0.13:443'
              cluster: 'one'
              component: 'ovn'
              maintenance: 'expected'
              network: 'cdn'
              project: 'web'
              protocol: 'tcp'
              severity: 'warning'
              state: 'offline'
              vip: '203.0.113.81:443'
            exp_annotations:
              summary: 'Backend 10.103.0.13:443 on cdn is offline'
              description: The health check of the load balancer has reported 10.103.0.13:443/tcp on cdn as offline for five minutes. The other backends take over its requests. Check the service in this instance.
              runbook_url: '/runbooks/OvnBackendDown.md'
              dashboard_url: '/d/rackwatch-network'
              dashboard_panel: '32947'
              verdict: ''
    promql_expr_test: []

  # The server tells it of an Incus whose OVN is not read, and is not heard where it is.
  - name: OvnLoadBalancerDown
    interval: 1m
    input_series:
      - series: 'incus_load_balancer_backends_online{cluster="one",project="web",network="cdn",vip="203.0.113.81:443",protocol="tcp"}'
        values: '0x30'
      - series: 'incus_load_balancer_backends_online{cluster="two",project="web",network="cdn",vip="203.0.113.81:443",protocol="tcp"}'
        values: '0x30'
      - series: 'ovn_load_balancer_backends_online{cluster="two",network="incus-net7",vip="203.0.113.81:443",protocol="tcp"}'
        values: '1x30'
    alert_rule_test:
      - eval_time: 15m
        alertname: OvnLoadBalancerDown
        exp_alerts:
          - exp_labels:
              cluster: 'one'
              component: 'ovn'
              network: 'cdn'
              project: 'web'
              protocol: 'tcp'
              severity: 'critical'
              vip: '203.0.113.81:443'
            exp_annotations:
              summary: No backend of 203.0.113.81:443 responds
              description: The health checks of all backends of the load balancer at 203.0.113.81:443/tcp on cdn have failed for three minutes, and clients cannot connect. Check the service in one of its instances, then the health check itself.
              runbook_url: '/runbooks/OvnLoadBalancerDown.md'
              dashboard_url: '/d/rackwatch-network'
              dashboard_panel: '49528'
              verdict: ''
    promql_expr_test: []

  - name: ConnectionsNearlyFull
    interval: 1m
    input_series:
      - series: 'node_nf_conntrack_entries{member="abydos"}'
        values: '1000x9 950000x20 1000x29 950000x30'
      - series: 'node_nf_conntrack_entries_limit{member="abydos"}'
        values: '1000000x90'
      - series: 'ovn_vswitch_connections{member="langara",datapath="netdev@ovs-netdev"}'
        values: '1000x90'
      - series: 'ovn_vswitch_connections_limit{member="langara",datapath="netdev@ovs-netdev"}'
        values: '3000000x90'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x59 1x31'
    alert_rule_test:
      # silent
      - eval_time: 9m
        alertname: ConnectionsNearlyFull
        exp_alerts: []
      # fires
      - eval_time: 17m
        alertname: ConnectionsNearlyFull
        exp_alerts:
          - exp_labels:
              component: 'network'
              member: 'abydos'
              severity: 'warning'
            exp_annotations:
              summary: abydos uses 95% of its connection tracking table
              description: The connection tracking table of abydos is 95% full. When it is full, new connections of all instances there are dropped, first those with NAT and access rules. conntrack -S on the member counts the drops. Search for an instance that opens connections and closes none.
              runbook_url: '/runbooks/ConnectionsNearlyFull.md'
              dashboard_url: '/d/rackwatch-network'
              dashboard_panel: '21820'
              verdict: ''
      # recovers
      - eval_time: 58m
        alertname: ConnectionsNearlyFull
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="ConnectionsNearlyFull", alertstate="firing"}'
        eval_time: 85m
        exp_samples:
          - labels: 'ALERTS{alertname="ConnectionsNearlyFull", alertstate="firing", component="network", member="abydos", severity="warning"}'
            value: 1

  - name: NatPortsExhausted
    interval: 1m
    input_series:
      - series: 'node_nf_conntrack_stat_insert_failed{member="abydos"}'
        values: '0x9 0+600x20 12000x29 12000+600x30'
      # A lost race now and then.
      - series: 'node_nf_conntrack_stat_insert_failed{member="langara"}'
        values: '0+6x90'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x59 1x31'
    alert_rule_test:
      # silent
      - eval_time: 9m
        alertname: NatPortsExhausted
        exp_alerts: []
      # fires
      - eval_time: 20m
        alertname: NatPortsExhausted
        exp_alerts:
          - exp_labels:
              component: 'network'
              member: 'abydos'
              severity: 'warning'
            exp_annotations:
              summary: NAT on abydos has no free port for some connections
              description: The kernel on abydos drops 10 packets a second of new connections, because after NAT they would be the same as existing ones. A network whose source NAT has one address has about 64,000 ports for each destination address and port. conntrack -L on the member shows the destination with the most connections.
              runbook_url: '/runbooks/NatPortsExhausted.md'
              dashboard_url: '/d/rackwatch-network'
              dashboard_panel: '10162'
              verdict: ''
      # recovers
      - eval_time: 58m
        alertname: NatPortsExhausted
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="NatPortsExhausted", alertstate="firing"}'
        eval_time: 85m
        exp_samples:
          - labels: 'ALERTS{alertname="NatPortsExhausted", alertstate="firing", component="network", member="abydos", severity="warning"}'
            value: 1

  - name: OvnNorthdCrashing
    interval: 1m
    input_series:
      # Twice for an upgrade, then every two minutes.
      - series: 'ovn_northd_start_timestamp_seconds'
        values: '1000x3 1300x2 1400x12 2000 2120 2240 2360 2480 2600 2720x50 3000 3100 3200 3300 3400 3500 3600 3700x10'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x59 1x51'
    alert_rule_test:
      # silent
      - eval_time: 17m
        alertname: OvnNorthdCrashing
        exp_alerts: []
      # fires
      - eval_time: 28m
        alertname: OvnNorthdCrashing
        exp_alerts:
          - exp_labels:
              component: 'ovn'
              severity: 'warning'
            exp_annotations:
              summary: ovn-northd restarts repeatedly
              description: The ovn-northd on the host of rackwatch has started 7 times within 15 minutes. Network changes are applied late, so instances may wait for their network. journalctl -u ovn-northd there shows the reason. Possible causes are too little memory, or an invalid entry in a database, which stops all ovn-northd processes.
              runbook_url: '/runbooks/OvnNorthdCrashing.md'
              dashboard_url: '/d/rackwatch-network'
              dashboard_panel: '99916'
              verdict: ''
      # recovers
      - eval_time: 65m
        alertname: OvnNorthdCrashing
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="OvnNorthdCrashing", alertstate="firing"}'
        eval_time: 86m
        exp_samples:
          - labels: 'ALERTS{alertname="OvnNorthdCrashing", alertstate="firing", component="ovn", severity="warning"}'
            value: 1

  - name: OvnTunnelFlapping
    interval: 1m
    input_series:
      - series: 'ovn_tunnel_flaps_total{member="langara",peer="abydos",interface="ovn-8f1c2a-0"}'
        values: '0+0x9 0+1x14 15+0x37 15+1x14 30+0x4'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x62 1x19'
    alert_rule_test:
      # silent
      - eval_time: 9m
        alertname: OvnTunnelFlapping
        exp_alerts: []
      # fires
      - eval_time: 20m
        alertname: OvnTunnelFlapping
        exp_alerts:
          - exp_labels:
              component: 'ovn'
              interface: 'ovn-8f1c2a-0'
              member: 'langara'
              peer: 'abydos'
              severity: 'warning'
            exp_annotations:
              summary: The tunnel from langara to abydos flaps
              description: BFD on the tunnel from langara to abydos has changed its state more than six times within half an hour. Each time, gateways move and connections are interrupted. Check for packet loss between the two members.
              runbook_url: '/runbooks/OvnTunnelFlapping.md'
              dashboard_url: '/d/rackwatch-network'
              dashboard_panel: '99916'
              verdict: ''
      # recovers
      - eval_time: 57m
        alertname: OvnTunnelFlapping
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="OvnTunnelFlapping", alertstate="firing"}'
        eval_time: 1h13m
        exp_samples:
          - labels: 'ALERTS{alertname="OvnTunnelFlapping", alertstate="firing", component="ovn", interface="ovn-8f1c2a-0", member="langara", peer="abydos", severity="warning"}'
            value: 1

  - name: OvnGatewayMoving
    interval: 1m
    input_series:
      - series: 'ovn_gateway_moves_total{network="lxd-net4"}'
        values: '0+0x9 0+1x14 15+0x37 15+1x14 30+0x4'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x62 1x19'
    alert_rule_test:
      # silent
      - eval_time: 9m
        alertname: OvnGatewayMoving
        exp_alerts: []
      # fires
      - eval_time: 20m
        alertname: OvnGatewayMoving
        exp_alerts:
          - exp_labels:
              component: 'ovn'
              network: 'lxd-net4'
              severity: 'warning'
            exp_annotations:
              summary: The gateway of lxd-net4 moves repeatedly
              description: The gateway of lxd-net4 has moved to another chassis more than six times within half an hour. Each time, external connections are interrupted. Possible causes are two hosts with the same system-id, or flapping tunnels.
              runbook_url: '/runbooks/OvnGatewayMoving.md'
              dashboard_url: '/d/rackwatch-network'
              dashboard_panel: '24555'
              verdict: ''
      # recovers
      - eval_time: 57m
        alertname: OvnGatewayMoving
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="OvnGatewayMoving", alertstate="firing"}'
        eval_time: 1h13m
        exp_samples:
          - labels: 'ALERTS{alertname="OvnGatewayMoving", alertstate="firing", component="ovn", network="lxd-net4", severity="warning"}'
            value: 1

  - name: OvnControllerRecomputing
    interval: 1m
    input_series:
      - series: 'ovn_controller_flow_computations_total{member="langara",kind="full"}'
        values: '0+0x9 0+600x30 18000+0x30 18000+600x30 36000+0x4'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x72 1x34'
    alert_rule_test:
      # silent
      - eval_time: 9m
        alertname: OvnControllerRecomputing
        exp_alerts: []
      # fires
      - eval_time: 28m
        alertname: OvnControllerRecomputing
        exp_alerts:
          - exp_labels:
              component: 'ovn'
              member: 'langara'
              severity: 'warning'
            exp_annotations:
              summary: ovn-controller on langara repeatedly computes all flows
              description: "ovn-controller on langara has computed all flows more than once a second for ten minutes. Changes of networks are late there. Two hosts may have the same system-id: compare ovs-vsctl get Open_vSwitch . external_ids:system-id on all members."
              runbook_url: '/runbooks/OvnControllerRecomputing.md'
              dashboard_url: '/d/rackwatch-network'
              dashboard_panel: '99916'
              verdict: ''
      # recovers
      - eval_time: 60m
        alertname: OvnControllerRecomputing
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="OvnControllerRecomputing", alertstate="firing"}'
        eval_time: 95m
        exp_samples:
          - labels: 'ALERTS{alertname="OvnControllerRecomputing", alertstate="firing", component="ovn", member="langara", severity="warning"}'
            value: 1

  - name: OvnPacketsLost
    interval: 1m
    input_series:
      - series: 'ovn_vswitch_datapath_lookups_total{member="langara",datapath="system@ovs-system",result="lost"}'
        values: '0+0x9 0+600x30 18000+0x30 18000+600x30 36000+0x4'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x72 1x34'
    alert_rule_test:
      # silent
      - eval_time: 9m
        alertname: OvnPacketsLost
        exp_alerts: []
      # fires
      - eval_time: 28m
        alertname: OvnPacketsLost
        exp_alerts:
          - exp_labels:
              component: 'ovn'
              datapath: 'system@ovs-system'
              member: 'langara'
              severity: 'warning'
            exp_annotations:
              summary: 'Open vSwitch on langara drops packets of new connections'
              description: ovs-vswitchd on langara is too slow for the number of new connections, and the datapath has dropped packets for ten minutes. An instance opens very many connections, or the host has no free CPU time. ovs-appctl dpctl/show on langara counts them as lost.
              runbook_url: '/runbooks/OvnPacketsLost.md'
              dashboard_url: '/d/rackwatch-network'
              dashboard_panel: '84137'
              verdict: ''
      # recovers
      - eval_time: 60m
        alertname: OvnPacketsLost
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="OvnPacketsLost", alertstate="firing"}'
        eval_time: 95m
        exp_samples:
          - labels: 'ALERTS{alertname="OvnPacketsLost", alertstate="firing", component="ovn", datapath="system@ovs-system", member="langara", severity="warning"}'
            value: 1
