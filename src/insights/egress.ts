import { defineInsight } from '../engine/insight.ts';
import { gauge } from '../engine/metric.ts';
import { currentList } from '../model/known-list.ts';
import { gatewaysByNetwork, networkNames, networksByName } from '../model/network/index-of-networks.ts';
import { cutOf, type Step, type StepKind, toPath } from '../model/network/paths/path.ts';
import { stepsOfGateway, stepsOfNetwork } from '../model/network/paths/to-internet.ts';
import { ovnFacts } from '../sources/ovn/facts.ts';
import type { JudgedInput } from './run-insight.ts';

const egress = gauge('rackwatch_network_egress', {
  help: '1 unless a segment of the path from the network to the internet is known to be down.',
  labels: ['project', 'network', 'cut_at'],
});

const segments: Partial<Record<StepKind, string>> = {
  uplink: 'uplink_port',
  switch: 'switch_port',
  routers: 'route',
  route: 'route',
  providers: 'provider',
};

/** The value of `cut_at`. A gateway has the key of its member, unless it is on none. */
const segmentOf = ({ keys, kind }: Step): string =>
  segments[kind] ?? (kind === 'gateway' && keys ? 'member' : 'gateway');

export const egressInsight = defineInsight({
  name: 'egress',
  help: 'The path from each OVN network to the internet: gateway, member, uplink port, switch port, route and provider.',
  metrics: [egress],
  derive({ emit, facts, pathFaults }: JudgedInput) {
    if (!pathFaults) return;
    const emitPath = (project: string, network: string, steps: readonly Step[]) => {
      const cut = cutOf(toPath(network, steps, pathFaults));
      emit(egress, { project, network, cut_at: cut ? segmentOf(cut) : '' }, cut ? 0 : 1);
    };
    for (const gateway of currentList(facts, ovnFacts, 'gateways')) {
      const { lxdNetwork: name = gateway.network, project = '' } = networkNames(facts).get(gateway.network) ?? {};
      const network = networksByName(facts).get(`${project}/${name}`);
      const steps = network ? stepsOfNetwork(facts, network, pathFaults) : stepsOfGateway(facts, gateway, pathFaults);
      emitPath(project, name, steps);
    }
    for (const [id, network] of networksByName(facts))
      if (network.parent && gatewaysByNetwork(facts).has(id))
        emitPath(network.project, network.name, stepsOfNetwork(facts, network, pathFaults));
  },
});
