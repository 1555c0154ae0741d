# Those that wait for days, evaluated more seldom: every minute of a day takes promtool long.
rule_files:
  - ../rules/bmc.yml
  - ../rules/frr.yml
  - ../rules/lxd.yml
evaluation_interval: 10m
tests:
  - name: MemberVersionsDiffer
    interval: 5m
    input_series:
      - series: 'lxd_cluster_member_software_info{member="abydos",version="6.9",kernel="6.8.0-100",os="Ubuntu 24.04"}'
        values: '1x660'
      - series: 'lxd_cluster_member_software_info{member="orilla",version="6.9",kernel="6.8.0-100",os="Ubuntu 24.04"}'
        values: '1x9 _x610 1x40'
      - series: 'lxd_cluster_member_software_info{member="orilla",version="6.9",kernel="6.8.0-87",os="Ubuntu 24.04"}'
        values: '_x10 1x609 _x41'
      - series: 'lxd_cluster_member_software_info{member="pi",version="6.9",kernel="6.8.0-1010-raspi",os="Ubuntu 24.04"}'
        values: '1x660'
      - series: 'lxd_cluster_member_info{member="abydos",architecture="x86_64"}'
        values: '1x660'
      - series: 'lxd_cluster_member_info{member="orilla",architecture="x86_64"}'
        values: '1x660'
      - series: 'lxd_cluster_member_info{member="pi",architecture="aarch64"}'
        values: '1x660'
      - series: 'rackwatch_member_maintenance{member="orilla"}'
        values: '0x605 1x55'
    alert_rule_test:
      # silent
      - eval_time: 47h
        alertname: MemberVersionsDiffer
        exp_alerts: []
      # fires
      - eval_time: 50h
        alertname: MemberVersionsDiffer
        exp_alerts:
          - exp_labels:
              component: 'lxd'
              severity: 'info'
            exp_annotations:
              summary: The members have 2 different sets of versions
              description: Members have had different versions of the server, the kernel or the operating system for two days. One of them was not upgraded, or not rebooted afterwards. The table of versions on the dashboard about maintenance shows which.
              runbook_url: '/runbooks/MemberVersionsDiffer.md'
              dashboard_url: '/d/rackwatch-maintenance'
              dashboard_panel: '89763'
              verdict: ''
      # recovers
      - eval_time: 53h
        alertname: MemberVersionsDiffer
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="MemberVersionsDiffer", alertstate="firing"}'
        eval_time: 51h
        exp_samples:
          - labels: 'ALERTS{alertname="MemberVersionsDiffer", alertstate="firing", component="lxd", severity="info"}'
            value: 1

  - name: BmcFirmwareDiffers
    interval: 5m
    input_series:
      - series: 'bmc_info{member="abydos",manufacturer="Supermicro",product="SYS",firmware="3.88"}'
        values: '1x340'
      - series: 'bmc_info{member="orilla",manufacturer="Supermicro",product="SYS",firmware="3.72"}'
        values: '_x9 1x310 _x20'
      - series: 'bmc_info{member="orilla",manufacturer="Supermicro",product="SYS",firmware="3.88"}'
        values: '1x9 _x310 1x20'
      - series: 'bmc_info{member="x1",manufacturer="Supermicro",product="X12",firmware="1.0"}'
        values: '1x340'
      - series: 'bmc_info{member="x2",manufacturer="Supermicro",product="X12",firmware="1.0"}'
        values: '1x340'
      - series: 'bmc_info{member="h1",protocol="ipmi",manufacturer="HPE",product="DL380",firmware="2.78"}'
        values: '1x340'
      - series: 'bmc_info{member="h2",protocol="redfish",manufacturer="HPE",product="DL380",firmware="iLO 5 v2.78"}'
        values: '1x340'
      - series: 'bmc_firmware_info{member="x1",component="BIOS",id="BIOS",version="2.1"}'
        values: '1x340'
      - series: 'bmc_firmware_info{member="x2",component="BIOS",id="BIOS",version="2.0"}'
        values: '_x9 1x293 _x38'
      - series: 'bmc_firmware_info{member="x2",component="Drive",id="1",version="7"}'
        values: '1x340'
      - series: 'rackwatch_member_maintenance{member="orilla"}'
        values: '0x303 1x37'
    alert_rule_test:
      # silent
      - eval_time: 24h
        alertname: BmcFirmwareDiffers
        exp_alerts: []
      # fires
      - eval_time: 25h
        alertname: BmcFirmwareDiffers
        exp_alerts:
          - exp_labels:
              component: 'hardware'
              manufacturer: 'Supermicro'
              part: 'BIOS'
              product: 'X12'
              severity: 'info'
            exp_annotations:
              summary: "BIOS of X12: 2 firmware versions"
              description: Servers of Supermicro X12 have had 2 different firmware versions for a day. bmc_info shows the versions of the BMCs, and bmc_firmware_info those of other parts. Update the older ones.
              runbook_url: '/runbooks/BmcFirmwareDiffers.md'
              dashboard_url: '/d/rackwatch-hardware'
              dashboard_panel: '86530'
              verdict: ''
          - exp_labels:
              component: 'hardware'
              manufacturer: 'Supermicro'
              product: 'SYS'
              severity: 'info'
            exp_annotations:
              summary: "BMC of SYS: 2 firmware versions"
              description: Servers of Supermicro SYS have had 2 different firmware versions for a day. bmc_info shows the versions of the BMCs, and bmc_firmware_info those of other parts. Update the older ones.
              runbook_url: '/runbooks/BmcFirmwareDiffers.md'
              dashboard_url: '/d/rackwatch-hardware'
              dashboard_panel: '86530'
              verdict: ''
      # recovers
      - eval_time: 1640m
        alertname: BmcFirmwareDiffers
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="BmcFirmwareDiffers", alertstate="firing"}'
        eval_time: 1540m
        exp_samples:
          - labels: 'ALERTS{alertname="BmcFirmwareDiffers", alertstate="firing", component="hardware", manufacturer="Supermicro", product="SYS", severity="info"}'
            value: 1

  - name: BgpShutDownForgotten
    interval: 5m
    input_series:
      - series: 'frr_bgp_peer_admin_down{router="frr1",vrf="default",local_as="64512",peer="192.0.2.1",peer_as="64500"}'
        values: '0x9 1x303 0x20'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x303 1x30'
    alert_rule_test:
      # silent
      - eval_time: 1d40m
        alertname: BgpShutDownForgotten
        exp_alerts: []
      # fires
      - eval_time: 1d1h
        alertname: BgpShutDownForgotten
        exp_alerts:
          - exp_labels:
              component: 'frr'
              local_as: '64512'
              peer: '192.0.2.1'
              peer_as: '64500'
              router: 'frr1'
              severity: 'info'
              vrf: 'default'
            exp_annotations:
              summary: 'The session of frr1 with 192.0.2.1 is shut down'
              description: The session of frr1 with 192.0.2.1 (AS 64500) has been shut down for at least a day. If the maintenance is over, enable it with no neighbor 192.0.2.1 shutdown.
              runbook_url: '/runbooks/BgpShutDownForgotten.md'
              dashboard_url: '/d/rackwatch-routing'
              dashboard_panel: '10667'
              verdict: ''
      # recovers
      - eval_time: 1600m
        alertname: BgpShutDownForgotten
        exp_alerts: []
    promql_expr_test:
      # in maintenance
      - expr: 'ALERTS{alertname="BgpShutDownForgotten", alertstate="firing"}'
        eval_time: 1540m
        exp_samples:
          - labels: 'ALERTS{alertname="BgpShutDownForgotten", alertstate="firing", component="frr", local_as="64512", peer="192.0.2.1", peer_as="64500", router="frr1", severity="info", vrf="default"}'
            value: 1
