import type { FactsView } from '../engine/insight.ts';
import { ovnFacts, type UplinkFacts, type VswitchFacts } from '../sources/ovn/facts.ts';
import { networkNames, networksByName } from './index-of-networks.ts';
import { oncePerView } from './once-per-view.ts';

/** Connection between a network on a member and the physical network. */
interface Uplink extends UplinkFacts {
  /** Whether at least one of its physical ports has a link. */
  readonly works: boolean;
}

/** Open vSwitch of each reachable host. */
export const currentVswitches = (facts: FactsView): readonly VswitchFacts[] =>
  facts.of(ovnFacts).flatMap((target) => (target.up && target.facts.vswitch) || []);

/** By member: the uplink bridges that have a physical port. */
const uplinksByMember = oncePerView(
  (facts): ReadonlyMap<string, readonly UplinkFacts[]> =>
    new Map(
      currentVswitches(facts).map(({ member, uplinks }) => [member, uplinks.filter(({ ports }) => ports.length > 0)]),
    ),
);

/**
 * The bridge that connects an OVN network on a member to the physical network. It has no ports if only other members
 * have physical ports for the same uplink. Undefined if the bridge is unknown. Also undefined if no member has such
 * ports, because the hosts may then route the traffic.
 */
export function uplinkOf(facts: FactsView, network: string, member: string): Uplink | undefined {
  const uplinks = uplinksByMember(facts).get(member);
  if (!uplinks) return undefined;
  const allNames = new Set([...uplinksByMember(facts).values()].flat().map(({ physicalNetwork }) => physicalNetwork));
  const { lxdNetwork = '', project = '' } = networkNames(facts).get(network) ?? {};
  const name = networksByName(facts).get(`${project}/${lxdNetwork}`)?.uplink ?? '';
  const candidates = uplinks.length > 0 ? uplinks.map((uplink) => uplink.physicalNetwork) : [...allNames];
  const [physicalNetwork, ...others] = allNames.has(name) ? [name] : candidates;
  if (physicalNetwork === undefined || others.length > 0) return undefined;
  const { bridge = '', ports = [] } = uplinks.find((uplink) => uplink.physicalNetwork === physicalNetwork) ?? {};
  return { physicalNetwork, bridge, ports, works: ports.some(({ works }) => works) };
}
