import {
  affectsState,
  type DatedFinding,
  enumerate,
  type Finding,
  type FindingState,
  findingKey,
  plural,
  stateOf,
  type VerdictState,
} from '../checks/finding.ts';
import { countByKind } from '../checks/things.ts';
import { groupBy } from '../engine/list-at.ts';

/** The states as words at the start of a sentence. */
export const stateNames: Readonly<Record<VerdictState | FindingState, string>> = {
  broken: 'Broken',
  unknown: 'Unknown',
  degraded: 'Degraded',
  info: 'Information',
  ok: 'OK',
};

/** Maximum number of groups that a sentence describes, see `groupByFault`. The others are only counted. */
const MAX_DESCRIBED_GROUPS = 3;

/**
 * Describes the state and the worst findings, causes first: `Broken: langara is powered off. This explains 23 findings:
 * 19 instances and 4 OSDs.`
 * @param sorted the findings to describe, sorted by `causesFirst`; a finding is omitted if its cause is among them
 * @param all the findings of the whole cluster, used to count the effects of the described ones
 */
export function describeFindings(sorted: readonly DatedFinding[], all: readonly DatedFinding[]): string {
  const findings = sorted.filter(affectsState);
  const state = stateOf(findings);
  const keys = new Set(findings.map(({ key }) => key));
  const groups = groupByFault(findings.filter(({ cause }) => !cause || !keys.has(findingKey(cause))));
  // This can be empty, because a cause can be less severe than the findings that it explains.
  const worstGroups = groups.filter((group) => group.some((finding) => finding.state === state));
  const described = (worstGroups.length > 0 ? worstGroups : groups).slice(0, MAX_DESCRIBED_GROUPS);
  const omittedCount = groups.flat().length - described.flat().length;
  return [
    `${stateNames[state]}: ${described.map(describeGroup).join('; ')}.`,
    ...described.flatMap((group) => describeEffects(group, all, described.length === 1)),
    ...(omittedCount > 0 ? [`${plural(omittedCount, 'more finding')}.`] : []),
  ].join(' ');
}

/** Groups findings that report the same fault of several things. One clause describes each group. */
const groupByFault = <F extends Finding>(findings: readonly F[]): readonly (readonly F[])[] => [
  ...groupBy(findings, ({ check, plural, state, text }) =>
    plural === undefined ? text : `${check} ${state} ${plural}`,
  ).values(),
];

/** The text of a single finding, or `3 instances are down: a, b and c`. */
function describeGroup(findings: readonly Finding[]): string {
  const [first] = findings as readonly [Finding];
  if (findings.length === 1 || first.plural === undefined) return first.text;
  return `${findings.length} ${first.plural}: ${enumerate(findings.map(({ name }) => name))}`;
}

function describeEffects(
  group: readonly DatedFinding[],
  all: readonly DatedFinding[],
  isOnlyGroup: boolean,
): readonly string[] {
  const explained = group.flatMap((finding) => explainedBy(finding, all));
  if (explained.length === 0) return [];
  const kinds = enumerate(countByKind(explained.map(({ thing }) => thing)));
  const subject = isOnlyGroup ? 'This' : enumerate(group.map(({ name }) => name));
  const verb = isOnlyGroup || group.length === 1 ? 'explains' : 'explain';
  return [`${subject} ${verb} ${plural(explained.length, 'finding')}: ${kinds}.`];
}

/** Returns the findings that this finding causes, except those about the same thing. */
export const explainedBy = ({ check, thing }: Finding, all: readonly DatedFinding[]): readonly DatedFinding[] =>
  all.filter((finding) => finding.cause?.check === check && finding.cause.thing === thing && finding.thing !== thing);
