groups:
  - name: unbound
    rules:
      - record: unbound:rackwatch_alert:held
        expr: label_replace(rackwatch_alert{rule_file="unbound"} unless (rackwatch_alert{alert="UnboundDown"} and on (cluster, instance) instance:rackwatch_answers:cut_off), "alertname", "$1", "alert", "(.*)") or (unbound:rackwatch_alert:held and on (cluster, job, instance) last_over_time(rackwatch_replica_rank[5m]) or unbound:rackwatch_alert:held and on (cluster, alertname, name, project) ALERTS{alertstate="firing"}) and on (cluster, job, instance) up unless on (cluster, job, instance) rackwatch_replica_rank > 0 unless on (cluster, sources) rackwatch_replica_rank > 0
      - record: unbound:rackwatch_alert:ended
        expr: max without (instance, replica, job) (label_replace(rackwatch_alert_ended_info{rule_file="unbound"}, "alertname", "$1", "alert", "(.*)")) and on (cluster, alertname, name, project) ALERTS{alertstate="firing"} unless on (cluster, alertname, name, project) unbound:rackwatch_alert:held
      - record: unbound:rackwatch_alert:closing
        expr: (unbound:rackwatch_alert:ended unless unbound:rackwatch_alert:closing) or 0 * unbound:rackwatch_alert:ended
      - record: unbound:rackwatch_alert:merged
        expr: label_replace(max without (instance, replica, job, alert, rule_file, sources, explained_by, away) (unbound:rackwatch_alert:held) and on (cluster, alertname, name, project) ( unbound:rackwatch_alert:held{explained_by="maintenance"} or unbound:rackwatch_alert:held{explained_by="cause"} unless on (cluster, instance) instance:rackwatch_answers:cut_off or unbound:rackwatch_alert:held{explained_by!=""} and on (cluster, job, instance) (instance:rackwatch_replica_rank:speaker or rackwatch_outage_info and on (cluster, outage) ALERTS{alertname="Outage"}) or unbound:rackwatch_alert:held and on (cluster, away) member:rackwatch_alert:away ) unless on (cluster, alertname, name, project) ALERTS{alertstate="firing", explained=""}, "explained", "true", "", "") or ignoring (explained) max without (instance, replica, job, alert, rule_file, sources, explained_by, away) (unbound:rackwatch_alert:held) or last_over_time(unbound:rackwatch_alert:merged[2m30s]) and on (cluster, alertname, name, project) unbound:rackwatch_alert:closing == 1 and on (cluster, alertname, name, project, explained) ALERTS{alertstate="firing"}
      - record: unbound:rackwatch_utc_offset_seconds:last
        expr: topk by (cluster) (1, max by (cluster, utc_offset) (rackwatch_utc_offset_seconds)) or on (cluster) unbound:rackwatch_utc_offset_seconds:last and on (cluster) up
      - record: rackwatch_scrapes:unbound_period
        expr: max without (instance, replica, job) ((rackwatch_alert_last_seen_timestamp_seconds{rule_file="unbound"} + clamp_max(idelta(rackwatch_alert_last_seen_timestamp_seconds{rule_file="unbound"}[5m]), 120) or rackwatch_alert_last_seen_timestamp_seconds{rule_file="unbound"}) + on (cluster) group_left (utc_offset) unbound:rackwatch_utc_offset_seconds:last) or on (cluster, alert) rackwatch_scrapes:unbound_period and on (cluster, alert) (unbound:rackwatch_alert:held or unbound:rackwatch_alert:ended)
      - record: unbound:queries_dropped:rate5m
        expr: rate(unbound_request_list_exceeded_total[5m]) > 0 or rate(unbound_request_list_overwritten_total[5m]) > 0 or rate(unbound_queries_discard_timeout_total[5m]) > 0 or rate(unbound_queries_wait_limit_total[5m]) > 0 or rate(unbound_queries_replyaddr_limit_total[5m]) > 0 or rate(unbound_queries_ip_ratelimited_total[5m]) > 0 or rate(unbound_queries_timed_out_total[5m]) > 0
      - record: unbound:rackwatch_scrapes:lost
        expr: group by (cluster) (last_over_time({__name__=~"rackwatch_build_info|rackwatch_target_up"}[5m])) unless on (cluster) {__name__=~"rackwatch_build_info|rackwatch_target_up"}
      - record: unbound:rackwatch_scrapes:down
        expr: max by (cluster) (up{exporter="rackwatch"} or up{job="rackwatch"} or up and on (cluster, job, instance) instance:rackwatch_scrapes:success_ratio2m) == 0 unless on (cluster) (last_over_time(rackwatch_build_info[6m]) or last_over_time(unbound:rackwatch_scrapes:down[2m30s]))
      - record: rackwatch_scrapes:unbound_dropped
        expr: max without (instance, replica, job) (unbound:queries_dropped:rate5m) or rackwatch_scrapes:unbound_dropped and on (cluster) unbound:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:unbound_dropped[5m]) and on (cluster) unbound:rackwatch_scrapes:down
      - record: rackwatch_scrapes:unbound_up
        expr: max without (instance, replica, job) (unbound_up) or rackwatch_scrapes:unbound_up and on (cluster) unbound:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:unbound_up[5m]) and on (cluster) unbound:rackwatch_scrapes:down
      - record: rackwatch_scrapes:unbound_accepted
        expr: max without (instance, replica, job) (rackwatch_alert_accepted_info) or rackwatch_scrapes:unbound_accepted and on (cluster) unbound:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:unbound_accepted[5m]) and on (cluster) unbound:rackwatch_scrapes:down
      - record: rackwatch_scrapes:unbound_answers
        expr: max without (instance, replica, job) (rate(unbound_answer_rcodes_total[10m]) and unbound_answer_rcodes_total) or rackwatch_scrapes:unbound_answers and on (cluster) unbound:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:unbound_answers[5m]) and on (cluster) unbound:rackwatch_scrapes:down
      - record: unbound:rackwatch_alert_explained_info:speaker
        expr: (rackwatch_alert_explained_info{rule_file="unbound"} or unbound:rackwatch_alert_explained_info:speaker unless on (cluster, job, instance) rackwatch_replica_rank > 0) and on (cluster, job, instance) instance:rackwatch_replica_rank:speaker
      - alert: UnboundDown
        expr: unbound:rackwatch_alert:merged{alertname="UnboundDown"}
        for: 2m
        keep_firing_for: 3m
        labels:
          severity: warning
          component: services
          absent: "{{ $labels.member }}"
          scope: member
      - alert: UnboundQueriesDropped
        expr: ((max without (thread) (rackwatch_scrapes:unbound_dropped) > 0 and on (cluster, project, name) rackwatch_scrapes:unbound_up == 1) unless on (cluster, project, name) rackwatch_scrapes:unbound_accepted{alert="UnboundQueriesDropped"}) * on (cluster, project, name) group_left (explained) topk by (cluster, project, name) (1, unbound:rackwatch_alert_explained_info:speaker{alert="UnboundQueriesDropped"}) unless on (cluster, project, name) ALERTS{alertname="UnboundQueriesDropped", alertstate="firing", explained=""} or ignoring (explained) ((max without (thread) (rackwatch_scrapes:unbound_dropped) > 0 and on (cluster, project, name) rackwatch_scrapes:unbound_up == 1) unless on (cluster, project, name) rackwatch_scrapes:unbound_accepted{alert="UnboundQueriesDropped"})
        for: 5m
        keep_firing_for: 5m
        labels:
          severity: warning
          component: services
      - alert: UnboundServfail
        expr: ((sum without (rcode) (rackwatch_scrapes:unbound_answers{rcode="SERVFAIL"}) / (sum without (rcode) (rackwatch_scrapes:unbound_answers) > 0.2) > 0.1) unless on (cluster, project, name) rackwatch_scrapes:unbound_accepted{alert="UnboundServfail"}) * on (cluster, project, name) group_left (explained) topk by (cluster, project, name) (1, unbound:rackwatch_alert_explained_info:speaker{alert="UnboundServfail"}) unless on (cluster, project, name) ALERTS{alertname="UnboundServfail", alertstate="firing", explained=""} or ignoring (explained) ((sum without (rcode) (rackwatch_scrapes:unbound_answers{rcode="SERVFAIL"}) / (sum without (rcode) (rackwatch_scrapes:unbound_answers) > 0.2) > 0.1) unless on (cluster, project, name) rackwatch_scrapes:unbound_accepted{alert="UnboundServfail"})
        for: 10m
        keep_firing_for: 5m
        labels:
          severity: warning
          component: services
