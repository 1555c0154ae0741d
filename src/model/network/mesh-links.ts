import type { FactsView } from '../../engine/insight.ts';
import { type LinkFacts, lxdFacts } from '../../sources/lxd/facts.ts';
import { ovnFacts } from '../../sources/ovn/facts.ts';
import { currentList, knownList } from '../known-list.ts';
import { isMemberDown, membersByName } from '../members/index-of-members.ts';
import { oncePerView } from '../once-per-view.ts';
import { parsePrefix } from '../routing/prefix.ts';

interface MeshLink {
  readonly member: string;
  readonly device: string;
  /** The member at the other end. */
  readonly peerMember: string;
}

/** The links with the role `mesh` whose other end is known. */
export const meshLinks = oncePerView((facts): readonly MeshLink[] => {
  const links = (knownList(facts, lxdFacts, 'links') ?? []).filter(({ role }) => role === 'mesh');
  const linksBySubnet = new Map<string, LinkFacts[]>();
  for (const link of links) for (const subnet of subnetsOf(link)) linksBySubnet.getOrInsert(subnet, []).push(link);
  return links.flatMap((link) => {
    const [peerMember] = subnetsOf(link).flatMap(
      (subnet) => findPeer(facts, link, linksBySubnet.get(subnet) ?? []) ?? [],
    );
    return peerMember === undefined ? [] : [{ peerMember, member: link.member, device: link.device }];
  });
});

const subnetsOf = ({ addresses = [] }: LinkFacts): readonly string[] => [
  ...new Set(addresses.flatMap((address) => parsePrefix(address)?.text ?? [])),
];

/** If a subnet only covers one cable, the peer is the only other member in that subnet. */
function findPeer(facts: FactsView, link: LinkFacts, inSubnet: readonly LinkFacts[]): string | undefined {
  const memberLinks = inSubnet.filter(({ member }) => member === link.member);
  const others = inSubnet.filter(({ member }) => member !== link.member);
  if (memberLinks.length === 1) return onlyOne(others.map(({ member }) => member));
  // The whole mesh has one subnet, and the API has no routes. Only a fault at both ends then identifies the peer.
  if (!hasFault(link) || memberLinks.filter(hasFault).length > 1) return undefined;
  const lost = link.up === false ? listLostMembers(facts, link.member) : [];
  return onlyOne(lost.length > 0 ? lost : others.filter(hasFault).map(({ member }) => member));
}

/**
 * The members that `from` has lost. This includes a member that has only lost the mesh: its API doesn't answer either,
 * although its daemons on other networks do.
 */
function listLostMembers(facts: FactsView, from: string): readonly string[] {
  const hasTunnel = (to: string) =>
    currentList(facts, ovnFacts, 'tunnels').some(({ member, peer, up }) => up && member === from && peer === to);
  return [...membersByName(facts).values()].flatMap(({ answers, name }) =>
    name !== from && !answers && (isMemberDown(facts, name) || !hasTunnel(name)) ? name : [],
  );
}

const hasFault = ({ bondLegs = 0, bondLegsUp = bondLegs, up }: LinkFacts): boolean =>
  up === false || bondLegsUp < bondLegs;

const onlyOne = (names: readonly string[]): string | undefined => (new Set(names).size === 1 ? names[0] : undefined);
