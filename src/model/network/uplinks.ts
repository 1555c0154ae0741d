import type { FactsView } from '../../engine/insight.ts';
import type { LinkFacts } from '../../sources/lxd/facts.ts';
import { ovnFacts, type UplinkFacts, type VswitchFacts } from '../../sources/ovn/facts.ts';
import { oncePerView } from '../once-per-view.ts';
import { networkNames, networksByName } from './index-of-networks.ts';
import { currentLinks, currentUplinks } from './links.ts';

/** The bridge that connects an OVN network on one member to the physical network. */
interface Uplink extends UplinkFacts {
  /** Whether at least one of its physical ports has a link. */
  readonly works: boolean;
  /** The devices between its ports and the cables, as far as LXD or Incus reports them. */
  readonly lowerDevices: readonly string[];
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

/** The server connects Open vSwitch to a Linux bridge with a veth pair, which is up whatever happens to the cables. */
const endsInVeth = ({ bridge, ports }: UplinkFacts): boolean => ports.some(({ name }) => name === `${bridge}b`);

/**
 * Returns the uplink of an OVN network on a member, from Open vSwitch and from the parent of the physical network. Its
 * `ports` are empty if only other members have physical ports for this uplink. Returns undefined if neither is known.
 */
export function uplinkOf(facts: FactsView, network: string, member: string): Uplink | undefined {
  const { lxdNetwork = '', project = '' } = networkNames(facts).get(network) ?? {};
  const uplinkName = networksByName(facts).get(`${project}/${lxdNetwork}`)?.uplink;
  const inVswitch = findInVswitch(facts, member, uplinkName ?? '');
  const physicalNetwork = inVswitch?.physicalNetwork ?? uplinkName ?? soleUplinkName(facts, member) ?? '';
  const parent = findParent(facts, member, physicalNetwork, inVswitch?.bridge);
  const lowerDevices = parent?.lowerDevices ?? [];
  const fromVswitch = inVswitch && { ...inVswitch, lowerDevices, works: inVswitch.ports.some(({ works }) => works) };
  const isDecided = fromVswitch && !(fromVswitch.works && endsInVeth(fromVswitch));
  if (isDecided || parent?.up === undefined) return fromVswitch;
  const { device: name, up: works } = parent;
  return { physicalNetwork, bridge: inVswitch?.bridge ?? '', ports: [{ name, works }], lowerDevices, works };
}

const listPhysicalNetworks = oncePerView(
  (facts): ReadonlySet<string> =>
    new Set([...uplinksByMember(facts).values()].flat().map(({ physicalNetwork }) => physicalNetwork)),
);

/** Returns undefined if no member has physical ports, because the hosts may route the traffic instead. */
function findInVswitch(facts: FactsView, member: string, uplinkName: string): UplinkFacts | undefined {
  const uplinks = uplinksByMember(facts).get(member);
  if (!uplinks) return undefined;
  const physicalNetworks = listPhysicalNetworks(facts);
  const candidates = uplinks.length > 0 ? uplinks.map((uplink) => uplink.physicalNetwork) : [...physicalNetworks];
  const [physicalNetwork, ...others] = physicalNetworks.has(uplinkName) ? [uplinkName] : candidates;
  if (physicalNetwork === undefined || others.length > 0) return undefined;
  const { bridge = '', ports = [] } = uplinks.find((uplink) => uplink.physicalNetwork === physicalNetwork) ?? {};
  return { physicalNetwork, bridge, ports };
}

const parentsByMember = oncePerView((facts) => Map.groupBy(currentUplinks(facts), ({ member }) => member));

const linksByMember = oncePerView((facts) => Map.groupBy(currentLinks(facts), ({ member }) => member));

const hasOneUplinkNetwork = oncePerView(
  (facts): boolean =>
    [...networksByName(facts).values()].filter(({ kind }) => kind === 'physical' || kind === 'bridge').length === 1,
);

/** For identities that may not read the configuration of networks, and so do not see which uplink a network uses. */
const soleUplinkName = (facts: FactsView, member: string): string | undefined =>
  hasOneUplinkNetwork(facts) ? parentsByMember(facts).get(member)?.[0]?.network : undefined;

/** The parent of a physical network, or else the selected Linux bridge that is connected to its Open vSwitch bridge. */
const findParent = (facts: FactsView, member: string, name: string, bridge = ''): LinkFacts | undefined =>
  parentsByMember(facts)
    .get(member)
    ?.find(({ network }) => network === name) ??
  linksByMember(facts)
    .get(member)
    ?.find(({ ovnBridge }) => ovnBridge === bridge);

/** The veths of uplinks whose Linux bridge is unknown. Omits managed bridges, because the host routes their traffic. */
export const listBlindUplinks = (facts: FactsView): readonly Pick<LinkFacts, 'device' | 'member'>[] =>
  [...uplinksByMember(facts)].flatMap(([member, uplinks]) =>
    uplinks
      .filter((uplink) => endsInVeth(uplink) && !findParent(facts, member, uplink.physicalNetwork, uplink.bridge))
      .filter(({ physicalNetwork }) => networksByName(facts).get(`default/${physicalNetwork}`)?.kind !== 'bridge')
      .map(({ bridge }) => ({ member, device: `${bridge}b` })),
  );
