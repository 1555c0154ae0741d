# Generated from src/checks, src/rules and the runbooks by `npm run rules`.
# The comment above each alert says when it fires. "Key" is the key under `limits:` in rackwatch.yaml. The thresholds that
# rackwatch applies are not part of the rules: if you change one later, its comment keeps the old value.
groups:
  # HAProxy. The alerts with PromQL also work with HAProxy's built-in exporter.
  - name: haproxy
    rules:
      # What each process of rackwatch finds. While it is absent, starts or is too old, and no replica takes over, the series
      # of firing alerts stay. The others only outlast one failed scrape, because their `for` would run on without evidence.
      - record: haproxy:rackwatch_alert:held
        expr: >-
          label_replace(rackwatch_alert{rule_file="haproxy"} unless (rackwatch_alert{alert="HaproxyDown"} and on (cluster, instance) instance:rackwatch_answers:cut_off), "alertname", "$1", "alert", "(.*)")
          or (haproxy:rackwatch_alert:held and on (cluster, job, instance) idelta(up[5m]) == -1 or haproxy:rackwatch_alert:held and on (cluster, alertname, name, project, proxy, thing) ALERTS{alertstate="firing"})
          and on (cluster, job, instance) up unless on (cluster, job, instance) rackwatch_replica_rank > 0 unless on (cluster, sources) rackwatch_replica_rank > 0
      # The firing alerts that no replica reports any more, with the reason.
      - record: haproxy:rackwatch_alert:ended
        expr: >-
          max without (instance, replica, job) (label_replace(rackwatch_alert_ended_info{rule_file="haproxy"}, "alertname", "$1", "alert", "(.*)"))
          and on (cluster, alertname, name, project, proxy, thing) ALERTS{alertstate="firing"} unless on (cluster, alertname, name, project, proxy, thing) haproxy:rackwatch_alert:held
      # 1 in the first evaluation with that reason. Prometheus only updates annotations while an expression is true, so
      # the alert gets its last series once more. If Prometheus stops instead, the closing message is neutral.
      - record: haproxy:rackwatch_alert:closing
        expr: (haproxy:rackwatch_alert:ended unless haproxy:rackwatch_alert:closing) or 0 * haproxy:rackwatch_alert:ended
      # The same for all replicas, with the label `explained` if another message covers the fault. A new label would
      # end an alert, so one that has fired stays as it is.
      - record: haproxy:rackwatch_alert:merged
        expr: >-
          label_replace(max without (instance, replica, job, alert, rule_file, sources, explained_by, away) (haproxy:rackwatch_alert:held) and on (cluster, alertname, name, project, proxy, thing) (
          haproxy:rackwatch_alert:held{explained_by="maintenance"}
          or haproxy:rackwatch_alert:held{explained_by="cause"} unless on (cluster, instance) instance:rackwatch_answers:cut_off
          or haproxy:rackwatch_alert:held{explained_by!=""} and on (cluster, job, instance) (instance:rackwatch_replica_rank:speaker or rackwatch_outage_info and on (cluster, outage) ALERTS{alertname="Outage"})
          or haproxy:rackwatch_alert:held and on (cluster, away) member:rackwatch_alert:away
          ) unless on (cluster, alertname, name, project, proxy, thing) ALERTS{alertstate="firing", explained=""}, "explained", "true", "", "")
          or ignoring (explained) max without (instance, replica, job, alert, rule_file, sources, explained_by, away) (haproxy:rackwatch_alert:held)
          or last_over_time(haproxy:rackwatch_alert:merged[2m30s]) and on (cluster, alertname, name, project, proxy, thing) haproxy:rackwatch_alert:closing == 1 and on (cluster, alertname, name, project, proxy, thing, explained) ALERTS{alertstate="firing"}
      # The time zone of rackwatch, also while it is down. See "Times in messages" in alerts/README.md.
      - record: haproxy:rackwatch_utc_offset_seconds:last
        expr: topk by (cluster) (1, max by (cluster, utc_offset) (rackwatch_utc_offset_seconds)) or on (cluster) haproxy:rackwatch_utc_offset_seconds:last and on (cluster) up
      # The local time of the next scrape, for an alert that ends before rackwatch has dated the end of its fault. While
      # rackwatch is absent, the times stay as long as their alerts.
      - record: rackwatch_scrapes:haproxy_period
        expr: >-
          max without (instance, replica, job) ((rackwatch_alert_last_seen_timestamp_seconds{rule_file="haproxy"} + clamp_max(idelta(rackwatch_alert_last_seen_timestamp_seconds{rule_file="haproxy"}[5m]), 120) or rackwatch_alert_last_seen_timestamp_seconds{rule_file="haproxy"}) + on (cluster) group_left (utc_offset) haproxy:rackwatch_utc_offset_seconds:last)
          or on (cluster, alert) rackwatch_scrapes:haproxy_period and on (cluster, alert) (haproxy:rackwatch_alert:held or haproxy:rackwatch_alert:ended)
      # Each `rackwatch_scrapes:*` rule records the maximum of all rackwatch replicas. While scrapes fail, it keeps its last
      # values for five minutes (`:lost`). After that, it repeats them for one evaluation every few minutes (`:down`), so that
      # `keep_firing_for` keeps firing alerts active and `for` prevents new ones. See "Failed scrapes" in alerts/README.md.
      - record: haproxy:rackwatch_scrapes:lost
        expr: group by (cluster) (last_over_time({__name__=~"rackwatch_build_info|rackwatch_target_up"}[5m])) unless on (cluster) {__name__=~"rackwatch_build_info|rackwatch_target_up"}
      - record: haproxy:rackwatch_scrapes:down
        expr: max by (cluster) (up{exporter="rackwatch"} or up{job="rackwatch"} or up and on (cluster, job, instance) instance:rackwatch_scrapes:success_ratio2m) == 0 unless on (cluster) (last_over_time(rackwatch_build_info[6m]) or last_over_time(haproxy:rackwatch_scrapes:down[2m30s]))
      - record: rackwatch_scrapes:foreign_haproxy_frontend_current_sessions
        expr: max without (instance, replica, job) (haproxy_frontend_current_sessions unless on (cluster, job, instance) rackwatch_replica_rank) or rackwatch_scrapes:foreign_haproxy_frontend_current_sessions and on (cluster) haproxy:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:foreign_haproxy_frontend_current_sessions[5m]) and on (cluster) haproxy:rackwatch_scrapes:down
      - record: rackwatch_scrapes:foreign_haproxy_frontend_limit_sessions
        expr: max without (instance, replica, job) (haproxy_frontend_limit_sessions unless on (cluster, job, instance) rackwatch_replica_rank) or rackwatch_scrapes:foreign_haproxy_frontend_limit_sessions and on (cluster) haproxy:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:foreign_haproxy_frontend_limit_sessions[5m]) and on (cluster) haproxy:rackwatch_scrapes:down
      - record: rackwatch_scrapes:foreign_haproxy_process_current_connections
        expr: max without (instance, replica, job) (haproxy_process_current_connections unless on (cluster, job, instance) rackwatch_replica_rank) or rackwatch_scrapes:foreign_haproxy_process_current_connections and on (cluster) haproxy:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:foreign_haproxy_process_current_connections[5m]) and on (cluster) haproxy:rackwatch_scrapes:down
      - record: rackwatch_scrapes:foreign_haproxy_process_max_connections
        expr: max without (instance, replica, job) (haproxy_process_max_connections unless on (cluster, job, instance) rackwatch_replica_rank) or rackwatch_scrapes:foreign_haproxy_process_max_connections and on (cluster) haproxy:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:foreign_haproxy_process_max_connections[5m]) and on (cluster) haproxy:rackwatch_scrapes:down
      # Faults that `rackwatch accept` has accepted. The last line of an alert excludes them.
      - record: rackwatch_scrapes:haproxy_accepted
        expr: max without (instance, replica, job) (rackwatch_alert_accepted_info) or rackwatch_scrapes:haproxy_accepted and on (cluster) haproxy:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:haproxy_accepted[5m]) and on (cluster) haproxy:rackwatch_scrapes:down
      - record: rackwatch_scrapes:foreign_haproxy_backend_status
        expr: max without (instance, replica, job) (haproxy_backend_status unless on (cluster, job, instance) rackwatch_replica_rank) or rackwatch_scrapes:foreign_haproxy_backend_status and on (cluster) haproxy:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:foreign_haproxy_backend_status[5m]) and on (cluster) haproxy:rackwatch_scrapes:down
      - record: rackwatch_scrapes:foreign_haproxy_backend_agg_server_status
        expr: max without (instance, replica, job) (haproxy_backend_agg_server_status unless on (cluster, job, instance) rackwatch_replica_rank) or rackwatch_scrapes:foreign_haproxy_backend_agg_server_status and on (cluster) haproxy:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:foreign_haproxy_backend_agg_server_status[5m]) and on (cluster) haproxy:rackwatch_scrapes:down
      - record: rackwatch_scrapes:haproxy_frontend_http_responses_rate5m
        expr: max without (instance, replica, job) (rate(haproxy_frontend_http_responses_total[5m]) and haproxy_frontend_http_responses_total) or rackwatch_scrapes:haproxy_frontend_http_responses_rate5m and on (cluster) haproxy:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:haproxy_frontend_http_responses_rate5m[5m]) and on (cluster) haproxy:rackwatch_scrapes:down
      - record: rackwatch_scrapes:haproxy_backend_current_queue
        expr: max without (instance, replica, job) (haproxy_backend_current_queue) or rackwatch_scrapes:haproxy_backend_current_queue and on (cluster) haproxy:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:haproxy_backend_current_queue[5m]) and on (cluster) haproxy:rackwatch_scrapes:down
      # The alerts with PromQL that need no message. They get the label `explained`, unless they have fired without it.
      - record: haproxy:rackwatch_alert_explained_info:speaker
        expr: >-
          (rackwatch_alert_explained_info{rule_file="haproxy"}
          or haproxy:rackwatch_alert_explained_info:speaker unless on (cluster, job, instance) rackwatch_replica_rank > 0) and on (cluster, job, instance) instance:rackwatch_replica_rank:speaker

      # Fires when: HAProxy does not answer at its socket, although its instance runs.
      # Delay: 2m. Key: HaproxyDown.for
      - alert: HaproxyDown
        expr: haproxy:rackwatch_alert:merged{alertname="HaproxyDown"}
        for: 2m # longer than a restart, or the start of a container that was moved
        keep_firing_for: 3m
        labels: { severity: warning, component: services, absent: "{{ $labels.member }}", scope: member }
        annotations:
          summary: HAProxy in {{ $labels.name }} does not answer
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='HaproxyDown', cluster=%q, project=%q, name=%q})" $labels.cluster $labels.project $labels.name | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            {{ $labels.name }}{{ with $labels.member }} on {{ . }}{{ end }} runs, but HAProxy in it does not respond at its
            socket. Clients of this load balancer get no response. Run systemctl status haproxy in the instance, and withdraw
            its address until it works.
          runbook_url: /runbooks/HaproxyDown.md
          dashboard_url: /d/rackwatch-haproxy
          dashboard_panel: "87020" # Load balancers
          # The state of the alert's cluster and its causes, as on the overview. Notifications start with this text.
          verdict: &haproxy-verdict >-
            {{ $cluster := $labels.cluster }}{{ range printf "topk(1, rackwatch_verdict{cluster=%q, part='cluster'} == 1)" $cluster | query -}}
            {{ if eq .Labels.state "ok" }}rackwatch finds no outage{{ else if eq .Labels.state "unknown" }}The overall state is unknown{{ else }}The overall state is {{ .Labels.state }}
            {{- range printf "max(rackwatch_verdict_instances_down{cluster=%q}) > 0" $cluster | query }}, with {{ .Value }} instance{{ if ne .Value 1.0 }}s{{ end }} down{{ end }}
            {{- range printf "topk(1, count by (cause_thing) (rackwatch_finding_cause_info{cluster=%q, cause_thing=~'(server|instance|osd|link|supply)[.].+'} and on (cluster, check, thing) rackwatch_finding{state=%q}))" $cluster .Labels.state | query }}
            {{- range printf "topk(1, rackwatch_finding{cluster=%q, thing=%q})" $cluster .Labels.cause_thing | query }}, mainly because of {{ if match "Maintenance|Evacuated" .Labels.check }}the maintenance of {{ end }}{{ reReplaceAll "^default/" "" .Labels.name }}{{ end }}{{ end }}{{ end }}.
            {{- end }}
          # The last minute in which the condition was true, in UTC.
          last_seen: &haproxy-last_seen '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
          # The same in the time zone of rackwatch.
          last_seen_local: &haproxy-last_seen_local '{{ range printf "time() + haproxy:rackwatch_utc_offset_seconds:last{cluster=%q}" $labels.cluster | query }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}'
          # When the fault began and ended.
          fault_period: &haproxy-fault_period >-
            {{ with printf "rackwatch_scrapes:haproxy_period{alert=%q, cluster=%q, project=%q, name=%q}" $labels.alertname $labels.cluster $labels.project $labels.name | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}
          # Why the alert has ended, for its closing message.
          end_reason: &haproxy-end_reason '{{ with printf "haproxy:rackwatch_alert:ended{alert=%q, cluster=%q, project=%q, name=%q}" $labels.alertname $labels.cluster $labels.project $labels.name | query }}{{ sortByLabel "end_reason" . | first | label "end_reason" }}{{ end }}'

      # Fires when: An HAProxy frontend is stopped or paused.
      # Delay: 10m. Key: HaproxyFrontendStopped.for
      - alert: HaproxyFrontendStopped
        expr: haproxy:rackwatch_alert:merged{alertname="HaproxyFrontendStopped"}
        for: 10m # an operator may stop a frontend briefly to move its clients
        keep_firing_for: 3m
        labels: { severity: warning, component: services, absent: "{{ $labels.member }}", scope: member }
        annotations:
          summary: 'A frontend is stopped: {{ reReplaceAll "(^| )default/" "$1" $labels.name }}'
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='HaproxyFrontendStopped', cluster=%q, thing=%q})" $labels.cluster $labels.thing | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            HAProxy rejects all clients of this frontend, although its servers may work. It was disabled at the socket of
            HAProxy. If it is paused, the command enable frontend NAME enables it again. If it is stopped, reload HAProxy.
          runbook_url: /runbooks/HaproxyFrontendStopped.md
          dashboard_url: /d/rackwatch-haproxy
          dashboard_panel: "59633" # Faults
          verdict: *haproxy-verdict
          last_seen: *haproxy-last_seen
          last_seen_local: *haproxy-last_seen_local
          fault_period: &haproxy-fault_period-2 >-
            {{ with printf "rackwatch_scrapes:haproxy_period{alert=%q, cluster=%q, thing=%q}" $labels.alertname $labels.cluster $labels.thing | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}
          end_reason: &haproxy-end_reason-2 '{{ with printf "haproxy:rackwatch_alert:ended{alert=%q, cluster=%q, thing=%q}" $labels.alertname $labels.cluster $labels.thing | query }}{{ sortByLabel "end_reason" . | first | label "end_reason" }}{{ end }}'

      # Fires when: A frontend or HAProxy itself uses more than 90 % of its session limit.
      # Delay: 5m. Key: HaproxySessionsNearLimit.for
      # Threshold: 0.9, applied by rackwatch. Key: HaproxySessionsNearLimit
      - alert: HaproxySessionsNearLimit
        expr: >-
          ((rackwatch_scrapes:foreign_haproxy_frontend_current_sessions / (rackwatch_scrapes:foreign_haproxy_frontend_limit_sessions > 0) > 0.9
          or rackwatch_scrapes:foreign_haproxy_process_current_connections / (rackwatch_scrapes:foreign_haproxy_process_max_connections > 0) > 0.9)
          unless on (cluster, project, name, proxy) rackwatch_scrapes:haproxy_accepted{alert="HaproxySessionsNearLimit"})
          * on (cluster, project, name, proxy) group_left (explained) topk by (cluster, project, name, proxy) (1, haproxy:rackwatch_alert_explained_info:speaker{alert="HaproxySessionsNearLimit"})
          unless on (cluster, project, name, proxy) ALERTS{alertname="HaproxySessionsNearLimit", alertstate="firing", explained=""}
          or ignoring (explained) ((rackwatch_scrapes:foreign_haproxy_frontend_current_sessions / (rackwatch_scrapes:foreign_haproxy_frontend_limit_sessions > 0) > 0.9
          or rackwatch_scrapes:foreign_haproxy_process_current_connections / (rackwatch_scrapes:foreign_haproxy_process_max_connections > 0) > 0.9)
          unless on (cluster, project, name, proxy) rackwatch_scrapes:haproxy_accepted{alert="HaproxySessionsNearLimit"})
          or on (cluster, project, name, proxy) haproxy:rackwatch_alert:merged{alertname="HaproxySessionsNearLimit"}
        for: 5m # ignores a short peak of requests
        keep_firing_for: 3m
        labels: { severity: warning, component: services }
        annotations:
          summary: "{{ with $labels.proxy }}{{ . }}{{ else }}HAProxy{{ end }}{{ with $labels.name }} in {{ . }}{{ end }} uses {{ $value | humanizePercentage }} of its allowed sessions"
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='HaproxySessionsNearLimit', cluster=%q, project=%q, name=%q, proxy=%q})" $labels.cluster $labels.project $labels.name $labels.proxy | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            When {{ with $labels.proxy }}the frontend {{ . }}{{ else }}HAProxy{{ end }} reaches its limit, it accepts no more
            connections, and clients hang. Increase maxconn if there is enough memory, or find the clients with many sessions.
          runbook_url: /runbooks/HaproxySessionsNearLimit.md
          dashboard_url: /d/rackwatch-haproxy
          dashboard_panel: "71525" # Sessions
          verdict: *haproxy-verdict
          last_seen: *haproxy-last_seen
          last_seen_local: *haproxy-last_seen_local
          fault_period: >-
            {{ with printf "rackwatch_scrapes:haproxy_period{alert='HaproxySessionsNearLimit', cluster=%q, project=%q, name=%q, proxy=%q}" $labels.cluster $labels.project $labels.name $labels.proxy | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}
          end_reason: "{{ with printf \"haproxy:rackwatch_alert:ended{alert='HaproxySessionsNearLimit', cluster=%q, project=%q, name=%q, proxy=%q}\" $labels.cluster $labels.project $labels.name $labels.proxy | query }}{{ sortByLabel \"end_reason\" . | first | label \"end_reason\" }}{{ end }}"

      # Fires when: HAProxy rejected its new configuration and continues with the old one.
      # Delay: 2m. Key: HaproxyReloadFailed.for
      - alert: HaproxyReloadFailed
        expr: haproxy:rackwatch_alert:merged{alertname="HaproxyReloadFailed"}
        for: 2m # ignores a mistake that is corrected immediately
        keep_firing_for: 3m
        labels: { severity: warning, component: services }
        annotations:
          summary: HAProxy in {{ $labels.name }} rejects its new configuration
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='HaproxyReloadFailed', cluster=%q, project=%q, name=%q})" $labels.cluster $labels.project $labels.name | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            The last reload of HAProxy in {{ $labels.name }} has failed. It keeps its previous configuration, and would not
            start after a reboot. Run haproxy -c -f /etc/haproxy/haproxy.cfg in the instance to find the mistake.
          runbook_url: /runbooks/HaproxyReloadFailed.md
          dashboard_url: /d/rackwatch-haproxy
          dashboard_panel: "46391" # Failed reloads
          verdict: *haproxy-verdict
          last_seen: *haproxy-last_seen
          last_seen_local: *haproxy-last_seen_local
          fault_period: *haproxy-fault_period
          end_reason: *haproxy-end_reason

      # Fires when: More than 5 old HAProxy workers still run after reloads.
      # Delay: 60m. Key: HaproxyOldWorkers.for
      # Threshold: 5, applied by rackwatch. Key: HaproxyOldWorkers
      - alert: HaproxyOldWorkers
        expr: haproxy:rackwatch_alert:merged{alertname="HaproxyOldWorkers"}
        for: 60m # old workers exit when their clients disconnect
        keep_firing_for: 3m
        labels: { severity: info, component: services, absent: "{{ $labels.member }}", scope: member }
        annotations:
          summary: 'HAProxy has many old workers: {{ reReplaceAll "(^| )default/" "$1" $labels.name }}'
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='HaproxyOldWorkers', cluster=%q, thing=%q})" $labels.cluster $labels.thing | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            Each reload leaves a worker that serves its old connections with the old configuration, and keeps its memory. Set
            hard-stop-after in the section global, or reload less often.
          runbook_url: /runbooks/HaproxyOldWorkers.md
          dashboard_url: /d/rackwatch-haproxy
          dashboard_panel: "59633" # Faults
          verdict: *haproxy-verdict
          last_seen: *haproxy-last_seen
          last_seen_local: *haproxy-last_seen_local
          fault_period: *haproxy-fault_period-2
          end_reason: *haproxy-end_reason-2

      # Fires when: No load balancer has a usable server for a backend: all are down, in maintenance or drained.
      # Delay: 2m. Key: HaproxyNoServers.for
      # A backend without configured servers is not down. Aggregated over load balancers, because one that reaches a
      # server is sufficient.
      - alert: HaproxyNoServers
        expr: >-
          ((min without (name, member, state) (rackwatch_scrapes:foreign_haproxy_backend_status{state="DOWN"}) == 1)
          unless on (cluster, project, proxy) rackwatch_scrapes:haproxy_accepted{alert="HaproxyNoServers"})
          * on (cluster, project, proxy) group_left (explained) topk by (cluster, project, proxy) (1, haproxy:rackwatch_alert_explained_info:speaker{alert="HaproxyNoServers"})
          unless on (cluster, project, proxy) ALERTS{alertname="HaproxyNoServers", alertstate="firing", explained=""}
          or ignoring (explained) ((min without (name, member, state) (rackwatch_scrapes:foreign_haproxy_backend_status{state="DOWN"}) == 1)
          unless on (cluster, project, proxy) rackwatch_scrapes:haproxy_accepted{alert="HaproxyNoServers"})
          or on (cluster, project, proxy) haproxy:rackwatch_alert:merged{alertname="HaproxyNoServers"}
        for: 2m # ignores a restart of the only server, or its move to another member
        keep_firing_for: 3m
        labels: { severity: critical, component: services }
        annotations:
          summary: No server of {{ $labels.proxy }} is available{{ with $labels.project }}{{ if ne . "default" }} ({{ . }}){{ end }}{{ end }}
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='HaproxyNoServers', cluster=%q, project=%q, proxy=%q})" $labels.cluster $labels.project $labels.proxy | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            No load balancer reaches any server of the backend {{ $labels.proxy }}, so its users get errors. Check the servers
            first, then the network between them and the load balancer. show stat at the socket of HAProxy shows the result of
            each health check.
          runbook_url: /runbooks/HaproxyNoServers.md
          dashboard_url: /d/rackwatch-haproxy
          dashboard_panel: "31682" # Backends down
          verdict: *haproxy-verdict
          last_seen: *haproxy-last_seen
          last_seen_local: *haproxy-last_seen_local
          fault_period: >-
            {{ with printf "rackwatch_scrapes:haproxy_period{alert='HaproxyNoServers', cluster=%q, project=%q, proxy=%q}" $labels.cluster $labels.project $labels.proxy | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}
          end_reason: "{{ with printf \"haproxy:rackwatch_alert:ended{alert='HaproxyNoServers', cluster=%q, project=%q, proxy=%q}\" $labels.cluster $labels.project $labels.proxy | query }}{{ sortByLabel \"end_reason\" . | first | label \"end_reason\" }}{{ end }}"

      # Fires when: The health checks of a backend server fail, so HAProxy does not use it.
      # Delay: 5m. Key: HaproxyServerDown.for
      # Aggregated over load balancers: the one that reports the most servers as down counts.
      - alert: HaproxyServerDown
        expr: >-
          ((max without (name, member, state) (rackwatch_scrapes:foreign_haproxy_backend_agg_server_status{state="DOWN"}) > 0)
          unless on (cluster, project, proxy) rackwatch_scrapes:haproxy_accepted{alert="HaproxyServerDown"})
          * on (cluster, project, proxy) group_left (explained) topk by (cluster, project, proxy) (1, haproxy:rackwatch_alert_explained_info:speaker{alert="HaproxyServerDown"}
          or label_replace(ALERTS{alertname="HaproxyNoServers", alertstate="firing"}, "explained", "true", "", ""))
          unless on (cluster, project, proxy) ALERTS{alertname="HaproxyServerDown", alertstate="firing", explained=""}
          or ignoring (explained) ((max without (name, member, state) (rackwatch_scrapes:foreign_haproxy_backend_agg_server_status{state="DOWN"}) > 0)
          unless on (cluster, project, proxy) rackwatch_scrapes:haproxy_accepted{alert="HaproxyServerDown"})
          or on (cluster, project, proxy) haproxy:rackwatch_alert:merged{alertname="HaproxyServerDown"}
        for: 5m # ignores a restart, and an instance that moves
        keep_firing_for: 3m
        labels: { severity: warning, component: services, maintenance: expected }
        annotations:
          summary: '{{ $value }} of the servers of {{ $labels.proxy }} down{{ with $labels.member }} on {{ . }}{{ end }}{{ with $labels.project }}{{ if ne . "default" }} ({{ . }}){{ end }}{{ end }}'
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='HaproxyServerDown', cluster=%q, project=%q, proxy=%q})" $labels.cluster $labels.project $labels.proxy | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            Load balancers do not reach {{ $value }} of the servers of the backend {{ $labels.proxy }}, and use the others. A
            load balancer that reaches none returns errors. The overview, and show stat at the socket of HAProxy, name the
            servers.
          runbook_url: /runbooks/HaproxyServerDown.md
          dashboard_url: /d/rackwatch-haproxy
          dashboard_panel: "90238" # Backends
          verdict: *haproxy-verdict
          last_seen: *haproxy-last_seen
          last_seen_local: *haproxy-last_seen_local
          fault_period: >-
            {{ with printf "rackwatch_scrapes:haproxy_period{alert='HaproxyServerDown', cluster=%q, project=%q, proxy=%q}" $labels.cluster $labels.project $labels.proxy | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}
          end_reason: "{{ with printf \"haproxy:rackwatch_alert:ended{alert='HaproxyServerDown', cluster=%q, project=%q, proxy=%q}\" $labels.cluster $labels.project $labels.proxy | query }}{{ sortByLabel \"end_reason\" . | first | label \"end_reason\" }}{{ end }}"

      # Fires when: HAProxy cannot reach the agent of a backend server.
      # Delay: 10m. Key: HaproxyAgentSilent.for
      - alert: HaproxyAgentSilent
        expr: haproxy:rackwatch_alert:merged{alertname="HaproxyAgentSilent"}
        for: 10m # a restart of the agent
        keep_firing_for: 3m
        labels: { severity: warning, component: services, absent: "{{ $labels.member }}", scope: member }
        annotations:
          summary: 'HAProxy cannot reach agents of its servers: {{ reReplaceAll "(^| )default/" "$1" $labels.name }}'
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='HaproxyAgentSilent', cluster=%q, thing=%q})" $labels.cluster $labels.thing | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            HAProxy keeps the last weight and state that the agent has returned. A drained server stays drained, and an
            overloaded one gets as many requests as before. Check the agent on the server.
          runbook_url: /runbooks/HaproxyAgentSilent.md
          dashboard_url: /d/rackwatch-haproxy
          dashboard_panel: "59633" # Faults
          verdict: *haproxy-verdict
          last_seen: *haproxy-last_seen
          last_seen_local: *haproxy-last_seen_local
          fault_period: *haproxy-fault_period-2
          end_reason: *haproxy-end_reason-2

      # Fires when: More than 5 % of the responses of an HAProxy frontend have a 5xx status, while it answers more than
      #   0.2 requests per second.
      # Delay: 5m. Key: HaproxyErrors.for
      # Threshold: 0.05. Key: HaproxyErrors
      # Threshold: 0.2. Key: HaproxyErrors.min_rate
      # Aggregated over load balancers and response codes, for the ratio. Requires more than 0.2 requests per
      # second, because with less traffic a single error gives a high ratio.
      - alert: HaproxyErrors
        expr: >-
          ((sum without (name, member, code) (rackwatch_scrapes:haproxy_frontend_http_responses_rate5m{code="5xx"})
          / (sum without (name, member, code) (rackwatch_scrapes:haproxy_frontend_http_responses_rate5m) > 0.2) > 0.05)
          unless on (cluster, project, proxy) rackwatch_scrapes:haproxy_accepted{alert="HaproxyErrors"})
          * on (cluster, project, proxy) group_left (explained) topk by (cluster, project, proxy) (1, haproxy:rackwatch_alert_explained_info:speaker{alert="HaproxyErrors"}
          or label_replace(ALERTS{alertname="HaproxyNoServers", alertstate="firing"}, "explained", "true", "", ""))
          unless on (cluster, project, proxy) ALERTS{alertname="HaproxyErrors", alertstate="firing", explained=""}
          or ignoring (explained) ((sum without (name, member, code) (rackwatch_scrapes:haproxy_frontend_http_responses_rate5m{code="5xx"})
          / (sum without (name, member, code) (rackwatch_scrapes:haproxy_frontend_http_responses_rate5m) > 0.2) > 0.05)
          unless on (cluster, project, proxy) rackwatch_scrapes:haproxy_accepted{alert="HaproxyErrors"})
        for: 5m # ignores the deployment of a new version
        keep_firing_for: 5m
        labels: { severity: warning, component: services }
        annotations:
          summary: '{{ $value | humanizePercentage }} of the responses of {{ $labels.proxy }} are errors{{ with $labels.project }}{{ if ne . "default" }} ({{ . }}){{ end }}{{ end }}'
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='HaproxyErrors', cluster=%q, project=%q, proxy=%q})" $labels.cluster $labels.project $labels.proxy | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            More than 5 % of the responses of the frontend {{ $labels.proxy }} have a 5xx status. HAProxy itself returns 503
            if no server is available, and 504 after a timeout. Other errors come from the servers; see their logs.
          runbook_url: /runbooks/HaproxyErrors.md
          dashboard_url: /d/rackwatch-haproxy
          dashboard_panel: "88411" # 5xx rate
          verdict: *haproxy-verdict
          last_seen: *haproxy-last_seen
          last_seen_local: *haproxy-last_seen_local

      # Fires when: More than 0 requests are queued in an HAProxy backend, because all its servers have reached their
      #   connection limit.
      # Delay: 5m. Key: HaproxyQueue.for
      # Threshold: 0. Key: HaproxyQueue
      # Aggregated over load balancers, which have the same servers.
      - alert: HaproxyQueue
        expr: max without (name, member) (rackwatch_scrapes:haproxy_backend_current_queue) > 0
        for: 5m # ignores a short peak of requests
        keep_firing_for: 5m
        labels: { severity: warning, component: services }
        annotations:
          summary: Requests to {{ $labels.proxy }} wait for a server{{ with $labels.project }}{{ if ne . "default" }} ({{ . }}){{ end }}{{ end }}
          description: >-
            All servers of the backend {{ $labels.proxy }} have reached maxconn, so {{ $value }} more requests wait at the
            load balancer. Users notice the delay. The usual cause is slow or missing servers, not more users.
          runbook_url: /runbooks/HaproxyQueue.md
          dashboard_url: /d/rackwatch-haproxy
          dashboard_panel: "10887" # Queued requests
          verdict: *haproxy-verdict
          last_seen: *haproxy-last_seen
          last_seen_local: *haproxy-last_seen_local
