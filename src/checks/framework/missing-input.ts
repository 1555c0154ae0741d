import type { FactsOf } from '../../engine/insight.ts';
import type { CheckContext, CheckInput, LacksInput } from './check.ts';
import type { Counter } from './counts.ts';
import type { DatedFinding } from './finding.ts';

type Test = (previous: DatedFinding, context: CheckContext) => boolean | undefined;

export const unreadIf =
  (test: Test): LacksInput =>
  (previous, context) =>
    test(previous, context) ? 'unread' : undefined;

export const awaitedIf =
  (test: Test): LacksInput =>
  (previous, context) =>
    test(previous, context) ? 'awaited' : undefined;

export const targetsOf = ({ targets }: Pick<CheckInput, 'targets'>, { alternativeSource, source }: FactsOf<object>) =>
  targets.filter((target) => target.source === source || target.source === alternativeSource);

export function hasFailedReads(context: CheckContext, source: FactsOf<object>): boolean {
  const targets = targetsOf(context, source);
  const isOutOfDate = context.facts.of(source).some(({ facts }) => targets[0]?.profile.isCurrent?.(facts) === false);
  const hasFailed = targets.some(
    ({ failed, partial, refused, up }) => !up || [...failed, ...partial].some((name) => !refused.includes(name)),
  );
  return isOutOfDate || hasFailed;
}

/** The `stale_after` of a source. 0 if it is not configured. */
export const maxAgeMsOf = (input: Pick<CheckInput, 'targets'>, source: FactsOf<object>): number =>
  targetsOf(input, source)[0]?.maxAgeMs ?? 0;

/**
 * For a finding from before a restart or a reload, until the reads of its source cover this time.
 * @param mayLast false if one read already shows the repair
 */
export const untilWatched = (source: FactsOf<object>, forMs: number, mayLast: Test = () => true): LacksInput =>
  awaitedIf((previous, context) => {
    const isNew = targetsOf(context, source).some(
      ({ ageSeconds, up, watchedMs }) =>
        up && watchedMs - 1000 * ageSeconds <= forMs && previous.sinceMs < context.nowMs - watchedMs,
    );
    return isNew && mayLast(previous, context);
  });

/** For a finding of a release that has stored no counts, until the new ones cover their window. */
export const untilCounted = ({ windowMinutes }: Counter, mayLast: Test = () => true): LacksInput =>
  awaitedIf((previous, context) => {
    const { countedSinceMs = Number.NEGATIVE_INFINITY, nowMs } = context;
    const isNew = previous.sinceMs < countedSinceMs && nowMs - countedSinceMs < 60_000 * windowMinutes;
    return isNew && mayLast(previous, context);
  });
