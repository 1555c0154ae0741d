import { isIP } from 'node:net';
import pLimit from 'p-limit';
import type { LayerUsers } from '../../model/watching/layers.ts';
import { acmeDomainsOf, usesAcme } from '../../protocols/lxd/acme.ts';
import type { Instance, Project, Resources, ServerName, StoragePool } from '../../protocols/lxd/api.ts';
import type { LxdCluster } from '../../protocols/lxd/cluster.ts';
import { listInstances } from '../../protocols/lxd/instance-list.ts';
import { hasBgpPeers, type Network, type NetworkState, type ProjectNetwork } from '../../protocols/lxd/network-api.ts';
import { type Rights, readRights } from '../../protocols/lxd/rights.ts';
import type { Topology } from '../../protocols/lxd/topology.ts';
import type { Machine } from './discover-ceph.ts';
import { findUplinks, readApiAddresses, readHosts } from './discover-links.ts';
import { connectTo, type LxdAccess } from './lxd-access.ts';
import { type OvnKeys, readServerKeys } from './ovn-keys.ts';
import { deadline, type Progress, type Read } from './progress.ts';
import type { Host } from './propose-links.ts';

export interface FoundLxd {
  readonly server: ServerName;
  /** Undefined for packages, as on the hosts of incus-deploy. */
  readonly platform: 'MicroCloud' | 'IncusOS' | undefined;
  readonly clustered: boolean;
  readonly version: string;
  /** Undefined without ACME, and empty if the server hides its configuration. */
  readonly acmeDomains: readonly string[] | undefined;
  readonly members: readonly Member[];
  readonly rights: Rights;
  readonly layerUsers: LayerUsers;
  /** `network.ovn.northbound_connection`. Undefined if it is unset or access is denied. */
  readonly northbound: string | undefined;
  /** The keys for OVN in PEM, if the configuration of the server has them. */
  readonly ovnKeys: OvnKeys | undefined;
  /** Pools of Ceph below the storage pools. */
  readonly cephPools: readonly string[];
  /** Running instances whose name starts with `ceph`, as those of IncusOS. */
  readonly cephInstances: readonly CephInstance[];
  /** Running containers with a folder /etc/frr. */
  readonly routers: readonly { readonly project: string; readonly name: string }[];
  /** Parent devices of the OVN uplink networks. */
  readonly uplinks: readonly string[];
  readonly hosts: readonly Host[];
  /** The managed ones. */
  readonly bridges: readonly Network[];
}

export interface Member extends Machine {
  readonly name: string;
  readonly url: string;
  readonly isOnline: boolean;
  /** Where its API listens. This includes devices that the API doesn't list, such as that of a VPN. */
  readonly apiAddresses: readonly string[];
}

interface CephInstance extends Machine, Pick<Instance, 'location' | 'name' | 'project'> {}

/** LXD starts a process for each file request to a container. */
const MAX_CONCURRENT_FILE_REQUESTS = 4;

/** Nothing works without the members, so they get more time than other requests. */
const TOPOLOGY_TIMEOUT_MS = 120_000;

/** Reads members, pools, networks and routers from LXD, with GET requests only. @throws SourceError */
export async function discoverLxd(access: LxdAccess, progress: Progress): Promise<FoundLxd> {
  const cluster = connectTo(access);
  try {
    const topology = await progress.watch('members', cluster.topology(deadline(TOPOLOGY_TIMEOUT_MS)));
    const { clustered, info } = topology;
    const config = info.config ?? {};
    const [pools = [], { allNetworks, networks, ...links }, instances, rights, apiAddresses] = await Promise.all([
      progress.step('storage pools', cluster, (read) => read<StoragePool[]>('/1.0/storage-pools', { recursion: 1 })),
      discoverNetworks(cluster, topology, progress),
      discoverInstances(cluster, progress),
      progress.step('permissions', cluster, (read) => readRights(read, cluster, info)),
      progress.step('links', cluster, (read) => readApiAddresses(read, topology)),
    ]);
    return {
      server: info.environment?.server === 'incus' ? 'incus' : 'lxd',
      platform: recognisePlatform(topology, pools, networks),
      clustered,
      version: info.environment?.server_version ?? '',
      acmeDomains: usesAcme(info) ? acmeDomainsOf(info) : undefined,
      members: describeMembers(topology, links.hosts, instances.cephInstances, apiAddresses),
      rights,
      layerUsers: describeLayerUsers(cluster, pools, allNetworks),
      northbound: String(config['network.ovn.northbound_connection'] ?? '') || undefined,
      ovnKeys: readServerKeys(config),
      cephPools: pools.flatMap(cephPoolsOf),
      bridges: networks.filter(({ managed, type }) => managed && type === 'bridge'),
      ...links,
      ...instances,
    };
  } finally {
    await cluster.close();
  }
}

async function discoverNetworks(cluster: LxdCluster, topology: Topology, progress: Progress) {
  const allNetworks = await progress.step('networks', cluster, listNetworks);
  const networks = allNetworks.filter(({ project }) => project === 'default').map(({ network }) => network);
  const [hosts, uplinks] = await Promise.all([
    progress.step('links', cluster, (read) => readHosts(read, topology, networks)),
    progress.step('uplinks', cluster, (read) => findUplinks(read, topology, networks)),
  ]);
  return { allNetworks, networks, hosts, uplinks };
}

async function discoverInstances(cluster: LxdCluster, progress: Progress) {
  const list = progress.attempt('instances', (signal) => listInstances(cluster, { signal, brief: true }));
  const instances = (await progress.watch('instances', list)) ?? [];
  const [cephInstances, routers] = await Promise.all([
    progress.step('Ceph instances', cluster, (read) => findCephInstances(read, instances)),
    progress.step('routers', cluster, (read) => findRouters(read, instances)),
  ]);
  return { cephInstances, routers };
}

async function listNetworks(read: Read): Promise<readonly ProjectNetwork[]> {
  const projects = (await read<Project[]>('/1.0/projects', { recursion: 1 })) ?? [];
  const withOwnNetworks = projects.filter(({ config }) => config?.['features.networks'] === 'true');
  const list = async (project: string) => {
    const query = { recursion: 1, project };
    const networks = (await read<readonly Network[]>('/1.0/networks', query)) ?? [];
    return networks.map((network) => ({ project, network }));
  };
  return (await Promise.all([...new Set(['default', ...withOwnNetworks.map(({ name }) => name)])].map(list))).flat();
}

/** An identity that can only read does not see `user.microcloud`, but the names that MicroCloud gives. */
function recognisePlatform({ info }: Topology, pools: readonly StoragePool[], networks: readonly Network[]) {
  if (info.environment?.os_name === 'IncusOS') return 'IncusOS';
  const hasUsualNames =
    Object.keys(info.config ?? {}).length === 0 &&
    info.environment?.server === 'lxd' &&
    pools.some(({ driver, name }) => name === 'remote' && driver === 'ceph') &&
    networks.some(({ name }) => name === 'UPLINK' || name === 'lxdfan0');
  return info.config?.['user.microcloud'] !== undefined || hasUsualNames ? 'MicroCloud' : undefined;
}

const describeLayerUsers = (
  cluster: LxdCluster,
  pools: readonly StoragePool[],
  networks: readonly ProjectNetwork[],
): LayerUsers => ({
  pools: pools.map(({ driver, name }) => ({ driver, name, shared: cluster.isShared({ driver }) })),
  networks: networks
    .filter(({ network }) => network.managed)
    .map(({ network: { config, name, type }, project }) => ({
      name,
      project,
      kind: type,
      hasBgpPeers: hasBgpPeers(config ?? {}),
    })),
});

function cephPoolsOf({ config, driver, name }: StoragePool): readonly string[] {
  const values = (...keys: readonly string[]) => keys.flatMap((key) => config?.[key] || []);
  if (driver === 'ceph') return [config?.['ceph.osd.pool_name'] ?? name, ...values('ceph.osd.data_pool_name')];
  if (driver !== 'cephfs') return [];
  // These keys are only set if the server has created the file system.
  const ownPools = values('cephfs.data_pool', 'cephfs.meta_pool');
  return ownPools.length > 0
    ? ownPools
    : [`the pools of the file system ${config?.['cephfs.path']?.split('/')[0] || name}`];
}

const globalAddresses = (states: Iterable<Pick<NetworkState, 'addresses'>>): readonly string[] => [
  ...new Set(
    [...states]
      .flatMap(({ addresses }) => addresses ?? [])
      .flatMap(({ address, scope }) => (scope === 'global' && isIP(address) !== 0 ? [address] : [])),
  ),
];

function describeMembers(
  { members }: Topology,
  hosts: readonly Host[],
  instances: readonly CephInstance[],
  apiAddresses: readonly (readonly string[])[],
) {
  return members.map(({ server_name: name, status, url }, index): Member => {
    const { address = '', devices = new Map<string, NetworkState>() } = hosts[index] ?? {};
    return {
      name,
      url,
      isOnline: status === 'Online',
      apiAddresses: apiAddresses[index] ?? [],
      names: [name, ...instances.filter(({ location }) => location === name).map((instance) => instance.name)],
      host: address || undefined,
      otherAddresses: globalAddresses(devices.values()).filter((other) => other !== address),
    };
  });
}

function findCephInstances(read: Read, instances: readonly Instance[]) {
  type State = { readonly network?: Readonly<Record<string, Pick<NetworkState, 'addresses'>>> | null };
  const describe = async ({ location, name, project }: Instance): Promise<CephInstance> => {
    const path = `/1.0/instances/${encodeURIComponent(name)}/state`;
    const state = await read<State | null>(path, { project });
    return {
      location,
      name,
      project,
      names: [name],
      otherAddresses: globalAddresses(Object.values(state?.network ?? {})),
    };
  };
  return Promise.all(
    instances.filter(({ name, status }) => status === 'Running' && name.startsWith('ceph')).map(describe),
  );
}

/** Member names by board UUID. The request takes half a second per member. */
export async function discoverBoards(access: LxdAccess, progress: Progress): Promise<ReadonlyMap<string, string>> {
  const cluster = connectTo(access);
  try {
    const topology = await progress.attempt('server UUIDs', (signal) => cluster.topology(signal));
    return topology
      ? await progress.step('server UUIDs', cluster, (read) => readBoardUuids(read, topology))
      : new Map();
  } finally {
    await cluster.close();
  }
}

/** Members whose UUID cannot be read are left out; their BMCs are listed without a member. */
async function readBoardUuids(read: Read, { clustered, members }: Topology): Promise<ReadonlyMap<string, string>> {
  const readUuid = async (member: string) => {
    const query = clustered ? { target: member } : {};
    const resources = await read<Resources>('/1.0/resources', query);
    return [resources?.system?.uuid?.toLowerCase() ?? '', member] as const;
  };
  const boards = await Promise.all(members.map(({ server_name: name }) => readUuid(name)));
  // Some vendors use the same UUID for all boards.
  const isUnique = (uuid: string) => boards.filter(([other]) => other === uuid).length === 1;
  return new Map(boards.filter(([uuid]) => uuid !== '' && isUnique(uuid)));
}

async function findRouters(read: Read, instances: readonly Instance[]) {
  const containers = instances.filter(({ status, type }) => status === 'Running' && type === 'container');
  const limit = pLimit(MAX_CONCURRENT_FILE_REQUESTS);
  const hasFrr = await limit.map(containers, (container) => hasFolder(read, container, '/etc/frr'));
  const routers = containers.filter((_, index) => hasFrr[index]);
  return routers.map(({ name, project }) => ({ project, name })).sort((a, b) => a.name.localeCompare(b.name));
}

/** For a directory, the LXD file API returns its entries. */
const hasFolder = async (read: Read, { name, project }: Instance, path: string) =>
  Array.isArray(await read(`/1.0/instances/${encodeURIComponent(name)}/files`, { project, path }));
