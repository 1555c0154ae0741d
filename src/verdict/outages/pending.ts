import type { CheckInput } from '../../checks/framework/check.ts';
import type { DatedFinding } from '../../checks/framework/finding.ts';
import { timing } from '../../model/timing.ts';
import { findingsOf } from '../incidents/verdict.ts';
import type { Evaluation } from '../records.ts';
import { faultKey } from '../text/clauses.ts';
import type { Candidate } from './match.ts';
import type { Timers } from './outage.ts';
import { awaitsProbe, indexDelays, leaderOf, listUnconfirmedTriggers, listUndecidedTriggers } from './triggers.ts';

/**
 * The triggers that no outage reports yet, as one update sees them. No method changes anything. The methods read the
 * current `newTriggers` of the candidates, so a trigger is no longer pending once `fire` has removed it there.
 */
export class PendingTriggers {
  /** For the next update. */
  readonly timers: Timers;
  readonly #earlierTimers: Timers;
  readonly #candidates: readonly Candidate[];
  readonly #unconfirmed: readonly DatedFinding[];
  readonly #undecided: readonly DatedFinding[];
  readonly #input: CheckInput;
  /** The delay that the owner has set for a trigger. */
  readonly #configuredDelayOf: ReturnType<typeof indexDelays>;

  constructor(earlierTimers: Timers, candidates: readonly Candidate[], { input, verdict }: Evaluation) {
    this.#earlierTimers = earlierTimers;
    this.#candidates = candidates;
    this.#unconfirmed = listUnconfirmedTriggers(findingsOf(verdict));
    this.#undecided = listUndecidedTriggers(findingsOf(verdict), input);
    this.#input = input;
    this.#configuredDelayOf = indexDelays(candidates.length > 0 ? findingsOf(verdict) : [], input);
    this.timers = this.#listTimers();
  }

  /** These four kinds of finding have a timer. If a thing has several of them, the later kind decides. */
  #listTimers(): Timers {
    const { nowMs } = this.#input;
    const timers = new Map<string, number>();
    // Each update restarts the timer of a fault that still waits for its check, so that the last scrape of that wait counts.
    for (const { sinceMs, thing } of this.#unconfirmed)
      if (nowMs - sinceMs >= timing.outage.minCheckDelay) timers.set(thing, nowMs);
    for (const trigger of [...this.#undecided, ...this.#candidates.flatMap(({ newTriggers }) => newTriggers)])
      timers.set(trigger.thing, nowMs - this.#ageOf(trigger));
    // A service gets further time to come up after its instance has started, so its timer begins in the future.
    for (const { subject, thing } of this.#listWaitingForBoot())
      if (subject.kind !== 'instance') timers.set(thing, nowMs + timing.outage.serviceGrace);
    return timers;
  }

  /** Whether a new trigger of the incident has lasted long enough for an outage. */
  isDue(candidate: Candidate): boolean {
    if (!this.#hasLasted(candidate, timing.outage.for)) return false;
    // After a pause or a reload, the first round of the probes decides between a warning and a page.
    if (!candidate.isGroupCritical && this.#areProbesStarting()) return false;
    return !awaitsProbe(candidate, this.#input) || this.#hasLasted(candidate, timing.outage.forWithProbe);
  }

  /** Whether an outage that begins now may report the incident early. A delay of the owner forbids that. */
  mayJoin(candidate: Candidate): boolean {
    return this.#hasLasted(candidate, 0);
  }

  /** When the first new trigger of these incidents was seen. */
  startOf(candidates: readonly Candidate[]): number {
    const triggers = candidates.flatMap(({ newTriggers }) => newTriggers);
    return this.#input.nowMs - triggers.reduce((oldestMs, trigger) => Math.max(oldestMs, this.#ageOf(trigger)), 0);
  }

  /** The findings whose alerts must not notify yet, because an outage will report them if they last. */
  listHeldBack(): readonly DatedFinding[] {
    const { nowMs } = this.#input;
    const imminent = this.#unconfirmed.filter(
      ({ sinceMs, wait }) => Math.max(nowMs - sinceMs, wait?.afterMs ?? 0) < timing.outage.maxHoldBack,
    );
    const pending = this.#candidates.flatMap((candidate) =>
      candidate.newTriggers.filter((trigger) => this.#holdsBackAlerts(trigger, candidate)),
    );
    return [...imminent, ...pending, ...this.#listWaitingForBoot()];
  }

  /** While the outage waits for a delay of the owner, the alerts of other faults keep their own delays. */
  #holdsBackAlerts(trigger: DatedFinding, candidate: Candidate): boolean {
    const leader = leaderOf(trigger, candidate);
    const ageMs = this.#ageOf(trigger);
    const hasWaitedForBoot = ageMs < 0 || trigger.mayBeRequested;
    const isNew = hasWaitedForBoot || this.#input.nowMs - ageMs - trigger.sinceMs < timing.outage.groupWindow;
    const hasForeignDelay = this.#configuredDelayOf(leader) !== undefined && faultKey(trigger) !== faultKey(leader);
    return isNew && !trigger.isMaintenance && !hasForeignDelay;
  }

  #ageOf({ thing }: DatedFinding): number {
    return this.#input.nowMs - (this.#earlierTimers.get(thing) ?? this.#input.nowMs);
  }

  #hasLasted(candidate: Candidate, defaultMs: number): boolean {
    return candidate.newTriggers.some(
      (trigger) => this.#ageOf(trigger) >= (this.#configuredDelayOf(leaderOf(trigger, candidate)) ?? defaultMs),
    );
  }

  #listWaitingForBoot(): readonly DatedFinding[] {
    return this.#candidates.filter(({ isInBootQueue }) => isInBootQueue).flatMap(({ incident }) => incident.findings);
  }

  #areProbesStarting(): boolean {
    return this.#input.targets.some(
      ({ lacksRecentRead, isBeingRead, source }) => source === 'probes' && lacksRecentRead && isBeingRead,
    );
  }
}
