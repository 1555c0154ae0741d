import { isRunning } from '../../../model/cluster-view.ts';
import { instanceThing } from '../../../model/things-of-facts.ts';
import type { InstanceFacts } from '../../../sources/lxd/facts.ts';
import type { States } from './states.ts';

export interface InstanceCounts {
  readonly running: number;
  readonly total: number;
  /** Those of `running` that have lost a service, unless that is accepted. Undefined if there are none. */
  readonly affected?: number | undefined;
}

export function countInstances(instances: readonly InstanceFacts[], states: States): InstanceCounts {
  const running = instances.filter((instance) => isRunning(instance) || instance.isServing);
  const affected = states.hasFaults
    ? running.filter((instance) => states.of(instanceThing(instance)) === 'broken')
    : [];
  return { running: running.length, total: instances.length, affected: affected.length || undefined };
}
