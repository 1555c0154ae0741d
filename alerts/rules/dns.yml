# Generated from src/checks and src/rules by `npm run rules`.
#
# DNS: responses of each server at its own address, and at the anycast address that clients use.
groups:
  - name: dns
    rules:
      # Each `rackwatch_scrapes:*` rule records the maximum of all rackwatch replicas. While scrapes fail, it keeps its last
      # values for five minutes (`:lost`). After that, it repeats them for one evaluation every few minutes (`:down`), so that
      # `keep_firing_for` keeps firing alerts active and `for` prevents new ones. See "Failed scrapes" in ../README.md.
      - record: dns:rackwatch_scrapes:lost
        expr: group by (cluster) (last_over_time({__name__=~"rackwatch_(build_info|target_up)"}[5m])) unless on (cluster) {__name__=~"rackwatch_(build_info|target_up)"}
      - record: dns:rackwatch_scrapes:down
        expr: max by (cluster) (up{exporter="rackwatch"} or up{job="rackwatch"} or up and on (cluster, job, instance) last_over_time(rackwatch_build_info[1d])) == 0 unless on (cluster) (last_over_time(rackwatch_build_info[6m]) or last_over_time(dns:rackwatch_scrapes:down[4m]))
      - record: rackwatch_scrapes:dns_up
        expr: max without (instance, replica, job) (dns_up) or rackwatch_scrapes:dns_up and on (cluster) dns:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:dns_up[5m]) and on (cluster) dns:rackwatch_scrapes:down
      - record: rackwatch_scrapes:dns_finding
        expr: max without (instance, replica, job) (max without (part, state) (rackwatch_finding{state!~"unknown|accepted"})) or rackwatch_scrapes:dns_finding and on (cluster) dns:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:dns_finding[5m]) and on (cluster) dns:rackwatch_scrapes:down
      # Aggregated over servers, because one working server is sufficient. Each anycast address counts separately.
      # Only the findings know the groups of servers, if there are several.
      - record: rackwatch_scrapes:dns_service_down
        expr: >-
          max by (cluster, role, name) (rackwatch_scrapes:dns_up{role="anycast"}) == 0
          or max by (cluster, role) (rackwatch_scrapes:dns_up{role!="anycast"}) == 0
          or max by (cluster, role) (label_replace(rackwatch_scrapes:dns_finding{check="DnsServiceDown", thing=~"dns[.](authoritative|resolver)[.].+"}, "role", "$1", "thing", "dns[.]([a-z]+)[.].+")) - 1
      # Scrapes are more than a minute apart. Alerts with `for: 1m` then wait a minute longer, so that they need a second reading.
      # The offset excludes targets that are too new to have five samples.
      - record: dns:rackwatch_scrapes:slow
        expr: min by (cluster) (count_over_time(up[5m30s]) and up offset 5m and on (cluster, job, instance) {__name__=~"rackwatch_(build_info|target_up)"}) < 5
      # Effects of the loss of all servers, which AllSourcesSilent or ClusterSilent reports in one notification.
      - record: rackwatch_scrapes:dns_outage_effect
        expr: max without (instance, replica, job) (rackwatch_finding_cause_info{cause_check="ClusterSilent"}) or rackwatch_scrapes:dns_outage_effect and on (cluster) dns:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:dns_outage_effect[5m]) and on (cluster) dns:rackwatch_scrapes:down
      # Faults that `rackwatch accept` has accepted. The last line of an alert excludes them.
      - record: rackwatch_scrapes:dns_accepted
        expr: max without (instance, replica, job) (rackwatch_alert_accepted_info) or rackwatch_scrapes:dns_accepted and on (cluster) dns:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:dns_accepted[5m]) and on (cluster) dns:rackwatch_scrapes:down
      # The time zone of rackwatch, also while it is down. See "Times in messages" in ../README.md.
      - record: dns:rackwatch_utc_offset_seconds:last
        expr: topk by (cluster) (1, max by (cluster, utc_offset) (rackwatch_utc_offset_seconds)) or on (cluster) dns:rackwatch_utc_offset_seconds:last and on (cluster) up
      # The local time of the next scrape. Prometheus keeps the annotations from the last scrape with a fault, and the
      # next one finds the repair.
      - record: rackwatch_scrapes:dns_period
        expr: max without (instance, replica, job) ((rackwatch_alert_last_seen_timestamp_seconds{rule_file="dns"} + clamp_max(idelta(rackwatch_alert_last_seen_timestamp_seconds{rule_file="dns"}[5m]), 120) or rackwatch_alert_last_seen_timestamp_seconds{rule_file="dns"}) + on (cluster) group_left (utc_offset) dns:rackwatch_utc_offset_seconds:last) or rackwatch_scrapes:dns_period and on (cluster) dns:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:dns_period[5m]) and on (cluster) dns:rackwatch_scrapes:down
      - record: rackwatch_scrapes:dns_anycast_server_known_min10m
        expr: max without (instance, replica, job) (min_over_time(dns_anycast_server_known[10m])) or rackwatch_scrapes:dns_anycast_server_known_min10m and on (cluster) dns:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:dns_anycast_server_known_min10m[5m]) and on (cluster) dns:rackwatch_scrapes:down
      - record: rackwatch_scrapes:dns_answer_correct
        expr: max without (instance, replica, job) (dns_answer_correct) or rackwatch_scrapes:dns_answer_correct and on (cluster) dns:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:dns_answer_correct[5m]) and on (cluster) dns:rackwatch_scrapes:down
      - record: rackwatch_scrapes:dns_zone_serial_lag
        expr: max without (instance, replica, job) (dns_zone_serial_lag) or rackwatch_scrapes:dns_zone_serial_lag and on (cluster) dns:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:dns_zone_serial_lag[5m]) and on (cluster) dns:rackwatch_scrapes:down
      # The alerts whose findings an outage reports. They get the label `explained`, unless they have fired without it.
      - record: dns:rackwatch_alert_explained_info:speaker
        expr: >-
          (rackwatch_alert_explained_info{rule_file="dns"}
          or dns:rackwatch_alert_explained_info:speaker unless on (cluster, job, instance) rackwatch_replica_rank > 0) and on (cluster, job, instance) instance:rackwatch_replica_rank:speaker

      - alert: DnsServiceDown
        expr: >-
          ((rackwatch_scrapes:dns_service_down unless on (cluster) dns:rackwatch_scrapes:slow or rackwatch_scrapes:dns_service_down and rackwatch_scrapes:dns_service_down offset 1m)
          unless on (cluster) rackwatch_scrapes:dns_outage_effect{check="DnsServiceDown"}
          unless on (cluster, role, name) rackwatch_scrapes:dns_accepted{alert="DnsServiceDown"})
          * on (cluster, role, name) group_left (explained) topk by (cluster, role, name) (1, dns:rackwatch_alert_explained_info:speaker{alert="DnsServiceDown"})
          unless on (cluster, role, name) ALERTS{alertname="DnsServiceDown", alertstate="firing", explained=""}
          or ignoring (explained) ((rackwatch_scrapes:dns_service_down unless on (cluster) dns:rackwatch_scrapes:slow or rackwatch_scrapes:dns_service_down and rackwatch_scrapes:dns_service_down offset 1m)
          unless on (cluster) rackwatch_scrapes:dns_outage_effect{check="DnsServiceDown"}
          unless on (cluster, role, name) rackwatch_scrapes:dns_accepted{alert="DnsServiceDown"})
        for: 1m # a route moves to the next server within seconds
        keep_firing_for: 7m # the alerts that it mutes end later, because their data is read once a minute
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
          # The causes of faults and the state of the alert's cluster, as on the overview. Notifications start with this text.
          verdict: &verdict >-
            {{ $cluster := $labels.cluster }}{{ range printf "topk(1, rackwatch_verdict{cluster=%q, part='cluster'} == 1)" $cluster | query -}}
            {{ if eq .Labels.state "ok" }}rackwatch finds no outage{{ else if eq .Labels.state "unknown" }}The overall state is unknown{{ else }}The overall state is {{ .Labels.state }}
            {{- range printf "max(rackwatch_verdict_instances_down{cluster=%q}) > 0" $cluster | query }}, with {{ .Value }} instance{{ if ne .Value 1.0 }}s{{ end }} down{{ end }}
            {{- range printf "topk(1, count by (cause_thing) (rackwatch_finding_cause_info{cluster=%q, cause_thing=~'(server|instance|osd|link|supply)[.].+'} and on (cluster, check, thing) rackwatch_finding{state=%q}))" $cluster .Labels.state | query }}
            {{- range printf "topk(1, rackwatch_finding{cluster=%q, thing=%q})" $cluster .Labels.cause_thing | query }}, mainly because of {{ if match "Maintenance|Evacuated" .Labels.check }}the maintenance of {{ end }}{{ reReplaceAll "^default/" "" .Labels.name }}{{ end }}{{ end }}{{ end }}.
            {{- end }}
          last_seen: '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
          last_seen_local: '{{ range printf "time() + dns:rackwatch_utc_offset_seconds:last{cluster=%q}" $labels.cluster | query }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}'
          fault_period: >-
            {{ with printf "rackwatch_scrapes:dns_period{alert='DnsServiceDown', cluster=%q, role=%q, name=%q}" $labels.cluster $labels.role $labels.name | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}

      - alert: DnsOriginDown
        expr: >-
          ((rackwatch_scrapes:dns_up{role!="anycast"} == 0)
          unless on (cluster, role, project, name) rackwatch_scrapes:dns_accepted{alert="DnsOriginDown"})
          * on (cluster, role, project, name) group_left (explained) topk by (cluster, role, project, name) (1, dns:rackwatch_alert_explained_info:speaker{alert="DnsOriginDown"})
          unless on (cluster, role, project, name) ALERTS{alertname="DnsOriginDown", alertstate="firing", explained=""}
          or ignoring (explained) ((rackwatch_scrapes:dns_up{role!="anycast"} == 0)
          unless on (cluster, role, project, name) rackwatch_scrapes:dns_accepted{alert="DnsOriginDown"})
        for: 2m # longer than a restart, or the start of a container that was moved
        keep_firing_for: 7m # NsdDown and UnboundDown, which it mutes, end later: their data is read once a minute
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
          verdict: *verdict
          last_seen: '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
          last_seen_local: '{{ range printf "time() + dns:rackwatch_utc_offset_seconds:last{cluster=%q}" $labels.cluster | query }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}'
          fault_period: >-
            {{ with printf "rackwatch_scrapes:dns_period{alert='DnsOriginDown', cluster=%q, role=%q, project=%q, name=%q}" $labels.cluster $labels.role $labels.project $labels.name | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}

      # Queries to the anycast address reach different servers, so an unknown server answers only some of them.
      - alert: DnsOriginMismatch
        expr: >-
          ((rackwatch_scrapes:dns_anycast_server_known_min10m == 0)
          unless on (cluster, name) rackwatch_scrapes:dns_accepted{alert="DnsOriginMismatch"})
          * on (cluster, name) group_left (explained) topk by (cluster, name) (1, dns:rackwatch_alert_explained_info:speaker{alert="DnsOriginMismatch"})
          unless on (cluster, name) ALERTS{alertname="DnsOriginMismatch", alertstate="firing", explained=""}
          or ignoring (explained) ((rackwatch_scrapes:dns_anycast_server_known_min10m == 0)
          unless on (cluster, name) rackwatch_scrapes:dns_accepted{alert="DnsOriginMismatch"})
        for: 15m # a new server is unknown for a minute after its route appears, and the 10m minimum stays 0 for ten more
        keep_firing_for: 5m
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
          verdict: *verdict
          last_seen: '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
          last_seen_local: '{{ range printf "time() + dns:rackwatch_utc_offset_seconds:last{cluster=%q}" $labels.cluster | query }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}'
          fault_period: >-
            {{ with printf "rackwatch_scrapes:dns_period{alert='DnsOriginMismatch', cluster=%q, name=%q}" $labels.cluster $labels.name | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}

      - alert: DnsTcpFailing
        expr: >-
          (rackwatch_scrapes:dns_finding{check="DnsTcpFailing"} == 1)
          * on (cluster, thing) group_left (explained) topk by (cluster, thing) (1, dns:rackwatch_alert_explained_info:speaker{alert="DnsTcpFailing"})
          unless on (cluster, thing) ALERTS{alertname="DnsTcpFailing", alertstate="firing", explained=""}
          or ignoring (explained) (rackwatch_scrapes:dns_finding{check="DnsTcpFailing"} == 1)
        for: 10m # a restart, and a few lost packets
        keep_firing_for: 5m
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
          verdict: *verdict
          last_seen: '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
          last_seen_local: '{{ range printf "time() + dns:rackwatch_utc_offset_seconds:last{cluster=%q}" $labels.cluster | query }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}'
          fault_period: >-
            {{ with printf "rackwatch_scrapes:dns_period{alert='DnsTcpFailing', cluster=%q, thing=%q}" $labels.cluster $labels.thing | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}

      - alert: DnsRecursionFailing
        expr: >-
          (rackwatch_scrapes:dns_finding{check="DnsRecursionFailing"} == 1)
          * on (cluster, thing) group_left (explained) topk by (cluster, thing) (1, dns:rackwatch_alert_explained_info:speaker{alert="DnsRecursionFailing"})
          unless on (cluster, thing) ALERTS{alertname="DnsRecursionFailing", alertstate="firing", explained=""}
          or ignoring (explained) (rackwatch_scrapes:dns_finding{check="DnsRecursionFailing"} == 1)
        for: 5m # a route change or a restart of the uplink
        keep_firing_for: 5m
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
          verdict: *verdict
          last_seen: '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
          last_seen_local: '{{ range printf "time() + dns:rackwatch_utc_offset_seconds:last{cluster=%q}" $labels.cluster | query }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}'
          fault_period: >-
            {{ with printf "rackwatch_scrapes:dns_period{alert='DnsRecursionFailing', cluster=%q, thing=%q}" $labels.cluster $labels.thing | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}

      - alert: DnsAnswerWrong
        expr: >-
          ((rackwatch_scrapes:dns_answer_correct{role!="anycast"} == 0
          and on (cluster, project, name, role) rackwatch_scrapes:dns_up == 1)
          unless on (cluster, role, project, name) rackwatch_scrapes:dns_accepted{alert="DnsAnswerWrong"})
          * on (cluster, role, project, name) group_left (explained) topk by (cluster, role, project, name) (1, dns:rackwatch_alert_explained_info:speaker{alert="DnsAnswerWrong"})
          unless on (cluster, role, project, name) ALERTS{alertname="DnsAnswerWrong", alertstate="firing", explained=""}
          or ignoring (explained) ((rackwatch_scrapes:dns_answer_correct{role!="anycast"} == 0
          and on (cluster, project, name, role) rackwatch_scrapes:dns_up == 1)
          unless on (cluster, role, project, name) rackwatch_scrapes:dns_accepted{alert="DnsAnswerWrong"})
        for: 5m # ignores a resolver whose default route has just changed, and a zone that is loading
        keep_firing_for: 5m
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
          verdict: *verdict
          last_seen: '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
          last_seen_local: '{{ range printf "time() + dns:rackwatch_utc_offset_seconds:last{cluster=%q}" $labels.cluster | query }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}'
          fault_period: >-
            {{ with printf "rackwatch_scrapes:dns_period{alert='DnsAnswerWrong', cluster=%q, role=%q, project=%q, name=%q}" $labels.cluster $labels.role $labels.project $labels.name | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}

      # Ignores a server whose lag has decreased within ten minutes, because it still transfers the zone. Some zones
      # never have the same serial on all servers: LXD and Incus use the current time as the serial of a network
      # zone.
      - alert: DnsSerialLag
        expr: >-
          ((rackwatch_scrapes:dns_zone_serial_lag > 0 unless resets(rackwatch_scrapes:dns_zone_serial_lag[10m]) > 0)
          unless on (cluster, project, name, zone) rackwatch_scrapes:dns_accepted{alert="DnsSerialLag"})
          * on (cluster, project, name, zone) group_left (explained) topk by (cluster, project, name, zone) (1, dns:rackwatch_alert_explained_info:speaker{alert="DnsSerialLag"})
          unless on (cluster, project, name, zone) ALERTS{alertname="DnsSerialLag", alertstate="firing", explained=""}
          or ignoring (explained) ((rackwatch_scrapes:dns_zone_serial_lag > 0 unless resets(rackwatch_scrapes:dns_zone_serial_lag[10m]) > 0)
          unless on (cluster, project, name, zone) rackwatch_scrapes:dns_accepted{alert="DnsSerialLag"})
        for: 15m # a server that missed the notification checks for changes after the refresh time of the zone
        keep_firing_for: 5m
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
          verdict: *verdict
          last_seen: '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
          last_seen_local: '{{ range printf "time() + dns:rackwatch_utc_offset_seconds:last{cluster=%q}" $labels.cluster | query }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}'
          fault_period: >-
            {{ with printf "rackwatch_scrapes:dns_period{alert='DnsSerialLag', cluster=%q, project=%q, name=%q, zone=%q}" $labels.cluster $labels.project $labels.name $labels.zone | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}

      - alert: DnsSerialWentBack
        expr: >-
          (rackwatch_scrapes:dns_finding{check="DnsSerialWentBack"} == 1)
          * on (cluster, thing) group_left (explained) topk by (cluster, thing) (1, dns:rackwatch_alert_explained_info:speaker{alert="DnsSerialWentBack"})
          unless on (cluster, thing) ALERTS{alertname="DnsSerialWentBack", alertstate="firing", explained=""}
          or ignoring (explained) (rackwatch_scrapes:dns_finding{check="DnsSerialWentBack"} == 1)
        for: 15m # a server that starts with an old file fetches the newest version
        keep_firing_for: 5m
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
          verdict: *verdict
          last_seen: '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
          last_seen_local: '{{ range printf "time() + dns:rackwatch_utc_offset_seconds:last{cluster=%q}" $labels.cluster | query }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}'
          fault_period: >-
            {{ with printf "rackwatch_scrapes:dns_period{alert='DnsSerialWentBack', cluster=%q, thing=%q}" $labels.cluster $labels.thing | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}

      - alert: DnsSignatureExpiring
        expr: >-
          (rackwatch_scrapes:dns_finding{check="DnsSignatureExpiring"} == 1)
          * on (cluster, thing) group_left (explained) topk by (cluster, thing) (1, dns:rackwatch_alert_explained_info:speaker{alert="DnsSignatureExpiring"})
          unless on (cluster, thing) ALERTS{alertname="DnsSignatureExpiring", alertstate="firing", explained=""}
          or ignoring (explained) (rackwatch_scrapes:dns_finding{check="DnsSignatureExpiring"} == 1)
        for: 30m # time to sign the zone and to transfer it to all servers
        keep_firing_for: 5m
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
          verdict: *verdict
          last_seen: '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
          last_seen_local: '{{ range printf "time() + dns:rackwatch_utc_offset_seconds:last{cluster=%q}" $labels.cluster | query }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}'
          fault_period: >-
            {{ with printf "rackwatch_scrapes:dns_period{alert='DnsSignatureExpiring', cluster=%q, thing=%q}" $labels.cluster $labels.thing | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}

      - alert: DnsDelegationBroken
        expr: >-
          (rackwatch_scrapes:dns_finding{check="DnsDelegationBroken"} == 1)
          * on (cluster, thing) group_left (explained) topk by (cluster, thing) (1, dns:rackwatch_alert_explained_info:speaker{alert="DnsDelegationBroken"})
          unless on (cluster, thing) ALERTS{alertname="DnsDelegationBroken", alertstate="firing", explained=""}
          or ignoring (explained) (rackwatch_scrapes:dns_finding{check="DnsDelegationBroken"} == 1)
        for: 10m # time for a server to fetch the new keys
        keep_firing_for: 5m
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
          verdict: *verdict
          last_seen: '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
          last_seen_local: '{{ range printf "time() + dns:rackwatch_utc_offset_seconds:last{cluster=%q}" $labels.cluster | query }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}'
          fault_period: >-
            {{ with printf "rackwatch_scrapes:dns_period{alert='DnsDelegationBroken', cluster=%q, thing=%q}" $labels.cluster $labels.thing | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}
