import type { DriveReport, Unread } from '../../../sources/lxd/facts.ts';

/** The models under which RAID controllers present their volumes. udev replaces spaces by underscores. */
const volumeModels = new RegExp(
  [
    'logical[ _]?volume|raid(?![a-z])|[ _]vd$',
    // Dell
    'perc[ _][hs]?\\d|boss-[ns]\\d',
    // HPE
    'mr\\d{3}[ei]-|ns204i',
    // MegaRAID, and its variants from Supermicro and Intel
    '\\b(mr9\\d{3}|(sas|smc)[23]\\d08|(rs3|rms\\d+)[a-z]{2}\\d{3})',
    // Areca
    'vol#\\d',
  ].join('|'),
  'i',
);

const raidVolume: Unread = {
  reason: 'a RAID volume says nothing about the drives behind its controller',
  remedy: 'read the BMC by Redfish, unless the Disks page already lists the drives behind the controller',
};

/**
 * Ignores the SMART data of a RAID volume unless it reports a failure. A controller can answer "SMART Health Status:
 * OK" for a volume without asking any drive.
 */
export function distrustRaidVolume<R extends DriveReport & { readonly isVerified: boolean }>(report: R): R {
  if (!volumeModels.test(report.model ?? '') || report.smart?.hasPassed === false) return report;
  return { ...report, isVerified: false, smart: undefined, unread: { ...report.unread, ...raidVolume } };
}
