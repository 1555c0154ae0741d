import type { FactsView, HasSeen } from '../../engine/insight.ts';
import { type SwitchFacts, switchFacts } from '../../sources/switch/facts.ts';
import { type CabledPort, findCabledPorts, rolesOf } from '../cables/cabled-ports.ts';
import { findCables } from '../cables.ts';
import { thingKinds } from '../inventories/switch-things.ts';
import type { RedundancyRow } from './row.ts';

/** Counts the switches of each link role, and the power supplies, fans and LACP bundle ports of each switch. */
export const switchRows = (facts: FactsView, hasSeen: HasSeen): readonly RedundancyRow[] => [
  ...countSwitches(findCabledPorts(facts)),
  ...countUnitsOfSwitches(facts, hasSeen),
];

/**
 * Counts the switches that carry links of each role. A switch counts as working if one of these links is up. A role
 * with a direct link between members has no row, because it does not depend on a switch.
 */
const countSwitches = (ports: readonly CabledPort[]): readonly RedundancyRow[] =>
  rolesOf(ports).flatMap((role) => {
    const rolePorts = ports.filter((port) => port.role === role);
    const countOf = (selected: readonly CabledPort[]) => new Set(selected.map((port) => port.switch)).size;
    const [current, expected] = [countOf(rolePorts.filter(({ isUp }) => isUp !== false)), countOf(rolePorts)];
    const needsSwitch = rolePorts.every((port) => port.switch !== undefined);
    return needsSwitch ? [{ component: 'switch', name: role, current, expected, minimum: 1 } as const] : [];
  });

function countUnitsOfSwitches(facts: FactsView, hasSeen: HasSeen): readonly RedundancyRow[] {
  const switches = facts.of(switchFacts).filter(({ up }) => up);
  const bondPorts = new Set(
    findCables(facts).flatMap((cable) => (cable.bond ? [`${cable.switch} ${cable.ifName}`] : [])),
  );
  const legs = switches.flatMap((target) => linkedLegs(target.facts, target.target, bondPorts));
  return [...switches.flatMap((target) => countComponents(target.facts, target.target, hasSeen)), ...countLegs(legs)];
}

/** Counts power supplies and fans, including removed ones. One supply is sufficient, and one fan may fail. */
function countComponents(
  { components = [] }: Partial<SwitchFacts>,
  name: string,
  hasSeen: HasSeen,
): readonly RedundancyRow[] {
  const ofKind = (kind: 'supply' | 'fan') => {
    const thing = { source: 'switch', target: name, kind: thingKinds[kind] };
    return components.filter(
      (component) =>
        component.kind === kind && (component.health !== 'absent' || hasSeen({ ...thing, name: component.name })),
    );
  };
  const [fans, supplies] = [ofKind('fan'), ofKind('supply')];
  return [
    ...countUnits('psu', name, supplies.map(isWorking), 1),
    ...countUnits('fan', name, fans.map(isWorking), Math.max(1, fans.length - 1)),
  ];
}

/** Names of the ports with a link. */
export const linkedPorts = (ports: SwitchFacts['ports']): ReadonlySet<string> =>
  new Set(ports.filter(({ isUp }) => isUp).map(({ ifName }) => ifName));

/** False if `components` is known and has no power supply: every switch has one, so this switch does not report them. */
export const reportsSupplies = ({ components }: Partial<SwitchFacts>): boolean =>
  components === undefined || components.some(({ kind }) => kind === 'supply');

/** A switch port that belongs to an LACP bundle. */
interface Leg {
  /** `SWITCH BUNDLE`, such as `sw01 Po1`. */
  readonly name: string;
  readonly partner: string | undefined;
  readonly isInSync: boolean;
  /** Whether the bond may have further ports on a switch that is not monitored or does not use LACP. */
  readonly mayHaveMoreLegs: boolean;
}

/** Bundle ports whose link is up. Ports that are down are skipped, as only the member knows if they should be up. */
function linkedLegs(
  { lagPorts = [], ports = [] }: Partial<SwitchFacts>,
  target: string,
  bondPorts: ReadonlySet<string>,
): readonly Leg[] {
  const linked = linkedPorts(ports);
  const hasOneLeg = (name: string) => lagPorts.filter(({ bundle }) => bundle === name).length === 1;
  return lagPorts
    .filter(({ bundle, ifName }) => bundle !== '' && linked.has(ifName))
    .map(({ bundle, ifName, isInSync, partner }) => {
      const mayHaveMoreLegs = bondPorts.has(`${target} ${ifName}`) || (partner === undefined && hasOneLeg(bundle));
      return { name: `${target} ${bundle}`, partner, isInSync, mayHaveMoreLegs };
    });
}

/**
 * Ports with the same LACP partner are counted together, because a bond can span two switches (vPC, MLAG). A bundle
 * with a single port has no row if the bond may have further ports, because the member's `bond_leg` row counts all.
 */
const countLegs = (legs: readonly Leg[]): readonly RedundancyRow[] =>
  [...new Set(legs.map(({ name }) => name))].flatMap((name) => {
    const partners = new Set(legs.flatMap((leg) => (leg.name === name ? (leg.partner ?? []) : [])));
    const bondLegs = legs.filter((leg) => leg.name === name || partners.has(leg.partner ?? ''));
    const units = bondLegs.length === 1 && bondLegs[0]?.mayHaveMoreLegs ? [] : bondLegs.map((leg) => leg.isInSync);
    return countUnits('bond_leg', name, units, 1);
  });

const isWorking = ({ health }: SwitchFacts['components'][number]): boolean | undefined =>
  health === 'unknown' ? undefined : health === 'ok' || health === 'warning';

/** Returns no row if the state of a unit is unknown. */
const countUnits = (
  component: RedundancyRow['component'],
  name: string,
  units: readonly (boolean | undefined)[],
  minimum: number,
): RedundancyRow[] =>
  units.length === 0 || units.includes(undefined)
    ? []
    : [{ component, name, current: units.filter(Boolean).length, expected: units.length, minimum }];
