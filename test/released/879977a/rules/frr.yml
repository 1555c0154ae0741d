groups:
  - name: frr
    rules:
      - record: frr:rackwatch_alert:held
        expr: label_replace(rackwatch_alert{rule_file="frr"}, "alertname", "$1", "alert", "(.*)") or (frr:rackwatch_alert:held and on (cluster, job, instance) last_over_time(rackwatch_replica_rank[5m]) or frr:rackwatch_alert:held and on (cluster, alertname, address, daemon, interface, peer, router, thing, vrf, vrid) ALERTS{alertstate="firing"}) and on (cluster, job, instance) up unless on (cluster, job, instance) rackwatch_replica_rank > 0 unless on (cluster, sources) rackwatch_replica_rank > 0
      - record: frr:rackwatch_alert:ended
        expr: max without (instance, replica, job) (label_replace(rackwatch_alert_ended_info{rule_file="frr"}, "alertname", "$1", "alert", "(.*)")) and on (cluster, alertname, address, daemon, interface, peer, router, thing, vrf, vrid) ALERTS{alertstate="firing"} unless on (cluster, alertname, address, daemon, interface, peer, router, thing, vrf, vrid) frr:rackwatch_alert:held
      - record: frr:rackwatch_alert:closing
        expr: (frr:rackwatch_alert:ended unless frr:rackwatch_alert:closing) or 0 * frr:rackwatch_alert:ended
      - record: frr:rackwatch_alert:merged
        expr: label_replace(max without (instance, replica, job, alert, rule_file, sources, explained_by, away) (frr:rackwatch_alert:held) and on (cluster, alertname, address, daemon, interface, peer, router, thing, vrf, vrid) ( frr:rackwatch_alert:held{explained_by="maintenance"} or frr:rackwatch_alert:held{explained_by="cause"} unless on (cluster, instance) instance:rackwatch_answers:cut_off or frr:rackwatch_alert:held{explained_by!=""} and on (cluster, job, instance) (instance:rackwatch_replica_rank:speaker or rackwatch_outage_info and on (cluster, outage) ALERTS{alertname="Outage"}) or frr:rackwatch_alert:held and on (cluster, away) member:rackwatch_alert:away ) unless on (cluster, alertname, address, daemon, interface, peer, router, thing, vrf, vrid) ALERTS{alertstate="firing", explained=""}, "explained", "true", "", "") or ignoring (explained) max without (instance, replica, job, alert, rule_file, sources, explained_by, away) (frr:rackwatch_alert:held) or last_over_time(frr:rackwatch_alert:merged[2m30s]) and on (cluster, alertname, address, daemon, interface, peer, router, thing, vrf, vrid) frr:rackwatch_alert:closing == 1 and on (cluster, alertname, address, daemon, interface, peer, router, thing, vrf, vrid, explained) ALERTS{alertstate="firing"}
      - record: frr:rackwatch_utc_offset_seconds:last
        expr: topk by (cluster) (1, max by (cluster, utc_offset) (rackwatch_utc_offset_seconds)) or on (cluster) frr:rackwatch_utc_offset_seconds:last and on (cluster) up
      - record: rackwatch_scrapes:frr_period
        expr: max without (instance, replica, job) ((rackwatch_alert_last_seen_timestamp_seconds{rule_file="frr"} + clamp_max(idelta(rackwatch_alert_last_seen_timestamp_seconds{rule_file="frr"}[5m]), 120) or rackwatch_alert_last_seen_timestamp_seconds{rule_file="frr"}) + on (cluster) group_left (utc_offset) frr:rackwatch_utc_offset_seconds:last) or on (cluster, alert) rackwatch_scrapes:frr_period and on (cluster, alert) (frr:rackwatch_alert:held or frr:rackwatch_alert:ended)
      - record: frr:rackwatch_scrapes:lost
        expr: group by (cluster) (last_over_time({__name__=~"rackwatch_build_info|rackwatch_target_up"}[5m])) unless on (cluster) {__name__=~"rackwatch_build_info|rackwatch_target_up"}
      - record: frr:rackwatch_scrapes:down
        expr: max by (cluster) (up{exporter="rackwatch"} or up{job="rackwatch"} or up and on (cluster, job, instance) instance:rackwatch_scrapes:success_ratio2m) == 0 unless on (cluster) (last_over_time(rackwatch_build_info[6m]) or last_over_time(frr:rackwatch_scrapes:down[2m30s]))
      - record: rackwatch_scrapes:bgpd_restarts30m
        expr: max by (cluster, router) (changes(frr_bgp_start_time_seconds[30m]) and frr_bgp_start_time_seconds or quantile without (vrf, afi, safi, local_as, peer, peer_as) (0.5, resets(frr_bgp_peer_message_received_total[30m]) and frr_bgp_peer_message_received_total)) or rackwatch_scrapes:bgpd_restarts30m and on (cluster) frr:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:bgpd_restarts30m[5m]) and on (cluster) frr:rackwatch_scrapes:down
      - record: rackwatch_scrapes:frr_rpki_cache_state
        expr: max without (instance, replica, job) (frr_rpki_cache_state) or rackwatch_scrapes:frr_rpki_cache_state and on (cluster) frr:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:frr_rpki_cache_state[5m]) and on (cluster) frr:rackwatch_scrapes:down
      - record: rackwatch_scrapes:frr_bgp_peer_admin_down
        expr: max without (instance, replica, job) (frr_bgp_peer_admin_down) or rackwatch_scrapes:frr_bgp_peer_admin_down and on (cluster) frr:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:frr_bgp_peer_admin_down[5m]) and on (cluster) frr:rackwatch_scrapes:down
      - alert: FrrDaemonDown
        expr: frr:rackwatch_alert:merged{alertname="FrrDaemonDown"}
        for: 2m
        keep_firing_for: 3m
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
        expr: frr:rackwatch_alert:merged{alertname="BgpTransitLost"}
        for: 1m
        keep_firing_for: 3m
        labels:
          severity: critical
          component: frr
      - alert: BgpTransitGone
        expr: frr:rackwatch_alert:merged{alertname="BgpTransitGone"}
        for: 2m
        keep_firing_for: 3m
        labels:
          severity: critical
          component: frr
      - alert: BgpTransitPeerDown
        expr: frr:rackwatch_alert:merged{alertname="BgpTransitPeerDown"}
        for: 3m
        keep_firing_for: 3m
        labels:
          severity: warning
          component: frr
      - alert: BgpTransitSessionDown
        expr: frr:rackwatch_alert:merged{alertname="BgpTransitSessionDown"}
        for: 3m
        keep_firing_for: 3m
        labels:
          severity: warning
          component: frr
      - alert: BgpSessionDown
        expr: frr:rackwatch_alert:merged{alertname="BgpSessionDown"}
        for: 10m
        keep_firing_for: 3m
        labels:
          severity: warning
          component: frr
          maintenance: expected
      - alert: BgpSessionFlapping
        expr: frr:rackwatch_alert:merged{alertname="BgpSessionFlapping"}
        for: 1m
        keep_firing_for: 3m
        labels:
          severity: warning
          component: frr
      - alert: BgpPolicyMissing
        expr: frr:rackwatch_alert:merged{alertname="BgpPolicyMissing"}
        for: 10m
        keep_firing_for: 3m
        labels:
          severity: warning
          component: frr
          absent: "{{ $labels.member }}"
          scope: member
      - alert: BgpPrefixLimitHit
        expr: frr:rackwatch_alert:merged{alertname="BgpPrefixLimitHit"}
        for: 2m
        keep_firing_for: 3m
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
        expr: frr:rackwatch_alert:merged{alertname="BgpTransitWithoutRoutes"}
        for: 3m
        keep_firing_for: 3m
        labels:
          severity: critical
          component: frr
      - alert: BgpRoutesGone
        expr: frr:rackwatch_alert:merged{alertname="BgpRoutesGone"}
        for: 10m
        keep_firing_for: 3m
        labels:
          severity: warning
          component: frr
      - alert: BgpRoutesUnusable
        expr: frr:rackwatch_alert:merged{alertname="BgpRoutesUnusable"}
        for: 3m
        keep_firing_for: 3m
        labels:
          severity: warning
          component: frr
      - alert: BgpRoutesNotInstalled
        expr: frr:rackwatch_alert:merged{alertname="BgpRoutesNotInstalled"}
        for: 3m
        keep_firing_for: 3m
        labels:
          severity: critical
          component: frr
      - alert: RouterNotForwarding
        expr: frr:rackwatch_alert:merged{alertname="RouterNotForwarding"}
        for: 2m
        keep_firing_for: 3m
        labels:
          severity: critical
          component: frr
      - alert: BfdSessionDown
        expr: frr:rackwatch_alert:merged{alertname="BfdSessionDown"}
        for: 5m
        keep_firing_for: 3m
        labels:
          severity: warning
          component: frr
          maintenance: expected
      - alert: BfdSessionFlapping
        expr: frr:rackwatch_alert:merged{alertname="BfdSessionFlapping"}
        for: 1m
        keep_firing_for: 3m
        labels:
          severity: warning
          component: frr
      - alert: VrrpMasterCount
        expr: frr:rackwatch_alert:merged{alertname="VrrpMasterCount"}
        for: 1m
        keep_firing_for: 3m
        labels:
          severity: critical
          component: frr
      - alert: VrrpFlapping
        expr: frr:rackwatch_alert:merged{alertname="VrrpFlapping"}
        for: 1m
        keep_firing_for: 3m
        labels:
          severity: warning
          component: frr
