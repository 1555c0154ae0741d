import type { FactsOf, FactsView, TargetFacts } from '../engine/insight.ts';

/** The keys of facts that are lists. */
type ListKey<F> = { [K in keyof F]: F[K] extends readonly unknown[] ? K : never }[keyof F];
type Item<L> = L extends readonly (infer T)[] ? T : never;

/**
 * Concatenates a list from the facts of all targets of a source, including the last facts of unreachable targets.
 * Undefined if no target reports it, which differs from an empty list.
 */
export const knownList = <F extends object, K extends ListKey<F>>(
  facts: FactsView,
  source: FactsOf<F>,
  key: K,
): readonly Item<F[K]>[] | undefined => joinLists(facts.of(source), key);

/** Concatenates a list from the facts of the targets that answer. */
export const currentList = <F extends object, K extends ListKey<F>>(
  facts: FactsView,
  source: FactsOf<F>,
  key: K,
): readonly Item<F[K]>[] =>
  joinLists(
    facts.of(source).filter(({ up }) => up),
    key,
  ) ?? [];

function joinLists<F extends object, K extends ListKey<F>>(
  targets: readonly TargetFacts<F>[],
  key: K,
): readonly Item<F[K]>[] | undefined {
  const lists = targets.flatMap(({ facts }) => {
    const list = facts[key] as readonly Item<F[K]>[] | undefined;
    return list ? [list] : [];
  });
  return lists.length > 1 ? lists.flat() : lists[0];
}
