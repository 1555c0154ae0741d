import { cephHealth } from './kit/common-panels.ts';
import { defineDashboard } from './kit/dashboard.ts';
import { type FaultScope, faultRow, stateOf } from './kit/findings.ts';
import { collapsed, line, row, top } from './kit/layout.ts';
import { variable } from './kit/shared.ts';
import * as ceph from './overview/ceph.ts';
import * as capacity from './storage/capacity.ts';
import { physicalDrives } from './storage/drives.ts';
import * as health from './storage/health.ts';
import * as performance from './storage/performance.ts';
import * as recovery from './storage/recovery.ts';
import { ofClass, ofPool } from './storage/selectors.ts';

const faults: FaultScope = { subjects: 'storage', part: 'storage' };

export const storage = defineDashboard({
  name: 'storage',
  description: 'Health, performance, capacity and recovery of Ceph.',
  variables: [
    variable('device_class', 'Class', '(rackwatch_ceph_device_class_used_ratio|rackwatch_ceph_osd_up)'),
    variable('pool', 'Pool', '(rackwatch_ceph_pool_used_bytes|rackwatch_ceph_pool_operations_total)'),
  ],
  rows: [
    top(
      line(
        3,
        stateOf(faults),
        { ...cephHealth('Health'), details: 'Health checks' },
        health.quorum,
        health.osdsDown,
        health.pgsNotClean,
        capacity.rawUsed,
      ),
      line(7, ceph.iops(ofPool), ceph.throughput(ofPool), ceph.latency(ofClass)),
      line(9, [ceph.capacity('Usage by class', ofClass), 7], [capacity.usageByOsd, 10], health.osdStates),
    ),
    row('Pools', line(7, capacity.pools), line(7, performance.iopsByPool)),
    row('OSDs', line(9, [performance.osds, 14], performance.commitLatencyByOsd)),
    faultRow(
      faults,
      line(6, [health.healthChecks, 8], [health.flags, 4], health.daemonsWithSlowOperations, [
        health.slowOperations,
        4,
      ]),
    ),
    collapsed('Instances', line(8, performance.topIops, performance.topLatency)),
    collapsed('Drives', line(10, physicalDrives)),
    collapsed(
      'Recovery',
      line(7, recovery.objects, recovery.recoveryByPool, recovery.pgsByState, [recovery.remainingTime, 6]),
    ),
    collapsed(
      'Monitors and redundancy',
      line(3, health.managerData, health.spareMonitors),
      line(8, health.monitors, health.lossOfOsd),
    ),
    collapsed('File systems and versions', line(5, [performance.fileSystems, 7], performance.versions)),
  ],
});
