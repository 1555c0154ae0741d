import { isIPv4 } from 'node:net';
import type { Instance } from '../../../protocols/lxd/api.ts';
import { readDnsSettings } from '../../../protocols/lxd/bridge-dns.ts';
import { isConfigHidden, type RevealedSettings } from '../../../protocols/lxd/hidden-networks.ts';
import { parseBoolean } from '../../../protocols/lxd/limits.ts';
import { hasBgpPeers, type Network, type NetworkListener } from '../../../protocols/lxd/network-api.ts';
import { isIncomplete, type ListedNetwork } from '../../../protocols/lxd/network-list.ts';
import { knownFacts, type ListenerFacts, type NetworkFacts, type NetworkFamilyFacts } from '../facts.ts';
import type { ListenerTargetFacts, PortRange, ProxyFacts } from '../network-facts.ts';

/**
 * https://documentation.ubuntu.com/lxd/latest/reference/networks/ lists the keys of each network type.
 * @param all the networks of all projects, among which the parent is searched
 */
export function readNetworkFacts(listed: ListedNetwork, all: readonly ListedNetwork[] = []): NetworkFacts {
  const { failures, forwards, loadBalancers, network, project } = listed;
  const config = configOf(listed);
  const parent = findParent(listed, all);
  const routerConfig = parent ? configOf(parent) : config;
  const unlessFailed = (list: string): NetworkListener[] | undefined => (failures.has(list) ? undefined : []);
  return {
    project,
    name: network.name,
    kind: network.type,
    ...knownFacts({
      uplink: network.type === 'ovn' ? readSetting(routerConfig['network']) : undefined,
      parent: parent && `${parent.project}/${parent.network.name}`,
      isIsolated: routerConfig['network'] === 'none' || undefined,
      dhcpRanges: hasDhcp(network) ? readRanges(config['ipv4.dhcp.ranges']) : undefined,
      up: network.status && network.status !== 'Unknown' ? network.status === 'Created' : undefined,
      isConfigHidden: isConfigHidden(network) || undefined,
      isExtended: isExtended(network) || undefined,
      dns: network.type === 'bridge' ? readDnsSettings(config) : undefined,
      isFan: config['bridge.mode'] === 'fan' || undefined,
      acls: readAcls(config),
      isIncomplete: isIncomplete(network) || undefined,
    }),
    ipv4: readFamily(config, routerConfig, 'ipv4'),
    ipv6: readFamily(config, routerConfig, 'ipv6'),
    hasBgpPeers: hasBgpPeers(config),
    forwards: (forwards ?? unlessFailed('forwards'))?.map(readListener),
    loadBalancers: (loadBalancers ?? unlessFailed('load-balancers'))?.map((balancer) => ({
      ...readListener(balancer),
      ...(balancer.ports?.length === 0 ? { hasNoPorts: true } : {}),
    })),
  };
}

type Config = Readonly<Record<string, string>>;

const configOf = ({ network, revealed }: ListedNetwork): Config =>
  revealed ? toConfig(revealed) : (network.config ?? {});

/** The parent of an OVN network is in its own project, or is shared from `default`. */
function findParent(child: ListedNetwork, all: readonly ListedNetwork[]): ListedNetwork | undefined {
  const name = child.network.type === 'ovn' && configOf(child)['parent'];
  if (!name) return undefined;
  const findIn = (project: string) => all.find((other) => other.project === project && other.network.name === name);
  return findIn(child.project) ?? findIn('default');
}

const toConfig = ({ parent = '', subnets, uplink = '' }: RevealedSettings): Config =>
  Object.fromEntries([
    ['network', uplink],
    ['parent', parent],
    ...subnets.flatMap(({ addresses: address, nat }) => {
      const family = address.includes(':') ? 'ipv6' : 'ipv4';
      return [
        [`${family}.address`, address],
        [`${family}.nat`, String(nat)],
      ];
    }),
  ]);

export const readAcls = (config: Config): readonly string[] | undefined =>
  config['security.acls']?.split(',').map((name) => name.trim());

const hasDhcp = ({ config, type }: Network): boolean =>
  (type === 'bridge' || type === 'ovn') &&
  readSetting(config?.['ipv4.address']) !== undefined &&
  parseBoolean(config?.['ipv4.dhcp']) !== false;

/** Parses address ranges such as `10.0.0.10-10.0.0.99,10.0.0.200-10.0.0.220`. */
const readRanges = (text = ''): [first: string, last: string][] =>
  text.split(',').flatMap((range) => {
    const [first = '', last = ''] = range.trim().split('-');
    return isIPv4(first) && isIPv4(last) ? [[first, last] as [string, string]] : [];
  });

function readFamily(config: Config, routerConfig: Config, family: 'ipv4' | 'ipv6'): NetworkFamilyFacts {
  const nexthop = config[`bgp.${family}.nexthop`];
  return {
    nat: parseBoolean(config[`${family}.nat`]) ?? false,
    routes: (config[`${family}.routes`] ?? '').split(',').flatMap((route) => readSetting(route) ?? []),
    ...knownFacts({
      address: readSetting(config[`${family}.address`]),
      natAddress: readSetting(config[`${family}.nat.address`]),
      announcesInstances: parseBoolean(config[`bgp.${family}.instances`]) || undefined,
      nexthop: readSetting(nexthop) ?? readSetting(routerConfig[`volatile.network.${family}.address`]),
    }),
  };
}

/** LXD uses "none" for disabled settings, and "auto" until it has chosen a value. */
function readSetting(text = ''): string | undefined {
  const value = text.trim();
  return ['', 'none', 'auto'].includes(value) ? undefined : value;
}

export const isExtended = ({ config }: Network): boolean =>
  Object.entries(config ?? {}).some(([key, value]) => value && /^(bridge\.external_interfaces$|tunnel\.)/.test(key));

function readListener(listener: NetworkListener): ListenerFacts {
  const { listen_address: address, location = '' } = listener;
  const targets = readTargets(listener);
  return {
    address,
    ...(['', 'none'].includes(location) ? {} : { member: location }),
    ...(targets.length > 0 && { targets }),
  };
}

function readTargets({ backends, config, ports }: NetworkListener): readonly ListenerTargetFacts[] {
  const ofPorts = (ports ?? []).flatMap((port) => {
    const { listen_port: listen, protocol, target_backend: names } = port;
    const targets = [port, ...(backends ?? []).filter(({ name }) => names?.includes(name))];
    return targets.flatMap(({ target_address: address, target_port: target }) =>
      address ? { address, ports: { protocol, listen: readPorts(listen), target: readPorts(target || listen) } } : [],
    );
  });
  const address = config?.['target_address'];
  return address ? [...ofPorts, { address }] : ofPorts;
}

const readPorts = (list = ''): readonly PortRange[] =>
  Array.from(list.matchAll(/(\d+)(?:-(\d+))?/g), ([, first, last = first]) => [Number(first), Number(last)]);

/** https://documentation.ubuntu.com/lxd/latest/reference/devices_proxy/ */
export const readProxies = ({ expanded_devices: devices }: Instance): readonly ProxyFacts[] =>
  Object.entries(devices ?? {}).flatMap(([device, { bind, connect = '', listen = '', nat, type }]) => {
    if (type !== 'proxy' || (bind || 'host') !== 'host' || connect.startsWith('udp:')) return [];
    const [from, to] = [listen, connect].map((text) => /^tcp:\[?([^\]]*)\]?:([^:]+)$/.exec(text));
    if (!from) return [];
    const isNat = parseBoolean(nat) ?? false;
    return { device, address: from[1] || '0.0.0.0', listen: readPorts(from[2]), target: readPorts(to?.[2]), isNat };
  });
