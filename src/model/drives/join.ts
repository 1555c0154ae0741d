import type { DriveReport } from '../../sources/lxd/facts.ts';

type Identity = Pick<DriveReport, 'id' | 'serial' | 'wwn'> & { readonly source?: string };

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

export const isSameDrive = (a: Identity, b: Identity): boolean => hasSameSerial(a, b) || hasSameName(a, b);

/**
 * Groups the reports about the drives of one server. A report only joins a group if neither has another match.
 * @param lists one for each source, that of Ceph first
 */
export function joinReports<R extends Identity>(lists: Iterable<readonly R[]>): readonly (readonly R[])[] {
  const groups: R[][] = [];
  for (const list of lists) {
    const [open, free] = [new Set(list), new Set(groups)];
    for (const matches of [hasSameSerial, hasSameName]) {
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
