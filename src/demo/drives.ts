import { isStandalone, osds } from './rack.ts';

/** Linux continues with `sdaa` after `sdz`. */
export const diskName = (index: number): string =>
  (index < 26 ? 'sd' : diskName(Math.floor(index / 26) - 1)) + String.fromCharCode(0x61 + (index % 26));

/** The single server has a mirror of hard disks and one of SSDs. */
const homeDrives = [
  ...[0, 1].map((id) => ({ id, deviceClass: 'hdd', sizeBytes: 8e12 })),
  ...[2, 3].map((id) => ({ id, deviceClass: 'ssd', sizeBytes: 1.92e12 })),
];

/** The single server has no bays, and its NVMe drives count from 0. */
const nvmeName = (bay: number) => `nvme${isStandalone ? bay - 2 : bay}n1`;

/** The drive of each OSD of a member, or the drives of the single server, in the order of the bays. SSDs are NVMe. */
export const drivesOf = (member: string) =>
  (isStandalone ? homeDrives : osds.filter((osd) => osd.member === member)).map(
    ({ deviceClass, id, sizeBytes }, bay) => ({
      osd: id,
      bay,
      sizeBytes,
      isSsd: deviceClass === 'ssd',
      ...(deviceClass === 'ssd'
        ? { device: nvmeName(bay), model: 'SAMSUNG MZQLB1T9HAJR', serial: `S439NA0M${410_700 + 37 * id}` }
        : { device: diskName(bay), model: 'HGST HUH721008AL', serial: `7SG${31_200 + 53 * id}` }),
    }),
  );

export type DemoDrive = ReturnType<typeof drivesOf>[number];
export type DriveFault = 'predicted' | 'failing' | 'worn';

/** The values that smartctl and the BMC both read from an SSD. */
export const nvmeHealthOf = ({ bay }: DemoDrive, fault: DriveFault | undefined) => ({
  usedPercent: fault === 'worn' ? 96 : 8,
  sparePercent: fault === 'failing' ? 3 : 100,
  mediaErrors: fault === 'failing' ? 24 : 0,
  celsius: 31 + bay,
  hours: 28_000,
});
