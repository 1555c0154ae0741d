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
    alert_rule_test:
      # silent
      - eval_time: 9m
        alertname: MemberInMaintenance
        exp_alerts: []
      # fires
      - eval_time: 11m
        alertname: MemberInMaintenance
        exp_alerts:
          - exp_labels:
              absent: 'abydos'
              component: 'lxd'
              member: 'abydos'
              severity: 'none'
            exp_annotations:
              summary: 'abydos is in maintenance'
              description: An evacuation of abydos has started, and its restore has not ended. Expected alerts are muted, all others are not.
              runbook_url: '/runbooks/MemberInMaintenance.md'
              dashboard_url: '/d/rackwatch-cluster'
              dashboard_panel: '86611'
              verdict: ''
      # recovers
      - eval_time: 28m
        alertname: MemberInMaintenance
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="MemberInMaintenance", alertstate="firing"}'
        eval_time: 31m
        exp_samples:
          - labels: 'ALERTS{alertname="MemberInMaintenance", alertstate="firing", absent="abydos", component="lxd", member="abydos", severity="none"}'
            value: 1

  - name: MemberOffline
    interval: 1m
    input_series:
      - series: 'lxd_cluster_member_status{member="abydos",status="offline"}'
        values: '0x9 1x6 0x12 1x6 0x4'
      - series: 'lxd_cluster_member_status{member="abydos",status="online"}'
        values: '1x9 0x6 1x12 0x6 1x4'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x29 1x11'
    alert_rule_test:
      # silent
      - eval_time: 9m
        alertname: MemberOffline
        exp_alerts: []
      # fires
      - eval_time: 12m
        alertname: MemberOffline
        exp_alerts:
          - exp_labels:
              absent: 'abydos'
              component: 'lxd'
              member: 'abydos'
              severity: 'critical'
            exp_annotations:
              summary: 'Member abydos is offline'
              description: abydos has not responded to the other members for over a minute, and was not evacuated. Its instances are down or disconnected, and the cluster has less redundancy. Check ipmitool chassis status first, then the console of the server. With rackwatch's inhibition rules, this mutes 61 kinds of alert about its effects.
              runbook_url: '/runbooks/MemberOffline.md'
              dashboard_url: '/d/rackwatch-cluster'
              dashboard_panel: '86611'
              verdict: ''
      # recovers
      - eval_time: 29m
        alertname: MemberOffline
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="MemberOffline", alertstate="firing"}'
        eval_time: 32m
        exp_samples:
          - labels: 'ALERTS{alertname="MemberOffline", alertstate="firing", absent="abydos", component="lxd", member="abydos", severity="critical"}'
            value: 1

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
      - series: 'rackwatch_verdict{cluster="c",part="members",state="broken"}'
        values: '1x10'
    alert_rule_test:
      - eval_time: 5m
        alertname: MemberOffline
        exp_alerts:
          - exp_labels:
              absent: 'abydos'
              cluster: 'c'
              component: 'lxd'
              member: 'abydos'
              severity: 'critical'
            exp_annotations:
              summary: 'Member abydos is offline'
              description: abydos has not responded to the other members for over a minute, and was not evacuated. Its instances are down or disconnected, and the cluster has less redundancy. Check ipmitool chassis status first, then the console of the server. With rackwatch's inhibition rules, this mutes 61 kinds of alert about its effects.
              runbook_url: '/runbooks/MemberOffline.md'
              dashboard_url: '/d/rackwatch-cluster'
              dashboard_panel: '86611'
              verdict: 'server abydos (MemberOffline) explains 4 other faults, including those of 2 OSDs, 1 instance. State of the cluster: members broken'
    promql_expr_test: []

  - name: EvacuatedMemberUnreachable
    interval: 1m
    input_series:
      - series: 'rackwatch_member_reachable{member="abydos"}'
        values: '1x9 0x35 1x14 0x35 1x4'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '1x101'
    alert_rule_test:
      # silent
      - eval_time: 39m
        alertname: EvacuatedMemberUnreachable
        exp_alerts: []
      # fires
      - eval_time: 41m
        alertname: EvacuatedMemberUnreachable
        exp_alerts:
          - exp_labels:
              component: 'lxd'
              member: 'abydos'
              severity: 'critical'
            exp_annotations:
              summary: abydos has not returned from maintenance
              description: abydos was evacuated and has not responded for half an hour. The cluster still shows it as evacuated. Check its console through the BMC, and do not continue with the next member.
              runbook_url: '/runbooks/EvacuatedMemberUnreachable.md'
              dashboard_url: '/d/rackwatch-cluster'
              dashboard_panel: '86611'
              verdict: ''
      # recovers
      - eval_time: 55m
        alertname: EvacuatedMemberUnreachable
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="EvacuatedMemberUnreachable", alertstate="firing"}'
        eval_time: 92m
        exp_samples:
          - labels: 'ALERTS{alertname="EvacuatedMemberUnreachable", alertstate="firing", component="lxd", member="abydos", severity="critical"}'
            value: 1

  - name: HealedMemberStillPowered
    interval: 1m
    input_series:
      - series: 'rackwatch_member_healed_while_powered{member="abydos"}'
        values: '0x9 1x5 0x22 1x5 0x4'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x38 1x10'
    alert_rule_test:
      # silent
      - eval_time: 9m
        alertname: HealedMemberStillPowered
        exp_alerts: []
      # fires
      - eval_time: 11m
        alertname: HealedMemberStillPowered
        exp_alerts:
          - exp_labels:
              component: 'lxd'
              member: 'abydos'
              severity: 'critical'
            exp_annotations:
              summary: abydos was replaced by healing, and is still powered on
              description: The cluster has started the instances of abydos on other members, but according to its BMC the server has power. Both may write to the same volumes. Switch it off now with ipmitool chassis power off, then check the data.
              runbook_url: '/runbooks/HealedMemberStillPowered.md'
              dashboard_url: '/d/rackwatch-cluster'
              dashboard_panel: '86611'
              verdict: ''
      # recovers
      - eval_time: 33m
        alertname: HealedMemberStillPowered
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="HealedMemberStillPowered", alertstate="firing"}'
        eval_time: 40m
        exp_samples:
          - labels: 'ALERTS{alertname="HealedMemberStillPowered", alertstate="firing", component="lxd", member="abydos", severity="critical"}'
            value: 1

  - name: MaintenanceOverrun
    interval: 1m
    input_series:
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x9 1x125 0x12 1x125 0x4'
    alert_rule_test:
      # silent
      - eval_time: 2h9m
        alertname: MaintenanceOverrun
        exp_alerts: []
      # fires
      - eval_time: 2h11m
        alertname: MaintenanceOverrun
        exp_alerts:
          - exp_labels:
              component: 'lxd'
              member: 'abydos'
              severity: 'warning'
            exp_annotations:
              summary: abydos has been in maintenance for over two hours
              description: The evacuation of abydos started more than two hours ago, and its restore has not ended. Until then, the next failure may cause an outage, and alerts are muted. If the work is finished, run lxc (or incus) cluster restore abydos.
              runbook_url: '/runbooks/MaintenanceOverrun.md'
              dashboard_url: '/d/rackwatch-cluster'
              dashboard_panel: '86611'
              verdict: ''
      # recovers
      - eval_time: 143m
        alertname: MaintenanceOverrun
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="MaintenanceOverrun", alertstate="firing"}'
        eval_time: 270m
        exp_samples:
          - labels: 'ALERTS{alertname="MaintenanceOverrun", alertstate="firing", component="lxd", member="abydos", severity="warning"}'
            value: 1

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
    alert_rule_test:
      # silent
      - eval_time: 9m
        alertname: SeveralMembersInMaintenance
        exp_alerts: []
      # fires
      - eval_time: 13m
        alertname: SeveralMembersInMaintenance
        exp_alerts:
          - exp_labels:
              component: 'lxd'
              severity: 'critical'
            exp_annotations:
              summary: 2 members are in maintenance at the same time, and redundancy is exhausted
              description: With 2 evacuated members, a quorum, a pool or a gateway is lost, or would be after the next failure. Stop, and restore one of the members before you reboot the next one. The dashboard about redundancy shows the affected components.
              runbook_url: '/runbooks/SeveralMembersInMaintenance.md'
              dashboard_url: '/d/rackwatch-cluster'
              dashboard_panel: '86611'
              verdict: ''
      # recovers
      - eval_time: 58m
        alertname: SeveralMembersInMaintenance
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="SeveralMembersInMaintenance", alertstate="firing"}'
        eval_time: 85m
        exp_samples:
          - labels: 'ALERTS{alertname="SeveralMembersInMaintenance", alertstate="firing", component="lxd", severity="critical"}'
            value: 1

  - name: MemberBlocked
    interval: 1m
    input_series:
      - series: 'lxd_cluster_member_status{member="abydos",status="blocked"}'
        values: '0x9 1x35 0x12 1x35 0x4'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x58 1x40'
    alert_rule_test:
      # silent
      - eval_time: 39m
        alertname: MemberBlocked
        exp_alerts: []
      # fires
      - eval_time: 41m
        alertname: MemberBlocked
        exp_alerts:
          - exp_labels:
              component: 'lxd'
              member: 'abydos'
              severity: 'warning'
            exp_annotations:
              summary: 'abydos is blocked'
              description: abydos has had a different version than other members for half an hour. Upgraded members wait for the older ones, and their API does not work until then. Incus and LXD 5.0 only mark the older members as blocked. Later LXD marks both sides, and lxc cluster list says which one is older. Upgrade the older members.
              runbook_url: '/runbooks/MemberBlocked.md'
              dashboard_url: '/d/rackwatch-cluster'
              dashboard_panel: '86611'
              verdict: ''
      # recovers
      - eval_time: 53m
        alertname: MemberBlocked
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="MemberBlocked", alertstate="firing"}'
        eval_time: 90m
        exp_samples:
          - labels: 'ALERTS{alertname="MemberBlocked", alertstate="firing", component="lxd", member="abydos", severity="warning"}'
            value: 1

  - name: MemberMemoryFull
    interval: 1m
    input_series:
      - series: 'lxd_cluster_member_memory_used_bytes{member="abydos"}'
        values: '73000000000x9 262000000000x15 73000000000x12 262000000000x15 73000000000x4'
      - series: 'lxd_cluster_member_memory_total_bytes{member="abydos"}'
        values: '274877906944x59'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x38 1x20'
    alert_rule_test:
      # silent
      - eval_time: 19m
        alertname: MemberMemoryFull
        exp_alerts: []
      # fires
      - eval_time: 21m
        alertname: MemberMemoryFull
        exp_alerts:
          - exp_labels:
              component: 'lxd'
              member: 'abydos'
              severity: 'warning'
            exp_annotations:
              summary: 'abydos has 95.32% of its memory in use'
              description: At 95.32%, the kernel of abydos will soon kill processes, including OSDs. Move an instance to another member with lxc (or incus) move NAME --target MEMBER.
              runbook_url: '/runbooks/MemberMemoryFull.md'
              dashboard_url: '/d/rackwatch-cluster'
              dashboard_panel: '22308'
              verdict: ''
      # recovers
      - eval_time: 33m
        alertname: MemberMemoryFull
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="MemberMemoryFull", alertstate="firing"}'
        eval_time: 50m
        exp_samples:
          - labels: 'ALERTS{alertname="MemberMemoryFull", alertstate="firing", component="lxd", member="abydos", severity="warning"}'
            value: 1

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
    alert_rule_test:
      # silent
      - eval_time: 24m
        alertname: ServerWarningActive
        exp_alerts: []
      # fires
      - eval_time: 26m
        alertname: ServerWarningActive
        exp_alerts:
          - exp_labels:
              component: 'lxd'
              maintenance: 'expected'
              member: 'abydos'
              severity: 'warning'
              warning: 'Instance autostart failure'
            exp_annotations:
              summary: 'The server warns on abydos: Instance autostart failure'
              description: The server has had the warning "Instance autostart failure" about 1 entities for 15 minutes. lxc (or incus) warning list shows them. Acknowledge them there when you know the cause.
              runbook_url: '/runbooks/ServerWarningActive.md'
              dashboard_url: '/d/rackwatch-maintenance'
              dashboard_panel: '40740'
              verdict: ''
      # recovers
      - eval_time: 43m
        alertname: ServerWarningActive
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="ServerWarningActive", alertstate="firing"}'
        eval_time: 1h5m
        exp_samples:
          - labels: 'ALERTS{alertname="ServerWarningActive", alertstate="firing", component="lxd", maintenance="expected", member="abydos", severity="warning", warning="Instance autostart failure"}'
            value: 1

  - name: CertificateExpiring
    interval: 1m
    input_series:
      - series: 'lxd_certificate_expiry_timestamp_seconds{kind="client",name="deploy",fingerprint="0a1b2c3d4e5f"}'
        values: '2592000x200 51840000x60'
      - series: 'lxd_certificate_expiry_timestamp_seconds{kind="cluster",name="acme",fingerprint="5e4d3c2b1a0f"}'
        values: '2592000x260'
      # its renewal fails
      - series: 'lxd_certificate_expiry_timestamp_seconds{kind="cluster",name="acme",fingerprint="9f8e7d6c5b4a"}'
        values: '1209600x200 51840000x60'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x150 1x120'
    alert_rule_test:
      # silent
      - eval_time: 59m
        alertname: CertificateExpiring
        exp_alerts: []
      # fires
      - eval_time: 100m
        alertname: CertificateExpiring
        exp_alerts:
          - exp_labels:
              component: 'lxd'
              fingerprint: '0a1b2c3d4e5f'
              kind: 'client'
              name: 'deploy'
              severity: 'warning'
            exp_annotations:
              summary: Certificate client deploy (0a1b2c3d4e5f) expires in 29d 22h 20m 0s
              description: When a certificate of the kind cluster expires, neither members nor clients can connect to any member. Other kinds affect only the user of the certificate. Renew it before it expires; the runbook has the commands.
              runbook_url: '/runbooks/CertificateExpiring.md'
              dashboard_url: '/d/rackwatch-maintenance'
              dashboard_panel: '50871'
              verdict: ''
          - exp_labels:
              component: 'lxd'
              fingerprint: '9f8e7d6c5b4a'
              kind: 'cluster'
              name: 'acme'
              severity: 'warning'
            exp_annotations:
              summary: Certificate cluster acme (9f8e7d6c5b4a) expires in 13d 22h 20m 0s
              description: When a certificate of the kind cluster expires, neither members nor clients can connect to any member. Other kinds affect only the user of the certificate. Renew it before it expires; the runbook has the commands.
              runbook_url: '/runbooks/CertificateExpiring.md'
              dashboard_url: '/d/rackwatch-maintenance'
              dashboard_panel: '50871'
              verdict: ''
      # recovers
      - eval_time: 230m
        alertname: CertificateExpiring
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="CertificateExpiring", alertstate="firing"}'
        eval_time: 190m
        exp_samples:
          - labels: 'ALERTS{alertname="CertificateExpiring", alertstate="firing", component="lxd", fingerprint="0a1b2c3d4e5f", kind="client", name="deploy", severity="warning"}'
            value: 1
          - labels: 'ALERTS{alertname="CertificateExpiring", alertstate="firing", component="lxd", fingerprint="9f8e7d6c5b4a", kind="cluster", name="acme", severity="warning"}'
            value: 1

  - name: CertificateExpiresSoon
    interval: 1m
    input_series:
      - series: 'lxd_certificate_expiry_timestamp_seconds{kind="cluster",fingerprint="0a1b2c3d4e5f"}'
        values: '604800x200 12096000x60'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x150 1x120'
    alert_rule_test:
      # silent
      - eval_time: 9m
        alertname: CertificateExpiresSoon
        exp_alerts: []
      # fires
      - eval_time: 50m
        alertname: CertificateExpiresSoon
        exp_alerts:
          - exp_labels:
              component: 'lxd'
              fingerprint: '0a1b2c3d4e5f'
              kind: 'cluster'
              severity: 'critical'
            exp_annotations:
              summary: Certificate cluster (0a1b2c3d4e5f) expires in 6d 23h 10m 0s
              description: The certificate expires within a week, or has expired. When a certificate of the kind cluster or server expires, the cluster stops working at once. With the kind own, rackwatch loses its access. Renew it today; the runbook has the commands.
              runbook_url: '/runbooks/CertificateExpiresSoon.md'
              dashboard_url: '/d/rackwatch-maintenance'
              dashboard_panel: '50871'
              verdict: ''
      # recovers
      - eval_time: 230m
        alertname: CertificateExpiresSoon
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="CertificateExpiresSoon", alertstate="firing"}'
        eval_time: 190m
        exp_samples:
          - labels: 'ALERTS{alertname="CertificateExpiresSoon", alertstate="firing", component="lxd", fingerprint="0a1b2c3d4e5f", kind="cluster", severity="critical"}'
            value: 1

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
    alert_rule_test:
      # silent
      - eval_time: 14m
        alertname: MemberClockOff
        exp_alerts: []
      # fires
      - eval_time: 17m
        alertname: MemberClockOff
        exp_alerts:
          - exp_labels:
              absent: 'abydos'
              component: 'lxd'
              member: 'abydos'
              scope: 'member'
              severity: 'warning'
            exp_annotations:
              summary: The clock of abydos is wrong by 7.5s
              description: The clock of abydos differs from the median of all members by 7.5s. At an offset of 5 s, the others treat it as offline, and its Ceph monitor leaves the quorum much earlier. chronyc tracking on the member shows whether it has a time server.
              runbook_url: '/runbooks/MemberClockOff.md'
              dashboard_url: '/d/rackwatch-maintenance'
              dashboard_panel: '89763'
              verdict: ''
      # recovers
      - eval_time: 45m
        alertname: MemberClockOff
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="MemberClockOff", alertstate="firing"}'
        eval_time: 65m
        exp_samples:
          - labels: 'ALERTS{absent="abydos", alertname="MemberClockOff", alertstate="firing", component="lxd", member="abydos", scope="member", severity="warning"}'
            value: 1

  - name: InstanceEndedByItself
    interval: 1m
    input_series:
      - series: 'rackwatch_instance_ended_by_itself{project="games",name="minecraft",member="abydos"}'
        values: '_x10 1x10 stale _x14 1x20'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x40 1x15'
    alert_rule_test:
      # silent
      - eval_time: 14m
        alertname: InstanceEndedByItself
        exp_alerts: []
      # fires
      - eval_time: 16m
        alertname: InstanceEndedByItself
        exp_alerts:
          - exp_labels:
              absent: 'abydos'
              component: 'instances'
              member: 'abydos'
              name: 'minecraft'
              project: 'games'
              scope: 'member'
              severity: 'warning'
            exp_annotations:
              summary: minecraft (games) has stopped by itself
              description: "minecraft of project games on abydos has stopped without a request: it was shut down from inside, or its first process ended. The server does not start it again. Run lxc (or incus) start minecraft --project games."
              runbook_url: '/runbooks/InstanceEndedByItself.md'
              dashboard_url: '/d/rackwatch-instance'
              dashboard_panel: '54048'
              verdict: ''
      # recovers
      - eval_time: 30m
        alertname: InstanceEndedByItself
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="InstanceEndedByItself", alertstate="firing"}'
        eval_time: 50m
        exp_samples:
          - labels: 'ALERTS{absent="abydos", alertname="InstanceEndedByItself", alertstate="firing", component="instances", member="abydos", name="minecraft", project="games", scope="member", severity="warning"}'
            value: 1

  - name: SnapshotOverdue
    interval: 1m
    input_series:
      - series: 'lxd_instance_snapshot_deadline_timestamp_seconds{project="db",name="pg1"}'
        values: '600x120 86400x60 600x120'
      - series: 'lxd_volume_snapshot_deadline_timestamp_seconds{project="db",pool="hdd",volume="data"}'
        values: '86400x300'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x200 1x100'
    alert_rule_test:
      # silent
      - eval_time: 69m
        alertname: SnapshotOverdue
        exp_alerts: []
      # fires
      - eval_time: 75m
        alertname: SnapshotOverdue
        exp_alerts:
          - exp_labels:
              component: 'instances'
              name: 'pg1'
              project: 'db'
              severity: 'warning'
            exp_annotations:
              summary: 'Snapshots of pg1 (db) are overdue'
              description: According to the schedule, instance pg1 of project db has missed two snapshots. Changes since the last snapshot are not protected. The log of the server shows the reason.
              runbook_url: '/runbooks/SnapshotOverdue.md'
              dashboard_url: '/d/rackwatch-instances'
              dashboard_panel: '95012'
              verdict: ''
      # recovers
      - eval_time: 170m
        alertname: SnapshotOverdue
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="SnapshotOverdue", alertstate="firing"}'
        eval_time: 250m
        exp_samples:
          - labels: 'ALERTS{alertname="SnapshotOverdue", alertstate="firing", component="instances", name="pg1", project="db", severity="warning"}'
            value: 1

  - name: InstanceDown
    interval: 1m
    input_series:
      - series: 'rackwatch_instance_down{project="infra",name="dns1",member="abydos"}'
        values: '0x9 1x10 0x12 1x10 0x4'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x33 1x15'
    alert_rule_test:
      # silent
      - eval_time: 14m
        alertname: InstanceDown
        exp_alerts: []
      # fires
      - eval_time: 16m
        alertname: InstanceDown
        exp_alerts:
          - exp_labels:
              absent: 'abydos'
              component: 'instances'
              member: 'abydos'
              name: 'dns1'
              project: 'infra'
              scope: 'member'
              severity: 'warning'
            exp_annotations:
              summary: 'dns1 (infra) is down'
              description: dns1 of project infra on abydos should run, but has been down for five minutes. Run lxc (or incus) info --show-log dns1 --project infra.
              runbook_url: '/runbooks/InstanceDown.md'
              dashboard_url: '/d/rackwatch-instance'
              dashboard_panel: '57250'
              verdict: ''
      # recovers
      - eval_time: 28m
        alertname: InstanceDown
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="InstanceDown", alertstate="firing"}'
        eval_time: 40m
        exp_samples:
          - labels: 'ALERTS{alertname="InstanceDown", alertstate="firing", absent="abydos", component="instances", member="abydos", name="dns1", project="infra", scope="member", severity="warning"}'
            value: 1

  - name: InstanceDisplaced
    interval: 1m
    input_series:
      - series: 'rackwatch_instance_displaced{project="infra",name="dns1",member="langara",origin="abydos"}'
        values: 'stale _x9 1x125 stale _x17 1x125 stale _x4'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x153 1x130'
    alert_rule_test:
      # silent
      - eval_time: 2h9m
        alertname: InstanceDisplaced
        exp_alerts: []
      # fires
      - eval_time: 2h11m
        alertname: InstanceDisplaced
        exp_alerts:
          - exp_labels:
              absent: 'abydos'
              component: 'instances'
              maintenance: 'expected'
              member: 'langara'
              name: 'dns1'
              origin: 'abydos'
              project: 'infra'
              severity: 'info'
            exp_annotations:
              summary: dns1 (infra) has not returned to its member
              description: dns1 is still on langara, although abydos, from which it was evacuated, returned two hours ago. To move it back, run lxc (or incus) move dns1 --target abydos --project infra.
              runbook_url: '/runbooks/InstanceDisplaced.md'
              dashboard_url: '/d/rackwatch-instances'
              dashboard_panel: '16763'
              verdict: ''
      # recovers
      - eval_time: 2h28m
        alertname: InstanceDisplaced
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="InstanceDisplaced", alertstate="firing"}'
        eval_time: 4h35m
        exp_samples:
          - labels: 'ALERTS{alertname="InstanceDisplaced", alertstate="firing", absent="abydos", component="instances", maintenance="expected", member="langara", name="dns1", origin="abydos", project="infra", severity="info"}'
            value: 1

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
      - series: 'lxd_instance_disk_usage_bytes{project="infra",name="files",device="root"}'
        values: '50x9 95x40 50x80'
      - series: 'lxd_instance_disk_size_bytes{project="infra",name="files",device="root"}'
        values: '100x130'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x80 1x50'
    alert_rule_test:
      # silent
      - eval_time: 39m
        alertname: InstanceDiskNearlyFull
        exp_alerts: []
      # fires
      - eval_time: 42m
        alertname: InstanceDiskNearlyFull
        exp_alerts:
          - exp_labels:
              component: 'instances'
              device: '/dev/rbd1'
              fstype: 'ext4'
              mountpoint: '/'
              name: 'dns1'
              project: 'infra'
              severity: 'warning'
            exp_annotations:
              summary: dns1 (infra) uses 92% of a disk
              description: / of dns1 in project infra is 92% full. When it is full, programs in the instance fail at their next write. Run df there, then lxc (or incus) config device show dns1 --project infra.
              runbook_url: '/runbooks/InstanceDiskNearlyFull.md'
              dashboard_url: '/d/rackwatch-instance'
              dashboard_panel: '66429'
              verdict: ''
          - exp_labels:
              component: 'instances'
              device: 'root'
              name: 'files'
              project: 'infra'
              severity: 'warning'
            exp_annotations:
              summary: files (infra) uses 95% of a disk
              description: Disk root of files in project infra is 95% full. When it is full, programs in the instance fail at their next write. Run df there, then lxc (or incus) config device show files --project infra.
              runbook_url: '/runbooks/InstanceDiskNearlyFull.md'
              dashboard_url: '/d/rackwatch-instance'
              dashboard_panel: '66429'
              verdict: ''
      # recovers
      - eval_time: 65m
        alertname: InstanceDiskNearlyFull
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="InstanceDiskNearlyFull", alertstate="firing"}'
        eval_time: 110m
        exp_samples:
          - labels: 'ALERTS{alertname="InstanceDiskNearlyFull", alertstate="firing", component="instances", device="/dev/rbd1", fstype="ext4", mountpoint="/", name="dns1", project="infra", severity="warning"}'
            value: 1

  - name: InstanceOutOfMemory
    interval: 1m
    input_series:
      - series: 'lxd_memory_OOM_kills_total{project="infra",name="dns1",type="container",member="abydos"}'
        values: '0+0x9 0+1x5 6+0x53 6+1x5 12+0x4'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x69 1x10'
    alert_rule_test:
      # silent
      - eval_time: 9m
        alertname: InstanceOutOfMemory
        exp_alerts: []
      # fires
      - eval_time: 11m
        alertname: InstanceOutOfMemory
        exp_alerts:
          - exp_labels:
              component: 'instances'
              name: 'dns1'
              project: 'infra'
              severity: 'warning'
              type: 'container'
            exp_annotations:
              summary: 'dns1 (infra) ran out of memory'
              description: The kernel has killed processes in dns1 of project infra within the last 15 minutes, because the instance reached its memory limit. Check which services are missing there, then lxc (or incus) config get dns1 limits.memory --project infra.
              runbook_url: '/runbooks/InstanceOutOfMemory.md'
              dashboard_url: '/d/rackwatch-instance'
              dashboard_panel: '54048'
              verdict: ''
      # recovers
      - eval_time: 64m
        alertname: InstanceOutOfMemory
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="InstanceOutOfMemory", alertstate="firing"}'
        eval_time: 71m
        exp_samples:
          - labels: 'ALERTS{alertname="InstanceOutOfMemory", alertstate="firing", component="instances", name="dns1", project="infra", severity="warning", type="container"}'
            value: 1

  - name: ProjectQuotaNear
    interval: 1m
    input_series:
      - series: 'lxd_project_usage{project="ci",resource="cpu"}'
        values: '24x9 47x35 24x12 47x35 24x4'
      - series: 'lxd_project_limit{project="ci",resource="cpu"}'
        values: '48x99'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x58 1x40'
    alert_rule_test:
      # silent
      - eval_time: 39m
        alertname: ProjectQuotaNear
        exp_alerts: []
      # fires
      - eval_time: 41m
        alertname: ProjectQuotaNear
        exp_alerts:
          - exp_labels:
              component: 'instances'
              project: 'ci'
              resource: 'cpu'
              severity: 'info'
            exp_annotations:
              summary: 'Project ci uses 97.92% of its cpu'
              description: Project ci uses 97.92% of its limit for cpu. The server rejects anything above the limit. lxc (or incus) project info ci shows all limits.
              runbook_url: '/runbooks/ProjectQuotaNear.md'
              dashboard_url: '/d/rackwatch-instances'
              dashboard_panel: '66827'
              verdict: ''
      # recovers
      - eval_time: 53m
        alertname: ProjectQuotaNear
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="ProjectQuotaNear", alertstate="firing"}'
        eval_time: 90m
        exp_samples:
          - labels: 'ALERTS{alertname="ProjectQuotaNear", alertstate="firing", component="instances", project="ci", resource="cpu", severity="info"}'
            value: 1

  - name: StoragePoolUnavailable
    interval: 1m
    input_series:
      - series: 'incus_storage_pool_up{pool="hdd",driver="ceph"}'
        values: '1x9 0x9 1x20 0x9 1x20'
      - series: 'incus_storage_pool_up{pool="local",driver="zfs",member="abydos"}'
        values: '1x70'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x35 1x40'
    alert_rule_test:
      # silent
      - eval_time: 14m
        alertname: StoragePoolUnavailable
        exp_alerts: []
      # fires
      - eval_time: 16m
        alertname: StoragePoolUnavailable
        exp_alerts:
          - exp_labels:
              component: 'lxd'
              driver: 'ceph'
              pool: 'hdd'
              severity: 'critical'
            exp_annotations:
              summary: 'Storage pool hdd cannot be used'
              description: The server has not been able to read pool hdd (ceph) for five minutes. Instances on it hang at their next read, or do not start. lxc (or incus) storage info hdd shows the reason.
              runbook_url: '/runbooks/StoragePoolUnavailable.md'
              dashboard_url: '/d/rackwatch-storage'
              dashboard_panel: '11430'
              verdict: ''
      # recovers
      - eval_time: 27m
        alertname: StoragePoolUnavailable
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="StoragePoolUnavailable", alertstate="firing"}'
        eval_time: 46m
        exp_samples:
          - labels: 'ALERTS{alertname="StoragePoolUnavailable", alertstate="firing", component="lxd", driver="ceph", pool="hdd", severity="critical"}'
            value: 1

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
    alert_rule_test:
      # silent
      - eval_time: 39m
        alertname: StoragePoolNearlyFull
        exp_alerts: []
      # fires
      - eval_time: 41m
        alertname: StoragePoolNearlyFull
        exp_alerts:
          - exp_labels:
              component: 'lxd'
              driver: 'zfs'
              member: 'abydos'
              pool: 'local'
              severity: 'warning'
            exp_annotations:
              summary: 'Storage pool local on abydos is 90% full'
              description: Pool local (zfs) on abydos uses 90% of its space or inodes. When it is full, its instances hang at their next write. Run lxc (or incus) storage info local --target abydos.
              runbook_url: '/runbooks/StoragePoolNearlyFull.md'
              dashboard_url: '/d/rackwatch-storage'
              dashboard_panel: '99688'
              verdict: ''
      # recovers
      - eval_time: 53m
        alertname: StoragePoolNearlyFull
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="StoragePoolNearlyFull", alertstate="firing"}'
        eval_time: 90m
        exp_samples:
          - labels: 'ALERTS{alertname="StoragePoolNearlyFull", alertstate="firing", component="lxd", driver="zfs", member="abydos", pool="local", severity="warning"}'
            value: 1

  - name: LinkDown
    interval: 1m
    input_series:
      - series: 'lxd_link_up{member="abydos",device="bond-sw01.50",role="wan"}'
        values: '1x9 0x7 1x14 0x7 1x4'
      - series: 'lxd_link_up{member="abydos",device="bond-mesh01",role="mesh"}'
        values: '0x45'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x32 1x12'
    alert_rule_test:
      # silent
      - eval_time: 11m
        alertname: LinkDown
        exp_alerts: []
      # fires
      - eval_time: 13m
        alertname: LinkDown
        exp_alerts:
          - exp_labels:
              absent: 'abydos'
              component: 'network'
              device: 'bond-sw01.50'
              member: 'abydos'
              role: 'wan'
              scope: 'member'
              severity: 'warning'
            exp_annotations:
              summary: 'bond-sw01.50 (wan) on abydos is down'
              description: The wan link bond-sw01.50 of abydos has had no carrier for two minutes. Run ip -br link on the member, then check the port of the switch and the cable.
              runbook_url: '/runbooks/LinkDown.md'
              dashboard_url: '/d/rackwatch-network'
              dashboard_panel: '40867'
              verdict: ''
      # recovers
      - eval_time: 27m
        alertname: LinkDown
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="LinkDown", alertstate="firing"}'
        eval_time: 36m
        exp_samples:
          - labels: 'ALERTS{alertname="LinkDown", alertstate="firing", absent="abydos", component="network", device="bond-sw01.50", member="abydos", role="wan", scope="member", severity="warning"}'
            value: 1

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
    alert_rule_test:
      # silent
      - eval_time: 11m
        alertname: MeshLinkDown
        exp_alerts: []
      # fires
      - eval_time: 13m
        alertname: MeshLinkDown
        exp_alerts:
          - exp_labels:
              absent: 'abydos'
              component: 'network'
              device: 'bond-mesh01'
              maintenance: 'expected'
              member: 'langara'
              role: 'mesh'
              severity: 'warning'
            exp_annotations:
              summary: 'Mesh link bond-mesh01 on langara is down'
              description: The mesh bond bond-mesh01 of langara has had no carrier for two minutes. Traffic of Ceph and OVN uses a longer path, or is interrupted. Run ip -br link on both members, then check the cables.
              runbook_url: '/runbooks/MeshLinkDown.md'
              dashboard_url: '/d/rackwatch-network'
              dashboard_panel: '40867'
              verdict: ''
      # recovers
      - eval_time: 27m
        alertname: MeshLinkDown
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="MeshLinkDown", alertstate="firing"}'
        eval_time: 36m
        exp_samples:
          - labels: 'ALERTS{absent="abydos", alertname="MeshLinkDown", alertstate="firing", component="network", device="bond-mesh01", maintenance="expected", member="langara", role="mesh", severity="warning"}'
            value: 1

  - name: BondLegLost
    interval: 1m
    input_series:
      - series: 'lxd_link_bond_legs_up{member="abydos",device="bond-sw01",role="switch"}'
        values: '2x9 1x7 2x12 1x7 2x4'
      - series: 'lxd_link_bond_legs{member="abydos",device="bond-sw01",role="switch"}'
        values: '2x43'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x30 1x12'
    alert_rule_test:
      # silent
      - eval_time: 11m
        alertname: BondLegLost
        exp_alerts: []
      # fires
      - eval_time: 13m
        alertname: BondLegLost
        exp_alerts:
          - exp_labels:
              absent: 'abydos'
              component: 'network'
              device: 'bond-sw01'
              member: 'abydos'
              role: 'switch'
              scope: 'member'
              severity: 'warning'
            exp_annotations:
              summary: 'bond-sw01 on abydos has lost 1 of its legs'
              description: The bond bond-sw01 (switch) of abydos lacks 1 of its legs, and may have no redundancy left. cat /proc/net/bonding/bond-sw01 shows the port. Then check its cable.
              runbook_url: '/runbooks/BondLegLost.md'
              dashboard_url: '/d/rackwatch-network'
              dashboard_panel: '40867'
              verdict: ''
      # recovers
      - eval_time: 25m
        alertname: BondLegLost
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="BondLegLost", alertstate="firing"}'
        eval_time: 34m
        exp_samples:
          - labels: 'ALERTS{alertname="BondLegLost", alertstate="firing", absent="abydos", component="network", device="bond-sw01", member="abydos", role="switch", scope="member", severity="warning"}'
            value: 1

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
    alert_rule_test:
      # silent
      - eval_time: 11m
        alertname: MeshBondLegLost
        exp_alerts: []
      # fires
      - eval_time: 13m
        alertname: MeshBondLegLost
        exp_alerts:
          - exp_labels:
              absent: 'abydos'
              component: 'network'
              device: 'bond-mesh01'
              maintenance: 'expected'
              member: 'langara'
              role: 'mesh'
              severity: 'warning'
            exp_annotations:
              summary: 'Mesh bond bond-mesh01 on langara has lost 1 of its legs'
              description: The mesh bond bond-mesh01 of langara lacks 1 of its legs, which reduces Ceph's bandwidth. cat /proc/net/bonding/bond-mesh01 shows the port. Then check its cable.
              runbook_url: '/runbooks/MeshBondLegLost.md'
              dashboard_url: '/d/rackwatch-network'
              dashboard_panel: '40867'
              verdict: ''
      # recovers
      - eval_time: 25m
        alertname: MeshBondLegLost
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="MeshBondLegLost", alertstate="firing"}'
        eval_time: 34m
        exp_samples:
          - labels: 'ALERTS{absent="abydos", alertname="MeshBondLegLost", alertstate="firing", component="network", device="bond-mesh01", maintenance="expected", member="langara", role="mesh", severity="warning"}'
            value: 1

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
    alert_rule_test:
      # silent
      - eval_time: 9m
        alertname: LinkBusy
        exp_alerts: []
      # fires
      - eval_time: 31m
        alertname: LinkBusy
        exp_alerts:
          - exp_labels:
              component: 'network'
              device: 'bond-sw01.50'
              maintenance: 'expected'
              member: 'abydos'
              role: 'wan'
              severity: 'warning'
            exp_annotations:
              summary: bond-sw01.50 (wan) on abydos uses 88% of its speed
              description: The wan link bond-sw01.50 of abydos has used 88% of its speed for 15 minutes. The dashboard shows which project sends the traffic.
              runbook_url: '/runbooks/LinkBusy.md'
              dashboard_url: '/d/rackwatch-network'
              dashboard_panel: '12045'
              verdict: ''
      # recovers
      - eval_time: 48m
        alertname: LinkBusy
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="LinkBusy", alertstate="firing"}'
        eval_time: 75m
        exp_samples:
          - labels: 'ALERTS{alertname="LinkBusy", alertstate="firing", component="network", device="bond-sw01.50", maintenance="expected", member="abydos", role="wan", severity="warning"}'
            value: 1

  - name: MemberHealedAway
    interval: 1m
    input_series:
      - series: 'rackwatch_member_healed{member="abydos"}'
        values: '0x9 1x20 0x29 1x30'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x59 1x31'
    alert_rule_test:
      # silent
      - eval_time: 9m
        alertname: MemberHealedAway
        exp_alerts: []
      # fires
      - eval_time: 11m
        alertname: MemberHealedAway
        exp_alerts:
          - exp_labels:
              absent: 'abydos'
              component: 'lxd'
              member: 'abydos'
              severity: 'critical'
            exp_annotations:
              summary: abydos has failed, and its instances were started on other members
              description: The cluster has started the instances of abydos on other members. Until this member is repaired and restored, the cluster has less redundancy. Check through its BMC that it is off. After the repair, run lxc (or incus) cluster restore abydos. With rackwatch's inhibition rules, this mutes 61 kinds of alert about its effects.
              runbook_url: '/runbooks/MemberHealedAway.md'
              dashboard_url: '/d/rackwatch-cluster'
              dashboard_panel: '86611'
              verdict: ''
      # recovers
      - eval_time: 58m
        alertname: MemberHealedAway
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="MemberHealedAway", alertstate="firing"}'
        eval_time: 85m
        exp_samples:
          - labels: 'ALERTS{alertname="MemberHealedAway", alertstate="firing", absent="abydos", component="lxd", member="abydos", severity="critical"}'
            value: 1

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
    alert_rule_test:
      # silent
      - eval_time: 9m
        alertname: StoragePoolFull
        exp_alerts: []
      # fires
      - eval_time: 14m
        alertname: StoragePoolFull
        exp_alerts:
          - exp_labels:
              component: 'lxd'
              driver: 'zfs'
              member: 'abydos'
              pool: 'local'
              severity: 'critical'
            exp_annotations:
              summary: 'Storage pool local on abydos is full (99%)'
              description: Pool local (zfs) on abydos uses 99% of its space or inodes. Its instances hang, or will at their next write. Delete snapshots or move an instance now, and check lxc (or incus) storage info local --target abydos.
              runbook_url: '/runbooks/StoragePoolFull.md'
              dashboard_url: '/d/rackwatch-storage'
              dashboard_panel: '99688'
              verdict: ''
      # recovers
      - eval_time: 60m
        alertname: StoragePoolFull
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="StoragePoolFull", alertstate="firing"}'
        eval_time: 87m
        exp_samples:
          - labels: 'ALERTS{alertname="StoragePoolFull", alertstate="firing", component="lxd", driver="zfs", member="abydos", pool="local", severity="critical"}'
            value: 1

  - name: OperationHangs
    interval: 1m
    input_series:
      - series: 'lxd_operations_oldest_start_timestamp_seconds{member="abydos",description="Deleting instance"}'
        values: '0x9 -30000x20 0x29 -30000x30'
      - series: 'lxd_operations_oldest_start_timestamp_seconds{member="abydos",description="Executing command"}'
        values: '-90000x90'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x59 1x31'
    alert_rule_test:
      # silent
      - eval_time: 9m
        alertname: OperationHangs
        exp_alerts: []
      # fires
      - eval_time: 14m
        alertname: OperationHangs
        exp_alerts:
          - exp_labels:
              component: 'lxd'
              description: 'Deleting instance'
              member: 'abydos'
              severity: 'warning'
            exp_annotations:
              summary: 'An operation on abydos has not ended: Deleting instance'
              description: The operation "Deleting instance" on abydos has been running for 8h 34m 0s. It blocks other operations on the same instance or volume, such as a stop, a move or an evacuation. lxc (or incus) operation list shows it.
              runbook_url: '/runbooks/OperationHangs.md'
              dashboard_url: '/d/rackwatch-cluster'
              dashboard_panel: '13108'
              verdict: ''
      # recovers
      - eval_time: 58m
        alertname: OperationHangs
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="OperationHangs", alertstate="firing"}'
        eval_time: 85m
        exp_samples:
          - labels: 'ALERTS{alertname="OperationHangs", alertstate="firing", component="lxd", description="Deleting instance", member="abydos", severity="warning"}'
            value: 1

  - name: ImagesNotUpdated
    interval: 1m
    input_series:
      - series: 'lxd_project_images_auto_updated_timestamp_seconds{project="default"}'
        values: '0x9 -4000000x20 0x29 -4000000x30'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x59 1x31'
    alert_rule_test:
      # silent
      - eval_time: 9m
        alertname: ImagesNotUpdated
        exp_alerts: []
      # fires
      - eval_time: 14m
        alertname: ImagesNotUpdated
        exp_alerts:
          - exp_labels:
              component: 'lxd'
              project: 'default'
              severity: 'info'
            exp_annotations:
              summary: Images of project default have not been updated for 46d 7h 20m 40s
              description: "The server searches for new images every few hours, but has stored none for 46d 7h 20m 40s. New instances start with old packages and their vulnerabilities. Check in the log whether the server reaches the image server: journalctl -u snap.lxd.daemon (or incus)."
              runbook_url: '/runbooks/ImagesNotUpdated.md'
              dashboard_url: '/d/rackwatch-instances'
              dashboard_panel: '92477'
              verdict: ''
      # recovers
      - eval_time: 58m
        alertname: ImagesNotUpdated
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="ImagesNotUpdated", alertstate="firing"}'
        eval_time: 85m
        exp_samples:
          - labels: 'ALERTS{alertname="ImagesNotUpdated", alertstate="firing", component="lxd", project="default", severity="info"}'
            value: 1

  - name: NetworkUnavailable
    interval: 1m
    input_series:
      - series: 'lxd_network_up{project="web",network="cdn"}'
        values: '1x9 0x20 1x29 0x30'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x59 1x31'
    alert_rule_test:
      # silent
      - eval_time: 9m
        alertname: NetworkUnavailable
        exp_alerts: []
      # fires
      - eval_time: 25m
        alertname: NetworkUnavailable
        exp_alerts:
          - exp_labels:
              component: 'network'
              maintenance: 'expected'
              network: 'cdn'
              project: 'web'
              severity: 'warning'
            exp_annotations:
              summary: 'Network cdn (web) is not started'
              description: The server has not been able to start network cdn of project web for ten minutes, or has not created it on every member. Its instances start without a network, or not at all. lxc (or incus) network show cdn --project web shows its status.
              runbook_url: '/runbooks/NetworkUnavailable.md'
              dashboard_url: '/d/rackwatch-network'
              dashboard_panel: '19541'
              verdict: ''
      # recovers
      - eval_time: 58m
        alertname: NetworkUnavailable
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="NetworkUnavailable", alertstate="firing"}'
        eval_time: 85m
        exp_samples:
          - labels: 'ALERTS{alertname="NetworkUnavailable", alertstate="firing", component="network", maintenance="expected", network="cdn", project="web", severity="warning"}'
            value: 1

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
      - expr: 'count by (member) (ALERTS{alertname="NetworkUnavailable", alertstate="firing"})'
        eval_time: 15m
        exp_samples:
          - labels: '{member="orilla"}'
            value: 1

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
      - expr: 'count by (alertname, member) (ALERTS{alertname=~"BondLegLost|LinkDown", alertstate="firing"})'
        eval_time: 15m
        exp_samples:
          - labels: '{alertname="BondLegLost", member="abydos"}'
            value: 1
          - labels: '{alertname="LinkDown", member="langara"}'
            value: 1

  - name: NetworkPeerDown
    interval: 1m
    input_series:
      - series: 'lxd_network_peer_state{project="home",network="home",peer="chat",state="errored"}'
        values: '0x9 1x90 0x29 1x90'
      - series: 'lxd_network_peer_state{project="home",network="home",peer="chat",target="chat/chat",state="created"}'
        values: '1x9 0x90 1x29 0x90'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x130 1x90'
    alert_rule_test:
      # silent
      - eval_time: 60m
        alertname: NetworkPeerDown
        exp_alerts: []
      # fires
      - eval_time: 75m
        alertname: NetworkPeerDown
        exp_alerts:
          - exp_labels:
              component: 'network'
              network: 'home'
              peer: 'chat'
              project: 'home'
              severity: 'warning'
              state: 'errored'
            exp_annotations:
              summary: Peer chat of network home (home) is not connected
              description: The peer chat of network home in project home has been errored for an hour. The other network lacks the corresponding peer, so instances of the two networks cannot reach each other. Run lxc (or incus) network peer list home --project home.
              runbook_url: '/runbooks/NetworkPeerDown.md'
              dashboard_url: '/d/rackwatch-network'
              dashboard_panel: '19541'
              verdict: ''
      # recovers
      - eval_time: 115m
        alertname: NetworkPeerDown
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="NetworkPeerDown", alertstate="firing"}'
        eval_time: 210m
        exp_samples:
          - labels: 'ALERTS{alertname="NetworkPeerDown", alertstate="firing", component="network", network="home", peer="chat", project="home", severity="warning", state="errored"}'
            value: 1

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
    alert_rule_test:
      # silent
      - eval_time: 9m
        alertname: NetworkAddressesFew
        exp_alerts: []
      # fires
      - eval_time: 29m
        alertname: NetworkAddressesFew
        exp_alerts:
          - exp_labels:
              component: 'network'
              member: 'abydos'
              network: 'lxdbr0'
              project: 'default'
              severity: 'warning'
            exp_annotations:
              summary: lxdbr0 on abydos has 2% of its addresses left
              description: 2% of the IPv4 addresses of network lxdbr0 are free. When none is left, new instances start without an address and without an error. Check for reserved ranges and for leases of deleted instances, then extend the range or the subnet.
              runbook_url: '/runbooks/NetworkAddressesFew.md'
              dashboard_url: '/d/rackwatch-network'
              dashboard_panel: '61773'
              verdict: ''
      # recovers
      - eval_time: 58m
        alertname: NetworkAddressesFew
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="NetworkAddressesFew", alertstate="firing"}'
        eval_time: 85m
        exp_samples:
          - labels: 'ALERTS{alertname="NetworkAddressesFew", alertstate="firing", component="network", member="abydos", network="lxdbr0", project="default", severity="warning"}'
            value: 1

  - name: InstanceAgentGone
    interval: 1m
    input_series:
      - series: 'lxd_instance_agent_up{project="lab",name="vm1"}'
        values: '1x9 0x50 1x59 0x60'
      - series: 'lxd_instance_agent_up{project="lab",name="vm-without"}'
        values: '0x180'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x120 1x60'
    alert_rule_test:
      # silent
      - eval_time: 9m
        alertname: InstanceAgentGone
        exp_alerts: []
      # fires
      - eval_time: 45m
        alertname: InstanceAgentGone
        exp_alerts:
          - exp_labels:
              component: 'instances'
              name: 'vm1'
              project: 'lab'
              severity: 'info'
            exp_annotations:
              summary: The agent in vm1 (lab) does not respond any more
              description: The agent of the virtual machine vm1 in project lab responded within the last day, but not for half an hour. The virtual machine runs, but its memory, file systems and addresses are unknown, and alerts about them cannot fire. Start the agent in it with systemctl start lxd-agent (or incus-agent).
              runbook_url: '/runbooks/InstanceAgentGone.md'
              dashboard_url: '/d/rackwatch-instance'
              dashboard_panel: '38982'
              verdict: ''
      # recovers
      - eval_time: 110m
        alertname: InstanceAgentGone
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="InstanceAgentGone", alertstate="firing"}'
        eval_time: 165m
        exp_samples:
          - labels: 'ALERTS{alertname="InstanceAgentGone", alertstate="firing", component="instances", name="vm1", project="lab", severity="info"}'
            value: 1
