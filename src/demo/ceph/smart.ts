import { DAY_MS } from '../../engine/units.ts';
import { type DemoDrive, type DriveFault, drivesOf, nvmeHealthOf } from '../drives.ts';
import type { RackState } from '../state.ts';

/** The answer to `ceph device get-health-metrics`: the JSON of smartctl from the last two midnights. */
export function storedSamples({ clock, faults }: RackState, member: string, deviceId: string): string {
  const drive = drivesOf(member).find(({ serial }) => deviceId.endsWith(`_${serial}`));
  if (!drive) return '{}';
  const keyOf = (ms: number) => `${new Date(ms).toISOString().slice(0, 10).replaceAll('-', '')}-000000`;
  return JSON.stringify({
    [keyOf(clock.now() - DAY_MS)]: sampleOf(drive),
    [keyOf(clock.now())]: sampleOf(drive, faults.smartFaults.get(`${member}/Disk.Bay.${drive.bay}`)),
  });
}

const sampleOf = (drive: DemoDrive, fault?: DriveFault) => ({
  model_name: drive.model,
  serial_number: drive.serial,
  smart_status: { passed: fault !== 'failing' },
  ...(drive.isSsd ? describeNvme(drive, fault) : describeHardDisk(drive)),
});

function describeNvme(drive: DemoDrive, fault: DriveFault | undefined) {
  const health = nvmeHealthOf(drive, fault);
  return {
    temperature: { current: health.celsius },
    power_on_time: { hours: health.hours },
    nvme_smart_health_information_log: {
      critical_warning: fault === 'failing' ? 1 : 0,
      available_spare: health.sparePercent,
      available_spare_threshold: 10,
      percentage_used: health.usedPercent,
      media_errors: health.mediaErrors,
    },
  };
}

const sectorCounters = [
  { id: 5, name: 'Reallocated_Sector_Ct' },
  { id: 197, name: 'Current_Pending_Sector' },
  { id: 198, name: 'Offline_Uncorrectable' },
];

const describeHardDisk = ({ osd }: DemoDrive) => ({
  rotation_rate: 7200,
  temperature: { current: 33 + (osd % 5) },
  power_on_time: { hours: 36_000 },
  ata_smart_attributes: { table: sectorCounters.map((counter) => ({ ...counter, value: 100, raw: { value: 0 } })) },
});
