# yaml-language-server: $schema=/opt/rackwatch/src/config/rackwatch.schema.json
# Written by `rackwatch init`. Running it again adds what is new and keeps existing lines.
# Paths are relative to the folder of this file.
listen: 0.0.0.0:9947
hosts:
  - rackwatch.example.org
links:
  rackwatch: http://rackwatch.example.org:9947
web_config_file: rackwatch-web.yml
accept_by_http: true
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
      - https://127.0.0.1:44103
      - https://127.0.0.1:36101
      - https://127.0.0.1:39791
    certificate: lxd.crt
    key_file: lxd.key
    server_fingerprint: 9433f6fc430a9ec5cda053291e37a684f2fbb2281905171dd4161a3f0cc77918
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
      - tcp:127.0.0.1:34995
      - tcp:127.0.0.1:38049
      - tcp:127.0.0.1:45425

  # Tests the TCP ports of forwards, load balancers and proxy devices from this host, as a client would.
  # Add your sites as well: targets: [https://www.example.net/]
  probes:
    derived: true
