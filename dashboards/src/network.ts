import { defineDashboard } from './kit/dashboard.ts';
import { type FaultScope, faultRow, worstFault } from './kit/findings.ts';
import { collapsed, line, row, top } from './kit/layout.ts';
import { membersOf, variable } from './kit/shared.ts';
import * as databases from './network/databases.ts';
import * as health from './network/health.ts';
import * as links from './network/links.ts';
import * as networks from './network/networks.ts';
import * as vswitch from './network/vswitch.ts';
import * as traffic from './overview/traffic.ts';

const faults: FaultScope = { subjects: 'links and networks', part: 'network', members: 'selected' };

export const network = defineDashboard({
  name: 'network',
  description: 'WAN, uplink and mesh links of the members; databases, controllers, gateways and ports of OVN.',
  variables: [
    membersOf('(lxd|incus)_link_mtu_bytes'),
    variable('network', 'Network', '(ovn_network_info|lxd_network_up|incus_network_up)'),
  ],
  rows: [
    top(
      line(3, [worstFault(faults), 8], health.linksDown, health.bondPortsDown, health.gatewaysDown, health.downPorts),
      line(7, traffic.wan, traffic.uplink, traffic.mesh),
      line(9, [links.linksByMember, 15], links.busiestLinks),
    ),
    row('OVN networks', line(9, networks.networks), line(8, [networks.pathToInternet, 14], networks.gatewaysByMember)),
    row(
      'OVN databases and controllers',
      line(8, [databases.databaseServers, 15], databases.leader),
      line(6, databases.delay, databases.pendingChanges),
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
