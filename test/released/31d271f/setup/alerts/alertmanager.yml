# Written by `rackwatch configure` from rackwatch.yaml. If you edit this file, it is no longer updated.
global:
  resolve_timeout: 5m
templates:
  - templates/*.tmpl
route:
  receiver: mail-critical-warning
  group_by:
    - cluster
    - alertname
    - absent
    - maintenance
  group_wait: 30s
  group_interval: 5m
  repeat_interval: 12h
  routes:
    - matchers:
        - alertname="Watchdog"
      receiver: heartbeat
      group_by:
        - cluster
      group_wait: 0s
      group_interval: 30s
      repeat_interval: 50s
      continue: true
    - matchers:
        - alertname="WeeklyReport"
      receiver: mail-weekly
      group_by:
        - cluster
        - week
      repeat_interval: 5d
      continue: true
    - matchers:
        - severity="none"
      receiver: nobody
    - matchers:
        - severity=~"critical"
      receiver: ntfy-critical
      group_by:
        - cluster
        - alertname
        - member
      group_wait: 10s
      group_interval: 1m
      repeat_interval: 4h
      continue: true
      routes:
        - matchers:
            - alertname=~"MemberOffline|MemberHealedAway"
          group_by:
            - cluster
            - member
    - matchers:
        - severity=~"critical|warning"
      receiver: mail-critical-warning
      continue: true
    - matchers:
        - severity=~"warning"
      receiver: ntfy-warning
      continue: true
    - matchers:
        - severity=~"info"
      receiver: mail-info
      group_by:
        - cluster
      group_wait: 30m
      group_interval: 1d
      repeat_interval: 4d
      continue: true
inhibit_rules:
  - source_matchers:
      - alertname=~"MemberInMaintenance|MemberOffline|MemberHealedAway"
    target_matchers:
      - severity=~"warning|info"
    equal:
      - cluster
      - absent
  - source_matchers:
      - alertname=~"MemberInMaintenance|MemberOffline|MemberHealedAway"
    target_matchers:
      - maintenance="expected"
    equal:
      - cluster
      - member
  - source_matchers:
      - alertname=~"MemberInMaintenance|MemberOffline|MemberHealedAway"
    target_matchers:
      - maintenance="expected"
      - absent=""
    equal:
      - cluster
  - source_matchers:
      - alertname=~"CephSilent|CephQuorumLost"
    target_matchers:
      - component="ceph"
      - severity="warning"
      - alertname!="CephOsdFlapping"
    equal:
      - cluster
  - source_matchers:
      - alertname=~"OvnSilent|OvnDatabaseNoQuorum"
    target_matchers:
      - component="ovn"
      - severity="warning"
      - alertname!~"OvnGatewayMoving|OvnNorthdCrashing|OvnTunnelFlapping"
    equal:
      - cluster
  - source_matchers:
      - alertname="AllSourcesSilent"
    target_matchers:
      - alertname=~"ClusterSilent|MemberSilent|CephSilent|OvnSilent|OvnVswitchSilent|FrrAllRoutersSilent|FrrRouterSilent|TargetSilent"
    equal:
      - cluster
  - source_matchers:
      - alertname="AllSourcesSilent"
    target_matchers:
      - alertname=~"ProbeFailing|ProbesCutOff|CephQuorumLost|DnsServiceDown|OvnDatabaseNoQuorum"
    equal:
      - cluster
  - source_matchers:
      - alertname="ClusterSilent"
    target_matchers:
      - alertname="TargetSilent"
    equal:
      - cluster
      - source
  - source_matchers:
      - alertname="ClusterSilent"
    target_matchers:
      - alertname="TargetSilent"
      - source="node"
    equal:
      - cluster
  - source_matchers:
      - alertname="ClusterSilent"
    target_matchers:
      - alertname="ProbesCutOff"
    equal:
      - cluster
  - source_matchers:
      - alertname="FrrAllRoutersSilent"
    target_matchers:
      - alertname="FrrRouterSilent"
    equal:
      - cluster
  - source_matchers:
      - alertname="HealedMemberStillPowered"
    target_matchers:
      - alertname="MemberHealedAway"
    equal:
      - cluster
      - member
  - source_matchers:
      - alertname="EvacuatedMemberUnreachable"
    target_matchers:
      - alertname="MaintenanceOverrun"
    equal:
      - cluster
      - member
  - source_matchers:
      - alertname="StoragePoolFull"
    target_matchers:
      - alertname="StoragePoolNearlyFull"
    equal:
      - cluster
      - member
      - pool
  - source_matchers:
      - alertname="DriveFailing"
    target_matchers:
      - alertname=~"DriveWornOut|DriveTooHot"
    equal:
      - cluster
      - thing
  - source_matchers:
      - alertname=~"CephMonitorDown|CephOsdDown"
    target_matchers:
      - alertname="CephHealthWarning"
      - maintenance="expected"
    equal:
      - cluster
  - source_matchers:
      - alertname=~"CephFilesystemDown|CephWritesRefused|CephObjectsUnfound|CephPgsInactive"
    target_matchers:
      - alertname="CephHealthError"
    equal:
      - cluster
  - source_matchers:
      - alertname="CephFilesystemDown"
    target_matchers:
      - alertname="RedundancyBelowMinimum"
      - part="ceph_mds"
    equal:
      - cluster
  - source_matchers:
      - alertname="CephOsdFull"
    target_matchers:
      - alertname="CephOsdNearlyFull"
    equal:
      - cluster
      - osd
  - source_matchers:
      - alertname="CephSlowOps"
    target_matchers:
      - alertname="CephHealthWarning"
      - check="SLOW_OPS"
    equal:
      - cluster
  - source_matchers:
      - alertname="OvnDatabaseNoQuorum"
    target_matchers:
      - alertname="OvnDatabaseNoLeader"
    equal:
      - cluster
      - db
  - source_matchers:
      - alertname=~"LinkDown|MeshLinkDown"
    target_matchers:
      - alertname=~"BondLegLost|MeshBondLegLost"
    equal:
      - cluster
      - member
      - device
  - source_matchers:
      - alertname="BgpTransitLost"
    target_matchers:
      - alertname=~"BgpTransitPeerDown|BgpTransitSessionDown"
    equal:
      - cluster
      - vrf
      - afi
  - source_matchers:
      - alertname="BgpTransitPeerDown"
    target_matchers:
      - alertname="BgpTransitSessionDown"
    equal:
      - cluster
      - vrf
      - afi
      - peer
  - source_matchers:
      - alertname="BgpTransitSessionDown"
    target_matchers:
      - alertname="BfdSessionDown"
    equal:
      - cluster
      - router
      - vrf
      - peer
  - source_matchers:
      - alertname="PrefixUnreachable"
    target_matchers:
      - alertname="RouteMissing"
    equal:
      - cluster
      - prefix
  - source_matchers:
      - alertname="DnsServiceDown"
    target_matchers:
      - alertname="RedundancyBelowMinimum"
      - part="anycast_origin"
    equal:
      - cluster
  - source_matchers:
      - alertname="DnsOriginDown"
    target_matchers:
      - alertname=~"UnboundDown|NsdDown"
    equal:
      - cluster
      - project
      - name
  - source_matchers:
      - alertname="NsdZoneExpired"
    target_matchers:
      - alertname="DnsAnswerWrong"
    equal:
      - cluster
      - project
      - name
      - zone
  - source_matchers:
      - alertname="HaproxyNoServers"
    target_matchers:
      - alertname=~"HaproxyServerDown|HaproxyErrors"
    equal:
      - cluster
      - project
      - proxy
  - source_matchers:
      - alertname="RackwatchDown"
    target_matchers:
      - alertname=~"RackwatchReplicaDown|RackwatchScrapesFailing"
    equal:
      - cluster
  - source_matchers:
      - alertname="RackwatchDown"
    target_matchers:
      - alertname="AlertingInterrupted"
      - name="Prometheus"
    equal:
      - cluster
  - source_matchers:
      - alertname="ProbeFailing"
    target_matchers:
      - alertname="ProbeLosingRequests"
    equal:
      - cluster
      - thing
receivers:
  - name: nobody
  - name: mail-critical-warning
    email_configs:
      - send_resolved: true
        to: ops@example.org
        headers:
          subject: '{{ template "rackwatch.title" . }}'
        html: '{{ template "rackwatch.mail.html" . }}'
        text: '{{ template "rackwatch.mail.text" . }}'
        from: ops@example.org
        smarthost: mail.example.org:587
        require_tls: true
        auth_username: ops
        auth_password_file: /etc/alertmanager/secrets/mail-critical-warning.auth_password
  - name: mail-info
    email_configs:
      - send_resolved: false
        to: ops@example.org
        headers:
          subject: '[digest] {{ template "rackwatch.title" . }}'
        html: '{{ template "rackwatch.mail.html" . }}'
        text: '{{ template "rackwatch.mail.text" . }}'
        from: ops@example.org
        smarthost: mail.example.org:587
        require_tls: true
        auth_username: ops
        auth_password_file: /etc/alertmanager/secrets/mail-info.auth_password
  - name: mail-weekly
    email_configs:
      - send_resolved: false
        to: ops@example.org
        headers:
          subject: '{{ template "rackwatch.title" . }}'
        html: '{{ template "rackwatch.week.html" . }}'
        text: '{{ template "rackwatch.week.text" . }}'
        from: ops@example.org
        smarthost: mail.example.org:587
        require_tls: true
        auth_username: ops
        auth_password_file: /etc/alertmanager/secrets/mail-weekly.auth_password
  - name: ntfy-critical
    discord_configs:
      - send_resolved: true
        webhook_url_file: /etc/alertmanager/secrets/ntfy-critical.webhook_url
        title: '{{ template "rackwatch.title" . }}'
        message: '{{ template "rackwatch.page" . }}'
  - name: ntfy-warning
    discord_configs:
      - send_resolved: true
        webhook_url_file: /etc/alertmanager/secrets/ntfy-warning.webhook_url
        title: '{{ template "rackwatch.title" . }}'
        message: '{{ template "rackwatch.page" . }}'
  - name: heartbeat
    webhook_configs:
      - send_resolved: false
        url_file: /etc/alertmanager/secrets/heartbeat.url
