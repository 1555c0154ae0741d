import type { FaultDefinition } from '../../checks/framework/definition.ts';
import { affectsState, type DatedFinding, findingKey } from '../../checks/framework/finding.ts';
import { absenceAlerts } from '../../checks/members/absence.ts';
import { timing } from '../../model/timing.ts';
import type { OutageSeverity } from '../outages/outage.ts';
import type { AlertSeries } from './series.ts';

/** Why an alert needs no notification of its own, the least certain first. `pendingOutage`: an outage is about to report it. */
const inhibitionReasons = ['pendingOutage', 'outage', 'cause', 'maintenance'] as const;

export type InhibitionReason = (typeof inhibitionReasons)[number];

type FindInhibition = (series: AlertSeries) => InhibitionReason | undefined;

const urgencyOf = ({ alert }: FaultDefinition): number =>
  ['none', 'info', 'warning', 'critical'].indexOf(alert.severity);

/** Of the alerts that fire for one finding, the most urgent is primary; then an alert that sums findings up; then the alert of its check. */
const rankFor = (finding: DatedFinding, fault: FaultDefinition): number =>
  4 * urgencyOf(fault) + 2 * Number(fault.judgedAs !== undefined) + Number(fault.name === finding.check);

/** The alert that notifies for each finding, by the key of the finding. The alerts of planned work notify for no others. */
function findPrimaryAlerts(all: readonly AlertSeries[]) {
  const primaryAlerts = new Map<string, { fault: FaultDefinition; finding: DatedFinding }>();
  for (const { fault, findings } of all)
    for (const finding of findings.filter(({ planned }) => !planned)) {
      const other = primaryAlerts.get(finding.key);
      if (!other || rankFor(finding, fault) > rankFor(finding, other.fault))
        primaryAlerts.set(finding.key, { fault, finding });
    }
  return primaryAlerts;
}

/**
 * A fault that an absent server can cause counts as its effect if it has begun since, and if rackwatch knows neither
 * another cause nor the server that it depends on, as for a link to an unknown peer.
 */
function mayFollowAbsence({ fault, findings, labels }: AlertSeries, absences: readonly DatedFinding[]): boolean {
  if (!fault.alert.labels?.maintenance || fault.alert.labels.absent || labels['absent']) return false;
  return findings.every(
    ({ cause, sinceMs }) =>
      !cause && absences.some((absence) => absence.sinceMs - timing.finding.effectLead <= sinceMs),
  );
}

/**
 * Decides which alerts notify. See "What is sent" in docs/reference/alerts.md.
 * @param outageSeverityByFinding by the key of the finding
 */
export function prepareInhibition(
  all: readonly AlertSeries[],
  outageSeverityByFinding: ReadonlyMap<string, OutageSeverity>,
): FindInhibition {
  const primaryAlerts = findPrimaryAlerts(all);
  const absences = all.filter(({ fault }) => absenceAlerts.includes(fault.name)).flatMap(({ findings }) => findings);
  const hasPrimaryAlert = (fault: FaultDefinition, finding: DatedFinding): boolean => {
    const primary = primaryAlerts.get(finding.key)?.fault ?? fault;
    if (primary !== fault && urgencyOf(primary) >= urgencyOf(fault)) return true;
    const cause = finding.cause && primaryAlerts.get(findingKey(finding.cause));
    if (!cause || (cause.finding.isEarlyWarning && finding.isOutOfService)) return false;
    return urgencyOf(cause.fault) >= urgencyOf(fault);
  };
  const findReason = (fault: FaultDefinition, finding: DatedFinding): InhibitionReason | undefined => {
    const isCritical = fault.alert.severity === 'critical';
    const isAboutMaintenance = fault.judgedAs === 'MemberInMaintenance';
    if (finding.isMaintenance && !isAboutMaintenance && !isCritical) return 'maintenance';
    if (hasPrimaryAlert(fault, finding)) return 'cause';
    const severity = outageSeverityByFinding.get(finding.key);
    if (severity === 'pending') return 'pendingOutage';
    return severity === 'critical' || (severity && !isCritical) ? 'outage' : undefined;
  };
  return (series) => {
    const { fault, findings } = series;
    if (fault.alert.severity === 'none' || findings.length === 0) return undefined;
    if (mayFollowAbsence(series, absences)) return 'maintenance';
    const deciding = findings.some(affectsState) ? findings.filter(affectsState) : findings;
    const found = new Set(deciding.map((finding) => findReason(fault, finding)));
    // An alert that sums findings up needs them all, so it is a part of the outage of each finding.
    if (
      fault.judgedAs &&
      deciding.some(({ key }) => outageSeverityByFinding.get(key) === 'critical') &&
      found.has(undefined)
    )
      return 'outage';
    return found.has(undefined) ? undefined : inhibitionReasons.find((reason) => found.has(reason));
  };
}
