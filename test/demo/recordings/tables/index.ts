import type { FaultTable } from '../recorded-fault.ts';
import { bmcFaults } from './bmc.ts';
import { cephFaults } from './ceph.ts';
import { frrFaults } from './frr.ts';
import { lxdFaults } from './lxd.ts';
import { ovnFaults } from './ovn.ts';
import { rackwatchFaults } from './rackwatch.ts';
import { dnsFaults, haproxyFaults } from './services.ts';

/** Each table has a test in the folder above, which compares its recordings with the demo. */
export const faultTables: readonly FaultTable[] = [
  bmcFaults,
  cephFaults,
  dnsFaults,
  frrFaults,
  haproxyFaults,
  lxdFaults,
  ovnFaults,
  rackwatchFaults,
];
