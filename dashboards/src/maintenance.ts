import { steps, texts, upOrDown, warningAbove0 } from './kit/colors.ts';
import { instancesDown } from './kit/common-panels.ts';
import { componentColumn, componentLegends } from './kit/components.ts';
import { defineDashboard } from './kit/dashboard.ts';
import { collapsed, line, row, top } from './kit/layout.ts';
import { graph, stat, timeline } from './kit/panels.ts';
import { orNone, orZero } from './kit/query.ts';
import { isAnswering, job, membersOf, ofMembers } from './kit/shared.ts';
import { table } from './kit/table.ts';
import * as outstanding from './maintenance/outstanding.ts';

const membersInMaintenance = stat({
  title: 'In maintenance',
  description: 'A member is in maintenance from the start of its evacuation to the end of its restore.',
  queries: { members: `sum(max by (member) (rackwatch_member_maintenance{${ofMembers}}))` },
  thresholds: steps([0, 'good'], [1, 'neutral'], [2, 'bad']),
});

const longestMaintenance = stat({
  title: 'Duration',
  description: 'Duration of the longest current maintenance.',
  queries: {
    time: orZero(
      `max(time() - rackwatch_member_maintenance_start_timestamp_seconds{${ofMembers}})`,
      isAnswering('lxd|incus'),
    ),
  },
  unit: 's',
  decimals: 0,
  thresholds: steps([0, 'good'], [3600, 'warning'], [7200, 'bad']),
});

const displacedInstances = stat({
  title: 'Displaced',
  next: 'instances',
  description: 'Evacuated instances that have not returned to their member, although the member is back.',
  queries: {
    instances: orZero(`sum(max by (project, name) (rackwatch_instance_displaced{${job}}))`, isAnswering('lxd|incus')),
  },
  thresholds: warningAbove0,
});

const lossTolerated = stat({
  title: 'Loss tolerated',
  description: 'Whether all resources would currently survive the loss of any member.',
  queries: { survives: `min(rackwatch_survives_member_loss{${job}, resource!="storage_recovery"})` },
  mappings: texts({ value: 1, text: '✓ yes', color: 'good' }, { value: 0, text: '✗ no', color: 'bad' }),
});

const phases = timeline({
  title: 'Phases',
  description:
    'Maintenance phase of each member, and announced work on instances, servers or everything. Faults that planned work covers notify nobody.',
  queries: {
    '{{member}}': `max by (member) (rackwatch_member_maintenance_phase{${ofMembers}, phase="evacuating"}) + 2 * max by (member) (rackwatch_member_maintenance_phase{${ofMembers}, phase="evacuated"}) + 3 * max by (member) (rackwatch_member_maintenance_phase{${ofMembers}, phase="restoring"})`,
    '{{name}}': `4 * group by (name) (rackwatch_planned_work_end_timestamp_seconds{${job}})`,
  },
  mappings: texts(
    { value: 0, text: 'normal', color: 'good' },
    { value: 1, text: 'evacuating', color: 'neutral' },
    { value: 2, text: 'evacuated', color: 'warning' },
    { value: 3, text: 'restoring', color: 'neutral' },
    { value: 4, text: 'planned work', color: 'neutral' },
  ),
});

const reachable = timeline({
  title: 'Reachable',
  description: 'Whether rackwatch reaches each member directly. Shows reboots and failures.',
  queries: { '{{member}}': `max by (member) (rackwatch_member_reachable{${ofMembers}})` },
  mappings: upOrDown,
});

const readyForReboot = timeline({
  title: 'Ready for a reboot',
  description: 'Periods in the last week in which `rackwatch preflight` would have allowed a reboot of each member.',
  queries: { '{{member}}': `min by (member) (rackwatch_preflight_ready{${ofMembers}})` },
  mappings: texts({ value: 1, text: 'yes', color: 'good' }, { value: 0, text: 'no', color: 'warning' }),
  period: '7d',
});

const instancesByMember = graph({
  title: 'Instances by member',
  description: 'Number of instances on each member.',
  queries: {
    '{{member}}': `count by (member) (max by (project, name, member) ({__name__=~"(lxd|incus)_instance_info", ${ofMembers}}))`,
  },
  stacked: true,
  count: true,
});

const events = graph({
  title: 'Events',
  description: 'Lifecycle events of LXD per five minutes, such as moves, starts and stops.',
  queries: orNone(
    `max by (action) (increase(rackwatch_lifecycle_events_total{${job}}[5m])) > 0`,
    isAnswering('lxd|incus'),
    'action',
  ),
  count: true,
});

const componentsWithoutRedundancy = graph({
  title: 'Components without redundancy',
  description: 'Components that tolerate no further failure. Their number increases during a reboot.',
  queries: orNone(
    `count by (component) (min by (component, member, name) (rackwatch_redundancy_faults_tolerated{${job}}) <= 0)`,
    `rackwatch_redundancy_faults_tolerated{${job}}`,
    'component',
  ),
  styles: componentLegends,
  count: true,
  stacked: true,
});

const timeWithoutRedundancy = table({
  title: 'Time without redundancy',
  description: 'Time within the selected range in which a component tolerated no further failure. Resolution: 30 s.',
  queries: [
    `sort_desc(count_over_time((min by (component) (rackwatch_redundancy_faults_tolerated{${job}}) <= 0)[\${__range}:30s]) * 30)`,
  ],
  columns: [componentColumn, { field: 'Value', title: 'Time', unit: 's', decimals: 0 }],
  sortBy: { title: 'Time', descending: true },
});

const cephRecovery = graph({
  title: 'Ceph recovery',
  description: 'Objects with missing copies, and misplaced objects.',
  queries: {
    degraded: `max(rackwatch_ceph_objects_degraded{${job}})`,
    misplaced: `max(rackwatch_ceph_objects_misplaced{${job}})`,
  },
  count: true,
});

export const maintenance = defineDashboard({
  name: 'maintenance',
  description: 'Rolling reboots and planned work: phases of each member, moved instances, and time without redundancy.',
  variables: [membersOf('rackwatch_member_maintenance')],
  from: 'now-3h',
  rows: [
    top(
      line(3, membersInMaintenance, longestMaintenance, displacedInstances, instancesDown, [lossTolerated, 4]),
      line(5, phases),
      line(5, reachable),
      line(7, instancesByMember, componentsWithoutRedundancy, cephRecovery),
    ),
    row('Outstanding maintenance', line(7, [outstanding.versionsAndClocks, 13], outstanding.certificates)),
    collapsed('Warnings of LXD or Incus', line(6, outstanding.serverWarnings)),
    collapsed(
      'Readiness, events and roles',
      line(5, readyForReboot),
      line(8, events, outstanding.roles, timeWithoutRedundancy),
    ),
  ],
});
