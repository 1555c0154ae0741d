import type { DatedFinding } from '../../checks/finding.ts';
import { groupBy } from '../../engine/list-at.ts';
import { timing } from '../../model/timing.ts';
import { type Incident, mergeIncidents } from '../incidents/incidents.ts';
import { isLostInstance } from '../incidents/states/availability.ts';
import { findingsOf, type Verdict } from '../incidents/verdict.ts';
import { textsOf } from '../text/outage-texts.ts';
import { type Claim, knows } from './match.ts';
import { hasLiveSign, type Outage } from './outage.ts';
import { hasReturned } from './returns.ts';
import { isGrave, isServerSign, keysOf } from './triggers.ts';

/* How an open outage follows its incidents. */

const MAX_ALIASES = 100;

/** Makes the news of an incident a part of the outage. */
export function assign(claim: Claim, outage: Outage): void {
  const { outages, signs } = claim;
  const own = signs.filter((sign) => !predates(sign, claim, outage) && !outages.some((old) => knows(old, sign)));
  for (const key of own.flatMap(keysOf)) outage.signs.set(key, undefined);
  if (!outages.includes(outage)) outages.push(outage);
  claim.news = [];
}

/** The keys of the signs that belong to this outage, and not to another one of the same incident. */
export function listOwnKeys(outage: Outage, claim: Claim): readonly string[] {
  const { incident, news, outages, signs } = claim;
  if (news.length > 0) return signs.flatMap(keysOf).filter((key) => hasLiveSign(outage, key));
  const heir = outages.find(({ causes }) => causes.has(incident.cause.thing)) ?? outages.at(-1);
  const isOwn = (sign: DatedFinding) => {
    if (outages.some((other) => knows(other, sign))) return knows(outage, sign);
    if (isGrave(sign)) return outage === outages.at(-1);
    return outage === heir && !predates(sign, claim, outage);
  };
  return signs.filter(isOwn).flatMap(keysOf);
}

/** An instance that was stopped before its server has failed does not keep the outage open. */
const predates = (sign: DatedFinding, { signs }: Claim, { sinceMs }: Outage): boolean =>
  sign.subject.kind === 'instance' && sign !== signs[0] && sign.sinceMs < sinceMs;

/** Returns a function that lists the findings because of which the end of an outage is not proved. */
export function prepareDoubts(verdict: Verdict, claims: readonly Claim[]): (outage: Outage) => readonly DatedFinding[] {
  const signs = new Set(claims.flatMap((claim) => claim.signs));
  const others = findingsOf(verdict).filter(
    (one) => !signs.has(one) && !one.isMaintenance && one.acceptedUntilMs === undefined,
  );
  const byThing = groupBy(others, ({ thing }) => thing);
  const notBack = verdict.availability.filter(({ condition }) => condition === 'unknown' || condition === 'down');
  const missing = new Set(notBack.map(({ name }) => name));
  return (outage) => {
    const isNoneBack = outage.lost.size > 0 && [...outage.lost].every((name) => missing.has(name));
    return [...outage.signs.keys()]
      .filter((key) => hasLiveSign(outage, key))
      .flatMap((key) => byThing.get(key) ?? [])
      .filter((finding) => mayBeBroken(finding) || (isNoneBack && finding.state === 'degraded'));
  };
}

const mayBeBroken = ({ ifConfirmed, oldEvidence, state, subject }: DatedFinding): boolean =>
  ifConfirmed?.state === 'broken' ||
  (state === 'unknown' && (oldEvidence !== undefined || ['server', 'instance', 'target'].includes(subject.kind)));

/** @param mayEnd false while some targets have not been read */
export function followSigns(outage: Outage, keys: ReadonlySet<string>, nowMs: number, mayEnd: boolean): void {
  const { signs } = outage;
  for (const key of keys) signs.set(key, undefined);
  if (keys.size > 0) outage.endedAtMs = undefined;
  if (!mayEnd) return;
  for (const [key, endedAtMs = nowMs] of signs) {
    if (keys.has(key)) continue;
    if (nowMs - endedAtMs < timing.outage.keepFiringFor) signs.set(key, endedAtMs);
    else signs.delete(key);
  }
  if (keys.size > 0) return;
  outage.endedAtMs ??= nowMs;
  outage.growsUntilMs = Math.min(outage.growsUntilMs, nowMs);
}

/** The card of these incidents. One that an earlier outage has reported does not lead. */
export function storyOf(claims: readonly Claim[]): Incident {
  const sorted = claims.toSorted((a, b) => a.outages.length - b.outages.length);
  return { ...mergeIncidents(sorted.map(({ incident }) => incident)), coincident: sorted[0]?.card.coincident };
}

/** @param others the outages that these incidents continue too */
export function describe(story: Incident, others: readonly Outage[], nowMs: number) {
  const taken = new Set([...new Set(others)].flatMap(({ causes }) => [...causes]));
  const causes = story.findings.filter(
    ({ cause, isMaintenance, thing }) => !cause && !isMaintenance && !taken.has(thing),
  );
  const candidates = [...story.findings.filter(isGrave), ...causes, ...story.findings];
  return {
    texts: textsOf(story),
    describedAtMs: nowMs,
    causes: new Set(causes.map(({ thing }) => thing)),
    aliases: [...new Set(candidates.map(({ thing }) => thing))].slice(0, MAX_ALIASES),
    lost: new Set(story.losses.filter(isLostInstance).map(({ name }) => name)),
  };
}

/** The sources see a repair one by one, so a new title has to last. "Resolved" then has that of the outage. */
export function followStory(outage: Outage, story: Incident, others: readonly Outage[], nowMs: number): void {
  // A new text sends no notification, so it would hide a fault that the boot has left. But early in an outage, a dead
  // member can turn out to be the reason why the cluster was silent.
  if (hasReturned(outage) && !(isServerSign(story.cause) && nowMs - outage.sinceMs < timing.outage.groupWindow)) return;
  // What has happened to each server only shows when they answer again.
  if (story.cause.silence === 'total') outage.growsUntilMs = nowMs + timing.outage.clusterBoot;
  const next = describe(story, others, nowMs);
  const things = new Set(story.findings.map(({ thing }) => thing));
  const isSmaller = next.lost.size < outage.lost.size || [...outage.causes].some((thing) => !things.has(thing));
  const isGrowing = !isSmaller && (nowMs < outage.growsUntilMs || !outage.isCritical);
  if (!isGrowing && next.texts.title !== outage.texts.title && nowMs - outage.describedAtMs < timing.outage.titleChange)
    return;
  const aliases = [...new Set([...outage.aliases, ...next.aliases])].slice(0, 2 * MAX_ALIASES);
  Object.assign(outage, next, { aliases });
}
