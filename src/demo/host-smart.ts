import { type DemoDrive, type DriveFault, drivesOf, nvmeHealthOf } from './drives.ts';
import type { Family, Sample } from './host-families.ts';
import { isStandalone } from './rack.ts';
import type { RackState } from './state.ts';

type Line = readonly [name: string, ...sample: Sample];

const RUN_SECONDS = 15 * 60;

/**
 * The files of Debian 13's smartmon and nvme collectors. Only the single server has them. Unlike real ones, they show a
 * fault at once.
 */
export function smartFamilies(member: string, state: RackState): readonly Family[] {
  if (!isStandalone) return [];
  const lastRun = RUN_SECONDS * Math.floor(state.clock.now() / 1000 / RUN_SECONDS);
  const ranAt = Math.max(lastRun, Math.ceil(state.bootedAt(member) / 1000));
  const lines = ['nvme', 'smartmon'].map(
    (name): Line => ['node_textfile_mtime_seconds', { file: `/var/lib/prometheus/node-exporter/${name}.prom` }, ranAt],
  );
  for (const drive of drivesOf(member)) {
    const fault = state.faults.smartFaults.get(`${member}/Disk.Bay.${drive.bay}`);
    lines.push(...(drive.isSsd ? nvmeLines(drive, fault) : smartmonLines(drive, fault, ranAt)));
  }
  return [...new Set(lines.map(([name]) => name))].map((family) => [
    family,
    family.endsWith('_total') ? 'counter' : 'gauge',
    `SMART metric ${family}`,
    lines.filter(([name]) => name === family).map(([, ...sample]) => sample),
  ]);
}

function nvmeLines(drive: DemoDrive, fault: DriveFault | undefined): readonly Line[] {
  const { device, model, serial } = drive;
  const health = nvmeHealthOf(drive, fault);
  return [
    ['nvme_available_spare_ratio', { device }, health.sparePercent / 100],
    ['nvme_available_spare_threshold_ratio', { device }, 0.1],
    ['nvme_critical_warning', { device }, Number(fault === 'failing')],
    ['nvme_device_info', { device, firmware: 'EDA5402Q', model, serial }, 1],
    ['nvme_media_errors_total', { device }, health.mediaErrors],
    ['nvme_percentage_used_ratio', { device }, health.usedPercent / 100],
    ['nvme_power_on_hours_total', { device }, health.hours],
    ['nvme_temperature_celsius', { device }, health.celsius],
  ];
}

function smartmonLines(drive: DemoDrive, fault: DriveFault | undefined, ranAt: number): readonly Line[] {
  const labels = { disk: `/dev/${drive.device}`, type: 'sat' };
  const isFailing = fault === 'failing';
  const attribute = (id: number, name: string, raw: number): Line => [
    `smartmon_${name}_raw_value`,
    { ...labels, smart_id: String(id) },
    raw,
  ];
  return [
    ['smartmon_smartctl_run', labels, ranAt],
    ['smartmon_device_info', { ...labels, device_model: drive.model, serial_number: drive.serial }, 1],
    ['smartmon_device_active', labels, 1],
    ['smartmon_device_smart_available', labels, 1],
    ['smartmon_device_smart_enabled', labels, 1],
    ['smartmon_device_smart_healthy', labels, Number(!isFailing)],
    attribute(5, 'reallocated_sector_ct', 0),
    attribute(9, 'power_on_hours', 36_000),
    attribute(194, 'temperature_celsius', 35 + drive.bay),
    attribute(197, 'current_pending_sector', isFailing ? 16 : 0),
  ];
}
