import { cpuUsed, traffic } from '../instances/selectors.ts';
import { steps } from '../kit/colors.ts';
import type { Row } from '../kit/dashboard.ts';
import { bars, graph } from '../kit/panels.ts';
import { job, ofMembers } from '../kit/shared.ts';

export const load: Row = {
  title: 'Load',
  panels: [
    graph({
      title: 'CPU by member',
      description: 'CPU usage of the instances of each member, as a share of its CPUs.',
      queries: {
        '{{member}}': `${cpuUsed(ofMembers, '$__rate_interval', 'member')} / on(member) max by (member) ({__name__=~"(lxd|incus)_cluster_member_cpus", ${job}})`,
      },
      unit: 'percentunit',
      width: 8,
    }),
    graph({
      title: 'Memory by member',
      description: 'Used memory of each member, as a share of its total.',
      queries: {
        '{{member}}': `max by (member) ({__name__=~"(lxd|incus)_cluster_member_memory_used_bytes", ${ofMembers}}) / max by (member) ({__name__=~"(lxd|incus)_cluster_member_memory_total_bytes", ${ofMembers}})`,
      },
      unit: 'percentunit',
      max: 1,
      width: 8,
    }),
    graph({
      title: 'Ceph capacity by device class',
      description: 'Used share of the raw capacity. Ceph warns at 85 % and blocks writes at 95 %.',
      queries: { '{{device_class}}': `max by (device_class) (rackwatch_ceph_device_class_used_ratio{${job}})` },
      unit: 'percentunit',
      max: 1,
      thresholds: steps([0, 'good'], [0.75, 'warning'], [0.85, 'bad']),
      width: 8,
    }),
    bars({
      title: 'Instances with the most CPU',
      description: 'CPU usage in cores, for the ten busiest instances.',
      queries: { '{{project}}/{{name}}': `topk(10, ${cpuUsed(ofMembers, '5m')})` },
      decimals: 2,
      width: 12,
    }),
    bars({
      title: 'Instances with the most network traffic',
      description: 'Traffic in both directions, for the ten busiest instances.',
      queries: { '{{project}}/{{name}}': `topk(10, ${traffic(ofMembers, '5m')})` },
      unit: 'bps',
      width: 12,
    }),
  ],
};
