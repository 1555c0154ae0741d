import { uptimePercent } from '../../archive/uptime.ts';
import { type Digest, digestOf, type Line } from '../../report/digest.ts';
import type { Expiry } from '../../report/expiries.ts';
import type { Report } from '../../report/report.ts';
import { type Section, sectionsOf } from '../../report/sections.ts';

interface TaskResponse extends Line {
  readonly when: 'now' | 'by' | 'later';
  readonly dueMs: number | undefined;
  readonly check: string | undefined;
  readonly thing: string;
}

interface UptimeResponse {
  readonly kind: string;
  readonly name: string;
  readonly percent: number | undefined;
  readonly upMs: number;
  readonly downMs: number;
  readonly plannedMs: number;
  readonly stoppedMs: number;
  readonly noDataMs: number;
  readonly outageCount: number;
}

type Passed =
  | 'fromMs'
  | 'toMs'
  | 'atMs'
  | 'monitoredMs'
  | 'outageMs'
  | 'incidents'
  | 'filling'
  | 'largestVolumes'
  | 'largestUsers'
  | 'energy'
  | 'disks';

/** The body of `/api/report`. Times are Unix milliseconds. */
export interface ReportResponse extends Digest, Pick<Report, Passed> {
  /** `2026-W52`. Absent for the last seven days. */
  readonly week: string | undefined;
  readonly todo: readonly TaskResponse[];
  /** The worst first. */
  readonly uptime: readonly UptimeResponse[];
  /** Number of deleted instances that `uptime` lacks. */
  readonly uptimeLeftOut: number;
  readonly snapshots: Report['copies'];
  readonly certificates: readonly Omit<Expiry, 'look'>[];
  /** The rest of the page in words. */
  readonly sections: readonly Section[];
}

/** A CI system creates thousands in a week. */
const MAX_DELETED_INSTANCES = 200;

export function toReportResponse(report: Report): ReportResponse {
  const { atMs, disks, energy, filling, fromMs, incidents, largestVolumes, monitoredMs, outageMs, toMs } = report;
  const digest = digestOf(report);
  const leftOut = new Set(report.uptime.filter(({ isDeleted }) => isDeleted).slice(MAX_DELETED_INSTANCES));
  const uptime = report.uptime.filter((entry) => !leftOut.has(entry));
  return {
    ...digest,
    week: report.week?.id,
    ...{ fromMs, toMs, atMs, monitoredMs, outageMs, incidents, filling, largestVolumes, energy, disks },
    largestUsers: report.largestUsers,
    todo: report.todo.map(({ about, check, dueMs, when }, index) => ({
      ...(digest.todo[index] as Line),
      when,
      dueMs,
      check,
      thing: about.subject.id,
    })),
    uptime: uptime.map(({ kind, name, noDataMs, outageCount, times }) => {
      const { down: downMs, planned: plannedMs, stopped: stoppedMs, up: upMs } = times;
      return { kind, name, percent: uptimePercent(times), upMs, downMs, plannedMs, stoppedMs, noDataMs, outageCount };
    }),
    uptimeLeftOut: leftOut.size,
    snapshots: report.copies,
    certificates: report.certificates.map(({ expiresAtMs, name, thing }) => ({ thing, name, expiresAtMs })),
    sections: Object.values(sectionsOf(report)).flatMap(({ lines, note, title }) =>
      lines.length > 0 || note ? { title, lines, note } : [],
    ),
  };
}
