groups:
  - name: haproxy
    rules:
      - record: haproxy:rackwatch_alert:held
        expr: label_replace(rackwatch_alert{rule_file="haproxy"} unless (rackwatch_alert{alert="HaproxyDown"} and on (cluster, instance) instance:rackwatch_answers:cut_off), "alertname", "$1", "alert", "(.*)") or (haproxy:rackwatch_alert:held and on (cluster, job, instance) last_over_time(rackwatch_replica_rank[5m]) or haproxy:rackwatch_alert:held and on (cluster, alertname, name, project, proxy, thing) ALERTS{alertstate="firing"}) and on (cluster, job, instance) up unless on (cluster, job, instance) rackwatch_replica_rank > 0 unless on (cluster, sources) rackwatch_replica_rank > 0
      - record: haproxy:rackwatch_alert:ended
        expr: max without (instance, replica, job) (label_replace(rackwatch_alert_ended_info{rule_file="haproxy"}, "alertname", "$1", "alert", "(.*)")) and on (cluster, alertname, name, project, proxy, thing) ALERTS{alertstate="firing"} unless on (cluster, alertname, name, project, proxy, thing) haproxy:rackwatch_alert:held
      - record: haproxy:rackwatch_alert:closing
        expr: (haproxy:rackwatch_alert:ended unless haproxy:rackwatch_alert:closing) or 0 * haproxy:rackwatch_alert:ended
      - record: haproxy:rackwatch_alert:merged
        expr: label_replace(max without (instance, replica, job, alert, rule_file, sources, explained_by, away) (haproxy:rackwatch_alert:held) and on (cluster, alertname, name, project, proxy, thing) ( haproxy:rackwatch_alert:held{explained_by="maintenance"} or haproxy:rackwatch_alert:held{explained_by="cause"} unless on (cluster, instance) instance:rackwatch_answers:cut_off or haproxy:rackwatch_alert:held{explained_by!=""} and on (cluster, job, instance) (instance:rackwatch_replica_rank:speaker or rackwatch_outage_info and on (cluster, outage) ALERTS{alertname="Outage"}) or haproxy:rackwatch_alert:held and on (cluster, away) member:rackwatch_alert:away ) unless on (cluster, alertname, name, project, proxy, thing) ALERTS{alertstate="firing", explained=""}, "explained", "true", "", "") or ignoring (explained) max without (instance, replica, job, alert, rule_file, sources, explained_by, away) (haproxy:rackwatch_alert:held) or last_over_time(haproxy:rackwatch_alert:merged[2m30s]) and on (cluster, alertname, name, project, proxy, thing) haproxy:rackwatch_alert:closing == 1 and on (cluster, alertname, name, project, proxy, thing, explained) ALERTS{alertstate="firing"}
      - record: haproxy:rackwatch_utc_offset_seconds:last
        expr: topk by (cluster) (1, max by (cluster, utc_offset) (rackwatch_utc_offset_seconds)) or on (cluster) haproxy:rackwatch_utc_offset_seconds:last and on (cluster) up
      - record: rackwatch_scrapes:haproxy_period
        expr: max without (instance, replica, job) ((rackwatch_alert_last_seen_timestamp_seconds{rule_file="haproxy"} + clamp_max(idelta(rackwatch_alert_last_seen_timestamp_seconds{rule_file="haproxy"}[5m]), 120) or rackwatch_alert_last_seen_timestamp_seconds{rule_file="haproxy"}) + on (cluster) group_left (utc_offset) haproxy:rackwatch_utc_offset_seconds:last) or on (cluster, alert) rackwatch_scrapes:haproxy_period and on (cluster, alert) (haproxy:rackwatch_alert:held or haproxy:rackwatch_alert:ended)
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
      - record: haproxy:rackwatch_alert_explained_info:speaker
        expr: (rackwatch_alert_explained_info{rule_file="haproxy"} or haproxy:rackwatch_alert_explained_info:speaker unless on (cluster, job, instance) rackwatch_replica_rank > 0) and on (cluster, job, instance) instance:rackwatch_replica_rank:speaker
      - alert: HaproxyDown
        expr: haproxy:rackwatch_alert:merged{alertname="HaproxyDown"}
        for: 2m
        keep_firing_for: 3m
        labels:
          severity: warning
          component: services
          absent: "{{ $labels.member }}"
          scope: member
      - alert: HaproxyFrontendStopped
        expr: haproxy:rackwatch_alert:merged{alertname="HaproxyFrontendStopped"}
        for: 10m
        keep_firing_for: 3m
        labels:
          severity: warning
          component: services
          absent: "{{ $labels.member }}"
          scope: member
      - alert: HaproxySessionsNearLimit
        expr: ((rackwatch_scrapes:foreign_haproxy_frontend_current_sessions / (rackwatch_scrapes:foreign_haproxy_frontend_limit_sessions > 0) > 0.9 or rackwatch_scrapes:foreign_haproxy_process_current_connections / (rackwatch_scrapes:foreign_haproxy_process_max_connections > 0) > 0.9) unless on (cluster, project, name, proxy) rackwatch_scrapes:haproxy_accepted{alert="HaproxySessionsNearLimit"}) * on (cluster, project, name, proxy) group_left (explained) topk by (cluster, project, name, proxy) (1, haproxy:rackwatch_alert_explained_info:speaker{alert="HaproxySessionsNearLimit"}) unless on (cluster, project, name, proxy) ALERTS{alertname="HaproxySessionsNearLimit", alertstate="firing", explained=""} or ignoring (explained) ((rackwatch_scrapes:foreign_haproxy_frontend_current_sessions / (rackwatch_scrapes:foreign_haproxy_frontend_limit_sessions > 0) > 0.9 or rackwatch_scrapes:foreign_haproxy_process_current_connections / (rackwatch_scrapes:foreign_haproxy_process_max_connections > 0) > 0.9) unless on (cluster, project, name, proxy) rackwatch_scrapes:haproxy_accepted{alert="HaproxySessionsNearLimit"}) or on (cluster, project, name, proxy) haproxy:rackwatch_alert:merged{alertname="HaproxySessionsNearLimit"}
        for: 5m
        keep_firing_for: 3m
        labels:
          severity: warning
          component: services
      - alert: HaproxyReloadFailed
        expr: haproxy:rackwatch_alert:merged{alertname="HaproxyReloadFailed"}
        for: 2m
        keep_firing_for: 3m
        labels:
          severity: warning
          component: services
      - alert: HaproxyOldWorkers
        expr: haproxy:rackwatch_alert:merged{alertname="HaproxyOldWorkers"}
        for: 60m
        keep_firing_for: 3m
        labels:
          severity: info
          component: services
          absent: "{{ $labels.member }}"
          scope: member
      - alert: HaproxyNoServers
        expr: ((min without (name, member, state) (rackwatch_scrapes:foreign_haproxy_backend_status{state="DOWN"}) == 1) unless on (cluster, project, proxy) rackwatch_scrapes:haproxy_accepted{alert="HaproxyNoServers"}) * on (cluster, project, proxy) group_left (explained) topk by (cluster, project, proxy) (1, haproxy:rackwatch_alert_explained_info:speaker{alert="HaproxyNoServers"}) unless on (cluster, project, proxy) ALERTS{alertname="HaproxyNoServers", alertstate="firing", explained=""} or ignoring (explained) ((min without (name, member, state) (rackwatch_scrapes:foreign_haproxy_backend_status{state="DOWN"}) == 1) unless on (cluster, project, proxy) rackwatch_scrapes:haproxy_accepted{alert="HaproxyNoServers"}) or on (cluster, project, proxy) haproxy:rackwatch_alert:merged{alertname="HaproxyNoServers"}
        for: 2m
        keep_firing_for: 3m
        labels:
          severity: critical
          component: services
      - alert: HaproxyServerDown
        expr: ((max without (name, member, state) (rackwatch_scrapes:foreign_haproxy_backend_agg_server_status{state="DOWN"}) > 0) unless on (cluster, project, proxy) rackwatch_scrapes:haproxy_accepted{alert="HaproxyServerDown"}) * on (cluster, project, proxy) group_left (explained) topk by (cluster, project, proxy) (1, haproxy:rackwatch_alert_explained_info:speaker{alert="HaproxyServerDown"} or label_replace(ALERTS{alertname="HaproxyNoServers", alertstate="firing"}, "explained", "true", "", "")) unless on (cluster, project, proxy) ALERTS{alertname="HaproxyServerDown", alertstate="firing", explained=""} or ignoring (explained) ((max without (name, member, state) (rackwatch_scrapes:foreign_haproxy_backend_agg_server_status{state="DOWN"}) > 0) unless on (cluster, project, proxy) rackwatch_scrapes:haproxy_accepted{alert="HaproxyServerDown"}) or on (cluster, project, proxy) haproxy:rackwatch_alert:merged{alertname="HaproxyServerDown"}
        for: 5m
        keep_firing_for: 3m
        labels:
          severity: warning
          component: services
          maintenance: expected
      - alert: HaproxyAgentSilent
        expr: haproxy:rackwatch_alert:merged{alertname="HaproxyAgentSilent"}
        for: 10m
        keep_firing_for: 3m
        labels:
          severity: warning
          component: services
          absent: "{{ $labels.member }}"
          scope: member
      - alert: HaproxyErrors
        expr: ((sum without (name, member, code) (rackwatch_scrapes:haproxy_frontend_http_responses_rate5m{code="5xx"}) / (sum without (name, member, code) (rackwatch_scrapes:haproxy_frontend_http_responses_rate5m) > 0.2) > 0.05) unless on (cluster, project, proxy) rackwatch_scrapes:haproxy_accepted{alert="HaproxyErrors"}) * on (cluster, project, proxy) group_left (explained) topk by (cluster, project, proxy) (1, haproxy:rackwatch_alert_explained_info:speaker{alert="HaproxyErrors"} or label_replace(ALERTS{alertname="HaproxyNoServers", alertstate="firing"}, "explained", "true", "", "")) unless on (cluster, project, proxy) ALERTS{alertname="HaproxyErrors", alertstate="firing", explained=""} or ignoring (explained) ((sum without (name, member, code) (rackwatch_scrapes:haproxy_frontend_http_responses_rate5m{code="5xx"}) / (sum without (name, member, code) (rackwatch_scrapes:haproxy_frontend_http_responses_rate5m) > 0.2) > 0.05) unless on (cluster, project, proxy) rackwatch_scrapes:haproxy_accepted{alert="HaproxyErrors"})
        for: 5m
        keep_firing_for: 5m
        labels:
          severity: warning
          component: services
      - alert: HaproxyQueue
        expr: max without (name, member) (rackwatch_scrapes:haproxy_backend_current_queue) > 0
        for: 5m
        keep_firing_for: 5m
        labels:
          severity: warning
          component: services
