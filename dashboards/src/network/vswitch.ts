import { upOrDown } from '../kit/colors.ts';
import { graph, timeline } from '../kit/panels.ts';
import { ofCluster } from '../kit/query.ts';
import { job, ofMembers } from '../kit/shared.ts';

const vswitchConnections = `max by (member) (ovn_vswitch_connections{${ofMembers}}) / (max by (member) (ovn_vswitch_connections_limit{${ofMembers}}) > 0)`;
const ofHost = `${ofCluster}, member=~"$member"`;
const hostConnections = `max by (member, instance) (node_nf_conntrack_entries{${ofHost}}) / (max by (member, instance) (node_nf_conntrack_entries_limit{${ofHost}}) > 0)`;

// Most panels only show members whose Open vSwitch is configured in the source `ovn`.

export const tunnels = timeline({
  title: 'Tunnels',
  description: 'Whether each member reaches the others through its tunnels, according to BFD.',
  queries: { '{{member}} → {{peer}}': `min by (member, peer) (ovn_tunnel_up{${ofMembers}})` },
  mappings: upOrDown,
  needs: 'Open vSwitch in the source ovn, and BFD',
});

export const errorsAndDrops = graph({
  title: 'Errors and drops',
  description: 'Packets per second with errors or dropped, on uplinks and bridges.',
  queries: {
    '{{member}} {{interface}}': `sum by (member, interface) (max by (member, interface, direction) (rate(ovn_vswitch_interface_errors_total{${ofMembers}}[$__rate_interval]) + rate(ovn_vswitch_interface_drops_total{${ofMembers}}[$__rate_interval])))`,
  },
  unit: 'pps',
  needs: 'Open vSwitch in the source ovn',
});

export const flowMisses = graph({
  title: 'Flow misses',
  description:
    'Packets without a cached flow. “lost” counts those that were dropped because ovs-vswitchd was overloaded. Requires the control socket of ovs-vswitchd.',
  queries: {
    '{{member}} {{result}}': `sum by (member, result) (max by (member, datapath, result) (rate(ovn_vswitch_datapath_lookups_total{${ofMembers}, result=~"missed|lost"}[$__rate_interval])))`,
  },
  lines: true,
  unit: 'pps',
  needs: 'the control socket of ovs-vswitchd',
});

export const trackedConnections = graph({
  title: 'Tracked connections',
  needs: 'node_exporter with the label member',
  description: 'Usage of the connection tracking table. If it is full, new connections are dropped.',
  queries: { '{{member}}': vswitchConnections, '{{member}} kernel': hostConnections },
  unit: 'percentunit',
  max: 1,
});

export const exhaustedNatPorts = graph({
  title: 'Exhausted NAT ports',
  description: 'Packets per second that the kernel dropped because no source port was free for NAT.',
  queries: {
    '{{member}}': `max by (member, instance) (rate(node_nf_conntrack_stat_insert_failed{${ofHost}}[$__rate_interval]))`,
  },
  unit: 'pps',
  needs: 'node_exporter with the label member',
});

export const restartsRecomputationsAndFlaps = graph({
  title: 'Restarts, recomputations and flaps',
  description: 'Starts of northd, full recomputations of ovn-controller and tunnel failures per hour.',
  queries: {
    'northd started': `max(changes(ovn_northd_start_timestamp_seconds{${job}}[1h]))`,
    '{{member}} computed all flows': `max by (member) (increase(ovn_controller_flow_computations_total{${ofMembers}, kind="full"}[1h]))`,
    '{{member}} → {{peer}} lost': `max by (member, peer) (increase(ovn_tunnel_flaps_total{${ofMembers}}[1h]))`,
  },
  count: true,
});
