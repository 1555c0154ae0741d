import type { CheckInput } from '../../checks/framework/check.ts';
import type { DatedFinding } from '../../checks/framework/finding.ts';
import { isRunning } from '../../model/cluster-view.ts';
import { knownInstances } from '../../model/instances/index-of-instances.ts';
import { timing } from '../../model/timing.ts';
import { awaitsAutostart } from '../reboots.ts';
import type { Timers } from './outage.ts';

/** The findings of the instances that a server has yet to start after its boot. */
export type BootQueue = ReadonlyMap<DatedFinding, 'waiting' | 'overdue'>;

/**
 * A server starts its instances one after the other. They count as waiting while the length of its queue keeps
 * changing. Other starts don't count, because CI jobs or a restart loop would extend the wait for ever.
 * @returns the queue, and the timers for the next update
 */
export function readBootQueue(findings: readonly DatedFinding[], input: CheckInput, earlierTimers: Timers) {
  const { facts, nowMs } = input;
  const queued = findings.filter((finding) => awaitsAutostart(finding, facts));
  const queue = new Map<DatedFinding, 'waiting' | 'overdue'>();
  const timers = new Map<string, number>();
  for (const [member, ofMember] of Map.groupBy(queued, (finding) => finding.member)) {
    // The wait starts again once a missing server, pool or network is back.
    const key = `${member} ${ofMember.filter(({ cause }) => !cause).length}`;
    const movedAtMs = earlierTimers.get(key) ?? nowMs;
    timers.set(key, movedAtMs);
    const isWaiting = nowMs - movedAtMs < timing.instance.shortStop + delayAt(movedAtMs, member, input);
    for (const finding of ofMember) queue.set(finding, isWaiting ? 'waiting' : 'overdue');
  }
  return { queue, timers };
}

/** What was left of a `boot.autostart.delay` at that time. */
function delayAt(atMs: number, member: string | undefined, { facts }: CheckInput): number {
  let longestMs = 0;
  for (const instance of knownInstances(facts) ?? []) {
    const { lastUsedAt = 0, startDelaySeconds = 0 } = instance;
    if (instance.member === member && isRunning(instance))
      longestMs = Math.max(longestMs, 1000 * startDelaySeconds - Math.max(0, atMs - 1000 * lastUsedAt));
  }
  return longestMs;
}
