import { formatCount, formatDuration, formatValue } from '../usage/format.ts';
import type { UsageRow, UsageTable } from './usage.ts';

/** The columns of the usage table, for the web UI, the command and CSV. */
export const usageColumns = [
  { key: 'cpuHours', title: 'CPU hours', csv: 'cpu_hours' },
  { key: 'meanMemoryBytes', title: 'Mean memory', csv: 'mean_memory_bytes' },
  { key: 'peakMemoryBytes', title: 'Peak memory', csv: 'peak_memory_bytes' },
  { key: 'diskBytes', title: 'Disk space', csv: 'disk_bytes' },
  { key: 'readBytes', title: 'Read', csv: 'read_bytes' },
  { key: 'writtenBytes', title: 'Written', csv: 'written_bytes' },
  { key: 'receivedBytes', title: 'Received', csv: 'received_bytes' },
  { key: 'sentBytes', title: 'Sent', csv: 'sent_bytes' },
] as const satisfies readonly { key: keyof UsageRow; title: string; csv: string }[];

export const formatHours = (hours: number): string =>
  hours < 99.95 ? hours.toFixed(hours < 10 ? 2 : 1) : formatCount(hours);

export const formatUsage = (key: keyof UsageRow, value: number): string =>
  key === 'cpuHours' ? formatHours(value) : formatValue('bytes', value);

/** Shorter gaps come from the rounding of rows. */
export const MIN_UNREAD_MS = 60_000;

/** What the table leaves out. */
export function describeGaps({ isEstimated, unreadMs }: UsageTable): string {
  const sentences = [
    'Time in which an instance was stopped counts as zero.',
    unreadMs >= MIN_UNREAD_MS &&
      `rackwatch has no data for ${formatDuration(unreadMs)} of this period, which is left out.`,
    isEstimated && 'Some hours in which instances started or stopped are estimated.',
  ];
  return sentences.filter(Boolean).join(' ');
}

/** A spreadsheet would take these for a formula, a number, a date or a truth value. */
const NO_PLAIN_TEXT =
  /^(\P{L}|(jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)[a-z]*[\W_]*\d[\d\W]*$|(true|false)$)/iu;

const toTextCell = (text: string): string => `"${NO_PLAIN_TEXT.test(text) ? "'" : ''}${text.replaceAll('"', '""')}"`;

/** RFC 4180, with the byte order mark by which Excel recognises UTF-8. An unknown value is empty. */
export function toCsv({ by, rows }: UsageTable): string {
  const isByInstance = by === 'instance';
  const header = ['project', ...(isByInstance ? ['name', 'deleted'] : []), ...usageColumns.map(({ csv }) => csv)];
  const lines = rows.map((row) => [
    toTextCell(row.project),
    ...(isByInstance ? [toTextCell(row.name ?? ''), row.isDeleted ? 1 : 0] : []),
    ...usageColumns.map(({ key }) => (key === 'cpuHours' ? row[key]?.toFixed(4) : row[key])),
    Math.round(row.unreadMs / 1000),
  ]);
  return `\ufeff${[[...header, 'unread_seconds'], ...lines].map((cells) => `${cells.join(',')}\r\n`).join('')}`;
}
