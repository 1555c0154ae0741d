import { defineInsight } from '../engine/insight.ts';
import { gauge } from '../engine/metric.ts';
import { egressPaths } from '../model/egress.ts';

const egress = gauge('rackwatch_network_egress', {
  help: '1 unless a segment of the path from the network to the internet is known to be down.',
  labels: ['project', 'network', 'cut_at'],
});

export const egressInsight = defineInsight({
  name: 'egress',
  help: 'The path from each OVN network to the internet: gateway, member, uplink port, switch port, route and provider.',
  metrics: [egress],
  derive({ emit, facts }) {
    for (const { cutAt = '', name, project } of egressPaths(facts))
      emit(egress, { project, network: name, cut_at: cutAt }, cutAt === '' ? 1 : 0);
  },
});
