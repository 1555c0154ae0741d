import { waitAtMost } from '../../engine/clock.ts';
import { maxAge } from './ages.ts';
import type { Instance } from './api.ts';

/** An instance must appear in `/1.0/metrics` after running for this long. LXD caches the metrics for 8 s. */
const METRICS_DELAY_MS = 60_000;
/** Within a shorter time, an unchanged counter can come from that cache. */
const MIN_IDLE_MS = 10_000;

const isRunning = ({ status }: Instance): boolean => status === 'Running' || status === 'Ready';

export const isExpectedInMetrics = (instance: Instance): boolean =>
  isRunning(instance) && Date.parse(instance.last_used_at ?? '') <= Date.now() - METRICS_DELAY_MS;

interface CpuUse {
  readonly seconds: number;
  readonly changedAt: number;
  /** When the instance was last seen idle. */
  readonly idleAt: number;
}

/**
 * What the native metrics of one member show about its instances. No event reports an instance that dies together with
 * its monitor, goes to the state Error, or is frozen by another program.
 */
export class InstanceActivity {
  #uses: ReadonlyMap<string, CpuUse> = new Map();
  #readAt = Number.NEGATIVE_INFINITY;
  /** When an instance last seemed to have restarted or frozen. */
  #disruptedAt = Number.NEGATIVE_INFINITY;
  #vanishedAt = Number.NEGATIVE_INFINITY;
  #pendingRead: Promise<void> = Promise.resolve();

  /** @param read the CPU time of the instances, by `PROJECT/NAME` */
  track(read: Promise<ReadonlyMap<string, number>>): void {
    this.#pendingRead = read.then(
      (cpuSeconds) => this.#update(cpuSeconds),
      () => {
        this.#readAt = Number.NEGATIVE_INFINITY;
      },
    );
  }

  /** Whether recent metrics agree with the listed instances of the member. Waits for those of the current scrape. */
  async confirms(instances: readonly Instance[], listedAt: number, waitMs: number): Promise<boolean> {
    await waitAtMost(this.#pendingRead, waitMs);
    if (performance.now() - this.#readAt >= maxAge.list || this.#disruptedAt > listedAt) return false;
    const started = instances.filter(({ status }) => status !== 'Stopped');
    const isConfirmed = (instance: Instance) =>
      isRunning(instance) && this.#uses.has(`${instance.project}/${instance.name}`);
    return started.length === this.#uses.size && started.every(isConfirmed);
  }

  /** Whether one of these running instances has left the metrics since they were listed. */
  async hasLost(listOwn: () => readonly Instance[], listedAt: number, waitMs: number): Promise<boolean> {
    if (waitMs > 0) await waitAtMost(this.#pendingRead, waitMs);
    const isLost = (instance: Instance) =>
      isRunning(instance) && !this.#uses.has(`${instance.project}/${instance.name}`);
    return this.#vanishedAt >= listedAt && listOwn().some(isLost);
  }

  #update(cpuSeconds: ReadonlyMap<string, number>): void {
    const now = performance.now();
    const uses = new Map<string, CpuUse>();
    for (const [key, seconds] of cpuSeconds) {
      const last = this.#uses.get(key) ?? { seconds, changedAt: now, idleAt: Number.NEGATIVE_INFINITY };
      const changedAt = seconds === last.seconds ? last.changedAt : now;
      const isIdle = now - changedAt >= MIN_IDLE_MS;
      // Many containers are idle most of the time, so only an unusual pause counts.
      if (seconds < last.seconds || (isIdle && now - last.idleAt > maxAge.idle)) this.#disruptedAt = now;
      uses.set(key, { seconds, changedAt, idleAt: isIdle ? now : last.idleAt });
    }
    if ([...this.#uses.keys()].some((key) => !uses.has(key))) this.#vanishedAt = now;
    this.#uses = uses;
    this.#readAt = now;
  }
}
