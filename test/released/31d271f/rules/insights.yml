groups:
  - name: insights
    rules:
      - record: insights:rackwatch_scrapes:lost
        expr: group by (cluster) (last_over_time({__name__=~"rackwatch_(build_info|target_up)"}[5m])) unless on (cluster) {__name__=~"rackwatch_(build_info|target_up)"}
      - record: insights:rackwatch_scrapes:down
        expr: max by (cluster) (up{exporter="rackwatch"} or up{job="rackwatch"} or up and on (cluster, job, instance) last_over_time(rackwatch_build_info[1d])) == 0 unless on (cluster) (last_over_time(rackwatch_build_info[6m]) or last_over_time(insights:rackwatch_scrapes:down[4m]))
      - record: rackwatch_scrapes:join_coverage_ratio
        expr: max without (instance, replica, job) (rackwatch_join_coverage_ratio) or rackwatch_scrapes:join_coverage_ratio and on (cluster) insights:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:join_coverage_ratio[5m]) and on (cluster) insights:rackwatch_scrapes:down
      - record: insights:rackwatch_utc_offset_seconds:last
        expr: topk by (cluster) (1, max by (cluster, utc_offset) (rackwatch_utc_offset_seconds)) or on (cluster) insights:rackwatch_utc_offset_seconds:last and on (cluster) up
      - record: rackwatch_scrapes:insights_finding
        expr: max without (instance, replica, job) (max without (part, state) (rackwatch_finding{state!~"unknown|accepted"})) or rackwatch_scrapes:insights_finding and on (cluster) insights:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:insights_finding[5m]) and on (cluster) insights:rackwatch_scrapes:down
      - record: rackwatch_scrapes:insights_period
        expr: max without (instance, replica, job) ((rackwatch_alert_last_seen_timestamp_seconds{rule_file="insights"} + clamp_max(idelta(rackwatch_alert_last_seen_timestamp_seconds{rule_file="insights"}[5m]), 120) or rackwatch_alert_last_seen_timestamp_seconds{rule_file="insights"}) + on (cluster) group_left (utc_offset) insights:rackwatch_utc_offset_seconds:last) or rackwatch_scrapes:insights_period and on (cluster) insights:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:insights_period[5m]) and on (cluster) insights:rackwatch_scrapes:down
      - record: rackwatch_scrapes:route_missing
        expr: max without (instance, replica, job) (rackwatch_route_missing) or rackwatch_scrapes:route_missing and on (cluster) insights:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:route_missing[5m]) and on (cluster) insights:rackwatch_scrapes:down
      - record: rackwatch_scrapes:insights_accepted
        expr: max without (instance, replica, job) (rackwatch_alert_accepted_info) or rackwatch_scrapes:insights_accepted and on (cluster) insights:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:insights_accepted[5m]) and on (cluster) insights:rackwatch_scrapes:down
      - record: rackwatch_scrapes:route_received
        expr: max without (instance, replica, job) (rackwatch_route_received) or rackwatch_scrapes:route_received and on (cluster) insights:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:route_received[5m]) and on (cluster) insights:rackwatch_scrapes:down
      - record: rackwatch_scrapes:route_unexpected
        expr: max without (instance, replica, job) (rackwatch_route_unexpected) or rackwatch_scrapes:route_unexpected and on (cluster) insights:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:route_unexpected[5m]) and on (cluster) insights:rackwatch_scrapes:down
      - record: rackwatch_scrapes:survives_member_loss
        expr: max without (instance, replica, job) (rackwatch_survives_member_loss unless rackwatch_member_loss_by_design_info) or rackwatch_scrapes:survives_member_loss and on (cluster) insights:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:survives_member_loss[5m]) and on (cluster) insights:rackwatch_scrapes:down
      - record: rackwatch_scrapes:survives_osd_loss
        expr: max without (instance, replica, job) (rackwatch_survives_osd_loss) or rackwatch_scrapes:survives_osd_loss and on (cluster) insights:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:survives_osd_loss[5m]) and on (cluster) insights:rackwatch_scrapes:down
      - record: rackwatch_scrapes:redundancy_faults_tolerated
        expr: max without (instance, replica, job) (max without (component) (label_replace(rackwatch_redundancy_faults_tolerated, "part", "$1", "component", "(.*)"))) or rackwatch_scrapes:redundancy_faults_tolerated and on (cluster) insights:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:redundancy_faults_tolerated[5m]) and on (cluster) insights:rackwatch_scrapes:down
      - record: rackwatch_scrapes:redundancy_designed
        expr: max without (instance, replica, job) (max without (component) (label_replace(rackwatch_redundancy_expected - rackwatch_redundancy_minimum, "part", "$1", "component", "(.*)"))) or rackwatch_scrapes:redundancy_designed and on (cluster) insights:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:redundancy_designed[5m]) and on (cluster) insights:rackwatch_scrapes:down
      - alert: JoinIncomplete
        expr: rackwatch_scrapes:join_coverage_ratio < 1
        for: 1h
        keep_firing_for: 5m
        labels:
          severity: info
          component: rackwatch
          maintenance: expected
      - alert: DriveFailing
        expr: rackwatch_scrapes:insights_finding{check="DriveFailing"} == 1
        for: 5m
        keep_firing_for: 7m
        labels:
          severity: warning
          component: hardware
      - alert: DriveWornOut
        expr: rackwatch_scrapes:insights_finding{check="DriveWornOut"} == 1
        for: 15m
        keep_firing_for: 5m
        labels:
          severity: warning
          component: hardware
      - alert: DriveTooHot
        expr: rackwatch_scrapes:insights_finding{check="DriveTooHot"} == 1
        for: 15m
        keep_firing_for: 5m
        labels:
          severity: warning
          component: hardware
      - alert: RouteMissing
        expr: (max without (router) (rackwatch_scrapes:route_missing) == 1) unless on (cluster, prefix) rackwatch_scrapes:insights_accepted{alert="RouteMissing"}
        for: 5m
        keep_firing_for: 5m
        labels:
          severity: warning
          component: routes
      - alert: PrefixUnreachable
        expr: (max without (router, nexthop) (rackwatch_scrapes:route_received) == 0) unless on (cluster, prefix) rackwatch_scrapes:insights_accepted{alert="PrefixUnreachable"}
        for: 3m
        keep_firing_for: 7m
        labels:
          severity: critical
          component: routes
      - alert: RouteUnexpected
        expr: (max without (router) (rackwatch_scrapes:route_unexpected) == 1) unless on (cluster, prefix, nexthop) rackwatch_scrapes:insights_accepted{alert="RouteUnexpected"}
        for: 15m
        keep_firing_for: 5m
        labels:
          severity: warning
          component: routes
      - alert: ServedCertificateExpiring
        expr: rackwatch_scrapes:insights_finding{check="ServedCertificateExpiring"} == 1
        for: 5m
        keep_firing_for: 5m
        labels:
          severity: warning
          component: services
      - alert: ServedCertificateInvalid
        expr: rackwatch_scrapes:insights_finding{check="ServedCertificateInvalid"} == 1
        for: 2m
        keep_firing_for: 5m
        labels:
          severity: critical
          component: services
      - alert: LeaderUnstable
        expr: rackwatch_scrapes:insights_finding{check="LeaderUnstable"} == 1
        for: 5m
        keep_firing_for: 5m
        labels:
          severity: warning
          component: redundancy
      - alert: MemberLossNotSurvivable
        expr: rackwatch_scrapes:survives_member_loss{resource!="storage_recovery"} == 0 and on (cluster, member, resource, name) (avg_over_time(rackwatch_scrapes:survives_member_loss[1d:1h]) > 0.5 or last_over_time(ALERTS{alertname="MemberLossNotSurvivable"}[1d]))
        for: 30m
        keep_firing_for: 5m
        labels:
          severity: warning
          component: survival
          maintenance: expected
      - alert: OsdLossNotSurvivable
        expr: count without (osd) (rackwatch_scrapes:survives_osd_loss == 0) > 0
        for: 1h
        keep_firing_for: 5m
        labels:
          severity: warning
          component: survival
          maintenance: expected
      - alert: RedundancyBelowMinimum
        expr: (rackwatch_scrapes:redundancy_faults_tolerated{part=~"ceph_mgr|ceph_mds|ceph_osd_host|ovn_northd|lxd_voter|anycast_origin"} < 0) unless on (cluster, part, member, name) rackwatch_scrapes:insights_accepted{alert="RedundancyBelowMinimum"}
        for: 3m
        keep_firing_for: 5m
        labels:
          severity: critical
          component: redundancy
      - alert: RedundancyExhausted
        expr: (rackwatch_scrapes:redundancy_faults_tolerated{part!~"psu|fan|bond_leg|mesh_link"} == 0 and rackwatch_scrapes:redundancy_designed > 0) unless on (cluster, part, member, name) rackwatch_scrapes:insights_accepted{alert="RedundancyExhausted"}
        for: 10m
        keep_firing_for: 5m
        labels:
          severity: warning
          component: redundancy
          maintenance: expected
      - alert: ProbeFailing
        expr: rackwatch_scrapes:insights_finding{check="ProbeFailing"} == 1
        for: 3m
        keep_firing_for: 7m
        labels:
          severity: critical
          component: services
      - alert: ProbePathCut
        expr: rackwatch_scrapes:insights_finding{check="ProbePathCut"} == 1
        for: 3m
        keep_firing_for: 5m
        labels:
          severity: none
          component: services
      - alert: ProbeLosingRequests
        expr: rackwatch_scrapes:insights_finding{check="ProbeLosingRequests"} == 1
        for: 10m
        keep_firing_for: 5m
        labels:
          severity: warning
          component: services
          maintenance: expected
      - alert: ProbesCutOff
        expr: rackwatch_scrapes:insights_finding{check="ProbesCutOff"} == 1
        for: 5m
        keep_firing_for: 5m
        labels:
          severity: warning
          component: rackwatch
