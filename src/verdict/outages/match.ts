import type { DatedFinding } from '../../checks/finding.ts';
import { listAt } from '../../engine/list-at.ts';
import { thingId } from '../../model/things.ts';
import { timing } from '../../model/timing.ts';
import { isLostInstance } from '../incidents/states/availability.ts';
import { findingsOf, type Verdict } from '../incidents/verdict.ts';
import { faultKey } from '../text/clauses.ts';
import type { BootQueue } from './boot-queue.ts';
import { hasLiveTrigger, isOpen, type Outage } from './outage.ts';
import { hasReturned } from './returns.ts';
import {
  type BrokenIncident,
  isFailedServer,
  isMajor,
  isServerTrigger,
  keysOf,
  listBrokenIncidents,
} from './triggers.ts';

/** A broken incident, and what the owner has been alreadyNotified about it. */
export interface Candidate extends BrokenIncident {
  /** The outages that it continues, the oldest first. */
  readonly outages: Outage[];
  /** The signs that need a message of their own, if they last. */
  newTriggers: readonly DatedFinding[];
}

/** Assigns the broken incidents to the open outages. */
export function listCandidates(
  verdict: Verdict,
  queue: BootQueue,
  all: readonly Outage[],
  nowMs: number,
): readonly Candidate[] {
  const open = all.filter((outage) => isOpen(outage, nowMs));
  const isAfterBoot = queue.size > 0 || all.some(hasReturned);
  const byKey = new Map<string, Outage[]>();
  for (const outage of open)
    for (const key of [...outage.signs.keys(), ...outage.causes]) listAt(byKey, key).push(outage);
  const candidates = listBrokenIncidents(verdict, queue).map((one): Candidate => {
    const near = new Set(one.incident.findings.flatMap(keysOf).flatMap((key) => byKey.get(key) ?? []));
    return { ...one, outages: open.filter((outage) => near.has(outage) && continues(one, outage)), newTriggers: [] };
  });
  const continued = new Set(candidates.flatMap(({ outages }) => outages));
  const ending = open.filter((outage) => outage.endedAtMs === undefined && !continued.has(outage));
  // While the servers return from a blackout one by one, the checks cannot tell what else they explain.
  const lacksServer = findingsOf(verdict).some(isServerTrigger);
  const blackouts = open.filter((outage) => lacksServer && nowMs < outage.growsUntilMs && isBlackout(outage));
  for (const candidate of candidates.filter(({ isStop }) => !isStop)) {
    const { outages, signs } = candidate;
    if (outages.length === 0 && candidate.incident.cause.subject.kind !== 'instance') outages.push(...blackouts);
    if (outages.length === 0) outages.push(...ending.filter((outage) => takesOver(candidate, outage)));
    const isNew = (trigger: DatedFinding) =>
      isMajor(trigger) &&
      !outages.some(
        (outage) => knows(outage, trigger) || blackouts.includes(outage) || growsBy(outage, trigger, candidate, nowMs),
      );
    candidate.newTriggers =
      outages.length === 0 || (isAfterBoot && hasUnnotifiedCause(candidate)) ? signs : signs.filter(isNew);
  }
  return candidates;
}

/**
 * A pool that is missing after a boot must not hide in the outage of an instance that crashed earlier, or in that of
 * several servers of which another one is still away.
 */
function hasUnnotifiedCause({ incident: { cause }, outages }: Candidate): boolean {
  const { member, subject, thing } = cause;
  const isLocal = member !== undefined && (subject.kind === 'pool' || subject.kind === 'network');
  const covers = (outage: Outage) =>
    hasReturned(outage) || (outage.absence && !isLocal) || outage.causes.has(thing) || knows(outage, cause);
  return subject.kind !== 'instance' && !outages.some(covers);
}

const isBlackout = ({ causes, id }: Outage): boolean => [id, ...causes].some((thing) => thing.startsWith('target.'));

/** After its end, only its own cause continues an outage. */
function continues(one: BrokenIncident, outage: Outage): boolean {
  const { causes, findings } = one.incident;
  const isCause = ({ thing }: DatedFinding) => outage.causes.has(thing);
  if (outage.endedAtMs !== undefined) return !one.isStop && causes.some(isCause);
  const isLive = (trigger: DatedFinding) => keysOf(trigger).some((key) => hasLiveTrigger(outage, key));
  return findings.some(isCause) || (isAsUrgent(one, outage) && one.signs.some(isLive));
}

/** One instance that stays down after the repair of its server must not keep the pager's incident open. */
const isAsUrgent = ({ isGroupCritical }: BrokenIncident, { isCritical }: Outage): boolean =>
  isGroupCritical || !isCritical;

/** The instances have been down without a break, although no finding is the same. */
function takesOver(one: BrokenIncident, outage: Outage): boolean {
  const { lost } = outage;
  return isAsUrgent(one, outage) && one.incident.losses.some((loss) => isLostInstance(loss) && lost.has(loss.name));
}

export function knows({ signs }: Outage, trigger: DatedFinding): boolean {
  const { keys, kind } = trigger.subject;
  // What remains of a lost redundancy, such as one of two address families, has a longer id.
  const isRest = kind === 'redundancy' && signs.has(thingId(kind, ...keys.slice(0, 1)));
  return isRest || keysOf(trigger).some((key) => signs.has(key));
}

/** Whether a grave trigger is only a late view of the same event. A server is missed sooner than its effects show. */
function growsBy(
  { causes, growsUntilMs, id }: Outage,
  trigger: DatedFinding,
  { incident }: BrokenIncident,
  nowMs: number,
): boolean {
  if (isFailedServer(trigger))
    return (
      nowMs < growsUntilMs - timing.outage.groupWindow + timing.outage.serverGroupWindow && !id.startsWith('server.')
    );
  const isRelated = (finding: DatedFinding) => causes.has(finding.thing) || isFailedServer(finding);
  return nowMs < growsUntilMs && incident.findings.some(isRelated);
}

/** Whether the newTriggers of two incidents belong in one message. */
export function isSameEvent(a: Candidate, b: Candidate): boolean {
  if (faultKey(a.incident.cause) === faultKey(b.incident.cause)) return true;
  const majorKeysOf = ({ newTriggers }: Candidate) => newTriggers.filter(isMajor).flatMap(keysOf);
  const ofA = majorKeysOf(a);
  const ofB = majorKeysOf(b);
  // The quorum that the second server takes along can count as an effect of the first.
  const isWorsening = a.outages.length + b.outages.length > 0;
  return isWorsening ? ofA.length > 0 && ofB.length > 0 : ofA.some((key) => ofB.includes(key));
}
