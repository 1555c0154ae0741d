import type { FactsView } from '../../../engine/insight.ts';
import { oncePerView } from '../../once-per-view.ts';
import { findCables } from '../cables.ts';
import { currentLinks } from '../links.ts';

/** A network port of a member, with the role of the link (interface, bond or VLAN) that uses it. */
export interface CabledPort {
  readonly role: string;
  /** The switch at the other end. Undefined if none is known: the cable is then assumed to bypass the switches. */
  readonly switch: string | undefined;
  /** Undefined if neither the member nor a switch reports it. */
  readonly isUp: boolean | undefined;
}

/** Physical ports of the links that have a configured role. Skips members without any known cable to a switch. */
export const findCabledPorts = oncePerView((facts): readonly CabledPort[] => {
  const cables = findCables(facts).filter(({ device }) => device !== '' && device !== 'bmc');
  const switches = new Map(cables.map((cable) => [JSON.stringify([cable.member, cable.device]), cable.switch]));
  const members = new Set(cables.map(({ member }) => member));
  return currentLinks(facts)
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

/** Impact of losing each switch on each role. A role survives if one of its working ports is not on the switch. */
export function switchLosses(facts: FactsView): readonly SwitchLoss[] {
  const ports = findCabledPorts(facts).filter(({ isUp }) => isUp !== false);
  const switches = new Set(ports.flatMap((port) => port.switch ?? []));
  return [...switches].flatMap((name) =>
    rolesOf(ports).map((role) => ({
      switch: name,
      role,
      survives: ports.some((port) => port.role === role && port.switch !== name),
    })),
  );
}
