# One test an alert: silent, firing, firing or not in maintenance (the labels that mute it in Alertmanager), and over.
rule_files:
  - ../rules/ceph.yml
evaluation_interval: 1m
tests:
  - name: CephOsdSlow
    interval: 1m
    input_series:
      - series: 'rackwatch_ceph_osd_commit_latency_seconds{osd="3",member="langara",device_class="hdd"}'
        values: '0.012x9 0.25x20 0.012x12 0.25x20 0.012x4'
      - series: 'rackwatch_ceph_osd_commit_latency_seconds{osd="0",member="abydos",device_class="hdd"}'
        values: '0.011x69'
      - series: 'rackwatch_ceph_osd_commit_latency_seconds{osd="1",member="abydos",device_class="hdd"}'
        values: '0.014x69'
      - series: 'rackwatch_ceph_osd_commit_latency_seconds{osd="6",member="orilla",device_class="hdd"}'
        values: '0.012x69'
      - series: 'rackwatch_ceph_pool_pgs{pool="media"}'
        values: '32x69'
      - series: 'rackwatch_ceph_pool_pgs{pool="web"}'
        values: '32x69'
      - series: 'rackwatch_ceph_pool_layout_info{pool="web",rule="fast",device_class="ssd",failure_domain="host"}'
        values: '1x69'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x43 1x25'
    promql_expr_test:
      - expr: &CephOsdSlow sum without (alertname, alertstate) (ALERTS{alertname="CephOsdSlow", alertstate="firing"})
        eval_time: 14m # silent
        exp_samples: []
      - expr: *CephOsdSlow
        eval_time: 20m # fires
        exp_samples: [{ value: 1, labels: '{component="ceph", device_class="hdd", member="langara", osd="3", severity="warning"}' }]
      - expr: *CephOsdSlow
        eval_time: 42m # recovers
        exp_samples: []
      - expr: *CephOsdSlow
        eval_time: 58m # in maintenance
        exp_samples: [{ value: 1, labels: '{component="ceph", device_class="hdd", member="langara", osd="3", severity="warning"}' }]

  # One of two OSDs of a class writes slowly, and of three others one reads slowly. Idle OSDs are no measure.
  - name: CephOsdSlow
    interval: 15s
    input_series:
      - series: 'rackwatch_ceph_pool_pgs{pool="vms"}'
        values: '32x30'
      - series: 'rackwatch_ceph_pool_pgs{pool="fast"}'
        values: '32x30'
      - series: 'rackwatch_ceph_osd_commit_latency_seconds{osd="0",member="a",device_class="hdd"}'
        values: '0.026x60'
      - series: 'rackwatch_ceph_osd_commit_latency_seconds{osd="1",member="b",device_class="hdd"}'
        values: '0.003x60'
      - series: 'rackwatch_ceph_osd_commit_latency_seconds{osd="2",member="a",device_class="idle"}'
        values: '0.026x60'
      - series: 'rackwatch_ceph_osd_commit_latency_seconds{osd="3",member="b",device_class="idle"}'
        values: '0x60'
      - series: 'rackwatch_ceph_osd_operation_latency_seconds_sum{osd="4",member="a",device_class="ssd",operation="read"}'
        values: '0+30x60'
      - series: 'rackwatch_ceph_osd_operation_latency_seconds_count{osd="4",member="a",device_class="ssd",operation="read"}'
        values: '0+1000x60'
      - series: 'rackwatch_ceph_osd_operation_latency_seconds_sum{osd="5",member="b",device_class="ssd",operation="read"}'
        values: '0+1x60'
      - series: 'rackwatch_ceph_osd_operation_latency_seconds_count{osd="5",member="b",device_class="ssd",operation="read"}'
        values: '0+1000x60'
      - series: 'rackwatch_ceph_pool_layout_info{pool="vms",rule="r",device_class="hdd",failure_domain="host"}'
        values: '1x60'
      - series: 'rackwatch_ceph_pool_layout_info{pool="fast",rule="s",device_class="ssd",failure_domain="host"}'
        values: '1x60'
    promql_expr_test:
      - expr: *CephOsdSlow
        eval_time: 10m
        exp_samples:
          - { value: 1, labels: '{component="ceph", device_class="hdd", member="a", osd="0", severity="warning"}' }
          - { value: 1, labels: '{component="ceph", device_class="ssd", member="a", osd="4", severity="warning"}' }
