# Generated from src/checks, src/rules and the runbooks by `npm run rules`.
# The comment above each alert says when it fires. "Key" is the key under `limits:` in rackwatch.yaml. The thresholds that
# rackwatch applies are not part of the rules: if you change one later, its comment keeps the old value.
groups:
  # rackwatch itself, the delivery of its alerts, and sources that do not respond. Without the data of a source,
  # no other alert about it can fire.
  - name: rackwatch-history
    interval: 4m
    rules:
      - record: instance:rackwatch_build_info:seen1d
        expr: group by (cluster, job, instance) (last_over_time(rackwatch_build_info[1d]))
  - name: rackwatch
    rules:
      # The number of answers that a replica lacks, and another one gets.
      - record: instance:rackwatch_answers:missed
        expr: >-
          group by (cluster, instance, sources) (rackwatch_replica_rank) * on (cluster, instance) group_left ()
          count by (cluster, instance) ({__name__=~"rackwatch_target_up|rackwatch_collector_success|rackwatch_ceph_mon_reachable|ovn_db_up|dns_up|unbound_up|nsd_up|haproxy_up"} == 0 and ignoring (instance, replica, job) {__name__=~"rackwatch_target_up|rackwatch_collector_success|rackwatch_ceph_mon_reachable|ovn_db_up|dns_up|unbound_up|nsd_up|haproxy_up"} == 1)
          or 0 * group by (cluster, instance, sources) (rackwatch_replica_rank > 0)
      - record: instance:rackwatch_answers:cut_off
        expr: instance:rackwatch_answers:missed > on (cluster, sources) group_left () min by (cluster, sources) (instance:rackwatch_answers:missed)
      # What each process of rackwatch finds. While it is absent, starts or is too old, and no replica takes over, the series
      # of firing alerts stay. The others only outlast one failed scrape, because their `for` would run on without evidence.
      - record: rackwatch:rackwatch_alert:held
        expr: >-
          label_replace(rackwatch_alert{rule_file="rackwatch"} unless (rackwatch_alert{alert=~"AllSourcesSilent|TargetSilent|ClusterSilent|MemberSilent|CephSilent|OvnSilent|OvnVswitchSilent|FrrAllRoutersSilent|FrrRouterSilent|BmcSilent|RackwatchCollectorFailing"} and on (cluster, instance) instance:rackwatch_answers:cut_off), "alertname", "$1", "alert", "(.*)")
          or (rackwatch:rackwatch_alert:held and on (cluster, job, instance) idelta(up[5m]) == -1 or rackwatch:rackwatch_alert:held and on (cluster, alertname, collector, kind, member, name, source, target, thing) ALERTS{alertstate="firing"})
          and on (cluster, job, instance) up unless on (cluster, job, instance) rackwatch_replica_rank > 0 unless on (cluster, sources) rackwatch_replica_rank > 0
      # The replicas that reach the most targets. One that is cut off would report a blackout.
      - record: instance:rackwatch_replica_rank:best
        expr: (rackwatch_replica_rank > 0) == on (cluster, sources) group_left max by (cluster, sources) (rackwatch_replica_rank)
      # The one replica that reports outages. It keeps that task until another one is better, also while it is absent.
      - record: instance:rackwatch_replica_rank:speaker
        expr: >-
          instance:rackwatch_replica_rank:best and instance:rackwatch_replica_rank:speaker
          or on (cluster, sources) topk by (cluster, sources) (1, instance:rackwatch_replica_rank:best)
          or on (cluster, sources) (instance:rackwatch_replica_rank:speaker unless on (cluster, job, instance) rackwatch_replica_rank > 0)
          and on (cluster, job) (rackwatch_replica_rank == 0 or last_over_time(up[5m]) unless on (cluster, job, instance) rackwatch_build_info)
      # The firing alerts that no replica reports any more, with the reason.
      - record: rackwatch:rackwatch_alert:ended
        expr: >-
          max without (instance, replica, job) (label_replace(rackwatch_alert_ended_info{rule_file="rackwatch"}, "alertname", "$1", "alert", "(.*)"))
          and on (cluster, alertname, collector, kind, member, name, source, target, thing) ALERTS{alertstate="firing"} unless on (cluster, alertname, collector, kind, member, name, source, target, thing) rackwatch:rackwatch_alert:held
      # 1 in the first evaluation with that reason. Prometheus only updates annotations while an expression is true, so
      # the alert gets its last series once more. If Prometheus stops instead, the closing message is neutral.
      - record: rackwatch:rackwatch_alert:closing
        expr: (rackwatch:rackwatch_alert:ended unless rackwatch:rackwatch_alert:closing) or 0 * rackwatch:rackwatch_alert:ended
      # The same for all replicas, with the label `explained` if another message covers the fault. A new label would
      # end an alert, so one that has fired stays as it is.
      - record: rackwatch:rackwatch_alert:merged
        expr: >-
          label_replace(max without (instance, replica, job, alert, rule_file, sources, explained_by, away) (rackwatch:rackwatch_alert:held) and on (cluster, alertname, collector, kind, member, name, source, target, thing) (
          rackwatch:rackwatch_alert:held{explained_by="maintenance"}
          or rackwatch:rackwatch_alert:held{explained_by="cause"} unless on (cluster, instance) instance:rackwatch_answers:cut_off
          or rackwatch:rackwatch_alert:held{explained_by!=""} and on (cluster, job, instance) (instance:rackwatch_replica_rank:speaker or rackwatch_outage_info and on (cluster, outage) ALERTS{alertname="Outage"})
          or rackwatch:rackwatch_alert:held and on (cluster, away) member:rackwatch_alert:away
          ) unless on (cluster, alertname, collector, kind, member, name, source, target, thing) ALERTS{alertstate="firing", explained=""}, "explained", "true", "", "")
          or ignoring (explained) max without (instance, replica, job, alert, rule_file, sources, explained_by, away) (rackwatch:rackwatch_alert:held)
          or last_over_time(rackwatch:rackwatch_alert:merged[2m30s]) and on (cluster, alertname, collector, kind, member, name, source, target, thing) rackwatch:rackwatch_alert:closing == 1 and on (cluster, alertname, collector, kind, member, name, source, target, thing, explained) ALERTS{alertstate="firing"}
      # The time zone of rackwatch, also while it is down. See "Times in messages" in alerts/README.md.
      - record: rackwatch:rackwatch_utc_offset_seconds:last
        expr: topk by (cluster) (1, max by (cluster, utc_offset) (rackwatch_utc_offset_seconds)) or on (cluster) rackwatch:rackwatch_utc_offset_seconds:last and on (cluster) up
      # The local time of the next scrape, for an alert that ends before rackwatch has dated the end of its fault. While
      # rackwatch is absent, the times stay as long as their alerts.
      - record: rackwatch_scrapes:rackwatch_period
        expr: >-
          max without (instance, replica, job) ((rackwatch_alert_last_seen_timestamp_seconds{rule_file="rackwatch"} + clamp_max(idelta(rackwatch_alert_last_seen_timestamp_seconds{rule_file="rackwatch"}[5m]), 120) or rackwatch_alert_last_seen_timestamp_seconds{rule_file="rackwatch"}) + on (cluster) group_left (utc_offset) rackwatch:rackwatch_utc_offset_seconds:last)
          or on (cluster, alert) rackwatch_scrapes:rackwatch_period and on (cluster, alert) (rackwatch:rackwatch_alert:held or rackwatch:rackwatch_alert:ended)
      # Each `rackwatch_scrapes:*` rule records the maximum of all rackwatch replicas. While scrapes fail, it keeps its last
      # values for five minutes (`:lost`). After that, it repeats them for one evaluation every few minutes (`:down`), so that
      # `keep_firing_for` keeps firing alerts active and `for` prevents new ones. See "Failed scrapes" in alerts/README.md.
      - record: rackwatch:rackwatch_scrapes:lost
        expr: group by (cluster) (last_over_time({__name__=~"rackwatch_build_info|rackwatch_target_up"}[5m])) unless on (cluster) {__name__=~"rackwatch_build_info|rackwatch_target_up"}
      - record: rackwatch:rackwatch_scrapes:down
        expr: max by (cluster) (up{exporter="rackwatch"} or up{job="rackwatch"} or up and on (cluster, job, instance) instance:rackwatch_scrapes:success_ratio3m) == 0 unless on (cluster) (last_over_time(rackwatch_build_info[6m]) or last_over_time(rackwatch:rackwatch_scrapes:down[2m30s]))
      - record: rackwatch_scrapes:foreign_bmc_up
        expr: max without (instance, replica, job) (bmc_up unless on (cluster, job, instance) rackwatch_replica_rank) or rackwatch_scrapes:foreign_bmc_up and on (cluster) rackwatch:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:foreign_bmc_up[5m]) and on (cluster) rackwatch:rackwatch_scrapes:down
      - record: rackwatch_scrapes:collector_repeated_series
        expr: max without (instance, replica, job) (rackwatch_collector_repeated_series) or rackwatch_scrapes:collector_repeated_series and on (cluster) rackwatch:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:collector_repeated_series[5m]) and on (cluster) rackwatch:rackwatch_scrapes:down
      - record: rackwatch_scrapes:samples_refused
        expr: max without (instance, replica, job) ({__name__=~"rackwatch_(refused|trimmed)_samples"}) or rackwatch_scrapes:samples_refused and on (cluster) rackwatch:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:samples_refused[5m]) and on (cluster) rackwatch:rackwatch_scrapes:down
      - record: rackwatch_scrapes:series_left_out
        expr: max without (instance, replica, job) (rackwatch_series_left_out) or rackwatch_scrapes:series_left_out and on (cluster) rackwatch:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:series_left_out[5m]) and on (cluster) rackwatch:rackwatch_scrapes:down
      - record: rackwatch_scrapes:insight_success
        expr: max without (instance, replica, job) (rackwatch_insight_success) or rackwatch_scrapes:insight_success and on (cluster) rackwatch:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:insight_success[5m]) and on (cluster) rackwatch:rackwatch_scrapes:down
      # The outages with their texts. One that fires under the id of another process keeps that id.
      - record: instance:rackwatch_outage_info:speaker
        expr: >-
          (label_replace((rackwatch_outage_alias_info and on (cluster, alias) label_replace(ALERTS{alertname="Outage"}, "alias", "$1", "outage", "(.+)"))
          * on (cluster, job, instance, outage) group_left (member, urgency, check, title, action, hint, affected, since, until, end_reason) rackwatch_outage_info
          or on (cluster, job, instance, outage) rackwatch_outage_info, "outage", "$1", "alias", "(.+)")
          or instance:rackwatch_outage_info:speaker unless on (cluster, job, instance) rackwatch_replica_rank > 0) and on (cluster, job, instance) instance:rackwatch_replica_rank:speaker
      # A warning that has become critical keeps firing, because its end would send a closing message. For the same reason,
      # an outage keeps the labels with which it was announced, even if older rules did that.
      - record: outage:rackwatch_outage_info:announced
        expr: >-
          outage:rackwatch_outage_info:announced and on (cluster, outage) instance:rackwatch_outage_info:speaker
          or on (cluster, outage, severity) label_replace(
          max without (instance, replica, job, alias, urgency, check, title, action, hint, affected, since, until, end_reason) (label_replace(instance:rackwatch_outage_info:speaker{until=""}, "severity", "$1", "urgency", "(.+)")),
          "instance", "$1", "outage", "(.+)")
          unless on (cluster, outage) outage:rackwatch_outage_info:announced{severity="critical"}
      # A scrape target counts as rackwatch if its job is called rackwatch, if it has the label `exporter: rackwatch`,
      # or if it has responded as one within the last day.
      - record: instance:rackwatch_scrapes:success_ratio3m
        expr: >-
          avg_over_time(up{exporter="rackwatch"}[3m]) or avg_over_time(up{job="rackwatch"}[3m])
          or avg_over_time(up[3m]) and on (cluster, job, instance) (last_over_time(rackwatch_build_info[10m]) or instance:rackwatch_build_info:seen1d)
      - record: instance:rackwatch_scrapes:success_ratio15m
        expr: >-
          avg_over_time(up{exporter="rackwatch"}[15m]) or avg_over_time(up{job="rackwatch"}[15m])
          or avg_over_time(up[15m]) and on (cluster, job, instance) instance:rackwatch_scrapes:success_ratio3m
      - record: rackwatch_scrapes:without_alerts
        expr: >-
          group by (cluster) (rackwatch_build_info unless on (cluster) rackwatch_replica_rank
          or rackwatch_target_up and on (cluster, job, instance) rackwatch_build_info unless on (cluster, source) (rackwatch_target_up and on (cluster, job, instance) rackwatch_replica_rank)) or rackwatch_scrapes:without_alerts and on (cluster) rackwatch:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:without_alerts[5m]) and on (cluster) rackwatch:rackwatch_scrapes:down
      - record: instance:rackwatch_config_last_reload_successful:newest
        expr: rackwatch_config_last_reload_successful or instance:rackwatch_config_last_reload_successful:newest and on (cluster, instance) max_over_time(up[5m]) > up
      # The same for the alerts about one process, which keep its labels.
      - record: rackwatch:rackwatch_alert:per_replica
        expr: max without (alert, rule_file, sources, explained_by, away) (rackwatch:rackwatch_alert:held{alertname=~"RackwatchStateLost|RackwatchStateNotSaved"} or last_over_time(rackwatch:rackwatch_alert:held{alertname=~"RackwatchStateLost|RackwatchStateNotSaved"}[2m30s]) and on (cluster, alertname, collector, kind, member, name, source, target, thing) rackwatch:rackwatch_alert:closing == 1)
      - record: instance:alertmanager_notifications_failed:increase15m
        expr: increase(alertmanager_notifications_failed_total[15m]) and last_over_time(alertmanager_notifications_failed_total[4m])
      - record: receiver:alertmanager_notification_requests_accepted:increase15m
        expr: sum by (cluster, integration, receiver_name) (increase(alertmanager_notification_requests_total[15m]) - increase(alertmanager_notification_requests_failed_total[15m]))
      # Lasting failures that the ratio of failed notifications misses. The digest only counts as failed after a day of
      # failed requests. Without names of receivers, the frequent notifications to the dead man's switch outnumber those
      # to a failing webhook.
      - record: receiver:alertmanager_notifications:stuck
        expr: >-
          sum by (cluster, integration, receiver_name) (increase(alertmanager_notification_requests_failed_total[6m])) > 0
          and sum by (cluster, integration, receiver_name) (increase(alertmanager_notification_requests_failed_total[6m] offset 6m)) > 0
          and sum by (cluster, integration, receiver_name) (increase(alertmanager_notification_requests_failed_total[6m] offset 12m)) > 0
          unless receiver:alertmanager_notification_requests_accepted:increase15m > 0.5
          or sum by (cluster, integration, receiver_name) (increase(alertmanager_notifications_failed_total{integration="webhook", receiver_name=""}[6m])) > 0
          and sum by (cluster, integration, receiver_name) (increase(alertmanager_notifications_failed_total{integration="webhook", receiver_name=""}[6m] offset 6m)) > 0
          and sum by (cluster, integration, receiver_name) (increase(alertmanager_notifications_failed_total{integration="webhook", receiver_name=""}[6m] offset 12m)) > 0
      # Failing receivers without a recent success. Without names of receivers, the successes of webhooks can be those of
      # the dead man's switch.
      - record: receiver:alertmanager_notifications:dead
        expr: >-
          (sum by (cluster, integration, receiver_name) (instance:alertmanager_notifications_failed:increase15m) > 1.5
          and sum by (cluster, integration, receiver_name) (instance:alertmanager_notifications_failed:increase15m)
          / sum by (cluster, integration, receiver_name) (increase(alertmanager_notifications_total[15m])) > 0.5
          or receiver:alertmanager_notifications:stuck) unless (receiver:alertmanager_notification_requests_accepted:increase15m > 0.5 unless receiver:alertmanager_notification_requests_accepted:increase15m{integration="webhook", receiver_name=""})
      - record: instance:alerting_config_last_reload_successful:newest
        expr: last_over_time(prometheus_config_last_reload_successful[4m]) or last_over_time(alertmanager_config_last_reload_successful[4m])
      - record: instance:alertmanager_cluster_members:newest
        expr: last_over_time(alertmanager_cluster_members[4m])
      # 1 with the labels of a target that has one of ours. Otherwise the number of replicas whose labels differ.
      - record: rackwatch_scrapes:label_conflict
        expr: >-
          group without (instance, replica, job, version, revision, node_version, demo) (
          rackwatch_build_info unless group without (absent, adapter, address, afi, alert, away, backend, battery, bfd_name, cErrDisableIfStatusVlanIndex, chassis, check, ciscoEnvMonFanStatusDescr, ciscoEnvMonSupplyStatusDescr, ciscoEnvMonTemperatureStatusDescr, collector, controller, daemon, datapath, db, description, device, device_class, domain, drive, driver, explained, explained_by, fault, filesystem, fingerprint, flag, fstype, id, ifAlias, ifName, interface, kind, lag, local, local_as, maintenance, manager, member, module, mon, mountpoint, multihop, name, network, nexthop, nic, number, origin, osd, outage, part, peer, peer_as, pool, prefix, processor, project, proto, protocol, proxy, psu, redundancy, resource, role, router, rule_file, safi, sensor, server, source, sources, state, subinterface, switch, system, target, thing, urgency, vip, volume, vrf, vrid, warning, zpool) (rackwatch_build_info)
          or rackwatch_build_info and on (cluster, job, instance) {__name__=~"dns_answer_correct|nsd_zone_state", exported_zone!=""})
          or on (cluster) max by (cluster) (count by (cluster, sources) (group without (instance, replica, job) (rackwatch_replica_rank))) > 1 or rackwatch_scrapes:label_conflict and on (cluster) rackwatch:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:label_conflict[5m]) and on (cluster) rackwatch:rackwatch_scrapes:down

      # Fires when: None of the sources `lxd`, `incus`, `ceph`, `ovn` and `frr` answers rackwatch, and at least two of
      #   them are configured.
      # Delay: 2m. Key: AllSourcesSilent.for
      - alert: AllSourcesSilent
        expr: rackwatch:rackwatch_alert:merged{alertname="AllSourcesSilent"}
        for: 2m # same as FrrAllRoutersSilent, the fastest alert about a single source
        keep_firing_for: 3m
        labels: { severity: critical, component: rackwatch }
        annotations:
          summary: "{{ range printf \"topk(1, rackwatch_alert_diagnosis_info{alert='ClusterSilent', cluster=%q, cause!=''})\" $labels.cluster | query }}{{ .Labels.cause }}{{ else }}No monitored system responds{{ end }}"
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='AllSourcesSilent', cluster=%q})" $labels.cluster | query -}}
            {{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            No source has responded to rackwatch for two minutes. Ping a server from another host. If it does not answer,
            check its power, its cables and the switch. Otherwise check the connection of rackwatch.
          runbook_url: /runbooks/AllSourcesSilent.md
          dashboard_url: /d/rackwatch-self
          dashboard_panel: "79007" # Targets
          # The state of the alert's cluster and its causes, as on the overview. Notifications start with this text.
          verdict: &rackwatch-verdict >-
            {{ $cluster := $labels.cluster }}{{ range printf "topk(1, rackwatch_verdict{cluster=%q, part='cluster'} == 1)" $cluster | query -}}
            {{ if eq .Labels.state "ok" }}rackwatch finds no outage{{ else if eq .Labels.state "unknown" }}The overall state is unknown{{ else }}The overall state is {{ .Labels.state }}
            {{- range printf "max(rackwatch_verdict_instances_down{cluster=%q}) > 0" $cluster | query }}, with {{ .Value }} instance{{ if ne .Value 1.0 }}s{{ end }} down{{ end }}
            {{- range printf "topk(1, count by (cause_thing) (rackwatch_finding_cause_info{cluster=%q, cause_thing=~'(server|instance|osd|link|supply)[.].+'} and on (cluster, check, thing) rackwatch_finding{state=%q}))" $cluster .Labels.state | query }}
            {{- range printf "topk(1, rackwatch_finding{cluster=%q, thing=%q})" $cluster .Labels.cause_thing | query }}, mainly because of {{ if match "Maintenance|Evacuated" .Labels.check }}the maintenance of {{ end }}{{ reReplaceAll "^default/" "" .Labels.name }}{{ end }}{{ end }}{{ end }}.
            {{- end }}
          # The last minute in which the condition was true, in UTC.
          last_seen: &rackwatch-last_seen '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
          # The same in the time zone of rackwatch.
          last_seen_local: &rackwatch-last_seen_local '{{ range printf "time() + rackwatch:rackwatch_utc_offset_seconds:last{cluster=%q}" $labels.cluster | query }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}'
          # When the fault began and ended.
          fault_period: &rackwatch-fault_period >-
            {{ with printf "rackwatch_scrapes:rackwatch_period{alert=%q, cluster=%q}" $labels.alertname $labels.cluster | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}
          # Why the alert has ended, for its closing message.
          end_reason: &rackwatch-end_reason '{{ with printf "rackwatch:rackwatch_alert:ended{alert=%q, cluster=%q}" $labels.alertname $labels.cluster | query }}{{ sortByLabel "end_reason" . | first | label "end_reason" }}{{ end }}'

      # Fires when: LXD or Incus presents a different certificate than the one that the rackwatch configuration pins.
      # Delay: 2m. Key: ClusterCertificateChanged.for
      - alert: ClusterCertificateChanged
        expr: rackwatch:rackwatch_alert:merged{alertname="ClusterCertificateChanged"}
        for: 2m # same as FrrAllRoutersSilent, the fastest alert that it replaces
        keep_firing_for: 3m
        labels: { severity: critical, component: rackwatch }
        annotations:
          summary: '{{ reReplaceAll "(^| )default/" "$1" $labels.name }} has a new certificate'
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='ClusterCertificateChanged', cluster=%q, thing=%q})" $labels.cluster $labels.thing | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            rackwatch has refused it for two minutes, so it misses faults. Run rackwatch trust on its host, and compare
            the fingerprint with that of lxc (or incus) info.
          runbook_url: /runbooks/ClusterCertificateChanged.md
          dashboard_url: /d/rackwatch-cluster
          dashboard_panel: "59633" # Faults
          verdict: *rackwatch-verdict
          last_seen: *rackwatch-last_seen
          last_seen_local: *rackwatch-last_seen_local
          fault_period: &rackwatch-fault_period-2 >-
            {{ with printf "rackwatch_scrapes:rackwatch_period{alert=%q, cluster=%q, thing=%q}" $labels.alertname $labels.cluster $labels.thing | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}
          end_reason: &rackwatch-end_reason-2 '{{ with printf "rackwatch:rackwatch_alert:ended{alert=%q, cluster=%q, thing=%q}" $labels.alertname $labels.cluster $labels.thing | query }}{{ sortByLabel "end_reason" . | first | label "end_reason" }}{{ end }}'

      # Fires when: The cluster has changed, and a rackwatch setting still has the old value.
      # Delay: 2m. Key: ConfigurationOutdated.for
      - alert: ConfigurationOutdated
        expr: rackwatch:rackwatch_alert:merged{alertname="ConfigurationOutdated"}
        for: 2m # same as FrrAllRoutersSilent, the fastest alert about a single source
        keep_firing_for: 3m
        labels: { severity: warning, component: rackwatch }
        annotations:
          summary: The setting {{ reReplaceAll "(^| )default/" "$1" $labels.name }} is outdated
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='ConfigurationOutdated', cluster=%q, thing=%q})" $labels.cluster $labels.thing | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            For two minutes, this setting has had an old value, such as a name, an address or an AS number that has changed. That
            is not an outage, but rackwatch can miss faults. Run rackwatch init on its host to update the configuration.
          runbook_url: /runbooks/ConfigurationOutdated.md
          dashboard_url: /d/rackwatch-cluster
          dashboard_panel: "59633" # Faults
          verdict: *rackwatch-verdict
          last_seen: *rackwatch-last_seen
          last_seen_local: *rackwatch-last_seen_local
          fault_period: *rackwatch-fault_period-2
          end_reason: *rackwatch-end_reason-2

      # Fires when: A target does not answer rackwatch, and has no alert of its own for that, such as CephSilent or
      #   OvnSilent.
      # Delay: 5m. Key: TargetSilent.for
      - alert: TargetSilent
        expr: rackwatch:rackwatch_alert:merged{alertname="TargetSilent"}
        for: 5m # longer than a restart
        keep_firing_for: 3m
        labels: { severity: warning, component: rackwatch }
        annotations:
          summary: "{{ $labels.target }} ({{ $labels.source }}) does not respond"
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='TargetSilent', cluster=%q, source=%q, target=%q})" $labels.cluster $labels.source $labels.target | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            {{ $labels.target }} of the source {{ $labels.source }} has not responded to rackwatch for five minutes. Its metrics
            are missing, and alerts that use them cannot fire. The page Monitoring of rackwatch shows the reason, and rackwatch
            doctor tries again.
          runbook_url: /runbooks/TargetSilent.md
          dashboard_url: /d/rackwatch-self
          dashboard_panel: "79007" # Targets
          verdict: *rackwatch-verdict
          last_seen: *rackwatch-last_seen
          last_seen_local: *rackwatch-last_seen_local
          fault_period: >-
            {{ with printf "rackwatch_scrapes:rackwatch_period{alert=%q, cluster=%q, source=%q, target=%q}" $labels.alertname $labels.cluster $labels.source $labels.target | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}
          end_reason: '{{ with printf "rackwatch:rackwatch_alert:ended{alert=%q, cluster=%q, source=%q, target=%q}" $labels.alertname $labels.cluster $labels.source $labels.target | query }}{{ sortByLabel "end_reason" . | first | label "end_reason" }}{{ end }}'

      # Fires when: No server answers requests to the LXD or Incus API.
      # Delay: 3m. Key: ClusterSilent.for
      - alert: ClusterSilent
        expr: rackwatch:rackwatch_alert:merged{alertname="ClusterSilent"}
        for: 3m # rackwatch uses any member; three minutes are longer than an election of the leader
        keep_firing_for: 3m
        labels: { severity: critical, component: lxd }
        annotations:
          summary: "{{ range printf \"topk(1, rackwatch_alert_diagnosis_info{alert='ClusterSilent', cluster=%q, cause!=''})\" $labels.cluster | query }}{{ .Labels.cause }}{{ else }}LXD or Incus responds on no server{{ end }}"
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='ClusterSilent', cluster=%q})" $labels.cluster | query -}}
            {{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            LXD or Incus has responded on no server for three minutes. Ping the server from another host. If it does not answer,
            check its power, its cable and the switch. Otherwise check that the LXD or Incus daemon runs there.
          runbook_url: /runbooks/ClusterSilent.md
          dashboard_url: /d/rackwatch-self
          dashboard_panel: "79007" # Targets
          verdict: *rackwatch-verdict
          last_seen: *rackwatch-last_seen
          last_seen_local: *rackwatch-last_seen_local
          fault_period: *rackwatch-fault_period
          end_reason: *rackwatch-end_reason

      # Fires when: LXD or Incus on one member does not answer rackwatch, while other members do.
      # Delay: 5m. Key: MemberSilent.for
      - alert: MemberSilent
        expr: rackwatch:rackwatch_alert:merged{alertname="MemberSilent"}
        for: 5m # an upgrade stops the LXD daemon for one or two minutes
        keep_firing_for: 3m
        labels: { severity: warning, component: lxd, absent: "{{ $labels.member }}", scope: member }
        annotations:
          summary: LXD or Incus on {{ $labels.member }} does not respond
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='MemberSilent', cluster=%q, member=%q})" $labels.cluster $labels.member | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            LXD or Incus on {{ $labels.member }} has not responded to rackwatch for five minutes. Metrics of its links, local
            storage and instances are missing. Check that the LXD or Incus daemon runs there.
          runbook_url: /runbooks/MemberSilent.md
          dashboard_url: /d/rackwatch-self
          dashboard_panel: "79007" # Targets
          verdict: *rackwatch-verdict
          last_seen: *rackwatch-last_seen
          last_seen_local: *rackwatch-last_seen_local
          fault_period: &rackwatch-fault_period-3 >-
            {{ with printf "rackwatch_scrapes:rackwatch_period{alert=%q, cluster=%q, member=%q}" $labels.alertname $labels.cluster $labels.member | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}
          end_reason: &rackwatch-end_reason-3 '{{ with printf "rackwatch:rackwatch_alert:ended{alert=%q, cluster=%q, member=%q}" $labels.alertname $labels.cluster $labels.member | query }}{{ sortByLabel "end_reason" . | first | label "end_reason" }}{{ end }}'

      # Fires when: No Ceph manager and no Ceph monitor answers rackwatch.
      # Delay: 3m. Key: CephSilent.for
      - alert: CephSilent
        expr: rackwatch:rackwatch_alert:merged{alertname="CephSilent"}
        for: 3m # a failover of the manager takes half a minute, and the monitors respond meanwhile
        keep_firing_for: 3m
        labels: { severity: critical, component: ceph }
        annotations:
          summary: Ceph does not respond
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='CephSilent', cluster=%q})" $labels.cluster | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            No manager and no monitor has responded for three minutes. The storage is down, or rackwatch has no connection to it.
            Run ceph -s on a member.
          runbook_url: /runbooks/CephSilent.md
          dashboard_url: /d/rackwatch-self
          dashboard_panel: "79007" # Targets
          verdict: *rackwatch-verdict
          last_seen: *rackwatch-last_seen
          last_seen_local: *rackwatch-last_seen_local
          fault_period: *rackwatch-fault_period
          end_reason: *rackwatch-end_reason

      # Fires when: No OVN database server answers rackwatch.
      # Delay: 3m. Key: OvnSilent.for
      - alert: OvnSilent
        expr: rackwatch:rackwatch_alert:merged{alertname="OvnSilent"}
        for: 3m # an election of the databases takes seconds
        keep_firing_for: 3m
        labels: { severity: critical, component: ovn }
        annotations:
          summary: No OVN database responds
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='OvnSilent', cluster=%q})" $labels.cluster | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            No server of the OVN databases has responded for three minutes. Existing traffic continues, but no change of a network
            has an effect. Run ovn-nbctl show on a member.
          runbook_url: /runbooks/OvnSilent.md
          dashboard_url: /d/rackwatch-self
          dashboard_panel: "79007" # Targets
          verdict: *rackwatch-verdict
          last_seen: *rackwatch-last_seen
          last_seen_local: *rackwatch-last_seen_local
          fault_period: *rackwatch-fault_period
          end_reason: *rackwatch-end_reason

      # Fires when: The Open vSwitch database on a member does not answer rackwatch.
      # Delay: 5m. Key: OvnVswitchSilent.for
      - alert: OvnVswitchSilent
        expr: rackwatch:rackwatch_alert:merged{alertname="OvnVswitchSilent"}
        for: 5m # longer than a restart
        keep_firing_for: 3m
        labels: { severity: warning, component: ovn, absent: "{{ $labels.member }}", scope: member }
        annotations:
          summary: Open vSwitch on {{ $labels.member }} does not respond
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='OvnVswitchSilent', cluster=%q, member=%q})" $labels.cluster $labels.member | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            The database of Open vSwitch on {{ $labels.member }} has not responded to rackwatch for five minutes. The state of its
            tunnels and ports is unknown. Run ovs-vsctl show there.
          runbook_url: /runbooks/OvnVswitchSilent.md
          dashboard_url: /d/rackwatch-self
          dashboard_panel: "79007" # Targets
          verdict: *rackwatch-verdict
          last_seen: *rackwatch-last_seen
          last_seen_local: *rackwatch-last_seen_local
          fault_period: *rackwatch-fault_period-3
          end_reason: *rackwatch-end_reason-3

      # Fires when: No FRR router answers rackwatch.
      # Delay: 2m. Key: FrrAllRoutersSilent.for
      - alert: FrrAllRoutersSilent
        expr: rackwatch:rackwatch_alert:merged{alertname="FrrAllRoutersSilent"}
        for: 2m # routers restart one after the other, never all together
        keep_firing_for: 3m
        labels: { severity: critical, component: frr }
        annotations:
          summary: No router responds
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='FrrAllRoutersSilent', cluster=%q})" $labels.cluster | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            None of the FRR routers has responded for two minutes. If they are down, the cluster has no internet access. Run lxc
            (or incus) list frr, and check whether a service is reachable from outside.
          runbook_url: /runbooks/FrrAllRoutersSilent.md
          dashboard_url: /d/rackwatch-self
          dashboard_panel: "79007" # Targets
          verdict: *rackwatch-verdict
          last_seen: *rackwatch-last_seen
          last_seen_local: *rackwatch-last_seen_local
          fault_period: *rackwatch-fault_period
          end_reason: *rackwatch-end_reason

      # Fires when: One FRR router does not answer rackwatch, while other routers do.
      # Delay: 5m. Key: FrrRouterSilent.for
      - alert: FrrRouterSilent
        expr: rackwatch:rackwatch_alert:merged{alertname="FrrRouterSilent"}
        for: 5m # time for the instance to restart and for its daemons to load their routes
        keep_firing_for: 3m
        labels: { severity: warning, component: frr, maintenance: expected }
        annotations:
          summary: Router {{ $labels.target }} does not respond
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='FrrRouterSilent', cluster=%q, target=%q})" $labels.cluster $labels.target | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            {{ $labels.target }} has not responded to rackwatch for five minutes. The other routers carry its traffic. Run lxc (or
            incus) list {{ $labels.target }}, and systemctl status frr in it.
          runbook_url: /runbooks/FrrRouterSilent.md
          dashboard_url: /d/rackwatch-self
          dashboard_panel: "79007" # Targets
          verdict: *rackwatch-verdict
          last_seen: *rackwatch-last_seen
          last_seen_local: *rackwatch-last_seen_local
          fault_period: >-
            {{ with printf "rackwatch_scrapes:rackwatch_period{alert=%q, cluster=%q, target=%q}" $labels.alertname $labels.cluster $labels.target | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}
          end_reason: '{{ with printf "rackwatch:rackwatch_alert:ended{alert=%q, cluster=%q, target=%q}" $labels.alertname $labels.cluster $labels.target | query }}{{ sortByLabel "end_reason" . | first | label "end_reason" }}{{ end }}'

      # Fires when: The BMC of a server does not answer, or rejects the login.
      # Delay: 15m. Key: BmcSilent.for
      # A BMC has standby power, so a reboot of its server does not explain this alert. Aggregated over the
      # protocols with which rackwatch reads the BMC.
      - alert: BmcSilent
        expr: >-
          max without (protocol) (rackwatch_scrapes:foreign_bmc_up) == 0
          or on (cluster, member) rackwatch:rackwatch_alert:merged{alertname="BmcSilent"}
        for: 15m # BMCs sometimes hang and recover, and take minutes to restart
        keep_firing_for: 3m
        labels: { severity: warning, component: hardware }
        annotations:
          summary: The BMC of {{ $labels.member }} does not respond
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='BmcSilent', cluster=%q, member=%q})" $labels.cluster $labels.member | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            The state of power supplies, fans and temperatures of {{ $labels.member }} is unknown, and the server cannot be
            switched off remotely. Run ipmitool -I lanplus -H ADDRESS -U monitor mc info, or ipmitool mc reset cold on the
            server itself.
          runbook_url: /runbooks/BmcSilent.md
          dashboard_url: /d/rackwatch-hardware
          dashboard_panel: "89174" # BMCs unreachable
          verdict: *rackwatch-verdict
          last_seen: *rackwatch-last_seen
          last_seen_local: *rackwatch-last_seen_local
          fault_period: >-
            {{ with printf "rackwatch_scrapes:rackwatch_period{alert='BmcSilent', cluster=%q, member=%q}" $labels.cluster $labels.member | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}
          end_reason: "{{ with printf \"rackwatch:rackwatch_alert:ended{alert='BmcSilent', cluster=%q, member=%q}\" $labels.cluster $labels.member | query }}{{ sortByLabel \"end_reason\" . | first | label \"end_reason\" }}{{ end }}"

      # Fires when: A collector fails, although its target is reachable.
      # Delay: 10m. Key: RackwatchCollectorFailing.for
      - alert: RackwatchCollectorFailing
        expr: rackwatch:rackwatch_alert:merged{alertname="RackwatchCollectorFailing"}
        for: 10m # LXD and Ceph are "busy" for minutes while a member leaves or returns
        keep_firing_for: 3m
        labels: { severity: warning, component: rackwatch, maintenance: expected }
        annotations:
          summary: Collector {{ $labels.source }}/{{ $labels.collector }} fails{{ if ne $labels.target "cluster" }} on {{ $labels.target }}{{ end }}
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='RackwatchCollectorFailing', cluster=%q, source=%q, target=%q, collector=%q})" $labels.cluster $labels.source $labels.target $labels.collector | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            The target responds, but this collector has failed for ten minutes. Its metrics are missing, and alerts that use them
            cannot fire. The page Monitoring of rackwatch and rackwatch_collector_errors_total show the reason.
          runbook_url: /runbooks/RackwatchCollectorFailing.md
          dashboard_url: /d/rackwatch-self
          dashboard_panel: "96015" # Failing collectors
          verdict: *rackwatch-verdict
          last_seen: *rackwatch-last_seen
          last_seen_local: *rackwatch-last_seen_local
          fault_period: >-
            {{ with printf "rackwatch_scrapes:rackwatch_period{alert=%q, cluster=%q, source=%q, target=%q, collector=%q}" $labels.alertname $labels.cluster $labels.source $labels.target $labels.collector | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}
          end_reason: '{{ with printf "rackwatch:rackwatch_alert:ended{alert=%q, cluster=%q, source=%q, target=%q, collector=%q}" $labels.alertname $labels.cluster $labels.source $labels.target $labels.collector | query }}{{ sortByLabel "end_reason" . | first | label "end_reason" }}{{ end }}'

      # Fires when: A collector returned several series with the same labels.
      # Delay: 15m. Key: RackwatchSeriesRepeated.for
      - alert: RackwatchSeriesRepeated
        expr: rackwatch_scrapes:collector_repeated_series > 0
        for: 15m # two things may temporarily have the same name during a replacement
        keep_firing_for: 5m
        labels: { severity: info, component: rackwatch }
        annotations:
          summary: Collector {{ $labels.source }}/{{ $labels.collector }} has duplicate series{{ if ne $labels.target "cluster" }} for {{ $labels.target }}{{ end }}
          description: >-
            {{ $value }} series of this collector have the same labels as others and are not exposed, so faults in them are
            not detected. This is a bug of rackwatch, or the target has two things with the same name.
          runbook_url: /runbooks/RackwatchSeriesRepeated.md
          dashboard_url: /d/rackwatch-self
          dashboard_panel: "72549" # Duplicate series
          verdict: *rackwatch-verdict
          last_seen: *rackwatch-last_seen
          last_seen_local: *rackwatch-last_seen_local

      # Fires when: rackwatch dropped samples from the metrics of LXD or Incus, or removed labels from them.
      # Delay: 10m. Key: RackwatchSamplesRefused.for
      - alert: RackwatchSamplesRefused
        expr: rackwatch_scrapes:samples_refused > 0
        for: 10m # a daemon may return incomplete metrics during an upgrade
        keep_firing_for: 5m
        labels: { severity: warning, component: rackwatch }
        annotations:
          summary: "{{ $labels.member }} returns metrics that rackwatch drops or changes"
          description: >-
            {{ $value }} lines of the metrics of {{ $labels.member }} were dropped or lost a label. An instance has too many
            devices, the server is newer than rackwatch and has new labels, or the name of a disk or network card inside an
            instance contains a forged series. rackwatch doctor shows which.
          runbook_url: /runbooks/RackwatchSamplesRefused.md
          dashboard_url: /d/rackwatch-self
          dashboard_panel: "15686" # Dropped series and samples
          verdict: *rackwatch-verdict
          last_seen: *rackwatch-last_seen
          last_seen_local: *rackwatch-last_seen_local

      # Fires when: A target has more series than the `max_series` setting of its source allows.
      # Delay: 15m. Key: RackwatchSeriesLeftOut.for
      - alert: RackwatchSeriesLeftOut
        expr: rackwatch_scrapes:series_left_out > 0
        for: 15m # containers start and stop
        keep_firing_for: 5m
        labels: { severity: warning, component: rackwatch }
        annotations:
          summary: "{{ $labels.source }}/{{ $labels.target }} has more series than max_series allows"
          description: >-
            {{ $value }} series are not exposed, and alerts that use them cannot fire. Drop families that you do not need
            (drop_families), or increase max_series.
          runbook_url: /runbooks/RackwatchSeriesLeftOut.md
          dashboard_url: /d/rackwatch-self
          dashboard_panel: "15686" # Dropped series and samples
          verdict: *rackwatch-verdict
          last_seen: *rackwatch-last_seen
          last_seen_local: *rackwatch-last_seen_local

      # Fires when: rackwatch could not compute an insight, which is a set of metrics derived from several sources.
      # Delay: 10m. Key: RackwatchInsightFailing.for
      - alert: RackwatchInsightFailing
        expr: rackwatch_scrapes:insight_success == 0
        for: 10m # insights are computed at each scrape; a single failure may be caused by incomplete data
        keep_firing_for: 5m
        labels: { severity: warning, component: rackwatch }
        annotations:
          summary: Insight {{ $labels.insight }} fails
          description: >-
            rackwatch has not been able to compute {{ $labels.insight }} for ten minutes. Its metrics are missing, and alerts
            that use them cannot fire. This is a bug of rackwatch; its log contains the stack trace.
          runbook_url: /runbooks/RackwatchInsightFailing.md
          dashboard_url: /d/rackwatch-self
          dashboard_panel: "62497" # Errors of the process
          verdict: *rackwatch-verdict
          last_seen: *rackwatch-last_seen
          last_seen_local: *rackwatch-last_seen_local

      # Fires when: A daemon, BGP peer, address family, virtual address, chassis, tunnel, target or similar object is
      #   missing, although it existed before or is listed in the configuration.
      # Delay: 15m. Key: ExpectedMissing.for
      - alert: ExpectedMissing
        expr: rackwatch:rackwatch_alert:merged{alertname="ExpectedMissing"}
        for: 15m # longer than any restart
        keep_firing_for: 3m
        labels: { severity: warning, component: rackwatch, absent: "{{ $labels.member }}", scope: member }
        annotations:
          summary: '{{ range printf "topk(1, group by (member, drive, serial, bay, daemons) (rackwatch_expected_missing_drive_info{cluster=%q, target=%q, name=%q}))" $labels.cluster $labels.target $labels.name | query }}Drive {{ or .Labels.serial $labels.name }}{{ with .Labels.bay }} in {{ if not (match "(?i)bay|slot" .) }}bay {{ end }}{{ . }}{{ end }}{{ with .Labels.member }} of {{ . }}{{ end }}{{ with .Labels.daemons }} ({{ . }}){{ end }}{{ else }}{{ $labels.source }}{{ with $labels.target }}{{ if ne . "cluster" }} {{ . }}{{ end }}{{ end }}: the {{ $labels.kind }} {{ $labels.name }}{{ end }} is missing'
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='ExpectedMissing', cluster=%q, source=%q, target=%q, kind=%q, name=%q})" $labels.cluster $labels.source $labels.target $labels.kind $labels.name | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            The {{ $labels.kind }} {{ $labels.name }} existed before, or is expected by the configuration, but
            {{ if and $labels.target (ne $labels.target "cluster") }}{{ $labels.target }} ({{ $labels.source }}){{ else }}{{ $labels.source }}{{ end }} has not reported it
            for 15 minutes. Check {{ if eq $labels.target "" "cluster" }}{{ $labels.name }}{{ else }}{{ $labels.target }}{{ end }}.
            If it was removed on purpose, run: sudo rackwatch accept --source={{ $labels.source }}
            {{ if $labels.target }}--target='{{ reReplaceAll "'" "'\\''" $labels.target }}' {{ end }}--kind={{ $labels.kind }} --name='{{ reReplaceAll "'" "'\\''" $labels.name }}'
          runbook_url: /runbooks/ExpectedMissing.md
          dashboard_url: /d/rackwatch-self
          dashboard_panel: "29150" # Expected but missing
          verdict: *rackwatch-verdict
          last_seen: *rackwatch-last_seen
          last_seen_local: *rackwatch-last_seen_local
          fault_period: >-
            {{ with printf "rackwatch_scrapes:rackwatch_period{alert=%q, cluster=%q, source=%q, target=%q, kind=%q, name=%q}" $labels.alertname $labels.cluster $labels.source $labels.target $labels.kind $labels.name | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}
          end_reason: '{{ with printf "rackwatch:rackwatch_alert:ended{alert=%q, cluster=%q, source=%q, target=%q, kind=%q, name=%q}" $labels.alertname $labels.cluster $labels.source $labels.target $labels.kind $labels.name | query }}{{ sortByLabel "end_reason" . | first | label "end_reason" }}{{ end }}'

      # Fires when: Clients have lost something, so the overview shows a red card.
      # Delay: 25s in rackwatch. Key: Outage.for
      # Immediate, because rackwatch has already waited for that delay. The labels `service` and `instance` differ for each
      # outage, so that Alertmanager's stock inhibition rules don't let one outage mute another. Your own values take precedence.
      - alert: Outage
        expr: outage:rackwatch_outage_info:announced
        keep_firing_for: 1m # shorter than usual, because the recording rules keep the outage while rackwatch is down
        labels: { severity: "{{ $labels.severity }}", component: rackwatch, service: "{{ or $labels.service $externalLabels.service $labels.instance }}", instance: "{{ with $externalLabels.instance }}{{ . }}{{ else }}{{ with $labels.instance }}{{ with or $labels.cluster $externalLabels.cluster }}{{ . }}/{{ end }}{{ . }}{{ end }}{{ end }}" }
        annotations:
          summary: '{{ range printf "topk(1, instance:rackwatch_outage_info:speaker{cluster=%q, outage=%q})" $labels.cluster $labels.outage | query }}{{ .Labels.title }}{{ end }}'
          description: '{{ range printf "topk(1, instance:rackwatch_outage_info:speaker{cluster=%q, outage=%q})" $labels.cluster $labels.outage | query }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ .Labels.action }}.{{ with .Labels.affected }} Affected: {{ . }}.{{ end }}{{ end }}'
          runbook_url: /runbooks/{{ range printf "topk(1, instance:rackwatch_outage_info:speaker{cluster=%q, outage=%q})" $labels.cluster $labels.outage | query }}{{ .Labels.check }}{{ else }}Outage{{ end }}.md
          dashboard_url: /d/rackwatch-cluster
          dashboard_panel: "59633" # Faults
          last_seen: *rackwatch-last_seen
          last_seen_local: *rackwatch-last_seen_local
          fault_period: '{{ range printf "topk(1, instance:rackwatch_outage_info:speaker{cluster=%q, outage=%q})" $labels.cluster $labels.outage | query }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ range printf "time() + rackwatch:rackwatch_utc_offset_seconds:last{cluster=%q}" $labels.cluster | query }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}'
          end_reason: '{{ range printf "topk(1, instance:rackwatch_outage_info:speaker{cluster=%q, outage=%q})" $labels.cluster $labels.outage | query }}{{ .Labels.end_reason }}{{ end }}'

      # Fires when: For every rackwatch process, fewer than 25 % of the scrapes in the last three minutes have succeeded.
      # Delay: 1m. Key: RackwatchDown.for
      # Threshold: 0.25. Key: RackwatchDown
      # Aggregated over replicas, because one that responds is sufficient. The threshold is 25 %: an occasional
      # successful scrape is not enough to monitor the cluster, and a restart fails only two to four scrapes.
      - alert: RackwatchDown
        expr: max by (cluster) (instance:rackwatch_scrapes:success_ratio3m) < 0.25
        for: 1m # with the three minutes of the average, this is over twice the duration of a restart
        keep_firing_for: 5m
        labels: { severity: critical, component: rackwatch }
        annotations:
          summary: No scrape of rackwatch succeeds
          description: >-
            For every rackwatch process, less than 25 % of the scrapes in the last three minutes have
            succeeded (at most {{ $value | humanizePercentage }}). Its other alerts may neither fire nor end. Check that
            rackwatch runs, and look at the Targets page of Prometheus.
          runbook_url: /runbooks/RackwatchDown.md
          dashboard_url: /d/rackwatch-self
          dashboard_panel: "10963" # Successful scrapes
          verdict: *rackwatch-verdict
          last_seen: *rackwatch-last_seen
          last_seen_local: *rackwatch-last_seen_local

      # Fires when: Only 25 % to 90 % of the scrapes of a rackwatch process have succeeded within the last 15 minutes.
      # Delay: 10m. Key: RackwatchScrapesFailing.for
      # Threshold: 0.9. Key: RackwatchScrapesFailing
      # Threshold: 0.25. Key: RackwatchScrapesFailing.down
      # Per replica, because each is scraped separately. A restart causes a single lost scrape; continuous losses
      # delay all alerts. An outage lowers the average for 15 minutes after its end. RackwatchDown has reported it,
      # and resets `for` until less than ten of these minutes remain.
      - alert: RackwatchScrapesFailing
        expr: >-
          (instance:rackwatch_scrapes:success_ratio15m < 0.9) >= 0.25
          unless on (cluster) max_over_time(ALERTS{alertname="RackwatchDown", alertstate="firing"}[3m])
        for: 10m # longer than an upgrade with its restarts
        keep_firing_for: 15m # the average of 15 minutes varies around the threshold
        labels: { severity: warning, component: rackwatch }
        annotations:
          summary: Only {{ $value | humanizePercentage }} of the scrapes of rackwatch at {{ $labels.instance }} succeed
          description: >-
            {{ $value | humanizePercentage }} of the scrapes of rackwatch at {{ $labels.instance }} in the last 15 minutes
            have succeeded. Alerts are late, and those with a long `for` may not fire. The page of targets in Prometheus
            shows the reason, and scrape_duration_seconds shows whether scrapes are slow.
          runbook_url: /runbooks/RackwatchScrapesFailing.md
          dashboard_url: /d/rackwatch-self
          dashboard_panel: "10963" # Successful scrapes
          verdict: *rackwatch-verdict
          last_seen: *rackwatch-last_seen
          last_seen_local: *rackwatch-last_seen_local

      # Fires when: For one of several rackwatch processes, fewer than 25 % of the scrapes in the last three minutes have
      #   succeeded.
      # Delay: 10m. Key: RackwatchReplicaDown.for
      # Threshold: 0.25. Key: RackwatchReplicaDown
      # Per replica, because RackwatchDown covers the loss of all replicas.
      - alert: RackwatchReplicaDown
        expr: instance:rackwatch_scrapes:success_ratio3m < 0.25
        for: 10m # the host of the replica may be rebooting
        keep_firing_for: 5m
        labels: { severity: info, component: rackwatch, maintenance: expected }
        annotations:
          summary: rackwatch at {{ $labels.instance }} is not scraped
          description: >-
            One of the rackwatch processes has not responded for ten minutes. Alerts still work as long as another one responds.
            Check that rackwatch runs there.
          runbook_url: /runbooks/RackwatchReplicaDown.md
          dashboard_url: /d/rackwatch-self
          dashboard_panel: "10963" # Successful scrapes
          verdict: *rackwatch-verdict
          last_seen: *rackwatch-last_seen
          last_seen_local: *rackwatch-last_seen_local

      # Fires when: Prometheus has the rules of release 0.7 or later, and a source is only read by an older rackwatch.
      # Delay: 5m. Key: RackwatchTooOld.for
      # One new replica for each source is sufficient.
      - alert: RackwatchTooOld
        expr: rackwatch_scrapes:without_alerts
        for: 5m # an upgrade may replace the rules first
        keep_firing_for: 5m
        labels: { severity: critical, component: rackwatch }
        annotations:
          summary: rackwatch is older than its alert rules
          description: >-
            These rules need rackwatch 0.7 or later, so most faults raise no alert now. Upgrade rackwatch. After a
            rollback, restore the rules and alertmanager.yml of the older release.
          runbook_url: /runbooks/RackwatchTooOld.md
          dashboard_url: /d/rackwatch-self
          dashboard_panel: "10963" # Successful scrapes
          verdict: *rackwatch-verdict
          last_seen: *rackwatch-last_seen
          last_seen_local: *rackwatch-last_seen_local

      # Fires when: rackwatch rejected its changed configuration file and continues with the old configuration.
      # Delay: 5m. Key: RackwatchConfigReloadFailed.for
      # Per replica, because each has its own configuration file.
      - alert: RackwatchConfigReloadFailed
        expr: instance:rackwatch_config_last_reload_successful:newest == 0
        for: 5m # time to correct a mistake and reload again
        keep_firing_for: 5m
        labels: { severity: warning, component: rackwatch }
        annotations:
          summary: rackwatch has rejected its configuration
          description: >-
            rackwatch at {{ $labels.instance }} has rejected its file at the last reload and still uses the old configuration.
            It would not start after a restart. rackwatch check --config FILE shows line and column of the mistake.
          runbook_url: /runbooks/RackwatchConfigReloadFailed.md
          dashboard_url: /d/rackwatch-self
          dashboard_panel: "62497" # Errors of the process
          verdict: *rackwatch-verdict
          last_seen: *rackwatch-last_seen
          last_seen_local: *rackwatch-last_seen_local

      # Fires when: An unexpected error occurred in rackwatch within the last hour.
      # Delay: none. Key: RackwatchFaultCaught.for
      # Per replica, because each process has its own log.
      - alert: RackwatchFaultCaught
        expr: sum without (replica) (increase(rackwatch_uncaught_errors_total[1h])) > 0
        labels: { severity: info, component: rackwatch }
        annotations:
          summary: rackwatch has a bug, and continues
          description: >-
            An unexpected error occurred in rackwatch at {{ $labels.instance }}. The process continues, but data of a target
            may be missing. Its log contains the stack trace.
          runbook_url: /runbooks/RackwatchFaultCaught.md
          dashboard_url: /d/rackwatch-self
          dashboard_panel: "62497" # Errors of the process
          verdict: *rackwatch-verdict
          last_seen: *rackwatch-last_seen
          last_seen_local: *rackwatch-last_seen_local

      # Fires when: rackwatch could not write its log, and has dropped lines within the last 15 minutes.
      # Delay: none. Key: RackwatchLogLost.for
      # Per replica, because each process has its own log.
      - alert: RackwatchLogLost
        expr: sum without (replica) (increase(rackwatch_log_lines_dropped_total[15m])) > 0
        labels: { severity: warning, component: rackwatch }
        annotations:
          summary: The log of rackwatch cannot be written
          description: >-
            rackwatch at {{ $labels.instance }} continues without its log. The disk of the host is full, or the process that
            reads its standard error has stopped.
          runbook_url: /runbooks/RackwatchLogLost.md
          dashboard_url: /d/rackwatch-self
          dashboard_panel: "62497" # Errors of the process
          verdict: *rackwatch-verdict
          last_seen: *rackwatch-last_seen
          last_seen_local: *rackwatch-last_seen_local

      # Fires when: Reads have timed out while rackwatch had more work than CPU time.
      # Delay: 5m. Key: RackwatchOverloaded.for
      - alert: RackwatchOverloaded
        expr: rackwatch:rackwatch_alert:merged{alertname="RackwatchOverloaded"}
        for: 5m # a host is busy while it boots, or takes the instances of another
        keep_firing_for: 3m
        labels: { severity: warning, component: rackwatch }
        annotations:
          summary: rackwatch is short of CPU time
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='RackwatchOverloaded', cluster=%q, thing=%q})" $labels.cluster $labels.thing | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            For five minutes, reads have timed out because rackwatch could not process their answers.
            Raise the CPU limit of its instance or service, or move it to a host with less load.
          runbook_url: /runbooks/RackwatchOverloaded.md
          dashboard_url: /d/rackwatch-cluster
          dashboard_panel: "59633" # Faults
          verdict: *rackwatch-verdict
          last_seen: *rackwatch-last_seen
          last_seen_local: *rackwatch-last_seen_local
          fault_period: *rackwatch-fault_period-2
          end_reason: *rackwatch-end_reason-2

      # Fires when: A receiver has `weekly_report`, and the report is due, but Alertmanager has not accepted it.
      # Delay: 60m. Key: RackwatchReportNotSent.for
      - alert: RackwatchReportNotSent
        expr: rackwatch:rackwatch_alert:merged{alertname="RackwatchReportNotSent"}
        for: 60m # rackwatch tries again every minute, and a late report does no harm
        keep_firing_for: 3m
        labels: { severity: info, component: rackwatch }
        annotations:
          summary: rackwatch cannot send the weekly report
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='RackwatchReportNotSent', cluster=%q, thing=%q})" $labels.cluster $labels.thing | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            Alertmanager does not answer rackwatch, or has no suitable route for the weekly report. rackwatch doctor shows the
            reason. The report is sent after the repair.
          runbook_url: /runbooks/RackwatchReportNotSent.md
          dashboard_url: /d/rackwatch-cluster
          dashboard_panel: "59633" # Faults
          verdict: *rackwatch-verdict
          last_seen: *rackwatch-last_seen
          last_seen_local: *rackwatch-last_seen_local
          fault_period: *rackwatch-fault_period-2
          end_reason: *rackwatch-end_reason-2

      # Fires when: A stored file had invalid content or was from a newer release, so rackwatch has set it aside and gone
      #   on without it.
      # Delay: none. Key: RackwatchStateLost.for
      - alert: RackwatchStateLost
        expr: rackwatch:rackwatch_alert:per_replica{alertname="RackwatchStateLost"}
        keep_firing_for: 3m
        labels: { severity: warning, component: rackwatch }
        annotations:
          summary: rackwatch has lost a part of its state
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='RackwatchStateLost', cluster=%q})" $labels.cluster | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            rackwatch at {{ $labels.instance }} has started without stored files whose content was invalid. It may no longer
            report earlier crashes and missing parts. Restore a backup, or delete the files that its web UI lists.
          runbook_url: /runbooks/RackwatchStateLost.md
          dashboard_url: /d/rackwatch-cluster
          dashboard_panel: "59633" # Faults
          verdict: *rackwatch-verdict
          last_seen: *rackwatch-last_seen
          last_seen_local: *rackwatch-last_seen_local
          fault_period: *rackwatch-fault_period
          end_reason: *rackwatch-end_reason

      # Fires when: rackwatch cannot read or write a file in its state folder.
      # Delay: 10m. Key: RackwatchStateNotSaved.for
      - alert: RackwatchStateNotSaved
        expr: rackwatch:rackwatch_alert:per_replica{alertname="RackwatchStateNotSaved"}
        for: 10m # rackwatch tries again at each change
        keep_firing_for: 3m
        labels: { severity: warning, component: rackwatch }
        annotations:
          summary: rackwatch cannot read or write its state
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='RackwatchStateNotSaved', cluster=%q})" $labels.cluster | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            rackwatch at {{ $labels.instance }} cannot use its state folder. It may miss crashes and missing parts, and report
            accepted faults again. Its web UI and its log show the file and the reason.
          runbook_url: /runbooks/RackwatchStateNotSaved.md
          dashboard_url: /d/rackwatch-self
          dashboard_panel: "62497" # Errors of the process
          verdict: *rackwatch-verdict
          last_seen: *rackwatch-last_seen
          last_seen_local: *rackwatch-last_seen_local
          fault_period: *rackwatch-fault_period
          end_reason: *rackwatch-end_reason

      # Fires when: This alert always fires, to prove that alerts are delivered.
      # Delay: none. Key: Watchdog.for
      # Immediate and permanent. A dead man's switch outside of the cluster raises an alarm if it no longer receives
      # this alert. It ends while both mail and the pager fail; `rackwatch configure` names your receivers instead.
      - alert: Watchdog
        expr: >-
          vector(1)
          unless on () (receiver:alertmanager_notifications:dead{integration="email"} and on () receiver:alertmanager_notifications:dead{integration!="email"})
        labels: { severity: none, component: rackwatch }
        annotations:
          summary: Alerting works
          description: >-
            This alert always fires. If the dead man's switch does not receive it any more, Prometheus, Alertmanager or the
            connection to that service has failed, or no receiver of critical alerts works.
          runbook_url: /runbooks/Watchdog.md
          dashboard_url: /d/rackwatch-self

      # Fires when: Prometheus failed to evaluate rules.
      # Delay: 5m. Key: PrometheusRulesFailing.for
      # Aggregated over the Prometheus servers, which have the same rule files.
      - alert: PrometheusRulesFailing
        expr: sum by (cluster, rule_group) (increase(prometheus_rule_evaluation_failures_total[5m])) > 0
        for: 5m # a restart may cause a single failure
        labels: { severity: warning, component: rackwatch }
        annotations:
          summary: Prometheus cannot evaluate its rules
          description: >-
            Rules of {{ $labels.rule_group }} fail, so their alerts cannot fire. The log of Prometheus and its page of rules
            show the error.
          runbook_url: /runbooks/PrometheusRulesFailing.md
          dashboard_url: /d/rackwatch-self
          dashboard_panel: "85944" # Dropped alerts and failed rules
          verdict: *rackwatch-verdict
          last_seen: *rackwatch-last_seen
          last_seen_local: *rackwatch-last_seen_local

      # Fires when: Within 15 minutes, more than 50 % of Alertmanager's notifications to a receiver have failed and the
      #   number of failures exceeds 1.5, or the receiver has kept failing since.
      # Delay: 1m. Key: AlertmanagerNotificationsFailing.for
      # Threshold: 0.5. Key: AlertmanagerNotificationsFailing
      # Threshold: 1.5. Key: AlertmanagerNotificationsFailing.count
      # Alertmanager repeats a failed notification with the next one of its group, so only repeated failures in more
      # than half of all attempts count. Aggregated over the reasons, and over the Alertmanagers, which use the same
      # receivers. There is one alert per receiver if Alertmanager runs with
      # --enable-feature=receiver-name-in-metrics, and otherwise one per integration.
      - alert: AlertmanagerNotificationsFailing
        expr: >-
          sum by (cluster, integration, receiver_name) (instance:alertmanager_notifications_failed:increase15m) > 1.5
          and sum by (cluster, integration, receiver_name) (instance:alertmanager_notifications_failed:increase15m)
          / sum by (cluster, integration, receiver_name) (increase(alertmanager_notifications_total[15m])) > 0.5
          or receiver:alertmanager_notifications:stuck
        for: 1m # the range of the query already delays the alert
        keep_firing_for: 15m # there may be no notifications to send for a while
        labels: { severity: critical, component: rackwatch }
        annotations:
          summary: Notifications by {{ or $labels.receiver_name $labels.integration }} fail
          description: >-
            Alertmanager's notifications through {{ or $labels.receiver_name $labels.integration }} keep failing, so you may
            have missed alerts. Read the log of Alertmanager, then test the receiver with rackwatch rehearse InstanceDown.
          runbook_url: /runbooks/AlertmanagerNotificationsFailing.md
          dashboard_url: /d/rackwatch-self
          dashboard_panel: "91344" # Failed notifications
          verdict: *rackwatch-verdict
          last_seen: *rackwatch-last_seen
          last_seen_local: *rackwatch-last_seen_local

      # Fires when: Prometheus could not send alerts to any Alertmanager and dropped them.
      # Delay: 5m. Key: PrometheusAlertsDropped.for
      # Per replica, because each Prometheus has its own connections to the Alertmanagers. Aggregated over the known
      # Alertmanagers.
      - alert: PrometheusAlertsDropped
        expr: sum without (alertmanager) (increase(prometheus_notifications_dropped_total[5m])) > 0
        for: 5m # a restart of Alertmanager loses nothing, because firing alerts are sent again every minute
        keep_firing_for: 10m # there may be no notifications to send for a while
        labels: { severity: warning, component: rackwatch }
        annotations:
          summary: Prometheus at {{ $labels.instance }} cannot send its alerts to any Alertmanager
          description: >-
            Prometheus at {{ $labels.instance }} has dropped its alerts for five minutes, because no Alertmanager accepted them.
            You received this message because an Alertmanager accepts alerts again, or from another Prometheus. Check that
            Alertmanager runs, and check the section alerting in prometheus.yml.
          runbook_url: /runbooks/PrometheusAlertsDropped.md
          dashboard_url: /d/rackwatch-self
          dashboard_panel: "85944" # Dropped alerts and failed rules
          verdict: *rackwatch-verdict
          last_seen: *rackwatch-last_seen
          last_seen_local: *rackwatch-last_seen_local

      # Fires when: Prometheus or Alertmanager rejected its configuration at the last reload.
      # Delay: 5m. Key: AlertingReloadFailed.for
      # Per replica, because each has its own configuration file.
      - alert: AlertingReloadFailed
        expr: instance:alerting_config_last_reload_successful:newest == 0
        for: 5m # time to correct a mistake and reload again
        keep_firing_for: 5m
        labels: { severity: warning, component: rackwatch }
        annotations:
          summary: "{{ $labels.job }} at {{ $labels.instance }} has rejected its configuration"
          description: >-
            {{ $labels.job }} at {{ $labels.instance }} has rejected its file at the last reload and still uses the old
            configuration. It would not start after a restart, and then no alerts would be sent. promtool check config and
            amtool check-config show the line of the mistake.
          runbook_url: /runbooks/AlertingReloadFailed.md
          dashboard_url: /d/rackwatch-self
          dashboard_panel: "11738" # Configuration and mesh
          verdict: *rackwatch-verdict
          last_seen: *rackwatch-last_seen
          last_seen_local: *rackwatch-last_seen_local

      # Fires when: Prometheus does not scrape rackwatch, Alertmanager does not answer, or the alerts of rackwatch do not
      #   reach Alertmanager.
      # Delay: 10m. Key: AlertingInterrupted.for
      # Arrives after the repair, or through a second Alertmanager. If the scrapes stop, rackwatch posts it itself.
      - alert: AlertingInterrupted
        expr: rackwatch:rackwatch_alert:merged{alertname="AlertingInterrupted"}
        for: 10m # longer than an upgrade of Prometheus or Alertmanager
        keep_firing_for: 3m
        labels: { severity: warning, component: rackwatch }
        annotations:
          summary: Alerts may be lost at {{ reReplaceAll "(^| )default/" "$1" $labels.name }}
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='AlertingInterrupted', cluster=%q, thing=%q})" $labels.cluster $labels.thing | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            For ten minutes, rackwatch has not seen its alerts pass through {{ reReplaceAll "(^| )default/" "$1" $labels.name }}, so you may have missed some.
            rackwatch doctor shows the reason.
          runbook_url: /runbooks/AlertingInterrupted.md
          dashboard_url: /d/rackwatch-cluster
          dashboard_panel: "59633" # Faults
          verdict: *rackwatch-verdict
          last_seen: *rackwatch-last_seen
          last_seen_local: *rackwatch-last_seen_local
          fault_period: *rackwatch-fault_period-2
          end_reason: *rackwatch-end_reason-2

      # Fires when: Prometheus or Alertmanager runs different files than `rackwatch configure` would write with this
      #   configuration and release.
      # Delay: 1h. Key: ConfigurationNotApplied.for
      - alert: ConfigurationNotApplied
        expr: rackwatch:rackwatch_alert:merged{alertname="ConfigurationNotApplied"}
        for: 1h # time to finish a change or an upgrade
        keep_firing_for: 3m
        labels: { severity: warning, component: rackwatch }
        annotations:
          summary: Prometheus or Alertmanager runs another configuration than rackwatch
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='ConfigurationNotApplied', cluster=%q, thing=%q})" $labels.cluster $labels.thing | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            For an hour, a change of the configuration or an upgrade has not been applied. Alerts can be missing, or go to an
            old receiver. Run rackwatch configure.
          runbook_url: /runbooks/ConfigurationNotApplied.md
          dashboard_url: /d/rackwatch-cluster
          dashboard_panel: "59633" # Faults
          verdict: *rackwatch-verdict
          last_seen: *rackwatch-last_seen
          last_seen_local: *rackwatch-last_seen_local
          fault_period: *rackwatch-fault_period-2
          end_reason: *rackwatch-end_reason-2

      # Fires when: The Alertmanagers of a cluster are not connected to each other.
      # Delay: 15m. Key: AlertmanagerMeshBroken.for
      # Aggregated over the scraped Alertmanagers, each of which should know all others.
      - alert: AlertmanagerMeshBroken
        expr: min by (cluster) (instance:alertmanager_cluster_members:newest) < count by (cluster) (instance:alertmanager_cluster_members:newest)
        for: 15m # longer than a restart and the subsequent DNS lookup of the peers
        keep_firing_for: 5m
        labels: { severity: info, component: rackwatch }
        annotations:
          summary: Alertmanagers are not connected to each other
          description: >-
            An Alertmanager only knows {{ $value }} members of its mesh, including itself, but more are scraped. All
            notifications are sent twice, and silences only apply to one Alertmanager. Compare --cluster.peer of both, and
            test port 9094 with TCP and UDP.
          runbook_url: /runbooks/AlertmanagerMeshBroken.md
          dashboard_url: /d/rackwatch-self
          dashboard_panel: "11738" # Configuration and mesh
          verdict: *rackwatch-verdict
          last_seen: *rackwatch-last_seen
          last_seen_local: *rackwatch-last_seen_local

      # Fires when: The rackwatch target in Prometheus has a label that its alerts use themselves, such as `role`, `name`
      #   or `project`, or its replicas differ in a label other than `instance`, `replica` and `job`, such as `pod`.
      # Delay: 10m. Key: RackwatchLabelConflict.for
      - alert: RackwatchLabelConflict
        expr: rackwatch_scrapes:label_conflict
        for: 10m # the series of a changed target remain for five minutes
        keep_firing_for: 5m
        labels: { severity: warning, component: rackwatch }
        annotations:
          summary: >-
            {{ if gt $value 1.0 }}The replicas of rackwatch have different labels in Prometheus{{ else -}}
            The target of rackwatch has a label that its alerts need:{{ $isNamed := false }}{{ range $name, $_ := $labels }}{{ if match "^(absent|adapter|address|afi|alert|away|backend|battery|bfd_name|cErrDisableIfStatusVlanIndex|chassis|check|ciscoEnvMonFanStatusDescr|ciscoEnvMonSupplyStatusDescr|ciscoEnvMonTemperatureStatusDescr|collector|controller|daemon|datapath|db|description|device|device_class|domain|drive|driver|explained|explained_by|fault|filesystem|fingerprint|flag|fstype|id|ifAlias|ifName|interface|kind|lag|local|local_as|maintenance|manager|member|module|mon|mountpoint|multihop|name|network|nexthop|nic|number|origin|osd|outage|part|peer|peer_as|pool|prefix|processor|project|proto|protocol|proxy|psu|redundancy|resource|role|router|rule_file|safi|sensor|server|source|sources|state|subinterface|switch|system|target|thing|urgency|vip|volume|vrf|vrid|warning|zpool)$" $name }} {{ $name }}{{ $isNamed = true }}{{ end }}{{ end }}{{ if not $isNamed }} zone{{ end }}{{ end }}
          description: >-
            {{ if gt $value 1.0 }}Each replica raises alerts of its own. Only instance, replica and job may differ.{{ else -}}
            Prometheus replaces the label of rackwatch by that of the target, so alerts name the wrong thing or are missing.{{ end }}
            Remove the label from this job with labeldrop in relabel_configs.
          runbook_url: /runbooks/RackwatchLabelConflict.md
          dashboard_url: /d/rackwatch-self
          dashboard_panel: "10963" # Successful scrapes
          verdict: *rackwatch-verdict
          last_seen: *rackwatch-last_seen
          last_seen_local: *rackwatch-last_seen_local
