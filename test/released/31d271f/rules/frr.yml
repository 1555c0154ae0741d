groups:
  - name: frr
    rules:
      - record: frr:rackwatch_scrapes:lost
        expr: group by (cluster) (last_over_time({__name__=~"rackwatch_(build_info|target_up)"}[5m])) unless on (cluster) {__name__=~"rackwatch_(build_info|target_up)"}
      - record: frr:rackwatch_scrapes:down
        expr: max by (cluster) (up{exporter="rackwatch"} or up{job="rackwatch"} or up and on (cluster, job, instance) last_over_time(rackwatch_build_info[1d])) == 0 unless on (cluster) (last_over_time(rackwatch_build_info[6m]) or last_over_time(frr:rackwatch_scrapes:down[4m]))
      - record: rackwatch_scrapes:frr_daemon_up
        expr: max without (instance, replica, job) (frr_daemon_up) or rackwatch_scrapes:frr_daemon_up and on (cluster) frr:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:frr_daemon_up[5m]) and on (cluster) frr:rackwatch_scrapes:down
      - record: rackwatch_scrapes:frr_daemon_restarts30m
        expr: max without (instance, replica, job, proto, vrid, interface, subinterface) (resets(frr_daemon_up{daemon!="bgpd"}[30m]) and frr_daemon_up or label_replace(resets(frr_vrrp_advertisements_sent_total[30m]) and frr_vrrp_advertisements_sent_total, "daemon", "vrrpd", "", "")) or rackwatch_scrapes:frr_daemon_restarts30m and on (cluster) frr:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:frr_daemon_restarts30m[5m]) and on (cluster) frr:rackwatch_scrapes:down
      - record: rackwatch_scrapes:frr_accepted
        expr: max without (instance, replica, job) (rackwatch_alert_accepted_info) or rackwatch_scrapes:frr_accepted and on (cluster) frr:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:frr_accepted[5m]) and on (cluster) frr:rackwatch_scrapes:down
      - record: frr:rackwatch_utc_offset_seconds:last
        expr: topk by (cluster) (1, max by (cluster, utc_offset) (rackwatch_utc_offset_seconds)) or on (cluster) frr:rackwatch_utc_offset_seconds:last and on (cluster) up
      - record: rackwatch_scrapes:frr_period
        expr: max without (instance, replica, job) ((rackwatch_alert_last_seen_timestamp_seconds{rule_file="frr"} + clamp_max(idelta(rackwatch_alert_last_seen_timestamp_seconds{rule_file="frr"}[5m]), 120) or rackwatch_alert_last_seen_timestamp_seconds{rule_file="frr"}) + on (cluster) group_left (utc_offset) frr:rackwatch_utc_offset_seconds:last) or rackwatch_scrapes:frr_period and on (cluster) frr:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:frr_period[5m]) and on (cluster) frr:rackwatch_scrapes:down
      - record: rackwatch_scrapes:bgpd_restarts30m
        expr: max by (cluster, router) (changes(frr_bgp_start_time_seconds[30m]) and frr_bgp_start_time_seconds or quantile without (vrf, afi, safi, local_as, peer, peer_as) (0.5, resets(frr_bgp_peer_message_received_total[30m]) and frr_bgp_peer_message_received_total)) or rackwatch_scrapes:bgpd_restarts30m and on (cluster) frr:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:bgpd_restarts30m[5m]) and on (cluster) frr:rackwatch_scrapes:down
      - record: rackwatch_scrapes:frr_rpki_cache_state
        expr: max without (instance, replica, job) (frr_rpki_cache_state) or rackwatch_scrapes:frr_rpki_cache_state and on (cluster) frr:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:frr_rpki_cache_state[5m]) and on (cluster) frr:rackwatch_scrapes:down
      - record: rackwatch_scrapes:frr_bgp_peer_state
        expr: max without (instance, replica, job) (frr_bgp_peer_state) or rackwatch_scrapes:frr_bgp_peer_state and on (cluster) frr:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:frr_bgp_peer_state[5m]) and on (cluster) frr:rackwatch_scrapes:down
      - record: rackwatch_scrapes:frr_bgp_peer_info
        expr: max without (instance, replica, job) (frr_bgp_peer_info) or rackwatch_scrapes:frr_bgp_peer_info and on (cluster) frr:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:frr_bgp_peer_info[5m]) and on (cluster) frr:rackwatch_scrapes:down
      - record: rackwatch_scrapes:frr_router_up
        expr: max without (instance, replica, job) (label_replace(max without (source) (rackwatch_target_up{source="frr"}), "router", "$1", "target", "(.*)")) or rackwatch_scrapes:frr_router_up and on (cluster) frr:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:frr_router_up[5m]) and on (cluster) frr:rackwatch_scrapes:down
      - record: rackwatch_scrapes:frr_transit_up
        expr: (rackwatch_scrapes:frr_bgp_peer_state{safi="unicast"} == bool 1) and on (cluster, router, vrf, local_as, peer, peer_as) rackwatch_scrapes:frr_bgp_peer_info{role="transit"} unless on (cluster, router) rackwatch_scrapes:frr_router_up == 0
      - record: rackwatch_scrapes:frr_transit_lost
        expr: max by (cluster, vrf, afi) (rackwatch_scrapes:frr_transit_up) == 0
      - record: frr:rackwatch_scrapes:slow
        expr: min by (cluster) (count_over_time(up[5m30s]) and up offset 5m and on (cluster, job, instance) {__name__=~"rackwatch_(build_info|target_up)"}) < 5
      - record: rackwatch_scrapes:frr_absent
        expr: max without (instance, replica, job) (topk by (cluster, router, vrf, peer) (1, rackwatch_absence_info{peer!=""} or on (cluster, router, vrf, peer) last_over_time(rackwatch_absence_info{peer!=""}[1h]))) or rackwatch_scrapes:frr_absent and on (cluster) frr:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:frr_absent[5m]) and on (cluster) frr:rackwatch_scrapes:down
      - record: rackwatch_scrapes:frr_bgp_peer_dropped_increase30m
        expr: max without (instance, replica, job) (increase(frr_bgp_peer_dropped_total[30m]) and frr_bgp_peer_dropped_total) or rackwatch_scrapes:frr_bgp_peer_dropped_increase30m and on (cluster) frr:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:frr_bgp_peer_dropped_increase30m[5m]) and on (cluster) frr:rackwatch_scrapes:down
      - record: rackwatch_scrapes:frr_finding
        expr: max without (instance, replica, job) (max without (part, state) (rackwatch_finding{state!~"unknown|accepted"})) or rackwatch_scrapes:frr_finding and on (cluster) frr:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:frr_finding[5m]) and on (cluster) frr:rackwatch_scrapes:down
      - record: rackwatch_scrapes:frr_bgp_peer_prefix_limit_hit
        expr: max without (instance, replica, job) (frr_bgp_peer_prefix_limit_hit) or rackwatch_scrapes:frr_bgp_peer_prefix_limit_hit and on (cluster) frr:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:frr_bgp_peer_prefix_limit_hit[5m]) and on (cluster) frr:rackwatch_scrapes:down
      - record: rackwatch_scrapes:frr_bgp_peer_admin_down
        expr: max without (instance, replica, job) (frr_bgp_peer_admin_down) or rackwatch_scrapes:frr_bgp_peer_admin_down and on (cluster) frr:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:frr_bgp_peer_admin_down[5m]) and on (cluster) frr:rackwatch_scrapes:down
      - record: rackwatch_scrapes:frr_bfd_peer_state
        expr: max without (instance, replica, job) (frr_bfd_peer_state) or rackwatch_scrapes:frr_bfd_peer_state and on (cluster) frr:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:frr_bfd_peer_state[5m]) and on (cluster) frr:rackwatch_scrapes:down
      - record: rackwatch_scrapes:frr_bfd_peer_admin_down
        expr: max without (instance, replica, job) (frr_bfd_peer_admin_down) or rackwatch_scrapes:frr_bfd_peer_admin_down and on (cluster) frr:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:frr_bfd_peer_admin_down[5m]) and on (cluster) frr:rackwatch_scrapes:down
      - record: rackwatch_scrapes:frr_bfd_peer_session_down_increase30m
        expr: max without (instance, replica, job) (increase(frr_bfd_peer_session_down_total[30m]) and frr_bfd_peer_session_down_total) or rackwatch_scrapes:frr_bfd_peer_session_down_increase30m and on (cluster) frr:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:frr_bfd_peer_session_down_increase30m[5m]) and on (cluster) frr:rackwatch_scrapes:down
      - record: rackwatch_scrapes:frr_vrrp_masters
        expr: max without (instance, replica, job) (frr_vrrp_masters) or rackwatch_scrapes:frr_vrrp_masters and on (cluster) frr:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:frr_vrrp_masters[5m]) and on (cluster) frr:rackwatch_scrapes:down
      - record: rackwatch_scrapes:frr_vrrp_masters_wrong
        expr: rackwatch_scrapes:frr_vrrp_masters != 1
      - record: rackwatch_scrapes:frr_vrrp_state_transitions_increase30m
        expr: max without (instance, replica, job) (increase(frr_vrrp_state_transitions_total[30m]) and frr_vrrp_state_transitions_total) or rackwatch_scrapes:frr_vrrp_state_transitions_increase30m and on (cluster) frr:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:frr_vrrp_state_transitions_increase30m[5m]) and on (cluster) frr:rackwatch_scrapes:down
      - alert: FrrDaemonDown
        expr: (rackwatch_scrapes:frr_daemon_up == 0 or rackwatch_scrapes:frr_daemon_restarts30m >= 3) unless on (cluster, router, daemon) rackwatch_scrapes:frr_accepted{alert="FrrDaemonDown"}
        for: 2m
        keep_firing_for: 5m
        labels:
          severity: warning
          component: frr
      - alert: BgpdCrashing
        expr: rackwatch_scrapes:bgpd_restarts30m >= 3
        for: 1m
        keep_firing_for: 5m
        labels:
          severity: warning
          component: frr
      - alert: RpkiCachesGone
        expr: max by (cluster, router, vrf) (rackwatch_scrapes:frr_rpki_cache_state) == 0
        for: 10m
        keep_firing_for: 5m
        labels:
          severity: info
          component: frr
      - alert: BgpTransitLost
        expr: (rackwatch_scrapes:frr_transit_lost unless on (cluster) frr:rackwatch_scrapes:slow or rackwatch_scrapes:frr_transit_lost and rackwatch_scrapes:frr_transit_lost offset 1m) unless on (cluster) rackwatch_scrapes:frr_accepted{alert="BgpTransitLost"}
        for: 1m
        keep_firing_for: 11m
        labels:
          severity: critical
          component: frr
      - alert: BgpTransitGone
        expr: (max by (cluster, vrf, afi) (max_over_time(frr_bgp_peer_state{safi="unicast"}[1d]) and on (cluster, router, vrf, local_as, peer, peer_as) max_over_time(frr_bgp_peer_info{role="transit"}[1d])) == 1 unless max by (cluster, vrf, afi) (rackwatch_scrapes:frr_bgp_peer_state{safi="unicast"} and on (cluster, router, vrf, local_as, peer, peer_as) max_over_time(frr_bgp_peer_info{role="transit"}[1d])) and on (cluster) rackwatch_scrapes:frr_router_up == 1) unless on (cluster) rackwatch_scrapes:frr_accepted{alert="BgpTransitGone"}
        for: 2m
        keep_firing_for: 5m
        labels:
          severity: critical
          component: frr
      - alert: BgpTransitPeerDown
        expr: (max by (cluster, vrf, afi, peer, peer_as) (rackwatch_scrapes:frr_transit_up) == 0 and on (cluster, vrf, afi, peer) rackwatch_scrapes:frr_bgp_peer_state{safi="unicast"} == 0) unless on (cluster, vrf, peer) rackwatch_scrapes:frr_accepted{alert="BgpTransitPeerDown"}
        for: 3m
        keep_firing_for: 9m
        labels:
          severity: warning
          component: frr
      - alert: BgpTransitSessionDown
        expr: (max without (safi) (rackwatch_scrapes:frr_bgp_peer_state{safi="unicast"} and on (cluster, router, vrf, local_as, peer, peer_as) rackwatch_scrapes:frr_bgp_peer_info{role="transit"}) == 0) unless on (cluster, router, vrf, peer) rackwatch_scrapes:frr_accepted{alert="BgpTransitSessionDown"}
        for: 3m
        keep_firing_for: 7m
        labels:
          severity: warning
          component: frr
      - alert: BgpSessionDown
        expr: (((rackwatch_scrapes:frr_bgp_peer_state == 0) * on (cluster, router, vrf, peer) group_left (absent, member) rackwatch_scrapes:frr_absent or ignoring (absent, member) rackwatch_scrapes:frr_bgp_peer_state == 0) unless on (cluster, router, vrf, local_as, peer, peer_as) rackwatch_scrapes:frr_bgp_peer_info{role="transit"} unless on (cluster, router, vrf, afi, safi, peer) rackwatch_scrapes:frr_bgp_peer_state == 1) unless on (cluster, router, vrf, peer) rackwatch_scrapes:frr_accepted{alert="BgpSessionDown"}
        for: 10m
        keep_firing_for: 5m
        labels:
          severity: warning
          component: frr
          maintenance: expected
      - alert: BgpSessionFlapping
        expr: (rackwatch_scrapes:frr_bgp_peer_dropped_increase30m >= 3) unless on (cluster, router, vrf, peer) rackwatch_scrapes:frr_accepted{alert="BgpSessionFlapping"}
        for: 1m
        keep_firing_for: 5m
        labels:
          severity: warning
          component: frr
      - alert: BgpPolicyMissing
        expr: rackwatch_scrapes:frr_finding{check="BgpPolicyMissing"} == 1
        for: 10m
        keep_firing_for: 5m
        labels:
          severity: warning
          component: frr
          absent: "{{ $labels.member }}"
          scope: member
      - alert: BgpPrefixLimitHit
        expr: (rackwatch_scrapes:frr_bgp_peer_prefix_limit_hit == 1) unless on (cluster, router, vrf, peer) rackwatch_scrapes:frr_accepted{alert="BgpPrefixLimitHit"}
        for: 2m
        keep_firing_for: 5m
        labels:
          severity: warning
          component: frr
      - alert: BgpShutDownForgotten
        expr: rackwatch_scrapes:frr_bgp_peer_admin_down == 1
        for: 1d
        keep_firing_for: 5m
        labels:
          severity: info
          component: frr
      - alert: BgpTransitWithoutRoutes
        expr: rackwatch_scrapes:frr_finding{check="BgpTransitWithoutRoutes"} == 1
        for: 3m
        keep_firing_for: 5m
        labels:
          severity: critical
          component: frr
      - alert: BgpRoutesGone
        expr: rackwatch_scrapes:frr_finding{check="BgpRoutesGone"} == 1
        for: 10m
        keep_firing_for: 5m
        labels:
          severity: warning
          component: frr
      - alert: BgpRoutesNotInstalled
        expr: rackwatch_scrapes:frr_finding{check="BgpRoutesNotInstalled"} == 1
        for: 3m
        keep_firing_for: 5m
        labels:
          severity: critical
          component: frr
      - alert: RouterNotForwarding
        expr: rackwatch_scrapes:frr_finding{check="RouterNotForwarding"} == 1
        for: 2m
        keep_firing_for: 5m
        labels:
          severity: critical
          component: frr
      - alert: BfdSessionDown
        expr: (((rackwatch_scrapes:frr_bfd_peer_state == 0) * on (cluster, router, vrf, peer) group_left (absent, member) rackwatch_scrapes:frr_absent or ignoring (absent, member) rackwatch_scrapes:frr_bfd_peer_state == 0) unless ignoring (absent, member) rackwatch_scrapes:frr_bfd_peer_admin_down == 1) unless on (cluster, router, vrf, peer, interface) rackwatch_scrapes:frr_accepted{alert="BfdSessionDown"}
        for: 5m
        keep_firing_for: 5m
        labels:
          severity: warning
          component: frr
          maintenance: expected
      - alert: BfdSessionFlapping
        expr: (rackwatch_scrapes:frr_bfd_peer_session_down_increase30m >= 3) unless on (cluster, router, vrf, peer, interface) rackwatch_scrapes:frr_accepted{alert="BfdSessionFlapping"}
        for: 1m
        keep_firing_for: 5m
        labels:
          severity: warning
          component: frr
      - alert: VrrpMasterCount
        expr: (rackwatch_scrapes:frr_vrrp_masters_wrong unless on (cluster) frr:rackwatch_scrapes:slow or rackwatch_scrapes:frr_vrrp_masters_wrong and rackwatch_scrapes:frr_vrrp_masters_wrong offset 1m) unless on (cluster, vrid, address) rackwatch_scrapes:frr_accepted{alert="VrrpMasterCount"}
        for: 1m
        keep_firing_for: 6m
        labels:
          severity: critical
          component: frr
      - alert: VrrpFlapping
        expr: (rackwatch_scrapes:frr_vrrp_state_transitions_increase30m > 6) unless on (cluster, router, vrid) rackwatch_scrapes:frr_accepted{alert="VrrpFlapping"}
        for: 1m
        keep_firing_for: 5m
        labels:
          severity: warning
          component: frr
