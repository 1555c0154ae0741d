# Written by `rackwatch configure` from rackwatch.yaml. If you edit this file, it is no longer updated.
# The comment above each alert says when it fires. "Key" is the key under `limits:` in rackwatch.yaml. The thresholds that
# rackwatch applies are not part of the rules: if you change one later, its comment keeps the old value.
groups:
  # Metrics of node_exporter on the members, which prometheus.yml scrapes or rackwatch reads.
  # `instance` identifies the host: only the scrape job in prometheus.yml adds the label `member`, and your own
  # job may not.
  - name: hosts
    rules:
      # What each process of rackwatch finds. While it is absent, starts or is too old, and no replica takes over, the series
      # of firing alerts stay. The others only outlast one failed scrape, because their `for` would run on without evidence.
      - record: hosts:rackwatch_alert:held
        expr: >-
          label_replace(rackwatch_alert{rule_file="hosts"}, "alertname", "$1", "alert", "(.*)")
          or (hosts:rackwatch_alert:held and on (cluster, job, instance) idelta(up[5m]) == -1 or hosts:rackwatch_alert:held and on (cluster, alertname, device, member, mountpoint, thing, zpool) ALERTS{alertstate="firing"})
          and on (cluster, job, instance) up unless on (cluster, job, instance) rackwatch_replica_rank > 0 unless on (cluster, sources) rackwatch_replica_rank > 0
      # The firing alerts that no replica reports any more, with the reason.
      - record: hosts:rackwatch_alert:ended
        expr: >-
          max without (instance, replica, job) (label_replace(rackwatch_alert_ended_info{rule_file="hosts"}, "alertname", "$1", "alert", "(.*)"))
          and on (cluster, alertname, device, member, mountpoint, thing, zpool) ALERTS{alertstate="firing"} unless on (cluster, alertname, device, member, mountpoint, thing, zpool) hosts:rackwatch_alert:held
      # 1 in the first evaluation with that reason. Prometheus only updates annotations while an expression is true, so
      # the alert gets its last series once more. If Prometheus stops instead, the closing message is neutral.
      - record: hosts:rackwatch_alert:closing
        expr: (hosts:rackwatch_alert:ended unless hosts:rackwatch_alert:closing) or 0 * hosts:rackwatch_alert:ended
      # The same for all replicas, with the label `explained` if another message covers the fault. A new label would
      # end an alert, so one that has fired stays as it is.
      - record: hosts:rackwatch_alert:merged
        expr: >-
          label_replace(max without (instance, replica, job, alert, rule_file, sources, explained_by, away) (hosts:rackwatch_alert:held) and on (cluster, alertname, device, member, mountpoint, thing, zpool) (
          hosts:rackwatch_alert:held{explained_by="maintenance"}
          or hosts:rackwatch_alert:held{explained_by="cause"} unless on (cluster, instance) instance:rackwatch_answers:cut_off
          or hosts:rackwatch_alert:held{explained_by!=""} and on (cluster, job, instance) (instance:rackwatch_replica_rank:speaker or rackwatch_outage_info and on (cluster, outage) ALERTS{alertname="Outage"})
          or hosts:rackwatch_alert:held and on (cluster, away) member:rackwatch_alert:away
          ) unless on (cluster, alertname, device, member, mountpoint, thing, zpool) ALERTS{alertstate="firing", explained=""}, "explained", "true", "", "")
          or ignoring (explained) max without (instance, replica, job, alert, rule_file, sources, explained_by, away) (hosts:rackwatch_alert:held)
          or last_over_time(hosts:rackwatch_alert:merged[2m30s]) and on (cluster, alertname, device, member, mountpoint, thing, zpool) hosts:rackwatch_alert:closing == 1 and on (cluster, alertname, device, member, mountpoint, thing, zpool, explained) ALERTS{alertstate="firing"}
      - record: host:node_zfs_zpool_state:not_online
        expr: max without (replica, job, state) (node_zfs_zpool_state{state!="online"}) or host:node_zfs_zpool_state:not_online and on (cluster, instance) max_over_time(up[5m]) > up
      # Each `rackwatch_scrapes:*` rule records the maximum of all rackwatch replicas. While scrapes fail, it keeps its last
      # values for five minutes (`:lost`). After that, it repeats them for one evaluation every few minutes (`:down`), so that
      # `keep_firing_for` keeps firing alerts active and `for` prevents new ones. See "Failed scrapes" in alerts/README.md.
      - record: hosts:rackwatch_scrapes:lost
        expr: group by (cluster) (last_over_time({__name__=~"rackwatch_build_info|rackwatch_target_up"}[5m])) unless on (cluster) {__name__=~"rackwatch_build_info|rackwatch_target_up"}
      - record: hosts:rackwatch_scrapes:down
        expr: max by (cluster) (up{exporter="rackwatch"} or up{job="rackwatch"} or up and on (cluster, job, instance) instance:rackwatch_scrapes:success_ratio2m) == 0 unless on (cluster) (last_over_time(rackwatch_build_info[6m]) or last_over_time(hosts:rackwatch_scrapes:down[2m30s]))
      # Faults that `rackwatch accept` has accepted. The last line of an alert excludes them.
      - record: rackwatch_scrapes:hosts_accepted
        expr: max without (instance, replica, job) (rackwatch_alert_accepted_info) or rackwatch_scrapes:hosts_accepted and on (cluster) hosts:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:hosts_accepted[5m]) and on (cluster) hosts:rackwatch_scrapes:down
      # The time zone of rackwatch, also while it is down. See "Times in messages" in alerts/README.md.
      - record: hosts:rackwatch_utc_offset_seconds:last
        expr: topk by (cluster) (1, max by (cluster, utc_offset) (rackwatch_utc_offset_seconds)) or on (cluster) hosts:rackwatch_utc_offset_seconds:last and on (cluster) up
      # The local time of the next scrape, for an alert that ends before rackwatch has dated the end of its fault. While
      # rackwatch is absent, the times stay as long as their alerts.
      - record: rackwatch_scrapes:hosts_period
        expr: >-
          max without (instance, replica, job) ((rackwatch_alert_last_seen_timestamp_seconds{rule_file="hosts"} + clamp_max(idelta(rackwatch_alert_last_seen_timestamp_seconds{rule_file="hosts"}[5m]), 120) or rackwatch_alert_last_seen_timestamp_seconds{rule_file="hosts"}) + on (cluster) group_left (utc_offset) hosts:rackwatch_utc_offset_seconds:last)
          or on (cluster, alert) rackwatch_scrapes:hosts_period and on (cluster, alert) (hosts:rackwatch_alert:held or hosts:rackwatch_alert:ended)
      - record: host:node_timex_sync_status:newest
        expr: max without (replica, job) (node_timex_sync_status) or host:node_timex_sync_status:newest and on (cluster, instance) max_over_time(up[5m]) > up
      - record: host:node_timex_maxerror_seconds:newest
        expr: max without (replica, job) (node_timex_maxerror_seconds) or host:node_timex_maxerror_seconds:newest and on (cluster, instance) max_over_time(up[5m]) > up
      - record: host:node_md_disks:missing
        expr: max without (replica, job) (node_md_disks_required - ignoring (state) node_md_disks{state="active"}) or host:node_md_disks:missing and on (cluster, instance) max_over_time(up[5m]) > up
      - record: host:node_filesystem_used:ratio
        expr: max without (replica, job) (1 - node_filesystem_avail_bytes{mountpoint=~"/|/var(/log|/lib|/lib/ceph|/snap|/snap/lxd|/snap/lxd/common)?|/var/(lib/lxd|lib/incus|snap/lxd/common/lxd)(/database)?", fstype!="tmpfs"} / (node_filesystem_size_bytes > 0) unless node_filesystem_readonly == 1) or host:node_filesystem_used:ratio and on (cluster, instance) max_over_time(up[5m]) > up
      # The alerts with PromQL that need no message. They get the label `explained`, unless they have fired without it.
      - record: hosts:rackwatch_alert_explained_info:speaker
        expr: >-
          (rackwatch_alert_explained_info{rule_file="hosts"}
          or hosts:rackwatch_alert_explained_info:speaker unless on (cluster, job, instance) rackwatch_replica_rank > 0) and on (cluster, job, instance) instance:rackwatch_replica_rank:speaker

      # Fires when: A ZFS pool of a member is not online.
      # Delay: 5m. Key: HostZfsPoolUnhealthy.for
      # Aggregated over the states, so that a pool that gets worse remains one alert.
      - alert: HostZfsPoolUnhealthy
        expr: >-
          ((host:node_zfs_zpool_state:not_online == 1)
          unless on (cluster, member, zpool) rackwatch_scrapes:hosts_accepted{alert="HostZfsPoolUnhealthy"})
          * on (cluster, member, zpool) group_left (explained) topk by (cluster, member, zpool) (1, hosts:rackwatch_alert_explained_info:speaker{alert="HostZfsPoolUnhealthy"})
          unless on (cluster, member, zpool) ALERTS{alertname="HostZfsPoolUnhealthy", alertstate="firing", explained=""}
          or ignoring (explained) ((host:node_zfs_zpool_state:not_online == 1)
          unless on (cluster, member, zpool) rackwatch_scrapes:hosts_accepted{alert="HostZfsPoolUnhealthy"})
          or on (cluster, member, zpool) hosts:rackwatch_alert:merged{alertname="HostZfsPoolUnhealthy"}
        for: 5m # ignores a disk that returns after a reset
        keep_firing_for: 3m
        labels: { severity: warning, component: hardware }
        annotations:
          summary: The ZFS pool {{ $labels.zpool }} of {{ or $labels.member $labels.instance }} is not online
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='HostZfsPoolUnhealthy', cluster=%q, member=%q, zpool=%q})" $labels.cluster $labels.member $labels.zpool | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            The pool has lost a disk, and may not survive the loss of another one, or it serves no data at all. zpool status
            {{ $labels.zpool }} shows the disks.
          card_url: http://rackwatch.example.org:9947/faults/HostZfsPoolUnhealthy?member={{ $labels.member | urlquery }}&zpool={{ $labels.zpool | urlquery }}
          runbook_url: http://rackwatch.example.org:9947/runbooks/HostZfsPoolUnhealthy.md
          dashboard_url: http://rackwatch.example.org:9947/
          dashboard_panel: "25210" # ZFS pools
          # The state of the alert's cluster and its causes, as on the overview. Notifications start with this text.
          verdict: &hosts-verdict >-
            {{ $cluster := $labels.cluster }}{{ range printf "topk(1, rackwatch_verdict{cluster=%q, part='cluster'} == 1)" $cluster | query -}}
            {{ if eq .Labels.state "ok" }}rackwatch finds no outage{{ else if eq .Labels.state "unknown" }}The overall state is unknown{{ else }}The overall state is {{ .Labels.state }}
            {{- range printf "max(rackwatch_verdict_instances_down{cluster=%q}) > 0" $cluster | query }}, with {{ .Value }} instance{{ if ne .Value 1.0 }}s{{ end }} down{{ end }}
            {{- range printf "topk(1, count by (cause_thing) (rackwatch_finding_cause_info{cluster=%q, cause_thing=~'(server|instance|osd|link|supply)[.].+'} and on (cluster, check, thing) rackwatch_finding{state=%q}))" $cluster .Labels.state | query }}
            {{- range printf "topk(1, rackwatch_finding{cluster=%q, thing=%q})" $cluster .Labels.cause_thing | query }}, mainly because of {{ if match "Maintenance|Evacuated" .Labels.check }}the maintenance of {{ end }}{{ reReplaceAll "^default/" "" .Labels.name }}{{ end }}{{ end }}{{ end }}.
            {{- end }}
          # The last minute in which the condition was true, in UTC.
          last_seen: &hosts-last_seen '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
          # The same in the time zone of rackwatch.
          last_seen_local: &hosts-last_seen_local '{{ range printf "time() + hosts:rackwatch_utc_offset_seconds:last{cluster=%q}" $labels.cluster | query }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}'
          fault_period: >-
            {{ with printf "rackwatch_scrapes:hosts_period{alert='HostZfsPoolUnhealthy', cluster=%q, member=%q, zpool=%q}" $labels.cluster $labels.member $labels.zpool | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}
          end_reason: "{{ with printf \"hosts:rackwatch_alert:ended{alert='HostZfsPoolUnhealthy', cluster=%q, member=%q, zpool=%q}\" $labels.cluster $labels.member $labels.zpool | query }}{{ sortByLabel \"end_reason\" . | first | label \"end_reason\" }}{{ end }}"

      # Fires when: The clock of a member is not synchronised with a time server, and the kernel's estimate of its
      #   maximum error has reached 16 s.
      # Delay: 15m. Key: HostClockFree.for
      # Threshold: 16. Key: HostClockFree
      # Without `rtcsync`, chrony does not set the kernel's sync status, so the rule also checks the maximum error.
      # That reaches 16 s, the limit of the kernel, only if nothing adjusts the clock.
      - alert: HostClockFree
        expr: host:node_timex_sync_status:newest == 0 unless host:node_timex_maxerror_seconds:newest < 16
        for: 15m # after a boot, synchronisation takes some time
        keep_firing_for: 5m
        labels: { severity: warning, component: lxd }
        annotations:
          summary: The clock of {{ or $labels.member $labels.instance }} is not synchronised
          description: >-
            The kernel of {{ or $labels.member $labels.instance }} has reported for 15 minutes that its clock is not
            synchronised. It drifts by up to some seconds a day. chronyc sources on that server
            shows which time servers respond.
          runbook_url: http://rackwatch.example.org:9947/runbooks/HostClockFree.md
          dashboard_url: http://rackwatch.example.org:9947/
          dashboard_panel: "92003" # NTP sync
          verdict: *hosts-verdict
          last_seen: *hosts-last_seen
          last_seen_local: *hosts-last_seen_local

      # Fires when: A RAID array of a member's system disks is degraded.
      # Delay: 5m. Key: HostArrayDegraded.for
      - alert: HostArrayDegraded
        expr: >-
          ((host:node_md_disks:missing > 0)
          unless on (cluster, member, device) rackwatch_scrapes:hosts_accepted{alert="HostArrayDegraded"})
          * on (cluster, member, device) group_left (explained) topk by (cluster, member, device) (1, hosts:rackwatch_alert_explained_info:speaker{alert="HostArrayDegraded"})
          unless on (cluster, member, device) ALERTS{alertname="HostArrayDegraded", alertstate="firing", explained=""}
          or ignoring (explained) ((host:node_md_disks:missing > 0)
          unless on (cluster, member, device) rackwatch_scrapes:hosts_accepted{alert="HostArrayDegraded"})
          or on (cluster, member, device) hosts:rackwatch_alert:merged{alertname="HostArrayDegraded"}
        for: 5m # ignores a disk that returns after a reset
        keep_firing_for: 3m
        labels: { severity: warning, component: hardware }
        annotations:
          summary: "{{ or $labels.member $labels.instance }}'s RAID array {{ $labels.device }} {{ if $labels.check }}is degraded{{ else }}lacks {{ $value }} of its disks{{ end }}"
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='HostArrayDegraded', cluster=%q, member=%q, device=%q})" $labels.cluster $labels.member $labels.device | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            This RAID array may not survive the loss of another disk. /proc/mdstat shows the missing disk, and whether the
            array is being rebuilt.
          card_url: http://rackwatch.example.org:9947/faults/HostArrayDegraded?member={{ $labels.member | urlquery }}&device={{ $labels.device | urlquery }}
          runbook_url: http://rackwatch.example.org:9947/runbooks/HostArrayDegraded.md
          dashboard_url: http://rackwatch.example.org:9947/
          dashboard_panel: "58320" # Software RAID
          verdict: *hosts-verdict
          last_seen: *hosts-last_seen
          last_seen_local: *hosts-last_seen_local
          fault_period: >-
            {{ with printf "rackwatch_scrapes:hosts_period{alert='HostArrayDegraded', cluster=%q, member=%q, device=%q}" $labels.cluster $labels.member $labels.device | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}
          end_reason: "{{ with printf \"hosts:rackwatch_alert:ended{alert='HostArrayDegraded', cluster=%q, member=%q, device=%q}\" $labels.cluster $labels.member $labels.device | query }}{{ sortByLabel \"end_reason\" . | first | label \"end_reason\" }}{{ end }}"

      # Fires when: The CPUs of a server were busy for about 90 % or more of the last 30 minutes.
      # Delay: 5m. Key: HostCpuSaturated.for
      # Notifies nobody, because the work may be intended. Probes report a service that suffers from it.
      - alert: HostCpuSaturated
        expr: hosts:rackwatch_alert:merged{alertname="HostCpuSaturated"}
        for: 5m # short, because the check already covers half an hour
        keep_firing_for: 3m
        labels: { severity: none, component: lxd }
        annotations:
          summary: '{{ reReplaceAll "(^| )default/" "$1" $labels.name }} uses nearly all its CPU time'
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='HostCpuSaturated', cluster=%q, thing=%q})" $labels.cluster $labels.thing | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            Its instances may wait for a CPU, and respond slowly. top on that server shows the busiest processes.
          card_url: http://rackwatch.example.org:9947/faults/HostCpuSaturated?thing={{ $labels.thing | urlquery }}
          runbook_url: http://rackwatch.example.org:9947/runbooks/HostCpuSaturated.md
          dashboard_url: http://rackwatch.example.org:9947/
          dashboard_panel: "59633" # Faults
          verdict: *hosts-verdict
          last_seen: *hosts-last_seen
          last_seen_local: *hosts-last_seen_local
          # When the fault began and ended.
          fault_period: &hosts-fault_period >-
            {{ with printf "rackwatch_scrapes:hosts_period{alert=%q, cluster=%q, thing=%q}" $labels.alertname $labels.cluster $labels.thing | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}
          # Why the alert has ended, for its closing message.
          end_reason: &hosts-end_reason '{{ with printf "hosts:rackwatch_alert:ended{alert=%q, cluster=%q, thing=%q}" $labels.alertname $labels.cluster $labels.thing | query }}{{ sortByLabel "end_reason" . | first | label "end_reason" }}{{ end }}'

      # Fires when: A system disk of a server or the disk of a Ceph monitor has used more than 90 % of its space or
      #   inodes.
      # Delay: 5m. Key: HostDiskNearlyFull.for
      # Threshold: 0.9, applied by rackwatch. Key: HostDiskNearlyFull
      # File systems of the operating system and of Ceph's monitors. Instances have their own disks and alerts.
      - alert: HostDiskNearlyFull
        expr: >-
          (((host:node_filesystem_used:ratio{mountpoint="/"} or ignoring (mountpoint) host:node_filesystem_used:ratio{mountpoint="/var"} or ignoring (mountpoint) host:node_filesystem_used:ratio) > 0.9)
          unless on (cluster, member, mountpoint) rackwatch_scrapes:hosts_accepted{alert="HostDiskNearlyFull"})
          * on (cluster, member, mountpoint) group_left (explained) topk by (cluster, member, mountpoint) (1, hosts:rackwatch_alert_explained_info:speaker{alert="HostDiskNearlyFull"})
          unless on (cluster, member, mountpoint) ALERTS{alertname="HostDiskNearlyFull", alertstate="firing", explained=""}
          or ignoring (explained) (((host:node_filesystem_used:ratio{mountpoint="/"} or ignoring (mountpoint) host:node_filesystem_used:ratio{mountpoint="/var"} or ignoring (mountpoint) host:node_filesystem_used:ratio) > 0.9)
          unless on (cluster, member, mountpoint) rackwatch_scrapes:hosts_accepted{alert="HostDiskNearlyFull"})
          or on (cluster, member, mountpoint) hosts:rackwatch_alert:merged{alertname="HostDiskNearlyFull"}
        for: 5m # unpacking a package temporarily needs space
        keep_firing_for: 3m
        labels: { severity: warning, component: lxd }
        annotations:
          summary: "{{ or $labels.member $labels.instance }}'s system disk ({{ $labels.mountpoint }}) is {{ if $labels.check }}nearly{{ else }}{{ $value | humanizePercentage }}{{ end }} full"
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='HostDiskNearlyFull', cluster=%q, member=%q, mountpoint=%q})" $labels.cluster $labels.member $labels.mountpoint | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            When this disk is full, the log, the database of LXD or Incus and upgrades stop. du -xh -d2
            {{ $labels.mountpoint }} shows the large directories, and df -i the inodes.
          card_url: http://rackwatch.example.org:9947/faults/HostDiskNearlyFull?member={{ $labels.member | urlquery }}&mountpoint={{ $labels.mountpoint | urlquery }}
          runbook_url: http://rackwatch.example.org:9947/runbooks/HostDiskNearlyFull.md
          dashboard_url: http://rackwatch.example.org:9947/
          dashboard_panel: "66429" # File systems
          verdict: *hosts-verdict
          last_seen: *hosts-last_seen
          last_seen_local: *hosts-last_seen_local
          fault_period: >-
            {{ with printf "rackwatch_scrapes:hosts_period{alert='HostDiskNearlyFull', cluster=%q, member=%q, mountpoint=%q}" $labels.cluster $labels.member $labels.mountpoint | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}
          end_reason: "{{ with printf \"hosts:rackwatch_alert:ended{alert='HostDiskNearlyFull', cluster=%q, member=%q, mountpoint=%q}\" $labels.cluster $labels.member $labels.mountpoint | query }}{{ sortByLabel \"end_reason\" . | first | label \"end_reason\" }}{{ end }}"

      # Fires when: A system disk of a server was writable, and is now read-only.
      # Delay: 5m. Key: HostDiskReadOnly.for
      - alert: HostDiskReadOnly
        expr: hosts:rackwatch_alert:merged{alertname="HostDiskReadOnly"}
        for: 5m # a shutdown also remounts the disks
        keep_firing_for: 3m
        labels: { severity: critical, component: hardware }
        annotations:
          summary: "{{ $labels.member }} has a system disk that has become read-only"
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='HostDiskReadOnly', cluster=%q, thing=%q})" $labels.cluster $labels.thing | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            The kernel refuses writes to {{ reReplaceAll "(^| )default/" "$1" $labels.name }}, as after an error of the file system or its disk. Logs and the
            database of LXD or Incus cannot be written, and the server may not boot again. Read dmesg there before you reboot it.
          card_url: http://rackwatch.example.org:9947/faults/HostDiskReadOnly?thing={{ $labels.thing | urlquery }}
          runbook_url: http://rackwatch.example.org:9947/runbooks/HostDiskReadOnly.md
          dashboard_url: http://rackwatch.example.org:9947/
          dashboard_panel: "59633" # Faults
          verdict: *hosts-verdict
          last_seen: *hosts-last_seen
          last_seen_local: *hosts-last_seen_local
          fault_period: *hosts-fault_period
          end_reason: *hosts-end_reason

      # Fires when: A CPU or drive of a server without a BMC stays at its own critical temperature.
      # Delay: 7m (5m in rackwatch, then 2m in the rule). Key: HostOverheating.for
      - alert: HostOverheating
        expr: hosts:rackwatch_alert:merged{alertname="HostOverheating"}
        for: 2m # short, because the check has already waited for five minutes
        keep_firing_for: 3m
        labels: { severity: warning, component: hardware }
        annotations:
          summary: '{{ reReplaceAll "(^| )default/" "$1" $labels.name }} is overheating'
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='HostOverheating', cluster=%q, thing=%q})" $labels.cluster $labels.thing | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            {{ reReplaceAll "(^| )default/" "$1" $labels.name }} stays at its own critical temperature. It slows down, and may switch off. Check the fans, the
            heat sink and the dust filters of that server.
          card_url: http://rackwatch.example.org:9947/faults/HostOverheating?thing={{ $labels.thing | urlquery }}
          runbook_url: http://rackwatch.example.org:9947/runbooks/HostOverheating.md
          dashboard_url: http://rackwatch.example.org:9947/
          dashboard_panel: "59633" # Faults
          verdict: *hosts-verdict
          last_seen: *hosts-last_seen
          last_seen_local: *hosts-last_seen_local
          fault_period: *hosts-fault_period
          end_reason: *hosts-end_reason
