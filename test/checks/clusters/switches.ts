import type { SwitchFacts } from '../../../src/sources/switch/facts.ts';
import { type Answer, type Dice, type Faults, pick } from './dice.ts';
import type { Member, Members } from './members.ts';

type Component = { -readonly [K in keyof SwitchFacts['components'][number]]: SwitchFacts['components'][number][K] };

export interface Switch {
  name: string;
  components: Component[];
  /** Whether ports have descriptions, and whether neighbours use LLDP. */
  isDescribed: boolean;
  hasNeighbors: boolean;
  /** Ports to other devices than members that have no link. */
  downPorts: string[];
}

export const switchNames = ['ivory', 'jade'] as const;

export function createSwitches(dice: Dice, { members }: Members): Switch[] {
  const isSpread = dice.is('bond across switches');
  if (!isSpread && !dice.isTrue()) return [];
  const hasParts = dice.isTrue();
  const hasNeighbors = dice.isTrue();
  const isDescribed = !hasNeighbors || dice.isTrue();
  const needsTwo = members.some(({ links }) => links.some(({ ports }) => ports.some((port) => port.switch === 1)));
  return switchNames.slice(0, needsTwo ? 2 : 1).map((name) => ({
    name,
    isDescribed,
    hasNeighbors,
    downPorts: [],
    components: [
      { kind: 'supply', name: 'PS1', health: 'ok' },
      ...(hasParts
        ? ([
            { kind: 'supply', name: 'PS2', health: 'absent' },
            { kind: 'fan', name: 'Fan 1', health: 'ok' },
            { kind: 'temperature', name: 'Inlet', health: 'ok' },
          ] as const)
        : []),
    ],
  }));
}

/** Cables between a switch and the members. */
const cablesOf = (place: number, members: readonly Member[]) =>
  members.flatMap((member) =>
    member.links.flatMap((link) =>
      link.ports
        .filter((port) => port.switch === place)
        .map((port) => ({
          member,
          port,
          link,
          ifName: `Gi1/0/${10 * member.number + Number(port.device.slice(-1))}`,
          isUp: port.isUp && member.hasPower,
        })),
    ),
  );

export const answerOfSwitches = (switches: readonly Switch[], { members }: Members): Answer<SwitchFacts>[] =>
  switches.map(({ downPorts, hasNeighbors, isDescribed, name: target, components }, place) => {
    const cables = cablesOf(place, members);
    return {
      target,
      facts: {
        components,
        ports: [
          ...cables.map(({ ifName, isUp, member, port }) => ({
            ifName,
            ifAlias: isDescribed ? `${member.name} ${port.device}` : '',
            isEnabled: true,
            isUp,
            ...(isDescribed ? { role: 'server' } : {}),
          })),
          { ifName: 'Gi1/0/48', ifAlias: 'provider', role: 'uplink', isEnabled: true, isUp: downPorts.length === 0 },
          { ifName: 'Gi1/0/47', ifAlias: '', isEnabled: true, isUp: false },
        ],
        neighbors: cables
          .filter(({ isUp }) => hasNeighbors && isUp)
          .map(({ ifName, member, port }) => ({
            ifName,
            protocol: 'lldp',
            name: `${member.name}.example.net`,
            port: port.device,
            hwaddrs: [port.hwaddr],
          })),
        lagPorts: cables
          .filter(({ link }) => link.isBond)
          .map(({ ifName, isUp, member }) => ({ ifName, bundle: `Po${member.number + 1}`, isInSync: isUp })),
      },
    };
  });

const breakPart =
  (check: string, kind: Component['kind']) =>
  (switches: Switch[], dice: Dice): string | undefined => {
    const device = pick(dice, switches);
    const component = device?.components.find((candidate) => candidate.kind === kind);
    if (!device || !component) return undefined;
    component.health = 'failed';
    return `${check} ${kind}.${device.name}.${component.name}`;
  };

export const switchFaults: Faults<Switch[]> = {
  'a power supply of a switch has failed': breakPart('SwitchSupplyFailed', 'supply'),
  'a fan of a switch has failed': breakPart('SwitchFanFailed', 'fan'),
  'a switch is too warm': breakPart('SwitchTooWarm', 'temperature'),
  'a port of a switch has no link': (switches, dice) => {
    const device = pick(dice, switches);
    device?.downPorts.push('Gi1/0/48');
    return device && `SwitchPortDown port.${device.name}.Gi1/0/48`;
  },
};
