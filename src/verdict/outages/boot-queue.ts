import type { CheckInput } from '../../checks/check.ts';
import type { DatedFinding } from '../../checks/finding.ts';
import { groupBy } from '../../engine/list-at.ts';
import { isRunning } from '../../model/cluster-view.ts';
import { knownInstances } from '../../model/index-of-instances.ts';
import { timing } from '../../model/timing.ts';
import { awaitsAutostart } from '../reboots.ts';

/** The findings of the instances that a server has yet to start after its boot. */
export type BootQueue = ReadonlyMap<DatedFinding, 'waiting' | 'overdue'>;

/**
 * A server starts its instances one after the other. They count as waiting while the length of its queue keeps
 * changing. Other starts don't count, because CI jobs or a restart loop would extend the wait for ever.
 * @param ageOf for how long each update has asked for this key
 */
export function readBootQueue(
  findings: readonly DatedFinding[],
  input: CheckInput,
  ageOf: (key: string) => number,
): BootQueue {
  const { facts, nowMs } = input;
  const queued = findings.filter((finding) => awaitsAutostart(finding, facts));
  const queue = new Map<DatedFinding, 'waiting' | 'overdue'>();
  for (const [member, own] of groupBy(queued, (finding) => finding.member)) {
    // The wait starts again once a missing server, pool or network is back.
    const ready = own.filter(({ cause }) => !cause);
    const stalledMs = ageOf(`boot ${member} ${ready.length}`);
    const isWaiting = stalledMs < timing.instance.shortStop + delayAt(nowMs - stalledMs, member, input);
    for (const finding of own) queue.set(finding, isWaiting ? 'waiting' : 'overdue');
  }
  return queue;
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
