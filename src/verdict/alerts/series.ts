import { type AlertSeries, hasFindings, labelNamesOf } from '../../checks/framework/alert-series.ts';
import type { CheckInput } from '../../checks/framework/check.ts';
import type { FaultDefinition } from '../../checks/framework/definition.ts';
import { type DatedFinding, type Labels, labelSetsOf, mutedUntilOf } from '../../checks/framework/finding.ts';
import { faults } from '../../checks/index.ts';

/** A series of an alert with all its labels, and the findings for which it fires. */
export interface FindingSeries extends Pick<AlertSeries, 'labels' | 'findings'> {
  readonly fault: FaultDefinition;
  readonly value: number;
}

export const keyOfSeries = ({ fault, labels }: Pick<FindingSeries, 'fault' | 'labels'>): string =>
  JSON.stringify([fault.name, labels]);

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

/** The series of all alerts that have findings, by a key that is the same in each verdict. */
export function selectSeries(all: readonly DatedFinding[], input: CheckInput): Map<string, FindingSeries> {
  const series = new Map<string, FindingSeries & { readonly findings: DatedFinding[] }>();
  const findings = all.filter(isFault);
  if (findings.length === 0) return series;
  const byCheck = Map.groupBy(findings, ({ check }) => check);
  for (const fault of faults.filter((candidate) => hasFindings(candidate) && !input.limits.isOff(candidate.name))) {
    const selected = fault.alert.firesFor?.(findings, input) ?? byCheck.get(fault.name) ?? [];
    for (const finding of selected.filter((candidate) => mutedUntilOf(candidate) === undefined))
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

function listLabels(fault: FaultDefinition, finding: DatedFinding): readonly FindingSeries['labels'][] {
  const { check, member, name, state, thing } = finding;
  const names = labelNamesOf(fault);
  const isByThing = names.includes('thing');
  // Such a finding only makes a further part unknown.
  if (isByThing && state === 'unknown') return [];
  return labelSetsOf(finding).map((labelSet) => {
    const values: Labels = isByThing ? { ...labelSet, check, member, name, thing } : { member, ...labelSet };
    return Object.fromEntries(names.map((label) => [label, values[label] ?? '']));
  });
}
