import type { FactsView } from '../../engine/insight.ts';
import { type InstanceFacts, lxdFacts } from '../../sources/lxd/facts.ts';
import { changeInstances } from '../changed-facts.ts';
import { isRunning } from '../cluster-view.ts';
import { allInstances, instanceName, instancesByName, instancesByUuid } from '../instances/index-of-instances.ts';

/** An event that explains why an instance does not run. It applies until the instance has run again, or is deleted. */
export interface InstanceRecord {
  /** `PROJECT/NAME` */
  readonly instance: string;
  readonly uuid?: string | undefined;
  /** Time of the event, according to the server's clock. */
  readonly atMs: number;
  readonly noticedAtMs: number;
  /** The instance has never run. */
  readonly isNew?: boolean;
}

export interface Present {
  readonly facts: FactsView;
  readonly nowMs: number;
}

const MAX_RECORDS = 2000;
/** An instance list that arrives within this time after an event may still show the state before the event. */
const LIST_DELAY_MS = 30_000;

/** The records by the current name of their instance. */
export const byInstance = <R extends InstanceRecord>(records: readonly R[], facts: FactsView): Map<string, R> =>
  new Map(records.map((record) => followRename(record, facts)).map((record) => [record.instance, record]));

/** Returns the records that still apply, or `known` itself if nothing has changed. */
export function openRecords<R extends InstanceRecord>(
  records: ReadonlyMap<string, R>,
  known: readonly R[],
  present: Present,
): readonly R[] {
  const open = [...records.values()].filter((record) => !hasEnded(record, present)).slice(-MAX_RECORDS);
  return open.length === known.length && open.every((record, index) => record === known[index]) ? known : open;
}

function followRename<R extends InstanceRecord>(record: R, facts: FactsView): R {
  const renamed = !instancesByName(facts).has(record.instance) && instancesByUuid(facts).get(record.uuid ?? '');
  return renamed ? { ...record, instance: instanceName(renamed) } : record;
}

function hasEnded(record: InstanceRecord, { facts, nowMs }: Present): boolean {
  const list = facts.of(lxdFacts).find((target) => target.up && target.facts.instances);
  if (!list) return false;
  const isLater = nowMs - 1000 * list.ageSeconds > record.noticedAtMs + LIST_DELAY_MS;
  const instance = instancesByName(facts).get(record.instance);
  if (!instance) return isLater && allInstances(facts) !== undefined;
  const { lastUsedAt = 0, neverStarted = false, uuid = record.uuid } = instance;
  const isReplaced = uuid !== (record.uuid ?? uuid) || (neverStarted && record.isNew === false);
  return isReplaced || Math.round(1000 * lastUsedAt) > record.atMs || (isLater && isRunning(instance));
}

/** Returns a view in which `mark` is applied to each instance that has a record. */
export function markInstances<R extends InstanceRecord>(
  facts: FactsView,
  records: readonly R[],
  mark: (instance: InstanceFacts, record: R) => InstanceFacts,
): FactsView {
  if (records.length === 0) return facts;
  const byName = byInstance(records, facts);
  return changeInstances(facts, (instance) => {
    const record = byName.get(instanceName(instance));
    return record ? mark(instance, record) : instance;
  });
}
