import type { FactsView, HasSeen } from '../../../engine/insight.ts';
import { bmcFacts } from '../../../sources/bmc/facts.ts';
import { switchFacts } from '../../../sources/switch/facts.ts';
import { lacksPowerState, reportsHealth } from '../../inventories/bmc-things.ts';
import { isInstalled } from '../../redundancy/services/hardware.ts';
import type { NotVerified } from './item.ts';

/** The power supplies of a BMC, and the parts of a switch, that have no known state. */
export const listStatelessParts = (facts: FactsView) => [
  ...facts.of(bmcFacts).flatMap(({ facts: { member, powerOn, powerSupplies = [] }, target }) =>
    powerSupplies
      .filter((supply) => powerOn !== false && isInstalled(supply) && !supply.isOff && !reportsHealth(supply))
      .map(({ id, name }) => ({
        source: 'bmc' as const,
        kind: 'supply' as const,
        owner: member || target,
        id,
        name,
      })),
  ),
  ...facts
    .of(switchFacts)
    .flatMap(({ facts: { components = [] }, target }) =>
      components
        .filter(({ health }) => health === 'unknown')
        .map(({ kind, name }) => ({ source: 'switch' as const, kind, owner: target, id: name, name })),
    ),
];

const explanations = {
  bmc: {
    reason: 'the BMC lists them without a state, as it does for supplies without PMBus',
    remedy: 'connect the PMBus cable if the supplies have one, or try the other one of IPMI and Redfish',
  },
  switch: {
    reason: 'the switch lists them without a known state',
    remedy: 'allow its SNMP user to read the MIB of the vendor, if docs/systems/switch.md lists one',
  },
} as const;

const nouns = { supply: 'power supplies', fan: 'fans', temperature: 'temperatures' } as const;
const switchInputs = { supply: 'switch-supplies', fan: 'switch-fans', temperature: 'switch-temperatures' } as const;

export function partsNotVerified(facts: FactsView): readonly NotVerified[] {
  const items: NotVerified[] = [];
  for (const parts of Map.groupBy(listStatelessParts(facts), ({ kind, source }) => `${source} ${kind}`).values()) {
    const { kind, source } = parts[0] as (typeof parts)[number];
    const names = [...Map.groupBy(parts, ({ owner }) => owner)].map(
      ([owner, ownerParts]) => `${owner} (${ownerParts.map(({ name }) => name).join(', ')})`,
    );
    const input = source === 'bmc' ? 'bmc-supplies' : switchInputs[kind];
    items.push({ source, input, subject: `${nouns[kind]} of ${names.join(', ')}`, ...explanations[source] });
  }
  return items;
}

export function powerNotVerified(facts: FactsView, hasSeen: HasSeen): readonly NotVerified[] {
  const owners = facts
    .of(bmcFacts)
    .filter(({ facts: bmc, target }) => lacksPowerState(bmc, target, hasSeen))
    .map(({ facts: { member }, target }) => member || target);
  if (owners.length === 0) return [];
  const subject = `the power state of ${owners.join(', ')}`;
  const reason = 'the BMC reports no known power state';
  return [{ source: 'bmc', input: 'bmc-power', subject, reason, remedy: 'try IPMI, if the BMC has it' }];
}
