import { defineFacts } from '../../engine/insight.ts';
import type { Failure } from '../../protocols/lxd/events/failure.ts';
import type { InstanceStop } from '../../protocols/lxd/events/instance-stops.ts';
import type { Change, MemberJournal, RecentEvent } from '../../protocols/lxd/events/journal.ts';
import type { Maintenance } from '../../protocols/lxd/maintenance.ts';
import type { NodeFacts } from '../../protocols/node-exporter/facts.ts';
import type { HostDriveFacts } from './drive-facts.ts';
import type { InstanceFacts, MemoryFacts, UsageFacts } from './instance-facts.ts';
import type { LimitFacts } from './limit-facts.ts';
import type { HostNetworkFacts } from './link-facts.ts';
import type { NetworkFacts, NetworkPeerFacts } from './network-facts.ts';
import type { UpkeepFacts } from './upkeep-facts.ts';

export {
  type DriveReport,
  errorKinds,
  isDrive,
  serialOf,
  sumErrors,
  type Unread,
} from '../../protocols/drive.ts';
export { FORWARDED_MEMBER } from '../../protocols/lxd/address-memory.ts';
export { gatewayNameOf } from '../../protocols/lxd/bridge-dns.ts';
export type { Entity } from '../../protocols/lxd/entity.ts';
export { changesInstance } from '../../protocols/lxd/events/event.ts';
export { type InstanceStop, stopReasons } from '../../protocols/lxd/events/instance-stops.ts';
export { isLocalNetworkType } from '../../protocols/lxd/migration.ts';
export { driverOf } from '../../protocols/lxd/storage-drivers.ts';
export type { InstanceFacts, MemoryFacts, NicFacts, UsageCounter, UsageFacts } from './instance-facts.ts';
export type { DiskFacts } from './limit-facts.ts';
export {
  anyUp,
  countUp,
  type HostPortFacts,
  isDownWithLinkAbove,
  type LinkFacts,
  type UplinkLinkFacts,
} from './link-facts.ts';
export type {
  ListenerFacts,
  ListenerTargetFacts,
  NetworkFacts,
  NetworkFamilyFacts,
  PortRange,
} from './network-facts.ts';

/** Facts of LXD or Incus; "LXD" stands for both. Sizes are in bytes, and times in seconds since the epoch. */
export interface LxdFacts extends LimitFacts, HostDriveFacts, HostNetworkFacts, NodeFacts, UpkeepFacts {
  readonly clustered: boolean;
  /** `lxd` or `incus`, as the server reports it. */
  readonly server: string;
  readonly serverVersion: string;
  /** The addresses at which the API of a standalone server listens, without the port. */
  readonly apiAddresses: readonly string[];
  /** SHA-256 of the certificate of the cluster or of the standalone server. */
  readonly certificateFingerprint: string;
  /** Name of the release, such as `Incus 6.0.4`, if it never refreshes `/1.0/resources`. */
  readonly frozenRelease: string;
  /** `cluster.healing_threshold`; 0 if healing is disabled, missing if the configuration is unreadable. */
  readonly healingAfterSeconds: number;
  readonly members: readonly MemberFacts[];
  /** Configured endpoints that do not answer. Only known while one of them may be the old address of a member. */
  readonly silentEndpoints: readonly string[];
  /** Whether the server reports `evacuating` and `restoring` (API extension cluster_evacuating_restoring). */
  readonly statesShowMaintenance: boolean;
  /** Evacuations and restores that are in progress. */
  readonly maintenance: readonly MaintenanceFacts[];
  /** History of each member since rackwatch started. */
  readonly histories: readonly HistoryFacts[];
  /** Latest events of members and instances, newest first. Their times are in milliseconds. */
  readonly recentEvents: readonly RecentEvent[];
  /** The latest changes by users, oldest first. Their times are in milliseconds. */
  readonly changes: readonly Change[];
  /** Oldest first. Pass their texts through `systemMessage`. */
  readonly failedOperations: readonly Failure[];
  /** Members that do not answer heartbeats, according to LXD's warnings. */
  readonly currentOutages: readonly OutageFacts[];
  /** Past outages of members, according to LXD's resolved warnings. */
  readonly pastOutages: readonly PastOutageFacts[];
  /** `pastOutages` only contains outages that ended after this time. */
  readonly pastOutagesSince: number;
  /** From the events that this process has received, or would have received after a request. Checks use `stopReason` of the instance. */
  readonly stops: readonly InstanceStop[];
  readonly instances: readonly InstanceFacts[];
  /** Restarts without a request since rackwatch started, by `PROJECT/NAME`. Without events, all restarts. */
  readonly restarts: ReadonlyMap<string, number>;
  /** Set if the rights of the client may hide projects. */
  readonly isRestricted: true;
  /**
   * Memory usage including caches, in the order of `instances`; undefined for stopped instances. It is a separate fact,
   * because it changes more often than `instances`.
   */
  readonly memoryUsedBytes: readonly (number | undefined)[];
  /** Memory usage of a member's running instances, excluding the page cache. Only on member targets. */
  readonly memoryWithoutCache: readonly MemoryFacts[];
  /** The usage of a member's running instances. Only on member targets. */
  readonly instanceUsage: readonly UsageFacts[];
  /** The CPU time of all instances that have run on a member since its first read. Absent if none reports it. */
  readonly instancesCpuSeconds: number;
  /** From the metrics of a member, which are more recent than the states of its instances. */
  readonly processCounts: readonly ProcessCount[];
  /** `PROJECT/NAME` of a member's virtual machines whose metrics describe QEMU, and not the guest. */
  readonly withoutAgent: readonly string[];
  /** `PROJECT/NAME` of a member's containers whose memory the kernel does not count. */
  readonly withoutMemoryCgroup: readonly string[];
  readonly projects: readonly ProjectFacts[];
  readonly placementGroups: readonly PlacementGroupFacts[];
  /** Whether `instances.placement.scriptlet` chooses the members of instances. */
  readonly placementScriptlet: true;
  /** Under the read-only scriptlet: whether Incus accepts the event stream, but sends nothing on it. */
  readonly eventsWithheld: boolean;
  readonly pools: readonly StoragePoolFacts[];
  /** Unreadable storage pools: local pools on member targets, shared pools on the target `cluster`. */
  readonly failedPools: readonly FailedPoolFacts[];
  readonly networks: readonly NetworkFacts[];
  /** Time of the last change of an instance, network, project or pool by a user, an evacuation or a restore. */
  readonly lastChangeAtMs: number;
  /** Peerings between OVN networks, in the state created, pending or errored. */
  readonly networkPeers: readonly NetworkPeerFacts[];
  /** The health of the backends of load balancers. */
  readonly backends: readonly Readonly<
    Record<'project' | 'network' | 'vip' | 'protocol' | 'backend' | 'status', string>
  >[];
  /** Only on member targets. */
  readonly host: HostFacts;
  /** Only on member targets. In lower case. */
  readonly boardUuid: string;
  /** Only on member targets. LXD 5.0 does not report it. */
  readonly boot: BootFacts;
}

export interface MemberFacts {
  readonly name: string;
  readonly url: string;
  readonly status: MemberStatus;
  readonly roles: readonly string[];
  readonly architecture?: string;
  readonly groups?: readonly string[];
  /**
   * `scheduler.instance`. With `manual`, LXD never chooses the member for an instance. With `group`, it only does so
   * if the instance targets one of the member's cluster groups. Absent for the default, `all`.
   */
  readonly scheduling?: 'manual' | 'group';
  /** For the status `blocked`: how the version of the member compares with that of others. */
  readonly version?: 'older' | 'newer';
}

/** `startedAt` is in seconds here, but in milliseconds in `Maintenance`. */
export type MaintenanceFacts = Maintenance;

/** The times are in seconds here, but in milliseconds in `MemberJournal`. */
export interface HistoryFacts extends MemberJournal {
  readonly member: string;
}

export interface OutageFacts {
  readonly member: string;
  /** Time of the first missed heartbeat. Outages with less than a day between them count as one. */
  readonly since: number;
}

export interface PastOutageFacts extends OutageFacts {
  /** Time of the last missed heartbeat. */
  readonly until: number;
}

/** `evacuating` and `restoring` require Incus 6.20. Other servers only show them as running operations. */
export type MemberStatus = 'online' | 'offline' | 'evacuated' | 'evacuating' | 'restoring' | 'blocked';

export interface ProjectFacts {
  readonly name: string;
  /** `features.networks`: whether the project has its own networks instead of those of the project `default`. */
  readonly ownNetworks: boolean;
  /** `restricted.cluster.groups`: allowed cluster groups for its instances. */
  readonly clusterGroups?: readonly string[];
}

/** A placement group of LXD 6. */
export interface PlacementGroupFacts {
  readonly project: string;
  readonly name: string;
  readonly policy: 'spread' | 'compact';
  /** Whether the server enforces the policy. */
  readonly isStrict: boolean;
}

export interface StoragePoolFacts {
  readonly name: string;
  readonly driver: string;
  /** Name of the pool in Ceph; only for the driver ceph, if the configuration is visible. */
  readonly cephPool?: string;
  /** Name of the file system in Ceph; only for the driver cephfs, if the configuration is visible. */
  readonly filesystem?: string;
  /** Name of the pool in ZFS. The list of a cluster omits it. */
  readonly zpool?: string;
  /** Set if it is only a dataset of that pool, whose other datasets count neither in its usage nor in its size. */
  readonly isDataset?: true;
  /** Custom volumes; only for the driver ceph. */
  readonly volumes?: readonly { readonly project: string; readonly name: string }[];
  /** Whether all members access the same data, as with Ceph. */
  readonly shared: boolean;
}

export interface FailedPoolFacts {
  readonly name: string;
  /** Missing for shared pools. */
  readonly member?: string;
  /** The error of the server, if it does not show that running instances are affected. */
  readonly managementError?: string;
  /** Set if its status is `Unavailable`. Otherwise the request for its size has failed. */
  readonly isUnavailable?: true;
}

export interface HostFacts {
  readonly member: string;
  readonly cpus: number;
  readonly memoryTotalBytes: number;
  /** Absent with `frozenRelease`. */
  readonly memoryUsedBytes?: number;
  /** Load average of the last minute per CPU, rounded to a tenth, so that it changes rarely. */
  readonly loadPerCpu?: number;
}

export interface BootFacts {
  readonly member: string;
  readonly at: number;
}

export const OFFLINE_WARNING = 'Offline cluster member';

export const lxdFacts = defineFacts<LxdFacts>('lxd', 'incus');

type KnownFacts<T> = { readonly [K in keyof T]?: Exclude<T[K], undefined> };

/** Omits properties whose value is undefined, which the types of facts do not allow. */
export const knownFacts = <const T extends object>(facts: T): KnownFacts<T> =>
  Object.fromEntries(Object.entries(facts).filter(([, value]) => value !== undefined)) as KnownFacts<T>;

/** The kind under which the instances are stored that were stopped at their last read. */
export const STOPPED_INSTANCE = 'stopped_instance';

export interface ProcessCount {
  readonly project: string;
  readonly name: string;
  readonly count: number;
}

/** The kind of the expected addresses. Their names start with that of the instance, and their parent is its UUID. */
export const INSTANCE_ADDRESS = 'instance_address';
