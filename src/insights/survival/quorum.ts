import type { FactsView } from '../../engine/insight.ts';
import { cephFacts } from '../../sources/ceph/facts.ts';
import { ovnFacts } from '../../sources/ovn/facts.ts';
import { membersByName } from '../index-of-members.ts';
import { knownList } from '../known-list.ts';
import { monitorQuorum } from '../redundancy/ceph.ts';
import { gatewayRedundancies } from '../redundancy/gateways.ts';
import { voterQuorum } from '../redundancy/lxd.ts';
import { databaseQuorum } from '../redundancy/ovn.ts';
import type { Quorum } from '../redundancy/row.ts';
import type { Loss, Resource } from './loss.ts';
import { createLocator, type ServerMembers } from './server-members.ts';

/**
 * Whether each quorum survives the loss of a member with everything on it. A quorum has no result if it is unknown
 * on which member one of its working voters runs, because that could be the lost member.
 */
export function quorumLosses(facts: FactsView, servers: ServerMembers): Loss[] {
  const memberOf = createLocator(facts, servers);
  return [
    ...lossesOf(facts, 'lxd_quorum', voterQuorum(facts), (name) => name),
    ...facts
      .of(cephFacts)
      .flatMap((target) => lossesOf(facts, 'ceph_quorum', monitorQuorum(target.facts), ({ member }) => member)),
    ...(knownList(facts, ovnFacts, 'databases') ?? []).flatMap((database) =>
      lossesOf(facts, databaseResources[database.db], databaseQuorum(database), (server) => memberOf(server) ?? ''),
    ),
  ];
}

const databaseResources = { northbound: 'ovn_nb_quorum', southbound: 'ovn_sb_quorum' } as const;

function lossesOf<Voter>(
  facts: FactsView,
  resource: Resource,
  quorum: Quorum<Voter> | undefined,
  memberOf: (voter: Voter) => string,
): Loss[] {
  if (!quorum) return [];
  const { expected, minimum, working } = quorum;
  const members = working.map(memberOf);
  if (members.includes('')) return [];
  return listMembers(facts, members).map((member) => {
    const lost = members.filter((other) => other === member).length;
    return { member, resource, survives: working.length - lost >= minimum, failsByDesign: expected - lost < minimum };
  });
}

/** Whether each network keeps a chassis for its gateway. */
export function gatewayLosses(facts: FactsView, nowMs: number): Loss[] {
  const gateways = gatewayRedundancies(facts, nowMs);
  if (gateways.length === 0) return [];
  const members = gateways.flatMap(({ available }) => available);
  return listMembers(facts, members).map((member) => {
    const lost = gateways.filter(({ available }) => available.every((other) => other === member));
    const failsByDesign = lost.every(({ available, expected }) => available.length === expected);
    return { member, resource: 'gateways', survives: lost.length === 0, failsByDesign };
  });
}

/** The members of LXD, and the hosts in `others`, which need not be members. */
const listMembers = (facts: FactsView, others: readonly string[]): readonly string[] => [
  ...new Set([...membersByName(facts).keys(), ...others]),
];
