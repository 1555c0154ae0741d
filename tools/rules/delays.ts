import type { FaultDefinition } from '../../src/checks/framework/definition.ts';
import { defaultLimits } from '../../src/checks/framework/limits.ts';
import { prometheusDuration } from '../../src/engine/units.ts';
import { timing } from '../../src/model/timing.ts';

/* The time from the start of a fault to its alert. `isDue` in src/verdict/alerts/lifecycle.ts decides when the delay begins. */

/** Examples: `5m`, `7m (5m in the check, then 2m)`, `1m, or 5m if the stop may have been requested`. */
export function describeDelay(fault: FaultDefinition): string {
  const delay = fault.alert.for?.[0];
  const delayMs = defaultLimits.delayMsOf(fault.name);
  const plus = (ms: number) => prometheusDuration(ms + delayMs);
  const fixedMs = fixedWaitMsOf(fault);
  if (fixedMs > 0)
    return delay ? `${plus(fixedMs)} (${prometheusDuration(fixedMs)} in the check, then ${delay})` : plus(fixedMs);
  if (fault.name === 'InstanceDown')
    return `${delay}, or ${plus(timing.instance.shortStop)} if the stop may have been requested`;
  const extraMs = confirmationMsOf(fault) - delayMs;
  return extraMs > 0
    ? `${delay ?? 'none'}, or up to ${plus(extraMs)} while rackwatch confirms the fault`
    : (delay ?? 'none');
}

/** The time that always passes before the delay begins. */
function fixedWaitMsOf({ alert, name }: FaultDefinition): number {
  if (name === 'Outage') return timing.outage.for;
  return name === 'InstanceStopUnexplained' ? timing.instance.shortStop : (alert.checkDelayMs ?? 0);
}

/** The longest wait for a confirmation. The delay runs during this wait, but cannot end before it. */
function confirmationMsOf({ delays = [] }: FaultDefinition): number {
  const seconds = delays.map(({ maxSeconds = 0 }) =>
    typeof maxSeconds === 'number' ? maxSeconds : maxSeconds.defaultValue,
  );
  const longestMs = 1000 * Math.max(0, ...seconds);
  return longestMs > 0 ? longestMs + timing.alert.confirmingRead : 0;
}
