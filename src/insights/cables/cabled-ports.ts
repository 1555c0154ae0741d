import type { FactsView } from '../../engine/insight.ts';
import { lxdFacts } from '../../sources/lxd/facts.ts';
import { findCables } from '../cables.ts';
import { currentList } from '../known-list.ts';
import { oncePerView } from '../once-per-view.ts';

/** A network port of a member, with the role of the link that uses it. */
export interface CabledPort {
  readonly role: string;
  /** The switch at the other end; undefined for a direct link to another member. */
  readonly switch: string | undefined;
  readonly isUp: boolean;
}

/** Ports of all links with a role. Omits members without any known cable, because they may or may not use a switch. */
export const findCabledPorts = oncePerView((facts): readonly CabledPort[] => {
  const cables = findCables(facts).filter(({ device }) => device !== '' && device !== 'bmc');
  const switches = new Map(cables.map((cable) => [JSON.stringify([cable.member, cable.device]), cable.switch]));
  const members = new Set(cables.map(({ member }) => member));
  return currentList(facts, lxdFacts, 'links')
    .filter(({ member, role }) => role !== '' && members.has(member))
    .flatMap(({ member, ports, role }) =>
      ports.map(({ device, up }) => ({ role, switch: switches.get(JSON.stringify([member, device])), isUp: up })),
    );
});

export const rolesOf = (ports: readonly CabledPort[]): readonly string[] => [...new Set(ports.map(({ role }) => role))];

interface SwitchLoss {
  readonly switch: string;
  readonly role: string;
  readonly survives: boolean;
}

/** Whether links of each role remain after the loss of a switch. */
export function switchLosses(facts: FactsView): readonly SwitchLoss[] {
  const ports = findCabledPorts(facts).filter(({ isUp }) => isUp);
  const switches = new Set(ports.flatMap((port) => port.switch ?? []));
  return [...switches].flatMap((name) =>
    rolesOf(ports).map((role) => ({
      switch: name,
      role,
      survives: ports.some((port) => port.role === role && port.switch !== name),
    })),
  );
}
