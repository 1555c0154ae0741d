# Generated from src/checks, src/rules and the runbooks by `npm run rules`.
# The comment above each alert says when it fires. "Key" is the key under `limits:` in rackwatch.yaml. The thresholds that
# rackwatch applies are not part of the rules: if you change one later, its comment keeps the old value.
groups:
  # LXD and Incus: the cluster, its instances and storage, and the links of its hosts.
  - name: lxd-history
    interval: 4m
    rules:
      - record: name:instance_agent_up:seen1d
        expr: max_over_time(lxd_instance_agent_up[1d]) == 1 or max_over_time(incus_instance_agent_up[1d]) == 1
  - name: lxd
    rules:
      # What each process of rackwatch finds. While it is absent, starts or is too old, and no replica takes over, the series
      # of firing alerts stay. The others only outlast one failed scrape, because their `for` would run on without evidence.
      - record: lxd:rackwatch_alert:held
        expr: >-
          label_replace(rackwatch_alert{rule_file="lxd"} unless (rackwatch_alert{alert="EvacuatedMemberUnreachable"} and on (cluster, instance) instance:rackwatch_answers:cut_off), "alertname", "$1", "alert", "(.*)")
          or (lxd:rackwatch_alert:held and on (cluster, job, instance) idelta(up[5m]) == -1 or lxd:rackwatch_alert:held and on (cluster, alertname, description, device, fingerprint, kind, member, name, network, peer, pool, project, resource, thing, volume, warning) ALERTS{alertstate="firing"})
          and on (cluster, job, instance) up unless on (cluster, job, instance) rackwatch_replica_rank > 0 unless on (cluster, sources) rackwatch_replica_rank > 0
      # For the alerts of a second process, which reads neither LXD nor Incus.
      - record: member:rackwatch_alert:away
        expr: group by (cluster, away) (label_replace(ALERTS{alertname=~"MemberInMaintenance|MemberOffline|MemberHealedAway", alertstate="firing"}, "away", "$1", "member", "(.*)") or label_replace(ALERTS{alertname=~"MemberInMaintenance|MemberOffline|MemberHealedAway", alertstate="firing"}, "away", "*", "", ""))
      # The firing alerts that no replica reports any more, with the reason.
      - record: lxd:rackwatch_alert:ended
        expr: >-
          max without (instance, replica, job) (label_replace(rackwatch_alert_ended_info{rule_file="lxd"}, "alertname", "$1", "alert", "(.*)"))
          and on (cluster, alertname, description, device, fingerprint, kind, member, name, network, peer, pool, project, resource, thing, volume, warning) ALERTS{alertstate="firing"} unless on (cluster, alertname, description, device, fingerprint, kind, member, name, network, peer, pool, project, resource, thing, volume, warning) lxd:rackwatch_alert:held
      # 1 in the first evaluation with that reason. Prometheus only updates annotations while an expression is true, so
      # the alert gets its last series once more. If Prometheus stops instead, the closing message is neutral.
      - record: lxd:rackwatch_alert:closing
        expr: (lxd:rackwatch_alert:ended unless lxd:rackwatch_alert:closing) or 0 * lxd:rackwatch_alert:ended
      # The same for all replicas, with the label `explained` if another message covers the fault. A new label would
      # end an alert, so one that has fired stays as it is.
      - record: lxd:rackwatch_alert:merged
        expr: >-
          label_replace(max without (instance, replica, job, alert, rule_file, sources, explained_by, away) (lxd:rackwatch_alert:held) and on (cluster, alertname, description, device, fingerprint, kind, member, name, network, peer, pool, project, resource, thing, volume, warning) (
          lxd:rackwatch_alert:held{explained_by="maintenance"}
          or lxd:rackwatch_alert:held{explained_by="cause"} unless on (cluster, instance) instance:rackwatch_answers:cut_off
          or lxd:rackwatch_alert:held{explained_by!=""} and on (cluster, job, instance) (instance:rackwatch_replica_rank:speaker or rackwatch_outage_info and on (cluster, outage) ALERTS{alertname="Outage"})
          or lxd:rackwatch_alert:held and on (cluster, away) member:rackwatch_alert:away
          ) unless on (cluster, alertname, description, device, fingerprint, kind, member, name, network, peer, pool, project, resource, thing, volume, warning) ALERTS{alertstate="firing", explained=""}, "explained", "true", "", "")
          or ignoring (explained) max without (instance, replica, job, alert, rule_file, sources, explained_by, away) (lxd:rackwatch_alert:held)
          or last_over_time(lxd:rackwatch_alert:merged[2m30s]) and on (cluster, alertname, description, device, fingerprint, kind, member, name, network, peer, pool, project, resource, thing, volume, warning) lxd:rackwatch_alert:closing == 1 and on (cluster, alertname, description, device, fingerprint, kind, member, name, network, peer, pool, project, resource, thing, volume, warning, explained) ALERTS{alertstate="firing"}
      # The time zone of rackwatch, also while it is down. See "Times in messages" in alerts/README.md.
      - record: lxd:rackwatch_utc_offset_seconds:last
        expr: topk by (cluster) (1, max by (cluster, utc_offset) (rackwatch_utc_offset_seconds)) or on (cluster) lxd:rackwatch_utc_offset_seconds:last and on (cluster) up
      # The local time of the next scrape, for an alert that ends before rackwatch has dated the end of its fault. While
      # rackwatch is absent, the times stay as long as their alerts.
      - record: rackwatch_scrapes:lxd_period
        expr: >-
          max without (instance, replica, job) ((rackwatch_alert_last_seen_timestamp_seconds{rule_file="lxd"} + clamp_max(idelta(rackwatch_alert_last_seen_timestamp_seconds{rule_file="lxd"}[5m]), 120) or rackwatch_alert_last_seen_timestamp_seconds{rule_file="lxd"}) + on (cluster) group_left (utc_offset) lxd:rackwatch_utc_offset_seconds:last)
          or on (cluster, alert) rackwatch_scrapes:lxd_period and on (cluster, alert) (lxd:rackwatch_alert:held or lxd:rackwatch_alert:ended)
      # Each `rackwatch_scrapes:*` rule records the maximum of all rackwatch replicas. While scrapes fail, it keeps its last
      # values for five minutes (`:lost`). After that, it repeats them for one evaluation every few minutes (`:down`), so that
      # `keep_firing_for` keeps firing alerts active and `for` prevents new ones. See "Failed scrapes" in alerts/README.md.
      - record: lxd:rackwatch_scrapes:lost
        expr: group by (cluster) (last_over_time({__name__=~"rackwatch_build_info|rackwatch_target_up"}[5m])) unless on (cluster) {__name__=~"rackwatch_build_info|rackwatch_target_up"}
      - record: lxd:rackwatch_scrapes:down
        expr: max by (cluster) (up{exporter="rackwatch"} or up{job="rackwatch"} or up and on (cluster, job, instance) instance:rackwatch_scrapes:success_ratio3m) == 0 unless on (cluster) (last_over_time(rackwatch_build_info[6m]) or last_over_time(lxd:rackwatch_scrapes:down[2m30s]))
      - record: rackwatch_scrapes:member_maintenance
        expr: max without (instance, replica, job) (rackwatch_member_maintenance) or rackwatch_scrapes:member_maintenance and on (cluster) lxd:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:member_maintenance[5m]) and on (cluster) lxd:rackwatch_scrapes:down
      # Faults that `rackwatch accept` has accepted. The last line of an alert excludes them.
      - record: rackwatch_scrapes:lxd_accepted
        expr: max without (instance, replica, job) (rackwatch_alert_accepted_info) or rackwatch_scrapes:lxd_accepted and on (cluster) lxd:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:lxd_accepted[5m]) and on (cluster) lxd:rackwatch_scrapes:down
      - record: rackwatch_scrapes:instance_agent_up
        expr: max without (instance, replica, job) ({__name__=~"(lxd|incus)_instance_agent_up"}) or rackwatch_scrapes:instance_agent_up and on (cluster) lxd:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:instance_agent_up[5m]) and on (cluster) lxd:rackwatch_scrapes:down
      - record: rackwatch_scrapes:instance_agent_seen
        expr: max without (instance, replica, job) (name:instance_agent_up:seen1d) or rackwatch_scrapes:instance_agent_seen and on (cluster) lxd:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:instance_agent_seen[5m]) and on (cluster) lxd:rackwatch_scrapes:down
      - record: rackwatch_scrapes:member_software_info
        expr: max without (instance, replica, job) ({__name__=~"(lxd|incus)_cluster_member_software_info"}) or rackwatch_scrapes:member_software_info and on (cluster) lxd:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:member_software_info[5m]) and on (cluster) lxd:rackwatch_scrapes:down
      - record: rackwatch_scrapes:member_architecture
        expr: max without (instance, replica, job) (max without (failure_domain) ({__name__=~"(lxd|incus)_cluster_member_info"})) or rackwatch_scrapes:member_architecture and on (cluster) lxd:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:member_architecture[5m]) and on (cluster) lxd:rackwatch_scrapes:down
      # The direction with more traffic, because links are full duplex.
      - record: member_device:link_utilization:ratio5m
        expr: >-
          max without (instance, replica, job) (
          rate(lxd_link_receive_bytes_total[5m]) > rate(lxd_link_transmit_bytes_total[5m]) or rate(lxd_link_transmit_bytes_total[5m])
          or rate(incus_link_receive_bytes_total[5m]) > rate(incus_link_transmit_bytes_total[5m])
          or rate(incus_link_transmit_bytes_total[5m])
          )
          / max without (instance, replica, job) (last_over_time({__name__=~"(lxd|incus)_link_speed_bytes_per_second"}[5m]) > 0)
      - record: rackwatch_scrapes:link_utilization
        expr: max without (instance, replica, job) (member_device:link_utilization:ratio5m and on (cluster, member, device) {__name__=~"(lxd|incus)_link_speed_bytes_per_second"}) or rackwatch_scrapes:link_utilization and on (cluster) lxd:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:link_utilization[5m]) and on (cluster) lxd:rackwatch_scrapes:down
      # The alerts with PromQL that need no message. They get the label `explained`, unless they have fired without it.
      - record: lxd:rackwatch_alert_explained_info:speaker
        expr: >-
          (rackwatch_alert_explained_info{rule_file="lxd"}
          or lxd:rackwatch_alert_explained_info:speaker unless on (cluster, job, instance) rackwatch_replica_rank > 0) and on (cluster, job, instance) instance:rackwatch_replica_rank:speaker

      # Fires when: A member is offline in LXD or Incus, and nobody evacuated it.
      # Delay: 1m, or up to 2m while rackwatch confirms the fault. Key: MemberOffline.for
      - alert: MemberOffline
        expr: lxd:rackwatch_alert:merged{alertname="MemberOffline"}
        for: 1m # LXD itself waits for 20 s (cluster.offline_threshold)
        keep_firing_for: 3m
        labels: { severity: critical, component: lxd, absent: "{{ $labels.member }}" }
        annotations:
          summary: Member {{ $labels.member }} is offline
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='MemberOffline', cluster=%q, member=%q})" $labels.cluster $labels.member | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            {{ $labels.member }} has not responded to the other members for over a minute, and was not evacuated. Its
            instances are down or disconnected, and the cluster has less redundancy. {{ with printf
            "rackwatch_finding{cluster=%q, check='BmcPoweredOff', member=%q}" $labels.cluster $labels.member | query -}}
            Read its events before you switch it on{{ else }}Check ipmitool chassis status first, then the console of the
            server{{ end }}.
          runbook_url: /runbooks/MemberOffline.md
          dashboard_url: /d/rackwatch-cluster
          dashboard_panel: "86611" # Members
          # The state of the alert's cluster and its causes, as on the overview. Notifications start with this text.
          verdict: &lxd-verdict >-
            {{ $cluster := $labels.cluster }}{{ range printf "topk(1, rackwatch_verdict{cluster=%q, part='cluster'} == 1)" $cluster | query -}}
            {{ if eq .Labels.state "ok" }}rackwatch finds no outage{{ else if eq .Labels.state "unknown" }}The overall state is unknown{{ else }}The overall state is {{ .Labels.state }}
            {{- range printf "max(rackwatch_verdict_instances_down{cluster=%q}) > 0" $cluster | query }}, with {{ .Value }} instance{{ if ne .Value 1.0 }}s{{ end }} down{{ end }}
            {{- range printf "topk(1, count by (cause_thing) (rackwatch_finding_cause_info{cluster=%q, cause_thing=~'(server|instance|osd|link|supply)[.].+'} and on (cluster, check, thing) rackwatch_finding{state=%q}))" $cluster .Labels.state | query }}
            {{- range printf "topk(1, rackwatch_finding{cluster=%q, thing=%q})" $cluster .Labels.cause_thing | query }}, mainly because of {{ if match "Maintenance|Evacuated" .Labels.check }}the maintenance of {{ end }}{{ reReplaceAll "^default/" "" .Labels.name }}{{ end }}{{ end }}{{ end }}.
            {{- end }}
          # The last minute in which the condition was true, in UTC.
          last_seen: &lxd-last_seen '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
          # The same in the time zone of rackwatch.
          last_seen_local: &lxd-last_seen_local '{{ range printf "time() + lxd:rackwatch_utc_offset_seconds:last{cluster=%q}" $labels.cluster | query }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}'
          # When the fault began and ended.
          fault_period: &lxd-fault_period >-
            {{ with printf "rackwatch_scrapes:lxd_period{alert=%q, cluster=%q, member=%q}" $labels.alertname $labels.cluster $labels.member | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}
          # Why the alert has ended, for its closing message.
          end_reason: &lxd-end_reason '{{ with printf "lxd:rackwatch_alert:ended{alert=%q, cluster=%q, member=%q}" $labels.alertname $labels.cluster $labels.member | query }}{{ sortByLabel "end_reason" . | first | label "end_reason" }}{{ end }}'

      # Fires when: LXD declared a member offline and started its instances on other members, but the member's BMC
      #   reports that the server is on.
      # Delay: none. Key: HealedMemberStillPowered.for
      # Immediate, because two writers on one RBD image destroy it.
      - alert: HealedMemberStillPowered
        expr: lxd:rackwatch_alert:merged{alertname="HealedMemberStillPowered"}
        keep_firing_for: 3m
        labels: { severity: critical, component: lxd }
        annotations:
          summary: "{{ $labels.member }} was replaced by healing, and is still powered on"
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='HealedMemberStillPowered', cluster=%q, member=%q})" $labels.cluster $labels.member | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            The cluster has started the instances of {{ $labels.member }} on other members, but according to its BMC the
            server has power. Both may write to the same volumes. Switch it off now with ipmitool chassis power off, then
            check the data.
          runbook_url: /runbooks/HealedMemberStillPowered.md
          dashboard_url: /d/rackwatch-cluster
          dashboard_panel: "86611" # Members
          verdict: *lxd-verdict
          last_seen: *lxd-last_seen
          last_seen_local: *lxd-last_seen_local
          fault_period: *lxd-fault_period
          end_reason: *lxd-end_reason

      # Fires when: The cluster declared a member offline and started its instances on other members.
      # Delay: none. Key: MemberHealedAway.for
      # Immediate, because LXD has already waited for cluster.healing_threshold.
      - alert: MemberHealedAway
        expr: lxd:rackwatch_alert:merged{alertname="MemberHealedAway"}
        keep_firing_for: 3m
        labels: { severity: critical, component: lxd, absent: "{{ $labels.member }}" }
        annotations:
          summary: "{{ $labels.member }} has failed, and its instances were started on other members"
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='MemberHealedAway', cluster=%q, member=%q})" $labels.cluster $labels.member | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            The cluster has started the instances of {{ $labels.member }} on other members. Until this member is repaired and
            restored, the cluster has less redundancy. Check through its BMC that it is off. After the repair, run lxc (or
            incus) cluster restore {{ $labels.member }}.
          runbook_url: /runbooks/MemberHealedAway.md
          dashboard_url: /d/rackwatch-cluster
          dashboard_panel: "86611" # Members
          verdict: *lxd-verdict
          last_seen: *lxd-last_seen
          last_seen_local: *lxd-last_seen_local
          fault_period: *lxd-fault_period
          end_reason: *lxd-end_reason

      # Fires when: A member is blocked, because the members run different versions of LXD or Incus.
      # Delay: 30m. Key: MemberBlocked.for
      - alert: MemberBlocked
        expr: lxd:rackwatch_alert:merged{alertname="MemberBlocked"}
        for: 30m # during an upgrade, members wait for each other for minutes
        keep_firing_for: 3m
        labels: { severity: warning, component: lxd }
        annotations:
          summary: "{{ $labels.member }} is blocked"
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='MemberBlocked', cluster=%q, member=%q})" $labels.cluster $labels.member | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            {{ $labels.member }} has had a different version than other members for half an hour. Upgraded members wait for the
            older ones, and their API does not work until then. Incus and LXD 5.0 only mark the older members as blocked.
            Later LXD marks both sides, and lxc cluster list says which one is older. Upgrade the older members.
          runbook_url: /runbooks/MemberBlocked.md
          dashboard_url: /d/rackwatch-cluster
          dashboard_panel: "86611" # Members
          verdict: *lxd-verdict
          last_seen: *lxd-last_seen
          last_seen_local: *lxd-last_seen_local
          fault_period: *lxd-fault_period
          end_reason: *lxd-end_reason

      # Fires when: An evacuated member does not answer.
      # Delay: 30m. Key: EvacuatedMemberUnreachable.for
      - alert: EvacuatedMemberUnreachable
        expr: lxd:rackwatch_alert:merged{alertname="EvacuatedMemberUnreachable"}
        for: 30m # a reboot with memory test and firmware updates takes up to 20 minutes
        keep_firing_for: 3m
        labels: { severity: critical, component: lxd }
        annotations:
          summary: "{{ $labels.member }} has not returned from maintenance"
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='EvacuatedMemberUnreachable', cluster=%q, member=%q})" $labels.cluster $labels.member | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            {{ $labels.member }} was evacuated and has not responded for half an hour. The cluster still shows it as evacuated.
            Check its console through the BMC, and do not continue with the next member.
          runbook_url: /runbooks/EvacuatedMemberUnreachable.md
          dashboard_url: /d/rackwatch-cluster
          dashboard_panel: "86611" # Members
          verdict: *lxd-verdict
          last_seen: *lxd-last_seen
          last_seen_local: *lxd-last_seen_local
          fault_period: *lxd-fault_period
          end_reason: *lxd-end_reason

      # Fires when: A member is in maintenance, which lasts from the start of its evacuation until twelve minutes after
      #   its restore.
      # Delay: none. Key: MemberInMaintenance.for
      # Sends no notification, but mutes the alerts of a reboot that no finding can explain. Immediate, so that it starts
      # before them. Those outlast a failure too, so it takes over when the member returns. Aggregated over the two
      # alerts of a failure.
      - alert: MemberInMaintenance
        expr: >-
          max without (alertname, explained) (lxd:rackwatch_alert:merged{alertname=~"MemberOffline|MemberHealedAway"} offset 1m)
          unless on (cluster, member) lxd:rackwatch_alert:merged{alertname=~"MemberOffline|MemberHealedAway"}
          and on (cluster, member) ALERTS{alertname=~"MemberOffline|MemberHealedAway", alertstate="firing"}
          or on (cluster, member) lxd:rackwatch_alert:merged{alertname="MemberInMaintenance"}
        keep_firing_for: 12m # muted faults may last five minutes after the restore, and their alerts five minutes longer
        labels: { severity: none, component: lxd, absent: "{{ $labels.member }}" }
        annotations:
          summary: "{{ $labels.member }} is in maintenance or recovering"
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='MemberInMaintenance', cluster=%q, member=%q})" $labels.cluster $labels.member | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            An evacuation of {{ $labels.member }} has started, and its restore has not ended, or it has just returned after a
            failure. Expected alerts are muted, all others are not.
          runbook_url: /runbooks/MemberInMaintenance.md
          dashboard_url: /d/rackwatch-cluster
          dashboard_panel: "86611" # Members
          verdict: *lxd-verdict
          last_seen: *lxd-last_seen
          last_seen_local: *lxd-last_seen_local
          fault_period: >-
            {{ with printf "rackwatch_scrapes:lxd_period{alert='MemberInMaintenance', cluster=%q, member=%q}" $labels.cluster $labels.member | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}
          end_reason: "{{ with printf \"lxd:rackwatch_alert:ended{alert='MemberInMaintenance', cluster=%q, member=%q}\" $labels.cluster $labels.member | query }}{{ sortByLabel \"end_reason\" . | first | label \"end_reason\" }}{{ end }}"

      # Fires when: A member is still in maintenance.
      # Delay: 2h. Key: MaintenanceOverrun.for
      - alert: MaintenanceOverrun
        expr: >-
          ((rackwatch_scrapes:member_maintenance == 1)
          unless on (cluster, member) rackwatch_scrapes:lxd_accepted{alert="MaintenanceOverrun"})
          * on (cluster, member) group_left (explained) topk by (cluster, member) (1, lxd:rackwatch_alert_explained_info:speaker{alert="MaintenanceOverrun"}
          or label_replace(ALERTS{alertname="EvacuatedMemberUnreachable", alertstate="firing"}, "explained", "true", "", ""))
          unless on (cluster, member) ALERTS{alertname="MaintenanceOverrun", alertstate="firing", explained=""}
          or ignoring (explained) ((rackwatch_scrapes:member_maintenance == 1)
          unless on (cluster, member) rackwatch_scrapes:lxd_accepted{alert="MaintenanceOverrun"})
        for: 2h # four times the duration of evacuation, reboot and restore with 20 instances
        keep_firing_for: 3m # shorter than usual, because a maintenance has a clear end
        labels: { severity: warning, component: lxd }
        annotations:
          summary: "{{ $labels.member }} has been in maintenance for over two hours"
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='MaintenanceOverrun', cluster=%q, member=%q})" $labels.cluster $labels.member | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            The evacuation of {{ $labels.member }} started more than two hours ago, and its restore has not ended. Until then,
            the next failure may cause an outage, and alerts are muted. If the work is finished, run lxc (or incus) cluster
            restore {{ $labels.member }}.
          runbook_url: /runbooks/MaintenanceOverrun.md
          dashboard_url: /d/rackwatch-cluster
          dashboard_panel: "86611" # Members
          verdict: *lxd-verdict
          last_seen: *lxd-last_seen
          last_seen_local: *lxd-last_seen_local

      # Fires when: Several members are in maintenance at the same time, and either they make up at least 50 % of the
      #   cluster, or a component has no redundancy left.
      # Delay: 2m. Key: SeveralMembersInMaintenance.for
      # Threshold: 0.5, applied by rackwatch. Key: SeveralMembersInMaintenance
      - alert: SeveralMembersInMaintenance
        expr: lxd:rackwatch_alert:merged{alertname="SeveralMembersInMaintenance"}
        for: 2m # a restore may end after the next evacuation has started
        keep_firing_for: 3m
        labels: { severity: critical, component: lxd }
        annotations:
          summary: "{{ $value }} members are in maintenance at the same time, and redundancy is exhausted"
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='SeveralMembersInMaintenance', cluster=%q})" $labels.cluster | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            With {{ $value }} evacuated members, a quorum, a pool or a gateway is lost, or would be after the next failure.
            Stop, and restore one of the members before you reboot the next one. The dashboard about redundancy shows the
            affected components.
          runbook_url: /runbooks/SeveralMembersInMaintenance.md
          dashboard_url: /d/rackwatch-cluster
          dashboard_panel: "86611" # Members
          verdict: *lxd-verdict
          last_seen: *lxd-last_seen
          last_seen_local: *lxd-last_seen_local
          fault_period: >-
            {{ with printf "rackwatch_scrapes:lxd_period{alert=%q, cluster=%q}" $labels.alertname $labels.cluster | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}
          end_reason: '{{ with printf "lxd:rackwatch_alert:ended{alert=%q, cluster=%q}" $labels.alertname $labels.cluster | query }}{{ sortByLabel "end_reason" . | first | label "end_reason" }}{{ end }}'

      # Fires when: LXD or Incus reports a storage pool as unavailable.
      # Delay: 5m. Key: StoragePoolUnavailable.for
      - alert: StoragePoolUnavailable
        expr: lxd:rackwatch_alert:merged{alertname="StoragePoolUnavailable"}
        for: 5m # Ceph does not respond during an election, and a host imports its pools one after the other when it starts
        keep_firing_for: 3m
        labels: { severity: critical, component: lxd }
        annotations:
          summary: Storage pool {{ $labels.pool }}{{ with $labels.member }} on {{ . }}{{ end }} cannot be used
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='StoragePoolUnavailable', cluster=%q, member=%q, pool=%q})" $labels.cluster $labels.member $labels.pool | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            The server has not been able to read pool {{ $labels.pool }} ({{ $labels.driver }}) for five minutes. Instances on it
            hang at their next read, or do not start. Look for the reason in lxc (or incus) warning list, and in the log of
            the server.
          runbook_url: /runbooks/StoragePoolUnavailable.md
          dashboard_url: /d/rackwatch-cluster
          dashboard_panel: "11430" # Storage pools
          verdict: *lxd-verdict
          last_seen: *lxd-last_seen
          last_seen_local: *lxd-last_seen_local
          fault_period: &lxd-fault_period-2 >-
            {{ with printf "rackwatch_scrapes:lxd_period{alert=%q, cluster=%q, member=%q, pool=%q}" $labels.alertname $labels.cluster $labels.member $labels.pool | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}
          end_reason: &lxd-end_reason-2 '{{ with printf "lxd:rackwatch_alert:ended{alert=%q, cluster=%q, member=%q, pool=%q}" $labels.alertname $labels.cluster $labels.member $labels.pool | query }}{{ sortByLabel "end_reason" . | first | label "end_reason" }}{{ end }}'

      # Fires when: LXD or Incus returns an error when asked for the size of a storage pool.
      # Delay: 10m. Key: StoragePoolUnmanageable.for
      - alert: StoragePoolUnmanageable
        expr: lxd:rackwatch_alert:merged{alertname="StoragePoolUnmanageable"}
        for: 10m # ignores a reboot of the server that runs the storage controller
        keep_firing_for: 3m
        labels: { severity: warning, component: lxd, absent: "{{ $labels.member }}", scope: member }
        annotations:
          summary: Storage pool {{ reReplaceAll "(^| )default/" "$1" $labels.name }} cannot be managed
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='StoragePoolUnmanageable', cluster=%q, thing=%q})" $labels.cluster $labels.thing | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            The server has not been able to get the size of the pool for ten minutes, usually because its management API is
            down. Running instances do not need that API, but starts, moves and snapshots can fail. lxc (or incus) storage
            info shows the reason.
          runbook_url: /runbooks/StoragePoolUnmanageable.md
          dashboard_url: /d/rackwatch-cluster
          dashboard_panel: "59633" # Faults
          verdict: *lxd-verdict
          last_seen: *lxd-last_seen
          last_seen_local: *lxd-last_seen_local
          fault_period: &lxd-fault_period-3 >-
            {{ with printf "rackwatch_scrapes:lxd_period{alert=%q, cluster=%q, thing=%q}" $labels.alertname $labels.cluster $labels.thing | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}
          end_reason: &lxd-end_reason-3 '{{ with printf "lxd:rackwatch_alert:ended{alert=%q, cluster=%q, thing=%q}" $labels.alertname $labels.cluster $labels.thing | query }}{{ sortByLabel "end_reason" . | first | label "end_reason" }}{{ end }}'

      # Fires when: A storage pool that is not on Ceph uses more than 85 % of its space or of its inodes.
      # Delay: 30m. Key: StoragePoolNearlyFull.for
      # Threshold: 0.85, applied by rackwatch. Key: StoragePoolNearlyFull
      - alert: StoragePoolNearlyFull
        expr: lxd:rackwatch_alert:merged{alertname="StoragePoolNearlyFull"}
        for: 30m # a backup temporarily needs space
        keep_firing_for: 3m
        labels: { severity: warning, component: lxd }
        annotations:
          summary: Storage pool {{ $labels.pool }} on {{ $labels.member }} is {{ $value | humanizePercentage }} full
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='StoragePoolNearlyFull', cluster=%q, member=%q, pool=%q})" $labels.cluster $labels.member $labels.pool | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            Pool {{ $labels.pool }} ({{ $labels.driver }}) on {{ $labels.member }} uses {{ $value | humanizePercentage }} of
            its space or inodes. When it is full, new volumes and snapshots fail, and so do writes to thin volumes. Run lxc
            (or incus) storage info {{ $labels.pool }} on that server.
          runbook_url: /runbooks/StoragePoolNearlyFull.md
          dashboard_url: /d/rackwatch-cluster
          dashboard_panel: "99688" # Storage pools over time
          verdict: *lxd-verdict
          last_seen: *lxd-last_seen
          last_seen_local: *lxd-last_seen_local
          fault_period: *lxd-fault_period-2
          end_reason: *lxd-end_reason-2

      # Fires when: More than 97 % of the space or inodes of a storage pool are used, and its volumes take their space as
      #   they write.
      # Delay: 2m. Key: StoragePoolFull.for
      # Threshold: 0.97, applied by rackwatch. Key: StoragePoolFull
      - alert: StoragePoolFull
        expr: lxd:rackwatch_alert:merged{alertname="StoragePoolFull"}
        for: 2m # short, because the remaining space can run out within minutes
        keep_firing_for: 3m
        labels: { severity: critical, component: lxd }
        annotations:
          summary: Storage pool {{ $labels.pool }} on {{ $labels.member }} is full ({{ $value | humanizePercentage }})
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='StoragePoolFull', cluster=%q, member=%q, pool=%q})" $labels.cluster $labels.member $labels.pool | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            Pool {{ $labels.pool }} ({{ $labels.driver }}) on {{ $labels.member }} uses {{ $value | humanizePercentage }} of
            its space or inodes. Its instances hang, or will at their next write. Delete snapshots or enlarge the pool now,
            and check lxc (or incus) storage info {{ $labels.pool }} on that server.
          runbook_url: /runbooks/StoragePoolFull.md
          dashboard_url: /d/rackwatch-cluster
          dashboard_panel: "99688" # Storage pools over time
          verdict: *lxd-verdict
          last_seen: *lxd-last_seen
          last_seen_local: *lxd-last_seen_local
          fault_period: *lxd-fault_period-2
          end_reason: *lxd-end_reason-2

      # Fires when: An instance that should run is stopped, frozen or in the state Error, and its member is online.
      # Delay: 1m, or 5m if the stop may have been requested. Key: InstanceDown.for
      # Without a sign of a crash or a failed start, rackwatch exposes the series four minutes later.
      - alert: InstanceDown
        expr: lxd:rackwatch_alert:merged{alertname="InstanceDown"}
        for: 1m # an instance that restarts itself stops first
        keep_firing_for: 3m
        labels: { severity: warning, component: instances, absent: "{{ $labels.member }}", scope: member }
        annotations:
          summary: "{{ $labels.name }}{{ with $labels.project }}{{ if ne . \"default\" }} ({{ . }}){{ end }}{{ end }} is {{ if printf \"rackwatch_alert_diagnosis_info{alert='InstanceDown', cluster=%q, project=%q, name=%q, hint=~'It is frozen.*'}\" $labels.cluster $labels.project $labels.name | query }}frozen{{ else }}down{{ end }}"
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='InstanceDown', cluster=%q, project=%q, name=%q})" $labels.cluster $labels.project $labels.name | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            {{ $labels.name }}{{ with $labels.project }}{{ if ne . "default" }} in project {{ . }}{{ end }}{{ end }} on {{ $labels.member }} should run, but does not.
            {{ if printf "rackwatch_alert_diagnosis_info{alert='InstanceDown', cluster=%q, project=%q, name=%q, hint=~'It is frozen.*'}" $labels.cluster $labels.project $labels.name | query }}Unless a copy or a snapshot is running, resume it: lxc (or incus) start {{ $labels.name }}{{ with $labels.project }}{{ if ne . "default" }} --project {{ . }}{{ end }}{{ end }}{{ else }}If it has crashed, read its console log before a start erases it: lxc (or incus) console {{ $labels.name }} --show-log{{ with $labels.project }}{{ if ne . "default" }} --project {{ . }}{{ end }}{{ end }}. For a failed start, or a virtual machine on LXD, use info instead of console.{{ end }}
          runbook_url: /runbooks/InstanceDown.md
          dashboard_url: /d/rackwatch-instance
          dashboard_panel: "17375" # Expected state
          verdict: *lxd-verdict
          last_seen: *lxd-last_seen
          last_seen_local: *lxd-last_seen_local
          fault_period: &lxd-fault_period-4 >-
            {{ with printf "rackwatch_scrapes:lxd_period{alert=%q, cluster=%q, project=%q, name=%q}" $labels.alertname $labels.cluster $labels.project $labels.name | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}
          end_reason: &lxd-end_reason-4 '{{ with printf "lxd:rackwatch_alert:ended{alert=%q, cluster=%q, project=%q, name=%q}" $labels.alertname $labels.cluster $labels.project $labels.name | query }}{{ sortByLabel "end_reason" . | first | label "end_reason" }}{{ end }}'

      # Fires when: An instance that an evacuation moved to another member has not moved back, although its original
      #   member has returned.
      # Delay: 2h. Key: InstanceDisplaced.for
      - alert: InstanceDisplaced
        expr: lxd:rackwatch_alert:merged{alertname="InstanceDisplaced"}
        for: 2h # time to move the instance back manually
        keep_firing_for: 3m
        labels: { severity: info, component: instances, absent: "{{ $labels.origin }}", maintenance: expected }
        annotations:
          summary: '{{ $labels.name }}{{ with $labels.project }}{{ if ne . "default" }} ({{ . }}){{ end }}{{ end }} has not returned to its member'
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='InstanceDisplaced', cluster=%q, project=%q, name=%q})" $labels.cluster $labels.project $labels.name | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            {{ $labels.name }} is still on {{ $labels.member }}, although {{ $labels.origin }}, from which it was evacuated,
            returned two hours ago. To move it back, stop it, run lxc (or incus) move {{ $labels.name }} --target
            {{ $labels.origin }}{{ with $labels.project }}{{ if ne . "default" }} --project {{ . }}{{ end }}{{ end }}, and start it again. Don't stop an ephemeral instance, because that deletes
            it.
          runbook_url: /runbooks/InstanceDisplaced.md
          dashboard_url: /d/rackwatch-instances
          dashboard_panel: "16763" # Displaced instances
          verdict: *lxd-verdict
          last_seen: *lxd-last_seen
          last_seen_local: *lxd-last_seen_local
          fault_period: *lxd-fault_period-4
          end_reason: *lxd-end_reason-4

      # Fires when: An instance can only run on its current member, so it would stay down if that member failed or was
      #   evacuated.
      # Delay: 60m. Key: InstanceWithoutDestination.for
      - alert: InstanceWithoutDestination
        expr: lxd:rackwatch_alert:merged{alertname="InstanceWithoutDestination"}
        for: 60m # time to change several members, groups or projects
        keep_firing_for: 3m
        labels: { severity: info, component: instances, absent: "{{ $labels.member }}", scope: member }
        annotations:
          summary: '{{ reReplaceAll "(^| )default/" "$1" $labels.name }} can only run on {{ $labels.member }}'
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='InstanceWithoutDestination', cluster=%q, thing=%q})" $labels.cluster $labels.thing | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            If {{ $labels.member }} fails or is evacuated, {{ reReplaceAll "(^| )default/" "$1" $labels.name }} stays down, even if other members have enough
            memory. Compare its architecture, cluster group and project with lxc (or incus) cluster list.
          runbook_url: /runbooks/InstanceWithoutDestination.md
          dashboard_url: /d/rackwatch-instances
          dashboard_panel: "59633" # Faults
          verdict: *lxd-verdict
          last_seen: *lxd-last_seen
          last_seen_local: *lxd-last_seen_local
          fault_period: *lxd-fault_period-3
          end_reason: *lxd-end_reason-3

      # Fires when: An instance has stopped without an API request: it was shut down from inside, or its init process or
      #   QEMU ended.
      # Delay: 1m. Key: InstanceEndedByItself.for
      - alert: InstanceEndedByItself
        expr: lxd:rackwatch_alert:merged{alertname="InstanceEndedByItself"}
        for: 1m # an instance that restarts itself stops first
        keep_firing_for: 3m
        labels: { severity: warning, component: instances, absent: "{{ $labels.member }}", scope: member }
        annotations:
          summary: '{{ $labels.name }}{{ with $labels.project }}{{ if ne . "default" }} ({{ . }}){{ end }}{{ end }} has stopped by itself'
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='InstanceEndedByItself', cluster=%q, project=%q, name=%q})" $labels.cluster $labels.project $labels.name | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            {{ $labels.name }}{{ with $labels.project }}{{ if ne . "default" }} in project {{ . }}{{ end }}{{ end }} on {{ $labels.member }} has stopped without a request: it was shut down from
            inside, or its first process ended. The server does not start it again. Read its console log before a start erases
            it: lxc (or incus) console {{ $labels.name }} --show-log{{ with $labels.project }}{{ if ne . "default" }} --project {{ . }}{{ end }}{{ end }}. For a virtual machine on LXD, use info
            instead of console.
          runbook_url: /runbooks/InstanceEndedByItself.md
          dashboard_url: /d/rackwatch-instance
          dashboard_panel: "63148" # OOM kills and crashes
          verdict: *lxd-verdict
          last_seen: *lxd-last_seen
          last_seen_local: *lxd-last_seen_local
          fault_period: *lxd-fault_period-4
          end_reason: *lxd-end_reason-4

      # Fires when: An instance stopped while rackwatch received no events, so rackwatch can't tell a crash from a
      #   requested stop.
      # Delay: 5m (4m in rackwatch, then 1m in the rule). Key: InstanceStopUnexplained.for
      # rackwatch exposes the series from four minutes after the stop.
      - alert: InstanceStopUnexplained
        expr: lxd:rackwatch_alert:merged{alertname="InstanceStopUnexplained"}
        for: 1m # five minutes in all, as for a requested stop
        keep_firing_for: 3m
        labels: { severity: warning, component: instances, absent: "{{ $labels.member }}", scope: member }
        annotations:
          summary: '{{ reReplaceAll "(^| )default/" "$1" $labels.name }} has stopped for an unknown reason'
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='InstanceStopUnexplained', cluster=%q, thing=%q})" $labels.cluster $labels.thing | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            The instance stopped on {{ $labels.member }} while rackwatch received no events. If nobody stopped it, read its
            console log, and then start it. If it may stay stopped, set user.rackwatch.may_stop=true on it.
          runbook_url: /runbooks/InstanceStopUnexplained.md
          dashboard_url: /d/rackwatch-instances
          dashboard_panel: "59633" # Faults
          verdict: *lxd-verdict
          last_seen: *lxd-last_seen
          last_seen_local: *lxd-last_seen_local
          fault_period: *lxd-fault_period-3
          end_reason: *lxd-end_reason-3

      # Fires when: An instance is stopped, and rackwatch has not seen it run, but its power state says that it runs.
      # Delay: 30m. Key: InstanceStartsAtBoot.for
      # Notifies nobody, because the owner may want it that way.
      - alert: InstanceStartsAtBoot
        expr: lxd:rackwatch_alert:merged{alertname="InstanceStartsAtBoot"}
        for: 30m # time to start an instance after its import
        keep_firing_for: 3m
        labels: { severity: none, component: instances }
        annotations:
          summary: '{{ reReplaceAll "(^| )default/" "$1" $labels.name }} is stopped, but will start when its server boots'
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='InstanceStartsAtBoot', cluster=%q, thing=%q})" $labels.cluster $labels.thing | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            An imported backup or a restored snapshot has the power state of its original. If the instance is only a spare
            copy, set boot.autostart=false, or it starts at the next boot with the addresses of its original.
          runbook_url: /runbooks/InstanceStartsAtBoot.md
          dashboard_url: /d/rackwatch-instances
          dashboard_panel: "59633" # Faults
          verdict: *lxd-verdict
          last_seen: *lxd-last_seen
          last_seen_local: *lxd-last_seen_local
          fault_period: *lxd-fault_period-3
          end_reason: *lxd-end_reason-3

      # Fires when: The agent of a virtual machine has stopped answering, after it had answered within the last day.
      # Delay: 30m. Key: InstanceAgentGone.for
      # Ignores virtual machines that never had an agent, such as those with another operating system. The recording
      # rule `instance_agent_seen` queries the metrics of LXD and Incus separately, because max_over_time() removes
      # the metric name: on the day of a migration from LXD to Incus, one selector for both would return duplicate
      # series.
      - alert: InstanceAgentGone
        expr: rackwatch_scrapes:instance_agent_up == 0 and rackwatch_scrapes:instance_agent_seen
        for: 30m # the agent of a virtual machine starts last, also during upgrades
        keep_firing_for: 5m
        labels: { severity: info, component: instances }
        annotations:
          summary: The agent in {{ $labels.name }}{{ with $labels.project }}{{ if ne . "default" }} ({{ . }}){{ end }}{{ end }} does not respond any more
          description: >-
            The agent of the virtual machine {{ $labels.name }}{{ with $labels.project }}{{ if ne . "default" }} in project {{ . }}{{ end }}{{ end }} responded within the last
            day, but not for half an hour. The virtual machine runs, but its memory, file systems and addresses are unknown, and
            alerts about them cannot fire. Start the agent in it with systemctl start lxd-agent (or incus-agent).
          runbook_url: /runbooks/InstanceAgentGone.md
          dashboard_url: /d/rackwatch-instance
          dashboard_panel: "44999" # VM agent
          verdict: *lxd-verdict
          last_seen: *lxd-last_seen
          last_seen_local: *lxd-last_seen_local

      # Fires when: A running instance lacks an address that is fixed or has lasted, or has no address at all on a
      #   network with DHCPv4.
      # Delay: 7m. Key: InstanceAddressLost.for
      - alert: InstanceAddressLost
        expr: lxd:rackwatch_alert:merged{alertname="InstanceAddressLost"}
        for: 7m # the addresses of an instance are read every five minutes
        keep_firing_for: 3m
        labels: { severity: warning, component: instances, absent: "{{ $labels.member }}", scope: member }
        annotations:
          summary: '{{ if match "^network" $labels.thing }}Instances get no address from a network{{ else }}A running instance has no address{{ end }}: {{ reReplaceAll "(^| )default/" "$1" $labels.name }}'
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='InstanceAddressLost', cluster=%q, thing=%q})" $labels.cluster $labels.thing | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            The instance has lost its address, or has not got one from DHCP. If other instances of the network are affected,
            its DHCP server does not run or has no free address. Otherwise check the network service in the instance.
          runbook_url: /runbooks/InstanceAddressLost.md
          dashboard_url: /d/rackwatch-instances
          dashboard_panel: "59633" # Faults
          verdict: *lxd-verdict
          last_seen: *lxd-last_seen
          last_seen_local: *lxd-last_seen_local
          fault_period: *lxd-fault_period-3
          end_reason: *lxd-end_reason-3

      # Fires when: An address is used twice: by two running instances on one OVN network or on one bridge of a member,
      #   by an instance and its gateway, or by the routers of two OVN networks on their uplink.
      # Delay: 7m. Key: InstanceAddressDuplicate.for
      - alert: InstanceAddressDuplicate
        expr: lxd:rackwatch_alert:merged{alertname="InstanceAddressDuplicate"}
        for: 7m # the addresses of an instance are read every five minutes
        keep_firing_for: 3m
        labels: { severity: warning, component: instances, absent: "{{ $labels.member }}", scope: member }
        annotations:
          summary: The address of {{ reReplaceAll "(^| )default/" "$1" $labels.name }} is in use twice
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='InstanceAddressDuplicate', cluster=%q, thing=%q})" $labels.cluster $labels.thing | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            Another instance, the gateway or another network on the uplink has the same address, so connections reach
            either of them. A copy of an instance may have kept the static address or the machine id of its original: stop it,
            and change that. For a network, change volatile.network.ipv4.address or its IPv6 counterpart.
          runbook_url: /runbooks/InstanceAddressDuplicate.md
          dashboard_url: /d/rackwatch-instances
          dashboard_panel: "59633" # Faults
          verdict: *lxd-verdict
          last_seen: *lxd-last_seen
          last_seen_local: *lxd-last_seen_local
          fault_period: *lxd-fault_period-3
          end_reason: *lxd-end_reason-3

      # Fires when: The interface of a running instance is not a port of its Linux bridge.
      # Delay: 3m. Key: InstanceOutsideBridge.for
      - alert: InstanceOutsideBridge
        expr: lxd:rackwatch_alert:merged{alertname="InstanceOutsideBridge"}
        for: 3m # the ports of a bridge are read once a minute
        keep_firing_for: 3m
        labels: { severity: warning, component: instances, absent: "{{ $labels.member }}", scope: member }
        annotations:
          summary: '{{ if match "^network" $labels.thing }}A bridge has lost ports{{ else }}A running instance is cut off from its bridge{{ end }}: {{ reReplaceAll "(^| )default/" "$1" $labels.name }}'
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='InstanceOutsideBridge', cluster=%q, thing=%q})" $labels.cluster $labels.thing | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            Its interface on {{ $labels.member }} is not a port of the bridge, so it keeps its address but reaches nothing.
            A restart of the network of the host can do that. Restart the instance, or add the interface with ip link.
          runbook_url: /runbooks/InstanceOutsideBridge.md
          dashboard_url: /d/rackwatch-instances
          dashboard_panel: "59633" # Faults
          verdict: *lxd-verdict
          last_seen: *lxd-last_seen
          last_seen_local: *lxd-last_seen_local
          fault_period: *lxd-fault_period-3
          end_reason: *lxd-end_reason-3

      # Fires when: An instance uses more than 97 % of its memory limit, not counting the page cache.
      # Delay: 5m. Key: InstanceMemoryExhausted.for
      # Threshold: 0.97, applied by rackwatch. Key: InstanceMemoryExhausted
      - alert: InstanceMemoryExhausted
        expr: lxd:rackwatch_alert:merged{alertname="InstanceMemoryExhausted"}
        for: 5m # a short peak ends by itself, or the kernel kills a process
        keep_firing_for: 3m
        labels: { severity: warning, component: instances }
        annotations:
          summary: '{{ reReplaceAll "(^| )default/" "$1" $labels.name }} is at its memory limit'
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='InstanceMemoryExhausted', cluster=%q, thing=%q})" $labels.cluster $labels.thing | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            No memory is left for the page cache, so the kernel keeps dropping and rereading the programs of the instance.
            It can stall like this for hours without an OOM kill. Raise limits.memory, or restart the service that has grown.
          runbook_url: /runbooks/InstanceMemoryExhausted.md
          dashboard_url: /d/rackwatch-instances
          dashboard_panel: "59633" # Faults
          verdict: *lxd-verdict
          last_seen: *lxd-last_seen
          last_seen_local: *lxd-last_seen_local
          fault_period: *lxd-fault_period-3
          end_reason: *lxd-end_reason-3

      # Fires when: Within the last 15 minutes, the kernel killed a process in an instance that reached its memory limit.
      # Delay: none. Key: InstanceOutOfMemory.for
      - alert: InstanceOutOfMemory
        expr: lxd:rackwatch_alert:merged{alertname="InstanceOutOfMemory"}
        keep_firing_for: 3m
        labels: { severity: warning, component: instances }
        annotations:
          summary: '{{ $labels.name }}{{ with $labels.project }}{{ if ne . "default" }} ({{ . }}){{ end }}{{ end }} ran out of memory'
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='InstanceOutOfMemory', cluster=%q, project=%q, name=%q})" $labels.cluster $labels.project $labels.name | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            The kernel has killed processes in {{ $labels.name }}{{ with $labels.project }}{{ if ne . "default" }} in project {{ . }}{{ end }}{{ end }} within the last 15 minutes,
            because the instance reached its memory limit. Check which services are missing there, then lxc (or incus) config
            get {{ $labels.name }} limits.memory{{ with $labels.project }}{{ if ne . "default" }} --project {{ . }}{{ end }}{{ end }}.
          runbook_url: /runbooks/InstanceOutOfMemory.md
          dashboard_url: /d/rackwatch-instance
          dashboard_panel: "63148" # OOM kills and crashes
          verdict: *lxd-verdict
          last_seen: *lxd-last_seen
          last_seen_local: *lxd-last_seen_local
          fault_period: *lxd-fault_period-4
          end_reason: *lxd-end_reason-4

      # Fires when: An instance has restarted at least 4 times within half an hour, without a request.
      # Delay: 2m. Key: InstanceRestartLoop.for
      # Threshold: 4, applied by rackwatch. Key: InstanceRestartLoop
      - alert: InstanceRestartLoop
        expr: lxd:rackwatch_alert:merged{alertname="InstanceRestartLoop"}
        for: 2m # the count already delays the alert
        keep_firing_for: 3m
        labels: { severity: warning, component: instances, absent: "{{ $labels.member }}", scope: member }
        annotations:
          summary: '{{ reReplaceAll "(^| )default/" "$1" $labels.name }} restarts again and again'
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='InstanceRestartLoop', cluster=%q, thing=%q})" $labels.cluster $labels.thing | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            The instance crashes or reboots soon after each start, and the server starts it again. It is listed as running,
            but its services are interrupted. lxc (or incus) console --show-log shows its messages since the last start. For a
            virtual machine on LXD, use info instead of console.
          runbook_url: /runbooks/InstanceRestartLoop.md
          dashboard_url: /d/rackwatch-instances
          dashboard_panel: "59633" # Faults
          verdict: *lxd-verdict
          last_seen: *lxd-last_seen
          last_seen_local: *lxd-last_seen_local
          fault_period: *lxd-fault_period-3
          end_reason: *lxd-end_reason-3

      # Fires when: A container uses at least 90 % of `limits.processes`.
      # Delay: 7m. Key: InstanceProcessesExhausted.for
      # Threshold: 0.9, applied by rackwatch. Key: InstanceProcessesExhausted
      - alert: InstanceProcessesExhausted
        expr: lxd:rackwatch_alert:merged{alertname="InstanceProcessesExhausted"}
        for: 7m # without the metrics, the state of an instance is read every five minutes
        keep_firing_for: 3m
        labels: { severity: warning, component: instances, absent: "{{ $labels.member }}", scope: member }
        annotations:
          summary: '{{ reReplaceAll "(^| )default/" "$1" $labels.name }} is at its limit of processes'
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='InstanceProcessesExhausted', cluster=%q, thing=%q})" $labels.cluster $labels.thing | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            At the limit, its programs cannot start processes or threads, and logins fail too. Raise limits.processes, which
            needs no restart, and then look for the program that has too many.
          runbook_url: /runbooks/InstanceProcessesExhausted.md
          dashboard_url: /d/rackwatch-instances
          dashboard_panel: "59633" # Faults
          verdict: *lxd-verdict
          last_seen: *lxd-last_seen
          last_seen_local: *lxd-last_seen_local
          fault_period: *lxd-fault_period-3
          end_reason: *lxd-end_reason-3

      # Fires when: A member uses more than 95 % of its memory, not counting the page cache and the cache of ZFS above
      #   its minimum.
      # Delay: 10m. Key: MemberMemoryFull.for
      # Threshold: 0.95, applied by rackwatch. Key: MemberMemoryFull
      - alert: MemberMemoryFull
        expr: lxd:rackwatch_alert:merged{alertname="MemberMemoryFull"}
        for: 10m # an evacuation causes a peak
        keep_firing_for: 3m
        labels: { severity: warning, component: lxd }
        annotations:
          summary: "{{ $labels.member }} has {{ $value | humanizePercentage }} of its memory in use"
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='MemberMemoryFull', cluster=%q, member=%q})" $labels.cluster $labels.member | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            {{ $labels.member }} uses {{ $value | humanizePercentage }} of its memory, without the page cache and the cache that
            ZFS can release. If that grows, the kernel kills processes. lxc (or incus) list --all-projects -c nm shows how much each instance uses.
          runbook_url: /runbooks/MemberMemoryFull.md
          dashboard_url: /d/rackwatch-cluster
          dashboard_panel: "22308" # Memory by member
          verdict: *lxd-verdict
          last_seen: *lxd-last_seen
          last_seen_local: *lxd-last_seen_local
          fault_period: *lxd-fault_period
          end_reason: *lxd-end_reason

      # Fires when: The clock of a member differs by more than 3 s from the median of all members.
      # Delay: 5m. Key: MemberClockOff.for
      # Threshold: 3, applied by rackwatch. Key: MemberClockOff
      - alert: MemberClockOff
        expr: lxd:rackwatch_alert:merged{alertname="MemberClockOff"}
        for: 5m # a host contacts its time servers after a boot
        keep_firing_for: 3m
        labels: { severity: warning, component: lxd, absent: "{{ $labels.member }}", scope: member }
        annotations:
          summary: The clock of {{ $labels.member }} is wrong by {{ $value | humanizeDuration }}
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='MemberClockOff', cluster=%q, member=%q})" $labels.cluster $labels.member | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            The clock of {{ $labels.member }} differs from the median of all members by {{ $value | humanizeDuration }}. At an
            offset of 5 s, the others treat it as offline, and its Ceph monitor leaves the quorum much earlier. chronyc
            tracking on the member shows whether it has a time server.
          runbook_url: /runbooks/MemberClockOff.md
          dashboard_url: /d/rackwatch-maintenance
          dashboard_panel: "89763" # Versions and clocks
          verdict: *lxd-verdict
          last_seen: *lxd-last_seen
          last_seen_local: *lxd-last_seen_local
          fault_period: *lxd-fault_period
          end_reason: *lxd-end_reason

      # Fires when: Among members with the same architecture, the number of different combinations of LXD or Incus
      #   version, kernel and operating system exceeds 1.
      # Delay: 2d. Key: MemberVersionsDiffer.for
      # Threshold: 1. Key: MemberVersionsDiffer
      # Only compares members with the same architecture, because others have other kernels. Uses one architecture
      # per member, because two rackwatch replicas may report different labels. Aggregated over members, to count
      # the different versions.
      - alert: MemberVersionsDiffer
        expr: >-
          max by (cluster) (count by (cluster, architecture) (count by (cluster, architecture, version, kernel, os) (
          rackwatch_scrapes:member_software_info
          * on (cluster, member) group_left (architecture) topk by (cluster, member) (1, rackwatch_scrapes:member_architecture)
          or ignoring (architecture) rackwatch_scrapes:member_software_info
          ))) > 1
        for: 2d # an upgrade with its reboots takes less time
        keep_firing_for: 5m
        labels: { severity: info, component: lxd }
        annotations:
          summary: The members have {{ $value }} different sets of versions
          description: >-
            Members have had different versions of the server, the kernel or the operating system for two days. One of them
            was not upgraded, or not rebooted afterwards. The table of versions on the dashboard about maintenance shows
            which.
          runbook_url: /runbooks/MemberVersionsDiffer.md
          dashboard_url: /d/rackwatch-maintenance
          dashboard_panel: "89763" # Versions and clocks
          verdict: *lxd-verdict
          last_seen: *lxd-last_seen
          last_seen_local: *lxd-last_seen_local

      # Fires when: A certificate expires within 30 days, or within 14 days if the server renews it by ACME, or 8.5 days
      #   if MicroOVN renews it.
      # Delay: 1h. Key: CertificateExpiring.for
      # Threshold: 30, applied by rackwatch. Key: CertificateExpiring
      # Threshold: 14, applied by rackwatch. Key: CertificateExpiring.acme
      - alert: CertificateExpiring
        expr: lxd:rackwatch_alert:merged{alertname="CertificateExpiring"}
        for: 1h # not urgent after years of validity
        keep_firing_for: 3m
        labels: { severity: warning, component: lxd }
        annotations:
          summary: Certificate {{ if eq $labels.kind "cluster" }}API{{ else }}{{ $labels.kind }}{{ end }} {{ with $labels.name }}{{ . }} {{ end }}({{ $labels.fingerprint }}) {{ if lt $value 0.0 }}has expired{{ else }}expires in {{ $value | humanizeDuration }}{{ end }}
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='CertificateExpiring', cluster=%q, kind=%q, name=%q, fingerprint=%q})" $labels.cluster $labels.kind $labels.name $labels.fingerprint | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            When the certificate of the API expires, nothing can connect to LXD or Incus over the network. Other kinds
            affect only the user of the certificate. Renew it before it expires; the runbook has the commands.
          runbook_url: /runbooks/CertificateExpiring.md
          dashboard_url: /d/rackwatch-maintenance
          dashboard_panel: "50871" # Certificates
          verdict: *lxd-verdict
          last_seen: *lxd-last_seen
          last_seen_local: *lxd-last_seen_local
          fault_period: &lxd-fault_period-5 >-
            {{ with printf "rackwatch_scrapes:lxd_period{alert=%q, cluster=%q, kind=%q, name=%q, fingerprint=%q}" $labels.alertname $labels.cluster $labels.kind $labels.name $labels.fingerprint | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}
          end_reason: &lxd-end_reason-5 '{{ with printf "lxd:rackwatch_alert:ended{alert=%q, cluster=%q, kind=%q, name=%q, fingerprint=%q}" $labels.alertname $labels.cluster $labels.kind $labels.name $labels.fingerprint | query }}{{ sortByLabel "end_reason" . | first | label "end_reason" }}{{ end }}'

      # Fires when: The certificate of the cluster, a member, an OVN database server or rackwatch expires within 7 days.
      # Delay: 10m. Key: CertificateExpiresSoon.for
      # Threshold: 7, applied by rackwatch. Key: CertificateExpiresSoon
      - alert: CertificateExpiresSoon
        expr: lxd:rackwatch_alert:merged{alertname="CertificateExpiresSoon"}
        for: 10m # time to correct a wrong clock on the host of rackwatch
        keep_firing_for: 3m
        labels: { severity: critical, component: lxd }
        annotations:
          summary: Certificate {{ if eq $labels.kind "cluster" }}API{{ else }}{{ $labels.kind }}{{ end }} ({{ $labels.fingerprint }}) {{ if lt $value 0.0 }}has expired{{ else }}expires in {{ $value | humanizeDuration }}{{ end }}
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='CertificateExpiresSoon', cluster=%q, kind=%q, name=%q, fingerprint=%q})" $labels.cluster $labels.kind $labels.name $labels.fingerprint | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            The certificate expires very soon, or has expired. When that of the API or of a server expires,
            connections to LXD or Incus fail at once. With the kind own, rackwatch loses its access. Renew it today; the runbook has
            the commands.
          runbook_url: /runbooks/CertificateExpiresSoon.md
          dashboard_url: /d/rackwatch-maintenance
          dashboard_panel: "50871" # Certificates
          verdict: *lxd-verdict
          last_seen: *lxd-last_seen
          last_seen_local: *lxd-last_seen_local
          fault_period: *lxd-fault_period-5
          end_reason: *lxd-end_reason-5

      # Fires when: An LXD or Incus operation, such as a copy, backup, deletion or move, has been running for more than 6
      #   hours, or the start or restart of an instance for more than five minutes.
      # Delay: none. Key: OperationHangs.for
      # Threshold: 6, applied by rackwatch. Key: OperationHangs
      - alert: OperationHangs
        expr: lxd:rackwatch_alert:merged{alertname="OperationHangs"}
        keep_firing_for: 3m
        labels: { severity: warning, component: lxd }
        annotations:
          summary: "An operation on {{ $labels.member }} has not ended: {{ $labels.description }}"
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='OperationHangs', cluster=%q, member=%q, description=%q})" $labels.cluster $labels.member $labels.description | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            The operation "{{ $labels.description }}" on {{ $labels.member }} has been running for
            {{ $value | humanizeDuration }}. It blocks other operations on the same instance or volume, such as a stop or a
            snapshot. lxc (or incus) operation list --all-projects shows it. On LXD 5.0.2, leave out --all-projects.
          runbook_url: /runbooks/OperationHangs.md
          dashboard_url: /d/rackwatch-cluster
          dashboard_panel: "13108" # Operations in progress
          verdict: *lxd-verdict
          last_seen: *lxd-last_seen
          last_seen_local: *lxd-last_seen_local
          fault_period: >-
            {{ with printf "rackwatch_scrapes:lxd_period{alert=%q, cluster=%q, member=%q, description=%q}" $labels.alertname $labels.cluster $labels.member $labels.description | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}
          end_reason: '{{ with printf "lxd:rackwatch_alert:ended{alert=%q, cluster=%q, member=%q, description=%q}" $labels.alertname $labels.cluster $labels.member $labels.description | query }}{{ sortByLabel "end_reason" . | first | label "end_reason" }}{{ end }}'

      # Fires when: LXD or Incus reports a warning that no maintenance explains.
      # Delay: 15m. Key: ServerWarningActive.for
      - alert: ServerWarningActive
        expr: lxd:rackwatch_alert:merged{alertname="ServerWarningActive"}
        for: 15m # LXD resolves many of its warnings itself
        keep_firing_for: 3m
        labels: { severity: warning, component: lxd, maintenance: expected }
        annotations:
          summary: "The server warns{{ with $labels.member }} on {{ . }}{{ end }}: {{ $labels.warning }}"
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='ServerWarningActive', cluster=%q, member=%q, warning=%q})" $labels.cluster $labels.member $labels.warning | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            The server has had the warning "{{ $labels.warning }}" for 15 minutes. lxc (or incus)
            warning list shows them. Acknowledge them there when you know the cause.
          runbook_url: /runbooks/ServerWarningActive.md
          dashboard_url: /d/rackwatch-maintenance
          dashboard_panel: "40740" # Server warnings
          verdict: *lxd-verdict
          last_seen: *lxd-last_seen
          last_seen_local: *lxd-last_seen_local
          fault_period: >-
            {{ with printf "rackwatch_scrapes:lxd_period{alert=%q, cluster=%q, member=%q, warning=%q}" $labels.alertname $labels.cluster $labels.member $labels.warning | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}
          end_reason: '{{ with printf "lxd:rackwatch_alert:ended{alert=%q, cluster=%q, member=%q, warning=%q}" $labels.alertname $labels.cluster $labels.member $labels.warning | query }}{{ sortByLabel "end_reason" . | first | label "end_reason" }}{{ end }}'

      # Fires when: Automatic image updates are enabled, but LXD or Incus has stored no new image in a project for 45
      #   days.
      # Delay: none. Key: ImagesNotUpdated.for
      # Threshold: 45, applied by rackwatch. Key: ImagesNotUpdated
      - alert: ImagesNotUpdated
        expr: lxd:rackwatch_alert:merged{alertname="ImagesNotUpdated"}
        keep_firing_for: 3m
        labels: { severity: info, component: lxd }
        annotations:
          summary: Images{{ with $labels.project }}{{ if ne . "default" }} in project {{ . }}{{ end }}{{ end }} have not been updated for {{ $value | humanizeDuration }}
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='ImagesNotUpdated', cluster=%q, project=%q})" $labels.cluster $labels.project | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            The server searches for new images every few hours, but has stored none for {{ $value | humanizeDuration }}. New
            instances start with old packages and their vulnerabilities. Check in the log of LXD or Incus whether it reaches
            the image server.
          runbook_url: /runbooks/ImagesNotUpdated.md
          dashboard_url: /d/rackwatch-instances
          dashboard_panel: "92477" # Newest image by project
          verdict: *lxd-verdict
          last_seen: *lxd-last_seen
          last_seen_local: *lxd-last_seen_local
          fault_period: >-
            {{ with printf "rackwatch_scrapes:lxd_period{alert=%q, cluster=%q, project=%q}" $labels.alertname $labels.cluster $labels.project | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}
          end_reason: '{{ with printf "lxd:rackwatch_alert:ended{alert=%q, cluster=%q, project=%q}" $labels.alertname $labels.cluster $labels.project | query }}{{ sortByLabel "end_reason" . | first | label "end_reason" }}{{ end }}'

      # Fires when: A project uses more than 90 % of one of its limits.
      # Delay: 30m. Key: ProjectQuotaNear.for
      # Threshold: 0.9, applied by rackwatch. Key: ProjectQuotaNear
      - alert: ProjectQuotaNear
        expr: lxd:rackwatch_alert:merged{alertname="ProjectQuotaNear"}
        for: 30m # builds and migrations temporarily need space
        keep_firing_for: 3m
        labels: { severity: info, component: instances }
        annotations:
          summary: Project {{ $labels.project }} uses {{ $value | humanizePercentage }} of its {{ $labels.resource }}
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='ProjectQuotaNear', cluster=%q, project=%q, resource=%q})" $labels.cluster $labels.project $labels.resource | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            Project {{ $labels.project }} uses {{ $value | humanizePercentage }} of its limit for {{ $labels.resource }}. The
            server rejects anything above the limit. lxc (or incus) project info {{ $labels.project }} shows all limits.
          runbook_url: /runbooks/ProjectQuotaNear.md
          dashboard_url: /d/rackwatch-instances
          dashboard_panel: "66827" # Limits of the projects
          verdict: *lxd-verdict
          last_seen: *lxd-last_seen
          last_seen_local: *lxd-last_seen_local
          fault_period: >-
            {{ with printf "rackwatch_scrapes:lxd_period{alert=%q, cluster=%q, project=%q, resource=%q}" $labels.alertname $labels.cluster $labels.project $labels.resource | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}
          end_reason: '{{ with printf "lxd:rackwatch_alert:ended{alert=%q, cluster=%q, project=%q, resource=%q}" $labels.alertname $labels.cluster $labels.project $labels.resource | query }}{{ sortByLabel "end_reason" . | first | label "end_reason" }}{{ end }}'

      # Fires when: An instance or custom volume has a snapshot schedule (`snapshots.schedule`), but the last two
      #   scheduled snapshots were not created.
      # Delay: 1h. Key: SnapshotOverdue.for
      - alert: SnapshotOverdue
        expr: lxd:rackwatch_alert:merged{alertname="SnapshotOverdue"}
        for: 1h # the server creates its snapshots one after the other
        keep_firing_for: 3m
        labels: { severity: warning, component: instances }
        annotations:
          summary: Snapshots of {{ $labels.name }}{{ $labels.volume }}{{ with $labels.project }}{{ if ne . "default" }} ({{ . }}){{ end }}{{ end }} are overdue
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='SnapshotOverdue', cluster=%q, project=%q, name=%q, pool=%q, volume=%q})" $labels.cluster $labels.project $labels.name $labels.pool $labels.volume | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            According to the schedule, {{ with $labels.name }}instance {{ . }}{{ end }}{{ with $labels.volume }}volume
            {{ . }}{{ end }}{{ with $labels.project }}{{ if ne . "default" }} in project {{ . }}{{ end }}{{ end }} has missed two snapshots. Changes since the last snapshot are
            not protected. The log of the server shows the reason.
          runbook_url: /runbooks/SnapshotOverdue.md
          dashboard_url: /d/rackwatch-instances
          dashboard_panel: "95012" # Snapshots by schedule
          verdict: *lxd-verdict
          last_seen: *lxd-last_seen
          last_seen_local: *lxd-last_seen_local
          fault_period: >-
            {{ with printf "rackwatch_scrapes:lxd_period{alert=%q, cluster=%q, project=%q, name=%q, pool=%q, volume=%q}" $labels.alertname $labels.cluster $labels.project $labels.name $labels.pool $labels.volume | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}
          end_reason: '{{ with printf "lxd:rackwatch_alert:ended{alert=%q, cluster=%q, project=%q, name=%q, pool=%q, volume=%q}" $labels.alertname $labels.cluster $labels.project $labels.name $labels.pool $labels.volume | query }}{{ sortByLabel "end_reason" . | first | label "end_reason" }}{{ end }}'

      # Fires when: A file system of an instance, or a disk device with a quota, is more than 90 % full.
      # Delay: 30m. Key: InstanceDiskNearlyFull.for
      # Threshold: 0.9, applied by rackwatch. Key: InstanceDiskNearlyFull
      - alert: InstanceDiskNearlyFull
        expr: lxd:rackwatch_alert:merged{alertname="InstanceDiskNearlyFull"}
        for: 30m # a build or a database dump temporarily needs space
        keep_firing_for: 3m
        labels: { severity: warning, component: instances }
        annotations:
          summary: '{{ $labels.name }}{{ with $labels.project }}{{ if ne . "default" }} ({{ . }}){{ end }}{{ end }} uses {{ $value | humanizePercentage }} of a disk'
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='InstanceDiskNearlyFull', cluster=%q, project=%q, name=%q})" $labels.cluster $labels.project $labels.name | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            {{ $labels.name }}{{ with $labels.project }}{{ if ne . "default" }} in project {{ . }}{{ end }}{{ end }} uses {{ $value | humanizePercentage }} of a disk
            ({{ or $labels.mountpoint $labels.device }}). When it is full, programs in the instance fail at
            their next write. Run df there, then lxc (or incus) config device show {{ $labels.name }}{{ with $labels.project }}{{ if ne . "default" }} --project {{ . }}{{ end }}{{ end }}.
          runbook_url: /runbooks/InstanceDiskNearlyFull.md
          dashboard_url: /d/rackwatch-instance
          dashboard_panel: "66429" # File systems
          verdict: *lxd-verdict
          last_seen: *lxd-last_seen
          last_seen_local: *lxd-last_seen_local
          fault_period: *lxd-fault_period-4
          end_reason: *lxd-end_reason-4

      # Fires when: A managed network could not be started, or does not exist on all members.
      # Delay: 10m. Key: NetworkUnavailable.for
      - alert: NetworkUnavailable
        expr: lxd:rackwatch_alert:merged{alertname="NetworkUnavailable"}
        for: 10m # the server tries again every minute, and OVN may need to elect a leader first
        keep_firing_for: 3m
        labels: { severity: warning, component: network, maintenance: expected }
        annotations:
          summary: Network {{ $labels.network }}{{ with $labels.project }}{{ if ne . "default" }} ({{ . }}){{ end }}{{ end }} is not started{{ with $labels.member }} on {{ . }}{{ end }}
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='NetworkUnavailable', cluster=%q, project=%q, network=%q, member=%q})" $labels.cluster $labels.project $labels.network $labels.member | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            The server has not been able to start network {{ $labels.network }}{{ with $labels.project }}{{ if ne . "default" }} in project {{ . }}{{ end }}{{ end }} for ten minutes, or its creation is
            incomplete. Its instances start without a network, or not at all. Look for the reason in lxc (or incus) warning
            list, and in the log of the server.
          runbook_url: /runbooks/NetworkUnavailable.md
          dashboard_url: /d/rackwatch-network
          dashboard_panel: "19541" # Path to the internet
          verdict: *lxd-verdict
          last_seen: *lxd-last_seen
          last_seen_local: *lxd-last_seen_local
          fault_period: &lxd-fault_period-6 >-
            {{ with printf "rackwatch_scrapes:lxd_period{alert=%q, cluster=%q, project=%q, network=%q, member=%q}" $labels.alertname $labels.cluster $labels.project $labels.network $labels.member | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}
          end_reason: &lxd-end_reason-6 '{{ with printf "lxd:rackwatch_alert:ended{alert=%q, cluster=%q, project=%q, network=%q, member=%q}" $labels.alertname $labels.cluster $labels.project $labels.network $labels.member | query }}{{ sortByLabel "end_reason" . | first | label "end_reason" }}{{ end }}'

      # Fires when: Less than 5 % of the IPv4 addresses of a network are free.
      # Delay: 15m. Key: NetworkAddressesFew.for
      # Threshold: 0.05, applied by rackwatch. Key: NetworkAddressesFew
      - alert: NetworkAddressesFew
        expr: lxd:rackwatch_alert:merged{alertname="NetworkAddressesFew"}
        for: 15m # CI jobs temporarily create many instances
        keep_firing_for: 3m
        labels: { severity: warning, component: network }
        annotations:
          summary: "{{ range printf \"topk(1, ovn_network_info{cluster=%q, network=%q, project!=''})\" $labels.cluster $labels.network | query }}{{ if ne .Labels.project \"default\" }}{{ .Labels.project }}/{{ end }}{{ .Labels.lxd_network }}{{ else }}{{ $labels.network }}{{ end }}{{ with $labels.member }} on {{ . }}{{ end }} has {{ $value | humanizePercentage }} of its addresses left"
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='NetworkAddressesFew', cluster=%q, project=%q, network=%q, member=%q})" $labels.cluster $labels.project $labels.network $labels.member | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            {{ $value | humanizePercentage }} of the IPv4 addresses of network {{ range printf "topk(1, ovn_network_info{cluster=%q, network=%q, project!=''})" $labels.cluster $labels.network | query }}{{ if ne .Labels.project "default" }}{{ .Labels.project }}/{{ end }}{{ .Labels.lxd_network }}{{ else }}{{ $labels.network }}{{ end }} are free. When none is left, new
            instances start without an address and without an error. Check for reserved ranges and for leases of deleted
            instances, then extend the range or the subnet.
          runbook_url: /runbooks/NetworkAddressesFew.md
          dashboard_url: /d/rackwatch-network
          dashboard_panel: "61773" # Networks
          verdict: *lxd-verdict
          last_seen: *lxd-last_seen
          last_seen_local: *lxd-last_seen_local
          fault_period: *lxd-fault_period-6
          end_reason: *lxd-end_reason-6

      # Fires when: A peering between two OVN networks only exists on one side.
      # Delay: 1h. Key: NetworkPeerDown.for
      - alert: NetworkPeerDown
        expr: lxd:rackwatch_alert:merged{alertname="NetworkPeerDown"}
        for: 1h # both peers are created manually, possibly by different people
        keep_firing_for: 3m
        labels: { severity: warning, component: network }
        annotations:
          summary: Peer {{ $labels.peer }} of network {{ $labels.network }}{{ with $labels.project }}{{ if ne . "default" }} ({{ . }}){{ end }}{{ end }} is not connected
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='NetworkPeerDown', cluster=%q, project=%q, network=%q, peer=%q})" $labels.cluster $labels.project $labels.network $labels.peer | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            The peer {{ $labels.peer }} of network {{ $labels.network }}{{ with $labels.project }}{{ if ne . "default" }} in project {{ . }}{{ end }}{{ end }} has been
            {{ $labels.state }} for an hour. The other network lacks the corresponding peer, so instances of the two networks
            cannot reach each other. Run lxc (or incus) network peer list {{ $labels.network }}{{ with $labels.project }}{{ if ne . "default" }} --project {{ . }}{{ end }}{{ end }}.
          runbook_url: /runbooks/NetworkPeerDown.md
          dashboard_url: /d/rackwatch-network
          dashboard_panel: "19541" # Path to the internet
          verdict: *lxd-verdict
          last_seen: *lxd-last_seen
          last_seen_local: *lxd-last_seen_local
          fault_period: >-
            {{ with printf "rackwatch_scrapes:lxd_period{alert=%q, cluster=%q, project=%q, network=%q, peer=%q}" $labels.alertname $labels.cluster $labels.project $labels.network $labels.peer | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}
          end_reason: '{{ with printf "lxd:rackwatch_alert:ended{alert=%q, cluster=%q, project=%q, network=%q, peer=%q}" $labels.alertname $labels.cluster $labels.project $labels.network $labels.peer | query }}{{ sortByLabel "end_reason" . | first | label "end_reason" }}{{ end }}'

      # Fires when: A network link of a member has no carrier.
      # Delay: 2m. Key: LinkDown.for
      - alert: LinkDown
        expr: lxd:rackwatch_alert:merged{alertname="LinkDown"}
        for: 2m # spanning tree and LACP take up to a minute
        keep_firing_for: 3m
        labels: { severity: warning, component: network, absent: "{{ $labels.member }}", scope: member }
        annotations:
          summary: "{{ $labels.device }} ({{ $labels.role }}) on {{ $labels.member }} is down"
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='LinkDown', cluster=%q, member=%q, device=%q})" $labels.cluster $labels.member $labels.device | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            The {{ $labels.role }} link {{ $labels.device }} of {{ $labels.member }} has had no carrier for two minutes. Run ip
            -br link there, then check the port of the switch and the cable.
          runbook_url: /runbooks/LinkDown.md
          dashboard_url: /d/rackwatch-network
          dashboard_panel: "40867" # Links by member
          verdict: *lxd-verdict
          last_seen: *lxd-last_seen
          last_seen_local: *lxd-last_seen_local
          fault_period: &lxd-fault_period-7 >-
            {{ with printf "rackwatch_scrapes:lxd_period{alert=%q, cluster=%q, member=%q, device=%q}" $labels.alertname $labels.cluster $labels.member $labels.device | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}
          end_reason: &lxd-end_reason-7 '{{ with printf "lxd:rackwatch_alert:ended{alert=%q, cluster=%q, member=%q, device=%q}" $labels.alertname $labels.cluster $labels.member $labels.device | query }}{{ sortByLabel "end_reason" . | first | label "end_reason" }}{{ end }}'

      # Fires when: A direct link between two members has no carrier, although both are online.
      # Delay: 2m. Key: MeshLinkDown.for
      - alert: MeshLinkDown
        expr: lxd:rackwatch_alert:merged{alertname="MeshLinkDown"}
        for: 2m # LACP takes up to a minute
        keep_firing_for: 3m
        labels: { severity: warning, component: network, maintenance: expected }
        annotations:
          summary: Mesh link {{ $labels.device }} on {{ $labels.member }} is down
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='MeshLinkDown', cluster=%q, member=%q, device=%q})" $labels.cluster $labels.member $labels.device | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            The mesh bond {{ $labels.device }} of {{ $labels.member }} has had no carrier for two minutes. Traffic of Ceph and
            OVN uses a longer path, or is interrupted. Run ip -br link on both members, then check the cables.
          runbook_url: /runbooks/MeshLinkDown.md
          dashboard_url: /d/rackwatch-network
          dashboard_panel: "40867" # Links by member
          verdict: *lxd-verdict
          last_seen: *lxd-last_seen
          last_seen_local: *lxd-last_seen_local
          fault_period: *lxd-fault_period-7
          end_reason: *lxd-end_reason-7

      # Fires when: A port of a bond has no link.
      # Delay: 2m. Key: BondLegLost.for
      - alert: BondLegLost
        expr: lxd:rackwatch_alert:merged{alertname="BondLegLost"}
        for: 2m # LACP takes up to a minute
        keep_firing_for: 3m
        labels: { severity: warning, component: network, absent: "{{ $labels.member }}", scope: member }
        annotations:
          summary: "{{ $labels.device }} on {{ $labels.member }} has lost {{ $value }} of its legs"
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='BondLegLost', cluster=%q, member=%q, device=%q})" $labels.cluster $labels.member $labels.device | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            The bond {{ $labels.device }} ({{ $labels.role }}) of {{ $labels.member }} lacks {{ $value }} of its legs, and may
            have no redundancy left. cat /proc/net/bonding/{{ $labels.device }} shows the port. Then check its cable.
          runbook_url: /runbooks/BondLegLost.md
          dashboard_url: /d/rackwatch-network
          dashboard_panel: "40867" # Links by member
          verdict: *lxd-verdict
          last_seen: *lxd-last_seen
          last_seen_local: *lxd-last_seen_local
          fault_period: *lxd-fault_period-7
          end_reason: *lxd-end_reason-7

      # Fires when: A port of a bond between two members has no link, and both members are online.
      # Delay: 2m. Key: MeshBondLegLost.for
      - alert: MeshBondLegLost
        expr: lxd:rackwatch_alert:merged{alertname="MeshBondLegLost"}
        for: 2m # LACP takes up to a minute
        keep_firing_for: 3m
        labels: { severity: warning, component: network, maintenance: expected }
        annotations:
          summary: Mesh bond {{ $labels.device }} on {{ $labels.member }} has lost {{ $value }} of its legs
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='MeshBondLegLost', cluster=%q, member=%q, device=%q})" $labels.cluster $labels.member $labels.device | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            The mesh bond {{ $labels.device }} of {{ $labels.member }} lacks {{ $value }} of its legs, which reduces Ceph's
            bandwidth. cat /proc/net/bonding/{{ $labels.device }} shows the port. Then check its cable.
          runbook_url: /runbooks/MeshBondLegLost.md
          dashboard_url: /d/rackwatch-network
          dashboard_panel: "40867" # Links by member
          verdict: *lxd-verdict
          last_seen: *lxd-last_seen
          last_seen_local: *lxd-last_seen_local
          fault_period: *lxd-fault_period-7
          end_reason: *lxd-end_reason-7

      # Fires when: A network link uses more than 80 % of its speed in one direction.
      # Delay: 15m. Key: LinkBusy.for
      # Threshold: 0.8. Key: LinkBusy
      # Above 0.8, queues and latency grow, and the average hides peaks that are already too high.
      - alert: LinkBusy
        expr: rackwatch_scrapes:link_utilization > 0.8
        for: 15m # a backup or recovery of Ceph may fill a link for some minutes
        keep_firing_for: 5m
        labels: { severity: warning, component: network, maintenance: expected }
        annotations:
          summary: "{{ $labels.device }} ({{ $labels.role }}) on {{ $labels.member }} uses {{ $value | humanizePercentage }} of its speed"
          description: >-
            The {{ $labels.role }} link {{ $labels.device }} of {{ $labels.member }} has used
            {{ $value | humanizePercentage }} of its speed for 15 minutes. The dashboard shows which project sends the traffic.
          runbook_url: /runbooks/LinkBusy.md
          dashboard_url: /d/rackwatch-network
          dashboard_panel: "12045" # Busiest links
          verdict: *lxd-verdict
          last_seen: *lxd-last_seen
          last_seen_local: *lxd-last_seen_local

      # Fires when: A network forward or load balancer has a target address that no instance of its network has.
      # Delay: 7m. Key: ForwardTargetMissing.for
      - alert: ForwardTargetMissing
        expr: lxd:rackwatch_alert:merged{alertname="ForwardTargetMissing"}
        for: 7m # the addresses of an instance are read every five minutes
        keep_firing_for: 3m
        labels: { severity: warning, component: network }
        annotations:
          summary: The {{ reReplaceAll "(^| )default/" "$1" $labels.name }} has a target that no instance has
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='ForwardTargetMissing', cluster=%q, thing=%q})" $labels.cluster $labels.thing | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            Connections to this target fail. Its instance has got another address, has left the bridge, or was
            deleted. Compare lxc (or incus) list with the forward or load balancer, correct the target, and give the instance a
            fixed address.
          runbook_url: /runbooks/ForwardTargetMissing.md
          dashboard_url: /d/rackwatch-network
          dashboard_panel: "59633" # Faults
          verdict: *lxd-verdict
          last_seen: *lxd-last_seen
          last_seen_local: *lxd-last_seen_local
          fault_period: *lxd-fault_period-3
          end_reason: *lxd-end_reason-3
