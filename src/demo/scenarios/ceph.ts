import { members, osds } from '../rack.ts';
import type { Scenario, Step } from '../scenario.ts';
import { addToSet, faultScenario, forEach, REPAIR_SECONDS, setInMap } from './fault.ts';

/** If these OSDs are down, their placement groups lose two of three copies. */
const hddOsdsOfTwoMembers = osds.filter(({ deviceClass, member }) => deviceClass === 'hdd' && member !== 'abydos');

/** Takes an OSD down after two minutes, and brings it back up after two more. */
const flap = (osd: number): readonly Step[] => [
  { afterSeconds: 120, message: `osd.${osd} goes down`, act: ({ faults }) => faults.downOsds.add(osd) },
  { afterSeconds: 120, message: `osd.${osd} is up`, act: ({ faults }) => faults.downOsds.delete(osd) },
];

export const cephScenarios: readonly Scenario[] = [
  faultScenario(
    'osd-fails',
    'An OSD of langara goes down.',
    addToSet((state) => state.faults.downOsds, 5),
    'osd.5 goes down',
    'osd.5 is up',
  ),
  {
    name: 'osd-flaps',
    help: 'An OSD of langara goes down and up repeatedly.',
    steps: [
      ...Array.from({ length: 6 }, () => flap(4)).flat(),
      { afterSeconds: REPAIR_SECONDS, message: 'osd.4 has been up for half an hour', act: () => undefined },
    ],
  },
  faultScenario(
    'quorum-lost',
    'Two of three Ceph monitors stop, and the managers still report HEALTH_OK.',
    addToSet((state) => state.faults.downMonitors, 'langara', 'orilla'),
    'the monitors of langara and orilla stop',
    'the monitors of langara and orilla start',
  ),
  faultScenario(
    'copies-lost',
    'The hdd OSDs of two of three members go down, and their pools are unavailable.',
    addToSet((state) => state.faults.downOsds, ...hddOsdsOfTwoMembers.map(({ id }) => id)),
    'the hdd OSDs of langara and orilla go down',
    'the hdd OSDs of langara and orilla are up',
  ),
  faultScenario(
    'filesystem-down',
    'All MDS of the file system stop.',
    addToSet((state) => state.faults.downMds, ...members.map(({ name }) => name)),
    'all MDS stop',
    'all MDS start',
  ),
  faultScenario(
    'objects-unfound',
    'Three objects of lxd-hdd have no copy left.',
    setInMap((state) => state.faults.unfoundObjects, 'lxd-hdd', 3),
    'three objects of lxd-hdd are unfound',
    'the three objects of lxd-hdd are found again',
  ),
  faultScenario(
    'scrub-errors',
    'A scrub finds inconsistent copies in a placement group of lxd-ssd.',
    setInMap((state) => state.faults.inconsistentPgs, 'lxd-ssd', 1),
    'a placement group of lxd-ssd is inconsistent',
    'the placement group of lxd-ssd is repaired',
  ),
  faultScenario(
    'osd-hangs',
    'Operations are stuck on an OSD of abydos.',
    setInMap((state) => state.faults.slowOps, 2, 17),
    'osd.2 has 17 slow operations',
    'osd.2 works again',
  ),
  faultScenario(
    'osd-slow',
    'Writes to an OSD of abydos take nine times as long as to others.',
    setInMap((state) => state.faults.slowOsds, 1, 9),
    'osd.1 is slow',
    'osd.1 is as fast as the others',
  ),
  faultScenario(
    'osd-fills-up',
    'An OSD of abydos is nearly full.',
    setInMap((state) => state.faults.osdUsedRatios, 0, 0.87),
    'osd.0 is 87 % full',
    'osd.0 is as full as the others',
  ),
  faultScenario(
    'osd-full',
    'An OSD of orilla is full.',
    setInMap((state) => state.faults.osdUsedRatios, 8, 0.955),
    'osd.8 is 95.5 % full',
    'osd.8 is as full as the others',
  ),
  faultScenario(
    'pool-fills-up',
    'lxd-ssd is 60 % full and grows by 5 % every day.',
    [
      ({ clock, faults }) =>
        faults.fillingPools.set('lxd-ssd', { sinceMs: clock.now(), usedRatio: 0.6, ratioPerDay: 0.05 }),
      ({ faults }) => faults.fillingPools.delete('lxd-ssd'),
    ],
    'lxd-ssd is 60 % full and grows',
    'lxd-ssd has free space again',
  ),
  faultScenario(
    'pool-near-quota',
    'lxd-ssd has used 96 % of its quota.',
    setInMap((state) => state.faults.quotaRatios, 'lxd-ssd', 0.96),
    'lxd-ssd has a quota and has used 96 % of it',
    'lxd-ssd has no quota',
  ),
  faultScenario(
    'flag-left',
    'The flag norebalance is still set after a maintenance of Ceph.',
    addToSet((state) => state.faults.osdFlags, 'norebalance'),
    'norebalance is set',
    'norebalance is unset',
  ),
  faultScenario(
    'clients-paused',
    'The command ceph osd pause stops all reads and writes.',
    forEach(
      ['pauserd', 'pausewr'],
      ({ clock, faults }, flag) => faults.pauseFlags.set(flag, clock.now()),
      ({ faults }, flag) => faults.pauseFlags.delete(flag),
    ),
    'all clients of Ceph are paused',
    'the clients of Ceph continue',
  ),
  faultScenario(
    'scrub-paused',
    'Scrubs are paused and not resumed.',
    addToSet((state) => state.faults.osdFlags, 'noscrub'),
    'noscrub is set',
    'noscrub is unset',
  ),
];
