import { closestMatch } from '../../config/messages.ts';
import type { FrrConfig } from '../../sources/frr/config.ts';
import {
  type FrrFacts,
  frrFacts,
  matchesEntry,
  type ConfigurableRole as Role,
  configurableRoles as roles,
} from '../../sources/frr/facts.ts';
import { describeProposal, proposeRoles } from '../../sources/frr/propose-roles.ts';
import { listDisabledFeatures } from '../alerts/switched-off.ts';
import { type DoctorInput, isFullyRead } from './input.ts';
import type { AlertsThatCannotFire } from './report.ts';

/** Lists alerts whose collector or insight is disabled, and alerts on a role that no BGP peer has. */
export function listAlertsThatCannotFire(input: DoctorInput): readonly AlertsThatCannotFire[] {
  const { alerts, config, facts, insights, sources, views } = input;
  const frr = config.sources['frr'] as FrrConfig | undefined;
  // The collector `neighbors` exposes the roles, so disabling it is a mistake if roles are configured.
  const isMistake = (source: string, name: string) =>
    source === 'frr' && name === 'neighbors' && roles.some((role) => (frr?.roles[role].length ?? 0) > 0);
  const disabled = listDisabledFeatures(config, sources, insights, alerts).map(
    ({ name, source, ...entry }): AlertsThatCannotFire => ({
      source,
      reason: `${source === 'insights' ? 'insights' : 'collectors'}: ${name}: is false`,
      alerts: entry.alerts,
      intended: !isMistake(source, name),
    }),
  );
  // Roles can only be checked if all routers were read. Another section of the report lists the failures.
  if (!frr || !isFullyRead(views, 'frr')) return disabled;
  const routers = facts.of(frrFacts).map((router) => router.facts);
  const alertsOf = (role: Role) => alerts.filter((alert) => alert.roles.includes(role)).map(({ name }) => name);
  return [...disabled, ...roles.flatMap((role) => checkRole(role, frr, routers, alertsOf(role)))];
}

/** @param alerts alerts on peers with this role */
function checkRole(
  role: Role,
  config: FrrConfig,
  routers: readonly Partial<FrrFacts>[],
  alerts: readonly string[],
): readonly AlertsThatCannotFire[] {
  const entries = config.roles[role];
  const peers = routers.flatMap((router) => router.peers ?? []);
  const hasPeer = peers.some((peer) => peer.role === role);
  if (entries.length === 0) {
    if (alerts.length === 0 || hasPeer) return [];
    return [{ source: 'frr', reason: `roles: ${role}: is empty${proposalFor(role, routers)}`, alerts, intended: true }];
  }
  // One cycle reads the peer groups of at most `neighbors_per_cycle` peers per router.
  const areGroupsKnown = routers.every((router) => (router.peers?.length ?? 0) <= config.neighbors_per_cycle);
  const unmatched = entries.filter(
    (entry) => (areGroupsKnown || typeof entry === 'number') && !peers.some((peer) => matchesEntry(peer, entry)),
  );
  if (unmatched.length === 0) return [];
  const peerIdentifiers = peers.flatMap(({ name, peerGroup = '', remoteAs }) => [name, peerGroup, String(remoteAs)]);
  const suggestions = unmatched.flatMap((entry) => closestMatch(String(entry), peerIdentifiers) ?? []);
  const reason = [
    `roles: ${role}: ${unmatched.join(', ')}: no peer of any router has this AS number, group or name`,
    ...(suggestions.length > 0 ? [`: did you mean ${suggestions.join(', ')}?`] : []),
    ...(hasPeer ? [] : [proposalFor(role, routers)]),
  ].join('');
  return [{ source: 'frr', reason, alerts: hasPeer ? [] : alerts, intended: false }];
}

function proposalFor(role: Role, routers: readonly Partial<FrrFacts>[]): string {
  if (role === 'internal') return '';
  const proposed = proposeRoles(routers)[role];
  return proposed.length === 0 ? '' : `; ${describeProposal(role, proposed)}`;
}
