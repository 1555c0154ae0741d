import type { SwitchFacts } from '../../sources/switch/facts.ts';
import { switchFacts } from '../../sources/switch/facts.ts';
import { REPORTING_SUPPLY } from './bmc-things.ts';
import { createLister, type Inventory } from './things.ts';

/** Maps the hardware kinds of the switch source to `ListedName.kind`. */
export const thingKinds = { supply: 'power_supply', fan: 'fan' } as const;

/** Inventory kinds that record which parts of a switch ever had a state. */
export const reportingKinds = {
  supply: REPORTING_SUPPLY,
  fan: 'reporting_fan',
  temperature: 'reporting_temperature',
} as const;

export const STACK_MEMBER = 'stack_member';

/** Installed power supplies and fans, and the switches of a stack. An empty slot is only reported if it was occupied before. */
export const switchThings = createLister(switchFacts, ({ components, stackMembers }) => {
  const installed = (kind: string) =>
    (components ?? []).filter((component) => component.kind === kind && component.health !== 'absent');
  const inventoryOf = (kind: 'supply' | 'fan') => ({
    kind: thingKinds[kind],
    things: installed(kind).map(({ name, unit }) => ({
      name,
      ...(unit && { of: { kind: STACK_MEMBER, name: unit } }),
    })),
  });
  const reporting = Object.entries(reportingKinds).map(
    ([partKind, kind]): Inventory => ({
      kind,
      things: installed(partKind).flatMap(({ health, name }) => (health === 'unknown' ? [] : { name })),
      unread: 'others',
    }),
  );
  return [
    components && inventoryOf('supply'),
    components && inventoryOf('fan'),
    ...(components ? reporting : []),
    stackMembers && listStack(stackMembers, listWorkingUnits({ components: components ?? [], stackMembers })),
  ];
});

/**
 * The switches that take part in a stack. Without Cisco's stack table, any switch with a power supply or a fan counts.
 */
export const listWorkingUnits = ({ components = [], stackMembers = [] }: Partial<SwitchFacts>): readonly string[] =>
  stackMembers.length > 0
    ? stackMembers.flatMap(({ state, unit }) => (state === 'ready' ? unit : []))
    : [
        ...new Set(
          components.flatMap(({ health, kind, unit }) =>
            unit && kind !== 'temperature' && health !== 'absent' ? unit : [],
          ),
        ),
      ];

function listStack(members: SwitchFacts['stackMembers'], working: readonly string[]): Inventory | undefined {
  // At least one switch has answered, so an empty list must be wrong.
  if (working.length === 0) return undefined;
  return {
    kind: STACK_MEMBER,
    // A single switch is not a stack, and its unit number may change.
    things: working.length > 1 ? working.map((name) => ({ name })) : [],
    unread: working,
    // A switch in an unknown state is only missing if it has worked before.
    configured: members.flatMap(({ state, unit }) =>
      ['ready', 'provisioned', 'unknown'].includes(state) ? [] : { name: unit },
    ),
  };
}
