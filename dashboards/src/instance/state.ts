import { isDown } from '../instances/selectors.ts';
import { badAbove0, texts, upOrDown, yesIsBad } from '../kit/colors.ts';
import { stat } from '../kit/panels.ts';
import { job, memberColumn, runningTexts } from '../kit/shared.ts';
import { table } from '../kit/table.ts';
import * as usage from '../kit/usage.ts';
import { selected } from './selectors.ts';

export const state = stat({
  title: 'State',
  description: 'Whether the instance is running, according to LXD.',
  queries: { state: `max({__name__=~"(lxd|incus)_instance_state", ${selected}, state="running"})` },
  mappings: runningTexts,
});

export const expected = stat({
  title: 'Expected state',
  description: 'Shows a fault if the instance should run but does not.',
  queries: { down: `max(${isDown(selected)})` },
  mappings: texts({ value: 0, text: '✓ as expected', color: 'good' }, { value: 1, text: '✗ should run', color: 'bad' }),
});

export const lastStart = stat({
  title: 'Last start',
  description: 'When the instance was last started.',
  queries: { start: `1000 * max({__name__=~"(lxd|incus)_instance_last_used_timestamp_seconds", ${selected}})` },
  unit: 'dateTimeFromNow',
});

export const cpu = stat({
  title: 'CPU cores',
  description: 'CPU usage in cores in the last five minutes. A virtual machine needs its agent.',
  queries: { '{{name}}': usage.recentCores(selected) },
  decimals: 2,
});

export const memory = stat({
  title: 'Memory',
  description: 'Memory in use, without caches. A virtual machine needs its agent.',
  queries: { '{{name}}': usage.byInstance(usage.memoryUsed(selected)) },
  unit: 'bytes',
});

export const rootDisk = stat({
  title: 'Root disk',
  description: 'Used space of the root disk. On dir and btrfs, it is only known with a quota.',
  queries: { '{{name}}': usage.byInstance(usage.rootUsed(selected)) },
  unit: 'bytes',
});

export const processes = stat({
  title: 'Processes',
  description: 'Number of processes.',
  queries: { processes: `max({__name__=~"(lxd|incus)_procs_total", ${selected}} > 0)` },
});

const expectedTexts = texts({ value: 1, text: 'yes', color: 'good' }, { value: 0, text: 'no', color: 'unknown' });

const ROUTE = 'prefix, nexthop';
const ownRoutes = `max by (${ROUTE}) (rackwatch_instance_route_info{${selected}})`;

/** Number of routers on which the metric is 1, for each route of the instance. */
const countRouters = (metric: string): string =>
  `sum by (${ROUTE}) (max by (router, ${ROUTE}) (${metric}{${job}})) and on(${ROUTE}) ${ownRoutes}`;

export const placement = table({
  title: 'Placement',
  description:
    'Member, network and storage pool of the instance, and the member that hosts the gateway of the network.',
  queries: [
    `max by (project, name, member, network, gateway_member, pool) (rackwatch_instance_placement_info{${selected}})`,
  ],
  columns: [
    memberColumn,
    { field: 'network', title: 'Network' },
    { field: 'gateway_member', title: 'Gateway on' },
    { field: 'pool', title: 'Pool' },
  ],
});

export const properties = table({
  title: 'Properties',
  description: 'Type, operating system and limits.',
  queries: [
    `max by (project, name, kind, os, release) ({__name__=~"(lxd|incus)_instance_info", ${selected}})`,
    `max by (project, name) (rackwatch_instance_cpu_limit_cores{${selected}})`,
    `max by (project, name) (rackwatch_instance_memory_limit_bytes{${selected}})`,
    `max by (project, name) ({__name__=~"(lxd|incus)_instance_snapshots", ${selected}})`,
  ],
  columns: [
    { field: 'kind', title: 'Kind', width: 130 },
    { field: 'os', title: 'System' },
    { field: 'release', title: 'Release' },
    { field: 'Value #B', title: 'CPUs' },
    { field: 'Value #C', title: 'Memory', unit: 'bytes' },
    { field: 'Value #D', title: 'Snapshots' },
  ],
});

export const ports = table({
  title: 'Ports',
  needs: 'an OVN network',
  description: 'Whether each OVN port of the instance is up, and whether it is bound on the wrong member.',
  queries: [
    `max by (device, network, member) (ovn_port_up{${selected}})`,
    `max by (device, network, member) (ovn_port_location_mismatch{${selected}})`,
  ],
  columns: [
    { field: 'device', title: 'Device' },
    { field: 'Value #A', title: 'Port', mappings: upOrDown },
    { field: 'Value #B', title: 'Misplaced', mappings: yesIsBad },
  ],
});

export const routes = table({
  title: 'Routes',
  needs: 'external routes and the source frr',
  description:
    'Routes of the instance (`ipvX.routes.external`), and how many routers have or lack them. A route can also be expected because another instance has the same route. Unreachable routers are not counted.',
  queries: [
    `${ownRoutes} * on(${ROUTE}) max by (${ROUTE}) (rackwatch_route_expected{${job}, origin="instance"}) or 0 * ${ownRoutes}`,
    countRouters('rackwatch_route_received'),
    countRouters('rackwatch_route_missing'),
  ],
  columns: [
    { field: 'prefix', title: 'Prefix', width: 260 },
    { field: 'nexthop', title: 'Next hop', width: 260 },
    { field: 'Value #A', title: 'Expected', mappings: expectedTexts },
    { field: 'Value #B', title: 'Routers with route' },
    { field: 'Value #C', title: 'Routers without route', thresholds: badAbove0 },
  ],
});
