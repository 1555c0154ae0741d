import { defineInsight } from '../engine/insight.ts';
import { emitKnown, gauge } from '../engine/metric.ts';
import { hostMemories } from '../model/members/host-memory.ts';

const labels = ['member'] as const;

const used = gauge('rackwatch_member_memory_used_bytes', {
  help: 'Used memory of the host, without page cache and without the cache of ZFS above its minimum.',
  labels,
});
const upperBound = gauge('rackwatch_member_memory_used_upper_bound_bytes', {
  help: 'Used memory of the host including the cache of ZFS, while the size of that cache is unknown.',
  labels,
});
const total = gauge('rackwatch_member_memory_total_bytes', {
  help: 'Total memory of the host, from the source of its used memory.',
  labels,
});

export const memory = defineInsight({
  name: 'memory',
  help: 'The memory of each host as pages, checks and preflight count it, from node_exporter or else from the server.',
  metrics: [used, upperBound, total],
  derive({ emit, facts }) {
    for (const { isUpperBound, member, totalBytes, usedBytes } of hostMemories(facts).values()) {
      emit(total, { member }, totalBytes);
      emitKnown(emit, isUpperBound ? upperBound : used, { member }, usedBytes);
    }
  },
});
