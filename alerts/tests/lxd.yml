# One test an alert: silent, firing, firing or not in maintenance (the labels that mute it in Alertmanager), and over.
rule_files:
  - ../rules/lxd.yml
  - ../rules/recording.yml
evaluation_interval: 1m
tests:
  - name: MemberInMaintenance
    interval: 1m
    input_series:
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x9 1x5 0x13 1x5 0x4'
    promql_expr_test:
      - expr: &MemberInMaintenance sum without (alertname, alertstate) (ALERTS{alertname="MemberInMaintenance", alertstate="firing"})
        eval_time: 9m # silent
        exp_samples: []
      - expr: *MemberInMaintenance
        eval_time: 11m # fires
        exp_samples: [{ value: 1, labels: '{absent="abydos", component="lxd", member="abydos", severity="none"}' }]
      - expr: *MemberInMaintenance
        eval_time: 28m # recovers
        exp_samples: []
      - expr: *MemberInMaintenance
        eval_time: 31m # in maintenance
        exp_samples: [{ value: 1, labels: '{absent="abydos", component="lxd", member="abydos", severity="none"}' }]

  - name: MemberOffline
    interval: 1m
    input_series:
      - series: 'lxd_cluster_member_status{member="abydos",status="offline"}'
        values: '0x9 1x6 0x12 1x6 0x4'
      - series: 'lxd_cluster_member_status{member="abydos",status="online"}'
        values: '1x9 0x6 1x12 0x6 1x4'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x29 1x11'
    promql_expr_test:
      - expr: &MemberOffline sum without (alertname, alertstate) (ALERTS{alertname="MemberOffline", alertstate="firing"})
        eval_time: 9m # silent
        exp_samples: []
      - expr: *MemberOffline
        eval_time: 12m # fires
        exp_samples: [{ value: 1, labels: '{absent="abydos", component="lxd", member="abydos", severity="critical"}' }]
      - expr: *MemberOffline
        eval_time: 29m # recovers
        exp_samples: []
      - expr: *MemberOffline
        eval_time: 32m # in maintenance
        exp_samples: [{ value: 1, labels: '{absent="abydos", component="lxd", member="abydos", severity="critical"}' }]

  # The mail begins with the cause and the faults that it explains, whose alerts are muted.
  - name: MemberOffline
    interval: 1m
    input_series:
      - series: 'lxd_cluster_member_status{cluster="c",member="abydos",status="offline"}'
        values: '1x10'
      - series: 'rackwatch_finding_cause_info{cluster="c",check="CephOsdDown",thing="osd.1",cause_check="MemberOffline",cause_thing="server.abydos"}'
        values: '1x10'
      - series: 'rackwatch_finding_cause_info{cluster="c",check="CephOsdDown",thing="osd.2",cause_check="MemberOffline",cause_thing="server.abydos"}'
        values: '1x10'
      - series: 'rackwatch_finding_cause_info{cluster="c",check="InstanceDown",thing="instance.default.www1",cause_check="MemberOffline",cause_thing="server.abydos"}'
        values: '1x10'
      - series: 'rackwatch_finding_cause_info{cluster="c",check="CephHealthWarning",thing="ceph.OSD_DOWN",cause_check="MemberOffline",cause_thing="server.abydos"}'
        values: '1x10'
      - series: 'rackwatch_finding{cluster="c",check="MemberOffline",thing="server.abydos",name="abydos",state="broken"}'
        values: '1x10'
      - series: 'rackwatch_finding{cluster="c",check="InstanceDown",thing="instance.default.www1",name="default/www1",state="broken"}'
        values: '1x10'
      - series: 'rackwatch_verdict_instances_down{cluster="c"}'
        values: '1x10'
      - series: 'rackwatch_verdict{cluster="c",part="cluster",state="broken"}'
        values: '1x10'
    promql_expr_test:
      - expr: *MemberOffline
        eval_time: 5m
        exp_samples: [{ value: 1, labels: '{absent="abydos", cluster="c", component="lxd", member="abydos", severity="critical"}' }]

  - name: EvacuatedMemberUnreachable
    interval: 1m
    input_series:
      - series: 'rackwatch_member_reachable{member="abydos"}'
        values: '1x9 0x35 1x14 0x35 1x4'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '1x101'
    promql_expr_test:
      - expr: &EvacuatedMemberUnreachable sum without (alertname, alertstate) (ALERTS{alertname="EvacuatedMemberUnreachable", alertstate="firing"})
        eval_time: 39m # silent
        exp_samples: []
      - expr: *EvacuatedMemberUnreachable
        eval_time: 41m # fires
        exp_samples: [{ value: 1, labels: '{component="lxd", member="abydos", severity="critical"}' }]
      - expr: *EvacuatedMemberUnreachable
        eval_time: 55m # recovers
        exp_samples: []
      - expr: *EvacuatedMemberUnreachable
        eval_time: 92m # in maintenance
        exp_samples: [{ value: 1, labels: '{component="lxd", member="abydos", severity="critical"}' }]

  - name: HealedMemberStillPowered
    interval: 1m
    input_series:
      - series: 'rackwatch_member_healed_while_powered{member="abydos"}'
        values: '0x9 1x5 0x22 1x5 0x4'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x38 1x10'
    promql_expr_test:
      - expr: &HealedMemberStillPowered sum without (alertname, alertstate) (ALERTS{alertname="HealedMemberStillPowered", alertstate="firing"})
        eval_time: 9m # silent
        exp_samples: []
      - expr: *HealedMemberStillPowered
        eval_time: 11m # fires
        exp_samples: [{ value: 1, labels: '{component="lxd", member="abydos", severity="critical"}' }]
      - expr: *HealedMemberStillPowered
        eval_time: 33m # recovers
        exp_samples: []
      - expr: *HealedMemberStillPowered
        eval_time: 40m # in maintenance
        exp_samples: [{ value: 1, labels: '{component="lxd", member="abydos", severity="critical"}' }]

  - name: MaintenanceOverrun
    interval: 1m
    input_series:
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x9 1x125 0x12 1x125 0x4'
    promql_expr_test:
      - expr: &MaintenanceOverrun sum without (alertname, alertstate) (ALERTS{alertname="MaintenanceOverrun", alertstate="firing"})
        eval_time: 2h9m # silent
        exp_samples: []
      - expr: *MaintenanceOverrun
        eval_time: 2h11m # fires
        exp_samples: [{ value: 1, labels: '{component="lxd", member="abydos", severity="warning"}' }]
      - expr: *MaintenanceOverrun
        eval_time: 143m # recovers
        exp_samples: []
      - expr: *MaintenanceOverrun
        eval_time: 270m # in maintenance
        exp_samples: [{ value: 1, labels: '{component="lxd", member="abydos", severity="warning"}' }]

  - name: SeveralMembersInMaintenance
    interval: 1m
    input_series:
      # two of three, then two of five that belong to the same quorum
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x9 1x20 0x29 1x30'
      - series: 'rackwatch_member_maintenance{member="langara"}'
        values: '0x9 1x20 0x29 1x30'
      - series: 'rackwatch_member_maintenance{member="orilla"}'
        values: '0x90'
      - series: 'rackwatch_member_maintenance{member="four"}'
        values: '_x59 0x30'
      - series: 'rackwatch_member_maintenance{member="five"}'
        values: '_x59 0x30'
      - series: 'rackwatch_redundancy_expected{component="ceph_mon"}'
        values: '_x59 5x30'
      - series: 'rackwatch_redundancy_current{component="ceph_mon"}'
        values: '_x59 3x30'
      - series: 'rackwatch_redundancy_faults_tolerated{component="ceph_mon"}'
        values: '_x59 0x30'
    promql_expr_test:
      - expr: &SeveralMembersInMaintenance sum without (alertname, alertstate) (ALERTS{alertname="SeveralMembersInMaintenance", alertstate="firing"})
        eval_time: 9m # silent
        exp_samples: []
      - expr: *SeveralMembersInMaintenance
        eval_time: 13m # fires
        exp_samples: [{ value: 1, labels: '{component="lxd", severity="critical"}' }]
      - expr: *SeveralMembersInMaintenance
        eval_time: 58m # recovers
        exp_samples: []
      - expr: *SeveralMembersInMaintenance
        eval_time: 85m # in maintenance
        exp_samples: [{ value: 1, labels: '{component="lxd", severity="critical"}' }]

  - name: MemberBlocked
    interval: 1m
    input_series:
      - series: 'lxd_cluster_member_status{member="abydos",status="blocked"}'
        values: '0x9 1x35 0x12 1x35 0x4'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x58 1x40'
    promql_expr_test:
      - expr: &MemberBlocked sum without (alertname, alertstate) (ALERTS{alertname="MemberBlocked", alertstate="firing"})
        eval_time: 39m # silent
        exp_samples: []
      - expr: *MemberBlocked
        eval_time: 41m # fires
        exp_samples: [{ value: 1, labels: '{component="lxd", member="abydos", severity="warning"}' }]
      - expr: *MemberBlocked
        eval_time: 53m # recovers
        exp_samples: []
      - expr: *MemberBlocked
        eval_time: 90m # in maintenance
        exp_samples: [{ value: 1, labels: '{component="lxd", member="abydos", severity="warning"}' }]

  - name: MemberMemoryFull
    interval: 1m
    input_series:
      - series: 'lxd_cluster_member_memory_used_bytes{member="abydos"}'
        values: '73000000000x9 262000000000x15 73000000000x12 262000000000x15 73000000000x4'
      - series: 'lxd_cluster_member_memory_total_bytes{member="abydos"}'
        values: '274877906944x59'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x38 1x20'
    promql_expr_test:
      - expr: &MemberMemoryFull sum without (alertname, alertstate) (ALERTS{alertname="MemberMemoryFull", alertstate="firing"})
        eval_time: 19m # silent
        exp_samples: []
      - expr: *MemberMemoryFull
        eval_time: 21m # fires
        exp_samples: [{ value: 1, labels: '{component="lxd", member="abydos", severity="warning"}' }]
      - expr: *MemberMemoryFull
        eval_time: 33m # recovers
        exp_samples: []
      - expr: *MemberMemoryFull
        eval_time: 50m # in maintenance
        exp_samples: [{ value: 1, labels: '{component="lxd", member="abydos", severity="warning"}' }]

  - name: ServerWarningActive
    interval: 1m
    input_series:
      - series: 'lxd_warnings{member="abydos",project="infra",warning="Instance autostart failure",severity_level="low"}'
        values: 'stale _x9 1x20 stale _x17 1x20 stale _x4'
      - series: 'lxd_warnings{member="abydos",warning="Couldn''t find the CGroup network priority controller",severity_level="low"}'
        values: '1x74'
      - series: 'lxd_warnings{member="abydos",project="infra",warning="Missing virtiofsd",severity_level="low"}'
        values: '1x74'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x48 1x25'
    promql_expr_test:
      - expr: &ServerWarningActive sum without (alertname, alertstate) (ALERTS{alertname="ServerWarningActive", alertstate="firing"})
        eval_time: 24m # silent
        exp_samples: []
      - expr: *ServerWarningActive
        eval_time: 26m # fires
        exp_samples: [{ value: 1, labels: '{component="lxd", maintenance="expected", member="abydos", severity="warning", warning="Instance autostart failure"}' }]
      - expr: *ServerWarningActive
        eval_time: 43m # recovers
        exp_samples: []
      - expr: *ServerWarningActive
        eval_time: 1h5m # in maintenance
        exp_samples: [{ value: 1, labels: '{component="lxd", maintenance="expected", member="abydos", severity="warning", warning="Instance autostart failure"}' }]

  - name: CertificateExpiring
    interval: 1m
    input_series:
      - series: 'lxd_certificate_expiry_timestamp_seconds{kind="client",name="deploy",fingerprint="0a1b2c3d4e5f"}'
        values: '2592000x200 51840000x60'
      - series: 'lxd_certificate_expiry_timestamp_seconds{kind="cluster",name="acme",fingerprint="5e4d3c2b1a0f"}'
        values: '2592000x260'
      # MicroOVN renews it later
      - series: 'ovn_certificate_expiry_timestamp_seconds{kind="ovn",name="10.0.0.11:6641",fingerprint="1b2c3d4e5f6a"}'
        values: '1209600x260'
      - series: 'ovn_certificate_renewal_due_timestamp_seconds{kind="ovn",name="10.0.0.11:6641",fingerprint="1b2c3d4e5f6a"}'
        values: '475200x260'
      - series: 'rackwatch_certificate_expiry_timestamp_seconds{kind="own",name="sources.ovn.tls",fingerprint="2c3d4e5f6a7b"}'
        values: '1209600x200 51840000x60'
      # its renewal fails
      - series: 'lxd_certificate_expiry_timestamp_seconds{kind="cluster",name="acme",fingerprint="9f8e7d6c5b4a"}'
        values: '1209600x200 51840000x60'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x150 1x120'
    promql_expr_test:
      - expr: &CertificateExpiring sum without (alertname, alertstate) (ALERTS{alertname="CertificateExpiring", alertstate="firing"})
        eval_time: 59m # silent
        exp_samples: []
      - expr: *CertificateExpiring
        eval_time: 100m # fires
        exp_samples:
          - { value: 1, labels: '{component="lxd", fingerprint="0a1b2c3d4e5f", kind="client", name="deploy", severity="warning"}' }
          - { value: 1, labels: '{component="lxd", fingerprint="9f8e7d6c5b4a", kind="cluster", name="acme", severity="warning"}' }
          - { value: 1, labels: '{component="lxd", fingerprint="2c3d4e5f6a7b", kind="own", name="sources.ovn.tls", severity="warning"}' }
      - expr: *CertificateExpiring
        eval_time: 230m # recovers
        exp_samples: []
      - expr: *CertificateExpiring
        eval_time: 190m # in maintenance
        exp_samples:
          - { value: 1, labels: '{component="lxd", fingerprint="0a1b2c3d4e5f", kind="client", name="deploy", severity="warning"}' }
          - { value: 1, labels: '{component="lxd", fingerprint="9f8e7d6c5b4a", kind="cluster", name="acme", severity="warning"}' }
          - { value: 1, labels: '{component="lxd", fingerprint="2c3d4e5f6a7b", kind="own", name="sources.ovn.tls", severity="warning"}' }

  - name: CertificateExpiresSoon
    interval: 1m
    input_series:
      - series: 'lxd_certificate_expiry_timestamp_seconds{kind="cluster",fingerprint="0a1b2c3d4e5f"}'
        values: '604800x200 12096000x60'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x150 1x120'
    promql_expr_test:
      - expr: &CertificateExpiresSoon sum without (alertname, alertstate) (ALERTS{alertname="CertificateExpiresSoon", alertstate="firing"})
        eval_time: 9m # silent
        exp_samples: []
      - expr: *CertificateExpiresSoon
        eval_time: 50m # fires
        exp_samples: [{ value: 1, labels: '{component="lxd", fingerprint="0a1b2c3d4e5f", kind="cluster", severity="critical"}' }]
      - expr: *CertificateExpiresSoon
        eval_time: 230m # recovers
        exp_samples: []
      - expr: *CertificateExpiresSoon
        eval_time: 190m # in maintenance
        exp_samples: [{ value: 1, labels: '{component="lxd", fingerprint="0a1b2c3d4e5f", kind="cluster", severity="critical"}' }]

  - name: MemberClockOff
    interval: 1m
    input_series:
      - series: 'lxd_cluster_member_clock_offset_seconds{member="abydos"}'
        values: '10x9 18x20 10x20 18x20'
      - series: 'lxd_cluster_member_clock_offset_seconds{member="langara"}'
        values: '10x80'
      - series: 'lxd_cluster_member_clock_offset_seconds{member="orilla"}'
        values: '10.5x80'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x50 1x30'
    promql_expr_test:
      - expr: &MemberClockOff sum without (alertname, alertstate) (ALERTS{alertname="MemberClockOff", alertstate="firing"})
        eval_time: 14m # silent
        exp_samples: []
      - expr: *MemberClockOff
        eval_time: 17m # fires
        exp_samples: [{ value: 1, labels: '{absent="abydos", component="lxd", member="abydos", scope="member", severity="warning"}' }]
      - expr: *MemberClockOff
        eval_time: 45m # recovers
        exp_samples: []
      - expr: *MemberClockOff
        eval_time: 65m # in maintenance
        exp_samples: [{ value: 1, labels: '{absent="abydos", component="lxd", member="abydos", scope="member", severity="warning"}' }]

  - name: InstanceEndedByItself
    interval: 1m
    input_series:
      - series: 'rackwatch_instance_ended_by_itself{project="games",name="minecraft",member="abydos"}'
        values: '_x10 1x10 stale _x14 1x20'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x40 1x15'
    promql_expr_test:
      - expr: &InstanceEndedByItself sum without (alertname, alertstate) (ALERTS{alertname="InstanceEndedByItself", alertstate="firing"})
        eval_time: 10m # silent
        exp_samples: []
      - expr: *InstanceEndedByItself
        eval_time: 12m # fires
        exp_samples: [{ value: 1, labels: '{absent="abydos", component="instances", member="abydos", name="minecraft", project="games", scope="member", severity="warning"}' }]
      - expr: *InstanceEndedByItself
        eval_time: 30m # recovers
        exp_samples: []
      - expr: *InstanceEndedByItself
        eval_time: 50m # in maintenance
        exp_samples: [{ value: 1, labels: '{absent="abydos", component="instances", member="abydos", name="minecraft", project="games", scope="member", severity="warning"}' }]

  - name: SnapshotOverdue
    interval: 1m
    input_series:
      - series: 'lxd_instance_snapshot_deadline_timestamp_seconds{project="db",name="pg1"}'
        values: '600x120 86400x60 600x120'
      - series: 'lxd_volume_snapshot_deadline_timestamp_seconds{project="db",pool="hdd",volume="data"}'
        values: '86400x300'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x200 1x100'
    promql_expr_test:
      - expr: &SnapshotOverdue sum without (alertname, alertstate) (ALERTS{alertname="SnapshotOverdue", alertstate="firing"})
        eval_time: 69m # silent
        exp_samples: []
      - expr: *SnapshotOverdue
        eval_time: 75m # fires
        exp_samples: [{ value: 1, labels: '{component="instances", name="pg1", project="db", severity="warning"}' }]
      - expr: *SnapshotOverdue
        eval_time: 170m # recovers
        exp_samples: []
      - expr: *SnapshotOverdue
        eval_time: 250m # in maintenance
        exp_samples: [{ value: 1, labels: '{component="instances", name="pg1", project="db", severity="warning"}' }]

  - name: InstanceDown
    interval: 1m
    input_series:
      - series: 'rackwatch_instance_down{project="infra",name="dns1",member="abydos"}'
        values: '0x9 1x10 0x12 1x10 0x4'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x33 1x15'
    promql_expr_test:
      - expr: &InstanceDown sum without (alertname, alertstate) (ALERTS{alertname="InstanceDown", alertstate="firing"})
        eval_time: 14m # silent
        exp_samples: []
      - expr: *InstanceDown
        eval_time: 16m # fires
        exp_samples: [{ value: 1, labels: '{absent="abydos", component="instances", member="abydos", name="dns1", project="infra", scope="member", severity="warning"}' }]
      - expr: *InstanceDown
        eval_time: 28m # recovers
        exp_samples: []
      - expr: *InstanceDown
        eval_time: 40m # in maintenance
        exp_samples: [{ value: 1, labels: '{absent="abydos", component="instances", member="abydos", name="dns1", project="infra", scope="member", severity="warning"}' }]

  # A crash fires after a minute, unless the instance restarts at once.
  - name: InstanceDown
    interval: 15s
    input_series:
      - series: 'rackwatch_instance_down{project="infra",name="dns1",member="abydos"}'
        values: '0x19 1 0x18 1x40'
      - series: 'rackwatch_instance_failed{project="infra",name="dns1",member="abydos"}'
        values: '_x20 1 stale _x18 1x40'
    promql_expr_test:
      - expr: *InstanceDown
        eval_time: 9m
        exp_samples: []
      - expr: *InstanceDown
        eval_time: 11m
        exp_samples: [{ value: 1, labels: '{absent="abydos", component="instances", member="abydos", name="dns1", project="infra", scope="member", severity="warning"}' }]

  - name: InstanceDisplaced
    interval: 1m
    input_series:
      - series: 'rackwatch_instance_displaced{project="infra",name="dns1",member="langara",origin="abydos"}'
        values: 'stale _x9 1x125 stale _x17 1x125 stale _x4'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x153 1x130'
    promql_expr_test:
      - expr: &InstanceDisplaced sum without (alertname, alertstate) (ALERTS{alertname="InstanceDisplaced", alertstate="firing"})
        eval_time: 2h9m # silent
        exp_samples: []
      - expr: *InstanceDisplaced
        eval_time: 2h11m # fires
        exp_samples: [{ value: 1, labels: '{absent="abydos", component="instances", maintenance="expected", member="langara", name="dns1", origin="abydos", project="infra", severity="info"}' }]
      - expr: *InstanceDisplaced
        eval_time: 2h28m # recovers
        exp_samples: []
      - expr: *InstanceDisplaced
        eval_time: 4h35m # in maintenance
        exp_samples: [{ value: 1, labels: '{absent="abydos", component="instances", maintenance="expected", member="langara", name="dns1", origin="abydos", project="infra", severity="info"}' }]

  - name: InstanceDiskNearlyFull
    interval: 1m
    input_series:
      - series: 'lxd_filesystem_avail_bytes{project="infra",name="dns1",device="/dev/rbd1",fstype="ext4",mountpoint="/",member="abydos"}'
        values: '50x9 8x40 50x20 8x60'
      - series: 'lxd_filesystem_size_bytes{project="infra",name="dns1",device="/dev/rbd1",fstype="ext4",mountpoint="/",member="abydos"}'
        values: '100x130'
      - series: 'lxd_filesystem_avail_bytes{project="infra",name="dns1",device="/dev/loop0",fstype="squashfs",mountpoint="/snap/x",member="abydos"}'
        values: '0x130'
      - series: 'lxd_filesystem_size_bytes{project="infra",name="dns1",device="/dev/loop0",fstype="squashfs",mountpoint="/snap/x",member="abydos"}'
        values: '100x130'
      - series: 'lxd_filesystem_avail_bytes{project="infra",name="on-dir-pool",device="",fstype="ext4",mountpoint="/",member="abydos"}'
        values: '5x130'
      - series: 'lxd_filesystem_size_bytes{project="infra",name="on-dir-pool",device="",fstype="ext4",mountpoint="/",member="abydos"}'
        values: '100x130'
      - series: 'lxd_filesystem_avail_bytes{project="infra",name="on-dir-pool",device="vol1",fstype="ext4",mountpoint="/data",member="abydos"}'
        values: '5x130'
      - series: 'lxd_filesystem_size_bytes{project="infra",name="on-dir-pool",device="vol1",fstype="ext4",mountpoint="/data",member="abydos"}'
        values: '100x130'
      - series: 'lxd_instance_disk_usage_bytes{project="infra",name="files",device="root"}'
        values: '50x9 95x40 50x80'
      - series: 'lxd_instance_disk_size_bytes{project="infra",name="files",device="root"}'
        values: '100x130'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x80 1x50'
    promql_expr_test:
      - expr: &InstanceDiskNearlyFull sum without (alertname, alertstate) (ALERTS{alertname="InstanceDiskNearlyFull", alertstate="firing"})
        eval_time: 39m # silent
        exp_samples: []
      - expr: *InstanceDiskNearlyFull
        eval_time: 42m # fires
        exp_samples:
          - { value: 1, labels: '{component="instances", device="/dev/rbd1", fstype="ext4", mountpoint="/", name="dns1", project="infra", severity="warning"}' }
          - { value: 1, labels: '{component="instances", device="root", name="files", project="infra", severity="warning"}' }
      - expr: *InstanceDiskNearlyFull
        eval_time: 65m # recovers
        exp_samples: []
      - expr: *InstanceDiskNearlyFull
        eval_time: 110m # in maintenance
        exp_samples: [{ value: 1, labels: '{component="instances", device="/dev/rbd1", fstype="ext4", mountpoint="/", name="dns1", project="infra", severity="warning"}' }]

  - name: InstanceOutOfMemory
    interval: 1m
    input_series:
      - series: 'lxd_memory_OOM_kills_total{project="infra",name="dns1",type="container",member="abydos"}'
        values: '0+0x9 0+1x5 6+0x53 6+1x5 12+0x4'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x69 1x10'
    promql_expr_test:
      - expr: &InstanceOutOfMemory sum without (alertname, alertstate) (ALERTS{alertname="InstanceOutOfMemory", alertstate="firing"})
        eval_time: 9m # silent
        exp_samples: []
      - expr: *InstanceOutOfMemory
        eval_time: 11m # fires
        exp_samples: [{ value: 1, labels: '{component="instances", name="dns1", project="infra", severity="warning", type="container"}' }]
      - expr: *InstanceOutOfMemory
        eval_time: 64m # recovers
        exp_samples: []
      - expr: *InstanceOutOfMemory
        eval_time: 71m # in maintenance
        exp_samples: [{ value: 1, labels: '{component="instances", name="dns1", project="infra", severity="warning", type="container"}' }]

  - name: ProjectQuotaNear
    interval: 1m
    input_series:
      - series: 'lxd_project_usage{project="ci",resource="cpu"}'
        values: '24x9 47x35 24x12 47x35 24x4'
      - series: 'lxd_project_limit{project="ci",resource="cpu"}'
        values: '48x99'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x58 1x40'
    promql_expr_test:
      - expr: &ProjectQuotaNear sum without (alertname, alertstate) (ALERTS{alertname="ProjectQuotaNear", alertstate="firing"})
        eval_time: 39m # silent
        exp_samples: []
      - expr: *ProjectQuotaNear
        eval_time: 41m # fires
        exp_samples: [{ value: 1, labels: '{component="instances", project="ci", resource="cpu", severity="info"}' }]
      - expr: *ProjectQuotaNear
        eval_time: 53m # recovers
        exp_samples: []
      - expr: *ProjectQuotaNear
        eval_time: 90m # in maintenance
        exp_samples: [{ value: 1, labels: '{component="instances", project="ci", resource="cpu", severity="info"}' }]

  - name: StoragePoolUnavailable
    interval: 1m
    input_series:
      - series: 'incus_storage_pool_up{pool="hdd",driver="ceph"}'
        values: '1x9 0x9 1x20 0x9 1x20'
      - series: 'incus_storage_pool_up{pool="local",driver="zfs",member="abydos"}'
        values: '1x70'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x35 1x40'
    promql_expr_test:
      - expr: &StoragePoolUnavailable sum without (alertname, alertstate) (ALERTS{alertname="StoragePoolUnavailable", alertstate="firing"})
        eval_time: 14m # silent
        exp_samples: []
      - expr: *StoragePoolUnavailable
        eval_time: 16m # fires
        exp_samples: [{ value: 1, labels: '{component="lxd", driver="ceph", pool="hdd", severity="critical"}' }]
      - expr: *StoragePoolUnavailable
        eval_time: 27m # recovers
        exp_samples: []
      - expr: *StoragePoolUnavailable
        eval_time: 46m # in maintenance
        exp_samples: [{ value: 1, labels: '{component="lxd", driver="ceph", pool="hdd", severity="critical"}' }]

  - name: StoragePoolNearlyFull
    interval: 1m
    input_series:
      - series: 'lxd_storage_pool_used_bytes{pool="local",driver="zfs",member="abydos"}'
        values: '40x9 90x35 40x12 90x35 40x4'
      - series: 'lxd_storage_pool_size_bytes{pool="local",driver="zfs",member="abydos"}'
        values: '100x99'
      - series: 'lxd_storage_pool_used_bytes{pool="hdd",driver="ceph"}'
        values: '99x99'
      - series: 'lxd_storage_pool_size_bytes{pool="hdd",driver="ceph"}'
        values: '100x99'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x58 1x40'
    promql_expr_test:
      - expr: &StoragePoolNearlyFull sum without (alertname, alertstate) (ALERTS{alertname="StoragePoolNearlyFull", alertstate="firing"})
        eval_time: 39m # silent
        exp_samples: []
      - expr: *StoragePoolNearlyFull
        eval_time: 41m # fires
        exp_samples: [{ value: 1, labels: '{component="lxd", driver="zfs", member="abydos", pool="local", severity="warning"}' }]
      - expr: *StoragePoolNearlyFull
        eval_time: 53m # recovers
        exp_samples: []
      - expr: *StoragePoolNearlyFull
        eval_time: 90m # in maintenance
        exp_samples: [{ value: 1, labels: '{component="lxd", driver="zfs", member="abydos", pool="local", severity="warning"}' }]

  - name: LinkDown
    interval: 1m
    input_series:
      - series: 'lxd_link_up{member="abydos",device="bond-sw01.50",role="wan"}'
        values: '1x9 0x7 1x14 0x7 1x4'
      - series: 'lxd_link_up{member="abydos",device="bond-mesh01",role="mesh"}'
        values: '0x45'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x32 1x12'
    promql_expr_test:
      - expr: &LinkDown sum without (alertname, alertstate) (ALERTS{alertname="LinkDown", alertstate="firing"})
        eval_time: 11m # silent
        exp_samples: []
      - expr: *LinkDown
        eval_time: 13m # fires
        exp_samples: [{ value: 1, labels: '{absent="abydos", component="network", device="bond-sw01.50", member="abydos", role="wan", scope="member", severity="warning"}' }]
      - expr: *LinkDown
        eval_time: 27m # recovers
        exp_samples: []
      - expr: *LinkDown
        eval_time: 36m # in maintenance
        exp_samples: [{ value: 1, labels: '{absent="abydos", component="network", device="bond-sw01.50", member="abydos", role="wan", scope="member", severity="warning"}' }]

  - name: MeshLinkDown
    interval: 1m
    input_series:
      - series: 'lxd_link_up{member="langara",device="bond-mesh01",role="mesh"}'
        values: '1x9 0x7 1x14 0x7 1x4'
      - series: 'lxd_link_up{member="langara",device="bond-sw01.50",role="wan"}'
        values: '0x45'
      - series: 'rackwatch_absence_info{absent="abydos",member="langara",device="bond-mesh01"}'
        values: '1x46'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x32 1x12'
    promql_expr_test:
      - expr: &MeshLinkDown sum without (alertname, alertstate) (ALERTS{alertname="MeshLinkDown", alertstate="firing"})
        eval_time: 11m # silent
        exp_samples: []
      - expr: *MeshLinkDown
        eval_time: 13m # fires
        exp_samples: [{ value: 1, labels: '{absent="abydos", component="network", device="bond-mesh01", maintenance="expected", member="langara", role="mesh", severity="warning"}' }]
      - expr: *MeshLinkDown
        eval_time: 27m # recovers
        exp_samples: []
      - expr: *MeshLinkDown
        eval_time: 36m # in maintenance
        exp_samples: [{ value: 1, labels: '{absent="abydos", component="network", device="bond-mesh01", maintenance="expected", member="langara", role="mesh", severity="warning"}' }]

  - name: BondLegLost
    interval: 1m
    input_series:
      - series: 'lxd_link_bond_legs_up{member="abydos",device="bond-sw01",role="switch"}'
        values: '2x9 1x7 2x12 1x7 2x4'
      - series: 'lxd_link_bond_legs{member="abydos",device="bond-sw01",role="switch"}'
        values: '2x43'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x30 1x12'
    promql_expr_test:
      - expr: &BondLegLost sum without (alertname, alertstate) (ALERTS{alertname="BondLegLost", alertstate="firing"})
        eval_time: 11m # silent
        exp_samples: []
      - expr: *BondLegLost
        eval_time: 13m # fires
        exp_samples: [{ value: 1, labels: '{absent="abydos", component="network", device="bond-sw01", member="abydos", role="switch", scope="member", severity="warning"}' }]
      - expr: *BondLegLost
        eval_time: 25m # recovers
        exp_samples: []
      - expr: *BondLegLost
        eval_time: 34m # in maintenance
        exp_samples: [{ value: 1, labels: '{absent="abydos", component="network", device="bond-sw01", member="abydos", role="switch", scope="member", severity="warning"}' }]

  - name: MeshBondLegLost
    interval: 1m
    input_series:
      - series: 'lxd_link_bond_legs_up{member="langara",device="bond-mesh01",role="mesh"}'
        values: '2x9 1x7 2x12 1x7 2x4'
      - series: 'lxd_link_bond_legs{member="langara",device="bond-mesh01",role="mesh"}'
        values: '2x43'
      - series: 'rackwatch_absence_info{absent="abydos",member="langara",device="bond-mesh01"}'
        values: '1x44'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x30 1x12'
    promql_expr_test:
      - expr: &MeshBondLegLost sum without (alertname, alertstate) (ALERTS{alertname="MeshBondLegLost", alertstate="firing"})
        eval_time: 11m # silent
        exp_samples: []
      - expr: *MeshBondLegLost
        eval_time: 13m # fires
        exp_samples: [{ value: 1, labels: '{absent="abydos", component="network", device="bond-mesh01", maintenance="expected", member="langara", role="mesh", severity="warning"}' }]
      - expr: *MeshBondLegLost
        eval_time: 25m # recovers
        exp_samples: []
      - expr: *MeshBondLegLost
        eval_time: 34m # in maintenance
        exp_samples: [{ value: 1, labels: '{absent="abydos", component="network", device="bond-mesh01", maintenance="expected", member="langara", role="mesh", severity="warning"}' }]

  - name: LinkBusy
    interval: 1m
    input_series:
      - series: 'lxd_link_receive_bytes_total{member="abydos",device="bond-sw01.50",role="wan"}'
        values: '0+600000000x10 12600000000+6600000000x25 178200000000+600000000x6 181800000000x4 182400000000+600000000x5 192000000000+6600000000x25 357600000000+600000000x3'
      - series: 'lxd_link_transmit_bytes_total{member="abydos",device="bond-sw01.50",role="wan"}'
        values: '0+300000000x43 12900000000x4 13200000000+300000000x35'
      - series: 'lxd_link_speed_bytes_per_second{member="abydos",device="bond-sw01.50",role="wan"}'
        values: '125000000x84'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x53 1x30'
    promql_expr_test:
      - expr: &LinkBusy sum without (alertname, alertstate) (ALERTS{alertname="LinkBusy", alertstate="firing"})
        eval_time: 9m # silent
        exp_samples: []
      - expr: *LinkBusy
        eval_time: 31m # fires
        exp_samples: [{ value: 1, labels: '{component="network", device="bond-sw01.50", maintenance="expected", member="abydos", role="wan", severity="warning"}' }]
      - expr: *LinkBusy
        eval_time: 48m # recovers
        exp_samples: []
      - expr: *LinkBusy
        eval_time: 75m # in maintenance
        exp_samples: [{ value: 1, labels: '{component="network", device="bond-sw01.50", maintenance="expected", member="abydos", role="wan", severity="warning"}' }]

  - name: MemberHealedAway
    interval: 1m
    input_series:
      - series: 'rackwatch_member_healed{member="abydos"}'
        values: '0x9 1x20 0x29 1x30'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x59 1x31'
    promql_expr_test:
      - expr: &MemberHealedAway sum without (alertname, alertstate) (ALERTS{alertname="MemberHealedAway", alertstate="firing"})
        eval_time: 9m # silent
        exp_samples: []
      - expr: *MemberHealedAway
        eval_time: 11m # fires
        exp_samples: [{ value: 1, labels: '{absent="abydos", component="lxd", member="abydos", severity="critical"}' }]
      - expr: *MemberHealedAway
        eval_time: 58m # recovers
        exp_samples: []
      - expr: *MemberHealedAway
        eval_time: 85m # in maintenance
        exp_samples: [{ value: 1, labels: '{absent="abydos", component="lxd", member="abydos", severity="critical"}' }]

  - name: StoragePoolFull
    interval: 1m
    input_series:
      - series: 'lxd_storage_pool_used_bytes{pool="local",driver="zfs",member="abydos"}'
        values: '800x9 990x20 800x31 990x30'
      - series: 'lxd_storage_pool_size_bytes{pool="local",driver="zfs",member="abydos"}'
        values: '1000x92'
      - series: 'lxd_storage_pool_inodes_used{pool="local",driver="zfs",member="abydos"}'
        values: '10x92'
      - series: 'lxd_storage_pool_inodes{pool="local",driver="zfs",member="abydos"}'
        values: '1000x92'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x61 1x31'
    promql_expr_test:
      - expr: &StoragePoolFull sum without (alertname, alertstate) (ALERTS{alertname="StoragePoolFull", alertstate="firing"})
        eval_time: 9m # silent
        exp_samples: []
      - expr: *StoragePoolFull
        eval_time: 14m # fires
        exp_samples: [{ value: 1, labels: '{component="lxd", driver="zfs", member="abydos", pool="local", severity="critical"}' }]
      - expr: *StoragePoolFull
        eval_time: 60m # recovers
        exp_samples: []
      - expr: *StoragePoolFull
        eval_time: 87m # in maintenance
        exp_samples: [{ value: 1, labels: '{component="lxd", driver="zfs", member="abydos", pool="local", severity="critical"}' }]

  - name: OperationHangs
    interval: 1m
    input_series:
      - series: 'lxd_operations_oldest_start_timestamp_seconds{member="abydos",description="Deleting instance"}'
        values: '0x9 -30000x20 0x29 -30000x30'
      - series: 'lxd_operations_oldest_start_timestamp_seconds{member="abydos",description="Executing command"}'
        values: '-90000x90'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x59 1x31'
    promql_expr_test:
      - expr: &OperationHangs sum without (alertname, alertstate) (ALERTS{alertname="OperationHangs", alertstate="firing"})
        eval_time: 9m # silent
        exp_samples: []
      - expr: *OperationHangs
        eval_time: 14m # fires
        exp_samples: [{ value: 1, labels: '{component="lxd", description="Deleting instance", member="abydos", severity="warning"}' }]
      - expr: *OperationHangs
        eval_time: 58m # recovers
        exp_samples: []
      - expr: *OperationHangs
        eval_time: 85m # in maintenance
        exp_samples: [{ value: 1, labels: '{component="lxd", description="Deleting instance", member="abydos", severity="warning"}' }]

  - name: ImagesNotUpdated
    interval: 1m
    input_series:
      - series: 'lxd_project_images_auto_updated_timestamp_seconds{project="default"}'
        values: '0x9 -4000000x20 0x29 -4000000x30'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x59 1x31'
    promql_expr_test:
      - expr: &ImagesNotUpdated sum without (alertname, alertstate) (ALERTS{alertname="ImagesNotUpdated", alertstate="firing"})
        eval_time: 9m # silent
        exp_samples: []
      - expr: *ImagesNotUpdated
        eval_time: 14m # fires
        exp_samples: [{ value: 1, labels: '{component="lxd", project="default", severity="info"}' }]
      - expr: *ImagesNotUpdated
        eval_time: 58m # recovers
        exp_samples: []
      - expr: *ImagesNotUpdated
        eval_time: 85m # in maintenance
        exp_samples: [{ value: 1, labels: '{component="lxd", project="default", severity="info"}' }]

  - name: NetworkUnavailable
    interval: 1m
    input_series:
      - series: 'lxd_network_up{project="web",network="cdn"}'
        values: '1x9 0x20 1x29 0x30'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x59 1x31'
    promql_expr_test:
      - expr: &NetworkUnavailable sum without (alertname, alertstate) (ALERTS{alertname="NetworkUnavailable", alertstate="firing"})
        eval_time: 9m # silent
        exp_samples: []
      - expr: *NetworkUnavailable
        eval_time: 25m # fires
        exp_samples: [{ value: 1, labels: '{component="network", maintenance="expected", network="cdn", project="web", severity="warning"}' }]
      - expr: *NetworkUnavailable
        eval_time: 58m # recovers
        exp_samples: []
      - expr: *NetworkUnavailable
        eval_time: 85m # in maintenance
        exp_samples: [{ value: 1, labels: '{component="network", maintenance="expected", network="cdn", project="web", severity="warning"}' }]

  # On one member
  - name: NetworkUnavailable
    interval: 1m
    input_series:
      - series: 'incus_network_up{project="web",network="cdn"}'
        values: '1x20'
      - series: 'incus_network_member_up{project="web",network="cdn",member="abydos"}'
        values: '1x20'
      - series: 'incus_network_member_up{project="web",network="cdn",member="orilla"}'
        values: '0x20'
    promql_expr_test:
      - expr: count by (member) (ALERTS{alertname="NetworkUnavailable", alertstate="firing"})
        eval_time: 15m
        exp_samples: [{ value: 1, labels: '{member="orilla"}' }]

  # With carriers from the switch, which can come from another job, or without any
  - name: BondLegLost
    interval: 1m
    input_series:
      - series: 'incus_link_bond_legs{job="incus",member="abydos",device="bond0",role="lan"}'
        values: '2x20'
      - series: 'incus_link_bond_legs{job="incus",member="orilla",device="bond0",role="lan"}'
        values: '2x20'
      - series: 'rackwatch_link_bond_legs_up{job="rackwatch",member="abydos",device="bond0",role="lan"}'
        values: '1x20'
      - series: 'rackwatch_link_up{job="rackwatch",member="langara",device="eth0",role="wan"}'
        values: '0x20'
    promql_expr_test:
      - expr: count by (alertname, member) (ALERTS{alertname=~"BondLegLost|LinkDown", alertstate="firing"})
        eval_time: 15m
        exp_samples:
          - { value: 1, labels: '{alertname="BondLegLost", member="abydos"}' }
          - { value: 1, labels: '{alertname="LinkDown", member="langara"}' }

  - name: NetworkPeerDown
    interval: 1m
    input_series:
      - series: 'lxd_network_peer_state{project="home",network="home",peer="chat",state="errored"}'
        values: '0x9 1x90 0x29 1x90'
      - series: 'lxd_network_peer_state{project="home",network="home",peer="chat",target="chat/chat",state="created"}'
        values: '1x9 0x90 1x29 0x90'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x130 1x90'
    promql_expr_test:
      - expr: &NetworkPeerDown sum without (alertname, alertstate) (ALERTS{alertname="NetworkPeerDown", alertstate="firing"})
        eval_time: 60m # silent
        exp_samples: []
      - expr: *NetworkPeerDown
        eval_time: 75m # fires
        exp_samples: [{ value: 1, labels: '{component="network", network="home", peer="chat", project="home", severity="warning", state="errored"}' }]
      - expr: *NetworkPeerDown
        eval_time: 115m # recovers
        exp_samples: []
      - expr: *NetworkPeerDown
        eval_time: 210m # in maintenance
        exp_samples: [{ value: 1, labels: '{component="network", network="home", peer="chat", project="home", severity="warning", state="errored"}' }]

  - name: NetworkAddressesFew
    interval: 1m
    input_series:
      - series: 'rackwatch_bridge_addresses{project="default",network="lxdbr0",member="abydos"}'
        values: '250x90'
      - series: 'rackwatch_bridge_addresses_free{project="default",network="lxdbr0",member="abydos"}'
        values: '100x9 5x20 100x29 5x30'
      - series: 'ovn_network_addresses{network="lxd-net4"}'
        values: '5x90'
      - series: 'ovn_network_addresses_free{network="lxd-net4"}'
        values: '0x90'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x59 1x31'
    promql_expr_test:
      - expr: &NetworkAddressesFew sum without (alertname, alertstate) (ALERTS{alertname="NetworkAddressesFew", alertstate="firing"})
        eval_time: 9m # silent
        exp_samples: []
      - expr: *NetworkAddressesFew
        eval_time: 29m # fires
        exp_samples: [{ value: 1, labels: '{component="network", member="abydos", network="lxdbr0", project="default", severity="warning"}' }]
      - expr: *NetworkAddressesFew
        eval_time: 58m # recovers
        exp_samples: []
      - expr: *NetworkAddressesFew
        eval_time: 85m # in maintenance
        exp_samples: [{ value: 1, labels: '{component="network", member="abydos", network="lxdbr0", project="default", severity="warning"}' }]

  - name: InstanceAgentGone
    interval: 1m
    input_series:
      - series: 'lxd_instance_agent_up{project="lab",name="vm1"}'
        values: '1x9 0x50 1x59 0x60'
      - series: 'lxd_instance_agent_up{project="lab",name="vm-without"}'
        values: '0x180'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x120 1x60'
    promql_expr_test:
      - expr: &InstanceAgentGone sum without (alertname, alertstate) (ALERTS{alertname="InstanceAgentGone", alertstate="firing"})
        eval_time: 9m # silent
        exp_samples: []
      - expr: *InstanceAgentGone
        eval_time: 45m # fires
        exp_samples: [{ value: 1, labels: '{component="instances", name="vm1", project="lab", severity="info"}' }]
      - expr: *InstanceAgentGone
        eval_time: 110m # recovers
        exp_samples: []
      - expr: *InstanceAgentGone
        eval_time: 165m # in maintenance
        exp_samples: [{ value: 1, labels: '{component="instances", name="vm1", project="lab", severity="info"}' }]
