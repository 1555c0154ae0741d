import { defineInsight } from '../engine/insight.ts';
import { emitKnown, gauge } from '../engine/metric.ts';
import { currentList } from '../model/known-list.ts';
import { withWitnesses } from '../model/network/links.ts';
import { lxdFacts } from '../sources/lxd/facts.ts';

const labels = ['member', 'device', 'role'] as const;

const up = gauge('rackwatch_link_up', {
  help: 'Like `lxd_link_up`, from the switch or node_exporter, for a link whose server cannot report its carrier.',
  labels,
});
const bondLegsUp = gauge('rackwatch_link_bond_legs_up', {
  help: 'Like `lxd_link_bond_legs_up`, from the switch or node_exporter, if the server cannot report the carriers.',
  labels,
});

export const links = defineInsight({
  name: 'links',
  help: 'Carriers that a server cannot report, from the switch or from relayed metrics of node_exporter.',
  metrics: [up, bondLegsUp],
  derive({ emit, facts }) {
    const selected = currentList(facts, lxdFacts, 'links');
    for (const [index, reported] of [...selected, ...currentList(facts, lxdFacts, 'lowerBonds')].entries()) {
      const link = withWitnesses(facts, reported);
      const linkLabels = { member: link.member, device: link.device, role: link.role };
      if (index < selected.length && reported.up !== link.up) emit(up, linkLabels, Number(link.up));
      if (reported.bondLegsUp === undefined) emitKnown(emit, bondLegsUp, linkLabels, link.bondLegsUp);
    }
  },
});
