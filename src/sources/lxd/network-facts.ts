import type { BridgeDnsSettings } from '../../protocols/lxd/bridge-dns.ts';

/** A managed network. Subnets include the host part, as in the configuration of LXD: 10.100.0.1/24. */
export interface NetworkFacts {
  readonly project: string;
  readonly name: string;
  /** Type in LXD: bridge, ovn, physical, … */
  readonly kind: string;
  /** Uplink network of an OVN network, in the project `default`. */
  readonly uplink?: string;
  /** `PROJECT/NAME` of the network whose router it shares, and whose `uplink`, `isIsolated` and `nexthop` it has. */
  readonly parent?: string;
  /** Set for an OVN network with `network=none`. */
  readonly isIsolated?: true;
  readonly ipv4: NetworkFamilyFacts;
  readonly ipv6: NetworkFamilyFacts;
  /**
   * Set if the server lists no settings, as for an identity that may not edit the network. At most the uplink, the
   * parent, the subnets and their NAT are then known.
   */
  readonly isConfigHidden?: true;
  /** Whether it configures peers for LXD's BGP server (`bgp.peers.*`). */
  readonly hasBgpPeers: boolean;
  /** First and last address of each DHCP range; empty for the whole subnet. Absent without DHCP for IPv4. */
  readonly dhcpRanges?: readonly (readonly [first: string, last: string])[];
  /** Whether the status of the network is `Created`; absent if the server does not report it. */
  readonly up?: boolean;
  /** Set while it is being created (status `Pending` or `Errored`), and after its creation has failed. */
  readonly isIncomplete?: true;
  /** Set if external interfaces or tunnels connect it to devices that are no instances. */
  readonly isExtended?: true;
  /** Only for a bridge. */
  readonly dns?: BridgeDnsSettings;
  /** Set for a fan bridge, whose address differs on each member. */
  readonly isFan?: true;
  readonly acls?: readonly string[];
  /** Undefined if unknown, like `loadBalancers`. */
  readonly forwards: readonly ListenerFacts[] | undefined;
  readonly loadBalancers: readonly ListenerFacts[] | undefined;
}

export interface NetworkPeerFacts {
  readonly project: string;
  readonly network: string;
  readonly name: string;
  readonly state: string;
}

export interface NetworkFamilyFacts {
  /** Address of the network's router with prefix length: 10.100.0.1/24. */
  readonly address?: string;
  readonly nat: boolean;
  readonly natAddress?: string;
  /** `bgp.ipvX.nexthop`, or the address of an OVN network's router on the uplink. */
  readonly nexthop?: string;
  /** `bgp.ipvX.instances` of Incus 7.2: the server announces the address of each running instance. */
  readonly announcesInstances?: true;
  /** `ipvX.routes`: additional prefixes for networks on this uplink or instances on this bridge. */
  readonly routes: readonly string[];
}

/** A forward or a load balancer. */
export interface ListenerFacts {
  readonly address: string;
  /** Set if the listener exists only on this member. */
  readonly member?: string;
  /** Set for a load balancer without ports. Not all servers announce its address by BGP. */
  readonly hasNoPorts?: true;
  /** Absent if it only reserves its address. Omits backends that no port uses, and the pools of LXD, which name instances. */
  readonly targets?: readonly ListenerTargetFacts[];
}

export type PortRange = readonly [first: number, last: number];

export interface ListenerTargetFacts {
  readonly address: string;
  /** Absent for the default target of a forward, which gets all other ports. */
  readonly ports?: {
    readonly protocol: string;
    readonly listen: readonly PortRange[];
    /** A single port, or one for each port of `listen`. */
    readonly target: readonly PortRange[];
  };
}

/** A proxy device that listens on TCP ports of the host. */
export interface ProxyFacts {
  readonly device: string;
  /** `0.0.0.0` and `::` stand for all addresses of the host. */
  readonly address: string;
  readonly listen: readonly PortRange[];
  /** Empty for a unix socket. */
  readonly target: readonly PortRange[];
  /** The kernel forwards the packets, instead of a process. */
  readonly isNat: boolean;
}
