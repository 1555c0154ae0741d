import type { FactsView } from '../../engine/insight.ts';
import { cephFacts } from '../../sources/ceph/facts.ts';
import { membersByName } from '../index-of-members.ts';
import { databaseQuorum, knownDatabases } from '../ovn-voters.ts';
import { monitorQuorum } from '../redundancy/ceph.ts';
import { gatewayRedundancies } from '../redundancy/gateways.ts';
import { voterQuorum } from '../redundancy/lxd.ts';
import type { Quorum } from '../redundancy/row.ts';
import type { Loss, Resource } from './loss.ts';
import { createMemberLookup, type ServerMembers } from './server-members.ts';

/**
 * Whether each quorum survives the loss of a member with all its voters. A quorum is omitted if the member of a working
 * voter is unknown, because that voter could be on the lost member.
 */
export function quorumLosses(facts: FactsView, servers: ServerMembers): Loss[] {
  const memberOf = createMemberLookup(facts, servers);
  return [
    ...lossesOf(facts, 'lxd_quorum', voterQuorum(facts), (name) => name),
    ...facts
      .of(cephFacts)
      .flatMap((target) => lossesOf(facts, 'ceph_quorum', monitorQuorum(target.facts), ({ member }) => member)),
    ...knownDatabases(facts).flatMap((database) =>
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
    const lostVotes = members.filter((other) => other === member).length;
    const survives = working.length - lostVotes >= minimum;
    return { member, resource, survives, failsByDesign: expected - lostVotes < minimum };
  });
}

/** For each member, whether every network still has a chassis for its gateway after the loss of that member. */
export function gatewayLosses(facts: FactsView, nowMs: number): Loss[] {
  const gateways = gatewayRedundancies(facts, nowMs);
  if (gateways.length === 0) return [];
  const members = gateways.flatMap(({ available }) => available);
  return listMembers(facts, members).map((member) => {
    const lostGateways = gateways.filter(({ available }) => available.every((other) => other === member));
    const failsByDesign = lostGateways.every(({ available, expected }) => available.length === expected);
    return { member, resource: 'gateways', survives: lostGateways.length === 0, failsByDesign };
  });
}

/** The members of LXD, and the hosts in `others`, which need not be members. */
const listMembers = (facts: FactsView, others: readonly string[]): readonly string[] => [
  ...new Set([...membersByName(facts).keys(), ...others]),
];
