# yaml-language-server: $schema=/opt/rackwatch/src/config/rackwatch.schema.json
# Written by `rackwatch init`. Running it again adds what is new and keeps existing lines.
# Paths are relative to the folder of this file.
listen: 0.0.0.0:9947
hosts:
  - rackwatch.example.org
links:
  rackwatch: http://rackwatch.example.org:9947
web_config_file: rackwatch-web.yml
notify:
  - mail:
      to:
        - ops@example.org
      from: ops@example.org
      server: mail.example.org:587
      user: ops
      password_file: secrets/mail.password
    weekly_report: true
  - ntfy:
      url_file: secrets/ntfy.url
  - heartbeat:
      url_file: secrets/heartbeat.url
expectations:
  state_file: state/state.json
sources:
  # LXD 5.21.4: abydos, langara, orilla.
  lxd:
    endpoints:
      - https://127.0.0.1:33647
      - https://127.0.0.1:39339
      - https://127.0.0.1:42111
    certificate: lxd.crt
    key_file: lxd.key
    server_fingerprint: 52d00a8090f5d233b577ebcade78d864bc637c6bb1855c95293502d73994c81a
    links:
      - device: bond-sw01.51
        role: uplink
      - device: bond-sw01
        role: switch
      - device: bond-mesh01
        role: mesh
      - device: bond-mesh02
        role: mesh
    # Check the roles: they are derived from addresses and VLANs.
    # Add other links, such as { device: bond0.50, role: wan }, to monitor their traffic and bonds.

  # node_exporter: CPU, memory, file systems, ZFS pools and RAID arrays.
  node:
    targets:
      - member: abydos
        url: http://127.0.0.1:9100
      - member: langara
        url: http://127.0.0.1:9100
      - member: orilla
        url: http://127.0.0.1:9100

  # Pools used by LXD: lxd-hdd, lxd-ssd, the pools of the file system lxd-cephfs.
  # No manager of Ceph answered. Running init again prints what to do.

  ovn:
    northbound:
      - tcp:127.0.0.1:45673
      - tcp:127.0.0.1:42691
      - tcp:127.0.0.1:39815

  # Tests the TCP ports of forwards, load balancers and proxy devices from this host, as a client would.
  # Add your sites as well: targets: [https://www.example.net/]
  probes:
    derived: true

  # Containers with a folder /etc/frr. rackwatch runs vtysh in them, which needs exec permission. The README of
  # the source frr describes the minimum rights, and access without LXD.
  # Alerts on providers need roles: { transit: [AS of a provider] }.
  # frr:
  #   lxd:
  #     endpoints:
  #       - https://127.0.0.1:33647
  #     certificate: lxd.crt
  #     key_file: lxd.key
  #     server_fingerprint: 52d00a8090f5d233b577ebcade78d864bc637c6bb1855c95293502d73994c81a
  #   routers:
  #     - name: frr1
  #       lxd:
  #         project: infra
  #         instance: frr1
  #     - name: frr2
  #       lxd:
  #         project: infra
  #         instance: frr2
  #     - name: frr3
  #       lxd:
  #         project: infra
  #         instance: frr3

  # LXD does not know the BMC addresses. Run ipmitool lan print on each member, or init --bmc RANGE. A BMC user with the privilege level USER is enough.
  # bmc:
  #   defaults:
  #     user: monitor
  #     password_file: secrets/bmc.password
  #   targets:
  #     - member: abydos
  #       address: ADDRESS
  #     - member: langara
  #       address: ADDRESS
  #     - member: orilla
  #       address: ADDRESS
