import type { InstanceCopies } from '../../model/instances/upkeep.ts';
import { thingOf } from '../../model/things.ts';
import { formatAgo } from '../../report/words.ts';
import { lookOf } from '../../verdict/incidents/states/looks.ts';
import { State } from '../components/basics.tsx';
import type { Column } from '../components/table.tsx';
import type { Page } from '../context.ts';

/** @param of returns undefined if the snapshots of the instance are not known */
export function copyColumns<Row>({ atMs, states }: Page, of: (row: Row) => InstanceCopies | undefined) {
  const column = (title: string, field: 'lastSnapshotMs' | 'lastBackupMs', help: string): Column<Row> => ({
    title,
    kind: 'number',
    help,
    // None is the oldest.
    value: (row) => of(row) && atMs - (of(row)?.[field] ?? 0),
    cell(row) {
      const copies = of(row);
      if (!copies) return undefined;
      const lastMs = copies[field];
      const text = lastMs === undefined ? 'none' : formatAgo(lastMs, atMs);
      const overdue = states
        .findingsOf(thingOf('instance', ...copies.id.split('/')))
        .find(({ check }) => check === 'SnapshotOverdue');
      if (overdue && field === 'lastSnapshotMs') return <State look={lookOf(overdue)}>{text}</State>;
      return lastMs === undefined ? <span class="soft">{text}</span> : text;
    },
  });
  return {
    snapshot: column('Snapshot', 'lastSnapshotMs', 'The last snapshot'),
    backup: column(
      'Backup',
      'lastBackupMs',
      'The last backup on the server. rackwatch cannot see exports, or backups made by other programs.',
    ),
  };
}

/** For the heading of an instance. */
export const describeCopiesOf = (
  { isOverdue, lastBackupMs, lastSnapshotMs }: InstanceCopies,
  nowMs: number,
): readonly string[] => [
  (lastSnapshotMs === undefined ? 'no snapshot' : `last snapshot ${formatAgo(lastSnapshotMs, nowMs)}`) +
    (isOverdue ? ' (overdue)' : ''),
  lastBackupMs === undefined ? 'no backup on the server' : `last backup ${formatAgo(lastBackupMs, nowMs)}`,
];
