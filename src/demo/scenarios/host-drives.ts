import type { Scenario } from '../scenario.ts';
import { faultScenario, setInMap } from './fault.ts';

/** The same names as in the cluster, where Ceph has the SMART data. */
export const hostDriveScenarios = (member: string): readonly Scenario[] => [
  faultScenario(
    'drive-failing',
    'A hard disk has unreadable sectors and fails its SMART self-assessment.',
    setInMap((state) => state.faults.smartFaults, `${member}/Disk.Bay.1`, 'failing'),
    `sdb of ${member} is failing`,
    `sdb of ${member} is healthy again`,
  ),
  faultScenario(
    'drive-worn',
    'An SSD has used 96 % of its rated writes.',
    setInMap((state) => state.faults.smartFaults, `${member}/Disk.Bay.2`, 'worn'),
    `nvme0n1 of ${member} is worn`,
    `nvme0n1 of ${member} is healthy again`,
  ),
];
