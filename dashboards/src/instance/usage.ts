import { disksUsed } from '../../../src/checks/instances/disk-queries.ts';
import { busyCores, recentKills, usedMemory, withoutAgent } from '../../../src/checks/instances/usage-queries.ts';
import { cpuLimit } from '../instances/selectors.ts';
import { upOrDown } from '../kit/colors.ts';
import { graph, timeline } from '../kit/panels.ts';
import { lxdOrIncus } from '../kit/shared.ts';
import { limitStyle } from '../kit/styles.ts';
import { selected } from './selectors.ts';

const rateOf = (metric: string) => lxdOrIncus('rate', metric, `${selected}, device!="lo"`, '$__rate_interval');
const perDevice = (metric: string) => `max by (device) (${rateOf(metric)})`;

export const cpu = graph({
  title: 'CPU',
  styles: { limit: limitStyle },
  description: 'CPU usage in cores by mode, and the limit. A virtual machine needs its agent.',
  queries: {
    '{{mode}}': `sum by (mode) (max by (cpu, mode) ${busyCores('$__rate_interval', selected)})`,
    limit: `max${cpuLimit(selected)}`,
  },
});

export const memory = graph({
  title: 'Memory usage',
  styles: { limit: limitStyle },
  description:
    'Used memory, caches and limit. Caches are freed when memory is needed. A virtual machine needs its agent.',
  queries: {
    'in use': `max(${usedMemory(selected)})`,
    cached: `max({__name__=~"(lxd|incus)_memory_Cached_bytes", ${selected}} unless ${withoutAgent(selected)})`,
    limit: `max({__name__=~"(lxd|incus)_memory_MemTotal_bytes", ${selected}})`,
  },
  unit: 'bytes',
});

export const oomKills = graph({
  title: 'OOM kills and crashes',
  id: 54048,
  description:
    'Processes per hour that the kernel killed at the memory limit, and whether the instance stopped unexpectedly.',
  queries: {
    'OOM kills': `max${recentKills('1h', selected)}`,
    'stopped unexpectedly': `max(rackwatch_instance_ended_by_itself{${selected}})`,
  },
  count: true,
});

export const agent = timeline({
  title: 'VM agent',
  id: 38982,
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

export const fileSystems = graph({
  title: 'File systems',
  needs: 'a file system of its own or a disk quota',
  description:
    'Usage of each file system of the instance. On dir and btrfs, and while it is stopped, usage of each disk quota.',
  queries: {
    // A disk without a mount point gets the name of its device.
    '{{mountpoint}}': `max by (mountpoint) (label_replace(label_join(${disksUsed(selected)}, "disk", ":", "mountpoint", "device"), "mountpoint", "$1", "disk", ":(.*)"))`,
  },
  unit: 'percentunit',
  max: 1,
});

export const read = graph({
  title: 'Disk read',
  description: 'Bytes read from each device.',
  queries: { '{{device}}': perDevice('disk_read_bytes_total') },
  unit: 'Bps',
});

export const written = graph({
  title: 'Disk written',
  description: 'Bytes written to each device.',
  queries: { '{{device}}': perDevice('disk_written_bytes_total') },
  unit: 'Bps',
});

export const received = graph({
  title: 'Received',
  description: 'Received traffic by device.',
  queries: { '{{device}}': `8 * ${perDevice('network_receive_bytes_total')}` },
  unit: 'bps',
});

export const sent = graph({
  title: 'Sent',
  description: 'Sent traffic by device.',
  queries: { '{{device}}': `8 * ${perDevice('network_transmit_bytes_total')}` },
  unit: 'bps',
});

export const lost = graph({
  title: 'Packet loss',
  description: 'Dropped packets and errors per second. The normal value is 0.',
  queries: {
    'received on {{device}}': `max by (device) (${rateOf('network_receive_drop_total')} + ${rateOf('network_receive_errs_total')})`,
    'sent on {{device}}': `max by (device) (${rateOf('network_transmit_drop_total')} + ${rateOf('network_transmit_errs_total')})`,
  },
  unit: 'pps',
});
