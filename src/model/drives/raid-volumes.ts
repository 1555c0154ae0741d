import type { DriveReport, Unread } from '../../sources/lxd/facts.ts';

/**
 * The models under which RAID controllers present their volumes: HPE's and LSI's "LOGICAL VOLUME", Dell's PERC and BOSS,
 * MegaRAID and its variants from Supermicro, Lenovo, Fujitsu and Cisco, and Areca. udev replaces spaces by underscores.
 */
const volumeModels = /logical[ _]?volume|perc[ _]h?\d|boss[ _]vd|raid(?![a-z])|\bmr9\d{3}|\bsmc[23]\d08|vol#\d/i;

const raidVolume: Unread = {
  reason: 'it is a RAID volume, and says nothing about the drives behind its controller',
  remedy: 'read the BMC by Redfish, unless the Disks page already lists the drives behind the controller',
};

/** A controller can answer "SMART Health Status: OK" for a volume without asking any drive. Only its "failed" counts. */
export function distrustRaidVolume<R extends DriveReport & { readonly isVerified: boolean }>(report: R): R {
  if (!volumeModels.test(report.model ?? '') || report.smart?.hasPassed === false) return report;
  return { ...report, isVerified: false, smart: undefined, unread: { ...report.unread, ...raidVolume } };
}
