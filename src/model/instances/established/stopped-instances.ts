import type { FactsView } from '../../../engine/insight.ts';
import type { InstanceFacts } from '../../../sources/lxd/facts.ts';
import { changeInstances } from '../../changed-facts.ts';
import { type ClusterView, viewCluster } from '../../cluster-view.ts';
import { memberThatMoves } from '../../members/maintenance.ts';
import { timing } from '../../timing.ts';
import { isAllowedToStop, switchesOff } from '../exceptions.ts';
import { isInService, wasStopped } from '../instances.ts';
import type { Entry } from './established.ts';

/** What was learned about the instances while they ran. */
export interface Past {
  /** True while no instance is known yet. A stopped instance with `boot.autostart` is then not treated as an import. */
  readonly isFirstLook: boolean;
  entryOf(instance: InstanceFacts): Entry | undefined;
  hasServed(instance: InstanceFacts): boolean;
  /** Having had an address is the only sign that an earlier release saw the instance running. */
  hasHadAddress(instance: InstanceFacts): boolean;
  /** When a read first showed the instance's current stop. Undefined if no earlier read has shown it. */
  stoppedSince(instance: InstanceFacts): number | undefined;
  wasUnexplained(instance: InstanceFacts): boolean;
  /** Whether a user has stopped the instance, and it has not been started since. */
  isSuspended(instance: InstanceFacts): boolean;
  /** False if `limits` disables InstanceStopUnexplained. The instance's probes must not alert instead. */
  readonly reportsUnexplained: boolean;
}

/** Decides whether each stopped instance should be running. Sets `isExpected`, `isDormant` and `stopReason`. */
export function withExpectations(facts: FactsView, past: Past, nowMs: number): FactsView {
  return changeInstances(facts, (instance) => {
    const { lastPowerRunning, state, stopReason } = instance;
    if (isUnexplained(instance, past, facts)) {
      const stoppedAtMs = past.stoppedSince(instance) ?? nowMs;
      return {
        ...instance,
        stopReason: 'unknown',
        stoppedAtMs,
        isExpected: nowMs - stoppedAtMs >= timing.instance.shortStop,
      };
    }
    if (state !== 'stopped' || !(lastPowerRunning || stopReason)) return instance;
    return judgeStopped(instance, past, facts);
  });
}

function judgeStopped(instance: InstanceFacts, past: Past, facts: FactsView): InstanceFacts {
  const { autostart, member, stopReason } = instance;
  const entry = past.entryOf(instance);
  // Restoring a snapshot into a stopped instance also restores its power state.
  const isCurrent = entry && isOfInstance(entry, instance) && (stopReason || !past.isSuspended(instance));
  const mayHaveRun = () => (past.isFirstLook && autostart) || past.hasHadAddress(instance);
  const hasRun = entry ? isCurrent && entry.sinceMs !== undefined : mayHaveRun();
  if (!hasRun && !stopReason && !isAway(member, viewCluster(facts))) return { ...instance, isDormant: true };
  const isEstablished = isCurrent && entry.isEstablished;
  return { ...instance, isExpected: isEstablished || hasRunForLong(instance) || past.hasServed(instance) };
}

/**
 * A crash and a requested stop leave the same state. The first read that shows a stop decides whether it is
 * unexplained, and later reads keep that result.
 */
function isUnexplained(instance: InstanceFacts, past: Past, facts: FactsView): boolean {
  const { isStopRequested, lastPowerRunning, neverStarted, startProtected, state, stopReason } = instance;
  if (state !== 'stopped' && !wasStopped(instance)) return false;
  if (stopReason || isStopRequested || lastPowerRunning || neverStarted || startProtected) return false;
  if (!past.reportsUnexplained || isInService(instance)) return false;
  if (isAllowedToStop(instance) || switchesOff(instance, 'InstanceStopUnexplained')) return false;
  if (past.stoppedSince(instance) !== undefined) return past.wasUnexplained(instance);
  if (state !== 'stopped' || isAway(instance.member, viewCluster(facts)) || memberThatMoves(facts, instance))
    return false;
  return isEstablishedOrServing(instance, past);
}

type Run = Pick<Past, 'entryOf' | 'hasServed' | 'stoppedSince'>;

/** False for the entry of a deleted instance with the same name. */
const isOfInstance = ({ scope }: Entry, { uuid = scope }: InstanceFacts): boolean => uuid === scope;

function isEstablishedOrServing(instance: InstanceFacts, past: Run): boolean {
  const entry = past.entryOf(instance);
  if (!entry || !isOfInstance(entry, instance)) return false;
  return entry.isEstablished || past.hasServed(instance);
}

/** Whether a crash would have been reported at the last read. */
export const wasExpectedToRun = (instance: InstanceFacts, past: Run): boolean =>
  past.stoppedSince(instance) === undefined && isEstablishedOrServing(instance, past);

/**
 * Whether a member is not online or is in maintenance. An evacuation leaves instances in the same power state as an
 * import.
 */
export const isAway = (name: string, { maintenance = [], members = [] }: ClusterView): boolean =>
  members.some((member) => member.name === name && member.status !== 'online') ||
  maintenance.some(({ member }) => member === name);

const hasRunForLong = ({ lastUsedAt = Number.NEGATIVE_INFINITY, stoppedAtMs }: InstanceFacts): boolean =>
  stoppedAtMs !== undefined && stoppedAtMs - 1000 * lastUsedAt >= timing.instance.established;
