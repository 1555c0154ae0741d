import { defineInsight, type FactsView } from '../engine/insight.ts';
import { emitKnown, gauge } from '../engine/metric.ts';
import { currentList } from '../model/known-list.ts';
import { oncePerView } from '../model/once-per-view.ts';
import {
  anyUp,
  countUp,
  isDownWithLinkAbove,
  type LinkFacts,
  lxdFacts,
  type UplinkLinkFacts,
} from '../sources/lxd/facts.ts';
import { switchFacts } from '../sources/switch/facts.ts';
import { findCables } from './cables.ts';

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

/** The selected links of the members that answer. */
export const currentLinks = oncePerView((facts): readonly LinkFacts[] =>
  currentList(facts, lxdFacts, 'links').map((link) => withWitnesses(facts, link)),
);

/** `currentLinks`, and the bonds below them. */
export const linksAndBonds = oncePerView((facts): readonly LinkFacts[] => [
  ...currentLinks(facts),
  ...currentList(facts, lxdFacts, 'lowerBonds')
    .map((bond) => withWitnesses(facts, bond))
    .filter((bond) => !isDownWithLinkAbove(bond, currentLinks(facts))),
]);

/** The parents of the physical networks on the members that answer. */
export const currentUplinks = oncePerView((facts): readonly UplinkLinkFacts[] =>
  currentList(facts, lxdFacts, 'uplinks').map((link) => withWitnesses(facts, link)),
);

/** Fills in the carriers that the server does not report. */
function withWitnesses<L extends LinkFacts>(facts: FactsView, link: L): L {
  if (link.ports.every((port) => port.up !== undefined)) return link;
  const carriers = witnessedCarriers(facts);
  const ports = link.ports.map((port) => ({ ...port, up: port.up ?? carriers.get(keyOf(link.member, port.device)) }));
  const legsUp = link.bondLegs === undefined ? undefined : countUp(ports);
  const isUp = link.up ?? anyUp(ports.map((port) => port.up));
  return { ...link, ports, up: isUp, ...(legsUp !== undefined && { bondLegsUp: legsUp }) };
}

const keyOf = (member: string, device: string): string => JSON.stringify([member, device]);

/** node_exporter takes precedence, because a switch is read less often and can have wrong descriptions. */
const witnessedCarriers = oncePerView((facts): ReadonlyMap<string, boolean> => {
  const switches = new Set(facts.of(switchFacts).flatMap(({ target, up: answers }) => (answers ? [target] : [])));
  const atSwitches = findCables(facts)
    .filter((cable) => switches.has(cable.switch))
    .map(({ device, isUpAtSwitch, member }) => [keyOf(member, device), isUpAtSwitch] as const);
  const relayed = facts
    .of(lxdFacts)
    .flatMap(({ facts: { relayedCarriers = [] }, target }) =>
      [...relayedCarriers].map(([device, hasCarrier]) => [keyOf(target, device), hasCarrier] as const),
    );
  return new Map([...atSwitches, ...relayed]);
});
