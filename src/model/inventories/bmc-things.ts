import type { FactsView } from '../../engine/insight.ts';
import { type BmcFacts, bmcFacts } from '../../sources/bmc/facts.ts';
import { isDrive } from '../../sources/lxd/facts.ts';
import { driveOfComponent } from '../drives/drives.ts';
import { rememberDrive } from './drive-things.ts';
import type { Inventory } from './things.ts';
import { createLister } from './things.ts';

type ComponentKind = BmcFacts['components'][number]['kind'];

/** Kinds of hardware components that can be removed, or that the BMC may stop listing after a failure. */
const removableKinds: readonly ComponentKind[] = ['drive', 'memory', 'processor', 'controller', 'volume', 'battery'];

/**
 * Power supplies, fans and other hardware of a server. Many BMCs list none while the host is off. Hardware that the BMC
 * marks as absent counts as missing, except for power supplies, which the alert BmcPsuRemoved covers.
 */
export const bmcThings = createLister(bmcFacts, (facts, view) => {
  const { components, fans, member, powerOn } = facts;
  const { powerSupplies, unreadSensors, unreadSupplies } = facts;
  if (!powerOn) return [];
  return [
    powerSupplies && {
      kind: 'power_supply',
      things: powerSupplies.map((supply) => ({ name: componentName(supply), member, slot: supply.id })),
      unread: isAmong(unreadSupplies, powerSupplies),
    },
    powerSupplies && {
      kind: INSTALLED_SUPPLY,
      things: powerSupplies
        .filter(({ isPresent }) => isPresent)
        .map((supply) => ({ name: componentName(supply), member })),
      // Things of this kind are never missing. A supply that is no longer listed counts as a missing `power_supply`.
      unread: 'others',
    },
    powerSupplies && {
      kind: REPORTING_SUPPLY,
      things: powerSupplies.filter(reportsHealth).map((supply) => ({ name: componentName(supply), member })),
      unread: 'others',
    },
    // A fan is only expected once it has reported a speed, because a fan header may be unused.
    fans && {
      kind: 'fan',
      things: fans.flatMap(({ name, number, hasSpeed }) =>
        hasSpeed ? [{ name: componentName({ id: number, name }), member }] : [],
      ),
      unread: isAmong(unreadSensors),
    },
    ...(components ? removableKinds.map((kind) => listComponents(kind, facts, view)) : []),
  ];
});

function listComponents(
  kind: ComponentKind,
  { components = [], member, unreadComponents = [] }: Partial<BmcFacts>,
  view: FactsView,
): Inventory {
  const present = components.filter((component) => component.kind === kind && component.health !== 'absent');
  const transient = present.filter(
    ({ details, listedFor, name }) => listedFor || !isDrive({ model: details?.model ?? name }),
  );
  return {
    kind,
    things: present
      .filter((component) => !transient.includes(component))
      .map((component) => ({
        name: componentName(component),
        member,
        slot: component.id,
        ...(component.details && rememberDrive(driveOfComponent(view, member ?? '', component.id))),
      })),
    // Earlier releases stored a component once for each BMC list that contains it. These duplicates are not missing.
    unread: isAmong([...unreadComponents, ...transient.map(componentName)], present),
  };
}

/** A test for the things of unread sensors, whose ids are unknown, and for the aliases of these parts. */
function isAmong(
  sensors: readonly string[] = [],
  parts: readonly Pick<BmcFacts['components'][number], 'aliases'>[] = [],
) {
  const aliases = new Set(parts.flatMap((part) => part.aliases?.map(componentName) ?? []));
  return (name: string): boolean =>
    aliases.has(name) || sensors.some((sensor) => name === sensor || name.startsWith(`${sensor} (`));
}

/** Inventory kind that records which slots ever had a power supply. BMCs also list slots that were always empty. */
export const INSTALLED_SUPPLY = 'installed_power_supply';

/** Inventory kind that records which supplies of a server or a switch ever had a state. */
export const REPORTING_SUPPLY = 'reporting_power_supply';

/** Some BMCs list power supplies without their state. */
export const reportsHealth = ({ hasFailed, isInputLost }: BmcFacts['powerSupplies'][number]): boolean =>
  hasFailed !== undefined || isInputLost === true;

/** The vendor's name of a component, followed by the identifier that the BMC assigns to it. */
export const componentName = ({ id, name }: { readonly id: string; readonly name: string }): string =>
  id === name ? name : `${name} (${id})`;
