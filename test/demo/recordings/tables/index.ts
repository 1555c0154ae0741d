import type { FaultTable } from '../recorded-fault.ts';
import { rackwatchFaults } from './rackwatch.ts';

/** Each table has a test in the folder above, which compares its recordings with the demo. */
export const faultTables: readonly FaultTable[] = [
  // One table per line.
  rackwatchFaults,
];

/** Rule files whose critical alerts have no table yet. Delete the line of a file when you add its table. */
export const filesWithoutTable: readonly string[] = [
  'lxd.yml',
  // Ceph, FRR, BMCs and services
  ...['ceph.yml', 'frr.yml', 'bmc.yml', 'dns.yml', 'haproxy.yml', 'insights.yml'],
  // OVN
  'ovn.yml',
];
