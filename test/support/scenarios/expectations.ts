import type { VerdictState } from '../../../src/checks/framework/finding.ts';
import type { Scenario } from '../../../src/demo/scenario.ts';
import type { ClusterPart } from '../../../src/engine/cluster-part.ts';

export type PartStates = Readonly<Partial<Record<ClusterPart, VerdictState>>>;

/**
 * The alert that a scenario is about, and the states of parts after its first step. Other alerts can fire as well, and
 * other parts can be affected. Without states, all parts stay ok: the fault is a rate, a trend or only information.
 */
type Expectation = readonly [alert: string, states?: PartStates];

export const expectations: Readonly<Record<string, Expectation>> = {
  // Servers
  'rolling-reboot': ['MemberInMaintenance', { members: 'degraded', instances: 'degraded' }],
  'member-dies': ['MemberOffline', { members: 'broken', instances: 'broken', storage: 'degraded' }],
  'evacuated-member-dies': ['EvacuatedMemberUnreachable', { members: 'degraded' }],
  'healed-alive': ['HealedMemberStillPowered', { instances: 'broken' }],
  'two-in-maintenance': ['SeveralMembersInMaintenance', { members: 'degraded' }],
  'all-dark': ['AllSourcesSilent', { members: 'unknown', storage: 'broken', instances: 'broken' }],
  // Hosts
  'system-disk-fills': ['HostDiskNearlyFull', { members: 'degraded' }],
  'zfs-degrades': ['HostZfsPoolUnhealthy', { members: 'degraded' }],
  'disk-read-only': ['HostDiskReadOnly', { members: 'degraded' }],
  'raid-degrades': ['HostArrayDegraded', { members: 'degraded' }],
  'system-disk-full': ['HostDiskNearlyFull', { members: 'degraded' }],
  // Hardware
  'psu-fails': ['BmcPsuFailed', { hardware: 'degraded' }],
  'psu-expects-to-fail': ['BmcPsuFailurePredicted', { hardware: 'degraded' }],
  'psu-input-lost': ['BmcPsuInputLost', { hardware: 'degraded' }],
  'psu-removed': ['BmcPsuRemoved', { hardware: 'degraded' }],
  overheating: ['BmcSensorCritical', { hardware: 'degraded' }],
  'too-warm': ['BmcSensorWarning', { hardware: 'degraded' }],
  'cooling-fault': ['BmcChassisFault', { hardware: 'degraded' }],
  'drive-expects-to-fail': ['BmcDriveUnhealthy', { hardware: 'degraded' }],
  'drive-failing': ['DriveFailing', { hardware: 'degraded' }],
  'drive-worn': ['DriveWornOut', { hardware: 'degraded' }],
  'module-fails': ['BmcPartUnhealthy', { hardware: 'degraded' }],
  'chassis-open': ['BmcSensorFault', { hardware: 'degraded' }],
  'firmware-differs': ['BmcFirmwareDiffers'],
  'log-critical': ['BmcLogCritical', { hardware: 'degraded' }],
  'memory-errors': ['BmcMemoryErrors', { hardware: 'degraded' }],
  'event-log-full': ['BmcEventLogNearlyFull'],
  'bmc-silent': ['BmcSilent', { hardware: 'unknown' }],
  // Ceph
  'osd-fails': ['CephOsdDown', { storage: 'degraded' }],
  'osd-flaps': ['CephOsdFlapping', { storage: 'degraded' }],
  'quorum-lost': ['CephQuorumLost', { storage: 'broken' }],
  'copies-lost': ['CephPgsInactive', { storage: 'broken' }],
  'filesystem-down': ['CephFilesystemDown', { storage: 'broken' }],
  'objects-unfound': ['CephObjectsUnfound', { storage: 'broken' }],
  'scrub-errors': ['CephPgsInconsistent', { storage: 'degraded' }],
  'osd-hangs': ['CephSlowOps', { storage: 'degraded' }],
  'osd-slow': ['CephOsdSlow'],
  'osd-fills-up': ['CephOsdNearlyFull', { storage: 'degraded' }],
  'osd-full': ['CephOsdFull', { storage: 'broken' }],
  'pool-fills-up': ['CephPoolFillingUp'],
  'pool-near-quota': ['CephPoolNearQuota', { storage: 'degraded' }],
  'flag-left': ['CephFlagLeftSet', { storage: 'degraded' }],
  'clients-paused': ['CephPaused', { storage: 'broken' }],
  'scrub-paused': ['CephScrubDisabled'],
  // OVN
  'raft-lost': ['OvnDatabaseNoQuorum', { network: 'broken' }],
  'database-split': ['OvnDatabaseSplit', { network: 'broken' }],
  'database-rejoined': ['OvnDatabaseMemberDead', { network: 'degraded' }],
  'northd-stuck': ['OvnNorthdStuck', { network: 'broken' }],
  'northd-crashes': ['OvnNorthdCrashing', { network: 'degraded' }],
  'gateway-lost': ['OvnGatewayUnbound', { network: 'broken' }],
  'controller-stuck': ['OvnChassisBehind', { network: 'degraded' }],
  'tunnel-cut': ['OvnTunnelDown', { network: 'degraded', instances: 'broken' }],
  'balanced-lost': ['OvnLoadBalancerDown', { services: 'broken', instances: 'broken' }],
  'addresses-reserved': ['NetworkAddressesFew', { network: 'degraded' }],
  'connections-full': ['ConnectionsNearlyFull', { network: 'degraded' }],
  'port-down': ['OvnPortDown', { network: 'broken' }],
  'port-unbound': ['OvnPortDown', { network: 'broken' }],
  'port-misplaced': ['OvnPortMisplaced', { network: 'broken' }],
  // Routing
  'session-lost': ['BgpTransitSessionDown', { routing: 'degraded' }],
  'transit-lost': ['BgpTransitLost', { routing: 'broken' }],
  'session-flaps': ['BgpSessionFlapping', { routing: 'degraded' }],
  'peer-shut': ['BgpShutDownForgotten'],
  'prefix-limit': ['BgpPrefixLimitHit', { routing: 'degraded' }],
  'router-session-lost': ['BgpSessionDown', { routing: 'degraded' }],
  'router-daemon-dies': ['FrrDaemonDown', { routing: 'degraded' }],
  'bgp-gone': ['BgpTransitGone', { routing: 'broken' }],
  'vrrp-conflict': ['VrrpMasterCount', { routing: 'broken' }],
  'route-missing': ['PrefixUnreachable', { routing: 'broken' }],
  'route-unexpected': ['RouteUnexpected', { routing: 'degraded' }],
  // Switch
  'switch-silent': ['SwitchDown', { network: 'unknown' }],
  'wan-port-down': ['SwitchPortDown', { network: 'degraded' }],
  'switch-leg-unbundled': ['SwitchLagLegMissing', { network: 'degraded' }],
  'switch-leg-misbundled': ['SwitchCableWrong', { network: 'degraded' }],
  'cable-half-dead': ['SwitchCableWrong', { network: 'degraded' }],
  'bad-cable': ['SwitchFcsErrors'],
  'fibre-dim': ['SwitchLightOutOfRange', { network: 'degraded' }],
  'switch-port-full': ['SwitchDiscards'],
  'port-err-disabled': ['SwitchPortErrDisabled', { network: 'degraded' }],
  'half-duplex': ['SwitchHalfDuplex', { network: 'degraded' }],
  'cable-swapped': ['SwitchCableWrong', { network: 'degraded' }],
  'switch-supply-fails': ['SwitchSupplyFailed', { network: 'degraded' }],
  'switch-fan-fails': ['SwitchFanFailed', { network: 'degraded' }],
  'switch-too-warm': ['SwitchTooWarm', { network: 'degraded' }],
  'stack-ring-open': ['SwitchStackRingOpen', { network: 'degraded' }],
  // LXD
  'instance-down': ['InstanceDown', { instances: 'broken' }],
  'backend-down': ['OvnBackendDown', { instances: 'broken' }],
  'instance-stranded': ['InstanceDisplaced'],
  'instance-ends': ['InstanceEndedByItself', { instances: 'broken' }],
  'start-fails': ['InstanceDown', { instances: 'broken' }],
  'snapshots-fail': ['SnapshotOverdue', { instances: 'degraded' }],
  'series-forged': ['RackwatchSamplesRefused'],
  'clock-off': ['MemberClockOff', { members: 'degraded' }],
  'versions-differ': ['MemberVersionsDiffer'],
  'disk-fills': ['InstanceDiskNearlyFull', { instances: 'degraded' }],
  'out-of-memory': ['InstanceOutOfMemory', { instances: 'degraded' }],
  'quota-near': ['ProjectQuotaNear'],
  'member-blocked': ['MemberBlocked', { members: 'degraded' }],
  'memory-full': ['MemberMemoryFull', { members: 'degraded' }],
  'local-pool-full': ['StoragePoolFull', { members: 'broken' }],
  'certificate-ends': ['CertificateExpiresSoon', { members: 'degraded' }],
  'agent-gone': ['InstanceAgentGone'],
  'network-fails': ['NetworkUnavailable', { network: 'degraded' }],
  'peer-deleted': ['NetworkPeerDown', { network: 'degraded' }],
  'operation-hangs': ['OperationHangs', { members: 'degraded' }],
  'images-old': ['ImagesNotUpdated'],
  'local-pool-fails': ['StoragePoolUnavailable', { members: 'broken' }],
  'lxd-warns': ['ServerWarningActive', { members: 'degraded' }],
  'link-lost': ['MeshBondLegLost', { network: 'degraded' }],
  'mesh-lost': ['MeshLinkDown', { network: 'degraded' }],
  'switch-leg-lost': ['BondLegLost', { network: 'degraded' }],
  'switch-lost': ['LinkDown', { network: 'broken' }],
  'link-busy': ['LinkBusy'],
  // Services
  'dns-server-dies': ['DnsOriginDown', { services: 'degraded' }],
  'dns-lost': ['DnsServiceDown', { services: 'broken', routing: 'broken' }],
  'zone-old': ['DnsSerialLag', { services: 'degraded' }],
  'zone-expires': ['NsdZoneExpired', { services: 'degraded' }],
  'anycast-stranger': ['DnsOriginMismatch', { services: 'degraded' }],
  'resolver-cut-off': ['DnsRecursionFailing', { services: 'degraded' }],
  'balancer-dies': ['HaproxyDown', { services: 'degraded' }],
  'reload-fails': ['HaproxyReloadFailed', { services: 'degraded' }],
  'renewal-fails': ['ServedCertificateExpiring', { services: 'degraded' }],
  'site-expired': ['ServedCertificateInvalid', { services: 'broken' }],
  'web-server-dies': ['HaproxyServerDown', { services: 'degraded' }],
  'web-lost': ['HaproxyNoServers', { services: 'broken' }],
  'web-busy': ['HaproxySessionsNearLimit', { services: 'degraded' }],
  'large-packets-lost': ['ProbeFailing', { services: 'broken' }],
  'no-internet': ['InternetUnreachable', { services: 'broken' }],
};

export const expectedStates = ({ name }: Pick<Scenario, 'name'>): readonly VerdictState[] =>
  Object.values(expectations[name]?.[1] ?? {});

export const isOutage = (scenario: Pick<Scenario, 'name'>): boolean => expectedStates(scenario).includes('broken');

/** One fault and its repair, without an outage that would spread to other layers. */
export const isSimple = (scenario: Scenario): boolean => scenario.steps.length <= 2 && !isOutage(scenario);
