import type { InstanceFacts } from '../../sources/lxd/facts.ts';
import type { ClusterView } from '../cluster-view.ts';

/**
 * Whether the server would start the instance by itself. `lastPowerRunning` stays true if an evacuation or a shutdown
 * of the host stops the instance, and becomes false if a user stops it or it stops by itself.
 */
export function expectsRunning(instance: InstanceFacts): boolean {
  const { autorestart, autostart, lastPowerRunning, startProtected, stopReason } = instance;
  if (startProtected) return false;
  return (autorestart && (lastPowerRunning || stopReason === 'itself')) || (autostart ?? lastPowerRunning);
}

/** Whether the instance must be running now. A new instance, a copy or an import with `boot.autostart` need not. */
export function isInService(instance: InstanceFacts): boolean {
  if (instance.hangingStart || instance.isMissedByProbe) return true;
  // A pause counts like a requested stop.
  if (instance.stopReason === 'pause') return expectsRunning({ ...instance, lastPowerRunning: false });
  if (instance.startError !== undefined) return true;
  if (instance.neverStarted || instance.isDormant) return false;
  if (instance.isLeftStopped && !instance.startProtected) return true;
  return (
    expectsRunning(instance) || (instance.isExpected === true && instance.lastPowerRunning && !instance.startProtected)
  );
}

/** Whether a user has stopped or paused the instance, or has not started it yet, or it has ended like a job. */
export function isStoppedOnPurpose(instance: InstanceFacts): boolean {
  const { isExpected, state, stopReason } = instance;
  if (isInService(instance)) return false;
  return stopReason ? stopReason === 'pause' || isExpected === false : state === 'stopped';
}

/** A shutdown of the host stops instances without a request too, but leaves `lastPowerRunning` true. */
export const hasEndedByItself = ({ lastPowerRunning, state, stopReason }: InstanceFacts): boolean =>
  stopReason === 'itself' && state === 'stopped' && !lastPowerRunning;

/** The server has not started the instance since it shut down or lost power. */
export const isLeftByServer = (instance: InstanceFacts): boolean =>
  instance.state === 'stopped' &&
  instance.lastPowerRunning &&
  instance.stopReason !== 'maintenance' &&
  !instance.isStopRequested;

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

/** Instances that have stopped by themselves, and that the server does not start again. Excludes those on evacuated members. */
export function selfStoppedInstances(view: ClusterView): readonly InstanceFacts[] {
  const inService = membersInService(view);
  return (view.instances ?? []).filter(
    (instance) => hasEndedByItself(instance) && inService.has(instance.member) && !isInService(instance),
  );
}
