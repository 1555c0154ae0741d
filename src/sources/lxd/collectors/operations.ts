import { gauge } from '../../../engine/metric.ts';
import type { LxdCluster } from '../../../protocols/lxd/cluster.ts';
import { parseTimestamp } from '../../../protocols/lxd/limits.ts';
import { maintenanceOf } from '../../../protocols/lxd/maintenance.ts';
import type { HistoryFacts } from '../facts.ts';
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
  async collect({ client, emit, signal }) {
    const runningOperations = (await client.operations(signal)).filter((operation) => operation.class !== 'token');
    const groups = groupBy(runningOperations, ({ description, location = '' }) => ({
      member: location === 'none' ? '' : location,
      description,
    }));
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
      maintenance: runningOperations.flatMap((operation) => {
        const maintenance = maintenanceOf(operation);
        return maintenance ? [{ ...maintenance, startedAt: maintenance.startedAt / 1000 }] : [];
      }),
      histories: readHistories(client),
    };
  },
};

/** Times of each member's last maintenance, converted from milliseconds to seconds. */
const readHistories = ({ journal }: LxdCluster): HistoryFacts[] =>
  [...journal.members].map(([member, times]) => ({
    member,
    ...Object.fromEntries(Object.entries(times).map(([key, ms]: [string, number]) => [key, ms / 1000])),
  }));
