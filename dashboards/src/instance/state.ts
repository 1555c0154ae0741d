import { cpuUsed, diskUsed, memoryUsed } from '../instances/selectors.ts';
import { badAbove0, steps, texts, upOrDown, yesIsBad } from '../kit/colors.ts';
import type { Row } from '../kit/dashboard.ts';
import { stat } from '../kit/panels.ts';
import { job, memberColumn, runningTexts } from '../kit/shared.ts';
import { table } from '../kit/table.ts';
import { selected } from './selectors.ts';

const usageRatio = {
  unit: 'percentunit',
  decimals: 0,
  thresholds: steps([0, 'good'], [0.85, 'warning'], [0.95, 'bad']),
};

export const state: Row = {
  title: 'Current state',
  panels: [
    stat({
      title: 'State',
      description: 'Whether the instance is running, according to LXD.',
      queries: { state: `max({__name__=~"(lxd|incus)_instance_state", ${selected}, state="running"})` },
      width: 4,
      mappings: runningTexts,
    }),
    stat({
      title: 'Expected',
      description: 'Shows a fault if the instance should run but does not. Unknown while its member does not answer.',
      queries: { down: `max(rackwatch_instance_down{${selected}})` },
      width: 4,
      mappings: texts(
        { value: 0, text: '✓ as expected', color: 'good' },
        { value: 1, text: '✗ should run', color: 'bad' },
      ),
    }),
    stat({
      title: 'Processors',
      description: 'CPU usage in cores.',
      queries: { '{{name}}': cpuUsed(selected, '$__rate_interval') },
      decimals: 2,
      width: 4,
      sparkline: true,
    }),
    stat({
      title: 'Memory',
      description: 'Share of memory in use without caches. At the limit, the kernel kills processes.',
      queries: { '{{name}}': memoryUsed(selected) },
      ...usageRatio,
      width: 4,
    }),
    stat({
      title: 'Fullest disk',
      description: 'Usage of the fullest file system of the instance.',
      queries: { '{{name}}': diskUsed(selected) },
      ...usageRatio,
      width: 4,
    }),
    stat({
      title: 'Processes',
      description: 'Number of processes.',
      queries: { processes: `max({__name__=~"(lxd|incus)_procs_total", ${selected}})` },
      width: 4,
    }),
  ],
};

const expectedTexts = texts({ value: 1, text: 'yes', color: 'good' }, { value: 0, text: 'no', color: 'unknown' });

const ROUTE = 'prefix, nexthop';
const routes = `max by (${ROUTE}) (rackwatch_instance_route_info{${selected}})`;

/** Number of routers on which the metric is 1, for each route of the instance. */
const countRouters = (metric: string): string =>
  `sum by (${ROUTE}) (max by (router, ${ROUTE}) (${metric}{${job}})) and on(${ROUTE}) ${routes}`;

export const placement: Row = {
  title: 'Placement and routes',
  panels: [
    table({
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
      width: 9,
      height: 5,
    }),
    table({
      title: 'Properties',
      description: 'Type, operating system and limits.',
      queries: [
        `max by (project, name, kind, os, release) ({__name__=~"(lxd|incus)_instance_info", ${selected}})`,
        `max by (project, name) ({__name__=~"(lxd|incus)_instance_cpu_limit", ${selected}})`,
        `max by (project, name) ({__name__=~"(lxd|incus)_instance_memory_limit_bytes", ${selected}})`,
        `max by (project, name) ({__name__=~"(lxd|incus)_instance_snapshots", ${selected}})`,
      ],
      columns: [
        { field: 'kind', title: 'Kind' },
        { field: 'os', title: 'System' },
        { field: 'release', title: 'Release' },
        { field: 'Value #B', title: 'Processors' },
        { field: 'Value #C', title: 'Memory', unit: 'bytes' },
        { field: 'Value #D', title: 'Snapshots' },
      ],
      width: 9,
      height: 5,
    }),
    table({
      title: 'Ports',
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
      width: 6,
      height: 5,
    }),
    table({
      title: 'Routes',
      description:
        'Routes of the instance (`ipvX.routes.external`), and how many routers have or lack them. A route can also be expected because another instance has the same route. Unreachable routers are not counted.',
      queries: [
        `${routes} * on(${ROUTE}) max by (${ROUTE}) (rackwatch_route_expected{${job}, origin="instance"}) or 0 * ${routes}`,
        countRouters('rackwatch_route_received'),
        countRouters('rackwatch_route_missing'),
      ],
      columns: [
        { field: 'prefix', title: 'Prefix' },
        { field: 'nexthop', title: 'Next hop' },
        { field: 'Value #A', title: 'Expected', mappings: expectedTexts },
        { field: 'Value #B', title: 'Routers with route' },
        { field: 'Value #C', title: 'Routers without route', thresholds: badAbove0 },
      ],
      width: 24,
      height: 5,
    }),
  ],
};
