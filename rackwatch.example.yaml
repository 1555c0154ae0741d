# rackwatch for the reference cluster: three servers with LXD, Ceph and OVN, three routers in containers, anycast DNS,
# HAProxy and one switch. Delete the sources that you do not have, and test the rest with `rackwatch doctor`.
# Paths are relative to this file. docs/guides/add-sources.md has the setup of each source, docs/reference/configuration.md all other keys.

listen: 10.0.0.20:9947 # on the management network
web_config_file: rackwatch-web.yml # the login, which `rackwatch configure` creates

links: # addresses for the links in notifications, the web UI and dashboards
  rackwatch: http://10.0.0.20:9947 # serves the runbooks
  grafana: https://grafana.example.net # for graphs of more than a day

notify: # `rackwatch configure` writes the configuration of Alertmanager from this list
  - ntfy: # the phone
      url_file: secrets/ntfy.url # contains https://ntfy.sh/TOPIC
    severities: [critical] # warnings can wait for the mail
  - mail: # gets all severities
      to: [ops@example.net] # recipients
      from: rackwatch@example.net # sender
      server: mail.example.org:587 # outside of the cluster, so that it works during an outage
      user: rackwatch # login at this server
      password_file: secrets/mail.password # its password
    weekly_report: true # every Monday, also after a week without a fault
  - heartbeat: # an external service that reports when the monitoring itself stops
      url_file: secrets/heartbeat.url # requested every minute

limits: # thresholds and delays, by the name of the alert
  CephOsdNearlyFull: 0.7 # earlier than the default, to leave time for ordering disks

sources: # the systems to read
  lxd: # for Incus, name this section `incus`
    # One member is enough to discover the others, as long as it is up.
    endpoints: &members [https://10.0.0.11:8443, https://10.0.0.12:8443, https://10.0.0.13:8443]
    certificate: lxd.crt # client certificate that the cluster trusts; reading is enough
    key_file: lxd.key # its key
    server_certificate: cluster.crt # a copy of this file of any member
    links: # network devices of the servers, and their roles
      - { device: bond-sw01.50, role: wan }
      - { device: bond-sw01.51, role: uplink }
      - { device: bond-sw01.52, role: hosts }
      - { device: bond-sw01.53, role: bmc }
      - { device: bond-sw01, role: switch }
      - { device: "bond-mesh*", role: mesh }

  ceph: # needs `ceph mgr module enable prometheus`
    managers: [http://10.0.0.11:9283, http://10.0.0.12:9283, http://10.0.0.13:9283] # all, because any can become active
    monitors: [10.0.0.11, 10.0.0.12, 10.0.0.13] # all, to detect a lost quorum
    monitor_keyring: ceph.client.rackwatch.keyring # read-only key; gives `preflight` the min_size of each pool

  ovn: # the databases, without an agent
    northbound: [ssl:10.0.0.11:6641, ssl:10.0.0.12:6641, ssl:10.0.0.13:6641] # all servers of its RAFT cluster
    southbound: [ssl:10.0.0.11:6642, ssl:10.0.0.12:6642, ssl:10.0.0.13:6642] # likewise
    tls: # for both databases
      authority: ovn-ca.crt # CA of the servers
      certificate: ovn.crt # client certificate
      key_file: ovn.key # its key, which can also change the network

  frr: # the routers, in which rackwatch runs vtysh
    lxd: &services # access to instances; the sources below use it too
      endpoints: *members # as above
      certificate: services.crt # may run commands, so restrict it to the projects infra and web
      key_file: services.key # its key
      server_certificate: cluster.crt # as above
    routers: # one on each server
      - { name: frr1, lxd: { project: infra, instance: frr1 } }
      - { name: frr2, lxd: { project: infra, instance: frr2 } }
      - { name: frr3, lxd: { project: infra, instance: frr3 } }
    roles: # of the BGP peers, by peer group, AS number or name
      transit: [CORE] # the provider
      host: [HOSTS] # the three servers
    prefixes: [203.0.113.53/32, 203.0.113.80/32] # count the paths to the anycast addresses of DNS and HAProxy

  bmc: # Supermicro X10, by IPMI
    defaults: # for all targets
      user: monitor # with the privilege USER
      password_file: secrets/bmc.password # its password
    targets: # `member` is the name of the server in LXD
      - { member: abydos, address: 10.0.2.11 }
      - { member: langara, address: 10.0.2.12 }
      - { member: orilla, address: 10.0.2.13 }

  switch: # a Cisco C3750X, by SNMPv3
    targets: # one entry for each switch or stack
      - { name: sw01, address: 10.0.2.1, user: monitor, password_file: secrets/switch.password }

  dns: # asks each server as a client would
    lxd: *services # to find the instances
    authoritative: # the servers of our zones
      zones: [example.net] # their serials must agree
      instances: [{ project: infra, name: "dns*" }] # asked at their own addresses
      anycast: [203.0.113.53] # the address that they share
    resolvers: # the servers that the instances use
      names: [www.example.net] # each must resolve these
      instances: [{ project: infra, name: "resolver*" }] # asked at their own addresses

  nsd: # statistics and the state of each zone
    lxd: *services # to run nsd-control
    instances: [{ project: infra, name: "dns*" }] # new ones are found within a minute

  unbound: # statistics of the resolvers
    lxd: *services # to run unbound-control
    instances: [{ project: infra, name: "resolver*" }] # new ones are found within a minute

  haproxy: # frontends, backends and their servers
    lxd: *services # to reach the stats socket
    instances: [{ project: web, name: "haproxy*" }] # new ones are found within a minute

  node: # CPU, memory and disks of the servers
    targets: # each with node_exporter
      - { member: abydos, url: "http://abydos.example.net:9100" }

  nginx: # connections and requests
    servers: # each with a location for stub_status
      - { name: www1, project: web, url: "http://www1.example.net/stub_status" }

  probes: # the services as a client sees them
    derived: true # the TCP ports of forwards, load balancers and proxy devices
    targets: ["https://www.example.net/", "tcp://mail.example.net:25"] # what external routes publish
