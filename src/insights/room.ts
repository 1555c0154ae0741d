import { defineInsight } from '../engine/insight.ts';
import { emitKnown, gauge } from '../engine/metric.ts';
import { poolRooms, roomAfterLoss, serverAllocations } from '../model/members/room.ts';

const ofPool = ['pool', 'member'] as const;

const metrics = {
  cpu: gauge('rackwatch_member_cpu_allocated_cores', {
    help: 'Sum of the CPU limits of the running instances on the member.',
    labels: ['member'],
  }),
  memory: gauge('rackwatch_member_memory_allocated_bytes', {
    help: 'Sum of the memory limits of the running instances on the member.',
    labels: ['member'],
  }),
  unlimited: gauge('rackwatch_member_unlimited_instances', {
    help: 'Running instances on the member without a limit for the resource, `cpu` or `memory`.',
    labels: ['member', 'resource'],
  }),
  poolUsed: gauge('rackwatch_pool_used_bytes', { help: 'Used space of the storage pool.', labels: ofPool }),
  poolSize: gauge('rackwatch_pool_size_bytes', {
    help: 'Size of the storage pool, limited by the quota of its Ceph pool.',
    labels: ofPool,
  }),
  poolAllocated: gauge('rackwatch_pool_allocated_bytes', {
    help: 'Sum of the sizes of the root disks and volumes in the storage pool.',
    labels: ofPool,
  }),
  poolUnlimited: gauge('rackwatch_pool_unlimited_volumes', {
    help: 'Root disks and volumes in the storage pool without a known size.',
    labels: ofPool,
  }),
  cpusLeft: gauge('rackwatch_largest_member_loss_cpus', {
    help: 'Logical CPUs that remain after the loss of the member with the most memory.',
    labels: [],
  }),
  memoryLeft: gauge('rackwatch_largest_member_loss_free_memory_bytes', {
    help: 'Memory that stays free once the instances of the member with the most memory have moved.',
    labels: [],
  }),
};

export const room = defineInsight({
  name: 'room',
  help: 'How much CPU, memory and pool space is allocated, and what is left after losing the largest server.',
  metrics: Object.values(metrics),
  derive({ emit, facts }) {
    for (const [member, allocations] of serverAllocations(facts))
      for (const resource of ['cpu', 'memory'] as const) {
        emit(metrics[resource], { member }, allocations[resource].allocated);
        emit(metrics.unlimited, { member, resource }, allocations[resource].unlimited);
      }
    for (const { allocation, member = '', pool, sizeBytes, usedBytes } of poolRooms(facts)) {
      emit(metrics.poolUsed, { pool, member }, usedBytes);
      emit(metrics.poolSize, { pool, member }, sizeBytes);
      emitKnown(emit, metrics.poolAllocated, { pool, member }, allocation?.allocated);
      emitKnown(emit, metrics.poolUnlimited, { pool, member }, allocation?.unlimited);
    }
    const loss = roomAfterLoss(facts);
    emitKnown(emit, metrics.cpusLeft, {}, loss?.cpus);
    emitKnown(emit, metrics.memoryLeft, {}, loss?.freeMemoryBytes);
  },
});
