import type { FaultDefinition } from '../../checks/framework/definition.ts';
import type { Limits } from '../../checks/framework/template.ts';
import { durationMsOf, prometheusDuration } from '../../engine/units.ts';
import { timing } from '../../model/timing.ts';

/* The time from the start of a fault to its alert. `isDue` in src/verdict/alerts/lifecycle.ts decides when `for` begins. */

/**
 * Examples: `5m`, `7m (5m in rackwatch, then 2m in the rule)`, `1m, or 5m if the stop may have been requested`.
 * @param ruleDelay the `for` of the rule
 */
export function describeDelay(fault: FaultDefinition, ruleDelay: string | undefined, limits: Limits): string {
  const usual = ruleDelay ?? 'none';
  const plus = (ms: number) => prometheusDuration(ms + durationMsOf(ruleDelay ?? ''));
  const fixedMs = fixedWaitMsOf(fault, limits);
  if (fixedMs > 0 && !ruleDelay) return `${prometheusDuration(fixedMs)} in rackwatch`;
  if (fixedMs > 0)
    return `${plus(fixedMs)} (${prometheusDuration(fixedMs)} in rackwatch, then ${ruleDelay} in the rule)`;
  if (fault.name === 'InstanceDown' && !limits.delayOf(fault.name))
    return `${usual}, or ${plus(timing.instance.shortStop)} if the stop may have been requested`;
  const extraMs =
    confirmationMsOf(fault, limits) - durationMsOf(limits.delayOf(fault.name) ?? fault.alert.for?.[0] ?? '');
  return extraMs > 0 ? `${usual}, or up to ${plus(extraMs)} while rackwatch confirms the fault` : usual;
}

/** The time that always passes before `for` begins. */
function fixedWaitMsOf({ alert, name }: FaultDefinition, limits: Limits): number {
  if (name === 'Outage') return timing.outage.for;
  if (name === 'InstanceStopUnexplained' && !limits.delayOf(name)) return timing.instance.shortStop;
  return alert.checkDelayMs ?? 0;
}

/** The longest wait for a confirmation. `for` runs during this wait, but cannot end before it. */
function confirmationMsOf({ delays = [] }: FaultDefinition, limits: Limits): number {
  const seconds = delays.map(({ maxSeconds = 0 }) =>
    typeof maxSeconds === 'number' ? maxSeconds : limits.of(maxSeconds),
  );
  const longestMs = 1000 * Math.max(0, ...seconds);
  return longestMs > 0 ? longestMs + timing.alert.confirmingRead : 0;
}
