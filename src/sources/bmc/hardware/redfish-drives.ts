import type { Smart } from '../../../protocols/drive.ts';
import { judgeNvmeWarnings, wwnOf } from '../../../protocols/drive.ts';
import { objectIn, objectsIn } from '../../../protocols/json.ts';
import { isExpanded } from '../../../protocols/redfish/reader.ts';
import { linkOf, numberOf, type Resource, textOf } from '../../../protocols/redfish/resource.ts';
import type { Component } from './hardware.ts';
import { omitUndefined } from './hardware.ts';

export function driveProperties(resource: Resource): Partial<Component> {
  const details = describeDrive(resource);
  const drive = omitUndefined({
    sizeBytes: (numberOf(resource, 'CapacityBytes') ?? 2 ** 20 * (numberOf(resource, 'CapacityMiB') ?? 0)) || undefined,
    wwn: objectsIn(resource, 'Identifiers').flatMap((identifier) => wwnOf(textOf(identifier, 'DurableName')) ?? [])[0],
    smart: smartOf(resource),
  });
  return omitUndefined({
    lifeLeftRatio: lifeLeftOf(resource),
    details: unlessEmpty(details),
    drive: unlessEmpty(drive),
  });
}

const unlessEmpty = <T extends object>(value: T): T | undefined =>
  Object.keys(value).length === 0 ? undefined : value;

/** The path of the metrics of an NVMe drive, unless the drive includes them. */
export const metricsLinkOf = (drive: Resource): string | undefined =>
  /^(SAS|SATA)$/.test(textOf(drive, 'Protocol') ?? '') || isExpanded(objectIn(drive, 'Metrics'))
    ? undefined
    : linkOf(drive, 'Metrics');

const supermicroOf = (drive: Resource): Resource => objectIn(objectIn(drive, 'Oem'), 'Supermicro');

/** From `NVMeSMART` of DriveMetrics (DSP2046), or from the fields of HPE's Smart Array and of Supermicro. */
function smartOf(drive: Resource): Smart | undefined {
  const log = unlessEmpty(objectIn(objectIn(drive, 'Metrics'), 'NVMeSMART'));
  if (!log)
    return unlessEmpty(
      omitUndefined({
        celsius:
          numberOf(drive, 'CurrentTemperatureCelsius') || numberOf(supermicroOf(drive), 'Temperature') || undefined,
        powerOnHours: numberOf(drive, 'PowerOnHours'),
      }),
    );
  const { OverallSubsystemDegraded: degraded, ...others } = objectIn(log, 'CriticalWarnings');
  return {
    ...judgeNvmeWarnings({
      isDegraded: degraded === true,
      hasOtherWarning: Object.values(others).includes(true),
      isSpareLow:
        (numberOf(log, 'AvailableSparePercent') ?? 100) < (numberOf(log, 'AvailableSpareThresholdPercent') ?? 0),
      usedPercent: numberOf(log, 'PercentageUsed'),
    }),
    celsius: numberOf(log, 'CompositeTemperatureCelsius'),
    powerOnHours: numberOf(log, 'PowerOnHours'),
    errors: { media: numberOf(log, 'MediaAndDataIntegrityErrors') },
  };
}

/** Maximum of "Percentage Used" in NVMe. It is above 100 because drives can be used beyond their rated life. */
const MAX_USED_PERCENT = 255;

/** Returns the remaining life as a ratio; undefined for hard disks and drives whose wear the BMC cannot read. */
function lifeLeftOf(drive: Resource): number | undefined {
  const usedPercent =
    numberOf(drive, 'SSDEnduranceUtilizationPercentage') ??
    numberOf(supermicroOf(drive), 'PercentageDriveLifeUsed') ??
    Number.POSITIVE_INFINITY;
  // iLO 4 returns values above the maximum for some drives.
  const leftFromUsed = usedPercent > MAX_USED_PERCENT ? -1 : Math.max(0, 100 - usedPercent);
  const leftPercent = numberOf(drive, 'PredictedMediaLifeLeftPercent') ?? leftFromUsed;
  // Cisco BMCs return 0 for hard disks. Dell BMCs return 0 for drives that Dell has not certified.
  const dellDisk = objectIn(objectIn(objectIn(drive, 'Oem'), 'Dell'), 'DellPhysicalDisk');
  const isInvalid = leftPercent < 0 || (leftPercent === 0 && textOf(dellDisk, 'Certified') === 'No');
  return isInvalid || textOf(drive, 'MediaType') === 'HDD' ? undefined : leftPercent / 100;
}

function describeDrive(drive: Resource): NonNullable<Component['details']> {
  const location = objectIn(objectIn(drive, 'PhysicalLocation'), 'PartLocation');
  const ordinal = numberOf(location, 'LocationOrdinalValue');
  // In older Redfish schemas, `Location` is a list.
  const olderLocation = textOf(drive, 'Location') ?? textOf(objectsIn(drive, 'Location')[0] ?? {}, 'Info');
  return omitUndefined({
    slot: textOf(location, 'ServiceLabel') ?? (ordinal === undefined ? olderLocation : String(ordinal)),
    model: textOf(drive, 'Model'),
    serial: textOf(drive, 'SerialNumber'),
    media: textOf(drive, 'MediaType'),
  });
}
