# Alertmanager for the rules in this folder. Replace the addresses, put the secrets into the named files, and choose a
# pager in the line marked "the pager". To use a receiver that is commented out, remove the `#` from its lines, but
# not from the description above it.
# Works with Alertmanager 0.25 and later. Check the file with `amtool check-config alertmanager.yml`, and send a test
# alert with `rackwatch rehearse Outage`.
global:
  resolve_timeout: 5m
  smtp_smarthost: mail.example.net:587
  smtp_from: rackwatch@example.net
  smtp_auth_username: rackwatch@example.net
  smtp_auth_password_file: /etc/alertmanager/smtp-password
  smtp_require_tls: true

# Addresses of Grafana and the runbooks are set in links.tmpl.
templates:
  - templates/*.tmpl

route:
  # Default for alerts without a known severity, which is a mistake in a rule.
  receiver: mail
  # Groups alerts with a common cause, such as a failed PDU or disk shelf, in one notification. Alerts that are muted
  # separately get separate groups, or Alertmanager would send the end of alerts that it has never announced.
  group_by: [cluster, alertname, absent, maintenance]
  group_wait: 30s # long enough to group the alerts about the OSDs of a member
  group_interval: 5m
  repeat_interval: 12h
  routes:
    # Watchdog is sent every minute, because the dead man's switch notifies after five minutes of silence. This must be the first
    # route, so that nothing delays it.
    - matchers: [alertname="Watchdog"]
      receiver: deadmansswitch
      group_by: [cluster]
      group_wait: 0s
      # Alertmanager repeats a notification at the first group_interval after repeat_interval has passed. With one minute for
      # both, it would send Watchdog only every two minutes.
      group_interval: 30s
      repeat_interval: 50s
    # rackwatch posts this alert itself, if a receiver in its `notify` has `weekly_report`. It has the severity none.
    - matchers: [alertname="WeeklyReport"]
      receiver: weekly
      group_by: [cluster, week]
      repeat_interval: 5d # never, because the alert ends after four days
    # MemberInMaintenance is only for inhibition rules of your own.
    - matchers: [severity="none"]
      receiver: nobody
    - matchers: [severity="critical"]
      receiver: pager # the pager: `pager` (PagerDuty), `webhook`, or a receiver that is commented out below
      # Small groups, because a pager notifies only once per group: nobody would notice an alert that joins an acknowledged group.
      group_by: [cluster, alertname, member]
      group_wait: 10s
      group_interval: 1m
      repeat_interval: 4h
      # Critical alerts are also sent by mail.
      continue: true
      routes:
        - matchers: [alertname="Outage"]
          group_by: [cluster, alertname, outage]
        # The healing of a failed member belongs to the incident of its failure.
        - matchers: [alertname=~"MemberOffline|MemberHealedAway"]
          group_by: [cluster, member]
    - matchers: [severity=~"critical|warning"]
      receiver: mail
      #active_time_intervals: [working-hours] # delays mails until working hours, including those about critical alerts
      routes:
        # Each outage is one mail, and as fast as a page.
        - matchers: [alertname="Outage"]
          group_by: [cluster, alertname, outage]
          group_wait: 10s
          group_interval: 1m
          #active_time_intervals: [working-hours] # a route does not inherit them
    # At most one mail a day with minor problems. If the alerts have not changed, it is only repeated after four days.
    - matchers: [severity="info"]
      receiver: digest
      group_by: [cluster]
      group_wait: 30m
      group_interval: 1d
      repeat_interval: 4d # must be shorter than Alertmanager's --data.retention (five days), or the mail repeats at random

#time_intervals:
#  - name: working-hours
#    time_intervals:
#      - weekdays: [monday:friday]
#        times: [{ start_time: "08:00", end_time: "18:00" }]
#        location: Europe/Berlin

# rackwatch doesn't fire an alert that another one explains. It only cannot know whether Prometheus already reports failing scrapes.
inhibit_rules:
  - source_matchers: [alertname="RackwatchDown"]
    target_matchers: [alertname="AlertingInterrupted", name="Prometheus"]
    equal: [cluster]

receivers:
  - name: nobody

  # PagerDuty Events API v2. Use the key of an integration of this type.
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
        # Set explicitly, because the default depends on the version of Alertmanager.
        details:
          alerts: '{{ template "rackwatch.page" . }}'

  # Any receiver of Alertmanager's JSON.
  - name: webhook
    webhook_configs:
      - url: http://127.0.0.1:8080/alerts

  # Incoming webhook of Slack or Mattermost.
  #- name: slack
  #  slack_configs:
  #    - api_url_file: /etc/alertmanager/slack-url
  #      channel: '#alerts'
  #      send_resolved: true
  #      title: '{{ template "rackwatch.slack.title" . }}'
  #      fallback: '{{ template "rackwatch.slack.title" . }}'
  #      title_link: '{{ template "rackwatch.runbook" . }}'
  #      text: '{{ template "rackwatch.slack.page" . }}'
  #      color: '{{ template "rackwatch.color" . }}'
  #      mrkdwn_in: [fallback]

  # Telegram bot: @BotFather creates the token, and the API method getUpdates returns the chat id.
  #- name: telegram
  #  telegram_configs:
  #    - bot_token: TOKEN
  #      chat_id: -1001234567890
  #      parse_mode: ''
  #      message: '{{ template "rackwatch.title" . }}{{ "\n\n" }}{{ template "rackwatch.page" . }}'

  # Discord: create the webhook in the settings of the channel, under Integrations.
  #- name: discord
  #  discord_configs:
  #    - webhook_url: https://discord.com/api/webhooks/NUMBER/TOKEN
  #      title: '{{ template "rackwatch.discord.title" . }}'
  #      message: '{{ template "rackwatch.discord.page" . }}'

  # ntfy needs no account, and takes title and text from a message for Discord. Anyone who knows the topic can read it.
  #- name: ntfy
  #  discord_configs:
  #    - webhook_url: https://ntfy.sh/TOPIC?template=yes&title=%7B%7B(index+.embeds+0).title%7D%7D&message=%7B%7Bprintf+%22%25.999s%22+(index+.embeds+0).description%7D%7D
  #      title: '{{ template "rackwatch.title" . }}'
  #      message: '{{ template "rackwatch.page" . }}'

  # Pushover: priority 2 repeats until the alert is acknowledged.
  #- name: pushover
  #  pushover_configs:
  #    - user_key: USER
  #      token: TOKEN
  #      priority: '{{ if eq .Status "firing" }}2{{ else }}-1{{ end }}'
  #      retry: 1m
  #      expire: 1h
  #      title: '{{ template "rackwatch.title" . }}'
  #      message: '{{ template "rackwatch.page" . }}'
  #      url: '{{ template "rackwatch.runbook" . }}'

  # Opsgenie: closed to new customers, ends in April 2027.
  #- name: opsgenie
  #  opsgenie_configs:
  #    - api_url: https://api.opsgenie.com/ # or api.eu.opsgenie.com
  #      api_key_file: /etc/alertmanager/opsgenie-key
  #      message: '{{ template "rackwatch.title" . }}'
  #      description: '{{ template "rackwatch.page" . }}'
  #      priority: P1
  #      tags: '{{ .CommonLabels.cluster }},{{ .CommonLabels.component }}'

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

  # An external service that notifies you when it receives no more requests, such as healthchecks.io or Dead Man's
  # Snitch.
  - name: deadmansswitch
    webhook_configs:
      - url: https://deadmansswitch.example.net/ping
        send_resolved: false
