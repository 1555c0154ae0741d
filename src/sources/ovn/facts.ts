import type { WallMs } from '../../engine/clock.ts';
import { defineFacts } from '../../engine/insight.ts';
import type { CertificateFacts } from '../../protocols/tls/certificate-facts.ts';

/**
 * Facts of OVN. Networks have their OVN names, such as `lxd-net5`, where 5 is an id that LXD does not expose. To find
 * the LXD name of a network, look up the instance (`volatile.uuid`) and the device of one of its ports in LXD, or the
 * addresses of its router.
 */
export interface OvnFacts {
  readonly certificates: readonly CertificateFacts[];
  readonly databases: readonly DatabaseFacts[];
  /** Local database servers with a configured control socket. */
  readonly raftServers: readonly RaftServerFacts[];
  /** Local ovn-northd with a configured control socket. */
  readonly northd: NorthdFacts;
  readonly chassis: readonly ChassisFacts[];
  readonly gateways: readonly GatewayFacts[];
  readonly routers: readonly RouterFacts[];
  /** Names such as `lxd-net5`, or `other` for objects that LXD did not create. */
  readonly networks: readonly { readonly network: string }[];
  readonly addressPools: readonly AddressPoolFacts[];
  /** Instance ports. The array is reused from the last cycle if no port has changed. */
  readonly ports: readonly PortFacts[];
  /** Virtual services (VIP, port and protocol) of load balancers that have health checks or no backends. */
  readonly virtualServices: readonly VirtualServiceFacts[];
  /** Load balancer backends that have a health check and are instances. */
  readonly backends: readonly BackendFacts[];
  /** Backends with a failing health check. */
  readonly failedBackends: readonly FailedBackendFacts[];
  readonly vswitch: VswitchFacts;
  /** BFD sessions between logical routers and their next hops. */
  readonly nextHops: readonly NextHopFacts[];
  /** `sb_cfg`, while that is behind `nb_cfg`. */
  readonly northdProgress: number | 'done';
  /** Since when changed rows have been waiting for ovn-northd. Absent if it has caught up. */
  readonly northdStalledSinceMs: WallMs;
  /** Time of the last read that found a new or deleted network, forward or load balancer. */
  readonly lastChangeAtMs: WallMs;
  /** Set while changes are waiting that were already waiting at the first read, so that their age is unknown. */
  readonly hasChangesOfUnknownAge: true;
  /** Members whose ovn-controller has not bound new ports of Incus in time. */
  readonly stalledControllers: readonly { readonly member: string; readonly sinceMs: WallMs }[];
  /** Time at which ovn-northd last wrote a configuration to the southbound database, in seconds since the epoch. */
  readonly newestConfigAtSeconds: number;
  /** Tunnels of each member whose Open vSwitch is monitored. */
  readonly tunnels: readonly TunnelFacts[];
}

/** IPv4 addresses that OVN can assign to instances of a network. */
export interface AddressPoolFacts {
  readonly network: string;
  readonly size: number;
  readonly free: number;
}

export interface VswitchFacts {
  readonly member: string;
  /** Name of its chassis in the southbound database. */
  readonly systemId?: string | undefined;
  /** Its tunnel endpoints, from `ovn-encap-ip`. */
  readonly encapAddresses?: readonly string[] | undefined;
  /** Interfaces that Open vSwitch cannot open, without those of instances. */
  readonly failedInterfaces: readonly { readonly name: string; readonly error: string }[];
  /** Bridges to physical networks, from `ovn-bridge-mappings`. */
  readonly uplinks: readonly UplinkFacts[];
  /**
   * State of ovn-controller's connection to the southbound database; `silent` if the process hangs or was killed;
   * `stopped` if its socket is gone; `mismatched` if it ignores the database until it has the version of ovn-northd.
   * Absent if its control socket is not configured.
   */
  readonly controller?: ControllerState | undefined;
  /** Set if ovs-vswitchd hangs or was killed (`silent`), or has removed its control socket (`stopped`). */
  readonly vswitchd?: 'silent' | 'stopped' | undefined;
  /** Number of interfaces of instances that are connected to it. */
  readonly instancePorts?: number;
  /** The ports of instances whose interface ovn-controller has not marked with `ovn-installed`. */
  readonly uninstalledPorts?: readonly Pick<PortFacts, 'device' | 'instanceUuid' | 'network'>[];
  /** Usage of the connection tracking table, for the datapath with the highest usage. */
  readonly connectionsRatio?: number | undefined;
}

export type ControllerState = 'connected' | 'disconnected' | 'silent' | 'stopped' | 'mismatched';

interface NextHopFacts {
  /** Port of the logical router. */
  readonly port: string;
  readonly peer: string;
  /** `up`, `init`, `down` or `admin_down`. */
  readonly state: string;
}

export interface UplinkFacts {
  /** Uplink network in LXD or Incus. */
  readonly physicalNetwork: string;
  readonly bridge: string;
  /** Physical ports of the bridge. `works` means that Open vSwitch has opened the port and it has a link. */
  readonly ports: readonly { readonly name: string; readonly works: boolean }[];
}

export interface VirtualServiceFacts {
  readonly network: string;
  /** Address and port. */
  readonly vip: string;
  readonly protocol: string;
  /** Addresses with ports. */
  readonly backends: readonly string[];
  /** Number of backends whose health check does not fail. */
  readonly online: number;
}

export interface BackendFacts {
  readonly network: string;
  /** Address and port. */
  readonly backend: string;
  /** `volatile.uuid` of the instance in LXD. */
  readonly instanceUuid: string;
}

interface FailedBackendFacts {
  readonly network: string;
  /** Address and port. */
  readonly backend: string;
  readonly protocol: string;
  /** `offline` or `error`. */
  readonly state: string;
}

export interface TunnelFacts {
  readonly member: string;
  /** Member at the other end, or its address if the chassis is unknown. */
  readonly peer: string;
  /** Interface of the tunnel in Open vSwitch. */
  readonly interface: string;
  /** State according to BFD; absent without BFD. */
  readonly up?: boolean;
}

export interface DatabaseFacts {
  readonly db: 'northbound' | 'southbound';
  readonly servers: readonly DatabaseServerFacts[];
}

export interface RaftServerFacts {
  readonly db: DatabaseFacts['db'];
  readonly server: string;
  /** Membership state: `member`, `joining`, `leaving`, `left`, `failed` or `disconnected`. */
  readonly status: string;
  /** Grows with each election. */
  readonly term?: number | undefined;
  /** The servers that its cluster lists, which all count in the majority. Absent if it is not one of them. */
  readonly members?: readonly RaftMemberFacts[];
}

export interface RaftMemberFacts {
  /** The first four digits of the server id. */
  readonly id: string;
  /** Address and port for RAFT. A reinstalled server has the same address as before, and a new id. */
  readonly address: string;
  /** Whether the local server is in contact with it. */
  readonly isInContact: boolean;
}

export interface NorthdFacts {
  /** `active`, `standby` (another northd has the lock), `paused`, `stopped`, or `silent` if it hangs or was killed. */
  readonly status: string;
  /** Whether it is connected to both databases. */
  readonly connected: boolean;
}

export interface DatabaseServerFacts {
  /** Configured address. */
  readonly server: string;
  /** Whether the server answered. If not, the fields below are absent, except the model of a known relay. */
  readonly up: boolean;
  /** Set if it is not up because a request has timed out. */
  readonly hasTimedOut?: true;
  /** Whether it is connected to the majority of its cluster. */
  readonly connected?: boolean;
  readonly leader?: boolean | undefined;
  /** `clustered`, `standalone` or `relay`. */
  readonly model?: string;
  /** The first four digits of its server id in a cluster. */
  readonly id?: string | undefined;
  readonly clusterId?: string | undefined;
  /** Index of the newest RAFT log entry that it has applied. */
  readonly index?: number | undefined;
}

export interface ChassisFacts {
  /** system-id of its Open vSwitch. */
  readonly chassis: string;
  readonly member: string;
  /** Host name in Open vSwitch, which can be fully qualified. */
  readonly hostname?: string;
  readonly encapAddresses: readonly string[];
  /** Number of configuration changes that its ovn-controller has not confirmed; 0 if it is up to date. */
  readonly configLag?: number | undefined;
  /** Whether the row is obsolete, because the host has another chassis with a smaller `configLag`. */
  readonly stale?: boolean;
  /** Time at which its ovn-controller last confirmed a configuration, in seconds since the epoch. */
  readonly confirmedAtSeconds?: number | undefined;
  /** Hosts that overwrite its row alternately, because they have the same system-id. */
  readonly writers?: readonly string[];
}

export interface GatewayFacts {
  /** Name of the network, or of the router port if LXD did not create it. */
  readonly network: string;
  /** Name of the port in the southbound database. */
  readonly logicalPort: string;
  /** Chassis that hosts the gateway now. Absent if there is none: the network then has no external connectivity. */
  readonly active?: { readonly chassis: string; readonly member: string };
  /** Chassis that can host the gateway, in OVN's order of preference. */
  readonly candidates: readonly GatewayCandidate[];
}

/** The router of a network of LXD or Incus, which a child shares with its parent. Addresses have no prefix length. */
export interface RouterFacts {
  readonly network: string;
  /** Addresses on the uplink; empty for an isolated network. */
  readonly external: readonly string[];
  /** Addresses in the network itself. */
  readonly internal: readonly string[];
}

export interface GatewayCandidate {
  readonly chassis: string;
  /** Absent while the chassis is not registered. */
  readonly member?: string;
  readonly priority: number;
}

export interface PortFacts {
  readonly network: string;
  /** `volatile.uuid` of the instance in LXD. */
  readonly instanceUuid: string;
  /** Name of the device in LXD. */
  readonly device: string;
  /** `disabled` means that an administrator has disabled the port. Absent until OVN reports a state. */
  readonly state?: PortState | undefined;
  /** Chassis to which it is bound. */
  readonly chassis?: string;
  readonly member?: string;
  /** Name of the member when LXD started the instance, or `none` without a cluster. A rename does not update it. */
  readonly location?: string | undefined;
}

export type PortState = 'up' | 'down' | 'disabled';

export const ovnFacts = defineFacts<OvnFacts>('ovn');

/** The network whose external router port or gateway has this name. Undefined unless LXD or Incus has created it. */
export const networkOfExternalPort = (port: string): string | undefined =>
  /^(?:cr-)?((?:lxd|incus)-net\d+)-lr-lrp-ext$/.exec(port)?.[1];

/** OVN 25.03 also redirects the switch's end of a gateway while the switch lacks its provider port, as during a setup. */
export const isRedirectOfSwitch = (port: string): boolean => /^cr-(lxd|incus)-net\d+-ls-/.test(port);

/** ovn-northd and ovn-controller process even a large change within seconds. */
export const MAX_CHANGE_DELAY_MS = 60_000;
