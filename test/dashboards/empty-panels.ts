/** Panels without data on a healthy rack, because it lacks the hardware or program, or the instance lacks the service. */
export const emptyWhenHealthy: readonly string[] = [
  'rackwatch / Hardware: Inlet temperature',
  'rackwatch / Hardware: Fan speed in percent',
  'rackwatch / Hardware: Network ports',
  'rackwatch / Hardware: Firmware of parts',
  'rackwatch / Instance: DNS responses',
  'rackwatch / Instance: DNS queries',
  'rackwatch / Instance: HTTP requests',
  'rackwatch / Instance: VM agent',
  'rackwatch / Network: RAFT: unapplied entries',
  'rackwatch / Network: Exhausted NAT ports',
  'rackwatch / Server: States of discrete sensors',
  'rackwatch / Server: Other sensors',
  'rackwatch / Server: File systems',
  'rackwatch / Server: Software RAID',
  'rackwatch / Server: ZFS pools',
  'rackwatch / Server: Clock error',
  'rackwatch / Server: NTP sync',
  'rackwatch / Exporter: Dropped alerts and failed rules',
  'rackwatch / Exporter: Configuration and mesh',
  'rackwatch / Exporter: Failed notifications',
];

/** Columns without data on a healthy rack, by panel and query. For example, no pool has a quota. */
export const emptyColumns: readonly string[] = [
  // Only samples of Ceph and IncusOS have a time, and the demo has neither.
  'rackwatch / Storage: Physical drives G',
  ...['rackwatch / Storage: Pools F', 'rackwatch / Storage: Pools H'],
  // Only during a fault, with a state file, or with node_exporter.
  ...['B', 'C', 'D', 'E'].map((query) => `rackwatch / Exporter: Errors of the process ${query}`),
  ...['rackwatch / Instance: OOM kills and crashes B', 'rackwatch / Network: Tracked connections B'],
  ...['rackwatch / Switch: Fibres E', 'rackwatch / Routing: Daemons and RPKI caches B'],
  // No simulated BMC reports energy.
  'rackwatch / Hardware: Power and its limits E',
  // The BMC that reports drives does not report the input power of its supplies.
  'rackwatch / Server: Power supplies C',
  // No BMC reports both input and output power of its supplies.
  ...['rackwatch / Hardware: Power supplies G', 'rackwatch / Server: Power supplies G'],
];
/** Queries without data if only one BMC, member, network or pool is selected. */
export const emptyWithOneValue: readonly string[] = [
  'rackwatch / Hardware: Power supplies C',
  'rackwatch / Hardware: Free space in the event log A',
  'rackwatch / Instances: Newest image by project A',
  'rackwatch / Network: Backends down A',
  'rackwatch / Network: Backends up A',
  'rackwatch / Network: Gateways by member A',
  'rackwatch / Network: MAC bindings A',
  'rackwatch / Network: Networks A',
  'rackwatch / Network: Networks B',
  'rackwatch / Network: Networks C',
  'rackwatch / Network: Networks D',
  'rackwatch / Network: Networks E',
  'rackwatch / Network: Networks F',
  'rackwatch / Network: Networks G',
  'rackwatch / Network: Path to the internet C',
  'rackwatch / Storage: Storage pools A',
  'rackwatch / Storage: Storage pools B',
  'rackwatch / Storage: Storage pools C',
  'rackwatch / Storage: Storage pools over time A',
  'rackwatch / Exporter: Dropped series and samples B',
  'rackwatch / Exporter: Dropped series and samples C',
  'rackwatch / Exporter: Dropped series and samples D',
];
