import { viewCluster } from '../../model/cluster-view.ts';
import { DEFAULT_VOTER_COUNT, isVoter } from '../../model/redundancy/services/lxd.ts';
import { thingId } from '../../model/things.ts';
import type { CheckInput, WatchedTarget } from '../framework/check.ts';
import { enumerate, type Fault } from '../framework/finding.ts';
import { awaitedIf } from '../framework/missing-input.ts';
import {
  findSilentServers,
  forwardedMembers,
  isAlive,
  lxdTargetsOf,
  MAX_NAMES,
  refusesConnections,
  rememberedMembers,
} from './silent-servers.ts';

const namesOf = (members: readonly WatchedTarget[]): readonly string[] => members.map(({ target }) => target).sort();
const listNames = (members: readonly WatchedTarget[]): string => enumerate(namesOf(members), MAX_NAMES);

/** A server that refuses connections has power and a network, so the advice is only about its daemon. */
const daemonAdvice = ({ profile }: WatchedTarget, servers: string): string =>
  `Check the ${profile.title} daemon on ${servers}, where connections are refused`;

/** Undefined unless the member's own address refuses connections. */
export function adviseOnMember(input: Pick<CheckInput, 'targets'>, member: string): string | undefined {
  const memberTarget = lxdTargetsOf(input).find(({ target }) => target === member);
  return memberTarget && refusesConnections(memberTarget) ? daemonAdvice(memberTarget, member) : undefined;
}

/** While the member list can't be read, works out the cause and the advice from how each member's address responds. */
export function explainSilentCluster(cluster: WatchedTarget, input: CheckInput): Partial<Fault> {
  if (cluster.lacksRecentRead || isAlive(cluster)) return {};
  const names = rememberedMembers(input);
  const directMembers = names.filter((name) => !forwardedMembers(input).includes(name));
  const members = lxdTargetsOf(input).filter(
    ({ lacksRecentRead, target }) => !lacksRecentRead && directMembers.includes(target),
  );
  const refusing = members.filter(refusesConnections);
  // Without a quorum, requests to a running daemon time out too, so a timeout only counts while another daemon answers.
  const down = members.some(isAlive) ? members.filter((member) => !isAlive(member)) : refusing;
  // If all daemons are down, they may be restarting for an upgrade, which ClusterSilent's delay allows for.
  if (down.length < names.length && breaksQuorum(namesOf(down), input)) return describeLostQuorum(cluster, down);
  if (refusing.length > 0) return { action: daemonAdvice(cluster, listNames(refusing)) };
  if (directMembers.length < names.length)
    return {
      action: `Check the connection to the endpoints of ${cluster.profile.title}, then the servers behind them`,
    };
  const [serverName = 'the server'] = names.length === 1 ? names : [];
  return cluster.closedSocket ? { action: daemonAdvice(cluster, serverName) } : {};
}

function breaksQuorum(down: readonly string[], input: CheckInput): boolean {
  const voters = viewCluster(input.facts).members?.filter(isVoter);
  // The roles expire with the last list of members. After that, any member may be one of the usual three voters.
  const lostVoters = voters?.filter(({ name }) => down.includes(name)).length ?? down.length;
  return (
    lostVoters > 0 &&
    2 * lostVoters >= (voters?.length ?? Math.min(rememberedMembers(input).length, DEFAULT_VOTER_COUNT))
  );
}

function describeLostQuorum(cluster: WatchedTarget, down: readonly WatchedTarget[]): Partial<Fault> {
  const { title } = cluster.profile;
  const refusing = down.filter(refusesConnections);
  const problem = refusing.length === down.length ? 'is down' : 'does not answer';
  return {
    state: 'broken',
    silence: 'api',
    text: `the cluster database has no quorum, because ${title} ${problem} on ${listNames(down)}`,
    action:
      refusing.length > 0
        ? `Start the ${title} daemon on ${listNames(refusing)}`
        : `Check the power and the network of ${listNames(down)}, then ${title}`,
    missingVoters: namesOf(down),
    dependsOn: namesOf(down).map((name) => thingId('server', name)),
  };
}

/**
 * Keeps the finding about a lost quorum until the cluster or a missing voter answers. The check alone can lose its
 * evidence: a surviving daemon can start to time out too, and after rackwatch restarts, the members have no targets.
 */
export const untilVotersReturn = awaitedIf(({ isUnconfirmed, missingVoters }, context) => {
  if (!missingVoters || isUnconfirmed || findSilentServers(context)?.fault.silence === 'total') return false;
  const awaited = lxdTargetsOf(context).filter(({ target }) => target === 'cluster' || missingVoters.includes(target));
  return awaited.length > 0 && !awaited.some(isAlive);
});
