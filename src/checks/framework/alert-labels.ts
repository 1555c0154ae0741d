import { absenceLabels, absences } from '../../model/redundancy/survival/absences.ts';
import type { CheckInput } from './check.ts';
import type { Past } from './confirmation.ts';
import type { FaultDefinition } from './definition.ts';
import { type Finding, findingKey, type Labels, labelSetsOf, lacksCollector } from './finding.ts';
import { metricsOf } from './metric-names.ts';

/**
 * Completes the `otherLabels` of findings, such as the class of an OSD. They are a part of the finding, and keep their
 * last values, because an alert with other labels would be a new one.
 */
export function withAlertLabels(findings: readonly Finding[], fault: FaultDefinition, { input, previous }: Past) {
  const { otherLabels, thingLabels = [] } = fault.alert;
  if (!otherLabels || !input.samples || findings.length === 0) return findings;
  const inSamples = lookupIn(thingLabels, () => listSamples(input, metricsOf(fault), [...thingLabels, ...otherLabels]));
  const inAbsences = lookupIn(
    absenceLabels.filter((name) => thingLabels.includes(name)),
    () => (otherLabels.includes('absent') ? absences(input.facts, input.servers ?? {}) : []),
  );
  return findings.map((finding) => {
    if (lacksCollector(finding)) return finding;
    const inPast = lookupIn(thingLabels, () => labelSetsOf(previous.get(findingKey(finding)) ?? {}));
    const complete = (own: Labels): Labels => {
      const known: Labels = { member: finding.member, ...own };
      const lookUp = (name: string) => inSamples(known)?.[name] || inAbsences(known)?.[name] || inPast(known)?.[name];
      return { ...known, ...Object.fromEntries(otherLabels.map((name) => [name, known[name] ?? lookUp(name)])) };
    };
    return { ...finding, labels: labelSetsOf(finding).map(complete) };
  });
}

/** Finds the first entry with the same `keys` that contradicts no other label. Lists the entries at the first use. */
function lookupIn(keys: readonly string[], list: () => readonly Labels[]) {
  const keyOf = (labels: Labels) => JSON.stringify(keys.map((name) => labels[name] ?? ''));
  let index: ReadonlyMap<string, readonly Labels[]> | undefined;
  return (known: Labels): Labels | undefined => {
    index ??= Map.groupBy(list(), keyOf);
    const agrees = ([name, value]: [string, string | undefined]) => !value || (known[name] ?? value) === value;
    return index.get(keyOf(known))?.find((entry) => Object.entries(entry).every(agrees));
  };
}

function listSamples({ samples }: CheckInput, metrics: readonly string[], names: readonly string[]): Labels[] {
  const found: Labels[] = [];
  for (const metric of metrics)
    samples?.(metric, names, (values) => found.push(Object.fromEntries(names.map((name, at) => [name, values[at]]))));
  return found;
}
