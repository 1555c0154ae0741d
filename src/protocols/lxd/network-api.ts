import { unescape as percentDecode } from 'node:querystring';
// The parts of LXD's network API that rackwatch uses; see api.ts.

export interface Network {
  readonly name: string;
  readonly type: string;
  readonly managed: boolean;
  /** Its owner. The list of another project includes the networks that Incus shares with it from `default`. */
  readonly project?: string;
  /**
   * Created, Pending, Errored, Unavailable, Unknown; empty for unmanaged networks. In a cluster, only a request for one
   * network with `?target=` returns the status on a member, and the keys that differ between members, such as `parent`.
   */
  readonly status?: string;
  readonly config?: Readonly<Record<string, string>> | null;
  readonly used_by?: readonly string[] | null;
}

/** An entry of `GET /1.0/network-allocations`. The type `network` is a subnet, with the address of its router. */
export interface NetworkAllocation {
  readonly type: string;
  /** One address with its prefix length, despite the name. */
  readonly addresses: string;
  readonly nat: boolean;
  readonly used_by: string;
}

export const hasBgpPeers = (config: Readonly<Record<string, string>>): boolean =>
  Object.keys(config).some((key) => /^bgp\.peers\.[^.]+\.(address|interface)$/.test(key));

export interface ProjectNetwork {
  readonly project: string;
  readonly network: Network;
}

/** The names in a response to `GET /1.0/networks`, which lists URLs. */
export const networkNamesOf = (entries: readonly unknown[] | null): readonly string[] =>
  (entries ?? []).flatMap((entry) => nameOf(entry) ?? []);

/** Not all releases escape the names in the URLs. */
function nameOf(entry: unknown): string | undefined {
  if (typeof entry !== 'string') {
    const name = (entry as { readonly name?: unknown } | null)?.name;
    return typeof name === 'string' ? name : undefined;
  }
  const name = /^\/1\.0\/networks\/([^?]+)/.exec(entry)?.[1];
  return name && percentDecode(name);
}

/** A forward (extension network_forward) or load balancer (network_load_balancer). */
export interface NetworkListener {
  readonly listen_address: string;
  /** Member on which it is defined; `none` on standalone servers, empty if it is not tied to one member. */
  readonly location?: string;
  /** `target_address` of a forward gets the traffic of all other ports. */
  readonly config?: Readonly<Record<string, string>> | null;
  readonly ports?: readonly ListenerPort[] | null;
  /** Only in load balancers. */
  readonly backends?: readonly (ListenerTarget & { readonly name: string })[] | null;
}

interface ListenerTarget {
  readonly target_address?: string;
  readonly target_port?: string;
}

/** That of a forward has its own target, and that of a load balancer names backends. Ports are lists: `80,8000-8010`. */
interface ListenerPort extends ListenerTarget {
  readonly protocol: string;
  readonly listen_port: string;
  readonly target_backend?: readonly string[] | null;
}

/** `GET /1.0/networks/NAME/load-balancers/ADDRESS/state` of Incus, extension network_load_balancer_state. */
export interface LoadBalancerState {
  /** Keyed by backend name. Null if health checks are disabled. */
  readonly backend_health?: Readonly<
    Record<
      string,
      {
        readonly address: string;
        /** One entry for each port of the load balancer that uses this backend. */
        readonly ports?:
          | readonly { readonly protocol: string; readonly port: number; readonly status: string }[]
          | null;
      }
    >
  > | null;
}

/** A shared pool of backends in LXD after 6.9, extension network_load_balancer_pool_health_checks. */
export interface LoadBalancerPool {
  readonly name: string;
  readonly config?: Readonly<Record<string, string>> | null;
}

/** `GET /1.0/networks/NAME/load-balancer-pools/POOL/state` of LXD. */
export interface LoadBalancerPoolState {
  readonly targets?:
    | readonly {
        readonly listen_address: string;
        readonly listen_port: string;
        /** Name of the instance. */
        readonly name: string;
        readonly address: string;
        readonly port: string;
        readonly status: string;
      }[]
    | null;
}

/** Peering with another OVN network, directly or through a `NetworkIntegration` (extension network_integrations). */
export interface NetworkPeer {
  readonly name: string;
  readonly target_project?: string;
  readonly target_network?: string;
  readonly target_integration?: string;
  /** Created; Pending until the other network has a matching peer; Errored if that peer was deleted. */
  readonly status: string;
}

/** Connects Incus to the networks of other deployments. */
export interface NetworkIntegration {
  readonly name: string;
  readonly type: string;
}

export interface NetworkState {
  /** The administrative state, `up` or `down`. It does not follow the carrier. */
  readonly state: string;
  readonly mtu: number;
  readonly hwaddr?: string;
  readonly addresses?: readonly { readonly address: string; readonly netmask: string; readonly scope: string }[] | null;
  readonly counters: {
    readonly bytes_received: number;
    readonly bytes_sent: number;
    readonly packets_received: number;
    readonly packets_sent: number;
  };
  readonly bond?: {
    readonly mode?: string;
    /** The carrier of the whole bond: `up` or `down`. */
    readonly mii_state?: string;
    /** Interval at which the kernel checks the carriers of the ports, in milliseconds; 0 if it does not. */
    readonly mii_frequency?: number;
    readonly lower_devices?: readonly string[] | null;
  } | null;
  readonly bridge?: { readonly upper_devices?: readonly string[] | null } | null;
  readonly vlan?: { readonly lower_device: string } | null;
}
