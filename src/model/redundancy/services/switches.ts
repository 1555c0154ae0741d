import { type SwitchFacts, switchFacts } from '../../../sources/switch/facts.ts';
import { listWorkingUnits, thingKinds } from '../../inventories/switch-things.ts';
import { type CabledPort, findCabledPorts, rolesOf } from '../../network/cables/cabled-ports.ts';
import { findCables } from '../../network/cables.ts';
import type { Thing } from '../../things.ts';
import { thingOf } from '../../things.ts';
import { guessNeededFans } from './hardware.ts';
import type { Component, Service, Survey } from './service.ts';
import { unitsIn } from './service.ts';

/** Lists the switches of each link role, and the power supplies, fans and LACP bundle ports of each switch. */
export const listSwitchServices = (survey: Survey): readonly Service[] => [
  ...listSwitches(findCabledPorts(survey.facts)),
  ...listPartsOfSwitches(survey),
];

/**
 * Lists the switches that carry links of each role. A switch counts as working if one of these links is up. A role
 * with a direct link between members has no row, because it does not depend on a switch.
 */
const listSwitches = (ports: readonly CabledPort[]): readonly Service[] =>
  rolesOf(ports).flatMap((role) => {
    const rolePorts = ports.filter((port) => port.role === role);
    if (rolePorts.some((port) => port.switch === undefined)) return [];
    const states = [...Map.groupBy(rolePorts, (port) => port.switch).values()].map((switchPorts) =>
      switchPorts.some(({ isUp }) => isUp !== false),
    );
    return toService('switch', role, states, thingOf('link'));
  });

function listPartsOfSwitches(survey: Survey): readonly Service[] {
  const { facts } = survey;
  const switches = facts.of(switchFacts).filter(({ up }) => up);
  const bondPorts = new Set(
    findCables(facts).flatMap((cable) => (cable.bond ? [`${cable.switch} ${cable.ifName}`] : [])),
  );
  const legs = switches.flatMap((target) => linkedLegs(target.facts, target.target, bondPorts));
  return [...switches.flatMap((target) => listComponents(target.facts, target.target, survey)), ...listBundles(legs)];
}

/**
 * Lists the power supplies and fans of each switch of a stack, including removed ones. One supply is sufficient, and one
 * fan may fail. Switches that share power count together, and one of them can do without a supply.
 */
function listComponents(
  facts: Partial<SwitchFacts>,
  target: string,
  { hasSeen, isConfigured }: Survey,
): readonly Service[] {
  const { components = [], stackMembers = [] } = facts;
  const sharing = stackMembers.flatMap(({ sharesPower, unit }) => (sharesPower ? unit : []));
  const working = listWorkingUnits(facts);
  const isListed = (unit: string) => stackMembers.length === 0 || stackMembers.some((member) => member.unit === unit);
  const hasLeft = (unit?: string) => unit && working.length > 0 && isListed(unit) && !working.includes(unit);
  return (['supply', 'fan'] as const).flatMap((kind) => {
    const parts = components
      .filter((part) => part.kind === kind && !hasLeft(part.unit))
      .filter(
        ({ health, name }) =>
          health !== 'absent' || hasSeen({ source: 'switch', target, kind: thingKinds[kind], name }),
      );
    const shares = (unit = '') => kind === 'supply' && sharing.includes(unit);
    const isOneGroup = isConfigured(kind === 'fan' ? 'fan' : 'psu', target);
    const groups = Map.groupBy(parts, ({ unit }) => (isOneGroup ? undefined : shares(unit) ? sharing.join('+') : unit));
    return [...groups].map(([unit, group]): Service => {
      const name = unit && groups.size > 1 ? `${target} switch ${unit}` : target;
      const service = toService(kind === 'fan' ? 'fan' : 'psu', name, group.map(isWorking), thingOf(kind, target));
      if (kind === 'fan') return { ...service, ...guessNeededFans(group.length) };
      const minimum = shares(group[0]?.unit) ? Math.max(1, sharing.length - 1) : 1;
      // A switch that takes part in its stack has power, possibly from an external supply.
      return { ...service, minimum, ...(working.length > 1 && { isServing: true }) };
    });
  });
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
  readonly target: string;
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
      return { name: `${target} ${bundle}`, target, partner, isInSync, mayHaveMoreLegs };
    });
}

/**
 * Ports with the same LACP partner are counted together, because a bond can span two switches (vPC, MLAG). A bundle
 * with a single port has no row if the bond may have further ports, because the member's `bond_leg` row counts all.
 */
const listBundles = (legs: readonly Leg[]): readonly Service[] =>
  [...new Map(legs.map(({ name, target }) => [name, target]))].map(([name, target]) => {
    const partners = new Set(legs.flatMap((leg) => (leg.name === name ? (leg.partner ?? []) : [])));
    const bondLegs = legs.filter((leg) => leg.name === name || partners.has(leg.partner ?? ''));
    const units = bondLegs.length === 1 && bondLegs[0]?.mayHaveMoreLegs ? [] : bondLegs.map((leg) => leg.isInSync);
    return toService('bond_leg', name, units, thingOf('port', target));
  });

const isWorking = ({ health }: SwitchFacts['components'][number]): boolean | undefined =>
  health === 'unknown' ? undefined : health === 'ok' || health === 'warning';

/** @param parts the things whose faults explain a missing unit */
const toService = (
  component: Component,
  name: string,
  states: readonly (boolean | undefined)[],
  parts: Thing,
): Service => ({
  of: { component },
  name,
  units: unitsIn(name, states),
  isUncounted: states.length === 0 || states.includes(undefined),
  needs: [parts],
});
