import { badAbove0, outageText, texts, upOrDown, warningAbove0, yesIsGood } from '../kit/colors.ts';
import { faultyThings } from '../kit/faulty-things.ts';
import { stat, timeline } from '../kit/panels.ts';
import { orNoRow, orZero } from '../kit/query.ts';
import { hasCephData, job, memberColumn, toleranceSteps } from '../kit/shared.ts';
import { table } from '../kit/table.ts';
import { ofClass, ofPool } from './selectors.ts';

export const managerData = stat({
  title: 'Manager data',
  description:
    "Whether the manager's data are up to date. A manager without connection to the monitors returns old data.",
  queries: { fresh: `max(rackwatch_ceph_data_fresh{${job}})` },
  mappings: texts({ value: 1, text: '✓ current', color: 'good' }, { value: 0, text: '✗ outdated', color: 'bad' }),
});

export const quorum = stat({
  title: 'Quorum',
  details: 'Monitors',
  description: 'Whether a majority of the monitors is online. Without a quorum, clients hang.',
  queries: { quorum: `1 - max(rackwatch_ceph_quorum_state{${job}, state="no"})` },
  mappings: yesIsGood,
});

export const spareMonitors = stat({
  title: 'Spare monitors',
  description: 'Number of monitors that may still fail. At 0, the next failure stops the cluster.',
  queries: { monitors: `min(rackwatch_redundancy_faults_tolerated{${job}, component="ceph_mon"})` },
  thresholds: toleranceSteps,
  mappings: outageText,
});

export const osdsDown = stat({
  title: 'OSDs down',
  details: 'OSD states',
  description: 'OSDs of the selected classes that are down.',
  queries: { OSDs: orZero(`sum(min by (osd) (rackwatch_ceph_osd_up{${ofClass}}) == bool 0)`, hasCephData) },
  thresholds: badAbove0,
});

export const pgsNotClean = stat({
  title: 'PGs not clean',
  details: 'PGs by state',
  description: 'Placement groups that are not active and clean, for example during recovery.',
  queries: {
    groups: orZero(
      `sum(max by (pool) (rackwatch_ceph_pool_pgs{${ofPool}})) - sum(min by (pool) (rackwatch_ceph_pool_pgs_state{${ofPool}, state="clean"}))`,
      hasCephData,
    ),
  },
  thresholds: warningAbove0,
});

export const slowOperations = stat({
  title: 'Slow operations',
  details: 'Daemons with slow operations',
  description: 'Operations that exceed `osd_op_complaint_time`, which is 30 s by default.',
  queries: { operations: orZero(`sum(max by (daemon) (rackwatch_ceph_daemon_slow_ops{${job}}))`, hasCephData) },
  thresholds: warningAbove0,
});

export const healthChecks = table({
  title: 'Health checks',
  description: 'Raised health checks of Ceph. `ceph health detail` has more information.',
  queries: [orNoRow(`max by (check, level) (rackwatch_ceph_health_check_active{${job}}) == 1`, hasCephData, 'check')],
  columns: [
    { field: 'level', title: 'Level' },
    { field: 'check', title: 'Check', width: 260 },
  ],
});

export const flags = table({
  title: 'Flags',
  description: 'Flags that an administrator has set for all OSDs. Some, such as `noout`, prevent recovery.',
  queries: [orNoRow(`max by (flag) (rackwatch_ceph_flag_set{${job}}) == 1`, hasCephData, 'flag')],
  columns: [{ field: 'flag', title: 'Flag' }],
});

export const monitors = table({
  title: 'Monitors',
  description: 'State and quorum of the monitors. A majority is required.',
  queries: [
    `max by (mon, member) (rackwatch_ceph_mon_in_quorum{${job}})`,
    `max by (mon, member) (rackwatch_ceph_mon_reachable{${job}})`,
  ],
  columns: [
    { field: 'mon', title: 'Monitor' },
    memberColumn,
    { field: 'Value #B', title: 'Reachable', mappings: upOrDown },
    { field: 'Value #A', title: 'In quorum', mappings: yesIsGood },
  ],
  sortBy: { title: 'Reachable' },
});

export const lossOfOsd = table({
  title: 'Space after the loss of an OSD',
  description:
    'Whether the other OSDs of the class can store the data of each OSD without becoming nearly full, and the space that would remain. This is only about capacity: the dashboard Cluster shows whether the data stay available.',
  queries: [
    `min by (osd, member, device_class) (rackwatch_survives_osd_loss{${ofClass}})`,
    `min by (osd, member, device_class) (rackwatch_osd_loss_margin_bytes{${ofClass}})`,
  ],
  columns: [
    { field: 'Value #A', title: 'Data fits', mappings: yesIsGood },
    { field: 'osd', title: 'OSD' },
    memberColumn,
    { field: 'device_class', title: 'Class' },
    { field: 'Value #B', title: 'Remaining', unit: 'bytes', decimals: 1 },
  ],
  sortBy: { title: 'Remaining' },
});

export const daemonsWithSlowOperations = faultyThings({
  title: 'Daemons with slow operations',
  description: 'OSDs and monitors with operations that exceed `osd_op_complaint_time`.',
  faulty: `rackwatch_ceph_daemon_slow_ops{${job}} > 0`,
  known: hasCephData,
  columns: [{ field: 'daemon', title: 'Daemon' }, memberColumn, { field: 'Value', title: 'Operations' }],
});

export const osdStates = timeline({
  title: 'OSD states',
  description: 'Whether each OSD is up, and whether it is in, which means that it receives data.',
  queries: {
    'osd.{{osd}} {{member}}': `2 * min by (osd, member) (rackwatch_ceph_osd_up{${ofClass}}) + min by (osd, member) (rackwatch_ceph_osd_in{${ofClass}})`,
  },
  mappings: texts(
    { value: 3, text: '✓ up', color: 'good' },
    { value: 2, text: '△ up, out', color: 'warning' },
    { value: 1, text: '✗ down', color: 'bad' },
    { value: 0, text: '✗ down, out', color: 'bad' },
  ),
});
