import { lxdFacts } from '../../sources/lxd/facts.ts';
import type { Past } from './confirmation.ts';
import { type DatedFinding, type Finding, findingKey, isLostClusterQuorum } from './finding.ts';

/** A check can find a fault again while another source is silent, which had given it its name, its member or its cause. */
export function withKeptJoins(findings: readonly Finding[], { input, previous }: Past): readonly Finding[] {
  const kept = new Set(findings.filter(keepsEffects).map(findingKey));
  const sources = [lxdFacts.source, lxdFacts.alternativeSource];
  const lacksNames = input.targets.some(
    ({ source, target, up }) => !up && sources.includes(source) && (target === 'cluster' || target === 'instances'),
  );
  if (kept.size === 0 && !lacksNames) return findings;
  return findings.map((finding) => {
    const old = previous.get(findingKey(finding));
    if (!old) return finding;
    const named = lacksNames ? withNamesOf(old, finding) : finding;
    return old.cause && kept.has(findingKey(old.cause)) ? withCause(old.cause.thing, named) : named;
  });
}

/** The facts that link such a cause to its effects are old, or expire while it lasts. */
const keepsEffects = (cause: Finding): boolean => cause.oldEvidence?.isExpired === false || isLostClusterQuorum(cause);

/** They are labels, so a change would end an alert and begin another. */
function withNamesOf({ member, name }: DatedFinding, finding: Finding): Finding {
  const named = { ...finding, name, text: finding.text.replace(finding.name, () => name) };
  return member && !finding.member ? { ...named, member } : named;
}

function withCause(thing: string, finding: Finding): Finding {
  const { possibleCauses = [] } = finding;
  const isKnown = thing === finding.thing || possibleCauses.includes(thing);
  return isKnown ? finding : { ...finding, possibleCauses: [...possibleCauses, thing] };
}
