# yaml-language-server: $schema=/opt/rackwatch/src/config/rackwatch.schema.json
# Written by `rackwatch init`. Running it again adds what is new, and asks before it changes a line.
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
      - https://127.0.0.1:40925
      - https://127.0.0.1:46495
      - https://127.0.0.1:38121
    certificate: lxd.crt
    key_file: lxd.key
    server_fingerprint: fa87eed3aeab780d56143605aeb9723f17797c76c5a2a684e366ea89ccd444f8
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
      - tcp:127.0.0.1:42787
      - tcp:127.0.0.1:41823
      - tcp:127.0.0.1:42639

  # Tests the TCP ports of forwards, load balancers and proxy devices from this host, as a client would.
  # To add a web site, run: rackwatch init --site www.example.net
  probes:
    derived: true
