import { currentList } from '../../model/known-list.ts';
import { oncePerView } from '../../model/once-per-view.ts';
import type { Thing } from '../../model/things.ts';
import { timing } from '../../model/timing.ts';
import { changesInstance, lxdFacts } from '../../sources/lxd/facts.ts';
import { ovnFacts } from '../../sources/ovn/facts.ts';
import type { CheckInput, WatchedTarget } from './check.ts';
import type { Finding, Wait } from './finding.ts';
import type { Limit } from './limit.ts';
import { targetsOf } from './missing-input.ts';

interface Circumstances extends CheckInput {
  /** The start of the finding, from which its wait counts. */
  readonly sinceMs: number;
  /** The wait of the finding in the last verdict. */
  readonly previous: Wait | undefined;
  /** False for the first verdict of a complete read, whose faults may be old. */
  readonly hasPast: boolean;
  /** There is no earlier verdict at all, not even one with pending reads. */
  readonly isFirstVerdict: boolean;
}

/** A reason for which a fault may pass by itself. Returns undefined if it does not apply to the finding. */
export interface DelayRule {
  (finding: Finding, circumstances: Circumstances): Wait | undefined;
  /** The longest wait, or the limit that has it. It documents the delay of the alert. */
  readonly maxSeconds?: number | Limit;
}

export const waitsAtMost = (maxSeconds: number | Limit, rule: DelayRule): DelayRule =>
  Object.assign(rule, { maxSeconds });

/** For a condition that is normal for a while. @param seconds or the limit that has them */
export const ifItLasts = (seconds: number | Limit, state: Wait['state'] = 'info'): DelayRule =>
  waitsAtMost(seconds, (_, { limits }) => ({
    afterMs: 1000 * (typeof seconds === 'number' ? seconds : limits.of(seconds)),
    state,
  }));

/** For a condition that is normal for almost as long as the delay of its alert, which `limits` can change. */
export const untilItsAlert: DelayRule = ({ check }, { limits }) => ({
  afterMs: limits.delayMsOf(check) - timing.alert.confirmingRead,
  state: 'info',
});

/** For a step of ordinary work, which also follows each failure. */
export const ifItIsStuck = (seconds: number): DelayRule =>
  waitsAtMost(seconds, (_, { hasPast }) =>
    hasPast ? { afterMs: 1000 * seconds, state: 'info', includesEffects: true } : undefined,
  );

/** A finding that rests on a `timeout` is `unknown` until a later read finds it again. */
export const ifItRepeats: DelayRule = ({ timeout }) =>
  timeout && { afterMs: timing.finding.nextRead, ageSeconds: timeout.ageSeconds ?? 0, state: 'unknown' };

/** OVN shows the deletion of a network or a forward before LXD reports it. */
const observeWork = oncePerView((facts) => {
  const targets = [...facts.of(lxdFacts), ...facts.of(ovnFacts)].filter(({ up }) => up);
  return {
    ageSeconds: targets.length === 0 ? 0 : Math.min(...targets.map(({ ageSeconds = 0 }) => ageSeconds)),
    lastChangeAtMs: Math.max(...targets.map((target) => target.facts.lastChangeAtMs ?? 0)),
    isRunning: currentList(facts, lxdFacts, 'operations').some(changesInstance),
  };
});

/** Ignores the members' own targets, because a dead member's read is pending most of the time. */
const isListPending = ({ isBeingRead, target, up }: WatchedTarget): boolean =>
  isBeingRead === true && up && (target === 'cluster' || target === 'instances');

/**
 * For a check that compares layers, or sees intermediate states while something is created, stopped, moved or deleted.
 */
export const afterAChange: DelayRule = ({ oldEvidence }, { facts, hasPast, nowMs, previous, targets }) => {
  const { ageSeconds, isRunning, lastChangeAtMs } = observeWork(facts);
  const isWorking = isRunning || nowMs - 1000 * ageSeconds - lastChangeAtMs < timing.finding.afterChange;
  // Old facts of one layer may be from before a change.
  const mayBeOld = oldEvidence || targetsOf({ targets }, lxdFacts).some(isListPending);
  if (!hasPast || !(isWorking || mayBeOld || previous?.isForChange)) return undefined;
  return { afterMs: timing.finding.afterChange, ageSeconds, state: 'info', isForChange: true, includesEffects: true };
};

/** Limits a reason to some of the things of a check. */
export const onlyFor =
  (applies: (keys: Thing['keys']) => boolean, rule: DelayRule): DelayRule =>
  (finding, circumstances) =>
    applies(finding.subject.keys) ? rule(finding, circumstances) : undefined;
