import type { ClusterValues } from '../../../config/cluster-values.ts';
import type { FactsView } from '../../../engine/insight.ts';
import { type ConfigurableRole, type FrrPeer, frrFacts, matchesEntry } from '../../../sources/frr/facts.ts';
import { findOutdatedRoles, type OutdatedRole } from '../../../sources/frr/outdated-roles.ts';
import { changeFacts, changeTargets } from '../../changed-facts.ts';
import { thingId } from '../../things.ts';
import type { OutdatedSetting } from './setting.ts';

type Roles = NonNullable<ClusterValues['roles']>;
type RoleLookup = (peer: FrrPeer) => ConfigurableRole | undefined;

/**
 * Gives peers their actual roles while the `roles` setting is outdated. Checks and preflight then behave as if the
 * setting were correct: they only report an outage if the sessions fail.
 * @param earlierRolesOf the roles that a router's peers had earlier with the current setting
 */
export function withActualRoles(
  facts: FactsView,
  roles: Roles | undefined,
  earlierRolesOf: (router: string) => RoleLookup,
): FactsView {
  if (!roles) return facts;
  const remembered = assignRoles(facts, earlierRolesOf);
  const outdated = findInRouters(remembered, roles);
  const roleOf: RoleLookup = (peer) =>
    outdated.find(({ replacements }) => replacements.some((entry) => matchesEntry(peer, entry)))?.role;
  return assignRoles(remembered, () => roleOf);
}

/** Returns the same view if no peer gets a role. */
function assignRoles(facts: FactsView, lookupFor: (router: string) => RoleLookup): FactsView {
  const changed = changeTargets(facts, frrFacts, (router) => {
    const roleOf = lookupFor(router.target);
    const peers = router.facts.peers?.map((peer): FrrPeer => {
      const role = peer.role === 'other' ? roleOf(peer) : undefined;
      return role ? { ...peer, role, isRoleAssumed: true } : peer;
    });
    const hasChanged = peers?.some((peer, index) => peer !== router.facts.peers?.[index]);
    return peers && hasChanged ? changeFacts(router, () => ({ peers })) : router;
  });
  return changed.of(frrFacts).every((router, index) => router === facts.of(frrFacts)[index]) ? facts : changed;
}

/** Ignores the data of routers that don't answer, because old data doesn't prove that a session works. */
function findInRouters(facts: FactsView, roles: Roles): readonly OutdatedRole[] {
  const answers = new Map(facts.of(frrFacts).map((router) => [router.target, router.facts]));
  const routers = facts.reachability(frrFacts).map(({ target, up }) => (up && answers.get(target)) || {});
  return findOutdatedRoles(roles, routers);
}

const peerNouns: Readonly<Record<ConfigurableRole, string>> = {
  transit: 'a provider',
  host: 'a server',
  internal: 'a router',
};

export function findOutdatedRoleSettings(facts: FactsView, roles: Roles | undefined): readonly OutdatedSetting[] {
  if (!roles) return [];
  return findInRouters(facts, roles).map(({ outdated, replacements, role }) => ({
    key: `sources.frr.roles.${role}`,
    changes: replacements.map(
      (entry) => `${peerNouns[role]} now uses ${typeof entry === 'number' ? `AS ${entry}` : entry}`,
    ),
    things: facts.of(frrFacts).flatMap(({ target }) => outdated.flatMap((entry) => formerSessions(target, entry))),
  }));
}

/** If an outdated entry names a peer, that peer's old BGP and BFD sessions are still expected and count as missing. */
const formerSessions = (router: string, entry: number | string): readonly string[] =>
  ['bgp_peer', 'bfd_session'].map((kind) => thingId('missing', frrFacts.source, router, kind, `default ${entry}`));
