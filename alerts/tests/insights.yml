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
    alert_rule_test:
      # silent
      - eval_time: 12m
        alertname: PrefixUnreachable
        exp_alerts: []
      # fires
      - eval_time: 14m
        alertname: PrefixUnreachable
        exp_alerts:
          - exp_labels:
              component: 'routes'
              prefix: '203.0.113.53/32'
              severity: 'critical'
            exp_annotations:
              summary: 'No router has a route to 203.0.113.53/32'
              description: 203.0.113.53/32 should be announced, but no responding router has a route to it. Its service is not reachable from the internet. Run vtysh -c 'show bgp ipv4 unicast 203.0.113.53/32' on a router, then check the instance or network of this prefix.
              runbook_url: '/runbooks/PrefixUnreachable.md'
              dashboard_url: '/d/rackwatch-routing'
              dashboard_panel: '44667'
              verdict: ''
      # recovers
      - eval_time: 28m
        alertname: PrefixUnreachable
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="PrefixUnreachable", alertstate="firing"}'
        eval_time: 38m
        exp_samples:
          - labels: 'ALERTS{alertname="PrefixUnreachable", alertstate="firing", component="routes", prefix="203.0.113.53/32", severity="critical"}'
            value: 1

  - name: RouteMissing
    interval: 1m
    input_series:
      - series: 'rackwatch_route_missing{router="frr1",prefix="203.0.113.53/32",nexthop="172.17.0.40"}'
        values: '0x9 1x10 0x12 1x10 0x4'
      - series: 'rackwatch_route_missing{router="frr2",prefix="203.0.113.53/32",nexthop="172.17.0.40"}'
        values: '0x49'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x33 1x15'
    alert_rule_test:
      # silent
      - eval_time: 14m
        alertname: RouteMissing
        exp_alerts: []
      # fires
      - eval_time: 16m
        alertname: RouteMissing
        exp_alerts:
          - exp_labels:
              component: 'routes'
              nexthop: '172.17.0.40'
              prefix: '203.0.113.53/32'
              severity: 'warning'
            exp_annotations:
              summary: 'The route to 203.0.113.53/32 via 172.17.0.40 is missing'
              description: 203.0.113.53/32 via 172.17.0.40 should be announced, but a router lacks it. Other next hops may carry the traffic. rackwatch_route_missing names the router. Compare lxc (or incus) network get NETWORK bgp.ipv4.nexthop with vtysh -c 'show bgp ipv4 unicast 203.0.113.53/32'.
              runbook_url: '/runbooks/RouteMissing.md'
              dashboard_url: '/d/rackwatch-routing'
              dashboard_panel: '24079'
              verdict: ''
      # recovers
      - eval_time: 28m
        alertname: RouteMissing
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="RouteMissing", alertstate="firing"}'
        eval_time: 40m
        exp_samples:
          - labels: 'ALERTS{alertname="RouteMissing", alertstate="firing", component="routes", nexthop="172.17.0.40", prefix="203.0.113.53/32", severity="warning"}'
            value: 1

  - name: RouteUnexpected
    interval: 1m
    input_series:
      - series: 'rackwatch_route_unexpected{router="frr1",prefix="2001:db8:9::/48",nexthop="fd00::40"}'
        values: 'stale _x9 1x20 stale _x17 1x20 stale _x4'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x48 1x25'
    alert_rule_test:
      # silent
      - eval_time: 24m
        alertname: RouteUnexpected
        exp_alerts: []
      # fires
      - eval_time: 26m
        alertname: RouteUnexpected
        exp_alerts:
          - exp_labels:
              component: 'routes'
              nexthop: 'fd00::40'
              prefix: '2001:db8:9::/48'
              severity: 'warning'
            exp_annotations:
              summary: 2001:db8:9::/48 is unexpectedly announced via fd00::40
              description: A router has a route to 2001:db8:9::/48 via fd00::40 that is not in the configuration of the cluster. It may lead traffic to a wrong destination. vtysh -c 'show bgp ipv6 unicast 2001:db8:9::/48' shows which peer announces it.
              runbook_url: '/runbooks/RouteUnexpected.md'
              dashboard_url: '/d/rackwatch-routing'
              dashboard_panel: '63086'
              verdict: ''
      # recovers
      - eval_time: 43m
        alertname: RouteUnexpected
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="RouteUnexpected", alertstate="firing"}'
        eval_time: 1h5m
        exp_samples:
          - labels: 'ALERTS{alertname="RouteUnexpected", alertstate="firing", component="routes", nexthop="fd00::40", prefix="2001:db8:9::/48", severity="warning"}'
            value: 1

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
    alert_rule_test:
      # silent
      - eval_time: 19m
        alertname: RedundancyExhausted
        exp_alerts: []
      # fires
      - eval_time: 21m
        alertname: RedundancyExhausted
        exp_alerts:
          - exp_labels:
              component: 'redundancy'
              maintenance: 'expected'
              part: 'ceph_mon'
              severity: 'warning'
            exp_annotations:
              summary: 'The next failure of ceph_mon is an outage'
              description: The component ceph_mon has only the minimum number of working units left. Users notice nothing yet. The dashboard about redundancy shows the missing ones. Repair them before any maintenance.
              runbook_url: '/runbooks/RedundancyExhausted.md'
              dashboard_url: '/d/rackwatch-cluster'
              dashboard_panel: '30050'
              verdict: ''
      # recovers
      - eval_time: 33m
        alertname: RedundancyExhausted
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="RedundancyExhausted", alertstate="firing"}'
        eval_time: 50m
        exp_samples:
          - labels: 'ALERTS{alertname="RedundancyExhausted", alertstate="firing", component="redundancy", maintenance="expected", part="ceph_mon", severity="warning"}'
            value: 1

  - name: RedundancyBelowMinimum
    interval: 1m
    input_series:
      - series: 'rackwatch_redundancy_faults_tolerated{component="ceph_osd_host",name="hdd"}'
        values: '1x9 -1x8 1x12 -1x8 1x4'
      - series: 'rackwatch_redundancy_faults_tolerated{component="psu",member="abydos"}'
        values: '-1x45'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x31 1x13'
    alert_rule_test:
      # silent
      - eval_time: 12m
        alertname: RedundancyBelowMinimum
        exp_alerts: []
      # fires
      - eval_time: 14m
        alertname: RedundancyBelowMinimum
        exp_alerts:
          - exp_labels:
              component: 'redundancy'
              name: 'hdd'
              part: 'ceph_osd_host'
              severity: 'critical'
            exp_annotations:
              summary: There are fewer ceph_osd_host hdd than the cluster needs
              description: The component ceph_osd_host hdd has fewer working units than the cluster needs. Something does not work for users, or cannot be changed. The dashboard about redundancy shows the missing ones.
              runbook_url: '/runbooks/RedundancyBelowMinimum.md'
              dashboard_url: '/d/rackwatch-cluster'
              dashboard_panel: '30050'
              verdict: ''
      # recovers
      - eval_time: 26m
        alertname: RedundancyBelowMinimum
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="RedundancyBelowMinimum", alertstate="firing"}'
        eval_time: 36m
        exp_samples:
          - labels: 'ALERTS{alertname="RedundancyBelowMinimum", alertstate="firing", component="redundancy", name="hdd", part="ceph_osd_host", severity="critical"}'
            value: 1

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
    alert_rule_test:
      # silent
      - eval_time: 39m
        alertname: MemberLossNotSurvivable
        exp_alerts: []
      # fires
      - eval_time: 41m
        alertname: MemberLossNotSurvivable
        exp_alerts:
          - exp_labels:
              component: 'survival'
              maintenance: 'expected'
              member: 'langara'
              resource: 'memory'
              severity: 'warning'
            exp_annotations:
              summary: "The cluster would not survive the loss of langara: memory"
              description: "If langara failed now, the other members could not replace it: memory would not be sufficient. rackwatch_member_loss_margin_bytes and _ratio show how much is missing. Free or add capacity, or accept the risk."
              runbook_url: '/runbooks/MemberLossNotSurvivable.md'
              dashboard_url: '/d/rackwatch-cluster'
              dashboard_panel: '33827'
              verdict: ''
      # recovers
      - eval_time: 53m
        alertname: MemberLossNotSurvivable
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="MemberLossNotSurvivable", alertstate="firing"}'
        eval_time: 90m
        exp_samples:
          - labels: 'ALERTS{alertname="MemberLossNotSurvivable", alertstate="firing", component="survival", maintenance="expected", member="langara", resource="memory", severity="warning"}'
            value: 1

  - name: OsdLossNotSurvivable
    interval: 1m
    input_series:
      - series: 'rackwatch_survives_osd_loss{osd="3",member="langara",device_class="hdd"}'
        values: '1x9 0x65 1x12 0x65 1x4'
      - series: 'rackwatch_survives_osd_loss{osd="4",member="langara",device_class="hdd"}'
        values: '1x159'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x88 1x70'
    alert_rule_test:
      # silent
      - eval_time: 1h9m
        alertname: OsdLossNotSurvivable
        exp_alerts: []
      # fires
      - eval_time: 1h11m
        alertname: OsdLossNotSurvivable
        exp_alerts:
          - exp_labels:
              component: 'survival'
              device_class: 'hdd'
              maintenance: 'expected'
              member: 'langara'
              severity: 'warning'
            exp_annotations:
              summary: langara cannot replace one of its 1 hdd OSDs
              description: If one of 1 hdd OSDs of langara failed now, the other OSDs of this class on the host could not take its data without becoming full. Free space in this class, or add an OSD to the host.
              runbook_url: '/runbooks/OsdLossNotSurvivable.md'
              dashboard_url: '/d/rackwatch-storage'
              dashboard_panel: '54717'
              verdict: ''
      # recovers
      - eval_time: 83m
        alertname: OsdLossNotSurvivable
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="OsdLossNotSurvivable", alertstate="firing"}'
        eval_time: 150m
        exp_samples:
          - labels: 'ALERTS{alertname="OsdLossNotSurvivable", alertstate="firing", component="survival", device_class="hdd", maintenance="expected", member="langara", severity="warning"}'
            value: 1

  - name: JoinIncomplete
    interval: 1m
    input_series:
      - series: 'rackwatch_join_coverage_ratio{join="instance_port"}'
        values: '1x9 0.98x65 1x12 0.98x65 1x4'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x88 1x70'
    alert_rule_test:
      # silent
      - eval_time: 1h9m
        alertname: JoinIncomplete
        exp_alerts: []
      # fires
      - eval_time: 1h11m
        alertname: JoinIncomplete
        exp_alerts:
          - exp_labels:
              component: 'rackwatch'
              join: 'instance_port'
              maintenance: 'expected'
              severity: 'info'
            exp_annotations:
              summary: rackwatch cannot match all names for instance_port (98%)
              description: Only 98% of instance_port can be matched, because LXD or Incus, Ceph, OVN and the BMCs use different names. Add the names under members in the configuration of rackwatch.
              runbook_url: '/runbooks/JoinIncomplete.md'
              dashboard_url: '/d/rackwatch-self'
              dashboard_panel: '61108'
              verdict: ''
      # recovers
      - eval_time: 83m
        alertname: JoinIncomplete
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="JoinIncomplete", alertstate="firing"}'
        eval_time: 150m
        exp_samples:
          - labels: 'ALERTS{alertname="JoinIncomplete", alertstate="firing", component="rackwatch", join="instance_port", maintenance="expected", severity="info"}'
            value: 1
