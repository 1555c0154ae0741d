import { type LinkFacts, lxdFacts, type MemberFacts } from '../../../sources/lxd/facts.ts';
import type { KnownMember } from '../../members/index-of-members.ts';
import { membersByName } from '../../members/index-of-members.ts';
import { currentLinks, linksAndBonds } from '../../network/links.ts';
import { thingOf } from '../../things.ts';
import { linkThing } from '../../things-of-facts.ts';
import { hostOfMember } from '../survival/hosts.ts';
import type { Service, ServiceKind, Survey, Unit } from './service.ts';
import { majorityOf, unitsIn } from './service.ts';

const toUnit = (link: LinkFacts): Unit => ({
  name: `${link.device} of ${link.member}`,
  thing: linkThing(link),
  host: hostOfMember(link.member),
  works: link.up,
});

/**
 * The ports (legs) of each bond, and each member's links with the `mesh` role, which connect two members directly. One
 * mesh link is sufficient, because traffic can be routed through another member.
 */
export const listBondsAndMeshes = ({ facts }: Survey): readonly Service[] => [
  ...linksAndBonds(facts).flatMap((link): Service[] => {
    const { bondLegs: length, bondLegsUp, device: name, member } = link;
    if (!length || bondLegsUp === undefined) return [];
    const units = unitsIn(
      name,
      Array.from({ length }, (_, index) => index < bondLegsUp),
    );
    return [{ of: { component: 'bond_leg' }, member, name, units, needs: [linkThing(link)] }];
  }),
  ...[
    ...Map.groupBy(
      currentLinks(facts).filter(({ role }) => role === 'mesh'),
      ({ member }) => member,
    ),
  ]
    .filter(([, links]) => links.every(({ up }) => up !== undefined))
    .map(([member, links]): Service => ({ of: { component: 'mesh_link' }, member, units: links.map(toUnit) })),
];

const linkRoles: ServiceKind = {
  condition: { kind: 'network', services: 'link roles', units: 'links', check: 'LinkDown' },
};

/** Each role of links, such as `wan`, needs a member on which such a link is up. */
export const listLinkRoles = ({ facts }: Survey): readonly Service[] =>
  [...Map.groupBy(currentLinks(facts), ({ role }) => role)]
    .filter(([role, links]) => role !== 'mesh' && new Set(links.map(({ member }) => member)).size > 1)
    // If a carrier state is unknown, preflight has to rely on the sessions and gateways that use these links.
    .filter(([, links]) => links.every(({ up }) => up !== undefined))
    .map(([role, links]) => ({
      of: linkRoles,
      subject: { title: `the role ${role}`, thing: thingOf('redundancy', 'link', role) },
      units: links.map(toUnit),
    }));

/** LXD creates at least this number of voters if there are enough members (`cluster.max_voters`). */
export const DEFAULT_VOTER_COUNT = 3;

export const isVoter = ({ roles }: MemberFacts) => roles.includes('database') || roles.includes('database-leader');

/**
 * If at least three members have the role `control-plane`, only members with this role can be voters (extension
 * clustering_control_plane).
 */
function possibleVoters<M extends Pick<MemberFacts, 'roles'>>(all: readonly M[]): readonly M[] {
  const controlPlane = all.filter(({ roles }) => roles.includes('control-plane'));
  return controlPlane.length >= 3 ? controlPlane : all;
}

const clusterDatabase: ServiceKind = {
  component: 'lxd_voter',
  resource: 'lxd_quorum',
  condition: { kind: 'quorum', services: 'databases', units: 'voters', check: 'ClusterSilent', isNeededToStart: true },
};

/** The quorum of LXD's database. The list of members comes from it, so a current list proves the quorum. */
export function listClusterDatabase({ facts }: Survey): readonly Service[] {
  const members = [...membersByName(facts).values()];
  const [voters, eligible] = [members.filter(isVoter), possibleVoters(members)];
  if (voters.length === 0) return [];
  const minimum = majorityOf(voters.length);
  const isServing = facts.of(lxdFacts).some((target) => target.up && target.facts.members && target.facts.clustered);
  // If rackwatch and the leader disagree about a voter, only the quorum shows whether it votes.
  const toVoter = ({ answers, name, status }: KnownMember): Unit => ({
    name,
    host: hostOfMember(name),
    works: answers === (status === 'offline') ? undefined : answers,
  });
  const successor = eligible.find((member) => member.status === 'online' && member.answers && !isVoter(member));
  const service: Service = {
    of: clusterDatabase,
    subject: { title: 'the cluster database', thing: thingOf('database', 'cluster') },
    units: voters.map(toVoter),
    expected: Math.max(voters.length, eligible.length < DEFAULT_VOTER_COUNT ? 0 : DEFAULT_VOTER_COUNT),
    minimum,
    isServing,
    isUncounted: !isServing,
    needs: voters.length < DEFAULT_VOTER_COUNT ? [thingOf('server')] : [],
  };
  // Before LXD stops, it hands its role over to an online member that is not a voter yet.
  const beforeReboot = (member: string) => ({
    ...service,
    units: service.units.map((unit) => (successor && unit.name === member && unit.works ? toVoter(successor) : unit)),
  });
  return [{ ...service, beforeReboot }];
}
