# Generated from src/checks, src/rules and the runbooks by `npm run rules`.
# The comment above each alert says when it fires. "Key" is the key under `limits:` in rackwatch.yaml. The thresholds that
# rackwatch applies are not part of the rules: if you change one later, its comment keeps the old value.
groups:
  # Alerts that combine several sources: missing routes, exhausted redundancy, and failures that the cluster would
  # not survive. Also probes, and the certificates of services.
  - name: insights-history
    interval: 4m
    rules:
      - record: member:rackwatch_survives_member_loss:avg1d
        expr: avg_over_time(rackwatch_scrapes:survives_member_loss[1d:1h])
      - record: member:rackwatch_survives_member_loss:alerted1d
        expr: group by (cluster, member, resource, name) (last_over_time(ALERTS{alertname="MemberLossNotSurvivable"}[1d]))
  - name: insights
    rules:
      # Each `rackwatch_scrapes:*` rule records the maximum of all rackwatch replicas. While scrapes fail, it keeps its last
      # values for five minutes (`:lost`). After that, it repeats them for one evaluation every few minutes (`:down`), so that
      # `keep_firing_for` keeps firing alerts active and `for` prevents new ones. See "Failed scrapes" in alerts/README.md.
      - record: insights:rackwatch_scrapes:lost
        expr: group by (cluster) (last_over_time({__name__=~"rackwatch_build_info|rackwatch_target_up"}[5m])) unless on (cluster) {__name__=~"rackwatch_build_info|rackwatch_target_up"}
      - record: insights:rackwatch_scrapes:down
        expr: max by (cluster) (up{exporter="rackwatch"} or up{job="rackwatch"} or up and on (cluster, job, instance) instance:rackwatch_scrapes:success_ratio3m) == 0 unless on (cluster) (last_over_time(rackwatch_build_info[6m]) or last_over_time(insights:rackwatch_scrapes:down[2m30s]))
      - record: rackwatch_scrapes:join_coverage_ratio
        expr: max without (instance, replica, job) (rackwatch_join_coverage_ratio) or rackwatch_scrapes:join_coverage_ratio and on (cluster) insights:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:join_coverage_ratio[5m]) and on (cluster) insights:rackwatch_scrapes:down
      # The time zone of rackwatch, also while it is down. See "Times in messages" in alerts/README.md.
      - record: insights:rackwatch_utc_offset_seconds:last
        expr: topk by (cluster) (1, max by (cluster, utc_offset) (rackwatch_utc_offset_seconds)) or on (cluster) insights:rackwatch_utc_offset_seconds:last and on (cluster) up
      # What each process of rackwatch finds. While it is absent, starts or is too old, and no replica takes over, the series
      # of firing alerts stay. The others only outlast one failed scrape, because their `for` would run on without evidence.
      - record: insights:rackwatch_alert:held
        expr: >-
          label_replace(rackwatch_alert{rule_file="insights"} unless (rackwatch_alert{alert=~"RedundancyBelowMinimum|RedundancyExhausted"} and on (cluster, instance) instance:rackwatch_answers:cut_off), "alertname", "$1", "alert", "(.*)")
          or (insights:rackwatch_alert:held and on (cluster, job, instance) idelta(up[5m]) == -1 or insights:rackwatch_alert:held and on (cluster, alertname, member, name, nexthop, part, prefix, thing) ALERTS{alertstate="firing"})
          and on (cluster, job, instance) up unless on (cluster, job, instance) rackwatch_replica_rank > 0 unless on (cluster, sources) rackwatch_replica_rank > 0
      # The firing alerts that no replica reports any more, with the reason.
      - record: insights:rackwatch_alert:ended
        expr: >-
          max without (instance, replica, job) (label_replace(rackwatch_alert_ended_info{rule_file="insights"}, "alertname", "$1", "alert", "(.*)"))
          and on (cluster, alertname, member, name, nexthop, part, prefix, thing) ALERTS{alertstate="firing"} unless on (cluster, alertname, member, name, nexthop, part, prefix, thing) insights:rackwatch_alert:held
      # 1 in the first evaluation with that reason. Prometheus only updates annotations while an expression is true, so
      # the alert gets its last series once more. If Prometheus stops instead, the closing message is neutral.
      - record: insights:rackwatch_alert:closing
        expr: (insights:rackwatch_alert:ended unless insights:rackwatch_alert:closing) or 0 * insights:rackwatch_alert:ended
      # The same for all replicas, with the label `explained` if another message covers the fault. A new label would
      # end an alert, so one that has fired stays as it is.
      - record: insights:rackwatch_alert:merged
        expr: >-
          label_replace(max without (instance, replica, job, alert, rule_file, sources, explained_by, away) (insights:rackwatch_alert:held) and on (cluster, alertname, member, name, nexthop, part, prefix, thing) (
          insights:rackwatch_alert:held{explained_by="maintenance"}
          or insights:rackwatch_alert:held{explained_by="cause"} unless on (cluster, instance) instance:rackwatch_answers:cut_off
          or insights:rackwatch_alert:held{explained_by!=""} and on (cluster, job, instance) (instance:rackwatch_replica_rank:speaker or rackwatch_outage_info and on (cluster, outage) ALERTS{alertname="Outage"})
          or insights:rackwatch_alert:held and on (cluster, away) member:rackwatch_alert:away
          ) unless on (cluster, alertname, member, name, nexthop, part, prefix, thing) ALERTS{alertstate="firing", explained=""}, "explained", "true", "", "")
          or ignoring (explained) max without (instance, replica, job, alert, rule_file, sources, explained_by, away) (insights:rackwatch_alert:held)
          or last_over_time(insights:rackwatch_alert:merged[2m30s]) and on (cluster, alertname, member, name, nexthop, part, prefix, thing) insights:rackwatch_alert:closing == 1 and on (cluster, alertname, member, name, nexthop, part, prefix, thing, explained) ALERTS{alertstate="firing"}
      # The local time of the next scrape, for an alert that ends before rackwatch has dated the end of its fault. While
      # rackwatch is absent, the times stay as long as their alerts.
      - record: rackwatch_scrapes:insights_period
        expr: >-
          max without (instance, replica, job) ((rackwatch_alert_last_seen_timestamp_seconds{rule_file="insights"} + clamp_max(idelta(rackwatch_alert_last_seen_timestamp_seconds{rule_file="insights"}[5m]), 120) or rackwatch_alert_last_seen_timestamp_seconds{rule_file="insights"}) + on (cluster) group_left (utc_offset) insights:rackwatch_utc_offset_seconds:last)
          or on (cluster, alert) rackwatch_scrapes:insights_period and on (cluster, alert) (insights:rackwatch_alert:held or insights:rackwatch_alert:ended)
      - record: rackwatch_scrapes:survives_member_loss
        expr: max without (instance, replica, job) (rackwatch_survives_member_loss unless rackwatch_member_loss_by_design_info) or rackwatch_scrapes:survives_member_loss and on (cluster) insights:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:survives_member_loss[5m]) and on (cluster) insights:rackwatch_scrapes:down
      # Faults that `rackwatch accept` has accepted. The last line of an alert excludes them.
      - record: rackwatch_scrapes:insights_accepted
        expr: max without (instance, replica, job) (rackwatch_alert_accepted_info) or rackwatch_scrapes:insights_accepted and on (cluster) insights:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:insights_accepted[5m]) and on (cluster) insights:rackwatch_scrapes:down
      - record: rackwatch_scrapes:survives_osd_loss
        expr: max without (instance, replica, job) (rackwatch_survives_osd_loss) or rackwatch_scrapes:survives_osd_loss and on (cluster) insights:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:survives_osd_loss[5m]) and on (cluster) insights:rackwatch_scrapes:down
      # The alerts with PromQL that need no message. They get the label `explained`, unless they have fired without it.
      - record: insights:rackwatch_alert_explained_info:speaker
        expr: >-
          (rackwatch_alert_explained_info{rule_file="insights"}
          or insights:rackwatch_alert_explained_info:speaker unless on (cluster, job, instance) rackwatch_replica_rank > 0) and on (cluster, job, instance) instance:rackwatch_replica_rank:speaker

      # Fires when: rackwatch can match less than 100 % of the objects that two sources share, because their names
      #   differ.
      # Delay: 1h. Key: JoinIncomplete.for
      # Threshold: 1. Key: JoinIncomplete
      # Below 1, the member of some instance or OSD is unknown, and alerts about it lack the label `member`.
      - alert: JoinIncomplete
        expr: rackwatch_scrapes:join_coverage_ratio < 1
        for: 1h # data about new or moved instances is temporarily incomplete
        keep_firing_for: 5m
        labels: { severity: info, component: rackwatch, maintenance: expected }
        annotations:
          summary: rackwatch cannot match all names for {{ $labels.join }} ({{ $value | humanizePercentage }})
          description: >-
            Only {{ $value | humanizePercentage }} of {{ $labels.join }} can be matched, because the monitored systems
            use different names. Add the names under members in the configuration of rackwatch.
          runbook_url: /runbooks/JoinIncomplete.md
          dashboard_url: /d/rackwatch-self
          dashboard_panel: "61108" # Names matched between sources
          # The state of the alert's cluster and its causes, as on the overview. Notifications start with this text.
          verdict: &insights-verdict >-
            {{ $cluster := $labels.cluster }}{{ range printf "topk(1, rackwatch_verdict{cluster=%q, part='cluster'} == 1)" $cluster | query -}}
            {{ if eq .Labels.state "ok" }}rackwatch finds no outage{{ else if eq .Labels.state "unknown" }}The overall state is unknown{{ else }}The overall state is {{ .Labels.state }}
            {{- range printf "max(rackwatch_verdict_instances_down{cluster=%q}) > 0" $cluster | query }}, with {{ .Value }} instance{{ if ne .Value 1.0 }}s{{ end }} down{{ end }}
            {{- range printf "topk(1, count by (cause_thing) (rackwatch_finding_cause_info{cluster=%q, cause_thing=~'(server|instance|osd|link|supply)[.].+'} and on (cluster, check, thing) rackwatch_finding{state=%q}))" $cluster .Labels.state | query }}
            {{- range printf "topk(1, rackwatch_finding{cluster=%q, thing=%q})" $cluster .Labels.cause_thing | query }}, mainly because of {{ if match "Maintenance|Evacuated" .Labels.check }}the maintenance of {{ end }}{{ reReplaceAll "^default/" "" .Labels.name }}{{ end }}{{ end }}{{ end }}.
            {{- end }}
          # The last minute in which the condition was true, in UTC.
          last_seen: &insights-last_seen '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
          # The same in the time zone of rackwatch.
          last_seen_local: &insights-last_seen_local '{{ range printf "time() + insights:rackwatch_utc_offset_seconds:last{cluster=%q}" $labels.cluster | query }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}'

      # Fires when: The SMART data of a drive shows a failed self-assessment, self-test or attribute, a critical warning,
      #   too few spare blocks, unreadable sectors or new errors, or Ceph expects its failure within twelve weeks.
      # Delay: 5m. Key: DriveFailing.for
      - alert: DriveFailing
        expr: insights:rackwatch_alert:merged{alertname="DriveFailing"}
        for: 5m # the other sources add the bay and the OSD meanwhile
        keep_firing_for: 3m
        labels: { severity: warning, component: hardware }
        annotations:
          summary: Drive {{ range printf "topk(1, group by (member, drive, serial, bay, daemons) (rackwatch_drive_info{cluster=%q, thing=%q}))" $labels.cluster $labels.thing | query }}{{ or .Labels.serial .Labels.drive }}{{ with .Labels.bay }} in {{ if not (match "(?i)bay|slot" .) }}bay {{ end }}{{ . }}{{ end }}{{ with .Labels.member }} of {{ . }}{{ end }}{{ with .Labels.daemons }} ({{ . }}){{ end }}{{ else }}{{ reReplaceAll "(^| )default/" "$1" $labels.name }}{{ end }} is failing
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='DriveFailing', cluster=%q, thing=%q})" $labels.cluster $labels.thing | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            The SMART data of {{ reReplaceAll "(^| )default/" "$1" $labels.name }} shows unreadable sectors, new errors or a failed test or attribute, or its
            failure is predicted. The page Disks has the details. Move its data away, and replace it.
          runbook_url: /runbooks/DriveFailing.md
          dashboard_url: /d/rackwatch-hardware
          dashboard_panel: "59633" # Faults
          verdict: *insights-verdict
          last_seen: *insights-last_seen
          last_seen_local: *insights-last_seen_local
          # When the fault began and ended.
          fault_period: &insights-fault_period >-
            {{ with printf "rackwatch_scrapes:insights_period{alert=%q, cluster=%q, thing=%q}" $labels.alertname $labels.cluster $labels.thing | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}
          # Why the alert has ended, for its closing message.
          end_reason: &insights-end_reason '{{ with printf "insights:rackwatch_alert:ended{alert=%q, cluster=%q, thing=%q}" $labels.alertname $labels.cluster $labels.thing | query }}{{ sortByLabel "end_reason" . | first | label "end_reason" }}{{ end }}'

      # Fires when: An SSD has used more than 90 % of its rated writes, or reports that it is worn out.
      # Delay: 15m. Key: DriveWornOut.for
      # Threshold: 0.9, applied by rackwatch. Key: DriveWornOut
      - alert: DriveWornOut
        expr: insights:rackwatch_alert:merged{alertname="DriveWornOut"}
        for: 15m # DriveFailing fires first
        keep_firing_for: 3m
        labels: { severity: warning, component: hardware }
        annotations:
          summary: Drive {{ range printf "topk(1, group by (member, drive, serial, bay, daemons) (rackwatch_drive_info{cluster=%q, thing=%q}))" $labels.cluster $labels.thing | query }}{{ or .Labels.serial .Labels.drive }}{{ with .Labels.bay }} in {{ if not (match "(?i)bay|slot" .) }}bay {{ end }}{{ . }}{{ end }}{{ with .Labels.member }} of {{ . }}{{ end }}{{ with .Labels.daemons }} ({{ . }}){{ end }}{{ else }}{{ reReplaceAll "(^| )default/" "$1" $labels.name }}{{ end }} is wearing out
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='DriveWornOut', cluster=%q, thing=%q})" $labels.cluster $labels.thing | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            {{ reReplaceAll "(^| )default/" "$1" $labels.name }} has used most of its rated writes, or reports their end, and may
            become read-only. Order a replacement, and check the other drives of the same age on the page Disks.
          runbook_url: /runbooks/DriveWornOut.md
          dashboard_url: /d/rackwatch-hardware
          dashboard_panel: "59633" # Faults
          verdict: *insights-verdict
          last_seen: *insights-last_seen
          last_seen_local: *insights-last_seen_local
          fault_period: *insights-fault_period
          end_reason: *insights-end_reason

      # Fires when: The last SMART sample of a drive shows a temperature beyond the drive's own limit.
      # Delay: 15m. Key: DriveTooHot.for
      - alert: DriveTooHot
        expr: insights:rackwatch_alert:merged{alertname="DriveTooHot"}
        for: 15m # DriveFailing fires first
        keep_firing_for: 3m
        labels: { severity: warning, component: hardware }
        annotations:
          summary: Drive {{ range printf "topk(1, group by (member, drive, serial, bay, daemons) (rackwatch_drive_info{cluster=%q, thing=%q}))" $labels.cluster $labels.thing | query }}{{ or .Labels.serial .Labels.drive }}{{ with .Labels.bay }} in {{ if not (match "(?i)bay|slot" .) }}bay {{ end }}{{ . }}{{ end }}{{ with .Labels.member }} of {{ . }}{{ end }}{{ with .Labels.daemons }} ({{ . }}){{ end }}{{ else }}{{ reReplaceAll "(^| )default/" "$1" $labels.name }}{{ end }} is too hot
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='DriveTooHot', cluster=%q, thing=%q})" $labels.cluster $labels.thing | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            The last SMART sample of {{ reReplaceAll "(^| )default/" "$1" $labels.name }} shows a temperature beyond the limit of the drive. Check the fans and
            the airflow of its server.
          runbook_url: /runbooks/DriveTooHot.md
          dashboard_url: /d/rackwatch-hardware
          dashboard_panel: "59633" # Faults
          verdict: *insights-verdict
          last_seen: *insights-last_seen
          last_seen_local: *insights-last_seen_local
          fault_period: *insights-fault_period
          end_reason: *insights-end_reason

      # Fires when: A router lacks a route that should be announced, or lacks one of the next hops of this route.
      # Delay: 5m. Key: RouteMissing.for
      - alert: RouteMissing
        expr: insights:rackwatch_alert:merged{alertname="RouteMissing"}
        for: 5m # a router learns its routes within a minute after its start
        keep_firing_for: 3m
        labels: { severity: warning, component: routes }
        annotations:
          summary: The route to {{ $labels.prefix }} via {{ $labels.nexthop }} is missing
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='RouteMissing', cluster=%q, prefix=%q})" $labels.cluster $labels.prefix | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            {{ $labels.prefix }} via {{ $labels.nexthop }} should be announced, but a router lacks it. Other next hops may
            carry the traffic. rackwatch_route_missing names the router. Compare lxc (or incus) network get NETWORK
            bgp.ipv4.nexthop with vtysh -c 'show bgp {{ if match `:` $labels.prefix }}ipv6{{ else }}ipv4{{ end }} unicast
            {{ $labels.prefix }}'.
          runbook_url: /runbooks/RouteMissing.md
          dashboard_url: /d/rackwatch-routing
          dashboard_panel: "24079" # Missing routes
          verdict: *insights-verdict
          last_seen: *insights-last_seen
          last_seen_local: *insights-last_seen_local
          fault_period: &insights-fault_period-2 >-
            {{ with printf "rackwatch_scrapes:insights_period{alert=%q, cluster=%q, prefix=%q}" $labels.alertname $labels.cluster $labels.prefix | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}
          end_reason: &insights-end_reason-2 '{{ with printf "insights:rackwatch_alert:ended{alert=%q, cluster=%q, prefix=%q}" $labels.alertname $labels.cluster $labels.prefix | query }}{{ sortByLabel "end_reason" . | first | label "end_reason" }}{{ end }}'

      # Fires when: No router has a route to a prefix that should be announced.
      # Delay: 3m. Key: PrefixUnreachable.for
      - alert: PrefixUnreachable
        expr: insights:rackwatch_alert:merged{alertname="PrefixUnreachable"}
        for: 3m # after a failure, graceful restart keeps routes for two minutes
        keep_firing_for: 3m
        labels: { severity: critical, component: routes }
        annotations:
          summary: No router has a route to {{ $labels.prefix }}
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='PrefixUnreachable', cluster=%q, prefix=%q})" $labels.cluster $labels.prefix | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            {{ $labels.prefix }} should be announced, but no responding router has a route to it. Its service is not reachable
            from the internet. Run vtysh -c 'show bgp {{ if match `:` $labels.prefix }}ipv6{{ else }}ipv4{{ end }} unicast
            {{ $labels.prefix }}' on a router, then check the instance or network of this prefix.
          runbook_url: /runbooks/PrefixUnreachable.md
          dashboard_url: /d/rackwatch-routing
          dashboard_panel: "44667" # Routers by prefix
          verdict: *insights-verdict
          last_seen: *insights-last_seen
          last_seen_local: *insights-last_seen_local
          fault_period: *insights-fault_period-2
          end_reason: *insights-end_reason-2

      # Fires when: A router has a route that does not match the configuration of LXD.
      # Delay: 15m. Key: RouteUnexpected.for
      - alert: RouteUnexpected
        expr: insights:rackwatch_alert:merged{alertname="RouteUnexpected"}
        for: 15m # both members may announce a moved instance until graceful restart ends
        keep_firing_for: 3m
        labels: { severity: warning, component: routes }
        annotations:
          summary: "{{ $labels.prefix }} is unexpectedly announced via {{ $labels.nexthop }}"
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='RouteUnexpected', cluster=%q, prefix=%q, nexthop=%q})" $labels.cluster $labels.prefix $labels.nexthop | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            A router has a route to {{ $labels.prefix }} via {{ $labels.nexthop }} that is not in the configuration of the
            cluster. It may lead traffic to a wrong destination. vtysh -c 'show bgp
            {{ if match `:` $labels.prefix }}ipv6{{ else }}ipv4{{ end }} unicast {{ $labels.prefix }}' shows which peer
            announces it.
          runbook_url: /runbooks/RouteUnexpected.md
          dashboard_url: /d/rackwatch-routing
          dashboard_panel: "63086" # Unexpected routes
          verdict: *insights-verdict
          last_seen: *insights-last_seen
          last_seen_local: *insights-last_seen_local
          fault_period: >-
            {{ with printf "rackwatch_scrapes:insights_period{alert=%q, cluster=%q, prefix=%q, nexthop=%q}" $labels.alertname $labels.cluster $labels.prefix $labels.nexthop | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}
          end_reason: '{{ with printf "insights:rackwatch_alert:ended{alert=%q, cluster=%q, prefix=%q, nexthop=%q}" $labels.alertname $labels.cluster $labels.prefix $labels.nexthop | query }}{{ sortByLabel "end_reason" . | first | label "end_reason" }}{{ end }}'

      # Fires when: A certificate that a service presents to clients has less than 12.5 % of its lifetime left, and less
      #   than 30 days.
      # Delay: 5m. Key: ServedCertificateExpiring.for
      # Threshold: 30, applied by rackwatch. Key: ServedCertificateExpiring
      # Threshold: 0.125, applied by rackwatch. Key: ServedCertificateExpiring.lifetime
      - alert: ServedCertificateExpiring
        expr: insights:rackwatch_alert:merged{alertname="ServedCertificateExpiring"}
        for: 5m # a certificate of twelve hours only has 90 minutes left
        keep_firing_for: 3m
        labels: { severity: warning, component: services }
        annotations:
          summary: 'A certificate expires soon: {{ reReplaceAll "(^| )default/" "$1" $labels.name }}'
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='ServedCertificateExpiring', cluster=%q, thing=%q})" $labels.cluster $labels.thing | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            Clients will refuse the service when this certificate expires. An automatic renewal should have replaced it by
            now. Renew it, or reload the service if its file is already new.
          runbook_url: /runbooks/ServedCertificateExpiring.md
          dashboard_url: /d/rackwatch-overview
          dashboard_panel: "59633" # Faults
          verdict: *insights-verdict
          last_seen: *insights-last_seen
          last_seen_local: *insights-last_seen_local
          fault_period: *insights-fault_period
          end_reason: *insights-end_reason

      # Fires when: A certificate that a service presents to clients has expired, or is not yet valid.
      # Delay: 2m. Key: ServedCertificateInvalid.for
      - alert: ServedCertificateInvalid
        expr: insights:rackwatch_alert:merged{alertname="ServedCertificateInvalid"}
        for: 2m # a service that was stopped renews its certificate when it starts
        keep_firing_for: 3m
        labels: { severity: critical, component: services }
        annotations:
          summary: 'A certificate has expired or is not yet valid: {{ reReplaceAll "(^| )default/" "$1" $labels.name }}'
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='ServedCertificateInvalid', cluster=%q, thing=%q})" $labels.cluster $labels.thing | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            Clients that get this certificate refuse the service. Renew it and reload the service, or remove it if its name is
            no longer in use.
          runbook_url: /runbooks/ServedCertificateInvalid.md
          dashboard_url: /d/rackwatch-overview
          dashboard_panel: "59633" # Faults
          verdict: *insights-verdict
          last_seen: *insights-last_seen
          last_seen_local: *insights-last_seen_local
          fault_period: *insights-fault_period
          end_reason: *insights-end_reason

      # Fires when: rackwatch has found a new leader or term more than 4 times within ten minutes in the cluster
      #   database, in the Ceph quorum or in an OVN database.
      # Delay: 5m. Key: LeaderUnstable.for
      # Threshold: 4, applied by rackwatch. Key: LeaderUnstable
      - alert: LeaderUnstable
        expr: insights:rackwatch_alert:merged{alertname="LeaderUnstable"}
        for: 5m # a restart of all servers causes several elections
        keep_firing_for: 3m
        labels: { severity: warning, component: redundancy }
        annotations:
          summary: There are constant elections in {{ reReplaceAll "(^| )default/" "$1" $labels.name }}
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='LeaderUnstable', cluster=%q, thing=%q})" $labels.cluster $labels.thing | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            Changes wait or fail during each election, and clients have to reconnect. The usual causes are a slow disk, a
            busy server, or packet loss between the servers. The log of the last leader shows why it was replaced.
          runbook_url: /runbooks/LeaderUnstable.md
          dashboard_url: /d/rackwatch-cluster
          dashboard_panel: "59633" # Faults
          verdict: *insights-verdict
          last_seen: *insights-last_seen
          last_seen_local: *insights-last_seen_local
          fault_period: *insights-fault_period
          end_reason: *insights-end_reason

      # Fires when: If a member failed now, the others would lack the memory, storage, gateways or quorum to replace it,
      #   although they could have replaced it during more than 50 % of the last day.
      # Delay: 30m. Key: MemberLossNotSurvivable.for
      # Threshold: 0.5. Key: MemberLossNotSurvivable
      # Ignores storage_recovery: if a pool has as many copies as hosts, Ceph can never restore the copies of a lost
      # host. The alert fires only if the loss was survivable for most of the last day, or if the alert was already
      # active in that day. A shorter period would cause false alerts: even a cluster with too little memory
      # survives the loss of an evacuated member.
      - alert: MemberLossNotSurvivable
        expr: >-
          ((rackwatch_scrapes:survives_member_loss{resource!="storage_recovery"} == 0
          and on (cluster, member, resource, name) (member:rackwatch_survives_member_loss:avg1d > 0.5 or member:rackwatch_survives_member_loss:alerted1d))
          unless on (cluster, resource, name) rackwatch_scrapes:insights_accepted{alert="MemberLossNotSurvivable"})
          * on (cluster, resource, name) group_left (explained) topk by (cluster, resource, name) (1, insights:rackwatch_alert_explained_info:speaker{alert="MemberLossNotSurvivable"})
          unless on (cluster, resource, name) ALERTS{alertname="MemberLossNotSurvivable", alertstate="firing", explained=""}
          or ignoring (explained) ((rackwatch_scrapes:survives_member_loss{resource!="storage_recovery"} == 0
          and on (cluster, member, resource, name) (member:rackwatch_survives_member_loss:avg1d > 0.5 or member:rackwatch_survives_member_loss:alerted1d))
          unless on (cluster, resource, name) rackwatch_scrapes:insights_accepted{alert="MemberLossNotSurvivable"})
        for: 30m # an import or a build temporarily needs memory
        keep_firing_for: 5m
        labels: { severity: warning, component: survival, maintenance: expected }
        annotations:
          summary: "The cluster would not survive the loss of {{ $labels.member }}: {{ $labels.resource }}{{ with $labels.name }} {{ . }}{{ end }}"
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='MemberLossNotSurvivable', cluster=%q, resource=%q, name=%q})" $labels.cluster $labels.resource $labels.name | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            If {{ $labels.member }} failed now, the other members could not replace it:
            {{ $labels.resource }}{{ with $labels.name }} {{ . }}{{ end }} would not be sufficient.
            rackwatch doctor shows how much is missing. Free or add capacity, or accept the risk.
          runbook_url: /runbooks/MemberLossNotSurvivable.md
          dashboard_url: /d/rackwatch-cluster
          dashboard_panel: "33827" # Loss of a server
          verdict: *insights-verdict
          last_seen: *insights-last_seen
          last_seen_local: *insights-last_seen_local

      # Fires when: If an OSD failed, the remaining OSDs of its class on the same host could not store its data.
      # Delay: 1h. Key: OsdLossNotSurvivable.for
      # Aggregated over OSDs, to count them.
      - alert: OsdLossNotSurvivable
        expr: >-
          ((count without (osd) (rackwatch_scrapes:survives_osd_loss == 0) > 0)
          unless on (cluster, device_class) rackwatch_scrapes:insights_accepted{alert="OsdLossNotSurvivable"})
          * on (cluster, device_class) group_left (explained) topk by (cluster, device_class) (1, insights:rackwatch_alert_explained_info:speaker{alert="OsdLossNotSurvivable"})
          unless on (cluster, device_class) ALERTS{alertname="OsdLossNotSurvivable", alertstate="firing", explained=""}
          or ignoring (explained) ((count without (osd) (rackwatch_scrapes:survives_osd_loss == 0) > 0)
          unless on (cluster, device_class) rackwatch_scrapes:insights_accepted{alert="OsdLossNotSurvivable"})
        for: 1h # recovery moves data between OSDs
        keep_firing_for: 5m
        labels: { severity: warning, component: survival, maintenance: expected }
        annotations:
          summary: "{{ $labels.member }} cannot replace one of its {{ $value }} {{ $labels.device_class }} OSDs"
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='OsdLossNotSurvivable', cluster=%q, device_class=%q})" $labels.cluster $labels.device_class | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            If one of {{ $value }} {{ $labels.device_class }} OSDs of {{ $labels.member }} failed now, the other OSDs of this
            class on the host could not take its data without becoming full. Free space in this class, or add an OSD to the
            host.
          runbook_url: /runbooks/OsdLossNotSurvivable.md
          dashboard_url: /d/rackwatch-storage
          dashboard_panel: "95001" # Space after the loss of an OSD
          verdict: *insights-verdict
          last_seen: *insights-last_seen
          last_seen_local: *insights-last_seen_local

      # Fires when: A redundant component has fewer working daemons, hosts or instances than the cluster needs.
      # Delay: 3m. Key: RedundancyBelowMinimum.for
      - alert: RedundancyBelowMinimum
        expr: insights:rackwatch_alert:merged{alertname="RedundancyBelowMinimum"}
        for: 3m # failovers take at most a minute
        keep_firing_for: 3m
        labels: { severity: critical, component: redundancy }
        annotations:
          summary: There are fewer {{ $labels.part }}{{ with $labels.name }} {{ . }}{{ end }} than needed
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='RedundancyBelowMinimum', cluster=%q, part=%q, member=%q, name=%q})" $labels.cluster $labels.part $labels.member $labels.name | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            The component {{ $labels.part }}{{ with $labels.name }} {{ . }}{{ end }} has fewer working units than
            needed. Something does not work for users, or cannot be changed. The dashboard about redundancy shows the missing
            ones.
          runbook_url: /runbooks/RedundancyBelowMinimum.md
          dashboard_url: /d/rackwatch-cluster
          dashboard_panel: "30050" # Redundancy
          verdict: *insights-verdict
          last_seen: *insights-last_seen
          last_seen_local: *insights-last_seen_local
          fault_period: &insights-fault_period-3 >-
            {{ with printf "rackwatch_scrapes:insights_period{alert=%q, cluster=%q, part=%q, member=%q, name=%q}" $labels.alertname $labels.cluster $labels.part $labels.member $labels.name | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}
          end_reason: &insights-end_reason-3 '{{ with printf "insights:rackwatch_alert:ended{alert=%q, cluster=%q, part=%q, member=%q, name=%q}" $labels.alertname $labels.cluster $labels.part $labels.member $labels.name | query }}{{ sortByLabel "end_reason" . | first | label "end_reason" }}{{ end }}'

      # Fires when: A redundant component has only the minimum number of units (daemons, hosts or devices) left, and no
      #   member is in maintenance.
      # Delay: 10m. Key: RedundancyExhausted.for
      - alert: RedundancyExhausted
        expr: insights:rackwatch_alert:merged{alertname="RedundancyExhausted"}
        for: 10m # longer than a restart
        keep_firing_for: 3m
        labels: { severity: warning, component: redundancy, maintenance: expected }
        annotations:
          summary: The next failure of {{ $labels.part }}{{ with $labels.name }} {{ range printf "topk(1, ovn_network_info{cluster=%q, network=%q, project!=''})" $labels.cluster . | query }}{{ .Labels.project }}/{{ .Labels.lxd_network }}{{ else }}{{ . }}{{ end }}{{ end }} is an outage
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='RedundancyExhausted', cluster=%q, part=%q, member=%q, name=%q})" $labels.cluster $labels.part $labels.member $labels.name | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            The component {{ $labels.part }}{{ with $labels.name }}
            {{ range printf "topk(1, ovn_network_info{cluster=%q, network=%q, project!=''})" $labels.cluster . | query }}{{ .Labels.project }}/{{ .Labels.lxd_network }}{{ else }}{{ . }}{{ end }}{{ end }}
            has only the minimum number of working units left. Users notice nothing yet. The dashboard about redundancy shows
            the missing ones. Repair them before any maintenance.
          runbook_url: /runbooks/RedundancyExhausted.md
          dashboard_url: /d/rackwatch-cluster
          dashboard_panel: "30050" # Redundancy
          verdict: *insights-verdict
          last_seen: *insights-last_seen
          last_seen_local: *insights-last_seen_local
          fault_period: *insights-fault_period-3
          end_reason: *insights-end_reason-3

      # Fires when: An instance has had no answer from any of its URLs, three times in a row.
      # Delay: 5m. Key: InternetUnreachable.for
      - alert: InternetUnreachable
        expr: insights:rackwatch_alert:merged{alertname="InternetUnreachable"}
        for: 5m # longer than three rounds of its probes, after which an outage reports it
        keep_firing_for: 3m
        labels: { severity: warning, component: services }
        annotations:
          summary: "{{ reReplaceAll \"(^| )default/\" \"$1\" $labels.name }} can't reach the internet"
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='InternetUnreachable', cluster=%q, thing=%q})" $labels.cluster $labels.thing | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            No URL answers the requests from inside {{ reReplaceAll "(^| )default/" "$1" $labels.name }}. On its server, check the default route, the DNS,
            ip_forward, the NAT rules, the firewall and the MTU.
          runbook_url: /runbooks/InternetUnreachable.md
          dashboard_url: /d/rackwatch-probes
          dashboard_panel: "59633" # Faults
          verdict: *insights-verdict
          last_seen: *insights-last_seen
          last_seen_local: *insights-last_seen_local
          fault_period: *insights-fault_period
          end_reason: *insights-end_reason

      # Fires when: A probe has failed in two rounds in a row, and no fault has cut its path.
      # Delay: 3m. Key: ProbeFailing.for
      - alert: ProbeFailing
        expr: insights:rackwatch_alert:merged{alertname="ProbeFailing"}
        for: 3m # longer than the boot of an instance, and than the other sources need to find a cause
        keep_firing_for: 3m
        labels: { severity: critical, component: services }
        annotations:
          summary: Clients cannot use {{ range printf "topk(1, last_over_time(rackwatch_alert_diagnosis_info{cluster=%q, thing=%q, title!=''}[5m]))" $labels.cluster $labels.thing | query }}{{ .Labels.title }}{{ else }}{{ reReplaceAll "(^| )default/" "$1" $labels.name }}{{ end }}
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='ProbeFailing', cluster=%q, thing=%q})" $labels.cluster $labels.thing | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            Its probe has failed for three minutes. Check the service itself and its instance, then the
            firewall of its server and the MTU. The page Probes shows the path and the step that fails.
          runbook_url: /runbooks/ProbeFailing.md
          dashboard_url: /d/rackwatch-probes
          dashboard_panel: "59633" # Faults
          verdict: *insights-verdict
          last_seen: *insights-last_seen
          last_seen_local: *insights-last_seen_local
          fault_period: *insights-fault_period
          end_reason: *insights-end_reason

      # Fires when: A probe fails or loses requests, and a fault on its path explains that.
      # Delay: 3m. Key: ProbePathCut.for
      # Notifies nobody, because the alert of the cause names the service.
      - alert: ProbePathCut
        expr: insights:rackwatch_alert:merged{alertname="ProbePathCut"}
        for: 3m # same as ProbeFailing
        keep_firing_for: 3m
        labels: { severity: none, component: services }
        annotations:
          summary: Another fault affects {{ range printf "topk(1, last_over_time(rackwatch_alert_diagnosis_info{cluster=%q, thing=%q, title!=''}[5m]))" $labels.cluster $labels.thing | query }}{{ .Labels.title }}{{ else }}{{ reReplaceAll "(^| )default/" "$1" $labels.name }}{{ end }}
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='ProbePathCut', cluster=%q, thing=%q})" $labels.cluster $labels.thing | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            The probe of {{ reReplaceAll "(^| )default/" "$1" $labels.name }} fails because of a fault on its path, which has an alert of its own. Repair that
            fault. The page Probes shows the path.
          runbook_url: /runbooks/ProbePathCut.md
          dashboard_url: /d/rackwatch-probes
          dashboard_panel: "59633" # Faults
          verdict: *insights-verdict
          last_seen: *insights-last_seen
          last_seen_local: *insights-last_seen_local
          fault_period: *insights-fault_period
          end_reason: *insights-end_reason

      # Fires when: A probe has failed and then answered again more than 3 times within 40 rounds.
      # Delay: 10m. Key: ProbeLosingRequests.for
      # Threshold: 3, applied by rackwatch. Key: ProbeLosingRequests
      - alert: ProbeLosingRequests
        expr: insights:rackwatch_alert:merged{alertname="ProbeLosingRequests"}
        for: 10m # the finding ends after 15 rounds without a loss
        keep_firing_for: 3m
        labels: { severity: warning, component: services, maintenance: expected }
        annotations:
          summary: "{{ range printf \"topk(1, last_over_time(rackwatch_alert_diagnosis_info{cluster=%q, thing=%q, title!=''}[5m]))\" $labels.cluster $labels.thing | query }}{{ .Labels.title }}{{ else }}{{ reReplaceAll \"(^| )default/\" \"$1\" $labels.name }}{{ end }} keeps losing requests"
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='ProbeLosingRequests', cluster=%q, thing=%q})" $labels.cluster $labels.thing | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            A part of the requests to {{ reReplaceAll "(^| )default/" "$1" $labels.name }} has failed for ten minutes. Clients have to wait or to try again. Look for
            a backend that is down without a health check, a link with errors, or an overloaded service.
          runbook_url: /runbooks/ProbeLosingRequests.md
          dashboard_url: /d/rackwatch-probes
          dashboard_panel: "59633" # Faults
          verdict: *insights-verdict
          last_seen: *insights-last_seen
          last_seen_local: *insights-last_seen_local
          fault_period: *insights-fault_period
          end_reason: *insights-end_reason

      # Fires when: Probes fail because the rackwatch host itself has no route or link, or because its resolver answers
      #   for no name.
      # Delay: 5m. Key: ProbesCutOff.for
      - alert: ProbesCutOff
        expr: insights:rackwatch_alert:merged{alertname="ProbesCutOff"}
        for: 5m # longer than the alerts about a silent cluster, which explain it
        keep_firing_for: 3m
        labels: { severity: warning, component: rackwatch }
        annotations:
          summary: The host of rackwatch cannot send its probes
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='ProbesCutOff', cluster=%q, thing=%q})" $labels.cluster $labels.thing | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            The probes fail before they leave the host of rackwatch, so the state of their services is unknown.
            Check its link, its routes and its resolver.
          runbook_url: /runbooks/ProbesCutOff.md
          dashboard_url: /d/rackwatch-self
          dashboard_panel: "59633" # Faults
          verdict: *insights-verdict
          last_seen: *insights-last_seen
          last_seen_local: *insights-last_seen_local
          fault_period: *insights-fault_period
          end_reason: *insights-end_reason
