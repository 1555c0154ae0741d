import { uptimePercent } from '../archive/uptime.ts';
import { capitalized, enumerate, plural } from '../checks/framework/finding.ts';
import { DAY_MS, MINUTE_MS } from '../engine/units.ts';
import { formatDuration } from '../usage/format.ts';
import { stateWord } from '../verdict/text/headline.ts';
import { type Line, lineOfIncident } from './digest.ts';
import { describeTotal, listIncidentRows } from './incident-rows.ts';
import { hasRecentSnapshot, type Report } from './report.ts';
import { describeSpace } from './spaces.ts';
import {
  describeNoData,
  describeOutlook,
  formatAgo,
  formatExpiry,
  formatGrowth,
  formatUptime,
  formatUse,
  inWordsOf,
} from './words.ts';

export interface Section {
  readonly title: string;
  readonly lines: readonly Line[];
  /** A sentence about all that has no line. */
  readonly note: string;
}

const section = <Row>(title: string, rows: readonly Row[], note: string | false, toLine: (row: Row) => Line) => ({
  title,
  rows,
  lines: rows.map(toLine),
  note: note || '',
});

/** `3 other instances`, or `3 instances` below an empty list. */
const countOthers = (count: number, shown: readonly unknown[], noun: string): string =>
  plural(count, shown.length > 0 ? `other ${noun}` : noun);

/** What the page and the command show after the figures. All healthy things of a kind are one sentence. */
export const sectionsOf = (report: Report) => ({
  incidents: section(
    'What happened',
    listIncidentRows(report),
    report.incidents.length === 0 && 'No incident and no maintenance was seen.',
    (incident) => {
      const line = lineOfIncident(incident, report);
      return { ...line, text: `${stateWord(incident)}: ${line.text}`, value: describeTotal(incident) ?? line.value };
    },
  ),
  filling: section('What fills up', report.filling, describeOtherSpaces(report), (outlook) => ({
    text: capitalized(inWordsOf(report, describeSpace(outlook))),
    value: formatUse(outlook),
    detail: describeOutlook(outlook, report.atMs),
  })),
  volumes: section('Largest volumes', report.largestVolumes, '', (volume) => ({
    text: capitalized(inWordsOf(report, describeSpace(volume))),
    value: formatUse(volume),
    detail: volume.growthBytes === undefined ? '' : `${formatGrowth(volume.growthBytes)} in 7 days`,
  })),
  uptime: uptimeSection(report),
  copies: copiesSection(report),
  certificates: certificateSection(report),
});

function describeOtherSpaces({ filling, notFilling: { steady, tooNew } }: Report): string {
  const ofSteady = `No steady growth fills any ${filling.length + tooNew > 0 ? 'other ' : ''}measured pool or volume within a year.`;
  const ofNew = `${tooNew === 1 ? '1 pool or volume has' : `${tooNew} pools and volumes have`} too little history for a forecast.`;
  return [tooNew > 0 && ofNew, steady > 0 && ofSteady].filter(Boolean).join(' ');
}

function uptimeSection({ outageMs, uptime }: Report) {
  const rows = uptime.filter(({ times }) => times.down > 0);
  const rest = uptime.slice(rows.length);
  const others = [...Map.groupBy(rest, ({ kind }) => kind)].map(([kind, { length }]) =>
    countOthers(length, rows, kind),
  );
  const noData = describeNoData(rest.map(({ noDataMs }) => noDataMs));
  const notes = [
    others.length > 0 && `${enumerate(others)} had 100 %${noData && `, with ${noData}`}.`,
    rows.some(({ times }) => times.down >= outageMs + MINUTE_MS) &&
      'Downtime also includes faults that are no outage, such as accepted ones.',
  ];
  return section('Uptime', rows, notes.filter(Boolean).join(' '), ({ noDataMs, times, title }) => ({
    text: title,
    value: formatUptime(uptimePercent(times) ?? 0),
    detail: [`down for ${formatDuration(times.down)}`, describeNoData([noDataMs])].filter(Boolean).join(', '),
  }));
}

function copiesSection(report: Report) {
  const { atMs, copies } = report;
  const rows = copies.filter((one) => !hasRecentSnapshot(one, atMs));
  const count = copies.length - rows.length;
  const note =
    count > 0 && `${countOthers(count, rows, 'instance')} ${count === 1 ? 'has' : 'have'} one of the last 7 days.`;
  return section(
    rows.length > 0 ? 'Without a recent snapshot' : 'Snapshots',
    rows,
    note,
    ({ id, lastBackupMs, lastSnapshotMs }) => ({
      text: inWordsOf(report, id),
      value: lastSnapshotMs === undefined ? 'none' : formatAgo(lastSnapshotMs, atMs),
      detail: lastBackupMs === undefined ? '' : `last backup ${formatAgo(lastBackupMs, atMs)}`,
    }),
  );
}

const CERTIFICATE_DAYS = 60;

function certificateSection({ atMs, certificates }: Report) {
  const rows = certificates.filter(({ expiresAtMs }) => expiresAtMs - atMs < CERTIFICATE_DAYS * DAY_MS);
  const count = certificates.length - rows.length;
  const note =
    count > 0 &&
    `${countOthers(count, rows, 'certificate')} ${count === 1 ? 'has' : 'have'} more than ${CERTIFICATE_DAYS} days left.`;
  return section('Certificates', rows, note, ({ expiresAtMs, name, title }) => ({
    text: title ?? name,
    value: formatExpiry(expiresAtMs, atMs),
    detail: '',
  }));
}
