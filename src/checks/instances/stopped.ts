import type { FactsView } from '../../engine/insight.ts';
import { hasKnownState, isRunning, viewCluster } from '../../model/cluster-view.ts';
import { describeLastFailure } from '../../model/events/lxd.ts';
import { instanceName, instancesByName } from '../../model/instances/index-of-instances.ts';
import { hasEndedByItself, hasFailed, isInService, wasStopped } from '../../model/instances/instances.ts';
import { usesLocalDevice } from '../../model/instances/local-devices.ts';
import { knownList } from '../../model/known-list.ts';
import { powerByMember } from '../../model/members/index-of-members.ts';
import { memberThatMoves, type Phase, phaseOf } from '../../model/members/maintenance.ts';
import { networkOfNic } from '../../model/network/index-of-networks.ts';
import { instancesOfRouters } from '../../model/redundancy/survival/absences.ts';
import type { Thing } from '../../model/things.ts';
import { thingId, thingOf } from '../../model/things.ts';
import { instanceThing, programThing } from '../../model/things-of-facts.ts';
import { frrFacts } from '../../sources/frr/facts.ts';
import { haproxyFacts } from '../../sources/haproxy/facts.ts';
import { type InstanceFacts, lxdFacts } from '../../sources/lxd/facts.ts';
import type { CheckContext, WatchedTarget } from '../framework/check.ts';
import type { DelayRule } from '../framework/delay-rules.ts';
import { dependingOn, type Fault } from '../framework/finding.ts';
import { findEarlierFaults } from '../members/earlier-faults.ts';
import { copyHints, describeFrozen } from './frozen.ts';
import { networkIds } from './port-faults.ts';

export const instanceFields = (instance: InstanceFacts) => ({
  thing: instanceThing(instance),
  name: instanceName(instance),
  labels: { project: instance.project, name: instance.name },
  member: instance.member,
  dependsOn: [
    thingId('server', instance.member),
    // Lists both forms of the pool id: with the member for a local pool, and without it for a shared pool.
    ...instance.pools.flatMap((pool) => [thingId('pool', instance.member, pool), thingId('pool', pool)]),
  ],
});

/**
 * Reports instances that should be running but are not, or whose state is unknown. An instance on a powered-off member
 * is down. If its member has power but does not answer, the instance may still run.
 */
export function findDownInstances(context: CheckContext): readonly Fault[] {
  const { check, facts, previousFindings = [] } = context;
  const view = viewCluster(facts);
  const phases = new Map(view.members?.map((member) => [member.name, phaseOf(member, view)]));
  const wasDownBefore = findEarlierFaults(context);
  const wereDown = new Set(
    previousFindings.filter((one) => one.isOutOfService || one.check === check).map(({ thing }) => thing),
  );
  // The failure of a server does not affect an instance that its owner has stopped.
  const inUse = view.instances?.filter(
    (one) => !wasStopped(one) || (wereDown.has(instanceThing(one).id) && one.stopReason !== 'unknown'),
  );
  const inDoubt = inUse?.filter(({ isServing }) => !isServing);
  return (inDoubt ?? []).flatMap((instance): Fault[] => {
    const hasPower = powerByMember(facts).get(instance.member) !== false;
    const isKnown = hasKnownState(instance, view);
    if (isKnown && ((hasPower && isRunning(instance)) || !isInService(instance))) return [];
    const fields = instanceFields(instance);
    const { name, thing } = fields;
    const lostService = describeLastUnit(instance, context);
    const isEvacuated = phases.get(instance.member) === 'evacuated';
    if (!isKnown && hasPower && !(lostService && isEvacuated))
      return [
        {
          ...fields,
          state: 'unknown',
          text: `the state of ${name} is unknown`,
          plural: 'instances have an unknown state',
        },
      ];
    const member = memberThatStopped(instance, phases, facts);
    const server = thingId('server', member ?? instance.member);
    const networks = instance.nics.flatMap((nic) =>
      networkIds({ instance, nic, network: networkOfNic(facts, instance, nic) }),
    );
    const down = {
      ...dependingOn(fields, [...networks, ...(member === instance.member ? [] : [server])]),
      isOutOfService: true,
    };
    if (member === undefined || lostService || wasDownBefore({ check, thing: thing.id }, server))
      return [
        {
          ...down,
          state: 'broken',
          text: `${name} is down`,
          plural: 'instances are down',
          mayBeRequested: mayBeRequested(instance, isKnown),
          ...describeReason(instance, isKnown, facts),
          ...quoteLastFailure(instance, facts),
          ...lostService,
        },
      ];
    return [
      {
        ...down,
        state: 'degraded',
        text: `${name} is stopped for the maintenance`,
        plural: 'instances are stopped for the maintenance',
      },
    ];
  });
}

/** Nobody has asked for an instance to stay stopped after an evacuation or a restore. */
function mayBeRequested(instance: InstanceFacts, isKnown: boolean): boolean {
  const { hangingStart, state, stopReason } = instance;
  const isStopped = isKnown && !isRunning(instance) && state !== 'error';
  return isStopped && !hasFailed(instance) && !hangingStart && stopReason !== 'maintenance';
}

/** The error that a message quotes. */
export function quoteLastFailure(instance: InstanceFacts, facts: FactsView): Pick<Fault, 'details'> {
  const error = instance.startError ?? describeLastFailure(facts, instance);
  return error === undefined ? {} : { details: [error] };
}

const hints = {
  failedStart: ['Its last start has failed', 'Their last starts have failed'],
  crash: ['It has stopped by itself', 'They have stopped by themselves'],
  leftStopped: [
    'It was not started again after the planned work',
    'They were not started again after the planned work',
  ],
  probed: ['It is stopped, but a configured probe needs it', 'They are stopped, but configured probes need them'],
  maintenance: ['An evacuation or a restore has left it stopped', 'An evacuation or a restore has left them stopped'],
  noAutostart: [
    'With boot.autostart=false, it does not start with its server',
    'With boot.autostart=false, they do not start with their server',
  ],
  frozen: copyHints,
  error: ['Its processes may still run', 'Their processes may still run'],
} as const;

export const pluralStopHints: ReadonlyMap<string, string> = new Map<string, string>(Object.values(hints));

function describeReason(instance: InstanceFacts, isKnown: boolean, facts: FactsView): Partial<Fault> {
  const { autostart, hangingStart, lastPowerRunning, startError, state, stopReason } = instance;
  const name = instanceName(instance);
  if (hangingStart)
    return {
      action: 'Wait for the operation, or cancel it',
      hint: `The operation "${hangingStart.description}" has not ended`,
      possibleCauses: [thingId('operation', hangingStart.member, hangingStart.description)],
    };
  if (state === 'frozen') return describeFrozen(instance, facts);
  if (startError !== undefined) return { hint: hints.failedStart[0] };
  if (hasEndedByItself(instance)) return { hint: hints.crash[0] };
  if (instance.isLeftStopped) return { hint: hints.leftStopped[0] };
  if (stopReason === 'maintenance') return { hint: hints.maintenance[0] };
  if (instance.isMissedByProbe && state === 'stopped') return { hint: hints.probed[0] };
  if (state === 'stopped' && lastPowerRunning && autostart === false) return { hint: hints.noAutostart[0] };
  if (state !== 'error' || !isKnown) return {};
  return {
    text: `${name} is in the state Error`,
    plural: 'instances are in the state Error',
    hint: hints.error[0],
    action: 'Read the log of the instance, and restart it with --force',
  };
}

/** An instance that reboots, or has `boot.autorestart`, is listed as stopped for some seconds. */
export const whileItMayRestart: DelayRule = ({ name }, { facts, nowMs }) => {
  const instance = instancesByName(facts).get(name);
  if (!instance || !hasEndedByItself(instance)) return undefined;
  const afterMs = instance.kind === 'container' ? 5000 : 15_000;
  const { ageSeconds = 0 } = facts.of(lxdFacts).find((target) => target.facts.instances) ?? {};
  const isRecent = nowMs - 1000 * ageSeconds - (instance.stoppedAtMs ?? Number.NEGATIVE_INFINITY) < afterMs;
  return isRecent ? { afterMs, ageSeconds, state: 'info', includesEffects: true } : undefined;
};

/** The member whose maintenance has stopped the instance, for its duration or for a move. */
function memberThatStopped(
  instance: InstanceFacts,
  phases: ReadonlyMap<string, Phase | 'none' | undefined>,
  facts: FactsView,
): string | undefined {
  const { member } = instance;
  const moving = memberThatMoves(facts, instance);
  return moving ?? (phases.get(member) === 'evacuated' && !shouldHaveMoved(instance, facts) ? member : undefined);
}

/** An evacuation also leaves an instance behind if it finds no destination. */
function shouldHaveMoved(instance: InstanceFacts, facts: FactsView): boolean {
  const { configUnknown, evacuate = 'auto', parentBridges, pools } = instance;
  if (evacuate !== 'auto') return evacuate.endsWith('migrate');
  const isShared = (name: string) =>
    knownList(facts, lxdFacts, 'pools')?.some((pool) => pool.name === name && pool.shared);
  return (
    !configUnknown && !usesLocalDevice(facts, instance) && !parentBridges && pools.length > 0 && pools.every(isShared)
  );
}

/** The outage if the instance is a router or a load balancer, and no other one answers. */
function describeLastUnit(
  instance: InstanceFacts,
  { facts, previousFindings = [], targets }: CheckContext,
): Pick<Fault, 'brief' | 'affectsAll' | 'cuts'> | undefined {
  const isInstance = (other?: Pick<InstanceFacts, 'name' | 'project'>) =>
    other?.name === instance.name && other.project === instance.project;
  // After a timeout, another one may still work.
  const isInDoubt = ({ id }: Thing) =>
    !previousFindings.some(({ isUnconfirmed, thing }) => thing === id && !isUnconfirmed);
  const routers = instancesOfRouters(facts);
  const mayRoute = ({ lacksRecentRead, source, target, timeout, up }: WatchedTarget) =>
    source === frrFacts.source &&
    (up ||
      lacksRecentRead ||
      (timeout && !isInstance(routers.get(target)) && isInDoubt(thingOf('target', source, target))));
  if ([...routers.values()].some(isInstance) && !targets.some(mayRoute))
    return { brief: 'no router is left', affectsAll: true, cuts: 'routers' };
  const balancers = facts.of(haproxyFacts).map((target) => target.facts);
  const mayBalance = ({ answers, hasTimedOut, service }: (typeof balancers)[number]) =>
    service && (answers || (hasTimedOut && !isInstance(service) && isInDoubt(programThing('HAProxy', service))));
  const isLastBalancer = balancers.some(({ service }) => isInstance(service)) && !balancers.some(mayBalance);
  const areAllRead = targets.filter(({ source }) => source === haproxyFacts.source).length === balancers.length;
  return isLastBalancer && areAllRead ? { brief: 'no load balancer is left' } : undefined;
}
