import { overlapMs } from '../archive/calendar.ts';
import { uptimePercent } from '../archive/uptime.ts';
import { capitalized, enumerate, plural } from '../checks/framework/finding.ts';
import { DAY_MS, HOUR_MS, MINUTE_MS } from '../engine/units.ts';
import { formatDuration, formatValue } from '../usage/format.ts';
import { MAX_LISTED } from '../verdict/history/incident-archive.ts';
import type { Records } from '../verdict/records.ts';
import { hasRecentSnapshot, type Report, type ReportedIncident, reportOf } from './report.ts';
import { describeSpace } from './spaces.ts';
import type { UsageRow } from './usage.ts';
import { formatHours } from './usage-text.ts';
import type { Week } from './weeks.ts';
import {
  countInWords,
  describeAffected,
  describeNoData,
  formatDate,
  formatDays,
  formatMoment,
  formatTimeLeft,
  formatUptime,
  inWordsOf,
} from './words.ts';

/** One line of a report. All of it is plain text, which can contain words of the monitored systems. */
export interface Line {
  /** `Enlarge the root disk of infra/mail` */
  readonly text: string;
  /** A few words: `by 9 Jan`, `14 min`, `99.95 %`. */
  readonly value: string;
  /** `8.6 of 10 GiB, full in 12 days`. Can be empty. */
  readonly detail: string;
  /** The part of `detail` without which the value would mislead: `no data for 2 h`. */
  readonly caveat?: string | undefined;
}

/** The main points of a report, in words. The lists are complete, so a message must shorten them. */
export interface Digest {
  /** `Two outages, 15 min in all. Five things to do.` */
  readonly sentence: string;
  /** `Week 52, 21 to 27 Dec 2026` */
  readonly period: string;
  /** `monitored for all 168 hours` */
  readonly coverage: string;
  /** The most urgent first. */
  readonly todo: readonly Line[];
  readonly figures: readonly Line[];
  /** The longest first. */
  readonly outages: readonly Line[];
}

export function digestOf(report: Report): Digest {
  const { incidents, todo, week } = report;
  const outages = incidents.filter(({ outageMs }) => outageMs !== undefined);
  const none = report.mayHaveMoreTodo ? 'some checks have no result yet' : 'nothing to do';
  const tasks = todo.length === 0 ? none : `${countInWords(todo.length, 'thing')} to do`;
  const cut = incidents.length >= MAX_LISTED && `only the newest ${incidents.length} incidents are counted`;
  return {
    sentence: [describeOutages(report, outages.length), tasks, report.unreadLayers, cut]
      .flatMap((text) => (text ? `${capitalized(text)}.` : []))
      .join(' '),
    period: `${week ? `Week ${week.number}` : 'The last 7 days'}, ${formatDays(report)}`,
    coverage: describeCoverage(report),
    todo: todo.map(({ detail, dueMs, text, when }) => ({
      text: inWordsOf(report, text),
      value: dueMs ? `by ${formatDate(dueMs)}` : when,
      detail,
    })),
    figures: listFigures(
      report,
      outages.map(({ outageMs = 0 }) => outageMs),
    ),
    outages: outages
      .toSorted((a, b) => (b.outageMs ?? 0) - (a.outageMs ?? 0))
      .map((one) => lineOfIncident(one, report)),
  };
}

/** A target that is never read must not prevent the report. */
const MAX_WAIT_MS = 10 * MINUTE_MS;

/** Undefined while the first reads are running, and for a week before the first one of the archive. @throws if it would be incomplete */
export function weeklyDigest(records: Records, week: Week): Digest | undefined {
  const { archive, latest } = records;
  const firstMs = archive.fromMs;
  const isReading = latest?.findings.some(
    ({ awaitsFirstRead, sinceMs }) => awaitsFirstRead && latest.input.nowMs - sinceMs < MAX_WAIT_MS,
  );
  if (!latest || isReading || firstMs === undefined || firstMs >= week.toMs) return undefined;
  const report = reportOf(records, latest, week);
  if (archive.hasFailedReads) throw new Error('a part of the archive cannot be read');
  // The weeks of the archive are those of UTC, so its first one can overlap this one by some hours.
  return report.monitoredMs > 0 || firstMs < week.toMs - DAY_MS ? digestOf(report) : undefined;
}

/** An outage has its own start and duration, which can be a part of those of its incident. */
export function lineOfIncident(incident: ReportedIncident, report: Report): Line {
  const { atMs, probeTitles } = report;
  const { cause, outageMs, outages, toMs = atMs, worstEffect } = incident;
  const { fromMs } = (outageMs !== undefined && outages?.[0]) || incident;
  const isOpen = incident.toMs === undefined && (outages?.at(-1)?.toMs ?? atMs) >= atMs;
  return {
    text: cause,
    value: formatDuration(outageMs ?? toMs - fromMs) + (isOpen ? ' so far' : ''),
    detail: [formatMoment(fromMs), inWordsOf(report, describeAffected(incident, probeTitles)) || worstEffect]
      .filter(Boolean)
      .join(' · '),
  };
}

const elapsedMs = (report: Report): number => overlapMs(report, { fromMs: 0, toMs: report.atMs });

/** With less, the sentence says for which time it holds. */
const MOST = 0.95;

function describeOutages(report: Report, count: number): string {
  const { incidents, monitoredMs, outageMs } = report;
  if (count === 1) return `One outage of ${formatDuration(outageMs)}`;
  if (count > 1) return `${capitalized(countInWords(count, 'outage'))}, ${formatDuration(outageMs)} in all`;
  if (monitoredMs === 0)
    return report.uptime.length + incidents.length > 0 ? 'No outage is on record' : 'Nothing was recorded';
  // Lost requests are no outage, and 0.7.0 has recorded no incident for an accepted one.
  const down = report.uptime.filter(({ times }) => times.down > 0).map(({ title }) => title);
  if (down.length > 0) return `No new outage, but ${enumerate(down, 2)} had downtime`;
  if (monitoredMs < MOST * elapsedMs(report)) return `No outage in ${formatDuration(monitoredMs)} of monitoring`;
  return incidents.some(({ state }) => state === 'unknown') ? 'No outage was seen' : 'No outage';
}

function describeCoverage(report: Report): string {
  const { monitoredMs } = report;
  const [hours, all] = [monitoredMs, elapsedMs(report)].map((ms) => Math.floor(ms / HOUR_MS)) as [number, number];
  if (hours === 0) return monitoredMs === 0 ? 'not monitored' : `monitored for ${formatDuration(monitoredMs)}`;
  return `monitored for ${hours === all ? 'all' : `${hours} of`} ${plural(all, 'hour')}`;
}

/** A figure without a source is left out. */
function listFigures(report: Report, outagesMs: readonly number[]): readonly Line[] {
  const {
    atMs,
    copies,
    disks,
    filling: [first],
    monitoredMs,
    energy,
  } = report;
  const [largest, ...others] = report.largestUsers;
  const nameOf = ({ name, project }: UsageRow) => inWordsOf(report, `${project}/${name}`);
  const diskCount = disks.healthy + disks.faulty;
  const figures = [
    uptimeFigure(report, 'probe'),
    uptimeFigure(report, 'instance'),
    monitoredMs + outagesMs.length > 0 && {
      text: 'Outages',
      value: String(outagesMs.length),
      detail: outagesMs.length > 0 ? `the longest took ${formatDuration(Math.max(...outagesMs))}` : '',
    },
    copies.length > 0 && {
      text: 'With a recent snapshot',
      value: `${copies.filter((one) => hasRecentSnapshot(one, atMs)).length} of ${copies.length}`,
      detail: `running instances${report.downCount > 0 ? `, and ${report.downCount} down` : ''}`,
    },
    first?.forecast && {
      text: 'First to be full',
      value: formatTimeLeft(first.forecast.fullAtMs - atMs),
      detail: inWordsOf(report, describeSpace(first)),
    },
    diskCount > 0 && {
      text: 'Healthy disks',
      value: `${disks.healthy} of ${diskCount}`,
      detail: disks.unknown > 0 ? `and ${disks.unknown} unknown` : '',
    },
    largest && {
      text: 'Most CPU hours',
      value: formatHours(largest.cpuHours ?? 0),
      detail: nameOf(largest) + (others.length > 0 ? `, then ${enumerate(others.map(nameOf))}` : ''),
    },
    energy &&
      energy.measuredMs >= HOUR_MS && {
        text: 'Energy',
        value: `${formatValue('number', energy.wattHours / 1000)} kWh`,
        detail: `in ${plural(Math.floor(energy.measuredMs / HOUR_MS), 'measured hour')}`,
      },
  ];
  return figures.flatMap((figure) => figure || []);
}

function uptimeFigure({ totals, totalsBefore, uptime }: Report, kind: 'probe' | 'instance'): Line | undefined {
  const [now, before] = [totals, totalsBefore].map((one) => uptimePercent(one[`${kind}s`]));
  if (now === undefined) return undefined;
  const own = uptime.filter((one) => one.kind === kind);
  const caveat = describeNoData(own.map(({ noDataMs }) => noDataMs)) || undefined;
  return {
    text: `Uptime of ${plural(own.length, kind)}`,
    value: formatUptime(now),
    detail: [caveat, before !== undefined && `${formatUptime(before)} a week earlier`].filter(Boolean).join('; '),
    caveat,
  };
}
