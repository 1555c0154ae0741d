import { merge } from '../../engine/merge.ts';
import { chainOfCauses, findDirectCauses } from './causes.ts';
import type { CheckInput } from './check.ts';
import type { DelayRule } from './delay-rules.ts';
import type { DatedFinding, Finding, Wait } from './finding.ts';
import { findingKey, lacksCollector } from './finding.ts';

/*
 * Delays findings. The `delays` field of a fault's definition says when, and for how long.
 * Some checks also read the previous findings themselves. test/architecture.test.ts lists them.
 */

export interface Past {
  readonly input: CheckInput;
  readonly previous: ReadonlyMap<string, DatedFinding>;
  /** Whether the last verdict rests on a complete read. */
  readonly isComplete: boolean;
}

export const pastOf = (input: CheckInput): Past => ({
  input,
  previous: new Map(input.previousFindings?.map((finding) => [finding.key, finding])),
  isComplete: input.previousFindings?.every(({ awaitsFirstRead }) => !awaitsFirstRead) ?? false,
});

/**
 * Adds the first wait that is not over. If it does not depend on causes, later checks already see the lower state.
 * @param readAtMs the time of its facts, which confirm nothing that is due later
 */
export function beginWait(
  finding: Finding,
  past: Past,
  delays: readonly DelayRule[] = [],
  readAtMs: number = past.input.nowMs,
): Finding {
  if (delays.length === 0 || !mayWait(finding, past) || lacksCollector(finding)) return finding;
  const { nowMs } = past.input;
  const { sinceMs = nowMs, wait: previous } = past.previous.get(findingKey(finding)) ?? {};
  const circumstances = merge(past.input, {
    sinceMs,
    previous,
    hasPast: past.isComplete || previous?.includesEffects === true,
    isFirstVerdict: !past.input.previousFindings,
  });
  const wait = delays
    .flatMap((settling) => settling(finding, circumstances) ?? [])
    .filter(({ isForChange }) => isForChange || !finding.isCertain)
    .find(({ afterMs, ageSeconds = 0 }) => Math.min(readAtMs, nowMs - 1000 * ageSeconds) - sinceMs < afterMs);
  if (!wait) return finding;
  return wait.includesEffects ? { ...finding, wait } : lower(finding, wait);
}

/** Ends the wait of a condition that is normal for a while, if it has caused an outage. */
export function confirmByEffects(findings: readonly Finding[]): readonly Finding[] {
  const proven = new Set(
    findings.flatMap(({ confirmsCauses, isUnconfirmed, possibleCauses = [] }) =>
      confirmsCauses && !isUnconfirmed ? possibleCauses : [],
    ),
  );
  return findings.map((finding) =>
    finding.isUnconfirmed && !finding.wait?.explainsNothing && proven.has(finding.thing)
      ? asConfirmed(finding)
      : finding,
  );
}

/** Applies the waits that depend on causes, once all checks have run. */
export function shareWaits(findings: readonly Finding[], past: Past): readonly Finding[] {
  if (!findings.some(({ wait }) => wait?.includesEffects)) return findings;
  const causes = findDirectCauses(findings);
  return findings.map((finding) => {
    const chain = chainOfCauses(finding, causes);
    const root = chain.at(-1);
    // An evacuation or a restore is the change itself.
    const mayPass = (cause: Finding) => cause === root || (root?.planned === 'running' && cause.state === 'broken');
    const { wait } =
      chain.find((cause) => cause.wait?.includesEffects && (!cause.wait.isForChange || mayPass(cause))) ?? {};
    return wait && mayWait(finding, past) ? lower(asConfirmed(finding), wait) : finding;
  });
}

/** A confirmed fault stays so until it ends. */
export function mayWait(finding: Finding, past: Past): boolean {
  const previous = past.previous.get(findingKey(finding));
  return (
    finding.state !== 'info' && (!previous || previous.isUnconfirmed === true || previous.wait?.state === 'degraded')
  );
}

export const UNCONFIRMED = ' (not confirmed yet)';

export function lower({ affectsAll, brief, ...finding }: Finding, wait: Wait): Finding {
  const { state, text } = finding;
  if (wait.state === 'degraded') return { ...finding, wait, state: wait.state };
  return {
    ...finding,
    wait,
    isUnconfirmed: true,
    ifConfirmed: { state, text, ...(affectsAll && { affectsAll }), ...(brief !== undefined && { brief }) },
    state: wait.state,
    text: wait.isForChange ? `${text}, during a change` : text + UNCONFIRMED,
  };
}

/** The finding as its check has reported it. */
export const asConfirmed = ({ ifConfirmed, isUnconfirmed: _, wait: __, ...finding }: Finding): Finding => ({
  ...finding,
  ...ifConfirmed,
});
