import type { CheckInput } from '../../checks/framework/check.ts';
import type { DatedFinding } from '../../checks/framework/finding.ts';
import { listProbes } from '../../model/probes/probes.ts';
import { thingId } from '../../model/things.ts';
import { timing } from '../../model/timing.ts';
import { isLostInstance } from '../incidents/states/availability.ts';
import { isFailedServer, isMajor, isServerTrigger } from '../incidents/urgency.ts';
import { findingsOf, type Verdict } from '../incidents/verdict.ts';
import { faultKey } from '../text/clauses.ts';
import type { BootQueue } from './boot-queue.ts';
import { hasEnded, hasLiveTrigger, hasReturned, isOpen, type Outage, type OutageDraft } from './outage.ts';
import { type BrokenIncident, keysOf, listBrokenIncidents } from './triggers.ts';

/* Decides which outages an incident continues, and which of its triggers need a notification of their own. */

/** A broken incident, with the outages that have notified about it. It only exists during one update. */
export interface Candidate extends BrokenIncident {
  /** The outages that the incident continues, the oldest first. */
  readonly outages: OutageDraft[];
  /** The triggers that need a new notification if they last. */
  newTriggers: readonly DatedFinding[];
}

/** Matches the broken incidents with the open outages. */
export function listCandidates(
  verdict: Verdict,
  queue: BootQueue,
  all: readonly OutageDraft[],
  input: CheckInput,
): readonly Candidate[] {
  const { nowMs } = input;
  const open = all.filter((outage) => isOpen(outage, nowMs));
  const isAfterBoot = queue.size > 0 || all.some(hasReturned);
  const byKey = new Map<string, Outage[]>();
  for (const outage of open)
    for (const key of [...outage.triggers.keys(), ...outage.causes]) byKey.getOrInsert(key, []).push(outage);
  const candidates = listBrokenIncidents(verdict, queue).map((broken): Candidate => {
    const related = new Set(broken.incident.findings.flatMap(keysOf).flatMap((key) => byKey.get(key) ?? []));
    const outages = open.filter((outage) => related.has(outage) && continuesOutage(broken, outage));
    return { ...broken, outages, newTriggers: [] };
  });
  const continued = new Set(candidates.flatMap(({ outages }) => outages));
  const aboutToEnd = new Set(open.filter((outage) => !hasEnded(outage) && !continued.has(outage)));
  // While the servers return from a blackout one by one, the checks cannot tell what else the missing servers explain.
  const lacksServer = findingsOf(verdict).some(isServerTrigger);
  const blackouts = open.filter((outage) => lacksServer && nowMs < outage.growsUntilMs && isBlackout(outage));
  for (const candidate of candidates.filter(({ beginsNoOutage }) => !beginsNoOutage)) {
    const { outages, triggers } = candidate;
    if (outages.length === 0 && candidate.incident.cause.subject.kind !== 'instance') outages.push(...blackouts);
    const isSameLoss = (outage: Outage) =>
      (aboutToEnd.has(outage) && hasSameLosses(candidate, outage)) || isLateProbe(candidate, outage, input);
    if (outages.length === 0) outages.push(...open.filter(isSameLoss));
    const isReported = (trigger: DatedFinding) =>
      outages.some(
        (outage) =>
          hasTrigger(outage, trigger) || blackouts.includes(outage) || isLateEffect(trigger, candidate, outage, nowMs),
      );
    const isAllNew = outages.length === 0 || (isAfterBoot && hasUnnotifiedCause(candidate));
    candidate.newTriggers = isAllNew
      ? triggers
      : triggers.filter((trigger) => isMajor(trigger) && !isReported(trigger));
  }
  return candidates;
}

/**
 * A pool that is missing after a boot must not hide in the outage of an instance that crashed earlier, or in the outage
 * of several servers of which another one is still away.
 */
function hasUnnotifiedCause({ incident: { cause }, outages }: Candidate): boolean {
  const { member, subject, thing } = cause;
  const isLocal = member !== undefined && (subject.kind === 'pool' || subject.kind === 'network');
  // Ceph, OVN and BGP need time to take a server back, but its own pools work as soon as it answers.
  const mayRecover = !(isLocal && subject.kind === 'pool');
  const reportsCause = (outage: Outage) =>
    (hasReturned(outage) && mayRecover) ||
    (outage.absence && !isLocal) ||
    outage.causes.has(thing) ||
    hasTrigger(outage, cause);
  return subject.kind !== 'instance' && !outages.some(reportsCause);
}

const isBlackout = ({ causes, id }: Outage): boolean => [id, ...causes].some((thing) => thing.startsWith('target.'));

/** An incident continues an outage with the same cause, or with a trigger in common. After the end, only the cause counts. */
function continuesOutage(broken: BrokenIncident, outage: Outage): boolean {
  const { causes, findings } = broken.incident;
  const isCause = ({ thing }: DatedFinding) => outage.causes.has(thing);
  if (hasEnded(outage)) return !broken.beginsNoOutage && causes.some(isCause);
  const isLive = (trigger: DatedFinding) => keysOf(trigger).some((key) => hasLiveTrigger(outage, key));
  return findings.some(isCause) || (isUrgentEnoughFor(broken, outage) && broken.triggers.some(isLive));
}

/** One instance that stays down after the repair of its server must not keep the pager's incident open. */
const isUrgentEnoughFor = ({ isGroupCritical }: BrokenIncident, { isCritical }: Outage): boolean =>
  isGroupCritical || !isCritical;

/** Whether instances of the outage have been down without a break, although no finding is the same. */
const hasSameLosses = (broken: BrokenIncident, outage: Outage): boolean =>
  isUrgentEnoughFor(broken, outage) &&
  broken.incident.losses.some((loss) => isLostInstance(loss) && outage.lost.has(loss.name));

/** The probes of one address, such as the names of a site, can see the same failure in different rounds. */
function isLateProbe({ group, incident: { cause } }: BrokenIncident, outage: Outage, input: CheckInput): boolean {
  if (cause.subject.kind !== 'probe' || input.nowMs >= outage.growsUntilMs) return false;
  const addressOf = ({ thing }: DatedFinding) => listProbes(input).find((probe) => probe.thing.id === thing)?.address;
  const address = addressOf(cause);
  return (
    address !== undefined &&
    group.causes.some((other) => outage.causes.has(other.thing) && addressOf(other) === address)
  );
}

/** Includes the triggers that have just ended. */
function hasTrigger({ triggers }: Outage, trigger: DatedFinding): boolean {
  const { keys, kind } = trigger.subject;
  // What remains of a lost redundancy, such as one of two address families, has a longer id.
  const isRest = kind === 'redundancy' && triggers.has(thingId(kind, ...keys.slice(0, 1)));
  return isRest || keysOf(trigger).some((key) => triggers.has(key));
}

/** Whether a major trigger is only a late view of the event that began the outage. */
function isLateEffect(trigger: DatedFinding, { incident }: BrokenIncident, outage: Outage, nowMs: number): boolean {
  const { causes, growsUntilMs, id } = outage;
  const serverWindowEndMs = growsUntilMs - timing.outage.groupWindow + timing.outage.serverGroupWindow;
  // A second server always notifies.
  if (isFailedServer(trigger)) return nowMs < serverWindowEndMs && !id.startsWith('server.');
  // A blackout is missed as soon as a single server, so an instance or a service that failed earlier is another event.
  if (trigger.silence && /^(instance|probe)\./.test(id)) return nowMs < serverWindowEndMs;
  const isRelated = (finding: DatedFinding) => causes.has(finding.thing) || isFailedServer(finding);
  return nowMs < growsUntilMs && incident.findings.some(isRelated);
}

/** Whether the new triggers of two incidents belong in one notification. */
export function isSameEvent(a: Candidate, b: Candidate): boolean {
  if (faultKey(a.incident.cause) === faultKey(b.incident.cause)) return true;
  const majorKeysOf = ({ newTriggers }: Candidate) => newTriggers.filter(isMajor).flatMap(keysOf);
  const ofA = majorKeysOf(a);
  const ofB = majorKeysOf(b);
  // The quorum that the second server takes along can count as an effect of the first.
  const isWorsening = a.outages.length + b.outages.length > 0;
  return isWorsening ? ofA.length > 0 && ofB.length > 0 : ofA.some((key) => ofB.includes(key));
}

/** The keys of the triggers that an outage takes over when it notifies about the incident. */
export const listKeysToAdopt = (outage: Outage, candidate: Candidate): readonly string[] =>
  candidate.triggers
    .filter((trigger) => !predates(trigger, candidate, outage))
    .filter((trigger) => !candidate.outages.some((older) => hasTrigger(older, trigger)))
    .flatMap(keysOf);

/** The keys of the incident's triggers that keep this outage open, and not another outage of the same incident. */
export function listLiveKeys(outage: Outage, candidate: Candidate): readonly string[] {
  const { incident, newTriggers, outages, triggers } = candidate;
  if (newTriggers.length > 0) return triggers.flatMap(keysOf).filter((key) => hasLiveTrigger(outage, key));
  const outageOfCause = outages.find(({ causes }) => causes.has(incident.cause.thing)) ?? outages.at(-1);
  const belongsToOutage = (trigger: DatedFinding) => {
    if (outages.some((other) => hasTrigger(other, trigger))) return hasTrigger(outage, trigger);
    if (isMajor(trigger)) return outage === outages.at(-1);
    return outage === outageOfCause && !predates(trigger, candidate, outage);
  };
  return triggers.filter(belongsToOutage).flatMap(keysOf);
}

/** An instance that was stopped before its server failed does not keep the server's outage open. */
const predates = (trigger: DatedFinding, { triggers }: Candidate, { sinceMs }: Outage): boolean =>
  trigger.subject.kind === 'instance' && trigger !== triggers[0] && trigger.sinceMs < sinceMs;
