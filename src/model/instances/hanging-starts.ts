import type { FactsView } from '../../engine/insight.ts';
import { lxdFacts } from '../../sources/lxd/facts.ts';
import { changeInstances } from '../changed-facts.ts';
import { knownList } from '../known-list.ts';
import { timing } from '../timing.ts';
import { instanceName } from './index-of-instances.ts';

/** Sets `hangingStart`. In the middle of a restart, an instance looks as if a user had stopped it. */
export function withHangingStarts(facts: FactsView, nowMs: number): FactsView {
  const hanging = knownList(facts, lxdFacts, 'starts')?.filter(
    ({ startedAt }) => nowMs - 1000 * startedAt > timing.instance.maxStart,
  );
  if (!hanging?.length) return facts;
  const byName = new Map(hanging.map((start) => [start.instance, start]));
  return changeInstances(facts, (instance) => {
    const hangingStart = byName.get(instanceName(instance));
    // One operation can start many instances, and ends with the last of them.
    const isDone = hangingStart && instance.state === 'running' && (instance.lastUsedAt ?? 0) > hangingStart.startedAt;
    return hangingStart && !isDone ? { ...instance, hangingStart } : instance;
  });
}
