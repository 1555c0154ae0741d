import type { ClusterValues } from '../../config/cluster-values.ts';
import type { FactsView } from '../../engine/insight.ts';
import type { KnownThing, Lister, TargetInventories } from '../../model/inventories/things.ts';
import { migrateThings, migrationTo } from '../migration.ts';
import { ThingMemory } from './memory.ts';

/** A target that is monitored, whether or not it has answered. */
interface ObservedTarget {
  readonly source: string;
  readonly target: string;
  readonly up: boolean;
  /** True until its first read has ended. */
  readonly isUnread?: boolean;
}

export interface Observation {
  readonly facts: FactsView;
  /** All current targets. */
  readonly targets: readonly ObservedTarget[];
  /** Configured sources, with a digest of their settings. */
  readonly sources: Readonly<Record<string, string>>;
  readonly clusterValues?: ClusterValues | undefined;
  readonly nowMs: number;
}

/** Learns from observations which things exist and which are missing. Does no I/O. */
export class Learner {
  readonly memory: ThingMemory;
  /** Digests of the sources' settings at the last observation. */
  sourceDigests: Readonly<Record<string, string>>;
  readonly #listers: readonly Lister[];
  /** The last inventories of each target. Unchanged ones are not compared again. */
  readonly #inventories: Map<string, TargetInventories>;
  readonly #isCopy: boolean;

  /** @param original a learner to copy, which is not affected by what the copy learns */
  constructor(listers: readonly Lister[], original?: Learner) {
    this.#listers = listers;
    this.memory = original?.memory.copy() ?? new ThingMemory();
    this.sourceDigests = original?.sourceDigests ?? {};
    this.#inventories = new Map(original ? original.#inventories : []);
    this.#isCopy = original !== undefined;
  }

  /** @param expected the things that the configuration lists */
  learn(observation: Observation, expected: readonly Omit<KnownThing, 'sinceMs'>[]): void {
    const { facts, nowMs } = observation;
    migrateThings(this.memory, migrationTo(observation.sources));
    for (const entry of expected) this.#expect(entry, nowMs);
    this.#learnTargets(observation);
    for (const list of this.#listers) for (const inventories of list(facts)) this.#learnInventories(inventories, nowMs);
    const current = new Set(observation.targets.map(keyOf));
    for (const key of this.#inventories.keys()) if (!current.has(key)) this.#inventories.delete(key);
  }

  #expect(entry: Omit<KnownThing, 'sinceMs'>, nowMs: number): void {
    const thing = { ...entry, sinceMs: nowMs };
    // A configured thing counts as missing until it is first seen.
    if (!this.memory.has(thing)) this.memory.put({ ...thing, missingSinceMs: nowMs });
  }

  /** Learns the sources and targets. Targets removed by a configuration change do not count as missing. */
  #learnTargets({ nowMs, sources, targets }: Observation): void {
    const sourceThings = Object.keys(sources).map((name) => ({ name }));
    this.memory.learn({ source: 'rackwatch', target: '', kind: 'source' }, sourceThings, nowMs);
    const digests: Record<string, string> = {};
    for (const [source, digest] of Object.entries(sources)) {
      const sourceTargets = targets.filter((target) => target.source === source);
      const previousDigest = this.sourceDigests[source] ?? digest;
      // Targets may be discovered through others, so the list is incomplete until all were read and one has answered.
      const isComplete = sourceTargets.some(({ up }) => up) && !sourceTargets.some(mayHideTargets);
      digests[source] = isComplete ? digest : previousDigest;
      if (!isComplete) continue;
      if (previousDigest !== digest)
        this.memory.forget(
          [...this.memory.all()].filter((thing) => thing.source === source && isOfRemovedTarget(thing, sourceTargets)),
        );
      const things = sourceTargets.map(({ target }) => ({ name: target }));
      this.memory.learn({ source, target: '', kind: 'target' }, things, nowMs);
    }
    this.sourceDigests = digests;
  }

  #learnInventories(targetInventories: TargetInventories, nowMs: number): void {
    const { inventories, source, target } = targetInventories;
    const key = keyOf(targetInventories);
    if (this.#inventories.get(key) === targetInventories) return;
    this.#inventories.set(key, targetInventories);
    for (const { configured = [], kind, restoredNames, things, unread } of inventories) {
      const group = { source, target, kind };
      if (restoredNames && !this.#isCopy) for (const { name } of this.memory.thingsOf(group)) restoredNames.add(name);
      for (const thing of configured) this.#expect({ ...thing, ...group }, nowMs);
      this.memory.learn(group, things, nowMs, unread);
    }
  }

  /** Whether the configuration of the target lists the thing. */
  isConfigured({ kind, name, ...owner }: KnownThing): boolean {
    const { inventories = [] } = this.#inventories.get(keyOf(owner)) ?? {};
    return inventories.some(
      (inventory) => inventory.kind === kind && inventory.configured?.some((thing) => thing.name === name),
    );
  }
}

const keyOf = ({ source, target }: Pick<ObservedTarget, 'source' | 'target'>): string => `${source} ${target}`;

const mayHideTargets = ({ isUnread = false, target, up }: ObservedTarget): boolean =>
  isUnread || (target === 'discovery' && !up);

/** Whether the thing is a target that no longer exists, or belongs to one. */
function isOfRemovedTarget({ kind, name, target }: KnownThing, targets: readonly ObservedTarget[]): boolean {
  const targetName = target === '' && kind === 'target' ? name : target;
  return targetName !== '' && !targets.some((current) => current.target === targetName);
}
