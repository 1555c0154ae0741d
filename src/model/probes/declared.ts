import type { FactsView } from '../../engine/insight.ts';
import type { InstanceFacts } from '../../sources/lxd/facts.ts';
import { probesFacts } from '../../sources/probes/facts.ts';
import { changeInstances } from '../changed-facts.ts';
import { currentList } from '../known-list.ts';
import { timing } from '../timing.ts';
import { isExcused, locateAddress, type ProbeInput } from './probes.ts';

/**
 * A configured probe declares that one of its instances runs. Sets `isMissedByProbe` once all of them
 * have been stopped for longer than a backup needs.
 */
export function withDeclaredInstances(
  { facts, hasSeen, nowMs }: ProbeInput & { readonly nowMs: number },
  stoppedSince: (instance: InstanceFacts) => number | undefined,
): FactsView {
  const isOverdue = (instance: InstanceFacts) => nowMs - (stoppedSince(instance) ?? nowMs) >= timing.instance.shortStop;
  const missed = new Set<InstanceFacts>();
  for (const result of currentList(facts, probesFacts, 'results')) {
    if (result.owner || !result.failure) continue;
    const { instances } = locateAddress(facts, result, hasSeen);
    if (instances.every((instance) => isExcused(result, instance) && isOverdue(instance)))
      for (const instance of instances) missed.add(instance);
  }
  if (missed.size === 0) return facts;
  return changeInstances(facts, (instance) =>
    missed.has(instance) ? { ...instance, isMissedByProbe: true } : instance,
  );
}
