# Generated from src/checks, src/rules and the runbooks by `npm run rules`.
# The comment above each alert says when it fires. "Key" is the key under `limits:` in rackwatch.yaml. The thresholds that
# rackwatch applies are not part of the rules: if you change one later, its comment keeps the old value.
groups:
  # NSD, from its control channel. dns.yml has the alerts about its responses.
  - name: nsd
    rules:
      # What each process of rackwatch finds. While it is absent, starts or is too old, and no replica takes over, the series
      # of firing alerts stay. The others only outlast one failed scrape, because their `for` would run on without evidence.
      - record: nsd:rackwatch_alert:held
        expr: >-
          label_replace(rackwatch_alert{rule_file="nsd"} unless (rackwatch_alert{alert="NsdDown"} and on (cluster, instance) instance:rackwatch_answers:cut_off), "alertname", "$1", "alert", "(.*)")
          or (nsd:rackwatch_alert:held and on (cluster, job, instance) idelta(up[5m]) == -1 or nsd:rackwatch_alert:held and on (cluster, alertname, name, project, thing, zone) ALERTS{alertstate="firing"})
          and on (cluster, job, instance) up unless on (cluster, job, instance) rackwatch_replica_rank > 0 unless on (cluster, sources) rackwatch_replica_rank > 0
      # The firing alerts that no replica reports any more, with the reason.
      - record: nsd:rackwatch_alert:ended
        expr: >-
          max without (instance, replica, job) (label_replace(rackwatch_alert_ended_info{rule_file="nsd"}, "alertname", "$1", "alert", "(.*)"))
          and on (cluster, alertname, name, project, thing, zone) ALERTS{alertstate="firing"} unless on (cluster, alertname, name, project, thing, zone) nsd:rackwatch_alert:held
      # 1 in the first evaluation with that reason. Prometheus only updates annotations while an expression is true, so
      # the alert gets its last series once more. If Prometheus stops instead, the closing message is neutral.
      - record: nsd:rackwatch_alert:closing
        expr: (nsd:rackwatch_alert:ended unless nsd:rackwatch_alert:closing) or 0 * nsd:rackwatch_alert:ended
      # The same for all replicas, with the label `explained` if another message covers the fault. A new label would
      # end an alert, so one that has fired stays as it is.
      - record: nsd:rackwatch_alert:merged
        expr: >-
          label_replace(max without (instance, replica, job, alert, rule_file, sources, explained_by, away) (nsd:rackwatch_alert:held) and on (cluster, alertname, name, project, thing, zone) (
          nsd:rackwatch_alert:held{explained_by="maintenance"}
          or nsd:rackwatch_alert:held{explained_by="cause"} unless on (cluster, instance) instance:rackwatch_answers:cut_off
          or nsd:rackwatch_alert:held{explained_by!=""} and on (cluster, job, instance) (instance:rackwatch_replica_rank:speaker or rackwatch_outage_info and on (cluster, outage) ALERTS{alertname="Outage"})
          or nsd:rackwatch_alert:held and on (cluster, away) member:rackwatch_alert:away
          ) unless on (cluster, alertname, name, project, thing, zone) ALERTS{alertstate="firing", explained=""}, "explained", "true", "", "")
          or ignoring (explained) max without (instance, replica, job, alert, rule_file, sources, explained_by, away) (nsd:rackwatch_alert:held)
          or last_over_time(nsd:rackwatch_alert:merged[2m30s]) and on (cluster, alertname, name, project, thing, zone) nsd:rackwatch_alert:closing == 1 and on (cluster, alertname, name, project, thing, zone, explained) ALERTS{alertstate="firing"}
      # The time zone of rackwatch, also while it is down. See "Times in messages" in alerts/README.md.
      - record: nsd:rackwatch_utc_offset_seconds:last
        expr: topk by (cluster) (1, max by (cluster, utc_offset) (rackwatch_utc_offset_seconds)) or on (cluster) nsd:rackwatch_utc_offset_seconds:last and on (cluster) up
      # The local time of the next scrape, for an alert that ends before rackwatch has dated the end of its fault. While
      # rackwatch is absent, the times stay as long as their alerts.
      - record: rackwatch_scrapes:nsd_period
        expr: >-
          max without (instance, replica, job) ((rackwatch_alert_last_seen_timestamp_seconds{rule_file="nsd"} + clamp_max(idelta(rackwatch_alert_last_seen_timestamp_seconds{rule_file="nsd"}[5m]), 120) or rackwatch_alert_last_seen_timestamp_seconds{rule_file="nsd"}) + on (cluster) group_left (utc_offset) nsd:rackwatch_utc_offset_seconds:last)
          or on (cluster, alert) rackwatch_scrapes:nsd_period and on (cluster, alert) (nsd:rackwatch_alert:held or nsd:rackwatch_alert:ended)
      # Each `rackwatch_scrapes:*` rule records the maximum of all rackwatch replicas. While scrapes fail, it keeps its last
      # values for five minutes (`:lost`). After that, it repeats them for one evaluation every few minutes (`:down`), so that
      # `keep_firing_for` keeps firing alerts active and `for` prevents new ones. See "Failed scrapes" in alerts/README.md.
      - record: nsd:rackwatch_scrapes:lost
        expr: group by (cluster) (last_over_time({__name__=~"rackwatch_build_info|rackwatch_target_up"}[5m])) unless on (cluster) {__name__=~"rackwatch_build_info|rackwatch_target_up"}
      - record: nsd:rackwatch_scrapes:down
        expr: max by (cluster) (up{exporter="rackwatch"} or up{job="rackwatch"} or up and on (cluster, job, instance) instance:rackwatch_scrapes:success_ratio2m) == 0 unless on (cluster) (last_over_time(rackwatch_build_info[6m]) or last_over_time(nsd:rackwatch_scrapes:down[2m30s]))
      - record: rackwatch_scrapes:nsd_zone_state
        expr: max without (instance, replica, job) (nsd_zone_state) or rackwatch_scrapes:nsd_zone_state and on (cluster) nsd:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:nsd_zone_state[5m]) and on (cluster) nsd:rackwatch_scrapes:down
      # Faults that `rackwatch accept` has accepted. The last line of an alert excludes them.
      - record: rackwatch_scrapes:nsd_accepted
        expr: max without (instance, replica, job) (rackwatch_alert_accepted_info) or rackwatch_scrapes:nsd_accepted and on (cluster) nsd:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:nsd_accepted[5m]) and on (cluster) nsd:rackwatch_scrapes:down
      # The alerts with PromQL that need no message. They get the label `explained`, unless they have fired without it.
      - record: nsd:rackwatch_alert_explained_info:speaker
        expr: >-
          (rackwatch_alert_explained_info{rule_file="nsd"}
          or nsd:rackwatch_alert_explained_info:speaker unless on (cluster, job, instance) rackwatch_replica_rank > 0) and on (cluster, job, instance) instance:rackwatch_replica_rank:speaker

      # Fires when: NSD does not answer on its control channel, although its instance runs.
      # Delay: 2m. Key: NsdDown.for
      - alert: NsdDown
        expr: nsd:rackwatch_alert:merged{alertname="NsdDown"}
        for: 2m # longer than a restart, or the start of a container that was moved
        keep_firing_for: 3m
        labels: { severity: warning, component: services, absent: "{{ $labels.member }}", scope: member }
        annotations:
          summary: NSD in {{ $labels.name }} does not answer its control channel
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='NsdDown', cluster=%q, project=%q, name=%q})" $labels.cluster $labels.project $labels.name | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            {{ $labels.name }}{{ with $labels.member }} on {{ . }}{{ end }} runs, but NSD in it has stopped, or its process
            for zone transfers hangs. In the latter case it still answers with its current zones, but gets no updates. Run
            nsd-control status in the instance to see which.
          runbook_url: /runbooks/NsdDown.md
          dashboard_url: /d/rackwatch-dns
          dashboard_panel: "60459" # Servers
          # The state of the alert's cluster and its causes, as on the overview. Notifications start with this text.
          verdict: &nsd-verdict >-
            {{ $cluster := $labels.cluster }}{{ range printf "topk(1, rackwatch_verdict{cluster=%q, part='cluster'} == 1)" $cluster | query -}}
            {{ if eq .Labels.state "ok" }}rackwatch finds no outage{{ else if eq .Labels.state "unknown" }}The overall state is unknown{{ else }}The overall state is {{ .Labels.state }}
            {{- range printf "max(rackwatch_verdict_instances_down{cluster=%q}) > 0" $cluster | query }}, with {{ .Value }} instance{{ if ne .Value 1.0 }}s{{ end }} down{{ end }}
            {{- range printf "topk(1, count by (cause_thing) (rackwatch_finding_cause_info{cluster=%q, cause_thing=~'(server|instance|osd|link|supply)[.].+'} and on (cluster, check, thing) rackwatch_finding{state=%q}))" $cluster .Labels.state | query }}
            {{- range printf "topk(1, rackwatch_finding{cluster=%q, thing=%q})" $cluster .Labels.cause_thing | query }}, mainly because of {{ if match "Maintenance|Evacuated" .Labels.check }}the maintenance of {{ end }}{{ reReplaceAll "^default/" "" .Labels.name }}{{ end }}{{ end }}{{ end }}.
            {{- end }}
          # The last minute in which the condition was true, in UTC.
          last_seen: &nsd-last_seen '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
          # The same in the time zone of rackwatch.
          last_seen_local: &nsd-last_seen_local '{{ range printf "time() + nsd:rackwatch_utc_offset_seconds:last{cluster=%q}" $labels.cluster | query }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}'
          fault_period: >-
            {{ with printf "rackwatch_scrapes:nsd_period{alert=%q, cluster=%q, project=%q, name=%q}" $labels.alertname $labels.cluster $labels.project $labels.name | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}
          end_reason: '{{ with printf "nsd:rackwatch_alert:ended{alert=%q, cluster=%q, project=%q, name=%q}" $labels.alertname $labels.cluster $labels.project $labels.name | query }}{{ sortByLabel "end_reason" . | first | label "end_reason" }}{{ end }}'

      # Fires when: NSD rejects a catalog zone as invalid.
      # Delay: 10m. Key: NsdCatalogInvalid.for
      - alert: NsdCatalogInvalid
        expr: nsd:rackwatch_alert:merged{alertname="NsdCatalogInvalid"}
        for: 10m # the next version of the catalog may be valid
        keep_firing_for: 3m
        labels: { severity: warning, component: services, absent: "{{ $labels.member }}", scope: member }
        annotations:
          summary: 'NSD rejects a catalog zone: {{ reReplaceAll "(^| )default/" "$1" $labels.name }}'
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='NsdCatalogInvalid', cluster=%q, thing=%q})" $labels.cluster $labels.thing | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            The server neither adds new zones nor removes old ones until the catalog is valid. It still answers the zones that
            it has. nsd-control zonestatus shows the reason.
          runbook_url: /runbooks/NsdCatalogInvalid.md
          dashboard_url: /d/rackwatch-dns
          dashboard_panel: "59633" # Faults
          verdict: *nsd-verdict
          last_seen: *nsd-last_seen
          last_seen_local: *nsd-last_seen_local
          fault_period: >-
            {{ with printf "rackwatch_scrapes:nsd_period{alert=%q, cluster=%q, thing=%q}" $labels.alertname $labels.cluster $labels.thing | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}
          end_reason: '{{ with printf "nsd:rackwatch_alert:ended{alert=%q, cluster=%q, thing=%q}" $labels.alertname $labels.cluster $labels.thing | query }}{{ sortByLabel "end_reason" . | first | label "end_reason" }}{{ end }}'

      # Fires when: A zone has expired, because NSD has not reached its primary for as long as the expiry time in the SOA
      #   record.
      # Delay: 2m. Key: NsdZoneExpired.for
      - alert: NsdZoneExpired
        expr: nsd:rackwatch_alert:merged{alertname="NsdZoneExpired"}
        for: 2m # short, because NSD has already failed to refresh the zone for days
        keep_firing_for: 3m
        labels: { severity: warning, component: services }
        annotations:
          summary: Zone {{ $labels.zone }} has expired in {{ $labels.name }}
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='NsdZoneExpired', cluster=%q, project=%q, name=%q, zone=%q})" $labels.cluster $labels.project $labels.name $labels.zone | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            NSD in {{ $labels.name }} answers {{ $labels.zone }} with SERVFAIL, because it has not reached the primary server
            before the zone expired. Resolvers use the other servers until the zone expires there as well. Check the
            connection to the primary server.
          runbook_url: /runbooks/NsdZoneExpired.md
          dashboard_url: /d/rackwatch-dns
          dashboard_panel: "62140" # Zones
          verdict: *nsd-verdict
          last_seen: *nsd-last_seen
          last_seen_local: *nsd-last_seen_local
          fault_period: >-
            {{ with printf "rackwatch_scrapes:nsd_period{alert=%q, cluster=%q, project=%q, name=%q, zone=%q}" $labels.alertname $labels.cluster $labels.project $labels.name $labels.zone | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}
          end_reason: '{{ with printf "nsd:rackwatch_alert:ended{alert=%q, cluster=%q, project=%q, name=%q, zone=%q}" $labels.alertname $labels.cluster $labels.project $labels.name $labels.zone | query }}{{ sortByLabel "end_reason" . | first | label "end_reason" }}{{ end }}'

      # Fires when: NSD cannot reach the primary of a zone to refresh it.
      # Delay: 1h. Key: NsdZoneNotRefreshed.for
      - alert: NsdZoneNotRefreshed
        expr: >-
          ((rackwatch_scrapes:nsd_zone_state{state="refreshing"} == 1)
          unless on (cluster, project, name, zone) rackwatch_scrapes:nsd_accepted{alert="NsdZoneNotRefreshed"})
          * on (cluster, project, name, zone) group_left (explained) topk by (cluster, project, name, zone) (1, nsd:rackwatch_alert_explained_info:speaker{alert="NsdZoneNotRefreshed"})
          unless on (cluster, project, name, zone) ALERTS{alertname="NsdZoneNotRefreshed", alertstate="firing", explained=""}
          or ignoring (explained) ((rackwatch_scrapes:nsd_zone_state{state="refreshing"} == 1)
          unless on (cluster, project, name, zone) rackwatch_scrapes:nsd_accepted{alert="NsdZoneNotRefreshed"})
        for: 1h # longer than a reboot of the primary server and some attempts after it
        keep_firing_for: 5m
        labels: { severity: warning, component: services }
        annotations:
          summary: NSD in {{ $labels.name }} cannot refresh {{ $labels.zone }}
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='NsdZoneNotRefreshed', cluster=%q, project=%q, name=%q, zone=%q})" $labels.cluster $labels.project $labels.name $labels.zone | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            The primary server of {{ $labels.zone }} has not responded to NSD in {{ $labels.name }} for an hour. NSD still
            answers with its current data, but only until the zone expires. Run nsd-control zonestatus in the instance, then
            check the connection to the primary server, and the TSIG key of the transfer.
          runbook_url: /runbooks/NsdZoneNotRefreshed.md
          dashboard_url: /d/rackwatch-dns
          dashboard_panel: "62140" # Zones
          verdict: *nsd-verdict
          last_seen: *nsd-last_seen
          last_seen_local: *nsd-last_seen_local
