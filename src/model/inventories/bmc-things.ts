import type { FactsView, HasSeen } from '../../engine/insight.ts';
import { type BmcFacts, bmcFacts, isSupplyDown, namesSupply, type Part } from '../../sources/bmc/facts.ts';
import { isDrive } from '../../sources/lxd/facts.ts';
import { driveOfComponent } from '../hardware/drives/drives.ts';
import { rememberDrive } from './drive-things.ts';
import type { Inventory, ListedThing } from './things.ts';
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
  const { powerSupplies, unreadSupplies } = facts;
  if (!powerOn) return [];
  return [
    powerSupplies && {
      kind: 'power_supply',
      things: powerSupplies.map((supply) => toThing(supply, member)),
      unread: isAmong(unreadSupplies, powerSupplies),
    },
    powerSupplies && {
      kind: INSTALLED_SUPPLY,
      things: powerSupplies.filter(({ isPresent }) => isPresent).map((supply) => ({ ...namesOf(supply), member })),
      // Things of this kind are never missing. A supply that is no longer listed counts as a missing `power_supply`.
      unread: 'others',
    },
    powerSupplies && {
      kind: REPORTING_SUPPLY,
      things: powerSupplies.filter(reportsHealth).map((supply) => ({ ...namesOf(supply), member })),
      unread: 'others',
    },
    // A fan is only expected once it has reported a speed, because a fan header may be unused.
    fans && {
      kind: 'fan',
      things: fans.flatMap(({ name, number, hasSpeed }) =>
        hasSpeed ? [{ name: componentName({ id: number, name }), member }] : [],
      ),
      unread: isFanUnread(facts),
    },
    ...(components ? removableKinds.map((kind) => listComponents(kind, facts, view)) : []),
  ];
});

const REPORTING_POWER = 'reporting_power_state';

/** Records which BMCs ever had a power state. */
export const bmcPowerThings = createLister(bmcFacts, ({ powerOn }) => [
  powerOn === undefined ? undefined : { kind: REPORTING_POWER, things: [{ name: 'power' }], unread: 'others' },
]);

/** Whether the chassis was read without a power state that rackwatch understands, and has never had one. */
export const lacksPowerState = (
  { chassisFaults, powerOn }: Partial<BmcFacts>,
  target: string,
  hasSeen: HasSeen,
): boolean =>
  powerOn === undefined &&
  chassisFaults !== undefined &&
  !hasSeen({ source: 'bmc', target, kind: REPORTING_POWER, name: 'power' });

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
        ...toThing(component, member),
        ...(component.details && rememberDrive(driveOfComponent(view, member ?? '', component.id))),
      })),
    // Earlier releases stored a component once for each BMC list that contains it. These duplicates are not missing.
    unread: isAmong([...unreadComponents, ...transient.map((component) => namesOf(component).name)], present),
  };
}

/**
 * The fan of a power supply loses its reading, or disappears from the list, when the supply is unplugged or removed.
 */
function isFanUnread({ powerSupplies = [], unpoweredSensors = [], unreadSensors = [] }: Partial<BmcFacts>) {
  const isUnread = isAmong(unreadSensors);
  const unpowered = unpoweredSensors.map(({ name, number }) => componentName({ id: number, name }));
  const down = powerSupplies.filter(isSupplyDown);
  return (name: string): boolean =>
    isUnread(name) || unpowered.includes(name) || down.some((supply) => namesSupply(name, supply));
}

/** Returns a test that matches the names of unread sensors, and the aliases and former names of `parts`. */
function isAmong(sensors: readonly string[] = [], parts: readonly Part[] = []) {
  const aliases = new Set(parts.flatMap((part) => [part.formerly ?? part, ...(part.aliases ?? [])].map(componentName)));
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

/** @param kind `INSTALLED_SUPPLY` or `REPORTING_SUPPLY` */
export function hasSeenSupply(supply: Part, kind: string, target: string, hasSeen: HasSeen): boolean {
  const { formerly, name } = namesOf(supply);
  return hasSeen({ source: 'bmc', target, kind, name }) || hasSeen({ source: 'bmc', target, kind, name: formerly });
}

const toThing = (part: Part, member: string | undefined): ListedThing => ({
  ...namesOf(part),
  member,
  slot: (part.formerly ?? part).id,
});

/** The name keeps the BMC's own id, even if that is shared, because state files have this name. */
function namesOf(part: Part): { readonly name: string; readonly formerly: string } {
  const { formerly = part, name } = part;
  const withoutId = name.replace(` (id ${formerly.id})`, '');
  return { name: componentName({ name: withoutId, id: formerly.id }), formerly: componentName(formerly) };
}

/** The name of a component, followed by the identifier that the BMC assigns to it. */
const componentName = ({ id, name }: { readonly id: string; readonly name: string }): string =>
  id === name ? name : `${name} (${id})`;
