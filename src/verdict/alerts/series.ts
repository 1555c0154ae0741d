import type { CheckInput } from '../../checks/framework/check.ts';
import { type FaultDefinition, hasFindings } from '../../checks/framework/definition.ts';
import { type DatedFinding, type Labels, labelSetsOf, mutedUntilOf } from '../../checks/framework/finding.ts';
import { faults } from '../../checks/index.ts';
import { instancesBehind } from '../incidents/states/parts.ts';

/** One object for which an alert can fire, and the findings that it reports. */
export interface AlertSeries {
  readonly fault: FaultDefinition;
  /** Empty values stand for labels that the series lacks. */
  readonly labels: Readonly<Record<string, string>>;
  readonly value: number;
  readonly findings: readonly DatedFinding[];
}

/** The project of a service is unknown while its instances are, so it is no part of what a `thing` identifies. */
export const keyOfSeries = ({ fault, labels }: Pick<AlertSeries, 'fault' | 'labels'>): string =>
  JSON.stringify([fault.name, labels['thing'] ? { ...labels, project: undefined } : labels]);

/** The labels that name the object of an alert, as in the link to its card. */
export const identityOf = ({ alert }: FaultDefinition): readonly string[] => alert.thingLabels ?? ['thing'];

/** The labels that the series of an alert can have. */
export const labelNamesOf = ({ alert: { otherLabels = [], thingLabels } }: FaultDefinition): readonly string[] =>
  thingLabels ? [...thingLabels, ...otherLabels] : ['check', 'thing', 'name', 'member', 'project'];

/** Missing information raises no alert, except for the silence of a target, which is its reason. */
export function isFault({
  ifConfirmed,
  awaitsFirstRead,
  isSwitchedOff,
  oldEvidence,
  state,
  subject,
}: DatedFinding): boolean {
  if (awaitsFirstRead || isSwitchedOff || oldEvidence?.isExpired) return false;
  return (ifConfirmed?.state ?? state) !== 'unknown' || subject.kind === 'target';
}

/**
 * The series of all alerts that have findings, by a key that is the same in each verdict.
 * @param isReported by default, the findings that are neither accepted nor part of planned work
 */
export function selectSeries(
  all: readonly DatedFinding[],
  input: CheckInput,
  isReported = (finding: DatedFinding) => mutedUntilOf(finding) === undefined,
): Map<string, AlertSeries> {
  const series = new Map<string, AlertSeries & { readonly findings: DatedFinding[] }>();
  const findings = all.filter(isFault);
  if (findings.length === 0) return series;
  const byCheck = Map.groupBy(findings, ({ check }) => check);
  for (const fault of faults.filter((candidate) => hasFindings(candidate) && !input.limits.isOff(candidate.name))) {
    const selected = fault.alert.firesFor?.(findings, input) ?? byCheck.get(fault.name) ?? [];
    for (const finding of selected.filter(isReported))
      for (const [index, labels] of listLabels(fault, finding).entries()) {
        const key = keyOfSeries({ fault, labels });
        const entry = series.get(key) ?? { fault, labels, value: valueAt(finding, index), findings: [] };
        entry.findings.push(finding);
        series.set(key, entry);
      }
  }
  return series;
}

const valueAt = ({ value = 1 }: DatedFinding, index: number): number =>
  typeof value === 'number' ? value : (value[index] ?? 1);

export function listLabels(fault: FaultDefinition, finding: DatedFinding): readonly AlertSeries['labels'][] {
  const { check, member, name, state, thing } = finding;
  const isByThing = !fault.alert.thingLabels;
  // Such a finding only makes a further part unknown.
  if (isByThing && state === 'unknown') return [];
  const ofThing = labelNamesOf(fault).includes('thing') && { check, name, thing, ...instanceOf(finding) };
  return labelSetsOf(finding).map((labelSet) => {
    const values: Labels = { member, ...(!isByThing && labelSet), ...ofThing };
    return Object.fromEntries(labelNamesOf(fault).map((label) => [label, values[label] ?? '']));
  });
}

export interface InstanceLabels {
  readonly project: string;
  /** Absent for a service, which can have several instances. */
  readonly name?: string | undefined;
}

/** The instance that a finding is about, also if it is about a network card or a program in that instance. A service has the project of its instances. */
export function instanceOf(finding: DatedFinding): InstanceLabels | undefined {
  const { keys, kind } = finding.subject;
  const [labels = {}] = labelSetsOf(finding);
  const isInInstance = kind === 'program' || kind === 'dns' || kind === 'zone';
  const { name, project } =
    kind === 'instance' || kind === 'nic' ? { project: keys[0], name: keys[1] } : isInInstance ? labels : {};
  if (project && name) return { project, name };
  const [shared, ...others] = new Set(instancesBehind(finding).map((instance) => instance.split('/')[0]));
  return shared && others.length === 0 ? { project: shared } : undefined;
}
