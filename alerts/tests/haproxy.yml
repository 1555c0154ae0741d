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
    promql_expr_test:
      - expr: &HaproxyNoServers sum without (alertname, alertstate) (ALERTS{alertname="HaproxyNoServers", alertstate="firing"})
        eval_time: 12m # silent
        exp_samples: []
      - expr: *HaproxyNoServers
        eval_time: 22m # fires
        exp_samples: [{ value: 1, labels: '{component="services", project="web", proxy="www", severity="critical"}' }]
      - expr: *HaproxyNoServers
        eval_time: 42m # recovers
        exp_samples: []
      - expr: *HaproxyNoServers
        eval_time: 52m # in maintenance
        exp_samples: [{ value: 1, labels: '{component="services", project="web", proxy="www", severity="critical"}' }]

  - name: HaproxyServerDown
    interval: 1m
    input_series:
      - series: 'haproxy_backend_agg_server_status{project="web",proxy="www",name="haproxy1",member="abydos",state="DOWN"}'
        values: '0x9 1x14 0x19 1x20'
      - series: 'haproxy_backend_agg_server_status{project="web",proxy="www",name="haproxy2",member="langara",state="DOWN"}'
        values: '0x65'
      - series: 'haproxy_backend_agg_server_status{project="web",proxy="www",name="haproxy1",member="abydos",state="MAINT"}'
        values: '2x65'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x44 1x20'
    promql_expr_test:
      - expr: &HaproxyServerDown sum without (alertname, alertstate) (ALERTS{alertname="HaproxyServerDown", alertstate="firing"})
        eval_time: 9m # silent
        exp_samples: []
      - expr: *HaproxyServerDown
        eval_time: 18m # fires
        exp_samples: [{ value: 1, labels: '{component="services", maintenance="expected", project="web", proxy="www", severity="warning"}' }]
      - expr: *HaproxyServerDown
        eval_time: 40m # recovers
        exp_samples: []
      - expr: *HaproxyServerDown
        eval_time: 55m # in maintenance
        exp_samples: [{ value: 1, labels: '{component="services", maintenance="expected", project="web", proxy="www", severity="warning"}' }]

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
    promql_expr_test:
      - expr: &HaproxyErrors sum without (alertname, alertstate) (ALERTS{alertname="HaproxyErrors", alertstate="firing"})
        eval_time: 9m # silent
        exp_samples: []
      - expr: *HaproxyErrors
        eval_time: 30m # fires
        exp_samples: [{ value: 1, labels: '{component="services", project="web", proxy="www", severity="warning"}' }]
      - expr: *HaproxyErrors
        eval_time: 58m # recovers
        exp_samples: []
      - expr: *HaproxyErrors
        eval_time: 85m # in maintenance
        exp_samples: [{ value: 1, labels: '{component="services", project="web", proxy="www", severity="warning"}' }]

  - name: HaproxyQueue
    interval: 1m
    input_series:
      - series: 'haproxy_backend_current_queue{project="web",proxy="www",name="haproxy1",member="abydos"}'
        values: '0x9 40x16 0x19 40x25'
      - series: 'haproxy_backend_current_queue{project="web",proxy="blog",name="haproxy1",member="abydos"}'
        values: '0 9 0 9 0 9 0 9 0 9 0 9 0 9 0 9 0 9 0 9 0 9 0 9'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x47 1x25'
    promql_expr_test:
      - expr: &HaproxyQueue sum without (alertname, alertstate) (ALERTS{alertname="HaproxyQueue", alertstate="firing"})
        eval_time: 9m # silent
        exp_samples: []
      - expr: *HaproxyQueue
        eval_time: 22m # fires
        exp_samples: [{ value: 1, labels: '{component="services", project="web", proxy="www", severity="warning"}' }]
      - expr: *HaproxyQueue
        eval_time: 45m # recovers
        exp_samples: []
      - expr: *HaproxyQueue
        eval_time: 62m # in maintenance
        exp_samples: [{ value: 1, labels: '{component="services", project="web", proxy="www", severity="warning"}' }]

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
    promql_expr_test:
      - expr: &HaproxySessionsNearLimit sum without (alertname, alertstate) (ALERTS{alertname="HaproxySessionsNearLimit", alertstate="firing"})
        eval_time: 9m # silent
        exp_samples: []
      - expr: *HaproxySessionsNearLimit
        eval_time: 20m # fires
        exp_samples: [{ value: 1, labels: '{component="services", member="abydos", name="haproxy1", project="web", proxy="www", severity="warning"}' }]
      - expr: *HaproxySessionsNearLimit
        eval_time: 45m # recovers
        exp_samples: []
      - expr: *HaproxySessionsNearLimit
        eval_time: 60m # in maintenance
        exp_samples: [{ value: 1, labels: '{component="services", member="abydos", name="haproxy1", project="web", proxy="www", severity="warning"}' }]

  # The limit of the whole process.
  - name: HaproxySessionsNearLimit
    interval: 1m
    input_series:
      - series: 'haproxy_process_current_connections{name="haproxy1"}'
        values: '1900x10'
      - series: 'haproxy_process_max_connections{name="haproxy1"}'
        values: '2000x10'
    promql_expr_test:
      - expr: *HaproxySessionsNearLimit
        eval_time: 8m
        exp_samples: [{ value: 1, labels: '{component="services", name="haproxy1", severity="warning"}' }]
