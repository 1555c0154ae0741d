import { coveredMs } from '../archive/calendar.ts';
import { plural } from '../checks/framework/finding.ts';
import { MINUTE_MS } from '../engine/units.ts';
import { formatDuration } from '../usage/format.ts';
import type { Report, ReportedIncident } from './report.ts';

/** An incident, or the first of several equal ones. */
export interface IncidentRow extends ReportedIncident {
  /** For several: the time with at least one of them. */
  readonly totalMs?: number;
}

const SHORT_MS = 5 * MINUTE_MS;

/** Short faults of one check are equal. Outages also need the same thing, so that each cause is named. */
function kindOf(incident: ReportedIncident): string | ReportedIncident {
  const { check, fromMs, isMaintenance, outageMs, state, thing, toMs } = incident;
  if (toMs === undefined || toMs - fromMs > SHORT_MS || isMaintenance) return incident;
  return `${check} ${state} ${outageMs === undefined ? '' : thing}`;
}

function toRow(equal: readonly ReportedIncident[], report: Report): IncidentRow {
  const first = equal[0] as ReportedIncident;
  if (equal.length === 1) return first;
  const isOutage = first.outageMs !== undefined;
  const periods = equal.flatMap(({ fromMs, outages = [], toMs = fromMs }) => (isOutage ? outages : { fromMs, toMs }));
  const totalMs = coveredMs(periods, report);
  const isRepeated = equal.every(({ cause }) => cause === first.cause);
  const others = isRepeated ? `${equal.length} times` : `and ${plural(equal.length - 1, 'similar fault')}`;
  return {
    ...first,
    cause: `${first.cause} (${others})`,
    affected: equal.flatMap(({ affected = [] }) => affected),
    outageMs: isOutage ? totalMs : undefined,
    totalMs,
  };
}

/** The outages, the longest first, and then the others by their start. */
export const listIncidentRows = (report: Report): readonly IncidentRow[] =>
  [...Map.groupBy(report.incidents, kindOf).values()]
    .map((equal) => toRow(equal, report))
    .sort((a, b) => (b.outageMs ?? -1) - (a.outageMs ?? -1));

export const describeTotal = ({ totalMs }: IncidentRow): string | undefined =>
  totalMs === undefined ? undefined : `${formatDuration(totalMs)} in all`;
