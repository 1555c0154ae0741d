# Generated from src/checks, src/rules and the runbooks by `npm run rules`.
# The comment above each alert says when it fires. "Key" is the key under `limits:` in rackwatch.yaml. The thresholds that
# rackwatch applies are not part of the rules: if you change one later, its comment keeps the old value.
groups:
  # DNS: responses of each server at its own address, and at the anycast address that clients use.
  - name: dns
    rules:
      # What each process of rackwatch finds. While it is absent, starts or is too old, and no replica takes over, the series
      # of firing alerts stay. The others only outlast one failed scrape, because their `for` would run on without evidence.
      - record: dns:rackwatch_alert:held
        expr: >-
          label_replace(rackwatch_alert{rule_file="dns"} unless (rackwatch_alert{alert=~"DnsServiceDown|DnsOriginDown"} and on (cluster, instance) instance:rackwatch_answers:cut_off), "alertname", "$1", "alert", "(.*)")
          or (dns:rackwatch_alert:held and on (cluster, job, instance) idelta(up[5m]) == -1 or dns:rackwatch_alert:held and on (cluster, alertname, name, project, role, thing, zone) ALERTS{alertstate="firing"})
          and on (cluster, job, instance) up unless on (cluster, job, instance) rackwatch_replica_rank > 0 unless on (cluster, sources) rackwatch_replica_rank > 0
      # The firing alerts that no replica reports any more, with the reason.
      - record: dns:rackwatch_alert:ended
        expr: >-
          max without (instance, replica, job) (label_replace(rackwatch_alert_ended_info{rule_file="dns"}, "alertname", "$1", "alert", "(.*)"))
          and on (cluster, alertname, name, project, role, thing, zone) ALERTS{alertstate="firing"} unless on (cluster, alertname, name, project, role, thing, zone) dns:rackwatch_alert:held
      # 1 in the first evaluation with that reason. Prometheus only updates annotations while an expression is true, so
      # the alert gets its last series once more. If Prometheus stops instead, the closing message is neutral.
      - record: dns:rackwatch_alert:closing
        expr: (dns:rackwatch_alert:ended unless dns:rackwatch_alert:closing) or 0 * dns:rackwatch_alert:ended
      # The same for all replicas, with the label `explained` if another message covers the fault. A new label would
      # end an alert, so one that has fired stays as it is.
      - record: dns:rackwatch_alert:merged
        expr: >-
          label_replace(max without (instance, replica, job, alert, rule_file, sources, explained_by, away) (dns:rackwatch_alert:held) and on (cluster, alertname, name, project, role, thing, zone) (
          dns:rackwatch_alert:held{explained_by="maintenance"}
          or dns:rackwatch_alert:held{explained_by="cause"} unless on (cluster, instance) instance:rackwatch_answers:cut_off
          or dns:rackwatch_alert:held{explained_by!=""} and on (cluster, job, instance) (instance:rackwatch_replica_rank:speaker or rackwatch_outage_info and on (cluster, outage) ALERTS{alertname="Outage"})
          or dns:rackwatch_alert:held and on (cluster, away) member:rackwatch_alert:away
          ) unless on (cluster, alertname, name, project, role, thing, zone) ALERTS{alertstate="firing", explained=""}, "explained", "true", "", "")
          or ignoring (explained) max without (instance, replica, job, alert, rule_file, sources, explained_by, away) (dns:rackwatch_alert:held)
          or last_over_time(dns:rackwatch_alert:merged[2m30s]) and on (cluster, alertname, name, project, role, thing, zone) dns:rackwatch_alert:closing == 1 and on (cluster, alertname, name, project, role, thing, zone, explained) ALERTS{alertstate="firing"}
      # The time zone of rackwatch, also while it is down. See "Times in messages" in alerts/README.md.
      - record: dns:rackwatch_utc_offset_seconds:last
        expr: topk by (cluster) (1, max by (cluster, utc_offset) (rackwatch_utc_offset_seconds)) or on (cluster) dns:rackwatch_utc_offset_seconds:last and on (cluster) up
      # The local time of the next scrape, for an alert that ends before rackwatch has dated the end of its fault. While
      # rackwatch is absent, the times stay as long as their alerts.
      - record: rackwatch_scrapes:dns_period
        expr: >-
          max without (instance, replica, job) ((rackwatch_alert_last_seen_timestamp_seconds{rule_file="dns"} + clamp_max(idelta(rackwatch_alert_last_seen_timestamp_seconds{rule_file="dns"}[5m]), 120) or rackwatch_alert_last_seen_timestamp_seconds{rule_file="dns"}) + on (cluster) group_left (utc_offset) dns:rackwatch_utc_offset_seconds:last)
          or on (cluster, alert) rackwatch_scrapes:dns_period and on (cluster, alert) (dns:rackwatch_alert:held or dns:rackwatch_alert:ended)

      # Fires when: All authoritative servers or all resolvers are down, or no DNS server answers at an anycast address.
      # Delay: 1m. Key: DnsServiceDown.for
      - alert: DnsServiceDown
        expr: dns:rackwatch_alert:merged{alertname="DnsServiceDown"}
        for: 1m # a route moves to the next server within seconds
        keep_firing_for: 3m
        labels: { severity: critical, component: services }
        annotations:
          summary: No DNS server answers ({{ $labels.role }}{{ with $labels.name }} {{ . }}{{ end }})
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='DnsServiceDown', cluster=%q, role=%q, name=%q})" $labels.cluster $labels.role $labels.name | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            No server with the role {{ $labels.role }} responds to any query{{ with $labels.name }} at the address
            {{ . }}{{ end }}. Everything that needs names fails. Run dig @ADDRESS with the unicast address of each server,
            then check whether the anycast route is announced.
          runbook_url: /runbooks/DnsServiceDown.md
          dashboard_url: /d/rackwatch-dns
          dashboard_panel: "60459" # Servers
          # The state of the alert's cluster and its causes, as on the overview. Notifications start with this text.
          verdict: &dns-verdict >-
            {{ $cluster := $labels.cluster }}{{ range printf "topk(1, rackwatch_verdict{cluster=%q, part='cluster'} == 1)" $cluster | query -}}
            {{ if eq .Labels.state "ok" }}rackwatch finds no outage{{ else if eq .Labels.state "unknown" }}The overall state is unknown{{ else }}The overall state is {{ .Labels.state }}
            {{- range printf "max(rackwatch_verdict_instances_down{cluster=%q}) > 0" $cluster | query }}, with {{ .Value }} instance{{ if ne .Value 1.0 }}s{{ end }} down{{ end }}
            {{- range printf "topk(1, count by (cause_thing) (rackwatch_finding_cause_info{cluster=%q, cause_thing=~'(server|instance|osd|link|supply)[.].+'} and on (cluster, check, thing) rackwatch_finding{state=%q}))" $cluster .Labels.state | query }}
            {{- range printf "topk(1, rackwatch_finding{cluster=%q, thing=%q})" $cluster .Labels.cause_thing | query }}, mainly because of {{ if match "Maintenance|Evacuated" .Labels.check }}the maintenance of {{ end }}{{ reReplaceAll "^default/" "" .Labels.name }}{{ end }}{{ end }}{{ end }}.
            {{- end }}
          # The last minute in which the condition was true, in UTC.
          last_seen: &dns-last_seen '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
          # The same in the time zone of rackwatch.
          last_seen_local: &dns-last_seen_local '{{ range printf "time() + dns:rackwatch_utc_offset_seconds:last{cluster=%q}" $labels.cluster | query }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}'
          fault_period: >-
            {{ with printf "rackwatch_scrapes:dns_period{alert=%q, cluster=%q, role=%q, name=%q}" $labels.alertname $labels.cluster $labels.role $labels.name | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}
          end_reason: '{{ with printf "dns:rackwatch_alert:ended{alert=%q, cluster=%q, role=%q, name=%q}" $labels.alertname $labels.cluster $labels.role $labels.name | query }}{{ sortByLabel "end_reason" . | first | label "end_reason" }}{{ end }}'

      # Fires when: A DNS server does not answer at its own (unicast) address, although its instance runs.
      # Delay: 2m. Key: DnsOriginDown.for
      - alert: DnsOriginDown
        expr: dns:rackwatch_alert:merged{alertname="DnsOriginDown"}
        for: 2m # longer than a restart, or the start of a container that was moved
        keep_firing_for: 3m
        labels: { severity: warning, component: services, absent: "{{ $labels.member }}", scope: member }
        annotations:
          summary: DNS server {{ $labels.name }} does not answer ({{ $labels.role }})
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='DnsOriginDown', cluster=%q, role=%q, project=%q, name=%q})" $labels.cluster $labels.role $labels.project $labels.name | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            {{ $labels.name }}{{ with $labels.member }} on {{ . }} runs, but{{ end }} does not respond at its own address.
            Clients whose anycast route leads to it have no DNS. Read the log of the server in the instance, and withdraw its
            route until it responds.
          runbook_url: /runbooks/DnsOriginDown.md
          dashboard_url: /d/rackwatch-dns
          dashboard_panel: "60459" # Servers
          verdict: *dns-verdict
          last_seen: *dns-last_seen
          last_seen_local: *dns-last_seen_local
          # When the fault began and ended.
          fault_period: &dns-fault_period >-
            {{ with printf "rackwatch_scrapes:dns_period{alert=%q, cluster=%q, role=%q, project=%q, name=%q}" $labels.alertname $labels.cluster $labels.role $labels.project $labels.name | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}
          # Why the alert has ended, for its closing message.
          end_reason: &dns-end_reason '{{ with printf "dns:rackwatch_alert:ended{alert=%q, cluster=%q, role=%q, project=%q, name=%q}" $labels.alertname $labels.cluster $labels.role $labels.project $labels.name | query }}{{ sortByLabel "end_reason" . | first | label "end_reason" }}{{ end }}'

      # Fires when: The server that answers at an anycast address is not one of the monitored DNS servers.
      # Delay: 15m. Key: DnsOriginMismatch.for
      - alert: DnsOriginMismatch
        expr: dns:rackwatch_alert:merged{alertname="DnsOriginMismatch"}
        for: 15m # a new server is unknown for a minute after its route appears, and the finding can last ten more
        keep_firing_for: 3m
        labels: { severity: warning, component: services }
        annotations:
          summary: An unknown server answers at the anycast address {{ $labels.name }}
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='DnsOriginMismatch', cluster=%q, name=%q})" $labels.cluster $labels.name | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            The server that responds at {{ $labels.name }} is none of the known servers. A forgotten or foreign server
            announces the route. dig +nsid @{{ $labels.name }} shows its name, and the route tables show its location.
          runbook_url: /runbooks/DnsOriginMismatch.md
          dashboard_url: /d/rackwatch-dns
          dashboard_panel: "93072" # Servers behind the anycast address
          verdict: *dns-verdict
          last_seen: *dns-last_seen
          last_seen_local: *dns-last_seen_local
          fault_period: >-
            {{ with printf "rackwatch_scrapes:dns_period{alert=%q, cluster=%q, name=%q}" $labels.alertname $labels.cluster $labels.name | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}
          end_reason: '{{ with printf "dns:rackwatch_alert:ended{alert=%q, cluster=%q, name=%q}" $labels.alertname $labels.cluster $labels.name | query }}{{ sortByLabel "end_reason" . | first | label "end_reason" }}{{ end }}'

      # Fires when: A DNS server answers over UDP, but not over TCP.
      # Delay: 10m. Key: DnsTcpFailing.for
      - alert: DnsTcpFailing
        expr: dns:rackwatch_alert:merged{alertname="DnsTcpFailing"}
        for: 10m # a restart, and a few lost packets
        keep_firing_for: 3m
        labels: { severity: warning, component: services, absent: "{{ $labels.member }}", scope: member }
        annotations:
          summary: '{{ reReplaceAll "(^| )default/" "$1" $labels.name }} does not answer DNS by TCP'
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='DnsTcpFailing', cluster=%q, thing=%q})" $labels.cluster $labels.thing | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            Small responses arrive by UDP, but large ones and zone transfers fail. A firewall blocks TCP port 53, or the
            server does not listen there.
          runbook_url: /runbooks/DnsTcpFailing.md
          dashboard_url: /d/rackwatch-dns
          dashboard_panel: "59633" # Faults
          verdict: *dns-verdict
          last_seen: *dns-last_seen
          last_seen_local: *dns-last_seen_local
          fault_period: &dns-fault_period-2 >-
            {{ with printf "rackwatch_scrapes:dns_period{alert=%q, cluster=%q, thing=%q}" $labels.alertname $labels.cluster $labels.thing | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}
          end_reason: &dns-end_reason-2 '{{ with printf "dns:rackwatch_alert:ended{alert=%q, cluster=%q, thing=%q}" $labels.alertname $labels.cluster $labels.thing | query }}{{ sortByLabel "end_reason" . | first | label "end_reason" }}{{ end }}'

      # Fires when: A DNS resolver only answers names from its cache, because it cannot reach other servers.
      # Delay: 5m. Key: DnsRecursionFailing.for
      - alert: DnsRecursionFailing
        expr: dns:rackwatch_alert:merged{alertname="DnsRecursionFailing"}
        for: 5m # a route change or a restart of the uplink
        keep_firing_for: 3m
        labels: { severity: warning, component: services, absent: "{{ $labels.member }}", scope: member }
        annotations:
          summary: '{{ reReplaceAll "(^| )default/" "$1" $labels.name }} resolves only names from its cache'
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='DnsRecursionFailing', cluster=%q, thing=%q})" $labels.cluster $labels.thing | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            The resolver only answers names from its cache, perhaps with expired data, because it cannot reach other servers.
            Check its external connection.
          runbook_url: /runbooks/DnsRecursionFailing.md
          dashboard_url: /d/rackwatch-dns
          dashboard_panel: "59633" # Faults
          verdict: *dns-verdict
          last_seen: *dns-last_seen
          last_seen_local: *dns-last_seen_local
          fault_period: *dns-fault_period-2
          end_reason: *dns-end_reason-2

      # Fires when: The response of a DNS server for a zone or name is wrong.
      # Delay: 5m. Key: DnsAnswerWrong.for
      - alert: DnsAnswerWrong
        expr: dns:rackwatch_alert:merged{alertname="DnsAnswerWrong"}
        for: 5m # ignores a resolver whose default route has just changed, and a zone that is loading
        keep_firing_for: 3m
        labels: { severity: warning, component: services }
        annotations:
          summary: "{{ $labels.name }} answers {{ $labels.zone }}{{ $labels.domain }} incorrectly"
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='DnsAnswerWrong', cluster=%q, role=%q, project=%q, name=%q})" $labels.cluster $labels.role $labels.project $labels.name | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            {{ $labels.name }} responds, but the response for {{ $labels.zone }}{{ $labels.domain }} is wrong. rackwatch
            expects an authoritative SOA record for a zone, a record for a name, and SERVFAIL for a name with an invalid
            signature. An expired zone returns SERVFAIL. dig @ADDRESS {{ $labels.zone }}{{ $labels.domain }} shows the
            response.
          runbook_url: /runbooks/DnsAnswerWrong.md
          dashboard_url: /d/rackwatch-dns
          dashboard_panel: "57435" # Zones and names
          verdict: *dns-verdict
          last_seen: *dns-last_seen
          last_seen_local: *dns-last_seen_local
          fault_period: *dns-fault_period
          end_reason: *dns-end_reason

      # Fires when: A DNS server has an older version of a zone than the other servers.
      # Delay: 20m (5m in rackwatch, then 15m in the rule). Key: DnsSerialLag.for
      - alert: DnsSerialLag
        expr: dns:rackwatch_alert:merged{alertname="DnsSerialLag"}
        for: 15m # a server that missed the notification checks for changes after the refresh time of the zone
        keep_firing_for: 3m
        labels: { severity: warning, component: services }
        annotations:
          summary: "{{ $labels.name }} has an old version of {{ $labels.zone }}"
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='DnsSerialLag', cluster=%q, project=%q, name=%q, zone=%q})" $labels.cluster $labels.project $labels.name $labels.zone | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            {{ $labels.name }} has returned an old version of {{ $labels.zone }} for 15 minutes, so clients get different data
            depending on the server. Search for the transfer in the log of the server.
          runbook_url: /runbooks/DnsSerialLag.md
          dashboard_url: /d/rackwatch-dns
          dashboard_panel: "57435" # Zones and names
          verdict: *dns-verdict
          last_seen: *dns-last_seen
          last_seen_local: *dns-last_seen_local
          fault_period: >-
            {{ with printf "rackwatch_scrapes:dns_period{alert=%q, cluster=%q, project=%q, name=%q, zone=%q}" $labels.alertname $labels.cluster $labels.project $labels.name $labels.zone | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}
          end_reason: '{{ with printf "dns:rackwatch_alert:ended{alert=%q, cluster=%q, project=%q, name=%q, zone=%q}" $labels.alertname $labels.cluster $labels.project $labels.name $labels.zone | query }}{{ sortByLabel "end_reason" . | first | label "end_reason" }}{{ end }}'

      # Fires when: A DNS server answers a zone with a lower serial than before.
      # Delay: 20m (5m in rackwatch, then 15m in the rule). Key: DnsSerialWentBack.for
      - alert: DnsSerialWentBack
        expr: dns:rackwatch_alert:merged{alertname="DnsSerialWentBack"}
        for: 15m # a server that starts with an old file fetches the newest version
        keep_firing_for: 3m
        labels: { severity: warning, component: services, absent: "{{ $labels.member }}", scope: member }
        annotations:
          summary: 'A zone has a lower serial than before: {{ reReplaceAll "(^| )default/" "$1" $labels.name }}'
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='DnsSerialWentBack', cluster=%q, thing=%q})" $labels.cluster $labels.thing | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            Other servers keep the version with the higher serial, and never fetch this one. Clients get old data from them.
            Set a serial that is higher than that of every server.
          runbook_url: /runbooks/DnsSerialWentBack.md
          dashboard_url: /d/rackwatch-dns
          dashboard_panel: "59633" # Faults
          verdict: *dns-verdict
          last_seen: *dns-last_seen
          last_seen_local: *dns-last_seen_local
          fault_period: *dns-fault_period-2
          end_reason: *dns-end_reason-2

      # Fires when: The DNSSEC signatures of a zone are not yet valid, have expired, or have less than 2 days and less
      #   than a quarter of their validity left.
      # Delay: 30m. Key: DnsSignatureExpiring.for
      # Threshold: 2, applied by rackwatch. Key: DnsSignatureExpiring
      - alert: DnsSignatureExpiring
        expr: dns:rackwatch_alert:merged{alertname="DnsSignatureExpiring"}
        for: 30m # time to sign the zone and to transfer it to all servers
        keep_firing_for: 3m
        labels: { severity: warning, component: services, absent: "{{ $labels.member }}", scope: member }
        annotations:
          summary: The DNSSEC signatures of {{ reReplaceAll "(^| )default/" "$1" $labels.name }} expire soon, or have expired
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='DnsSignatureExpiring', cluster=%q, thing=%q})" $labels.cluster $labels.thing | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            After the expiry, validating resolvers answer all names of the zone with SERVFAIL. The signer has stopped, or a
            server does not fetch the new version. Sign the zone again.
          runbook_url: /runbooks/DnsSignatureExpiring.md
          dashboard_url: /d/rackwatch-dns
          dashboard_panel: "59633" # Faults
          verdict: *dns-verdict
          last_seen: *dns-last_seen
          last_seen_local: *dns-last_seen_local
          fault_period: *dns-fault_period-2
          end_reason: *dns-end_reason-2

      # Fires when: The DS records of a zone match none of its DNSSEC keys.
      # Delay: 10m. Key: DnsDelegationBroken.for
      - alert: DnsDelegationBroken
        expr: dns:rackwatch_alert:merged{alertname="DnsDelegationBroken"}
        for: 10m # time for a server to fetch the new keys
        keep_firing_for: 3m
        labels: { severity: warning, component: services, absent: "{{ $labels.member }}", scope: member }
        annotations:
          summary: The DS records of {{ reReplaceAll "(^| )default/" "$1" $labels.name }} match none of its keys
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='DnsDelegationBroken', cluster=%q, thing=%q})" $labels.cluster $labels.thing | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            Validating resolvers answer all names of the zone with SERVFAIL. The zone has new keys, and its parent still has
            the DS records of the old ones. Replace them at the registrar, or restore the old key.
          runbook_url: /runbooks/DnsDelegationBroken.md
          dashboard_url: /d/rackwatch-dns
          dashboard_panel: "59633" # Faults
          verdict: *dns-verdict
          last_seen: *dns-last_seen
          last_seen_local: *dns-last_seen_local
          fault_period: *dns-fault_period-2
          end_reason: *dns-end_reason-2
