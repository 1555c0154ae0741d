# Generated from src/checks, src/rules and the runbooks by `npm run rules`.
groups:
# rackwatch decides when each of these alerts fires, and writes its texts. The rules only pass the alerts on, and are the
# same for every installation. The comments have the default thresholds and delays, which `limits:` can change.

- name: rackwatch-alerts
  rules:
  # RackwatchRulesOutdated compares this digest with the one that rackwatch exports.
  - record: rackwatch:rules:info
    expr: vector(1)
    labels: {digest: 6a051b929930}

  # The processes of rackwatch whose alerts count: those that answer, or have missed only one scrape. If none does, the
  # one that answered last, until its target is removed. So nothing is resolved while rackwatch is down, for up to a day.
  - record: rackwatch:replicas
    expr: >-
      rackwatch_alerts_rank
      or last_over_time(rackwatch_alerts_rank[5m]) and on (cluster, job, instance) idelta(up[5m]) == -1
      or on (cluster, sources) topk by (cluster, sources) (1, last_over_time(rackwatch_alerts_timestamp_seconds[24h]) and on (cluster, job, instance) last_over_time(up[5m]))

  # Their alerts: the current ones, or else those of their last scrape, which have the same time.
  - record: rackwatch:replica_alerts
    expr: >-
      (rackwatch_alert_firing_timestamp_seconds or last_over_time(rackwatch_alert_firing_timestamp_seconds[24h])
      == on (cluster, job, instance) group_left () max by (cluster, job, instance) (last_over_time(rackwatch_alerts_timestamp_seconds[24h])))
      and on (cluster, job, instance) rackwatch:replicas
    labels: {ruleset: rackwatch}

  # The texts are a series of their own, so that they can change without starting a new alert.
  - record: rackwatch:alert_texts
    expr: topk by (cluster, alert_id) (1, rackwatch_alert_text_local_seconds or on (cluster, alert_id) last_over_time(rackwatch_alert_text_local_seconds[24h]))

  # Any replica can fire an alert. Outages and alerts about missing answers have the label `sources`, and only count
  # from the replica that reaches the most targets: one that is cut off would report a blackout.
  - record: rackwatch:alerts
    expr: >-
      max without (instance, job, replica, sources) (rackwatch:replica_alerts{sources=""}
      or rackwatch:replica_alerts and on (cluster, job, instance, sources) topk by (cluster, sources) (1, rackwatch:replicas))

  # Clients have lost something, so the overview shows a red card.
  # `service` and `instance` differ for each outage, so that Alertmanager's stock inhibition rules don't let one outage
  # mute another. Your own values take precedence.
  - alert: Outage
    expr: rackwatch:alerts{alertname="Outage"}
    labels: {component: rackwatch, service: "{{ or $labels.service $externalLabels.service $labels.outage }}", instance: "{{ with $externalLabels.instance }}{{ . }}{{ else }}{{ with or $labels.cluster $externalLabels.cluster }}{{ . }}/{{ end }}{{ $labels.outage }}{{ end }}"}
    annotations: &texts
      summary: '{{ range printf "topk(1, rackwatch:alert_texts{cluster=%q, alert_id=%q})" $labels.cluster $labels.alert_id | query }}{{ .Labels.summary }}{{ end }}'
      description: '{{ range printf "topk(1, rackwatch:alert_texts{cluster=%q, alert_id=%q})" $labels.cluster $labels.alert_id | query }}{{ .Labels.description }}{{ end }}'
      verdict: '{{ range printf "topk(1, rackwatch:alert_texts{cluster=%q, alert_id=%q})" $labels.cluster $labels.alert_id | query }}{{ .Labels.verdict }}{{ end }}'
      end_reason: '{{ range printf "topk(1, rackwatch:alert_texts{cluster=%q, alert_id=%q})" $labels.cluster $labels.alert_id | query }}{{ .Labels.end_reason }}{{ end }}'
      card_url: '{{ range printf "topk(1, rackwatch:alert_texts{cluster=%q, alert_id=%q})" $labels.cluster $labels.alert_id | query }}{{ .Labels.card_url }}{{ end }}'
      runbook_url: '{{ range printf "topk(1, rackwatch:alert_texts{cluster=%q, alert_id=%q})" $labels.cluster $labels.alert_id | query }}{{ .Labels.runbook_url }}{{ end }}'
      dashboard_url: '{{ range printf "topk(1, rackwatch:alert_texts{cluster=%q, alert_id=%q})" $labels.cluster $labels.alert_id | query }}{{ .Labels.dashboard_url }}{{ end }}'
      dashboard_panel: '{{ range printf "topk(1, rackwatch:alert_texts{cluster=%q, alert_id=%q})" $labels.cluster $labels.alert_id | query }}{{ .Labels.dashboard_panel }}{{ end }}'
      fault_period: '{{ range printf "topk(1, rackwatch:alert_texts{cluster=%q, alert_id=%q})" $labels.cluster $labels.alert_id | query }}{{ .Labels.since }}/{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}'
      last_seen_local: '{{ range printf "topk(1, rackwatch:alert_texts{cluster=%q, alert_id=%q})" $labels.cluster $labels.alert_id | query }}{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}{{ end }}'
      last_seen: '{{ range printf "topk(1, rackwatch:alert_texts{cluster=%q, alert_id=%q})" $labels.cluster $labels.alert_id | query }}{{ or .Labels.last_seen (query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s") }}{{ end }}'

- name: rackwatch-self
  rules:
  # None of the sources `lxd`, `incus`, `ceph`, `ovn` and `frr` answers rackwatch, and at least two of them are configured.
  # Delay: 2m.
  - alert: AllSourcesSilent
    expr: rackwatch:alerts{alertname="AllSourcesSilent"}
    labels: {severity: critical, component: rackwatch}
    annotations: *texts

  # LXD or Incus presents a different certificate than the one that the rackwatch configuration pins. Delay: 2m.
  - alert: ClusterCertificateChanged
    expr: rackwatch:alerts{alertname="ClusterCertificateChanged"}
    labels: {severity: critical, component: rackwatch}
    annotations: *texts

  # The cluster has changed, and a rackwatch setting still has the old value. Delay: 2m.
  - alert: ConfigurationOutdated
    expr: rackwatch:alerts{alertname="ConfigurationOutdated"}
    labels: {severity: warning, component: rackwatch}
    annotations: *texts

  # A target does not answer rackwatch, and has no alert of its own for that, such as CephSilent or OvnSilent. Delay: 5m.
  - alert: TargetSilent
    expr: rackwatch:alerts{alertname="TargetSilent"}
    labels: {severity: warning, component: rackwatch}
    annotations: *texts

  # No server answers requests to the LXD or Incus API. Delay: 3m.
  - alert: ClusterSilent
    expr: rackwatch:alerts{alertname="ClusterSilent"}
    labels: {severity: critical, component: lxd}
    annotations: *texts

  # LXD or Incus on one member does not answer rackwatch, while other members do. Delay: 5m.
  - alert: MemberSilent
    expr: rackwatch:alerts{alertname="MemberSilent"}
    labels: {severity: warning, component: lxd}
    annotations: *texts

  # No Ceph manager and no Ceph monitor answers rackwatch. Delay: 3m.
  - alert: CephSilent
    expr: rackwatch:alerts{alertname="CephSilent"}
    labels: {severity: critical, component: ceph}
    annotations: *texts

  # No OVN database server answers rackwatch. Delay: 3m.
  - alert: OvnSilent
    expr: rackwatch:alerts{alertname="OvnSilent"}
    labels: {severity: critical, component: ovn}
    annotations: *texts

  # The Open vSwitch database on a member does not answer rackwatch. Delay: 5m.
  - alert: OvnVswitchSilent
    expr: rackwatch:alerts{alertname="OvnVswitchSilent"}
    labels: {severity: warning, component: ovn}
    annotations: *texts

  # No FRR router answers rackwatch. Delay: 2m.
  - alert: FrrAllRoutersSilent
    expr: rackwatch:alerts{alertname="FrrAllRoutersSilent"}
    labels: {severity: critical, component: frr}
    annotations: *texts

  # One FRR router does not answer rackwatch, while other routers do. Delay: 5m.
  - alert: FrrRouterSilent
    expr: rackwatch:alerts{alertname="FrrRouterSilent"}
    labels: {severity: warning, component: frr}
    annotations: *texts

  # The BMC of a server does not answer, or rejects the login. Delay: 15m.
  - alert: BmcSilent
    expr: rackwatch:alerts{alertname="BmcSilent"}
    labels: {severity: warning, component: hardware}
    annotations: *texts

  # A collector fails, although its target is reachable. Delay: 10m.
  - alert: RackwatchCollectorFailing
    expr: rackwatch:alerts{alertname="RackwatchCollectorFailing"}
    labels: {severity: warning, component: rackwatch}
    annotations: *texts

  # A collector returned several series with the same labels. Delay: 15m.
  - alert: RackwatchSeriesRepeated
    expr: rackwatch:alerts{alertname="RackwatchSeriesRepeated"}
    labels: {severity: info, component: rackwatch}
    annotations: *texts

- name: rackwatch-self-2
  rules:
  # rackwatch dropped samples from the metrics of LXD or Incus, or removed labels from them. Delay: 10m.
  - alert: RackwatchSamplesRefused
    expr: rackwatch:alerts{alertname="RackwatchSamplesRefused"}
    labels: {severity: warning, component: rackwatch}
    annotations: *texts

  # A target has more series than the `max_series` setting of its source allows. Delay: 15m.
  - alert: RackwatchSeriesLeftOut
    expr: rackwatch:alerts{alertname="RackwatchSeriesLeftOut"}
    labels: {severity: warning, component: rackwatch}
    annotations: *texts

  # rackwatch could not compute an insight, which is a set of metrics derived from several sources. Delay: 10m.
  - alert: RackwatchInsightFailing
    expr: rackwatch:alerts{alertname="RackwatchInsightFailing"}
    labels: {severity: warning, component: rackwatch}
    annotations: *texts

  # A daemon, BGP peer, address family, virtual address, chassis, tunnel, target or similar object is missing, although it
  # existed before or is listed in the configuration. Delay: 15m.
  - alert: ExpectedMissing
    expr: rackwatch:alerts{alertname="ExpectedMissing"}
    labels: {severity: warning, component: rackwatch}
    annotations: *texts

  # rackwatch rejected its changed configuration file and continues with the old configuration. Delay: 5m.
  - alert: RackwatchConfigReloadFailed
    expr: rackwatch:replica_alerts{alertname="RackwatchConfigReloadFailed"}
    labels: {severity: warning, component: rackwatch}
    annotations: *texts

  # An unexpected error occurred in rackwatch within the last hour.
  - alert: RackwatchFaultCaught
    expr: rackwatch:replica_alerts{alertname="RackwatchFaultCaught"}
    labels: {severity: info, component: rackwatch}
    annotations: *texts

  # rackwatch could not write its log, and has dropped lines within the last 15 minutes.
  - alert: RackwatchLogLost
    expr: rackwatch:replica_alerts{alertname="RackwatchLogLost"}
    labels: {severity: warning, component: rackwatch}
    annotations: *texts

  # Reads have timed out while rackwatch had more work than CPU time. Delay: 5m.
  - alert: RackwatchOverloaded
    expr: rackwatch:alerts{alertname="RackwatchOverloaded"}
    labels: {severity: warning, component: rackwatch}
    annotations: *texts

  # A receiver has `weekly_report`, and the report is due, but Alertmanager has not accepted it. Delay: 60m.
  - alert: RackwatchReportNotSent
    expr: rackwatch:alerts{alertname="RackwatchReportNotSent"}
    labels: {severity: info, component: rackwatch}
    annotations: *texts

  # A stored file had invalid content or was from a newer release, so rackwatch has set it aside and gone on without it.
  - alert: RackwatchStateLost
    expr: rackwatch:replica_alerts{alertname="RackwatchStateLost"}
    labels: {severity: warning, component: rackwatch}
    annotations: *texts

  # rackwatch cannot read or write a file in its state folder. Delay: 10m.
  - alert: RackwatchStateNotSaved
    expr: rackwatch:replica_alerts{alertname="RackwatchStateNotSaved"}
    labels: {severity: warning, component: rackwatch}
    annotations: *texts

  # Prometheus does not scrape rackwatch, Alertmanager does not answer, or the alerts of rackwatch do not reach Alertmanager.
  # Delay: 10m.
  - alert: AlertingInterrupted
    expr: rackwatch:alerts{alertname="AlertingInterrupted"}
    labels: {severity: warning, component: rackwatch}
    annotations: *texts

  # Prometheus or Alertmanager runs different files than `rackwatch configure` would write with this configuration and release.
  # Delay: 1h.
  - alert: ConfigurationNotApplied
    expr: rackwatch:alerts{alertname="ConfigurationNotApplied"}
    labels: {severity: warning, component: rackwatch}
    annotations: *texts

- name: rackwatch-switch
  rules:
  # A switch does not answer rackwatch. Delay: 2m.
  - alert: SwitchDown
    expr: rackwatch:alerts{alertname="SwitchDown"}
    labels: {severity: critical, component: switch}
    annotations: *texts

  # A power supply of a switch has failed or has no input power. Delay: 2m.
  - alert: SwitchSupplyFailed
    expr: rackwatch:alerts{alertname="SwitchSupplyFailed"}
    labels: {severity: warning, component: switch}
    annotations: *texts

  # A fan of a switch has failed. Delay: 2m.
  - alert: SwitchFanFailed
    expr: rackwatch:alerts{alertname="SwitchFanFailed"}
    labels: {severity: warning, component: switch}
    annotations: *texts

  # The temperature of a switch exceeds the switch's own limit. Delay: 5m.
  - alert: SwitchTooWarm
    expr: rackwatch:alerts{alertname="SwitchTooWarm"}
    labels: {severity: warning, component: switch}
    annotations: *texts

  # The stack cables of the switches no longer form a ring. Delay: 5m.
  - alert: SwitchStackRingOpen
    expr: rackwatch:alerts{alertname="SwitchStackRingOpen"}
    labels: {severity: warning, component: switch}
    annotations: *texts

  # A switch port with a role (provider, uplink, BMC) is enabled but has no link. Delay: 2m.
  - alert: SwitchPortDown
    expr: rackwatch:alerts{alertname="SwitchPortDown"}
    labels: {severity: warning, component: switch}
    annotations: *texts

  # A switch port runs at half duplex. Delay: 15m.
  - alert: SwitchHalfDuplex
    expr: rackwatch:alerts{alertname="SwitchHalfDuplex"}
    labels: {severity: warning, component: switch}
    annotations: *texts

  # A switch has disabled a port because of an error. Delay: 2m.
  - alert: SwitchPortErrDisabled
    expr: rackwatch:alerts{alertname="SwitchPortErrDisabled"}
    labels: {severity: warning, component: switch}
    annotations: *texts

  # A switch port has a link but is not part of its bond, because the switch and the server have not completed the LACP
  # negotiation for this port. Delay: 15m.
  - alert: SwitchLagLegMissing
    expr: rackwatch:alerts{alertname="SwitchLagLegMissing"}
    labels: {severity: warning, component: switch}
    annotations: *texts

  # A switch port receives frames with a wrong checksum (FCS), at a rate above 1 per minute. Delay: 15m.
  - alert: SwitchFcsErrors
    expr: rackwatch:alerts{alertname="SwitchFcsErrors"}
    labels: {severity: warning, component: switch}
    annotations: *texts

  # A switch drops more than 10 frames per second at a port, because more traffic is destined for the port than it can send.
  # Delay: 15m.
  - alert: SwitchDiscards
    expr: rackwatch:alerts{alertname="SwitchDiscards"}
    labels: {severity: warning, component: switch}
    annotations: *texts

  # A switch and a server report conflicting information about the cable between them. Delay: 5m.
  - alert: SwitchCableWrong
    expr: rackwatch:alerts{alertname="SwitchCableWrong"}
    labels: {severity: warning, component: switch}
    annotations: *texts

  # The device that is connected to a switch port has changed within the last hour. Delay: 5m.
  - alert: SwitchNeighborChanged
    expr: rackwatch:alerts{alertname="SwitchNeighborChanged"}
    labels: {severity: info, component: switch}
    annotations: *texts

  # The light that a switch port receives is outside the limits of its transceiver. Delay: 15m.
  - alert: SwitchLightOutOfRange
    expr: rackwatch:alerts{alertname="SwitchLightOutOfRange"}
    labels: {severity: warning, component: switch}
    annotations: *texts

  # The temperature or the transmitted light of a transceiver in a switch is outside the transceiver's limits. Delay: 15m.
  - alert: SwitchTransceiverFailing
    expr: rackwatch:alerts{alertname="SwitchTransceiverFailing"}
    labels: {severity: warning, component: switch}
    annotations: *texts

- name: rackwatch-insights
  rules:
  # rackwatch can match less than 100 % of the objects that two sources share, because their names differ. Delay: 55m.
  - alert: JoinIncomplete
    expr: rackwatch:alerts{alertname="JoinIncomplete"}
    labels: {severity: info, component: rackwatch}
    annotations: *texts

  # The SMART data of a drive shows a failed self-assessment, self-test or attribute, a critical warning, too few spare blocks,
  # unreadable sectors or new errors, or Ceph expects its failure within twelve weeks. Delay: 5m.
  - alert: DriveFailing
    expr: rackwatch:alerts{alertname="DriveFailing"}
    labels: {severity: warning, component: hardware}
    annotations: *texts

  # An SSD has used more than 90 % of its rated writes, or reports that it is worn out. Delay: 15m.
  - alert: DriveWornOut
    expr: rackwatch:alerts{alertname="DriveWornOut"}
    labels: {severity: warning, component: hardware}
    annotations: *texts

  # The last SMART sample of a drive shows a temperature beyond the drive's own limit. Delay: 15m.
  - alert: DriveTooHot
    expr: rackwatch:alerts{alertname="DriveTooHot"}
    labels: {severity: warning, component: hardware}
    annotations: *texts

  # A router lacks a route that should be announced, or lacks one of the next hops of this route. Delay: 5m.
  - alert: RouteMissing
    expr: rackwatch:alerts{alertname="RouteMissing"}
    labels: {severity: warning, component: routes}
    annotations: *texts

  # No router has a route to a prefix that should be announced. Delay: 3m.
  - alert: PrefixUnreachable
    expr: rackwatch:alerts{alertname="PrefixUnreachable"}
    labels: {severity: critical, component: routes}
    annotations: *texts

  # A router has a route that does not match the configuration of LXD. Delay: 15m.
  - alert: RouteUnexpected
    expr: rackwatch:alerts{alertname="RouteUnexpected"}
    labels: {severity: warning, component: routes}
    annotations: *texts

  # A certificate that a service presents to clients has less than 12.5 % of its lifetime left, and less than 30 days. Delay: 5m.
  - alert: ServedCertificateExpiring
    expr: rackwatch:alerts{alertname="ServedCertificateExpiring"}
    labels: {severity: warning, component: services}
    annotations: *texts

  # A certificate that a service presents to clients has expired, or is not yet valid. Delay: 2m.
  - alert: ServedCertificateInvalid
    expr: rackwatch:alerts{alertname="ServedCertificateInvalid"}
    labels: {severity: critical, component: services}
    annotations: *texts

  # rackwatch has found a new leader or term more than 4 times within ten minutes in the cluster database, in the Ceph quorum or
  # in an OVN database. Delay: 5m.
  - alert: LeaderUnstable
    expr: rackwatch:alerts{alertname="LeaderUnstable"}
    labels: {severity: warning, component: redundancy}
    annotations: *texts

  # If a member failed now, the others would lack the memory, storage, gateways or quorum to replace it, although they could have
  # replaced it during more than 50 % of the last day. Delay: 30m.
  - alert: MemberLossNotSurvivable
    expr: rackwatch:alerts{alertname="MemberLossNotSurvivable"}
    labels: {severity: warning, component: survival}
    annotations: *texts

  # If an OSD failed, the remaining OSDs of its class on the same host could not store its data. Delay: 1h.
  - alert: OsdLossNotSurvivable
    expr: rackwatch:alerts{alertname="OsdLossNotSurvivable"}
    labels: {severity: warning, component: survival}
    annotations: *texts

  # A redundant component has fewer working daemons, hosts or instances than the cluster needs. Delay: 3m.
  - alert: RedundancyBelowMinimum
    expr: rackwatch:alerts{alertname="RedundancyBelowMinimum"}
    labels: {severity: critical, component: redundancy}
    annotations: *texts

  # A redundant component has only the minimum number of units (daemons, hosts or devices) left, and no member is in maintenance.
  # Delay: 10m.
  - alert: RedundancyExhausted
    expr: rackwatch:alerts{alertname="RedundancyExhausted"}
    labels: {severity: warning, component: redundancy}
    annotations: *texts

  # An instance has had no answer from any of its URLs, three times in a row. Delay: 5m.
  - alert: InternetUnreachable
    expr: rackwatch:alerts{alertname="InternetUnreachable"}
    labels: {severity: warning, component: services}
    annotations: *texts

  # A probe has failed in two rounds in a row, and no fault has cut its path. Delay: 3m.
  - alert: ProbeFailing
    expr: rackwatch:alerts{alertname="ProbeFailing"}
    labels: {severity: critical, component: services}
    annotations: *texts

  # A probe has failed and then answered again more than 3 times within 40 rounds. Delay: 10m.
  - alert: ProbeLosingRequests
    expr: rackwatch:alerts{alertname="ProbeLosingRequests"}
    labels: {severity: warning, component: services}
    annotations: *texts

  # Probes fail because the rackwatch host itself has no route or link, or because its resolver answers for no name. Delay: 5m.
  - alert: ProbesCutOff
    expr: rackwatch:alerts{alertname="ProbesCutOff"}
    labels: {severity: warning, component: rackwatch}
    annotations: *texts

- name: rackwatch-lxd
  rules:
  # A member is offline in LXD or Incus, and nobody evacuated it. Delay: 1m.
  - alert: MemberOffline
    expr: rackwatch:alerts{alertname="MemberOffline"}
    labels: {severity: critical, component: lxd}
    annotations: *texts

  # LXD declared a member offline and started its instances on other members, but the member's BMC reports that the server is on.
  - alert: HealedMemberStillPowered
    expr: rackwatch:alerts{alertname="HealedMemberStillPowered"}
    labels: {severity: critical, component: lxd}
    annotations: *texts

  # The cluster declared a member offline and started its instances on other members.
  - alert: MemberHealedAway
    expr: rackwatch:alerts{alertname="MemberHealedAway"}
    labels: {severity: critical, component: lxd}
    annotations: *texts

  # A member is blocked, because the members run different versions of LXD or Incus. Delay: 30m.
  - alert: MemberBlocked
    expr: rackwatch:alerts{alertname="MemberBlocked"}
    labels: {severity: warning, component: lxd}
    annotations: *texts

  # An evacuated member does not answer. Delay: 30m.
  - alert: EvacuatedMemberUnreachable
    expr: rackwatch:alerts{alertname="EvacuatedMemberUnreachable"}
    labels: {severity: critical, component: lxd}
    annotations: *texts

  # A member is in maintenance, which lasts from the start of its evacuation until twelve minutes after its restore.
  - alert: MemberInMaintenance
    expr: rackwatch:alerts{alertname="MemberInMaintenance"}
    labels: {severity: none, component: lxd}
    annotations: *texts

  # A member is still in maintenance. Delay: 2h.
  - alert: MaintenanceOverrun
    expr: rackwatch:alerts{alertname="MaintenanceOverrun"}
    labels: {severity: warning, component: lxd}
    annotations: *texts

  # Several members are in maintenance at the same time, and either they make up at least 50 % of the cluster, or a component has
  # no redundancy left. Delay: 2m.
  - alert: SeveralMembersInMaintenance
    expr: rackwatch:alerts{alertname="SeveralMembersInMaintenance"}
    labels: {severity: critical, component: lxd}
    annotations: *texts

  # LXD or Incus reports a storage pool as unavailable. Delay: 5m.
  - alert: StoragePoolUnavailable
    expr: rackwatch:alerts{alertname="StoragePoolUnavailable"}
    labels: {severity: critical, component: lxd}
    annotations: *texts

  # LXD or Incus returns an error when asked for the size of a storage pool. Delay: 10m.
  - alert: StoragePoolUnmanageable
    expr: rackwatch:alerts{alertname="StoragePoolUnmanageable"}
    labels: {severity: warning, component: lxd}
    annotations: *texts

  # A storage pool that is not on Ceph uses more than 85 % of its space or of its inodes. Delay: 30m.
  - alert: StoragePoolNearlyFull
    expr: rackwatch:alerts{alertname="StoragePoolNearlyFull"}
    labels: {severity: warning, component: lxd}
    annotations: *texts

  # More than 97 % of the space or inodes of a storage pool are used, and its volumes take their space as they write. Delay: 2m.
  - alert: StoragePoolFull
    expr: rackwatch:alerts{alertname="StoragePoolFull"}
    labels: {severity: critical, component: lxd}
    annotations: *texts

  # An instance that should run is stopped, frozen or in the state Error, and its member is online. Delay: 1m.
  - alert: InstanceDown
    expr: rackwatch:alerts{alertname="InstanceDown"}
    labels: {severity: warning, component: instances}
    annotations: *texts

  # An instance that an evacuation moved to another member has not moved back, although its original member has returned. Delay:
  # 2h.
  - alert: InstanceDisplaced
    expr: rackwatch:alerts{alertname="InstanceDisplaced"}
    labels: {severity: info, component: instances}
    annotations: *texts

  # An instance can only run on its current member, so it would stay down if that member failed or was evacuated. Delay: 60m.
  - alert: InstanceWithoutDestination
    expr: rackwatch:alerts{alertname="InstanceWithoutDestination"}
    labels: {severity: info, component: instances}
    annotations: *texts

- name: rackwatch-lxd-2
  rules:
  # An instance has stopped without an API request: it was shut down from inside, or its init process or QEMU ended. Delay: 1m.
  - alert: InstanceEndedByItself
    expr: rackwatch:alerts{alertname="InstanceEndedByItself"}
    labels: {severity: warning, component: instances}
    annotations: *texts

  # An instance stopped while rackwatch received no events, so rackwatch can't tell a crash from a requested stop. Delay: 1m.
  - alert: InstanceStopUnexplained
    expr: rackwatch:alerts{alertname="InstanceStopUnexplained"}
    labels: {severity: warning, component: instances}
    annotations: *texts

  # The agent of a virtual machine has stopped answering, after it had answered within the last day. Delay: 30m.
  - alert: InstanceAgentGone
    expr: rackwatch:alerts{alertname="InstanceAgentGone"}
    labels: {severity: info, component: instances}
    annotations: *texts

  # A running instance lacks an address that is fixed or has lasted, or has no address at all on a network with DHCPv4. Delay:
  # 7m.
  - alert: InstanceAddressLost
    expr: rackwatch:alerts{alertname="InstanceAddressLost"}
    labels: {severity: warning, component: instances}
    annotations: *texts

  # An address is used twice: by two running instances on one OVN network or on one bridge of a member, by an instance and its
  # gateway, or by the routers of two OVN networks on their uplink. Delay: 7m.
  - alert: InstanceAddressDuplicate
    expr: rackwatch:alerts{alertname="InstanceAddressDuplicate"}
    labels: {severity: warning, component: instances}
    annotations: *texts

  # The interface of a running instance is not a port of its Linux bridge. Delay: 3m.
  - alert: InstanceOutsideBridge
    expr: rackwatch:alerts{alertname="InstanceOutsideBridge"}
    labels: {severity: warning, component: instances}
    annotations: *texts

  # An instance uses more than 97 % of its memory limit, not counting the page cache. Delay: 5m.
  - alert: InstanceMemoryExhausted
    expr: rackwatch:alerts{alertname="InstanceMemoryExhausted"}
    labels: {severity: warning, component: instances}
    annotations: *texts

  # Within the last 15 minutes, the kernel killed a process in an instance that reached its memory limit.
  - alert: InstanceOutOfMemory
    expr: rackwatch:alerts{alertname="InstanceOutOfMemory"}
    labels: {severity: warning, component: instances}
    annotations: *texts

  # An instance has restarted at least 4 times within half an hour, without a request. Delay: 2m.
  - alert: InstanceRestartLoop
    expr: rackwatch:alerts{alertname="InstanceRestartLoop"}
    labels: {severity: warning, component: instances}
    annotations: *texts

  # A container uses at least 90 % of `limits.processes`. Delay: 7m.
  - alert: InstanceProcessesExhausted
    expr: rackwatch:alerts{alertname="InstanceProcessesExhausted"}
    labels: {severity: warning, component: instances}
    annotations: *texts

  # A member uses more than 95 % of its memory, not counting the page cache and the cache of ZFS above its minimum. Delay: 10m.
  - alert: MemberMemoryFull
    expr: rackwatch:alerts{alertname="MemberMemoryFull"}
    labels: {severity: warning, component: lxd}
    annotations: *texts

  # The clock of a member differs by more than 3 s from the median of all members. Delay: 5m.
  - alert: MemberClockOff
    expr: rackwatch:alerts{alertname="MemberClockOff"}
    labels: {severity: warning, component: lxd}
    annotations: *texts

  # Among members with the same architecture, the number of different combinations of LXD or Incus version, kernel and operating
  # system exceeds 1. Delay: 2d.
  - alert: MemberVersionsDiffer
    expr: rackwatch:alerts{alertname="MemberVersionsDiffer"}
    labels: {severity: info, component: lxd}
    annotations: *texts

  # A certificate expires within 30 days, or within 14 days if the server renews it by ACME, or 8.5 days if MicroOVN renews it.
  # Delay: 1h.
  - alert: CertificateExpiring
    expr: rackwatch:alerts{alertname="CertificateExpiring"}
    labels: {severity: warning, component: lxd}
    annotations: *texts

  # The certificate of the cluster, a member, an OVN database server or rackwatch expires within 7 days. Delay: 10m.
  - alert: CertificateExpiresSoon
    expr: rackwatch:alerts{alertname="CertificateExpiresSoon"}
    labels: {severity: critical, component: lxd}
    annotations: *texts

- name: rackwatch-lxd-3
  rules:
  # An LXD or Incus operation, such as a copy, backup, deletion or move, has been running for more than 6 hours, or the start or
  # restart of an instance for more than five minutes.
  - alert: OperationHangs
    expr: rackwatch:alerts{alertname="OperationHangs"}
    labels: {severity: warning, component: lxd}
    annotations: *texts

  # LXD or Incus reports a warning that no maintenance explains. Delay: 15m.
  - alert: ServerWarningActive
    expr: rackwatch:alerts{alertname="ServerWarningActive"}
    labels: {severity: warning, component: lxd}
    annotations: *texts

  # Automatic image updates are enabled, but LXD or Incus has stored no new image in a project for 45 days.
  - alert: ImagesNotUpdated
    expr: rackwatch:alerts{alertname="ImagesNotUpdated"}
    labels: {severity: info, component: lxd}
    annotations: *texts

  # A project uses more than 90 % of one of its limits. Delay: 30m.
  - alert: ProjectQuotaNear
    expr: rackwatch:alerts{alertname="ProjectQuotaNear"}
    labels: {severity: info, component: instances}
    annotations: *texts

  # An instance or custom volume has a snapshot schedule (`snapshots.schedule`), but the last two scheduled snapshots were not
  # created. Delay: 1h.
  - alert: SnapshotOverdue
    expr: rackwatch:alerts{alertname="SnapshotOverdue"}
    labels: {severity: warning, component: instances}
    annotations: *texts

  # A file system of an instance, or a disk device with a quota, is more than 90 % full. Delay: 30m.
  - alert: InstanceDiskNearlyFull
    expr: rackwatch:alerts{alertname="InstanceDiskNearlyFull"}
    labels: {severity: warning, component: instances}
    annotations: *texts

  # A managed network could not be started, or does not exist on all members. Delay: 10m.
  - alert: NetworkUnavailable
    expr: rackwatch:alerts{alertname="NetworkUnavailable"}
    labels: {severity: warning, component: network}
    annotations: *texts

  # Less than 5 % of the IPv4 addresses of a network are free. Delay: 15m.
  - alert: NetworkAddressesFew
    expr: rackwatch:alerts{alertname="NetworkAddressesFew"}
    labels: {severity: warning, component: network}
    annotations: *texts

  # A peering between two OVN networks only exists on one side. Delay: 1h.
  - alert: NetworkPeerDown
    expr: rackwatch:alerts{alertname="NetworkPeerDown"}
    labels: {severity: warning, component: network}
    annotations: *texts

  # A network link of a member has no carrier. Delay: 2m.
  - alert: LinkDown
    expr: rackwatch:alerts{alertname="LinkDown"}
    labels: {severity: warning, component: network}
    annotations: *texts

  # A direct link between two members has no carrier, although both are online. Delay: 2m.
  - alert: MeshLinkDown
    expr: rackwatch:alerts{alertname="MeshLinkDown"}
    labels: {severity: warning, component: network}
    annotations: *texts

  # A port of a bond has no link. Delay: 2m.
  - alert: BondLegLost
    expr: rackwatch:alerts{alertname="BondLegLost"}
    labels: {severity: warning, component: network}
    annotations: *texts

  # A port of a bond between two members has no link, and both members are online. Delay: 2m.
  - alert: MeshBondLegLost
    expr: rackwatch:alerts{alertname="MeshBondLegLost"}
    labels: {severity: warning, component: network}
    annotations: *texts

  # A network link uses more than 80 % of its speed in one direction. Delay: 15m.
  - alert: LinkBusy
    expr: rackwatch:alerts{alertname="LinkBusy"}
    labels: {severity: warning, component: network}
    annotations: *texts

  # A network forward or load balancer has a target address that no instance of its network has. Delay: 7m.
  - alert: ForwardTargetMissing
    expr: rackwatch:alerts{alertname="ForwardTargetMissing"}
    labels: {severity: warning, component: network}
    annotations: *texts

- name: rackwatch-bmc
  rules:
  # The BMC reports that its server is off, and the member is not in maintenance. Delay: 5m.
  - alert: BmcPoweredOff
    expr: rackwatch:alerts{alertname="BmcPoweredOff"}
    labels: {severity: warning, component: hardware}
    annotations: *texts

  # A power supply reports a failure, or does not match the other one. Delay: 2m.
  - alert: BmcPsuFailed
    expr: rackwatch:alerts{alertname="BmcPsuFailed"}
    labels: {severity: warning, component: hardware}
    annotations: *texts

  # A power supply has no input power, or its input voltage is out of range. Delay: 2m.
  - alert: BmcPsuInputLost
    expr: rackwatch:alerts{alertname="BmcPsuInputLost"}
    labels: {severity: warning, component: hardware}
    annotations: *texts

  # A power supply reports a warning or predicts its failure. Delay: 15m.
  - alert: BmcPsuFailurePredicted
    expr: rackwatch:alerts{alertname="BmcPsuFailurePredicted"}
    labels: {severity: warning, component: hardware}
    annotations: *texts

  # A power supply is missing that was present within the six hours before the alert started. Delay: 15m.
  - alert: BmcPsuRemoved
    expr: rackwatch:alerts{alertname="BmcPsuRemoved"}
    labels: {severity: warning, component: hardware}
    annotations: *texts

  # A BMC reports a warning or a failure for a drive, or the drive has less than 10 % of its rated write endurance left. Delay:
  # 5m.
  - alert: BmcDriveUnhealthy
    expr: rackwatch:alerts{alertname="BmcDriveUnhealthy"}
    labels: {severity: warning, component: hardware}
    annotations: *texts

  # The BMC reports a fault of a memory module, a processor, a storage controller, a volume, a battery, a PCIe device, a network
  # adapter or port, a redundancy group or the BMC itself. Delay: 5m.
  - alert: BmcPartUnhealthy
    expr: rackwatch:alerts{alertname="BmcPartUnhealthy"}
    labels: {severity: warning, component: hardware}
    annotations: *texts

  # A BMC reports that its server or chassis is unhealthy as a whole. Delay: 15m.
  - alert: BmcSystemUnhealthy
    expr: rackwatch:alerts{alertname="BmcSystemUnhealthy"}
    labels: {severity: warning, component: hardware}
    annotations: *texts

  # The chassis of a server reports a fault: `power_overload`, `power_interlock`, `power`, `power_control`, `drive`, `cooling`,
  # or `intrusion` (the chassis was opened). Delay: 5m.
  - alert: BmcChassisFault
    expr: rackwatch:alerts{alertname="BmcChassisFault"}
    labels: {severity: warning, component: hardware}
    annotations: *texts

  # Among servers of the same model, the number of different BMC firmware or BIOS versions exceeds 1. Delay: 1d.
  - alert: BmcFirmwareDiffers
    expr: rackwatch:alerts{alertname="BmcFirmwareDiffers"}
    labels: {severity: info, component: hardware}
    annotations: *texts

  # A sensor of a running server has crossed a critical threshold. Delay: 2m.
  - alert: BmcSensorCritical
    expr: rackwatch:alerts{alertname="BmcSensorCritical"}
    labels: {severity: critical, component: hardware}
    annotations: *texts

  # A sensor of a server is beyond its warning threshold. Delay: 15m.
  - alert: BmcSensorWarning
    expr: rackwatch:alerts{alertname="BmcSensorWarning"}
    labels: {severity: warning, component: hardware}
    annotations: *texts

  # A discrete sensor reports a fault, such as an uncorrectable memory error, an internal processor error, lost redundancy or an
  # open chassis. Delay: 2m.
  - alert: BmcSensorFault
    expr: rackwatch:alerts{alertname="BmcSensorFault"}
    labels: {severity: warning, component: hardware}
    annotations: *texts

  # A critical entry was added to an event log of a BMC within the last hour. Delay: 1m.
  - alert: BmcLogCritical
    expr: rackwatch:alerts{alertname="BmcLogCritical"}
    labels: {severity: warning, component: hardware}
    annotations: *texts

  # The BMC of a server has logged memory errors within the last hour. Delay: 2m.
  - alert: BmcMemoryErrors
    expr: rackwatch:alerts{alertname="BmcMemoryErrors"}
    labels: {severity: warning, component: hardware}
    annotations: *texts

  # The event log of a BMC has less than 1024 bytes free. Delay: 1h.
  - alert: BmcEventLogNearlyFull
    expr: rackwatch:alerts{alertname="BmcEventLogNearlyFull"}
    labels: {severity: info, component: hardware}
    annotations: *texts

- name: rackwatch-hosts
  rules:
  # A ZFS pool of a member is not online. Delay: 5m.
  - alert: HostZfsPoolUnhealthy
    expr: rackwatch:alerts{alertname="HostZfsPoolUnhealthy"}
    labels: {severity: warning, component: hardware}
    annotations: *texts

  # The clock of a member is not synchronised with a time server, and the kernel's estimate of its maximum error has reached 16
  # s. Delay: 15m.
  - alert: HostClockFree
    expr: rackwatch:alerts{alertname="HostClockFree"}
    labels: {severity: warning, component: lxd}
    annotations: *texts

  # A RAID array of a member's system disks is degraded. Delay: 5m.
  - alert: HostArrayDegraded
    expr: rackwatch:alerts{alertname="HostArrayDegraded"}
    labels: {severity: warning, component: hardware}
    annotations: *texts

  # A system disk of a server or the disk of a Ceph monitor has used more than 90 % of its space or inodes. Delay: 5m.
  - alert: HostDiskNearlyFull
    expr: rackwatch:alerts{alertname="HostDiskNearlyFull"}
    labels: {severity: warning, component: lxd}
    annotations: *texts

  # A system disk of a server was writable, and is now read-only. Delay: 5m.
  - alert: HostDiskReadOnly
    expr: rackwatch:alerts{alertname="HostDiskReadOnly"}
    labels: {severity: critical, component: hardware}
    annotations: *texts

  # A CPU or drive of a server without a BMC stays at its own critical temperature. Delay: 2m.
  - alert: HostOverheating
    expr: rackwatch:alerts{alertname="HostOverheating"}
    labels: {severity: warning, component: hardware}
    annotations: *texts

  # The kernel of a member drops packets of new connections at a rate above 1 per second, because no source port is free for NAT.
  # Delay: 5m.
  - alert: NatPortsExhausted
    expr: rackwatch:alerts{alertname="NatPortsExhausted"}
    labels: {severity: warning, component: network}
    annotations: *texts

- name: rackwatch-ceph
  rules:
  # The Ceph monitors have no quorum. Delay: 1m.
  - alert: CephQuorumLost
    expr: rackwatch:alerts{alertname="CephQuorumLost"}
    labels: {severity: critical, component: ceph}
    annotations: *texts

  # rackwatch gets no up-to-date data from the Ceph managers: no manager serves metrics, a manager keeps serving old metrics, or
  # the monitors have no quorum. Delay: 5m.
  - alert: CephDataStale
    expr: rackwatch:alerts{alertname="CephDataStale"}
    labels: {severity: warning, component: ceph}
    annotations: *texts

  # A Ceph monitor is out of the quorum. Delay: 5m.
  - alert: CephMonitorDown
    expr: rackwatch:alerts{alertname="CephMonitorDown"}
    labels: {severity: warning, component: ceph}
    annotations: *texts

  # A CephFS file system has no active metadata server (MDS). Delay: 3m.
  - alert: CephFilesystemDown
    expr: rackwatch:alerts{alertname="CephFilesystemDown"}
    labels: {severity: critical, component: ceph}
    annotations: *texts

  # Several Ceph managers claim to be active, the monitors name a different active manager than the one that answers, or
  # rackwatch cannot reach the monitors. Delay: 10m.
  - alert: CephManagersConflict
    expr: rackwatch:alerts{alertname="CephManagersConflict"}
    labels: {severity: warning, component: ceph}
    annotations: *texts

  # Ceph reports a health check with the severity error. Delay: 5m.
  - alert: CephHealthError
    expr: rackwatch:alerts{alertname="CephHealthError"}
    labels: {severity: critical, component: ceph}
    annotations: *texts

  # Ceph reports a health check with the severity warning. Delay: 15m.
  - alert: CephHealthWarning
    expr: rackwatch:alerts{alertname="CephHealthWarning"}
    labels: {severity: warning, component: ceph}
    annotations: *texts

  # Ceph refuses writes, because a pool has reached its quota, an OSD is full, or a file system is read-only. Delay: 1m.
  - alert: CephWritesRefused
    expr: rackwatch:alerts{alertname="CephWritesRefused"}
    labels: {severity: critical, component: ceph}
    annotations: *texts

  # Ceph is paused by `ceph osd pause`, or one of the flags `pauserd`, `pausewr` and `full` is set. Delay: 2m.
  - alert: CephPaused
    expr: rackwatch:alerts{alertname="CephPaused"}
    labels: {severity: critical, component: ceph}
    annotations: *texts

  # A Ceph flag such as `noout` is set, and no member is in maintenance. Delay: 1h.
  - alert: CephFlagLeftSet
    expr: rackwatch:alerts{alertname="CephFlagLeftSet"}
    labels: {severity: warning, component: ceph}
    annotations: *texts

  # Scrubs are disabled in Ceph. Delay: 1d.
  - alert: CephScrubDisabled
    expr: rackwatch:alerts{alertname="CephScrubDisabled"}
    labels: {severity: info, component: ceph}
    annotations: *texts

  # An OSD is down, and its member is not in maintenance. Delay: 5m.
  - alert: CephOsdDown
    expr: rackwatch:alerts{alertname="CephOsdDown"}
    labels: {severity: warning, component: ceph}
    annotations: *texts

  # An OSD has gone down or come back at least 4 times within half an hour. Delay: 1m.
  - alert: CephOsdFlapping
    expr: rackwatch:alerts{alertname="CephOsdFlapping"}
    labels: {severity: warning, component: ceph}
    annotations: *texts

- name: rackwatch-ceph-2
  rules:
  # An OSD is more than 90 % full, or within five percentage points of Ceph's full ratio if that comes first. Delay: 5m.
  - alert: CephOsdFull
    expr: rackwatch:alerts{alertname="CephOsdFull"}
    labels: {severity: critical, component: ceph}
    annotations: *texts

  # An OSD is more than 80 % full, or above Ceph's nearfull ratio if that is lower. Delay: 15m.
  - alert: CephOsdNearlyFull
    expr: rackwatch:alerts{alertname="CephOsdNearlyFull"}
    labels: {severity: warning, component: ceph}
    annotations: *texts

  # A Ceph daemon reports operations that take longer than 30 s. Delay: 5m.
  - alert: CephSlowOps
    expr: rackwatch:alerts{alertname="CephSlowOps"}
    labels: {severity: warning, component: ceph}
    annotations: *texts

  # An OSD takes more than 0.01 s for an operation, and more than 5 times the median of its device class. Delay: 5m.
  - alert: CephOsdSlow
    expr: rackwatch:alerts{alertname="CephOsdSlow"}
    labels: {severity: warning, component: ceph}
    annotations: *texts

  # Ceph does not complete writes, and operations stay blocked for more than 120 s. Delay: 3m.
  - alert: CephWritesStalled
    expr: rackwatch:alerts{alertname="CephWritesStalled"}
    labels: {severity: critical, component: ceph}
    annotations: *texts

  # An MDS has ended the session of a CephFS client and added it to the blocklist. Delay: 2m.
  - alert: CephClientEvicted
    expr: rackwatch:alerts{alertname="CephClientEvicted"}
    labels: {severity: warning, component: ceph}
    annotations: *texts

  # Some Ceph objects have no valid copy on any running OSD. Delay: 5m.
  - alert: CephObjectsUnfound
    expr: rackwatch:alerts{alertname="CephObjectsUnfound"}
    labels: {severity: critical, component: ceph}
    annotations: *texts

  # Placement groups of a Ceph pool are inactive, or all of their OSDs are gone (stale). Delay: 5m.
  - alert: CephPgsInactive
    expr: rackwatch:alerts{alertname="CephPgsInactive"}
    labels: {severity: critical, component: ceph}
    annotations: *texts

  # A Ceph scrub found copies of an object that differ. Delay: 15m.
  - alert: CephPgsInconsistent
    expr: rackwatch:alerts{alertname="CephPgsInconsistent"}
    labels: {severity: warning, component: ceph}
    annotations: *texts

  # A Ceph pool has used at least 90 % of its quota for bytes or objects. Delay: 5m.
  - alert: CephPoolNearQuota
    expr: rackwatch:alerts{alertname="CephPoolNearQuota"}
    labels: {severity: warning, component: ceph}
    annotations: *texts

  # A Ceph pool is more than 50 % full, and will be more than 85 % full within 14 days at the current growth rate. Delay: 2d.
  - alert: CephPoolFillingUp
    expr: rackwatch:alerts{alertname="CephPoolFillingUp"}
    labels: {severity: info, component: ceph}
    annotations: *texts

  # A Ceph monitor has left the quorum at least 3 times within half an hour. Delay: 1m.
  - alert: CephMonitorFlapping
    expr: rackwatch:alerts{alertname="CephMonitorFlapping"}
    labels: {severity: warning, component: ceph}
    annotations: *texts

- name: rackwatch-ovn
  rules:
  # The gateway of an OVN network is not bound to any chassis. Delay: 2m.
  - alert: OvnGatewayUnbound
    expr: rackwatch:alerts{alertname="OvnGatewayUnbound"}
    labels: {severity: critical, component: ovn}
    annotations: *texts

  # The gateway of an OVN network is not on its preferred chassis, which is the one with the highest priority. Delay: 1h.
  - alert: OvnGatewayNotPreferred
    expr: rackwatch:alerts{alertname="OvnGatewayNotPreferred"}
    labels: {severity: info, component: ovn}
    annotations: *texts

  # The gateway of an OVN network has moved between chassis more than 6 times within half an hour. Delay: 1m.
  - alert: OvnGatewayMoving
    expr: rackwatch:alerts{alertname="OvnGatewayMoving"}
    labels: {severity: warning, component: ovn}
    annotations: *texts

  # An OVN logical router cannot reach one of its next hops: the BFD session with it is down. Delay: 5m.
  - alert: OvnNextHopDown
    expr: rackwatch:alerts{alertname="OvnNextHopDown"}
    labels: {severity: warning, component: ovn}
    annotations: *texts

  # An OVN network has no external access, because no port of the uplink bridge has a link on the member that hosts its gateway.
  # Delay: 2m.
  - alert: OvnUplinkDown
    expr: rackwatch:alerts{alertname="OvnUplinkDown"}
    labels: {severity: critical, component: ovn}
    annotations: *texts

  # OVN sends the traffic of an instance to a member on which the instance does not run. Delay: 5m.
  - alert: OvnPortMisplaced
    expr: rackwatch:alerts{alertname="OvnPortMisplaced"}
    labels: {severity: warning, component: ovn}
    annotations: *texts

  # A port of a running instance is down in OVN. Delay: 5m.
  - alert: OvnPortDown
    expr: rackwatch:alerts{alertname="OvnPortDown"}
    labels: {severity: warning, component: ovn}
    annotations: *texts

  # An instance runs, but OVN has no port for one of its interfaces. Delay: 5m.
  - alert: OvnPortMissing
    expr: rackwatch:alerts{alertname="OvnPortMissing"}
    labels: {severity: warning, component: ovn}
    annotations: *texts

  # An OVN database server does not answer, although its member is online. Delay: 5m.
  - alert: OvnDatabaseServerDown
    expr: rackwatch:alerts{alertname="OvnDatabaseServerDown"}
    labels: {severity: warning, component: ovn}
    annotations: *texts

  # A server of an OVN database is online, but not connected to the majority of its cluster. Delay: 5m.
  - alert: OvnDatabaseServerCutOff
    expr: rackwatch:alerts{alertname="OvnDatabaseServerCutOff"}
    labels: {severity: warning, component: ovn}
    annotations: *texts

  # The RAFT cluster of an OVN database lists a server with which it has no contact, and which still counts towards the majority.
  # Delay: 5m.
  - alert: OvnDatabaseMemberDead
    expr: rackwatch:alerts{alertname="OvnDatabaseMemberDead"}
    labels: {severity: warning, component: ovn}
    annotations: *texts

  # An OVN database has no quorum, because at most half of its servers are connected to each other. Delay: 1m.
  - alert: OvnDatabaseNoQuorum
    expr: rackwatch:alerts{alertname="OvnDatabaseNoQuorum"}
    labels: {severity: critical, component: ovn}
    annotations: *texts

  # An OVN database has no leader, and none of its servers is connected to a majority. Delay: 1m.
  - alert: OvnDatabaseNoLeader
    expr: rackwatch:alerts{alertname="OvnDatabaseNoLeader"}
    labels: {severity: critical, component: ovn}
    annotations: *texts

  # The servers of an OVN database have different cluster ids, or two of them say that they are the leader. Delay: 5m.
  - alert: OvnDatabaseSplit
    expr: rackwatch:alerts{alertname="OvnDatabaseSplit"}
    labels: {severity: critical, component: ovn}
    annotations: *texts

  # Changes to OVN's northbound database do not reach the southbound database. Delay: 5m.
  - alert: OvnNorthdStuck
    expr: rackwatch:alerts{alertname="OvnNorthdStuck"}
    labels: {severity: critical, component: ovn}
    annotations: *texts

- name: rackwatch-ovn-2
  rules:
  # ovn-northd on the host of rackwatch cannot process changes. Delay: 5m.
  - alert: OvnNorthdCutOff
    expr: rackwatch:alerts{alertname="OvnNorthdCutOff"}
    labels: {severity: warning, component: ovn}
    annotations: *texts

  # ovn-northd has restarted at least 4 times within 15 minutes. Delay: 1m.
  - alert: OvnNorthdCrashing
    expr: rackwatch:alerts{alertname="OvnNorthdCrashing"}
    labels: {severity: warning, component: ovn}
    annotations: *texts

  # BFD reports the tunnel between two members as down, although both members are online. Delay: 2m.
  - alert: OvnTunnelDown
    expr: rackwatch:alerts{alertname="OvnTunnelDown"}
    labels: {severity: warning, component: ovn}
    annotations: *texts

  # The tunnel between two members has changed its state more than 6 times within half an hour. Delay: 1m.
  - alert: OvnTunnelFlapping
    expr: rackwatch:alerts{alertname="OvnTunnelFlapping"}
    labels: {severity: warning, component: ovn}
    annotations: *texts

  # ovn-controller on a member has not applied the latest configuration. Delay: 5m.
  - alert: OvnChassisBehind
    expr: rackwatch:alerts{alertname="OvnChassisBehind"}
    labels: {severity: warning, component: ovn}
    annotations: *texts

  # OVN still lists an old chassis of a host that has since registered a new one. Delay: 60m.
  - alert: OvnChassisStale
    expr: rackwatch:alerts{alertname="OvnChassisStale"}
    labels: {severity: info, component: ovn}
    annotations: *texts

  # Several members have the same system-id in Open vSwitch. Delay: 2m.
  - alert: OvnSystemIdShared
    expr: rackwatch:alerts{alertname="OvnSystemIdShared"}
    labels: {severity: warning, component: ovn}
    annotations: *texts

  # ovn-controller on a member receives no changes, because it has no connection to the southbound database, hangs, is not
  # running, or waits for the version of ovn-northd. Delay: 5m.
  - alert: OvnControllerCutOff
    expr: rackwatch:alerts{alertname="OvnControllerCutOff"}
    labels: {severity: warning, component: ovn}
    annotations: *texts

  # ovn-controller on a member keeps recomputing all flows, at a rate above 1 per second. Delay: 10m.
  - alert: OvnControllerRecomputing
    expr: rackwatch:alerts{alertname="OvnControllerRecomputing"}
    labels: {severity: warning, component: ovn}
    annotations: *texts

  # ovs-vswitchd on a member has crashed, hangs or was stopped. Delay: 2m.
  - alert: OvnVswitchDown
    expr: rackwatch:alerts{alertname="OvnVswitchDown"}
    labels: {severity: warning, component: ovn}
    annotations: *texts

  # Open vSwitch on a member cannot open one of its ports. Delay: 5m.
  - alert: OvnVswitchPortFailed
    expr: rackwatch:alerts{alertname="OvnVswitchPortFailed"}
    labels: {severity: warning, component: ovn}
    annotations: *texts

  # A member uses more than 90 % of its connection tracking table. Delay: 5m.
  - alert: ConnectionsNearlyFull
    expr: rackwatch:alerts{alertname="ConnectionsNearlyFull"}
    labels: {severity: warning, component: network}
    annotations: *texts

  # Open vSwitch on a member drops packets of new connections, at a rate above 1 per second. Delay: 10m.
  - alert: OvnPacketsLost
    expr: rackwatch:alerts{alertname="OvnPacketsLost"}
    labels: {severity: warning, component: ovn}
    annotations: *texts

  # All backends of an OVN load balancer address fail their health checks. Delay: 3m.
  - alert: OvnLoadBalancerDown
    expr: rackwatch:alerts{alertname="OvnLoadBalancerDown"}
    labels: {severity: critical, component: ovn}
    annotations: *texts

  # A backend of an OVN load balancer fails its health check. Delay: 5m.
  - alert: OvnBackendDown
    expr: rackwatch:alerts{alertname="OvnBackendDown"}
    labels: {severity: warning, component: ovn}
    annotations: *texts

- name: rackwatch-frr
  rules:
  # An FRR daemon has exited or hangs and watchfrr has not restarted it, or a daemon was restarted at least 3 times within half
  # an hour. Delay: 2m.
  - alert: FrrDaemonDown
    expr: rackwatch:alerts{alertname="FrrDaemonDown"}
    labels: {severity: warning, component: frr}
    annotations: *texts

  # bgpd on a router has restarted at least 3 times within half an hour. Delay: 1m.
  - alert: BgpdCrashing
    expr: rackwatch:alerts{alertname="BgpdCrashing"}
    labels: {severity: warning, component: frr}
    annotations: *texts

  # A router has no connection to any RPKI cache. Delay: 10m.
  - alert: RpkiCachesGone
    expr: rackwatch:alerts{alertname="RpkiCachesGone"}
    labels: {severity: info, component: frr}
    annotations: *texts

  # For one address family, all BGP sessions with providers are down. Delay: 1m.
  - alert: BgpTransitLost
    expr: rackwatch:alerts{alertname="BgpTransitLost"}
    labels: {severity: critical, component: frr}
    annotations: *texts

  # For one address family, no router reports a configured BGP session with a provider any more, whether up or down. Delay: 2m.
  - alert: BgpTransitGone
    expr: rackwatch:alerts{alertname="BgpTransitGone"}
    labels: {severity: critical, component: frr}
    annotations: *texts

  # One of the provider's routers has no BGP session with any of your routers. Delay: 3m.
  - alert: BgpTransitPeerDown
    expr: rackwatch:alerts{alertname="BgpTransitPeerDown"}
    labels: {severity: warning, component: frr}
    annotations: *texts

  # One of your routers has lost its BGP session with a router of the provider, while other routers of yours still have one.
  # Delay: 3m.
  - alert: BgpTransitSessionDown
    expr: rackwatch:alerts{alertname="BgpTransitSessionDown"}
    labels: {severity: warning, component: frr}
    annotations: *texts

  # A BGP session with a host or another router of the cluster is down, although the members at both ends are online. Delay: 10m.
  - alert: BgpSessionDown
    expr: rackwatch:alerts{alertname="BgpSessionDown"}
    labels: {severity: warning, component: frr}
    annotations: *texts

  # A BGP session was lost at least 3 times within half an hour. Delay: 1m.
  - alert: BgpSessionFlapping
    expr: rackwatch:alerts{alertname="BgpSessionFlapping"}
    labels: {severity: warning, component: frr}
    annotations: *texts

  # A BGP session with an external peer has no routing policy, so it exchanges no routes. Delay: 10m.
  - alert: BgpPolicyMissing
    expr: rackwatch:alerts{alertname="BgpPolicyMissing"}
    labels: {severity: warning, component: frr}
    annotations: *texts

  # A router closed a BGP session because the peer sent more prefixes than the limit allows. Delay: 2m.
  - alert: BgpPrefixLimitHit
    expr: rackwatch:alerts{alertname="BgpPrefixLimitHit"}
    labels: {severity: warning, component: frr}
    annotations: *texts

- name: rackwatch-frr-2
  rules:
  # A BGP session is still disabled in the configuration of a router. Delay: 1d.
  - alert: BgpShutDownForgotten
    expr: rackwatch:alerts{alertname="BgpShutDownForgotten"}
    labels: {severity: info, component: frr}
    annotations: *texts

  # Sessions with providers are up, but the routes, the default route, or a prefix of the cluster are gone from all of them.
  # Delay: 3m.
  - alert: BgpTransitWithoutRoutes
    expr: rackwatch:alerts{alertname="BgpTransitWithoutRoutes"}
    labels: {severity: critical, component: frr}
    annotations: *texts

  # A session with a provider is up, but no longer carries routes in one direction, or has lost some of the cluster's prefixes.
  # Delay: 10m.
  - alert: BgpRoutesGone
    expr: rackwatch:alerts{alertname="BgpRoutesGone"}
    labels: {severity: warning, component: frr}
    annotations: *texts

  # A router receives routes, but does not use them: their next hop is unreachable, or dampening suppresses them. Delay: 3m.
  - alert: BgpRoutesUnusable
    expr: rackwatch:alerts{alertname="BgpRoutesUnusable"}
    labels: {severity: warning, component: frr}
    annotations: *texts

  # A router receives routes by BGP but its kernel has none of them, or it receives the default route and cannot use it. Delay:
  # 3m.
  - alert: BgpRoutesNotInstalled
    expr: rackwatch:alerts{alertname="BgpRoutesNotInstalled"}
    labels: {severity: critical, component: frr}
    annotations: *texts

  # A router exchanges routes of an address family, or has a virtual address in it, but its kernel does not forward that family.
  # Delay: 2m.
  - alert: RouterNotForwarding
    expr: rackwatch:alerts{alertname="RouterNotForwarding"}
    labels: {severity: critical, component: frr}
    annotations: *texts

  # A BFD session is down, although the members at both ends are online. Delay: 5m.
  - alert: BfdSessionDown
    expr: rackwatch:alerts{alertname="BfdSessionDown"}
    labels: {severity: warning, component: frr}
    annotations: *texts

  # A BFD session was lost at least 3 times within half an hour. Delay: 1m.
  - alert: BfdSessionFlapping
    expr: rackwatch:alerts{alertname="BfdSessionFlapping"}
    labels: {severity: warning, component: frr}
    annotations: *texts

  # A virtual router has no VRRP master, or more than one. Delay: 1m.
  - alert: VrrpMasterCount
    expr: rackwatch:alerts{alertname="VrrpMasterCount"}
    labels: {severity: critical, component: frr}
    annotations: *texts

  # A VRRP virtual router has changed its state more than 6 times within half an hour. Delay: 1m.
  - alert: VrrpFlapping
    expr: rackwatch:alerts{alertname="VrrpFlapping"}
    labels: {severity: warning, component: frr}
    annotations: *texts

- name: rackwatch-dns
  rules:
  # All authoritative servers or all resolvers are down, or no DNS server answers at an anycast address. Delay: 1m.
  - alert: DnsServiceDown
    expr: rackwatch:alerts{alertname="DnsServiceDown"}
    labels: {severity: critical, component: services}
    annotations: *texts

  # A DNS server does not answer at its own (unicast) address, although its instance runs. Delay: 2m.
  - alert: DnsOriginDown
    expr: rackwatch:alerts{alertname="DnsOriginDown"}
    labels: {severity: warning, component: services}
    annotations: *texts

  # The server that answers at an anycast address is not one of the monitored DNS servers. Delay: 15m.
  - alert: DnsOriginMismatch
    expr: rackwatch:alerts{alertname="DnsOriginMismatch"}
    labels: {severity: warning, component: services}
    annotations: *texts

  # A DNS server answers over UDP, but not over TCP. Delay: 10m.
  - alert: DnsTcpFailing
    expr: rackwatch:alerts{alertname="DnsTcpFailing"}
    labels: {severity: warning, component: services}
    annotations: *texts

  # A DNS resolver only answers names from its cache, because it cannot reach other servers. Delay: 5m.
  - alert: DnsRecursionFailing
    expr: rackwatch:alerts{alertname="DnsRecursionFailing"}
    labels: {severity: warning, component: services}
    annotations: *texts

  # The response of a DNS server for a zone or name is wrong. Delay: 5m.
  - alert: DnsAnswerWrong
    expr: rackwatch:alerts{alertname="DnsAnswerWrong"}
    labels: {severity: warning, component: services}
    annotations: *texts

  # A DNS server has an older version of a zone than the other servers. Delay: 15m.
  - alert: DnsSerialLag
    expr: rackwatch:alerts{alertname="DnsSerialLag"}
    labels: {severity: warning, component: services}
    annotations: *texts

  # A DNS server answers a zone with a lower serial than before. Delay: 15m.
  - alert: DnsSerialWentBack
    expr: rackwatch:alerts{alertname="DnsSerialWentBack"}
    labels: {severity: warning, component: services}
    annotations: *texts

  # The DNSSEC signatures of a zone are not yet valid, have expired, or have less than 2 days and less than a quarter of their
  # validity left. Delay: 30m.
  - alert: DnsSignatureExpiring
    expr: rackwatch:alerts{alertname="DnsSignatureExpiring"}
    labels: {severity: warning, component: services}
    annotations: *texts

  # The DS records of a zone match none of its DNSSEC keys. Delay: 10m.
  - alert: DnsDelegationBroken
    expr: rackwatch:alerts{alertname="DnsDelegationBroken"}
    labels: {severity: warning, component: services}
    annotations: *texts

- name: rackwatch-unbound
  rules:
  # unbound does not answer on its control channel, although the instance that hosts it is running. Delay: 2m.
  - alert: UnboundDown
    expr: rackwatch:alerts{alertname="UnboundDown"}
    labels: {severity: warning, component: services}
    annotations: *texts

  # unbound drops queries, because its request list is full or the queries exceed a limit: `discard-timeout`, `wait-limit`,
  # `ip-ratelimit`, `sock-queue-timeout`, or the number of clients that wait for a reply. Delay: 5m.
  - alert: UnboundQueriesDropped
    expr: rackwatch:alerts{alertname="UnboundQueriesDropped"}
    labels: {severity: warning, component: services}
    annotations: *texts

  # More than 10 % of unbound's responses are SERVFAIL, while it answers more than 0.2 queries per second. Delay: 10m.
  - alert: UnboundServfail
    expr: rackwatch:alerts{alertname="UnboundServfail"}
    labels: {severity: warning, component: services}
    annotations: *texts

- name: rackwatch-nsd
  rules:
  # NSD does not answer on its control channel, although its instance runs. Delay: 2m.
  - alert: NsdDown
    expr: rackwatch:alerts{alertname="NsdDown"}
    labels: {severity: warning, component: services}
    annotations: *texts

  # NSD rejects a catalog zone as invalid. Delay: 10m.
  - alert: NsdCatalogInvalid
    expr: rackwatch:alerts{alertname="NsdCatalogInvalid"}
    labels: {severity: warning, component: services}
    annotations: *texts

  # A zone has expired, because NSD has not reached its primary for as long as the expiry time in the SOA record. Delay: 2m.
  - alert: NsdZoneExpired
    expr: rackwatch:alerts{alertname="NsdZoneExpired"}
    labels: {severity: warning, component: services}
    annotations: *texts

  # NSD cannot reach the primary of a zone to refresh it. Delay: 1h.
  - alert: NsdZoneNotRefreshed
    expr: rackwatch:alerts{alertname="NsdZoneNotRefreshed"}
    labels: {severity: warning, component: services}
    annotations: *texts

- name: rackwatch-haproxy
  rules:
  # HAProxy does not answer at its socket, although its instance runs. Delay: 2m.
  - alert: HaproxyDown
    expr: rackwatch:alerts{alertname="HaproxyDown"}
    labels: {severity: warning, component: services}
    annotations: *texts

  # An HAProxy frontend is stopped or paused. Delay: 10m.
  - alert: HaproxyFrontendStopped
    expr: rackwatch:alerts{alertname="HaproxyFrontendStopped"}
    labels: {severity: warning, component: services}
    annotations: *texts

  # A frontend or HAProxy itself uses more than 90 % of its session limit. Delay: 5m.
  - alert: HaproxySessionsNearLimit
    expr: rackwatch:alerts{alertname="HaproxySessionsNearLimit"}
    labels: {severity: warning, component: services}
    annotations: *texts

  # HAProxy rejected its new configuration and continues with the old one. Delay: 2m.
  - alert: HaproxyReloadFailed
    expr: rackwatch:alerts{alertname="HaproxyReloadFailed"}
    labels: {severity: warning, component: services}
    annotations: *texts

  # More than 5 old HAProxy workers still run after reloads. Delay: 60m.
  - alert: HaproxyOldWorkers
    expr: rackwatch:alerts{alertname="HaproxyOldWorkers"}
    labels: {severity: info, component: services}
    annotations: *texts

  # No load balancer has a usable server for a backend: all are down, in maintenance or drained. Delay: 2m.
  - alert: HaproxyNoServers
    expr: rackwatch:alerts{alertname="HaproxyNoServers"}
    labels: {severity: critical, component: services}
    annotations: *texts

  # The health checks of a backend server fail, so HAProxy does not use it. Delay: 5m.
  - alert: HaproxyServerDown
    expr: rackwatch:alerts{alertname="HaproxyServerDown"}
    labels: {severity: warning, component: services}
    annotations: *texts

  # HAProxy cannot reach the agent of a backend server. Delay: 10m.
  - alert: HaproxyAgentSilent
    expr: rackwatch:alerts{alertname="HaproxyAgentSilent"}
    labels: {severity: warning, component: services}
    annotations: *texts

  # More than 5 % of the responses of an HAProxy frontend have a 5xx status, while it answers more than 0.2 requests per second.
  # Delay: 5m.
  - alert: HaproxyErrors
    expr: rackwatch:alerts{alertname="HaproxyErrors"}
    labels: {severity: warning, component: services}
    annotations: *texts

  # More than 0 requests are queued in an HAProxy backend, because all its servers have reached their connection limit. Delay:
  # 5m.
  - alert: HaproxyQueue
    expr: rackwatch:alerts{alertname="HaproxyQueue"}
    labels: {severity: warning, component: services}
    annotations: *texts
