import type { AlertSeries } from '../../checks/alert-series.ts';
import type { CheckInput } from '../../checks/check.ts';
import { type DatedFinding, isAbsence } from '../../checks/finding.ts';
import { listAt } from '../../engine/list-at.ts';
import { timing } from '../../model/timing.ts';
import { Endings } from '../end-reasons.ts';
import { findingsOf, type Verdict } from '../incidents/verdict.ts';
import { listRebootSigns } from '../reboots.ts';
import type { Evaluation } from '../records.ts';
import { faultKey } from '../text/clauses.ts';
import { readBootQueue } from './boot-queue.ts';
import { followEnd } from './end-reason.ts';
import { type Claim, isSameEvent, listClaims } from './match.ts';
import type { Cover } from './outage.ts';
import { isOpen, type Outage, restoreOutage, type StoredOutage, shiftOutage, storeOutage } from './outage.ts';
import { assign, describe, followSigns, followStory, listOwnKeys, prepareDoubts, storyOf } from './progress.ts';
import { followReturn, isHiddenByReboot } from './returns.ts';
import { awaitsProbe, indexDelays, isUrgent, keysOf, leaderOf, listUnconfirmedSigns } from './triggers.ts';

const READING = 'reading';
const COMPLETE = 'complete';

export interface StoredOutages {
  readonly list: readonly StoredOutage[];
  /** The starts of the conditions that have not been confirmed yet. */
  readonly waits: readonly (readonly [key: string, sinceMs: number])[];
}

type DelayOf = ReturnType<typeof indexDelays>;

/** Decides which broken incidents are news, and follows each outage to its end. See README.md. */
export class Outages {
  /** The oldest first, with those that have just ended. */
  all: Outage[];
  /** False until this process could have confirmed the outages that it has found at its start. */
  isComplete = false;
  #waits: Map<string, number>;
  #earlierWaits = new Map<string, number>();
  #nowMs = 0;
  #scrapedAtMs = 0;

  constructor({ list, waits }: StoredOutages = { list: [], waits: [] }, findings: readonly DatedFinding[] = []) {
    this.all = list.map((stored) => restoreOutage(stored, findings));
    this.#waits = new Map(waits);
  }

  get open(): readonly Outage[] {
    return this.all.filter((outage) => isOpen(outage, this.#nowMs));
  }

  /** The open ones, and those that have ended since the last scrape, which may have been longer ago than they stay open. */
  listForScrape(): readonly Outage[] {
    if (!this.isComplete) return [];
    const sinceMs = this.#scrapedAtMs;
    this.#scrapedAtMs = this.#nowMs;
    const due = this.all.filter((outage) => isOpen(outage, this.#nowMs) || (outage.endedAtMs ?? 0) > sinceMs);
    return [...new Map(due.map((outage) => [outage.id, outage])).values()];
  }

  /** @returns how the outages report each finding, by its key */
  update(verdict: Verdict, series: readonly AlertSeries[], input: CheckInput): ReadonlyMap<string, Cover> {
    const { limits, nowMs } = input;
    this.#nowMs = nowMs;
    this.#earlierWaits = this.#waits;
    this.#waits = new Map();
    const isReading =
      findingsOf(verdict).some(({ isPending }) => isPending) && this.#ageOf(READING) < timing.startup.maxFirstRead;
    this.isComplete ||= !isReading && this.#ageOf(COMPLETE) >= timing.startup.confirmOutages;
    this.all = this.all.filter(({ endedAtMs = nowMs }) => nowMs - endedAtMs < timing.outage.keepResolved);
    const unconfirmed = listUnconfirmedSigns(findingsOf(verdict));
    // A fault that has already waited for its check counts from the last update of that wait.
    for (const { sinceMs, thing } of unconfirmed)
      if (nowMs - sinceMs >= timing.outage.minCheckDelay) this.#waits.set(thing, nowMs);
    if (!isReading) for (const outage of this.open) followReturn(outage, { input, verdict });
    const queue = readBootQueue(findingsOf(verdict), input, (key) => this.#ageOf(key));
    const claims = listClaims(verdict, queue, this.all, nowMs);
    if (claims.length + unconfirmed.length + this.all.length === 0) return new Map();
    const delayOf = indexDelays(series, limits);
    this.#confirm(claims, delayOf, { input, verdict });
    const covers = this.#followAll({ input, verdict }, claims, !isReading);
    const endings = new Endings(input, verdict);
    for (const outage of this.all) followEnd(outage, endings, verdict);
    const imminent = unconfirmed.filter(
      ({ sinceMs, wait }) => Math.max(nowMs - sinceMs, wait?.afterMs ?? 0) < timing.outage.maxHoldBack,
    );
    const expected = [...imminent, ...claims.flatMap((claim) => this.#listExpected(claim, delayOf))];
    for (const { key } of [...expected, ...this.#holdWaiting(claims)]) covers.set(key, 'expected');
    return covers;
  }

  /** Returns the findings that a boot explains. Services get further time to come up after their instance has started. */
  #holdWaiting(claims: readonly Claim[]): readonly DatedFinding[] {
    const findings = claims.filter(({ isWaiting }) => isWaiting).flatMap(({ incident }) => incident.findings);
    for (const { subject, thing } of findings)
      if (subject.kind !== 'instance') this.#waits.set(thing, this.#nowMs + timing.outage.serviceGrace);
    return findings;
  }

  #followAll({ input, verdict }: Evaluation, claims: readonly Claim[], isRead: boolean): Map<string, Cover> {
    const covers = new Map<string, Cover>();
    const doubtsOf = prepareDoubts(verdict, claims);
    const rebootSigns = listRebootSigns(findingsOf(verdict), input);
    const claimsOf = new Map<Outage, Claim[]>();
    for (const claim of claims) for (const outage of claim.outages) listAt(claimsOf, outage).push(claim);
    for (const outage of this.open) {
      const isVisible = isRead && !isHiddenByReboot(outage, rebootSigns, input);
      const reported = this.#follow(outage, claimsOf.get(outage) ?? [], doubtsOf(outage), isVisible);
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

  #confirm(claims: readonly Claim[], delayOf: DelayOf, { input, verdict }: Evaluation): void {
    const listLasting = (claim: Claim, usualMs: number) =>
      claim.news.filter((sign) => this.#ageOf(sign.thing) >= (delayOf(leaderOf(sign, claim)) ?? usualMs));
    const areProbesPending = input.targets.some(
      ({ isBeingRead, isPending, source }) => source === 'probes' && isPending && isBeingRead,
    );
    for (const claim of claims) {
      if (listLasting(claim, timing.outage.for).length === 0) continue;
      // After a pause or a reload, their first round decides between a warning and a page.
      if (areProbesPending && !claim.isCardCritical) continue;
      if (awaitsProbe(claim, input) && listLasting(claim, timing.outage.forWithProbe).length === 0) continue;
      const together = claims.filter((other) => listLasting(other, 0).length > 0 && isSameEvent(claim, other));
      const peers = claims.filter(({ card, isStop }) => card === claim.card && !isStop);
      const outage = this.#joinWarning(claim, peers) ?? this.#begin(together, verdict);
      followReturn(outage, { input, verdict });
      outage.isCritical ||= isUrgent(storyOf(peers));
      for (const one of together) assign(one, outage);
    }
  }

  /** A second instance makes the outage of the first one critical, which is a message too. */
  #joinWarning(claim: Claim, peers: readonly Claim[]): Outage | undefined {
    const warning = peers.flatMap(({ outages }) => outages).find(({ isCritical }) => !isCritical);
    if (!warning || claim.outages.length > 0) return undefined;
    const story = storyOf(peers.filter((peer) => peer === claim || peer.outages.includes(warning)));
    warning.isCritical = isUrgent(story);
    if (!warning.isCritical) return undefined;
    return Object.assign(warning, describe(story, [], this.#nowMs));
  }

  #begin(claims: readonly Claim[], verdict: Verdict): Outage {
    const story = storyOf(claims);
    const unclaimed = claims.filter(({ outages }) => outages.length === 0);
    const leaders = (unclaimed.length > 0 ? unclaimed : claims).map(({ news }) => news[0] as DatedFinding);
    const { member = '', sinceMs, thing } = leaders.reduce((a, b) => (a.thing < b.thing ? a : b));
    const ageMs = claims.flatMap(({ news }) => news).reduce((max, sign) => Math.max(max, this.#ageOf(sign.thing)), 0);
    let id = thing;
    for (let number = 2; this.open.some((other) => other.id === id); number++) id = `${thing}#${number}`;
    // One of these may turn out to be the cause.
    const suspects = findingsOf(verdict).filter(
      (finding) => isAbsence(finding) && !finding.planned && finding.state !== 'broken',
    );
    const outage: Outage = {
      id,
      member,
      isCritical: isUrgent(story),
      sinceMs: unclaimed.length > 0 ? storyOf(unclaimed).sinceMs : sinceMs,
      growsUntilMs: this.#nowMs - ageMs + timing.outage.groupWindow,
      seenSigns: new Map(),
      signs: new Map(suspects.map((server) => [server.thing, this.#nowMs])),
      ...describe(
        story,
        claims.flatMap(({ outages }) => outages),
        this.#nowMs,
      ),
    };
    this.all.push(outage);
    return outage;
  }

  /** @returns the findings that the outage reports */
  #follow(outage: Outage, claims: readonly Claim[], doubts: readonly DatedFinding[], isRead: boolean) {
    const keys = new Set([...claims.flatMap((claim) => listOwnKeys(outage, claim)), ...doubts.flatMap(keysOf)]);
    followSigns(outage, keys, this.#nowMs, isRead);
    for (const sign of claims.flatMap(({ signs }) => signs))
      if (keys.has(sign.thing)) outage.seenSigns.set(sign.key, sign);
    if (outage.endedAtMs !== undefined) return [];
    const told = claims.filter(({ news, outages }) => news.length === 0 && outages.at(-1) === outage);
    if (told.length > 0 && isRead) {
      const story = storyOf(told);
      const others = told.flatMap(({ outages }) => outages.slice(0, -1));
      followStory(outage, story, others, this.#nowMs);
      const isUntold = !others.some(({ isCritical }) => isCritical);
      outage.isCritical ||=
        isUntold && isUrgent(story) && this.#ageOf(`critical ${outage.id}`) >= timing.outage.escalateFor;
    }
    const findings = claims.flatMap(({ incident }) => incident.findings);
    return [...doubts, ...findings.filter(({ isMaintenance }) => !isMaintenance)];
  }

  /**
   * The new signs that become an outage if they last. Their alerts must not get ahead of it. While the outage waits for
   * a delay of the owner, other alerts keep their own.
   */
  #listExpected(claim: Claim, delayOf: DelayOf): readonly DatedFinding[] {
    return claim.news.filter((sign) => {
      const leader = leaderOf(sign, claim);
      const ageMs = this.#ageOf(sign.thing);
      const hasWaitedForBoot = ageMs < 0 || sign.mayBeRequested;
      const isNew = hasWaitedForBoot || this.#nowMs - ageMs - sign.sinceMs < timing.outage.groupWindow;
      return isNew && !sign.isMaintenance && (delayOf(leader) === undefined || faultKey(sign) === faultKey(leader));
    });
  }

  followClock(stepMs: number): void {
    this.#scrapedAtMs += stepMs;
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
