# Add these entries to the lists of your own alertmanager.yml, the routes before your own.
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
            - explained="true"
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
          receiver: rackwatch-mail-critical-warning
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
          receiver: rackwatch-ntfy-warning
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
      - alertname=~"BmcPoweredOff|OvnGatewayNotPreferred"
    equal:
      - cluster
      - absent
  - source_matchers:
      - ruleset="rackwatch"
      - alertname=~"MemberInMaintenance|MemberOffline|MemberHealedAway"
    target_matchers:
      - ruleset="rackwatch"
      - alertname=~"HaproxyServerDown|JoinIncomplete|LinkBusy|MemberLossNotSurvivable|OsdLossNotSurvivable|OvnGatewayNotPreferred|RackwatchReplicaDown"
      - absent=""
    equal:
      - cluster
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
receivers:
  - name: rackwatch-nobody
  - name: rackwatch-mail-critical-warning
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
  - name: rackwatch-digest-4c63f6d1d594-42bcad5fdd09-a3208b7a712d
