import type { FactsView } from '../../engine/insight.ts';
import type { FrrFacts } from '../../sources/frr/facts.ts';
import { defaultRoutes } from '../../sources/frr/facts.ts';
import type { PrefixOwner } from '../routing/owners.ts';
import { ownerOfPrefix } from '../routing/owners.ts';
import { familyOf } from '../routing/prefix.ts';
import type { Inventory, ListedThing } from './things.ts';
/**
 * Things of this kind are named `PREFIX` or `PREFIX in VRF`. Each has a part `… to PEER` for each provider that gets it.
 */
export const ADVERTISED_PREFIX = 'advertised_prefix';

export const prefixName = (prefix: string, vrf: string): string => (vrf === 'default' ? prefix : `${prefix} in ${vrf}`);
export const withProvider = (name: string, peer: string): string => `${name} to ${peer}`;

export function splitPrefixName(name: string) {
  const [, prefix = '', vrf = 'default', peer] = /^(\S+)(?: in (\S+))?(?: to (\S+))?$/.exec(name) ?? [];
  return { prefix, vrf, peer };
}

/** The working sessions in which a router could advertise the prefix, and whether it does, if that is known. */
export const receiversOf = (
  { advertisedTo, advertisements = [], peers = [] }: Partial<FrrFacts>,
  prefix: string,
  vrf: string,
) =>
  peers
    .filter((peer) => peer.role === 'transit' && peer.vrf === vrf && peer.families[familyOf(prefix)])
    .map((peer) => {
      const list = advertisements.find(
        (sent) => sent.vrf === vrf && sent.peer === peer.name && sent.afi === familyOf(prefix),
      );
      const ifConfigured = vrf === 'default' ? advertisedTo?.get(prefix)?.includes(peer.name) : undefined;
      return { peer, getsIt: list?.prefixes?.has(prefix) ?? ifConfigured };
    });

/** The advertised prefixes that belong to the cluster, and the prefixes in the `prefixes` setting. */
function listClusterPrefixes(router: Partial<FrrFacts>, view: FactsView): ReadonlyMap<string, PrefixOwner | undefined> {
  const configured = [...(router.advertisedTo?.keys() ?? [])];
  const advertised = (router.advertisements ?? []).flatMap(({ afi, prefixes = [], vrf }) =>
    [...prefixes].flatMap(([prefix, origin]) => {
      if (prefix === defaultRoutes[afi]) return [];
      const owner = ownerOfPrefix(view, router, prefix, origin);
      return owner || origin !== 'foreign' ? [[prefixName(prefix, vrf), owner] as const] : [];
    }),
  );
  return new Map([
    ...configured.map((prefix) => [prefix, ownerOfPrefix(view, router, prefix, 'foreign')] as const),
    ...advertised,
  ]);
}

/** A prefix only counts as missing while there is a working provider session in which it could be advertised. */
export function listAdvertised(router: Partial<FrrFacts>, view: FactsView): Inventory {
  const things = [...listClusterPrefixes(router, view)].flatMap(([name, owner]): ListedThing[] => {
    const { prefix, vrf } = splitPrefixName(name);
    const parts = receiversOf(router, prefix, vrf)
      .filter(({ getsIt }) => getsIt)
      .map(({ peer }) => ({ name: withProvider(name, peer.name), of: { kind: ADVERTISED_PREFIX, name } }));
    return parts.length === 0 ? [] : [{ name, ...(owner && { of: { kind: 'owner', name: owner } }) }, ...parts];
  });
  return { kind: ADVERTISED_PREFIX, things, unread: (name) => !isWithdrawn(router, name) };
}

function isWithdrawn(router: Partial<FrrFacts>, name: string): boolean {
  const { peer, prefix, vrf } = splitPrefixName(name);
  const receivers = receiversOf(router, prefix, vrf);
  const lacking = receivers.filter(({ getsIt }) => getsIt === false);
  if (peer === undefined) return lacking.length > 0 && lacking.length === receivers.length;
  return lacking.length < receivers.length && lacking.some((receiver) => receiver.peer.name === peer);
}
