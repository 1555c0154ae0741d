import type { FactsOf, FactsView } from '../../engine/insight.ts';
import { timing } from '../../model/timing.ts';
import type { WatchedTarget } from './check.ts';
import type { DelayRule } from './delay-rules.ts';
import type { Finding } from './finding.ts';
import { targetsOf } from './missing-input.ts';

/** The target that reported one side of a conflict. */
export type Side = readonly [source: FactsOf<object>, target: string];

/** For a target that reads several servers, and so reports both sides. */
export const bothFrom = (...side: Side): readonly Side[] => [side, side];

/**
 * A dead server goes silent, so its last answer looks current until a read times out, and can contradict its successor.
 * A conflict therefore counts only after two of its sides have answered a read that started after it appeared.
 * @param sidesOf returns fewer than two sides if the finding is not a conflict
 */
export const ifTwoSidesRepeat =
  (sidesOf: (finding: Finding, facts: FactsView) => readonly Side[]): DelayRule =>
  (finding, input) => {
    // The first read has no outdated answers, and commands such as `doctor` don't make a second one.
    if (input.isFirstVerdict || input.targets.every(hasOnlyFirstAnswer)) return undefined;
    const [, ageSeconds] = sidesOf(finding, input.facts)
      .flatMap(([source, name]) => targetsOf(input, source).filter(({ target }) => target === name))
      .map(({ ageSeconds, cycleSeconds = 0 }) => ageSeconds + cycleSeconds)
      .sort((a, b) => a - b);
    return ageSeconds === undefined
      ? undefined
      : { afterMs: timing.finding.nextRead, ageSeconds, state: 'info', needsAnswers: true };
  };

const hasOnlyFirstAnswer = ({ ageSeconds, watchedMs }: WatchedTarget): boolean =>
  watchedMs - 1000 * ageSeconds < timing.finding.nextRead;
