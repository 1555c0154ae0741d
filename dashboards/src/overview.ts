import { clusterState, stateByPart } from './kit/common-panels.ts';
import { defineDashboard } from './kit/dashboard.ts';
import { alertTable, type FaultScope, faultRow, worstFault } from './kit/findings.ts';
import { line, row, top } from './kit/layout.ts';
import { linkTo } from './kit/links.ts';
import { stat } from './kit/panels.ts';
import { job } from './kit/shared.ts';
import { parts, verdictOf, verdictTexts } from './kit/verdict.ts';
import * as ceph from './overview/ceph.ts';
import * as hardware from './overview/hardware.ts';
import { allMembers, busiestInstances, cpu, load, memory } from './overview/servers.ts';
import * as services from './overview/services.ts';
import * as traffic from './overview/traffic.ts';

const faults: FaultScope = { subjects: 'the cluster' };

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

/** Rows that only need LXD or Incus and Ceph come first. */
export const overview = defineDashboard({
  name: 'overview',
  description: 'State of the cluster, load of its servers, Ceph, traffic, hardware and services.',
  variables: [],
  rows: [
    top(line(3, [clusterState, 3], [worstFault(faults), 8], partStates)),
    row('Servers', line(6, cpu('CPU', allMembers), memory('RAM', allMembers), load, busiestInstances())),
    row('Ceph', line(6, ceph.capacity('Capacity', job), ceph.iops(job), ceph.throughput(job), ceph.latency('.*'))),
    row('Network', line(6, traffic.wan, traffic.uplink, traffic.mesh)),
    row('Hardware', line(6, hardware.temperature, hardware.fans, hardware.power, [hardware.total, 3])),
    row('Services', line(6, services.nsd, services.unbound, services.haproxy)),
    faultRow(faults, line(8, alertTable(), stateByPart)),
  ],
});
