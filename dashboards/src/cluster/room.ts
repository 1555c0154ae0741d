import { stat } from '../kit/panels.ts';
import { job, memberColumn, memberOrNone } from '../kit/shared.ts';
import { table } from '../kit/table.ts';

const ofMembers = (metric: string, matchers = ''): string =>
  `max by (member) (rackwatch_member_${metric}{${job}, member=~"$member"${matchers}})`;

export const servers = table({
  title: 'Room on the servers',
  description: 'Allocated is the sum of the limits of the running instances. More than the total is overcommitted.',
  queries: [
    ofMembers('cpu_allocated_cores'),
    ofMembers('cpus'),
    ofMembers('unlimited_instances', ', resource="cpu"'),
    ofMembers('memory_allocated_bytes'),
    ofMembers('memory_total_bytes'),
    ofMembers('unlimited_instances', ', resource="memory"'),
  ],
  columns: [
    memberColumn,
    { field: 'Value #A', title: 'Allocated cores', unit: 'none', decimals: 1 },
    { field: 'Value #B', title: 'Cores', unit: 'none', decimals: 0 },
    { field: 'Value #C', title: 'No CPU limit', unit: 'none', decimals: 0 },
    { field: 'Value #D', title: 'Allocated memory', unit: 'bytes', decimals: 1 },
    { field: 'Value #E', title: 'Memory', unit: 'bytes', decimals: 1 },
    { field: 'Value #F', title: 'No memory limit', unit: 'none', decimals: 0 },
  ],
});

const ofPools = (metric: string): string => `max by (pool, member) (rackwatch_pool_${metric}{${job}, ${memberOrNone}})`;

export const pools = table({
  title: 'Room in the pools',
  description:
    'Allocated is the sum of the sizes of the root disks and volumes. The size follows the quota of a Ceph pool.',
  queries: ['used_bytes', 'allocated_bytes', 'size_bytes', 'unlimited_volumes'].map(ofPools),
  columns: [
    { field: 'pool', title: 'Pool' },
    memberColumn,
    { field: 'Value #A', title: 'Used', unit: 'bytes', decimals: 1 },
    { field: 'Value #B', title: 'Allocated', unit: 'bytes', decimals: 1 },
    { field: 'Value #C', title: 'Size', unit: 'bytes', decimals: 1 },
    { field: 'Value #D', title: 'No size', unit: 'none', decimals: 0 },
  ],
});

export const memoryAfterLoss = stat({
  title: 'Free memory without the largest server',
  description: 'What stays free once the instances of the server with the most memory have moved.',
  queries: { '': `min(rackwatch_largest_member_loss_free_memory_bytes{${job}})` },
  unit: 'bytes',
});

export const cpusAfterLoss = stat({
  title: 'Cores without the largest server',
  description: 'The logical CPUs of the other servers.',
  queries: { '': `min(rackwatch_largest_member_loss_cpus{${job}})` },
  unit: 'none',
});
