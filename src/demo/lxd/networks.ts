import { hostLinks } from '../links.ts';
import {
  type DemoListener,
  type DemoNetwork,
  forwards,
  instances,
  isStandalone,
  loadBalancers,
  members,
  networks,
} from '../rack.ts';
import { hostInterfaceOf, networkMtu } from './instance-state.ts';
import { describeBridge, interfaceState, loopbackState } from './interfaces.ts';
import { allProjects } from './projects.ts';
import { ApiError, type ApiRequest, isForAllProjects, projectOf, urlOf } from './request.ts';

const memberNames = members.map(({ name }) => name);

/** `GET /1.0/networks`: host interfaces are only listed in the default project. */
export function listNetworks(request: ApiRequest): unknown[] {
  const listed = selectNetworks(request);
  return request.query.has('recursion') ? listed : listed.map(({ name }) => urlOf('networks', name, 'default'));
}

function selectNetworks(request: ApiRequest) {
  const project = projectOf(request);
  if (isStandalone) return [...networks.map(describeNetwork), ...hostDevices];
  if (isForAllProjects(request)) return [uplink, ...networks.map(describeNetwork), ...hostDevices];
  if (!allProjects.includes(project)) throw new ApiError(404, 'Project not found');
  if (project === 'default') return [uplink, ...hostDevices];
  return networks.filter((network) => network.project === project).map(describeNetwork);
}

/** `GET /1.0/networks/NAME`. Only with `target` does it have the status and the keys of a member. */
export function showNetwork(request: ApiRequest) {
  const isLocal = request.query.has('target');
  if (!isStandalone && request.path[0] === uplink.name && projectOf(request) === 'default')
    return isLocal ? { ...uplink, config: { ...uplink.config, ...uplinkKeysOfMember } } : uplink;
  const network = findNetwork(request);
  const hasFailed = request.state.faults.failedNetworks.has(`${request.member}/${network.project}/${network.name}`);
  return { ...describeNetwork(network), ...(isLocal && hasFailed && { status: 'Unavailable' }) };
}

const uplinkKeysOfMember = { parent: 'bond-sw01.51' };

/** The physical network that the OVN routers use as uplink. */
const uplink = {
  config: {
    'dns.nameservers': '203.0.113.53',
    'ipv4.gateway': '172.17.0.1/24',
    'ipv4.ovn.ranges': '172.17.0.100-172.17.0.254',
    'ipv4.routes': '10.96.0.0/12,203.0.113.0/24',
    'ipv6.gateway': '2001:db8:17::1/64',
    'ipv6.routes': '2001:db8:100::/40',
    'volatile.last_state.created': 'false',
  },
  description: '',
  name: 'UPLINK',
  type: 'physical',
  used_by: networks.map(({ name, project }) => urlOf('networks', name, project)),
  managed: true,
  status: 'Created',
  locations: memberNames,
};

const ovnKeysOf = (network: DemoNetwork) => ({
  'bridge.mtu': String(networkMtu),
  network: 'UPLINK',
  'volatile.network.ipv4.address': network.uplinkIpv4,
  'volatile.network.ipv6.address': network.uplinkIpv6,
});

const describeNetwork = (network: DemoNetwork) => ({
  config: {
    'ipv4.address': network.ipv4.replace('.0/24', '.1/24'),
    'ipv4.nat': String(!network.routed),
    'ipv6.address': network.ipv6.replace('::/', '::1/'),
    'ipv6.nat': String(isStandalone),
    ...(!isStandalone && ovnKeysOf(network)),
  },
  description: '',
  name: network.name,
  type: isStandalone ? 'bridge' : 'ovn',
  used_by: instances
    .filter((instance) => instance.network === network.name)
    .map(({ name, project }) => urlOf('instances', name, project)),
  managed: true,
  status: 'Created',
  locations: memberNames,
});

const hostDevices = [{ name: 'lo', kind: 'loopback' }, ...hostLinks].map(({ kind, name }) => ({
  config: {},
  description: '',
  name,
  type: kind,
  used_by: name === 'bond-sw01.51' ? ['/1.0/networks/UPLINK'] : [],
  managed: false,
  status: '',
  locations: null,
}));

/** `GET /1.0/networks/NAME/state`, where NAME is a network or a host interface. */
export function showNetworkState(request: ApiRequest) {
  const { member, state } = request;
  const [name] = request.path;
  const link = hostLinks.find((candidate) => candidate.name === name);
  if (link) return interfaceState(member, link, state);
  if (name === 'lo') return loopbackState;
  const network = findNetwork(request, `Network interface "${name}" not found`);
  const scope = isStandalone ? 'global' : 'link';
  const ports = () => instances.filter((instance) => state.isRunning(instance)).map(hostInterfaceOf);
  return {
    addresses: [
      { family: 'inet', address: network.ipv4.replace('.0/24', '.1'), netmask: '24', scope },
      { family: 'inet6', address: network.ipv6.replace('::/64', '::1'), netmask: '64', scope },
    ],
    counters: { bytes_received: 0, bytes_sent: 0, packets_received: 0, packets_sent: 0 },
    hwaddr: `00:16:3e:00:${network.id.toString(16).padStart(2, '0')}:01`,
    mtu: networkMtu,
    state: 'up',
    type: 'broadcast',
    bond: null,
    bridge: isStandalone ? describeBridge(member, { name: network.name, lower: ports() }) : null,
    vlan: null,
    ovn: isStandalone ? null : { chassis: state.gatewayOf(network) ?? '' },
  };
}

function findNetwork(request: ApiRequest, notFoundMessage = 'Network not found'): DemoNetwork {
  const found = networks.find(({ name, project }) => name === request.path[0] && project === projectOf(request));
  if (!found) throw new ApiError(404, notFoundMessage);
  return found;
}

const instanceIpv4 = (name: string): string => instances.find((instance) => instance.name === name)?.ipv4 as string;

const filterByNetwork = (listeners: readonly DemoListener[], { name }: DemoNetwork) =>
  listeners.filter(({ network }) => network === name);

const describePort = (port: number) => ({ description: '', protocol: 'tcp', listen_port: String(port) });

/** `GET /1.0/networks/NAME/forwards?recursion=1` */
export const listForwards = (request: ApiRequest) =>
  filterByNetwork(forwards, findNetwork(request)).map(({ backends: [backend = ''], listenAddress, port }) => ({
    listen_address: listenAddress,
    location: '',
    description: '',
    config: {},
    ports: [{ ...describePort(port), target_port: '', target_address: instanceIpv4(backend) }],
  }));

function findOvnNetwork(request: ApiRequest, feature: string): DemoNetwork {
  const network = findNetwork(request);
  if (isStandalone) throw new ApiError(400, `Network driver "bridge" does not support ${feature}`);
  return network;
}

/** `GET /1.0/networks/NAME/load-balancers?recursion=1` */
export const listLoadBalancers = (request: ApiRequest) =>
  filterByNetwork(loadBalancers, findOvnNetwork(request, 'load balancers')).map(
    ({ backends, listenAddress, port }) => ({
      listen_address: listenAddress,
      location: '',
      description: '',
      config: {},
      backends: backends.map((name) => ({
        name,
        description: '',
        target_port: '',
        target_address: instanceIpv4(name),
      })),
      ports: [{ ...describePort(port), target_backend: backends }],
    }),
  );

/** Networks that are peered with each other. Each peering is named after its target network. */
const peeredNetworks = ['home', 'chat'];

/** `GET /1.0/networks/NAME/peers?recursion=1` */
export function listPeers(request: ApiRequest) {
  const { name, project } = findOvnNetwork(request, 'peering');
  if (!peeredNetworks.includes(name)) return [];
  const peers = networks.filter((network) => peeredNetworks.includes(network.name) && network.name !== name);
  const isDeleted = request.state.faults.deletedPeers.has(`${project}/${name}`);
  return peers.map((peer) => ({
    name: peer.name,
    description: '',
    ...(isDeleted ? {} : { target_project: peer.project, target_network: peer.name }),
    config: {},
    status: isDeleted ? 'Errored' : 'Created',
    used_by: [],
  }));
}
