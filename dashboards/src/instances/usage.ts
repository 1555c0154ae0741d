import { steps } from '../kit/colors.ts';
import { bars, graph } from '../kit/panels.ts';
import { orNone } from '../kit/query.ts';
import { quickRate } from '../kit/rate-window.ts';
import { isAnswering } from '../kit/shared.ts';
import * as usage from '../kit/usage.ts';
import { ofProject, selected } from './selectors.ts';

const usageSteps = steps([0, 'neutral'], [0.85, 'warning'], [0.95, 'bad']);
const usageRatio = { unit: 'percentunit', decimals: 0, max: 1, thresholds: usageSteps } as const;

export const cpuAgainstLimit = bars({
  title: 'CPU against the limit',
  needs: 'running instances with a CPU limit',
  description:
    'The ten instances closest to their `limits.cpu` or hard `limits.cpu.allowance` in the last five minutes.',
  queries: {
    '{{project}}/{{name}}': `topk(10, ${usage.recentCores(selected)} / ${usage.byInstance(usage.cpuLimit(selected))})`,
  },
  ...usageRatio,
});

export const memoryAgainstLimit = bars({
  title: 'Memory against the limit',
  needs: 'running instances with a memory limit',
  description: 'The ten instances closest to their memory limit, at which the kernel kills processes.',
  queries: { '{{project}}/{{name}}': `topk(10, ${usage.shareOfMemoryLimit(selected)})` },
  ...usageRatio,
});

export const fullestDisks = bars({
  title: 'Fullest disks',
  needs: 'root disks with a size',
  description: 'The ten instances with the fullest root disks.',
  queries: { '{{project}}/{{name}}': `topk(10, ${usage.shareOfRootDisk(selected)})` },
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

export const cpuByProject = graph({
  title: 'CPU by project',
  description: 'CPU usage of the instances of each project, in cores. Omits virtual machines without an agent.',
  queries: { '{{project}}': usage.perProject(quickRate(usage.cpuTime(selected))) },
  stacked: true,
});

export const memoryByProject = graph({
  title: 'Memory by project',
  description:
    'Memory usage of the instances of each project, without caches. Omits virtual machines without an agent.',
  queries: { '{{project}}': usage.perProject(usage.memoryUsed(selected)) },
  unit: 'bytes',
  stacked: true,
});

export const receivedByProject = graph({
  title: 'Received by project',
  description: 'Traffic to the instances of each project.',
  queries: { '{{project}}': `8 * ${usage.perProject(quickRate(usage.received(selected)))}` },
  lines: true,
  unit: 'bps',
});

export const sentByProject = graph({
  title: 'Sent by project',
  description: 'Traffic from the instances of each project.',
  queries: { '{{project}}': `8 * ${usage.perProject(quickRate(usage.sent(selected)))}` },
  lines: true,
  unit: 'bps',
});

export const diskByProject = graph({
  title: 'Disk I/O by project',
  description: 'Bytes per second that the instances of each project read and write. Omits containers on ZFS.',
  queries: { '{{project}}': usage.perProject(quickRate(usage.read(selected), usage.written(selected))) },
  lines: true,
  unit: 'Bps',
});
