import { recentKills } from '../instances/selectors.ts';
import { upOrDown } from '../kit/colors.ts';
import { graph, timeline } from '../kit/panels.ts';
import { quickRate } from '../kit/rate-window.ts';
import { limitStyle } from '../kit/styles.ts';
import * as usage from '../kit/usage.ts';
import { selected } from './selectors.ts';

const rateOf = (counter: typeof usage.cpuTime): string => usage.perInstance(quickRate(counter(selected)));

/** Without an agent, the native series of a virtual machine describe QEMU, and rackwatch has no used memory. */
const nativeMemory = (field: string): string =>
  `max({__name__=~"(lxd|incus)_memory_${field}_bytes", ${selected}}) and on() ${usage.memoryUsed(selected)}`;

export const cpu = graph({
  title: 'CPU',
  styles: { limit: limitStyle },
  description: 'CPU usage in cores, and the limit if the instance has one. A virtual machine needs its agent.',
  queries: { 'in use': rateOf(usage.cpuTime), limit: `max(${usage.cpuLimit(selected)})` },
});

export const memory = graph({
  title: 'Memory usage',
  styles: { limit: limitStyle },
  description:
    'Used memory, caches, swap, and the limit if the instance has one. Caches are freed when memory is needed. A virtual machine needs its agent.',
  queries: {
    'in use': `max(${usage.memoryUsed(selected)})`,
    cached: nativeMemory('Cached'),
    limit: `max(${usage.memoryLimit(selected)})`,
    swap: nativeMemory('Swap'),
  },
  unit: 'bytes',
});

export const oomKills = graph({
  title: 'OOM kills and crashes',
  description:
    'Processes per hour that the kernel killed at the memory limit, and whether the instance stopped unexpectedly.',
  queries: {
    'OOM kills': `max${recentKills(selected)}`,
    'stopped unexpectedly': `max(rackwatch_instance_ended_by_itself{${selected}})`,
  },
  count: true,
});

export const agent = timeline({
  title: 'VM agent',
  needs: 'a virtual machine',
  description: 'Whether the agent answers. `lxc exec` and some metrics require it.',
  queries: { agent: `max({__name__=~"(lxd|incus)_instance_agent_up", ${selected}})` },
  mappings: upOrDown,
});

export const latencyInCeph = graph({
  title: 'Latency in Ceph',
  description: 'Mean duration of operations on the RBD image of the instance, as the client measures it.',
  queries: {
    '{{operation}}': `max by (operation) (rate(rackwatch_ceph_rbd_latency_seconds_sum{${selected}}[$__rate_interval]) / (rate(rackwatch_ceph_rbd_latency_seconds_count{${selected}}[$__rate_interval]) > 0))`,
  },
  unit: 's',
  needs: 'its pool in rbd_stats_pools of Ceph',
});

export const operationsInCeph = graph({
  title: 'IOPS in Ceph',
  description: 'Operations per second on the RBD image of the instance.',
  queries: {
    '{{operation}}': `max by (operation) (rate(rackwatch_ceph_rbd_operations_total{${selected}}[$__rate_interval]))`,
  },
  unit: 'iops',
  needs: 'its pool in rbd_stats_pools of Ceph',
});

const needsDiskCounters = 'disk I/O that is not on ZFS';

export const read = graph({
  title: 'Disk read',
  description:
    'Bytes per second that the instance reads. A container reports none on ZFS, or before it has used a disk.',
  needs: needsDiskCounters,
  queries: { read: rateOf(usage.read) },
  unit: 'Bps',
});

export const written = graph({
  title: 'Disk written',
  description:
    'Bytes per second that the instance writes. A container reports none on ZFS, or before it has used a disk.',
  needs: needsDiskCounters,
  queries: { written: rateOf(usage.written) },
  unit: 'Bps',
});

export const received = graph({
  title: 'Received',
  description: 'Received traffic, without that of bridges and tunnels inside the instance.',
  queries: { received: `8 * ${rateOf(usage.received)}` },
  unit: 'bps',
});

export const sent = graph({
  title: 'Sent',
  description: 'Sent traffic, without that of bridges and tunnels inside the instance.',
  queries: { sent: `8 * ${rateOf(usage.sent)}` },
  unit: 'bps',
});
