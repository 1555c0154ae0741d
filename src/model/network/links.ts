import type { FactsView } from '../../engine/insight.ts';
import {
  anyUp,
  countUp,
  isDownWithLinkAbove,
  type LinkFacts,
  lxdFacts,
  type UplinkLinkFacts,
} from '../../sources/lxd/facts.ts';
import { switchFacts } from '../../sources/switch/facts.ts';
import { currentList } from '../known-list.ts';
import { answeringNodes } from '../members/hosts.ts';
import { oncePerView } from '../once-per-view.ts';
import { findCables } from './cables.ts';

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

/** Fills in the carrier states that the server does not report, using node_exporter and the switches. */
export function withWitnesses<L extends LinkFacts>(facts: FactsView, link: L): L {
  if (link.ports.every((port) => port.up !== undefined)) return link;
  const carriers = carriersFromOtherSources(facts);
  const ports = link.ports.map((port) => ({ ...port, up: port.up ?? carriers.get(keyOf(link.member, port.device)) }));
  const legsUp = link.bondLegs === undefined ? undefined : countUp(ports);
  const isUp = link.up ?? anyUp(ports.map((port) => port.up));
  return { ...link, ports, up: isUp, ...(legsUp !== undefined && { bondLegsUp: legsUp }) };
}

const keyOf = (member: string, device: string): string => JSON.stringify([member, device]);

/** node_exporter takes precedence, because a switch is read less often and can have wrong descriptions. */
const carriersFromOtherSources = oncePerView((facts): ReadonlyMap<string, boolean> => {
  const switches = new Set(facts.of(switchFacts).flatMap(({ target, up: answers }) => (answers ? [target] : [])));
  const atSwitches = findCables(facts)
    .filter((cable) => switches.has(cable.switch))
    .map(({ device, isUpAtSwitch, member }) => [keyOf(member, device), isUpAtSwitch] as const);
  const atHosts = answeringNodes(facts).flatMap(({ facts: { carriers = [] }, target }) =>
    [...carriers].map(([device, hasCarrier]) => [keyOf(target, device), hasCarrier] as const),
  );
  return new Map([...atSwitches, ...atHosts]);
});
