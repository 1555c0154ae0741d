import { BlockList, isIPv6 } from 'node:net';
import type { NetworkState } from '../../protocols/lxd/network-api.ts';

/** A member and its ports, bonds, VLANs and bridges. */
export interface Host {
  /** Address of its API; empty for a single server. */
  readonly address: string;
  readonly devices: ReadonlyMap<string, NetworkState>;
}

/** Discovered data from which the roles of links are derived. */
export interface LinkEvidence {
  readonly hosts: readonly Host[];
  /** Parent devices of the OVN uplink networks. */
  readonly uplinks: readonly string[];
  /** Addresses of the OSDs. */
  readonly storage: readonly string[];
  /** Addresses of the BMCs. */
  readonly bmcs: readonly string[];
}

export interface ProposedLink {
  readonly device: string;
  readonly role: string;
}

/** Proposes `links` entries for the devices whose role can be derived from addresses and VLANs. WAN is not detected. */
export function proposeLinks(evidence: LinkEvidence): readonly ProposedLink[] {
  const rolesByDevice = new Map<string, string[]>();
  for (const host of evidence.hosts)
    for (const [device, state] of host.devices) {
      const role = evidence.uplinks.includes(device) ? undefined : roleOf(device, state, host, evidence);
      if (role !== undefined) rolesByDevice.getOrInsert(device, []).push(role);
    }
  const links = [
    ...evidence.uplinks.map((device) => ({ device, role: 'uplink' })),
    // Skips device names with different roles on different members.
    ...[...rolesByDevice].flatMap(([device, [role = '', ...others]]) =>
      others.every((other) => other === role) ? [{ device, role }] : [],
    ),
  ];
  const isApiOnMesh = evidence.hosts.some((host) =>
    links.some(({ device, role }) => role === 'mesh' && hasAddress(host.devices.get(device), host.address)),
  );
  return isApiOnMesh ? [...links, ...proposeHostsLink(evidence.hosts, links)] : links;
}

const hasAddress = (state: NetworkState | undefined, wanted: string): boolean =>
  state?.addresses?.some(({ address }) => address === wanted) ?? false;

/** If the API is on the mesh, the hosts are reached by the remaining device whose subnet has all members. */
function proposeHostsLink(hosts: readonly Host[], links: readonly ProposedLink[]): readonly ProposedLink[] {
  const shared = [...(hosts[0]?.devices ?? [])]
    .filter(([, state]) => subnetsOf(state).some((subnet) => hostsIn(subnet, hosts).length === hosts.length))
    .map(([device]) => device)
    .filter((device) => links.every((link) => link.device !== device));
  const candidates = shared.length === 1 ? shared : shared.filter((device) => /host|mgmt|manage/.test(device));
  return candidates.length === 1 ? candidates.map((device) => ({ device, role: 'hosts' })) : [];
}

function roleOf(device: string, state: NetworkState, host: Host, evidence: LinkEvidence): string | undefined {
  const { bmcs, hosts, storage } = evidence;
  const subnets = subnetsOf(state);
  if (subnets.some((subnet) => isRoutedMesh(subnet, host))) return 'mesh';
  if (subnets.some(({ address }) => address === host.address)) return 'hosts';
  if (subnets.some((subnet) => isMeshLink(subnet, state, hosts))) return 'mesh';
  if (subnets.some(({ address }) => storage.includes(address))) return 'storage';
  if (subnets.some(({ contains }) => bmcs.some(contains))) return 'bmc';
  return [...host.devices.values()].some(({ vlan }) => vlan?.lower_device === device) ? 'switch' : undefined;
}

interface Subnet {
  readonly address: string;
  readonly hostBits: number;
  readonly contains: (address: string) => boolean;
}

const subnetsOf = ({ addresses }: NetworkState): readonly Subnet[] =>
  (addresses ?? [])
    .filter(({ scope }) => scope === 'global')
    .map(({ address, netmask }) => {
      const subnet = new BlockList();
      subnet.addSubnet(address, Number(netmask), family(address));
      const hostBits = (isIPv6(address) ? 128 : 32) - Number(netmask);
      return { address, hostBits, contains: (other) => subnet.check(other, family(other)) };
    });

const family = (address: string) => (isIPv6(address) ? 'ipv6' : 'ipv4');

/**
 * Detects a direct link between two members. A provider's subnet can also have exactly two members, so the link
 * must also have a point-to-point subnet or jumbo frames.
 */
function isMeshLink(subnet: Subnet, { mtu }: NetworkState, hosts: readonly Host[]): boolean {
  return hostsIn(subnet, hosts).length === 2 && (subnet.hostBits <= 2 || (hosts.length > 2 && mtu > 1500));
}

/** In a routed mesh, a member has the same address on its link to each other member. */
const isRoutedMesh = ({ address }: Subnet, { devices }: Host): boolean =>
  [...devices.values()].filter((state) => hasAddress(state, address)).length > 1;

const hostsIn = ({ contains }: Subnet, hosts: readonly Host[]): readonly Host[] =>
  hosts.filter(({ devices }) =>
    [...devices.values()].some((state) => subnetsOf(state).some(({ address }) => contains(address))),
  );
