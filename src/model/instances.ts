import type { FactsView } from '../engine/insight.ts';
import type { InstanceFacts } from '../sources/lxd/facts.ts';
import { type ClusterView, viewCluster } from './cluster-view.ts';
import { instanceName } from './index-of-instances.ts';

/**
 * Whether LXD starts the instance at boot. `lastPowerRunning` stays true if an evacuation stops the instance, and
 * becomes false if a user stops it or it stops by itself.
 */
export const expectsRunning = (instance: InstanceFacts): boolean =>
  !instance.startProtected && (instance.autorestart === true || (instance.autostart ?? instance.lastPowerRunning));

/** Whether the instance must be running now. A new instance or a copy with `boot.autostart` need not. */
export const isInService = (instance: InstanceFacts): boolean =>
  instance.startError !== undefined || (expectsRunning(instance) && !instance.neverStarted);

/** Whether a user has stopped the instance, or has not started it yet. */
export const isStoppedOnPurpose = (instance: InstanceFacts, view: ClusterView): boolean =>
  instance.state === 'stopped' &&
  !isInService(instance) &&
  !view.endedInstances.some((ended) => instanceName(ended) === instanceName(instance));

/** Whether an instance that its server no longer reports was stopped before. */
export const wasStopped = (instance: InstanceFacts): boolean =>
  instance.configUnknown
    ? instance.lastKnownState === 'stopped'
    : instance.state === 'error' && !instance.lastPowerRunning && !isInService(instance);

/** An instance stays stopped while its member does not answer. */
export const isIdle = (facts: FactsView, instance: InstanceFacts): boolean =>
  wasStopped(instance) || isStoppedOnPurpose(instance, viewCluster(facts));

/** Instances that have not returned after an evacuation, although their member is online and not in maintenance. */
export function displacedInstances(view: ClusterView): readonly InstanceFacts[] {
  const inService = membersInService(view);
  return (view.instances ?? []).filter(
    ({ configUnknown, evacuateOrigin: origin, member, state }) =>
      !configUnknown && state !== 'error' && origin !== undefined && origin !== member && inService.has(origin),
  );
}

/** Members that are online and not in maintenance, so their instances should have returned. */
function membersInService({ maintenance, members }: ClusterView): ReadonlySet<string> {
  if (!maintenance || !members) return new Set();
  const inMaintenance = new Set(maintenance.map(({ member }) => member));
  const onlineNames = members.filter(({ status }) => status === 'online').map(({ name }) => name);
  return new Set(onlineNames.filter((name) => !inMaintenance.has(name)));
}

/**
 * Instances that stopped without a stop request. Excludes instances on evacuated members, and instances stopped by a
 * host shutdown or an evacuation, which leave `lastPowerRunning` true.
 */
export function selfStoppedInstances(view: ClusterView): readonly InstanceFacts[] {
  const inService = membersInService(view);
  const endedNames = new Set(view.endedInstances.map(instanceName));
  return (view.instances ?? []).filter(
    (instance) =>
      instance.state === 'stopped' &&
      inService.has(instance.member) &&
      !instance.lastPowerRunning &&
      !isInService(instance) &&
      endedNames.has(instanceName(instance)),
  );
}
