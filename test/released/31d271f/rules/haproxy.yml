groups:
  - name: haproxy
    rules:
      - record: haproxy:rackwatch_scrapes:lost
        expr: group by (cluster) (last_over_time({__name__=~"rackwatch_(build_info|target_up)"}[5m])) unless on (cluster) {__name__=~"rackwatch_(build_info|target_up)"}
      - record: haproxy:rackwatch_scrapes:down
        expr: max by (cluster) (up{exporter="rackwatch"} or up{job="rackwatch"} or up and on (cluster, job, instance) last_over_time(rackwatch_build_info[1d])) == 0 unless on (cluster) (last_over_time(rackwatch_build_info[6m]) or last_over_time(haproxy:rackwatch_scrapes:down[4m]))
      - record: rackwatch_scrapes:haproxy_up
        expr: max without (instance, replica, job) (haproxy_up) or rackwatch_scrapes:haproxy_up and on (cluster) haproxy:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:haproxy_up[5m]) and on (cluster) haproxy:rackwatch_scrapes:down
      - record: rackwatch_scrapes:haproxy_accepted
        expr: max without (instance, replica, job) (rackwatch_alert_accepted_info) or rackwatch_scrapes:haproxy_accepted and on (cluster) haproxy:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:haproxy_accepted[5m]) and on (cluster) haproxy:rackwatch_scrapes:down
      - record: haproxy:rackwatch_utc_offset_seconds:last
        expr: topk by (cluster) (1, max by (cluster, utc_offset) (rackwatch_utc_offset_seconds)) or on (cluster) haproxy:rackwatch_utc_offset_seconds:last and on (cluster) up
      - record: rackwatch_scrapes:haproxy_period
        expr: max without (instance, replica, job) ((rackwatch_alert_last_seen_timestamp_seconds{rule_file="haproxy"} + clamp_max(idelta(rackwatch_alert_last_seen_timestamp_seconds{rule_file="haproxy"}[5m]), 120) or rackwatch_alert_last_seen_timestamp_seconds{rule_file="haproxy"}) + on (cluster) group_left (utc_offset) haproxy:rackwatch_utc_offset_seconds:last) or rackwatch_scrapes:haproxy_period and on (cluster) haproxy:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:haproxy_period[5m]) and on (cluster) haproxy:rackwatch_scrapes:down
      - record: rackwatch_scrapes:haproxy_finding
        expr: max without (instance, replica, job) (max without (part, state) (rackwatch_finding{state!~"unknown|accepted"})) or rackwatch_scrapes:haproxy_finding and on (cluster) haproxy:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:haproxy_finding[5m]) and on (cluster) haproxy:rackwatch_scrapes:down
      - record: rackwatch_scrapes:haproxy_frontend_current_sessions
        expr: max without (instance, replica, job) (haproxy_frontend_current_sessions) or rackwatch_scrapes:haproxy_frontend_current_sessions and on (cluster) haproxy:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:haproxy_frontend_current_sessions[5m]) and on (cluster) haproxy:rackwatch_scrapes:down
      - record: rackwatch_scrapes:haproxy_frontend_limit_sessions
        expr: max without (instance, replica, job) (haproxy_frontend_limit_sessions) or rackwatch_scrapes:haproxy_frontend_limit_sessions and on (cluster) haproxy:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:haproxy_frontend_limit_sessions[5m]) and on (cluster) haproxy:rackwatch_scrapes:down
      - record: rackwatch_scrapes:haproxy_process_current_connections
        expr: max without (instance, replica, job) (haproxy_process_current_connections) or rackwatch_scrapes:haproxy_process_current_connections and on (cluster) haproxy:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:haproxy_process_current_connections[5m]) and on (cluster) haproxy:rackwatch_scrapes:down
      - record: rackwatch_scrapes:haproxy_process_max_connections
        expr: max without (instance, replica, job) (haproxy_process_max_connections) or rackwatch_scrapes:haproxy_process_max_connections and on (cluster) haproxy:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:haproxy_process_max_connections[5m]) and on (cluster) haproxy:rackwatch_scrapes:down
      - record: rackwatch_scrapes:haproxy_failed_reloads
        expr: max without (instance, replica, job) (haproxy_failed_reloads) or rackwatch_scrapes:haproxy_failed_reloads and on (cluster) haproxy:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:haproxy_failed_reloads[5m]) and on (cluster) haproxy:rackwatch_scrapes:down
      - record: rackwatch_scrapes:haproxy_backend_status
        expr: max without (instance, replica, job) (haproxy_backend_status) or rackwatch_scrapes:haproxy_backend_status and on (cluster) haproxy:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:haproxy_backend_status[5m]) and on (cluster) haproxy:rackwatch_scrapes:down
      - record: rackwatch_scrapes:haproxy_backend_lost
        expr: max without (instance, replica, job) (max without (part, state) (rackwatch_finding{check="HaproxyNoServers", state="broken"})) or rackwatch_scrapes:haproxy_backend_lost and on (cluster) haproxy:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:haproxy_backend_lost[5m]) and on (cluster) haproxy:rackwatch_scrapes:down
      - record: rackwatch_scrapes:backend_servers_down
        expr: max without (instance, replica, job) (rackwatch_backend_servers_down) or rackwatch_scrapes:backend_servers_down and on (cluster) haproxy:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:backend_servers_down[5m]) and on (cluster) haproxy:rackwatch_scrapes:down
      - record: rackwatch_scrapes:haproxy_backend_agg_server_status
        expr: max without (instance, replica, job) (haproxy_backend_agg_server_status) or rackwatch_scrapes:haproxy_backend_agg_server_status and on (cluster) haproxy:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:haproxy_backend_agg_server_status[5m]) and on (cluster) haproxy:rackwatch_scrapes:down
      - record: rackwatch_scrapes:haproxy_frontend_http_responses_rate5m
        expr: max without (instance, replica, job) (rate(haproxy_frontend_http_responses_total[5m]) and haproxy_frontend_http_responses_total) or rackwatch_scrapes:haproxy_frontend_http_responses_rate5m and on (cluster) haproxy:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:haproxy_frontend_http_responses_rate5m[5m]) and on (cluster) haproxy:rackwatch_scrapes:down
      - record: rackwatch_scrapes:haproxy_backend_current_queue
        expr: max without (instance, replica, job) (haproxy_backend_current_queue) or rackwatch_scrapes:haproxy_backend_current_queue and on (cluster) haproxy:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:haproxy_backend_current_queue[5m]) and on (cluster) haproxy:rackwatch_scrapes:down
      - alert: HaproxyDown
        expr: (rackwatch_scrapes:haproxy_up == 0) unless on (cluster, project, name) rackwatch_scrapes:haproxy_accepted{alert="HaproxyDown"}
        for: 2m
        keep_firing_for: 5m
        labels:
          severity: warning
          component: services
          absent: "{{ $labels.member }}"
          scope: member
      - alert: HaproxyFrontendStopped
        expr: rackwatch_scrapes:haproxy_finding{check="HaproxyFrontendStopped"} == 1
        for: 10m
        keep_firing_for: 5m
        labels:
          severity: warning
          component: services
          absent: "{{ $labels.member }}"
          scope: member
      - alert: HaproxySessionsNearLimit
        expr: (rackwatch_scrapes:haproxy_frontend_current_sessions / (rackwatch_scrapes:haproxy_frontend_limit_sessions > 0) > 0.9 or rackwatch_scrapes:haproxy_process_current_connections / (rackwatch_scrapes:haproxy_process_max_connections > 0) > 0.9) unless on (cluster, project, name, proxy) rackwatch_scrapes:haproxy_accepted{alert="HaproxySessionsNearLimit"}
        for: 5m
        keep_firing_for: 5m
        labels:
          severity: warning
          component: services
      - alert: HaproxyReloadFailed
        expr: (rackwatch_scrapes:haproxy_failed_reloads > 0) unless on (cluster, project, name) rackwatch_scrapes:haproxy_accepted{alert="HaproxyReloadFailed"}
        for: 2m
        keep_firing_for: 5m
        labels:
          severity: warning
          component: services
      - alert: HaproxyOldWorkers
        expr: rackwatch_scrapes:haproxy_finding{check="HaproxyOldWorkers"} == 1
        for: 60m
        keep_firing_for: 5m
        labels:
          severity: info
          component: services
          absent: "{{ $labels.member }}"
          scope: member
      - alert: HaproxyNoServers
        expr: '(min without (name, member, state) (rackwatch_scrapes:haproxy_backend_status{state="DOWN"}) == 1 or max without (check, member, thing, name) (label_replace(label_replace(rackwatch_scrapes:haproxy_backend_lost, "proxy", "$1", "name", "(?:.+/)?([^ /]+)(?: of .+)?"), "project", "$1", "name", "(.+)/.+")) == 1) unless on (cluster, project, proxy) rackwatch_scrapes:haproxy_accepted{alert="HaproxyNoServers"}'
        for: 2m
        keep_firing_for: 12m
        labels:
          severity: critical
          component: services
      - alert: HaproxyServerDown
        expr: (label_replace(rackwatch_scrapes:backend_servers_down > 0, "absent", "$1", "member", "(.*)") or max without (name, member, state) (rackwatch_scrapes:haproxy_backend_agg_server_status{state="DOWN"}) > 0 unless on (cluster, project, proxy) rackwatch_scrapes:backend_servers_down) unless on (cluster, project, proxy) rackwatch_scrapes:haproxy_accepted{alert="HaproxyServerDown"}
        for: 5m
        keep_firing_for: 5m
        labels:
          severity: warning
          component: services
          maintenance: expected
      - alert: HaproxyAgentSilent
        expr: rackwatch_scrapes:haproxy_finding{check="HaproxyAgentSilent"} == 1
        for: 10m
        keep_firing_for: 5m
        labels:
          severity: warning
          component: services
          absent: "{{ $labels.member }}"
          scope: member
      - alert: HaproxyErrors
        expr: (sum without (name, member, code) (rackwatch_scrapes:haproxy_frontend_http_responses_rate5m{code="5xx"}) / (sum without (name, member, code) (rackwatch_scrapes:haproxy_frontend_http_responses_rate5m) > 0.2) > 0.05) unless on (cluster, project, proxy) rackwatch_scrapes:haproxy_accepted{alert="HaproxyErrors"}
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
