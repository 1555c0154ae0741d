import type { FactsView } from '../../../engine/insight.ts';
import { lxdFacts } from '../../../sources/lxd/facts.ts';
import { ovnFacts, type PortFacts } from '../../../sources/ovn/facts.ts';
import { isRunning } from '../../cluster-view.ts';
import { instancesByMember, instancesByUuid } from '../../instances/index-of-instances.ts';
import { currentList, knownList } from '../../known-list.ts';
import { membersByName } from '../index-of-members.ts';
import { memberByAddress } from './match-members.ts';

/**
 * Whether a port is bound on another member than LXD reports for its instance; undefined if that is unknown. The
 * `location` of the port proves no fault, because it keeps the old name after `cluster rename` and `cluster enable`.
 */
export function isMisplaced(facts: FactsView, port: PortFacts): boolean | undefined {
  const { instanceUuid, location, member } = port;
  const instance = instancesByUuid(facts).get(instanceUuid);
  if (!instance || member === undefined) return undefined;
  if (member === instance.member) return false;
  const members = membersByName(facts);
  // A standalone server is the only member, whatever its name in Open vSwitch.
  if (location === 'none' && members.size <= 1) return false;
  // An unmatched chassis may belong to any member. Right after a rename, the instances may still have the old name.
  if (!members.has(member) || !members.has(instance.member)) return undefined;
  // The instance may have moved since LXD last answered.
  if (location === member && currentList(facts, lxdFacts, 'instances').length === 0) return undefined;
  // A member can be renamed to the host name of another one, but it keeps its addresses.
  const chassis = knownList(facts, ovnFacts, 'chassis')?.find((row) => row.chassis === port.chassis);
  if (memberByAddress(facts, chassis?.encapAddresses ?? []) === instance.member) return false;
  // A restored backup has the same UUID as the original instance.
  return !instancesByMember(facts)
    .get(member)
    ?.some((other) => other.uuid === instanceUuid && isRunning(other));
}
