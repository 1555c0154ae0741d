import { bracketIPv6 } from '../../engine/brackets.ts';
import { codeOf } from '../../engine/errors.ts';
import { maxAge } from './ages.ts';
import type { LxdCluster } from './cluster.ts';
import type { RevealedSettings } from './hidden-networks.ts';
import { parseBoolean } from './limits.ts';
import type {
  LoadBalancerPool,
  LoadBalancerPoolState,
  LoadBalancerState,
  Network,
  NetworkListener,
  NetworkPeer,
} from './network-api.ts';

/** Result of the health check of a backend, for one address and port of a load balancer. */
export interface BackendHealth {
  /** Address and port for clients: `203.0.113.81:443`. */
  readonly vip: string;
  readonly protocol: string;
  /** Address and port of the backend, such as `10.103.0.13:443`, or the instance name if it has no address. */
  readonly backend: string;
  /** `online`, `offline` or `error`. Any other value means that the health is unknown. */
  readonly status: string;
}

/** A managed network with its forwards, load balancers, peers and backend health. */
export type ListedNetwork = Awaited<ReturnType<typeof readNetwork>> & {
  readonly revealed?: RevealedSettings | undefined;
};

/** Lists the managed networks of a project that has its own networks. */
export async function listNetworks(
  cluster: LxdCluster,
  project: string,
  signal: AbortSignal,
): Promise<ListedNetwork[]> {
  await cluster.topology(signal);
  const managed = await cluster.networks.of(project, signal);
  const current = await Promise.all(managed.map((network) => refreshIncomplete(cluster, project, network, signal)));
  const complete = current.filter((network) => !isIncomplete(network));
  const [listed, revealed] = await Promise.all([
    Promise.all(current.map((network) => readNetwork(cluster, project, network, signal))),
    cluster.hasExtension('network_allocations')
      ? cluster.hiddenNetworks.reveal(project, complete, () => cluster.networks.of('default', signal))
      : undefined,
  ]);
  return listed.map((entry) => ({ ...entry, revealed: revealed?.get(entry.network.name) }));
}

/** A cluster sets `Errored` while it creates the network on its members, and `Created` afterwards. */
export const isIncomplete = ({ status }: Network): boolean => status === 'Pending' || status === 'Errored';

/** A cluster sends no event when it has finished creating a network. After an error, the listed state remains. */
async function refreshIncomplete(cluster: LxdCluster, project: string, network: Network, signal: AbortSignal) {
  if (!isIncomplete(network)) return network;
  const path = `/1.0/networks/${encodeURIComponent(network.name)}?project=${encodeURIComponent(project)}`;
  return cluster.getCached<Network>(path, signal, cluster.ages.scrape).catch(() => network);
}

/**
 * Reads the forwards, load balancers and peers of a network. A list is undefined if it is unreadable, or if the server
 * or the type of network does not support it. `failures` has the errors by resource.
 */
async function readNetwork(cluster: LxdCluster, project: string, network: Network, signal: AbortSignal) {
  const failures = new Map<string, unknown>();
  const read = async <T>(resource: string, query = ''): Promise<T | undefined> => {
    const path = `/1.0/networks/${encodeURIComponent(network.name)}/${resource}`;
    // The health of backends changes without an event.
    const maxAgeMs = resource.endsWith('/state') ? maxAge.list : undefined;
    try {
      return await cluster.getCached<T>(`${path}?${query}project=${encodeURIComponent(project)}`, signal, maxAgeMs);
    } catch (error) {
      // The network may have been deleted since it was listed.
      if (codeOf(error) !== 'not_found') failures.set(resource, error);
      return undefined;
    }
  };
  // https://documentation.ubuntu.com/lxd/latest/reference/networks/ lists the features of each type.
  const list = async <T>(resource: string, extension: string, types = ['ovn']) =>
    cluster.hasExtension(extension) && types.includes(network.type)
      ? read<readonly T[]>(resource, 'recursion=1&')
      : undefined;
  const [forwards, loadBalancers, peers, pools = []] = await Promise.all([
    list<NetworkListener>('forwards', 'network_forward', ['bridge', 'ovn']),
    list<NetworkListener>('load-balancers', 'network_load_balancer'),
    list<NetworkPeer>('peers', 'network_peer'),
    list<LoadBalancerPool>('load-balancer-pools', 'network_load_balancer_pool_health_checks'),
  ]);
  const balancersWithState = cluster.hasExtension('network_load_balancer_state') ? (loadBalancers ?? []) : [];
  const backends = await readBackends(balancersWithState, pools, read);
  return { project, network, forwards, loadBalancers, peers, backends, failures };
}

/** Reads a resource of the network; undefined after an error, which `ListedNetwork.failures` reports. */
type ReadResource = <T>(resource: string) => Promise<T | undefined>;

/** Incus reports backend health per load balancer, and LXD per backend pool. */
async function readBackends(
  balancers: readonly NetworkListener[],
  pools: readonly LoadBalancerPool[],
  read: ReadResource,
): Promise<readonly BackendHealth[]> {
  const withHealthCheck = balancers.filter(({ config }) => parseBoolean(config?.['healthcheck']));
  const backends = await Promise.all([
    ...withHealthCheck.map((balancer) => readBalancer(balancer, read)),
    ...pools.map((pool) => readPool(pool, read)),
  ]);
  return backends.flat();
}

async function readBalancer(
  { listen_address: address }: NetworkListener,
  read: ReadResource,
): Promise<BackendHealth[]> {
  const state = await read<LoadBalancerState>(`load-balancers/${encodeURIComponent(address)}/state`);
  return Object.values(state?.backend_health ?? {}).flatMap((backend) =>
    (backend.ports ?? []).map(({ port, protocol, status }) => ({
      vip: formatEndpoint(address, port),
      protocol,
      backend: formatEndpoint(backend.address, port),
      status,
    })),
  );
}

async function readPool({ config, name }: LoadBalancerPool, read: ReadResource): Promise<BackendHealth[]> {
  const state = await read<LoadBalancerPoolState>(`load-balancer-pools/${encodeURIComponent(name)}/state`);
  return (state?.targets ?? []).map((target) => ({
    vip: formatEndpoint(target.listen_address, target.listen_port),
    protocol: config?.['protocol'] || 'tcp',
    // Stopped instances have no address.
    backend: target.address ? formatEndpoint(target.address, target.port) : target.name,
    status: target.status,
  }));
}

const formatEndpoint = (address: string, port: number | string): string => `${bracketIPv6(address)}:${port}`;
