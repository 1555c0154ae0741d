import { isIPv6 } from 'node:net';
import { stripBrackets } from '../../../engine/brackets.ts';
import type { FactsView } from '../../../engine/insight.ts';
import { lookUp } from '../../../engine/look-up.ts';
import { lxdFacts } from '../../../sources/lxd/facts.ts';
import { ovnFacts } from '../../../sources/ovn/facts.ts';
import { knownList } from '../../known-list.ts';
import { apiHostOf, membersByName } from '../../members/index-of-members.ts';
import { oncePerView } from '../../once-per-view.ts';

/** Member names by the address of a server process, such as an OVN database or a BGP peer, with or without port. */
export type ServerMembers = Readonly<Record<string, string>>;

/**
 * Returns a function that maps the address of a server process to its member. Uses `configured` first, and otherwise
 * the only member whose LXD API, links or tunnels have this address.
 */
export function createMemberLookup(
  facts: FactsView,
  configured: ServerMembers,
): (server: string) => string | undefined {
  const members = membersByAddress(facts);
  return (server) => lookUp(configured, server) ?? lookUp(configured, hostOf(server)) ?? members.get(hostOf(server));
}

/** The value is undefined if several members have the address. */
const membersByAddress = oncePerView((facts): ReadonlyMap<string, string | undefined> => {
  const members = new Map<string, string | undefined>();
  for (const { address, member } of knownAddresses(facts)) {
    const isShared = members.has(address) && members.get(address) !== member;
    members.set(address, isShared ? undefined : member);
  }
  return members;
});

interface MemberAddress {
  readonly address: string;
  readonly member: string;
}

/** The addresses of the members according to LXD: those of the API and of the configured links. */
export const listMemberAddresses = oncePerView((facts): readonly MemberAddress[] => [
  ...[...membersByName(facts).values()]
    .map((member) => ({ address: apiHostOf(member), member: member.name }))
    .filter(({ address }) => address !== ''),
  ...(knownList(facts, lxdFacts, 'links') ?? []).flatMap(({ addresses = [], member }) =>
    addresses.map((address) => ({ address: address.replace(/\/.*/, ''), member })),
  ),
]);

function knownAddresses(facts: FactsView): readonly MemberAddress[] {
  return [
    ...listMemberAddresses(facts),
    ...(knownList(facts, ovnFacts, 'chassis') ?? []).flatMap(({ encapAddresses, hostname, member }) =>
      [...encapAddresses, ...(hostname ? [hostname] : [])].map((address) => ({ address, member })),
    ),
  ];
}

/** Removes the port from `10.0.0.11:6641` and `[2001:db8::11]:6641`. */
export const hostOf = (server: string): string =>
  isIPv6(server) ? server : stripBrackets(server.replace(/:\d+$/, ''));
