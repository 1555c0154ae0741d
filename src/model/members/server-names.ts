import type { FactsView } from '../../engine/insight.ts';
import { bmcFacts } from '../../sources/bmc/facts.ts';
import { hostSizes } from './hosts.ts';
import { membersByName } from './index-of-members.ts';

/**
 * The names of the members, and of other machines with a BMC or node_exporter.
 * @param lastKnown the members from the last successful read
 */
export function listServerNames(facts: FactsView, lastKnown?: readonly { readonly name: string }[]): readonly string[] {
  const members = lastKnown?.map(({ name }) => name) ?? membersByName(facts).keys();
  const withBmc = facts.of(bmcFacts).map(({ facts: { member }, target }) => member || target);
  return [...new Set([...members, ...hostSizes(facts).keys(), ...withBmc])];
}
