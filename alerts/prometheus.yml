# Prometheus for one cluster. Copy this folder to the configuration folder of Prometheus, and set `cluster` and the
# addresses of the targets.
# Works with Prometheus 2.42 and later. Check the file with `promtool check config prometheus.yml`.
global:
  scrape_interval: 15s
  scrape_timeout: 12s # rackwatch returns partial results 0.5 s before this timeout
  evaluation_interval: 15s
  # Added to every alert. Alertmanager groups alerts by `cluster`, so use a different value for each cluster.
  external_labels:
    cluster: rack1

# Do not use a pattern: it would also load compat-ipmi-exporter.yml, which only records the names of ipmi_exporter.
rule_files:
  - rules/faults.yml
  - rules/rackwatch.yml
  - rules/bmc-probe.yml # only for the job bmc below

# All Alertmanagers of the cluster. Each Prometheus sends alerts to all of them, and they deduplicate notifications.
alerting:
  alertmanagers:
    - static_configs:
        - targets: ["127.0.0.1:9093"]

scrape_configs:
  # All rackwatch replicas. The rules choose between them.
  - job_name: rackwatch
    static_configs:
      - targets: ["127.0.0.1:9947"]

  # BMCs under `sources.bmc.fleet` in rackwatch.yaml. Each is a separate target, so that they can be sharded across several
  # Prometheus servers. This job has no targets if `fleet` is not set.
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

  # node_exporter on the members that rackwatch finds in LXD. With Incus, replace `lxd` in the URL by `incus`.
  - job_name: node
    http_sd_configs:
      - url: http://127.0.0.1:9947/service-discovery/lxd?port=9100
        refresh_interval: 1m
    relabel_configs:
      - source_labels: [__meta_rackwatch_member]
        target_label: member

  # For alerts about failed notifications.
  - job_name: prometheus
    static_configs:
      - targets: ["127.0.0.1:9090"]
  - job_name: alertmanager
    static_configs:
      - targets: ["127.0.0.1:9093"]
