import type { Scenario } from '../scenario.ts';
import { addToSet, faultScenario, REPAIR_SECONDS, setInMap } from './fault.ts';

/** Faults that only node_exporter shows. */
export const hostScenarios = (member: string): readonly Scenario[] => [
  faultScenario(
    'system-disk-fills',
    `Logs fill the system disk of ${member}.`,
    setInMap((state) => state.faults.systemDiskRatios, member, 0.94),
    `the system disk of ${member} is 94 % full`,
    `the system disk of ${member} has free space again`,
  ),
  faultScenario(
    'zfs-degrades',
    `The ZFS pool of ${member} loses one half of its mirror.`,
    addToSet((state) => state.faults.degradedZpools, member),
    `the ZFS pool of ${member} loses a disk`,
    `the ZFS pool of ${member} is resilvered`,
  ),
  faultScenario(
    'disk-read-only',
    `The system disk of ${member} becomes read-only after an error.`,
    addToSet((state) => state.faults.readOnlySystemDisks, member),
    `the system disk of ${member} is read-only`,
    `the file system of ${member} is repaired`,
  ),
];

export const clusterHostScenarios: readonly Scenario[] = [
  ...hostScenarios('abydos'),
  faultScenario(
    'raid-degrades',
    'The RAID array under the system of langara loses a disk.',
    addToSet((state) => state.faults.degradedArrays, 'langara'),
    'md0 of langara loses a disk',
    'md0 of langara is rebuilt',
  ),
  {
    name: 'system-disk-full',
    help: 'The system disk of orilla is full, so the cluster lists it as offline.',
    steps: [
      {
        afterSeconds: 10,
        message: 'the system disk of orilla is full, and its heartbeats fail',
        act({ clock, faults }) {
          faults.systemDiskRatios.set('orilla', 1);
          faults.failedHeartbeats.set('orilla', clock.now());
        },
      },
      // A real Incus also answered its heartbeats again after two minutes.
      {
        afterSeconds: 120,
        message: 'orilla is listed as online, although its disk is still full',
        act: ({ faults }) => faults.failedHeartbeats.delete('orilla'),
      },
      {
        afterSeconds: REPAIR_SECONDS,
        message: 'the system disk of orilla has free space again',
        act: ({ faults }) => faults.systemDiskRatios.delete('orilla'),
      },
    ],
  },
];
