import { completeFacts, type FactsOf, type FactsView, type TargetFacts } from '../engine/insight.ts';

/** The keys of facts that are lists. */
type ListKey<F> = { [K in keyof F]: F[K] extends readonly unknown[] ? K : never }[keyof F];
type Item<L> = L extends readonly (infer T)[] ? T : never;

/**
 * Concatenates the lists `facts[key]` of all targets of a source, including the last known ones of unreachable targets.
 * Returns undefined, not an empty list, if no target has reported the list.
 */
export const knownList = <F extends object, K extends ListKey<F>>(
  facts: FactsView,
  source: FactsOf<F>,
  key: K,
): readonly Item<F[K]>[] | undefined => concatLists(facts.of(source), key);

/** Concatenates the lists `facts[key]` of the reachable targets of a source. */
export const currentList = <F extends object, K extends ListKey<F>>(
  facts: FactsView,
  source: FactsOf<F>,
  key: K,
): readonly Item<F[K]>[] =>
  concatLists(
    facts.of(source).filter(({ up }) => up),
    key,
  ) ?? [];

/**
 * Like `knownList`, but undefined unless the lists are current and complete. Only such a list proves that an item is
 * gone.
 */
export function completeList<F extends object, K extends ListKey<F>>(
  facts: FactsView,
  source: FactsOf<F>,
  key: K,
): readonly Item<F[K]>[] | undefined {
  const targets = facts.of(source).filter((target) => target.facts[key]);
  return targets.every((target) => completeFacts(target)[key]) ? concatLists(targets, key) : undefined;
}

function concatLists<F extends object, K extends ListKey<F>>(
  targets: readonly TargetFacts<F>[],
  key: K,
): readonly Item<F[K]>[] | undefined {
  const lists: (readonly Item<F[K]>[])[] = [];
  for (const { facts } of targets) {
    const list = facts[key] as readonly Item<F[K]>[] | undefined;
    if (list) lists.push(list);
  }
  // Many times faster than `flat`.
  return lists.length > 1 ? ([] as Item<F[K]>[]).concat(...lists) : lists[0];
}

/** Whether a source has been asked, and has not returned the list within its maximum age. */
export const isUnknownList = <F extends object>(facts: FactsView, source: FactsOf<F>, key: ListKey<F>): boolean =>
  facts.reachability(source).length > 0 && !knownList(facts, source, key);
