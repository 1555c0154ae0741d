import type { CheckInput } from '../../../checks/framework/check.ts';
import type { FactsView } from '../../../engine/insight.ts';
import type { Memory } from '../../../engine/memory.ts';
import { changeInstances } from '../../../model/changed-facts.ts';
import { hasKnownState, isRunning, viewCluster } from '../../../model/cluster-view.ts';
import { isAllowedToStop } from '../../../model/instances/exceptions.ts';
import {
  allInstances,
  instanceName,
  instancesByName,
  knownInstances,
} from '../../../model/instances/index-of-instances.ts';
import { hasFailed, isInService } from '../../../model/instances/instances.ts';
import type { InstanceFacts } from '../../../sources/lxd/facts.ts';
import type { PlannedWork } from './work.ts';
import { WorkScope } from './work-scope.ts';

/* A requested stop normally excuses an instance until its next start. During planned work, that ends with the work. */

/** The announcements whose instances have been listed. */
const BEGUN = 'begun_work';
/** By instance: the end of its work, whether its reminder has begun, and the thing of that work. */
const AWAITED = 'awaited_after_work';

interface Awaited {
  readonly fromMs: number;
  /** Further work then mutes the reminder like any other fault, instead of hiding it. */
  readonly isDue: boolean;
  readonly thing: string;
}

function readAwaited(memory: Memory): Map<string, Awaited> {
  const awaited = new Map<string, Awaited>();
  for (const [name, value] of memory.get(AWAITED)) {
    const [fromMs, isDue, ...thing] = value.split(' ');
    awaited.set(name, { fromMs: Number(fromMs), isDue: isDue === 'true', thing: thing.join(' ') });
  }
  return awaited;
}

/** Sets `isLeftStopped`. An instance that has failed, or that its server would start, already has a finding. */
export function withReminders(memory: Memory, facts: FactsView, nowMs: number): FactsView {
  const awaited = readAwaited(memory);
  if (awaited.size === 0) return facts;
  return changeInstances(facts, (instance) => {
    const { fromMs = Number.POSITIVE_INFINITY, isDue = false } = awaited.get(instanceName(instance)) ?? {};
    if ((nowMs < fromMs && !isDue) || instance.state !== 'stopped' || hasStartedSince(instance, fromMs))
      return instance;
    if (hasFailed(instance) || isInService(instance) || isAllowedToStop(instance)) return instance;
    return { ...instance, isLeftStopped: true };
  });
}

const hasStartedSince = ({ lastUsedAt = 0 }: InstanceFacts, atMs: number): boolean => 1000 * lastUsedAt > atMs;

/** @param wasExpected answers from the previous update, because a script may stop the instance right after announcing work */
export function learnReminders(
  memory: Memory,
  input: CheckInput,
  announced: readonly PlannedWork[],
  wasExpected: (instance: InstanceFacts) => boolean,
): void {
  const instances = knownInstances(input.facts);
  const begun = memory.get(BEGUN);
  const awaited = readAwaited(memory);
  if (!instances || announced.length + begun.size + awaited.size === 0) return;
  for (const work of announced.filter(({ thing }) => !begun.has(thing))) {
    const workScope = new WorkScope([work], input);
    for (const instance of instances.filter(
      (candidate) => workScope.ofInstance(instanceName(candidate)) && wasExpected(candidate),
    ))
      awaited.set(instanceName(instance), { fromMs: work.untilMs, isDue: false, thing: work.thing });
  }
  const workScope = new WorkScope(announced, input);
  const entries = new Map<string, string>();
  for (const [name, { fromMs, isDue, thing }] of awaited) {
    // An evacuation may have moved the instance out of its work.
    const work = workScope.ofThing(thing) ?? workScope.ofInstance(name);
    const endMs = work?.untilMs ?? Math.min(fromMs, Math.floor(input.nowMs));
    if (work || isStillAwaited(name, endMs, input)) entries.set(name, `${endMs} ${isDue || !work} ${thing}`);
  }
  memory.set(AWAITED, entries);
  memory.set(BEGUN, new Map(announced.map(({ thing }) => [thing, ''])));
}

function isStillAwaited(name: string, sinceMs: number, { facts }: CheckInput): boolean {
  const instance = instancesByName(facts).get(name);
  if (!instance) return allInstances(facts) === undefined;
  if (hasStartedSince(instance, sinceMs)) return false;
  return !(hasKnownState(instance, viewCluster(facts)) && isRunning(instance));
}
