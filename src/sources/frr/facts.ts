import { defineFacts } from '../../engine/insight.ts';
import type { Afi } from '../../protocols/vty/commands.ts';
import type { BfdSession } from './router/bfd.ts';
import type { BgpPath } from './router/bgp-routes.ts';

/** Facts of one router. The name of the router is the name of the target. */
export interface FrrFacts {
  readonly version: string;
  /** The instance in which the router runs, if it is read through LXD. */
  readonly instance: { readonly project: string; readonly name: string };
  /** Daemons that watchfrr monitors; absent if watchfrr is unreachable. */
  readonly daemons: readonly { readonly name: string; readonly up: boolean }[];
  /** BGP instances by VRF with their address families: `ipv4/unicast`, `l2vpn/evpn`. */
  readonly bgpInstances: readonly { readonly vrf: string; readonly families: readonly string[] }[];
  readonly peers: readonly FrrPeer[];
  /** Families that were ever negotiated: `default 192.0.2.1 ipv4/unicast`. Includes those in the state file. */
  readonly exchangedFamilies: Set<string>;
  /** Peers from a `bgp listen range` seen since rackwatch started, except transit providers: `default 192.0.2.9`. */
  readonly dynamicPeers: ReadonlySet<string>;
  readonly bfdSessions: readonly FrrBfdSession[];
  readonly vrrp: readonly FrrVirtualRouter[];
  /** VRF and name of each interface with a full OSPF adjacency: `default eth1`. */
  readonly ospfAdjacentInterfaces: readonly string[];
  readonly routes: FrrRoutes;
  /** The peers to which each prefix of the key `prefixes` is advertised. */
  readonly advertisedTo: ReadonlyMap<string, readonly string[]>;
  /** One for each address family of each established session with a provider. */
  readonly advertisements: readonly FrrAdvertisement[];
  readonly forwarding: readonly FrrForwarding[];
  /** One for each table of the kernel that was read. */
  readonly installedRoutes: readonly FrrInstalledRoutes[];
}

export interface FrrInstalledRoutes {
  readonly vrf: string;
  readonly afi: Afi;
  /** Number of routes from BGP. */
  readonly count: number;
  /** Set if the router uses a default route from staticd or from its operating system. Only read in the default VRF. */
  readonly hasStaticDefault?: true;
}

export interface FrrForwarding {
  readonly afi: Afi;
  readonly isOn: boolean | undefined;
  /** The reply of zebra, or the error. */
  readonly text: string;
}

/** Where a route starts: in the AS of the router, on a server of the cluster, or elsewhere. */
export type RouteOrigin = 'local' | 'host' | 'foreign';

export interface FrrAdvertisement {
  readonly vrf: string;
  readonly peer: string;
  readonly afi: Afi;
  readonly prefixes?: ReadonlyMap<string, RouteOrigin>;
  /** Why `prefixes` is absent. */
  readonly error?: string;
}

export type PeerRole = 'transit' | 'host' | 'internal' | 'other';

export const directions = ['received', 'advertised'] as const;
export type Direction = (typeof directions)[number];

export interface FrrPeer {
  readonly vrf: string;
  /** Address of the peer, or the interface name for an unnumbered session. */
  readonly name: string;
  readonly remoteAs: number;
  /** The AS of the router. */
  readonly localAs?: number | undefined;
  readonly role: PeerRole;
  /** Set if `roles` is outdated and does not list the peer. The role is the one that it had before, or has taken over. */
  readonly isRoleAssumed?: true;
  readonly peerGroup?: string | undefined;
  /** True until the details of the peer are read. It may then be in any peer group. */
  readonly isGroupUnknown?: boolean;
  readonly description?: string | undefined;
  /** Host name that the peer sent in its last session. */
  readonly hostname?: string | undefined;
  readonly established: boolean;
  readonly adminDown: boolean;
  /** Whether the router closed the session because of its prefix limit. */
  readonly limitHit: boolean;
  /** Whether the peer was created by a `bgp listen range`. */
  readonly dynamic: boolean;
  /** Whether each expected unicast family is established and negotiated. See `findExpectedFamilies`. */
  readonly families: Readonly<Partial<Record<Afi, boolean>>>;
  /** The same for families other than IPv4 and IPv6 unicast, by name: `l2vpn/evpn`. */
  readonly otherFamilies: Readonly<Record<string, boolean>>;
  /** Configured families that are not expected. */
  readonly unusedFamilies?: readonly string[];
  /** The unicast families in which the session has at least one prefix. Absent if FRR does not report the numbers. */
  readonly withRoutes?: Readonly<Record<Direction, readonly Afi[]>> | undefined;
  /** Families without routes because a routing policy is missing (RFC 8212). */
  readonly withoutPolicy?: readonly string[];
}

/** The roles that the setting `roles` assigns. The first one that matches a peer applies. */
export const configurableRoles = ['transit', 'host', 'internal'] as const;
export type ConfigurableRole = (typeof configurableRoles)[number];

/** An entry of `roles` is an AS number, a peer group, or the name of a peer. */
export const matchesEntry = (
  { name, peerGroup, remoteAs }: Pick<FrrPeer, 'name' | 'peerGroup' | 'remoteAs'>,
  entry: number | string,
): boolean => entry === name || entry === remoteAs || entry === peerGroup;

/** A router with this many routes has a full table of the internet, which replaces a default route. */
const FULL_TABLE_ROUTES = 100_000;

export const hasFullTable = ({ installedRoutes = [] }: Partial<FrrFacts>, family: Afi): boolean =>
  installedRoutes.some(({ afi, count, vrf }) => afi === family && vrf === 'default' && count >= FULL_TABLE_ROUTES);

export const hasStaticDefault = ({ installedRoutes = [] }: Partial<FrrFacts>, family: string): boolean =>
  installedRoutes.some((table) => table.afi === family && table.hasStaticDefault);

export const isProvider = ({ role, vrf }: FrrPeer): boolean => role === 'transit' && vrf === 'default';

export type FrrBfdSession = Readonly<Pick<BfdSession, 'vrf' | 'peer' | 'interface' | 'name' | 'up' | 'shutdown'>>;

export interface FrrVirtualRouter {
  readonly vrid: number;
  readonly afi: Afi;
  readonly interface: string;
  /** Addresses of the interface itself, with their prefix length. */
  readonly interfaceAddresses?: readonly string[];
  /** Virtual addresses, at least one. */
  readonly addresses: readonly string[];
  /** Whether the router is master and its interface has a carrier. FRR still reports Master without a carrier. */
  readonly master: boolean;
  readonly state: string;
  /** Whether it is disabled in the configuration. */
  readonly shutdown?: boolean | undefined;
}

export const defaultRoutes: Readonly<Record<Afi, string>> = { ipv4: '0.0.0.0/0', ipv6: '::/0' };

export interface FrrRoutes {
  /** Families whose table was read completely: a prefix that is not in `paths` is not in the table. */
  readonly complete: readonly Afi[];
  /** Paths by prefix, in the default BGP instance. */
  readonly paths: ReadonlyMap<string, readonly BgpPath[]>;
  /**
   * Sets the prefixes that the next cycles read. Only needed for families whose table is not read completely. Invalid
   * prefixes are ignored.
   */
  request(prefixes: readonly string[]): void;
}

export const frrFacts = defineFacts<FrrFacts>('frr');
