import type { CheckInput } from '../../checks/framework/check.ts';
import type { Evidence } from '../../checks/framework/evidence.ts';
import {
  affectsState,
  capitalized,
  causesFirst,
  type DatedFinding,
  plural,
  stateOf,
  type VerdictState,
  worst,
} from '../../checks/framework/finding.ts';
import { findFaults } from '../../checks/index.ts';
import { partsOfSource } from '../../checks/watching/targets.ts';
import { type ClusterPart, clusterParts } from '../../engine/cluster-part.ts';
import type { Layer } from '../../model/watching/layers.ts';
import { describeMissingBmcs } from '../../model/watching/not-verified/servers.ts';
import { listVerified, type Verified } from '../../model/watching/verified.ts';
import { relateFindings } from '../findings/relate-findings.ts';
import { addStartTimes, withEarliestStarts } from '../findings/start-times.ts';
import { type Acceptance, type AcceptanceList, isInForce } from '../silences/acceptances/acceptance.ts';
import { addAcceptedIncidents } from '../silences/acceptances/incidents.ts';
import { applyPlannedWork, type Judged, unplanned } from '../silences/planned-work/apply.ts';
import type { PlannedWork } from '../silences/planned-work/work.ts';
import { WorkScope } from '../silences/planned-work/work-scope.ts';
import { describeWithoutFaults, listUnjudgedAlerts } from '../text/caveats.ts';
import { describeLostInstances } from '../text/description.ts';
import { describeAcceptedOutages, describeIncidents, describeUnreadLayers, stateWord } from '../text/headline.ts';
import type { NotVerifiedItem } from '../text/not-verified/item.ts';
import { listAllNotVerified } from '../text/not-verified.ts';
import { describeWaiting } from '../text/waiting.ts';
import { groupIncidents, type Incident, isOfCluster, listIncidents } from './incidents.ts';
import { type Availability, conditionsOfInstances, isLostInstance, listAvailability } from './states/availability.ts';
import { lookOf } from './states/looks.ts';
import { States } from './states/states.ts';

export interface PartVerdict {
  readonly part: ClusterPart;
  readonly state: VerdictState;
  /** The state is `degraded` or `unknown` only because of a maintenance. */
  readonly isMaintenance: boolean;
  /** Describes the faults of the part, the worst first. */
  readonly sentence: string;
  /** When rackwatch first observed this state, in milliseconds since the epoch. */
  readonly sinceMs: number;
  readonly findings: readonly DatedFinding[];
}

/** The state of the cluster and of its parts. */
export interface Verdict {
  readonly state: VerdictState;
  /** The state is `degraded` or `unknown` only because of a maintenance. */
  readonly isMaintenance: boolean;
  /** The cause with the worst effect, and that effect: `langara is powered off, and 19 instances are down.` */
  readonly headline: string;
  /** The state, the headline, all other outages, and the layers that no source reads. */
  readonly sentence: string;
  readonly sinceMs: number;
  /** When it was reached. */
  readonly atMs?: number;
  /** Those that affect the state: first those that page, and then the worst. */
  readonly incidents: readonly Incident[];
  /** The incidents as readers see them, with one entry for the same fault of several things. */
  readonly groups: readonly Incident[];
  /** The incidents as they would be without any acceptance. The history records these. */
  readonly allIncidents: readonly Incident[];
  /** Grouped like `groups`. They don't affect the state, but the headline names them. */
  readonly acceptedOutages: readonly Incident[];
  /** Those in force, whether or not their faults are active. */
  readonly acceptances?: readonly Acceptance[];
  readonly states: States;
  readonly availability: readonly Availability[];
  readonly layers: readonly Layer[];
  /** What was compared, with its numbers: `12 of 12 OSDs are up`. */
  readonly verified: readonly Verified[];
  readonly notVerified: readonly NotVerifiedItem[];
  /** The parts that a configured source covers or that have a finding, in the order of `clusterParts`. */
  readonly parts: readonly PartVerdict[];
  /** The findings of the faults that `limits` or their instances switch off. They are in no part, and only preflight shows them. */
  readonly switchedOff?: readonly DatedFinding[] | undefined;
  readonly plannedWork?: readonly PlannedWork[];
  /** The parts that no configured source covers. */
  readonly unwatched: readonly ClusterPart[];
}

/** The fields of a verdict that the next one needs. */
export interface PreviousVerdict extends Pick<Verdict, 'state' | 'sinceMs' | 'atMs' | 'parts' | 'switchedOff'> {
  readonly availability?: Verdict['availability'];
  /** Set if it is from before a restart. Its findings may then have the ids of an earlier release. */
  readonly isStored?: true;
}

export const findingsOf = ({ parts }: Pick<Verdict, 'parts'>): readonly DatedFinding[] =>
  parts.flatMap(({ findings }) => findings);

/** As the checks have found them: with those that are switched off, and without the effect of planned work. */
export const allFindingsOf = (verdict: Pick<Verdict, 'parts' | 'switchedOff'>): readonly DatedFinding[] =>
  findingsOf(verdict)
    .map(unplanned)
    .concat(verdict.switchedOff ?? []);

/** @param fixed the starts that stay as they are */
export function shiftVerdict(verdict: PreviousVerdict, stepMs: number, fixed?: ReadonlySet<number>): PreviousVerdict {
  const shift = <T extends { readonly sinceMs: number }>(dated: T): T => ({
    ...dated,
    sinceMs: dated.sinceMs + (fixed?.has(dated.sinceMs) ? 0 : stepMs),
  });
  const shiftFinding = ({ oldEvidence: old, ...finding }: DatedFinding): DatedFinding =>
    shift({ ...finding, oldEvidence: old && { ...old, readAtMs: old.readAtMs + stepMs } });
  return {
    ...shift(verdict),
    atMs: (verdict.atMs ?? 0) + stepMs,
    switchedOff: verdict.switchedOff?.map(shiftFinding),
    parts: verdict.parts.map((part) => ({ ...shift(part), findings: part.findings.map(shiftFinding) })),
  };
}

/** Runs all checks and derives the verdict. This is a pure function: the time comes from `input.nowMs`. */
export function computeVerdict(
  input: CheckInput,
  previous?: PreviousVerdict,
  acceptances: AcceptanceList = new Map(),
  evidence?: Evidence,
  plannedWork: readonly PlannedWork[] = [],
): Verdict {
  const { nowMs, targets } = input;
  const previousFindings = previous ? allFindingsOf(previous) : [];
  const faults = addStartTimes(
    findFaults(previous ? { ...input, previousFindings } : input, evidence),
    previous,
    nowMs,
  );
  const workScope = plannedWork.length > 0 ? new WorkScope(plannedWork, input) : undefined;
  const related = relateFindings(faults, acceptances, { nowMs, previousFindings, workScope }, input.limits);
  const { availability, findings, states } = judgeThings(
    withEarliestStarts(related.findings, previousFindings),
    input,
    { findings: previousFindings, availability: previous?.availability ?? [] },
    workScope,
  );
  const incidents = listIncidents(findings, availability);
  for (const incident of incidents) states.addIncident(incident.causes, lookOf(incident));
  const groups = groupIncidents(incidents);
  const { acceptedOutages, allIncidents } = addAcceptedIncidents(incidents, findings, availability);
  const monitoredParts = new Set<ClusterPart>([
    'watching',
    // The parts that the sources cover, healthy or not.
    ...targets.flatMap(({ profile }) => partsOfSource(profile)),
    ...findings.map(({ part }) => part),
  ]);
  const parts = clusterParts
    .filter((part) => monitoredParts.has(part))
    .map((part) => computePartVerdict(part, { findings, incidents }, input, previous));
  const state = targets.length === 0 ? 'unknown' : stateOfCluster(parts);
  const isMaintenance =
    (state === 'degraded' || state === 'unknown') &&
    isOnlyMaintenance(findings.filter(({ part }) => part !== 'watching'));
  const notVerified = listAllNotVerified(input);
  return {
    state,
    isMaintenance,
    ...describeCluster({ state, isMaintenance, groups, acceptedOutages, availability }, findings, input),
    sinceMs: startOfState(state, groups) ?? (previous?.state === state ? previous.sinceMs : nowMs),
    atMs: nowMs,
    incidents,
    groups,
    allIncidents,
    acceptedOutages,
    acceptances: [...acceptances.values()].filter((acceptance) => isInForce(acceptance, nowMs)),
    states,
    availability,
    layers: input.layers,
    verified: listVerified(input.facts, input.hasSeen, conditionsOfInstances(availability)),
    notVerified,
    plannedWork,
    switchedOff: related.switchedOff,
    parts,
    unwatched: clusterParts.filter((part) => !monitoredParts.has(part)),
  };
}

/** Planned work comes last, because it only covers faults through which nothing else is lost. */
function judgeThings(
  findings: readonly DatedFinding[],
  input: CheckInput,
  previous: Judged,
  workScope: WorkScope | undefined,
) {
  const states = new States(input, findings);
  const availability = listAvailability({ input, findings, states }, previous.availability);
  if (!workScope) return { findings, availability, states };
  const planned = applyPlannedWork(workScope, { findings, availability }, previous.findings);
  return { ...planned, states: new States(input, planned.findings) };
}

/** The start of the oldest incident that gives the cluster its state. */
function startOfState(state: VerdictState, groups: readonly Incident[]): number | undefined {
  const starts = headlineGroups(groups)
    .filter((group) => group.state === state)
    .map(({ sinceMs }) => sinceMs);
  return starts.length > 0 ? Math.min(...starts) : undefined;
}

/** The faults of rackwatch itself only count if the cluster has none. */
function headlineGroups(groups: readonly Incident[]): readonly Incident[] {
  const ofCluster = groups.filter(isOfCluster);
  return ofCluster.length > 0 ? ofCluster : groups;
}

/** Whether a maintenance explains all findings of the worst state. */
function isOnlyMaintenance(findings: readonly DatedFinding[]): boolean {
  const state = stateOf(findings);
  const worstFindings = findings.filter((finding) => affectsState(finding) && finding.state === state);
  return worstFindings.length > 0 && worstFindings.every(({ isMaintenance }) => isMaintenance);
}

/** The part `watching` is about rackwatch itself: it only affects the result if all other parts are ok. */
function stateOfCluster(parts: readonly PartVerdict[]): VerdictState {
  const state = worst(parts.filter(({ part }) => part !== 'watching').map((part) => part.state));
  return state === 'ok' ? worst(parts.map((part) => part.state)) : state;
}

function computePartVerdict(
  part: ClusterPart,
  all: Pick<Verdict, 'incidents'> & { readonly findings: readonly DatedFinding[] },
  input: CheckInput,
  previous: PreviousVerdict | undefined,
): PartVerdict {
  const findings = all.findings.filter((finding) => finding.part === part).toSorted(causesFirst);
  const summary = summarizePart(part, findings, input);
  const lost = part === 'instances' ? listLostInstances(all) : [];
  const state = lost.length > 0 ? 'broken' : summary.state;
  const previousPart = previous?.parts.find((candidate) => candidate.part === part);
  return {
    part,
    state,
    isMaintenance: lost.length === 0 && summary.isMaintenance,
    sentence: state === summary.state ? summary.sentence : `${stateWord({ state })}: ${describeLostInstances(lost)}.`,
    sinceMs: previousPart?.state === state ? previousPart.sinceMs : input.nowMs,
    findings,
  };
}

/** The instances that are down, unless their faults are accepted. */
export const listLostInstances = ({ incidents }: Pick<Verdict, 'incidents'>): readonly Availability[] => [
  ...new Set(incidents.flatMap(({ losses }) => losses.filter(isLostInstance))),
];

/** Undefined instead of 0 while the state of the instances is unknown. */
export function countLostInstances(verdict: Verdict): number | undefined {
  const state = verdict.parts.find(({ part }) => part === 'instances')?.state ?? 'unknown';
  return state === 'unknown' ? undefined : listLostInstances(verdict).length;
}

/** What the findings of a part show by themselves. */
function summarizePart(part: ClusterPart, findings: readonly DatedFinding[], input: CheckInput) {
  const summary = { state: stateOf(findings), isMaintenance: isOnlyMaintenance(findings) };
  const sentence =
    summary.state === 'ok'
      ? describeHealthy(part, input, findings)
      : describeFaults(summary, groupIncidents(listIncidents(findings))).sentence;
  return { ...summary, sentence };
}

function describeHealthy(part: ClusterPart, { facts, targets }: CheckInput, findings: readonly DatedFinding[]): string {
  const accepted = findings.filter(({ acceptedUntilMs }) => acceptedUntilMs !== undefined);
  if (accepted.length > 0) return `No fault except ${plural(accepted.length, 'accepted finding')}.`;
  if (part === 'watching') return 'All targets answer.';
  const unread = part === 'hardware' ? describeMissingBmcs(facts) : '';
  if (unread) return `No fault was found${unread}.`;
  const sentences = new Set(targets.flatMap(({ profile }) => profile.healthyTexts[part] ?? []));
  return [...sentences].join(' ');
}

type Summary = Pick<Verdict, 'state' | 'isMaintenance'>;
type Texts = Pick<Verdict, 'headline' | 'sentence'>;

function describeFaults(summary: Summary, incidents: readonly Incident[]): Texts {
  const { headline, rest } = describeIncidents(incidents);
  return { headline, sentence: `${stateWord(summary)}: ${headline} ${rest}`.trimEnd() };
}

function describeCluster(
  verdict: Summary & Pick<Verdict, 'groups' | 'acceptedOutages' | 'availability'>,
  findings: readonly DatedFinding[],
  input: CheckInput,
): Texts {
  const { layers, targets } = input;
  const only = (sentence: string) => ({ headline: sentence, sentence });
  if (targets.length === 0) return only('Nothing is watched.');
  const accepted = describeAcceptedOutages(verdict.acceptedOutages);
  if (verdict.state === 'ok') {
    const waiting = describeWaiting(verdict.availability, verdict.acceptedOutages, findings);
    return only(describeWithoutFaults(input, listUnjudgedAlerts(input), [accepted, waiting]));
  }
  const add = (text: string, clause: string | undefined) => (clause ? `${text} ${capitalized(clause)}.` : text);
  const { headline, sentence } = describeFaults(verdict, headlineGroups(verdict.groups));
  return { headline: add(headline, accepted), sentence: add(add(sentence, accepted), describeUnreadLayers(layers)) };
}
