import type { FactsView } from '../../engine/insight.ts';
import { homeMemberOf, instancesByName } from '../../model/instances/index-of-instances.ts';
import { findCables } from '../../model/network/cables.ts';
import { instancesOfRouters } from '../../model/redundancy/survival/absences.ts';
import { partOf, thingId, thingOf } from '../../model/things.ts';
import { instanceThing } from '../../model/things-of-facts.ts';
import { bmcFacts } from '../../sources/bmc/facts.ts';
import { frrFacts } from '../../sources/frr/facts.ts';
import { probesFacts } from '../../sources/probes/facts.ts';
import type { CheckInput, Find, WatchedTarget } from '../framework/check.ts';
import { actionWithHint, type Fault, type NamedFault } from '../framework/finding.ts';
import { awaitedIf } from '../framework/missing-input.ts';
import { hasClusterPinMismatch, newCertificateOf } from './new-certificate.ts';
import { overloadOf } from './overload.ts';
import { findSilentServers, lxdTargetsOf } from './silent-servers.ts';
import { explainSilentCluster } from './stopped-daemons.ts';
import { partsOf } from './targets.ts';

export type Causes = Required<Pick<Fault, 'dependsOn' | 'possibleCauses'>>;

/** Possible causes of an unreachable target: the server or instance that hosts it, or the switch port of a BMC. */
function listCauses({ source, target }: WatchedTarget, facts: FactsView): Causes {
  // An nginx target is named PROJECT/INSTANCE/MEMBER, without the parts that are unknown.
  const path = target.split('/');
  const instance =
    source === frrFacts.source
      ? instancesOfRouters(facts).get(target)
      : instancesByName(facts).get(path.slice(0, 2).join('/'));
  const cables = source === bmcFacts.source ? findCables(facts) : [];
  return {
    dependsOn: instance
      ? [thingId('server', homeMemberOf(instance)), instanceThing(instance).id]
      : [thingId('server', path.at(-1) ?? target)],
    possibleCauses: cables
      .filter(({ device, isUpAtSwitch, member }) => device === 'bmc' && member === target && !isUpAtSwitch)
      .map((cable) => thingId('port', cable.switch, cable.ifName)),
  };
}

/** Completes a sentence about a target that answers, but not with an acceptable TLS connection. */
export function describeTlsError(watched: WatchedTarget): string | undefined {
  const { tlsError } = watched;
  if (tlsError?.kind !== 'pin') return tlsError && 'fails the TLS handshake or the check of its certificate';
  const remedy = hasClusterPinMismatch(watched) ? ' (run "rackwatch trust")' : '';
  return `has another certificate than the pinned one${remedy}`;
}

function describeProblem(watched: WatchedTarget, name: string): string {
  const { isOutdated, lacksRecentRead, profile, source, target } = watched;
  // The names of their targets, such as `derived`, mean nothing to the reader.
  if (lacksRecentRead && source === probesFacts.source)
    return `the probes have not run ${isOutdated ? 'recently' : 'yet'}`;
  // The `instances` target is not a daemon, but a list that the server returns.
  const subject = target === 'instances' ? `the list of instances of ${profile.title}` : name;
  if (lacksRecentRead) return `${subject} ${isOutdated ? 'has not been read recently' : 'has not been read yet'}`;
  if (watched.otherServer) return `${subject} cannot be read, because the server runs ${watched.otherServer}`;
  const refusal = describeTlsError(watched) ?? (watched.loginError && 'rejects the login');
  if (refusal) return `${target === 'instances' ? profile.title : name} ${refusal}`;
  return `${subject} ${target === 'instances' ? 'cannot be read' : 'does not answer'}`;
}

const describeLoginError = ({ loginError, source }: WatchedTarget): Partial<Fault> =>
  loginError === undefined
    ? {}
    : { ...actionWithHint(`Check the credentials in sources.${source}, then reload rackwatch`), details: [loginError] };

function describeUnreachable(
  watched: WatchedTarget,
  { dependsOn, possibleCauses }: Causes,
  clusterFault: Partial<Fault> | undefined,
): readonly NamedFault[] {
  const { isOutdated, lacksRecentRead, profile, source, target, timeout, tlsError } = watched;
  const name = target === 'cluster' || target === source ? profile.title : `${profile.title} ${target}`;
  const thing = thingOf('target', source, target);
  const text = clusterFault?.text ?? describeProblem(watched, name);
  // For a member, a BMC or a switch, the target's name is also the value of the `member` or `switch` label.
  const labels = { source, target, member: target, switch: target };
  const common = {
    name,
    text,
    awaitsFirstRead: lacksRecentRead,
    possibleCauses: [...possibleCauses, ...overloadOf(watched), ...newCertificateOf(watched)],
    labels,
    ...(timeout && { timeout }),
    ...describeLoginError(watched),
    ...(tlsError && { details: [tlsError.message] }),
  };
  // If the LXD target `cluster` is unreachable, it counts as the cause for the other unreachable LXD targets.
  const clusterTargetId = thingId('target', source, 'cluster');
  const check = profile.unreachableAlert(target);
  return [
    ...partsOf(watched).map((part, index): NamedFault => {
      const unknownPart = { ...common, check, part, state: 'unknown' } as const;
      return index === 0
        ? { ...unknownPart, thing, dependsOn: [clusterTargetId, ...dependsOn], isOutOfService: true, ...clusterFault }
        : { ...unknownPart, thing: partOf(thing, part), dependsOn: [thing.id] };
    }),
    {
      ...common,
      check: 'TargetSilent',
      labels: { ...labels, absent: source === 'node' ? target : '' },
      part: 'watching',
      state: lacksRecentRead && !isOutdated ? 'unknown' : 'degraded',
      thing,
      dependsOn: [clusterTargetId, thing.id, ...dependsOn],
    },
  ];
}

/** The finding for LXD's `cluster` target describes the state of all servers. Undefined for any other target. */
function describeCluster(watched: WatchedTarget, input: CheckInput): Partial<Fault> | undefined {
  if (watched.target !== 'cluster' || !lxdTargetsOf(input).includes(watched)) return undefined;
  return { ...findSilentServers(input)?.fault, ...explainSilentCluster(watched, input) };
}

/**
 * If no server has answered since rackwatch restarted, the members have no targets yet. Each of them then gets a copy
 * of the `cluster` target's state.
 */
function listUndiscoveredMembers({ targets, undiscovered = [] }: CheckInput): readonly WatchedTarget[] {
  const members: WatchedTarget[] = [];
  for (const { name, source } of undiscovered) {
    const cluster = targets.find((watched) => watched.source === source && watched.target === 'cluster');
    if (cluster && !cluster.lacksRecentRead) members.push({ ...cluster, target: name });
  }
  return members;
}

/** Reports the unreachable targets that belong to the running check. The parts that they cover become `unknown`. */
export const findUnreachableTargets: Find = (context) => {
  const { check, facts, targets } = context;
  return [...targets, ...listUndiscoveredMembers(context)]
    .filter(({ hasAnswered, up }) => !up && !hasAnswered)
    .filter(({ profile, target }) => check === 'TargetSilent' || check === profile.unreachableAlert(target))
    .flatMap((target) => describeUnreachable(target, listCauses(target, facts), describeCluster(target, context)))
    .filter((finding) => finding.check === check);
};

export const untilDiscovered = awaitedIf(({ thing }, { undiscovered = [] }) =>
  undiscovered.some(({ name, source }) => thingId('target', source, name) === thing),
);
