# Those of Ceph's alerts that look at days, evaluated more seldom: every minute of four days takes promtool long.
rule_files:
  - ../rules/ceph.yml
evaluation_interval: 5m
tests:
  - name: CephScrubDisabled
    interval: 5m
    input_series:
      - series: 'rackwatch_ceph_flag_set{flag="nodeep_scrub"}'
        values: '0x9 1x293 0x8 1x293 0x4'
      - series: 'rackwatch_ceph_flag_set{flag="noout"}'
        values: '1x611'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x312 1x298'
    alert_rule_test:
      # silent
      - eval_time: 1d45m
        alertname: CephScrubDisabled
        exp_alerts: []
      # fires
      - eval_time: 1d55m
        alertname: CephScrubDisabled
        exp_alerts:
          - exp_labels:
              component: 'ceph'
              flag: 'nodeep_scrub'
              severity: 'info'
            exp_annotations:
              summary: Scrubs of Ceph have been disabled for a day (nodeep_scrub)
              description: nodeep_scrub has been set for a day. Only scrubs detect damaged copies. Run ceph osd unset nodeep_scrub; in commands, nodeep_scrub is written nodeep-scrub.
              runbook_url: '/runbooks/CephScrubDisabled.md'
              dashboard_url: '/d/rackwatch-storage'
              dashboard_panel: '61038'
              verdict: ''
      # recovers
      - eval_time: 1535m
        alertname: CephScrubDisabled
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="CephScrubDisabled", alertstate="firing"}'
        eval_time: 3010m
        exp_samples:
          - labels: 'ALERTS{alertname="CephScrubDisabled", alertstate="firing", component="ceph", flag="nodeep_scrub", severity="info"}'
            value: 1

  - name: CephPoolFillingUp
    interval: 5m
    input_series:
      - series: 'rackwatch_ceph_pool_used_ratio{pool="hdd"}'
        values: '0.6x10 0.6004+0.0004x659 0.6x9'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x654 1x25'
    alert_rule_test:
      # silent
      - eval_time: 45m
        alertname: CephPoolFillingUp
        exp_alerts: []
      # fires
      - eval_time: 54h10m
        alertname: CephPoolFillingUp
        exp_alerts:
          - exp_labels:
              component: 'ceph'
              pool: 'hdd'
              severity: 'info'
            exp_annotations:
              summary: Pool hdd will be full within two weeks
              description: Pool hdd is 85.6% full. With the growth of the last three days, it will exceed 85 % within 14 days. Find the growing images on the dashboard, or order disks.
              runbook_url: '/runbooks/CephPoolFillingUp.md'
              dashboard_url: '/d/rackwatch-storage'
              dashboard_panel: '29635'
              verdict: ''
      # recovers
      - eval_time: 3390m
        alertname: CephPoolFillingUp
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="CephPoolFillingUp", alertstate="firing"}'
        eval_time: 3320m
        exp_samples:
          - labels: 'ALERTS{alertname="CephPoolFillingUp", alertstate="firing", component="ceph", pool="hdd", severity="info"}'
            value: 1
