import type { InstanceStop } from '../../protocols/lxd/events/instance-stops.ts';
import type { StartFacts } from './limit-facts.ts';
import type { ProxyFacts } from './network-facts.ts';

export interface InstanceFacts {
  readonly project: string;
  readonly name: string;
  readonly kind: string;
  /** Location in LXD, or the name of a standalone server. */
  readonly member: string;
  /** In lower case: running, stopped, frozen, error (it is broken, or its member is offline), … */
  readonly state: string;
  /** Set if LXD returned the instance without its configuration, because the instance's member does not answer. */
  readonly configUnknown?: true;
  /**
   * With `configUnknown`: the state when its member last answered. Its devices and `uuid` are then from that time.
   * Absent if the member has not answered since rackwatch started.
   */
  readonly lastKnownState?: string;
  /** Takes the place of `lastKnownState` after a restart of rackwatch. */
  readonly isStoredAsStopped?: boolean;
  /** Time at which the instance was last started, on any member. */
  readonly lastUsedAt?: number;
  /** Set for a new instance or a copy that has not been started yet. */
  readonly neverStarted?: true;
  /** Set if the server deletes the instance when it stops. */
  readonly isEphemeral?: true;
  /** The error of its last start, while it stays down. model/events/failed-starts.ts adds it. */
  readonly startError?: string;
  /** Absent for a requested stop. model/events/stops.ts adds it from the events, and model/instances/established/ adds `unknown`. */
  readonly stopReason?: InstanceStop['reason'] | 'unknown';
  readonly stoppedAtMs?: number;
  /** When this process has last seen a user stop it. */
  readonly requestedStopAtMs?: number;
  /** This process saw the request for the current stop, which may be part of a restart or a move. */
  readonly isStopRequested?: true;
  /** The start or restart that has run for too long. model/instances/hanging-starts.ts adds it. */
  readonly hangingStart?: StartFacts;
  /** Its member reports no state, but its probe passes. model/instances/serving.ts adds it. */
  readonly isServing?: true;
  /** For one that no user has stopped: whether it has lasted, or has served a port. model/instances/established/ adds it. */
  readonly isExpected?: boolean;
  /** Set if it only has the power state of an imported backup or a restored snapshot. model/instances/established/ adds it. */
  readonly isDormant?: true;
  /** It was expected to run before planned work, and is still stopped after it. verdict/silences/planned-work/ adds it. */
  readonly isLeftStopped?: true;
  /** A configured probe still fails after the time of a short stop. model/probes/declared.ts adds it. */
  readonly isMissedByProbe?: true;
  /** Its keys below `user.rackwatch.`, without that prefix. Foreign text. */
  readonly exceptions?: readonly (readonly [key: string, value: string])[];
  /** Set if LXD refuses to start it: it has `security.protection.start`, or its project is a standby replica. */
  readonly startProtected?: true;
  readonly architecture?: string;
  /** Cluster group in which it was created. */
  readonly clusterGroup?: string;
  readonly placementGroup?: string;
  /** `volatile.uuid`, which OVN uses for its ports. */
  readonly uuid?: string;
  readonly memoryLimitBytes?: number;
  /** In cores. An allowance can be a fraction. */
  readonly cpuLimit?: number;
  /** Only for a running container with `limits.processes`. */
  readonly processes?: { readonly count: number; readonly limit: number };
  readonly profiles?: readonly string[];
  /** `boot.autostart`; if absent, LXD restores the state from before the shutdown of the host. */
  readonly autostart?: boolean;
  /** `boot.autostart.delay`: at boot, the server waits this long after starting this instance. */
  readonly startDelaySeconds?: number;
  /** `boot.autorestart` of Incus: the server restarts the instance if it stops by itself, up to ten times. */
  readonly autorestart?: true;
  /** Whether `volatile.last_state.power` was RUNNING, or rackwatch saw an evacuation or a restore stop the instance. */
  readonly lastPowerRunning: boolean;
  /** `volatile.evacuate.origin`: member from which the instance was evacuated and to which it has not yet returned. */
  readonly evacuateOrigin?: string;
  /** `cluster.evacuate`: stop, migrate, …; absent means auto. */
  readonly evacuate?: string;
  /** Set if the instance uses a device of its host, such as a GPU or a host path, and so cannot run elsewhere. */
  readonly hasLocalDevice?: true;
  /** Bridges that its devices name as `parent`. Managed bridges among them exist on all members. */
  readonly parentBridges?: readonly string[];
  /** Set if the addresses in `nics` come from the instance itself: a container, or a virtual machine with an agent. */
  readonly reportsAddresses?: true;
  /** It has too many interfaces, addresses or devices for rackwatch to keep all of its addresses. */
  readonly hasMoreAddresses?: true;
  /** How much older its addresses are than the other facts. Absent if they were just read. */
  readonly stateAgeMs?: number;
  readonly nics: readonly NicFacts[];
  readonly proxies?: readonly ProxyFacts[];
  /** Global addresses of its other interfaces, such as a bridge or the virtual address of keepalived. */
  readonly innerAddresses?: readonly string[];
  /** Pools of its disks, starting with that of the root disk. */
  readonly pools: readonly string[];
}

export interface MemoryFacts {
  readonly project: string;
  readonly name: string;
  /** Without caches. For a container, the memory of its processes. */
  readonly bytes: number;
  /** What the kernel holds for a container beside `bytes`: caches of file names and inodes, but also page tables. */
  readonly kernelBytes?: number;
  /** The limit, or the memory of the host. */
  readonly totalBytes: number;
  /** Reads from its disks, on average over two minutes or more. Absent until they have been measured. */
  readonly readBytesPerSecond?: number | undefined;
}

/** The counters start at 0 when the instance appears on its member, and never jump. Unknown values are undefined. */
export interface UsageFacts {
  readonly project: string;
  readonly name: string;
  /** `MemoryFacts.bytes`, or for a container that lacks it, all memory that is not available. */
  readonly memoryBytes?: number | undefined;
  readonly cpuSeconds?: number | undefined;
  readonly receivedBytes?: number | undefined;
  readonly sentBytes?: number | undefined;
  readonly readBytes?: number | undefined;
  readonly writtenBytes?: number | undefined;
  /** The counters above begin with rackwatch's first read. These begin with the instance, and jump if a device does. */
  readonly sinceStart?: Readonly<Record<UsageCounter, number>>;
}

export type UsageCounter = 'cpuSeconds' | 'receivedBytes' | 'sentBytes' | 'readBytes' | 'writtenBytes';

export interface NicFacts {
  readonly device: string;
  readonly network?: string;
  readonly hwaddr?: string;
  /** Its name in the instance, if the device sets another one than its own. */
  readonly interfaceName?: string;
  /** The veth or tap device on the host, while the instance runs. */
  readonly hostName?: string;
  /** Only for a device that names a `parent` instead of a network: bridged, macvlan, routed, … */
  readonly nictype?: string;
  readonly vlan?: string;
  /** `ipv4.address=none` */
  readonly hasNoIpv4?: true;
  /** Set for `ipv6.address=none`, or if it has addresses, but not even a link-local one of IPv6. */
  readonly isIpv6Off?: true;
  /** `connected=false` of Incus: its link is down on purpose. */
  readonly isDisconnected?: true;
  readonly acls?: readonly string[];
  /** Global addresses of the interface without prefix length. */
  readonly addresses: readonly string[];
  /** `ipv4.routes.external` and `ipv6.routes.external`. */
  readonly externalRoutes: readonly string[];
  /** `ipv4.routes` and `ipv6.routes`. */
  readonly routes?: readonly string[];
  /** `ipv4.address` and `ipv6.address`. */
  readonly fixedAddresses?: readonly string[];
  /** The addresses that it gets at a start: `ipv4.address` and `ipv6.address`, or its last ones on an OVN network. */
  readonly assignedAddresses?: readonly string[];
}
