# Generated from src/checks, src/rules and the runbooks by `npm run rules`.
# The comment above each alert says when it fires. "Key" is the key under `limits:` in rackwatch.yaml. The thresholds that
# rackwatch applies are not part of the rules: if you change one later, its comment keeps the old value.
groups:
  # Ceph. The metrics `rackwatch_ceph_*` disappear if the managers do not know the current state.
  - name: ceph-history
    interval: 4m
    rules:
      - record: pool:rackwatch_ceph_pool_used_ratio:predicted
        expr: predict_linear(max without (instance, replica, job) (rackwatch_ceph_pool_used_ratio)[3d:10m], 14 * 86400)
      - record: pool:rackwatch_ceph_pool_used_ratio:min26h
        expr: min without (instance, replica, job) (min_over_time(rackwatch_ceph_pool_used_ratio[26h]))
  - name: ceph
    rules:
      # What each process of rackwatch finds. While it is absent, starts or is too old, and no replica takes over, the series
      # of firing alerts stay. The others only outlast one failed scrape, because their `for` would run on without evidence.
      - record: ceph:rackwatch_alert:held
        expr: >-
          label_replace(rackwatch_alert{rule_file="ceph"} unless (rackwatch_alert{alert=~"CephQuorumLost|CephDataStale|CephMonitorDown"} and on (cluster, instance) instance:rackwatch_answers:cut_off), "alertname", "$1", "alert", "(.*)")
          or (ceph:rackwatch_alert:held and on (cluster, job, instance) idelta(up[5m]) == -1 or ceph:rackwatch_alert:held and on (cluster, alertname, check, daemon, filesystem, flag, mon, osd, pool, thing) ALERTS{alertstate="firing"})
          and on (cluster, job, instance) up unless on (cluster, job, instance) rackwatch_replica_rank > 0 unless on (cluster, sources) rackwatch_replica_rank > 0
      # The firing alerts that no replica reports any more, with the reason.
      - record: ceph:rackwatch_alert:ended
        expr: >-
          max without (instance, replica, job) (label_replace(rackwatch_alert_ended_info{rule_file="ceph"}, "alertname", "$1", "alert", "(.*)"))
          and on (cluster, alertname, check, daemon, filesystem, flag, mon, osd, pool, thing) ALERTS{alertstate="firing"} unless on (cluster, alertname, check, daemon, filesystem, flag, mon, osd, pool, thing) ceph:rackwatch_alert:held
      # 1 in the first evaluation with that reason. Prometheus only updates annotations while an expression is true, so
      # the alert gets its last series once more. If Prometheus stops instead, the closing message is neutral.
      - record: ceph:rackwatch_alert:closing
        expr: (ceph:rackwatch_alert:ended unless ceph:rackwatch_alert:closing) or 0 * ceph:rackwatch_alert:ended
      # The same for all replicas, with the label `explained` if another message covers the fault. A new label would
      # end an alert, so one that has fired stays as it is.
      - record: ceph:rackwatch_alert:merged
        expr: >-
          label_replace(max without (instance, replica, job, alert, rule_file, sources, explained_by, away) (ceph:rackwatch_alert:held) and on (cluster, alertname, check, daemon, filesystem, flag, mon, osd, pool, thing) (
          ceph:rackwatch_alert:held{explained_by="maintenance"}
          or ceph:rackwatch_alert:held{explained_by="cause"} unless on (cluster, instance) instance:rackwatch_answers:cut_off
          or ceph:rackwatch_alert:held{explained_by!=""} and on (cluster, job, instance) (instance:rackwatch_replica_rank:speaker or rackwatch_outage_info and on (cluster, outage) ALERTS{alertname="Outage"})
          or ceph:rackwatch_alert:held and on (cluster, away) member:rackwatch_alert:away
          ) unless on (cluster, alertname, check, daemon, filesystem, flag, mon, osd, pool, thing) ALERTS{alertstate="firing", explained=""}, "explained", "true", "", "")
          or ignoring (explained) max without (instance, replica, job, alert, rule_file, sources, explained_by, away) (ceph:rackwatch_alert:held)
          or last_over_time(ceph:rackwatch_alert:merged[2m30s]) and on (cluster, alertname, check, daemon, filesystem, flag, mon, osd, pool, thing) ceph:rackwatch_alert:closing == 1 and on (cluster, alertname, check, daemon, filesystem, flag, mon, osd, pool, thing, explained) ALERTS{alertstate="firing"}
      # The time zone of rackwatch, also while it is down. See "Times in messages" in alerts/README.md.
      - record: ceph:rackwatch_utc_offset_seconds:last
        expr: topk by (cluster) (1, max by (cluster, utc_offset) (rackwatch_utc_offset_seconds)) or on (cluster) ceph:rackwatch_utc_offset_seconds:last and on (cluster) up
      # The local time of the next scrape, for an alert that ends before rackwatch has dated the end of its fault. While
      # rackwatch is absent, the times stay as long as their alerts.
      - record: rackwatch_scrapes:ceph_period
        expr: >-
          max without (instance, replica, job) ((rackwatch_alert_last_seen_timestamp_seconds{rule_file="ceph"} + clamp_max(idelta(rackwatch_alert_last_seen_timestamp_seconds{rule_file="ceph"}[5m]), 120) or rackwatch_alert_last_seen_timestamp_seconds{rule_file="ceph"}) + on (cluster) group_left (utc_offset) ceph:rackwatch_utc_offset_seconds:last)
          or on (cluster, alert) rackwatch_scrapes:ceph_period and on (cluster, alert) (ceph:rackwatch_alert:held or ceph:rackwatch_alert:ended)
      # Each `rackwatch_scrapes:*` rule records the maximum of all rackwatch replicas. While scrapes fail, it keeps its last
      # values for five minutes (`:lost`). After that, it repeats them for one evaluation every few minutes (`:down`), so that
      # `keep_firing_for` keeps firing alerts active and `for` prevents new ones. See "Failed scrapes" in alerts/README.md.
      - record: ceph:rackwatch_scrapes:lost
        expr: group by (cluster) (last_over_time({__name__=~"rackwatch_build_info|rackwatch_target_up"}[5m])) unless on (cluster) {__name__=~"rackwatch_build_info|rackwatch_target_up"}
      - record: ceph:rackwatch_scrapes:down
        expr: max by (cluster) (up{exporter="rackwatch"} or up{job="rackwatch"} or up and on (cluster, job, instance) instance:rackwatch_scrapes:success_ratio2m) == 0 unless on (cluster) (last_over_time(rackwatch_build_info[6m]) or last_over_time(ceph:rackwatch_scrapes:down[2m30s]))
      - record: rackwatch_scrapes:ceph_flag_set
        expr: max without (instance, replica, job) (rackwatch_ceph_flag_set) or rackwatch_scrapes:ceph_flag_set and on (cluster) ceph:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:ceph_flag_set[5m]) and on (cluster) ceph:rackwatch_scrapes:down
      # For writes, the median commit latency of each OSD over four minutes. Idle OSDs report 0 and are omitted. For
      # reads, the mean latency, if performance counters are available.
      - record: osd:rackwatch_ceph_latency_seconds:typical
        expr: >-
          label_replace(max without (instance, replica, job) (quantile_over_time(0.5, rackwatch_ceph_osd_commit_latency_seconds[4m])) > 0, "operation", "write", "", "")
          or max without (instance, replica, job) (
            rate(rackwatch_ceph_osd_operation_latency_seconds_sum{operation="read"}[4m30s])
            / (rate(rackwatch_ceph_osd_operation_latency_seconds_count{operation="read"}[4m30s]) > 0.1)
          )
      - record: rackwatch_scrapes:ceph_osd_latency
        expr: >-
          max without (instance, replica, job) (osd:rackwatch_ceph_latency_seconds:typical
          and on (cluster, osd) (rackwatch_ceph_osd_commit_latency_seconds or rackwatch_ceph_osd_operation_latency_seconds_count)) or rackwatch_scrapes:ceph_osd_latency and on (cluster) ceph:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:ceph_osd_latency[5m]) and on (cluster) ceph:rackwatch_scrapes:down
      - record: device_class:rackwatch_ceph_latency_seconds:typical
        expr: >-
          quantile by (cluster, device_class, operation) (0.5, rackwatch_scrapes:ceph_osd_latency)
          and count by (cluster, device_class, operation) (rackwatch_scrapes:ceph_osd_latency) > 2
          or min by (cluster, device_class, operation) (rackwatch_scrapes:ceph_osd_latency)
      - record: rackwatch_scrapes:ceph_pool_used_ratio
        expr: max without (instance, replica, job) (rackwatch_ceph_pool_used_ratio) or rackwatch_scrapes:ceph_pool_used_ratio and on (cluster) ceph:rackwatch_scrapes:lost or last_over_time(rackwatch_scrapes:ceph_pool_used_ratio[5m]) and on (cluster) ceph:rackwatch_scrapes:down

      # Fires when: The Ceph monitors have no quorum.
      # Delay: 1m. Key: CephQuorumLost.for
      - alert: CephQuorumLost
        expr: ceph:rackwatch_alert:merged{alertname="CephQuorumLost"}
        for: 1m # monitors elect a new quorum within seconds
        keep_firing_for: 3m
        labels: { severity: critical, component: ceph }
        annotations:
          summary: Ceph has no quorum
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='CephQuorumLost', cluster=%q})" $labels.cluster | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            No majority of the monitors responds, or they do not agree. Clients hang as soon as they need a monitor, and with
            them every instance on Ceph. Start the monitors that are down.
          runbook_url: /runbooks/CephQuorumLost.md
          dashboard_url: /d/rackwatch-storage
          dashboard_panel: "89539" # Quorum
          # The state of the alert's cluster and its causes, as on the overview. Notifications start with this text.
          verdict: &ceph-verdict >-
            {{ $cluster := $labels.cluster }}{{ range printf "topk(1, rackwatch_verdict{cluster=%q, part='cluster'} == 1)" $cluster | query -}}
            {{ if eq .Labels.state "ok" }}rackwatch finds no outage{{ else if eq .Labels.state "unknown" }}The overall state is unknown{{ else }}The overall state is {{ .Labels.state }}
            {{- range printf "max(rackwatch_verdict_instances_down{cluster=%q}) > 0" $cluster | query }}, with {{ .Value }} instance{{ if ne .Value 1.0 }}s{{ end }} down{{ end }}
            {{- range printf "topk(1, count by (cause_thing) (rackwatch_finding_cause_info{cluster=%q, cause_thing=~'(server|instance|osd|link|supply)[.].+'} and on (cluster, check, thing) rackwatch_finding{state=%q}))" $cluster .Labels.state | query }}
            {{- range printf "topk(1, rackwatch_finding{cluster=%q, thing=%q})" $cluster .Labels.cause_thing | query }}, mainly because of {{ if match "Maintenance|Evacuated" .Labels.check }}the maintenance of {{ end }}{{ reReplaceAll "^default/" "" .Labels.name }}{{ end }}{{ end }}{{ end }}.
            {{- end }}
          # The last minute in which the condition was true, in UTC.
          last_seen: &ceph-last_seen '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}'
          # The same in the time zone of rackwatch.
          last_seen_local: &ceph-last_seen_local '{{ range printf "time() + ceph:rackwatch_utc_offset_seconds:last{cluster=%q}" $labels.cluster | query }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}'
          # When the fault began and ended.
          fault_period: &ceph-fault_period >-
            {{ with printf "rackwatch_scrapes:ceph_period{alert=%q, cluster=%q}" $labels.alertname $labels.cluster | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}
          # Why the alert has ended, for its closing message.
          end_reason: &ceph-end_reason '{{ with printf "ceph:rackwatch_alert:ended{alert=%q, cluster=%q}" $labels.alertname $labels.cluster | query }}{{ sortByLabel "end_reason" . | first | label "end_reason" }}{{ end }}'

      # Fires when: rackwatch gets no up-to-date data from the Ceph managers: no manager serves metrics, a manager keeps
      #   serving old metrics, or the monitors have no quorum.
      # Delay: 5m. Key: CephDataStale.for
      - alert: CephDataStale
        expr: ceph:rackwatch_alert:merged{alertname="CephDataStale"}
        for: 5m # a failover of the manager takes half a minute to a minute
        keep_firing_for: 3m
        labels: { severity: warning, component: ceph }
        annotations:
          summary: The managers of Ceph report no current state
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='CephDataStale', cluster=%q})" $labels.cluster | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            The data about Ceph has been out of date for five minutes, so other alerts about Ceph may be missing. Inactive
            placement groups can block a manager. Run ceph health detail first, and start OSDs that are down. Only restart a
            manager if the storage works.
          runbook_url: /runbooks/CephDataStale.md
          dashboard_url: /d/rackwatch-storage
          dashboard_panel: "62348" # Manager data
          verdict: *ceph-verdict
          last_seen: *ceph-last_seen
          last_seen_local: *ceph-last_seen_local
          fault_period: *ceph-fault_period
          end_reason: *ceph-end_reason

      # Fires when: A Ceph monitor is out of the quorum.
      # Delay: 5m. Key: CephMonitorDown.for
      - alert: CephMonitorDown
        expr: ceph:rackwatch_alert:merged{alertname="CephMonitorDown"}
        for: 5m # a monitor that restarts is back within seconds
        keep_firing_for: 3m
        labels: { severity: warning, component: ceph, absent: "{{ $labels.member }}", scope: member }
        annotations:
          summary: Monitor {{ $labels.mon }} is down
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='CephMonitorDown', cluster=%q, mon=%q})" $labels.cluster $labels.mon | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            The monitor {{ $labels.mon }} has been out of the quorum or unreachable for five minutes. With three monitors, the
            next failure ends the quorum. Check that the monitor runs, and that its disk has free space.
          runbook_url: /runbooks/CephMonitorDown.md
          dashboard_url: /d/rackwatch-storage
          dashboard_panel: "74731" # Monitors
          verdict: *ceph-verdict
          last_seen: *ceph-last_seen
          last_seen_local: *ceph-last_seen_local
          fault_period: >-
            {{ with printf "rackwatch_scrapes:ceph_period{alert=%q, cluster=%q, mon=%q}" $labels.alertname $labels.cluster $labels.mon | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}
          end_reason: '{{ with printf "ceph:rackwatch_alert:ended{alert=%q, cluster=%q, mon=%q}" $labels.alertname $labels.cluster $labels.mon | query }}{{ sortByLabel "end_reason" . | first | label "end_reason" }}{{ end }}'

      # Fires when: A CephFS file system has no active metadata server (MDS).
      # Delay: 3m. Key: CephFilesystemDown.for
      - alert: CephFilesystemDown
        expr: ceph:rackwatch_alert:merged{alertname="CephFilesystemDown"}
        for: 3m # a standby takes over after 15 seconds and replays its journal
        keep_firing_for: 3m
        labels: { severity: critical, component: ceph }
        annotations:
          summary: No MDS serves the file system {{ $labels.filesystem }}
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='CephFilesystemDown', cluster=%q, filesystem=%q})" $labels.cluster $labels.filesystem | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            No MDS has a rank of {{ $labels.filesystem }}, and all its clients hang. ceph fs status shows the state of each
            MDS. Start an MDS daemon on a member.
          runbook_url: /runbooks/CephFilesystemDown.md
          dashboard_url: /d/rackwatch-ceph
          dashboard_panel: "66429" # File systems
          verdict: *ceph-verdict
          last_seen: *ceph-last_seen
          last_seen_local: *ceph-last_seen_local
          fault_period: >-
            {{ with printf "rackwatch_scrapes:ceph_period{alert=%q, cluster=%q, filesystem=%q}" $labels.alertname $labels.cluster $labels.filesystem | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}
          end_reason: '{{ with printf "ceph:rackwatch_alert:ended{alert=%q, cluster=%q, filesystem=%q}" $labels.alertname $labels.cluster $labels.filesystem | query }}{{ sortByLabel "end_reason" . | first | label "end_reason" }}{{ end }}'

      # Fires when: Several Ceph managers claim to be active, the monitors name a different active manager than the one
      #   that answers, or rackwatch cannot reach the monitors.
      # Delay: 10m. Key: CephManagersConflict.for
      - alert: CephManagersConflict
        expr: ceph:rackwatch_alert:merged{alertname="CephManagersConflict"}
        for: 10m # a failover takes less time
        keep_firing_for: 3m
        labels: { severity: warning, component: ceph, absent: "{{ $labels.member }}", scope: member }
        annotations:
          summary: '{{ reReplaceAll "(^| )default/" "$1" $labels.name }}: managers and monitors report different states'
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='CephManagersConflict', cluster=%q, thing=%q})" $labels.cluster $labels.thing | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            Several managers claim to be active, the monitors report another active manager than the one that responds, or
            rackwatch cannot reach the monitors. Compare ceph mgr stat with the overview of rackwatch.
          runbook_url: /runbooks/CephManagersConflict.md
          dashboard_url: /d/rackwatch-storage
          dashboard_panel: "59633" # Faults
          verdict: *ceph-verdict
          last_seen: *ceph-last_seen
          last_seen_local: *ceph-last_seen_local
          fault_period: &ceph-fault_period-2 >-
            {{ with printf "rackwatch_scrapes:ceph_period{alert=%q, cluster=%q, thing=%q}" $labels.alertname $labels.cluster $labels.thing | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}
          end_reason: &ceph-end_reason-2 '{{ with printf "ceph:rackwatch_alert:ended{alert=%q, cluster=%q, thing=%q}" $labels.alertname $labels.cluster $labels.thing | query }}{{ sortByLabel "end_reason" . | first | label "end_reason" }}{{ end }}'

      # Fires when: Ceph reports a health check with the severity error.
      # Delay: 5m. Key: CephHealthError.for
      - alert: CephHealthError
        expr: ceph:rackwatch_alert:merged{alertname="CephHealthError"}
        for: 5m # health checks appear and disappear while daemons start
        keep_firing_for: 3m
        labels: { severity: critical, component: ceph }
        annotations:
          summary: Ceph reports the error {{ $labels.check }}
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='CephHealthError', cluster=%q, check=%q})" $labels.cluster $labels.check | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            Ceph has reported the error {{ $labels.check }} for five minutes. ceph health detail names the daemons, pools or
            placement groups.
          runbook_url: /runbooks/CephHealthError.md
          dashboard_url: /d/rackwatch-storage
          dashboard_panel: "66619" # Health checks
          verdict: *ceph-verdict
          last_seen: *ceph-last_seen
          last_seen_local: *ceph-last_seen_local
          fault_period: &ceph-fault_period-3 >-
            {{ with printf "rackwatch_scrapes:ceph_period{alert=%q, cluster=%q, check=%q}" $labels.alertname $labels.cluster $labels.check | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}
          end_reason: &ceph-end_reason-3 '{{ with printf "ceph:rackwatch_alert:ended{alert=%q, cluster=%q, check=%q}" $labels.alertname $labels.cluster $labels.check | query }}{{ sortByLabel "end_reason" . | first | label "end_reason" }}{{ end }}'

      # Fires when: Ceph reports a health check with the severity warning.
      # Delay: 15m. Key: CephHealthWarning.for
      - alert: CephHealthWarning
        expr: ceph:rackwatch_alert:merged{alertname="CephHealthWarning"}
        for: 15m # many checks end by themselves, such as a late scrub, and a daemon restarts in less time
        keep_firing_for: 3m
        labels: { severity: warning, component: ceph }
        annotations:
          summary: >-
            Ceph:
            {{- if eq $labels.check "MON_DOWN" }} a monitor is not in the quorum
            {{- else if eq $labels.check "MON_NETSPLIT" }} monitors cannot reach each other
            {{- else if eq $labels.check "MON_CLOCK_SKEW" }} the monitors' clocks differ
            {{- else if eq $labels.check "MON_DISK_LOW" }} a monitor's disk is getting full
            {{- else if eq $labels.check "MON_DISK_CRIT" }} a monitor's disk is full, and the monitor will stop soon
            {{- else if eq $labels.check "MON_DISK_BIG" }} a monitor's database is very large
            {{- else if eq $labels.check "MGR_DOWN" }} no manager is active
            {{- else if eq $labels.check "MGR_MODULE_ERROR" }} a module of the manager has failed
            {{- else if eq $labels.check "MGR_MODULE_DEPENDENCY" }} a module of the manager lacks a package
            {{- else if eq $labels.check "OSD_DOWN" }} an OSD is down
            {{- else if match "^OSD_[A-Z_]+_DOWN$" $labels.check }} all OSDs of a host, rack or class are down
            {{- else if eq $labels.check "OSD_FLAGS" }} OSDs have flags such as noout
            {{- else if eq $labels.check "OSDMAP_FLAGS" }} flags such as noout are set
            {{- else if eq $labels.check "OSD_NEARFULL" }} an OSD is nearly full
            {{- else if eq $labels.check "OSD_BACKFILLFULL" }} an OSD is too full to receive data of others
            {{- else if eq $labels.check "OSD_TOO_MANY_REPAIRS" }} an OSD repairs many reads, so its disk is failing
            {{- else if eq $labels.check "OSD_UNREACHABLE" }} an OSD has an address outside of the public network
            {{- else if match "^OSD_SLOW_PING_TIME_(BACK|FRONT)$" $labels.check }} the network between OSDs is slow
            {{- else if eq $labels.check "BLUESTORE_SPURIOUS_READ_ERRORS" }} a disk sometimes returns wrong data
            {{- else if match "^(BLUESTORE_SLOW_OP|(BLOCK|DB|WAL)_DEVICE_STALLED_READ)_ALERT$" $labels.check }} an OSD's disk is slow
            {{- else if eq $labels.check "BLUESTORE_DISK_SIZE_MISMATCH" }} the size of an OSD's disk differs from the recorded one
            {{- else if eq $labels.check "BLUEFS_SPILLOVER" }} an OSD's database does not fit on its fast disk any more
            {{- else if match "^DEVICE_HEALTH.*$" $labels.check }} a disk is expected to fail soon
            {{- else if eq $labels.check "POOL_NEAR_FULL" }} a pool is close to its quota
            {{- else if eq $labels.check "POOL_NEARFULL" }} a pool is on OSDs that are nearly full
            {{- else if eq $labels.check "POOL_BACKFILLFULL" }} a pool is on OSDs that are too full to receive data of others
            {{- else if eq $labels.check "POOL_NO_REDUNDANCY" }} a pool has only one copy
            {{- else if eq $labels.check "POOL_APP_NOT_ENABLED" }} a pool has no application
            {{- else if eq $labels.check "PG_AVAILABILITY" }} placement groups are not available
            {{- else if eq $labels.check "PG_DEGRADED" }} data has fewer copies than configured
            {{- else if match "^PG_(BACKFILL|RECOVERY)_FULL$" $labels.check }} missing copies cannot be restored, because OSDs are too full
            {{- else if match "^PG_NOT_(DEEP_)?SCRUBBED$" $labels.check }} placement groups have not been scrubbed in time
            {{- else if eq $labels.check "PG_SLOW_SNAP_TRIMMING" }} deleted snapshots still use space
            {{- else if eq $labels.check "LARGE_OMAP_OBJECTS" }} an object has very many keys
            {{- else if eq $labels.check "OBJECT_MISPLACED" }} data is on the wrong OSDs
            {{- else if eq $labels.check "OBJECT_UNFOUND" }} objects cannot be found
            {{- else if eq $labels.check "SLOW_OPS" }} operations take longer than half a minute
            {{- else if eq $labels.check "TOO_FEW_OSDS" }} there are fewer OSDs than copies
            {{- else if match "^TOO_(FEW|MANY)_PGS$" $labels.check }} a pool has too few or too many placement groups
            {{- else if eq $labels.check "FS_DEGRADED" }} a file system lacks an MDS
            {{- else if eq $labels.check "FS_WITH_FAILED_MDS" }} an MDS of a file system has failed
            {{- else if eq $labels.check "MDS_INSUFFICIENT_STANDBY" }} there is no standby MDS
            {{- else if eq $labels.check "MDS_UP_LESS_THAN_MAX" }} a file system has fewer MDS than configured
            {{- else if match "^MDS_CLIENTS?_.*$" $labels.check }} a client of a file system does not respond correctly
            {{- else if match "^MDS_(SLOW_REQUEST|SLOW_METADATA_IO|TRIM)$" $labels.check }} a file system is slow
            {{- else if eq $labels.check "MDS_CACHE_OVERSIZED" }} an MDS uses more memory than its limit
            {{- else if eq $labels.check "RECENT_CRASH" }} a daemon has crashed
            {{- else if eq $labels.check "RECENT_MGR_MODULE_CRASH" }} a module of the manager has crashed
            {{- else if eq $labels.check "DAEMON_OLD_VERSION" }} daemons of an old version still run
            {{- else if match "^AUTH_INSECURE_GLOBAL_ID_RECLAIM.*$" $labels.check }} old clients can log in insecurely
            {{- else if eq $labels.check "AUTH_INSECURE_CLIENT_KEY_TYPE" }} clients still have old keys
            {{- else if eq $labels.check "AUTH_INSECURE_SERVICE_KEY_TYPE" }} daemons still have old keys
            {{- else if eq $labels.check "AUTH_EMERGENCY_CIPHERS_SET" }} emergency settings let the monitors accept old keys
            {{- else if match "^AUTH_INSECURE_.*$" $labels.check }} the monitors still accept old keys
            {{- else if eq $labels.check "HOST_IN_MAINTENANCE" }} cephadm has a host in maintenance
            {{- else if match "^CEPHADM_.*$" $labels.check }} cephadm cannot do its work on a host
            {{- else if match "^UPGRADE_.*$" $labels.check }} an upgrade has stopped
            {{- else if eq $labels.check "NVMEOF_GATEWAY_DOWN" }} an NVMe-oF gateway is down
            {{- else if match "^(DEGRADED|RECOVERING)_STRETCH_MODE$" $labels.check }} one of two sites is offline
            {{- else if eq $labels.check "HEALTH_WARN" }} the release does not report the name of the health check
            {{- else }} the check {{ $labels.check }} is raised{{ end }}
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='CephHealthWarning', cluster=%q, check=%q})" $labels.cluster $labels.check | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            Ceph has reported the health check {{ $labels.check }} for 15 minutes. ceph health detail names the daemons, pools
            or placement groups, and the runbook has the steps for each check.
          runbook_url: /runbooks/CephHealthWarning.md
          dashboard_url: /d/rackwatch-storage
          dashboard_panel: "66619" # Health checks
          verdict: *ceph-verdict
          last_seen: *ceph-last_seen
          last_seen_local: *ceph-last_seen_local
          fault_period: *ceph-fault_period-3
          end_reason: *ceph-end_reason-3

      # Fires when: Ceph refuses writes, because a pool has reached its quota, an OSD is full, or a file system is
      #   read-only.
      # Delay: 1m. Key: CephWritesRefused.for
      - alert: CephWritesRefused
        expr: ceph:rackwatch_alert:merged{alertname="CephWritesRefused"}
        for: 1m # none of these faults ends by itself
        keep_firing_for: 3m
        labels: { severity: critical, component: ceph }
        annotations:
          summary: >-
            Ceph refuses writes:
            {{ if eq $labels.check "OSD_FULL" }}an OSD is full
            {{- else if eq $labels.check "MDS_READ_ONLY" }}a file system is read-only
            {{- else if printf "rackwatch_alert{alert='CephPoolNearQuota', cluster=%q}" $labels.cluster | query }}a
            pool has reached its quota
            {{- else }}a pool is full{{ end }}
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='CephWritesRefused', cluster=%q, check=%q})" $labels.cluster $labels.check | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            {{ $labels.check }} has been reported for a minute. Clients that write there hang or get an error. ceph health
            detail names the pool, the OSD or the MDS, and ceph df detail shows quotas and free space.
          runbook_url: /runbooks/CephWritesRefused.md
          dashboard_url: /d/rackwatch-storage
          dashboard_panel: "66619" # Health checks
          verdict: *ceph-verdict
          last_seen: *ceph-last_seen
          last_seen_local: *ceph-last_seen_local
          fault_period: *ceph-fault_period-3
          end_reason: *ceph-end_reason-3

      # Fires when: Ceph is paused by `ceph osd pause`, or one of the flags `pauserd`, `pausewr` and `full` is set.
      # Delay: 2m. Key: CephPaused.for
      - alert: CephPaused
        expr: ceph:rackwatch_alert:merged{alertname="CephPaused"}
        for: 2m # time to correct a mistake
        keep_firing_for: 3m
        labels: { severity: critical, component: ceph }
        annotations:
          summary: Ceph is paused
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='CephPaused', cluster=%q})" $labels.cluster | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            Reads, writes or both have been paused for two minutes, so every instance on Ceph hangs. Unless the cluster is being
            shut down, run ceph osd unpause. ceph osd dump | grep flags shows the flags.
          runbook_url: /runbooks/CephPaused.md
          dashboard_url: /d/rackwatch-storage
          dashboard_panel: "61038" # Flags
          verdict: *ceph-verdict
          last_seen: *ceph-last_seen
          last_seen_local: *ceph-last_seen_local
          fault_period: *ceph-fault_period
          end_reason: *ceph-end_reason

      # Fires when: A Ceph flag such as `noout` is set, and no member is in maintenance.
      # Delay: 1h. Key: CephFlagLeftSet.for
      - alert: CephFlagLeftSet
        expr: ceph:rackwatch_alert:merged{alertname="CephFlagLeftSet"}
        for: 1h # work on an OSD takes less time
        keep_firing_for: 3m
        labels: { severity: warning, component: ceph, maintenance: expected }
        annotations:
          summary: The flag {{ $labels.flag }} is set in Ceph
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='CephFlagLeftSet', cluster=%q, flag=%q})" $labels.cluster $labels.flag | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            {{ $labels.flag }} has been set for an hour, and no member is in maintenance. Ceph does not recover after the
            next failure. If nobody is working on it, run ceph osd unset {{ $labels.flag }}.
          runbook_url: /runbooks/CephFlagLeftSet.md
          dashboard_url: /d/rackwatch-storage
          dashboard_panel: "61038" # Flags
          verdict: *ceph-verdict
          last_seen: *ceph-last_seen
          last_seen_local: *ceph-last_seen_local
          fault_period: >-
            {{ with printf "rackwatch_scrapes:ceph_period{alert=%q, cluster=%q, flag=%q}" $labels.alertname $labels.cluster $labels.flag | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}
          end_reason: '{{ with printf "ceph:rackwatch_alert:ended{alert=%q, cluster=%q, flag=%q}" $labels.alertname $labels.cluster $labels.flag | query }}{{ sortByLabel "end_reason" . | first | label "end_reason" }}{{ end }}'

      # Fires when: Scrubs are disabled in Ceph.
      # Delay: 1d. Key: CephScrubDisabled.for
      - alert: CephScrubDisabled
        expr: rackwatch_scrapes:ceph_flag_set{flag=~"noscrub|nodeep_scrub"} == 1
        for: 1d # scrubs are paused for a night of backups, but not for longer
        keep_firing_for: 5m
        labels: { severity: info, component: ceph }
        annotations:
          summary: Scrubs of Ceph have been disabled for a day ({{ $labels.flag }})
          description: >-
            {{ $labels.flag }} has been set for a day. Only scrubs detect damaged copies. Run ceph osd unset
            {{ $labels.flag }}; in commands, nodeep_scrub is written nodeep-scrub.
          runbook_url: /runbooks/CephScrubDisabled.md
          dashboard_url: /d/rackwatch-storage
          dashboard_panel: "61038" # Flags
          verdict: *ceph-verdict
          last_seen: *ceph-last_seen
          last_seen_local: *ceph-last_seen_local

      # Fires when: An OSD is down, and its member is not in maintenance.
      # Delay: 5m. Key: CephOsdDown.for
      - alert: CephOsdDown
        expr: ceph:rackwatch_alert:merged{alertname="CephOsdDown"}
        for: 5m # an OSD restarts within one or two minutes
        keep_firing_for: 3m
        labels: { severity: warning, component: ceph, absent: "{{ $labels.member }}", scope: member }
        annotations:
          summary: OSD {{ $labels.osd }}{{ with $labels.device_class }} ({{ . }}){{ end }}{{ with $labels.member }} on {{ . }}{{ end }} is down{{ range printf "topk(3, group by (member, drive, serial, bay, daemons) (rackwatch_drive_info{cluster=%q, daemons=~'(.*,)?osd[.]%s(,.*)?'}))" $labels.cluster $labels.osd | query }}, drive {{ or .Labels.serial .Labels.drive }}{{ with .Labels.bay }} in {{ if not (match "(?i)bay|slot" .) }}bay {{ end }}{{ . }}{{ end }}{{ end }}
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='CephOsdDown', cluster=%q, osd=%q})" $labels.cluster $labels.osd | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            OSD {{ $labels.osd }}{{ with $labels.member }} on {{ . }}{{ end }} has been down for five minutes. After ten minutes,
            Ceph copies its data to other OSDs. The log of the OSD and dmesg on
            {{ or $labels.member "its host" }} show whether the disk or only the process has failed.
          runbook_url: /runbooks/CephOsdDown.md
          dashboard_url: /d/rackwatch-ceph
          dashboard_panel: "43945" # OSDs
          verdict: *ceph-verdict
          last_seen: *ceph-last_seen
          last_seen_local: *ceph-last_seen_local
          fault_period: &ceph-fault_period-4 >-
            {{ with printf "rackwatch_scrapes:ceph_period{alert=%q, cluster=%q, osd=%q}" $labels.alertname $labels.cluster $labels.osd | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}
          end_reason: &ceph-end_reason-4 '{{ with printf "ceph:rackwatch_alert:ended{alert=%q, cluster=%q, osd=%q}" $labels.alertname $labels.cluster $labels.osd | query }}{{ sortByLabel "end_reason" . | first | label "end_reason" }}{{ end }}'

      # Fires when: An OSD has gone down or come back at least 4 times within half an hour.
      # Delay: 1m. Key: CephOsdFlapping.for
      # Threshold: 4, applied by rackwatch. Key: CephOsdFlapping
      - alert: CephOsdFlapping
        expr: ceph:rackwatch_alert:merged{alertname="CephOsdFlapping"}
        for: 1m # the count already delays the alert
        keep_firing_for: 3m
        labels: { severity: warning, component: ceph }
        annotations:
          summary: OSD {{ $labels.osd }} on {{ $labels.member }} repeatedly goes down and returns
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='CephOsdFlapping', cluster=%q, osd=%q})" $labels.cluster $labels.osd | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            OSD {{ $labels.osd }} ({{ $labels.device_class }}) on {{ $labels.member }} has gone down or returned {{ $value }}
            times within half an hour. Possible causes are a hanging disk, a link with packet loss, or too little memory. Read
            the log of the OSD and dmesg there. ceph osd out {{ $labels.osd }} removes it from the cluster.
          runbook_url: /runbooks/CephOsdFlapping.md
          dashboard_url: /d/rackwatch-ceph
          dashboard_panel: "43945" # OSDs
          verdict: *ceph-verdict
          last_seen: *ceph-last_seen
          last_seen_local: *ceph-last_seen_local
          fault_period: *ceph-fault_period-4
          end_reason: *ceph-end_reason-4

      # Fires when: An OSD is more than 90 % full, or within five percentage points of Ceph's full ratio if that comes
      #   first.
      # Delay: 5m. Key: CephOsdFull.for
      # Threshold: 0.9, applied by rackwatch. Key: CephOsdFull
      - alert: CephOsdFull
        expr: ceph:rackwatch_alert:merged{alertname="CephOsdFull"}
        for: 5m # short, because the remaining space can run out within minutes
        keep_firing_for: 3m
        labels: { severity: critical, component: ceph }
        annotations:
          summary: OSD {{ $labels.osd }} on {{ $labels.member }} is {{ $value | humanizePercentage }} full
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='CephOsdFull', cluster=%q, osd=%q})" $labels.cluster $labels.osd | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            OSD {{ $labels.osd }} ({{ $labels.device_class }}) on {{ $labels.member }} is {{ $value | humanizePercentage }}
            full. At 95 %, or a lower configured limit, all its pools stop accepting writes, and all instances on them hang.
            Delete or move data now.
          runbook_url: /runbooks/CephOsdFull.md
          dashboard_url: /d/rackwatch-storage
          dashboard_panel: "32467" # Usage by OSD
          verdict: *ceph-verdict
          last_seen: *ceph-last_seen
          last_seen_local: *ceph-last_seen_local
          fault_period: *ceph-fault_period-4
          end_reason: *ceph-end_reason-4

      # Fires when: An OSD is more than 80 % full, or above Ceph's nearfull ratio if that is lower.
      # Delay: 15m. Key: CephOsdNearlyFull.for
      # Threshold: 0.8, applied by rackwatch. Key: CephOsdNearlyFull
      - alert: CephOsdNearlyFull
        expr: ceph:rackwatch_alert:merged{alertname="CephOsdNearlyFull"}
        for: 15m # recovery temporarily fills OSDs
        keep_firing_for: 3m
        labels: { severity: warning, component: ceph }
        annotations:
          summary: OSD {{ $labels.osd }} on {{ $labels.member }} is {{ $value | humanizePercentage }} full
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='CephOsdNearlyFull', cluster=%q, osd=%q})" $labels.cluster $labels.osd | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            OSD {{ $labels.osd }} ({{ $labels.device_class }}) on {{ $labels.member }} is {{ $value | humanizePercentage }}
            full. By default, Ceph moves no data to it at 90 %, and its pools accept no writes at 95 %. ceph osd df tree shows
            whether only this one or all are full.
          runbook_url: /runbooks/CephOsdNearlyFull.md
          dashboard_url: /d/rackwatch-storage
          dashboard_panel: "32467" # Usage by OSD
          verdict: *ceph-verdict
          last_seen: *ceph-last_seen
          last_seen_local: *ceph-last_seen_local
          fault_period: *ceph-fault_period-4
          end_reason: *ceph-end_reason-4

      # Fires when: A Ceph daemon reports operations that take longer than 30 s.
      # Delay: 5m. Key: CephSlowOps.for
      - alert: CephSlowOps
        expr: ceph:rackwatch_alert:merged{alertname="CephSlowOps"}
        for: 5m # peering after a reboot slows some operations down for a minute
        keep_firing_for: 3m
        labels: { severity: warning, component: ceph }
        annotations:
          summary: "{{ $labels.daemon }} on {{ $labels.member }} has {{ $value }} slow operations"
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='CephSlowOps', cluster=%q, daemon=%q})" $labels.cluster $labels.daemon | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            {{ $labels.daemon }} has reported slow operations for five minutes ({{ $value }} now), which take over 30 s. Disks of
            instances hang.
            ceph daemon {{ $labels.daemon }} dump_ops_in_flight on {{ $labels.member }} shows what they wait for.
            {{- with printf "max by (affected, name) (last_over_time(rackwatch_finding_affects_info{cluster=%q, check='CephSlowOps', thing=%q}[5m]))" $labels.cluster $labels.daemon | query | sortByLabel "affected" }}
            Possibly affected:{{ range $index, $one := . }}{{ if lt $index 10 }}{{ if $index }},{{ end }}
            {{ .Labels.name }}{{ end }}{{ end }}{{ if gt (len .) 10 }} and others in rackwatch{{ end }}.{{ end }}
          runbook_url: /runbooks/CephSlowOps.md
          dashboard_url: /d/rackwatch-storage
          dashboard_panel: "65009" # Daemons with slow operations
          verdict: *ceph-verdict
          last_seen: *ceph-last_seen
          last_seen_local: *ceph-last_seen_local
          fault_period: >-
            {{ with printf "rackwatch_scrapes:ceph_period{alert=%q, cluster=%q, daemon=%q}" $labels.alertname $labels.cluster $labels.daemon | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}
          end_reason: '{{ with printf "ceph:rackwatch_alert:ended{alert=%q, cluster=%q, daemon=%q}" $labels.alertname $labels.cluster $labels.daemon | query }}{{ sortByLabel "end_reason" . | first | label "end_reason" }}{{ end }}'

      # Fires when: An OSD takes more than 0.01 s for an operation, and more than 5 times the median of its device class.
      # Delay: 5m. Key: CephOsdSlow.for
      # Threshold: 0.01. Key: CephOsdSlow
      # Threshold: 5. Key: CephOsdSlow.factor
      # A disk with five times the median latency of its class slows all its placement groups down. Any latency
      # below 10 ms is fine. Idle OSDs report 0 and are ignored. The latency of reads comes from the performance
      # counters. A class with two OSDs uses the faster one instead of the median. Aggregated over reads and writes.
      - alert: CephOsdSlow
        expr: max without (operation) (rackwatch_scrapes:ceph_osd_latency > 0.01 and on (cluster, osd, operation) rackwatch_scrapes:ceph_osd_latency > on (cluster, device_class, operation) group_left () 5 * device_class:rackwatch_ceph_latency_seconds:typical)
        for: 5m # a compaction slows an OSD down for a minute or two
        keep_firing_for: 5m
        labels: { severity: warning, component: ceph }
        annotations:
          summary: "OSD {{ $labels.osd }} on {{ $labels.member }} is slow: {{ $value | humanizeDuration }} per operation"
          description: >-
            OSD {{ $labels.osd }} ({{ $labels.device_class }}) on {{ $labels.member }} takes {{ $value | humanizeDuration }}
            for an operation, over five times the median of its class.
            {{- with printf "count by (pool) (last_over_time(rackwatch_ceph_pool_pgs{cluster=%q}[5m]) unless on (pool) last_over_time(rackwatch_ceph_pool_layout_info{cluster=%q, device_class!~%q}[5m]))" $labels.cluster $labels.cluster (printf "|%s" $labels.device_class) | query | sortByLabel "pool" }}
            Possibly affected pools:{{ range $index, $pool := . }}{{ if $index }},{{ end }}
            {{ .Labels.pool }}{{ end }}.{{ end }}
            The disk may be failing: smartctl -a, and ceph device ls-by-host {{ $labels.member }}.
          runbook_url: /runbooks/CephOsdSlow.md
          dashboard_url: /d/rackwatch-ceph
          dashboard_panel: "50295" # Commit latency by OSD
          verdict: *ceph-verdict
          last_seen: *ceph-last_seen
          last_seen_local: *ceph-last_seen_local

      # Fires when: Ceph does not complete writes, and operations stay blocked for more than 120 s.
      # Delay: 3m. Key: CephWritesStalled.for
      # Threshold: 120, applied by rackwatch. Key: CephWritesStalled
      - alert: CephWritesStalled
        expr: ceph:rackwatch_alert:merged{alertname="CephWritesStalled"}
        for: 3m # peering after a reboot blocks some operations for a minute
        keep_firing_for: 3m
        labels: { severity: critical, component: ceph }
        annotations:
          summary: Ceph does not complete writes
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='CephWritesStalled', cluster=%q, thing=%q})" $labels.cluster $labels.thing | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            OSDs are up, but their operations are blocked, so the disks of instances hang. ceph health detail names the OSDs.
            If they are on several servers, check the network between them first, also with large packets. If it is a single
            one, check its disk.
          runbook_url: /runbooks/CephWritesStalled.md
          dashboard_url: /d/rackwatch-storage
          dashboard_panel: "59633" # Faults
          verdict: *ceph-verdict
          last_seen: *ceph-last_seen
          last_seen_local: *ceph-last_seen_local
          fault_period: *ceph-fault_period-2
          end_reason: *ceph-end_reason-2

      # Fires when: An MDS has ended the session of a CephFS client and added it to the blocklist.
      # Delay: 2m. Key: CephClientEvicted.for
      - alert: CephClientEvicted
        expr: ceph:rackwatch_alert:merged{alertname="CephClientEvicted"}
        for: 2m # a server that has failed is reported first
        keep_firing_for: 3m
        labels: { severity: warning, component: ceph, absent: "{{ $labels.member }}", scope: member }
        annotations:
          summary: Ceph has evicted a CephFS client on {{ reReplaceAll "(^| )default/" "$1" $labels.name }}
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='CephClientEvicted', cluster=%q, thing=%q})" $labels.cluster $labels.thing | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            A mount of CephFS on {{ reReplaceAll "(^| )default/" "$1" $labels.name }} fails until it is mounted again, although Ceph is healthy. Restart the
            instances that use it there.
          runbook_url: /runbooks/CephClientEvicted.md
          dashboard_url: /d/rackwatch-storage
          dashboard_panel: "59633" # Faults
          verdict: *ceph-verdict
          last_seen: *ceph-last_seen
          last_seen_local: *ceph-last_seen_local
          fault_period: *ceph-fault_period-2
          end_reason: *ceph-end_reason-2

      # Fires when: Some Ceph objects have no valid copy on any running OSD.
      # Delay: 5m. Key: CephObjectsUnfound.for
      - alert: CephObjectsUnfound
        expr: ceph:rackwatch_alert:merged{alertname="CephObjectsUnfound"}
        for: 5m # Ceph searches for copies while an OSD starts
        keep_firing_for: 3m
        labels: { severity: critical, component: ceph }
        annotations:
          summary: Ceph cannot find {{ $value }} objects
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='CephObjectsUnfound', cluster=%q})" $labels.cluster | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            No running OSD has a valid copy of {{ $value }} objects, and clients that read them hang. An OSD that is down may
            have copies, so start all OSDs first. ceph health detail names the placement groups.
          runbook_url: /runbooks/CephObjectsUnfound.md
          dashboard_url: /d/rackwatch-storage
          dashboard_panel: "99343" # Objects
          verdict: *ceph-verdict
          last_seen: *ceph-last_seen
          last_seen_local: *ceph-last_seen_local
          fault_period: *ceph-fault_period
          end_reason: *ceph-end_reason

      # Fires when: Placement groups of a Ceph pool are inactive, or all of their OSDs are gone (stale).
      # Delay: 5m. Key: CephPgsInactive.for
      - alert: CephPgsInactive
        expr: ceph:rackwatch_alert:merged{alertname="CephPgsInactive"}
        for: 5m # placement groups peer for seconds when an OSD stops or starts; a new pool takes a minute
        keep_firing_for: 3m
        labels: { severity: critical, component: ceph }
        annotations:
          summary: "{{ if $labels.pool }}Pool {{ $labels.pool }}{{ else }}Ceph{{ end }} has placement groups that serve no data"
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='CephPgsInactive', cluster=%q, pool=%q})" $labels.cluster $labels.pool | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            Placement groups{{ if $labels.pool }} of {{ $labels.pool }}{{ end }} have been inactive for five minutes. Clients that
            read or write there hang.
            ceph health detail names the placement groups, and ceph osd tree down the OSDs to start.
            {{- with printf "max by (affected, name) (last_over_time(rackwatch_finding_affects_info{cluster=%q, check='CephPgsInactive', thing=~%q}[5m]))" $labels.cluster (or $labels.pool "ceph.*" | printf "(cephpool[.])?%s") | query | sortByLabel "affected" }}
            Possibly affected:{{ range $index, $one := . }}{{ if lt $index 10 }}{{ if $index }},{{ end }}
            {{ .Labels.name }}{{ end }}{{ end }}{{ if gt (len .) 10 }} and others in rackwatch{{ end }}.{{ end }}
          runbook_url: /runbooks/CephPgsInactive.md
          dashboard_url: /d/rackwatch-storage
          dashboard_panel: "47241" # PGs by state
          verdict: *ceph-verdict
          last_seen: *ceph-last_seen
          last_seen_local: *ceph-last_seen_local
          fault_period: &ceph-fault_period-5 >-
            {{ with printf "rackwatch_scrapes:ceph_period{alert=%q, cluster=%q, pool=%q}" $labels.alertname $labels.cluster $labels.pool | query -}}
            {{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}{{ end }}{{ end }}
          end_reason: &ceph-end_reason-5 '{{ with printf "ceph:rackwatch_alert:ended{alert=%q, cluster=%q, pool=%q}" $labels.alertname $labels.cluster $labels.pool | query }}{{ sortByLabel "end_reason" . | first | label "end_reason" }}{{ end }}'

      # Fires when: A Ceph scrub found copies of an object that differ.
      # Delay: 15m. Key: CephPgsInconsistent.for
      - alert: CephPgsInconsistent
        expr: ceph:rackwatch_alert:merged{alertname="CephPgsInconsistent"}
        for: 15m # a repair may already be running
        keep_firing_for: 3m
        labels: { severity: warning, component: ceph }
        annotations:
          summary: "Pool {{ $labels.pool }}: copies differ in {{ $value }} placement groups"
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='CephPgsInconsistent', cluster=%q, pool=%q})" $labels.cluster $labels.pool | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            A scrub found different copies in {{ $value }} placement groups of {{ $labels.pool }}. rados list-inconsistent-obj
            PG shows which disk is wrong, and ceph pg repair PG repairs the copies.
          runbook_url: /runbooks/CephPgsInconsistent.md
          dashboard_url: /d/rackwatch-storage
          dashboard_panel: "47241" # PGs by state
          verdict: *ceph-verdict
          last_seen: *ceph-last_seen
          last_seen_local: *ceph-last_seen_local
          fault_period: *ceph-fault_period-5
          end_reason: *ceph-end_reason-5

      # Fires when: A Ceph pool has used at least 90 % of its quota for bytes or objects.
      # Delay: 5m. Key: CephPoolNearQuota.for
      # Threshold: 0.9, applied by rackwatch. Key: CephPoolNearQuota
      - alert: CephPoolNearQuota
        expr: ceph:rackwatch_alert:merged{alertname="CephPoolNearQuota"}
        for: 5m # ignores a large file that is soon deleted
        keep_firing_for: 3m
        labels: { severity: warning, component: ceph }
        annotations:
          summary: Pool {{ $labels.pool }} has used {{ $value | humanizePercentage }} of its quota
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='CephPoolNearQuota', cluster=%q, pool=%q})" $labels.cluster $labels.pool | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            Pool {{ $labels.pool }} has used {{ $value | humanizePercentage }} of its quota for bytes or objects. At 100 %,
            clients that write there hang. ceph osd pool get-quota {{ $labels.pool }} shows the limits. Increase them, or
            delete data.
          runbook_url: /runbooks/CephPoolNearQuota.md
          dashboard_url: /d/rackwatch-storage
          dashboard_panel: "29635" # Pools
          verdict: *ceph-verdict
          last_seen: *ceph-last_seen
          last_seen_local: *ceph-last_seen_local
          fault_period: *ceph-fault_period-5
          end_reason: *ceph-end_reason-5

      # Fires when: A Ceph pool is more than 50 % full, and will be more than 85 % full within 14 days at the current
      #   growth rate.
      # Delay: 2d. Key: CephPoolFillingUp.for
      # Threshold: 0.85. Key: CephPoolFillingUp
      # Threshold: 14. Key: CephPoolFillingUp.days
      # Threshold: 0.5. Key: CephPoolFillingUp.min_used
      # Two weeks are sufficient to order disks. The growth of the last day must also fill the pool, so the
      # condition ends a day after a restore, before `for` does. 26 hours always contain a nightly backup, even a
      # late one. Growth is measured from the minimum, because the deletion of old backups would otherwise restart
      # `for`.
      - alert: CephPoolFillingUp
        expr: >-
          rackwatch_scrapes:ceph_pool_used_ratio > 0.5
          and pool:rackwatch_ceph_pool_used_ratio:predicted > 0.85
          and rackwatch_scrapes:ceph_pool_used_ratio + 14 * (rackwatch_scrapes:ceph_pool_used_ratio - pool:rackwatch_ceph_pool_used_ratio:min26h) > 0.85
        for: 2d # a single import meets the condition while it runs and for 26 more hours
        keep_firing_for: 5m
        labels: { severity: info, component: ceph }
        annotations:
          summary: Pool {{ $labels.pool }} will be full within 14 days
          description: >-
            Pool {{ $labels.pool }} is {{ $value | humanizePercentage }} full. With the growth of the last three days, it will
            exceed 85 % within 14 days. Find the growing images on the dashboard, or order disks.
          runbook_url: /runbooks/CephPoolFillingUp.md
          dashboard_url: /d/rackwatch-storage
          dashboard_panel: "29635" # Pools
          verdict: *ceph-verdict
          last_seen: *ceph-last_seen
          last_seen_local: *ceph-last_seen_local

      # Fires when: A Ceph monitor has left the quorum at least 3 times within half an hour.
      # Delay: 1m. Key: CephMonitorFlapping.for
      # Threshold: 3, applied by rackwatch. Key: CephMonitorFlapping
      - alert: CephMonitorFlapping
        expr: ceph:rackwatch_alert:merged{alertname="CephMonitorFlapping"}
        for: 1m # the count already delays the alert
        keep_firing_for: 3m
        labels: { severity: warning, component: ceph }
        annotations:
          summary: Monitor {{ reReplaceAll "(^| )default/" "$1" $labels.name }} keeps leaving the quorum
          description: >-
            {{ range printf "topk(1, rackwatch_alert_diagnosis_info{alert='CephMonitorFlapping', cluster=%q, thing=%q})" $labels.cluster $labels.thing | query -}}
            {{ with .Labels.cause }}Cause: {{ . }}. {{ end }}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}
            Each time, the monitors elect a leader, and changes wait. The usual causes are a crash, a slow disk, a wrong clock
            or packet loss. Read the log of the monitor {{ reReplaceAll "(^| )default/" "$1" $labels.name }} on its server.
          runbook_url: /runbooks/CephMonitorFlapping.md
          dashboard_url: /d/rackwatch-storage
          dashboard_panel: "59633" # Faults
          verdict: *ceph-verdict
          last_seen: *ceph-last_seen
          last_seen_local: *ceph-last_seen_local
          fault_period: *ceph-fault_period-2
          end_reason: *ceph-end_reason-2
  - name: storage
    rules:
      # The average of all operations of a class. With the average of the OSDs' averages, idle OSDs would
      # count as much as busy ones.
      - record: device_class:rackwatch_ceph_osd_operation_latency_seconds:mean5m
        expr: >-
          sum by (cluster, device_class, operation) (max without (instance, replica, job) (rate(rackwatch_ceph_osd_operation_latency_seconds_sum[5m])))
          / (sum by (cluster, device_class, operation) (max without (instance, replica, job) (rate(rackwatch_ceph_osd_operation_latency_seconds_count[5m]))) > 0)
      - record: device_class:rackwatch_ceph_osd_bluestore_commit_latency_seconds:mean5m
        expr: >-
          sum by (cluster, device_class) (max without (instance, replica, job) (rate(rackwatch_ceph_osd_bluestore_commit_latency_seconds_sum[5m])))
          / (sum by (cluster, device_class) (max without (instance, replica, job) (rate(rackwatch_ceph_osd_bluestore_commit_latency_seconds_count[5m]))) > 0)
