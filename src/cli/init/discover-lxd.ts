import type { ServerName } from '../../protocols/lxd/api.ts';
import { LxdCluster, type Topology } from '../../protocols/lxd/cluster.ts';
import type { Network, NetworkState } from '../../protocols/lxd/network-api.ts';
import { readIdentity } from '../../protocols/tls/identity.ts';
import { stripBrackets } from '../listen-address.ts';
import type { LxdAccess } from './access.ts';
import type { Host } from './propose-links.ts';

export interface FoundLxd {
  readonly server: ServerName;
  readonly clustered: boolean;
  readonly version: string;
  readonly members: readonly { readonly name: string; readonly url: string }[];
  /** `network.ovn.northbound_connection` or its default in Incus. Undefined if it is unset or access is denied. */
  readonly northbound: string | undefined;
  /** True if the TLS keys for OVN are in the server configuration (Incus) instead of files. */
  readonly hasOvnKeysInConfig: boolean;
  readonly cephPools: readonly string[];
  /** Running containers with a folder /etc/frr. */
  readonly routers: readonly { readonly project: string; readonly name: string }[];
  /** Parent devices of the OVN uplink networks. */
  readonly uplinks: readonly string[];
  readonly hosts: readonly Host[];
  /** Member names by board UUID. Empty without --bmc, because the request takes half a second per member. */
  readonly membersByBoardUuid: ReadonlyMap<string, string>;
}

interface Instance {
  readonly name: string;
  readonly project: string;
  readonly type: string;
  readonly status: string;
}

/** Default of `network.ovn.northbound_connection` in Incus. */
const INCUS_NORTHBOUND = 'unix:/run/ovn/ovnnb_db.sock';
const MAX_BODY_BYTES = 64 * 1024 * 1024;
/** LXD starts a process for each file request to a container. */
const MAX_CONCURRENT_FILE_REQUESTS = 4;

/** Reads members, pools, networks and routers from LXD, with GET requests only. @throws SourceError */
export async function discoverLxd(access: LxdAccess, signal: AbortSignal, needsBoardUuids = false): Promise<FoundLxd> {
  const { certificate, endpoint, fingerprint, keyFile } = access;
  const cluster = new LxdCluster({
    endpoints: [endpoint],
    identity: certificate && keyFile ? readIdentity(certificate, keyFile) : undefined,
    pin: fingerprint,
    maxBodyBytes: MAX_BODY_BYTES,
  });
  try {
    const topology = await cluster.topology(signal);
    const { clustered, info, members } = topology;
    const config = (info as { config?: Record<string, string> }).config ?? {};
    const pools = await cluster.get<{ name: string; driver: string; config?: Record<string, string> }[]>(
      '/1.0/storage-pools',
      signal,
      { recursion: 1 },
    );
    const server = info.environment?.server === 'incus' ? 'incus' : 'lxd';
    const northbound = config['network.ovn.northbound_connection'] || undefined;
    const networks = await listNetworks(cluster, signal);
    const usesDefaultNorthbound = server === 'incus' && networks.some(({ managed, type }) => managed && type === 'ovn');
    return {
      clustered,
      server,
      hasOvnKeysInConfig: Boolean(config['network.ovn.client_cert']),
      version: info.environment?.server_version ?? '',
      members: members.map(({ server_name: name, url }) => ({ name, url })),
      northbound: northbound ?? (usesDefaultNorthbound ? INCUS_NORTHBOUND : undefined),
      cephPools: pools
        .filter(({ driver }) => driver === 'ceph')
        .map((pool) => pool.config?.['ceph.osd.pool_name'] ?? pool.name),
      routers: await findRouters(cluster, signal),
      uplinks: await findUplinks(cluster, topology, networks, signal),
      hosts: await readHosts(cluster, topology, networks, signal),
      membersByBoardUuid: needsBoardUuids ? await readBoardUuids(cluster, topology, signal) : new Map(),
    };
  } finally {
    await cluster.close();
  }
}

/** Members whose UUID cannot be read are left out; their BMCs are listed without a member. */
async function readBoardUuids(
  cluster: LxdCluster,
  { clustered, members }: Topology,
  signal: AbortSignal,
): Promise<ReadonlyMap<string, string>> {
  const readUuid = async (member: string) => {
    const query = clustered ? { target: member } : {};
    const resources = await cluster
      .get<{ readonly system?: { readonly uuid?: string } }>('/1.0/resources', signal, query)
      .catch(() => undefined);
    return [resources?.system?.uuid?.toLowerCase() ?? '', member] as const;
  };
  const boards = await Promise.all(members.map(({ server_name: name }) => readUuid(name)));
  // Some vendors use the same UUID for all boards.
  const isUnique = (uuid: string) => boards.filter(([other]) => other === uuid).length === 1;
  return new Map(boards.filter(([uuid]) => uuid !== '' && isUnique(uuid)));
}

/** LXD network types that are network devices of a host. */
const hostDeviceTypes = ['physical', 'bond', 'vlan', 'bridge'];

/** Reads the unmanaged devices of every member with their addresses. Unreadable devices are left out. */
function readHosts(
  cluster: LxdCluster,
  { clustered, members }: Topology,
  networks: readonly Network[],
  signal: AbortSignal,
): Promise<readonly Host[]> {
  const unmanaged = networks.filter(({ managed, type }) => !managed && hostDeviceTypes.includes(type));
  return Promise.all(
    members.map(async ({ server_name: member, url }) => {
      const devices = new Map<string, NetworkState>();
      for (const { name } of unmanaged) {
        const path = `/1.0/networks/${encodeURIComponent(name)}/state`;
        const query = clustered ? { target: member } : {};
        const state = await cluster.get<NetworkState>(path, signal, query).catch(() => undefined);
        if (state) devices.set(name, state);
      }
      return { address: clustered ? stripBrackets(new URL(url).hostname) : '', devices };
    }),
  );
}

async function findRouters(cluster: LxdCluster, signal: AbortSignal) {
  const instances = await cluster.get<Instance[]>('/1.0/instances', signal, { recursion: 1, 'all-projects': true });
  const pending = instances.filter(({ status, type }) => status === 'Running' && type === 'container');
  const routers: Instance[] = [];
  const checkPending = async (): Promise<void> => {
    for (let container = pending.pop(); container; container = pending.pop())
      if (await hasFolder(cluster, container, '/etc/frr', signal)) routers.push(container);
  };
  await Promise.all(Array.from({ length: MAX_CONCURRENT_FILE_REQUESTS }, checkPending));
  return routers.map(({ name, project }) => ({ project, name })).sort((a, b) => a.name.localeCompare(b.name));
}

/** For a directory, the LXD file API returns its entries. */
const hasFolder = (cluster: LxdCluster, { name, project }: Instance, path: string, signal: AbortSignal) =>
  cluster.get(`/1.0/instances/${encodeURIComponent(name)}/files`, signal, { project, path }).then(
    (entries) => Array.isArray(entries),
    () => false,
  );

const listNetworks = (cluster: LxdCluster, signal: AbortSignal): Promise<readonly Network[]> =>
  cluster.get<readonly Network[]>('/1.0/networks', signal, { recursion: 1 }).catch(() => []);

/** The parents of the physical networks. In a cluster, only the request for one network on one member returns them. */
async function findUplinks(
  cluster: LxdCluster,
  { clustered, members }: Topology,
  networks: readonly Network[],
  signal: AbortSignal,
): Promise<readonly string[]> {
  const physical = networks.filter(({ managed, type }) => managed && type === 'physical');
  const requests = (clustered ? members : []).flatMap(({ server_name: target }) =>
    physical.map((network) =>
      cluster
        .get<Network>(`/1.0/networks/${encodeURIComponent(network.name)}`, signal, { target })
        .catch(() => network),
    ),
  );
  return [
    ...new Set([...physical, ...(await Promise.all(requests))].flatMap(({ config }) => config?.['parent'] ?? [])),
  ];
}
