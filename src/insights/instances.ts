import { defineInsight } from '../engine/insight.ts';
import { gauge } from '../engine/metric.ts';
import { type ClusterView, hasKnownState, isRunning, viewCluster } from '../model/cluster-view.ts';
import { instanceName } from '../model/index-of-instances.ts';
import type { InstanceFacts } from '../sources/lxd/facts.ts';

const labels = ['project', 'name', 'member'] as const;

const expectedRunning = gauge('rackwatch_instance_expected_running', {
  help: '1 if LXD or Incus would start the instance at boot.',
  labels,
});
const down = gauge('rackwatch_instance_down', {
  help: '1 if the instance is expected to be running but is not.',
  labels,
});
const displaced = gauge('rackwatch_instance_displaced', {
  help: '1 if the instance has not returned to its member after an evacuation.',
  labels: [...labels, 'origin'],
});

const selfStopped = gauge('rackwatch_instance_ended_by_itself', {
  help: '1 if the instance stopped without a request and is not expected to run.',
  labels,
});

export const instances = defineInsight({
  name: 'instances',
  help: 'Instances that should run and do not, and instances that did not return after an evacuation.',
  metrics: [expectedRunning, down, displaced, selfStopped],
  derive({ facts, emit }) {
    const view = viewCluster(facts);
    for (const instance of view.instances ?? []) {
      if (instance.configUnknown) continue;
      const { member, name, project } = instance;
      const isExpected = expectsRunning(instance);
      emit(expectedRunning, { project, name, member }, isExpected ? 1 : 0);
      if (!hasKnownState(instance, view)) continue;
      emit(down, { project, name, member }, isInService(instance) && !isRunning(instance) ? 1 : 0);
    }
    for (const { member, name, project } of selfStoppedInstances(view)) emit(selfStopped, { project, name, member }, 1);
    for (const { evacuateOrigin: origin = '', member, name, project } of displacedInstances(view))
      emit(displaced, { project, name, member, origin }, 1);
  },
});

/**
 * Whether LXD starts the instance at boot. `lastPowerRunning` stays true if an evacuation stops the instance, and
 * becomes false if a user stops it or it stops by itself.
 */
export const expectsRunning = (instance: InstanceFacts): boolean =>
  !instance.startProtected && (instance.autorestart === true || (instance.autostart ?? instance.lastPowerRunning));

/** Whether the instance must be running now. A new instance or a copy with `boot.autostart` need not. */
export const isInService = (instance: InstanceFacts): boolean => expectsRunning(instance) && !instance.neverStarted;

/** Whether a user has stopped the instance, or has not started it yet. */
export const isStoppedOnPurpose = (instance: InstanceFacts, view: ClusterView): boolean =>
  instance.state === 'stopped' &&
  !isInService(instance) &&
  !view.endedInstances.some((ended) => instanceName(ended) === instanceName(instance));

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
      !expectsRunning(instance) &&
      endedNames.has(instanceName(instance)),
  );
}
