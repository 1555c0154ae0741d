import type { FactsView } from '../../engine/insight.ts';
import { currentList } from '../../model/known-list.ts';
import { currentVswitches } from '../../model/network/uplinks.ts';
import { ovnFacts, type VswitchFacts } from '../../sources/ovn/facts.ts';
import type { Fault } from '../framework/finding.ts';

/**
 * The southbound database allows each tunnel address once. After a reinstallation, the old chassis still has it, so
 * ovn-controller is connected but can't register its new system-id.
 */
export function describeBlockedRegistration(
  { encapAddresses = [], member, systemId }: VswitchFacts,
  facts: FactsView,
): Pick<Fault, 'text' | 'hint' | 'action' | 'isOutOfService'> | undefined {
  const registered = currentList(facts, ovnFacts, 'chassis');
  if (systemId === undefined || registered.some(({ chassis }) => chassis === systemId)) return undefined;
  const holder = registered.find((other) => other.encapAddresses.some((address) => encapAddresses.includes(address)));
  // A controller with a working tunnel is registered, under the name in its file system-id-override.
  const hasTunnel = currentList(facts, ovnFacts, 'tunnels').some((tunnel) => tunnel.member === member && tunnel.up);
  if (!holder || hasTunnel) return undefined;
  const { chassis } = holder;
  const owner = currentVswitches(facts).find((other) => other.systemId === chassis)?.member;
  return {
    text: `${member} can't register in OVN, because ${owner ?? `the chassis ${chassis}`} has its tunnel address`,
    isOutOfService: true,
    ...(owner
      ? { action: `Give ${member} its own address in ovn-encap-ip` }
      : {
          action: `Delete the old chassis of ${member}`,
          hint: `If no other host uses that chassis, run ovn-sbctl chassis-del ${chassis}`,
        }),
  };
}
