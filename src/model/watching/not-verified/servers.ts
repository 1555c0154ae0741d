import type { FactsOf, FactsView } from '../../../engine/insight.ts';
import { bmcFacts } from '../../../sources/bmc/facts.ts';
import { ovnFacts } from '../../../sources/ovn/facts.ts';
import { devicesOf, hottestCelsius } from '../../hardware/sensors/sensors.ts';
import { currentList } from '../../known-list.ts';
import { membersByName } from '../../members/index-of-members.ts';
import type { NotVerified } from './item.ts';

const MAX_NAMES = 5;

export const nameServers = (names: readonly string[]): string =>
  names.slice(0, MAX_NAMES).join(', ') + (names.length > MAX_NAMES ? ` and ${names.length - MAX_NAMES} more` : '');

/**
 * The servers that have no target in a source. A target that doesn't answer is not listed here, because that is a
 * fault.
 */
function listServersWithout(facts: FactsView, source: FactsOf<object>): readonly string[] {
  const targets = new Set(facts.reachability(source).map(({ target }) => target));
  return [...membersByName(facts).keys()].filter((member) => !targets.has(member));
}

/** The end of a sentence about the BMCs. Empty if all servers have a BMC, or if none has. */
export function describeMissingBmcs(facts: FactsView): string {
  const missing = facts.reachability(bmcFacts).length > 0 ? listServersWithout(facts, bmcFacts) : [];
  return missing.length > 0 ? `, but no BMC is read for ${nameServers(missing)}` : '';
}

/** What stays unknown about servers without a BMC. node_exporter may report their CPU and drive temperatures. */
export function describeUnreadHardware(
  facts: FactsView,
  members: readonly string[] = [...membersByName(facts).keys()],
): string {
  const isMeasured = (member: string) => hottestCelsius(devicesOf(facts, member)) !== undefined;
  return members.length > 0 && members.every(isMeasured)
    ? 'power supplies, fan failures and mainboard sensors'
    : 'power supplies, fans and temperatures';
}

type Gap = Omit<NotVerified, 'input'>;

/**
 * The servers that lack a BMC or Open vSwitch target although other servers have one.
 * @param fleet the servers whose BMCs Prometheus probes
 */
export const listUncoveredServers = (facts: FactsView, fleet: readonly string[]): readonly Gap[] => [
  ...listMissingBmcs(facts, fleet),
  ...listMissingVswitches(facts),
];

function listMissingBmcs(facts: FactsView, fleet: readonly string[]): readonly Gap[] {
  const targets = facts.reachability(bmcFacts);
  const missing = listServersWithout(facts, bmcFacts).filter((member) => !fleet.includes(member));
  if (missing.length === 0 || targets.length + fleet.length === 0) return [];
  const unmatchedTarget = targets.find(({ target }) => !membersByName(facts).has(target));
  const orRename = unmatchedTarget ? `, or correct \`member: ${unmatchedTarget.target}\`, which is no server` : '';
  return [
    {
      source: bmcFacts.source,
      subject: `the hardware of ${nameServers(missing)}: ${describeUnreadHardware(facts, missing)}`,
      reason: `\`sources.bmc\` has no BMC for ${missing.length === 1 ? 'this server' : 'these servers'}`,
      remedy: `run \`rackwatch init --bmc RANGE\`${orRename}`,
    },
  ];
}

/** A server that is not an OVN chassis needs no Open vSwitch. */
function listMissingVswitches(facts: FactsView): readonly Gap[] {
  const without = listServersWithout(facts, ovnFacts);
  const chassis = currentList(facts, ovnFacts, 'chassis').map(({ member }) => member);
  const areKnown = chassis.length > 0 && chassis.every((member) => membersByName(facts).has(member));
  const missing = without.filter((member) => !areKnown || chassis.includes(member));
  if (missing.length === 0 || without.length === membersByName(facts).size) return [];
  return [
    {
      source: ovnFacts.source,
      subject: `Open vSwitch on ${nameServers(missing)}: its tunnels, errors and dropped packets`,
      reason: `\`sources.ovn.vswitches\` lacks ${missing.length === 1 ? 'this server' : 'these servers'}`,
      remedy: 'let Open vSwitch listen there, as docs/systems/ovn.md describes, and run `rackwatch init` again',
    },
  ];
}
