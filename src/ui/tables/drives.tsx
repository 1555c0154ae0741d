import type { ComponentChildren } from 'preact';
import type { DatedFinding } from '../../checks/framework/finding.ts';
import type { Drive } from '../../model/hardware/drives/drives.ts';
import { lacksWear, listDrives, wearOf } from '../../model/hardware/drives/drives.ts';
import { whyUnverified } from '../../model/hardware/drives/health.ts';
import { listMissingDrives } from '../../model/inventories/drive-things.ts';
import { sumErrors } from '../../sources/lxd/facts.ts';
import { formatCount, formatDuration } from '../../usage/format.ts';
import { Bar, joined, Link, State, showValue, Unknown } from '../components/basics.tsx';
import { nameColumn, type Status, serverColumn, stateColumn } from '../components/columns.tsx';
import { type Column, naturalKey, Table } from '../components/table.tsx';
import type { Page } from '../context.ts';
import { usePage } from '../context.ts';
import { urlOf, withQuery } from '../urls.ts';

export interface DriveRow extends Drive {
  readonly status: Status;
  readonly findings: readonly DatedFinding[];
  readonly whyUnknown: string | undefined;
}

/** By server and bay, including the drives that are gone. */
export function driveRows({ facts, result, states }: Page, isShown = (_: Drive) => true): readonly DriveRow[] {
  const gone = listMissingDrives(result.input.missing, facts);
  const unlisted = gone.flatMap((drive) =>
    drive.listed ? [] : { ...drive, id: drive.name, isVerified: false, reports: [] },
  );
  return [...listDrives(facts), ...unlisted]
    .filter(isShown)
    .map((drive: Drive) => {
      const { bay, thing } = gone.find(({ listed }) => listed === drive) ?? drive;
      const [look, findings] = [states.of(thing), states.findingsOf(thing)];
      const fault = thing.kind === 'missing' ? 'gone' : nameFault(findings);
      const unknown = lacksWear(drive) ? 'wear not verified' : 'not verified';
      const word = findings.length > 0 ? fault : look === 'ok' ? 'works' : unknown;
      return {
        ...drive,
        bay,
        findings,
        whyUnknown: whyUnverified(drive, facts)?.reason,
        status: { look, word },
        order: naturalKey(`${drive.member} ${bay ?? '~'} ${drive.device} ${drive.name}`),
      };
    })
    .sort((a, b) => (a.order < b.order ? -1 : 1));
}

function nameFault(findings: readonly DatedFinding[]): string {
  // Only the findings about wear and heat have no items.
  if (findings.some(({ items }) => items)) return 'failing';
  return findings.every(({ check }) => check === 'DriveTooHot') ? 'too hot' : 'worn';
}

export const driveUrl = ({ member, name }: Pick<Drive, 'member' | 'name'>): string =>
  withQuery('disks', { q: `${member} ${name}` });

export const usersOf = ({ daemons, pool }: Drive): readonly string[] => (pool ? [...daemons, `pool ${pool}`] : daemons);

export const textOfDrive = (row: DriveRow): string =>
  [row.member, row.name, row.model, row.bay, row.device, row.status.word, ...usersOf(row)].join(' ');

export const showModel = ({ media, model }: Drive) =>
  model && (
    <>
      {model} <span class="soft">{media}</span>
    </>
  );

const showUser = (user: string) =>
  user.startsWith('osd.') ? <Link to={urlOf('osds', user.slice('osd.'.length))}>{user}</Link> : user;

const smartColumn = (
  title: string,
  value: (row: DriveRow) => number | undefined,
  show: (value: number, row: DriveRow) => ComponentChildren,
): Column<DriveRow> => ({
  title,
  kind: 'number',
  isExtra: true,
  value,
  cell(row) {
    const known = value(row);
    return known === undefined ? <Unknown reason={row.whyUnknown} /> : show(known, row);
  },
});

const showWear = (ratio: number, { status }: DriveRow) => (
  <>
    <Bar
      ratio={ratio}
      label="Share of rated write endurance used"
      {...(status.word === 'worn' && { look: status.look })}
    />
    <span class="value">{Math.round(100 * ratio)} %</span>
  </>
);

const showErrors = (count: number, { status }: DriveRow) =>
  count > 0 && status.word === 'failing' ? <State look={status.look}>{formatCount(count)}</State> : formatCount(count);

const HOURS_PER_YEAR = 8766;
const showAge = (hours: number) =>
  hours < HOURS_PER_YEAR ? formatDuration(3_600_000 * hours) : `${(hours / HOURS_PER_YEAR).toFixed(1)} years`;

const driveColumns = ({ nowMs }: Page): readonly Column<DriveRow>[] => [
  { ...serverColumn(({ member }) => member), isExtra: false },
  { title: 'Bay', value: ({ bay }) => bay },
  stateColumn(({ status }) => status),
  { title: 'Model', kind: 'prose', isExtra: true, value: ({ model }) => model, cell: showModel },
  nameColumn(
    (row) => ({ name: row.name, note: row.device === row.name ? undefined : row.device, url: driveUrl(row) }),
    'Serial',
  ),
  smartColumn(
    'Size',
    ({ sizeBytes }) => sizeBytes,
    (bytes) => showValue('bytes', bytes),
  ),
  {
    title: 'Used by',
    isExtra: true,
    value: (row) => usersOf(row)[0],
    cell: (row) => usersOf(row)[0] && joined(usersOf(row).map(showUser), ', '),
  },
  { ...smartColumn('Wear', wearOf, showWear), kind: 'graph' },
  smartColumn(
    'Temp.',
    ({ smart }) => smart?.celsius,
    (celsius) => showValue('celsius', celsius),
  ),
  {
    ...smartColumn('Errors', ({ smart }) => sumErrors(smart), showErrors),
    help: 'Bad sectors, uncorrected errors and media errors',
  },
  smartColumn('Age', ({ smart }) => smart?.powerOnHours, showAge),
  smartColumn(
    'Sampled',
    ({ smart }) => smart?.atMs,
    (atMs) => `${formatDuration(nowMs - atMs)} ago`,
  ),
];

export const DriveTable = ({ rows }: { readonly rows: readonly DriveRow[] }) => (
  <Table id="disks" title="Disks" rows={rows} columns={driveColumns(usePage())} textOf={textOfDrive} />
);
