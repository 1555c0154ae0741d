import { badAbove0, steps, texts, upOrDown, warningAbove0, yesIsBad, yesIsGood } from '../kit/colors.ts';
import type { Row } from '../kit/dashboard.ts';
import { graph, timeline } from '../kit/panels.ts';
import { ofCluster, orNone, orNoRow } from '../kit/query.ts';
import { isAnswering, job, ofMembers, projectColumn } from '../kit/shared.ts';
import { table } from '../kit/table.ts';
import { ofNetwork, withLxdName } from './selectors.ts';

const leaderTexts = texts(
  { value: 1, text: '★ leader', color: 'neutral' },
  { value: 0, text: 'follower', color: 'unknown' },
);

export const databases: Row = {
  title: 'OVN: databases and controllers',
  panels: [
    table({
      title: 'Database servers',
      description: 'State, quorum and role of each server. Each database needs a majority of its servers.',
      queries: [
        `max by (db, server) (ovn_db_up{${job}})`,
        `max by (db, server) (ovn_db_connected{${job}})`,
        `max by (db, server) (ovn_db_leader{${job}})`,
        `max by (db, server, cid) (ovn_db_info{${job}, cid!=""})`,
        `0 * max by (db, server) (ovn_db_up{${job}}) + on(db) group_left() max by (db) (ovn_db_servers_connected{${job}})`,
      ],
      columns: [
        { field: 'db', title: 'Database' },
        { field: 'server', title: 'Server' },
        { field: 'Value #A', title: 'Reachable', mappings: upOrDown },
        { field: 'Value #B', title: 'In quorum', mappings: yesIsGood },
        { field: 'Value #C', title: 'Role', mappings: leaderTexts },
        { field: 'Value #E', title: 'Servers in quorum', thresholds: steps([0, 'bad'], [1, 'good']) },
        { field: 'cid', title: 'Cluster id' },
      ],
      sortBy: { title: 'Reachable' },
      width: 10,
    }),
    timeline({
      title: 'Leader',
      description: 'Leader of each database over time. Frequent changes are caused by slow disks or network problems.',
      queries: { '{{db}} {{server}}': `max by (db, server) (ovn_db_leader{${job}})` },
      mappings: leaderTexts,
      width: 7,
    }),
    graph({
      title: 'RAFT: unapplied entries',
      description: 'Number of log entries that a server has not applied. Requires the control sockets of OVN.',
      queries: { '{{db}} {{server}}': `max by (db, server) (ovn_raft_unapplied_entries{${job}})` },
      needs: 'control sockets of OVN',
      width: 7,
    }),
    graph({
      title: 'Delay of northd and of the chassis',
      description: 'Time until northd and each chassis have applied the latest change.',
      queries: {
        northd: `max(ovn_northd_delay_seconds{${job}})`,
        '{{member}}': `max by (member) (ovn_chassis_delay_seconds{${ofMembers}})`,
      },
      unit: 's',
      width: 12,
    }),
    graph({
      title: 'Pending changes',
      description: 'Number of configuration changes that northd and each ovn-controller have not applied.',
      queries: {
        northd: `max(ovn_nb_cfg{${job}}) - max(ovn_sb_cfg{${job}})`,
        '{{member}}': `max by (member) (ovn_chassis_nb_cfg_lag{${ofMembers}})`,
      },
      count: true,
      width: 12,
    }),
  ],
};

const vswitchConnections = `max by (member) (ovn_vswitch_connections{${ofMembers}}) / (max by (member) (ovn_vswitch_connections_limit{${ofMembers}}) > 0)`;
const ofHost = `${ofCluster}, member=~"$member"`;
const hostConnections = `max by (member, instance) (node_nf_conntrack_entries{${ofHost}}) / (max by (member, instance) (node_nf_conntrack_entries_limit{${ofHost}}) > 0)`;

/** Most panels only show members whose Open vSwitch is configured in the source `ovn`. */
export const vswitches: Row = {
  title: 'Open vSwitch',
  panels: [
    timeline({
      title: 'Tunnels',
      description: 'Whether each member reaches the others through its tunnels, according to BFD.',
      queries: { '{{member}} → {{peer}}': `min by (member, peer) (ovn_tunnel_up{${ofMembers}})` },
      mappings: upOrDown,
      needs: 'Open vSwitch in the source ovn, and BFD',
      width: 8,
    }),
    graph({
      title: 'Errors and drops',
      description: 'Packets per second with errors or dropped, on uplinks and bridges.',
      queries: {
        '{{member}} {{interface}}': `sum by (member, interface) (max by (member, interface, direction) (rate(ovn_vswitch_interface_errors_total{${ofMembers}}[$__rate_interval]) + rate(ovn_vswitch_interface_drops_total{${ofMembers}}[$__rate_interval])))`,
      },
      unit: 'pps',
      needs: 'Open vSwitch in the source ovn',
      width: 8,
    }),
    graph({
      title: 'Flow misses',
      description:
        'Packets without a cached flow. “lost” counts those that were dropped because ovs-vswitchd was overloaded. Requires the control socket of ovs-vswitchd.',
      queries: {
        '{{member}} {{result}}': `sum by (member, result) (max by (member, datapath, result) (rate(ovn_vswitch_datapath_lookups_total{${ofMembers}, result=~"missed|lost"}[$__rate_interval])))`,
      },
      unit: 'pps',
      needs: 'the control socket of ovs-vswitchd',
      width: 8,
    }),
    graph({
      title: 'Tracked connections',
      description: 'Usage of the connection tracking table. If it is full, new connections are dropped.',
      queries: { '{{member}}': vswitchConnections, '{{member}} kernel': hostConnections },
      unit: 'percentunit',
      max: 1,
      width: 8,
    }),
    graph({
      title: 'Exhausted NAT ports',
      description: 'Packets per second that the kernel dropped because no source port was free for NAT.',
      queries: {
        '{{member}}': `max by (member, instance) (rate(node_nf_conntrack_stat_insert_failed{${ofHost}}[$__rate_interval]))`,
      },
      unit: 'pps',
      needs: 'node_exporter on the members',
      width: 8,
    }),
    graph({
      title: 'Restarts, recomputations and flaps',
      description: 'Starts of northd, full recomputations of ovn-controller and tunnel failures per hour.',
      queries: {
        'northd started': `max(changes(ovn_northd_start_timestamp_seconds{${job}}[1h]))`,
        '{{member}} computed all flows': `max by (member) (increase(ovn_controller_flow_computations_total{${ofMembers}, kind="full"}[1h]))`,
        '{{member}} → {{peer}} lost': `max by (member, peer) (increase(ovn_tunnel_flaps_total{${ofMembers}}[1h]))`,
      },
      count: true,
      width: 8,
    }),
  ],
};

export const networks: Row = {
  title: 'OVN: networks',
  panels: [
    table({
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
        { field: 'network', title: 'In OVN', width: 110 },
        { field: 'Value #A', title: 'No gateway', mappings: yesIsBad },
        { field: 'Value #B', title: 'Preferred', mappings: yesIsGood },
        { field: 'Value #C', title: 'Ports up' },
        { field: 'Value #D', title: 'Ports down' },
        { field: 'Value #E', title: 'Misplaced', thresholds: badAbove0 },
        { field: 'Value #F', title: 'Load balancer VIPs' },
        { field: 'Value #G', title: 'Addresses left' },
      ],
      sortBy: { title: 'No gateway', descending: true },
      width: 15,
      height: 10,
    }),
    table({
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
      width: 24,
      height: 8,
    }),
    graph({
      title: 'Gateways by member',
      description: 'Number of gateways on each member. Changes show failovers and failbacks.',
      queries: {
        '{{member}}': `sum by (member) (max by (network, chassis, member) (ovn_gateway_active{${ofNetwork}}))`,
      },
      stacked: true,
      width: 9,
      height: 10,
    }),
    graph({
      title: 'Gateway moves',
      description: 'Number of times per hour that a gateway moved to another chassis.',
      queries: orNone(
        `${withLxdName(`max by (network) (increase(ovn_gateway_moves_total{${ofNetwork}}[1h]))`)} > 0`,
        isAnswering('ovn'),
        'project',
        'lxd_network',
      ),
      count: true,
      width: 8,
    }),
    table({
      title: 'Backends down',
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
        { field: 'backend', title: 'Backend' },
        { field: 'protocol', title: 'Protocol', width: 90 },
        { field: 'state', title: 'State', width: 90 },
      ],
      width: 8,
    }),
    graph({
      title: 'Backends up',
      description: 'Number of backends with a successful health check, by load balancer address.',
      queries: {
        '{{network}} {{vip}}': `max by (network, vip, protocol) (ovn_load_balancer_backends_online{${ofNetwork}}) or max by (network, vip, protocol) ({__name__=~"(lxd|incus)_load_balancer_backends_online", ${job}})`,
      },
      count: true,
      width: 8,
    }),
    graph({
      title: 'Learned addresses',
      description:
        'MAC bindings by network. A continuous increase is caused by scans or by a neighbour with many addresses.',
      queries: {
        '{{project}}/{{lxd_network}}': withLxdName(`max by (network) (ovn_network_mac_bindings{${ofNetwork}})`),
      },
      table: true,
      width: 8,
    }),
  ],
};
