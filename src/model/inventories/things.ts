import { completeFacts, type FactsOf, type FactsView } from '../../engine/insight.ts';

/** A component, peer or other item of a target. */
export interface ListedThing {
  /** Its identifier in the monitored system. Stable, and unique among the things of the same kind and target. */
  readonly name: string;
  /** Member to which the thing belongs, if any. */
  readonly member?: string | undefined;
  /** Hardware slot, with which `name` ends: `Disk (SLOT)`. A new thing in the same slot replaces the old one. */
  readonly slot?: string | undefined;
  /** For a thing without a slot: when it is new, it replaces one absent thing that passes this test. */
  readonly replaces?: (old: KnownThing) => boolean;
  /** Name in the state files of earlier releases. */
  readonly formerly?: string | undefined;
  /** Parent thing, which contains this one. If both are missing, only the parent is reported. */
  readonly of?: ListedName | undefined;
}

export interface ListedName {
  /** Singular noun, the same in all sources: `chassis`, `power_supply`, `bgp_peer`. */
  readonly kind: string;
  readonly name: string;
}

/**
 * All current things of one kind on a target. Known things that are not among them are missing. After a failed or
 * incomplete read there is no inventory, and nothing is missing.
 */
export interface Inventory {
  readonly kind: string;
  readonly things: readonly ListedThing[];
  /** Names of things without current data, which do not count as missing, or a test for them. `others`: all names not in `things`. */
  readonly unread?: readonly string[] | 'others' | ((name: string) => boolean);
  /** Output: `Expectations` adds the names of all known things of this kind, so the source has them after a restart. */
  readonly restoredNames?: Set<string>;
  /** Things in the configuration of the target. They are expected even if they were never seen. */
  readonly configured?: readonly ListedThing[];
}

export interface TargetInventories {
  readonly source: string;
  readonly target: string;
  readonly inventories: readonly Inventory[];
}

/** Returns the current inventories of a source's reachable targets. */
export type Lister = (facts: FactsView) => readonly TargetInventories[];

/**
 * Creates a lister from a function that returns the inventories of one target, or undefined or false for each
 * inventory that is unknown. The function gets no list that is old or incomplete. Results are cached until the facts of the target change.
 */
export function createLister<F extends object>(
  source: FactsOf<F>,
  list: (facts: Partial<F>, view: FactsView) => readonly (Inventory | undefined | false)[],
): Lister {
  const cache = new WeakMap<object, TargetInventories>();
  return (view) =>
    view
      .of(source)
      .filter(({ up }) => up)
      .map((read) => {
        const { facts, source: name = source.source, target } = read;
        const cached = cache.get(facts);
        if (cached?.target === target) return cached;
        const inventories = list(completeFacts(read), view).filter((inventory) => typeof inventory === 'object');
        const targetInventories = { source: name, target, inventories };
        cache.set(facts, targetInventories);
        return targetInventories;
      });
}

/** Returns the names of the things of a kind that existed at their last read, even if that was before a restart. */
export type Remembered = (kind: string) => readonly string[];

/** A thing that was seen or is listed in the configuration. */
export interface KnownThing extends ListedName {
  readonly source: string;
  /** Empty if the thing is itself a source or a target. */
  readonly target: string;
  readonly member?: string | undefined;
  readonly of?: ListedName | undefined;
  /** When it was first seen, in milliseconds since the epoch. */
  readonly sinceMs: number;
  /** When it went missing; undefined while it exists. */
  readonly missingSinceMs?: number | undefined;
}
