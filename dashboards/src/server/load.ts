import { isDown } from '../instances/selectors.ts';
import { steps, texts, upOrDown, yesIsGood } from '../kit/colors.ts';
import { graph } from '../kit/panels.ts';
import { orNoRow } from '../kit/query.ts';
import { instanceColumn, isAnswering, job, lxdOrIncus, projectColumn, routerColumn } from '../kit/shared.ts';
import { table } from '../kit/table.ts';
import { byInstance, memoryUsed, recentBits, recentCores } from '../kit/usage.ts';
import { selected } from './selectors.ts';

const usageRatio = {
  unit: 'percentunit',
  decimals: 0,
  thresholds: steps([0, 'good'], [0.75, 'warning'], [0.85, 'bad']),
};

export const instances = table({
  title: 'Instances',
  description: 'Instances of the member with their resource usage. The busiest come first.',
  queries: [
    `max by (project, name) ({__name__=~"(lxd|incus)_instance_info", ${selected}})`,
    `max by (project, name) (${isDown(selected)})`,
    recentCores(selected),
    byInstance(memoryUsed(selected)),
    recentBits(selected),
  ],
  columns: [
    projectColumn,
    instanceColumn,
    {
      field: 'Value #B',
      title: 'State',
      mappings: texts({ value: 0, text: '✓ as expected', color: 'good' }, { value: 1, text: '✗ down', color: 'bad' }),
    },
    { field: 'Value #C', title: 'CPU cores', decimals: 2 },
    { field: 'Value #D', title: 'Memory', unit: 'bytes', decimals: 1 },
    { field: 'Value #E', title: 'Traffic', unit: 'bps', decimals: 1 },
  ],
  sortBy: { title: 'CPU cores', descending: true },
});

export const osds = table({
  title: 'OSDs',
  needs: 'the source ceph',
  description: "State, usage and write latency of the member's OSDs.",
  queries: [
    `min by (osd, device_class) (rackwatch_ceph_osd_up{${selected}})`,
    `min by (osd, device_class) (rackwatch_ceph_osd_in{${selected}})`,
    `max by (osd, device_class) (rackwatch_ceph_osd_used_ratio{${selected}})`,
    `max by (osd, device_class) (rackwatch_ceph_osd_pgs{${selected}})`,
    `max by (osd, device_class) (rackwatch_ceph_osd_apply_latency_seconds{${selected}})`,
  ],
  columns: [
    { field: 'osd', title: 'OSD', width: 50 },
    { field: 'device_class', title: 'Class', width: 60 },
    { field: 'Value #A', title: 'State', mappings: upOrDown },
    { field: 'Value #B', title: 'In', mappings: yesIsGood },
    { field: 'Value #C', title: 'Used', ...usageRatio },
    { field: 'Value #D', title: 'PGs' },
    { field: 'Value #E', title: 'Latency', unit: 's', decimals: 0 },
  ],
  sortBy: { title: 'State' },
});

export const links = table({
  title: 'Links',
  needs: 'links in the configuration',
  description: "State of the member's links and their bond ports.",
  queries: [
    `max by (device, role) ({__name__=~"(lxd|incus|rackwatch)_link_up", ${selected}})`,
    `min by (device, role) ({__name__=~"(lxd|incus|rackwatch)_link_bond_legs_up", ${selected}})`,
    `max by (device, role) ({__name__=~"(lxd|incus)_link_bond_legs", ${selected}})`,
  ],
  columns: [
    { field: 'device', title: 'Device', width: 120 },
    { field: 'role', title: 'Role', width: 70 },
    { field: 'Value #A', title: 'Link', mappings: upOrDown },
    { field: 'Value #B', title: 'Ports up' },
    { field: 'Value #C', title: 'Ports' },
  ],
  sortBy: { title: 'Link' },
});

const bitsByRole = (direction: 'receive' | 'transmit'): string =>
  `8 * sum by (role) (max by (device, role) ${lxdOrIncus('rate', `link_${direction}_bytes_total`, selected, '$__rate_interval')})`;

export const linkTraffic = graph({
  title: 'Traffic of the links',
  needs: 'links in the configuration',
  description: 'Traffic of the host by role of the link. Outgoing traffic is below the axis.',
  queries: { '{{role}} in': bitsByRole('receive'), '{{role}} out': bitsByRole('transmit') },
  styles: { '{{role}} out': { below: true } },
  unit: 'bps',
  table: true,
});

export const gateways = table({
  title: 'Gateways',
  needs: 'the source ovn',
  description: 'OVN networks whose gateway is currently on this member.',
  queries: [
    orNoRow(
      `max by (network) (ovn_gateway_active{${selected}} == 1) * on(network) group_left(project, lxd_network) max by (network, project, lxd_network) (ovn_network_info{${job}})`,
      isAnswering('ovn'),
      'lxd_network',
    ),
  ],
  columns: [projectColumn, { field: 'lxd_network', title: 'Network' }],
});

export const bgpSessions = table({
  title: 'BGP sessions',
  needs: 'the source frr',
  description: 'State of BGP sessions with this member, as reported by the routers.',
  queries: [
    `max by (router, peer, afi) (frr_bgp_peer_state{${job}}) and on(router, peer) max by (router, peer) (frr_bgp_peer_info{${job}, hostname="$member"})`,
  ],
  columns: [
    routerColumn,
    { field: 'peer', title: 'Peer', width: 260 },
    { field: 'afi', title: 'Family' },
    { field: 'Value', title: 'Session', mappings: upOrDown },
  ],
  sortBy: { title: 'Session' },
});
