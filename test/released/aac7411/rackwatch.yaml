listen: 127.0.0.1:9947
scrape_timeout: 10s
hosts: []
reload_by_http: false
log:
  level: info
sources:
  lxd:
    endpoints:
      - https://10.0.0.11:8443
      - https://10.0.0.12:8443
      - https://10.0.0.13:8443
    certificate: /etc/rackwatch/lxd.crt
    key_file: /etc/rackwatch/lxd.key
    server_certificate: /etc/rackwatch/cluster.crt
    links:
      - device: bond-sw01.50
        role: wan
      - device: bond-sw01.51
        role: uplink
      - device: bond-mesh*
        role: mesh
    max_body_bytes: 67108864
    min_age: 5s
    timeout: 9s
    stale_after: 3m
    collectors:
      native: true
      members: true
      hosts: true
      software: true
      instances: true
      shared-storage: true
      local-storage: true
      volumes: true
      buckets: true
      projects: true
      images: true
      networks: true
      certificates: true
      warnings: true
      operations: true
      events: true
      links: true
  ceph:
    managers:
      - http://10.0.0.11:9283
      - http://10.0.0.12:9283
      - http://10.0.0.13:9283
    monitors:
      - 10.0.0.11
      - 10.0.0.12
      - 10.0.0.13
  ovn:
    northbound:
      - ssl:10.0.0.11:6641
      - ssl:10.0.0.12:6641
      - ssl:10.0.0.13:6641
    southbound:
      - ssl:10.0.0.11:6642
      - ssl:10.0.0.12:6642
      - ssl:10.0.0.13:6642
    tls:
      authority: /etc/rackwatch/ovn-ca.crt
      certificate: /etc/rackwatch/ovn.crt
      key_file: /etc/rackwatch/ovn.key
  frr:
    lxd:
      endpoints:
        - https://10.0.0.11:8443
        - https://10.0.0.12:8443
      certificate: /etc/rackwatch/routers.crt
      key_file: /etc/rackwatch/routers.key
      server_certificate: /etc/rackwatch/cluster.crt
    routers:
      - name: frr01
        lxd:
          project: infra
          instance: frr01
      - name: edge
        sockets: /var/run/frr
    roles:
      transit:
        - CORE
      host:
        - HOSTS
  bmc:
    defaults:
      user: monitor
      password_file: /etc/rackwatch/bmc.password
    targets:
      - member: abydos
        address: 10.0.2.11
      - member: langara
        address: 10.0.2.12
      - member: orilla
        address: 10.0.2.13
        protocol: redfish
        server_certificate: /etc/rackwatch/orilla.crt
  dns:
    lxd:
      endpoints:
        - https://10.0.0.11:8443
        - https://10.0.0.12:8443
      certificate: /etc/rackwatch/lxd.crt
      key_file: /etc/rackwatch/lxd.key
      server_certificate: /etc/rackwatch/cluster.crt
    authoritative:
      zones:
        - example.net
      instances:
        - project: infra
          name: ns*
      anycast:
        - 203.0.113.53
    resolvers:
      names:
        - www.example.net
      instances:
        - config:
            user.service: resolver
  switch:
    targets:
      - name: sw01
        address: 10.0.2.1
        user: monitor
        password_file: /etc/rackwatch/switch.password
  unbound:
    lxd:
      endpoints:
        - https://10.0.0.11:8443
        - https://10.0.0.12:8443
      certificate: /etc/rackwatch/services.crt
      key_file: /etc/rackwatch/services.key
      server_certificate: /etc/rackwatch/cluster.crt
    instances:
      - project: infra
        name: dns*
  nsd:
    lxd:
      endpoints:
        - https://10.0.0.11:8443
        - https://10.0.0.12:8443
      certificate: /etc/rackwatch/services.crt
      key_file: /etc/rackwatch/services.key
      server_certificate: /etc/rackwatch/cluster.crt
    instances:
      - project: infra
        name: dns*
  haproxy:
    lxd:
      endpoints:
        - https://10.0.0.11:8443
        - https://10.0.0.12:8443
      certificate: /etc/rackwatch/services.crt
      key_file: /etc/rackwatch/services.key
      server_certificate: /etc/rackwatch/cluster.crt
    instances:
      - project: web
        name: haproxy*
  nginx:
    servers:
      - name: www1
        project: web
        url: http://10.0.0.8/stub_status
members: {}
insights:
  maintenance: true
  healed: true
  instances: true
  networks: true
  egress: true
  bridges: true
  ports: true
  joins: true
  placement: true
  cables: true
  redundancy: true
  survival: true
  routes: true
  vrrp: true
  dns: true
  untold: true
