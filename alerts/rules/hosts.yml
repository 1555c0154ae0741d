# Generated from src/checks and src/rules by `npm run rules`.
#
# Metrics of node_exporter on the members, if prometheus.yml scrapes it. Without it, these alerts cannot fire.
# `instance` identifies the host: only the scrape job in prometheus.yml adds the label `member`, and your own
# job may not.
groups:
  - name: hosts
    rules:
      - record: host:node_filesystem_used:ratio
        expr: max without (replica, job) (1 - node_filesystem_avail_bytes{mountpoint=~"/|/var(/log|/lib|/lib/ceph)?", fstype!="tmpfs"} / (node_filesystem_size_bytes > 0)) or host:node_filesystem_used:ratio and on (cluster, instance) max_over_time(up[5m]) > up
      - record: host:node_timex_sync_status:newest
        expr: max without (replica, job) (node_timex_sync_status) or host:node_timex_sync_status:newest and on (cluster, instance) max_over_time(up[5m]) > up
      - record: host:node_timex_maxerror_seconds:newest
        expr: max without (replica, job) (node_timex_maxerror_seconds) or host:node_timex_maxerror_seconds:newest and on (cluster, instance) max_over_time(up[5m]) > up
      - record: host:node_md_disks:missing
        expr: max without (replica, job) (node_md_disks_required - ignoring (state) node_md_disks{state="active"}) or host:node_md_disks:missing and on (cluster, instance) max_over_time(up[5m]) > up

      # File systems of the operating system and of Ceph's monitors. Instances have their own disks and alerts.
      - alert: HostDiskNearlyFull
        expr: host:node_filesystem_used:ratio > 0.9
        for: 5m # unpacking a package temporarily needs space
        keep_firing_for: 5m
        labels: { severity: warning, component: lxd }
        annotations:
          summary: "{{ $labels.mountpoint }} of {{ or $labels.member $labels.instance }} is {{ $value | humanizePercentage }} full"
          description: >-
            {{ $labels.mountpoint }} on {{ or $labels.member $labels.instance }} is {{ $value | humanizePercentage }} full.
            When it is full, the log, the database of LXD and upgrades stop. Ceph's monitor stops at 95 %. du -xh -d2
            {{ $labels.mountpoint }} shows the large directories.
          runbook_url: /runbooks/HostDiskNearlyFull.md
          dashboard_url: /d/rackwatch-server
          dashboard_panel: "66429" # File systems
          # The causes of faults and the state of the alert's cluster, as on the status page. Notifications start with this text.
          verdict: &verdict >-
            {{ range printf "topk(3, count by (cause_check, cause_thing) (max by (check, thing, cause_check, cause_thing) (last_over_time(rackwatch_finding_cause_info{cluster=%q}[5m]))))" $labels.cluster | query -}}
            {{ reReplaceAll "[.]" " " .Labels.cause_thing }} ({{ .Labels.cause_check }}) explains {{ .Value }} other fault{{ if ne .Value 1.0 }}s{{ end }}
            {{- range $index, $kind := printf "topk(5, count by (kind) (label_replace(max by (thing) (last_over_time(rackwatch_finding_cause_info{cluster=%q, cause_thing=%q, thing=~'(instance|link|mon|network|osd|session|tunnel)[.].+'}[5m])), 'kind', '$1', 'thing', '([a-z]+).*')))" $labels.cluster .Labels.cause_thing | query -}}
            {{ if $index }},{{ else }}, including those of{{ end }} {{ .Value }} {{ .Labels.kind | reReplaceAll "osd" "OSD" | reReplaceAll "mon" "monitor" }}{{ if ne .Value 1.0 }}s{{ end }}{{ end }}.{{ " " }}
            {{- end -}}
            {{ range $index, $part := printf "max by (part, state) (last_over_time(rackwatch_verdict{cluster=%q, part!='cluster', state!='ok'}[5m])) == 1" $labels.cluster | query | sortByLabel "part" -}}
            {{ if $index }}, {{ else }}State of the cluster: {{ end }}{{ .Labels.part }} {{ .Labels.state }}
            {{- end }}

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
            synchronised. It drifts by up to some seconds a day, and Ceph's monitors tolerate 0.05 s. chronyc sources on the
            member shows which time servers respond.
          runbook_url: /runbooks/HostClockFree.md
          dashboard_url: /d/rackwatch-server
          dashboard_panel: "92003" # NTP sync
          verdict: *verdict

      - alert: HostArrayDegraded
        expr: host:node_md_disks:missing > 0
        for: 5m # ignores a disk that returns after a reset
        keep_firing_for: 5m
        labels: { severity: warning, component: hardware }
        annotations:
          summary: "{{ $labels.device }} of {{ or $labels.member $labels.instance }} lacks {{ $value }} of its disks"
          description: >-
            The array {{ $labels.device }} on {{ or $labels.member $labels.instance }} lacks {{ $value }} of its disks, and
            may not survive the loss of another one. /proc/mdstat shows the missing disk, and whether the array is being
            rebuilt.
          runbook_url: /runbooks/HostArrayDegraded.md
          dashboard_url: /d/rackwatch-server
          dashboard_panel: "58320" # Software RAID
          verdict: *verdict
