global:
  scrape_interval: 15s
  scrape_timeout: 12s # rackwatch returns partial results 0.5 s before this timeout
  evaluation_interval: 15s
  external_labels:
    cluster: rack1
rule_files:
  - rules/rackwatch.yml
  - rules/lxd.yml
  - rules/ceph.yml
  - rules/ovn.yml
  - rules/frr.yml
  - rules/bmc.yml
  - rules/hosts.yml
  - rules/dns.yml
  - rules/unbound.yml
  - rules/nsd.yml
  - rules/haproxy.yml
  - rules/switch.yml
  - rules/insights.yml
alerting:
  alertmanagers:
    - static_configs:
        - targets: ["127.0.0.1:9093"]
scrape_configs:
  - job_name: rackwatch
    static_configs:
      - targets: ["127.0.0.1:9947"]
        labels: { exporter: rackwatch }
    metric_relabel_configs:
      - action: labeldrop
        regex: exporter
  - job_name: bmc
    scrape_interval: 1m # reading the sensors of a BMC takes seconds
    scrape_timeout: 30s
    metrics_path: /probe
    params:
      source: [bmc]
    http_sd_configs:
      - url: http://127.0.0.1:9947/service-discovery/bmc
        refresh_interval: 1m
    relabel_configs:
      - source_labels: [__address__]
        target_label: __param_target
      - source_labels: [__meta_rackwatch_module]
        target_label: __param_module
      - source_labels: [__param_target]
        target_label: instance
      - target_label: __address__
        replacement: 127.0.0.1:9947
  - job_name: node
    http_sd_configs:
      - url: http://127.0.0.1:9947/service-discovery/lxd?port=9100
        refresh_interval: 1m
    relabel_configs:
      - source_labels: [__meta_rackwatch_member]
        target_label: member
  - job_name: prometheus
    static_configs:
      - targets: ["127.0.0.1:9090"]
  - job_name: alertmanager
    static_configs:
      - targets: ["127.0.0.1:9093"]
