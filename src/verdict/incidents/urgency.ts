import { type DatedFinding, isAbsence, lacksCollector, type VerdictState } from '../../checks/framework/finding.ts';
import { faultsByName } from '../../checks/index.ts';
import { cutsOffNetwork } from '../../model/probes/internet.ts';
import { isOutage } from '../text/clauses.ts';
import type { IncidentParts } from '../text/description.ts';
import { isLostInstance } from './states/availability.ts';

/* What pages. The headline and the outages share this ranking. */

interface Ranked extends IncidentParts {
  readonly findings: readonly DatedFinding[];
  readonly state: VerdictState;
}

export const isFailedServer = (finding: DatedFinding): boolean => isAbsence(finding) && isOutage(finding);

export const isServerTrigger = (finding: DatedFinding): boolean =>
  finding.silence !== undefined || isFailedServer(finding);

/** A major trigger notifies even if an earlier outage seems to explain it. */
export const isMajor = (trigger: DatedFinding): boolean =>
  isServerTrigger(trigger) || (isOutage(trigger) && trigger.affectsAll === true);

export const isCriticalAlert = (name: string): boolean => faultsByName.get(name)?.alert.severity === 'critical';

/** Whether the incident pages. Otherwise, its outage is a warning. */
export function isUrgent({ findings, losses }: Ranked): boolean {
  const isCritical = (finding: DatedFinding) =>
    isMajor(finding) ||
    (isOutage(finding) && (finding.subject.kind === 'probe' || cutsOffNetwork(finding))) ||
    isCriticalAlert(finding.check);
  const certain = findings.filter(
    (finding) => !finding.isMaintenance && !finding.isUnconfirmed && !lacksCollector(finding),
  );
  return certain.some(isCritical) || losses.filter(isLostInstance).length > 1;
}

/** For a stop during announced work, the announcement decides instead. */
export const mayBeWanted = ({ mayBeRequested, work }: DatedFinding): boolean => mayBeRequested === true && !work;

/** Missing data has no known effect yet, and a stop that may have been requested only sends a warning. */
export const pages = (incident: Ranked): boolean =>
  incident.state !== 'unknown' &&
  (incident.causes.every(mayBeWanted) ? incident.findings.some(isMajor) : isUrgent(incident));
