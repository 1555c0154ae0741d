import type { CheckInput, WatchedTarget } from '../checks/check.ts';
import {
  type DatedFinding,
  type Finding,
  findingKey,
  isWorse,
  plural,
  rankOf,
  stateOf,
  type VerdictState,
  worst,
} from '../checks/finding.ts';
import { findFaults } from '../checks/index.ts';
import { partsOfSource } from '../checks/watching/targets.ts';
import { type ClusterPart, clusterParts } from '../engine/cluster-part.ts';
import { type AcceptanceList, covers } from './acceptances/acceptance.ts';
import { findCauses } from './causes.ts';
import { describeFindings } from './describe.ts';
import { awaitConfirmation } from './work-in-progress.ts';

export interface PartVerdict {
  readonly part: ClusterPart;
  readonly state: VerdictState;
  /** Describes the faults of the part, the worst first. */
  readonly sentence: string;
  /** When rackwatch first observed this state, in milliseconds since the epoch. */
  readonly sinceMs: number;
  readonly findings: readonly DatedFinding[];
}

/** The state of the cluster and of its parts. */
export interface Verdict {
  readonly state: VerdictState;
  readonly sentence: string;
  readonly sinceMs: number;
  /** The parts that a configured source covers or that have a finding, in the order of `clusterParts`. */
  readonly parts: readonly PartVerdict[];
  /** The parts that no configured source covers. */
  readonly unwatched: readonly ClusterPart[];
}

export interface PreviousVerdict extends Verdict {
  /** Set if it is from before a restart. Its findings may then have the ids of an earlier release. */
  readonly isStored?: true;
}

export const findingsOf = ({ parts }: Pick<Verdict, 'parts'>): readonly DatedFinding[] =>
  parts.flatMap(({ findings }) => findings);

/** Runs all checks and derives the verdict. This is a pure function: the time comes from `input.nowMs`. */
export function computeVerdict(
  input: CheckInput,
  previous?: PreviousVerdict,
  acceptances: AcceptanceList = new Map(),
): Verdict {
  const { nowMs, targets } = input;
  const previousFindings = previous ? findingsOf(previous) : [];
  const faults = findFaults({ ...input, previousFindings });
  const wasRead = previous !== undefined && !previousFindings.some(({ isPending }) => isPending);
  const datedFaults = addStartTimes(faults, previous, nowMs);
  const confirmed = awaitConfirmation(datedFaults, wasRead ? previousFindings : undefined, input);
  const findings = addCausesAndAcceptances(confirmed, acceptances, nowMs);
  const monitoredParts = new Set<ClusterPart>([
    'watching',
    // The parts that the sources cover, healthy or not.
    ...targets.flatMap(({ profile }) => partsOfSource(profile)),
    ...findings.map(({ part }) => part),
  ]);
  const parts = clusterParts
    .filter((part) => monitoredParts.has(part))
    .map((part) => computePartVerdict(part, findings, input, previous));
  const state = targets.length === 0 ? 'unknown' : stateOfCluster(parts);
  return {
    state,
    sentence: targets.length === 0 ? 'Nothing is watched.' : describeCluster(state, findings),
    sinceMs: previous?.state === state ? previous.sinceMs : nowMs,
    parts,
    unwatched: clusterParts.filter((part) => !monitoredParts.has(part)),
  };
}

/** Keeps only the worst finding per check and thing. A fault that gets worse keeps its start time. */
function addStartTimes(
  faults: readonly Finding[],
  previous: PreviousVerdict | undefined,
  nowMs: number,
): readonly DatedFinding[] {
  const startTimes = new Map((previous ? findingsOf(previous) : []).map(({ key, sinceMs }) => [key, sinceMs]));
  const formerStart = ({ formerId }: Finding) =>
    previous?.isStored && formerId ? startTimes.get(findingKey(formerId)) : undefined;
  const worstByKey = new Map<string, DatedFinding>();
  for (const fault of faults) {
    const key = findingKey(fault);
    const existing = worstByKey.get(key);
    if (existing && !isWorse(fault.state, existing.state)) continue;
    worstByKey.set(key, {
      ...fault,
      key,
      sinceMs: fault.sinceMs ?? startTimes.get(key) ?? formerStart(fault) ?? nowMs,
    });
  }
  return [...worstByKey.values()];
}

/** An unreachable target is `unknown` for its parts, and `degraded` for rackwatch itself. That is the same fault. */
const isWorseThanCause = (effect: DatedFinding, cause: DatedFinding): boolean =>
  isWorse(effect.state, cause.state) && !(effect.part === 'watching' && cause.state === 'unknown');

/** A finding also counts as accepted if all findings that explain it are accepted, and it is not worse than its cause. */
function addCausesAndAcceptances(
  findings: readonly DatedFinding[],
  acceptances: AcceptanceList,
  nowMs: number,
): readonly DatedFinding[] {
  const until = (finding: DatedFinding, check: string | undefined) => {
    const acceptance = check === undefined ? undefined : acceptances.get(findingKey({ check, thing: finding.thing }));
    return acceptance && covers(acceptance, finding, nowMs) ? acceptance.untilMs : undefined;
  };
  const ownUntil = (finding: DatedFinding) => until(finding, finding.check) ?? until(finding, finding.supersededBy);
  const acceptedUntil = (finding: DatedFinding, cause: DatedFinding | undefined) =>
    ownUntil(finding) ?? (cause && !isWorseThanCause(finding, cause) ? ownUntil(cause) : undefined);
  let causes = findCauses(findings);
  const accepted = new Set(findings.filter((finding) => acceptedUntil(finding, causes.get(finding))));
  if (accepted.size > 0) causes = findCauses(findings, (finding) => accepted.has(finding));
  return findings.map((finding) => {
    const cause = causes.get(finding);
    const acceptedUntilMs = acceptedUntil(finding, cause);
    return {
      ...finding,
      ...(cause && { cause: { check: cause.check, thing: cause.thing } }),
      ...(acceptedUntilMs !== undefined && { acceptedUntilMs }),
    };
  });
}

/** The part `watching` is about rackwatch itself: it only affects the result if all other parts are ok. */
function stateOfCluster(parts: readonly PartVerdict[]): VerdictState {
  const state = worst(parts.filter(({ part }) => part !== 'watching').map((part) => part.state));
  return state === 'ok' ? worst(parts.map((part) => part.state)) : state;
}

function computePartVerdict(
  part: ClusterPart,
  allFindings: readonly DatedFinding[],
  { nowMs, targets }: CheckInput,
  previous: Verdict | undefined,
): PartVerdict {
  const findings = allFindings.filter((finding) => finding.part === part).toSorted(causesFirst);
  const state = stateOf(findings);
  const previousPart = previous?.parts.find((candidate) => candidate.part === part);
  return {
    part,
    state,
    sentence: state === 'ok' ? describeHealthy(part, targets, findings) : describeFindings(findings, allFindings),
    sinceMs: previousPart?.state === state ? previousPart.sinceMs : nowMs,
    findings,
  };
}

/** Findings without a cause first, then those that are not accepted, then the worst, then the newest. */
export const causesFirst = (a: DatedFinding, b: DatedFinding): number =>
  Number(a.cause !== undefined) - Number(b.cause !== undefined) ||
  Number(a.acceptedUntilMs !== undefined) - Number(b.acceptedUntilMs !== undefined) ||
  rankOf(a.state) - rankOf(b.state) ||
  b.sinceMs - a.sinceMs;

function describeHealthy(
  part: ClusterPart,
  targets: readonly WatchedTarget[],
  findings: readonly DatedFinding[],
): string {
  const accepted = findings.filter(({ acceptedUntilMs }) => acceptedUntilMs !== undefined);
  if (accepted.length > 0) return `No fault except ${plural(accepted.length, 'accepted finding')}.`;
  if (part === 'watching') return 'All targets answer.';
  const sentences = new Set(targets.flatMap(({ profile }) => profile.healthyTexts[part] ?? []));
  return [...sentences].join(' ');
}

function describeCluster(state: VerdictState, findings: readonly DatedFinding[]): string {
  if (state === 'ok') return 'All is well.';
  const clusterFindings = findings.filter(({ part }) => part !== 'watching');
  const relevantFindings = stateOf(clusterFindings) === 'ok' ? findings : clusterFindings;
  return describeFindings(relevantFindings.toSorted(causesFirst), findings);
}
