import type { ShiftTime } from '../../engine/clock.ts';
import type { FactsView } from '../../engine/insight.ts';
import { type Memory, rememberNames } from '../../engine/memory.ts';
import {
  allInstances,
  instanceName,
  instancesByName,
  knownInstances,
} from '../../model/instances/index-of-instances.ts';
import { hasFailed, isIdle } from '../../model/instances/instances.ts';
import { timing } from '../../model/timing.ts';
import type { InstanceFacts } from '../../sources/lxd/facts.ts';

/** 0.7.0 lists the stops that it has excused under this kind, so they stay excused after an upgrade. */
const STOPPED = 'idle_instance';
const UNEXPLAINED = 'unexplained_stop';
const LONG_STOP = 'long_stop';
const SUSPENDED = 'suspended_instance';

/** The value of an unexplained stop, without which it would be migrated when the state file is opened. */
const LASTING = 'lasting';

const startOf = ({ lastUsedAt = 0 }: InstanceFacts): number => Math.round(1000 * lastUsedAt);

/** A known crash, a failed start or a dead server ends no expectation, however long it lasts. */
const mayBeIntended = (instance: InstanceFacts): boolean =>
  isIdle(instance) ||
  instance.stopReason === 'unknown' ||
  instance.isMissedByProbe ||
  (instance.state === 'stopped' && !instance.lastPowerRunning && !hasFailed(instance) && !instance.hangingStart);

/** The stops that a user may have asked for, as the state file has them. */
export class StopMemory {
  readonly #memory: Memory;
  readonly #since: Map<string, number>;
  readonly #longStops: Map<string, number>;
  readonly #unexplained: Set<string>;
  readonly #suspended: Set<string>;

  constructor(memory: Memory) {
    this.#memory = memory;
    this.#since = readTimes(memory, STOPPED);
    this.#longStops = readTimes(memory, LONG_STOP);
    this.#unexplained = new Set(memory.get(UNEXPLAINED).keys());
    this.#suspended = new Set(memory.get(SUSPENDED).keys());
  }

  /** Undefined if the instance has been started since, even if no read has shown it running. */
  stoppedSince(instance: InstanceFacts): number | undefined {
    const sinceMs = this.#since.get(instanceName(instance));
    return sinceMs !== undefined && sinceMs >= startOf(instance) ? sinceMs : undefined;
  }

  wasUnexplained(instance: InstanceFacts): boolean {
    return this.#unexplained.has(instanceName(instance));
  }

  isSuspended(instance: InstanceFacts): boolean {
    if ((instance.requestedStopAtMs ?? Number.NEGATIVE_INFINITY) >= startOf(instance)) return true;
    return this.stoppedSince(instance) !== undefined && this.#suspended.has(instanceName(instance));
  }

  lastStopOf(instance: InstanceFacts, nowMs: number): number | undefined {
    return nowMs - (this.stoppedSince(instance) ?? nowMs) >= timing.instance.intendedStop
      ? nowMs
      : instance.requestedStopAtMs;
  }

  longStopOf(instance: InstanceFacts): number | undefined {
    return this.#longStops.get(instanceName(instance));
  }

  isStoppedForLong(instance: InstanceFacts, nowMs: number): boolean {
    return nowMs - (this.stoppedSince(instance) ?? nowMs) > timing.instance.maxPause;
  }

  update(facts: FactsView, nowMs: number): void {
    for (const instance of knownInstances(facts) ?? []) this.#follow(instance, nowMs);
    if (allInstances(facts))
      for (const entries of [this.#since, this.#longStops, this.#unexplained, this.#suspended])
        for (const name of entries.keys()) if (!instancesByName(facts).has(name)) entries.delete(name);
    writeTimes(this.#memory, STOPPED, this.#since);
    writeTimes(this.#memory, LONG_STOP, this.#longStops);
    this.#memory.set(
      UNEXPLAINED,
      Array.from(this.#unexplained, (name) => [name, LASTING] as const),
    );
    rememberNames(this.#memory, SUSPENDED, [...this.#suspended]);
  }

  /** Keeps the age of each stop after a step of the wall clock. A stop stays after the start, which has the server's clock. */
  followClock(facts: FactsView, shiftTime: ShiftTime): void {
    for (const [name, sinceMs] of this.#since) {
      const instance = instancesByName(facts).get(name);
      this.#since.set(name, Math.max(shiftTime(sinceMs), instance ? startOf(instance) : 0));
    }
    writeTimes(this.#memory, STOPPED, this.#since);
  }

  #follow(instance: InstanceFacts, nowMs: number): void {
    // An unreadable instance may look idle, which must not excuse its stop.
    if (instance.configUnknown || instance.state === 'error') return;
    const name = instanceName(instance);
    const ongoingSinceMs = this.stoppedSince(instance);
    const endMs = ongoingSinceMs === undefined ? startOf(instance) : nowMs;
    const limitMs = (this.#since.get(name) ?? endMs) + timing.instance.maxPause;
    if (endMs > limitMs) this.#longStops.set(name, limitMs);
    const isNoRestart = nowMs - (ongoingSinceMs ?? nowMs) >= timing.instance.intendedStop;
    if (mayBeIntended(instance) && (isNoRestart || this.isSuspended(instance))) this.#suspended.add(name);
    else this.#suspended.delete(name);
    // The server's clock may be ahead.
    if (mayBeIntended(instance)) this.#since.set(name, ongoingSinceMs ?? Math.max(nowMs, startOf(instance)));
    else this.#since.delete(name);
    if (instance.stopReason === 'unknown') this.#unexplained.add(name);
    else this.#unexplained.delete(name);
  }
}

const readTimes = (memory: Memory, kind: string): Map<string, number> =>
  new Map(Array.from(memory.get(kind), ([name, value]) => [name, Number(value)]));

const writeTimes = (memory: Memory, kind: string, times: ReadonlyMap<string, number>): void =>
  memory.set(
    kind,
    Array.from(times, ([name, atMs]) => [name, String(atMs)] as const),
  );
