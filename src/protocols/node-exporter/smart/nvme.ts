import { readFamily } from '../../../engine/text/read-family.ts';
import { controllerOf, judgeNvmeLog, serialOf } from '../../drive.ts';
import { MAX_CELSIUS, possibleValue, type Reading, withAssessment } from './reading.ts';

const readByDevice = (page: Buffer, family: string) =>
  new Map(readFamily(page, family).map((sample) => [sample.labels.get('device') ?? '', sample]));

/**
 * Decodes the output of nvme_metrics.sh (Debian 12) or nvme_metrics.py (Debian 13). Both repeat the values of a drive for
 * each of its namespaces.
 * @param atMs the time of the file
 */
export function readNvme(page: Buffer, atMs: number): readonly Reading[] {
  const start = page.indexOf('# TYPE nvme_');
  if (start < 0) return [];
  const read = (name: string) => readByDevice(page.subarray(start), `nvme_${name}`);
  const infos = read('device_info');
  const spares = read('available_spare_ratio');
  const minSpares = read('available_spare_threshold_ratio');
  const wear = read('percentage_used_ratio');
  const mediaErrors = read('media_errors_total');
  const temperatures = read('temperature_celsius');
  const hours = read('power_on_hours_total');
  const readings = new Map<string, Reading>();
  for (const [device, { value: warning }] of [...read('critical_warning_total'), ...read('critical_warning')]) {
    const slot = controllerOf(device);
    if (readings.has(slot)) continue;
    const usedRatio = wear.get(device)?.value;
    const health = judgeNvmeLog({
      warning,
      spare: spares.get(device)?.value,
      minSpare: minSpares.get(device)?.value,
      usedPercent: usedRatio && Math.round(100 * usedRatio),
      mediaErrors: mediaErrors.get(device)?.value,
    });
    const smart = {
      ...withAssessment(warning === 0, health),
      celsius: possibleValue(temperatures.get(device)?.value, MAX_CELSIUS),
      powerOnHours: hours.get(device)?.value,
    };
    readings.set(slot, { collector: 'nvme', slot, device, atMs, smart, ...identityIn(infos.get(device)?.labels) });
  }
  return [...readings.values()];
}

const identityIn = (labels: ReadonlyMap<string, string> | undefined) => ({
  serial: serialOf(labels?.get('serial')),
  model: labels?.get('model')?.trim() || undefined,
});

/**
 * The script of Debian 12 reports no serial number. node_exporter itself has those of the namespaces and controllers, and
 * smartmon may have them too. All readings must be from the current boot, because the names can change.
 */
export function withNvmeSerials(readings: readonly Reading[], page: Buffer): readonly Reading[] {
  const lacksSerial = ({ collector, serial }: Reading) => collector === 'nvme' && !serial;
  if (!readings.some(lacksSerial)) return readings;
  const namespaces = readByDevice(page, 'node_disk_info');
  const controllers = readByDevice(page, 'node_nvme_info');
  return readings.map((reading) => {
    if (!lacksSerial(reading)) return reading;
    const candidates = [
      identityIn(namespaces.get(reading.device ?? '')?.labels),
      identityIn(controllers.get(reading.slot)?.labels),
      ...readings.filter(({ slot }) => slot === reading.slot),
    ];
    const known = candidates.find(({ serial }) => serial);
    return { ...reading, serial: known?.serial, model: known?.model };
  });
}
