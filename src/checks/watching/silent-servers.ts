import { blockedDatabaseDisks } from '../../model/members/hosts.ts';
import { powerByMember } from '../../model/members/index-of-members.ts';
import { listProbes, type PlacedProbe } from '../../model/probes/probes.ts';
import { thingId } from '../../model/things.ts';
import { cephFacts } from '../../sources/ceph/facts.ts';
import { FORWARDED_MEMBER, lxdFacts } from '../../sources/lxd/facts.ts';
import type { CheckInput, WatchedTarget } from '../framework/check.ts';
import { enumerate, type Fault } from '../framework/finding.ts';
import { targetsOf } from '../framework/missing-input.ts';

export const MAX_NAMES = 5;

/** Describes a cluster in which LXD or Incus doesn't answer on any server. */
export interface SilentServers {
  /** Id of the `cluster` target, whose finding reports the fault. */
  readonly thing: string;
  readonly fault: Pick<Fault, 'text' | 'silence' | 'possibleCauses'>;
  /** The probes that have failed together with the servers. */
  readonly lostProbes: readonly PlacedProbe[];
}

export const rememberedMembers = ({ remembered }: Pick<CheckInput, 'remembered'>): readonly string[] =>
  [...new Set(remembered?.('member'))].sort();

/** Members that are read through another endpoint. Their silence means nothing while that endpoint is silent. */
export const forwardedMembers = ({ remembered }: Pick<CheckInput, 'remembered'>): readonly string[] =>
  remembered?.(FORWARDED_MEMBER) ?? [];

export const lxdTargetsOf = (input: Pick<CheckInput, 'targets'>): readonly WatchedTarget[] =>
  targetsOf(input, lxdFacts);

export function findSilentServers(input: CheckInput): SilentServers | undefined {
  const { facts, targets } = input;
  const lxdTargets = lxdTargetsOf(input);
  const cluster = lxdTargets.find(({ target }) => target === 'cluster');
  if (!cluster || cluster.lacksRecentRead || lxdTargets.some(isAlive)) return undefined;
  const probes = listProbes(input);
  const isServing = probes.some(
    ({ failure, instances, owner, publication }) => !failure && (owner || publication || instances.length > 0),
  );
  const lostProbes = isServing ? [] : probes.filter((probe) => hasFailedWithServer(probe, lxdTargets, input));
  const isCutOff = probes.some(lacksRoute) && probes.every(({ condition }) => !['passes', 'fails'].includes(condition));
  const names = rememberedMembers(input);
  const areOff = names.length > 0 && names.every((name) => powerByMember(facts).get(name) === false);
  const daemons = targets.filter(
    ({ lacksRecentRead, source, target }) =>
      ['ceph', 'ovn', 'frr'].includes(source) || (source === 'node' && !lacksRecentRead && names.includes(target)),
  );
  const answers = ({ hasAnswered, source, up }: WatchedTarget) =>
    hasAnswered || (up && !(source === 'ceph' && areMonitorsSilent(input)));
  const forwarded = names.filter((name) => forwardedMembers(input).includes(name));
  // Routers in instances are read through the same endpoint as forwarded members, so their silence proves nothing.
  const otherDaemons = daemons.filter(({ source }) => source !== 'frr' || forwarded.length === 0);
  // A silent API alone proves nothing about the servers.
  const isAllSilent = lostProbes.length + otherDaemons.length > 0 && !daemons.some(answers);
  const isTotal = areOff || (isAllSilent && !isServing && !isCutOff);
  const api = describeApi(cluster.profile.title, names, forwarded);
  const text = isCutOff ? `the host of rackwatch has no route or link, and ${api}` : api;
  const disks = names.flatMap((name) => blockedDatabaseDisks(facts, name));
  // Blocked disks only explain the silence if they leave the database without a majority.
  const possibleCauses = 2 * disks.length >= names.length ? disks : [];
  return {
    thing: thingId('target', cluster.source, cluster.target),
    fault: isTotal
      ? {
          silence: 'total',
          text: !areOff && lxdTargets.every(({ closedSocket }) => closedSocket) ? api : describeServers(names, areOff),
        }
      : { silence: 'api', text, possibleCauses },
    lostProbes,
  };
}

/** The Ceph target stays up for a while on the manager's last metrics, so `up` alone doesn't show that Ceph answers. */
export const areMonitorsSilent = ({ facts }: CheckInput): boolean =>
  facts.of(cephFacts).some(({ facts: { mons } }) => mons?.mons.every(({ reachable }) => !reachable));

export const isAlive = ({ denied, loginError, otherServer, tlsError, up }: WatchedTarget): boolean =>
  up || (otherServer ?? tlsError ?? loginError) !== undefined || denied.length > 0;

/**
 * A refused TCP connection means that the server runs, but its daemon doesn't. A closed unix socket doesn't count: it
 * belongs to the local daemon, and says nothing about the members to which that daemon forwards requests.
 */
export const refusesConnections = ({ closedSocket }: WatchedTarget): boolean => closedSocket === 'tcp';

const lacksRoute = ({ failure }: PlacedProbe): boolean => failure?.step === 'connect' && failure.isLocal === true;

/** If the cluster doesn't answer, a proxy in front of it returns status 502 or higher. */
const isSilent = ({ failure, status = 0 }: PlacedProbe): boolean =>
  failure?.step === 'connect' ? !failure.isRefused : failure?.isTimeout || failure?.step === 'resolve' || status >= 502;

/** A daemon that shuts down stops its instances first, so probes can fail this long before the API does. */
const SHUTDOWN_MS = 60_000;

/** A probe that was already failing before the servers went silent has another cause, such as a stopped instance. */
function hasFailedWithServer(
  probe: PlacedProbe,
  lxdTargets: readonly WatchedTarget[],
  { nowMs, previousFindings = [] }: CheckInput,
) {
  if (probe.condition !== 'fails') return false;
  const previous = previousFindings.find(
    ({ ifConfirmed, state, thing }) => thing === probe.thing.id && (ifConfirmed?.state ?? state) === 'broken',
  );
  if (previous?.cause?.check === 'ClusterSilent') return true;
  const hasFailedEarlier = previous && nowMs - previous.sinceMs > SHUTDOWN_MS;
  // A server that rejects a request is still running, and a slow API doesn't explain the rejection.
  if (!isSilent(probe) && (hasFailedEarlier || lxdTargets.some(({ timedOut }) => timedOut.length > 0))) return false;
  if (previous?.check === 'ProbePathCut') return true;
  const { passedAtMs } = probe;
  // `maxAgeMs` is how long the last list of instances stays valid.
  if (passedAtMs !== undefined) return lxdTargets.some(({ maxAgeMs }) => nowMs - passedAtMs <= maxAgeMs);
  // Members have no targets if rackwatch has started during the outage.
  return !previous && lxdTargets.every(({ target }) => target === 'cluster' || target === 'instances');
}

function describeApi(title: string, names: readonly string[], forwarded: readonly string[]): string {
  const directMembers = names.filter((name) => !forwarded.includes(name));
  const subject = directMembers.length > 0 ? `${title} on ${enumerate(directMembers, MAX_NAMES)}` : title;
  if (forwarded.length === 0) return `${subject} does not answer`;
  const silence = directMembers.length > 0 ? `${subject} does not answer` : `no endpoint of ${title} answers`;
  return `${silence}, so ${enumerate(forwarded, MAX_NAMES)} cannot be read`;
}

function describeServers(names: readonly string[], areOff: boolean): string {
  if (names.length === 0) return 'no server answers';
  if (names.length === 1) return `${names[0]} ${areOff ? 'is powered off' : 'does not answer'}`;
  return `${enumerate(names, MAX_NAMES)} ${areOff ? 'are powered off' : 'do not answer'}`;
}
