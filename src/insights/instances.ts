import { defineInsight } from '../engine/insight.ts';
import { type Emit, gauge } from '../engine/metric.ts';
import { type ClusterView, hasKnownState, isRunning, viewCluster } from '../model/cluster-view.ts';
import {
  displacedInstances,
  expectsRunning,
  hasFailed,
  isInService,
  selfStoppedInstances,
} from '../model/instances/instances.ts';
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
const failed = gauge('rackwatch_instance_failed', {
  help: '1 if the instance is down because it has stopped by itself or has failed to start.',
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
  metrics: [expectedRunning, down, failed, displaced, selfStopped],
  derive({ facts, emit }) {
    const view = viewCluster(facts);
    for (const instance of view.instances ?? []) if (!instance.configUnknown) emitInstance(emit, instance, view);
    for (const { member, name, project } of selfStoppedInstances(view)) emit(selfStopped, { project, name, member }, 1);
    for (const { evacuateOrigin: origin = '', member, name, project } of displacedInstances(view))
      emit(displaced, { project, name, member, origin }, 1);
  },
});

function emitInstance(emit: Emit, instance: InstanceFacts, view: ClusterView): void {
  const { member, name, project } = instance;
  const isExpected = expectsRunning(instance);
  emit(expectedRunning, { project, name, member }, isExpected ? 1 : 0);
  if (!hasKnownState(instance, view)) return;
  const isDown = isInService(instance) && !isRunning(instance);
  emit(down, { project, name, member }, isDown ? 1 : 0);
  if (isDown && hasFailed(instance)) emit(failed, { project, name, member }, 1);
}
