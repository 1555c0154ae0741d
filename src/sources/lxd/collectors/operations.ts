import { type Memory, numbersIn } from '../../../engine/memory.ts';
import { gauge } from '../../../engine/metric.ts';
import type { Operation } from '../../../protocols/lxd/api.ts';
import type { LxdCluster } from '../../../protocols/lxd/cluster.ts';
import { entitiesOf } from '../../../protocols/lxd/entity.ts';
import { keyOf } from '../../../protocols/lxd/events/request.ts';
import { parseTimestamp } from '../../../protocols/lxd/limits.ts';
import { maintenanceOf } from '../../../protocols/lxd/maintenance.ts';
import type { HistoryFacts } from '../facts.ts';
import type { LimitFacts, StartFacts } from '../limit-facts.ts';
import { type ClusterCollector, groupBy } from './collector.ts';

const runningCount = gauge('lxd_operations_running', {
  help: 'Operations in progress.',
  labels: ['member', 'description'],
});

const oldestStartTime = gauge('lxd_operations_oldest_start_timestamp_seconds', {
  help: 'Start of the oldest running operation with this description, in seconds since the epoch.',
  labels: ['member', 'description'],
});

export const operations: ClusterCollector = {
  name: 'operations',
  help: 'Running operations by description and member. They also show evacuations and restores.',
  scope: 'cluster',
  metrics: [runningCount, oldestStartTime],
  async collect({ client, emit, memory, signal }) {
    const runningOperations = (await client.operations(signal)).filter((operation) => operation.class !== 'token');
    const groups = groupBy(runningOperations, labelsOf);
    const facts = [];
    for (const { items, labels } of groups) {
      emit(runningCount, labels, items.length);
      const startTimes = items.flatMap((operation) => parseTimestamp(operation.created_at) ?? []);
      if (startTimes.length === 0) continue;
      const startedAt = Math.min(...startTimes);
      emit(oldestStartTime, labels, startedAt);
      facts.push({ ...labels, startedAt });
    }
    return {
      operations: facts,
      listsAllOperations: client.hasExtension('operations_get_query_all_projects'),
      starts: runningOperations.flatMap((operation) => readStarts(operation, client)),
      copyOperations: runningOperations.flatMap(readCopies),
      maintenance: runningOperations.flatMap((operation) => {
        const maintenance = maintenanceOf(operation);
        return maintenance ? [{ ...maintenance, startedAt: maintenance.startedAt / 1000 }] : [];
      }),
      histories: withFinished(readHistories(client), memory),
    };
  },
};

const labelsOf = ({ description, location = '' }: Operation) => ({
  member: location === 'none' ? '' : location,
  description,
});

function readStarts(operation: Operation, { journal }: LxdCluster): readonly StartFacts[] {
  const startedAt = parseTimestamp(operation.created_at);
  if (startedAt === undefined || !/^(Starting|Restarting) instance$/.test(operation.description)) return [];
  return Array.from(journal.stops.instancesOf(operation), (instance) => ({
    instance,
    ...labelsOf(operation),
    startedAt,
  }));
}

/** `Creating instance` lists the source of a copy too, but with the project of the new instance. */
function readCopies(operation: Operation): LimitFacts['copyOperations'] {
  const { description } = operation;
  if (!/^(Creating|Copying|Snapshotting|Migrating|Backing up) instance$/.test(description)) return [];
  const instances = entitiesOf(operation).filter(({ kind }) => kind === 'instances');
  return instances.map((instance) => ({ instance: keyOf(instance), description }));
}

/** Times of each member's last maintenance, converted from milliseconds to seconds. */
const readHistories = ({ journal }: LxdCluster): HistoryFacts[] =>
  [...journal.members].map(([member, times]) => ({
    member,
    ...Object.fromEntries(Object.entries(times).map(([key, ms]: [string, number]) => [key, ms / 1000])),
  }));

const MAINTENANCE = 'finished_maintenance';

/** Adds those from before a restart. An unfinished one is not stored, because rackwatch may miss its end. */
function withFinished(observed: readonly HistoryFacts[], memory: Memory): readonly HistoryFacts[] {
  const stored = new Map(memory.get(MAINTENANCE));
  for (const { evacuatedAt = 0, member, restoredAt = 0 } of observed)
    if (restoredAt > evacuatedAt) stored.set(member, `${evacuatedAt} ${restoredAt}`);
  memory.set(MAINTENANCE, stored);
  const histories = [...observed];
  for (const [member, value] of stored) {
    const [evacuatedAt, restoredAt] = numbersIn(value);
    if (restoredAt && !observed.some((one) => one.member === member))
      histories.push(evacuatedAt ? { member, evacuatedAt, restoredAt } : { member, restoredAt });
  }
  return histories;
}
