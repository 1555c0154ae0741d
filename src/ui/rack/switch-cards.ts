import type { FactsView } from '../../engine/insight.ts';
import { type Cable, findCables } from '../../model/network/cables.ts';
import { thingOf } from '../../model/things.ts';
import { portThing, switchComponentThing } from '../../model/things-of-facts.ts';
import { type SwitchFacts, type SwitchPortFacts, switchFacts } from '../../sources/switch/facts.ts';
import type { States } from '../../verdict/incidents/states/states.ts';
import type { Card, Item, ItemRow, StatelessItem } from './item.ts';
import { withState } from './item.ts';

/** A bundle of ports is no further port. */
export function countPorts({ lagPorts = [], ports = [] }: Partial<SwitchFacts>): readonly [up: number, total: number] {
  const bundles = new Set(lagPorts.map(({ bundle }) => bundle));
  const physical = ports.filter(({ ifName }) => !bundles.has(ifName));
  return [physical.filter(({ isUp }) => isUp).length, physical.length];
}

/** A card for each switch with its power supplies, fans, and ports grouped by connected member. */
export function switchCards(facts: FactsView, states: States): readonly Card[] {
  const switchesByTarget = new Map(facts.of(switchFacts).map((entry) => [entry.target, entry]));
  return facts.reachability(switchFacts).map(({ target, up }) => {
    const { lagPorts = [], components = [], ports = [] } = switchesByTarget.get(target)?.facts ?? {};
    const cables = new Map(
      findCables(facts).flatMap((cable) => (cable.switch === target ? [[cable.ifName, cable]] : [])),
    );
    const rows = [
      {
        title: 'power, fans and temperature',
        items: components
          .filter(({ health }) => health !== 'absent')
          .map((component) => withState(states, componentItem(component, target))),
      },
      ...portRows(ports, cables, (port) => withState(states, portItem(port, cables.get(port.ifName), target))),
    ];
    return {
      title: target,
      status: up ? `switch, ${countPorts({ lagPorts, ports }).join(' of ')} ports up` : 'does not answer',
      state: states.of(thingOf('switch', target)),
      rows,
    };
  });
}

const componentNouns = { supply: 'power supply', fan: 'fan', temperature: 'sensor' } as const;

export const componentItem = (component: SwitchFacts['components'][number], target: string): StatelessItem => ({
  thing: switchComponentThing(target, component),
  kind: 'switch-component',
  details: [],
  variables: { switch: target },
  label: component.name,
  name: `${componentNouns[component.kind]} ${component.name} of ${target}`,
  status: component.health,
});

/** Leaves out unused ports, which are only counted at the top of the card. */
function portRows(
  ports: readonly SwitchPortFacts[],
  cables: ReadonlyMap<string, Cable>,
  toItem: (port: SwitchPortFacts) => Item,
): readonly ItemRow[] {
  const itemsByTitle = new Map<string, Item[]>();
  for (const port of ports) {
    const member = cables.get(port.ifName)?.member;
    if (port.isUp || member !== undefined || port.role !== undefined)
      itemsByTitle.getOrInsert(member === undefined ? 'other ports' : `to ${member}`, []).push(toItem(port));
  }
  return [...itemsByTitle].map(([title, items]) => ({ title, items }));
}

export const portStatus = ({ isEnabled, isUp }: SwitchPortFacts): string =>
  isUp ? 'up' : isEnabled ? 'no link' : 'disabled';

const portItem = (port: SwitchPortFacts, cable: Cable | undefined, target: string): StatelessItem => ({
  thing: portThing(target, port.ifName),
  kind: 'port',
  name: `port ${port.ifName} of ${target}`,
  variables: { switch: target },
  label: cable?.device || withoutMemberName(port.ifAlias, cable?.member) || port.ifName,
  status: portStatus(port),
  details: [
    ['Description', port.ifAlias || 'none'],
    ['Connected to', cable ? `${cable.device} ${cable.member}`.trim() : 'unknown'],
    ['Role', port.role],
  ],
});

/** Removes the member name from the start of a port description, because the title of the row shows it. */
const withoutMemberName = (text: string, member: string | undefined): string =>
  member !== undefined && text.startsWith(`${member} `) ? text.slice(member.length + 1) : text;
