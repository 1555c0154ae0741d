import type { FactsView } from '../../../engine/insight.ts';
import { bmcFacts } from '../../../sources/bmc/facts.ts';
import { switchFacts } from '../../../sources/switch/facts.ts';
import { reportsHealth } from '../../inventories/bmc-things.ts';
import { isInstalled } from '../../redundancy/services/hardware.ts';
import type { NotVerified } from './item.ts';

/** The power supplies that a BMC or a switch lists without a state. */
export const listStatelessSupplies = (facts: FactsView) => [
  ...facts
    .of(bmcFacts)
    .flatMap(({ facts: { member, powerOn, powerSupplies = [] }, target }) =>
      powerSupplies
        .filter((supply) => powerOn !== false && isInstalled(supply) && !supply.isOff && !reportsHealth(supply))
        .map(({ id, name }) => ({ source: 'bmc' as const, owner: member || target, id, name })),
    ),
  ...facts
    .of(switchFacts)
    .flatMap(({ facts: { components = [] }, target }) =>
      components
        .filter(({ health, kind }) => kind === 'supply' && health === 'unknown')
        .map(({ name }) => ({ source: 'switch' as const, owner: target, id: name, name })),
    ),
];

const explanations = {
  bmc: {
    reason: 'the BMC lists them without a state, as it does for supplies without PMBus',
    remedy: 'connect the PMBus cable if the supplies have one, or try the other one of IPMI and Redfish',
    input: 'bmc-supplies',
  },
  switch: {
    reason: 'the switch lists them without a known state',
    remedy: 'allow its SNMP user to read the MIB of the vendor',
    input: 'switch-supplies',
  },
} as const;

export const suppliesNotVerified = (facts: FactsView): readonly NotVerified[] =>
  [...Map.groupBy(listStatelessSupplies(facts), ({ source }) => source)].map(([source, supplies]) => {
    const names = [...Map.groupBy(supplies, ({ owner }) => owner)].map(
      ([owner, ownerSupplies]) => `${owner} (${ownerSupplies.map(({ name }) => name).join(', ')})`,
    );
    return { source, subject: `power supplies of ${names.join(', ')}`, ...explanations[source] };
  });
