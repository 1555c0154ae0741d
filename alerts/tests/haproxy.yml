# One test an alert: silent, firing, firing or not in maintenance (the labels that mute it in Alertmanager), and over.
rule_files:
  - ../rules/haproxy.yml
evaluation_interval: 1m
tests:
  - name: HaproxyNoServers
    interval: 1m
    input_series:
      - series: 'haproxy_backend_status{project="web",proxy="www",name="haproxy1",member="abydos",state="DOWN"}'
        values: '0x4 1x24 0x15 1x12'
      - series: 'haproxy_backend_status{project="web",proxy="www",name="haproxy2",member="langara",state="DOWN"}'
        values: '0x16 1x12 0x15 1x12'
      - series: 'haproxy_backend_status{project="web",proxy="www",name="haproxy1",member="abydos",state="UP"}'
        values: '1x4 0x24 1x15 0x12'
      - series: 'haproxy_backend_status{project="web",proxy="empty",name="haproxy1",member="abydos",state="DOWN"}'
        values: '0x57'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x44 1x14'
    alert_rule_test:
      # silent
      - eval_time: 12m
        alertname: HaproxyNoServers
        exp_alerts: []
      # fires
      - eval_time: 22m
        alertname: HaproxyNoServers
        exp_alerts:
          - exp_labels:
              component: 'services'
              project: 'web'
              proxy: 'www'
              severity: 'critical'
            exp_annotations:
              summary: No server of www is available (web)
              description: No load balancer reaches any server of the backend www, so its users get errors. Check the servers first, then the network between them and the load balancer. show stat at the socket of HAProxy shows the result of each health check.
              runbook_url: '/runbooks/HaproxyNoServers.md'
              dashboard_url: '/d/rackwatch-haproxy'
              dashboard_panel: '31682'
              verdict: ''
      # recovers
      - eval_time: 42m
        alertname: HaproxyNoServers
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="HaproxyNoServers", alertstate="firing"}'
        eval_time: 52m
        exp_samples:
          - labels: 'ALERTS{alertname="HaproxyNoServers", alertstate="firing", component="services", project="web", proxy="www", severity="critical"}'
            value: 1

  # One of two load balancers that have nothing to do with each other.
  - name: HaproxyNoServers
    interval: 1m
    input_series:
      - series: 'haproxy_backend_status{project="web",proxy="www",name="office",member="abydos",state="DOWN"}'
        values: '0x10'
      - series: 'haproxy_backend_status{project="web",proxy="www",name="public",member="langara",state="DOWN"}'
        values: '1x10'
      - series: 'rackwatch_finding{check="HaproxyNoServers",part="services",thing="backend.web/www of public",name="web/www of public",state="broken"}'
        values: '1x10'
      - series: 'rackwatch_finding{check="HaproxyNoServers",part="services",thing="backend.blog",name="blog",state="broken"}'
        values: '1x10'
    alert_rule_test: []
    promql_expr_test:
      - expr: 'ALERTS{alertname="HaproxyNoServers", alertstate="firing"}'
        eval_time: 5m
        exp_samples:
          - labels: 'ALERTS{alertname="HaproxyNoServers", alertstate="firing", component="services", project="web", proxy="www", severity="critical"}'
            value: 1
          - labels: 'ALERTS{alertname="HaproxyNoServers", alertstate="firing", component="services", proxy="blog", severity="critical"}'
            value: 1

  - name: HaproxyDown
    interval: 1m
    input_series:
      - series: 'haproxy_up{project="web",name="haproxy1",member="abydos"}'
        values: '1x9 0x6 1x10 0x7'
      - series: 'haproxy_up{project="web",name="haproxy2",member="langara"}'
        values: '1x35'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x27 1x7'
    alert_rule_test:
      # silent
      - eval_time: 9m
        alertname: HaproxyDown
        exp_alerts: []
      # fires
      - eval_time: 14m
        alertname: HaproxyDown
        exp_alerts:
          - exp_labels:
              absent: 'abydos'
              component: 'services'
              member: 'abydos'
              name: 'haproxy1'
              project: 'web'
              scope: 'member'
              severity: 'warning'
            exp_annotations:
              summary: 'HAProxy in haproxy1 does not answer'
              description: haproxy1 on abydos runs, but HAProxy in it does not respond at its socket. Clients of this load balancer get no response. Run systemctl status haproxy in the instance, and withdraw its address until it works.
              runbook_url: '/runbooks/HaproxyDown.md'
              dashboard_url: '/d/rackwatch-haproxy'
              dashboard_panel: '87020'
              verdict: ''
      # recovers
      - eval_time: 27m
        alertname: HaproxyDown
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="HaproxyDown", alertstate="firing"}'
        eval_time: 32m
        exp_samples:
          - labels: 'ALERTS{alertname="HaproxyDown", alertstate="firing", absent="abydos", component="services", member="abydos", name="haproxy1", project="web", scope="member", severity="warning"}'
            value: 1

  - name: HaproxyServerDown
    interval: 1m
    input_series:
      - series: 'haproxy_backend_agg_server_status{project="web",proxy="www",name="haproxy1",member="abydos",state="DOWN"}'
        values: '0x9 1x14 0x19 1x20'
      - series: 'haproxy_backend_agg_server_status{project="web",proxy="www",name="haproxy2",member="langara",state="DOWN"}'
        values: '0x65'
      - series: 'haproxy_backend_agg_server_status{project="web",proxy="www",name="haproxy1",member="abydos",state="MAINT"}'
        values: '2x65'
      - series: 'rackwatch_backend_servers_down{project="web",proxy="www",member="abydos"}'
        values: '0x9 1x14 0x19 1x20'
      - series: 'rackwatch_backend_servers_down{project="web",proxy="www",member="langara"}'
        values: '0x65'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x44 1x20'
    alert_rule_test:
      # silent
      - eval_time: 9m
        alertname: HaproxyServerDown
        exp_alerts: []
      # fires
      - eval_time: 18m
        alertname: HaproxyServerDown
        exp_alerts:
          - exp_labels:
              absent: 'abydos'
              component: 'services'
              maintenance: 'expected'
              member: 'abydos'
              project: 'web'
              proxy: 'www'
              severity: 'warning'
            exp_annotations:
              summary: 1 of the servers of www down on abydos (web)
              description: Load balancers do not reach 1 of the servers of the backend www, and use the others. A load balancer that reaches none returns errors. The status page, and show stat at the socket of HAProxy, name the servers.
              runbook_url: '/runbooks/HaproxyServerDown.md'
              dashboard_url: '/d/rackwatch-haproxy'
              dashboard_panel: '90238'
              verdict: ''
      # recovers
      - eval_time: 40m
        alertname: HaproxyServerDown
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="HaproxyServerDown", alertstate="firing"}'
        eval_time: 55m
        exp_samples:
          - labels: 'ALERTS{absent="abydos", alertname="HaproxyServerDown", alertstate="firing", component="services", maintenance="expected", member="abydos", project="web", proxy="www", severity="warning"}'
            value: 1

  - name: HaproxyErrors
    interval: 1m
    input_series:
      - series: 'haproxy_frontend_http_responses_total{project="web",proxy="www",name="haproxy1",member="abydos",code="2xx"}'
        values: '0+900x95'
      - series: 'haproxy_frontend_http_responses_total{project="web",proxy="www",name="haproxy1",member="abydos",code="5xx"}'
        values: '0x9 300+300x24 7500x29 7800+300x30'
      - series: 'haproxy_frontend_http_responses_total{project="web",proxy="blog",name="haproxy1",member="abydos",code="5xx"}'
        values: '0+3x95'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x66 1x29'
    alert_rule_test:
      # silent
      - eval_time: 9m
        alertname: HaproxyErrors
        exp_alerts: []
      # fires
      - eval_time: 30m
        alertname: HaproxyErrors
        exp_alerts:
          - exp_labels:
              component: 'services'
              project: 'web'
              proxy: 'www'
              severity: 'warning'
            exp_annotations:
              summary: 25% of the responses of www are errors (web)
              description: More than 5 % of the responses of the frontend www have a 5xx status. HAProxy itself returns 503 if no server is available, and 504 after a timeout. Other errors come from the servers; see their logs.
              runbook_url: '/runbooks/HaproxyErrors.md'
              dashboard_url: '/d/rackwatch-haproxy'
              dashboard_panel: '88411'
              verdict: ''
      # recovers
      - eval_time: 58m
        alertname: HaproxyErrors
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="HaproxyErrors", alertstate="firing"}'
        eval_time: 85m
        exp_samples:
          - labels: 'ALERTS{alertname="HaproxyErrors", alertstate="firing", component="services", project="web", proxy="www", severity="warning"}'
            value: 1

  - name: HaproxyQueue
    interval: 1m
    input_series:
      - series: 'haproxy_backend_current_queue{project="web",proxy="www",name="haproxy1",member="abydos"}'
        values: '0x9 40x16 0x19 40x25'
      - series: 'haproxy_backend_current_queue{project="web",proxy="blog",name="haproxy1",member="abydos"}'
        values: '0 9 0 9 0 9 0 9 0 9 0 9 0 9 0 9 0 9 0 9 0 9 0 9'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x47 1x25'
    alert_rule_test:
      # silent
      - eval_time: 9m
        alertname: HaproxyQueue
        exp_alerts: []
      # fires
      - eval_time: 22m
        alertname: HaproxyQueue
        exp_alerts:
          - exp_labels:
              component: 'services'
              project: 'web'
              proxy: 'www'
              severity: 'warning'
            exp_annotations:
              summary: 'Requests to www wait for a server (web)'
              description: All servers of the backend www have reached maxconn, so 40 more requests wait at the load balancer. Users notice the delay. The usual cause is slow or missing servers, not more users.
              runbook_url: '/runbooks/HaproxyQueue.md'
              dashboard_url: '/d/rackwatch-haproxy'
              dashboard_panel: '10887'
              verdict: ''
      # recovers
      - eval_time: 45m
        alertname: HaproxyQueue
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="HaproxyQueue", alertstate="firing"}'
        eval_time: 62m
        exp_samples:
          - labels: 'ALERTS{alertname="HaproxyQueue", alertstate="firing", component="services", project="web", proxy="www", severity="warning"}'
            value: 1

  - name: HaproxySessionsNearLimit
    interval: 1m
    input_series:
      - series: 'haproxy_frontend_current_sessions{project="web",proxy="www",name="haproxy1",member="abydos"}'
        values: '10x9 950x16 10x19 950x25'
      - series: 'haproxy_frontend_limit_sessions{project="web",proxy="www",name="haproxy1",member="abydos"}'
        values: '1000x72'
      - series: 'haproxy_frontend_current_sessions{project="web",proxy="www",name="haproxy2",member="langara"}'
        values: '950x72'
      - series: 'haproxy_frontend_limit_sessions{project="web",proxy="www",name="haproxy2",member="langara"}'
        values: '2000x72'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x47 1x25'
    alert_rule_test:
      # silent
      - eval_time: 9m
        alertname: HaproxySessionsNearLimit
        exp_alerts: []
      # fires
      - eval_time: 20m
        alertname: HaproxySessionsNearLimit
        exp_alerts:
          - exp_labels:
              component: 'services'
              member: 'abydos'
              name: 'haproxy1'
              project: 'web'
              proxy: 'www'
              severity: 'warning'
            exp_annotations:
              summary: www in haproxy1 uses 95% of its allowed sessions
              description: When the frontend www reaches its limit, it accepts no more connections, and clients hang. Increase maxconn if there is enough memory, or find the clients with many sessions.
              runbook_url: '/runbooks/HaproxySessionsNearLimit.md'
              dashboard_url: '/d/rackwatch-haproxy'
              dashboard_panel: '71525'
              verdict: ''
      # recovers
      - eval_time: 45m
        alertname: HaproxySessionsNearLimit
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="HaproxySessionsNearLimit", alertstate="firing"}'
        eval_time: 60m
        exp_samples:
          - labels: 'ALERTS{alertname="HaproxySessionsNearLimit", alertstate="firing", component="services", member="abydos", name="haproxy1", project="web", proxy="www", severity="warning"}'
            value: 1

  # The limit of the whole process.
  - name: HaproxySessionsNearLimit
    interval: 1m
    input_series:
      - series: 'haproxy_process_current_connections{name="haproxy1"}'
        values: '1900x10'
      - series: 'haproxy_process_max_connections{name="haproxy1"}'
        values: '2000x10'
    alert_rule_test:
      - eval_time: 8m
        alertname: HaproxySessionsNearLimit
        exp_alerts:
          - exp_labels: { component: services, name: haproxy1, severity: warning }
            exp_annotations:
              summary: HAProxy in haproxy1 uses 95% of its allowed sessions
              description: When HAProxy reaches its limit, it accepts no more connections, and clients hang. Increase maxconn if there is enough memory, or find the clients with many sessions.
              runbook_url: '/runbooks/HaproxySessionsNearLimit.md'
              dashboard_url: '/d/rackwatch-haproxy'
              dashboard_panel: '71525'
              verdict: ''
    promql_expr_test: []

  - name: HaproxyReloadFailed
    interval: 1m
    input_series:
      - series: 'haproxy_failed_reloads{project="web",name="haproxy1",member="abydos"}'
        values: '0x9 1x8 0x10 1x9'
      - series: 'haproxy_failed_reloads{project="web",name="haproxy2",member="langara"}'
        values: '0x38'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x28 1x10'
    alert_rule_test:
      # silent
      - eval_time: 9m
        alertname: HaproxyReloadFailed
        exp_alerts: []
      # fires
      - eval_time: 14m
        alertname: HaproxyReloadFailed
        exp_alerts:
          - exp_labels:
              component: 'services'
              member: 'abydos'
              name: 'haproxy1'
              project: 'web'
              severity: 'warning'
            exp_annotations:
              summary: HAProxy in haproxy1 rejects its new configuration
              description: The last reload of HAProxy in haproxy1 has failed. It keeps its previous configuration, and would not start after a reboot. Run haproxy -c -f /etc/haproxy/haproxy.cfg in the instance to find the mistake.
              runbook_url: '/runbooks/HaproxyReloadFailed.md'
              dashboard_url: '/d/rackwatch-haproxy'
              dashboard_panel: '46391'
              verdict: ''
      # recovers
      - eval_time: 30m
        alertname: HaproxyReloadFailed
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="HaproxyReloadFailed", alertstate="firing"}'
        eval_time: 36m
        exp_samples:
          - labels: 'ALERTS{alertname="HaproxyReloadFailed", alertstate="firing", component="services", member="abydos", name="haproxy1", project="web", severity="warning"}'
            value: 1
