import { badAbove0, texts, upOrDown, warningAbove0, yesIsGood } from '../kit/colors.ts';
import { cephHealth } from '../kit/common-panels.ts';
import type { Row } from '../kit/dashboard.ts';
import { faultyThings } from '../kit/faulty-things.ts';
import { stat } from '../kit/panels.ts';
import { orNoRow, orZero } from '../kit/query.ts';
import { hasCephData, job, memberColumn, toleranceSteps } from '../kit/shared.ts';
import { table } from '../kit/table.ts';
import { ofClass, ofPool } from './selectors.ts';

export const health: Row = {
  title: 'Health',
  panels: [
    cephHealth('Health', 3),
    stat({
      title: 'Manager data',
      description:
        "Whether the manager's data are up to date. A manager without connection to the monitors returns old data.",
      queries: { fresh: `max(rackwatch_ceph_data_fresh{${job}})` },
      width: 3,
      mappings: texts({ value: 1, text: '✓ current', color: 'good' }, { value: 0, text: '✗ outdated', color: 'bad' }),
    }),
    stat({
      title: 'Quorum',
      description: 'Whether a majority of the monitors is online. Without a quorum, clients hang.',
      queries: { quorum: `1 - max(rackwatch_ceph_quorum_state{${job}, state="no"})` },
      width: 3,
      mappings: yesIsGood,
    }),
    stat({
      title: 'Tolerated monitor failures',
      description: 'Number of monitors that may still fail. At 0, the next failure stops the cluster.',
      queries: { monitors: `min(rackwatch_redundancy_faults_tolerated{${job}, component="ceph_mon"})` },
      width: 3,
      thresholds: toleranceSteps,
    }),
    stat({
      title: 'OSDs down',
      description: 'OSDs of the selected classes that are down.',
      queries: { OSDs: orZero(`sum(min by (osd) (rackwatch_ceph_osd_up{${ofClass}}) == bool 0)`, hasCephData) },
      width: 4,
      thresholds: badAbove0,
    }),
    stat({
      title: 'PGs not clean',
      description: 'Placement groups that are not active and clean, for example during recovery.',
      queries: {
        groups: orZero(
          `sum(max by (pool) (rackwatch_ceph_pool_pgs{${ofPool}})) - sum(min by (pool) (rackwatch_ceph_pool_pgs_state{${ofPool}, state="clean"}))`,
          hasCephData,
        ),
      },
      width: 4,
      thresholds: warningAbove0,
    }),
    stat({
      title: 'Slow operations',
      description: 'Operations that exceed `osd_op_complaint_time`, which is 30 s by default.',
      queries: { operations: orZero(`sum(max by (daemon) (rackwatch_ceph_daemon_slow_ops{${job}}))`, hasCephData) },
      width: 4,
      thresholds: warningAbove0,
    }),
  ],
};

export const details: Row = {
  title: 'Health checks and redundancy',
  panels: [
    table({
      title: 'Health checks',
      description: 'Raised health checks of Ceph. `ceph health detail` has more information.',
      queries: [
        orNoRow(`max by (check, level) (rackwatch_ceph_health_check_active{${job}}) == 1`, hasCephData, 'check'),
      ],
      columns: [
        { field: 'level', title: 'Level', width: 110 },
        { field: 'check', title: 'Check' },
      ],
      width: 6,
    }),
    table({
      title: 'Flags',
      description: 'Flags that an administrator has set for all OSDs. Some, such as `noout`, prevent recovery.',
      queries: [orNoRow(`max by (flag) (rackwatch_ceph_flag_set{${job}}) == 1`, hasCephData, 'flag')],
      columns: [{ field: 'flag', title: 'Flag' }],
      width: 4,
    }),
    table({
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
      width: 6,
    }),
    table({
      title: 'Loss of an OSD',
      description:
        'Whether the other OSDs of the class can store the data of each OSD without becoming nearly full, and the space that would remain.',
      queries: [
        `min by (osd, member, device_class) (rackwatch_survives_osd_loss{${ofClass}})`,
        `min by (osd, member, device_class) (rackwatch_osd_loss_margin_bytes{${ofClass}})`,
      ],
      columns: [
        { field: 'Value #A', title: 'Tolerated', mappings: yesIsGood, width: 90 },
        { field: 'osd', title: 'OSD', width: 70 },
        memberColumn,
        { field: 'device_class', title: 'Class' },
        { field: 'Value #B', title: 'Remaining', unit: 'bytes', decimals: 1 },
      ],
      sortBy: { title: 'Remaining' },
      width: 8,
    }),
    faultyThings({
      title: 'Daemons with slow operations',
      description: 'OSDs and monitors with operations that exceed `osd_op_complaint_time`.',
      faulty: `rackwatch_ceph_daemon_slow_ops{${job}} > 0`,
      known: hasCephData,
      columns: [{ field: 'daemon', title: 'Daemon' }, memberColumn, { field: 'Value', title: 'Operations' }],
      width: 24,
    }),
  ],
};
