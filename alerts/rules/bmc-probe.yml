# Generated from src/checks, src/rules and the runbooks by `npm run rules`.
groups:
# Only needed for BMCs that Prometheus scrapes through `/probe`. rackwatch does not judge those, and `limits:` does not apply.

- name: rackwatch-bmc-probe
  rules:
  - alert: BmcSilent
    expr: max without (instance, job, replica, protocol, state) (bmc_up unless on (job, instance) rackwatch_build_info) == 0
    for: 15m
    keep_firing_for: 5m
    labels: {severity: warning, component: hardware, ruleset: rackwatch, scrape: probe}
    annotations:
      summary: The BMC of {{ $labels.member }} does not respond
      description: The BMC's web page shows the details.
      runbook_url: /runbooks/BmcSilent.md
      dashboard_url: /d/rackwatch-hardware
      dashboard_panel: "89174"
      last_seen: &bmc-probe-last_seen '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
      last_seen_local: &bmc-probe-last_seen_local '{{ range printf "time() + topk(1, rackwatch_utc_offset_seconds{cluster=%q} or on () last_over_time(rackwatch_utc_offset_seconds{cluster=%[1]q}[1d]))" $labels.cluster | query }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}'

  - alert: BmcPoweredOff
    expr: max without (instance, job, replica, protocol, state) (bmc_chassis_power_on unless on (job, instance) rackwatch_build_info) == 0
    for: 5m
    keep_firing_for: 5m
    labels: {severity: warning, component: hardware, ruleset: rackwatch, scrape: probe}
    annotations:
      summary: "{{ $labels.member }} is powered off"
      description: The BMC's web page shows the details.
      runbook_url: /runbooks/BmcPoweredOff.md
      dashboard_url: /d/rackwatch-hardware
      dashboard_panel: "49860"
      last_seen: *bmc-probe-last_seen
      last_seen_local: *bmc-probe-last_seen_local

  - alert: BmcPsuFailed
    expr: max without (instance, job, replica, protocol, state) (bmc_psu_failed unless on (job, instance) rackwatch_build_info) == 1
    for: 2m
    keep_firing_for: 5m
    labels: {severity: warning, component: hardware, ruleset: rackwatch, scrape: probe}
    annotations:
      summary: Power supply {{ $labels.psu }} of {{ $labels.member }} has failed
      description: The BMC's web page shows the details.
      runbook_url: /runbooks/BmcPsuFailed.md
      dashboard_url: /d/rackwatch-hardware
      dashboard_panel: "82999"
      last_seen: *bmc-probe-last_seen
      last_seen_local: *bmc-probe-last_seen_local

  - alert: BmcPsuInputLost
    expr: max without (instance, job, replica, protocol, state) (bmc_psu_input_lost unless on (job, instance) rackwatch_build_info) == 1
    for: 2m
    keep_firing_for: 5m
    labels: {severity: warning, component: hardware, ruleset: rackwatch, scrape: probe}
    annotations:
      summary: Power supply {{ $labels.psu }} of {{ $labels.member }} has no input
      description: The BMC's web page shows the details.
      runbook_url: /runbooks/BmcPsuInputLost.md
      dashboard_url: /d/rackwatch-hardware
      dashboard_panel: "82999"
      last_seen: *bmc-probe-last_seen
      last_seen_local: *bmc-probe-last_seen_local

  - alert: BmcDriveUnhealthy
    expr: max without (instance, job, replica, protocol, state) ({__name__=~"bmc_(drive)_health", state=~"warning|critical"} unless on (job, instance) rackwatch_build_info) == 1
    for: 5m
    keep_firing_for: 5m
    labels: {severity: warning, component: hardware, ruleset: rackwatch, scrape: probe}
    annotations:
      summary: Drive {{ $labels.drive }} of {{ $labels.member }} is not healthy
      description: The BMC's web page shows the details.
      runbook_url: /runbooks/BmcDriveUnhealthy.md
      dashboard_url: /d/rackwatch-hardware
      dashboard_panel: "63641"
      last_seen: *bmc-probe-last_seen
      last_seen_local: *bmc-probe-last_seen_local

  - alert: BmcPartUnhealthy
    expr: max without (instance, job, replica, protocol, state) ({__name__=~"bmc_(memory|processor|storage_controller|volume|battery|manager|pcie_device|network_adapter|nic|redundancy)_health", state=~"warning|critical"} unless on (job, instance) rackwatch_build_info) == 1
    for: 5m
    keep_firing_for: 5m
    labels: {severity: warning, component: hardware, ruleset: rackwatch, scrape: probe}
    annotations:
      summary: Part {{ $labels.id }} of {{ $labels.member }} is not healthy
      description: The BMC's web page shows the details.
      runbook_url: /runbooks/BmcPartUnhealthy.md
      dashboard_url: /d/rackwatch-hardware
      dashboard_panel: "69712"
      last_seen: *bmc-probe-last_seen
      last_seen_local: *bmc-probe-last_seen_local

  - alert: BmcSystemUnhealthy
    expr: max without (instance, job, replica, protocol, state) ({__name__=~"bmc_(system|chassis)_health", state=~"warning|critical"} unless on (job, instance) rackwatch_build_info) == 1
    for: 15m
    keep_firing_for: 5m
    labels: {severity: warning, component: hardware, ruleset: rackwatch, scrape: probe}
    annotations:
      summary: "{{ $labels.member }} is not healthy"
      description: The BMC's web page shows the details.
      runbook_url: /runbooks/BmcSystemUnhealthy.md
      dashboard_url: /d/rackwatch-hardware
      dashboard_panel: "69712"
      last_seen: *bmc-probe-last_seen
      last_seen_local: *bmc-probe-last_seen_local

  - alert: BmcChassisFault
    expr: max without (instance, job, replica, protocol, state) (bmc_chassis_fault unless on (job, instance) rackwatch_build_info) == 1
    for: 5m
    keep_firing_for: 5m
    labels: {severity: warning, component: hardware, ruleset: rackwatch, scrape: probe}
    annotations:
      summary: "{{ $labels.member }} reports a {{ $labels.fault }} fault"
      description: The BMC's web page shows the details.
      runbook_url: /runbooks/BmcChassisFault.md
      dashboard_url: /d/rackwatch-hardware
      dashboard_panel: "54513"
      last_seen: *bmc-probe-last_seen
      last_seen_local: *bmc-probe-last_seen_local

  - alert: BmcSensorCritical
    expr: max without (instance, job, replica, protocol, state) (bmc_sensor_state{state=~"critical|nonrecoverable"} unless on (job, instance) rackwatch_build_info) == 1 unless on (cluster, member, sensor, number) {__name__=~"bmc_(discrete_state|sensor_unpowered_info)"} unless on (cluster, member) bmc_chassis_power_on == 0
    for: 2m
    keep_firing_for: 5m
    labels: {severity: critical, component: hardware, ruleset: rackwatch, scrape: probe}
    annotations:
      summary: "{{ $labels.sensor }} of {{ $labels.member }} is critical"
      description: The BMC's web page shows the details.
      runbook_url: /runbooks/BmcSensorCritical.md
      dashboard_url: /d/rackwatch-hardware
      dashboard_panel: "97201"
      last_seen: *bmc-probe-last_seen
      last_seen_local: *bmc-probe-last_seen_local

  - alert: BmcSensorWarning
    expr: max without (instance, job, replica, protocol, state) (bmc_sensor_state{state=~"noncritical"} unless on (job, instance) rackwatch_build_info) == 1 unless on (cluster, member, sensor, number) {__name__=~"bmc_(discrete_state|sensor_unpowered_info)"} unless on (cluster, member) bmc_chassis_power_on == 0
    for: 15m
    keep_firing_for: 5m
    labels: {severity: warning, component: hardware, ruleset: rackwatch, scrape: probe}
    annotations:
      summary: "{{ $labels.sensor }} of {{ $labels.member }} is out of its range"
      description: The BMC's web page shows the details.
      runbook_url: /runbooks/BmcSensorWarning.md
      dashboard_url: /d/rackwatch-hardware
      dashboard_panel: "97201"
      last_seen: *bmc-probe-last_seen
      last_seen_local: *bmc-probe-last_seen_local
