import type { FactsView } from '../../../engine/insight.ts';
import { bmcFacts } from '../../../sources/bmc/facts.ts';
import { cephFacts } from '../../../sources/ceph/facts.ts';
import { lxdFacts } from '../../../sources/lxd/facts.ts';
import { ovnFacts } from '../../../sources/ovn/facts.ts';
import { knownList } from '../../known-list.ts';

/** Names of a member in other systems. A name is empty if there is no match. */
interface MemberNames {
  readonly member: string;
  readonly hostname: string;
  readonly chassis: string;
  readonly bmc: string;
  readonly cephHost: string;
}

/** The names of each LXD member. Empty while LXD's list of members is unknown. */
export function describeMembers(facts: FactsView): readonly MemberNames[] {
  const chassis = firstByMember(knownList(facts, ovnFacts, 'chassis') ?? []);
  const cephHosts = firstByMember(cephDaemons(facts));
  const bmcs = firstByMember(
    facts.of(bmcFacts).flatMap(({ facts: { address, member } }) => (member === undefined ? [] : [{ member, address }])),
  );
  return (knownList(facts, lxdFacts, 'members') ?? []).map(({ name: member }) => ({
    member,
    hostname: chassis.get(member)?.hostname ?? '',
    chassis: chassis.get(member)?.chassis ?? '',
    bmc: bmcs.get(member)?.address ?? '',
    cephHost: cephHosts.get(member)?.host ?? '',
  }));
}

/** Ceph daemons with a known host. All daemons of a member have the same host, so any of them gives the host name. */
function cephDaemons(facts: FactsView): readonly { readonly member: string; readonly host: string }[] {
  return facts
    .of(cephFacts)
    .flatMap(({ facts: { mgrs = [], mons, osds = [] } }) =>
      [...osds, ...(mons?.mons ?? []), ...mgrs].flatMap(({ host, member }) =>
        host === undefined ? [] : [{ member, host }],
      ),
    );
}

const firstByMember = <T extends { readonly member: string }>(things: readonly T[]): ReadonlyMap<string, T> =>
  new Map(things.toReversed().map((thing) => [thing.member, thing]));
