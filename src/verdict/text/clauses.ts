import { UNCONFIRMED } from '../../checks/framework/confirmation.ts';
import { enumerate, type Finding, titleOf } from '../../checks/framework/finding.ts';

type Findings = readonly Finding[];

export const isOutage = ({ state }: Finding): boolean => state === 'broken';

/** The effects worth naming, by kind of fault: outages, then instances, then the redundancy that a server takes along. */
export function groupEffects(causes: Findings, effects: Findings): readonly Findings[] {
  const clauseOf = ({ brief, text }: Finding) => brief ?? text;
  const repeatsCause = (effect: Finding) =>
    effect.check === 'CephHealthError' ||
    (effect.subject.kind === 'server' && causes[0]?.silence === 'total') ||
    (effect.check === 'RedundancyBelowMinimum' &&
      !effect.brief &&
      [...causes, ...effects].some((other) => isOutage(other) && other.check !== effect.check)) ||
    causes.some((cause) => cause.thing === effect.thing || clauseOf(cause) === clauseOf(effect));
  // The instances of an evacuated server that is rebooting are unknown, but not in doubt.
  const isOfInstance = ({ check, state }: Finding) =>
    check === 'InstanceDown' && (state !== 'unknown' || !causes[0]?.planned);
  const isFirst = ({ affectsAll, subject }: Finding) => (causes[0]?.silence ? subject.kind === 'probe' : affectsAll);
  const rank = (effect: Finding) => (isOutage(effect) ? Number(!isFirst(effect)) : isOfInstance(effect) ? 2 : 3);
  const isLostWithServer = ({ check, part, state }: Finding) =>
    causes[0]?.subject.kind === 'server' &&
    state === 'degraded' &&
    part !== 'watching' &&
    check !== 'CephHealthWarning';
  // The silence of the whole API stands for that of each target.
  const silent = effects.find(({ silence }) => silence);
  const noticed = effects.filter(
    (effect) =>
      (isOutage(effect) ||
        isOfInstance(effect) ||
        isLostWithServer(effect) ||
        (causes[0]?.isEarlyWarning && effect.isOutOfService && effect === (silent ?? effect))) &&
      !repeatsCause(effect),
  );
  return [
    ...Map.groupBy(
      noticed.toSorted((a, b) => rank(a) - rank(b)),
      faultKey,
    ).values(),
  ];
}

/** The same for findings that report the same fault of several things. One clause describes them. */
export const faultKey = ({ brief, check, plural, state }: Finding): string =>
  brief ?? `${check} ${state} ${plural ?? ''}`;

/** Number of findings without a plural that a clause describes one by one. */
const MAX_SINGLE_TEXTS = 2;

/** The text of a single finding, or `3 instances are down (a, b and c)`. */
export function describeGroup(findings: Findings, hasNames: boolean): string {
  const [first] = findings as readonly [Finding];
  if (first.brief !== undefined || findings.length === 1) return first.brief ?? first.text;
  if (findings.every(({ text }) => text.endsWith(UNCONFIRMED))) {
    const plain = findings.map((finding) => ({ ...finding, text: finding.text.slice(0, -UNCONFIRMED.length) }));
    return `${describeGroup(plain, hasNames)}, which is not confirmed yet`;
  }
  const names = (list: Findings) => enumerate(list.map(titleOf));
  if (first.plural !== undefined)
    return `${findings.length} ${first.plural}${hasNames || findings.length <= 3 ? ` (${names(findings)})` : ''}`;
  const texts = [...new Set(findings.map(({ text }) => text))];
  return texts.length <= MAX_SINGLE_TEXTS
    ? texts.join(' and ')
    : `${first.text}, and likewise ${names(findings.slice(1))}`;
}
