import type { AlertSeries } from '../../checks/alert-series.ts';
import type { CheckInput } from '../../checks/check.ts';
import { type DatedFinding, isAbsence } from '../../checks/finding.ts';
import { listAt } from '../../engine/list-at.ts';
import { timing } from '../../model/timing.ts';
import { EndReasons } from '../end-reasons.ts';
import { findingsOf, type Verdict } from '../incidents/verdict.ts';
import { listRebootFindings } from '../reboots.ts';
import type { Evaluation } from '../records.ts';
import { faultKey } from '../text/clauses.ts';
import { readBootQueue } from './boot-queue.ts';
import { followEnd } from './end-reason.ts';
import { type Candidate, isSameEvent, listCandidates } from './match.ts';
import type { Cover } from './outage.ts';
import { isOpen, type Outage, restoreOutage, type StoredOutage, shiftOutage, storeOutage } from './outage.ts';
import {
  assign,
  describe,
  listOwnKeys,
  mergedIncidentOf,
  nextDescription,
  nextTriggers,
  prepareBlockers,
} from './progress.ts';
import { followReturn, isHiddenByReboot } from './returns.ts';
import { awaitsProbe, indexDelays, isUrgent, keysOf, leaderOf, listUnconfirmedTriggers } from './triggers.ts';

const READING = 'reading';
const COMPLETE = 'complete';

export interface StoredOutages {
  readonly list: readonly StoredOutage[];
  /** The starts of the conditions that have not been confirmed yet. */
  readonly waits: readonly (readonly [key: string, sinceMs: number])[];
}

type DelayOf = ReturnType<typeof indexDelays>;

/** Decides which broken incidents are newTriggers, and follows each outage to its end. See README.md. */
export class Outages {
  /** The oldest first, with those that have just ended. */
  all: Outage[];
  /** False until this process could have confirmed the outages that it has found at its start. */
  isComplete = false;
  #waits: Map<string, number>;
  #earlierWaits = new Map<string, number>();
  #nowMs = 0;

  constructor({ list, waits }: StoredOutages = { list: [], waits: [] }, findings: readonly DatedFinding[] = []) {
    this.all = list.map((stored) => restoreOutage(stored, findings));
    this.#waits = new Map(waits);
  }

  get open(): readonly Outage[] {
    return this.all.filter((outage) => isOpen(outage, this.#nowMs));
  }

  /** The open ones, and those that have just ended, so that a slow scraper also gets the reason. */
  listForScrape(): readonly Outage[] {
    if (!this.isComplete) return [];
    const due = this.all.filter(({ endedAtMs = this.#nowMs }) => this.#nowMs - endedAtMs < timing.outage.exposeEnded);
    return [...new Map(due.map((outage) => [outage.id, outage])).values()];
  }

  /** @returns how the outages report each finding, by its key */
  update(verdict: Verdict, series: readonly AlertSeries[], input: CheckInput): ReadonlyMap<string, Cover> {
    const { limits, nowMs } = input;
    this.#nowMs = nowMs;
    this.#earlierWaits = this.#waits;
    this.#waits = new Map();
    const isReading =
      findingsOf(verdict).some(({ awaitsFirstRead }) => awaitsFirstRead) &&
      this.#ageOf(READING) < timing.startup.maxFirstRead;
    this.isComplete ||= !isReading && this.#ageOf(COMPLETE) >= timing.startup.confirmOutages;
    this.all = this.all.filter(({ endedAtMs = nowMs }) => nowMs - endedAtMs < timing.outage.keepResolved);
    const unconfirmed = listUnconfirmedTriggers(findingsOf(verdict));
    // A fault that has already waited for its check counts from the last update of that wait.
    for (const { sinceMs, thing } of unconfirmed)
      if (nowMs - sinceMs >= timing.outage.minCheckDelay) this.#waits.set(thing, nowMs);
    if (!isReading) for (const outage of this.open) followReturn(outage, { input, verdict });
    const queue = readBootQueue(findingsOf(verdict), input, (key) => this.#ageOf(key));
    const candidates = listCandidates(verdict, queue, this.all, nowMs);
    if (candidates.length + unconfirmed.length + this.all.length === 0) return new Map();
    const delayOf = indexDelays(series, limits);
    this.#confirm(candidates, delayOf, { input, verdict });
    const covers = this.#followAll({ input, verdict }, candidates, !isReading);
    const endings = new EndReasons(input, verdict);
    for (const outage of this.all) followEnd(outage, endings, verdict);
    const imminent = unconfirmed.filter(
      ({ sinceMs, wait }) => Math.max(nowMs - sinceMs, wait?.afterMs ?? 0) < timing.outage.maxHoldBack,
    );
    const expected = [...imminent, ...candidates.flatMap((candidate) => this.#listExpected(candidate, delayOf))];
    for (const { key } of [...expected, ...this.#holdWaiting(candidates)]) covers.set(key, 'expected');
    return covers;
  }

  /** Returns the findings that a boot explains. Services get further time to come up after their instance has started. */
  #holdWaiting(candidates: readonly Candidate[]): readonly DatedFinding[] {
    const findings = candidates.filter(({ isWaiting }) => isWaiting).flatMap(({ incident }) => incident.findings);
    for (const { subject, thing } of findings)
      if (subject.kind !== 'instance') this.#waits.set(thing, this.#nowMs + timing.outage.serviceGrace);
    return findings;
  }

  #followAll({ input, verdict }: Evaluation, candidates: readonly Candidate[], isRead: boolean): Map<string, Cover> {
    const covers = new Map<string, Cover>();
    const blockersOf = prepareBlockers(verdict, candidates);
    const rebootFindings = listRebootFindings(findingsOf(verdict), input);
    const candidatesOf = new Map<Outage, Candidate[]>();
    for (const candidate of candidates)
      for (const outage of candidate.outages) listAt(candidatesOf, outage).push(candidate);
    for (const outage of this.open) {
      const isVisible = isRead && !isHiddenByReboot(outage, rebootFindings, input);
      const reported = this.#follow(outage, candidatesOf.get(outage) ?? [], blockersOf(outage), isVisible);
      for (const { key } of reported) covers.set(key, outage.isCritical ? 'critical' : (covers.get(key) ?? 'warning'));
    }
    return covers;
  }

  /** For how long each update has asked for this key. */
  #ageOf(key: string): number {
    const sinceMs = this.#earlierWaits.get(key) ?? this.#nowMs;
    this.#waits.set(key, sinceMs);
    return this.#nowMs - sinceMs;
  }

  #confirm(candidates: readonly Candidate[], delayOf: DelayOf, { input, verdict }: Evaluation): void {
    const listDueTriggers = (candidate: Candidate, usualMs: number) =>
      candidate.newTriggers.filter(
        (trigger) => this.#ageOf(trigger.thing) >= (delayOf(leaderOf(trigger, candidate)) ?? usualMs),
      );
    const areProbesPending = input.targets.some(
      ({ isBeingRead, awaitsFirstRead, source }) => source === 'probes' && awaitsFirstRead && isBeingRead,
    );
    for (const candidate of candidates) {
      if (listDueTriggers(candidate, timing.outage.for).length === 0) continue;
      // After a pause or a reload, their first round decides between a warning and a page.
      if (areProbesPending && !candidate.isGroupCritical) continue;
      if (awaitsProbe(candidate, input) && listDueTriggers(candidate, timing.outage.forWithProbe).length === 0)
        continue;
      const together = candidates.filter(
        (other) => listDueTriggers(other, 0).length > 0 && isSameEvent(candidate, other),
      );
      const peers = candidates.filter(({ group, isStop }) => group === candidate.group && !isStop);
      const outage = this.#joinWarning(candidate, peers) ?? this.#begin(together, verdict);
      followReturn(outage, { input, verdict });
      outage.isCritical ||= isUrgent(mergedIncidentOf(peers));
      for (const one of together) assign(one, outage);
    }
  }

  /** A second instance makes the outage of the first one critical, which is a message too. */
  #joinWarning(candidate: Candidate, peers: readonly Candidate[]): Outage | undefined {
    const warning = peers.flatMap(({ outages }) => outages).find(({ isCritical }) => !isCritical);
    if (!warning || candidate.outages.length > 0) return undefined;
    const mergedIncident = mergedIncidentOf(
      peers.filter((peer) => peer === candidate || peer.outages.includes(warning)),
    );
    warning.isCritical = isUrgent(mergedIncident);
    if (!warning.isCritical) return undefined;
    return Object.assign(warning, describe(mergedIncident, [], this.#nowMs));
  }

  #begin(candidates: readonly Candidate[], verdict: Verdict): Outage {
    const mergedIncident = mergedIncidentOf(candidates);
    const unmatched = candidates.filter(({ outages }) => outages.length === 0);
    const leaders = (unmatched.length > 0 ? unmatched : candidates).map(
      ({ newTriggers }) => newTriggers[0] as DatedFinding,
    );
    const { member = '', sinceMs, thing } = leaders.reduce((a, b) => (a.thing < b.thing ? a : b));
    const ageMs = candidates
      .flatMap(({ newTriggers }) => newTriggers)
      .reduce((max, trigger) => Math.max(max, this.#ageOf(trigger.thing)), 0);
    let id = thing;
    for (let number = 2; this.open.some((other) => other.id === id); number++) id = `${thing}#${number}`;
    // One of these may turn out to be the cause.
    const suspects = findingsOf(verdict).filter(
      (finding) => isAbsence(finding) && !finding.planned && finding.state !== 'broken',
    );
    const outage: Outage = {
      id,
      member,
      isCritical: isUrgent(mergedIncident),
      sinceMs: unmatched.length > 0 ? mergedIncidentOf(unmatched).sinceMs : sinceMs,
      growsUntilMs: this.#nowMs - ageMs + timing.outage.groupWindow,
      seenTriggers: new Map(),
      signs: new Map(suspects.map((server) => [server.thing, this.#nowMs])),
      ...describe(
        mergedIncident,
        candidates.flatMap(({ outages }) => outages),
        this.#nowMs,
      ),
    };
    this.all.push(outage);
    return outage;
  }

  /** @returns the findings that the outage reports */
  #follow(outage: Outage, candidates: readonly Candidate[], blockers: readonly DatedFinding[], isRead: boolean) {
    const keys = new Set([
      ...candidates.flatMap((candidate) => listOwnKeys(outage, candidate)),
      ...blockers.flatMap(keysOf),
    ]);
    nextTriggers(outage, keys, this.#nowMs, isRead);
    for (const trigger of candidates.flatMap(({ signs }) => signs))
      if (keys.has(trigger.thing)) outage.seenTriggers.set(trigger.key, trigger);
    if (outage.endedAtMs !== undefined) return [];
    const alreadyNotified = candidates.filter(
      ({ newTriggers, outages }) => newTriggers.length === 0 && outages.at(-1) === outage,
    );
    if (alreadyNotified.length > 0 && isRead) {
      const mergedIncident = mergedIncidentOf(alreadyNotified);
      const others = alreadyNotified.flatMap(({ outages }) => outages.slice(0, -1));
      nextDescription(outage, mergedIncident, others, this.#nowMs);
      const isFirstPage = !others.some(({ isCritical }) => isCritical);
      outage.isCritical ||=
        isFirstPage && isUrgent(mergedIncident) && this.#ageOf(`critical ${outage.id}`) >= timing.outage.escalateFor;
    }
    const findings = candidates.flatMap(({ incident }) => incident.findings);
    return [...blockers, ...findings.filter(({ isMaintenance }) => !isMaintenance)];
  }

  /**
   * The new signs that become an outage if they last. Their alerts must not get ahead of it. While the outage waits for
   * a delay of the owner, other alerts keep their own.
   */
  #listExpected(candidate: Candidate, delayOf: DelayOf): readonly DatedFinding[] {
    return candidate.newTriggers.filter((trigger) => {
      const leader = leaderOf(trigger, candidate);
      const ageMs = this.#ageOf(trigger.thing);
      const hasWaitedForBoot = ageMs < 0 || trigger.mayBeRequested;
      const isNew = hasWaitedForBoot || this.#nowMs - ageMs - trigger.sinceMs < timing.outage.groupWindow;
      return (
        isNew && !trigger.isMaintenance && (delayOf(leader) === undefined || faultKey(trigger) === faultKey(leader))
      );
    });
  }

  followClock(stepMs: number): void {
    for (const [key, sinceMs] of this.#waits) this.#waits.set(key, sinceMs + stepMs);
    for (const outage of this.all) shiftOutage(outage, stepMs);
  }

  toStored(): StoredOutages {
    return {
      list: this.all.map(storeOutage),
      waits: [...this.#waits].filter(([key]) => key !== READING && key !== COMPLETE),
    };
  }
}
