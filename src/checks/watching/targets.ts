import type { ClusterPart, SourceProfile } from '../../engine/cluster-part.ts';
import { isPinMismatch } from '../../engine/errors.ts';
import { findLoginError } from '../../engine/snapshot.ts';
import { ageMsOf, closedSocketOf, type TargetView } from '../../engine/target.ts';
import { otherServerOf } from '../../model/watching/outdated.ts';
import type { WatchedTarget } from '../framework/check.ts';

const unknownSource: SourceProfile = {
  title: 'unknown',
  healthyTexts: {},
  unreachableAlert: () => 'TargetSilent',
  dashboards: {},
};

/** @param profiles the profiles of all sources, by source name */
export const toWatchedTarget =
  (profiles: ReadonlyMap<string, SourceProfile>) =>
  (view: TargetView): WatchedTarget => {
    const { ageSeconds = 0, failureAgeSeconds, isOutdated, lastCycle, snapshot, source, target, up } = view;
    const failures = lastCycle?.outcomes.filter(({ failure }) => failure) ?? [];
    const failedCollectors = (isPartial: boolean) =>
      failures.filter(({ partial = false }) => partial === isPartial).map(({ collector }) => collector);
    const withCode = (...codes: readonly string[]) =>
      failures.flatMap(({ collector, failure }) => (codes.includes(failure?.code ?? '') ? collector : []));
    const profile = profiles.get(source) ?? unknownSource;
    const message = failures.find(({ failure }) => failure?.code === 'tls')?.failure?.message;
    const incomplete = snapshot?.reads?.filter(({ unread }) => unread.length > 0) ?? [];
    const kept = incomplete.filter(({ keptAt }) => keptAt !== undefined);
    return {
      source,
      target,
      profile,
      lacksRecentRead: lastCycle === undefined || isOutdated === true,
      ...(isOutdated && { isOutdated }),
      hasAnswered: snapshot !== undefined && profile.hasAnswered?.(snapshot.facts) === true,
      up: up && snapshot !== undefined,
      ...(message !== undefined && { tlsError: { kind: isPinMismatch(message) ? 'pin' : 'other', message } }),
      closedSocket: closedSocketOf(view),
      otherServer: otherServerOf(view),
      loginError: up ? undefined : findLoginError(lastCycle),
      failed: failedCollectors(false),
      partial: failedCollectors(true),
      timedOut: withCode('timeout'),
      refused: withCode('forbidden', 'unsupported'),
      denied: withCode('forbidden'),
      withheld: failures.flatMap(({ collector, failure }) => (failure?.isExpected ? collector : [])),
      repeating: lastCycle?.outcomes.filter(({ duplicates }) => duplicates > 0).map(({ collector }) => collector) ?? [],
      droppedSeries: snapshot?.droppedSeries,
      ageSeconds,
      cycleSeconds: snapshot?.durationSeconds,
      starvedAgeSeconds: view.starvedAgeSeconds,
      isBeingRead: view.isBeingRead,
      unansweredSeconds: view.unansweredSeconds,
      lastSilence: view.lastSilence,
      maxAgeMs: view.maxAgeMs,
      watchedMs: view.watchedMs ?? Number.POSITIVE_INFINITY,
      shortLists: new Map(incomplete.map(({ collector, shortLists }) => [collector, shortLists])),
      keptAgesMs: new Map(kept.map((read) => [read.collector, ageMsOf(view, read)])),
      ...(!up && snapshot && withCode('timeout').length > 0 && { timeout: { ageSeconds: failureAgeSeconds } }),
    };
  };

/** Parts of the cluster that the source covers. */
export const partsOfSource = ({ healthyTexts }: SourceProfile): readonly ClusterPart[] =>
  Object.keys(healthyTexts) as ClusterPart[];

/** Parts of the cluster that the target covers. */
export const partsOf = ({ profile, target }: WatchedTarget): readonly ClusterPart[] =>
  profile.partsOf?.(target) ?? partsOfSource(profile);
