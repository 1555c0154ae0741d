import type { InstanceFacts } from '../sources/lxd/facts.ts';
import type { ClusterView } from './cluster-view.ts';

/**
 * Whether LXD starts the instance at boot. `lastPowerRunning` stays true if an evacuation stops the instance, and
 * becomes false if a user stops it or it stops by itself.
 */
export const expectsRunning = (instance: InstanceFacts): boolean =>
  !instance.startProtected && (instance.autorestart === true || (instance.autostart ?? instance.lastPowerRunning));

/** Whether the instance must be running now. A new instance or a copy with `boot.autostart` need not. */
export function isInService(instance: InstanceFacts): boolean {
  // A pause counts like a requested stop.
  if (instance.stopReason === 'pause') return expectsRunning({ ...instance, lastPowerRunning: false });
  return instance.startError !== undefined || (expectsRunning(instance) && !instance.neverStarted);
}

/** Whether a user has stopped or paused the instance, or has not started it yet. */
export const isStoppedOnPurpose = (instance: InstanceFacts): boolean =>
  (instance.stopReason ? instance.stopReason === 'pause' : instance.state === 'stopped') && !isInService(instance);

/** A shutdown of the host stops instances without a request too, but leaves `lastPowerRunning` true. */
export const hasEndedByItself = ({ lastPowerRunning, state, stopReason }: InstanceFacts): boolean =>
  stopReason === 'itself' && state === 'stopped' && !lastPowerRunning;

export const hasFailed = (instance: InstanceFacts): boolean =>
  instance.startError !== undefined || hasEndedByItself(instance);

/** Whether an instance that its server no longer reports was stopped before. */
export const wasStopped = (instance: InstanceFacts): boolean =>
  instance.configUnknown
    ? instance.lastKnownState === 'stopped' || instance.isStoredAsStopped === true
    : instance.state === 'error' && !instance.lastPowerRunning && !isInService(instance);

/** An instance stays stopped while its member does not answer. */
export const isIdle = (instance: InstanceFacts): boolean =>
  (wasStopped(instance) && !instance.stopReason) || isStoppedOnPurpose(instance);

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

/** Instances that have stopped by themselves and need not run. Excludes those on evacuated members. */
export function selfStoppedInstances(view: ClusterView): readonly InstanceFacts[] {
  const inService = membersInService(view);
  return (view.instances ?? []).filter(
    (instance) => hasEndedByItself(instance) && inService.has(instance.member) && !isInService(instance),
  );
}
