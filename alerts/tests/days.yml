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
    promql_expr_test:
      - expr: &MemberVersionsDiffer sum without (alertname, alertstate) (ALERTS{alertname="MemberVersionsDiffer", alertstate="firing"})
        eval_time: 47h # silent
        exp_samples: []
      - expr: *MemberVersionsDiffer
        eval_time: 50h # fires
        exp_samples: [{ value: 1, labels: '{component="lxd", severity="info"}' }]
      - expr: *MemberVersionsDiffer
        eval_time: 53h # recovers
        exp_samples: []
      - expr: *MemberVersionsDiffer
        eval_time: 51h # in maintenance
        exp_samples: [{ value: 1, labels: '{component="lxd", severity="info"}' }]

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
    promql_expr_test:
      - expr: &BmcFirmwareDiffers sum without (alertname, alertstate) (ALERTS{alertname="BmcFirmwareDiffers", alertstate="firing"})
        eval_time: 24h # silent
        exp_samples: []
      - expr: *BmcFirmwareDiffers
        eval_time: 25h # fires
        exp_samples:
          - { value: 1, labels: '{component="hardware", manufacturer="Supermicro", part="BIOS", product="X12", severity="info"}' }
          - { value: 1, labels: '{component="hardware", manufacturer="Supermicro", product="SYS", severity="info"}' }
      - expr: *BmcFirmwareDiffers
        eval_time: 1640m # recovers
        exp_samples: []
      - expr: *BmcFirmwareDiffers
        eval_time: 1540m # in maintenance
        exp_samples: [{ value: 1, labels: '{component="hardware", manufacturer="Supermicro", product="SYS", severity="info"}' }]

  - name: BgpShutDownForgotten
    interval: 5m
    input_series:
      - series: 'frr_bgp_peer_admin_down{router="frr1",vrf="default",local_as="64512",peer="192.0.2.1",peer_as="64500"}'
        values: '0x9 1x303 0x20'
      - series: 'rackwatch_member_maintenance{member="abydos"}'
        values: '0x303 1x30'
    promql_expr_test:
      - expr: &BgpShutDownForgotten sum without (alertname, alertstate) (ALERTS{alertname="BgpShutDownForgotten", alertstate="firing"})
        eval_time: 1d40m # silent
        exp_samples: []
      - expr: *BgpShutDownForgotten
        eval_time: 1d1h # fires
        exp_samples: [{ value: 1, labels: '{component="frr", local_as="64512", peer="192.0.2.1", peer_as="64500", router="frr1", severity="info", vrf="default"}' }]
      - expr: *BgpShutDownForgotten
        eval_time: 1600m # recovers
        exp_samples: []
      - expr: *BgpShutDownForgotten
        eval_time: 1540m # in maintenance
        exp_samples: [{ value: 1, labels: '{component="frr", local_as="64512", peer="192.0.2.1", peer_as="64500", router="frr1", severity="info", vrf="default"}' }]
