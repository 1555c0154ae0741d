import { readFamily } from '../../../engine/text/read-family.ts';
import { isDrive, isVirtualDrive } from '../../drive.ts';
import { readNvme, withNvmeSerials } from './nvme.ts';
import { hasIdentity, type Reading, type SmartCollector } from './reading.ts';
import { readSmartmon } from './smartmon.ts';

/**
 * The readings of both collectors, those of `nvme` first.
 * @param bootMs a file from before this time may use the device names for other drives
 */
export function listReadings(page: Buffer, bootMs: number): readonly Reading[] {
  const files = readFamily(page, 'node_textfile_mtime_seconds');
  const writtenAtMs = (collector: SmartCollector) => {
    const own = files.filter(({ labels }) => labels.get('file')?.split('/').at(-1)?.includes(collector));
    // A file with another name is at least as new as the oldest one.
    const times = (own.length > 0 ? own : files).map(({ value }) => 1000 * value);
    return times.length > 0 ? Math.min(...times) : 0;
  };
  const all = [...readNvme(page, writtenAtMs('nvme')), ...readSmartmon(page, writtenAtMs('smartmon'))].filter(isDrive);
  const sinceBoot = all.filter(({ atMs }) => atMs >= bootMs);
  const beforeBoot = all.filter((reading) => reading.atMs < bootMs && hasIdentity(reading));
  return [...withNvmeSerials(sinceBoot, page), ...beforeBoot].sort(
    (a, b) => Number(b.collector === 'nvme') - Number(a.collector === 'nvme'),
  );
}

/** Whether a host has no SMART data, although its disks may have some. */
export function lacksSmart(page: Buffer): boolean {
  if (listReadings(page, 0).length > 0) return false;
  const disks = readFamily(page, 'node_disk_info')
    .map(({ labels }) => ({ device: labels.get('device'), model: labels.get('model'), path: labels.get('path') }))
    .filter(isDrive);
  return disks.length === 0 || !disks.every(isVirtualDrive);
}
