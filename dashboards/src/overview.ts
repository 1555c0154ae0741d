import type { OptionalRow } from '../../src/cli/configure/overview-rows.ts';
import * as pools from './cluster/storage-pools.ts';
import * as busiest from './instances/top.ts';
import { clusterState, stateByPart } from './kit/common-panels.ts';
import { defineDashboard } from './kit/dashboard.ts';
import { alertTable, clusterFaults, faultRow, worstFault } from './kit/findings.ts';
import { collapsed, type Line, line, row, top } from './kit/layout.ts';
import { linkTo } from './kit/links.ts';
import { stat } from './kit/panels.ts';
import { job } from './kit/shared.ts';
import { parts, verdictOf, verdictTexts } from './kit/verdict.ts';
import { delay } from './network/databases.ts';
import { gatewaysByMember, portsByState } from './network/networks.ts';
import * as bgp from './overview/bgp.ts';
import * as ceph from './overview/ceph.ts';
import * as hardware from './overview/hardware.ts';
import { cpu, load, memory } from './overview/servers.ts';
import * as services from './overview/services.ts';
import * as traffic from './overview/traffic.ts';

const partStates = stat({
  title: 'Parts',
  description: 'State of each monitored part of the cluster. Click a part to open its dashboard.',
  queries: Object.fromEntries(parts.map(({ part, title }) => [title, verdictOf(`${job}, part="${part}"`, 'part')])),
  styles: Object.fromEntries(
    parts.map(({ dashboards, title }) => [title, { links: dashboards.map((name) => linkTo(name)) }]),
  ),
  mappings: verdictTexts,
  showNames: true,
  textSizes: { name: 13, value: 13 },
});

/** `configure` opens those of the configured sources. */
const linesOfOptionalRows: Readonly<Record<OptionalRow, Line>> = {
  Ceph: line(6, ceph.capacity('Capacity', job), ceph.latency(job), ceph.iops(job), ceph.throughput(job)),
  OVN: line(6, gatewaysByMember(job), portsByState, delay(job)),
  BGP: line(6, bgp.sessions, bgp.prefixesReceived, bgp.prefixesAdvertised),
  Hardware: line(6, [hardware.temperature, 6], hardware.fans, load, hardware.power, [hardware.total, 3]),
  Links: line(6, traffic.wan, traffic.uplink, traffic.mesh),
  Services: line(6, services.nsd, services.unbound, services.haproxy),
};

/** The open rows only need LXD or Incus. */
export const overview = defineDashboard({
  name: 'overview',
  description: 'State of the cluster, its servers, storage pools and busiest instances; Ceph, OVN, BGP and more.',
  variables: [],
  rows: [
    top(line(3, [clusterState, 3], [worstFault, 7], partStates)),
    row('Servers', line(7, cpu('CPU'), memory('RAM'), pools.usage('Storage pools', job))),
    row('Instances', line(7, busiest.cpu(job), busiest.memory(job), busiest.disk(job), busiest.traffic(job))),
    ...Object.entries(linesOfOptionalRows).map(([title, panels]) => collapsed(title, panels)),
    faultRow(clusterFaults, line(8, alertTable(), stateByPart)),
  ],
});
