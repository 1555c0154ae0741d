import { type DatedFinding, isAbsence } from '../../checks/framework/finding.ts';
import { timing } from '../../model/timing.ts';
import { instanceOf } from '../alerts/series.ts';
import { isUrgent } from '../incidents/urgency.ts';
import { findingsOf } from '../incidents/verdict.ts';
import { listRebootFindings, prepareOutageRebootTest } from '../reboots.ts';
import type { Evaluation } from '../records.ts';
import type { Startup } from '../startup.ts';
import { prepareBlockers } from './blockers.ts';
import { readBootQueue } from './boot-queue.ts';
import { describeOutage, mergeCandidates, nextDescription } from './description.ts';
import { prepareEndReasons } from './end-reason.ts';
import { type Candidate, isSameEvent, listCandidates, listKeysToAdopt, listLiveKeys } from './match.ts';
import { hasEnded, isOpen, type Outage, type OutageDraft, type OutageSeverity, type OutageState } from './outage.ts';
import { PendingTriggers } from './pending.ts';
import { listPhaseChanges, type PhaseChange } from './phase-changes.ts';
import { observeAbsence } from './returns.ts';
import { keysOf } from './triggers.ts';

/*
 * The lifecycle of outages. ../README.md has the diagram. This is the only file that changes an outage: the other files
 * of this folder answer its questions.
 */

export interface OutageStep extends Evaluation {
  /** Time since the last update. */
  readonly elapsedMs: number;
  readonly startup: Startup;
}

export interface OutageUpdate {
  readonly state: OutageState;
  /** By the key of the finding. An outage notifies in place of the alerts of these findings. */
  readonly severityByFinding: ReadonlyMap<string, OutageSeverity>;
  readonly changes: readonly PhaseChange[];
}

/** Makes all transitions of one update. It works on copies, and changes none of its arguments. */
export function nextOutages(state: OutageState, step: OutageStep): OutageUpdate {
  const { input, startup, verdict } = step;
  const { nowMs } = input;
  const drafts = state.all.map((outage): OutageDraft => ({ ...outage }));

  // resolved → deleted
  const outages = drafts.filter(({ endedAtMs = nowMs }) => nowMs - endedAtMs < timing.outage.keepResolved);

  // firing ⇄ recovering → resolving. This comes first, so that a fault that outlasts a server's return can begin a new outage below.
  if (!startup.awaitsReads) for (const outage of listOpen(outages, nowMs)) followServers(outage, step);

  const boot = readBootQueue(findingsOf(verdict), input, state.bootQueues);
  const candidates = listCandidates(verdict, boot.queue, outages, input);
  const pending = new PendingTriggers(state.pendingTriggers, candidates, step);

  // pending → firing
  for (const candidate of candidates)
    if (pending.isDue(candidate)) fire(candidate, { ...step, candidates, outages, pending });

  // firing or recovering ⇄ resolving, and warning → critical. Time alone turns resolving into resolved: see `phaseOf`.
  const { escalations, severityByFinding } = followIncidents(listOpen(outages, nowMs), candidates, state, step);
  // The alerts of pending triggers must not notify ahead of their outage.
  for (const { key } of pending.listHeldBack()) severityByFinding.set(key, 'pending');

  const findEndReason = prepareEndReasons(step);
  for (const outage of outages) Object.assign(outage, findEndReason(outage));
  for (const outage of outages) if (startup.isComplete && !outage.isCritical) outage.wasWarning = true;

  return {
    state: { all: outages, pendingTriggers: pending.timers, escalations, bootQueues: boot.timers },
    severityByFinding,
    changes: listPhaseChanges(state.all, [...new Set([...drafts, ...outages])], step),
  };
}

const listOpen = (outages: readonly OutageDraft[], nowMs: number) => outages.filter((outage) => isOpen(outage, nowMs));

/** Notes whether the failed servers of an outage answer again, and ends it if its other triggers outlast their recovery. */
function followServers(outage: OutageDraft, evaluation: Evaluation): void {
  const { nowMs } = evaluation.input;
  const observed = observeAbsence(outage, evaluation);
  if (!observed) return;
  outage.absence = observed.absence;
  const recoveringMs = nowMs - (observed.absence.returnedAtMs ?? nowMs);
  // After a blackout, the servers return one by one.
  const awaitsOtherServers = nowMs < outage.growsUntilMs && observed.areOthersAway;
  if (recoveringMs < timing.outage.serverRecovery || awaitsOtherServers) return;
  // Without triggers and causes, no incident continues the outage, so whatever is still broken notifies by itself.
  outage.triggers = new Map();
  outage.causes = new Set();
  end(outage, nowMs);
}

function end(outage: OutageDraft, nowMs: number): void {
  outage.endedAtMs ??= nowMs;
  outage.growsUntilMs = Math.min(outage.growsUntilMs, nowMs);
}

interface FiringContext extends Evaluation {
  readonly candidates: readonly Candidate[];
  /** A new outage is added here. */
  readonly outages: OutageDraft[];
  readonly pending: PendingTriggers;
}

/** Reports the new triggers of an incident, together with those of the same event that are still pending. */
function fire(candidate: Candidate, context: FiringContext): void {
  const { candidates, input, pending } = context;
  const sameEvent = candidates.filter((other) => pending.mayJoin(other) && isSameEvent(candidate, other));
  const sameGroup = candidates.filter(({ group, beginsNoOutage }) => group === candidate.group && !beginsNoOutage);
  const outage = escalateWarning(candidate, sameGroup, input.nowMs) ?? begin(sameEvent, context);
  followServers(outage, context);
  outage.isCritical ||= isUrgent(mergeCandidates(sameGroup));
  for (const reported of sameEvent) {
    outage.triggers = withLiveKeys(outage.triggers, listKeysToAdopt(outage, reported));
    if (!reported.outages.includes(outage)) reported.outages.push(outage);
    reported.newTriggers = [];
  }
}

/** A second instance makes the warning about the first one critical. That notifies, so it needs no outage of its own. */
function escalateWarning(candidate: Candidate, sameGroup: readonly Candidate[], nowMs: number) {
  const warning = sameGroup.flatMap(({ outages }) => outages).find(({ isCritical }) => !isCritical);
  if (!warning || candidate.outages.length > 0) return undefined;
  const incident = mergeCandidates(sameGroup.filter((other) => other === candidate || other.outages.includes(warning)));
  if (!isUrgent(incident)) return undefined;
  return Object.assign(warning, describeOutage(incident, [], nowMs), { isCritical: true });
}

function begin(candidates: readonly Candidate[], { input, outages, pending, verdict }: FiringContext): OutageDraft {
  const { nowMs } = input;
  const incident = mergeCandidates(candidates);
  const unmatched = candidates.filter((candidate) => candidate.outages.length === 0);
  const leaders = (unmatched.length > 0 ? unmatched : candidates).flatMap(({ newTriggers }) => newTriggers.slice(0, 1));
  const leader = leaders.reduce((a, b) => (a.thing < b.thing ? a : b));
  // A server that is away but not yet known to have failed may turn out to be the cause. It is noted as a trigger that
  // has just ended: it doesn't keep the outage open, but doesn't notify again if it is confirmed soon.
  const suspects = findingsOf(verdict).filter(
    (finding) => isAbsence(finding) && !finding.planned && finding.state !== 'broken',
  );
  const continued = candidates.flatMap((candidate) => candidate.outages);
  const outage: OutageDraft = {
    id: findFreeId(leader.thing, listOpen(outages, nowMs)),
    member: leader.member ?? '',
    instance: instanceOf(leader),
    isCritical: isUrgent(incident),
    sinceMs: (unmatched.length > 0 ? mergeCandidates(unmatched) : leader).sinceMs,
    growsUntilMs: pending.startOf(candidates) + timing.outage.groupWindow,
    triggers: new Map(suspects.map(({ thing }) => [thing, nowMs])),
    seenTriggers: new Map(),
    ...describeOutage(incident, continued, nowMs),
  };
  outages.push(outage);
  return outage;
}

function findFreeId(thing: string, open: readonly Outage[]): string {
  let id = thing;
  for (let number = 2; open.some((other) => other.id === id); number++) id = `${thing}#${number}`;
  return id;
}

/** Lets each open outage follow the incidents that continue it. */
function followIncidents(
  open: readonly OutageDraft[],
  candidates: readonly Candidate[],
  state: OutageState,
  step: OutageStep,
) {
  const { input, startup, verdict } = step;
  const { nowMs } = input;
  const escalations = new Map<string, number>();
  const severityByFinding = new Map<string, OutageSeverity>();
  if (open.length === 0) return { escalations, severityByFinding };
  const listBlockers = prepareBlockers(verdict, candidates);
  const isHiddenByReboot = prepareOutageRebootTest(listRebootFindings(findingsOf(verdict), input), input);
  const candidatesByOutage = new Map<Outage, Candidate[]>();
  for (const candidate of candidates)
    for (const outage of candidate.outages) candidatesByOutage.getOrInsert(outage, []).push(candidate);

  for (const outage of open) {
    const continuing = candidatesByOutage.get(outage) ?? [];
    const blockers = listBlockers(outage);
    const hasData = !startup.awaitsReads && !isHiddenByReboot(outage);
    followTriggers(outage, continuing, blockers, { hasData, nowMs });
    // A resolving outage is still open, but keeps its texts and reports no finding.
    if (hasEnded(outage)) continue;
    if (hasData && followDescription(outage, continuing, nowMs).needsPage) {
      const sinceMs = state.escalations.get(outage.id) ?? nowMs;
      escalations.set(outage.id, sinceMs);
      outage.isCritical = nowMs - sinceMs >= timing.outage.escalateFor;
    }
    markReported(severityByFinding, outage, [...blockers, ...listFaults(continuing)]);
  }
  return { escalations, severityByFinding };
}

const listFaults = (candidates: readonly Candidate[]): readonly DatedFinding[] =>
  candidates.flatMap(({ incident }) => incident.findings).filter(({ isMaintenance }) => !isMaintenance);

/** If several outages report a finding, the critical one counts. */
function markReported(
  severities: Map<string, OutageSeverity>,
  outage: Outage,
  findings: readonly DatedFinding[],
): void {
  for (const { key } of findings)
    severities.set(key, outage.isCritical ? 'critical' : (severities.get(key) ?? 'warning'));
}

/**
 * An outage ends with its last trigger, and continues if one returns. An accepted fault or planned work is no trigger.
 * @param blockers findings that keep a trigger alive, because its state is unknown
 * @param hasData false during the first reads, or while a reboot hides the fault. No trigger ends then.
 */
function followTriggers(
  outage: OutageDraft,
  continuing: readonly Candidate[],
  blockers: readonly DatedFinding[],
  { hasData, nowMs }: { readonly hasData: boolean; readonly nowMs: number },
): void {
  const liveKeys = new Set([
    ...continuing.flatMap((candidate) => listLiveKeys(outage, candidate)),
    ...blockers.flatMap(keysOf),
  ]);
  const seen = continuing.flatMap(({ triggers }) => triggers).filter(({ thing }) => liveKeys.has(thing));
  outage.seenTriggers = new Map([...outage.seenTriggers, ...seen.map((trigger) => [trigger.key, trigger] as const)]);
  const triggers = withLiveKeys(outage.triggers, liveKeys);
  for (const [key, endedAtMs = nowMs] of triggers) {
    if (!hasData || liveKeys.has(key)) continue;
    if (nowMs - endedAtMs < timing.outage.keepFiringFor) triggers.set(key, endedAtMs);
    else triggers.delete(key);
  }
  outage.triggers = triggers;
  if (liveKeys.size > 0) outage.endedAtMs = undefined;
  else if (hasData) end(outage, nowMs);
}

/** Marks these triggers as present. `Outage.triggers` has the end of each trigger, which is undefined while it lasts. */
function withLiveKeys(triggers: Outage['triggers'], keys: Iterable<string>): Map<string, number | undefined> {
  const result = new Map(triggers);
  for (const key of keys) result.set(key, undefined);
  return result;
}

/** Takes over the texts of the incidents that this outage has last notified about, and says whether it must become critical. */
function followDescription(outage: OutageDraft, continuing: readonly Candidate[], nowMs: number) {
  const notified = continuing.filter(
    ({ newTriggers, outages }) => newTriggers.length === 0 && outages.at(-1) === outage,
  );
  if (notified.length === 0) return { needsPage: false };
  const incident = mergeCandidates(notified);
  const olderOutages = notified.flatMap(({ outages }) => outages.slice(0, -1));
  Object.assign(outage, nextDescription(outage, incident, olderOutages, nowMs));
  const hasPaged = [outage, ...olderOutages].some(({ isCritical }) => isCritical);
  return { needsPage: !hasPaged && isUrgent(incident) };
}
