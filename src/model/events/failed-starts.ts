import type { FactsView } from '../../engine/insight.ts';
import { systemMessage } from '../../engine/plain-text.ts';
import type { InstanceFacts } from '../../sources/lxd/facts.ts';
import { lxdFacts } from '../../sources/lxd/facts.ts';
import { changeFacts, changeTargets } from '../changed-facts.ts';
import { isRunning } from '../cluster-view.ts';
import { allInstances, instanceName, instancesByName, instancesByUuid } from '../index-of-instances.ts';
import { expectsRunning } from '../instances.ts';
import type { Message } from './event.ts';

/** After a failed start, an instance looks as if a user had stopped it. Only this record shows the difference. */
export interface FailedStart {
  /** `PROJECT/NAME` */
  readonly instance: string;
  readonly uuid?: string | undefined;
  /** By the clock of the server. */
  readonly atMs: number;
  readonly noticedAtMs: number;
  readonly error: string;
  /** The instance has never run. */
  readonly isNew: boolean;
}

const MAX_FAILED_STARTS = 2000;
/** A list of instances that arrives within this time may be from before the failure. */
const LIST_DELAY_MS = 30_000;

/** Adds the failed starts among new messages, and removes those whose instance has run since or is deleted. */
export function trackFailedStarts(
  known: readonly FailedStart[],
  messages: readonly Message[],
  { facts, nowMs }: { readonly facts: FactsView; readonly nowMs: number },
): readonly FailedStart[] {
  const starts = new Map(known.map((start) => followRename(start, facts)).map((start) => [start.instance, start]));
  for (const { atMs, failedStart, name, thing } of messages.toSorted((a, b) => a.atMs - b.atMs)) {
    if (!failedStart || thing.kind !== 'instance') continue;
    const { neverStarted, uuid } = instancesByName(facts).get(name) ?? {};
    const isNew = failedStart.isNew || (neverStarted ?? starts.get(name)?.isNew ?? false);
    starts.set(name, {
      instance: name,
      uuid,
      atMs,
      noticedAtMs: nowMs,
      error: systemMessage(failedStart.error),
      isNew,
    });
  }
  const open = [...starts.values()].filter((start) => !hasEnded(start, facts, nowMs)).slice(-MAX_FAILED_STARTS);
  return open.length === known.length && open.every((start, index) => start === known[index]) ? known : open;
}

function followRename(start: FailedStart, facts: FactsView): FailedStart {
  const renamed = !instancesByName(facts).has(start.instance) && instancesByUuid(facts).get(start.uuid ?? '');
  return renamed ? { ...start, instance: instanceName(renamed) } : start;
}

function hasEnded(start: FailedStart, facts: FactsView, nowMs: number): boolean {
  const list = facts.of(lxdFacts).find((target) => target.up && target.facts.instances);
  if (!list) return false;
  const isLater = nowMs - 1000 * list.ageSeconds > start.noticedAtMs + LIST_DELAY_MS;
  const instance = instancesByName(facts).get(start.instance);
  if (!instance) return isLater && allInstances(facts) !== undefined;
  const { lastUsedAt = 0, neverStarted = false, uuid = start.uuid } = instance;
  const isReplaced = uuid !== (start.uuid ?? uuid) || (neverStarted && !start.isNew);
  return isReplaced || Math.round(1000 * lastUsedAt) > start.atMs || (isLater && isRunning(instance));
}

/** Sets `startError` of the stopped instances that ran before or should run. */
export function withFailedStarts(facts: FactsView, starts: readonly FailedStart[]): FactsView {
  if (starts.length === 0) return facts;
  const byName = new Map(starts.map((start) => [start.instance, start]));
  const mark = (instance: InstanceFacts): InstanceFacts => {
    const start = byName.get(instanceName(instance));
    const isDown = (instance.state === 'stopped' || instance.state === 'error') && !instance.startProtected;
    return start && isDown && (!start.isNew || expectsRunning(instance))
      ? { ...instance, startError: start.error }
      : instance;
  };
  return changeTargets(facts, lxdFacts, (target) =>
    changeFacts(target, ({ instances }) => (instances ? { instances: instances.map(mark) } : {})),
  );
}
