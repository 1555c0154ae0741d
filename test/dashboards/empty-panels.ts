/** Panels without data on a healthy rack, because it lacks the hardware or program, or the instance lacks the service. */
export const emptyWhenHealthy: readonly string[] = [
  'rackwatch / Hardware: Inlet temperature',
  'rackwatch / Hardware: Network ports',
  'rackwatch / Hardware: Firmware of parts',
  'rackwatch / Instance: DNS responses',
  'rackwatch / Instance: DNS queries',
  'rackwatch / Instance: HTTP requests',
  'rackwatch / Instance: VM agent',
  'rackwatch / OVN and links: RAFT: unapplied entries',
  'rackwatch / OVN and links: Exhausted NAT ports',
  'rackwatch / Servers: States of discrete sensors',
  'rackwatch / Servers: Other sensors',
  'rackwatch / Servers: File systems',
  'rackwatch / Servers: Software RAID',
  'rackwatch / Servers: Disks of the host',
  'rackwatch / Servers: ZFS pools',
  'rackwatch / Servers: Clock error',
  'rackwatch / Servers: NTP sync',
  'rackwatch / Exporter: Dropped alerts and failed rules',
  'rackwatch / Exporter: Configuration and mesh',
  'rackwatch / Exporter: Failed notifications',
];

const ofRackwatch = (query: string): string => `rackwatch / ${query}`;

/** Queries without data on a healthy rack. For example, no pool has a quota. */
export const emptyColumns: readonly string[] = [
  // Only samples of Ceph and IncusOS have a time, and the demo has neither.
  ...['Ceph', 'Cluster'].map((name) => ofRackwatch(`${name}: Physical drives G`)),
  ...['rackwatch / Ceph: Pools F', 'rackwatch / Ceph: Pools H'],
  // Only during a fault, with a state file, or with node_exporter.
  ...['B', 'C', 'D', 'E'].map((query) => `rackwatch / Exporter: Errors of the process ${query}`),
  ...['rackwatch / Instance: OOM kills and crashes B', 'rackwatch / OVN and links: Tracked connections B'],
  ...['rackwatch / Switch: Fibres E', 'rackwatch / BGP: Daemons and RPKI caches B'],
  // Only instead of another query of the panel: without node_exporter in rackwatch, or without counters of disks or OSDs.
  ...['Overview: CPU B', 'Cluster: CPU by member B', 'Servers: CPU C'].map(ofRackwatch),
  ...['Overview: RAM B', 'Cluster: Memory by member B', 'Servers: Memory C'].map(ofRackwatch),
  ...['Overview', 'Instances'].map((name) => ofRackwatch(`${name}: Top instances by disk B`)),
  ...['Overview', 'Ceph'].map((name) => ofRackwatch(`${name}: Latency B`)),
  // The simulated BMCs report RPM, no work is planned, and the instance has only a root disk.
  ...['Overview: Fans B', 'Servers: Fans B', 'Hardware: Fans B', 'Maintenance: Phases B'].map(ofRackwatch),
  ...['Instance: File systems B', 'Instance: File systems C'].map(ofRackwatch),
  // No simulated BMC reports energy.
  'rackwatch / Hardware: Power and its limits E',
  // The BMC that reports drives does not report the input power of its supplies.
  'rackwatch / Servers: Power supplies C',
  // No BMC reports both input and output power of its supplies.
  ...['rackwatch / Hardware: Power supplies G', 'rackwatch / Servers: Power supplies G'],
];
/** Queries without data if only one BMC, member, network or pool is selected. */
export const emptyWithOneValue: readonly string[] = [
  'rackwatch / Hardware: Power supplies C',
  'rackwatch / Hardware: Free space in the event log A',
  'rackwatch / Instances: Newest image by project A',
  'rackwatch / OVN and links: Backends down A',
  'rackwatch / OVN and links: Backends up A',
  'rackwatch / OVN and links: Gateways by member A',
  'rackwatch / OVN and links: MAC bindings A',
  'rackwatch / OVN and links: Networks A',
  'rackwatch / OVN and links: Networks B',
  'rackwatch / OVN and links: Networks C',
  'rackwatch / OVN and links: Networks D',
  'rackwatch / OVN and links: Networks E',
  'rackwatch / OVN and links: Networks F',
  'rackwatch / OVN and links: Networks G',
  'rackwatch / OVN and links: Path to the internet C',
  'rackwatch / Exporter: Dropped series and samples B',
  'rackwatch / Exporter: Dropped series and samples C',
  'rackwatch / Exporter: Dropped series and samples D',
];
