# One test an alert: silent, firing, firing or not in maintenance, and over. Series as node_exporter 1.5 gives them.
rule_files:
  - ../rules/hosts.yml
evaluation_interval: 1m
tests:
  - name: HostDiskNearlyFull
    interval: 1m
    input_series:
      - series: 'node_filesystem_avail_bytes{member="abydos",device="/dev/sda2",fstype="ext4",mountpoint="/"}'
        values: '40x9 5x20 40x29 5x30'
      - series: 'node_filesystem_size_bytes{member="abydos",device="/dev/sda2",fstype="ext4",mountpoint="/"}'
        values: '100x90'
      - series: 'node_filesystem_avail_bytes{member="abydos",device="tmpfs",fstype="tmpfs",mountpoint="/var"}'
        values: '0x90'
      - series: 'node_filesystem_size_bytes{member="abydos",device="tmpfs",fstype="tmpfs",mountpoint="/var"}'
        values: '100x90'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x59 1x31'
    alert_rule_test:
      # silent
      - eval_time: 9m
        alertname: HostDiskNearlyFull
        exp_alerts: []
      # fires
      - eval_time: 17m
        alertname: HostDiskNearlyFull
        exp_alerts:
          - exp_labels:
              component: 'lxd'
              device: '/dev/sda2'
              fstype: 'ext4'
              member: 'abydos'
              mountpoint: '/'
              severity: 'warning'
            exp_annotations:
              summary: '/ of abydos is 95% full'
              description: / on abydos is 95% full. When it is full, the log, the database of LXD and upgrades stop. Ceph's monitor stops at 95 %. du -xh -d2 / shows the large directories.
              runbook_url: '/runbooks/HostDiskNearlyFull.md'
              dashboard_url: '/d/rackwatch-server'
              dashboard_panel: '66429'
              verdict: ''
      # recovers
      - eval_time: 58m
        alertname: HostDiskNearlyFull
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="HostDiskNearlyFull", alertstate="firing"}'
        eval_time: 85m
        exp_samples:
          - labels: 'ALERTS{alertname="HostDiskNearlyFull", alertstate="firing", component="lxd", device="/dev/sda2", fstype="ext4", member="abydos", mountpoint="/", severity="warning"}'
            value: 1

  - name: HostClockFree
    interval: 1m
    input_series:
      - series: 'node_timex_sync_status{member="abydos"}'
        values: '1x9 0x20 1x29 0x30'
      - series: 'node_timex_sync_status{member="langara"}'
        values: '1x90'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x59 1x31'
    alert_rule_test:
      # silent
      - eval_time: 9m
        alertname: HostClockFree
        exp_alerts: []
      # fires
      - eval_time: 27m
        alertname: HostClockFree
        exp_alerts:
          - exp_labels:
              component: 'lxd'
              member: 'abydos'
              severity: 'warning'
            exp_annotations:
              summary: The clock of abydos is not synchronised
              description: The kernel of abydos has reported for 15 minutes that its clock is not synchronised. It drifts by up to some seconds a day, and Ceph's monitors tolerate 0.05 s. chronyc sources on the member shows which time servers respond.
              runbook_url: '/runbooks/HostClockFree.md'
              dashboard_url: '/d/rackwatch-server'
              dashboard_panel: '92003'
              verdict: ''
      # recovers
      - eval_time: 58m
        alertname: HostClockFree
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="HostClockFree", alertstate="firing"}'
        eval_time: 85m
        exp_samples:
          - labels: 'ALERTS{alertname="HostClockFree", alertstate="firing", component="lxd", member="abydos", severity="warning"}'
            value: 1

  - name: HostArrayDegraded
    interval: 1m
    input_series:
      - series: 'node_md_disks_required{member="abydos",device="md0"}'
        values: '2x90'
      - series: 'node_md_disks{member="abydos",device="md0",state="active"}'
        values: '2x9 1x20 2x29 1x30'
      - series: 'node_md_disks{member="abydos",device="md0",state="spare"}'
        values: '0x90'
      - series: 'node_md_disks_required{member="abydos",device="md1"}'
        values: '2x90'
      - series: 'node_md_disks{member="abydos",device="md1",state="active"}'
        values: '2x90'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x59 1x31'
    alert_rule_test:
      # silent
      - eval_time: 9m
        alertname: HostArrayDegraded
        exp_alerts: []
      # fires
      - eval_time: 17m
        alertname: HostArrayDegraded
        exp_alerts:
          - exp_labels:
              component: 'hardware'
              device: 'md0'
              member: 'abydos'
              severity: 'warning'
            exp_annotations:
              summary: md0 of abydos lacks 1 of its disks
              description: The array md0 on abydos lacks 1 of its disks, and may not survive the loss of another one. /proc/mdstat shows the missing disk, and whether the array is being rebuilt.
              runbook_url: '/runbooks/HostArrayDegraded.md'
              dashboard_url: '/d/rackwatch-server'
              dashboard_panel: '58320'
              verdict: ''
      # recovers
      - eval_time: 58m
        alertname: HostArrayDegraded
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="HostArrayDegraded", alertstate="firing"}'
        eval_time: 85m
        exp_samples:
          - labels: 'ALERTS{alertname="HostArrayDegraded", alertstate="firing", component="hardware", device="md0", member="abydos", severity="warning"}'
            value: 1
