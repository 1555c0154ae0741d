import { badAbove0, colors, texts, warningAbove0, yesIsGood } from '../kit/colors.ts';
import type { PanelDefinition } from '../kit/definition.ts';
import { graph } from '../kit/panels.ts';
import { orNone, orNoRow } from '../kit/query.ts';
import { isAnswering, job, projectColumn } from '../kit/shared.ts';
import { table } from '../kit/table.ts';
import { ofNetwork, withLxdName } from './selectors.ts';

/** For `ovn_gateway_unbound`. */
const gatewayTexts = texts({ value: 0, text: '✓ bound', color: 'good' }, { value: 1, text: '✗ unbound', color: 'bad' });

export const networks = table({
  title: 'Networks',
  description:
    'Gateway and ports of each network. Networks without a gateway come first. Ports of stopped instances are down.',
  queries: [
    withLxdName(`max by (network) (ovn_gateway_unbound{${ofNetwork}})`),
    withLxdName(`max by (network) (ovn_gateway_on_preferred_chassis{${ofNetwork}})`),
    withLxdName(`max by (network) (ovn_network_ports{${ofNetwork}, state="up"})`),
    withLxdName(`max by (network) (ovn_network_ports{${ofNetwork}, state="down"})`),
    withLxdName(`max by (network) (ovn_network_ports_misplaced{${ofNetwork}})`),
    withLxdName(`max by (network) (ovn_network_load_balancer_vips{${ofNetwork}})`),
    withLxdName(`min by (network) (ovn_network_addresses_free{${ofNetwork}})`),
  ],
  columns: [
    projectColumn,
    { field: 'lxd_network', title: 'Network' },
    { field: 'network', title: 'In OVN' },
    { field: 'Value #A', title: 'Gateway', mappings: gatewayTexts },
    { field: 'Value #B', title: 'On preferred chassis', mappings: yesIsGood },
    { field: 'Value #C', title: 'Ports up' },
    { field: 'Value #D', title: 'Ports down' },
    { field: 'Value #E', title: 'Misplaced', thresholds: badAbove0 },
    { field: 'Value #F', title: 'Load balancer VIPs' },
    { field: 'Value #G', title: 'Addresses left' },
  ],
  sortBy: { title: 'Gateway', descending: true },
});

export const pathToInternet = table({
  title: 'Path to the internet',
  description:
    'First point at which the path from each network to the internet is interrupted: gateway, member, uplink port, switch port, route or provider. The column is empty if the path works.',
  queries: [
    `min by (project, network, cut_at) (rackwatch_network_egress{${job}})`,
    `min by (project, network) ({__name__=~"(lxd|incus)_network_up", ${ofNetwork}})`,
    `sum by (project, network) ({__name__=~"(lxd|incus)_network_peer_state", ${ofNetwork}, state=~"pending|errored"})`,
  ],
  columns: [
    projectColumn,
    { field: 'network', title: 'Network' },
    { field: 'cut_at', title: 'Interrupted at' },
    { field: 'Value #A', title: 'Works', mappings: yesIsGood },
    { field: 'Value #B', title: 'Started', mappings: yesIsGood },
    { field: 'Value #C', title: 'Broken peerings', thresholds: warningAbove0 },
  ],
  sortBy: { title: 'Works', descending: false },
});

export const gatewaysByMember = (matchers: string): PanelDefinition =>
  graph({
    title: 'Gateways by member',
    description: 'Number of gateways on each member. Changes show failovers and failbacks.',
    next: 'network',
    queries: { '{{member}}': `sum by (member) (max by (network, chassis, member) (ovn_gateway_active{${matchers}}))` },
    stacked: true,
    count: true,
    needs: 'the source ovn',
  });

export const portsByState = graph({
  title: 'Ports of instances',
  description: 'Number of OVN ports by state. Ports of stopped instances are down.',
  next: 'network',
  queries: { '{{state}}': `sum by (state) (max by (network, state) (ovn_network_ports{${job}}))` },
  styles: {
    '/^up$/': { color: colors.good },
    '/^down$/': { color: colors.warning },
    '/^disabled$/': { color: colors.unknown },
  },
  count: true,
  needs: 'the source ovn',
});

export const gatewayMoves = graph({
  title: 'Gateway moves',
  description: 'Number of times per hour that a gateway moved to another chassis.',
  queries: orNone(
    `${withLxdName(`max by (network) (increase(ovn_gateway_moves_total{${ofNetwork}}[1h]))`)} > 0`,
    isAnswering('ovn'),
    'project',
    'lxd_network',
  ),
  count: true,
});

export const backendsDown = table({
  title: 'Backends down',
  needs: 'load balancers with health checks',
  description: 'Load balancer backends whose health check in OVN fails.',
  queries: [
    orNoRow(
      `max by (network, backend, protocol, state) (ovn_service_monitor_state{${ofNetwork}, state=~"offline|error"}) == 1`,
      `ovn_service_monitor_state{${ofNetwork}}`,
      'backend',
    ),
  ],
  columns: [
    { field: 'network', title: 'Network' },
    { field: 'backend', title: 'Backend', width: 200 },
    { field: 'protocol', title: 'Protocol' },
    { field: 'state', title: 'State' },
  ],
});

export const backendsUp = graph({
  title: 'Backends up',
  needs: 'load balancers with health checks',
  description: 'Number of backends with a successful health check, by load balancer address.',
  queries: {
    '{{network}} {{vip}}': `max by (network, vip, protocol) (ovn_load_balancer_backends_online{${ofNetwork}}) or max by (network, vip, protocol) ({__name__=~"(lxd|incus)_load_balancer_backends_online", ${job}})`,
  },
  count: true,
});

export const learnedAddresses = graph({
  title: 'MAC bindings',
  description:
    'MAC bindings by network. A continuous increase is caused by scans or by a neighbour with many addresses.',
  queries: {
    '{{project}}/{{lxd_network}}': withLxdName(`max by (network) (ovn_network_mac_bindings{${ofNetwork}})`),
  },
  table: true,
  count: true,
});
