import type { FactsView } from '../../engine/insight.ts';
import { systemMessage } from '../../engine/plain-text.ts';
import { instancesByName } from '../instances/index-of-instances.ts';
import { expectsRunning } from '../instances/instances.ts';
import type { Message } from './event.ts';
import { byInstance, type InstanceRecord, markInstances, openRecords, type Present } from './instance-records.ts';

/** After a failed start, an instance looks as if a user had stopped it. Only this record shows the difference. */
export interface FailedStart extends InstanceRecord {
  readonly error: string;
  readonly isNew: boolean;
}

/** Adds the failed starts among new messages, and removes those whose instance has run since or is deleted. */
export function trackFailedStarts(
  known: readonly FailedStart[],
  messages: readonly Message[],
  { facts, nowMs }: Present,
): readonly FailedStart[] {
  const starts = byInstance(known, facts);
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
  return openRecords(starts, known, { facts, nowMs });
}

/** Sets `startError` of the stopped instances that ran before or should run. */
export function withFailedStarts(facts: FactsView, starts: readonly FailedStart[]): FactsView {
  return markInstances(facts, starts, (instance, start) => {
    const isDown = (instance.state === 'stopped' || instance.state === 'error') && !instance.startProtected;
    return isDown && (!start.isNew || expectsRunning(instance)) ? { ...instance, startError: start.error } : instance;
  });
}
