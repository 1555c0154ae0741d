import { type Emit, emitKnown, emitState, gauge, info } from '../../../engine/metric.ts';
import type { LxdCluster } from '../../../protocols/lxd/cluster.ts';
import type { NetworkIntegration, NetworkPeer } from '../../../protocols/lxd/network-api.ts';
import { type ListedNetwork, listNetworks } from '../../../protocols/lxd/network-list.ts';
import { projectsWithFeature } from '../../../protocols/lxd/project-lists.ts';
import { readEach } from '../../../protocols/lxd/read-each.ts';
import { withTimeout } from '../../../protocols/with-timeout.ts';
import type { NetworkFacts } from '../facts.ts';
import { backendMetrics, emitBackends } from './backends.ts';
import { type ClusterCollector, itemTimeoutMs } from './collector.ts';
import { readNetworkFacts } from './network-facts.ts';

const labels = ['project', 'network'] as const;

const networkInfo = info('lxd_network_info', {
  help: 'Type and uplink of a managed network.',
  labels: [...labels, 'kind', 'uplink'],
});
const up = gauge('lxd_network_up', { help: '1 if the network is active, 0 if not.', labels });
const forwardCount = gauge('lxd_network_forwards', { help: 'Number of network forwards.', labels });
const loadBalancerCount = gauge('lxd_network_load_balancers', { help: 'Load balancers of the network.', labels });

const peerStates = ['created', 'pending', 'errored'] as const;
const peerState = gauge('lxd_network_peer_state', {
  help: 'State of the peering from an OVN network to `target`: 1 for the current state, 0 for the others.',
  labels: [...labels, 'peer', 'target', 'state'],
});
const integrationInfo = info('lxd_network_integration_info', {
  help: 'Network integrations with other deployments (OVN interconnection).',
  labels: ['integration', 'kind'],
});

export const networks: ClusterCollector = {
  name: 'networks',
  help: 'Managed networks of all projects with their forwards, load balancers, backends and peers.',
  scope: 'cluster',
  metrics: [networkInfo, up, forwardCount, loadBalancerCount, ...backendMetrics, peerState, integrationInfo],
  entryKeys: {
    backends: ['project', 'network', 'vip', 'protocol', 'backend'],
    networks: ['project', 'name'],
    networkPeers: ['project', 'network', 'name'],
  },
  async collect({ client, config, emit, reportItemError, signal }) {
    const facts: NetworkFacts[] = [];
    const timeoutMs = itemTimeoutMs(config);
    const integrationsPromise = emitIntegrations(client, emit, signal, timeoutMs).catch((error: unknown) =>
      reportItemError('network integrations', error, []),
    );
    const projects = await projectsWithFeature(client, 'networks', signal);
    const networksByProject = await readEach({
      items: projects,
      signal,
      timeoutMs,
      read: (project, deadline) => listNetworks(client, project, deadline),
      onFailure: (project, error) => reportItemError(`networks of project ${project}`, error),
    });
    const listedNetworks = networksByProject.flat();
    for (const entry of listedNetworks) {
      const item = `network ${entry.project}/${entry.network.name}`;
      for (const [resource, error] of entry.failures)
        reportItemError(`${resource} of ${item}`, error, resource === 'peers' ? ['networkPeers'] : []);
      try {
        facts.push(emitNetwork(emit, entry, listedNetworks));
      } catch (error) {
        reportItemError(item, error);
      }
    }
    await integrationsPromise;
    const networkPeers = listedNetworks.flatMap(({ network, peers, project }) =>
      (peers ?? []).map(({ name, status }) => ({ project, network: network.name, name, state: status.toLowerCase() })),
    );
    const backends = listedNetworks.flatMap((listed) =>
      listed.backends.map((health) => ({ ...health, project: listed.project, network: listed.network.name })),
    );
    return { networks: facts, networkPeers, backends };
  },
};

function emitNetwork(emit: Emit, listed: ListedNetwork, all: readonly ListedNetwork[]): NetworkFacts {
  const facts = readNetworkFacts(listed, all);
  const { kind, name: network, project, uplink = '' } = facts;
  const networkLabels = { project, network };
  emit(networkInfo, { ...networkLabels, kind, uplink }, 1);
  emitKnown(emit, up, networkLabels, facts.up === undefined ? undefined : Number(facts.up));
  emitKnown(emit, forwardCount, networkLabels, listed.forwards?.length);
  emitKnown(emit, loadBalancerCount, networkLabels, listed.loadBalancers?.length);
  emitBackends(emit, networkLabels, listed.backends);
  for (const peer of listed.peers ?? []) emitPeer(emit, networkLabels, peer);
  return facts;
}

function emitPeer(emit: Emit, networkLabels: Readonly<Record<'project' | 'network', string>>, peer: NetworkPeer): void {
  // A peer whose counterpart was deleted has no target.
  const target = peer.target_integration || [peer.target_project, peer.target_network].filter(Boolean).join('/');
  const peerLabels = { ...networkLabels, peer: peer.name, target };
  emitState(emit, peerState, peerLabels, 'state', peerStates, peer.status.toLowerCase());
}

async function emitIntegrations(client: LxdCluster, emit: Emit, signal: AbortSignal, timeoutMs: number): Promise<void> {
  // Connects first, so that the connection time does not count towards `timeoutMs`.
  await client.topology(signal);
  if (!client.hasExtension('network_integrations')) return;
  const path = '/1.0/network-integrations?recursion=1';
  const integrations = await client.getCached<readonly NetworkIntegration[]>(path, withTimeout(signal, timeoutMs));
  for (const { name: integration, type: kind } of integrations) emit(integrationInfo, { integration, kind }, 1);
}
