import { defineInsight, type FactsView } from '../engine/insight.ts';
import { info } from '../engine/metric.ts';
import { knownInstances } from '../model/instances/index-of-instances.ts';
import { knownList } from '../model/known-list.ts';
import { networkNames, networkProjectLookup } from '../model/network/index-of-networks.ts';
import { ovnFacts } from '../sources/ovn/facts.ts';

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
    const gatewayMemberOf = gatewayMemberLookup(facts);
    for (const { member, name, nics, pools, project } of knownInstances(facts) ?? []) {
      const network = nics[0]?.network ?? '';
      const gatewayMember = gatewayMemberOf(project, network);
      emit(placementInfo, { project, name, member, network, gateway_member: gatewayMember, pool: pools[0] ?? '' }, 1);
    }
  },
});

/** Returns a function that maps an instance's project and an LXD network name to the network's active gateway. */
function gatewayMemberLookup(facts: FactsView): (project: string, network: string) => string {
  const projectOf = networkProjectLookup(facts);
  const names = networkNames(facts);
  const members = new Map(
    (knownList(facts, ovnFacts, 'gateways') ?? []).flatMap(({ active, network }) => {
      const name = names.get(network);
      return name ? [[`${name.project}/${name.lxdNetwork}`, active?.member] as const] : [];
    }),
  );
  return (project, network) => members.get(`${projectOf(project)}/${network}`) ?? '';
}
