import { type DemoInstance, forwards, instances, loadBalancers, members, networks } from '../rack.ts';
import { rackSize } from '../size.ts';
import type { RackState } from '../state.ts';

export type Family = 'ipv4' | 'ipv6';

export interface DemoRouter {
  readonly name: string;
  readonly index: number;
  readonly instance: DemoInstance;
}

export interface DemoPeer {
  readonly address: string;
  readonly remoteAs: number;
  readonly peerGroup: string;
  readonly description: string;
  readonly families: readonly Family[];
  readonly established: boolean;
  /** Why a peer is `Idle`: shut down, or over its prefix limit. */
  readonly idle: 'Admin' | 'PfxCt' | undefined;
  /** Number of times that the session was lost since the router started. */
  readonly dropped: number;
  /** Time of the last session state change, in milliseconds since the epoch. */
  readonly since: number;
}

export interface DemoPath {
  readonly prefix: string;
  readonly family: Family;
  readonly nexthop: string;
  readonly peer: string;
}

export const LOCAL_AS = 64512;
const TRANSIT_AS = 64500;
const HOST_AS = 64513;
/** First private 32-bit AS number (RFC 6996). */
const FIRST_CUSTOMER_AS = 4_200_000_000;

export const routers: readonly DemoRouter[] = instances
  .filter(({ name, project }) => project === 'infra' && /^frr\d$/.test(name))
  .map((instance, index) => ({ name: instance.name, index, instance }));

/** Customers are all peers except the four sessions with transit providers, the hosts and the other routers. */
const customerCount = rackSize().peers - 4 - members.length - (routers.length - 1);

/** Routers and hosts have addresses on the OVN uplink network. Transit providers are in 192.0.2.0/24 (RFC 5737). */
const routerAddress = (index: number): string => `172.17.0.${2 + index}`;
/** Skips 172.17.0.100 and above, which the OVN routers of the networks use. */
const hostAddress = (index: number): string => `172.17.${index < 89 ? 0 : 1}.${11 + index}`;
const customerAddress = (index: number): string => `198.18.${index >> 8}.${index & 255}`;

function customerIndex(address: string): number | undefined {
  const [, high, low] = /^198\.18\.(\d+)\.(\d+)$/.exec(address) ?? [];
  return high === undefined ? undefined : Number(high) * 256 + Number(low);
}

export class RoutingModel {
  readonly state: RackState;

  constructor(state: RackState) {
    this.state = state;
  }

  isRunning(router: DemoRouter): boolean {
    return this.state.isRunning(router.instance);
  }

  startedAt(router: DemoRouter): number {
    return this.state.placementOf(router.instance).since;
  }

  /** Only the first running router is master, unless the fault `extraVrrpMasters` is set. */
  isVrrpMaster(router: DemoRouter): boolean {
    return (
      routers.find((other) => this.isRunning(other)) === router || this.state.faults.extraVrrpMasters.has(router.name)
    );
  }

  isDaemonRunning(router: DemoRouter, daemon: string): boolean {
    return this.isDaemonEnabled(router, daemon) && !this.state.faults.downDaemons.has(`${router.name}/${daemon}`);
  }

  isDaemonEnabled(router: DemoRouter, daemon: string): boolean {
    return !this.state.faults.disabledDaemons.has(`${router.name}/${daemon}`);
  }

  peersOf(router: DemoRouter): DemoPeer[] {
    const customers = Array.from({ length: customerCount }, (_, index) => this.#customerPeerOf(router, index));
    return [...this.#announcingPeersOf(router), ...customers];
  }

  peerOf(router: DemoRouter, address: string): DemoPeer | undefined {
    const index = customerIndex(address);
    if (index === undefined) return this.#announcingPeersOf(router).find((peer) => peer.address === address);
    return index < customerCount ? this.#customerPeerOf(router, index) : undefined;
  }

  /** Most peers of a large cluster are customers: they receive all routes and announce none. */
  #customerPeerOf(router: DemoRouter, index: number): DemoPeer {
    const address = customerAddress(index);
    return {
      address,
      remoteAs: FIRST_CUSTOMER_AS + index,
      peerGroup: 'CUSTOMERS',
      description: `customer${index + 1}`,
      families: ['ipv4'],
      ...this.#sessionWith(address, this.startedAt(router)),
    };
  }

  /** Peers that announce routes: transit providers, hosts and other routers. */
  #announcingPeersOf(router: DemoRouter): DemoPeer[] {
    const startedAt = this.startedAt(router);
    const createPeer = (
      address: string,
      remoteAs: number,
      peerGroup: string,
      description: string,
      families: readonly Family[],
      ...peerState: readonly [isUp?: boolean, startedAt?: number]
    ): DemoPeer => ({
      address,
      remoteAs,
      peerGroup,
      description,
      families,
      ...this.#sessionWith(address, startedAt, ...peerState),
    });
    const providers = [1, 2].flatMap((n) => [
      createPeer(`192.0.2.${n}`, TRANSIT_AS, 'CORE', `core${n} IPv4`, ['ipv4']),
      createPeer(`2001:db8:ff::${n}`, TRANSIT_AS, 'CORE', `core${n} IPv6`, ['ipv6']),
    ]);
    const hosts = members.map(({ name }, index) => {
      const peerState = [this.state.isReachable(name), this.state.bootedAt(name)] as const;
      return createPeer(hostAddress(index), HOST_AS, 'HOSTS', name, ['ipv4', 'ipv6'], ...peerState);
    });
    const otherRouters = routers
      .filter((other) => other !== router)
      .map((other) => {
        const peerState = [this.isRunning(other), this.startedAt(other)] as const;
        return createPeer(routerAddress(other.index), LOCAL_AS, '', other.name, ['ipv4', 'ipv6'], ...peerState);
      });
    return [...providers, ...hosts, ...otherRouters];
  }

  #sessionWith(address: string, routerStartedAt: number, isPeerUp = true, peerStartedAt = routerStartedAt) {
    const { faults, sessionOutages } = this.state;
    const outages = sessionOutages.spansOf(address).filter(({ from }) => from >= routerStartedAt);
    const hasOutage = sessionOutages.isActive(address);
    const idle: DemoPeer['idle'] = faults.shutdownPeers.has(address)
      ? 'Admin'
      : faults.peersOverLimit.has(address)
        ? 'PfxCt'
        : undefined;
    const established = isPeerUp && !idle && !faults.downPeers.has(address) && !hasOutage;
    return {
      established,
      idle,
      dropped: outages.length + (established || hasOutage ? 0 : 1),
      since: Math.max(routerStartedAt, peerStartedAt, ...outages.map(({ from, to = from }) => to)),
    };
  }

  /** All paths in the BGP table: default routes from the providers, and the routes that LXD announces on the hosts. */
  pathsOf(router: DemoRouter): DemoPath[] {
    const establishedByPeer = new Map(this.#announcingPeersOf(router).map((peer) => [peer.address, peer.established]));
    return [...defaultRoutes, ...this.#announcedPaths()].filter(
      ({ peer, prefix }) => establishedByPeer.get(peer) && !this.state.faults.withdrawnPrefixes.has(prefix),
    );
  }

  #announcedPaths(): DemoPath[] {
    const subnetPaths = members.flatMap((_, index) =>
      networks.flatMap(({ ipv4, ipv6, routed, uplinkIpv4, uplinkIpv6 }): DemoPath[] => {
        const peer = hostAddress(index);
        const ipv6Path: DemoPath = { prefix: ipv6, family: 'ipv6', nexthop: uplinkIpv6, peer };
        return routed ? [ipv6Path, { prefix: ipv4, family: 'ipv4', nexthop: uplinkIpv4, peer }] : [ipv6Path];
      }),
    );
    const ipv4Path = (prefix: string, network: string | undefined, memberIndex: number): DemoPath => {
      const nexthop = networks.find(({ name }) => name === network)?.uplinkIpv4 ?? '';
      return { prefix, family: 'ipv4', nexthop, peer: hostAddress(memberIndex) };
    };
    const externalPaths = instances.flatMap((instance) => {
      const { location, running } = this.state.placementOf(instance);
      if (!instance.externalRoute || !running) return [];
      const memberIndex = members.findIndex(({ name }) => name === location);
      return [ipv4Path(instance.externalRoute, instance.network, memberIndex)];
    });
    const listenerPaths = members.flatMap((_, memberIndex) =>
      [...forwards, ...loadBalancers].map(({ listenAddress, network }) =>
        ipv4Path(`${listenAddress}/32`, network, memberIndex),
      ),
    );
    const strayPaths = [...this.state.faults.strayPrefixes].map((prefix) => ipv4Path(prefix, networks[0]?.name, 0));
    return [...subnetPaths, ...externalPaths, ...listenerPaths, ...strayPaths];
  }
}

const defaultRoutes = [1, 2].flatMap((n): DemoPath[] => [
  { prefix: '0.0.0.0/0', family: 'ipv4', nexthop: `192.0.2.${n}`, peer: `192.0.2.${n}` },
  { prefix: '::/0', family: 'ipv6', nexthop: `2001:db8:ff::${n}`, peer: `2001:db8:ff::${n}` },
]);
