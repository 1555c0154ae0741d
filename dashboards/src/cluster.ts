import * as members from './cluster/current-state.ts';
import * as health from './cluster/health.ts';
import * as load from './cluster/load.ts';
import * as nextFailure from './cluster/next-failure.ts';
import * as room from './cluster/room.ts';
import * as services from './cluster/services.ts';
import * as pools from './cluster/storage-pools.ts';
import { cephHealth, clusterState, instancesDown, stateByPart, transitPeers } from './kit/common-panels.ts';
import { defineDashboard } from './kit/dashboard.ts';
import { alertTable, type FaultScope, faultRow } from './kit/findings.ts';
import { collapsed, line, row, top } from './kit/layout.ts';
import { job, membersOf } from './kit/shared.ts';
import * as ceph from './overview/ceph.ts';
import { cpu, memory } from './overview/servers.ts';
import { physicalDrives } from './storage/drives.ts';

const faults: FaultScope = { subjects: 'the cluster', members: 'selected' };

const selectedMembers = 'member=~"$member"';

export const cluster = defineDashboard({
  name: 'cluster',
  description: 'Health of the cluster and impact of the next failure. The most severe problems come first.',
  variables: [membersOf('rackwatch_member_maintenance')],
  rows: [
    top(
      line(3, [clusterState, 4], health.criticalAlerts, health.warnings, instancesDown, health.redundancyLost),
      line(7, [stateByPart, 10], members.members),
      line(
        6,
        cpu('CPU by member', selectedMembers),
        memory('Memory by member', selectedMembers),
        ceph.capacity('Ceph capacity', job),
      ),
    ),
    row('Impact of the next failure', line(9, [nextFailure.redundancy, 14], nextFailure.lossOfServer)),
    row('Busiest instances', line(8, load.topCpu, load.topTraffic)),
    faultRow(faults, line(7, alertTable(), members.operationsInProgress)),
    collapsed('Room', line(3, room.memoryAfterLoss, room.cpusAfterLoss), line(6, room.servers), line(8, room.pools)),
    collapsed(
      'Storage pools and drives',
      line(8, pools.storagePools, pools.usage('Storage pools over time', pools.selected)),
      line(10, physicalDrives),
    ),
    collapsed(
      'Ceph, routing and services',
      line(3, health.unreachableTargets, cephHealth('Ceph'), transitPeers),
      line(3, services.dnsServersDown, services.dnsQueries, services.loadBalancersDown, services.backendsWithoutServer),
    ),
  ],
});
