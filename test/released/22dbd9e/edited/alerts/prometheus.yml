# Written by `rackwatch configure` from rackwatch.yaml. If you edit this file, it is no longer updated.
global:
  scrape_interval: 15s
  scrape_timeout: 12s
  evaluation_interval: 15s
  external_labels:
    cluster: interrupted
rule_files:
  - rules/hosts.yml
  - rules/insights.yml
  - rules/lxd.yml
  - rules/ovn.yml
  - rules/rackwatch.yml
alerting:
  alertmanagers:
    - static_configs:
        - targets:
            - 127.0.0.1:9093
scrape_configs:
  - job_name: rackwatch
    static_configs:
      - targets:
          - 127.0.0.1:9947
        labels:
          exporter: rackwatch
    metric_relabel_configs:
      - action: labeldrop
        regex: exporter
    basic_auth:
      username: rackwatch
      password_file: secrets/rackwatch.password
    relabel_configs:
      - target_label: cluster
        replacement: interrupted
  - job_name: node
    http_sd_configs:
      - url: http://127.0.0.1:9947/service-discovery/lxd?port=9100
        refresh_interval: 1m
        basic_auth:
          username: rackwatch
          password_file: secrets/rackwatch.password
    relabel_configs:
      - source_labels:
          - __meta_rackwatch_member
        target_label: member
      - target_label: cluster
        replacement: interrupted
  - job_name: prometheus
    static_configs:
      - targets:
          - 127.0.0.1:9090
  - job_name: alertmanager
    static_configs:
      - targets:
          - 127.0.0.1:9093
# edited
