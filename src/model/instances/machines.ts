import type { FactsView } from '../../engine/insight.ts';
import { type InstanceFacts, lxdFacts } from '../../sources/lxd/facts.ts';
import { isRunning } from '../cluster-view.ts';
import { currentList } from '../known-list.ts';
import { oncePerView } from '../once-per-view.ts';
import { instanceName, instancesByName } from './index-of-instances.ts';

/** `PROJECT/NAME` of the virtual machines whose CPU and memory are unknown. */
export const machinesWithoutAgent = oncePerView(
  (facts): ReadonlySet<string> => new Set(currentList(facts, lxdFacts, 'withoutAgent')),
);

/**
 * Whether a virtual machine runs without an answering agent.
 * @param name `PROJECT/NAME`
 */
export function lacksAgent(facts: FactsView, name: string): boolean {
  const instance = instancesByName(facts).get(name);
  return machinesWithoutAgent(facts).has(name) && (!instance || isRunning(instance));
}

const totalMemories = oncePerView(
  (facts) =>
    new Map(currentList(facts, lxdFacts, 'memoryWithoutCache').map((usage) => [instanceName(usage), usage.totalBytes])),
);

/** The memory that an instance can use. The kernel of a virtual machine keeps a part of the limit for itself. */
export const usableMemory = (facts: FactsView, instance: InstanceFacts): number | undefined =>
  (instance.kind === 'virtual-machine' && totalMemories(facts).get(instanceName(instance))) ||
  instance.memoryLimitBytes;
