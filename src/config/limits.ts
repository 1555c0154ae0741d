import { z } from 'zod';

const ratio = (defaultValue: number, help: string) => z.number().gt(0).max(1).default(defaultValue).describe(help);
const positive = (defaultValue: number, help: string) => z.number().gt(0).default(defaultValue).describe(help);

/** Schema of `limits:`. `rackwatch rules --config` writes the same values into the alert rules. */
export const limitsConfig = z
  .strictObject({
    MemberMemoryFull: ratio(0.95, 'Used memory of a host without caches, as a ratio.'),
    StoragePoolNearlyFull: ratio(0.85, 'Used space of a local storage pool, as a ratio.'),
    StoragePoolFull: ratio(0.97, 'Used space of a local storage pool at which its instances may stop, as a ratio.'),
    InstanceDiskNearlyFull: ratio(0.9, 'Used space of a file system or disk of an instance, as a ratio.'),
    ProjectQuotaNear: ratio(0.9, 'Used part of a project limit, as a ratio.'),
    CertificateExpiring: positive(30, 'Minimum remaining validity of a certificate, in days.'),
    CertificateExpiresSoon: positive(7, 'Minimum remaining validity of a certificate that the cluster needs, in days.'),
    MemberClockOff: positive(3, 'Maximum offset of the clock of a member from the median of all members, in seconds.'),
    OperationHangs: positive(6, 'Maximum duration of an LXD or Incus operation, in hours.'),
    ImagesNotUpdated: positive(45, 'Maximum time since the server last updated its images, in days.'),
  })
  .prefault({})
  .describe('Limits of checks and alerts, by the name of the alert.');

/** Limits by alert. The defaults are the thresholds in alerts/rules/. */
export type Limits = z.output<typeof limitsConfig>;
