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
    promql_expr_test:
      - expr: &OvnGatewayUnbound sum without (alertname, alertstate) (ALERTS{alertname="OvnGatewayUnbound", alertstate="firing"})
        eval_time: 11m # silent
        exp_samples: []
      - expr: *OvnGatewayUnbound
        eval_time: 13m # fires
        exp_samples: [{ value: 1, labels: '{component="ovn", network="lxd-net4", severity="critical"}' }]
      - expr: *OvnGatewayUnbound
        eval_time: 25m # recovers
        exp_samples: []
      - expr: *OvnGatewayUnbound
        eval_time: 34m # in maintenance
        exp_samples: [{ value: 1, labels: '{component="ovn", network="lxd-net4", severity="critical"}' }]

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
    promql_expr_test:
      - expr: &OvnDatabaseNoQuorum sum without (alertname, alertstate) (ALERTS{alertname="OvnDatabaseNoQuorum", alertstate="firing"})
        eval_time: 9m # silent
        exp_samples: []
      - expr: *OvnDatabaseNoQuorum
        eval_time: 12m # fires
        exp_samples: [{ value: 1, labels: '{component="ovn", db="northbound", severity="critical"}' }]
      - expr: *OvnDatabaseNoQuorum
        eval_time: 30m # recovers
        exp_samples: []
      - expr: *OvnDatabaseNoQuorum
        eval_time: 34m # in maintenance
        exp_samples: [{ value: 1, labels: '{component="ovn", db="northbound", severity="critical"}' }]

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
    promql_expr_test:
      - expr: &OvnDatabaseNoLeader sum without (alertname, alertstate) (ALERTS{alertname="OvnDatabaseNoLeader", alertstate="firing"})
        eval_time: 9m # silent
        exp_samples: []
      - expr: *OvnDatabaseNoLeader
        eval_time: 12m # fires
        exp_samples: [{ value: 1, labels: '{component="ovn", db="southbound", severity="critical"}' }]
      - expr: *OvnDatabaseNoLeader
        eval_time: 24m # recovers
        exp_samples: []
      - expr: *OvnDatabaseNoLeader
        eval_time: 32m # in maintenance
        exp_samples: [{ value: 1, labels: '{component="ovn", db="southbound", severity="critical"}' }]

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
    promql_expr_test:
      - expr: &OvnNorthdStuck sum without (alertname, alertstate) (ALERTS{alertname="OvnNorthdStuck", alertstate="firing"})
        eval_time: 14m # silent
        exp_samples: []
      - expr: *OvnNorthdStuck
        eval_time: 16m # fires
        exp_samples: [{ value: 1, labels: '{component="ovn", severity="critical"}' }]
      - expr: *OvnNorthdStuck
        eval_time: 28m # recovers
        exp_samples: []
      - expr: *OvnNorthdStuck
        eval_time: 40m # in maintenance
        exp_samples: [{ value: 1, labels: '{component="ovn", severity="critical"}' }]

  # with the name of the network in LXD or Incus
  - name: OvnGatewayUnbound
    interval: 1m
    input_series:
      - series: 'ovn_gateway_unbound{network="incus-net3"}'
        values: '1x5'
      - series: 'ovn_network_info{network="incus-net3",lxd_network="default",project="web"}'
        values: '1x5'
    promql_expr_test:
      - expr: *OvnGatewayUnbound
        eval_time: 4m
        exp_samples: [{ value: 1, labels: '{component="ovn", network="incus-net3", severity="critical"}' }]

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
    promql_expr_test:
      - expr: &OvnPortDown sum without (alertname, alertstate) (ALERTS{alertname="OvnPortDown", alertstate="firing"})
        eval_time: 14m # silent
        exp_samples: []
      - expr: *OvnPortDown
        eval_time: 16m # fires
        exp_samples: [{ value: 1, labels: '{absent="abydos", component="ovn", device="eth0", member="abydos", name="dns1", network="infra", project="infra", scope="member", severity="warning"}' }]
      - expr: *OvnPortDown
        eval_time: 28m # recovers
        exp_samples: []
      - expr: *OvnPortDown
        eval_time: 40m # in maintenance
        exp_samples: [{ value: 1, labels: '{absent="abydos", component="ovn", device="eth0", member="abydos", name="dns1", network="infra", project="infra", scope="member", severity="warning"}' }]

  - name: OvnPortMisplaced
    interval: 1m
    input_series:
      - series: 'ovn_port_location_mismatch{project="infra",name="dns1",device="eth0",network="infra",member="abydos"}'
        values: '0x9 1x10 0x12 1x10 0x4'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x33 1x15'
    promql_expr_test:
      - expr: &OvnPortMisplaced sum without (alertname, alertstate) (ALERTS{alertname="OvnPortMisplaced", alertstate="firing"})
        eval_time: 14m # silent
        exp_samples: []
      - expr: *OvnPortMisplaced
        eval_time: 16m # fires
        exp_samples: [{ value: 1, labels: '{component="ovn", device="eth0", member="abydos", name="dns1", network="infra", project="infra", severity="warning"}' }]
      - expr: *OvnPortMisplaced
        eval_time: 28m # recovers
        exp_samples: []
      - expr: *OvnPortMisplaced
        eval_time: 40m # in maintenance
        exp_samples: [{ value: 1, labels: '{component="ovn", device="eth0", member="abydos", name="dns1", network="infra", project="infra", severity="warning"}' }]

  - name: OvnDatabaseServerDown
    interval: 1m
    input_series:
      - series: 'ovn_db_up{db="northbound",server="10.0.0.11:6641"}'
        values: '1x9 0x10 1x12 0x10 1x4'
      - series: 'rackwatch_absence_info{absent="abydos",server="10.0.0.11:6641"}'
        values: '1x50'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x33 1x15'
    promql_expr_test:
      - expr: &OvnDatabaseServerDown sum without (alertname, alertstate) (ALERTS{alertname="OvnDatabaseServerDown", alertstate="firing"})
        eval_time: 14m # silent
        exp_samples: []
      - expr: *OvnDatabaseServerDown
        eval_time: 16m # fires
        exp_samples: [{ value: 1, labels: '{absent="abydos", component="ovn", db="northbound", maintenance="expected", server="10.0.0.11:6641", severity="warning"}' }]
      - expr: *OvnDatabaseServerDown
        eval_time: 28m # recovers
        exp_samples: []
      - expr: *OvnDatabaseServerDown
        eval_time: 40m # in maintenance
        exp_samples: [{ value: 1, labels: '{absent="abydos", component="ovn", db="northbound", maintenance="expected", server="10.0.0.11:6641", severity="warning"}' }]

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
    promql_expr_test:
      - expr: &OvnDatabaseServerCutOff sum without (alertname, alertstate) (ALERTS{alertname="OvnDatabaseServerCutOff", alertstate="firing"})
        eval_time: 14m # silent
        exp_samples: []
      - expr: *OvnDatabaseServerCutOff
        eval_time: 16m # fires
        exp_samples: [{ value: 1, labels: '{absent="abydos", component="ovn", db="northbound", maintenance="expected", server="10.0.0.11:6641", severity="warning"}' }]
      - expr: *OvnDatabaseServerCutOff
        eval_time: 28m # recovers
        exp_samples: []
      - expr: *OvnDatabaseServerCutOff
        eval_time: 40m # in maintenance
        exp_samples: [{ value: 1, labels: '{absent="abydos", component="ovn", db="northbound", maintenance="expected", server="10.0.0.11:6641", severity="warning"}' }]

  - name: OvnDatabaseSplit
    interval: 1m
    input_series:
      - series: 'ovn_db_info{db="northbound",server="10.0.0.12:6641",cid="bbbb",model="clustered",schema_version="7.0.0"}'
        values: 'stale _x9 1x10 stale _x12 1x10 stale _x4'
      - series: 'ovn_db_info{db="northbound",server="10.0.0.11:6641",cid="aaaa",model="clustered",schema_version="7.0.0"}'
        values: '1x49'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x33 1x15'
    promql_expr_test:
      - expr: &OvnDatabaseSplit sum without (alertname, alertstate) (ALERTS{alertname="OvnDatabaseSplit", alertstate="firing"})
        eval_time: 14m # silent
        exp_samples: []
      - expr: *OvnDatabaseSplit
        eval_time: 16m # fires
        exp_samples: [{ value: 1, labels: '{component="ovn", db="northbound", severity="critical"}' }]
      - expr: *OvnDatabaseSplit
        eval_time: 29m # recovers
        exp_samples: []
      - expr: *OvnDatabaseSplit
        eval_time: 40m # in maintenance
        exp_samples: [{ value: 1, labels: '{component="ovn", db="northbound", severity="critical"}' }]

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
    promql_expr_test:
      - expr: &OvnChassisBehind sum without (alertname, alertstate) (ALERTS{alertname="OvnChassisBehind", alertstate="firing"})
        eval_time: 14m # silent
        exp_samples: []
      - expr: *OvnChassisBehind
        eval_time: 18m # fires
        exp_samples:
          - { value: 1, labels: '{absent="abydos", chassis="c1", component="ovn", member="abydos", scope="member", severity="warning"}' }
          - { value: 1, labels: '{absent="orilla", chassis="c3", cluster="busy", component="ovn", member="orilla", scope="member", severity="warning"}' }
      - expr: *OvnChassisBehind
        eval_time: 28m # recovers
        exp_samples: []
      - expr: *OvnChassisBehind
        eval_time: 40m # in maintenance
        exp_samples: [{ value: 1, labels: '{absent="abydos", chassis="c1", component="ovn", member="abydos", scope="member", severity="warning"}' }]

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
    promql_expr_test:
      - expr: &OvnTunnelDown sum without (alertname, alertstate) (ALERTS{alertname="OvnTunnelDown", alertstate="firing"})
        eval_time: 11m # silent
        exp_samples: []
      - expr: *OvnTunnelDown
        eval_time: 13m # fires
        exp_samples: [{ value: 1, labels: '{absent="abydos", component="ovn", interface="ovn-8f1c2a-0", maintenance="expected", member="langara", peer="abydos", severity="warning"}' }]
      - expr: *OvnTunnelDown
        eval_time: 28m # recovers
        exp_samples: []
      - expr: *OvnTunnelDown
        eval_time: 36m # in maintenance
        exp_samples: [{ value: 1, labels: '{absent="abydos", component="ovn", interface="ovn-8f1c2a-0", maintenance="expected", member="langara", peer="abydos", severity="warning"}' }]

  - name: OvnGatewayNotPreferred
    interval: 1m
    input_series:
      - series: 'ovn_gateway_on_preferred_chassis{network="lxd-net4"}'
        values: '1x9 0x65 1x12 0x65 1x4'
      - series: 'rackwatch_absence_info{absent="abydos",network="lxd-net4"}'
        values: '1x160'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x88 1x70'
    promql_expr_test:
      - expr: &OvnGatewayNotPreferred sum without (alertname, alertstate) (ALERTS{alertname="OvnGatewayNotPreferred", alertstate="firing"})
        eval_time: 1h9m # silent
        exp_samples: []
      - expr: *OvnGatewayNotPreferred
        eval_time: 1h11m # fires
        exp_samples: [{ value: 1, labels: '{absent="abydos", component="ovn", maintenance="expected", network="lxd-net4", severity="info"}' }]
      - expr: *OvnGatewayNotPreferred
        eval_time: 83m # recovers
        exp_samples: []
      - expr: *OvnGatewayNotPreferred
        eval_time: 150m # in maintenance
        exp_samples: [{ value: 1, labels: '{absent="abydos", component="ovn", maintenance="expected", network="lxd-net4", severity="info"}' }]

  - name: OvnBackendDown
    interval: 1m
    input_series:
      - series: 'ovn_service_monitor_state{network="lxd-net7",backend="10.103.0.13:443",protocol="tcp",state="offline"}'
        values: '0x9 1x10 0x12 1x10 0x4'
      - series: 'rackwatch_absence_info{absent="abydos",network="lxd-net7",backend="10.103.0.13:443"}'
        values: '1x50'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x33 1x15'
    promql_expr_test:
      - expr: &OvnBackendDown sum without (alertname, alertstate) (ALERTS{alertname="OvnBackendDown", alertstate="firing"})
        eval_time: 14m # silent
        exp_samples: []
      - expr: *OvnBackendDown
        eval_time: 16m # fires
        exp_samples: [{ value: 1, labels: '{absent="abydos", backend="10.103.0.13:443", component="ovn", maintenance="expected", network="lxd-net7", protocol="tcp", severity="warning", state="offline"}' }]
      - expr: *OvnBackendDown
        eval_time: 28m # recovers
        exp_samples: []
      - expr: *OvnBackendDown
        eval_time: 40m # in maintenance
        exp_samples: [{ value: 1, labels: '{absent="abydos", backend="10.103.0.13:443", component="ovn", maintenance="expected", network="lxd-net7", protocol="tcp", severity="warning", state="offline"}' }]

  - name: OvnLoadBalancerDown
    interval: 1m
    input_series:
      - series: 'ovn_load_balancer_backends_online{network="lxd-net7",vip="203.0.113.81:443",protocol="tcp"}'
        values: '2x9 0x20 1x29 0x30'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x59 1x31'
    promql_expr_test:
      - expr: &OvnLoadBalancerDown sum without (alertname, alertstate) (ALERTS{alertname="OvnLoadBalancerDown", alertstate="firing"})
        eval_time: 9m # silent
        exp_samples: []
      - expr: *OvnLoadBalancerDown
        eval_time: 15m # fires
        exp_samples: [{ value: 1, labels: '{component="ovn", network="lxd-net7", protocol="tcp", severity="critical", vip="203.0.113.81:443"}' }]
      - expr: *OvnLoadBalancerDown
        eval_time: 58m # recovers
        exp_samples: []
      - expr: *OvnLoadBalancerDown
        eval_time: 85m # in maintenance
        exp_samples: [{ value: 1, labels: '{component="ovn", network="lxd-net7", protocol="tcp", severity="critical", vip="203.0.113.81:443"}' }]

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
    promql_expr_test:
      - expr: *OvnBackendDown
        eval_time: 15m
        exp_samples: [{ value: 1, labels: '{backend="10.103.0.13:443", cluster="one", component="ovn", maintenance="expected", network="cdn", project="web", protocol="tcp", severity="warning", state="offline", vip="203.0.113.81:443"}' }]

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
    promql_expr_test:
      - expr: *OvnLoadBalancerDown
        eval_time: 15m
        exp_samples: [{ value: 1, labels: '{cluster="one", component="ovn", network="cdn", project="web", protocol="tcp", severity="critical", vip="203.0.113.81:443"}' }]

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
    promql_expr_test:
      - expr: &ConnectionsNearlyFull sum without (alertname, alertstate) (ALERTS{alertname="ConnectionsNearlyFull", alertstate="firing"})
        eval_time: 9m # silent
        exp_samples: []
      - expr: *ConnectionsNearlyFull
        eval_time: 17m # fires
        exp_samples: [{ value: 1, labels: '{component="network", member="abydos", severity="warning"}' }]
      - expr: *ConnectionsNearlyFull
        eval_time: 58m # recovers
        exp_samples: []
      - expr: *ConnectionsNearlyFull
        eval_time: 85m # in maintenance
        exp_samples: [{ value: 1, labels: '{component="network", member="abydos", severity="warning"}' }]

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
    promql_expr_test:
      - expr: &NatPortsExhausted sum without (alertname, alertstate) (ALERTS{alertname="NatPortsExhausted", alertstate="firing"})
        eval_time: 9m # silent
        exp_samples: []
      - expr: *NatPortsExhausted
        eval_time: 20m # fires
        exp_samples: [{ value: 1, labels: '{component="network", member="abydos", severity="warning"}' }]
      - expr: *NatPortsExhausted
        eval_time: 58m # recovers
        exp_samples: []
      - expr: *NatPortsExhausted
        eval_time: 85m # in maintenance
        exp_samples: [{ value: 1, labels: '{component="network", member="abydos", severity="warning"}' }]

  - name: OvnNorthdCrashing
    interval: 1m
    input_series:
      # Twice for an upgrade, then every two minutes.
      - series: 'ovn_northd_start_timestamp_seconds'
        values: '1000x3 1300x2 1400x12 2000 2120 2240 2360 2480 2600 2720x50 3000 3100 3200 3300 3400 3500 3600 3700x10'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x59 1x51'
    promql_expr_test:
      - expr: &OvnNorthdCrashing sum without (alertname, alertstate) (ALERTS{alertname="OvnNorthdCrashing", alertstate="firing"})
        eval_time: 17m # silent
        exp_samples: []
      - expr: *OvnNorthdCrashing
        eval_time: 28m # fires
        exp_samples: [{ value: 1, labels: '{component="ovn", severity="warning"}' }]
      - expr: *OvnNorthdCrashing
        eval_time: 65m # recovers
        exp_samples: []
      - expr: *OvnNorthdCrashing
        eval_time: 86m # in maintenance
        exp_samples: [{ value: 1, labels: '{component="ovn", severity="warning"}' }]

  - name: OvnTunnelFlapping
    interval: 1m
    input_series:
      - series: 'ovn_tunnel_flaps_total{member="langara",peer="abydos",interface="ovn-8f1c2a-0"}'
        values: '0+0x9 0+1x14 15+0x37 15+1x14 30+0x4'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x62 1x19'
    promql_expr_test:
      - expr: &OvnTunnelFlapping sum without (alertname, alertstate) (ALERTS{alertname="OvnTunnelFlapping", alertstate="firing"})
        eval_time: 9m # silent
        exp_samples: []
      - expr: *OvnTunnelFlapping
        eval_time: 20m # fires
        exp_samples: [{ value: 1, labels: '{component="ovn", interface="ovn-8f1c2a-0", member="langara", peer="abydos", severity="warning"}' }]
      - expr: *OvnTunnelFlapping
        eval_time: 57m # recovers
        exp_samples: []
      - expr: *OvnTunnelFlapping
        eval_time: 1h13m # in maintenance
        exp_samples: [{ value: 1, labels: '{component="ovn", interface="ovn-8f1c2a-0", member="langara", peer="abydos", severity="warning"}' }]

  - name: OvnGatewayMoving
    interval: 1m
    input_series:
      - series: 'ovn_gateway_moves_total{network="lxd-net4"}'
        values: '0+0x9 0+1x14 15+0x37 15+1x14 30+0x4'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x62 1x19'
    promql_expr_test:
      - expr: &OvnGatewayMoving sum without (alertname, alertstate) (ALERTS{alertname="OvnGatewayMoving", alertstate="firing"})
        eval_time: 9m # silent
        exp_samples: []
      - expr: *OvnGatewayMoving
        eval_time: 20m # fires
        exp_samples: [{ value: 1, labels: '{component="ovn", network="lxd-net4", severity="warning"}' }]
      - expr: *OvnGatewayMoving
        eval_time: 57m # recovers
        exp_samples: []
      - expr: *OvnGatewayMoving
        eval_time: 1h13m # in maintenance
        exp_samples: [{ value: 1, labels: '{component="ovn", network="lxd-net4", severity="warning"}' }]

  - name: OvnControllerRecomputing
    interval: 1m
    input_series:
      - series: 'ovn_controller_flow_computations_total{member="langara",kind="full"}'
        values: '0+0x9 0+600x30 18000+0x30 18000+600x30 36000+0x4'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x72 1x34'
    promql_expr_test:
      - expr: &OvnControllerRecomputing sum without (alertname, alertstate) (ALERTS{alertname="OvnControllerRecomputing", alertstate="firing"})
        eval_time: 9m # silent
        exp_samples: []
      - expr: *OvnControllerRecomputing
        eval_time: 28m # fires
        exp_samples: [{ value: 1, labels: '{component="ovn", member="langara", severity="warning"}' }]
      - expr: *OvnControllerRecomputing
        eval_time: 60m # recovers
        exp_samples: []
      - expr: *OvnControllerRecomputing
        eval_time: 95m # in maintenance
        exp_samples: [{ value: 1, labels: '{component="ovn", member="langara", severity="warning"}' }]

  - name: OvnPacketsLost
    interval: 1m
    input_series:
      - series: 'ovn_vswitch_datapath_lookups_total{member="langara",datapath="system@ovs-system",result="lost"}'
        values: '0+0x9 0+600x30 18000+0x30 18000+600x30 36000+0x4'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x72 1x34'
    promql_expr_test:
      - expr: &OvnPacketsLost sum without (alertname, alertstate) (ALERTS{alertname="OvnPacketsLost", alertstate="firing"})
        eval_time: 9m # silent
        exp_samples: []
      - expr: *OvnPacketsLost
        eval_time: 28m # fires
        exp_samples: [{ value: 1, labels: '{component="ovn", datapath="system@ovs-system", member="langara", severity="warning"}' }]
      - expr: *OvnPacketsLost
        eval_time: 60m # recovers
        exp_samples: []
      - expr: *OvnPacketsLost
        eval_time: 95m # in maintenance
        exp_samples: [{ value: 1, labels: '{component="ovn", datapath="system@ovs-system", member="langara", severity="warning"}' }]
