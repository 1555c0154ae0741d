# Prometheus for one cluster with two replicas each of Prometheus, rackwatch and Alertmanager. Both Prometheus servers
# use this file and scrape both rackwatch replicas, so the failure of one does not affect alerts. REPLICA is an
# environment variable; Prometheus before 3.0 needs --enable-feature=expand-external-labels.
global:
  scrape_interval: 15s
  scrape_timeout: 12s # half a second before the timeout, rackwatch returns the data that it has
  evaluation_interval: 15s
  # `replica` separates the series of both servers, for example with remote write.
  external_labels:
    cluster: rack1
    replica: ${REPLICA}

# Listed by name, because compat-ipmi-exporter.yml is only for migrations from ipmi_exporter.
rule_files:
  - rules/faults.yml
  - rules/rackwatch.yml
  - rules/bmc-probe.yml # only for the job bmc below

# All Alertmanagers of the cluster. Each Prometheus sends alerts to all of them, and they deduplicate notifications.
alerting:
  # Removes `replica`, so that alerts of both servers are deduplicated.
  alert_relabel_configs:
    - action: labeldrop
      regex: replica
  alertmanagers:
    - static_configs:
        - targets: ["127.0.0.1:9093", "127.0.0.1:9095"]

scrape_configs:
  # All rackwatch replicas. The rules use the maximum of their values.
  - job_name: rackwatch
    static_configs:
      - targets: ["127.0.0.1:9947", "127.0.0.1:9948"]

  # BMCs that are listed under `bmc: fleet:`. Each is a separate target that is scraped through each rackwatch replica.
  # Without a fleet, the lists are empty.
  - job_name: bmc
    scrape_interval: 1m # reading the sensors of a BMC takes seconds
    scrape_timeout: 30s
    metrics_path: /probe
    params:
      source: [bmc]
    http_sd_configs:
      - url: http://127.0.0.1:9947/service-discovery/bmc
        refresh_interval: 1m
      - url: http://127.0.0.1:9948/service-discovery/bmc
        refresh_interval: 1m
    relabel_configs:
      - source_labels: [__address__]
        target_label: __param_target
      - source_labels: [__meta_rackwatch_module]
        target_label: __param_module
      # Scrapes through the replica that listed the target, and adds the address of the replica to `instance`, so that the two
      # replicas produce different series. The rules remove `instance`; another label would duplicate all alerts.
      - source_labels: [__meta_url]
        regex: https?://([^/]+)/.*
        target_label: __address__
      - source_labels: [__param_target, __address__]
        separator: " by "
        target_label: instance

  # node_exporter on the members that rackwatch finds in LXD. Targets that both replicas list are deduplicated.
  # With Incus, replace `lxd` in the URLs by `incus`.
  - job_name: node
    http_sd_configs:
      - url: http://127.0.0.1:9947/service-discovery/lxd?port=9100
        refresh_interval: 1m
      - url: http://127.0.0.1:9948/service-discovery/lxd?port=9100
        refresh_interval: 1m
    relabel_configs:
      - source_labels: [__meta_rackwatch_member]
        target_label: member

  # For alerts about failed notifications.
  - job_name: prometheus
    static_configs:
      - targets: ["127.0.0.1:9090", "127.0.0.1:9091"]
  - job_name: alertmanager
    static_configs:
      - targets: ["127.0.0.1:9093", "127.0.0.1:9095"]
