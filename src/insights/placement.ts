import { defineInsight } from '../engine/insight.ts';
import { info } from '../engine/metric.ts';
import { knownInstances } from '../model/instances/index-of-instances.ts';
import { knownGatewaysByNetwork, networkProjectLookup } from '../model/network/index-of-networks.ts';

const placementInfo = info('rackwatch_instance_placement_info', {
  help: 'Member, network, gateway and storage pool that an instance depends on.',
  labels: ['project', 'name', 'member', 'network', 'gateway_member', 'pool'],
});

/** One series per instance. Can be disabled for large clusters. */
export const placement = defineInsight({
  name: 'placement',
  help: 'The member, network, gateway and storage pool of each instance.',
  metrics: [placementInfo],
  derive({ facts, emit }) {
    const projectOf = networkProjectLookup(facts);
    for (const { member, name, nics, pools, project } of knownInstances(facts) ?? []) {
      const network = nics[0]?.network ?? '';
      const gateway = knownGatewaysByNetwork(facts).get(`${projectOf(project, network)}/${network}`);
      const gatewayMember = gateway?.active?.member ?? '';
      emit(placementInfo, { project, name, member, network, gateway_member: gatewayMember, pool: pools[0] ?? '' }, 1);
    }
  },
});
