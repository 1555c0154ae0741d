import { type DatedFinding, labelSetsOf } from '../../../src/checks/finding.ts';
import { faults, faultsWithoutPromql } from '../../../src/checks/index.ts';
import { isMuted, type LabelSet } from '../shipped.ts';
import type { Outcome, Outcomes } from './outcomes.ts';

const thingLabelsOf = (name = '') => faults.find((fault) => fault.name === name)?.alert.thingLabels;
const firesForFindings = (name = ''): boolean => faultsWithoutPromql.some((fault) => fault.name === name);

/** The others have no check, and no finding belongs to them. */
const reportsFindings = ({ alertname }: LabelSet): boolean =>
  thingLabelsOf(alertname) !== undefined || firesForFindings(alertname);

/** As in PromQL, a missing label equals an empty one. */
const isSameThing = (alert: LabelSet, labels: Readonly<Record<string, string | undefined>>): boolean =>
  (thingLabelsOf(alert['alertname']) ?? []).every((name) => (alert[name] ?? '') === (labels[name] ?? ''));

/** Whether the alert has the name of the finding's check, and is about its thing. */
function isAlertOf(finding: DatedFinding, alert: LabelSet): boolean {
  if (alert['alertname'] !== finding.check) return false;
  if (firesForFindings(finding.check)) return alert['thing'] === finding.thing;
  return labelSetsOf(finding).some((labels) => isSameThing(alert, { member: finding.member, ...labels }));
}

const hasAlert = (finding: DatedFinding, { alerts }: Outcome): boolean =>
  alerts.some((alert) => isAlertOf(finding, alert));

/** The findings that an alert reports: of its own check, or of those in `reports` of its definition. */
export function findingsOf(alert: LabelSet, { findings, reporting }: Outcome): readonly DatedFinding[] {
  if (firesForFindings(alert['alertname'])) return findings.filter((finding) => isAlertOf(finding, alert));
  return reporting
    .filter((series) => series.alert === alert['alertname'] && isSameThing(alert, series.labels))
    .flatMap((series) => series.findings);
}

const isAccepted = ({ acceptedUntilMs }: DatedFinding): boolean => acceptedUntilMs !== undefined;

const firingDespiteAcceptance = (outcome: Outcome): readonly LabelSet[] =>
  outcome.alerts.filter((alert) => {
    const findings = findingsOf(alert, outcome);
    return findings.length > 0 && findings.every(isAccepted);
  });

/** `CephOsdDown{member="langara",osd="5"}`. */
function describeAlert({ alertname, cluster: _, component: __, severity: ___, ...labels }: LabelSet): string {
  return `${alertname}{${Object.entries(labels).map(([name, value]) => `${name}="${value}"`)}}`;
}

/** `CephOsdDown osd.5 (degraded, caused by MemberOffline)`. */
const describeFinding = ({ cause, check, state, thing }: DatedFinding): string =>
  `${check} ${thing} (${state}${cause ? `, caused by ${cause.check}` : ''})`;

const notifying = (alerts: Outcome['alerts']): readonly string[] =>
  alerts
    .filter(
      (alert) => alert['severity'] !== 'none' && !alerts.some((other) => other !== alert && isMuted(alert, other)),
    )
    .map(describeAlert);

/** Alerts without a finding, and findings without the alert of their own name. */
export const findDifferences = (outcome: Outcome): readonly string[] => [
  ...outcome.alerts
    .filter((alert) => reportsFindings(alert) && findingsOf(alert, outcome).length === 0)
    .map((alert) => `only alert ${describeAlert(alert)}`),
  ...outcome.findings
    .filter((finding) => !hasAlert(finding, outcome))
    .map((finding) => `only finding ${describeFinding(finding)}`),
];

/** Alerts that an acceptance should have ended, has ended although it does not cover them, or no longer mutes. */
export function findErrorsOfAcceptance({ allAccepted, plain, someAccepted }: Outcomes): readonly string[] {
  const isLost = (finding: DatedFinding) =>
    !isAccepted(finding) && hasAlert(finding, plain) && !hasAlert(finding, someAccepted);
  const notifiedBefore = notifying(plain.alerts);
  return [
    ...someAccepted.findings.filter(isLost).map((finding) => `silent, but not accepted: ${describeFinding(finding)}`),
    ...allAccepted.findings
      .filter((finding) => !isAccepted(finding))
      .map((finding) => `cannot be accepted: ${describeFinding(finding)}`),
    ...[someAccepted, allAccepted]
      .flatMap(firingDespiteAcceptance)
      .map((alert) => `accepted, but firing: ${describeAlert(alert)}`),
    ...notifying(allAccepted.alerts)
      .filter((alert) => !notifiedBefore.includes(alert))
      .map((alert) => `no longer muted: ${alert}`),
  ];
}
