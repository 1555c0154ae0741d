import { createHash } from 'node:crypto';
import { homeInstances, homeServer } from './home-server.ts';
import { rackSize } from './size.ts';
import { formatUuid } from './uuid.ts';

/**
 * Inventory of the simulated cluster. All simulated systems use it, so that they are consistent. The reference cluster
 * has three servers, nine projects, 63 instances on twelve OVN networks, twelve OSDs and three routers. A larger one
 * (see size.ts) has more members, OSDs, projects and instances. home-server.ts has the single server.
 */
export interface DemoMember {
  readonly name: string;
  readonly address: string;
  readonly bmcAddress: string;
  readonly failureDomain: string;
}

export interface DemoNetwork {
  /** Name in LXD. */
  readonly name: string;
  /** ID in the LXD database, also used in the names of OVN objects: `lxd-net<id>-…`. */
  readonly id: number;
  readonly project: string;
  readonly ipv4: string;
  readonly ipv6: string;
  /** True if the IPv4 subnet is announced by BGP, false if it uses NAT. */
  readonly routed: boolean;
  /** Address of the network's router on the uplink. */
  readonly uplinkIpv4: string;
  readonly uplinkIpv6: string;
}

export interface DemoInstance {
  /** Project and name, such as `infra/mail`. */
  readonly key: string;
  readonly project: string;
  readonly name: string;
  readonly kind: 'container' | 'virtual-machine';
  readonly uuid: string;
  /** Member on which it normally runs. */
  readonly home: string;
  readonly network: string;
  readonly mac: string;
  readonly ipv4: string;
  readonly ipv6: string;
  readonly cpus: number;
  readonly memoryBytes: number;
  readonly stopped: boolean;
  /** True if an evacuation stops the instance instead of moving it. Set for services with an instance per member. */
  readonly pinned: boolean;
  /** Announced /32 route of an anycast service or public address. */
  readonly externalRoute?: string;
  /** TCP port of a proxy device, the same on the host and in the instance. */
  readonly proxyPort?: number;
}

/** A network forward or load balancer: an address on the uplink, and the instances that receive its traffic. */
export interface DemoListener {
  readonly network: string;
  readonly listenAddress: string;
  readonly port: number;
  /** Names of instances. */
  readonly backends: readonly string[];
}

export interface DemoOsd {
  readonly id: number;
  readonly member: string;
  readonly deviceClass: 'hdd' | 'ssd';
  readonly sizeBytes: number;
}

const size = rackSize();
export const isStandalone = size.members === 1;
const createList = <T>(length: number, create: (index: number) => T): readonly T[] =>
  Array.from({ length }, (_, index) => create(index));

export const members: readonly DemoMember[] = createList(size.members, (index) => ({
  name: ['abydos', 'langara', 'orilla'][index] ?? `node${String(index + 1).padStart(3, '0')}`,
  address: `10.0.0.${11 + index}`,
  bmcAddress: `10.0.2.${11 + index}`,
  failureDomain: `pdu${index + 1}`,
  ...(isStandalone && homeServer),
}));

/** The members that run a Ceph monitor and manager, and vote in the databases of OVN and LXD. */
export const voters: readonly DemoMember[] = members.slice(0, members.length < 5 ? 3 : 5);

const memberName = (index: number): string => (members[index % members.length] as DemoMember).name;

/** Names of instances by project. A name with `*` stands for one instance on each of the first three members. */
const referenceInstanceNames: Readonly<Record<string, readonly string[]>> = {
  infra: ['frr*', 'dns*', 'ntp*', 'ldap1', 'ldap2', 'vault', 'mirror', 'mail', 'bastion', 'netbox', 'backup'],
  web: ['haproxy*', 'www1', 'www2', 'blog', 'wiki', 'cdn1', 'cdn2'],
  db: ['pg*', 'redis1', 'redis2', 'mariadb'],
  ci: ['runner1', 'runner2', 'runner3', 'runner4', 'cache', 'registry'],
  monitoring: ['prometheus', 'alertmanager', 'grafana', 'rackwatch'],
  chat: ['matrix', 'turn1', 'turn2', 'irc'],
  games: ['minecraft', 'factorio', 'arena'],
  home: ['nas', 'photos', 'hass', 'media', 'sync'],
  lab: ['vm-win', 'vm-bsd', 'k8s1', 'k8s2', 'k8s3', 'sandbox', 'fuzz', 'scratch', 'old'],
};

const INSTANCES_PER_TENANT = 100;
const tenantInstanceCount = Math.max(0, size.instances - 63);

/** Names of instances by tenant. A tenant is an additional project of a larger cluster, with its own network. */
const tenantInstanceNames: Readonly<Record<string, readonly string[]>> = Object.fromEntries(
  createList(Math.ceil(tenantInstanceCount / INSTANCES_PER_TENANT), (tenant) => {
    const count = Math.min(INSTANCES_PER_TENANT, tenantInstanceCount - tenant * INSTANCES_PER_TENANT);
    return [`tenant${tenant + 1}`, createList(count, (index) => `t${tenant + 1}-app${index + 1}`)];
  }),
);

const instanceNames = isStandalone
  ? { default: Object.keys(homeInstances) }
  : { ...referenceInstanceNames, ...tenantInstanceNames };

export const projects: readonly string[] = Object.keys(instanceNames);

const ovnNetworkNames: readonly (readonly [project: string, name: string])[] = [
  ['infra', 'infra'],
  ['infra', 'anycast'],
  ['web', 'web'],
  ['web', 'cdn'],
  ['db', 'db'],
  ['ci', 'ci'],
  ['monitoring', 'monitoring'],
  ['chat', 'chat'],
  ['games', 'games'],
  ['home', 'home'],
  ['lab', 'lab'],
  ['lab', 'k8s'],
  ...Object.keys(tenantInstanceNames).map((tenant) => [tenant, tenant] as const),
];
const networkNames = isStandalone ? [['default', 'lxdbr0'] as const] : ovnNetworkNames;

/** Public addresses are documentation prefixes (RFC 5737, RFC 3849). The uplink is 172.17.0.0/24. */
export const networks: readonly DemoNetwork[] = networkNames.map(([project, name], index) => ({
  name,
  id: index + 4,
  project,
  ipv4: `10.${100 + index}.0.0/24`,
  ipv6: `2001:db8:${(0x100 + index).toString(16)}::/64`,
  routed: !isStandalone && index % 4 === 0,
  uplinkIpv4: `172.17.0.${100 + index}`,
  uplinkIpv6: `2001:db8:17::${(0x100 + index).toString(16)}`,
}));

const externalRoutes: Readonly<Record<string, string>> = {
  dns1: '203.0.113.53/32',
  dns2: '203.0.113.53/32',
  dns3: '203.0.113.53/32',
  ntp1: '203.0.113.123/32',
  ntp2: '203.0.113.123/32',
  ntp3: '203.0.113.123/32',
  haproxy1: '203.0.113.80/32',
  haproxy2: '203.0.113.80/32',
  haproxy3: '203.0.113.80/32',
  mail: '203.0.113.25/32',
};

export const instances: readonly DemoInstance[] = Object.entries(instanceNames).flatMap(([project, names]) =>
  names
    .flatMap((name) => (name.endsWith('*') ? [1, 2, 3].map((ordinal) => name.replace('*', String(ordinal))) : [name]))
    .map((name, index) => createInstance(project, name, index)),
);

const hasNetwork = ({ network }: DemoListener): boolean => networks.some(({ name }) => name === network);

export const forwards: readonly DemoListener[] = [
  { network: 'games', listenAddress: '203.0.113.65', port: 25565, backends: ['minecraft'] },
  { network: 'chat', listenAddress: '203.0.113.66', port: 6697, backends: ['irc'] },
].filter(hasNetwork);

export const loadBalancers: readonly DemoListener[] = [
  { network: 'cdn', listenAddress: '203.0.113.81', port: 443, backends: ['www1', 'cdn1'] },
].filter(hasNetwork);

/** OSDs are distributed evenly over the members. Half of each member's OSDs have the device class hdd. */
export const osds: readonly DemoOsd[] = members.flatMap(({ name: member }, index) => {
  const firstId = Math.floor((index * size.osds) / members.length);
  const count = Math.floor(((index + 1) * size.osds) / members.length) - firstId;
  return createList(count, (slot): DemoOsd => {
    const id = firstId + slot;
    return slot < count / 2
      ? { id, member, deviceClass: 'hdd', sizeBytes: 8e12 }
      : { id, member, deviceClass: 'ssd', sizeBytes: 2e12 };
  });
});

export function describeRack(): string {
  if (isStandalone) return `a simulated server: ${homeServer.name}, with ${instances.length} instances`;
  const names = members.length > 3 ? `${members.length} members` : 'abydos, langara and orilla';
  return `a simulated cluster: ${names}, ${instances.length} instances in ${projects.length} projects`;
}

function createInstance(project: string, name: string, index: number): DemoInstance {
  const key = `${project}/${name}`;
  const seed = createHash('sha256').update(key).digest();
  const projectNetworks = networks.filter((network) => network.project === project);
  const network = projectNetworks[index % projectNetworks.length] as DemoNetwork;
  const ordinal = /^(?:frr|dns|ntp|haproxy|pg)(\d)$/.exec(name)?.[1];
  const hostNumber = 10 + index;
  const externalRoute = externalRoutes[name];
  return {
    key,
    project,
    name,
    kind: name.startsWith('vm-') ? 'virtual-machine' : 'container',
    uuid: formatUuid(seed.subarray(8)),
    home: ordinal ? memberName(Number(ordinal) - 1) : memberName(seed[0] as number),
    network: network.name,
    mac: seed.toString('hex', 1, 4).replace(/(..)(..)(..)/, '00:16:3e:$1:$2:$3'),
    ipv4: network.ipv4.replace('0/24', String(hostNumber)),
    ipv6: network.ipv6.replace('/64', hostNumber.toString(16)),
    cpus: 1 + ((seed[4] as number) % 8),
    memoryBytes: (1 + ((seed[5] as number) % 8)) * 2 ** 30,
    stopped: name === 'old' || name === 'scratch',
    pinned: ordinal !== undefined,
    ...(externalRoute ? { externalRoute } : {}),
    ...(isStandalone && homeInstances[name]),
  };
}
