# Generated from src/checks, src/rules and the runbooks by `npm run rules`.
# The comment above each alert says when it fires. "Key" is the key under `limits:` in rackwatch.yaml. The thresholds that
# rackwatch applies are not part of the rules: if you change one later, its comment keeps the old value.
groups:
  # unbound, from its own statistics. dns.yml has the alerts about its responses.
  - name: unbound
    rules:
      # What each process of rackwatch finds. While it is absent, starts or is too old, and no replica takes over, the series
      # of firing alerts stay. The others only outlast one failed scrape, because their `for` would run on without evidence.
      - record: unbound:rackwatch_alert:held
        expr: >-
          label_replace(rackwatch_alert{rule_file="unbound"} unless (rackwatch_alert{alert="UnboundDown"} and on (cluster, instance) instance:rackwatch_answers:cut_off), "alertname", "$1", "alert", "(.*)")
          or (unbound:rackwatch_alert:held and on (cluster, job, instance) idelta(up[5m]) == -1 or unbound:rackwatch_alert:held and on (cluster, alertname, name, project) ALERTS{alertstate="firing"})
          and on (cluster, job, instance) up unless on (cluster, job, instance) rackwatch_replica_rank > 0 unless on (cluster, sources) rackwatch_replica_rank > 0
      # The firing alerts that no replica reports any more, with the reason.
      - record: unbound:rackwatch_alert:ended
        expr: >-
          max without (instance, replica, job) (label_replace(rackwatch_alert_ended_info{rule_file="unbound"}, "alertname", "$1", "alert", "(.*)"))
          and on (cluster, alertname, name, project) ALERTS{alertstate="firing"} unless on (cluster, alertname, name, project) unbound:rackwatch_alert:held
      # 1 in the first evaluation with that reason. Prometheus only updates annotations while an expression is true, so
      # the alert gets its last series once more. If Prometheus stops instead, the closing message is neutral.
      - record: unbound:rackwatch_alert:closing
        expr: (unbound:rackwatch_alert:ended unless unbound:rackwatch_alert:closing) or 0 * unbound:rackwatch_alert:ended
      # The same for all replicas, with the label `explained` if another message covers the fault. A new label would
      # end an alert, so one that has fired stays as it is.
      - record: unbound:rackwatch_alert:merged
        expr: >-
          label_replace(max without (instance, replica, job, alert, rule_file, sources, explained_by, away) (unbound:rackwatch_alert:held) and on (cluster, alertname, name, project) (
          unbound:rackwatch_alert:held{explained_by="maintenance"}
          or unbound:rackwatch_alert:held{explained_by="cause"} unless on (cluster, instance) instance:rackwatch_answers:cut_off
          or unbound:rackwatch_alert:held{explained_by!=""} and on (cluster, job, instance) (instance:rackwatch_replica_rank:speaker or rackwatch_outage_info and on (cluster, outage) ALERTS{alertname="Outage"})
          or unbound:rackwatch_alert:held and on (cluster, away) member:rackwatch_alert:away
          ) unless on (cluster, alertname, name, project) ALERTS{alertstate="firing", explained=""}, "explained", "true", "", "")
          or ignoring (explained) max without (instance, replica, job, alert, rule_file, sources, explained_by, away) (unbound:rackwatch_alert:held)
          or last_over_time(unbound:rackwatch_alert:merged[2m30s]) and on (cluster, alertname, name, project) unbound:rackwatch_alert:closing == 1 and on (cluster, alertname, name, project, explained) ALERTS{alertstate="firing"}
      # The time zone of rackwatch, also while it is down. See "Times in messages" in alerts/README.md.
      - record: unbound:rackwatch_utc_offset_seconds:last
        expr: topk by (cluster) (1, max by (cluster, utc_offset) (rackwatch_utc_offset_seconds)) or on (cluster) unbound:rackwatch_utc_offset_seconds:last and on (cluster) up
      # The local time of the next scrape, for an alert that ends before rackwatch has dated the end of its fault. While
      # rackwatch is absent, the times stay as long as their alerts.
      - record: rackwatch_scrapes:unbound_period
        expr: >-
          max without (instance, replica, job) ((rackwatch_alert_last_seen_timestamp_seconds{rule_file="unbound"} + clamp_max(idelta(rackwatch_alert_last_seen_timestamp_seconds{rule_file="unbound"}[5m]), 120) or rackwatch_alert_last_seen_timestamp_seconds{rule_file="unbound"}) + on (cluster) group_left (utc_offset) unbound:rackwatch_utc_offset_seconds:last)
          or on (cluster, alert) rackwatch_scrapes:unbound_period and on (cluster, alert) (unbound:rackwatch_alert:held or unbound:rackwatch_alert:ended)
      - record: unbound:queries_dropped:rate5m
        expr: >-
          rate(unbound_request_list_exceeded_total[5m]) > 0
          or rate(unbound_request_list_overwritten_total[5m]) > 0
          or rate(unbound_queries_discard_timeout_total[5m]) > 0
          or rate(unbound_queries_wait_limit_total[5m]) > 0
          or rate(unbound_queries_replyaddr_limit_total[5m]) > 0
          or rate(unbound_queries_ip_ratelimited_total[5m]) > 0
          or rate(unbound_queries_timed_out_total[5m]) > 0
      # Each `rackwatch_scrapes:*` rule records the maximum of all rackwatch replicas. While scrapes fail, it keeps its last
      # values for five minutes (`:lost`). After that, it repeats them for one evaluation every few minutes (`:down`), so that
      # `keep_firing_for` keeps firing alerts active and `for` prevents new ones. See "Failed scrapes" in alerts/README.md.
      - record: unbound:rackwatch_scrapes:lost
        expr: group by (cluster) (last_over_time({__name__=~"rackwatch_build_info|rackwatch_target_up"}[5m])) unless on (cluster) {__name__=~"rackwatch_build_info|rackwatch_target_up"}
      - record: unbound:rackwatch_scrapes:down
        expr: max by (cluster) (up{exporter="rackwatch"} or up{job="rackwatch"} or up and on (cluster, job, instance) instance:rackwatch_scrapes:success_ratio2m) == 0 unless on (cluster) (last_over_time(rackwatch_build_info[6m]) or last_over_time(unbound:rackwatch_scrapes:down[2m30s]))
      - record: rackwatch_scrapes:unbound_dropped
        expr: max without (instance, replica, job) (unbound:queries_dropped:rate5m) or rackwatch_scrapes:unbound_dropped and on (cluster) unbound:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:unbound_dropped[5m]) and on (cluster) unbound:rackwatch_scrapes:down
      - record: rackwatch_scrapes:unbound_up
        expr: max without (instance, replica, job) (unbound_up) or rackwatch_scrapes:unbound_up and on (cluster) unbound:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:unbound_up[5m]) and on (cluster) unbound:rackwatch_scrapes:down
      # Faults that `rackwatch accept` has accepted. The last line of an alert excludes them.
      - record: rackwatch_scrapes:unbound_accepted
        expr: max without (instance, replica, job) (rackwatch_alert_accepted_info) or rackwatch_scrapes:unbound_accepted and on (cluster) unbound:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:unbound_accepted[5m]) and on (cluster) unbound:rackwatch_scrapes:down
      - record: rackwatch_scrapes:unbound_answers
        expr: max without (instance, replica, job) (rate(unbound_answer_rcodes_total[10m]) and unbound_answer_rcodes_total) or rackwatch_scrapes:unbound_answers and on (cluster) unbound:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:unbound_answers[5m]) and on (cluster) unbound:rackwatch_scrapes:down
      # The alerts with PromQL that need no message. They get the label `explained`, unless they have fired without it.
      - record: unbound:rackwatch_alert_explained_info:speaker
        expr: >-
          (rackwatch_alert_explained_info{rule_file="unbound"}
          or unbound:rackwatch_alert_explained_info:speaker unless on (cluster, job, instance) rackwatch_replica_rank > 0) and on (cluster, job, instance) instance:rackwatch_replica_rank:speaker

      # Fires when: unbound does not answer on its control channel, although the instance that hosts it is running.
      # Delay: 2m. Key: UnboundDown.for
      - alert: UnboundDown
        expr: unbound:rackwatch_alert:merged{alertname="UnboundDown"}
        for: 2m # longer than a restart, or the start of a container that was moved
        keep_firing_for: 3m
        labels: { severity: warning, component: services, absent: "{{ $labels.member }}", scope: member }
        annotations:
          summary: unbound in {{ $labels.name }} does not answer its control channel
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='UnboundDown', cluster=%q, project=%q, name=%q})" $labels.cluster $labels.project $labels.name | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            {{ $labels.name }}{{ with $labels.member }} on {{ . }}{{ end }} runs, but unbound in it has stopped or hangs. If
            its control channel hangs, it does not answer DNS queries either. unbound-control status in the instance shows
            whether it has stopped or hangs.
          runbook_url: /runbooks/UnboundDown.md
          dashboard_url: /d/rackwatch-dns
          dashboard_panel: "60459" # Servers
          # The state of the alert's cluster and its causes, as on the overview. Notifications start with this text.
          verdict: &unbound-verdict >-
            {{ $cluster := $labels.cluster }}{{ range printf "topk(1, rackwatch_verdict{cluster=%q, part='cluster'} == 1)" $cluster | query -}}
            {{ if eq .Labels.state "ok" }}rackwatch finds no outage{{ else if eq .Labels.state "unknown" }}The overall state is unknown{{ else }}The overall state is {{ .Labels.state }}
            {{- range printf "max(rackwatch_verdict_instances_down{cluster=%q}) > 0" $cluster | query }}, with {{ .Value }} instance{{ if ne .Value 1.0 }}s{{ end }} down{{ end }}
            {{- range printf "topk(1, count by (cause_thing) (rackwatch_finding_cause_info{cluster=%q, cause_thing=~'(server|instance|osd|link|supply)[.].+'} and on (cluster, check, thing) rackwatch_finding{state=%q}))" $cluster .Labels.state | query }}
            {{- range printf "topk(1, rackwatch_finding{cluster=%q, thing=%q})" $cluster .Labels.cause_thing | query }}, mainly because of {{ if match "Maintenance|Evacuated" .Labels.check }}the maintenance of {{ end }}{{ reReplaceAll "^default/" "" .Labels.name }}{{ end }}{{ end }}{{ end }}.
            {{- end }}
          # The last minute in which the condition was true, in UTC.
          last_seen: &unbound-last_seen '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
          # The same in the time zone of rackwatch.
          last_seen_local: &unbound-last_seen_local '{{ range printf "time() + unbound:rackwatch_utc_offset_seconds:last{cluster=%q}" $labels.cluster | query }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}'
          fault_period: >-
            {{ with printf "rackwatch_scrapes:unbound_period{alert=%q, cluster=%q, project=%q, name=%q}" $labels.alertname $labels.cluster $labels.project $labels.name | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}
          end_reason: '{{ with printf "unbound:rackwatch_alert:ended{alert=%q, cluster=%q, project=%q, name=%q}" $labels.alertname $labels.cluster $labels.project $labels.name | query }}{{ sortByLabel "end_reason" . | first | label "end_reason" }}{{ end }}'

      # Fires when: unbound drops queries, because its request list is full or the queries exceed a limit:
      #   `discard-timeout`, `wait-limit`, `ip-ratelimit`, `sock-queue-timeout`, or the number of clients that wait for a
      #   reply.
      # Delay: 5m. Key: UnboundQueriesDropped.for
      # Aggregated over threads, because each has its own request list.
      - alert: UnboundQueriesDropped
        expr: >-
          ((max without (thread) (rackwatch_scrapes:unbound_dropped) > 0 and on (cluster, project, name) rackwatch_scrapes:unbound_up == 1)
          unless on (cluster, project, name) rackwatch_scrapes:unbound_accepted{alert="UnboundQueriesDropped"})
          * on (cluster, project, name) group_left (explained) topk by (cluster, project, name) (1, unbound:rackwatch_alert_explained_info:speaker{alert="UnboundQueriesDropped"})
          unless on (cluster, project, name) ALERTS{alertname="UnboundQueriesDropped", alertstate="firing", explained=""}
          or ignoring (explained) ((max without (thread) (rackwatch_scrapes:unbound_dropped) > 0 and on (cluster, project, name) rackwatch_scrapes:unbound_up == 1)
          unless on (cluster, project, name) rackwatch_scrapes:unbound_accepted{alert="UnboundQueriesDropped"})
        for: 5m # ignores the peak after a restart with an empty cache
        keep_firing_for: 5m
        labels: { severity: warning, component: services }
        annotations:
          summary: unbound in {{ $labels.name }} drops queries
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='UnboundQueriesDropped', cluster=%q, project=%q, name=%q})" $labels.cluster $labels.project $labels.name | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            Its request list is full, or queries exceed a limit, so some clients of {{ $labels.name }} get no response.
            Usually, the servers that it queries are slow or unreachable. Otherwise, its limits are too low for its load.
          runbook_url: /runbooks/UnboundQueriesDropped.md
          dashboard_url: /d/rackwatch-dns
          dashboard_panel: "12507" # Dropped queries
          verdict: *unbound-verdict
          last_seen: *unbound-last_seen
          last_seen_local: *unbound-last_seen_local

      # Fires when: More than 10 % of unbound's responses are SERVFAIL, while it answers more than 0.2 queries per
      #   second.
      # Delay: 10m. Key: UnboundServfail.for
      # Threshold: 0.1. Key: UnboundServfail
      # Threshold: 0.2. Key: UnboundServfail.min_rate
      # Aggregated over response codes, for the ratio. Requires 0.2 queries per second, because with fewer, a single
      # failure gives a high ratio.
      - alert: UnboundServfail
        expr: >-
          ((sum without (rcode) (rackwatch_scrapes:unbound_answers{rcode="SERVFAIL"})
          / (sum without (rcode) (rackwatch_scrapes:unbound_answers) > 0.2) > 0.1)
          unless on (cluster, project, name) rackwatch_scrapes:unbound_accepted{alert="UnboundServfail"})
          * on (cluster, project, name) group_left (explained) topk by (cluster, project, name) (1, unbound:rackwatch_alert_explained_info:speaker{alert="UnboundServfail"})
          unless on (cluster, project, name) ALERTS{alertname="UnboundServfail", alertstate="firing", explained=""}
          or ignoring (explained) ((sum without (rcode) (rackwatch_scrapes:unbound_answers{rcode="SERVFAIL"})
          / (sum without (rcode) (rackwatch_scrapes:unbound_answers) > 0.2) > 0.1)
          unless on (cluster, project, name) rackwatch_scrapes:unbound_accepted{alert="UnboundServfail"})
        for: 10m # clients may repeat queries for one broken domain
        keep_firing_for: 5m
        labels: { severity: warning, component: services }
        annotations:
          summary: "{{ $value | humanizePercentage }} of the responses of unbound in {{ $labels.name }} are failures"
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='UnboundServfail', cluster=%q, project=%q, name=%q})" $labels.cluster $labels.project $labels.name | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            {{ $labels.name }} answers with SERVFAIL, because other servers do not respond, or signatures are invalid.
            unbound_answers_bogus counts the latter. If it does not increase, check the external connection of the instance.
          runbook_url: /runbooks/UnboundServfail.md
          dashboard_url: /d/rackwatch-dns
          dashboard_panel: "62408" # SERVFAIL rate
          verdict: *unbound-verdict
          last_seen: *unbound-last_seen
          last_seen_local: *unbound-last_seen_local
