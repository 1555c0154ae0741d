import type { FactsView } from '../engine/insight.ts';
import { ovnFacts, type UplinkFacts, type VswitchFacts } from '../sources/ovn/facts.ts';
import { networkNames, networksByName } from './index-of-networks.ts';
import { oncePerView } from './once-per-view.ts';

/** The bridge that connects an OVN network on one member to the physical network. */
interface Uplink extends UplinkFacts {
  /** Whether at least one of its physical ports has a link. */
  readonly works: boolean;
}

/** Open vSwitch of each reachable host. */
export const currentVswitches = (facts: FactsView): readonly VswitchFacts[] =>
  facts.of(ovnFacts).flatMap((target) => (target.up && target.facts.vswitch) || []);

/** The uplink bridges of each member. Bridges without a physical port are omitted. */
const uplinksByMember = oncePerView(
  (facts): ReadonlyMap<string, readonly UplinkFacts[]> =>
    new Map(
      currentVswitches(facts).map(({ member, uplinks }) => [member, uplinks.filter(({ ports }) => ports.length > 0)]),
    ),
);

/**
 * Returns the uplink of an OVN network on a member. Its `ports` are empty if only other members have physical ports for
 * this uplink. Returns undefined if the bridge is unknown. Also returns undefined if no member has physical ports,
 * because the hosts may route the traffic instead.
 */
export function uplinkOf(facts: FactsView, network: string, member: string): Uplink | undefined {
  const uplinks = uplinksByMember(facts).get(member);
  if (!uplinks) return undefined;
  const allUplinks = [...uplinksByMember(facts).values()].flat();
  const physicalNetworks = new Set(allUplinks.map(({ physicalNetwork }) => physicalNetwork));
  const { lxdNetwork = '', project = '' } = networkNames(facts).get(network) ?? {};
  const uplinkName = networksByName(facts).get(`${project}/${lxdNetwork}`)?.uplink ?? '';
  const candidates = uplinks.length > 0 ? uplinks.map((uplink) => uplink.physicalNetwork) : [...physicalNetworks];
  const [physicalNetwork, ...others] = physicalNetworks.has(uplinkName) ? [uplinkName] : candidates;
  if (physicalNetwork === undefined || others.length > 0) return undefined;
  const { bridge = '', ports = [] } = uplinks.find((uplink) => uplink.physicalNetwork === physicalNetwork) ?? {};
  return { physicalNetwork, bridge, ports, works: ports.some(({ works }) => works) };
}
