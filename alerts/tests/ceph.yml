# One test an alert: silent, firing, firing or not in maintenance (the labels that mute it in Alertmanager), and over.
rule_files:
  - ../rules/ceph.yml
evaluation_interval: 1m
tests:
  - name: CephQuorumLost
    interval: 1m
    input_series:
      - series: 'rackwatch_ceph_quorum_state{state="no"}'
        values: '0x9 1x6 0x14 1x6 0x4'
      # a firewall before the monitors is no lost quorum
      - series: 'rackwatch_ceph_mons_reachable'
        values: '0x43'
      - series: 'rackwatch_ceph_mons_majority'
        values: '2x43'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x31 1x11'
    promql_expr_test:
      - expr: &CephQuorumLost sum without (alertname, alertstate) (ALERTS{alertname="CephQuorumLost", alertstate="firing"})
        eval_time: 9m # silent
        exp_samples: []
      - expr: *CephQuorumLost
        eval_time: 12m # fires
        exp_samples: [{ value: 1, labels: '{component="ceph", severity="critical"}' }]
      - expr: *CephQuorumLost
        eval_time: 30m # recovers
        exp_samples: []
      - expr: *CephQuorumLost
        eval_time: 34m # in maintenance
        exp_samples: [{ value: 1, labels: '{component="ceph", severity="critical"}' }]

  - name: CephPgsInactive
    interval: 1m
    input_series:
      - series: 'rackwatch_ceph_pool_pgs_state{pool="hdd",state="active"}'
        values: '64x9 60x10 64x14 60x10 64x4'
      - series: 'rackwatch_ceph_pool_pgs{pool="hdd"}'
        values: '64x51'
      - series: 'rackwatch_finding_affects_info{check="CephPgsInactive",thing="cephpool.hdd",affected="instance.default.www",name="default/www"}'
        values: '1x51'
      - series: 'rackwatch_finding_affects_info{check="CephPgsInactive",thing="cephpool.hdd",affected="instance.db.data",name="db/data"}'
        values: '1x51'
      - series: 'rackwatch_finding_affects_info{check="CephPgsInactive",thing="cephpool.ssd",affected="instance.default.ci",name="default/ci"}'
        values: '1x51'
      # no OSD is left that has them
      - series: 'rackwatch_ceph_pool_pgs_state{pool="ssd",state="active"}'
        values: '32x51'
      - series: 'rackwatch_ceph_pool_pgs_state{pool="ssd",state="stale"}'
        values: '0x42 12x8'
      - series: 'rackwatch_ceph_pool_pgs{pool="ssd"}'
        values: '32x51'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x35 1x15'
    promql_expr_test:
      - expr: &CephPgsInactive sum without (alertname, alertstate) (ALERTS{alertname="CephPgsInactive", alertstate="firing"})
        eval_time: 14m # silent
        exp_samples: []
      - expr: *CephPgsInactive
        eval_time: 16m # fires
        exp_samples: [{ value: 1, labels: '{component="ceph", pool="hdd", severity="critical"}' }]
      - expr: *CephPgsInactive
        eval_time: 30m # recovers
        exp_samples: []
      - expr: *CephPgsInactive
        eval_time: 42m # in maintenance
        exp_samples: [{ value: 1, labels: '{component="ceph", pool="hdd", severity="critical"}' }]
      - expr: ALERTS{alertname="CephPgsInactive", alertstate="firing", pool="ssd"}
        eval_time: 50m
        exp_samples: [{ value: 1, labels: 'ALERTS{alertname="CephPgsInactive", alertstate="firing", component="ceph", pool="ssd", severity="critical"}' }]

  # The outage stops the managers: without a key the last known state counts, with one the finding.
  - name: CephPgsInactive
    interval: 1m
    input_series:
      - series: 'rackwatch_ceph_pool_pgs{pool="hdd",cluster="keyless"}'
        values: '64x5 _x60 64x30'
      - series: 'rackwatch_ceph_pool_pgs_state{pool="hdd",state="active",cluster="keyless"}'
        values: '60x5 _x60 64x30'
      - series: 'rackwatch_ceph_mons_reachable{cluster="keyless"}'
        values: '2x95'
      - series: 'rackwatch_finding{check="CephPgsInactive",part="storage",member="",thing="cephpool.vms",name="vms",state="broken",cluster="asked"}'
        values: '1x60 stale _x34'
      - series: 'rackwatch_ceph_data_fresh{cluster="asked"}'
        values: '1x95'
    promql_expr_test:
      - expr: *CephPgsInactive
        eval_time: 50m
        exp_samples:
          - { value: 1, labels: '{cluster="keyless", component="ceph", pool="hdd", severity="critical"}' }
          - { value: 1, labels: '{cluster="asked", component="ceph", pool="vms", severity="critical"}' }
      - expr: *CephPgsInactive
        eval_time: 80m
        exp_samples: []

  # Read with a key but without findings, as with /probe. In `ceph1` the managers hang after four minutes. In `ceph2` they hung before.
  - name: CephPgsInactive
    interval: 1m
    input_series:
      - series: 'rackwatch_ceph_data_fresh{cluster="ceph1"}'
        values: '1x80'
      - series: 'rackwatch_ceph_mons_reachable{cluster="ceph1"}'
        values: '3x80'
      - series: 'rackwatch_ceph_pool_pgs{cluster="ceph1",pool="hdd"}'
        values: '32x14 stale'
      - series: 'rackwatch_ceph_pool_pgs_state{cluster="ceph1",pool="hdd",state="active"}'
        values: '32x9 7x4 stale'
      - series: 'rackwatch_ceph_pgs{cluster="ceph1"}'
        values: '41x80'
      - series: 'rackwatch_ceph_pgs_state{cluster="ceph1",state="active"}'
        values: '41x9 16x40 41x29'
      - series: 'rackwatch_ceph_pgs{cluster="ceph2"}'
        values: '41x80'
      - series: 'rackwatch_ceph_pgs_state{cluster="ceph2",state="active"}'
        values: '41x9 _x40 41x30'
    promql_expr_test:
      - expr: *CephPgsInactive
        eval_time: 14m
        exp_samples: []
      - expr: *CephPgsInactive
        eval_time: 70m
        exp_samples: []
      - expr: max by (cluster, pool) (ALERTS{alertname="CephPgsInactive", alertstate="firing"})
        eval_time: 45m
        exp_samples:
          - { value: 1, labels: '{cluster="ceph1", pool="hdd"}' }
          - { value: 1, labels: '{cluster="ceph2"}' }

  - name: CephFilesystemDown
    interval: 1m
    input_series:
      - series: 'rackwatch_ceph_filesystem_ranks{filesystem="lxd-cephfs"}'
        values: '1x9 0x8 1x14 0x8 1x4'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x33 1x13'
    promql_expr_test:
      - expr: &CephFilesystemDown sum without (alertname, alertstate) (ALERTS{alertname="CephFilesystemDown", alertstate="firing"})
        eval_time: 12m # silent
        exp_samples: []
      - expr: *CephFilesystemDown
        eval_time: 14m # fires
        exp_samples: [{ value: 1, labels: '{component="ceph", filesystem="lxd-cephfs", severity="critical"}' }]
      - expr: *CephFilesystemDown
        eval_time: 28m # recovers
        exp_samples: []
      - expr: *CephFilesystemDown
        eval_time: 38m # in maintenance
        exp_samples: [{ value: 1, labels: '{component="ceph", filesystem="lxd-cephfs", severity="critical"}' }]

  - name: CephObjectsUnfound
    interval: 1m
    input_series:
      - series: 'rackwatch_ceph_objects_unfound'
        values: '0x9 7x10 0x14 7x10 0x4'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x35 1x15'
    promql_expr_test:
      - expr: &CephObjectsUnfound sum without (alertname, alertstate) (ALERTS{alertname="CephObjectsUnfound", alertstate="firing"})
        eval_time: 14m # silent
        exp_samples: []
      - expr: *CephObjectsUnfound
        eval_time: 16m # fires
        exp_samples: [{ value: 1, labels: '{component="ceph", severity="critical"}' }]
      - expr: *CephObjectsUnfound
        eval_time: 30m # recovers
        exp_samples: []
      - expr: *CephObjectsUnfound
        eval_time: 42m # in maintenance
        exp_samples: [{ value: 1, labels: '{component="ceph", severity="critical"}' }]

  - name: CephHealthError
    interval: 1m
    input_series:
      - series: 'rackwatch_ceph_health_check_active{check="MON_DISK_CRIT",level="error"}'
        values: '_x10 1x9 stale _x12 1x16'
      # old keys are no error that calls anybody
      - series: 'rackwatch_ceph_health_check_active{check="AUTH_INSECURE_SERVICE_KEY_TYPE",level="error"}'
        values: '1x49'
      - series: 'rackwatch_ceph_health_state{state="error"}'
        values: '1x49'
      # a release that names no checks
      - series: 'rackwatch_ceph_health_state{state="error",cluster="old"}'
        values: '0x33 1x15'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x33 1x15'
    promql_expr_test:
      - expr: &CephHealthError sum without (alertname, alertstate) (ALERTS{alertname="CephHealthError", alertstate="firing"})
        eval_time: 14m # silent
        exp_samples: []
      - expr: *CephHealthError
        eval_time: 16m # fires
        exp_samples: [{ value: 1, labels: '{check="MON_DISK_CRIT", component="ceph", severity="critical"}' }]
      - expr: *CephHealthError
        eval_time: 29m # recovers
        exp_samples: []
      - expr: *CephHealthError
        eval_time: 42m # in maintenance
        exp_samples:
          - { value: 1, labels: '{check="MON_DISK_CRIT", component="ceph", severity="critical"}' }
          - { value: 1, labels: '{check="HEALTH_ERR", cluster="old", component="ceph", severity="critical"}' }

  - name: CephSlowOps
    interval: 1m
    input_series:
      - series: 'rackwatch_ceph_daemon_slow_ops{daemon="osd.3",member="langara"}'
        values: '0x9 12x10 0x12 12x10 0x4'
      - series: 'rackwatch_finding_affects_info{check="CephSlowOps",thing="osd.3",affected="cephpool.hdd",name="pool hdd"}'
        values: '1x49'
      - series: 'rackwatch_finding_affects_info{check="CephSlowOps",thing="osd.3",affected="instance.default.www",name="default/www"}'
        values: '1x49'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x33 1x15'
    promql_expr_test:
      - expr: &CephSlowOps sum without (alertname, alertstate) (ALERTS{alertname="CephSlowOps", alertstate="firing"})
        eval_time: 14m # silent
        exp_samples: []
      - expr: *CephSlowOps
        eval_time: 16m # fires
        exp_samples: [{ value: 1, labels: '{component="ceph", daemon="osd.3", member="langara", severity="warning"}' }]
      - expr: *CephSlowOps
        eval_time: 28m # recovers
        exp_samples: []
      - expr: *CephSlowOps
        eval_time: 40m # in maintenance
        exp_samples: [{ value: 1, labels: '{component="ceph", daemon="osd.3", member="langara", severity="warning"}' }]

  - name: CephHealthWarning
    interval: 1m
    input_series:
      - series: 'rackwatch_ceph_health_check_active{check="HOST_IN_MAINTENANCE",level="warn"}'
        values: '_x10 1x20 _x29 1x30'
      - series: 'rackwatch_ceph_health_check_active{check="PG_NOT_DEEP_SCRUBBED",level="warn"}'
        values: '_x10 1x20 _x29 1x30'
      - series: 'rackwatch_ceph_health_check_active{check="SOMETHING_NEW",level="warn"}'
        values: '_x10 1x20 _x70'
      - series: 'rackwatch_ceph_health_state{state="warn"}'
        values: '0x10 1x20 0x70'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x59 1x31'
    promql_expr_test:
      - expr: &CephHealthWarning sum without (alertname, alertstate) (ALERTS{alertname="CephHealthWarning", alertstate="firing"})
        eval_time: 9m # silent
        exp_samples: []
      - expr: *CephHealthWarning
        eval_time: 26m # fires
        exp_samples:
          - { value: 1, labels: '{check="HOST_IN_MAINTENANCE", component="ceph", maintenance="expected", severity="warning"}' }
          - { value: 1, labels: '{check="PG_NOT_DEEP_SCRUBBED", component="ceph", severity="warning"}' }
          - { value: 1, labels: '{check="SOMETHING_NEW", component="ceph", severity="warning"}' }
      - expr: *CephHealthWarning
        eval_time: 58m # recovers
        exp_samples: []
      - expr: *CephHealthWarning
        eval_time: 85m # in maintenance
        exp_samples:
          - { value: 1, labels: '{check="HOST_IN_MAINTENANCE", component="ceph", maintenance="expected", severity="warning"}' }
          - { value: 1, labels: '{check="PG_NOT_DEEP_SCRUBBED", component="ceph", severity="warning"}' }

  - name: CephFlagLeftSet
    interval: 1m
    input_series:
      - series: 'rackwatch_ceph_flag_set{flag="noout"}'
        values: '0x9 1x65 0x12 1x65 0x4'
      - series: 'rackwatch_ceph_flag_set{flag="noscrub"}'
        values: '1x159'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x88 1x70'
    promql_expr_test:
      - expr: &CephFlagLeftSet sum without (alertname, alertstate) (ALERTS{alertname="CephFlagLeftSet", alertstate="firing"})
        eval_time: 1h9m # silent
        exp_samples: []
      - expr: *CephFlagLeftSet
        eval_time: 1h11m # fires
        exp_samples: [{ value: 1, labels: '{component="ceph", flag="noout", maintenance="expected", severity="warning"}' }]
      - expr: *CephFlagLeftSet
        eval_time: 83m # recovers
        exp_samples: []
      - expr: *CephFlagLeftSet
        eval_time: 150m # in maintenance
        exp_samples: [{ value: 1, labels: '{component="ceph", flag="noout", maintenance="expected", severity="warning"}' }]

  - name: CephDataStale
    interval: 1m
    input_series:
      - series: 'rackwatch_ceph_data_fresh'
        values: '1x9 0x10 1x12 0x10 1x4'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x33 1x15'
    promql_expr_test:
      - expr: &CephDataStale sum without (alertname, alertstate) (ALERTS{alertname="CephDataStale", alertstate="firing"})
        eval_time: 14m # silent
        exp_samples: []
      - expr: *CephDataStale
        eval_time: 16m # fires
        exp_samples: [{ value: 1, labels: '{component="ceph", severity="warning"}' }]
      - expr: *CephDataStale
        eval_time: 28m # recovers
        exp_samples: []
      - expr: *CephDataStale
        eval_time: 40m # in maintenance
        exp_samples: [{ value: 1, labels: '{component="ceph", severity="warning"}' }]

  - name: CephOsdDown
    interval: 1m
    input_series:
      - series: 'rackwatch_drive_info{member="abydos",drive="K1",id="1.3",serial="K1",bay="1I:1:3",daemons="mon.a,osd.3"}'
        values: '1x49'
      - series: 'rackwatch_ceph_osd_up{osd="3",member="abydos",device_class="hdd"}'
        values: '1x9 0x10 1x12 0x10 1x4'
      - series: 'rackwatch_ceph_osd_up{osd="4",member="langara",device_class="hdd"}'
        values: '1x49'
      # destroyed
      - series: 'rackwatch_ceph_osd_up{osd="5"}'
        values: '1x9 0x10 1x29'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x33 1x15'
    promql_expr_test:
      # If a label of the rule is empty in an alert, ALERTS has its template instead. Alertmanager gets no such label.
      - expr: &CephOsdDown sum without (alertname, alertstate) (label_replace(ALERTS{alertname="CephOsdDown", alertstate="firing"}, "absent", "", "absent", "[{].*"))
        eval_time: 14m # silent
        exp_samples: []
      - expr: *CephOsdDown
        eval_time: 16m # fires
        exp_samples:
          - { value: 1, labels: '{absent="abydos", component="ceph", device_class="hdd", member="abydos", osd="3", scope="member", severity="warning"}' }
          - { value: 1, labels: '{component="ceph", osd="5", scope="member", severity="warning"}' }
      - expr: *CephOsdDown
        eval_time: 28m # recovers
        exp_samples: []
      - expr: *CephOsdDown
        eval_time: 40m # in maintenance
        exp_samples: [{ value: 1, labels: '{absent="abydos", component="ceph", device_class="hdd", member="abydos", osd="3", scope="member", severity="warning"}' }]

  - name: CephMonitorDown
    interval: 1m
    input_series:
      # The first time, it answers but cannot join the quorum.
      - series: 'rackwatch_ceph_mon_reachable{mon="abydos",member="abydos"}'
        values: '1x33 0x10 1x4'
      - series: 'rackwatch_ceph_mon_in_quorum{mon="abydos",member="abydos"}'
        values: '1x9 0x10 1x12 0x10 1x4'
      # configured, but not in the cluster
      - series: 'rackwatch_ceph_mon_reachable{mon="old.example.net"}'
        values: '0x49'
      # behind a firewall
      - series: 'rackwatch_ceph_mon_reachable{mon="langara",member="langara"}'
        values: '0x49'
      - series: 'rackwatch_ceph_mon_in_quorum{mon="langara",member="langara"}'
        values: '1x49'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x33 1x15'
    promql_expr_test:
      - expr: &CephMonitorDown sum without (alertname, alertstate) (ALERTS{alertname="CephMonitorDown", alertstate="firing"})
        eval_time: 14m # silent
        exp_samples: []
      - expr: *CephMonitorDown
        eval_time: 16m # fires
        exp_samples: [{ value: 1, labels: '{absent="abydos", component="ceph", member="abydos", mon="abydos", scope="member", severity="warning"}' }]
      - expr: *CephMonitorDown
        eval_time: 28m # recovers
        exp_samples: []
      - expr: *CephMonitorDown
        eval_time: 40m # in maintenance
        exp_samples: [{ value: 1, labels: '{absent="abydos", component="ceph", member="abydos", mon="abydos", scope="member", severity="warning"}' }]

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

  - name: CephPgsInconsistent
    interval: 1m
    input_series:
      - series: 'rackwatch_ceph_pool_pgs_state{pool="hdd",state="inconsistent"}'
        values: '0x9 2x20 0x12 2x20 0x4'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x43 1x25'
    promql_expr_test:
      - expr: &CephPgsInconsistent sum without (alertname, alertstate) (ALERTS{alertname="CephPgsInconsistent", alertstate="firing"})
        eval_time: 24m # silent
        exp_samples: []
      - expr: *CephPgsInconsistent
        eval_time: 26m # fires
        exp_samples: [{ value: 1, labels: '{component="ceph", pool="hdd", severity="warning"}' }]
      - expr: *CephPgsInconsistent
        eval_time: 38m # recovers
        exp_samples: []
      - expr: *CephPgsInconsistent
        eval_time: 60m # in maintenance
        exp_samples: [{ value: 1, labels: '{component="ceph", pool="hdd", severity="warning"}' }]

  - name: CephOsdNearlyFull
    interval: 1m
    input_series:
      - series: 'rackwatch_ceph_osd_used_ratio{osd="3",member="langara",device_class="hdd"}'
        values: '0.5x9 0.83x20 0.5x12 0.83x20 0.5x4'
      # a cluster that has lower limits
      - series: 'rackwatch_ceph_osd_used_ratio{osd="7",member="m1",device_class="ssd",cluster="low"}'
        values: '0.5x9 0.75x20 0.5x12 0.75x20 0.5x4'
      - series: 'rackwatch_ceph_full_ratio{threshold="nearfull",cluster="low"}'
        values: '0.7x69'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x43 1x25'
    promql_expr_test:
      - expr: &CephOsdNearlyFull sum without (alertname, alertstate) (ALERTS{alertname="CephOsdNearlyFull", alertstate="firing"})
        eval_time: 24m # silent
        exp_samples: []
      - expr: *CephOsdNearlyFull
        eval_time: 26m # fires
        exp_samples:
          - { value: 1, labels: '{component="ceph", device_class="hdd", member="langara", osd="3", severity="warning"}' }
          - { value: 1, labels: '{cluster="low", component="ceph", device_class="ssd", member="m1", osd="7", severity="warning"}' }
      - expr: *CephOsdNearlyFull
        eval_time: 38m # recovers
        exp_samples: []
      - expr: *CephOsdNearlyFull
        eval_time: 60m # in maintenance
        exp_samples:
          - { value: 1, labels: '{component="ceph", device_class="hdd", member="langara", osd="3", severity="warning"}' }
          - { value: 1, labels: '{cluster="low", component="ceph", device_class="ssd", member="m1", osd="7", severity="warning"}' }

  - name: CephOsdFull
    interval: 1m
    input_series:
      - series: 'rackwatch_ceph_osd_used_ratio{osd="3",member="langara",device_class="hdd"}'
        values: '0.83x9 0.92x10 0.83x14 0.92x10 0.83x4'
      # a cluster that has lower limits
      - series: 'rackwatch_ceph_osd_used_ratio{osd="7",member="m1",device_class="ssd",cluster="low"}'
        values: '0.5x9 0.78x10 0.5x14 0.78x10 0.5x4'
      - series: 'rackwatch_ceph_full_ratio{threshold="full",cluster="low"}'
        values: '0.8x71'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x35 1x15'
    promql_expr_test:
      - expr: &CephOsdFull sum without (alertname, alertstate) (ALERTS{alertname="CephOsdFull", alertstate="firing"})
        eval_time: 14m # silent
        exp_samples: []
      - expr: *CephOsdFull
        eval_time: 16m # fires
        exp_samples:
          - { value: 1, labels: '{component="ceph", device_class="hdd", member="langara", osd="3", severity="critical"}' }
          - { value: 1, labels: '{cluster="low", component="ceph", device_class="ssd", member="m1", osd="7", severity="critical"}' }
      - expr: *CephOsdFull
        eval_time: 30m # recovers
        exp_samples: []
      - expr: *CephOsdFull
        eval_time: 42m # in maintenance
        exp_samples:
          - { value: 1, labels: '{component="ceph", device_class="hdd", member="langara", osd="3", severity="critical"}' }
          - { value: 1, labels: '{cluster="low", component="ceph", device_class="ssd", member="m1", osd="7", severity="critical"}' }

  - name: CephWritesRefused
    interval: 1m
    input_series:
      - series: 'rackwatch_ceph_health_check_active{check="POOL_FULL",level="warn"}'
        values: '_x10 1x20 _x31 1x30'
      - series: 'rackwatch_ceph_pool_quota_bytes{pool="backup"}'
        values: '1000x92'
      - series: 'rackwatch_ceph_pool_stored_bytes{pool="backup"}'
        values: '1000x92'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x61 1x31'
    promql_expr_test:
      - expr: &CephWritesRefused sum without (alertname, alertstate) (ALERTS{alertname="CephWritesRefused", alertstate="firing"})
        eval_time: 9m # silent
        exp_samples: []
      - expr: *CephWritesRefused
        eval_time: 13m # fires
        exp_samples: [{ value: 1, labels: '{check="POOL_FULL", component="ceph", severity="critical"}' }]
      - expr: *CephWritesRefused
        eval_time: 60m # recovers
        exp_samples: []
      - expr: *CephWritesRefused
        eval_time: 87m # in maintenance
        exp_samples: [{ value: 1, labels: '{check="POOL_FULL", component="ceph", severity="critical"}' }]

  # A full OSD raises POOL_FULL as well.
  - name: CephWritesRefused
    interval: 1m
    input_series:
      - series: 'rackwatch_ceph_health_check_active{check="POOL_FULL",level="warn"}'
        values: '1x30'
      - series: 'rackwatch_ceph_health_check_active{check="OSD_FULL",level="error"}'
        values: '1x30'
      - series: 'rackwatch_ceph_pool_quota_objects{pool="backup"}'
        values: '1000x30'
      - series: 'rackwatch_ceph_pool_objects{pool="backup"}'
        values: '500x15 1000x15'
    promql_expr_test:
      - expr: count by (check) (ALERTS{alertname="CephWritesRefused", alertstate="firing"})
        eval_time: 10m
        exp_samples: [{ value: 1, labels: '{check="OSD_FULL"}' }]
      - expr: count by (check) (ALERTS{alertname="CephWritesRefused", alertstate="firing"})
        eval_time: 25m
        exp_samples:
          - { value: 1, labels: '{check="OSD_FULL"}' }
          - { value: 1, labels: '{check="POOL_FULL"}' }

  # OSD_FULL is muted, so the quota is not the reason.
  - name: CephWritesRefused
    interval: 1m
    input_series:
      - series: 'rackwatch_ceph_health_check_active{check="POOL_FULL",level="warn"}'
        values: '1x15'
      - series: 'rackwatch_ceph_health_check_muted{check="OSD_FULL",level="error"}'
        values: '1x15'
      - series: 'rackwatch_ceph_pool_quota_bytes{pool="backup"}'
        values: '1000x15'
      - series: 'rackwatch_ceph_pool_stored_bytes{pool="backup"}'
        values: '500x15'
    promql_expr_test:
      - expr: *CephWritesRefused
        eval_time: 10m
        exp_samples: [{ value: 1, labels: '{check="POOL_FULL", component="ceph", severity="critical"}' }]
      - expr: count(ALERTS{alertname="CephPoolNearQuota"})
        eval_time: 10m
        exp_samples: []

  - name: CephPoolNearQuota
    interval: 1m
    input_series:
      - series: 'rackwatch_ceph_pool_quota_bytes{pool="vms"}'
        values: '1000x48'
      - series: 'rackwatch_ceph_pool_stored_bytes{pool="vms"}'
        values: '800x9 900x10 800x29'
      - series: 'rackwatch_ceph_pool_quota_objects{pool="backup"}'
        values: '1000x48'
      - series: 'rackwatch_ceph_pool_objects{pool="backup"}'
        values: '800x33 920x15'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x33 1x15'
    promql_expr_test:
      - expr: &CephPoolNearQuota sum without (alertname, alertstate) (ALERTS{alertname="CephPoolNearQuota", alertstate="firing"})
        eval_time: 14m # silent
        exp_samples: []
      - expr: *CephPoolNearQuota
        eval_time: 16m # fires
        exp_samples: [{ value: 1, labels: '{component="ceph", pool="vms", severity="warning"}' }]
      - expr: *CephPoolNearQuota
        eval_time: 28m # recovers
        exp_samples: []
      - expr: *CephPoolNearQuota
        eval_time: 42m # in maintenance
        exp_samples: [{ value: 1, labels: '{component="ceph", pool="backup", severity="warning"}' }]

  - name: CephPaused
    interval: 1m
    input_series:
      # with a key for the monitors, then without: a flag that managers do not show, and no IO
      - series: 'rackwatch_ceph_flag_set{flag="pauserd"}'
        values: '0x9 1x20 0x29 _x31'
      - series: 'rackwatch_ceph_flag_set{flag="pausewr"}'
        values: '0x9 1x20 0x29 _x31'
      - series: 'rackwatch_ceph_flag_set{flag="noout"}'
        values: '0x90'
      - series: 'rackwatch_ceph_health_check_active{check="OSDMAP_FLAGS",level="warn"}'
        values: '_x10 1x20 _x29 1x30'
      - series: 'rackwatch_ceph_pool_operations_total{pool="hdd",operation="write"}'
        values: '0+90x60 5400x30'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x59 1x31'
    promql_expr_test:
      - expr: &CephPaused sum without (alertname, alertstate) (ALERTS{alertname="CephPaused", alertstate="firing"})
        eval_time: 9m # silent
        exp_samples: []
      - expr: *CephPaused
        eval_time: 14m # fires
        exp_samples: [{ value: 1, labels: '{component="ceph", severity="critical"}' }]
      - expr: *CephPaused
        eval_time: 58m # recovers
        exp_samples: []
      - expr: *CephPaused
        eval_time: 85m # in maintenance
        exp_samples: [{ value: 1, labels: '{component="ceph", severity="critical"}' }]

  - name: CephOsdFlapping
    interval: 1m
    input_series:
      - series: 'rackwatch_ceph_osd_up{osd="4",member="langara",device_class="hdd"}'
        values: '1x9 0 1x3 0 1x3 0 1x59 0 1x3 0 1x3 0 1x10'
      # a reboot is no flapping
      - series: 'rackwatch_ceph_osd_up{osd="5",member="langara",device_class="hdd"}'
        values: '1x9 0x5 1x90'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x74 1x25'
    promql_expr_test:
      - expr: &CephOsdFlapping sum without (alertname, alertstate) (ALERTS{alertname="CephOsdFlapping", alertstate="firing"})
        eval_time: 9m # silent
        exp_samples: []
      - expr: *CephOsdFlapping
        eval_time: 20m # fires
        exp_samples: [{ value: 1, labels: '{component="ceph", device_class="hdd", member="langara", osd="4", severity="warning"}' }]
      - expr: *CephOsdFlapping
        eval_time: 70m # recovers
        exp_samples: []
      - expr: *CephOsdFlapping
        eval_time: 92m # in maintenance
        exp_samples: [{ value: 1, labels: '{component="ceph", device_class="hdd", member="langara", osd="4", severity="warning"}' }]
