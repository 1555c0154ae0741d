import type { DriveReport } from '../../../sources/lxd/facts.ts';
import { controllerOf, type SmartDrive, wwnOf } from '../../../sources/node/facts.ts';

type Identity = Pick<DriveReport, 'id' | 'serial' | 'wwn' | 'device' | 'isRemovable'> &
  Partial<Pick<SmartDrive, 'presence'>> & { readonly source?: string };

/** udev and Ceph replace spaces by underscores. */
export const normalSerial = (text: string): string => text.toUpperCase().replaceAll(/[\s_]+/g, '_');

const hasSameSerial = (a: Identity, b: Identity): boolean =>
  a.serial !== undefined && normalSerial(a.serial) === normalSerial(b.serial ?? '');

/** Ceph's id ends with the serial number that udev knows. It cannot be split, because both halves may have underscores. */
const endsWithSerial = ({ id, source }: Identity, serial: string | undefined): boolean =>
  source === 'ceph' && serial !== undefined && `_${normalSerial(id)}`.endsWith(`_${normalSerial(serial)}`);

/** For SAS drives, udev often has the world wide name in place of the serial number. */
const hasSameName = (a: Identity, b: Identity): boolean =>
  (a.wwn !== undefined && a.wwn === (b.wwn ?? b.serial?.toLowerCase())) ||
  (b.wwn !== undefined && b.wwn === a.serial?.toLowerCase()) ||
  (!endsWithSerial(a, a.serial) && (endsWithSerial(a, b.serial) || endsWithSerial(a, b.wwn)));

/** Behind a USB adapter, udev can report the adapter's serial number while smartctl reports the drive's. */
function contradicts(known: Identity, report: Identity): boolean {
  const wwn = known.wwn ?? wwnOf(known.serial);
  if (wwn && report.wwn) return wwn !== report.wwn;
  const isComparable = known.serial && report.serial && !known.isRemovable && !wwnOf(known.serial);
  return Boolean(isComparable) && !hasSameSerial(known, report);
}

/** Only node_exporter's reports are matched by device name, because its collectors often lack the serial number. */
const hasSameDevice = (known: Identity, report: Identity): boolean =>
  report.source === 'node' &&
  report.presence !== 'replaced' &&
  report.device !== undefined &&
  controllerOf(report.device) === controllerOf(known.device ?? '') &&
  !contradicts(known, report);

/** The host's device name is tried first, because Ceph reports the name that the device had when the daemon started. */
const hasSameHostDevice = (known: Identity, report: Identity): boolean =>
  known.source !== 'ceph' && hasSameDevice(known, report);

const hasSameCephDevice = (known: Identity, report: Identity): boolean =>
  known.source === 'ceph' && !report.serial && hasSameDevice(known, report);

export const isSameDrive = (a: Identity, b: Identity): boolean => hasSameSerial(a, b) || hasSameName(a, b);

/**
 * Groups the reports about the drives of one server. A report only joins a group if neither has another match.
 * @param lists one list for each source, with Ceph first and node_exporter last
 */
export function joinReports<R extends Identity>(lists: Iterable<readonly R[]>): readonly (readonly R[])[] {
  const groups: R[][] = [];
  for (const list of lists) {
    const [open, free] = [new Set(list), new Set(groups)];
    for (const matches of [hasSameSerial, hasSameName, hasSameHostDevice, hasSameCephDevice]) {
      const pairs = [...open].flatMap((report) =>
        [...free].filter((group) => group.some((known) => matches(known, report))).map((group) => ({ group, report })),
      );
      for (const { group, report } of pairs) {
        if (pairs.filter((pair) => pair.group === group || pair.report === report).length > 1) continue;
        group.push(report);
        open.delete(report);
        free.delete(group);
      }
    }
    for (const report of open) groups.push([report]);
  }
  return groups;
}
