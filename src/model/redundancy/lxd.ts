import type { FactsView } from '../../engine/insight.ts';
import { groupBy } from '../../engine/list-at.ts';
import { type LinkFacts, lxdFacts, type MemberFacts } from '../../sources/lxd/facts.ts';
import { membersByName } from '../index-of-members.ts';
import { currentLinks, linksAndBonds } from '../links.ts';
import { majorityOf, type Quorum, type RedundancyRow, toRow } from './row.ts';

/** Redundancy of the configured bonds and mesh links of the members that answer. */
export const linkRows = (facts: FactsView): readonly RedundancyRow[] => [
  ...linksAndBonds(facts).flatMap(countLegs),
  ...[...groupBy(currentLinks(facts), ({ member }) => member).values()].flatMap(countMeshLinks),
];

/** Counts the ports (legs) of a bond. One is sufficient. */
function countLegs({ bondLegs, bondLegsUp, device, member }: LinkFacts): RedundancyRow[] {
  if (!bondLegs || bondLegsUp === undefined) return [];
  return [{ component: 'bond_leg', member, name: device, current: bondLegsUp, expected: bondLegs, minimum: 1 }];
}

/**
 * Counts the links with the role `mesh`, which connect two members directly. One is sufficient, because traffic can
 * be routed through another member.
 */
function countMeshLinks(links: readonly LinkFacts[]): RedundancyRow[] {
  const meshLinks = links.filter(({ role }) => role === 'mesh');
  const [first] = meshLinks;
  if (!first || meshLinks.some(({ up }) => up === undefined)) return [];
  const current = meshLinks.filter(({ up }) => up).length;
  return [{ component: 'mesh_link', member: first.member, current, expected: meshLinks.length, minimum: 1 }];
}

/** LXD creates at least this number of voters if there are enough members (`cluster.max_voters`). */
const DEFAULT_VOTER_COUNT = 3;

export const isVoter = ({ roles }: MemberFacts) => roles.includes('database') || roles.includes('database-leader');

/**
 * If at least three members have the role `control-plane`, only members with this role can be voters (extension
 * clustering_control_plane).
 */
export function possibleVoters<M extends Pick<MemberFacts, 'roles'>>(all: readonly M[]): readonly M[] {
  const controlPlane = all.filter(({ roles }) => roles.includes('control-plane'));
  return controlPlane.length >= 3 ? controlPlane : all;
}

/**
 * The quorum of LXD's database. At least three voters are expected if three members are eligible. The minimum is a
 * majority of the current voters. Returns undefined for standalone servers, and while LXD is unreachable.
 */
export function voterQuorum(facts: FactsView): Quorum | undefined {
  if (!facts.of(lxdFacts).some((target) => target.up && target.facts.clustered)) return undefined;
  const members = possibleVoters([...membersByName(facts).values()]);
  const voters = members.filter(isVoter);
  if (voters.length === 0) return undefined;
  const working = voters.filter(({ answers }) => answers).map(({ name }) => name);
  const expected = members.length < DEFAULT_VOTER_COUNT ? voters.length : Math.max(voters.length, DEFAULT_VOTER_COUNT);
  return { working, expected, minimum: majorityOf(voters.length) };
}

export function voterRows(facts: FactsView): readonly RedundancyRow[] {
  const quorum = voterQuorum(facts);
  return quorum ? [toRow('lxd_voter', quorum)] : [];
}
