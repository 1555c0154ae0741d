import type { CheckInput } from '../checks/check.ts';
import { enumerate, type Finding, type FindingState, plural, type VerdictState } from '../checks/finding.ts';
import { groupBy } from '../engine/list-at.ts';

/** The states as words at the start of a sentence. */
export const stateNames: Readonly<Record<VerdictState | FindingState, string>> = {
  broken: 'Broken',
  unknown: 'Unknown',
  degraded: 'Degraded',
  info: 'Information',
  ok: 'OK',
};

/** The word for the state of a verdict, a part, an incident or a finding. */
export const stateWord = (subject: {
  readonly state: VerdictState | FindingState;
  readonly isMaintenance?: boolean;
}) => (subject.isMaintenance ? 'Maintenance' : stateNames[subject.state]);

type Findings = readonly Finding[];

/** An incident, see incidents.ts. */
interface CauseAndEffects {
  readonly cause: Finding;
  readonly effects: Findings;
}

/** Number of further faults that a sentence names unless they are outages, which it always names. */
const MAX_OTHER_FAULTS = 2;

/**
 * Describes incidents in a headline, and in sentences about the rest: `langara is powered off, and 19 instances are
 * down.` and `Also: web/www has no gateway. 2 more faults.`
 * @param incidents at least one, the worst first
 */
export function describeIncidents(incidents: readonly CauseAndEffects[]): { headline: string; rest: string } {
  const [first = [], ...later] = [...groupBy(incidents, ({ cause }) => faultKey(cause)).values()];
  // The headline names silent servers beside any worse fault.
  const silent = later.find((group) => group.some(({ cause }) => cause.silence));
  const others = later.filter((group) => group !== silent);
  const [silence, ...lostWithServers] = silent ? describeWithOutages(silent) : [];
  const [lead, ...outages] = describeWithOutages(first);
  const hasOutage = (group: readonly CauseAndEffects[]) =>
    group.some(({ cause, effects }) => isOutage(cause) || effects.some(isOutage));
  const isBroken = hasOutage(first);
  const named = isBroken ? others.filter(hasOutage) : others.slice(0, MAX_OTHER_FAULTS);
  const clauses = [...new Set([...outages, ...lostWithServers, ...named.flatMap(describeWithOutages)])].filter(
    (clause) => !lead?.endsWith(clause),
  );
  const omitted = others.filter((group) => !named.includes(group)).flat();
  const omittedCount = omitted.filter(({ cause }) => cause.state !== 'unknown').length;
  const rest = [
    ...(clauses.length > 0 ? [`Also: ${clauses.join('; ')}.`] : []),
    ...(omittedCount > 0 ? [`${plural(omittedCount, 'more fault')}.`] : []),
    ...(omitted.length > omittedCount ? ['Some data are missing.'] : []),
  ];
  return { headline: `${lead}${silence ? `; ${silence}` : ''}.`, rest: rest.join(' ') };
}

/** The title of incidents with the same kind of cause, followed by their further outages. */
function describeWithOutages(incidents: readonly CauseAndEffects[]): readonly string[] {
  const causes = incidents.map(({ cause }) => cause);
  const effects = incidents.flatMap((incident) => incident.effects);
  const outages = groupEffects(causes, effects)
    .slice(1)
    .filter((group) => group.some(isOutage));
  return [describeIncident(causes, effects).title, ...outages.map((group) => describeGroup(group, false))];
}

/** @param effects the worst first */
export function describeIncident(causes: Findings, effects: Findings): { title: string; worstEffect?: string } {
  // For a failed collector, the reader needs to know what is unknown.
  const unknown = causes[0]?.part === 'watching' ? effects.find(({ part }) => part !== 'watching') : undefined;
  if (unknown) return { title: unknown.text };
  const [worst] = groupEffects(causes, effects);
  if (!worst) return { title: describeGroup(causes, true) };
  const worstEffect = describeGroup(worst, false);
  return { title: `${describeGroup(causes, false)}, and ${worstEffect}`, worstEffect };
}

const isOutage = ({ state }: Finding): boolean => state === 'broken';

/** The effects worth naming, by kind of fault: outages, then instances, then the redundancy that a server takes along. */
function groupEffects(causes: Findings, effects: Findings): readonly Findings[] {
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
  const noticed = effects.filter(
    (effect) =>
      (isOutage(effect) ||
        isOfInstance(effect) ||
        isLostWithServer(effect) ||
        (causes[0]?.isEarlyWarning && effect.isOutOfService)) &&
      !repeatsCause(effect),
  );
  return [
    ...groupBy(
      noticed.toSorted((a, b) => rank(a) - rank(b)),
      faultKey,
    ).values(),
  ];
}

/** The same for findings that report the same fault of several things. One clause describes them. */
const faultKey = ({ brief, check, plural, state }: Finding): string => brief ?? `${check} ${state} ${plural ?? ''}`;

/** Number of findings without a plural that a clause describes one by one. */
const MAX_SINGLE_TEXTS = 2;

/** The text of a single finding, or `3 instances are down (a, b and c)`. */
function describeGroup(findings: Findings, hasNames: boolean): string {
  const [first] = findings as readonly [Finding];
  if (first.brief !== undefined || findings.length === 1) return first.brief ?? first.text;
  const names = (list: Findings) => enumerate(list.map(({ name }) => name));
  if (first.plural !== undefined)
    return `${findings.length} ${first.plural}${hasNames || findings.length <= 3 ? ` (${names(findings)})` : ''}`;
  const texts = [...new Set(findings.map(({ text }) => text))];
  return texts.length <= MAX_SINGLE_TEXTS
    ? texts.join(' and ')
    : `${first.text} (likewise ${names(findings.slice(1))})`;
}

export function describeUnreadLayers(layers: CheckInput['layers']): string | undefined {
  const titles = layers.flatMap(({ coverage, title }) => (coverage === 'unread' ? title : []));
  if (titles.length === 0) return undefined;
  return `${enumerate(titles, titles.length)} ${titles.length === 1 ? 'is' : 'are'} in use and not monitored`;
}
