# Generated from src/checks, src/rules and the runbooks by `npm run rules`.
# The comment above each alert says when it fires. "Key" is the key under `limits:` in rackwatch.yaml. The thresholds that
# rackwatch applies are not part of the rules: if you change one later, its comment keeps the old value.
groups:
  # Routing: BGP with providers and inside the cluster, VRRP, BFD. rackwatch.yml has the alerts about silent routers.
  - name: frr
    rules:
      # What each process of rackwatch finds. While it is absent, starts or is too old, and no replica takes over, the series
      # of firing alerts stay. The others only outlast one failed scrape, because their `for` would run on without evidence.
      - record: frr:rackwatch_alert:held
        expr: >-
          label_replace(rackwatch_alert{rule_file="frr"}, "alertname", "$1", "alert", "(.*)")
          or (frr:rackwatch_alert:held and on (cluster, job, instance) idelta(up[5m]) == -1 or frr:rackwatch_alert:held and on (cluster, alertname, address, daemon, interface, peer, router, thing, vrf, vrid) ALERTS{alertstate="firing"})
          and on (cluster, job, instance) up unless on (cluster, job, instance) rackwatch_replica_rank > 0 unless on (cluster, sources) rackwatch_replica_rank > 0
      # The firing alerts that no replica reports any more, with the reason.
      - record: frr:rackwatch_alert:ended
        expr: >-
          max without (instance, replica, job) (label_replace(rackwatch_alert_ended_info{rule_file="frr"}, "alertname", "$1", "alert", "(.*)"))
          and on (cluster, alertname, address, daemon, interface, peer, router, thing, vrf, vrid) ALERTS{alertstate="firing"} unless on (cluster, alertname, address, daemon, interface, peer, router, thing, vrf, vrid) frr:rackwatch_alert:held
      # 1 in the first evaluation with that reason. Prometheus only updates annotations while an expression is true, so
      # the alert gets its last series once more. If Prometheus stops instead, the closing message is neutral.
      - record: frr:rackwatch_alert:closing
        expr: (frr:rackwatch_alert:ended unless frr:rackwatch_alert:closing) or 0 * frr:rackwatch_alert:ended
      # The same for all replicas, with the label `explained` if another message covers the fault. A new label would
      # end an alert, so one that has fired stays as it is.
      - record: frr:rackwatch_alert:merged
        expr: >-
          label_replace(max without (instance, replica, job, alert, rule_file, sources, explained_by, away) (frr:rackwatch_alert:held) and on (cluster, alertname, address, daemon, interface, peer, router, thing, vrf, vrid) (
          frr:rackwatch_alert:held{explained_by="maintenance"}
          or frr:rackwatch_alert:held{explained_by="cause"} unless on (cluster, instance) instance:rackwatch_answers:cut_off
          or frr:rackwatch_alert:held{explained_by!=""} and on (cluster, job, instance) (instance:rackwatch_replica_rank:speaker or rackwatch_outage_info and on (cluster, outage) ALERTS{alertname="Outage"})
          or frr:rackwatch_alert:held and on (cluster, away) member:rackwatch_alert:away
          ) unless on (cluster, alertname, address, daemon, interface, peer, router, thing, vrf, vrid) ALERTS{alertstate="firing", explained=""}, "explained", "true", "", "")
          or ignoring (explained) max without (instance, replica, job, alert, rule_file, sources, explained_by, away) (frr:rackwatch_alert:held)
          or last_over_time(frr:rackwatch_alert:merged[2m30s]) and on (cluster, alertname, address, daemon, interface, peer, router, thing, vrf, vrid) frr:rackwatch_alert:closing == 1 and on (cluster, alertname, address, daemon, interface, peer, router, thing, vrf, vrid, explained) ALERTS{alertstate="firing"}
      # The time zone of rackwatch, also while it is down. See "Times in messages" in alerts/README.md.
      - record: frr:rackwatch_utc_offset_seconds:last
        expr: topk by (cluster) (1, max by (cluster, utc_offset) (rackwatch_utc_offset_seconds)) or on (cluster) frr:rackwatch_utc_offset_seconds:last and on (cluster) up
      # The local time of the next scrape, for an alert that ends before rackwatch has dated the end of its fault. While
      # rackwatch is absent, the times stay as long as their alerts.
      - record: rackwatch_scrapes:frr_period
        expr: >-
          max without (instance, replica, job) ((rackwatch_alert_last_seen_timestamp_seconds{rule_file="frr"} + clamp_max(idelta(rackwatch_alert_last_seen_timestamp_seconds{rule_file="frr"}[5m]), 120) or rackwatch_alert_last_seen_timestamp_seconds{rule_file="frr"}) + on (cluster) group_left (utc_offset) frr:rackwatch_utc_offset_seconds:last)
          or on (cluster, alert) rackwatch_scrapes:frr_period and on (cluster, alert) (frr:rackwatch_alert:held or frr:rackwatch_alert:ended)
      # Each `rackwatch_scrapes:*` rule records the maximum of all rackwatch replicas. While scrapes fail, it keeps its last
      # values for five minutes (`:lost`). After that, it repeats them for one evaluation every few minutes (`:down`), so that
      # `keep_firing_for` keeps firing alerts active and `for` prevents new ones. See "Failed scrapes" in alerts/README.md.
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

      # Fires when: An FRR daemon has exited or hangs and watchfrr has not restarted it, or a daemon was restarted at
      #   least 3 times within half an hour.
      # Delay: 2m. Key: FrrDaemonDown.for
      # Threshold: 3, applied by rackwatch. Key: FrrDaemonDown
      - alert: FrrDaemonDown
        expr: frr:rackwatch_alert:merged{alertname="FrrDaemonDown"}
        for: 2m # watchfrr restarts a stopped daemon within a minute
        keep_firing_for: 3m
        labels: { severity: warning, component: frr }
        annotations:
          summary: "{{ $labels.daemon }} on {{ $labels.router }} {{ if $value }}crashes repeatedly{{ else }}is down{{ end }}"
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='FrrDaemonDown', cluster=%q, router=%q, daemon=%q})" $labels.cluster $labels.router $labels.daemon | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            watchfrr on {{ $labels.router }} has found {{ $labels.daemon }} down or hanging {{ if $value }}at least
            {{ $value }} times within half an hour{{ else }}for two minutes{{ end }}. Read journalctl -u frr there, then run
            systemctl restart frr, which ends all its sessions.
          runbook_url: /runbooks/FrrDaemonDown.md
          dashboard_url: /d/rackwatch-routing
          dashboard_panel: "29945" # Daemons and RPKI caches
          # The state of the alert's cluster and its causes, as on the overview. Notifications start with this text.
          verdict: &frr-verdict >-
            {{ $cluster := $labels.cluster }}{{ range printf "topk(1, rackwatch_verdict{cluster=%q, part='cluster'} == 1)" $cluster | query -}}
            {{ if eq .Labels.state "ok" }}rackwatch finds no outage{{ else if eq .Labels.state "unknown" }}The overall state is unknown{{ else }}The overall state is {{ .Labels.state }}
            {{- range printf "max(rackwatch_verdict_instances_down{cluster=%q}) > 0" $cluster | query }}, with {{ .Value }} instance{{ if ne .Value 1.0 }}s{{ end }} down{{ end }}
            {{- range printf "topk(1, count by (cause_thing) (rackwatch_finding_cause_info{cluster=%q, cause_thing=~'(server|instance|osd|link|supply)[.].+'} and on (cluster, check, thing) rackwatch_finding{state=%q}))" $cluster .Labels.state | query }}
            {{- range printf "topk(1, rackwatch_finding{cluster=%q, thing=%q})" $cluster .Labels.cause_thing | query }}, mainly because of {{ if match "Maintenance|Evacuated" .Labels.check }}the maintenance of {{ end }}{{ reReplaceAll "^default/" "" .Labels.name }}{{ end }}{{ end }}{{ end }}.
            {{- end }}
          # The last minute in which the condition was true, in UTC.
          last_seen: &frr-last_seen '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
          # The same in the time zone of rackwatch.
          last_seen_local: &frr-last_seen_local '{{ range printf "time() + frr:rackwatch_utc_offset_seconds:last{cluster=%q}" $labels.cluster | query }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}'
          fault_period: >-
            {{ with printf "rackwatch_scrapes:frr_period{alert=%q, cluster=%q, router=%q, daemon=%q}" $labels.alertname $labels.cluster $labels.router $labels.daemon | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}
          end_reason: '{{ with printf "frr:rackwatch_alert:ended{alert=%q, cluster=%q, router=%q, daemon=%q}" $labels.alertname $labels.cluster $labels.router $labels.daemon | query }}{{ sortByLabel "end_reason" . | first | label "end_reason" }}{{ end }}'

      # Fires when: bgpd on a router has restarted at least 3 times within half an hour.
      # Delay: 1m. Key: BgpdCrashing.for
      # Threshold: 3. Key: BgpdCrashing
      # Aggregated over peers. watchfrr restarts bgpd within seconds, so scrapes may not detect that it was down.
      # FRR before 10 does not report the start time of bgpd, so the rule counts a restart when the message counters
      # of most peers are reset. One peer is not enough, because the counters of a peer in a listen range are also
      # reset when it reconnects.
      - alert: BgpdCrashing
        expr: rackwatch_scrapes:bgpd_restarts30m >= 3
        for: 1m # the range of the query already delays the alert
        keep_firing_for: 5m
        labels: { severity: warning, component: frr }
        annotations:
          summary: bgpd on {{ $labels.router }} restarts repeatedly
          description: >-
            bgpd on {{ $labels.router }} has started at least three times within half an hour. Each time, all its sessions
            end. journalctl -u frr there shows the reason. If an update of a peer causes the crash, it happens again with each
            session of this peer.
          runbook_url: /runbooks/BgpdCrashing.md
          dashboard_url: /d/rackwatch-routing
          dashboard_panel: "56961" # Flaps and restarts
          verdict: *frr-verdict
          last_seen: *frr-last_seen
          last_seen_local: *frr-last_seen_local

      # Fires when: A router has no connection to any RPKI cache.
      # Delay: 10m. Key: RpkiCachesGone.for
      # Aggregated over caches, because one connected cache is sufficient.
      - alert: RpkiCachesGone
        expr: max by (cluster, router, vrf) (rackwatch_scrapes:frr_rpki_cache_state) == 0
        for: 10m # a cache loads its data for minutes after a restart
        keep_firing_for: 5m
        labels: { severity: info, component: frr }
        annotations:
          summary: "{{ $labels.router }} has no connection to any RPKI cache"
          description: >-
            bgpd on {{ $labels.router }} is connected to none of its RPKI caches. When their data has expired, it cannot
            detect hijacked prefixes. Run vtysh -c 'show rpki cache-connection' there, then check the validator.
          runbook_url: /runbooks/RpkiCachesGone.md
          dashboard_url: /d/rackwatch-routing
          dashboard_panel: "29945" # Daemons and RPKI caches
          verdict: *frr-verdict
          last_seen: *frr-last_seen
          last_seen_local: *frr-last_seen_local

      # Fires when: For one address family, all BGP sessions with providers are down.
      # Delay: 1m. Key: BgpTransitLost.for
      - alert: BgpTransitLost
        expr: frr:rackwatch_alert:merged{alertname="BgpTransitLost"}
        for: 1m # longer than a reset of a session
        keep_firing_for: 3m
        labels: { severity: critical, component: frr }
        annotations:
          summary: No session with any provider ({{ $labels.afi }})
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='BgpTransitLost', cluster=%q})" $labels.cluster | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            No router has an established session with any provider for {{ $labels.afi }}. The cluster has no internet access
            for this address family. Run vtysh -c 'show bgp summary' on each router, check the WAN links, then call the
            provider.
          runbook_url: /runbooks/BgpTransitLost.md
          dashboard_url: /d/rackwatch-routing
          dashboard_panel: "71525" # Sessions
          verdict: *frr-verdict
          last_seen: *frr-last_seen
          last_seen_local: *frr-last_seen_local
          # When the fault began and ended.
          fault_period: &frr-fault_period >-
            {{ with printf "rackwatch_scrapes:frr_period{alert=%q, cluster=%q}" $labels.alertname $labels.cluster | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}
          # Why the alert has ended, for its closing message.
          end_reason: &frr-end_reason '{{ with printf "frr:rackwatch_alert:ended{alert=%q, cluster=%q}" $labels.alertname $labels.cluster | query }}{{ sortByLabel "end_reason" . | first | label "end_reason" }}{{ end }}'

      # Fires when: For one address family, no router reports a configured BGP session with a provider any more, whether
      #   up or down.
      # Delay: 2m. Key: BgpTransitGone.for
      - alert: BgpTransitGone
        expr: frr:rackwatch_alert:merged{alertname="BgpTransitGone"}
        for: 2m # a restarted bgpd lists its sessions immediately
        keep_firing_for: 3m
        labels: { severity: critical, component: frr }
        annotations:
          summary: No router has a configured session with a provider any more ({{ $labels.afi }})
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='BgpTransitGone', cluster=%q})" $labels.cluster | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            There were sessions with providers for {{ $labels.afi }}, and now no router lists any, up or
            down. bgpd does not run, or has lost its configuration. Run vtysh -c 'show bgp summary' and systemctl status frr
            on each router, then check /etc/frr/daemons and frr.conf.
          runbook_url: /runbooks/BgpTransitGone.md
          dashboard_url: /d/rackwatch-routing
          dashboard_panel: "71525" # Sessions
          verdict: *frr-verdict
          last_seen: *frr-last_seen
          last_seen_local: *frr-last_seen_local
          fault_period: *frr-fault_period
          end_reason: *frr-end_reason

      # Fires when: One of the provider's routers has no BGP session with any of your routers.
      # Delay: 3m. Key: BgpTransitPeerDown.for
      - alert: BgpTransitPeerDown
        expr: frr:rackwatch_alert:merged{alertname="BgpTransitPeerDown"}
        for: 3m # ignores a reset, and a restart of the only router with a session
        keep_firing_for: 3m
        labels: { severity: warning, component: frr }
        annotations:
          summary: No router has a session with the provider's router {{ $labels.peer }} ({{ $labels.afi }})
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='BgpTransitPeerDown', cluster=%q, vrf=%q, peer=%q})" $labels.cluster $labels.vrf $labels.peer | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            None of our routers has a session with {{ $labels.peer }} (AS {{ $labels.peer_as }}) for {{ $labels.afi }}. The
            remaining provider is a single point of failure. vtysh -c 'show bgp neighbors {{ $labels.peer }}' shows why the
            last session ended. Call the provider.
          runbook_url: /runbooks/BgpTransitPeerDown.md
          dashboard_url: /d/rackwatch-routing
          dashboard_panel: "71525" # Sessions
          verdict: *frr-verdict
          last_seen: *frr-last_seen
          last_seen_local: *frr-last_seen_local
          fault_period: >-
            {{ with printf "rackwatch_scrapes:frr_period{alert=%q, cluster=%q, vrf=%q, peer=%q}" $labels.alertname $labels.cluster $labels.vrf $labels.peer | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}
          end_reason: '{{ with printf "frr:rackwatch_alert:ended{alert=%q, cluster=%q, vrf=%q, peer=%q}" $labels.alertname $labels.cluster $labels.vrf $labels.peer | query }}{{ sortByLabel "end_reason" . | first | label "end_reason" }}{{ end }}'

      # Fires when: One of your routers has lost its BGP session with a router of the provider, while other routers of
      #   yours still have one.
      # Delay: 3m. Key: BgpTransitSessionDown.for
      - alert: BgpTransitSessionDown
        expr: frr:rackwatch_alert:merged{alertname="BgpTransitSessionDown"}
        for: 3m # a router opens its sessions within a minute after its start
        keep_firing_for: 3m
        labels: { severity: warning, component: frr }
        annotations:
          summary: "{{ $labels.router }} has no session with provider {{ $labels.peer }} ({{ $labels.afi }})"
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='BgpTransitSessionDown', cluster=%q, router=%q, vrf=%q, peer=%q})" $labels.cluster $labels.router $labels.vrf $labels.peer | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            {{ $labels.router }} has had no {{ $labels.afi }} session with {{ $labels.peer }} (AS {{ $labels.peer_as }}) for
            three minutes. Other routers still have a session with it. Run vtysh -c 'show bgp neighbors {{ $labels.peer }}' there,
            then ping the peer from there.
          runbook_url: /runbooks/BgpTransitSessionDown.md
          dashboard_url: /d/rackwatch-routing
          dashboard_panel: "71525" # Sessions
          verdict: *frr-verdict
          last_seen: *frr-last_seen
          last_seen_local: *frr-last_seen_local
          fault_period: &frr-fault_period-2 >-
            {{ with printf "rackwatch_scrapes:frr_period{alert=%q, cluster=%q, router=%q, vrf=%q, peer=%q}" $labels.alertname $labels.cluster $labels.router $labels.vrf $labels.peer | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}
          end_reason: &frr-end_reason-2 '{{ with printf "frr:rackwatch_alert:ended{alert=%q, cluster=%q, router=%q, vrf=%q, peer=%q}" $labels.alertname $labels.cluster $labels.router $labels.vrf $labels.peer | query }}{{ sortByLabel "end_reason" . | first | label "end_reason" }}{{ end }}'

      # Fires when: A BGP session with a host or another router of the cluster is down, although the members at both ends
      #   are online.
      # Delay: 10m. Key: BgpSessionDown.for
      - alert: BgpSessionDown
        expr: frr:rackwatch_alert:merged{alertname="BgpSessionDown"}
        for: 10m # ignores a host that reboots without an evacuation
        keep_firing_for: 3m
        labels: { severity: warning, component: frr, maintenance: expected }
        annotations:
          summary: "{{ $labels.router }} has no session with {{ $labels.peer }} ({{ $labels.afi }})"
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='BgpSessionDown', cluster=%q, router=%q, vrf=%q, peer=%q})" $labels.cluster $labels.router $labels.vrf $labels.peer | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            {{ $labels.router }} has had no {{ $labels.afi }} session with {{ $labels.peer }} (AS {{ $labels.peer_as }}) for
            ten minutes. The routes of this peer are only reachable through others, or not at all. Run vtysh -c 'show bgp
            neighbors {{ $labels.peer }}' there.
          runbook_url: /runbooks/BgpSessionDown.md
          dashboard_url: /d/rackwatch-routing
          dashboard_panel: "71525" # Sessions
          verdict: *frr-verdict
          last_seen: *frr-last_seen
          last_seen_local: *frr-last_seen_local
          fault_period: *frr-fault_period-2
          end_reason: *frr-end_reason-2

      # Fires when: A BGP session was lost at least 3 times within half an hour.
      # Delay: 1m. Key: BgpSessionFlapping.for
      # Threshold: 3, applied by rackwatch. Key: BgpSessionFlapping
      - alert: BgpSessionFlapping
        expr: frr:rackwatch_alert:merged{alertname="BgpSessionFlapping"}
        for: 1m # the count already delays the alert
        keep_firing_for: 3m
        labels: { severity: warning, component: frr }
        annotations:
          summary: The session of {{ $labels.router }} with {{ $labels.peer }} flaps
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='BgpSessionFlapping', cluster=%q, router=%q, vrf=%q, peer=%q})" $labels.cluster $labels.router $labels.vrf $labels.peer | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            {{ $labels.router }} has lost its session with {{ $labels.peer }} (AS {{ $labels.peer_as }})
            {{ $value | printf "%.0f" }} times within half an hour. Each time, its routes are withdrawn and announced again.
            vtysh -c 'show bgp neighbors {{ $labels.peer }}' shows the last notification.
          runbook_url: /runbooks/BgpSessionFlapping.md
          dashboard_url: /d/rackwatch-routing
          dashboard_panel: "77393" # Sessions lost
          verdict: *frr-verdict
          last_seen: *frr-last_seen
          last_seen_local: *frr-last_seen_local
          fault_period: *frr-fault_period-2
          end_reason: *frr-end_reason-2

      # Fires when: A BGP session with an external peer has no routing policy, so it exchanges no routes.
      # Delay: 10m. Key: BgpPolicyMissing.for
      - alert: BgpPolicyMissing
        expr: frr:rackwatch_alert:merged{alertname="BgpPolicyMissing"}
        for: 10m # an operator may still be configuring the session
        keep_firing_for: 3m
        labels: { severity: warning, component: frr, absent: "{{ $labels.member }}", scope: member }
        annotations:
          summary: '{{ reReplaceAll "(^| )default/" "$1" $labels.name }}: the session has no routing policy, so it exchanges no routes'
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='BgpPolicyMissing', cluster=%q, thing=%q})" $labels.cluster $labels.thing | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            FRR exchanges no routes with an eBGP peer without a policy (RFC 8212), although the session is established. vtysh
            -c 'show bgp summary' marks it with (Policy). Add a route-map for both directions.
          runbook_url: /runbooks/BgpPolicyMissing.md
          dashboard_url: /d/rackwatch-routing
          dashboard_panel: "59633" # Faults
          verdict: *frr-verdict
          last_seen: *frr-last_seen
          last_seen_local: *frr-last_seen_local
          fault_period: &frr-fault_period-3 >-
            {{ with printf "rackwatch_scrapes:frr_period{alert=%q, cluster=%q, thing=%q}" $labels.alertname $labels.cluster $labels.thing | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}
          end_reason: &frr-end_reason-3 '{{ with printf "frr:rackwatch_alert:ended{alert=%q, cluster=%q, thing=%q}" $labels.alertname $labels.cluster $labels.thing | query }}{{ sortByLabel "end_reason" . | first | label "end_reason" }}{{ end }}'

      # Fires when: A router closed a BGP session because the peer sent more prefixes than the limit allows.
      # Delay: 2m. Key: BgpPrefixLimitHit.for
      - alert: BgpPrefixLimitHit
        expr: frr:rackwatch_alert:merged{alertname="BgpPrefixLimitHit"}
        for: 2m # the session stays down unless a restart timer is configured
        keep_firing_for: 3m
        labels: { severity: warning, component: frr }
        annotations:
          summary: "{{ $labels.router }} closed the session with {{ $labels.peer }} because of too many prefixes"
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='BgpPrefixLimitHit', cluster=%q, router=%q, vrf=%q, peer=%q})" $labels.cluster $labels.router $labels.vrf $labels.peer | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            {{ $labels.router }} closed the session with {{ $labels.peer }} (AS {{ $labels.peer_as }}), which sent more
            prefixes than allowed. The peer leaks routes, or the limit is too low. Only run clear bgp {{ $labels.peer }} when
            you know the cause.
          runbook_url: /runbooks/BgpPrefixLimitHit.md
          dashboard_url: /d/rackwatch-routing
          dashboard_panel: "71525" # Sessions
          verdict: *frr-verdict
          last_seen: *frr-last_seen
          last_seen_local: *frr-last_seen_local
          fault_period: *frr-fault_period-2
          end_reason: *frr-end_reason-2

      # Fires when: A BGP session is still disabled in the configuration of a router.
      # Delay: 1d. Key: BgpShutDownForgotten.for
      - alert: BgpShutDownForgotten
        expr: rackwatch_scrapes:frr_bgp_peer_admin_down == 1
        for: 1d # maintenance of a provider takes less time
        keep_firing_for: 5m
        labels: { severity: info, component: frr }
        annotations:
          summary: The session of {{ $labels.router }} with {{ $labels.peer }} is shut down
          description: >-
            The session of {{ $labels.router }} with {{ $labels.peer }} (AS {{ $labels.peer_as }}) has been shut down for at
            least a day. If the maintenance is over, enable it with no neighbor {{ $labels.peer }} shutdown.
          runbook_url: /runbooks/BgpShutDownForgotten.md
          dashboard_url: /d/rackwatch-routing
          dashboard_panel: "10667" # Sessions shut down
          verdict: *frr-verdict
          last_seen: *frr-last_seen
          last_seen_local: *frr-last_seen_local

      # Fires when: Sessions with providers are up, but the routes, the default route, or a prefix of the cluster are
      #   gone from all of them.
      # Delay: 3m. Key: BgpTransitWithoutRoutes.for
      - alert: BgpTransitWithoutRoutes
        expr: frr:rackwatch_alert:merged{alertname="BgpTransitWithoutRoutes"}
        for: 3m # a new session gets its routes within a minute
        keep_firing_for: 3m
        labels: { severity: critical, component: frr }
        annotations:
          summary: Sessions with providers are up, but no {{ reReplaceAll "(^| )default/" "$1" $labels.name }}
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='BgpTransitWithoutRoutes', cluster=%q, thing=%q})" $labels.cluster $labels.thing | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            These routes were exchanged before. Without them, traffic between the cluster and the internet stops. vtysh -c
            'show bgp summary' shows the numbers of prefixes. Check the route-maps and prefix lists, then call the provider.
          runbook_url: /runbooks/BgpTransitWithoutRoutes.md
          dashboard_url: /d/rackwatch-routing
          dashboard_panel: "59633" # Faults
          verdict: *frr-verdict
          last_seen: *frr-last_seen
          last_seen_local: *frr-last_seen_local
          fault_period: *frr-fault_period-3
          end_reason: *frr-end_reason-3

      # Fires when: A session with a provider is up, but no longer carries routes in one direction, or has lost some of
      #   the cluster's prefixes.
      # Delay: 10m. Key: BgpRoutesGone.for
      - alert: BgpRoutesGone
        expr: frr:rackwatch_alert:merged{alertname="BgpRoutesGone"}
        for: 10m # an operator may be draining the router
        keep_firing_for: 3m
        labels: { severity: warning, component: frr }
        annotations:
          summary: There are no more {{ reReplaceAll "(^| )default/" "$1" $labels.name }}
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='BgpRoutesGone', cluster=%q, thing=%q})" $labels.cluster $labels.thing | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            The session with the provider is up, but has lost some or all routes in this direction. vtysh -c 'show bgp
            summary' shows the numbers of prefixes. Check the route-maps and prefix lists of the session.
          runbook_url: /runbooks/BgpRoutesGone.md
          dashboard_url: /d/rackwatch-routing
          dashboard_panel: "59633" # Faults
          verdict: *frr-verdict
          last_seen: *frr-last_seen
          last_seen_local: *frr-last_seen_local
          fault_period: *frr-fault_period-3
          end_reason: *frr-end_reason-3

      # Fires when: A router receives routes, but does not use them: their next hop is unreachable, or dampening
      #   suppresses them.
      # Delay: 3m. Key: BgpRoutesUnusable.for
      - alert: BgpRoutesUnusable
        expr: frr:rackwatch_alert:merged{alertname="BgpRoutesUnusable"}
        for: 3m # a router that starts resolves its next hops within a minute
        keep_firing_for: 3m
        labels: { severity: warning, component: frr }
        annotations:
          summary: The {{ reReplaceAll "(^| )default/" "$1" $labels.name }} are received, but unusable
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='BgpRoutesUnusable', cluster=%q, thing=%q})" $labels.cluster $labels.thing | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            A router has no route to this next hop, or dampening suppresses the routes. Run vtysh -c 'show bgp nexthop' there.
            Then check its interfaces, its static routes, and the route-maps that set the next hop.
          runbook_url: /runbooks/BgpRoutesUnusable.md
          dashboard_url: /d/rackwatch-routing
          dashboard_panel: "59633" # Faults
          verdict: *frr-verdict
          last_seen: *frr-last_seen
          last_seen_local: *frr-last_seen_local
          fault_period: *frr-fault_period-3
          end_reason: *frr-end_reason-3

      # Fires when: A router receives routes by BGP but its kernel has none of them, or it receives the default route and
      #   cannot use it.
      # Delay: 3m. Key: BgpRoutesNotInstalled.for
      - alert: BgpRoutesNotInstalled
        expr: frr:rackwatch_alert:merged{alertname="BgpRoutesNotInstalled"}
        for: 3m # the kernel's table is read once a minute
        keep_firing_for: 3m
        labels: { severity: critical, component: frr }
        annotations:
          summary: The {{ reReplaceAll "(^| )default/" "$1" $labels.name }} are not installed
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='BgpRoutesNotInstalled', cluster=%q, thing=%q})" $labels.cluster $labels.thing | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            The router receives these routes by BGP, but its kernel has none of them. It still attracts traffic, and drops it.
            Run vtysh -c 'show bgp nexthop' -c 'show ip route summary', and read the log of zebra.
          runbook_url: /runbooks/BgpRoutesNotInstalled.md
          dashboard_url: /d/rackwatch-routing
          dashboard_panel: "59633" # Faults
          verdict: *frr-verdict
          last_seen: *frr-last_seen
          last_seen_local: *frr-last_seen_local
          fault_period: *frr-fault_period-3
          end_reason: *frr-end_reason-3

      # Fires when: A router exchanges routes of an address family, or has a virtual address in it, but its kernel does
      #   not forward that family.
      # Delay: 2m. Key: RouterNotForwarding.for
      - alert: RouterNotForwarding
        expr: frr:rackwatch_alert:merged{alertname="RouterNotForwarding"}
        for: 2m # a router that starts may enable forwarding after its sessions
        keep_firing_for: 3m
        labels: { severity: critical, component: frr }
        annotations:
          summary: Forwarding is off for {{ reReplaceAll "(^| )default/" "$1" $labels.name }}
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='RouterNotForwarding', cluster=%q, thing=%q})" $labels.cluster $labels.thing | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            The router attracts traffic with its routes or its virtual address, and its kernel drops it. Run vtysh -c 'show ip
            forwarding' -c 'show ipv6 forwarding' there, then check frr.conf and the settings of sysctl.
          runbook_url: /runbooks/RouterNotForwarding.md
          dashboard_url: /d/rackwatch-routing
          dashboard_panel: "59633" # Faults
          verdict: *frr-verdict
          last_seen: *frr-last_seen
          last_seen_local: *frr-last_seen_local
          fault_period: *frr-fault_period-3
          end_reason: *frr-end_reason-3

      # Fires when: A BFD session is down, although the members at both ends are online.
      # Delay: 5m. Key: BfdSessionDown.for
      - alert: BfdSessionDown
        expr: frr:rackwatch_alert:merged{alertname="BfdSessionDown"}
        for: 5m # longer than the restart of a router
        keep_firing_for: 3m
        labels: { severity: warning, component: frr, maintenance: expected }
        annotations:
          summary: BFD between {{ $labels.router }} and {{ $labels.peer }} is down
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='BfdSessionDown', cluster=%q, router=%q, vrf=%q, peer=%q, interface=%q})" $labels.cluster $labels.router $labels.vrf $labels.peer $labels.interface | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            The BFD session of {{ $labels.router }} with {{ $labels.peer }} has been down for five minutes, so a failed link is
            only detected after the hold time of BGP. Run vtysh -c 'show bfd peer {{ $labels.peer }}' there.
          runbook_url: /runbooks/BfdSessionDown.md
          dashboard_url: /d/rackwatch-routing
          dashboard_panel: "62390" # BFD
          verdict: *frr-verdict
          last_seen: *frr-last_seen
          last_seen_local: *frr-last_seen_local
          fault_period: &frr-fault_period-4 >-
            {{ with printf "rackwatch_scrapes:frr_period{alert=%q, cluster=%q, router=%q, vrf=%q, peer=%q, interface=%q}" $labels.alertname $labels.cluster $labels.router $labels.vrf $labels.peer $labels.interface | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}
          end_reason: &frr-end_reason-4 '{{ with printf "frr:rackwatch_alert:ended{alert=%q, cluster=%q, router=%q, vrf=%q, peer=%q, interface=%q}" $labels.alertname $labels.cluster $labels.router $labels.vrf $labels.peer $labels.interface | query }}{{ sortByLabel "end_reason" . | first | label "end_reason" }}{{ end }}'

      # Fires when: A BFD session was lost at least 3 times within half an hour.
      # Delay: 1m. Key: BfdSessionFlapping.for
      # Threshold: 3, applied by rackwatch. Key: BfdSessionFlapping
      - alert: BfdSessionFlapping
        expr: frr:rackwatch_alert:merged{alertname="BfdSessionFlapping"}
        for: 1m # the count already delays the alert
        keep_firing_for: 3m
        labels: { severity: warning, component: frr }
        annotations:
          summary: BFD between {{ $labels.router }} and {{ $labels.peer }} flaps
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='BfdSessionFlapping', cluster=%q, router=%q, vrf=%q, peer=%q, interface=%q})" $labels.cluster $labels.router $labels.vrf $labels.peer $labels.interface | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            The BFD session of {{ $labels.router }} with {{ $labels.peer }} has gone down {{ $value }} times within half an
            hour, and with it BGP. Packets are lost, or the timers are too short for the link. Run vtysh -c 'show bfd peer
            {{ $labels.peer }} counters' there.
          runbook_url: /runbooks/BfdSessionFlapping.md
          dashboard_url: /d/rackwatch-routing
          dashboard_panel: "56961" # Flaps and restarts
          verdict: *frr-verdict
          last_seen: *frr-last_seen
          last_seen_local: *frr-last_seen_local
          fault_period: *frr-fault_period-4
          end_reason: *frr-end_reason-4

      # Fires when: A virtual router has no VRRP master, or more than one.
      # Delay: 1m. Key: VrrpMasterCount.for
      - alert: VrrpMasterCount
        expr: frr:rackwatch_alert:merged{alertname="VrrpMasterCount"}
        for: 1m # an election takes three to four advertisement intervals, which are seconds
        keep_firing_for: 3m
        labels: { severity: critical, component: frr }
        annotations:
          summary: Virtual router {{ $labels.vrid }} at {{ $labels.address }} has {{ $value }} masters
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='VrrpMasterCount', cluster=%q, vrid=%q, address=%q})" $labels.cluster $labels.vrid $labels.address | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            Virtual router {{ $labels.vrid }} with the address {{ $labels.address }} has {{ $value }} masters instead of one.
            Without a master, OVN networks have no external access; with two, half of the packets are lost. Run vtysh -c 'show
            vrrp' on each router, then check the uplink VLAN.
          runbook_url: /runbooks/VrrpMasterCount.md
          dashboard_url: /d/rackwatch-routing
          dashboard_panel: "76644" # VRRP masters
          verdict: *frr-verdict
          last_seen: *frr-last_seen
          last_seen_local: *frr-last_seen_local
          fault_period: >-
            {{ with printf "rackwatch_scrapes:frr_period{alert=%q, cluster=%q, vrid=%q, address=%q}" $labels.alertname $labels.cluster $labels.vrid $labels.address | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}
          end_reason: '{{ with printf "frr:rackwatch_alert:ended{alert=%q, cluster=%q, vrid=%q, address=%q}" $labels.alertname $labels.cluster $labels.vrid $labels.address | query }}{{ sortByLabel "end_reason" . | first | label "end_reason" }}{{ end }}'

      # Fires when: A VRRP virtual router has changed its state more than 6 times within half an hour.
      # Delay: 1m. Key: VrrpFlapping.for
      # Threshold: 6, applied by rackwatch. Key: VrrpFlapping
      - alert: VrrpFlapping
        expr: frr:rackwatch_alert:merged{alertname="VrrpFlapping"}
        for: 1m # the count already delays the alert
        keep_firing_for: 3m
        labels: { severity: warning, component: frr }
        annotations:
          summary: Virtual router {{ $labels.vrid }} moves repeatedly between routers
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='VrrpFlapping', cluster=%q, router=%q, vrid=%q})" $labels.cluster $labels.router $labels.vrid | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            Virtual router {{ $labels.vrid }} on {{ $labels.interface }} of {{ $labels.router }} has changed its state {{ $value }} times within half an hour. Each time, connections through its address are interrupted. Advertisements are
            lost: check the switch and the load of the routers.
          runbook_url: /runbooks/VrrpFlapping.md
          dashboard_url: /d/rackwatch-routing
          dashboard_panel: "56961" # Flaps and restarts
          verdict: *frr-verdict
          last_seen: *frr-last_seen
          last_seen_local: *frr-last_seen_local
          fault_period: >-
            {{ with printf "rackwatch_scrapes:frr_period{alert=%q, cluster=%q, router=%q, vrid=%q}" $labels.alertname $labels.cluster $labels.router $labels.vrid | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}
          end_reason: '{{ with printf "frr:rackwatch_alert:ended{alert=%q, cluster=%q, router=%q, vrid=%q}" $labels.alertname $labels.cluster $labels.router $labels.vrid | query }}{{ sortByLabel "end_reason" . | first | label "end_reason" }}{{ end }}'
