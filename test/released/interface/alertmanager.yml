global:
  resolve_timeout: 5m
  smtp_smarthost: mail.example.net:587
  smtp_from: rackwatch@example.net
  smtp_auth_username: rackwatch@example.net
  smtp_auth_password_file: /etc/alertmanager/smtp-password
  smtp_require_tls: true
templates:
  - templates/*.tmpl
route:
  receiver: mail
  group_by: [cluster, alertname, absent, maintenance]
  group_wait: 30s # long enough to group the alerts about the OSDs of a member, and for the alerts that mute them to arrive
  group_interval: 5m
  repeat_interval: 12h
  routes:
    - matchers: [alertname="Watchdog"]
      receiver: deadmansswitch
      group_by: [cluster]
      group_wait: 0s
      group_interval: 30s
      repeat_interval: 50s
    - matchers: [alertname="WeeklyReport"]
      receiver: weekly
      group_by: [cluster, week]
      repeat_interval: 5d # never, because the alert ends after four days
    - matchers: [severity="none"]
      receiver: nobody
    - matchers: [explained="true"]
      receiver: nobody
    - matchers: [severity="critical"]
      receiver: pager # the pager: `pager` (PagerDuty), `webhook`, or a receiver that is commented out below
      group_by: [cluster, alertname, member]
      group_wait: 10s
      group_interval: 1m
      repeat_interval: 4h
      continue: true
      routes:
        - matchers: [alertname="Outage"]
          group_by: [cluster, alertname, outage]
        - matchers: [alertname=~"MemberOffline|MemberHealedAway"]
          group_by: [cluster, member]
    - matchers: [severity=~"critical|warning"]
      receiver: mail
      routes:
        - matchers: [alertname="Outage"]
          group_by: [cluster, alertname, outage]
          group_wait: 10s
          group_interval: 1m
    - matchers: [severity="info"]
      receiver: digest
      group_by: [cluster]
      group_wait: 30m
      group_interval: 1d
      repeat_interval: 4d # must be shorter than Alertmanager's --data.retention (five days), or the mail repeats at random
inhibit_rules:
  - source_matchers: [alertname=~"MemberInMaintenance|MemberOffline|MemberHealedAway"]
    target_matchers: [alertname=~"BmcPoweredOff|OvnGatewayNotPreferred"]
    equal: [cluster, absent]
  - source_matchers: [alertname=~"MemberInMaintenance|MemberOffline|MemberHealedAway"]
    target_matchers:
      - alertname=~"HaproxyServerDown|JoinIncomplete|LinkBusy|MemberLossNotSurvivable|OsdLossNotSurvivable|OvnGatewayNotPreferred|RackwatchReplicaDown"
      - absent=""
    equal: [cluster]
  - source_matchers: [alertname="RackwatchDown"]
    target_matchers: [alertname=~"RackwatchReplicaDown|RackwatchScrapesFailing"]
    equal: [cluster]
  - source_matchers: [alertname="RackwatchDown"]
    target_matchers: [alertname="AlertingInterrupted", name="Prometheus"]
    equal: [cluster]
receivers:
  - name: nobody
  - name: pager
    pagerduty_configs:
      - url: https://events.pagerduty.com/v2/enqueue # or events.eu.pagerduty.com
        routing_key_file: /etc/alertmanager/pagerduty-key
        description: '{{ template "rackwatch.title" . }}'
        severity: '{{ if eq .CommonLabels.severity "warning" }}warning{{ else }}critical{{ end }}'
        class: '{{ .CommonLabels.alertname }}'
        component: '{{ .CommonLabels.component }}'
        group: '{{ .CommonLabels.member }}'
        links:
          - href: '{{ template "rackwatch.runbook" . }}'
            text: Runbook
          - href: '{{ template "rackwatch.dashboard" . }}'
            text: Dashboard
        details:
          alerts: '{{ template "rackwatch.page" . }}'
  - name: webhook
    webhook_configs:
      - url: http://127.0.0.1:8080/alerts
  - name: mail
    email_configs:
      - to: operator@example.net
        send_resolved: true
        headers:
          subject: '{{ template "rackwatch.title" . }}'
          importance: '{{ if eq .Status "firing" }}normal{{ else }}low{{ end }}'
        html: '{{ template "rackwatch.mail.html" . }}'
        text: '{{ template "rackwatch.mail.text" . }}'
  - name: digest
    email_configs:
      - to: operator@example.net
        send_resolved: false
        headers:
          subject: '[digest] {{ template "rackwatch.title" . }}'
        html: '{{ template "rackwatch.mail.html" . }}'
        text: '{{ template "rackwatch.mail.text" . }}'
  - name: weekly
    email_configs:
      - to: operator@example.net
        send_resolved: false
        headers:
          subject: '{{ template "rackwatch.title" . }}'
        html: '{{ template "rackwatch.week.html" . }}'
        text: '{{ template "rackwatch.week.text" . }}'
  - name: deadmansswitch
    webhook_configs:
      - url: https://deadmansswitch.example.net/ping
        send_resolved: false
