/** Faults of the monitoring itself, which no scenario of the demo covers, with their description. */
export const monitoringFaults = {
  nothing: 'None: this alert always fires.',
  'scrapes-fail': 'Half of the scrapes of one of two rackwatch replicas fail.',
  'replica-stops': 'One of two rackwatch replicas stops.',
  'rackwatch-stops': 'All rackwatch replicas stop.',
  'bad-configuration': 'rackwatch reloads a configuration that is not valid YAML.',
  'series-repeated': 'A collector returns a duplicate series. The test adds such a collector.',
  'series-flood': 'A collector returns more series than `max_series`. The test adds such a collector.',
  'process-suffers': 'rackwatch has an uncaught exception and cannot write its log.',
  'insight-throws': 'An insight throws an error. The test adds such an insight.',
  'rule-fails': 'Prometheus loads a rule that fails with a many-to-many matching error.',
  'prometheus-misconfigured': 'Prometheus reloads a configuration that is not valid YAML.',
  'alertmanager-stops': 'The only Alertmanager stops.',
  'mesh-split': 'Prometheus scrapes two Alertmanagers that are not in the same cluster.',
  'other-release': 'Prometheus also scrapes a rackwatch of release 0.9, whose target has the label `member`.',
  'way-out-dead': 'The mail server, the pager and the dead man’s switch refuse connections.',
} as const;

export type MonitoringFault = keyof typeof monitoringFaults;

/** How a test triggers the alert. */
export interface Proof {
  readonly alert: string;
  /** A scenario of the demo, or a key of `monitoringFaults`. */
  readonly fault: string;
  /** Labels that identify the alert of this fault. */
  readonly labels: Readonly<Record<string, string>>;
}

type Row = readonly [alert: string, fault: string, labels?: Proof['labels']];

const hardware: readonly Row[] = [
  ['BmcPsuFailed', 'psu-fails', { member: 'abydos', psu: 'PS2' }],
  ['BmcPsuInputLost', 'psu-input-lost', { member: 'langara', psu: 'PS1' }],
  ['BmcPsuRemoved', 'psu-removed', { member: 'langara', psu: 'PS2' }],
  ['BmcPsuFailurePredicted', 'psu-expects-to-fail', { member: 'abydos', psu: 'PS1' }],
  ['BmcSensorCritical', 'overheating', { member: 'orilla', sensor: 'CPU1 Temp' }],
  ['BmcSensorWarning', 'too-warm', { member: 'langara', sensor: 'System Temp' }],
  ['BmcChassisFault', 'cooling-fault', { member: 'abydos', fault: 'cooling' }],
  ['BmcPoweredOff', 'member-dies', { member: 'langara' }],
  ['BmcDriveUnhealthy', 'drive-expects-to-fail', { member: 'orilla', drive: 'Disk.Bay.2' }],
  ['BmcPartUnhealthy', 'module-fails', { member: 'orilla', module: 'P1-DIMMA1' }],
  ['BmcSensorFault', 'chassis-open', { member: 'abydos', state: 'general_chassis_intrusion' }],
  ['BmcFirmwareDiffers', 'firmware-differs', { product: 'SYS-6028U-TR4+' }],
  ['BmcLogCritical', 'log-critical', { member: 'orilla' }],
  ['BmcMemoryErrors', 'memory-errors', { member: 'abydos' }],
  ['BmcEventLogNearlyFull', 'event-log-full', { member: 'langara' }],
  ['BmcSilent', 'bmc-silent', { member: 'abydos' }],
];

const ceph: readonly Row[] = [
  ['CephQuorumLost', 'quorum-lost'],
  ['Outage', 'quorum-lost', { severity: 'critical' }],
  ['CephPgsInactive', 'copies-lost', { pool: 'lxd-hdd' }],
  ['CephFilesystemDown', 'filesystem-down', { filesystem: 'lxd-cephfs' }],
  ['CephObjectsUnfound', 'objects-unfound'],
  ['CephHealthError', 'scrub-errors'],
  ['CephSlowOps', 'osd-hangs', { daemon: 'osd.2', member: 'abydos' }],
  ['CephHealthWarning', 'osd-hangs', { check: 'SLOW_OPS' }],
  ['CephWritesRefused', 'osd-full', { check: 'OSD_FULL' }],
  ['CephPaused', 'clients-paused'],
  ['CephOsdFlapping', 'osd-flaps', { osd: '4' }],
  ['CephFlagLeftSet', 'flag-left', { flag: 'norebalance' }],
  ['CephScrubDisabled', 'scrub-paused', { flag: 'noscrub' }],
  ['CephDataStale', 'quorum-lost'],
  ['CephOsdDown', 'osd-fails', { osd: '5', member: 'langara' }],
  ['CephMonitorDown', 'quorum-lost', { mon: 'langara' }],
  ['CephOsdSlow', 'osd-slow', { osd: '1' }],
  ['CephPgsInconsistent', 'scrub-errors', { pool: 'lxd-ssd' }],
  ['CephOsdNearlyFull', 'osd-fills-up', { osd: '0' }],
  ['CephOsdFull', 'osd-full', { osd: '8' }],
  ['CephPoolNearQuota', 'pool-near-quota', { pool: 'lxd-ssd' }],
  ['CephPoolFillingUp', 'pool-fills-up', { pool: 'lxd-ssd' }],
];

const ovn: readonly Row[] = [
  ['OvnGatewayUnbound', 'gateway-lost'],
  ['OvnDatabaseNoQuorum', 'raft-lost', { db: 'northbound' }],
  ['OvnDatabaseNoLeader', 'raft-lost', { db: 'northbound' }],
  ['OvnNorthdStuck', 'northd-stuck'],
  ['OvnNorthdCrashing', 'northd-crashes'],
  ['OvnPortDown', 'port-down', { project: 'web', name: 'blog' }],
  ['OvnPortMisplaced', 'port-misplaced', { project: 'infra', name: 'dns1' }],
  ['OvnDatabaseServerDown', 'raft-lost', { db: 'northbound' }],
  ['OvnDatabaseServerCutOff', 'raft-lost', { db: 'northbound' }],
  ['OvnDatabaseSplit', 'database-split', { db: 'southbound' }],
  ['OvnChassisBehind', 'controller-stuck', { member: 'orilla' }],
  ['OvnTunnelDown', 'tunnel-cut', { member: 'langara', peer: 'orilla' }],
  ['OvnLoadBalancerDown', 'balanced-lost', { vip: '203.0.113.81:443' }],
  ['ConnectionsNearlyFull', 'connections-full', { member: 'orilla' }],
  ['OvnBackendDown', 'backend-down', { state: 'offline' }],
];

const routing: readonly Row[] = [
  ['BgpTransitLost', 'transit-lost', { afi: 'ipv4' }],
  ['BgpTransitGone', 'bgp-gone', { afi: 'ipv4' }],
  ['VrrpMasterCount', 'vrrp-conflict', { vrid: '10' }],
  ['BgpTransitPeerDown', 'session-lost', { peer: '192.0.2.1' }],
  ['BgpTransitSessionDown', 'session-lost', { router: 'frr1', peer: '192.0.2.1' }],
  ['BgpSessionDown', 'router-session-lost', { peer: '172.17.0.3' }],
  ['BgpSessionFlapping', 'session-flaps', { peer: '192.0.2.2' }],
  ['BgpPrefixLimitHit', 'prefix-limit', { peer: '2001:db8:ff::2' }],
  ['BgpShutDownForgotten', 'peer-shut', { peer: '2001:db8:ff::1' }],
  ['BfdSessionDown', 'session-lost', { peer: '192.0.2.1' }],
  ['FrrDaemonDown', 'router-daemon-dies', { router: 'frr1', daemon: 'bfdd' }],
];

const switches: readonly Row[] = [
  ['SwitchDown', 'switch-silent', { switch: 'sw01' }],
  ['SwitchPortDown', 'wan-port-down', { ifName: 'Gi1/0/23', role: 'wan' }],
  ['SwitchLagLegMissing', 'switch-leg-unbundled', { ifName: 'Gi1/0/2', lag: 'Po1' }],
  ['SwitchFcsErrors', 'bad-cable', { ifName: 'Gi1/0/3' }],
  ['SwitchDiscards', 'switch-port-full', { ifName: 'Gi1/0/5' }],
  ['SwitchPortErrDisabled', 'port-err-disabled', { ifName: 'Gi1/0/9' }],
  ['SwitchHalfDuplex', 'half-duplex', { ifName: 'Gi1/0/7' }],
  ['SwitchSupplyFailed', 'switch-supply-fails', { ciscoEnvMonSupplyStatusDescr: 'Sw1, PS2' }],
  ['SwitchFanFailed', 'switch-fan-fails', { ciscoEnvMonFanStatusDescr: 'Switch#1, Fan#1' }],
  ['SwitchTooWarm', 'switch-too-warm', { switch: 'sw01' }],
  ['SwitchNeighborChanged', 'cable-swapped', { ifName: 'Gi1/0/4', neighbor: 'langara.example.net' }],
  ['SwitchCableWrong', 'cable-swapped', { ifName: 'Gi1/0/4', member: 'orilla', fault: 'wrong_port' }],
  ['SwitchStackRingOpen', 'stack-ring-open', { switch: 'sw01' }],
];

const insights: readonly Row[] = [
  ['PrefixUnreachable', 'route-missing', { prefix: '203.0.113.25/32' }],
  ['RouteMissing', 'route-missing', { prefix: '203.0.113.25/32' }],
  ['RouteUnexpected', 'route-unexpected', { prefix: '203.0.113.99/32' }],
  ['RedundancyExhausted', 'member-dies', { part: 'ceph_mon' }],
  ['RedundancyBelowMinimum', 'filesystem-down', { part: 'ceph_mds' }],
  ['JoinIncomplete', 'port-unbound', { join: 'port_chassis' }],
];

const lxd: readonly Row[] = [
  ['MemberInMaintenance', 'evacuated-member-dies', { member: 'orilla' }],
  ['MemberOffline', 'member-dies', { member: 'langara' }],
  ['MemberHealedAway', 'healed-alive', { member: 'langara' }],
  ['EvacuatedMemberUnreachable', 'evacuated-member-dies', { member: 'orilla' }],
  ['HealedMemberStillPowered', 'healed-alive', { member: 'langara' }],
  ['MaintenanceOverrun', 'evacuated-member-dies', { member: 'orilla' }],
  ['SeveralMembersInMaintenance', 'two-in-maintenance'],
  ['MemberBlocked', 'member-blocked', { member: 'orilla' }],
  ['MemberMemoryFull', 'memory-full', { member: 'langara' }],
  ['ServerWarningActive', 'lxd-warns', { member: 'abydos' }],
  ['InstanceDown', 'instance-down', { project: 'infra', name: 'mail' }],
  ['InstanceEndedByItself', 'instance-ends', { project: 'games', name: 'minecraft' }],
  ['InstanceAgentGone', 'agent-gone', { project: 'lab', name: 'vm-win' }],
  ['SnapshotOverdue', 'snapshots-fail', { project: 'db', volume: 'mariadb-data' }],
  ['MemberClockOff', 'clock-off', { member: 'langara' }],
  ['MemberVersionsDiffer', 'versions-differ'],
  ['InstanceDisplaced', 'instance-stranded', { project: 'home', name: 'photos' }],
  ['InstanceDiskNearlyFull', 'disk-fills', { project: 'ci', name: 'runner1' }],
  ['InstanceOutOfMemory', 'out-of-memory', { project: 'ci', name: 'runner1' }],
  ['ProjectQuotaNear', 'quota-near', { project: 'games', resource: 'instances' }],
  ['OperationHangs', 'operation-hangs', { description: 'Deleting instance' }],
  ['ImagesNotUpdated', 'images-old', { project: 'default' }],
  ['NetworkUnavailable', 'network-fails', { project: 'web', network: 'cdn' }],
  ['NetworkPeerDown', 'peer-deleted', { project: 'home', network: 'home', state: 'errored' }],
  ['NetworkAddressesFew', 'addresses-reserved', { network: 'lxd-net4' }],
  ['CertificateExpiring', 'certificate-ends', { kind: 'client', name: 'deploy' }],
  ['CertificateExpiresSoon', 'certificate-ends', { kind: 'cluster' }],
  ['StoragePoolUnavailable', 'local-pool-fails', { pool: 'local', member: 'orilla' }],
  ['StoragePoolFull', 'local-pool-full', { pool: 'local', member: 'abydos' }],
  ['StoragePoolNearlyFull', 'local-pool-full', { pool: 'local', member: 'abydos' }],
  ['LinkDown', 'switch-lost', { member: 'langara', device: 'bond-sw01' }],
  ['MeshLinkDown', 'mesh-lost', { member: 'orilla', device: 'bond-mesh02' }],
  ['BondLegLost', 'switch-leg-lost', { member: 'abydos', device: 'bond-sw01' }],
  ['MeshBondLegLost', 'link-lost', { member: 'abydos', device: 'bond-mesh01' }],
  ['LinkBusy', 'link-busy', { member: 'abydos', device: 'bond-mesh02' }],
];

const services: readonly Row[] = [
  ['DnsServiceDown', 'dns-lost', { role: 'resolver' }],
  ['DnsOriginDown', 'dns-server-dies', { name: 'dns2', role: 'authoritative' }],
  ['DnsAnswerWrong', 'zone-expires', { name: 'dns1', zone: 'example.net' }],
  ['DnsSerialLag', 'zone-old', { name: 'dns3', zone: 'example.net' }],
  ['DnsOriginMismatch', 'anycast-stranger'],
  ['UnboundDown', 'dns-server-dies', { name: 'dns2' }],
  ['UnboundQueriesDropped', 'resolver-cut-off', { name: 'dns3' }],
  ['UnboundServfail', 'resolver-cut-off', { name: 'dns3' }],
  ['NsdDown', 'dns-server-dies', { name: 'dns2' }],
  ['NsdZoneExpired', 'zone-expires', { name: 'dns1', zone: 'example.net' }],
  ['NsdZoneNotRefreshed', 'zone-old', { name: 'dns3', zone: 'example.net' }],
  ['HaproxyNoServers', 'web-lost', { proxy: 'blog' }],
  ['HaproxyErrors', 'web-lost', { proxy: 'blog' }],
  ['HaproxyServerDown', 'web-server-dies', { proxy: 'www' }],
  ['HaproxyQueue', 'web-busy', { proxy: 'www' }],
  ['HaproxySessionsNearLimit', 'web-busy', { proxy: 'www' }],
  ['HaproxyDown', 'balancer-dies', { name: 'haproxy3' }],
  ['HaproxyReloadFailed', 'reload-fails', { name: 'haproxy1' }],
];

const monitoring: readonly Row[] = [
  ['Watchdog', 'nothing'],
  ['RackwatchDown', 'rackwatch-stops'],
  ['RackwatchRulesOutdated', 'other-release'],
  ['RackwatchLabelConflict', 'other-release'],
  ['RackwatchScrapesFailing', 'scrapes-fail'],
  ['RackwatchReplicaDown', 'replica-stops'],
  ['RackwatchConfigReloadFailed', 'bad-configuration'],
  ['RackwatchCollectorFailing', 'router-daemon-dies', { target: 'frr1', collector: 'bfd' }],
  ['RackwatchSeriesRepeated', 'series-repeated', { collector: 'repeater' }],
  ['RackwatchSamplesRefused', 'series-forged', { member: 'langara' }],
  ['RackwatchSeriesLeftOut', 'series-flood', { source: 'frr' }],
  ['RackwatchFaultCaught', 'process-suffers'],
  ['RackwatchLogLost', 'process-suffers'],
  ['ExpectedMissing', 'bgp-gone', { source: 'frr', target: 'frr1', kind: 'daemon', name: 'bgpd' }],
  ['RackwatchInsightFailing', 'insight-throws'],
  ['AllSourcesSilent', 'all-dark'],
  ['TargetSilent', 'all-dark', { target: 'instances' }],
  ['ClusterSilent', 'all-dark'],
  ['MemberSilent', 'member-dies', { member: 'langara' }],
  ['CephSilent', 'all-dark'],
  ['OvnSilent', 'all-dark'],
  ['OvnVswitchSilent', 'member-dies', { member: 'langara' }],
  ['FrrAllRoutersSilent', 'all-dark'],
  ['FrrRouterSilent', 'member-dies', { target: 'frr2' }],
  ['PrometheusRulesFailing', 'rule-fails'],
  ['AlertmanagerNotificationsFailing', 'way-out-dead', { integration: 'webhook' }],
  ['PrometheusAlertsDropped', 'alertmanager-stops'],
  ['AlertingReloadFailed', 'prometheus-misconfigured', { job: 'prometheus' }],
  ['AlertmanagerMeshBroken', 'mesh-split'],
];

/** The alerts that fire in a running rackwatch. The tests of the checks have the others. */
export const proofs: readonly Proof[] = [hardware, ceph, ovn, routing, switches, insights, lxd, services, monitoring]
  .flat()
  .map(([alert, fault, labels = {}]) => ({ alert, fault, labels }));

export const isMonitoringFault = (name: string): name is MonitoringFault => name in monitoringFaults;

export const isOfProof = ({ alert, labels }: Proof, firing: Proof['labels']): boolean =>
  firing['alertname'] === alert && Object.entries(labels).every(([name, value]) => firing[name] === value);
