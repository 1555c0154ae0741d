import { badAbove0, steps, warningAbove0 } from '../kit/colors.ts';
import { faultyThings } from '../kit/faulty-things.ts';
import { stat } from '../kit/panels.ts';
import { orNoRow, orZero } from '../kit/query.ts';
import { instanceColumn, isAnswering, memberColumn, projectColumn, runningTexts } from '../kit/shared.ts';
import { table } from '../kit/table.ts';
import * as usage from '../kit/usage.ts';
import { isDown, ofProject, ofSelectedMembers, portsDown, recentKills, selected } from './selectors.ts';

export const down = stat({
  title: 'Down',
  details: 'Stopped unexpectedly',
  description: 'Instances that should run but do not, including those of members that do not answer.',
  queries: {
    instances: orZero(`sum(max by (project, name) (${isDown(selected)}))`, isAnswering('lxd|incus')),
  },
  thresholds: badAbove0,
});

export const running = stat({
  title: 'Running',
  description: 'Running instances of the selected projects and members.',
  queries: {
    instances: orZero(
      `count(${ofSelectedMembers(`max by (project, name) ({__name__=~"(lxd|incus)_instance_state", ${ofProject}, state="running"} == 1)`)})`,
      isAnswering('lxd|incus'),
    ),
  },
});

export const displaced = stat({
  title: 'Displaced',
  details: 'Displaced instances',
  description: 'Evacuated instances that have not returned to their member, although the member is back.',
  queries: {
    instances: orZero(
      `sum(max by (project, name) (rackwatch_instance_displaced{${selected}}))`,
      isAnswering('lxd|incus'),
    ),
  },
  thresholds: warningAbove0,
});

export const oomKills = stat({
  title: 'OOM kills',
  description: 'Processes that the kernel killed in the last hour because an instance reached its memory limit.',
  queries: {
    processes: orZero(`sum(max by (project, name, member) ${recentKills(selected)})`, isAnswering('lxd|incus')),
  },
  decimals: 0,
  thresholds: warningAbove0,
});

export const downPorts = stat({
  title: 'Ports down',
  description: 'Network ports of running instances that OVN has not brought up. These instances are unreachable.',
  queries: { ports: orZero(`count(${portsDown(selected)})`, isAnswering('lxd|incus')) },
  thresholds: warningAbove0,
});

export const misplacedPorts = stat({
  title: 'Ports misplaced',
  description: 'Ports that OVN has bound on a different member than the one that hosts the instance.',
  queries: {
    ports: orZero(
      `sum(max by (project, name, device) (ovn_port_location_mismatch{${selected}}))`,
      isAnswering('lxd|incus'),
    ),
  },
  thresholds: badAbove0,
});

const usageRatio = {
  unit: 'percentunit',
  decimals: 0,
  thresholds: steps([0, 'unknown'], [0.85, 'warning'], [0.95, 'bad']),
};

export const stoppedUnexpectedly = table({
  title: 'Stopped unexpectedly',
  description: 'Instances that do not run, although LXD starts them at boot or they ran before their host stopped.',
  queries: [orNoRow(`max by (project, name, member) (${isDown(selected)}) == 1`, isAnswering('lxd|incus'), 'project')],
  columns: [projectColumn, instanceColumn, memberColumn],
});

export const allInstances = table({
  title: 'All instances',
  description:
    'State and resource usage of all instances. CPU and traffic are the mean of five minutes. The busiest instances come first.',
  queries: [
    `max by (project, name, member, kind) ({__name__=~"(lxd|incus)_instance_info", ${selected}})`,
    ofSelectedMembers(
      `max by (project, name) ({__name__=~"(lxd|incus)_instance_state", ${ofProject}, state="running"})`,
    ),
    usage.recentCores(selected),
    usage.shareOfMemoryLimit(selected),
    usage.shareOfRootDisk(selected),
    usage.recentBits(selected),
    usage.byInstance(usage.memoryUsed(selected)),
    usage.byInstance(usage.rootUsed(selected)),
  ],
  columns: [
    projectColumn,
    instanceColumn,
    { field: 'Value #B', title: 'State', mappings: runningTexts },
    memberColumn,
    { field: 'kind', title: 'Kind', width: 130 },
    { field: 'Value #C', title: 'CPU cores', decimals: 2 },
    { field: 'Value #G', title: 'Memory', unit: 'bytes', decimals: 1 },
    { field: 'Value #D', title: 'Of its limit', ...usageRatio },
    { field: 'Value #H', title: 'Root disk', unit: 'bytes', decimals: 1 },
    { field: 'Value #E', title: 'Of its size', ...usageRatio },
    { field: 'Value #F', title: 'Traffic', unit: 'bps', decimals: 1 },
  ],
  sortBy: { title: 'CPU cores', descending: true },
});

export const displacedInstances = faultyThings({
  title: 'Displaced instances',
  description: 'Evacuated instances that have not returned to their original member, although it is back.',
  faulty: `rackwatch_instance_displaced{${selected}} == 1`,
  known: isAnswering('lxd|incus'),
  columns: [projectColumn, instanceColumn, memberColumn, { field: 'origin', title: 'Original member' }],
});
