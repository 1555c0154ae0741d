import { isIP } from 'node:net';
import { stripBrackets } from '../../engine/brackets.ts';
import type { ClusterMember, ServerInfo } from '../../protocols/lxd/api.ts';
import { type Network, type NetworkState, networkNamesOf } from '../../protocols/lxd/network-api.ts';
import type { Topology } from '../../protocols/lxd/topology.ts';
import { isLoopback, splitAddress } from '../listen-address.ts';
import type { Read } from './progress.ts';
import type { Host } from './propose-links.ts';

/** LXD network types that are network devices of a host. */
const hostDeviceTypes = ['physical', 'bond', 'vlan', 'bridge'];

/** Devices of instances and of Open vSwitch, for members whose list has no types. */
const virtualDevices = /^(lo$|veth|tap|mac|genev|ovs-|br-int$|(lxd|incus)ovn)/;

const pathOf = (name: string): string => `/1.0/networks/${encodeURIComponent(name)}`;

/** Reads the unmanaged devices of every member with their addresses. Unreadable devices are left out. */
export function readHosts(
  readAny: Read,
  { clustered, info, members }: Topology,
  networks: readonly Network[],
): Promise<readonly Host[]> {
  const isDevice = (name: string) => {
    const network = networks.find((known) => known.name === name);
    return network ? !network.managed && hostDeviceTypes.includes(network.type) : !virtualDevices.test(name);
  };
  const readHost = async (member: string, url: string): Promise<Host> => {
    const read = <T>(path: string) => readAny<T>(path, clustered ? { target: member } : {});
    // Members with other hardware have other names.
    const ownNames = clustered ? networkNamesOf((await read<unknown[]>('/1.0/networks')) ?? []) : [];
    const devices = new Map<string, NetworkState>();
    for (const name of [...new Set([...networks.map((network) => network.name), ...ownNames])].filter(isDevice)) {
      const state = await readDevice(name, read, info.environment?.os_name === 'IncusOS');
      if (state) devices.set(name, state);
    }
    return { address: url.startsWith('https:') ? stripBrackets(new URL(url).hostname) : '', devices };
  };
  return Promise.all(members.map(({ server_name: member, url }) => readHost(member, url)));
}

/** The addresses at which each member's API listens, without loopback. */
export function readApiAddresses(read: Read, { clustered, members }: Topology) {
  const readMember = async ({ server_name: target, status }: ClusterMember): Promise<readonly string[]> => {
    const info = clustered && status !== 'Offline' ? await read<ServerInfo>('/1.0', { target }) : undefined;
    const addresses = info?.environment?.server_name === target ? (info.environment.addresses ?? []) : [];
    return addresses.map((address) => splitAddress(address).host).filter((host) => isIP(host) && !isLoopback(host));
  };
  return Promise.all(members.map(readMember));
}

/** IncusOS makes a bridge of each interface, and has the addresses of the host on a veth pair in it. */
async function readDevice(name: string, read: (path: string) => Promise<NetworkState | undefined>, isIncusOs: boolean) {
  const state = await read(`${pathOf(name)}/state`);
  const veth = isIncusOs && state?.bridge ? await read(`${pathOf(`_v${name}`)}/state`) : undefined;
  return state && veth ? { ...state, addresses: veth.addresses ?? null } : state;
}

/** The devices below the uplink networks. In a cluster, only the request for one network on one member returns them. */
export async function findUplinks(
  read: Read,
  { clustered, members }: Topology,
  networks: readonly Network[],
): Promise<readonly string[]> {
  const isOvnUplink = ({ config }: Network) => Object.keys(config ?? {}).some((key) => key.endsWith('.ovn.ranges'));
  const uplinks = networks.filter(
    (network) => network.managed && (network.type === 'physical' || isOvnUplink(network)),
  );
  const requests = (clustered ? members : []).flatMap(({ server_name: target }) =>
    uplinks.map(async (network) => (await read<Network>(pathOf(network.name), { target })) ?? network),
  );
  const devicesOf = ({ config }: Network): readonly string[] => {
    const { 'bridge.external_interfaces': ports = '', parent, vlan } = config ?? {};
    if (parent === undefined) return ports.split(',').flatMap((port) => port.trim().split('/')[0] || []);
    // On a bridge, `vlan` only tags the port. On other devices, the server creates a VLAN.
    const isBridge = networks.some(({ name, type }) => name === parent && type === 'bridge');
    return [vlan && !isBridge ? `${parent}.${vlan}` : parent];
  };
  return [...new Set((clustered ? await Promise.all(requests) : uplinks).flatMap(devicesOf))];
}
