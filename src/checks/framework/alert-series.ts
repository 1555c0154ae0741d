import { faults } from '../index.ts';
import { sourcesOfAlert } from './alert-inputs.ts';
import type { CheckInput } from './check.ts';
import type { FaultDefinition } from './definition.ts';
import type { DatedFinding } from './finding.ts';
import { type Labels, labelSetsOf, lacksCollector } from './finding.ts';

/** One thing for which an alert can fire, and the findings that it reports. */
export interface AlertSeries {
  readonly alert: string;
  /** A value for each of the alert's `thingLabels`. Empty if the series lacks the label. */
  readonly labels: Readonly<Record<string, string>>;
  readonly findings: readonly DatedFinding[];
}

/** All labels that identify a thing in any alert. */
export const thingLabelNames: readonly string[] = [
  ...new Set(faults.flatMap(({ alert }) => alert.thingLabels ?? [])),
].toSorted();

/** False for alerts on rates and trends. They only list the findings of other faults for their acceptances. */
export const hasFindings = ({ check, judgedAs }: FaultDefinition): boolean =>
  check !== undefined || judgedAs !== undefined;

/** The labels by which rackwatch's metrics name a series of the alert. */
export const identityOf = ({ alert, check }: FaultDefinition) => alert.thingLabels ?? (check && ['thing']);

/** The labels of the series of an alert that has findings. */
export const labelNamesOf = ({ alert: { otherLabels = [], thingLabels } }: FaultDefinition): readonly string[] =>
  thingLabels ? [...thingLabels, ...otherLabels] : ['check', 'thing', 'name', 'member'];

/** The labels of all those alerts. */
export const alertLabelNames: readonly string[] = [...new Set(faults.flatMap(labelNamesOf))].toSorted();

/** Its PromQL is for the BMCs of `/probe`, which have no findings. */
export const isForProbe = ({ alert, check }: FaultDefinition): boolean =>
  check !== undefined && sourcesOfAlert(alert).join() === 'bmc';

/** Whether findings can accept or explain what its PromQL finds. */
export const followsFindings = (fault: FaultDefinition): boolean =>
  Boolean(fault.alert.expr && fault.alert.thingLabels) && fault.alert.severity !== 'none' && !isForProbe(fault);

/** Of the findings that an alert reports, those of its own check, if there are any. */
export function preferOwn(
  { judgedAs, name }: FaultDefinition,
  findings: readonly DatedFinding[],
): readonly DatedFinding[] {
  const own = findings.filter(({ check }) => check === (judgedAs ?? name));
  return own.length > 0 ? own : findings;
}

const alertsOfFindings = new Set(faults.filter(({ alert }) => !alert.thingLabels).map(({ name }) => name));

/** Like `seriesOfFindings`, and also the series of the alerts that `thing` identifies. */
export const listAlertSeries = (findings: readonly DatedFinding[], input: CheckInput): readonly AlertSeries[] => [
  ...seriesOfFindings(findings, input).values(),
  ...findings
    .filter(({ check }) => alertsOfFindings.has(check))
    .map((finding) => ({ alert: finding.check, labels: { thing: finding.thing }, findings: [finding] })),
];

/** Maps findings to the series of the alerts that report them, by a key that is the same in each verdict. */
export function seriesOfFindings(
  findings: readonly DatedFinding[],
  input: CheckInput,
): ReadonlyMap<string, AlertSeries> {
  const known = findings.filter((finding) => !lacksCollector(finding));
  const series = new Map<string, AlertSeries & { readonly findings: DatedFinding[] }>();
  for (const fault of faults)
    for (const finding of reportedFindings(fault, known, input))
      for (const labels of labelsOf(finding, fault.alert.thingLabels ?? [])) {
        const key = JSON.stringify([fault.name, labels]);
        const entry = series.get(key) ?? { alert: fault.name, labels, findings: [] };
        entry.findings.push(finding);
        series.set(key, entry);
      }
  return series;
}

const reportedFindings = ({ alert, name }: FaultDefinition, findings: readonly DatedFinding[], input: CheckInput) =>
  alert.thingLabels
    ? [
        ...findings.filter(({ check }) => check === name),
        ...((alert.reports ?? alert.firesFor)?.(findings, input) ?? []),
      ]
    : [];

const labelsOf = (finding: DatedFinding, names: readonly string[]) =>
  labelSetsOf(finding).map((labels) => {
    const values: Labels = { member: finding.member, ...labels };
    return Object.fromEntries(names.map((name) => [name, values[name] ?? '']));
  });
