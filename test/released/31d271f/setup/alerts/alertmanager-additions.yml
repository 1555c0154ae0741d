# Add these entries to the lists of your own alertmanager.yml, the route as the first one.
# They need the rules that `rackwatch configure --for existing` writes.
# Written by `rackwatch configure` from rackwatch.yaml. If you edit this file, it is no longer updated.
templates:
  - /etc/alertmanager/rackwatch/templates/*.tmpl
route:
  routes:
    - matchers:
        - ruleset="rackwatch"
        - cluster=~"lxd|rehearsal"
      receiver: rackwatch-mail-critical-warning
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
          receiver: rackwatch-heartbeat
          group_by:
            - cluster
          group_wait: 0s
          group_interval: 30s
          repeat_interval: 50s
          continue: true
        - matchers:
            - alertname="WeeklyReport"
          receiver: rackwatch-mail-weekly
          group_by:
            - cluster
            - week
          repeat_interval: 5d
          continue: true
        - matchers:
            - severity="none"
          receiver: rackwatch-nobody
        - matchers:
            - severity=~"critical"
          receiver: rackwatch-ntfy-critical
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
          receiver: rackwatch-mail-critical-warning
          continue: true
        - matchers:
            - severity=~"warning"
          receiver: rackwatch-ntfy-warning
          continue: true
        - matchers:
            - severity=~"info"
          receiver: rackwatch-mail-info
          group_by:
            - cluster
          group_wait: 30m
          group_interval: 1d
          repeat_interval: 4d
          continue: true
inhibit_rules:
  - source_matchers:
      - ruleset="rackwatch"
      - alertname=~"MemberInMaintenance|MemberOffline|MemberHealedAway"
    target_matchers:
      - ruleset="rackwatch"
      - severity=~"warning|info"
    equal:
      - cluster
      - absent
  - source_matchers:
      - ruleset="rackwatch"
      - alertname=~"MemberInMaintenance|MemberOffline|MemberHealedAway"
    target_matchers:
      - ruleset="rackwatch"
      - maintenance="expected"
    equal:
      - cluster
      - member
  - source_matchers:
      - ruleset="rackwatch"
      - alertname=~"MemberInMaintenance|MemberOffline|MemberHealedAway"
    target_matchers:
      - ruleset="rackwatch"
      - maintenance="expected"
      - absent=""
    equal:
      - cluster
  - source_matchers:
      - ruleset="rackwatch"
      - alertname=~"CephSilent|CephQuorumLost"
    target_matchers:
      - ruleset="rackwatch"
      - component="ceph"
      - severity="warning"
      - alertname!="CephOsdFlapping"
    equal:
      - cluster
  - source_matchers:
      - ruleset="rackwatch"
      - alertname=~"OvnSilent|OvnDatabaseNoQuorum"
    target_matchers:
      - ruleset="rackwatch"
      - component="ovn"
      - severity="warning"
      - alertname!~"OvnGatewayMoving|OvnNorthdCrashing|OvnTunnelFlapping"
    equal:
      - cluster
  - source_matchers:
      - ruleset="rackwatch"
      - alertname="AllSourcesSilent"
    target_matchers:
      - ruleset="rackwatch"
      - alertname=~"ClusterSilent|MemberSilent|CephSilent|OvnSilent|OvnVswitchSilent|FrrAllRoutersSilent|FrrRouterSilent|TargetSilent"
    equal:
      - cluster
  - source_matchers:
      - ruleset="rackwatch"
      - alertname="AllSourcesSilent"
    target_matchers:
      - ruleset="rackwatch"
      - alertname=~"ProbeFailing|ProbesCutOff|CephQuorumLost|DnsServiceDown|OvnDatabaseNoQuorum"
    equal:
      - cluster
  - source_matchers:
      - ruleset="rackwatch"
      - alertname="ClusterSilent"
    target_matchers:
      - ruleset="rackwatch"
      - alertname="TargetSilent"
    equal:
      - cluster
      - source
  - source_matchers:
      - ruleset="rackwatch"
      - alertname="ClusterSilent"
    target_matchers:
      - ruleset="rackwatch"
      - alertname="TargetSilent"
      - source="node"
    equal:
      - cluster
  - source_matchers:
      - ruleset="rackwatch"
      - alertname="ClusterSilent"
    target_matchers:
      - ruleset="rackwatch"
      - alertname="ProbesCutOff"
    equal:
      - cluster
  - source_matchers:
      - ruleset="rackwatch"
      - alertname="FrrAllRoutersSilent"
    target_matchers:
      - ruleset="rackwatch"
      - alertname="FrrRouterSilent"
    equal:
      - cluster
  - source_matchers:
      - ruleset="rackwatch"
      - alertname="HealedMemberStillPowered"
    target_matchers:
      - ruleset="rackwatch"
      - alertname="MemberHealedAway"
    equal:
      - cluster
      - member
  - source_matchers:
      - ruleset="rackwatch"
      - alertname="EvacuatedMemberUnreachable"
    target_matchers:
      - ruleset="rackwatch"
      - alertname="MaintenanceOverrun"
    equal:
      - cluster
      - member
  - source_matchers:
      - ruleset="rackwatch"
      - alertname="StoragePoolFull"
    target_matchers:
      - ruleset="rackwatch"
      - alertname="StoragePoolNearlyFull"
    equal:
      - cluster
      - member
      - pool
  - source_matchers:
      - ruleset="rackwatch"
      - alertname="DriveFailing"
    target_matchers:
      - ruleset="rackwatch"
      - alertname=~"DriveWornOut|DriveTooHot"
    equal:
      - cluster
      - thing
  - source_matchers:
      - ruleset="rackwatch"
      - alertname=~"CephMonitorDown|CephOsdDown"
    target_matchers:
      - ruleset="rackwatch"
      - alertname="CephHealthWarning"
      - maintenance="expected"
    equal:
      - cluster
  - source_matchers:
      - ruleset="rackwatch"
      - alertname=~"CephFilesystemDown|CephWritesRefused|CephObjectsUnfound|CephPgsInactive"
    target_matchers:
      - ruleset="rackwatch"
      - alertname="CephHealthError"
    equal:
      - cluster
  - source_matchers:
      - ruleset="rackwatch"
      - alertname="CephFilesystemDown"
    target_matchers:
      - ruleset="rackwatch"
      - alertname="RedundancyBelowMinimum"
      - part="ceph_mds"
    equal:
      - cluster
  - source_matchers:
      - ruleset="rackwatch"
      - alertname="CephOsdFull"
    target_matchers:
      - ruleset="rackwatch"
      - alertname="CephOsdNearlyFull"
    equal:
      - cluster
      - osd
  - source_matchers:
      - ruleset="rackwatch"
      - alertname="CephSlowOps"
    target_matchers:
      - ruleset="rackwatch"
      - alertname="CephHealthWarning"
      - check="SLOW_OPS"
    equal:
      - cluster
  - source_matchers:
      - ruleset="rackwatch"
      - alertname="OvnDatabaseNoQuorum"
    target_matchers:
      - ruleset="rackwatch"
      - alertname="OvnDatabaseNoLeader"
    equal:
      - cluster
      - db
  - source_matchers:
      - ruleset="rackwatch"
      - alertname=~"LinkDown|MeshLinkDown"
    target_matchers:
      - ruleset="rackwatch"
      - alertname=~"BondLegLost|MeshBondLegLost"
    equal:
      - cluster
      - member
      - device
  - source_matchers:
      - ruleset="rackwatch"
      - alertname="BgpTransitLost"
    target_matchers:
      - ruleset="rackwatch"
      - alertname=~"BgpTransitPeerDown|BgpTransitSessionDown"
    equal:
      - cluster
      - vrf
      - afi
  - source_matchers:
      - ruleset="rackwatch"
      - alertname="BgpTransitPeerDown"
    target_matchers:
      - ruleset="rackwatch"
      - alertname="BgpTransitSessionDown"
    equal:
      - cluster
      - vrf
      - afi
      - peer
  - source_matchers:
      - ruleset="rackwatch"
      - alertname="BgpTransitSessionDown"
    target_matchers:
      - ruleset="rackwatch"
      - alertname="BfdSessionDown"
    equal:
      - cluster
      - router
      - vrf
      - peer
  - source_matchers:
      - ruleset="rackwatch"
      - alertname="PrefixUnreachable"
    target_matchers:
      - ruleset="rackwatch"
      - alertname="RouteMissing"
    equal:
      - cluster
      - prefix
  - source_matchers:
      - ruleset="rackwatch"
      - alertname="DnsServiceDown"
    target_matchers:
      - ruleset="rackwatch"
      - alertname="RedundancyBelowMinimum"
      - part="anycast_origin"
    equal:
      - cluster
  - source_matchers:
      - ruleset="rackwatch"
      - alertname="DnsOriginDown"
    target_matchers:
      - ruleset="rackwatch"
      - alertname=~"UnboundDown|NsdDown"
    equal:
      - cluster
      - project
      - name
  - source_matchers:
      - ruleset="rackwatch"
      - alertname="NsdZoneExpired"
    target_matchers:
      - ruleset="rackwatch"
      - alertname="DnsAnswerWrong"
    equal:
      - cluster
      - project
      - name
      - zone
  - source_matchers:
      - ruleset="rackwatch"
      - alertname="HaproxyNoServers"
    target_matchers:
      - ruleset="rackwatch"
      - alertname=~"HaproxyServerDown|HaproxyErrors"
    equal:
      - cluster
      - project
      - proxy
  - source_matchers:
      - ruleset="rackwatch"
      - alertname="RackwatchDown"
    target_matchers:
      - ruleset="rackwatch"
      - alertname=~"RackwatchReplicaDown|RackwatchScrapesFailing"
    equal:
      - cluster
  - source_matchers:
      - ruleset="rackwatch"
      - alertname="RackwatchDown"
    target_matchers:
      - ruleset="rackwatch"
      - alertname="AlertingInterrupted"
      - name="Prometheus"
    equal:
      - cluster
  - source_matchers:
      - ruleset="rackwatch"
      - alertname="ProbeFailing"
    target_matchers:
      - ruleset="rackwatch"
      - alertname="ProbeLosingRequests"
    equal:
      - cluster
      - thing
receivers:
  - name: rackwatch-nobody
  - name: rackwatch-mail-critical-warning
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
        auth_password_file: /etc/alertmanager/rackwatch/secrets/mail-critical-warning.auth_password
  - name: rackwatch-mail-info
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
        auth_password_file: /etc/alertmanager/rackwatch/secrets/mail-info.auth_password
  - name: rackwatch-mail-weekly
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
        auth_password_file: /etc/alertmanager/rackwatch/secrets/mail-weekly.auth_password
  - name: rackwatch-ntfy-critical
    discord_configs:
      - send_resolved: true
        webhook_url_file: /etc/alertmanager/rackwatch/secrets/ntfy-critical.webhook_url
        title: '{{ template "rackwatch.title" . }}'
        message: '{{ template "rackwatch.page" . }}'
  - name: rackwatch-ntfy-warning
    discord_configs:
      - send_resolved: true
        webhook_url_file: /etc/alertmanager/rackwatch/secrets/ntfy-warning.webhook_url
        title: '{{ template "rackwatch.title" . }}'
        message: '{{ template "rackwatch.page" . }}'
  - name: rackwatch-heartbeat
    webhook_configs:
      - send_resolved: false
        url_file: /etc/alertmanager/rackwatch/secrets/heartbeat.url
