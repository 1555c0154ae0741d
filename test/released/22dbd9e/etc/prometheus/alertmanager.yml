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
        - test_receiver="mail"
      receiver: mail-critical-warning
      group_by:
        - ...
      group_wait: 0s
      group_interval: 20s
    - matchers:
        - test_receiver="ntfy"
      receiver: ntfy-critical
      group_by:
        - ...
      group_wait: 0s
      group_interval: 20s
    - matchers:
        - test_receiver="heartbeat"
      receiver: heartbeat
      group_by:
        - ...
      group_wait: 0s
      group_interval: 20s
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
        - explained="true"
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
            - alertname="Outage"
          group_by:
            - cluster
            - alertname
            - outage
        - matchers:
            - alertname=~"MemberOffline|MemberHealedAway"
          group_by:
            - cluster
            - member
    - matchers:
        - severity=~"critical|warning"
      receiver: mail-critical-warning
      routes:
        - matchers:
            - alertname="Outage"
          group_by:
            - cluster
            - alertname
            - outage
          group_wait: 10s
          group_interval: 1m
      continue: true
    - matchers:
        - severity=~"warning"
      receiver: ntfy-warning
      routes:
        - matchers:
            - alertname="Outage"
          group_by:
            - cluster
            - alertname
            - outage
          group_wait: 10s
          group_interval: 1m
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
      - alertname=~"BmcPoweredOff|OvnGatewayNotPreferred"
    equal:
      - cluster
      - absent
  - source_matchers:
      - alertname=~"MemberInMaintenance|MemberOffline|MemberHealedAway"
    target_matchers:
      - alertname=~"HaproxyServerDown|JoinIncomplete|LinkBusy|MemberLossNotSurvivable|OsdLossNotSurvivable|OvnGatewayNotPreferred|RackwatchReplicaDown"
      - absent=""
    equal:
      - cluster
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
receivers:
  - name: nobody
  - name: mail-critical-warning
    email_configs:
      - send_resolved: true
        to: ops@example.org
        headers:
          subject: '{{ template "rackwatch.title" . }}'
          importance: '{{ if eq .Status "firing" }}normal{{ else }}low{{ end }}'
        html: '{{ template "rackwatch.mail.html" . }}'
        text: '{{ template "rackwatch.mail.text" . }}'
        from: ops@example.org
        smarthost: mail.example.org:587
        require_tls: true
        auth_username: ops
        auth_password_file: /etc/prometheus/secrets/mail-critical-warning.auth_password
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
        auth_password_file: /etc/prometheus/secrets/mail-info.auth_password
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
        auth_password_file: /etc/prometheus/secrets/mail-weekly.auth_password
  - name: ntfy-critical
    discord_configs:
      - send_resolved: true
        webhook_url_file: /etc/prometheus/secrets/ntfy-critical.webhook_url
        title: '{{ template "rackwatch.title" . }}'
        message: '{{ template "rackwatch.page" . }}'
  - name: ntfy-warning
    discord_configs:
      - send_resolved: true
        webhook_url_file: /etc/prometheus/secrets/ntfy-warning.webhook_url
        title: '{{ template "rackwatch.title" . }}'
        message: '{{ template "rackwatch.page" . }}'
  - name: heartbeat
    webhook_configs:
      - send_resolved: false
        url_file: /etc/prometheus/secrets/heartbeat.url
  - name: rackwatch-digest-4c63f6d1d594-42bcad5fdd09-a3208b7a712d
