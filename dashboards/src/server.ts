import { drives, supplies, temperatures, unhealthyParts } from './hardware/tables.ts';
import { defineDashboard } from './kit/dashboard.ts';
import { alertTable, type FaultScope, faultRow, stateOf } from './kit/findings.ts';
import { collapsed, line, row, top } from './kit/layout.ts';
import { variable } from './kit/shared.ts';
import * as hardware from './server/hardware.ts';
import * as host from './server/host.ts';
import * as workload from './server/load.ts';
import { selected } from './server/selectors.ts';
import * as state from './server/state.ts';
import * as usage from './server/usage.ts';

const faults: FaultScope = { subjects: 'this server', members: 'one' };

export const server = defineDashboard({
  name: 'server',
  description: 'Hardware and host of a member, with its OSDs, instances, links, gateways and BGP sessions.',
  variables: [variable('member', 'Member', 'rackwatch_member_reachable', { multi: false })],
  rows: [
    top(
      line(3, stateOf(faults), state.reachable, state.powerState, state.maintenance, state.lossTolerated, state.uptime),
      line(7, usage.cpu, usage.memory, usage.traffic, usage.disk),
      line(7, usage.load, usage.temperature, usage.fans, usage.power),
    ),
    row('Workload', line(10, [workload.instances, 14], workload.osds)),
    faultRow(faults, line(7, alertTable(true), unhealthyParts(selected))),
    collapsed(
      'Links, gateways and BGP sessions',
      line(7, workload.linkTraffic),
      line(8, workload.links, [workload.gateways, 5], [workload.bgpSessions, 11]),
    ),
    collapsed(
      'File systems, RAID and clock',
      line(7, [host.fileSystems, 12], [host.softwareRaid, 6], host.zfsPools),
      line(7, [host.disks, 12], [host.clockError, 6], host.ntpSync),
    ),
    collapsed(
      'Power supplies, drives and sensors',
      line(5, supplies(selected)),
      line(6, drives(selected)),
      line(8, [temperatures(selected), 10], hardware.discreteSensors, hardware.otherSensors),
    ),
  ],
});
