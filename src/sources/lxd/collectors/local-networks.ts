import { codeOf, SourceError } from '../../../engine/errors.ts';
import { gauge } from '../../../engine/metric.ts';
import { maxAge } from '../../../protocols/lxd/ages.ts';
import type { DeviceReadOptions } from '../../../protocols/lxd/host-devices.ts';
import type { LxdMember } from '../../../protocols/lxd/member.ts';
import type { Network, ProjectNetwork } from '../../../protocols/lxd/network-api.ts';
import { readEach } from '../../../protocols/lxd/read-each.ts';
import { withTimeout } from '../../../protocols/with-timeout.ts';
import type { UplinkLinkFacts } from '../facts.ts';
import type { BridgeFacts } from '../link-facts.ts';
import { expectedPorts, readBridge } from './bridge-ports.ts';
import { itemTimeoutMs, type MemberCollector } from './collector.ts';
import { describeLink } from './describe-link.ts';
import { isExtended } from './network-facts.ts';

const up = gauge('lxd_network_member_up', {
  help: '1 if the member has started the network, 0 if it has failed to.',
  labels: ['project', 'network', 'member'],
});

/** The server searches all instances for each answer. Further networks are read in the next cycles. */
const MAX_REQUESTS_PER_CYCLE = 12;

/** An OVN network only fails when a member starts it, and then causes a warning, which leads to an earlier read. */
const STARTED_OVN_MAX_AGE_MS = 3_600_000;

interface Reading {
  readonly at: number;
  /** Undefined if the network was deleted, or if the identity may not read it. */
  readonly network: Network | undefined;
}

/** The networks as each member has last returned them. */
const readingsByMember = new WeakMap<LxdMember, Map<string, Reading>>();

export const localNetworks: MemberCollector = {
  name: 'local-networks',
  help: 'Status of the networks on each member, ports of bridges, and the carrier of the uplinks of OVN. Needs `networks`.',
  scope: 'member',
  metrics: [up],
  isNeeded: ({ collectors }) => collectors['networks'] !== false,
  entryKeys: { bridges: ['name'], uplinks: ['network'], failedNetworks: ['project', 'name'] },
  async collect(input) {
    const { client, config, emit, reportItemError, signal } = input;
    await client.checkReachable(signal);
    if (!client.cluster.canListInstances) throw new SourceError('forbidden', 'the identity can only read /1.0/metrics');
    const timeoutMs = itemTimeoutMs(config);
    const listed = await client.cluster.networks.all(withTimeout(signal, timeoutMs));
    const onFailure = (entry: ProjectNetwork, error: unknown) => reportItemError(`network ${keyOf(entry)}`, error);
    const each = { signal, timeoutMs: timeoutMs / 2, hasAnswered: true, onFailure };
    // A standalone server has already returned its own status and keys in the list.
    const created = listed.filter(({ network }) => network.status === 'Created');
    const local = client.cluster.isClustered ? await readOnMember(client, created, each) : [];
    const member = client.name;
    const failed = local.filter(({ network }) => network.status === 'Unavailable' || network.status === 'Errored');
    for (const entry of local)
      emit(up, { project: entry.project, network: entry.network.name, member }, failed.includes(entry) ? 0 : 1);
    const hasOvn = listed.some(({ network }) => network.type === 'ovn');
    const physical = (client.cluster.isClustered ? local : listed).filter(({ network }) => network.type === 'physical');
    const uplinks = await readEach({
      ...each,
      items: hasOvn ? physical : [],
      // The collectors `hosts` and `links` report an error of `/1.0/resources`.
      read: ({ network }, deadline) =>
        readUplink(client, network, { cycle: signal, signal: deadline, onResourcesError: () => undefined }),
    });
    const failedNetworks = failed.map(({ network, project }) => ({ member, project, name: network.name }));
    const extendedNetworks = local.filter(({ network }) => isExtended(network)).map(keyOf);
    return { uplinks: uplinks.flat(), failedNetworks, extendedNetworks, bridges: await readBridges(input, listed) };
  },
};

const keyOf = ({ network, project }: ProjectNetwork): string => `${project}/${network.name}`;

type EachOptions = Omit<Parameters<typeof readEach<ProjectNetwork, void>>[0], 'items' | 'read'>;

/** Returns the networks with their status and keys on this member, as far as they have been read. */
async function readOnMember(
  client: LxdMember,
  networks: readonly ProjectNetwork[],
  options: EachOptions,
): Promise<readonly ProjectNetwork[]> {
  const keys = new Set(networks.map(keyOf));
  const readings = new Map([...(readingsByMember.get(client) ?? [])].filter(([key]) => keys.has(key)));
  readingsByMember.set(client, readings);
  const now = performance.now();
  const dueAt = (entry: ProjectNetwork): number => {
    // Unread networks are long overdue, and uplinks most of all.
    const { at = entry.network.type === 'ovn' ? -1e9 : -2e9, network } = readings.get(keyOf(entry)) ?? {};
    const isSettled =
      network?.status === 'Created' && !client.cluster.hasWarning('Network unavailable', client.name, entry.project);
    return at + (entry.network.type === 'ovn' && isSettled ? STARTED_OVN_MAX_AGE_MS : maxAge.list);
  };
  const due = networks.filter((entry) => dueAt(entry) <= now).toSorted((a, b) => dueAt(a) - dueAt(b));
  await readEach({
    ...options,
    items: due.slice(0, MAX_REQUESTS_PER_CYCLE),
    async read(entry, signal) {
      const path = `/1.0/networks/${encodeURIComponent(entry.network.name)}`;
      const request = client.get<Network>(path, signal, { project: entry.project, target: client.name });
      readings.set(keyOf(entry), { at: now, network: await request.catch(ignoreHidden) });
    },
  });
  return networks.flatMap((entry) => {
    const network = readings.get(keyOf(entry))?.network;
    return network?.status ? [{ project: entry.project, network }] : [];
  });
}

async function readBridges(
  { client, config, reportItemError, signal }: Parameters<MemberCollector['collect']>[0],
  networks: readonly ProjectNetwork[],
): Promise<readonly BridgeFacts[]> {
  if (config.collectors['instances'] === false) return [];
  const timeoutMs = itemTimeoutMs(config) / 2;
  const instances = await client.cluster.listedInstances(withTimeout(signal, timeoutMs));
  const own = instances.filter((instance) => client.hosts(instance));
  const bridges = await readEach({
    items: [...expectedPorts(own, networks)],
    signal,
    timeoutMs,
    hasAnswered: true,
    read: ([name, ports], deadline) =>
      readBridge(client, name, ports, { cycle: signal, signal: deadline }).catch(ignoreHidden),
    onFailure: ([name], error) => reportItemError(`bridge ${name}`, error, ['bridges']),
  });
  return bridges.filter((bridge) => bridge !== undefined);
}

function ignoreHidden(error: unknown): undefined {
  if (!['not_found', 'forbidden'].includes(codeOf(error))) throw error;
}

/** Returns nothing if the parent is unknown, or a device such as a bridge of Open vSwitch, whose state says nothing. */
async function readUplink(client: LxdMember, network: Network, options: DeviceReadOptions): Promise<UplinkLinkFacts[]> {
  const { parent, vlan } = network.config ?? {};
  // A bridge with VLAN filtering has no device for the VLAN. If the identity may not read the configuration, newer
  // servers still return the state of the parent for the name of the network.
  const names = parent ? [...(vlan ? [`${parent}.${vlan}`] : []), parent] : [network.name];
  for (const name of names) {
    const device = await client.devices.read(name, options).catch(ignoreHidden);
    if (!device || device.kind === 'virtual') return [];
    if (device.kind !== 'missing') return [{ ...describeLink(device, client.name, ''), network: network.name }];
  }
  return [];
}
