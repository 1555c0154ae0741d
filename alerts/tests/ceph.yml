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
    alert_rule_test:
      # silent
      - eval_time: 9m
        alertname: CephQuorumLost
        exp_alerts: []
      # fires
      - eval_time: 12m
        alertname: CephQuorumLost
        exp_alerts:
          - exp_labels:
              component: 'ceph'
              severity: 'critical'
            exp_annotations:
              summary: 'Ceph has no quorum'
              description: No majority of the monitors responds, or they do not agree. Clients hang as soon as they need a monitor, and with them every instance on Ceph. Start the monitors that are down with systemctl start ceph-mon@HOST. With rackwatch's inhibition rules, this mutes 11 kinds of alert about its effects.
              runbook_url: '/runbooks/CephQuorumLost.md'
              dashboard_url: '/d/rackwatch-storage'
              dashboard_panel: '89539'
              verdict: ''
      # recovers
      - eval_time: 30m
        alertname: CephQuorumLost
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="CephQuorumLost", alertstate="firing"}'
        eval_time: 34m
        exp_samples:
          - labels: 'ALERTS{alertname="CephQuorumLost", alertstate="firing", component="ceph", severity="critical"}'
            value: 1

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
    alert_rule_test:
      # silent
      - eval_time: 14m
        alertname: CephPgsInactive
        exp_alerts: []
      # fires
      - eval_time: 16m
        alertname: CephPgsInactive
        exp_alerts:
          - exp_labels:
              component: 'ceph'
              pool: 'hdd'
              severity: 'critical'
            exp_annotations:
              summary: 'Pool hdd has placement groups that serve no data'
              description: 'Placement groups of hdd have been inactive for five minutes. Clients that read or write there hang. ceph health detail names the placement groups, and ceph osd tree down the OSDs to start. Possibly affected: db/data, default/www.'
              runbook_url: '/runbooks/CephPgsInactive.md'
              dashboard_url: '/d/rackwatch-storage'
              dashboard_panel: '47241'
              verdict: ''
      # recovers
      - eval_time: 30m
        alertname: CephPgsInactive
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="CephPgsInactive", alertstate="firing"}'
        eval_time: 42m
        exp_samples:
          - labels: 'ALERTS{alertname="CephPgsInactive", alertstate="firing", component="ceph", pool="hdd", severity="critical"}'
            value: 1
      - expr: 'ALERTS{alertname="CephPgsInactive", alertstate="firing", pool="ssd"}'
        eval_time: 50m
        exp_samples:
          - labels: 'ALERTS{alertname="CephPgsInactive", alertstate="firing", component="ceph", pool="ssd", severity="critical"}'
            value: 1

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
      - expr: 'ALERTS{alertname="CephPgsInactive", alertstate="firing"}'
        eval_time: 50m
        exp_samples:
          - labels: 'ALERTS{alertname="CephPgsInactive", alertstate="firing", cluster="keyless", component="ceph", pool="hdd", severity="critical"}'
            value: 1
          - labels: 'ALERTS{alertname="CephPgsInactive", alertstate="firing", cluster="asked", component="ceph", pool="vms", severity="critical"}'
            value: 1
      - expr: 'ALERTS{alertname="CephPgsInactive", alertstate="firing"}'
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
    alert_rule_test:
      - eval_time: 14m
        alertname: CephPgsInactive
        exp_alerts: []
      - eval_time: 70m
        alertname: CephPgsInactive
        exp_alerts: []
    promql_expr_test:
      - expr: 'max by (cluster, pool) (ALERTS{alertname="CephPgsInactive", alertstate="firing"})'
        eval_time: 45m
        exp_samples:
          - labels: '{cluster="ceph1", pool="hdd"}'
            value: 1
          - labels: '{cluster="ceph2"}'
            value: 1

  - name: CephFilesystemDown
    interval: 1m
    input_series:
      - series: 'rackwatch_ceph_filesystem_ranks{filesystem="lxd-cephfs"}'
        values: '1x9 0x8 1x14 0x8 1x4'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x33 1x13'
    alert_rule_test:
      # silent
      - eval_time: 12m
        alertname: CephFilesystemDown
        exp_alerts: []
      # fires
      - eval_time: 14m
        alertname: CephFilesystemDown
        exp_alerts:
          - exp_labels:
              component: 'ceph'
              filesystem: 'lxd-cephfs'
              severity: 'critical'
            exp_annotations:
              summary: 'No MDS serves the file system lxd-cephfs'
              description: No MDS has a rank of lxd-cephfs, and all its clients hang. ceph fs status shows the state of each MDS. Start one on a member with systemctl start ceph-mds@HOST.
              runbook_url: '/runbooks/CephFilesystemDown.md'
              dashboard_url: '/d/rackwatch-ceph'
              dashboard_panel: '66429'
              verdict: ''
      # recovers
      - eval_time: 28m
        alertname: CephFilesystemDown
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="CephFilesystemDown", alertstate="firing"}'
        eval_time: 38m
        exp_samples:
          - labels: 'ALERTS{alertname="CephFilesystemDown", alertstate="firing", component="ceph", filesystem="lxd-cephfs", severity="critical"}'
            value: 1

  - name: CephObjectsUnfound
    interval: 1m
    input_series:
      - series: 'rackwatch_ceph_objects_unfound'
        values: '0x9 7x10 0x14 7x10 0x4'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x35 1x15'
    alert_rule_test:
      # silent
      - eval_time: 14m
        alertname: CephObjectsUnfound
        exp_alerts: []
      # fires
      - eval_time: 16m
        alertname: CephObjectsUnfound
        exp_alerts:
          - exp_labels:
              component: 'ceph'
              severity: 'critical'
            exp_annotations:
              summary: 'Ceph cannot find 7 objects'
              description: No running OSD has a valid copy of 7 objects, and clients that read them hang. An OSD that is down may have copies, so start all OSDs first. ceph health detail names the placement groups.
              runbook_url: '/runbooks/CephObjectsUnfound.md'
              dashboard_url: '/d/rackwatch-storage'
              dashboard_panel: '99343'
              verdict: ''
      # recovers
      - eval_time: 30m
        alertname: CephObjectsUnfound
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="CephObjectsUnfound", alertstate="firing"}'
        eval_time: 42m
        exp_samples:
          - labels: 'ALERTS{alertname="CephObjectsUnfound", alertstate="firing", component="ceph", severity="critical"}'
            value: 1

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
    alert_rule_test:
      # silent
      - eval_time: 14m
        alertname: CephHealthError
        exp_alerts: []
      # fires
      - eval_time: 16m
        alertname: CephHealthError
        exp_alerts:
          - exp_labels:
              check: 'MON_DISK_CRIT'
              component: 'ceph'
              severity: 'critical'
            exp_annotations:
              summary: 'Ceph reports the error MON_DISK_CRIT'
              description: 'Ceph has reported the error MON_DISK_CRIT for five minutes. ceph health detail names the daemons, pools or placement groups.'
              runbook_url: '/runbooks/CephHealthError.md'
              dashboard_url: '/d/rackwatch-storage'
              dashboard_panel: '66619'
              verdict: ''
      # recovers
      - eval_time: 29m
        alertname: CephHealthError
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="CephHealthError", alertstate="firing"}'
        eval_time: 42m
        exp_samples:
          - labels: 'ALERTS{alertname="CephHealthError", alertstate="firing", check="MON_DISK_CRIT", component="ceph", severity="critical"}'
            value: 1
          - labels: 'ALERTS{alertname="CephHealthError", alertstate="firing", check="HEALTH_ERR", cluster="old", component="ceph", severity="critical"}'
            value: 1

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
    alert_rule_test:
      # silent
      - eval_time: 14m
        alertname: CephSlowOps
        exp_alerts: []
      # fires
      - eval_time: 16m
        alertname: CephSlowOps
        exp_alerts:
          - exp_labels:
              component: 'ceph'
              daemon: 'osd.3'
              member: 'langara'
              severity: 'warning'
            exp_annotations:
              summary: 'osd.3 on langara has 12 slow operations'
              description: 'osd.3 has reported slow operations for five minutes (12 now), which take over 30 s. Disks of instances hang. ceph daemon osd.3 dump_ops_in_flight on langara shows what they wait for. Possibly affected: pool hdd, default/www.'
              runbook_url: '/runbooks/CephSlowOps.md'
              dashboard_url: '/d/rackwatch-storage'
              dashboard_panel: '65009'
              verdict: ''
      # recovers
      - eval_time: 28m
        alertname: CephSlowOps
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="CephSlowOps", alertstate="firing"}'
        eval_time: 40m
        exp_samples:
          - labels: 'ALERTS{alertname="CephSlowOps", alertstate="firing", component="ceph", daemon="osd.3", member="langara", severity="warning"}'
            value: 1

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
    alert_rule_test:
      # silent
      - eval_time: 9m
        alertname: CephHealthWarning
        exp_alerts: []
      # fires
      - eval_time: 26m
        alertname: CephHealthWarning
        exp_alerts:
          - exp_labels:
              check: 'HOST_IN_MAINTENANCE'
              component: 'ceph'
              maintenance: 'expected'
              severity: 'warning'
            exp_annotations:
              summary: 'Ceph: cephadm has a host in maintenance'
              description: Ceph has reported the health check HOST_IN_MAINTENANCE for 15 minutes. ceph health detail names the daemons, pools or placement groups, and the runbook has the steps for each check.
              runbook_url: '/runbooks/CephHealthWarning.md'
              dashboard_url: '/d/rackwatch-storage'
              dashboard_panel: '66619'
              verdict: ''
          - exp_labels:
              check: 'PG_NOT_DEEP_SCRUBBED'
              component: 'ceph'
              severity: 'warning'
            exp_annotations:
              summary: 'Ceph: placement groups have not been scrubbed in time'
              description: Ceph has reported the health check PG_NOT_DEEP_SCRUBBED for 15 minutes. ceph health detail names the daemons, pools or placement groups, and the runbook has the steps for each check.
              runbook_url: '/runbooks/CephHealthWarning.md'
              dashboard_url: '/d/rackwatch-storage'
              dashboard_panel: '66619'
              verdict: ''
          - exp_labels:
              check: 'SOMETHING_NEW'
              component: 'ceph'
              severity: 'warning'
            exp_annotations:
              summary: 'Ceph: the check SOMETHING_NEW is raised'
              description: Ceph has reported the health check SOMETHING_NEW for 15 minutes. ceph health detail names the daemons, pools or placement groups, and the runbook has the steps for each check.
              runbook_url: '/runbooks/CephHealthWarning.md'
              dashboard_url: '/d/rackwatch-storage'
              dashboard_panel: '66619'
              verdict: ''
      # recovers
      - eval_time: 58m
        alertname: CephHealthWarning
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="CephHealthWarning", alertstate="firing"}'
        eval_time: 85m
        exp_samples:
          - labels: 'ALERTS{alertname="CephHealthWarning", alertstate="firing", check="HOST_IN_MAINTENANCE", component="ceph", maintenance="expected", severity="warning"}'
            value: 1
          - labels: 'ALERTS{alertname="CephHealthWarning", alertstate="firing", check="PG_NOT_DEEP_SCRUBBED", component="ceph", severity="warning"}'
            value: 1

  - name: CephFlagLeftSet
    interval: 1m
    input_series:
      - series: 'rackwatch_ceph_flag_set{flag="noout"}'
        values: '0x9 1x65 0x12 1x65 0x4'
      - series: 'rackwatch_ceph_flag_set{flag="noscrub"}'
        values: '1x159'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x88 1x70'
    alert_rule_test:
      # silent
      - eval_time: 1h9m
        alertname: CephFlagLeftSet
        exp_alerts: []
      # fires
      - eval_time: 1h11m
        alertname: CephFlagLeftSet
        exp_alerts:
          - exp_labels:
              component: 'ceph'
              flag: 'noout'
              maintenance: 'expected'
              severity: 'warning'
            exp_annotations:
              summary: 'The flag noout is set in Ceph'
              description: noout has been set for an hour, and no member is in maintenance. Ceph does not recover after the next failure. If nobody is working on it, run ceph osd unset noout.
              runbook_url: '/runbooks/CephFlagLeftSet.md'
              dashboard_url: '/d/rackwatch-storage'
              dashboard_panel: '61038'
              verdict: ''
      # recovers
      - eval_time: 83m
        alertname: CephFlagLeftSet
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="CephFlagLeftSet", alertstate="firing"}'
        eval_time: 150m
        exp_samples:
          - labels: 'ALERTS{alertname="CephFlagLeftSet", alertstate="firing", component="ceph", flag="noout", maintenance="expected", severity="warning"}'
            value: 1

  - name: CephDataStale
    interval: 1m
    input_series:
      - series: 'rackwatch_ceph_data_fresh'
        values: '1x9 0x10 1x12 0x10 1x4'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x33 1x15'
    alert_rule_test:
      # silent
      - eval_time: 14m
        alertname: CephDataStale
        exp_alerts: []
      # fires
      - eval_time: 16m
        alertname: CephDataStale
        exp_alerts:
          - exp_labels:
              component: 'ceph'
              severity: 'warning'
            exp_annotations:
              summary: The managers of Ceph report no current state
              description: The data about Ceph has been out of date for five minutes, so other alerts about Ceph may be missing. Inactive placement groups can block a manager. Run ceph health detail first, and start OSDs that are down. Only restart a manager if the storage works.
              runbook_url: '/runbooks/CephDataStale.md'
              dashboard_url: '/d/rackwatch-storage'
              dashboard_panel: '62348'
              verdict: ''
      # recovers
      - eval_time: 28m
        alertname: CephDataStale
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="CephDataStale", alertstate="firing"}'
        eval_time: 40m
        exp_samples:
          - labels: 'ALERTS{alertname="CephDataStale", alertstate="firing", component="ceph", severity="warning"}'
            value: 1

  - name: CephOsdDown
    interval: 1m
    input_series:
      - series: 'rackwatch_ceph_osd_up{osd="3",member="abydos",device_class="hdd"}'
        values: '1x9 0x10 1x12 0x10 1x4'
      - series: 'rackwatch_ceph_osd_up{osd="4",member="langara",device_class="hdd"}'
        values: '1x49'
      # destroyed
      - series: 'rackwatch_ceph_osd_up{osd="5"}'
        values: '1x9 0x10 1x29'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x33 1x15'
    alert_rule_test:
      # silent
      - eval_time: 14m
        alertname: CephOsdDown
        exp_alerts: []
      # fires
      - eval_time: 16m
        alertname: CephOsdDown
        exp_alerts:
          - exp_labels:
              absent: 'abydos'
              component: 'ceph'
              device_class: 'hdd'
              member: 'abydos'
              osd: '3'
              scope: 'member'
              severity: 'warning'
            exp_annotations:
              summary: 'OSD 3 (hdd) on abydos is down'
              description: OSD 3 on abydos has been down for five minutes. After ten minutes, Ceph copies its data to other OSDs. journalctl -u ceph-osd@3 and dmesg on abydos show whether the disk or only the process has failed.
              runbook_url: '/runbooks/CephOsdDown.md'
              dashboard_url: '/d/rackwatch-ceph'
              dashboard_panel: '43945'
              verdict: ''
          - exp_labels:
              component: 'ceph'
              osd: '5'
              scope: 'member'
              severity: 'warning'
            exp_annotations:
              summary: 'OSD 5 is down'
              description: OSD 5 has been down for five minutes. After ten minutes, Ceph copies its data to other OSDs. journalctl -u ceph-osd@5 and dmesg on its host show whether the disk or only the process has failed.
              runbook_url: '/runbooks/CephOsdDown.md'
              dashboard_url: '/d/rackwatch-ceph'
              dashboard_panel: '43945'
              verdict: ''
      # recovers
      - eval_time: 28m
        alertname: CephOsdDown
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="CephOsdDown", alertstate="firing"}'
        eval_time: 40m
        exp_samples:
          - labels: 'ALERTS{alertname="CephOsdDown", alertstate="firing", absent="abydos", component="ceph", device_class="hdd", member="abydos", osd="3", scope="member", severity="warning"}'
            value: 1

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
    alert_rule_test:
      # silent
      - eval_time: 14m
        alertname: CephMonitorDown
        exp_alerts: []
      # fires
      - eval_time: 16m
        alertname: CephMonitorDown
        exp_alerts:
          - exp_labels:
              absent: 'abydos'
              component: 'ceph'
              member: 'abydos'
              mon: 'abydos'
              scope: 'member'
              severity: 'warning'
            exp_annotations:
              summary: 'Monitor abydos is down'
              description: The monitor abydos has been out of the quorum or unreachable for five minutes. With three monitors, the next failure ends the quorum. Check systemctl status ceph-mon@abydos and df -h /var/lib/ceph/mon there.
              runbook_url: '/runbooks/CephMonitorDown.md'
              dashboard_url: '/d/rackwatch-storage'
              dashboard_panel: '74731'
              verdict: ''
      # recovers
      - eval_time: 28m
        alertname: CephMonitorDown
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="CephMonitorDown", alertstate="firing"}'
        eval_time: 40m
        exp_samples:
          - labels: 'ALERTS{alertname="CephMonitorDown", alertstate="firing", absent="abydos", component="ceph", member="abydos", mon="abydos", scope="member", severity="warning"}'
            value: 1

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
    alert_rule_test:
      # silent
      - eval_time: 14m
        alertname: CephOsdSlow
        exp_alerts: []
      # fires
      - eval_time: 20m
        alertname: CephOsdSlow
        exp_alerts:
          - exp_labels:
              component: 'ceph'
              device_class: 'hdd'
              member: 'langara'
              osd: '3'
              severity: 'warning'
            exp_annotations:
              summary: "OSD 3 on langara is slow: 250ms per operation"
              description: 'OSD 3 (hdd) on langara takes 250ms for an operation, over five times the median of its class. Possibly affected pools: media. The disk may be failing: smartctl -a, and ceph device ls-by-host langara.'
              runbook_url: '/runbooks/CephOsdSlow.md'
              dashboard_url: '/d/rackwatch-ceph'
              dashboard_panel: '50295'
              verdict: ''
      # recovers
      - eval_time: 42m
        alertname: CephOsdSlow
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="CephOsdSlow", alertstate="firing"}'
        eval_time: 58m
        exp_samples:
          - labels: 'ALERTS{alertname="CephOsdSlow", alertstate="firing", component="ceph", device_class="hdd", member="langara", osd="3", severity="warning"}'
            value: 1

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
    alert_rule_test:
      - eval_time: 10m
        alertname: CephOsdSlow
        exp_alerts:
          - exp_labels:
              component: 'ceph'
              device_class: 'hdd'
              member: 'a'
              osd: '0'
              severity: 'warning'
            exp_annotations:
              summary: "OSD 0 on a is slow: 26ms per operation"
              description: 'OSD 0 (hdd) on a takes 26ms for an operation, over five times the median of its class. Possibly affected pools: vms. The disk may be failing: smartctl -a, and ceph device ls-by-host a.'
              runbook_url: '/runbooks/CephOsdSlow.md'
              dashboard_url: '/d/rackwatch-ceph'
              dashboard_panel: '50295'
              verdict: ''
          - exp_labels:
              component: 'ceph'
              device_class: 'ssd'
              member: 'a'
              osd: '4'
              severity: 'warning'
            exp_annotations:
              summary: "OSD 4 on a is slow: 30ms per operation"
              description: 'OSD 4 (ssd) on a takes 30ms for an operation, over five times the median of its class. Possibly affected pools: fast. The disk may be failing: smartctl -a, and ceph device ls-by-host a.'
              runbook_url: '/runbooks/CephOsdSlow.md'
              dashboard_url: '/d/rackwatch-ceph'
              dashboard_panel: '50295'
              verdict: ''
    promql_expr_test: []

  - name: CephPgsInconsistent
    interval: 1m
    input_series:
      - series: 'rackwatch_ceph_pool_pgs_state{pool="hdd",state="inconsistent"}'
        values: '0x9 2x20 0x12 2x20 0x4'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x43 1x25'
    alert_rule_test:
      # silent
      - eval_time: 24m
        alertname: CephPgsInconsistent
        exp_alerts: []
      # fires
      - eval_time: 26m
        alertname: CephPgsInconsistent
        exp_alerts:
          - exp_labels:
              component: 'ceph'
              pool: 'hdd'
              severity: 'warning'
            exp_annotations:
              summary: 'Pool hdd: copies differ in 2 placement groups'
              description: A scrub found different copies in 2 placement groups of hdd. rados list-inconsistent-obj PG shows which disk is wrong, and ceph pg repair PG repairs the copies.
              runbook_url: '/runbooks/CephPgsInconsistent.md'
              dashboard_url: '/d/rackwatch-storage'
              dashboard_panel: '47241'
              verdict: ''
      # recovers
      - eval_time: 38m
        alertname: CephPgsInconsistent
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="CephPgsInconsistent", alertstate="firing"}'
        eval_time: 60m
        exp_samples:
          - labels: 'ALERTS{alertname="CephPgsInconsistent", alertstate="firing", component="ceph", pool="hdd", severity="warning"}'
            value: 1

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
    alert_rule_test:
      # silent
      - eval_time: 24m
        alertname: CephOsdNearlyFull
        exp_alerts: []
      # fires
      - eval_time: 26m
        alertname: CephOsdNearlyFull
        exp_alerts:
          - exp_labels:
              component: 'ceph'
              device_class: 'hdd'
              member: 'langara'
              osd: '3'
              severity: 'warning'
            exp_annotations:
              summary: 'OSD 3 on langara is 83% full'
              description: OSD 3 (hdd) on langara is 83% full. By default, Ceph moves no data to it at 90 %, and its pools accept no writes at 95 %. ceph osd df tree shows whether only this one or all are full.
              runbook_url: '/runbooks/CephOsdNearlyFull.md'
              dashboard_url: '/d/rackwatch-storage'
              dashboard_panel: '32467'
              verdict: ''
          - exp_labels:
              cluster: 'low'
              component: 'ceph'
              device_class: 'ssd'
              member: 'm1'
              osd: '7'
              severity: 'warning'
            exp_annotations:
              summary: 'OSD 7 on m1 is 75% full'
              description: OSD 7 (ssd) on m1 is 75% full. By default, Ceph moves no data to it at 90 %, and its pools accept no writes at 95 %. ceph osd df tree shows whether only this one or all are full.
              runbook_url: '/runbooks/CephOsdNearlyFull.md'
              dashboard_url: '/d/rackwatch-storage'
              dashboard_panel: '32467'
              verdict: ''
      # recovers
      - eval_time: 38m
        alertname: CephOsdNearlyFull
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="CephOsdNearlyFull", alertstate="firing"}'
        eval_time: 60m
        exp_samples:
          - labels: 'ALERTS{alertname="CephOsdNearlyFull", alertstate="firing", component="ceph", device_class="hdd", member="langara", osd="3", severity="warning"}'
            value: 1
          - labels: 'ALERTS{alertname="CephOsdNearlyFull", alertstate="firing", cluster="low", component="ceph", device_class="ssd", member="m1", osd="7", severity="warning"}'
            value: 1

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
    alert_rule_test:
      # silent
      - eval_time: 14m
        alertname: CephOsdFull
        exp_alerts: []
      # fires
      - eval_time: 16m
        alertname: CephOsdFull
        exp_alerts:
          - exp_labels:
              component: 'ceph'
              device_class: 'hdd'
              member: 'langara'
              osd: '3'
              severity: 'critical'
            exp_annotations:
              summary: 'OSD 3 on langara is 92% full'
              description: OSD 3 (hdd) on langara is 92% full. At 95 %, or a lower configured limit, all its pools stop accepting writes, and all instances on them hang. Delete or move data now.
              runbook_url: '/runbooks/CephOsdFull.md'
              dashboard_url: '/d/rackwatch-storage'
              dashboard_panel: '32467'
              verdict: ''
          - exp_labels:
              cluster: 'low'
              component: 'ceph'
              device_class: 'ssd'
              member: 'm1'
              osd: '7'
              severity: 'critical'
            exp_annotations:
              summary: 'OSD 7 on m1 is 78% full'
              description: OSD 7 (ssd) on m1 is 78% full. At 95 %, or a lower configured limit, all its pools stop accepting writes, and all instances on them hang. Delete or move data now.
              runbook_url: '/runbooks/CephOsdFull.md'
              dashboard_url: '/d/rackwatch-storage'
              dashboard_panel: '32467'
              verdict: ''
      # recovers
      - eval_time: 30m
        alertname: CephOsdFull
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="CephOsdFull", alertstate="firing"}'
        eval_time: 42m
        exp_samples:
          - labels: 'ALERTS{alertname="CephOsdFull", alertstate="firing", component="ceph", device_class="hdd", member="langara", osd="3", severity="critical"}'
            value: 1
          - labels: 'ALERTS{alertname="CephOsdFull", alertstate="firing", cluster="low", component="ceph", device_class="ssd", member="m1", osd="7", severity="critical"}'
            value: 1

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
    alert_rule_test:
      # silent
      - eval_time: 9m
        alertname: CephWritesRefused
        exp_alerts: []
      # fires
      - eval_time: 13m
        alertname: CephWritesRefused
        exp_alerts:
          - exp_labels:
              check: 'POOL_FULL'
              component: 'ceph'
              severity: 'critical'
            exp_annotations:
              summary: 'Ceph refuses writes: a pool has reached its quota'
              description: POOL_FULL has been reported for a minute. Clients that write there hang or get an error. ceph health detail names the pool, the OSD or the MDS, and ceph df detail shows quotas and free space.
              runbook_url: '/runbooks/CephWritesRefused.md'
              dashboard_url: '/d/rackwatch-storage'
              dashboard_panel: '66619'
              verdict: ''
      # recovers
      - eval_time: 60m
        alertname: CephWritesRefused
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="CephWritesRefused", alertstate="firing"}'
        eval_time: 87m
        exp_samples:
          - labels: 'ALERTS{alertname="CephWritesRefused", alertstate="firing", check="POOL_FULL", component="ceph", severity="critical"}'
            value: 1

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
      - expr: 'count by (check) (ALERTS{alertname="CephWritesRefused", alertstate="firing"})'
        eval_time: 10m
        exp_samples:
          - labels: '{check="OSD_FULL"}'
            value: 1
      - expr: 'count by (check) (ALERTS{alertname="CephWritesRefused", alertstate="firing"})'
        eval_time: 25m
        exp_samples:
          - labels: '{check="OSD_FULL"}'
            value: 1
          - labels: '{check="POOL_FULL"}'
            value: 1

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
    alert_rule_test:
      - eval_time: 10m
        alertname: CephWritesRefused
        exp_alerts:
          - exp_labels:
              check: 'POOL_FULL'
              component: 'ceph'
              severity: 'critical'
            exp_annotations:
              summary: 'Ceph refuses writes: a pool is full'
              description: POOL_FULL has been reported for a minute. Clients that write there hang or get an error. ceph health detail names the pool, the OSD or the MDS, and ceph df detail shows quotas and free space.
              runbook_url: '/runbooks/CephWritesRefused.md'
              dashboard_url: '/d/rackwatch-storage'
              dashboard_panel: '66619'
              verdict: ''
    promql_expr_test:
      - expr: 'count(ALERTS{alertname="CephPoolNearQuota"})'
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
    alert_rule_test:
      # silent
      - eval_time: 14m
        alertname: CephPoolNearQuota
        exp_alerts: []
      # fires
      - eval_time: 16m
        alertname: CephPoolNearQuota
        exp_alerts:
          - exp_labels:
              component: 'ceph'
              pool: 'vms'
              severity: 'warning'
            exp_annotations:
              summary: 'Pool vms has used 90% of its quota'
              description: Pool vms has used 90% of its quota for bytes or objects. At 100 %, clients that write there hang. ceph osd pool get-quota vms shows the limits. Increase them, or delete data.
              runbook_url: '/runbooks/CephPoolNearQuota.md'
              dashboard_url: '/d/rackwatch-storage'
              dashboard_panel: '29635'
              verdict: ''
      # recovers
      - eval_time: 28m
        alertname: CephPoolNearQuota
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="CephPoolNearQuota", alertstate="firing"}'
        eval_time: 42m
        exp_samples:
          - labels: 'ALERTS{alertname="CephPoolNearQuota", alertstate="firing", component="ceph", pool="backup", severity="warning"}'
            value: 1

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
    alert_rule_test:
      # silent
      - eval_time: 9m
        alertname: CephPaused
        exp_alerts: []
      # fires
      - eval_time: 14m
        alertname: CephPaused
        exp_alerts:
          - exp_labels:
              component: 'ceph'
              severity: 'critical'
            exp_annotations:
              summary: 'Ceph is paused'
              description: Reads, writes or both have been paused for two minutes, so every instance on Ceph hangs. Unless the cluster is being shut down, run ceph osd unpause. ceph osd dump | grep flags shows the flags.
              runbook_url: '/runbooks/CephPaused.md'
              dashboard_url: '/d/rackwatch-storage'
              dashboard_panel: '61038'
              verdict: ''
      # recovers
      - eval_time: 58m
        alertname: CephPaused
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="CephPaused", alertstate="firing"}'
        eval_time: 85m
        exp_samples:
          - labels: 'ALERTS{alertname="CephPaused", alertstate="firing", component="ceph", severity="critical"}'
            value: 1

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
    alert_rule_test:
      # silent
      - eval_time: 9m
        alertname: CephOsdFlapping
        exp_alerts: []
      # fires
      - eval_time: 20m
        alertname: CephOsdFlapping
        exp_alerts:
          - exp_labels:
              component: 'ceph'
              device_class: 'hdd'
              member: 'langara'
              osd: '4'
              severity: 'warning'
            exp_annotations:
              summary: OSD 4 on langara repeatedly goes down and returns
              description: OSD 4 (hdd) on langara has gone down or returned 5 times within half an hour. Possible causes are a hanging disk, a link with packet loss, or too little memory. See journalctl -u ceph-osd@4 and dmesg there. ceph osd out 4 removes it from the cluster.
              runbook_url: '/runbooks/CephOsdFlapping.md'
              dashboard_url: '/d/rackwatch-ceph'
              dashboard_panel: '43945'
              verdict: ''
      # recovers
      - eval_time: 70m
        alertname: CephOsdFlapping
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="CephOsdFlapping", alertstate="firing"}'
        eval_time: 92m
        exp_samples:
          - labels: 'ALERTS{alertname="CephOsdFlapping", alertstate="firing", component="ceph", device_class="hdd", member="langara", osd="4", severity="warning"}'
            value: 1
