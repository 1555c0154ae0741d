/** Data that a working source may lack. A fault lists the data that it needs in `inputs`. */
export type InputName =
  | 'advertised-prefixes'
  | 'all-instances'
  | 'bmc-power'
  | 'bmc-supplies'
  | 'bridge-dns'
  | 'drive-list'
  | 'drive-wear'
  | 'forward-targets'
  | 'guest-agent'
  | 'host-memory'
  | 'host-resources'
  | 'internet-probe'
  | 'ip-forwarding'
  | 'memory-cgroup'
  | 'network-dhcp'
  | 'network-routes'
  | 'node-cpu'
  | 'node-exporter'
  | 'node-filesystem'
  | 'node-read-only'
  | 'node-sensors'
  | 'node-zfs'
  | 'ovn-controller'
  | 'ovn-databases'
  | 'ovn-northd'
  | 'port-carrier'
  | 'probe-route'
  | 'raft-members'
  | 'site-probe'
  | 'smart'
  | 'switch-fans'
  | 'switch-supplies'
  | 'switch-temperatures'
  | 'transit-role'
  | 'tunnels'
  | 'uplink-carrier'
  | 'virtual-carrier'
  | 'zpool-space';

/** Something that rackwatch cannot check on this release or with this configuration. It does not change the state. */
export interface NotVerified {
  readonly source: string;
  readonly input: InputName;
  /** What is not checked: `the carrier of eth0 and eth1 of abydos`. */
  readonly subject: string;
  /** Why not: `Incus 6.0.4 never refreshes /1.0/resources`. */
  readonly reason: string;
  /** What would make the check possible. Following this advice must remove the item, unless the text says otherwise. */
  readonly remedy: string;
}
