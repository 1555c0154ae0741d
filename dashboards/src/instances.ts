import { selected } from './instances/selectors.ts';
import * as snapshots from './instances/snapshots.ts';
import * as state from './instances/state.ts';
import * as busiest from './instances/top.ts';
import * as usage from './instances/usage.ts';
import { defineDashboard } from './kit/dashboard.ts';
import { type FaultScope, faultRow, stateOf } from './kit/findings.ts';
import { collapsed, line, row, top } from './kit/layout.ts';
import { job, variable } from './kit/shared.ts';

const faults: FaultScope = { subjects: 'instances', part: 'instances', members: 'selected' };

export const instances = defineDashboard({
  name: 'instances',
  description: 'Stopped instances, instances at their limits, and load. Names link to the dashboard of the instance.',
  variables: [
    variable('project', 'Project', '(lxd|incus)_instance_info'),
    variable('member', 'Member', '(lxd|incus)_instance_info', { matchers: `${job}, project=~"$project"` }),
  ],
  rows: [
    top(
      line(3, stateOf(faults), state.running, state.down, state.displaced, state.oomKills, state.downPorts),
      line(7, busiest.cpu(selected), busiest.memory(selected), busiest.disk(selected), busiest.traffic(selected)),
      line(10, state.allInstances),
    ),
    row(
      'Projects',
      line(7, usage.cpuByProject, usage.memoryByProject),
      line(7, usage.receivedByProject, usage.sentByProject, usage.diskByProject),
    ),
    row('Closest to their limits', line(8, usage.cpuAgainstLimit, usage.memoryAgainstLimit, usage.fullestDisks)),
    faultRow(faults, line(5, state.stoppedUnexpectedly, state.displacedInstances, [state.misplacedPorts, 4])),
    collapsed(
      'Snapshots, images and project limits',
      line(8, [snapshots.snapshotsBySchedule, 12], snapshots.newestImageByProject, usage.limitsOfProjects),
    ),
  ],
});
