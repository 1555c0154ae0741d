import { usedMemory } from '../../../src/checks/instances/usage-queries.ts';
import { steps } from '../kit/colors.ts';
import { bars, graph } from '../kit/panels.ts';
import { highestSeries, orNone } from '../kit/query.ts';
import { recordedOrComputed } from '../kit/recordings.ts';
import { isAnswering, lxdOrIncus } from '../kit/shared.ts';
import { cpuLimit, cpuUsed, diskUsed, memoryUsed, ofProject, ofSelectedMembers, selected } from './selectors.ts';

const usageSteps = steps([0, 'neutral'], [0.85, 'warning'], [0.95, 'bad']);
const usageRatio = { unit: 'percentunit', decimals: 0, max: 1, thresholds: usageSteps } as const;

export const cpuAgainstLimit = bars({
  title: 'CPU against the limit',
  description: 'The ten instances with the highest CPU usage, relative to their limit or the CPUs of their member.',
  queries: {
    '{{project}}/{{name}}': `topk(10, ${cpuUsed(selected, '5m')} / on(project, name) ${cpuLimit(ofProject)})`,
  },
  ...usageRatio,
});

export const memoryAgainstLimit = bars({
  title: 'Memory against the limit',
  description: 'The ten instances with the highest memory usage. At the limit, the kernel kills processes.',
  queries: { '{{project}}/{{name}}': `topk(10, ${memoryUsed(selected)})` },
  ...usageRatio,
});

export const fullestDisks = bars({
  title: 'Fullest disks',
  description: 'The ten instances with the fullest file systems or disk quotas.',
  queries: { '{{project}}/{{name}}': `topk(10, ${ofSelectedMembers(diskUsed(ofProject))})` },
  ...usageRatio,
});

export const limitsOfProjects = bars({
  title: 'Limits of the projects',
  description: 'The ten projects closest to a limit. At the limit, LXD rejects new instances or volumes.',
  queries: orNone(
    `topk(10, max by (project, resource) ({__name__=~"(lxd|incus)_project_usage", ${ofProject}}) / (max by (project, resource) ({__name__=~"(lxd|incus)_project_limit", ${ofProject}}) > 0))`,
    isAnswering('lxd|incus'),
    'project',
    'resource',
  ),
  ...usageRatio,
});

export const instancesByMember = graph({
  title: 'Instances by member',
  description: 'Number of instances on each member. Sudden changes are caused by evacuations, restores and failures.',
  queries: {
    '{{member}}': `count by (member) (max by (project, name, member) ({__name__=~"(lxd|incus)_instance_info", ${selected}}))`,
  },
  stacked: true,
  count: true,
});

export const cpuByProject = graph({
  title: 'CPU by project',
  description: 'CPU usage of the instances of each project, in cores. Omits virtual machines without an agent.',
  queries: { '{{project}}': cpuUsed(selected, '$__rate_interval', 'project') },
  stacked: true,
});

export const memoryByProject = graph({
  title: 'Memory by project',
  description:
    'Memory usage of the instances of each project, without caches. Omits virtual machines without an agent.',
  queries: {
    '{{project}}': `sum by (project) (max by (project, name, member) (${usedMemory(selected)}))`,
  },
  unit: 'bytes',
  stacked: true,
});

const trafficByProject = (direction: 'receive' | 'transmit'): string =>
  `8 * max by (project) ${recordedOrComputed(`project:network_${direction}_bytes:rate5m`, 'project=~"$project"')}`;

export const receivedByProject = graph({
  title: 'Received by project',
  description: 'Traffic to the instances of each project.',
  queries: {
    '{{project}}': trafficByProject('receive'),
  },
  lines: true,
  unit: 'bps',
});

export const sentByProject = graph({
  title: 'Sent by project',
  description: 'Traffic from the instances of each project.',
  queries: {
    '{{project}}': trafficByProject('transmit'),
  },
  lines: true,
  unit: 'bps',
});

export const diskByProject = graph({
  title: 'Disk I/O by project',
  description: 'Bytes per second that the instances of each project read and write.',
  queries: {
    '{{project}}': `sum by (project) (max by (project, name, device, member) (${lxdOrIncus('rate', 'disk_read_bytes_total', selected, '$__rate_interval')} + ${lxdOrIncus('rate', 'disk_written_bytes_total', selected, '$__rate_interval')}))`,
  },
  lines: true,
  unit: 'Bps',
});

export const topMemory = graph({
  title: 'Top instances by memory',
  description: 'Memory usage without caches of the five instances that use the most at the end of the time range.',
  queries: {
    '{{project}}/{{name}}': highestSeries(
      5,
      `max by (project, name) (${usedMemory(selected)})`,
      'project, name',
      `max by (project, name) (${usedMemory(selected, ' @ end()')})`,
    ),
  },
  unit: 'bytes',
  lines: true,
});
