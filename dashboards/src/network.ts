import { defineDashboard } from './kit/dashboard.ts';
import { type FaultScope, faultRow, stateOf } from './kit/findings.ts';
import { collapsed, line, row, top } from './kit/layout.ts';
import { membersOf, ofMembers, variable } from './kit/shared.ts';
import * as databases from './network/databases.ts';
import * as health from './network/health.ts';
import * as links from './network/links.ts';
import * as networks from './network/networks.ts';
import { ofNetwork } from './network/selectors.ts';
import * as vswitch from './network/vswitch.ts';
import * as traffic from './overview/traffic.ts';

const faults: FaultScope = { subjects: 'links and networks', part: 'network', members: 'selected' };

export const network = defineDashboard({
  name: 'network',
  description: 'Gateways, ports, databases and controllers of OVN; WAN, uplink and mesh links of the members.',
  variables: [
    membersOf('(lxd|incus)_link_mtu_bytes'),
    variable('network', 'Network', '(ovn_network_info|lxd_network_up|incus_network_up)'),
  ],
  rows: [
    top(
      line(3, [stateOf(faults), 4], health.gatewaysDown, health.downPorts, health.linksDown, health.bondPortsDown),
      line(7, networks.gatewaysByMember(ofNetwork), databases.delay(ofMembers), databases.pendingChanges),
      line(9, networks.networks),
    ),
    row(
      'Links',
      line(7, traffic.wan, traffic.uplink, traffic.mesh),
      line(9, links.linksByMember),
      line(7, links.busiestLinks),
    ),
    row(
      'OVN databases, and paths to the internet',
      line(8, [databases.databaseServers, 15], databases.leader),
      line(8, networks.pathToInternet),
    ),
    faultRow(
      faults,
      line(3, health.spareDatabaseServers, health.slowestChassis),
      line(7, networks.gatewayMoves, vswitch.restartsRecomputationsAndFlaps, databases.raftUnappliedEntries),
    ),
    collapsed('Traffic of all roles', line(8, links.receivedByRole, links.sentByRole, links.percentile)),
    collapsed(
      'Open vSwitch',
      line(7, vswitch.tunnels, vswitch.errorsAndDrops, vswitch.flowMisses),
      line(7, vswitch.trackedConnections, vswitch.exhaustedNatPorts),
    ),
    collapsed(
      'Load balancers and MAC bindings',
      line(7, networks.backendsDown, networks.backendsUp),
      line(7, networks.learnedAddresses),
    ),
  ],
});
